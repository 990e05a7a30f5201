package import Primitives

extension Facts {
  /// Something that the servers logged, or may have, and that is not among the input.
  ///
  /// These are the record of what was read: every member's logs cover the whole period, except for the gaps.
  package struct Gap: Sendable, Hashable {
    package enum Kind: Sendable, Hashable {
      /// So many members have no logs; `nodes` has their addresses, or more if the logs do not show whose is whose.
      case members(count: Int)
      /// The nodes lack the whole `log`.
      case log
      case lines(Reason)
      case missingFile(InputText)
      /// The input has only the lines that a search found.
      case search(term: InputText?)
    }

    package enum Reason: Sendable { case absent, dropped, muted, disconnected }

    package var kind: Kind
    package var nodes: [InputText] = []
    /// Nil for all logs.
    package var log: LogKind?
    /// Unbounded if it is about the whole input.
    package var period = Interval()

    package var isOfMembers: Bool { if case .members = kind { true } else { false } }
    package var isSearch: Bool { if case .search = kind { true } else { false } }
  }

  /// The sign that the input is the result of a search.
  package struct Search: Sendable {
    /// What every line contains.
    let term: InputText?
    /// True if only grep's file names show it, and the lines are those of whole logs, so that their silence counts.
    package let hasRoutineLines: Bool

    package init(term: InputText? = nil, hasRoutineLines: Bool = false) {
      self.term = term
      self.hasRoutineLines = hasRoutineLines
    }
  }

  /// A change that a node missed for no known reason, after which nothing shows that changes reach it again.
  package struct UnprovedRepair: Sendable {
    /// The id of the request or finding.
    let source: String
    package let node: InputText
    /// The log that would show a repair; nil if it was read, so that only later logs can.
    package let missingLog: LogKind?
  }

  /// False if some member's logs were not given, or a search may have left them out; nothing is then true of all nodes.
  package var hasAllMembers: Bool { !gaps.contains { $0.isOfMembers || $0.isSearch } }

  package var isSearchResult: Bool { gaps.contains(where: \.isSearch) }

  /// The servers that lack the whole of a log.
  package func nodes(without log: LogKind) -> [InputText] {
    gaps.filter { $0.kind == .log && $0.log == log }.flatMap(\.nodes)
  }

  /// The servers of which some log was read.
  package var servers: [InputText] {
    input.logs == .applications ? [] : nodes.filter { !$0.logs.isEmpty }.map(\.id)
  }
}
