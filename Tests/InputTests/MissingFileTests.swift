import Primitives
import Testing

@testable import Input

@Suite("Rotated files whose names show that one is missing")
struct MissingFileTests {
  private func missingFile(_ earlier: String, _ later: String) -> String? {
    LogFileName.missingFile(
      between: Path("naming-server.log" + earlier), and: Path("naming-server.log" + later))
  }

  @Test(
    "A counter that skips a number, or a day that does not begin with 0, names a missing file",
    arguments: [
      (".2026-04-14.0", ".2026-04-14.2", ".2026-04-14.1"),
      (".2026-04-14.0.gz", ".2026-04-14.2.gz", ".2026-04-14.1"),
      (".2026-04-13.4", ".2026-04-14.1", ".2026-04-14.0"), (".3", ".1", ".2"),
    ])
  func gap(earlier: String, later: String, missing: String) {
    #expect(missingFile(earlier, later) == "naming-server.log" + missing)
  }

  @Test(
    "Consecutive files show none",
    arguments: [
      (".2026-04-14.0", ".2026-04-14.1"), (".2026-04-13.4", ".2026-04-14.0"), (".2", ".1"),
      (".2026-04-14.3", ""),
    ])
  func consecutive(earlier: String, later: String) { #expect(missingFile(earlier, later) == nil) }
}
