import Synchronization

/// Translates the numbers of the lines that are read to those in the user's file.
///
/// All copies of a `DiscoveredFile` share one, because the changes that collectors cause show only while it is read.
final class LineNumbers: Hashable, Sendable {
  /// The changes made by the temporary copies, in the order in which those were written.
  let ofCopies: [LineMap]
  private let ofCollectors = Mutex<[LineMap]>([])

  init(ofCopies: [LineMap] = []) { self.ofCopies = ofCopies }

  /// Records the changes in the lines that `reader` has returned.
  func update(from reader: FileReader) {
    guard let maps = reader.decoder?.lineMaps, !maps.isEmpty else { return }
    ofCollectors.withLock { known in
      if known.count != maps.count { known = maps.map { _ in LineMap() } }
      for i in maps.indices { known[i].catchUp(with: maps[i]) }
    }
  }

  func original(of line: Int) -> Int {
    let inCopy = ofCollectors.withLock { $0.reversed().reduce(line) { $1.source(of: $0) } }
    return ofCopies.reversed().reduce(inCopy) { $1.source(of: $0) }
  }

  /// The numbers follow from the other properties of a file, so they never distinguish two.
  static func == (a: LineNumbers, b: LineNumbers) -> Bool { true }
  func hash(into hasher: inout Hasher) {}
}
