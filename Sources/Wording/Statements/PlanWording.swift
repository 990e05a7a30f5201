import Primitives

/// Words the plan for the cluster, and the decision about one instance.
package struct PlanWording: SectionBuilder {
  /// The subscribers that a text names without `--all`.
  private static let maxSubscribers = 10

  package let wording: Wording

  package init(wording: Wording) { self.wording = wording }

  private var plan: Plan { wording.diagnosis.plan }

  /// The step that an incident's summary has; the decision about one instance replaces one that is about providers.
  func step(for incident: Incident) -> Plan.Step? {
    plan.step(for: incident).flatMap { $0.isAboutProviders && wording.decision != nil ? nil : $0 }
  }

  /// The advice for a step, with its side effects.
  func text(of step: Plan.Step) -> RichText {
    switch step {
    case .stopProviders: say(.stopProviders)
    case .keepProviders(let kept, let persistent):
      say(
        persistent.isEmpty
          ? .keepProviders(names: names(kept)) : .keepPersistent(names: names(persistent)))
    case .takeOffline: say(.takeOffline)
    case .stopNodes(let nodes): text(onStopping: NameList(nodes))
    case .pauseChanges: say(.pauseChanges)
    case .wait: say(.wait)
    case .nothing(let out): say(out.isEmpty ? .nothing : .noneToSpare(out: NameList(out)))
    }
  }

  private func names(_ instances: [Facts.Subject]) -> Counted {
    Counted(wording.firstFew(instances, name: wording.instanceName), instances.count)
  }

  private func text(onStopping nodes: NameList) -> RichText {
    let bug = plan.bugOfStoppedMember
    let stop = say(bug == nil ? .stop(nodes: nodes) : .stopAndRemove(nodes: nodes))
    // A message of `follow` may have room for only the first sentence, so that holds every step.
    let steps = plan.test.map {
      WordingStopgap.stopNodesAfterTest(command: words.code($0.command), node: $0.from, stop: stop)
    }
    var sentences = [say(steps ?? .stopNodes(stop: stop))]
    if let bug {
      sentences.append(say(.stoppedMemberHurts(issue: bug.issue, releases: bug.releases)))
    }
    sentences.append(say(plan.bugOfMovedClients == nil ? .noDeploys : .noDeploysAndCheckOfflines))
    return sentences.joined(separator: words.gap)
  }

  private func say(_ message: WordingStopgap) -> RichText { words(message) }

  // MARK: one instance

  /// The decision, and the applications to check; empty unless the user asked about one instance.
  var decisionLines: [RichText] {
    guard let decision = wording.decision else { return [] }
    guard !decision.subscribers.isEmpty else { return [text(of: decision)] }
    let limit = wording.options.showsAll ? .max : Self.maxSubscribers
    let names = wording.firstFew(decision.subscribers, limit: limit, name: words.code)
    let count = decision.subscribers.count
    return [text(of: decision), words(WordingDecision.subscribers(count: count, names: names))]
  }

  package func text(of decision: StopDecision) -> RichText {
    let address = words.code(decision.address)
    var sentences: [WordingDecision] =
      switch decision.outcome {
      case .unlisted: [.unlisted(address: address)]
      case .gone: [.gone(address: address)]
      case .goneButListed(let names): [.goneButListed(address: address, names: NameList(names))]
      case .stopNow: [.stopNow(address: address)]
      case .keep(let condition, let risk): [keep(address, until: condition), sentence(on: risk)]
      }
    if decision.isUpToCallers {
      sentences.append(facts.consumers.isEmpty ? .addCallersLogs : .checkCallers)
    }
    return sentences.map { words($0) }.joined(separator: words.gap)
  }

  private func keep(_ address: RichText, until condition: StopDecision.Condition) -> WordingDecision
  {
    switch condition {
    case .takenOffline: .keepUntilOffline(address: address)
    case .droppedBy(let names): .keepUntilDropped(address: address, names: NameList(names))
    case .time(let time): .keepUntilTime(address: address, time: clock.roundedUp(time))
    case .confirmed: .keepUntilConfirmed(address: address)
    }
  }

  private func sentence(on risk: StopDecision.Risk) -> WordingDecision {
    switch risk {
    case .untilNoticed: .failsUntilNoticed
    case .untilRepair: .failsUntilRepair
    case .untilRepairIfPersistent: .persistentFailsUntilRepair
    case .oldCopy: .oldCopyReturns
    case .cachedLists: .cachedCallsFail
    case .unknown: .mayFail
    }
  }
}
