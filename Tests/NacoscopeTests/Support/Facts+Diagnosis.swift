import Diagnosis
import Primitives

// Short forms for tests that look at facts and at what follows from them.
extension Facts {
  var tasks: [Diagnosis.Task] { Diagnosis(self).tasks }

  /// The facts that `--about` leaves.
  func about(_ word: InputText) -> Facts { Diagnosis(self).about(word).facts }
}
