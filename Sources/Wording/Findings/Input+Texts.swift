import Primitives

// What could not be read or checked, and what a few lines mean.
extension Facts.InputProblem {
  package var message: Message {
    switch reason {
    case .error(let text), .doubt(let text): return text.message
    case .unrecognised(let bytes, let lines, let firstLine):
      let first = firstLine.map { WordingNotice.firstLine(shape: $0).message } ?? Message()
      return WordingNotice.unrecognised(bytes: bytes, first: first, lines: lines).message
    case .binary(let bytes): return WordingNotice.binary(bytes: bytes).message
    case .unused: return WordingNotice.unused.message
    case .cut(let bytes, let records):
      return WordingNotice.cut(bytes: bytes, records: records).message
    case .crowded(let most, let records):
      return WordingNotice.crowded(most: most, records: records).message
    case .notUnderstood(let records, let unknown):
      return WordingNotice.notUnderstood(records: records, unknown: unknown).message
    case .unreadTimestamps: return WordingNotice.unreadTimestamps.message
    case .mixedNodes: return WordingNotice.mixedNodes.message
    case .fullTable(let table): return table.notice.message
    case .unreadablePods: return WordingPod.unreadable.message
    case .unreadableAnswers: return WordingRegistry.unreadable.message
    case .outdatedAnswers: return WordingRegistry.outdated.message
    case .noMember: return WordingRegistry.noMember.message
    case .tooManyNodes(let most): return WordingList.tooManyNodes(count: most).message
    case .response(let fault, let node, let request):
      return WordingList.askAgain(command: request.command, reason: fault.message(node: node))
        .message
    }
  }
}

extension Facts.FullTable {
  fileprivate var notice: WordingNotice {
    .tableFull(count: refusedCount, most: maxCount, table: name)
  }
}

extension Facts.UnevaluatedRule {
  package var reason: Message { notices.reason.message }
  /// How to get the missing log lines.
  package var remedy: Message { notices.remedy.message }

  private var notices: (reason: WordingNotice, remedy: WordingNotice) {
    switch obstacle {
    case .noDate: (.noDate, .wholeLines)
    case .noAccessLog: (.noAccessLog, .accessLog)
    case .noPushes: (.noPushes, .pushLog)
    case .fullTable(let table): (table.notice, .shorterLogs)
    }
  }
}

extension Facts.PatternSummary {
  /// The meaning of the lines, with their services, clients, members and list sizes.
  package var says: Message {
    func names(_ field: String) -> String? { values[field].map(abbreviated) }
    let parts = [
      names("service").map { WordingValue.service(names: $0) },
      names("client").map { WordingValue.client(names: $0) },
      names("peer").map { WordingValue.member(names: $0) },
      names("size").map { $0 == "0" ? WordingValue.empty : WordingValue.size(sizes: $0) },
    ].compactMap { $0?.message }
    guard !parts.isEmpty else { return definition.says.message }
    return WordingScope.withValues(
      says: definition.says, values: parts.joined(separator: Bilingual(", ", "，"))
    ).message
  }
}

extension Facts {
  /// The conclusions from the heartbeats and syncs in a few lines.
  var readings: [Message] { traffic.flatMap { $0.sentences + $0.otherSeries }.map(\.message) }
}

extension TrafficSeries {
  /// The subject, the rhythm, the other end, the consequence, and where to look next.
  fileprivate var sentences: [WordingTraffic] {
    let (subject, rhythm) = (InputText(subject), rhythmText)
    let ends: [WordingTraffic] = peers.isEmpty ? [] : [.otherEnd(peers: abbreviated(peers))]
    return switch kind {
    case .beat:
      [
        .beat(rhythm: rhythm, subject: subject),
        peers.isEmpty ? .findSender : .sender(peers: abbreviated(peers)),
      ]
    case .restored: [.restored(rhythm: rhythm, subject: subject), .findSender]
    case .unhealthy:
      [
        .unhealthy(rhythm: rhythm, subject: subject),
        oldBeatAgeMs.map { .oldBeat(age: RoundedDuration($0)) } ?? .findBeats,
      ]
    case .differs: [.differs(rhythm: rhythm, subject: subject)] + ends + [.findChange]
    case .deleted: [.deleted(rhythm: rhythm, subject: subject), .findOwner]
    case .received: [.received(rhythm: rhythm, subject: subject), .findOwner]
    case .sent: [.sent(rhythm: rhythm, subject: subject)] + ends + [.findChange]
    }
  }

  fileprivate var otherSeries: [WordingTraffic] {
    otherSubjects.isEmpty ? [] : [.others(names: abbreviated(otherSubjects))]
  }

  private var rhythmText: WordingTraffic {
    switch rhythm {
    case .untimed: .untimed
    case .once: .once
    case .regular(let ms):
      .regular(count: times.count, interval: RoundedDuration(atLeastOneSecond: ms))
    case .irregular(let ms):
      .irregular(count: times.count, longest: RoundedDuration(atLeastOneSecond: ms))
    }
  }
}

/// The first three names, and an ellipsis for any others.
private func abbreviated(_ names: [String]) -> String {
  (names.count > 3 ? names.prefix(3) + ["…"] : names[...]).joined(separator: ", ")
}
