import Cluster
import Events
import Primitives

/// The status as the logs show it, against which each sighting is weighed to give a cell.
struct LoggedStatus {
  /// How far the end of the logs may be from the answers for both to describe the same moment, in ms.
  static let maxAgeMs = OwnDuration.minutes(2)

  let status: ClusterStatus
  /// The time of the last write to an unknown instance, by service; nil stands for an unknown service.
  private let unidentifiedWrites: [InputText?: Int64]

  /// The status of the facts, if they have one, must have a row for every instance.
  init(_ facts: Facts) {
    status = facts.knownStatus
    let writes = facts.operations.filter { $0.kind == .write }
    unidentifiedWrites = Dictionary(
      writes.map { ($0.subject.service, $0.began ?? .min) }, uniquingKeysWith: max)
  }

  /// The offset from the end of the logs to that time, in ms; nil without server logs.
  func ageMs(at time: Int64) -> Int64? {
    guard !status.nodes.isEmpty, let end = status.at else { return nil }
    return time - end
  }

  /// The cell that a sighting gives its node in a row of the logs; nil if the logs are newer.
  func cell(after sighting: Sighting, in row: ClusterStatus.Row) -> ClusterStatus.Cell? {
    switch sighting.source {
    case .answer(let answer): cell(sighting.state, answer, logged: row.nodes[sighting.node])
    case .list(let source, let time): cell(sighting, listAt: source, time: time, in: row)
    }
  }

  /// An answer overrides the logs, which only add since when and why.
  private func cell(
    _ state: ListingState, _ answer: Sighting.Answer, logged: ClusterStatus.Cell?
  ) -> ClusterStatus.Cell {
    var cell = ClusterStatus.Cell(state: state, since: answer.changedAt, provenSince: answer.since)
    if state == .gone { cell.doubtfulUntil = answer.doubtfulUntil }
    if let change = answer.changedAt {
      cell.provenSince = max(answer.since, change)
      return cell
    }
    guard let logged, !logged.isPresumed,
      logged.state == state || logged.state == .hidden && state.isListed == false
    else { return cell }
    cell.since = logged.since
    cell.reason = logged.reason
    if let since = logged.since, let age = ageMs(at: answer.at), abs(age) <= Self.maxAgeMs {
      cell.provenSince = min(answer.since, since + age)
    }
    return cell
  }

  private func cell(
    _ sighting: Sighting, listAt source: InputText, time: ClosedRange<Int64>?,
    in row: ClusterStatus.Row
  ) -> ClusterStatus.Cell? {
    func reason(_ doubt: ClusterStatus.ListDoubt) -> ClusterStatus.Reason {
      .list(doubt, node: sighting.node, source: source)
    }
    var logged = row.nodes[sighting.node, default: .unknown]
    let changed = [logged.since, row.lastChange?.at].compactMap(\.self).reduce(.min, max)
    let latest = time?.upperBound ?? .max
    guard latest >= changed else { return nil }
    let isNewer = time.map { $0.lowerBound >= changed } == true
    if logged.state.isListed == sighting.state.isListed {
      if isNewer || logged.state == .hidden { logged.state = sighting.state }
      if isNewer { logged.isInferred = false }
      return logged
    }
    let fillsGap = logged.state == .unknown
    if fillsGap, hasUnidentifiedWrite(to: row.subject, after: latest) { return nil }
    guard isNewer || fillsGap && !denies(lastChangeOf: row, at: changed, sighting) else {
      return .init(state: .unknown, reason: reason(.undated))
    }
    // A list that was taken while the change was under way says nothing about the time after it.
    let settled = changed + Tolerance.usualSync
    if logged.isInferred, latest < settled, let end = status.at, end > settled {
      return .init(state: .unknown, reason: reason(.tooEarly))
    }
    // The state may be older, but it is proved only from the time of the list.
    return .init(
      state: sighting.state, since: time?.upperBound,
      reason: fillsGap ? nil : reason(.newerThanLogs))
  }

  /// Whether a list lacks an instance that was last registered or put online, so that the list may be older than that.
  private func denies(lastChangeOf row: ClusterStatus.Row, at time: Int64, _ sighting: Sighting)
    -> Bool
  {
    guard sighting.state.isListed == false, [.online, .register].contains(row.lastChange?.kind),
      !row.nodes.values.contains(where: { $0.state.isListed == false })
    else { return false }
    return !hasUnidentifiedWrite(to: row.subject, after: time)
  }

  private func hasUnidentifiedWrite(to subject: Facts.Subject, after time: Int64) -> Bool {
    [subject.service, nil].contains { unidentifiedWrites[$0, default: .min] > time }
  }
}

extension Facts {
  /// Empty if the run was not asked for a status.
  var knownStatus: ClusterStatus { status ?? ClusterStatus() }
}
