import Primitives

/// The files that Nacos keeps in its home directory and that are neither logs nor instance lists.
///
/// Some would be misread: the start scripts resemble `start.out`, a jar is an archive with text files, and the stored
/// configurations can hold anything. Only paths that Nacos itself uses are listed, so that a file which somebody saved
/// in the home is still looked at.
///
/// Sources: `distribution/release-nacos.xml` and the callers of `EnvUtil.getNacosHome` in 1.4.7 to 3.0.3, and the
/// Dockerfiles of nacos-docker.
enum NacosHome {
  /// The subdirectories that show that their parent may be a home.
  private static let marks: Set<Path> = [Path("logs"), Path("conf")]

  private static let ownFile = LineExpression(
    known: "(?s)(?:"
      + [
        "LICENSE", "NOTICE", #"bin/[^/]+\.(?:sh|cmd)"#, #"target/[^/]+\.jar"#,
        #"plugins/(?:.+\.jar|peer-finder/.+)"#, #"init\.d/[^/]+\.properties"#,
        // The time of the last dump of the configurations (DiskUtil.heartBeatFile).
        #"status/heartBeat\.txt"#,
        // Tomcat's base directory is empty or `file:.`, and relative to where the server was started.
        #"(?:bin/)?(?:file:\.?/)?work/Tomcat/.+"#,
        #"data/(?:protocol/raft|derby-data|naming/(?:data|meta\.properties)|loader|tps|connection)(?:/.+)?"#,
        #"data/(?:tenant-)?(?:config|beta|tag|batch|gray)-data/.+"#, "rocksdata/.+",
      ].joined(separator: "|") + #")\z"#)

  /// The directory that this file shows to be a possible home.
  static func home(above file: Path) -> Path? {
    marks.contains(file.parent.lastComponent) ? file.parent.parent : nil
  }

  /// Whether `path` is one of these files in one of `homes`.
  static func owns(_ path: Path, homes: Set<Path>) -> Bool { owns(path, where: homes.contains) }

  /// Whether `path` is one of these files if any directory above it is a home.
  static func mayOwn(_ path: Path) -> Bool { owns(path) { _ in true } }

  private static func owns(_ path: Path, where isHome: (Path) -> Bool) -> Bool {
    var directory = path.parent
    while true {
      if isHome(directory), let relative = path.relative(to: directory),
        ownFile.match(Array(PackedFormat.stem(of: relative.text).utf8)[...]) != nil
      {
        return true
      }
      guard directory.parent != directory else { return false }
      directory = directory.parent
    }
  }
}
