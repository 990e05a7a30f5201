import Primitives
import Testing

@testable import Alerts

@Suite("Messages are signed as chat services require")
struct SignatureTests {
  @Test("DingTalk's and Feishu's signatures of known times and secrets")
  func robots() {
    #expect(
      WebhookSignature.dingtalk("SECdemo", milliseconds: 1_599_360_473_000)
        == "tGWkA5eQOQNCNPDgphtxIoNLO%2B%2FgD8Lcb705KQoRzeY%3D")
    #expect(
      WebhookSignature.feishu("demo", seconds: 100)
        == "jquNHnVOwmDRfw+vqTIrY5dooJAgi5EcRtLsQE4wfXg=")
  }

  @Test("HMAC with a short key and with one longer than a block: RFC 4231, cases 2 and 6")
  func codes() {
    #expect(
      SHA256.hexadecimal(
        digest: HMAC.sha256(
          key: Array("Jefe".utf8), message: Array("what do ya want for nothing?".utf8)))
        == "5bdcc146bf60754e6a042426089575c75a003f089d2739839dec58b964ec3843")
    #expect(
      SHA256.hexadecimal(
        digest: HMAC.sha256(
          key: [UInt8](repeating: 0xAA, count: 131),
          message: Array("Test Using Larger Than Block-Size Key - Hash Key First".utf8)))
        == "60e431591ee0b67f0d8a26aacbf5b77f8e0bc6213728c5140546040f0ee37f54")
  }
}
