import Cluster
import Detectors
import Events
import Input
package import Outputs
import Primitives

extension PodHistory {
  /// Finds the main error in each console, unless `plan` already has it.
  ///
  /// A console gets a run of its own: among the logs, its lines would count as signs of life of a node that is down.
  func withErrors(_ plan: RunOptions, _ patterns: ExtractionPlan) -> PodHistory {
    var history = self
    for outage in outages where !outage.console.isEmpty {
      let error = plan.pods?.errors[outage.console] ?? Self.mainError(of: outage, plan, patterns)
      history.errors.updateValue(error, forKey: outage.console)
    }
    return history
  }

  private static func mainError(
    of outage: PodOutage, _ plan: RunOptions, _ patterns: ExtractionPlan
  )
    -> Facts.Finding?
  {
    guard let file = try? TemporaryFile(in: plan.input.directories),
      (try? file.write(Array(outage.console.utf8))) != nil
    else { return nil }
    defer { withExtendedLifetime(file) {} }
    var own = RunOptions()
    (own.input.directories, own.redacts) = (plan.input.directories, plan.redacts)
    own.sources = [SourceArgument(node: outage.node, path: file.path.text)]
    var run = BatchRun(own, patterns)
    return run.run().findings.filter {
      $0.isLoggedError && $0.severity >= .notice && $0.healed != true
    }
    .max { $0.severity < $1.severity }
  }
}

extension LiveRun {
  /// Sets the statuses of the pods for the next reports.
  package mutating func updatePods(_ history: PodHistory) {
    guard history.readAt != plan.pods?.readAt || history.outages != plan.pods?.outages else {
      return
    }
    plan.pods = history.withErrors(plan, patterns)
  }
}
