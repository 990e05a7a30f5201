import Primitives

/// The output of `sync`.
package struct SyncOutput: QuestionOutput {
  private let delays: SyncDelays
  package let diagnosis: Diagnosis
  package var outcome: QuestionOutcome { delays.outcome }

  package init(_ delays: SyncDelays, of diagnosis: Diagnosis) {
    self.delays = delays
    self.diagnosis = diagnosis
  }

  package func document(_ wording: Wording) -> QuestionDocument {
    SyncWording(delays, wording).document
  }

  package func csvRows(_ wording: Wording) -> [[String]] {
    let cells = CSVCells(redactor: wording.words.redactor)
    let causes = DelayWording(wording)
    let header =
      ["arrived", "delay_ms", "at_most_ms", "at", "change"] + CSVCells.subjectHeader
      + ["from", "node", "why", "incident"]
    let rows = (delays.never + delays.late).map { delay -> [String] in
      var row = [
        String(delay.hasArrived), String(delay.milliseconds), cells.number(delay.bounds.most),
      ]
      row += [cells.time(delay.at), delay.change.rawValue] + cells.subject(delay.subject)
      row += [cells.text(delay.origin), cells.text(delay.node)]
      return row + [
        causes.cause(of: delay)?.plainText ?? "", cells.number(causes.incident(of: delay)),
      ]
    }
    return [header] + rows
  }

  /// The delays as `nacoscope.sync/1`.
  package func json(_ wording: Wording) -> [UInt8] {
    let texts = SyncWording(delays, wording)
    let causes = DelayWording(wording)
    return JSONWriter.document("nacoscope.sync/1", wording.words.redactor) { json in
      json.member("outcome", outcome)
      json.member("verdict", texts.summary.plainText)
      json.member("caveats", texts.caveats.map(\.plainText))
      json.member("thresholdMs", delays.thresholdMs)
      json.member("changes", delays.changeCount)
      json.member("lateChanges", delays.lateChangeCount)
      json.member("usualMs", delays.usual?.least)
      json.member("nodesWithoutAccessLog", diagnosis.facts.nodes(without: .access))
      json.member("unmeasuredNodes", delays.unmeasuredNodes)
      json.member("unmeasuredRequests", delays.unmeasuredCount)
      json.objects("nodes", delays.nodes) { json, node in
        json.member("node", node.node)
        json.member("changes", node.changeCount)
        json.member("medianMs", node.percentile(50)?.least)
        json.member("p99Ms", node.percentile(99)?.least)
        json.member("slowestMs", node.slowest?.least)
        json.member("never", node.never.count)
      }
      json.objects("never", delays.never) { $0.delay($1, causes) }
      json.objects("delays", delays.late) { $0.delay($1, causes) }
    }
  }
}

extension JSONWriter {
  fileprivate mutating func delay(_ delay: SyncDelays.Delay, _ causes: DelayWording) {
    member("change", delay.change)
    member("subject", delay.subject)
    member("at", at: delay.at)
    member("from", delay.origin)
    member("node", delay.node)
    member("delayMs", delay.milliseconds)
    member("atMostMs", delay.bounds.most)
    member("lowerBound", delay.bounds.areApart)
    member("why", causes.cause(of: delay)?.plainText)
    member("incident", causes.incident(of: delay))
  }
}
