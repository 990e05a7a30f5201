import Foundation
import JSON
import Outputs
import TestSupport
import Testing

/// Simulates remote hosts as directories, with stubs for `ssh`, `kubectl` and `docker` that run commands there.
private struct FakeHosts {
  let folder: URL
  static let fixture = Fixture("offline-one-node-behind")

  /// The shell function `on HOST WORDS…`, which runs a command with `/home/nacos` mapped to the host's directory.
  ///
  /// A host without a directory is down.
  private static let common = #"""
    on() {
      host=$1; shift
      [ -e "$HOSTS/$host.error" ] && { cat "$HOSTS/$host.error" >&2; exit 1; }
      [ -d "$HOSTS/$host" ] || { echo "connect to host $host: Connection refused" >&2; exit 255; }
      set -- "$1" "$2" "$3" "$4" "$HOSTS/$host${5#/home/nacos}" "$6"
      [ -e "$HOSTS/$host.slow" ] && echo 'Welcome, says a login script' && sleep 1
      [ -e "$HOSTS/$host.cut" ] && { "$@" | head -c 12000; echo "Connection reset by peer" >&2; exit 255; }
      exec "$@"
    }
    """#
  private static let programs = [
    "ssh": #"""
    case "$*" in
      *RemoteCommand=none*) [ -e "$HOSTS/tmux" ] || { echo 'Bad configuration option' >&2; exit 255; } ;;
      *) [ -e "$HOSTS/tmux" ] && { echo 'Cannot execute command-line and remote command.' >&2; exit 255; } ;;
    esac
    while [ $# -gt 2 ]; do shift; done; host=${1#*@}; eval "set -- $2"; on "$host" "$@"
    """#,
    "docker": #"shift; on "$@""#,
    "kubectl": #"""
    case "$*" in
      'get pods -n prod -o name') printf 'pod/%s\n' node1 node2 node3 mysql ;;
      'get pods -n prod -o name -l app.kubernetes.io/name=nacos') printf 'pod/%s\n' node1 node2 node3 ;;
      'get pods -n hostile -o name') printf 'pod/%s\n' node1 --kubeconfig=x '$(touch pwned)' ;;
      get*) echo 'No resources found' >&2 ;;
      *) pod=$4; shift 5; on "$pod" "$@" ;;
    esac
    """#,
  ]

  static func with(_ body: (FakeHosts) throws -> Void) throws {
    try ScratchDirectory.with { folder in
      let hosts = FakeHosts(folder: folder)
      try hosts.shell(
        "mkdir bin; for n in node1 node2 node3; do mkdir $n; cp -r '\(fixture.directory.path)'/$n $n/logs; done"
      )
      for (name, script) in programs {
        try ShellScript.write("\(common)\n\(script)", to: folder.path + "/bin/\(name)")
      }
      try body(hosts)
    }
  }

  @discardableResult
  func shell(_ command: String) throws -> String {
    let answer = try ToolRunner.run("/bin/sh", ["-ec", "cd '\(folder.path)'; \(command)"])
    #expect(answer.status == 0, "\(answer.err)")
    return answer.out
  }

  func run(_ words: [String]) throws -> ToolRunner.ProcessResult {
    let settings = ["PATH=\(folder.path)/bin:/usr/bin:/bin", "HOSTS=\(folder.path)"]
    return try ToolRunner.run(
      "/usr/bin/env", ["-C", folder.path] + settings + [ToolRunner.path] + words)
  }

  func report(_ words: [String]) throws -> (json: JSONValue, status: Int32) {
    let answer = try run(words + ["--format", "json"])
    return (try JSONValue(reading: answer.out), answer.status)
  }
}

extension JSONValue {
  fileprivate func all(_ list: String, _ key: String) -> [String] {
    (self[list]?.elements ?? []).compactMap { $0[key]?.string ?? $0[key]?["en"]?.string }
  }
}

@Suite("Fetching logs from remote sources", .waits)
struct RemoteTests {
  private let findings = FakeHosts.fixture.report.findings.map(\.id)

  @Test(
    "every kind of address gives the findings of the copied logs",
    arguments: Sweep.cases(
      [
        ["ssh://node1", "ssh://admin@node2:22/home/nacos/logs/", "docker://node3"],
        ["k8s://prod/node*"], ["k8s://prod/app.kubernetes.io/name=nacos/home/nacos/logs"],
        ["--cluster", "cluster.yml"], ["ssh://all"],
      ], every: 3))
  func addresses(_ words: [String]) throws {
    try FakeHosts.with { hosts in
      try hosts.shell(
        #"""
        mkdir all; cp -r node1 node2 node3 all; touch node2.slow; printf 'name: shop\nnodes:\n' >cluster.yml
        for n in 1 2 3; do echo "  - {name: node$n, sources: 'ssh://node$n'}" >>cluster.yml; done
        """#)
      let (report, _) = try hosts.report(words)
      #expect(report.all("findings", "id") == findings)
      #expect(report.all("troubles", "source") == [])
    }
  }

  @Test("hosts that are down or cut off are named, and the others are read")
  func failures() throws {
    try FakeHosts.with { hosts in
      try hosts.shell("touch node2.cut")
      let (report, status) = try hosts.report(
        ["node1", "node2", "node4", "node5"].map { "ssh://\($0)" } + [
          "docker://node6", "k8s://none/*",
        ])
      #expect(status == 2)
      #expect(report.all("nodes", "id").first == "node1")
      #expect(report.all("unreadNodes", "node").suffix(3) == ["node4", "node5", "node6"])
      let said = report.all("troubles", "says").joined(separator: "\n")
      for reason in ["Connection reset by peer", "node4: Connection refused", "no pod matches"] {
        #expect(said.contains(reason), "\(said)")
      }
    }
  }

  @Test("a log that was not fetched because it is quiet is no gap")
  func quietLog() throws {
    try FakeHosts.with { hosts in
      try hosts.shell("touch -d '9 hours ago' node1/logs/naming-push.log")
      let fetched = try hosts.run(["sync", "ssh://node1", "ssh://node2", "ssh://node3"]).out
      #expect(fetched.contains("3 nodes") && !fetched.contains("naming-push.log"), "\(fetched)")
      try hosts.shell("rm node1/logs/naming-push.log")
      #expect(
        try hosts.run(["sync", "node1", "node2", "node3"]).out.contains("naming-push.log"))
    }
  }

  @Test("only recently modified files are fetched")
  func since() throws {
    try FakeHosts.with { hosts in
      try hosts.shell("find node1 -type f -exec touch -d '9 hours ago' {} +")
      #expect(try hosts.run(["ssh://node1"]).err.contains("an earlier --since fetches older ones"))
      #expect(try hosts.report(["ssh://node1", "--since", "7h"]).json.all("nodes", "id") == [])
      #expect(
        try hosts.report(["ssh://node1", "--since", "510m"]).json.all("nodes", "id") == ["node1"])
    }
  }

  @Test("hostile names and paths cannot inject commands or options")
  func hostile() throws {
    try FakeHosts.with { hosts in
      let name = "a b'; touch pwned; '$(touch pwned)`touch pwned`"
      try FileManager.default.moveItem(
        at: hosts.folder.appendingPathComponent("node2/logs"),
        to: hosts.folder.appendingPathComponent("node2/\(name)"))
      let (report, _) = try hosts.report(["ssh://node2/home/nacos/\(name)", "k8s://hostile/*"])
      #expect(report.all("nodes", "id") == ["node1", "node2"])
      for address in ["ssh://-oProxyCommand=x/a", "ssh://a;b/c", "docker://--help", "k8s://prod"] {
        #expect(try hosts.run([address]).status == 64, "\(address)")
      }
      #expect(try hosts.shell("find . -name pwned") == "")
    }
  }

  @Test("-v prints the commands")
  func verboseAndFollow() throws {
    try FakeHosts.with { hosts in
      let said = try hosts.run(["-v", "ssh://admin@node1:22"]).err
      #expect(said.contains("-p 22 admin@node1 "))
    }
  }

  @Test("a collected archive gives the same findings, and names what could not be fetched")
  func collect() throws {
    try FakeHosts.with { hosts in
      let collect = ["collect", "k8s://prod/node*", "ssh://node4", "-o", "all.tar.gz"]
      #expect(try hosts.run(collect).status == 2)
      let (report, status) = try hosts.report(["all.tar.gz"])
      #expect(report.all("findings", "id") == findings)
      #expect(report.all("unreadNodes", "node") == ["node4"] && status == 2)
      #expect(try hosts.run(collect).status == 64, "it takes nobody's place")

      try hosts.shell("mkdir out; tar xzf all.tar.gz -C out; gunzip node1/logs/*.gz")
      try hosts.shell("diff -r -x conf node1/logs out/node1/logs")
      let path = hosts.folder.appendingPathComponent("out/manifest.json")
      let manifest = try JSONValue(reading: Array(Data(contentsOf: path)))
      let sums = zip(manifest.all("files", "sha256"), manifest.all("files", "name")).map {
        "\($0)  \($1)"
      }
      try hosts.shell("cd out; echo '\(sums.joined(separator: "\n"))' | sha256sum -c")
      try ReportSchemaTests.check([path.path], against: "collection")
    }
  }

  @Test(
    "a consumer is collected without an error, with or without servers",
    arguments: [[], ["k8s://prod/node*"]])
  func collectConsumer(servers: [String]) throws {
    try FakeHosts.with { hosts in
      let consumer = Fixture("clicked-node-behind").directory.path + "/app-web"
      let collect = ["collect", "web=\(consumer)", "-o", "all.tar.gz"] + servers
      #expect(try hosts.run(collect).status == 0)
      try hosts.shell("tar tzf all.tar.gz | grep -q app.log")
      #expect(try hosts.report(["all.tar.gz"]).1 != 2)
    }
  }

  @Test("secrets are removed on request, also from compressed files")
  func redact() throws {
    try FakeHosts.with { hosts in
      try hosts.shell(
        """
        echo '2026-11-23 07:14:50,000 INFO login?username=a&password=hunter2xyz' | gzip >node1/logs/x.log.1.gz
        head -c 99 /dev/zero >node1/logs/dump.bin
        """)
      for (option, count) in [("--no-redact", "1\n"), ("--redact", "0\n")] {
        #expect(try hosts.run(["collect", "node1", option, "--force", "-o", "x.tgz"]).status == 0)
        #expect(try hosts.shell("tar xzOf x.tgz | grep -c hunter2xyz || true") == count)
      }
      #expect(try hosts.shell("tar tzf x.tgz | grep -c dump.bin || true") == "0\n")
      #expect(try hosts.shell("tar xzOf x.tgz manifest.json").contains("dump.bin"))
    }
  }

  @Test("collect keeps each application in its own directory")
  func applications() throws {
    try FakeHosts.with { hosts in
      let logs = Fixture("failed-calls").directory.path
      #expect(try hosts.run(["collect", logs, "-o", "x.tgz"]).status == 0)
      let (report, status) = try hosts.report(["x.tgz"])
      #expect(Set(report.all("failedCalls", "consumer")) == ["app-gateway", "app-web"])
      #expect(status == (try hosts.report([logs])).1)
    }
  }

  @Test("access logs in bin/logs are fetched, also from a host with a RemoteCommand")
  func accessLogsInBin() throws {
    try FakeHosts.with { hosts in
      try hosts.shell(
        "touch tmux; for n in node?; do mkdir -p $n/bin/logs; mv $(find $n -name 'access_log*') $n/bin/logs; done"
      )
      let (report, _) = try hosts.report([
        "ssh://node1", "ssh://node2/home/nacos/logs", "docker://node3",
      ])
      #expect(report.all("findings", "id") == findings && report.all("troubles", "source") == [])
    }
  }

  @Test("stored configurations and keys are neither fetched nor collected")
  func privateFiles() throws {
    try FakeHosts.with { hosts in
      try hosts.shell(
        """
        mkdir -p home/.kube node1/data/config-data/logs node1/logs/lost+found
        for f in home/.kube/config node1/data/config-data/logs/db.yml node1/logs/lost+found/12 node1/todo.txt
        do echo 'confidential' >$f; done
        echo 'a thread dump' >node1/logs/threads.txt; mv node1 home
        """)
      for source in ["ssh://home", "home/node1"] {
        #expect(try hosts.run(["collect", source, "--force", "-o", "x.tgz"]).status == 0)
        #expect(
          try hosts.shell("tar xzOf x.tgz | grep -e confidential -e 'a thread dump'")
            == "a thread dump\n")
        let manifest = try JSONValue(reading: hosts.shell("tar xzOf x.tgz manifest.json"))
        let names = manifest["leftOut"]?.elements.compactMap {
          $0.string?.split(separator: "/").last
        }
        #expect(names == ["todo.txt"])
      }
    }
  }

  @Test(
    "the answer says how to read a container that does not run",
    arguments: [
      ("docker://node1", "Container 9c is restarting", "docker cp node1:/home/nacos/logs - |"),
      ("k8s://prod/node1", "container not found", "kubectl logs --previous -n prod node1 |"),
    ])
  func stopped(_ address: String, _ error: String, _ command: String) throws {
    try FakeHosts.with { hosts in
      try hosts.shell("echo '\(error)' >node1.error")
      let (report, status) = try hosts.report([address])
      #expect(status == 2 && report.all("troubles", "says").joined().contains(command))
    }
  }

  @Test("a pod without Nacos is skipped, unless it is named like the nodes")
  func otherPods() throws {
    try FakeHosts.with { hosts in
      try hosts.shell("echo 'ls: /home/nacos: No such file or directory' >mysql.error")
      let answer = try hosts.run(["k8s://prod/*"])
      #expect(answer.status < 2 && answer.err.contains("skipped the pod mysql"))
      #expect(try hosts.run(["k8s://prod/my*"]).status == 2)
      try hosts.shell("cp mysql.error node2.error")
      #expect(try hosts.report(["k8s://prod/*"]).json.all("unreadNodes", "node") == ["node2"])
    }
  }
}
