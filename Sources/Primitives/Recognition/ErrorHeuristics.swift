/// Heuristics for text that matches no pattern: whether it reports an error, of which category, and in whose code.
package enum ErrorHeuristics {
  /// Matches common failure words, except inside setting names such as `fail-fast`.
  private static let words = LineExpression(
    known:
      #"(?si).*?(?:(?:(?<![-+\w])[\w.]*(?:error|exception)|(?<![\w.-])(?:fail(?:ed|s|ure)?|refused"#
      + #"|denied|panic(?:ked)?|cannot|can't|unable to|not found|not exist|invalid|timed out"#
      + #"|unauthorized|forbidden|traceback|incompatible|unsupported|not support(?:ed)?|no such|could not"#
      + #"|can not|missing field|must (?:not )?be|not (?:allowed|permitted))|\[[\w-]{1,40}-error)(?![\w=-])"#
      + #"|\.py", line \d|\bcaused ?: |\bErrMsg:|: undefined: |失败|异常|错误|超时|无法|拒绝|不支持|不能为空)"#)

  /// The maximum number of bytes to examine in a message.
  private static let longest = 4_096
  /// The maximum number of bytes to examine in a record with its stack trace.
  package static let longestTrace = 32_768

  /// Whether a text contains a word that indicates a failure.
  package static func reportsFailure(_ text: ArraySlice<UInt8>) -> Bool {
    words.match(text.prefix(longest)) != nil
  }

  /// Returns the lines from `start` on that contain a failure word, excluding stack frames.
  package static func lines(from start: Int, in text: Span<UInt8>) -> [ByteRange] {
    (start..<text.count).map { text[$0] }.split(separator: 10).filter {
      $0.first ?? 0 > 0x20 && !$0.starts(with: "at ".utf8) && reportsFailure($0)
    }.map { ByteRange(start + $0.startIndex, start + $0.endIndex) }
  }

  /// Matches an exception class name followed by its message.
  private static let exception = LineExpression(known: #"(?s).*?[a-z2](?:Exception|Error): "#)

  /// Whether a text names an exception, which shows that it is program output.
  package static func namesException(_ text: ArraySlice<UInt8>) -> Bool {
    exception.match(text.prefix(longest)) != nil
  }

  private static let last = LineExpression(known: #"(?s).*(?<!\w)([A-Z]\w*(?:Exception|Error):)"#)

  /// Returns the offset of the last (innermost) exception class name in a text, or nil.
  package static func lastException(in text: ArraySlice<UInt8>) -> Int? {
    last.match(text)?[1]?.lowerBound
  }

  /// A category of errors that share their first troubleshooting step.
  ///
  /// The raw value is the expression that recognises the category; the first match wins.
  package enum Family: String, CaseIterable {
    case database = #"SQL\w*E|\bSQL\b|jdbc|DataAccess|StatementCallback|\bORA-\d|数据库"#
    case libraries =
      #"ClassNotFound|NoClassDef|NoSuchMethod|(?:Linkage|Import|Field)Error|ModuleNotFound|conflicting dep|find (?:module|package|symbol)|undefined:"#
    case tls = #"\bSSL|\bTLS|certificate|x509|证书"#
    case files =
      #"Permission denied|not permitted|No such file|FileNotFound|NoSuchFile|FileSystemE|Read-only|拒绝访问"#
    case login = #"(?<![-\w.:])40[13]\b|unauthori|forbidden|access ?denied|authenticat|权限|鉴权"#
    case slow = #"timeout(?![=\w])|TimeoutE|timed out|deadline|(?<!登录|会话)超时"#
    case bug =
      #"NullPointer|must not be null|OutOfBounds|out of range|ClassCast|ConcurrentModif|NoSuchElement|(?:Type|Key|Index|Attribute)Error|panic"#
    case format = #"\bJson\w*E|\bpars(?:e|ing)|ParseE|marshal|serializ|decod|yaml\w*E|解析"#
    case network = #"\bconnect|socket|\bEOF|unreachable|unavailable|连接"#
    case beans = #"\bbean|autowir"#
    case absent = #"not ?found|not exist|(?<![-\w.:])404\b|不存在|找不到"#
    case value =
      #"IllegalArgument|ValueError|invalid|illegal\b|too long|must |should be|required|不能为空|非法"#
    case other = ""

    private static let words = allCases.map { LineExpression(known: "(?si).*?(?:\($0.rawValue))") }

    package init(of text: String) {
      let text = Array(text.utf8)[...]
      let innermost = text[(ErrorHeuristics.lastException(in: text) ?? 0)...]
      self = Self.first(in: innermost) ?? Self.first(in: text) ?? .other
    }

    private static func first(in text: ArraySlice<UInt8>) -> Family? {
      zip(allCases, words).first { $0 != .other && $1.match(text) != nil }?.0
    }
  }

  // MARK: failure location

  /// Captures package, class and method of the first stack frame outside the JDK and the client's shaded libraries.
  private static let frame = frame(
    outside: #"java|javax|jdk|sun|com\.sun|com\.alibaba\.nacos\.shaded"#)
  /// Matches the first stack frame outside the JDK and common libraries.
  private static let ownFrame = frame(
    outside:
      #"java|javax|jakarta|jdk|sun|org|io(?!\.github)|net|ch|reactor|rx|feign|okhttp3|okio|redis|freemarker|springfox|cn\.hutool"#
      + #"|com\.(?:sun|alibaba|alipay|aliyun|baomidou|fasterxml|github|google|mongodb|mysql|netflix|rabbitmq|xxl|zaxxer)"#
  )

  private static func frame(outside packages: String) -> LineExpression {
    LineExpression(
      known: #"(?s).*?\n[ \t]*at (?:app//)?+(?!(?:\#(packages))\.)"#
        + #"((?:[a-z_]\w*\.)+)([A-Z][\w$]*)\.(?:lambda\$)?([\w<>]+)"#)
  }

  /// Captures file and line of the innermost call in a Python traceback outside the standard library.
  private static let call = LineExpression(
    known:
      #"(?s).*\n[ \t]*File "(?![^"\n]*/python3[\d.]*+/(?!\w+-packages/))([^"\n]{1,300})", line (\d{1,7})"#
  )

  /// The program to which a Java package or log line belongs: a Nacos server, an application, or possibly either.
  package enum ProgramKind { case server, application, any }

  /// Maps Java package prefixes to product names and program kinds, with more specific prefixes first.
  private static let owners: [(packages: [String], name: String, program: ProgramKind)] = [
    (["com.alibaba.nacos.client."], "nacos-client", .any),
    (servers.map { "com.alibaba.nacos.\($0)." }, "Nacos", .server),
    (["com.alibaba.nacos."], "Nacos", .any), (["com.alipay.sofa.jraft."], "jraft", .any),
    (["com.alibaba.cloud.sentinel.", "com.alibaba.csp.sentinel."], "Sentinel", .application),
    (["com.alibaba.cloud."], "Spring Cloud Alibaba", .application),
    (["org.apache.dubbo.", "com.alibaba.dubbo."], "Dubbo", .application),
    (["io.seata.", "org.apache.seata."], "Seata", .application),
    (["org.apache.shenyu."], "ShenYu", .application), (["feign."], "OpenFeign", .application),
    (["org.springframework.cloud."], "Spring Cloud", .application),
    (["org.springframework.boot."], "Spring Boot", .any), (["io.grpc."], "gRPC", .any),
    (["org.springframework."], "Spring", .any), (["com.zaxxer.hikari."], "HikariCP", .any),
    (["com.mysql."], "MySQL Connector/J", .any), (["org.postgresql."], "PostgreSQL JDBC", .any),
    (["org.apache.derby."], "Derby", .any), (["org.rocksdb."], "RocksDB", .any),
    (["io.netty."], "Netty", .any),
    (["org.apache.catalina.", "org.apache.tomcat."], "Tomcat", .any),
  ]
  private static let servers = [
    "core", "naming", "config.server", "console", "persistence", "Nacos",
  ]

  /// Builds an expression that matches `others`, or a frame or logger from a package that only `program` contains.
  private static func evidenceExpression(of program: ProgramKind, or others: String)
    -> LineExpression
  {
    let own = owners.filter { $0.program == program }.flatMap(\.packages).map { #"\Q\#($0)\E"# }
    return LineExpression(
      known: #"(?s).*?(?:(?:\bat |\] +)(?:\#(own.joined(separator: "|")))|\#(others))"#)
  }

  private static let applicationEvidence = evidenceExpression(
    of: .application, or: #"\] c\.a\.c\.n\."#)
  /// Matches evidence that a Nacos server wrote the text.
  ///
  /// Spring Boot shortens loggers, so `c.a.n.c` may be `client` or `core`; the class, port or jar then decides.
  private static let serverEvidence = evidenceExpression(
    of: .server,
    or:
      #"\] (?:c\.a|com\.alibaba)\.n(?:acos)?\.(?:n|\#(servers.joined(separator: "|")))\b|-8848-exec-"#
      + #"|\.StartingApplicationListener|\.DistributedDatabaseOperateImpl|/nacos-server\.jar|with port\S* 8848 \(http"#
  )

  /// Returns the kind of program that wrote the text, or `any` if unknown.
  package static func program(of text: ArraySlice<UInt8>) -> ProgramKind {
    let text = text.prefix(longestTrace)
    if applicationEvidence.match(text) != nil { return .application }
    return serverEvidence.match(text) != nil ? .server : .any
  }

  /// Returns the failing code location in a stack trace, such as `Dubbo (URLStrParser.parseURLBody)`, or nil.
  ///
  /// With `prefersOwn`, application code is preferred to the library that it called, unless that library is Nacos.
  package static func failureLocation(in text: ArraySlice<UInt8>, prefersOwn: Bool = false) -> (
    name: String, isInNacos: Bool
  )? {
    let own = prefersOwn && !text.holds("at com.alibaba.nacos.") ? ownFrame.captures(in: text) : []
    if case let found = own.isEmpty ? frame.captures(in: text) : own, found.count == 3 {
      let (package, method) = (found[0], "\(found[1]).\(found[2])")
      let owner = owners.first { $0.packages.contains(where: package.hasPrefix) }
      let name = owner.map { "\($0.name) (\(method))" } ?? package + method
      return (name, package.hasPrefix("com.alibaba.nacos."))
    }
    let place = call.captures(in: text)
    return place.isEmpty ? nil : (place.joined(separator: ":"), false)
  }
}
