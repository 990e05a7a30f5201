// What the keys do.
extension StatusScreen {
  package enum Key: Sendable {
    case up, down, pageUp, pageDown, nextList, open, back
  }

  /// The lists of the screen, from top to bottom.
  enum List: Int, CaseIterable, Sendable {
    case nodes, instances, tasks, operations
  }

  /// Where the user is; it outlasts the reports.
  package struct Position: Sendable {
    /// Nil until a key is pressed.
    var selection: (list: List, index: Int)?
    /// The task that fills the screen, with the first line that is shown of it.
    var opened: (id: String, offset: Int)?

    package init() {}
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
    func step(page: Int) -> Int { [.up: -1, .down: 1, .pageUp: -page, .pageDown: page][key] ?? 0 }
    if let (id, offset) = position.opened {
      let last = max(0, details(of: id, columns: columns).count - (rows - 1))
      let next = min(max(0, min(offset, last) + step(page: max(1, rows - 2))), last)
      position.opened = key == .back ? nil : (id, next)
      return position
    }
    guard let (list, index) = selection(context) else { return position }
    let lists = List.allCases.filter { count(of: $0, context) > 0 }
    let next = lists.first { $0.rawValue > list.rawValue }
    let last = count(of: list, context) - 1
    switch key {
    case .back: position.selection = nil
    case .open: position.opened = list == .tasks ? (tasks[index].id, 0) : nil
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
