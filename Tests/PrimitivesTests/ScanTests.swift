import Primitives
import Testing

@Suite("Byte searches")
struct ScanTests {
  @Test("near and far agree with a plain search for every start, end and target")
  func agree() {
    var random = SplitMix64Generator(seed: 11)
    for round in 0..<200 {
      let bytes = (0..<Int.random(in: 1...40, using: &random)).map { _ in
        UInt8.random(in: 97...101, using: &random)
      }
      unsafe bytes.withUnsafeBytes { raw in
        guard let base = raw.baseAddress else { return }
        for from in 0...bytes.count {
          let to = Int.random(in: from...bytes.count, using: &random)
          let expected = bytes[from..<to].firstIndex(of: 99) ?? to
          let near = unsafe ByteSearch.near(99, in: base, from: from, to: to)
          let far = unsafe ByteSearch.far(99, in: base, from: from, to: to)
          let last = unsafe ByteSearch.last(99, in: base, from: from, to: to)
          #expect(near == expected, "seed 11, round \(round)")
          #expect(far == expected, "seed 11, round \(round)")
          #expect(last == bytes[from..<to].lastIndex(of: 99), "seed 11, round \(round)")
        }
      }
    }
  }

  @Test("texts of any length are equal only if every byte is")
  func equal() {
    for count in 0...70 {
      let text = (0..<count).map { UInt8($0) }
      for changed in -1..<count {
        var other = text
        if changed >= 0 { other[changed] ^= 128 }
        let same = unsafe text.withUnsafeBytes { a in
          unsafe other.withUnsafeBytes { b in
            guard let a = a.baseAddress, let b = b.baseAddress else { return count == 0 }
            return unsafe PackedBytes.equal(a, b, count: count)
          }
        }
        #expect(same == (changed < 0), "\(count) bytes, \(changed)")
      }
    }
  }

  @Test("the first of sixteen bytes below a threshold is found")
  func below() {
    for place in 0...16 {
      var bytes = [UInt8](repeating: 200, count: 16)
      if place < 16 { bytes[place] = 32 }
      unsafe bytes.withUnsafeBytes { raw in
        guard let base = raw.baseAddress else { return }
        let first = unsafe ByteSearch.first(below: 33, of16: base)
        let none = unsafe ByteSearch.first(below: 32, of16: base)
        #expect(first == place)
        #expect(none == 16)
      }
    }
  }

  @Test("high bytes and zeros need no special treatment")
  func allBytes() {
    let bytes = (0...255).map { UInt8($0) }
    unsafe bytes.withUnsafeBytes { raw in
      guard let base = raw.baseAddress else { return }
      for byte in bytes {
        let near = unsafe ByteSearch.near(byte, in: base, from: 0, to: 256)
        #expect(near == Int(byte))
      }
    }
  }

  @Test(
    "a word is found at any offset and line length, even after near matches"
  )
  func words() {
    for length in 6...70 {
      let others = Array(String(repeating: "CausedCxxxxd", count: 6).utf8.prefix(length))
        .map { $0 == UInt8(ascii: "u") ? UInt8(ascii: "x") : $0 }
      #expect(ByteSearch.find("Caused", in: others.span) == nil)
      for place in 0...length - 6 {
        var bytes = others
        bytes.replaceSubrange(place..<place + 6, with: "Caused".utf8)
        #expect(ByteSearch.find("Caused", in: bytes.span) == place)
        #expect(ByteSearch.find("Caused", in: bytes.span.extracting(0..<place + 5)) == nil)
      }
    }
  }

  @Test("spans are searched and compared")
  func spans() {
    let bytes = Array("PUT /nacos/v1 HTTP/1.1".utf8)
    let span = bytes.span
    #expect(ByteSearch.find(UInt8(ascii: "/"), in: span) == 4)
    #expect(ByteSearch.find(UInt8(ascii: "/"), in: span, from: 5) == 10)
    #expect(ByteSearch.find(UInt8(ascii: "?"), in: span) == nil)
    #expect(ByteSearch.find(UInt8(ascii: "/"), in: span, from: 99) == nil)
    #expect(ByteSearch.find("HTTP/", in: span) == 14)
    #expect(ByteSearch.find("HTTP/2", in: span) == nil)
    #expect(ByteSearch.find("", in: span) == nil)
    #expect(ByteSearch.hasPrefix("PUT ", in: span) == true)
    #expect(ByteSearch.hasPrefix("/nacos", in: span, from: 4) == true)
    #expect(ByteSearch.hasPrefix("1.1 and more", in: span, from: 19) == false)
    #expect(ByteSearch.hasPrefix("x", in: span, from: 23) == false)
    #expect(ByteSearch.equals(span, "PUT /nacos/v1 HTTP/1.1") == true)
    #expect(ByteSearch.equals(span, "PUT") == false)
    let none: [UInt8] = []
    #expect(ByteSearch.find(1, in: none.span) == nil)
    #expect(ByteSearch.hasPrefix("", in: none.span) == true)
  }
  @Test("a search in a range stays within that range")
  func ranges() {
    let bytes = Array("GET /a?ip=1 HTTP/1.1".utf8)
    let span = bytes.span
    let query = ByteRange(7, 11)
    #expect(ByteSearch.find(UInt8(ascii: "="), in: span, range: query) == 9)
    #expect(ByteSearch.find(UInt8(ascii: " "), in: span, range: query) == nil)
    #expect(ByteSearch.find("=1", in: span, range: query) == 9)
    #expect(ByteSearch.find("1 ", in: span, range: query) == nil)
    #expect(ByteSearch.hasPrefix("ip=", in: span, range: query) == true)
    #expect(ByteSearch.hasPrefix("ip=1 ", in: span, range: query) == false)
    #expect(ByteSearch.equals(span, range: query, "ip=1") == true)
    #expect(ByteSearch.equals(span, range: query, "ip=") == false)
    #expect(ByteSearch.equals(span, range: ByteRange(7, 7), "") == true)
    for none in [ByteRange.none, ByteRange(9, 7), ByteRange(7, 99)] {
      #expect(ByteSearch.find(UInt8(ascii: "="), in: span, range: none) == nil)
      #expect(ByteSearch.find("=", in: span, range: none) == nil)
      #expect(ByteSearch.hasPrefix("", in: span, range: none) == false)
    }
  }

  @Test(
    "the bulk search finds line feeds for any start offset and line length",
    arguments: [1, 7, 64, 300, 5_000])
  func lineFeeds(longest: Int) {
    var random = SplitMix64Generator(seed: UInt64(longest))
    var bytes: [UInt8] = []
    for _ in 0..<400 {
      // Blank lines in a row now and then, and bytes that share bits with a line feed.
      let count =
        Int.random(in: 0...3, using: &random) == 0 ? 0 : Int.random(in: 0...longest, using: &random)
      bytes += (0..<count).map { _ in
        [UInt8]([9, 11, 13, 42, 138]).randomElement(using: &random) ?? 9
      }
      bytes.append(10)
    }
    let ends = bytes.indices.filter { bytes[$0] == 10 }
    var feeds = LineFeedScanner()
    unsafe bytes.withUnsafeBytes { raw in
      guard let base = raw.baseAddress else { return }
      for limit in [bytes.count, bytes.count - 1, bytes.count / 2] {
        var at = Int.random(in: 0...min(100, limit), using: &random)
        feeds.begin(at: at)
        while at < limit {
          let found = unsafe feeds.first(in: base, from: at, to: limit)
          #expect(found == ends.first { $0 >= at && $0 < limit } ?? limit)
          // Blank lines after a record are skipped without a search.
          at =
            found + 1
            + (Bool.random(using: &random)
              ? 0 : bytes[min(found + 1, bytes.count - 1)...].prefix { $0 == 10 }.count)
        }
      }
    }
  }
}

/// A generator whose numbers depend on its seed only (SplitMix64).
struct SplitMix64Generator: RandomNumberGenerator {
  private var state: UInt64
  init(seed: UInt64) { state = seed }
  mutating func next() -> UInt64 {
    state &+= 0x9E37_79B9_7F4A_7C15
    var z = state
    z = (z ^ (z >> 30)) &* 0xBF58_476D_1CE4_E5B9
    z = (z ^ (z >> 27)) &* 0x94D0_49BB_1331_11EB
    return z ^ (z >> 31)
  }
}
