import Detectors
import Events
package import Primitives

extension Facts {
  /// The records that a report cites, in the order of their ids.
  ///
  /// A document shows a few hundred of up to a hundred thousand records, so their text is loaded on demand.
  package struct Citations: Sendable, ExpressibleByArrayLiteral {
    typealias CitationRow = (ref: RecordRef, node: NodeID, at: Instant?)

    /// References to the records whose text is still on disk, numbered from `earlierCount` + 1.
    private var rows: [CitationRow] = []
    private var earlierCount = 0
    private var nodeNames = NodeTable<InputText>()
    private var texts: (any EvidenceLoader)?
    /// Records that were added with their text; they are indexed after `rows`.
    private var loadedRecords: [Evidence] = []
    private var indexByID: [String: Int] = [:]

    package init(_ records: [Evidence]) {
      loadedRecords = records
      indexByID = Dictionary(firstOf: records.indices.map { (records[$0].id, $0) })
    }
    package init(arrayLiteral records: Evidence...) { self.init(records) }
    init(
      _ rows: [CitationRow], after count: Int = 0, nodeNames: NodeTable<InputText>,
      _ texts: some EvidenceLoader
    ) {
      earlierCount = count
      self.rows = rows
      self.nodeNames = nodeNames
      self.texts = texts
    }

    package var count: Int { rows.count + loadedRecords.count }

    package mutating func append(_ record: Evidence) {
      if indexByID[record.id] == nil { indexByID[record.id] = count }
      loadedRecords.append(record)
    }

    private func recordIndex(_ id: String) -> Int? {
      let index = Evidence.number(id) - earlierCount - 1
      return rows.indices.contains(index) ? index : indexByID[id]
    }

    /// The record with this id, possibly without its text, or nil if the report does not cite it.
    package subscript(id: String) -> Evidence? { recordIndex(id).map(record) }

    /// Loads the records with these ids and their text, sorted by id and without duplicates.
    package func read(_ ids: some Sequence<String>) -> [Evidence] {
      let records = read(indices: Set(ids.compactMap(recordIndex)).sorted())
      // The loaded records come last, but those of finished results have the lower ids.
      return earlierCount == 0 ? records : records.sorted(on: { Evidence.number($0.id) }, by: <)
    }

    /// Loads all records with their text.
    package var all: [Evidence] { read(indices: Array(0..<count)) }

    private func record(_ index: Int) -> Evidence {
      guard index < rows.count, let texts else { return loadedRecords[index - rows.count] }
      let row = rows[index]
      let node = row.node
      return Evidence(
        id: Evidence.id(earlierCount + index + 1),
        node: node < nodeNames.endIndex ? nodeNames[node] : "",
        file: InputText(texts.file(row.ref)), line: texts.line(row.ref), offset: row.ref.offset,
        length: Int64(row.ref.length), at: row.at?.milliseconds)
    }

    /// Bytes of raw records read per batch.
    private static let batchBytes = 32 << 20

    /// Loads the records at these indices, in batches and in file order.
    /// - Complexity: one pass over each compressed file that holds one of them
    package func read(indices places: [Int]) -> [Evidence] {
      var records = places.map(record)
      let refs = places.prefix { $0 < rows.count }.map { rows[$0].ref }
      let positions = refs.map { ($0.source.rawValue, $0.file, $0.offset) }
      var order = refs.indices.sorted { positions[$0] < positions[$1] }[...]
      while !order.isEmpty, let texts {
        var remainingBytes = Citations.batchBytes
        let part = order.prefix { place in
          defer { remainingBytes -= Int(refs[place].length) }
          return remainingBytes > 0
        }
        order = order.dropFirst(part.count)
        for (place, text) in zip(part, texts.texts(part.map { refs[$0] })) {
          guard let text else { continue }
          records[place].sha256 = SHA256.hexadecimal(text.span)
          let excerpt = RecordExcerpt.text(text.span).text
          records[place].text = InputText(excerpt)
          records[place].written = Evidence.timestamp(excerpt)
        }
      }
      return records
    }
  }
}

extension Facts.Evidence {
  /// The evidence id for a 1-based record number, such as `e12`.
  package static func id(_ number: Int) -> String {
    var (length, rest) = (2, number)
    while rest > 9 { (length, rest) = (length + 1, rest / 10) }
    return unsafe String(unsafeUninitializedCapacity: length) { text in
      var rest = number.magnitude
      unsafe text[0] = UInt8(ascii: "e")
      for index in (1..<length).reversed() {
        unsafe text[index] = UInt8(ascii: "0") + UInt8(rest % 10)
        rest /= 10
      }
      return length
    }
  }

  /// The number in an evidence id such as `e12`, or 0 for any other text.
  package static func number(_ id: String) -> Int {
    guard id.first == "e", let number = UInt32(id.dropFirst()) else { return 0 }
    return Int(number)
  }

  /// Extracts a record's timestamp exactly as logged, or "" if it has none.
  ///
  /// This is the first 23 characters of a dated line, or the bracketed part of an access log line.
  package static func timestamp(_ text: String) -> String {
    // Timestamps are ASCII, so scan bytes: characters cost ten times as much.
    let start = text.utf8.prefix(23)
    let isDated = start.first?.isDigit == true && start.dropFirst(4).first == UInt8(ascii: "-")
    if isDated, start.count == 23, !start.contains(0x0A) { return String(start) ?? "" }
    let rest = text.utf8.prefix { $0 != 0x0A }.drop { $0 != UInt8(ascii: "[") }.dropFirst()
    guard let close = rest.firstIndex(of: UInt8(ascii: "]")) else { return "" }
    let inside = rest[..<close]
    // Accept `23/Nov/2026:07:31:01 +0800`, but not other bracketed text such as `Basic x`.
    guard inside.first?.isDigit == true, inside.contains(UInt8(ascii: ":")), inside.count < 40,
      let timestamp = String(inside)
    else { return "" }
    return timestamp
  }
}

/// Loads the text of cited records.
package protocol EvidenceLoader: Sendable {
  /// The bytes of each record, in the order asked; nil where they can no longer be read.
  func texts(_ refs: [RecordRef]) -> [[UInt8]?]
  /// The name that reports use for the file containing a record.
  func file(_ ref: RecordRef) -> String
  /// The number of a record's first line in that file.
  func line(_ ref: RecordRef) -> Int
}
