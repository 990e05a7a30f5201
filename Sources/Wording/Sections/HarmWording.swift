import Primitives

/// Words the totals of wrong listings.
struct HarmWording: SectionBuilder {
  let wording: Wording

  /// A sentence each on emptied services, stale instances and missing instances, as far as there are any.
  func totals(of harm: Harm) -> [RichText] {
    let (emptiness, missing) = (harm.emptiness, harm.of(.missing))
    // One list of services is enough for the two.
    let isNamed = emptiness.instanceCount == missing.serviceCount
    return [
      emptySentence(emptiness), sentence(on: harm.of(.stale)),
      sentence(on: missing, withServices: !isNamed),
    ].filter { !$0.isEmpty }
  }

  private func emptySentence(_ emptiness: Harm) -> RichText {
    guard !emptiness.isEmpty else { return RichText() }
    let (count, names) = (emptiness.instanceCount, services(of: emptiness))
    let (nodes, time) = (place(of: emptiness), duration(of: emptiness))
    return words(
      count == 1
        ? WordingHarm.wasEmpty(name: names, nodes: nodes, time: time)
        : .wereEmpty(count: count, names: names, nodes: nodes, time: time))
  }

  /// How many instances of one kind were wrong, where and for how long; empty if there are none.
  func sentence(on harm: Harm, withServices: Bool = true) -> RichText {
    guard let first = harm.first else { return RichText() }
    let (count, serviceCount) = (harm.instanceCount, harm.serviceCount)
    if count == 1, first.kind == .stale {
      return words(
        WordingHarm.keptListing(
          name: wording.instanceName(first.subject), nodes: wording.enumeration(harm.nodes),
          time: duration(of: harm)))
    }
    let who: RichText =
      if count == 1 {
        wording.instanceName(first.subject).capitalized
      } else if serviceCount == 1 {
        words(
          WordingHarm.ofService(
            name: wording.subject(first.subject.serviceOnly), share: share(of: harm)))
      } else {
        words(WordingHarm.ofServices(count: serviceCount, share: share(of: harm)))
      }
    let (nodes, time) = (place(of: harm), duration(of: harm))
    let text = words(
      first.kind == .stale
        ? WordingHarm.wereStale(nodes: nodes, time: time, who: who)
        : .wereMissing(nodes: nodes, time: time, who: Counted(who, count)))
    return text + (serviceCount > 1 && withServices ? words.colon + services(of: harm) : "")
      + words.stop
  }

  /// "3 of 12 instances", or "3 instances" if the logs do not show how many there were.
  private func share(of harm: Harm) -> WordingHarm {
    harm.population.map { .share(count: harm.instanceCount, total: $0) }
      ?? .instances(count: harm.instanceCount)
  }

  private func services(of harm: Harm) -> RichText {
    wording.abbreviatedList(
      harm.byService.compactMap(\.first).map { wording.subject($0.subject.serviceOnly) },
      Wording.maxNames,
      separator: words.listComma)
  }

  /// The nodes that were wrong, without claiming that each was wrong about each instance.
  func place(of harm: Harm) -> RichText {
    let (nodes, common, isUniform) = (harm.nodes, harm.commonNodes, harm.isUniform)
    if !isUniform, !common.isEmpty {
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
    let worst = all.max { $0.milliseconds < $1.milliseconds }
    let time = wording.lasting(all.map(\.milliseconds))
    if !harm.isOver { return words(WordingHarm.soFar(time: time)) }
    return worst?.rowCount ?? 1 > 1 ? words(WordingHarm.inAll(time: time)) : time
  }

  /// The mechanism of these rows in words; nil if it is not known.
  func explanation(of harm: Harm) -> RichText? {
    let isV1 = wording.facts.scope.writers.contains(where: \.isV1)
    let nodes =
      harm.isUniform ? wording.enumeration(harm.nodes).message : WordingHarm.someNodes.message
    let text: WordingMechanismCause? =
      switch harm.first?.mechanism ?? .unknown {
      case .oldConnection: .oldConnection
      case .offlineNotReceived:
        isV1 ? .changeNotCopied(nodes: nodes) : .offlineNotReceived(nodes: nodes)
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
      case .unknown: nil
      }
    return text.map { words($0) }
  }
}

extension Incident {
  /// The step against each mechanism of its wrong listings, the worst first.
  var preventions: [Message] {
    harm.byMechanism.compactMap { alike -> WordingAction? in
      switch alike.first?.mechanism ?? .unknown {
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
        .copyFailed, .registrationFailed, .unknown:
        nil
      }
    }.map(\.message).distinct
  }
}
