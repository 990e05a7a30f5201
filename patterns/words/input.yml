# Messages about inputs: logs, state files, YAML files, layouts and pattern files.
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
  otherCompression: {en: '{format} is not supported; unpack it or pack it with gzip', zh: '不支持 {format} 格式；请先解压，或改用 gzip 压缩'}
  notFollowed: {en: 'saved as {name}, which is read only once it is complete: analyse it', zh: '格式为 {name}，无法跟踪读取：请用 analyze 分析'}
  otherEncoding:
    en: 'the encoding {name} is not supported; convert it: iconv -f {name} -t UTF-8'
    zh: '编码为 {name}，无法读取；请先转换：iconv -f {name} -t UTF-8'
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
  newestFirst:
    en: 'its newest record stands first, and it is longer than {megabytes} MB; export it with the oldest first'
    zh: '最新的记录在最前，且文件超过 {megabytes} MB；请按时间升序重新导出'
  selection:
    en: 'it holds only the lines that grep found, so a problem or its recovery may be missing; use the complete log files'
    zh: '其中只有 grep 找到的行，可能缺少故障或其恢复的记录；请提供日志文件本身'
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
    en: 'the layout matches no line of {file}; the lines were read as they are'
    zh: '该格式与 {file} 中的任何一行都不符；各行按原样读取'
  layoutMissesFiles:
    en: 'the layout matches no line of {file} and {others} more; the lines were read as they are'
    zh: '该格式与 {file} 等 {all} 个文件 中的任何一行都不符；各行按原样读取'
  noSuchLine: {en: 'line {line} does not exist or is blank', zh: '没有第 {line} 行，或该行为空'}

# Why a state file is refused or was not written.
StateWords:
  unreadable: {en: '{path}: cannot be read: {reason}', zh: '{path}：无法读取：{reason}'}
  notAStateFile:
    en: '{path}: not a state file of nacoscope; give --state another directory'
    zh: '{path}：不是 nacoscope 的状态文件；请为 --state 指定其他目录'
  futureVersion:
    en: '{path}: written by a later nacoscope (format {version}); use that one, or remove the file to read everything again'
    zh: '{path}：由更新版本的 nacoscope 写入（格式 {version}）；请使用该版本，或删除此文件以重新读取全部日志'
  broken:
    en: '{path}: damaged (its checksum is wrong); remove it to read everything again'
    zh: '{path}：已损坏（校验和不符）；请删除此文件以重新读取全部日志'
  damaged:
    en: 'the state file has invalid content: {what}; remove it to read everything again'
    zh: '状态文件内容异常：{what}；请删除此文件以重新读取全部日志'
  notWritten:
    en: '{path}: the state was not saved ({step}: {reason}); the previous state is unchanged'
    zh: '{path}：状态未保存（{step}：{reason}）；之前保存的状态未受影响'

# What is wrong in a YAML file.
YamlWords:
  unknown: {en: 'unknown {what.en} ''{name}''', zh: '未知的{what.zh} ''{name}'''}
  key: {en: 'key', zh: '键'}
  problem: {en: '{problem}', zh: '不是有效的 YAML（{problem}）'}
  missing: {en: 'the key ''{key}'' is missing', zh: '缺少键 ''{key}'''}
  explained: {en: '{wrong.en}: {says.en}', zh: '{wrong.zh}：{says.zh}'}
  fence: {en: 'the ``` of a chat or a page is no YAML; remove these lines', zh: '``` 是聊天或网页的代码块标记，不是 YAML；请删除这些行'}
  wideBlank: {en: 'this blank is a no-break or wide one; type an ordinary space', zh: '此处是不间断空格或全角空格；请改用普通空格'}
  wideColon: {en: 'this colon is a wide one; type '':'' and a space', zh: '此处是全角冒号；请改用 '':'' 加空格'}
  validKeys: {en: '{unknown.en}; valid keys: {allowed.en}', zh: '{unknown.zh}；可用的键：{allowed.zh}'}
  notAText: {en: '''{key}'' must be a text, found {found.en}', zh: '''{key}'' 应为文本，实际是{found.zh}'}
  notOneOf: {en: '''{key}'' must be one of {words.en}', zh: '''{key}'' 应为 {words.zh} 之一'}
  alias: {en: 'anchors and aliases are not supported; write the value out', zh: '不支持锚点和别名，请直接写出值'}
  tooDeep: {en: 'nested deeper than {limit} levels', zh: '嵌套超过 {limit} 层'}
  tooLarge: {en: 'larger than the limit of {limit}', zh: '超过上限 {limit}'}
  duplicateKey: {en: 'the key ''{key}'' is given twice', zh: '键 ''{key}'' 出现了两次'}
  keyNotText: {en: 'a key must be a text', zh: '键必须是文本'}
  empty: {en: 'the document is empty', zh: '文件内容为空'}
  secondDocument: {en: 'a file can have only one document; remove the second ''---''', zh: '一个文件只能有一个文档，请删除第二个 ''---'''}
  memory: {en: 'out of memory', zh: '内存不足'}
  text: {en: 'a text', zh: '文本'}
  list: {en: 'a list', zh: '列表'}
  mapping: {en: 'a mapping', zh: '映射（键: 值）'}
  nothing: {en: 'nothing', zh: '空值'}
  unexpected: {en: 'expected {wanted.en}, found {found.en}', zh: '应为{wanted.zh}，实际是{found.zh}'}
  noName: {en: 'expected a name, found an empty list', zh: '应为名称，实际是空列表'}
  noTruth: {en: 'expected true or false, found ''{word}''', zh: '应为true 或 false，实际是''{word}'''}

# What libyaml says of the mistakes that people make, found by the English text.
# Source: libyaml's scanner.c, parser.c and reader.c (0.2).
YamlProblems:
  colonInValue: {en: 'mapping values are not allowed in this context', zh: '此处不能有 '': ''；含冒号的值请加引号'}
  noKey: {en: 'did not find expected key', zh: '此处应为键；请检查缩进和引号'}
  noDash: {en: 'did not find expected ''-'' indicator', zh: '此处应为 ''-''；请检查缩进'}
  misplacedDash: {en: 'block sequence entries are not allowed in this context', zh: '此处不能有 ''- ''；请检查缩进'}
  noColon: {en: 'could not find expected '':''', zh: '键的后面缺少 '':'''}
  openList: {en: 'did not find expected '','' or '']''', zh: '缺少 '','' 或 '']'''}
  openMapping: {en: 'did not find expected '','' or ''}''', zh: '缺少 '','' 或 ''}'''}
  openQuote: {en: 'found unexpected end of stream', zh: '直到文件末尾都没有结束的引号'}
  badStart: {en: 'found character that cannot start any token', zh: '值不能以这个字符开头；请加引号，缩进只用空格'}
  tab: {en: 'found a tab character that violates indentation', zh: '缩进只能用空格，不能用制表符'}
  tabForSpace: {en: 'found a tab character where an indentation space is expected', zh: '缩进只能用空格，不能用制表符'}
  badEscape: {en: 'found unknown escape character', zh: '双引号中的转义无效；含反斜杠的值请用单引号'}
  controlCharacter: {en: 'control characters are not allowed', zh: '不能有控制字符'}
  badLeadingByte: {en: 'invalid leading UTF-8 octet', zh: '不是 UTF-8 文本'}
  badTrailingByte: {en: 'invalid trailing UTF-8 octet', zh: '不是 UTF-8 文本'}
  cutSequence: {en: 'incomplete UTF-8 octet sequence', zh: '不是 UTF-8 文本'}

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
  unknownWord: {en: 'unknown conversion word ''%{word}''', zh: '未知的转换符 ''%{word}'''}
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

# What is wrong in a pattern file.
PatternWords:
  severity: {en: 'severity', zh: '严重程度'}
  condition: {en: 'condition', zh: '条件'}
  topic: {en: 'topic', zh: '主题'}
  risk: {en: 'risk', zh: '风险'}
  usedID:
    en: 'the id ''{id}'' is already used at {place}; choose another, or add ''override: true'''
    zh: 'id ''{id}'' 已在 {place} 使用；请换一个，或加上 ''override: true'''
  notAnID:
    en: '''{id}'' is not an id; write letters, digits, ''.'' and ''-'', such as ''raft.leader-changed'''
    zh: '''{id}'' 不能作为 id；只能用字母、数字、''.'' 和 ''-''，例如 ''raft.leader-changed'''
  level: {en: 'level', zh: '日志级别'}
  event: {en: 'event', zh: '事件'}
  noSample: {en: 'there is no sample; add at least one line that it matches', zh: '没有样例；请至少加上一行它能匹配的日志'}
  misplacedTrouble:
    en: '''trouble'' is for ''reason'', and for ''match'' without ''harmless'''
    zh: '''trouble'' 只能与 ''match'' 或 ''reason'' 一起使用，且与 ''match'' 一起时不能有 ''harmless'''
  misplacedRequest:
    en: '''request'' is only for ''log: access'', without ''match'''
    zh: '''request'' 只用于 ''log: access''，且不能有 ''match'''
  notARequest:
    en: '''{text}'' is not a request; write a method and a path, such as ''PUT /v1/ns/instance/beat'''
    zh: '''{text}'' 不是请求；请写方法和路径，例如 ''PUT /v1/ns/instance/beat'''
  misplacedReason:
    en: 'a ''reason'' has neither ''match'' nor ''log'' nor ''event'''
    zh: '有 ''reason'' 时不能有 ''match''、''log'' 或 ''event'''
  misplacedBefore:
    en: '''before'' is only for a ''reason'''
    zh: '''before'' 只能与 ''reason'' 一起使用'
  unknownBefore:
    en: '''before'' names ''{id}'', but no reason has that id'
    zh: '''before'' 中的 ''{id}'' 不是任何 ''reason'' 的 id'
  unknownFollows:
    en: '''follows'' names ''{id}'', but no pattern has that id'
    zh: '''follows'' 中的 ''{id}'' 不是任何模式的 id'
  beforeCycle:
    en: '''before'' forms a cycle: {ids}; remove one of these entries'
    zh: '''before'' 形成了循环：{ids}；请删去其中一项'
  unusedOverride:
    en: '''override'' replaces nothing: no earlier pattern has this id, so this one is added; see ''patterns list'''
    zh: '''override'' 没有替换任何模式：此前没有这个 id，因此作为新模式加入；见 ''patterns list'''
  lostSample:
    en: 'the reason ''{other}'' wins on this sample; add ''before: [{other}]'', or make that reason stricter'
    zh: '这个样例被 ''{other}'' 抢先匹配；请加上 ''before: [{other}]''，或把它写得更严格'
  yieldedSample:
    en: 'the reason ''{other}'' wins on this sample, and ''before'' cannot help a reason with ''wraps'' or ''severity: info''; choose another sample'
    zh: '这个样例最终匹配 ''{other}''，而 ''before'' 对带有 ''wraps'' 或 ''severity: info'' 的模式无效；请换一个样例'
  skippedSample:
    en: 'the search for reasons skips this sample; use a single line that is neither a stack frame nor a shell trace'
    zh: '查找原因时会跳过这个样例；请使用单独的一行，且不能是堆栈帧或 shell 跟踪输出'
  matchOfAccess: {en: 'access logs are matched by ''request'', not by ''match''', zh: '访问日志用 ''request'' 匹配，不用 ''match'''}
  constant: {en: 'constant', zh: '常量'}
  notANumber: {en: '''{text}'' is not a whole number', zh: '''{text}'' 不是整数'}
  field: {en: 'field', zh: '字段'}
  logKind: {en: 'log kind', zh: '日志种类'}
  unanchored: {en: 'a pattern has to begin with ''^'', outside of any alternative', zh: '模式必须以 ''^'' 开头，且 ''^'' 不能在任何分支之内'}
  refused: {en: 'refused: {reason.en}', zh: '不接受：{reason.zh}'}
  unpaired: {en: 'a bracket is not paired at byte {byte} of the pattern', zh: '模式的第 {byte} 个字节处括号不配对'}
  verb: {en: '''(*…)'' options and verbs are not allowed', zh: '不允许使用 ''(*…)'''}
  callout: {en: 'callouts ''(?C…)'' are not allowed', zh: '不允许使用 ''(?C…)'''}
  branchReset: {en: '''(?|…)'' is not allowed; give each group a name of its own', zh: '不允许使用 ''(?|…)''；请给每个分组取不同的名称'}
  singleByte: {en: '''\C'' is not allowed; use ''.''', zh: '不允许使用 ''\C''，请用 ''.'''}
  notRefused: {en: 'the pattern matches this line, but it must not', zh: '这一行不应匹配，模式却匹配了它'}
  uncovered:
    en: 'no sample needs ''{part}'' of the pattern; add one that does, or take it out'
    zh: '没有样例用到模式中的 ''{part}''；请加上这样的样例，或删去这一部分'
  noLiteral:
    en: 'the pattern has no fixed text of three bytes or more; write more of the text that is always there'
    zh: '没有任何三个字节以上的固定文本出现在每次匹配中；请多写一些总会出现的文本'
  tooManySteps:
    en: 'a line that begins with ''{line}'' takes too many steps; make runs stop at a byte, such as [^,]*+'
    zh: '以 ''{line}'' 开头的行需要太多匹配步骤；请让重复部分止于某个字符，例如 [^,]*+'
  groupsMisread: {en: 'refused: its groups are numbered in a way that is not understood', zh: '不接受：无法理解分组的编号方式'}
  notCompiled: {en: '{reason.en} at byte {byte} of the pattern', zh: '{reason.zh}（模式的第 {byte} 个字节）'}
  unmatched: {en: 'this sample is not matched by its own pattern', zh: '这个样例与它自己的模式不匹配'}
  ambiguous:
    en: 'this sample is also matched by ''{other}'' in {log}; make one of them stricter'
    zh: '在 {log} 中，这个样例也与 ''{other}'' 匹配；请把其中一个写得更严格'
  otherField:
    en: 'field ''{name}'' of this sample is ''{captured}'', not ''{said}'''
    zh: '这个样例的字段 ''{name}'' 是 ''{captured}''，不是 ''{said}'''
  fieldNotCaptured:
    en: 'field ''{name}'' is not captured from this sample, which says ''{said}'''
    zh: '从这个样例中取不到字段 ''{name}''，而它写明是 ''{said}'''
  fieldNotNamed:
    en: 'field ''{name}'' is captured as ''{captured}'' and missing under ''fields'''
    zh: '取到了字段 ''{name}''，值为 ''{captured}''，但 ''fields'' 中没有写'
  problem: {en: '{message}', zh: '正则表达式有误（{message}）'}

# What PCRE2 says of the mistakes that people make, found by the English text.
# Source: pcre2_error.c (10.42).
PcreProblems:
  backslashAtEnd: {en: '\ at end of pattern', zh: '''\'' 在末尾'}
  badEscape: {en: 'unrecognized character follows \', zh: '''\'' 后面的字符无效'}
  countsReversed: {en: 'numbers out of order in {} quantifier', zh: '{} 中的数字顺序颠倒'}
  countTooBig: {en: 'number too big in {} quantifier', zh: '{} 中的数字太大'}
  openClass: {en: 'missing terminating ] for character class', zh: '字符集缺少 '']'''}
  badEscapeInClass: {en: 'escape sequence is invalid in character class', zh: '字符集中的转义无效'}
  rangeReversed: {en: 'range out of order in character class', zh: '字符集中的范围顺序颠倒'}
  nothingToRepeat: {en: 'quantifier does not follow a repeatable item', zh: '重复符号前面没有可重复的内容'}
  badGroupKind: {en: 'unrecognized character after (? or (?-', zh: '''(?'' 后面的字符无效'}
  badGroupStart: {en: 'unrecognized character after (?<', zh: '''(?<'' 后面的字符无效'}
  openGroup: {en: 'missing closing parenthesis', zh: '缺少 '')'''}
  unopenedGroup: {en: 'unmatched closing parenthesis', zh: '多了一个 '')'''}
  noSuchGroup: {en: 'reference to non-existent subpattern', zh: '引用了不存在的分组'}
  lookbehindLength: {en: 'lookbehind assertion is not fixed length', zh: '后行断言的长度不固定'}
  sameName: {en: 'two named subpatterns have the same name (PCRE2_DUPNAMES not set)', zh: '两个分组的名称相同'}
  digitInName: {en: 'subpattern name must start with a non-digit', zh: '分组名称不能以数字开头'}
  noName: {en: 'subpattern name expected', zh: '缺少分组名称'}
  openName: {en: 'syntax error in subpattern name (missing terminator?)', zh: '分组名称有误，可能缺少 ''>'''}

# What a source is that is neither a file nor a directory.
extension FileStatus.Kind:
  fifo: {en: 'a named pipe', zh: '命名管道'}
  socket: {en: 'a socket', zh: '套接字'}
  device: {en: 'a device', zh: '设备'}
  other: {en: 'something else', zh: '其他类型'}
  regular: other
  directory: other
  link: {en: 'a link', zh: '链接'}

# What is said of a logged error, around the words of its pattern.
ErrorWords:
  title: {en: '{node} logged an error: {text}', zh: '{node} 记录了错误：{text}'}
  pasted: {en: 'An error was logged: {text}', zh: '日志中有错误：{text}'}
  unknown: {en: 'No pattern knows this error, so the advice is general.', zh: '没有匹配该错误的规则，以上为通用建议。'}
  unexplained:
    en: 'Kind of line: {says.en}. Nothing else in the logs explains it.'
    zh: '该行类别：{says.zh}。读取到的其他内容都不能解释它。'
  usualCause: {en: 'Usual cause: {cause.en}', zh: '常见原因：{cause.zh}'}
  innermost: {en: 'The innermost exception is {exception}.', zh: '最内层的异常是 {exception}。'}
  repeated: {en: 'It was logged {count} times.', zh: '共记录 {count} 次。'}
  fixed: {en: 'It is fixed in Nacos {version}.', zh: 'Nacos {version} 已修复。'}
  failedIn: {en: 'It failed in {place}.', zh: '失败于 {place}。'}
  insideNacos:
    en: 'Unless the message names a setting or value of yours, suspect a bug in this version: upgrade, and search github.com/alibaba/nacos/issues for that method. Plugins have to be built for the same version.'
    zh: '若报错与你的配置或传入的值无关，可能是该版本的缺陷：请升级，并在 github.com/alibaba/nacos/issues 搜索该方法名。插件须与该版本匹配。'
  otherPorts:
    en: 'Those are the default ports, but your line has {port}: count from your main port (raft -1000, clients +1000, servers +1001).'
    zh: '以上为默认端口，而日志中的端口是 {port}：请按你的主端口推算（raft 为 -1000，客户端 +1000，服务端之间 +1001）。'
  unwitnessed:
    en: 'The raft log of the last start was not read, so this may be over: see whether logs/alipay-jraft.log still has such lines. If so:'
    zh: '未读到最后一次启动后的 raft 日志，问题可能已经消失：请查看 logs/alipay-jraft.log 中是否仍有此类日志。若有：'
  itself: {en: '{says.en}, which is this standalone server itself', zh: '{says.zh}（即这台单机服务端自己）'}
  flappingTitle: {en: 'the application''s list of {name} keeps becoming empty', zh: '应用中 {name} 的实例列表反复变空'}
  flappingCause:
    en: 'Nacos removes the last instance, which then registers again: the provider restarts, or is too busy to keep its heartbeats or connection. Calls fail while the list is empty.'
    zh: 'Nacos 移除了最后一个实例，随后它又重新注册：提供者在反复重启，或因过载而无法维持心跳或连接。列表为空期间调用会失败。'
  flappingRemedy:
    en: 'Check the provider for restarts, CPU load and GC pauses at these times, and run a second instance. The logs of the Nacos servers show why it was removed.'
    zh: '检查提供者在这些时刻是否重启、CPU 过载或 GC 停顿，并再部署一个实例。Nacos 服务端日志可说明它被移除的原因。'
  outsiderTitle: {en: '{node} got requests from {peer}, which is not a member of its cluster', zh: '{node} 收到 {peer} 的请求，该地址不是其集群成员'}
  outsiderCause: {en: 'A client has no server identity. The node logs that, and then checks the login as usual.', zh: '客户端没有服务端身份。节点记录这一点后，照常校验其登录信息。'}
  outsiderRemedy:
    en: 'Nothing to do if {peer} is one of your clients; do not give it the server identity. If you do not know the address, find out who uses it.'
    zh: '若 {peer} 是你的客户端则无需处理，不要把服务端身份交给它。若不认识该地址，请查明其使用者。'
  missesItself:
    en: 'It calls itself at the address that it had when it started, and meanwhile its clients miss changes of configurations. If the machine has another address now, restart Nacos, and set a fixed one with nacos.inetutils.ip-address. Otherwise look for a proxy, a firewall or a VPN on this machine.'
    zh: '它按启动时的地址访问自己，失败期间客户端收不到配置变更。若机器地址已变，请重启 Nacos，并用 nacos.inetutils.ip-address 固定地址；否则请检查本机的代理、防火墙或 VPN。'
  leadsItself:
    en: 'A standalone server is its own leader, at the address that its raft data names. If the machine or container has another address now, give it the old one back (nacos.inetutils.ip-address). Otherwise see that it reaches its own port 7848.'
    zh: '单机服务端以其 Raft 数据中记录的地址担任自己的 Leader。若机器或容器的地址已变，请恢复原地址（nacos.inetutils.ip-address）。否则请确认它能访问自己的 7848 端口。'
  addressGone: {en: 'If the old address is gone', zh: '若无法恢复原地址'}
  notStarted:
    en: 'The program did not start: {exception}'
    zh: '程序启动失败：{exception}'
  dayUnknown:
    en: 'Its last line has no date, so this may be over: see when its file was last written. If not:'
    zh: '该行没有日期，问题可能已经消失：请查看其文件的最后修改时间。否则：'
  untried:
    en: 'No line shows whether it was mended. If it still fails:'
    zh: '日志没有显示它是否已经修复。若仍然失败：'
  momentary:
    en: 'It was logged for less than a minute, so the connection may be back. If not:'
    zh: '该错误出现不足一分钟，连接可能已经恢复。否则：'
  endedStart:
    en: 'That is the innermost exception; the "at" lines below it show whose code threw it. If a value is missing or null, check that its setting is there, and that the configuration came from Nacos.'
    zh: '这是最内层的异常，其下的 at 行指出了抛出它的代码。若某个值缺失或为 null，请确认相应配置项存在，且已从 Nacos 读到配置。'
  ownWork:
    en: 'This looks like a matter of the application itself: check its code there, and the request or data that it got.'
    zh: '这应是应用自身的问题：请检查相应代码，以及它收到的请求或数据。'
  endedEarlier:
    en: 'The logs of {node} end more than a day before the others, so this may be over. If not:'
    zh: '{node} 的日志比其他日志早结束一天以上，问题可能已经消失。否则：'
  beforeServers:
    en: '{node} last logged this more than an hour before the logs of the nodes end, so it may be over. If not:'
    zh: '{node} 最后一次记录该错误比节点日志结束早一小时以上，问题可能已经消失。否则：'
  mayBeOlder:
    en: 'The line has no date, and the last start in the logs worked. If {node} still starts, there is nothing to do. If not:'
    zh: '该行没有日期，而日志中的最后一次启动是成功的。若 {node} 现在仍能启动，则无需处理。否则：'
  # In Kubernetes a pod gets its name only when it is ready.
  ownAddress:
    en: 'That is its own address: check that {node} still has it, can resolve its own name and reaches that port. If the machine got a new address, restart {node} and set nacos.inetutils.ip-address. In Kubernetes set publishNotReadyAddresses: true on the headless service.'
    zh: '这是它自己的地址：请确认 {node} 仍使用该地址、能解析自身主机名并可访问该端口。若机器地址已变，请重启 {node} 并设置 nacos.inetutils.ip-address。在 Kubernetes 中为 headless service 设置 publishNotReadyAddresses: true。'

# The `last-resort` of a pattern, by its risk. The warning precedes the action, because alerts cut long advice off.
RiskWords:
  data:
    en: 'Last resort, which loses data (back it up first): {step.en}'
    zh: '最后的办法（会丢失数据，请先备份）：{step.zh}'
  security:
    en: 'Last resort, which weakens security: {step.en}'
    zh: '最后的办法（会降低安全性）：{step.zh}'
  derby:
    en: '{condition.en}, reset the embedded database. The node loses all configurations, namespaces and users that no other node has, so export what you can. Then stop it, move data/derby-data away (keep it) and start it.'
    zh: '{condition.zh}，可重置内置数据库。其他节点上没有的配置、命名空间和用户会全部丢失，请尽量先导出。然后停止节点，移走 data/derby-data（请保留）后启动。'
  raftLoss:
    en: 'loses persistent instances and weights, and offline instances come back online'
    zh: '会丢失持久化实例和权重，已下线的实例会重新上线'
  raftReset:
    en: 'Stop Nacos, move data/protocol/raft away and start it.'
    zh: '停止 Nacos，移走 data/protocol/raft 后再启动。'
  raftNode:
    en: '{condition.en}, reset raft on that node. It gets its data back only from a healthy majority of other nodes; without one it {loss.en}. Never reset most nodes of a cluster: an embedded database loses its configurations. {reset.en}'
    zh: '{condition.zh}，可重置该节点的 raft。只有多数其他节点正常时才能取回数据，否则{loss.zh}。切勿重置集群的多数节点：内置数据库会丢失配置。{reset.zh}'
  raftAll:
    en: '{condition.en}, reset raft on all nodes at once. That {loss.en}; a cluster with the embedded database also loses its configurations, so export them first. {reset.en}'
    zh: '{condition.zh}，可同时重置所有节点的 raft。这{loss.zh}；使用内置数据库的集群还会丢失配置，请先导出。{reset.zh}'
  raftStandalone:
    en: '{condition.en}, a single server can reset raft. It {loss.en}. {reset.en}'
    zh: '{condition.zh}，单机可重置 raft。这{loss.zh}。{reset.zh}'

# What to do about an error that no pattern explains, by the family that its words put it in.
extension ErrorHeuristics.Family:
  database:
    en: 'It sounds like an error of the database or its driver. Check that the tables match the schema of the installed version. If Nacos runs on another database than MySQL, it needs the datasource plugin for exactly this version in plugins/, and spring.sql.init.platform set to its name.'
    zh: '可能是数据库或其驱动的错误。请核对表结构与所装版本的建表脚本是否一致。若 Nacos 使用的不是 MySQL，需在 plugins/ 中放入与该版本完全对应的数据源插件，并把 spring.sql.init.platform 设为其名称。'
  libraries:
    en: 'A library is missing, or two of them do not fit together. List their versions (mvn dependency:tree, pip check, go mod graph, npm ls), and move the Nacos client and the framework around it to releases that were made for each other, or to the newest ones.'
    zh: '缺少某个依赖，或依赖之间版本不匹配。请列出依赖版本（mvn dependency:tree、pip check、go mod graph、npm ls），把 Nacos 客户端及其所在框架调整为相互配套的版本，或都升级到最新版。'
  tls:
    en: 'The encrypted connection could not be set up. Check that both ends use TLS on this port, or neither, and that the caller trusts the certificate: openssl s_client -connect HOST:PORT.'
    zh: '加密连接未能建立。请确认两端在该端口上同时启用或同时关闭 TLS，且调用方信任该证书：openssl s_client -connect HOST:PORT。'
  files:
    en: 'A file could not be used. Check that it exists, that the user of the process may read and write it and its directory, and that the disk is not full. In a container check the mounted volumes and the security settings (user, read-only file system, SELinux).'
    zh: '无法使用某个文件。请确认文件存在、进程所属用户对它及其目录有读写权限、磁盘未满。容器中还需检查挂载卷和安全设置（运行用户、只读文件系统、SELinux）。'
  login:
    en: 'It sounds like a refused login or permission. Check that the caller really sends the username and password, that they work in the console, and that the role of this user may use the namespace.'
    zh: '可能是登录或权限校验被拒绝。请确认调用方确实带上了用户名和密码、该账号能登录控制台，且其角色拥有该命名空间的权限。'
  slow:
    en: 'It sounds as if the other end did not answer in time. Test its port from this host: nc -vz HOST PORT (Nacos needs 8848 and 9848). If it answers, check CPU and garbage collection at both ends, and any proxy between them.'
    zh: '可能是对端未及时响应。请在本机测试其端口：nc -vz HOST PORT（Nacos 需要 8848 和 9848）。若能连通，检查两端的 CPU 和 GC，以及中间的代理。'
  network:
    en: 'It sounds like a connection that could not be made, or broke. Check which address was called (Nacos, or an instance that it lists), and test it from this host: nc -vz HOST PORT. If it answers, read the log of the other end at that time, and check that both ends and any proxy use the same protocol.'
    zh: '可能是连接无法建立或已中断。请确认调用的是哪个地址（Nacos，或其列表中的实例），并在本机测试：nc -vz HOST PORT。若能连通，查看对端同一时间的日志，并确认两端及代理使用相同的协议。'
  format:
    en: 'It sounds like data in an unexpected format. If it is a configuration, check its syntax, type and encoding. If it is an answer, look at it with curl: a proxy may have sent an error page, or client and server differ too much in version.'
    zh: '可能是数据格式与预期不符。若是配置，请检查其语法、类型和编码；若是响应，请用 curl 查看实际内容：可能是代理返回了错误页，或客户端与服务端版本差异过大。'
  bug:
    en: 'The code met a value that it did not expect. The stack trace shows whose code it is. If it is a library, that is often a bug: upgrade it. If it is yours, check what it passes and gets back; a configuration or an instance list may be empty.'
    zh: '代码遇到了意料之外的值，从堆栈可以看出是谁的代码。若是依赖库，多半是缺陷，请升级；若是你自己的代码，请检查传入和返回的值，配置内容或实例列表可能为空。'
  beans:
    en: 'Spring could not create a part of the program. The last "Caused by" says why. Check that the configuration from Nacos was loaded, and that the versions of Spring Boot, Spring Cloud and the Nacos starter belong together.'
    zh: 'Spring 无法创建某个 Bean，原因见最后一个 Caused by。请确认 Nacos 中的配置已加载，且 Spring Boot、Spring Cloud 与 Nacos starter 的版本相互配套。'
  absent:
    en: 'It sounds as if something that was asked for is not there. Check the spelling of the name in the message. For a service or a configuration compare namespace (its id) and group with the console; for a path check that this version of the server has it.'
    zh: '可能是请求的对象不存在。请检查报错中名称的拼写。若是服务或配置，与控制台核对命名空间（ID）和分组；若是接口路径，确认该版本的服务端提供该接口。'
  value:
    en: 'If the message names a value or a rule, find that value in your settings or in the request and make it fit. If not, look for the first error before it, at both ends.'
    zh: '若报错指出了某个值或规则，请在配置或请求中找到该值并按要求修改。否则请在两端的日志中查找它之前的第一条错误。'
  other:
    en: 'If an exception follows it, read that. Look for the first error before it in the same log: later ones often follow from that. If it is about a request, read the log of the other end at that time, too.'
    zh: '若其后有异常，请先查看。再在同一日志中查找它之前的第一条错误，后面的错误往往由其引起。若与某个请求有关，再查看对端同一时间的日志。'
