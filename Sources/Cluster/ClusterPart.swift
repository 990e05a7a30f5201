import Events
import Primitives

/// A part of the state that answers from the tables of `ClusterState`.
protocol ClusterPart { var cluster: ClusterState { get } }

extension ClusterPart {
  var names: SymbolTable { cluster.names }
  var now: Instant { cluster.now }
  var servers: [NodeID] { cluster.servers }
  var nodes: NodeTable<NodeState> { cluster.nodes }
  var clocks: NodeClocks { cluster.clocks }
  var coverage: Coverage { cluster.coverage }
  var operations: OperationStore { cluster.operations }
  var observations: NodeObservations { cluster.observations }
  var registrations: RegistrationLog { cluster.registrations }
}
