package import Primitives

/// The time zone of a layout, whose offset depends on the date of each line.
package struct LayoutTimeZone: Hashable, Sendable {
  private let initialMinutes: Int16
  private let changes: [UTCOffsetChange]

  /// Creates a time zone that is `minutes` east of UTC until the first of `changes`, which must be in time order.
  package init(minutes: Int16, changes: [UTCOffsetChange] = []) {
    initialMinutes = minutes
    self.changes = changes
  }

  /// Returns the UTC offset in minutes at a local `time`, which is given in epoch ms as if it were UTC.
  ///
  /// The hour that occurs twice counts as summer time.
  func minutes(atLocal time: Int64) -> Int16 {
    minutes { changes[$0].raw <= time }
  }

  /// Returns the UTC offset in minutes at `time`, which is given in ms since the epoch.
  func minutes(atUTC time: Int64) -> Int16 {
    minutes { index in
      let ahead = max(minutes(before: index), changes[index].minutes)
      return changes[index].raw - Int64(ahead) * 60_000 <= time
    }
  }

  private func minutes(before index: Int) -> Int16 {
    index == 0 ? initialMinutes : changes[index - 1].minutes
  }

  private func minutes(hasPassed: (Int) -> Bool) -> Int16 {
    minutes(before: changes.indices.partitioningIndex { !hasPassed($0) })
  }
}
