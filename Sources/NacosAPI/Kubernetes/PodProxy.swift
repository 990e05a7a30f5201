import Arguments
import Console
import Input
import Outputs
import Primitives
import Remote

/// Routes the requests of `nacos+k8s://` sources through the API server's pod proxy; nothing blocks.
///
/// Pods come and go, so each full read begins by looking them up.
final class PodProxy {
  var pods = MemberPods()
  /// The reasons why given addresses lead to no pod.
  private(set) var failures: [String: Bilingual] = [:]
  /// The first context of `kubectl`, which stays so that `use-context` cannot send the login to another cluster.
  private(set) var context: String?

  private let given: [NacosAddress]
  private let settings: RemoteSettings
  private let processEnvironment: ProcessEnvironment
  private var lookups: [(address: NacosAddress, lookup: PodLookup)] = []
  private var kubectl: KubectlProxy?
  /// Whether the next read needs a new `kubectl`, which reads its credentials only when it starts.
  private var needsRestart = false

  /// Nil unless the sources are `nacos+k8s://` addresses.
  init?(_ api: APISettings, _ processEnvironment: ProcessEnvironment) {
    guard api.entries[0].pods != nil else { return nil }
    (given, settings, self.processEnvironment) = (api.entries, api.remote, processEnvironment)
    context = settings.kubeContext
  }

  private var targets: [RemoteSource] {
    given.compactMap { address in
      var target = address.pods
      target?.context = context
      return target
    }
  }

  func beginLookup() {
    (pods, failures) = (MemberPods(), [:])
    if case .failed = kubectl?.poll() { needsRestart = true }
    if needsRestart { (kubectl, needsRestart) = (nil, false) }
    lookups = zip(given, targets).map { ($0, PodLookup($1, settings, processEnvironment)) }
  }

  /// Advances the lookup, and returns true once requests can be routed or are known to fail.
  func poll() -> Bool {
    while let (address, lookup) = lookups.first {
      do throws(UsageError) {
        try lookup.poll(now: MonotonicClock.milliseconds)
        guard lookup.isOver else { return false }
        record(lookup, of: address)
      } catch { failures[address.typed] = error.message }
      lookups.removeFirst()
    }
    guard !pods.pods.isEmpty else { return true }
    switch startKubectl() {
    case .starting: return false
    case .ready: break
    case .failed(let reason): (pods, failures[given[0].typed]) = (MemberPods(), reason)
    }
    return true
  }

  /// The socket and the URL of the context path for a member or an entry.
  func route(to host: String) throws(ProxyFailure) -> (socket: String, baseURL: String) {
    guard let path = pods.proxyPath(of: host), let kubectl else {
      let failure = given.lazy.compactMap { self.failures[$0.typed] }.first
      let sources = given.map(\.typed).joined(separator: ", ")
      throw failure.map { ProxyFailure(kind: .other, reason: $0) }
        ?? ProxyFailure(kind: .unreachable, reason: ProxyWords.noPod(sources: sources))
    }
    if case .failed(let reason) = kubectl.poll() {
      throw ProxyFailure(kind: .other, reason: reason)
    }
    return (kubectl.socket, "http://localhost" + path + given[0].context)
  }

  /// The failure of Kubernetes that an outcome shows, if any.
  func failure(in outcome: APIRequest.Outcome, hiding login: APILogin) -> ProxyFailure? {
    switch outcome {
    case .answered(let response):
      let failure = ProxyFailure(response, hiding: login)
      if failure?.kind == .unauthorized { needsRestart = true }
      return failure
    case .unreachable(let reason):
      // A cleaner of temporary files may have removed the socket.
      needsRestart = true
      return ProxyFailure(kind: .other, reason: ProxyWords.broken(reason: reason))
    case .timedOut, .noTLS, .tooLarge: return nil
    }
  }

  private func record(_ lookup: PodLookup, of address: NacosAddress) {
    context = context ?? lookup.context
    if let failure = lookup.failure ?? lookup.statusFailure {
      return failures[address.typed] = Bilingual(failure.message)
    }
    let running = lookup.pods.compactMap { pod -> MemberPods.Pod? in
      // The IP of a finished pod may belong to another by now.
      guard let status = lookup.statuses[pod.name], !status.isFinished, !status.ips.isEmpty
      else { return nil }
      let domain = status.subdomain.map { [$0, pod.scope, "svc"] } ?? []
      return MemberPods.Pod(
        namespace: pod.scope, name: pod.name, ips: status.ips.map { IPAddress.canonical($0) },
        labels: [status.hostname ?? pod.name] + domain, entry: address.narrowed(to: pod))
    }
    if running.isEmpty { failures[address.typed] = ProxyWords.noRunningPod }
    let known = Set(pods.pods.map(\.entry.host))
    pods.pods += running.filter { !known.contains($0.entry.host) }
  }

  private func startKubectl() -> KubectlProxy.State {
    do throws(RemoteFailure) {
      if let kubectl { return kubectl.poll() }
      kubectl = try KubectlProxy(
        kubectl: targets[0].kubectl, namespaces: Set(targets.map(\.scope)),
        context: given[0].context, isVerbose: settings.verbosity == .verbose, processEnvironment)
      return .starting
    } catch { return .failed(Bilingual(error.message)) }
  }
}
