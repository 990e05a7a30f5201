import Events
import Foundation
import Primitives
import Testing

@testable import Detectors

@Suite("Rule descriptors are complete and consistent")
struct RuleDescriptorTests {
  static let root = URL(fileURLWithPath: #filePath).deletingLastPathComponent()
    .deletingLastPathComponent().deletingLastPathComponent()

  @Test("The report schema lists every rule")
  func listed() throws {
    let schema = try String(
      contentsOf: Self.root.appending(path: "schema/nacoscope.report-1.schema.json"),
      encoding: .utf8)
    let list = Rule.allCases.map { "        \"\($0.rawValue)\"" }.joined(separator: ",\n")
    #expect(schema.contains("\"enum\": [\n" + list + "\n      ]"))
  }

  @Test("Each variant has a title and a text in both languages", arguments: Rule.allCases)
  func words(_ rule: Rule) {
    #expect(Set(rule.descriptor.variants).count == rule.descriptor.variants.count)
    for variant in rule.descriptor.variants {
      let words = rule.descriptor.words(variant)
      for text in [words.title, words.text] + words.advice {
        Self.check(text, "\(rule) \(variant)")
      }
    }
  }

  @Test(
    "Each rule documents its false positives, limits and public references",
    arguments: Rule.allCases)
  func facts(_ rule: Rule) {
    let descriptor = rule.descriptor
    #expect(
      !descriptor.severities.isEmpty && descriptor.severities == Set(descriptor.severities).sorted()
    )
    #expect(!descriptor.texts.falsePositives.isEmpty)
    #expect(!(descriptor.texts.summary.en + descriptor.texts.summary.zh).contains("{"))
    for text in [descriptor.texts.summary] + descriptor.texts.falsePositives
      + descriptor.limits.map(descriptor.words(of:))
    {
      Self.check(text, "\(rule)")
    }
    #expect(descriptor.limits.map(\.key).sorted() == descriptor.texts.limits.keys.sorted())
    #expect(descriptor.limits.allSatisfy { $0.defaultValue > 0 })
    for url in descriptor.texts.references {
      #expect(url.hasPrefix("https://github.com/") && url.contains("/issues/"), "\(url)")
    }
  }

  @Test("Setting a limit changes exactly one detector")
  func limits() throws {
    for rule in Rule.allCases {
      for limit in rule.descriptor.limits {
        var changed = 0
        for type in Set(
          Rule.allCases.compactMap { $0.descriptor.detector.map(ObjectIdentifier.init) })
        {
          guard
            let detector = Rule.allCases.compactMap({ $0.descriptor.detector }).first(where: {
              ObjectIdentifier($0) == type
            })
          else { continue }
          var one = detector.init()
          let before = "\(one)"
          limit.set(&one, 987_654_321)
          if "\(one)" != before { changed += 1 }
        }
        #expect(changed == 1, "\(rule) \(limit.key)")
      }
    }
  }

  @Test("EventKindSet has a bit for every event kind")
  func kinds() {
    var set = EventKindSet()
    for kind in EventKind.allCases {
      #expect(!set.contains(kind), "\(kind)")
      set.insert(kind)
      #expect(set.contains(kind), "\(kind)")
    }
  }

  private static func check(_ text: Bilingual, _ what: String) {
    #expect(!text.en.isEmpty && text.en.unicodeScalars.allSatisfy { $0.value < 0x2E80 }, "\(what)")
    #expect(text.zh.unicodeScalars.contains { $0.value >= 0x4E00 }, "\(what): \(text.zh)")
  }
}
