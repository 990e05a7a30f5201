package import Arguments
package import Console
import Input
package import Outputs
import Primitives

/// Keeps local copies of the logs of all remote sources up to date.
///
/// The caller waits on `descriptors` until `nextPoll`, and then calls `poll`. Times are in ms on the monotonic clock.
package final class RemoteMirrors {
  private let settings: RemoteSettings
  private var processEnvironment: ProcessEnvironment
  private var addresses: [MirroredAddress] = []
  /// The connections that have a source, in the order of their discovery.
  private var nodes: [MirrorConnection] = []
  /// Nil without remote sources, and after `close`.
  private var directory: PrivateDirectory?
  private var mirrorCount = 0
  /// The size limit of each node's copy.
  private var maxBytes: Int64 = 2 << 30
  private var hasSynchronized = false
  /// The outages of the pods seen so far.
  package private(set) var pods: PodHistory?

  /// Prepares a mirror for each address among the sources; nothing runs before the first poll.
  /// - Throws: `UsageError` if an address is malformed or the directory cannot be created.
  package init(
    _ sources: [GivenSource], _ settings: RemoteSettings, _ processEnvironment: ProcessEnvironment
  ) throws(UsageError) {
    (self.settings, self.processEnvironment) = (settings, processEnvironment)
    for source in sources where RemoteSource.isAddress(source.location) {
      addresses.append(try MirroredAddress(source, settings, processEnvironment))
    }
    guard !addresses.isEmpty else { return }
    if let value = processEnvironment.environment("NACOSCOPE_MIRROR_MIB"), !value.isEmpty {
      guard let mebibytes = UInt32(value), mebibytes > 0 else {
        throw UsageError(FetchWords.badMirrorLimit(value: value))
      }
      maxBytes = Int64(mebibytes) << 20
    }
    do throws(SystemError) {
      directory = try PrivateDirectory(
        prefix: "nacoscope-mirror-", in: processEnvironment.spoolLocation.directories)
    } catch { throw UsageError(FetchWords.noPlace(reason: SystemCalls.message(error.number))) }
    for address in addresses where !address.isPattern { try add(address.remote, to: address) }
    admitNodes()
  }

  /// The copies, also of nodes that are not connected; new pods are appended.
  package var sources: [MirroredSource] {
    nodes.map {
      MirroredSource(
        node: $0.status.node, address: $0.remote.address, directory: $0.mirror.directory.text,
        failure: failure(of: $0.mirror), isRedundant: $0.mirror.isRedundant,
        lacksOlderLogs: $0.mirror.lacksOlderLogs)
    }
  }

  /// The state of each node, and of each pod pattern that matches nothing.
  package var connections: [NodeConnection] { addresses.flatMap(\.statuses) }
  package var descriptors: [Int32] { active.compactMap(\.descriptor) }
  package var nextPoll: Int64 { directory == nil ? .max : addresses.map(\.nextPoll).min() ?? .max }

  private var active: [MirrorConnection] { addresses.flatMap(\.connections) }

  /// Does the work that is due without waiting, and returns whether a copy has changed.
  @discardableResult package func poll(now: Int64) -> Bool {
    guard directory != nil else { return false }
    for address in addresses {
      address.pollOtherPods(now: now)
      do throws(UsageError) {
        for pod in try address.pollPods(now: now) { try add(pod, to: address) }
      } catch {
        processEnvironment.printError(error.message)
        address.recordListing(reason: say(error.message), now: now)
      }
    }
    var hasChanged = false
    for connection in addresses.filter({ !$0.awaitsContainers }).flatMap(\.connections) {
      let before = connection.mirror.statistics
      connection.poll(now: now)
      guard connection.mirror.statistics != before else { continue }
      hasChanged = true
      reportDroppedData(of: connection, since: before)
    }
    admitNodes()
    for address in addresses { address.recordOutages(in: &pods) }
    return hasChanged
  }

  /// Waits until each copy has everything written before the call, or its node has proved unreachable.
  ///
  /// The first call shows progress and lets `ssh` ask for passwords.
  /// - Returns: Whether all copies are complete.
  @discardableResult
  package func synchronize(deadline: Int64, isCancelled: () -> Bool = { false }) -> Bool {
    guard directory != nil else { return addresses.isEmpty }
    defer { hasSynchronized = true }
    for address in addresses { address.requestUpdate() }
    guard wait(until: deadline, isCancelled) else { return false }
    // Run interactive logins one at a time, so that their prompts do not interleave.
    for connection in active where !hasSynchronized && processEnvironment.errIsTerminal {
      guard connection.remote.isSSH, connection.failure?.needsLogin == true else { continue }
      connection.requestLogin()
      guard wait(until: deadline, isCancelled) else {
        if connection.isAsking { connection.disconnect() }
        return false
      }
    }
    return connections.allSatisfy { $0.state == .connected }
  }

  /// Makes later messages use the same pseudonyms for nodes as the reports.
  package func setMask(_ mask: AddressMask?) { processEnvironment.mask = mask }

  /// Records that everything on disk was read, so that dropping it at the size limit loses nothing.
  package func markRead() { for node in nodes { node.mirror.markRead() } }

  /// Ends all commands and removes the copies.
  package func close() {
    for address in addresses { address.disconnect() }
    directory = nil
  }

  private func wait(until deadline: Int64, _ isCancelled: () -> Bool) -> Bool {
    var shown: String?
    defer { if shown != nil { processEnvironment.progress(nil) } }
    while true {
      let now = MonotonicClock.milliseconds
      poll(now: now)
      guard addresses.contains(where: \.isAwaited) else { return true }
      if now >= deadline || isCancelled() { return false }
      if let text = progress, text != shown {
        processEnvironment.progress(text)
        shown = text
      }
      Sleep.milliseconds(min(nextPoll, deadline, now + 100) - now, orUntilReadable: descriptors)
    }
  }

  private var progress: String? {
    let all = active
    guard settings.showsProgress, !hasSynchronized, !all.contains(where: \.isAsking) else {
      return nil
    }
    let size = ByteCount.text(all.reduce(0) { $0 + $1.mirror.statistics.receivedBytes })
    return say(FetchWords.progress(size: size, done: all.count { !$0.isAwaited }, all: all.count))
  }

  private func add(_ remote: RemoteSource, to address: MirroredAddress) throws(UsageError) {
    guard let root = directory?.path.appending(Path("\(mirrorCount)")) else { return }
    mirrorCount += 1
    do throws(SystemError) {
      let mirror = try LogMirror(root: root, maxBytes: maxBytes)
      if let node = address.givenNode, addresses.count(where: { $0.givenNode == node }) > 1 {
        let sibling = addresses.filter { $0.givenNode == node }.flatMap(\.connections)
          .first { $0.remote.name == remote.name }
        mirror.owners = sibling?.mirror.owners ?? LogOwners()
      }
      address.add(MirrorConnection(remote, mirror, settings, processEnvironment))
    } catch { throw UsageError(FetchWords.noPlace(reason: SystemCalls.message(error.number))) }
  }

  private func admitNodes() {
    for address in addresses { nodes += address.admitNodes(among: active.map(\.remote)) }
  }

  private var overflow: Bilingual { FetchWords.mirrorOverflow(size: ByteCount.text(maxBytes)) }

  private func failure(of mirror: LogMirror) -> String? {
    var reasons = mirror.statistics.lostBytes > 0 ? [say(overflow)] : []
    reasons += mirror.problems.messages
    reasons += mirror.problems.unreadableFiles.map { say(FetchWords.unreadableFile(name: $0)) }
    return reasons.isEmpty ? nil : reasons.joined(separator: "; ").clipped(to: 400)
  }

  private func reportDroppedData(of connection: MirrorConnection, since before: MirrorStatistics) {
    let (node, after) = (connection.status.node, connection.mirror.statistics)
    if before.lostBytes == 0, after.lostBytes > 0 {
      processEnvironment.printError(ConsoleWords.at(place: node, reason: overflow))
    } else if before.droppedBytes == 0, after.droppedBytes > 0, settings.verbosity != .quiet {
      processEnvironment.printMessage(
        FetchWords.mirrorFull(node: node, size: ByteCount.text(maxBytes)))
    }
  }

  private func say(_ words: Bilingual) -> String { processEnvironment.language.pick(words) }
}
