import Arguments
import Console
import Input
import NacosAPI
import Outputs
import Primitives
import Remote

/// `nacoscope collect SOURCE… -o FILE.tar.gz`: keeps the logs in one archive, with a manifest.
enum CollectCommand {
  static func run(
    _ options: Options, _ processEnvironment: ProcessEnvironment,
    _ engine: some AnalysisEngine
  ) throws(UsageError) -> ExitStatus {
    let (found, file) = (try engine.files(options, processEnvironment), options.files[0])
    let registry = try engine.registry(options, processEnvironment)
    func say(_ words: Bilingual) {
      if options.verbosity != .quiet { processEnvironment.printMessage(words) }
    }
    do {
      let logs = try LogArchiveWriter(
        found, redacts: options.redacts, place: processEnvironment.spoolLocation,
        now: processEnvironment.now)
      for one in logs.errors { say(ConsoleWords.at(place: one.source, reason: one.words)) }
      for one in registry?.failures ?? [] {
        say(ConsoleWords.at(place: one.source, reason: one.reason))
      }
      if let registry { try logs.add(registry.json, as: LogArchiveWriter.registry) }
      if let pods = options.pods { try logs.add(pods.json, as: LogArchiveWriter.pods) }
      let hasOutage =
        options.pods?.outages.contains { $0.cause != .created } ?? !found.podFiles.isEmpty
      let hasLogs = !found.nodes.isEmpty || found.skipped.contains { $0.reason == .clientLog }
      guard hasLogs || hasOutage || !found.registries.isEmpty || registry?.members.isEmpty == false
      else {
        processEnvironment.printError(RunWords.nothingCollected)
        return .incomplete
      }
      let packed = try logs.finish(manifest: manifest(logs, options, processEnvironment))
      var isWhole = false
      try file.replace { write throws(OutputError) in
        do throws(SystemError) { isWhole = try packed.forEachChunk(write) } catch {
          throw OutputError(path: file.path, number: error.number)
        }
      }
      processEnvironment.announce(file, options.verbosity, asLink: options.colours)
      if registry != nil { say(RunWords.answersCollected(file: LogArchiveWriter.registry)) }
      if options.pods != nil { say(RunWords.podsCollected(file: LogArchiveWriter.pods)) }
      if hasLogs {
        let count = logs.members.count - (registry == nil ? 0 : 1) - (options.pods == nil ? 0 : 1)
        say(RunWords.collected(packed: count, others: logs.excluded.count))
        if !options.redacts { say(RunWords.secrets) }
      }
      let isComplete = isWhole && logs.errors.isEmpty && registry?.isComplete != false
      return isComplete ? .finished : .incomplete
    } catch {
      let number = (error as? SystemError)?.number ?? 0
      let failure = error as? OutputError ?? OutputError(path: file.path, number: number)
      processEnvironment.printError(failure.message)
      return .incomplete
    }
  }

  /// Builds the archive's JSON manifest (schema `nacoscope.collection/1`).
  private static func manifest(
    _ logs: LogArchiveWriter, _ options: Options,
    _ processEnvironment: ProcessEnvironment
  ) -> [UInt8] {
    JSONWriter.document("nacoscope.collection/1", Redactor(RenderOptions())) { json in
      json.member("tool", Nacoscope.version)
      json.member("at", RFC3339.text(processEnvironment.now * 1_000))
      json.member("redacted", options.redacts)
      let sources =
        options.sources.map { ($0.node, processEnvironment.absolutePath($0.location)) }
        + (options.api?.entries ?? []).map { ($0.node, $0.typed) }
      json.objects("sources", sources) { json, source in
        json.member("node", source.0)
        json.member("location", source.1)
      }
      json.objects("files", logs.members) { json, member in
        json.member("name", member.name)
        json.member("bytes", member.bytes)
        json.member("sha256", member.sha256)
      }
      json.member("leftOut", logs.excluded)
      json.objects("unread", logs.errors) { json, error in
        var (node, reason): (String?, InputError) = (nil, error)
        if case .wholeNode(let name, let kind) = error.kind { (node, reason.kind) = (name, kind) }
        json.member("source", error.source)
        json.member("node", node)
        json.member("reason", InputText(processEnvironment.language.pick(reason.words)))
      }
    }
  }
}
