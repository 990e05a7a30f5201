import Glibc
import Testing

@testable import Input

@Suite("Conversion of other encodings to UTF-8")
struct TextEncodingTests {
  private static let text = "a 订单 1\nb\n订 2\n"
  /// The sample text in GBK.
  private static let chinese: [UInt8] =
    [
      0x61, 0x20, 0xB6, 0xA9, 0xB5, 0xA5, 0x20, 0x31, 0x0A, 0x62, 0x0A, 0xB6, 0xA9, 0x20, 0x32,
      0x0A,
    ]

  @Test("each encoding is detected from the first bytes")
  func forms() {
    let little = TextEncodingTests.text.utf16.flatMap { [UInt8($0 & 0xFF), UInt8($0 >> 8)] }
    let big = TextEncodingTests.text.utf16.flatMap { [UInt8($0 >> 8), UInt8($0 & 0xFF)] }
    #expect(TextEncoding(([0xFF, 0xFE] + little)[...]) == .wide(isLittle: true))
    #expect(TextEncoding(([0xFE, 0xFF] + big)[...]) == .wide(isLittle: false))
    #expect(TextEncoding(TextEncodingTests.chinese[...]) == .chinese)
    #expect(TextEncoding(Array("a\rb\r".utf8)[...]) == .returns)
    #expect(TextEncoding(Array(TextEncodingTests.text.utf8)[...]) == nil)
    #expect(TextEncoding([0x61, 0xFF, 0x0A]) == nil)
    for (form, bytes) in [
      (TextEncoding.wide(isLittle: true), little), (.wide(isLittle: false), big),
      (.chinese, TextEncodingTests.chinese),
    ] {
      for cut in 0...bytes.count {
        let decoder = TextDecoder(form)
        let made =
          decoder.decode(bytes[..<cut], isLast: false) + decoder.decode(bytes[cut...], isLast: true)
        #expect(
          String(decoding: made, as: UTF8.self) == TextEncodingTests.text, "\(form), cut at \(cut)")
      }
    }
  }

  @Test("a lone surrogate or odd byte does not corrupt the following text")
  func spoiltWide() {
    let decoder = TextDecoder(.wide(isLittle: true))
    let bytes: [UInt8] = [0x3D, 0xD8, 0x61, 0x00, 0x62]
    #expect(decoder.decode(bytes[...], isLast: true) == Array("\u{FFFD}ab".utf8))
  }

  @Test(
    "every GB18030 character matches the system's iconv",
    .enabled(if: IconvConverter() != nil, "this system's iconv has no GB18030"))
  func characters() throws {
    let system = try #require(IconvConverter())
    var codes: [[UInt8]] = []
    for first in UInt8(0x81)...0xFE {
      codes += (UInt8(0x40)...0xFE).filter { $0 != 0x7F }.map { [first, $0] }
      for second in UInt8(0x30)...0x39 {
        // One final digit is enough, because these characters are consecutive.
        codes += (UInt8(0x81)...0xFE).map { [first, second, $0, 0x35] }
      }
    }
    var compared = 0
    for code in codes {
      // User-defined characters are left unchanged.
      guard let known = system.character(code), known.properties.generalCategory != .privateUse
      else { continue }
      compared += 1
      let made = String(decoding: ChineseText.decoded(code[...]), as: UTF8.self)
      if made != String(known) { Issue.record("\(code): \(made), not \(known)") }
    }
    #expect(compared > 100_000)
  }
}

/// iconv(3) of the system.
@safe
private final class IconvConverter {
  private let converter: iconv_t

  init?() {
    guard let opened = unsafe iconv_open("UTF-8", "GB18030"),
      unsafe opened != iconv_t(bitPattern: -1)
    else { return nil }
    unsafe converter = opened
  }

  deinit { unsafe iconv_close(converter) }

  /// Decodes one character, or returns nil if iconv rejects the code.
  func character(_ code: [UInt8]) -> Unicode.Scalar? {
    var input = code.map { CChar(bitPattern: $0) }
    var output = [CChar](repeating: 0, count: 8)
    return unsafe input.withUnsafeMutableBufferPointer { from in
      unsafe output.withUnsafeMutableBufferPointer { to in
        var (source, left) = (from.baseAddress, from.count)
        var (target, room) = (to.baseAddress, to.count)
        guard unsafe iconv(converter, &source, &left, &target, &room) == 0 else { return nil }
        let bytes = unsafe to[..<(to.count - room)].map { UInt8(bitPattern: $0) }
        let scalars = String(decoding: bytes, as: UTF8.self).unicodeScalars
        return scalars.count == 1 ? scalars.first : nil
      }
    }
  }
}
