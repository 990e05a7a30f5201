import Arguments
import Foundation
import Input
import Outputs
import Remote

@testable import Console
@testable import nacoscope

/// The program's engine, which analyses a fixture only once for all commands that merely present it differently.
final class FixtureEngine: PipelineEngine {
  override func analyze(
    _ options: Options, _ processEnvironment: ProcessEnvironment
  ) throws(UsageError) -> Facts {
    func analyze() throws(UsageError) -> Facts { try super.analyze(options, processEnvironment) }
    // Every option that can change the content of a report is in `rerunArguments`.
    guard options.rerunArguments.isEmpty,
      options.sources.allSatisfy({ $0.location.hasPrefix(Fixture.root.path + "/") })
    else { return try analyze() }
    let listsAllCauses = options.outputs.contains { $0.kind == .reportData }
    let countsInstances = options.outputs.contains { $0.format == .metrics }
    let parts = [listsAllCauses, countsInstances, options.question != nil]
    let key = "\(options.sources.map(\.typed)) \(options.status?.query as Any) \(parts)"
    return try FixtureReports.report(key, analyze: analyze)
  }
}
