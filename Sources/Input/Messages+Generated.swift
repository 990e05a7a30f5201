// Made by `make patterns` of texts/input.yml. Do not edit.
// swift-format-ignore-file

import Primitives

enum InputErrorWords {
  static var `notFound`: Bilingual { Bilingual("no such file or directory", "文件或目录不存在") }
  static var `emptyName`: Bilingual { Bilingual("the name of the file or directory is empty; perhaps a variable is not set", "空字符串不是文件或目录；可能是变量未设置") }
  static func `unreadable`(reason: some CustomStringConvertible) -> Bilingual { Bilingual("cannot be opened: \(reason)", "无法打开：\(reason)") }
  static var `brokenLink`: Bilingual { Bilingual("a symbolic link to something that does not exist", "符号链接指向的目标不存在") }
  static var `linkLoop`: Bilingual { Bilingual("symbolic links form a loop; the directory was read only once", "符号链接形成回环，未再次进入") }
  static func `special`(special: Bilingual) -> Bilingual { Bilingual("\(special.en), not a file or a directory", "是\(special.zh)，不是文件或目录") }
  static func `readFailed`(offset: some CustomStringConvertible, reason: some CustomStringConvertible) -> Bilingual { Bilingual("reading failed at byte \(offset): \(reason); the bytes before it were read", "在第 \(offset) 字节处读取失败：\(reason)；此前的内容已读取") }
  static func `truncatedGzip`(offset: some CustomStringConvertible) -> Bilingual { Bilingual("the gzip file ends too early; \(offset) uncompressed bytes were read", "gzip 文件不完整；已读取解压后的 \(offset) 字节") }
  static func `corruptGzip`(offset: some CustomStringConvertible) -> Bilingual { Bilingual("the gzip file is damaged or has extra bytes at its end; \(offset) uncompressed bytes were read", "gzip 文件已损坏或末尾有多余字节；已读取解压后的 \(offset) 字节") }
  static func `expandsTooFar`(offset: some CustomStringConvertible) -> Bilingual { Bilingual("expands beyond the limit; reading stopped after \(offset) bytes", "解压后超出上限；读取 \(offset) 字节后停止") }
  static func `corruptArchive`(members: some CustomStringConvertible) -> Bilingual { Bilingual("damaged, or compressed in an unsupported way; files read from it: \(members)", "已损坏，或压缩方式不受支持；已读取其中 \(members) 个文件") }
  static func `tooManyMembers`(most: some CustomStringConvertible) -> Bilingual { Bilingual("has more than \(most) files; the others were skipped: pack only the logs", "其中文件超过 \(most) 个，其余未读取：请只打包日志") }
  static func `tooDeep`(most: some CustomStringConvertible) -> Bilingual { Bilingual("nested archives are read only \(most) levels deep; unpack it and give the directory", "嵌套归档最多读取 \(most) 层；请先解包，再指定其目录") }
  static var `archiveExpandsTooFar`: Bilingual { Bilingual("expands far more than logs do; reading stopped: unpack it and give the directory", "解压后远超日志应有的大小，已停止读取；请先解包，再指定其目录") }
  static func `unnamedMembers`(count: some CustomStringConvertible) -> Bilingual { Bilingual("files without a readable name were skipped (\(count)); unpack it first and give the directory", "已跳过 \(count) 个无法读取名称的文件；请先解包，再指定其目录") }
  static func `unsupportedMethod`(count: some CustomStringConvertible) -> Bilingual { Bilingual("files with an unsupported compression method, such as Deflate64, were skipped (\(count)); unpack it first and give the directory", "已跳过 \(count) 个压缩方式不受支持（如 Deflate64）的文件；请先解包，再指定其目录") }
  static func `otherArchive`(format: some CustomStringConvertible) -> Bilingual { Bilingual("a \(format) archive is not supported; unpack it and give the directory", "不支持 \(format) 归档；请先解包，再指定其目录") }
  static var `splitZip`: Bilingual { Bilingual("a split zip is not supported; put all its parts (.z01, .z02 and so on) beside the .zip, join and unpack them with '7z x NAME.zip -ologs', and give that directory", "不支持分卷 zip；请把所有分卷（.z01、.z02 等）与 .zip 放在同一目录，用 7z x NAME.zip -ologs 合并解包，再指定该目录") }
  static func `otherCompression`(format: some CustomStringConvertible) -> Bilingual { Bilingual("\(format) is not supported; unpack it or pack it with gzip", "不支持 \(format) 格式；请先解压，或改用 gzip 压缩") }
  static func `notFollowed`(name: some CustomStringConvertible) -> Bilingual { Bilingual("saved as \(name), which cannot be followed; use 'nacoscope analyze' for it", "格式为 \(name)，无法跟踪读取；请用 nacoscope analyze 分析") }
  static var `newestFirstNotFollowed`: Bilingual { Bilingual("has its newest line first, and cannot be followed; use 'nacoscope analyze' for it", "最新的行排在最前，无法跟踪读取；请用 nacoscope analyze 分析") }
  static var `emptyLogs`: Bilingual { Bilingual("it has no logs, or only empty ones", "其中没有任何含有内容的日志") }
  static var `emptyDirectory`: Bilingual { Bilingual("the directory is empty", "目录为空") }
  static func `wholeNode`(name: some CustomStringConvertible, reason: Bilingual) -> Bilingual { Bilingual("no logs of the node \(name) were read: \(reason.en)", "节点 \(name) 的日志全部未读取：\(reason.zh)") }
  static var `nothingRecognised`: Bilingual { Bilingual("nothing in it looks like a Nacos server log; if it is one, describe its format with --layout", "其中没有可识别的 Nacos 服务端日志；若确是，请用 --layout 说明其行格式") }
  static var `clientLogsOnly`: Bilingual { Bilingual("only logs of Nacos clients; a server's logs are needed", "只有 Nacos 客户端日志；需要服务端日志") }
  static func `otherCluster`(kept: Bilingual, sources: some CustomStringConvertible) -> Bilingual { Bilingual("not in the same cluster as \(kept.en); 'nacoscope fleet' reads several clusters; to analyse this one, give these sources alone: \(sources)", "与 \(kept.zh) 不属于同一集群；多个集群可用 nacoscope fleet；如需单独分析，请指定以下来源：\(sources)") }
  static func `tooManyNodes`(count: some CustomStringConvertible, most: some CustomStringConvertible) -> Bilingual { Bilingual("\(count) directories in it hold logs; the first \(most) were read as nodes: name the nodes of one cluster", "其中有 \(count) 个目录含有日志，只读取了前 \(most) 个：请指定同一集群的节点") }
  static var `severalNodes`: Bilingual { Bilingual("it holds the logs of several nodes, one after the other; only the first was read: give each node its own file", "其中依次包含多个节点的日志，只读取了第一个：请按节点分成不同文件") }
  static func `listTooLarge`(megabytes: some CustomStringConvertible) -> Bilingual { Bilingual("a saved instance list may have up to \(megabytes) MiB; ask for one service at a time", "保存的实例列表不能超过 \(megabytes) MiB；请每次只查询一个服务") }
  static var `listNotFollowed`: Bilingual { Bilingual("saved instance lists cannot be followed; use 'nacoscope status' without --watch and --timeout, or ask the nodes with nacos://HOST:8848", "无法跟踪保存的实例列表；请使用不带 --watch 和 --timeout 的 nacoscope status，或用 nacos://HOST:8848 直接查询各节点") }
  static var `lacksMessage`: Bilingual { Bilingual("this export has no field with the log line; export it with the field message, log, line or content", "该导出文件没有保存日志行的字段；请在导出时带上 message、log、line 或 content 字段") }
  static var `lacksTime`: Bilingual { Bilingual("the messages of this export have no time, and no field gives it; export it with the field @timestamp or time", "该导出文件的消息不含时间，也没有字段给出时间；请在导出时带上 @timestamp 或 time 字段") }
  static var `lacksLevel`: Bilingual { Bilingual("the messages of this export have no level, and no field gives it; export it with the field level or log.level", "该导出文件的消息不含日志级别，也没有字段给出级别；请在导出时带上 level 或 log.level 字段") }
  static var `lacksNode`: Bilingual { Bilingual("some records of this export name no node, and were not read; export it with the field pod or host for all of them (logcli: --include-common-labels)", "该导出文件中有些记录未注明节点，因此未读取；请在导出时为所有记录带上 pod 或 host 字段（logcli：--include-common-labels）") }
  static func `damagedExport`(line: some CustomStringConvertible) -> Bilingual { Bilingual("its JSON is damaged or cut off in line \(line), so records are missing; export it again", "其中的 JSON 在第 \(line) 行损坏或被截断，因此缺少部分记录；请重新导出") }
  static func `someHits`(count: some CustomStringConvertible, total: some CustomStringConvertible) -> Bilingual { Bilingual("has only \(count) of the \(total) hits of its search; export all pages, or a shorter period", "只包含 \(total) 条搜索结果中的 \(count) 条；请导出所有分页，或缩短时间范围") }
  static func `firstHits`(count: some CustomStringConvertible) -> Bilingual { Bilingual("has only the first \(count) hits of its search; export all pages, or a shorter period", "只包含前 \(count) 条搜索结果；请导出所有分页，或缩短时间范围") }
  static var `searchFailed`: Bilingual { Bilingual("its search timed out or failed on some shards, so hits are missing; export it again", "该搜索已超时或在部分分片上失败，因此缺少部分结果；请重新导出") }
  static func `refusedPage`(line: some CustomStringConvertible) -> Bilingual { Bilingual("has an error instead of records in line \(line), so a part of the period is missing; export it again", "第 \(line) 行是错误信息而非日志记录，因此缺少部分时段；请重新导出") }
  static func `tooManyLogs`(most: some CustomStringConvertible) -> Bilingual { Bilingual("has records of more than \(most) logs; the last ones are skipped: export only those of Nacos", "其中有超过 \(most) 个日志的记录；最后出现的日志未读取：请只导出 Nacos 的日志") }
  static var `ambiguousDate`: Bilingual { Bilingual("not read, because nothing shows whether the day or the month comes first in its dates; describe them with --layout", "无法判断其日期中日和月哪个在前，因此未读取；请用 --layout 说明日期格式") }
  static func `notFetched`(reason: some CustomStringConvertible) -> Bilingual { Bilingual("fetching failed: \(reason)", "获取失败：\(reason)") }
  static var `nothingNew`: Bilingual { Bilingual("no log was written there lately; an earlier --since fetches older ones", "该处近期没有写入日志；用更早的 --since 可获取更早的日志") }
  static var `encrypted`: Bilingual { Bilingual("it is locked with a password; unpack it and name the directory", "已用密码加密；请先解包，再指定其目录") }
  static func `noText`(name: some CustomStringConvertible) -> Bilingual { Bilingual("a \(name) file, not text; give the log file itself, or save its lines as plain text", "是 \(name) 文件，不是文本；请提供日志文件本身，或把日志行另存为纯文本") }
  static var `vanished`: Bilingual { Bilingual("it was deleted or replaced after the sources were listed", "列出来源时存在，现已消失或被替换") }
  static func `lostTail`(offset: some CustomStringConvertible, size: some CustomStringConvertible) -> Bilingual { Bilingual("it disappeared while it was being read: bytes \(offset) to \(size) are lost", "在读完之前消失：第 \(offset) 到 \(size) 字节丢失") }
  static func `mixedWriters`(others: Bilingual, kept: some CustomStringConvertible, count: some CustomStringConvertible) -> Bilingual { Bilingual("lines of \(others.en) are mixed into those of \(kept); \(count) of them were skipped: save all lines to one file and analyse that, or use one file for each source", "\(kept) 的日志中混有 \(others.zh) 的日志；其中 \(count) 行未读取：请全部存入一个文件后分析该文件，或按来源分成不同文件") }
  static func `tooManyWriters`(most: some CustomStringConvertible, lines: some CustomStringConvertible) -> Bilingual { Bilingual("more than \(most) pods, containers or hosts write into it; \(lines) lines of the last ones were skipped: analyse fewer at once", "其中有超过 \(most) 个 Pod、容器或主机的日志；最后出现者的 \(lines) 行未读取：请减少一次分析的数量") }
  static func `noPlace`(reason: some CustomStringConvertible) -> Bilingual { Bilingual("cannot be stored in a temporary file: \(reason); set TMPDIR to a directory with free space", "读取时没有可用的暂存位置：\(reason)；请将 TMPDIR 设为有空间的目录") }
  static func `placeIsFull`(offset: some CustomStringConvertible, reason: some CustomStringConvertible) -> Bilingual { Bilingual("only its first \(offset) bytes could be stored and read: \(reason); set TMPDIR to a directory with more space", "仅能暂存并读取前 \(offset) 字节：\(reason)；请将 TMPDIR 设为空间更大的目录") }
  static func `tooManyFiles`(most: some CustomStringConvertible) -> Bilingual { Bilingual("has lines of more than \(most) files; the last ones are skipped: follow fewer files at once", "其中有超过 \(most) 个文件的日志；最后出现的文件未读取：请减少一次跟踪的文件数") }
  static func `inputTooLong`(most: some CustomStringConvertible, offset: some CustomStringConvertible) -> Bilingual { Bilingual("longer than \(most) bytes; only the first \(offset) were read: write it to a file (it may rotate) and give that file", "超过 \(most) 字节的上限，仅暂存并读取了前 \(offset) 字节：请写入（可轮转的）文件后指定该文件") }
  static func `layoutMissesFile`(file: some CustomStringConvertible, column: some CustomStringConvertible, text: some CustomStringConvertible) -> Bilingual { Bilingual("the layout matches no line of \(file), which was read as it is; matching stops at column \(column) of: \(text)", "该格式与 \(file) 中的任何一行都不符，各行按原样读取；匹配停在下面这一行的第 \(column) 列：\(text)") }
  static func `layoutMissesFiles`(file: some CustomStringConvertible, others: some CustomStringConvertible, column: some CustomStringConvertible, text: some CustomStringConvertible, all: some CustomStringConvertible) -> Bilingual { Bilingual("the layout matches no line of \(file) and \(others) more, which were read as they are; matching stops at column \(column) of: \(text)", "该格式与 \(file) 等 \(all) 个文件中的任何一行都不符，各行按原样读取；匹配停在下面这一行的第 \(column) 列：\(text)") }
  static func `noSuchLine`(line: some CustomStringConvertible) -> Bilingual { Bilingual("line \(line) does not exist or is blank", "没有第 \(line) 行，或该行为空") }
}

enum StateWords {
  static func `unreadable`(path: some CustomStringConvertible, reason: some CustomStringConvertible) -> Bilingual { Bilingual("\(path): cannot be read: \(reason)", "\(path)：无法读取：\(reason)") }
  static func `notAStateFile`(path: some CustomStringConvertible) -> Bilingual { Bilingual("\(path): not a state file of nacoscope", "\(path)：不是 nacoscope 的状态文件") }
  static func `futureVersion`(path: some CustomStringConvertible, version: some CustomStringConvertible) -> Bilingual { Bilingual("\(path): written by a later nacoscope (format \(version))", "\(path)：由更新版本的 nacoscope 写入（格式 \(version)）") }
  static func `broken`(path: some CustomStringConvertible) -> Bilingual { Bilingual("\(path): damaged (its checksum is wrong)", "\(path)：已损坏（校验和不符）") }
  static func `damaged`(what: some CustomStringConvertible) -> Bilingual { Bilingual("the state file has invalid content: \(what)", "状态文件内容异常：\(what)") }
  static func `notWritten`(path: some CustomStringConvertible, step: some CustomStringConvertible, reason: some CustomStringConvertible) -> Bilingual { Bilingual("\(path): the state was not saved (\(step): \(reason)); the previous state is unchanged", "\(path)：状态未保存（\(step)：\(reason)）；之前保存的状态未受影响") }
}

enum LayoutWords {
  static var `empty`: Bilingual { Bilingual("there is no layout in it", "文件中没有任何布局") }
  static func `path`(text: some CustomStringConvertible) -> Bilingual { Bilingual("'\(text)' is a path; write only the file name, such as 'naming-*.log'", "'\(text)' 是路径；请只写文件名，例如 'naming-*.log'") }
  static var `nameTooLong`: Bilingual { Bilingual("the name is too long", "名称太长") }
  static var `twoKinds`: Bilingual { Bilingual("'pattern' and 'access' are two kinds of pattern; give one of them", "'pattern' 与 'access' 是两种模式，只能写其中一种") }
  static func `atByte`(reason: Bilingual, byte: some CustomStringConvertible) -> Bilingual { Bilingual("\(reason.en) (at byte \(byte) of the pattern)", "\(reason.zh)（模式的第 \(byte) 个字节）") }
  static func `misspeltLevel`(word: some CustomStringConvertible) -> Bilingual { Bilingual("unknown conversion word '%\(word)'; write '%level' for the level", "未知的转换符 '%\(word)'；级别请写作 '%level'") }
  static var `noWord`: Bilingual { Bilingual("no conversion word after '%'; a percent sign itself is '%%' or '\\%'", "'%' 后面没有转换符；百分号本身写作 '%%' 或 '\\%'") }
  static func `unclosed`(sign: some CustomStringConvertible) -> Bilingual { Bilingual("'\(sign)' is not closed", "'\(sign)' 没有闭合") }
  static func `property`(name: some CustomStringConvertible) -> Bilingual { Bilingual("'${\(name)}' is set elsewhere; write its value out", "'${\(name)}' 是在别处设置的，请直接写出它的值") }
  static func `dateLetter`(letter: some CustomStringConvertible) -> Bilingual { Bilingual("unknown letter '\(letter)' in the date format", "日期格式中有未知的字母 '\(letter)'") }
  static var `noStamp`: Bilingual { Bilingual("no date in the pattern; add %d, or %t for an access log", "模式中没有日期；请加上 %d，访问日志则加上 %t") }
  static var `timeWithoutLevel`: Bilingual { Bilingual("neither a date nor a level: such a line looks like any other text", "既没有日期，也没有级别：无法把这样的行与普通文本区分开") }
  static func `missing`(word: some CustomStringConvertible) -> Bilingual { Bilingual("'\(word)' is missing", "缺少 '\(word)'") }
  static var `dateBehindMessage`: Bilingual { Bilingual("the date comes after the message", "日期在消息之后") }
  static var `levelBehindMessage`: Bilingual { Bilingual("the level comes after the message", "级别在消息之后") }
  static var `secondLine`: Bilingual { Bilingual("the message is not on the line of its date", "消息与日期不在同一行") }
  static var `noZone`: Bilingual { Bilingual("the timestamps have no zone; set it with 'zone', such as '+08:00'", "时间没有时区；请用 'zone' 写明，例如 '+08:00'") }
  static var `tooLong`: Bilingual { Bilingual("the pattern is too long", "模式太长") }
  static func `unknownZone`(name: some CustomStringConvertible) -> Bilingual { Bilingual("'\(name)' is not a zone such as Asia/Shanghai or +08:00", "'\(name)' 不是时区，例如 Asia/Shanghai 或 +08:00") }
  static var `noDay`: Bilingual { Bilingual("the date has no year, month and day", "日期中缺少年、月、日") }
  static var `noYearOrMonth`: Bilingual { Bilingual("the date has no year or no month", "日期中缺少年或月") }
  static var `noTimeOfDay`: Bilingual { Bilingual("the date has no time of day", "日期中缺少时间") }
}

extension FileStatus.Kind {
  var words: Bilingual {
    switch self {
    case .fifo: Bilingual("a named pipe", "命名管道")
    case .socket: Bilingual("a socket", "套接字")
    case .device: Bilingual("a device", "设备")
    case .other: Bilingual("something else", "其他类型")
    case .regular: Bilingual("something else", "其他类型")
    case .directory: Bilingual("something else", "其他类型")
    case .link: Bilingual("a link", "链接")
    }
  }
}
