/// A time in which, by the status of its pod, a node did not run.
///
/// Times are in ms since the epoch, in whole seconds.
package struct PodOutage: Hashable, Sendable {
  package enum Cause: String, Sendable {
    /// The pod was created, which is an outage only if the logs show that the node ran before.
    case created
    case outOfMemory = "out-of-memory"
    case exited, evicted, unschedulable
    /// An init container still runs.
    case initializing
    case initFailed = "init-failed"
    /// The container has not been started, for example because its image cannot be pulled.
    case waiting
  }

  package var cause: Cause
  package var node = ""
  package var pod = ""
  package var ip: String?
  package var container = ""
  package var began: Int64
  /// When the container last ended; nil if it has not run.
  package var stoppedAt: Int64?
  package var restartedAt: Int64?
  /// Nil while the outage lasts.
  package var ended: Int64?
  package var exitCode = 0
  package var restartCount = 0
  /// True for a crash loop.
  package var isRepeated = false
  /// True while a normal start of a pod would look the same.
  package var mayBeStarting = false
  /// The memory limit, or the reason that Kubernetes gives.
  package var detail = ""
  /// The last output of the container that ended.
  package var console = ""

  package init(_ cause: Cause, began: Int64) { (self.cause, self.began) = (cause, began) }

  /// False for what a rollout or an orderly stop causes too; a JVM exits with 143 after SIGTERM.
  package var isFault: Bool {
    switch cause {
    case .created: false
    case .exited: isRepeated || ![0, 143].contains(exitCode)
    default: !mayBeStarting
    }
  }

  /// Whether a member address has the IP or the host name of the pod.
  package func isAt(_ address: String) -> Bool {
    address.hasPrefix("\(pod).") || [pod, ip ?? pod].contains { address.hasPrefix("\($0):") }
  }

  package func shifted(byMs shift: Int64) -> PodOutage {
    var one = self
    one.began += shift
    one.stoppedAt? += shift
    one.restartedAt? += shift
    one.ended? += shift
    return one
  }
}
