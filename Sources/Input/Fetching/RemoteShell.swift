import Primitives

/// Both ends of the protocol with which `LogMirror` lists and reads remote files.
///
/// A request is one line. A reply is the output of a command and a trailer with a number, usually the exit status.
/// The trailer holds a random key, so no file can contain it, and a file that shrinks cannot break the framing.
///
///     KEY                       what the login printed; the number is the remote time
///     list MINUTES              a line per file: DEVICE:INODE SIZE MTIME NAME; the first may add `olderLogsMark`
///     read OFFSET COUNT NAME    at most COUNT bytes
///
/// Requests are pipelined. The caller moves the bytes.
final class RemoteShell {
  struct Reply {
    let bytes: [UInt8]
    let status: Int64
  }
  typealias Handler = (Reply) throws(MirrorError) -> Void

  /// The status of a read whose file does not exist.
  static let missingStatus: Int64 = 3
  /// The size limit of a reply, and so of the buffer.
  static let maxReplyBytes = 8 << 20

  /// The remote end, which ends with its input or, where `read` can time out, after five minutes without a request.
  ///
  /// A request starts one process with current GNU tools; the fallbacks are for BusyBox and coreutils before 8.16. A
  /// range is read with one system call, so it cannot mix the bytes from before and after a truncation. A pod that
  /// is starting gets its `logs` directory late. `cluster.conf` rarely changes, and is checked in every 20th listing.
  static let script =
    RemoteSource.fileSelection
    + #"export LC_ALL=C; stat -L -c %s . >/dev/null || exit 2; "#
    + #"command -v dd >/dev/null || dd || exit 2; "#
    + #"status() { stat -L -c "%d:%i %s %Y %n" "$@"; }; "#
    + #"if find . -maxdepth 0 -printf "" 2>/dev/null; "#
    + #"then list() { logs -printf "%D:%i %s %T@ %p\n"; }; "#
    + #"else list() { logs -exec stat -L -c "%d:%i %s %Y %n" "{}" +; }; fi; "#
    + #"if dd if=/dev/null iflag=skip_bytes 2>/dev/null; "#
    + #"then range() { dd iflag=skip_bytes skip=$1 bs=$2 count=1; }; "#
    + #"else range() { dd bs=1 skip=$1 count=0 && dd bs=$2 count=1; }; fi; "#
    + #"t=; echo | read -t9 k 2>/dev/null && t=-t300; "#
    + #"end() { printf "\nnacoscope-end %s %s\n" "$k" "$1" || exit; }; "#
    + #"read -r k || exit; end "$(date +%s)"; i=0; "#
    + #"while IFS=" " read $t -r c a b f; do if [ "$c" = list ]; "#
    + #"then [ -e "$p" ] && [ ! -d "$p/logs" ] && cd "$h" || enter; m=$a; list 2>&1; s=$?; "#
    + #"[ $i = 0 ] && older; "#
    + #"[ $((i % 20)) = 0 ] && conf=$(status ./conf/cluster.conf 2>/dev/null); i=$((i + 1)); "#
    + #"echo "$conf"; else f=${f%/}; range "$a" "$b" 2>/dev/null <"$f"; s=$?; "#
    + #"[ $s = 0 ] || [ -e "$f" ] || s=\#(missingStatus); fi; end $s; done"#

  private static let trailer: StaticString = "\nnacoscope-end "
  private static let maxTrailerBytes = 80

  /// The requests that the caller has not sent yet.
  var outgoing: [UInt8] = []
  private let key = Array(String(UInt64.random(in: 1 << 63 ... .max), radix: 16).utf8)
  private var handlers: [Handler] = []
  private(set) var buffer: [UInt8] = []
  /// No trailer starts before this index of `buffer`.
  private var searched = 0

  var isWaiting: Bool { !handlers.isEmpty }

  func greet(_ handler: @escaping Handler) { request(key, handler) }

  func list(minutes: Int64, _ handler: @escaping Handler) {
    request(Array("list \(minutes)".utf8), handler)
  }

  func read(_ file: RemoteFile, _ range: Range<Int64>, _ handler: @escaping Handler) {
    // The last slash protects spaces at the end of the name.
    let start = Array("read \(range.lowerBound) \(range.count) ./".utf8)
    request(start + file.name.bytes + [UInt8(ascii: "/")], handler)
  }

  private func request(_ line: [UInt8], _ handler: @escaping Handler) {
    outgoing += line + [0x0A]
    handlers.append(handler)
  }

  /// Passes each reply that these bytes complete to the handler of its request.
  func receive(_ bytes: [UInt8]) throws(MirrorError) {
    buffer += bytes
    while let reply = nextReply() {
      guard isWaiting else { throw .invalidReply }
      try handlers.removeFirst()(reply)
    }
    if buffer.count > RemoteShell.maxReplyBytes { throw .invalidReply }
  }

  private func nextReply() -> Reply? {
    // Optimised builds cannot borrow a span from a mutable property.
    let received = buffer
    while let start = ByteSearch.find(RemoteShell.trailer, in: received.span, from: searched),
      let end = ByteSearch.find(0x0A, in: received.span, from: start + 1)
    {
      searched = end
      let words = buffer[start..<end].split(separator: 0x20, omittingEmptySubsequences: false)
      guard words.count == 3, words[1] == key[...] else { continue }
      let status = UInt32(String(decoding: words[2], as: UTF8.self)) ?? 0
      let reply = Reply(bytes: Array(buffer[..<start]), status: Int64(status))
      (buffer, searched) = (Array(buffer[(end + 1)...]), 0)
      return reply
    }
    searched = max(searched, buffer.count - RemoteShell.maxTrailerBytes)
    return nil
  }
}

/// A reason to give up a connection.
package enum MirrorError: Error, Equatable {
  case invalidReply
  /// No file could be listed, with the remote message.
  case notListed(String)
  case notWritten(SystemError)
}

/// One line of a remote listing.
struct RemoteFile: Equatable {
  /// The device and inode.
  let identity: String
  let size: Int64
  /// In seconds since the epoch, on the remote clock.
  let modified: Double
  /// A relative path that cannot lead out of a directory.
  let name: Path

  /// Parses a line, or returns nil if it is a message or has an unsafe name.
  init?(_ line: ArraySlice<UInt8>) {
    let words = line.split(separator: 0x20, maxSplits: 3)
    let numbers = words.prefix(3).map { String(decoding: $0, as: UTF8.self) }
    guard words.count == 4, let size = Int64(numbers[1]), size >= 0,
      let modified = Double(numbers[2]), abs(modified) < 1e12,
      words[3].starts(with: "./".utf8), !words[3].contains(where: { $0 < 0x20 })
    else { return nil }
    let parts = words[3].split(separator: 0x2F).filter { $0 != [0x2E] }
    guard !parts.isEmpty, !parts.contains([0x2E, 0x2E]) else { return nil }
    (identity, self.size, self.modified) = (numbers[0], size, modified)
    name = Path(Array(parts.joined(separator: [0x2F])))
  }

  /// The directory and the name without date and counter, which the rotated files of a log share.
  var log: Path { name.parent.appending(Path(LogFileName(name).baseName)) }
  var isRotated: Bool { LogFileName(name).hasSuffix }
}
