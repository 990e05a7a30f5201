import JSON
import Primitives

// Access to documents that other programs or releases wrote: a missing or wrongly typed value gives an empty result.
extension JSONValue? {
  subscript(key: String) -> JSONValue? { self?[key] }

  var list: [JSONValue] { self?.elements ?? [] }
  var text: String { self?.string ?? "" }
  var integerOrZero: Int64 { self?.integer ?? 0 }
  var isTrue: Bool { self?.bool == true }
  var isFalse: Bool { self?.bool == false }

  /// The case that the value names; nil if this release does not know it.
  func word<Word: RawRepresentable<String>>() -> Word? { Word(rawValue: text) }
}
