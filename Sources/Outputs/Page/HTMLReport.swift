import Primitives

/// Renders a report as a self-contained HTML page that also works without JavaScript.
///
/// All text goes through `html`, which escapes it, and the content security policy allows only the page's own script.
/// Cited lines appear in the part that cites them, or else at the end.
package enum HTMLReport {
  static func render(_ page: HTMLPage, _ options: RenderOptions) -> String {
    let words = Localizer(Redactor(options))
    func label(_ entry: some MessageArgument) -> String { Escaping.html(words.text(entry)) }
    let filter = label(page.filter)
    var kept = ""
    var reload = ""
    if let time = options.refreshedAt {
      kept = ofRun("<p id=\"kept\">\(html(words(WordingPicture.kept(time: time))))</p>\n")
      // Fallback for browsers without JavaScript.
      reload = "\n<noscript><meta http-equiv=\"refresh\" content=\"15\"></noscript>"
    }
    var body = BodyWriter(page, words)
    let notes = body.text(page.notes)
    let cells = page.figures.map {
      "<div><dt>\(html($0.label))</dt><dd>\(html($0.value))</dd></div>"
    }
    let figures = cells.isEmpty ? "" : "\n<dl class=\"figures\">\(cells.joined())</dl>"
    let sections = page.sections.map { body.text($0) }.joined()
    let policy =
      "default-src 'none'; style-src 'sha256-\(styleHash)'; script-src 'sha256-\(scriptHash)'; "
      + "base-uri 'none'; form-action 'none'"
    return """
      <!doctype html>
      <!-- nacoscope.report/1 -->
      <html lang="\(options.language == .zh ? "zh-CN" : "en")"><head><meta charset="utf-8">
      <meta http-equiv="Content-Security-Policy" content="\(policy)">
      <meta name="viewport" content="width=device-width,initial-scale=1"><meta name="referrer" content="no-referrer">\(reload)
      <title>\(Escaping.html((page.headline + " · " + page.title).plainText))</title>
      <style>\(style)</style></head><body data-copy="\(label(WordingPage.copy))" data-copied="\(label(WordingPage.copied))">
      <main><header class="\(page.tone.map { "\($0)" } ?? "")"><p>\(html(page.title))</p><h1>\(html(page.headline))</h1>
      \(notes)\(kept)</header>\(figures)
      <div id="filter" hidden><input id="about" type="search" autocomplete="off" placeholder="\(filter)" aria-label="\(filter)">
      <span id="none" role="status" hidden>\(label(WordingPicture.noMatch))</span></div>
      \(SVGChartRenderer.patterns)\(sections)</main>
      <nav aria-label="\(label(WordingPage.contents))">\(body.contents)</nav>
      <script>\(script)</script></body></html>

      """
  }

  /// Converts rich text to escaped HTML; no other function does.
  static func html(_ phrase: RichText) -> String {
    phrase.pieces.reduce(into: "") { text, piece in
      switch piece {
      case .own(let words), .foreign(let words): text += Escaping.html(words)
      case .code(let words):
        // A name looks the same whether it stands alone or in a sentence of a rule.
        let kind = words.contains(" ") ? "typed" : "word"
        text += "<code class=\"\(kind)\">\(Escaping.html(words))</code>"
      case .strong(let phrase): text += "<strong>\(html(phrase))</strong>"
      case .evidence(let id):
        let id = Escaping.html(id)
        text += "<a href=\"#\(id)\">\(id)</a>"
      case .link(let address):
        let shown = Escaping.html(address)
        guard address.hasPrefix("https://") else { return text += shown }
        text += "<a href=\"\(shown)\" rel=\"noreferrer\">\(shown)</a>"
      case .toned(let phrase, let tone):
        text += "<span class=\"chip \(tone)\">\(html(phrase))</span>"
      }
    }
  }

  static func folded(_ kind: String, _ title: RichText, _ inner: String) -> String {
    "<details class=\"\(kind)\"><summary>\(html(title))</summary>\n\(inner)</details>\n"
  }

  private static func ofRun(_ inner: String) -> String { "<!-- run -->\n\(inner)<!-- /run -->\n" }

  /// Renders a page's sections, and tracks the table of contents and the cited lines already shown.
  private struct BodyWriter {
    /// The number of card items shown before the rest is collapsed.
    private static let openItems = 5

    private let words: Localizer
    private let citations: [String: CitedLine]
    /// Ids of the cited lines already on the page.
    private var written: Set<String> = []
    private var sectionCount = 0
    /// The HTML of the table of contents.
    private(set) var contents = ""

    init(_ page: HTMLPage, _ words: Localizer) {
      self.words = words
      let all = page.blocks.flatMap { block -> [CitedLine] in
        if case .evidence(let citations) = block { citations } else { [] }
      }
      citations = Dictionary(firstOf: all.map { ($0.id, $0) })
    }

    mutating func text(_ section: HTMLPage.Section) -> String {
      let inner =
        switch section.content {
        case .blocks(let blocks): text(blocks)
        case .cards(let cards, let tone): cards.map { text($0, tone) }.joined()
        case .activity(let activity, let chart?): SVGChartRenderer.page(chart, below: activity)
        case .activity(let activity, nil): SVGChartRenderer.page(activity)
        }
      // A section may be empty, or have only lines that were already shown.
      guard !inner.isEmpty else { return "" }
      sectionCount += 1
      contents += "<a href=\"#s\(sectionCount)\">\(html(section.title))</a>"
      return "<details id=\"s\(sectionCount)\"\(section.isOpen ? " open" : "")>"
        + "<summary><h2>\(html(section.title))</h2></summary>\n\(inner)</details>\n"
    }

    mutating func text(_ blocks: [DocumentBlock]) -> String { blocks.map { text($0) }.joined() }

    private mutating func text(_ block: DocumentBlock) -> String {
      switch block {
      case .heading(let title, _): return "<h3>\(html(title))</h3>\n"
      case .paragraph(let phrase): return "<p>\(html(phrase))</p>\n"
      case .list(let items, let isNumbered):
        let tag = isNumbered ? "ol" : "ul"
        return "<\(tag)>\n" + items.map { "<li>\(html($0))</li>\n" }.joined() + "</\(tag)>\n"
      case .checklist(let items): return text(DocumentBlock.list(items))
      case .table(let table): return text(table)
      case .command(let command): return text(command: command)
      case .picture(let picture): return SVGChartRenderer.page(picture)
      case .part(let title, _, let blocks):
        var inner = text(blocks)
        let cited = unwritten(block.phrases.flatMap(\.evidence).compactMap { citations[$0] })
        if !cited.isEmpty {
          let count = words(WordingPage.logLines(count: cited.count))
          inner += folded("cited", count, text(cited))
        }
        return folded("part", title, inner)
      case .folded(let label, let blocks): return folded("more", label, text(blocks))
      case .evidence(let citations): return text(unwritten(citations))
      case .ofRun(let blocks): return ofRun(text(blocks))
      }
    }

    private func text(_ card: HTMLPage.TaskCard, _ tone: SemanticColor) -> String {
      let items = card.items.map { item in
        "<div class=\"item\">\(html(item.name))\(item.command.map(text(command:)) ?? "")</div>\n"
      }
      var inner = items.prefix(Self.openItems).joined()
      if case let more = items.dropFirst(Self.openItems), !more.isEmpty {
        inner += folded("more", words(WordingPage.more(count: more.count)), more.joined())
      }
      var notes = [card.footnote]
      if card.leftOut > 0 { notes.insert(words(WordingPage.capped(count: card.leftOut)), at: 0) }
      let footnote = notes.joined(separator: " ")
      if !footnote.isEmpty { inner += "<p class=\"dim\">\(html(footnote))</p>" }
      return "<article class=\"\(tone)\"><p>\(html(card.says))</p>\n\(inner)</article>\n"
    }

    private func text(command: String) -> String {
      "<div class=\"command\"><pre>\(Escaping.html(command, keepsLineEnds: true))</pre></div>"
    }

    /// Renders a table; each cell carries its column heading for the stacked layout on phones.
    private func text(_ table: Table) -> String {
      let head = table.head.map { "<th scope=\"col\">\(html($0))</th>" }.joined()
      let names = table.head.map { Escaping.html($0.plainText) }
      let rows = table.rows.enumerated().map { place, row in
        var cells = row.map(html)
        if let path = table.pages[place] {
          let address = path.map(Escaping.urlComponent).joined(separator: "/")
          cells[0] = "<a href=\"./\(address)\">\(cells[0])</a>"
        }
        return "<tr>" + zip(names, cells).map { "<td data-of=\"\($0)\">\($1)</td>" }.joined()
          + "</tr>\n"
      }
      return "<div class=\"scroll\"><table><thead><tr>\(head)</tr></thead>"
        + "<tbody>\n\(rows.joined())</tbody></table></div>\n"
    }

    /// Returns the cited lines that are not on the page yet, and marks them as written.
    private mutating func unwritten(_ citations: [CitedLine]) -> [CitedLine] {
      citations.filter { written.insert($0.id).inserted }
    }

    /// Renders cited lines, each with its id as the link target.
    private func text(_ citations: [CitedLine]) -> String {
      guard !citations.isEmpty else { return "" }
      let items = citations.map { line in
        "<li id=\"\(Escaping.html(line.id))\">\(Escaping.html(line.id)) \(html(line.location))"
          + "<pre>\(Escaping.html(line.text, keepsLineEnds: true))</pre></li>\n"
      }
      return "<ul class=\"lines\">\n\(items.joined())</ul>\n"
    }
  }
}
