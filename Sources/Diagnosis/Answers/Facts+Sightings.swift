import Analysis
import Detectors
package import Primitives

// Saved lists and the answers of the nodes continue the histories that the logs began.
extension Facts {
  /// Records the state that a node's own list showed, which ends a wrong listing that it refutes, and its task.
  package mutating func record(
    isListed: Bool, _ subject: Subject, on node: InputText, at time: Int64
  ) {
    let refuted = wrongListings.borrowed.indices {
      !$0.isOver && $0.node == node && ($0.kind == .stale) != isListed && $0.from <= time
        && $0.subject.isSame(as: subject)
    }
    for index in refuted {
      (wrongListings[index].to, wrongListings[index].isOver) = (time, true)
      end(wrongListings[index])
    }
    guard !isListed else { return }
    for index in unresolvedIssues.indices.reversed() {
      let issue = unresolvedIssues[index]
      guard issue.kind == .stillShown, issue.nodes.contains(node), issue.since ?? .min <= time,
        issue.subject.isSame(as: subject)
      else { continue }
      if issue.nodes == [node] {
        unresolvedIssues.remove(at: index)
      } else {
        unresolvedIssues[index].nodes.removeAll { $0 == node }
      }
    }
  }

  /// Carries the end of a row into the chart, the lags and the findings of its instance.
  private mutating func end(_ row: WrongListing) {
    for index in timelines.indices where timelines[index].subject.isSame(as: row.subject) {
      guard let place = timelines[index].nodes.firstIndex(where: { $0.node == row.node }) else {
        continue
      }
      timelines[index].nodes[place].replaceEnd(
        from: row.to, with: row.kind == .stale ? .offline : .shown)
    }
    for index in operations.borrowed.indices(where: { row.operations.contains($0.id) }) {
      guard
        let place = operations[index].effects.firstIndex(where: {
          $0.node == row.node && $0.lag?.isOver == false
        })
      else { continue }
      operations[index].effects[place].lag?.isOver = true
      operations[index].effects[place].lag?.milliseconds = row.milliseconds
    }
    guard !wrongListings.contains(where: { !$0.isOver && $0.subject.isSame(as: row.subject) })
    else { return }
    for index in findings.borrowed.indices(where: {
      $0.healed == false && ($0.isAboutOperation || $0.id == row.finding)
        && $0.subject.isSame(as: row.subject)
    }) {
      (findings[index].healed, findings[index].interval.to) = (true, row.to)
    }
  }

  /// Adds a row that only a node's own list shows, or confirms and extends the one that the logs have.
  mutating func add(_ new: WrongListing) {
    let same = wrongListings.lastIndex { row in
      guard row.kind == new.kind, row.node == new.node, !row.isOver || row.to >= new.from,
        row.from <= new.to
      else { return false }
      return row.subject.listedService == new.subject.listedService
        && [nil, new.subject.ip].contains(row.subject.ip)
        && [nil, new.subject.port].contains(row.subject.port)
    }
    guard let same else {
      return wrongListings.insert(new, at: wrongListings.partitioningIndex { $0.from > new.from })
    }
    (wrongListings[same].subject.ip, wrongListings[same].subject.port) = (
      new.subject.ip, new.subject.port
    )
    wrongListings[same].isCertain = true
    guard !new.isOver else { return }
    (wrongListings[same].to, wrongListings[same].isOver) = (
      max(new.to, wrongListings[same].to), false
    )
    wrongListings[same].isCutShort = false
  }

  /// Adds the rows for the instances about which the members answer differently.
  package mutating func addWrongListings(of differences: [Finding]) {
    for one in differences where !one.matches(.listsDiffer, .differing) {
      for node in one.nodes.affected {
        var row = WrongListing(
          one.matches(.listsDiffer, .missing) ? .missing : .stale, one.subject, on: node,
          from: one.start, to: one.interval.to ?? one.start, isOver: one.healed == true)
        row.finding = one.id
        if one.matches(.listsDiffer, .offline) { row.mechanism = .offlineNotReceived }
        add(row)
      }
    }
  }
}
