import Primitives

/// Composes the sentences about failed calls: how many failed, where the time went, and what to do.
struct FailedCallsWording {
  let calls: Facts.FailedCalls
  let details: Facts.FailedCalls.Details

  private var clock: NodeTimeFormatter { NodeTimeFormatter(details.clock) }

  var texts: ProblemTexts {
    ProblemTexts(
      title: Self.title(of: [calls]), text: (history + limits).map(\.message).paragraph,
      advice: details.steps.map(advice))
  }

  /// The total of one or more entries, such as "45 calls from web to orders failed".
  static func title(of all: [Facts.FailedCalls]) -> Message {
    let targets = Set(all.compactMap { $0.service ?? $0.instance }).sorted()
    return WordingCalls.title(
      consumer: NameList(Set(all.map(\.consumer)).sorted()), count: all.reduce(0) { $0 + $1.count },
      service: targets.isEmpty ? WordingCalls.someService : NameList(targets)
    ).message
  }

  // MARK: where the time went

  private var hasServerLogs: Bool { !details.missingLogs.contains(.servers) }

  private func duration(of cause: Facts.FailedCalls.Cause) -> RoundedDuration? {
    calls.stages.first { $0.cause == cause }.map { seconds($0.milliseconds) }
  }

  private var history: [WordingCalls] {
    if details.hasEmptyList { return emptyList }
    guard duration(of: .stillRegistered) != nil else { return [removal] + delays }
    let stayed: WordingCalls =
      hasServerLogs ? .neverDropped(what: what) : .stayedInList(consumer: consumer, what: what)
    return details.othersFailed == false ? [stayed, .onlyThisConsumer] : [stayed]
  }

  private var emptyList: [WordingCalls] {
    let empty: WordingCalls =
      calls.droppedAt.map { .listEmpty(consumer: consumer, time: clock.second($0)) }
      ?? .noAddress(consumer: consumer)
    guard let cached = duration(of: .balancerCache) else { return [empty] }
    return [empty, .emptyCache(duration: cached)]
  }

  /// A clause on when the provider stopped or, if no log shows that, on how the calls failed.
  private var what: WordingCalls {
    let instance = calls.instanceLabel ?? WordingCalls.someInstance.message
    if let at = calls.stoppedAt { return .stopped(instance: instance, time: clock.second(at)) }
    return switch details.failure {
    case .refused: .refused(instance: instance)
    case .unreachable: .unreachable(instance: instance)
    case .reset: .reset(instance: instance)
    case .connectTimeout, .readTimeout, .noInstance: .silent(instance: instance)
    }
  }

  /// The sentence on the first drop of the instance that the logs show.
  private var removal: WordingCalls {
    let nodes = duration(of: .nodeBehind) == nil ? WordingCalls.nacos : .firstNode
    let unnoticed = duration(of: .notNoticed)
    guard let dropped = calls.nodesDroppedAt else {
      guard let time = calls.droppedAt.map(clock.second) else { return .withStop(what: what) }
      guard let unnoticed else { return .clientDropped(consumer: consumer, time: time, what: what) }
      return .clientDroppedLate(consumer: consumer, duration: unnoticed, time: time, what: what)
    }
    if let unnoticed { return .droppedLate(duration: unnoticed, what: what) }
    guard let lead = calls.stoppedAt.map({ $0 - dropped }) else {
      return .dropped(nodes: nodes, time: clock.second(dropped), what: what)
    }
    if lead >= CivilCalendar.second {
      return .droppedBefore(duration: seconds(lead), nodes: nodes, what: what)
    }
    return .droppedSoon(duration: seconds((999 - lead) / 1_000 * 1_000), nodes: nodes, what: what)
  }

  /// The sentences on the slow stages between the nodes and the consumer's load balancer.
  private var delays: [WordingCalls] {
    var waits = calls.stages.compactMap { stage -> WordingCalls? in
      let duration = seconds(stage.milliseconds)
      return switch stage.cause {
      case .nodeBehind: .nodeLagged(consumer: consumer, duration: duration, node: node)
      case .consumerDisconnected where calls.nodesDroppedAt != nil:
        .disconnected(consumer: consumer, duration: duration)
      case .consumerDisconnected: .wasDisconnected(consumer: consumer, duration: duration)
      default: nil
      }
    }
    guard let duration = duration(of: .balancerCache) else {
      return waits.map { .withStop(what: $0) }
    }
    let cache: WordingCalls =
      waits.popLast().map { .alsoCached(duration: duration, what: $0) }
      ?? .cached(consumer: consumer, duration: duration)
    return waits.map { .withStop(what: $0) } + [cache]
  }

  /// The sentences on what the logs leave open, and which log would settle it.
  private var limits: [WordingCalls] {
    var notes: [WordingCalls] = []
    if details.missingLogs.contains(.consumerLists) {
      notes.append(.needsLists(consumer: consumer))
    } else if calls.instance == nil, !details.hasEmptyList {
      notes.append(.unnamed)
    }
    if !hasServerLogs { notes.append(details.hasEmptyList ? .needsServersForEmpty : .needsServers) }
    return notes
  }

  private var consumer: InputText { calls.consumer }
  private var node: Message { calls.node?.message ?? WordingCalls.someNode.message }

  private func seconds(_ milliseconds: Int64) -> RoundedDuration {
    RoundedDuration(atLeastOneSecond: milliseconds)
  }

  // MARK: advice

  private func advice(_ step: Facts.FailedCalls.Step) -> Message {
    var fields: [String: String] = [:]
    if let address = calls.instance?.unredacted, let colon = address.lastIndex(of: ":") {
      fields["ip"] = address[..<colon].filter { $0 != "[" && $0 != "]" }
      fields["port"] = String(address[colon...].dropFirst())
    }
    let advice = step.message(
      consumer: consumer, instance: calls.instance?.message ?? WordingCalls.eachInstance.message,
      ip: fields["ip"] ?? "HOST", node: node, port: fields["port"] ?? "PORT",
      service: calls.service?.message ?? WordingCalls.someService.message)
    return AdviceFormatter.safe(advice, fields: fields)
  }
}

extension Facts.FailedCalls {
  /// The called address, marked if it is inferred; nil if it is unknown.
  var instanceLabel: Message? {
    instance.map { isInferred ? WordingCalls.inferred(instance: $0).message : $0.message }
  }
}
