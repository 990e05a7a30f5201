import Primitives

/// The summary of an episode as alerts carry it: plain text that is already redacted and masked.
package struct AlertSummary: Sendable, Equatable {
  /// The id of the episode's first node problem or finding, by which a message shows each episode once.
  package var episodeID: String
  package var text: Report.Text

  package init(episodeID: String, text: Report.Text) {
    self.episodeID = episodeID
    self.text = text
  }
}

/// Finds the summary of the episode that a finding or node problem belongs to.
///
/// Most reports of a live run bring no change, so nothing is computed before the first lookup.
package final class AlertSummaries {
  private let report: Report
  private let options: RenderOptions
  private lazy var english = sections(in: .en)
  private lazy var chinese = sections(in: .zh)
  private lazy var episodeIndices = Dictionary(
    firstOf: english.episodes.enumerated().flatMap { index, episode in
      Self.ids(in: episode).map { ($0, index) }
    })
  private var cache: [Int: AlertSummary] = [:]

  package init(_ report: Report, _ options: RenderOptions) {
    self.report = report
    self.options = options
  }

  /// The summary for the finding or node problem with this id; nil if it is part of no episode.
  /// - Complexity: O(size of the report) for the first call
  package func summary(for id: String) -> AlertSummary? {
    guard let index = episodeIndices[id] else { return nil }
    if let cached = cache[index] { return cached }
    let episode = english.episodes[index]
    let text = Report.Text(
      en: EpisodeSummary(episode, english).text.plainText,
      zh: EpisodeSummary(episode, chinese).text.plainText)
    cache[index] = AlertSummary(episodeID: Self.ids(in: episode).first ?? id, text: text)
    return cache[index]
  }

  private func sections(in language: Language) -> ReportSections {
    var options = options
    options.language = language
    return ReportSections(Redacted(report, options))
  }

  private static func ids(in episode: Episode) -> [String] {
    episode.nodeProblems.map(\.id) + episode.findings.map(\.id)
  }
}
