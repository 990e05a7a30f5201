import Glibc

package enum Sleep {
  /// Sleeps for `count` ms, or until a signal arrives or one of `descriptors` is readable.
  package static func milliseconds(_ count: Int64, orUntilReadable descriptors: [Int32] = []) {
    var entries = descriptors.map { pollfd(fd: $0, events: Int16(POLLIN), revents: 0) }
    _ = unsafe poll(&entries, nfds_t(descriptors.count), Int32(clamping: max(0, count)))
  }
}

/// A clock that never goes backwards.
package enum MonotonicClock {
  package static var milliseconds: Int64 { read(CLOCK_MONOTONIC) }

  /// Reads a clock with clock_gettime(2), in ms.
  fileprivate static func read(_ clock: clockid_t) -> Int64 {
    var now = timespec()
    unsafe clock_gettime(clock, &now)
    return Int64(now.tv_sec) * 1_000 + Int64(now.tv_nsec) / 1_000_000
  }
}

package enum WallClock {
  /// The current time in ms since the epoch, which jumps if the system clock is set.
  package static var milliseconds: Int64 { MonotonicClock.read(CLOCK_REALTIME) }

  /// Now, to the second, with its time zone: `2026-11-23 07:12:45 +0800`.
  package static var time: String {
    var now = Glibc.time(nil)
    var local = unsafe tm()
    guard unsafe localtime_r(&now, &local) != nil else { return "" }
    var text = [CChar](repeating: 0, count: 40)
    let count = unsafe strftime(&text, text.count, "%Y-%m-%d %H:%M:%S %z", &local)
    return String(decoding: text[..<count].map { UInt8(truncatingIfNeeded: $0) }, as: UTF8.self)
  }
}
