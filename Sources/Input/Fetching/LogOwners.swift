/// Assigns each log of a node to one `LogMirror`, because the node's addresses may overlap.
///
/// `/opt/nacos` includes the access logs in `/opt/nacos/bin/logs`, for example. The mirror that lists a log first keeps
/// it, with all its later files.
package final class LogOwners {
  /// The files of each mirror's last listing, by its directory.
  private var owned: [Path: Set<String>] = [:]
  /// The logs that each mirror leaves to another.
  private var skipped: [Path: Set<Path>] = [:]

  package init() {}

  /// Returns the files of a listing that the mirror has to copy.
  func claim(_ files: [RemoteFile], for mirror: Path) -> [RemoteFile] {
    // The name guards against reused inodes.
    func key(_ file: RemoteFile) -> String { "\(file.identity) \(file.name.lastComponent)" }
    for (other, keys) in owned where other != mirror {
      for file in files where keys.contains(key(file)) {
        skipped[mirror, default: []].insert(file.log)
      }
    }
    let own = skipped[mirror].map { logs in files.filter { !logs.contains($0.log) } } ?? files
    owned[mirror] = Set(own.map(key))
    return own
  }

  /// Whether other mirrors copy all files that this one lists.
  func isRedundant(_ mirror: Path) -> Bool { skipped[mirror] != nil && owned[mirror] == [] }
}
