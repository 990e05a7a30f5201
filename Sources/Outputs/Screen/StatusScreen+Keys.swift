// What the keys do.
extension StatusScreen {
  package enum Key: Sendable, Hashable {
    case up, down, pageUp, pageDown, nextList, open, back, erase
    case character(Character)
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
      case .back: (filter, isTyping) = ("", false)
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
    case .character("/"): (position.filter, position.isTyping, position.opened) = ("", true, nil)
    case .back where position.opened == nil: (position.filter, position.selection) = ("", nil)
    default:
      let arrows: [Key: Key] = [.character("k"): .up, .character("j"): .down]
      return moved(position, by: arrows[key] ?? key, columns: columns, rows: rows, context)
    }
    return position
  }

  private func moved(_ start: Position, by key: Key, columns: Int, rows: Int, _ context: Context)
    -> Position
  {
    var position = start
    func step(page: Int) -> Int { [.up: -1, .down: 1, .pageUp: -page, .pageDown: page][key] ?? 0 }
    if let (page, offset) = position.opened {
      let last = max(0, details(of: page, columns: columns).count - (rows - 1))
      let next = min(max(0, min(offset, last) + step(page: max(1, rows - 2))), last)
      position.opened = key == .back ? nil : (page, next)
      return position
    }
    guard let (list, index) = selection(context) else { return position }
    let lists = List.allCases.filter { count(of: $0, context) > 0 }
    let next = lists.first { $0.rawValue > list.rawValue }
    let last = count(of: list, context) - 1
    switch key {
    case .back, .erase, .character: break
    case .open: position.opened = list == .tasks ? (.task(id: tasks[index].id), 0) : nil
    case .nextList: position.selection = (next ?? lists[0], 0)
    case .down where index == last: position.selection = next.map { ($0, 0) } ?? (list, index)
    case .up where index == 0:
      let previous = lists.last { $0.rawValue < list.rawValue }
      position.selection = previous.map { ($0, count(of: $0, context) - 1) } ?? (list, index)
    case .up, .down, .pageUp, .pageDown:
      let shown = layout(columns: columns, rows: rows, context).parts.first { $0.list == list }
      let page = shown.map { $0.section.page(height: $0.height).count } ?? 1
      position.selection = (list, min(max(0, index + step(page: page)), last))
    }
    return position
  }
}
