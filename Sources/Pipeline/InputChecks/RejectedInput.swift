import Detectors
import Input
import Outputs
import Primitives

/// The logs that failed `MixedNodesCheck` or `TimestampCheck`: conclusions from them would be false.
struct RejectedInput {
  /// One problem for each rejected file, or for each node whose logs are mixed.
  private(set) var problems: [Facts.InputProblem] = []
  private var mixedNodes: Set<NodeID> = []
  private var unreadSources: Set<SourceID> = []

  /// Collects the sources whose timestamps were mostly unread or whose lines come from several nodes.
  ///
  /// A short paste may quote several nodes on purpose, so it does not count as mixed.
  init(_ sources: [FactsCollector.Source], isExcerpt: Bool) {
    for source in sources where source.isLog {
      let (run, file) = (source.run, InputText(source.files.first?.shown ?? ""))
      let reason: Facts.InputProblem.Reason
      if run.timestamps.isMostlyUnread {
        // One file may be read as several logs.
        let parts = sources.filter {
          $0.run.node == run.node && $0.files.first?.path == source.files.first?.path
        }
        unreadSources.formUnion(parts.map(\.run.id))
        reason = .unreadTimestamps
      } else if run.mixedNodes.isMixed, !(isExcerpt && run.reader.scanner.isUserExcerpt),
        mixedNodes.insert(run.node).inserted
      {
        reason = .mixedNodes
      } else {
        continue
      }
      guard !problems.contains(where: { $0.source == file }) else { continue }
      problems.append(Facts.InputProblem(file, reason))
    }
  }

  /// Whether nodes can be compared, which requires that no log mixes the lines of several nodes.
  ///
  /// Operations and most rules compare nodes, so one mixed log invalidates them for all.
  var allowsComparingNodes: Bool { mixedNodes.isEmpty }

  func allows(_ finding: Finding) -> Bool {
    (allowsComparingNodes || finding.rule == .loggedError)
      && !finding.evidence.contains {
        mixedNodes.contains($0.node) || unreadSources.contains($0.ref.source)
      }
  }
}
