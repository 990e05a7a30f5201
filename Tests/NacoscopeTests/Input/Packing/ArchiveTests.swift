import Foundation
import TestSupport
import Testing

@Suite("An archive is the directory that was packed")
struct ArchiveTests {
  /// Without its `cluster.conf`, this fixture has other findings.
  private static let fixture = Fixture("clicked-node-behind-1.4.7")

  /// `fill ARCHIVE PREFIX COUNT TEXT` appends files to a tar.
  private static let prelude = #"""
    mkdir out
    fill() {
      python3 -c 'import io, sys, tarfile
    _, path, prefix, count, text = sys.argv
    with tarfile.open(path, "a") as tar:
        for i in range(int(count)):
            entry = tarfile.TarInfo(f"{prefix}{i}")
            entry.size = len(text)
            tar.addfile(entry, io.BytesIO(text.encode()))' "$@"
    }

    """#

  static let ways = [
    ShellCase("tar.gz", "tar czf out/logs.tar.gz node?"),
    ShellCase("zip", "zip -r out/logs.zip node?"),
    ShellCase("tar.xz", "tar cJf out/logs.tar.xz node?"),
    ShellCase("tar.zst", "tar --zstd -cf out/logs.tar.zst node?"),
    ShellCase("tar.bz2", "tar cjf out/logs.tar.bz2 node?"),
    ShellCase("7z", "7z a out/logs.7z node?"),
    ShellCase("tar.gz on stdin", "tar czf out/stdin node?"),
    ShellCase("tar.xz on stdin", "tar cJf out/stdin node?"),
    ShellCase("several tar.gz in a file", "for n in node?; do tar cz $n; done >out/logs.tgz"),
    ShellCase("several tar.xz on stdin", "for n in node?; do tar cJ $n; done >out/stdin"),
    ShellCase("several plain tars in a file", "for n in node?; do tar c $n; done >out/logs.tar"),
    ShellCase(
      "hard links to a hidden snapshot",
      "mkdir .snapshot; cp -al node? .snapshot; tar czf out/logs.tgz .snapshot node?"),
    ShellCase(
      "a hard link to a hidden file",
      "ln node1/naming-server.log .kept; tar cf out/logs.tar .kept node?"),
    ShellCase("a file that tar was given twice", "tar cf out/logs.tar node? node1/*.log"),
    ShellCase("a tar.gz for each node", "for n in node?; do tar czf out/$n.tar.gz -C $n .; done"),
    ShellCase("a tar.xz for each node", "for n in node?; do tar cJf out/$n.tar.xz -C $n .; done"),
    ShellCase(
      "a zip of each node's tar.gz",
      "for n in node?; do tar czf $n.tar.gz -C $n .; done; zip out/logs.zip node?.tar.gz"),
    ShellCase(
      "xz files in a tar", "find node? -name '*.log' -exec xz {} +; tar cf out/logs.tar node?"),
    ShellCase(
      "each log zipped", #"find node? -name '*.log' -exec zip -jm {}.zip {} \; ; mv node? out"#),
    ShellCase("every file gzipped", "gzip -rq node? || true; mv node? out"),
    ShellCase("every file in xz", "find node? -type f -exec xz -0 {} +; mv node? out"),
    ShellCase("Chinese names in 7z", "mkdir 日志备份; mv node? 日志备份; 7z a out/logs.7z 日志备份"),
    ShellCase(
      "below a hidden directory", "mkdir .nacos; mv node? .nacos; tar cf out/logs.tar .nacos"),
    ShellCase(
      "logs in a directory that Nacos would own in a home",
      "mkdir rocksdata; mv node? rocksdata; tar cf out/logs.tar rocksdata"),
    ShellCase(
      "stored configurations before the logs",
      "fill out/a.tar node1/data/config-data/app- 5001 'port: 1'; tar rf out/a.tar node?"),
    ShellCase(
      "empty files before the logs", "fill out/a.tar node1/empty- 5001 ''; tar rf out/a.tar node?"),
  ]

  @Test("the nodes and findings are those of the directory", arguments: ways)
  func same(_ way: ShellCase) throws {
    try Self.fixture.withCopy { folder in
      try ShellCase.run(Self.prelude + way.script, in: folder)
      let isPiped = way.script.contains("stdin")
      let report = try CommandReport(
        of: isPiped ? "out/stdin" : "out", in: folder, isPiped: isPiped)
      let plain = try CommandReport.original(Self.fixture)
      #expect(report.nodes == plain.nodes && report.records == plain.records)
      #expect(report.findings == plain.findings && !plain.findings.isEmpty)
      #expect(report.inputProblems == [] && report.isBalanced)
    }
  }

  @Test(
    "archives of one stream that use the same names are a node each",
    arguments: ["--format=gnu", "--format=pax", "--format=ustar -b 1"])
  func sameNames(options: String) throws {
    try Self.fixture.withCopy { folder in
      let script = """
        for n in node?; do touch $n/$(printf %099d 0); tar \(options) -cz -C $n .; done >logs.tgz
        """
      try ShellCase.run(script, in: folder)
      let report = try CommandReport(of: "logs.tgz", in: folder, isPiped: false)
      let plain = try CommandReport.original(Self.fixture)
      #expect(report.nodes.count == plain.nodes.count && report.records == plain.records)
      #expect(report.findings.count == plain.findings.count)
      #expect(report.inputProblems == [] && report.isBalanced)
    }
  }

  @Test(
    "a split zip gets advice that works",
    arguments: ["out", "out/a.zip", "out/a.z01", "out/a.z02", "- <out/a.zip"])
  func splitZip(source: String) throws {
    let script = """
      python3 -c 'import random; open("pad", "wb").write(random.Random(1).randbytes(200000))'
      zip -r -s 64k out/a.zip node? pad
      exits 2 nacoscope \(source); grep 'split zip' said; test -z "$(grep -e --layout said)"
      7z x out/a.zip -ologs; exits 0 nacoscope logs --fail-on never
      """
    try Self.fixture.withCopy { _ = try ShellCase.run(Self.prelude + script, in: $0) }
  }

  @Test(
    "what cannot be read is named, with status 2",
    arguments: [
      ("rm -r node3/*; tar czf out/a.tgz node?", "node3"),
      ("mv node[12] out; tar cJ node3 | head -c 40 >out/node3.tar.xz", "node3.*damaged"),
      ("tar cJ node? | head -c -900 >out/a.tar.xz", "damaged"),
      ("{ tar cz node1 node2; tar cz node3 | head -c -900; } >out/a.tgz", "damaged"),
      ("7z a -pword out/a.7z node?", "password"),
      ("7z a -pword -mhe out/a.7z node?", "password"),
      ("tar cf 1.tar node?; zip 2.zip 1.tar; 7z a 3.7z 2.zip; tar cf out/4.tar 3.7z", "3 levels"),
      (
        "truncate -s 60M zero.log; zstd zero.log; tar cf a.tar zero.log.zst; zstd a.tar -o out/a",
        "expands"
      ),
      ("truncate -s 60M node1/conf/zero; tar --zstd -cf out/a node?", "expands"),
      ("iconv -t UTF-16 node1/naming-server.log | gzip | head -c -99 >out/a.log", "a.log"),
    ])
  func unread(script: String, says: String) throws {
    try Self.fixture.withCopy {
      _ = try ShellCase.run(
        Self.prelude + script + "; exits 2 nacoscope out --brief; grep '\(says)' said", in: $0)
    }
  }

  @Test("5,000 files are read, and one more is reported", .fullRunOnly)
  func memberLimit() throws {
    let script = """
      tar cf a.tar node?; fill a.tar notes/a $((5000 - $(find node? -type f -size +0 | wc -l))) x
      exits 0 nacoscope a.tar --fail-on never
      fill a.tar notes/b 1 x; exits 2 nacoscope a.tar; grep 'more than 5000 files' said
      """
    try Self.fixture.withCopy { _ = try ShellCase.run(Self.prelude + script, in: $0) }
  }
}
