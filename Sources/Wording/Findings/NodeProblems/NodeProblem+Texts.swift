import Primitives

extension Facts.NodeProblem {
  private var wording: NodeProblemWording? { details.map { NodeProblemWording(details: $0) } }

  /// The texts, which are made on each call; a stored report has its own.
  package var texts: ProblemTexts { wording?.texts ?? ProblemTexts() }
  package var title: Message { texts.title }
  package var text: Message { texts.text }
  package var advice: [Message] { texts.advice }

  /// A shell command that repairs the problem.
  var command: InputText? { wording?.details.resetPeers?.command }

  /// A shell command that tests whether the problem goes on; the advice has it.
  var test: InputText? { wording?.probe?.command }

  /// The title in the present tense.
  var titleAtStart: Message { wording?.filledTemplates.ongoingTitle ?? title }

  /// The first advice for this problem and others of its kind, which affected these nodes.
  func advice(for names: [InputText]) -> Message? {
    guard var wording else { return advice.first }
    wording.names = names
    return wording.texts.advice.first
  }

  /// True if these are only its own node or the two ends of its link, so that its own texts fit.
  func namesAll(_ names: [InputText]) -> Bool {
    names.count <= 1 || names.count == 2 && nodes.count == 2
  }

  /// The title and advice for `count` nodes that had this problem; empty if it has none.
  func texts(forNodes count: Int) -> ProblemTexts {
    if let cause = pod?.cause {
      let title: WordingPod =
        switch cause {
        case .created: .manyReplaced(count: count)
        case .outOfMemory: .manyOutOfMemory(count: count)
        case .exited: .manyExited(count: count)
        case .evicted: .manyEvicted(count: count)
        case .unschedulable, .initializing, .initFailed, .waiting: .manyWaiting(count: count)
        }
      return ProblemTexts(title: title.message, advice: advice)
    }
    guard let wording else { return ProblemTexts() }
    return wording.templates.textsForMany(count: count, port: wording.details.problem.port)
  }

  /// A key that is equal for problems that one title can describe, and empty if there is no such title.
  var sharedTitle: Message { texts(forNodes: 0).title }
}
