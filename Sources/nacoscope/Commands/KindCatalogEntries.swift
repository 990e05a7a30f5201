import Cluster
import Detectors
import Outputs
import Primitives

/// The entries of `rules` for the names in brackets that are no rules: node problems, tasks, alerts and certainties.
enum KindCatalogEntries {
  static var all: [CatalogEntry] {
    let problems = NodeProblem.Kind.allCases.map(\.rawValue).sorted()
    let tasks = UnresolvedIssue.Kind.allCases.map(\.rawValue).sorted()
    let alerts = [FollowMessage.Alert.allClearRule, "not-connected"]
    let certainties: [Certainty] = [.proved, .likely, .possible, .ruledOut, .notEvaluable]
    var entries = problems.compactMap { entry($0, RuleListingWords.nodeProblem) }
    entries += tasks.compactMap { entry($0, RuleListingWords.task) }
    entries += alerts.compactMap { entry($0, RuleListingWords.alert) }
    entries += certainties.compactMap { certainty in
      // Outputs print a certainty in the reader's language.
      let words = Redactor(RenderOptions()).both(certainty.message)
      let aliases = Language.allCases.map { $0.pick(words) }
      return entry(certainty.rawValue, RuleListingWords.certainty, aliases: aliases)
    }
    return entries
  }

  private static func entry(_ id: String, _ group: Bilingual, aliases: [String] = [])
    -> CatalogEntry?
  {
    guard let words = KindWords.all[id] else { return nil }
    let summary = Bilingual { language in String(language.pick(words).prefix { $0 != "\n" }) }
    return CatalogEntry(id: id, aliases: aliases, group: group, says: summary) { language in
      let paragraphs = zip(["  ", "  ", "  → "], language.pick(words).split(separator: "\n"))
      var text = id + language.pick(RuleListingWords.severities(names: group)) + "\n"
      for (mark, paragraph) in paragraphs {
        text += "\n" + CatalogEntry.paragraph(String(paragraph), after: mark)
      }
      return text
    }
  }
}
