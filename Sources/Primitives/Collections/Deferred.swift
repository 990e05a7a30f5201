/// A value that is computed when it is first read; copies of its owner share the result.
package final class Deferred<Value> {
  private let compute: () -> Value
  package private(set) lazy var value = compute()

  package init(_ compute: @escaping () -> Value) { self.compute = compute }
}
