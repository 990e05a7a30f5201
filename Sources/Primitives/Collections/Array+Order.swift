extension Array {
  /// The urgent elements followed by the others, each in their present order.
  package func prioritizing(_ isUrgent: (Element) -> Bool) -> [Element] {
    sorted(on: isUrgent) { $0 && !$1 }
  }

  /// The elements that meet the condition, or all if none does.
  package func preferring(_ isPreferred: (Element) -> Bool) -> Self {
    let preferred = filter(isPreferred)
    return preferred.isEmpty ? self : preferred
  }
}
