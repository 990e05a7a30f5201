package import Primitives

/// The conditions and shared names in a piece of advice (docs/contributing/patterns.md, Versions and platforms).
///
///     {on <3}Set {setting:token-key}.{/} {if pod}Delete the pod.{/}
package struct AdviceTemplate {
  enum Condition {
    /// `isLabelled` adds the range in words if the version does not decide it.
    case versions(VersionRange, isLabelled: Bool)
    case pod(Bool)
    case application
    case standalone(Bool)
  }

  enum Piece {
    case text(Substring)
    case open(Condition)
    case close
    /// `namesAll` gives the names of all versions if the version is unknown.
    case term(NacosTerm, id: Substring, namesAll: Bool)
  }

  struct Mistake: Error {
    let words: Bilingual
  }

  private(set) var pieces: [Piece] = []

  private static let openings = ["if ", "on ", "setting:", "path:", "/}"].map { Array($0.utf8) }

  /// Whether the content of a pair of braces belongs to this syntax, rather than being a placeholder.
  package static func isDirective(_ name: String) -> Bool { hasDirective("{\(name)}") }

  /// Fast enough to call for each finding.
  package static func hasDirective(_ text: String) -> Bool {
    hasBrace(in: text, followedBy: openings)
  }

  /// Whether one of `openings` directly follows a `{`.
  static func hasBrace(in text: String, followedBy openings: [[UInt8]]) -> Bool {
    let utf8 = text.utf8
    var at = 0
    while let brace = ByteSearch.find(UInt8(ascii: "{"), in: utf8.span, from: at) {
      at = brace + 1
      for opening in openings where ByteSearch.hasPrefix(opening, in: utf8.span, from: at) {
        return true
      }
    }
    return false
  }

  /// Throws the first mistake in a text, with its place in the file.
  package static func check(_ text: Bilingual, in file: YamlFile, at node: YamlNode)
    throws(YamlFileError)
  {
    guard text.contains(where: hasDirective) else { return }
    do throws(Mistake) {
      for language in Language.allCases { _ = try AdviceTemplate(language.pick(text)) }
    } catch { throw file.failure(error.words, at: node) }
  }

  /// Parses a text, and checks that each name exists in all versions for which it is given.
  init(_ text: String) throws(Mistake) {
    var ranges = [VersionRange()]
    var rest = text[...]
    while let open = rest.firstIndex(of: "{"), let close = rest[open...].firstIndex(of: "}") {
      let name = rest[open..<close].dropFirst()
      guard Self.isDirective(String(name)) else {
        pieces.append(.text(rest[...open]))
        rest = rest[open...].dropFirst()
        continue
      }
      let piece = try Self.piece(name)
      try Self.check(piece, written: name, within: &ranges)
      pieces += [.text(rest[..<open]), piece]
      rest = rest[close...].dropFirst()
    }
    pieces.append(.text(rest))
    guard ranges.count == 1 else { throw Mistake(words: AdviceWords.unbalanced) }
  }

  private static func piece(_ name: Substring) throws(Mistake) -> Piece {
    if name == "/" { return .close }
    if name.hasPrefix("if ") || name.hasPrefix("on ") {
      let (text, isLabelled) = (name.dropFirst(3), name.hasPrefix("on "))
      if !isLabelled, text == "pod" || text == "!pod" { return .open(.pod(text == "pod")) }
      if !isLabelled, text == "application" { return .open(.application) }
      if !isLabelled, text == "standalone" || text == "cluster" {
        return .open(.standalone(text == "standalone"))
      }
      guard let range = VersionRange(text) else {
        throw Mistake(words: AdviceWords.badCondition(text: text))
      }
      if isLabelled, range.since != nil, range.before != nil {
        throw Mistake(words: AdviceWords.badLabel(text: text))
      }
      return .open(.versions(range, isLabelled: isLabelled))
    }
    let namesAll = name.hasSuffix(" all")
    let id = String(name.drop { $0 != ":" }.dropFirst().dropLast(namesAll ? 4 : 0))
    guard let term = name.hasPrefix("path:") ? NacosPath(rawValue: id)?.term : NacosSettings.all[id]
    else { throw Mistake(words: AdviceWords.unknownTerm(text: name)) }
    return .term(term, id: name, namesAll: namesAll)
  }

  /// `ranges` has the versions for which each open condition holds.
  private static func check(_ piece: Piece, written: Substring, within ranges: inout [VersionRange])
    throws(Mistake)
  {
    let current = ranges[ranges.count - 1]
    switch piece {
    case .text: break
    case .open(.pod), .open(.application), .open(.standalone): ranges.append(current)
    case .open(.versions(let range, _)):
      guard let common = current.intersection(range) else {
        throw Mistake(words: AdviceWords.neverApplies(text: written))
      }
      ranges.append(common)
    case .close:
      guard ranges.count > 1 else { throw Mistake(words: AdviceWords.unbalanced) }
      ranges.removeLast()
    case .term(let term, let id, _):
      guard term.versions.contains(current) else {
        throw Mistake(words: AdviceWords.needsRange(text: id))
      }
    }
  }
}
