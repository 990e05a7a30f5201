import Primitives

/// The full width of the time axis, in hundredths of a percent.
private let fullWidth: Int64 = 10_000
/// The width of a character of a label on a wide screen, and on a phone.
private let columnWidth: Int64 = 85
private let narrowColumnWidth: Int64 = 280

/// Renders charts for the HTML report as a grid, with names on the left and one SVG per track on the right.
///
/// Positions are percentages, so a chart fits any width without scaling its text.
struct SVGChartRenderer {
  private typealias Track = TimelineChart.NodeTrack
  private typealias Style = TimelineChart.BarStyle
  private typealias Extent = (x: Int64, width: Int64)

  /// The lines of a chart that fit on the first screen, below the verdict, the key figures and the members.
  private static let maxOpenLines = 17
  private static let maxOpenServices = 8

  private let ticks: [AxisTick]
  private let time: ClosedRange<Int64>

  /// Renders the visibility chart and its legend; each instance is one element, so that the filter can hide it.
  ///
  /// `activity` is drawn on top, and must have the chart's time range. Instances that do not fit on a screen are folded.
  static func page(_ picture: TimelineChart, below activity: HTMLPage.Activity? = nil) -> String {
    Self(ticks: picture.ticks, time: picture.from...picture.to).chart(picture, below: activity)
  }

  static func page(_ activity: HTMLPage.Activity) -> String {
    let renderer = Self(ticks: activity.ticks, time: activity.time)
    return renderer.frame(renderer.tracks(activity))
  }

  private func chart(_ picture: TimelineChart, below activity: HTMLPage.Activity?) -> String {
    let words = picture.words
    let services = activity?.harm?.services ?? []
    var top = group("nodes", picture.nodes, words)
    var lineCount = picture.nodes.count
    if let activity {
      top = tracks(activity) + top
      lineCount += 2 * activity.incidents.count
    }
    if let harm = activity?.harm { top += histograms(harm) }
    let serviceRows = services.map { group("row", [$0], words) }
    top += serviceRows.prefix(Self.maxOpenServices).joined()
    let rows = picture.rows.map { group("row", $0.strips, words, head: head(of: $0)) }
    let open = openRowCount(picture, below: lineCount, serviceCount: services.count)
    var notes = [picture.nodesLeftOut]
    if picture.leftOut > 0 { notes.append(words(WordingPicture.notDrawn(count: picture.leftOut))) }
    var rest = notes.filter { !$0.isEmpty }.map { "<p>\(html($0))</p>\n" }.joined()
    if open < rows.count {
      let count = picture.rows[open...].reduce(picture.leftOut) { $0 + 1 + $1.alike }
      let title = words(WordingPage.moreInstances(count: count))
      rest = HTMLReport.folded("more rows", title, frame(rows[open...].joined()) + rest)
    }
    if case let more = serviceRows.dropFirst(Self.maxOpenServices), !more.isEmpty {
      let title = words(WordingPicture.otherServices(count: more.count))
      rest = HTMLReport.folded("more rows", title, frame(more.joined())) + rest
    }
    return frame(top + rows[..<open].joined()) + legend(picture, services: services) + rest
      + textAlternative(picture)
  }

  private func head(of row: TimelineChart.InstanceRow) -> String {
    var details = Escaping.html(row.service) + row.alikeSuffix
    if !row.note.isEmpty { details += " · " + html(row.note) }
    return
      "<p class=\"name\">\(Escaping.html(row.address)) <span class=\"dim\">\(details)</span></p>"
  }

  /// The numbers of stale and missing instances, each on its own scale, and the heading of the services.
  private func histograms(_ harm: HarmChart) -> String {
    let tracks = harm.histograms.map { histogram in
      let most = histogram.bars.map(\.count).reduce(0, max)
      let floor = most > 0 ? 30 : 8
      let bars = histogram.bars.map { bar, count in
        let height = max(2, (floor - 2) * count / most)
        return rect("trouble", extent(of: bar), y: floor - height, height: height, bar.tooltip)
      }
      return track(histogram.title, height: max(17, floor + 2), baseline(y: floor) + bars.joined())
    }
    return tracks.joined() + "<p class=\"name\">\(html(harm.servicesTitle))</p>"
  }

  /// The number of instances that are not folded, which includes the first unless services have tracks.
  private func openRowCount(_ picture: TimelineChart, below lineCount: Int, serviceCount: Int)
    -> Int
  {
    var lines = lineCount
    if serviceCount > 0 { lines += 4 + min(serviceCount, Self.maxOpenServices) }
    for (index, row) in picture.rows.enumerated() {
      lines += 1 + row.strips.count
      if lines > Self.maxOpenLines { return max(serviceCount > 2 ? 0 : 1, index) }
    }
    return picture.rows.count
  }

  private func tracks(_ activity: HTMLPage.Activity) -> String {
    let incidents = activity.incidents.map { label, spans in
      let bars = spans.map { span in
        let (x, width) = extent(of: span, minWidth: 50)
        return rect("trouble", (min(x, fullWidth - width), width), y: 2, height: 12, span.tooltip)
      }
      let name = spans.count == 1 ? spans[0].label : "\(spans.count)×"
      return "<p class=\"name\">\(html(label))</p>"
        + track(name, height: 16, baseline(y: 8) + bars.joined())
    }.joined()
    guard let maxCount = activity.changes.map(\.count).max() else { return incidents }
    let slots = HTMLPage.Activity.slots
    let bars = activity.changes.map { slot, count, says in
      let height = max(3, 30 * count / maxCount)
      let extent = (fullWidth * slot / slots, fullWidth / slots * 4 / 5)
      return rect("shown", extent, y: 34 - height, height: height, says)
    }
    return incidents + track(activity.changesTitle, height: 36, baseline(y: 34) + bars.joined())
  }

  private func html(_ phrase: RichText) -> String { HTMLReport.html(phrase) }

  /// Adds the time axis and vertical grid lines to the rendered tracks.
  private func frame(_ strips: String) -> String {
    let axis = ticks.map { tick in
      let x = percent(position(tick.at))
      // A centred label would overflow at the right edge.
      let anchor = position(tick.at) > fullWidth * 19 / 20 ? "end" : "middle"
      return "<line x1=\"\(x)\" x2=\"\(x)\" y1=\"16\" y2=\"100%\"/>"
        + "<text text-anchor=\"\(anchor)\" x=\"\(x)\" y=\"12\">\(html(tick.label))</text>"
    }
    return "<div class=\"picture\"><svg class=\"axis\">\(axis.joined())</svg>\n\(strips)</div>\n"
  }

  /// Renders the tooltips as a list, for phones, print, keyboards and screen readers.
  private func textAlternative(_ picture: TimelineChart) -> String {
    let words = picture.words
    func item(_ name: String, _ strips: [Track]) -> String {
      let says = strips.flatMap { strip in
        (strip.bars + strip.activity).map { strip.titled($0.tooltip, words) }
          + strip.markerTexts(words)
      }
      guard !says.isEmpty else { return "" }
      return "<li>\(name)<ul>\n\(says.map { "<li>\(html($0))</li>\n" }.joined())</ul></li>\n"
    }
    let rows = picture.rows.map { row in
      item("<b>\(Escaping.html(row.address))</b> \(Escaping.html(row.service))", row.strips)
    }
    let nodes = item("<b>\(html(words(WordingPicture.nodes)))</b>", picture.nodes)
    let list = "<ul class=\"told\">\n\(nodes)\(rows.joined())</ul>"
    return HTMLReport.folded("words", words(WordingPicture.inWords), list)
  }

  /// SVG hatch patterns, which keep all charts of a page readable without colour.
  static let patterns = """
    <svg class="defs" aria-hidden="true"><defs>
    <pattern id="wrong" width="5" height="5" patternUnits="userSpaceOnUse" patternTransform="rotate(45)"><rect width="5" height="5" fill="var(--wrong)"/><rect width="1.4" height="5" fill="var(--page)"/></pattern>
    <pattern id="ill" width="4" height="4" patternUnits="userSpaceOnUse"><rect width="4" height="4" fill="var(--ill)"/><circle cx="2" cy="2" r=".7" fill="var(--ink)"/></pattern>
    </defs></svg>

    """

  private func group(_ kind: String, _ strips: [Track], _ words: Localizer, head: String = "")
    -> String
  {
    let tracks = strips.map { strip in
      let label = strip.isService ? words(WordingPage.service) : nil
      return track(strip.title, label: label, height: 17, shapes(strip, words))
    }
    return "<div class=\"\(kind)\">\(head)\n\(tracks.joined())</div>\n"
  }

  private func track(_ name: RichText, label: RichText? = nil, height: Int, _ shapes: String)
    -> String
  {
    let short = Escaping.html(name.plainText.clippedInside(to: 21))
    return "<span>\(short)</span><svg height=\"\(height)\" role=\"img\" "
      + "aria-label=\"\(Escaping.html((label ?? name).plainText))\">\(shapes)</svg>\n"
  }

  private func shapes(_ strip: Track, _ words: Localizer) -> String {
    func shape(_ bar: TimelineChart.Bar, minWidth: Int64) -> String {
      let (y, height) = place(of: bar.shade)
      let extent = extent(of: bar, minWidth: minWidth)
      return rect("\(bar.shade)", extent, y: y, height: height, strip.titled(bar.tooltip, words))
    }
    var text = ""
    if strip.isService {
      text = baseline("shown", y: 8)
    } else if strip.bars.first?.shade == .disturbed || strip.bars.isEmpty {
      text = baseline(y: 8, height: 2)
    }
    for bar in strip.bars { text += shape(bar, minWidth: 30) }
    for bar in strip.activity { text += shape(bar, minWidth: 25) }
    var labelsEnd = (wide: Int64.min, narrow: Int64.min)
    for bar in strip.bars where bar.shade == .disturbed {
      text += label(of: bar, after: &labelsEnd)
    }
    for mark in strip.marks {
      text += "<svg x=\"\(percent(position(mark.at)))\">\(path(mark.sign))"
      text += "<title>\(Escaping.html(mark.tooltip.plainText))</title></svg>"
    }
    return text
  }

  /// Collections lie above the middle of a lane and stalls below it, so that both show at the same time.
  private func place(of style: Style) -> (y: Int, height: Int) {
    switch style {
    case .shown, .wrong, .missing, .disturbed: (4, 10)
    case .hidden: (8, 2)
    case .unknown: (6, 6)
    case .collection: (1, 5)
    case .stall: (12, 5)
    case .restart: (1, 16)
    }
  }

  /// The SVG path of a marker, centred on x = 0.
  private func path(_ sign: TimelineChart.MarkerSymbol) -> String {
    switch sign {
    case .takenAway: #"<path class="mark" d="M-5 1H5L0 10Z"/>"#
    case .broughtBack: #"<path class="mark" d="M-5 16H5L0 7Z"/>"#
    case .failed: #"<path class="failed" d="M-4 5L4 13M4 5L-4 13"/>"#
    case .failedCall: #"<path class="mark" d="M-1.5 1H1.5V17H-1.5Z"/>"#
    case .failedCallAfterDrop: #"<path class="mark" d="M0 4L4 9L0 14L-4 9Z"/>"#
    }
  }

  /// Renders a node problem's label on the side of its bar that has space, or else inside it.
  ///
  /// A label that would begin before `end`, the end of the last one, is left to the tooltip.
  private func label(of bar: TimelineChart.Bar, after end: inout (wide: Int64, narrow: Int64))
    -> String
  {
    let columns = Int64(TextColumns.width(bar.label.plainText) + 1)
    let (width, narrowWidth) = (columns * columnWidth, columns * narrowColumnWidth)
    let (from, length) = extent(of: bar)
    let (x, side, left) =
      switch from {
      case ..<(fullWidth * 7 / 10 - length): (from + length, #"dx="5""#, from + length)
      case ..<(fullWidth * 3 / 10): (from, #"dx="12""#, from)
      default: (from, #"dx="-5" text-anchor="end""#, from - width)
      }
    guard left >= end.wide else { return "" }
    end.wide = left + width
    let narrowLeft = left < from ? from - narrowWidth : left
    let fitsPhone = narrowLeft >= max(0, end.narrow) && narrowLeft + narrowWidth <= fullWidth
    if fitsPhone { end.narrow = narrowLeft + narrowWidth }
    return
      "<text class=\"\(fitsPhone ? "said" : "said wide")\" x=\"\(percent(x))\" \(side) y=\"13\">\(html(bar.label))</text>"
  }

  private func baseline(_ kind: String = "hidden", y: Int, height: Int = 1) -> String {
    rect(kind, (0, fullWidth), y: y, height: height, RichText())
  }

  private func rect(_ kind: String, _ at: Extent, y: Int, height: Int, _ says: RichText) -> String {
    let title = says.isEmpty ? "" : "<title>\(Escaping.html(says.plainText))</title>"
    return "<rect class=\"\(kind)\" x=\"\(percent(at.x))\" y=\"\(y)\" "
      + "width=\"\(percent(at.width))\" height=\"\(height)\">\(title)</rect>"
  }

  private func legend(_ picture: TimelineChart, services: [Track]) -> String {
    let words = picture.words
    func key(_ meaning: some MessageArgument, _ shape: String) -> String {
      "<span><svg viewBox=\"0 0 24 12\" aria-hidden=\"true\">\(shape)</svg>\(html(words(meaning)))</span>\n"
    }
    func bar(_ style: Style) -> String {
      let size =
        switch style {
        case .shown, .wrong, .missing, .disturbed: #"width="24" height="10""#
        case .hidden: #"y="4" width="24" height="2""#
        case .unknown: #"x="1" y="2" width="22" height="6""#
        case .collection: #"y="0" width="24" height="5""#
        case .stall: #"y="7" width="24" height="5""#
        case .restart: #"x="11" width="3" height="12""#
        }
      return key(style, #"<rect class="\#(style)" \#(size)/>"#)
    }
    var styles: [Style] = [.shown, .wrong, .hidden, .unknown, .disturbed]
    let bars = (picture.rows.flatMap(\.strips) + services).flatMap(\.bars)
    if bars.contains(where: { $0.shade == .missing }) { styles.insert(.missing, at: 2) }
    let operations: [(TimelineChart.MarkerSymbol, String)] = [
      (.takenAway, #"<path class="mark" d="M7 0H17L12 9Z"/>"#),
      (.broughtBack, #"<path class="mark" d="M7 10H17L12 1Z"/>"#),
      (.failed, #"<path class="failed" d="M8 1L16 9M16 1L8 9"/>"#),
    ]
    var keys = styles.map(bar) + operations.map { key($0, $1) } + picture.activityStyles.map(bar)
    for symbol in picture.callSymbols {
      keys.append(key(symbol, #"<svg x="12" y="-3" overflow="visible">\#(path(symbol))</svg>"#))
    }
    return "<p class=\"key\">\n\(keys.joined())</p>\n"
  }

  /// The place of a bar on the axis; `minWidth` keeps a short one visible.
  private func extent(of bar: TimelineChart.Bar, minWidth: Int64 = 30) -> Extent {
    (position(bar.from), max(minWidth, position(bar.to) - position(bar.from)))
  }

  private func position(_ at: Int64) -> Int64 {
    let at = min(max(at, time.lowerBound), time.upperBound) - time.lowerBound
    // Years in ms times 10,000 cannot overflow.
    return at * fullWidth / max(1, time.upperBound - time.lowerBound)
  }

  private func percent(_ place: Int64) -> String {
    "\(place / 100).\(place / 10 % 10)\(place % 10)%"
  }
}

extension TimelineChart.NodeTrack {
  fileprivate func titled(_ text: RichText, _ words: Localizer) -> RichText {
    title + words.colon + text
  }

  /// The tooltips of the markers; of a consumer's failed calls only the first and the last.
  fileprivate func markerTexts(_ words: Localizer) -> [RichText] {
    let all = marks.map(\.tooltip)
    guard isConsumer, let first = all.first else { return all }
    return [titled(([first] + all.dropFirst().suffix(1)).joined(separator: " … "), words)]
  }
}
