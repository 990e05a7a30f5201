import Foundation
import TestSupport
import Testing

/// Plants secrets in real logs wherever Nacos, proxies or users might write them, and checks that no output leaks one.
@Suite("Secrets in logs are redacted from all output")
struct PlantedSecretTests {
  /// Access log requests, with `@` as the placeholder for a secret.
  private static let requests = [
    "POST /nacos/v1/auth/users/login?username=nacos&password=@ HTTP/1.1\" 200 2 24 curl -",
    "PUT /nacos/v1/ns/instance?&accessToken=@ HTTP/1.1\" 200 2 24 Mozilla/5.0 (Windows NT 10.0) -",
    "POST /nacos/v1/cs/configs?dataId=a&content=spring.datasource.password%3D@%0Ax%3D1 HTTP/1.1\" 200 2 24 curl -",
    "POST /nacos/v1/cs/configs?dataId=a&content=password%3A%20@%0Aredis%3A HTTP/1.1\" 200 2 24 curl -",
    "POST /nacos/v1/cs/configs?dataId=a&content=password%3A+@%0Aredis%3A HTTP/1.1\" 200 2 24 curl -",
    "POST /nacos/v1/cs/configs?dataId=a&content=%257B%2522token%2522%253A%2520%2522@%2522%257D HTTP/1.1\" 200 2 24 curl -",
    "POST /nacos/v1/cs/configs?dataId=a&content=jdbc%3Amysql%3A%2F%2Froot%3A@%40db%2Fnacos HTTP/1.1\" 200 2 24 curl -",
    "POST /nacos/v1/cs/configs?dataId=a&content=@ HTTP/1.1\" 200 2 24 curl -",
    "POST /nacos/v1/ns/instance?serviceName=orders&ip=10.0.9.1&port=8080&metadata=%7B%22user.password%22%3A%20%22@%22%7D HTTP/1.1\" 200 2 24 curl -",
    "GET /nacos/v1/ns/instance/list?serviceName=orders&ak=x&signature=@%3D HTTP/1.1\" 200 2 24 curl -",
    "GET /nacos/v1/ns/instance/list?serviceName=orders HTTP/1.1\" 200 2 24 Basic @= -",
    "GET /nacos/v1/ns/instance/list?serviceName=orders HTTP/1.1\" 200 2 24 Bearer @ -",
    "GET /nacos/v1/ns/instance/list?serviceName=orders HTTP/1.1\" 200 2 24 \"https://n.example.com/?accessToken=@#/login\" \"Mozilla/5.0\"",
    "GET http://admin:@@n.example.com/nacos/v1/ns/instance/list?serviceName=orders HTTP/1.1\" 200 2 24 curl -",
    "GET /nacos/;jsessionid=@?x=1 HTTP/1.1\" 200 2 24 curl -",
  ]

  /// Server log messages, with `@` as the placeholder for a secret.
  private static let messages = [
    "nacos.core.auth.plugin.nacos.token.secret.key=@", "identity header serverIdentity: @",
    "request headers: {Authorization=[Basic @], User-Agent=[x]}",
    "login of nacos with password @ failed", "token [@] is invalid", "口令：@ 密码: x",
    "db.password.0=@ db.user.0=nacos",
    "connect jdbc:mysql://10.0.0.5/nacos?user=n&password=@&useSSL=false",
    "DataSource jdbc:postgresql://nacos:@@10.0.0.5/nacos",
    "User(username=nacos, password=@, enabled=true)",
    "User(username=nacos, password=$2a$10$EuWPZHzz32dJN7jexM34M@, enabled=true)",
    "{\\\"spas\\\":{\\\"secretKey\\\":\\\"@\\\",\\\"x\\\":1}}", "Cookie: a=b; session=x; token=@",
    "{\"url\":\"jdbc:mysql://h/n?user\\u003droot\\u0026password\\u003d@\"}",
    "webhook https://oapi.example.com/robot/send?access_token=@",
    "Authorization: Digest username=\"nacos\", nonce=\"x\", response=\"@\"",
    "-----BEGIN RSA PRIVATE KEY----- @ -----END RSA PRIVATE KEY-----",
  ]

  /// Generates `count` fake secrets.
  ///
  /// Every second one contains digits, since line shapes replace digits.
  private static func secrets(_ count: Int) -> [String] {
    (0..<count).map { i in
      let number =
        String(UnicodeScalar(UInt8(97 + i / 26))) + String(UnicodeScalar(UInt8(97 + i % 26)))
      return i % 2 == 0 ? "MadeUp\(number)NoWord" : "Made7Up\(number)4No9Word"
    }
  }

  private static func filled(_ line: String, _ secret: String) -> String {
    // In `user:@@host`, only the first `@` is the placeholder.
    guard let place = line.firstIndex(of: "@") else { return line }
    return line[..<place] + secret + line[line.index(after: place)...]
  }

  /// Adds the planted lines to a copy of real logs.
  private static func plant(_ folder: URL) throws -> (secrets: [String], lines: String) {
    let secrets = secrets(requests.count + messages.count)
    var access = ""
    for (i, request) in requests.enumerated() {
      access +=
        "10.77.0.101 - - [23/Nov/2026:06:54:\(10 + i) +0800] \"\(filled(request, secrets[i]))\n"
    }
    var server = ""
    for (i, message) in messages.enumerated() {
      server +=
        "2026-11-23 06:54:\(10 + i),000 WARN \(filled(message, secrets[requests.count + i]))\n\n"
    }
    let node = folder.appendingPathComponent("node1")
    for (name, text) in [
      ("access/access_log.2026-11-23-06.log", access), ("naming-server.log", server),
      ("nacos.log", server), ("config-server.log", server), ("start.out", server),
    ] {
      let file = node.appendingPathComponent(name)
      let old = (try? Data(contentsOf: file)) ?? Data()
      try (old + Data(text.utf8)).write(to: file)
    }
    // A configuration file that is named like a log.
    try Data("db.password.0=\(secrets[0])\n".utf8).write(
      to: node.appendingPathComponent("naming-raft.log"))
    return (secrets, access + server)
  }

  @Test(
    "no secret appears on stdout or stderr",
    arguments: Sweep.cases(
      [
        ["-v"], ["--format", "json"], ["--brief"], ["--lang", "zh"], ["trace", "06:54"],
        ["trace", "10.0.9.1"], ["events", "--routine"], ["events", "--routine", "--format", "csv"],
        ["follow", "--until-idle", "1"],
      ], every: 3))
  func outputs(_ words: [String]) throws {
    try Fixture("delete-had-no-effect").withCopy { folder in
      let planted = try Self.plant(folder)
      let answer = try ToolRunner.run(words + [folder.path])
      #expect(!answer.out.isEmpty)
      for secret in planted.secrets {
        #expect(!answer.out.contains(secret) && !answer.err.contains(secret), "\(secret)")
      }
    }
  }

  @Test("SQLite exports and explain are redacted, unless --no-redact is given", .fullRunOnly)
  func others() throws {
    try Fixture("delete-had-no-effect").withCopy { folder in
      let planted = try Self.plant(folder)
      let file = folder.appendingPathComponent("e.db").path
      _ = try ToolRunner.run(["events", "--routine", "-o", file, folder.path])
      let database = String(
        decoding: try Data(contentsOf: URL(fileURLWithPath: file)), as: UTF8.self)
      let text = try ToolRunner.run(["explain", planted.lines])
      let lines = try ToolRunner.run(["explain", "--format", "jsonl", planted.lines])
      let shown = try ToolRunner.run(["explain", "--format", "jsonl", "--no-redact", planted.lines])
      for secret in planted.secrets {
        for out in [database, text.out, lines.out] { #expect(!out.contains(secret), "\(secret)") }
        #expect(shown.out.contains(secret), "\(secret)")
      }
    }
  }

  @Test("arguments quoted in errors are redacted")
  func refusals() throws {
    for words in [["logs/password: MadeUpNoWord"], ["--zone", "password: MadeUpNoWord", "."]] {
      let answer = try ToolRunner.run(words)
      #expect(answer.err.contains("***") && !answer.err.contains("MadeUpNoWord"), "\(answer.err)")
    }
    let shown = try ToolRunner.run(["--no-redact", "logs/password: MadeUpNoWord"])
    #expect(shown.err.contains("MadeUpNoWord"))
  }
}
