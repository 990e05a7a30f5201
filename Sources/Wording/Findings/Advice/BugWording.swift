import Primitives

extension NacosBug {
  var number: String { "#\(issue)" }

  /// The sentence about the part of the fault that the fix leaves, if any.
  var caveats: [Message] { remains.map { [$0.message] } ?? [] }
}

extension MemberRisk {
  /// A sentence for each bug that the advised release still has.
  var remainingBugs: [Message] {
    guard let fixedRelease else { return [] }
    return bugs.filter { $0.affects(fixedRelease) }.compactMap { bug in
      bug.upgrade(from: fixedRelease).map {
        WordingBug.fixedOnlyIn(issue: bug.number, release: $0.text).message
      }
    }
  }
}

extension [Message] {
  /// The advice with more sentences at the end of its first part, which summaries expect to begin with a step.
  func continued(by sentences: [Message]) -> Self {
    [(Array(prefix(1)) + sentences).paragraph] + dropFirst()
  }

  /// The advice with the bug that makes it necessary, if there is one.
  func naming(_ known: KnownBug?) -> Self {
    guard let known else { return self }
    return continued(by: [known.identification.message]) + known.bug.caveats
  }

  /// The advice with what its command may do wrong, if anything.
  func adding(_ caveat: OfflineRequest.Caveat?) -> Self {
    switch caveat {
    case _ where isEmpty: self
    case nil: self
    case .setsWeight(let weight): continued(by: [WordingTask.weightUnknown(weight: weight).message])
    case .notForwarded: continued(by: [WordingTask.tryEachNode.message])
    }
  }
}

extension KnownBug {
  /// Names the bug and its fix; without a version it is only possible.
  fileprivate var identification: WordingBug {
    let fixes = bug.fixes.joined(separator: ", ")
    let issue: any MessageArgument =
      fixes.isEmpty ? bug.number : WordingBug.fixedIn(issue: bug.number, releases: fixes)
    guard let version else { return .possible(issue: issue, releases: bug.releases) }
    return .known(issue: issue, version: version.text)
  }

  var sentence: Message { ([identification.message] + bug.caveats).paragraph }

  /// The advice to upgrade; nil if the release is unknown or none has the fix.
  var prevention: Message? {
    guard let release = version.flatMap(bug.upgrade) else { return nil }
    return WordingBug.upgrade(release: release.text, step: bug.workaround).message
  }
}
