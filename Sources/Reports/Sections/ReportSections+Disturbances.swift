/// Node problems of one kind that are reported together.
struct Trouble {
  /// The problems in order of start time; never empty.
  let all: [Report.Disturbance]
  /// True if there are too many problems to list, so that only a count, some names and the times are shown.
  let isFolded: Bool

  /// The number of nodes from which they are counted and only some are named.
  static let manyNodes = 5
  /// The number of repetitions from which they are counted instead of listed.
  private static let manyTimes = 9
  /// The maximum gap between problems of one episode, in ms; long enough for a rolling restart.
  private static let together: Int64 = 600_000
  /// The maximum number of episodes that are reported separately.
  private static let timesApart = 3

  var first: Report.Disturbance { all[0] }
  /// The distinct names of the affected nodes; both ends of a link form one name.
  let names: [String]
  /// The problems grouped into episodes that are close in time.
  let times: [[Report.Disturbance]]
  var interval: Report.Interval { all.interval }

  private init(_ all: [Report.Disturbance], isFolded: Bool) {
    self.all = all
    self.isFolded = isFolded
    names = Trouble.names(all)
    times = Trouble.times(all)
  }

  /// Groups node problems by their description, in order of start time.
  ///
  /// Problems of a few nodes are reported per node, except for restarts. Problems of many nodes form one group per
  /// episode, or a single group if they recur often.
  /// - Complexity: O(n²) in the kinds, O(n) in the problems
  static func of(_ disturbances: [Report.Disturbance]) -> [Trouble] {
    let kinds = disturbances.grouped { "\($0.kind) \($0.isOver) \($0.ofMany.title.en)" }
    return inOrder(kinds.flatMap { troubles(of: $0) }) { $0.first }
  }

  /// Sorts elements by the start time of their first node problem.
  static func inOrder<Element>(
    _ all: [Element], by first: (Element) -> Report.Disturbance
  ) -> [Element] {
    all.sorted { first($0).interval.from ?? .min < first($1).interval.from ?? .min }
  }

  /// Splits node problems of one kind into the groups to report.
  private static func troubles(of alike: [Report.Disturbance]) -> [Trouble] {
    let canFold = !alike[0].ofMany.title.en.isEmpty
    guard canFold, names(alike).count >= manyNodes else {
      return alike.grouped { $0.isRestart ? "" : $0.title.en }.map {
        Trouble($0, isFolded: canFold && $0.count >= manyTimes)
      }
    }
    let times = times(alike)
    guard times.count <= timesApart else { return [Trouble(alike, isFolded: true)] }
    return times.flatMap { time in
      names(time).count > 1
        ? [Trouble(time, isFolded: true)] : time.map { Trouble([$0], isFolded: false) }
    }
  }

  static func names(_ all: [Report.Disturbance]) -> [String] {
    var seen: Set<String> = []
    return all.flatMap { one in
      one.kind == "link" ? [one.nodes.joined(separator: " – ")] : one.nodes
    }.filter { seen.insert($0).inserted }
  }

  private static func times(_ all: [Report.Disturbance]) -> [[Report.Disturbance]] {
    var times: [[Report.Disturbance]] = []
    var end = Int64.min
    for one in all {
      let from = one.interval.from ?? .min
      if times.isEmpty || from > end {
        times.append([one])
      } else {
        times[times.count - 1].append(one)
      }
      end = max(end, (one.interval.to ?? from) + together)
    }
    return times
  }
}

extension [Report.Disturbance] {
  /// The interval that covers all problems, which must be sorted by start time.
  fileprivate var interval: Report.Interval {
    Report.Interval(from: first?.interval.from, to: compactMap(\.interval.to).max())
  }
}

/// The section on node problems and their consequences.
extension ReportSections {
  /// The maximum number of consequence kinds listed per node problem.
  private static let kindsOfConsequences = 12

  func disturbances() -> [Block] {
    let told = Trouble.of(report.disturbances).flatMap { trouble in
      trouble.isFolded
        ? [(trouble.first, folded(trouble))] : trouble.all.map { ($0, self.told($0)) }
    }
    return section(.disturbances, Trouble.inOrder(told, by: \.0).map(\.1))
  }

  private func told(_ one: Report.Disturbance) -> Block {
    let facts = [
      interval(one.interval), .strong(words(one.verdict)), links(one.evidence, limit: 3),
    ]
    let says = ([one.text] + one.advice).map { ended(say($0)) } + lacking(one)
    let blocks: [Block] = [
      .paragraph(facts.joined(separator: " · ")), .paragraph(says.joined(separator: words.gap)),
    ]
    return .part(say(one.title), level: 3, blocks + consequences(of: [one]))
  }

  // MARK: groups of similar problems

  /// Summarises a problem of many nodes with one example and a table of times and nodes.
  private func folded(_ trouble: Trouble) -> Block {
    let example = ended(words(WordingHeading.example) + words.colon + say(trouble.first.text))
    let says = [example] + advice(trouble).map { ended(say($0)) } + lacking(trouble.first)
    let rows = trouble.times.prefix(ReportSections.timesOfTrouble).map { time in
      [
        interval(time.interval), list(Trouble.names(time)),
        links(time.compactMap(\.evidence.first), limit: 3),
      ]
    }
    return .part(
      title(trouble), level: 3,
      [.paragraph(says.joined(separator: words.gap))]
        + table([.when, .nodes, .evidence], rows) + leftOut(trouble.times.count - rows.count)
        + consequences(of: trouble.all))
  }

  /// The maximum number of episodes listed for a recurring node problem.
  private static let timesOfTrouble = 20

  /// The group's title, with the numbers of nodes and repetitions if it is summarised.
  func title(_ trouble: Trouble) -> Phrase {
    let count = trouble.names.count
    guard trouble.isFolded else { return say(trouble.first.title) }
    let title =
      count == 1
      ? say(trouble.first.title) : words(trouble.first.ofMany.title, ["count": "\(count)"])
    let times = count == 1 ? trouble.all.map { [$0] } : trouble.times
    guard times.count > 1, let last = times.last else { return title }
    let time = clock.span(last.interval, isOver: trouble.first.isOver)
    return title + words(WordingAnswer.again, ["count": "\(times.count)", "time": time])
  }

  /// The first few affected nodes, followed by the number of remaining ones.
  func some(of trouble: Trouble) -> Phrase {
    let names = trouble.names
    return some(names, names.count > Trouble.manyNodes ? AnswerContents.named : names.count)
  }

  /// The advice for a group of node problems.
  func advice(_ trouble: Trouble) -> [Report.Text] {
    guard trouble.isFolded, trouble.names.count > 1 else { return trouble.first.advice }
    let advice = trouble.first.ofMany.advice
    return advice.en.isEmpty ? [] : [advice]
  }

  // MARK: consequences

  /// One sentence per set of nodes with missing instances, naming the services, or the instance if it is the only one.
  func lacking(_ one: Report.Disturbance) -> [Phrase] {
    one.lacking.grouped(by: \.nodes).map { group in
      let names = group.map(\.subject).grouped(by: \.ofService).map { instances in
        subject(instances.count == 1 ? instances[0].short : instances[0].ofService)
      }
      return words(
        WordingAnswer.lacking,
        [
          "nodes": some(group[0].nodes, Trouble.manyNodes), "count": "\(group.count)",
          "names": some(names, AnswerContents.named, separator: words.listComma),
        ])
    }
  }

  /// A table of the findings that the node problems caused, one row per kind, the most severe first.
  private func consequences(of all: [Report.Disturbance]) -> [Block] {
    let kinds = kinds(of: ReportIndex.worstFirst(all.flatMap { consequences(of: $0) }))
    let rows = kinds.prefix(ReportSections.kindsOfConsequences).map { first, count in
      [
        chip(first.severity), say(first.title) + alike(count - 1), interval(first.interval),
        links(first.evidence, limit: 1),
      ]
    }
    return table([.severity, .consequence, .when, .evidence], rows)
      + leftOut(kinds.count - rows.count)
  }
}

extension Report {
  /// The report without the findings that are listed under a node problem.
  ///
  /// Results of user operations are kept, because they get their own explanation.
  var withoutConsequences: Report {
    guard !disturbances.isEmpty else { return self }
    let told = followers
    return without(
      findings: Set(findings.filter { told.contains($0.id) && !$0.isOfOperation }.map(\.id)))
  }
}

extension Report.Subject {
  /// The subject without its client id if the IP address is known.
  var short: Report.Subject {
    var copy = self
    if ip != nil { copy.client = nil }
    return copy
  }

  /// The subject reduced to its namespace, group and service.
  var ofService: Report.Subject {
    Report.Subject(namespace: namespace, group: group, service: service)
  }
}

extension Report.Finding {
  /// True if the finding reports a bad result of a requested operation.
  fileprivate var isOfOperation: Bool {
    severity >= .warning && subject != Report.Subject()
      && (nodes.operated != nil || nodes.executed != nil)
  }
}
