import Testing

@testable import Primitives

@Suite("The search for triggers finds the same secrets as trying every byte")
struct SecretTriggerTests {
  /// Expects equal results, and returns whether the text has a secret.
  @discardableResult
  private func compare(_ text: String) -> Bool {
    let search = SecretSearch(UnescapedText(Array(text.utf8)))
    let all = search.found { $0 }
    #expect(search.found() == all, "\(text)")
    return !all.isEmpty
  }

  /// One secret for each rule and for each of its words.
  private static let forms: [String] = {
    let random = "Ma1De2Up3No4Se5Cr6Et7Here"
    let keywords = SecretNames.passwordWords + SecretNames.tokenWords
    var forms = [
      "x://u:made@h", "jdbc:oracle:thin:u/made@h", "u:made@tcp(h)", "u:made@tcp6(h)",
      "u:made@unix(h)", "u:made@(h)", "curl -u u:made", "curl --user u:made", "mysql -pmade",
      "-----BEGIN PRIVATE KEY-----made", "$2a$10$\(random)", "/webhook/send?key=made",
      "found undefined alias made", "\n" + random + random + random, "<password>made",
      "\"name\":\"pwd\",\"value\":\"made\"", "key='pwd', oldValue='made'", "redis auth: made",
    ]
    forms += (["eyJ", "api key ", "Access Key "] + SecretSearch.marks + SecretSearch.webhookPaths)
      .map {
        $0 + random
      }
    forms += SecretSearch.schemes.map { "\($0) \(random)" }
    forms += keywords.flatMap { ["\($0) \(random)", "\($0.uppercased())+\(random)"] }
    return forms + SecretNames.chinese.map { String(decoding: $0, as: UTF8.self) + "made" }
  }()

  @Test("in each form of a secret, wherever the text begins or ends")
  func forms() {
    for form in Self.forms {
      #expect(compare(form), "\(form)")
      for count in 0..<form.count {
        compare(String(form.prefix(count)))
        compare(String(form.suffix(count)))
      }
    }
  }

  @Test("after each name, however it is spelt")
  func names() {
    for packed in SecretNames.all {
      let bytes = (0..<16).reversed().compactMap { packed.byte(fromEnd: $0) }
      let name = String(decoding: bytes, as: UTF8.self)
      var spellings = [name, name.uppercased()]
      spellings += ["2", ".0", ".", "[1]", " ", "\"", "'"].map { name + $0 }
      for count in 0...3 {
        spellings += ["_", "-"].map { "\(name.dropLast(count))\($0)\(name.suffix(count))" }
      }
      for spelling in spellings {
        let found = ["=", ": ", "=>", "："].map { compare("?\(spelling)\($0)Ma1De2Up3") }
        #expect(found[0] || name == "value", "\(spelling)")
      }
    }
  }

  @Test("in random mixtures")
  func mixtures() {
    var generator = SplitMix64Generator(seed: 162)
    let pieces = Self.forms + ["", " ", "\n", "&", "=", "_", "%3D", "\\\"", "&quot;", "pw", "7"]
    for _ in 0..<2_000 {
      let parts = (0..<5).map { _ in
        let piece = pieces[Int.random(in: pieces.indices, using: &generator)]
        return piece.prefix(Int.random(in: 1...60, using: &generator))
      }
      compare(parts.joined())
    }
  }
}
