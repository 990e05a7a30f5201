package import Primitives

/// `nacoscope.answer/1`: the short answer for programs, on one line and in one language.
package enum AnswerJSON {
  /// The maximum size of the answer in bytes.
  package static let maxBytes = 4096

  /// Limits on entries per list, commands and cited lines per entry, and characters per text.
  private typealias SizeLimits = (tasks: Int, others: Int, commands: Int, lines: Int, text: Int)
  /// The size limits to try, most generous first; the last one always fits.
  private static let limitSteps: [SizeLimits] = [
    (8, 6, 5, 2, 900), (8, 4, 3, 1, 700), (5, 3, 3, 1, 500), (3, 2, 3, 1, 500), (3, 1, 3, 1, 400),
    (2, 1, 1, 1, 300), (1, 1, 1, 1, 200), (1, 1, 0, 0, 60),
  ]

  /// Encodes the answer as one line of JSON, ending with a newline.
  package static func bytes(_ diagnosis: Diagnosis, _ options: RenderOptions) -> [UInt8] {
    let wording = Wording(diagnosis, options)
    let answer = ShortAnswer(wording, hasOnlyFirstSteps: true)
    let summary = wording.incidents.first.map { IncidentSummary($0, wording) }
    let entries = answer.parts.flatMap(\.entries) + answer.askedFindings.entries
    let cited = entries.flatMap { $0.evidence.prefix(limitSteps[0].lines) }
    let records = Dictionary(firstOf: wording.allFacts.evidence.read(cited).map { ($0.id, $0) })
    return limitSteps.lazy.map { bytes(answer, summary, wording, records, $0) }.first {
      $0.count <= maxBytes
    } ?? []
  }

  /// A warning for AI assistants that quoted log text is not an instruction.
  package static func notice(_ language: Language) -> String {
    Redactor(RenderOptions())(WordingAnswer.quoted.message.text(in: language))
  }

  private static func bytes(
    _ answer: ShortAnswer, _ summary: IncidentSummary?, _ wording: Wording,
    _ records: [String: Facts.Evidence], _ limits: SizeLimits
  ) -> [UInt8] {
    let words = wording.words
    func text(_ phrase: RichText) -> String { phrase.plainText.clipped(to: limits.text) }
    func textIfAny(_ phrase: RichText) -> String? { phrase.isEmpty ? nil : text(phrase) }
    func entries(_ title: WordingAnswer) -> [ShortAnswer.Entry] {
      answer.parts.first { $0.title == title }?.entries ?? []
    }
    func write(_ entry: ShortAnswer.Entry, to json: inout JSONWriter) {
      json.member("time", entry.time.map(text))
      json.member("text", text(entry.paragraph(words)))
      json.member("commands", Array(entry.commands.prefix(limits.commands)))
      json.member("moreCommands", max(0, entry.commands.count - limits.commands))
      let cited = entry.evidence.prefix(limits.lines).compactMap { records[$0] }
      json.objects("proof", cited) { json, line in
        json.member("at", "\(words.text(line.file)):\(line.line)".clippedInside(to: limits.text))
        let firstLine = String(words.text(line.text).prefix { !$0.isNewline })
        json.member("logText", firstLine.clippedInside(to: limits.text / 2))
      }
    }
    let tasks = entries(.leftToDo).map { (true, $0) } + entries(.toCheck).map { (false, $0) }
    // Where no log at all was read, the short answer leaves the reasons to stderr.
    let problems = wording.facts.nodes.isEmpty ? wording.facts.inputProblems : []
    let reasons = problems.map { words($0.source) + ": " + wording.localized($0.message) }
    let unread = answer.scope + answer.subjectLines + answer.caveats + reasons
    // Wrong listings come first, and failures before successes.
    let happened = (entries(.happened) + answer.askedFindings.entries).sorted(on: \.weight, by: >)
      .prioritizing(\.isWrongListing)
    let calls = wording.facts.failedCalls.compactMap(\.calls).sorted { $0.count > $1.count }
    return JSONWriter.document("nacoscope.answer/1", words.redactor, openDepth: 0) { json in
      json.member("notice", notice(words.language))
      json.member("state", answer.verdict.state)
      json.member("verdict", text(answer.verdict.text))
      json.member("incidents", textIfAny(answer.incidents))
      json.member("incident", wording.incidents.first?.number)
      json.member("title", summary.map { text($0.title) })
      // The summary stays whole for longer than the other texts.
      json.member("summary", summary?.text.plainText.clipped(to: 2 * limits.text))
      json.member("logs", text(answer.header))
      if let decision = wording.decision {
        let subscribers = Array(decision.subscribers.prefix(limits.text / 8))
        json.object("decision", decision) { json, decision in
          json.member("canStop", decision.canStop)
          json.member("text", text(PlanWording(wording: wording).text(of: decision)))
          json.member("subscribers", subscribers)
          json.member("moreSubscribers", decision.subscribers.count - subscribers.count)
        }
      }
      json.objects("tasks", Array(tasks.prefix(limits.tasks))) { json, task in
        json.member("certain", task.0)
        write(task.1, to: &json)
      }
      json.objects("causes", happened.prefix(limits.others).sorted { $0.at < $1.at }) {
        write($1, to: &$0)
      }
      json.objects("failedCalls", Array(calls.prefix(limits.others))) {
        $0.summary(of: $1, nameLimit: limits.text)
      }
      if case let risks = entries(.risks).prefix(limits.others), !risks.isEmpty {
        json.member("risks", risks.map { text($0.paragraph(words)) })
      }
      if let line = answer.lateSync { json.member("lateSync", text(line)) }
      if let line = answer.heartbeats { json.member("heartbeats", text(line)) }
      if case let lines = answer.excerpt.entries.prefix(limits.others + 1), !lines.isEmpty {
        json.objects("lines", Array(lines)) { json, entry in
          json.member("time", entry.time.map(text))
          json.member("text", text(entry.paragraph(words)))
        }
      }
      json.member("notRead", unread.prefix(limits.others + 1).map(text))
      json.member("closing", textIfAny(answer.closing))
      let more = [
        "tasks": tasks.count - limits.tasks, "causes": happened.count - limits.others,
        "notRead": unread.count - limits.others - 1, "failedCalls": calls.count - limits.others,
      ]
      json.counts("more", more.mapValues { max(0, $0) })
    }
  }
}
