import Primitives

extension TailedLog {
  /// Reads the next bytes of the log, in file order.
  ///
  /// A file ends, with an empty chunk, once a later file has data. Bytes appended after that arrive in separate chunks
  /// with the same file number, and the file ends again.
  /// - Complexity: O(bytes read)
  mutating func read(into buffer: UnsafeMutableRawBufferPointer) -> ReadResult {
    if !errors.isEmpty { return .failed(errors.removeFirst()) }
    guard let i = files.firstIndex(where: { !$0.isFinished }) else { return .end }
    let offset = files[i].offset
    if let result = unsafe readChunk(i, buffer) { return result }
    if !errors.isEmpty { return .failed(errors.removeFirst()) }
    guard i < files.count - 1 else { return .end }
    finish(i)
    return .chunk(chunk(i, at: offset, endsFile: true))
  }

  private func chunk(
    _ i: Int, at offset: Int64, count: Int = 0, endsFile: Bool = false, fillers: Int = 0
  ) -> FileChunk {
    FileChunk(
      source: source, file: UInt16(truncatingIfNeeded: files[i].number), offset: offset,
      count: count, endsFile: endsFile, fillers: fillers, isUndated: undatedDay != nil,
      day: undatedDay.flatMap { offset == 0 ? location(of: files[i])?.day ?? $0 : nil },
      linesBefore: offset == files[i].skippedPrefix.bytes ? files[i].skippedPrefix.lines : 0)
  }

  /// Reads the next chunk of file `i`, or returns nil if it has no more data.
  ///
  /// Returns `.end` if the file was replaced during reading; the next poll handles that.
  private mutating func readChunk(_ i: Int, _ buffer: UnsafeMutableRawBufferPointer) -> ReadResult?
  {
    var hasTurned = false
    while true {
      if files[i].reader == nil { openReader(i, plainOnly: false) }
      guard let reader = files[i].reader, let identity = files[i].readerIdentity else { return nil }
      let (offset, before) = (files[i].offset, reader.fillers)
      let (count, outcome) = unsafe reader.read(into: buffer)
      files[i].lineNumbers.update(from: reader)
      if let unread = reader.decoder?.unread, !files[i].hasReportedUnread {
        files[i].hasReportedUnread = true
        errors.append(InputError(name(i), .unread(unread)))
      }
      if count > 0 {
        // If the file was truncated and rewritten since the last poll, these bytes do not continue it.
        if reader.isEncoded != true, !files[i].matchesReadPosition(reader.descriptor) {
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
        guard outcome == .end, reader.isEncoded == false else {
          if flushIfFinished(i, reader) { continue }
          return nil
        }
        // If the file was truncated since the last poll, this is not the real end of the content.
        guard files[i].matchesReadPosition(reader.descriptor) else {
          files[i].reader = nil
          return .end
        }
        if files[i].offset >= files[i].size { files[i].plainEnded = true }
        guard !hasTurned, files[i].hasMore(than: identity) else { return nil }
        hasTurned = true
        files[i].reader = nil
      case .corrupt, .capped, .failed:
        markBroken(i, identity, outcome)
      }
    }
  }

  /// Makes the reader flush an unterminated line if a later file has data or this is the last poll.
  ///
  /// Returns whether the reader should be read again.
  private mutating func flushIfFinished(_ i: Int, _ reader: FileReader) -> Bool {
    guard i < files.count - 1 || isLast, reader.grows else { return false }
    reader.grows = false
    return true
  }

  private func name(_ i: Int) -> String {
    files[i].backingFiles.first?.file.sourceName ?? key.directory.appending(Path(key.name)).text
  }

  /// Reports a read error once and marks the file so that it is not reopened.
  private mutating func markBroken(
    _ i: Int, _ identity: FileIdentity, _ outcome: FileReader.ReadStatus
  ) {
    files[i].broken.insert(identity)
    files[i].reader = nil
    let told =
      files[i].backingFiles.first { $0.identity == identity }?.file.sourceName ?? key.directory.text
    if let reason = outcome.errorKind(at: files[i].offset) {
      errors.append(InputError(told, reason))
    }
  }

  private mutating func finish(_ i: Int) {
    let file = files[i]
    let name = name(i)
    if let reader = file.reader, reader.isInsideMember {
      errors.append(InputError(name, .truncatedGzip(offset: file.offset)))
    } else if file.size > file.offset, file.broken.isEmpty {
      errors.append(InputError(name, .lostTail(offset: file.offset, size: file.size)))
    }
    files[i].isFinished = true
    files[i].reader = nil
  }

  /// Opens a reader for content `i`, preferring the longest plain file with unread bytes to an encoded one.
  mutating func openReader(_ i: Int, plainOnly: Bool) {
    let file = files[i]
    var candidates = plainOnly || file.plainEnded ? [] : file.sources.filter(\.isEncoded)
    if let plain = file.longest, plain.size >= file.offset {
      // A plain file without more bytes than were read comes last.
      candidates.insert(plain, at: plain.size > file.offset ? 0 : candidates.count)
    }
    for carrier in candidates {
      guard let descriptor = shared.open(carrier.path, carrier.identity),
        carrier.isEncoded || file.matchesReadPosition(descriptor)
      else { continue }
      files[i].reader = FileReader(
        descriptor, at: file.offset, isPlain: !carrier.isEncoded, grows: true,
        reading: carrier.file.readOptions)
      return
    }
  }
}
