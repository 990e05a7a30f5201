import Primitives

// What one of a node's own lines says about what it holds.
extension ProviderLife.Holding {
  /// True if a node that seemed to lack an instance must have had it, so that the line which added it is missing.
  func isRefuted(by next: RegistrationLog.Line) -> Bool {
    guard state == .absent else { return false }
    switch next.kind {
    case .found: return true
    case .removed: return line == nil
    // A node checks the health only of an instance that it holds.
    case .healthy, .unhealthy: return line == nil && next.isOwn
    default: return false
    }
  }

  /// The holding after a line; nil if that changes nothing.
  ///
  /// `isDatum` is true for the lines of 1.x.
  func applying(_ line: RegistrationLog.Line, isDatum: Bool) -> Self? {
    var next = self
    switch line.kind {
    case .added, .found, .updated:
      if state != .held || isDatum { next = .init(state: .held, isEnabled: isDatum ? true : nil) }
    case .removed, .disconnected:
      guard state != .absent else { return nil }
      next = .init(state: .absent)
    case .healthy, .unhealthy:
      let becomesHealthy = line.kind == .healthy
      if state == .unknown, line.isOwn {
        next = .init(state: .held)
      } else if state == .absent || isHealthy == becomesHealthy {
        return nil
      }
      (next.isHealthy, next.isHealthInferred) = (becomesHealthy, !isDatum && !line.isOwn)
    case .enabled, .disabled:
      (next.state, next.isEnabled, next.doubt) = (.held, line.kind == .enabled, nil)
    }
    next.line = line.citation
    return next
  }
}
