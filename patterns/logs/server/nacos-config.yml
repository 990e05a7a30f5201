# nacos.log: the configuration module.
log: nacos
patterns:
  - id: nacos-config.requests
    says: {en: 'a request to the configuration module', zh: '配置模块请求'}
    level: INFO
    match: '^(?:listen config id:.*|listen config id 2:.*|start to dump all data from store\.|finish to dump all data from store\.|Get cluster config metrics received, ip=.*)$'
    source: {class: 'ConfigController, OpsController, ConfigOpsController, ConfigOpsControllerV3, ClientMetricsController', versions: 'all'}
    samples:
      - line: 'listen config id:value'
      - line: 'listen config id 2:value'
      - line: 'start to dump all data from store.'
      - line: 'finish to dump all data from store.'
      - line: 'Get cluster config metrics received, ip=10.1.1.5,dataId=app.yml,group=DEFAULT_GROUP,tenant=public'
  - id: nacos-config.requests-failed
    says: {en: 'a request to the configuration module', zh: '配置模块请求', errors: true}
    match: '^(?:\[aggr-conflict\] .*|remove beta data error.*|parsing data failed.*|invalid probeModify is blank.*|query beta data error.*|\[deleteConfigs\] configInfo is null, id: .*|delete configs based on the IDs list error, IDs: .*|Config health check fail\..*|Naming health check fail\..*|an error occurred while compressing data\..*|unzip error.*|catch search worker error: .*|get config detail timeout: .*|Error encoding tag.*|serialize page error, dataId=.*)$'
    source: {class: 'ConfigController, ConfigControllerV3, ConfigOperationService, HealthController, ZipUtils', versions: 'all'}
    samples:
      - line: '[aggr-conflict] 10.0.0.2:8848 attemp to publish single data, app.yml, DEFAULT_GROUP'
      - line: 'remove beta data error'
      - line: 'parsing data failed'
      - line: 'invalid probeModify is blank'
      - line: 'query beta data error'
      - line: '[deleteConfigs] configInfo is null, id: value'
      - line: 'delete configs based on the IDs list error, IDs: value'
      - line: 'Config health check fail.'
      - line: 'Naming health check fail.'
      - line: 'an error occurred while compressing data.'
      - line: 'unzip error'
      - line: 'catch search worker error: java.net.ConnectException: Connection refused'
      - line: 'get config detail timeout: java.net.ConnectException: Connection refused.'
      - line: 'Error encoding tag'
      - line: 'serialize page error, dataId=app.yml, group=DEFAULT_GROUP'
  - id: nacos-config.transfer-failed
    says: {en: 'configurations could not be imported or exported through a console that runs by itself', zh: '通过独立部署的控制台导入或导出配置失败'}
    level: ERROR
    match: '^(?:Import config to|Export config from) server .* failed.*$'
    trouble:
      severity: notice
      title: {en: 'an import or export of configurations through {node} failed', zh: '通过 {node} 导入或导出配置失败'}
      cause: {en: 'The console forwards the file to a node; that node did not answer, or refused.', zh: '控制台会把文件转交给某个节点，该节点没有响应或拒绝了请求。'}
      remedy: {en: 'The line names the node and the answer. Try again when the node is healthy. Check in the console which configurations already exist.', zh: '该行给出了节点和应答。节点恢复后重试，并先在控制台确认哪些配置已存在。'}
    source: {class: 'ConfigImportAndExportService', versions: '>=3.0.0'}
    samples:
      - line: 'Import config to server Member{ip=''10.0.0.2'', port=8848, state=UP, extendInfo={raftPort=7848, version=2.1.2}} failed with code java.net.ConnectException: Connection refused: '
      - line: 'Export config from server Member{ip=''10.0.0.2'', port=8848, state=UP, extendInfo={raftPort=7848, version=2.1.2}} failed with code java.net.ConnectException: Connection refused: '
  - id: nacos-config.operation-failed
    says: {en: 'something that an operator asked of the configuration module failed', zh: '配置模块的运维操作失败'}
    level: ERROR
    match: '^(?:\[updateLocalCacheFromStore\].*|Failed to set log level for module .*|Derby failed to execute sql: .*|Get config metrics error from .*)$'
    trouble:
      severity: notice
      title: {en: 'an operator''s request to {node} failed', zh: '{node} 上的运维操作失败'}
      cause: {en: 'The request was to reload the configurations, change a log level, query the embedded database, or get the counts of all nodes.', zh: '重新加载配置、修改日志级别、查询内嵌数据库，或向所有节点查询统计。'}
      remedy: {en: 'Most often the database or the disk failed: check that the database answers and that data/ has room and is writable. The end of the line, or the exception below it, says why.', zh: '多为数据库或磁盘故障：确认数据库可用，data/ 有剩余空间且可写。具体原因见行尾或其下方的异常。'}
    source: {class: 'ConfigOpsController, ConfigOpsControllerV3, MetricsController, MetricsControllerV3', versions: 'all'}
    samples:
      - line: 'Get config metrics error from member address=Member{ip=''10.0.0.2'', port=8848, state=UP, extendInfo={raftPort=7848, version=2.1.2}}, ip=10.1.1.5,dataId=app.yml,group=DEFAULT_GROUP,tenant=public,error={}'
      - line: 'Get config metrics error from client ip=10.1.1.5,dataId=app.yml,group=DEFAULT_GROUP,tenant=public,error={}'
      - line: '[updateLocalCacheFromStore] '
      - line: 'Failed to set log level for module naming to value'
      - line: 'Derby failed to execute sql: value'
  - id: nacos-config.module
    says: {en: 'a part of the configuration module is set up or failed', zh: '配置模块组件的加载或失败'}
    level: INFO
    log: [nacos, config]
    match: '^(?:notifyConnectTimeout:.*|notifySocketTimeout:.*|isHealthCheck:.*|maxHealthCheckFailCount:.*|maxContent:.*|All dump page size is set to .*|\[ConfigCacheFactoryDelegate\] Load ConfigCacheFactory\([^)]*+\) ConfigCacheFactoryName\([^)]*+\) successfully\.\s*|\[ConfigCacheFactoryDelegate\] Matched ConfigCacheFactory found,set configCacheFactory=.*|\[ConfigCacheFactoryDelegate\] Matched ConfigCacheFactory not found, Load Default NacosConfigCacheFactory successfully\.|\[ConfigCachePostProcessorDelegate\] Load ConfigCachePostProcessor\([^)]*+\) PostProcessorName\([^)]*+\) successfully\.\s*|\[ConfigCachePostProcessorDelegate\] Matched ConfigCachePostProcessor found,set configCacheFactory=.*|\[ConfigCachePostProcessorDelegate\] Matched ConfigCachePostProcessor not found, load Default NacosConfigCachePostProcessor successfully|ConfigQueryRequestExtractor has been initialized successfully with extractor: .*|\[Md5ComparatorDelegate\] Load Md5Comparator\([^)]*+\) Md5ComparatorName\([^)]*+\) successfully\.|\[Md5ComparatorDelegate\] Matched Md5Comparator found,set md5Comparator=.*|\[Md5ComparatorDelegate\] Matched Md5Comparator not found, load Default NacosMd5Comparator successfully)$'
    source: {class: 'PropertyUtil, ConfigCacheFactoryDelegate, ConfigCachePostProcessorDelegate, ConfigChainRequestExtractorService, Md5ComparatorDelegate', versions: 'all'}
    samples:
      - line: 'notifyConnectTimeout:value'
      - line: 'notifySocketTimeout:value'
      - line: 'isHealthCheck:value'
      - line: 'maxHealthCheckFailCount:12'
      - line: 'maxContent:value'
      - line: 'All dump page size is set to 12 according to mem limit value MB'
      - line: '[ConfigCacheFactoryDelegate] Load ConfigCacheFactory(com.alibaba.nacos.core.Handler) ConfigCacheFactoryName(naming) successfully. '
      - line: '[ConfigCacheFactoryDelegate] Matched ConfigCacheFactory found,set configCacheFactory=com.alibaba.nacos.core.Handler'
      - line: '[ConfigCacheFactoryDelegate] Matched ConfigCacheFactory not found, Load Default NacosConfigCacheFactory successfully.'
      - line: '[ConfigCachePostProcessorDelegate] Load ConfigCachePostProcessor(com.alibaba.nacos.core.Handler) PostProcessorName(naming) successfully. '
      - line: '[ConfigCachePostProcessorDelegate] Matched ConfigCachePostProcessor found,set configCacheFactory=com.alibaba.nacos.core.Handler'
      - line: '[ConfigCachePostProcessorDelegate] Matched ConfigCachePostProcessor not found, load Default NacosConfigCachePostProcessor successfully'
      - line: 'ConfigQueryRequestExtractor has been initialized successfully with extractor: value'
      - line: '[Md5ComparatorDelegate] Load Md5Comparator(com.alibaba.nacos.core.Handler) Md5ComparatorName(naming) successfully.'
      - line: '[Md5ComparatorDelegate] Matched Md5Comparator found,set md5Comparator=com.alibaba.nacos.core.Handler'
      - line: '[Md5ComparatorDelegate] Matched Md5Comparator not found, load Default NacosMd5Comparator successfully'
  - id: nacos-config.module-failed
    says: {en: 'a part of the configuration module is set up or failed', zh: '配置模块组件的加载或失败', errors: true}
    log: [nacos, config]
    match: '^(?:read application\.properties failed.*|get local host address error.*|read property file error:.*|An error occurred while executing method \[.*|An error occurred while logging the original exception\. method \[.*|\[ConfigChangeConfigs\]Refresh config plugin properties failed.*|\[ConfigChangeConfigs\]Can''t find config plugin properties for type .*, will use empty properties.*|\[cas-publish-config-fail\] srcIp = .*|\[publish-config-failed\] config already exists\. dataId: .*|\[cas-publish-gray-config-fail\] srcIp = .*|\[cas-publish-tag-config-fail\] srcIp = .*|\[cas-publish-beta-config-fail\] srcIp = .*|\[ConfigCacheFactoryDelegate\] Load ConfigCacheFactory\(.*\) ConfigFactroyName \(null/empty\) fail\. Please add ConfigFactoryName to resolve.*|\[ConfigCachePostProcessorDelegate\] Load ConfigCachePostProcessor\(.*\) PostProcessorName\(null/empty\) fail\. Please add PostProcessorName to resolve.*|\[Error\] Fail to handle ConfigQueryChainRequest.*|Attempted to add a null config query handler.*|chainEntryHandler''s next handler is null.*|Failed to get extra info from advance info map.*|Failed to get extra info from all config info.*|Failed to parse gray rule as json.*|Failed to serialize extra info from gray info.*|\[Md5ComparatorDelegate\] Load Md5Comparator\(.*\) Md5ComparatorName\(null/empty\) fail\. Please add Md5ComparatorName to resolve.*|No suitable ConfigQuery(?:RequestExtractor|HandlerChainBuilder) found for name: .*)$'
    source: {class: 'PropertyUtil, SystemConfig, ConfigChangeAspect, ConfigOpFailureAspect, ConfigChangeConfigs', versions: 'all'}
    samples:
      - line: 'read application.properties failed'
      - line: 'get local host address error'
      - line: 'read property file error:java.lang.IllegalStateException: closed'
      - line: 'An error occurred while executing method [naming].'
      - line: 'An error occurred while logging the original exception. method [naming]'
      - line: '[ConfigChangeConfigs]Refresh config plugin properties failed '
      - line: '[ConfigChangeConfigs]Can''t find config plugin properties for type Nacos:Naming:v2:ClientData, will use empty properties'
      - line: '[cas-publish-config-fail] srcIp = 10.1.1.5, dataId= app.yml, casMd5 = 5d41402abc4b2a76b9719d911017c592, msg = server md5 may have changed.'
      - line: '[publish-config-failed] config already exists. dataId: app.yml, group: DEFAULT_GROUP, namespaceId: public'
      - line: '[cas-publish-gray-config-fail] srcIp = 10.1.1.5, dataId= app.yml, casMd5 = 5d41402abc4b2a76b9719d911017c592, grayName = naming, msg = server md5 may have changed.'
      - line: '[cas-publish-tag-config-fail] srcIp = 10.1.1.5, dataId= app.yml, casMd5 = 5d41402abc4b2a76b9719d911017c592, msg = server md5 may have changed.'
      - line: '[cas-publish-beta-config-fail] srcIp = 10.1.1.5, dataId= app.yml, casMd5 = 5d41402abc4b2a76b9719d911017c592, msg = server md5 may have changed.'
      - line: '[ConfigCacheFactoryDelegate] Load ConfigCacheFactory(com.alibaba.nacos.core.Handler) ConfigFactroyName (null/empty) fail. Please add ConfigFactoryName to resolve'
      - line: '[ConfigCachePostProcessorDelegate] Load ConfigCachePostProcessor(com.alibaba.nacos.core.Handler) PostProcessorName(null/empty) fail. Please add PostProcessorName to resolve'
      - line: '[Error] Fail to handle ConfigQueryChainRequest'
      - line: 'Attempted to add a null config query handler'
      - line: 'chainEntryHandler''s next handler is null'
      - line: 'Failed to get extra info from advance info map'
      - line: 'Failed to get extra info from all config info'
      - line: 'Failed to parse gray rule as json'
      - line: 'Failed to serialize extra info from gray info'
      - line: '[Md5ComparatorDelegate] Load Md5Comparator(com.alibaba.nacos.core.Handler) Md5ComparatorName(null/empty) fail. Please add Md5ComparatorName to resolve'
      - line: 'No suitable ConfigQueryRequestExtractor found for name: nacos'
      - line: 'No suitable ConfigQueryHandlerChainBuilder found for name: nacos'
  - id: nacos-config.plugin-failed
    says: {en: 'a plugin that is notified of changed configurations failed', zh: '接收配置变更的插件出错'}
    level: WARN
    log: [nacos, config]
    match: '^(?:config change join point failed .*|execute async plugin services failed .*|Config change join point execution failed\. Error details: .*)$'
    trouble:
      severity: notice
      title: {en: 'a plugin on {node} that is notified of changed configurations failed', zh: '{node} 上接收配置变更的插件出错'}
      cause: {en: 'Such plugins check configurations before they are stored, or notify others of them afterwards. The change itself may have been refused.', zh: '这类插件在保存前检查配置，或在保存后通知外部。该次变更可能未被保存。'}
      remedy: {en: 'Check the nacos.core.config.plugin settings, and what the plugin calls. The end of the line says why it failed.', zh: '检查 nacos.core.config.plugin 下的设置以及插件所调用的服务。行尾说明了失败原因。'}
    source: {class: 'ConfigChangeAspect', versions: '>=2.3.0'}
    samples:
      - line: 'config change join point failed java.net.ConnectException: Connection refused'
      - line: 'execute async plugin services failed java.net.ConnectException: Connection refused'
      - line: 'Config change join point execution failed. Error details: java.net.ConnectException: Connection refused'
  - id: nacos-config.notify
    says: {en: 'other nodes are notified of a changed configuration', zh: '通知其它节点配置变更'}
    level: DEBUG
    match: '^\[notify-exception\] [^,]*+, [^,]*+, to [^,]*+, .*$'
    source: {class: 'AsyncNotifyService, NotifyTaskProcessor', versions: '<=2.0.1'}
    samples:
      - line: '[notify-exception] app.yml, DEFAULT_GROUP, to 10.0.0.2:8848, value'
  - id: nacos-config.notify-failed
    says: {en: 'other nodes are notified of a changed configuration', zh: '通知其它节点配置变更', errors: true}
    match: '^(?:task_fail.*|registerMBean_fail.*|\[notify-error\] [^,]*+, .*|URLEncoder encode error.*|\[notify-error\] target:.*|\[notify-exception\] target:.*|\[notify-thread-pool\] cluster remove node .*, current thread was tear down\..*|\[notify-thread-pool\] setup thread target ip .* ok\..*|\[notify-thread-pool\] tear down thread target ip .* ok\..*|\[ConfigServer-HttpClientManager\] An exception occurred when the HTTP client was closed : .*)$'
    source: {class: 'TaskManager, AsyncNotifyService, NotifyTaskProcessor, NotifySingleService, HttpClientManager', versions: 'all'}
    samples:
      - line: 'task_fail'
      - line: 'registerMBean_fail'
      - line: '[notify-error] app.yml, value, to value, result value'
      - line: 'URLEncoder encode error'
      - line: '[notify-error] target:10.0.0.2:8848 dataId:app.yml group:DEFAULT_GROUP ts:12 code:12'
      - line: '[notify-exception] target:10.0.0.2:8848 dataId:app.yml group:DEFAULT_GROUP ts:12 ex:value'
      - line: '[notify-thread-pool] cluster remove node 10.0.0.2:8848, current thread was tear down.'
      - line: '[notify-thread-pool] setup thread target ip 10.1.1.5 ok.'
      - line: '[notify-thread-pool] tear down thread target ip 10.0.0.2:8848 ok.'
      - line: '[ConfigServer-HttpClientManager] An exception occurred when the HTTP client was closed : java.net.ConnectException: Connection refused'
  - id: nacos-config.capacity
    says: {en: 'quotas of configurations', zh: '配置容量配额'}
    level: INFO
    match: '^(?:主动修正usage, tenant: .*|主动修正usage, group: .*|\[CapacityManagement\] Intercepting publishConfig operation for dataId: .*|\[CapacityManagement\] Handling insert operation for group: .*|\[CapacityManagement\] Intercepting deleteConfig operation for dataId: .*)$'
    source: {class: 'CapacityManagementAspect', versions: 'all'}
    samples:
      - line: '主动修正usage, tenant: public'
      - line: '主动修正usage, group: DEFAULT_GROUP'
      - line: '[CapacityManagement] Intercepting publishConfig operation for dataId: app.yml, group: DEFAULT_GROUP, namespaceId: public'
      - line: '[CapacityManagement] Handling insert operation for group: DEFAULT_GROUP, namespaceId: public'
      - line: '[CapacityManagement] Intercepting deleteConfig operation for dataId: app.yml, group: DEFAULT_GROUP, namespaceId: public'
  - id: nacos-config.capacity-failed
    says: {en: 'quotas of configurations', zh: '配置容量配额', errors: true}
    match: '^(?:\[CapacityManagement\] Error during update operation for dataId: .*|\[getCapacity\](?! capacity).*|\[updateCapacity\].*)$'
    trouble:
      severity: notice
      title: {en: '{node} could not read or change a quota of configurations', zh: '{node} 未能读取或修改配置配额'}
      cause: {en: 'The database did not answer, or refused. Configurations themselves and discovery of services are not affected.', zh: '数据库没有响应或拒绝了请求。配置本身和服务发现不受影响。'}
      remedy: {en: 'Check that the database answers and has the tables group_capacity and tenant_capacity. The exception below the line has its error.', zh: '确认数据库可访问，且存在 group_capacity 和 tenant_capacity 表。数据库的报错见该行下方的异常。'}
    source: {class: 'CapacityManagementAspect, CapacityController, CapacityControllerV3', versions: 'all'}
    samples:
      - line: '[CapacityManagement] Error during update operation for dataId: app.yml, group: DEFAULT_GROUP, namespaceId: public'
      - line: '[getCapacity] Failed to fetch capacity for groupName: DEFAULT_GROUP, namespaceId: public'
      - line: '[updateCapacity] Failed to update the capacity for groupName: DEFAULT_GROUP, namespaceId: public'
      - line: '[updateCapacity] '
  - id: nacos-config.capacity-created
    says: {en: 'a quota of configurations was asked for that was never set; it is created then', zh: '查询的配置配额尚未设置，随即创建'}
    level: WARN
    match: '^\[getCapacity\] capacity.*$'
    harmless: true
    source: {class: 'CapacityController, CapacityControllerV3', versions: 'all'}
    samples:
      - line: '[getCapacity] capacity not exist，need init groupName: DEFAULT_GROUP, namespaceId: public'
      - line: '[getCapacity] capacity不存在，需初始化 group: DEFAULT_GROUP, tenant: public'
  - id: nacos-config.dump
    says: {en: 'configurations are merged, cleaned or read', zh: '配置的合并、清理与读取'}
    level: INFO
    match: '^(?:Use Mysql 8 as the driver|Use Mysql as the driver|server start, schedule merge end\.|\[merge-query\] [^,]*+, .*|\[merge-ok\] [^,]*+, [^,]*+, size=.*|\[merge-error\] [^,]*+, .*|\[all-merge-dump\] .*)$'
    source: {class: 'BasicDataSourceServiceImpl, DumpService, MergeDatumService, MergeTaskProcessor', versions: '<=2.4.3'}
    samples:
      - line: 'Use Mysql 8 as the driver'
      - line: 'Use Mysql as the driver'
      - line: 'server start, schedule merge end.'
      - line: '[merge-query] app.yml, DEFAULT_GROUP, size/total=12/12'
      - line: '[merge-ok] app.yml, DEFAULT_GROUP, size=12, length=12, md5=5d41402abc4b2a76b9719d911017c592, content=value'
      - line: '[merge-error] app.yml, DEFAULT_GROUP, value'
      - line: '[all-merge-dump] value / 12'
  - id: nacos-config.dump-failed
    says: {en: 'configurations are merged or read', zh: '配置的合并与读取', errors: true}
    match: '^(?:\[merge-delete\] delete config info because no datum\. dataId=.*|Failed to handle grpc configuration query.*)$'
    source: {class: 'DumpService, MergeDatumService, MergeTaskProcessor, ConfigQueryRequestHandler', versions: 'all'}
    samples:
      - line: '[merge-delete] delete config info because no datum. dataId=app.yml, groupId=DEFAULT_GROUP'
      - line: 'Failed to handle grpc configuration query'

  - id: nacos-config.history-cleaning
    says: {en: 'the regular task that deletes old versions of configurations; that is normal', zh: '定期清理配置历史的任务，属正常'}
    level: WARN
    match: '^(?:clearHistoryConfig get scheduled|clearHistoryConfig is enable in current context, try to run cleaner|history config cleaner successfully|clearHistoryConfig is disable in current context).*$'
    harmless: true
    source: {class: 'DumpService', versions: 'all'}
    samples:
      - line: 'clearHistoryConfig get scheduled'
      - line: 'clearHistoryConfig is enable in current context, try to run cleaner'
      - line: 'history config cleaner successfully'
      - line: 'clearHistoryConfig is disable in current context'
  - id: nacos-config.requests-2x-failed
    says: {en: 'a request to the configuration module (2.x, a warning or an error)', zh: '配置模块请求（2.x，告警或错误）'}
    level: WARN
    match: '^(?:remove listen request param error|config change plugin proceed failed .*)$'
    source: {class: 'ConfigController, ConfigChangeAspect', versions: '2.0.0–2.3.0'}
    samples:
      - line: 'remove listen request param error'
      - line: 'config change plugin proceed failed java.net.ConnectException: Connection refused'
