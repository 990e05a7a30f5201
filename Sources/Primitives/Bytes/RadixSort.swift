extension ContiguousArray<Int64> {
  /// Sorts the values without comparing them, which avoids mispredicted branches.
  /// - Complexity: O(`count`) for each byte of the distance between the smallest and the largest value
  package mutating func radixSort() {
    guard count > 48 else { return sort() }
    var (low, high) = (Int64.max, Int64.min)
    for value in self { (low, high) = (Swift.min(low, value), Swift.max(high, value)) }
    var sorted = self
    for shift in stride(from: 0, to: Int64.bitWidth - (high &- low).leadingZeroBitCount, by: 8) {
      func digit(_ value: Int64) -> Int { Int(((value &- low) &>> Int64(shift)) & 255) }
      var starts = InlineArray<256, Int>(repeating: 0)
      for value in self { starts[digit(value)] &+= 1 }
      var total = 0
      for index in 0..<256 { (starts[index], total) = (total, total &+ starts[index]) }
      var target = sorted.mutableSpan
      for value in self {
        target[starts[digit(value)]] = value
        starts[digit(value)] &+= 1
      }
      swap(&self, &sorted)
    }
  }
}
