import Analysis
import Explaining
import Primitives
import Outputs

/// Reads a few heartbeat or sync lines as series, because their meaning lies in their times and their repetition.
struct ExcerptTraffic {

  private static let maxReadings = 2

  /// The lines that give no event, because they are too frequent or only logged for debugging.
  private static let kindsByPattern: [String: TrafficSeries.Kind] = [
    "naming-event.beat": .beat, "naming-server.beat-arguments": .beat,
    "naming-server.client-beat-restores": .restored,
    "naming-event.unhealthy": .unhealthy, "naming-event.unhealthy-v1.0": .unhealthy,
    "naming-server.sync-sending": .sent, "naming-distro.sync-detail": .sent,
    "protocol-distro.scheduled": .sent,
  ]

  private static let instance = LineExpression(
    known: #"(?=.*?\bip(?:":"|=)([\w.:-]+))(?=.*?\bport(?:":|=)(\d+))"#)
  private static let key = LineExpression(
    known:
      #".*?(?|\b\d{13}_([\w.:]+)_\d+|([\w.-]+:\d+)(?:#true|@|:unknown)|iplist\.\S*?@@([\w.:-]*\w))"#
  )
  private static let peer = LineExpression(
    known: #".*?(?:targetServer='|\} to |Target |from |source: )([\w.-]+\.[\w.:-]+)"#)
  private static let lastBeat = LineExpression(known: #".*last beat: (\d{13})\b"#)

  private var all: [TrafficSeries] = []

  mutating func record(_ explanation: Explanation) {
    guard let line = explanation.interpretations.first, let kind = Self.kind(of: line) else {
      return
    }
    let text = explanation.text[Int(explanation.message.start)...]
    let named = Self.instance.captures(in: text)
    let subject = (named.isEmpty ? Self.key.captures(in: text) : named).joined(separator: ":")
    guard !subject.isEmpty else { return }
    let index = all.firstIndex { $0.kind == kind && $0.subject == subject } ?? all.count
    if index == all.count { all.append(TrafficSeries(kind, subject: subject)) }
    let time = explanation.timestamp
    if time != Record.noTimestamp,
      !all[index].times.contains(where: { abs($0 - time) < Tolerance.sameMoment / 2 })
    {
      all[index].times.append(time)
      if let beat = Self.lastBeat.captures(in: text).first.flatMap({ Int64($0) }),
        !SyntheticTime.holds(time)
      {
        all[index].beatAgeMs = NodeClocks.leastAge(time - beat)
      }
    }
    let peers =
      line.logs.contains(.access) ? Self.senders(of: line, text) : Self.peer.captures(in: text)
    all[index].peers += peers.filter { [known = all[index].peers] in !known.contains($0) }
  }

  /// The host that sent a request, unless it is a node that forwarded it.
  private static func senders(of line: Explanation.Interpretation, _ text: ArraySlice<UInt8>)
    -> [String]
  {
    line.events.contains { $0.flags.contains("forwarded") }
      ? [] : [String(decoding: text.prefix { $0 != UInt8(ascii: " ") }, as: UTF8.self)]
  }

  private static func kind(of line: Explanation.Interpretation) -> TrafficSeries.Kind? {
    func has(_ field: String, _ values: String...) -> Bool {
      line.fields.contains {
        $0.name == field && values.contains(String(decoding: $0.value, as: UTF8.self))
      }
    }
    return switch line.pattern.event.flatMap(EventKind.init(rawValue:)) {
    case .beat: has("status", "200") ? .beat : nil
    case .verifyDiffers, .verifyInvalid, .verifyResent, .checksumRepair: .differs
    case .clientDelete: .deleted
    case .clientAdd: .received
    case .distroReceive: has("operation", "DELETE") ? .deleted : .received
    case .distroStart, .distroEnd: .sent
    default: kindsByPattern[line.pattern.id]
    }
  }

  /// The longest series of each of the most telling kinds.
  var mostTelling: [TrafficSeries] {
    let ranked = all.sorted { ($0.kind, $1.times.count) < ($1.kind, $0.times.count) }
    return ranked.grouped(by: \.kind).prefix(Self.maxReadings).map { alike in
      var longest = alike[0]
      longest.otherSubjects = alike.dropFirst().map(\.subject)
      return longest
    }
  }

}
