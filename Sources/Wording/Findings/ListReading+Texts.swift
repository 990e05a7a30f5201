import Primitives

extension ListReading {
  /// The maximum number of obstacles to name, since every instance may have its own Nacos cluster.
  private static let maxObstacles = 6

  /// How many instances can get calls, and what stands in the way.
  var text: Message {
    ([summary, isPartial ? .partial : nil].compactMap { $0?.message } + reasons).paragraph
  }

  /// A sentence for each obstacle, and one for a namespace or group that callers must name.
  var reasons: [Message] {
    (obstacles.prefix(Self.maxObstacles).map(Self.sentence) + [scope]).compactMap { $0?.message }
  }

  private var summary: WordingList {
    let name = service.service ?? "?"
    if instanceCount == 0 { return .noInstance(subject: name) }
    return switch callableCount {
    case 0: .noneCallable(subject: name)
    case instanceCount: .allCallable(count: instanceCount, subject: name)
    default: .someCallable(callable: callableCount, count: instanceCount, subject: name)
    }
  }

  private var scope: WordingList? {
    switch (service.ownNamespace, service.ownGroup) {
    case (let namespace?, let group?): .inBoth(group: group, namespace: namespace)
    case (let namespace?, nil): .inNamespace(namespace: namespace)
    case (nil, let group?): .inGroup(group: group)
    case (nil, nil): nil
    }
  }

  static func sentence(on obstacle: Obstacle, of addresses: [InputText]) -> WordingList? {
    let instances = NameList(addresses)
    return switch obstacle {
    case .offline: .offline(instances: instances)
    case .unhealthy: .unhealthy(instances: instances)
    case .zeroWeight: .zeroWeight(instances: instances)
    case .persistent: .persistent(instances: instances)
    case .cluster(let name): .inCluster(cluster: name, instances: instances)
    }
  }
}
