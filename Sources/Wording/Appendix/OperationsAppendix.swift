import Primitives

/// The appendix on operations: notable ones in full, and the others in a table.
struct OperationsAppendix: SectionBuilder {
  private static let inFull = 20
  private static let inTable = 60
  /// The number of examples shown in full per kind if there are more than `inFull` notable operations.
  private static let operationsOfKind = 2

  let wording: Wording
  private var operations: OperationWording { OperationWording(wording) }

  func blocks() -> [DocumentBlock] {
    guard !facts.operations.isEmpty || !facts.uncited.isEmpty else { return [] }
    let weights = facts.operations.indices.map(weight)
    var shown = weights.indices.filter { weights[$0] > 0 }.sorted { weights[$0] > weights[$1] }
    if shown.count > Self.inFull {
      let examples = shown.grouped(by: similarityKey).flatMap { $0.prefix(Self.operationsOfKind) }
      shown = Array(examples.prefix(Self.inFull))
    }
    var blocks = shown.map { operation(facts.operations[$0]) }
    let described = Set(shown)
    let others = facts.operations.indices.filter { !described.contains($0) }
    let table = others.count <= Self.inTable ? compactTable(others) : kindTable(others)
    blocks += shown.isEmpty ? table : wording.section(.otherOperations, level: 4, table)
    if !facts.uncited.isEmpty {
      let counts = facts.uncited.sorted { $0.key.rawValue < $1.key.rawValue }.map { kind, count in
        words(WordingReport.operationCount(count: count, kind: kind))
      }
      let all = counts.joined(separator: words.comma)
      blocks.append(.paragraph(words(WordingNote.uncited(counts: all))))
    }
    for (list, count) in facts.omittedCounts.sorted(by: { $0.key < $1.key }) {
      blocks.append(.paragraph(words(WordingNote.cutList(count: count, list: list))))
    }
    return blocks
  }

  /// How notable the operation at this index is; 0 if it is identified, applied everywhere and has no finding above
  /// `info`.
  private func weight(_ place: Int) -> Int {
    if let cited = wording.index.worst(of: place), cited.severity >= .notice {
      return 10 + cited.severity.rank
    }
    let deliveries = facts.operations[place].deliveries
    if deliveries.contains(where: { $0.state == .notApplied }) { return 3 }
    if facts.operations[place].identified != .proved { return 2 }
    return deliveries.contains { $0.state == .notEvaluable } ? 1 : 0
  }

  private func operation(_ operation: Facts.Operation) -> DocumentBlock {
    var notes: [WordingNote] = []
    if let by = operation.by {
      let who = wording.codes([by.address, by.agent].filter { !$0.isEmpty }, separator: " ")
      notes.append(.by(who: who))
    }
    if let status = operation.status { notes.append(.statusWas(status: status)) }
    if operation.identified != .proved {
      notes.append(.decodedSubject(verdict: operation.identified))
    }
    var parts = notes.map { words($0) } + [wording.links(operation.evidence, limit: 4)]
    if let place = operation.executedAt ?? operation.requestedAt {
      parts.insert(wording.interval(place.interval), at: 0)
    }
    // The effect on each node, such as "node1: took effect within 0.6 s [e4]".
    let deliveries = groups(of: operation).map { group in
      [group.says, wording.links(group.lines, limit: 2)].joined(separator: " ")
    }
    let items = deliveries + CandidateCauseList(wording).causes(operation.differential)
    let blocks =
      [.paragraph(parts.joined(separator: " · "))] + wording.bulleted(items) + candidates(operation)
    return .part(operations.describe(operation), level: 4, blocks)
  }

  /// Describes the operation's effects, grouping nodes with the same result.
  ///
  /// A large group names only a few nodes, first those that received or executed the request.
  private func groups(of operation: Facts.Operation) -> [(says: RichText, lines: [String])] {
    let deliveries = operation.deliveries.map {
      (node: $0.node, shown: shown($0), lines: $0.evidence)
    }
    let involved = [operation.requestedAt?.node, operation.executedAt?.node]
    return deliveries.grouped(by: \.shown.plainText).map { group in
      var nodes = group.map(\.node)
      if nodes.count > NodeProblemGroup.manyNodes {
        nodes = nodes.prioritizing { involved.contains($0) }
      }
      let names = wording.abbreviatedNodes(nodes)
      return (names + words.colon + group[0].shown, group.flatMap(\.lines))
    }
  }

  /// Describes an operation's effect on one node: applied with its delay, not applied, unchanged or unknown.
  private func shown(_ delivery: Facts.Delivery) -> RichText {
    let reason = delivery.reason.map { wording.localized($0.message) } ?? RichText()
    switch delivery.state {
    case .applied:
      let says = words(WordingNote.inEffect(time: operations.duration(delivery)))
      return [says, reason].joined(separator: words.comma)
    case .notApplied:
      return [.strong(words(WordingTerm.notApplied)), reason].joined(separator: words.colon)
    // The reason is enough: the state was already set, or the instance was absent.
    case .unchanged: return reason.isEmpty ? words(WordingTerm.unchanged) : reason
    case .notEvaluable:
      return [words(Certainty.notEvaluable), reason].joined(separator: words.colon)
    }
  }

  private func candidates(_ operation: Facts.Operation) -> [DocumentBlock] {
    guard !operation.candidates.isEmpty else { return [] }
    let items = operation.candidates.map { candidate in
      let subject = wording.subject(candidate.subject)
      let what = words(WordingNote.operationUnplaced(kind: candidate.kind, what: subject))
      let links = wording.links(candidate.evidence, limit: 4)
      return "\(words(candidate.verdict))\(words.colon)\(what) \(links)" as RichText
    }
    return [.paragraph(words(WordingHeading.candidates) + words.closingColon), .list(items)]
  }

  /// A grouping key for similar operations: kind, status, effects on the nodes, and worst finding.
  private struct SimilarityKey: Hashable {
    var kind: Facts.Operation.Kind
    var status: Int
    /// The number of nodes in each state.
    var states: [Delivery.State: Int]
    var severity: Severity?
    var finding: String?
  }

  private func similarityKey(_ place: Int) -> SimilarityKey {
    let worst = wording.index.worst(of: place)
    let operation = facts.operations[place]
    return SimilarityKey(
      kind: operation.kind, status: operation.status ?? 0,
      states: Dictionary(operation.deliveries.map { ($0.state, 1) }, uniquingKeysWith: +),
      severity: worst?.severity, finding: worst?.kind)
  }

  private func compactTable(_ places: [Int]) -> [DocumentBlock] {
    let headings: [WordingHeading] = [.time, .operation, .subject, .status, .shown, .evidence]
    return wording.table(headings, of: places.map { facts.operations[$0] }) { operation in
      [
        wording.moment(operation.began), words(operation.kind), operations.target(of: operation),
        status(operation), operations.weight(of: operation) ?? shownEach(operation),
        wording.links(operation.evidence, limit: 3),
      ]
    }
  }

  /// A table with one row per kind of operation, using the first as the example.
  private func kindTable(_ places: [Int]) -> [DocumentBlock] {
    let kinds = places.grouped(by: similarityKey).sorted { $0.count > $1.count }
    let described = kinds.prefix(Self.inTable)
    let cells = described.map { alike in
      let operation = facts.operations[alike[0]]
      let last = facts.operations[alike[alike.count - 1]]
      return [
        words(operation.kind), status(operation), "\(alike.count)", wording.moment(operation.began),
        wording.moment(last.began), wording.subject(operation.subject), shownEach(operation),
        wording.links(operation.evidence, limit: 3),
      ]
    }
    let headings: [WordingHeading] = [
      .operation, .status, .count, .first, .last, .example, .shown, .evidence,
    ]
    let last = places.last.map { facts.operations[$0].subject }
    return wording.table(headings, cells)
      + wording.leftOut(places.count - described.count, like: last)
  }

  private func status(_ operation: Facts.Operation) -> RichText {
    operation.status.map { "\($0)" } ?? RichText()
  }

  private func shownEach(_ operation: Facts.Operation) -> RichText {
    guard operation.deliveries.count <= NodeProblemGroup.manyNodes else {
      return wording.abbreviatedList(
        groups(of: operation).map(\.says), Wording.maxNames, separator: words.semicolon)
    }
    return operation.deliveries.map { words($0.node) + words.colon + shown($0) }
      .joined(separator: words.comma)
  }
}
