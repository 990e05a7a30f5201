import Testing

@testable import nacoscope

@Suite("Other spellings of a server's address")
struct NacosAddressTests {
  @Test(
    "a URL of the console is a source",
    arguments: [
      ("http://nacos:8848/nacos", "nacos://nacos:8848/nacos"),
      ("http://nacos:8848/", "nacos://nacos:8848"),
      ("http://10.0.0.1:8848/nacos/index.html#/serviceManagement", "nacos://10.0.0.1:8848/nacos"),
      ("https://nacos.example/nacos/", "nacos+https://nacos.example:443/nacos"),
      ("http://[::1]/nacos", "nacos://[::1]:80/nacos"),
      ("nacos:8848/nacos", "nacos://nacos:8848/nacos"),
    ])
  func url(typed: String, source: String) {
    #expect(NacosAddress.source(spelled: typed, isServer: false) == source)
  }

  @Test("HOST:PORT is a source only where it cannot be an instance, and a remote path never is")
  func hostAndPort() {
    #expect(
      NacosAddress.source(spelled: "10.0.0.1:8848", isServer: true) == "nacos://10.0.0.1:8848")
    #expect(NacosAddress.source(spelled: "10.0.0.1:8848", isServer: false) == nil)
    for typed in ["host:/home/nacos", "host:logs", "orders", "ssh://host/nacos"] {
      #expect(NacosAddress.source(spelled: typed, isServer: true) == nil)
    }
  }
}
