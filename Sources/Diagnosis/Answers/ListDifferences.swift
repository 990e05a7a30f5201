package import Cluster
package import Detectors
import Primitives

/// Tracks the instances about which the members answer differently.
package struct ListDifferences: Sendable {
  package struct Instance: Hashable, Sendable {
    package var service: Registry.Service
    package var address: Registry.Address

    package init(service: Registry.Service, address: Registry.Address) {
      self.service = service
      self.address = address
    }

    package var subject: Facts.Subject { service.subject(at: address) }
  }

  /// How the members differ about one instance.
  package struct Split: Hashable, Sendable {
    /// The way in which the `affected` members differ from the `others`.
    package enum Kind: String, Sendable {
      /// They list an instance that the majority does not have.
      case extra
      /// They do not list an instance that the majority lists.
      case missing
      /// They list an instance that is offline elsewhere.
      case offline
      /// They list it with another health or weight.
      case attributes
    }

    package var kind: Kind
    package var affected: [String]
    package var others: [String]

    package init(kind: Kind, affected: [String], others: [String]) {
      self.kind = kind
      self.affected = affected
      self.others = others
    }
  }

  package struct Difference: Hashable, Sendable {
    package var instance: Instance
    package var split: Split
    /// The end of the read that first showed it.
    package var began: Int64
    package var ended: Int64?
    package var isLasting = false

    package init(instance: Instance, split: Split, began: Int64, isLasting: Bool = false) {
      self.instance = instance
      self.split = split
      self.began = began
      self.isLasting = isLasting
    }

    /// Critical unless consumers of all members get the instance.
    package var severity: Severity { split.kind == .attributes ? .warning : .critical }
    package var verdict: Certainty { .proved }
  }

  package var open: [Instance: Difference] = [:]
  /// The lasting differences that are over, the latest first.
  package var ended: [Difference] = []

  /// The maximum number of differences of each state that become findings.
  package static let maxCount = 1_000

  package var services: Set<Registry.Service> { Set(open.keys.map(\.service)) }
  /// The open differences that count, the oldest first.
  package var lasting: [Difference] { Self.oldestFirst(open.values.filter(\.isLasting)) }
  var unconfirmed: [Difference] { open.values.filter { !$0.isLasting } }
  var lastingSplits: [Split] { open.values.filter(\.isLasting).map(\.split) }

  package mutating func update(
    _ members: [Registry.Member], services: Set<Registry.Service>, during read: ClosedRange<Int64>,
    lastingMs: (Split) -> Int64
  ) {
    let answering = members.filter(\.isAnswering)
    var splits: [Instance: Split] = [:]
    for service in services {
      let lists = answering.map { $0.list(of: service) }
      for address in Set(lists.flatMap(\.keys)) {
        splits[Instance(service: service, address: address)] = Split(
          lists.map { $0[address] ?? .absent }, of: answering)
      }
    }
    let silent = Set(members.filter { !$0.isAnswering }.map(\.address))
    var over: [Difference] = []
    for var difference in open.values {
      let instance = difference.instance
      guard services.contains(instance.service), splits[instance] == nil else { continue }
      if difference.isLasting, answering.isEmpty || difference.split.isHidden(by: silent) {
        continue
      }
      open[instance] = nil
      difference.ended = max(difference.began, read.lowerBound)
      if difference.isLasting { over.append(difference) }
    }
    ended = (Self.oldestFirst(over) + ended).prefix(Self.maxCount).filter {
      read.lowerBound - ($0.ended ?? 0) < CivilCalendar.day
    }
    for (instance, split) in splits {
      var difference = Difference(instance: instance, split: split, began: read.upperBound)
      // Another split is the next change under way, such as a deregistration after a registration.
      if let known = open[instance], known.isLasting || known.split == split { difference = known }
      difference.split = split
      if max(0, read.lowerBound - difference.began) >= lastingMs(split) {
        difference.isLasting = true
      }
      open[instance] = difference
    }
  }

  private static func oldestFirst(_ all: [Difference]) -> [Difference] {
    all.sorted(on: \.instance.subject.order, by: <).sorted(on: \.began, by: <)
  }
}

extension ListDifferences.Split {
  /// The remaining members also agree if those who differ stop answering.
  fileprivate func isHidden(by silent: Set<String>) -> Bool {
    affected.contains(where: silent.contains) || others.allSatisfy(silent.contains)
  }

  /// Compares the listing of each member; nil if consumers get the same from all.
  fileprivate init?(_ listings: [Registry.Listing], of members: [Registry.Member]) {
    func isSame(_ a: Registry.Listing, _ b: Registry.Listing) -> Bool {
      guard a.state.isListed == true else { return b.state.isListed == false }
      return a.state == b.state && a.weight == b.weight
    }
    guard let first = listings.first, !listings.allSatisfy({ isSame(first, $0) }) else {
      return nil
    }
    let listedCount = listings.count { $0.state.isListed == true }
    let isAffected: [Bool]
    if listedCount == listings.count {
      let counts = listings.map { listing in listings.count { isSame(listing, $0) } }
      let usual = zip(listings, counts).max { $0.1 < $1.1 }?.0 ?? first
      kind = .attributes
      isAffected = listings.map { !isSame(usual, $0) }
    } else if listings.allSatisfy({ $0.state != .gone }) {
      kind = .offline
      isAffected = listings.map { $0.state.isListed == true }
    } else {
      let isMajority = 2 * listedCount > listings.count
      kind = isMajority ? .missing : .extra
      isAffected = listings.map { $0.state.isListed == !isMajority }
    }
    affected = zip(members, isAffected).filter(\.1).map(\.0.address)
    others = zip(members, isAffected).filter { !$0.1 }.map(\.0.address)
  }
}
