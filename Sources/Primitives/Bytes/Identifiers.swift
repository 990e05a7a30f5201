/// Identifies a Nacos server whose logs are read.
///
/// Ids are consecutive from 1, and 0 means no node.
public struct NodeID: IntegerKey, Strideable, Sendable, BitwiseCopyable {
  /// The numeric value of the id.
  public var rawValue: UInt16
  /// Creates an id from its numeric value.
  public init(_ rawValue: UInt16) { self.rawValue = rawValue }
  /// The id as a key.
  @inlinable public var bits: UInt64 { UInt64(rawValue) }
  /// The id that means no node.
  public static let none = NodeID(0)
  /// Whether this id refers to no node.
  public var isNone: Bool { rawValue == 0 }
  /// Orders by number, which matches the order of the node names.
  public static func < (a: NodeID, b: NodeID) -> Bool { a.rawValue < b.rawValue }
  /// Whether both ids refer to the same node.
  public static func == (a: NodeID, b: NodeID) -> Bool { a.rawValue == b.rawValue }
  /// The id that comes `count` places later.
  public func advanced(by count: Int) -> NodeID { NodeID(UInt16(Int(rawValue) + count)) }
  /// The number of places by which `other` comes later.
  public func distance(to other: NodeID) -> Int { Int(other.rawValue) - Int(rawValue) }
}

/// One log stream of one node: a rotated set of files read as one.
///
/// Dense, from 0.
public struct SourceID: Hashable, Comparable, Sendable, BitwiseCopyable {
  /// The numeric value of the id.
  public var rawValue: UInt16
  /// Creates an id from its numeric value.
  public init(_ rawValue: UInt16) { self.rawValue = rawValue }
  /// Orders sources by number.
  public static func < (a: SourceID, b: SourceID) -> Bool { a.rawValue < b.rawValue }
}

/// The id of a named entity in the logs, numbered from 1 in order of first appearance; 0 means absent.
public protocol DenseID: IntegerKey, Sendable, BitwiseCopyable {
  /// The numeric value of the id.
  var rawValue: UInt32 { get }
  /// Creates an id from its numeric value.
  init(_ rawValue: UInt32)
}

extension DenseID {
  /// The id as a key.
  @inlinable @inline(__always) public var bits: UInt64 { UInt64(rawValue) }
  /// The id that represents an absent value.
  @inlinable @inline(__always) public static var none: Self { Self(0) }
  /// Whether this id represents an absent value.
  @inlinable @inline(__always) public var isNone: Bool { rawValue == 0 }
  /// A table key with this id in its upper half and `other` in its lower half.
  @inlinable @inline(__always) public func key(with other: some DenseID) -> UInt64 {
    UInt64(rawValue) << 32 | UInt64(other.rawValue)
  }
}

/// Identifies an interned string, such as an address, a raft group or a user agent.
public struct NameID: DenseID {
  /// The numeric value of the id.
  public var rawValue: UInt32
  /// Creates an id from its numeric value.
  public init(_ rawValue: UInt32) { self.rawValue = rawValue }
}

/// A service: namespace, group and name.
public struct ServiceID: DenseID {
  /// The numeric value of the id.
  public var rawValue: UInt32
  /// Creates an id from its numeric value.
  public init(_ rawValue: UInt32) { self.rawValue = rawValue }
}

/// An `ip:port`.
public struct AddressID: DenseID {
  /// The numeric value of the id.
  public var rawValue: UInt32
  /// Creates an id from its numeric value.
  public init(_ rawValue: UInt32) { self.rawValue = rawValue }
}

/// Identifies an instance: an address registered for one service.
public struct InstanceID: DenseID {
  /// The numeric value of the id.
  public var rawValue: UInt32
  /// Creates an id from its numeric value.
  public init(_ rawValue: UInt32) { self.rawValue = rawValue }
}

/// Identifies the client that published an instance: a gRPC connection id or `ip:port#true|false`.
public struct ClientID: DenseID {
  /// The numeric value of the id.
  public var rawValue: UInt32
  /// Creates an id from its numeric value.
  public init(_ rawValue: UInt32) { self.rawValue = rawValue }
}

/// The location of a record in the log files, from which it can be read again.
public struct RecordRef: Hashable, Sendable, BitwiseCopyable {
  /// The log stream.
  public var source: SourceID
  /// Which file of the stream, in rotation order, from 0.
  public var file: UInt16
  /// Bytes from the record's first to its last, the final line terminator excluded; capped at UInt32.max.
  public var length: UInt32
  /// 1-based number of the record's first line in that file (uncompressed).
  public var line: UInt32
  /// Byte offset of the record in that file (uncompressed).
  public var offset: Int64
  /// A reference to `length` bytes at `offset`.
  public init(source: SourceID, file: UInt16, offset: Int64, length: UInt32, line: UInt32) {
    self.source = source
    self.file = file
    self.length = length
    self.line = line
    self.offset = offset
  }

  /// Hashes one word, which takes half as long as hashing each field.
  public func hash(into hasher: inout Hasher) {
    hasher.combine(
      UInt64(truncatingIfNeeded: offset) ^ UInt64(file) << 36 ^ UInt64(source.rawValue) << 48)
  }
}

/// A record's file offset and length, packed into eight bytes for large tables.
///
/// The value is offset × 2²¹ + length, which is enough for records of 1 MiB and files under 8 TiB.
public struct RecordExtent: Sendable, BitwiseCopyable {
  @usableFromInline let packed: UInt64

  @usableFromInline static var lengths: UInt64 { (1 << 21) - 1 }

  /// Packs the offset and length of `ref`, clamping a length that does not fit.
  @inlinable @inline(__always)
  public init(_ ref: RecordRef) {
    packed =
      UInt64(truncatingIfNeeded: ref.offset) &<< 21
      | min(UInt64(ref.length), RecordExtent.lengths)
  }

  /// Whether the offset and length of `ref` can be packed without loss.
  @inlinable @inline(__always)
  public static func holds(_ ref: RecordRef) -> Bool {
    UInt64(ref.length) <= lengths && UInt64(bitPattern: ref.offset) < 1 << 43
  }

  /// Byte offset in the file.
  @inlinable @inline(__always)
  public var offset: Int64 { Int64(packed &>> 21) }
  /// The record's length in bytes.
  @inlinable @inline(__always)
  public var length: UInt32 { UInt32(truncatingIfNeeded: packed & RecordExtent.lengths) }
}
