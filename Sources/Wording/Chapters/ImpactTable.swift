import Primitives

/// The wrong listings of an incident, with a row for each service and kind; what users felt most comes first.
struct ImpactTable: IncidentPart {
  let incident: Incident
  let wording: Wording

  /// The table, whose last rows sum up by kind what is beyond `maxRows`; empty without wrong listings.
  func blocks(maxRows: Int) -> [DocumentBlock] {
    let all = incident.impactsByService
    guard !all.isEmpty else { return [] }
    let shown = all.count > maxRows ? max(1, maxRows - all.grouped(by: \.kind).count) : all.count
    var rows = all.prefix(shown).map { row(of: $0.kind, $0.harm) }
    rows += all.dropFirst(shown).grouped(by: \.kind).map { rest in
      row(of: rest[0].kind, Harm(rest.flatMap(\.harm.rows)))
    }
    var head = [
      words(WordingPage.service), say(.what), say(.instances), words(WordingHeading.nodes),
      say(.longest), say(.subscribers),
    ]
    // The answers of the members show neither times nor pushes.
    if !facts.input.hasRecords { head.removeLast(2) }
    return [.table(Table(head: head, rows: rows.map { Array($0.prefix(head.count)) }))]
  }

  private func row(of kind: HarmKind, _ harm: Harm) -> [RichText] {
    let service =
      harm.serviceCount > 1
      ? say(.others(count: harm.serviceCount)) : wording.subject(harm.rows[0].subject.serviceOnly)
    let what: WordingImpactTable =
      switch kind {
      case .empty: .empty
      case .missing: .missing
      default: harm.hasOnly(.requestFailed) ? .requestFailed : .stale
      }
    let longest = RoundedDuration(atLeastOneSecond: harm.longestMs)
    let mayGrow = !harm.isOver && harm.ongoing.longestMs == harm.longestMs
    return [
      service, say(what), kind == .empty ? "–" : instances(of: harm), nodes(of: harm),
      mayGrow ? say(.soFar(time: longest)) : HarmWording(wording).longest(of: harm),
      subscribers(of: harm),
    ]
  }

  /// The number of instances, out of all if the logs show that, or the addresses of a few.
  private func instances(of harm: Harm) -> RichText {
    let share = harm.population.map { say(.share(count: harm.instanceCount, total: $0)) }
    guard !harm.isWidespread,
      case let addresses = harm.instances.compactMap({ $0[0].subject.address }),
      addresses.count == harm.instanceCount
    else { return share ?? "\(harm.instanceCount)" }
    return wording.codes(addresses)
      + (share.map { words(WordingNote.aside(what: $0)) } ?? RichText())
  }

  /// The nodes, each with its number of instances unless all were wrong about the same ones.
  private func nodes(of harm: Harm) -> RichText {
    if harm.isUniform {
      return HarmWording(wording).areAll(harm.nodes) ? say(.all) : words(NameList(harm.nodes))
    }
    let parts = harm.byNode.map { say(.onNode(count: $0.instanceCount, node: $0.nodes[0])) }
    return wording.abbreviatedList(parts, NodeProblemGroup.manyNodes, separator: words.listComma)
  }

  private func subscribers(of harm: Harm) -> RichText {
    let hosts = harm.subscribers.sorted()
    guard let first = hosts.first else { return say(.noPush) }
    guard hosts.count <= Wording.maxNames || wording.options.hasAppendix else {
      return say(.hosts(count: hosts.count, name: words.code(first)))
    }
    return wording.codes(hosts)
  }

  private func say(_ message: WordingImpactTable) -> RichText { words(message) }
}
