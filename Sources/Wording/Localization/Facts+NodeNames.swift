import Primitives

extension Facts {
  /// What a server is called whose input does not name it.
  private static let unnamedServer: InputText = "nacos"

  /// The names that sentences use instead of the ids of nodes.
  ///
  /// A folder that only holds the input still identifies its node in options and in JSON.
  var namesInSentences: [InputText: InputText] {
    var names = registry?.shortNames ?? [:]
    guard registry == nil, nodes.count == 1, let name = nodes.first?.id,
      name.namesOnlyAFolder, !applications.contains(Self.unnamedServer),
      !sources.contains(where: { $0.node == name })
    else { return names }
    names[name] = Self.unnamedServer
    return names
  }
}
