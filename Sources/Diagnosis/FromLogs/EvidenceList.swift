import Cluster
import Events
import Primitives

/// Collects the records that a report cites, then numbers them by corrected time, node, log and hash.
final class EvidenceList {
  private var citations: [Citation] = []
  /// The 1-based evidence number of each record by its `key`; 1 until numbers are assigned.
  private var numbers = IDHashTable()

  /// The number after which the ids begin.
  private var earlierCount = 0
  /// The maximum number of records listed; further citations are only counted.
  var maxCount = Int.max
  /// Hashes of the cited records beyond `maxCount`, kept only to count them; they may far outnumber the listed ones.
  private var omittedHashes: Set<UInt64> = []
  var leftOut: Int { omittedHashes.count }

  func cite(_ citation: Citation) {
    if citations.count < maxCount {
      if numbers.set(citation.ref.key, 1) == 0 { citations.append(citation) }
    } else if numbers.find(citation.ref.key) == 0 {
      omittedHashes.insert(citation.ref.key)
    }
  }

  func cite(_ all: [Citation]) {
    for citation in all { cite(citation) }
  }

  /// Sorts and numbers the cited records.
  ///
  /// The `examples` come last, since they matched no pattern and so have no time in the merged timeline.
  func assignNumbers(
    after earlierCount: Int, examples: [(ref: RecordRef, node: NodeID)],
    _ texts: some EvidenceLoader, nodeNames: NodeTable<InputText>
  ) -> Facts.Citations {
    self.earlierCount = earlierCount
    citations.sort { (a: Citation, b: Citation) in
      if a.at != b.at { return a.at < b.at }
      if a.node != b.node { return a.node < b.node }
      if a.log != b.log { return a.log.rawValue < b.log.rawValue }
      if a.digest != b.digest { return a.digest < b.digest }
      return (a.ref.source, a.ref.file, a.ref.offset) < (b.ref.source, b.ref.file, b.ref.offset)
    }
    var rows: [Facts.Citations.CitationRow] = []
    rows.reserveCapacity(citations.count + examples.count)
    for citation in citations { rows.append((citation.ref, citation.node, citation.at)) }
    for (ref, node) in examples where numbers.find(ref.key) == 0 { rows.append((ref, node, nil)) }
    citations = []
    for (place, row) in rows.enumerated() { numbers.set(row.ref.key, UInt32(place + 1)) }
    return Facts.Citations(rows, after: earlierCount, nodeNames: nodeNames, texts)
  }

  func id(_ ref: RecordRef) -> String? {
    let number = numbers.find(ref.key)
    return number == 0 ? nil : Facts.Evidence.id(earlierCount + Int(number))
  }

  /// The distinct evidence ids of the citations, in numeric order.
  func ids(_ all: [Citation]) -> [String] {
    guard all.count > 1 else { return all.first.flatMap { id($0.ref) }.map { [$0] } ?? [] }
    var found = all.map { numbers.find($0.ref.key) }
    found.sort()
    var count = 0
    for index in found.indices where found[index] != (count == 0 ? 0 : found[count - 1]) {
      found[count] = found[index]
      count += 1
    }
    return (0..<count).map { Facts.Evidence.id(earlierCount + Int(found[$0])) }
  }
}

extension RecordRef {
  /// A 64-bit hash, which identifies the record among those of one report.
  fileprivate var key: UInt64 {
    func mix(_ value: UInt64) -> UInt64 {
      let product = value.multipliedFullWidth(by: 0x9E37_79B9_7F4A_7C15)
      return product.high ^ product.low
    }
    let stream = mix(UInt64(source.rawValue) << 16 | UInt64(file))
    return mix(mix(stream ^ (UInt64(length) << 32 | UInt64(line))) ^ UInt64(bitPattern: offset))
  }
}
