import Glibc
import Testing

/// The entry point of the tests.
///
/// SwiftPM would generate one, but to find XCTest cases for it, it needs an index of all sources, which slows every build.
@main
enum TestRunner {
  static func main() async {
    // As in the program, a write to a child that has exited must fail, and not end the process.
    signal(SIGPIPE, SIG_IGN)
    await __swiftPMEntryPoint() as Never
  }
}
