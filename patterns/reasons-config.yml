# reasons-config.yml: what a Nacos server refuses or cannot do with configurations and namespaces
patterns:
  - id: reasons-config.publish-failed
    says: {en: 'the console could not publish a configuration; this message does not say why', zh: '控制台发布配置失败，该提示没有说明原因'}
    reason: '^.*(?:发布失败(?:。|，|[,.]) ?请检查参数是否正确|Publish failed\. Make sure parameters are entered correctly|(?<!.)发布失败\W{0,8}$)'
    trouble:
      severity: notice
      title: {en: 'the console could not publish a configuration; this message does not say why', zh: '控制台发布配置失败，该提示没有说明原因'}
      cause: {en: 'After an upgrade most often a column is missing in the database (encrypted_data_key since 2.1, config_info_gray since 2.5). Otherwise the database does not answer or is read-only.', zh: '升级之后最常见的原因是数据库缺少列或表（2.1 起 encrypted_data_key，2.5 起 config_info_gray），其次是数据库无响应或只读。'}
      remedy: {en: 'Read the reason on the server: tail -n 100 logs/nacos.log logs/config-fatal.log. If it names a table or column, compare the tables with the schema of the installed version (MySQL: conf/mysql-schema.sql; Derby: conf/derby-schema.sql; other databases: the file of their plugin).', zh: '在服务端查看原因：tail -n 100 logs/nacos.log logs/config-fatal.log。若提到表或列，对照所装版本的建表脚本（MySQL：conf/mysql-schema.sql；Derby：conf/derby-schema.sql；其他数据库：其插件自带的脚本）检查表结构。'}
      unless: [thrown]
      wraps: true
    source: {class: 'Nacos console', versions: 'all'}
    samples:
      - line: '发布失败'
      - line: '发布失败，请检查参数是否正确'
      - line: '发布失败,请检查参数是否正确'
      - line: '发布失败。请检查参数是否正确。'
      - line: 'Publish failed. Make sure parameters are entered correctly.'
  - id: reasons-config.content-empty
    says: {en: 'a configuration without content was to be published', zh: '尝试发布内容为空的配置'}
    reason: '^.*(?:content is blank(?: :|;|$)|The content for publishing or deleting cannot be null|发布/删除内容不能为空)'
    trouble:
      severity: notice
      title: {en: 'somebody tried to publish a configuration without content', zh: '尝试发布内容为空的配置'}
      cause: {en: 'The field is empty, or a script sent it in a form that Nacos does not read.', zh: '内容为空，或脚本以 Nacos 无法识别的形式提交。'}
      remedy: {en: 'Write at least a comment (#). With curl: --data-urlencode content@FILE, and no Content-Type: application/json', zh: '至少写一行注释（#）。使用 curl 时写 --data-urlencode content@文件，且不要带 Content-Type: application/json'}
    source: {class: 'Nacos', versions: 'all'}
    samples:
      - line: '{"code":20002,"message":"parameter validate error","data":"content is blank : "}'
      - line: 'caused: content is blank;'
      - line: 'com.alibaba.nacos.api.exception.NacosException: content is blank'
      - line: 'java.lang.IllegalArgumentException: The content for publishing or deleting cannot be null!'
      - line: '发布/删除内容不能为空'
    refuses:
      - 'argument "content" is null'
  - id: reasons-config.json-absent
    says: {en: 'a program wanted to read JSON, but got no text at all', zh: '程序要解析 JSON，但没有拿到任何文本'}
    reason: '^.*argument \\{0,3}"(?:content|src)\\{0,3}" is null'
    trouble:
      severity: warning
      title: {en: 'a program wanted to read JSON, but got no text at all', zh: '程序要解析 JSON，但没有拿到任何文本'}
      cause: {en: '"content" is a name inside the JSON library Jackson, not a field of the request. Usually a request lacks a parameter that holds JSON, or a configuration that the program reads does not exist.', zh: 'content 是 JSON 库 Jackson 内部的参数名，不是请求中的字段。通常是请求缺少某个 JSON 参数，或程序读取的配置不存在。'}
      remedy: {en: 'If Nacos gave this answer, it is running: compare the parameters of the request with the API of its version. If the console sent the request, suspect a bug, and give console and servers the same, latest patch release. In an application check that the text which it parses exists.', zh: '若这是 Nacos 的响应，说明服务端在运行：请对照该版本的 API 检查请求参数。若请求由控制台发出，可能是缺陷，请把控制台和服务端升级到同一个最新补丁版本。若在应用中，请确认要解析的文本存在。'}
    source: {class: 'Jackson ObjectMapper', versions: 'all'}
    samples:
      - line: '{"code":20002,"message":"parameter validate error","data":"argument \"content\" is null"}'
      - line: 'java.lang.IllegalArgumentException: argument "src" is null'
  - id: reasons-config.detail-too-long
    says: {en: 'a detail of a configuration or namespace is too long', zh: '配置或命名空间的某项信息过长'}
    reason: '^.*too long (?<name>desc|use|effect|type|schema|tag|tenant|namespaceId), over \d{1,6}'
    trouble:
      severity: notice
      title: {en: 'the field "{name}" is too long', zh: '字段 {name} 过长'}
      cause: {en: 'Nacos allows 128 characters for a description or a namespace ID, 64 for a label and 32 for the type.', zh: '描述和命名空间 ID 最长 128 个字符，标签 64 个，类型 32 个。'}
      remedy: {en: 'Shorten it. Longer notes fit into the configuration itself, as comments.', zh: '缩短该字段。较长的说明可以写成配置内容中的注释。'}
      unless: [application]
    source: {class: 'Nacos', versions: 'all'}
    samples:
      - line: 'java.lang.IllegalArgumentException: too long tag, over 16'
        fields: {name: 'tag'}
      - line: 'too long desc, over 128'
        fields: {name: 'desc'}
      - line: 'too long use, over 32'
        fields: {name: 'use'}
      - line: 'too long effect, over 32'
        fields: {name: 'effect'}
      - line: 'too long type, over 32'
        fields: {name: 'type'}
      - line: 'too long schema, over 32768'
        fields: {name: 'schema'}
      - line: 'java.lang.IllegalArgumentException: too long tenant, over 128'
        fields: {name: 'tenant'}
      - line: '{"code":20002,"message":"parameter validate error","data":"too long namespaceId, over 128"}'
        fields: {name: 'namespaceId'}
  - id: reasons-config.too-many-tags
    says: {en: 'a configuration has too many labels', zh: '配置的标签过多'}
    reason: '^.*too much config_tags, over (?<name>\d{1,3})'
    trouble:
      severity: notice
      title: {en: 'a configuration can have at most {name} labels', zh: '一个配置最多 {name} 个标签'}
      cause: {en: 'The request has more labels than that.', zh: '提交的标签数量超过上限。'}
      remedy: {en: 'Take some out. To sort many configurations use groups, and names with a common beginning.', zh: '减少标签。配置较多时，可用分组和统一的名称前缀归类。'}
    source: {class: 'Nacos', versions: 'all'}
    samples:
      - line: '{"code":20002,"message":"parameter validate error","data":"too much config_tags, over 5"}'
        fields: {name: '5'}
  - id: reasons-config.tag-signs
    says: {en: 'a label has signs that Nacos does not allow', zh: '标签中含有 Nacos 不允许的字符'}
    reason: '^.*(?<!contained an )invalid tag\b(?! (?:name|number|format|value|\W?\d))'
    trouble:
      severity: notice
      title: {en: 'a label has characters that Nacos does not allow', zh: '标签中含有 Nacos 不允许的字符'}
      cause: {en: 'Labels take letters, digits and . : _ - only.', zh: '标签只能包含字母、数字和 . : _ -'}
      remedy: {en: 'Write it without spaces and Chinese characters.', zh: '去掉空格和中文。'}
      unless: [thrown]
    source: {class: 'Nacos', versions: 'all'}
    samples:
      - line: 'java.lang.IllegalArgumentException: invalid tag : 测试'
      - line: 'java.lang.IllegalArgumentException: invalid tag'
    refuses:
      - 'invalid tag name'
      - 'invalid tag format'
      - 'invalid tag value'
      - 'invalid tag 12'
      - 'asn1: invalid tag number'
      - 'Protocol message contained an invalid tag (zero).'
  - id: reasons-config.namespace-there
    says: {en: 'there is a namespace with this ID already', zh: '已存在该 ID 的命名空间'}
    reason: '^.*(?:the namespaceId is existed, namespaceId: ?(?<name>[\w-]{0,128})|namespace already exist|namespaceId \[[^\]]{1,128}\] already exist)'
    trouble:
      severity: notice
      title: {en: 'a namespace with this ID already exists', zh: '已存在该 ID 的命名空间'}
      cause: {en: 'The ID must be unique; the name does not have to be.', zh: '命名空间 ID 不能重复，名称可以相同。'}
      remedy: {en: 'Choose another ID, or leave the field empty: Nacos then makes one.', zh: '换一个 ID，或留空由 Nacos 自动生成。'}
    source: {class: 'Nacos', versions: 'all'}
    samples:
      - line: 'the namespaceId is existed, namespaceId: dev'
        fields: {name: 'dev'}
      - line: '{"code":22002,"message":"namespace already exist","data":null}'
      - line: 'caused: namespaceId [dev] already exist;'
  - id: reasons-config.namespace-signs
    says: {en: 'ID or name of a namespace has signs that Nacos does not allow', zh: '命名空间的 ID 或名称含有不允许的字符'}
    reason: '^.*(?:namespaceId \[[^\]]{1,200}\] mismatch the pattern|namespaceName \[[^\]]{1,200}\] contains illegal char)'
    trouble:
      severity: notice
      title: {en: 'ID or name of a namespace has characters that Nacos does not allow', zh: '命名空间的 ID 或名称含有不允许的字符'}
      cause: {en: 'An ID takes letters, digits, _ and - only. A name must not have @ # $ % ^ & *.', zh: 'ID 只能包含字母、数字、_ 和 -；名称不能包含 @ # $ % ^ & *。'}
      remedy: {en: 'Write it without them, e.g. dev-team.', zh: '去掉这些字符，例如 dev-team。'}
    source: {class: 'Nacos', versions: 'all'}
    samples:
      - line: '{"code":22000,"message":"illegal namespace","data":"namespaceId [dev!] mismatch the pattern"}'
      - line: 'namespaceName [a#b] contains illegal char'
  - id: reasons-config.configuration-there
    says: {en: 'there is a configuration of this name already', zh: '已存在同名配置'}
    reason: '^.*(?:config already exist, dataId: ?(?<name>[\w.:-]{1,256})|DuplicateKeyException: config already exists|配置已存在，请输入新的|Configuration already exists\. Enter a new)'
    trouble:
      severity: notice
      title: {en: 'a configuration with this name already exists', zh: '已存在同名配置'}
      cause: {en: 'The request was to create a configuration, not to change one, so Nacos does not overwrite it.', zh: '当前操作是新建而不是修改，Nacos 不会覆盖已有配置。'}
      remedy: {en: 'Open the one that is there and edit it, or choose another Data ID or group. For an import choose "overwrite".', zh: '打开已有配置进行编辑，或换一个 Data ID 或分组。导入时选择“覆盖”。'}
    source: {class: 'Nacos', versions: 'all'}
    samples:
      - line: 'config already exist, dataId: app.yaml, group: DEFAULT_GROUP, namespaceId: public'
        fields: {name: 'app.yaml'}
      - line: 'java.lang.Throwable: DuplicateKeyException: config already exists, should be overridden'
      - line: '配置已存在，请输入新的Data ID和Group名称。'
      - line: 'Configuration already exists. Enter a new Data ID and Group name.'
  - id: reasons-config.gray-needs-publish
    says: {en: 'a gray (beta) release needs a published configuration first', zh: '灰度发布前需要先正式发布配置'}
    reason: '^.*Config not exist, please publish Config first'
    trouble:
      severity: notice
      title: {en: 'a gray (beta) release needs a published configuration first', zh: '灰度发布前需要先正式发布配置'}
      cause: {en: 'The configuration does not exist yet, so there is nothing to release in part.', zh: '该配置尚不存在，无法进行灰度。'}
      remedy: {en: 'Publish it without Beta first, then edit it with the Beta addresses.', zh: '先不勾选 Beta 正式发布，再编辑并填写灰度 IP。'}
    source: {class: 'Nacos', versions: '>=3.0.0'}
    samples:
      - line: '{"code":20004,"message":"resource not found","data":"Config not exist, please publish Config first."}'
  - id: reasons-config.gray-none
    says: {en: 'this configuration has no gray (beta) release', zh: '该配置没有灰度版本'}
    reason: '^.*Config is not in beta'
    trouble:
      severity: notice
      title: {en: 'this configuration has no gray (beta) release', zh: '该配置没有灰度版本'}
      cause: {en: 'It was ended or published in the meantime.', zh: '灰度可能已停止或已正式发布。'}
      remedy: {en: 'Load the page again.', zh: '刷新页面。'}
    source: {class: 'Nacos', versions: '>=3.0.0'}
    samples:
      - line: '{"code":20004,"message":"resource not found","data":"Config is not in beta."}'
  - id: reasons-config.gray-rule
    says: {en: 'the server does not understand a rule for gray releases', zh: '服务端无法识别某条灰度规则'}
    reason: '^.*(?:config gray rule (?:format|version) invalid|config gray name not recognized|raw gray rule is invalid|construct gray rule failed with type\[)'
    trouble:
      severity: warning
      title: {en: 'the server does not understand a rule for gray releases', zh: '服务端无法识别某条灰度规则'}
      cause: {en: 'The rule was written by a newer version or by hand into config_info_gray. During an upgrade the old nodes report this for rules that the new nodes wrote.', zh: '规则由更新的版本写入，或被手工写入 config_info_gray。升级过程中旧节点也会对新节点的规则报此错误。'}
      remedy: {en: 'Finish the upgrade of all nodes. If this continues, end the gray release in the console and start it again.', zh: '完成所有节点的升级。若仍报错，在控制台停止灰度后重新发布。'}
    source: {class: 'Nacos', versions: '>=2.5.0'}
    samples:
      - line: '{"code":20011,"message":"config gray rule format invalid","data":null}'
      - line: '{"code":20012,"message":"config gray rule version invalid","data":null}'
      - line: '{"code":20013,"message":"config gray name not recognized","data":null}'
      - line: 'java.lang.RuntimeException: raw gray rule is invalid'
      - line: 'java.lang.RuntimeException: construct gray rule failed with type[beta], version[1.0.0].'
  - id: reasons-config.being-changed
    says: {en: 'the configuration was read while the server was changing it', zh: '读取配置时服务端正在修改它'}
    reason: '^.*requested file is being modified'
    trouble:
      severity: notice
      title: {en: 'the configuration was read while the server was changing it', zh: '读取配置时服务端正在修改它'}
      cause: {en: 'A change takes a moment. The error repeats only if a configuration is published without pause, or the disk of the server is slow.', zh: '只持续片刻。若反复出现，说明该配置在不停发布，或服务端磁盘过慢。'}
      remedy: {en: 'Try again. If this continues, check "iostat -x 1" on the server and check who publishes (history of the configuration).', zh: '重试即可。若持续出现，在服务端查看 iostat -x 1，并在历史版本中查看是谁在频繁发布。'}
    source: {class: 'Nacos', versions: 'all'}
    samples:
      - line: '{"code":20005,"message":"resource conflict","data":"requested file is being modified, please try later."}'
      - line: 'caused: requested file is being modified;'
  - id: reasons-config.search-busy
    says: {en: 'too many searches for configurations run at once', zh: '同时进行的配置查询过多'}
    reason: '^.*server limit match\.'
    trouble:
      severity: warning
      title: {en: 'too many searches for configurations run at once', zh: '同时进行的配置查询过多'}
      cause: {en: 'Nacos lets only some searches with * or by content run at once, because they read the whole table.', zh: '带 * 或按内容的查询需要扫描全表，Nacos 限制其并发数量。'}
      remedy: {en: 'Search by the whole Data ID. A program should not list configurations in a loop. nacos.config.search.max_thread and nacos.config.search.wait_timeout raise the limits.', zh: '使用完整 Data ID 查询，程序不要循环拉取列表。可通过 nacos.config.search.max_thread 和 nacos.config.search.wait_timeout 调高限制。'}
    source: {class: 'Nacos', versions: 'all'}
    samples:
      - line: 'com.alibaba.nacos.api.exception.runtime.NacosRuntimeException: errCode: 503, errMsg: server limit match. '
  - id: reasons-config.quota
    says: {en: 'Nacos refuses a configuration because of its size or number', zh: 'Nacos 因大小或数量限制拒绝该配置'}
    reason: '^.*Configuration (?:content size )?limit exceeded \[group=(?<name>[^,\]]{0,128})'
    trouble:
      severity: warning
      title: {en: 'Nacos refuses a configuration in the group {name}: it is too large or there are too many', zh: 'Nacos 拒绝分组 {name} 中的配置：内容过大或数量过多'}
      cause: {en: 'The quota of the group or namespace is used up (200 configurations, 100 KB each, if nobody changed it).', zh: '分组或命名空间的配额已用完（默认 200 个配置，每个 100 KB）。'}
      remedy: {en: 'Delete what nobody uses, or set defaultGroupQuota, defaultTenantQuota and defaultMaxSize (bytes) in conf/application.properties and restart. isCapacityLimitCheck=false switches the check off.', zh: '删除无用配置，或在 conf/application.properties 中调大 defaultGroupQuota、defaultTenantQuota、defaultMaxSize（字节）后重启。isCapacityLimitCheck=false 可关闭检查。'}
    source: {class: 'Nacos', versions: '>=3.0.0'}
    samples:
      - line: 'com.alibaba.nacos.api.exception.NacosException: Configuration limit exceeded [group=DEFAULT_GROUP, namespaceId=public].'
        fields: {name: 'DEFAULT_GROUP'}
      - line: 'com.alibaba.nacos.api.exception.NacosException: Configuration content size limit exceeded [group=DEFAULT_GROUP, namespaceId=public].'
        fields: {name: 'DEFAULT_GROUP'}
  - id: reasons-config.quota-fields
    says: {en: 'a request about quotas lacks a parameter', zh: '容量接口缺少参数'}
    reason: '^.*(?:The parameter group and tenant cannot be empty at the same time|At least one of the parameters \(groupName or namespaceId\)|quota, maxSize, maxAggrCount, maxAggrSize cannot be empty)'
    trouble:
      severity: notice
      title: {en: 'a request about quotas lacks a parameter', zh: '容量接口缺少参数'}
      cause: {en: 'It has to name a group or a namespace, and for a change the new value.', zh: '需要指定分组或命名空间，修改时还要给出新值。'}
      remedy: {en: 'curl -X POST ''http://127.0.0.1:8848/nacos/v1/cs/capacity?group=DEFAULT_GROUP&quota=500''', zh: '示例：curl -X POST ''http://127.0.0.1:8848/nacos/v1/cs/capacity?group=DEFAULT_GROUP&quota=500'''}
    source: {class: 'Nacos', versions: 'all'}
    samples:
      - line: '{"code":500,"message":"The parameter group and tenant cannot be empty at the same time","data":null}'
      - line: 'At least one of the parameters (groupName or namespaceId) must be provided'
      - line: 'The parameters quota, maxSize, maxAggrCount, maxAggrSize cannot be empty at the same time'
  - id: reasons-config.history-other
    says: {en: 'the asked version in the history belongs to another configuration', zh: '查询的历史版本不属于该配置'}
    reason: '^.*(?:Please check dataId, group or namespaceId|Please check dataId and group)'
    trouble:
      severity: notice
      title: {en: 'the requested version in the history belongs to another configuration', zh: '查询的历史版本不属于该配置'}
      cause: {en: 'The number (nid) and Data ID, group or namespace of the request do not match.', zh: '请求中的 nid 与 Data ID、分组或命名空间不一致。'}
      remedy: {en: 'Open the history from the configuration itself. An API call has to send dataId, group and tenant beside nid.', zh: '从配置本身进入历史版本。调用接口时除 nid 外还要带上 dataId、group 和 tenant。'}
    source: {class: 'Nacos', versions: 'all'}
    samples:
      - line: 'com.alibaba.nacos.plugin.auth.exception.AccessException: Please check dataId, group or namespaceId.'
      - line: 'com.alibaba.nacos.auth.exception.AccessException: Please check dataId and group.'
  - id: reasons-config.history-gone
    says: {en: 'this version is no longer in the history', zh: '该历史版本已不存在'}
    reason: '^.*(?:certain|previous) config history for n?id = (?<name>\d{1,19}) not exist'
    trouble:
      severity: notice
      title: {en: 'the version {name} is no longer in the history', zh: '历史版本 {name} 已不存在'}
      cause: {en: 'Nacos deletes old versions after 30 days (nacos.config.retention.days).', zh: 'Nacos 会删除 30 天以前的历史版本（nacos.config.retention.days）。'}
      remedy: {en: 'Look for it in a backup of the table his_config_info. To keep versions longer set nacos.config.retention.days=180 and restart.', zh: '可在 his_config_info 表的备份中查找。如需保留更久，设置 nacos.config.retention.days=180 并重启。'}
    source: {class: 'Nacos', versions: 'all'}
    samples:
      - line: 'certain config history for nid = 42 not exist'
        fields: {name: '42'}
      - line: 'previous config history for id = 42 not exist'
        fields: {name: '42'}
  - id: reasons-config.derby-ops
    says: {en: 'the request to query the embedded database is not allowed here', zh: '当前不允许查询内嵌数据库'}
    reason: '^.*(?:Derby ops is disabled|Only query statements are allowed to be executed|Limited to embedded storage mode|The current storage mode is not Derby)'
    trouble:
      severity: notice
      title: {en: 'the request to query the embedded database is not allowed here', zh: '当前不允许查询内嵌数据库'}
      cause: {en: 'This API accepts only SELECT, works only where Nacos runs without MySQL, and is off unless it was switched on.', zh: '该接口只接受 SELECT，只在未使用 MySQL 时可用，且默认关闭。'}
      remedy: {en: 'Use the console or the API. With MySQL query the database itself.', zh: '请使用控制台或 API。使用 MySQL 时请直接查询数据库。'}
      last-resort: {risk: security, en: 'set nacos.config.derby.ops.enabled=true and restart. Callers can then run SQL and code on the server, so switch it off afterwards.', zh: '设置 nacos.config.derby.ops.enabled=true 并重启。调用方可借此在服务端执行 SQL 和代码，用完后务必关闭。'}
    source: {class: 'Nacos', versions: 'all'}
    samples:
      - line: 'Derby ops is disabled, please set `nacos.config.derby.ops.enabled=true` to enabled this feature.'
      - line: '{"code":500,"message":"Only query statements are allowed to be executed","data":null}'
      - line: '{"code":500,"message":"Limited to embedded storage mode","data":null}'
      - line: '{"code":500,"message":"The current storage mode is not Derby","data":null}'
  - id: reasons-config.import-unread
    says: {en: 'data could not be read; in the console of Nacos it is the imported file', zh: '数据解析失败；在 Nacos 控制台中指导入的文件'}
    reason: '^.*(?:Failed to parse data\b|解析数据失败)'
    trouble:
      severity: warning
      wraps: true
      title: {en: 'data could not be read; in the console of Nacos it is the imported file', zh: '数据解析失败；在 Nacos 控制台中指导入的文件'}
      cause: {en: 'The file is not a zip, is damaged, or was packed by a program that writes file names in another character set.', zh: '文件不是 zip、已损坏，或打包程序使用了其他字符集的文件名。'}
      remedy: {en: 'Import the file that "Export" of the console made, unchanged. To test it: unzip -t FILE.zip', zh: '直接导入控制台“导出”生成的原始文件。可用 unzip -t 文件.zip 检查是否损坏。'}
      unless: [thrown]
    source: {class: 'Nacos', versions: 'all'}
    samples:
      - line: '{"code":100004,"message":"Failed to parse data","data":null}'
      - line: '{"code":100004,"message":"解析数据失败","data":null}'
  - id: reasons-config.none-chosen
    says: {en: 'no configuration was chosen', zh: '没有选择任何配置'}
    reason: '^.*(?:No configuration selected|没有选择任何配置)'
    trouble:
      severity: notice
      title: {en: 'no configuration was chosen', zh: '没有选择任何配置'}
      cause: {en: 'The request for a copy or an export names none.', zh: '克隆或导出请求中没有指定配置。'}
      remedy: {en: 'Tick the configurations in the list first.', zh: '先在列表中勾选配置。'}
    source: {class: 'Nacos', versions: 'all'}
    samples:
      - line: '{"code":100006,"message":"No configuration selected","data":null}'
      - line: '{"code":100006,"message":"没有选择任何配置","data":null}'
  - id: reasons-config.target-namespace
    says: {en: 'the namespace into which the import or copy goes does not exist', zh: '导入或克隆的目标命名空间不存在'}
    reason: '^.*目标 ?namespace ?不存在'
    trouble:
      severity: warning
      title: {en: 'the namespace into which the import or copy goes does not exist', zh: '导入或克隆的目标命名空间不存在'}
      cause: {en: 'It was deleted, or its name was given where the ID is wanted.', zh: '命名空间已删除，或在需要 ID 的地方填写了名称。'}
      remedy: {en: 'Take the ID from "Namespaces" in the console; for public leave it empty.', zh: '使用控制台“命名空间”中的 ID；public 请留空。'}
    source: {class: 'Nacos', versions: 'all'}
    samples:
      - line: '{"code":100001,"message":"目标 namespace 不存在","data":null}'
  - id: reasons-config.zip-names
    says: {en: 'Java cannot read a zip file', zh: 'Java 无法读取 zip 文件'}
    reason: '^.*(?:ZipException: (?:invalid CEN header \(bad entry name|only DEFLATED entries can have EXT)|IllegalArgumentException: MALFORMED)'
    trouble:
      severity: warning
      unless: [application]
      title: {en: 'Java cannot read a zip file', zh: 'Java 无法读取 zip 文件'}
      cause: {en: 'It was packed with Chinese file names in GBK, or on a Mac in a form that Java does not know.', zh: '文件在打包时使用了 GBK 中文文件名，或由 Mac 以 Java 不支持的方式打包。'}
      remedy: {en: 'Pack it again on Linux: zip -r ../configs.zip . in the unpacked folder, with names in letters and digits.', zh: '在 Linux 上解压后重新打包：进入目录执行 zip -r ../configs.zip . ，文件名使用字母和数字。'}
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'java.util.zip.ZipException: invalid CEN header (bad entry name or comment)'
      - line: 'java.util.zip.ZipException: only DEFLATED entries can have EXT descriptor'
      - line: 'java.lang.IllegalArgumentException: MALFORMED'
  - id: reasons-config.encryption-missing
    says: {en: 'a configuration is to be encrypted, but the plugin for it is missing', zh: '配置需要加密，但缺少对应的加密插件'}
    reason: '^.*No encryption program with the corresponding name found'
    trouble:
      severity: warning
      title: {en: 'a configuration should be encrypted, but the plugin for it is missing', zh: '配置需要加密，但缺少对应的加密插件'}
      cause: {en: 'Its Data ID begins with cipher-, which asks for a plugin. Without it Nacos stores and sends the text as it is.', zh: 'Data ID 以 cipher- 开头表示需要加密插件，缺少插件时 Nacos 会以明文保存和下发。'}
      remedy: {en: 'Put nacos-aes-encryption-plugin into plugins/ of each node and into the pom of the clients. Or name the configuration without cipher-.', zh: '把 nacos-aes-encryption-plugin 放入每个节点的 plugins/，并加入客户端的 pom；或使用不带 cipher- 的名称。'}
    source: {class: 'Nacos', versions: '>=2.0.4'}
    samples:
      - line: '[EncryptionHandler] [decryptHandler] No encryption program with the corresponding name found'
      - line: '[EncryptionHandler] [encryptHandler] No encryption program with the corresponding name found'
  - id: reasons-config.aggregated
    says: {en: 'this Data ID is reserved for merged configurations', zh: '该 Data ID 保留给聚合配置'}
    reason: '^.*dataId:(?<name>\S{1,256}) is aggr'
    trouble:
      severity: warning
      title: {en: 'the Data ID {name} is reserved for merged configurations', zh: 'Data ID {name} 保留给聚合配置'}
      cause: {en: 'It is in the list com.alibaba.nacos.metadata.aggrIDs, whose entries Nacos puts together itself.', zh: '它列在 com.alibaba.nacos.metadata.aggrIDs 中，由 Nacos 自行聚合生成。'}
      remedy: {en: 'Choose another Data ID, or take it out of that configuration.', zh: '换一个 Data ID，或从该列表配置中移除。'}
    source: {class: 'Nacos', versions: '<3.0.0'}
    samples:
      - line: 'com.alibaba.nacos.api.exception.NacosException: dataId:app.yaml is aggr'
        fields: {name: 'app.yaml'}
  - id: reasons-config.listen-empty
    says: {en: 'somebody asked for changes of configurations in a wrong form', zh: '监听配置变更的请求格式错误'}
    reason: '^.*(?:invalid probeModify|invalid protocol, ?too much (?:key|listener))'
    trouble:
      severity: notice
      title: {en: 'somebody asked for changes of configurations in the wrong format', zh: '监听配置变更的请求格式错误'}
      cause: {en: 'The request lacks Listening-Configs, or the characters that separate its fields (^2 and ^1) were lost in the network.', zh: '请求缺少 Listening-Configs，或其中的分隔符（^2 和 ^1）在传输中丢失。'}
      remedy: {en: 'Use a client of Nacos instead of plain HTTP. By hand write the separators as %02 and %01 and send a POST.', zh: '请使用 Nacos 客户端而不是直接调用 HTTP。手工调用时，分隔符写成 %02 和 %01，并使用 POST。'}
    source: {class: 'Nacos', versions: 'all'}
    samples:
      - line: 'java.lang.IllegalArgumentException: invalid probeModify'
      - line: 'java.lang.IllegalArgumentException: invalid protocol,too much key'
      - line: 'java.lang.IllegalArgumentException: invalid protocol, too much listener'
  - id: reasons-config.yaml-class
    says: {en: 'a YAML text names a Java class, which Nacos does not load', zh: 'YAML 中指定了 Java 类，Nacos 不会加载'}
    reason: '^.*could not determine a constructor for the tag (?<name>[!\w.:,/<>-]{1,200})'
    trouble:
      severity: warning
      title: {en: 'a YAML text names a Java class ({name}), which is not loaded', zh: 'YAML 中指定了 Java 类（{name}），不会被加载'}
      cause: {en: 'Two exclamation marks in YAML mean a class. Reading it would be dangerous, or the class is missing.', zh: 'YAML 中的两个感叹号表示 Java 类，加载存在安全风险，或该类不存在。'}
      remedy: {en: 'Take it out, or put the value in quotes: "!!text".', zh: '删除该写法，或给值加上引号："!!text"。'}
    source: {class: 'Nacos', versions: 'all'}
    samples:
      - line: 'could not determine a constructor for the tag !!com.example.Foo in ''string'', line 1, column 1:'
        fields: {name: '!!com.example.Foo'}
  - id: reasons-config.listeners-pattern
    says: {en: 'a client watches more configurations or services than Nacos allows', zh: '客户端模糊监听的数量超过 Nacos 上限'}
    reason: '^.*fuzzy watch pattern (?:over|matched count over) limit'
    trouble:
      severity: warning
      title: {en: 'a client watches more configurations or services than Nacos allows', zh: '客户端模糊监听的数量超过 Nacos 上限'}
      cause: {en: 'It watches by a pattern such as *, and too many names match, or there are too many patterns.', zh: '客户端使用 * 等模式监听，匹配的名称或模式数量过多。'}
      remedy: {en: 'Watch by a narrower pattern, e.g. one group. On the server nacos.config.fuzzy.watch.max.pattern.count and nacos.config.fuzzy.watch.max.pattern.match.config.count raise the limits.', zh: '缩小匹配范围，例如限定分组。服务端可调大 nacos.config.fuzzy.watch.max.pattern.count 和 nacos.config.fuzzy.watch.max.pattern.match.config.count。'}
    source: {class: 'Nacos', versions: '>=3.0.0'}
    samples:
      - line: '{"code":50310,"message":"fuzzy watch pattern over limit"}'
      - line: '{"code":50311,"message":"fuzzy watch pattern matched count over limit"}'
  - id: reasons-config.data-access
    says: {en: 'a statement to the database of Nacos failed', zh: 'Nacos 执行数据库语句失败'}
    reason: '^.*\"message\":\"data access error\",\"data\":(?:null|\"\")'
    trouble:
      severity: notice
      title: {en: 'a statement to the database of Nacos failed', zh: 'Nacos 执行数据库语句失败'}
      cause: {en: 'What the database said is in the log of the server. After an upgrade it is most often a missing column or table.', zh: '数据库返回的信息在服务端日志中，升级后通常是缺少列或表。'}
      remedy: {en: 'Read logs/config-fatal.log on the server. If it names a table or column, compare the tables with the schema of the installed version (MySQL: conf/mysql-schema.sql; Derby: conf/derby-schema.sql; other databases: the file of their plugin).', zh: '查看服务端 logs/config-fatal.log。若提到表或列，对照所装版本的建表脚本（MySQL：conf/mysql-schema.sql；Derby：conf/derby-schema.sql；其他数据库：其插件自带的脚本）检查表结构。'}
      wraps: true
    source: {class: 'Nacos', versions: '>=2.2.0'}
    samples:
      - line: '{"code":10002,"message":"data access error","data":null}'
      - line: '{"code":10002,"message":"data access error","data":""}'
  - id: reasons-config.history-table
    says: {en: 'the database refuses a row of the history, so the configuration was not published', zh: '数据库拒绝写入历史记录，配置没有发布'}
    reason: '^.*SQL \[INSERT INTO his_config_info.{0,400}\]; {1,2}null;'
    trouble:
      severity: warning
      title: {en: 'the database refuses a row of the history, so the configuration was not published', zh: '数据库拒绝写入历史记录，配置没有发布'}
      cause: {en: 'The table his_config_info does not fit this version, was converted from another database, or its counter is broken.', zh: 'his_config_info 表与当前版本不符、由其他数据库转换而来，或自增值异常。'}
      remedy: {en: 'Rename the table his_config_info and create it again from conf/mysql-schema.sql: RENAME TABLE his_config_info TO his_config_info_old. Only the history is lost.', zh: '把 his_config_info 表重命名后用 conf/mysql-schema.sql 重建：RENAME TABLE his_config_info TO his_config_info_old，只会丢失历史记录。'}
      see: https://github.com/alibaba/nacos/issues/13082
    source: {class: 'Spring JDBC', versions: 'all'}
    samples:
      - line: 'caused: PreparedStatementCallback;  SQL [INSERT INTO his_config_info(id, data_id, group_id) VALUES(?,?,?)];  null;  nested exception is java.sql.SQLException;'
