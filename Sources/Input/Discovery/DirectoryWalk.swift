import Primitives

/// A recursive listing of a directory's candidate log files, sorted by path, with any errors.
struct DirectoryWalk: Sendable {
  struct FileEntry: Sendable {
    var path: Path
    var status: FileStatus
  }

  private(set) var files: [FileEntry] = []
  /// Every `cluster.conf`.
  private(set) var confFiles: [Path] = []
  /// Every directory that was listed.
  private(set) var directories: [Path] = []
  /// The directories that contain symbolic link targets, which must be watched to see those files change.
  private(set) var linked: Set<Path> = []
  /// The directories that are archives.
  private(set) var archives: Set<Path> = []
  var errors: [InputError] = []
  /// Whether a directory's names changed while it was listed: a renamed file may have been seen twice or not at all.
  private(set) var isUnsettled = false
  private var followsLinks = true
  private var visited: Set<FileIdentity> = []
  /// The directories that may be the home of a Nacos server.
  private var homes: Set<Path> = []

  /// The maximum recursion depth; real installations have four levels.
  private static let maximumDepth = 32

  /// Lists `root` recursively.
  /// - Complexity: O(entries below `root`); each directory is listed once, however many links lead to it.
  init(_ root: Path, followsLinks: Bool = true) {
    self.followsLinks = followsLinks
    list(root, above: DirectoryWalk.ancestors(root), depth: 0)
    finish()
  }

  init() {}

  /// The listing of a file that the user named, which is never ignored.
  init(file: FileEntry) { files = [file] }

  /// Whether a directory entry of this name is ignored with all that is in it.
  static func isPassedOver(_ name: Path) -> Bool { name.isHidden || name == Path("lost+found") }

  /// Whether a file is ignored as configuration; `cluster.conf` is not.
  static func isOtherConfiguration(_ path: Path) -> Bool {
    !isNamed(path, "cluster.conf")
      && (isNamed(path, "application.properties") || path.parent.lastComponent == Path("conf"))
  }

  private static func isNamed(_ path: Path, _ name: String) -> Bool {
    let own = path.lastComponent
    return own.bytes.starts(with: name.utf8) && PackedFormat.stem(of: own.text) == name
  }

  /// Returns the part of the listing at and under `root`.
  func below(_ root: Path) -> DirectoryWalk {
    func isOutside(_ path: Path) -> Bool { path != root && path.relative(to: root) == nil }
    var inside = self
    inside.files.removeAll { isOutside($0.path) }
    inside.confFiles.removeAll(where: isOutside)
    inside.directories.removeAll(where: isOutside)
    inside.errors.removeAll { !$0.isAt(root) }
    return inside
  }

  /// Adds a regular file as a `cluster.conf` or a candidate log, ignoring other configuration files.
  mutating func add(_ file: FileEntry) {
    if let home = NacosHome.home(above: file.path) { homes.insert(home) }
    if Self.isNamed(file.path, "cluster.conf") {
      confFiles.append(file.path)
    } else if !Self.isOtherConfiguration(file.path) {
      files.append(file)
    }
  }

  mutating func addArchive(_ path: Path, directories inner: [Path]) {
    archives.insert(path)
    directories += [path] + inner
  }

  /// Replaces packed files with the listings of their contents.
  mutating func replace(_ packed: [Path], by contents: [DirectoryWalk]) {
    let gone = Set(packed)
    files = files.filter { !gone.contains($0.path) } + contents.flatMap(\.files)
    confFiles = confFiles.filter { !gone.contains($0) } + contents.flatMap(\.confFiles)
    directories += contents.flatMap(\.directories)
    errors += contents.flatMap(\.errors)
    archives.formUnion(contents.flatMap(\.archives))
    finish()
  }

  /// Removes the files of Nacos itself, and sorts the rest.
  mutating func finish() {
    if !homes.isEmpty { files.removeAll { [homes] in NacosHome.owns($0.path, homes: homes) } }
    files.sort { $0.path < $1.path }
    confFiles.sort()
    directories.sort()
  }

  /// Returns the ancestor directories of `root`, used to detect symbolic link loops.
  private static func ancestors(_ root: Path) -> Set<FileIdentity> {
    guard var path = SystemCalls.resolved(root) else { return [] }
    var identities: Set<FileIdentity> = []
    while path != Path("/") {
      path = path.parent
      if let status = try? SystemCalls.status(of: path) { identities.insert(status.identity) }
    }
    return identities
  }

  private static let console = LineExpression(
    known: #"(?:/dev/std(?:out|err)|/(?:dev|proc/(?:self|1))/fd/[12])\z"#)

  /// Whether a link sends a log to the console of a container, as `start.out` does in the official image.
  private static func leadsToConsole(_ link: Path) -> Bool {
    SystemCalls.target(ofLink: link).flatMap { console.match($0.bytes[...]) } != nil
  }

  private mutating func list(_ directory: Path, above: Set<FileIdentity>, depth: Int) {
    do throws(SystemError) {
      let before = try SystemCalls.status(of: directory)
      let identity = before.identity
      if above.contains(identity) || depth > DirectoryWalk.maximumDepth {
        errors.append(InputError(directory.text, .linkLoop))
        return
      }
      guard visited.insert(identity).inserted else { return }
      let names = try SystemCalls.names(in: directory)
      directories.append(directory)
      var links: [Path] = []
      for name in names where !Self.isPassedOver(name) {
        let path = directory.appending(name)
        // Ignore entries deleted since the listing.
        guard let status = try? SystemCalls.status(of: path, followLinks: false) else { continue }
        if status.kind == .link, DirectoryWalk.leadsToConsole(path) { continue }
        if status.kind == .link, followsLinks {
          links.append(path)
        } else {
          add(path, status, above.union([identity]), depth)
        }
      }
      for path in links {
        do throws(SystemError) {
          let status = try SystemCalls.status(of: path)
          if status.kind == .regular, let file = SystemCalls.resolved(path) {
            linked.insert(file.parent)
          }
          add(path, status, above.union([identity]), depth)
        } catch {
          errors.append(
            error.number == 2
              ? InputError(path.text, .brokenLink) : InputError(opening: path, error))
        }
      }
      if (try? SystemCalls.status(of: directory))?.modified != before.modified {
        isUnsettled = true
      }
    } catch {
      errors.append(InputError(opening: directory, error))
    }
  }

  private mutating func add(
    _ path: Path, _ status: FileStatus, _ above: Set<FileIdentity>, _ depth: Int
  ) {
    switch status.kind {
    case .directory: list(path, above: above, depth: depth + 1)
    case .regular: add(FileEntry(path: path, status: status))
    case .link, .fifo, .socket, .device, .other:
      errors.append(InputError(path.text, .special(status.kind)))
    }
  }
}

/// Locates the directories and archives that contain the files cited in a report.
///
///     node1/logs/naming-server.log, looked for in /backup:
///     /backup/node1 ── else /backup/*/node1 ── else /backup itself, where it is called node1
package enum LogLocator {
  /// The maximum number of entries searched per directory.
  private static let maxEntries = 1_000

  /// Searches `roots` for the sources that contain `files`, given by their names in a report.
  /// - Complexity: O(entries of `roots`)
  package static func sources(of files: Set<String>, in roots: [String]) -> [SourceArgument] {
    let tops = Set(files.map { top(of: Path($0)) }).sorted()
    let bases = roots.map { Path($0).normalized }
    let below = bases.flatMap { inside($0) }
    return tops.compactMap { top in
      if top.bytes.first == UInt8(ascii: "/") { return source(top, named: nil) }
      let beside = bases.filter { (SystemCalls.resolved($0) ?? $0).lastComponent == top }
      let places = (bases + below).map { $0.appending(top) } + beside
      return places.lazy.compactMap { source($0, named: top) }.first
    }
  }

  /// Returns the source part of a file name: the first component if relative, the parent directory if absolute.
  private static func top(of file: Path) -> Path {
    guard file.bytes.first != UInt8(ascii: "/") else { return file.parent }
    return Path(Array(file.bytes.prefix { $0 != UInt8(ascii: "/") }))
  }

  private static func source(_ path: Path, named name: Path?) -> SourceArgument? {
    let node = name.flatMap { NodeDirectories.isForLogs($0.text) ? nil : $0.text }
    return switch try? SystemCalls.status(of: path).kind {
    case .directory: SourceArgument(node: node, path: path.text)
    case .regular: SourceArgument(path: path.text)
    default: nil
    }
  }

  private static func inside(_ directory: Path) -> [Path] {
    let names = ((try? SystemCalls.names(in: directory)) ?? []).sorted().prefix(maxEntries)
    return names.filter { !$0.isHidden }.map { directory.appending($0) }
      .filter { (try? SystemCalls.status(of: $0).kind) == .directory }
  }
}

extension DiscoveredStream {
  /// Returns the log name of `file`, without `.log` and rotation suffixes.
  package static func name(of file: String) -> String { LogFileName(Path(file)).baseName }
}

/// One SOURCE of the command line: `[NODE=]LOCATION`.
package struct SourceArgument: Hashable, Sendable {
  /// The node's name, nil when it is to be taken from the path.
  package var node: String?
  /// A directory, a file, or "-" for standard input.
  package var path: String
  /// For a remote source, the fetched archive; `failure` holds the reason if it is incomplete.
  package var copy: Path?
  package var failure: String?
  /// For a pipe that has already been read, its content.
  package var spooled: Path?
  /// For a remote source that is followed, the directory with the growing copy of its logs.
  package var mirror: Path?
  /// Whether nothing outside of `path` may be read: no link is followed.
  package var isConfined = false

  package init(node: String? = nil, path: String) {
    self.node = node
    self.path = path
  }
}
