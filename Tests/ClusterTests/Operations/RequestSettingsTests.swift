import Primitives
import Testing

@testable import Cluster
@testable import Events

@Suite("The weight for a suggested request")
struct RequestSettingsTests {
  private let instance = InstanceID(3)

  /// The settings after successful requests; one without a weight has no logged parameters.
  private func settings(_ requests: (kind: EventKind, weight: Int32?)...) -> RequestSettings {
    var settings = RequestSettings()
    for request in requests {
      var event = Event.placeholder
      (event.kind, event.status) = (request.kind, 200)
      if let weight = request.weight { (event.instance, event.c) = (instance, weight * 1000 + 1) }
      settings.record(event, SymbolTable())
    }
    return settings
  }

  @Test("An operator's weight outlasts a new registration until it expires")
  func operatorWins() {
    var settings = settings((.register, 2), (.update, 7), (.register, 3))
    #expect(settings.weight(of: instance)?.value.text == "7.0")
    settings.expireUpdate(of: instance)
    #expect(settings.weight(of: instance)?.value.text == "3.0")
  }

  @Test("A hidden update leaves the weight in doubt until the next logged update")
  func hiddenUpdate() {
    #expect(settings((.register, 2)).weight(of: instance)?.isCertain == true)
    #expect(settings((.update, nil), (.register, 2)).weight(of: instance)?.isCertain == false)
    #expect(settings((.update, nil), (.update, 2)).weight(of: instance)?.isCertain == true)
  }
}
