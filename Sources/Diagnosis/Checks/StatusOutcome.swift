package import Primitives

/// The answer of `status`, which sets its exit status.
package enum StatusOutcome: String, Sendable {
  case yes, no, unknown
}

extension DeployCheck {
  /// The reason why the check does not pass.
  package enum Obstacle: Hashable {
    case otherState([Dissent])
    case noWeight(services: [InputText])
    case missingAnswers, noServers, membersUnknown
    case missingMembers([InputText])
    case shutDown(at: Int64)
    /// No log names the address.
    case neverNamed
    /// No member lists the address.
    case neverSeen
    case portNotLogged, otherPorts, unreadInput
    case damagedLines(places: [InputText])
    case unknownStates(names: [InputText])
    case incompleteLists(names: [InputText], until: Int64)
    /// Two connections hold the instance, and no end is known.
    case heldByTwo
    /// A restart left a second copy; `nodesDown` is empty if the logs do not show whose.
    case heldTwice(until: Int64, nodesDown: [InputText])
    case needsTimeout, startUnknown, notConfirmed
    case notSettled(heldMs: Int64)

    enum Kind {
      /// Somebody has another state: exit status 1.
      case contradiction
      /// The input does not show it: exit status 2.
      case doubt
      /// More time is needed: exit status 1, unless there is a doubt.
      case tooEarly
    }

    var kind: Kind {
      switch self {
      case .otherState, .noWeight: .contradiction
      case .heldByTwo, .heldTwice, .notSettled, .notConfirmed: .tooEarly
      default: .doubt
      }
    }
  }

  /// Nodes and consumers that each have another state in each of these services.
  package struct Dissent: Hashable {
    package let names: [InputText]
    package let services: [InputText]
  }

  package enum Caveat {
    case otherServices([InputText])
    case lastInstance(services: [InputText])
    case offlineInReply(version: InputText)
  }
}
