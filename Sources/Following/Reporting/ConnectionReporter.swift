import Cluster
import Console
import Input
import NacosAPI
import Outputs
import Primitives
import Remote

/// Reports lost connections of `follow` on stderr at once, and to the `--alert` receivers if they last.
struct ConnectionReporter {
  private let session: FollowSession
  private var messages = ConnectionNotices(delayMs: 0)
  /// A connection that is only interrupted comes back in less time than this.
  private var alerts = ConnectionNotices(delayMs: 60_000)

  /// The names and addresses of the nodes whose outage the last report shows, and so has its own messages.
  private var downNodes: Set<InputText> = []

  init(_ session: FollowSession) { self.session = session }

  mutating func recordOutages(in report: Facts) {
    let names = report.nodeProblems.filter {
      !$0.isOver && [.down, .majorityLost].contains($0.kind)
    }.flatMap(\.nodes)
    downNodes = Set(names + report.nodes.filter { names.contains($0.id) }.flatMap(\.addresses))
  }

  /// Reports the changes since the last call, and returns whether a connection was lost or restored.
  ///
  /// `wall` is this machine's time in ms. `report` supplies the nodes' time zone, and is called only after a change.
  mutating func update(
    disconnected: [NodeConnection], among all: [NodeConnection], wall: Int64, report: () -> Facts
  ) -> Bool {
    let printed =
      messages.changes(disconnected: disconnected, wall: wall)
      + messages.newReasons(among: disconnected)
    alerts.excuse(disconnected.filter(isExplainedByOutage), wall: wall)
    let alerted = alerts.changes(disconnected: disconnected, wall: wall)
    guard !printed.isEmpty || !alerted.isEmpty else { return false }
    let report = report()
    for change in printed {
      let title = finding(for: change, among: all, wall: wall, report).texts.title
      session.dates?.print(TimeFormatter.day(wall, of: report))
      session.processEnvironment.printMessage(title)
    }
    session.setReport(Diagnosis(report))
    for change in alerted {
      let (finding, texts) = finding(for: change, among: all, wall: wall, report)
      session.alertConnection(finding, texts)
    }
    session.setReport(nil)
    return !printed.isEmpty
  }

  /// True for the connection of a node that is down, and meanwhile for a given address, which may lead to that node.
  private func isExplainedByOutage(_ connection: NodeConnection) -> Bool {
    downNodes.contains(InputText(connection.node))
      || !downNodes.isEmpty && NacosAddress.hasScheme(connection.node)
  }

  private func finding(
    for change: ConnectionNotices.Change, among all: [NodeConnection], wall: Int64, _ report: Facts
  ) -> (finding: Facts.Finding, texts: ProblemTexts) {
    let connection = change.connection
    var finding = Facts.Finding.lostConnection(
      to: InputText(connection.node), during: Facts.Interval(from: connection.since, to: wall),
      isOver: change.isOver)
    // Outputs do not mask ids, and the node may be named after its address or host.
    if let mask = session.processEnvironment.mask {
      finding.id = finding.id.replacing(connection.node, with: mask.apply(connection.node))
    }
    var texts = ProblemTexts()
    let state: Bilingual
    if !change.isOver {
      let problem = connection.problem(in: report)
      state = connection.lacksPath ? FollowWords.awaitsPath(problem: problem) : problem
      texts.advice = [Message(FollowWords.lostAdvice(address: connection.address))]
    } else if all.contains(where: { $0.address == connection.address }) || !connection.canLeave {
      state = FollowWords.reconnected(seconds: max(1, (wall - connection.since) / 1_000))
    } else {
      state =
        NacosAddress.hasScheme(connection.address) ? FollowWords.memberLeft : FollowWords.podGone
    }
    // A mask would not recognise a part of a host name.
    let shortNames = session.processEnvironment.mask == nil ? report.registry?.shortNames : nil
    let name = shortNames?[InputText(connection.node)] ?? InputText(connection.node)
    texts.title = [name.message, state.message].joined(separator: Bilingual(": ", "："))
    texts.text = texts.title
    return (finding, texts)
  }
}

extension NodeConnection {
  /// True for a pod or a member, which can cease to exist; what the user has named is lost until it is back.
  fileprivate var canLeave: Bool {
    if NacosAddress.hasScheme(address) { return !NacosAddress.hasScheme(node) }
    return RemoteSource(address).map { $0.podListCommand == nil } ?? false
  }
}

extension Registry {
  /// A connection for each member, and a lost one for each given address that has failed.
  func connections(_ language: Language) -> [NodeConnection] {
    let sources = Set(members.map(\.address) + failures.map(\.source))
    return sources.sorted().map { source in
      let failure = failures.first { $0.source == source }
      return NodeConnection(
        node: members.first { $0.address == source }?.name ?? source,
        address: NacosAddress.hasScheme(source) ? source : "nacos://" + source,
        state: failure == nil ? .connected : .lost, since: failure?.since ?? 0,
        reason: failure.map { language.pick($0.reason) })
    }
  }
}
