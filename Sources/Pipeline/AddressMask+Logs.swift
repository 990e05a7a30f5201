package import Events
import Input
package import Outputs
import Primitives

extension RunOptions {
  /// Creates the mask for these sources, with a key from their oldest lines and the host names in all of them.
  ///
  /// The key stays the same however the logs grow, and whichever part a command reads.
  /// - Complexity: O(bytes)
  package func mask(_ patterns: ExtractionPlan) -> AddressMask {
    let found = discovery(patterns)
    let mask = AddressMask(logs: Self.oldestLines(found))
    let skipped = found.skipped.filter { $0.reason == .clientLog }.map { DiscoveredStream($0.file) }
    let streams = found.nodes.flatMap(\.streams) + skipped
    for stream in streams {
      RawRecordReader.read(stream) { batch in
        guard let first = batch.records.first, let last = batch.records.last else { return true }
        mask.learnHosts(in: batch.buffer[Int(first.bytes.start)..<Int(last.bytes.end)])
        return true
      }
    }
    let memberLists = found.nodes.flatMap(\.confFiles).compactMap(SmallFile.bytes)
    for bytes in memberLists + found.registries.compactMap(SmallFile.bytes) {
      mask.learnHosts(in: bytes[...])
    }
    // A member needs no port in cluster.conf.
    let members = memberLists.flatMap {
      String(decoding: $0, as: UTF8.self).split(whereSeparator: \.isNewline).map(String.init)
    }
    let writers = streams.flatMap(\.files).compactMap(\.writerName)
    let remote = sources.compactMap { RemoteSource($0.path)?.name }
    let qualified = found.nodes.map(\.name).filter {
      $0.split(separator: ".").dropFirst().last?.first?.isLetter == true
    }
    for name in writers + remote + qualified + members { mask.learn(host: name) }
    return mask
  }

  private static func oldestLines(_ found: SourceDiscovery) -> [UInt8] {
    let maxBytes = 64 * 1024
    func begin(_ stream: DiscoveredStream) -> Int64 { stream.files.first?.firstTimestamp ?? .max }
    var lines: [UInt8] = []
    for stream in found.nodes.flatMap(\.streams).sorted(by: { begin($0) < begin($1) })
    where lines.count < maxBytes {
      RawRecordReader.read(stream) { batch in
        for record in batch.records { lines += batch.buffer[record.bytes.indices] }
        return lines.count < maxBytes
      }
    }
    if lines.isEmpty {
      lines = found.transcripts.flatMap(\.exchanges).flatMap(\.responses).flatMap(\.body)
    }
    return Array(lines.prefix(maxBytes))
  }
}
