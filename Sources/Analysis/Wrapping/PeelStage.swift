/// Takes one layer of wrapping from each line of a stream of bytes, or writes the lines of another layout as Nacos does.
///
/// What comes out does not depend on how the bytes are cut. A line that is not wrapped so, or not written so, passes as it is.
struct PeelStage: Sendable {
  let layer: PeelLayer
  private(set) var rewritten = 0
  /// Whom labelled lines are from, in the order in which they spoke first, and how many bytes of them there are: of a
  /// limited number of names.
  private(set) var labels: [(name: [UInt8], bytes: Int64)] = []
  /// Lines of others, each of which became an empty line, where only those of the first are read.
  private(set) var otherLines = 0
  /// Places in what the last `take` added to of line ends that stand for the lines of others, which are read in their turn.
  private(set) var fillers: [Int] = []
  /// Lines of writers beyond those that are noted, which nobody reads; counted where the first one's lines are read alone.
  private(set) var lostLines = 0
  /// The zone of the log's own stamps, by those of a collector that say theirs; nil while no line told it.
  private(set) var zone: Int16?
  private let lines: Reading.Lines
  /// Lines passed, where the file holds those of several logs.
  private var passed = 0

  /// A line whose end has not come.
  private var line: [UInt8] = []
  /// What to do with the rest of a line longer than `longest`.
  private var rest = Rest.none
  /// The stream whose text goes on in the next line; nil when none does.
  private var open: UInt8?
  /// Whether a message of JSON was a line as the log stamped it.
  private var takesWholeLines = false

  private enum Rest { case none, passes, drops }

  /// A longer line is decided by its first bytes, and the rest of it passes.
  static let longest = 1024 * 1024
  /// Writers beyond the first that are noted, where only its lines are read.
  private static let fewLabels = 16
  /// The same where those of all are: more pods than a cluster of Nacos has.
  static let mostLabels = 255

  init(_ layer: PeelLayer, _ lines: Reading.Lines = .ofFirst) {
    self.layer = layer
    self.lines = lines
  }
  init(_ wrapper: Wrapper) { self.init(.wrapper(wrapper)) }

  /// Takes the next bytes and adds what is in them to `out`; `given` are the places of line ends among them that stand for
  /// lines of others.
  /// - Complexity: O(`bytes.count`)
  mutating func take(
    _ bytes: ArraySlice<UInt8>, fillers given: [Int] = [], into out: inout [UInt8]
  ) {
    fillers.removeAll(keepingCapacity: true)
    var (at, next) = (bytes.startIndex, 0)
    while at < bytes.endIndex {
      let end = bytes[at...].firstIndex(of: 0x0A)
      let part = bytes[at..<(end ?? bytes.endIndex)]
      if rest == .none, line.isEmpty, end != nil, part.count <= PeelStage.longest {
        endLine(part, hasEnd: true, into: &out)
        if next < given.count, given[next] == end {
          if fillers.last != out.count - 1 { fillers.append(out.count - 1) }
          next += 1
        }
      } else {
        goOn(part, hasEnd: end != nil, into: &out)
      }
      at = part.endIndex + 1
    }
  }

  /// Takes a part of a line that does not come at once, or is long.
  private mutating func goOn(_ part: ArraySlice<UInt8>, hasEnd: Bool, into out: inout [UInt8]) {
    var part = part
    if rest == .none {
      let room = PeelStage.longest - line.count
      line += part.prefix(room)
      part = part.dropFirst(room)
      if !part.isEmpty { beginLong(into: &out) }
    }
    if rest == .passes { out += part }
    guard hasEnd else { return }
    if rest == .none {
      endLine(line[...], hasEnd: true, into: &out)
    } else {
      addEnd(isOwn: rest == .passes, to: &out)
    }
    rest = .none
    line.removeAll(keepingCapacity: true)
  }

  /// Adds what waits to `out`: no more bytes come.
  mutating func finish(into out: inout [UInt8]) {
    if !line.isEmpty { endLine(line[...], hasEnd: false, into: &out) }
    line = []
  }

  /// Decides by the first `longest` bytes of a line what becomes of all of it.
  private mutating func beginLong(into out: inout [UInt8]) {
    closePartial(&out)
    var isOwn = !isForeign
    var from = 0
    switch layer {
    case .unseen: break
    case .share(let share):
      isOwn = share.holds(passed)
      passed += 1
    case .format(let format):
      // The rest of a message may follow it; columns that are put elsewhere have to be there.
      if format.keepsRest, rewrite(line[...], into: &out) { from = line.count }
    case .wrapper(let wrapper):
      guard let piece = wrapper.piece(of: line[...]) else { break }
      isOwn = self.isOwn(line[piece.label], line.count - piece.text)
      from = piece.text
    }
    if isOwn { out += line[from...] }
    rest = isOwn ? .passes : .drops
    line.removeAll(keepingCapacity: true)
  }

  /// What became of a line.
  private enum Fate {
    case isOwn
    /// It is another one's: an empty line stands for it.
    case isOther
    /// Its text has an end of its own, or goes on in the next line.
    case needsNoEnd
  }

  private mutating func endLine(_ line: ArraySlice<UInt8>, hasEnd: Bool, into out: inout [UInt8]) {
    let fate = add(line, to: &out)
    if hasEnd, fate != .needsNoEnd { addEnd(isOwn: fate == .isOwn, to: &out) }
  }

  private mutating func addEnd(isOwn: Bool, to out: inout [UInt8]) {
    out.append(0x0A)
    if !isOwn, passesOthers { fillers.append(out.count - 1) }
  }

  private mutating func add(_ line: ArraySlice<UInt8>, to out: inout [UInt8]) -> Fate {
    switch layer {
    case .unseen:
      Unseen.add(line, to: &out)
      return .isOwn
    case .share(let share):
      passed += 1
      guard share.holds(passed - 1) else { return .isOther }
      out += line
      return .isOwn
    case .format:
      if !rewrite(line, into: &out) { out += line }
      return .isOwn
    case .wrapper(.docker): if takeDocker(line, into: &out) { return .needsNoEnd }
    case .wrapper(.logstash): if let fate = takeLogstash(line, into: &out) { return fate }
    case .wrapper(let wrapper):
      guard let piece = wrapper.piece(of: line), isSure(line, piece) else { break }
      guard isOwn(line[piece.label], line.endIndex - piece.text) else { return .isOther }
      go(on: piece.stream, &out)
      out += line[piece.text...]
      open = piece.isPartial ? piece.stream : nil
      return piece.isPartial ? .needsNoEnd : .isOwn
    }
    closePartial(&out)
    if isForeign { return .isOther }
    out += line
    return .isOwn
  }

  /// Whether the lines of others are read elsewhere.
  private var passesOthers: Bool {
    if case .share = layer { return true }
    return if case .of = lines { true } else { false }
  }

  /// Whether a line that bears no label is read elsewhere.
  private var isForeign: Bool {
    if case .of(let label) = lines { !label.isFirst } else { false }
  }

  /// Adds the line as Nacos would have written it; false when it is not written as the layout says.
  private mutating func rewrite(_ line: ArraySlice<UInt8>, into out: inout [UInt8]) -> Bool {
    guard case .format(let format) = layer, format.rewrite(line, into: &out) else { return false }
    rewritten += 1
    return true
  }

  // MARK: lines in parts

  /// Text of `stream` follows: what is open of another one ends here.
  private mutating func go(on stream: UInt8, _ out: inout [UInt8]) {
    if let open, open != stream { closePartial(&out) }
  }

  private mutating func closePartial(_ out: inout [UInt8]) {
    if open != nil { out.append(0x0A) }
    open = nil
  }

  // MARK: labels

  /// Whether what looks like a prefix is one: two words may be text, unless they stand before a stamp or stood before one.
  private func isSure(_ line: ArraySlice<UInt8>, _ piece: Wrapper.Piece) -> Bool {
    guard isStern else { return true }
    let name = line[piece.label]
    return labels.contains { $0.name.elementsEqual(name) }
      || LineShape.isStamped(line[piece.text...])
  }

  private var isStern: Bool { layer == .wrapper(.stern) || layer == .wrapper(.sternOfAll) }

  /// Whether a line of so many bytes that `name` wrote is from whom the first labelled one was.
  private mutating func isOwn(_ name: ArraySlice<UInt8>, _ count: Int) -> Bool {
    guard !name.isEmpty else { return true }
    // Who else there is the first one's reader counts; what may be text needs the names.
    if case .of(let wanted) = lines, !wanted.isFirst, !isStern {
      return PeelStage.pod(name).elementsEqual(wanted.name)
    }
    let place = labels.firstIndex { $0.name.elementsEqual(name) } ?? labels.count
    let most = lines == .ofFirst ? PeelStage.fewLabels : PeelStage.mostLabels
    if place < labels.count {
      labels[place].bytes += Int64(count)
    } else if place <= most {
      labels.append((Array(name), Int64(count)))
    } else if case .of(let wanted) = lines, wanted.isFirst {
      lostLines += 1
    }
    switch lines {
    case .ofFirst:
      if place > 0 { otherLines += 1 }
      return place == 0
    case .ofAll: return true
    case .of(let wanted): return PeelStage.pod(name).elementsEqual(wanted.name)
    }
  }

  /// Who writes, in the order in which they spoke first, and how much: containers of one pod are one.
  var writers: [(name: [UInt8], bytes: Int64)] {
    var found: [(name: [UInt8], bytes: Int64)] = []
    for (name, bytes) in labels {
      let pod = Array(PeelStage.pod(name[...]))
      if let known = found.firstIndex(where: { $0.name == pod }) {
        found[known].bytes += bytes
      } else {
        found.append((pod, bytes))
      }
    }
    return found
  }

  /// What of stern's `pod container` and `namespace pod container` names the node; any other label as it is.
  private static func pod(_ name: ArraySlice<UInt8>) -> ArraySlice<UInt8> {
    name.lastIndex(of: 0x20).map { name[..<$0] } ?? name
  }

  // MARK: JSON

  private mutating func takeDocker(_ line: ArraySlice<UInt8>, into out: inout [UInt8]) -> Bool {
    let first = "{\"log\":"
    guard line.starts(with: first.utf8) else { return false }
    var text: [UInt8] = []
    guard
      let end = JSONScan.string(line, at: line.startIndex + first.utf8.count, into: &text),
      let last = line.last(where: { $0 != 0x0D && $0 != 0x20 }), last == UInt8(ascii: "}")
    else { return false }
    let stream = "\"stream\":\"std"
    let rest = line[end...].dropFirst()
    let name = rest.starts(with: stream.utf8) ? rest.dropFirst(stream.utf8.count).first : nil
    go(on: name ?? 0, &out)
    out += text
    // An empty text ends nothing and begins nothing.
    if let last = text.last { open = last == 0x0A ? nil : (name ?? 0) }
    return true
  }

  /// The message where collectors took whole lines of the log, else `date level message`; the stack trace on lines of its own.
  private mutating func takeLogstash(_ line: ArraySlice<UInt8>, into out: inout [UInt8]) -> Fate? {
    guard let collected = CollectedLine(line) else { return nil }
    if collected.isWhole { takesWholeLines = true }
    guard takesWholeLines || !collected.date.isEmpty else { return nil }
    if zone == nil { zone = collected.zone }
    // Of whole lines those of a stack trace have no date of their own, and are none without theirs.
    let text = takesWholeLines ? collected.bare : collected.text
    guard isOwn(collected.writer[...], text.count) else { return .isOther }
    out += text
    return .isOwn
  }
}

/// One thing that is done to each line of a file before the line is a log's own.
package enum PeelLayer: Hashable, Sendable {
  /// Without the escape sequences of a terminal, and without a byte order mark in front.
  case unseen
  /// What a collector put around it is taken away.
  case wrapper(Wrapper)
  /// It is written as Nacos writes it.
  case format(LineFormat)
  /// Only the lines of one log are left, where the file holds several.
  case share(LineShare)

  /// What is done to the lines of a file that begins so, outermost first; nil when more bytes are needed to say so, unless
  /// `isWhole` says that there are none.
  package static func layers(of bytes: [UInt8], isWhole: Bool, reading: Reading) -> [PeelLayer]? {
    guard let isDressed = Unseen.beginsLines(of: bytes, isWhole: isWhole) else { return nil }
    let unseen: [PeelLayer] = isDressed ? [.unseen] : []
    let seen = peeled(bytes, unseen, isWhole)
    // Rows that begin with a date column look like a layout or a prefix, and must reach `TableRows` unchanged.
    if TableRows.form(of: seen[...])?.hasNames == true { return unseen }
    guard let wrappers = Wrapper.layers(of: seen, isWhole: isWhole) else { return nil }
    let wrapping = wrappers.map(PeelLayer.wrapper)
    let share = reading.share.map { [PeelLayer.share($0)] } ?? []
    func layers(_ format: LineFormat?) -> [PeelLayer] {
      let rewriting = format.map { [PeelLayer.format($0.inZone(reading.zone))] } ?? []
      return unseen + wrapping + rewriting + share
    }
    if let format = reading.format { return layers(format) }
    let text = peeled(seen, wrapping, isWhole)
    return FirstLines.ask(text[...], isWhole: isWhole, else: layers(nil)) { line in
      if let format = LineFormat.respelled(line) { return layers(format) }
      // A file with one line that the reader of records knows is read as it always was.
      if LineShape(line) != .nothing { return layers(nil) }
      return LineFormat.inferred(from: line).map { layers($0) }
    }
  }

  private static func peeled(_ bytes: [UInt8], _ layers: [PeelLayer], _ isWhole: Bool) -> [UInt8] {
    if layers.isEmpty { return bytes }
    var peeler = Peeler(layers)
    peeler.take(bytes[...])
    if isWhole { peeler.finish() }
    return Array(peeler.waiting)
  }
}

/// The first lines of a file, of which one tells what they all are.
enum FirstLines {
  private static let most = 64

  /// The answer to the first line that gets one, `none` where no line does; nil when more bytes are needed to say so.
  static func ask<Answer>(
    _ bytes: ArraySlice<UInt8>, isWhole: Bool, else none: Answer,
    _ answer: (ArraySlice<UInt8>) -> Answer?
  ) -> Answer? {
    var rest = bytes
    for _ in 0..<most {
      let end = rest.startIndex + (Scan.find(0x0A, in: rest.span) ?? rest.count)
      if end == rest.endIndex, !isWhole { return nil }
      if let told = answer(rest[..<end]) { return told }
      rest = rest[end...].dropFirst()
      if isWhole, rest.isEmpty { break }
    }
    return none
  }
}
