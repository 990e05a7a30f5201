/// Words the verdict on facts without findings.
struct QuietVerdict: SectionBuilder {
  let wording: Wording

  var verdict: ShortAnswer.Verdict {
    func well(_ says: RichText) -> ShortAnswer.Verdict { .init(state: .well, headline: says) }
    func unknown(_ says: RichText) -> ShortAnswer.Verdict { .init(state: .unknown, headline: says) }
    return switch wording.verdict.basis {
    case .nothingWrong: well(words(WordingNote.nothingWrong))
    case .noTask: well(words(WordingVerdict.noTask))
    case .answersAgree(let nodes, let count) where nodes > 1:
      well(words(WordingRegistry.agree(count: count, nodes: nodes)))
    case .answersAgree(_, let count): well(words(WordingRegistry.single(count: count)))
    case .memberListsAgree: well(words(WordingList.membersAgree))
    case .instanceListsAgree: well(words(WordingList.agree(count: facts.responses.nodes)))
    case .rejectedInput: unknown(words(WordingScope.rejectedInput))
    case .nothingRead: unknown(words(WordingNote.nothingRead))
    case .allFiltered: unknown(words(WordingScope.nothingLeft))
    case .noNamingLogs: unknown(words(WordingVerdict.listsUnseen))
    case .onlyCollections: unknown(words(WordingScope.onlyCollections))
    case .onlyRequests: unknown(words(WordingScope.onlyRequests))
    case .incomplete: unknown(words(WordingVerdict.incomplete))
    case .notUnderstood(let records, let missed):
      unknown(words(WordingScope.notUnderstood(records: records, unknown: missed)))
    case .olderLogsUnread: unknown(words(WordingVerdict.noTaskInPeriod))
    case .searchResults: unknown(words(WordingVerdict.searchResults))
    case .nothingInRest, .gaps: unknown(words(WordingScope.nothingInRest))
    case .missingAnswers: unknown(wording.localized(facts.missingAnswers ?? Message()))
    case .notComparable: unknown(words(WordingList.notComparable))
    case .tooFewLines: unknown(words(WordingScope.tooFew))
    }
  }
}
