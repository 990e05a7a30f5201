package import Foundation

extension Process {
  /// Starts the process and kills it if it still runs after `seconds`, so that no test waits for it forever.
  package func runWithDeadline(seconds: Double = 300) throws {
    try run()
    DispatchQueue(label: "deadline").asyncAfter(deadline: .now() + seconds) { [weak self] in
      if let self, isRunning { kill(processIdentifier, SIGKILL) }
    }
  }
}
