package import Primitives

/// The user's output options, which apply to all output formats of a run.
package struct RenderOptions: Sendable {
  /// The output language (`--lang`).
  package var language = Language.en
  /// Whether secrets are redacted; false only with `--no-redact`.
  package var redacts = true
  /// The mask for `--mask addresses`, or nil to show real addresses.
  package var mask: AddressMask?
  /// Whether terminal outputs may use colour; the caller has looked at the terminal and `NO_COLOR`.
  package var colors = false
  /// Whether to wrap text for a terminal; otherwise each paragraph is one line.
  package var wraps = false
  /// The line width in terminal columns for the short answer, charts and wrapped text.
  package var width = TextColumns.lineWidth
  /// The local time of writing to show on an auto-refreshing page; nil for a static page.
  package var refreshedAt: String?
  /// The time of writing in ms since the epoch, if the logs are followed.
  package var now: Int64?
  /// For how long the followed logs have had no newer line, in ms.
  package var silenceMs: Int64 = 0
  /// Whether the short answer has all tasks and incidents (`--all`); nil for a command without that option.
  package var all: Bool? = false
  /// Whether a report has all its reference material, and whole tables (`--appendix`).
  package var hasAppendix = false
  /// Whether findings make the exit status 1, which a short answer without a task has to explain.
  package var exitsWithFindings = false

  package var showsAll: Bool { all == true }

  /// Creates the defaults: English, redacted, unmasked and without colour.
  package init() {}
}
