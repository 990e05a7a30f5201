import Input
import Primitives
import Testing

@Suite("Secrets in the settings that applications log")
struct SettingSecretsTests {
  @Test(
    "secret setting values are redacted",
    arguments: [
      "  Property: mail.secret\r\n  Value: \"#\"\r\n  Origin: x",
      "Property: db.password\n Value: #",
      "found undefined alias #\n in 'reader'",
      "Item{key='a.token', oldValue='#', newValue='#'}, Item{key='port', oldValue='1', newValue='2'}",
      ##"{"key":"a.pwd","newValue":"#","oldValue":"#"}"##,
      "wx.pay.mch-key=#", "api_v3_key: #", "encodingAESKey: #", "cache:\n  auth: #\n  db: 0",
      "redis.auth=#", "/cgi-bin/webhook/upload_media?key=#&type=file",
      "open app:#@tcp(db:3306)/shop", "dsn=app:#@unix(/run/my.sock)/shop",
    ])
  func removed(_ form: String) {
    let expected = form.replacing("#", with: "***")
    #expect(Redaction.apply(form.replacing("#", with: "madeup")) == expected)
    #expect(Redaction.apply(expected) == expected)
  }

  @Test(
    "similar text without secrets is unchanged",
    arguments: [
      "Property: server.port\n Value: \"80a\"", "auth: user not found", "auth: failed",
      "connect to auth:9200", "DEFAULT_GROUP@@auth: v2", "auth:\n  enabled: true",
      "app@tcp(db:3306)/shop",
    ])
  func kept(_ text: String) { #expect(Redaction.apply(text) == text) }

  @Test("a log is redacted by records, wherever its chunks end")
  func records() {
    let head = "2026-03-01 10:00:00,000 INFO loaded\n"
    let (begin, end) = ("-----BEGIN EC PRIVATE KEY-----", "-----END EC PRIVATE KEY-----\n")
    let log = Array(
      "\(head)secret: |\n  made\n\(head)\(begin)\nProc-Type: 4\nbWFkZQ==\n\(end)\(head)\(begin)\ncut\n\(head)"
        .utf8)
    let expected = "\(head)secret: ***\n\(head)\(begin)***\(end)\(head)\(begin)***\n\(head)"
    for cut in 0...log.count {
      var redactor = LogRedactor()
      var output = redactor.redact(Array(log[..<cut]), isLast: false)
      output += redactor.redact(Array(log[cut...]), isLast: true)
      #expect(String(decoding: output, as: UTF8.self) == expected)
    }
  }

  @Test("many secrets of one record are found in its parts, also where they overlap")
  func many() {
    let words = (1000..<3000).map { "s\($0)" } + ["abcd", "cdef", "xabcdy", "myshown", "shown"]
    let secrets = RecordSecrets(Array((words.map { "token=\($0)&" }.joined() + "u=myshown").utf8))
    #expect(
      secrets.apply("s1000 ss2999 s3000 abcdef xabcdz shown") == "*** s*** s3000 *** x***z shown")
  }
}
