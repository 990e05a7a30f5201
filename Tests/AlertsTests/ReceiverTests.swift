import Detectors
import Input
import Primitives
import Testing

@testable import Alerts
@testable import Outputs

@Suite("Receiver configuration files and delivery processes")
struct ReceiverTests {
  @Test("omitted settings default to values from the URL or the run")
  func file() throws {
    let short = try AlertReceiver(
      file: "a.yml", "address: 'https://qyapi.weixin.qq.com/cgi-bin/webhook/send?key=SECRET'\n",
      language: .zh)
    #expect(short.preset == .wecom && short.language == .zh && short.minSeverity == .warning)
    #expect(short.perMinute == 10 && short.name == "a.yml")
    let long = try AlertReceiver(
      file: "a.yml",
      """
      preset: feishu
      address: http://127.0.0.1/hook
      secret: demo
      title: prod
      keyword: alarm
      severity: critical
      language: en
      rate: 5
      """, language: .zh)
    #expect(long.preset == .feishu && long.secret == "demo" && long.perMinute == 5)
    #expect(long.title == "prod" && long.keyword == "alarm" && long.minSeverity == .critical)
    // Changing the bot's token keeps the queue.
    #expect(long.key == short.key)
    let command = try AlertReceiver(
      file: "b.yml", "address: exec:KEY=1 /bin/page\nseverity: info\n", language: .en)
    #expect(command.transport == .command("KEY=1 /bin/page") && command.minSeverity == .info)
    #expect(try AlertReceiver("exec:KEY=1 /bin/page -v", language: .en).name == "exec:page")
  }

  @Test("errors give their location and never reveal the URL")
  func wrong() {
    for (text, message) in [
      ("preset: slack\n", "a.yml:1:1: the key 'address' is missing"),
      ("adress: x\n", "a.yml:1:1: unknown key 'adress'; did you mean 'address'?"),
      (
        "address: SECRET\n",
        "a.yml:1:10: the address is not an address: it must begin with https://"
      ),
      ("address:\n", "a.yml:1:9: 'address' must be a text, found nothing"),
      (
        "address: http://127.0.0.1/\nrate: often\n",
        "a.yml:2:7: 'rate' must be a number of messages per minute, from 1 to 600"
      ),
      (
        "address: http://127.0.0.1/\nseverity: high\n",
        "a.yml:2:11: 'severity' must be one of info, notice, warning, critical"
      ),
      (
        "preset: slack\naddress: exec:page\n",
        "a.yml:1:9: a command gets JSON lines: it has no preset"
      ),
    ] {
      do throws(YamlFileError) {
        _ = try AlertReceiver(file: "a.yml", text, language: .en)
        Issue.record("\(text) was taken")
      } catch {
        #expect(error.message.en == message)
      }
    }
  }

  @Test("a child process that never reads, writes endlessly or hangs does not block the caller")
  func children() throws {
    let input = [UInt8](repeating: 0x61, count: 1_000_000)
    for command in ["sleep 60", "exec yes", "sleep 60 & sleep 60"] {
      let child = try ChildProcess(["/bin/sh", "-c", command], input: input, .answer)
      for _ in 0..<5 { #expect(child.pollStatus() == nil) }
      #expect(child.capturedOutput.count <= 2 * ChildProcess.retainedOutputBytes)
      child.terminate()
      #expect(child.pollStatus() == 137)
    }
    let counting = try ChildProcess(["wc", "-c"], input: input, .answer)
    let deadline = ContinuousClock.now + .seconds(60)
    while counting.pollStatus() == nil, ContinuousClock.now < deadline {}
    #expect(
      counting.pollStatus() == 0
        && String(decoding: counting.capturedOutput, as: UTF8.self) == "1000000\n")
    #expect(throws: SystemError.self) {
      try ChildProcess(["/nowhere/nothing"], input: [], .answer)
    }
  }
}
