package import Analysis
import Primitives

extension Facts {
  /// The lines that one pattern matched.
  package struct PatternSummary: Sendable {
    package let definition: PatternDefinition
    package let count: Int
    /// The distinct values of each field; only an excerpt has them.
    package var values: [String: [String]] = [:]

    package init(_ definition: PatternDefinition, count: Int) {
      self.definition = definition
      self.count = count
    }

    package var pattern: String { definition.id }
  }
}

/// A few heartbeat or sync lines about one subject, whose meaning lies in their times and their repetition.
package struct TrafficSeries: Sendable {
  /// The kinds of series, the most telling first.
  package enum Kind: Comparable, Sendable {
    case restored, unhealthy, beat, differs, deleted, received, sent
  }

  package enum Rhythm {
    case untimed, once
    case regular(intervalMs: Int64)
    case irregular(longestMs: Int64)
  }

  package let kind: Kind
  /// An `ip:port`, the host of a connection, or the service of a 1.x list.
  package let subject: String
  /// Lines of the same moment count once.
  package var times: [Int64] = []
  /// The senders of heartbeats, or the other ends of syncs.
  package var peers: [String] = []
  /// The least age of the heartbeat that a line quotes, in ms.
  package var beatAgeMs: Int64?
  /// The subjects of the shorter series of the same kind.
  package var otherSubjects: [String] = []

  package init(_ kind: Kind, subject: String) {
    self.kind = kind
    self.subject = subject
  }

  /// The age of the quoted heartbeat, if no difference of clocks or time zones explains it.
  package var oldBeatAgeMs: Int64? { beatAgeMs.flatMap { $0 > CivilCalendar.hour ? $0 : nil } }

  package var rhythm: Rhythm {
    let times = times.sorted()
    let gaps = zip(times, times.dropFirst()).map { $1 - $0 }.sorted()
    guard let shortest = gaps.first, let longest = gaps.last else {
      return times.isEmpty ? .untimed : .once
    }
    guard gaps.count > 1, longest - shortest <= Tolerance.sameMoment else {
      return .irregular(longestMs: longest)
    }
    return .regular(intervalMs: gaps[gaps.count / 2])
  }
}
