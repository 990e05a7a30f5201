/// The title of an episode, and one paragraph with its cause, its victims and the next step.
struct EpisodeSummary {
  /// What happened, without a full stop.
  let title: RichText
  /// The whole paragraph, which is complete without the title: `account`, then `nextStep`.
  let text: RichText
  /// The paragraph without the next step, for outputs that list the tasks right after it.
  let account: RichText
  /// One sentence; empty if there is nothing to advise.
  let nextStep: RichText
  /// Ids of the lines that support the summary, the most important first.
  let evidence: [String]

  init(_ episode: Episode, _ sections: ReportSections) {
    let main = episode.nodeProblems.first?.asFinding(of: sections.report) ?? episode.findings.first
    title = sections.localized(main?.title ?? Report.Text())
    account = sections.localized(main?.text ?? Report.Text())
    nextStep = sections.localized(main?.advice.first ?? Report.Text())
    text = [account, nextStep].joined(separator: sections.words.gap)
    evidence = main?.evidence ?? []
  }
}
