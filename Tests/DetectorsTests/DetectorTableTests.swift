import Detectors
import Primitives
import Scenarios
import Testing

@Suite("Every bounded table of a detector can reach the report")
struct DetectorTableTests {
  private static func capacities(in value: Any) -> [TableCapacity] {
    if let capacity = value as? TableCapacity { return [capacity] }
    return Mirror(reflecting: value).children.flatMap { capacities(in: $0.value) }
  }

  @Test("forEachTable visits every table, under a name of its own and with a rule")
  func complete() {
    var detectors = DetectorSet(nodeCount: 3)
    var names: [String] = []
    detectors.forEachTable(with: Scenario().begin()) { capacity, rules in
      names.append(capacity.name)
      #expect(!rules.isEmpty)
    }
    let stored = Self.capacities(in: detectors).map(\.name)
    #expect(stored.contains("watched-instances") && stored.contains("udp-answers"))
    #expect(Set(stored).subtracting(names) == [])
    #expect(Set(names).count == names.count)
  }
}
