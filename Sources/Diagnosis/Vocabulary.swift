// The types of the analysis that facts are made of. `Wording` and `Outputs` may not import `Analysis` or `Detectors`, so
// they see only these: neither the state of the cluster nor a threshold by which they could judge it.
@_exported import enum Analysis.Certainty
@_exported import struct Analysis.Change
@_exported import struct Analysis.Delivery
@_exported import struct Analysis.Event
@_exported import enum Analysis.LinkState
@_exported import enum Analysis.ListingReason
@_exported import enum Analysis.ListingState
@_exported import enum Analysis.LogLineLayout
@_exported import enum Analysis.LoggedErrorFields
@_exported import enum Analysis.NacosPath
@_exported import enum Analysis.NodeCause
@_exported import struct Analysis.NodeProblem
@_exported import enum Analysis.NodeSign
@_exported import struct Analysis.Operation

@_exported import enum Analysis.OwnDuration
@_exported import struct Analysis.PodOutage
@_exported import struct Analysis.Record
@_exported import struct Analysis.ResolvedEvent
@_exported import struct Analysis.ServerVersion
@_exported import enum Analysis.VersionFact
@_exported import class Analysis.SymbolTable
@_exported import enum Analysis.TimeZoneBasis
@_exported import enum Detectors.Because
@_exported import struct Detectors.CandidateCause
@_exported import struct Detectors.LoggedError
@_exported import enum Detectors.Measure
@_exported import struct Detectors.MemberView
@_exported import struct Detectors.NacosBug
@_exported import enum Detectors.Rule
@_exported import enum Detectors.RulePlaceholder
@_exported import enum Detectors.RuleVariant
@_exported import typealias Detectors.RuleWords
@_exported import enum Detectors.Severity
@_exported import struct Explaining.LineValues
