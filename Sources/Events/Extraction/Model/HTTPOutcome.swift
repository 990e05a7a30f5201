/// A request with the HTTP status that Nacos gave it.
package protocol HTTPOutcome { var status: UInt16 { get } }

extension HTTPOutcome {
  /// True unless Nacos answered with an error.
  package var wasAccepted: Bool { status < 400 }
  /// True if Nacos failed to process the request, which may still have had an effect.
  package var isServerError: Bool { status >= 500 }
}
