import Glibc
import Input
package import Primitives
import Synchronization

/// Keeps messages for stderr off the terminal while a screen is shown, and prints them afterwards.
package enum HeldMessages {
  /// The latest messages with their monotonic times; nil while messages pass through.
  private static let held = Mutex<[(bytes: [UInt8], at: Int64)]?>(nil)

  private static let maxCount = 100
  /// How long a message stays on the screen, in ms.
  private static let displayMs: Int64 = 30_000

  /// Writes to stderr, or holds the bytes back.
  static func write(_ bytes: [UInt8]) {
    let isHeld = held.withLock { held in
      held = held.map { $0.suffix(maxCount - 1) + [(bytes, MonotonicClock.milliseconds)] }
      return held != nil
    }
    if !isHeld { try? SystemCalls.write(STDERR_FILENO, bytes) }
  }

  package static func hold() { held.withLock { $0 = [] } }

  /// The first line of the last held message, if it is recent at the monotonic time `now`.
  package static func latest(now: Int64) -> InputText? {
    guard let last = held.withLock({ $0?.last }), now - last.at < displayMs else { return nil }
    return InputText(String(decoding: last.bytes.prefix { $0 != 0x0A }, as: UTF8.self))
  }

  /// Prints the held messages and lets later ones pass.
  package static func release() {
    for message in held.withLock({ $0.take() }) ?? [] { write(message.bytes) }
  }
}
