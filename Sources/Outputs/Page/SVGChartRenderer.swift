import Primitives

/// Renders charts for the HTML report as a grid, with names on the left and one SVG per track on the right.
///
/// Positions are percentages, so a chart fits any width without scaling its text.
enum SVGChartRenderer {
  /// The full width of the time axis, in hundredths of a percent.
  private static let fullWidth: Int64 = 10_000
  /// The width of a character of a label on a wide screen.
  private static let columnWidth: Int64 = 85
  /// The lines of a chart that fit on the first screen, below the verdict, the key figures and the members.
  private static let maxOpenLines = 17
  private static let maxOpenServices = 8

  /// Renders the visibility chart and its legend; each instance is one element, so that the filter can hide it.
  ///
  /// `activity` is drawn on top, and must have the chart's time range. Instances that do not fit on a screen are folded.
  static func page(_ picture: TimelineChart, below activity: HTMLPage.Activity? = nil)
    -> String
  {
    let words = picture.words
    let time = picture.from...picture.to
    let services = (activity?.harm?.services ?? []).map { group("row", [$0], picture, head: "") }
    let nodes =
      (activity.map(tracks) ?? "") + group("nodes", picture.nodes, picture, head: "")
      + (activity?.harm.map { histograms($0, in: time) } ?? "")
      + services.prefix(maxOpenServices).joined()
    let rows = picture.rows.map { row in
      let service = Escaping.html(row.service) + (row.alike > 0 ? " (+\(row.alike))" : "")
      let note = row.note.isEmpty ? "" : " · " + html(row.note)
      let head =
        "<p class=\"name\">\(Escaping.html(row.address)) <span class=\"dim\">\(service)\(note)</span></p>"
      return group("row", row.strips, picture, head: head)
    }
    let leftOut = words(WordingPicture.notDrawn(count: picture.leftOut))
    let notes = [picture.nodesLeftOut, picture.leftOut > 0 ? leftOut : RichText()]
    var rest = notes.filter { !$0.isEmpty }.map { "<p>\(html($0))</p>\n" }.joined()
    let open = openRowCount(picture, below: activity)
    if open < rows.count {
      let count = picture.rows[open...].reduce(picture.leftOut) { $0 + 1 + $1.alike }
      rest = folded(
        words(WordingPage.moreInstances(count: count)),
        frame(picture.ticks, time, rows[open...].joined()) + rest)
    }
    if case let more = services.dropFirst(maxOpenServices), !more.isEmpty {
      rest =
        folded(
          words(WordingPicture.otherServices(count: more.count)),
          frame(picture.ticks, time, more.joined())) + rest
    }
    return frame(picture.ticks, time, nodes + rows[..<open].joined())
      + legend(picture, activity?.harm) + rest + textAlternative(picture)
  }

  private static func folded(_ title: RichText, _ inner: String) -> String {
    "<details class=\"more rows\"><summary>\(html(title))</summary>\n\(inner)</details>\n"
  }

  /// The numbers of stale and missing instances, each on its own scale, and the heading of the services.
  private static func histograms(_ harm: HarmChart, in time: ClosedRange<Int64>) -> String {
    let tracks = harm.histograms.map { histogram in
      let most = histogram.bars.map(\.count).max() ?? 0
      let floor = most > 0 ? 30 : 8
      let bars = histogram.bars.map { bar, count in
        let (x, height) = (position(bar.from, time), max(2, (floor - 2) * count / most))
        return rect(
          "trouble", x, max(30, position(bar.to, time) - x), y: floor - height, height: height,
          bar.tooltip)
      }
      return track(
        histogram.title, height: max(17, floor + 2),
        rect("hidden", 0, fullWidth, y: floor, height: 1, RichText()) + bars.joined())
    }
    return tracks.joined() + "<p class=\"name\">\(html(harm.servicesTitle))</p>"
  }

  /// The number of instances that are not folded, which includes the first unless services have tracks.
  private static func openRowCount(_ picture: TimelineChart, below activity: HTMLPage.Activity?)
    -> Int
  {
    var lines = picture.nodes.count + 2 * (activity?.incidents.count ?? 0)
    let serviceCount = activity?.harm?.services.count ?? 0
    if serviceCount > 0 { lines += 4 + min(serviceCount, maxOpenServices) }
    for (index, row) in picture.rows.enumerated() {
      lines += 1 + row.strips.count
      if lines > maxOpenLines { return max(serviceCount > 2 ? 0 : 1, index) }
    }
    return picture.rows.count
  }

  static func page(_ activity: HTMLPage.Activity) -> String {
    frame(activity.ticks, activity.time, tracks(activity))
  }

  private static func tracks(_ activity: HTMLPage.Activity) -> String {
    let incidents = activity.incidents.map { label, spans in
      let bars = spans.map { span in
        let from = position(span.from, activity.time)
        let length = max(50, position(span.to, activity.time) - from)
        return rect(
          "trouble", min(from, fullWidth - length), length, y: 2, height: 12, span.tooltip)
      }
      let floor = rect("hidden", 0, fullWidth, y: 8, height: 1, RichText())
      return "<p class=\"name\">\(html(label))</p>"
        + track(
          spans.count == 1 ? spans[0].label : "\(spans.count)×", height: 16, floor + bars.joined())
    }.joined()
    guard let maxCount = activity.changes.map(\.count).max() else { return incidents }
    let slots = HTMLPage.Activity.slots
    let bars = activity.changes.map { slot, count, says in
      let height = max(3, 30 * count / maxCount)
      let (x, width) = (fullWidth * slot / slots, fullWidth / slots * 4 / 5)
      return rect("shown", x, width, y: 34 - height, height: height, says)
    }
    let floor = rect("hidden", 0, fullWidth, y: 34, height: 1, RichText())
    return incidents + track(activity.changesTitle, height: 36, floor + bars.joined())
  }

  private static func html(_ phrase: RichText) -> String { HTMLReport.html(phrase) }

  /// Adds the time axis and vertical grid lines to the rendered tracks.
  private static func frame(
    _ ticks: [AxisTick], _ time: ClosedRange<Int64>, _ strips: String
  ) -> String {
    let axis = ticks.map { tick in
      let place = position(tick.at, time)
      let x = percent(place)
      // A centred label would overflow at the right edge.
      let anchor = place > fullWidth * 19 / 20 ? "end" : "middle"
      return "<line x1=\"\(x)\" x2=\"\(x)\" y1=\"16\" y2=\"100%\"/>"
        + "<text text-anchor=\"\(anchor)\" x=\"\(x)\" y=\"12\">\(html(tick.label))</text>"
    }
    return "<div class=\"picture\"><svg class=\"axis\">\(axis.joined())</svg>\n\(strips)</div>\n"
  }

  /// Renders the tooltips as a list, for phones, print, keyboards and screen readers.
  private static func textAlternative(_ picture: TimelineChart) -> String {
    let words = picture.words
    func item(_ name: String, _ strips: [TimelineChart.NodeTrack]) -> String {
      let says = strips.flatMap { strip in
        (strip.bars + strip.activity).map { tooltip(of: $0, strip, picture) }
          + markerTexts(of: strip, words)
      }
      guard !says.isEmpty else { return "" }
      let lines = says.map { "<li>\(html($0))</li>\n" }.joined()
      return "<li>\(name)<ul>\n\(lines)</ul></li>\n"
    }
    let rows = picture.rows.map { row in
      item("<b>\(Escaping.html(row.address))</b> \(Escaping.html(row.service))", row.strips)
    }
    let nodes = item("<b>\(html(words(WordingPicture.nodes)))</b>", picture.nodes)
    return "<details class=\"words\"><summary>\(html(words(WordingPicture.inWords)))</summary>\n"
      + "<ul class=\"told\">\n\(nodes)\(rows.joined())</ul></details>\n"
  }

  /// The tooltips of a track's markers; of a consumer's failed calls only the first and the last.
  private static func markerTexts(of strip: TimelineChart.NodeTrack, _ words: Localizer)
    -> [RichText]
  {
    let all = strip.marks.map(\.tooltip)
    guard strip.isConsumer, let first = all.first else { return all }
    return [
      strip.title + words.colon + ([first] + all.dropFirst().suffix(1)).joined(separator: " … ")
    ]
  }

  /// A bar's tooltip: node, state and time range.
  private static func tooltip(
    of bar: TimelineChart.Bar, _ strip: TimelineChart.NodeTrack, _ picture: TimelineChart
  ) -> RichText {
    strip.title + picture.words.colon + bar.tooltip
  }

  /// SVG hatch patterns, which keep all charts of a page readable without colour.
  static let patterns = """
    <svg class="defs" aria-hidden="true"><defs>
    <pattern id="wrong" width="5" height="5" patternUnits="userSpaceOnUse" patternTransform="rotate(45)"><rect width="5" height="5" fill="var(--wrong)"/><rect width="1.4" height="5" fill="var(--page)"/></pattern>
    <pattern id="ill" width="4" height="4" patternUnits="userSpaceOnUse"><rect width="4" height="4" fill="var(--ill)"/><circle cx="2" cy="2" r=".7" fill="var(--ink)"/></pattern>
    </defs></svg>

    """

  private static func group(
    _ kind: String, _ strips: [TimelineChart.NodeTrack], _ picture: TimelineChart, head: String
  ) -> String {
    let tracks = strips.map {
      track(
        $0.title, label: $0.isService ? picture.words(WordingPage.service) : nil, height: 17,
        shapes($0, picture))
    }
    return "<div class=\"\(kind)\">\(head)\n\(tracks.joined())</div>\n"
  }

  private static func track(_ name: RichText, label: RichText? = nil, height: Int, _ shapes: String)
    -> String
  {
    let short = Escaping.html(name.plainText.clippedInside(to: 21))
    return "<span>\(short)</span><svg height=\"\(height)\" role=\"img\" "
      + "aria-label=\"\(Escaping.html((label ?? name).plainText))\">\(shapes)</svg>\n"
  }

  private static func shapes(_ strip: TimelineChart.NodeTrack, _ picture: TimelineChart) -> String {
    let time = picture.from...picture.to
    var (text, labels, labelsEnd) = ("", "", Int64.min)
    if strip.isService {
      text += rect("shown", 0, fullWidth, y: 8, height: 1, RichText())
    } else if strip.bars.first?.shade == .disturbed || strip.bars.isEmpty {
      text += rect("hidden", 0, fullWidth, y: 8, height: 2, RichText())
    }
    for bar in strip.bars {
      let from = position(bar.from, time)
      // A short bar must still be visible.
      let length = max(30, position(bar.to, time) - from)
      let height = bar.shade == .hidden ? 2 : bar.shade == .unknown ? 6 : 10
      text += rect(
        "\(bar.shade)", from, length, y: 9 - height / 2, height: height,
        tooltip(of: bar, strip, picture))
      if bar.shade == .disturbed {
        labels += word(bar.label, beside: from, length, after: &labelsEnd)
      }
    }
    for bar in strip.activity {
      let (from, place) = (position(bar.from, time), place(of: bar.shade))
      text += rect(
        "\(bar.shade)", from, max(25, position(bar.to, time) - from), y: place.y,
        height: place.height,
        tooltip(of: bar, strip, picture))
    }
    text += labels
    for mark in strip.marks {
      text +=
        "<svg x=\"\(percent(position(mark.at, time)))\">\(path(mark.sign))"
        + "<title>\(Escaping.html(mark.tooltip.plainText))</title></svg>"
    }
    return text
  }

  /// Collections lie above the middle of a lane and stalls below it, so that both show at the same time.
  private static func place(of activity: TimelineChart.BarStyle) -> (y: Int, height: Int) {
    activity == .restart ? (1, 16) : (activity == .stall ? 12 : 1, 5)
  }

  /// The SVG path of a marker, centred on x = 0.
  private static func path(_ sign: TimelineChart.MarkerSymbol) -> String {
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
  private static func word(
    _ label: RichText, beside from: Int64, _ length: Int64, after end: inout Int64
  ) -> String {
    let width = Int64(TextColumns.width(label.plainText) + 1) * columnWidth
    let (x, side, left) =
      from + length < fullWidth * 7 / 10
      ? (from + length, #"dx="5""#, from + length)
      : from < fullWidth * 3 / 10
        ? (from, #"dx="12""#, from) : (from, #"dx="-5" text-anchor="end""#, from - width)
    guard left >= end else { return "" }
    end = left + width
    return "<text class=\"said\" x=\"\(percent(x))\" \(side) y=\"13\">\(html(label))</text>"
  }

  private static func rect(
    _ kind: String, _ x: Int64, _ width: Int64, y: Int, height: Int, _ says: RichText
  ) -> String {
    let title = says.isEmpty ? "" : "<title>\(Escaping.html(says.plainText))</title>"
    return
      "<rect class=\"\(kind)\" x=\"\(percent(x))\" y=\"\(y)\" width=\"\(percent(width))\" height=\"\(height)\">\(title)</rect>"
  }

  private static func legend(_ picture: TimelineChart, _ harm: HarmChart?) -> String {
    let words = picture.words
    var shapes: [(String, any MessageArgument)] = [
      (#"<rect class="shown" width="24" height="10"/>"#, TimelineChart.BarStyle.shown),
      (#"<rect class="wrong" width="24" height="10"/>"#, TimelineChart.BarStyle.wrong),
      (#"<rect class="hidden" y="4" width="24" height="2"/>"#, TimelineChart.BarStyle.hidden),
      (
        #"<rect class="unknown" x="1" y="2" width="22" height="6"/>"#,
        TimelineChart.BarStyle.unknown
      ),
      (#"<rect class="disturbed" width="24" height="10"/>"#, TimelineChart.BarStyle.disturbed),
      (#"<path class="mark" d="M7 0H17L12 9Z"/>"#, TimelineChart.MarkerSymbol.takenAway),
      (#"<path class="mark" d="M7 10H17L12 1Z"/>"#, TimelineChart.MarkerSymbol.broughtBack),
      (#"<path class="failed" d="M8 1L16 9M16 1L8 9"/>"#, TimelineChart.MarkerSymbol.failed),
    ]
    if (picture.rows.flatMap(\.strips) + (harm?.services ?? [])).flatMap(\.bars).contains(where: {
      $0.shade == .missing
    }) {
      shapes.insert(
        (#"<rect class="missing" width="24" height="10"/>"#, TimelineChart.BarStyle.missing), at: 2)
    }
    for style in picture.activityStyles {
      let size =
        style == .restart
        ? #"x="11" width="3" height="12""#
        : #"y="\#(style == .stall ? 7 : 0)" width="24" height="5""#
      shapes.append((#"<rect class="\#(style)" \#(size)/>"#, style))
    }
    for symbol in picture.callSymbols {
      shapes.append((#"<svg x="12" y="-3" overflow="visible">\#(path(symbol))</svg>"#, symbol))
    }
    let items = shapes.map { shape, means in
      let says = html(words(means))
      return "<span><svg viewBox=\"0 0 24 12\" aria-hidden=\"true\">\(shape)</svg>\(says)</span>\n"
    }
    return "<p class=\"key\">\n\(items.joined())</p>\n"
  }

  private static func position(_ at: Int64, _ time: ClosedRange<Int64>) -> Int64 {
    let at = min(max(at, time.lowerBound), time.upperBound) - time.lowerBound
    // Years in ms times 10,000 cannot overflow.
    return at * fullWidth / max(1, time.upperBound - time.lowerBound)
  }

  private static func percent(_ place: Int64) -> String {
    "\(place / 100).\(place / 10 % 10)\(place % 10)%"
  }
}
