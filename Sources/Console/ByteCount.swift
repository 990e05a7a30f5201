package enum ByteCount {
  /// Formats a byte count, such as `26 KB` or `4 MB`.
  package static func text(_ bytes: Int64) -> String {
    bytes < 1_000_000 ? "\((bytes + 999) / 1_000) KB" : "\(bytes / 1_000_000) MB"
  }
}
