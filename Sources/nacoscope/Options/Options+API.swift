import Arguments
import Console
import Events
import NacosAPI
import Outputs
import Primitives
import Remote

extension Options {
  /// How much longer than `--settle` a check without `--timeout` waits, in ms.
  private static let settleMarginMs: Int64 = 30_000

  /// Moves the `nacos://` addresses from `sources` to `api`.
  /// - Throws: `UsageError` if an address is invalid or does not fit the command or its options.
  mutating func readAPI(_ parsed: ParsedArguments, _ processEnvironment: ProcessEnvironment)
    throws(UsageError)
  {
    let given = sources.filter { NacosAddress.hasScheme($0.location) }
    sources.removeAll { NacosAddress.hasScheme($0.location) }
    let entries = try given.map { source throws(UsageError) in
      try NacosAddress(source.location, node: source.node)
    }
    guard let first = entries.first else {
      for option in ["namespace", "only-namespace", "member", "exclude-member", "interval"]
      where !parsed.all(option).isEmpty { throw UsageError(RunWords.needsAddress(option: option)) }
      return
    }
    if ["trace", "events"].contains(parsed.command.name) {
      throw UsageError(RunWords.onlyLogs(command: parsed.command.name))
    }
    guard entries.allSatisfy({ $0.baseURL(of: "") == first.baseURL(of: "") }) else {
      throw UsageError(RunWords.mixedAddresses)
    }
    if until != nil { throw .conflict("--until", first.typed, RunWords.onlyPresent) }
    for option in ["namespace", "only-namespace"] where parsed.all(option).contains("") {
      throw .refused("--\(option)", "", RunWords.noNamespace)
    }
    if let token = processEnvironment.environment("NACOS_ACCESS_TOKEN"), !token.isEmpty,
      !APILogin.isToken(token)
    {
      throw UsageError(RunWords.badToken)
    }
    func addresses(_ option: String) throws(UsageError) -> [String] {
      try parsed.all(option).map { text throws(UsageError) in
        guard let host = MemberList.urlHost(text) else {
          throw .refused("--\(option)", text, RunWords.noMemberAddress)
        }
        return host
      }
    }
    var api = APISettings(entries: entries)
    api.intervalMs = parsed.milliseconds("interval") ?? api.intervalMs
    guard api.intervalMs >= 1_000 else {
      throw .refused("--interval", parsed.text("interval") ?? "", RunWords.shortInterval)
    }
    guard processEnvironment.hasCurl else { throw UsageError(RunWords.noCurl) }
    rerunArguments += given.map(\.typed).filter { !$0.isEmpty }
    api.namespaces = parsed.all("namespace") + parsed.all("only-namespace")
    api.limitsNamespaces = !parsed.all("only-namespace").isEmpty
    api.members = try addresses("member")
    api.excludedMembers = Set(try addresses("exclude-member"))
    // Answers do not say since when a state has held, so the check has to watch it.
    if let settleMs = status?.expectation?.settleMs, settleMs > 0, status?.timeoutMs == nil,
      sources.isEmpty
    {
      status?.timeoutMs = settleMs + Options.settleMarginMs
      follows = true
    }
    api.check = status?.expectation.map { ($0, status?.query.service) }
    api.names = (cluster?.nodes ?? []).flatMap { node in
      node.addresses.compactMap(MemberList.urlHost).map { ($0, node.name) }
    }
    api.zoneMinutes = Int(zones.last { $0.node == nil }?.minutesEast ?? machineZoneMinutes)
    api.endsWhenIdle = untilIdleMilliseconds != nil
    api.remote = remoteSettings(processEnvironment)
    self.api = api
  }
}
