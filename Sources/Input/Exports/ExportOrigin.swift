import Primitives

/// The fields that say which log a record of an export came from; a missing one is empty.
struct ExportOrigin: Hashable {
  var namespace, pod, container, host, file: [UInt8]

  init(_ record: ExportRecord) {
    (namespace, pod, container) = (record[.namespace], record[.pod], record[.container])
    (host, file) = (record[.host], record[.file])
  }

  var isEmpty: Bool { pod.isEmpty && container.isEmpty && host.isEmpty && file.isEmpty }
  /// The path of the file, with the separators of Windows replaced.
  var path: Path { Path(file.map { $0 == 0x5C ? 0x2F : $0 }) }

  /// Names the node of each origin after the most specific field that tells it from the others; "" if it has none.
  ///
  /// A pod keeps its name when it moves to another host. The name of a container or a directory is unique only on its
  /// host.
  static func nodeNames(of all: [ExportOrigin]) -> [String] {
    func text(_ name: [UInt8]) -> String { String(decoding: name, as: UTF8.self) }
    // One node may keep its access log elsewhere, but only two nodes have two logs of one name.
    let folders = distinct(all.map { ([$0.host, $0.path.lastComponent.bytes], $0.folder) })
    let sharedHosts = Set(folders.filter { $0.value.count > 1 }.map(\.key[0]))
    let places = all.map {
      $0.container.isEmpty && sharedHosts.contains($0.host) ? $0.folder : $0.container
    }
    let namespaces = distinct(all.filter { !$0.namespace.isEmpty }.map { ($0.pod, $0.namespace) })
    let hosts = distinct(zip(places, all.map(\.host)))
    let neighbours = distinct(zip(all.map(\.host), places))
    return zip(all, places).map { origin, place in
      if !origin.pod.isEmpty {
        let isUnique = namespaces[origin.pod, default: []].count < 2
        return text(isUnique ? origin.pod : origin.namespace + [0x2D] + origin.pod)
      }
      if !place.isEmpty, hosts[place]?.count == 1 { return text(place) }
      let isAlone = place.isEmpty || neighbours[origin.host]?.count == 1
      return text(isAlone ? origin.host : origin.host + [0x2D] + place)
    }
  }

  /// The directory in the path that can name a node.
  private var folder: [UInt8] { Array((LineNormalizer.node(of: path.text) ?? "").utf8) }

  private static func distinct<Key: Hashable>(_ pairs: some Sequence<(Key, [UInt8])>) -> [Key: Set<
    [UInt8]
  >] {
    pairs.reduce(into: [:]) { $0[$1.0, default: []].insert($1.1) }
  }
}
