import Primitives
import Testing

@testable import Outputs

@Suite("The printed offline request")
struct OfflineRequestTests {
  private func request(_ api: OfflineRequest.API) -> OfflineRequest {
    OfflineRequest(subject: SampleReports.subject(), addresses: ["10.77.0.2:8848"], api: api)
  }

  @Test("Names and the context path cannot leave their quotes")
  func quoting() {
    var request = request(.v3)
    request.subject.service = "a'; rm -rf ~ #订"
    request.contextPath = "/$(id)"
    #expect(
      request.command?.unredacted
        == "curl -X PUT 'http://10.77.0.2:8848/%24%28id%29/v3/admin/ns/instance/partial"
        + "?serviceName=a%27%3B%20rm%20-rf%20~%20%23%E8%AE%A2"
        + "&ip=10.0.3.5&port=8080&enabled=false&weight=1&accessToken=***'"
        + " # *** is what POST http://10.77.0.2:8848/%24%28id%29/v3/auth/user/login gives")
  }

  @Test("The command needs a valid node address and the instance's port")
  func incomplete() {
    var request = request(.v1)
    let valid = request.command
    request.addresses.insert("10.77.0.2'$(id)':8848", at: 0)
    #expect(valid != nil && request.command == valid)
    request.addresses.removeLast()
    #expect(request.command == nil)
    request = self.request(.v1)
    request.subject.port = nil
    #expect(request.command == nil)
  }

  @Test("The command sets the weight if the server would reset it")
  func weight() {
    #expect(request(.v1KeepingWeight).command?.unredacted.contains("weight") == false)
    var request = request(.v1)
    #expect(request.mayChangeWeight)
    request.weight = "0.01"
    #expect(
      !request.mayChangeWeight && request.command?.unredacted.hasSuffix("&weight=0.01'") == true)
  }
}
