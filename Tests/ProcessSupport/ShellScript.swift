import Foundation

/// Creates the stand-ins for programs that tests run.
package enum ShellScript {
  /// Writes an executable `/bin/sh` script that can be started at once.
  ///
  /// A child process writes the file. If the test process did, a child of a parallel test could inherit the open
  /// descriptor, and starting the script would fail with ETXTBSY until that child closed it.
  package static func write(_ body: String, to path: String) throws {
    let writer = Process()
    writer.executableURL = URL(fileURLWithPath: "/bin/sh")
    writer.arguments = ["-ec", #"printf '#!/bin/sh\n%s\n' "$1" >"$0"; chmod +x "$0""#, path, body]
    try writer.runWithDeadline()
    writer.waitUntilExit()
    guard writer.terminationStatus == 0 else {
      throw CocoaError(.fileWriteUnknown, userInfo: [NSFilePathErrorKey: path])
    }
  }
}
