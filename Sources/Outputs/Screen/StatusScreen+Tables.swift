import Primitives

// The tables of nodes and instances.
extension StatusScreen {
  private typealias Row = ClusterStatus.Row
  private typealias Column = (title: RichText, cell: (Row) -> RichText)

  /// Formats a table whose first row is its heading; the names in the first column get at most `nameWidth` cells.
  private func table(_ rows: [[RichText]], nameWidth: Int, _ writer: TextWriter) -> [String] {
    TextColumns.table(
      rows.enumerated().map { index, row in
        var cells = row.map { writer.line(index == 0 ? .strong($0) : $0) }
        cells[0] = TextColumns.clipped(cells[0], to: nameWidth)
        return cells
      })
  }

  /// The first layout that fits the width or, if none does, the last one; its rows are the entries from `first` on.
  private func firstFitting(
    _ layouts: some Sequence<[[RichText]]>, first: Int = 0, of count: Int, _ writer: TextWriter
  ) -> ScreenSection {
    var lines = [""]
    for layout in layouts {
      let whole = table(layout, nameWidth: .max, writer)
      let excess = (whole.map(TextColumns.width).max() ?? 0) - writer.width
      lines = excess > 0 ? table(layout, nameWidth: writer.width / 3, writer) : whole
      if lines.allSatisfy({ TextColumns.width($0) <= writer.width }) { break }
    }
    return ScreenSection(
      heading: "  " + lines[0], count: count, entry: { [lines] in [lines[1 + $0 - first]] })
  }

  // MARK: nodes

  /// The nodes in the order of the report, followed by those that have sent no log.
  func nodeNames(_ context: Context) -> [InputText] {
    let known = wording.facts.nodes.map(\.id)
    return known + connections(context).keys.filter { !known.contains($0) }.sorted()
  }

  private func connections(_ context: Context) -> [InputText: Connection] {
    var connections = context.connections
    for (node, silentSince) in wording.facts.registry?.members ?? [] {
      connections[node] = silentSince.map { .lost(since: $0) } ?? connections[node] ?? .connected
    }
    return connections
  }

  func nodeSection(_ context: Context, _ writer: TextWriter) -> ScreenSection {
    let connections = connections(context)
    let rows = nodeNames(context).map { nodeRow($0, connections[$0], context, width: writer.width) }
    let titles: [WordingScreen] = [.node, .connection, .lastLine, .syncDelay, .copyTime]
    let members = Dictionary(firstOf: wording.facts.members.map { ($0.node, $0) })
    let columns = MemberTable(wording).table == nil ? [] : MemberTable(wording).columns
    let ofMembers =
      [columns.map { words($0.title) }]
      + nodeNames(context).map { name in columns.map { members[name].flatMap($0.cell) ?? "–" } }
    // The last columns are dropped first, and answers have no lines or delays.
    let place =
      wording.facts.areMembersWell && wording.facts.input != .answers ? titles.count : 2
    let cells = zip([titles.map { words($0) }] + rows.map(\.cells), ofMembers).map {
      Array($0.prefix(place)) + $1 + $0.dropFirst(place)
    }
    var section = firstFitting(
      (0...3 + columns.count).lazy.map { count in cells.map { $0.dropLast(count) } },
      of: rows.count, writer)
    section.focus = rows.indices.max { rows[$0].urgency < rows[$1].urgency } ?? 0
    return section
  }

  private func nodeRow(_ name: InputText, _ connection: Connection?, _ context: Context, width: Int)
    -> (cells: [RichText], urgency: Int)
  {
    var lastLine: RichText = "–"
    var isSilent = wording.facts.input != .answers
    if let node = wording.facts.nodes.first(where: { $0.id == name }),
      let logged = node.logs.compactMap(\.span.to).max()
    {
      let time = logged - Int64(node.clock?.appliedMs ?? 0)
      let age = age(of: time, context)
      lastLine = age.isEmpty ? shortTime(time) : age
      isSilent = context.now - time > Self.maxAgeMs
    }
    let delay = delays[name] ?? .unknown
    // The names of pods differ at their ends.
    let cells: [RichText] = [
      "\(words.text(name).clippedInside(to: width / 3))", text(connection),
      .toned(lastLine, isSilent ? .warning : nil), delay.visibility, delay.copies,
    ]
    let isConnected = connection == nil || connection == .connected
    return (cells, (isConnected ? 0 : 4) + (delay.isSlow ? 2 : 0) + (isSilent ? 1 : 0))
  }

  private func text(_ connection: Connection?) -> RichText {
    switch connection {
    case nil: words(WordingScreen.local)
    case .connected: .toned(words(WordingScreen.connected), .shown)
    case .connecting: .toned(words(WordingScreen.connecting), .warning)
    case .catchingUp: .toned(words(WordingScreen.catchingUp), .warning)
    case .lost(let since):
      .toned(words(WordingScreen.lost(time: shortTime(since))), .critical)
    }
  }

  // MARK: instances

  /// Formats only the instances that can be on the same page as `focus`.
  func instanceSection(around focus: Int, maxRows: Int, _ writer: TextWriter) -> ScreenSection {
    let counts = filter.isEmpty ? document.countNotes : []
    guard !instances.isEmpty else {
      let suffix: RichText = counts.isEmpty ? "  " + words(emptyText) : RichText()
      return ScreenSection(
        heading: writer.line(.strong(words(WordingScreen.instances)) + suffix),
        notes: counts.map { writer.line($0) })
    }
    let rows = instances.prefix(focus + maxRows).dropFirst(max(0, focus - maxRows))
    let layouts = instanceLayouts.lazy.map { columns in
      [columns.map(\.title)] + rows.map { row in columns.map { $0.cell(row) } }
    }
    var section = firstFitting(layouts, first: rows.startIndex, of: instances.count, writer)
    if rows.contains(where: { $0.nodes.values.contains(where: \.isInferred) }) {
      section.notes = [writer.line(.toned("* " + words(WordingScreen.inferred), .faint))]
    }
    section.notes += counts.map { writer.line(.toned($0, .faint)) }
    return section
  }

  /// The choices of columns, the widest first.
  private var instanceLayouts: [[Column]] {
    let all = document.columns(for: instances)
    let (names, rest) = (all.prefix(2), all.dropFirst(2 + document.status.nodes.count))
    let summary: [Column] = [(words(WordingScreen.states), states)]
    // Consumers may be the only ones that disagree, so their column outlasts those of the nodes.
    let consumers = rest.prefix(instances.contains { !$0.consumers.isEmpty } ? 1 : 0)
    let merged = Array(names) + summary
    return [all, Array(all.dropLast(rest.count) + consumers), merged + consumers, merged]
  }

  /// The states of all nodes in one cell, the rarest first: `ONLINE: node3 · offline: 6 nodes`.
  private func states(_ row: Row) -> RichText {
    document.status.nodes.grouped { document.state(of: row, on: $0).plainText }
      .sorted { $0.count < $1.count }
      .map { nodes in
        let names =
          nodes.count > 2
          ? words(WordingScreen.nodeCount(count: nodes.count)) : wording.list(nodes)
        return document.state(of: row, on: nodes[0]) + words.colon + names
      }.joined(separator: " · ")
  }
}
