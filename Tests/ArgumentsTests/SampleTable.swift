import Arguments

extension CommandTable {
  /// The command table with a fixed list of formats, so that new formats do not affect the tests.
  static let sample = nacoscope.writing(
    formats: ["json", "md", "markdown", "txt", "brief"])
}
