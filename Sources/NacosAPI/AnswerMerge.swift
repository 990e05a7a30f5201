package import Console
package import Outputs
package import Pipeline
import Primitives

/// Merges the answers of the members into the reports of a run.
package struct AnswerMerge {
  package let monitor: RegistryMonitor
  private let query: StatusQuery?
  private let withFindings: Bool

  /// Changes `plan` so that its reports can take the answers; nil without a `nacos://` source.
  package init?(
    _ plan: inout RunOptions, _ api: APISettings?, _ processEnvironment: ProcessEnvironment,
    state: [UInt8]? = nil
  ) {
    guard let api else { return nil }
    monitor = RegistryMonitor(api, processEnvironment, state: state)
    (query, withFindings) = (plan.status, plan.reportsDifferences)
    (plan.status, plan.asksNodes) = (query?.widened, true)
  }

  package func applied(to logged: Facts) -> Facts {
    var report = logged.applying(monitor.registry, withFindings: withFindings)
    report.context = report.context ?? monitor.context.map { InputText($0) }
    report.status = query.flatMap { report.status?.selecting($0) }
    return report
  }
}
