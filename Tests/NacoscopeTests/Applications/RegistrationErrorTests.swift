import Testing

@Suite("An application's lines about instances that come and go")
struct RegistrationErrorTests {
  private typealias Logs = ApplicationLogs

  @Test("A list that is briefly empty is reported only if that keeps happening", arguments: [2, 6])
  func flapping(times: Int) throws {
    let lines = (0..<times).map {
      Logs.info(at: "09:2\($0):00", "current ips:(0) service: SHOP@@stock -> []")
        + Logs.info(
          at: "09:2\($0):08",
          #"current ips:(1) service: SHOP@@stock -> [{"ip":"10.5.0.1","port":7001}]"#)
    }
    let answer = try Logs.answer(afterStart: lines.joined())
    #expect(answer.contains("keeps becoming empty") == (times == 6))
  }

  @Test("Only a heartbeat's registration is reported", arguments: ["SHOP@@stock", "stock", "null"])
  func heartbeat(serviceName: String) throws {
    let line = Logs.info(
      at: "09:20:00",
      "[REGISTER-SERVICE] qa registering service SHOP@@stock with instance: Instance{instanceId='null', "
        + "ip='10.5.0.1', port=7001, serviceName='\(serviceName)', metadata={}}")
    let answer = try Logs.answer(["naming.log": line], of: "naming.log")
    #expect(answer.contains("heartbeat registered") == (serviceName == "SHOP@@stock"))
  }

  @Test("A failed deregistration leaves the instance listed")
  func deregistration() throws {
    let line = Logs.error(
      at: "09:20:00",
      "ERR_NACOS_DEREGISTER, de-register failed...\ncom.alibaba.nacos.api.exception.NacosException: failed to req "
        + "API:/registry/v1/ns/instance after all servers([a:80, b:80]) tried: "
        + "java.lang.IllegalStateException: Connection pool shut down")
    #expect(try Logs.answer(["app.log": line], of: "app.log").contains("stays listed"))
  }

  @Test("Dubbo's address is blamed only if it never worked", arguments: [0, 40_112])
  func reconnect(localPort: Int) throws {
    let line = Logs.error(
      at: "09:20:00",
      "[DUBBO] Fail to connect to HeaderExchangeClient [channel=org.apache.dubbo.remoting.transport.netty4.NettyClient "
        + "[/10.5.1.1:\(localPort) -> /10.5.0.1:7001]]\norg.apache.dubbo.remoting.RemotingException: client(url: x) "
        + "failed to connect to server /10.5.0.1:7001, error message is:Connection refused")
    let answer = try Logs.answer(["app.log": line], of: "app.log")
    #expect(answer.contains("DUBBO_IP_TO_REGISTRY") == (localPort == 0))
    #expect(answer.contains("keeps trying to reconnect") == (localPort != 0))
  }
}
