import Primitives

/// Renders a chart as text; symbols are ASCII, so that they align in any chat, font or terminal.
package struct TextChartRenderer {
  private let picture: TimelineChart
  /// The line width in columns; `margin` is the width before the bars, and `cells` that of the bars.
  private let width: Int
  private let margin: Int
  private let cells: Int

  /// Renders the chart's lines, with symbols that make colours optional.
  ///
  /// At full size, a chart uses 96 of the 100 columns that fit everywhere.
  /// - Complexity: O(strips × cells)
  package static func lines(_ picture: TimelineChart, width: Int = 100) -> [RichText] {
    let names = (picture.nodes + picture.rows.flatMap(\.strips)).map(\.title.plainText)
    let longest = names.map { TextColumns.width(Escaping.visible($0)) }.max() ?? 0
    let margin = width >= 96 ? 22 : min(22, longest + 4)
    let cells = min(74, width - margin)
    return Self(picture: picture, width: min(width, 100), margin: margin, cells: cells).lines
  }

  private var lines: [RichText] {
    var lines = [RichText(own: axis)] + picture.nodes.map { line($0, indent: 0) }
    if !picture.nodesLeftOut.isEmpty { lines.append(picture.nodesLeftOut) }
    for row in picture.rows {
      let title = Escaping.visible([row.address, row.service].joined(separator: " "))
      let name = fitting(title, margin + cells - row.alikeSuffix.utf8.count)
      lines.append(RichText(name) + RichText(own: row.alikeSuffix))
      for strip in row.strips { lines.append(line(strip, indent: 2)) }
      if !row.note.isEmpty { lines.append("  " + row.note) }
    }
    if picture.leftOut > 0 { lines.append(RichText(own: "+\(picture.leftOut)")) }
    return lines + legend
  }

  /// Explains the symbols that occur in the chart.
  private var legend: [RichText] {
    let words = picture.words
    func entry(_ symbol: some MessageArgument & RawRepresentable<String>) -> RichText {
      RichText(own: symbol.rawValue + " ") + words(symbol)
    }
    let strips = picture.rows.flatMap(\.strips)
    let drawn = Set(strips.flatMap(symbols))
    var key = [TimelineChart.BarStyle.shown, .wrong, .missing, .hidden, .unknown]
      .filter { drawn.contains($0.rawValue) }.map(entry)
    // A short bar has no space for its label.
    let labels = picture.nodes.flatMap(\.bars).map(\.label).grouped(by: \.plainText).map { $0[0] }
    if !labels.isEmpty {
      let all = labels.joined(separator: words.listComma)
      key.append("# " + (labels.count > 2 ? words(TimelineChart.BarStyle.disturbed) : all))
    }
    let inLanes = Set(picture.nodes.flatMap(symbols))
    key += picture.activityStyles.filter { inLanes.contains($0.rawValue) }.map(entry)
    key += picture.callSymbols.map(entry)
    let marked = Set(strips.flatMap(\.marks).map(\.sign))
    let signs = TimelineChart.MarkerSymbol.allCases.filter { !$0.isCall && marked.contains($0) }
    if !signs.isEmpty {
      let all = signs.map(entry).joined(separator: words.comma) + words.closingColon
      key += [all, words(WordingPicture.atAsked)].packed(words.gap, width: width)
    }
    if picture.omittedTracks > 0 {
      key.append(words(WordingPicture.tracksNotDrawn(count: picture.omittedTracks)))
    }
    return key.packed("   ", width: width)
  }

  private var axis: String {
    var line = ""
    for tick in picture.ticks {
      let column = margin + columnIndex(tick.at)
      let label = tick.label.plainText
      guard column >= line.count + (line.isEmpty ? 0 : 1), column + label.count <= width else {
        continue
      }
      line += String(repeating: " ", count: column - line.count) + label
    }
    return line
  }

  /// The chart column that contains a time.
  private func columnIndex(_ at: Int64) -> Int {
    let whole = max(1, picture.to - picture.from)
    return min(cells - 1, max(0, Int((at - picture.from) * Int64(cells) / whole)))
  }

  private func line(_ strip: TimelineChart.NodeTrack, indent: Int) -> RichText {
    let name = fitting(Escaping.visible(strip.title.plainText), margin - indent - 1)
    func spaces(_ count: Int) -> RichText { RichText(own: String(repeating: " ", count: count)) }
    var signs = symbols(of: strip)
    for mark in strip.marks {
      var at = columnIndex(mark.at)
      // Put nearly simultaneous requests side by side.
      while at + 1 < cells, "v^x".contains(signs[at]) { at += 1 }
      signs[at] = mark.sign.rawValue
    }
    var phrase = spaces(indent) + "\(name)" + spaces(margin - indent - TextColumns.width(name))
    var start = 0
    // Letters in a node's track are labels, not markers.
    let tones = signs.map { indent == 0 && $0 != "." ? .warning : tone($0) }
    for end in 1...cells where end == cells || tones[end] != tones[start] {
      phrase += .toned(RichText(own: signs[start..<end].joined()), tones[start])
      start = end
    }
    return phrase
  }

  private func symbols(of strip: TimelineChart.NodeTrack) -> [String] {
    let whole = picture.to - picture.from
    var signs = (0..<cells).map { cell in
      let from = picture.from + whole * Int64(cell) / Int64(cells)
      let to = max(from + 1, picture.from + whole * Int64(cell + 1) / Int64(cells))
      return TimelineChart.shade(from, to, strip.bars).rawValue
    }
    // A wrong listing that ends within the last column must not look as if it continued.
    let ending = strip.bars.suffix(2).map(\.shade)
    if ending == [.wrong, .hidden] || ending == [.wrong, .unknown] {
      signs[cells - 1] = ending[1].rawValue
    }
    for bar in strip.activity {
      for cell in columnIndex(bar.from)...columnIndex(bar.to) { signs[cell] = bar.shade.rawValue }
    }
    for bar in strip.bars where bar.shade == .disturbed {
      // A Chinese character fills its own column and the next.
      let label = " \(bar.label.plainText) ".map(String.init).flatMap {
        TextColumns.width($0) > 1 ? [$0, ""] : [$0]
      }
      let start = columnIndex(bar.from) + 1
      guard label.count > 2, start + label.count <= columnIndex(bar.to) else { continue }
      signs.replaceSubrange(start..<start + label.count, with: label)
    }
    return signs
  }

  private func tone(_ sign: String) -> SemanticColor? {
    switch sign {
    case "=": .shown
    case "!", "_", "x", "*", "o": .trouble
    case ".", "?": .faint
    case "v", "^": nil
    default: .warning
    }
  }

  /// Truncates the text to the given number of columns.
  private func fitting(_ text: String, _ availableWidth: Int) -> String {
    var text = text
    guard TextColumns.width(text) > availableWidth else { return text }
    while TextColumns.width(text) > availableWidth - 1 { text.removeLast() }
    return text + "~"
  }
}
