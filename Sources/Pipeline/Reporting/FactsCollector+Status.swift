import Input
import Outputs
import Primitives

// What `status` needs to know about its input: anything that was given and not understood may show a listing.
extension FactsCollector {
  /// The server logs from which the state of an instance follows.
  private static let decisiveLogs: Set<LogKind> = [
    .access, .namingServer, .namingPush, .namingEvent, .alipayJraft,
  ]

  var hasPollingClients: Bool {
    sources.contains { source in
      source.run.extractor.byPattern.keys.contains { patterns.kind(of: $0) == .listRead }
    }
  }

  /// A problem for each file that the query needs and that was not understood, unless it has one already.
  func unusedFiles(besides known: [Facts.InputProblem]) -> [Facts.InputProblem] {
    guard let scrutiny = plan.status?.scrutiny, scrutiny != .none else { return [] }
    let isCheck = scrutiny == .everything
    var files: [DiscoveredFile] = []
    for one in skipped
    where (one.file.size > 0 || isCheck && one.file.isExplicit)
      && ![.older, .repeated, .ownOutput].contains(one.reason)
    {
      if one.file.isExplicit || one.file.resemblesInstanceList || isCheck && mayShowListing(one) {
        files.append(one.file)
      }
    }
    for source in sources
    where source.run.tally.records > 0 && source.run.tally.matched + source.run.tally.known == 0 {
      let hasErrors = source.run.tally.events > 0
      files += source.files.filter { (file: DiscoveredFile) -> Bool in
        file.isExplicit && !hasErrors || file.resemblesInstanceList
          || isCheck && file.isNamedClientLog
      }
    }
    let reported = Set(known.map(\.source.unredacted))
    let unreported = files.filter {
      !reported.contains($0.shown) && !reported.contains($0.sourceName)
    }
    return Dictionary(grouping: unreported, by: \.shown).map { name, files in
      let empty = InputError(name, .emptyLogs).words
      return Facts.InputProblem(
        InputText(name), files[0].size == 0 ? .error(empty) : .unused)
    }
  }

  /// Whether a file that was found in a directory and not read may be a consumer's log or a node's list.
  private func mayShowListing(_ one: SkippedFile) -> Bool {
    let name = one.file.path.lastComponent.text
    let ending = name.split(separator: ".").last
    let isOfServer = analyzer.clusterState.servers.contains { nodeNames[$0] == one.node }
    if one.reason == .clientLog || one.file.isNamedClientLog { return true }
    if one.file.isNamedLog { return !isOfServer && !name.split { !$0.isLetter }.contains("gc") }
    return isOfServer && (ending == "txt" || ending == "json") && !one.file.shown.contains("/data/")
      || savedLists.contains {
        $0.parent == one.file.path.parent
          && $0.lastComponent.text.split(separator: ".").last == ending
      }
  }

  func damagedLogs() -> [ClusterStatus.DamagedLog] {
    sources.filter(\.isLog).compactMap { (source: Source) -> ClusterStatus.DamagedLog? in
      let run = source.run
      let isStrict =
        Self.decisiveLogs.contains(run.kind) || source.files.contains(where: \.isNamedClientLog)
      guard let damage = isStrict ? run.damage?.strict : run.damage?.certain else { return nil }
      let file = source.numberedFiles[Int(damage.ref.file)] ?? source.files.last
      let zone = Int64(analyzer.timeline.zones(of: run.node).last?.minutes ?? 0) * 60_000
      let skew = Int64(analyzer.timeline.latestClock(of: run.node)?.applied ?? 0)
      let (shown, line) =
        file?.place(of: damage.ref.line) ?? (SpooledInput.displayName, Int(damage.ref.line))
      return ClusterStatus.DamagedLog(
        place: "\(shown):\(line)",
        application: run.kind == .client ? name(of: run.node) : nil,
        until: damage.until.map { $0 - zone - skew })
    }
  }
}
