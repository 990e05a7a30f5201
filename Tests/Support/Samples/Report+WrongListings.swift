import Detectors
import Primitives

@testable import Diagnosis
@testable import Outputs

extension Facts {
  /// Gives each hand-made finding about an instance the row that it reports.
  mutating func addRowsOfFindings() {
    wrongListings = findings.filter { $0.subject.ip != nil }.map { one in
      var row = WrongListing(
        kind: one.matches(.expiredWhileBeating) ? .missing : .stale, subject: one.subject,
        node: one.nodes.affected.first ?? "", from: one.start, to: one.interval.to ?? one.start,
        isOver: one.healed != false)
      row.finding = one.id
      return row
    }
  }

  /// The hand-made report with a row for each period in which its timelines show a removed instance.
  var withWrongListings: Facts {
    var copy = self
    copy.wrongListings = timelines.flatMap { timeline in
      timeline.nodes.flatMap { history in
        history.periods.compactMap { period -> WrongListing? in
          guard period.state == .shown, let removal = timeline.removalPeriods.first?.from else {
            return nil
          }
          let (from, to) = (max(period.from ?? removal, removal), period.to ?? span.to ?? removal)
          var row = WrongListing(
            kind: .stale, subject: timeline.subject, node: history.node, from: from, to: to,
            isOver: period.to != nil)
          row.operations = operations.filter { $0.subject.isSame(as: timeline.subject) }.map(\.id)
          return to - from > Timeline.usualDelayMs ? row : nil
        }
      }
    }
    return copy
  }
}
