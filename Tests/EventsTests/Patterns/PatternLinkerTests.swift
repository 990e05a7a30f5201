import Primitives
import Testing

@testable import Events

@Suite("Pattern order, aliases and overrides")
struct PatternLinkerTests {
  /// Returns one line of YAML for a reason that matches `text`; `keys` adds further keys.
  private func reason(
    _ id: String, _ keys: String = "level: WARN", text: String = "disk full", follows: String = ""
  ) -> String {
    let words = "{en: x, zh: y}"
    return """
        - {id: \(id), \(keys), says: \(words), reason: '^.*\(text)', samples: [{line: \(text)}], \
      source: {class: C, versions: all, basis: log}, trouble: {severity: warning, \
      follows: [\(follows)], title: \(words), cause: \(words), remedy: \(words)}}
      """
  }

  private func match(_ id: String) -> String {
    """
      - {id: \(id), log: nacos, says: {en: x, zh: y}, match: '^started', \
    samples: [{line: started}], source: {class: C, versions: all}}
    """
  }

  private func builtIn(
    _ patterns: String..., priority: Int = 0, name: String = "in.yml"
  ) throws -> PatternFile {
    let text = "priority: \(priority)\npatterns:\n" + patterns.joined(separator: "\n")
    return try PatternFile(name: name, text: text, vocabulary: .events, isBuiltIn: true)
  }

  private func user(_ patterns: String...) throws -> PatternFile {
    let text = "patterns:\n" + patterns.joined(separator: "\n")
    return try PatternFile(name: "own.yml", text: text, vocabulary: .events)
  }

  private func order(_ files: PatternFile...) throws -> [String] {
    try PatternLinker(files).definitions.map(\.id)
  }

  private func failure(_ files: PatternFile...) -> String {
    do {
      _ = try PatternLinker(files)
      return ""
    } catch { return english(error.message) }
  }

  private func checkErrors(_ files: PatternFile...) throws -> [String] {
    let check = PatternSampleChecker(try PatternSet(files), thorough: true)
    return check.errors.map { english($0.message) }
  }

  @Test("Renaming and shuffling built-in files changes neither the order nor the tables")
  func shuffledFiles() throws {
    var tables: Set<String> = []
    for shuffle in [[0, 1, 2], [0, 2, 1], [1, 0, 2], [1, 2, 0], [2, 0, 1], [2, 1, 0]] {
      let names = shuffle.map { "\($0).yml" }
      let files = [
        try builtIn(match("x"), reason("d"), priority: 1, name: names[0]),
        try builtIn(match("n"), match("m"), reason("c"), reason("a"), name: names[1]),
        try builtIn(match("o"), reason("b"), name: names[2]),
      ]
      let set = try PatternSet(shuffle.map { files[$0] })
      #expect(set.definitions.map(\.id) == ["x", "n", "m", "o", "d", "a", "b", "c"])
      tables.insert(set.compiledText(hash: "h", fileNames: names))
    }
    #expect(tables.count == 1)
  }

  @Test("The key 'before' is transitive, accepts aliases and outranks priority")
  func before() throws {
    let first = try builtIn(reason("a", "aliases: [old]"), reason("b"), reason("e", "before: [a]"))
    let last = try builtIn(reason("c", "before: [old]"), reason("d", "before: [c]"), priority: -1)
    #expect(try order(last, first) == ["e", "d", "c", "a", "b"])
  }

  @Test("Cycles, unknown ids and duplicate aliases are errors with file and line")
  func errors() throws {
    let cases: [(file: PatternFile, start: String)] = [
      (
        try builtIn(reason("a", "before: [b]"), reason("b", "before: [a]")),
        "in.yml:3:21: 'a': 'before' forms a cycle: a -> b -> a;"
      ),
      (try user(reason("a", "before: [a]")), "own.yml:2:21: 'a': 'before' forms a cycle: a -> a;"),
      (try user(reason("a", "before: [z]")), "own.yml:2:21: 'a': 'before' names 'z'"),
      (
        try builtIn(reason("a", follows: "b."), reason("b.c")),
        "in.yml:3:10: 'a': 'follows' names 'b.'"
      ),
      (
        try builtIn(reason("a"), reason("b", "aliases: [a]")),
        "in.yml:4:10: 'b': the id 'a' is already used at in.yml:3;"
      ),
    ]
    for (file, start) in cases { #expect(failure(file).hasPrefix(start)) }
  }

  @Test("Users' reasons come first in their written order, and an override keeps its position")
  func usersFirst() throws {
    let shipped = try builtIn(reason("a"), reason("b"), priority: 9)
    let own = try user(reason("b", "override: true"), reason("z"), reason("y"))
    #expect(try order(shipped, own) == ["z", "y", "a", "b"])
    let moved = try user(reason("b", "override: true, before: [a]"))
    #expect(try order(shipped, moved) == ["b", "a"])
  }

  @Test("An override accepts an alias, and overrides of two merged patterns both apply")
  func overrideByAlias() throws {
    let shipped = try builtIn(reason("a", "aliases: [old]"), reason("b", follows: "a"))
    let linker = try PatternLinker([shipped, user(reason("old", "override: true"))])
    #expect(linker.definitions.map(\.id) == ["old", "b"])
    #expect(linker.definitions.first?.aliases == ["a"])
    #expect(linker.definitions.last?.declaredError?.follows == ["old"])
    let both = try user(reason("a", "override: true"), reason("old", "override: true"))
    #expect(try order(shipped, both) == ["old", "a", "b"])
  }

  @Test("The key 'follows' accepts aliases, and prefixes in users' files")
  func follows() throws {
    let shipped = try builtIn(
      reason("a", "aliases: [db.old]"), reason("db.new"), reason("z", follows: "db.old"))
    let linker = try PatternLinker([shipped, user(reason("own", follows: "db., missing"))])
    #expect(linker.definitions.first?.declaredError?.follows == ["a", "db.new"])
    #expect(linker.definitions.last?.declaredError?.follows == ["a"])
  }

  @Test("The check suggests 'before' for a reason that loses its sample, unless a user's one wins")
  func lostSample() throws {
    let general = reason("a", text: "disk")
    let lost = try checkErrors(builtIn(general, reason("b")))
    #expect(lost.count == 1)
    #expect(lost.first?.contains("add 'before: [a]'") == true)
    #expect(try checkErrors(builtIn(general, reason("b", "before: [a]"))) == [])
    #expect(try checkErrors(builtIn(reason("b")), user(general)) == [])
  }
}
