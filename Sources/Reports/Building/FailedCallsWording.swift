import Analysis
import Detectors

/// Composes the sentences about failed calls: how many failed, where the time went, and what to do.
struct FailedCallsWording {
  let facts: FailedCalls
  /// The same calls, with names instead of ids.
  let calls: Report.FailedCalls
  let clock: NodeTimeFormatter

  /// Sets the finding's details, title, text and advice.
  func apply(to finding: inout Report.Finding) {
    let steps = steps
    finding.calls = calls
    finding.title = Self.title(of: [calls])
    finding.text = Wording.paragraph(history + limits)
    finding.advice = steps.map(advice)
    // Findings that need the same first step are folded.
    finding.variant = steps[0].rawValue
  }

  /// The total of one or more entries, such as "45 calls from web to orders failed".
  static func title(of all: [Report.FailedCalls]) -> Report.Text {
    let targets = Set(all.compactMap { $0.service ?? $0.instance }).sorted()
    return Wording.fill(
      WordingCalls.title.text,
      [
        "count": Report.Text(String(all.reduce(0) { $0 + $1.count })),
        "consumer": Wording.list(Set(all.map(\.consumer)).sorted()),
        "service": targets.isEmpty ? WordingCalls.someService.text : Wording.list(targets),
      ])
  }

  // MARK: where the time went

  private var hasEmptyList: Bool {
    facts.failure == .noInstance || duration(of: .noInstance) != nil
  }
  private var hasServerLogs: Bool { !facts.missingLogs.contains(.servers) }

  private func duration(of cause: FailedCalls.Cause) -> Int64? {
    facts.stages.first { $0.cause == cause }?.milliseconds
  }

  private var history: [Report.Text] {
    if hasEmptyList { return emptyList }
    guard duration(of: .stillRegistered) != nil else { return [removal] + delays }
    return [fill(hasServerLogs ? .neverDropped : .stayedInList, ["what": stop ?? failure])]
      + (facts.othersFailed == false ? [fill(.onlyThisConsumer)] : [])
  }

  private var emptyList: [Report.Text] {
    let empty = calls.droppedAt.map { fill(.listEmpty, at: $0) } ?? fill(.noAddress)
    return [empty] + (duration(of: .balancerCache).map { [fill(.emptyCache, for: $0)] } ?? [])
  }

  /// A clause on when the provider stopped; nil unless a log shows it.
  private var stop: Report.Text? { calls.stoppedAt.map { fill(.stopped, at: $0) } }

  /// A clause on how the calls failed.
  private var failure: Report.Text {
    switch facts.failure {
    case .refused: fill(.refused)
    case .unreachable: fill(.unreachable)
    case .reset: fill(.reset)
    case .connectTimeout, .readTimeout, .noInstance: fill(.silent)
    }
  }

  /// The sentence on the first drop of the instance that the logs show.
  private var removal: Report.Text {
    let nodes = duration(of: .nodeBehind) == nil ? WordingCalls.nacos : .firstNode
    let parts = ["what": stop ?? failure, "nodes": nodes.text]
    let unnoticed = duration(of: .notNoticed)
    guard let dropped = calls.nodesDroppedAt else {
      guard let dropped = calls.droppedAt else { return fill(.withStop, parts) }
      return fill(
        unnoticed == nil ? .clientDropped : .clientDroppedLate, parts, at: dropped, for: unnoticed)
    }
    if let unnoticed { return fill(.droppedLate, parts, for: unnoticed) }
    guard let stopped = calls.stoppedAt else { return fill(.dropped, parts, at: dropped) }
    if stopped - dropped >= 1_000 { return fill(.droppedBefore, parts, for: stopped - dropped) }
    return fill(.droppedSoon, parts, for: (dropped - stopped + 999) / 1_000 * 1_000)
  }

  /// The sentences on the slow stages between the nodes and the consumer's load balancer.
  private var delays: [Report.Text] {
    let followsNodes = calls.nodesDroppedAt != nil
    var waits = facts.stages.compactMap { cause, milliseconds -> Report.Text? in
      switch cause {
      case .nodeBehind: fill(.nodeLagged, for: milliseconds)
      case .consumerDisconnected:
        fill(followsNodes ? .disconnected : .wasDisconnected, for: milliseconds)
      default: nil
      }
    }
    let cache = duration(of: .balancerCache).map { milliseconds in
      waits.popLast().map { fill(.alsoCached, ["what": $0], for: milliseconds) }
        ?? fill(.cached, for: milliseconds)
    }
    return waits.map { fill(.withStop, ["what": $0]) } + [cache].compactMap(\.self)
  }

  /// The sentences on what the logs leave open, and which log would settle it.
  private var limits: [Report.Text] {
    var notes: [WordingCalls] = []
    if facts.missingLogs.contains(.consumerLists) {
      notes.append(.needsLists)
    } else if calls.instance == nil, !hasEmptyList {
      notes.append(.unnamed)
    }
    if !hasServerLogs { notes.append(hasEmptyList ? .needsServersForEmpty : .needsServers) }
    return notes.map { fill($0) }
  }

  private var names: [String: Report.Text] {
    [
      "consumer": Report.Text(calls.consumer),
      "service": calls.service.map { Report.Text($0) } ?? WordingCalls.someService.text,
      "node": calls.node.map { Report.Text($0) } ?? WordingCalls.someNode.text,
    ]
  }

  private func fill(
    _ message: WordingCalls, _ parts: [String: Report.Text] = [:], at time: Int64? = nil,
    for milliseconds: Int64? = nil
  ) -> Report.Text {
    var places = names.merging(parts) { $1 }
    places["instance"] = calls.instanceLabel ?? WordingCalls.someInstance.text
    places["time"] = time.map { Report.Text(clock.second($0).plainText) }
    places["duration"] = milliseconds.map { Report.Text(Wording.roundedDuration(max($0, 1_000))) }
    return Wording.fill(message.text, places)
  }

  // MARK: advice

  /// The steps to advise, beginning with that for the longest stage; never empty.
  private var steps: [WordingCallAdvice] {
    var steps = facts.stages.sorted { $0.milliseconds > $1.milliseconds }.flatMap {
      self.steps(for: $0.cause)
    }
    let wasDropped = calls.droppedAt != nil || calls.nodesDroppedAt != nil
    if steps.isEmpty {
      steps = [hasEmptyList ? .keepOneUp : wasDropped ? .deregisterFirst : .checkBoth]
    }
    guard !hasEmptyList else { return steps }
    if calls.instance == nil {
      steps = steps.map { [.checkBoth, .checkNetwork].contains($0) ? .checkReach : $0 }
    }
    return steps + [retry] + (facts.missingLogs.contains(.provider) ? [.addProviderLog] : [])
  }

  private func steps(for cause: FailedCalls.Cause) -> [WordingCallAdvice] {
    switch cause {
    // A provider that neither logged its stop nor left its host to refuse connections had no time to deregister.
    case .notNoticed:
      [calls.stoppedAt != nil || facts.failure == .refused ? .deregisterFirst : .checkCrash]
    case .nodeBehind: [.fixNode]
    case .consumerDisconnected: [.checkWayToNacos]
    case .balancerCache where facts.client == .dubbo: [.waitForDubbo]
    case .balancerCache: [facts.usesRibbon ? .waitForRibbon : .waitForCache]
    case .noInstance: [.keepOneUp]
    case .stillRegistered: stepsForRegisteredInstance
    }
  }

  private var stepsForRegisteredInstance: [WordingCallAdvice] {
    if facts.othersFailed == false, calls.stoppedAt == nil { return [.checkNetwork] }
    // A host that refuses connections is up, and would have closed a dead provider's connection to Nacos.
    let mayBeSilent = facts.serversDoNotProbe && facts.failure != .refused
    let isProvider = facts.othersFailed == true || calls.stoppedAt != nil
    if isProvider { return [mayBeSilent ? .upgrade : .checkProvider] }
    return [.checkBoth] + (mayBeSilent ? [.upgrade] : [])
  }

  private var retry: WordingCallAdvice {
    switch facts.client {
    case .dubbo: .retryDubbo
    case .gateway: .retryGateway
    case _ where facts.usesRibbon: .retryRibbon
    case .webClient: .retryWebClient
    case .feign, .restTemplate, .unknown: .retryBalancer
    }
  }

  private func advice(_ step: WordingCallAdvice) -> Report.Text {
    var places = names
    places["instance"] = calls.instance.map { Report.Text($0) } ?? WordingCalls.eachInstance.text
    var fields: [String: String] = [:]
    if let address = calls.instance, let colon = address.lastIndex(of: ":") {
      fields["ip"] = address[..<colon].filter { $0 != "[" && $0 != "]" }
      fields["port"] = String(address[colon...].dropFirst())
    }
    return AdviceFormatter.fill(step.text, places, fields: fields)
  }
}

extension Report.FailedCalls {
  /// The called address, marked if it is inferred; nil if it is unknown.
  var instanceLabel: Report.Text? {
    instance.map { address in
      let address = Report.Text(address)
      return isInferred ? Wording.fill(WordingCalls.inferred.text, ["instance": address]) : address
    }
  }
}
