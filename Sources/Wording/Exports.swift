// Whoever words a diagnosis needs it, and the documents that the words go into.
@_exported import Diagnosis
@_exported import Documents
@_exported import Live
@_exported import Questions
