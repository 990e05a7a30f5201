import Detectors
import Primitives

extension Registry {
  /// The rows of the member table.
  func memberRows(_ names: MemberNames) -> [Facts.Member] {
    let views = members.map { member in
      var view =
        (member.answersSince == nil ? nil : member.facts.view)
        ?? MemberView(address: member.address)
      view.version = member.version
      return view
    }
    return Facts.Member.all(in: ClusterMembers(views)) { names[$0] }.map { row in
      guard let member = members.first(where: { InputText($0.address) == row.address }) else {
        return row
      }
      var row = row
      row.isSilent = member.answersSince == nil
      guard !row.isSilent else { return row }
      (row.instanceCount, row.connectionCount) = (
        member.instanceCount, member.facts.connectionCount
      )
      return row
    }
  }
}
