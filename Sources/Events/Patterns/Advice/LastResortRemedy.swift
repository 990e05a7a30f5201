package import Primitives

/// A step that loses data or weakens security; it follows the remedy and always carries the warning for its risk.
package struct LastResortRemedy: Equatable, Sendable {
  package enum Risk: String, CaseIterable, Sendable {
    case data, security, derby
    case raftNode = "raft-node"
    case raftAll = "raft-all"
    case raftPeers = "raft-peers"
    case raftStandalone = "raft-standalone"
  }

  package var risk: Risk
  /// The action to take for the risks `data` and `security`; for other risks, the condition under which their standard
  /// procedure applies.
  package var text: Bilingual

  package init(risk: Risk, text: Bilingual) {
    self.risk = risk
    self.text = text
  }

  package var words: Bilingual {
    let (loss, reset) = (RiskWords.raftLoss, RiskWords.raftReset)
    return switch risk {
    case .data: RiskWords.data(step: text)
    case .security: RiskWords.security(step: text)
    case .derby: RiskWords.derby(condition: text)
    case .raftNode: RiskWords.raftNode(condition: text, loss: loss, reset: reset)
    case .raftAll: RiskWords.raftAll(condition: text, loss: loss, reset: reset)
    case .raftPeers: RiskWords.raftPeers(condition: text)
    case .raftStandalone: RiskWords.raftStandalone(condition: text, loss: loss, reset: reset)
    }
  }

  mutating func code(through compiled: inout PatternTableCoder) {
    var name = risk.rawValue
    compiled.code(&name)
    risk = Risk(rawValue: name) ?? risk
    text.code(through: &compiled)
  }
}
