import Input
import JSON
import Primitives

/// Reads the lists and the successful writes in transcripts, and describes each response that is of no use.
struct InstanceListReader {
  private(set) var lists: [InstanceList] = []
  private(set) var writes: [InstanceRequest] = []
  /// The nodes that were asked for a list, including those that gave none.
  private(set) var nodes: [InputText] = []
  /// The API that fits the logs and the requests read so far.
  private(set) var api: NodeAPI
  let naming: InstanceListNodes
  private var failures: [Failure] = []

  private typealias Failure = (node: InputText, service: Facts.Subject, problem: Facts.InputProblem)

  /// The maximum number of nodes to compare; each adds a cell to every row.
  private static let maxNodes = 64

  /// The failed requests, except those for a list that the node gave in another response.
  var problems: [Facts.InputProblem] {
    let answered = Dictionary(grouping: lists, by: \.node).mapValues { Set($0.map(\.service)) }
    return failures.filter { answered[$0.node]?.contains($0.service) != true }.map(\.problem)
  }

  init(_ transcripts: [HTTPTranscript], facts: Facts, status: ClusterStatus) {
    api = facts.api
    naming = InstanceListNodes(
      nodes: facts.nodes.filter { status.nodes.contains($0.id) },
      membersWithoutLogs: status.membersWithoutLogs, paths: transcripts.map(\.path))
    for transcript in transcripts { read(transcript) }
    resolveServices(logged: Set(status.instances.map(\.subject.listedService)))
  }

  private mutating func read(_ transcript: HTTPTranscript) {
    let requests = transcript.exchanges.map { InstanceRequest($0.command) }
    let isOfOneNode = Self.isOfOneNode(transcript, requests)
    let owner = isOfOneNode ? naming.owner(of: transcript) : nil
    let file = transcript.path.text
    let fallback = file == SpooledInput.displayName ? "" : naming.fallbackName(of: transcript.path)
    var responseCounts: [Facts.Subject?: Int] = [:]
    for (exchange, request) in zip(transcript.exchanges, requests) {
      if let request, !request.path.contains("/console/") {
        api.contextPath = InputText(request.contextPath)
        if request.path.contains("/v3/") { api.isV3 = true }
        if exchange.command.contains("accessToken".utf8) { api.needsLogin = true }
      }
      if exchange.responses.contains(where: { MemberListAnswer($0) != nil }) { continue }
      if var request, request.method != "GET" {
        request.isAnswered = !exchange.responses.isEmpty
        writes.append(request)
        continue
      }
      for index in 0..<max(1, exchange.responses.count) {
        let count = responseCounts[request?.service, default: 0] + 1
        responseCounts[request?.service] = count
        let number = isOfOneNode && !fallback.isEmpty ? "" : "#\(count)"
        let name = naming.name(ofResponse: index, in: exchange, host: request?.host, owner: owner)
        let node = InputText(name ?? fallback + number)
        if !nodes.contains(node) {
          guard nodes.count < Self.maxNodes else {
            let problem = Facts.InputProblem(InputText(file), .tooManyNodes(most: Self.maxNodes))
            return failures.append((node, Facts.Subject(), problem))
          }
          nodes.append(node)
        }
        let response = exchange.responses.dropFirst(index).first
        read(response, to: request, node: node, source: "\(file):\(exchange.line)")
      }
    }
  }

  /// True if the transcript has one response, or one for each of several services from one host.
  private static func isOfOneNode(_ transcript: HTTPTranscript, _ requests: [InstanceRequest?])
    -> Bool
  {
    let count = transcript.exchanges.reduce(0) { $0 + max(1, $1.responses.count) }
    guard count == requests.count, Set(requests.map { $0?.host }).count == 1 else { return false }
    return Set(requests.map { $0?.service }).count == count
  }

  private mutating func read(
    _ response: HTTPTranscript.Response?, to request: InstanceRequest?, node: InputText,
    source: InputText
  ) {
    // Decoding replaces invalid UTF-8, such as metadata that a console printed in GBK.
    let body = String(decoding: response?.body ?? [], as: UTF8.self)
    let document = try? JSONValue(reading: body)
    let status = response?.status ?? (document["status"] ?? document["code"])?.integer.map(Int.init)
    if let document, response?.status ?? 200 == 200,
      var list = InstanceList(document, request: request, date: response?.date)
    {
      list.node = node
      list.source = source
      return lists.append(list)
    }
    let reason: Facts.InputProblem.ResponseFault
    switch status {
    case 401, 403:
      reason = .refused
      api.needsLogin = true
    case 410, 501:
      reason = .apiRemoved
      api.isV3 = true
    case _ where document?.payload["ip"] != nil: reason = .singleInstance
    case _ where document == nil && body.hasPrefix("{"): reason = .truncated
    case _ where body.isEmpty || body.hasPrefix("curl:"): reason = .noResponse
    default: reason = .notAList
    }
    let service = request?.service ?? Facts.Subject()
    fail(reason, node: node, host: request?.host, service: service, source: source)
  }

  private mutating func fail(
    _ reason: Facts.InputProblem.ResponseFault, node: InputText, host: String? = nil,
    service: Facts.Subject, source: InputText
  ) {
    let request = ListRequest(service, addresses: host.map { [InputText($0)] } ?? [], api: api)
    let problem = Facts.InputProblem(source, .response(reason, node: node, request: request))
    failures.append((node, service, problem))
  }

  /// Completes the service of each list that lacks its command, from the logs and the other lists.
  private mutating func resolveServices(logged: Set<Facts.Subject>) {
    let named = Set(lists.map(\.service).filter { $0.service != nil })
    let known = Dictionary(grouping: logged.union(named), by: \.service)
    let all = lists
    lists = []
    for var list in all {
      if list.service.service == nil, logged.isEmpty, named.count == 1, let only = named.first {
        list.service = only
      }
      if list.service.namespace == nil {
        let namespaces = known[list.service.service, default: []]
          .filter { $0.group == list.service.group }.compactMap(\.namespace)
        if namespaces.count <= 1 { list.service.namespace = namespaces.first ?? "public" }
        // A request that omits the namespace also gets an empty list.
        if list.entries.isEmpty, list.service.namespace != "public" { list.isPartial = true }
      }
      if list.service.service == nil || list.service.namespace == nil {
        fail(.noService, node: list.node, service: list.service, source: list.source)
      } else {
        lists.append(list)
      }
    }
  }
}
