import Alerts
import Console
import Input
import Primitives

/// One HTTP request to a node, made by `curl`; nothing blocks.
///
/// The URL, token and password travel on standard input, so they are in no process's arguments.
final class APIRequest {
  struct Response {
    var status: Int
    var body: [UInt8]
    /// The header lines in lower case; only of a response through the pod proxy.
    var headers: [String] = []
  }

  enum Outcome {
    case answered(Response)
    case unreachable(Bilingual)
    case timedOut
    /// The TLS handshake failed before any certificate was shown.
    case noTLS
    case tooLarge
  }

  static let maxBytes = 64 << 20
  private static let timeoutSeconds: Int64 = 10

  private let child: ChildProcess?
  private let hasHeaders: Bool
  private var output: [UInt8] = []
  /// The time at which a `curl` that ignores its own limit is killed.
  private let deadline = MonotonicClock.milliseconds + (APIRequest.timeoutSeconds + 2) * 1_000

  /// Becomes readable when `poll` has work.
  var descriptor: Int32? { child?.replyDescriptor }

  /// Starts a GET, or a POST if there is a `form`; `socket` is that of `kubectl proxy`.
  init(url: String, token: String?, form: String?, socket: String?) {
    // By default curl does not follow redirects. A proxy from the environment would see the password.
    var lines = [
      "url = \(Curl.quoted(url))", "proto = \"=http,https\"", "globoff", "silent",
      "noproxy = \"*\"",
      "user-agent = \"nacoscope\"", "connect-timeout = 5", "max-time = \(Self.timeoutSeconds)",
      "write-out = \"\\n%{http_code}\"",
    ]
    hasHeaders = socket != nil
    if let socket { lines += ["unix-socket = \(Curl.quoted(socket))", "include"] }
    // The API server consumes `Authorization`. Source of the other: `HttpIdentityContextBuilder`, 2.1.0 on.
    let header = socket == nil ? "Authorization: Bearer " : "accessToken: "
    if let token { lines.append("header = \(Curl.quoted(header + token))") }
    if let form { lines.append("data = \(Curl.quoted(form))") }
    let configuration = Array((lines.joined(separator: "\n") + "\n").utf8)
    child = try? ChildProcess(Curl.commandLine, input: configuration, .reply)
  }

  /// Reads what has arrived, and returns the outcome once there is one.
  func poll() -> Outcome? {
    guard let child else { return .unreachable(WordingAlert.noStart.text) }
    while let bytes = child.receive() {
      output += bytes
      if output.count > Self.maxBytes { return .tooLarge }
    }
    var status = child.pollStatus()
    // The output ends just before the process does.
    while status == nil, child.replyDescriptor == nil, MonotonicClock.milliseconds < deadline {
      Sleep.milliseconds(1)
      status = child.pollStatus()
    }
    guard let status else {
      return MonotonicClock.milliseconds < deadline ? nil : .timedOut
    }
    guard child.replyDescriptor == nil else { return nil }
    guard status == 0, let end = output.lastIndex(of: 0x0A),
      let code = Int(String(decoding: output[(end + 1)...], as: UTF8.self))
    else {
      if status == 28 { return .timedOut }
      return status == 35 ? .noTLS : .unreachable(Curl.failure(status).text)
    }
    output.removeSubrange(end...)
    let headers = hasHeaders ? removeHeaders() : []
    return .answered(Response(status: code, body: output, headers: headers))
  }

  /// Removes the headers from the output, also those of a `100 Continue`.
  private func removeHeaders() -> [String] {
    var text = ""
    while output.starts(with: "HTTP/".utf8), let end = output.firstRange(of: "\r\n\r\n".utf8) {
      text = String(decoding: output[..<end.lowerBound], as: UTF8.self)
      output.removeSubrange(..<end.upperBound)
    }
    return text.split(whereSeparator: \.isNewline).map { $0.lowercased() }
  }
}
