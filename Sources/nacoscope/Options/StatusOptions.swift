import Arguments
import Console
import Following
import Input
import Outputs
import Primitives
import Remote

/// The validated options of `status`.
struct StatusOptions: Sendable {
  var query: StatusQuery
  var expectation: StatusExpectation?
  /// How long to follow the logs until the expectation holds; nil reads them once.
  var timeoutMs: Int64?
  /// Whether to show a live screen.
  var isWatching: Bool
  /// Whether the logs are followed as they grow.
  var follows: Bool { isWatching || timeoutMs != nil }

  /// - Throws: `UsageError` for options that do not fit together.
  init(_ parsed: ParsedArguments, about: String?) throws(UsageError) {
    query = StatusQuery(
      what: about.map { InputText($0) }, service: parsed.text("service").map { InputText($0) },
      all: parsed.isOn("all"))
    timeoutMs = parsed.milliseconds("timeout")
    isWatching = parsed.isOn("watch")
    if !isWatching { query.scrutiny = parsed.text("expect") == nil ? .namedFiles : .everything }
    for option in ["expect", "timeout", "settle", "until", "output", "format"]
    where isWatching && !parsed.all(option).isEmpty {
      throw .conflict("--watch", "--\(option)", StatusWords.onlyScreen)
    }
    guard let goal = parsed.text("expect").flatMap(StatusExpectation.Goal.init) else {
      for option in ["timeout", "settle"] where parsed.text(option) != nil {
        throw UsageError(StatusWords.needsExpect(option: option))
      }
      return
    }
    guard let about = query.what else { throw UsageError(StatusWords.needsAddress) }
    if timeoutMs != nil, parsed.text("until") != nil {
      throw .conflict("--timeout", "--until", StatusWords.pastIsFixed)
    }
    expectation = StatusExpectation(goal, of: about, settleMs: parsed.milliseconds("settle") ?? 0)
  }

  /// Rejects sources that `--timeout` cannot follow, or that a relative `--until` cannot read twice.
  func check(_ sources: [GivenSource], until: TimeArgument?) throws(UsageError) {
    if case .before = until, sources.contains(where: { $0.location == "-" }) {
      throw UsageError(StatusWords.relativeUntil)
    }
    guard timeoutMs != nil else { return }
    for location in sources.map(\.location) {
      let kind = (try? SystemCalls.status(of: Path(location)).kind) ?? .regular
      if kind == .directory || kind == .fifo { continue }
      if kind != .regular || PackedFormat.stem(of: location) != location {
        throw UsageError(StatusWords.notFollowed(source: location))
      }
    }
  }

  /// Rejects `--watch` without a terminal that can show its screen and is free for its keys.
  func checkTerminal(_ options: Options, _ processEnvironment: ProcessEnvironment)
    throws(UsageError)
  {
    guard isWatching else { return }
    guard processEnvironment.outIsTerminal, processEnvironment.environment("TERM") != "dumb" else {
      throw UsageError(FollowWords.needsTerminal)
    }
    if options.readsStandardInput, processEnvironment.inIsTerminal {
      throw UsageError(StatusWords.needsPipe)
    }
  }

  /// Replaces the pseudonyms of `--mask addresses` with their addresses.
  mutating func reveal(_ mask: AddressMask) {
    query.what = query.what?.transformed(mask.reveal)
    if let address = query.what { expectation?.address = address }
  }

  func verdict(on report: Facts) -> StatusVerdict {
    StatusVerdict(report, query, expecting: expectation)
  }
}
