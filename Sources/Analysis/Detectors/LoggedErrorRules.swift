/// `logged-error`: what Nacos itself wrote down as a fault, by what its pattern says of it.
///
/// One finding for each pattern, node and thing that it is about. Which of them are harmless, or told by other findings, is
/// known only beside these: `LoggedErrorRules.settled`.
package struct LoggedErrorRules: Detector {
  /// Lines further apart than this are of two episodes: what is tried again is tried every 30 s at least.
  package var apart: Int64 = 60_000
  /// The patterns that the events name by their numbers.
  var patterns: PatternSet?

  private struct Key: Hashable {
    var pattern: Int
    /// The reason, where that is a fault by itself.
    var reason: Int?
    var node: NodeID
    var name: NameID
    var instance: InstanceID
  }
  private struct Spell: Sendable {
    /// The line that opened it; of an application the first that is an error.
    var event: Event
    var reason: Int?
    /// Longest time between two of its lines, in ms.
    var longestPause: Int64 = 0
    /// The time after which it comes again and again, though each time alone, in ms; 0 where it has none.
    var period: Int64 = 0
    var fields: [String: String]
    var peer: String
    var peerNode: NodeID
    /// Whether the peer that the line or its reason names is the node itself.
    var isOfItself: Bool
    /// Whether its node ran standalone.
    var isAlone: Bool
    /// That peer, as written; "" where neither names one.
    var unreached: String
    /// Whether its application has other logs, and wrote into none of them at that time.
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
  /// The logs of applications that tell of starts.
  private var withStarts: Set<SourceID> = []
  /// When each log of an application was last written.
  private var written: [NodeID: [SourceID: Instant]] = [:]
  /// When an application last registered each service.
  private var offered: [String: Instant] = [:]
  /// The last error of an application.
  private var last: (key: Key, at: Instant, source: SourceID)?
  /// A node that writes on for so long without such a line again has mended it, in ms.
  static let restAfterOne: Int64 = 300_000
  /// So many are told apart by what they are about; of those beyond each pattern has one for each node.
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
      // What was said of a group that had no leader, or lost it, is over when it has one.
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
      // Who could not reach an instance, or found none, may have called while that was restarted.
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
      // What ended a start, or came before this one began, was of a process that is gone.
      for (key, episode, spell) in spells.open.values where key.node == event.node {
        let isFatal = faults(key).contains { $0.severity == .critical }
        // A start went on behind its warnings; whoever brings that start alone asks about them.
        let isPassed =
          !spell.event.isError && faults(key).allSatisfy(\.until.isEmpty)
          && event.at - (world.state(of: event.node).firstSeen ?? event.at) > Self.restAfterOne
        if isPassed && !has(.filled, key)
          || event.at - episode.last > (isFatal ? LoggedErrorRules.near : NodeState.longestStart)
        {
          end(key)
        }
      }
    // What a start or a stop explains is over with it.
    default: for key in open(on: event.node) { spells.close(key) }
    }
  }

  /// Takes an error for over since its last line; `proof` shows that, perhaps much later.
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
    // A job that fails does so after the same pause each time.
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

  /// What its pattern and its reason say of an error.
  private func faults(_ key: Key) -> [Fault] {
    [definition(key), key.reason.flatMap { patterns?[PatternIndex($0)] }].compactMap { $0?.trouble }
  }

  /// Whether an error has this excuse; its reason decides only where its own pattern tells of no fault.
  private func has(_ excuse: Fault.Excuse, _ key: Key) -> Bool {
    faults(key).first?.excuses.contains(excuse) == true
  }

  private func lacksLeader(_ key: Key) -> Bool {
    [.raftNoLeader, .raftStepDown].contains(definition(key)?.event.flatMap(EventKind.init))
  }

  /// The errors of a node that are still open.
  private func open(on node: NodeID) -> [Key] { spells.open.keys.filter { $0.node == node } }

  /// Those of them that have this excuse.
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
    // Of lines without any time nobody knows how long they went on: people paste one of many.
    let isPasted = Undated.isOrder(episode.began.milliseconds)
    // A last resort guesses from the message: a mistake in the code below it refutes that guess, and an application knows its own code.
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
    // Why it is so makes it no graver once it is over, nor before it counts.
    let isCounted = isPasted || counts(episode, on: nodes, for: trouble)
    let told =
      (episode.healedAt == nil && isCounted ? all : [trouble])
      .filter { isPasted || counts(episode, on: nodes, for: $0) }.map(\.severity).max() ?? .info
    let isHarmless = why?.isHarmless == true
    // What counts only when it lasts is told from its first line on, but alarms nobody before.
    let isBrief =
      !isHarmless && told == .info
      && (isPasted || spell.event.isError || all.contains { $0.severity > .notice })
    let severity =
      isBrief || isHarmless ? Severity.notice : Severity(rawValue: told.rawValue) ?? .info
    // To be checked are a few lines, one that nobody explains, and one that some versions write by mistake where none is known.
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
    // Of one line nobody knows yet whether it is over.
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
    // A warning that has to last would have come again, and a push is tried again.
    let wouldRepeat =
      episode.count > 1 || isBrief && (!spell.event.isError || finding.logged?.event == .pushFailed)
    let rest = wouldRepeat ? 3 * spell.longestPause + 60_000 : LoggedErrorRules.restAfterOne
    finding.logged?.rest = max(rest, spell.period + 60_000)
    return finding
  }

  /// The pattern of its lines; nil for those that no pattern knows.
  private func definition(_ key: Key) -> PatternDefinition? {
    key.pattern < 0 ? nil : patterns?[PatternIndex(key.pattern)]
  }

  private func counts(_ episode: Episode, on nodes: Int64, for trouble: Fault) -> Bool {
    episode.count + nodes - 1 >= trouble.count
      && episode.last - episode.began >= Int64(trouble.seconds) * 1_000
  }
}
