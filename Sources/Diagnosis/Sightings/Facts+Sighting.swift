import Analysis
import Detectors
import Primitives

// How a sighting continues the wrong listings, the charts, the lags and the tasks.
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
    guard case .answer(let answer) = sighting.source else { return }
    for index in timelines.indices where timelines[index].subject.instanceOnly == sighting.subject {
      continueRemoval(inTimeline: index, sighting, answer)
    }
  }

  private mutating func endTasks(refutedBy sighting: Sighting, at time: Int64) {
    for index in unresolvedIssues.indices.reversed() {
      let issue = unresolvedIssues[index]
      guard issue.kind == .stillShown, issue.nodes.contains(sighting.node),
        issue.since ?? .min <= time,
        issue.subject.isSame(as: sighting.subject)
      else { continue }
      unresolvedIssues[index].nodes.removeAll { $0 == sighting.node }
      if unresolvedIssues[index].nodes.isEmpty { unresolvedIssues.remove(at: index) }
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
      guard let place = operations[index].effects.firstIndex(where: { $0.node == row.node }) else {
        continue
      }
      operations[index].effects[place].endLag(after: row.milliseconds)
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

  /// Carries the chart and the lag of a removed instance on to the present, where the logs end in another state.
  private mutating func continueRemoval(
    inTimeline index: Int, _ sighting: Sighting, _ answer: Sighting.Answer
  ) {
    let isListed = sighting.state.isListed == true
    guard let removedAt = timelines[index].removedAt, answer.at - removedAt > Tolerance().lag,
      let place = timelines[index].nodes.firstIndex(where: { $0.node == sighting.node }),
      let last = timelines[index].nodes[place].periods.last, isListed != (last.state == .shown)
    else { return }
    let subject = timelines[index].subject
    let effect = effect(ofRemoving: subject, at: removedAt, on: sighting.node)
    guard isListed else {
      // A state that has just begun may be newer than the answer.
      if let began = last.from, answer.at - began <= Tolerance().lag { return }
      timelines[index].nodes[place].replaceEnd(from: answer.at, with: .gone)
      if let effect {
        operations[effect.operation].effects[effect.place].endLag(after: answer.at - removedAt)
      }
      return
    }
    guard let since = answer.listedAloneSince else { return }
    timelines[index].nodes[place].replaceEnd(from: since, with: .shown)
    guard let effect else { return }
    var row = WrongListing(
      .stale, subject, on: sighting.node, from: removedAt, to: answer.at, isOver: false)
    row.operations = [operations[effect.operation].id]
    row.cause = operations[effect.operation].effects[effect.place].lag?.cause
    add(row)
    let lag = PropagationLag(
      milliseconds: row.milliseconds, isOver: false, isCertain: true, cause: row.cause)
    operations[effect.operation].effects[effect.place] = NodeEffect(
      node: sighting.node, state: .notApplied, reason: .stillShown, lag: lag)
  }

  /// The indices of the request that removed an instance, and of its effect on a node.
  private func effect(
    ofRemoving subject: Subject, at time: Int64, on node: InputText
  ) -> (operation: Int, place: Int)? {
    let earliest = time - Tolerance.sameRequest - Tolerance.sameMoment
    let index = operations.lastIndex { operation in
      guard operation.isAsked, operation.kind != .online, let began = operation.began else {
        return false
      }
      return began >= earliest && operation.subject.isSame(as: subject)
    }
    guard let index, let place = operations[index].effects.firstIndex(where: { $0.node == node })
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
}

extension Facts.Timeline {
  /// The time of the removal or offline that still holds; nil if none does.
  var removedAt: Int64? { removalPeriods.last.flatMap { $0.to == nil ? $0.from : nil } }
}

extension Facts.NodeEffect {
  fileprivate mutating func endLag(after milliseconds: Int64) {
    guard lag?.isOver == false else { return }
    lag?.isOver = true
    lag?.milliseconds = milliseconds
  }
}

extension Facts.Timeline.NodeHistory {
  fileprivate mutating func replaceEnd(from moment: Int64, with state: Facts.Timeline.State) {
    periods.removeAll { $0.from ?? .min >= moment }
    if let last = periods.indices.last { periods[last].to = moment }
    periods.append(.init(from: moment, state: state))
    periods = periods.joined { $0.state == $1.state && $0.reason == $1.reason }
  }
}
