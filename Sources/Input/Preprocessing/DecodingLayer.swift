import Primitives

/// One decoding step applied to every line of a file.
package enum DecodingLayer: Hashable, Sendable {
  /// Removes terminal escape sequences and a leading byte order mark.
  case unseen
  /// Removes a collector's wrapper.
  case wrapper(CollectorFormat)
  /// Converts a custom layout to the Nacos layout.
  case format(LineFormat)
  /// Selects the lines of one log from a file that mixes several.
  case share(LogLineFilter)

  /// Detects the decoding steps for a file that starts with `bytes`, outermost first.
  ///
  /// Returns nil if more bytes are needed, which never happens when `isWhole` is true.
  package static func layers(of bytes: [UInt8], isWhole: Bool, reading: ReadOptions)
    -> [DecodingLayer]?
  {
    guard let isDressed = InvisibleCharacters.beginsLines(of: bytes, isWhole: isWhole) else {
      return nil
    }
    let unseen: [DecodingLayer] = isDressed ? [.unseen] : []
    let seen = decoded(bytes, unseen, isWhole)
    // Rows that begin with a date column look like a layout or a prefix, and must reach `CSVDecoder` unchanged.
    if CSVDecoder.form(of: seen[...])?.hasNames == true { return unseen }
    guard let wrappers = CollectorFormat.layers(of: seen, isWhole: isWhole, around: reading.format)
    else { return nil }
    let wrapping = wrappers.map(DecodingLayer.wrapper)
    let share = reading.share.map { [DecodingLayer.share($0)] } ?? []
    func layers(_ format: LineFormat?) -> [DecodingLayer] {
      let rewriting = format.map { [DecodingLayer.format($0.inZone(reading.zone))] } ?? []
      return unseen + wrapping + rewriting + share
    }
    if let format = reading.format { return layers(format) }
    let text = decoded(seen, wrapping, isWhole)
    return LeadingLineClassifier.classify(text[...], isWhole: isWhole, else: layers(nil)) { line in
      if let format = LineFormat.respelled(line) { return layers(format) }
      // One line in a natively supported layout means that no conversion is needed.
      if LogLineKind(line) != .nothing { return layers(nil) }
      return LineFormat.inferred(from: line).map { layers($0.reading(reading.dateOrder)) }
    }
  }

  /// Detects only the steps that remove what terminals and collectors added, or returns nil if more bytes are needed.
  static func wrappers(of bytes: [UInt8], isWhole: Bool) -> [DecodingLayer]? {
    let isDressed = InvisibleCharacters.beginsLines(of: bytes, isWhole: true) == true
    let unseen: [DecodingLayer] = isDressed ? [.unseen] : []
    return CollectorFormat.layers(of: decoded(bytes, unseen, isWhole), isWhole: isWhole)
      .map { unseen + $0.map(DecodingLayer.wrapper) }
  }

  private static func decoded(_ bytes: [UInt8], _ layers: [DecodingLayer], _ isWhole: Bool)
    -> [UInt8]
  {
    if layers.isEmpty { return bytes }
    var collectorDecoder = CollectorDecoder(layers)
    collectorDecoder.append(bytes[...])
    if isWhole { collectorDecoder.finish() }
    return Array(collectorDecoder.waiting)
  }
}

/// Classifies a file by the first of its leading lines that gives a clear result.
package enum LeadingLineClassifier {
  private static let maxLines = 64

  /// Returns the first non-nil `answer` for the leading lines, `none` if there is none, or nil if more bytes are
  /// needed.
  package static func classify<Answer>(
    _ bytes: ArraySlice<UInt8>, isWhole: Bool, else none: Answer,
    _ answer: (ArraySlice<UInt8>) -> Answer?
  ) -> Answer? {
    var rest = bytes
    for _ in 0..<maxLines {
      let end = rest.startIndex + (ByteSearch.find(0x0A, in: rest.span) ?? rest.count)
      if end == rest.endIndex, !isWhole { return nil }
      if let result = answer(rest[..<end]) { return result }
      rest = rest[end...].dropFirst()
      if isWhole, rest.isEmpty { break }
    }
    return none
  }
}
