extension ContiguousArray<Int64> {
  /// Sorts the values without comparing them, which avoids mispredicted branches.
  /// - Complexity: O(`count`) for each byte of the distance between the smallest and the largest value
  package mutating func radixSort() {
    guard count > 256, let low = self.min(), let high = self.max() else { return sort() }
    var sorted = self
    for shift in stride(from: 0, to: Int64.bitWidth - (high &- low).leadingZeroBitCount, by: 8) {
      func digit(_ value: Int64) -> Int { Int(((value &- low) &>> Int64(shift)) & 255) }
      var starts = [Int](repeating: 0, count: 257)
      for value in self { starts[digit(value) + 1] += 1 }
      for index in 1..<256 { starts[index] += starts[index - 1] }
      for value in self {
        sorted[starts[digit(value)]] = value
        starts[digit(value)] += 1
      }
      swap(&self, &sorted)
    }
  }
}
