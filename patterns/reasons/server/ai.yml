# MCP servers, agents, skills and prompts in Nacos 3.x.
patterns:
  - id: reasons-config-ai.server-too-old
    before: [reasons-java.feature-of-newer-server]
    says: {en: 'the server did not confirm this feature: no connection, or too old', zh: '服务端未确认支持该功能：未连接，或版本过旧'}
    reason: '^.*not support (?<name>mcp|agent|prompt|skill)\w{0,2} registry feature'
    trouble:
      severity: critical
      title: {en: 'the client has no gRPC connection, or the server is too old for this ({name})', zh: '客户端没有 gRPC 连接，或服务端版本过旧，不支持该功能（{name}）'}
      cause: {en: 'The client also says "version is too low" when it is not connected, or when the AI module of the server is off.', zh: '客户端未连接或服务端 AI 模块关闭时，同样会报 "version is too low"。'}
      remedy: {en: 'MCP servers need Nacos 3.0, agents (A2A) 3.1. If yours is new enough, run on the client host: nc -vz HOST 9848 (main port + 1000), and open that port, also in Docker or the Kubernetes service. Then check that {setting:extension.ai.enabled} is not false and that the server runs without -f.', zh: 'MCP 需要 Nacos 3.0，Agent（A2A）需要 3.1。若版本已满足，在客户端主机执行 nc -vz HOST 9848（主端口 + 1000）并开放该端口，包括 Docker 或 Kubernetes Service。再确认 {setting:extension.ai.enabled} 不是 false，且服务端启动时未加 -f。'}
    source: {class: 'Nacos client', versions: '>=3.0.0'}
    samples:
      - line: 'com.alibaba.nacos.api.exception.runtime.NacosRuntimeException: errCode: 501, errMsg: Request Nacos server version is too low, not support mcp registry feature.'
        fields: {name: 'mcp'}
      - line: 'com.alibaba.nacos.api.exception.runtime.NacosRuntimeException: errCode: 501, errMsg: Request Nacos server version is too low, not support agent registry feature.'
        fields: {name: 'agent'}
      - line: 'server version too low, not support prompt registry feature'
        fields: {name: 'prompt'}
      - line: 'server version too low, not support skill registry feature'
        fields: {name: 'skill'}
      - line: 'com.alibaba.nacos.api.exception.NacosException: Request Nacos server version is too low, not support mcp registry feature.'
        fields: {name: 'mcp'}
  - id: reasons-config-ai.module-off
    says: {en: 'the part of Nacos for MCP and agents is off', zh: 'Nacos 的 AI 模块（MCP、Agent）未启用'}
    reason: '^.*AI module disabled because'
    trouble:
      severity: notice
      topics: [nacos]
      title: {en: 'the part of Nacos for MCP and agents is off', zh: 'Nacos 的 AI 模块（MCP、Agent）未启用'}
      cause: {en: '{setting:extension.ai.enabled} is false, or the node runs with part of its functions; AI needs configurations and naming both.', zh: '{setting:extension.ai.enabled} 为 false，或节点只启用了部分功能。AI 模块同时依赖配置和服务发现。'}
      remedy: {en: 'There is nothing to do if nobody needs it. Otherwise set {setting:extension.ai.enabled}=true, start without -f and restart.', zh: '若不使用可忽略。否则设置 {setting:extension.ai.enabled}=true，去掉 -f 参数后重启。'}
    source: {class: 'Nacos', versions: '>=3.0.0'}
    samples:
      - line: 'AI module disabled because set nacos.extension.ai.enabled as false'
      - line: 'AI module disabled because function mode is config, and AI depend naming module and config module both'
  - id: reasons-config-ai.mcp-version-there
    says: {en: 'this version of the MCP server is released already', zh: '该 MCP 服务的此版本已发布'}
    reason: '^.*(?:MCP server version has existed|target version \S{1,64} already exist, do not do release)'
    trouble:
      severity: notice
      title: {en: 'this version of the MCP server is released already', zh: '该 MCP 服务的此版本已发布'}
      cause: {en: 'A released version is not overwritten. The program starts with the same version number as before.', zh: '已发布的版本不会被覆盖，程序使用了与之前相同的版本号。'}
      remedy: {en: 'Harmless if its tools did not change. Otherwise raise the version (spring.ai.mcp.server.version), or delete the old one in the console.', zh: '若工具没有变化则无害。否则提高版本号（spring.ai.mcp.server.version），或在控制台删除旧版本。'}
    source: {class: 'Nacos', versions: '>=3.0.0'}
    samples:
      - line: '{"code":50002,"message":"MCP server version has existed","data":null}'
      - line: 'Mcp Server weather and target version 1.0.0 already exist, do not do release'
  - id: reasons-config-ai.mcp-version-missing
    says: {en: 'the MCP server does not have the version that was asked for', zh: '请求的 MCP 服务版本不存在'}
    reason: '^.*MCP server version not found'
    trouble:
      severity: warning
      title: {en: 'the MCP server does not have the version that was asked for', zh: '请求的 MCP 服务版本不存在'}
      cause: {en: 'It was deleted, or the program registers a new version that nobody released yet.', zh: '该版本已删除，或程序要注册的新版本尚未发布。'}
      remedy: {en: 'See the versions in the console under "MCP Management". Use one of them, or release the new one there.', zh: '在控制台“MCP 管理”中查看现有版本，使用其中之一或发布新版本。'}
    source: {class: 'Nacos', versions: '>=3.0.0'}
    samples:
      - line: '{"code":50001,"message":"MCP server version not found","data":null}'
  - id: reasons-config-ai.mcp-endpoint
    says: {en: 'the service behind an MCP server does not exist in Nacos', zh: 'MCP 服务引用的后端服务在 Nacos 中不存在'}
    reason: '^.*(?:MCP server ref endpoint service not found|The Mcp Server Ref endpoint service not found)'
    trouble:
      severity: warning
      topics: [nacos]
      title: {en: 'the service behind an MCP server does not exist in Nacos', zh: 'MCP 服务引用的后端服务在 Nacos 中不存在'}
      cause: {en: 'It points to a service by namespace, group and name, and no program registers under them now.', zh: '它通过命名空间、分组和名称引用服务，而当前没有程序以此注册。'}
      remedy: {en: 'Start the program, or correct the reference in the console: MCP Management, edit, "Use Existing Service".', zh: '启动后端程序，或在控制台 MCP 管理中编辑，修正“使用已有服务”的引用。'}
    source: {class: 'Nacos', versions: '>=3.0.0'}
    samples:
      - line: '{"code":50003,"message":"MCP server ref endpoint service not found","data":null}'
      - line: 'The Mcp Server Ref endpoint service not found.'
  - id: reasons-config-ai.mcp-name-missing
    before: [reasons-server.parameter-missing]
    says: {en: 'a request for an MCP server does not say which one', zh: '请求没有指明是哪个 MCP 服务'}
    reason: '^.*(?:parameters `mcpName` can''t be empty|''mcpId'' or ''mcpName'' type String)'
    trouble:
      severity: notice
      title: {en: 'a request for an MCP server does not say which one', zh: '请求没有指明是哪个 MCP 服务'}
      cause: {en: 'Name or ID is empty. A gateway of an older version does that, or an entry without a name.', zh: '名称或 ID 为空，常见于旧版本网关或缺少名称的配置项。'}
      remedy: {en: 'Set the name of the MCP server in the caller, and update it to the version that goes with the Nacos server.', zh: '在调用方填写 MCP 服务名称，并升级到与 Nacos 服务端匹配的版本。'}
    source: {class: 'Nacos', versions: '>=3.0.0'}
    samples:
      - line: 'parameters `mcpName` can''t be empty or null'
      - line: 'Required parameter ''mcpId'' or ''mcpName'' type String at lease one is not present'
  - id: reasons-config-ai.mcp-specification
    says: {en: 'the description of an MCP server is incomplete or no JSON', zh: 'MCP 服务描述不完整或不是合法 JSON'}
    reason: '^.*(?:serverSpecification or toolSpecification is invalid|`endpointSpecification` is required if mcp server type|Version must be specified in parameter `serverSpecification`|`serverSpecification\.versionDetail\.version` not present)'
    trouble:
      severity: warning
      title: {en: 'the description of an MCP server is incomplete or not JSON', zh: 'MCP 服务描述不完整或不是合法 JSON'}
      cause: {en: 'A version has to be in it, and an address unless the server is local.', zh: '其中必须包含版本；非本地类型还必须包含访问地址。'}
      remedy: {en: 'Send serverSpecification as JSON with versionDetail.version in it (e.g. 1.0.0), and endpointSpecification for all types but stdio.', zh: 'serverSpecification 使用 JSON，并包含 versionDetail.version（例如 1.0.0）；除 stdio 外还需提供 endpointSpecification。'}
    source: {class: 'Nacos', versions: '>=3.0.0'}
    samples:
      - line: 'serverSpecification or toolSpecification is invalid. Can''t be parsed.'
      - line: 'request parameter `endpointSpecification` is required if mcp server type not `local`.'
      - line: 'Version must be specified in parameter `serverSpecification`'
      - line: 'Required parameter `serverSpecification.versionDetail.version` not present'
  - id: reasons-config-ai.mcp-id
    says: {en: 'the ID that was given for an MCP server cannot be used', zh: '指定的 MCP 服务 ID 不可用'}
    reason: '^.*`serverSpecification\.id` (?:is not match uuid pattern|conflict with exist)'
    trouble:
      severity: notice
      title: {en: 'the ID that was given for an MCP server cannot be used', zh: '指定的 MCP 服务 ID 不可用'}
      cause: {en: 'It is not a UUID, or another MCP server has it.', zh: '它不是 UUID，或已被其他 MCP 服务使用。'}
      remedy: {en: 'Leave the ID out: Nacos makes one.', zh: '去掉该字段，由 Nacos 自动生成。'}
    source: {class: 'Nacos', versions: '>=3.0.0'}
    samples:
      - line: 'parameter `serverSpecification.id` is not match uuid pattern, must obey uuid pattern'
      - line: 'parameter `serverSpecification.id` conflict with exist mcp server id'
  - id: reasons-config-ai.mcp-transport
    says: {en: 'tools cannot be imported over this kind of connection', zh: '不支持通过该传输类型导入工具'}
    reason: '^.*Unsupported transport type: (?<name>[\w-]{0,40})'
    trouble:
      severity: notice
      title: {en: 'tools cannot be imported over the connection "{name}"', zh: '不支持通过传输类型“{name}”导入工具'}
      cause: {en: 'Nacos can ask MCP servers that speak SSE or streamable HTTP.', zh: 'Nacos 只能查询使用 SSE 或 streamable HTTP 的 MCP 服务。'}
      remedy: {en: 'Choose mcp-sse or mcp-streamable. For stdio enter the tools by hand.', zh: '选择 mcp-sse 或 mcp-streamable；stdio 类型请手工录入工具。'}
    source: {class: 'Nacos', versions: '>=3.0.0'}
    samples:
      - line: '{"code":30000,"message":"Unsupported transport type: stdio","data":null}'
        fields: {name: 'stdio'}
  - id: reasons-config-ai.agent-missing
    says: {en: 'Nacos does not know the agent, or not in this version', zh: 'Nacos 中没有该 Agent 或该版本'}
    reason: '^.*(?:\"message\":\"Agent (?:version )?not found\"|Agent \S{1,128} (?:latest version|version \S{1,64}) not found)'
    trouble:
      severity: warning
      topics: [nacos]
      title: {en: 'Nacos does not know the agent, or not in this version', zh: 'Nacos 中没有该 Agent 或该版本'}
      cause: {en: 'It was not registered, in another namespace, or no version of it is marked as the latest.', zh: '尚未注册、在其他命名空间，或没有版本被标记为最新。'}
      remedy: {en: 'See "Agent Management" in the console in the namespace of the caller. Register the agent again with "set as latest".', zh: '在控制台“Agent 管理”中切换到调用方的命名空间查看，并重新注册且勾选“设为最新”。'}
    source: {class: 'Nacos', versions: '>=3.1.0'}
    samples:
      - line: '{"code":50100,"message":"Agent not found","data":null}'
      - line: '{"code":50101,"message":"Agent version not found","data":null}'
      - line: 'Agent booking latest version not found'
      - line: 'Agent booking version 1.0.2 not found.'
  - id: reasons-config-ai.agent-there
    says: {en: 'this agent is registered already', zh: '该 Agent 已注册'}
    reason: '^.*(?:Agent version already existed|AgentCard name (?<name>.{1,128}?) already exist)'
    trouble:
      severity: notice
      title: {en: 'this agent is registered already', zh: '该 Agent 已注册'}
      cause: {en: 'A card of the same name and version is there.', zh: '已存在同名同版本的 AgentCard。'}
      remedy: {en: 'Harmless if nothing changed. Otherwise raise the version in the card, or edit it in the console.', zh: '若没有变化则无害。否则提高 AgentCard 中的版本号，或在控制台编辑。'}
    source: {class: 'Nacos', versions: '>=3.1.0'}
    samples:
      - line: '{"code":50102,"message":"Agent version already existed","data":null}'
      - line: 'AgentCard name booking already exist'
        fields: {name: 'booking'}
  - id: reasons-config-ai.copilot-key
    says: {en: 'the AI helper of the console has no key for a language model', zh: '控制台 AI 助手没有配置大模型密钥'}
    reason: '^.*(?:请配置 Copilot API Key|Copilot API Key is not configured|Failed to create Copilot agent)'
    trouble:
      severity: warning
      title: {en: 'the AI helper of the console has no key for a language model', zh: '控制台 AI 助手没有配置大模型密钥'}
      cause: {en: 'Nacos brings no model. It asks one of DashScope with your key.', zh: 'Nacos 不自带模型，需要用你的密钥调用 DashScope。'}
      remedy: {en: 'Set nacos.copilot.llm.apiKey in conf/application.properties or the variable COPILOT_API_KEY, then restart. The rest of Nacos works without it.', zh: '在 conf/application.properties 中设置 nacos.copilot.llm.apiKey，或设置环境变量 COPILOT_API_KEY 后重启。不配置不影响其他功能。'}
    source: {class: 'Nacos copilot', versions: '>=3.2.0'}
    samples:
      - line: 'AI 功能未启用：请配置 Copilot API Key。请设置 nacos.copilot.llm.apiKey 或环境变量 COPILOT_API_KEY'
      - line: 'Copilot API Key is not configured'
      - line: 'Failed to create Copilot agent. Please check configuration.'
  - id: reasons-config-ai.copilot-slow
    says: {en: 'the language model did not answer in time', zh: '大模型没有及时响应'}
    reason: '^.*Skill generation (?:timeout after|interrupted)'
    trouble:
      severity: notice
      title: {en: 'the language model did not answer in time', zh: '大模型没有及时响应'}
      cause: {en: 'Nacos waits 60 seconds. The model is busy, or the server cannot reach it through the firewall.', zh: 'Nacos 等待 60 秒。模型繁忙，或服务端被防火墙拦截无法访问。'}
      remedy: {en: 'Try again with a shorter text. From the server test: curl -sI https://dashscope.aliyuncs.com', zh: '缩短描述后重试。在服务端测试 curl -sI https://dashscope.aliyuncs.com'}
    source: {class: 'Nacos copilot', versions: '>=3.2.0'}
    samples:
      - line: 'Skill generation timeout after 60 seconds'
      - line: 'Skill generation interrupted: null'
  - id: reasons-config-ai.skill-file
    says: {en: 'the uploaded zip is no skill: SKILL.md is missing or lacks its head', zh: '上传的 zip 不是有效的 Skill：缺少 SKILL.md 或其头部信息'}
    reason: '^.*(?:SKILL\.md file not found in zip|SKILL\.md must contain YAML front matter|Skill (?:name|description) is required in YAML front matter)'
    trouble:
      severity: notice
      title: {en: 'the uploaded zip is not a skill: SKILL.md is missing or has no header', zh: '上传的 zip 不是有效的 Skill：缺少 SKILL.md 或其头部信息'}
      cause: {en: 'SKILL.md has to begin with a header between two --- lines, which holds name and description.', zh: 'SKILL.md 必须以两行 --- 之间的头部开头，其中包含 name 和 description。'}
      remedy: {en: 'Write at its beginning: --- / name: my-skill / description: what it does / ---, each on its own line, and pack the folder again.', zh: '在文件开头写入 --- / name: my-skill / description: 用途说明 / ---，各占一行，然后重新打包。'}
    source: {class: 'Nacos', versions: '>=3.2.0'}
    samples:
      - line: 'SKILL.md file not found in zip'
      - line: 'SKILL.md must contain YAML front matter (---)'
      - line: 'Skill name is required in YAML front matter'
      - line: 'Skill description is required in YAML front matter'
  - id: reasons-config-ai.skill-size
    says: {en: 'the uploaded skill is too large', zh: '上传的 Skill 过大'}
    reason: '^.*(?:Skill zip size must not exceed|ZIP decompressed size exceeds limit|ZIP file contains too many entries)'
    trouble:
      severity: notice
      title: {en: 'the uploaded skill is too large', zh: '上传的 Skill 过大'}
      cause: {en: 'Nacos limits the zip, its unpacked size (50 MB) and the number of files (500).', zh: 'Nacos 限制 zip 大小、解压后大小（50 MB）和文件数量（500 个）。'}
      remedy: {en: 'Leave out what the skill does not need: .git, node_modules, videos.', zh: '去掉不需要的内容，例如 .git、node_modules、视频。'}
    source: {class: 'Nacos', versions: '>=3.2.0'}
    samples:
      - line: 'Skill zip size must not exceed 10MB, current: 24MB'
      - line: 'Failed to parse zip file: ZIP decompressed size exceeds limit (50MB)'
      - line: 'Failed to parse zip file: ZIP file contains too many entries (max 500)'
  - id: reasons-config-ai.skill-in-work
    says: {en: 'another version of this skill or prompt is being edited', zh: '该 Skill 或 Prompt 已有正在编辑或审核的版本'}
    reason: '^.*There is already (?:a working|an editing) version'
    trouble:
      severity: notice
      title: {en: 'another version of this skill or prompt is being edited', zh: '该 Skill 或 Prompt 已有正在编辑或审核的版本'}
      cause: {en: 'Nacos allows one draft at a time.', zh: 'Nacos 同一时间只允许一个草稿。'}
      remedy: {en: 'Publish or delete the draft in the console, or upload with "overwrite".', zh: '在控制台发布或删除该草稿，或上传时选择“覆盖”。'}
    source: {class: 'Nacos', versions: '>=3.2.0'}
    samples:
      - line: 'There is already a working version (editing/reviewing), cannot upload'
      - line: 'There is already an editing version, cannot create draft'
  - id: reasons-config-ai.skill-missing
    says: {en: 'Nacos does not show this skill', zh: 'Nacos 中找不到该 Skill'}
    reason: '^.*\"data\":\"Skill not found: (?<name>[^\"]{1,128})'
    trouble:
      severity: warning
      topics: [nacos]
      title: {en: 'Nacos does not show the skill {name}', zh: 'Nacos 中找不到 Skill {name}'}
      cause: {en: 'It does not exist in this namespace, or belongs to another user. In 3.2.1 it also happens to new skills when {setting:console.contextPath} is set.', zh: '该命名空间中不存在，或属于其他用户。3.2.1 中设置了 {setting:console.contextPath} 时，新建的 Skill 也会这样。'}
      remedy: {en: 'Check the other namespaces and log in as its owner. With a context path in 3.2.1 take {setting:console.contextPath} out, or update Nacos.', zh: '查看其他命名空间，或以其所有者登录。3.2.1 中请去掉 {setting:console.contextPath}，或升级 Nacos。'}
      see: https://github.com/alibaba/nacos/issues/15166
    source: {class: 'Nacos', versions: '>=3.2.0'}
    samples:
      - line: '{"code":20004,"message":"resource not found","data":"Skill not found: weather"}'
        fields: {name: 'weather'}
  - id: reasons-server.mcp-exists
    says: {en: 'there is an MCP server of that name already', zh: '同名 MCP 服务已存在'}
    reason: '^.*(?:[Mm]cp server `(?<name>[^`]{1,128}+)` has existed)'
    trouble:
      severity: notice
      title: {en: 'the MCP server {name} already exists', zh: 'MCP 服务 {name} 已存在'}
      cause: {en: 'Names of MCP servers are unique in a namespace.', zh: '同一命名空间中 MCP 服务的名称不能重复。'}
      remedy: {en: 'Edit the existing server and give it a new version, or choose another name.', zh: '编辑已有服务并发布新版本，或换一个名称。'}
    source: {class: 'McpServerOperationService', versions: '>=3.0.0'}
    samples:
      - line: 'errMsg: mcp server `weather` has existed, please update it rather than create.'
        fields: {name: 'weather'}
  - id: reasons-server.mcp-version-unknown
    says: {en: 'Nacos has the MCP server, but not in that version', zh: 'Nacos 中有该 MCP 服务，但没有该版本'}
    reason: '^.*[Mm]cp server `(?<name>[^`]{1,128})` for version `(?<key>[^`]{1,64})` not found'
    trouble:
      severity: warning
      topics: [nacos]
      title: {en: 'Nacos has the MCP server {name}, but not its version {key}', zh: 'Nacos 中有 MCP 服务 {name}，但没有版本 {key}'}
      cause: {en: 'A client asks for its version before it publishes it. Some clients stop at this answer.', zh: '客户端发布版本前会先查询该版本，部分客户端收到此响应后不再继续。'}
      remedy: {en: 'If the version appears in the console afterwards, do nothing. Otherwise create version {key} there, or set the application to a version that exists. Then update its MCP library and Nacos SDK.', zh: '若随后控制台中出现了该版本，无需处理。否则在控制台创建版本 {key}，或让应用使用已有版本，然后升级其 MCP 库和 Nacos SDK。'}
    source: {class: 'McpServerOperationService', versions: '>=3.0.0'}
    samples:
      - line: 'mcp server `weather` for version `1.0.1` not found'
        fields: {name: 'weather', key: '1.0.1'}
  - id: reasons-server.mcp-unknown
    says: {en: 'Nacos has no such MCP server', zh: 'Nacos 中没有该 MCP 服务'}
    reason: '^.*(?:(?:MCP|[Mm]cp) server (?:`|\[ID: )(?<name>[^`\]]{1,128}+)[`\]] not found)'
    trouble:
      severity: warning
      topics: [nacos]
      title: {en: 'Nacos has no MCP server {name}', zh: 'Nacos 中没有 MCP 服务 {name}'}
      cause: {en: 'It was not created, is in another namespace, or has no such version.', zh: '该服务未创建、位于其他命名空间，或没有该版本。'}
      remedy: {en: 'Look it up in the console, in the namespace that the application uses. Create it there before applications register their addresses.', zh: '在控制台中应用所用的命名空间下查找。应先创建服务，再由应用注册地址。'}
    source: {class: 'McpServerOperationService', versions: '>=3.0.0'}
    samples:
      - line: 'errMsg: MCP server `weather` not found in namespaceId: `public`'
        fields: {name: 'weather'}
      - line: 'Mcp server [ID: 4f2a] not found in namespace [public]. Response: a'
        fields: {name: '4f2a'}
  - id: reasons-server.mcp-import
    says: {en: 'the console could not read the tools of an MCP server', zh: '控制台无法读取 MCP 服务的工具列表'}
    reason: '^.*Failed to import tools from MCP server'
    trouble:
      severity: warning
      title: {en: 'the console could not read the tools of an MCP server', zh: '控制台无法读取 MCP 服务的工具列表'}
      cause: {en: 'Nacos itself connects to the MCP server for that. It did not answer within 10 seconds, wants a token, or does not speak SSE.', zh: 'Nacos 会直接连接 MCP 服务。它在 10 秒内没有响应、需要令牌，或不支持 SSE。'}
      remedy: {en: 'Try from the host of the console: curl -N http://server.example:8080/sse. Or import the tools from an OpenAPI file.', zh: '在控制台所在主机测试 curl -N http://server.example:8080/sse，或从 OpenAPI 文件导入工具。'}
    source: {class: 'ConsoleMcpController', versions: '>=3.1.0'}
    samples:
      - line: 'com.alibaba.nacos.api.exception.NacosException: Failed to import tools from MCP server'
