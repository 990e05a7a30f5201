# Messages about inputs: logs, state files and layouts.
#
# `{name}` is an argument; `{name.en}` and `{name.zh}` are the sides of one that is in both languages itself.

# Why an input was not read, or not whole; behind its name.
InputErrorWords:
  notFound: {en: 'no such file or directory', zh: '文件或目录不存在'}
  emptyName: {en: 'the name of the file or directory is empty; perhaps a variable is not set', zh: '空字符串不是文件或目录；可能是变量未设置'}
  unreadable: {en: 'cannot be opened: {reason}', zh: '无法打开：{reason}'}
  brokenLink: {en: 'a symbolic link to something that does not exist', zh: '符号链接指向的目标不存在'}
  linkLoop: {en: 'symbolic links form a loop; the directory was read only once', zh: '符号链接形成回环，未再次进入'}
  special: {en: '{special.en}, not a file or a directory', zh: '是{special.zh}，不是文件或目录'}
  readFailed:
    en: 'reading failed at byte {offset}: {reason}; the bytes before it were read'
    zh: '在第 {offset} 字节处读取失败：{reason}；此前的内容已读取'
  truncatedGzip:
    en: 'the gzip file ends too early; {offset} uncompressed bytes were read'
    zh: 'gzip 文件不完整；已读取解压后的 {offset} 字节'
  corruptGzip:
    en: 'the gzip file is damaged or has extra bytes at its end; {offset} uncompressed bytes were read'
    zh: 'gzip 文件已损坏或末尾有多余字节；已读取解压后的 {offset} 字节'
  expandsTooFar: {en: 'expands beyond the limit; reading stopped after {offset} bytes', zh: '解压后超出上限；读取 {offset} 字节后停止'}
  corruptArchive:
    en: 'damaged, or compressed in an unsupported way; files read from it: {members}'
    zh: '已损坏，或压缩方式不受支持；已读取其中 {members} 个文件'
  tooManyMembers:
    en: 'has more than {most} files; the others were skipped: pack only the logs'
    zh: '其中文件超过 {most} 个，其余未读取：请只打包日志'
  tooDeep:
    en: 'nested archives are read only {most} levels deep; unpack it and give the directory'
    zh: '嵌套归档最多读取 {most} 层；请先解包，再指定其目录'
  archiveExpandsTooFar:
    en: 'expands far more than logs do; reading stopped: unpack it and give the directory'
    zh: '解压后远超日志应有的大小，已停止读取；请先解包，再指定其目录'
  unnamedMembers:
    en: 'files without a readable name were skipped ({count}); unpack it first and give the directory'
    zh: '已跳过 {count} 个无法读取名称的文件；请先解包，再指定其目录'
  unsupportedMethod:
    en: 'files with an unsupported compression method, such as Deflate64, were skipped ({count}); unpack it first and give the directory'
    zh: '已跳过 {count} 个压缩方式不受支持（如 Deflate64）的文件；请先解包，再指定其目录'
  otherArchive: {en: 'a {format} archive is not supported; unpack it and give the directory', zh: '不支持 {format} 归档；请先解包，再指定其目录'}
  # Info-ZIP 3.0 damages or drops files when it joins three or more parts, with `-s 0` as with `-FF`.
  splitZip:
    en: "a split zip is not supported; put all its parts (.z01, .z02 and so on) beside the .zip, join and unpack them with '7z x NAME.zip -ologs', and give that directory"
    zh: '不支持分卷 zip；请把所有分卷（.z01、.z02 等）与 .zip 放在同一目录，用 7z x NAME.zip -ologs 合并解包，再指定该目录'
  otherCompression: {en: '{format} is not supported; unpack it or pack it with gzip', zh: '不支持 {format} 格式；请先解压，或改用 gzip 压缩'}
  notFollowed:
    en: 'saved as {name}, which cannot be followed; use ''nacoscope analyze'' for it'
    zh: '格式为 {name}，无法跟踪读取；请用 nacoscope analyze 分析'
  newestFirstNotFollowed:
    en: 'has its newest line first, and cannot be followed; use ''nacoscope analyze'' for it'
    zh: '最新的行排在最前，无法跟踪读取；请用 nacoscope analyze 分析'
  emptyLogs: {en: 'it has no logs, or only empty ones', zh: '其中没有任何含有内容的日志'}
  emptyDirectory: {en: 'the directory is empty', zh: '目录为空'}
  wholeNode: {en: 'no logs of the node {name} were read: {reason.en}', zh: '节点 {name} 的日志全部未读取：{reason.zh}'}
  nothingRecognised:
    en: 'nothing in it looks like a Nacos server log; if it is one, describe its format with --layout'
    zh: '其中没有可识别的 Nacos 服务端日志；若确是，请用 --layout 说明其行格式'
  clientLogsOnly: {en: 'only logs of Nacos clients; a server''s logs are needed', zh: '只有 Nacos 客户端日志；需要服务端日志'}
  otherCluster:
    en: 'not in the same cluster as {kept.en}; ''nacoscope fleet'' reads several clusters; to analyse this one, give these sources alone: {sources}'
    zh: '与 {kept.zh} 不属于同一集群；多个集群可用 nacoscope fleet；如需单独分析，请指定以下来源：{sources}'
  tooManyNodes:
    en: '{count} directories in it hold logs; the first {most} were read as nodes: name the nodes of one cluster'
    zh: '其中有 {count} 个目录含有日志，只读取了前 {most} 个：请指定同一集群的节点'
  severalNodes:
    en: 'it holds the logs of several nodes, one after the other; only the first was read: give each node its own file'
    zh: '其中依次包含多个节点的日志，只读取了第一个：请按节点分成不同文件'
  listTooLarge:
    en: 'a saved instance list may have up to {megabytes} MiB; ask for one service at a time'
    zh: '保存的实例列表不能超过 {megabytes} MiB；请每次只查询一个服务'
  listNotFollowed:
    en: 'saved instance lists cannot be followed; use ''nacoscope status'' without --watch and --timeout, or ask the nodes with nacos://HOST:8848'
    zh: '无法跟踪保存的实例列表；请使用不带 --watch 和 --timeout 的 nacoscope status，或用 nacos://HOST:8848 直接查询各节点'
  lacksMessage:
    en: 'this export has no field with the log line; export it with the field message, log, line or content'
    zh: '该导出文件没有保存日志行的字段；请在导出时带上 message、log、line 或 content 字段'
  lacksTime:
    en: 'the messages of this export have no time, and no field gives it; export it with the field @timestamp or time'
    zh: '该导出文件的消息不含时间，也没有字段给出时间；请在导出时带上 @timestamp 或 time 字段'
  lacksLevel:
    en: 'the messages of this export have no level, and no field gives it; export it with the field level or log.level'
    zh: '该导出文件的消息不含日志级别，也没有字段给出级别；请在导出时带上 level 或 log.level 字段'
  lacksNode:
    en: 'some records of this export name no node, and were not read; export it with the field pod or host for all of them (logcli: --include-common-labels)'
    zh: '该导出文件中有些记录未注明节点，因此未读取；请在导出时为所有记录带上 pod 或 host 字段（logcli：--include-common-labels）'
  damagedExport:
    en: 'its JSON is damaged or cut off in line {line}, so records are missing; export it again'
    zh: '其中的 JSON 在第 {line} 行损坏或被截断，因此缺少部分记录；请重新导出'
  someHits:
    en: 'has only {count} of the {total} hits of its search; export all pages, or a shorter period'
    zh: '只包含 {total} 条搜索结果中的 {count} 条；请导出所有分页，或缩短时间范围'
  firstHits:
    en: 'has only the first {count} hits of its search; export all pages, or a shorter period'
    zh: '只包含前 {count} 条搜索结果；请导出所有分页，或缩短时间范围'
  searchFailed:
    en: 'its search timed out or failed on some shards, so hits are missing; export it again'
    zh: '该搜索已超时或在部分分片上失败，因此缺少部分结果；请重新导出'
  refusedPage:
    en: 'has an error instead of records in line {line}, so a part of the period is missing; export it again'
    zh: '第 {line} 行是错误信息而非日志记录，因此缺少部分时段；请重新导出'
  tooManyLogs:
    en: 'has records of more than {most} logs; the last ones are skipped: export only those of Nacos'
    zh: '其中有超过 {most} 个日志的记录；最后出现的日志未读取：请只导出 Nacos 的日志'
  ambiguousDate:
    en: 'not read, because nothing shows whether the day or the month comes first in its dates; describe them with --layout'
    zh: '无法判断其日期中日和月哪个在前，因此未读取；请用 --layout 说明日期格式'
  notFetched: {en: 'fetching failed: {reason}', zh: '获取失败：{reason}'}
  nothingNew: {en: 'no log was written there lately; an earlier --since fetches older ones', zh: '该处近期没有写入日志；用更早的 --since 可获取更早的日志'}
  encrypted: {en: 'it is locked with a password; unpack it and name the directory', zh: '已用密码加密；请先解包，再指定其目录'}
  noText:
    en: 'a {name} file, not text; give the log file itself, or save its lines as plain text'
    zh: '是 {name} 文件，不是文本；请提供日志文件本身，或把日志行另存为纯文本'
  vanished: {en: 'it was deleted or replaced after the sources were listed', zh: '列出来源时存在，现已消失或被替换'}
  lostTail:
    en: 'it disappeared while it was being read: bytes {offset} to {size} are lost'
    zh: '在读完之前消失：第 {offset} 到 {size} 字节丢失'
  mixedWriters:
    en: 'lines of {others.en} are mixed into those of {kept}; {count} of them were skipped: save all lines to one file and analyse that, or use one file for each source'
    zh: '{kept} 的日志中混有 {others.zh} 的日志；其中 {count} 行未读取：请全部存入一个文件后分析该文件，或按来源分成不同文件'
  tooManyWriters:
    en: 'more than {most} pods, containers or hosts write into it; {lines} lines of the last ones were skipped: analyse fewer at once'
    zh: '其中有超过 {most} 个 Pod、容器或主机的日志；最后出现者的 {lines} 行未读取：请减少一次分析的数量'
  noPlace:
    en: 'cannot be stored in a temporary file: {reason}; set TMPDIR to a directory with free space'
    zh: '读取时没有可用的暂存位置：{reason}；请将 TMPDIR 设为有空间的目录'
  placeIsFull:
    en: 'only its first {offset} bytes could be stored and read: {reason}; set TMPDIR to a directory with more space'
    zh: '仅能暂存并读取前 {offset} 字节：{reason}；请将 TMPDIR 设为空间更大的目录'
  tooManyFiles:
    en: 'has lines of more than {most} files; the last ones are skipped: follow fewer files at once'
    zh: '其中有超过 {most} 个文件的日志；最后出现的文件未读取：请减少一次跟踪的文件数'
  inputTooLong:
    en: 'longer than {most} bytes; only the first {offset} were read: write it to a file (it may rotate) and give that file'
    zh: '超过 {most} 字节的上限，仅暂存并读取了前 {offset} 字节：请写入（可轮转的）文件后指定该文件'
  layoutMissesFile:
    en: 'the layout matches no line of {file}, which was read as it is; matching stops at column {column} of: {text}'
    zh: '该格式与 {file} 中的任何一行都不符，各行按原样读取；匹配停在下面这一行的第 {column} 列：{text}'
  layoutMissesFiles:
    en: 'the layout matches no line of {file} and {others} more, which were read as they are; matching stops at column {column} of: {text}'
    zh: '该格式与 {file} 等 {all} 个文件中的任何一行都不符，各行按原样读取；匹配停在下面这一行的第 {column} 列：{text}'
  noSuchLine: {en: 'line {line} does not exist or is blank', zh: '没有第 {line} 行，或该行为空'}

# Why a state file is refused or was not written.
StateWords:
  unreadable: {en: '{path}: cannot be read: {reason}', zh: '{path}：无法读取：{reason}'}
  notAStateFile:
    en: '{path}: not a state file of nacoscope'
    zh: '{path}：不是 nacoscope 的状态文件'
  futureVersion:
    en: '{path}: written by a later nacoscope (format {version})'
    zh: '{path}：由更新版本的 nacoscope 写入（格式 {version}）'
  broken:
    en: '{path}: damaged (its checksum is wrong)'
    zh: '{path}：已损坏（校验和不符）'
  damaged:
    en: 'the state file has invalid content: {what}'
    zh: '状态文件内容异常：{what}'
  notWritten:
    en: '{path}: the state was not saved ({step}: {reason}); the previous state is unchanged'
    zh: '{path}：状态未保存（{step}：{reason}）；之前保存的状态未受影响'

# What is wrong in the file of --layout.
LayoutWords:
  empty: {en: 'there is no layout in it', zh: '文件中没有任何布局'}
  path:
    en: '''{text}'' is a path; write only the file name, such as ''naming-*.log'''
    zh: '''{text}'' 是路径；请只写文件名，例如 ''naming-*.log'''
  nameTooLong: {en: 'the name is too long', zh: '名称太长'}
  twoKinds:
    en: '''pattern'' and ''access'' are two kinds of pattern; give one of them'
    zh: '''pattern'' 与 ''access'' 是两种模式，只能写其中一种'
  atByte: {en: '{reason.en} (at byte {byte} of the pattern)', zh: '{reason.zh}（模式的第 {byte} 个字节）'}
  misspeltLevel:
    en: 'unknown conversion word ''%{word}''; write ''%level'' for the level'
    zh: '未知的转换符 ''%{word}''；级别请写作 ''%level'''
  noWord:
    en: 'no conversion word after ''%''; a percent sign itself is ''%%'' or ''\%'''
    zh: '''%'' 后面没有转换符；百分号本身写作 ''%%'' 或 ''\%'''
  unclosed: {en: '''{sign}'' is not closed', zh: '''{sign}'' 没有闭合'}
  property: {en: '''${{name}}'' is set elsewhere; write its value out', zh: '''${{name}}'' 是在别处设置的，请直接写出它的值'}
  dateLetter: {en: 'unknown letter ''{letter}'' in the date format', zh: '日期格式中有未知的字母 ''{letter}'''}
  noStamp: {en: 'no date in the pattern; add %d, or %t for an access log', zh: '模式中没有日期；请加上 %d，访问日志则加上 %t'}
  timeWithoutLevel: {en: 'neither a date nor a level: such a line looks like any other text', zh: '既没有日期，也没有级别：无法把这样的行与普通文本区分开'}
  missing: {en: '''{word}'' is missing', zh: '缺少 ''{word}'''}
  dateBehindMessage: {en: 'the date comes after the message', zh: '日期在消息之后'}
  levelBehindMessage: {en: 'the level comes after the message', zh: '级别在消息之后'}
  secondLine: {en: 'the message is not on the line of its date', zh: '消息与日期不在同一行'}
  noZone:
    en: 'the timestamps have no zone; set it with ''zone'', such as ''+08:00'''
    zh: '时间没有时区；请用 ''zone'' 写明，例如 ''+08:00'''
  tooLong: {en: 'the pattern is too long', zh: '模式太长'}
  unknownZone: {en: '''{name}'' is not a zone such as Asia/Shanghai or +08:00', zh: '''{name}'' 不是时区，例如 Asia/Shanghai 或 +08:00'}
  noDay: {en: 'the date has no year, month and day', zh: '日期中缺少年、月、日'}
  noYearOrMonth: {en: 'the date has no year or no month', zh: '日期中缺少年或月'}
  noTimeOfDay: {en: 'the date has no time of day', zh: '日期中缺少时间'}

# What a source is that is neither a file nor a directory.
extension FileStatus.Kind:
  fifo: {en: 'a named pipe', zh: '命名管道'}
  socket: {en: 'a socket', zh: '套接字'}
  device: {en: 'a device', zh: '设备'}
  other: {en: 'something else', zh: '其他类型'}
  regular: other
  directory: other
  link: {en: 'a link', zh: '链接'}
