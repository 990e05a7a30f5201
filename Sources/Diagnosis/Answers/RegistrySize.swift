import Events
import Primitives

/// Notices when a large part of the registry vanishes.
package struct RegistrySize: Sendable {
  /// The number of instances before the loss, the most that were missing, and its start; nil unless they still are.
  private(set) var loss: (before: Int, count: Int, since: Int64)?
  private var recent: [(at: Int64, count: Int)] = []

  /// The time after which a smaller registry counts as intended, in ms.
  package static let acceptanceMs = CivilCalendar.day
  /// The fewest instances whose loss says more about the network than about one of their hosts.
  private static let minCount = 10
  /// Nacos drops all clients that it has lost at one moment within this time, in ms.
  private static let windowMs = Tolerance.reconnectAfterLoss

  /// Continues a loss that an earlier run has found.
  mutating func resume(before: Int, since: Int64) { loss = loss ?? (before, before / 2, since) }

  /// Records the number of instances on the member that has the most.
  ///
  /// A loss begins when half are gone, and ends when half of those are back.
  mutating func record(_ count: Int, during read: ClosedRange<Int64>) {
    let time = read.lowerBound
    // The read before this one counts, however long the interval is.
    recent = recent.dropLast().filter { time - $0.at <= Self.windowMs } + recent.suffix(1)
    if let (before, most, since) = loss {
      let goesOn = before - count > most / 2 && time - since < Self.acceptanceMs
      loss = goesOn ? (before, max(most, before - count), since) : nil
      if !goesOn { recent = [] }
    } else if let before = recent.map(\.count).max(), before - count >= Self.minCount,
      2 * count <= before
    {
      loss = (before, before - count, read.upperBound)
    }
    recent.append((time, count))
  }
}
