package import Analysis
package import Detectors
import Primitives

/// Describes a consumer's records in `trace`.
///
/// Quoting them would not help: a list is one long line of JSON, and the address of a failed call is in its stack trace.
package enum ConsumerTraceText {
  /// The description of a list change or failed call; nil for other events.
  package static func of(_ event: Event, _ names: SymbolTable) -> Report.Text? {
    switch event.kind {
    case .consumerAdded, .consumerChanged, .consumerDropped:
      let listed: WordingConsumer = event.kind == .consumerAdded ? .addedInstance : .usableInstance
      let present = event.isListedHealthy ? listed : .unusableInstance
      return text(
        event.kind == .consumerDropped ? .droppedInstance : present, event.instance, names)
    case .callFailed:
      let target = [event.name, event.peer].filter { !$0.isNone }.map { names.text($0) }
      guard !target.isEmpty else { return nil }
      return Localizer.both(
        WordingConsumer.call,
        ["target": "\(target.joined(separator: " "))", "failure": "\(event.callFailure.rawValue)"])
    default: return nil
    }
  }

  /// The description of one of these calls, whose instance must be known.
  package static func of(_ calls: FailedCalls, _ names: SymbolTable) -> Report.Text {
    text(calls.isInferred ? .inferredCall : .callToService, calls.instance, names)
  }

  private static func text(_ message: WordingConsumer, _ instance: InstanceID, _ names: SymbolTable)
    -> Report.Text
  {
    let (address, service) = (names.address(instance), names.service(instance))
    return Localizer.both(
      message, ["instance": "\(names.text(address))", "service": "\(names.serviceName(service))"])
  }
}
