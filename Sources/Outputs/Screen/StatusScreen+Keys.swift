// What the keys do.
extension StatusScreen {
  package enum Key: Sendable, Hashable {
    case up, down, pageUp, pageDown, nextList, open, back, erase
    case character(Character)

    /// The number of lines by which the key moves down.
    fileprivate func step(page: Int) -> Int {
      [.up: -1, .down: 1, .pageUp: -page, .pageDown: page][self] ?? 0
    }
  }

  /// A text that fills the screen.
  enum Page: Sendable, Equatable {
    case help
    case task(id: String)
  }

  /// The lists of the screen, from top to bottom.
  enum List: Int, CaseIterable, Sendable {
    case nodes, instances, tasks, operations
  }

  /// Where the user is; it outlasts the reports.
  package struct Position: Sendable {
    /// Nil until a key is pressed.
    var selection: (list: List, index: Int)?
    /// The open page, with the first line that is shown of it.
    var opened: (page: Page, offset: Int)?
    var filter = ""
    /// True while characters go to the filter.
    var isTyping = false
    package fileprivate(set) var hasQuit = false

    package init() {}

    /// Edits the filter, and returns false for a key that moves the selection instead.
    fileprivate mutating func edit(with key: Key) -> Bool {
      switch key {
      case .character(let character): filter.append(character)
      case .erase: isTyping = filter.popLast() != nil
      case .open: isTyping = false
      case .back:
        filter = ""
        isTyping = false
      case .up, .down, .pageUp, .pageDown, .nextList:
        isTyping = false
        return false
      }
      selection = filter.isEmpty ? nil : (.instances, 0)
      return true
    }
  }

  private func count(of list: List, _ context: Context) -> Int {
    switch list {
    case .nodes: nodeNames(context).count
    case .instances: instances.count
    case .tasks: tasks.count
    case .operations: operations.count
    }
  }

  /// The selected entry: the first task until the user moves, and the nearest one if a list has shrunk.
  func selection(_ context: Context) -> (list: List, index: Int)? {
    if let (list, index) = context.position.selection, count(of: list, context) > 0 {
      return (list, min(index, count(of: list, context) - 1))
    }
    return [List.tasks, .instances, .nodes].first { count(of: $0, context) > 0 }.map { ($0, 0) }
  }

  /// The position after a key, on a screen of this size.
  package func position(after key: Key, columns: Int, rows: Int, _ context: Context) -> Position {
    var position = context.position
    if position.isTyping, position.edit(with: key) { return position }
    switch key {
    case .character("q"), .character("Q"): position.hasQuit = true
    case .character("?"): position.opened = position.opened?.page == .help ? nil : (.help, 0)
    case .character("/"):
      position.filter = ""
      position.isTyping = true
      position.opened = nil
    case .character("k"): return self.position(after: .up, columns: columns, rows: rows, context)
    case .character("j"): return self.position(after: .down, columns: columns, rows: rows, context)
    case .back where position.opened != nil: position.opened = nil
    case .back:
      position.filter = ""
      position.selection = nil
    default: move(&position, by: key, columns: columns, rows: rows, context)
    }
    return position
  }

  private func move(
    _ position: inout Position, by key: Key, columns: Int, rows: Int, _ context: Context
  ) {
    if let (page, offset) = position.opened {
      let last = max(0, details(of: page, columns: columns).count - (rows - 1))
      let next = min(offset, last) + key.step(page: max(1, rows - 2))
      position.opened = (page, min(max(0, next), last))
      return
    }
    guard let (list, index) = selection(context) else { return }
    let lists = List.allCases.filter { count(of: $0, context) > 0 }
    let previous = lists.last { $0.rawValue < list.rawValue }
    let next = lists.first { $0.rawValue > list.rawValue }
    let last = count(of: list, context) - 1
    switch (key, previous, next) {
    case (.open, _, _) where list == .tasks: position.opened = (.task(id: tasks[index].id), 0)
    case (.nextList, _, _): position.selection = (next ?? lists[0], 0)
    case (.down, _, let next?) where index == last: position.selection = (next, 0)
    case (.up, let previous?, _) where index == 0:
      position.selection = (previous, count(of: previous, context) - 1)
    case (.up, _, _), (.down, _, _), (.pageUp, _, _), (.pageDown, _, _):
      let shown = layout(columns: columns, rows: rows, context).sections.first { $0.list == list }
      let step = key.step(page: shown?.page.count ?? 1)
      position.selection = (list, min(max(0, index + step), last))
    default: break
    }
  }
}
