/// The reference material after the incidents: findings, operations, sync times and an account of the input.
package struct Appendix {
  /// A `DocumentBlock.part` for each topic that has content.
  ///
  /// The cited lines are not among them, because they depend on the whole document.
  package let parts: [DocumentBlock]

  /// Only what was not read or could not be judged, without which a reader would trust the report too much.
  init(unreadOf wording: Wording) {
    let input = InputAppendix(wording)
    let blocks = input.inputProblems() + input.notEvaluable() + input.skipped() + input.unmatched()
    parts = [.part(wording.words(WordingHeading.notRead), level: 3, blocks)]
  }

  package init(_ wording: Wording) {
    let input = InputAppendix(wording)
    let account = [
      input.inputProblems(), input.notEvaluable(), input.coverage(), input.skipped(),
      input.late(), input.clocks(), input.unmatched(), input.harmless(),
    ]
    let topics: [(WordingHeading, [DocumentBlock])] = [
      (.findings, FindingsAppendix(wording).blocks()),
      (.operations, OperationsAppendix(wording).blocks()),
      (.sync, SyncDelay(wording).blocks), (.input, account.flatMap(\.self)),
      (.reproduce, input.reproduce()),
    ]
    parts = topics.filter { !$1.isEmpty }.map { .part(wording.words($0), level: 3, $1) }
  }
}
