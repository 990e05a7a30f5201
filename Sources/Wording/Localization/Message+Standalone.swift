extension Message {
  /// The message as `{if cluster}` and `{if standalone}` in its templates word it for these servers.
  func worded(isStandalone: Bool) -> Message {
    isStandalone ? replacing(templates: StandaloneWording.templates) : self
  }
}
