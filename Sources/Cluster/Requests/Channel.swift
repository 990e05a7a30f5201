import Primitives

/// A Raft group of the naming service, by its name in the logs.
package enum RaftGroup: String, CaseIterable, Sendable {
  /// From 2.0 on: the offline state, weight and metadata that an operator sets.
  case instanceMetadata = "naming_instance_metadata"
  /// From 2.0 on: which persistent instances exist.
  case persistentInstances = "naming_persistent_service_v2"
  /// The only group of 1.4: persistent instances with all their values.
  case persistentData = "naming_persistent_service"
}

/// The way in which a change to an instance reaches the other nodes (docs/contributing/nacos.md, Storage).
package enum Channel: Hashable, Sendable {
  case distro
  case raft(RaftGroup)

  /// The channel of a change of this kind.
  ///
  /// An unidentified write is taken for an offline or online.
  package init(_ kind: Operation.Kind, isPersistent: Bool, isV1: Bool) {
    switch kind {
    case _ where isV1: self = isPersistent ? .raft(.persistentData) : .distro
    case .offline, .online, .update, .write: self = .raft(.instanceMetadata)
    case .register, .deregister, .delete, .beatStop, .expire:
      self = isPersistent ? .raft(.persistentInstances) : .distro
    }
  }

  /// Nil for Distro.
  package var group: RaftGroup? { if case .raft(let group) = self { group } else { nil } }
}
