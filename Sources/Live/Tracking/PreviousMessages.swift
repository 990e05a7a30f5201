/// What the run that wrote the state file has said, so that this one does not repeat it.
///
/// A run that ends draws conclusions from its last lines which this one reaches only later. The file has ids for
/// incidents, but none for operations, so those are recognised by their time.
struct PreviousMessages {
  /// The findings that belonged to the incidents which that run announced.
  var memberIDs: Set<String> = []
  /// The end of its logs, if it analysed them to the last line.
  var completedUntil = Int64.min

  func has(_ cause: Facts.Finding) -> Bool { memberIDs.contains(cause.id) }

  func has(changeAt time: Int64) -> Bool { time < completedUntil }
}
