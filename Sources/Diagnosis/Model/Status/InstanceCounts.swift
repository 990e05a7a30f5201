import Primitives

/// How many instances each node lists per service, and on how many the nodes disagree.
package struct InstanceCounts: Sendable {
  var services: [Service] = []

  struct Service: Sendable {
    /// The namespace, group and name, with the defaults filled in.
    var subject: Facts.Subject
    /// The instances that consumers get from each node; a node whose number is unknown is missing.
    var listed: [(node: InputText, count: Int)] = []
    /// The instances that one node has listed and another has not for longer than a change takes to spread.
    var disputed = 0
  }
}
