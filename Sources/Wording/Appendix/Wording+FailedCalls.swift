extension Wording {
  /// The maximum number of rows in the table of failed calls; the JSON report has them all.
  private static let maxCallRows = 50

  /// A table with a row for each consumer, instance and outage.
  func failedCalls() -> [DocumentBlock] {
    let all = facts.failedCalls
    let rows = all.prefix(Self.maxCallRows).map { one in
      [
        period(one.interval, isOver: !one.isOngoing), localized(one.title), localized(one.text),
        links(one.evidence, limit: 2),
      ]
    }
    return section(
      .failedCalls, level: 4,
      table([.when, .calls, .delays, .evidence], rows) + leftOut(all.count - rows.count))
  }
}
