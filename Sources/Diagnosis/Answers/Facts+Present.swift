import Analysis
import Detectors
package import Primitives

// Where the logs and the answers of the members differ about the present, the answers win.
extension Facts {
  /// Corrects the ends of outages, timelines and lags; `name` gives the node name of a member's address.
  package mutating func overrule(by answers: Registry, name: (String) -> InputText) {
    guard let now = answers.span.to else { return }
    let members = Dictionary(firstOf: answers.answering.map { (name($0.address), $0) })
    for (index, problem) in nodeProblems.enumerated()
    where problem.kind == .down && !problem.isOver && !problem.hasLeft && problem.nodes.count == 1 {
      guard let since = members[problem.nodes[0]]?.answersSince,
        since > problem.start + Tolerance.longestStop
      else { continue }
      (nodeProblems[index].isOver, nodeProblems[index].interval.to) = (true, since)
    }
    for row in wrongListings where !row.isOver {
      guard let member = members[row.node], let isListed = answers.lists(row.subject, on: member)
      else { continue }
      // An instance that is listed may still be called unhealthy.
      if row.kind == .missing,
        answers.differences.lasting.contains(where: { $0.instance.isOf(row.subject) })
      {
        continue
      }
      record(isListed: isListed, row.subject, on: row.node, at: now)
    }
    let differences = answers.differences.lasting.filter {
      [.extra, .offline].contains($0.split.kind)
    }
    for index in timelines.indices {
      guard let removal = timelines[index].removalPeriods.last, removal.to == nil,
        let removedAt = removal.from,
        now - removedAt > Tolerance().lag
      else { continue }
      let subject = timelines[index].subject
      let difference = differences.first { $0.instance.isOf(subject) }
      for (place, history) in timelines[index].nodes.enumerated() {
        guard let member = members[history.node], let isListed = answers.lists(subject, on: member),
          let last = history.periods.last, isListed != (last.state == .shown)
        else { continue }
        let since: Int64? =
          if isListed {
            difference.flatMap { $0.split.affected.contains(member.address) ? $0.began : nil }
          } else {
            now - (last.from ?? .min / 2) > Tolerance().lag ? now : nil
          }
        guard let since else { continue }
        timelines[index].nodes[place].replaceEnd(from: since, with: isListed ? .shown : .gone)
        correctLag(
          of: subject, on: history.node, removedAt: removedAt, until: now, isOver: !isListed)
      }
    }
  }

  private mutating func correctLag(
    of subject: Subject, on node: InputText, removedAt: Int64, until end: Int64, isOver: Bool
  ) {
    guard
      let index = operations.lastIndex(where: {
        $0.isAsked && $0.kind != .online && $0.subject.isSame(as: subject)
          && $0.began ?? .min >= removedAt - Tolerance.sameRequest - Tolerance.sameMoment
      }), let place = operations[index].effects.firstIndex(where: { $0.node == node })
    else { return }
    let logged = operations[index].effects[place]
    guard !isOver || logged.lag?.isOver == false else { return }
    let lag = PropagationLag(
      milliseconds: end - removedAt, isOver: isOver,
      isCertain: !isOver || logged.lag?.isCertain == true, cause: logged.lag?.cause)
    operations[index].effects[place].lag = lag
    guard !isOver else { return }
    var row = WrongListing(.stale, subject, on: node, from: removedAt, to: end, isOver: false)
    (row.operations, row.cause) = ([operations[index].id], lag.cause)
    add(row)
    operations[index].effects[place] = NodeEffect(
      node: node, state: .notApplied, reason: .stillShown, lag: lag)
  }
}

extension Facts.Timeline.NodeHistory {
  mutating func replaceEnd(from moment: Int64, with state: Facts.Timeline.State) {
    periods.removeAll { $0.from ?? .min >= moment }
    if let last = periods.indices.last { periods[last].to = moment }
    periods.append(.init(from: moment, state: state))
    periods = periods.joined { $0.state == $1.state && $0.reason == $1.reason }
  }
}

extension ListDifferences.Instance {
  /// Whether this may be the instance of a subject, which need not have a port.
  fileprivate func isOf(_ subject: Facts.Subject) -> Bool {
    service == Registry.Service(subject) && InputText(address.ip) == subject.ip
      && [nil, address.port].contains(subject.port)
  }
}

extension Registry {
  /// Whether a member gives its consumers the instance or, without a port, any at its IP; nil if it was not asked.
  func lists(_ subject: Facts.Subject, on member: Member) -> Bool? {
    guard let service = Service(subject), let ip = subject.ip, namespaces[service.namespace] != nil
    else { return nil }
    return (member.lists[service] ?? [:]).contains { address, listing in
      InputText(address.ip) == ip && [nil, address.port].contains(subject.port)
        && listing.state.isListed == true
    }
  }
}
