package import Outputs
package import Primitives
package import Remote

/// Which members of a cluster are asked, for what, and how often.
package struct APISettings: Sendable {
  /// The addresses through which the members are found; never empty.
  package let entries: [NacosAddress]
  /// The namespaces to read besides those that the cluster lists.
  package var namespaces: [String] = []
  /// True if only `namespaces` are read.
  package var limitsNamespaces = false
  /// The members to ask besides those that the cluster lists, and those not to ask.
  package var members: [String] = []
  package var excludedMembers: Set<String> = []
  /// The time between two reads of the whole registry by `follow` and `--watch`, in ms.
  package var intervalMs: Int64 = 15_000
  /// What `status --expect` checks, and the service to which that is limited.
  package var check: (expectation: StatusExpectation, service: InputText?)?
  /// Whether a run that follows its sources ends by itself once they are idle.
  package var endsWhenIdle = false
  /// The names that the user gave to addresses of members.
  package var names: [(address: String, node: String)] = []
  package var zoneMinutes = 0
  package var remote = RemoteSettings()

  package init(entries: [NacosAddress]) { self.entries = entries }

  /// Whether every release accepts the text as the id of a namespace; those before 2.3.0 accept any.
  ///
  /// Source: `DefaultParamChecker`, 2.3.0 on.
  static func isUsualNamespace(_ id: String) -> Bool {
    (1...64).contains(id.utf8.count)
      && id.allSatisfy { $0.isASCII && ($0.isLetter || $0.isNumber || "_-".contains($0)) }
  }
}
