import Diagnosis
import EmbeddedPatterns
import Primitives
import Testing

@testable import Detectors
@testable import Events
@testable import Samples

@Suite("The built-in advice fits each version")
struct AdviceVersionTests {
  /// The templates of all advice, with the id of their pattern or rule.
  private static let templates = Result { () -> [(id: String, text: Bilingual)] in
    let errors = try ShippedPatterns.set(vocabulary: .events).definitions.flatMap { pattern in
      let fault = pattern.declaredError
      return [
        fault?.remedy(inCluster: false), fault?.remedy(inCluster: true),
        fault?.mistaken?.words.remedy,
      ]
      .compactMap(\.self).distinct.map { (pattern.id, $0) }
    }
    return errors
      + Rule.allCases.flatMap { rule in
        rule.descriptor.texts.words.values.flatMap(\.advice).map { (rule.rawValue, $0) }
      }
  }

  private static func scope(_ major: Int, _ minor: Int, isInPod: Bool = false) -> AdviceScope {
    AdviceScope(versions: VersionRange(only: ServerVersion(major, minor)), isInPod: isInPod)
  }

  /// A path of the v1 or v2 API.
  ///
  /// Those below `/v1/raft` belong to r-nacos, and 3.x has the one for OIDC.
  private static let oldPath = LineExpression(
    known: #"(?s).*?(/v[12]/(?:ns|cs|core|console|auth(?!/oidc))/[\w/]*)"#)

  @Test("No advice names a v1 path without a range or a v3 counterpart")
  func oldPaths() throws {
    var count = 0
    for (id, text) in try Self.templates.get() {
      if Self.oldPath.groups(of: Self.scope(2, 5).advice(text).en) != nil { count += 1 }
      let advice = Self.scope(3, 2).advice(text)
      #expect(Self.oldPath.groups(of: advice.en + " " + advice.zh) == nil, "\(id): \(advice.en)")
    }
    #expect(count > 10)
  }

  @Test("No advice asks to upgrade a server to a version before the one that runs")
  func upgrades() throws {
    let upgrade = LineExpression(
      known:
        #"(?si).*?((?:upgrade|update|use) (?:it |both |Nacos |the (?:Nacos )?servers? |all nodes )?(?:to (?:Nacos )?|Nacos )[123]\.\d)"#
    )
    var count = 0
    for (id, text) in try Self.templates.get() {
      if upgrade.groups(of: Self.scope(1, 2).advice(text).en) != nil { count += 1 }
      let found = upgrade.groups(of: Self.scope(3, 3).advice(text).en)
      #expect(found == nil, "\(id)")
    }
    #expect(count > 10)
  }

  @Test("A path or a renamed setting is spelled in one place")
  func spelledOnce() throws {
    let terms =
      NacosPath.allCases.map(\.term) + NacosSettings.all.values.filter { $0.names.count > 1 }
    // Other products have short names such as `schema.sql` and `db.user` too.
    let names = terms.flatMap(\.names).filter { $0.hasPrefix("nacos.") || $0.hasPrefix("/nacos/") }
    for (id, text) in try Self.templates.get() {
      let bytes = Array((text.en + text.zh).utf8)
      guard bytes[...].holds("nacos") else { continue }
      let spelled = names.filter { bytes.contains($0.utf8) }
      #expect(spelled.isEmpty, "\(id)")
    }
  }

  @Test("No version or platform is left with markup, or with advice in only one language")
  func complete() throws {
    let scopes = [
      AdviceScope(), Self.scope(1, 4), Self.scope(2, 5), Self.scope(3, 3, isInPod: true),
      AdviceScope(isStandalone: true),
    ]
    for (id, text) in try Self.templates.get()
    where text.contains(where: AdviceTemplate.hasDirective) {
      for advice in scopes.map({ $0.advice(text) }) {
        #expect(!advice.contains(where: AdviceTemplate.hasDirective), "\(id)")
        #expect(advice.en.isEmpty == advice.zh.isEmpty, "\(id)")
      }
    }
  }

  @Test(
    "What a standalone server can be told names no other node",
    arguments: [
      Rule.expiredWhileBeating, .ghostInstance, .hostGone, .instanceExpired, .logGap, .massExpiry,
      .nodeRestarted, .operationFailed, .serviceEmpty, .serviceFlapping,
    ])
  func standalone(_ rule: Rule) {
    let peers = LineExpression(
      known:
        "(?si).*?((?:other|another|all|each|every|responsible) nodes?|peers?\\b|其他节点|各节点|所有节点|责任节点)"
    )
    for variant in rule.descriptor.variants {
      let words = rule.descriptor.words(variant, for: AdviceScope(isStandalone: true))
      for text in [words.title, words.text] + words.advice {
        #expect(peers.groups(of: text.en + " " + text.zh) == nil, "\(rule) \(variant)")
      }
    }
  }
}
