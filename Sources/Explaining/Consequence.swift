package import Events
package import Primitives

/// What follows from a kind of line.
///
/// The texts are in texts/events.yml.
package struct Consequence: Sendable {
  /// What the line shows, the most telling first.
  package enum Effect: String, Comparable, CaseIterable, Sendable {
    /// The node removed an instance, or marked it unhealthy, for lack of heartbeats.
    case expiry
    /// A connection ended although nobody asked for that.
    case loss
    case removal, addition, failure, heartbeat
    /// Any other change of a list, a member or a setting.
    case change
    /// A list was read, pushed or copied.
    case transfer
    /// The line says nothing about a list, a member or a failure.
    case routine

    package static func < (one: Self, other: Self) -> Bool { one.rank < other.rank }
  }

  /// The key in texts/events.yml.
  package let name: String
  package let effect: Effect
  /// The meaning of a single line.
  package let once: Bilingual
  /// The meaning of lines that go on.
  package let repeats: Bilingual
  /// The file or command that would settle the question.
  package let decides: Bilingual

  init(_ name: String, _ effect: Effect, once: Bilingual, repeats: Bilingual, decides: Bilingual) {
    (self.name, self.effect) = (name, effect)
    (self.once, self.repeats, self.decides) = (once, repeats, decides)
  }

  /// The consequence of a pattern's lines: its own, that of its event, or that of a prefix of its id.
  package init?(of pattern: PatternDefinition) {
    let prefixes = Self.namesByPattern.filter {
      $0.key.hasSuffix("*") && pattern.id.hasPrefix($0.key.dropLast())
    }
    let names = [
      Self.namesByPattern[pattern.id], pattern.event,
      prefixes.max { $0.key.count < $1.key.count }?.value,
    ]
    guard let found = names.compactMap({ $0.flatMap(Self.named) }).first else { return nil }
    self = found
  }

  /// The consequence of one line, whose outcome or operation may differ from the usual one of its pattern.
  package init?(of line: Explanation.Interpretation) {
    let kind = line.pattern.event.flatMap(EventKind.init(rawValue:))
    let status = line.logs.contains(.access) ? line["status"].flatMap { Int($0) } : nil
    let name: String? =
      switch (kind, status) {
      case (.beat, .some(401...403)): EventKind.beatRefused.rawValue
      case (_, .some(400...)): "request-failed"
      case (.register, _) where line["heartBeat"] == "true": EventKind.beat.rawValue
      case (.distroReceive, _) where line["operation"] == "DELETE": EventKind.clientDelete.rawValue
      case (.distroEnd, _) where line["result"] == "false": EventKind.distroSyncFailed.rawValue
      case (.raftPreVote, _), (.raftNoLeader, _):
        line["raftGroup"].flatMap(Self.name(ofLeaderless:))
      default: nil
      }
    guard let found = name.flatMap(Self.named) ?? Self(of: line.pattern) else { return nil }
    self = found
  }

  /// The end of a connection that still had instances.
  package static let ofVanishedClient = named("client-vanished")

  /// Nil for the groups of naming, which the entry of the event describes.
  private static func name(ofLeaderless group: String) -> String? {
    if group == "nacos_config" { return "config-group-leaderless" }
    return VersionFact.allCases.contains { $0.raftGroup == group } ? "new-group-leaderless" : nil
  }
}

extension Explanation.Interpretation {
  /// The text of a field; nil if the line lacks it or it is empty.
  subscript(name: String) -> String? {
    fields.first { $0.name == name && !$0.value.isEmpty }
      .map { String(decoding: $0.value, as: UTF8.self) }
  }
}
