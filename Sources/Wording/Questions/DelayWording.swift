import Primitives

/// Words single changes that reached a node late or never.
package struct DelayWording: SectionBuilder {
  package let wording: Wording

  package init(wording: Wording) { self.wording = wording }

  /// A sentence such as "The offline of `10.0.4.1:8080` (`orders`) at 17:20:14 reached node2 after 70 s: …".
  package func line(_ delay: SyncDelays.Delay) -> RichText {
    let sentence = delay.hasArrived ? WordingDelay.lateLine : WordingDelay.neverLine
    let time = delay.hasArrived ? figure(delay.bounds) : figure(delay.milliseconds)
    let what = sentence(
      clock.second(delay.at), delay.change, wording.instanceName(delay.subject), delay.node, time)
    return wording.asSentence([words(what), why(delay)].joined(separator: words.colon))
  }

  /// The number of the incident that the delay belongs to.
  package func incident(of delay: SyncDelays.Delay) -> Int? {
    [delay.delivery.cause, delay.source].lazy.compactMap(\.self).compactMap {
      wording.numbers[id: $0]
    }.first
  }

  /// The first clause of the node problem that explains a delay.
  func problem(of delay: SyncDelays.Delay) -> RichText? {
    facts.nodeProblems.first { $0.id == delay.delivery.cause }.flatMap {
      words.clauses(of: $0.title).first
    }
  }

  /// The node problem or, without one, what went wrong inside Nacos; nil if the logs show neither.
  package func cause(of delay: SyncDelays.Delay) -> RichText? {
    if let problem = problem(of: delay) { return problem }
    switch delay.delivery.mechanism {
    // These only repeat that the change was late.
    case nil, .unknown, .offlineNotReceived, .removalNotReceived, .registrationNotReceived:
      return nil
    case let mechanism?: return words(mechanism)
    }
  }

  private func why(_ delay: SyncDelays.Delay) -> RichText {
    switch (cause(of: delay), incident(of: delay)) {
    case (let cause?, let number?): words(WordingQuestion.inIncident(number: number, what: cause))
    case (let cause?, nil): cause
    case (nil, let number?): words(WordingQuestion.incident(number: number))
    case (nil, nil): RichText()
    }
  }

  /// The delay, marked if it is only a bound.
  func figure(_ bounds: SyncDelays.Bounds) -> RichText { figures([bounds])[0] }

  /// Figures of delays that do not decrease, such as a median and a maximum, so that none looks shorter than the last.
  func figures(_ all: [SyncDelays.Bounds?]) -> [RichText] {
    var shownMs: Int64 = 0
    return all.map { bounds in
      guard let bounds else { return "–" }
      // Requests are logged to the second, so a quick change has no lower bound worth naming.
      if bounds.least == 0 || bounds.least < shownMs, let most = bounds.most, most > 0 {
        shownMs = most
        return "≤ \(figure(most))"
      }
      return bounds.areApart ? "≥ \(figure(bounds.least))" : figure(bounds.least)
    }
  }

  /// The median, the 99th percentile and the longest of a node's delays.
  func figures(of node: SyncDelays.NodeSummary) -> [RichText] {
    figures([node.percentile(50), node.percentile(99), node.slowest])
  }

  /// A rounded duration: `5 ms`, `0.7 s`, `22 s`.
  func figure(_ milliseconds: Int64) -> RichText {
    let tenths = (milliseconds + 50) / 100
    guard milliseconds >= 100, tenths < 100 else { return words(RoundedDuration(milliseconds)) }
    return words(WordingSync.seconds(number: "\(tenths / 10).\(tenths % 10)" as RichText))
  }
}
