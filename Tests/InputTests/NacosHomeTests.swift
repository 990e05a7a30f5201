import Input
import Testing

@Suite("The home directory of a node")
struct NacosHomeTests {
  @Test("only what somebody else put there is left over")
  func ownFiles() {
    let scratch = ScratchDirectory()
    scratch.write("home/logs/naming-server.log", serverLine(0, "a"))
    scratch.write("home/bin/startup.sh", "JAVA_OPT=\"${JAVA_OPT} -Dnacos.standalone=true\"\n")
    let own = [
      "LICENSE", "status/heartBeat.txt", "target/nacos-server.jar", "plugins/mysql/driver.jar",
      "init.d/custom.properties", "file:/work/Tomcat/localhost/nacos/upload.txt",
      "data/derby-data/README_DO_NOT_TOUCH_FILES.txt", "data/config-data/SHOP/naming.log",
      "data/protocol/raft/naming_instance_metadata/log/000003.log", "rocksdata/config-data/LOG",
    ]
    let saved = ["data/list.json", "list.txt", "status/list.txt", "work/naming.log"]
    for name in own + saved { scratch.write("home/\(name)", "some text\n") }
    let found = SourceDiscovery([SourceArgument(path: scratch.path("home"))])
    #expect(found.nodes.flatMap(\.streams).map(\.name) == ["naming-server"])
    #expect(found.skipped.map(\.file.shown) == saved.map { "home/\($0)" })
  }

  @Test("the same paths are read outside a home")
  func elsewhere() {
    let scratch = ScratchDirectory()
    scratch.write("disk/data/tps/naming-server.log", serverLine(0, "a"))
    let found = SourceDiscovery([SourceArgument(path: scratch.path("disk"))])
    #expect(found.nodes.flatMap(\.streams).map(\.name) == ["naming-server"])
  }
}
