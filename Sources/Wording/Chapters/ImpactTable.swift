import Primitives

/// The wrong listings of an incident, with a row for each service.
struct ImpactTable {
  let harm: Harm
  let wording: Wording
  private var words: Localizer { wording.words }

  /// The wrong listings of one service, or the sum of those that have no row of their own.
  private struct Row {
    var name: RichText
    var harm: Harm
    var isSum = false
  }

  private struct Column {
    var heading: any MessageArgument
    /// An empty cell is shown as a dash, and a column with only such cells is left out.
    var cell: (Row) -> RichText
  }

  /// The columns from left to right.
  private var columns: [Column] {
    [
      Column(heading: WordingPage.service) { $0.name },
      Column(heading: WordingImpactTable.affected) { share(of: $0.harm) },
      Column(heading: WordingImpactTable.stale) { listings($0.harm.of(.stale)) },
      Column(heading: WordingImpactTable.missing) { listings($0.harm.of(.missing)) },
      Column(heading: WordingImpactTable.empty) { listings($0.harm.emptiness, saysWho: $0.isSum) },
      Column(heading: WordingImpactTable.subscribers) { subscribers(of: $0.harm) },
    ]
  }

  /// The table, whose last row sums up the services beyond `maxRows`; empty without wrong listings.
  func blocks(maxRows: Int) -> [DocumentBlock] {
    guard !harm.isEmpty else { return [] }
    let rows = rows(limit: maxRows)
    var table = Table(head: [], rows: rows.map { _ in [] })
    for column in columns {
      let cells = rows.map(column.cell)
      guard !cells.allSatisfy(\.isEmpty) else { continue }
      table.head.append(words(column.heading))
      table.rows = zip(table.rows, cells).map { $0 + [$1.isEmpty ? "–" : $1] }
    }
    return [.table(table)]
  }

  private func rows(limit: Int) -> [Row] {
    func row(_ service: Harm) -> Row {
      Row(name: wording.subject(service.rows[0].subject.serviceOnly), harm: service)
    }
    let services = harm.byService
    guard services.count > limit else { return services.map(row) }
    let rest = services.dropFirst(limit - 1)
    let name = words(WordingImpactTable.others(count: rest.count))
    return services.prefix(limit - 1).map(row) + [
      Row(name: name, harm: harm.joining(rest), isSum: true)
    ]
  }

  // MARK: cells

  private func share(of harm: Harm) -> RichText {
    guard let total = harm.population else { return "\(harm.instanceCount)" }
    return words(WordingImpactTable.share(count: harm.instanceCount, total: total))
  }

  /// Which instances were listed wrongly, on which nodes and for how long.
  private func listings(_ harm: Harm, saysWho: Bool = true) -> RichText {
    guard !harm.isEmpty else { return RichText() }
    let nodes = HarmWording(wording).place(of: harm)
    let time = HarmWording(wording).duration(of: harm)
    guard saysWho else { return words(WordingImpactTable.emptyCell(nodes: nodes, time: time)) }
    return words(WordingImpactTable.cell(nodes: nodes, time: time, who: instances(of: harm)))
  }

  /// The addresses of a few instances, or else their number.
  private func instances(of harm: Harm) -> RichText {
    guard !harm.isWidespread,
      case let addresses = harm.instances.compactMap({ $0[0].subject.address }),
      addresses.count == harm.instanceCount
    else { return words(WordingImpactTable.count(count: harm.instanceCount)) }
    return wording.codes(addresses, separator: words.listComma)
  }

  private func subscribers(of harm: Harm) -> RichText {
    let hosts = harm.subscribers.sorted()
    guard let first = hosts.first else {
      return wording.facts.input.hasRecords ? words(WordingImpactTable.noPush) : RichText()
    }
    guard hosts.count <= Wording.maxNames || wording.options.hasAppendix else {
      return words(WordingImpactTable.hosts(count: hosts.count, name: words.code(first)))
    }
    return wording.codes(hosts, separator: words.listComma)
  }
}
