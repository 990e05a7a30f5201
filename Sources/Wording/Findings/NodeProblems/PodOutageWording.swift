import Primitives

/// Words an outage that the status of a pod shows.
struct PodOutageWording {
  let outage: PodOutage
  let isOver: Bool
  let clock: NodeTimeFormatter
  /// The main error in the console of the container that ended.
  let error: Facts.Finding?

  private var node: InputText { InputText(outage.node) }
  private var wasKilled: Bool { outage.exitCode == 137 }

  /// The error, if Nacos cannot have survived it and no signal ended the process.
  private var cause: Facts.Finding? {
    guard outage.cause == .exited, !wasKilled, error?.severity == .critical else { return nil }
    return error
  }

  var texts: ProblemTexts { ProblemTexts(title: title, text: text, advice: advice) }

  private var title: Message {
    let time = clock.timeOfDay(outage.at)
    let code = outage.exitCode
    let what: WordingPod =
      switch outage.cause {
      case .created: .replaced(node: node)
      case .outOfMemory where outage.detail.isEmpty: .hostOutOfMemory(node: node, time: time)
      case .outOfMemory: .outOfMemory(node: node, time: time)
      case .exited where outage.isRepeated && !isOver: .crashLoop(code: code, node: node)
      case .exited where wasKilled: .killed(node: node, time: time)
      case .exited: .exited(code: code, node: node, time: time)
      case .evicted: .evicted(node: node, reason: outage.detail, time: time)
      case _ where isOver: .startedLate(node: node)
      case .unschedulable: .unschedulable(node: node, reason: outage.detail)
      case .initializing: .initializing(container: outage.container, node: node)
      case .initFailed: .initFailed(code: code, container: outage.container, node: node)
      case .waiting: .waiting(node: node, reason: outage.detail)
      }
    return (cause.map { WordingPod.withError(error: $0.title, what: what) } ?? what).message
  }

  private var text: Message {
    guard outage.stoppedAt != nil else {
      return (outage.cause == .created ? WordingPod.newPod : .notStarted).message
    }
    var parts: [WordingPod] = []
    if outage.cause == .outOfMemory {
      parts.append(outage.detail.isEmpty ? .noLimit : .limit(size: outage.detail))
    }
    if outage.cause == .exited, wasKilled { parts.append(.sigkill) }
    if outage.restartCount > 0 { parts.append(.restarts(count: outage.restartCount)) }
    if !isOver { parts.append(presentState) }
    if let error, cause == nil { parts.append(.consoleError(error: error.title)) }
    return (parts.map(\.message) + [cause?.text].compactMap(\.self)).paragraph
  }

  private var presentState: WordingPod {
    if outage.isRepeated { return .looping }
    return outage.restartedAt == nil ? .notRunning : .starting
  }

  private var advice: [Message] {
    if let advice = cause?.advice, !advice.isEmpty { return advice }
    let pod = outage.pod
    let step: WordingPod =
      switch outage.cause {
      case .created: .checkReplacement(pod: pod)
      case .outOfMemory: outage.detail.isEmpty ? .reserveMemory : .raiseLimit
      case .exited where wasKilled || outage.exitCode == 143: .checkProbe(pod: pod)
      case .exited: .readPrevious(container: outage.container, pod: pod)
      case .initializing, .initFailed: .readInit(container: outage.container, pod: pod)
      case .evicted, .unschedulable, .waiting: .readEvents(pod: pod)
      }
    return [AdviceFormatter.safe(step)]
  }
}

extension PodOutage {
  /// The row on the timeline of an incident.
  var event: WordingPod {
    let node = InputText(node)
    return switch cause {
    case .created: .createdEvent(node: node)
    case .outOfMemory: .memoryEvent(node: node)
    case .exited: .exitEvent(code: exitCode, node: node)
    case .evicted: .evictionEvent(node: node)
    case .unschedulable, .initializing, .initFailed, .waiting: .waitEvent(node: node)
    }
  }
}
