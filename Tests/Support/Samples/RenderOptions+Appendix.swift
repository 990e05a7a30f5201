import Outputs

extension RenderOptions {
  static var withAppendix: Self {
    var options = Self()
    options.hasAppendix = true
    return options
  }
}
