import Analysis
package import Input

extension Facts {

  /// The maximum number of tasks from instance lists; `status` shows all differences.
  private static let maxListIssues = 1_000

  /// Adds the tasks and input problems of the transcripts, and merges their lists into `status`.
  ///
  /// `status` must have a row for every instance.
  package mutating func merge(_ transcripts: [HTTPTranscript], until: Int64?) {
    let logged = status ?? ClusterStatus()
    let reader = InstanceListReader(transcripts, facts: self, status: logged)
    let merger = InstanceListMerger(reader, into: logged, facts: self, until: until)
    listCommand = reader.command
    inputProblems += reader.problems
    let covered = Set(unresolvedIssues.map { [$0.subject.service, $0.subject.address] })
    let issues = InstanceListIssues(reader: reader, merger: merger).all.filter {
      !covered.contains([$0.subject.service, $0.subject.address])
    }
    var assessed = assessment
    let troubled = Set(wrongListings.map(\.subject.ip) + unresolvedIssues.map(\.subject.ip))
    for (index, observations) in merger.observations.sorted(by: { $0.key < $1.key }) {
      let row = merger.status.instances[index]
      for (node, observation) in observations.sorted(by: { $0.key < $1.key })
      where troubled.contains(row.subject.ip) {
        guard let at = observation.at, let state = row.nodes[node]?.state, state != .unhealthy,
          let isListed = state.isListed
        else { continue }
        assessed.record(isListed: isListed, row.subject, on: node, at: at)
      }
    }
    for issue in issues.prefix(Self.maxListIssues) { assessed.add(fromLists: issue) }
    assessment = assessed
    if issues.count > Self.maxListIssues {
      omittedCounts["open", default: 0] += issues.count - Self.maxListIssues
    }
    let complete = Set(reader.lists.filter { !$0.isPartial }.map(\.service))
    responses = Responses(
      files: transcripts.count, lists: reader.lists.count, writes: reader.writes.count,
      nodes: reader.nodes.count,
      areComparable: reader.nodes.count > 1 && !merger.observations.isEmpty
        && reader.lists.allSatisfy { complete.contains($0.service) }
        && merger.observations.values.allSatisfy { $0.count == reader.nodes.count })
    let memberLists = addMemberLists(transcripts, reader.naming)
    responses.memberLists = memberLists
    for transcript in transcripts {
      // The rest of a file with log lines is already counted as a log.
      let bytes = Int64(transcript.byteCount - (transcript.remainder?.count ?? 0))
      coverage.files += transcript.remainder == nil ? 1 : 0
      coverage.bytes += bytes
      coverage.parsed += bytes
    }
    status = merger.status
  }
}
