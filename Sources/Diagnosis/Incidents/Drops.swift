import Detectors
import Primitives

/// The instances that the fault of an incident cut off, and that the nodes dropped.
///
/// Nothing shows whether they ran, so they are no part of `Harm`. One that proves to have run gets wrong listings instead.
package struct Drops {
  /// Those that can come back when the fault ends.
  package private(set) var ongoing: [Facts.Subject] = []
  /// Those that did not come back after it.
  package private(set) var lost: [Facts.Subject] = []
  /// The services that have no healthy instance without the `ongoing` ones.
  package private(set) var emptyServices: [Facts.Subject] = []
  /// True if the nodes also dropped clients whose instances no line names.
  package private(set) var isUndercounted = false

  package var count: Int { ongoing.count + lost.count }

  init(_ findings: [Facts.Finding] = []) {
    for finding in findings.borrowed.filter({ $0.matches(.providersVanished) }) {
      let named = finding.instances.map(\.subject).filter { $0.service != nil }
      if finding.isOngoing { ongoing += named } else { lost += named }
      emptyServices += finding.emptyServices
      if finding.hasUnnamedInstances { isUndercounted = true }
    }
  }
}
