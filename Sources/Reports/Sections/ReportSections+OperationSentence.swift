import Analysis

// The sentence about one operation: what was asked, and what each node did.
extension ReportSections {
  /// A sentence about an operation and its result, or nil if its kind has no message or its instance is unknown.
  ///
  /// Example: "`10.0.1.21:8080` (`orders`) was taken offline through node3; all nodes followed within 3 s."
  func sentence(_ operation: Report.Operation) -> RichText? {
    let node = operation.requestedAt?.node ?? operation.executedAt?.node
    if operation.isUnnamedFailure {
      var places: [String: RichText] = [
        "node": "\(node ?? "?")", "status": "\(operation.status ?? 0)",
      ]
      // The console page that was open identifies the service.
      let services = Set(operation.candidates.map(\.subject.serviceOnly))
      guard services.count == 1, let service = services.first, service.service != nil else {
        return words(WordingAnswer.unnamedFailure, places)
      }
      places["service"] = subject(service)
      return words(WordingAnswer.unnamedFailureOf, places)
    }
    return request(of: operation).map {
      [$0, result(of: operation)].joined(separator: words.semicolon) + words.stop
    }
  }

  /// A clause that says what was asked and through which node; nil if the kind or the instance is unknown.
  func request(of operation: Report.Operation) -> RichText? {
    let node = operation.requestedAt?.node ?? operation.executedAt?.node
    if operation.via == nil, operation.requestedAt == nil, operation.isOffline {
      let entry: WordingDone = operation.subject.ip == nil ? .oneUnloggedOffline : .unloggedOffline
      return name(operation.subject.short).map { words(entry, ["what": $0]) }
    }
    let isUnnamed =
      operation.kind == .write || operation.kind == .offline && operation.subject.ip == nil
    guard
      let entry = isUnnamed && operation.isOffline
        ? .oneOffline
        : operation.setsZeroWeight ? .zeroWeight : WordingDone(rawValue: operation.kind.rawValue),
      let what = name(operation.subject.short)
    else { return nil }
    // A forwarded request shows neither its original sender nor the node that received it.
    let isCopy =
      operation.requestedAt == nil && operation.executedAt != nil && operation.isByRequest
    var says = words(
      isCopy && entry == .delete ? .removed : entry,
      ["what": what, "node": isCopy ? words(WordingAnswer.anotherNode) : "\(node ?? "?")"])
    // In the answer about the whole cluster, the sender would push out other entries.
    if entry == .offline, !isCopy, report.askedName != nil, let sender = operation.by?.address,
      !sender.isEmpty, let node
    {
      says = words(
        operation.via == .console ? WordingAnswer.offlineInConsole : .offlineBy,
        ["what": what, "node": "\(node)", "sender": "\(sender)"])
      says += words.gap + words(WordingAnswer.accountUnknown)
    }
    return says
  }

  /// A clause that says whether the operation succeeded, and on which nodes.
  func result(of operation: Report.Operation) -> RichText {
    let done = operation.effects.filter { $0.state == .applied }
    if let status = operation.status, status >= 400 {
      let places: [String: RichText] = [
        "status": "\(status)", "nodes": list(done.map(\.node)),
      ]
      return words(done.isEmpty ? WordingAnswer.failed : .failedAndDone, places)
    }
    if operation.hasLag { return resultByNode(of: operation) }
    guard !done.isEmpty else { return RichText() }
    let isEverywhere = operation.effects.allSatisfy { [.applied, .unchanged].contains($0.state) }
    // The logs of a single node do not show what the other nodes did.
    guard isEverywhere, operation.effects.count > 1 else {
      return resultByNode(of: operation)
    }
    let longest = done.map { $0.delayMs?.high ?? .max }.max() ?? .max
    guard longest < 60_000 else { return words(WordingAnswer.followed) }
    return words(WordingAnswer.followedWithin, ["seconds": "\(max(1, (longest + 999) / 1_000))"])
  }

  /// The text for the middle of a sentence; a name at its start keeps its capital letter.
  func clause(_ text: Report.Text) -> RichText {
    var text = text
    let word = text.en.prefix(while: \.isLetter)
    // Names are not translated, so the Chinese text has them too.
    let isName = text.zh.split { !$0.isASCII || !$0.isLetter }.contains(word)
    if !isName { text.en = text.en.prefix(1).lowercased() + text.en.dropFirst() }
    return localized(text)
  }

  /// Clauses naming the nodes that applied the operation, kept listing the instance, or logged nothing.
  private func resultByNode(of operation: Report.Operation) -> RichText {
    let listings = operation.hasLag ? wrongListings(after: operation) : []
    func clause(_ wording: WordingAnswer, _ effects: [Report.NodeEffect]) -> RichText {
      let nodes = abbreviatedList(effects.map(\.node), ReportSections.maxNames)
      let longest =
        effects.compactMap { effect in
          listings.first { $0.node == effect.node }?.milliseconds ?? effect.lag?.milliseconds
        }.max() ?? 0
      let time = Wording.roundedDuration(longest)
      return effects.isEmpty ? RichText() : words(wording, ["nodes": nodes, "time": "\(time)"])
    }
    let lagging = operation.effects.filter { $0.lag?.isCertain == true }
    let others = operation.effects.filter { $0.lag?.isCertain != true }
    let lags = lagging.grouped { "\($0.lag?.isOver == true) \($0.lag?.cause ?? "")" }.map { alike in
      let past: WordingAnswer =
        listings.isEmpty && wasDelayedByPause(alike[0]) ? .appliedLate : .keptListing
      let listed = clause(alike[0].lag?.isOver == true ? past : .stillListing, alike)
      guard let cause = fullReport.nodeProblems.first(where: { $0.id == alike[0].lag?.cause })
      else {
        return listed
      }
      return because(listed, self.clause(cause.title), cause.verdict)
    }
    let servers = Set(report.nodes.filter { !$0.logs.isEmpty }.map(\.id))
    let unknown = others.filter { $0.state == .notEvaluable && servers.contains($0.node) }
    let inferred = inferredNodes(of: operation)
    var clauses = [clause(.someFollowed, others.filter { $0.state == .applied })]
    clauses += [clause(.likelyFollowed, unknown.filter { inferred.contains($0.node) })] + lags
    clauses.append(clause(.notApplied, others.filter { $0.state == .notApplied }))
    clauses.append(clause(.notLogged, unknown.filter { !inferred.contains($0.node) }))
    return clauses.joined(separator: words.semicolon)
  }
}

extension Report.Operation {
  /// True for a successful update to weight 0, which operators use instead of an offline.
  var setsZeroWeight: Bool { kind == .update && weight?.to == 0 && status ?? 200 < 400 }
}
