import EmbeddedPatterns
import Primitives
import Testing

@testable import Events
@testable import Outputs
@testable import Samples
@testable import Wording

@Suite("Advice is safe to follow")
struct AdviceTests {
  private static let patterns = Result { try ShippedPatterns.set(vocabulary: .events) }

  private static func faults() throws -> [(id: String, fault: ErrorDefinition)] {
    try patterns.get().definitions.compactMap { one in one.declaredError.map { (one.id, $0) } }
  }

  private static let hostile = [
    "$(evil)", "`evil`", "a;evil", "a|evil", "a&evil", "a>evil", "a<evil", "a'evil", "a\"evil",
    "a\\evil", "a\nevil", "a\tevil", "evil*", "evil?", "~evil", "!evil", "{evil,a}", "[evil]",
    "%evil%",
    "-evil", "evil--", "evil/*", "sleep(evil)", "a’evil", "a;\u{301}evil", "[::1];evil",
  ]

  @Test("No field of any remedy lets a shell or SQL metacharacter through")
  func remedies() throws {
    let remedies = try Self.faults().flatMap {
      [$0.fault.remedy, $0.fault.words.clusterRemedy, $0.fault.mistaken?.words.remedy]
    }.compactMap(\.self).filter { $0.en.utf8.contains(0x7B) || $0.zh.utf8.contains(0x7B) }
    try #require(remedies.count > 100)
    for remedy in remedies {
      let names = remedy.placeholders
      for value in Self.hostile + ["a evil", "(evil)", "evil#"] {
        let fields = Dictionary(names.map { ($0, value) }) { $1 }
        let advice = AdviceFormatter.safe(Message(remedy) { fields[$0]?.message }, fields: fields)
        #expect(!Self.isInfected(advice), "\(advice.en)")
      }
    }
  }

  private static func advice(_ template: String, _ value: String) -> Message {
    AdviceFormatter.safe(Message(Bilingual(template)) { _ in value.message })
  }

  private static func isInfected(_ advice: Message) -> Bool {
    Array((advice.en + advice.zh).utf8)[...].holds("evil")
  }

  @Test("An unsafe name in a rule's advice is replaced by a placeholder", arguments: hostile)
  func rules(_ value: String) {
    let advice = Self.advice("PUT /switches?entry={detail}", value)
    #expect(advice.en == "PUT /switches?entry=DETAIL" && advice.zh == advice.en)
  }

  @Test("No remedy leaves a host or port to the reader")
  func placeholders() throws {
    let placeholder = LineExpression(known: #"(?s).*?(?:\bHOST\b|\bPORT\b|[=<]IP\b)"#)
    for (id, fault) in try Self.faults() {
      let advice = AdviceAddress().fill(AdviceScope().advice(fault.remedy(inCluster: true)))
      let text = advice.en + " " + advice.zh + " " + fault.remedy.en + " " + fault.remedy.zh
      #expect(placeholder.match(Array(text.utf8)[...]) == nil, "\(id)")
    }
  }

  @Test(
    "A command gets the logged address if it is safe and of the right kind",
    arguments: [
      ("10.0.0.2:8848", "nc -vz 10.0.0.2 9848"), ("10.0.0.2:6379", "nc -vz against port 9848"),
      ("a;evil:8848", "nc -vz against port 9848"), ("-evil", "nc -vz against port 9848"),
    ])
  func address(_ logged: String, _ command: String) {
    #expect(AdviceAddress(logged).fill(Bilingual("nc -vz HOST 9848", "")).en == command)
  }

  @Test("Safe values are unchanged")
  func ordinary() {
    for value in ["http://db-1.prod:8848", "[fe80::1]:7848", "/data/配置", "G@@orders"] {
      #expect(AdviceFormatter.field("name", value) == value)
    }
    for value in ["10.0.0.1:80 (orders)", "n1, n2 and n3", "n1、n2", "10.0.0.1:80#true"] {
      #expect(Self.advice("{a}", value).en == value)
    }
  }

  private static let dangerous = LineExpression(
    known:
      #".*?(?:(?i:\bmove) [^.]{0,30}(?:data/(?:protocol|derby-data|naming)|data directory|nacos_db)"#
      + #"|DELETE (?:FROM|ARCHIVELOG)|DROP (?:TABLE|DATABASE)|\brm -r?f|down -v|from the tables users"#
      + #"|(?:auth\.enabled|ssl\.enabled|param\.check\.enabled|mutualAuthEnable|encrypt|same-token)=false"#
      + #"|(?<!instead of )useSSL=false|sslmode=disable|include=\*|unconfined|--privileged|setenforce 0"#
      + #"|(?:PublicKeyRetrieval|ServerCertificate|trustAll|AuthWhite|ops\.enabled|tls\.compatibility)=true"#
      + #"|TLS off|permitAll|csrf\(|chmod (?:-R )?777|curl -k|--insecure)"#)

  @Test("A step that loses data or weakens security is a last resort with a warning")
  func lastResorts() throws {
    for (id, fault) in try Self.faults() {
      for template in [fault.words.remedy, fault.words.clusterRemedy, fault.mistaken?.words.remedy]
      {
        let steps = template.map(AdviceScope().advice)
        #expect(Self.dangerous.match(Array((steps?.en ?? "").utf8)[...]) == nil, "\(id)")
      }
      guard let last = fault.words.lastResort?.words else { continue }
      let whole = fault.remedy(inCluster: false)
      #expect(whole.en.hasSuffix(last.en) && whole.zh.hasSuffix(last.zh), "\(id)")
      // The short answer may have only the first sentence.
      let (en, zh) = (last.en.split(separator: ". ")[0], last.zh.split(separator: "。")[0])
      #expect(en.contains(/loses|weakens security|override the safety/), "\(id)")
      #expect(zh.contains(/丢失|降低安全性|安全保护/), "\(id)")
    }
  }

  @Test("No remedy for a cluster addresses a single server")
  func cluster() throws {
    let single = LineExpression(known: "(?i).*?(?:single server|standalone server|runs alone)")
    // That error comes from a mistyped `-m standalone`.
    for (id, fault) in try Self.faults() where id != "start-out.option-unknown" {
      #expect(single.match(Array(fault.remedy(inCluster: true).en.utf8)[...]) == nil, "\(id)")
    }
  }
}
