import Glibc

enum Sleep {
  /// Sleeps for `count` ms, or until a signal arrives or one of `descriptors` is readable.
  static func milliseconds(_ count: Int64, orUntilReadable descriptors: [Int32] = []) {
    var entries = descriptors.map { pollfd(fd: $0, events: Int16(POLLIN), revents: 0) }
    _ = unsafe poll(&entries, nfds_t(descriptors.count), Int32(clamping: max(0, count)))
  }
}
