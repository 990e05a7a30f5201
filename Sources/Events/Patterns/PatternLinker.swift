import Primitives

/// Combines pattern files into one ordered list, applying overrides and resolving references between patterns.
///
/// The result does not depend on the names or the order of the built-in files. docs/contributing/patterns.md describes the order.
struct PatternLinker {
  /// All patterns in matching order, with the reasons last.
  private(set) var definitions: [PatternDefinition] = []
  /// One warning for each `override` that replaces nothing.
  private(set) var warnings: [YamlFileError] = []
  /// The index in `definitions` for each id and alias.
  private var indexByID: [String: Int] = [:]

  /// Links the built-in files first, then the users' files in the given order.
  /// - Throws: An error for a duplicate id, an unknown id or a cycle in `before`.
  init(_ files: [PatternFile]) throws(YamlFileError) {
    for file in files.filter(\.isBuiltIn).sorted(by: PatternFile.precedes) {
      for pattern in file.patterns { try add(pattern) }
    }
    let builtInCount = definitions.count
    let sorted = definitions.indices.filter { definitions[$0].isReason }
      .sorted { definitions[$0].precedes(definitions[$1]) }
    let builtInReasons = try applyingBefore(to: sorted, builtIn: true)

    for file in files where !file.isBuiltIn {
      for pattern in file.patterns { try add(pattern) }
    }
    // An override keeps the position of the reason it replaces. Moving a general reason to the front would hide specific ones.
    let positioned = Set(builtInReasons)
    let added = definitions.indices.filter { !positioned.contains($0) }
      .sorted { definitions[$0].priority > definitions[$1].priority }
    let reasons = try applyingBefore(
      to: (added + builtInReasons).filter { definitions[$0].isReason }, builtIn: false)
    let all = Array(0..<builtInCount) + added.filter { $0 >= builtInCount }
    for index in definitions.indices { try resolveReferences(at: index) }
    let unordered = definitions
    definitions = (all.filter { !unordered[$0].isReason } + reasons).map { unordered[$0] }
  }

  private mutating func add(_ pattern: PatternDefinition) throws(YamlFileError) {
    var index = definitions.count
    if pattern.overrides, !pattern.isBuiltIn, let existing = indexByID[pattern.id] {
      index = try replace(at: existing, with: pattern)
      indexByID[pattern.id] = index
    } else {
      definitions.append(pattern)
      if pattern.overrides {
        warnings.append(pattern.failure(PatternWords.unusedOverride, at: pattern.place))
      }
    }
    for id in [pattern.id] + pattern.aliases {
      if let other = indexByID.updateValue(index, forKey: id), other != index {
        throw duplicate(id, in: pattern, firstUsedBy: definitions[other])
      }
    }
  }

  /// Applies an override, which inherits the other ids of the replaced pattern, and returns its index.
  private mutating func replace(
    at index: Int, with pattern: PatternDefinition
  ) throws(YamlFileError) -> Int {
    let old = definitions[index]
    if old.overrides, old.id != pattern.id {
      // The user overrides two patterns that have since been merged. Both overrides stay in effect.
      definitions[index].aliases.removeAll { $0 == pattern.id }
      definitions.append(pattern)
      return definitions.count - 1
    }
    guard old.isBuiltIn || old.file != pattern.file else {
      throw duplicate(pattern.id, in: pattern, firstUsedBy: old)
    }
    definitions[index] = pattern
    definitions[index].aliases += ([old.id] + old.aliases).filter {
      $0 != pattern.id && !pattern.aliases.contains($0)
    }
    return index
  }

  private func duplicate(
    _ id: String, in pattern: PatternDefinition, firstUsedBy first: PatternDefinition
  ) -> YamlFileError {
    let location = "\(first.file):\(first.fileLine)"
    return pattern.failure(PatternWords.usedID(id: id, place: location), at: pattern.place)
  }

  /// Moves each reason ahead of those it names in `before`, for either the built-in reasons or the users' reasons.
  private func applyingBefore(to reasons: [Int], builtIn: Bool) throws(YamlFileError) -> [Int] {
    var predecessors: [Int: [Int]] = [:]
    for index in reasons where definitions[index].isBuiltIn == builtIn {
      let pattern = definitions[index]
      for id in pattern.before {
        guard let target = indexByID[id], definitions[target].isReason else {
          throw pattern.failure(PatternWords.unknownBefore(id: id), at: pattern.beforePlace)
        }
        predecessors[target, default: []].append(index)
      }
    }
    var ordered: [Int] = []
    var emitted: Set<Int> = []
    for reason in reasons where !emitted.contains(reason) {
      var path = [reason]
      while let current = path.last {
        guard let next = predecessors[current]?.first(where: { !emitted.contains($0) }) else {
          emitted.insert(current)
          ordered.append(path.removeLast())
          continue
        }
        if let start = path.firstIndex(of: next) {
          let cycle: [Int] = [next] + path[start...].reversed()
          let ids = cycle.map { definitions[$0].id }.joined(separator: " -> ")
          let pattern = definitions[next]
          throw pattern.failure(PatternWords.beforeCycle(ids: ids), at: pattern.beforePlace)
        }
        path.append(next)
      }
    }
    return ordered
  }

  /// Replaces the aliases and prefixes in `follows` and `until` with current ids.
  private mutating func resolveReferences(at index: Int) throws(YamlFileError) {
    let pattern = definitions[index]
    guard var declaredError = pattern.declaredError else { return }
    var causes: Set<Int> = []
    for id in declaredError.follows {
      if !pattern.isBuiltIn {
        causes.formUnion(indexByID.filter { $0.key.hasPrefix(id) }.values)
      } else if let cause = indexByID[id] {
        causes.insert(cause)
      } else {
        throw pattern.failure(PatternWords.unknownFollows(id: id), at: pattern.place)
      }
    }
    declaredError.follows = causes.map { definitions[$0].id }.sorted()
    declaredError.until = declaredError.until.map { id in
      indexByID[id].map { definitions[$0].id } ?? id
    }
    definitions[index].declaredError = declaredError
  }
}

extension PatternDefinition {
  /// Compares by descending priority, then by id.
  fileprivate func precedes(_ other: PatternDefinition) -> Bool {
    priority != other.priority ? priority > other.priority : id < other.id
  }
}

extension PatternFile {
  /// Compares built-in files by descending priority, then by the id of their first pattern.
  package static func precedes(_ file: PatternFile, _ other: PatternFile) -> Bool {
    (file.patterns.first ?? PatternDefinition())
      .precedes(other.patterns.first ?? PatternDefinition())
  }
}
