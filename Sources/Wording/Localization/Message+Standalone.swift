package import Primitives

extension Message {
  /// The message as `{if cluster}` and `{if standalone}` in its templates word it for these servers.
  package func worded(isStandalone: Bool) -> Message {
    isStandalone ? replacing(templates: StandaloneWording.templates) : self
  }
}

extension Facts {
  /// The templates that read differently for these servers.
  package var templateVariants: [Bilingual: Bilingual] {
    isStandalone ? StandaloneWording.templates : [:]
  }
}
