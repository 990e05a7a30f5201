package import Cluster
package import Events
package import Primitives

/// Detects `logged-error`: errors that Nacos or an application logged, described by their patterns.
///
/// There is one finding per pattern, node and subject. `ErrorTriage` later decides which of them are tasks.
package struct LoggedErrorRules: UntimedDetector {
  static let observesApplications = true
  /// Longest gap between lines of one episode, in ms.
  package var maxGapMs = Tolerance.retryGap
  /// The patterns that events refer to by index.
  var patterns: PatternSet?

  private struct EpisodeKey: IntegerKey {
    var pattern: Int
    /// Index of the reason's pattern, if the reason is a fault in its own right.
    var reason: Int?
    var node: NodeID
    var name: NameID
    var instance: InstanceID

    var bits: UInt64 {
      let kind = pattern << 40 ^ (reason ?? 0) << 16 ^ Int(node.rawValue)
      return UInt64(truncatingIfNeeded: kind) &* 0x1_0001 ^ instance.key(with: name)
    }
  }
  /// The errors that have the same definitions, which they share.
  private struct ErrorKind: Hashable {
    var pattern: Int
    var reason: Int?
    var version: String
    var isFlapping, isFromOutsider, namesInstance: Bool
  }
  private struct GroupOnNode: Hashable {
    var group: NameID
    var node: NodeID
  }
  /// An error and the short period in which an episode of it began.
  private struct ErrorMoment: Hashable {
    var pattern: Int
    var reason: Int
    var slot: Int64
  }
  private struct ErrorEpisode: Sendable {
    /// The episode's first line or, for an application, its first line at error level.
    var event: Event
    var reason: Int?
    /// Longest gap between two lines of the episode, in ms.
    var longestPause: Int64 = 0
    /// The regular interval at which the error recurs as separate episodes, in ms; 0 if it has none.
    var period: Int64 = 0
    var fields: [String: String]
    var peer: String
    var peerNode: NodeID
    /// Whether the peer that the line or its reason names is the node itself.
    var isOfItself: Bool
    /// True if the node that logged the error ran standalone.
    var isAlone: Bool
    /// The peer address in the line or its reason; empty if there is none.
    var unreached: String
    /// True if the application has other logs but wrote to none of them at that time.
    var isUnwitnessed = false
    /// Whether the line rejects the server identity of a sender that is not a member.
    var isFromOutsider = false
    /// Whether the episode is a series of short periods with an empty list.
    var isFlapping = false
    /// The number of lines that were about a Dubbo provider's override rules.
    var overrideLines: Int64 = 0
    var callTargets: Set<NameID> = []
  }
  /// The versions that each node ran, with the first line that names each.
  private var versions: [NodeID: [(since: Instant, text: String)]] = [:]
  /// Once the table is half full, errors about further subjects share one episode per pattern and node.
  private var episodes = EpisodeTracker<EpisodeKey, ErrorEpisode>("logged-errors", maxCount: 20_000)
  /// Series of empty lists that were each too short to report.
  private var flaps = EpisodeTracker<EpisodeKey, ErrorEpisode>("briefly-empty-lists")
  /// The length of a reported series and its longest gap, which a few restarts of the only provider do not reach.
  private static let flapping: (minCount: Int64, maxGapMs: Int64) = (5, OwnDuration.minutes(3))
  /// The keys of the episodes that each node began; closed ones are removed when they are looked up.
  private var keysByNode: [NodeID: Set<EpisodeKey>] = [:]
  /// The last pause between two episodes, in ms.
  private var pauses: [EpisodeKey: Int64] = [:]
  /// The time at which each node last logged a leader for each raft group.
  private var elected: [GroupOnNode: Instant] = [:]
  /// The latest of the times in `elected`.
  private var lastElection = Instant.distantPast
  /// The application logs that record starts.
  private var withStarts: Set<SourceID> = []
  /// The time at which each log of an application was last written.
  private var written: [NodeID: [SourceID: Instant]] = [:]
  /// The time at which an application last registered each service.
  private var offered: [String: Instant] = [:]
  /// The last configuration that each node has stored, if it logs that.
  private var lastStored: [NodeID: (name: NameID, at: Instant)] = [:]
  /// The time at which each application last closed a client itself.
  private var closedAt: [NodeID: Instant] = [:]
  /// The last error of an application.
  private var last: (key: EpisodeKey, at: Instant, source: SourceID)?
  /// The last failed push of each node.
  private var lastPush: [NodeID: (key: EpisodeKey, at: Instant)] = [:]
  /// How long a node must keep logging without a one-off error for it to count as resolved, in ms.
  static let quietAfterSingleMs = OwnDuration.minutes(5)
  /// Longest gap between two events that may be related, in ms.
  static let near = OwnDuration.seconds(30)
  /// An application error this long before the end of the other logs may have been fixed, in ms.
  package static let longBefore = OwnDuration.hours(1)
  private static let flappingWords = ErrorDefinition.ErrorTexts(
    title: ErrorWords.flappingTitle(name: "{name}"),
    cause: ErrorWords.flappingCause,
    remedy: ErrorWords.flappingRemedy)
  private static let pushTrace = "naming-push.reason"
  static let pushTimeout = "reasons-core-naming.push-timeout"
  private static let outdatedChange = "config.outdated"
  private static let dubboOverrides = "client-spring.dubbo-overrides"
  private static let dubboEmptyList = "reasons-java-rpc.dubbo-empty-list"
  private static let outsiderWords = ErrorDefinition.ErrorTexts(
    title: ErrorWords.outsiderTitle(node: "{node}", peer: "{peer}"),
    cause: ErrorWords.outsiderCause,
    remedy: ErrorWords.outsiderRemedy(peer: "{peer}"))

  package mutating func observe(_ event: Event, _ cluster: ClusterState) {
    switch event.kind {
    case .loggedError: recordError(event, cluster)
    case .alive:
      if event.log == .client {
        written[event.node, default: [:]][event.evidence.source] = event.at
      }
    case .version:
      let versionNode = event.peer.isNone ? event.node : cluster.node(of: event.peer)
      guard let versionNode, !event.name.isNone else { return }
      let text = cluster.names.text(event.name)
      if versions[versionNode]?.last?.text != text {
        versions[versionNode, default: []].append((event.at, text))
      }
    case .raftLeader:
      // Errors about a missing or lost leader end when the group has one.
      guard !event.peer.isNone else { return }
      elected[GroupOnNode(group: event.name, node: event.node)] = event.at
      lastElection = max(lastElection, event.at)
      for key in open(on: event.node) where key.name == event.name && lacksLeader(key) {
        episodes.heal(key, by: Citation(event))
      }
    case .listReceived:
      // A list is often empty for a moment, until the first instance registers.
      for key in open(on: event.node, unless: .filled) where key.name == event.name {
        let isShort = episodes.open[key].map { event.at - $0.episode.began <= maxGapMs } == true
        if isShort { recordFlap(key) } else { episodes.heal(key, by: Citation(event)) }
      }
    case .registered, .consumerAdded:
      guard event.kind == .registered || event.listEntryOrigin == .change else { return }
      // A caller that found or reached no instance may have called during the provider's restart.
      guard !event.service.isNone, event.log == .client || last != nil else { return }
      let address =
        event.instance.isNone ? nil : cluster.names.text(cluster.names.address(event.instance))
      let service = cluster.names.serviceName(event.service)
      if event.log == .client { offered[service] = event.at }
      for (key, _, details) in episodes.open.values where details.event.log == .client {
        let isMissed = details.fields["name"] == service && has(.offered, key)
        if isMissed || details.unreached == address { end(key) }
      }
    case .registering:
      guard event.isUsable else { return }
      for key in open(on: event.node, unless: .registered)
      where episodes.open[key]?.note.event.service == event.service {
        episodes.heal(key, by: Citation(event))
      }
    case .configStored:
      lastStored[event.node] = (event.name, event.at)
      for key in open(on: event.node, unless: .stored) where key.name == event.name {
        episodes.heal(key, by: Citation(event))
      }
    case .snapshotLoaded:
      guard event.flags.contains(.ok) else { return }
      for key in open(on: event.node, unless: .filled) { episodes.heal(key, by: Citation(event)) }
    case .connected:
      // Servers connect to each of the others.
      guard event.log == .client else { return }
      for key in open(on: event.node, unless: .reconnected) { end(key, by: event) }
    case .clientClosed: if event.log == .client { closedAt[event.node] = event.at }
    case .reached:
      guard let id = patterns?[PatternIndex(Int(event.a))].id else { return }
      if id == Self.dubboOverrides { countOverrideLine(before: event) }
      for key in open(on: event.node) where faults(key).contains(where: { $0.until.contains(id) }) {
        end(key, by: event)
      }
    case .springStarted:
      guard event.log == .client, !event.isRefresh else { return }
      withStarts.insert(event.evidence.source)
      // Errors that aborted a start or preceded this one belong to an earlier process.
      for (key, episode, details) in episodes.open.values where key.node == event.node {
        let isFatal = faults(key).contains { $0.severity == .critical }
        // The start succeeded despite its warnings. They are kept if the input holds only that start.
        let isPassed =
          !details.event.isError && faults(key).allSatisfy(\.until.isEmpty)
          && event.at - (cluster.nodes[event.node].firstSeen ?? event.at) > Self.quietAfterSingleMs
        if isPassed && !has(.filled, key)
          || event.at - episode.last > (isFatal ? LoggedErrorRules.near : Tolerance.longestStart)
        {
          end(key)
        }
      }
    // A start or a stop closes all episodes of the node.
    default:
      for key in open(on: event.node) { episodes.close(key) }
      for key in flaps.open.keys where key.node == event.node {
        flaps.close(key, minCount: Self.flapping.minCount)
      }
    }
  }

  /// Moves the episode of a list that was empty only briefly into its series.
  private mutating func recordFlap(_ key: EpisodeKey) {
    guard case (_, let episode, var details)? = episodes.open.removeValue(forKey: key) else {
      return
    }
    let (minCount, maxGapMs) = Self.flapping
    let pause = flaps.open[key].map { max(episode.began - $0.episode.last, $0.note.longestPause) }
    if flaps.append(episode.opener, to: key, maxGapMs: maxGapMs, minCount: minCount) {
      flaps.open[key]?.note.longestPause = pause ?? 0
    } else {
      details.isFlapping = true
      flaps.begin(key, episode.opener, details)
    }
  }

  /// Attributes Dubbo's last warning about an empty list to a provider's override rules; only the next line names the
  /// list.
  private mutating func countOverrideLine(before event: Event) {
    for key in open(on: event.node) where definition(key)?.id == Self.dubboEmptyList {
      guard let entry = episodes.open[key], event.at - entry.episode.last <= Self.moment else {
        continue
      }
      episodes.open[key]?.note.overrideLines = min(
        entry.note.overrideLines + 1, entry.episode.count)
    }
  }

  /// Marks an error as healed at its last line, citing `proof`, which may be much later.
  private mutating func end(_ key: EpisodeKey, by proof: Event? = nil) {
    let last = episodes.open[key]?.episode.last
    episodes.open[key]?.episode.healedAt = last
    episodes.open[key]?.episode.healer = proof.map { Citation($0) }
    episodes.close(key)
  }

  /// True for the patterns that say that the process stood still.
  private func isStandstill(_ pattern: Int) -> Bool {
    let ids = [LoggedError.slept, "reasons-operating.stood-still"]
    return pattern >= 0 && ids.contains(patterns?[PatternIndex(pattern)].id ?? "")
  }

  /// Returns true if the error is the stack trace of the push that has just failed, and lets it give the reason.
  private mutating func addTraceToPush(_ event: Event, _ key: EpisodeKey) -> Bool {
    guard let push = lastPush[key.node], event.at - push.at <= Self.moment, key.reason == nil,
      [Self.pushTrace, Self.pushTimeout].contains(definition(key)?.id)
    else { return false }
    // A push over UDP that was not confirmed has no trace.
    if push.key.reason == nil { episodes.open[push.key]?.note.reason = event.reasonPattern }
    return true
  }

  private mutating func recordError(_ event: Event, _ cluster: ClusterState) {
    let reason = event.reasonPattern
    if cluster.logBreaks.hasJustWoken(at: event.at), cluster.role(of: event.node) == .server,
      [event.errorPattern, reason ?? -1].contains(where: isStandstill)
    {
      cluster.logBreaks.recordPause(loggedAt: event.at)
    }
    let isFault = reason.flatMap { patterns?.isFault(PatternIndex($0)) }
    var key = EpisodeKey(
      pattern: event.errorPattern, reason: isFault == true ? reason : nil, node: event.node,
      name: event.name, instance: event.name.isNone ? .none : event.instance)
    if addTraceToPush(event, key) { return }
    // The request was under way when the leader was elected.
    if event.at - lastElection <= Self.moment,
      let at = elected[GroupOnNode(group: key.name, node: key.node)],
      event.at - at <= LoggedErrorRules.moment,
      definition(key)?.event == EventKind.raftNoLeader.rawValue
    {
      return
    }
    // A client that its application has just closed loses its connection.
    if let closed = closedAt[key.node], event.at - closed <= Self.moment, key.reason == nil,
      has(.reconnected, key)
    {
      return
    }
    if event.isAboutNewRaftGroup(in: cluster) { return }
    // Of two changes at once, the newer one has won.
    if let stored = lastStored[key.node], stored.name == key.name,
      event.at - stored.at <= Self.moment,
      definition(key)?.id == Self.outdatedChange
    {
      return
    }
    if episodes.open.isCrowded, episodes.open[key] == nil {
      key.name = .none
      key.instance = .none
    }
    if definition(key)?.event == EventKind.pushFailed.rawValue {
      lastPush[key.node] = (key, event.at)
    }
    // An application writes an error into error.log and into the log of all its lines.
    if event.log == .client {
      if let last, last.key == key, last.at == event.at, last.source != event.evidence.source {
        return
      }
      last = (key, event.at, event.evidence.source)
    }
    let isUnwitnessed = event.log == .client && isUnwitnessed(event)
    let closedCount = episodes.closed.count
    let isRepeat = episodes.append(Citation(event), to: key, maxGapMs: maxGapMs) { details, pause in
      details.longestPause = max(details.longestPause, pause)
      guard event.log == .client else { return }
      details.callTargets.insert(event.callTarget)
      if !isUnwitnessed { details.isUnwitnessed = false }
      // Spring warns that it gives up a start before it logs the trace that says why.
      if event.isError, !details.event.isError {
        details.event = event
        details.fields = LoggedErrorFields.read(event, cluster.names)
      }
    }
    if isRepeat { return }
    // After too long a pause, `append` has just closed the previous episode.
    let pause = episodes.closed[closedCount...].first.map { event.at - $0.episode.last } ?? 0
    let peer = event.peer.isNone ? "" : cluster.names.text(event.peer)
    let fields = LoggedErrorFields.read(event, cluster.names)
    let unreached =
      peer.isEmpty ? fields[LoggedErrorFields.reason + EventField.peer.rawValue] : peer
    // A failing scheduled job recurs at a fixed interval.
    let before = pause > 0 ? pauses.updateValue(pause, forKey: key) : nil
    let isPeriodic = before.map { abs($0 - pause) < pause / 20 } == true
    let details = ErrorEpisode(
      event: event, reason: reason, period: isPeriodic ? pause : 0, fields: fields, peer: peer,
      peerNode: cluster.node(of: peer) ?? .none,
      isOfItself: unreached.flatMap(cluster.node(of:)) == event.node,
      isAlone: cluster.nodes[event.node].standalone != nil, unreached: unreached ?? "",
      isUnwitnessed: isUnwitnessed,
      isFromOutsider: definition(key)?.event == EventKind.identityRefused.rawValue
        && cluster.node(of: peer) == nil
        && (cluster.nodes[event.node].standalone != nil || cluster.membership.excludes(peer)),
      callTargets: event.log == .client ? [event.callTarget] : [])
    episodes.begin(key, Citation(event), details)
    keysByNode[key.node, default: []].insert(key)
  }

  private func isUnwitnessed(_ event: Event) -> Bool {
    let others = written[event.node]?.lazy.filter { $0.key != event.evidence.source }.map(\.value)
    return others?.max().map { event.at - $0 > maxGapMs } ?? false
  }

  /// The error definitions of an error's pattern and of its reason.
  private func faults(_ key: EpisodeKey) -> [ErrorDefinition] {
    [definition(key), key.reason.flatMap { patterns?[PatternIndex($0)] }].compactMap {
      $0?.declaredError
    }
  }

  /// True if an error has this suppression condition.
  ///
  /// The reason's definition is used only if the pattern has none.
  private func has(_ excuse: ErrorDefinition.SuppressionCondition, _ key: EpisodeKey) -> Bool {
    faults(key).first?.suppressionConditions.contains(excuse) == true
  }

  private func lacksLeader(_ key: EpisodeKey) -> Bool {
    [.raftNoLeader, .raftStepDown].contains(definition(key)?.event.flatMap(EventKind.init))
  }

  /// The errors of a node that are still open.
  private mutating func open(on node: NodeID) -> [EpisodeKey] {
    guard let begun = keysByNode[node] else { return [] }
    let keys: [EpisodeKey] = begun.filter { episodes.open[$0] != nil }
    if keys.count < begun.count { keysByNode[node] = Set(keys) }
    return keys
  }

  /// The open errors of a node that have the given suppression condition.
  private mutating func open(on node: NodeID, unless excuse: ErrorDefinition.SuppressionCondition)
    -> [EpisodeKey]
  {
    open(on: node).filter { has(excuse, $0) }
  }

  mutating func forEachTable(_ body: (inout TableCapacity) -> Void) {
    body(&episodes.capacity)
    body(&flaps.capacity)
  }

  mutating func forget(_ retention: Retention) {
    episodes.forget(retention)
    flaps.forget(retention)
    let keys = Set(episodes.all().map(\.key))
    pauses = pauses.filter { keys.contains($0.key) }
    keysByNode = keysByNode.mapValues { $0.intersection(keys) }
  }

  package func findings(at now: Instant) -> [Finding] { findings(since: .distantPast) }

  func findings(since begin: Instant) -> [Finding] {
    let all = (episodes.all() + flaps.all(minCount: Self.flapping.minCount)).borrowed.filter {
      $0.episode.last >= begin
    }
    // The same line on several nodes at once counts as several.
    var moments: [ErrorMoment: Set<NodeID>] = [:]
    func moment(_ key: EpisodeKey, _ episode: LogEpisode, _ shift: Int64 = 0) -> ErrorMoment {
      let slot = episode.began.milliseconds / LoggedErrorRules.moment
      return ErrorMoment(pattern: key.pattern, reason: key.reason ?? -1, slot: slot + shift)
    }
    // Applications do not count for servers, nor servers for applications.
    let applications = Set(all.filter { $0.note.event.log == .client }.map(\.key.node))
    for one in all { moments[moment(one.key, one.episode), default: []].insert(one.key.node) }
    var prototypes: [ErrorKind: LoggedError] = [:]
    // The entries are large, so their indices are sorted instead.
    let ranks = all.map { ($0.episode.began, $0.key.node, $0.key.pattern, $0.key.name.rawValue) }
    return all.indices.sorted { ranks[$0] < ranks[$1] }.compactMap { index in
      let (key, episode, details) = all[index]
      var nodes = moments[moment(key, episode)] ?? []
      for shift: Int64 in [-1, 1] { nodes.formUnion(moments[moment(key, episode, shift)] ?? []) }
      return finding(
        key, episode, details,
        on: Int64(nodes.count { applications.contains($0) == applications.contains(key.node) }),
        &prototypes)
    }
  }

  /// The version of all nodes whose version is known; empty if they differ.
  private var commonVersion: [(since: Instant, text: String)] {
    let texts = Set(versions.values.joined().map(\.text))
    return texts.count == 1 ? texts.map { (.distantPast, $0) } : []
  }

  private func finding(
    _ key: EpisodeKey, _ episode: LogEpisode, _ details: ErrorEpisode, on nodes: Int64,
    _ prototypes: inout [ErrorKind: LoggedError]
  ) -> Finding? {
    // A line belongs to the version that wrote it.
    let ran = versions[key.node] ?? (details.event.log.isServerLog ? commonVersion : [])
    let version = (ran.last { $0.since <= episode.last } ?? ran.first)?.text ?? ""
    let definition = definition(key)
    guard let patterns,
      var errorDefinition = key.pattern < 0
        ? .unknown : definition?.effectiveError?.adjusted(forVersion: version)
    else { return nil }
    if details.isFlapping {
      errorDefinition.severity = .warning
      errorDefinition.words = Self.flappingWords
      errorDefinition.group = "flapping"
    }
    if details.isFromOutsider {
      errorDefinition = errorDefinition.downgraded(to: Self.outsiderWords)
    }
    let isPasted = Excerpt.isPasted(at: episode.began)
    let why = details.reason.map { patterns[PatternIndex($0)] }
      .flatMap {
        $0.isRefuted(by: details.fields, in: details.event.log, at: episode.began) ? nil : $0
      }
    let reason = why?.declaredError
    let all = [errorDefinition] + (reason.map { [$0] } ?? [])
    // The reason raises the severity only if the error is open and has reached its threshold.
    let isCounted = isPasted || counts(episode, on: nodes, for: errorDefinition)
    let highestSeverity =
      (episode.healedAt == nil && isCounted ? all : [errorDefinition])
      .filter { isPasted || counts(episode, on: nodes, for: $0) }.map(\.severity).max() ?? .info
    let isHarmless = why?.isHarmless == true
    // An error that must persist is reported from its first line, but only as a notice until then.
    let isBrief =
      !isHarmless && highestSeverity == .info
      && (isPasted || details.event.isError || all.contains { $0.severity > .notice })
    let severity =
      isBrief || isHarmless
      ? Severity.notice : Severity.allCases[highestSeverity.rawValue]
    // Uncertain cases: too few lines, an unknown error, or one that some versions log by mistake while the version is
    // unknown. A line that is known to be harmless needs no repetition.
    let isUnsettled =
      isBrief && !errorDefinition.isDowngraded || definition?.declaredError == nil
      || isPasted && highestSeverity == .notice && errorDefinition.count > 1
      || errorDefinition.mistaken != nil && version.isEmpty && reason == nil
    var finding = Finding(
      .loggedError, severity, isUnsettled && !isHarmless ? .likely : .proved, episode,
      at: episode.last,
      subject: Finding.Subject(
        service: details.event.service, instance: details.event.instance,
        client: details.event.client),
      affected: [key.node], key: details.fields[errorDefinition.about] ?? "")
    if !details.peer.isEmpty {
      finding.from = key.node
      finding.to = details.peerNode
      finding.detail = details.peer
    }
    // A single line does not show whether the error is over.
    if episode.healedAt == nil { finding.healed = episode.count > 1 ? false : nil }
    // The load balancer of Spring keeps an empty list for 35 s.
    if let since = details.fields["name"].flatMap({ offered[$0] }),
      0...Tolerance.recovery ~= episode.last - since, has(.offered, key)
    {
      finding.healed = true
    }
    let kind = ErrorKind(
      pattern: key.pattern, reason: why == nil ? nil : details.reason, version: version,
      isFlapping: details.isFlapping, isFromOutsider: details.isFromOutsider,
      namesInstance: !details.event.instance.isNone)
    finding.logged =
      prototypes[kind]
      ?? LoggedError(
        definition, errorDefinition, because: why, fields: [:], namesInstance: kind.namesInstance)
    prototypes[kind] = finding.logged
    finding.logged?.placeholders = details.fields
    if definition?.declaredError == nil {
      finding.logged?.shape = "\(key.pattern) \(key.name.rawValue)"
    }
    finding.logged?.rank = details.reason ?? (definition?.isReason == true ? key.pattern : .max)
    if details.event.log.isServerLog { finding.logged?.version = ServerVersion(version) }
    finding.logged?.callTargets = details.callTargets
    finding.logged?.isAboutOverrides = details.overrideLines == episode.count
    finding.logged?.isBrief = isBrief
    finding.logged?.isKnownHarmless =
      isHarmless || definition?.isHarmless == true || errorDefinition.isDowngraded
    finding.logged?.wouldLogSuccess = lastStored[key.node] != nil && has(.stored, key)
    finding.logged?.isProved = !isUnsettled
    finding.logged?.isRepeated = episode.count > 1
    finding.logged?.isPasted = isPasted
    finding.logged?.isError = details.event.isError
    finding.logged?.isFromApplication = details.event.log == .client
    finding.logged?.isApartFromStarts =
      details.isUnwitnessed && !withStarts.contains(details.event.evidence.source)
    finding.logged?.isOfOtherModule =
      [.config, .persistence, .sideModules].contains(details.event.log)
      || details.event.log.isServerLog && definition?.logs.contains(.config) == true
    finding.logged?.isPeerSelf = details.isOfItself
    finding.logged?.isStandalone = details.isAlone && details.event.log.isServerLog
    finding.logged?.peer = details.unreached
    finding.logged?.mustPersist = !all.contains { $0.count == 1 && $0.severity > .notice }
    finding.logged?.repeatIntervalMs = max(details.longestPause, details.period)
    // A persistent warning would have repeated, and a push is retried.
    let wouldRepeat =
      episode.count > 1
      || isBrief && (!details.event.isError || finding.logged?.event == .pushFailed)
    let quietTime =
      wouldRepeat
      ? 3 * details.longestPause + Tolerance.retryGap : LoggedErrorRules.quietAfterSingleMs
    finding.logged?.quietMs = max(quietTime, details.period + Tolerance.retryGap)
    return finding
  }

  /// The pattern that matched the error; nil for an unknown error.
  private func definition(_ key: EpisodeKey) -> PatternDefinition? {
    key.pattern < 0 ? nil : patterns?[PatternIndex(key.pattern)]
  }

  private func counts(_ episode: LogEpisode, on nodes: Int64, for errorDefinition: ErrorDefinition)
    -> Bool
  {
    episode.count + nodes - 1 >= errorDefinition.count
      && episode.last - episode.began >= Int64(errorDefinition.seconds) * 1_000
  }
}

extension RuleDescriptor {
  /// The rule for logged errors.
  ///
  /// Its texts are generic; each finding uses those of its own pattern.
  static let loggedError = RuleDescriptor(
    .loggedError, about: .nodes, severities: [.notice, .warning, .critical],
    detector: LoggedErrorRules.self,
    events: [
      .loggedError, .version, .nodeStarting, .nodeStarted, .nodeStopping, .connected, .raftLeader,
      .listReceived, .registering, .snapshotLoaded, .springStarted, .registered, .consumerAdded,
      .reached, .clientClosed, .alive, .configStored,
    ],
    // Errors explained by a node problem are already dropped; the rest may be its cause.
    consequence: .none, needs: [.distro, .raft, .clients, .database],
    limits: [RuleLimit("apart", \LoggedErrorRules.maxGapMs)])
}
