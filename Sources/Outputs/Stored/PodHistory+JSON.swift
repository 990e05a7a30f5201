package import Input
import JSON
import Primitives

// The format `nacoscope.pods/1`.
extension PodHistory {
  private static let schema = "nacoscope.pods/1"
  private static let maxBytes = 64 << 20

  /// The stored form; secrets in the consoles are always redacted.
  package var json: [UInt8] {
    JSONWriter.document(Self.schema, Redactor(RenderOptions())) { json in
      json.member("context", context)
      json.member("atMs", readAt)
      json.objects("outages", outages) { json, one in
        json.member("node", one.node)
        json.member("pod", one.pod)
        json.member("ip", one.ip)
        json.member("container", one.container)
        json.member("cause", one.cause)
        json.member("fromMs", one.began)
        json.member("stoppedMs", one.stoppedAt)
        json.member("restartedMs", one.restartedAt)
        json.member("toMs", one.ended)
        json.member("exitCode", one.exitCode)
        json.member("restarts", one.restartCount)
        json.member("repeated", one.isRepeated)
        json.member("mayBeStarting", one.mayBeStarting)
        json.member("detail", InputText(one.detail))
        json.member("console", one.console.split(separator: "\n").map { InputText(String($0)) })
      }
    }
  }

  /// Reads the stored form; nil if the file is damaged or of a later version.
  package init?(file: Path) {
    func time(_ value: JSONValue?) -> Int64? {
      value?.integer.flatMap { TimeFormatter.rfc3339($0) == nil ? nil : $0 }
    }
    guard let document = try? JSONValue(reading: SystemCalls.head(of: file, Self.maxBytes)),
      document["schema"]?.string == Self.schema, let at = time(document["atMs"])
    else { return nil }
    var outages: [PodOutage] = []
    for value in document["outages"]?.elements ?? [] {
      func text(_ key: String) -> String { value[key]?.string ?? "" }
      guard let cause = PodOutage.Cause(rawValue: text("cause")), let began = time(value["fromMs"])
      else { return nil }
      var one = PodOutage(cause, began: began)
      (one.node, one.pod, one.ip) = (text("node"), text("pod"), value["ip"]?.string)
      (one.container, one.detail) = (text("container"), text("detail"))
      (one.stoppedAt, one.restartedAt) = (time(value["stoppedMs"]), time(value["restartedMs"]))
      one.ended = time(value["toMs"])
      one.exitCode = Int(value["exitCode"]?.integer ?? 0)
      one.restartCount = Int(value["restarts"]?.integer ?? 0)
      one.isRepeated = value["repeated"]?.bool == true
      one.mayBeStarting = value["mayBeStarting"]?.bool == true
      one.console = (value["console"]?.elements ?? []).compactMap(\.string).map { $0 + "\n" }
        .joined()
      outages.append(one)
    }
    self.init(context: document["context"]?.string, readAt: at, outages: outages)
  }
}
