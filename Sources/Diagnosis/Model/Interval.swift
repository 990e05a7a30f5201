package import Primitives

extension Facts {
  /// A time range in ms since the epoch; a nil end is unbounded.
  package struct Interval: Sendable, Hashable {
    package var from: Int64?
    package var to: Int64?

    package init(from: Int64? = nil, to: Int64? = nil) {
      self.from = from
      self.to = to
    }

    /// Creates the interval from the earliest known start to the latest known end.
    package init(around all: [Interval]) {
      self.init(from: all.compactMap(\.from).min(), to: all.compactMap(\.to).max())
    }

    package init(_ from: Instant, _ to: Instant) {
      self.init(from: from.milliseconds, to: to.milliseconds)
    }
    package init(at time: Int64?) { self.init(from: time, to: time) }

    /// The ends for comparisons, in which an open one lies beyond every time.
    package var lowerBound: Int64 { from ?? .min }
    package var upperBound: Int64 { to ?? .max }
    /// The ends for arithmetic and sort keys, in which an unknown one is the epoch.
    package var start: Int64 { from ?? 0 }
    package var end: Int64 { to ?? 0 }

    /// Zero unless both ends are known.
    package var durationMs: Int64 { if let from, let to { to - from } else { 0 } }

    package func begins(after time: Int64) -> Bool { lowerBound > time }
    package func ends(before time: Int64) -> Bool { upperBound < time }
    package func contains(_ time: Int64) -> Bool { overlaps(Self(at: time)) }

    /// Both ends belong to an interval, so two that only touch overlap.
    package func overlaps(_ other: Self) -> Bool {
      !begins(after: other.upperBound) && !ends(before: other.lowerBound)
    }

    /// True if the time lies in the interval or at most `margin` ms outside it.
    package func isNear(_ time: Int64?, within margin: Int64) -> Bool {
      guard let time else { return false }
      return overlaps(Self(from: time - margin, to: time + margin))
    }
  }
}

extension Facts.Timeline.VisibilityPeriod {
  package var interval: Facts.Interval { Facts.Interval(from: from, to: to) }
}
