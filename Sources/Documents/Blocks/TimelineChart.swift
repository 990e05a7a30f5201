package import Primitives

/// A format-independent chart of instance visibility: one track per instance and node or consumer, with node problems on top.
///
///     node3                 ....# cut off ########........
///     10.0.4.1:8080 cut-0
///       node1               ..=======v....................
///       node3               ..=======!!!!!!!!!!!..........
///       web                 ..=======!!!!!!*!*!*.o.o......
package struct TimelineChart: Sendable, Equatable {
  /// The state that a bar shows; the raw value is its symbol in text charts.
  package enum BarStyle: String, Sendable {
    case shown = "="
    /// The instance was listed although it had been removed or taken offline.
    case wrong = "!"
    /// The instance ran, but was not listed or was called unhealthy.
    case missing = "_"
    case hidden = "."
    case unknown = "?"
    /// The node itself was cut off, paused or down.
    case disturbed = "#"
    /// The node's timers did not run for a second or more.
    case stall = "~"
    /// A full garbage collection, or one of a second or more.
    case collection = "%"
    case restart = "|"

    package var isFault: Bool { self == .wrong || self == .missing || self == .disturbed }
  }

  /// The operation or failed call that a marker shows; the raw value is its symbol in text charts.
  package enum MarkerSymbol: String, Sendable, CaseIterable {
    case takenAway = "v"
    case broughtBack = "^"
    case failed = "x"
    case failedCall = "*"
    /// The consumer's Nacos client no longer listed the instance when the failure was logged.
    case failedCallAfterDrop = "o"

    var isCall: Bool { self == .failedCall || self == .failedCallAfterDrop }
  }

  package struct Bar: Sendable, Equatable {
    /// The bar's start, in ms since the epoch; always before `to`.
    package var from: Int64
    package var to: Int64
    package var shade: BarStyle
    /// The name of the node problem, if the bar shows one.
    package var label = RichText()
    /// The bar's tooltip: its state and time range.
    package var tooltip: RichText

    package init(
      from: Int64, to: Int64, shade: BarStyle, label: RichText = RichText(), tooltip: RichText
    ) {
      self.from = from
      self.to = to
      self.shade = shade
      self.label = label
      self.tooltip = tooltip
    }
  }

  package struct OperationMarker: Sendable, Equatable {
    package var at: Int64
    package var sign: MarkerSymbol
    package var tooltip: RichText

    package init(at: Int64, sign: MarkerSymbol, tooltip: RichText) {
      self.at = at
      self.sign = sign
      self.tooltip = tooltip
    }
  }

  /// One horizontal track of the chart, for one node or consumer, or several that look the same.
  package struct NodeTrack: Sendable, Equatable {
    package var name: RichText
    /// The bars in time order: contiguous for an instance, and only the problem periods for a node.
    package var bars: [Bar]
    package var marks: [OperationMarker] = []
    /// The number of other nodes that this track also represents because their bars look the same.
    package var others = 0
    package var isConsumer = false
    /// True if the bars are only the wrong listings of a whole service.
    package var isService = false
    /// The stalls, collections and restarts in a node's lane; later ones are drawn over earlier ones and over `bars`.
    package var activity: [Bar] = []

    package init(
      name: RichText, bars: [Bar], marks: [OperationMarker] = [], others: Int = 0,
      isConsumer: Bool = false, isService: Bool = false, activity: [Bar] = []
    ) {
      self.name = name
      self.bars = bars
      self.marks = marks
      self.others = others
      self.isConsumer = isConsumer
      self.isService = isService
      self.activity = activity
    }
    /// The track's name, followed by the number of other merged nodes.
    package var title: RichText { others > 0 ? "\(name) +\(others)" : name }
  }

  /// The part of the chart that shows one instance, with a horizontal track for each node.
  package struct InstanceRow: Sendable, Equatable {
    /// The instance's `ip:port`.
    package var address: String
    package var service: String
    package var strips: [NodeTrack]
    /// The number of similar instances that are not drawn because this one represents them.
    package var alike = 0
    /// A sentence that counts the consumers that are not drawn; empty if there are none.
    package var note = RichText()
    /// Follows the name, as in `shop (+3)`.
    package var alikeSuffix: String { alike > 0 ? " (+\(alike))" : "" }

    package init(
      address: String, service: String, strips: [NodeTrack], alike: Int = 0,
      note: RichText = RichText()
    ) {
      self.address = address
      self.service = service
      self.strips = strips
      self.alike = alike
      self.note = note
    }
  }

  /// The start of the time axis, in ms since the epoch.
  package var from: Int64
  package var to: Int64
  package var ticks: [AxisTick]
  package var nodes: [NodeTrack]
  /// The instances, the most important first.
  package var rows: [InstanceRow]
  var language: Language
  /// The number of instances that are not drawn.
  package var leftOut: Int
  /// A sentence that counts the nodes with problems that are not drawn; empty if there are none.
  package var nodesLeftOut = RichText()
  /// The number of tracks that were removed to limit the height of a text chart.
  package var omittedTracks = 0

  package init(
    from: Int64, to: Int64, ticks: [AxisTick], nodes: [NodeTrack], rows: [InstanceRow],
    language: Language, leftOut: Int, nodesLeftOut: RichText = RichText(), omittedTracks: Int = 0
  ) {
    self.from = from
    self.to = to
    self.ticks = ticks
    self.nodes = nodes
    self.rows = rows
    self.language = language
    self.leftOut = leftOut
    self.nodesLeftOut = nodesLeftOut
    self.omittedTracks = omittedTracks
  }

  /// Translates the legend, which has no input text.
  package var words: Localizer {
    var options = RenderOptions()
    options.language = language
    return Localizer(Redactor(options))
  }

  /// The kinds of activity that occur in the lanes of the nodes.
  package var activityStyles: [BarStyle] {
    let used = Set(nodes.flatMap(\.activity).map(\.shade))
    return [.stall, .collection, .restart].filter(used.contains)
  }

  /// The markers of failed calls that occur in the chart.
  package var callSymbols: [MarkerSymbol] {
    let used = Set(rows.flatMap(\.strips).flatMap(\.marks).map(\.sign))
    return MarkerSymbol.allCases.filter { $0.isCall && used.contains($0) }
  }

  /// The state that covers most of a column's time range; a faulty state wins if it covers a quarter.
  package static func shade(_ from: Int64, _ to: Int64, _ bars: [Bar]) -> BarStyle {
    var best = BarStyle.hidden
    var bestWeight: Int64 = 0
    let first = bars.partitioningIndex { $0.to > from }
    for bar in bars[first...] {
      guard bar.from < to else { break }
      let part = min(to, bar.to) - max(from, bar.from)
      let weight = bar.shade.isFault ? part * 3 : part
      if weight > bestWeight {
        bestWeight = weight
        best = bar.shade
      }
    }
    return best
  }
}

package struct AxisTick: Sendable, Equatable {
  package var at: Int64
  package var label: RichText

  package init(at: Int64, label: RichText) {
    self.at = at
    self.label = label
  }
}
