import CIsal
import Glibc

/// Writes one gzip member (RFC 1952) to a file.
///
/// The filter of libarchive uses zlib, which takes ten times as long as ISA-L to make logs a quarter smaller.
@safe
final class GzipCompressor {
  let file: TemporaryFile
  private let stream: UnsafeMutablePointer<isal_zstream>
  private var output = [UInt8](repeating: 0, count: 64 * 1024)

  init(to file: TemporaryFile) throws(SystemError) {
    guard let stream = unsafe cisal_deflate_new() else { throw SystemError(ENOMEM) }
    self.file = file
    unsafe self.stream = stream
  }

  deinit { unsafe cisal_deflate_free(stream) }

  /// Compresses fewer than 4 GiB; some of the result may be held back until the next call.
  func write(_ bytes: UnsafeRawBufferPointer) throws(SystemError) {
    unsafe stream.pointee.next_in = UnsafeMutablePointer(
      mutating: bytes.baseAddress?.assumingMemoryBound(to: UInt8.self))
    unsafe stream.pointee.avail_in = UInt32(bytes.count)
    try deflate()
  }

  /// Writes what was held back, and the checksum.
  func finish() throws(SystemError) {
    unsafe stream.pointee.end_of_stream = 1
    try deflate()
  }

  private func deflate() throws(SystemError) {
    let stream = unsafe stream
    repeat {
      let code = unsafe output.withUnsafeMutableBufferPointer {
        unsafe stream.pointee.next_out = $0.baseAddress
        unsafe stream.pointee.avail_out = UInt32($0.count)
        return unsafe isal_deflate(stream)
      }
      guard code == 0 else { throw SystemError(EINVAL) }
      let count = unsafe output.count - Int(stream.pointee.avail_out)
      if count > 0 { try file.write(Array(output[..<count])) }
    } while unsafe stream.pointee.avail_out == 0 || stream.pointee.avail_in > 0
  }
}
