import Arguments
import Glibc
import Input
import Primitives
import Reports

/// Fetches remote sources in parallel, each into an anonymous temporary file.
struct RemoteFetcher {
  private let options: Options
  private let processEnvironment: ProcessEnvironment

  /// The maximum number of concurrent commands.
  private static let maxConcurrentJobs = 8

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
  private func fetch(_ given: [RemoteSource]) throws(UsageError) -> [RemoteCommand] {
    var remotes = given
    var jobs = try run(remotes.map { $0.command(minutes: minutes, mayAsk: false) })
    let refused = jobs.indices.filter { jobs[$0].failure?.hasRemoteCommand == true }
    for i in refused { remotes[i].overridesRemoteCommand = true }
    let retried = try run(refused.map { remotes[$0].command(minutes: minutes, mayAsk: false) })
    for (i, job) in zip(refused, retried) { jobs[i] = job }
    // Run interactive logins one at a time, so that their prompts do not interleave.
    for i in jobs.indices
    where processEnvironment.errIsTerminal && remotes[i].isSSH && jobs[i].last.size == 0
      && jobs[i].failure?.needsLogin == true
    {
      jobs[i] = try run([remotes[i].command(minutes: minutes, mayAsk: true)], asks: true)[0]
    }
    return jobs
  }

  /// Drops the pods of one address that run something else, such as the operator or MySQL.
  private func withoutOtherPods(_ pods: [(RemoteSource, RemoteCommand)]) -> [(
    RemoteSource, RemoteCommand
  )] {
    let all = pods.map { (pod: $0, failure: $1.failure) }
    return pods.filter { pod, job in
      guard pod.runsSomethingElse(among: all) else { return true }
      if options.verbosity != .quiet {
        processEnvironment.printMessage(
          FetchWords.otherPod(pod: pod.name, reason: job.failure?.message ?? ""))
      }
      return false
    }
  }

  /// Why a job failed; for a container that does not run, also how to get its logs.
  private func failure(of job: RemoteCommand, at remote: RemoteSource) -> String? {
    guard let reason = job.failure?.message, job.failure?.isStopped == true, !remote.isSSH else {
      return job.failure?.message
    }
    let logs = Escaping.shell("\(remote.name):\(remote.logDirectory)")
    return say(
      remote.isDocker
        ? FetchWords.stoppedContainer(reason: reason, logs: logs, name: remote.name)
        : FetchWords.stoppedPod(reason: reason, namespace: remote.scope, pod: remote.name))
  }

  private var minutes: Int64 { options.remoteMinutes(now: processEnvironment.now * 1_000) }

  /// Expands a label or `*` to the matching pods, with the reason if there are none.
  ///
  /// Other sources are returned unchanged.
  private func expand(source remote: RemoteSource) throws(UsageError) -> ([RemoteSource], String?) {
    guard let listing = remote.podListCommand else { return ([remote], nil) }
    let result = try run([listing])[0]
    let pods = remote.pods(in: result.text)
    return (pods, pods.isEmpty ? result.failure?.message ?? say(FetchWords.noPods) : nil)
  }

  private func say(_ words: Bilingual) -> String { processEnvironment.language.pick(words) }

  /// Runs commands in parallel and waits for all to finish.
  private func run(_ commands: [[String]], asks: Bool = false) throws(UsageError) -> [RemoteCommand]
  {
    var jobs: [RemoteCommand] = []
    for words in commands {
      jobs.append(try RemoteCommand(words, mayAsk: asks, options, processEnvironment))
    }
    let showsProgress = options.showsProgress && !asks && !jobs.isEmpty
    while jobs.contains(where: { !$0.isOver }) {
      for i in jobs.indices.filter({ !jobs[$0].isOver }).prefix(RemoteFetcher.maxConcurrentJobs) {
        jobs[i].poll(now: MonotonicClock.milliseconds)
      }
      let size = ProgressLine.size(jobs.reduce(0) { $0 + $1.last.size })
      let text = FetchWords.progress(size: size, done: jobs.count(where: \.isOver), all: jobs.count)
      if showsProgress { processEnvironment.progress(say(text)) }
      usleep(50_000)
    }
    if showsProgress { processEnvironment.progress(nil) }
    return jobs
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

extension Options {
  /// The maximum age of files to fetch, in minutes: enough to cover `--since`, or six hours by default.
  func remoteMinutes(now: Int64) -> Int64 {
    // The logs may be written in any zone, unless one is given for all.
    let isGiven = zones.contains { $0.node == nil }
    let east = Int64(isGiven ? zones.map(\.minutesEast).max() ?? 0 : 14 * 60) * 60_000
    let back: Int64 =
      switch since ?? until {
      case .instant(let moment): now - moment
      case .local(let written): now - written + east
      case .before(let length): length
      case .timeOfDay: 86_400_000
      case nil: 0
      }
    return max(0, back) / 60_000 + (since == nil ? 360 : 1)
  }
}
