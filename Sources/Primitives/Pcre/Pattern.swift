import CPCRE2

/// A compiled PCRE2 regular expression.
///
/// PCRE2 never modifies the compiled code, so threads may share it, each with its own `MatchScratch`. UTF mode is off,
/// since logs contain invalid UTF-8 and validation costs 200–600 ns per match.
///
/// The pattern is anchored at compile time, because JIT code does not support that option at match time. `$` matches
/// only at the very end.
/// Source: pcre2api(3), "Multithreading"; pcre2jit(3), "Unsupported options and pattern items".
@safe
public struct Pattern: ~Copyable, @unchecked Sendable {
  let code: OpaquePointer
  /// Number of capturing groups, the whole match not counted.
  public let captureCount: Int
  /// Maps the names of capture groups to their numbers.
  public let groupNames: [String: Int]
  /// Whether JIT compilation succeeded; without it, matching is 6–10 times slower.
  public let isCompiledToMachineCode: Bool

  /// The maximum number of capture groups, which is the capacity of `MatchScratch`.
  public static let maxGroups = 63

  /// Compiles `source`, using the JIT compiler if it is available.
  ///
  /// A pattern that is not anchored may match anywhere, and the match limit applies to each position separately.
  /// - Throws: `PatternError` for a faulty pattern, one of more than `maxGroups` groups, and one that begins with a verb
  ///   such as `(*NO_JIT)` or holds `\C`: patterns come from files, and these switch protections off.
  /// - Complexity: 40–60 µs for a pattern of a hundred bytes
  public init(_ source: String, isAnchored: Bool = true) throws(PatternError) {
    if source.utf8.starts(with: "(*".utf8) {
      throw PatternError(message: "a pattern may not begin with a verb", byteOffset: 0)
    }
    let options =
      (isAnchored ? PCRE2_ANCHORED : 0) | PCRE2_DOLLAR_ENDONLY | PCRE2_NEVER_UTF | PCRE2_NEVER_UCP
      | PCRE2_NEVER_BACKSLASH_C
    var errorNumber: Int32 = 0
    var errorOffset = 0
    var text = source
    let compiled = text.withUTF8 {
      unsafe pcre2_compile_8($0.baseAddress, $0.count, options, &errorNumber, &errorOffset, nil)
    }
    guard let compiled = unsafe compiled else {
      throw PatternError(message: Pattern.message(errorNumber), byteOffset: errorOffset)
    }
    let groups = unsafe Pattern.number(compiled, UInt32(PCRE2_INFO_CAPTURECOUNT))
    guard groups <= Pattern.maxGroups else {
      unsafe pcre2_code_free_8(compiled)
      throw PatternError(
        message: "\(groups) groups are more than \(Pattern.maxGroups)", byteOffset: 0)
    }
    unsafe code = compiled
    captureCount = groups
    unsafe groupNames = Pattern.names(compiled)
    unsafe isCompiledToMachineCode = pcre2_jit_compile_8(compiled, PCRE2_JIT_COMPLETE) == 0
  }

  deinit { unsafe pcre2_code_free_8(code) }

  /// The version of the linked PCRE2: `10.42`.
  public static var version: String {
    // The version string has at most 24 bytes. Source: pcre2api(3), PCRE2_CONFIG_VERSION.
    var text = [UInt8](repeating: 0, count: 64)
    _ = unsafe text.withUnsafeMutableBytes {
      unsafe pcre2_config_8(UInt32(PCRE2_CONFIG_VERSION), $0.baseAddress)
    }
    return String(decoding: text.prefix { $0 != 0 && $0 != UInt8(ascii: " ") }, as: UTF8.self)
  }

  private static func message(_ error: Int32) -> String {
    var text = [UInt8](repeating: 0, count: 256)
    let count = unsafe text.withUnsafeMutableBufferPointer {
      unsafe pcre2_get_error_message_8(error, $0.baseAddress, $0.count)
    }
    return count > 0 ? String(decoding: text.prefix(Int(count)), as: UTF8.self) : "error \(error)"
  }

  private static func number(_ code: OpaquePointer, _ what: UInt32) -> Int {
    var value: UInt32 = 0
    _ = unsafe pcre2_pattern_info_8(code, what, &value)
    return Int(value)
  }

  /// The name table: entries of equal size, two bytes of group number (high first), the name, a zero.
  ///
  /// Source: pcre2api(3), PCRE2_INFO_NAMETABLE.
  private static func names(_ code: OpaquePointer) -> [String: Int] {
    let count = unsafe number(code, UInt32(PCRE2_INFO_NAMECOUNT))
    let size = unsafe number(code, UInt32(PCRE2_INFO_NAMEENTRYSIZE))
    var table: UnsafePointer<UInt8>? = nil
    _ = unsafe pcre2_pattern_info_8(code, UInt32(PCRE2_INFO_NAMETABLE), &table)
    guard let table = unsafe table else { return [:] }
    var names: [String: Int] = [:]
    for entry in 0..<count {
      let start = entry * size
      let name = (2..<size).map { unsafe table[start + $0] }.prefix { $0 != 0 }
      let number = unsafe Int(table[start]) << 8 | Int(table[start + 1])
      names[String(decoding: name, as: UTF8.self)] = number
    }
    return names
  }
}

/// Why a pattern was not accepted.
public struct PatternError: Error, Equatable, Sendable {
  /// The error message, from PCRE2 or from our own checks.
  public var message: String
  /// The byte offset in the pattern at which the error was detected.
  public var byteOffset: Int

  /// The message in both languages; only common errors have a Chinese translation.
  package var words: Bilingual {
    PcreProblems.all.values.first { $0.translates(message) } ?? PcreWords.problem(message: message)
  }
}

/// A compiled pattern for lines, which any number of threads may match at the same time.
///
/// Each match makes a small allocation (about 30 ns) and uses the caller's stack. Code that matches nearly every line
/// of a log should use a `MatchScratch` instead.
@safe
package final class LineExpression: Hashable, Sendable {
  private let source: String
  package let pattern: Pattern

  /// Compiles `source`, throwing the same errors as `Pattern`.
  package init(_ source: String, isAnchored: Bool = true) throws(PatternError) {
    self.source = source
    pattern = try Pattern(source, isAnchored: isAnchored)
  }

  /// Compiles a built-in expression and traps if it is invalid.
  package init(known source: String) {
    self.source = source
    do throws(PatternError) { pattern = try Pattern(source) } catch {
      preconditionFailure("\(source): \(error.message) at \(error.byteOffset)")
    }
  }

  /// A match context that aborts after 100,000 steps, so that a pathological line costs under a millisecond.
  ///
  /// PCRE2 only reads a context while it matches. Source: pcre2api(3), "Multithreading".
  private nonisolated(unsafe) static let limits: OpaquePointer? = {
    let context = unsafe pcre2_match_context_create_8(nil)
    unsafe pcre2_set_match_limit_8(context, 100_000)
    return unsafe context
  }()

  /// Returns the ranges of the whole match and of each group, or nil if the line does not match or hits the step limit.
  package func match(_ line: ArraySlice<UInt8>) -> [Range<Int>?]? {
    let data = unsafe pcre2_match_data_create_from_pattern_8(pattern.code, nil)
    defer { unsafe pcre2_match_data_free_8(data) }
    let count = unsafe line.withUnsafeBufferPointer {
      unsafe pcre2_match_8(
        pattern.code, $0.baseAddress, $0.count, 0, 0, data, LineExpression.limits)
    }
    guard count > 0, let pairs = unsafe pcre2_get_ovector_pointer_8(data) else { return nil }
    return (0...pattern.captureCount).map { group in
      let (from, to) = unsafe (pairs[2 * group], pairs[2 * group + 1])
      return from == cpcre2_unset() ? nil : line.startIndex + from..<line.startIndex + to
    }
  }

  package static func == (a: LineExpression, b: LineExpression) -> Bool { a.source == b.source }
  package func hash(into hasher: inout Hasher) { hasher.combine(source) }
}

extension LineExpression {
  /// The text of the whole match and of each group; nil if `line` does not match.
  package func groups(of line: ArraySlice<UInt8>) -> [String?]? {
    match(line)?.map { range in range.map { String(decoding: line[$0], as: UTF8.self) } }
  }

  package func groups(of text: String) -> [String?]? { groups(of: Array(text.utf8)[...]) }

  /// The texts of the groups that took part in the match; empty if `line` does not match.
  package func captures(in line: ArraySlice<UInt8>) -> [String] {
    (match(line) ?? []).dropFirst().compactMap { range in
      range.map { String(decoding: line[$0], as: UTF8.self) }
    }
  }
}
