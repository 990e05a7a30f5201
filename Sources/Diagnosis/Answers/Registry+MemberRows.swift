import Detectors
import Primitives

extension Registry {
  /// The rows of the member table.
  func memberRows(_ names: MemberNames) -> [Facts.Member] {
    let views = members.map { member in
      var view = MemberView(address: member.address)
      if member.isAnswering, let own = member.facts.view { view = own }
      view.version = member.version
      return view
    }
    return Facts.Member.all(in: ClusterMembers(views)) { names[$0] }.map { row in
      guard let member = members.first(where: { InputText($0.address) == row.address }) else {
        return row
      }
      var row = row
      row.isSilent = !member.isAnswering
      guard member.isAnswering else { return row }
      row.instanceCount = member.instanceCount
      row.connectionCount = member.facts.connectionCount
      return row
    }
  }
}
