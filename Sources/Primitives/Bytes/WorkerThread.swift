import CBytes
import Glibc
import Synchronization

/// A thread that runs one function and handles no signal.
package final class WorkerThread {
  private let body: () -> Void
  private var handle = pthread_t()

  /// Starts the thread; nil if the system refuses.
  package init?(_ body: @escaping () -> Void) {
    self.body = body
    var (all, before) = (sigset_t(), sigset_t())
    unsafe sigfillset(&all)
    unsafe pthread_sigmask(SIG_SETMASK, &all, &before)
    defer { unsafe pthread_sigmask(SIG_SETMASK, &before, nil) }
    let context = unsafe Unmanaged.passRetained(self)
    var started = pthread_t()
    let failed = unsafe pthread_create(
      &started, nil,
      { context in
        guard let context = unsafe context else { return nil }
        cbytes_open_bins()
        unsafe Unmanaged<WorkerThread>.fromOpaque(context).takeRetainedValue().body()
        cbytes_close_bins()
        return nil
      }, context.toOpaque())
    guard failed == 0 else {
      unsafe context.release()
      return nil
    }
    handle = started
  }

  /// Waits until the function has returned; call it once.
  package func join() { pthread_join(handle, nil) }
}

extension WorkerThread {
  /// Returns the results of two functions, of which `other` runs on a thread of its own if `isAllowed`.
  ///
  /// Neither may change anything that the other reads.
  package static func both<Own, Other>(
    _ own: () -> Own, and other: @escaping () -> Other, isAllowed: Bool
  ) -> (Own, Other) {
    var otherResult: Other?
    let thread = isAllowed ? WorkerThread { otherResult = other() } : nil
    let ownResult = own()
    thread?.join()
    return (ownResult, otherResult ?? other())
  }
}

extension Array {
  /// Transforms the elements with one thread for each function, and returns the results in the order of the elements.
  ///
  /// The first function runs on the calling thread. The functions must not change anything that another one reads.
  package func map<Value>(spreadOver transforms: [(Element) -> Value]) -> [Value] {
    let work = SharedWork<Value>(count: count)
    let threads = transforms.dropFirst().compactMap { transform in
      WorkerThread { work.run { transform(self[$0]) } }
    }
    work.run { transforms[0](self[$0]) }
    for thread in threads { thread.join() }
    return work.results
  }
}

/// Hands each index to one thread, which alone writes that result.
@safe
private final class SharedWork<Value> {
  private let next = Atomic(0)
  private let slots: UnsafeMutableBufferPointer<Value?>

  init(count: Int) {
    unsafe slots = .allocate(capacity: count)
    unsafe slots.initialize(repeating: nil)
  }

  deinit {
    unsafe slots.deinitialize()
    unsafe slots.deallocate()
  }

  var results: [Value] { unsafe slots.compactMap { $0 } }

  func run(_ compute: (Int) -> Value) {
    while case let index = next.add(1, ordering: .relaxed).oldValue, unsafe index < slots.count {
      unsafe slots[index] = compute(index)
    }
  }
}
