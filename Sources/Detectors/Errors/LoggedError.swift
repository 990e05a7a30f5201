import Cluster
package import Events
package import Primitives

/// The details of a logged error, combining its pattern's definition with its context to produce the user-facing text.
package struct LoggedError: Sendable {
  package static let unknown = "unknown"
  private static let startFailed = "reasons.start-failed"
  static let slept = "reasons-operating.slept"
  private static let databaseSilent = "reasons.database-silent"
  /// The id of the pattern; `unknown` where there is none.
  package let pattern: String
  /// True if the pattern describes why something failed rather than what failed.
  let isReason: Bool
  /// True if the error says that something failed without saying why.
  let isWrapper: Bool
  /// Id of the pattern that gives the cause; empty if there is none.
  package let cause: String
  /// Values for the `{placeholders}` in the texts, in addition to those that every finding has.
  package internal(set) var placeholders: [String: String]
  package let references: [String]
  /// The conditions under which the error is harmless.
  let suppressionConditions: [ErrorDefinition.SuppressionCondition]
  /// The event that the line also produces for other rules, if any.
  let event: EventKind?
  /// True if the line contains a reason that is a fault in its own right.
  let hasReason: Bool
  /// True if only a restart resolves the error.
  let isLasting: Bool
  /// True if the error's reason is a notice that applications cause when they start.
  let isStartNotice: Bool
  /// True if all lines only say that a Dubbo provider has no override rules.
  var isAboutOverrides = false
  /// True if there were too few lines to count as a fault.
  ///
  /// The error is explained, and the user should check whether it persists.
  var isBrief = false
  /// True if a pattern says that the line means no fault, however often it is logged.
  var isKnownHarmless = false
  /// True for a failed write of a node that logs the successful ones.
  var wouldLogSuccess = false
  /// True if the lines prove a fault, whether ongoing or over.
  var isProved = false
  /// True if the line was logged at error level.
  var isError = false
  /// True if an application logged the error.
  ///
  /// Its non-critical errors during shutdown are harmless.
  var isFromApplication = false
  /// The `Event.callTarget` of each line; includes `.none` if a line is not about a failed call.
  var callTargets: Set<NameID> = []
  /// True if the input shows more than this application failure: a successful start, minutes of activity, or other
  /// applications.
  var hasHistory = false
  /// True if the error is in a log that does not record starts, such as error.log, and no other log was written at the
  /// time.
  var isApartFromStarts = false
  /// True if a server logged the error in a module other than naming and the core.
  var isOfOtherModule = false
  /// True if the peer in the message is the node itself.
  var isPeerSelf = false
  /// True if a standalone node logged the error.
  var isStandalone = false
  /// True if the logs show a cluster, so that advice for a standalone node does not apply.
  package var isInCluster = false
  /// True if a server that was up lacked disk space or its database, which does harm that no list shows.
  var hurtsStorage = false
  /// True if another error of the same failure explains this one.
  var hasRootCause = false
  /// The peer address in the line or its reason; empty if there is none.
  var peer = ""
  /// A signature that tells apart errors that no pattern defines; empty for all others.
  var shape = ""
  /// True if the error counts as a fault only when it repeats.
  var mustPersist = false
  /// Longest gap between two lines of the error, in ms.
  var repeatIntervalMs: Int64 = 0
  /// How long the node must keep logging without this error for it to count as resolved, in ms.
  var quietMs: Int64 = 0
  /// True if the error was logged more than once.
  var isRepeated = false
  /// Index of the pattern that gives the cause; more general patterns have higher indices.
  var rank = Int.max
  /// True if the lines have no timestamps, so that their source and frequency are unknown.
  var isPasted = false
  /// For a recurring error, the end time and measurements of all occurrences before the last.
  var earlier: (ended: Instant, measured: [Measure: Int64])?
  /// For a recurring error, the start of the last occurrence.
  package internal(set) var recurredAt: Instant?
  /// An explanation of why the error may already be over, shown before the advice.
  package internal(set) var doubt: Bilingual?
  /// True if the error was, or may have been, last logged a day or more before the logs end.
  package internal(set) var isOld = false
  /// The Nacos version of the server that logged the error, if known.
  var version: ServerVersion?
  /// The current version and platform, for which the advice is written.
  package var scope = AdviceScope()
  /// A conclusion from the other logs that changes the error's texts.
  var context: Context?
  private let definitions: Definitions
  private var definition: ErrorDefinition { definitions.error }
  private var reason: ErrorDefinition? { definitions.reason }
  private let namesInstance: Bool

  enum Context: Sendable {
    /// The version is unknown, but the logs look like those of one that logs the error by mistake.
    case likelyMistaken
    /// The error concerns the application's own work, and Nacos works.
    case notAboutNacos
  }

  /// Stored inline, these would add a kilobyte to every `Finding`, whatever its rule.
  private final class Definitions: Sendable {
    let error: ErrorDefinition
    let reason: ErrorDefinition?

    init(error: ErrorDefinition, reason: ErrorDefinition?) {
      self.error = error
      self.reason = reason
    }
  }

  /// Creates the details from a line's pattern and the pattern of its reason, `why`.
  ///
  /// `namesInstance` is true if the line concerns an instance.
  init(
    _ pattern: PatternDefinition?, _ error: ErrorDefinition, because why: PatternDefinition?,
    fields: [String: String], namesInstance: Bool = false
  ) {
    let reason = why?.declaredError
    self.pattern = pattern?.id ?? Self.unknown
    isReason = pattern?.isReason == true
    // An informational reason, such as a timeout, does not say why either.
    isWrapper =
      reason?.isWrapper == true || error.isWrapper && (reason?.severity ?? .info) == .info
    suppressionConditions = error.suppressionConditions + (reason?.suppressionConditions ?? [])
    event = pattern?.event.flatMap(EventKind.init(rawValue:))
    references = [error, reason].compactMap { $0?.reference }.filter { !$0.isEmpty }
    placeholders = fields
    hasReason = (reason?.severity ?? .info) > .info
    cause = isReason ? self.pattern : hasReason ? why?.id ?? "" : ""
    isStartNotice =
      (isReason ? pattern : why).map {
        $0.isHarmless && $0.declaredError?.suppressionConditions.contains(.starting) == true
      } ?? false
    isLasting = error.needsRestart || reason?.needsRestart == true
    definitions = Definitions(
      error: error.inGroup(orElse: self.pattern),
      reason: why.flatMap { $0.declaredError?.inGroup(orElse: $0.id) })
    self.namesInstance = namesInstance
  }

  /// The title, text and advice for the user.
  ///
  /// Built on demand because `follow` reads findings every second.
  package var words: RuleWords {
    if context == .likelyMistaken, let mistaken = definition.asMistaken {
      return RuleWords(
        title: ErrorWords.likelyMistaken(says: definition.title),
        text: Bilingual(sentences: [ErrorWords.mistakenPattern, mistaken.cause]),
        advice: [mistaken.remedy])
    }
    return RuleWords(
      title: context == .notAboutNacos ? ErrorWords.notAboutNacos(says: title) : title, text: text,
      advice: advice)
  }

  /// True if some versions log the error by mistake, and the version is unknown.
  var mayBeMistaken: Bool { definition.mistaken != nil && version == nil && reason == nil }

  /// True if a pattern says that both the error and its reason can come from a node problem.
  var isTypicalOfNodeProblem: Bool {
    !isQuoted && definition.suppressionConditions.contains(.disturbed)
      && (!hasReason || reason?.suppressionConditions.contains(.disturbed) == true)
  }

  /// True if the error has no description of its own and only quotes the record.
  private var isQuoted: Bool { definition.hasPlaceholder(LoggedErrorFields.text) }

  /// What the process lacked, according to the reason or else the pattern.
  var resource: ErrorDefinition.Resource? { reason?.resource ?? definition.resource }

  /// True for a pause that is too long for a garbage collection.
  var isSleep: Bool { cause == Self.slept }

  var isAboutRequest: Bool { (hasReason ? reason ?? definition : definition).isAboutRequest }

  /// True for an error of the configuration module, or another that has nothing to do with instances.
  package var isBesideRegistry: Bool { isOfOtherModule && resource == nil && !isLasting }

  /// True if a node that is down, paused or cut off can cause the error.
  package var mayFollowNodeProblem: Bool { suppressionConditions.contains(.disturbed) }

  var harmsShutdown: Bool { definition.harmsShutdown || hasReason && reason?.harmsShutdown == true }

  /// True if the cause of the failure is known.
  var isExplained: Bool { !cause.isEmpty && !isWrapper }

  /// True if the pattern or its reason has a severity above notice.
  var isSevere: Bool { max(definition.severity, reason?.severity ?? .info) > .notice }

  /// True if the error would stay a notice even if it persisted, judged by its reason or else its pattern.
  var isMinor: Bool {
    // A refused connection does not make an application's unknown error less severe.
    let isKnown = !isQuoted || reason != nil && !(isFromApplication && isError)
    return !isWrapper && (hasReason ? reason?.severity == .notice : !isSevere && isKnown)
  }

  /// True if only its reason makes the error minor, because no pattern describes the line itself.
  var isMinorByReason: Bool { isMinor && !isKnownHarmless && (isQuoted || isReason) }

  /// True for a failed write that stays undone unless a later one succeeds.
  var needsLaterWrite: Bool {
    wouldLogSuccess || isSevere && suppressionConditions.contains(.stored)
  }

  /// True if the error ends as soon as the application reconnects.
  var endsOnReconnect: Bool {
    suppressionConditions.contains(.reconnected) || !definition.until.isEmpty
      || reason?.until.isEmpty == false
  }

  /// True if the error only says that a client has no connection to Nacos.
  var isNacosConnectionError: Bool {
    let faults = (isQuoted ? [] : [definition]) + (hasReason ? [reason] : [])
    return !faults.isEmpty
      && faults.allSatisfy { $0?.suppressionConditions.contains(.reconnected) == true }
  }

  /// True if a report to a member failed for a reason that is worded for the clients of Nacos.
  var isMemberReportWithClientReason: Bool {
    event == .memberReportFailed && reason?.suppressionConditions.contains(.reconnected) == true
  }

  /// An identifier of the dependency that the application cannot reach, equal in all errors about it; nil for other
  /// errors.
  package var lost: String? {
    isNacosConnectionError ? "nacos" : (reason?.until.first ?? definition.until.first)
  }

  /// The host in the error message, if any.
  var server: String? {
    placeholders["ip"] ?? (peer.isEmpty ? nil : String(peer.prefix { $0 != ":" }))
  }

  /// True if this error's pattern lists `other` as one of its causes.
  func follows(_ other: LoggedError) -> Bool {
    guard !other.isWrapper, cause.isEmpty || cause != other.cause else { return false }
    // A node whose address changed mistakes its old address for a peer.
    if other.event == .selfUnlisted, !isQuoted,
      definition.suppressionConditions.contains(.disturbed)
    {
      return true
    }
    // A client error with a reason is a separate fault; between servers the reason only shows how a request ended.
    let causes =
      (isExplained ? reason?.follows ?? [] : [])
      + (isExplained && reason != nil && isFromApplication ? [] : definition.follows)
    return causes.contains(other.pattern) || causes.contains(other.cause)
  }

  /// True if the error may be a bug that its text does not mention, because no pattern gives a cause or a fixed
  /// version.
  package var mayBeBug: Bool {
    guard definition.fixed.isEmpty else { return false }
    if let why = reason ?? (isReason ? definition : nil) {
      return why.isWrapper && why.severity > .info
    }
    let isSaid = placeholders[LoggedErrorFields.inNacos] != nil || family == .bug
    return !(isQuoted && isSaid)
  }

  /// True for a bug in the application's own code, which only a new start can fix.
  var isOwnBug: Bool { isQuoted && isError && !hasReason && family == .bug && isApplicationLogic }

  var family: ErrorHeuristics.Family {
    .init(of: placeholders[LoggedErrorFields.text] ?? "")
  }

  /// A score for how informative the line is, used to choose among the lines of one error.
  var weight: Int {
    guard isQuoted, reason == nil else { return isQuoted && !hasReason ? 4 : 5 }
    let isNamed = ErrorHeuristics.namesException(
      Array((placeholders[LoggedErrorFields.text] ?? "").utf8)[...])
    return (isNamed ? 2 : 0) + (family == .other ? 0 : 1)
  }

  /// The error's title, without building its text and advice.
  var title: Bilingual {
    let says = hasConnectTimeout ? ErrorWords.withTimeout(says: headline) : headline
    if namesInstance { return Bilingual("{subject}: ", "{subject}：") + says }
    return missesItself ? ErrorWords.itself(says: says) : says
  }

  /// The values that the title names; an IP includes its port, and a node or subject is empty.
  package var titleFields: [String: String] {
    let names = title.placeholders
    var fields = Dictionary(names.map { ($0, placeholders[$0] ?? "") }) { first, _ in first }
    if let ip = fields["ip"], let port = fields.removeValue(forKey: "port") {
      fields["ip"] = "\(ip):\(port)"
    }
    return fields
  }

  /// True if a standalone node cannot reach its only member, which is itself.
  private var missesItself: Bool {
    let isMainPort =
      peer.hasSuffix(":8848")
      || unusualPort != nil && event == nil && suppressionConditions.contains(.disturbed)
    return isStandalone && !isPeerSelf && event != .selfUnlisted && isMainPort
      && titleSources.last?.isAboutPeer == true
  }

  /// The definitions whose titles form the headline, in order.
  private var titleSources: [ErrorDefinition] {
    if endOfStart != nil { return [] }
    guard let reason, !isQuoted || hasReason else { return [definition] }
    return isQuoted ? [reason] : [definition, reason]
  }

  /// An identifier shared by errors that are reported as one finding.
  var mergeID: [String] {
    titleSources.map { $0.group + ($0.isDowngraded ? " downgraded" : "") }
      + [
        shape, particulars, namesInstance ? "instance" : missesItself ? "itself" : "",
        isQuoted && isPasted && !hasReason ? "pasted" : "",
      ]
  }

  /// True if the error's patterns are about Nacos or an instance, or the log text that it quotes names one.
  package var isAboutNacos: Bool {
    titleSources.contains(where: \.isAboutNacos)
      || headline.placeholders.compactMap { placeholders[$0] }
        .contains { value in
          ["Nacos", "instance", "9848"].contains { value.contains($0) }
        }
  }

  /// The innermost exception of a failed start, if no pattern gives a more specific cause.
  private var endOfStart: String? {
    cause == Self.startFailed ? placeholders[LoggedErrorFields.innermost] : nil
  }

  /// True if the line says only that a start failed.
  var isBareEndOfStart: Bool { cause == Self.startFailed && endOfStart == nil }

  /// The values that distinguish errors with the same title: the exception that aborted a start, or an application
  /// error's title fields.
  var particulars: String {
    let named =
      isFromApplication && !isPasted ? title.placeholders : []
    return endOfStart ?? named.compactMap { placeholders[$0] }.joined()
  }

  private var headline: Bilingual {
    if endOfStart != nil { return ErrorWords.notStarted(exception: "{innermost}") }
    var own = isQuoted && isPasted ? ErrorWords.pasted(text: "{text}") : definition.title
    if !definition.about.isEmpty, placeholders[definition.about] == "" {
      let place = " {\(definition.about)}"
      own = own.replacing(Bilingual(place, place + " "), with: Bilingual(""))
    }
    // A real reason replaces the quoted record; an informational one does not.
    guard let reason, !isQuoted || hasReason else { return own.capitalised }
    let why = Self.named(reason.title)
    if isQuoted { return why.capitalised }
    return own.capitalised + Bilingual(": ", "：") + why
  }

  /// The part of the text that explains the error; it quotes an exception only if that decides the cause.
  package var usualCause: Bilingual { failedConnection ?? likelyCause }

  /// How the attempt to connect to a database ended, if the trace shows that.
  private var failedConnection: Bilingual? {
    guard cause == Self.databaseSilent, let innermost = placeholders[LoggedErrorFields.innermost]
    else { return nil }
    let named = ErrorWords.innermost(exception: "{innermost}")
    if ["refused", "拒绝连接"].contains(where: innermost.contains) {
      return Bilingual(sentences: [ErrorWords.connectionRefused, named, ErrorWords.ownContainer])
    }
    return Bilingual(
      sentences: hasConnectTimeout ? [ErrorWords.connectionTimedOut, named] : [named, likelyCause])
  }

  /// True if the attempt to connect to a database got no answer.
  private var hasConnectTimeout: Bool {
    cause == Self.databaseSilent
      && placeholders[LoggedErrorFields.innermost].map(ErrorHeuristics.Family.init(of:)) == .slow
  }

  private var likelyCause: Bilingual {
    // A reason replaces the "unexplained" text, and a specific reason replaces the pattern's guess.
    var parts = reason != nil && isQuoted || hasReason && !isWrapper ? [] : [cause(of: definition)]
    if let reason {
      let title = Self.named(reason.title)
      // The title already includes every reason except an informational one.
      if isQuoted, !hasReason { parts.append(title.capitalised + Bilingual(".", "。")) }
      parts.insert(Self.named(cause(of: reason)), at: hasReason ? 0 : parts.count)
    }
    // A pattern gives the usual cause, which may not be the actual one.
    if reason != nil || !isQuoted { parts[0] = ErrorWords.usualCause(cause: parts[0]) }
    return Bilingual(sentences: parts)
  }

  private var text: Bilingual {
    var parts: [Bilingual] = []
    if failedConnection == nil, let innermost = placeholders[LoggedErrorFields.innermost] {
      parts.append(ErrorWords.innermost(exception: "{innermost}"))
      // No pattern matches this exception, or it would be the reason.
      let family = ErrorHeuristics.Family(of: innermost)
      if isWrapper, family != .other { parts.append(AdvicePlaceholder.fill(family.words)) }
    }
    parts.append(usualCause)
    if isRepeated, !isPasted { parts.append(ErrorWords.repeated(count: "{count}")) }
    return Bilingual(sentences: parts)
  }

  private var advice: [Bilingual] {
    var advice = isPeerSelf ? [ErrorWords.ownAddress(node: "{node}")] : []
    if missesItself { advice.append(ErrorWords.missesItself) }
    if isStandalone, event == .raftNoLeader,
      !hasReason || reason?.suppressionConditions.contains(.disturbed) == true
    {
      let reset = LastResortRemedy(
        risk: .raftStandalone, text: ErrorWords.addressGone)
      advice.append(Bilingual(sentences: [ErrorWords.leadsItself, scope.advice(reset.words)]))
    }
    // A stack trace that shows whose code failed is better than a fallback pattern.
    let isPlaced = isQuoted && placeholders[LoggedErrorFields.place] != nil
    if let reason,
      hasReason || !(isPlaced && isWrapper || isQuoted && hasHistory && family != .other)
    {
      advice.append(Self.named(remedy(of: reason)))
    }
    // A known reason makes general advice unnecessary.
    if !hasReason { advice.append(isQuoted ? general : remedy(of: definition)) }
    // How the connection failed matters less than to which server.
    if hasHistory, isNacosConnectionError, reason?.severity != .critical,
      placeholders["ip"] != nil || !hasReason
    {
      advice = [remedy(of: definition)]
    }
    if isFromApplication, !isPasted, endOfStart != nil { advice = [ErrorWords.endedStart] }
    if let port = unusualPort, let first = advice.first, AdviceAddress.assumesUsualPorts(first) {
      advice[0] = Bilingual(sentences: [ErrorWords.otherPorts(port: "\(port)"), first])
    }
    if advice.allSatisfy(\.isEmpty) { advice = [ErrorWords.knownOnOlder] }
    let writer: WriterRole? = isPasted ? nil : isFromApplication ? .application : .server
    advice = advice.map(address.fill).map { AdvicePlaceholder.fill($0, for: writer) }
    if let doubt { advice[0] = Bilingual(sentences: [doubt, advice[0]]) }
    let fixed = [definition, reason].compactMap { $0?.fixed }.filter {
      !$0.isEmpty && ServerVersion($0).map(scope.mayPrecede) != false
    }
    return advice.filter { !$0.isEmpty } + fixed.map { ErrorWords.fixed(version: $0) }
  }

  private func remedy(of fault: ErrorDefinition) -> Bilingual {
    var scope = scope
    scope.isForServer = !isPasted && !isFromApplication
    return scope.advice(
      fault.remedy(inCluster: isInCluster && !isStandalone, isStandalone: scope.isStandalone))
  }

  private func cause(of fault: ErrorDefinition) -> Bilingual {
    scope.explanation(fault.words.cause)
  }

  /// The address that the advice should test.
  private var address: AdviceAddress {
    let fields = [LoggedErrorFields.reason + AdviceAddress.field, AdviceAddress.field]
    // A reason of its own may concern another server than the line does.
    let named = hasReason ? placeholders[LoggedErrorFields.reason + EventField.peer.rawValue] : peer
    let target = fields.compactMap { placeholders[$0] }.first { !$0.isEmpty } ?? named ?? ""
    let usesSyncPort =
      event == .memberReportFailed && target == peer
      && placeholders.contains { AdviceAddress.isGRPC(($0.key, $0.value)) }
    return AdviceAddress(usesSyncPort ? MemberPort.sync.address(of: target) : target)
  }

  /// The peer's port, unless it is a Nacos default or an ephemeral port (32768 and above).
  private var unusualPort: Int? {
    peer.split(separator: ":").dropFirst().last.flatMap { Int($0) }
      .flatMap { 1..<32_768 ~= $0 && !AdviceAddress.usualPorts.contains($0) ? $0 : nil }
  }

  /// True if the error concerns the application's own code or data, so that Nacos advice would mislead.
  var isApplicationLogic: Bool {
    let text = [LoggedErrorFields.text, LoggedErrorFields.place].compactMap {
      placeholders[$0]?.lowercased()
    }
    return hasHistory
      && [.database, .login, .bug, .format, .absent, .value, .other].contains(family)
      && !["nacos", "dataid", "alibaba", "dubbo", "seata"].contains { text.joined().contains($0) }
      && (pattern == Self.unknown && family != .other
        || placeholders[LoggedErrorFields.place] != nil)
  }

  /// Advice for an unknown error: where it failed, and the first step for its category.
  private var general: Bilingual {
    let (isInNacos, family) = (placeholders[LoggedErrorFields.inNacos] != nil, family)
    var parts =
      placeholders[LoggedErrorFields.place] == nil ? [] : [ErrorWords.failedIn(place: "{place}")]
    if isApplicationLogic { return Bilingual(sentences: parts + [ErrorWords.ownWork]) }
    if !isInNacos || ![.bug, .other].contains(family) { parts.append(family.words) }
    return Bilingual(sentences: parts + (isInNacos ? [ErrorWords.insideNacos] : []))
  }

  /// Prefixes the placeholders in a reason's text, to separate its fields from those of the line.
  private static func named(_ text: Bilingual) -> Bilingual {
    let shared = ["node"] + AdvicePlaceholder.allCases.map(\.rawValue)
    return Set(text.placeholders).subtracting(shared).reduce(text) { text, field in
      text.map { $0.replacing("{\(field)}", with: "{\(LoggedErrorFields.reason)\(field)}") }
    }
  }
}
