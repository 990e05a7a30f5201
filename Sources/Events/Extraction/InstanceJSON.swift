import Primitives

/// The fields of an instance logged as JSON (`Instances` in 1.x, `InstancePublishInfo` in 2.x, or a client's `beat`).
///
/// Keys may come in any order; missing keys keep their defaults.
struct InstanceJSON {
  var ip = ByteRange.none
  var port: Int64 = -1
  var cluster = ByteRange.none
  /// The range of the `serviceName` value, which heartbeats include.
  var service = ByteRange.none
  /// The `enabled` value: 1 for true, 0 for false, -1 if absent.
  var enabled = -1
  /// The `healthy` value: 1 for true, 0 for false, -1 if absent.
  var healthy = -1
  var weight = ByteRange.none
  /// The time of the last heartbeat in epoch ms, or 0 if absent.
  var lastBeat: Int64 = 0
}
