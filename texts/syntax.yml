# Errors in YAML files and regular expressions.
#
# `{name}` is an argument; `{name.en}` and `{name.zh}` are the sides of one that is in both languages itself.

# What is wrong in a YAML file.
YamlWords:
  unknown: {en: 'unknown {what.en} ''{name}''', zh: '未知的{what.zh} ''{name}'''}
  key: {en: 'key', zh: '键'}
  problem: {en: '{problem}', zh: '不是有效的 YAML（{problem}）'}
  missing: {en: 'the key ''{key}'' is missing', zh: '缺少键 ''{key}'''}
  explained: {en: '{wrong.en}: {says.en}', zh: '{wrong.zh}：{says.zh}'}
  fence: {en: 'the ``` of a chat or a page is no YAML; remove these lines', zh: '``` 是聊天或网页的代码块标记，不是 YAML；请删除这些行'}
  tab: {en: 'a tab is not allowed here; use spaces', zh: '此处不能使用制表符；请改用空格'}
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

# An error of PCRE2 that has no translation.
PcreWords:
  problem: {en: '{message}', zh: '正则表达式有误（{message}）'}
