/// A number that a rule measures; its name is a key of `measured` in reports, and a placeholder in the rule's texts.
package enum Measure: String, CaseIterable, Sendable {
  case backAfterMs, beats, bytes, changes, clients, count, delayAtMostMs, delayMs, differedMs,
    emptyMs, entries, episodes, failedBeats, firstAfterMs, hidden, highMs, instances,
    lastBeatBeforeMs, lastedMs, late, leaderlessMs, listChanges, longestMs, lowMs, missingMs, offMs,
    offlineForMs, pairs, pauseMs, port, preVotes, publishers, rate, runs, services, silentMs,
    status, tookMs, unansweredMs, withinMs, zoneMinutes

  package var isDuration: Bool { rawValue.hasSuffix("Ms") }
}
