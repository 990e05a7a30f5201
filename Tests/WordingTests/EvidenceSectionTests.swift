import Testing

@testable import Wording

@Suite("A cited stack trace ends with its last frame outside the JDK")
struct EvidenceSectionTests {
  private static let error = "ERROR Socket accept failed\njava.io.IOException: Too many open files"
  private static let jdk = "\n\tat java.base/sun.nio.ch.Net.accept(Native Method)"
  private static let own = "\n\tat org.apache.tomcat.util.net.Acceptor.run(Acceptor.java:127)"

  @Test("the frames that started the thread are cut off") func cut() {
    let kept = Self.error + Self.jdk + Self.own
    #expect(EvidenceSection.withoutJDKCallers(kept + Self.jdk + Self.jdk) == kept + " …")
  }

  @Test(
    "other records stay whole",
    arguments: [error, error + jdk, error + jdk + own, error + own + jdk + "\nCaused by: x"])
  func whole(record: String) { #expect(EvidenceSection.withoutJDKCallers(record) == record) }
}
