import Primitives

// What could not be read or checked, and what a few lines mean.
extension Facts.InputProblem {
  package var message: Message { says.message }

  private var says: any MessageArgument {
    switch reason {
    case .error(let text), .doubt(let text): text
    case .unrecognised(let bytes, let lines, let firstLine):
      WordingNotice.unrecognised(
        bytes: bytes,
        first: firstLine.map { WordingNotice.firstLine(shape: $0).message } ?? Message(),
        lines: lines)
    case .binary(let bytes): WordingNotice.binary(bytes: bytes)
    case .unused: WordingNotice.unused
    case .cut(let bytes, let records): WordingNotice.cut(bytes: bytes, records: records)
    case .crowded(let most, let records): WordingNotice.crowded(most: most, records: records)
    case .notUnderstood(let records, let unknown):
      WordingNotice.notUnderstood(records: records, unknown: unknown)
    case .unreadTimestamps: WordingNotice.unreadTimestamps
    case .mixedNodes: WordingNotice.mixedNodes
    case .fullTable(let table): table.notice
    case .unreadablePods: WordingPod.unreadable
    case .unreadableAnswers: WordingRegistry.unreadable
    case .outdatedAnswers: WordingRegistry.outdated
    case .noMember: WordingRegistry.noMember
    case .tooManyNodes(let most): WordingList.tooManyNodes(count: most)
    case .response(let fault, let node, let request):
      WordingList.askAgain(command: request.command, reason: fault.message(node: node))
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
    let list = parts.joined(separator: Bilingual(", ", "，"))
    return WordingScope.withValues(says: definition.says, values: list).message
  }
}

extension Facts {
  /// The conclusions from the heartbeats and syncs in a few lines.
  var readings: [Message] { traffic.flatMap { $0.sentences + $0.otherSeries }.map(\.message) }

  /// Why the answers to a `nacos://` source do not cover every member, for a check that found `lacksAnswers`.
  var missingAnswers: Message? {
    guard let registry else { return nil }
    if registry.members.isEmpty { return WordingRegistry.noMembers.message }
    return WordingRegistry.noAnswer(names: NameList(registry.silentNodes)).message
  }
}

extension TrafficSeries {
  /// The subject, the rhythm, the other end, the consequence, and where to look next.
  fileprivate var sentences: [WordingTraffic] {
    let subject = InputText(subject)
    let rhythm = rhythmText
    let lastBeat = oldBeatAgeMs.map { WordingTraffic.oldBeat(age: RoundedDuration($0)) }
    let ends: [WordingTraffic] = peers.isEmpty ? [] : [.otherEnd(peers: abbreviated(peers))]
    return switch kind {
    case .beat where peers.isEmpty: [.beat(rhythm: rhythm, subject: subject), .findSender]
    case .beat: [.beat(rhythm: rhythm, subject: subject), .sender(peers: abbreviated(peers))]
    case .restored: [.restored(rhythm: rhythm, subject: subject), .findSender]
    case .unhealthy: [.unhealthy(rhythm: rhythm, subject: subject), lastBeat ?? .findBeats]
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
