import Cluster
import Detectors
import Primitives

/// What one node itself said about one instance, in a saved list or in an answer to `nacos://`.
///
/// Sightings do not become events, because a list often has no time. Each continues the history that the logs began:
/// it sets a cell of the status, and ends the wrong listings and the tasks that it refutes.
struct Sighting {
  enum Source {
    /// The file and line of a saved list, which may be older than the logs, and the bounds of its time.
    case list(InputText, time: ClosedRange<Int64>?)
    /// A member is asked after its logs are read, so its answer is the present.
    case answer(Answer)
  }

  struct Answer {
    /// The time of this answer, and of the first since the member was last silent.
    let at: Int64
    let since: Int64
    /// The time of the first answer with this state, if an earlier one had another.
    let changedAt: Int64?
    /// The time until which the member may lack the instance only because its lists are incomplete.
    let doubtfulUntil: Int64?
    /// True if the members have differed about the instance for long enough to count.
    let isDisputed: Bool
    /// Since when this member has listed the instance although others do not.
    let listedAloneSince: Int64?
  }

  let subject: Facts.Subject
  let node: InputText
  var state: ListingState
  let weight: Double?
  let source: Source

  /// The earliest time at which the node may have said it; nil for a list without a time.
  var at: Int64? {
    switch source {
    case .list(_, let time): time?.lowerBound
    case .answer(let answer): answer.at
    }
  }

  /// Whether a wrong listing of this kind cannot have lasted until the sighting.
  func refutes(_ kind: WrongListing.Kind) -> Bool {
    guard let isListed = state.isListed else { return false }
    guard kind == .missing else { return !isListed }
    switch source {
    case .list: return state == .online
    // A member may list an instance and still call it unhealthy, which shows as a difference.
    case .answer(let answer): return isListed && !answer.isDisputed
    }
  }
}
