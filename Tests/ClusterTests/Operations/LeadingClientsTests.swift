import Primitives
import Testing

@testable import Cluster
@testable import Events

@Suite("The first clients of a service")
struct LeadingClientsTests {
  @Test func stayAPrefixOfAllClients() {
    let (names, service) = (SymbolTable(), ServiceID(2))
    let old = (0..<100).map { "\(1_795_385_000_000 + $0 * 37 % 50)_10.0.0.1_\($0)" }
    let new = [
      "10.0.0.2:80#true", "0_10.0.0.3_0", "9_10.0.0.3_1", "1795385000003_10.0.0.4_1", old[0],
    ]
    var leading = LeadingClients()
    leading.insert(names.client(old[1]), of: service, names)
    #expect(leading.of(service).isEmpty)
    leading.reset(service, to: (old + old).map { names.client($0) }, names)
    for client in new { leading.insert(names.client(client), of: service, names) }
    let expected = Array(Set(old + new).sorted().prefix(LeadingClients.maxCount))
    #expect(leading.of(service).map { names.text($0) } == expected)
  }
}
