import Analysis
import Explaining
import Primitives
import Outputs

/// The services, clients, members and list sizes in a few lines, so that the answer says more than their patterns do.
///
/// The lines are read again, because events are not stored.
struct ExcerptValues {
  private static let maxBytes: Int64 = 64 * 1024
  /// The events whose lines must not be silenced, even if they fill the log.
  private static let changes: [EventKind] = [.push, .clientDisconnect, .clientRemove, .autoDelete]

  /// The distinct values of each field, by pattern id.
  private var values: [String: [String: [String]]] = [:]
  private var showsChange = false
  private var traffic = ExcerptTraffic()

  init(_ sources: [SourceProcessor], _ plan: ExtractionPlan, _ texts: some EvidenceLoader) {
    for source in sources where source.kind.isServerLog {
      let refs = source.coverage.files.filter { $0.counts.bytes <= Self.maxBytes }.map {
        // The last line terminator may not be in the file.
        RecordRef(
          source: source.id, file: $0.file, offset: 0, length: UInt32(max(0, $0.counts.bytes - 1)),
          line: 1)
      }
      var explainer = Explainer(plan, log: source.kind)
      for case let bytes? in texts.texts(refs) {
        explainer.consume(bytes) { record($0) }
        explainer.finish { record($0) }
      }
    }
  }

  private mutating func record(_ explanation: Explanation) {
    traffic.record(explanation)
    guard let line = explanation.interpretations.first, !line.logs.contains(.access),
      let kind = line.pattern.event.flatMap(EventKind.init(rawValue:))
    else { return }
    showsChange = showsChange || Self.changes.contains(kind)
    for field in line.fields where field.name != "size" || kind == .push {
      let value = String(decoding: field.value, as: UTF8.self)
      if !value.isEmpty, values[line.pattern.id]?[field.name]?.contains(value) != true {
        values[line.pattern.id, default: [:]][field.name, default: []].append(value)
      }
    }
  }

  /// Adds the values to the meanings of the lines.
  func add(to facts: inout Facts) {
    facts.showsChange = showsChange
    facts.traffic = traffic.mostTelling
    for (index, meaning) in facts.meanings.enumerated() {
      facts.meanings[index].values = values[meaning.pattern, default: [:]]
    }
  }
}
