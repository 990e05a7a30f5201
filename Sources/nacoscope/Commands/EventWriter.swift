import Console
import Export
import Glibc
import Outputs
import Primitives

/// Streams events to stdout, or to a file that appears only once it is complete.
final class EventWriter {
  /// The output file, or nil for stdout.
  private let file: AtomicFileWriter?
  /// The SQLite database that writes `file`; nil for text formats.
  private let database: EventDatabase?
  private let processEnvironment: ProcessEnvironment
  private let redactor: Redactor
  /// Buffered output, since a system call per event would dominate the run time.
  private var pending: EventEncoder
  private var hasFailed = false
  private static let flushThresholdBytes = 64 * 1024

  init(
    _ options: Options, _ events: EventOptions, _ processEnvironment: ProcessEnvironment
  ) throws(OutputError) {
    self.processEnvironment = processEnvironment
    redactor = Redactor(OutputRenderer(options, processEnvironment).options)
    pending = EventEncoder(events.format == .csv ? .csv : .jsonl, redactor)
    file = try events.file.map { file throws(OutputError) in try AtomicFileWriter(file) }
    guard let file, events.format == .sqlite else {
      database = nil
      return
    }
    do throws(EventDatabase.Failure) { database = try EventDatabase(file.temporary) } catch {
      file.abandon()
      throw OutputError(path: file.path, reason: Bilingual(error.message))
    }
  }

  /// Writes one event; returns false if the output is closed or writing failed.
  func write(_ row: EventRow) -> Bool {
    guard !hasFailed else { return false }
    if database != nil {
      return store { database throws(EventDatabase.Failure) in try database.write(row, redactor) }
    }
    pending.append(row)
    return pending.byteCount < EventWriter.flushThresholdBytes || flush()
  }

  private func flush() -> Bool {
    let bytes = pending.drain()
    guard let file else { return processEnvironment.out(bytes) }
    return succeeds { () throws(OutputError) in try file.append(bytes) }
  }

  /// Runs `body` on the database, if any; prints the error and returns false if it throws.
  private func store(_ body: (EventDatabase) throws(EventDatabase.Failure) -> Void) -> Bool {
    guard let database, let file else { return true }
    return succeeds { () throws(OutputError) in
      do throws(EventDatabase.Failure) { try body(database) } catch {
        throw OutputError(path: file.path, reason: Bilingual(error.message))
      }
    }
  }

  /// Runs `body`; prints the error and returns false if it throws.
  private func succeeds(_ body: () throws(OutputError) -> Void) -> Bool {
    do throws(OutputError) {
      try body()
      return true
    } catch {
      hasFailed = true
      processEnvironment.printError(error.message)
      return false
    }
  }

  /// Completes the result; false when it could not be written.
  func finish(_ outcome: EventExportResult) -> Bool {
    _ = flush()
    return !hasFailed
      && store { database throws(EventDatabase.Failure) in
        try database.finish(patterns: outcome.patterns)
      }
      && succeeds { () throws(OutputError) in try file?.complete() }
  }

  /// Removes a file that was not completed.
  func abandon() { file?.abandon() }
}
