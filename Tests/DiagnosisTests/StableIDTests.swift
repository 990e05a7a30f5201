import Primitives
import Testing

@testable import Diagnosis
@testable import Outputs
@testable import Samples

@Suite("Ids")
struct StableIDTests {
  @Test("An id is the hash of its joined parts", arguments: [0, 15, 16, 0xABC << 48, UInt64.max])
  func joinedParts(number: UInt64) {
    var id = StableID(["订单", ""])
    id.append(hexadecimal: number)
    let text = Array("订单\u{1F}\u{1F}\(String(number, radix: 16))".utf8)
    let hash = SHA256.hexadecimal(text.span)
    #expect(id.text(prefix: "f-") == "f-\(hash.prefix(16))")
  }

  @Test("An id needs no part")
  func noParts() {
    #expect(StableID([]).text(prefix: "d-") == "d-e3b0c44298fc1c14")
  }

  @Test("An evidence id is the number after an e", arguments: [0, 1, 9, 10, 100_000])
  func evidence(number: Int) {
    #expect(Facts.Evidence.id(number) == "e\(number)")
  }
}
