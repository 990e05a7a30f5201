/// A value for each writer of logs, and a first one for `NodeID.none`.
package struct NodeTable<Element>: RandomAccessCollection, MutableCollection {
  private var rows: [Element]

  /// Takes the values in the order of their ids, beginning with that for `NodeID.none`.
  package init(_ rows: [Element] = []) { self.rows = rows }

  package init(repeating value: Element, nodeCount: Int) {
    rows = Array(repeating: value, count: nodeCount + 1)
  }

  package var startIndex: NodeID { .none }
  /// The id that the next value gets.
  package var endIndex: NodeID { NodeID(UInt16(rows.count)) }

  @inline(__always) package subscript(node: NodeID) -> Element {
    get { rows[Int(node.rawValue)] }
    _modify { yield &rows[Int(node.rawValue)] }
  }

  package mutating func append(_ value: Element) { rows.append(value) }
}

extension NodeTable: Sendable where Element: Sendable {}

// An array with a value for each server, in their order, can be indexed by their ids too.
extension Array {
  package var servers: Range<NodeID> { NodeID(1)..<NodeID(UInt16(count + 1)) }

  @inline(__always) package subscript(server: NodeID) -> Element {
    get { self[Int(server.rawValue) - 1] }
    _modify { yield &self[Int(server.rawValue) - 1] }
  }
}
