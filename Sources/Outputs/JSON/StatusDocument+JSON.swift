import Primitives

extension StatusDocument {
  /// The status as `nacoscope.status/1`.
  package var json: [UInt8] {
    let status = wording.allFacts.status ?? ClusterStatus()
    return JSONWriter.document("nacoscope.status/1", words.redactor) { json in
      json.member("at", at: status.at)
      json.member("outcome", verdict.outcome)
      json.member("verdict", words.text(verdict.headline))
      json.member("caveats", (caveats + gapNotes).map(\.plainText))
      json.object("expectation", verdict.expectation) { json, expectation in
        json.member("state", expectation.goal)
        json.member("address", expectation.address)
        json.member("settleMs", expectation.settleMs)
        json.member("waitingFor", verdict.waitingFor)
        json.member("heldSince", at: verdict.heldSince)
        json.member("callsUntil", at: verdict.callsUntil)
      }
      if let context = wording.facts.context { json.member("context", context) }
      json.member("nodes", status.nodes)
      json.member("membersWithoutLogs", status.membersWithoutLogs)
      json.objects("members", wording.facts.members) { json, member in
        json.member(member)
        json.member("longestStallMs", wording.facts.longestRecentStallMs(of: member))
      }
      json.member("warnings", warnings.map(\.plainText))
      json.objects("instances", status.instances) { write($1, to: &$0) }
      json.member("others", status.otherCount)
      json.member("othersMissingOnOneNode", status.lackingCount)
      json.member("othersUnknown", status.unknownCount)
      json.member("commands", commands(for: status.instances))
    }
  }

  private func write(_ row: ClusterStatus.Row, to json: inout JSONWriter) {
    json.member("namespace", row.subject.namespace)
    json.member("group", row.subject.group)
    json.member("service", row.subject.service)
    json.member("address", row.subject.address)
    json.member("weight", row.weight)
    json.member("disagreement", row.hasDisagreement)
    json.object("nodes") { write(row.nodes, to: &$0) }
    json.object("consumers") { write(row.consumers, to: &$0) }
    json.object("lastChange", row.lastChange) { json, change in
      json.member("at", at: change.at)
      json.member("kind", change.kind)
      json.member("sender", change.sender)
      json.member("via", change.via)
      json.member("node", change.node)
    }
  }

  private func write(_ cells: [InputText: ClusterStatus.Cell], to json: inout JSONWriter) {
    for (name, cell) in byShownName(cells) {
      json.object(name) { json in
        json.member("state", cell.state)
        json.member("since", at: cell.since)
        json.member("inferred", cell.isInferred)
        if let node = cell.node { json.member("node", node) }
        if let reason = cell.reason { json.member("reason", words.text(reason)) }
      }
    }
  }
}
