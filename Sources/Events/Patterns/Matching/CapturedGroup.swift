public import Primitives

/// The text captured by one group of a pattern match.
public struct CapturedGroup: BitwiseCopyable, Sendable {
  /// The range of the captured text in the buffer, or `ByteRange.none` if the group did not participate in the match.
  public var range: ByteRange
  /// The captured text as an integer, or `unparsed` if it has not been parsed.
  ///
  /// A field program parses digits while it scans them. Undefined if the group did not participate in the match.
  public var value: Int64

  /// The sentinel for a `value` that has not been parsed; no number of up to eighteen digits equals it.
  public static let unparsed = Int64.min

  /// A group that did not participate in the match.
  public static let none = CapturedGroup(.none)

  /// Creates a group from its range and, if already parsed, its integer value.
  @inlinable @inline(__always)
  public init(_ range: ByteRange, value: Int64 = Int64.min) {
    self.range = range
    self.value = value
  }

  /// The index of an always-empty slot after the real groups, used for fields that a pattern does not have.
  package static let noGroup = PatternMatcher.maxGroups + 1
  /// The number of slots needed for all groups of a match plus `noGroup`.
  package static let slotCount = noGroup + 1
}
