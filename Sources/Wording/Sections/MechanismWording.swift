import Primitives

/// Words how wrong listings came about.
struct MechanismWording: SectionBuilder {
  let wording: Wording

  /// What happened to these rows of one mechanism, and then how Nacos works; nil if it is not known.
  func explanation(of harm: Harm) -> Message? {
    guard let first = harm.first else { return nil }
    let names = HarmWording(wording).names(harm.nodes, isOnEach: harm.isUniform)
    let nodes = names?.message ?? WordingMechanismCause.someNodes.message
    let text: WordingMechanismCause? =
      switch first.mechanism {
      case .oldConnection: .oldConnection(nodes: nodes)
      case .offlineNotReceived where facts.scope.writers.contains(where: \.isV1):
        .changeNotCopied(nodes: nodes)
      case .offlineNotReceived: .offlineNotReceived(nodes: nodes)
      case .removalNotReceived: .removalNotReceived(nodes: nodes)
      case .registrationNotReceived: .registrationNotReceived(nodes: nodes)
      case .cameBack: .cameBack
      case .requestFailed: .requestFailed
      case .droppedWhileAlive: drop(of: first, on: nodes)
      case .notLoaded where facts.hasNode(with: .snapshotLacksConnections):
        .notInSnapshot(nodes: nodes)
      case .notLoaded: .notLoaded(nodes: nodes)
      case .oldStore: .oldStore(nodes: nodes)
      case .deadConnection: .deadConnection
      case .copyFailed: .copyFailed
      case .registrationFailed: .registrationFailed
      case .unknown: nil
      }
    return text?.message
  }

  private func drop(of row: Facts.WrongListing, on nodes: Message) -> WordingMechanismCause {
    switch row.drop {
    case .heartbeats: .heartbeatsLost
    case .clock: .clockJumped
    case .connection: .connectionLost
    case .copy: .copyRemoved(nodes: nodes)
    case nil: .dropped(nodes: nodes)
    }
  }
}

extension Incident {
  /// The step against each mechanism of its wrong listings, the worst first.
  var preventions: [Message] {
    harm.byMechanism.compactMap { alike -> WordingAction? in
      switch alike.first?.mechanism {
      case .oldConnection: .waitForOldConnections
      case .offlineNotReceived: .confirmOffline
      case .removalNotReceived where nodeProblems.isEmpty: .confirmOffline
      case .notLoaded: .waitForLoad
      case .oldStore where mainProblem?.kind != .oldMode: .keepData
      case .droppedWhileAlive where mainProblem?.kind == .clientsCut: .alertOnConnections
      case .droppedWhileAlive where mainProblem?.kind == .down: .allAddresses
      case .droppedWhileAlive where nodeProblems.isEmpty && harm.isWidespread: .readVerifications
      case .requestFailed where !nodeProblems.isEmpty: .retryOffline
      // The finding of such a request, or the node problem, has the better step.
      case .cameBack, .requestFailed, .droppedWhileAlive, .registrationNotReceived, .deadConnection,
        .copyFailed, .registrationFailed, .removalNotReceived, .oldStore, .unknown, nil:
        nil
      }
    }.map(\.message).distinct
  }
}
