package import Arguments
package import Console
import Glibc
import Input
package import Outputs
import Primitives

/// Fetches remote sources in parallel, each into an anonymous temporary file.
package struct RemoteFetcher {
  private let settings: RemoteSettings
  private let processEnvironment: ProcessEnvironment

  private typealias Fetched = (remote: RemoteSource, file: TemporaryFile, failure: RemoteFailure?)

  /// The maximum number of concurrent commands.
  private static let maxConcurrentJobs = 8

  /// Returns the sources of a run, with each remote address replaced by its fetched copies, and the outages of its pods.
  /// - Throws: `UsageError` if an address is malformed or a temporary file cannot be created.
  package static func sources(
    of givenSources: [GivenSource], _ settings: RemoteSettings,
    _ processEnvironment: ProcessEnvironment
  ) throws(UsageError) -> ([GivenSource], PodHistory?) {
    let fetching = RemoteFetcher(settings: settings, processEnvironment: processEnvironment)
    var sources = givenSources.filter { !RemoteSource.isAddress($0.location) }
    var groups: [(source: GivenSource, members: Range<Int>, lookup: PodLookup?)] = []
    var remotes: [RemoteSource] = []
    for var source in givenSources where RemoteSource.isAddress(source.location) {
      let remote = try source.remote()
      let lookup = remote.isPod ? try fetching.lookUp(remote) : nil
      let all = lookup?.pods ?? [remote]
      if all.isEmpty {
        source.failure = lookup?.failure?.message ?? fetching.say(FetchWords.noPods)
        sources.append(source)
      }
      groups.append((source, remotes.count..<remotes.count + all.count, lookup))
      remotes += all
    }
    let jobs = try fetching.fetch(&remotes)
    var pods: PodHistory?
    for (given, members, lookup) in groups {
      let results = members.map { i -> Fetched in
        (
          remotes[i], jobs[i].file,
          jobs[i].failure.map { lookup?.explained($0, at: remotes[i]) ?? $0 }
        )
      }
      let nodes = fetching.withoutOtherPods(results)
      let cut = members.filter { jobs[$0].lacksOlderLogs }.map { remotes[$0].address }
      var source = given
      for (remote, file, failure) in nodes {
        source.location = remote.address
        source.node = (nodes.count == 1 ? given.node : nil) ?? remote.node(among: remotes)
        source.lacksOlderLogs = cut.contains(remote.address)
        source.copy = fetching.archive(in: file)
        source.failure = failure.map { fetching.describe($0, at: remote) }
        lookup?.record(remote, as: source.node ?? remote.name, in: &pods)
        sources.append(source)
        source.typed = ""
      }
    }
    return (sources, pods)
  }

  /// Runs the command of each source, and again where `ssh` needs another option or a login.
  private func fetch(_ remotes: inout [RemoteSource]) throws(UsageError) -> [RemoteCommand] {
    var jobs = try run(remotes)
    for i in jobs.indices where jobs[i].failure?.lacksInstallation == true {
      if let found = try fetchFromOtherContainer(of: remotes[i]) { (remotes[i], jobs[i]) = found }
    }
    let refused = jobs.indices.filter { jobs[$0].failure?.hasRemoteCommand == true }
    for i in refused { remotes[i].overridesRemoteCommand = true }
    let retried = try run(refused.map { remotes[$0] })
    for (i, job) in zip(refused, retried) { jobs[i] = job }
    // Run interactive logins one at a time, so that their prompts do not interleave.
    for i in jobs.indices
    where processEnvironment.errIsTerminal && remotes[i].isSSH && jobs[i].last.size == 0
      && jobs[i].failure?.needsLogin == true
    {
      jobs[i] = try run([remotes[i]], asks: true)[0]
    }
    return jobs
  }

  private func fetchFromOtherContainer(of pod: RemoteSource) throws(UsageError) -> (
    RemoteSource, RemoteCommand
  )? {
    var other = pod
    while other.containers.count > 1 {
      other.containers.removeFirst()
      let job = try run([other])[0]
      if job.failure?.lacksInstallation != true { return (other, job) }
    }
    return nil
  }

  /// Drops the pods of one address that run something else, such as the operator or MySQL.
  private func withoutOtherPods(_ pods: [Fetched]) -> [Fetched] {
    let all = pods.map { (pod: $0.remote, failure: $0.failure) }
    return pods.filter { pod, _, failure in
      guard pod.runsSomethingElse(among: all) else { return true }
      if settings.verbosity != .quiet {
        processEnvironment.printMessage(
          FetchWords.otherPod(pod: pod.name, reason: failure?.message ?? ""))
      }
      return false
    }
  }

  /// Why a job failed; for a container that does not run, also how to get its logs.
  private func describe(_ failure: RemoteFailure, at remote: RemoteSource) -> String {
    let reason = failure.message
    guard failure.isStopped, !remote.isSSH else { return reason }
    let logs = Escaping.shell("\(remote.name):\(remote.logDirectory)")
    return say(
      remote.isDocker
        ? FetchWords.stoppedContainer(reason: reason, logs: logs, name: remote.name)
        : FetchWords.stoppedPod(reason: reason, namespace: remote.scope, pod: remote.name))
  }

  private func lookUp(_ remote: RemoteSource) throws(UsageError) -> PodLookup {
    let lookup = PodLookup(remote, settings, processEnvironment, readsConsoles: true)
    while !lookup.isOver {
      try lookup.poll(now: MonotonicClock.milliseconds)
      Sleep.milliseconds(10)
    }
    return lookup
  }

  private func say(_ words: Bilingual) -> String { processEnvironment.language.pick(words) }

  /// Runs the commands of the sources in parallel and waits for all to finish.
  private func run(_ remotes: [RemoteSource], asks: Bool = false) throws(UsageError)
    -> [RemoteCommand]
  {
    var jobs: [RemoteCommand] = []
    for remote in remotes {
      let words = remote.command(minutes: settings.maxAgeMinutes, mayAsk: asks)
      var job = try RemoteCommand(words, mayAsk: asks, settings, processEnvironment)
      job.holdsInput = remote.endsWithInput
      jobs.append(job)
    }
    let showsProgress = settings.showsProgress && !asks && !jobs.isEmpty
    while jobs.contains(where: { !$0.isOver }) {
      for i in jobs.indices.filter({ !jobs[$0].isOver }).prefix(RemoteFetcher.maxConcurrentJobs) {
        jobs[i].poll(now: MonotonicClock.milliseconds)
      }
      let size = ByteCount.text(jobs.reduce(0) { $0 + $1.last.size })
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
