import Events
import Primitives

/// One node's lines about a gRPC provider that left in the usual way, read without a replay.
///
///     lists:   5 of 5 │ offline │ 4 of 5 │ removal │ 4 of 4
///
/// The offline and its list are optional. With no other change between these lines, the sizes alone decide, so a replay
/// would find the same. Anything else is not routine.
struct RoutineDeparture {
  /// The sizes of a pushed list, or of the last one that was folded into the base state.
  private struct Sizes: Equatable {
    var published: Int32
    var delivered: Int32

    var hiddenCount: Int32 { published - delivered }
  }

  let client: ClientID
  let removal: ServiceObservation
  /// The list that followed the removal.
  let lastList: ServiceObservation
  private(set) var wasHidden = false
  /// The list that first left the instance out, unless it was folded, with the id of its offline and the time of the list before.
  private(set) var hiding: (list: ServiceObservation, offline: Int, previousAt: Instant)?
  /// The time of the last list that can have changed the instance's visibility before its removal.
  private(set) var settledAt = Instant.distantPast

  /// Reads a view's retained `lines` about `host`; `switches` are the offlines and onlines of its service.
  init?(
    at host: NameID, _ lines: [ServiceObservation], base: borrowing ServiceView.State,
    switches: [ServiceReplay.OpenOperation], _ names: SymbolTable
  ) {
    guard let position = Self.onlyRemoval(at: host, lines, base: base, names),
      position + 1 < lines.count, let after = Self.sizes(lines[position + 1]),
      let before = Self.sizes(before: position, lines[...], base: base),
      after == Sizes(published: before.published - 1, delivered: before.published - 1)
    else { return nil }
    (client, removal, lastList) = (lines[position].client, lines[position], lines[position + 1])
    guard !lastList.isForSubscriber, lastList.at - removal.at <= Tolerance.usualSync else {
      return nil
    }
    let own = switches.filter { $0.target.host(names) == host }
    guard before.hiddenCount == 0 else {
      guard before.hiddenCount == 1, before.delivered > 0, own.count <= 1,
        findOffline(own.first, before, lines[..<position], base: base, switches: switches, names)
      else { return nil }
      return
    }
    // An empty list, or an earlier offline at the host, may have hidden the instance for a time.
    guard own.isEmpty, base.published >= 0, base.remembered[host] == nil,
      position > 0 || base.clients[client] == .shown,
      !lines[..<position].contains(where: { $0.kind == .push && $0.delivered == 0 })
    else { return nil }
    if position > 0 { settledAt = lines[position - 1].at }
  }

  /// Checks that the instance is the one that the lists of these `sizes` left out, just before its removal.
  private mutating func findOffline(
    _ offline: ServiceReplay.OpenOperation?, _ sizes: Sizes,
    _ lines: ArraySlice<ServiceObservation>,
    base: borrowing ServiceView.State, switches: [ServiceReplay.OpenOperation], _ names: SymbolTable
  ) -> Bool {
    guard offline?.hides != false else { return false }
    wasHidden = true
    let first = (lines.lastIndex { Self.sizes($0) != sizes } ?? -1) + 1
    let previous = Self.sizes(before: first, lines, base: base)
    if first == 0, previous == sizes {
      let due = offline.map { $0.to + Tolerance.usualSync } ?? .distantPast
      return base.clients[client] == .hidden && due < (lines.first ?? removal).at
    }
    guard first < lines.count, let offline, offline.target.isPublished(by: client, names),
      previous == Sizes(published: sizes.published, delivered: sizes.published),
      first > 0 || base.clients[client] == .shown
    else { return false }
    let (list, previousAt) = (lines[first], first > 0 ? lines[first - 1].at : .distantPast)
    func isDue(_ one: ServiceReplay.OpenOperation) -> Bool {
      one.hides && one.from <= list.at && list.at <= one.to + Tolerance.usualSync
    }
    (hiding, settledAt) = ((list, offline.id, previousAt), list.at)
    return !list.isForSubscriber && previousAt < offline.from && list.at <= offline.closedAt
      && isDue(offline) && switches.count(where: isDue) == 1
  }

  /// The position of the removal of the only client at `host`, if no line about the host follows it.
  private static func onlyRemoval(
    at host: NameID, _ lines: [ServiceObservation], base: borrowing ServiceView.State,
    _ names: SymbolTable
  ) -> Int? {
    var held = base.clients.keys(at: host, names)
    guard base.instances.isEmpty,
      base.removed.keys(where: { client, _ in names.ip(client) == host }).isEmpty
    else { return nil }
    var position: Int?
    for index in lines.indices where lines[index].kind != .push {
      let (kind, client) = (lines[index].kind, lines[index].client)
      guard kind == .add || kind == .remove else { return nil }
      guard names.ip(client) == host else { continue }
      guard position == nil, held.count == (kind == .add ? 0 : 1) else { return nil }
      if kind == .add {
        held.append(client)
      } else if held[0] == client {
        position = index
      } else {
        return nil
      }
    }
    return position
  }

  private static func sizes(_ line: ServiceObservation) -> Sizes? {
    line.kind == .push && line.published >= 0
      ? Sizes(published: line.published, delivered: line.delivered) : nil
  }

  /// The sizes of the list that directly precedes the line at `position`; nil if a change does.
  private static func sizes(
    before position: Int, _ lines: ArraySlice<ServiceObservation>,
    base: borrowing ServiceView.State
  ) -> Sizes? {
    guard position == 0 else { return sizes(lines[position - 1]) }
    guard base.published >= 0, base.added.isEmpty, base.removed.isEmpty,
      Int(base.published) == base.clients.count + Int(base.unloggedCount)
    else { return nil }
    return Sizes(published: base.published, delivered: base.delivered)
  }
}
