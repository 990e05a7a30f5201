/// The reference material after the incidents: findings, operations, sync times and an account of the input.
struct Appendix {
  /// A `DocumentBlock.part` for each topic that has content.
  ///
  /// The cited lines are not among them, because they depend on the whole document.
  let parts: [DocumentBlock]

  /// Only what was not read or could not be judged, without which a reader would trust the report too much.
  init(unreadOf wording: Wording) {
    let blocks =
      wording.inputProblems() + wording.notEvaluable() + wording.skipped() + wording.unmatched()
    parts = [.part(wording.words(WordingHeading.notRead), level: 3, blocks)]
  }

  init(_ wording: Wording) {
    let input = [
      wording.inputProblems(), wording.notEvaluable(), wording.coverage(), wording.skipped(),
      wording.late(), wording.clocks(), wording.unmatched(), wording.harmless(),
    ]
    let topics: [(WordingHeading, [DocumentBlock])] = [
      (.findings, wording.findingDetails()), (.operations, wording.operations()),
      (.sync, SyncDelay(wording).blocks), (.input, input.flatMap(\.self)),
      (.reproduce, wording.reproduce()),
    ]
    parts = topics.filter { !$1.isEmpty }.map { .part(wording.words($0), level: 3, $1) }
  }
}
