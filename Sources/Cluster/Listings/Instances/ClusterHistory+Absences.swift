import Events
package import Primitives

// Leaves the time in which a node did not serve out of the tracks.
extension ClusterHistory {
  /// Which absences of the nodes a track needs; a long run has hundreds of them.
  package enum AbsenceSelection {
    case all
    /// Those during the life of the instance.
    case duringLife
    /// Those of them that are not in a calm period; enough for an instance without requests.
    case nearChanges
  }

  /// The number of absences of one node from which it pays to look for calm periods.
  private static let manyAbsences = 4

  /// The number of a node's pauses that interrupt a track after the last change of its instance.
  ///
  /// A node keeps its lists through a pause. A listing that stays wrong would otherwise begin anew after each one, and
  /// the number of wrong listings would grow with the square of the time.
  private static let maxOutlastedPauses = 10

  /// The tracks without the time in which a node gave nobody a list.
  package func whileServing(
    _ tracks: [ListingTrack], _ life: ProviderLife?, _ selection: AbsenceSelection,
    lastRequest: Instant? = nil
  ) -> [ListingTrack] {
    var tracks = tracks
    let before = tracks
    let period = selection == .all ? .distantPast ..< .distantFuture : lifetime(in: tracks, life)
    var calm: [Range<Instant>] = []
    if selection == .nearChanges, let life,
      absences.contains(where: { $0.count >= Self.manyAbsences })
    {
      calm = calmPeriods(in: tracks, life)
    }
    let changes = tracks.map(\.since) + [life?.stages.all.last?.from, lastRequest]
    let lastChange = changes.compactMap(\.self).max() ?? .distantPast
    for node in tracks.servers {
      hideAbsences(
        in: &tracks[node], on: node, before, during: period, except: calm, lastChange: lastChange)
    }
    return tracks
  }

  /// The periods far from any change in which the instance may run and no node is known to lack it.
  ///
  /// No listing can be wrong in them, and no change is under way, whether or not a node is absent.
  private func calmPeriods(in tracks: [ListingTrack], _ life: ProviderLife) -> [Range<Instant>] {
    var changes = life.stages.all.map { $0.from } + [moment]
    for track in tracks { changes += track.steps.map { $0.from } }
    changes.sort()
    let margin = OperationStore.window
    return zip(changes, changes.dropFirst()).compactMap { from, to in
      guard from + margin < to - margin, life.stages[from].kind.shouldBeListed != false,
        tracks.allSatisfy({ [.online, .unknown].contains($0.state(at: from)) })
      else { return nil }
      return (from + margin)..<(to - margin)
    }
  }

  /// Adds the absences that sparse tracks lack.
  package func withAllAbsences(_ tracks: [ListingTrack]) -> [ListingTrack] {
    zip(tracks, absences).map { track, absences in
      var track = track
      for absence in absences where absence.from > .distantPast { track.hide(absence) }
      return track
    }
  }

  /// The time from the first moment at which the instance ran or a node may have held it, until just after the last.
  private func lifetime(in tracks: [ListingTrack], _ life: ProviderLife?) -> Range<Instant> {
    var periods = life?.stages.ranges { $0.kind.shouldBeListed == true } ?? []
    for track in tracks {
      periods += track.ranges { $0.isRegistered || $0.state == .hidden }
    }
    let from = periods.lazy.map { $0.lowerBound }.min() ?? .distantPast
    let to = periods.lazy.map { $0.upperBound }.max() ?? .distantFuture
    return (from - Tolerance.recovery)..<(to + Tolerance.recovery)
  }

  /// Makes the state unknown while a node served no list, or its logs do not cover the time.
  private func hideAbsences(
    in track: inout ListingTrack, on node: NodeID, _ all: [ListingTrack],
    during period: Range<Instant>, except calm: [Range<Instant>], lastChange: Instant
  ) {
    func hide(_ reason: ListingReason, from: Instant, to: Instant = .distantFuture, since: Instant?)
    {
      track.hide(NodeHistory.Absence(reason: reason, from: from, to: to, since: since))
    }
    let own = all[node]
    // Lost lines may be the reason why the node differs from one that changed during a hole in its logs.
    for hole in logHoles[node] {
      for other in all where other.last.state.isListed == own.last.state.isListed.map({ !$0 }) {
        guard let changed = other.since, !own.since.happened(since: changed),
          hole.lasts(at: changed, within: Tolerance.usualSync)
        else { continue }
        hide(.logHole, from: changed, since: hole.began)
      }
    }
    for muted in cluster.coverage.mutedPeriods(on: node) {
      // Changes in that period are not logged afterwards either.
      let next = muted.until.flatMap { end in own.steps.first { $0.from > end }?.from }
      hide(.logMuted, from: muted.from, to: next ?? .distantFuture, since: muted.from)
    }
    var outlastedPauses = 0
    for absence in absences[node]
    where absence.from == .distantPast
      || absence.from < period.upperBound && absence.to > period.lowerBound
    {
      if absence.reason == .paused, absence.from > lastChange, absence.to <= moment {
        outlastedPauses += 1
        if outlastedPauses > Self.maxOutlastedPauses { continue }
      }
      if calm.contains(where: { $0.lowerBound < absence.from && absence.to < $0.upperBound }) {
        continue
      }
      // A node whose logs begin with its start has usually loaded nothing yet.
      if absence.reason == .down, absence.from == .distantPast,
        own.step(at: absence.to - 1).state.isListed != true
      {
        continue
      }
      track.hide(absence)
    }
  }
}

extension ListingTrack {
  fileprivate mutating func hide(_ absence: NodeHistory.Absence) {
    change(from: absence.from, to: absence.to) {
      $0.assume(.unknown, because: absence.reason, since: absence.since)
    }
  }
}
