import Primitives
import Testing

@testable import Cluster

@Suite("The services that each client publishes on a node")
struct ServicesByClientTests {
  let client = ClientID(70)
  let a = ServiceID(1)
  let b = ServiceID(2)
  let c = ServiceID(3)

  @Test("Adding returns whether the service is new")
  func adding() {
    var holdings = ServicesByClient()
    let said = [a, a, b, b].map { holdings.add(client, $0) }
    #expect(said == [true, false, true, false])
    let other = holdings.add(ClientID(1), a)
    #expect(other)
  }

  @Test("Removing returns whether the service was present, in any order")
  func removing() {
    var holdings = ServicesByClient()
    let early = holdings.remove(client, a)
    #expect(!early)
    for service in [a, b, c] { _ = holdings.add(client, service) }
    let said = [b, b, a, a].map { holdings.remove(client, $0) }
    #expect(said == [true, false, true, false])
    let rest = holdings.removeAll(client)
    #expect(rest == [c])
  }

  @Test("Adding after the first service was removed creates no duplicate")
  func again() {
    var holdings = ServicesByClient()
    for service in [a, b] { _ = holdings.add(client, service) }
    _ = holdings.remove(client, a)
    let said = [b, a].map { holdings.add(client, $0) }
    #expect(said == [false, true])
    let all = holdings.removeAll(client).sorted { $0.rawValue < $1.rawValue }
    #expect(all == [a, b])
    let none = holdings.removeAll(client)
    #expect(none.isEmpty)
  }

  @Test("Removing all services of a client leaves other clients unchanged")
  func all() {
    var holdings = ServicesByClient()
    for service in [a, b, c] { _ = holdings.add(client, service) }
    _ = holdings.add(ClientID(71), b)
    let gone = [client, ClientID(71), ClientID(9_999)].map { holdings.removeAll($0) }
    #expect(gone == [[a, b, c], [b], []])
  }
}
