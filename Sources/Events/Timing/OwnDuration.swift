/// A duration in ms that nacoscope chose itself, such as a polling interval or the slack on top of a timer.
///
/// Use it only to define a named constant. A duration that Nacos decides belongs in `NacosTiming`, and a tolerance that
/// several rules share in `Tolerance`.
public enum OwnDuration {
  /// That many milliseconds.
  @inlinable public static func milliseconds(_ count: Int64) -> Int64 { count }
  /// That many seconds.
  @inlinable public static func seconds(_ count: Int64) -> Int64 { count * 1_000 }
  /// That many minutes.
  @inlinable public static func minutes(_ count: Int64) -> Int64 { count * 60_000 }
  /// That many hours.
  @inlinable public static func hours(_ count: Int64) -> Int64 { count * 3_600_000 }
}
