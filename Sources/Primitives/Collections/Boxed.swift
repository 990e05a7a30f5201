/// Stores a large optional value on the heap, so that its owner stays small and is cheap to copy.
@propertyWrapper
package struct Boxed<Wrapped: Sendable>: Sendable {
  /// Written only through a unique reference.
  private final class Box: @unchecked Sendable {
    var value: Wrapped?

    init(_ value: Wrapped?) { self.value = value }
  }

  private var box: Box?

  package init(wrappedValue: Wrapped?) { box = wrappedValue == nil ? nil : Box(wrappedValue) }

  /// Tests for a value without copying it.
  package var isSet: Bool { box != nil }

  package var wrappedValue: Wrapped? {
    get { box?.value }
    set { self = Boxed(wrappedValue: newValue) }
    _modify {
      let own = isKnownUniquelyReferenced(&box) ? box ?? Box(nil) : Box(box?.value)
      defer { box = own.value == nil ? nil : own }
      yield &own.value
    }
  }
}
