/// Recognises the lines of a Java stack trace.
package enum StackTrace {
  /// Whether a line belongs to the one before it: indented, or a part of a Java stack trace.
  package static func continues(_ line: ArraySlice<UInt8>) -> Bool {
    line.first == 0x09
      || ["at ", "Caused by: ", "Suppressed: ", "... "].contains { line.starts(with: $0.utf8) }
  }
}
