import Events

extension ReadStatistics {
  /// Whether every byte read is counted as record, separator or truncated; true once the input has ended.
  var isBalanced: Bool { total.unaccountedBytes == 0 }
}
