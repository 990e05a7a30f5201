import Cluster
import Events
import Primitives

// Chooses which error to report when one failure logs several.
extension LoggedErrorRules {
  /// Errors this close together belong to one failure, in ms.
  static let moment = OwnDuration.seconds(2)

  /// Maximum distance in lines between parts of one error that has no timestamps.
  private static let nearLines: Int64 = 15
  /// Maximum number of errors per node, pattern and reason that are tried as the cause of another error.
  private static let maxSimilarErrors = 8

  /// Finds the error of each failure that explains the others, raises its severity to theirs, and sets their
  /// `hasRootCause`.
  static func markingRootCauses(_ errors: [Finding]) -> [Finding] {
    let asked = Dictionary(grouping: errors.indices) { errors[$0].affected }.mapValues { places in
      Dictionary(grouping: places) { errors[$0].logged.map { [$0.pattern, $0.cause, $0.shape] } }
        .values.flatMap { $0.prefix(maxSimilarErrors) }.sorted()
    }
    var reported = errors
    var explainers: [Int: Int] = [:]
    func lead(_ index: Int) -> Int { explainers[index].map(lead) ?? index }
    for (index, error) in errors.enumerated() {
      func explainer(from: Instant, to: Instant) -> Int? {
        var part = error
        (part.began, part.ended) = (from, to)
        return asked[error.affected]?.first { explains(reported[$0], part) && lead($0) != index }
      }
      explainers[index] = explainer(from: error.began, to: error.ended)
      // Starts that fail for different reasons all end with the same line.
      let (isWrapper, cameAgain) = (error.logged?.isWrapper == true, error.logged?.earlier != nil)
      guard explainers[index] == nil, isWrapper || cameAgain && error.healed != true,
        let ofLast = explainer(from: error.ended, to: error.ended)
      else { continue }
      if isWrapper, explainer(from: error.began, to: error.began) != nil {
        explainers[index] = ofLast
      } else if let earlier = error.logged?.earlier, errors[ofLast].logged?.isExplained == true {
        // The last occurrence is reported with its reason; only the earlier ones remain here.
        (reported[index].ended, reported[index].measured) = earlier
        reported[index].healed = true
      }
    }
    for (index, error) in errors.enumerated() where explainers[index] != nil {
      // An error that counts only if it persists also counts once it causes a failure, for each peer that it names.
      let first = errors[lead(index)]
      for one in asked[error.affected] ?? []
      where errors[one].logged?.pattern == first.logged?.pattern && !errors[one].isRemark
        && reported[one].severity < min(error.severity, .warning)
        && (errors[one].healed == true) == (error.healed == true)
        && (one == lead(index) || explains(errors[one], error))
      {
        (reported[one].severity, reported[one].verdict) = (error.severity, error.verdict)
        reported[one].evidence += error.evidence
      }
    }
    for index in explainers.keys { reported[index].logged?.hasRootCause = true }
    return reported
  }

  /// True if `one` should represent `error` in an application's loss of its Nacos connection.
  ///
  /// The error that names the server and was logged most often wins.
  private static func leadsOutage(_ one: Finding, _ error: Finding) -> Bool {
    func weight(_ error: Finding) -> (Int, Int64, String) {
      (
        error.logged?.server == nil ? 0 : 1, error.measured[.count] ?? 1,
        error.logged?.mergeID.joined() ?? ""
      )
    }
    let isWithin =
      error.ended <= one.ended + quietAfterSingleMs
      && (error.healed != true || one.began - quietAfterSingleMs <= error.began)
    return !one.isRemark && isWithin
      && [nil, one.logged?.server].contains(error.logged?.server) && weight(one) > weight(error)
  }

  /// True if `one` duplicates or causes `error` on the same node.
  private static func explains(_ one: Finding, _ error: Finding) -> Bool {
    guard let own = one.logged, let other = error.logged else { return false }
    // A harmless reason says nothing about another record, even one with the same message.
    if own.isKnownHarmless, !other.isKnownHarmless, !other.isPasted,
      own.pattern == other.pattern || other.pattern == LoggedError.unknown
    {
      return false
    }
    let isAsLate = one.healed != true || error.healed == true
    if own.hasHistory, own.isNacosConnectionError, other.isNacosConnectionError {
      return isAsLate && leadsOutage(one, error)
    }
    guard !own.follows(other) else { return false }
    // A line with a reason covers the same line without it, and the reason on its own. A healed error cannot explain an
    // ongoing one. Unknown lines are all distinct, but pasted ones may be parts of one error.
    let isSame =
      own.pattern == other.pattern && (own.pattern != LoggedError.unknown || other.isPasted)
    let isLater =
      (own.hasHistory
        || other.isExplained && one.healed == true
          && !SyntheticTime.holds(error.ended.milliseconds))
      && error.ended > one.ended + quietAfterSingleMs
    if own.isExplained, isAsLate, !isLater,
      other.isExplained ? other.isReason && !own.isReason && own.cause == other.cause : isSame
    {
      return true
    }
    let isOpen = !one.isRemark && isAsLate
    // An error that lasts longer has its own cause. If both are ongoing, one log may just begin earlier.
    let isWithin = error.began >= one.began - near && error.ended <= one.ended + near
    let bothGoOn = one.healed == false && one.verdict == .proved && error.healed != true
    if isOpen, isWithin || bothGoOn, other.follows(own) { return true }
    guard isWithin else { return false }
    // A retried action causes other errors when it finally gives up, so compare the ends too.
    let distance = min(abs(one.began - error.began), abs(one.ended - error.ended))
    // A start is aborted a few seconds after its fault.
    let isFatal =
      other.isWrapper && own.isExplained && min(one.severity, error.severity) == .critical
    // Of a fault that ended several starts, only the first and the last time are kept.
    let isAmong = isFatal && own.earlier != nil && error.healed == true
    guard isAmong || distance <= (isFatal ? near : moment) else { return false }
    if other.isExplained {
      return isOpen && own.cause == other.cause && !isSame && !own.isReason
        && (one.severity, error.began) >= (error.severity, one.began)
    }
    // An error without a known reason belongs to the simultaneous failure. A minor error cannot explain an unknown one,
    // and a minor warning cannot explain any error.
    let isEnough =
      own.isSevere
      || other.pattern != LoggedError.unknown && (own.isError || !other.isError)
    // Applications log many unrelated warnings while starting.
    let isBeside =
      own.isFromApplication && !own.isPasted && own.isMinor && error.severity == .critical
    if own.isExplained, !isBeside, other.isWrapper || !other.shape.isEmpty, isEnough { return true }
    if own.isWrapper, other.isWrapper, isOpen, !own.cause.isEmpty, own.rank < other.rank {
      return true
    }
    // Each pasted line is its own record, even if it is part of a longer error. Keep the most informative part.
    guard other.isPasted, !one.isRemark, other.cause.isEmpty else { return false }
    guard own.isSevere || !own.isExplained else { return false }
    return own.isReason && one.began - error.began == 1
      || !other.shape.isEmpty && distance <= nearLines
        && (own.weight, error.began) > (other.weight, one.began)
  }
}

extension Finding {
  /// True if the finding is known to need no action, and so cannot explain another error.
  var isRemark: Bool { severity == .notice && verdict == .proved }
}
