import Primitives

/// Words the totals of wrong listings.
struct HarmWording: SectionBuilder {
  let wording: Wording

  /// A sentence each on emptied services, stale instances and missing instances, as far as there are any.
  func totals(of harm: Harm) -> [RichText] {
    let emptiness = harm.emptiness
    let missing = harm.of(.missing)
    // One list of services is enough for the two.
    let isNamed = emptiness.instanceCount == missing.serviceCount
    return [
      emptySentence(emptiness), sentence(on: harm.of(.stale)),
      sentence(on: missing, withServices: !isNamed),
    ].filter { !$0.isEmpty }
  }

  private func emptySentence(_ emptiness: Harm) -> RichText {
    guard !emptiness.isEmpty else { return RichText() }
    let count = emptiness.instanceCount
    let names = services(of: emptiness)
    let nodes = place(of: emptiness)
    let time = duration(of: emptiness)
    if count == 1 { return words(WordingHarm.wasEmpty(name: names, nodes: nodes, time: time)) }
    return words(WordingHarm.wereEmpty(count: count, names: names, nodes: nodes, time: time))
  }

  /// How many instances of one kind were wrong, where and for how long; empty if there are none.
  func sentence(on harm: Harm, withServices: Bool = true) -> RichText {
    guard let first = harm.first else { return RichText() }
    let time = duration(of: harm)
    if harm.instanceCount == 1, first.kind == .stale {
      let name = wording.instanceName(first.subject)
      let nodes = wording.enumeration(harm.nodes)
      return words(WordingHarm.keptListing(name: name, nodes: nodes, time: time))
    }
    let who = instances(of: harm, like: first.subject)
    let nodes = place(of: harm)
    let text = words(
      first.kind == .stale
        ? WordingHarm.wereStale(nodes: nodes, time: time, who: who)
        : .wereMissing(nodes: nodes, time: time, who: Counted(who, harm.instanceCount)))
    guard harm.serviceCount > 1, withServices else { return text + words.stop }
    return text + words.colon + services(of: harm) + words.stop
  }

  /// The only instance, or "3 of 12 instances" and their services; without the 12 if the logs do not show it.
  private func instances(of harm: Harm, like first: Facts.Subject) -> RichText {
    let count = harm.instanceCount
    if count == 1 { return wording.instanceName(first).capitalized }
    let share: WordingHarm =
      harm.population.map { .share(count: count, total: $0) } ?? .instances(count: count)
    if harm.serviceCount != 1 {
      return words(WordingHarm.ofServices(count: harm.serviceCount, share: share))
    }
    return words(WordingHarm.ofService(name: wording.subject(first.serviceOnly), share: share))
  }

  private func services(of harm: Harm) -> RichText {
    wording.firstFew(harm.byService.compactMap(\.first)) { wording.subject($0.subject.serviceOnly) }
  }

  /// The nodes that were wrong, without claiming that each was wrong about each instance.
  func place(of harm: Harm) -> RichText {
    let nodes = harm.nodes
    let isUniform = harm.isUniform
    if !isUniform, case let common = harm.commonNodes, !common.isEmpty {
      return words(WordingHarm.onAtLeast(nodes: wording.enumeration(common)))
    }
    if nodes.count > 2, nodes.count == facts.nodes.count, facts.unreadMemberCount == 0 {
      return words(isUniform ? WordingHarm.onAllNodes : .onSomeNodes)
    }
    let names = wording.enumeration(nodes)
    return words(isUniform ? WordingHarm.onNodes(nodes: names) : .onSomeOf(nodes: names))
  }

  /// The longest time for which one node was wrong about one instance.
  func duration(of harm: Harm) -> RichText {
    let all = harm.times
    let time = wording.lasting(all.map(\.milliseconds))
    guard harm.isOver else { return words(WordingHarm.soFar(time: time)) }
    guard let worst = all.max(by: { $0.milliseconds < $1.milliseconds }), worst.rowCount > 1
    else { return time }
    return words(WordingHarm.inAll(time: time))
  }

  /// The mechanism of these rows in words; nil if it is not known.
  func explanation(of harm: Harm) -> RichText? {
    let nodes =
      harm.isUniform ? wording.enumeration(harm.nodes).message : WordingHarm.someNodes.message
    let text: WordingMechanismCause? =
      switch harm.first?.mechanism {
      case .oldConnection: .oldConnection
      case .offlineNotReceived where facts.scope.writers.contains(where: \.isV1):
        .changeNotCopied(nodes: nodes)
      case .offlineNotReceived: .offlineNotReceived(nodes: nodes)
      case .removalNotReceived: .removalNotReceived(nodes: nodes)
      case .registrationNotReceived: .registrationNotReceived(nodes: nodes)
      case .cameBack: .cameBack
      case .requestFailed: .requestFailed
      case .droppedWhileAlive: .droppedWhileAlive
      case .notLoaded: .notLoaded(nodes: nodes)
      case .oldStore: .oldStore(nodes: nodes)
      case .deadConnection: .deadConnection
      case .copyFailed: .copyFailed
      case .registrationFailed: .registrationFailed
      case .unknown, nil: nil
      }
    return text.map { words($0) }
  }
}

extension Incident {
  /// The step against each mechanism of its wrong listings, the worst first.
  var preventions: [Message] {
    harm.byMechanism.compactMap { alike -> WordingAction? in
      switch alike.first?.mechanism {
      case .oldConnection: .waitForOldConnections
      case .offlineNotReceived, .removalNotReceived: .confirmOffline
      case .notLoaded: .waitForLoad
      case .oldStore: .keepData
      case .droppedWhileAlive where mainProblem?.kind == .clientsCut: .alertOnConnections
      case .droppedWhileAlive where mainProblem?.kind == .down: .allAddresses
      case .droppedWhileAlive where nodeProblems.isEmpty && harm.isWidespread: .readVerifications
      case .requestFailed where !nodeProblems.isEmpty: .retryOffline
      // The finding of such a request, or the node problem, has the better step.
      case .cameBack, .requestFailed, .droppedWhileAlive, .registrationNotReceived, .deadConnection,
        .copyFailed, .registrationFailed, .unknown, nil:
        nil
      }
    }.map(\.message).distinct
  }
}
