import Primitives

/// The output of `heartbeats`.
package struct HeartbeatsOutput: QuestionOutput {
  private typealias Row = HeartbeatsAfterOffline.Row

  private let answer: HeartbeatsAfterOffline
  /// By the id of the operation.
  private let senders: [String: InputText]
  package let diagnosis: Diagnosis
  package var outcome: QuestionOutcome { answer.outcome }

  package init(_ answer: HeartbeatsAfterOffline, of diagnosis: Diagnosis) {
    self.answer = answer
    self.diagnosis = diagnosis
    senders = answer.senders(in: diagnosis.facts)
  }

  package func document(_ wording: Wording) -> QuestionDocument {
    HeartbeatWording(answer, wording).document(senders: senders)
  }

  /// The requests with heartbeats, then those with a connection, then the other offlines.
  package func csvRows(_ wording: Wording) -> [[String]] {
    let cells = CSVCells(redactor: wording.words.redactor)
    let header =
      ["effect", "back_after_ms", "at", "request"] + CSVCells.subjectHeader
      + ["by", "via", "count", "first", "last", "sender", "connection", "open_ms"]
      + ["refused", "listed_on", "candidates", "back_for_ms"]
    let rows =
      answer.requests + answer.connections.filter { $0.heartbeats == nil }
      + answer.rows.filter { !$0.ranOn }
    return [header]
      + rows.map { row -> [String] in
        let (operation, beats) = (row.operation, row.heartbeats)
        var all = [csvEffect(of: row), cells.number(row.backAfterMs), cells.time(row.at)]
        all += [row.kind.rawValue] + cells.subject(row.subject)
        all += [cells.text(operation.by?.address), operation.via?.rawValue ?? ""]
        all += [cells.number(beats?.count), cells.time(beats?.first), cells.time(beats?.last)]
        all += [cells.text(senders[operation.id]), cells.text(row.connection?.client)]
        all += [cells.number(row.connection?.openMs), cells.number(beats?.refusedCount)]
        let lists = [row.listed.nodes, row.candidates.compactMap(\.subject.address)]
        return all + lists.map { $0.map(cells.text).joined(separator: " ") } + [
          cells.number(row.backForMs)
        ]
      }
  }

  private func csvEffect(of row: Row) -> String {
    guard row.heartbeats == nil, let connection = row.connection,
      row.effect == .stillRunning || row.effect == .stayedOffline
    else { return row.effect.rawValue }
    return connection.isOpen ? "still-connected" : "stayed-connected"
  }

  /// The answer as `nacoscope.heartbeats/1`.
  package func json(_ wording: Wording) -> [UInt8] {
    let texts = HeartbeatWording(answer, wording)
    return JSONWriter.document("nacoscope.heartbeats/1", wording.words.redactor) { json in
      json.member("outcome", outcome)
      json.member("verdict", texts.summary.plainText)
      json.member("caveats", texts.caveats.map(\.plainText))
      json.member("nodesWithoutAccessLog", diagnosis.facts.nodes(without: .access))
      json.member("unidentifiedRequests", answer.unidentifiedCount)
      json.objects("requests", answer.requests) { json, row in
        json.request(row)
        json.member("count", row.heartbeats?.count)
        json.member("refused", row.heartbeats?.refusedCount)
        json.member("first", at: row.heartbeats?.first)
        json.member("last", at: row.heartbeats?.last)
        json.member("broughtBackAt", at: row.effect == .cameBack ? row.heartbeats?.revival : nil)
        json.member("sender", senders[row.operation.id])
      }
      json.objects("connections", answer.connections) { json, row in
        json.request(row)
        json.member("client", row.connection?.client ?? "")
        json.member("openMs", row.connection?.openMs)
        json.member("stillOpen", row.connection?.isOpen == true)
      }
      json.objects("silentOfflines", answer.rows.filter { !$0.ranOn }) { $0.request($1) }
    }
  }
}

extension JSONWriter {
  fileprivate mutating func request(_ row: HeartbeatsAfterOffline.Row) {
    let operation = row.operation
    member("request", row.kind)
    member("subject", row.subject)
    member("at", at: row.at)
    member("node", (operation.requestedAt ?? operation.executedAt)?.node)
    member("by", operation.by?.address)
    member("via", operation.via)
    member("effect", row.effect)
    member("backAfterMs", row.backAfterMs)
    member("backForMs", row.backForMs)
    member("listedOn", row.listed.nodes)
    objects("candidates", row.candidates) { json, candidate in
      json.member("ip", candidate.subject.ip)
      json.member("port", candidate.subject.port)
      json.member("count", candidate.heartbeats?.count ?? 0)
      json.member("openMs", candidate.connection?.openMs)
    }
  }
}
