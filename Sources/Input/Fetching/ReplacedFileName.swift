/// The name of the copy of a remote file whose own name now belongs to another, as after a pod was replaced.
package enum ReplacedFileName {
  /// A name that the tailer reads as a rotated file of the same log.
  static func of(_ name: Path, number: Int) -> Path { Path(name.bytes + ".\(number).old".utf8) }

  /// The path on the node; nil if this is not such a copy.
  package static func original(of path: String) -> String? {
    guard path.hasSuffix(".old"),
      case let parts = path.split(separator: ".", omittingEmptySubsequences: false),
      parts.count > 2, Int(parts[parts.count - 2]) != nil
    else { return nil }
    return parts.dropLast(2).joined(separator: ".")
  }
}
