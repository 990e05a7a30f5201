import Input
import Outputs
import Primitives

/// The extent of the run that wrote the state file.
struct PreviousRun {
  /// The time up to which it reported all findings, in ms since the epoch.
  let end: Int64
  let begins: LogStartTimes

  /// How far times may shift between runs, in ms, since fewer lines give less accurate clock estimates.
  private static let slackMs: Int64 = 60_000

  /// The time before which that run had identified all operations.
  var settledUntil: Int64 { begins.isFinal ? end : max(0, end) - Self.slackMs }

  /// A test for findings that appear only because old logs were deleted; nil if none were deleted.
  ///
  /// The previous run did not report such a finding, and the lines that explained it are gone. If that run did not
  /// complete, findings in the later half of its range may have been undecided.
  func history(in report: Facts) -> ((Facts.Finding) -> Bool)? {
    guard let begin = report.span.from, begin < end,
      !LogStartTimes(report).periods(lostSince: begins).isEmpty
    else { return nil }
    let middle = begins.isFinal ? .max : begin + (end - begin) / 2
    return { finding in
      guard let last = finding.interval.to ?? finding.interval.from else { return false }
      return last <= end + Self.slackMs && finding.interval.from ?? last < middle
    }
  }
}

/// The start time of each log, saved so that a later run can detect deleted logs.
struct LogStartTimes {
  static let section = "logs-begin/1"

  /// Start times in ms, keyed by node and log.
  private(set) var begins: [String: Int64] = [:]
  /// Whether the run analysed everything up to the last line, as `analyze` does.
  let isFinal: Bool

  init(_ report: Facts, isFinal: Bool = false) {
    self.isFinal = isFinal
    for node in report.nodes {
      for log in node.logs { begins["\(node.id.unredacted)/\(log.log)"] = log.span.from }
    }
  }

  /// Decodes the output of `encoded`; nil if the bytes are invalid.
  init?(decoding bytes: [UInt8]) {
    var reader = StateReader(bytes)
    do throws(CheckpointError) {
      isFinal = try reader.read(UInt8.self) == 1
      let rows = try reader.readList { reader throws(CheckpointError) in
        (try reader.readText(), try reader.read(Int64.self))
      }
      begins = Dictionary(rows) { first, _ in first }
    } catch {
      return nil
    }
  }

  var encoded: [UInt8] {
    var writer = StateWriter()
    writer.write(isFinal ? 1 as UInt8 : 0)
    writer.write(list: begins.sorted { $0.key < $1.key }) { writer, row in
      writer.write(row.key)
      writer.write(row.value)
    }
    return writer.bytes
  }

  /// The periods that a log of `former` had, and that it lacks now.
  func periods(lostSince former: LogStartTimes) -> [Facts.Interval] {
    former.begins.compactMap { name, begin in
      let now = begins[name]
      return now ?? .max > begin ? Facts.Interval(from: begin, to: now) : nil
    }
  }
}
