import Primitives

/// The topics that an output has stated so far, which none of its later parts repeats.
struct StatementSelection {
  private var stated: Set<Statement.Topic>

  init(stated: [Statement.Topic] = []) { self.stated = Set(stated) }

  mutating func insert(_ topics: [Statement.Topic]) { stated.formUnion(topics) }

  func has(_ topic: Statement.Topic) -> Bool { stated.contains(topic) }

  /// The statements that say something new, each topic once.
  func selecting(_ statements: [Statement]) -> [Statement] {
    var own: Set<Statement.Topic> = []
    return statements.filter { statement in
      guard !statement.isEmpty else { return false }
      guard let topic = statement.topic else { return true }
      return !has(topic) && own.insert(topic).inserted
    }
  }

  /// The findings, node problems or operations that are still to be described.
  func remaining<Item: Identifiable<String>>(_ items: [Item]) -> [Item] {
    stated.isEmpty ? items : items.borrowed.filter { !has(.item($0.id)) }
  }
}

extension Facts.Finding: Identifiable {}
extension Facts.NodeProblem: Identifiable {}
extension Facts.Operation: Identifiable {}
