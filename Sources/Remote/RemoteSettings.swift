import Arguments
package import Console
package import Input

/// How `ssh`, `kubectl` and `docker` are run.
package struct RemoteSettings: Sendable {
  /// The context of `kubectl`, and the container to read in each pod; nil for the defaults.
  package var kubeContext, container: String?
  /// The maximum age of files to fetch.
  package var maxAgeMinutes: Int64 = 360
  /// Whether the sources are followed as they change.
  package var follows = false
  package var showsProgress = false
  package var verbosity = Verbosity.normal

  package init() {}
}

/// A source that the user named, with its copy if it is remote and has been fetched.
package struct GivenSource: Sendable {
  /// The node name given for this source, if any.
  package var node: String?
  /// A directory, file, remote address or `-` (stdin).
  package var location: String
  package var typed: String
  /// The archive fetched for a remote source; `failure` explains why it is incomplete, if it is.
  package var copy: TemporaryFile?
  package var failure: String?
  /// Whether the fetch has left older logs behind.
  package var lacksOlderLogs = false

  package init(node: String?, location: String, typed: String) {
    (self.node, self.location, self.typed) = (node, location, typed)
  }

  /// Parses the address.
  func remote() throws(UsageError) -> RemoteSource {
    if let remote = RemoteSource(location) { return remote }
    throw UsageError(FetchWords.noAddress(address: location))
  }
}
