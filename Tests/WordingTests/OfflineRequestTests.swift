import Primitives
import Testing

@testable import Diagnosis
@testable import Outputs
@testable import Samples
@testable import Wording

@Suite("The printed offline request")
struct OfflineRequestTests {
  private func request(
    _ api: OfflineRequest.API, subject: Facts.Subject = SampleReports.subject(),
    addresses: [InputText] = ["10.77.0.2:8848"]
  ) -> OfflineRequest? {
    OfflineRequest(subject, through: addresses, api: api)
  }

  @Test("Names and the context path cannot leave their quotes")
  func quoting() throws {
    var subject = SampleReports.subject()
    subject.service = "a'; rm -rf ~ #订"
    var request = try #require(self.request(.v3, subject: subject))
    request.contextPath = "/$(id)"
    #expect(
      request.command.unredacted
        == "curl -X PUT 'http://10.77.0.2:8848/%24%28id%29/v3/admin/ns/instance/partial"
        + "?serviceName=a%27%3B%20rm%20-rf%20~%20%23%E8%AE%A2"
        + "&ip=10.0.3.5&port=8080&enabled=false&weight=1&accessToken=***'"
        + " # *** is what POST http://10.77.0.2:8848/%24%28id%29/v3/auth/user/login gives")
  }

  @Test("The command needs a valid node address and the instance's port")
  func incomplete() {
    let invalid: InputText = "10.77.0.2'$(id)':8848"
    let valid = request(.v1)?.command
    #expect(valid != nil && request(.v1, addresses: [invalid, "10.77.0.2:8848"])?.command == valid)
    #expect(request(.v1, addresses: [invalid]) == nil)
    var subject = SampleReports.subject()
    subject.port = nil
    #expect(request(.v1, subject: subject) == nil)
  }

  @Test("The command sets the weight if the server would reset it")
  func weight() throws {
    #expect(request(.v1KeepingWeight)?.command.unredacted.contains("weight") == false)
    var request = try #require(self.request(.v1))
    #expect(request.command.unredacted.hasSuffix("&weight=1'"))
    request.weight = "0.01"
    #expect(request.command.unredacted.hasSuffix("&weight=0.01'"))
  }
}
