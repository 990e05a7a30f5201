import Testing

@Suite("A warning that is normal for a moment is a fault when it goes on")
struct LastingWarningTests {
  @Test(
    "It is reported after five minutes, and not after five seconds",
    arguments: [
      ("naming-raft", "INFO Waiting Jraft leader vote ...", "keeps waiting for a raft leader"),
      (
        "alipay-jraft", "WARN FSMCaller is stopped, can not apply new task.",
        "no longer applies changes"
      ),
      (
        "protocol-distro", "WARN [DISTRO] Can't find data process for received data Nacos:Naming",
        "drops the instances"
      ),
    ])
  func lasting(_ log: String, _ message: String, _ title: String) throws {
    func answer(seconds: Int) throws -> String {
      let lines = (0..<seconds).map { (second: Int) -> String in
        let (minutes, tens, ones) = (second / 60, second % 60 / 10, second % 10)
        return "2026-11-23 07:0\(minutes):\(tens)\(ones),100 \(message)\n"
      }
      return try ApplicationLogs.answer(["node1/\(log).log": lines.joined()])
    }
    #expect(try answer(seconds: 300).contains(title))
    #expect(try !answer(seconds: 5).contains("LEFT TO DO"))
  }
}
