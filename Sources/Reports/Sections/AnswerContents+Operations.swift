internal import Analysis

// The sentence about one operation: what was asked, and what each node did.
extension AnswerContents {
  func entry(_ operation: Report.Operation, _ weight: Entry.Weight) -> Entry? {
    guard let says = sentence(operation) else { return nil }
    let at = operation.began
    return Entry(
      at: at ?? 0, time: time(at), lines: [says], weight: weight, evidence: operation.evidence)
  }

  /// "`10.0.1.21:8080` (`orders`) was taken offline through node3; all nodes followed within 3 s."; nil for a kind that has no
  /// words here, or an instance that no line names.
  func sentence(_ operation: Report.Operation) -> Phrase? {
    let node = operation.requestedAt?.node ?? operation.executedAt?.node
    if operation.isUnnamedFailure {
      var places: [String: Phrase] = [
        "node": "\(node ?? "?")", "status": "\(operation.status ?? 0)",
      ]
      // Of the page that was open the service is known.
      let services = Set(operation.candidates.map(\.subject.ofService))
      guard services.count == 1, let service = services.first, service.service != nil else {
        return words(WordingAnswer.unnamedFailure, places)
      }
      places["service"] = sections.subject(service)
      return words(WordingAnswer.unnamedFailureOf, places)
    }
    let isUnnamed = operation.kind == "write"
    guard
      let entry = isUnnamed && operation.hasLag
        ? .oneOffline : WordingDone(rawValue: operation.kind),
      let what = sections.name(operation.subject.short)
    else { return nil }
    // A copy that another node forwarded does not say who asked, nor whom.
    let isCopy =
      operation.requestedAt == nil && operation.executedAt != nil && operation.isByRequest
    let says = words(
      isCopy && entry == .delete ? .removed : entry,
      ["what": what, "node": isCopy ? words(WordingAnswer.anotherNode) : "\(node ?? "?")"])
    return [says, result(of: operation)].joined(separator: words.semicolon) + words.stop
  }

  /// Whether it worked, and where.
  private func result(of operation: Report.Operation) -> Phrase {
    let done = operation.effects.filter { $0.state == "applied" }
    if let status = operation.status, status >= 400 {
      let places: [String: Phrase] = [
        "status": "\(status)", "nodes": sections.list(done.map(\.node)),
      ]
      return words(done.isEmpty ? WordingAnswer.failed : .failedAndDone, places)
    }
    if operation.hasLag { return resultByNode(of: operation) }
    guard !done.isEmpty else { return Phrase() }
    let isEverywhere = operation.effects.allSatisfy { ["applied", "unchanged"].contains($0.state) }
    // Of one node nobody knows what the others did.
    guard isEverywhere, operation.effects.count > 1 else {
      return resultByNode(of: operation)
    }
    let longest = done.map { $0.delayMs?.high ?? .max }.max() ?? .max
    guard longest < 60_000 else { return words(WordingAnswer.followed) }
    return words(WordingAnswer.followedWithin, ["seconds": "\(max(1, (longest + 999) / 1_000))"])
  }

  /// Which nodes applied it, which kept listing the instance, and whose logs do not say.
  private func resultByNode(of operation: Report.Operation) -> Phrase {
    func clause(_ wording: WordingAnswer, _ effects: [Report.Effect]) -> Phrase {
      let nodes = sections.some(effects.map(\.node), AnswerContents.named)
      let longest = effects.compactMap(\.lag?.milliseconds).max() ?? 0
      let time = Wording.roundedDuration(longest)
      return effects.isEmpty ? Phrase() : words(wording, ["nodes": nodes, "time": "\(time)"])
    }
    let lagging = operation.effects.filter { $0.lag?.isCertain == true }
    let others = operation.effects.filter { $0.lag?.isCertain != true }
    let lags = lagging.grouped { "\($0.lag?.isOver == true) \($0.lag?.cause ?? "")" }.map { alike in
      let listed = clause(alike[0].lag?.isOver == true ? .keptListing : .stillListing, alike)
      guard let cause = report.disturbances.first(where: { $0.id == alike[0].lag?.cause }) else {
        return listed
      }
      var title = cause.title
      // A node's name keeps its capital letter in the middle of a sentence.
      if !report.nodes.contains(where: { title.en.hasPrefix($0.id) }) {
        title.en = title.en.prefix(1).lowercased() + title.en.dropFirst()
      }
      return words(WordingAnswer.because, ["what": listed, "cause": sections.say(title)])
    }
    let servers = Set(report.nodes.filter { !$0.logs.isEmpty }.map(\.id))
    let unknown = others.filter { $0.state == "not-evaluable" && servers.contains($0.node) }
    var clauses = [clause(.someFollowed, others.filter { $0.state == "applied" })] + lags
    clauses.append(clause(.notApplied, others.filter { $0.state == "not-applied" }))
    clauses.append(clause(.notLogged, unknown))
    return clauses.joined(separator: words.semicolon)
  }
}

extension Report.Operation {
  /// Whether it failed and no line says what it was about: who asked for it knows.
  var isUnnamedFailure: Bool { kind == "write" && subject.ip == nil && status ?? 0 >= 400 }

  /// True if a node kept listing the instance for longer than usual, or may have.
  var hasLag: Bool { effects.contains { $0.lag != nil } }

  /// Whether somebody asked for it, and was not refused.
  var isAsked: Bool {
    ["offline", "online", "delete", "deregister"].contains(kind) && status ?? 200 < 400
  }

  /// Whether a request over HTTP did it.
  fileprivate var isByRequest: Bool { via != "grpc" && kind != "expire" }

  /// When it was carried out, or asked for.
  var began: Int64? {
    let moment = executedAt ?? requestedAt
    return moment?.interval.from ?? moment?.interval.to
  }
}
