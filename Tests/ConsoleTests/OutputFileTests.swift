import Glibc
import Input
import Primitives
import Testing

@testable import Console

extension OutputFile {
  fileprivate func replace(with bytes: [UInt8]) throws(OutputError) {
    try replace { write in _ = write(bytes) }
  }
}

@Suite("A file is replaced whole or not at all")
struct OutputFileTests {
  /// Gives `body` a fresh directory and removes it with its content.
  func inDirectory(_ body: (String) throws -> Void) throws {
    var template = Array("/tmp/nacoscope-test-XXXXXX".utf8CString)
    let made = unsafe template.withUnsafeMutableBufferPointer { buffer in
      unsafe buffer.baseAddress.flatMap { unsafe mkdtemp($0) }
    }
    guard let made = unsafe made else {
      Issue.record("no temporary directory")
      return
    }
    let path = unsafe String(cString: made)
    defer {
      for name in names(path) { unsafe unlink(path + "/" + name) }
      unsafe rmdir(path)
    }
    try body(path)
  }

  func names(_ directory: String) -> [String] {
    guard let stream = unsafe opendir(directory) else { return [] }
    defer { unsafe closedir(stream) }
    var names: [String] = []
    while let entry = unsafe readdir(stream) {
      let name = unsafe withUnsafePointer(to: &entry.pointee.d_name) {
        unsafe $0.withMemoryRebound(to: CChar.self, capacity: 256) { unsafe String(cString: $0) }
      }
      if name != ".", name != ".." { names.append(name) }
    }
    return names.sorted()
  }

  func content(_ path: String) -> String {
    let descriptor = unsafe open(path, O_RDONLY)
    defer { close(descriptor) }
    var bytes = [UInt8](repeating: 0, count: 4096)
    let count = unsafe bytes.withUnsafeMutableBytes {
      unsafe read(descriptor, $0.baseAddress, 4096)
    }
    return String(decoding: bytes.prefix(max(count, 0)), as: UTF8.self)
  }

  /// The first line of a Markdown report.
  let heading = "# Nacos cluster report\n"

  @Test("only the temporary files of ended runs for this target are removed")
  func abandoned() throws {
    try inDirectory { directory in
      // No process id exceeds 2^22, and process 1 always exists.
      let kept = [".other.md.9000000.tmp", ".r.md.1.tmp", ".r.md.9000000.bak", ".r.md.old.tmp"]
      for name in kept + [".r.md.9000000.tmp"] {
        close(unsafe creat(directory + "/" + name, 0o600))
      }
      try OutputFile(directory + "/r.md", .report).replace(with: Array(heading.utf8))
      #expect(names(directory) == kept + ["r.md"])
    }
  }

  @Test("a file is created, then replaced, and no temporary file remains") func replace() throws {
    try inDirectory { directory in
      let file = OutputFile(directory + "/r.md", .report)
      #expect(file.obstacle == nil)
      try file.replace(with: Array((heading + "one").utf8))
      unsafe chmod(file.path, 0o640)
      try file.replace(with: Array((heading + "two").utf8))
      #expect(content(file.path) == heading + "two")
      var facts = stat()
      #expect(unsafe stat(file.path, &facts) == 0 && facts.st_mode & 0o777 == 0o640)
      #expect(names(directory) == ["r.md"])
    }
  }

  @Test(
    "an incident report is recognised by the line after its title",
    arguments: [
      ("# node2 was paused\nover · Read by nacoscope: 3 nodes\n\n## Summary\n", true),
      ("node2 暂停\n==========\n\nnacoscope 已读取：3 个节点\n", true),
      ("# node2 was paused\nOur notes\n\nRead by nacoscope: 3 nodes\n", false),
      ("Our notes\nRead by nacoscope: 3 nodes\nand more\n", false),
    ])
  func incidentReport(head: String, isReport: Bool) {
    #expect(ToolOutputKind(head: Array(head.utf8)[...]) == (isReport ? .report : nil))
  }

  @Test("a report is recognised by its title or schema comment") func known() {
    for head in ["Nacos cluster report\n=====\n", "<!doctype html>\n<!-- nacoscope.report/1 -->\n"]
    {
      #expect(ToolOutputKind(head: Array(head.utf8)[...]) == .report)
    }
    #expect(ToolOutputKind(head: Array("Nacos cluster report\nof May\n".utf8)[...]) == nil)
  }

  @Test("a file created by someone else during the run is preserved") func appeared() throws {
    try inDirectory { directory in
      let file = OutputFile(directory + "/r.md", .report)
      #expect(file.obstacle == nil)
      let notes = unsafe open(file.path, O_WRONLY | O_CREAT, 0o600)
      try SystemCalls.write(notes, Array("my notes".utf8))
      close(notes)
      let reason = Bilingual(
        en: "exists and is not a report; choose another name, or add --force",
        zh: "已存在，内容不是报告：请换一个名称，或加上 --force"
      )
      #expect(throws: OutputError(path: file.path, reason: reason)) {
        try file.replace(with: Array(heading.utf8))
      }
      #expect(content(file.path) == "my notes" && names(directory) == ["r.md"])
    }
  }

  @Test("a symbolic link is followed") func link() throws {
    try inDirectory { directory in
      unsafe symlink("real.md", directory + "/link.md")
      try OutputFile(directory + "/real.md", .report).replace(with: [])
      try OutputFile(directory + "/link.md", .report).replace(with: Array("x".utf8))
      #expect(content(directory + "/real.md") == "x")
      #expect(names(directory) == ["link.md", "real.md"])
    }
  }

  @Test("a device is written directly") func device() throws {
    try OutputFile("/dev/null", .report).replace(with: Array("x".utf8))
    #expect(OutputFile("/dev/null", .report).obstacle == nil)
    #expect(throws: OutputError(path: "/dev/full", number: ENOSPC)) {
      try OutputFile("/dev/full", .report).replace(with: Array("x".utf8))
    }
  }

  @Test("an unwritable target is reported with the reason") func obstacles() throws {
    try inDirectory { directory in
      #expect(OutputFile(directory, .report).obstacle?.en == "is a directory")
      let gone = OutputFile(directory + "/gone/r.md", .report)
      #expect(gone.obstacle?.en == "cannot be written: No such file or directory")
      #expect(throws: OutputError(path: gone.path, number: ENOENT)) {
        try gone.replace(with: [])
      }
    }
  }
}

extension OutputError: Equatable {
  static func == (one: Self, other: Self) -> Bool { one.message == other.message }
}
