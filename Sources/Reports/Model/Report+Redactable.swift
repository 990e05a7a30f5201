/// A value whose strings may come from a log, a file name or the command line, and so may need redaction.
///
/// Ids, rule names, states, hashes, offsets and timestamps are trusted and stay unchanged.
package protocol Redactable {
  /// Applies `change` to every string that may contain input text.
  /// - Complexity: O(size of the value)
  mutating func mapTexts(_ change: (String) -> String)
}

extension Redactable {
  /// A copy with `change` applied to every string that may contain input text.
  package func mappingTexts(_ change: (String) -> String) -> Self {
    var copy = self
    copy.mapTexts(change)
    return copy
  }

  /// Transforms the strings of the given members.
  ///
  /// Key paths are too slow for types that occur in large numbers.
  mutating func mapTexts<each Member: Redactable>(
    _ change: (String) -> String, of members: repeat WritableKeyPath<Self, each Member>
  ) {
    repeat self[keyPath: each members].mapTexts(change)
  }
}

extension String: Redactable {
  package mutating func mapTexts(_ change: (String) -> String) { self = change(self) }
}

extension Optional: Redactable where Wrapped: Redactable {
  package mutating func mapTexts(_ change: (String) -> String) { self?.mapTexts(change) }
}

extension Array: Redactable where Element: Redactable {
  /// Transforms each element, but shares unchanged ones with the original, since few texts contain secrets.
  package mutating func mapTexts(_ change: (String) -> String) {
    for i in indices {
      var isChanged = false
      let changed = self[i].mappingTexts { text in
        let new = change(text)
        isChanged = isChanged || new != text
        return new
      }
      if isChanged { self[i] = changed }
    }
  }
}

extension Array {
  /// Transforms the strings of the given members of each element; meant for short lists.
  mutating func mapTexts<each Member: Redactable>(
    _ change: (String) -> String, of members: repeat WritableKeyPath<Element, each Member>
  ) {
    for i in indices { repeat self[i][keyPath: each members].mapTexts(change) }
  }
}

extension Report: Redactable {
  /// Transforms all strings except those of the cited records, which are loaded later.
  package mutating func mapTexts(_ change: (String) -> String) {
    mapTexts(change, of: \.cluster, \.nodes, \.operations, \.findings, \.nodeProblems, \.members)
    mapTexts(
      change, of: \.unresolvedIssues, \.timelines, \.consumers, \.askedName, \.ownOutputs,
      \.arguments, \.status, \.instanceCounts, \.applications, \.clusters)
    starting.mapTexts(change, of: \.node)
    lastStarts = Dictionary(firstOf: lastStarts.sorted { $0.key < $1.key }.map { (change($0), $1) })
    sync.mapTexts(change, of: \.from, \.to)
    notEvaluable.mapTexts(change, of: \.node, \.reason, \.remedy)
    listCommand.contextPath.mapTexts(change)
    registry?.members.mapTexts(change, of: \.node)
    registry?.notes.mapTexts(change)
    harmless.mapTexts(change, of: \.says)
    errorDecisions.mapTexts(change, of: \.node)
    meanings.mapTexts(change, of: \.says)
    unmatched.mapTexts(change, of: \.shape)
    inputProblems.mapTexts(change, of: \.source, \.message)
    skipped.mapTexts(change, of: \.node, \.file, \.shape, \.original)
    late.mapTexts(change, of: \.node, \.file)
    unreadNodes.mapTexts(change, of: \.node, \.reason)
    known.mapTexts(change, of: \.about, \.because)
    filters.mapTexts(change, of: \.value)
    sources.mapTexts(change, of: \.node, \.location)
  }
}

extension Report.Text: Redactable {
  package mutating func mapTexts(_ change: (String) -> String) {
    en.mapTexts(change)
    zh.mapTexts(change)
  }
}

extension Report.Node: Redactable {
  package mutating func mapTexts(_ change: (String) -> String) {
    mapTexts(change, of: \.id, \.addresses, \.formerVersions)
    version = version.map { (change($0.value), change($0.basis)) }
    clock?.reference.mapTexts(change)
  }
}

extension Report.Subject: Redactable {
  package mutating func mapTexts(_ change: (String) -> String) {
    namespace.mapTexts(change)
    group.mapTexts(change)
    service.mapTexts(change)
    cluster.mapTexts(change)
    ip.mapTexts(change)
    client.mapTexts(change)
  }
}

extension Report.Cause: Redactable {
  package mutating func mapTexts(_ change: (String) -> String) { because.mapTexts(change) }
}

extension Report.Operation: Redactable {
  package mutating func mapTexts(_ change: (String) -> String) {
    subject.mapTexts(change)
    requestedAt?.node.mapTexts(change)
    executedAt?.node.mapTexts(change)
    by = by.map { (change($0.address), change($0.agent)) }
    for i in effects.indices {
      effects[i].node.mapTexts(change)
    }
    differential.mapTexts(change)
    for i in candidates.indices { candidates[i].subject.mapTexts(change) }
  }
}

extension Report.Finding: Redactable {
  package mutating func mapTexts(_ change: (String) -> String) {
    subject.mapTexts(change)
    nodes.operated.mapTexts(change)
    nodes.executed.mapTexts(change)
    nodes.owner.mapTexts(change)
    nodes.from.mapTexts(change)
    nodes.to.mapTexts(change)
    nodes.affected.mapTexts(change)
    title.mapTexts(change)
    text.mapTexts(change)
    usualCause.mapTexts(change)
    titleFields = titleFields.mapValues(change)
    advice.mapTexts(change)
    alternatives.mapTexts(change)
    lost.mapTexts(change)
    subscriber.mapTexts(change)
    command.mapTexts(change)
    calls.mapTexts(change)
  }
}

extension Report.NodeProblem: Redactable {
  package mutating func mapTexts(_ change: (String) -> String) {
    mapTexts(change, of: \.nodes, \.title, \.text, \.advice, \.command)
    mapTexts(change, of: \.groupTexts.title, \.groupTexts.advice)
    missingInstances.mapTexts(change, of: \.nodes, \.subject)
  }
}

extension Report.UnresolvedIssue: Redactable {
  package mutating func mapTexts(_ change: (String) -> String) {
    mapTexts(change, of: \.subject, \.nodes, \.text, \.advice, \.command)
  }
}

extension Report.Timeline: Redactable {
  package mutating func mapTexts(_ change: (String) -> String) {
    subject.mapTexts(change)
    for i in nodes.indices { nodes[i].node.mapTexts(change) }
    consumers.mapTexts(change)
  }
}

extension Report.Evidence: Redactable {
  package mutating func mapTexts(_ change: (String) -> String) {
    node.mapTexts(change)
    file.mapTexts(change)
    member.mapTexts(change)
    text.mapTexts(change)
  }
}
