package import Primitives

/// Counts unmatched lines by template, grouping lines that differ only in numbers, ids, addresses, quoted text or
/// secrets.
///
/// Holds at most `capacity` templates, yet finds every frequent one, however late it first appears. When full, it
/// evicts the rarer half, and assumes that a new template may have occurred as often as the most frequent evicted one.
/// A count is therefore too low by at most one in `capacity / 2` lines.
///
/// Source: the space-saving algorithm (Metwally, Agrawal, El Abbadi 2005), with many evictions at once.
package struct UnmatchedLineCounter: Sendable {
  package struct LineTemplate: Sendable, Equatable {
    package var kind: LogKind
    /// The template text, such as `Unknown thing <n> at <ip>`.
    package var text: String
    /// The number of lines counted for this template; the true number may be higher unless `isExact`.
    package var count: Int
    /// Whether `count` is exact, because no occurrence can have been evicted.
    package var isExact: Bool
    /// The location of one line with this template, usually the first.
    package var example: RecordRef
  }

  /// The number of leading bytes of a line that form its template.
  package static let lineBytes = 160
  /// The number of leading bytes searched for secrets, since later text, such as a URL's host, may identify one.
  private static let secretScanBytes = 1_024

  private struct Entry: Sendable {
    var count = 0
    /// The maximum number of earlier occurrences lost to eviction.
    var missed: Int
    var example: RecordRef

    /// The upper bound of the true number of occurrences.
    var maxCount: Int { count + missed }
  }

  private let capacity: Int
  private let redacts: Bool
  private var keys = Interner()
  /// The entry of each template, indexed by its id in `keys` minus one, because ids start at 1.
  private var entries: [Entry] = []
  private var scratch: [UInt8] = []
  /// The upper bound on the occurrences of any template that is not stored.
  private var missed = 0
  package private(set) var total = 0

  /// Creates a counter for up to `capacity` templates (at least 2); set `redacts` to false to show secrets.
  package init(capacity: Int = 1_024, redacts: Bool = true) {
    self.capacity = capacity
    self.redacts = redacts
    scratch.reserveCapacity(UnmatchedLineCounter.lineBytes + 1)
  }

  package var isEmpty: Bool { total == 0 }

  /// Counts a line of a log of `kind`.
  package mutating func add(kind: LogKind, line: Span<UInt8>, ref: RecordRef) {
    // Move the scratch buffer out of `self` while it is borrowed, then put it back for reuse.
    var key: [UInt8] = []
    swap(&key, &scratch)
    key.removeAll(keepingCapacity: true)
    key.append(kind.rawValue)
    UnmatchedLineCounter.fold(line, redacts: redacts, into: &key)
    count(key.span, ref)
    swap(&key, &scratch)
  }

  /// Appends a line's template to `out`, redacting first because secrets are unrecognisable after folding.
  package static func fold(_ line: Span<UInt8>, redacts: Bool, into out: inout [UInt8]) {
    guard redacts else {
      LineTemplateBuilder.fold(line.extracting(first: lineBytes), into: &out)
      return
    }
    let head = unsafe line.extracting(first: secretScanBytes).withUnsafeBytes { unsafe Array($0) }
    LineTemplateBuilder.fold(Redaction.apply(head).span.extracting(first: lineBytes), into: &out)
  }

  private mutating func count(_ key: Span<UInt8>, _ ref: RecordRef) {
    total += 1
    if let id = keys.find(key) {
      entries[Int(id) - 1].count += 1
      return
    }
    if entries.count >= capacity { evict(keeping: capacity / 2) }
    _ = keys.intern(key)
    entries.append(Entry(count: 1, missed: missed, example: ref))
  }

  /// Evicts all but the `count` most frequent templates.
  /// - Complexity: O(n log n) in the stored templates, at most once per `capacity / 2` lines
  private mutating func evict(keeping count: Int) {
    let order = entries.indices.sorted { entries[$0].maxCount > entries[$1].maxCount }
    missed = max(missed, order.dropFirst(count).first.map { entries[$0].maxCount } ?? 0)
    var kept = Interner()
    let places = order.prefix(count).sorted()
    for place in places { _ = kept.intern(key(place).span) }
    entries = places.map { entries[$0] }
    keys = kept
  }

  /// Merges the counts of a separately read source, treating its lines as later ones.
  package mutating func merge(_ other: UnmatchedLineCounter) {
    // A template absent from one side may have occurred there up to `missed` times.
    if other.missed > 0 {
      for place in entries.indices where other.keys.find(key(place).span) == nil {
        entries[place].missed += other.missed
      }
    }
    for place in other.entries.indices {
      let key = other.key(place)
      var entry = other.entries[place]
      if let id = keys.find(key.span) {
        entries[Int(id) - 1].count += entry.count
        entries[Int(id) - 1].missed += entry.missed
      } else {
        entry.missed += missed
        _ = keys.intern(key.span)
        entries.append(entry)
      }
    }
    missed += other.missed
    total += other.total
    if entries.count > capacity { evict(keeping: capacity) }
  }

  /// Returns the templates, most frequent first, with ties ordered by log and text.
  /// - Complexity: O(n log n)
  package func sorted() -> [LineTemplate] {
    let all = entries.indices.map { place in
      let (key, entry) = (key(place), entries[place])
      return LineTemplate(
        kind: LogKind(rawValue: key[0]) ?? .unknown,
        text: String(decoding: key.dropFirst(), as: UTF8.self), count: entry.count,
        isExact: entry.missed == 0, example: entry.example)
    }
    return all.sorted { a, b in
      if a.count != b.count { return a.count > b.count }
      if a.kind != b.kind { return a.kind.rawValue < b.kind.rawValue }
      return a.text < b.text
    }
  }

  private func key(_ place: Int) -> [UInt8] {
    keys.withBytes(UInt32(place + 1)) { bytes in unsafe bytes.withUnsafeBytes { unsafe Array($0) } }
  }
}
