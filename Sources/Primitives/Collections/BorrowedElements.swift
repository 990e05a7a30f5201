/// A view of an array whose algorithms pass each element in place.
///
/// Those of `Array` copy the element, with a retain for each string and list in it, whenever the closure calls a function
/// of another file. For findings and operations that costs far more than the call. A key path in place of a closure copies too.
package struct BorrowedElements<Element> {
  fileprivate let array: [Element]

  package func withElement<Value>(at index: Int, _ body: (Element) -> Value) -> Value {
    array.span.withElement(at: index, body)
  }

  /// Calls `body` with each element in order.
  package func visit(_ body: (Element) -> Void) {
    for index in 0..<array.count { withElement(at: index, body) }
  }

  package func map<Value>(_ transform: (Element) -> Value) -> [Value] {
    var values: [Value] = []
    values.reserveCapacity(array.count)
    visit { values.append(transform($0)) }
    return values
  }

  package func indices(where isIncluded: (Element) -> Bool) -> [Int] {
    (0..<array.count).filter { withElement(at: $0, isIncluded) }
  }

  package func filter(_ isIncluded: (Element) -> Bool) -> [Element] {
    let included = indices(where: isIncluded)
    guard !included.isEmpty else { return [] }
    return included.count == array.count ? array : included.map { array[$0] }
  }

  package func first(where isWanted: (Element) -> Bool) -> Element? {
    (0..<array.count).first { withElement(at: $0, isWanted) }.map { array[$0] }
  }

  package func last(where isWanted: (Element) -> Bool) -> Element? {
    (0..<array.count).last { withElement(at: $0, isWanted) }.map { array[$0] }
  }

  package func contains(where isWanted: (Element) -> Bool) -> Bool {
    (0..<array.count).contains { withElement(at: $0, isWanted) }
  }
}

extension Array {
  package var borrowed: BorrowedElements<Element> { BorrowedElements(array: self) }
}

extension Span where Element: ~Copyable {
  /// Passes an element by address, since it is not known to be copyable here.
  @inline(never)
  fileprivate func withElement<Value>(at index: Int, _ body: (borrowing Element) -> Value) -> Value
  {
    body(self[index])
  }
}
