import Outputs
import Analysis
import Arguments

/// The validated `nacos://` sources and the options that belong to them.
struct APIOptions: Sendable {
  /// The addresses through which the members are found; never empty.
  let entries: [NacosAddress]
  /// The namespaces to read besides those that the cluster lists.
  let namespaces: [String]
  /// True if only `namespaces` are read.
  let limitsNamespaces: Bool
  /// The members to ask besides those that the cluster lists, and those not to ask.
  let members: [String]
  let excludedMembers: Set<String>
  /// The time between two reads of the whole registry by `follow` and `--watch`, in ms.
  let intervalMs: Int64

  /// How much longer than `--settle` a check without `--timeout` waits, in ms.
  static let settleMarginMs: Int64 = 30_000

  /// Whether every release accepts the text as the id of a namespace; those before 2.3.0 accept any.
  ///
  /// Source: `DefaultParamChecker`, 2.3.0 on.
  static func isUsualNamespace(_ id: String) -> Bool {
    (1...64).contains(id.utf8.count)
      && id.allSatisfy { $0.isASCII && ($0.isLetter || $0.isNumber || "_-".contains($0)) }
  }
}

extension Options {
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
      where !parsed.all(option).isEmpty {
        throw UsageError(APIWords.needsAddress(option: option))
      }
      return
    }
    if ["trace", "events"].contains(parsed.command.name) {
      throw UsageError(APIWords.onlyLogs(command: parsed.command.name))
    }
    guard entries.allSatisfy({ $0.baseURL(of: "") == first.baseURL(of: "") }) else {
      throw UsageError(APIWords.mixedAddresses)
    }
    if until != nil { throw .conflict("--until", first.typed, APIWords.onlyPresent) }
    for option in ["namespace", "only-namespace"] where parsed.all(option).contains("") {
      throw .refused("--\(option)", "", APIWords.noNamespace)
    }
    if let token = processEnvironment.environment("NACOS_ACCESS_TOKEN"), !token.isEmpty,
      !APILogin.isToken(token)
    {
      throw UsageError(APIWords.badToken)
    }
    func addresses(_ option: String) throws(UsageError) -> [String] {
      try parsed.all(option).map { text throws(UsageError) in
        guard let host = MemberList.urlHost(text) else {
          throw .refused("--\(option)", text, APIWords.noMemberAddress)
        }
        return host
      }
    }
    let intervalMs = parsed.milliseconds("interval") ?? 15_000
    guard intervalMs >= 1_000 else {
      throw .refused("--interval", parsed.text("interval") ?? "", APIWords.shortInterval)
    }
    guard processEnvironment.hasCurl else { throw UsageError(APIWords.noCurl) }
    rerunArguments += given.map(\.typed).filter { !$0.isEmpty }
    api = APIOptions(
      entries: entries, namespaces: parsed.all("namespace") + parsed.all("only-namespace"),
      limitsNamespaces: !parsed.all("only-namespace").isEmpty, members: try addresses("member"),
      excludedMembers: Set(try addresses("exclude-member")), intervalMs: intervalMs)
    // Answers do not say since when a state has held, so the check has to watch it.
    if let settleMs = status?.expectation?.settleMs, settleMs > 0, status?.timeoutMs == nil,
      sources.isEmpty
    {
      status?.timeoutMs = settleMs + APIOptions.settleMarginMs
      follows = true
    }
  }
}
