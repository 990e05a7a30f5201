package import Primitives

/// A parsed line of a Tomcat access log, as ranges of its buffer.
///
/// The ranges are raw: still percent-encoded.
///
///     10.77.0.3 - - [23/Nov/2026:07:30:48 +0800] "PUT /nacos/v1/ns/instance/beat?ip=10.0.1.21&… HTTP/1.1" 200 75 6 Nacos-Server:2.3.2-OEM 10.77.0.3:8848
///     └remote─┘                                   └─┘ └─ path ─────────────────┘ └─ query ────┘ └protocol┘ └┘ └┘ ↑ └─ agent ─────────────┘ └─ source ─────┘
///                                                method                                             status bytes duration
///
/// Accepts Tomcat's `common` and `combined` formats and those that Nacos configures. P1 (up to 1.3.2) is `%h %l %u %t
/// "%r" %s %b %D %{User-Agent}i`, P2 (since 1.4.0) appends `%{Request-Source}i`, and P0 has neither header.
///
/// The request ends at the first `" ddd `. A request line cannot contain a quote followed by a space (Tomcat responds
/// with 400 and logs `-`), whereas a client can forge a whole line ending in its user agent.
package struct AccessLogLine: Sendable, BitwiseCopyable {
  /// `%h`: the address the request came from.
  package var remote = ByteRange.none
  /// The HTTP method, or `none` for a request that was logged as `-`.
  package var method = ByteRange.none
  /// The request target up to its `?`.
  package var path = ByteRange.none
  /// The query string after the `?`, possibly empty; `none` if there is no `?`.
  package var query = ByteRange.none
  /// The protocol version, such as `HTTP/1.1`.
  package var version = ByteRange.none
  package var status: UInt16 = 0
  /// The response body size in bytes, or -1 if Tomcat logged `-` for an empty body.
  package var bytes: Int64 = -1
  /// The request's duration (`%D`): milliseconds on Tomcat 9, microseconds on 10.1 (Nacos 3.x); -1 if absent.
  package var duration: Int64 = -1
  /// The user agent; `none` when absent or `-`.
  package var agent = ByteRange.none
  /// `ip:port` of the node that forwarded the request; `none` when absent or `-`.
  package var requestSource = ByteRange.none

  package init() {}

  /// Parses the range `message` of `bytes`; nil if it is not an access log line.
  package init?(_ bytes: Span<UInt8>, message: ByteRange) {
    self.init()
    guard parse(bytes, message: message) else { return nil }
    parseRest(bytes)
  }

  /// The range from the end of the status to the end of the line.
  private var rest = ByteRange.none

  /// Parses a line up to its status, replacing all fields; returns false, leaving them undefined, if it is not an
  /// access log line.
  ///
  /// `hostCount` is `Record.hostCount`. `parseRest` is a separate step so that data for the request can be prefetched
  /// in between.
  ///
  /// Allocates nothing.
  /// - Complexity: O(`message.count`)
  package mutating func parse(
    _ bytes: Span<UInt8>, message: ByteRange, hostCount: UInt8 = 0
  ) -> Bool {
    guard message.start >= 0, message.end <= bytes.count else { return false }
    return unsafe bytes.withUnsafeBytes { raw in
      guard let base = raw.baseAddress,
        let request = unsafe parse(
          base, from: Int(message.start), to: Int(message.end), hostCount: Int(hostCount))
      else { return false }
      unsafe parse(request: base, from: Int(request.start), to: Int(request.end))
      return true
    }
  }

  /// Parses a line up to its status, using and updating the cache of methods and paths.
  ///
  /// Returns the request's slot in `heads`, -1 if it cannot be cached, or nil if this is not an access log line.
  package mutating func parse(
    _ bytes: Span<UInt8>, message: ByteRange, hostCount: UInt8, heads: inout RequestPrefixCache
  ) -> Int? {
    guard message.start >= 0, message.end <= bytes.count else { return nil }
    return unsafe bytes.withUnsafeBytes { raw in
      guard let base = raw.baseAddress,
        let request = unsafe parse(
          base, from: Int(message.start), to: Int(message.end), hostCount: Int(hostCount))
      else { return nil }
      return unsafe parse(
        request: base, from: Int(request.start), to: Int(request.end), heads: &heads)
    }
  }

  /// Resets the fields one by one, which avoids building and copying a new value.
  @inline(__always)
  private mutating func clear() {
    method = .none
    path = .none
    query = .none
    version = .none
    bytes = -1
    duration = -1
    agent = .none
    requestSource = .none
    rest = .none
  }

  /// Parses the remote address and status, and returns the range of the quoted request line.
  @inline(__always)
  private mutating func parse(
    _ base: UnsafeRawPointer, from: Int, to: Int, hostCount: Int
  ) -> ByteRange? {
    clear()
    let host =
      hostCount != 0
      ? from &+ hostCount : unsafe ByteSearch.near(UInt8(ascii: " "), in: base, from: from, to: to)
    guard to &- host >= 8 else { return nil }
    remote = ByteRange(from, host)
    guard
      let bracket = hostCount != 0
        ? host &+ 5 : unsafe AccessLogLine.bracket(base, after: host, to: to),
      to &- bracket > TimestampParser.accessCount &+ 2,
      unsafe ByteSearch.has("] \"", in: base, at: bracket &+ 27, to: to)
    else { return nil }
    let request = bracket &+ 30
    guard let (close, code) = unsafe AccessLogLine.closingQuote(base, from: request, to: to) else {
      return nil
    }
    status = code
    rest = ByteRange(close &+ 5, to)
    return ByteRange(request, close)
  }

  /// Parses the fields after the status; call `parse` first.
  /// - Complexity: O(bytes after the status)
  package mutating func parseRest(_ bytes: Span<UInt8>) {
    guard rest.start >= 0, Int(rest.end) <= bytes.count else { return }
    unsafe bytes.withUnsafeBytes { raw in
      guard let base = raw.baseAddress else { return }
      unsafe parse(tail: base, from: Int(rest.start), to: Int(rest.end))
    }
  }

  /// Parses the fields after the status using the cache `tails`, and returns the line's cache slot, or -1 if it has
  /// none.
  package mutating func parseRest(_ bytes: Span<UInt8>, tails: inout UserAgentCache) -> Int {
    guard rest.start >= 0, Int(rest.end) <= bytes.count else { return -1 }
    return unsafe bytes.withUnsafeBytes { raw in
      guard let base = raw.baseAddress else { return -1 }
      let to = Int(rest.end)
      guard let from = unsafe parse(numbers: base, from: Int(rest.start), to: to) else { return -1 }
      guard UserAgentCache.shortest...UserAgentCache.longest ~= to &- from else {
        unsafe parse(agent: base, from: from, to: to)
        return -1
      }
      let place = unsafe UserAgentCache.slot(base + from, to &- from)
      if let known = unsafe tails.find(place, base + from, to &- from) {
        if known.agentEnd > 0 { agent = ByteRange(from, from &+ known.agentEnd) }
        if known.source >= 0 { requestSource = ByteRange(from &+ known.source, to) }
      } else {
        unsafe parse(agent: base, from: from, to: to)
        unsafe tails.store(
          place, base + from, to &- from, agentEnd: agent.exists ? Int(agent.end) &- from : 0,
          source: requestSource.exists ? Int(requestSource.start) &- from : -1)
      }
      return place
    }
  }

  /// Returns the index of the timestamp's `[`, which follows the host and two more words (usually ` - - `).
  @inline(__always)
  static func bracket(_ base: UnsafeRawPointer, after host: Int, to: Int) -> Int? {
    if unsafe LinePrefixParser.hasDashes(base, at: host) { return host &+ 5 }
    let ident = unsafe ByteSearch.near(UInt8(ascii: " "), in: base, from: host &+ 1, to: to)
    let user = unsafe ByteSearch.near(
      UInt8(ascii: " "), in: base, from: min(ident &+ 1, to), to: to)
    return unsafe user &+ 1 < to && base.has("[", at: user &+ 1) ? user &+ 1 : nil
  }

  /// Returns the index of the request's closing quote and the status after it.
  ///
  /// That is the first quote followed by a space, three digits, and a space or the end of the line.
  @inline(__always)
  private static func closingQuote(
    _ base: UnsafeRawPointer, from: Int, to: Int
  ) -> (quote: Int, status: UInt16)? {
    var quote = unsafe ByteSearch.far(UInt8(ascii: "\""), in: base, from: from, to: to)
    while quote &+ 5 <= to {
      // The XOR maps the space to 0 and digits to 0…9. The addition then sets bit 7 of any byte that is 10 or more.
      let word =
        unsafe UInt32(
          littleEndian: base.loadUnaligned(fromByteOffset: quote &+ 1, as: UInt32.self))
        ^ 0x3030_3020
      if word & 255 == 0, ((word &+ 0x7676_7600) | word) & 0x8080_8000 == 0,
        unsafe quote &+ 5 == to || base.has(" ", at: quote &+ 5)
      {
        let status = (word >> 8 & 255) &* 100 &+ (word >> 16 & 255) &* 10 &+ word >> 24
        return (quote, UInt16(truncatingIfNeeded: status))
      }
      quote = unsafe ByteSearch.far(UInt8(ascii: "\""), in: base, from: quote &+ 1, to: to)
    }
    return nil
  }

  /// Whether the range is a single `-`, which Tomcat logs for a missing value.
  @inline(__always)
  private static func isDash(_ base: UnsafeRawPointer, from: Int, to: Int) -> Bool {
    unsafe to &- from == 1 && base.has("-", at: from)
  }

  /// Parses `METHOD target PROTOCOL`; a single word other than `-` is treated as the path.
  @inline(__always)
  private mutating func parse(request base: UnsafeRawPointer, from: Int, to: Int) {
    let blank = unsafe ByteSearch.near(UInt8(ascii: " "), in: base, from: from, to: to)
    guard blank < to else {
      if unsafe !AccessLogLine.isDash(base, from: from, to: to) { path = ByteRange(from, to) }
      return
    }
    method = ByteRange(from, blank)
    let target = blank &+ 1
    var targetEnd = to
    if to &- 9 >= target, unsafe ByteSearch.has(" HTTP/", in: base, at: to &- 9, to: to) {
      targetEnd = to &- 9
    } else if let last = unsafe ByteSearch.last(UInt8(ascii: " "), in: base, from: target, to: to) {
      targetEnd = last
    }
    if targetEnd < to { version = ByteRange(targetEnd &+ 1, to) }
    let mark = unsafe ByteSearch.near(UInt8(ascii: "?"), in: base, from: target, to: targetEnd)
    path = ByteRange(target, mark)
    if mark < targetEnd { query = ByteRange(mark &+ 1, targetEnd) }
  }

  /// Parses the request line using the cache `heads`, and returns its cache slot, or -1 if it has none.
  @inline(__always)
  private mutating func parse(
    request base: UnsafeRawPointer, from: Int, to: Int, heads: inout RequestPrefixCache
  ) -> Int {
    let targetEnd = to &- 9
    guard to &- from >= RequestPrefixCache.shortest,
      unsafe ByteSearch.has(" HTTP/", in: base, at: targetEnd, to: to)
    else {
      unsafe parse(request: base, from: from, to: to)
      return -1
    }
    let place = unsafe RequestPrefixCache.slot(base + from, to &- from)
    if let head = unsafe heads.find(place, base + from, targetEnd &- from) {
      method = ByteRange(from, from &+ head.methodCount)
      version = ByteRange(targetEnd &+ 1, to)
      path = ByteRange(from &+ head.methodCount &+ 1, from &+ head.count &- 1)
      if head.hasQuery { query = ByteRange(from &+ head.count, targetEnd) }
      return place
    }
    unsafe parse(request: base, from: from, to: to)
    let count = Int(path.end) &- from &+ 1
    guard method.exists, Int(path.end) <= targetEnd, count <= RequestPrefixCache.longest else {
      return -1
    }
    unsafe heads.store(place, base + from, count, methodCount: method.count)
    return place
  }

  /// Parses the end of a line: ` bytes[ duration][ agent[ source]]` or ` bytes "referer" "agent"`.
  @inline(__always)
  private mutating func parse(tail base: UnsafeRawPointer, from: Int, to: Int) {
    guard let rest = unsafe parse(numbers: base, from: from, to: to) else { return }
    unsafe parse(agent: base, from: rest, to: to)
  }

  /// Parses the size, the duration and any quoted fields; returns the start of an unquoted user agent, or nil if none
  /// remains.
  @inline(__always)
  private mutating func parse(numbers base: UnsafeRawPointer, from: Int, to: Int) -> Int? {
    guard let size = unsafe AccessLogLine.number(base, from: from, to: to) else { return nil }
    bytes = size.value
    if size.end &+ 1 < to, unsafe base.has("\"", at: size.end &+ 1) {
      unsafe parse(quoted: base, from: size.end &+ 1, to: to)
      return nil
    }
    var rest = size.end
    if let time = unsafe AccessLogLine.number(base, from: rest, to: to) {
      duration = time.value
      rest = time.end
    }
    return rest &+ 1 < to ? rest &+ 1 : nil
  }

  /// Parses a space-delimited number (-1 for `-`) and returns it with its end offset.
  @inline(__always)
  private static func number(
    _ base: UnsafeRawPointer, from: Int, to: Int
  ) -> (value: Int64, end: Int)? {
    guard from &+ 1 < to, unsafe base.has(" ", at: from) else { return nil }
    if from &+ 9 < to {
      let digits = unsafe Digits.leading(PackedBytes.whole(base, at: from &+ 1))
      if 1...7 ~= digits.count {
        let end = from &+ 1 &+ digits.count
        return unsafe base.has(" ", at: end) ? (digits.value, end) : nil
      }
    }
    var end = from &+ 1
    var value: Int64 = -1
    if let run = unsafe Digits.run(base, from: end, to: to) {
      (value, end) = run
    } else if unsafe base.has("-", at: end) {
      end &+= 1
    } else {
      return nil
    }
    return unsafe end == to || base.has(" ", at: end) ? (value, end) : nil
  }

  /// Parses an unquoted user agent, which may contain spaces, and an optional final Request-Source (`host:port` or
  /// `-`).
  @inline(__always)
  private mutating func parse(agent base: UnsafeRawPointer, from: Int, to: Int) {
    var agentEnd = to
    let last = unsafe base.byte(to &- 1)
    if last == UInt8(ascii: "-"), to &- 2 >= from, unsafe base.has(" ", at: to &- 2) {
      agentEnd = to &- 2
    } else if last &- 48 < 10,
      let blank = unsafe AccessLogLine.blankBeforeAddress(base, from: from, to: to)
    {
      requestSource = ByteRange(blank &+ 1, to)
      agentEnd = blank
    }
    if agentEnd > from, unsafe !AccessLogLine.isDash(base, from: from, to: agentEnd) {
      agent = ByteRange(from, agentEnd)
    }
  }

  /// Returns the index of the last space if only a `host:port` (1 to 5 digits) follows it.
  private static func blankBeforeAddress(_ base: UnsafeRawPointer, from: Int, to: Int) -> Int? {
    var i = to
    while i > from, unsafe base.byte(i &- 1) &- 48 < 10 { i &-= 1 }
    guard to &- i <= 5, i > from, unsafe base.has(":", at: i &- 1) else { return nil }
    let colon = i &- 1
    i = colon
    while i > from {
      if unsafe base.has(" ", at: i &- 1) { return i < colon ? i &- 1 : nil }
      i &-= 1
    }
    return nil
  }

  /// Parses the `"referer" "agent"` ending of Tomcat's `combined` format.
  ///
  /// Quotes inside the agent may be unescaped, so it extends to the end of the line.
  private mutating func parse(quoted base: UnsafeRawPointer, from: Int, to: Int) {
    let close = unsafe ByteSearch.far(UInt8(ascii: "\""), in: base, from: from &+ 1, to: to)
    guard unsafe ByteSearch.has("\" \"", in: base, at: close, to: to) else { return }
    let start = close &+ 3
    let hasQuote = unsafe base.has("\"", at: to &- 1)
    let end = hasQuote && to &- 1 >= start ? to &- 1 : to
    if end > start, unsafe !AccessLogLine.isDash(base, from: start, to: end) {
      agent = ByteRange(start, end)
    }
  }
}
