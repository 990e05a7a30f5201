package import Events
package import Primitives

/// An index of services by name, ignoring namespace and group.
package struct ServicesByName: Sendable {
  private var services: [String: [ServiceID]] = [:]
  private var known = 0

  package init() {}

  /// Indexes the services that were added to the symbol table since the last call.
  /// - Complexity: O(new services)
  package mutating func learn(_ names: SymbolTable) {
    while known < names.serviceCount {
      known += 1
      let service = ServiceID(UInt32(known))
      services[names.serviceName(service), default: []].append(service)
    }
  }

  /// All indexed services with the same name as `service`, sorted by id.
  package func of(_ service: ServiceID, _ names: SymbolTable) -> [ServiceID] {
    service.isNone ? [] : services[names.serviceName(service)] ?? []
  }
}
