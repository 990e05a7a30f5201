package import Analysis

extension Report {
  /// What each node showed of one instance, from when to when.
  package struct Timeline: Sendable, Equatable {
    package typealias State = Showings.State

    /// A change usually reaches every list within this.
    static let usualDelayMs: Int64 = 3_000

    /// A stretch in which a node showed it, or did not.
    package struct Stretch: Sendable, Equatable {
      /// In ms since the epoch; nil before the logs begin.
      package var from: Int64?
      /// Nil when it was still so when they end.
      package var to: Int64?
      package var state: State
      /// Why it is not known.
      package var reason: Text?
      /// The lines that say so; none where nothing speaks against it.
      package var evidence: [String] = []
    }

    package struct Row: Sendable, Equatable {
      package var node: String
      /// In order, without a gap.
      package var stretches: [Stretch]

      /// The stretches by whether a list had it: whether it was offline or not registered is one.
      package var listed: [Stretch] {
        stretches.joined { $0.state.word == $1.state.word && $0.reason == $1.reason }
      }
    }

    package var subject = Subject()
    /// One a node.
    package var nodes: [Row] = []
    /// When it should not have been shown: somebody had taken it away, and nobody brought it back; not part of the JSON report.
    package var away: [Interval] = []
    /// Which trace it belongs to, from 0; nil for none; not part of the JSON report.
    package var trace: Int?
  }
}

extension Showings.State {
  /// The word of the JSON report, which tells only whether a list had it.
  package var word: String { self == .offline || self == .gone ? "hidden" : rawValue }
}

extension [Report.Timeline.Stretch] {
  /// Neighbours that are alike as one, with what the first of them says.
  func joined(where areAlike: (Element, Element) -> Bool) -> [Element] {
    reduce(into: []) { made, one in
      if let last = made.last, areAlike(last, one) {
        made[made.count - 1].to = one.to
      } else {
        made.append(one)
      }
    }
  }
}

extension Report.Timeline {
  /// Gives a node of which no line tells what all others show that tell anything, as long as nothing kept the changes from it.
  ///
  /// A node without a subscriber pushes no list, so that no line of it says whether an offline arrived. Such a stretch has no evidence.
  /// - Parameters:
  ///   - reason: of the stretches that may be filled.
  ///   - isReached: whether changes reached the node with that name all the while, in ms since the epoch.
  /// - Complexity: O(stretches², of one instance)
  package mutating func followOthers(
    where reason: Report.Text, isReached: (String, Int64, Int64) -> Bool
  ) {
    let all = nodes
    for place in nodes.indices {
      let others = all.indices.filter { $0 != place }.map { all[$0].stretches }
      nodes[place].stretches = all[place].stretches.flatMap { one -> [Stretch] in
        guard one.state == .unknown, one.reason == reason else { return [one] }
        return Report.Timeline.pieces(of: one, others).map { piece in
          guard let state = Report.Timeline.common(others, in: piece),
            isReached(all[place].node, piece.from ?? .min, piece.to ?? .max)
          else { return piece }
          // A node that changes did not reach says nothing about the others.
          let reached = all.filter { isReached($0.node, piece.from ?? .min, piece.to ?? .max) }
          guard Report.Timeline.common(reached.map(\.stretches), in: piece) == state else {
            return piece
          }
          return Stretch(from: piece.from, to: piece.to, state: state)
        }
      }.joined { $0.state == $1.state && $0.reason == $1.reason && $0.evidence == $1.evidence }
    }
  }

  /// The stretch, parted wherever another node's changes.
  private static func pieces(of one: Stretch, _ others: [[Stretch]]) -> [Stretch] {
    let cuts: [Int64?] = Set(others.joined().compactMap(\.from)).filter {
      $0 > one.from ?? .min && $0 < one.to ?? .max
    }.sorted()
    var from = one.from
    return (cuts + [one.to]).map { to in
      defer { from = to }
      var piece = one
      (piece.from, piece.to) = (from, to)
      return piece
    }
  }

  /// What all others show throughout `piece` that tell anything; nil where they differ or none does.
  private static func common(_ others: [[Stretch]], in piece: Stretch) -> State? {
    let states = others.compactMap { stretches in
      stretches.first { $0.from ?? .min <= piece.from ?? .min && $0.to ?? .max >= piece.to ?? .max }
    }.filter { $0.state != .unknown }.map(\.state)
    return Set(states).count == 1 ? states.first : nil
  }
}

extension Report {
  /// One line of `nacoscope trace`: what one record, or one thing worked out from records, says about what was asked for.
  package struct TraceRow: Sendable {
    /// Corrected time in ms since the epoch; nil when the record has none: such rows follow the row before them.
    package var at: Int64?
    /// The stamp exactly as written; "" when there is none.
    package var written = ""
    package var node = ""
    /// Name of the log, `naming-server`; "" for what was worked out.
    package var log = ""
    package var says = Text()
    /// `file:line`, or an evidence id; nil for what was worked out.
    package var evidence: String?
    package var mark = Mark.plain
    package init() {}

    /// What kind of thing a row is, by its sign in the table.
    package enum Mark: String, Sendable {
      /// A record among others.
      case plain = " "
      /// A write request: somebody did something.
      case operation = "!"
      /// The instance became visible on the node.
      case shown = "+"
      /// The instance was hidden (offline) on the node.
      case hidden = "~"
      /// The instance was gone on the node.
      case gone = "-"
      /// Something failed.
      case trouble = "x"
    }
  }
}

extension Report.TraceRow: HoldingTexts {
  package mutating func mapTexts(_ change: (String) -> String) {
    written.mapTexts(change)
    node.mapTexts(change)
    log.mapTexts(change)
    says.mapTexts(change)
    evidence.mapTexts(change)
  }
}
