import Primitives

/// Lists the causes that were considered for a finding or an operation.
struct CandidateCauseList: SectionBuilder {
  /// The causes that users suspect most, in order; the first one that is ruled out is reported.
  private static let suspects: [CandidateCause.Name] = [
    .heartbeatAfterOffline, .sync, .staleRead, .offlineForgotten,
  ]

  let wording: Wording

  /// Describes the causes that are at least possible, and one commonly suspected cause that is ruled out.
  func causes(_ causes: [Facts.Cause]) -> [RichText] {
    let open = causes.open
    guard !open.isEmpty else { return [] }
    let refuted = Self.suspects.compactMap { suspect in
      causes.first { $0.cause == suspect && $0.verdict == .ruledOut }
    }.prefix(1).map(describeCause)
    // If there are more certain causes, only name the merely possible ones.
    let maybe = open.filter { $0.verdict == .possible }
    guard maybe.count > 1, maybe.count < open.count else {
      return open.map(describeCause) + refuted
    }
    let possible =
      words(Certainty.possible) + words.colon
      + maybe.map { causeName($0.cause) }.joined(separator: words.semicolon)
    return open.filter { $0.verdict != .possible }.map(describeCause) + [possible] + refuted
  }

  /// Describes a cause: its certainty, name and explanation.
  private func describeCause(_ cause: Facts.Cause) -> RichText {
    let reason = wording.localized(cause.reason)
    let says = words(WordingNote.causeWithReason(cause: causeName(cause.cause), reason: reason))
    return [words(cause.verdict) + words.colon + says, wording.links(cause.evidence, limit: 1)]
      .joined(separator: " ")
  }

  /// A cause's translated name with its identifier.
  private func causeName(_ cause: CandidateCause.Name) -> RichText {
    "\(words(cause)) (\(RichText.code(cause.rawValue)))"
  }
}
