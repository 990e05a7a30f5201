import Testing

@testable import NacosAPI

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

  @Test(
    "the target of nacos+k8s:// may have slashes",
    arguments: [
      ("prod/nacos-*", "prod/nacos-*:8848", "/nacos"), ("prod/nacos-0/", "prod/nacos-0:8848", ""),
      ("prod/sts/nacos:80/a/b", "prod/sts/nacos:80", "/a/b"),
      ("prod/app.kubernetes.io/name=nacos/a", "prod/app.kubernetes.io/name=nacos:8848", "/a"),
    ])
  func pods(typed: String, host: String, context: String) throws {
    let address = try NacosAddress("nacos+k8s://" + typed)
    #expect(address.host == host && address.context == context)
  }

  @Test(arguments: ["prod", "prod/", "ops:pw@prod/a", "prod/a:http", "prod/-a", "prod/a/../exec"])
  func invalidPods(typed: String) {
    #expect((try? NacosAddress("nacos+k8s://" + typed)) == nil)
  }

  @Test("a member is matched only by the IP or DNS name of a pod") func members() throws {
    let pod = MemberPods.Pod(
      namespace: "prod", name: "n-0", ips: ["10.0.0.1"], labels: ["n-0", "hs", "prod", "svc"],
      entry: try NacosAddress("nacos+k8s://prod/n-0"))
    var pods = MemberPods(pods: [pod])
    for host in ["10.0.0.1", "n-0", "n-0.hs", "n-0.hs.prod.svc.cluster.local."] {
      #expect(pods.proxyPath(of: host + ":80") == "/api/v1/namespaces/prod/pods/n-0:80/proxy")
    }
    for host in ["10.0.0.11", "n-0.hs.test.svc.cluster.local", "n-0.example.com", "n-01.hs"] {
      #expect(pods[host + ":80"] == nil)
    }
    pods.members = ["n-0.hs.prod.svc.east:80", "n-0.hs.prod.svc.west:80"]
    #expect(pods["n-0.hs.prod.svc.west:80"] == nil)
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
