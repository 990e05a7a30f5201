package import Events
package import Explaining
package import Primitives

/// Lines of an excerpt that say the same about the same subject.
package struct LineSeries: Sendable {
  package enum Rhythm {
    case untimed, once
    case regular(intervalMs: Int64)
    case irregular(longestMs: Int64)
  }

  /// Lines go on if they outlast Nacos's slowest retry.
  private static let lastingMs = NacosTiming.distroLoadRetry
  /// The fewest lines that show a rhythm.
  private static let minRepeats = 3

  package let pattern: PatternDefinition
  package let consequence: Consequence?
  package var values = LineValues()
  /// Why the lines say that something failed.
  package var reason: Bilingual?
  package var lineCount = 0
  /// In order; lines of the same moment count once.
  package private(set) var times: [Int64] = []
  /// The least age of the heartbeat that a line quotes, in ms.
  package var beatAgeMs: Int64?
  /// True if the lines are from a naming, Distro, push or access log.
  package var isAboutRegistry = false
  /// True if a pattern gives the cause and the remedy, which a finding then states.
  package var isKnownError = false
  /// True for a request that the answer describes as an operation, with its outcome.
  package var isOperation = false
  /// The nodes that logged the lines.
  package var nodes: [InputText] = []

  package init(_ pattern: PatternDefinition, _ consequence: Consequence?) {
    self.pattern = pattern
    self.consequence = consequence
  }

  package mutating func add(times new: [Int64]) {
    for time in new where !times.contains(where: { abs($0 - time) < Tolerance.sameMoment / 2 }) {
      times.append(time)
    }
    times.sort()
  }

  mutating func merge(_ other: LineSeries) {
    values.merge(other.values)
    lineCount += other.lineCount
    add(times: other.times)
    nodes = (nodes + other.nodes).distinct
  }

  /// A line without a known consequence is a failure if its pattern says so, and a change if it is about a list.
  package var effect: Consequence.Effect {
    if let consequence { return consequence.effect }
    if pattern.declaredError != nil, !pattern.isHarmless { return .failure }
    let isAboutList = isAboutRegistry || !values[.service].isEmpty
    return isAboutList && pattern.event != nil || !values.states.isEmpty ? .change : .routine
  }

  package var goesOn: Bool {
    guard let first = times.first, let last = times.last else { return false }
    return times.count >= Self.minRepeats && last - first >= Self.lastingMs
  }

  /// The age of the quoted heartbeat, if no difference of clocks or time zones explains it.
  package var oldBeatAgeMs: Int64? { beatAgeMs.flatMap { $0 > CivilCalendar.hour ? $0 : nil } }

  /// True if the lines give an instance or a list its state; the state of a removed instance explains nothing.
  package var showsStates: Bool { !endsInstance }

  package var endsInstance: Bool { [.expiry, .loss, .removal].contains(effect) }

  /// True for connections that end at equal gaps, which no single error shows.
  package var isRegularLoss: Bool {
    if case .regular = rhythm { effect == .loss && goesOn } else { false }
  }

  /// The instance's own timeout in ms, if it ends before the next usual heartbeat.
  package var shortTimeoutMs: Int64? {
    values.timeoutMs.flatMap { $0 <= NacosTiming.beatInterval ? $0 : nil }
  }

  package var hasTimedOut: Bool {
    values[.exception].contains { ErrorHeuristics.Family(of: $0) == .slow }
  }

  /// True for a request in a namespace, group or cluster that callers do not use unless they are told to.
  package var isRequestOutsideDefaults: Bool {
    pattern.logs.contains(.access)
      && [.namespace, .group, .cluster].contains { !values[$0].isEmpty }
  }

  package var rhythm: Rhythm {
    let gaps = zip(times, times.dropFirst()).map { $1 - $0 }.sorted()
    guard let shortest = gaps.first, let longest = gaps.last else {
      return times.isEmpty ? .untimed : .once
    }
    // A reconnect or a retry takes its time, which long gaps hide.
    guard gaps.count > 1, longest - shortest <= max(Tolerance.sameMoment, longest / 20) else {
      return .irregular(longestMs: longest)
    }
    return .regular(intervalMs: gaps[gaps.count / 2])
  }
}
