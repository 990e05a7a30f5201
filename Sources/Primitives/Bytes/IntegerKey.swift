/// A key that is hashed by one multiplication.
///
/// The standard hash function took 7 % of a run over logs with faults. It protects against chosen keys, but ids are
/// numbers of our own.
public protocol IntegerKey: Hashable {
  /// The same for equal keys, and seldom for others.
  var bits: UInt64 { get }
}

extension IntegerKey {
  /// Hashes `bits`, for a key that is part of another.
  @inlinable
  public func hash(into hasher: inout Hasher) { hasher.combine(bits) }

  /// The requirement of `Hashable` by which sets and dictionaries hash their keys.
  @inlinable
  public func _rawHashValue(seed: Int) -> Int {
    let product = (bits ^ UInt64(truncatingIfNeeded: seed)).multipliedFullWidth(
      by: 0x9E37_79B9_7F4A_7C15)
    return Int(truncatingIfNeeded: product.high ^ product.low)
  }
}
