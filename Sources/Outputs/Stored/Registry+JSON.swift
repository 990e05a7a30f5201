import JSON
import Primitives
package import Input

// The format `nacoscope.registry/1`, in which `collect` stores answers and `follow` its open differences.
extension Registry {
  private static let schema = "nacoscope.registry/1"
  /// The largest file that is read: about three million listings.
  private static let maxBytes = 256 << 20

  /// The last answers, without the metadata of instances, which may hold secrets.
  package var json: [UInt8] {
    JSONWriter.document(Self.schema, .verbatim) { json in
      json.member("fromMs", span.from)
      json.member("toMs", span.to)
      json.member("zoneMinutes", zoneMinutes)
      json.member("namespaces", namespaces.keys.sorted())
      json.objects("members", members) { json, member in
        json.member("address", member.address)
        json.member("name", member.name)
        json.member("version", member.version)
        json.object("facts") { $0.facts(member.facts) }
      }
      for (key, all) in [("failures", failures), ("doubts", doubts)] {
        json.objects(key, all) { json, failure in
          json.member("source", failure.source)
          json.member("reason", failure.reason.message)
          json.member("sinceMs", failure.since)
        }
      }
      json.objects("notes", notes) { $0.member("text", $1.message) }
      json.objects("conditions", conditions.storedStarts.sorted { $0.key < $1.key }) { json, one in
        json.member("key", one.key)
        json.member("sinceMs", one.value)
      }
      let all = Array(differences.open.values).sorted(
        on: \.instance.subject.order, by: <)
      json.objects("differences", all) { json, one in
        json.instance(one.instance)
        json.member("kind", one.split.kind)
        json.member("affected", one.split.affected)
        json.member("others", one.split.others)
        json.member("sinceMs", one.began)
        json.member("lasting", one.isLasting)
      }
      let instances = services.flatMap { service in
        addresses(of: service).map { ListDifferences.Instance(service: service, address: $0) }
      }
      json.objects("instances", instances.sorted(on: \.subject.order, by: <)) {
        json, instance in
        let listings = members.map {
          $0.answersSince == nil
            ? Listing(state: .unknown, weight: nil)
            : $0.lists[instance.service]?[instance.address] ?? .absent
        }
        json.instance(instance)
        json.member("states", listings.map(\.state.rawValue))
        json.list("weights", listings) { $0.number($1.weight ?? .nan) }
      }
    }
  }

  /// A copy with only the lasting differences and conditions, which a restarted `follow` must not report again.
  package var lastingDifferences: Registry {
    var copy = Registry()
    for one in differences.lasting { copy.differences.open[one.instance] = one }
    copy.conditions.resumed = conditions.storedStarts
    return copy
  }

  /// Reads a stored file; nil if it is unreadable or incomplete.
  package init?(file: Path) {
    guard let bytes = try? TextFileReader.bytes(of: file, Self.maxBytes) else { return nil }
    self.init(json: bytes)
  }

  /// Reads the output of `json`; nil if anything is missing.
  package init?(json bytes: [UInt8]) {
    do throws(JSONError) { try self.init(LazyJSONValue(bytes)) } catch { return nil }
  }

  private init(_ document: LazyJSONValue) throws(JSONError) {
    let parts = try document.members([
      "schema", "fromMs", "toMs", "zoneMinutes", "namespaces", "members", "failures", "differences",
      "instances", "doubts", "notes", "conditions",
    ])
    func part(_ index: Int) throws(JSONError) -> JSONValue { try need(parts[index]).value() }
    try check(try part(0).string == Self.schema)
    self.init()
    zoneMinutes = Int(try need(try part(3).integer, in: -1_440...1_440))
    span = Facts.Interval(from: try? part(1).time(), to: try? part(2).time())
    let time = span.to ?? 0
    setNamespaces(try part(4).strings(), at: time)
    for one in try part(5).elements {
      var member = Member(
        address: try need(one["address"]?.string), version: one["version"]?.string)
      (member.name, member.facts) = (one["name"]?.string, MemberFacts(one["facts"]))
      members.append(member)
    }
    for one in try part(6).elements { failures.append(try one.failure()) }
    // Files of earlier releases lack the keys after `instances`.
    for one in try parts[9]?.value().elements ?? [] { doubts.append(try one.failure()) }
    for one in try parts[10]?.value().elements ?? [] { notes.append(try need(one["text"]).text()) }
    for one in try parts[11]?.value().elements ?? [] {
      conditions.resumed[try need(one["key"]?.string)] = try need(one["sinceMs"]).time()
    }
    for index in members.indices
    where !failures.contains(where: { $0.source == members[index].address }) {
      members[index].answersSince = time
    }
    for one in try part(7).elements {
      let split = ListDifferences.Split(
        kind: try need(one["kind"]?.string.flatMap(ListDifferences.Split.Kind.init)),
        affected: try need(one["affected"]).strings(), others: try need(one["others"]).strings())
      let instance = try one.instance()
      differences.open[instance] = ListDifferences.Difference(
        instance: instance, split: split, began: try need(one["sinceMs"]).time(),
        isLasting: try need(one["lasting"]?.bool))
    }
    for element in try need(parts[8]).elements() { try add(element.value()) }
    if !members.isEmpty { updateConditions(during: time...time) { _ in .max } }
  }

  private mutating func add(_ row: JSONValue) throws(JSONError) {
    let (instance, states) = (try row.instance(), try need(row["states"]).strings())
    let weights = try need(row["weights"]).elements
    try check(states.count == members.count && weights.count == members.count)
    for index in members.indices where members[index].answersSince != nil {
      let state = try need(ListingState(rawValue: states[index]))
      members[index].lists[instance.service, default: [:]][instance.address] = Listing(
        state: state, weight: weights[index].number)
    }
  }
}

private func check(_ isValid: Bool) throws(JSONError) {
  if !isValid { throw JSONError(reason: "a value is invalid") }
}

private func need<Value>(_ value: Value?) throws(JSONError) -> Value {
  guard let value else { throw JSONError(reason: "a value is missing") }
  return value
}

private func need(_ value: Int64?, in range: ClosedRange<Int64>) throws(JSONError) -> Int64 {
  try need(value.flatMap { range.contains($0) ? $0 : nil })
}

extension JSONValue {
  fileprivate func time() throws(JSONError) -> Int64 { try need(integer, in: 0...1 << 43) }

  fileprivate func text() throws(JSONError) -> Bilingual {
    Bilingual(en: try need(self["en"]?.string), zh: try need(self["zh"]?.string))
  }

  fileprivate func failure() throws(JSONError) -> Registry.Failure {
    Registry.Failure(
      source: try need(self["source"]?.string), reason: try need(self["reason"]).text(),
      since: try need(self["sinceMs"]).time())
  }

  fileprivate func strings() throws(JSONError) -> [String] {
    try elements.map { one throws(JSONError) in try need(one.string) }
  }

  fileprivate func instance() throws(JSONError) -> ListDifferences.Instance {
    func text(_ key: String) throws(JSONError) -> String { try need(self[key]?.string) }
    return ListDifferences.Instance(
      service: .init(
        namespace: try text("namespace"), group: try text("group"), name: try text("service")),
      address: .init(ip: try text("ip"), port: Int(try need(self["port"]?.integer))))
  }
}

extension JSONWriter {
  fileprivate mutating func instance(_ instance: ListDifferences.Instance) {
    member("namespace", instance.service.namespace)
    member("group", instance.service.group)
    member("service", instance.service.name)
    member("ip", instance.address.ip)
    member("port", instance.address.port)
  }
}
