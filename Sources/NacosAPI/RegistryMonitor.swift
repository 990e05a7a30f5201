package import Console
package import Outputs
import Primitives
import Remote

// `nacos://` is the only source that calls the API. `RegistryMonitor` schedules the reads. `MemberSearch` takes the
// union of all member lists, and `ClusterReader` runs a `NodeReader` for each member, which asks through `curl`
// without blocking. `Registry` holds the answers, how long they have differed, and what a
// read may have missed; it is what `collect` stores. Like instance lists, the answers do not become events:
// they are `Sighting`s that are applied to the facts, and lasting differences become findings (`Diagnosis/Sightings`).
// With `nacos+k8s://`, `PodProxy` sends the same requests through a `KubectlProxy`, and `MemberPods` finds each
// member's pod.

/// Decides when the members are asked, and for what.
///
/// A live command calls `poll`, which never blocks. The others call `readOnce`.
package final class RegistryMonitor {
  /// Whether the first read is complete, and the second look at its differences too.
  package private(set) var hasSettled = false
  /// The number of completed reads.
  package private(set) var readCount = 0
  /// Supplies the namespaces that the logs name.
  package var loggedNamespaces: () -> Set<String> = { [] }

  private let reader: ClusterReader
  private let intervalMs: Int64
  private let patience: Registry.Patience
  private let follows: Bool
  private let check: (expectation: StatusExpectation, service: InputText?)?
  private let isCancelled: () -> Bool
  /// The monotonic time of the next read in ms, and its services; nil stands for all.
  private var next: (at: Int64, services: Set<Registry.Service>?) = (.min, nil)
  /// The monotonic times in ms at which the last full read began, and the last read ended.
  private var (lastFullRead, lastEnd): (Int64, Int64) = (0, 0)
  private var nextFullRead: Int64 = 0
  /// Whether the last read only looked again at a part of the full read before it.
  private var isSecondLook = false
  private var isFull = false

  package static let stateSection = "registry-differences/1"
  /// More services than this cost a node less in a full read.
  private static let maxSingleServices = 10
  /// How long a live command waits before it reports a fault of the members, which a restart also shows, in ms.
  private static let restartMs: Int64 = 30_000
  /// The time between two reads of a waiting check that has to read everything, in ms.
  private static let searchIntervalMs: Int64 = 5_000

  package var registry: Registry { reader.registry }
  package var descriptors: [Int32] { reader.descriptors }
  /// The context of `kubectl` through which the members are asked.
  var context: String? { reader.proxy?.context }
  package var isLoginImpossible: Bool { reader.login.isImpossible }
  /// Whether a read is under way, or a difference awaits its second look.
  package var isBusy: Bool { reader.isReading || !hasSettled || next.services != nil }

  /// The time in ms after which `poll` has work even if no descriptor is readable.
  package var idleMs: Int64 {
    // `kubectl` gives no descriptor to wait on.
    if reader.isReading, descriptors.isEmpty, reader.proxy != nil { return 20 }
    guard !reader.isReading else { return descriptors.isEmpty ? 1 : 1_000 }
    return max(next.at, MonotonicClock.milliseconds) - MonotonicClock.milliseconds
  }

  /// `state` is the `stateSection` of an earlier run.
  package init(_ api: APISettings, _ processEnvironment: ProcessEnvironment, state: [UInt8]? = nil)
  {
    (intervalMs, check) = (api.intervalMs, api.check)
    isCancelled = { processEnvironment.signal() != 0 }
    // Nodes apply a change up to 2 s apart. An alert waits longer than a person does, and a check fails at once.
    let toleratedMs: Int64 = api.remote.follows ? 5_000 : 3_000
    let lastingMs = check == nil ? toleratedMs : 0
    follows = check == nil && api.remote.follows && !api.endsWhenIdle
    patience = Registry.Patience(
      differenceMs: lastingMs, faultMs: follows ? Self.restartMs : lastingMs,
      healthMs: follows ? Self.restartMs : 0)
    var registry = state.flatMap { Registry(json: $0) } ?? Registry()
    registry.zoneMinutes = api.zoneMinutes
    reader = ClusterReader(
      api, continuing: registry, names: Dictionary(firstOf: api.names),
      watched: check?.expectation.address, proxy: PodProxy(api, processEnvironment), patience,
      processEnvironment.environment)
  }

  /// Starts a read if one is due, and advances it.
  package func poll() {
    if !reader.isReading, case let now = MonotonicClock.milliseconds, now >= next.at {
      isSecondLook = isFull && !isSecondLook && needsSecondLook
      isFull = next.services == nil
      if let services = next.services {
        reader.beginRead(of: services)
      } else {
        lastFullRead = now
        reader.beginFullRead(loggedNamespaces: loggedNamespaces())
      }
    }
    guard reader.poll() else { return }
    lastEnd = MonotonicClock.milliseconds
    readCount += 1
    schedule()
  }

  /// Reads the whole registry, and looks again at whatever that leaves in doubt.
  ///
  /// Does nothing if that has just happened, or if the registry is large and every member found the services asked for.
  package func readOnce() {
    while reader.isReading, step() {}
    let isSpared =
      reader.isLarge && !reader.missedService
      && registry.doubts.isEmpty
    if readCount > 0, !isSpared,
      !(isFull || isSecondLook) || MonotonicClock.milliseconds - lastEnd > 1_000
    {
      (next, hasSettled, isFull) = ((lastEnd + 1_000, nil), false, false)
    }
    finishFirstRead()
  }

  /// Blocks until `hasSettled`.
  package func finishFirstRead() { while !hasSettled, step() {} }

  /// Whether the answers alone show that waiting cannot make a check pass.
  package var isUnknownAddress: Bool {
    guard let expectation = check?.expectation, expectation.goal == .offline else { return false }
    return registry.isComplete
      && registry.services(named: check?.service, at: expectation.address).isEmpty
  }

  private func step() -> Bool {
    Sleep.milliseconds(min(idleMs, 1_000), orUntilReadable: descriptors)
    poll()
    return !isCancelled()
  }

  private var needsSecondLook: Bool {
    check == nil && (!registry.unconfirmedServices.isEmpty || awaitsMembers)
  }

  /// A live command confirms a fault of the members with its next regular reads.
  private var awaitsMembers: Bool { !follows && registry.hasUnconfirmedFault }

  /// The services of the instance that a check waits for or, while none has it, the one that the user named.
  private var inQuestion: Set<Registry.Service> {
    guard let check else { return [] }
    let found = registry.services(named: check.service, at: check.expectation.address)
    return found.isEmpty && check.service != nil
      ? registry.services(named: check.service, at: nil) : found
  }

  private func schedule() {
    // Reading takes at most a tenth of the time.
    let restMs = isFull ? 9 * reader.cost.milliseconds : 0
    if isFull { nextFullRead = max(lastFullRead + intervalMs, lastEnd + restMs) }
    if isFull, !isSecondLook, needsSecondLook {
      let services = registry.unconfirmedServices
      let isFew =
        services.count <= Self.maxSingleServices && services.allSatisfy(\.canBeAskedFor)
        && !awaitsMembers
      // The margin covers the difference between the two clocks.
      let waitMs = max(registry.confirmationMs(patience) + 20, follows && !isFew ? restMs : 0)
      next = (lastEnd + waitMs, isFew ? services : nil)
      return
    }
    hasSettled = true
    if check == nil {
      next = (max(nextFullRead, lastEnd + 500), nil)
    } else if case let services = inQuestion, !services.isEmpty,
      services.allSatisfy(\.canBeAskedFor),
      registry.isComplete, registry.doubts.isEmpty
    {
      // On average a member gets one request a second, unless the address has many services.
      let requests = isFull ? 1 : Int64(reader.cost.requests)
      next = (lastEnd + min(max(requests, 1) * 1_000, Self.searchIntervalMs), services)
    } else {
      next = (lastEnd + max(Self.searchIntervalMs, restMs), nil)
    }
  }
}
