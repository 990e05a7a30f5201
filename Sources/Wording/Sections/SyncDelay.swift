package import Primitives
import Questions

/// Sync delay in figures: from a request to each node's list, and on each link between nodes.
package struct SyncDelay: SectionBuilder {
  /// The maximum number of rows in a table; a larger cluster shows its worst nodes and links.
  private static let maxRows = 12
  /// The maximum number of sentences about slowed links above the table.
  private static let maxSentences = 4

  package let wording: Wording

  package init(wording: Wording) { self.wording = wording }

  /// The tables of nodes and links, without a heading; empty if nothing was measured.
  var blocks: [DocumentBlock] { nodeTable + linkTable }

  /// A sentence for each link that became slow in the incident's node problems or sync findings, the slowest first.
  func slowedLinks(in incident: Incident) -> [RichText] {
    slowedLinks(problems: incident.nodeProblems, findings: incident.findings)
  }

  private func slowedLinks(problems: [Facts.NodeProblem], findings: [Facts.Finding]) -> [RichText] {
    let slowed = SlowedLink.all(among: facts.sync, problems: problems, findings: findings)
    // Links with the same rounded figure keep their order.
    return slowed.sorted(on: { ($0.period.slowestMs + 50) / 100 }, by: >).map { slowed in
      let link = slowed.link
      let failed = slowed.period.failed
      let usual = figure(Int64(link.usualMs))
      let slow = figure(slowed.period.slowestMs)
      let says: WordingSync =
        failed > 0
        ? .slowedAndFailed(count: failed, from: link.from, slow: slow, to: link.to, usual: usual)
        : .slowed(from: link.from, slow: slow, to: link.to, usual: usual)
      return words(says)
    }
  }

  private var nodeTable: [DocumentBlock] {
    var delays = wording.syncDelays.allNodes
    if delays.count > Self.maxRows { delays = delays.sorted(on: { $0.slowest?.least ?? 0 }, by: >) }
    let rows = delays.prefix(Self.maxRows).map { delay -> [RichText] in
      [words(delay.node), "\(delay.changeCount)"] + DelayWording(wording).figures(of: delay) + [
        "\(delay.unknownCount)"
      ]
    }
    guard !rows.isEmpty else { return [] }
    let head = head(.node, .changes) + [words(WordingSync.unknown)]
    return [.paragraph(words(WordingSync.toVisible)), .table(Table(head: head, rows: rows))]
      + wording.leftOut(delays.count - rows.count)
  }

  private var linkTable: [DocumentBlock] {
    var links = facts.sync
    if links.count > Self.maxRows {
      links.sort { ($0.failed + $0.unfinished, $0.maxMs) > ($1.failed + $1.unfinished, $1.maxMs) }
    }
    let rows = links.prefix(Self.maxRows).map { link -> [RichText] in
      let figures = [link.p50Ms, link.p99Ms, link.maxMs].map {
        link.count > 0 ? figure(Int64($0)) : "–"
      }
      let failures: [RichText] = ["\(link.failed)", "\(link.unfinished)"]
      return ["\(words(link.from)) → \(words(link.to))", "\(link.count)"] + figures + failures
    }
    guard !rows.isEmpty else { return [] }
    let slowed = slowedLinks(problems: facts.nodeProblems, findings: facts.findings)
    let lead = slowed.prefix(Self.maxSentences) + [words(WordingSync.transfers)]
    let head = head(.link, .copies) + [WordingHeading.failed, .unfinished].map { words($0) }
    return [.paragraph(lead.joined(separator: words.gap)), .table(Table(head: head, rows: rows))]
      + wording.leftOut(links.count - rows.count)
  }

  private func head(_ name: WordingSync, _ count: WordingSync) -> [RichText] {
    [words(name), words(count), words(WordingSync.median), "p99", words(WordingSync.worst)]
  }

  private func figure(_ milliseconds: Int64) -> RichText {
    DelayWording(wording).figure(milliseconds)
  }

  // MARK: live screen

  /// The latest delays of one node.
  package struct Current {
    /// The delay of a change that the node still lacks, or else of the last one that could be measured.
    package var visibility: RichText = "–"
    /// The time that copies need on the slowest link to the node.
    package var copies: RichText = "–"
    package var isSlow = false

    package static let unknown = Current()
  }

  package var currentByNode: [InputText: Current] {
    var nodes: [InputText: Current] = [:]
    for node in wording.syncDelays.nodes {
      guard let delay = node.pending ?? node.latest else { continue }
      let isSlow = !delay.hasArrived || delay.milliseconds > wording.syncDelays.thresholdMs
      let time =
        delay.hasArrived
        ? DelayWording(wording).figure(delay.bounds)
        : words(WordingSync.atLeast(time: figure(delay.milliseconds)))
      nodes[node.node] = Current(visibility: .toned(time, isSlow ? .trouble : nil), isSlow: isSlow)
    }
    for links in facts.sync.grouped(by: \.to) {
      var node = nodes[links[0].to, default: .unknown]
      let recent = facts.currentDegradations(of: links)
      if let slowest = recent.map(\.slowestMs).max() {
        let isFailing = recent.contains { $0.failed > 0 }
        node.copies = .toned(isFailing ? words(WordingScreen.failing) : figure(slowest), .trouble)
        node.isSlow = true
      } else if let usual = links.filter({ $0.count > 0 }).map(\.usualMs).max() {
        node.copies = figure(Int64(usual))
      }
      nodes[links[0].to] = node
    }
    return nodes
  }
}
