import Cluster
import Events
import Input
import Primitives

/// Finds the members that a node had when its logs began.
///
/// `cluster.conf` has those at their end, so the first lists in the logs decide where they differ from it.
struct InitialMembers {
  /// The number of bytes searched in a log if `cluster.conf` does not say when it was written.
  private static let reach = 256 * 1024
  /// The longest time between a change of the members and the lines about it, in ms; one notification causes them all.
  private static let notificationMs: Int64 = 1_000

  private let node: DiscoveredNode
  private let patterns: PatternSet
  /// The local time from which the logs are analysed.
  private let begin: Int64
  /// The local time at which Nacos wrote `cluster.conf`, which it does at each start and each change of the members.
  private let written: Int64?

  /// Returns the members at `begin`, a local time, or at the start of the logs; `final` are those of `cluster.conf`.
  static func of(_ node: DiscoveredNode, final: [String], begin: Int64?, _ patterns: PatternSet)
    -> [String]
  {
    guard !final.isEmpty else { return final }
    let search = InitialMembers(
      node: node, patterns: patterns, begin: begin ?? .min, written: time(of: node.confFiles))
    return search.members(final: Set(final)).sorted()
  }

  private func members(final: Set<String>) -> Set<String> {
    var configured: [(at: Int64, members: Set<String>)] = []
    readLists(of: .memberList, in: .nacosCluster, containing: "Member{") { at, lists in
      configured.append((at, lists[.members] ?? []))
      return true
    }
    var first: Set<String>?
    var added = configured.first.map { final.subtracting($0.members) } ?? []
    var seen: Set<String> = []
    readLists(of: .healthyListChanged, in: .namingServer, containing: "server list") { at, lists in
      guard let old = lists[.oldMembers], let new = lists[.members], !old.isEmpty else {
        return true
      }
      first = first ?? old
      seen.formUnion(old)
      // A new member counts as healthy at once. One that recovers does not change the configured list.
      if configured.contains(where: { abs($0.at - at) <= Self.notificationMs }) {
        added.formUnion(new.subtracting(seen))
      }
      seen.formUnion(new)
      return !seen.isSuperset(of: final)
    }
    // Without any common member the addresses only have another form, as in masked logs.
    let members = final.subtracting(added)
    guard !members.isEmpty else { return final }
    guard let first, !first.isDisjoint(with: final) else { return members }
    return members.union(first)
  }

  /// Calls `body` with the lists of each such event up to the writing of `cluster.conf`, until it returns false.
  ///
  /// `text` only saves matching the other lines, of which there can be gigabytes.
  private func readLists(
    of event: EventKind, in kind: LogKind, containing text: StaticString,
    _ body: (Int64, [EventField: Set<String>]) -> Bool
  ) {
    let expressions = expressions(of: event)
    let end = written.map { $0 + Self.notificationMs } ?? .max
    for stream in node.streams
    where LogKind.of(fileName: stream.name + ".log") == kind && begin < end
      && !stream.files.contains(where: \.isStandardInput)
    {
      var read = 0
      RawRecordReader.read(stream, readSize: 32 * 1024) { batch in
        for record in batch.records where record.timestamp != Record.noTimestamp {
          guard record.timestamp <= end else { return false }
          read += Int(record.ref.length)
          let line = batch.buffer[record.message.indices]
          guard record.timestamp >= begin, ByteSearch.find(text, in: line.span) != nil else {
            continue
          }
          guard let lists = expressions.lazy.compactMap({ Self.lists(in: line, $0, $1) }).first
          else { continue }
          guard body(record.timestamp, lists) else { return false }
        }
        return written != nil || read < Self.reach
      }
    }
  }

  private func expressions(of event: EventKind) -> [(LineExpression, [PatternSet.NamedGroup])] {
    zip(patterns.definitions, patterns.fields).compactMap { definition, fields in
      guard definition.event == event.rawValue, case .expression(let source) = definition.shape
      else { return nil }
      return (try? LineExpression(source)).map { ($0, fields) }
    }
  }

  private static func lists(
    in line: ArraySlice<UInt8>, _ expression: LineExpression, _ fields: [PatternSet.NamedGroup]
  ) -> [EventField: Set<String>]? {
    guard let groups = expression.groups(of: line) else { return nil }
    var lists: [EventField: Set<String>] = [:]
    for field in fields where field.group < groups.count {
      guard let name = EventField(rawValue: field.name), let text = groups[field.group] else {
        continue
      }
      lists[name] = MemberList.addressSet(MemberList.addresses(text))
    }
    return lists
  }

  /// Reads the first line of `cluster.conf`, such as `#2027-01-01T17:40:37.505962738` (`MemberUtil.syncToFile`).
  private static func time(of files: [Path]) -> Int64? {
    guard let file = files.first,
      let bytes = try? TextFileReader.bytes(of: file, SmallFile.maxBytes),
      bytes.starts(with: "#2".utf8)
    else { return nil }
    let line = String(decoding: bytes.prefix { $0 != UInt8(ascii: "\n") }, as: UTF8.self)
    let numbers = line.split { !$0.isNumber }.prefix(6).compactMap { Int($0) }
    guard numbers.count == 6, let second = CivilCalendar.milliseconds(numbers) else { return nil }
    return second + 999
  }
}
