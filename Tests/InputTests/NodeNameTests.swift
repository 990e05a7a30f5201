import Input
import Testing

@Suite("A directory of logs is named after its parent")
struct NodeNameTests {
  @Test(
    "the node of one source",
    arguments: [
      ("reg-a/logs", "", "reg-a"), ("reg-a/log", "", "reg-a"), ("reg-a/logs", "/.", "reg-a"),
      ("reg-a/bin/logs", "", "reg-a"), ("reg-a/logs", "/nacos.log", "reg-a"),
      ("opt/nacos/logs", "", "nacos"), ("reg-a/logs-today", "", "logs-today"),
    ])
  func one(_ directory: String, _ suffix: String, _ name: String) {
    let scratch = ScratchDirectory()
    scratch.write("\(directory)/nacos.log", serverLine(0, "a"))
    let found = SourceDiscovery([SourceArgument(path: scratch.path(directory) + suffix)])
    #expect(found.nodes.map(\.name) == [name])
  }

  @Test("directories with parents of the same name stay apart")
  func several() {
    let scratch = ScratchDirectory()
    let directories = ["a/nacos/logs", "b/nacos/logs", "c/logs"]
    for name in directories { scratch.write("\(name)/nacos.log", serverLine(0, name)) }
    let found = SourceDiscovery(directories.map { SourceArgument(path: scratch.path($0)) })
    #expect(found.nodes.map(\.name) == ["a", "b", "c"])
  }
}
