package import Primitives

/// How many instances each node lists per service, and on how many the nodes disagree.
package struct InstanceCounts: Sendable {
  package var services: [Service] = []

  package struct Service: Sendable {
    /// The namespace, group and name, with the defaults filled in.
    package var subject: Facts.Subject
    /// The instances that consumers get from each node; a node whose number is unknown is missing.
    package var listed: [(node: InputText, count: Int)] = []
    /// The instances that one node has listed and another has not for longer than a change takes to spread.
    package var disputed = 0
  }
}
