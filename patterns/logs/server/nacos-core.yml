# nacos.log: addresses, files, plugins and exceptions.
log: nacos
patterns:
  - id: nacos-core.exceptions-failed
    says: {en: 'a request to the API failed; the text says why', zh: '接口请求失败，文本说明原因', errors: true}
    level: ERROR
    match: '^CONSOLE.*$'
    source: {class: 'ConsoleExceptionHandler', versions: '>=1.2.1'}
    samples:
      - line: 'CONSOLE'
  - id: nacos-core.members
    says: {en: 'nodes are balanced, asked or listed', zh: '节点均衡、查询与列表'}
    level: INFO
    match: '^(?:Smart reload request receive,requestIp=.*|Over load limit server list =.*|Low load limit server list =.*|Reload task submit ,fromServer =.*)$'
    source: {class: 'ServerLoaderController, ServerLoaderControllerV3, NacosServerLoaderService', versions: '>=2.0.1'}
    samples:
      - line: 'Smart reload request receive,requestIp=10.0.0.2:8848'
      - line: 'Over load limit server list =10.0.0.2:8848'
      - line: 'Low load limit server list =10.0.0.2:8848'
      - line: 'Reload task submit ,fromServer =10.0.0.2:8848,toServer=10.0.0.2:8848, '
  - id: nacos-core.members-failed
    says: {en: 'nodes are balanced, asked or listed', zh: '节点均衡、查询与列表', errors: true}
    match: '^(?:Fail to loader self server.*|Fail to loader member=.*|Get metrics fail,member=.*|Get self metrics fail.*|Get  metrics timeout,metrics info may not complete\..*)$'
    source: {class: 'NacosServerLoaderService, ServerLoaderController, NacosMaintainerClientHolder', versions: '>=2.0.1'}
    samples:
      - line: 'Fail to loader self server'
      - line: 'Fail to loader member=Member{ip=''10.0.0.2'', port=8848, state=UP, extendInfo={raftPort=7848, version=2.1.2}},response=value'
      - line: 'Get metrics fail,member=Member{ip=''10.0.0.2'', port=8848, state=UP, extendInfo={raftPort=7848, version=2.1.2}}'
      - line: 'Get self metrics fail'
      - line: 'Get  metrics timeout,metrics info may not complete.'
  - id: nacos-core.console-members-failed
    says: {en: 'a console that runs by itself could not turn to the changed list of nodes', zh: '独立部署的控制台未能切换到新的节点列表'}
    level: WARN
    match: '^Nacos Server members changed, but build new maintain client failed with:.*$'
    trouble:
      severity: warning
      title: {en: 'the console on {node} still uses the old list of nodes', zh: '{node} 上的控制台仍访问旧的节点列表'}
      cause: {en: 'The list was changed, but no connection to the new nodes could be set up.', zh: '节点列表已变更，但未能建立到新节点的客户端。'}
      remedy: {en: 'Check the list in conf/cluster.conf of the console, then restart it.', zh: '检查控制台的 conf/cluster.conf，然后重启控制台。'}
    source: {class: 'NacosMaintainerClientHolder', versions: '>=3.0.0'}
    samples:
      - line: 'Nacos Server members changed, but build new maintain client failed with: '
  - id: nacos-core.address
    says: {en: 'this node''s own address is looked for', zh: '查找本机地址'}
    match: '^(?:Testing interface: .*|Found non-loopback interface: .*|Ignoring address: .*|Ignoring interface: .*|Network interface can not get isUp, exception:\s*)$'
    source: {class: 'InetUtils', versions: 'all'}
    samples:
      - line: 'Testing interface: naming'
      - line: 'Found non-loopback interface: naming'
      - line: 'Ignoring address: 10.0.0.2:8848'
      - line: 'Ignoring interface: naming'
      - line: 'Network interface can not get isUp, exception: '
  - id: nacos-core.address-failed
    says: {en: 'this node''s own address is looked for', zh: '查找本机地址', errors: true}
    match: '^(?:Cannot get first non-loopback address.*|Unable to retrieve localhost.*|the domain: ''[^'']*+'' can not be resolved.*|refresh ip error.*|\[OperatingSystemBeanManager\] Failed to load operating system bean class\..*)$'
    source: {class: 'InetUtils, OperatingSystemBeanManager', versions: 'all'}
    samples:
      - line: 'Cannot get first non-loopback address'
      - line: 'Unable to retrieve localhost'
      - line: 'the domain: ''value'' can not be resolved'
      - line: 'refresh ip error'
      - line: '[OperatingSystemBeanManager] Failed to load operating system bean class.'
  - id: nacos-core.files
    says: {en: 'files of this node are read, watched or stored', zh: '读取、监听或保存本机文件'}
    level: INFO
    match: '^(?:snapshot load from : .*|Complete database recovery)$'
    source: {class: 'DerbySnapshotOperation', versions: '>=2.3.2'}
    samples:
      - line: 'snapshot load from : /home/nacos/data, and copy to : /home/nacos/data'
      - line: 'Complete database recovery'
  - id: nacos-core.files-failed
    says: {en: 'files of this node are read, watched or stored', zh: '读取、监听或保存本机文件', errors: true}
    level: ERROR
    match: '^(?:\[DiskUtils\] can''t create directory.*|\[WatchFileCenter\] shutdown has error :.*|An exception occurred during file listening :.*|File change event callback error :.*|Fail to compress snapshot, path=.*|Fail to load snapshot, path=.*|data import has error :.*|execute sql modify operation failed : .*|An timeout exception occurred during the update operation.*|An exception occurred during the update operation : .*)$'
    source: {class: 'WatchFileCenter, DiskUtils, DerbySnapshotOperation, DistributedDatabaseOperateImpl', versions: '>=1.3.2'}
    samples:
      - line: '[DiskUtils] can''t create directory'
      - line: '[WatchFileCenter] shutdown has error : {}'
      - line: 'An exception occurred during file listening : {}'
      - line: 'File change event callback error : {}'
      - line: 'Fail to compress snapshot, path=/home/nacos/data, file list=/home/nacos/data, {}.'
      - line: 'Fail to load snapshot, path=/home/nacos/data, file list=/home/nacos/data, {}.'
      - line: 'data import has error :'
      - line: 'execute sql modify operation failed : java.net.ConnectException: Connection refused'
      - line: 'An timeout exception occurred during the update operation'
      - line: 'An exception occurred during the update operation : {}'
  - id: nacos-core.abilities-failed
    says: {en: 'settings and abilities of this node', zh: '本节点的配置与能力', errors: true}
    level: WARN
    match: '^(?:Upgrade .* config from env failed, will use old value.*|Get Distro config from env failed, will use default value|Metrics init failed :.*|Build ModuleState failed in builder:.*|reBuild ModuleState failed in builder:.*|Update ability config from env failed, use old val, ability : .*)$'
    source: {class: 'AbstractDynamicConfig, NacosMeterRegistryCenter, ModuleStateHolder, AbilityConfigs', versions: '>=2.0.3'}
    samples:
      - line: 'Get Distro config from env failed, will use default value'
      - line: 'Upgrade naming config from env failed, will use old value'
      - line: 'Metrics init failed :'
      - line: 'Build ModuleState failed in builder:com.alibaba.nacos.core.Handler'
      - line: 'reBuild ModuleState failed in builder:com.alibaba.nacos.core.Handler'
      - line: 'Update ability config from env failed, use old val, ability : com.alibaba.nacos.naming.iplist.ephemeral.public##DEFAULT_GROUP@@order-svc , because : {}'
  - id: nacos-core.ai
    says: {en: 'the registry of AI services (3.x)', zh: 'AI 服务注册（3.x）'}
    match: '^(?:Cache disabled, querying directly from database for mcpId: .*|Cache hit for mcpId: .*|Cache miss for mcpId: .*, querying database|Updated cache for mcpId: .*|Cache disabled, querying directly from database for name: .*|Cache hit for name: .*|Cache miss for name: .*|Updated cache for name: .*|Searching from database: namespaceId=.*|Updated cache with .* entries from search results|Found MCP server in database: mcpId=.*|MCP server not found in database: mcpId=.*|Found MCP server in database: name=.*|MCP server not found in database: name=.*|Starting cache sync task|Syncing cache from database|Synced .* MCP servers for namespace: .*|Cache stats: hitCount=.*|Cache cleared|Manual cache sync triggered|Removing cache entry by name: namespaceId=.*|Cache is disabled, ignoring cache removal by name: namespaceId=.*|Removing cache entry by ID: mcpId=.*|Cache is disabled, ignoring cache removal by ID: mcpId=.*|\[[^\]]*+\] register endpoint .*|\[[^\]]*+\] de-register endpoint .*|Release new mcp server .*|Mcp Server .* and target version .* already exist\.|Mcp Server .* released, Mcp Server id: .*|Cache invalidated after updateMcpServer: namespaceId=.*|Cache invalidated after DB operation: namespaceId=.*)$'
    source: {class: 'CachedMcpServerIndex, McpServerEndpointRequestHandler, ReleaseMcpServerRequestHandler, McpServerOperationService', versions: '>=3.0.3'}
    samples:
      - line: 'Cache disabled, querying directly from database for mcpId: value'
      - line: 'Cache hit for mcpId: value'
      - line: 'Cache miss for mcpId: value, querying database'
      - line: 'Updated cache for mcpId: value'
      - line: 'Cache disabled, querying directly from database for name: public:naming'
      - line: 'Cache hit for name: public:naming'
      - line: 'Cache miss for name: public:naming, querying database'
      - line: 'Updated cache for name: public:naming'
      - line: 'Searching from database: namespaceId=public, name=naming, search=value, pageNo=value, limit=value'
      - line: 'Updated cache with 12 entries from search results'
      - line: 'Found MCP server in database: mcpId=value, namespaceId=public'
      - line: 'MCP server not found in database: mcpId=value'
      - line: 'Found MCP server in database: name=public:naming, mcpId=true'
      - line: 'MCP server not found in database: name=public:naming'
      - line: 'Starting cache sync task'
      - line: 'Syncing cache from database'
      - line: 'Synced 12 MCP servers for namespace: public'
      - line: 'Cache stats: hitCount=12, missCount=12, evictionCount=12, size=12, hitRate=%.2f%%'
      - line: 'Cache cleared'
      - line: 'Manual cache sync triggered'
      - line: 'Removing cache entry by name: namespaceId=public, mcpName=naming'
      - line: 'Cache is disabled, ignoring cache removal by name: namespaceId=public, mcpName=naming'
      - line: 'Removing cache entry by ID: mcpId=value'
      - line: 'Cache is disabled, ignoring cache removal by ID: mcpId=value'
      - line: '[1695112233445_10.1.1.5_54321] register endpoint 10.0.0.2:8848:8080 version InstanceRequest for mcp server: InstanceRequest'
      - line: '[1695112233445_10.1.1.5_54321] de-register endpoint 10.0.0.2:8848:8080 version InstanceRequest for mcp server: InstanceRequest'
      - line: 'Release new mcp server 10.0.0.2:8848, version 10.0.0.2:8848 into namespaceId public from connectionId 1695112233445_10.1.1.5_54321.'
      - line: 'Mcp Server 10.0.0.2:8848 and target version value already exist.'
      - line: 'Mcp Server 10.0.0.2:8848 released, Mcp Server id: value'
      - line: 'Cache invalidated after updateMcpServer: namespaceId=public, oldName=naming, newName=naming, id=10.0.0.2:8848'
      - line: 'Cache invalidated after DB operation: namespaceId=public, mcpName=naming, mcpId=10.0.0.2:8848'
  - id: nacos-core.ai-failed
    says: {en: 'the registry of AI services (3.x)', zh: 'AI 服务注册（3.x）', errors: true}
    match: '^(?:Error during cache sync task.*|Error syncing cache for namespace: .*|Mcp Server .* released failed\..*|Failed to invalidate cache after updateMcpServer: namespaceId=.*|Failed to invalidate cache after DB operation: namespaceId=.*|Deserialize .* from .* failed,.*)$'
    trouble:
      severity: notice
      unless: [starting]
      title: {en: '{node} had an error in its registry of AI services', zh: '{node} 的 AI 服务注册出错'}
      cause: {en: 'The database did not answer, or the description of an MCP server could not be read or stored. Clients may get an older description; discovery of other services is not affected.', zh: '数据库没有响应，或某个 MCP 服务的描述无法读取或保存。客户端可能得到较旧的描述；其他服务的发现不受影响。'}
      remedy: {en: 'The end of the line, or the exception below it, says why. If the module is not used, {setting:extension.ai.enabled}=false switches it off.', zh: '行尾或下方的异常说明了原因。若不使用该模块，可设置 {setting:extension.ai.enabled}=false 关闭。'}
    source: {class: 'AiEnabledFilter, CachedMcpServerIndex, ReleaseMcpServerRequestHandler, McpServerOperationService, McpRequestUtil', versions: '>=3.0.3'}
    samples:
      - line: 'Error during cache sync task'
      - line: 'Error syncing cache for namespace: public'
      - line: 'Mcp Server 10.0.0.2:8848 released failed.'
      - line: 'Failed to invalidate cache after updateMcpServer: namespaceId=public, oldName=naming, newName=naming, id=10.0.0.2:8848, error=java.net.ConnectException: Connection refused'
      - line: 'Failed to invalidate cache after DB operation: namespaceId=public, mcpName=naming, mcpId=10.0.0.2:8848, error=java.net.ConnectException: Connection refused'
      - line: 'Deserialize value from value failed, '
  - id: nacos-core.ai-ignored
    says: {en: 'the registry of AI services (3.x) left out something that was not needed', zh: 'AI 服务注册（3.x）忽略了不需要的操作'}
    level: WARN
    match: '^(?:Invalid parameters for getMcpServerByName: .*|shutting down sync task schedule executor failed.*|Cache is disabled, manual sync ignored.*)$'
    harmless: true
    source: {class: 'CachedMcpServerIndex', versions: '>=3.0.3'}
    samples:
      - line: 'Invalid parameters for getMcpServerByName: namespaceId=public, name=naming'
      - line: 'shutting down sync task schedule executor failed'
      - line: 'Cache is disabled, manual sync ignored'
  - id: nacos-core.ai-tasks
    says: {en: 'a background task of the AI registry starts, ends, or is left to another node', zh: 'AI 注册中心的后台任务开始、结束，或由其他节点执行'}
    level: INFO
    match: '^(?:AI resource index (?:backfill completed: |reconciliation lease was taken ).*|Skip AI resource index backfill .*|Historical A2A reconciliation is inactive .*|MCP (?:lifecycle reconciliation completed: |management authority is ).*|Persisted permanent MCP \w+ marker|Stopping legacy MCP cache .*|Took over expired MCP .*|No legacy prompt data found .*|Registered AiResourceStorage: .*|Using (?:AI resource vector index provider|PromptLegacyDataReader): .*|Loaded pipeline plugin: .*|Copilot config(?: storage initialized .*|uration refreshed))$'
    source: {class: 'the AI module', versions: '>=3.2.0', basis: log}
    samples:
      - line: 'AI resource index backfill completed: scanned=0, rebuilt=0, skipped=0, failed=0'
      - line: 'AI resource index reconciliation lease was taken by another node'
      - line: 'Skip AI resource index backfill because another node is processing it'
      - line: 'Historical A2A reconciliation is inactive in state null'
      - line: 'MCP lifecycle reconciliation completed: generation=1, namespaces=1, manifests=0, changed=0, orphaned=0, failed=0, zeroDifference=true'
      - line: 'MCP management authority is LIFECYCLE_MANAGED'
      - line: 'Persisted permanent MCP LIFECYCLE_MANAGED marker'
      - line: 'Stopping legacy MCP cache synchronization after lifecycle managed cutover'
      - line: 'Took over expired MCP lifecycle reconciliation lease'
      - line: 'No legacy prompt data found by reader ''nacos'', skip migration'
      - line: 'Registered AiResourceStorage: nacos_config'
      - line: 'Using AI resource vector index provider: postgresql'
      - line: 'Using PromptLegacyDataReader: nacos'
      - line: 'Loaded pipeline plugin: skill-scanner'
      - line: 'Copilot config storage initialized with default serverAddr: 127.0.0.1:8848, contextPath: /nacos'
      - line: 'Copilot configuration refreshed'
  - id: nacos-core.ai-optional
    says: {en: 'an optional part of the AI registry is not installed, or a node continues the task of another; normal', zh: 'AI 注册中心的可选组件未安装，或本节点接手了其他节点的任务，属正常'}
    level: WARN
    match: '^(?:Built-in \w+ archive .* not found, skip bootstrap|Took over expired AI .* lease|\[Skill\w+Pipeline\] .{0,40}未安装.*|Use unknown config change pointcut due to unknown source type: null, .*)$'
    harmless: true
    source: {class: 'the AI module, ConfigChangeAspect', versions: '>=3.2.0', basis: log}
    samples:
      - line: 'Built-in skill archive `file [/home/nacos/data/skills-data.zip]` not found, skip bootstrap'
      - line: 'Took over expired AI resource index reconciliation lease'
      - line: '[SkillScannerPipeline] skill-scanner 未安装，插件将拒绝发布。'
      - line: 'Use unknown config change pointcut due to unknown source type: null, requestProtocol: null, requestTarget: null'
  - id: nacos-core.lock
    says: {en: 'distributed locks (3.x)', zh: '分布式锁（3.x）'}
    level: INFO
    match: '^(?:request: [^,]*+, instance: .*|thread: [^,]*+, operator: .*)$'
    source: {class: 'LockRequestHandler, LockOperationServiceImpl', versions: '>=3.0.3'}
    samples:
      - line: 'request: CHANGE, instance: 10.1.1.5:8080:unknown:DEFAULT_1.0_true_false_DEFAULT'
      - line: 'thread: naming, operator: CHANGE, request: InstanceRequest, success: value'
  - id: nacos-core.lock-failed
    says: {en: 'distributed locks (3.x)', zh: '分布式锁（3.x）', errors: true}
    level: ERROR
    match: '^(?:key: [^,]*+, lockType:.*|lock fail\..*)$'
    trouble:
      severity: warning
      unless: [starting, disturbed]
      title: {en: '{node} could not grant or release a distributed lock', zh: '{node} 未能授予或释放分布式锁'}
      cause: {en: 'Locks are kept by the raft group lock_acquire_service_v2. Locking fails if the group has no leader or {node} cannot reach the leader.', zh: '锁由 Raft 组 lock_acquire_service_v2 保存。没有 Leader 或 {node} 连不上 Leader 时无法加锁。'}
      remedy: {en: 'Check in alipay-jraft.log on all nodes whether this group has a leader, and whether port 7848 is open between the nodes.', zh: '在各节点的 alipay-jraft.log 中查看该组是否有 Leader，并确认节点间 7848 端口畅通。'}
    source: {class: 'LockOperationServiceImpl', versions: '>=3.0.3'}
    samples:
      - line: 'key: com.alibaba.nacos.naming.iplist.ephemeral.public##DEFAULT_GROUP@@order-svc, lockType:Nacos:Naming:v2:ClientData, paramSize:12 lock fail, errorMsg: java.net.ConnectException: Connection refused'
      - line: 'lock fail.'
  - id: nacos-core.plugins
    says: {en: 'a plugin was loaded or failed', zh: '插件加载或失败'}
    level: INFO
    match: '^(?:\[EncryptionPluginManager\] Load EncryptionPluginService\([^)]*+\) algorithmName\([^)]*+\) successfully\.|\[EncryptionPluginManager\] join successfully\.|\[[^\]]*+\] METHOD : [^,]*+, SQL : .*|\[CustomEnvironmentPluginManager\] Load customEnvironmentPluginService\(.*|\[CustomEnvironmentPluginService\] join successfully\.|\[TracePluginManager\] Load NacosTraceSubscriber\(.*|\[ConfigChangePluginManager\] Load [^(]*+\([^)]*+\) ConfigChangeServiceName\(.*\) successfully\.)$'
    source: {class: 'EncryptionPluginManager, MapperProxy, CustomEnvironmentPluginManager, NacosTracePluginManager, ConfigChangePluginManager', versions: '>=2.1.2'}
    samples:
      - line: '[EncryptionPluginManager] Load EncryptionPluginService(com.alibaba.nacos.core.Handler) algorithmName(naming) successfully.'
      - line: '[EncryptionPluginManager] join successfully.'
      - line: '[com.alibaba.nacos.core.Handler] METHOD : naming, SQL : value, ARGS : value'
      - line: '[CustomEnvironmentPluginManager] Load customEnvironmentPluginService(com.alibaba.nacos.core.Handler) customEnvironmentPluginName(value) successfully.'
      - line: '[CustomEnvironmentPluginService] join successfully.'
      - line: '[TracePluginManager] Load NacosTraceSubscriber(com.alibaba.nacos.core.Handler) name(naming) successfully.'
      - line: '[ConfigChangePluginManager] Load com.alibaba.nacos.core.Handler(com.alibaba.nacos.core.Handler) ConfigChangeServiceName(Nacos:Naming:v2:ClientData) successfully.'
  - id: nacos-core.plugins-failed
    says: {en: 'a plugin was loaded or failed', zh: '插件加载或失败', errors: true}
    level: WARN
    match: '^(?:\[EncryptionPluginManager\] Load EncryptionPluginService\(.*\) algorithmName\(null/empty\) fail\. Please Add algorithmName to resolve\..*|\[EncryptionHandler\] \[encryptHandler\] No encryption program with the corresponding name found.*|\[EncryptionHandler\] \[decryptHandler\] No encryption program with the corresponding name found.*|\[customEnvironmentPluginService\] Load customEnvironmentPluginService\(.*\) customEnvironmentPluginName\(null/empty\) fail\. Please Add customEnvironmentPluginName to resolve\..*|\[ConfigChangePluginManager\] Load [^(]*+\([^)]*+\) ConfigChangeServiceName\(null/empty\) fail\. Please Add the Plugin Service ConfigChangeServiceName to resolve\..*)$'
    source: {class: 'EncryptionPluginManager, EncryptionHandler, CustomEnvironmentPluginManager, ConfigChangePluginManager', versions: '>=2.1.2'}
    samples:
      - line: '[EncryptionPluginManager] Load EncryptionPluginService(com.alibaba.nacos.core.Handler) algorithmName(null/empty) fail. Please Add algorithmName to resolve.'
      - line: '[EncryptionHandler] [encryptHandler] No encryption program with the corresponding name found'
      - line: '[EncryptionHandler] [decryptHandler] No encryption program with the corresponding name found'
      - line: '[customEnvironmentPluginService] Load customEnvironmentPluginService(com.alibaba.nacos.core.Handler) customEnvironmentPluginName(null/empty) fail. Please Add customEnvironmentPluginName to resolve.'
      - line: '[ConfigChangePluginManager] Load com.alibaba.nacos.core.Handler(com.alibaba.nacos.core.Handler) ConfigChangeServiceName(null/empty) fail. Please Add the Plugin Service ConfigChangeServiceName to resolve.'
  - id: nacos-core.plugin-manager
    says: {en: 'the plugins and optional parts of a server are set up', zh: '服务端的插件和可选组件初始化'}
    level: INFO
    match: '^(?:\[(?:PluginManager|DelegatingPluginStateSynchronizer|FilePluginStatePersistenceImpl|PluginConfigStorageRegistry|PluginStateConsensusService|PreContextPluginInitializer|RaftPluginStateSynchronizer|RuntimePersistedPluginConfigSourceResolver)\] .*|\[VisibilityPluginManager\] Loaded .*|\[json-adapter\] effective .*|\[PluginStateSnapshotOperation\] Snapshot loaded: .*|Nacos DNS server (?:is disabled|stopped)\.|Epoll available during static init .*|Peer \S+ is connected\.)$'
    source: {class: 'PluginManager and its parts', versions: '>=3.2.0', basis: log}
    samples:
      - line: '[json-adapter] effective Jackson adapter: Jackson 3 (adapter: jackson3)'
      - line: '[PluginManager] Discovered 3 auth plugins'
      - line: '[DelegatingPluginStateSynchronizer] Started synchronizer: raft'
      - line: '[FilePluginStatePersistenceImpl] Created plugin data directory: /home/nacos/data/plugin'
      - line: '[PluginConfigStorageRegistry] Selected plugin config storage: local-file'
      - line: '[PluginStateConsensusService] Registered plugin_state CP group.'
      - line: '[PreContextPluginInitializer] Initialized 0 plugins'
      - line: '[RaftPluginStateSynchronizer] Initialized with isolated consensus lifecycle'
      - line: '[RuntimePersistedPluginConfigSourceResolver] Initialized storage: local-file'
      - line: '[VisibilityPluginManager] Loaded VisibilityService(nacos) successfully.'
      - line: '[PluginStateSnapshotOperation] Snapshot loaded: 0 states, 0 configs'
      - line: 'Nacos DNS server is disabled.'
      - line: 'Nacos DNS server stopped.'
      - line: 'Epoll available during static init of TcpMetrics:true'
      - line: 'Peer 10.0.0.2:7848 is connected.'
  - id: nacos-core.registered-twice
    says: {en: 'a plugin or a metric exists twice, or is set up in an older way; normal', zh: '插件或指标重复注册，或使用旧的初始化方式，属正常'}
    level: WARN
    match: '^(?:\[PluginRegistry\] Ignore duplicate plugin, .*|\[VisibilityPluginManager\] .* uses deprecated init.*|This Gauge has been already registered .*)$'
    harmless: true
    source: {class: 'PluginRegistry, VisibilityPluginManager, Micrometer', versions: '>=3.2.0', basis: log}
    samples:
      - line: '[PluginRegistry] Ignore duplicate plugin, type=datasource-dialect, name=mysql'
      - line: '[VisibilityPluginManager] VisibilityService(nacos) uses deprecated init(Properties) configuration.'
      - line: 'This Gauge has been already registered (MeterId{name=''application.started.time''}), the registration will be ignored.'
  - id: nacos-core.no-endpoint
    says: {en: 'a request asked for a path that the server does not have', zh: '请求的路径在服务端不存在', errors: true}
    level: WARN
    match: '^(?:No (?:endpoint|mapping for) [A-Z]+ /.*)$'
    source: {class: 'Spring MVC', versions: '>=3.2.0', basis: log}
    samples:
      - line: 'No endpoint GET /nacos/v2/ns/instance/list.'
      - line: 'No mapping for GET /nacos/v2/ns/instance/list'
  - id: nacos-core.namespace-check
    says: {en: 'a request names a namespace that does not exist, or that could not be looked up', zh: '请求的命名空间不存在或无法查询'}
    level: WARN
    match: '^Namespace validation (?:query db )?error for (?:request|namespace): .*$'
    trouble:
      severity: warning
      unless: [starting]
      title: {en: '{node} could not look up whether a namespace exists', zh: '{node} 无法查询命名空间是否存在'}
      cause: {en: '{node} refuses requests for a namespace that it cannot find in the database. This also happens while the database does not answer.', zh: '{node} 在数据库中查不到命名空间时会拒绝请求，数据库没有响应时也是如此。'}
      remedy: {en: 'Check the database. The end of the line, or the exception below it, says why it failed.', zh: '检查数据库。行尾或下方的异常说明了失败原因。'}
    source: {class: 'NamespaceValidationRequestFilter', versions: '>=3.1.0'}
    samples:
      - line: 'Namespace validation error for request: InstanceRequest, exception: x'
      - line: 'Namespace validation query db error for namespace: public, exception: x'
  - id: nacos-core.notify-v13-failed
    says: {en: 'passing an event inside this node failed (1.3)', zh: '节点内部事件通知失败（1.3）'}
    level: ERROR
    match: '^(?:NotifyCenter shutdown has error : .*|\[NotifyCenter\] publish .* has error : .*)$'
    source: {class: 'NotifyCenter', versions: '1.3.0'}
    samples:
      - line: 'NotifyCenter shutdown has error : java.net.ConnectException: Connection refused'
      - line: '[NotifyCenter] publish value has error : java.net.ConnectException: Connection refused'
