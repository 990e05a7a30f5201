package import Arguments
import Cluster
package import Console
package import Input
package import Outputs
import Primitives

/// Finds the pods of a `k8s://` address and reads their statuses, without blocking.
///
/// Only the names are essential. Without a status, a pod is read through its default container.
package final class PodLookup {
  private enum Step {
    case names, statuses, context
    case console(RemoteSource, Run, isPrevious: Bool)
  }

  /// One finished run of a container.
  private struct Run: Hashable {
    let pod, container: String
    let end: Int64?
    init(_ outage: PodOutage) {
      (pod, container, end) = (outage.pod, outage.container, outage.stoppedAt)
    }
  }

  private var remote: RemoteSource
  private let settings: RemoteSettings
  private let processEnvironment: ProcessEnvironment
  private let readsConsoles: Bool
  private var steps: [Step] = []
  private var command: RemoteCommand?
  private var listed: [RemoteSource] = []
  private var consoles: [Run: String] = [:]
  private var hasAskedContext = false
  /// By pod name.
  package private(set) var statuses: [String: PodStatus] = [:]
  /// When the statuses were read, in ms since the epoch; nil if the last attempt failed.
  private(set) var readAt: Int64?
  /// Why the pods could not be listed.
  package private(set) var failure: RemoteFailure?
  package private(set) var statusFailure: RemoteFailure?

  package init(
    _ remote: RemoteSource, _ settings: RemoteSettings, _ processEnvironment: ProcessEnvironment,
    readsConsoles: Bool = false
  ) {
    (self.remote, self.settings, self.processEnvironment) = (remote, settings, processEnvironment)
    self.readsConsoles = readsConsoles
    self.remote.context = remote.context ?? settings.kubeContext
    restart()
  }

  package var isOver: Bool { steps.isEmpty }
  /// The given context, or the one that was current at first; it is kept if the user switches to another.
  package var context: String? { remote.context }

  /// The pods, each with its containers in the order in which to try them.
  package var pods: [RemoteSource] {
    listed.map { found in
      var pod = found
      pod.context = context
      pod.containers = settings.container.map { [$0] } ?? statuses[pod.name]?.containers ?? []
      return pod
    }
  }

  /// Ends the running command, so that the next poll begins a new lookup.
  func restart() {
    let isNamed = remote.podListCommand == nil
    (command, failure, readAt, steps) = (nil, nil, nil, [isNamed ? .statuses : .names])
    statusFailure = nil
    if isNamed { listed = [remote] }
  }

  /// Continues the lookup; `now` is in ms on the monotonic clock.
  package func poll(now: Int64) throws(UsageError) {
    while let step = steps.first {
      if command == nil {
        command = try RemoteCommand(words(of: step), settings, processEnvironment)
      }
      command?.poll(now: now)
      guard let result = command, result.isOver else { return }
      command = nil
      finish(steps.removeFirst(), result)
    }
  }

  private func words(of step: Step) -> [String] {
    switch step {
    case .names: remote.podListCommand ?? []
    case .statuses: remote.statusCommand(of: listed)
    case .context: ["kubectl", "config", "current-context"]
    case .console(let pod, let run, let isPrevious):
      pod.consoleCommand(of: run.container, isPrevious: isPrevious)
    }
  }

  private func finish(_ step: Step, _ result: RemoteCommand) {
    switch step {
    case .names:
      (failure, listed) = (result.failure, remote.pods(in: result.text))
      if listed.isEmpty { statuses = [:] } else { steps = [.statuses] }
    case .statuses:
      statusFailure = result.failure
      let output = try? SystemCalls.head(of: result.file.path, Int(result.file.size))
      statuses = Dictionary(PodStatus.all(in: output ?? []).map { ($0.name, $0) }) { $1 }
      guard !statuses.isEmpty else { return }
      readAt = WallClock.milliseconds
      if context == nil, !hasAskedContext { steps = [.context] }
      if readsConsoles { requestConsoles() }
    case .context:
      hasAskedContext = true
      if result.failure == nil {
        remote.context = result.text.split(separator: "\n").first.map(String.init)
      }
    case .console(_, let run, _):
      // The kubelet sends this in place of the output if the container has just been removed.
      guard !result.text.hasPrefix("unable to retrieve container logs") else { return }
      consoles[run] = result.failure == nil ? result.text : ""
    }
  }

  /// Asks once for the output of each run that ended by itself.
  private func requestConsoles() {
    let known = consoles
    consoles = [:]
    for pod in pods {
      guard let status = statuses[pod.name] else { continue }
      for container in knownContainer(of: status).map({ [$0] }) ?? pod.containers {
        guard status.phase != "Succeeded",
          let outage = status.outages(of: container, now: readAt ?? 0).first,
          outage.cause == .exited, outage.isFault, outage.ended == nil || outage.exitCode != 137
        else { continue }
        let run = Run(outage)
        consoles[run] = known[run]
        if known[run] == nil {
          steps.append(.console(pod, run, isPrevious: !status.hasEnded(container)))
        }
      }
    }
  }

  private func knownContainer(of status: PodStatus) -> String? {
    settings.container ?? status.nacosContainer
  }

  /// Adds the outages of a pod to `history`; unless a container is known to run Nacos, the one that was entered counts.
  func record(_ pod: RemoteSource, as node: String, in history: inout PodHistory?) {
    guard let readAt else { return }
    var outages: [PodOutage] = []
    if let status = statuses[pod.name],
      let container = knownContainer(of: status) ?? pod.containers.first
    {
      outages = status.outages(of: container, now: readAt)
    }
    // A live run can wait to see whether a new pod gets stuck.
    if settings.follows { outages.removeAll(where: \.mayBeStarting) }
    for index in outages.indices { outages[index].console = consoles[Run(outages[index])] ?? "" }
    history = history ?? PodHistory()
    history?.context = context
    history?.record(outages, of: node, at: readAt)
  }

  /// Replaces the error of `exec` with the state of a container that does not run, or adds the container's name.
  func explained(_ failure: RemoteFailure, at pod: RemoteSource) -> RemoteFailure {
    guard let status = statuses[pod.name], let container = pod.containers.first else {
      return failure
    }
    let language = processEnvironment.language
    if let state = status.stoppedState(of: container) {
      var stopped = RemoteFailure(FetchWords.podState(container: container, state: state), language)
      let hasSibling = statuses.values.contains {
        $0.name != pod.name && Set($0.containers) == Set(status.containers)
      }
      stopped.isOfOtherPod = status.isFinished || knownContainer(of: status) == nil && !hasSibling
      return stopped
    }
    guard failure.lacksInstallation, status.containers.count > 1 else { return failure }
    let reason = failure.lacksPath ? failure.message : language.pick(FetchWords.noShell)
    var named = RemoteFailure(
      FetchWords.inContainer(reason: reason, container: container), language)
    named.isOfOtherPod = true
    return named
  }
}
