import JSON
import Primitives

// The values that several stored formats have in common.
extension JSONValue {
  /// The elements of a member; none if it is missing, as in a file of an earlier release.
  func list(_ key: String) -> [JSONValue] { self[key]?.elements ?? [] }

  /// Replaces the default of a flag, if the object has this member.
  func read(_ key: String, into flag: inout Bool) {
    if let value = self[key]?.bool { flag = value }
  }

  func integer(in range: some RangeExpression<Int64>) -> Int64? {
    integer.flatMap { range.contains($0) ? $0 : nil }
  }

  /// A time or a duration that is too small to overflow in arithmetic.
  var milliseconds: Int64? { integer(in: 0...1 << 43) }

  var instance: ListDifferences.Instance? {
    guard let namespace = self["namespace"]?.string, let group = self["group"]?.string,
      let name = self["service"]?.string, let ip = self["ip"]?.string,
      let port = self["port"]?.integer
    else { return nil }
    return ListDifferences.Instance(
      service: Registry.Service(namespace: namespace, group: group, name: name),
      address: Registry.Address(ip: ip, port: Int(port)))
  }
}

extension LazyJSONValue {
  /// Those of the given members that the object has, in the order of `keys`.
  func presentMembers(_ keys: [StaticString]) throws(JSONError) -> [(String, LazyJSONValue)] {
    zip(keys, try members(keys)).compactMap { key, value in value.map { (key.description, $0) } }
  }

  /// Decodes only the given members of an object.
  func value(of keys: [StaticString]) throws(JSONError) -> JSONValue {
    let members = try presentMembers(keys).map { key, member throws(JSONError) in
      if let text = member.string { return JSONValue.Member(key: key, value: .string(text)) }
      return JSONValue.Member(key: key, value: try member.value())
    }
    return .object(members)
  }
}

extension JSONWriter {
  mutating func instance(_ instance: ListDifferences.Instance) {
    member("namespace", instance.service.namespace)
    member("group", instance.service.group)
    member("service", instance.service.name)
    member("ip", instance.address.ip)
    member("port", instance.address.port)
  }

  /// Writes an array with one object per entry, sorted by key.
  mutating func objects<Value>(
    _ name: String, byKey entries: [String: Value],
    _ body: (inout JSONWriter, String, Value) -> Void
  ) {
    objects(name, entries.sorted { $0.key < $1.key }) { body(&$0, $1.key, $1.value) }
  }
}
