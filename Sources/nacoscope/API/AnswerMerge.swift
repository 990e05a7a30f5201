import Pipeline
import Primitives
import Outputs

/// Merges the answers of the members into the reports of a run.
struct AnswerMerge {
  let monitor: RegistryMonitor
  private let query: StatusQuery?
  private let withFindings: Bool

  /// Changes `plan` so that its reports can take the answers; nil without a `nacos://` source.
  init?(
    _ plan: inout RunOptions, _ options: Options, _ processEnvironment: ProcessEnvironment,
    state: [UInt8]? = nil
  ) {
    guard let monitor = RegistryMonitor(options, processEnvironment, state: state) else {
      return nil
    }
    (self.monitor, query, withFindings) = (monitor, plan.status, plan.reportsDifferences)
    (plan.status, plan.asksNodes) = (query?.widened, true)
  }

  func applied(to logged: Facts) -> Facts {
    var report = logged.applying(monitor.registry, withFindings: withFindings)
    report.context = report.context ?? monitor.context.map { InputText($0) }
    report.status = query.flatMap { report.status?.selecting($0) }
    return report
  }
}
