import Primitives
import Outputs
import Testing

@testable import Alerts

@Suite("A URL is parsed the way curl parses it, or rejected")
struct AddressTests {
  @Test("the host excludes the credentials and the port")
  func hosts() throws {
    for (typed, host) in [
      ("https://hooks.example.com/services/T/B/x", "hooks.example.com"),
      ("https://User:pass@Alerts.Example.com:8443?a=b", "alerts.example.com"),
      ("http://127.0.0.1:9093", "127.0.0.1"), ("http://[::1]:9093/x", "[::1]"),
      ("http://alertmanager:9093/", "alertmanager"), ("http://127.0.0.1#@example.com", "127.0.0.1"),
    ] {
      #expect(try WebhookURL(typed).host == host, "\(typed)")
    }
  }

  @Test("http only goes to this machine and to private networks; odd spellings are refused")
  func refused() {
    for typed in [
      "hooks.example.com/x", "ftp://example.com", "http://example.com/", "http://192.0.2.1/",
      "http://127.0.0.1@example.com/", "http://2130706433/", "http://0x7f000001/", "http://127.1/",
      "http://127.0.0.01/", "http://127.0.0.1\\@example.com/", "https://a b/", "https:///x",
      "https://example.com:99999/", "https://example.com:x/", "https://exämple.com/",
      "https://a\n/",
    ] {
      #expect(throws: WebhookURL.InvalidURLError.self, "\(typed)") { try WebhookURL(typed) }
    }
  }

  @Test("the preset is inferred from the host or from Alertmanager's path")
  func presets() throws {
    for (typed, preset) in [
      ("https://oapi.dingtalk.com/robot/send?access_token=x", AlertReceiverKind.dingtalk),
      ("https://qyapi.weixin.qq.com/cgi-bin/webhook/send?key=x", .wecom),
      ("https://open.feishu.cn/open-apis/bot/v2/hook/x", .feishu),
      ("https://open.larksuite.com/open-apis/bot/v2/hook/x", .feishu),
      ("https://hooks.slack.com/services/x", .slack),
      ("http://127.0.0.1:9093/api/v2/alerts", .alertmanager), ("https://example.com/x", .json),
      ("https://example.com/?x=oapi.dingtalk.com", .json),
    ] {
      #expect(try AlertReceiver(typed, language: .en).preset == preset, "\(typed)")
    }
  }
}
