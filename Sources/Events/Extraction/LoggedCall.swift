import Primitives

/// A call without an answer, as one error record of an application describes it.
///
/// The library, the target and the failure are often on different lines of the exception chain, and they combine
/// freely. So they are read independently, rather than by one pattern per combination.
package struct LoggedCall: Sendable {
  package var client: CallClient
  package var failure: CallFailure
  /// The called host name, application or Dubbo interface; empty if not named.
  package var service: String
  /// The called `ip:port`; empty if not named, or if several were tried.
  package var address: String
  /// Whether the call went through Ribbon's load balancer.
  var usesRibbon: Bool

  private static let maxLines = 32
  /// How much is read at each end of a long line; Feign names its request after the message of the cause.
  private static let lineEndBytes = 2_048

  /// Compiles an expression that may match on any line.
  private static func anywhere(_ source: String) -> LineExpression {
    LineExpression(known: "(?s:.*?)(?:\(source))")
  }

  private static let name = #"([A-Za-z][\w.-]{0,199}+)"#
  private static let ipAndPort = #"((?:\d{1,3}\.){3}\d{1,3}:\d{2,5})"#
  private static let url = #"(?:https?|lb)://(?:\#(ipAndPort)|\#(name)(?!:))"#

  /// Each expression has one group.
  ///
  /// The JDK takes socket errors from the system, which may translate them. The errors of its `HttpClient` count only
  /// after the quoted URL in Spring's `I/O error on …`; a refused connection has no text there.
  private static let failures: [(failure: CallFailure, expression: String)] = [
    (
      .noInstance,
      "(Unable to find instance for|No (?:instances|servers) available for|No provider available"
        + "|does not (?:contain an instance for|have available server for))"
    ),
    (
      .refused,
      #"(Connection refused|拒绝连接|(?<=": )null(?=(?s:.*?)(?:ClosedChannel|net\.Connect)Exception)"#
        + "(?!(?s:.*?)UnresolvedAddress))"
    ),
    (.connectTimeout, "([Cc]onnect(?:ion)? timed out|ConnectTimeoutException|连接超时)"),
    (.unreachable, "(No route to host|(?:Host|Network) is unreachable|没有到主机的路由)"),
    (
      .readTimeout,
      "(Read timed out|ReadTimeoutException|Invoke remote method timeout|DEADLINE_EXCEEDED"
        + #"|timeout executing|request timed out|(?<=": )Request (?:timed out|cancelled))"#
    ),
    (
      .reset,
      "(Connection reset|prematurely closed|[Uu]nexpected end of (?:file|stream)|failed to respond"
        + "|header parser received no bytes|channel is closed|is inactive\\. Directly return|UNAVAILABLE : upstream)"
    ),
  ]
  private static let anyFailure = anywhere(failures.map(\.expression).joined(separator: "|"))

  private static let clients: [(client: CallClient, marks: [StaticString])] = [
    (.dubbo, ["RpcException", "Failed to invoke the method "]),
    (.feign, ["feign.", "RetryableException"]),
    (.restTemplate, ["I/O error on "]),
    (.webClient, ["WebClient"]),
    (.gateway, ["cloud.gateway.", " Server Error for HTTP ", "Unable to find instance for "]),
  ]
  private static let feignRequest = anywhere(" executing [A-Z]{3,7} \(url)")
  private static let springRequest = anywhere(#"(?: request for "|Request to [A-Z]{3,7} )\#(url)"#)
  /// The remote address in the errors of Netty, Apache HttpClient and OkHttp.
  private static let socketAddress = anywhere(
    #"(?:(?:refused|timed out|\d ms|to host|unreachable|information|getsockopt|连接|路由): | R:|onnect to (?:https?://)?)(?:[\w.-]{0,200}/)?\#(ipAndPort)"#
  )
  private static let emptyService = anywhere(
    #"(?:instance for(?: the service)?|available for(?: service:)?|server for client:) \#(name)"#)
  private static let dubboApplication = anywhere(#"ServiceInstance\{serviceName='\#(name)"#)
  private static let dubboInterface = anywhere(#"(?:in the|for) service (?:[\w.-]++/)?\#(name)"#)
  private static let dubboProvider = anywhere(
    #"of the providers \[(?:\#(ipAndPort)\])?|provider: \w++://\#(ipAndPort)"#)

  /// Marks a retry, a check at start-up, a reconnect, or a provider's answer that quotes its own failed call.
  private static let otherError = anywhere(
    #"Although retry the method|Failed to check the status|Fail to connect to HeaderExchangeClient"#
      + #"|\] during \[[A-Z]++\] to (?!.*\]: \[Load balancer does not contain)"#
      + #"|Http(?:Server|Client)ErrorException|NacosException"#)

  private static let dubboAttempt = anywhere(
    #"have been failed providers \[\#(ipAndPort)\]|Invoker invoke\. Target Address: \#(ipAndPort)"#)

  /// The provider's address in Dubbo's warning about one failed or slow attempt, whose call may still have succeeded.
  package static func attemptedAddress(in record: Span<UInt8>) -> String? {
    guard ByteSearch.find("[DUBBO]", in: record) != nil else { return nil }
    return dubboAttempt.captures(in: withoutFrames(record)[...]).first
  }

  /// Parses a record from its message on; nil unless it reports a failed call and names the target.
  package init?(_ record: Span<UInt8>) {
    let text = Self.withoutFrames(record)
    guard let groups = Self.anyFailure.match(text[...]),
      let found = zip(Self.failures, groups.dropFirst()).first(where: { $1 != nil }),
      Self.otherError.match(text[...]) == nil
    else { return nil }
    func capture(_ expression: LineExpression) -> String? {
      expression.captures(in: text[...]).first
    }
    let feignHost = capture(Self.feignRequest)
    let marked = Self.clients.first {
      $0.marks.contains { ByteSearch.find($0, in: text.span) != nil }
    }
    usesRibbon = ByteSearch.find("com.netflix.loadbalancer.", in: record) != nil
    failure = found.0.failure
    client = feignHost != nil ? .feign : marked?.client ?? .unknown
    if client == .dubbo {
      service = capture(Self.dubboApplication) ?? capture(Self.dubboInterface) ?? ""
      address = failure == .noInstance ? "" : capture(Self.dubboProvider) ?? ""
    } else if failure == .noInstance {
      (service, address) = (capture(Self.emptyService) ?? "", "")
    } else if ByteSearch.find("[DUBBO]", in: text.span) != nil {
      // Dubbo's transport also connects when nothing is called.
      return nil
    } else {
      let host = feignHost ?? capture(Self.springRequest) ?? ""
      (service, address) =
        host.contains(":") ? ("", host) : (host, capture(Self.socketAddress) ?? "")
    }
    if service.isEmpty, address.isEmpty { return nil }
    if service.hasSuffix(".") { service.removeLast() }
  }

  /// The first lines of a record that are not stack frames.
  private static func withoutFrames(_ record: Span<UInt8>) -> [UInt8] {
    var text: [UInt8] = []
    var (start, lines) = (0, 0)
    while start < record.count, lines < maxLines {
      let end = ByteSearch.find(10, in: record, from: start) ?? record.count
      while start < end, record[start] <= 0x20 { start += 1 }
      if start < end, !ByteSearch.hasPrefix("at ", in: record, from: start) {
        unsafe record.extracting(start..<end).withUnsafeBufferPointer { line in
          guard line.count > 2 * lineEndBytes else { return unsafe text.append(contentsOf: line) }
          unsafe text.append(contentsOf: line.prefix(lineEndBytes))
          text.append(0x20)
          unsafe text.append(contentsOf: line.suffix(lineEndBytes))
        }
        text.append(10)
        lines += 1
      }
      start = end + 1
    }
    return text
  }
}

extension EventExtractor {
  /// The number of bytes at the start of a message that identify its log statement.
  private static let statementBytes = 20

  /// The `callFailed` event for an application's error record, if it is about a call.
  mutating func failedCall(_ record: Record, in buffer: Span<UInt8>, names: SymbolTable) -> Event? {
    let text = buffer.extracting(Int(record.message.start)..<Int(record.bytes.end))
    // A line without a time cannot be compared with a list.
    guard !SyntheticTime.isOrder(record.timestamp) else { return nil }
    let key = Interner.hash(text)
    if callCache[key] == nil { callCache[key] = .some(LoggedCall(text)) }
    guard let call = callCache[key] ?? nil else { return nil }
    var made = event(.callFailed, record, in: buffer)
    if !call.service.isEmpty { made.name = names.name(call.service) }
    if !call.address.isEmpty { made.peer = names.name(call.address) }
    made.callClient = call.client
    made.callFailure = call.failure
    made.isRibbonCall = call.usesRibbon
    // Words with digits, such as request ids, differ between the records of one statement.
    let words = (0..<min(record.message.count, 8 * Self.statementBytes)).map { text[$0] }
      .split(separator: 0x20).filter { !$0.contains(where: \.isDigit) }
    let statement = Array(words.joined().prefix(Self.statementBytes))
    made.callStatement = Int32(truncatingIfNeeded: Interner.hash(statement.span))
    return made
  }
}
