import Primitives

/// Words one operation: what was asked, and what each node did.
struct OperationWording: SectionBuilder {
  let wording: Wording

  /// Describes an operation and the nodes involved.
  ///
  /// Example: "Offline of `10.0.1.21:8080` (`orders`), received by node2, executed by node1, through the console".
  func describe(_ operation: Facts.Operation) -> RichText {
    let asked = operation.requestedAt?.node
    if operation.kind == .write, wording.name(operation.subject) == nil, let asked {
      let isConsole = operation.via == .console
      return words(
        isConsole ? WordingReport.unknownClick(node: asked) : .unknownRequest(node: asked))
    }
    let kind = operation.kind
    let what = target(of: operation)
    let entry: WordingNote =
      switch (asked, operation.executedAt?.node) {
      case (let asked?, let executed?) where asked != executed:
        .operationBoth(asked: asked, executed: executed, kind: kind, what: what)
      case (let asked?, nil): .operationAsked(asked: asked, kind: kind, what: what)
      case (_, let executed?): .operationExecuted(executed: executed, kind: kind, what: what)
      case (nil, nil): .operationUnplaced(kind: kind, what: what)
      }
    var text = words(entry)
    if let via = operation.via {
      text += words.comma + words(WordingNote.via(way: WordingChannel(via)))
    }
    if let weight = weight(of: operation) { text += words.colon + weight }
    return text.capitalized
  }

  /// The name of the instance, or "an instance".
  func target(of operation: Facts.Operation) -> RichText {
    wording.name(operation.subject) ?? words(WordingNote.someInstance)
  }

  /// Describes a weight change as "weight 1.0 → 0.1"; nil if the operation set no weight.
  func weight(of operation: Facts.Operation) -> RichText? {
    guard let weight = operation.weight else { return nil }
    let to = RichText(own: "\(weight.to)")
    guard let from = weight.from else { return words(WordingNote.weightSet(to: to)) }
    return words(WordingNote.weightChanged(from: RichText(own: "\(from)"), to: to))
  }

  /// The effect's delay, such as "within 0.6 s" or "after 1.0 … 1.6 s", or its time if the delay is unknown.
  func duration(_ delivery: Facts.Delivery) -> RichText {
    guard let least = delivery.leastMs, let most = delivery.mostMs else {
      return delivery.interval.map { wording.interval($0) } ?? RichText()
    }
    let high = RoundedDuration.signedSeconds(Int(max(0, most))).dropFirst()
    guard least > 0 else {
      return words(WordingNote.within(seconds: RichText(own: String(high))))
    }
    let low = RoundedDuration.signedSeconds(Int(least)).dropFirst()
    let seconds = low == high ? String(low) : "\(low) … \(high)"
    return words(WordingNote.after(seconds: RichText(own: seconds)))
  }

  /// A sentence about an operation and its result, or nil if its kind has no message or its instance is unknown.
  ///
  /// Example: "`10.0.1.21:8080` (`orders`) was taken offline through node3; all nodes followed within 3 s."
  func sentence(_ operation: Facts.Operation) -> RichText? {
    guard operation.isUnnamedFailure, let status = operation.status else {
      guard let request = request(of: operation) else { return nil }
      return [request, result(of: operation)].joined(separator: words.semicolon) + words.stop
    }
    let node = operation.firstNodeName
    // The console page that was open identifies the service.
    let services = Set(operation.candidates.map(\.subject.serviceOnly))
    guard services.count == 1, let service = services.first, service.service != nil else {
      return words(WordingAnswer.unnamedFailure(node: node, status: status))
    }
    let name = wording.subject(service)
    return words(WordingAnswer.unnamedFailureOf(node: node, service: name, status: status))
  }

  /// A clause that says what was asked and through which node; nil if the kind or the instance is unknown.
  func request(of operation: Facts.Operation) -> RichText? {
    guard let what = wording.name(operation.subject.short) else { return nil }
    let node = operation.firstNodeName
    if operation.via == nil, operation.requestedAt == nil, operation.isOffline {
      let entry: WordingDone = operation.subject.ip == nil ? .oneUnloggedOffline : .unloggedOffline
      return words(entry.message(node: node, what: what))
    }
    guard let entry = action(of: operation) else { return nil }
    // A forwarded request shows neither its original sender nor the node that received it.
    if operation.requestedAt == nil, operation.executedAt != nil, operation.isByRequest {
      let done = entry == .delete ? .removed : entry
      return words(done.message(node: WordingAnswer.anotherNode, what: what))
    }
    // In the answer about the whole cluster, the sender would push out other entries.
    guard entry == .offline, facts.askedName != nil, operation.firstSeen != nil,
      let sender = operation.by?.address, !sender.isEmpty
    else { return words(entry.message(node: node, what: what)) }
    let says: WordingAnswer =
      operation.via == .console
      ? .offlineInConsole(node: node, sender: sender, what: what)
      : .offlineBy(node: node, sender: sender, what: what)
    return words(says) + words.gap + words(WordingAnswer.accountUnknown)
  }

  private func action(of operation: Facts.Operation) -> WordingDone? {
    let isUnnamed = operation.kind == .write || operation.subject.ip == nil
    if operation.isOffline, isUnnamed { return .oneOffline }
    return operation.setsZeroWeight ? .zeroWeight : WordingDone(rawValue: operation.kind.rawValue)
  }

  /// A clause that says whether the operation succeeded, and on which nodes.
  func result(of operation: Facts.Operation) -> RichText {
    let done = operation.deliveries.filter { $0.state == .applied }
    if operation.isRejected, let status = operation.status {
      if done.isEmpty { return words(WordingAnswer.failed(status: status)) }
      let nodes = wording.list(done.map(\.node))
      return words(WordingAnswer.failedAndDone(nodes: nodes, status: status))
    }
    if operation.isOverdue { return resultByNode(of: operation) }
    guard !done.isEmpty else { return RichText() }
    let isEverywhere = operation.deliveries.allSatisfy {
      [.applied, .unchanged].contains($0.state)
    }
    // The logs of some nodes do not show what the others did.
    guard isEverywhere, operation.deliveries.count > 1, facts.hasAllMembers else {
      return resultByNode(of: operation)
    }
    let delays = done.compactMap(\.mostMs)
    guard delays.count == done.count, let longest = delays.max(), longest < CivilCalendar.minute
    else { return words(WordingAnswer.followed) }
    return words(WordingAnswer.followedWithin(seconds: max(1, (longest + 999) / 1_000)))
  }

  /// Clauses naming the nodes that applied the operation, kept listing the instance, or logged nothing.
  private func resultByNode(of operation: Facts.Operation) -> RichText {
    let others = operation.deliveries.filter { !$0.isCertainlyOverdue }
    let servers = Set(facts.nodes.filter { !$0.logs.isEmpty }.map(\.id))
    let unknown = others.filter { $0.state == .notEvaluable && servers.contains($0.node) }
    let inferred = operation.inferredNodes(in: facts)
    var clauses = [
      clause(others.filter { $0.state == .applied }, WordingAnswer.someFollowed),
      clause(unknown.filter { inferred.contains($0.node) }, WordingAnswer.likelyFollowed),
    ]
    clauses += lagClauses(of: operation)
    clauses.append(clause(others.filter { $0.state == .notApplied }, WordingAnswer.notApplied))
    clauses.append(clause(unknown.filter { !inferred.contains($0.node) }, WordingAnswer.notLogged))
    return clauses.joined(separator: words.semicolon)
  }

  /// A clause for each group of nodes that certainly lagged in the same way, with the node problem that explains it.
  private func lagClauses(of operation: Facts.Operation) -> [RichText] {
    let listings = wording.wrongListings(after: operation)
    func listing(_ delivery: Facts.Delivery) -> ListedTime? {
      listings.first { $0.node == delivery.node }
    }
    let lagging = operation.deliveries.filter(\.isCertainlyOverdue)
    return lagging.grouped { [listing($0)?.isOver.description, $0.cause] }.map { alike in
      let own = alike.compactMap(listing)
      let listed = clause(alike) { nodes in
        if let first = own.first {
          let time = wording.duration(of: own)
          return first.isOver
            ? .keptListing(nodes: nodes, time: time) : .stillListing(nodes: nodes, time: time)
        }
        // A node that stood still, or that had hidden the instance before, gave it to nobody.
        guard alike[0].end == .arrived else { return .notApplied(nodes: nodes) }
        return .appliedLate(
          nodes: nodes, time: RoundedDuration(alike.longestMs, wholeSeconds: true))
      }
      let cause = wording.allFacts.nodeProblems.first { $0.id == alike[0].cause }
      guard let cause else { return listed }
      return wording.because(listed, words.clause(cause.title), cause.verdictOfSentence())
    }
  }

  /// The clause about the nodes of these effects; empty if there are none.
  private func clause(_ deliveries: [Facts.Delivery], _ says: (RichText) -> WordingAnswer)
    -> RichText
  {
    deliveries.isEmpty ? "" : words(says(wording.firstFew(deliveries) { words($0.node) }))
  }
}

extension Facts.Operation {
  /// Where the request was received or, if no log shows that, executed.
  var firstSeen: Facts.NodeInterval? { requestedAt ?? executedAt }

  fileprivate var firstNodeName: InputText { firstSeen?.node ?? "?" }
}
