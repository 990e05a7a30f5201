import Events
import Primitives
import Testing

@Suite("core-auth.log identifies the service of an update whose parameters are in its body")
struct PermissionTests {
  private static func ask(_ millisecond: Int, _ request: String) -> String {
    "2026-12-19 08:18:49,\(700 + millisecond) DEBUG auth start, request: \(request)\n\n"
  }

  private static func permission(
    _ millisecond: Int, _ name: String, _ properties: String = "action=w", type: String = "naming"
  ) -> String {
    "2026-12-19 08:18:49,\(700 + millisecond) DEBUG auth permission: Permission{resource='Resource{"
      + "namespaceId='', group='DEFAULT_GROUP', name='\(name)', type='\(type)', properties={"
      + "\(properties)}}', action='w'}, nacosUser: NacosUser{token='t', globalAdmin=false}\n\n"
  }

  private static let click = "PUT /v3/console/ns/instance"

  /// Returns the services of the `changeChecked` events, in order.
  private static func services(_ lines: [String], step: Int = .max) -> [String] {
    let reading = ExtractionHarness(lines.joined(), .coreAuth, step: step)
    return reading.events.filter { $0.kind == .changeChecked }.map(reading.service)
  }

  @Test(
    "An instance update through any API yields its service",
    arguments: [
      "PUT /nacos/v1/ns/instance", "PUT /v3/console/ns/instance", "PATCH /nacos/v1/ns/instance",
      "PUT /nacos/v3/admin/ns/instance",
    ])
  func change(_ request: String) {
    let lines = [Self.ask(0, request), Self.permission(1, "orders")]
    #expect(Self.services(lines) == ["public##DEFAULT_GROUP@@orders"])
    #expect(Self.services(lines, step: 7) == ["public##DEFAULT_GROUP@@orders"])
  }

  @Test(
    "Other requests yield no service",
    arguments: [
      "PUT /nacos/v1/ns/instance/beat", "POST /nacos/v3/client/ns/instance",
      "DELETE /nacos/v1/ns/instance", "InstanceRequest",
    ])
  func others(_ request: String) {
    #expect(Self.services([Self.ask(0, request), Self.permission(1, "orders")]).isEmpty)
  }

  @Test("Permissions for gRPC requests and configurations are ignored")
  func kinds() {
    let grpc = Self.permission(1, "orders", "requestClass=InstanceRequest, action=w")
    #expect(Self.services([Self.ask(0, Self.click), grpc]).isEmpty)
    let config = Self.permission(1, "orders", type: "config")
    #expect(Self.services([Self.ask(0, Self.click), config]).isEmpty)
  }

  @Test("When threads interleave, both permissions are candidates")
  func threads() {
    let beat = Self.ask(0, "POST /nacos/v3/client/ns/instance")
    let both = ["public##DEFAULT_GROUP@@other", "public##DEFAULT_GROUP@@orders"]
    let lines = [beat, Self.ask(0, Self.click), Self.permission(1, "other")]
    let rest = [Self.permission(1, "orders"), Self.permission(2, "third")]
    #expect(Self.services(lines + rest) == both)
    let behind = [Self.ask(0, Self.click), beat, Self.permission(1, "other")]
    #expect(Self.services(behind + rest) == both)
  }

  @Test("A much later permission is not attributed to the update")
  func late() {
    #expect(Self.services([Self.ask(0, Self.click), Self.permission(90, "orders")]).isEmpty)
  }
}
