import EmbeddedPatterns
import Events
import Foundation
import Primitives
import Synchronization

@testable import Explaining

/// Explains texts with the shipped patterns, samples included.
enum ExplainHarness {
  static let plan: ExtractionPlan = {
    do {
      return try ExtractionPlan.shipped(withDetails: true)
    } catch {
      fatalError("\(error)")
    }
  }()

  /// Returns the explanations of `bytes`, fed in chunks of `size` bytes.
  static func explain(
    _ bytes: [UInt8], log: LogKind = .unknown, piece size: Int = .max
  ) -> [Explanation] {
    let desk = pool.withLock { $0[log]?.popLast() } ?? PooledExplainer(log)
    var made: [Explanation] = []
    var from = 0
    while from < bytes.count {
      let to = size < bytes.count - from ? from + size : bytes.count
      desk.explainer.consume(Array(bytes[from..<to])) { made.append($0) }
      from = to
    }
    desk.explainer.finish { made.append($0) }
    pool.withLock { $0[log, default: []].append(desk) }
    return made
  }

  /// A reusable explainer, pooled because indexing the samples costs more than explaining a text.
  private final class PooledExplainer: @unchecked Sendable {
    /// Used exclusively by the test that removed it from the pool.
    var explainer: Explainer
    init(_ log: LogKind) { explainer = Explainer(plan, log: log) }
  }

  private static let pool = Mutex<[LogKind: [PooledExplainer]]>([:])

  static func explain(_ text: String, log: LogKind = .unknown) -> [Explanation] {
    explain(Array(text.utf8), log: log)
  }

  static let inputs = URL(fileURLWithPath: #filePath).deletingLastPathComponent()
    .deletingLastPathComponent().appending(path: "Inputs")
}
