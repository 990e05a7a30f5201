// Whoever follows a run needs its diagnosis too, and the late changes.
@_exported import Diagnosis
@_exported import Questions
