import Foundation
package import Testing

/// Chooses the cases of a test that repeats slow work many times.
///
/// `make test` runs a few of them. The full run, `make test TOOL=PROGRAM`, runs all.
package enum Sweep {
  /// The program that every command starts in a full run; nil in other runs.
  package static let tool = ProcessInfo.processInfo.environment["NACOSCOPE_TEST_TOOL"]
  package static var isFull: Bool { tool != nil }

  /// All cases in a full run, and otherwise `few`, which must be among them.
  package static func cases<Case: Equatable>(_ all: some Sequence<Case>, keeping few: [Case])
    -> [Case]
  {
    let all = Array(all)
    precondition(!few.isEmpty && few.allSatisfy(all.contains), "\(few) are not among the cases")
    return isFull ? all : few
  }

  /// All cases in a full run, and otherwise the first and every `step`th after it.
  package static func cases<Case>(_ all: some Sequence<Case>, every step: Int) -> [Case] {
    all.enumerated().filter { isFull || $0.offset % step == 0 }.map(\.element)
  }
}

extension Trait where Self == ConditionTrait {
  /// Leaves a slow test that has only one case to the full run.
  package static var fullRunOnly: Self { .enabled(if: Sweep.isFull) }
}
