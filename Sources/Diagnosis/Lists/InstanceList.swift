import Cluster
import Events
import Explaining
import JSON
import Primitives

/// The instances of one service that one node returned over HTTP.
///
///     {"name":"G@@orders","hosts":[…],"lastRefTime":…}      v1 client; v2 wraps it in `data`
///     {"list":[…],"count":3}                                v1 catalog, paged
///     {"code":0,"data":[…]}                                 v3 client and admin
///     {"code":0,"data":{"pageItems":[…],"totalCount":3}}    v3 console, paged
struct InstanceList {
  typealias Address = Registry.Address

  struct Entry {
    var state: ListingState
    var cluster: String?
    var weight: Double?
    /// Separate from `state`, since an offline instance can be unhealthy too.
    var isHealthy: Bool
    var isPersistent: Bool
  }

  var node: InputText = ""
  /// The file and line of the request.
  var source: InputText = ""
  /// The namespace is nil if the command is missing, since no response names it.
  var service = Facts.Subject()
  var entries: [Address: Entry] = [:]
  /// The bounds of the time of the response, in ms since the epoch on the node's clock.
  var time: ClosedRange<Int64>?
  /// True if paging or a filter other than `clusters` may have left instances out.
  var isPartial = false
  /// True if the node returned unhealthy instances as healthy.
  var isProtected = false
  /// The Nacos clusters that were requested; empty for all.
  private var clusters: Set<String> = []
  private(set) var includesOffline = false
  /// True for a v3 list for which no Nacos cluster was named, and that has no instance outside `DEFAULT`.
  private var mayBeOnlyDefault = false

  /// The state of an instance that is not in the list; nil if the request may have excluded it.
  ///
  /// `version` is that of the node, if known.
  func stateIfAbsent(cluster: String?, version: ServerVersion?) -> ListingState? {
    if isPartial { return nil }
    if cluster != "DEFAULT", isOnlyOfDefault(on: version) { return nil }
    guard clusters.isEmpty || cluster.map(clusters.contains) == true else { return nil }
    return includesOffline ? .gone : .hidden
  }

  /// Whether a node of this version may have left out all Nacos clusters but `DEFAULT` (`InstanceListForm`).
  func isOnlyOfDefault(on version: ServerVersion?) -> Bool {
    mayBeOnlyDefault && version?.has(.listHasAllClusters) != true
  }

  /// Reads a response; nil if it is not a list of instances.
  init?(_ document: JSONValue, request: InstanceRequest?, date: String?) {
    guard [nil, 0, 200].contains(document["code"]?.integer) else { return nil }
    let data = document.payload
    let hosts = data["hosts"]
    let page = data[anyOf: "list", "pageItems", "instances"]
    guard case .array(let items) = hosts ?? page ?? data else { return nil }
    for item in items {
      guard let ip = item["ip"]?.string, let port = item["port"]?.integer else { return nil }
      let address = Address(ip: IPAddress.canonical(ip), port: Int(port))
      // An address can be registered in two Nacos clusters, and gets calls if either lists it.
      let (entry, other) = (Entry(item), entries[address])
      if other?.state.isListed != true || entry.isCallable && other?.isCallable == false {
        entries[address] = entry
      }
    }
    let names = [data["name"], items.first?["serviceName"], data["dom"]].compactMap { $0?.string }
    if let request { service = request.service }
    if let name = names.first { service.setService(name, group: data["groupName"]?.string) }

    isProtected = data["reachProtectionThreshold"].isTrue && !items.isEmpty
    includesOffline = page != nil || request?.path.contains("/admin/") == true
    if let requested = data["clusters"]?.string ?? request?.clusters {
      clusters = Set(requested.split(separator: ",").map(String.init))
    }
    // These APIs return one cluster, or may have been asked for one.
    let mayBeOfOneCluster = includesOffline || request == nil && hosts == nil
    let named = Set(entries.values.compactMap(\.cluster))
    if clusters.isEmpty, mayBeOfOneCluster { clusters = entries.isEmpty ? ["DEFAULT"] : named }
    if clusters.isEmpty, hosts == nil { mayBeOnlyDefault = named.isSubset(of: ["DEFAULT"]) }
    let lacksPages =
      page != nil && data[anyOf: "count", "totalCount"]?.integer != Int64(items.count)
    // Nacos never returns a bare array, so a tool has extracted it.
    isPartial = lacksPages || request?.isFiltered ?? document.members.isEmpty

    if let now = data["lastRefTime"]?.integer, (1..<1 << 43).contains(now) {
      time = now...now
    } else {
      time = date.flatMap(Self.milliseconds(ofHTTPDate:)).map { $0...$0 + 999 }
    }
  }

  /// Parses `Mon, 28 Dec 2026 21:24:07 GMT` (RFC 9110, 5.6.7).
  private static func milliseconds(ofHTTPDate text: String) -> Int64? {
    let months = "Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec".split(separator: " ")
    let words = text.split { $0 == " " || $0 == ":" }
    let numbers = words.compactMap { UInt16($0).map(Int.init) }
    guard numbers.count == 5, words.last == "GMT", let month = months.firstIndex(of: words[2])
    else { return nil }
    return CivilCalendar.milliseconds([numbers[1], month + 1, numbers[0]] + numbers[2...])
  }
}

extension InstanceList.Entry {
  fileprivate init(_ item: JSONValue) {
    isHealthy = !item[anyOf: "healthy", "valid"].isFalse
    isPersistent = item["ephemeral"].isFalse
    state = isHealthy ? .online : .unhealthy
    if item["enabled"].isFalse { state = .offline }
    cluster = item["clusterName"]?.string
    weight = item["weight"]?.number
  }
}

/// A pasted request to the instance API.
struct InstanceRequest {
  let method: String
  /// The host and port as typed, which may contain a shell variable.
  let host: String
  let path: String
  var isAnswered = true
  private let parameters: [String: String]
  private let isPipedToFilter: Bool

  /// Matches a pipe into anything but a pretty-printer.
  private static let filter = LineExpression(
    known:
      #".*\|\s*+(?!(?:jq(?: -\w+)*(?: ['"]?\.(?:hosts|data)?['"]?)?|python\S* -m ?json\.tool|json_pp|tee \S+)\s*(?:$|[;|]))"#
  )

  init?(_ command: [UInt8]) {
    guard let request = PastedRequest.command(command[...]) else { return nil }
    (method, path, parameters) = request.parts
    host = request.host
    isPipedToFilter = Self.filter.match(command[...]) != nil
  }

  /// The value of a parameter; nil if it is empty or a shell variable.
  subscript(name: String) -> String? {
    guard let value = parameters[name], !value.isEmpty, !isVariable(name) else { return nil }
    return value
  }

  private func isVariable(_ name: String) -> Bool { parameters[name]?.contains("$") == true }

  var clusters: String? { self["clusters"] ?? self["clusterName"] }

  var isFiltered: Bool {
    let isHealthyOnly = ![nil, "", "false"].contains(parameters["healthyOnly"])
    return isPipedToFilter || isHealthyOnly || isVariable("clusterName")
  }

  var service: Facts.Subject {
    var subject = Facts.Subject(
      namespace: isVariable("namespaceId") ? nil : InputText(self["namespaceId"] ?? "public"))
    if let name = self["serviceName"] { subject.setService(name, group: self["groupName"]) }
    return subject
  }

  /// The part of the path before the API version.
  var contextPath: String {
    path.split(separator: "/").prefix { !["v1", "v2", "v3"].contains($0) }.map { "/" + $0 }.joined()
  }
}

extension Facts.Subject {
  /// Sets the service and group from `name` or `group@@name`.
  fileprivate mutating func setService(_ name: String, group given: String?) {
    let parts = name.split(separator: "@@", maxSplits: 1).map { InputText(String($0)) }
    service = parts.last
    group = parts.count > 1 ? parts[0] : given.map { InputText($0) } ?? group ?? "DEFAULT_GROUP"
  }
}

extension JSONValue {
  /// The response without the envelope in which the v2 and v3 APIs wrap it.
  var payload: JSONValue { self["data"] ?? self }

  /// The value of a field whose name depends on the API.
  fileprivate subscript(anyOf names: String...) -> JSONValue? {
    names.compactMap { self[$0] }.first
  }
}
