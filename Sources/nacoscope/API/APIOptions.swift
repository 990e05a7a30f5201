import Arguments

/// The validated `nacos://` sources and the options that belong to them.
struct APIOptions: Sendable {
  /// The addresses through which the members are found; never empty.
  let entries: [NacosAddress]
  /// The namespaces to read besides those that the cluster lists.
  let namespaces: [String]
  /// The time between two reads of the whole registry by `follow` and `--watch`, in ms.
  let intervalMs: Int64

  /// Whether Nacos accepts the text as the id of a namespace.
  ///
  /// Source: `DefaultParamChecker`, 2.3.0 on.
  static func isNamespace(_ id: String) -> Bool {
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
      for option in ["namespace", "interval"] where !parsed.all(option).isEmpty {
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
    if let id = parsed.all("namespace").first(where: { !APIOptions.isNamespace($0) }) {
      throw .refused("--namespace", id, APIWords.noNamespace)
    }
    let intervalMs = parsed.milliseconds("interval") ?? 15_000
    guard intervalMs >= 1_000 else {
      throw .refused("--interval", parsed.text("interval") ?? "", APIWords.shortInterval)
    }
    guard processEnvironment.hasCurl else { throw UsageError(APIWords.noCurl) }
    rerunArguments += given.map(\.typed).filter { !$0.isEmpty }
    api = APIOptions(entries: entries, namespaces: parsed.all("namespace"), intervalMs: intervalMs)
  }
}
