import Analysis
import Arguments
import Glibc
import Reports

/// Fetches remote sources in parallel, each into an anonymous temporary file.
struct RemoteFetcher {
  private let options: Options
  private let processEnvironment: ProcessEnvironment

  /// The maximum number of concurrent commands.
  private static let maxConcurrentJobs = 8
  /// How long a command may produce no output, in ms; four times as long for an interactive login.
  private static let idleTimeoutMs: Int64 = 30_000

  /// Returns the sources of a run, with each remote address replaced by its fetched copies.
  /// - Throws: `UsageError` if an address is malformed or a temporary file cannot be created.
  static func sources(
    of options: Options, _ processEnvironment: ProcessEnvironment
  ) throws(UsageError) -> [Options.Source] {
    let fetching = RemoteFetcher(options: options, processEnvironment: processEnvironment)
    var sources = options.sources.filter { !RemoteSource.isAddress($0.location) }
    var groups: [(source: Options.Source, members: Range<Int>)] = []
    var remotes: [RemoteSource] = []
    for var source in options.sources where RemoteSource.isAddress(source.location) {
      guard let remote = RemoteSource(source.location) else {
        throw UsageError(FetchWords.noAddress(address: source.location))
      }
      let (all, failure) = try fetching.expand(source: remote)
      source.failure = failure
      if all.isEmpty { sources.append(source) }
      groups.append((source, remotes.count..<remotes.count + all.count))
      remotes += all
    }
    let results = Array(zip(remotes, try fetching.fetch(remotes)))
    for (given, members) in groups {
      let nodes = fetching.withoutOtherPods(Array(results[members]))
      var source = given
      for (remote, job) in nodes {
        source.location = remote.address
        source.node = (nodes.count == 1 ? given.node : nil) ?? remote.node(among: remotes)
        source.copy = fetching.archive(in: job.file)
        source.failure = fetching.failure(of: job, at: remote)
        sources.append(source)
        source.typed = ""
      }
    }
    return sources
  }

  /// Runs the command of each source, and again where `ssh` needs another option or a login.
  private func fetch(_ given: [RemoteSource]) throws(UsageError) -> [FetchJob] {
    var remotes = given
    var jobs = try run(remotes.map { $0.command(minutes: minutes, mayAsk: false) })
    let refused = jobs.indices.filter { jobs[$0].hasRemoteCommand }
    for i in refused { remotes[i].overridesRemoteCommand = true }
    let retried = try run(refused.map { remotes[$0].command(minutes: minutes, mayAsk: false) })
    for (i, job) in zip(refused, retried) { jobs[i] = job }
    // Run interactive logins one at a time, so that their prompts do not interleave.
    for i in jobs.indices
    where processEnvironment.errIsTerminal && remotes[i].isSSH && jobs[i].needsLogin {
      jobs[i] = try run([remotes[i].command(minutes: minutes, mayAsk: true)], asks: true)[0]
    }
    return jobs
  }

  /// Drops the pods of one address that run something else, such as the operator or MySQL.
  ///
  /// A pod always counts as a node if its name differs only in digits from that of a pod with logs.
  private func withoutOtherPods(_ pods: [(RemoteSource, FetchJob)]) -> [(RemoteSource, FetchJob)] {
    func stem(_ pod: RemoteSource) -> String { pod.name.filter { !$0.isNumber } }
    let servers = Set(pods.filter { !$0.1.lacksInstallation }.map { stem($0.0) })
    return pods.filter { pod, job in
      if servers.isEmpty || servers.contains(stem(pod)) { return true }
      if options.verbosity != .quiet {
        processEnvironment.printMessage(
          FetchWords.otherPod(pod: pod.name, reason: job.failure ?? ""))
      }
      return false
    }
  }

  /// Why a job failed; for a container that does not run, also how to get its logs.
  private func failure(of job: FetchJob, at remote: RemoteSource) -> String? {
    guard let reason = job.failure, job.isStopped, !remote.isSSH else { return job.failure }
    let logs = Escaping.shell("\(remote.name):\(remote.logDirectory)")
    return say(
      remote.isDocker
        ? FetchWords.stoppedContainer(reason: reason, logs: logs, name: remote.name)
        : FetchWords.stoppedPod(reason: reason, namespace: remote.scope, pod: remote.name))
  }

  /// The maximum age of files to fetch, in minutes: enough to cover `--since`, or six hours by default.
  private var minutes: Int64 {
    let now = processEnvironment.now * 1_000
    // The logs may be written in any zone, unless one is given for all.
    let isGiven = options.zones.contains { $0.node == nil }
    let east = Int64(isGiven ? options.zones.map(\.minutesEast).max() ?? 0 : 14 * 60) * 60_000
    let back: Int64 =
      switch options.since ?? options.until {
      case .instant(let moment): now - moment
      case .local(let written): now - written + east
      case .before(let length): length
      case .timeOfDay: 86_400_000
      case nil: 0
      }
    return max(0, back) / 60_000 + (options.since == nil ? 360 : 1)
  }

  /// Expands a label or `*` to the matching pods, with the reason if there are none.
  ///
  /// Other sources are returned unchanged.
  private func expand(source remote: RemoteSource) throws(UsageError) -> ([RemoteSource], String?) {
    guard let listing = remote.podListCommand else { return ([remote], nil) }
    let result = try run([listing])[0]
    let listed = SmallFile.bytes(of: result.file.path) ?? []
    let pods = remote.pods(in: String(decoding: listed, as: UTF8.self))
    return (pods, pods.isEmpty ? result.failure ?? say(FetchWords.noPods) : nil)
  }

  private func say(_ words: Bilingual) -> String { processEnvironment.language.pick(words) }

  /// A fetch command with its progress and result.
  private struct FetchJob {
    let words: [String]
    let file: TemporaryFile
    var child: ChildProcess?
    /// The time and size of the output when it last grew.
    var last = (at: Int64(0), size: Int64(0))
    var isOver = false
    var failure: String?

    /// Whether `ssh` would have asked something: a password, or whether to trust the host.
    var needsLogin: Bool { last.size == 0 && failed(with: "Permission denied (", "Host key") }
    var hasRemoteCommand: Bool { failed(with: "command-line and remote command") }

    /// Whether the container exists, but `exec` cannot enter it.
    var isStopped: Bool {
      failed(
        with: "not running", "is restarting", "is paused", "container not found", "completed pod",
        "CONTAINER_EXITED", "not created or running", "on running containers", "in a stopped")
    }

    /// Whether the container has no shell or lacks the Nacos log directory, so that it probably does not run Nacos.
    var lacksInstallation: Bool {
      failed(with: "not found in $PATH") || failed(with: "ls: ") && failed(with: "No such file")
    }

    /// Whether the error contains one of `messages`; `ssh`, `kubectl` and `docker` do not distinguish errors by exit
    /// status.
    private func failed(with messages: String...) -> Bool {
      messages.contains { failure?.contains($0) == true }
    }
  }

  /// Runs commands in parallel and waits for all to finish.
  private func run(_ commands: [[String]], asks: Bool = false) throws(UsageError) -> [FetchJob] {
    var jobs: [FetchJob] = []
    for words in commands {
      do throws(SystemError) {
        jobs.append(
          FetchJob(
            words: words, file: try TemporaryFile(in: processEnvironment.spoolLocation.directories))
        )
      } catch {
        throw UsageError(FetchWords.noPlace(reason: SystemCalls.message(error.number)))
      }
    }
    let showsProgress = options.showsProgress && !asks && !jobs.isEmpty
    while jobs.contains(where: { !$0.isOver }) {
      for i in jobs.indices.filter({ !jobs[$0].isOver }).prefix(RemoteFetcher.maxConcurrentJobs) {
        step(&jobs[i], patience: RemoteFetcher.idleTimeoutMs * (asks ? 4 : 1))
      }
      let size = ProgressLine.size(jobs.reduce(0) { $0 + $1.last.size })
      let text = FetchWords.progress(size: size, done: jobs.count(where: \.isOver), all: jobs.count)
      if showsProgress { processEnvironment.progress(say(text)) }
      usleep(50_000)
    }
    if showsProgress { processEnvironment.progress(nil) }
    return jobs
  }

  /// Starts a job's command, or checks its progress.
  private func step(_ job: inout FetchJob, patience: Int64) {
    let (now, program) = (MonotonicClock.milliseconds, job.words[0])
    func end(_ failure: String?) { (job.child, job.isOver, job.failure) = (nil, true, failure) }
    guard let child = job.child else {
      if options.verbosity == .verbose {
        processEnvironment.printMessage(job.words.map(Escaping.shell).joined(separator: " "))
      }
      job.last.at = now
      do throws(SystemError) {
        job.child = try ChildProcess(job.words, input: [], .file(job.file.number))
      } catch {
        end(say(FetchWords.notStarted(program: program, reason: SystemCalls.message(error.number))))
      }
      return
    }
    let status = child.pollStatus()
    if case let size = job.file.size, size > job.last.size { job.last = (now, size) }
    if let status {
      let plain = status == 0 ? nil : say(FetchWords.exited(program: program, status: Int(status)))
      // Docker reports on standard output that it cannot start the shell.
      let isNotStarted = [126, 127].contains(status) && job.last.size < 1_024
      let output = isNotStarted ? SmallFile.bytes(of: job.file.path) ?? [] : []
      end(
        RemoteFetcher.errorMessage(in: child.capturedOutput + output, hasFailed: status != 0)
          ?? plain)
    } else if now - job.last.at > patience {
      end(say(FetchWords.silent(program: program, seconds: patience / 1_000)))
    } else if job.last.size > processEnvironment.spoolLocation.maxBytes {
      end(
        say(FetchWords.tooLarge(size: ProgressLine.size(processEnvironment.spoolLocation.maxBytes)))
      )
    }
  }

  /// Extracts the error from a command's stderr: the lines about unreadable files, or else the last line.
  ///
  /// The status of `find` is lost. The last lines of `kubectl` and `tar` say only that something failed.
  private static func errorMessage(in answer: [UInt8], hasFailed: Bool) -> String? {
    let empty = ["command terminated", "tar: Exiting", "changed as we read"]
    let lines = String(decoding: answer, as: UTF8.self).split(whereSeparator: \.isNewline)
      .filter { !empty.contains(where: $0.contains) }
    let files = lines.filter { $0.hasPrefix("find:") || hasFailed && $0.hasPrefix("tar:") }
    let said = files.isEmpty && hasFailed ? lines.suffix(1) : files[...]
    return said.isEmpty ? nil : said.joined(separator: "; ").clipped(to: 400)
  }

  /// The archive without what a login script printed before it.
  private func archive(in file: TemporaryFile) -> TemporaryFile {
    let head = (try? SystemCalls.head(of: file.path, 64 * 1024)) ?? []
    guard let start = head.firstRange(of: [0x1F, 0x8B, 0x08])?.lowerBound, start > 0 else {
      return file
    }
    return (try? file.copy(from: Int64(start), in: processEnvironment.spoolLocation.directories))
      ?? file
  }
}
