/// Renders charts for the HTML report as a grid, with names on the left and one SVG per track on the right.
///
/// Positions are percentages, so a chart fits any width without scaling its text.
enum PictureSVG {
  /// The full width of the time axis, in hundredths of a percent.
  private static let whole: Int64 = 10_000

  /// Renders the visibility chart and its legend; each instance is one element, so that the filter can hide it.
  static func page(_ picture: Picture) -> String {
    let words = picture.words
    let time = picture.from...picture.to
    let nodes = group("nodes", picture.nodes, picture, head: "")
    let rows = picture.rows.map { row in
      let service = Escaping.html(row.service) + (row.alike > 0 ? " (+\(row.alike))" : "")
      let head =
        "<p class=\"name\">\(Escaping.html(row.address)) <span class=\"dim\">\(service)</span></p>"
      return group("row", row.strips, picture, head: head)
    }
    let leftOut = words(WordingPicture.notDrawn, ["count": "\(picture.leftOut)"])
    let notes = [picture.nodesLeftOut, picture.leftOut > 0 ? leftOut : Phrase()]
    let rest = notes.filter { !$0.isEmpty }.map { "<p>\(html($0))</p>\n" }.joined()
    return patterns + frame(picture.ticks, time, nodes + rows.joined()) + rest + key(words)
      + told(picture)
  }

  /// Renders the activity histogram, with one bar per time slot.
  static func page(_ activity: Page.Activity) -> String {
    let width = whole / Int64(Page.Activity.slots)
    let strips = activity.series.map { series in
      let most = series.bars.map(\.count).max() ?? 1
      let bars = series.bars.map { bar in
        let height = max(3, 30 * bar.count / most)
        let x = whole * Int64(bar.slot) / Int64(Page.Activity.slots)
        return rect("\(series.tone)", x, width * 4 / 5, y: 34 - height, height: height, bar.says)
      }
      let sum = series.bars.reduce(0) { $0 + $1.count }
      let floor = rect("hidden", 0, whole, y: 34, height: 1, Phrase())
      return track("\(series.name) (\(sum))", height: 36, floor + bars.joined())
    }
    return frame(activity.ticks, activity.time, strips.joined())
  }

  private static func html(_ phrase: Phrase) -> String { HTMLReport.html(phrase) }

  /// Adds the time axis and vertical grid lines to the rendered tracks.
  private static func frame(
    _ ticks: [Picture.Tick], _ time: ClosedRange<Int64>, _ strips: String
  ) -> String {
    let axis = ticks.map { tick in
      let place = place(tick.at, time)
      let x = percent(place)
      // A centred label would overflow at the right edge.
      let anchor = place > whole * 19 / 20 ? "end" : "middle"
      return "<line x1=\"\(x)\" x2=\"\(x)\" y1=\"16\" y2=\"100%\"/>"
        + "<text text-anchor=\"\(anchor)\" x=\"\(x)\" y=\"12\">\(html(tick.label))</text>"
    }
    return "<div class=\"picture\"><svg class=\"axis\">\(axis.joined())</svg>\n\(strips)</div>\n"
  }

  /// Renders the tooltips as a list, for phones, print, keyboards and screen readers.
  private static func told(_ picture: Picture) -> String {
    let words = picture.words
    func item(_ name: String, _ strips: [Picture.Strip]) -> String {
      let says = strips.flatMap { strip in
        strip.bars.map { said(of: $0, strip, picture) } + strip.marks.map(\.says)
      }
      guard !says.isEmpty else { return "" }
      let lines = says.map { "<li>\(html($0))</li>\n" }.joined()
      return "<li>\(name)<ul>\n\(lines)</ul></li>\n"
    }
    let rows = picture.rows.map { row in
      item("<b>\(Escaping.html(row.address))</b> \(Escaping.html(row.service))", row.strips)
    }
    let nodes = item("<b>\(html(words(WordingHeading.nodes)))</b>", picture.nodes)
    return "<details class=\"words\"><summary>\(html(words(WordingPicture.inWords)))</summary>\n"
      + "<ul class=\"told\">\n\(nodes)\(rows.joined())</ul></details>\n"
  }

  /// A bar's tooltip: node, state and time range.
  private static func said(
    of bar: Picture.Bar, _ strip: Picture.Strip, _ picture: Picture
  ) -> Phrase {
    strip.title + picture.words.colon + bar.says
  }

  /// SVG hatch patterns, which keep the chart readable without colour.
  private static let patterns = """
    <svg class="defs" aria-hidden="true"><defs>
    <pattern id="wrong" width="5" height="5" patternUnits="userSpaceOnUse" patternTransform="rotate(45)"><rect width="5" height="5" fill="var(--wrong)"/><rect width="1.4" height="5" fill="var(--page)"/></pattern>
    <pattern id="ill" width="4" height="4" patternUnits="userSpaceOnUse"><rect width="4" height="4" fill="var(--ill)"/><circle cx="2" cy="2" r=".7" fill="var(--ink)"/></pattern>
    </defs></svg>

    """

  private static func group(
    _ kind: String, _ strips: [Picture.Strip], _ picture: Picture, head: String
  ) -> String {
    let tracks = strips.map { track($0.title, height: 17, shapes($0, picture)) }
    return "<div class=\"\(kind)\">\(head)\n\(tracks.joined())</div>\n"
  }

  private static func track(_ name: Phrase, height: Int, _ shapes: String) -> String {
    let short = Escaping.html(name.spelled.clippedInside(to: 21))
    return "<span>\(short)</span><svg height=\"\(height)\" role=\"img\" "
      + "aria-label=\"\(Escaping.html(name.spelled))\">\(shapes)</svg>\n"
  }

  private static func shapes(_ strip: Picture.Strip, _ picture: Picture) -> String {
    let time = picture.from...picture.to
    var text = ""
    if strip.bars.first?.shade == .disturbed || strip.bars.isEmpty {
      text += rect("hidden", 0, whole, y: 8, height: 2, Phrase())
    }
    for bar in strip.bars {
      let from = place(bar.from, time)
      // A short bar must still be visible.
      let length = max(30, place(bar.to, time) - from)
      let height = bar.shade == .hidden ? 2 : bar.shade == .unknown ? 6 : 10
      text += rect(
        "\(bar.shade)", from, length, y: 9 - height / 2, height: height,
        said(of: bar, strip, picture))
      if bar.shade == .disturbed { text += word(bar.label, beside: from, length) }
    }
    for mark in strip.marks {
      text +=
        "<svg x=\"\(percent(place(mark.at, time)))\">\(path(mark.sign))"
        + "<title>\(Escaping.html(mark.says.spelled))</title></svg>"
    }
    return text
  }

  /// The SVG path of an operation marker, centred on x = 0.
  private static func path(_ sign: Picture.Sign) -> String {
    switch sign {
    case .takenAway: #"<path class="mark" d="M-5 1H5L0 10Z"/>"#
    case .broughtBack: #"<path class="mark" d="M-5 16H5L0 7Z"/>"#
    case .failed: #"<path class="failed" d="M-4 5L4 13M4 5L-4 13"/>"#
    }
  }

  /// Renders a node problem's label on the side of its bar that has space.
  private static func word(_ label: Phrase, beside from: Int64, _ length: Int64) -> String {
    let isBehind = from + length < whole * 7 / 10
    let (x, side) =
      isBehind
      ? (from + length, #"dx="5""#) : (max(from, whole * 3 / 10), #"dx="-5" text-anchor="end""#)
    return "<text class=\"said\" x=\"\(percent(x))\" \(side) y=\"13\">\(html(label))</text>"
  }

  private static func rect(
    _ kind: String, _ x: Int64, _ width: Int64, y: Int, height: Int, _ says: Phrase
  ) -> String {
    let title = says.isEmpty ? "" : "<title>\(Escaping.html(says.spelled))</title>"
    return
      "<rect class=\"\(kind)\" x=\"\(percent(x))\" y=\"\(y)\" width=\"\(percent(width))\" height=\"\(height)\">\(title)</rect>"
  }

  private static func key(_ words: Words) -> String {
    let shapes: [(String, any WordingTopic)] = [
      (#"<rect class="shown" width="24" height="10"/>"#, Picture.Shade.shown),
      (#"<rect class="wrong" width="24" height="10"/>"#, Picture.Shade.wrong),
      (#"<rect class="hidden" y="4" width="24" height="2"/>"#, Picture.Shade.hidden),
      (#"<rect class="unknown" x="1" y="2" width="22" height="6"/>"#, Picture.Shade.unknown),
      (#"<rect class="disturbed" width="24" height="10"/>"#, Picture.Shade.disturbed),
      (#"<path class="mark" d="M7 0H17L12 9Z"/>"#, Picture.Sign.takenAway),
      (#"<path class="mark" d="M7 10H17L12 1Z"/>"#, Picture.Sign.broughtBack),
      (#"<path class="failed" d="M8 1L16 9M16 1L8 9"/>"#, Picture.Sign.failed),
    ]
    let items = shapes.map { shape, means in
      let says = html(words(means))
      return "<span><svg viewBox=\"0 0 24 12\" aria-hidden=\"true\">\(shape)</svg>\(says)</span>\n"
    }
    return "<p class=\"key\">\n\(items.joined())</p>\n"
  }

  private static func place(_ at: Int64, _ time: ClosedRange<Int64>) -> Int64 {
    let at = min(max(at, time.lowerBound), time.upperBound) - time.lowerBound
    // Years in ms times 10,000 cannot overflow.
    return at * whole / max(1, time.upperBound - time.lowerBound)
  }

  private static func percent(_ place: Int64) -> String {
    "\(place / 100).\(place / 10 % 10)\(place % 10)%"
  }
}
