/// Describes a block of bytes read from one file of a source.
///
/// The buffer is the reader's and reused; it is valid until the reader is asked again.
package struct FileChunk: Sendable {
  package var source: SourceID
  /// Which file of the source, in rotation order.
  package var file: UInt16
  /// Byte offset of the first byte in that file (uncompressed).
  package var offset: Int64
  package var count: Int
  /// Whether the file ends with this chunk (another file of the source may follow).
  package var endsFile: Bool
  /// The number of placeholder newlines that replace other sources' lines in this chunk.
  ///
  /// They preserve line numbers and are not counted as input bytes.
  package var fillers: Int
  package var isUndated: Bool
  /// Midnight of the date in an undated log's file name; set only on the file's first chunk.
  package var day: Int64?
  /// The number of lines skipped at the start of the file; set only on the first chunk read.
  package var linesBefore: UInt32

  package init(
    source: SourceID, file: UInt16, offset: Int64, count: Int, endsFile: Bool, fillers: Int = 0,
    isUndated: Bool = false, day: Int64? = nil, linesBefore: UInt32 = 0
  ) {
    (self.source, self.file, self.offset, self.count) = (source, file, offset, count)
    (self.endsFile, self.fillers, self.isUndated) = (endsFile, fillers, isUndated)
    (self.day, self.linesBefore) = (day, linesBefore)
  }
}
