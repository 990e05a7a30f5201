import Primitives

/// A part of a screen that shrinks to the height it is given.
struct ScreenSection {
  var heading: String
  /// The lines of each entry, the most important entry first.
  var entries: [[String]] = []
  /// The number of further entries, which were not formatted because they cannot fit.
  var omittedCount = 0
  /// Lines that are shown only if all entries fit.
  var notes: [String] = []

  private var fullHeight: Int {
    1 + entries.joined().count + (omittedCount > 0 ? 1 : 0) + notes.count
  }

  /// Stacks sections in at most `height` lines; `more` words the number of entries that do not fit.
  ///
  /// The sections grow in turns, so a long one cannot displace the others. Blank lines are dropped first.
  static func stack(_ sections: [ScreenSection], height: Int, more: (Int) -> String) -> [String] {
    var free = height
    var heights = sections.map { _ in 0 }
    func grow(to goal: (ScreenSection) -> Int) {
      let goals = sections.map(goal)
      for level in 0..<max(0, height) {
        for index in sections.indices where heights[index] == level && level < goals[index] {
          // A heading alone would look like an empty list.
          let step = level == 0 ? min(2, goals[index]) : 1
          guard step <= free else { continue }
          heights[index] += step
          free -= step
        }
      }
    }
    grow { min($0.fullHeight, 4) }
    let hasGaps = free >= sections.count
    if hasGaps { free -= sections.count }
    grow { $0.fullHeight }
    return zip(sections, heights).filter { $1 > 0 }.flatMap { section, height in
      (hasGaps ? [""] : []) + section.lines(height: height, more: more)
    }
  }

  private func lines(height: Int, more: (Int) -> String) -> [String] {
    let total = entries.count + omittedCount
    let shown = entries.prefix(total < height ? total : height - 2)
    let last = shown.count < total ? [more(total - shown.count)] : []
    var spare = height - 1 - shown.count - last.count
    var lines = [heading]
    for entry in shown {
      let kept = entry.prefix(1 + spare)
      spare -= kept.count - 1
      lines += kept
      if kept.count < entry.count { lines[lines.count - 1] += "…" }
    }
    return lines + last + notes.prefix(spare)
  }
}

extension TextColumns {
  /// Cuts a line to `limit` cells, ending with `…`; all colour codes stay, so that each is still reset.
  static func clipped(_ line: String, to limit: Int) -> String {
    guard width(line) > limit else { return line }
    var result = String.UnicodeScalarView()
    var (cells, isColour) = (0, false)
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
