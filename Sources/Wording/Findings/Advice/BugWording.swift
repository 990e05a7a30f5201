import Primitives

extension NacosBug {
  var number: String { "#\(issue)" }

  /// The sentence about the part of the fault that the fix leaves, if any.
  var caveats: [Message] { remains.map { [$0.message] } ?? [] }
}

extension ServerVersion {
  /// A sentence for each thing that stops working with an upgrade to this release.
  fileprivate func warnings(forUpgradeFrom old: ServerVersion) -> [Message] {
    let all: [(VersionFact, WordingBug)] = [
      (.legacyAPIsGone, .losesOldClients), (.loginRequired, .needsLogins),
      (.newRuntime, .needsNewRuntime),
    ]
    return all.filter { has($0.0) && !old.has($0.0) }.map(\.1.message)
  }
}

extension MemberRisk {
  /// Warns of what stops working after the advised upgrade, and of the bugs that it does not fix.
  var caveats: [Message] {
    guard let fixedRelease, let version = ServerVersion(detail) else { return [] }
    return fixedRelease.warnings(forUpgradeFrom: version)
      + bugs.filter { $0.affects(fixedRelease) }.compactMap { bug in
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
    guard let version, let release = bug.upgrade(from: version) else { return nil }
    let advice = WordingBug.upgrade(release: release.text, step: bug.workaround).message
    return ([advice] + release.warnings(forUpgradeFrom: version)).paragraph
  }
}
