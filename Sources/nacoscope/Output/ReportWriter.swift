import Console
import Outputs
import Primitives

struct ReportWriter {
  private let options: Options
  private let processEnvironment: ProcessEnvironment
  /// The last write error of each path, so that repeated writes report it only once.
  private var failed: [String: Bilingual] = [:]
  private var hasWritten = false
  /// The end of the last report, and the monotonic time in ms since which reports have had that end.
  private var end: (logTime: Int64?, since: Int64) = (nil, MonotonicClock.milliseconds)
  /// Whether the result says only that nothing was read, and so must not replace an earlier one.
  var hasReadNothing = false
  var rendering: OutputRenderer

  init(_ options: Options, _ processEnvironment: ProcessEnvironment) {
    self.options = options
    self.processEnvironment = processEnvironment
    rendering = OutputRenderer(options, processEnvironment)
  }

  /// Writes the result of `render` to each output.
  /// - Returns: Whether all outputs were written.
  mutating func write(_ render: @escaping (OutputRenderer, OutputDestination) -> [UInt8]) -> Bool {
    let rendering = rendering
    return writePieces { output, write in _ = write(render(rendering, output)) }
  }

  /// Writes the result of `verify`, `diff` or `fleet` to each output.
  mutating func write(_ make: @escaping (RenderOptions) -> ReviewDocument) -> Bool {
    write { rendering, output in output.format.render(make(rendering.options(for: output.path))) }
  }

  /// Writes a report to every output.
  ///
  /// With `isKept`, HTML pages show when they were written and reload themselves. A failed output is reported and does
  /// not stop the others.
  /// - Returns: Whether all were written; a stdout that nobody reads counts as written.
  mutating func write(
    _ diagnosis: Diagnosis, toStandardOutput: Bool = true, isKept: Bool = false
  ) -> Bool {
    let (rendering, keptAt) = (rendering, isKept ? WallClock.time : nil)
    hasReadNothing = diagnosis.facts.hasReadNothing
    let logTime = diagnosis.facts.span.to
    if logTime != end.logTime { end = (logTime, MonotonicClock.milliseconds) }
    let now = options.follows ? WallClock.milliseconds : nil
    let silenceMs = options.follows ? MonotonicClock.milliseconds - end.since : 0
    return writePieces(toStandardOutput: toStandardOutput, isKept: isKept) { output, write in
      var options = rendering.options(for: output.path)
      (options.refreshedAt, options.now, options.silenceMs) = (keptAt, now, silenceMs)
      output.format.render(diagnosis, options, to: write)
    }
  }

  private mutating func writePieces(
    toStandardOutput: Bool = true, isKept: Bool = false,
    _ render: @escaping (OutputDestination, ([UInt8]) -> Bool) -> Void
  ) -> Bool {
    defer { hasWritten = true }
    var complete = true
    for output in options.outputs {
      guard let file = output.file(forces: options.forces) else {
        if toStandardOutput { render(output, processEnvironment.out) }
        continue
      }
      // Old metrics of a running `follow` would pass for an all-clear.
      let isMonitored = options.follows && output.format == .metrics
      if hasReadNothing, file.hasContent, !isMonitored {
        if !isKept { processEnvironment.printMessage(RunWords.leftUnchanged(file: file.path)) }
        continue
      }
      do throws(OutputError) {
        try file.replace(isRepeated: hasWritten) { render(output, $0) }
        failed[file.path] = nil
        if !isKept { processEnvironment.announce(file, options.verbosity, asLink: options.colours) }
      } catch {
        if failed[file.path] != error.message { processEnvironment.printError(error.message) }
        failed[file.path] = error.message
        complete = false
      }
    }
    return complete
  }
}
