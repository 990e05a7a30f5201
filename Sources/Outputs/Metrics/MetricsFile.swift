import Primitives

/// Writes gauges in Prometheus's text format, with a limit on the series of each.
///
/// Source: prometheus.io/docs/instrumenting/exposition_formats, "Text-based format"; node_exporter's textfile collector
/// takes no timestamps, and rejects a series that appears twice.
struct MetricsFile {
  /// One series: the values of its labels, and its number.
  typealias Row = (labels: [InputText], value: Double)
  private typealias Series = (labels: [String], value: Double)

  /// How series are merged, so that the result crosses any threshold that one of them crosses.
  enum Merge {
    case sum, highest, lowest

    func callAsFunction(_ a: Double, _ b: Double) -> Double {
      switch self {
      case .sum: a + b
      case .highest: max(a, b)
      case .lowest: min(a, b)
      }
    }
  }

  /// The number of series of one metric that keep their labels.
  static let maxSeries = 2_000
  /// The maximum length of a label value, in Unicode scalars.
  private static let maxLabelLength = 256
  /// The labels with a few fixed values, which stay when series are merged because alerts select by them.
  private static let fixedLabels: Set = ["severity", "healed", "metric"]

  let cluster: InputText?
  let redactor: Redactor
  private(set) var body = ""
  private(set) var omitted: [Row] = []

  /// All metrics, followed by the numbers of series that were over the limit.
  var text: String {
    var file = self
    file.add(
      "omitted_series", "Series over the limit, which are merged into one labelled (other).",
      ["metric"], omitted)
    return file.body
  }

  /// Adds a metric without labels.
  mutating func add(_ name: String, _ help: String, _ value: Double?) {
    add(name, help, [], value.map { [([], $0)] } ?? [])
  }

  /// Adds a metric; over the limit, the least alarming series are merged.
  mutating func add(
    _ name: String, _ help: String, _ labels: [String], _ rows: [Row], merge: Merge = .sum
  ) {
    func merged(_ rows: [Series]) -> [Series] {
      Dictionary(rows.map { ($0.labels, $0.value) }) { merge($0, $1) }.map { ($0, $1) }
        .sorted { $0.labels.lexicographicallyPrecedes($1.labels) }
    }
    // Redaction and shortening can make different names equal.
    var rows = merged(rows.map { ($0.labels.map(escaped), $0.value) })
    let excess = max(0, rows.count - Self.maxSeries)
    if excess > 0 {
      rows.sort { merge == .lowest ? $0.value < $1.value : $0.value > $1.value }
      for index in Self.maxSeries..<rows.count {
        rows[index].labels = zip(labels, rows[index].labels).map {
          Self.fixedLabels.contains($0) ? $1 : "(other)"
        }
      }
      rows = merged(rows)
    }
    if !labels.allSatisfy(Self.fixedLabels.contains) {
      omitted.append((["nacoscope_\(name)"], Double(excess)))
    }
    // Clusters on one machine write separate files, which must not contain the same series.
    let common = cluster.map { ["cluster=\"\(escaped($0))\""] } ?? []
    body += "# HELP nacoscope_\(name) \(help)\n# TYPE nacoscope_\(name) gauge\n"
    for (values, value) in rows {
      let inside = (zip(labels, values).map { "\($0)=\"\($1)\"" } + common).joined(separator: ",")
      let number = Int64(exactly: value).map(String.init) ?? String(value)
      body += "nacoscope_\(name)\(inside.isEmpty ? "" : "{\(inside)}") \(number)\n"
    }
  }

  /// Redacts and shortens a label value, and escapes its quotes, backslashes and control characters.
  private func escaped(_ text: InputText) -> String {
    // Compare scalars: the collector still sees a quote if a combining accent follows it.
    Escaping.visible(redactor(text)).unicodeScalars.prefix(Self.maxLabelLength)
      .reduce(into: "") { $0 += $1 == "\\" || $1 == "\"" ? "\\\($1)" : "\($1)" }
  }
}
