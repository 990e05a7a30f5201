import Foundation

/// Creates the stand-ins for programs that tests run.
package enum ShellScript {
  /// Writes an executable `/bin/sh` script that can be started at once.
  ///
  /// A child process writes the file. If the test process did, a child of a parallel test could inherit the open
  /// descriptor, and starting the script would fail with ETXTBSY until that child closed it.
  package static func write(_ body: String, to path: String) throws {
    let command = #"printf '#!/bin/sh\n%s\n' "$1" >"$0"; chmod +x "$0""#
    let words: [String] = ["timeout", "300", "/bin/sh", "-ec", command, path, body]
    let arguments = unsafe words.map { unsafe strdup($0) } + [nil]
    defer { unsafe arguments.forEach { unsafe free($0) } }
    var (writer, status): (pid_t, Int32) = (0, -1)
    // Foundation's `Process` leaks memory, which fails the tests under the address sanitizer.
    if unsafe posix_spawnp(&writer, words[0], nil, nil, arguments, environ) == 0 {
      while unsafe waitpid(writer, &status, 0) < 0, errno == EINTR {}
    }
    guard status == 0 else {
      throw CocoaError(.fileWriteUnknown, userInfo: [NSFilePathErrorKey: path])
    }
  }
}
