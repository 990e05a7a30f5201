import Detectors
import Primitives

/// Identifies what a task asks for first, so that tasks with the same repair can be joined before they are worded.
enum AdviceKey: Hashable {
  case remedy(Remedy)
  case catalogue(AdviceID, values: [Facts.Finding.Value?], KnownBug?, OfflineRequest.Caveat?)
  case waitForExpiry
  case stored(step: Int)
}

extension Facts.Finding {
  /// Nil if the finding has no advice.
  var adviceKey: AdviceKey? {
    switch origin {
    case .rule(let details) where details.extraCopy == .expires: return .waitForExpiry
    case .rule(let details):
      let words = details.error?.words ?? knownRule?.descriptor.words(variant, for: details.scope)
      guard let step = words.flatMap(AdviceID.init) else { return nil }
      let values = step.placeholders.map { value(of: $0, details) }
      return .catalogue(step, values: values, bug, request?.caveat)
    case .issue(let issue): return issue.adviceKey
    case .stored(let text): return text.adviceKey
    case .none, .failedCalls, .nodeProblem: return nil
    }
  }
}

extension Facts.UnresolvedIssue {
  var adviceKey: AdviceKey? {
    switch repair {
    case .own(let remedy): .remedy(remedy)
    case .like(let finding): finding.adviceKey
    case .stored(let text): text.adviceKey
    }
  }
}

extension StoredText {
  fileprivate var adviceKey: AdviceKey? { steps.first.map(AdviceKey.stored) }
}
