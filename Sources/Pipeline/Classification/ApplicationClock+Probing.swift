import Events
import Input
import Primitives

extension ApplicationClock {
  /// The number of bytes searched at the start of each log.
  static let reach = 512 * 1024
  /// The number of servers' times after which the search ends.
  private static let enoughSamples = 16

  /// Captures the server and its current time in a new connection's id.
  private static let connection = LineExpression(
    known: #"\[[^\]]*+\] ?[Ss]uccess to connect [^\[]*+\[([^\]]++)\].*connectionId ?= ?(\d{13})_"#)
  /// Captures the same in a list pushed over UDP, since 1.x clients have no connections.
  private static let push = LineExpression(
    known: #"received push data: (?=.* from /([\w.:]++)).*?lastRefTime\\":(\d{13})\b"#)

  /// Collects the evidence at the start of an application's logs.
  init(probing streams: [DiscoveredStream]) {
    self.init()
    for stream in streams where !stream.files.contains(where: \.isStandardInput) {
      var read = 0
      RawRecordReader.read(stream, readSize: 32 * 1024) { batch in
        for line in batch.records {
          read += Int(line.ref.length)
          guard line.timestamp != Record.noTimestamp else { continue }
          if writtenZone == nil, line.zoneMinutes != Record.noZone {
            writtenZone = line.zoneMinutes
          }
          let message = batch.buffer[line.message.indices]
          guard let groups = Self.connection.groups(of: message) ?? Self.push.groups(of: message),
            let server = groups[1], let epoch = groups[2].flatMap({ Int64($0) })
          else { continue }
          record(written: line.timestamp, epoch: epoch, server: server)
        }
        return read < Self.reach && sampleCount < Self.enoughSamples
      }
    }
  }
}
