import Testing

/// The entry point of the tests.
///
/// SwiftPM would generate one, but to find XCTest cases for it, it needs an index of all sources, which slows every build.
@main
enum TestRunner {
  static func main() async {
    await __swiftPMEntryPoint() as Never
  }
}
