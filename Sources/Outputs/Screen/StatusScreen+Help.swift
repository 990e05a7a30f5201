import Primitives

extension StatusScreen {
  private static let helpTermWidth = 11

  /// The page that `?` opens, which explains the keys and the states.
  func help(_ writer: TextWriter) -> [String] {
    func section(_ title: WordingScreen, _ entries: [(String, WordingScreen)]) -> [String] {
      let lines = entries.flatMap { term, meaning in
        let gap = max(1, Self.helpTermWidth - TextColumns.width(term))
        let prefix = "  " + term + String(repeating: " ", count: gap)
        return writer.wrapped(words(meaning), prefix: prefix)
      }
      return [writer.line(.strong(words(title)))] + lines
    }
    let keys: [(String, WordingScreen)] = [
      ("↑ ↓ k j", .helpMove), ("PgUp PgDn", .helpPage), ("Tab", .helpNextList),
      ("Enter", .helpOpen), ("/", .helpFilter), ("Esc", .helpBack), ("Ctrl-L", .helpRedraw),
    ]
    let states: [(ClusterStatus.State, WordingScreen)] = [
      (.online, .helpOnline), (.offline, .helpOffline), (.unhealthy, .helpUnhealthy),
      (.gone, .helpGone), (.unknown, .helpUnknown),
    ]
    let marks = states.map { (words.text($0.0), $0.1) } + [("*", WordingScreen.inferred)]
    return section(.helpKeys, keys) + [""] + section(.helpStates, marks)
  }
}
