import Analysis
import Primitives

/// Collects the records that a report cites, then numbers them by corrected time, node, log and hash.
struct EvidenceList {
  private var citations: [Citation] = []
  /// The 1-based evidence number of each record; 0 until numbers are assigned.
  private var numbers: [RecordRef: Int32] = [:]
  /// Records shown only as examples, in insertion order.
  private var examples: [Report.Citations.CitationRow] = []

  /// The maximum number of records listed; further citations are only counted.
  var maxCount = Int.max
  /// Hashes of the cited records beyond `maxCount`, kept only to count them; they may far outnumber the listed ones.
  private var omittedHashes: Set<Int> = []
  /// The number of cited records omitted because of the limit.
  var leftOut: Int { omittedHashes.count }

  mutating func cite(_ citation: Citation) {
    if citations.count < maxCount {
      if numbers.updateValue(0, forKey: citation.ref) == nil { citations.append(citation) }
    } else if numbers[citation.ref] == nil {
      omittedHashes.insert(citation.ref.hashValue)
    }
  }

  mutating func cite(_ all: [Citation]) {
    for citation in all { cite(citation) }
  }

  /// Adds an example record that matched no pattern and so has no time in the merged timeline.
  mutating func addExample(_ ref: RecordRef, of node: NodeID) { examples.append((ref, node, nil)) }

  /// Sorts and numbers the cited records.
  mutating func assignNumbers(_ texts: some EvidenceLoader, nodeNames: [InputText])
    -> Report.Citations
  {
    citations.sort { (a: Citation, b: Citation) in
      if a.at != b.at { return a.at < b.at }
      if a.node != b.node { return a.node < b.node }
      if a.log != b.log { return a.log.rawValue < b.log.rawValue }
      if a.digest != b.digest { return a.digest < b.digest }
      return (a.ref.source, a.ref.file, a.ref.offset) < (b.ref.source, b.ref.file, b.ref.offset)
    }
    var rows: [Report.Citations.CitationRow] = []
    rows.reserveCapacity(citations.count + examples.count)
    for citation in citations { rows.append((citation.ref, citation.node, citation.at)) }
    rows += examples.filter { numbers[$0.ref] == nil }
    citations = []
    for (place, row) in rows.enumerated() { numbers[row.ref] = Int32(place + 1) }
    return Report.Citations(rows, nodeNames: nodeNames, texts)
  }

  func id(_ ref: RecordRef) -> String? { numbers[ref].map { Report.Evidence.id(Int($0)) } }

  /// The distinct evidence ids of the citations, in numeric order.
  func ids(_ all: [Citation]) -> [String] {
    let numbers = all.compactMap { self.numbers[$0.ref] }.sorted()
    return numbers.indices.filter { $0 == 0 || numbers[$0] != numbers[$0 - 1] }
      .map { Report.Evidence.id(Int(numbers[$0])) }
  }
}
