// Whoever follows a run needs its diagnosis too.
@_exported import Diagnosis
