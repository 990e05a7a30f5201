extension Truth {
  /// Repeats the edits that tools/generate/cut-fixtures made to the logs, which it does not make to `truth.jsonl`.
  ///
  /// `reregistered-after-offline` needs none: it drops the expiry of an instance that the offline already hid.
  mutating func applyEdits(of fixture: Fixture) {
    switch fixture.name {
    case "offline-one-node-behind": keepServices { $0 == "cut-0" }
    case "raft-no-leader": keepServices { _ in false }
    case "log-missing": nodesWithoutAccessLog = ["node2"]
    case "zone-mixed": zones["node3"] = "+00:00"
    case "sync-missing":
      let removal = changes.last { $0.kind == "deregister" && $0.service == "orders" }?.began ?? end
      lists.removeAll { $0.node == "node3" && $0.service == "orders" && $0.seen > removal }
    case "delete-had-no-effect", "offline-record-expired":
      // Not an edit: these two reach the end of their capture, where the recorder stops polling and ends all
      // clients. The logs show them disconnect in the last two seconds.
      clientsExitAtEnd = true
    default: break
    }
    changes.removeAll { change in change.http.map { !nodes.contains($0.node) } ?? false }
  }

  /// Requests from the console stay, because their access log lines name no service.
  private mutating func keepServices(where isKept: (String) -> Bool) {
    lists.removeAll { !isKept($0.service) }
    changes.removeAll { !isKept($0.service) && !$0.isFromConsole }
  }
}
