import Primitives
import Testing

@testable import Events

@Suite("The heartbeat cache recognises repeated requests by their text")
struct HeartbeatCacheTests {
  private static let shape = HeartbeatCache.HeartbeatAttributes(flags: .forwarded, cluster: .none)

  private func hash(_ text: String, query: Int) -> UInt64? {
    let bytes = Array(text.utf8)
    return HeartbeatCache.hash(ByteRange(0, 3), ByteRange(query, bytes.count), in: bytes.span)
  }

  @Test("Every byte of the request affects the hash")
  func texts() throws {
    let text = "PUT /nacos/v1/ns/instance/beat?serviceName=a&ip=10.0.0.1&port=8080"
    let whole = try #require(hash(text, query: 31))
    var bytes = Array(text.utf8)
    for i in bytes.indices {
      bytes[i] ^= 1
      #expect(hash(String(decoding: bytes, as: UTF8.self), query: 31) != whole, "byte \(i)")
      bytes[i] ^= 1
    }
    #expect(hash(text + "0", query: 31) != whole)
    #expect(HeartbeatCache.hash(ByteRange(0, 3), .none, in: bytes.span) == nil)
  }

  @Test("The cache returns stored entries and grows under load")
  func growth() {
    var cache = HeartbeatCache()
    var state: UInt64 = 42
    let hashes = (0..<50_000).map { _ in
      state = state &* 6_364_136_223_846_793_005 &+ 1_442_695_040_888_963_407
      return PackedBytes.mix(state, 7)
    }
    var found = 0
    // Repeat each request, as real heartbeats do.
    for round in 0..<6 {
      found = 0
      for (i, hash) in hashes.enumerated() {
        if let known = cache.find(hash) {
          if known.instance != InstanceID(UInt32(i + 1)) || known.shape != Self.shape {
            Issue.record("entry \(i) is \(known) in round \(round)")
          }
          found += 1
        } else {
          cache.store(hash, InstanceID(UInt32(i + 1)), Self.shape)
        }
      }
      if round == 0 { #expect(found == 0) }
    }
    #expect(found > 45_000)
  }

  @Test("A heartbeat without an instance is not cached")
  func nobody() {
    var cache = HeartbeatCache()
    cache.store(9, .none, Self.shape)
    #expect(cache.find(9) == nil)
  }

  @Test("A cached heartbeat has the right instance, flags, cluster and response")
  func again() {
    func line(_ cluster: String, _ second: Int, _ size: Int, _ tail: String) -> String {
      "10.0.0.9 - - [23/Nov/2026:07:30:\(second) +0800] \"PUT /nacos/v1/ns/instance/beat?"
        + "serviceName=DEFAULT_GROUP%40%40a&namespaceId=public&ip=10.0.0.1&port=80"
        + "&clusterName=\(cluster)&ephemeral=true HTTP/1.1\" 200 \(size) 3 \(tail)\n"
    }
    let read = ExtractionHarness(
      line("BLUE", 10, 75, "Nacos-Java-Client:v1.4.2 -")
        + line("RED", 11, 75, "Nacos-Java-Client:v1.4.2 -")
        + line("BLUE", 12, 51, "Nacos-Server:v2.0.3 10.77.0.3:8848"), .access)
    #expect(read.tally.beats == 3)
    #expect(read.byPattern.values.reduce(0, +) == 3)
    var beats: [Heartbeat] = []
    read.routine.each(of: InstanceID(1), from: .distantPast + 20_000, to: .distantFuture) {
      beats.append($0)
      return true
    }
    #expect(beats.map(\.flags) == [[.forwarded, .unknownInstance], [], []])
    #expect(beats.map(\.evidence.line) == [3, 2, 1])
    // The most recently logged cluster wins.
    #expect(read.names.cluster(InstanceID(1)) == "BLUE")
  }
}
