/// The names in an archive, and those that `DirectoryWalk` would list if it were unpacked.
struct ArchiveIndex {
  private var files: [Path] = []
  private var directories: Set<Path> = []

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

  /// Records a file, and returns its sanitised name.
  mutating func addFile(_ written: String) -> Path? {
    guard let name = Self.sanitizedName(written).map({ Path($0) }) else { return nil }
    files.append(name)
    addDirectory(name.parent.text)
    return name
  }

  mutating func addDirectory(_ written: String) {
    guard var name = Self.sanitizedName(written).map({ Path($0) }) else { return }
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
