package import Detectors
package import Primitives

extension Facts {
  /// A part of the input that could not be read or used, so that the answer is incomplete.
  package struct InputProblem: Sendable, Hashable {
    package enum Reason: Sendable, Hashable {
      /// The error of a reader, a remote command or a stored report, which is quoted like a log line.
      case error(Bilingual)
      /// Every member answered, but the answers may lack instances.
      case doubt(Bilingual)
      /// A file that was given as a log, or is named like one, has no recognised line.
      case unrecognised(bytes: Int64, lines: Int64, firstLine: InputText?)
      case binary(bytes: Int64)
      /// A file that could show a listing was not understood.
      case unused
      case cut(bytes: Int64, records: Int64)
      case crowded(most: Int, records: Int)
      /// Most records of a log have a foreign layout, or the right layout and messages that no pattern knows.
      case notUnderstood(records: Int, unknown: Int)
      case unknownMessages(records: Int, unknown: Int)
      case unreadTimestamps, mixedNodes
      case fullTable(FullTable)
      case unreadablePods, unreadableAnswers, outdatedAnswers
      /// The logs of a server belong to none of the members that answered.
      case noMember
      case tooManyNodes(most: Int)
      /// A pasted response is no usable list, and `request` would get one.
      case response(ResponseFault, node: InputText, request: ListRequest)
    }

    package enum ResponseFault: Sendable {
      case refused, apiRemoved, singleInstance, truncated, noResponse, notAList, noService
    }

    package var source: InputText
    package let reason: Reason
    /// True if this run cannot read the format of the input.
    package var isUnsupportedFormat = false
    /// True if some lines were lost and the log is read on.
    package var isPastLoss = false
    /// True if `unreadNodes` has this problem too.
    package var isUnreadNode = false

    package init(_ source: InputText, _ reason: Reason) {
      self.source = source
      self.reason = reason
    }

    /// True if the input was read, but nothing was concluded from it.
    package var isRejection: Bool { reason == .unreadTimestamps || reason == .mixedNodes }
    package var isFullTable: Bool { if case .fullTable = reason { true } else { false } }
    package var isDoubt: Bool { if case .doubt = reason { true } else { false } }
  }

  /// A table of the analysis that refused entries.
  package struct FullTable: Sendable, Hashable {
    package let name: String
    package let maxCount: Int
    package let refusedCount: Int
  }

  /// A rule that the logs do not allow to check.
  package struct UnevaluatedRule: Sendable {
    package enum Obstacle: Sendable {
      case noDate, noAccessLog, noPushes
      case fullTable(FullTable)
    }

    package let rule: String
    package let node: InputText?
    package let obstacle: Obstacle

    package init(_ rule: Rule, on node: InputText?, _ obstacle: Obstacle) {
      self.rule = rule.rawValue
      self.node = node
      self.obstacle = obstacle
    }
  }

  /// Declares that a table refused entries: its rules could not be evaluated in full, and the answer is incomplete.
  package mutating func declareFullTable(_ capacity: TableCapacity, of rules: [Rule]) {
    let table = FullTable(
      name: capacity.name, maxCount: capacity.maxCount, refusedCount: capacity.refusedCount)
    notEvaluable += rules.map { UnevaluatedRule($0, on: nil, .fullTable(table)) }
    inputProblems.append(InputProblem("nacoscope", .fullTable(table)))
  }
}

extension Facts.InputProblem {
  package static func unrecognised(_ file: Facts.SkippedInput) -> Self {
    guard file.reason != .binary else { return Self(file.file, .binary(bytes: file.bytes)) }
    return Self(
      file.file, .unrecognised(bytes: file.bytes, lines: file.lines ?? 0, firstLine: file.shape))
  }
}
