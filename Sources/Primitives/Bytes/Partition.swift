extension RandomAccessCollection {
  /// Returns the index of the first element that satisfies the predicate, or `endIndex` if none does.
  ///
  /// All elements that satisfy it must come after those that do not.
  /// - Complexity: O(log n)
  @inlinable
  public func partitioningIndex(where isInSecondPart: (Element) -> Bool) -> Index {
    var low = startIndex
    var count = distance(from: startIndex, to: endIndex)
    while count > 0 {
      let middle = index(low, offsetBy: count / 2)
      if isInSecondPart(self[middle]) {
        count /= 2
      } else {
        low = index(after: middle)
        count -= count / 2 + 1
      }
    }
    return low
  }
}
