import Arguments
import Console
import Outputs
import Primitives

/// `nacoscope sync|heartbeats SOURCE… [WHAT]`: the late changes, or the heartbeats after an offline.
enum QuestionCommand {
  static func run(
    _ question: QuestionOptions, _ options: Options, _ processEnvironment: ProcessEnvironment,
    _ engine: some AnalysisEngine
  ) throws(UsageError) -> ExitStatus {
    var facts = try engine.analyze(options, processEnvironment)
    try UsageError.check(facts, options)
    options.cluster?.complete(&facts)
    AnalyzeCommand.printInputProblems(facts, options, processEnvironment)
    if let name = options.about, !AnalyzeCommand.checkSubject(name, in: facts, processEnvironment) {
      return .incomplete
    }
    let answer = answer(question, Diagnosis(facts), options)
    var writer = ReportWriter(options, processEnvironment)
    writer.hasReadNothing = facts.hasReadNothing
    let isWritten = writer.write { renderer, output in
      answer.render(as: question.format(of: output.path), renderer.options(for: output.path))
    }
    guard isWritten, ExitStatus(reading: facts) == .finished else { return .incomplete }
    return switch answer.outcome {
    case .clear: .finished
    case .found: .findings
    case .incomplete, .unknown: .incomplete
    }
  }

  private static func answer(
    _ question: QuestionOptions, _ whole: Diagnosis, _ options: Options
  ) -> any QuestionOutput {
    let name = options.about.map { InputText($0) }
    if question.command == .sync, whole.facts.nodes.contains(where: { $0.id == name }) {
      return SyncOutput(SyncDelays(whole, overMs: options.overMs, on: name), of: whole)
    }
    let diagnosis = name.map(whole.about) ?? whole
    switch question.command {
    case .sync: return SyncOutput(SyncDelays(diagnosis, overMs: options.overMs), of: diagnosis)
    case .heartbeats: return HeartbeatsOutput(HeartbeatsAfterOffline(diagnosis), of: diagnosis)
    }
  }
}
