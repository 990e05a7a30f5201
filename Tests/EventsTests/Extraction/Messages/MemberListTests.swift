import Events
import Testing

@Suite("Lists of members are read in every form that Nacos writes")
struct MemberListTests {
  @Test(
    "Plain addresses, JSON and Member objects are parsed",
    arguments: [
      "10.0.0.2:8848, 10.0.0.1:8848", "[10.0.0.1:8848,10.0.0.2:8848]",
      #"{"ip":"10.0.0.2","key":"10.0.0.2:8848","weight":4}, {"adWeight":0,"key":"10.0.0.1:8848"}"#,
      "Member{address='10.0.0.2:8848'}, Member{address='10.0.0.1:8848'}",
      "Member{ip='10.0.0.1', port=8848, state=UP, extendInfo={naming={ip=10.0.0.1:8848}}}, "
        + "Member{ip='10.0.0.2', port=8848, state=DOWN, extendInfo={raftPort=7848}}",
    ])
  func forms(_ text: String) {
    #expect(MemberList.addresses(text) == ["10.0.0.1:8848", "10.0.0.2:8848"])
  }

  @Test("An empty list has no members", arguments: ["", "[]"])
  func empty(_ text: String) { #expect(MemberList.addresses(text).isEmpty) }

  @Test(
    "Valid cluster.conf entries are accepted",
    arguments: [
      "10.0.0.1", "10.0.0.1:8848", "nacos-0.nacos-headless.default.svc.cluster.local:8848",
      "[fe80::1]:8848", "my_host",
    ])
  func readable(_ entry: String) { #expect(MemberList.isReadable(entry)) }

  @Test(
    "Invalid cluster.conf entries are rejected",
    arguments: [
      "10.0.0.1.8848", "10.0.0:8848", "10.0.0.256:8848", "10.0.0.1:884a", "10.0.0.1:8848:1",
      "10.0.0.1：8848", ":8848", "",
    ])
  func unreadable(_ entry: String) { #expect(!MemberList.isReadable(entry)) }

  @Test(
    "A URL host keeps its port or defaults to 8848",
    arguments: [
      ("10.0.0.1:8848", "10.0.0.1:8848"), ("10.0.0.1", "10.0.0.1:8848"),
      ("nacos-0.nacos-headless:80", "nacos-0.nacos-headless:80"), ("[fe80::1]", "[fe80::1]:8848"),
    ])
  func urlHost(_ address: String, _ host: String) { #expect(MemberList.urlHost(address) == host) }

  @Test(
    "An invalid address is never used as a URL host",
    arguments: [
      "10.0.0.1：8848", "http://10.0.0.1:8848", "10.0.0.1'$(id)':8848", "10.0.0.1;id", "a b", "a/b",
      "10.0.0.1:8848:1", "10.0.0.1:88`48", "[fe80::1", "[g]:1", "[fe80::1]8848", ":8848", "",
      "10.0.0.1\n",
    ])
  func noURLHost(_ address: String) { #expect(MemberList.urlHost(address) == nil) }
}
