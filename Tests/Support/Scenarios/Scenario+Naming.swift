package import Events
import Primitives

extension Scenario {
  // MARK: 2.x and 3.x

  /// Adds a `Client connection … connect` line.
  package mutating func connect(_ node: Int, _ client: String, at seconds: Double) {
    add(node, .clientConnect, .namingServer, at: seconds) { $0.client = $1.client(client) }
  }

  /// Adds a `Client connection … disconnect` line.
  package mutating func disconnect(_ node: Int, _ client: String, at seconds: Double) {
    add(node, .clientDisconnect, .namingServer, at: seconds) { $0.client = $1.client(client) }
  }

  /// Adds a `[Client-Add] Received distro client sync data` line.
  package mutating func synced(_ node: Int, _ client: String, at seconds: Double) {
    add(node, .clientAdd, .namingDistro, at: seconds) { $0.client = $1.client(client) }
  }

  /// Adds a `Client change for service` line.
  package mutating func change(
    _ node: Int, _ service: String, _ client: String, at seconds: Double
  ) {
    let id = self.service(service)
    add(node, .clientChange, .namingServer, at: seconds) {
      $0.service = id
      $0.client = $1.client(client)
    }
  }

  /// Adds a `Client remove for service` line.
  package mutating func remove(
    _ node: Int, _ service: String, _ client: String, at seconds: Double
  ) {
    let id = self.service(service)
    add(node, .clientRemove, .namingServer, at: seconds) {
      $0.service = id
      $0.client = $1.client(client)
    }
  }

  /// Adds a list with `shown` of `published` instances, rebuilt at `seconds` and pushed 20 ms later.
  ///
  /// `published` is nil for versions that do not log it.
  package mutating func push(
    _ node: Int, _ service: String, _ shown: Int32, of published: Int32?, at seconds: Double
  ) {
    let id = self.service(service)
    add(node, .push, .namingPush, at: seconds + 0.02) { event, names in
      event.service = id
      event.a = 20
      event.b = 560
      event.c = shown
      event.d = published ?? -1
    }
  }

  /// Adds the same pushed list on every node.
  package mutating func pushAll(
    _ service: String, _ shown: Int32, of published: Int32?, at seconds: Double
  ) {
    for node in 1...nodeCount { push(node, service, shown, of: published, at: seconds) }
  }

  /// A client publishes a service: on `owner` at once, on the others 1.1 s later, each with a list 0.55 s after that.
  package mutating func publish(
    _ service: String, _ client: String, owner: Int, at seconds: Double, list: Int32 = 1
  ) {
    for node in 1...nodeCount {
      let at = seconds + (node == owner ? 0 : 1.1)
      if node == owner { connect(node, client, at: at) } else { synced(node, client, at: at) }
      change(node, service, client, at: at + 0.001)
      push(node, service, list, of: list, at: at + 0.55)
    }
  }

  /// A client stops publishing: on `owner` at once, on the others 1.1 s later, each with a list 0.55 s after that.
  package mutating func withdraw(
    _ service: String, _ client: String, owner: Int, at seconds: Double, list: Int32 = 0
  ) {
    for node in 1...nodeCount {
      let at = seconds + (node == owner ? 0 : 1.1)
      remove(node, service, client, at: at)
      push(node, service, list, of: list, at: at + 0.55)
    }
  }

  /// Adds a `remove instance from non-exist client` line.
  package mutating func removeUnknown(_ node: Int, _ client: String, at seconds: Double) {
    add(node, .removeUnknownClient, .namingServer, at: seconds) { $0.client = $1.client(client) }
  }

  /// Adds a `client … is invalid, get new client from …` line.
  package mutating func install(_ node: Int, _ client: String, from peer: Int, at seconds: Double) {
    add(node, .verifyInvalid, .namingDistro, at: seconds) {
      $0.client = $1.client(client)
      $0.peer = $1.name(Scenario.address(peer))
    }
  }

  /// Adds the `[AUTO-DELETE-IP]` line of an expired instance.
  package mutating func expire(
    _ node: Int, _ service: String, _ address: String, at seconds: Double
  ) {
    let target = instance(service, address)
    add(node, .autoDelete, .namingServer, at: seconds) {
      $0.instance = target
      $0.service = $1.service(target)
    }
  }

  /// Adds a `Remove expired metadata` line.
  package mutating func forget(
    _ node: Int, _ service: String, _ address: String, at seconds: Double
  ) {
    let target = instance(service, address)
    add(node, .metadataExpired, .namingServer, at: seconds) {
      $0.instance = target
      $0.service = $1.service(target)
    }
  }

  // MARK: 1.x

  /// Adds the change of one instance from a `datum is changed` line.
  package mutating func datum(
    _ node: Int, _ kind: EventKind, _ service: String, _ address: String, at seconds: Double
  ) {
    let target = instance(service, address)
    add(node, kind, .namingServer, at: seconds) {
      $0.instance = target
      $0.service = $1.service(target)
    }
  }

  /// Adds a datum change on `owner` at once and on the other nodes 2.1 s later.
  package mutating func datumAll(
    _ kind: EventKind, _ service: String, _ address: String, owner: Int, at seconds: Double
  ) {
    for node in 1...nodeCount {
      datum(node, kind, service, address, at: seconds + (node == owner ? 0 : 2.1))
    }
  }
}
