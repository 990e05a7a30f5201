/// The configuration named by a `config-fetched` or `config-changed` event, parsed from `dataId|group|namespace|md5`.
package struct FetchedConfig: Sendable {
  package let name: String
  let group: String
  package let namespace: String
  /// The MD5 of the node's copy; empty if the node has no such configuration.
  package let checksum: String

  package init(_ text: String) {
    var parts = text.split(separator: "|", omittingEmptySubsequences: false).makeIterator()
    func next() -> String { parts.next().flatMap { $0 == "null" ? nil : String($0) } ?? "" }
    (name, group, namespace, checksum) = (next(), next(), next(), next())
  }

  /// The name for display, with namespace and group unless they are the defaults.
  package var shown: String {
    let place = [namespace, group].filter { !["", "public", "DEFAULT_GROUP"].contains($0) }
    return place.isEmpty ? name : "\(name) (\(place.joined(separator: ", ")))"
  }

  /// The name with namespace and group, even if they are the defaults.
  package var inFull: String { "\(name) (\(namespace.isEmpty ? "public" : namespace), \(group))" }

  /// The lowercased name without its format extension, even a misspelt one.
  package var stem: String {
    let name = name.lowercased()
    guard let dot = name.lastIndex(of: ".") else { return name }
    let rest = name[dot...].dropFirst()
    let isFormat =
      rest.hasPrefix("y") && rest.count <= 4 || rest.hasPrefix("proper")
      || ["json", "xml", "txt"].contains(rest)
    return isFormat ? String(name[..<dot]) : name
  }
}
