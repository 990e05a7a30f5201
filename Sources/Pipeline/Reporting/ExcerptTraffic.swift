import Analysis
import Explaining
import Primitives
import Outputs

/// Reads a few heartbeat or sync lines as series, because their meaning lies in their times and their repetition.
struct ExcerptTraffic {
  /// The kinds of series, the most telling first.
  private enum Kind: Comparable {
    case restored, unhealthy, beat, differs, deleted, received, sent
  }

  private struct Series {
    var kind: Kind
    /// An `ip:port`, the host of a connection, or the service of a 1.x list.
    var subject: String
    /// Lines of the same moment count once.
    var times: [Int64] = []
    /// The senders of heartbeats, or the other ends of syncs.
    var peers: [String] = []
    /// The least age of the heartbeat that a line quotes, in ms.
    var beatAgeMs: Int64?
  }

  private static let maxReadings = 2
  private static let maxPeers = 3

  /// The lines that give no event, because they are too frequent or only logged for debugging.
  private static let kindsByPattern: [String: Kind] = [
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

  private var all: [Series] = []

  mutating func record(_ explanation: Explanation) {
    guard let line = explanation.interpretations.first, let kind = Self.kind(of: line) else {
      return
    }
    let text = explanation.text[Int(explanation.message.start)...]
    let named = Self.instance.captures(in: text)
    let subject = (named.isEmpty ? Self.key.captures(in: text) : named).joined(separator: ":")
    guard !subject.isEmpty else { return }
    let index = all.firstIndex { $0.kind == kind && $0.subject == subject } ?? all.count
    if index == all.count { all.append(Series(kind: kind, subject: subject)) }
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

  private static func kind(of line: Explanation.Interpretation) -> Kind? {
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

  /// For the most telling series: the subject, the rhythm, the other end, the consequence, and where to look next.
  var readings: [Message] {
    let ranked = all.sorted { ($0.kind, $1.times.count) < ($1.kind, $0.times.count) }
    let firsts = ranked.indices.filter { $0 == 0 || ranked[$0].kind != ranked[$0 - 1].kind }
    return firsts.prefix(Self.maxReadings).flatMap { index in
      let others = ranked.filter { $0.kind == ranked[index].kind }.dropFirst().map(\.subject)
      return
        (Self.sentences(ranked[index])
        + (others.isEmpty ? [] : [.others(names: Self.list(others))])).map(\.message)
    }
  }

  private static func sentences(_ series: Series) -> [WordingTraffic] {
    let (subject, rhythm, peers) = (
      InputText(series.subject), rhythm(series.times).message, list(series.peers)
    )
    let ends: [WordingTraffic] = series.peers.isEmpty ? [] : [.otherEnd(peers: peers)]
    switch series.kind {
    case .beat:
      return [
        .beat(rhythm: rhythm, subject: subject),
        series.peers.isEmpty ? .findSender : .sender(peers: peers),
      ]
    case .restored: return [.restored(rhythm: rhythm, subject: subject), .findSender]
    case .unhealthy:
      let age = series.beatAgeMs.flatMap {
        $0 > CivilCalendar.hour ? WordingTraffic.oldBeat(age: RoundedDuration($0)) : nil
      }
      return [.unhealthy(rhythm: rhythm, subject: subject), age ?? .findBeats]
    case .differs: return [.differs(rhythm: rhythm, subject: subject)] + ends + [.findChange]
    case .deleted: return [.deleted(rhythm: rhythm, subject: subject), .findOwner]
    case .received: return [.received(rhythm: rhythm, subject: subject), .findOwner]
    case .sent: return [.sent(rhythm: rhythm, subject: subject)] + ends + [.findChange]
    }
  }

  private static func rhythm(_ unsorted: [Int64]) -> WordingTraffic {
    let times = unsorted.sorted()
    let gaps = zip(times, times.dropFirst()).map { $1 - $0 }.sorted()
    guard let shortest = gaps.first, let longest = gaps.last else {
      return times.isEmpty ? .untimed : .once
    }
    return gaps.count > 1 && longest - shortest <= Tolerance.sameMoment
      ? .regular(
        count: times.count, interval: RoundedDuration(atLeastOneSecond: gaps[gaps.count / 2]))
      : .irregular(count: times.count, longest: RoundedDuration(atLeastOneSecond: longest))
  }

  private static func list(_ names: [String]) -> InputText {
    InputText(
      (names.prefix(maxPeers) + (names.count > maxPeers ? ["…"] : [])).joined(separator: ", "))
  }
}
