import Analysis
import Arguments

/// Keeps local copies of the logs of all remote sources up to date.
final class RemoteMirrors {
  private(set) var sources: [MirroredSource] = []
  private(set) var connections: [NodeConnection] = []
  private(set) var descriptors: [Int32] = []
  private(set) var nextPoll = Int64.max

  init(_ options: Options, _ processEnvironment: ProcessEnvironment) throws(UsageError) {}

  @discardableResult
  func poll(now: Int64) -> Bool { false }

  @discardableResult
  func synchronize(deadline: Int64, isCancelled: () -> Bool = { false }) -> Bool { true }

  func markRead() {}

  func close() {}
}
