import Primitives
import Testing

@testable import Cluster

@Suite("The provider hosts that servers logged")
struct ServedHostsTests {
  @Test("A host is known at once, stays known, and counts only for its own service")
  func lookup() {
    var namespaces = ConsumerNamespaces()
    let (orders, stock) = (ServiceID(1), ServiceID(2))
    let hosts = (1...100).map { NameID(UInt32($0)) }
    for host in hosts {
      #expect(!namespaces.wasServed(orders, at: host))
      namespaces.recordServed(orders, at: host)
      #expect(namespaces.wasServed(orders, at: host))
      namespaces.recordServed(stock, at: .none)
      #expect(!namespaces.wasServed(stock, at: host))
    }
    #expect(hosts.allSatisfy { namespaces.wasServed(orders, at: $0) })
  }
}
