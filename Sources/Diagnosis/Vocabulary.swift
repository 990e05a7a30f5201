// The types of the analysis that facts are made of. `Wording` and `Outputs` may not import `Analysis` or `Detectors`, so
// they see only these: neither the state of the cluster nor a threshold by which they could judge it.
@_exported import enum Analysis.LinkState
@_exported import enum Analysis.ListingReason
@_exported import enum Analysis.ListingState
@_exported import enum Analysis.NodeCause
@_exported import struct Analysis.NodeProblem
@_exported import struct Analysis.Operation
@_exported import enum Analysis.OwnDuration
@_exported import struct Analysis.ServerVersion
@_exported import enum Detectors.Rule
@_exported import enum Detectors.Severity
