package import Primitives

/// The events from one read of a source, in file order, before they are merged into the timeline.
///
///     heads:   16 bytes each: read for every event
///     packed:  64 bytes each
///     wide:    the few events that cannot be packed
///
/// A batch is reused. It owns its memory, which avoids copy-on-write checks.
package struct EventBatch: ~Copyable, Sendable {
  /// The few fields that are read for every event in a batch.
  package struct EventHeader: BitwiseCopyable, Sendable {
    /// The logged timestamp in milliseconds.
    package var written: Int64
    /// Index in `wide`; -1 when the event is packed.
    package var wide: Int32 = -1
    /// The log that contains the event's record.
    package var log: LogKind
  }

  /// The header of each event.
  package private(set) var heads = ReusableBuffer<EventHeader>()
  /// The packed form of each event; incomplete for events that are also in `wide`.
  package private(set) var packed = ReusableBuffer<PackedEvent>()
  /// The events that cannot be packed without loss; their headers hold their indices.
  package private(set) var wide: [Event] = []
  /// The source shared by all events of the batch.
  private var source = SourceID(0)
  private var node = NodeID(0)

  package init() {}

  /// Creates a batch from events that share one source.
  package init(_ events: some Sequence<Event>) { for event in events { append(event) } }

  package var count: Int { heads.count }

  /// Removes all events, keeping the allocated capacity.
  package mutating func removeAll() {
    heads.removeAll()
    packed.removeAll()
    if !wide.isEmpty { wide.removeAll(keepingCapacity: true) }
  }

  /// Appends an event, which must have the same source as the others.
  package mutating func append(_ event: Event) {
    source = event.evidence.source
    node = event.node
    var head = EventHeader(written: event.written.milliseconds, log: event.log)
    if !PackedEvent.canRepresent(event) {
      head.wide = Int32(wide.count)
      wide.append(event)
    }
    heads.append(head)
    packed.append(PackedEvent(event))
  }

  /// Completes a partly built event with its interned names, and appends it.
  @inline(__always)
  mutating func append(
    _ draft: inout EventDraft, node: NodeID, log: LogKind, ordinal: UInt16,
    _ named: EventExtractor.InternedNames
  ) {
    source = draft.source
    self.node = node
    heads.append(EventHeader(written: draft.written, log: log))
    let place = packed.extend()
    packed[place].fill(&draft, ordinal: ordinal, named)
  }

  /// The unpacked event at `index`.
  package subscript(_ index: Int) -> Event {
    let head = heads[index]
    guard head.wide < 0 else { return wide[Int(head.wide)] }
    var event = Event.placeholder
    packed[index].unpack(
      into: &event, written: head.written, node: node, log: head.log, source: source)
    return event
  }

  /// All events of the batch, unpacked.
  package var all: [Event] { (0..<count).map { self[$0] } }
}
