import Detectors
import Events
import Primitives
import Scenarios
import Testing

@Suite("config-fetched-repeatedly: a client that fetches one configuration without end")
struct ConfigRuleTests {
  private func found(
    _ config: String, every pause: Double, for length: Double = 90, status: Int64 = 200,
    to end: Double = 195
  ) -> [Finding] {
    var scene = Scenario()
    for second in stride(from: 100, through: 100 + length, by: pause) {
      scene.add(1, .configFetched, .config, at: second) {
        ($0.peer, $0.name, $0.a) = ($1.name("10.0.1.21"), $1.name(config), status)
      }
    }
    return scene.judged(to: end).findings(.configFetchedRepeatedly)
  }

  @Test("A loop is reported with its client, configuration and rate, and heals when it stops")
  func loop() throws {
    let one = try #require(found("shop.yml|SHOP|test|5d41", every: 0.25).first)
    #expect(one.grade == "warning proved" && one.healed == false)
    #expect(one.detail == "10.0.1.21" && one.key == "shop.yml (test, SHOP)")
    #expect(one.measured == [.count: 361, .rate: 240])
    #expect(found("shop.yml|SHOP|test|5d41", every: 0.25, to: 300).map(\.healed) == [true])
  }

  @Test("The fetch line determines the cause of the loop")
  func reasons() {
    #expect(found("shop.yml|SHOP|public|", every: 0.25).map(\.variant) == [.namespace])
    #expect(found("shop.yml|SHOP||5d41", every: 0.25, status: 300).map(\.variant) == [.unreadable])
    #expect(found("shop.yml|SHOP||", every: 5).map(\.variant) == [.missing])
  }

  @Test("Startup requests at regular intervals indicate a restart loop")
  func starts() {
    func found(_ names: [String], pauses: [Double], then rest: Double = 20) -> [Finding] {
      var scene = Scenario()
      var second = 100.0
      for pause in pauses {
        second += pause
        for name in names {
          scene.add(1, .configFetched, .config, at: second) {
            ($0.peer, $0.name) = ($1.name("10.0.1.21"), $1.name("\(name)|SHOP||"))
          }
        }
      }
      return scene.judged(to: second + rest).findings(.configFetchedRepeatedly)
    }
    let (names, steady) = (["shop", "shop.yml", "shop-dev.yml"], Array(repeating: 40.0, count: 12))
    let loop = found(names, pauses: steady)
    #expect(loop.map(\.grade) == ["warning likely starting"])
    #expect(loop.first?.key == "shop" && loop.first?.healed == false)
    #expect(found(names, pauses: steady, then: 200).map(\.healed) == [true])
    #expect(found(names, pauses: (0..<12).map { $0 % 3 == 0 ? 150 : 40 }).isEmpty)
    #expect(found(["shop.yml"], pauses: steady).isEmpty)
  }

  @Test("Polling and short bursts are not loops")
  func quiet() {
    #expect(found("shop.yml|SHOP||5d41", every: 5).isEmpty)
    #expect(found("shop.yml|SHOP|public|", every: 5).isEmpty)
    #expect(found("shop.yml|SHOP||", every: 0.25, for: 30).isEmpty)
  }
}

@Suite("config-name-differs: a configuration was published under a slightly wrong name")
struct ConfigNameRuleTests {
  private func found(published: String, asked: String, to end: Double = 200) -> [Finding] {
    var scene = Scenario()
    scene.add(1, .configChanged, .config, at: 100) { $0.name = $1.name(published) }
    scene.add(2, .configFetched, .config, at: 150) { $0.name = $1.name(asked) }
    return scene.judged(to: end).findings(.configNameDiffers)
  }

  @Test(
    "A different extension, group or namespace is reported",
    arguments: [
      "shop.ymal|SHOP||5d41", "shop|SHOP||5d41", "shop.yml|TILL||5d41", "shop.yml|SHOP|test|5d41",
    ])
  func differs(_ published: String) throws {
    let one = try #require(found(published: published, asked: "shop.yml|SHOP||").first)
    #expect(one.grade == "warning likely" && one.key == "shop.yml (SHOP)")
  }

  @Test("Unrelated keys, identical names and unfinished starts are not reported")
  func quiet() {
    #expect(found(published: "store.mode|SEATA||5d41", asked: "store.file|SEATA||").isEmpty)
    #expect(found(published: "shop.yml|SHOP||5d41", asked: "shop.yml|SHOP||").isEmpty)
    #expect(found(published: "shop.yml|SHOP||5d41", asked: "shop|SHOP||", to: 151).isEmpty)
  }
}
