package import Primitives

/// The placeholders of a remedy that depend on who logged the error.
package enum AdvicePlaceholder: String, CaseIterable {
  case host = "this-host"
  /// Marks where the advice for a Nacos server begins.
  case serverOnly = "server-only"

  private var mark: String { "{\(rawValue)}" }

  /// Fills the placeholders; `writer` is nil if it is unknown, as for a pasted line.
  package static func fill(_ advice: Bilingual, for writer: WriterRole? = nil) -> Bilingual {
    guard advice.contains(where: { $0.utf8.contains(UInt8(ascii: "{")) }) else { return advice }
    let advice = advice.map { text in
      let parts = text.split(separator: serverOnly.mark, omittingEmptySubsequences: false)
      guard writer == .application, parts.count > 1 else { return parts.joined() }
      return String(parts[0].dropLast(parts[0].last == " " ? 1 : 0))
    }
    return advice.filling(
      host.mark, with: writer == nil ? ErrorWords.thisHost : ErrorWords.hostOf(node: "{node}"))
  }
}
