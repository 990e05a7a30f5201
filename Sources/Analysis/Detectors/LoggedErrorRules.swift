/// Detects `logged-error`: errors that Nacos or an application logged, described by their patterns.
///
/// There is one finding per pattern, node and subject. `LoggedErrorRules.settled` later drops those that are harmless
/// or covered by other findings.
package struct LoggedErrorRules: Detector {
  /// Longest gap between lines of one episode, in ms.
  ///
  /// Retries happen at least every 30 s.
  package var apart: Int64 = 60_000
  /// The patterns that events refer to by index.
  var patterns: PatternSet?

  private struct Key: Hashable {
    var pattern: Int
    /// Index of the reason's pattern, if the reason is a fault in its own right.
    var reason: Int?
    var node: NodeID
    var name: NameID
    var instance: InstanceID
  }
  private struct Spell: Sendable {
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
    /// Whether its node ran standalone.
    var isAlone: Bool
    /// The peer address in the line or its reason; empty if there is none.
    var unreached: String
    /// True if the application has other logs but wrote to none of them at that time.
    var isUnwitnessed = false
    /// Whether the line rejects the server identity of a sender that is not a member.
    var isFromOutsider = false
  }
  /// The versions that each node ran, with the first line that names each.
  private var versions: [NodeID: [(since: Instant, text: String)]] = [:]
  private var spells = Episodes<Key, Spell>()
  /// The last pause between two episodes, in ms.
  private var pauses: [Key: Int64] = [:]
  /// By node and raft group, when the node last named a leader of it.
  private var elected: [[Int]: Instant] = [:]
  /// The application logs that record starts.
  private var withStarts: Set<SourceID> = []
  /// When each log of an application was last written.
  private var written: [NodeID: [SourceID: Instant]] = [:]
  /// When an application last registered each service.
  private var offered: [String: Instant] = [:]
  /// The last error of an application.
  private var last: (key: Key, at: Instant, source: SourceID)?
  /// How long a node must keep logging without a one-off error for it to count as resolved, in ms.
  static let restAfterOne: Int64 = 300_000
  /// Maximum number of open episodes with distinct subjects.
  ///
  /// Further errors share one episode per pattern and node.
  private static let most = 10_000
  private static let outsiderWords = Fault.Words(
    title: Fault.Text(ErrorWords.outsiderTitle(node: "{node}", peer: "{peer}")),
    cause: Fault.Text(ErrorWords.outsiderCause),
    remedy: Fault.Text(ErrorWords.outsiderRemedy(peer: "{peer}")))

  package mutating func observe(_ event: Event, _ world: World) {
    switch event.kind {
    case .loggedError: note(event, world)
    case .alive:
      if event.log == .client {
        written[event.node, default: [:]][event.evidence.source] = event.at
      }
    case .version:
      let teller = event.peer.isNone ? event.node : world.node(of: world.names.text(event.peer))
      guard let teller, !event.name.isNone else { return }
      let text = world.names.text(event.name)
      if versions[teller]?.last?.text != text {
        versions[teller, default: []].append((event.at, text))
      }
    case .raftLeader:
      // Errors about a missing or lost leader end when the group has one.
      guard !event.peer.isNone else { return }
      elected[[Int(event.node.rawValue), Int(event.name.rawValue)]] = event.at
      for key in open(on: event.node) where key.name == event.name && lacksLeader(key) {
        spells.heal(key, by: Citation(event))
      }
    case .listReceived:
      // A list is often empty for a moment, until the first instance registers.
      for key in open(on: event.node, unless: .filled) where key.name == event.name {
        let isShort = spells.open[key].map { event.at - $0.episode.began <= apart } == true
        if isShort { spells.open[key] = nil } else { spells.heal(key, by: Citation(event)) }
      }
    case .registered:
      // A caller that found or reached no instance may have called during the provider's restart.
      guard !event.service.isNone else { return }
      let address =
        event.instance.isNone ? nil : world.names.text(world.names.address(event.instance))
      let service = world.names.serviceName(event.service)
      if event.log == .client { offered[service] = event.at }
      for (key, _, spell) in spells.open.values where spell.event.log == .client {
        let isMissed = spell.fields["name"] == service && has(.offered, key)
        if isMissed || spell.unreached == address { end(key) }
      }
    case .registering:
      for key in open(on: event.node, unless: .registered)
      where spells.open[key]?.note.event.service == event.service {
        spells.heal(key, by: Citation(event))
      }
    case .snapshotLoaded:
      guard event.flags.contains(.ok) else { return }
      for key in open(on: event.node, unless: .filled) { spells.heal(key, by: Citation(event)) }
    case .connected:
      // Servers connect to each of the others.
      guard event.log == .client else { return }
      for key in open(on: event.node, unless: .reconnected) { end(key, by: event) }
    case .reached:
      guard let id = patterns?[PatternIndex(Int(event.a))].id else { return }
      for key in open(on: event.node) where faults(key).contains(where: { $0.until.contains(id) }) {
        end(key, by: event)
      }
    case .springStarted:
      guard event.log == .client else { return }
      withStarts.insert(event.evidence.source)
      // Errors that aborted a start or preceded this one belong to an earlier process.
      for (key, episode, spell) in spells.open.values where key.node == event.node {
        let isFatal = faults(key).contains { $0.severity == .critical }
        // The start succeeded despite its warnings. They are kept if the input holds only that start.
        let isPassed =
          !spell.event.isError && faults(key).allSatisfy(\.until.isEmpty)
          && event.at - (world.state(of: event.node).firstSeen ?? event.at) > Self.restAfterOne
        if isPassed && !has(.filled, key)
          || event.at - episode.last > (isFatal ? LoggedErrorRules.near : NodeState.longestStart)
        {
          end(key)
        }
      }
    // A start or a stop closes all episodes of the node.
    default: for key in open(on: event.node) { spells.close(key) }
    }
  }

  /// Marks an error as healed at its last line, citing `proof`, which may be much later.
  private mutating func end(_ key: Key, by proof: Event? = nil) {
    let last = spells.open[key]?.episode.last
    spells.open[key]?.episode.healedAt = last
    spells.open[key]?.episode.healer = proof.map { Citation($0) }
    spells.close(key)
  }

  private mutating func note(_ event: Event, _ world: World) {
    let reason = event.reasonPattern
    let isFault = reason.flatMap { patterns?[PatternIndex($0)].trouble }.map { $0.severity > .info }
    var key = Key(
      pattern: event.troublePattern, reason: isFault == true ? reason : nil, node: event.node,
      name: event.name, instance: event.name.isNone ? .none : event.instance)
    // The request was under way when the leader was elected.
    if let at = elected[[Int(key.node.rawValue), Int(key.name.rawValue)]],
      event.at - at <= LoggedErrorRules.moment,
      definition(key)?.event == EventKind.raftNoLeader.rawValue
    {
      return
    }
    if spells.open[key] == nil, spells.open.count >= LoggedErrorRules.most {
      key.name = .none
      key.instance = .none
    }
    // An application writes an error into error.log and into the log of all its lines.
    if event.log == .client {
      if let last, last.key == key, last.at == event.at, last.source != event.evidence.source {
        return
      }
      last = (key, event.at, event.evidence.source)
    }
    let pause = spells.open[key].map { event.at - $0.episode.last } ?? 0
    if spells.append(Citation(event), to: key, apart: apart) {
      if event.log == .client, !isUnwitnessed(event) {
        spells.open[key]?.note.isUnwitnessed = false
      }
      // Spring warns that it gives up a start before it logs the trace that says why.
      if event.log == .client, event.isError, spells.open[key]?.note.event.isError == false {
        spells.open[key]?.note.event = event
        spells.open[key]?.note.fields = Self.fields(of: event, world)
      }
      if pause > spells.open[key]?.note.longestPause ?? 0 {
        spells.open[key]?.note.longestPause = pause
      }
      return
    }
    let peer = event.peer.isNone ? "" : world.names.text(event.peer)
    let fields = Self.fields(of: event, world)
    let unreached = peer.isEmpty ? fields[LoggedFields.reason + EventField.peer.rawValue] : peer
    // A failing scheduled job recurs at a fixed interval.
    let before = pause > 0 ? pauses.updateValue(pause, forKey: key) : nil
    let isPeriodic = before.map { abs($0 - pause) < pause / 20 } == true
    let spell = Spell(
      event: event, reason: reason, period: isPeriodic ? pause : 0, fields: fields, peer: peer,
      peerNode: world.node(of: peer) ?? .none,
      isOfItself: unreached.flatMap(world.node(of:)) == event.node,
      isAlone: world.standalone(event.node) != nil, unreached: unreached ?? "",
      isUnwitnessed: event.log == .client && isUnwitnessed(event),
      isFromOutsider: definition(key)?.event == EventKind.identityRefused.rawValue
        && world.node(of: peer) == nil
        && (world.standalone(event.node) != nil || world.membership.excludes(peer)))
    spells.begin(key, Citation(event), spell)
  }

  private static func fields(of event: Event, _ world: World) -> [String: String] {
    event.other.isNone ? [:] : LoggedFields.read(world.names.text(event.other))
  }

  private func isUnwitnessed(_ event: Event) -> Bool {
    let others = written[event.node]?.filter { $0.key != event.evidence.source }.values
    return others?.max().map { event.at - $0 > apart } ?? false
  }

  /// The error definitions of an error's pattern and of its reason.
  private func faults(_ key: Key) -> [Fault] {
    [definition(key), key.reason.flatMap { patterns?[PatternIndex($0)] }].compactMap { $0?.trouble }
  }

  /// True if an error has this suppression condition.
  ///
  /// The reason's definition is used only if the pattern has none.
  private func has(_ excuse: Fault.Excuse, _ key: Key) -> Bool {
    faults(key).first?.excuses.contains(excuse) == true
  }

  private func lacksLeader(_ key: Key) -> Bool {
    [.raftNoLeader, .raftStepDown].contains(definition(key)?.event.flatMap(EventKind.init))
  }

  /// The errors of a node that are still open.
  private func open(on node: NodeID) -> [Key] { spells.open.keys.filter { $0.node == node } }

  /// The open errors of a node that have the given suppression condition.
  private func open(on node: NodeID, unless excuse: Fault.Excuse) -> [Key] {
    open(on: node).filter { has(excuse, $0) }
  }

  package func findings(at now: Instant) -> [Finding] {
    let all = spells.all()
    // The same line on several nodes at once counts as several.
    var moments: [[Int64]: [NodeID]] = [:]
    func moment(_ key: Key, _ episode: Episode, _ shift: Int64 = 0) -> [Int64] {
      let slot = episode.began.milliseconds / LoggedErrorRules.moment
      return [Int64(key.pattern), Int64(key.reason ?? -1), slot + shift]
    }
    for one in all { moments[moment(one.key, one.episode), default: []].append(one.key.node) }
    return all.sorted {
      ($0.episode.began, $0.key.node, $0.key.pattern, $0.key.name.rawValue)
        < ($1.episode.began, $1.key.node, $1.key.pattern, $1.key.name.rawValue)
    }.compactMap { key, episode, spell in
      let nodes = Set((-1...1).flatMap { moments[moment(key, episode, $0)] ?? [] })
      return finding(key, episode, spell, on: Int64(nodes.count))
    }
  }

  private func finding(
    _ key: Key, _ episode: Episode, _ spell: Spell, on nodes: Int64
  ) -> Finding? {
    // A line belongs to the version that wrote it.
    let ran = versions[key.node] ?? []
    let version = (ran.last { $0.since <= episode.last } ?? ran.first)?.text ?? ""
    let definition = definition(key)
    guard let patterns,
      var trouble = key.pattern < 0 ? .unknown : definition?.fault?.written(by: version)
    else { return nil }
    if spell.isFromOutsider {
      trouble.severity = .notice
      trouble.words = Self.outsiderWords
    }
    // Lines without timestamps have no known duration: users paste one of many.
    let isPasted = Undated.isOrder(episode.began.milliseconds)
    // A fallback pattern guesses from the message. A programming error below it, or a frame in the application's own
    // code, refutes the guess.
    let refutesGuess =
      !isPasted
      && (spell.event.log.isOfServer
        ? spell.fields[LoggedFields.text].map { FailureText.Family(of: $0) == .bug } == true
        : spell.fields[LoggedFields.place] != nil && spell.fields[LoggedFields.inNacos] == nil)
    let why = spell.reason.map { patterns[PatternIndex($0)] }
      .flatMap {
        refutesGuess && $0.trouble?.isWrapper == true && $0.trouble?.severity == .notice ? nil : $0
      }
    let reason = why?.trouble
    let all = [trouble] + (reason.map { [$0] } ?? [])
    // The reason raises the severity only if the error is open and has reached its threshold.
    let isCounted = isPasted || counts(episode, on: nodes, for: trouble)
    let told =
      (episode.healedAt == nil && isCounted ? all : [trouble])
      .filter { isPasted || counts(episode, on: nodes, for: $0) }.map(\.severity).max() ?? .info
    let isHarmless = why?.isHarmless == true
    // An error that must persist is reported from its first line, but only as a notice until then.
    let isBrief =
      !isHarmless && told == .info
      && (isPasted || spell.event.isError || all.contains { $0.severity > .notice })
    let severity =
      isBrief || isHarmless ? Severity.notice : Severity(rawValue: told.rawValue) ?? .info
    // Uncertain cases: too few lines, an unknown error, or one that some versions log by mistake while the version is
    // unknown.
    let isUnsettled =
      isBrief || definition?.trouble == nil
      || isPasted && told == .notice && trouble.count > 1
      || trouble.mistaken != nil && version.isEmpty && reason == nil
    var finding = Finding(
      .loggedError, severity, isUnsettled && !isHarmless ? .likely : .proved, episode,
      at: episode.last,
      subject: Finding.Subject(
        service: spell.event.service, instance: spell.event.instance, client: spell.event.client),
      affected: [key.node], key: spell.fields[trouble.about] ?? "")
    if !spell.peer.isEmpty {
      finding.from = key.node
      finding.to = spell.peerNode
      finding.detail = spell.peer
    }
    // A single line does not show whether the error is over.
    if episode.healedAt == nil { finding.healed = episode.count > 1 ? false : nil }
    // The load balancer of Spring keeps an empty list for 35 s.
    if has(.offered, key), let since = spell.fields["name"].flatMap({ offered[$0] }),
      0...Self.settling ~= episode.last - since
    {
      finding.healed = true
    }
    finding.logged = LoggedFault(
      definition, trouble, because: why, fields: spell.fields,
      namesInstance: !spell.event.instance.isNone)
    if definition?.trouble == nil { finding.logged?.shape = "\(key.pattern) \(key.name.rawValue)" }
    finding.logged?.rank = spell.reason ?? (definition?.isReason == true ? key.pattern : .max)
    if spell.event.log.isOfServer { finding.logged?.version = ServerVersion(version) }
    finding.logged?.isBrief = isBrief
    finding.logged?.isProved = !isUnsettled
    finding.logged?.isRepeated = episode.count > 1
    finding.logged?.isPasted = isPasted
    finding.logged?.isError = spell.event.isError
    finding.logged?.isOfClient = spell.event.log == .client
    finding.logged?.isApartFromStarts =
      spell.isUnwitnessed && !withStarts.contains(spell.event.evidence.source)
    finding.logged?.isOfItself = spell.isOfItself
    finding.logged?.isAlone = spell.isAlone && spell.event.log.isOfServer
    finding.logged?.peer = spell.unreached
    finding.logged?.hasToLast = !all.contains { $0.count == 1 && $0.severity > .notice }
    finding.logged?.rhythm = max(spell.longestPause, spell.period)
    // A persistent warning would have repeated, and a push is retried.
    let wouldRepeat =
      episode.count > 1 || isBrief && (!spell.event.isError || finding.logged?.event == .pushFailed)
    let rest = wouldRepeat ? 3 * spell.longestPause + 60_000 : LoggedErrorRules.restAfterOne
    finding.logged?.rest = max(rest, spell.period + 60_000)
    return finding
  }

  /// The pattern that matched the error; nil for an unknown error.
  private func definition(_ key: Key) -> PatternDefinition? {
    key.pattern < 0 ? nil : patterns?[PatternIndex(key.pattern)]
  }

  private func counts(_ episode: Episode, on nodes: Int64, for trouble: Fault) -> Bool {
    episode.count + nodes - 1 >= trouble.count
      && episode.last - episode.began >= Int64(trouble.seconds) * 1_000
  }
}
