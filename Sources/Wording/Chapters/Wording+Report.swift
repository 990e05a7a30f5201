extension Wording {
  /// The incident report, which any writer can render.
  package var report: [DocumentBlock] { PostMortem(self).document() }
}
