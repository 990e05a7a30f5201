import Primitives

/// A list on a screen, which shrinks to the height it is given and scrolls.
struct ScreenSection {
  let list: StatusScreen.List
  var heading: String
  /// The number of entries.
  var count = 0
  /// The entry that is shown in any case: the selected one, or else the most urgent.
  var focus = 0
  /// The lines of an entry; only those near `focus` are asked for.
  var entry: (Int) -> [String] = { _ in [] }
  /// Lines that are shown only if all entries fit.
  var notes: [String] = []
  /// The lines that the section gets before any other gets more.
  var baseHeight = 4
  /// True if the heading is a title, which leaves room to say which entries are on the screen.
  var hasTitle = false
  /// The lines that `share` has given to the section.
  var height = 0

  /// The width of the margin that marks the selected entry.
  static let marginWidth = 2

  /// Shares `height` lines among the sections, and says whether there is room for a blank line before each.
  ///
  /// The sections grow in turns, so a long one cannot displace the others. Spare lines go to the `favoured` lists
  /// first, in that order.
  static func share(
    _ height: Int, among sections: inout [ScreenSection], favoured: [StatusScreen.List]
  ) -> Bool {
    var free = height
    func grow(to goals: [Int]) {
      for level in 0..<max(0, height) {
        for index in sections.indices where sections[index].height == level {
          // A heading alone would look like an empty list.
          let step = level == 0 ? min(2, goals[index]) : 1
          guard level < goals[index], step <= free else { continue }
          sections[index].height += step
          free -= step
        }
      }
    }
    let full = sections.map {
      $0.count > height ? height : 1 + (0..<$0.count).flatMap($0.entry).count + $0.notes.count
    }
    grow(to: zip(full, sections).map { min($0, $1.baseHeight) })
    for list in favoured where sections.contains(where: { $0.list == list && $0.scrolls }) {
      grow(to: zip(full, sections).map { $1.list == list ? $0 : 0 })
    }
    let hasGaps = free >= sections.count
    if hasGaps { free -= sections.count }
    grow(to: full)
    return hasGaps
  }

  private var scrolls: Bool { count >= height }

  /// The entries that fit: the page that holds `focus`.
  var page: Range<Int> {
    guard scrolls else { return 0..<count }
    let size = min(count, max(1, height - (hasTitle ? 1 : 2)))
    let first = min(focus / size * size, count - size)
    return first..<first + size
  }

  /// At most `height` lines; `position` words the entries that are shown, if others are not.
  func lines(isSelected: Bool, position: (Range<Int>) -> String) -> [String] {
    var lines = [heading]
    var last: [String] = []
    if page.count < count {
      let range = "  " + position(page)
      if hasTitle { lines[0] += range } else { last = [range] }
    }
    var spare = max(0, height - 1 - page.count - last.count)
    for index in page {
      let all = entry(index)
      var kept = all.prefix(1 + spare).map { "  " + $0 }
      spare -= kept.count - 1
      if isSelected, index == focus { kept[0] = "> " + all[0] }
      if kept.count < all.count { kept[kept.count - 1] += "…" }
      lines += kept
    }
    return Array((lines + last + notes.map { "  " + $0 }).prefix(height))
  }
}

extension TextColumns {
  /// Cuts a line to `limit` cells, ending with `…`; all colour codes stay, so that each is still reset.
  static func clipped(_ line: String, to limit: Int) -> String {
    guard width(line) > limit else { return line }
    var result = String.UnicodeScalarView()
    var cells = 0
    var isColour = false
    for scalar in line.unicodeScalars {
      if isColour || scalar == "\u{1B}" {
        isColour = scalar != "m"
        result.append(scalar)
      } else if cells < limit {
        cells += width(String(scalar))
        result.append(cells < limit ? scalar : "…")
      }
    }
    return String(result)
  }
}
