import Foundation
import Testing

/// Runs tests that mostly wait, for a timeout or another process, on threads of their own.
///
/// Swift Testing has one thread per core, so a waiting test would otherwise leave a core idle.
struct WaitingTrait: TestTrait, SuiteTrait, TestScoping {
  private final class Threads: TaskExecutor {
    private let queue = OperationQueue()

    /// More threads would compete for the cores, and make tests miss their deadlines.
    init() { queue.maxConcurrentOperationCount = 3 }

    func enqueue(_ job: consuming ExecutorJob) {
      let job = UnownedJob(job)
      queue.addOperation { unsafe job.runSynchronously(on: self.asUnownedTaskExecutor()) }
    }
  }

  private static let threads = Threads()

  var isRecursive: Bool { true }

  func provideScope(
    for test: Test, testCase: Test.Case?,
    performing function: @concurrent @Sendable () async throws -> Void
  ) async throws {
    try await withTaskExecutorPreference(Self.threads) { try await function() }
  }
}

extension Trait where Self == WaitingTrait {
  static var waits: Self { WaitingTrait() }
}
