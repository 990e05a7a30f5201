/// The kind of program that wrote a log.
package enum WriterRole: Sendable {
  /// A Nacos node.
  case server
  /// A provider or consumer, or its Nacos client.
  case application
}
