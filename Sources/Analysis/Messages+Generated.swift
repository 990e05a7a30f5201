// Made by `swift run generate-patterns` of patterns/words/input.yml. Do not edit.
// swift-format-ignore-file



enum InputErrorWords {
  static var `notFound`: Bilingual { ("no such file or directory", "文件或目录不存在") }
  static var `emptyName`: Bilingual { ("the name of the file or directory is empty; perhaps a variable is not set", "空字符串不是文件或目录；可能是变量未设置") }
  static func `unreadable`(reason: some CustomStringConvertible) -> Bilingual { ("cannot be opened: \(reason)", "无法打开：\(reason)") }
  static var `brokenLink`: Bilingual { ("a symbolic link to something that does not exist", "符号链接指向的目标不存在") }
  static var `linkLoop`: Bilingual { ("symbolic links form a loop; the directory was read only once", "符号链接形成回环，未再次进入") }
  static func `special`(special: Bilingual) -> Bilingual { ("\(special.en), not a file or a directory", "是\(special.zh)，不是文件或目录") }
  static func `readFailed`(offset: some CustomStringConvertible, reason: some CustomStringConvertible) -> Bilingual { ("reading failed at byte \(offset): \(reason); the bytes before it were read", "在第 \(offset) 字节处读取失败：\(reason)；此前的内容已读取") }
  static func `truncatedGzip`(offset: some CustomStringConvertible) -> Bilingual { ("the gzip file ends too early; \(offset) uncompressed bytes were read", "gzip 文件不完整；已读取解压后的 \(offset) 字节") }
  static func `corruptGzip`(offset: some CustomStringConvertible) -> Bilingual { ("the gzip file is damaged or has extra bytes at its end; \(offset) uncompressed bytes were read", "gzip 文件已损坏或末尾有多余字节；已读取解压后的 \(offset) 字节") }
  static func `expandsTooFar`(offset: some CustomStringConvertible) -> Bilingual { ("expands beyond the limit; reading stopped after \(offset) bytes", "解压后超出上限；读取 \(offset) 字节后停止") }
  static func `corruptArchive`(members: some CustomStringConvertible) -> Bilingual { ("damaged, or compressed in an unsupported way; files read from it: \(members)", "已损坏，或压缩方式不受支持；已读取其中 \(members) 个文件") }
  static func `tooManyMembers`(most: some CustomStringConvertible) -> Bilingual { ("has more than \(most) files; the others were skipped: pack only the logs", "其中文件超过 \(most) 个，其余未读取：请只打包日志") }
  static func `tooDeep`(most: some CustomStringConvertible) -> Bilingual { ("nested archives are read only \(most) levels deep; unpack it and give the directory", "嵌套归档最多读取 \(most) 层；请先解包，再指定其目录") }
  static var `archiveExpandsTooFar`: Bilingual { ("expands far more than logs do; reading stopped: unpack it and give the directory", "解压后远超日志应有的大小，已停止读取；请先解包，再指定其目录") }
  static func `unnamedMembers`(count: some CustomStringConvertible) -> Bilingual { ("files without a readable name were skipped (\(count)); unpack it first and give the directory", "已跳过 \(count) 个无法读取名称的文件；请先解包，再指定其目录") }
  static func `unsupportedMethod`(count: some CustomStringConvertible) -> Bilingual { ("files with an unsupported compression method, such as Deflate64, were skipped (\(count)); unpack it first and give the directory", "已跳过 \(count) 个压缩方式不受支持（如 Deflate64）的文件；请先解包，再指定其目录") }
  static func `otherArchive`(format: some CustomStringConvertible) -> Bilingual { ("a \(format) archive is not supported; unpack it and give the directory", "不支持 \(format) 归档；请先解包，再指定其目录") }
  static func `otherCompression`(format: some CustomStringConvertible) -> Bilingual { ("\(format) is not supported; unpack it or pack it with gzip", "不支持 \(format) 格式；请先解压，或改用 gzip 压缩") }
  static func `notFollowed`(name: some CustomStringConvertible) -> Bilingual { ("saved as \(name), which is read only once it is complete: analyse it", "格式为 \(name)，无法跟踪读取：请用 analyze 分析") }
  static func `otherEncoding`(name: some CustomStringConvertible) -> Bilingual { ("the encoding \(name) is not supported; convert it: iconv -f \(name) -t UTF-8", "编码为 \(name)，无法读取；请先转换：iconv -f \(name) -t UTF-8") }
  static var `emptyLogs`: Bilingual { ("it has no logs, or only empty ones", "其中没有任何含有内容的日志") }
  static var `emptyDirectory`: Bilingual { ("the directory is empty", "目录为空") }
  static func `wholeNode`(name: some CustomStringConvertible, reason: Bilingual) -> Bilingual { ("no logs of the node \(name) were read: \(reason.en)", "节点 \(name) 的日志全部未读取：\(reason.zh)") }
  static var `nothingRecognised`: Bilingual { ("nothing in it looks like a Nacos server log; if it is one, describe its format with --layout", "其中没有可识别的 Nacos 服务端日志；若确是，请用 --layout 说明其行格式") }
  static var `clientLogsOnly`: Bilingual { ("only logs of Nacos clients; a server's logs are needed", "只有 Nacos 客户端日志；需要服务端日志") }
  static func `otherCluster`(kept: Bilingual, sources: some CustomStringConvertible) -> Bilingual { ("not in the same cluster as \(kept.en); 'nacoscope fleet' reads several clusters; to analyse this one, give these sources alone: \(sources)", "与 \(kept.zh) 不属于同一集群；多个集群可用 nacoscope fleet；如需单独分析，请指定以下来源：\(sources)") }
  static func `tooManyNodes`(count: some CustomStringConvertible, most: some CustomStringConvertible) -> Bilingual { ("\(count) directories in it hold logs; the first \(most) were read as nodes: name the nodes of one cluster", "其中有 \(count) 个目录含有日志，只读取了前 \(most) 个：请指定同一集群的节点") }
  static var `severalNodes`: Bilingual { ("it holds the logs of several nodes, one after the other; only the first was read: give each node its own file", "其中依次包含多个节点的日志，只读取了第一个：请按节点分成不同文件") }
  static func `newestFirst`(megabytes: some CustomStringConvertible) -> Bilingual { ("its newest record stands first, and it is longer than \(megabytes) MB; export it with the oldest first", "最新的记录在最前，且文件超过 \(megabytes) MB；请按时间升序重新导出") }
  static var `selection`: Bilingual { ("it holds only the lines that grep found, so a problem or its recovery may be missing; use the complete log files", "其中只有 grep 找到的行，可能缺少故障或其恢复的记录；请提供日志文件本身") }
  static func `notFetched`(reason: some CustomStringConvertible) -> Bilingual { ("fetching failed: \(reason)", "获取失败：\(reason)") }
  static var `nothingNew`: Bilingual { ("no log was written there lately; an earlier --since fetches older ones", "该处近期没有写入日志；用更早的 --since 可获取更早的日志") }
  static var `encrypted`: Bilingual { ("it is locked with a password; unpack it and name the directory", "已用密码加密；请先解包，再指定其目录") }
  static func `noText`(name: some CustomStringConvertible) -> Bilingual { ("a \(name) file, not text; give the log file itself, or save its lines as plain text", "是 \(name) 文件，不是文本；请提供日志文件本身，或把日志行另存为纯文本") }
  static var `vanished`: Bilingual { ("it was deleted or replaced after the sources were listed", "列出来源时存在，现已消失或被替换") }
  static func `lostTail`(offset: some CustomStringConvertible, size: some CustomStringConvertible) -> Bilingual { ("it disappeared while it was being read: bytes \(offset) to \(size) are lost", "在读完之前消失：第 \(offset) 到 \(size) 字节丢失") }
  static func `mixedWriters`(others: Bilingual, kept: some CustomStringConvertible, count: some CustomStringConvertible) -> Bilingual { ("lines of \(others.en) are mixed into those of \(kept); \(count) of them were skipped: save all lines to one file and analyse that, or use one file for each source", "\(kept) 的日志中混有 \(others.zh) 的日志；其中 \(count) 行未读取：请全部存入一个文件后分析该文件，或按来源分成不同文件") }
  static func `tooManyWriters`(most: some CustomStringConvertible, lines: some CustomStringConvertible) -> Bilingual { ("more than \(most) pods, containers or hosts write into it; \(lines) lines of the last ones were skipped: analyse fewer at once", "其中有超过 \(most) 个 Pod、容器或主机的日志；最后出现者的 \(lines) 行未读取：请减少一次分析的数量") }
  static func `noPlace`(reason: some CustomStringConvertible) -> Bilingual { ("cannot be stored in a temporary file: \(reason); set TMPDIR to a directory with free space", "读取时没有可用的暂存位置：\(reason)；请将 TMPDIR 设为有空间的目录") }
  static func `placeIsFull`(offset: some CustomStringConvertible, reason: some CustomStringConvertible) -> Bilingual { ("only its first \(offset) bytes could be stored and read: \(reason); set TMPDIR to a directory with more space", "仅能暂存并读取前 \(offset) 字节：\(reason)；请将 TMPDIR 设为空间更大的目录") }
  static func `tooManyFiles`(most: some CustomStringConvertible) -> Bilingual { ("has lines of more than \(most) files; the last ones are skipped: follow fewer files at once", "其中有超过 \(most) 个文件的日志；最后出现的文件未读取：请减少一次跟踪的文件数") }
  static func `inputTooLong`(most: some CustomStringConvertible, offset: some CustomStringConvertible) -> Bilingual { ("longer than \(most) bytes; only the first \(offset) were read: write it to a file (it may rotate) and give that file", "超过 \(most) 字节的上限，仅暂存并读取了前 \(offset) 字节：请写入（可轮转的）文件后指定该文件") }
  static func `layoutMissesFile`(file: some CustomStringConvertible) -> Bilingual { ("the layout matches no line of \(file); the lines were read as they are", "该格式与 \(file) 中的任何一行都不符；各行按原样读取") }
  static func `layoutMissesFiles`(file: some CustomStringConvertible, others: some CustomStringConvertible, all: some CustomStringConvertible) -> Bilingual { ("the layout matches no line of \(file) and \(others) more; the lines were read as they are", "该格式与 \(file) 等 \(all) 个文件 中的任何一行都不符；各行按原样读取") }
  static func `noSuchLine`(line: some CustomStringConvertible) -> Bilingual { ("line \(line) does not exist or is blank", "没有第 \(line) 行，或该行为空") }
}

enum StateWords {
  static func `unreadable`(path: some CustomStringConvertible, reason: some CustomStringConvertible) -> Bilingual { ("\(path): cannot be read: \(reason)", "\(path)：无法读取：\(reason)") }
  static func `notAStateFile`(path: some CustomStringConvertible) -> Bilingual { ("\(path): not a state file of nacoscope; give --state another directory", "\(path)：不是 nacoscope 的状态文件；请为 --state 指定其他目录") }
  static func `futureVersion`(path: some CustomStringConvertible, version: some CustomStringConvertible) -> Bilingual { ("\(path): written by a later nacoscope (format \(version)); use that one, or remove the file to read everything again", "\(path)：由更新版本的 nacoscope 写入（格式 \(version)）；请使用该版本，或删除此文件以重新读取全部日志") }
  static func `broken`(path: some CustomStringConvertible) -> Bilingual { ("\(path): damaged (its checksum is wrong); remove it to read everything again", "\(path)：已损坏（校验和不符）；请删除此文件以重新读取全部日志") }
  static func `damaged`(what: some CustomStringConvertible) -> Bilingual { ("the state file has invalid content: \(what); remove it to read everything again", "状态文件内容异常：\(what)；请删除此文件以重新读取全部日志") }
  static func `notWritten`(path: some CustomStringConvertible, step: some CustomStringConvertible, reason: some CustomStringConvertible) -> Bilingual { ("\(path): the state was not saved (\(step): \(reason)); the previous state is unchanged", "\(path)：状态未保存（\(step)：\(reason)）；之前保存的状态未受影响") }
}

enum YamlWords {
  static func `unknown`(what: Bilingual, name: some CustomStringConvertible) -> Bilingual { ("unknown \(what.en) '\(name)'", "未知的\(what.zh) '\(name)'") }
  static var `key`: Bilingual { ("key", "键") }
  static func `problem`(problem: some CustomStringConvertible) -> Bilingual { ("\(problem)", "不是有效的 YAML（\(problem)）") }
  static func `missing`(key: some CustomStringConvertible) -> Bilingual { ("the key '\(key)' is missing", "缺少键 '\(key)'") }
  static func `explained`(wrong: Bilingual, says: Bilingual) -> Bilingual { ("\(wrong.en): \(says.en)", "\(wrong.zh)：\(says.zh)") }
  static var `fence`: Bilingual { ("the ``` of a chat or a page is no YAML; remove these lines", "``` 是聊天或网页的代码块标记，不是 YAML；请删除这些行") }
  static var `wideBlank`: Bilingual { ("this blank is a no-break or wide one; type an ordinary space", "此处是不间断空格或全角空格；请改用普通空格") }
  static var `wideColon`: Bilingual { ("this colon is a wide one; type ':' and a space", "此处是全角冒号；请改用 ':' 加空格") }
  static func `validKeys`(unknown: Bilingual, allowed: Bilingual) -> Bilingual { ("\(unknown.en); valid keys: \(allowed.en)", "\(unknown.zh)；可用的键：\(allowed.zh)") }
  static func `notAText`(key: some CustomStringConvertible, found: Bilingual) -> Bilingual { ("'\(key)' must be a text, found \(found.en)", "'\(key)' 应为文本，实际是\(found.zh)") }
  static func `notOneOf`(key: some CustomStringConvertible, words: Bilingual) -> Bilingual { ("'\(key)' must be one of \(words.en)", "'\(key)' 应为 \(words.zh) 之一") }
  static var `alias`: Bilingual { ("anchors and aliases are not supported; write the value out", "不支持锚点和别名，请直接写出值") }
  static func `tooDeep`(limit: some CustomStringConvertible) -> Bilingual { ("nested deeper than \(limit) levels", "嵌套超过 \(limit) 层") }
  static func `tooLarge`(limit: some CustomStringConvertible) -> Bilingual { ("larger than the limit of \(limit)", "超过上限 \(limit)") }
  static func `duplicateKey`(key: some CustomStringConvertible) -> Bilingual { ("the key '\(key)' is given twice", "键 '\(key)' 出现了两次") }
  static var `keyNotText`: Bilingual { ("a key must be a text", "键必须是文本") }
  static var `empty`: Bilingual { ("the document is empty", "文件内容为空") }
  static var `secondDocument`: Bilingual { ("a file can have only one document; remove the second '---'", "一个文件只能有一个文档，请删除第二个 '---'") }
  static var `memory`: Bilingual { ("out of memory", "内存不足") }
  static var `text`: Bilingual { ("a text", "文本") }
  static var `list`: Bilingual { ("a list", "列表") }
  static var `mapping`: Bilingual { ("a mapping", "映射（键: 值）") }
  static var `nothing`: Bilingual { ("nothing", "空值") }
  static func `unexpected`(wanted: Bilingual, found: Bilingual) -> Bilingual { ("expected \(wanted.en), found \(found.en)", "应为\(wanted.zh)，实际是\(found.zh)") }
  static var `noName`: Bilingual { ("expected a name, found an empty list", "应为名称，实际是空列表") }
  static func `noTruth`(word: some CustomStringConvertible) -> Bilingual { ("expected true or false, found '\(word)'", "应为true 或 false，实际是'\(word)'") }
}

enum YamlProblems {
  static var `colonInValue`: Bilingual { ("mapping values are not allowed in this context", "此处不能有 ': '；含冒号的值请加引号") }
  static var `noKey`: Bilingual { ("did not find expected key", "此处应为键；请检查缩进和引号") }
  static var `noDash`: Bilingual { ("did not find expected '-' indicator", "此处应为 '-'；请检查缩进") }
  static var `misplacedDash`: Bilingual { ("block sequence entries are not allowed in this context", "此处不能有 '- '；请检查缩进") }
  static var `noColon`: Bilingual { ("could not find expected ':'", "键的后面缺少 ':'") }
  static var `openList`: Bilingual { ("did not find expected ',' or ']'", "缺少 ',' 或 ']'") }
  static var `openMapping`: Bilingual { ("did not find expected ',' or '}'", "缺少 ',' 或 '}'") }
  static var `openQuote`: Bilingual { ("found unexpected end of stream", "直到文件末尾都没有结束的引号") }
  static var `badStart`: Bilingual { ("found character that cannot start any token", "值不能以这个字符开头；请加引号，缩进只用空格") }
  static var `tab`: Bilingual { ("found a tab character that violates indentation", "缩进只能用空格，不能用制表符") }
  static var `tabForSpace`: Bilingual { ("found a tab character where an indentation space is expected", "缩进只能用空格，不能用制表符") }
  static var `badEscape`: Bilingual { ("found unknown escape character", "双引号中的转义无效；含反斜杠的值请用单引号") }
  static var `controlCharacter`: Bilingual { ("control characters are not allowed", "不能有控制字符") }
  static var `badLeadingByte`: Bilingual { ("invalid leading UTF-8 octet", "不是 UTF-8 文本") }
  static var `badTrailingByte`: Bilingual { ("invalid trailing UTF-8 octet", "不是 UTF-8 文本") }
  static var `cutSequence`: Bilingual { ("incomplete UTF-8 octet sequence", "不是 UTF-8 文本") }
  static var all: [String: Bilingual] { [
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

enum LayoutWords {
  static var `empty`: Bilingual { ("there is no layout in it", "文件中没有任何布局") }
  static func `path`(text: some CustomStringConvertible) -> Bilingual { ("'\(text)' is a path; write only the file name, such as 'naming-*.log'", "'\(text)' 是路径；请只写文件名，例如 'naming-*.log'") }
  static var `nameTooLong`: Bilingual { ("the name is too long", "名称太长") }
  static var `twoKinds`: Bilingual { ("'pattern' and 'access' are two kinds of pattern; give one of them", "'pattern' 与 'access' 是两种模式，只能写其中一种") }
  static func `atByte`(reason: Bilingual, byte: some CustomStringConvertible) -> Bilingual { ("\(reason.en) (at byte \(byte) of the pattern)", "\(reason.zh)（模式的第 \(byte) 个字节）") }
  static func `unknownWord`(word: some CustomStringConvertible) -> Bilingual { ("unknown conversion word '%\(word)'", "未知的转换符 '%\(word)'") }
  static var `noWord`: Bilingual { ("no conversion word after '%'; a percent sign itself is '%%' or '\\%'", "'%' 后面没有转换符；百分号本身写作 '%%' 或 '\\%'") }
  static func `unclosed`(sign: some CustomStringConvertible) -> Bilingual { ("'\(sign)' is not closed", "'\(sign)' 没有闭合") }
  static func `property`(name: some CustomStringConvertible) -> Bilingual { ("'${\(name)}' is set elsewhere; write its value out", "'${\(name)}' 是在别处设置的，请直接写出它的值") }
  static func `dateLetter`(letter: some CustomStringConvertible) -> Bilingual { ("unknown letter '\(letter)' in the date format", "日期格式中有未知的字母 '\(letter)'") }
  static var `noStamp`: Bilingual { ("no date in the pattern; add %d, or %t for an access log", "模式中没有日期；请加上 %d，访问日志则加上 %t") }
  static var `timeWithoutLevel`: Bilingual { ("neither a date nor a level: such a line looks like any other text", "既没有日期，也没有级别：无法把这样的行与普通文本区分开") }
  static func `missing`(word: some CustomStringConvertible) -> Bilingual { ("'\(word)' is missing", "缺少 '\(word)'") }
  static var `dateBehindMessage`: Bilingual { ("the date comes after the message", "日期在消息之后") }
  static var `levelBehindMessage`: Bilingual { ("the level comes after the message", "级别在消息之后") }
  static var `secondLine`: Bilingual { ("the message is not on the line of its date", "消息与日期不在同一行") }
  static var `noZone`: Bilingual { ("the timestamps have no zone; set it with 'zone', such as '+08:00'", "时间没有时区；请用 'zone' 写明，例如 '+08:00'") }
  static var `tooLong`: Bilingual { ("the pattern is too long", "模式太长") }
  static func `unknownZone`(name: some CustomStringConvertible) -> Bilingual { ("'\(name)' is not a zone such as Asia/Shanghai or +08:00", "'\(name)' 不是时区，例如 Asia/Shanghai 或 +08:00") }
  static var `noDay`: Bilingual { ("the date has no year, month and day", "日期中缺少年、月、日") }
  static var `noYearOrMonth`: Bilingual { ("the date has no year or no month", "日期中缺少年或月") }
  static var `noTimeOfDay`: Bilingual { ("the date has no time of day", "日期中缺少时间") }
}

enum PatternWords {
  static var `severity`: Bilingual { ("severity", "严重程度") }
  static var `condition`: Bilingual { ("condition", "条件") }
  static var `topic`: Bilingual { ("topic", "主题") }
  static var `risk`: Bilingual { ("risk", "风险") }
  static func `usedID`(id: some CustomStringConvertible, place: some CustomStringConvertible) -> Bilingual { ("the id '\(id)' is already used at \(place); choose another, or add 'override: true'", "id '\(id)' 已在 \(place) 使用；请换一个，或加上 'override: true'") }
  static func `notAnID`(id: some CustomStringConvertible) -> Bilingual { ("'\(id)' is not an id; write letters, digits, '.' and '-', such as 'raft.leader-changed'", "'\(id)' 不能作为 id；只能用字母、数字、'.' 和 '-'，例如 'raft.leader-changed'") }
  static var `level`: Bilingual { ("level", "日志级别") }
  static var `event`: Bilingual { ("event", "事件") }
  static var `noSample`: Bilingual { ("there is no sample; add at least one line that it matches", "没有样例；请至少加上一行它能匹配的日志") }
  static var `misplacedTrouble`: Bilingual { ("'trouble' is for 'reason', and for 'match' without 'harmless'", "'trouble' 只能与 'match' 或 'reason' 一起使用，且与 'match' 一起时不能有 'harmless'") }
  static var `misplacedRequest`: Bilingual { ("'request' is only for 'log: access', without 'match'", "'request' 只用于 'log: access'，且不能有 'match'") }
  static func `notARequest`(text: some CustomStringConvertible) -> Bilingual { ("'\(text)' is not a request; write a method and a path, such as 'PUT /v1/ns/instance/beat'", "'\(text)' 不是请求；请写方法和路径，例如 'PUT /v1/ns/instance/beat'") }
  static var `misplacedReason`: Bilingual { ("a 'reason' has neither 'match' nor 'log' nor 'event'", "有 'reason' 时不能有 'match'、'log' 或 'event'") }
  static var `misplacedBefore`: Bilingual { ("'before' is only for a 'reason'", "'before' 只能与 'reason' 一起使用") }
  static func `unknownBefore`(id: some CustomStringConvertible) -> Bilingual { ("'before' names '\(id)', but no reason has that id", "'before' 中的 '\(id)' 不是任何 'reason' 的 id") }
  static func `unknownFollows`(id: some CustomStringConvertible) -> Bilingual { ("'follows' names '\(id)', but no pattern has that id", "'follows' 中的 '\(id)' 不是任何模式的 id") }
  static func `beforeCycle`(ids: some CustomStringConvertible) -> Bilingual { ("'before' forms a cycle: \(ids); remove one of these entries", "'before' 形成了循环：\(ids)；请删去其中一项") }
  static var `unusedOverride`: Bilingual { ("'override' replaces nothing: no earlier pattern has this id, so this one is added; see 'patterns list'", "'override' 没有替换任何模式：此前没有这个 id，因此作为新模式加入；见 'patterns list'") }
  static func `lostSample`(other: some CustomStringConvertible) -> Bilingual { ("the reason '\(other)' wins on this sample; add 'before: [\(other)]', or make that reason stricter", "这个样例被 '\(other)' 抢先匹配；请加上 'before: [\(other)]'，或把它写得更严格") }
  static func `yieldedSample`(other: some CustomStringConvertible) -> Bilingual { ("the reason '\(other)' wins on this sample, and 'before' cannot help a reason with 'wraps' or 'severity: info'; choose another sample", "这个样例最终匹配 '\(other)'，而 'before' 对带有 'wraps' 或 'severity: info' 的模式无效；请换一个样例") }
  static var `skippedSample`: Bilingual { ("the search for reasons skips this sample; use a single line that is neither a stack frame nor a shell trace", "查找原因时会跳过这个样例；请使用单独的一行，且不能是堆栈帧或 shell 跟踪输出") }
  static var `matchOfAccess`: Bilingual { ("access logs are matched by 'request', not by 'match'", "访问日志用 'request' 匹配，不用 'match'") }
  static var `constant`: Bilingual { ("constant", "常量") }
  static func `notANumber`(text: some CustomStringConvertible) -> Bilingual { ("'\(text)' is not a whole number", "'\(text)' 不是整数") }
  static var `field`: Bilingual { ("field", "字段") }
  static var `logKind`: Bilingual { ("log kind", "日志种类") }
  static var `unanchored`: Bilingual { ("a pattern has to begin with '^', outside of any alternative", "模式必须以 '^' 开头，且 '^' 不能在任何分支之内") }
  static func `refused`(reason: Bilingual) -> Bilingual { ("refused: \(reason.en)", "不接受：\(reason.zh)") }
  static func `unpaired`(byte: some CustomStringConvertible) -> Bilingual { ("a bracket is not paired at byte \(byte) of the pattern", "模式的第 \(byte) 个字节处括号不配对") }
  static var `verb`: Bilingual { ("'(*…)' options and verbs are not allowed", "不允许使用 '(*…)'") }
  static var `callout`: Bilingual { ("callouts '(?C…)' are not allowed", "不允许使用 '(?C…)'") }
  static var `branchReset`: Bilingual { ("'(?|…)' is not allowed; give each group a name of its own", "不允许使用 '(?|…)'；请给每个分组取不同的名称") }
  static var `singleByte`: Bilingual { ("'\\C' is not allowed; use '.'", "不允许使用 '\\C'，请用 '.'") }
  static var `notRefused`: Bilingual { ("the pattern matches this line, but it must not", "这一行不应匹配，模式却匹配了它") }
  static func `uncovered`(part: some CustomStringConvertible) -> Bilingual { ("no sample needs '\(part)' of the pattern; add one that does, or take it out", "没有样例用到模式中的 '\(part)'；请加上这样的样例，或删去这一部分") }
  static var `noLiteral`: Bilingual { ("the pattern has no fixed text of three bytes or more; write more of the text that is always there", "没有任何三个字节以上的固定文本出现在每次匹配中；请多写一些总会出现的文本") }
  static func `tooManySteps`(line: some CustomStringConvertible) -> Bilingual { ("a line that begins with '\(line)' takes too many steps; make runs stop at a byte, such as [^,]*+", "以 '\(line)' 开头的行需要太多匹配步骤；请让重复部分止于某个字符，例如 [^,]*+") }
  static var `groupsMisread`: Bilingual { ("refused: its groups are numbered in a way that is not understood", "不接受：无法理解分组的编号方式") }
  static func `notCompiled`(reason: Bilingual, byte: some CustomStringConvertible) -> Bilingual { ("\(reason.en) at byte \(byte) of the pattern", "\(reason.zh)（模式的第 \(byte) 个字节）") }
  static var `unmatched`: Bilingual { ("this sample is not matched by its own pattern", "这个样例与它自己的模式不匹配") }
  static func `ambiguous`(other: some CustomStringConvertible, log: some CustomStringConvertible) -> Bilingual { ("this sample is also matched by '\(other)' in \(log); make one of them stricter", "在 \(log) 中，这个样例也与 '\(other)' 匹配；请把其中一个写得更严格") }
  static func `otherField`(name: some CustomStringConvertible, captured: some CustomStringConvertible, said: some CustomStringConvertible) -> Bilingual { ("field '\(name)' of this sample is '\(captured)', not '\(said)'", "这个样例的字段 '\(name)' 是 '\(captured)'，不是 '\(said)'") }
  static func `fieldNotCaptured`(name: some CustomStringConvertible, said: some CustomStringConvertible) -> Bilingual { ("field '\(name)' is not captured from this sample, which says '\(said)'", "从这个样例中取不到字段 '\(name)'，而它写明是 '\(said)'") }
  static func `fieldNotNamed`(name: some CustomStringConvertible, captured: some CustomStringConvertible) -> Bilingual { ("field '\(name)' is captured as '\(captured)' and missing under 'fields'", "取到了字段 '\(name)'，值为 '\(captured)'，但 'fields' 中没有写") }
  static func `problem`(message: some CustomStringConvertible) -> Bilingual { ("\(message)", "正则表达式有误（\(message)）") }
}

enum PcreProblems {
  static var `backslashAtEnd`: Bilingual { ("\\ at end of pattern", "'\\' 在末尾") }
  static var `badEscape`: Bilingual { ("unrecognized character follows \\", "'\\' 后面的字符无效") }
  static var `countsReversed`: Bilingual { ("numbers out of order in {} quantifier", "{} 中的数字顺序颠倒") }
  static var `countTooBig`: Bilingual { ("number too big in {} quantifier", "{} 中的数字太大") }
  static var `openClass`: Bilingual { ("missing terminating ] for character class", "字符集缺少 ']'") }
  static var `badEscapeInClass`: Bilingual { ("escape sequence is invalid in character class", "字符集中的转义无效") }
  static var `rangeReversed`: Bilingual { ("range out of order in character class", "字符集中的范围顺序颠倒") }
  static var `nothingToRepeat`: Bilingual { ("quantifier does not follow a repeatable item", "重复符号前面没有可重复的内容") }
  static var `badGroupKind`: Bilingual { ("unrecognized character after (? or (?-", "'(?' 后面的字符无效") }
  static var `badGroupStart`: Bilingual { ("unrecognized character after (?<", "'(?<' 后面的字符无效") }
  static var `openGroup`: Bilingual { ("missing closing parenthesis", "缺少 ')'") }
  static var `unopenedGroup`: Bilingual { ("unmatched closing parenthesis", "多了一个 ')'") }
  static var `noSuchGroup`: Bilingual { ("reference to non-existent subpattern", "引用了不存在的分组") }
  static var `lookbehindLength`: Bilingual { ("lookbehind assertion is not fixed length", "后行断言的长度不固定") }
  static var `sameName`: Bilingual { ("two named subpatterns have the same name (PCRE2_DUPNAMES not set)", "两个分组的名称相同") }
  static var `digitInName`: Bilingual { ("subpattern name must start with a non-digit", "分组名称不能以数字开头") }
  static var `noName`: Bilingual { ("subpattern name expected", "缺少分组名称") }
  static var `openName`: Bilingual { ("syntax error in subpattern name (missing terminator?)", "分组名称有误，可能缺少 '>'") }
  static var all: [String: Bilingual] { [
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

extension FileStatus.Kind {
  var words: Bilingual {
    switch self {
    case .fifo: ("a named pipe", "命名管道")
    case .socket: ("a socket", "套接字")
    case .device: ("a device", "设备")
    case .other: ("something else", "其他类型")
    case .regular: ("something else", "其他类型")
    case .directory: ("something else", "其他类型")
    case .link: ("a link", "链接")
    }
  }
}

enum ErrorWords {
  static func `title`(node: some CustomStringConvertible, text: some CustomStringConvertible) -> Bilingual { ("\(node) logged an error: \(text)", "\(node) 记录了错误：\(text)") }
  static func `pasted`(text: some CustomStringConvertible) -> Bilingual { ("An error was logged: \(text)", "日志中有错误：\(text)") }
  static var `unknown`: Bilingual { ("No pattern knows this error, so the advice is general.", "没有匹配该错误的规则，以上为通用建议。") }
  static func `unexplained`(says: Bilingual) -> Bilingual { ("Kind of line: \(says.en). Nothing else in the logs explains it.", "该行类别：\(says.zh)。读取到的其他内容都不能解释它。") }
  static func `usualCause`(cause: Bilingual) -> Bilingual { ("Usual cause: \(cause.en)", "常见原因：\(cause.zh)") }
  static func `innermost`(exception: some CustomStringConvertible) -> Bilingual { ("The innermost exception is \(exception).", "最内层的异常是 \(exception)。") }
  static func `repeated`(count: some CustomStringConvertible) -> Bilingual { ("It was logged \(count) times.", "共记录 \(count) 次。") }
  static func `fixed`(version: some CustomStringConvertible) -> Bilingual { ("It is fixed in Nacos \(version).", "Nacos \(version) 已修复。") }
  static func `failedIn`(place: some CustomStringConvertible) -> Bilingual { ("It failed in \(place).", "失败于 \(place)。") }
  static var `insideNacos`: Bilingual { ("Unless the message names a setting or value of yours, suspect a bug in this version: upgrade, and search github.com/alibaba/nacos/issues for that method. Plugins have to be built for the same version.", "若报错与你的配置或传入的值无关，可能是该版本的缺陷：请升级，并在 github.com/alibaba/nacos/issues 搜索该方法名。插件须与该版本匹配。") }
  static func `otherPorts`(port: some CustomStringConvertible) -> Bilingual { ("Those are the default ports, but your line has \(port): count from your main port (raft -1000, clients +1000, servers +1001).", "以上为默认端口，而日志中的端口是 \(port)：请按你的主端口推算（raft 为 -1000，客户端 +1000，服务端之间 +1001）。") }
  static var `unwitnessed`: Bilingual { ("The raft log of the last start was not read, so this may be over: see whether logs/alipay-jraft.log still has such lines. If so:", "未读到最后一次启动后的 raft 日志，问题可能已经消失：请查看 logs/alipay-jraft.log 中是否仍有此类日志。若有：") }
  static func `itself`(says: Bilingual) -> Bilingual { ("\(says.en), which is this standalone server itself", "\(says.zh)（即这台单机服务端自己）") }
  static func `flappingTitle`(name: some CustomStringConvertible) -> Bilingual { ("the application's list of \(name) keeps becoming empty", "应用中 \(name) 的实例列表反复变空") }
  static var `flappingCause`: Bilingual { ("Nacos removes the last instance, which then registers again: the provider restarts, or is too busy to keep its heartbeats or connection. Calls fail while the list is empty.", "Nacos 移除了最后一个实例，随后它又重新注册：提供者在反复重启，或因过载而无法维持心跳或连接。列表为空期间调用会失败。") }
  static var `flappingRemedy`: Bilingual { ("Check the provider for restarts, CPU load and GC pauses at these times, and run a second instance. The logs of the Nacos servers show why it was removed.", "检查提供者在这些时刻是否重启、CPU 过载或 GC 停顿，并再部署一个实例。Nacos 服务端日志可说明它被移除的原因。") }
  static func `outsiderTitle`(node: some CustomStringConvertible, peer: some CustomStringConvertible) -> Bilingual { ("\(node) got requests from \(peer), which is not a member of its cluster", "\(node) 收到 \(peer) 的请求，该地址不是其集群成员") }
  static var `outsiderCause`: Bilingual { ("A client has no server identity. The node logs that, and then checks the login as usual.", "客户端没有服务端身份。节点记录这一点后，照常校验其登录信息。") }
  static func `outsiderRemedy`(peer: some CustomStringConvertible) -> Bilingual { ("Nothing to do if \(peer) is one of your clients; do not give it the server identity. If you do not know the address, find out who uses it.", "若 \(peer) 是你的客户端则无需处理，不要把服务端身份交给它。若不认识该地址，请查明其使用者。") }
  static var `missesItself`: Bilingual { ("It calls itself at the address that it had when it started, and meanwhile its clients miss changes of configurations. If the machine has another address now, restart Nacos, and set a fixed one with nacos.inetutils.ip-address. Otherwise look for a proxy, a firewall or a VPN on this machine.", "它按启动时的地址访问自己，失败期间客户端收不到配置变更。若机器地址已变，请重启 Nacos，并用 nacos.inetutils.ip-address 固定地址；否则请检查本机的代理、防火墙或 VPN。") }
  static var `leadsItself`: Bilingual { ("A standalone server is its own leader, at the address that its raft data names. If the machine or container has another address now, give it the old one back (nacos.inetutils.ip-address). Otherwise see that it reaches its own port 7848.", "单机服务端以其 Raft 数据中记录的地址担任自己的 Leader。若机器或容器的地址已变，请恢复原地址（nacos.inetutils.ip-address）。否则请确认它能访问自己的 7848 端口。") }
  static var `addressGone`: Bilingual { ("If the old address is gone", "若无法恢复原地址") }
  static func `notStarted`(exception: some CustomStringConvertible) -> Bilingual { ("The program did not start: \(exception)", "程序启动失败：\(exception)") }
  static var `dayUnknown`: Bilingual { ("Its last line has no date, so this may be over: see when its file was last written. If not:", "该行没有日期，问题可能已经消失：请查看其文件的最后修改时间。否则：") }
  static var `untried`: Bilingual { ("No line shows whether it was mended. If it still fails:", "日志没有显示它是否已经修复。若仍然失败：") }
  static var `momentary`: Bilingual { ("It was logged for less than a minute, so the connection may be back. If not:", "该错误出现不足一分钟，连接可能已经恢复。否则：") }
  static var `endedStart`: Bilingual { ("That is the innermost exception; the \"at\" lines below it show whose code threw it. If a value is missing or null, check that its setting is there, and that the configuration came from Nacos.", "这是最内层的异常，其下的 at 行指出了抛出它的代码。若某个值缺失或为 null，请确认相应配置项存在，且已从 Nacos 读到配置。") }
  static var `ownWork`: Bilingual { ("This looks like a matter of the application itself: check its code there, and the request or data that it got.", "这应是应用自身的问题：请检查相应代码，以及它收到的请求或数据。") }
  static func `endedEarlier`(node: some CustomStringConvertible) -> Bilingual { ("The logs of \(node) end more than a day before the others, so this may be over. If not:", "\(node) 的日志比其他日志早结束一天以上，问题可能已经消失。否则：") }
  static func `beforeServers`(node: some CustomStringConvertible) -> Bilingual { ("\(node) last logged this more than an hour before the logs of the nodes end, so it may be over. If not:", "\(node) 最后一次记录该错误比节点日志结束早一小时以上，问题可能已经消失。否则：") }
  static func `mayBeOlder`(node: some CustomStringConvertible) -> Bilingual { ("The line has no date, and the last start in the logs worked. If \(node) still starts, there is nothing to do. If not:", "该行没有日期，而日志中的最后一次启动是成功的。若 \(node) 现在仍能启动，则无需处理。否则：") }
  static func `ownAddress`(node: some CustomStringConvertible) -> Bilingual { ("That is its own address: check that \(node) still has it, can resolve its own name and reaches that port. If the machine got a new address, restart \(node) and set nacos.inetutils.ip-address. In Kubernetes set publishNotReadyAddresses: true on the headless service.", "这是它自己的地址：请确认 \(node) 仍使用该地址、能解析自身主机名并可访问该端口。若机器地址已变，请重启 \(node) 并设置 nacos.inetutils.ip-address。在 Kubernetes 中为 headless service 设置 publishNotReadyAddresses: true。") }
}

enum RiskWords {
  static func `data`(step: Bilingual) -> Bilingual { ("Last resort, which loses data (back it up first): \(step.en)", "最后的办法（会丢失数据，请先备份）：\(step.zh)") }
  static func `security`(step: Bilingual) -> Bilingual { ("Last resort, which weakens security: \(step.en)", "最后的办法（会降低安全性）：\(step.zh)") }
  static func `derby`(condition: Bilingual) -> Bilingual { ("\(condition.en), reset the embedded database. The node loses all configurations, namespaces and users that no other node has, so export what you can. Then stop it, move data/derby-data away (keep it) and start it.", "\(condition.zh)，可重置内置数据库。其他节点上没有的配置、命名空间和用户会全部丢失，请尽量先导出。然后停止节点，移走 data/derby-data（请保留）后启动。") }
  static var `raftLoss`: Bilingual { ("loses persistent instances and weights, and offline instances come back online", "会丢失持久化实例和权重，已下线的实例会重新上线") }
  static var `raftReset`: Bilingual { ("Stop Nacos, move data/protocol/raft away and start it.", "停止 Nacos，移走 data/protocol/raft 后再启动。") }
  static func `raftNode`(condition: Bilingual, loss: Bilingual, reset: Bilingual) -> Bilingual { ("\(condition.en), reset raft on that node. It gets its data back only from a healthy majority of other nodes; without one it \(loss.en). Never reset most nodes of a cluster: an embedded database loses its configurations. \(reset.en)", "\(condition.zh)，可重置该节点的 raft。只有多数其他节点正常时才能取回数据，否则\(loss.zh)。切勿重置集群的多数节点：内置数据库会丢失配置。\(reset.zh)") }
  static func `raftAll`(condition: Bilingual, loss: Bilingual, reset: Bilingual) -> Bilingual { ("\(condition.en), reset raft on all nodes at once. That \(loss.en); a cluster with the embedded database also loses its configurations, so export them first. \(reset.en)", "\(condition.zh)，可同时重置所有节点的 raft。这\(loss.zh)；使用内置数据库的集群还会丢失配置，请先导出。\(reset.zh)") }
  static func `raftStandalone`(condition: Bilingual, loss: Bilingual, reset: Bilingual) -> Bilingual { ("\(condition.en), a single server can reset raft. It \(loss.en). \(reset.en)", "\(condition.zh)，单机可重置 raft。这\(loss.zh)。\(reset.zh)") }
}

extension ErrorHeuristics.Family {
  var words: Bilingual {
    switch self {
    case .database: ("It sounds like an error of the database or its driver. Check that the tables match the schema of the installed version. If Nacos runs on another database than MySQL, it needs the datasource plugin for exactly this version in plugins/, and spring.sql.init.platform set to its name.", "可能是数据库或其驱动的错误。请核对表结构与所装版本的建表脚本是否一致。若 Nacos 使用的不是 MySQL，需在 plugins/ 中放入与该版本完全对应的数据源插件，并把 spring.sql.init.platform 设为其名称。")
    case .libraries: ("A library is missing, or two of them do not fit together. List their versions (mvn dependency:tree, pip check, go mod graph, npm ls), and move the Nacos client and the framework around it to releases that were made for each other, or to the newest ones.", "缺少某个依赖，或依赖之间版本不匹配。请列出依赖版本（mvn dependency:tree、pip check、go mod graph、npm ls），把 Nacos 客户端及其所在框架调整为相互配套的版本，或都升级到最新版。")
    case .tls: ("The encrypted connection could not be set up. Check that both ends use TLS on this port, or neither, and that the caller trusts the certificate: openssl s_client -connect HOST:PORT.", "加密连接未能建立。请确认两端在该端口上同时启用或同时关闭 TLS，且调用方信任该证书：openssl s_client -connect HOST:PORT。")
    case .files: ("A file could not be used. Check that it exists, that the user of the process may read and write it and its directory, and that the disk is not full. In a container check the mounted volumes and the security settings (user, read-only file system, SELinux).", "无法使用某个文件。请确认文件存在、进程所属用户对它及其目录有读写权限、磁盘未满。容器中还需检查挂载卷和安全设置（运行用户、只读文件系统、SELinux）。")
    case .login: ("It sounds like a refused login or permission. Check that the caller really sends the username and password, that they work in the console, and that the role of this user may use the namespace.", "可能是登录或权限校验被拒绝。请确认调用方确实带上了用户名和密码、该账号能登录控制台，且其角色拥有该命名空间的权限。")
    case .slow: ("It sounds as if the other end did not answer in time. Test its port from this host: nc -vz HOST PORT (Nacos needs 8848 and 9848). If it answers, check CPU and garbage collection at both ends, and any proxy between them.", "可能是对端未及时响应。请在本机测试其端口：nc -vz HOST PORT（Nacos 需要 8848 和 9848）。若能连通，检查两端的 CPU 和 GC，以及中间的代理。")
    case .network: ("It sounds like a connection that could not be made, or broke. Check which address was called (Nacos, or an instance that it lists), and test it from this host: nc -vz HOST PORT. If it answers, read the log of the other end at that time, and check that both ends and any proxy use the same protocol.", "可能是连接无法建立或已中断。请确认调用的是哪个地址（Nacos，或其列表中的实例），并在本机测试：nc -vz HOST PORT。若能连通，查看对端同一时间的日志，并确认两端及代理使用相同的协议。")
    case .format: ("It sounds like data in an unexpected format. If it is a configuration, check its syntax, type and encoding. If it is an answer, look at it with curl: a proxy may have sent an error page, or client and server differ too much in version.", "可能是数据格式与预期不符。若是配置，请检查其语法、类型和编码；若是响应，请用 curl 查看实际内容：可能是代理返回了错误页，或客户端与服务端版本差异过大。")
    case .bug: ("The code met a value that it did not expect. The stack trace shows whose code it is. If it is a library, that is often a bug: upgrade it. If it is yours, check what it passes and gets back; a configuration or an instance list may be empty.", "代码遇到了意料之外的值，从堆栈可以看出是谁的代码。若是依赖库，多半是缺陷，请升级；若是你自己的代码，请检查传入和返回的值，配置内容或实例列表可能为空。")
    case .beans: ("Spring could not create a part of the program. The last \"Caused by\" says why. Check that the configuration from Nacos was loaded, and that the versions of Spring Boot, Spring Cloud and the Nacos starter belong together.", "Spring 无法创建某个 Bean，原因见最后一个 Caused by。请确认 Nacos 中的配置已加载，且 Spring Boot、Spring Cloud 与 Nacos starter 的版本相互配套。")
    case .absent: ("It sounds as if something that was asked for is not there. Check the spelling of the name in the message. For a service or a configuration compare namespace (its id) and group with the console; for a path check that this version of the server has it.", "可能是请求的对象不存在。请检查报错中名称的拼写。若是服务或配置，与控制台核对命名空间（ID）和分组；若是接口路径，确认该版本的服务端提供该接口。")
    case .value: ("If the message names a value or a rule, find that value in your settings or in the request and make it fit. If not, look for the first error before it, at both ends.", "若报错指出了某个值或规则，请在配置或请求中找到该值并按要求修改。否则请在两端的日志中查找它之前的第一条错误。")
    case .other: ("If an exception follows it, read that. Look for the first error before it in the same log: later ones often follow from that. If it is about a request, read the log of the other end at that time, too.", "若其后有异常，请先查看。再在同一日志中查找它之前的第一条错误，后面的错误往往由其引起。若与某个请求有关，再查看对端同一时间的日志。")
    }
  }
}
