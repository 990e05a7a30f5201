import Cluster
import Detectors
import Events
import Primitives

// How a sighting continues the wrong listings, the charts, the deliveries and the tasks.
extension Facts {
  mutating func apply(_ sighting: Sighting) {
    guard let time = sighting.at else { return }
    let refuted = wrongListings.borrowed.indices { row in
      guard !row.isOver, row.node == sighting.node, row.from <= time else { return false }
      return sighting.refutes(row.kind) && row.subject.isSame(as: sighting.subject)
    }
    for index in refuted {
      wrongListings[index].to = time
      wrongListings[index].isOver = true
      end(wrongListings[index])
    }
    if sighting.state.isListed == false { endTasks(refutedBy: sighting, at: time) }
  }

  private mutating func endTasks(refutedBy sighting: Sighting, at time: Int64) {
    for index in unresolvedIssues.indices.reversed() {
      let issue = unresolvedIssues[index]
      guard issue.kind == .stillShown, issue.nodes.contains(sighting.node),
        issue.since ?? .min <= time, issue.subject.isSame(as: sighting.subject)
      else { continue }
      unresolvedIssues[index].nodes.removeAll { $0 == sighting.node }
      if unresolvedIssues[index].nodes.isEmpty { unresolvedIssues.remove(at: index) }
    }
  }

  /// Carries the end of a row into the chart, the deliveries and the findings of its instance.
  private mutating func end(_ row: WrongListing) {
    let state: Timeline.State = row.kind == .stale ? .offline : .shown
    for index in timelines.indices where timelines[index].subject.isSame(as: row.subject) {
      if let place = timelines[index].nodes.firstIndex(where: { $0.node == row.node }) {
        timelines[index].nodes[place].replaceEnd(from: row.to, with: state)
      }
    }
    for index in operations.borrowed.indices(where: { row.operations.contains($0.id) }) {
      operations[index].deliveries.arrive(on: row.node, after: row.milliseconds)
    }
    for index in providerChanges.indices
    where providerChanges[index].subject.isSame(as: row.subject) {
      providerChanges[index].deliveries.arrive(
        on: row.node, after: row.to - providerChanges[index].at)
    }
    guard !wrongListings.contains(where: { !$0.isOver && $0.subject.isSame(as: row.subject) })
    else { return }
    let healed = findings.borrowed.indices { finding in
      guard finding.healed == false, finding.subject.isSame(as: row.subject) else { return false }
      return finding.isAboutOperation || finding.id == row.finding
    }
    for index in healed {
      findings[index].healed = true
      findings[index].interval.to = row.to
    }
  }

  /// Carries the charts and the deliveries of removed instances on to the present, where the logs end in another state.
  mutating func continueRemovals(with answers: MemberAnswers) {
    for index in timelines.indices {
      guard let removal = timelines[index].removalPeriods.last, removal.to == nil,
        let removedAt = removal.from
      else { continue }
      for (place, history) in timelines[index].nodes.enumerated() {
        guard let sighting = answers.sighting(of: timelines[index].subject, on: history.node) else {
          continue
        }
        continueRemoval(at: removedAt, inTimeline: index, place: place, sighting)
      }
    }
  }

  private mutating func continueRemoval(
    at removedAt: Int64, inTimeline index: Int, place: Int, _ sighting: Sighting
  ) {
    let isListed = sighting.state.isListed == true
    guard case .answer(let answer) = sighting.source, answer.at - removedAt > Tolerance().lag,
      let last = timelines[index].nodes[place].periods.last, isListed != (last.state == .shown)
    else { return }
    let subject = timelines[index].subject
    let delivery = delivery(ofRemoving: subject, at: removedAt, on: sighting.node)
    guard isListed else {
      // A state that has just begun may be newer than the answer.
      if let began = last.from, answer.at - began <= Tolerance().lag { return }
      timelines[index].nodes[place].replaceEnd(from: answer.at, with: .gone)
      if let delivery {
        operations[delivery.operation].deliveries.arrive(
          on: sighting.node, after: answer.at - removedAt)
      }
      return
    }
    guard let since = answer.listedAloneSince else { return }
    timelines[index].nodes[place].replaceEnd(from: since, with: .shown)
    guard let delivery else { return }
    var row = WrongListing(
      kind: .stale, subject: subject, node: sighting.node, from: removedAt, to: answer.at,
      isOver: false)
    row.operations = [operations[delivery.operation].id]
    row.cause = operations[delivery.operation].deliveries[delivery.place].cause
    add(row)
    operations[delivery.operation].deliveries[delivery.place] = Delivery(
      node: sighting.node, end: .missing, reason: .stillShown, leastMs: row.milliseconds,
      isOngoing: true, isOverdue: true, cause: row.cause)
  }

  /// The indices of the request that removed an instance, and of its delivery to a node.
  private func delivery(
    ofRemoving subject: Subject, at time: Int64, on node: InputText
  ) -> (operation: Int, place: Int)? {
    let earliest = time - Tolerance.sameRequest - Tolerance.sameMoment
    let index = operations.lastIndex { operation in
      guard operation.isAsked, operation.kind != .online else { return false }
      return operation.began ?? .min >= earliest && operation.subject.isSame(as: subject)
    }
    guard let index, let place = operations[index].deliveries.firstIndex(where: { $0.node == node })
    else { return nil }
    return (index, place)
  }

  /// Adds a row that only a node's own list shows, or confirms and extends the one that the logs have.
  mutating func add(_ new: WrongListing) {
    let same = wrongListings.lastIndex { row in
      guard row.kind == new.kind, row.node == new.node, !row.isOver || row.to >= new.from,
        row.from <= new.to
      else { return false }
      return row.subject.listedService == new.subject.listedService
        && new.subject.completesAddress(of: row.subject)
    }
    guard let same else {
      return wrongListings.insert(new, at: wrongListings.partitioningIndex { $0.from > new.from })
    }
    wrongListings[same].subject.ip = new.subject.ip
    wrongListings[same].subject.port = new.subject.port
    wrongListings[same].isCertain = true
    guard !new.isOver else { return }
    wrongListings[same].to = max(new.to, wrongListings[same].to)
    wrongListings[same].isOver = false
    wrongListings[same].isCutShort = false
  }
}

extension Facts.Subject {
  /// Whether this subject has the IP and the port of `other`, as far as those are logged.
  func completesAddress(of other: Self) -> Bool {
    [nil, ip].contains(other.ip) && [nil, port].contains(other.port)
  }
}

extension [Facts.Delivery] {
  /// Ends the delivery that a node still lacked when its logs ended.
  fileprivate mutating func arrive(on node: InputText, after milliseconds: Int64) {
    guard let index = firstIndex(where: { $0.node == node && $0.isOngoing }) else { return }
    (self[index].end, self[index].isOngoing, self[index].leastMs) = (.arrived, false, milliseconds)
  }
}

extension [Facts.Timeline.VisibilityPeriod] {
  /// The periods, with neighbours of the same state and reason joined.
  package var withoutRepeats: Self { joined { $0.state == $1.state && $0.reason == $1.reason } }
}

extension Facts.Timeline.NodeHistory {
  fileprivate mutating func replaceEnd(from moment: Int64, with state: Facts.Timeline.State) {
    periods.removeAll { $0.interval.lowerBound >= moment }
    if let last = periods.indices.last { periods[last].to = moment }
    periods.append(.init(from: moment, state: state))
    periods = periods.withoutRepeats
  }
}
