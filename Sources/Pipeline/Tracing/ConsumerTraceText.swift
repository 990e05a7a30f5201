import Detectors
import Events
import Outputs
import Primitives

/// Describes a consumer's records in `trace`.
///
/// Quoting them would not help: a list is one long line of JSON, and the address of a failed call is in its stack trace.
enum ConsumerTraceText {
  /// The description of a list change or failed call; nil for other events.
  static func of(_ event: Event, _ names: SymbolTable) -> Message? {
    switch event.kind {
    case .consumerAdded, .consumerChanged, .consumerDropped:
      let listed =
        event.kind == .consumerAdded
        ? WordingConsumer.addedInstance : WordingConsumer.usableInstance
      let present = event.isListedHealthy ? listed : WordingConsumer.unusableInstance
      return text(
        event.kind == .consumerDropped ? WordingConsumer.droppedInstance : present, event.instance,
        names)
    case .callFailed:
      let target = [event.name, event.peer].filter { !$0.isNone }.map { names.text($0) }
      guard !target.isEmpty else { return nil }
      return WordingConsumer.call(
        failure: event.callFailure.rawValue, target: target.joined(separator: " ")
      ).message
    default: return nil
    }
  }

  /// The description of one of these calls, whose instance must be known.
  static func of(_ calls: FailedCalls, _ names: SymbolTable) -> Message {
    text(
      calls.isInferred ? WordingConsumer.inferredCall : WordingConsumer.callToService,
      calls.instance, names)
  }

  private static func text(
    _ wording: (_ instance: String, _ service: String) -> WordingConsumer, _ instance: InstanceID,
    _ names: SymbolTable
  )
    -> Message
  {
    wording(names.text(names.address(instance)), names.serviceName(names.service(instance))).message
  }
}
