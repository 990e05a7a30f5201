/// What the pattern of a line says of the fault that it tells of, in the words of a rule.
package struct LoggedFault: Sendable {
  package static let unknown = "unknown"
  private static let startFailed = "reasons.start-failed"
  /// The id of the pattern; `unknown` where there is none.
  package let pattern: String
  /// Whether its lines tell why something failed, and not what.
  let isReason: Bool
  /// Whether it says that something failed and not why.
  let isWrapper: Bool
  /// The id of the pattern that says why; "" where none does.
  package let cause: String
  /// What stands in the braces of the words beside what every finding has there.
  package internal(set) var places: [String: String]
  package let references: [String]
  /// What would make it harmless.
  let excuses: [Fault.Excuse]
  /// The event that its line gives the other rules; nil when it gives none.
  let event: EventKind?
  /// Whether its line gives a reason of its own, which no other finding explains.
  let hasReason: Bool
  /// Whether only a restart ends it.
  let isLasting: Bool
  /// Whether there were too few lines of it to count as a fault: what they mean is told, and whether it lasts has to be checked.
  var isBrief = false
  /// Whether its lines prove a fault, be that over or not.
  var isProved = false
  /// Whether Nacos wrote it as an error.
  var isError = false
  /// Whether an application wrote it: what fails while that ends does no harm, unless it is critical.
  var isOfClient = false
  /// Whether that application's logs tell more than this failure: a start that worked, minutes of work, other applications.
  var isOfHistory = false
  /// Whether it stands in a log that does not tell of starts, such as error.log, and no other log was written at its time.
  var isApartFromStarts = false
  /// Whether the peer that it names is the node itself.
  var isOfItself = false
  /// Whether a standalone node wrote it, which is the only member that it has.
  var isAlone = false
  /// Whether the logs show a cluster, so that advice for a single server does not apply.
  package var isInCluster = false
  /// The peer that it or its reason names, as written; "" for none.
  var peer = ""
  /// What parts it from others that say no more than what the line says.
  var shape = ""
  /// Whether one line of it is no fault yet.
  var hasToLast = false
  /// Longest time between two of its lines, in ms.
  var rhythm: Int64 = 0
  /// How long its node has to write on without such a line until it is over, in ms.
  var rest: Int64 = 0
  /// Whether it has several lines.
  var isRepeated = false
  /// The place of the pattern that says why: the more general ones stand further back.
  var rank = Int.max
  /// Whether its lines have no time: nobody knows who wrote them, nor how often.
  var isPasted = false
  /// Of one that came again: when the time before the last one ended, and what was measured until then.
  var earlier: (ended: Instant, measured: [String: Int64])?
  /// Why it may be over, which is said before what to do.
  package internal(set) var doubt: Bilingual?
  /// Whether it was last logged a day before the logs end, or may have been.
  package internal(set) var isOld = false
  /// That of the server that wrote it; nil where no line tells.
  var version: ServerVersion?
  private let trouble: Fault
  private let reason: Fault?
  private let namesInstance: Bool

  /// What `pattern` says of a line, and `reason` of why it was written; `namesInstance` where the line is about one.
  init(
    _ pattern: PatternDefinition?, _ trouble: Fault, because why: PatternDefinition?,
    fields: [String: String], namesInstance: Bool = false
  ) {
    let reason = why?.trouble
    self.pattern = pattern?.id ?? Self.unknown
    isReason = pattern?.isReason == true
    isWrapper = reason?.isWrapper ?? trouble.isWrapper
    excuses = trouble.excuses + (reason?.excuses ?? [])
    event = pattern?.event.flatMap(EventKind.init(rawValue:))
    references = [trouble, reason].compactMap { $0?.reference }.filter { !$0.isEmpty }
    places = fields
    hasReason = (reason?.severity ?? .info) > .info
    cause = isReason ? self.pattern : hasReason ? why?.id ?? "" : ""
    isLasting = trouble.isLasting || reason?.isLasting == true
    self.trouble = trouble
    self.reason = reason
    self.namesInstance = namesInstance
  }

  /// Made when they are asked for: who follows logs looks at findings every second.
  package var words: RuleWords { RuleWords(title: title, text: text, advice: advice) }

  /// Whether it has no words but those of the record.
  private var isQuoted: Bool { trouble.hasPlace(LoggedFields.text) }

  /// Whether it says why something failed, and not only that.
  var isExplained: Bool { !cause.isEmpty && !isWrapper }

  /// Whether its pattern, or that of its reason, makes more than a notice of it.
  var isGrave: Bool { max(trouble.severity, reason?.severity ?? .info) > .notice }

  /// Whether it would be no more than a notice if it went on: its reason says so or, where it has none, its pattern.
  var isSlight: Bool {
    // That a connection was refused makes an unknown error of an application no lighter.
    let isKnown = !isQuoted || reason != nil && !(isOfClient && isError)
    return !isWrapper && (hasReason ? reason?.severity == .notice : !isGrave && isKnown)
  }

  /// Whether it ends as soon as its application gets a connection again.
  var mayPass: Bool {
    excuses.contains(.reconnected) || !trouble.until.isEmpty || reason?.until.isEmpty == false
  }

  /// Whether it says no more than that a client has no connection to Nacos.
  var isOfConnection: Bool {
    let faults = (isQuoted ? [] : [trouble]) + (hasReason ? [reason] : [])
    return !faults.isEmpty && faults.allSatisfy { $0?.excuses.contains(.reconnected) == true }
  }

  /// What its application does not reach, by a name that is the same for all errors about it; nil for any other error.
  package var lost: String? {
    isOfConnection ? "nacos" : (reason?.until.first ?? trouble.until.first)
  }

  /// The host that it names; nil for none.
  var server: String? { places["ip"] ?? (peer.isEmpty ? nil : String(peer.prefix { $0 != ":" })) }

  /// Whether its pattern says that the fault of `other` brings it about.
  func follows(_ other: LoggedFault) -> Bool {
    guard !other.isWrapper, cause.isEmpty || cause != other.cause else { return false }
    // A node that no longer knows itself takes its old address for a peer.
    if other.event == .selfUnlisted, !isQuoted, trouble.excuses.contains(.disturbed) { return true }
    // A client that names its reason has a fault of its own; between servers the reason only tells how a request ended.
    let causes =
      (isExplained ? reason?.follows ?? [] : [])
      + (isExplained && reason != nil && isOfClient ? [] : trouble.follows)
    return causes.contains { other.pattern.hasPrefix($0) || other.cause.hasPrefix($0) }
  }

  /// Whether it may be a bug of which its own words say nothing: no pattern names a reason, or a version without it.
  package var mayBeBug: Bool {
    guard trouble.fixed.isEmpty else { return false }
    if let why = reason ?? (isReason ? trouble : nil) {
      return why.isWrapper && why.severity > .info
    }
    let isSaid = places[LoggedFields.inNacos] != nil || family == .bug
    return !(isQuoted && isSaid)
  }

  /// Whether it is a mistake in the code of an application, which only a new start mends.
  var isOwnBug: Bool { isQuoted && isError && !hasReason && family == .bug && isOfOwnWork }

  private var family: FailureText.Family { .init(of: places[LoggedFields.text] ?? "") }

  /// How much it tells, to choose among the lines of one error.
  var weight: Int {
    guard isQuoted, reason == nil else { return isQuoted && !hasReason ? 4 : 5 }
    let isNamed = FailureText.namesException(Array((places[LoggedFields.text] ?? "").utf8)[...])
    return (isNamed ? 2 : 0) + (family == .other ? 0 : 1)
  }

  /// The title of `words` alone.
  var title: Bilingual {
    let says = says
    if namesInstance { return ("{subject}: \(says.en)", "{subject}：\(says.zh)") }
    return missesItself ? ErrorWords.itself(says: says) : says
  }

  /// Whether a standalone node does not reach the only member that it has.
  private var missesItself: Bool {
    let isMainPort =
      peer.hasSuffix(":8848") || unusualPort != nil && event == nil && excuses.contains(.disturbed)
    return isAlone && !isOfItself && event != .selfUnlisted && isMainPort
      && says.en.hasSuffix("peer}")
  }

  /// The exception that ended a start, where no pattern knows it: it says more than that the line does not say why.
  private var endOfStart: String? {
    cause == Self.startFailed ? places[LoggedFields.innermost] : nil
  }

  /// Whether it says that a start failed, and nothing else.
  var isBareEndOfStart: Bool { cause == Self.startFailed && endOfStart == nil }

  /// What parts it from others of its title: the exception that ended a start, and what the title of an application's error names.
  var particulars: String {
    let named = isOfClient && !isPasted ? Fault.Text(title).places : []
    return endOfStart ?? named.compactMap { places[$0] }.joined()
  }

  private var says: Bilingual {
    if endOfStart != nil { return ErrorWords.notStarted(exception: "{innermost}") }
    var own = isQuoted && isPasted ? ErrorWords.pasted(text: "{text}") : trouble.title.both
    if !trouble.about.isEmpty, places[trouble.about] == "" {
      let place = " {\(trouble.about)}"
      own = (own.en.replacing(place, with: ""), own.zh.replacing(place + " ", with: ""))
    }
    // The words of the record itself say enough beside a mere remark, and nothing beside a reason.
    guard let reason, !isQuoted || hasReason else { return (Self.capitalised(own.en), own.zh) }
    let why = Self.named(reason.title)
    if isQuoted { return (Self.capitalised(why.en), why.zh) }
    return ("\(Self.capitalised(own.en)): \(why.en)", "\(own.zh)：\(why.zh)")
  }

  private var text: Bilingual {
    // That nothing explains the record is not so beside a reason, nor is the guess of the line worth anything beside one that knows.
    var parts = reason != nil && isQuoted || hasReason && !isWrapper ? [] : [trouble.cause.both]
    if let reason {
      let title = Self.named(reason.title)
      // The title has all reasons but a mere remark.
      if isQuoted, !hasReason { parts.append(("\(Self.capitalised(title.en)).", "\(title.zh)。")) }
      parts.insert(Self.named(reason.cause), at: hasReason ? 0 : parts.count)
    }
    // A pattern knows what mostly causes a line, not what did here.
    if reason != nil || !isQuoted { parts[0] = ErrorWords.usualCause(cause: parts[0]) }
    if let innermost = places[LoggedFields.innermost] {
      parts.append(ErrorWords.innermost(exception: "{innermost}"))
      // No pattern knows it, or that one would be the reason.
      let family = FailureText.Family(of: innermost)
      if isWrapper, family != .other { parts.append(family.words) }
    }
    if isRepeated, !isPasted { parts.append(ErrorWords.repeated(count: "{count}")) }
    return Self.joined(parts)
  }

  private var advice: [Bilingual] {
    var advice = isOfItself ? [ErrorWords.ownAddress(node: "{node}")] : []
    if missesItself { advice.append(ErrorWords.missesItself) }
    if isAlone, event == .raftNoLeader, !hasReason || reason?.excuses.contains(.disturbed) == true {
      let reset = LastResort(risk: .raftStandalone, text: Fault.Text(ErrorWords.addressGone))
      advice.append(Self.joined([ErrorWords.leadsItself, reset.words]))
    }
    // A last resort knows less than a stack trace that says whose code failed.
    let isPlaced = isQuoted && places[LoggedFields.place] != nil
    if let reason,
      hasReason || !(isPlaced && isWrapper || isQuoted && isOfHistory && family != .other)
    {
      advice.append(Self.named(remedy(of: reason)))
    }
    // Who knows why needs no general advice.
    if !hasReason { advice.append(isQuoted ? general : remedy(of: trouble).both) }
    // How the connection failed matters less than to which server.
    if isOfHistory, isOfConnection, reason?.severity != .critical, places["ip"] != nil || !hasReason
    {
      advice = [remedy(of: trouble).both]
    }
    if isOfClient, !isPasted, endOfStart != nil { advice = [ErrorWords.endedStart] }
    if let port = unusualPort, let first = advice.first,
      first.en.split(whereSeparator: { !$0.isNumber }).contains(where: {
        Self.usualPorts.contains(Int($0) ?? 0)
      })
    {
      advice[0] = Self.joined([first, ErrorWords.otherPorts(port: "\(port)")])
    }
    if let version { advice = advice.map { FormerNames.spell($0, for: version) } }
    if isOfClient, !isPasted { advice = advice.map(Self.withoutServers) }
    if let doubt { advice[0] = Self.joined([doubt, advice[0]]) }
    let fixed = [trouble, reason].compactMap { $0?.fixed }.filter { !$0.isEmpty }
    return advice + fixed.map { ErrorWords.fixed(version: $0) }
  }

  private func remedy(of fault: Fault) -> Fault.Text {
    fault.remedy(inCluster: isInCluster && !isAlone)
  }

  /// A remedy without its end, where that is for a Nacos server.
  private static func withoutServers(_ remedy: Bilingual) -> Bilingual {
    func cut(_ text: String, at marks: [String]) -> String {
      let end = marks.compactMap { text.firstRange(of: $0)?.lowerBound }.min()
      return end.map { String(text[...$0]) } ?? text
    }
    return (
      cut(remedy.en, at: [". On a Nacos server", ". A Nacos server"]),
      cut(remedy.zh, at: ["。在 Nacos 服务端，"])
    )
  }

  /// The ports of a server that nobody moved: patterns give their advice for these.
  private static let usualPorts = [7848, 8848, 9848, 9849]

  /// The port of its peer where that is none of them; from 32768 on it is one that a client calls from.
  private var unusualPort: Int? {
    peer.split(separator: ":").dropFirst().last.flatMap { Int($0) }
      .flatMap { 1..<32_768 ~= $0 && !Self.usualPorts.contains($0) ? $0 : nil }
  }

  /// Whether it is about the code or the data of an application, where the first steps for Nacos and its clients lead astray.
  private var isOfOwnWork: Bool {
    let text = [LoggedFields.text, LoggedFields.place].compactMap { places[$0]?.lowercased() }
    return isOfHistory
      && [.database, .login, .bug, .format, .absent, .value, .other].contains(family)
      && !["nacos", "dataid", "alibaba", "dubbo", "seata"].contains { text.joined().contains($0) }
      && (pattern == Self.unknown && family != .other || places[LoggedFields.place] != nil)
  }

  /// What to do about an error that no pattern explains: where it failed, and the first step for its family.
  private var general: Bilingual {
    let (isInNacos, family) = (places[LoggedFields.inNacos] != nil, family)
    var parts = places[LoggedFields.place] == nil ? [] : [ErrorWords.failedIn(place: "{place}")]
    if isOfOwnWork { return Self.joined(parts + [ErrorWords.ownWork]) }
    if !isInNacos || ![.bug, .other].contains(family) { parts.append(family.words) }
    return Self.joined(parts + (isInNacos ? [ErrorWords.insideNacos] : []))
  }

  private static func joined(_ sentences: [Bilingual]) -> Bilingual {
    (sentences.map(\.en).joined(separator: " "), sentences.map(\.zh).joined())
  }

  /// The text of a reason, whose fields have names of their own beside those of the line.
  private static func named(_ text: Fault.Text) -> Bilingual {
    func named(_ text: String) -> String {
      text.replacing("{node}", with: "\u{0}").replacing("{", with: "{\(LoggedFields.reason)")
        .replacing("\u{0}", with: "{node}")
    }
    return (named(text.en), named(text.zh))
  }

  private static func capitalised(_ text: String) -> String {
    // The name of a file, a setting or a program stays as it is written.
    let isName = text.prefix { $0 != " " }.dropLast().contains {
      $0.isUppercase || "./_".contains($0)
    }
    return isName ? text : text.prefix(1).uppercased() + text.dropFirst()
  }
}
