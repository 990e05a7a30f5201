import Primitives

extension NacosBug {
  var number: String { "#\(issue)" }

  /// Names the bug and its fix; without a version it is only possible.
  func sentence(on version: ServerVersion?) -> Message {
    let issue =
      fixes.isEmpty
      ? number.message
      : WordingBug.fixedIn(issue: number, releases: fixes.joined(separator: ", ")).message
    let named =
      version.map { WordingBug.known(issue: issue, version: $0.text) }
      ?? .possible(issue: issue, releases: releases)
    return named.message
  }

  /// The sentence about the part of the fault that the fix leaves, if any.
  var caveats: [Message] { remains.map { [$0.message] } ?? [] }

  var prevention: Message? {
    releasedFix.map { WordingBug.upgrade(release: $0.text, step: workaround).message }
  }
}

extension [Message] {
  /// The advice with more sentences at the end of its first part, which summaries expect to begin with a step.
  func continued(by sentences: [Message]) -> Self {
    [(Array(prefix(1)) + sentences).paragraph] + dropFirst()
  }
}

extension Facts.Finding {
  /// Names the known bug behind the finding, if the release has one.
  mutating func addBug(on version: @autoclosure () -> ServerVersion?) {
    let mechanisms = isLoggedError ? [variant, reason] : [NacosBug.mechanism(rule, variant)]
    guard let mechanism = mechanisms.first(where: Self.bugMechanisms.contains),
      verdict >= .likely || isLoggedError,
      let bug = NacosBug.behind(mechanism, on: version())
    else { return }
    let sentence = bug.sentence(on: version())

    self.bug = BugTexts(
      sentence: ([sentence] + bug.caveats).paragraph, repair: advice.first,
      prevention: version() == nil ? nil : bug.prevention)
    advice = advice.continued(by: [sentence]) + bug.caveats
    if !references.contains(bug.url) { references.append(bug.url) }
  }

  private static let bugMechanisms = Set(NacosBug.all.flatMap(\.shownBy))
}

extension Facts.NodeProblem {
  /// Adds to the task what the problem breaks elsewhere, with its bug and its repair.
  mutating func add(malfunction: Facts.Finding, replacesAdvice: Bool) {
    let repair = malfunction.bug?.repair ?? malfunction.advice.first
    let parts = [
      repair, WordingBug.consequence(what: malfunction.title).message, malfunction.bug?.sentence,
    ].compactMap(\.self)
    advice = replacesAdvice ? [parts.paragraph] + advice : advice.continued(by: parts)
  }
}
