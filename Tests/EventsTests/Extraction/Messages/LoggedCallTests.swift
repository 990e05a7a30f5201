import Events
import Testing

@Suite("Failed calls in an application's error records")
struct LoggedCallTests {
  private func parse(_ record: String) -> String? {
    let bytes = Array(record.utf8)
    return LoggedCall(bytes.span).map {
      [$0.client.rawValue, $0.failure.rawValue, $0.service, $0.address].joined(separator: "|")
    }
  }

  @Test("A long message or URL hides no call", arguments: [2_000, 4_050, 70_000])
  func longLine(length: Int) {
    let padding = String(repeating: "x", count: length)
    for (message, path) in [(padding, ""), ("", padding)] {
      let record = "Connection refused \(message) executing GET http://stock/\(path)"
      #expect(parse(record) == "feign|refused|stock|")
    }
  }

  @Test(
    "The library, the failure and the target are read",
    arguments: [
      ("fallback: Read timed out executing POST http://stock/reserve", "feign|read-timeout|stock|"),
      ("feign.RetryableException: 拒绝连接 executing GET http://stock-v2", "feign|refused|stock-v2|"),
      (
        "Connect to 10.4.0.7:9000 [/10.4.0.7] failed: connect timed out executing GET http://stock/a",
        "feign|connect-timeout|stock|10.4.0.7:9000"
      ),
      (
        "Failed to connect to /10.4.0.7:9000 executing GET http://stock/a\r\n\tat a.B.c(B.java:1)\r\nCaused by: java.net.ConnectException: Connection refused",
        "feign|refused|stock|10.4.0.7:9000"
      ),
      (
        "feign.FeignException$ServiceUnavailable: [503] during [GET] to [http://stock/a] [Stock#a()]: [Load balancer does not contain an instance for the service stock]",
        "feign|no-instance|stock|"
      ),
      ("No servers available for service: stock", "unknown|no-instance|stock|"),
      (
        "I/O error on GET request for \"http://stock/a\": No route to host",
        "rest-template|unreachable|stock|"
      ),
      (
        "I/O error on PUT request for \"http://10.4.0.7:9000/a\": Connection reset",
        "rest-template|reset||10.4.0.7:9000"
      ),
      (
        "WebClientRequestException: Connection refused: stock/10.4.0.7:9000\n\t*__checkpoint ⇢ Request to GET http://stock/a [DefaultWebClient]",
        "web-client|refused|stock|10.4.0.7:9000"
      ),
      (
        "[1f-2]  500 Server Error for HTTP GET \"/a\"\n\nio.netty.channel.ConnectTimeoutException: connection timed out after 30000 ms: /10.4.0.7:9000",
        "gateway|connect-timeout||10.4.0.7:9000"
      ),
      (
        "RpcException: Failed to invoke the method a in the service x.Stock. Tried 1 times of the providers [10.4.0.7:20880] (1/2) from the registry 10.4.0.1:8848. Last error is: Invoke remote method timeout.",
        "dubbo|read-timeout|x.Stock|10.4.0.7:20880"
      ),
      (
        "RpcException: Failed to invoke the method a in the service x.Stock. Tried 3 times of the providers [10.4.0.7:20880, 10.4.0.8:20880] (2/2). Last error is: Invoke remote method timeout. provider: dubbo://10.4.0.8:20880/x",
        "dubbo|read-timeout|x.Stock|"
      ),
      (
        "RpcException: No provider available from registry 10.4.0.1:8848 for service blue/x.Stock:1.0 on consumer 10.4.0.9",
        "dubbo|no-instance|x.Stock|"
      ),
    ])
  func call(record: String, expected: String) { #expect(parse(record) == expected) }

  @Test(
    "Answers, successful retries and other connections are not failed calls",
    arguments: [
      "feign.FeignException$InternalServerError: [500] during [GET] to [http://stock/a] [Stock#a()]: [Connection refused executing GET http://prices/b]",
      "[DUBBO] Although retry the method a in the service x.Stock was successful\nRpcException: Invoke remote method timeout. provider: dubbo://10.4.0.8:20880/x",
      "[DUBBO] failed to connect to server /10.4.0.7:20880, error message is:Connection refused: /10.4.0.7:20880",
      "I/O error on POST request for \"http://zipkin:9411/api\": Connection refused",
      "java.net.ConnectException: Connection refused", "",
    ])
  func other(record: String) { #expect(parse(record) == nil) }

  @Test(
    "Dubbo's warnings about an attempt name its provider",
    arguments: [
      "[DUBBO] Although retry the method a was successful by the provider 10.4.0.8:20880, but there have been failed providers [10.4.0.7:20880] (1/2)",
      "[DUBBO] [Dubbo-Consumer] execute service x.Stock#a cost 990 ms\n  +-[ 99% ] Invoker invoke. Target Address: 10.4.0.7:20880",
    ])
  func attempt(record: String) {
    let bytes = Array(record.utf8)
    let address = LoggedCall.attemptedAddress(in: bytes.span)
    #expect(address == "10.4.0.7:20880")
  }
}
