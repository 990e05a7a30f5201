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
      json.objects("conditions", byKey: conditions.storedStarts) { json, key, since in
        json.member("key", key)
        json.member("sinceMs", since)
      }
      let all = Array(differences.open.values).sorted(on: \.instance.subject.order, by: <)
      json.objects("differences", all) { json, difference in
        json.instance(difference.instance)
        json.member("kind", difference.split.kind)
        json.member("affected", difference.split.affected)
        json.member("others", difference.split.others)
        json.member("sinceMs", difference.began)
        json.member("lasting", difference.isLasting)
      }
      let instances = services.flatMap { service in
        addresses(of: service).map { ListDifferences.Instance(service: service, address: $0) }
      }
      json.objects("instances", instances.sorted(on: \.subject.order, by: <)) { json, instance in
        let listings = members.map { member in
          guard member.isAnswering else { return Listing(state: .unknown, weight: nil) }
          return member.lists[instance.service]?[instance.address] ?? .absent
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
    for row in differences.lasting { copy.differences.open[row.instance] = row }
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
    let keys: [StaticString] = [
      "schema", "fromMs", "toMs", "zoneMinutes", "namespaces", "members", "failures", "differences",
      "instances", "doubts", "notes", "conditions",
    ]
    let parts = Dictionary(firstOf: try document.presentMembers(keys))
    func part(_ key: String) throws(JSONError) -> JSONValue { try need(parts[key]).value() }
    // Files of earlier releases lack the keys after `instances`.
    func laterList(_ key: String) throws(JSONError) -> [JSONValue] {
      try parts[key]?.value().elements ?? []
    }
    try check(try part("schema").string == Self.schema)
    self.init()
    zoneMinutes = Int(try need(try part("zoneMinutes").integer(in: -1_440...1_440)))
    span = Facts.Interval(
      from: try? part("fromMs").milliseconds, to: try? part("toMs").milliseconds)
    let time = span.end
    setNamespaces(try part("namespaces").strings(), at: time)
    for row in try part("members").elements {
      var member = Member(
        address: try need(row["address"]?.string), version: row["version"]?.string)
      member.name = row["name"]?.string
      member.facts = MemberFacts(row["facts"])
      members.append(member)
    }
    for row in try part("failures").elements { failures.append(try row.failure()) }
    for row in try laterList("doubts") { doubts.append(try row.failure()) }
    for row in try laterList("notes") { notes.append(try need(row["text"]).text()) }
    for row in try laterList("conditions") {
      conditions.resumed[try need(row["key"]?.string)] = try row.since()
    }
    for index in members.indices
    where !failures.contains(where: { $0.source == members[index].address }) {
      members[index].answersSince = time
    }
    for row in try part("differences").elements {
      let split = ListDifferences.Split(
        kind: try need(row["kind"]?.string.flatMap(ListDifferences.Split.Kind.init)),
        affected: try need(row["affected"]).strings(), others: try need(row["others"]).strings())
      let instance = try need(row.instance)
      differences.open[instance] = ListDifferences.Difference(
        instance: instance, split: split, began: try row.since(),
        isLasting: try need(row["lasting"]?.bool))
    }
    for element in try need(parts["instances"]).elements() { try add(element.value()) }
    if !members.isEmpty { updateConditions(during: time...time) { _ in .max } }
  }

  private mutating func add(_ row: JSONValue) throws(JSONError) {
    let instance = try need(row.instance)
    let states = try need(row["states"]).strings()
    let weights = try need(row["weights"]).elements
    try check(states.count == members.count && weights.count == members.count)
    for index in members.indices where members[index].isAnswering {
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

extension JSONValue {
  fileprivate func since() throws(JSONError) -> Int64 { try need(self["sinceMs"]?.milliseconds) }

  fileprivate func text() throws(JSONError) -> Bilingual {
    Bilingual(en: try need(self["en"]?.string), zh: try need(self["zh"]?.string))
  }

  fileprivate func failure() throws(JSONError) -> Registry.Failure {
    Registry.Failure(
      source: try need(self["source"]?.string), reason: try need(self["reason"]).text(),
      since: try since())
  }

  fileprivate func strings() throws(JSONError) -> [String] {
    try elements.map { element throws(JSONError) in try need(element.string) }
  }
}
