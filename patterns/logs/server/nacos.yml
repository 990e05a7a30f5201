# nacos.log and start.out: starts, stops and connections between nodes.
log: nacos
patterns:
  - id: nacos.starting
    says: {en: 'this node starts and names the members it is configured with', zh: '本节点启动并列出配置的成员'}
    level: INFO
    log: [nacos, start-out]
    match: '^The server IP list of Nacos is \[(?<members>.+)\]$'
    event: node-starting
    source: {class: 'StartingApplicationListener, NacosCoreStartUp', versions: 'all'}
    samples:
      - line: 'The server IP list of Nacos is [10.77.0.1:8848, 10.77.0.2:8848, 10.77.0.3:8848]'
        fields: {members: '10.77.0.1:8848, 10.77.0.2:8848, 10.77.0.3:8848'}
      - line: 'The server IP list of Nacos is [10.77.0.1:8848, 10.77.0.2:8848, 10.77.0.3:8848]'
        fields: {members: '10.77.0.1:8848, 10.77.0.2:8848, 10.77.0.3:8848'}
      - line: 'The server IP list of Nacos is [10.77.0.1:8848, 10.77.0.2:8848, 10.77.0.3:8848]'
        fields: {members: '10.77.0.1:8848, 10.77.0.2:8848, 10.77.0.3:8848'}
  - id: nacos.starting-without-members
    says: {en: 'this node starts in cluster mode and has no list of members: a single server needs -m standalone, a cluster conf/cluster.conf or an address server', zh: '本节点以集群模式启动，但没有成员列表：单机请加 -m standalone，集群需要 conf/cluster.conf 或地址服务器'}
    level: INFO
    log: [nacos, start-out]
    match: '^The server IP list of Nacos is \[(?<members>)\]$'
    event: node-starting
    set: {b: 1}
    source: {class: 'StartingApplicationListener, NacosCoreStartUp', versions: 'all'}
    samples:
      - line: 'The server IP list of Nacos is []'
        fields: {members: ''}
  - id: nacos.still-starting
    says: {en: 'this node is still starting', zh: '本节点仍在启动'}
    level: INFO
    log: [nacos, start-out]
    match: '^Nacos(?: Server| Server API| Console)? is starting\.\.\.$'
    event: still-starting
    source: {class: 'StartingApplicationListener, AbstractNacosStartUp', versions: 'all'}
    samples:
      - line: 'Nacos is starting...'
      - line: 'Nacos Server is starting...'
      - line: 'Nacos Console is starting...'
      - line: 'Nacos Server API is starting...'
  - id: nacos.started
    says: {en: 'this node started successfully', zh: '本节点启动完成'}
    level: INFO
    log: [nacos, start-out]
    match: '^Nacos started successfully in (?<name>stand alone)?.*$'
    event: node-started
    source: {class: 'StartingApplicationListener, NacosCoreStartUp', versions: 'all'}
    samples:
      - line: 'Nacos started successfully in cluster mode. use embedded storage'
      - line: 'Nacos started successfully in cluster mode with embedded storage in 35591 ms'
      - line: 'Nacos started successfully in stand alone mode.'
        fields: {name: 'stand alone'}
  - id: nacos.part-started
    says: {en: 'a part of this node is up', zh: '本节点的一部分启动完成'}
    level: INFO
    log: [nacos, start-out]
    match: '^Nacos (?:Server API|Console) started successfully in .*$'
    event: part-started
    source: {class: 'NacosWebStartUp', versions: '>=3.0.0'}
    samples:
      - line: 'Nacos Console started successfully in 2340 ms'
      - line: 'Nacos Server API started successfully in 8061 ms'
  - id: nacos.port-not-opened
    says: {en: 'the web server of this node could not open its port', zh: '本节点的 Web 服务器无法打开端口'}
    level: ERROR
    log: [nacos, start-out]
    match: '^Failed to start component \[Connector\[HTTP/1\.1-(?<port>\d{1,5})\]\]$'
    trouble:
      severity: critical
      wraps: true
      title: {en: '{node} did not start, since it could not open port {port}', zh: '{node} 无法打开端口 {port}，启动失败'}
      cause: {en: 'Another process listens there, often a Nacos that is already running.', zh: '该端口已被其它进程监听，通常是已在运行的 Nacos。'}
      remedy: {en: 'Find the process: ss -ltnp | grep {port} (Windows: netstat -ano). Stop it, or change server.port.', zh: '查找该进程：ss -ltnp | grep {port}（Windows：netstat -ano）。停止它，或修改 server.port。'}
    source: {class: 'LifecycleBase', versions: '<2.1.0'}
    samples:
      - line: 'Failed to start component [Connector[HTTP/1.1-8848]]'
        fields: {port: '8848'}
  - id: nacos.start-failed
    says: {en: 'the process that wrote this failed to start', zh: '写下此行的进程启动失败'}
    log: [nacos, start-out]
    match: '^(?:Startup errors :.*|Application run failed|Exception encountered during context initialization.*|Nacos failed to start, please see \S+ for more details\.)$'
    trouble:
      severity: critical
      group: start-failed
      wraps: true
      title: {en: '{node} did not start', zh: '{node} 启动失败'}
      cause: {en: 'The server process exited while it was starting.', zh: '服务进程在启动过程中自行退出。'}
      remedy: {en: 'The last "Caused by" below this line says why. Fix that, then start the node again.', zh: '该行下方最后一个 "Caused by" 即原因。排除后重新启动该节点。'}
    source: {class: 'StartingApplicationListener', versions: 'all'}
    samples:
      - line: 'Nacos failed to start, please see /home/nacos/logs/nacos.log for more details.'
      - line: 'Startup errors : '
      - line: 'Application run failed'
      - line: 'Exception encountered during context initialization - cancelling refresh attempt: org.springframework.beans.factory.BeanCreationException'
  - id: nacos.stopping
    says: {en: 'this node shuts down', zh: '本节点正在停机'}
    level: WARN
    log: [nacos, start-out]
    match: '^(?:\[WatchFileCenter\] start close|Commencing graceful shutdown\..*)$'
    event: node-stopping
    source: {class: 'WatchFileCenter, GracefulShutdown', versions: '>=1.3.0'}
    samples:
      - line: '[WatchFileCenter] start close'
      - line: 'Commencing graceful shutdown. Waiting for active requests to complete'
      - line: '[WatchFileCenter] start close'
  - id: nacos.process-ends
    says: {en: 'the process that wrote this begins to shut down', zh: '写下此行的进程开始停止'}
    level: WARN
    log: [nacos, start-out, client]
    match: '^\[(?:NotifyCenter|HttpClientBeanHolder|ThreadPoolManager)\] Start destroying .*$'
    event: node-stopping
    source: {class: 'NotifyCenter, HttpClientBeanHolder, ThreadPoolManager', versions: '>=1.3.0'}
    samples:
      - line: '[NotifyCenter] Start destroying Publisher'
      - line: '[ThreadPoolManager] Start destroying ThreadPool'
      - line: '[HttpClientBeanHolder] Start destroying common HttpClient'
  - id: nacos.scheduler-stops
    says: {en: 'the process that wrote this shuts down; up to 1.2 no other line says so', zh: '写日志的进程正在停止；1.2 及之前只有这一行表明停止'}
    level: INFO
    log: [nacos, client]
    match: '^Shutting down ExecutorService ''(?:taskScheduler|applicationTaskExecutor)''$'
    event: node-stopping
    source: {class: 'ExecutorConfigurationSupport', versions: '<2.1.0'}
    samples:
      - line: 'Shutting down ExecutorService ''applicationTaskExecutor'''
      - line: 'Shutting down ExecutorService ''taskScheduler'''
  - id: nacos.stopping-parts
    says: {en: 'parts of the process that wrote this shut down', zh: '写下此行的进程的各部分停机'}
    level: WARN
    log: [nacos, start-out, client]
    match: '^(?:\[(?:WatchFileCenter|NotifyCenter|ThreadPoolManager|HttpClientBeanHolder|ConfigServer-HttpClientManager)\] (?:already closed|start to shutdown .*|Destruction of the end|Completed destruction.*)|\[(?:HttpClientBeanFactory|ConfigServer-HttpClientManager)\] Start destroying .*|Graceful shutdown complete|Shutting down ExecutorService (?!''(?:taskScheduler|applicationTaskExecutor)''$).*|Stopping service .*|(?:Stopping|Destroying|Pausing) ProtocolHandler .*|HikariPool-\d+ - Shutdown .*)$'
    harmless: true
    source: {class: 'NotifyCenter, ThreadPoolManager', versions: '>=1.3.0'}
    samples:
      - line: '[HttpClientBeanFactory] Start destroying NacosRestTemplate'
      - line: 'Graceful shutdown complete'
      - line: '[WatchFileCenter] already closed'
      - line: '[NotifyCenter] Destruction of the end'
      - line: '[ConfigServer-HttpClientManager] Start destroying HTTP-Client'
      - line: '[ThreadPoolManager] Destruction of the end'
      - line: '[HttpClientBeanHolder] Destruction of the end'
      - line: '[ConfigServer-HttpClientManager] Destruction of the end'
      - line: '[WatchFileCenter] start to shutdown this watcher which is watch : /home/nacos/nacos/conf'
      - line: '[HttpClientBeanHolder] Completed destruction of HttpClient'
      - line: 'Stopping ProtocolHandler ["http-nio-8848"]'
      - line: 'Destroying ProtocolHandler ["http-nio-8848"]'
      - line: 'Pausing ProtocolHandler ["http-nio-8848"]'
      - line: 'Shutting down ExecutorService ''mailExecutor'''
      - line: 'Stopping service [Tomcat]'
      - line: 'HikariPool-1 - Shutdown completed.'
    refuses:
      - 'Shutting down ExecutorService ''taskScheduler'''
      - 'Shutting down ExecutorService ''applicationTaskExecutor'''
  - id: nacos.no-publisher
    says: {en: 'an event without listeners; normal', zh: '事件无监听者，属正常'}
    level: WARN
    log: [nacos, start-out, client]
    match: '^There are no \[[^\]]+\] publishers for this event, please register$'
    harmless: true
    source: {class: 'NotifyCenter', versions: '>=1.3.0'}
    samples:
      - line: 'There are no [com.alibaba.nacos.common.trace.event.naming.PushServiceTraceEvent] publishers for this event, please register'
      - line: 'There are no [com.alibaba.nacos.common.trace.event.naming.RegisterInstanceTraceEvent] publishers for this event, please register'
      - line: 'There are no [com.alibaba.nacos.common.trace.event.naming.SubscribeServiceTraceEvent] publishers for this event, please register'
  - id: nacos.version
    says: {en: 'the process of this node begins, and names its version', zh: '本节点进程启动，并给出版本'}
    level: INFO
    match: '^Starting Nacos\w* v(?<version>\d\S*) .*with PID \d+ .*$'
    event: version
    source: {class: 'StartupInfoLogger', versions: 'all'}
    samples:
      - line: 'Starting Nacos v1.3.2 on localhost.localdomain with PID 20714 (/usr/local/nacos/target/nacos-server.jar started by root in /usr/local/nacos/bin)'
        fields: {version: '1.3.2'}
      - line: 'Starting NacosBootstrap v3.1.0 using Java 17.0.14 with PID 1 (/home/nacos/target/nacos-server.jar started by root in /home/nacos)'
        fields: {version: '3.1.0'}
      - line: 'Starting NacosBootstrap v3.0.3 using Java 17.0.15 with PID 1 (/home/nacos/target/nacos-server.jar started by root in /home/nacos)'
        fields: {version: '3.0.3'}
  - id: nacos.starting-unversioned
    says: {en: 'the process of this node begins; it does not name its version', zh: '本节点进程启动，未给出版本'}
    level: INFO
    match: '^Starting Nacos (?:on|using) .*with PID \d+ .*$'
    event: node-starting
    source: {class: 'StartupInfoLogger', versions: 'all'}
    samples:
      - line: 'Starting Nacos using Java 1.8.0_292 on 3f9c2a with PID 1 (/home/nacos/target/nacos-server.jar started by root in /home/nacos)'
      - line: 'Starting Nacos on 3f9c2a with PID 21 (/home/nacos/target/nacos-server.jar started by root in /home/nacos)'
  - id: nacos.spring-starting
    says: {en: 'the process of this node begins', zh: '本节点进程启动'}
    level: INFO
    match: '^Starting (?!Nacos\w* v\d|Nacos (?:on|using) )(?:AOT-processed )?\S+ (?:v\d\S* )?(?:using Java \S+ )?(?:on \S+ )?with PID \d+ .*$'
    source: {class: 'StartupInfoLogger', versions: 'all'}
    samples:
      - line: 'Starting LabServer on vm with PID 693 (/home/nacos/nacos/target started by root in /home/nacos/nacos/bin)'
      - line: 'Starting AOT-processed Orders v1.0.0 using Java 17.0.15 with PID 1 (/app/orders.jar started by root in /app)'
      - line: 'Starting LabServer3 using Java 17.0.15 with PID 7897 (/home/nacos/nacos/target started by root in /home/nacos/nacos/bin)'
    refuses:
      - 'Starting Nacos v1.4.1 on desk with PID 21 (/a.jar)'
      - 'Starting Nacos on 3f9c2a with PID 21 (/a.jar)'
      - 'Starting Nacos using Java 1.8.0_292 on 3f9c2a with PID 1 (/a.jar)'
  - id: nacos.spring-started
    says: {en: 'the process of this node is set up', zh: '本节点进程就绪'}
    level: INFO
    log: [nacos, client]
    match: '^Started (?:application in (?<ms>\d{1,9})[\d.]* seconds \((?:JVM|process) running for (?<totalMs>\d{1,9})[\d.]*|\S+ in [\d.]+ seconds \((?:JVM|process) running for [\d.]+)\)$'
    event: spring-started
    source: {class: 'StartupInfoLogger', versions: 'all'}
    samples:
      - line: 'Started LabServer in 30.21 seconds (JVM running for 31.999)'
      - line: 'Started application in 0.141 seconds (JVM running for 40.000)'
        fields: {ms: '0', totalMs: '40'}
      - line: 'Started LabServer3 in 9.9 seconds (process running for 43.163)'
      - line: 'Started application in 0.3 seconds (process running for 61.2)'
        fields: {ms: '0', totalMs: '61'}
  - id: nacos.tomcat
    says: {en: 'the server sets up its HTTP port', zh: '服务端正在启用 HTTP 端口'}
    level: INFO
    log: [nacos, start-out]
    match: '^Tomcat (?:initialized with|started on) port(?:\(s\):)? \d+ \(http\).*$'
    source: {class: 'TomcatWebServer', versions: 'all'}
    samples:
      - line: 'Tomcat initialized with port 8848 (http)'
      - line: 'Tomcat initialized with port(s): 8848 (http)'
      - line: 'Tomcat started on port 8080 (http) with context path ''/'''
  - id: nacos.tomcat-jars
    says: {en: 'Tomcat found no tag libraries in the program, which has none', zh: 'Tomcat 未在程序中找到标签库（本来就没有）'}
    level: INFO
    match: '^At least one JAR was scanned for TLDs yet contained no TLDs\..*$'
    source: {class: 'org.apache.jasper.servlet.TldScanner', versions: '<=2.5'}
    samples:
      - line: 'At least one JAR was scanned for TLDs yet contained no TLDs. Enable debug logging for this logger for a complete list of JARs that were scanned but no TLDs were found in them.'
  - id: nacos.tomcat-thread-left
    says: {en: 'a thread still ran when the web application was stopped, which ends with the process', zh: 'Web 应用停止时仍有线程在运行，随进程退出而结束'}
    level: WARN
    harmless: true
    match: '^The web application \[[^\]]*+\] (?:appears to have started a thread named \[.*\] but has failed to stop it\.|created a ThreadLocal with key of type ).*$'
    source: {class: 'org.apache.catalina.loader.WebappClassLoaderBase', versions: 'all'}
    samples:
      - line: 'The web application [nacos] appears to have started a thread named [naming.publisher-ClientEvent] but has failed to stop it. This is very likely to create a memory leak. Stack trace of thread:'
      - line: 'The web application [nacos] created a ThreadLocal with key of type [java.lang.ThreadLocal] (value [java.lang.ThreadLocal@1b2c]) and a value of type [java.util.HashMap] (value [{}]) but failed to remove it when the web application was stopped.'
  - id: nacos.cluster-resource
    says: {en: 'the member list is set up', zh: '成员管理初始化'}
    level: INFO
    match: '^(?:Nacos-related cluster resource initialization|The cluster resource is initialized)$'
    source: {class: 'ServerMemberManager', versions: '>=1.3.0'}
    samples:
      - line: 'The cluster resource is initialized'
      - line: 'Nacos-related cluster resource initialization'
      - line: 'The cluster resource is initialized'
  - id: nacos.setting
    says: {en: 'a setting of this node', zh: '本节点的配置'}
    level: INFO
    match: '^Get \w+ config from env, .*$'
    source: {class: 'AbstractDynamicConfig', versions: '>=2.0.0'}
    samples:
      - line: 'Get NamingClient config from env, ClientConfig{clientExpiredTime=180000}'
      - line: 'Get topN config from env, TopNConfig{enabled=true, topNCount=10, internalMs=0}'
      - line: 'Get configCompatible config from env, ConfigCompatibleConfig{namespaceCompatibleMode=true}'
      - line: 'Get ParamCheck config from env, ParamCheckConfig{paramCheckEnabled=trueactiveParamChecker=default}'
  - id: nacos.config-listen
    says: {en: 'a client of the configuration service left', zh: '配置客户端离开'}
    match: '^\[\d+_[^\]]+\]client disconnected,clear config listen context$'
    source: {class: 'ConfigConnectionEventListener', versions: '>=2.0.0'}
    samples:
      - line: '[1795387186503_10.77.0.104_55868]client disconnected,clear config listen context'
  - id: nacos.query-failed
    says: {en: 'a query of the embedded storage failed', zh: '内嵌存储查询失败'}
    level: ERROR
    match: '^(?:An exception occurred during the query operation : (?!.*config_info_beta).*|There was an error querying the data, request : (?!.*config_info_beta).*|Stream Error)$'
    trouble:
      severity: notice
      after: {count: 3, seconds: 30}
      unless: [starting, disturbed]
      title: {en: '{node} could not read from its embedded database', zh: '{node} 无法读取内嵌数据库'}
      cause: {en: 'Configurations, users or namespaces were not read; instances of services do not depend on it.', zh: '未能读取配置、用户或命名空间；服务实例不受影响。'}
      remedy: {en: 'The end of the line says why. For a timeout, check whether the raft group nacos_config has a leader. An error of SQL or of Java is usually a bug of this version: upgrade, or use MySQL.', zh: '原因见该行末尾。若是超时，请检查 Raft 组 nacos_config 是否有 Leader。若是 SQL 或 Java 异常，多为该版本的缺陷：请升级或改用 MySQL。'}
    source: {class: 'DistributedDatabaseOperateImpl', versions: '>=1.3.0'}
    samples:
      - line: 'Stream Error'
      - line: 'An exception occurred during the query operation : java.util.concurrent.TimeoutException'
      - line: 'There was an error querying the data, request : SelectRequest{queryType=1, sql=''SELECT 1'', args=null, className=''java.lang.Integer''}, error : java.util.concurrent.TimeoutException'
    refuses:
      - 'An exception occurred during the query operation : Bad SQL grammar [SELECT COUNT(*) FROM config_info_beta ]'
      - 'There was an error querying the data, request : SelectRequest{queryType=1, sql=''SELECT COUNT(*) FROM config_info_beta '', args=null}'
  - id: nacos.old-table-asked
    says: {en: 'this version asks whether a table of older ones is there, and it is not: normal', zh: '该版本会检查旧版本的表是否存在，不存在属正常'}
    level: ERROR
    match: '^(?:An exception occurred during the query operation : |There was an error querying the data, request : ).*config_info_beta.*$'
    harmless: true
    source: {class: 'DistributedDatabaseOperateImpl', versions: '>=2.5.1'}
    samples:
      - line: 'An exception occurred during the query operation : Bad SQL grammar [SELECT COUNT(*) FROM config_info_beta ]'
      - line: 'There was an error querying the data, request : SelectRequest{queryType=1, sql=''SELECT COUNT(*) FROM config_info_beta '', args=null, className=''java.lang.Integer''}, error : org.springframework.jdbc.BadSqlGrammarException: StatementCallback; bad SQL grammar [SELECT COUNT(*) FROM config_info_beta ]'
  - id: nacos.metrics-not-sent
    says: {en: 'metrics are sent to an InfluxDB or Elasticsearch that does not answer; Nacos works without them. management.influx.metrics.export.enabled=false and management.elastic.metrics.export.enabled=false turn that off', zh: '监控指标发往的 InfluxDB 或 Elasticsearch 没有响应，不影响 Nacos 运行；可用 management.influx.metrics.export.enabled=false 和 management.elastic.metrics.export.enabled=false 关闭'}
    level: ERROR
    match: '^(?:Could not create index template in Elastic|failed to send metrics to |unable to create database '').*$'
    harmless: true
    source: {class: 'Micrometer (InfluxMeterRegistry, ElasticMeterRegistry)', versions: 'all'}
    samples:
      - line: 'unable to create database ''mydb'''
      - line: 'failed to send metrics to influx'
      - line: 'failed to send metrics to elastic'
      - line: 'Could not create index template in Elastic'
  - id: nacos.name-not-resolved
    says: {en: 'gRPC could not resolve the name of a member', zh: 'gRPC 无法解析某个成员的主机名'}
    level: WARN
    match: '^\[Channel<\d+>: \(\S+\)\] Failed to resolve name\. status=.*$'
    source: {class: 'ManagedChannelImpl', versions: '>=1.3.0'}
    samples:
      - line: '[Channel<4>: (reg-3:7848)] Failed to resolve name. status=Status{code=UNAVAILABLE, description=Unable to resolve host reg-3}'
  - id: nacos.setup
    says: {en: 'part of a start, or a regular task', zh: '启动过程，或定期任务'}
    level: INFO
    log: [nacos, start-out]
    match: '^(?:\[MapperManager\] |\[AbilityControlManager\] |\[migrate\] (?!config_info|namespace )|\[capacityManagement\] |clearConfigHistory|HikariPool-\d+ - (?!Shutdown)(?!Failed to validate)(?!Connection \S+ marked as broken)(?!Thread starvation)(?!Retrograde clock)|Registered driver with |Initializing (?:ProtocolHandler|Spring|Servlet|ExecutorService)|Initialize|Ready to |Starting (?:service \[|Servlet engine|ProtocolHandler)|Root WebApplicationContext|Completed initialization|No active profile|No TaskScheduler|Reflections took|Exposing \d+ endpoint|Adding welcome page|Failed to find a usable hardware address|Load (?:com\.alibaba|Nacos package)|Skip @SpringBootApplication|use Distributed|Will (?:not )?secure |WILL (?:NOT )?secure |Creating (?!new channel to)|You are asking Spring Security|Global AuthenticationManager|Bean ''|Using InfluxDB|publishing metrics|Spring Environment''s active profiles|Cache(?:dMcp|d Mcp| sync)|ConfigQueryHandlerChain|Not found ServerIdentityChecker|Obtaining singleton bean|given scan urls|Property ''userDn'' not set).*$'
    source: {class: 'Spring, Nacos', versions: 'all'}
    samples:
      - line: 'clearConfigHistory start'
      - line: 'Starting service [Tomcat]'
      - line: 'HikariPool-1 - Starting...'
      - line: 'HikariPool-1 - Start completed.'
      - line: 'Completed initialization in 30 ms'
      - line: 'Will not secure Ant [pattern=''/**'']'
      - line: 'use DistributedTransactionServicesImpl'
      - line: 'Initializing ProtocolHandler ["http-nio-8080"]'
      - line: 'Initializing Spring DispatcherServlet ''dispatcherServlet'''
      - line: 'Initializing Servlet ''dispatcherServlet'''
      - line: 'Initializing ExecutorService ''applicationTaskExecutor'''
      - line: 'Starting Servlet engine: [Apache Tomcat/10.1.44]'
      - line: 'Starting ProtocolHandler ["http-nio-8080"]'
      - line: 'Load com.alibaba.nacos.core.ability.RemoteAbilityInitializer for ServerAbilityInitializer'
      - line: 'Load Nacos package exclude filter success, package prefix com.alibaba.nacos.ai, filter com.alibaba.nacos.ai.config.AiEnabledFilter'
      - line: 'CachedMcpServerIndex initialized with cacheEnabled=true, syncInterval=300s'
      - line: 'Cached McpServerIndex initialized with cacheEnabled=true, syncInterval=300s'
      - line: 'Cache sync task started with interval: 300s'
      - line: '[MapperManager] Load Mapper(class com.alibaba.nacos.plugin.datasource.impl.derby.ConfigInfoAggrMapperByDerby) datasource(derby) tableName(config_info_aggr) successfully.'
      - line: '[AbilityControlManager] Successfully initialize AbilityControlManager'
      - line: '[migrate] finish migrate config namespacetotal time taken: 1001 ms'
      - line: '[capacityManagement] end correct usage, cost: 0.016150455s'
      - line: 'Registered driver with driverClassName=org.apache.derby.jdbc.EmbeddedDriver was not found, trying direct instantiation.'
      - line: 'Initialize current abilities finish...'
      - line: 'Ready to get current node abilities...'
      - line: 'Root WebApplicationContext: initialization completed in 10259 ms'
      - line: 'No active profile set, falling back to 1 default profile: "default"'
      - line: 'No TaskScheduler/ScheduledExecutorService bean found for scheduled processing'
      - line: 'Reflections took 0 ms to scan 1 urls, producing 1 keys and 1 values '
      - line: 'Exposing 1 endpoint beneath base path ''/actuator'''
      - line: 'Adding welcome page: class path resource [static/index.html]'
      - line: 'Failed to find a usable hardware address from the network interfaces; using random bytes: 03:e9:da:df:80:57:58:37'
      - line: 'Skip @SpringBootApplication annotation for class com.alibaba.nacos.Nacos to avoid duplicate scan'
      - line: 'WILL NOT secure any request'
      - line: 'Creating CachedMcpServerIndex bean with cache enabled'
      - line: 'You are asking Spring Security to ignore Ant [pattern=''/**'']. This is not recommended -- please use permitAll via HttpSecurity#authorizeHttpRequests instead.'
      - line: 'Global AuthenticationManager start'
      - line: 'Bean ''nacosConsoleBeanPostProcessorConfiguration'' of type [com.alibaba.nacos.console.config.NacosConsoleBeanPostProcessorConfiguration$$SpringCGLIB$$0] is not eligible for getting processed by all BeanPostProcessors (for example: not eligible for auto-proxying). The currently created BeanPostProcessor [nacosDuplicateSpringBeanPostProcessor] is declared through a non-static factory method on that class; consider declaring it as static instead.'
      - line: 'Using InfluxDB API version V1 to write metrics'
      - line: 'publishing metrics for ElasticMeterRegistry every 1m'
      - line: 'Spring Environment''s active profiles : [] in standalone mode : false'
      - line: 'ConfigQueryHandlerChain has been initialized successfully with chain: nacos'
      - line: 'Not found ServerIdentityChecker implementation from SPI, use default.'
      - line: 'Obtaining singleton bean ''longPollingService'' in thread "nacos.plugin.control.connection.reporter" while other thread holds singleton lock for other beans [namespaceValidationRequestFilter, namespaceOperationService, embeddedOtherPersistServiceImpl, distributedDatabaseOperateImpl]'
      - line: 'given scan urls are empty. set urls in the configuration'
      - line: 'Property ''userDn'' not set start'
    refuses:
      - '[migrate] config_info conflict count=2'
      - '[migrate] namespace migrate failed'
      - 'HikariPool-1 - Connection com.mysql.cj.jdbc.ConnectionImpl@5f3b marked as broken because of SQLSTATE(08S01), ErrorCode(0)'
  - id: nacos.module-off
    says: {en: 'a module that nobody has to use is off, as the settings say; normal', zh: '按配置关闭了可选模块，属正常'}
    level: WARN
    match: '^(?:AI|Istio|K8s Sync) module disabled because .*$'
    harmless: true
    source: {class: 'AiEnabledFilter, IstioEnabledFilter, K8sSyncEnabledFilter', versions: '>=2.4.0'}
    samples:
      - line: 'Istio module disabled because set nacos.extension.naming.istio.enabled as false'
      - line: 'K8s Sync module disabled because set nacos.k8s.sync.enabled as false'
      - line: 'AI module disabled because function mode is value, and AI depend naming module and config module both'
      - line: 'AI module disabled because set com.alibaba.nacos.naming.iplist.ephemeral.public##DEFAULT_GROUP@@order-svc as false'
  - id: nacos.migrate-conflict
    says: {en: 'a configuration is there twice, with different content, so that this node does not start', zh: '同一配置存在两份且内容不同，本节点无法启动'}
    level: ERROR
    match: '^\[migrate\] config_info(?:_gray)? conflict count=.*$'
    trouble:
      severity: critical
      title: {en: '{node} does not start: configurations of the public namespace exist twice', zh: '{node} 无法启动：public 命名空间的配置存在两份'}
      cause: {en: 'Up to 2.x the public namespace had no id in the database. Since 3.0 its id is public. Configurations with the same name exist under both ids with different content, and Nacos does not choose between them.', zh: '2.x 及以前 public 命名空间在数据库中的 ID 为空，3.0 起为 public。两处有同名但内容不同的配置，Nacos 不会自行取舍。'}
      remedy: {en: 'Find them in the table config_info (or config_info_gray): the same data_id and group_id, once with tenant_id public and once with an empty one. With {setting:config.namespace.compatible.mode}=false only those under public are used.', zh: '在表 config_info（或 config_info_gray）中查找 data_id 和 group_id 相同、tenant_id 分别为 public 和空的记录。设置 {setting:config.namespace.compatible.mode}=false 后只使用 public 下的配置。'}
      last-resort: {risk: data, en: 'delete the row that is out of date, and start {node} again.', zh: '删除过期的一条后重新启动 {node}。'}
    source: {class: 'ConfigMigrateService', versions: '>=3.0.0'}
    samples:
      - line: '[migrate] config_info conflict count=2'
      - line: '[migrate] config_info_gray conflict count=1'
  - id: nacos.migrate-failed
    says: {en: 'configurations of the public namespace could not be copied to where older or newer nodes look for them', zh: 'public 命名空间的配置未能复制到新旧版本节点各自读取的位置'}
    level: ERROR
    match: '^\[migrate\] (?:namespace|config_info(?:_gray| gray)?) (?:namespace )?migrate .*failed.*$'
    trouble:
      severity: warning
      title: {en: '{node} could not copy configurations of the public namespace', zh: '{node} 未能复制 public 命名空间的配置'}
      cause: {en: 'Since 3.0 the public namespace has an id in the database. For nodes and programs that still look for it without one, Nacos keeps both copies the same, and that failed. Nodes of different versions may return different content.', zh: '3.0 起 public 命名空间在数据库中有了 ID。为兼容仍按空 ID 读取的节点和程序，Nacos 会保持两份一致，此次复制失败。不同版本的节点可能给出不同的内容。'}
      remedy: {en: 'The end of the line, or the exception below it, says why: mostly the database. {if cluster}When all nodes run 3.x, {/}{setting:config.namespace.compatible.mode}=false ends the copying.', zh: '行尾或下方的异常说明了原因，多为数据库问题。{if cluster}所有节点都是 3.x 后，{/}可设置 {setting:config.namespace.compatible.mode}=false 停止复制。'}
    source: {class: 'ConfigMigrateService', versions: '>=3.0.0'}
    samples:
      - line: '[migrate] namespace migrate pre check failed, retry times=0, error=Connection refused'
      - line: '[migrate] config_info namespace migrate insert failed, retry times=0, error=Connection refused'
      - line: '[migrate] config_info gray namespace migrate insert failed, retry times=0, error=Connection refused'
      - line: '[migrate] config_info_gray namespace migrate update from public failed, skipped'
      - line: '[migrate] namespace migrate gray failed'
      - line: '[migrate] namespace migrate failed'
  - id: nacos.blank
    says: {en: 'a message that begins with an empty line, such as the password that Spring generates', zh: '以空行开头的消息，例如 Spring 生成的密码'}
    match: '^$'
    source: {class: 'UserDetailsServiceAutoConfiguration', versions: 'all'}
    samples:
      - line: ''
    refuses:
      - 'Using generated security password: 4a11bb5e-71d0-44b7-a38a-4a2dd56398cd'
  - id: nacos.web-error
    says: {en: 'the web server or a thread met an error, in a request or at the start', zh: 'Web 服务或线程出错：处理请求时，或启动时'}
    match: '^(?:Servlet\.service\(\) for servlet .*|Error parsing HTTP request header.*|Invalid cookie header: .*|Resolved \[.*|Failed to (?:start|bind|load|initialize|instantiate|complete) (?!component \[Connector\[HTTP/1\.1-\d).*|Error starting .*|Unable to start .*|Exception in thread .*)$'
    source: {class: 'Tomcat, Spring', versions: 'all'}
    samples:
      - line: 'Servlet.service() for servlet [dispatcherServlet] in context with path [/nacos] threw exception'
      - line: 'Error parsing HTTP request header'
      - line: 'Invalid cookie header: "a=b"'
      - line: 'Resolved [org.springframework.web.HttpRequestMethodNotSupportedException: Request method ''POST'' not supported]'
      - line: 'Failed to start x'
      - line: 'Failed to bind x'
      - line: 'Failed to load x'
      - line: 'Failed to initialize x'
      - line: 'Failed to instantiate x'
      - line: 'Failed to complete x'
      - line: 'Error starting ApplicationContext'
      - line: 'Unable to start ServletWebServerApplicationContext'
      - line: 'Exception in thread "main" java.lang.OutOfMemoryError'
  - id: nacos.addressing
    says: {en: 'where the address server is', zh: '地址服务器位置'}
    level: INFO
    match: '^(?:ADDRESS_SERVER_URL:.*|ServerListService address-server port:.*)$'
    source: {class: 'AddressServerMemberLookup', versions: '>=1.3.0'}
    samples:
      - line: 'ADDRESS_SERVER_URL:http://10.0.0.2:8848/nacos/v1/ns/raft/vote'
      - line: 'ServerListService address-server port:8848'
  - id: nacos.api-filter-failed
    says: {en: 'a request was refused by the API compatibility filter, which failed inside', zh: 'API 兼容过滤器内部出错'}
    level: ERROR
    match: '^Filter for API .* Compatibility failed\..*$'
    trouble:
      severity: notice
      title: {en: '{node} answered a request with an internal error', zh: '{node} 处理请求时内部出错'}
      cause: {en: 'Nacos logs every error in a request this way, even if it has nothing to do with old APIs. The sender got the status 500.', zh: '处理请求时的任何异常都会这样记录，不一定与旧接口有关。请求方收到状态码 500。'}
      remedy: {en: 'Read the exception below the line. If it names a parameter or a setting, correct that. Otherwise suspect a bug in this version: search github.com/alibaba/nacos/issues for the message, and try the latest patch release.', zh: '查看该行下方的异常。若指出了某个参数或配置项，请修正它；否则可能是该版本的缺陷：在 github.com/alibaba/nacos/issues 搜索这条报错，并尝试最新的补丁版本。'}
    source: {class: 'ApiCompatibilityFilter', versions: '>=3.0.0'}
    samples:
      - line: 'Filter for API InstanceRequest Compatibility failed.'
  - id: nacos.health-plugins
    says: {en: 'which health checkers are loaded (DEBUG)', zh: '已加载的健康检查器（DEBUG）'}
    level: DEBUG
    match: '^init health plugin : types=.*$'
    source: {class: 'HealthCheckExtendProvider', versions: '>=1.1.0'}
    samples:
      - line: 'init health plugin : types=Nacos:Naming:v2:ClientData'
  - id: nacos.logging-config
    says: {en: 'where the logging configuration is read from', zh: '日志配置的来源'}
    level: INFO
    match: '^There is no property named ".*$'
    source: {class: 'LoggingApplicationListener, LoggingSpringApplicationRunListener', versions: 'all'}
    samples:
      - line: 'There is no property named "value" in Spring Boot Environment, and whose value is value will be set into System''s Properties'
  - id: nacos.member-copy-failed
    says: {en: 'a member of the list could not be copied', zh: '成员信息复制失败'}
    level: WARN
    match: '^\[Member copy\] copy failed.*$'
    source: {class: 'Member', versions: '>=2.0.2'}
    samples:
      - line: '[Member copy] copy failed'
  - id: nacos.request-failed
    says: {en: 'a request to the API failed; the text says why', zh: '接口请求失败，文本说明原因'}
    level: ERROR
    match: '^got exception\. (?!.*do metadata operation failed).*$'
    source: {class: 'NacosApiExceptionHandler', versions: '>=3.0.0'}
    samples:
      - line: 'got exception. java.net.ConnectException: Connection refused'
      - line: 'got exception. java.net.ConnectException: Connection refused java.net.ConnectException: Connection refused'
    refuses:
      - 'got exception. do metadata operation failed'
  - id: nacos.cluster-conf-failed
    says: {en: 'the file of the members could not be read or watched', zh: '成员配置文件读取或监听失败'}
    match: '^(?:read cluster conf fail.*|Failed to monitor file.*)$'
    source: {class: 'NacosCoreStartUp, StartingApplicationListener, StartingSpringApplicationRunListener', versions: 'all'}
    samples:
      - line: 'read cluster conf fail'
      - line: 'Failed to monitor file '
      - line: 'Failed to monitor file {}'
  - id: nacos.directories
    says: {en: 'where configuration, data and logs of this node are', zh: '本节点配置、数据和日志的目录'}
    level: INFO
    log: [nacos, start-out]
    match: '^Nacos [^ ]*+ files: .*$'
    source: {class: 'StartingApplicationListener, StartingSpringApplicationRunListener', versions: '<=2.5.1'}
    samples:
      - line: 'Nacos Log files: /home/nacos/data'
      - line: 'Nacos Conf files: value/conf/'
      - line: 'Nacos Data files: value/data/'
      - line: 'Nacos Log files: value/logs/'
      - line: 'Nacos /home/nacos/data files: value/home/nacos/data/home/nacos/data/home/nacos/data'
  - id: nacos.task-failed
    says: {en: 'a scheduled task failed inside', zh: '定时任务内部出错'}
    level: ERROR
    match: '^this task execute has error : .*$'
    source: {class: 'Task', versions: '>=1.3.0'}
    samples:
      - line: 'this task execute has error : {}'
      - line: 'this task execute has error : value'
  - id: nacos.task-engine-failed
    says: {en: 'a delayed task of this node failed, or there is nothing that could do it', zh: '本节点延迟任务执行失败，或没有对应处理器'}
    level: ERROR
    log: [nacos, naming-server, naming-event, naming-push, protocol-distro, config]
    match: '^(?:processor not found for task, so discarded\. .*|Nacos task execute error (?:: .*)?)$'
    source: {class: 'NacosDelayTaskExecuteEngine', versions: '>=1.4.0'}
    samples:
      - line: 'processor not found for task, so discarded. com.alibaba.nacos.core.distributed.distro.task.delay.DistroDelayTask@4ae1ee'
      - line: 'Nacos task execute error : java.lang.NullPointerException'
      - line: 'Nacos task execute error '
  - id: nacos.disk-full
    says: {en: 'the disk is full: this node ends itself', zh: '磁盘满：本节点自行退出'}
    log: [nacos, config, start-out, plugin-control]
    match: '^磁盘满(?:，)?自杀退出$'
    trouble:
      severity: critical
      title: {en: 'the disk of {node} is full: the server shut down', zh: '{node} 磁盘已满：服务已自行退出'}
      cause: {en: 'Nacos could not write a configuration to its disk and exited so that it does not serve old configurations.', zh: 'Nacos 无法把配置写入磁盘，为避免提供旧配置而退出。'}
      remedy: {en: 'Free space on the disk that holds the nacos directory (logs/ and data/ grow), then start the node again.', zh: '在 nacos 目录所在磁盘上腾出空间（logs/ 与 data/ 会增长），然后重新启动该节点。'}
    source: {class: 'DiskUtils, ConfigService', versions: 'all'}
    samples:
      - line: '磁盘满，自杀退出'
      - line: '磁盘满自杀退出'
  - id: nacos.cost-time
    says: {en: 'how long taking or loading a snapshot, or a dump, took', zh: '快照或转储耗时'}
    log: [nacos, protocol-raft, config, nacos-persistence]
    match: '^(?:level not found , )?\S++ cost time : \d++ ms$'
    source: {class: 'TimerContext', versions: '>=1.3.0'}
    samples:
      - line: 'NAMING_SNAPSHOT_LOAD cost time : 12 ms'
      - line: 'level not found , DERBY_SNAPSHOT_SAVE cost time : 12 ms'
  - id: nacos.mcp-registry
    says: {en: 'the MCP registry of this node is up', zh: '本节点 MCP 注册中心启动完成'}
    level: INFO
    log: [nacos, start-out]
    match: '^Nacos (?:Mcp|AI) Registry (?:Started\.|is starting\.\.\.|started successfully in .*)$'
    source: {class: 'NacosMcpRegistryStartUp', versions: '>=3.0.0'}
    samples:
      - line: 'Nacos Mcp Registry Started.'
      - line: 'Nacos AI Registry Started.'
      - line: 'Nacos Mcp Registry is starting...'
      - line: 'Nacos Mcp Registry started successfully in 2340 ms'
  - id: nacos.plugin-snapshot
    says: {en: 'the state of the plugins was saved in a raft snapshot', zh: '插件状态已保存到 Raft 快照'}
    level: INFO
    match: '^\[PluginStateSnapshotOperation\] Snapshot saved: \d++ states, \d++ configs, success=true$'
    source: {class: 'PluginStateSnapshotOperation', versions: '>=3.2.0', basis: log}
    samples:
      - line: '[PluginStateSnapshotOperation] Snapshot saved: 0 states, 0 configs, success=true'
  - id: nacos.stream-after-close
    says: {en: 'a gRPC client sent data over a connection that this node had closed', zh: 'gRPC 客户端在本节点已关闭的连接上发送了数据'}
    level: INFO
    match: '^(?:\[id: 0x\w++, L:\S++ [-!] R:\S+\] ignoring DATA frame for stream \d++\. Stream sent after GOAWAY sent|Transport failed)$'
    source: {class: 'DefaultHttp2ConnectionDecoder, NettyServerTransport', versions: '>=2.0.0', basis: log}
    samples:
      - line: '[id: 0x0a71d88b, L:/10.77.0.2:9848 - R:/10.78.32.76:36023] ignoring DATA frame for stream 35. Stream sent after GOAWAY sent'
      - line: 'Transport failed'
  - id: nacos.connection-failed
    says: {en: 'this node could not accept or serve a connection', zh: '本节点未能接受或处理一个连接', errors: true}
    match: '^(?:Socket accept failed|An exceptionCaught\(\) event was fired, and it reached at the tail of the pipeline\..*|Exception while executing runnable io\.grpc\.\S++)$'
    source: {class: 'Acceptor, DefaultChannelPipeline, SerializingExecutor', versions: 'all', basis: log}
    samples:
      - line: 'Socket accept failed'
      - line: 'An exceptionCaught() event was fired, and it reached at the tail of the pipeline. It usually means the last handler in the pipeline did not handle the exception.'
      - line: 'Exception while executing runnable io.grpc.internal.ServerImpl$ServerTransportListenerImpl$1HandleServerCall@4b09b4b4'
  - id: nacos.pool-warning
    says: {en: 'the pool of database connections lost a connection, or ran late', zh: '数据库连接池丢失了连接，或其任务执行延迟', errors: true}
    level: WARN
    match: '^HikariPool-\d++ - (?:Failed to validate connection |Connection \S++ marked as broken |Thread starvation or clock leap detected ).*$'
    source: {class: 'PoolBase, ProxyConnection, HikariPool', versions: '>=1.3.0', basis: log}
    samples:
      - line: 'HikariPool-1 - Failed to validate connection com.mysql.cj.jdbc.ConnectionImpl@6799dbcc (Communications link failure'
      - line: 'HikariPool-1 - Connection com.mysql.cj.jdbc.ConnectionImpl@6791008e marked as broken because of SQLSTATE(null), ErrorCode(0)'
      - line: 'HikariPool-1 - Thread starvation or clock leap detected (housekeeper delta=45s568ms880µs682ns).'
