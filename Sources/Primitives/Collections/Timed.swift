/// Something that happened at a known time, such as a log line.
package protocol Timed { var at: Instant { get } }

extension Instant: Timed { package var at: Instant { self } }

// What is nil has not happened: neither before nor after any time in the logs.
extension Optional where Wrapped: Timed {
  package func happened(before time: Instant) -> Bool { self?.at ?? .distantFuture < time }
  package func happened(by time: Instant) -> Bool { self?.at ?? .distantFuture <= time }
  package func happened(since time: Instant) -> Bool { self?.at ?? .distantPast >= time }
  package func happened(after time: Instant) -> Bool { self?.at ?? .distantPast > time }
}
