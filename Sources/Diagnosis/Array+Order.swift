import Primitives

extension Array {
  /// The urgent elements followed by the others, each in their present order.
  package func prioritizing(_ isUrgent: (Element) -> Bool) -> [Element] {
    sorted(on: isUrgent) { $0 && !$1 }
  }
}
