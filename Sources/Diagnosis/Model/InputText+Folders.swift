package import Primitives

extension InputText {
  private static let logWords: Set<Substring> = ["log", "logs", "logfiles"]
  private static let usualFolders: Set<String> = [
    "in", "input", "incident", "standalone", "downloads", "desktop", "documents", "tmp", "temp",
    "backup", "archive", "下载", "桌面", "新建文件夹",
  ]

  /// True for a name such as `standalone-logs`, `logs-20260609` or `Downloads`, which does not say whose logs these are.
  ///
  /// A number other than a date, or a dot, may belong to a host: `node1-logs`, `log-01`, `logs.example.com`.
  package var namesOnlyAFolder: Bool {
    let name = unredacted.lowercased()
    if Self.usualFolders.contains(name) { return true }
    let words = name.split { $0 == "-" || $0 == "_" || $0 == " " }
    guard !name.contains("."),
      words.contains(where: { Self.logWords.contains($0) || $0.hasSuffix("日志") })
    else { return false }
    let numbers = words.filter { $0.utf8.contains(where: \.isDigit) }
    return numbers.allSatisfy { $0.utf8.allSatisfy(\.isDigit) } && numbers.first?.count ?? 4 >= 4
  }
}
