package import Cluster
package import Events
package import Primitives
import Synchronization

/// The metadata of a rule: its detector, topic, limits and texts from texts/rules.
///
/// Event dispatch, the order of findings in an incident, `rules show`, `explain` and the report schema all derive from
/// these descriptors.
package final class RuleDescriptor: Sendable {
  /// The subject area of a rule, in the order in which an incident presents its findings.
  package enum Topic: Int, Sendable {
    /// Changes to an instance.
    case instance
    /// Propagation of changes between nodes.
    case spread
    /// The data that nodes and subscribers see.
    case view
    /// The health of the nodes.
    case nodes
    /// The completeness and reliability of the logs.
    case logs
  }

  /// The causal role of a finding among others on the same node at the same time.
  package enum CausalRole: Sendable {
    /// The finding can explain why a change was late, lost or undone.
    case reason
    /// The finding can be a consequence of another finding.
    case outcome
    /// A part of Nacos does not work, which explains what else goes wrong at that time.
    case malfunction
    case other
  }

  /// Which node problems can cause a rule's findings, which are then reported under that problem.
  package enum NodeProblemScope: Sendable {
    /// The finding is independent of node problems.
    case none
    /// A problem of one of the finding's own nodes can cause it.
    case ofNodes
    /// A problem of any node can cause the finding, because ownership and leadership move between all nodes.
    case ofCluster
  }

  package let topic: Topic
  /// The severities that the rule can report, in ascending order.
  package let severities: [Severity]
  /// The detector that implements the rule; nil for rules about the logs as a whole (`LogQualityRules`) or about the
  /// answers of the nodes.
  let detector: (any Detector.Type)?
  /// The event kinds that are evidence for or against the rule, and are dispatched to its detector.
  package let events: [EventKind]
  /// The logs from whose silence it concludes something.
  package var logs: [LogKind] { detector?.logs ?? [] }
  package let role: CausalRole
  /// True if the rule describes a permanent behaviour of a Nacos version, reported once however often it occurs.
  package let isStanding: Bool
  package let consequence: NodeProblemScope
  /// The channels whose blockage can bring about the rule's findings.
  ///
  /// Without a `consequence`, a finding that begins at that time only joins the problem's incident.
  package let needs: [NodeChannel]
  /// True if the finding is a fault only when the operator intended something else, so that its advice begins with
  /// "if".
  package let dependsOnIntent: Bool
  /// True if the node logs the problem every few seconds for as long as it lasts.
  let isRepeated: Bool
  /// The names of the rule's text variants, main one first; a single "" if it has only one text.
  package var variants: [String] { texts.variants }
  package let limits: [RuleLimit]
  /// The rule's user-facing texts.
  package let texts: RuleTexts
  /// The words that have been resolved; thousands of findings share a few.
  private let resolved = Mutex<[ScopedVariant: RuleWords]>([:])

  private struct ScopedVariant: Hashable {
    let variant: String
    let scope: AdviceScope
  }

  init(
    _ rule: Rule, about topic: Topic, severities: [Severity], detector: (any Detector.Type)?,
    events: [EventKind], role: CausalRole = .other, isStanding: Bool = false,
    consequence: NodeProblemScope = .none, needs: [NodeChannel] = [], dependsOnIntent: Bool = false,
    isRepeated: Bool = false,
    limits: [RuleLimit] = []
  ) {
    self.topic = topic
    self.severities = severities
    self.detector = detector
    self.events = events
    self.role = role
    self.isStanding = isStanding
    self.consequence = consequence
    self.needs = needs
    self.dependsOnIntent = dependsOnIntent
    self.isRepeated = isRepeated
    self.limits = limits
    texts = RuleTexts.of(rule)
  }

  /// The texts of a variant, or of the main variant if the name is unknown.
  package func words(_ variant: String, for scope: AdviceScope = AdviceScope()) -> RuleWords {
    let key = ScopedVariant(variant: variant, scope: scope)
    return resolved.withLock { known in
      if let words = known[key] { return words }
      let words = resolve(variant, for: scope)
      known[key] = words
      return words
    }
  }

  private func resolve(_ variant: String, for scope: AdviceScope) -> RuleWords {
    guard var words = texts.words[variant] ?? texts.words[variants[0]] else {
      preconditionFailure("texts/rules has no words for the variant '\(variant)'")
    }
    words.title = scope.explanation(words.title)
    words.text = scope.explanation(words.text)
    if words.advice.contains(where: { $0.contains(where: AdviceTemplate.hasDirective) }) {
      words.advice = words.advice.map(scope.advice).filter { !$0.isEmpty }
    }
    return words
  }

  /// The description of a limit, including its unit.
  package func words(of limit: RuleLimit) -> Bilingual { texts.limits[limit.key] ?? Bilingual("") }
}

/// A threshold of a rule that `--limit RULE.KEY=VALUE` overrides; texts/rules describes it.
package struct RuleLimit: Sendable {
  package let key: String
  /// The default value.
  package let defaultValue: Int64
  /// The lowest value that the rule can use.
  package let minimum: Int64
  /// True if it applies only to Nacos 1.x, false if only to later versions, and nil if to all.
  package let isForV1: Bool?
  /// Sets the limit on a detector; does nothing for a detector of another type.
  let set: @Sendable (inout any Detector, Int64) -> Void

  init<Owner: Detector>(
    _ key: String, _ place: any WritableKeyPath<Owner, Int64> & Sendable, minimum: Int64 = 1,
    isForV1: Bool? = nil
  ) {
    self.key = key
    self.minimum = minimum
    self.isForV1 = isForV1
    defaultValue = Owner()[keyPath: place]
    set = { detector, value in
      guard var owner = detector as? Owner else { return }
      owner[keyPath: place] = value
      detector = owner
    }
  }
}

/// The user-facing texts of a rule, generated from texts/rules into `RuleTexts+Generated.swift`.
package struct RuleTexts: Sendable {
  /// A one-sentence description of the rule, without placeholders.
  package var summary = Bilingual("")
  package var variants: [String] = []
  /// The title, text and advice of each variant, by its raw value.
  package var words: [String: RuleWords] = [:]
  /// Known situations in which the rule reports a wrong or harmless finding.
  package var falsePositives: [Bilingual] = []
  /// The description and unit of each limit, by key.
  package var limits: [String: Bilingual] = [:]
  /// URLs of public issues.
  package var references: [String] = []

  package static let empty = RuleTexts()
}

/// The title, text and advice templates of a rule.
///
/// A placeholder is a `RulePlaceholder` or a `Measure`. `{name|one|more}` selects the singular or plural word.
package typealias RuleWords = (title: Bilingual, text: Bilingual, advice: [Bilingual])

/// The placeholders in the texts of rules, besides measures.
package enum RulePlaceholder: String, CaseIterable, Sendable {
  case subject, affected, executed, from, to, detail, key
  /// The node that received the request, the other node's name or address, the kind of removal, and the versions by node.
  case node, peer, removal, releases
  /// `Measure.offMs`, its absolute value, and its bounds in ms.
  case ahead, apart, low, high
  /// The nodes that disagree, only in `lists-differ`; the release with the fix, only in `cluster-risk`.
  case others, fixed
  /// The other node or, if its logs were not read, its address in `Finding.key`.
  case member
  /// Chooses the tense: the first form is for a finding that is over.
  case ended
}
