import Testing

@testable import Input

@Suite("Standard input that is not stored is still read in full")
struct SpooledInputTests {
  @Test(arguments: [(0, .max), (100_000, .max), (.max, 100_000)] as [(Int64, Int64)])
  func longPlainLog(maxPlainBytes: Int64, maxBytes: Int64) throws {
    let text = (0..<20_000).flatMap { "2026-11-23 07:30:48,931 INFO line \($0)\n".utf8 }
    var options = SpooledInput.SpoolOptions()
    let file = try TemporaryFile(in: options.directories)
    try file.write(text)
    let source = try OpenFile(file.path)
    defer { withExtendedLifetime((file, source)) {} }
    (options.descriptor, options.maxPlainBytes, options.maxBytes) = (
      source.number, maxPlainBytes, maxBytes
    )
    let input = SpooledInput(options)
    #expect(input.spool(nil, nil) == nil && input.errors.isEmpty)
    let reader = try #require(input.streamingReader)
    let isSame = (0..<100).flatMap { _ in reader.read(9_999).bytes } == text
    #expect(isSame)
  }
}
