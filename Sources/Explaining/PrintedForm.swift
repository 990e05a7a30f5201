import Primitives

/// A value in one of the forms in which Nacos prints it, whatever the message around it.
enum PrintedForm {
  case service(namespace: String?, group: String?, name: String)
  case node(String)
  /// An instance or a client.
  case address(String, [LineValues.State] = [])
  case emptyList
  case lastBeat(Int64)
  /// A timeout for heartbeats other than the default, in ms.
  case timeout(String)

  private typealias Reader = @Sendable (_ groups: [String?]) -> [PrintedForm]

  /// The bytes that are searched; a longer line is a list whose beginning says enough.
  private static let maxBytes = 8 * 1024
  private static let ipv4 = #"\d{1,3}(?:\.\d{1,3}){3}"#
  /// The ports on which a node listens by default.
  private static let nodePorts = [":8848", ":7848", ":9848", ":9849"]

  /// Tried in order at the start of each word.
  private static let forms: [(expression: LineExpression, read: Reader)] = [
    form(#"Service\{namespace='([^']*)', group='([^']*)', name='([^']+)'"#) {
      [.service(namespace: $0[1], group: $0[2], name: $0[3] ?? "")]
    },
    form(#"Member\{ip='([^']+)', port=(\d+)"#) { [.node(address($0[1], $0[2]))] },
    form(#"(?:targetServer='|https?://)([\w.-]+:\d+)"#) { [.node(address($0[1]))] },
    // An instance as JSON, in any order of keys, with up to two levels of metadata.
    form(#"\{(?=(?:[^{}]|(\{(?:[^{}]++|\{[^{}]*+\})*+\}))*?"ip":)(?:[^{}]++|(?1))*+\}?"#) {
      instance(json: $0[0] ?? "")
    },
    // An instance of 1.x: address, site, cluster, weight and health.
    form(#"([\w.-]+:\d+):unknown(?::[\w-]+?)?_([\d.]+)_(true|false)_"#) {
      let isWeightless = $0[2].flatMap { Double($0) } == 0
      return [
        .address(
          address($0[1]),
          (isWeightless ? [.zeroWeight] : []) + ($0[3] == "false" ? [.unhealthy] : []))
      ]
    },
    form(#"HTTP_CLIENT@@[\w-]+"#) { [.address(address($0[0]))] },
    // Only a fuzzy watch writes the namespace in this way; elsewhere the third part lists clusters.
    form(
      #"(?:service ?)?[kK]ey[ =]([\w-]+)@@([\w.-]+)@@([\w.:\x80-\xff-]+(?<!\.))"#
    ) {
      [.service(namespace: $0[1], group: $0[2], name: $0[3] ?? "")]
    },
    form(
      #"(?:([\w-]+)##)?([\w-][\w.-]*+(?<!\.))@@((?:(?!:(?:\w+:)?\#(ipv4))[\w.:\x80-\xff-])+(?<!\.))(?:@@[\w,-]*)?"#
    ) { [.service(namespace: $0[1], group: $0[2], name: $0[3] ?? "")] },
    form(#"(?:dom|service|serviceName): ([\w.-]+)(?=,|$)"#) {
      [.service(namespace: nil, group: nil, name: $0[1] ?? "")]
    },
    // The id of a connection, or the key of a UDP push.
    form(#"(?|\d{13}_([\w.:%\[\]-]+?)_\d+\b|(\#(ipv4)),\d+,\d+)"#) { [.address(address($0[1]))] },
    form(#"([\w.:\[\]-]+:\d+)#(true|false)"#) {
      [.address(address($0[1]), $0[2] == "false" ? [.persistent] : [])]
    },
    form(#"\#(ipv4)(?::\d+)?(?![.]?\d)"#) {
      let address = address($0[0])
      return [nodePorts.contains(where: address.hasSuffix) ? .node(address) : .address(address)]
    },
    form(#"instanceList":\[\]|ips: ?$"#) { _ in [.emptyList] },
    form(#"timeout after (?!15000\b)(\d+)(?=, last beat)"#) { [.timeout($0[1] ?? "")] },
    form(#"last beat: (\d{13})\b"#) { $0[1].flatMap { Int64($0) }.map { [.lastBeat($0)] } ?? [] },
  ]

  private static let jsonValue = LineExpression(
    known: #"[^"]*"(\w+)":\s*"?([^",{}\[\]]*)"?"#)

  private static func form(_ source: String, _ read: @escaping Reader) -> (LineExpression, Reader) {
    (LineExpression(known: source), read)
  }

  private static func address(_ parts: String?...) -> String {
    parts.compactMap(\.self).joined(separator: ":")
  }

  /// The values in a line, in their order.
  static func all(in line: ArraySlice<UInt8>) -> [PrintedForm] {
    var rest = line.prefix(maxBytes)
    var found: [PrintedForm] = []
    while let first = rest.first {
      let match = forms.lazy.compactMap { [rest] form in
        form.expression.match(rest).map { (ranges: $0, read: form.read) }
      }.first
      if let match, let end = match.ranges[0]?.upperBound, end > rest.startIndex {
        found += match.read(
          match.ranges.map { $0.map { String(decoding: line[$0], as: UTF8.self) } })
        rest = rest[end...]
      } else {
        rest = isInWord(first) ? rest.drop(while: isInWord) : rest.dropFirst()
      }
    }
    return found
  }

  private static func isInWord(_ byte: UInt8) -> Bool { byte.isLetter || byte.isDigit }

  private static func instance(json: String) -> [PrintedForm] {
    var members: [String: String] = [:]
    var rest = Array(json.utf8)[...]
    while !rest.isEmpty {
      let end = jsonValue.match(rest)?[0]?.upperBound
      if case let pair = jsonValue.captures(in: rest), pair.count == 2, members[pair[0]] == nil {
        members[pair[0]] = pair[1]
      }
      rest = rest[(end ?? rest.startIndex + 1)...]
    }
    // A Raft peer of 1.x has an "ip" too, but no "port".
    guard let ip = members["ip"], let port = members["port"] else {
      return all(in: Array(json.utf8).dropFirst())
    }
    let states = LineValues.State.allCases.filter {
      switch $0 {
      case .zeroWeight: members["weight"].flatMap { Double($0) } == 0
      case .offline: members["enabled"] == "false"
      case .unhealthy: members["healthy"] == "false"
      case .persistent: members["ephemeral"] == "false"
      }
    }
    let service = members["serviceName"].map { all(in: Array("service: \($0)".utf8)[...]) } ?? []
    let lastBeat = members["lastBeat"].flatMap { Int64($0) }.map { [PrintedForm.lastBeat($0)] }
    return [.address(address(ip, port), states)] + service + (lastBeat ?? [])
  }
}
