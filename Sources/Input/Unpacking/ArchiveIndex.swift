/// The names in an archive, and those that `DirectoryWalk` would list if it were unpacked.
struct ArchiveIndex {
  private var files: [Path] = []
  private var directories: Set<Path> = []
  /// The hard links to each file.
  private var links: [Member: [Path]] = [:]
  /// The number of the first archive that has each file.
  private var archiveNumbers: [Path: Int] = [:]
  /// Whether two archives of the stream have a file of the same name, as those of different nodes often do.
  private(set) var repeatsNames = false
  /// Whether each archive of the stream is a directory of its own: `archive1`, `archive2` and so on.
  private let separatesArchives: Bool

  /// A name as it is written in one of the archives of a stream.
  struct Member: Hashable {
    let name: String
    let archiveNumber: Int

    init(_ name: String, in archiveNumber: Int) {
      self.name = String(decoding: name.utf8.prefix(ArchiveIndex.longestName), as: UTF8.self)
      self.archiveNumber = archiveNumber
    }
  }

  init(separatesArchives: Bool) { self.separatesArchives = separatesArchives }

  /// The maximum length of a member name in bytes; longer names are truncated.
  private static let longestName = 1_024
  private static let root = Path("/")

  /// Turns a member name into a safe relative path, or returns nil for hidden files and macOS metadata.
  static func sanitizedName(_ name: String) -> String? {
    let parts = name.utf8.prefix(longestName).split {
      $0 == UInt8(ascii: "/") || $0 == UInt8(ascii: "\\")
    }
    .map { String(decoding: $0, as: UTF8.self) }.filter { $0 != "." && $0 != ".." }
    guard let last = parts.last, !last.hasPrefix("."), parts.first != "__MACOSX" else { return nil }
    return parts.joined(separator: "/")
  }

  /// Whether a file may be missing from `listedFiles`, judging by its name alone.
  static func mayIgnore(_ name: Path) -> Bool {
    DirectoryWalk.isOtherConfiguration(name) || NacosHome.mayOwn(root.appending(name))
      || name.components.contains(where: DirectoryWalk.isPassedOver)
  }

  mutating func addFile(_ member: Member) {
    guard let name = path(of: member) else { return }
    files.append(name)
    insert(directory: name.parent)
    let first = archiveNumbers[name] ?? member.archiveNumber
    archiveNumbers[name] = first
    if first != member.archiveNumber { repeatsNames = true }
  }

  mutating func addLink(_ member: Member, to target: String) {
    let target = Member(target, in: member.archiveNumber)
    // GNU tar writes a file that it is given twice as a link to itself.
    guard let name = path(of: member), name != path(of: target) else { return }
    addFile(member)
    links[target, default: []].append(name)
  }

  mutating func addDirectory(_ member: Member) {
    if let name = path(of: member) { insert(directory: name) }
  }

  /// The sanitised name of a member, or nil for a hidden one.
  func path(of member: Member) -> Path? {
    Self.sanitizedName(member.name).map {
      Path(separatesArchives ? "archive\(member.archiveNumber)/\($0)" : $0)
    }
  }

  /// The names that have the content of a member: its own and those of its hard links.
  func paths(of member: Member) -> [Path] {
    Set([path(of: member)].compactMap(\.self) + links[member, default: []]).sorted()
  }

  var linkNames: Set<Path> { Set(links.values.joined()) }

  private mutating func insert(directory: Path) {
    var name = directory
    while name != Path("."), directories.insert(name).inserted { name = name.parent }
  }

  var listedFiles: Set<Path> {
    let names = visible(files)
    let homes = Set(names.compactMap { NacosHome.home(above: Self.root.appending($0)) })
    return Set(
      names.filter {
        !DirectoryWalk.isOtherConfiguration($0)
          && !NacosHome.owns(Self.root.appending($0), homes: homes)
      })
  }

  var listedDirectories: [Path] { visible(Array(directories)) }

  /// Removes what lies in hidden directories, other than those on the way to the directory that was packed.
  private func visible(_ names: [Path]) -> [Path] {
    let shared = files.reduce(files.first?.components ?? []) { shared, name in
      zip(shared, name.components).prefix { $0 == $1 }.map(\.0)
    }
    return names.filter {
      !$0.components.dropFirst(shared.count).contains(where: DirectoryWalk.isPassedOver)
    }
  }
}
