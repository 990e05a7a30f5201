// The outputs take a diagnosis and the options of its wording.
@_exported import Wording
