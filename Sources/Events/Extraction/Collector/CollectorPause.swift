package import Primitives

/// A garbage collection that stopped the JVM, as `nacos_gc.log` records it.
package struct CollectorPause: Sendable, Equatable {
  package enum Collector: Sendable { case cms, g1, parallel }

  /// The collector that the log has named so far.
  package var collector: Collector?
  /// The local time at which the pause began, read as UTC, in epoch ms.
  package var localStart: Int64
  /// The offset of that time in minutes east of UTC.
  package var zoneMinutes: Int
  package var durationMs: Int64 = 0
  /// The CPU time of all threads during the pause; nil if it was not logged.
  package var cpuMs: Int64?
  /// True if the whole heap was searched.
  package var isFull = false
  /// The used part of the heap before and after the pause, and its size; 0 if they were not logged.
  package var usedBeforeKB: Int64 = 0
  package var usedAfterKB: Int64 = 0
  package var capacityKB: Int64 = 0
  /// The used part of the old generation afterwards, in percent; 0 unless the collector gives it a fixed size.
  package var oldPercent: Int64 = 0
  /// True if the JVM's options allow a much larger heap than `capacityKB`, or the heap has just grown.
  package var canGrow = false
  /// The line that identifies the pause, and the hash of its text.
  package var line: RecordRef
  package var digest: UInt64 = 0
}
