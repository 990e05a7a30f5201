// Made by `make patterns` of texts/syntax.yml. Do not edit.
// swift-format-ignore-file



package enum YamlWords {
  package static func `unknown`(what: Bilingual, name: some CustomStringConvertible) -> Bilingual { Bilingual("unknown \(what.en) '\(name)'", "未知的\(what.zh) '\(name)'") }
  package static var `key`: Bilingual { Bilingual("key", "键") }
  package static func `problem`(problem: some CustomStringConvertible) -> Bilingual { Bilingual("\(problem)", "不是有效的 YAML（\(problem)）") }
  package static func `missing`(key: some CustomStringConvertible) -> Bilingual { Bilingual("the key '\(key)' is missing", "缺少键 '\(key)'") }
  package static func `explained`(wrong: Bilingual, says: Bilingual) -> Bilingual { Bilingual("\(wrong.en): \(says.en)", "\(wrong.zh)：\(says.zh)") }
  package static var `fence`: Bilingual { Bilingual("the ``` of a chat or a page is no YAML; remove these lines", "``` 是聊天或网页的代码块标记，不是 YAML；请删除这些行") }
  package static var `tab`: Bilingual { Bilingual("a tab is not allowed here; use spaces", "此处不能使用制表符；请改用空格") }
  package static var `wideBlank`: Bilingual { Bilingual("this blank is a no-break or wide one; type an ordinary space", "此处是不间断空格或全角空格；请改用普通空格") }
  package static var `wideColon`: Bilingual { Bilingual("this colon is a wide one; type ':' and a space", "此处是全角冒号；请改用 ':' 加空格") }
  package static func `validKeys`(unknown: Bilingual, allowed: Bilingual) -> Bilingual { Bilingual("\(unknown.en); valid keys: \(allowed.en)", "\(unknown.zh)；可用的键：\(allowed.zh)") }
  package static func `notAText`(key: some CustomStringConvertible, found: Bilingual) -> Bilingual { Bilingual("'\(key)' must be a text, found \(found.en)", "'\(key)' 应为文本，实际是\(found.zh)") }
  package static func `notOneOf`(key: some CustomStringConvertible, words: Bilingual) -> Bilingual { Bilingual("'\(key)' must be one of \(words.en)", "'\(key)' 应为 \(words.zh) 之一") }
  package static var `alias`: Bilingual { Bilingual("anchors and aliases are not supported; write the value out", "不支持锚点和别名，请直接写出值") }
  package static func `tooDeep`(limit: some CustomStringConvertible) -> Bilingual { Bilingual("nested deeper than \(limit) levels", "嵌套超过 \(limit) 层") }
  package static func `tooLarge`(limit: some CustomStringConvertible) -> Bilingual { Bilingual("larger than the limit of \(limit)", "超过上限 \(limit)") }
  package static func `duplicateKey`(key: some CustomStringConvertible) -> Bilingual { Bilingual("the key '\(key)' is given twice", "键 '\(key)' 出现了两次") }
  package static var `keyNotText`: Bilingual { Bilingual("a key must be a text", "键必须是文本") }
  package static var `empty`: Bilingual { Bilingual("the document is empty", "文件内容为空") }
  package static var `secondDocument`: Bilingual { Bilingual("a file can have only one document; remove the second '---'", "一个文件只能有一个文档，请删除第二个 '---'") }
  package static var `memory`: Bilingual { Bilingual("out of memory", "内存不足") }
  package static var `text`: Bilingual { Bilingual("a text", "文本") }
  package static var `list`: Bilingual { Bilingual("a list", "列表") }
  package static var `mapping`: Bilingual { Bilingual("a mapping", "映射（键: 值）") }
  package static var `nothing`: Bilingual { Bilingual("nothing", "空值") }
  package static func `unexpected`(wanted: Bilingual, found: Bilingual) -> Bilingual { Bilingual("expected \(wanted.en), found \(found.en)", "应为\(wanted.zh)，实际是\(found.zh)") }
  package static var `noName`: Bilingual { Bilingual("expected a name, found an empty list", "应为名称，实际是空列表") }
  package static func `noTruth`(word: some CustomStringConvertible) -> Bilingual { Bilingual("expected true or false, found '\(word)'", "应为true 或 false，实际是'\(word)'") }
}

package enum YamlProblems {
  package static var `colonInValue`: Bilingual { Bilingual("mapping values are not allowed in this context", "此处不能有 ': '；含冒号的值请加引号") }
  package static var `noKey`: Bilingual { Bilingual("did not find expected key", "此处应为键；请检查缩进和引号") }
  package static var `noDash`: Bilingual { Bilingual("did not find expected '-' indicator", "此处应为 '-'；请检查缩进") }
  package static var `misplacedDash`: Bilingual { Bilingual("block sequence entries are not allowed in this context", "此处不能有 '- '；请检查缩进") }
  package static var `noColon`: Bilingual { Bilingual("could not find expected ':'", "键的后面缺少 ':'") }
  package static var `openList`: Bilingual { Bilingual("did not find expected ',' or ']'", "缺少 ',' 或 ']'") }
  package static var `openMapping`: Bilingual { Bilingual("did not find expected ',' or '}'", "缺少 ',' 或 '}'") }
  package static var `openQuote`: Bilingual { Bilingual("found unexpected end of stream", "直到文件末尾都没有结束的引号") }
  package static var `badStart`: Bilingual { Bilingual("found character that cannot start any token", "值不能以这个字符开头；请加引号，缩进只用空格") }
  package static var `tab`: Bilingual { Bilingual("found a tab character that violates indentation", "缩进只能用空格，不能用制表符") }
  package static var `tabForSpace`: Bilingual { Bilingual("found a tab character where an indentation space is expected", "缩进只能用空格，不能用制表符") }
  package static var `badEscape`: Bilingual { Bilingual("found unknown escape character", "双引号中的转义无效；含反斜杠的值请用单引号") }
  package static var `controlCharacter`: Bilingual { Bilingual("control characters are not allowed", "不能有控制字符") }
  package static var `badLeadingByte`: Bilingual { Bilingual("invalid leading UTF-8 octet", "不是 UTF-8 文本") }
  package static var `badTrailingByte`: Bilingual { Bilingual("invalid trailing UTF-8 octet", "不是 UTF-8 文本") }
  package static var `cutSequence`: Bilingual { Bilingual("incomplete UTF-8 octet sequence", "不是 UTF-8 文本") }
  package static var all: [String: Bilingual] { [
"colonInValue": Self.`colonInValue`,
"noKey": Self.`noKey`,
"noDash": Self.`noDash`,
"misplacedDash": Self.`misplacedDash`,
"noColon": Self.`noColon`,
"openList": Self.`openList`,
"openMapping": Self.`openMapping`,
"openQuote": Self.`openQuote`,
"badStart": Self.`badStart`,
"tab": Self.`tab`,
"tabForSpace": Self.`tabForSpace`,
"badEscape": Self.`badEscape`,
"controlCharacter": Self.`controlCharacter`,
"badLeadingByte": Self.`badLeadingByte`,
"badTrailingByte": Self.`badTrailingByte`,
"cutSequence": Self.`cutSequence`,] }
}

package enum PcreProblems {
  package static var `backslashAtEnd`: Bilingual { Bilingual("\\ at end of pattern", "'\\' 在末尾") }
  package static var `badEscape`: Bilingual { Bilingual("unrecognized character follows \\", "'\\' 后面的字符无效") }
  package static var `countsReversed`: Bilingual { Bilingual("numbers out of order in {} quantifier", "{} 中的数字顺序颠倒") }
  package static var `countTooBig`: Bilingual { Bilingual("number too big in {} quantifier", "{} 中的数字太大") }
  package static var `openClass`: Bilingual { Bilingual("missing terminating ] for character class", "字符集缺少 ']'") }
  package static var `badEscapeInClass`: Bilingual { Bilingual("escape sequence is invalid in character class", "字符集中的转义无效") }
  package static var `rangeReversed`: Bilingual { Bilingual("range out of order in character class", "字符集中的范围顺序颠倒") }
  package static var `nothingToRepeat`: Bilingual { Bilingual("quantifier does not follow a repeatable item", "重复符号前面没有可重复的内容") }
  package static var `badGroupKind`: Bilingual { Bilingual("unrecognized character after (? or (?-", "'(?' 后面的字符无效") }
  package static var `badGroupStart`: Bilingual { Bilingual("unrecognized character after (?<", "'(?<' 后面的字符无效") }
  package static var `openGroup`: Bilingual { Bilingual("missing closing parenthesis", "缺少 ')'") }
  package static var `unopenedGroup`: Bilingual { Bilingual("unmatched closing parenthesis", "多了一个 ')'") }
  package static var `noSuchGroup`: Bilingual { Bilingual("reference to non-existent subpattern", "引用了不存在的分组") }
  package static var `lookbehindLength`: Bilingual { Bilingual("lookbehind assertion is not fixed length", "后行断言的长度不固定") }
  package static var `sameName`: Bilingual { Bilingual("two named subpatterns have the same name (PCRE2_DUPNAMES not set)", "两个分组的名称相同") }
  package static var `digitInName`: Bilingual { Bilingual("subpattern name must start with a non-digit", "分组名称不能以数字开头") }
  package static var `noName`: Bilingual { Bilingual("subpattern name expected", "缺少分组名称") }
  package static var `openName`: Bilingual { Bilingual("syntax error in subpattern name (missing terminator?)", "分组名称有误，可能缺少 '>'") }
  package static var all: [String: Bilingual] { [
"backslashAtEnd": Self.`backslashAtEnd`,
"badEscape": Self.`badEscape`,
"countsReversed": Self.`countsReversed`,
"countTooBig": Self.`countTooBig`,
"openClass": Self.`openClass`,
"badEscapeInClass": Self.`badEscapeInClass`,
"rangeReversed": Self.`rangeReversed`,
"nothingToRepeat": Self.`nothingToRepeat`,
"badGroupKind": Self.`badGroupKind`,
"badGroupStart": Self.`badGroupStart`,
"openGroup": Self.`openGroup`,
"unopenedGroup": Self.`unopenedGroup`,
"noSuchGroup": Self.`noSuchGroup`,
"lookbehindLength": Self.`lookbehindLength`,
"sameName": Self.`sameName`,
"digitInName": Self.`digitInName`,
"noName": Self.`noName`,
"openName": Self.`openName`,] }
}

package enum PcreWords {
  package static func `problem`(message: some CustomStringConvertible) -> Bilingual { Bilingual("\(message)", "正则表达式有误（\(message)）") }
}
