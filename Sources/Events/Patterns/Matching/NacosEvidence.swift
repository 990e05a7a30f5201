import Primitives

/// Decides whether a reason that blames Nacos applies to a record.
///
/// Any program can write `user not found!` or a `RocksDBException`. The `unless` of such a reason says how much evidence it needs.
package enum NacosEvidence {
  /// The origin of a record, as far as it is known from outside the record.
  package enum Source {
    case server, application
    /// A few lines from any program. Other lines of the buffer count as evidence too.
    case excerpt
  }

  /// Whether `reason` may explain `record`, whose message matched `pattern`.
  package static func supports(
    _ reason: ErrorDefinition, for record: Record, matching pattern: PatternDefinition?,
    from source: Source,
    in buffer: Span<UInt8>
  ) -> Bool {
    guard source != .server,
      let condition = reason.suppressionConditions.first(where: {
        $0 == .application || $0 == .unattributed || $0 == .thrown
      })
    else { return true }
    // Only Nacos and its clients write lines about connections between them.
    if pattern?.declaredError?.suppressionConditions.contains(where: {
      $0 == .reconnected || $0 == .disturbed
    }) == true {
      return true
    }
    let text = bytes(Int(record.bytes.start)..<Int(record.bytes.end), of: buffer)
    if nacos.match(text) != nil || condition == .thrown && status.match(text) != nil { return true }
    let columns = text.prefix(max(0, Int(record.message.start - record.bytes.start)))
    if source == .application || foreignCode.match(text) != nil
      || foreignLogger.match(columns) != nil
    {
      return false
    }
    if condition == .application || serverColumns.match(columns) != nil { return true }
    if condition == .thrown, columns.isEmpty, !ErrorHeuristics.namesException(text) { return true }
    return nacos.match(bytes(0..<buffer.count, of: buffer)) != nil
  }

  private static func bytes(_ range: Range<Int>, of buffer: Span<UInt8>) -> ArraySlice<UInt8> {
    range.prefix(ErrorHeuristics.longestTrace).map { buffer[$0] }[...]
  }

  /// Matches names, ports, paths, tables and reply formats specific to Nacos.
  private static let nacos = LineExpression(
    known:
      #"(?s).*?(?:(?i:nacos|jraft|config_?info|data_?id\b|encrypted_data_key)|\bc\.a\.(?:c\.)?n\."#
      + #"|\b(?:[789]848|9849)\b|DEFAULT_GROUP|derby-data|protocol[/\\]raft|cluster\.conf|startup\.(?:sh|cmd)"#
      + #"|naming_(?:persistent|instance|service)_|/v[12]/[nc]s/|\bcaused: |[Ee]rrCode: ?-?\d+, [Ee]rrMsg:)"#
  )

  /// Matches the HTTP status 401 or 403, which a client logs when its request is denied.
  private static let status = LineExpression(
    known: #"(?s).*?(?:(?<![\w.,:])|[Cc]ode"?:|status"?:)40[13]\b"#)

  /// The packages of Java, of the libraries in a Nacos server, and of database drivers.
  private static let libraries =
    #"(?:javax?|jakarta|jdk|sun|oracle|dm|ch\.qos|io\.(?:grpc|netty|jsonwebtoken|micrometer)"#
    + #"|org\.(?:springframework|rocksdb|postgresql|opengauss|mariadb|reflections"#
    + #"|apache\.(?:catalina|tomcat|coyote|derby|http|hc|commons|maven))"#
    + #"|com\.(?:sun|mysql|zaxxer|fasterxml|google|alipay|caucho|kingbase8|microsoft))\."#

  /// Matches a stack frame or exception from a package that is not in `libraries`.
  private static let foreignCode = LineExpression(
    known: #"(?s).*?(?<![\w./$-])(?:at (?!\#(libraries))(?:[a-z]\w*+\.)++[A-Z][\w$]*+\."#
      + #"|(?!\#(libraries))(?:[a-z]\w*+\.){2,}+[A-Z]\w*Exception\b)"#)

  /// Matches a logger from a package that is not in `libraries`; Spring Boot shortens `org.springframework` to `o.s`.
  private static let foreignLogger = LineExpression(
    known: #".*?(?<![\w.])(?!\#(libraries)|o\.[sa]\.|c\.z\.)(?:[a-z]\w*+\.){2,}+[A-Z]"#)

  /// The layout of a Nacos server's log files: a timestamp and a level.
  private static let serverColumns = LineExpression(
    known: #"\d{4}-\d\d-\d\d [\d:]{8},\d{3} [A-Z]++ *$"#)
}
