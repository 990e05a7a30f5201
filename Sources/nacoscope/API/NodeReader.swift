import Input
import Primitives
import Reports

/// Asks one node a list of questions, one after the other, with those that follow from the answers.
final class NodeReader {
  let host: String
  private(set) var api: APIVersion
  private(set) var members: [Registry.Member] = []
  private(set) var namespaces: [String] = []
  private(set) var lists: Registry.Lists = [:]
  /// Whether a namespace had several pages, so that a service may have moved between them unseen.
  private(set) var wasPaged = false
  private(set) var requestCount = 0
  private(set) var failure: Report.Text?
  /// Whether the failure is that no HTTP response arrived.
  private(set) var isUnreachable = false
  /// The time of the last answer, in ms since the epoch.
  private(set) var answeredAt = WallClock.milliseconds

  private let base: String
  private let login: APILogin
  private var pending: [APIQuestion]
  private var running: (question: APIQuestion, token: String?, request: APIRequest)?
  private var mayTryOtherAPI: Bool
  private var itemCount = 0
  /// The refusals since the last answer; a node that refuses every new token must not cause endless logins.
  private var refusalCount = 0

  /// The maximum number of services and instances on a node.
  private static let maxItems = 500_000

  var isDone: Bool { pending.isEmpty }
  var descriptor: Int32? { running?.request.descriptor }

  init(
    _ host: String, like entry: NacosAddress, api: APIVersion, login: APILogin,
    asking questions: [APIQuestion]
  ) {
    (self.host, base, self.api, self.login) = (host, entry.baseURL(of: host), api, login)
    // The next question is the last element.
    pending = questions.reversed()
    mayTryOtherAPI = questions == [.members]
  }

  deinit { if running?.question == .login { login.isPending = false } }

  /// Processes a finished request and starts the next one.
  func poll() {
    if let (question, token, request) = running {
      guard let outcome = request.poll() else { return }
      running = nil
      if question == .login { login.isPending = false }
      switch outcome {
      case .answered(let response): handle(response, to: question, token: token)
      case .tooLarge: fail(APIWords.tooLarge(size: APIRequest.maxBytes >> 20))
      case .unreachable(let reason):
        isUnreachable = true
        fail((reason.en, reason.zh))
      }
    }
    guard var question = pending.last else { return }
    if let refusal = login.refusal { return fail((refusal.en, refusal.zh)) }
    if login.isDue {
      guard !login.isPending else { return }
      (question, login.isPending) = (.login, true)
    }
    let token = question == .login ? nil : login.token
    let request = APIRequest(
      url: base + question.path(api) + question.query(api), token: token,
      form: question == .login ? login.form : nil)
    running = (question, token, request)
    requestCount += 1
  }

  private func fail(_ reason: Bilingual) {
    (failure, pending, lists) = (Report.Text(reason), [], [:])
  }

  private func handle(_ response: APIRequest.Response, to question: APIQuestion, token: String?) {
    let (status, path) = (response.status, question.path(api))
    answeredAt = WallClock.milliseconds
    switch (question, status) {
    case (_, 200):
      if question != .login { (_, refusalCount) = (pending.removeLast(), 0) }
      do { try read(APIAnswer(response.body), to: question) } catch {
        return fail(APIWords.notUnderstood(path: path))
      }
      if itemCount > Self.maxItems { fail(APIWords.tooManyInstances(count: Self.maxItems)) }
    case (.clusters, _) where APIAnswer.meansNotFound(response),
      (.instances, _) where APIAnswer.meansNotFound(response):
      pending.removeLast()
    // 3.0 answers a wrong password with 500.
    case (.login, 401), (.login, 403), (.login, 500):
      login.refusal = Report.Text(APIWords.wrongLogin(status: status))
    case (_, 401), (_, 403):
      refusalCount += 1
      guard refusalCount > 2 || !login.shouldRetry(refused: token) else { return }
      fail(login.form == nil ? APIWords.needsLogin : APIWords.forbidden(path: path))
    case (_, 404), (_, 410):
      guard mayTryOtherAPI else { return fail(APIWords.noAPI(path: base + path, status: status)) }
      (api, mayTryOtherAPI) = (api == .v1 ? .v3 : .v1, false)
    case (_, 300..<400): fail(APIWords.redirect(status: status))
    default: fail(APIWords.failed(path: path, status: status))
    }
  }

  private func read(_ answer: APIAnswer, to question: APIQuestion) throws {
    switch question {
    case .login:
      let token = try answer.token()
      login.accept(token.text, lifeSeconds: token.lifeSeconds)
    case .members: members = try answer.members()
    case .namespaces: namespaces = try answer.namespaces()
    case .page(let namespace, let number):
      let page = try answer.page(of: namespace, api)
      var hasNew = false
      for (service, instances) in page where lists.updateValue(instances, forKey: service) == nil {
        itemCount += 1 + instances.count
        hasNew = true
      }
      // A list that fits one page is returned for every number, and 2.x repeats page 0 as page 1.
      guard page.count >= APIQuestion.pageSize, hasNew || number == 1 else { return }
      wasPaged = true
      pending.append(.page(namespace: namespace, number: number + 1))
    case .clusters(let service):
      let clusters = try answer.clusters(api)
      guard clusters.count <= APIQuestion.pageSize else { throw APIAnswer.Invalid() }
      pending += clusters.map { .instances(service, cluster: $0) }
    case .instances(let service, _): try answer.addInstances(api, to: &lists[service, default: [:]])
    }
  }
}
