import Primitives

/// The wrong listings of an incident, with a row for each service.
struct ImpactTable {
  let harm: Harm
  let wording: Wording
  private var words: Localizer { wording.words }

  /// The table, whose last row sums up the services beyond `maxRows`; empty without wrong listings.
  func blocks(maxRows: Int) -> [DocumentBlock] {
    guard !harm.isEmpty else { return [] }
    let services = harm.byService
    let named = services.prefix(services.count > maxRows ? maxRows - 1 : maxRows)
    var rows = named.map { [wording.subject($0.rows[0].subject.serviceOnly)] + cells(of: $0) }
    if case let rest = services[named.endIndex...], !rest.isEmpty {
      rows.append(
        [words(WordingImpactTable.others(count: rest.count))]
          + cells(of: harm.joining(rest), isSum: true))
    }
    let titles: [WordingImpactTable] = [.affected, .stale, .missing, .empty, .subscribers]
    let head = [words(WordingPage.service)] + titles.map { words($0) }
    let used = head.indices.filter { column in rows.contains { !$0[column].isEmpty } }
    return [
      .table(
        Table(
          head: used.map { head[$0] },
          rows: rows.map { row in used.map { row[$0].isEmpty ? "–" : row[$0] } }))
    ]
  }

  private func cells(of harm: Harm, isSum: Bool = false) -> [RichText] {
    let count = harm.instanceCount
    return [
      harm.population.map { words(WordingImpactTable.share(count: count, total: $0)) }
        ?? "\(count)",
      cell(harm.of(.stale)), cell(harm.of(.missing)), cell(harm.emptiness, isCounted: isSum),
      subscribers(of: harm),
    ]
  }

  private func cell(_ harm: Harm, isCounted: Bool = true) -> RichText {
    guard !harm.isEmpty else { return RichText() }
    let (nodes, time) = (
      HarmWording(wording).place(of: harm), HarmWording(wording).duration(of: harm)
    )
    guard isCounted else { return words(WordingImpactTable.emptyCell(nodes: nodes, time: time)) }
    let addresses = harm.isWidespread ? [] : harm.instances.compactMap { $0[0].subject.address }
    let isNamed = addresses.count == harm.instanceCount
    let who =
      isNamed
      ? wording.codes(addresses, separator: words.listComma)
      : words(WordingImpactTable.count(count: harm.instanceCount))
    return words(WordingImpactTable.cell(nodes: nodes, time: time, who: who))
  }

  private func subscribers(of harm: Harm) -> RichText {
    let hosts = harm.subscribers.sorted()
    guard let first = hosts.first else {
      return wording.facts.input.hasRecords ? words(WordingImpactTable.noPush) : RichText()
    }
    return hosts.count <= Wording.maxNames || wording.options.hasAppendix
      ? wording.codes(hosts, separator: words.listComma)
      : words(WordingImpactTable.hosts(count: hosts.count, name: words.code(first)))
  }
}
