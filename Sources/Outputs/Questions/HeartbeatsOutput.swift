import Primitives

/// The output of `heartbeats`.
package struct HeartbeatsOutput: QuestionOutput {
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

  /// The requests with heartbeats, followed by those with a connection.
  package func csvRows(_ wording: Wording) -> [[String]] {
    let cells = CSVCells(redactor: wording.words.redactor)
    func common(_ operation: Facts.Operation) -> [String] {
      [cells.time(operation.began), operation.kind.rawValue] + cells.subject(operation.subject)
        + [cells.text(operation.by?.address), operation.via?.rawValue ?? ""]
    }
    let header =
      ["effect", "back_after_ms", "at", "request"] + CSVCells.subjectHeader
      + ["by", "via", "count", "first", "last", "sender", "connection", "open_ms"]
    let requests = answer.requests.map { request -> [String] in
      let beats = request.heartbeats
      var row = [request.effect.name, cells.number(request.effect.backAfterMs)]
      row += common(request.operation)
      row += [String(beats.count), cells.time(beats.first), cells.time(beats.last)]
      return row + [cells.text(senders[request.operation.id]), "", ""]
    }
    let connections = answer.connections.map { connection -> [String] in
      var row = [connection.isOpen ? "still-connected" : "stayed-connected", ""]
      row += common(connection.operation)
      return row + ["", "", "", "", cells.text(connection.client), String(connection.openMs)]
    }
    return [header] + requests + connections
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
      json.objects("requests", answer.requests) { json, request in
        json.outlastedRequest(request.operation)
        json.member("count", request.heartbeats.count)
        json.member("first", at: request.heartbeats.first)
        json.member("last", at: request.heartbeats.last)
        json.member("sender", senders[request.operation.id])
        json.member("effect", request.effect.name)
        json.member("backAfterMs", request.effect.backAfterMs)
      }
      json.objects("connections", answer.connections) { json, connection in
        json.outlastedRequest(connection.operation)
        json.member("client", connection.client)
        json.member("openMs", connection.openMs)
        json.member("stillOpen", connection.isOpen)
      }
    }
  }
}

extension HeartbeatsAfterOffline.Effect {
  fileprivate var name: String {
    switch self {
    case .cameBack: "came-back"
    case .neverLeft: "never-left"
    case .stillArriving: "still-arriving"
    case .unknown: "unknown"
    case .stayedOffline: "stayed-offline"
    }
  }

  fileprivate var backAfterMs: Int64? {
    if case .cameBack(let afterMs) = self { afterMs } else { nil }
  }
}

extension JSONWriter {
  fileprivate mutating func outlastedRequest(_ operation: Facts.Operation) {
    member("request", operation.kind)
    member("subject", operation.subject)
    member("at", at: operation.began)
    member("node", (operation.requestedAt ?? operation.executedAt)?.node)
    member("by", operation.by?.address)
    member("via", operation.via)
  }
}
