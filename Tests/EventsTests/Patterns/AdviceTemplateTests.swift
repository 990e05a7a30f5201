import Events
import Primitives
import Testing

@Suite("Advice depends on the version and the platform")
struct AdviceTemplateTests {
  private static func advice(_ text: String, _ version: String? = nil, isInPod: Bool = false)
    -> String
  {
    let versions = version.flatMap { ServerVersion($0) }.map(VersionRange.init(only:))
    return AdviceScope(versions: versions ?? VersionRange(), isInPod: isInPod).advice(
      Bilingual(text)
    ).en
  }

  @Test("A part for other versions is left out, and labelled if the version is unknown")
  func versions() {
    let text = "Look. {on <3}Do a.{/} {on >=3}Do b.{/} {if >=2 <2.2}Do c.{/}"
    #expect(Self.advice(text, "2.1.0") == "Look. Do a. Do c.")
    #expect(Self.advice(text, "2.2.0") == "Look. Do a.")
    #expect(Self.advice(text, "3.0.0") == "Look. Do b.")
    #expect(Self.advice(text) == "Look. Before 3.0: Do a. From 3.0 on: Do b. Do c.")
  }

  @Test("A pod gets its own advice")
  func platform() {
    let text = "{if pod}Describe the pod.{/}{if !pod}Start the node.{/}"
    #expect(Self.advice(text) == "Start the node.")
    #expect(Self.advice(text, isInPod: true) == "Describe the pod.")
  }

  @Test("A setting or path has the name of the version that runs")
  func names() {
    let (setting, path) = ("Set {setting:token-key}.", "Ask {path:members}, then wait.")
    #expect(Self.advice(setting, "2.0.4") == "Set nacos.core.auth.default.token.secret.key.")
    #expect(Self.advice(setting, "3.2.0") == "Set nacos.core.auth.plugin.nacos.token.secret.key.")
    #expect(
      Self.advice(setting, "3.3.0").hasPrefix("Set nacos.plugin.auth.nacos.token.secret.key ("))
    #expect(Self.advice(path, "2.5.1") == "Ask /nacos/v1/core/cluster/nodes, then wait.")
    #expect(Self.advice(path, "3.0.3") == "Ask /nacos/v3/admin/core/cluster/node/list, then wait.")
    #expect(
      Self.advice(path)
        == "Ask /nacos/v1/core/cluster/nodes (3.x: /nacos/v3/admin/core/cluster/node/list), then wait."
    )
  }

  @Test(
    "A mistake in a condition or a name is refused when the file is read",
    arguments: [
      ("{if 3}a{/}", "is not a condition"), ("{if <3}a", "needs one end"),
      ("a{/}", "needs one end"),
      ("{on >=2 <3}a{/}", "one bound"), ("{if <2}{if >=3}a{/}{/}", "if >=3"),
      ("{setting:none}", "setting:none"), ("{path:old-raft-leader}", "some versions have no"),
    ])
  func mistakes(_ remedy: String, _ message: String) {
    let file = ErrorDefinitionTests.file("  remedy:", by: "      remedy: {en: '\(remedy)', zh: r}")
    let errors = SampleCheckErrors.of(file)
    #expect(errors.count == 1 && "\(errors)".contains(message), "\(errors)")
  }

  @Test("A name that some versions lack is accepted under a condition that excludes them")
  func guarded() {
    let remedy = "      remedy: {en: '{if <3}{path:old-raft-leader}{/}', zh: r}"
    #expect(SampleCheckErrors.of(ErrorDefinitionTests.file("  remedy:", by: remedy)).isEmpty)
  }
}
