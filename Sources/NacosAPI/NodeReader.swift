import Alerts
import Console
import Outputs
import Primitives

/// Asks one node a list of questions, one after the other, with those that follow from the answers.
final class NodeReader {
  /// The kind of a failure, where the caller adds to its reason.
  enum Cause {
    /// The connection was refused or closed, or the host does not exist.
    case unreachable
    case timedOut
    /// The login is missing, or lacks a permission.
    case denied
    case other

    var isWithoutResponse: Bool { self == .unreachable || self == .timedOut }
  }

  let node: APINode
  private(set) var answers = NodeAnswers()
  private(set) var failure: (reason: Bilingual, cause: Cause)?
  private(set) var requestCount = 0
  /// Whether Kubernetes found that nothing listens at the pod's port.
  private(set) var isPortClosed = false
  /// Whether the node did not find a service that it was asked for.
  private(set) var missedService = false
  /// The time of the last answer, in ms since the epoch.
  private(set) var answeredAt = WallClock.milliseconds

  /// The next question is the last element.
  private var pending: [APIQuestion]
  private var running: (question: APIQuestion, token: String?, request: APIRequest)?
  /// The IP or ip:port that a deploy check is about.
  private let watched: InputText?
  private var hasAskedPublishers = false
  /// The refusals since the last answer; a node that refuses every new token must not cause endless logins.
  private var refusalCount = 0
  /// The statuses of the requests since the last answer that found no such path.
  private var wrongPaths: [Int] = []

  /// The maximum number of services and instances on a node.
  private static let maxItems = 500_000
  private static let refusedMs: Int64 = 600_000

  var isDone: Bool { pending.isEmpty }
  var descriptor: Int32? { running?.request.descriptor }
  private var login: APILogin { node.login }

  init(_ node: APINode, asking questions: [APIQuestion], watched: InputText? = nil) {
    (self.node, self.watched, pending) = (node, watched, questions.reversed())
  }

  deinit { if running?.question == .login { login.isPending = false } }

  /// Processes a finished request and starts the next one.
  func poll() {
    if let (question, token, request) = running {
      guard let outcome = request.poll() else { return }
      running = nil
      if question == .login { login.isPending = false }
      handle(outcome, of: question, token: token)
    }
    if pending.isEmpty, failure == nil, !hasAskedPublishers { askPublishers() }
    while let next = pending.last,
      node.refusedPaths[next.path(node.api)] ?? .min > MonotonicClock.milliseconds
    { skip(next) }
    guard var question = pending.last else { return }
    let route: (socket: String, baseURL: String)?
    do throws(ProxyFailure) { route = try node.proxy?.route(to: node.host) } catch {
      return fail(error)
    }
    if let refusal = login.refusal(for: node.host) {
      return fail(refusal, .denied)
    }
    if login.isDue(for: node.host) {
      guard !login.isPending else { return }
      (question, login.isPending) = (.login, true)
    }
    let token = question == .login ? nil : login.token(for: node.host)
    let request = APIRequest(
      url: (route?.baseURL ?? node.baseURL) + question.path(node.api) + question.query(node.api),
      token: token,
      form: question == .login ? login.form : nil, socket: route?.socket)
    running = (question, token, request)
    requestCount += 1
  }

  /// Asks who holds each offline instance at the watched address.
  private func askPublishers() {
    hasAskedPublishers = true
    guard let watched, node.version?.hasPrefix("1.") != true else { return }
    for (service, instances) in answers.lists where service.canBeAskedFor {
      for (address, listing) in instances
      where listing.state == .offline && address.matches(watched) {
        pending.append(.publishers(service, address))
      }
    }
  }

  private func fail(_ reason: Bilingual, _ cause: Cause = .other) {
    (failure, pending, answers.lists) = ((reason, cause), [], [:])
  }

  private func fail(_ failure: ProxyFailure) {
    isPortClosed = failure.kind == .closedPort
    fail(failure.reason, isPortClosed || failure.kind == .unreachable ? .unreachable : .other)
  }

  /// Gives up an optional question.
  private func skip(_ question: APIQuestion) {
    pending.removeLast()
    refusalCount = 0
    if question == .serviceNames { pending.append(.namespaces) }
  }

  private func handle(_ outcome: APIRequest.Outcome, of question: APIQuestion, token: String?) {
    if let failure = node.proxy?.failure(in: outcome, hiding: login) { return fail(failure) }
    switch (outcome, question) {
    case (.answered(let response), .login): handleLogin(response)
    case (.answered(let response), _): handle(response, to: question, token: token)
    // The list of namespaces needs the database, and the registry does not.
    case (_, .namespaces): skip(question)
    case (.tooLarge, .connections), (.timedOut, .connections): refuse(question)
    case (.tooLarge, .page(let namespace, _, APIQuestion.wholePage)),
      (.timedOut, .page(let namespace, _, APIQuestion.wholePage)):
      node.pageSize = APIQuestion.smallPage
      pending.removeLast()
      pending += node.pages(of: namespace, isCheck: watched != nil)
    case (.tooLarge, _): fail(APIWords.tooLarge(size: APIRequest.maxBytes >> 20))
    case (.noTLS, _): fail(APIWords.noTLS(host: node.host))
    case (.timedOut, _):
      fail(WordingAlert.noAnswer.text, .timedOut)
    case (.unreachable(let reason), _): fail(reason, .unreachable)
    }
  }

  private func handleLogin(_ response: APIRequest.Response) {
    switch response.status {
    case 200:
      guard let token = try? APIAnswer(response.body).token() else {
        return login.refuse(status: 200)
      }
      login.accept(token.text, lifeSeconds: token.lifeSeconds, from: node.host)
    // 3.0 answers a wrong password with 500.
    case 400, 401, 403, 500: login.refuse(status: response.status)
    default: handleError(response, of: .login)
    }
  }

  private func handle(_ response: APIRequest.Response, to question: APIQuestion, token: String?) {
    let path = question.path(node.api)
    answeredAt = WallClock.milliseconds
    switch (question, response.status) {
    case (_, 200):
      guard let next = try? answers.add(response.body, to: question, node.api) else {
        guard question.isRequired else { return skip(question) }
        // 2.0.0 and 2.0.1 answer a page with instances with nothing (`pageListServiceDetail`).
        let release = node.version.flatMap {
          $0.hasPrefix("2.0.") && response.body.isEmpty ? $0 : nil
        }
        return fail(
          release.map(APIWords.unsupported(version:)) ?? APIWords.notUnderstood(path: path))
      }
      pending.removeLast()
      pending += next
      (refusalCount, wrongPaths) = (0, [])
      if answers.itemCount > Self.maxItems { fail(APIWords.tooManyInstances(count: Self.maxItems)) }
    case (.clusters, _) where APIAnswer.meansNotFound(response),
      (.instances, _) where APIAnswer.meansNotFound(response):
      pending.removeLast()
      missedService = true
    // The connection has closed in the meantime.
    case (.published, 404): skip(question)
    case (_, 401), (_, 403):
      guard question.isRequired || login.hasCredentials else { return refuse(question) }
      refusalCount += 1
      guard refusalCount > 3 || !login.shouldRetry(refused: token, by: node.host) else { return }
      guard question.isRequired else { return refuse(question) }
      fail(denial(of: question), .denied)
    case (_, 404), (_, 405), (_, 410), (_, 501):
      guard !question.isRequired else { return handleError(response, of: question) }
      node.absentPaths.insert(path)
      refuse(question)
    default:
      if question.isRequired { handleError(response, of: question) } else { skip(question) }
    }
  }

  /// Gives up an optional question for a while, because each refusal leaves a line in the node's logs.
  private func refuse(_ question: APIQuestion) {
    node.refusedPaths[question.path(node.api)] = MonotonicClock.milliseconds + Self.refusedMs
    skip(question)
  }

  private func denial(of question: APIQuestion) -> Bilingual {
    guard login.hasCredentials else { return APIWords.needsLogin }
    let reason = missingPermission(for: question)
    let mayBeOld = node.version.map { $0.hasPrefix("1.") || $0.hasPrefix("2.0.") } ?? true
    return node.proxy != nil && node.api == .v1 && mayBeOld
      ? ProxyWords.oldRelease(reason: reason) : reason
  }

  private func missingPermission(for question: APIQuestion) -> Bilingual {
    if case .page(let namespace, _, _) = question {
      return APIWords.forbiddenNamespace(namespace: namespace)
    }
    return login.form == nil
      ? APIWords.wrongToken : APIWords.forbidden(path: question.path(node.api))
  }

  private func handleError(_ response: APIRequest.Response, of question: APIQuestion) {
    let (status, path) = (response.status, question.path(node.api))
    switch (question, status) {
    case (_, 404), (_, 410):
      wrongPaths.append(status)
      // Behind a load balancer each request may reach another release, and only 3.x answers with 410.
      let limit = wrongPaths.contains(410) ? 8 : 2
      guard [.members, .login].contains(question), wrongPaths.count < limit else {
        return fail(APIWords.noAPI(path: node.baseURL + path, status: status))
      }
      if !wrongPaths.count.isMultiple(of: 2) { node.api = node.api == .v1 ? .v3 : .v1 }
    case (_, 300..<400): fail(APIWords.redirect(status: status))
    case (.page(let namespace, _, _), 400): fail(APIWords.badNamespace(namespace: namespace))
    default:
      let reason = question == .login ? "" : login.withoutSecrets(APIAnswer.reason(response))
      fail(
        reason.isEmpty
          ? APIWords.failed(path: path, status: status)
          : APIWords.failedWith(path: path, status: status, reason: reason.clipped(to: 200)))
    }
  }
}

extension APINode {
  /// The questions that read a namespace; a check reads small pages twice, because a service can move between them.
  func pages(of namespace: String, isCheck: Bool) -> [APIQuestion] {
    Array(
      repeating: .page(namespace: namespace, number: api.firstPage, size: pageSize),
      count: isCheck && pageSize == APIQuestion.smallPage ? 2 : 1)
  }
}
