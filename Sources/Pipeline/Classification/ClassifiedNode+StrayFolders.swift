import Events
import Input
import Primitives

// A server whose logging is reloaded can write to another folder for a while, such as `logPath_IS_UNDEFINED`.
extension ClassifiedNode {
  /// The periods in which each log was written without a pause, by its files.
  private typealias Activities = [[DiscoveredFile]: [ClosedRange<Int64>]]

  /// Moves each folder that only fills gaps in the `logs` folder of the same installation into the node of that one.
  /// - Complexity: O(bytes) of such neighbours
  static func joiningStrayFolders(_ nodes: [ClassifiedNode]) -> [ClassifiedNode] {
    var all = nodes
    var activities = Activities()
    for index in nodes.indices.reversed() {
      guard
        let home = all.indices.first(where: {
          $0 != index && all[index].fillsGaps(of: all[$0], &activities)
        })
      else { continue }
      all[home].logs += all[index].logs
      all.remove(at: index)
    }
    return all
  }

  private func fillsGaps(of home: ClassifiedNode, _ known: inout Activities) -> Bool {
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
    let (own, others) = (activity(in: kinds, &known), home.activity(in: kinds, &known))
    return others.contains { $0.upperBound - $0.lowerBound >= Tolerance.oneStart }
      && !own.contains { period in
        others.contains {
          period.lowerBound < $0.upperBound - Tolerance.sameMoment
            && $0.lowerBound + Tolerance.sameMoment < period.upperBound
        }
      }
  }

  private func activity(in kinds: Set<LogKind>, _ known: inout Activities) -> [ClosedRange<Int64>] {
    logs.filter { kinds.contains($0.kind) }.flatMap { log in
      let files = log.stream.files
      let periods = known[files] ?? Self.activity(of: log)
      known[files] = periods
      return periods
    }
  }

  private static func activity(of log: ClassifiedLog) -> [ClosedRange<Int64>] {
    var periods: [ClosedRange<Int64>] = []
    log.read { record, _ in
      let time = record.timestamp
      if let last = periods.last, abs(time - last.upperBound) < Tolerance.deadNode {
        periods[periods.count - 1] = last.lowerBound...max(time, last.upperBound)
      } else {
        periods.append(time...time)
      }
      return true
    }
    return periods
  }
}
