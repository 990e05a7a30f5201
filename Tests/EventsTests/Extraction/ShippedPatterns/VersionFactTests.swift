import Events
import Foundation
import Testing

@Suite("Version-specific behaviour is defined in one place")
struct VersionFactTests {
  @Test("docs/contributing/nacos.md shows the table that the code reads, row by row")
  func documented() throws {
    let page = try String(
      contentsOf: ExtractionHarness.root.appending(path: "docs/contributing/nacos.md"),
      encoding: .utf8)
    let section = try #require(page.components(separatedBy: "\n## Versions\n").last)
    let rows = section.prefix { $0 != "#" }.split(separator: "\n")
      .filter { $0.dropFirst(2).first?.isNumber == true }
    #expect(rows == VersionFact.allCases.map { "| \($0.releases) | \($0.summary) |" })
  }

  @Test("Versions compare numerically and ignore suffixes")
  func order() throws {
    let release = try #require(ServerVersion("v3.2.10-SNAPSHOT"))
    #expect(release.text == "3.2.10" && release.has(.writesForwarded))
    #expect(try #require(ServerVersion("3.2")).has(.legacyAPIsGone))
    #expect(!(try #require(ServerVersion("2.10.3")).has(.microseconds)))
    let backported = ["2.5.4", "2.5.5", "2.6.0", "3.0.3", "3.3.0"].map {
      ServerVersion($0)?.has(.snapshotLacksConnections)
    }
    #expect(backported == [false, true, true, false, true])
    for text in ["", "v", "3", "latest", ".2.1"] { #expect(ServerVersion(text) == nil, "\(text)") }
  }
}

extension VersionFact {
  fileprivate var releases: String {
    [backport, since].compactMap { $0?.text }.joined(separator: ", ")
  }

  /// The description of the behaviour, as in docs/contributing/nacos.md.
  fileprivate var summary: String {
    switch self {
    case .patchForwarded: "PATCH requests are forwarded to the responsible node"
    case .instancesApart: "each instance is stored by itself, not with the list of its service"
    case .offlineOutlives:
      "the offline state is kept for 60 s after the instance goes away (also on 2.0.x after it logs `Upgrade to 2.0.X`)"
    case .upgradeOptional:
      "nodes work with 1.x nodes only if `nacos.core.support.upgrade.from.1x=true` is set, and from 2.2 not at all"
    case .servesWithoutLeader:
      "a node serves HTTP clients even if it has had no raft leader since its start; from 1.4.0 on it answered 503"
    case .newRuntime: "the server needs Java 17 and a new database schema"
    case .lockGroup:
      "the raft group `lock_acquire_service_v2` exists; it has no leader until most members have it"
    case .pluginGroup: "the raft group `plugin_state` exists, with the same wait"
    case .raftChecksIdentity:
      "raft checks the server identity, even with authentication off, and logs its channels in nacos.log"
    case .loginRequired: "clients must log in unless `nacos.core.auth.enabled=false` is set"
    case .snapshotLacksConnections:
      "a starting node gets gRPC clients not with the snapshot, but seconds later from the verification"
    case .publishedSize: "pushes say how many instances the whole service has"
    case .microseconds: "durations in access logs are in microseconds, for every path"
    case .operatorAPIsOff:
      "the v1 and v2 APIs for operators return 410, unless they are switched on"
    case .legacyAPIsGone:
      "the v1 and v2 APIs are gone: v1 paths return 501, v2 paths return 404"
    case .writesForwarded:
      "v3 registrations and removals over HTTP are forwarded to the responsible node"
    case .listHasAllClusters:
      "a v3 request for instances without `clusterName` gives all Nacos clusters, not only `DEFAULT`"
    }
  }
}
