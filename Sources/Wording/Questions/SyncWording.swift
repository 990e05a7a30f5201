import Primitives

/// Words the delays of all changes: the summary, the table of nodes and the worst rows.
package struct SyncWording {
  private let delays: SyncDelays
  private let wording: Wording
  private var words: Localizer { wording.words }
  private var delayWording: DelayWording { DelayWording(wording) }

  package init(_ delays: SyncDelays, _ wording: Wording) {
    self.delays = delays
    self.wording = wording
  }

  /// "14 of 1017 changes reached a node over 4 s late. They usually take 1.1 s."
  package var summary: RichText {
    var sentences = [words(verdict)]
    if let usual = delays.usual {
      sentences.append(words(WordingDelay.usual(time: delayWording.figure(usual))))
    }
    return sentences.joined(separator: words.gap)
  }

  private var verdict: WordingDelay {
    let changes = WordingDelay.changes(count: delays.changeCount)
    let count = delays.lateChangeCount
    return switch delays.outcome {
    case .unknown: .nothingMeasured
    case .clear: .noneLate(changes: changes, limit: limit)
    case .incomplete where delays.undecidedCount > 0:
      .undecided(changes: changes, count: delays.undecidedCount, limit: limit)
    case .incomplete: .noneLateInPart(changes: changes, limit: limit)
    case .found where delays.never.isEmpty: .late(changes: changes, count: count, limit: limit)
    case .found where delays.late.isEmpty: .onlyNever(changes: changes, count: count)
    case .found: .lateOrNever(changes: changes, count: count, limit: limit)
    }
  }

  /// The threshold, which is not rounded because the user may have typed it.
  private var limit: WordingSync {
    let milliseconds = delays.thresholdMs
    let second = CivilCalendar.second
    if milliseconds.isMultiple(of: second) { return .seconds(number: milliseconds / second) }
    guard milliseconds > second else { return .milliseconds(number: milliseconds) }
    return .seconds(number: RichText(own: String(Double(milliseconds) / Double(second))))
  }

  /// Sentences about the filters, and about what could not be measured.
  package var caveats: [RichText] {
    var notes = wording.caveats(delays.verdict, delays.outcome)
    if delays.outcome == .unknown, !wording.facts.servers.isEmpty {
      let facts = wording.facts
      let isAlone = facts.servers.count == 1 && !facts.gaps.contains(where: \.isOfMembers)
      notes.append(words(isAlone && !facts.showsNoLists ? WordingDelay.singleServer : .needs))
    }
    if !delays.unmeasuredNodes.isEmpty {
      notes.append(words(WordingDelay.unmeasuredNodes(nodes: NameList(delays.unmeasuredNodes))))
    } else if delays.unmeasuredCount > 0 {
      notes.append(words(WordingDelay.unmeasured(count: delays.unmeasuredCount)))
    }
    if delays.outcome == .clear, delays.undecidedCount > 0 {
      notes.append(words(WordingDelay.nearThreshold(count: delays.undecidedCount)))
    }
    if case let (count, nodes) = delays.decidedByClocks, count > 0 {
      notes.append(words(WordingDelay.clockDecides(count: count, nodes: NameList(nodes))))
    }
    return notes
  }

  package var nodeTable: Table {
    let rows = delays.nodes.map { node -> [RichText] in
      [words(node.node), "\(node.changeCount)"] + delayWording.figures(of: node) + [
        "\(node.never.count)"
      ]
    }
    return wording.questionTable([.node, .changes, .median, .percentile, .slowest, .never], rows)
  }

  package var document: QuestionDocument {
    var document = QuestionDocument(
      .sync, delays.outcome, delays.verdict, summary: summary, caveats: caveats, wording)
    DelayGroups(wording).append(delays, to: &document)
    if !delays.nodes.isEmpty { document.parts.append(.table(nodeTable)) }
    if let chart = DelayChart(delays, wording) { document.parts.append(.chart(chart.lines)) }
    let figures =
      delays.late.map(\.bounds)
      + delays.nodes.flatMap {
        [$0.percentile(50), $0.percentile(99), $0.slowest].compactMap(\.self)
      }
    if figures.contains(where: { $0.areApart && $0.least > 0 }) {
      document.parts.append(.paragraph(words(WordingDelay.bounds)))
    }
    return document
  }
}
