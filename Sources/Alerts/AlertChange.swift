import Detectors
import Input
package import Primitives
package import Outputs

/// A change of a finding to send to receivers, already redacted and masked.
package struct AlertChange: Sendable, Equatable {
  package var id = ""
  package var kind = FindingChange.new
  /// The rule id, or the kind of node problem.
  package var rule = ""
  package var severity = Severity.info
  /// The time at which the finding began, in ms since the epoch.
  package var at: Int64?
  /// The start time in the nodes' time zone, such as `07:12:58`; not persisted, so UTC is shown after a restart.
  package var time: String?
  /// Whether the problem has ended; nil for a one-off event.
  package var isOver: Bool?
  /// The affected nodes, separated by commas, or else the node that handled the operation.
  package var node = ""
  package var title = Bilingual("")
  /// The first recommended step; empty if there is none.
  package var advice = Bilingual("")
  /// The summary of the finding's episode; nil if it is part of none.
  package var summary: AlertSummary?
  /// The change as a `--format jsonl` line with its newline; empty if no receiver needs it.
  package var line: [UInt8] = []
  /// Whether it gives the cause of symptoms that were announced before; not persisted.
  package var namesCause = false

  package init() {}

  package init(
    _ finding: Facts.Finding, _ texts: ProblemTexts, _ kind: FindingChange, line: [UInt8],
    _ redactor: Redactor
  ) {
    id = finding.id
    self.kind = kind
    rule = finding.rule
    severity = finding.severity
    at = finding.interval.from ?? finding.interval.to
    isOver = finding.healed ?? (finding.isOngoing ? false : nil)
    let nodes = finding.nodes
    let handler = nodes.to ?? nodes.executed ?? nodes.operated ?? ""
    node = (nodes.affected.isEmpty ? [handler] : nodes.affected).map { redactor($0) }.joined(
      separator: ",")
    title = redactor.both(texts.headline(of: finding))
    if kind.hasAdvice(for: finding), let first = texts.advice.first {
      advice = redactor.both(first)
    }
    self.line = line
  }

  /// Creates the change of a whole incident, for a chat.
  package init(_ alert: FollowMessage.Alert, _ redactor: Redactor) {
    self.init(
      alert.finding, ProblemTexts(), alert.change,
      line: [], redactor)
    (title, time, summary) = (alert.title, alert.time, alert.summary)
    namesCause = alert.namesCause
  }

  var isAllClear: Bool { rule == FollowMessage.Alert.allClearRule }

  /// True if the finding is new or worse, false if it was resolved or retracted.
  var isFiring: Bool { kind == .new || kind == .worsened }

  /// True if it is critical, and not known to be over.
  var isCritical: Bool { isFiring && severity == .critical && isOver != true }

  var size: Int {
    let texts = [title, advice, summary?.text ?? Bilingual("")]
    return texts.reduce(200 + line.count) { $0 + $1.en.utf8.count + $1.zh.utf8.count }
  }
}

extension AlertChange {
  func encode(_ writer: inout StateWriter) {
    for text in [id, kind.rawValue, rule, severity.rawValue, node] { writer.write(text) }
    for text in [title.en, title.zh, advice.en, advice.zh] { writer.write(text) }
    writer.write(at ?? .min)
    writer.write(UInt8(isOver.map { $0 ? 2 : 1 } ?? 0))
    writer.write(line)
  }

  init(decoding reader: inout StateReader) throws(CheckpointError) {
    id = try reader.readText()
    guard let kind = FindingChange(rawValue: try reader.readText()) else {
      throw .damaged("an alert of no kind")
    }
    self.kind = kind
    rule = try reader.readText()
    guard let severity = Severity(rawValue: try reader.readText()) else {
      throw .damaged("an alert of no severity")
    }
    self.severity = severity
    node = try reader.readText()
    title = Bilingual(en: try reader.readText(), zh: try reader.readText())
    advice = Bilingual(en: try reader.readText(), zh: try reader.readText())
    let at: Int64 = try reader.read()
    self.at = at == .min ? nil : at
    let isOver: UInt8 = try reader.read()
    self.isOver = isOver == 0 ? nil : isOver == 2
    line = try reader.readBytes()
  }

  /// Writes the summary; outboxes store these after all changes, where older releases stop reading.
  func encodeSummary(_ writer: inout StateWriter) {
    for text in [summary?.incidentID, summary?.text.en, summary?.text.zh] {
      writer.write(text ?? "")
    }
  }

  /// Reads the output of `encodeSummary`, which the state of an older release lacks.
  mutating func decodeSummary(_ reader: inout StateReader) throws(CheckpointError) {
    guard !reader.isAtEnd else { return }
    let id = try reader.readText()
    let text = Bilingual(en: try reader.readText(), zh: try reader.readText())
    summary = id.isEmpty ? nil : AlertSummary(incidentID: id, text: text)
  }
}
