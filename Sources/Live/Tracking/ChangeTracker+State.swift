import Detectors
import Primitives

/// The saved form of a `ChangeTracker`, in the current format or in one of an earlier release.
package enum SavedChanges {
  /// One line per entry: its time, id, severity, phase and call count, then the id and severity of each member.
  case current([UInt8])
  /// The same without the time, for which the position of the run that wrote it stands in.
  case undated([UInt8], position: Int64)
  /// One line per finding: its id, the rank of its severity, and 1 if it has healed.
  case findings([UInt8], position: Int64)

  /// The fields of each line in the current format.
  fileprivate var rows: [[String]] {
    func rows(_ bytes: [UInt8]) -> [[String]] {
      String(decoding: bytes, as: UTF8.self).split(separator: "\n")
        .map { $0.split(separator: " ").map(String.init) }
    }
    switch self {
    case .current(let bytes): return rows(bytes)
    case .undated(let bytes, let position): return rows(bytes).map { ["\(position)"] + $0 }
    case .findings(let bytes, let position):
      return rows(bytes).compactMap { row in
        guard row.count == 3,
          let severity = Severity.allCases.first(where: { $0.rank == Int(row[1]) })?.rawValue
        else { return nil }
        let phase = row[2] == "1" ? ChangeTracker.Phase.over : .ongoing
        return ["\(position)", row[0], severity, "\(phase.rawValue)", "0", row[0], severity]
      }
    }
  }
}

extension ChangeTracker {
  /// Restores the entries, skipping invalid lines.
  init(_ saved: SavedChanges?) {
    self.init()
    guard let saved else { return }
    for row in saved.rows {
      guard row.count >= 5, let time = Int64(row[0]), let severity = Severity(rawValue: row[2]),
        let phase = UInt8(row[3]).flatMap(Phase.init), let calls = Int(row[4])
      else { continue }
      var entry = Entry(
        id: row[1], severity: severity, phase: phase, callCount: calls, changedAt: time)
      for index in stride(from: 6, to: row.count, by: 2) {
        entry.members[row[index - 1]] = Severity(rawValue: row[index])
      }
      previousRun.memberIDs.formUnion(entry.members.keys)
      store(entry)
    }
    isChanged = false
  }

  /// The entries in the format of `SavedChanges.current`.
  var encoded: [UInt8] {
    let lines = entries.values.map { entry in
      "\(entry.changedAt) \(entry.id) \(entry.severity.rawValue) \(entry.phase.rawValue) \(entry.callCount)"
        + entry.members.map { " \($0.key) \($0.value.rawValue)" }.sorted().joined()
    }
    return Array(lines.sorted().joined(separator: "\n").utf8)
  }
}
