/// The reference material after the incidents: findings, operations, sync times and an account of the input.
struct Appendix {
  /// A `DocumentBlock.part` for each topic that has content.
  ///
  /// The cited lines are not among them, because they depend on the whole document.
  let parts: [DocumentBlock]

  /// Only what was not read or could not be judged, without which a reader would trust the report too much.
  init(unreadOf sections: ReportSections) {
    let blocks =
      sections.inputProblems() + sections.notEvaluable() + sections.skipped() + sections.unmatched()
    parts = [.part(sections.words(WordingHeading.notRead), level: 3, blocks)]
  }

  init(_ sections: ReportSections) {
    let input = [
      sections.inputProblems(), sections.notEvaluable(), sections.coverage(), sections.skipped(),
      sections.late(), sections.clocks(), sections.unmatched(), sections.harmless(),
    ]
    let topics: [(WordingHeading, [DocumentBlock])] = [
      (.findings, sections.findingDetails()), (.operations, sections.operations()),
      (.sync, SyncDelay(sections).blocks), (.input, input.flatMap(\.self)),
      (.reproduce, sections.reproduce()),
    ]
    parts = topics.filter { !$1.isEmpty }.map { .part(sections.words($0), level: 3, $1) }
  }
}
