package import Analysis
package import Detectors
package import Primitives

extension Facts {
  package struct Finding: Sendable {
    package var id = ""
    /// The id of a `Rule`, also of a later release, or the kind of the node problem or issue that this stands for.
    package var rule = ""
    /// Selects one of the rule's message variants; not part of the JSON report.
    package var variant = ""
    /// The pattern that says why an error was logged; not part of the JSON report.
    package var reason = ""
    /// The action that a logged error needs; nil for other findings.
    package internal(set) var disposition: Disposition?
    package internal(set) var severity = Severity.info
    package internal(set) var verdict = Certainty.possible
    package var subject = Subject()
    package var nodes = NodeRoles()
    package var interval = Interval()
    package var healed: Bool?
    /// Measurements by name; outputs sort them by name.
    package var measured: [Measure: Int64] = [:]
    package var title = Message()
    package var text = Message()
    /// The part of a logged error's text that explains it without quoting the log; not part of the JSON report.
    package var usualCause: Message?
    package var advice: [Message] = []
    package var alternatives: [Cause] = []
    package var evidence: [String] = []
    package var references: [String] = []
    /// True for a logged error that may be a bug although its advice does not say so; not part of the JSON report.
    package var mayBeBug = false
    /// The values that the title names besides subject and nodes, by field; not part of the JSON report.
    package var titleFields: [String: InputText] = [:]
    /// The kind of request that the title names as failed; not part of the JSON report.
    package var failedRequest: Operation.Kind?
    /// True if the logs do not show whether the problem has ended; not part of the JSON report.
    package var mayBeOver = false
    /// True for an error last logged long before the logs end (`LoggedError.isOld`); not part of the JSON report.
    package var isOld = false
    /// True for a logged error about Nacos or an instance; not part of the JSON report.
    package var isAboutNacos = false
    /// The remote host or service that an application cannot reach (`LoggedError.lost`); not part of the JSON report.
    package var lost: InputText?
    /// The IP that a `push-failed` finding could not reach; not part of the JSON report.
    package var subscriber: InputText?
    /// The details of a `failed-calls` finding; the JSON report lists them under `failedCalls`.
    @Boxed package var calls: FailedCalls?
    /// The request that the advice asks for, as a shell command; the JSON report has it under `tasks`.
    package var command: InputText?
    /// The start of the last occurrence of a recurring error; not part of the JSON report.
    package var recurredAt: Int64?
    /// True if answers of the members show it, so that it can end without a log line; not part of the JSON report.
    package var restsOnAnswers = false
    /// Set if a known bug of Nacos explains it; the JSON report has that in the advice.
    @Boxed package var bug: BugTexts?

    /// The instances of a finding about many.
    package var instances: [AffectedInstance] = []
    /// The services that have no healthy instance without them.
    package var emptyServices: [Subject] = []

    package struct BugTexts: Sendable {
      package var sentence: Message
      /// The first advice without that sentence.
      package var repair: Message?
      package var prevention: Message?

      package init(sentence: Message, repair: Message?, prevention: Message?) {
        (self.sentence, self.repair, self.prevention) = (sentence, repair, prevention)
      }
    }

    package init(
      id: String = "", rule: String = "", variant: String = "", reason: String = "",
      disposition: Disposition? = nil, severity: Severity = .info, verdict: Certainty = .possible,
      subject: Subject = Subject(), nodes: NodeRoles = NodeRoles(), interval: Interval = Interval(),
      healed: Bool? = nil, measured: [Measure: Int64] = [:], title: Message = Message(),
      text: Message = Message(), usualCause: Message? = nil, advice: [Message] = [],
      alternatives: [Cause] = [], evidence: [String] = [], references: [String] = [],
      mayBeBug: Bool = false, titleFields: [String: InputText] = [:],
      failedRequest: Operation.Kind? = nil, mayBeOver: Bool = false, isOld: Bool = false,
      isAboutNacos: Bool = false, lost: InputText? = nil, subscriber: InputText? = nil,
      calls: FailedCalls? = nil, command: InputText? = nil, restsOnAnswers: Bool = false
    ) {
      (self.id, self.rule, self.variant) = (id, rule, variant)
      (self.reason, self.disposition, self.severity) = (reason, disposition, severity)
      (self.verdict, self.subject, self.nodes) = (verdict, subject, nodes)
      (self.interval, self.healed, self.measured) = (interval, healed, measured)
      (self.title, self.text, self.usualCause) = (title, text, usualCause)
      (self.advice, self.alternatives, self.evidence) = (advice, alternatives, evidence)
      (self.references, self.mayBeBug, self.titleFields) = (references, mayBeBug, titleFields)
      (self.failedRequest, self.mayBeOver, self.isOld) = (failedRequest, mayBeOver, isOld)
      (self.isAboutNacos, self.lost, self.subscriber) = (isAboutNacos, lost, subscriber)
      (self.calls, self.command, self.restsOnAnswers) = (calls, command, restsOnAnswers)
    }
  }

  /// One of the instances of a finding about many.
  package struct AffectedInstance: Sendable {
    /// Has no service if no line names what its client had registered.
    package var subject: Subject
    /// Without an end if it is not over.
    package var period: Interval

    package init(_ subject: Subject, period: Interval) {
      (self.subject, self.period) = (subject, period)
    }
  }

  package struct NodeRoles: Sendable {
    package var operated: InputText?
    package var executed: InputText?
    package var owner: InputText?
    package var from: InputText?
    package var to: InputText?
    package var affected: [InputText] = []

    package init(
      operated: InputText? = nil, executed: InputText? = nil, owner: InputText? = nil,
      from: InputText? = nil, to: InputText? = nil, affected: [InputText] = []
    ) {
      (self.operated, self.executed, self.owner) = (operated, executed, owner)
      (self.from, self.to, self.affected) = (from, to, affected)
    }
  }
}
