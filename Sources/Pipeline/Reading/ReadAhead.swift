import Events
import Glibc
import Input
import Primitives
import Synchronization

/// A thread pool that reads sources ahead of the analysis and also runs one background task at a time.
///
/// The sequence of chunks does not depend on the threads. Each source's chunks arrive in order, and the consumer reads
/// a chunk itself if no worker has started on it.
///
///     spare ─▶ a thread reads the source that will be needed first ─▶ ready ─▶ next() ─▶ analysis ─▶ spare
///
/// The number of spare chunks limits the read-ahead, regardless of the number of sources.
final class ReadAhead: @unchecked Sendable {
  private struct SourceState {
    /// Chunks that have been read but not consumed, oldest first.
    var ready: [ScannedChunk] = []
    var isBeingRead = false
  }

  private enum TaskState {
    case none
    case given(() -> Void)
    case running
  }

  private let sources: [FileSource]
  private let lock = Lock()
  // Protected by `lock`.
  private var states: [SourceState]
  /// The analysis thread's progress through the sources; `reading` tracks that of the workers.
  private var taking: ReadingOrder
  private var reading: ReadingOrder
  private var task = TaskState.none
  private var spare: [ScannedChunk]
  private var isStopped = false
  private var idle = 0
  // Not protected by `lock`.
  /// Counts the times that new work became available; `done` counts completed work.
  private let offers = Atomic<Int>(0)
  private let done = Atomic<Int>(0)
  /// The worker threads; accessed only by the thread that created the pool.
  private var threads: [WorkerThread] = []

  /// The maximum number of chunks read ahead.
  private static let maxChunks = 12
  /// The number of free chunks needed to wake a sleeping worker, since waking it costs more than reading one chunk.
  private static let worthWaking = 4
  /// How many times a thread spins before it sleeps, which takes a few tenths of a millisecond.
  ///
  /// Waking a virtual core can take as long as reading a dozen chunks (measured: the consumer read a third of the
  /// chunks itself while the worker woke up).
  private static let spinCount = 2_000

  /// Starts worker threads that read `sources` in `order`.
  ///
  /// Failure to create a thread only makes the run slower.
  init(_ sources: [FileSource], order: ReadingOrder, threads count: Int) {
    self.sources = sources
    states = sources.map { _ in SourceState() }
    taking = order
    reading = order
    // The consumer needs one chunk for its own reads.
    spare = (0..<(count > 0 ? ReadAhead.maxChunks : 1)).map { _ in ScannedChunk() }
    threads = (0..<count).compactMap { _ in WorkerThread(work) }
  }

  /// Returns the next chunk of the source that the timeline needs first, or nil when all sources have ended.
  func next() -> (source: SourceID, scannedChunk: ScannedChunk)? {
    lock.lock()
    defer { lock.unlock() }
    guard let source = taking.next() else { return nil }
    let index = Int(source.rawValue)
    while states[index].ready.isEmpty {
      if states[index].isBeingRead {
        wait { !states[index].ready.isEmpty }
      } else {
        read(source, into: spare.popLast() ?? ScannedChunk())
      }
    }
    let scannedChunk = states[index].ready.removeFirst()
    taking.record(source, newest: scannedChunk.newest, isOver: scannedChunk.isLast)
    return (source, scannedChunk)
  }

  /// Updates the read order with the time zones that the timeline has inferred so far.
  func updateZones(_ timeline: borrowing Timeline) {
    lock.lock()
    timeline.updateZones(&taking)
    timeline.updateZones(&reading)
    lock.unlock()
  }

  /// Schedules a task that takes priority over reading.
  ///
  /// Call `finish` before scheduling another.
  func begin(_ task: @escaping () -> Void) {
    lock.lock()
    self.task = .given(task)
    offer()
    if idle > 0 { lock.wake(.work) }
    lock.unlock()
  }

  /// Waits for the scheduled task, or runs it on the calling thread if no worker has started it.
  func finish() {
    lock.lock()
    perform()
    wait { if case .none = task { true } else { false } }
    lock.unlock()
  }

  func recycle(_ scannedChunk: ScannedChunk) {
    lock.lock()
    spare.append(scannedChunk)
    offer()
    if idle > 0, spare.count >= ReadAhead.worthWaking { lock.wake(.work) }
    lock.unlock()
  }

  /// Stops the workers and waits for their current reads to finish.
  func stop() {
    lock.lock()
    isStopped = true
    lock.wakeAll(.work)
    lock.unlock()
    for thread in threads { thread.join() }
    threads = []
  }

  /// Reads one chunk of a source, releasing the lock during the read.
  private func read(_ source: SourceID, into scannedChunk: ScannedChunk) {
    let index = Int(source.rawValue)
    states[index].isBeingRead = true
    lock.unlock()
    sources[index].read(into: scannedChunk)
    lock.lock()
    states[index].isBeingRead = false
    reading.record(source, newest: scannedChunk.newest, isOver: scannedChunk.isLast)
    states[index].ready.append(scannedChunk)
    done.add(1, ordering: .relaxed)
  }

  /// Runs the scheduled task with the lock released, or returns false if none is waiting.
  @discardableResult
  private func perform() -> Bool {
    guard case .given(let body) = task else { return false }
    task = .running
    lock.unlock()
    body()
    lock.lock()
    task = .none
    done.add(1, ordering: .relaxed)
    return true
  }

  private func offer() { offers.add(1, ordering: .relaxed) }

  /// Reads ahead or waits until the condition is true, and returns with the lock held.
  private func wait(until isSo: () -> Bool) {
    while !isSo() {
      if readOn() { continue }
      if !spinUntilChanged({ done.load(ordering: .relaxed) }), !isSo() { lock.wait(.ready) }
    }
  }

  /// Reads one chunk of the most urgent idle source, or returns false if there is no such source or no spare chunk.
  private func readOn() -> Bool {
    guard !spare.isEmpty, let source = mostUrgentSource() else { return false }
    read(source, into: spare.removeLast())
    return true
  }

  // MARK: the threads

  private func work() {
    lock.lock()
    while !isStopped {
      if perform() || readOn() {
        lock.wakeAll(.ready)
      } else if !spinUntilChanged({ offers.load(ordering: .relaxed) }), !isStopped, !hasWork {
        // The state was checked again after spinning without the lock, so no wake-up is missed.
        idle += 1
        lock.wait(.work)
        idle -= 1
      }
    }
    lock.unlock()
  }

  private var hasWork: Bool {
    if case .given = task { return true }
    return !spare.isEmpty && mostUrgentSource() != nil
  }

  /// Spins briefly with the lock released, and returns whether `count` changed.
  private func spinUntilChanged(_ count: () -> Int) -> Bool {
    let before = count()
    lock.unlock()
    defer { lock.lock() }
    for _ in 0..<ReadAhead.spinCount {
      if count() != before { return true }
      sched_yield()
    }
    return false
  }

  /// Returns the most urgently needed source that no thread is reading.
  /// - Complexity: O(sources)
  private func mostUrgentSource() -> SourceID? {
    reading.next { !states[Int($0.rawValue)].isBeingRead }
  }
}

/// A log source in a batch run.
///
/// `ReadAhead` may call `read` on a worker thread, but only on one thread at a time.
final class FileSource: @unchecked Sendable {
  let run: SourceProcessor
  let stream: DiscoveredStream
  private var bytes: StreamReader

  /// Creates a source for `stream`; `input` supplies standard input, including the bytes already read from it.
  init(_ stream: DiscoveredStream, _ run: SourceProcessor, input: SpooledInput?) {
    self.stream = stream
    self.run = run
    bytes = StreamReader(stream, source: run.id, input: input)
  }

  var descriptors: [Int: OpenFile] { bytes.descriptors }

  /// Reads and scans the next chunk, and finishes the source at the end of its files.
  func read(into scannedChunk: ScannedChunk) {
    unsafe run.reader.read(into: scannedChunk) { (free) -> ReadResult in
      unsafe bytes.read(into: free)
    }
    if case .end = scannedChunk.outcome { run.reader.finish(into: scannedChunk) }
    scannedChunk.fromDisk = bytes.diskBytesRead
  }
}

/// The records and pattern matches of one read, passed from `SourceReader` to `SourceProcessor`.
///
/// A chunk has one owner at a time.
final class ScannedChunk: @unchecked Sendable {
  var batch = RecordBatch()
  var found = ScannedBatch()
  /// The result of the last read that returned data or an error.
  ///
  /// Reading continues after an error.
  var outcome = ReadResult.end
  var kind = LogKind.unknown
  /// Whether this is the source's last chunk.
  var isLast = false
  /// The source's newest timestamp so far, as written; `Record.noTimestamp` if there is none.
  var newest = Record.noTimestamp
  /// The number of uncompressed bytes read from the source so far.
  var bytes: Int64 = 0
  /// The number of bytes read from the source's files on disk so far; 0 for standard input.
  var fromDisk: Int64 = 0
}

/// A mutex with two condition variables.
///
/// It uses pthread because the thread sanitizer does not understand `Synchronization.Mutex`. The pthread objects are on
/// the heap because their addresses must not change.
@safe
final class Lock: @unchecked Sendable {
  enum WakeReason: Int {
    case work, ready
  }

  private let mutex = UnsafeMutablePointer<pthread_mutex_t>.allocate(capacity: 1)
  private let conditions = UnsafeMutablePointer<pthread_cond_t>.allocate(capacity: 2)

  init() {
    unsafe mutex.initialize(to: pthread_mutex_t())
    unsafe conditions.initialize(repeating: pthread_cond_t(), count: 2)
    unsafe pthread_mutex_init(mutex, nil)
    for i in 0..<2 { unsafe pthread_cond_init(conditions + i, nil) }
  }

  deinit {
    for i in 0..<2 { unsafe pthread_cond_destroy(conditions + i) }
    unsafe pthread_mutex_destroy(mutex)
    unsafe conditions.deallocate()
    unsafe mutex.deallocate()
  }

  func lock() { unsafe pthread_mutex_lock(mutex) }

  func unlock() { unsafe pthread_mutex_unlock(mutex) }

  /// Unlocks, waits for a signal for `reason`, and locks again.
  ///
  /// Wake-ups can be spurious, so the caller must recheck its condition.
  func wait(_ reason: WakeReason) { unsafe pthread_cond_wait(conditions + reason.rawValue, mutex) }

  func wake(_ reason: WakeReason) { unsafe pthread_cond_signal(conditions + reason.rawValue) }

  func wakeAll(_ reason: WakeReason) {
    unsafe pthread_cond_broadcast(conditions + reason.rawValue)
  }
}
