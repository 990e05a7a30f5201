internal import Analysis

/// Renders a chart as text; bars are ASCII, so that they align in any chat, font or terminal.
struct PictureText {
  private let picture: Picture
  /// The line width in columns; `margin` is the width before the bars, and `cells` that of the bars.
  private let width: Int
  private let margin: Int
  private let cells: Int

  /// Renders the chart's lines, with symbols that make colours optional.
  ///
  /// At full size, a chart uses 96 of the 100 columns that fit everywhere.
  /// - Complexity: O(strips × cells)
  static func lines(_ picture: Picture, width: Int = 100) -> [Phrase] {
    let names = (picture.nodes + picture.rows.flatMap(\.strips)).map(\.title.spelled)
    let longest = names.map { Columns.width(Escaping.visible($0)) }.max() ?? 0
    let margin = width >= 96 ? 22 : min(22, longest + 4)
    let cells = min(74, width - margin)
    return PictureText(picture: picture, width: min(width, 100), margin: margin, cells: cells).lines
  }

  private var lines: [Phrase] {
    var lines = [Phrase(own: axis)]
    for strip in picture.nodes { lines.append(line(strip, indent: 0)) }
    if !picture.nodesLeftOut.isEmpty { lines.append(picture.nodesLeftOut) }
    for row in picture.rows {
      let more = row.alike > 0 ? " (+\(row.alike))" : ""
      let room = margin + cells - more.utf8.count
      let title = Escaping.visible([row.address, row.service].joined(separator: " "))
      lines.append("\(fitting(title, room))\(Phrase(own: more))")
      for strip in row.strips { lines.append(line(strip, indent: 2)) }
    }
    if picture.leftOut > 0 { lines.append(Phrase(own: "+\(picture.leftOut)")) }
    return lines + legend
  }

  private var legend: [Phrase] {
    let words = picture.words
    let strips = picture.rows.flatMap(\.strips)
    var shades: [Picture.Shade] = picture.rows.isEmpty ? [] : [.shown, .wrong, .hidden]
    if strips.contains(where: { self.signs(of: $0).contains(Picture.Shade.unknown.rawValue) }) {
      shades.append(.unknown)
    }
    if picture.nodes.contains(where: { !$0.bars.isEmpty }) { shades.append(.disturbed) }
    let key = shades.map { Phrase(own: $0.rawValue + " ") + words($0) }
    let lines = key.packed("   ", width: width)
    guard strips.contains(where: { !$0.marks.isEmpty }) else { return lines }
    let signs = Picture.Sign.allCases.map { Phrase(own: $0.rawValue + " ") + words($0) }
    let all = signs.joined(separator: words.comma) + words.closingColon
    return lines + [all, words(WordingPicture.atAsked)].packed(words.gap, width: width)
  }

  private var axis: String {
    var line = ""
    for tick in picture.ticks {
      let column = margin + place(tick.at)
      let label = tick.label.spelled
      guard column >= line.count + (line.isEmpty ? 0 : 1), column + label.count <= width else {
        continue
      }
      line += String(repeating: " ", count: column - line.count) + label
    }
    return line
  }

  /// The chart column that contains a time.
  private func place(_ at: Int64) -> Int {
    let whole = max(1, picture.to - picture.from)
    return min(cells - 1, max(0, Int((at - picture.from) * Int64(cells) / whole)))
  }

  private func line(_ strip: Picture.Strip, indent: Int) -> Phrase {
    let name = fitting(Escaping.visible(strip.title.spelled), margin - indent - 1)
    let blanks = margin - indent - Columns.width(name)
    var signs = strip.bars.isEmpty ? Array(repeating: ".", count: cells) : self.signs(of: strip)
    for mark in strip.marks {
      var at = place(mark.at)
      // Put nearly simultaneous markers side by side.
      while at + 1 < cells, "v^x".contains(signs[at]) { at += 1 }
      signs[at] = mark.sign.rawValue
    }
    var phrase =
      Phrase(own: String(repeating: " ", count: indent)) + "\(name)"
      + Phrase(own: String(repeating: " ", count: blanks))
    var start = 0
    // Letters in a node's track are labels, not markers.
    let tones = signs.map { indent == 0 && $0 != "." ? .warning : tone($0) }
    for end in 1...cells where end == cells || tones[end] != tones[start] {
      phrase += .toned(Phrase(own: signs[start..<end].joined()), tones[start])
      start = end
    }
    return phrase
  }

  private func signs(of strip: Picture.Strip) -> [String] {
    let whole = picture.to - picture.from
    var signs = (0..<cells).map { cell in
      let from = picture.from + whole * Int64(cell) / Int64(cells)
      let to = max(from + 1, picture.from + whole * Int64(cell + 1) / Int64(cells))
      return PictureText.shade(from, to, strip.bars).rawValue
    }
    for bar in strip.bars where bar.shade == .disturbed {
      let label = " \(bar.label.spelled) "
      let start = place(bar.from)
      let room = place(bar.to) - start + 1
      guard label.utf8.allSatisfy({ $0 < 0x7F }), label.count > 2, label.count + 2 <= room else {
        continue
      }
      for (offset, letter) in label.enumerated() { signs[start + 1 + offset] = String(letter) }
    }
    return signs
  }

  /// The state that covers most of a column's time range; a faulty state wins if it covers a quarter.
  static func shade(_ from: Int64, _ to: Int64, _ bars: [Picture.Bar]) -> Picture.Shade {
    var best = Picture.Shade.hidden
    var most: Int64 = 0
    let first = bars.partitioningIndex { $0.to > from }
    for bar in bars[first...] {
      guard bar.from < to else { break }
      let part = min(to, bar.to) - max(from, bar.from)
      let weight = bar.shade == .wrong || bar.shade == .disturbed ? part * 3 : part
      if weight > most {
        most = weight
        best = bar.shade
      }
    }
    return best
  }

  private func tone(_ sign: String) -> Tone? {
    switch sign {
    case "=": .shown
    case "!", "x": .trouble
    case ".", "?": .faint
    case "v", "^": nil
    default: .warning
    }
  }

  /// Truncates the text to the given number of columns.
  private func fitting(_ text: String, _ room: Int) -> String {
    var text = text
    guard Columns.width(text) > room else { return text }
    while Columns.width(text) > room - 1 { text.removeLast() }
    return text + "~"
  }
}
