/// The command line, quoting and error messages for `curl`, which reads each request from standard input.
package enum Curl {
  /// The curl command line.
  ///
  /// `-q` disables `.curlrc`, which could redirect or save the message; old releases ignore the option's long form.
  package static let commandLine = ["curl", "-q", "--config", "-"]

  /// A string in the syntax of `--config`.
  package static func quoted(_ text: String) -> String {
    var result: [UInt8] = [UInt8(ascii: "\"")]
    for byte in text.utf8 {
      switch byte {
      case 0x22, 0x5C: result += [0x5C, byte]
      case 0x0A: result += "\\n".utf8
      case 0x0D: result += "\\r".utf8
      case 0x09: result += "\\t".utf8
      default: result.append(byte)
      }
    }
    return String(decoding: result + [UInt8(ascii: "\"")], as: UTF8.self)
  }

  /// The message for a curl exit status.
  ///
  /// Source: curl(1), "exit codes".
  package static func failure(_ status: Int32) -> WordingAlert {
    switch status {
    case 5, 6: .noHost
    case 7, 52, 56: .noConnection
    case 28: .noAnswer
    case 35, 51, 53, 54, 58, 59, 60, 66, 77, 80, 82, 83, 90, 91: .noCertificate
    default: .curlFailed(code: Int(status))
    }
  }
}
