import Primitives
import TestSupport
import Testing

@Suite("Secrets are found in whatever form they are written")
struct RedactionTests {
  @Test(
    "values of secret keys become three stars",
    arguments: [
      (
        "PUT /nacos/v1/ns/instance?&accessToken=eyJhbGciOi.J9.x_y-z HTTP/1.1",
        "PUT /nacos/v1/ns/instance?&accessToken=*** HTTP/1.1"
      ),
      ("?accessToken=abc&ip=10.0.0.1", "?accessToken=***&ip=10.0.0.1"),
      ("?accessToken=&ip=10.0.0.1", "?accessToken=&ip=10.0.0.1"),
      ("?accessToken= HTTP/1.1", "?accessToken= HTTP/1.1"),
      ("a%26accessToken%3Dabc%26ip%3D1", "a%26accessToken%3D***%26ip%3D1"),
      ("a%2526password%253Dabc%2526x", "a%2526password%253D***%2526x"),
      ("username=nacos&password=p%26w HTTP/1.1", "username=nacos&password=*** HTTP/1.1"),
      ("username=nacos&passwd=x", "username=nacos&passwd=***"),
      ("'nacos'@'10.0.0.1' (using password: YES)", "'nacos'@'10.0.0.1' (using password: YES)"),
      ("(using password: NO)", "(using password: NO)"),
      ("(using password: hunter2)", "(using password: ***)"),
      ("password: YES", "password: ***"),
      (
        "{\"username\":\"nacos\",\"password\":\"a\\\"b\",\"x\":1}",
        "{\"username\":\"nacos\",\"password\":\"***\",\"x\":1}"
      ),
      ("{\"password\" : \"a b\"}", "{\"password\" : \"***\"}"),
      ("{\"password\":\"\"}", "{\"password\":\"\"}"),
      ("{\"password\":12345,\"x\":1}", "{\"password\":***,\"x\":1}"),
      ("{\"token\":null}", "{\"token\":null}"),
      (
        "{\\\"secretKey\\\":\\\"abc\\\",\\\"x\\\":1}", "{\\\"secretKey\\\":\\\"***\\\",\\\"x\\\":1}"
      ),
      (
        "beat=%7B%22password%22%3A%22abc%22%2C%22ip%22%3A%22x%22%7D&x=1",
        "beat=%7B%22password%22%3A%22***%22%2C%22ip%22%3A%22x%22%7D&x=1"
      ),
      ("Authorization: Bearer abc.def.ghi", "Authorization: ***"),
      ("authorization: Basic dXNlcjpwYXNz", "authorization: ***"),
      ("headers {Authorization=Bearer abc, Host=x}", "headers {Authorization=***, Host=x}"),
      ("got Bearer abcdefgh123 from", "got Bearer *** from"),
      ("the bearer of news", "the bearer of news"),
      ("curl -u nacos:abc -X PUT", "curl -u nacos:*** -X PUT"),
      ("curl --user 'nacos:abc' x", "curl --user 'nacos:***' x"), ("-unacos", "-unacos"),
      ("curl -unacos:abc x", "curl -unacos:*** x"), ("a-u b:c", "a-u b:c"),
      ("accessToken: abc next", "accessToken: *** next"),
      ("Access-Token: abc", "Access-Token: ***"), ("access_token=abc", "access_token=***"),
      ("serverIdentity: security", "serverIdentity: ***"),
      ("nacos.core.auth.server.identity.key=example", "nacos.core.auth.server.identity.key=***"),
      (
        "nacos.core.auth.server.identity.value=example", "nacos.core.auth.server.identity.value=***"
      ),
      (
        "nacos.core.auth.plugin.nacos.token.secret.key=SecretKey012=",
        "nacos.core.auth.plugin.nacos.token.secret.key=***"
      ),
      ("db.password.0=a&b;c,d)", "db.password.0=***)"),
      ("db.password[1] = abc", "db.password[1] = ***"),
      ("{\"data\":{},\"x\":1}", "{\"data\":{},\"x\":1}"),
      ("{\"data\":{\"password\":\"x\"}}", "{\"data\":{\"password\":\"***\"}}"),
      ("password={cipher}abc x", "password=*** x"),
      ("Using generated security password: 1-2-3", "Using generated security password: ***"),
      (
        "serverIdentityKey='a', serverIdentityValue='b'",
        "serverIdentityKey='***', serverIdentityValue='***'"
      ),
      ("db.user.0=nacos", "db.user.0=nacos"),
      ("Spas-AccessKey=ak1&Spas-Signature=s%2B1=", "Spas-AccessKey=***&Spas-Signature=***"),
      ("?ak=abc&sk=def&data=x", "?ak=***&sk=***&data=***"), ("ak%3Dabc", "ak%3D***"),
      ("dataId=a&group=b&content=c&data=secret+config", "dataId=a&group=b&content=c&data=***"),
      (
        "[DISTRO] Receive distro data type: CHANGE, key: DistroKey{resourceKey='x'}",
        "[DISTRO] Receive distro data type: CHANGE, key: DistroKey{resourceKey='x'}"
      ),
      (
        "originalSize=1, DataSize=0, target=10.77.0.104",
        "originalSize=1, DataSize=0, target=10.77.0.104"
      ),
      ("http://user:pa:ss@host:8848/x", "http://user:***@host:8848/x"),
      (
        "http://10.0.0.1:8848/nacos?serviceName=G@@orders",
        "http://10.0.0.1:8848/nacos?serviceName=G@@orders"
      ),
      (
        "jdbc:mysql://h/nacos?user=root&password=abc&x=1",
        "jdbc:mysql://h/nacos?user=root&password=***&x=1"
      ),
      (
        "jdbc:sqlserver://h;user=sa;password=a;b=c;encrypt=true",
        "jdbc:sqlserver://h;user=sa;password=***;b=c;encrypt=true"
      ),
      ("jdbc:oracle:thin:scott/tiger@//h:1521/x", "jdbc:oracle:thin:scott/***@//h:1521/x"),
      ("{password=abc, username=x}", "{password=***, username=x}"), ("[token=abc]", "[token=***]"),
      ("password='a b' x", "password='***' x"),
      ("token eyJhbGciOiJIUzI1NiJ9.eyJzdWIiOiJuYWNvcyJ9.abc- x", "token *** x"),
      ("nothing here: 10.0.3.5:8080#true", "nothing here: 10.0.3.5:8080#true"),
      ("password=密码 x", "password=*** x"),
      ("AccessToken=A&AccessToken=B", "AccessToken=***&AccessToken=***"),
      (
        "{\"headers\":{\"Authorization\":\"Bearer a\"}}",
        "{\"headers\":{\"Authorization\":\"***\"}}"
      ),
    ] as [(String, String)])
  func redacted(_ text: String, _ expected: String) { #expect(Redaction.apply(text) == expected) }

  @Test("redaction hides a secret's length and is idempotent")
  func length() {
    for count in [1, 2, 40, 4_000] {
      let secret = String(repeating: "s", count: count)
      let once = Redaction.apply("?accessToken=\(secret)&x=1 password: \(secret)")
      #expect(once == "?accessToken=***&x=1 password: ***")
      #expect(Redaction.apply(once) == once)
    }
  }

  @Test(
    "secrets are redacted under any nesting of encodings",
    arguments: [
      ("content=password%3A%20MadeUp%0Ax&a=b", "content=password%3A%20***%0Ax&a=b"),
      ("content=password%3A+MadeUp%0Ax%3A1", "content=password%3A***%0Ax%3A1"),
      ("m=%7B%22a.password%22%3A+%22MadeUp%22%7D&a=b", "m=%7B%22a.password%22%3A+%22***%22%7D&a=b"),
      (
        "m=%257B%2522pwd%2522%253A%2520%2522Made%2520Up%2522%257D",
        "m=%257B%2522pwd%2522%253A%2520%2522***%2522%257D"
      ),
      ("m=%7B%22pwd%22:%22Made%20Up%22,%22x%22:1%7D", "m=%7B%22pwd%22:%22***%22,%22x%22:1%7D"),
      ("url=jdbc%3Amysql%3A%2F%2Fr%3AMade%40db", "url=jdbc%3Amysql%3A%2F%2Fr%3A***%40db"),
      ("{\"c\":\"password: MadeUp\\nurl: x\"}", "{\"c\":\"password: ***\\nurl: x\"}"),
      ("{\"c\":\"{\\\"token\\\":\\\"Made Up\\\"}\"}", "{\"c\":\"{\\\"token\\\":\\\"***\\\"}\"}"),
      (
        "?user\\u003dr\\u0026password\\u003dMadeUp\\u0026x",
        "?user\\u003dr\\u0026password\\u003d***"
      ),
    ])
  func encoded(_ text: String, _ expected: String) { #expect(Redaction.apply(text) == expected) }

  @Test(
    "secrets are found in sentences, headers and files, and by their format",
    arguments: [
      ("login of nacos with password madeup failed", "login of nacos with password *** failed"),
      ("password is madeup", "password is ***"),
      ("token [madeup] is invalid", "token [***] is invalid"),
      ("token invalid! MaDeUpNoSeCrEt", "token invalid! ***"), ("密码：madeup，请重试", "密码：***，请重试"),
      ("口令为madeup", "口令为***"), ("curl - Basic bWFkZTp1cA==", "curl - Basic ***"),
      ("Digest username=\"n\", nonce=\"a\", response=\"b\" -", "Digest *** -"),
      ("Cookie: a=b; token=c", "Cookie: ***"),
      ("User(name=n, password=made up, enabled=true)", "User(name=n, password=***, enabled=true)"),
      ("db.password.0=made up", "db.password.0=***"),
      ("<password>made up</password>", "<password>***</password>"),
      (
        "{\"name\":\"DB_PASSWORD\",\"value\":\"madeup\"}",
        "{\"name\":\"DB_PASSWORD\",\"value\":\"***\"}"
      ),
      ("{password=[madeup], ip=[x]}", "{password=[***], ip=[x]}"),
      ("x $2a$10$MadeUpHashOfNoPassword y", "x *** y"),
      (
        "https://open.feishu.cn/open-apis/bot/v2/hook/made-up-address",
        "https://open.feishu.cn/open-apis/bot/v2/hook/***"
      ),
    ])
  func spoken(_ text: String, _ expected: String) {
    #expect(Redaction.apply(text) == expected)
    #expect(Redaction.apply(expected) == expected)
  }

  @Test(
    "text without secrets is unchanged",
    arguments: [
      "(using password: YES)", "/run/secrets/token: no such file",
      "?accessToken=&ip=10.0.0.1&pageSize=10&serviceName=orders",
      "password authentication failed for user \"nacos\"", "token service is not available",
      "a token or password was refused (a warning)", "Invalid JWT token.",
      "the token has expired, password is wrong", "密码错误，令牌为空",
      "found unexpected token 'layout'", "login success, tokenTtl: 18000 seconds",
      "(SESSIONID = 12), (DATABASE = x)", "{\"type\":\"dom\",\"data\":\"{\\\"hosts\\\":[]}\"}",
      "GET /nacos/v1/ns/instance/statuses?key=public%23%23DEFAULT_GROUP%40%40orders&x=1",
      "Basic information about the message digest", "authEnabled=true, token=null, password=true",
      "POST /nacos/v1/cs/configs?dataId=a&content=enabled%3Dtrue",
    ])
  func kept(_ text: String) { #expect(Redaction.apply(text) == text) }

  @Test("a record's secrets are redacted from excerpts, unless the record also shows them openly")
  func parts() {
    let secrets = RecordSecrets(Array("login of nacos with password madeup failed".utf8))
    #expect(secrets.apply("madeup") == "***" && secrets.apply("x madeup y") == "x *** y")
    #expect(secrets.apply("nacos") == "nacos")
    let same = RecordSecrets(Array("?username=nacos&password=nacos".utf8))
    #expect(same.apply("nacos") == "nacos")
  }

  /// A quadratic search would take a minute or more on this input.
  @Test(
    "hostile text is redacted in linear time",
    arguments: [
      "password=\"", "eyJ", "://", "%25", "\\\\\"", "\"token\":[\"", "password ", "Digest nonce=\"",
      "$1$",
      "]=", "-----BEGIN PRIVATE KEY", "(password=a ", "Cookie: ", "://a:", "密码", "value=",
      "token is ",
    ])
  func hostile(_ piece: String) {
    let text = String(repeating: piece, count: 40_000 / piece.utf8.count)
    #expect(threadCPUTime { _ = Redaction.apply(text) } < .seconds(10))
  }
}
