import Primitives

// What could not be read or checked.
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
    case .unknownMessages(let records, let unknown):
      WordingNotice.unknownMessages(records: records, unknown: unknown)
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

extension Facts {
  /// Why the answers to a `nacos://` source do not cover every member, for a check that found `lacksAnswers`.
  var missingAnswers: Message? {
    guard let registry else { return nil }
    if registry.members.isEmpty { return WordingRegistry.noMembers.message }
    return WordingRegistry.noAnswer(names: NameList(registry.silentNodes)).message
  }
}
