import Events
import Explaining
import Primitives

/// What a few lines show: their series in time order, and what follows from reading them together.
package struct ExcerptTimeline {
  /// A conclusion from two lines about one instance.
  package enum Relation: Equatable {
    /// The instance expired this long after a heartbeat, which is too soon.
    case expiredDespiteHeartbeat(afterMs: Int64)
    case heartbeatAfterRemoval(afterMs: Int64)
    case returned(afterMs: Int64)

    var isContradiction: Bool { if case .expiredDespiteHeartbeat = self { true } else { false } }
  }

  /// Beyond this number of rows, the lines of one pattern share a row whatever their subject.
  private static let maxSeparateRows = 6
  /// The number of consequences, and of relations, that are explained.
  private static let maxExplained = 2

  package private(set) var rows: [LineSeries] = []
  /// The indices of the rows whose consequence is worth saying.
  package private(set) var explained: Set<Int> = []
  /// False if a fault of a node or a wrong listing explains more than the lines by themselves.
  package let explainsLines: Bool
  package private(set) var relations: [(subject: String, relation: Relation)] = []

  /// Beside a diagnosis, only lines about the registry that add a value or a change are shown, and errors are not explained twice.
  package init(_ facts: Facts, hasDiagnosis: Bool) {
    explainsLines = facts.nodeProblems.isEmpty && facts.wrongListings.isEmpty
    let all = facts.excerpt.filter { series in
      let saysSomething = series.effect != .routine || !series.values.values.isEmpty
      // The finding about a node leaves out the reasons of its single lines.
      let addsReason = series.reason != nil && !facts.nodeProblems.isEmpty
      return !hasDiagnosis || series.isAboutRegistry && saysSomething || addsReason
        || series.isRegularLoss
    }
    rows = Self.rows(of: all)
    let operated = Set(facts.operations.compactMap(\.subject.address))
    for (index, row) in rows.enumerated() where row.isWrite {
      let addresses = row.values[.address].map { InputText($0) }
      // The line of a console click names no instance.
      rows[index].isOperation =
        addresses.isEmpty ? !facts.operations.isEmpty : !operated.isDisjoint(with: addresses)
    }
    guard explainsLines else { return }
    let reportsErrors = facts.findings.contains(where: \.isLoggedError)
    let candidates = rows.indices.filter {
      let isReported = rows[$0].isOperation || reportsErrors && rows[$0].isKnownError
      return rows[$0].consequence != nil && (!isReported || rows[$0].isRegularLoss)
    }
    // Beside a loss, an orderly removal is not what the user asks about.
    let hasLoss = rows.contains { $0.effect == .loss }
    let ranked = candidates.filter { !hasLoss || rows[$0].effect != .removal }.sorted {
      (rows[$0].effect, $0) < (rows[$1].effect, $1)
    }
    let kinds = ranked.grouped { rows[$0].consequence?.name }.compactMap { alike in
      alike.max { rows[$0].times.count < rows[$1].times.count }
    }
    explained = Set(kinds.prefix(Self.maxExplained))

    let ends = all.filter { $0.endsInstance && (!hasLoss || $0.effect != .removal) }.sorted(
      on: \.effect, by: <)
    let related = ends.flatMap { end in
      end.values[.address].compactMap { address in
        let others = all.filter {
          $0.values[.address].contains(address) && $0.mayShareService(with: end)
        }
        return Self.relation(of: end, to: others).map {
          (Self.name(of: address, in: end, among: all), $0)
        }
      }
    }
    let ranking = related.prioritizing(\.1.isContradiction).grouped(by: \.0).map { $0[0] }
    relations = Array(ranking.prefix(Self.maxExplained))
  }

  /// The address, and the service too if the address has several.
  private static func name(of address: String, in end: LineSeries, among all: [LineSeries])
    -> String
  {
    let services = all.filter { $0.values[.address].contains(address) }.flatMap {
      $0.values[.service]
    }
    guard Set(services).count > 1, let own = end.values[.service].first else { return address }
    return "\(address) (\(own))"
  }

  private static func rows(of all: [LineSeries]) -> [LineSeries] {
    func merged(_ rows: [LineSeries]) -> [LineSeries] {
      rows.grouped { [$0.pattern.id, $0.consequence?.name] }.flatMap { $0.grouped(by: \.reason) }
        .map { alike in
          alike.dropFirst().reduce(into: alike[0]) { $0.merge($1) }
        }
    }
    // The registration of a client says that it has connected.
    let registered = Set(all.filter { $0.hasEvent(.clientChange) }.flatMap { $0.values[.address] })
    var rows = all.filter {
      !$0.hasEvent(.clientConnect) || registered.isDisjoint(with: $0.values[.address])
    }
    // The end of an instance keeps its own time for as long as there is room.
    if rows.count > maxSeparateRows {
      rows = rows.filter(\.endsInstance) + merged(rows.filter { !$0.endsInstance })
    }
    if rows.count > maxSeparateRows { rows = merged(rows) }
    return rows.sorted(on: { $0.times.first ?? .max }, by: <)
  }

  /// The most telling relation between the end of an instance and the other lines about it.
  private static func relation(of end: LineSeries, to others: [LineSeries]) -> Relation? {
    let beats = others.filter { $0.effect == .heartbeat }.flatMap(\.times)
    // A client is back when it has registered, not when it has connected.
    let additions = others.filter { $0.effect == .addition }
      .preferring { !$0.hasEvent(.clientConnect) }.flatMap(\.times)
    let timeout =
      end.oldBeatAgeMs ?? min(end.beatAgeMs ?? NacosTiming.beatTimeout, NacosTiming.beatTimeout)
    var found: [Relation] = []
    for time in end.times {
      // An access log has whole seconds, and a heartbeat may cross the check.
      let earlier = beats.map { time - $0 }.filter { $0 >= Tolerance.sameMoment }.min()
      if end.effect == .expiry, let earlier, earlier + Tolerance.sameMoment < timeout {
        return .expiredDespiteHeartbeat(afterMs: earlier)
      }
      if let later = additions.filter({ $0 > time }).min() {
        found.append(.returned(afterMs: later - time))
      } else if let later = beats.filter({ $0 > time }).min() {
        found.append(.heartbeatAfterRemoval(afterMs: later - time))
      }
    }
    return found.first
  }
}

extension LineSeries {
  fileprivate var isWrite: Bool { hasEvent(.update) || hasEvent(.deregister) }

  fileprivate func hasEvent(_ kind: EventKind) -> Bool { pattern.event == kind.rawValue }

  fileprivate func mayShareService(with other: LineSeries) -> Bool {
    let (own, others) = (values[.service], other.values[.service])
    return own.isEmpty || others.isEmpty || own.contains(where: others.contains)
  }
}

extension Facts {
  /// True if the input is a few lines, some of which tell of a list, a member or a failure.
  package var excerptShowsEvent: Bool { excerpt.contains { $0.effect != .routine } }
}
