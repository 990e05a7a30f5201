import Arguments
import Console
import Input
import JSON
import NacosAPI
import Outputs
import Primitives
import Synchronization

/// `nacoscope mcp DIR…`: an MCP server on stdin and stdout that reads only the given directories and addresses.
///
/// Source: Model Context Protocol, revision 2025-11-25: "Lifecycle", "Transports" (stdio), "Tools"; revision 2026-07-28:
/// "Versioning"; JSON-RPC 2.0 for the errors.
struct MCPServer<Reader: AnalysisEngine> {
  private var roots: [Path] = []
  /// The `nacos://` addresses that may be asked.
  private var addresses: [String] = []
  private let processEnvironment: ProcessEnvironment
  private let engine: Reader

  /// The MCP protocol revisions whose sessions begin with an `initialize` request, the newest first.
  private let handshakeRevisions = ["2025-11-25", "2025-06-18", "2025-03-26", "2024-11-05"]
  /// All supported MCP protocol revisions; from 2026-07-28 on there is no handshake, and each request names its
  /// revision.
  private var revisions: [String] { ["2026-07-28"] + handshakeRevisions }
  /// Size limits in bytes for a request and for the output of every tool but `analyze`.
  private let maxRequestBytes = 1 << 20, maxTextBytes = 8_000

  /// An MCP tool, whose arguments are all strings.
  private typealias ToolDefinition = (
    name: String, says: Bilingual, needs: [String], takes: [(key: String, says: Bilingual)]
  )

  private var tools: [ToolDefinition] {
    let path = roots.isEmpty ? [] : [("path", AssistantWords.path(roots: rootNames))]
    let address =
      addresses.isEmpty ? [] : [("address", AssistantWords.address(addresses: addressNames))]
    let about = ("about", AssistantWords.about)
    let (since, until) = (("since", AssistantWords.since), ("until", AssistantWords.until))
    let filters = [about, ("service", AssistantWords.service), ("expect", AssistantWords.expect)]
    let all: [ToolDefinition] = [
      ("analyze", AssistantWords.analyze, [], path + address + [about, since, until]),
      (
        "trace", AssistantWords.trace, ["what"],
        [("what", AssistantWords.what)] + path + [since, until]
      ),
      ("status", AssistantWords.status, [], path + address + filters + [until]),
      (
        "sync", AssistantWords.sync, [],
        path + [about, ("over", AssistantWords.over), since, until]
      ),
      ("heartbeats", AssistantWords.heartbeats, [], path + [about, since, until]),
      ("explain", AssistantWords.explain, ["line"], [("line", AssistantWords.line)]),
    ]
    let needLogs = ["trace", "sync", "heartbeats"]
    return all.filter { !needLogs.contains($0.name) || !roots.isEmpty }
  }

  private var addressNames: String { addresses.joined(separator: ", ") }
  private var rootNames: String { roots.map(\.text).joined(separator: ", ") }

  /// - Throws: `UsageError` if an operand is neither a directory nor a `nacos://` address.
  init(_ directories: [String], _ processEnvironment: ProcessEnvironment, _ engine: Reader)
    throws(UsageError)
  {
    (self.processEnvironment, self.engine) = (processEnvironment, engine)
    addresses = try directories.filter(NacosAddress.hasScheme).map { word throws(UsageError) in
      try NacosAddress(word).typed
    }
    for directory in directories where !NacosAddress.hasScheme(directory) {
      guard let root = SystemCalls.resolved(Path(directory)),
        (try? SystemCalls.status(of: root).kind) == .directory
      else { throw UsageError(AssistantWords.noDirectory(path: directory)) }
      roots.append(root)
    }
  }

  /// Answers one request after the other, until stdin ends.
  func run() -> ExitStatus {
    var hasHandshake = false
    while let line = readLine() {
      guard !line.allSatisfy(\.isWhitespace) else { continue }
      let request = line.utf8.count <= maxRequestBytes ? try? JSONValue(reading: line) : nil
      hasHandshake = hasHandshake || request?["method"]?.string == "initialize"
      var reply: [UInt8]?
      // Revision 2025-03-26 requires batches.
      if case .array(let batch)? = request, !batch.isEmpty {
        let replies = batch.compactMap { self.reply(to: $0, hasHandshake: hasHandshake) }
        if !replies.isEmpty {
          reply = Array("[".utf8) + Array(replies.joined(separator: ",".utf8)) + Array("]".utf8)
        }
      } else {
        reply = self.reply(to: request, hasHandshake: hasHandshake)
      }
      if let reply, !processEnvironment.out(reply + [0x0A]) { break }
    }
    return .finished
  }

  /// The response to one request; nil for a notification.
  private func reply(to request: JSONValue?, hasHandshake: Bool) -> [UInt8]? {
    let id = request?["id"]
    if request?["method"] != nil, id == nil { return nil }
    var json = JSONWriter(processEnvironment.redactor)
    json.beginObject()
    json.member("jsonrpc", "2.0")
    if let number = id?.integer {
      json.member("id", number)
    } else if id?.string != nil || hasHandshake {
      // Revisions without a handshake omit an unknown id; the others follow JSON-RPC.
      json.member("id", id?.string)
    }
    answer(request, &json)
    json.endObject()
    return json.bytes
  }

  private func answer(_ request: JSONValue?, _ json: inout JSONWriter) {
    func fail(_ code: Int, _ message: String) {
      json.object("error", code) { json, code in
        json.member("code", code)
        json.member("message", message)
      }
    }
    guard let request else { return fail(-32700, "Parse error") }
    let given = request["params"] ?? .null
    let method = request["method"]?.string
    let revision = given["_meta"]?["io.modelcontextprotocol/protocolVersion"]?.string
    if let revision, !revisions.contains(revision) {
      return json.object("error") { json in
        json.member("code", -32022)
        json.member("message", "Unsupported protocol version")
        json.object("data") { json in
          json.member("supported", revisions)
          json.member("requested", revision)
        }
      }
    }
    if let revision, !handshakeRevisions.contains(revision),
      given["_meta"]?["io.modelcontextprotocol/clientCapabilities"] == nil
    {
      return fail(-32602, "Missing io.modelcontextprotocol/clientCapabilities")
    }
    func succeed(isCacheable: Bool = false, _ body: (inout JSONWriter) -> Void) {
      json.object("result") { json in
        body(&json)
        // Clients of older revisions may reject keys that they do not know.
        guard revision != nil || method == "server/discover" else { return }
        json.member("resultType", "complete")
        json.object("_meta") { $0.object("io.modelcontextprotocol/serverInfo", identify) }
        guard isCacheable else { return }
        // The list of tools names the directories of this run.
        json.member("ttlMs", 0)
        json.member("cacheScope", "private")
      }
    }
    switch method {
    case nil: fail(-32600, "Invalid Request")
    case "ping": succeed { _ in }
    case "initialize":
      let agreed = handshakeRevisions.first { $0 == given["protocolVersion"]?.string }
      succeed { json in
        json.member("protocolVersion", agreed ?? handshakeRevisions[0])
        json.object("capabilities") { $0.object("tools") { _ in } }
        json.object("serverInfo", identify)
      }
    case "server/discover":
      succeed(isCacheable: true) { json in
        json.member("supportedVersions", revisions)
        json.object("capabilities") { $0.object("tools") { _ in } }
      }
    case "tools/list": succeed(isCacheable: true) { $0.objects("tools", tools, describe) }
    case "tools/call":
      guard let tool = tools.first(where: { $0.name == given["name"]?.string }) else {
        return fail(-32602, "Unknown tool")
      }
      let result = call(tool, given["arguments"] ?? .null)
      succeed { json in
        json.objects("content", result.texts) { json, text in
          json.member("type", "text")
          json.member("text", text)
        }
        json.member("isError", result.isError)
      }
    default: fail(-32601, "Method not found")
    }
  }

  private func identify(_ json: inout JSONWriter) {
    json.member("name", "nacoscope")
    json.member("version", Nacoscope.version)
  }

  private func describe(_ json: inout JSONWriter, _ tool: ToolDefinition) {
    json.member("name", tool.name)
    json.member("description", processEnvironment.language.pick(tool.says))
    json.object("inputSchema", tool) { json, tool in
      json.member("type", "object")
      json.object("properties", tool.takes) { json, takes in
        for (name, says) in takes {
          json.object(name, says) { json, says in
            json.member("type", "string")
            json.member("description", processEnvironment.language.pick(says))
          }
        }
      }
      json.member("required", tool.needs)
    }
    json.object("annotations") { $0.member("readOnlyHint", true) }
  }

  private func call(_ tool: ToolDefinition, _ arguments: JSONValue) -> (
    texts: [String], isError: Bool
  ) {
    func refuse(_ words: Bilingual) -> ([String], Bool) {
      ([processEnvironment.language.pick(words)], true)
    }
    let given = arguments.members.filter { $0.value != .null && $0.value != .string("") }
    let names = tool.takes.map(\.key)
    guard given.allSatisfy({ names.contains($0.key) && $0.value.string != nil }),
      tool.needs.allSatisfy(given.map(\.key).contains)
    else {
      let needed = tool.needs.first ?? "none"
      return refuse(AssistantWords.arguments(names: names.joined(separator: ", "), needed: needed))
    }
    var words = [tool.name, "--lang=\(processEnvironment.language.rawValue)"]
    words += given.filter { !(["path", "address"] + tool.needs).contains($0.key) }
      .map { "--\($0.key)=\($0.value.string ?? "")" }
    if tool.name == "analyze" { words += ["--format=json", "--brief"] }
    words += ["--"] + tool.needs.compactMap { arguments[$0]?.string }
    let path = arguments["path"]?.string ?? ""
    let typed = given.first { $0.key == "address" }?.value.string
    let address = typed ?? (roots.isEmpty && names.contains("address") ? addresses.first : nil)
    if let address {
      guard addresses.contains(address) else {
        return refuse(AssistantWords.otherAddress(addresses: addressNames))
      }
      words.append(address)
    }
    if names.contains("path"), address == nil || !path.isEmpty {
      guard let inside = resolveAllowedPath(path) else {
        return refuse(AssistantWords.outside(path: path, roots: rootNames))
      }
      words.append(inside.text)
    }
    let (out, remarks) = run(words)
    // The command's own message recommends command lines, which an assistant cannot run.
    let about = arguments["about"]?.string ?? ""
    if remarks.contains(processEnvironment.language.pick(RunWords.unknownSubject(about: about))) {
      return refuse(AssistantWords.unknown(about: about))
    }
    let answer = tool.name == "analyze" && !out.isEmpty ? [out] : []
    if !answer.isEmpty, remarks.isEmpty { return (answer, false) }
    let result = JSONWriter.document("nacoscope.text/1", processEnvironment.redactor, openDepth: 0)
    { json in
      json.member("notice", AnswerJSON.notice(processEnvironment.language))
      json.member("logText", answer.isEmpty ? shortened(out) : "")
      json.member("remarks", remarks.clipped(to: 1_000))
    }
    return (answer + [String(decoding: result, as: UTF8.self)], out.isEmpty)
  }

  /// Resolves a path and its symbolic links; nil if it does not exist or is outside the allowed directories.
  private func resolveAllowedPath(_ path: String) -> Path? {
    let tried = path.hasPrefix("/") ? [Path(path)] : roots.map { $0.appending(Path(path)) }
    return tried.compactMap(SystemCalls.resolved).first { real in
      let kind = try? SystemCalls.status(of: real).kind
      return [.directory, .regular].contains(kind)
        && roots.contains { $0 == real || real.relative(to: $0) != nil }
    }
  }

  /// Runs a command line in this process and captures its stdout and stderr.
  private func run(_ words: [String]) -> (out: String, err: String) {
    let written = Mutex<[[UInt8]]>([[], []])
    var inner = ProcessEnvironment(
      words: words, environment: processEnvironment.environment,
      out: { bytes in
        written.withLock { $0[0] += bytes }
        return true
      }, err: { bytes in written.withLock { $0[1] += bytes } })
    (inner.now, inner.cores, inner.isConfined) = (
      WallClock.milliseconds / 1_000, processEnvironment.cores, true
    )
    inner.machineZoneMinutes = processEnvironment.machineZoneMinutes
    _ = Nacoscope.run(inner, engine)
    ProcessMemory.trim()
    let texts = written.withLock { $0.map { String(decoding: $0, as: UTF8.self) } }
    return (texts[0], texts[1])
  }

  /// The first and the last lines of a long text.
  private func shortened(_ text: String) -> String {
    guard text.utf8.count > maxTextBytes else { return text }
    let head = text.utf8.prefix(maxTextBytes * 2 / 3).split(
      separator: 0x0A, omittingEmptySubsequences: false)
    let tail = text.utf8.suffix(maxTextBytes / 3).split(
      separator: 0x0A, omittingEmptySubsequences: false)
    let left = text.utf8.count { $0 == 0x0A } + 3 - head.count - tail.count
    let gap = processEnvironment.language.pick(AssistantWords.cut(count: left))
    return
      (head.dropLast().map { String(Substring($0)) } + [gap]
      + tail.dropFirst().map { String(Substring($0)) })
      .joined(separator: "\n")
  }
}
