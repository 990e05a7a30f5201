import Primitives
import Testing

@Suite("Radix sort")
struct RadixSortTests {
  @Test("It agrees with the standard sort", arguments: [0, 3, 700], [0, 45, 56, 63])
  func order(count: Int, droppedBits: Int) {
    let values = (0..<Int64(count)).map { ($0 &* 0x5851_F42D_4C95_7F2D) >> droppedBits }
    var sorted = ContiguousArray(values)
    sorted.radixSort()
    #expect(Array(sorted) == values.sorted())
  }
}
