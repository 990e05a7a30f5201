import Input
package import Primitives

extension Facts.Evidence {
  /// The record's location as `file:line`, or `archive!member:line`.
  package var location: InputText {
    "\([replacedFile ?? file, member].compactMap(\.self).joined(separator: "!")):\(line)"
  }

  /// The name that the file had on its node, if it is the copy of a remote file that another has replaced.
  package var replacedFile: InputText? {
    ReplacedFileName.original(of: file.unredacted).map { InputText($0) }
  }
}
