/// A file path as raw bytes, without NUL and not necessarily UTF-8.
///
/// A path can carry a temporary file, which is then opened instead of the named file.
package struct Path: Hashable, Comparable, Sendable {
  /// The bytes, as given to open(2).
  package let bytes: [UInt8]
  /// The temporary file to open instead of the named file, if any.
  let temporaryFile: TemporaryFile?

  /// The path of these bytes; a NUL and what follows it is cut off.
  package init(_ bytes: [UInt8]) {
    self.bytes = bytes.firstIndex(of: 0).map { Array(bytes[..<$0]) } ?? bytes
    temporaryFile = nil
  }

  /// Creates a path that has the name of `path` but opens the given temporary file.
  package init(_ path: Path, temporaryFile kept: TemporaryFile) {
    bytes = path.bytes
    self.temporaryFile = kept
  }

  /// The path of this text, in UTF-8.
  package init(_ text: String) { self.init(Array(text.utf8)) }

  /// The path decoded lossily as UTF-8, for display.
  package var text: String { String(decoding: bytes, as: UTF8.self) }

  var components: [Path] { bytes.split(separator: UInt8(ascii: "/")).map { Path(Array($0)) } }

  /// The part after the last slash; "." and ".." are not resolved.
  package var lastComponent: Path {
    guard let slash = bytes.lastIndex(of: UInt8(ascii: "/")) else { return self }
    return Path(Array(bytes[(slash + 1)...]))
  }

  /// The containing directory: "/" for "/x", "." for "x".
  package var parent: Path {
    guard let slash = bytes.lastIndex(of: UInt8(ascii: "/")) else { return Path(".") }
    return slash == 0 ? Path("/") : Path(Array(bytes[..<slash]))
  }

  /// Whether its last component starts with a dot.
  package var isHidden: Bool { lastComponent.bytes.first == UInt8(ascii: ".") }

  /// `name` inside this directory.
  package func appending(_ name: Path) -> Path {
    if bytes.isEmpty { return name }
    return Path(bytes.last == UInt8(ascii: "/") ? bytes + name.bytes : bytes + [0x2F] + name.bytes)
  }

  /// Returns the path relative to `directory`, or nil if it is not inside.
  package func relative(to directory: Path) -> Path? {
    let prefix =
      directory.bytes.last == UInt8(ascii: "/") ? directory.bytes : directory.bytes + [0x2F]
    guard bytes.count > prefix.count, bytes.starts(with: prefix) else { return nil }
    return Path(Array(bytes[prefix.count...]))
  }

  /// The path without trailing slashes or a leading "./".
  package var normalized: Path {
    var part = bytes[...]
    while part.count > 1, part.last == UInt8(ascii: "/") { part = part.dropLast() }
    while part.count > 2, part.starts(with: [0x2E, 0x2F]) { part = part.dropFirst(2) }
    return Path(Array(part))
  }

  package static func == (a: Path, b: Path) -> Bool { a.bytes == b.bytes }
  package func hash(into hasher: inout Hasher) { hasher.combine(bytes) }

  package static func < (a: Path, b: Path) -> Bool { a.bytes.lexicographicallyPrecedes(b.bytes) }
}
