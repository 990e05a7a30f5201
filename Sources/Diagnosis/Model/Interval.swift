package import Primitives

extension Facts {
  /// A time range in ms since the epoch; a nil end is unbounded.
  package struct Interval: Sendable, Equatable {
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

    /// True if the time lies in the interval or at most `margin` ms outside it.
    func isNear(_ time: Int64?, within margin: Int64) -> Bool {
      time.map { $0 + margin >= from ?? .min && $0 - margin <= to ?? .max } ?? false
    }

    package init(_ from: Instant, _ to: Instant) {
      self.init(from: from.milliseconds, to: to.milliseconds)
    }
  }
}
