import Primitives

// The tables of nodes and instances.
extension StatusScreen {
  private typealias Row = ClusterStatus.Row
  private typealias Column = (title: RichText, cell: (Row) -> RichText)

  /// The first layout that fits the width or, if none does, the last one; its rows are the entries from `first` on.
  private func firstFitting(
    _ layouts: some Sequence<[[RichText]]>, for list: List, first: Int = 0, of count: Int,
    _ writer: TextWriter
  ) -> ScreenSection {
    var lines = [""]
    search: for layout in layouts {
      let cells = [layout[0].map(RichText.strong)] + layout.dropFirst()
      let texts = cells.map { $0.map { writer.line($0) } }
      // The names in the first column are shortened before a column is dropped.
      for nameWidth in [.max, writer.width / 3] {
        lines = TextColumns.table(
          texts.map { [TextColumns.clipped($0[0], to: nameWidth)] + $0.dropFirst() })
        if lines.allSatisfy({ TextColumns.width($0) <= writer.width }) { break search }
      }
    }
    return ScreenSection(
      list: list, heading: "  " + lines[0], count: count,
      entry: { [lines] in [lines[1 + $0 - first]] })
  }

  // MARK: nodes

  /// The nodes in the order of the report, followed by those that have sent no log.
  func nodeNames(_ context: Context) -> [InputText] {
    let known = facts.nodes.map(\.id)
    return known + connections(context).keys.filter { !known.contains($0) }.sorted()
  }

  private func connections(_ context: Context) -> [InputText: Connection] {
    var connections = context.connections
    for (node, silentSince) in facts.registry?.members ?? [] {
      connections[node] = silentSince.map { .lost(since: $0) } ?? connections[node] ?? .connected
    }
    return connections
  }

  func nodeSection(_ context: Context, _ writer: TextWriter) -> ScreenSection {
    let connections = connections(context)
    let names = nodeNames(context)
    let rows = names.map { nodeRow($0, connections[$0], context, width: writer.width) }
    let titles: [WordingScreen] = [.node, .connection, .lastLine, .syncDelay, .copyTime]
    let members = Dictionary(firstOf: facts.members.map { ($0.node, $0) })
    let columns = MemberTable(wording).table == nil ? [] : MemberTable(wording).columns
    let ofMembers =
      [columns.map { words($0.title) }]
      + names.map { name in columns.map { members[name].flatMap($0.cell) ?? "–" } }
    // The same order during a fault as before it, with the last columns dropped first. Answers have no lines or delays.
    let first: [WordingMembers] = [.seenAs, .raft]
    let order = Array(columns.indices).prioritizing { first.contains(columns[$0].title) }
    let place = facts.input == .answers ? 2 : titles.count - 1
    let cells = zip([titles.map { words($0) }] + rows.map(\.cells), ofMembers).map { own, others in
      var row = own
      row.insert(contentsOf: order.map { others[$0] }, at: place)
      return row
    }
    // The age of the last line gives way before the state of a member does.
    let leading = place + columns.count { first.contains($0.title) }
    let all = cells[0].indices
    let dropOrder =
      (Array(all.dropFirst(leading).reversed()) + (place > 2 ? [2] : [])
      + all.dropFirst(2).reversed()).distinct
    let layouts = (0...dropOrder.count).lazy.map { count in
      let kept = all.filter { !dropOrder.prefix(count).contains($0) }
      return cells.map { row in kept.map { row[$0] } }
    }
    var section = firstFitting(layouts, for: .nodes, of: rows.count, writer)
    section.focus = rows.indices.max { rows[$0].urgency < rows[$1].urgency } ?? 0
    return section
  }

  private func nodeRow(_ name: InputText, _ connection: Connection?, _ context: Context, width: Int)
    -> (cells: [RichText], urgency: Int)
  {
    var lastLine: RichText = "–"
    var isSilent = facts.input != .answers
    if let node = facts.nodes.first(where: { $0.id == name }),
      let logged = node.logs.compactMap(\.span.to).max()
    {
      let time = logged - Int64(node.clock?.appliedMs ?? 0)
      let age = age(of: time, context)
      lastLine = age.isEmpty ? shortTime(time) : age
      isSilent = context.isOutdated(time)
    }
    let delay = delays[name] ?? .unknown
    // The names of pods differ at their ends.
    let cells: [RichText] = [
      "\(words.text(name).clippedInside(to: width / 3))", text(connection),
      .toned(lastLine, isSilent ? .warning : nil), delay.visibility, delay.copies,
    ]
    let isConnected = connection == nil || connection == .connected
    // A lost connection outweighs a slow node, and that a silent one.
    return (cells, (isConnected ? 0 : 4) + (delay.isSlow ? 2 : 0) + (isSilent ? 1 : 0))
  }

  private func text(_ connection: Connection?) -> RichText {
    switch connection {
    case nil: words(WordingScreen.local)
    case .connected: .toned(words(WordingScreen.connected), .shown)
    case .connecting: .toned(words(WordingScreen.connecting), .warning)
    case .catchingUp: .toned(words(WordingScreen.catchingUp), .warning)
    case .lost(let since): .toned(words(WordingScreen.lost(time: shortTime(since))), .critical)
    }
  }

  // MARK: instances

  /// Formats only the instances that can be on the same page as `focus`.
  func instanceSection(around focus: Int, maxRows: Int, _ writer: TextWriter) -> ScreenSection {
    let counts = filter.isEmpty ? document.countNotes : []
    guard !instances.isEmpty else {
      var section = section(
        .instances, .instances, [], ifEmpty: counts.isEmpty ? emptyText : nil, writer)
      section.notes = counts.map { writer.line($0) }
      return section
    }
    let rows = instances.prefix(focus + maxRows).dropFirst(max(0, focus - maxRows))
    let layouts = instanceLayouts.lazy.map { columns in
      [columns.map(\.title)] + rows.map { row in columns.map { $0.cell(row) } }
    }
    var section = firstFitting(
      layouts, for: .instances, first: rows.startIndex, of: instances.count, writer)
    if rows.contains(where: { $0.nodes.values.contains(where: \.isInferred) }) {
      section.notes = [writer.line(.toned("* " + words(WordingScreen.inferred), .faint))]
    }
    section.notes += counts.map { writer.line(.toned($0, .faint)) }
    return section
  }

  /// The choices of columns, the widest first.
  private var instanceLayouts: [[Column]] {
    let all = document.columns(for: instances)
    let rest = all.dropFirst(2 + document.status.nodes.count)
    // Consumers may be the only ones that disagree, so their column outlasts those of the nodes.
    let consumers = rest.prefix(instances.contains { !$0.consumers.isEmpty } ? 1 : 0)
    let merged: [Column] = Array(all.prefix(2)) + [(words(WordingScreen.states), states)]
    return [all, Array(all.dropLast(rest.count) + consumers), merged + consumers, merged]
  }

  /// The states of all nodes in one cell, the rarest first: `ONLINE: node3 · offline: 6 nodes`.
  private func states(_ row: Row) -> RichText {
    let groups = document.status.nodes.grouped { document.state(of: row, on: $0).plainText }
    return groups.sorted { $0.count < $1.count }.map { nodes in
      let state = document.state(of: row, on: nodes[0]) + words.colon
      guard nodes.count > 2 else { return state + wording.list(nodes) }
      return state + words(WordingScreen.nodeCount(count: nodes.count))
    }.joined(separator: " · ")
  }
}
