import Glibc

/// Measures the CPU time that `body` uses on this thread, which excludes waiting on a busy machine.
package func threadCPUTime(of body: () -> Void) -> Duration {
  var (start, end) = (timespec(), timespec())
  unsafe clock_gettime(CLOCK_THREAD_CPUTIME_ID, &start)
  body()
  unsafe clock_gettime(CLOCK_THREAD_CPUTIME_ID, &end)
  return .seconds(end.tv_sec - start.tv_sec) + .nanoseconds(end.tv_nsec - start.tv_nsec)
}
