import Primitives

/// Estimates from samples how the uncompressed bytes of logs are spread over time.
package struct LogVolume {
  /// Bytes that are taken to be written evenly between two times, in ms.
  private typealias Piece = (from: Int64, to: Int64, bytes: Int64)

  /// A plain file is sampled so often that the asked bytes are this many pieces, but at most that often.
  private static let pieceCount: Int64 = 64
  private static let sampleBytes = 16 * 1024

  private var pieces: [Piece] = []

  /// Samples the logs finely enough to count `bytes`; `aheadMs` is subtracted from the timestamps of each group.
  /// - Complexity: O(files); of an encoded file, only the last of a log is read
  package init(_ groups: [(streams: [DiscoveredStream], aheadMs: Int64)], toCount bytes: Int64) {
    var seen: Set<Path> = []
    for (streams, aheadMs) in groups {
      for stream in streams {
        let files = stream.files.filter { $0.firstTimestamp != nil }
        let nextBegins = files.dropFirst().map(\.firstTimestamp) + [nil]
        for (file, next) in zip(files, nextBegins) where seen.insert(file.path).inserted {
          let marks = Self.marks(in: file, before: next, stepBytes: bytes / Self.pieceCount)
          pieces += zip(marks, marks.dropFirst()).map {
            ($0.time - aheadMs, max($0.time, $1.time) - aheadMs + 1, $1.offset - $0.offset)
          }
        }
      }
    }
  }

  /// The uncompressed size of the logs; a file that several of them share counts once.
  package static func bytes(of streams: [DiscoveredStream]) -> Int64 {
    var seen: Set<Path> = []
    return streams.flatMap(\.files).filter { seen.insert($0.path).inserted }
      .reduce(0) { $0 + $1.uncompressedSize }
  }

  /// The earliest time from which the logs have at most `bytes` until `end`; nil if they have no more before `end`.
  package func time(_ bytes: Int64, before end: Int64) -> Int64? {
    guard var early = pieces.map(\.from).min(), count(from: early, to: end) > Double(bytes) else {
      return nil
    }
    var late = end
    while late - early > 1 {
      let middle = early + (late - early) / 2
      if count(from: middle, to: end) > Double(bytes) { early = middle } else { late = middle }
    }
    return late
  }

  private func count(from: Int64, to: Int64) -> Double {
    pieces.reduce(0) { sum, piece in
      let overlap = max(0, min(to, piece.to) - max(from, piece.from))
      return sum + Double(piece.bytes) * Double(overlap) / Double(piece.to - piece.from)
    }
  }

  /// The times at some offsets of a file, including its start and its end.
  private static func marks(in file: DiscoveredFile, before next: Int64?, stepBytes: Int64)
    -> [(offset: Int64, time: Int64)]
  {
    guard let first = file.firstTimestamp else { return [] }
    var marks = [(offset: Int64(0), time: first)]
    if !file.isEncoded, let descriptor = try? OpenFile(file.path) {
      let step = max(stepBytes, file.size / pieceCount, Int64(sampleBytes))
      for offset in stride(from: step, to: file.size, by: Int(step)) {
        let sample = descriptor.bytes(at: offset, count: min(sampleBytes, Int(file.size - offset)))
        let lines = (sample ?? []).split(separator: 0x0A).dropFirst()
        if let time = lines.lazy.compactMap({ LogLineKind($0).timestamp }).first {
          marks.append((offset, time))
        }
      }
    }
    let last = (file.isEncoded ? next : nil) ?? file.lastTimestamp() ?? next ?? first
    return marks + [(file.uncompressedSize, last)]
  }
}

extension DiscoveredFile {
  /// About how much smaller gzip makes a log.
  private static let usualCompression: Int64 = 15

  /// The size on disk or, of a gzip file, that in its trailer.
  fileprivate var uncompressedSize: Int64 {
    guard probe.isEncoded, size >= 4, let descriptor = try? OpenFile(path),
      descriptor.bytes(at: 0, count: 2) == [0x1F, 0x8B],
      let trailer = descriptor.bytes(at: size - 4, count: 4)
    else { return size }
    let stated = trailer.reversed().reduce(Int64(0)) { $0 << 8 | Int64($1) }
    // The trailer has only the last member, modulo 4 GiB, and is missing while the file is written.
    let isPlausible = (size...size * 1_032).contains(stated)
    return isPlausible ? stated : size * Self.usualCompression
  }
}
