package import Primitives

/// Completes the commands in a remedy that test an address: `nc -vz HOST PORT`, `nc -vz HOST 9848` and `http://HOST:8848`.
package struct AdviceAddress {
  /// The field in which a pattern captures the address that its remedy tests, if no text shows it.
  package static let field = "target"
  /// The field that can say that the connection is one of gRPC.
  static let protocolField = "name"
  /// The default Nacos ports, which the advice in patterns assumes.
  package static let usualPorts = [7848, 8848, 9848, 9849]

  /// Whether the advice names a default port, in any language.
  package static func assumesUsualPorts(_ advice: Bilingual) -> Bool {
    advice.contains {
      $0.split { !$0.isASCII || !$0.isNumber }.contains { usualPorts.contains(Int($0) ?? 0) }
    }
  }

  /// Whether a captured field says that a request used gRPC, although the line names the main port of its target.
  package static func isGRPC(_ field: (name: String, value: String)) -> Bool {
    field == (protocolField, "grpc")
  }

  /// Anybody can get text into a log, so only a plain host and port may enter a command.
  private static let address = LineExpression(
    known: #"(?:\w+://|[\w.-]*/)?(\w[\w.-]{0,120})(?::(\d{1,5}))?\z"#)
  private static let command = LineExpression(
    known: #"(?s).*?(nc -vz HOST (PORT|\d+)|(?<=//)HOST:(\d+))"#)
  private static let exampleHost = "nacos.example"

  private var host: String?
  private var port: Int?

  /// Takes the address from a line; any other text leaves it unknown.
  package init(_ logged: String = "") {
    guard let groups = Self.address.groups(of: logged) else { return }
    (host, port) = (groups[1], groups[2].flatMap { Int($0) })
  }

  /// The advice with the real address, or with words in place of each command that lacks one.
  package func fill(_ advice: Bilingual) -> Bilingual {
    Bilingual { fill(advice, in: $0) }
  }

  private func fill(_ advice: Bilingual, in language: Language) -> String {
    var bytes = Array(language.pick(advice).utf8)
    while let groups = Self.command.match(bytes[...]), let range = groups[1] {
      let asked = (groups[2] ?? groups[3]).flatMap {
        Int(String(decoding: bytes[$0], as: UTF8.self))
      }
      let host = host(at: asked)
      let filled =
        if groups[2] == nil {
          "\(host ?? Self.exampleHost):\(asked ?? 0)"
        } else if let host, let port = asked ?? port {
          "nc -vz \(host) \(port)"
        } else {
          language.pick(asked.map { ErrorWords.probePort(port: "\($0)") } ?? ErrorWords.probe)
        }
      bytes.replaceSubrange(range, with: filled.utf8)
    }
    return String(decoding: bytes, as: UTF8.self)
  }

  /// The host, unless its port shows that it is another kind of server than the command means.
  private func host(at asked: Int?) -> String? {
    guard let asked, let port else { return host }
    return asked == port || [asked, port].allSatisfy(Self.usualPorts.contains) ? host : nil
  }
}
