extension TailedSet {
  /// Reads the next bytes of the log, in file order.
  ///
  /// A file ends, with an empty chunk, once a later file has data. Bytes appended after that arrive in separate chunks
  /// with the same file number, and the file ends again.
  /// - Complexity: O(bytes read)
  mutating func read(into buffer: UnsafeMutableRawBufferPointer) -> ReadResult {
    if !troubles.isEmpty { return .failed(troubles.removeFirst()) }
    guard let i = files.firstIndex(where: { !$0.isFinished }) else { return .end }
    let offset = files[i].offset
    if let result = unsafe step(i, buffer) { return result }
    if !troubles.isEmpty { return .failed(troubles.removeFirst()) }
    guard i < files.count - 1 else { return .end }
    finish(i)
    return .chunk(chunk(i, at: offset, endsFile: true))
  }

  private func chunk(
    _ i: Int, at offset: Int64, count: Int = 0, endsFile: Bool = false, fillers: Int = 0
  ) -> Chunk {
    Chunk(
      source: source, file: UInt16(truncatingIfNeeded: files[i].number), offset: offset,
      count: count, endsFile: endsFile, fillers: fillers,
      linesBefore: offset == files[i].passed.bytes ? files[i].passed.lines : 0)
  }

  /// Reads the next chunk of file `i`, or returns nil if it has no more data.
  ///
  /// Returns `.end` if the file was replaced during reading; the next poll handles that.
  private mutating func step(_ i: Int, _ buffer: UnsafeMutableRawBufferPointer) -> ReadResult? {
    var hasTurned = false
    while true {
      if files[i].reader == nil { openReader(i, plainOnly: false) }
      guard let reader = files[i].reader, let identity = files[i].readerIdentity else { return nil }
      let (offset, before) = (files[i].offset, reader.fillers)
      let (count, outcome) = unsafe reader.read(into: buffer)
      if let unread = reader.peeler?.unread, !files[i].toldUnread {
        files[i].toldUnread = true
        troubles.append(Trouble(name(i), .unread(unread)))
      }
      if count > 0 {
        // If the file was truncated and rewritten since the last poll, these bytes do not continue it.
        if reader.isPacked != true, !files[i].holdsPlace(reader.descriptor) {
          files[i].reader = nil
          return .end
        }
        unsafe files[i].advance(
          UnsafeRawBufferPointer(rebasing: buffer[..<count]), growsHead: key.label.isEmpty)
        return .chunk(chunk(i, at: offset, count: count, fillers: reader.fillers - before))
      }
      switch outcome {
      case .more: return nil
      case .starved, .end:
        guard outcome == .end, reader.isPacked == false else {
          if endsHere(i, reader) { continue }
          return nil
        }
        // If the file was truncated since the last poll, this is not the real end of the content.
        guard files[i].holdsPlace(reader.descriptor) else {
          files[i].reader = nil
          return .end
        }
        if files[i].offset >= files[i].size { files[i].plainEnded = true }
        guard !hasTurned, files[i].hasMore(than: identity) else { return nil }
        hasTurned = true
        files[i].reader = nil
      case .corrupt, .capped, .failed:
        giveUp(i, identity, outcome)
      }
    }
  }

  /// Makes the reader flush an unterminated line if a later file has data or this is the last poll.
  ///
  /// Returns whether the reader should be read again.
  private mutating func endsHere(_ i: Int, _ reader: FileReader) -> Bool {
    guard i < files.count - 1 || isLast, reader.grows else { return false }
    reader.grows = false
    return true
  }

  private func name(_ i: Int) -> String {
    files[i].carriers.first?.file.told ?? key.directory.appending(Path(key.name)).text
  }

  /// Reports a read error once and marks the file so that it is not reopened.
  private mutating func giveUp(_ i: Int, _ identity: FileIdentity, _ outcome: FileReader.Outcome) {
    files[i].broken.insert(identity)
    files[i].reader = nil
    let told = files[i].carriers.first { $0.identity == identity }?.file.told ?? key.directory.text
    if let reason = outcome.trouble(at: files[i].offset) { troubles.append(Trouble(told, reason)) }
  }

  private mutating func finish(_ i: Int) {
    let file = files[i]
    let name = name(i)
    if let reader = file.reader, reader.isInsideMember {
      troubles.append(Trouble(name, .truncatedGzip(offset: file.offset)))
    } else if file.size > file.offset, file.broken.isEmpty {
      troubles.append(Trouble(name, .lostTail(offset: file.offset, size: file.size)))
    }
    files[i].isFinished = true
    files[i].reader = nil
  }

  /// Opens a reader for content `i`, preferring the longest plain file with unread bytes to an encoded one.
  mutating func openReader(_ i: Int, plainOnly: Bool) {
    let file = files[i]
    var candidates = plainOnly || file.plainEnded ? [] : file.sources.filter(\.isPacked)
    if let plain = file.longest, plain.size >= file.offset {
      // A plain file without more bytes than were read comes last.
      candidates.insert(plain, at: plain.size > file.offset ? 0 : candidates.count)
    }
    for carrier in candidates {
      guard let descriptor = shared.open(carrier.path, carrier.identity),
        carrier.isPacked || file.holdsPlace(descriptor)
      else { continue }
      files[i].reader = FileReader(
        descriptor, at: file.offset, limits: limits, isPlain: !carrier.isPacked, grows: true,
        reading: carrier.file.reading)
      return
    }
  }
}
