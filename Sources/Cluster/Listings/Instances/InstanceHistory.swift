package import Events
package import Primitives

// The history answers "did this node list this instance?". A `ListingTrack` has an instance's steps on one node, each
// with a state, a certainty and a reason, and begins as unknown. `NodeListing` builds it from the node's own lines,
// forwards and backwards. `ChangeSpread` adds what requests and other nodes imply. Deliveries (`DeliveryReader`),
// failed calls (`OfferChanges`) and the record behind every other output (`InstanceRecords`) only query it.
// Rules that need only the nodes' own lines read the replays, and a routine operation needs neither
// (`RoutineDeparture`). `Providers/BeforeLogs` accounts for instances that registered before the logs begin: list sizes give
// their number, and an unnamed stand-in takes each place until a line names it. A missing push counts only on a node
// that had a subscriber. For an offline whose instance no line names, a list is behind only if another node's leaves
// out more at the same time.

/// An instance, as far as the lines identify it.
package struct InstanceKey: IntegerKey, Sendable {
  package var service: ServiceID
  /// The instance's `ip:port`, or `.none` for a gRPC client whose port no line names.
  package var address = AddressID.none
  /// `.none` if the instance is known only by its connection through a proxy, or only by the size of a list.
  package var host = NameID.none
  /// Set to tell one connection from the others of its host.
  package var client = ClientID.none

  package var bits: UInt64 { service.key(with: host) ^ client.key(with: address) &* 0x1_0001 }

  package init(_ instance: InstanceID, _ names: SymbolTable) {
    service = names.service(instance)
    address = names.address(instance)
    host = names.ip(instance)
  }

  package init(_ service: ServiceID, client: ClientID, _ names: SymbolTable) {
    self.service = service
    address = names.address(client)
    host = names.ip(client)
    if host.isNone { self.client = client }
  }

  /// The target of an operation.
  package init(_ operation: borrowing Operation, _ names: SymbolTable) {
    if operation.instance.isNone {
      self.init(operation.service, client: operation.client, names)
      if operation.via == .grpc { client = operation.client }
    } else {
      self.init(operation.instance, names)
    }
  }
}

/// Whether each node listed one instance, over time.
package struct InstanceHistory: Sendable {
  package var key: InstanceKey
  /// One track per server, in node order.
  package var tracks: [ListingTrack]
  /// The same tracks without what requests and other nodes imply.
  var ownTracks: [ListingTrack]
  /// The changes that each server's own lines show.
  package internal(set) var transitions: [[VisibilityTransition]]
  /// The ids of the writes to the instance, oldest first.
  package internal(set) var writes: [Int]
}
