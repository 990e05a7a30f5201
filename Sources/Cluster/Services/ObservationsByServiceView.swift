import Primitives

/// Groups queued observations ("rows") by `ServiceView` with a counting sort, so that each view's base state is updated
/// once.
struct ObservationsByServiceView: Sendable {
  struct RowPosition: Sendable {
    var number: Int
    var at: Instant
  }

  private struct GroupedRow: Sendable {
    var row: RowPosition
    var group: Int32
  }

  /// The index of a service view and the range of its observations.
  private struct ViewRowRange: Sendable {
    var viewIndex: Int32
    var count: Int32
    var begin: Int32
    var end: Int32
  }

  private var found: ContiguousArray<GroupedRow> = []
  private var all: ContiguousArray<ViewRowRange> = []
  /// Each service view's group index, stored plus 1 so that 0 can mean that it has no group.
  private var groupOf: ContiguousArray<Int32> = []
  private var rows: ContiguousArray<RowPosition> = []

  /// Removes all rows, keeping the capacity, and prepares for the given number of views.
  mutating func removeAll(viewCount places: Int) {
    for group in all { groupOf[Int(group.viewIndex)] = 0 }
    all.removeAll(keepingCapacity: true)
    found.removeAll(keepingCapacity: true)
    if groupOf.count < places {
      groupOf.append(contentsOf: repeatElement(0, count: places - groupOf.count))
    }
  }

  /// Number of service views that have observations.
  var groups: Int { all.count }

  /// The index of a group's view.
  func viewIndex(_ group: Int) -> Int { Int(all[group].viewIndex) }

  /// The index range of one group's observations.
  func range(_ group: Int) -> Range<Int> { Int(all[group].begin)..<Int(all[group].end) }

  /// The queue position and time of the observation at `index` in sorted order.
  subscript(_ index: Int) -> RowPosition { rows[index] }

  /// Adds an observation for the service view with the given index.
  mutating func append(_ number: Int, at: Instant, of place: Int) {
    if groupOf[place] == 0 {
      all.append(ViewRowRange(viewIndex: Int32(place), count: 0, begin: 0, end: 0))
      groupOf[place] = Int32(all.count)
    }
    let group = groupOf[place] - 1
    all[Int(group)].count += 1
    found.append(GroupedRow(row: RowPosition(number: number, at: at), group: group))
  }

  /// Groups the observations by service view and sorts each group stably by time.
  mutating func order() {
    var end: Int32 = 0
    for group in 0..<all.count {
      all[group].begin = end
      all[group].end = end
      end += all[group].count
    }
    rows.removeAll(keepingCapacity: true)
    rows.append(
      contentsOf: repeatElement(RowPosition(number: 0, at: Instant(0)), count: found.count))
    for i in found.indices {
      let row = found[i].row
      let group = Int(found[i].group)
      var place = Int(all[group].end)
      // Rows are nearly sorted: a push is logged a few ms after its list is rebuilt.
      while place > all[group].begin, rows[place - 1].at > row.at {
        rows[place] = rows[place - 1]
        place -= 1
      }
      rows[place] = row
      all[group].end += 1
    }
  }
}
