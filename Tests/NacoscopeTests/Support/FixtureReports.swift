import Outputs
import Synchronization

/// The reports on unchanged fixtures, so that tests share each analysis.
enum FixtureReports {
  private final class Slot: Sendable { let report = Mutex<Facts?>(nil) }
  private static let slots = Mutex<[String: Slot]>([:])

  /// Returns the report stored under `key`.
  ///
  /// The first caller makes it, and later ones wait for that.
  static func report<Failure>(
    _ key: String, analyze: () throws(Failure) -> Facts
  ) throws(Failure) -> Facts {
    let slot = slots.withLock { slots in
      let slot = slots[key] ?? Slot()
      slots[key] = slot
      return slot
    }
    return try slot.report.withLock { stored throws(Failure) in
      if let stored { return stored }
      var report = try analyze()
      // Unread lines hold their files open, and other tests need the descriptors.
      report.evidence = Facts.Citations(report.evidence.all)
      stored = report
      return report
    }
  }
}
