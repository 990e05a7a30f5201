import Primitives

/// Reads the pauses from a JVM's garbage collection log, in the options that Nacos's `startup.sh` sets.
///
///     Java 9 and later, dated at the end:
///     [2027-01-01T17:34:05.945+0800][gc    ] GC(92) Pause Full (…) 1022M->910M(1024M) 1985.882ms
///     [2027-01-01T17:34:05.946+0800][gc,cpu] GC(92) User=0.65s Sys=0.01s Real=1.98s
///
///     Java 8, dated at the start, and spread over several lines by G1 and CMS:
///     2021-03-12T10:12:14.123+0800: 2.234: [Full GC (…) […] 12356K->11342K(983040K), 0.0312 secs] [Times: user=0.08 …]
package struct CollectorLogParser: Sendable {
  private static let stamp = #"(\d{4})-(\d\d)-(\d\d)T(\d\d):(\d\d):(\d\d)[.,](\d{3})([+-]\d{4})"#
  private static let heap = #"(\d{1,12})([KMG])->(\d{1,12})([KMG])\((\d{1,12})([KMG])\)"#
  private static let seconds = #"(\d{1,6}[.,]\d+)"#

  private static let unifiedPause = LineExpression(
    known: #"\[\#(stamp)\](?:\[[^\]]*\])* GC\(\d+\) Pause (\w+).*? \#(heap) (\d{1,9})[.,]\d+ms"#)
  private static let unifiedTimes = LineExpression(
    known: #".*? GC\(\d+\) User=\#(seconds)s Sys=\#(seconds)s Real="#)
  private static let legacyStart = LineExpression(
    known: #"\#(stamp): (?:[\d.,]+: )?\[(Full GC|GC(?! concurrent))"#)
  /// The sizes of the generations follow a colon, and those of the whole heap a bracket.
  private static let legacyHeap = LineExpression(known: #".*?[\])] +\#(heap)"#)
  /// The duration of a generation is followed by more, and that of the whole pause only by its times.
  private static let legacyDuration = LineExpression(
    known: #"(?!.*concurrent-[\w-]+, [\d.,]+ secs\]\s*$).*, \#(seconds) secs\]\s*(?:\[Times|$)"#)
  private static let legacyTimes = LineExpression(
    known: #".*\[Times: user=\#(seconds) sys=\#(seconds),"#)
  /// A young collection of CMS or the serial collector that had to search the old generation too.
  private static let legacyFallback = LineExpression(
    known: #".*?(?:\[CMS: |\[Tenured: |\(concurrent mode (?:failure|interrupted)\))"#)

  private static let legacyOldGeneration = LineExpression(
    known:
      #".*?(?:\[ParOldGen|\[PSOldGen|\[CMS|\[Tenured|\(concurrent mode \w+\)): \d+K->(\d{1,12})K\(([1-9]\d{0,11})K\)"#
  )
  /// ZGC has no long pauses: without free memory it stops each thread that allocates, until a collection has ended.
  private static let allocationStall = LineExpression(
    known: #".*\] Allocation Stall \(.*\) (\d{1,9})[.,]\d+ms"#)
  private static let stalledCollection = LineExpression(
    known:
      #"\[\#(stamp)\].*? (?:Garbage|Major) Collection \(Allocation Stall\) \S+->(\d{1,9})M\(([1-9]\d{0,2})%\)"#
  )

  private static let collectorName = LineExpression(
    known: #".*?(?:\[(ParNew|CMS)|\((G1) |\[(PS)YoungGen)"#)
  /// The limit of the heap, with which a log begins up to Java 8 and from Java 15 on.
  private static let heapLimit = LineExpression(
    known: #".*?(?:-XX:MaxHeapSize=|Heap Max Capacity: )(\d{1,15})([KMG ])"#)

  private var collector: CollectorPause.Collector?
  /// The latest pause, and the size of the heap at the pause before it and at itself.
  private var sizes: (line: RecordRef?, earlierKB: Int64, ownKB: Int64) = (nil, 0, 0)
  /// The limit of the heap; 0 if the log does not state it.
  private var maxHeapKB: Int64 = 0
  /// The longest allocation stall since the last collection, in ms.
  private var stallMs: Int64 = 0
  /// The pause whose further lines are awaited.
  private var open: CollectorPause?
  private var isLegacy = false
  private var hasDuration = false

  package init() {}

  /// Returns the pauses that a batch shows, in file order.
  ///
  /// A pause is returned as soon as its length is known, and again with its CPU time if a later batch has that.
  /// - Complexity: O(bytes of the batch)
  package mutating func pauses(in batch: borrowing RecordBatch) -> [CollectorPause] {
    var found: [CollectorPause] = []
    let text = batch.buffer.span
    for index in batch.records.indices {
      let record = batch.records[index]
      var (start, ref) = (Int(record.bytes.start), record.ref)
      while start < Int(record.bytes.end) {
        let rest = ByteRange(start, Int(record.bytes.end))
        let end = ByteSearch.find(0x0A, in: text, range: rest) ?? Int(record.bytes.end)
        ref.offset = record.ref.offset + Int64(start - Int(record.bytes.start))
        ref.length = UInt32(end - start)
        if mayMatter(text.extracting(start..<end)), var pause = read(batch.buffer[start..<end], ref)
        {
          pause.collector = collector
          // The capacity leaves out one survivor space, which is at most a sixth of the heap.
          pause.canGrow = 5 * pause.capacityKB < 4 * maxHeapKB || hasGrown(pause)
          if found.last?.line == pause.line { found.removeLast() }
          found.append(pause)
        }
        (start, ref.line) = (end + 1, ref.line &+ 1)
      }
    }
    return found
  }

  /// True if the heap is larger by over a tenth than at the pause before; a pause may be read more than once.
  private mutating func hasGrown(_ pause: CollectorPause) -> Bool {
    if pause.line != sizes.line { sizes = (pause.line, sizes.ownKB, pause.capacityKB) }
    return sizes.earlierKB > 0 && 10 * pause.capacityKB > 11 * sizes.earlierKB
  }

  /// Skips the lines about phases and regions, which are nine in ten.
  private func mayMatter(_ line: Span<UInt8>) -> Bool {
    guard !line.isEmpty else { return false }
    if line[0] == UInt8(ascii: "[") {
      return ByteSearch.find(") Pause ", in: line) != nil
        || ByteSearch.find(") User=", in: line) != nil
        || ByteSearch.find("Allocation Stall", in: line) != nil
        || ByteSearch.find("Heap Max Capacity", in: line) != nil
    }
    return line[0].isDigit || line[0] == UInt8(ascii: "C")
      || ByteSearch.find(" secs]", in: line) != nil
  }

  private mutating func read(_ line: ArraySlice<UInt8>, _ ref: RecordRef) -> CollectorPause? {
    if case let limit = Self.heapLimit.captures(in: line), limit.count == 2 {
      maxHeapKB = CollectorPause.kilobytes(limit[0], unit: limit[1])
    }
    if let name = Self.collectorName.captures(in: line).first {
      collector = name == "G1" ? .g1 : name == "PS" ? .parallel : .cms
    }
    guard line.first == UInt8(ascii: "[") else { return readLegacy(line, ref) }
    return ByteSearch.find("Allocation Stall", in: line.span) == nil
      ? readUnified(line, ref) : readStall(line, ref)
  }

  private mutating func readStall(_ line: ArraySlice<UInt8>, _ ref: RecordRef) -> CollectorPause? {
    if let length = Self.allocationStall.captures(in: line).first {
      stallMs = max(stallMs, Int64(length) ?? 0)
    }
    let fields = Self.stalledCollection.captures(in: line)
    guard fields.count == 10, var pause = Self.pause(at: fields, line, ref),
      let usedMB = Int64(fields[8]), let percent = Int64(fields[9])
    else { return nil }
    (pause.isFull, pause.durationMs, stallMs) = (true, stallMs, 0)
    (pause.usedAfterKB, pause.capacityKB) = (usedMB * 1_024, usedMB * 1_024 * 100 / percent)
    pause.localStart -= pause.durationMs
    return pause
  }

  private mutating func readUnified(_ line: ArraySlice<UInt8>, _ ref: RecordRef) -> CollectorPause?
  {
    // The line with which a pause begins has no sizes, and ends the wait for the times of the last one.
    guard var pause = open.take().flatMap({ isLegacy ? nil : $0 }),
      let cpuMs = Self.cpuMs(Self.unifiedTimes.captures(in: line))
    else {
      let fields = Self.unifiedPause.captures(in: line)
      guard fields.count == 16, var pause = Self.pause(at: fields, line, ref) else { return nil }
      pause.isFull = fields[8] == "Full"
      pause.setHeap(Array(fields[9...14]))
      pause.durationMs = Int64(fields[15]) ?? 0
      pause.localStart -= pause.durationMs
      (open, isLegacy) = (pause, false)
      return pause
    }
    pause.cpuMs = cpuMs
    return pause
  }

  private mutating func readLegacy(_ line: ArraySlice<UInt8>, _ ref: RecordRef) -> CollectorPause? {
    if case let fields = Self.legacyStart.captures(in: line), fields.count == 9 {
      (open, isLegacy, hasDuration) = (Self.pause(at: fields, line, ref), true, false)
      open?.isFull = fields[8] == "Full GC"
    }
    guard isLegacy, var pause = open else { return nil }
    if !hasDuration {
      pause.setHeap(Self.legacyHeap.captures(in: line))
      if Self.legacyFallback.match(line) != nil { pause.isFull = true }
      if pause.isFull,
        case let old = Self.legacyOldGeneration.captures(in: line).compactMap({ Int64($0) }),
        old.count == 2
      {
        pause.oldPercent = old[0] * 100 / old[1]
      }
      if let duration = Self.legacyDuration.captures(in: line).first {
        (pause.durationMs, hasDuration) = (Self.milliseconds(duration), true)
      }
    }
    // A concurrent phase may write its own times into the middle of a pause.
    if hasDuration { pause.cpuMs = Self.cpuMs(Self.legacyTimes.captures(in: line)) }
    open = pause.cpuMs == nil ? pause : nil
    return hasDuration ? pause : nil
  }

  /// A pause at the time that the first eight fields give; nil if that date does not exist.
  private static func pause(at fields: [String], _ line: ArraySlice<UInt8>, _ ref: RecordRef)
    -> CollectorPause?
  {
    guard let time = CivilCalendar.milliseconds(fields[..<7].compactMap { Int($0) }),
      let zone = Int(fields[7])
    else { return nil }
    var pause = CollectorPause(
      localStart: time, zoneMinutes: zone / 100 * 60 + zone % 100, line: ref)
    pause.digest = Fingerprint.of(line.span)
    return pause
  }

  /// The sum of the user and system times; nil unless there are both.
  private static func cpuMs(_ times: [String]) -> Int64? {
    times.count == 2 ? milliseconds(times[0]) + milliseconds(times[1]) : nil
  }

  /// Converts seconds with a decimal point or, in some locales, a comma.
  private static func milliseconds(_ seconds: String) -> Int64 {
    Int64(((Double(seconds.replacing(",", with: ".")) ?? 0) * 1_000).rounded())
  }
}

extension CollectorPause {
  /// Sets the sizes from three pairs of a number and a unit; does nothing without them.
  fileprivate mutating func setHeap(_ fields: [String]) {
    guard fields.count == 6 else { return }
    let sizes = [0, 2, 4].map { Self.kilobytes(fields[$0], unit: fields[$0 + 1]) }
    (usedBeforeKB, usedAfterKB, capacityKB) = (sizes[0], sizes[1], sizes[2])
  }

  /// Converts a size; one without K, M or G is in bytes.
  fileprivate static func kilobytes(_ number: String, unit: String) -> Int64 {
    (Int64(number) ?? 0) << (["K": 0, "M": 10, "G": 20][unit] ?? -10)
  }
}
