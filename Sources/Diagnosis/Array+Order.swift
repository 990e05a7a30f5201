extension Array {
  /// The urgent elements followed by the others, each in their present order.
  package func prioritizing(_ isUrgent: (Element) -> Bool) -> [Element] {
    filter(isUrgent) + filter { !isUrgent($0) }
  }
}
