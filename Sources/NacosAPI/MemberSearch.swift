import Console
import Detectors
import Outputs
import Primitives

/// Finds the members of a cluster at the start of each full read; nothing blocks.
///
/// A node's list is only its own `cluster.conf`, so every member is asked for its list, and the union counts. A load
/// balancer reaches any node, so nothing else is asked through a given address. With `nacos+k8s://` every matching pod
/// counts as given, so that a node which the others do not list is found too.
final class MemberSearch {
  private enum Step {
    case pods, entries, singleServer, members, ownAddresses, formerMembers, done
  }

  /// The reasons why members and given addresses did not answer.
  private(set) var failures: [String: (reason: Bilingual, cause: NodeReader.Cause)] = [:]
  /// Why the members found may not be all.
  private(set) var doubt: Bilingual?

  private let settings: APISettings
  private let login: APILogin
  private let proxy: PodProxy?
  /// The given addresses, or one for each pod that they match.
  private var entries: [NacosAddress]
  /// The hosts of the entries at whose port nothing listens.
  private var closedEntries: Set<String> = []
  private var nodes: [String: APINode] = [:]
  /// The other addresses of nodes that are listed under two.
  private var aliases: [String: String] = [:]
  /// The only member, if it is asked through the given address: its own is often that of a container.
  private var single: (address: String, host: String, isStandalone: Bool)?
  /// The addresses that raft groups still name and at which no member was found, with the time to ask again.
  private var retired: [String: Int64] = [:]

  private var step = Step.done
  private var readers: [NodeReader] = []
  private var earlier: [Registry.Member] = []
  private var keepsEarlier = false
  /// The answers through the given addresses, and those of each member.
  private var entryLists: [MemberListAnswer] = []
  private var lists: [String: (answer: MemberListAnswer, at: Int64)] = [:]
  private var asked: Set<String> = []
  /// The given addresses that a check reads like members.
  private var unknownEntries: [String] = []
  private var unlisted: Set<String> = []

  private static let maxMembers = 64
  /// How long an address at which no member was found is left alone, in ms.
  private static let retiredMs: Int64 = 300_000

  var descriptors: [Int32] { readers.compactMap(\.descriptor) }

  init(_ settings: APISettings, login: APILogin, proxy: PodProxy?) {
    (self.settings, self.login, self.proxy, entries) = (settings, login, proxy, settings.entries)
  }

  /// Starts a search; the `earlier` members are asked if they are kept, or if no given address answers.
  func begin(after earlier: [Registry.Member], keeping keepsEarlier: Bool) {
    (self.earlier, self.keepsEarlier, step) = (earlier, keepsEarlier, .pods)
    (failures, doubt, entryLists, lists, asked, unlisted) = ([:], nil, [], [:], [], [])
    unknownEntries = []
    proxy?.beginLookup()
  }

  /// Advances the search, and returns true once it is complete.
  func poll() -> Bool {
    while step != .done {
      for reader in readers { reader.poll() }
      guard readers.allSatisfy(\.isDone) else { return false }
      let finished = readers
      readers = []
      switch step {
      case .pods:
        guard proxy?.poll() ?? true else { return false }
        askEntries()
      case .entries: recordEntries(finished)
      case .singleServer: recordSingleServer(finished[0])
      case .members: recordMembers(finished)
      case .ownAddresses: recordAliases(finished)
      case .formerMembers, .done: recordFormerMembers(finished)
      }
    }
    return true
  }

  /// The node that answers for a member.
  func node(of address: String) -> APINode {
    node(at: single.flatMap { $0.address == address ? $0.host : nil } ?? address)
  }

  /// The members that were found, with their views.
  var members: [Registry.Member] {
    addresses.union(unlisted).sorted().map { address in
      var member = Registry.Member(address: address, version: node(of: address).version)
      member.facts.isUnlisted = unlisted.contains(address)
      guard let (raw, at) = lists[address] else { return member }
      let list = renamed(raw)
      member.facts.view = list.view(of: address)
      member.facts.view?.version = member.version
      member.facts.changedAt = list.ageOfOwnEntry(address).map { at - $0 }
      return member
    }
  }

  /// Whether a member that answered calls this one DOWN.
  func isCalledDown(_ address: String) -> Bool {
    allLists.contains { $0.entries.contains { $0.view.address == address && $0.state == .down } }
  }

  // MARK: steps

  private func askEntries() {
    if let proxy {
      entries = proxy.pods.pods.map(\.entry).filter {
        !proxy.pods.isPod(of: $0, among: settings.excludedMembers)
      }
      failures = proxy.failures.mapValues { ($0, .other) }
      if entries.count > Self.maxMembers {
        entries = []
        failures[settings.entries[0].typed] = (
          ProxyWords.tooManyPods(count: Self.maxMembers), .other
        )
      } else if entries.isEmpty, failures.isEmpty {
        failures[settings.entries[0].typed] = (ProxyWords.noRunningPod, .other)
      }
      if !entries.contains(where: { $0.host == single?.host }) { single = nil }
    }
    step = .entries
    readers = entries.map { NodeReader(node(at: $0.host), asking: [.members]) }
  }

  private func recordEntries(_ finished: [NodeReader]) {
    closedEntries = Set(finished.filter(\.isPortClosed).map(\.node.host))
    for (entry, reader) in zip(entries, finished) {
      if let failure = reader.failure {
        // An account that may not read the members is enough if the user has named them.
        if failure.cause != .denied || settings.members.isEmpty {
          failures[entry.typed] = failure
        } else if keepsEarlier, proxy == nil {
          // Nothing shows whether it is a load balancer or a further member.
          unknownEntries.append(entry.host)
        }
      }
      guard let list = reader.answers.memberLists.first else { continue }
      entryLists.append(list)
      if list.addresses.contains(entry.host) { record(list, from: reader, as: entry.host) }
    }
    guard let reader = finished.first(where: { $0.failure == nil }) else { return askMembers() }
    let listed = Set(entryLists.flatMap(\.addresses))
    if listed != [single?.address ?? ""] { single = nil }
    guard listed.count == 1, settings.members.isEmpty, single == nil else { return askMembers() }
    // Several servers behind a load balancer show themselves only in turn.
    step = .singleServer
    readers = [NodeReader(reader.node, asking: [.members, .members, .members, .members, .mode])]
  }

  private func recordSingleServer(_ reader: NodeReader) {
    entryLists += reader.answers.memberLists
    let listed = Set(entryLists.flatMap(\.addresses))
    if let failure = reader.failure {
      failures[settings.entries[0].typed] = failure
    } else if let address = listed.first, listed.count == 1 {
      single = (address, reader.node.host, reader.answers.isStandalone == true)
    }
    askMembers()
  }

  /// Asks the members that have not been asked, and goes on once there are none.
  private func askMembers() {
    if let single, let list = entryLists.first, asked.insert(single.address).inserted {
      lists[single.address] = (list, WallClock.milliseconds)
    }
    let members = addresses
    proxy?.pods.members = members
    for view in allLists.flatMap(\.entries).map(\.view) where members.contains(view.address) {
      // Peers report the old version for a while after an upgrade.
      let own = lists[view.address]?.answer.view(of: view.address).version
      if let version = own ?? view.version { node(of: view.address).version = version }
    }
    guard addresses.count <= Self.maxMembers else { return finish() }
    let open = addresses.subtracting(asked)
    guard open.isEmpty else {
      step = .members
      asked.formUnion(open)
      for address in open {
        if let entry = entries.first(where: { $0.host == node(of: address).host }),
          let failure = failures.removeValue(forKey: entry.typed)
        {
          failures[address] = failure
        } else {
          readers.append(NodeReader(node(of: address), asking: [.members]))
        }
      }
      return
    }
    step = .ownAddresses
    let isAgreed = Set(lists.values.map { renamed($0.answer).addresses }).count < 2
    guard !isAgreed || addresses.contains(where: { failures[$0] != nil }) else { return }
    readers = lists.keys.map { NodeReader(node(of: $0), asking: [.ownAddress]) }
  }

  private func recordMembers(_ finished: [NodeReader]) {
    for reader in finished {
      let host = reader.node.host
      let address = single.flatMap { $0.host == host ? $0.address : nil } ?? host
      if let list = reader.answers.memberLists.first {
        record(list, from: reader, as: address)
      } else if reader.failure?.cause != .denied || settings.members.isEmpty {
        failures[address] = reader.failure
      }
    }
    askMembers()
  }

  /// Keeps one address of each node that has two: the one that answers and that more lists have.
  private func recordAliases(_ finished: [NodeReader]) {
    func listCount(_ address: String) -> Int {
      lists.values.count { $0.answer.addresses.contains(address) }
    }
    for reader in finished where single == nil {
      let host = reader.node.host
      guard let own = reader.answers.ownAddress, own != host, aliases[own] == nil else { continue }
      if lists[own] != nil, listCount(own) > listCount(host) {
        aliases[host] = own
      } else {
        aliases[own] = host
      }
    }
    for alias in aliases.keys { (lists[alias], failures[alias]) = (nil, nil) }
    // A node that was removed from cluster.conf keeps running, and only old lists of raft groups name it. Its address
    // may also belong to a stranger by now, so it gets no login.
    let named = Set(allLists.flatMap(\.raftMembers))
    retired = retired.filter { named.contains($0.key) && $0.value > MonotonicClock.milliseconds }
    let former =
      single != nil ? [] : named.subtracting(addresses).subtracting(settings.excludedMembers)
    step = .formerMembers
    readers = former.subtracting(retired.keys).sorted().prefix(Self.maxMembers).map { address in
      let anonymous = APILogin(for: settings.entries[0]) { _ in nil }
      nodes[address] = APINode(address, like: settings.entries[0], login: anonymous, proxy: proxy)
      return NodeReader(node(at: address), asking: [.mode, .members])
    }
  }

  private func recordFormerMembers(_ finished: [NodeReader]) {
    let members = addresses
    for reader in finished {
      let address = reader.node.host
      if let list = reader.answers.memberLists.first, !list.addresses.isDisjoint(with: members) {
        unlisted.insert(address)
        record(list, from: reader, as: address)
      } else if reader.failure?.cause == .denied, reader.answers.isStandalone == false {
        unlisted.insert(address)
        failures[address] = (APIWords.unlistedMember(address: address), .other)
      } else if keepsEarlier, earlier.contains(where: { $0.address == address }),
        let failure = reader.failure
      {
        unlisted.insert(address)
        failures[address] = failure
      } else {
        retired[address] = MonotonicClock.milliseconds + Self.retiredMs
      }
    }
    finish()
  }

  /// Reports the matching pods that were not read as members, except those that run something else, such as MySQL.
  private func accountForPods(_ pods: MemberPods) {
    let members = addresses.union(unlisted)
    guard !members.isEmpty else { return }
    let hosts = members.map { node(of: $0).host }
    for entry in entries {
      if pods.isPod(of: entry, among: hosts) {
        failures[entry.typed] = nil
      } else if closedEntries.contains(entry.host), !pods.isNamedLikeMember(entry) {
        failures[entry.typed] = nil
        entries.removeAll { $0.host == entry.host }
      } else if failures[entry.typed] == nil {
        failures[entry.typed] = (ProxyWords.noMember, .other)
      }
    }
  }

  /// Keeps the first failure of the pods of each given address; under its own, a deleted pod would seem to recover.
  private func moveFailuresToOrigins(_ pods: MemberPods) {
    for pod in pods.pods.reversed() where pod.entry.typed != pod.entry.origin {
      guard let (reason, cause) = failures.removeValue(forKey: pod.entry.typed) else { continue }
      failures[pod.entry.origin] = (ConsoleWords.at(place: pod.name, reason: reason), cause)
    }
  }

  private func finish() {
    step = .done
    if let proxy {
      accountForPods(proxy.pods)
      moveFailuresToOrigins(proxy.pods)
    }
    let all = addresses.union(unlisted)
    if all.count > Self.maxMembers {
      let reason = APIWords.tooManyMembers(count: Self.maxMembers)
      failures = [settings.entries[0].typed: (reason, .other)]
      (entryLists, lists, earlier) = ([], [:], [])
    }
    let lists = entryLists + lists.values.map(\.answer)
    // Servers in containers on different hosts can have the same address of their own.
    let hosts = Set(entries.map(\.host))
    if settings.members.isEmpty, !lists.isEmpty, lists.allSatisfy({ $0.entries.count == 1 }),
      single?.isStandalone != true || hosts.count > 1
    {
      doubt =
        max(all.count, hosts.count) > 1 ? APIWords.separateServers : APIWords.knowsOnlyItself
    }
    if !lists.isEmpty {
      aliases = aliases.filter { alias, _ in lists.contains { $0.addresses.contains(alias) } }
    }
    nodes = nodes.filter { host, _ in
      all.contains(host) || entries.contains { $0.host == host }
    }
  }

  // MARK: state

  private var allLists: [MemberListAnswer] {
    (entryLists + lists.filter { !unlisted.contains($0.key) }.values.map(\.answer)).map(renamed)
  }

  /// The members that a list or the user names.
  private var addresses: Set<String> {
    let kept = keepsEarlier || entryLists.isEmpty ? earlier.filter { !$0.facts.isUnlisted } : []
    let named = settings.members + unknownEntries + kept.map(\.address)
    return Set(allLists.flatMap(\.addresses) + named.map { aliases[$0] ?? $0 })
      .subtracting(settings.excludedMembers)
  }

  private func renamed(_ list: MemberListAnswer) -> MemberListAnswer {
    list.renamed(aliases, without: settings.excludedMembers)
  }

  private func record(_ list: MemberListAnswer, from reader: NodeReader, as address: String) {
    asked.insert(address)
    lists[address] = (list, reader.answeredAt)
    if let version = list.view(of: address).version { reader.node.version = version }
  }

  private func node(at host: String) -> APINode {
    // A former member that is listed again gets the login again.
    if let node = nodes[host],
      node.login === login || step == .formerMembers || unlisted.contains(host)
    {
      return node
    }
    let node = APINode(host, like: settings.entries[0], login: login, proxy: proxy)
    node.api = entries.lazy.compactMap { self.nodes[$0.host]?.api }.first ?? node.api
    nodes[host] = node
    return node
  }
}
