import Input
import Outputs
import Primitives

// The open tasks in the state file, and in the reports.
extension OpenTasks {
  static let section = "open-tasks/1"

  /// Decodes the output of `encoded`; nil if the bytes are invalid.
  init?(decoding bytes: [UInt8]) {
    var reader = StateReader(bytes)
    guard let tasks = try? reader.readList(Self.readTask) else { return nil }
    self.init(tasks)
  }

  private static func readTask(_ reader: inout StateReader) throws(CheckpointError) -> Task {
    func texts() throws(CheckpointError) -> [String] {
      try reader.readList { reader throws(CheckpointError) in try reader.readText() }
    }
    let (names, nodes, ids) = (try texts(), try texts(), try texts())
    let numbers = try reader.readList { reader throws(CheckpointError) in
      try reader.read(Int64.self)
    }
    guard names.count == 6, numbers.count == 5, !ids.isEmpty,
      let ending = UInt8(exactly: numbers[0]).flatMap(Ending.init)
    else { throw .damaged("a task is incomplete") }
    let parts = names.map { $0.isEmpty ? nil : InputText($0) }
    let values = numbers.map { $0 == .min ? nil : $0 }
    var subject = Facts.Subject.unnamed
    (subject.namespace, subject.group, subject.service) = (parts[2], parts[3], parts[4])
    (subject.ip, subject.port) = (parts[5], values[1].map { Int($0) })
    var task = Task(
      rule: names[0], variant: names[1], subject: subject, nodes: nodes.map { InputText($0) },
      ending: ending, period: Facts.Interval(from: values[2], to: values[3]), ids: ids)
    task.lacksLines = numbers[4] == 1
    return task
  }

  /// For each task, lists of its names, nodes, ids and numbers; a missing name is empty, and a missing number the lowest.
  var encoded: [UInt8] {
    var writer = StateWriter()
    writer.write(list: tasks) { writer, task in
      let subject = task.subject
      let parts = [subject.namespace, subject.group, subject.service, subject.ip]
      let names = [task.rule, task.variant] + parts.map { $0?.unredacted ?? "" }
      for texts in [names, task.nodes.map(\.unredacted), task.ids] {
        writer.write(list: texts) { $0.write($1) }
      }
      let numbers: [Int64?] = [
        Int64(task.ending.rawValue), subject.port.map { Int64($0) }, task.period.from,
        task.period.to, task.lacksLines ? 1 : 0,
      ]
      writer.write(list: numbers) { $0.write($1 ?? .min) }
    }
    return writer.bytes
  }

  /// A problem for each unknown task, which keeps a report from saying that all is well.
  func problems(in report: Facts) -> [Facts.InputProblem] {
    unknown.map { task in
      let day = TimeFormatter.day(task.period.end, of: report)
      let time = [day, TimeFormatter.second(task.period.end, of: report)].compactMap(\.self)
      let nodes = task.nodes.isEmpty ? "nacoscope" : task.nodes.joined(separator: ", ")
      return Facts.InputProblem(
        task.subject.label(address: task.subject.address) ?? nodes,
        .doubt(FollowWords.taskUnknown(rule: task.rule, time: time.joined(separator: " "))))
    }.distinct
  }
}
