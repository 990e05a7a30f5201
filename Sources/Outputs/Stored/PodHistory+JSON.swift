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
      json.objects("outages", outages) { json, outage in
        json.member("node", outage.node)
        json.member("pod", outage.pod)
        json.member("ip", outage.ip)
        json.member("container", outage.container)
        json.member("cause", outage.cause)
        json.member("fromMs", outage.began)
        json.member("stoppedMs", outage.stoppedAt)
        json.member("restartedMs", outage.restartedAt)
        json.member("toMs", outage.ended)
        json.member("exitCode", outage.exitCode)
        json.member("restarts", outage.restartCount)
        json.member("repeated", outage.isRepeated)
        json.member("mayBeStarting", outage.mayBeStarting)
        json.member("detail", InputText(outage.detail))
        json.member("console", outage.console.split(separator: "\n").map { InputText(String($0)) })
      }
    }
  }

  /// Reads the stored form; nil if the file is damaged or of a later version.
  package init?(file: Path) {
    guard let document = try? JSONValue(reading: SystemCalls.head(of: file, Self.maxBytes)),
      document["schema"]?.string == Self.schema, let at = Self.time(document["atMs"])
    else { return nil }
    let outages = document.list("outages").compactMap(Self.outage)
    guard outages.count == document.list("outages").count else { return nil }
    self.init(context: document["context"]?.string, readAt: at, outages: outages)
  }

  private static func time(_ value: JSONValue?) -> Int64? { value?.integer(in: RFC3339.years) }

  private static func outage(_ json: JSONValue) -> PodOutage? {
    func text(_ key: String) -> String { json[key]?.string ?? "" }
    guard let cause = PodOutage.Cause(rawValue: text("cause")), let began = time(json["fromMs"])
    else { return nil }
    var outage = PodOutage(cause, began: began)
    outage.node = text("node")
    outage.pod = text("pod")
    outage.ip = json["ip"]?.string
    outage.container = text("container")
    outage.detail = text("detail")
    outage.stoppedAt = time(json["stoppedMs"])
    outage.restartedAt = time(json["restartedMs"])
    outage.ended = time(json["toMs"])
    outage.exitCode = Int(json["exitCode"]?.integer ?? 0)
    outage.restartCount = Int(json["restarts"]?.integer ?? 0)
    json.read("repeated", into: &outage.isRepeated)
    json.read("mayBeStarting", into: &outage.mayBeStarting)
    outage.console = json.list("console").compactMap(\.string).map { $0 + "\n" }.joined()
    return outage
  }
}
