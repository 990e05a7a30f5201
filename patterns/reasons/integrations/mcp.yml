# MCP routers and AI frameworks that use Nacos.
patterns:
  - id: reasons-about-applications.mcp-protocol
    says: {en: 'an MCP server in Nacos speaks another protocol than the client was set to', zh: 'Nacos 中 MCP 服务的协议与客户端设置不一致'}
    reason: '^.*Protocol of mcp server: ?(?<name>[^,]{1,120}), ?version ?: ?[^\s,]{0,60} must be (?<state>sse|streamable)'
    trouble:
      severity: critical
      topics: [nacos]
      title: {en: 'the MCP server {name} is not in Nacos with the protocol {state}', zh: 'Nacos 中 MCP 服务 {name} 的协议不是 {state}'}
      cause: {en: 'The client takes only servers whose entry in the MCP list names that protocol. An HTTP service that Nacos turned into an MCP server may be there with another one.', zh: '客户端只接受 MCP 列表中协议为该值的服务。由 Nacos 将存量 HTTP 服务转换的 MCP 服务，其协议可能不同。'}
      remedy: {en: 'Look up the protocol of {name} in the MCP list of the console, and use the client for that protocol (sse or streamable). A server converted by Nacos is reached through a gateway, such as Higress or the Nacos MCP router.', zh: '在控制台 MCP 列表查看 {name} 的协议，改用对应协议（sse 或 streamable）的客户端。由 Nacos 转换的服务需通过网关访问，例如 Higress 或 nacos-mcp-router。'}
      see: https://github.com/spring-ai-alibaba/spring-ai-extensions/issues/132
    source: {class: 'NacosMcpClient', versions: '>=3.0'}
    samples:
      - line: '[Nacos Mcp Async Client] Protocol of mcp server:weather, version :1.0.0 must be streamable'
        fields: {name: 'weather', state: 'streamable'}
      - line: '[Nacos Mcp Sync Client] Protocol of mcp server:weather, version :1.0.0 must be sse'
        fields: {name: 'weather', state: 'sse'}
  - id: reasons-about-clients.mcp-session-gone
    before: [reasons-java-web.client-404]
    says: {en: 'the MCP server does not know this session any more', zh: 'MCP 服务端已不认识当前会话'}
    reason: '^.*404 Not Found from POST (?<name>\S{4,200}/(?:mcp/messages?|messages?/?(?=\?session)))'
    trouble:
      severity: critical
      title: {en: 'the MCP server does not know this session any more', zh: 'MCP 服务端已不认识当前会话'}
      cause: {en: 'The MCP server was restarted, or a load balancer sent the request to another instance. A session over SSE lives in one process.', zh: 'MCP 服务端重启过，或负载均衡把请求转给了另一个实例。SSE 会话只存在于一个进程中。'}
      remedy: {en: 'Restart the client, which opens a new session. Run one instance, or let the proxy send each client to the same instance every time; with several instances use the Streamable HTTP transport.', zh: '重启客户端以建立新会话。只运行一个实例，或让代理把同一客户端固定到同一实例；多实例时请使用 Streamable HTTP。'}
      see: https://github.com/alibaba/spring-ai-alibaba/issues/2144
    source: {class: 'Spring AI', versions: 'all'}
    samples:
      - line: 'WebClientResponseException$NotFound: 404 Not Found from POST http://10.0.0.8:8090/mcp/messages'
        fields: {name: 'http://10.0.0.8:8090/mcp/messages'}
      - line: '404 Not Found from POST http://10.0.0.8:8090/mcp/message?sessionId=1a2b'
        fields: {name: 'http://10.0.0.8:8090/mcp/message'}
      - line: '404 Not Found from POST http://10.0.0.8:8000/messages/?session_id=1a2b'
        fields: {name: 'http://10.0.0.8:8000/messages/'}
  - id: reasons-about-clients.dify-key
    says: {en: 'the Nacos plugin of Dify misses a field of its credentials', zh: 'Dify 的 Nacos 插件缺少一个凭据字段'}
    reason: '^.*KeyError\W{1,30}(?:error details: )?.?nacos_(?:accessKey|secretKey)\b'
    trouble:
      severity: critical
      topics: [nacos]
      title: {en: 'the Nacos plugin of Dify lacks a field of its credentials', zh: 'Dify 的 Nacos 插件缺少一个凭据字段'}
      cause: {en: 'Old versions of the plugin want accessKey and secretKey even where you log in by user name. Dify 1.7 and later no longer hands over fields that are empty.', zh: '旧版插件即使使用用户名登录也要求 accessKey 和 secretKey。Dify 1.7 起不再传递空字段。'}
      remedy: {en: 'Update the plugin Nacos MCP to 0.0.4 or later, delete its authorization and enter it again. Until then write any word into accessKey and secretKey, if the form shows them.', zh: '将 Nacos MCP 插件升级到 0.0.4 或更高版本，删除授权后重新填写。在此之前，若表单中有 accessKey 和 secretKey，可填入任意内容。'}
      see: https://github.com/nacos-group/nacos-dify-plugins/issues/12
    source: {class: 'nacos-dify-plugins', versions: '<0.0.4'}
    samples:
      - line: 'An error occurred in the plugin, please contact the author of nacos/nacos_mcp/nacos_mcp for help, error type: KeyError, error details: ''nacos_accessKey'''
      - line: 'KeyError: ''nacos_secretKey'''
  - id: reasons-others-byhand.mcp-router-setting
    says: {en: 'nacos-mcp-router misses a setting', zh: 'nacos-mcp-router 缺少配置'}
    reason: '^.*(?<name>nacosAddr|passwd|userName) must be a non-empty string'
    trouble:
      severity: critical
      title: {en: 'nacos-mcp-router lacks a setting ({name})', zh: 'nacos-mcp-router 缺少配置（{name}）'}
      cause: {en: 'The variables of the process are empty. Programs such as Cursor or Claude pass only those that are in their own settings.', zh: '进程的环境变量为空。Cursor、Claude 等程序只传递其自身配置中写明的变量。'}
      remedy: {en: 'Set NACOS_ADDR (nacos.example:8848), NACOS_USERNAME and NACOS_PASSWORD, in the "env" block of the MCP settings.', zh: '在 MCP 配置的 env 中设置 NACOS_ADDR（nacos.example:8848）、NACOS_USERNAME 和 NACOS_PASSWORD。'}
    source: {class: 'nacos-mcp-router', versions: 'all'}
    samples:
      - line: 'ValueError: passwd must be a non-empty string'
        fields: {name: 'passwd'}
      - line: 'ValueError: nacosAddr must be a non-empty string'
        fields: {name: 'nacosAddr'}
      - line: 'ValueError: userName must be a non-empty string'
        fields: {name: 'userName'}
  - id: reasons-others-byhand.mcp-router-request
    says: {en: 'nacos-mcp-router cannot read the MCP servers of Nacos', zh: 'nacos-mcp-router 无法读取 Nacos 中的 MCP 服务'}
    reason: '^.*(?:failed to request with NACOS server, uri: .{1,400}?, code: (?<status>\d{3})|failed to get mcp server list\b)'
    trouble:
      severity: warning
      topics: [nacos]
      title: {en: 'nacos-mcp-router cannot read the MCP servers of Nacos', zh: 'nacos-mcp-router 无法读取 Nacos 中的 MCP 服务'}
      cause: {en: '403: username or password is wrong. 404: the server is older than 3.0, or the address leads to the console (8080).', zh: '403 表示用户名或密码错误；404 表示服务端低于 3.0，或地址指向控制台（8080）。'}
      remedy: {en: 'Set NACOS_ADDR to nacos.example:8848 of a Nacos 3.x, and a login that works in its console.', zh: '把 NACOS_ADDR 设为 Nacos 3.x 的 nacos.example:8848，并使用能登录控制台的账号。'}
    source: {class: 'nacos-mcp-router', versions: 'all'}
    samples:
      - line: 'failed to request with NACOS server, uri: /nacos/v3/admin/ai/mcp/list?pageNo=1, code: 404, response: b'''''
        fields: {status: '404'}
      - line: 'failed to get mcp server list response'
  - id: reasons-others-byhand.mcp-proxy
    says: {en: 'nacos-mcp-router cannot start the MCP server behind it', zh: 'nacos-mcp-router 无法启动被代理的 MCP 服务'}
    reason: '^.*(?:failed to initialize proxied MCP server|failed to init proxied mcp:|proxied_mcp_name must be set|NacosMcpRouterException: failed to init mcp server)'
    trouble:
      severity: critical
      title: {en: 'nacos-mcp-router cannot start the MCP server behind it', zh: 'nacos-mcp-router 无法启动被代理的 MCP 服务'}
      cause: {en: 'In MODE=proxy it needs the name of one server in PROXIED_MCP_NAME, and that server has to exist in Nacos and answer.', zh: 'MODE=proxy 时需要用 PROXIED_MCP_NAME 指定一个服务，且该服务要存在于 Nacos 中并能响应。'}
      remedy: {en: 'Compare the name with the MCP list in the console. Start the command of that server by hand to see why it fails.', zh: '与控制台的 MCP 列表核对名称，并手动执行该服务的启动命令查看失败原因。'}
      see: https://github.com/nacos-group/nacos-mcp-router/issues/19
    source: {class: 'nacos-mcp-router', versions: 'all'}
    samples:
      - line: 'NacosMcpRouterException: failed to initialize proxied MCP server orders-mcp'
      - line: 'NameError: failed to init proxied mcp: orders-mcp'
      - line: 'NacosMcpRouterException: proxied_mcp_name must be set in proxy mode'
      - line: 'nacos_mcp_router.router_exceptions.NacosMcpRouterException: failed to init mcp server'
  - id: reasons-others-byhand.mcp-install
    says: {en: 'nacos-mcp-router cannot connect to an MCP server that it found in Nacos', zh: 'nacos-mcp-router 无法连接在 Nacos 中找到的 MCP 服务'}
    reason: '^.*failed to install mcp server: ?(?<name>[\w.-]{1,100})'
    trouble:
      severity: warning
      title: {en: 'nacos-mcp-router cannot connect to the MCP server {name}', zh: 'nacos-mcp-router 无法连接 MCP 服务 {name}'}
      cause: {en: 'It is in Nacos, but its address does not answer, or it was restarted and the old connection is dead.', zh: 'Nacos 中有该服务，但其地址没有响应，或服务重启后旧连接已失效。'}
      remedy: {en: 'Try the address from the MCP page of the console with curl. Restart the router, and update it: uvx nacos-mcp-router@latest', zh: '用 curl 测试控制台 MCP 页面中的地址。重启 router 并升级：uvx nacos-mcp-router@latest'}
      see: https://github.com/alibaba/nacos/issues/13582
    source: {class: 'nacos-mcp-router', versions: 'all'}
    samples:
      - line: '2026-01-05 17:42:10 | nacos_mcp_router | WARNING  | failed to install mcp server: orders-mcp'
        fields: {name: 'orders-mcp'}
  - id: reasons-others-byhand.mcp-first
    says: {en: 'Nacos does not have this MCP server yet; that is normal at its first start', zh: 'Nacos 中还没有该 MCP 服务，首次启动时属正常'}
    reason: '^.*can not found McpServer info from nacos'
    trouble:
      severity: info
      topics: [nacos]
      title: {en: 'Nacos does not have this MCP server yet; that is normal at its first start', zh: 'Nacos 中还没有该 MCP 服务，首次启动时属正常'}
      cause: {en: 'The program looks first, and then registers itself.', zh: '程序先查询，再注册自己。'}
      remedy: {en: 'Check in the MCP page of the console whether it appears after some seconds.', zh: '几秒后在控制台的 MCP 页面确认它是否出现。'}
      see: https://github.com/nacos-group/nacos-mcp-wrapper-python/issues/18
    source: {class: 'nacos-mcp-wrapper-python', versions: 'all'}
    samples:
      - line: 'can not found McpServer info from nacos,orders-mcp,version:1.0.0'
  - id: reasons-others-byhand.mcp-different
    says: {en: 'an MCP server is in Nacos with other data under the same version', zh: 'Nacos 中同一版本的 MCP 服务信息不一致'}
    reason: '^.*mcp server info is not compatible, ?(?<name>[\w.-]{1,100})'
    trouble:
      severity: critical
      topics: [nacos]
      title: {en: 'the MCP server {name} is in Nacos with other data under the same version', zh: 'Nacos 中同一版本的 MCP 服务 {name} 信息不一致'}
      cause: {en: 'Kind, address or tools changed, and a version that is published is not overwritten.', zh: '协议、地址或工具有变化，而已发布的版本不会被覆盖。'}
      remedy: {en: 'Raise "version" in the program, or delete the old entry in the MCP page of the console.', zh: '在程序中提高 version，或在控制台的 MCP 页面删除旧条目。'}
    source: {class: 'nacos-mcp-wrapper-python', versions: 'all'}
    samples:
      - line: 'mcp server info is not compatible,orders-mcp,version:1.0.0,reason:type not match'
        fields: {name: 'orders-mcp'}
  - id: reasons-project-beside.mcp-register-failed
    says: {en: 'an MCP server could not register at Nacos', zh: 'MCP 服务未能注册到 Nacos'}
    reason: '^.*Failed to register mcp server (?:service )?to nacos$'
    trouble:
      severity: warning
      topics: [nacos]
      wraps: true
      title: {en: 'an MCP server could not register at Nacos', zh: 'MCP 服务未能注册到 Nacos'}
      cause: {en: 'The exception below names the reason. Often port 9848 does not answer, the login is missing, or the Nacos server is older than 3.0.', zh: '下面的异常写有原因。常见为 9848 端口没有响应、缺少登录信息，或 Nacos 服务端低于 3.0。'}
      remedy: {en: 'Try nc -vz HOST 9848 (main port + 1000). Set spring.ai.alibaba.mcp.nacos.server-addr, username and password, in Python SERVER_ADDR, USERNAME and PASSWORD of NacosSettings.', zh: '执行 nc -vz HOST 9848（主端口 + 1000）。设置 spring.ai.alibaba.mcp.nacos.server-addr、username 和 password；Python 为 NacosSettings 的 SERVER_ADDR、USERNAME、PASSWORD。'}
      see: https://github.com/nacos-group/nacos-mcp-wrapper-python/issues/20
    source: {class: 'spring-ai-alibaba, nacos-mcp-wrapper-python', versions: 'all'}
    samples:
      - line: 'c.a.c.a.m.n.registry.NacosMcpRegister    : Failed to register mcp server service to nacos'
      - line: 'c.a.c.ai.mcp.register.NacosMcpRegister   : Failed to register mcp server to nacos'
  - id: reasons-project-beside.mcp-services-unset
    says: {en: 'the MCP gateway does not know which services it offers as tools', zh: 'MCP 网关没有配置要提供哪些服务'}
    reason: '^.*No service names configured, no tools will be (?:initialized|watched)'
    trouble:
      severity: notice
      title: {en: 'the MCP gateway does not know which services it offers as tools', zh: 'MCP 网关没有配置要提供哪些服务'}
      cause: {en: 'Its list of service names is empty, so it has no tools.', zh: '服务名列表为空，因此没有任何工具。'}
      remedy: {en: 'Set spring.ai.alibaba.mcp.gateway.nacos.service-names[0]=NAME, with the name as it is in the MCP list of the Nacos console.', zh: '设置 spring.ai.alibaba.mcp.gateway.nacos.service-names[0]=名称，与 Nacos 控制台 MCP 列表中的名称一致。'}
      see: https://github.com/alibaba/spring-ai-alibaba/issues/974
    source: {class: 'spring-ai-alibaba', versions: '1.0'}
    samples:
      - line: '2026-05-26 16:56:42.141 [] WARN [main] [DynamicToolsInitializer:73] - No service names configured, no tools will be initialized'
      - line: 'No service names configured, no tools will be watched'
  - id: reasons-project-beside.mcp-endpoint-missing
    says: {en: 'an MCP tool has no running service behind it', zh: 'MCP 工具没有可用的后端服务'}
    reason: '^.*No available endpoint found for service: ?(?<name>[\w.@-]{1,150})'
    trouble:
      severity: warning
      title: {en: 'the MCP tool has no running service behind it: {name}', zh: 'MCP 工具没有可用的后端服务：{name}'}
      cause: {en: 'The tool is in Nacos, but its service has no healthy instance.', zh: 'Nacos 中有该工具，但其后端服务没有健康实例。'}
      remedy: {en: 'Look in the list of services for {name}: namespace and group have to be those in the description of the MCP server. Start the service if it is missing.', zh: '在服务列表查找 {name}，命名空间和分组须与 MCP 服务描述一致；若没有，请启动该服务。'}
    source: {class: 'spring-ai-alibaba', versions: 'all'}
    samples:
      - line: 'java.lang.RuntimeException: No available endpoint found for service: weather-service'
        fields: {name: 'weather-service'}
  - id: reasons-project-beside.mcp-server-missing
    says: {en: 'an application does not find an MCP server in Nacos', zh: '应用在 Nacos 中找不到 MCP 服务'}
    reason: '^.*Can not find mcp server from nacos: ?(?<name>\S{1,150})'
    trouble:
      severity: critical
      topics: [nacos]
      title: {en: 'the application does not find the MCP server {name} in Nacos', zh: '应用在 Nacos 中找不到 MCP 服务 {name}'}
      cause: {en: 'It is not registered, has another name or version, or is in another namespace.', zh: '该服务没有注册，名称或版本不同，或在其他命名空间。'}
      remedy: {en: 'Compare name and version in the client''s settings (spring.ai.alibaba.mcp.nacos.client...) with the MCP list of the console. The MCP server has to be started first.', zh: '核对客户端配置（spring.ai.alibaba.mcp.nacos.client…）与控制台 MCP 列表中的名称和版本。需要先启动 MCP 服务。'}
    source: {class: 'spring-ai-alibaba', versions: 'all'}
    samples:
      - line: 'com.alibaba.nacos.api.exception.NacosException: Can not find mcp server from nacos: time-server'
        fields: {name: 'time-server'}
  - id: reasons-project-beside.mcp-tools-unparsed
    says: {en: 'the description of an MCP server could not be read from Nacos', zh: '无法从 Nacos 读取 MCP 服务描述'}
    reason: '^.*Failed to get or parse nacos mcp (?:server|service tools) info \('
    trouble:
      severity: warning
      topics: [nacos]
      wraps: true
      title: {en: 'the description of an MCP server could not be read from Nacos', zh: '无法从 Nacos 读取 MCP 服务描述'}
      cause: {en: 'The request failed, or the content is from another version of Nacos.', zh: '请求失败，或内容来自其他版本的 Nacos。'}
      remedy: {en: 'Read the exception below. Use spring-ai-alibaba 1.0.0.2 or later, and give the client a user that may read the namespace. {if <3.0.1}Use Nacos 3.0.1 or later.{/}', zh: '查看下面的异常。使用 spring-ai-alibaba 1.0.0.2 以上，并为客户端配置有该命名空间读权限的用户。{if <3.0.1}请使用 Nacos 3.0.1 以上。{/}'}
    source: {class: 'spring-ai-alibaba', versions: 'all'}
    samples:
      - line: 'Failed to get or parse nacos mcp server info (mcpName weather)'
      - line: 'Failed to get or parse nacos mcp service tools info (mcpName weather)'
  - id: reasons-project-beside.mcp-no-tools
    says: {en: 'an MCP server in Nacos has no tools', zh: 'Nacos 中的 MCP 服务没有工具'}
    reason: '^.*No (?:tools defined|service detail info found) for service: ?(?<name>[\w.@-]{1,150})'
    trouble:
      severity: notice
      topics: [nacos]
      title: {en: 'the MCP server {name} has no tools in Nacos', zh: 'Nacos 中的 MCP 服务 {name} 没有工具'}
      cause: {en: 'Its description was made without tools, or is not there.', zh: '创建描述时没有添加工具，或没有该描述。'}
      remedy: {en: 'Open it in the MCP list of the console and add tools there, or let the server register them itself.', zh: '在控制台的 MCP 列表中打开并添加工具，或由服务自动注册。'}
    source: {class: 'spring-ai-alibaba', versions: 'all'}
    samples:
      - line: 'No tools defined for service: weather'
        fields: {name: 'weather'}
      - line: 'No service detail info found for service: weather,do not update'
        fields: {name: 'weather'}
  - id: reasons-project-beside.mcp-client-start
    says: {en: 'the application could not connect to an MCP server', zh: '应用无法连接 MCP 服务'}
    reason: '^.*Client failed to initialize (?:by explicit API call|listing tools|calling tool)'
    trouble:
      severity: critical
      title: {en: 'the application could not connect to an MCP server', zh: '应用无法连接 MCP 服务'}
      cause: {en: 'The server does not run, does not speak the set transport (SSE, streamable HTTP or stdio), or has another path than the client asks.', zh: 'MCP 服务没有运行、传输方式不一致（SSE、Streamable HTTP 或 stdio），或路径与客户端不同。'}
      remedy: {en: 'Open http://server.example:8080/sse (for streamable HTTP /mcp) with curl -i. Set the same transport on both sides, and put spring.ai.mcp.client.initialized=false to start without the server.', zh: '用 curl -i 访问 http://server.example:8080/sse（Streamable HTTP 为 /mcp）。两边使用相同的传输方式；若要在服务不可用时启动，设置 spring.ai.mcp.client.initialized=false。'}
    source: {class: 'Spring AI, MCP Java SDK', versions: 'all'}
    samples:
      - line: 'java.lang.RuntimeException: Client failed to initialize by explicit API call'
      - line: 'io.modelcontextprotocol.spec.McpError: Client failed to initialize listing tools'
      - line: 'Client failed to initialize calling tool'
  - id: reasons-project-beside.mcp-client-silent
    says: {en: 'a reactive call got no answer in time; in Spring AI it is usually a call to an MCP server', zh: '响应式调用超时；在 Spring AI 中通常是对 MCP 服务的调用'}
    reason: '^.*within \d{1,9}ms in ''source\(MonoCreate\)'''
    trouble:
      severity: warning
      title: {en: 'a reactive call got no answer in time; in Spring AI it is usually a call to an MCP server', zh: '响应式调用超时；在 Spring AI 中通常是对 MCP 服务的调用'}
      cause: {en: 'The tool takes longer than the client waits, or a proxy in front of the server holds the event stream back.', zh: '工具执行时间超过客户端等待时间，或服务前的代理缓存了事件流。'}
      remedy: {en: 'Raise spring.ai.mcp.client.request-timeout=60s. In nginx write proxy_buffering off; for the path of the server.', zh: '调大 spring.ai.mcp.client.request-timeout=60s。nginx 中对该路径设置 proxy_buffering off;'}
    source: {class: 'MCP Java SDK', versions: 'all'}
    samples:
      - line: 'java.util.concurrent.TimeoutException: Did not observe any item or terminal signal within 20000ms in ''source(MonoCreate)'' (and no fallback has been configured)'
  - id: reasons-project-beside.mcp-session-gone
    says: {en: 'an MCP server does not know the connection of a client any more', zh: 'MCP 服务已不认识客户端的会话'}
    reason: '^.*(?:McpError: Session not found|McpTransportSessionNotFoundException)'
    trouble:
      severity: warning
      title: {en: 'an MCP server does not know the connection of a client any more', zh: 'MCP 服务已不认识客户端的会话'}
      cause: {en: 'It was restarted, or there are several of them and a request went to a different one.', zh: '服务已重启；或有多个实例，后续请求到了另一个实例。'}
      remedy: {en: 'Start the client again. With several instances let the proxy send one client always to the same server.', zh: '重启客户端。多实例时让代理把同一客户端固定到同一实例。'}
    source: {class: 'MCP Java SDK', versions: 'all'}
    samples:
      - line: 'io.modelcontextprotocol.spec.McpError: Session not found: 5f1c'
      - line: 'io.modelcontextprotocol.spec.McpTransportSessionNotFoundException: Session 5f1c not found'
  - id: reasons-project-beside.mcp-tools-twice
    says: {en: 'two tools of an AI application have the same name', zh: 'AI 应用中有两个同名工具'}
    reason: '^.*Multiple tools with the same name \((?<name>[^)]{1,150})\)'
    trouble:
      severity: critical
      title: {en: 'two tools have the same name: {name}', zh: '有两个同名工具：{name}'}
      cause: {en: 'They come from two MCP servers, or the same server was found twice: from the settings and from Nacos.', zh: '来自两个 MCP 服务，或同一服务既在本地配置又从 Nacos 发现。'}
      remedy: {en: 'Remove the local entry of the server (spring.ai.mcp.client.sse.connections), or rename one of the tools.', zh: '去掉本地配置中的连接（spring.ai.mcp.client.sse.connections），或重命名其中一个工具。'}
    source: {class: 'Spring AI', versions: 'all'}
    samples:
      - line: 'java.lang.IllegalStateException: Multiple tools with the same name (getWeather)'
        fields: {name: 'getWeather'}
  - id: reasons-project-beside.mcp-model-key
    says: {en: 'the application has no key for its AI model', zh: '应用没有配置大模型的 API Key'}
    reason: '^.*(?:DashScope|OpenAI) API key must be set'
    trouble:
      severity: critical
      title: {en: 'the application has no key for its AI model', zh: '应用没有配置大模型的 API Key'}
      cause: {en: 'The setting is missing, or the configuration in Nacos that holds it was not loaded.', zh: '缺少该配置，或没有加载到 Nacos 中含该配置的 dataId。'}
      remedy: {en: 'Set spring.ai.dashscope.api-key or spring.ai.openai.api-key, best from an environment variable, and check in the start log whether the dataId was loaded.', zh: '设置 spring.ai.dashscope.api-key 或 spring.ai.openai.api-key，建议取自环境变量，并在启动日志中确认 dataId 是否已加载。'}
    source: {class: 'Spring AI', versions: 'all'}
    samples:
      - line: 'java.lang.IllegalArgumentException: DashScope API key must be set. Use the connection property: spring.ai.dashscope.api-key'
      - line: 'OpenAI API key must be set. Use the connection property: spring.ai.openai.api-key or spring.ai.openai.chat.api-key property.'
  - id: reasons-project-beside.mcp-prompt-missing
    says: {en: 'Nacos has no prompt of the name that was asked for', zh: '没有所请求的 Prompt'}
    reason: '^.*Prompt不存在，promptKey: ?(?<name>[^，,]{1,150})'
    trouble:
      severity: warning
      title: {en: 'there is no prompt {name}', zh: '没有名为 {name} 的 Prompt'}
      cause: {en: 'It was not created yet, or is in another namespace.', zh: '尚未创建，或在其他命名空间。'}
      remedy: {en: 'Create it first, in the admin page of Spring AI Alibaba or in the console of Nacos.', zh: '先在 Spring AI Alibaba 管理页面或 Nacos 控制台创建。'}
    source: {class: 'spring-ai-alibaba-admin', versions: 'all'}
    samples:
      - line: 'Prompt不存在，promptKey: orders-assistant，请先创建对应的Prompt'
        fields: {name: 'orders-assistant'}
  - id: reasons.bean-ai-client
    says: {en: 'the application could not set up its AI model or its MCP tools', zh: '应用无法初始化 AI 模型或 MCP 工具'}
    reason: '^.*Error creating bean with name ''(?:chatClientBuilder|toolCallingManager|toolCallbackResolver|\w{0,40}[Mm]cp(?:Sync|Async)?(?:Clients?|ToolCallbacks))''(?!.{0,3000}(?:nested exception is|with message:) (?!java\.lang\.reflect))'
    trouble:
      severity: critical
      wraps: true
      title: {en: 'the application could not set up its AI model or its MCP tools', zh: '应用无法初始化 AI 模型或 MCP 工具'}
      cause: {en: 'Spring AI connects to its MCP servers and reads the key of the model while it starts.', zh: 'Spring AI 在启动时连接 MCP 服务并读取模型的密钥。'}
      remedy: {en: 'Read the last "Caused by:". Start the MCP servers before this application, and see that the Nacos console lists them under the name, version and namespace that it asks for. Check that the api-key of the model is set.', zh: '查看最后一个 "Caused by:"。先启动 MCP 服务再启动本应用，并确认 Nacos 控制台中的名称、版本和命名空间与应用配置一致。确认已设置模型的 api-key。'}
    source: {class: 'Spring AI', versions: 'all'}
    samples:
      - line: 'Error creating bean with name ''toolCallbackResolver'''
      - line: 'Error creating bean with name ''toolCallingManager'''
      - line: 'Error creating bean with name ''mcpToolCallbacks'''
      - line: 'Error creating bean with name ''mcpAsyncClients'''
      - line: 'Error creating bean with name ''mcpSyncClients'' defined in class path resource [a/B.class]'
      - line: 'Error creating bean with name ''chatClientBuilder'''
    refuses:
      - 'Error creating bean with name ''mcpSyncClients'': failed; nested exception is java.lang.IllegalStateException'
      - 'Error creating bean with name ''mcpSyncClients'': threw exception with message: no key'
