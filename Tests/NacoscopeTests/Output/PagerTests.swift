import Foundation
import TestSupport
import Testing

@Suite("Long terminal output goes through a pager")
struct PagerTests {
  /// A Python script that runs the program in a pseudo-terminal and prints its output and exit status.
  private static let terminal = """
    import fcntl, os, pty, struct, sys, termios
    process, end = pty.fork()
    if process == 0:
        fcntl.ioctl(1, termios.TIOCSWINSZ, struct.pack("HHHH", int(sys.argv.pop(1)), 80, 0, 0))
        # What is remarked there has no order with what the pager shows.
        os.dup2(os.open("/dev/null", os.O_WRONLY), 2)
        os.execv(sys.argv[1], sys.argv[1:])
    seen = b""
    while True:
        try:
            part = os.read(end, 65536)
        except OSError:
            break
        if not part:
            break
        seen += part
    status = os.waitstatus_to_exitcode(os.waitpid(process, 0)[1])
    sys.stdout.write(seen.decode().replace("\\r\\n", "\\n") + "status %d\\n" % status)
    """

  private func run(_ words: [String], pager: String?, rows: Int = 24) throws -> String {
    let process = Process()
    process.executableURL = URL(fileURLWithPath: "/usr/bin/python3")
    process.arguments = ["-c", Self.terminal, "\(rows)", ToolRunner.path] + words
    var environment = ProcessInfo.processInfo.environment
    environment["TERM"] = "xterm"
    environment["PAGER"] = pager
    process.environment = environment
    let out = Pipe()
    process.standardOutput = out
    try process.runWithDeadline()
    let seen = try out.fileHandleForReading.readToEnd() ?? Data()
    process.waitUntilExit()
    return String(decoding: seen, as: UTF8.self)
  }

  @Test(
    "PAGER receives only long output and does not change the exit status", .fullRunOnly)
  func chosen() throws {
    let fixture = Fixture("offline-one-node-behind").directory.path
    let words = [fixture, "--progress", "never", "--color", "never", "--fail-on", "warning"]
    let plain = try run(words, pager: "")
    #expect(plain.hasSuffix("status 1\n") && plain.contains(":8080"))
    #expect(try run(words, pager: "tr 0-9 x", rows: 10) == mangled(plain))
    #expect(try run(words, pager: "tr 0-9 x", rows: 50) == plain)
  }

  @Test("a terminal without a size gets no pager")
  func unseen() throws {
    #expect(try run(["--help"], pager: "tr a-z x", rows: 0).contains("nacoscope trace"))
  }

  @Test("without PAGER a short text is shown at once")
  func short() throws {
    let output = try run(["--version"], pager: nil)
    #expect(output.contains("nacoscope ") && output.hasSuffix("status 0\n"), "\(output)")
  }

  @Test("piped input needs no arguments, and empty stdin prints the usage hint")
  func piped() throws {
    let line = "java.net.UnknownHostException: jmenv.tbsite.net"
    let read = try ToolRunner.run("/bin/sh", ["-c", "echo '\(line)' | '\(ToolRunner.path)'"])
    #expect(read.out.contains("serverAddr") && read.err.isEmpty, "\(read.out)\(read.err)")
    let none = try ToolRunner.run("/bin/sh", ["-c", "'\(ToolRunner.path)' </dev/null"])
    #expect(none.status == 64 && none.err.contains("--help"))
  }

  private func mangled(_ text: String) -> String {
    let end = "status 1\n"
    return String(text.dropLast(end.count).map { $0.isNumber ? "x" : $0 }) + end
  }
}
