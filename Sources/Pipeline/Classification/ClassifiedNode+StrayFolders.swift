import Analysis
import Input
import Primitives

// A server whose logging is reloaded can write to another folder for a while, such as `logPath_IS_UNDEFINED`.
extension ClassifiedNode {
  /// Moves each folder that only fills gaps in the `logs` folder of the same installation into the node of that one.
  /// - Complexity: O(bytes) of such neighbours
  static func joiningStrayFolders(_ nodes: [ClassifiedNode]) -> [ClassifiedNode] {
    var all = nodes
    for index in nodes.indices.reversed() {
      guard
        let home = all.indices.first(where: { $0 != index && all[index].fillsGaps(of: all[$0]) })
      else { continue }
      all[home].logs += all[index].logs
      all.remove(at: index)
    }
    return all
  }

  private func fillsGaps(of home: ClassifiedNode) -> Bool {
    func mainFolder(_ node: ClassifiedNode) -> Path? {
      node.logs.lazy.map(\.stream.directory).first { $0.lastComponent.text == "logs" }
    }
    guard !isGiven, !home.isGiven, mainFolder(self) == nil,
      let installation = mainFolder(home)?.parent,
      logs.allSatisfy({
        $0.stream.directory.parent == installation
          || $0.stream.directory.parent.parent == installation
      }),
      Set([logs, home.logs].compactMap(Self.address)).count < 2
    else { return false }
    // The JVM and Tomcat keep their files, and a log that is seldom written has gaps of its own.
    let kinds = Set(logs.map(\.kind)).subtracting([.access, .jvm, .startOut])
    let (own, others) = (activity(in: kinds), home.activity(in: kinds))
    return others.contains { $0.upperBound - $0.lowerBound >= Tolerance.oneStart }
      && !own.contains { period in
        others.contains {
          period.lowerBound < $0.upperBound - Tolerance.sameMoment
            && $0.lowerBound + Tolerance.sameMoment < period.upperBound
        }
      }
  }

  /// The periods in which one of these logs was written without a pause.
  private func activity(in kinds: Set<LogKind>) -> [ClosedRange<Int64>] {
    var periods: [ClosedRange<Int64>] = []
    for log in logs where kinds.contains(log.kind) {
      log.read { record, _ in
        let time = record.timestamp
        if let last = periods.last, abs(time - last.upperBound) < Tolerance.deadNode {
          periods[periods.count - 1] = last.lowerBound...max(time, last.upperBound)
        } else {
          periods.append(time...time)
        }
        return true
      }
    }
    return periods
  }
}
