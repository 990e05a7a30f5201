import Detectors
import Outputs
import Primitives

// The way from the results of the rules to the facts.
extension FactsCollector {
  /// Adds the operations, findings and node problems that the options select to the facts about the input.
  func withResults(
    _ base: Facts, _ rejected: RejectedInput, examples: [Int: (ref: RecordRef, node: NodeID)],
    _ texts: some EvidenceLoader, reusing snapshot: LiveRun.FindingsSnapshot?
  ) -> Facts {
    let pending = snapshot?.pending ?? analyzer.detectors.operations.pending(analyzer.clusterState)
    let detected = snapshot?.standing ?? analyzer.standing
    let builder = builder(base, rejected)
    builder.selection = Selection(
      since: instant(plan.since), until: instant(plan.until), only: plan.only, skip: plan.skip)
    builder.faults = lines { $0.declaredError != nil }
    builder.examples = examples
    builder.earlierEvidenceCount = finished.evidenceCount
    builder.listsAllCauses = plan.listsAllCauses
    builder.listsTimelyChanges = plan.listsTimelyChanges

    var context = LogAssessment.Context()
    context.threads = plan.threads
    context.cache = analyzer.listingCache
    context.rules = analyzer.detectors.operations.deliveryRules
    context.isDoubtful = hasGuessedTime
    context.comparesNodes = rejected.allowsComparingNodes
    if !rejected.problems.isEmpty { context.isRejected = { !rejected.allows($0) } }
    var results: [OperationResult] = []
    if rejected.allowsComparingNodes {
      results = analyzer.detectors.operations.results(at: analyzer.clusterState)
      if !pending.isEmpty { results += pending }
      builder.statusQuery = plan.status
      builder.askedNames = plan.askedNames
      builder.countsInstances = plan.countsInstances
      builder.answersQuestions = plan.answersQuestions
      context.store = analyzer.finishedListings(calls: detected.compactMap(\.calls))
      context.isAsked = builder.isAsked
      builder.omittedHistoryCount = context.store.leftOut
    }
    if !analyzer.clusterState.hasRoutineLines {
      results = results.map(\.withoutSilence)
      context.isRejected = { $0.restsOnSilence || !rejected.allows($0) }
      context.isDoubtful = { $0.mayBeExcused || hasGuessedTime($0) }
    }
    let standing = detected + evidenceFindings() + clockFindings()
    let assessment = LogAssessment(results, standing: standing, analyzer.clusterState, context)

    guard builder.hidesAnything(of: assessment) else {
      return builder.build(assessment, texts: texts)
    }
    let whole = self.builder(base, rejected).build(assessment, texts: texts)
    return builder.build(assessment, texts: texts, selecting: Diagnosis(whole))
  }

  /// A builder that selects everything, and leaves out what only some outputs need.
  private func builder(_ base: Facts, _ rejected: RejectedInput) -> FactsBuilder {
    let builder = FactsBuilder(cluster: analyzer.clusterState, nodeNames: nodeNames, base: base)
    builder.comparesNodes = rejected.allowsComparingNodes
    builder.search = search
    builder.mayBeOnlyOlder = mayBeOnlyOlder
    builder.retention = analyzer.retention
    builder.listsAllCauses = false
    builder.listsTimelyChanges = false
    builder.pods = plan.pods.map { ($0.outages, $0.readAt, $0.errors) }
    if base.input.hasRecords, rejected.allowsComparingNodes {
      builder.memberViews = analyzer.detectors.memberViews(analyzer.clusterState, names: nodeNames)
    }
    return builder
  }
}
