import Primitives

/// Logs on another machine, in a pod or in a container, and the commands that read them.
///
///     ssh://[USER@]HOST[:PORT][/PATH]     PATH may begin with ~/
///     k8s://NAMESPACE/POD[/PATH]          POD may end in *, or be a label (app=nacos) or sts/NAME
///     docker://CONTAINER[/PATH]
package struct RemoteSource: Sendable {
  /// The address as given; for one of several matching pods, the address of that pod.
  package let address: String
  /// The user of a host, or the namespace of a pod; may be empty.
  package let scope: String
  /// The host, pod or container name, which never starts with a dash and so cannot be mistaken for an option.
  package let name: String
  private let port, path: String
  /// Whether to override a `RemoteCommand` in the configuration of `ssh`; OpenSSH before 7.6 rejects that option.
  package var overridesRemoteCommand = false
  /// The context of `kubectl`; nil for the current one.
  package var context: String?
  /// The containers of a pod that may have the logs; commands enter the first, or else the default one.
  package var containers: [String] = []

  /// Matches a remote address and captures its scope, name, port and path.
  private static let addressExpression = LineExpression(
    known: #"(?s)(?|ssh://(?:(\w[\w.@-]*)@)?(?|(\w[\w.-]*)|\[([\w:.]+)\])(?::(\d+))?"#
      + #"|k8s://(\w[\w-]*)/((?:sts|statefulsets?)/\w[\w.-]*"#
      + #"|(?:(?:\w[\w.-]*\.\w+/)?\w[\w.-]*[!=]?=[\w.-]*,?)+|\w[\w.-]*\*?|\*)"#
      + #"|docker://()(\w[\w.-]*))(/.*)?\z"#)

  /// Whether `location` starts with a remote scheme, even if the rest is invalid.
  package static func isAddress(_ location: String) -> Bool {
    ["ssh://", "k8s://", "docker://"].contains(where: location.hasPrefix)
  }

  /// Parses an `ssh://`, `k8s://` or `docker://` address, or returns nil if it is invalid.
  package init?(_ address: String) {
    guard let groups = RemoteSource.addressExpression.groups(of: address) else { return nil }
    let parts = groups.map { $0 ?? "" }
    (self.address, scope, name, port) = (address, parts[1], parts[2], parts[3])
    path = parts[4].count > 1 ? parts[4] : RemoteSource.home
  }

  package var isSSH: Bool { address.hasPrefix("ssh") }
  package var isDocker: Bool { address.hasPrefix("docker") }
  package var isPod: Bool { address.hasPrefix("k8s") }
  /// The start of every `kubectl` command.
  package var kubectl: [String] { ["kubectl"] + (context.map { ["--context", $0] } ?? []) }

  private var statefulSet: Substring? {
    name.contains("=") ? nil : name.split(separator: "/").dropFirst().first
  }

  /// The directory of the logs, as far as the address shows it.
  package var logDirectory: String { path == RemoteSource.home ? path + "/logs" : path }

  /// The Nacos installation directory in the official image.
  private static let home = "/home/nacos"

  /// The command that lists candidate pods for a wildcard, label or StatefulSet, or nil if the address names one target.
  package var podListCommand: [String]? {
    let all = kubectl + ["get", "pods", "-n", scope, "-o", "name"]
    return name.contains("=")
      ? all + ["-l", name] : name.hasSuffix("*") || statefulSet != nil ? all : nil
  }

  /// Returns a source for each matching pod in the output of `podListCommand`.
  package func pods(in listed: String) -> [RemoteSource] {
    let prefix =
      statefulSet.map { "pod/\($0)-" } ?? "pod/\(name.contains("=") ? "" : name.dropLast())"
    // The pods of a StatefulSet are numbered, so finding them needs no permission to read it.
    return listed.split(separator: "\n")
      .filter {
        $0.hasPrefix(prefix) && (statefulSet == nil || UInt($0.dropFirst(prefix.count)) != nil)
      }
      .compactMap { RemoteSource("k8s://\(scope)/\($0.dropFirst(4))\(path)") }
  }

  /// The command that prints these pods of the namespace as JSON; it needs no permission to list.
  package func statusCommand(of pods: [RemoteSource]) -> [String] {
    kubectl + ["get", "pods", "-n", scope, "-o", "json", "--ignore-not-found"] + pods.map(\.name)
  }

  /// The command that prints the last output of a container.
  package func consoleCommand(of container: String, isPrevious: Bool) -> [String] {
    kubectl + ["logs", "-n", scope, name, "-c", container, "--tail=2000"]
      + (isPrevious ? ["--previous"] : [])
  }

  /// The line by which a remote script says that it leaves older logs behind.
  package static let olderLogsMark = "nacoscope-older-logs"

  /// The start of both remote scripts, which selects the logs in `$1` that were modified in the last `$2` minutes.
  ///
  /// `enter` changes to the parent of the logs, and `logs` applies an action of `find` to each of them. `older` prints
  /// `olderLogsMark` if the selection lacks a log.
  ///
  /// Tomcat writes access logs below the directory in which Nacos was started, which is often `bin`. `data` holds the stored
  /// configurations, hidden directories hold keys, and only root can read `lost+found`. Names with a newline are skipped
  /// because they could inject a `tar` option or a request.
  static let fileSelection =
    #"p=$1; m=$2; not=; case $p in /~/*) p=$HOME${p#/?};; esac; set -f; IFS=$(printf "\n\t"); "#
    + #"enter() { [ -d "$p/logs" ] && p=$p/logs; h=$(dirname "$p"); "#
    + #"ls -d "$p" >/dev/null && cd "$h" || exit 2; d=./$(basename "$p"); n=0; [ -d "$d" ] && n=1; }; "#
    + #"walk() { w=$1; g=$2; shift 2; "#
    + #"find -L "$w" -mindepth $n "(" -name ".*" -o -name data -o -name lost+found ")" "#
    + #"-prune -o -type f -name "$g" $not -mmin "-$m" ! -name "*.hprof" ! -name "*.properties" "#
    + #"! -path "*[[:cntrl:]]*" "$@"; }; logs() { walk "$d" "*" "$@"; s=$?; "#
    + #"[ "$d" = ./logs ] && [ -d bin/logs ] && walk ./bin/logs "access_log*" "$@"; return $s; }; "#
    + #"older() { (not="!"; logs -name "*.log*" -size +0 -print) 2>/dev/null | "#
    + #"{ read -r x && echo \#(olderLogsMark); }; }; enter; "#

  /// A read-only shell script that archives `cluster.conf` and the logs, and needs only BusyBox.
  ///
  /// GNU tar exits with 1 if a file grew while it was read.
  private var archiveScript: String {
    let tar = #"tar -czhf - "$@" $(ls conf/cluster.conf 2>/dev/null)"#
    // Killing `cat` closes the pipe, which ends both `tar` and its `gzip`.
    let watched =
      #"exec 3<&0 5>&1; s=$({ { \#(tar); echo $? >&4; } | cat >&5 & c=$!; "#
      + #"{ read -r x <&3; kill $c; } >/dev/null 2>&1 4>&- 5>&- & w=$!; "#
      + #"{ wait $c; kill $w; wait; } 2>/dev/null; } 4>&1); s=${s:-2}; "#
    return RemoteSource.fileSelection
      + #"older >&2; export TAR_OPTIONS=--no-unquote; set -- $(logs -print); [ $# = 0 ] && exit; "#
      + (endsWithInput ? watched : tar + "; s=$?; ")
      + #"[ $s = 1 ] && tar --version 2>&1 | grep -q GNU && s=0; exit $s"#
  }

  /// Whether `command` runs only while its standard input is open; containerd does not end an exec whose client left.
  package var endsWithInput: Bool { !containers.isEmpty }

  /// The command that writes the logs of the last minutes to standard output; only with `mayAsk` does `ssh` ask for a password.
  package func command(minutes: Int64, mayAsk: Bool) -> [String] {
    command(archiveScript, minutes: minutes, mayAsk: mayAsk, staysOpen: endsWithInput)
  }

  /// The command that answers the requests of a `LogMirror` until its standard input ends.
  package func mirrorCommand(mayAsk: Bool) -> [String] {
    command(RemoteShell.script, minutes: 0, mayAsk: mayAsk, staysOpen: true)
  }

  private func command(_ script: String, minutes: Int64, mayAsk: Bool, staysOpen: Bool) -> [String]
  {
    let words = ["sh", "-c", script, "sh", path, "\(minutes)"]
    let exec = staysOpen ? ["exec", "-i"] : ["exec"]
    if isDocker { return ["docker"] + exec + [name] + words }
    if isPod {
      let target = ["-n", scope, name] + (containers.first.map { ["-c", $0] } ?? [])
      return kubectl + exec + target + ["--"] + words
    }
    var options = ["-T"] + (mayAsk ? [] : ["-o", "BatchMode=yes"])
    // The timeouts end `ssh` on a dead network even if nacoscope was killed.
    if staysOpen { options += ["-C", "-o", "ServerAliveInterval=15", "-o", "ConnectTimeout=20"] }
    if overridesRemoteCommand { options += ["-o", "RemoteCommand=none"] }
    if !port.isEmpty { options += ["-p", port] }
    // The remote shell parses these arguments, so quote them.
    let line = words.map { "'\($0.replacing("'", with: #"'\''"#))'" }.joined(separator: " ")
    return ["ssh"] + options + [scope.isEmpty ? name : "\(scope)@\(name)", line]
  }

  /// Returns the node name, adding the last distinctive part of the address if other sources have the same name.
  package func node(among all: [RemoteSource]) -> String {
    func parts(_ one: RemoteSource) -> [Substring] { one.address.split { "/:@".contains($0) } }
    let others = all.filter { $0.name == name && $0.address != address }.flatMap(parts)
    let own = others.isEmpty ? nil : parts(self).last { !others.contains($0) }
    return own.map { "\(name)-\($0)" } ?? name
  }
}
