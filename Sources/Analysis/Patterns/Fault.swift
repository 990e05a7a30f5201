/// The `trouble` of a pattern (docs/patterns.md lists its keys): from when on its line counts, why it is written, and what to do.
package struct Fault: Equatable, Sendable {
  package enum Severity: Int, CaseIterable, Comparable, Sendable {
    /// Only tells why something else went wrong: never told by itself.
    case info
    case notice, warning, critical
    package static func < (a: Severity, b: Severity) -> Bool { a.rawValue < b.rawValue }
  }

  /// What makes the line harmless, and is looked for in the logs before anything is said.
  package enum Excuse: String, CaseIterable, Sendable {
    /// This node was starting up or shutting down.
    case starting
    /// A node was down, stood still or was cut off, or a link was broken: the line follows from that.
    case disturbed
    /// The application whose log it is has a connection to a server again: it is over then.
    case reconnected
    /// The application got instances of the service that the line names, or the node its copy of all: it is over then.
    case filled
    /// The application registers the service that the line names once more, without the fault: it is over then.
    case registered
    /// An instance of the service that the line names has registered: it is over then, and silence alone does not show that.
    case offered
    /// The reason stands in the log of an application, outside its Nacos client: what is said of servers does not hold there.
    case application
    /// Any program may write this reason, and nothing shows that Nacos did.
    case unattributed
    /// The reason is a reply of Nacos in everyday words, but here another program throws or logs it.
    case thrown
  }

  /// A text in both languages.
  package struct Text: Equatable, Sendable {
    package var en = ""
    package var zh = ""
  }

  struct Words: Equatable, Sendable {
    var title = Text()
    var cause = Text()
    var remedy = Text()
    /// Replaces `remedy` when the logs show a cluster.
    var clusterRemedy: Text?
    var lastResort: LastResort?
  }

  /// Versions that write the line though nothing is wrong, and what it means there: a notice.
  struct Mistake: Equatable, Sendable {
    var versions: [String]
    var words: Words
  }

  package var severity = Severity.notice
  var words = Words()
  package var title: Text { words.title }
  package var cause: Text { words.cause }
  package var remedy: Text { remedy(inCluster: false) }
  /// Lines from which on it counts.
  package var count = 1
  /// Seconds from the first line to the last from which on it counts.
  package var seconds = 0
  /// The name of a field; "" where the node itself is meant.
  package var about = ""
  package var excuses: [Excuse] = []
  /// Whether only a restart ends it: of any other fault silence tells that it is over.
  package var isLasting = false
  /// Whether it is only what stands around a cause: not told beside one.
  package var isWrapper = false
  /// Ids, or their beginnings, of the patterns whose faults bring this one about: not told beside one of them.
  package var follows: [String] = []
  /// Ids of the patterns with the event `reached` whose lines end it.
  package var until: [String] = []
  var mistaken: Mistake?
  /// The first version without the mistake; "" where none is known or nothing is mistaken.
  package var fixed = ""
  /// URL of a public issue; "" without one.
  package var reference = ""

  /// What is said of a line that is written as an error and whose pattern says no more than what it means; `{text}` is what the
  /// record says.
  package static func unexplained(_ says: Text) -> Fault {
    // What groups of messages say beside.
    let en = says.en.replacing(" (a warning or an error)", with: "")
    let zh = says.zh.replacing("（告警或错误）", with: "")
    return logged(because: ErrorWords.unexplained(says: (en, zh)))
  }

  /// What is said of an error that no pattern knows.
  package static let unknown = logged(because: ErrorWords.unknown)

  private static func logged(because cause: Bilingual) -> Fault {
    var fault = Fault()
    fault.words = Words(
      title: Text(ErrorWords.title(node: "{node}", text: "{text}")),
      cause: Text(cause), remedy: Text(FailureText.Family.other.words))
    fault.excuses = [.starting, .disturbed]
    return fault
  }

  /// The harmless steps, then the last resort; `inCluster` leaves out advice for a single server.
  func remedy(inCluster: Bool) -> Text {
    let steps = (inCluster ? words.clusterRemedy : nil) ?? words.remedy
    guard let last = words.lastResort, !(inCluster && last.risk == .raftStandalone) else {
      return steps
    }
    return Text(en: steps.en + " " + last.words.en, zh: steps.zh + last.words.zh)
  }

  /// What it is where the node runs `version`; "" where none is known.
  package func written(by version: String) -> Fault {
    let version = version.hasPrefix("v") ? String(version.dropFirst()) : version
    guard let mistaken,
      mistaken.versions.contains(where: { version == $0 || version.hasPrefix($0 + "-") })
    else { return self }
    var made = self
    made.severity = .notice
    made.words = mistaken.words
    return made
  }

  /// What stands in braces in its texts, each name once: fields, and `node` for the node that wrote the line.
  package var places: [String] {
    var names: [String] = []
    for text in words.texts + (mistaken?.words.texts ?? []) {
      for name in text.places where !names.contains(name) { names.append(name) }
    }
    return names
  }

  /// Whether `name` is among its `places`; quick enough to be asked for each record.
  func hasPlace(_ name: String) -> Bool {
    let place = Array("\(name)}".utf8)
    func isIn(_ text: String) -> Bool {
      let utf8 = text.utf8
      var at = 0
      while let brace = Scan.find(UInt8(ascii: "{"), in: utf8.span, from: at) {
        if Scan.hasPrefix(place, in: utf8.span, from: brace + 1) { return true }
        at = brace + 1
      }
      return false
    }
    return (words.texts + (mistaken?.words.texts ?? [])).contains { isIn($0.en) || isIn($0.zh) }
  }
}

extension Fault.Words {
  fileprivate var texts: [Fault.Text] {
    [title, cause, remedy, clusterRemedy ?? .init(), lastResort?.text ?? .init()]
  }

  fileprivate mutating func pass(through text: inout CompiledText) {
    text.pass(optional: &clusterRemedy, of: Fault.Text()) { $1.pass(through: &$0) }
    text.pass(optional: &lastResort, of: LastResort()) { $1.pass(through: &$0) }
    title.pass(through: &text)
    cause.pass(through: &text)
    remedy.pass(through: &text)
  }
}

extension Fault.Text {
  init(_ text: Bilingual) { self.init(en: text.en, zh: text.zh) }
  var both: Bilingual { (en, zh) }

  mutating func pass(through text: inout CompiledText) {
    text.pass(&en)
    text.pass(&zh)
  }

  /// What stands in braces in it.
  var places: [String] {
    (en + zh).split(separator: "{", omittingEmptySubsequences: false).dropFirst()
      .map { String($0.prefix { $0 != "}" }) }
  }
}

extension Fault {
  /// Writes it, or reads what was written: numbers, then its texts, each on a line of its own.
  mutating func pass(through text: inout CompiledText) {
    text.pass(&severity)
    text.pass(&count)
    text.pass(&seconds)
    text.pass(&isLasting)
    text.pass(&isWrapper)
    text.pass(&excuses, of: .starting) { text, excuse in
      let all = Excuse.allCases
      var place = all.firstIndex(of: excuse) ?? 0
      text.pass(&place)
      excuse = all.indices.contains(place) ? all[place] : .starting
    }
    words.pass(through: &text)
    text.pass(&about)
    text.pass(words: &follows)
    text.pass(words: &until)
    text.pass(&fixed)
    text.pass(&reference)
    var versions = mistaken?.versions ?? []
    text.pass(words: &versions)
    guard !versions.isEmpty else { return }
    var mistake = mistaken ?? Mistake(versions: versions, words: Words())
    mistake.words.pass(through: &text)
    mistaken = mistake
  }
}
