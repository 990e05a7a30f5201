import Detectors
import Primitives

extension ClusterStatus {
  /// Applies a query to a status that has a row for every instance.
  ///
  /// Without instance lists the builder selects instead, before it converts instances to text.
  package func selecting(_ query: StatusQuery) -> ClusterStatus {
    var selected = self
    selected.instances = []
    selected.serviceNames.formUnion(instances.lazy.compactMap(\.subject.service))
    for row in instances where row.matches(query) {
      let states = (row.nodes.isEmpty ? row.consumers : row.nodes).values.map(\.state)
      if !query.listsEveryMatch, row.comparison == .lacking {
        selected.lackingCount += 1
      } else if query.listsEveryMatch || row.needsAttention {
        selected.instances.append(row)
      } else if states.contains(.unknown) {
        selected.unknownCount += 1
      } else if states.contains(.online) {
        selected.otherCount += 1
      }
    }
    if let address = query.what, query.service != nil {
      let others = instances.filter { row in
        guard row.subject.mayHave(address: address), !row.matches(query) else { return false }
        return !row.names { $0.isListed != false }.isEmpty
      }
      selected.otherServices = Set(others.compactMap(\.subject.service)).sorted()
    }
    selected.instances = selected.instances.sorted(on: \.subject.order, by: <)
    return selected
  }
}

extension ClusterStatus.Row {
  fileprivate func matches(_ query: StatusQuery) -> Bool {
    query.selects(subject, on: Array(nodes.keys) + Array(consumers.keys))
  }
}
