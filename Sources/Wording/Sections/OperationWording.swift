import Primitives

/// Words one operation: what was asked, and what each node did.
struct OperationWording: SectionBuilder {
  let wording: Wording

  /// Describes an operation and the nodes involved.
  ///
  /// Example: "Offline of `10.0.1.21:8080` (`orders`), received by node2, executed by node1, through the console".
  func describe(_ operation: Facts.Operation) -> RichText {
    let asked = operation.requestedAt?.node
    let executed = operation.executedAt?.node
    let (kind, what) = (
      operation.kind, wording.name(operation.subject) ?? words(WordingNote.someInstance)
    )
    let entry: WordingNote =
      switch (asked, executed) {
      case (let asked?, let executed?) where asked != executed:
        .operationBoth(asked: asked, executed: executed, kind: kind, what: what)
      case (let asked?, nil): .operationAsked(asked: asked, kind: kind, what: what)
      case (_, let executed?): .operationExecuted(executed: executed, kind: kind, what: what)
      case (nil, nil): .operationUnplaced(kind: kind, what: what)
      }
    if operation.kind == .write, wording.name(operation.subject) == nil, let asked {
      let isConsole = operation.via == .console
      return words(
        isConsole ? WordingReport.unknownClick(node: asked) : .unknownRequest(node: asked))
    }
    var text = words(entry)
    if let via = operation.via {
      text +=
        words.comma + words(WordingNote.via(way: via))
    }
    if let weight = weight(of: operation) { text += words.colon + weight }
    return text.capitalized
  }

  /// Describes a weight change as "weight 1.0 → 0.1"; nil if the operation set no weight.
  func weight(of operation: Facts.Operation) -> RichText? {
    operation.weight.map { weight in
      let to = RichText(own: "\(weight.to)")
      guard let from = weight.from else { return words(WordingNote.weightSet(to: to)) }
      return words(WordingNote.weightChanged(from: RichText(own: "\(from)"), to: to))
    }
  }

  /// The effect's delay, such as "within 0.6 s" or "after 1.0 … 1.6 s", or its time if the delay is unknown.
  func duration(_ effect: Facts.NodeEffect) -> RichText {
    guard let delay = effect.delayMs else {
      return effect.interval.map { wording.interval($0) } ?? RichText()
    }
    let high = RoundedDuration.signedSeconds(max(0, delay.high)).dropFirst()
    guard delay.low > 0 else {
      return words(WordingNote.within(seconds: RichText(own: String(high))))
    }
    let low = RoundedDuration.signedSeconds(delay.low).dropFirst()
    let seconds = low == high ? String(low) : "\(low) … \(high)"
    return words(WordingNote.after(seconds: RichText(own: seconds)))
  }

  /// A sentence about an operation and its result, or nil if its kind has no message or its instance is unknown.
  ///
  /// Example: "`10.0.1.21:8080` (`orders`) was taken offline through node3; all nodes followed within 3 s."
  func sentence(_ operation: Facts.Operation) -> RichText? {
    let node = operation.requestedAt?.node ?? operation.executedAt?.node
    if operation.isUnnamedFailure {
      let status = operation.status ?? 0
      // The console page that was open identifies the service.
      let services = Set(operation.candidates.map(\.subject.serviceOnly))
      guard services.count == 1, let service = services.first, service.service != nil else {
        return words(WordingAnswer.unnamedFailure(node: node ?? "?", status: status))
      }
      return words(
        WordingAnswer.unnamedFailureOf(
          node: node ?? "?", service: wording.subject(service), status: status)
      )
    }
    return request(of: operation).map {
      [$0, result(of: operation)].joined(separator: words.semicolon) + words.stop
    }
  }

  /// A clause that says what was asked and through which node; nil if the kind or the instance is unknown.
  func request(of operation: Facts.Operation) -> RichText? {
    let node = operation.requestedAt?.node ?? operation.executedAt?.node
    if operation.via == nil, operation.requestedAt == nil, operation.isOffline {
      let entry: WordingDone = operation.subject.ip == nil ? .oneUnloggedOffline : .unloggedOffline
      return wording.name(operation.subject.short).map {
        words(entry.message(node: node ?? "?", what: $0))
      }
    }
    let isUnnamed =
      operation.kind == .write || operation.kind == .offline && operation.subject.ip == nil
    guard
      let entry = isUnnamed && operation.isOffline
        ? .oneOffline
        : operation.setsZeroWeight ? .zeroWeight : WordingDone(rawValue: operation.kind.rawValue),
      let what = wording.name(operation.subject.short)
    else { return nil }
    // A forwarded request shows neither its original sender nor the node that received it.
    let isCopy =
      operation.requestedAt == nil && operation.executedAt != nil && operation.isByRequest
    let receiver = isCopy ? WordingAnswer.anotherNode.message : Message(node ?? "?")
    let done = isCopy && entry == .delete ? .removed : entry
    var says = words(done.message(node: receiver, what: what))
    // In the answer about the whole cluster, the sender would push out other entries.
    if entry == .offline, !isCopy, facts.askedName != nil, let sender = operation.by?.address,
      !sender.isEmpty, let node
    {
      says = words(
        operation.via == .console
          ? WordingAnswer.offlineInConsole(node: node, sender: sender, what: what)
          : .offlineBy(node: node, sender: sender, what: what))
      says += words.gap + words(WordingAnswer.accountUnknown)
    }
    return says
  }

  /// A clause that says whether the operation succeeded, and on which nodes.
  func result(of operation: Facts.Operation) -> RichText {
    let done = operation.effects.filter { $0.state == .applied }
    if let status = operation.status, status >= 400 {
      if done.isEmpty { return words(WordingAnswer.failed(status: status)) }
      return words(
        WordingAnswer.failedAndDone(nodes: wording.list(done.map(\.node)), status: status))
    }
    if operation.hasLag { return resultByNode(of: operation) }
    guard !done.isEmpty else { return RichText() }
    let isEverywhere = operation.effects.allSatisfy { [.applied, .unchanged].contains($0.state) }
    // The logs of a single node do not show what the other nodes did.
    guard isEverywhere, operation.effects.count > 1 else {
      return resultByNode(of: operation)
    }
    let longest = done.map { $0.delayMs?.high ?? .max }.max() ?? .max
    guard longest < CivilCalendar.minute else { return words(WordingAnswer.followed) }
    return words(WordingAnswer.followedWithin(seconds: max(1, (longest + 999) / 1_000)))
  }

  /// Clauses naming the nodes that applied the operation, kept listing the instance, or logged nothing.
  private func resultByNode(of operation: Facts.Operation) -> RichText {
    let listings = operation.hasLag ? wording.wrongListings(after: operation) : []
    func clause(_ effects: [Facts.NodeEffect], _ sentence: (RichText) -> WordingAnswer) -> RichText
    {
      effects.isEmpty
        ? ""
        : words(sentence(wording.abbreviatedList(effects.map(\.node), Wording.maxNames)))
    }
    let lagging = operation.effects.filter { $0.lag?.isCertain == true }
    let others = operation.effects.filter { $0.lag?.isCertain != true }
    func listing(_ effect: Facts.NodeEffect) -> ListedTime? {
      listings.first { $0.node == effect.node }
    }
    let lags = lagging.grouped { [listing($0)?.isOver.description, $0.lag?.cause] }.map { alike in
      let own = alike.compactMap(listing)
      let listed = clause(alike) {
        // A node that stood still, or that had hidden the instance before, gave it to nobody.
        guard let first = own.first else {
          let delay = RoundedDuration(
            alike.compactMap(\.lag?.milliseconds).max() ?? 0, wholeSeconds: true)
          return alike[0].state == .applied
            ? .appliedLate(nodes: $0, time: delay) : .notApplied(nodes: $0)
        }
        let time = wording.duration(of: own)
        return first.isOver
          ? .keptListing(nodes: $0, time: time) : .stillListing(nodes: $0, time: time)
      }
      guard
        let cause = wording.allFacts.nodeProblems.first(where: { $0.id == alike[0].lag?.cause })
      else {
        return listed
      }
      return wording.because(listed, words.clause(cause.title), cause.verdictOfSentence())
    }
    let servers = Set(facts.nodes.filter { !$0.logs.isEmpty }.map(\.id))
    let unknown = others.filter { $0.state == .notEvaluable && servers.contains($0.node) }
    let inferred = facts.inferredNodes(of: operation)
    var clauses = [clause(others.filter { $0.state == .applied }, WordingAnswer.someFollowed)]
    clauses +=
      [clause(unknown.filter { inferred.contains($0.node) }, WordingAnswer.likelyFollowed)] + lags
    clauses.append(clause(others.filter { $0.state == .notApplied }, WordingAnswer.notApplied))
    clauses.append(clause(unknown.filter { !inferred.contains($0.node) }, WordingAnswer.notLogged))
    return clauses.joined(separator: words.semicolon)
  }
}
