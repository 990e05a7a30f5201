# The Java client's server list, login and settings.
log: client
patterns:
  - id: client-common.logback-without-adapter
    says: {en: 'the Nacos client cannot set up log files of its own, which does no harm: it writes into the log of the application. -Dnacos.logging.default.config.enabled=false silences this', zh: 'Nacos 客户端无法初始化自己的日志文件，改为写入应用日志，不影响使用；可用 -Dnacos.logging.default.config.enabled=false 消除该提示'}
    level: WARN
    match: '^Load Logback Configuration of Nacos fail, message: Could not initialize Logback Nacos logging from classpath:nacos-logback\d{0,2}\.xml$'
    harmless: true
    source: {class: 'NacosLogging', versions: 'all'}
    samples:
      - line: 'Load Logback Configuration of Nacos fail, message: Could not initialize Logback Nacos logging from classpath:nacos-logback.xml'
  - id: client-common.servers
    says: {en: 'the list of servers is read', zh: '读取服务端列表'}
    level: INFO
    log: [client, nacos]
    match: '^(?:address server url = .*|\[[^\]]*+\] \[update-serverlist\] serverlist updated to .*|serverName = [^,]*+,  address server url = .*|\[[^\]]*+\] \[update-serverList\] serverList updated to .*|Load and match ServerListProvider .*|Will use .* as ServerListProvider)$'
    source: {class: 'EndpointServerListProvider, ServerListManager, AbstractServerListManager', versions: 'all'}
    samples:
      - line: 'address server url = http://10.0.0.2:8848/nacos/v1/ns/raft/vote'
      - line: '[naming] [update-serverlist] serverlist updated to http://10.0.0.2:8848/nacos/v1/ns/raft/vote'
      - line: 'serverName = naming,  address server url = http://10.0.0.2:8848/nacos/v1/ns/raft/vote'
      - line: '[naming] [update-serverList] serverList updated to http://10.0.0.2:8848/nacos/v1/ns/raft/vote'
      - line: 'Load and match ServerListProvider com.alibaba.nacos.core.Handler, match result: true'
      - line: 'Will use [10.0.0.1:8848, 10.0.0.2:8848] as ServerListProvider'
  - id: client-common.servers-failed
    says: {en: 'the list of servers is read', zh: '读取服务端列表', errors: true}
    match: '^(?:get serverlist fail,url: .*|\[check-serverlist\] error\. addressServerUrl: .*|\[init-serverlist\] fail to get NACOS-server serverlist! url: .*|\[check-serverlist\] exception\. url: .*|\[init-serverlist\] fail to get NACOS-server serverlist! env: .*|\[[^\]]*+\]\[update-serverlist\] failed to update serverlist from address server!.*|\[update-serverlist\] current serverlist from address server is empty!!!.*|\[SERVER-LIST\] failed to update server list\..*|load properties error：.*|No server list provider found, SPI load size: .*)$'
    source: {class: 'EndpointServerListProvider, ServerListManager, PropertiesListener, AbstractServerListManager', versions: 'all'}
    samples:
      - line: 'get serverlist fail,url: http://10.0.0.2:8848/nacos/v1/ns/raft/vote'
      - line: '[check-serverlist] error. addressServerUrl: http://10.0.0.2:8848/nacos/v1/ns/raft/vote, code: 12'
      - line: '[init-serverlist] fail to get NACOS-server serverlist! url: http://10.0.0.2:8848/nacos/v1/ns/raft/vote'
      - line: '[check-serverlist] exception. url: http://10.0.0.2:8848/nacos/v1/ns/raft/vote'
      - line: '[init-serverlist] fail to get NACOS-server serverlist! env: naming, url: http://10.0.0.2:8848/nacos/v1/ns/raft/vote'
      - line: '[naming][update-serverlist] failed to update serverlist from address server!'
      - line: '[update-serverlist] current serverlist from address server is empty!!!'
      - line: '[SERVER-LIST] failed to update server list.'
      - line: 'load properties error：value'
      - line: 'No server list provider found, SPI load size: 12'
  - id: client-common.login
    says: {en: 'the client logs in or reads its credentials', zh: '客户端登录或读取凭证'}
    level: INFO
    log: [client, nacos]
    match: '^(?:\[[^\]]*+\] [^\s]*+ is freed|\[NacosClientAuthServiceImpl\] ACCESS_TOKEN is empty from response|\[[^\]]*+\] [^\s]*+ is stopped|\[[^\]]*+\] Defined credential file: -Dspas\.identity=.*|.* No credential found|\[[^\]]*+\] Load credential file .*)$'
    source: {class: 'CredentialService, HttpLoginProcessor, CredentialWatcher', versions: 'all'}
    samples:
      - line: '[naming] com.alibaba.nacos.core.Handler is freed'
      - line: '[NacosClientAuthServiceImpl] ACCESS_TOKEN is empty from response'
      - line: '[naming] com.alibaba.nacos.core.Handler is stopped'
      - line: '[naming] Defined credential file: -Dspas.identity=/home/nacos/data'
      - line: 'naming No credential found'
      - line: '[naming] Load credential file from classpath: /home/nacos/data'
  - id: client-common.login-failed
    says: {en: 'the client logs in or reads its credentials', zh: '客户端登录或读取凭证', errors: true}
    match: '^(?:login failed: .*|login has error .*|login in err:.*|\[ ?NacosClientAuthServiceImpl\] login http request failed url: .*|\[26\] Unable to load credential file, appName:.*|\[27\] Unable to close credential file, appName:.*|\[1\] Credential file missing required property .*|\[SecurityProxy\] login http request failed url: .*|\[SecurityProxy\] set reLoginFlag failed\..*|\[SecurityProxy\] login failed, error:.*|Injector for type .* not found, will use default ram identity context\..*|can not get security credentials.*)$'
    trouble:
      severity: warning
      topics: [nacos]
      title: {en: '{node} cannot log in to Nacos', zh: '{node} 无法登录 Nacos'}
      cause: {en: 'The username or password is wrong, or no server answered. With authentication on, the client then cannot register or read instance lists.', zh: '用户名或密码错误，或没有服务端响应。开启鉴权时，它既不能注册也不能读取列表。'}
      remedy: {en: 'Try the same username and password in the console. If they work, check that {this-host} reaches port 8848 of the server, and read the status or error in the line.', zh: '用同一账号密码登录控制台。若能登录，确认{this-host}能访问服务端的 8848 端口，并查看该行中的状态码或错误。'}
    source: {class: 'HttpLoginProcessor, SecurityProxy, CredentialWatcher, NacosClientAuthServiceImpl, RamClientAuthServiceImpl', versions: '>=1.2.1'}
    samples:
      - line: 'login in err:EOF'
      - line: 'login has error dial tcp 127.0.0.1:8848: connect: connection refused'
      - line: '[ NacosClientAuthServiceImpl] login http request failed url: http://10.0.0.2:8848/nacos/v1/auth/users/login, params: {}, bodyMap: {}, errorMsg: Connection refused'
      - line: 'login failed: true'
      - line: '[NacosClientAuthServiceImpl] login http request failed url: http://10.0.0.2:8848/nacos/v1/ns/raft/vote, params: value, bodyMap: value, errorMsg: java.net.ConnectException: Connection refused'
      - line: '[26] Unable to load credential file, appName:namingUnable to load credential file /home/nacos/data'
      - line: '[27] Unable to close credential file, appName:namingUnable to close credential file /home/nacos/data'
      - line: '[1] Credential file missing required property naming Credential file missing com.alibaba.nacos.naming.iplist.ephemeral.public##DEFAULT_GROUP@@order-svc or com.alibaba.nacos.naming.iplist.ephemeral.public##DEFAULT_GROUP@@order-svc'
      - line: '[SecurityProxy] login http request failed url: http://10.0.0.2:8848/nacos/v1/ns/raft/vote, params: value, bodyMap: value, errorMsg: java.net.ConnectException: Connection refused'
      - line: '[SecurityProxy] set reLoginFlag failed.'
      - line: '[SecurityProxy] login failed, error: '
      - line: 'Injector for type Nacos:Naming:v2:ClientData not found, will use default ram identity context.'
      - line: 'can not get security credentials, securityCredentialsUrl: http://10.0.0.2:8848/nacos/v1/ns/raft/vote, responseCode: 12, response: java.net.ConnectException: Connection refused'
  - id: client-common.settings
    says: {en: 'settings of the client are read', zh: '读取客户端配置'}
    level: INFO
    log: [client, nacos]
    match: '^(?:NACOS_CLIENT_VERSION: .*|PER_TASK_CONFIG_SIZE: .*|Nacos Logging Adapter Builder: .*|Nacos Logging Adapter: .*|properties search order:PROPERTIES->JVM->ENV->DEFAULT_SETTING)$'
    source: {class: 'ParamUtil, NacosLogging, SearchableProperties', versions: 'all'}
    samples:
      - line: 'NACOS_CLIENT_VERSION: 10.1.1.9:51234'
      - line: 'PER_TASK_CONFIG_SIZE: 12'
      - line: 'Nacos Logging Adapter Builder: com.alibaba.nacos.core.Handler'
      - line: 'Nacos Logging Adapter: com.alibaba.nacos.core.Handler match com.alibaba.nacos.core.Handler success.'
      - line: 'properties search order:PROPERTIES->JVM->ENV->DEFAULT_SETTING'
  - id: client-common.settings-failed
    says: {en: 'settings of the client are read', zh: '读取客户端配置'}
    log: [client, nacos]
    match: '^(?!Load Logback Configuration of Nacos fail, message: Could not initialize Logback Nacos logging from classpath:nacos-logback\d{0,2}\.xml$)(?:\[settings\] .*|\[500\] read application\.properties.*|\[PER_TASK_CONFIG_SIZE\] PER_TASK_CONFIG_SIZE invalid.*|Load .* Configuration of Nacos fail, message: .*|Nacos Logging don''t find adapter, logging will print into application logs\..*|Build Nacos Logging Adapter failed: .*|load default setting failed.*|target type convert error.*|first source type parse error, it will be used default order!.*)$'
    source: {class: 'ParamUtil, NacosLogging, DefaultSettingPropertySource, SearchableProperties', versions: 'all'}
    samples:
      - line: '[settings] java.net.ConnectException: Connection refused'
      - line: '[500] read application.properties'
      - line: '[PER_TASK_CONFIG_SIZE] PER_TASK_CONFIG_SIZE invalid'
      - line: 'Load Logback Configuration of Nacos fail, message: java.net.ConnectException: Connection refused'
      - line: 'Nacos Logging don''t find adapter, logging will print into application logs.'
      - line: 'Build Nacos Logging Adapter failed: java.net.ConnectException: Connection refused'
      - line: 'load default setting failed'
      - line: 'target type convert error'
      - line: 'first source type parse error, it will be used default order!'
    refuses:
      - 'Load Logback Configuration of Nacos fail, message: Could not initialize Logback Nacos logging from classpath:nacos-logback.xml'
  - id: client-common.ai
    says: {en: 'the registry of AI services (3.x)', zh: 'AI 服务注册（3.x）'}
    level: INFO
    match: '^(?:mcp server .* changed\.|init new mcp service: .*|mcp service changed: .*|Invoke event namespaceId: .*|\[[^\]]*+\] RELEASE Mcp server .*|\[[^\]]*+\] REGISTER Mcp server endpoint .*|\[[^\]]*+\] DE-REGISTER Mcp server endpoint .*|Redo mcp server endpoint operation .* for .*)$'
    source: {class: 'NacosMcpServerCacheHolder, McpServerListenerInvoker, AiGrpcClient, AiRedoScheduledTask', versions: '>=3.0.3'}
    samples:
      - line: 'mcp server naming changed.'
      - line: 'init new mcp service: naming -> value'
      - line: 'mcp service changed: value -> value'
      - line: 'Invoke event namespaceId: public, mcpId: ServiceChangedEvent{}, mcpName: ServiceChangedEvent{} to Listener: com.alibaba.nacos.core.Handler'
      - line: '[8a53825b-3bf6-4141-99c1-b8daeec47fc3] RELEASE Mcp server 10.0.0.2:8848, version 10.0.0.2:8848'
      - line: '[8a53825b-3bf6-4141-99c1-b8daeec47fc3] REGISTER Mcp server endpoint 10.0.0.2:8848:8080, version value into mcp server naming'
      - line: '[8a53825b-3bf6-4141-99c1-b8daeec47fc3] DE-REGISTER Mcp server endpoint 10.0.0.2:8848:8080 from mcp server naming'
      - line: 'Redo mcp server endpoint operation Nacos:Naming:v2:ClientData for naming.'
  - id: client-common.ai-failed
    says: {en: 'the registry of AI services (3.x)', zh: 'AI 服务注册（3.x）', errors: true}
    match: '^(?:Compare mcp server info failed:.*|Mcp server updater execute query failed.*|AI request .* execute failed, .*|AI request .* execute failed\..*|Redo task run with unexpected exception:.*)$'
    source: {class: 'NacosMcpServerCacheHolder, AiGrpcClient, AiRedoScheduledTask', versions: '>=3.0.3'}
    samples:
      - line: 'Compare mcp server info failed: '
      - line: 'Mcp server updater execute query failed'
      - line: 'AI request com.alibaba.nacos.core.Handler execute failed, java.net.ConnectException: Connection refused'
      - line: 'AI request com.alibaba.nacos.core.Handler execute failed. '
      - line: 'Redo task run with unexpected exception: '
  - id: client-common.answer
    says: {en: 'the text of an exception or of an answer of the server, as clients hand it on', zh: '客户端转述的异常或服务端响应内容'}
    match: '^(?:ErrCode:-?\d++, ?ErrMsg:.*|ERR-CODE: ?-?\d++, ERR-MSG:.*|errCode: -?\d++, errMsg: .*|[Pp]aram ''\w++'' is (?:illegal|required).*|(?:caused: .*|failed to req API:.*)|server is (?:DOWN|STARTING|READ_ONLY|WRITE_ONLY) ?now, .*|Nacos cluster is running with 1\.X mode, .*|\[db-load-error\].*|\{"timestamp":.*"path":"/.*|\{"code":-?\d++,"message":.*)$'
    source: {class: 'NacosException, TrafficReviseFilter, Spring Boot', versions: 'all'}
    samples:
      - line: 'errCode: 500, errMsg: do metadata operation failed '
      - line: 'Param ''serviceName'' is illegal, serviceName is blank'
      - line: 'param ''ip'' is required.'
      - line: 'ErrCode:400, ErrMsg:caused: receive invalid redirect request from peer 172.17.0.1;'
      - line: 'ERR-CODE: 500, ERR-MSG: failed to req API:/nacos/v1/ns/instance after all servers([127.0.0.1:8848]) tried'
      - line: 'caused: receive invalid redirect request from peer 172.17.0.1;'
      - line: 'failed to req API:/nacos/v1/ns/instance after all servers([10.0.0.1:8848]) tried: java.net.ConnectException: Connection refused'
      - line: 'server is DOWN now, please try again later!'
      - line: 'server is STARTING now, please try again later!'
      - line: 'server is READ_ONLY now, please try again later!'
      - line: 'server is WRITE_ONLY now, please try again later!'
      - line: '{"timestamp":"2026-11-23T07:30:48.931+00:00","status":500,"error":"Internal Server Error","message":"","path":"/nacos/v1/ns/instance"}'
      - line: '{"code":20404,"message":"Instance not found","data":null}'
      - line: 'Nacos cluster is running with 1.X mode, can''t accept gRPC request temporarily. Please check the server status or close Double write to force open 2.0 mode. Detail https://nacos.io/en-us/docs/2.0.0-upgrading.html.'
      - line: '[db-load-error]load jdbc.properties error'
  - id: client-common.maintainer
    says: {en: 'the maintainer client, which the console uses too, reminds of what it is not made for; normal', zh: '运维客户端（控制台也使用）提示不适合它的用法，属正常'}
    level: WARN
    log: [client, nacos]
    match: '^(?:Using maintainer client to register an ephemeral instance, .*|Strongly recommended to use the nacos-client for ephemeral instance registration.*|If wanted to register ephemeral instance with maintainer client, .*|De-registering (?:an ephemeral instance (?:from service|might fail due to)|instance ephemeral parameters conflict,) .*|If you want to de-register this ephemeral instance, .*|Only persistent instance with NONE health checker can be updated .*)$'
    harmless: true
    source: {class: 'NacosNamingMaintainerServiceImpl', versions: '>=3.0.0'}
    samples:
      - line: 'Using maintainer client to register an ephemeral instance, the instance will be auto-deregister after 30000 milliseconds.'
      - line: 'Strongly recommended to use the nacos-client for ephemeral instance registration to avoid auto-deregister.'
      - line: 'If wanted to register ephemeral instance with maintainer client, please set `preserved.ip.delete.timeout` in instance metadata to delay auto-deregister time.'
      - line: 'De-registering an ephemeral instance from service DEFAULT_GROUP@@orders.'
      - line: 'De-registering an ephemeral instance might fail due to the nacos-client registered this instance is keeping connection'
      - line: 'De-registering instance ephemeral parameters conflict, service: orders, instance: true, will use instance'
      - line: 'If you want to de-register this ephemeral instance, please use the nacos-client which registered this instance.'
      - line: 'Only persistent instance with NONE health checker can be updated healthy statues.'
  - id: client-common.maintainer-failed
    says: {en: 'the maintainer client, which a console that runs by itself uses too, does not reach a server', zh: '运维客户端（独立部署的控制台也使用）无法访问服务端'}
    level: ERROR
    log: [client, nacos]
    match: '^(?:\[NACOS Exception\] Server address: .*|\[ClientHttpProxy\] set reLoginFlag failed\.|\[iterator-serverlist\] No server address defined!)$'
    trouble:
      severity: warning
      after: {count: 3, seconds: 10}
      title: {en: 'the console on {node} cannot reach the servers', zh: '{node} 上的控制台无法访问服务端'}
      cause: {en: 'A server did not answer, or refused. Until it answers, the console cannot show or change anything; clients and servers are not affected.', zh: '某个服务端没有响应或拒绝了请求。期间控制台无法查看和修改；客户端和服务端不受影响。'}
      remedy: {en: 'Check the server that the line names, and that {setting:auth.server.identity.key} and .value are the same on console and servers.', zh: '检查该行所指的服务端，并确认控制台与服务端的 {setting:auth.server.identity.key} 和 .value 一致。'}
    source: {class: 'ClientHttpProxy', versions: '>=3.0.0'}
    samples:
      - line: '[NACOS Exception] Server address: 10.0.0.2:8848, Error: java.net.ConnectException: Connection refused'
      - line: '[ClientHttpProxy] set reLoginFlag failed.'
      - line: '[iterator-serverlist] No server address defined!'
  - id: client-common.abilities
    says: {en: 'what this client can do is collected, at its start', zh: '启动时收集客户端能力'}
    level: INFO
    match: '^(?:Ready to get current node abilities\.\.\.|Ready to initialize current node abilities, support modes: .*|Initialize current abilities finish\.\.\.|\[AbilityControlManager\] Successfully initialize AbilityControlManager)$'
    source: {class: 'AbstractAbilityControlManager, NacosAbilityManagerHolder', versions: '>=2.3.0'}
    samples:
      - line: 'Ready to get current node abilities...'
      - line: 'Ready to initialize current node abilities, support modes: [SDK_CLIENT]'
      - line: 'Initialize current abilities finish...'
      - line: '[AbilityControlManager] Successfully initialize AbilityControlManager'
  - id: client-common.task-failed
    says: {en: 'a delayed task of this client failed', zh: '客户端延迟任务执行失败'}
    level: ERROR
    match: '^Nacos task execute error .*$'
    source: {class: 'NacosDelayTaskExecuteEngine', versions: '>=1.4.0'}
    samples:
      - line: 'Nacos task execute error '
      - line: 'Nacos task execute error : java.lang.NullPointerException'
  - id: client-common.properties-order-failed
    says: {en: 'the order of property sources is not one that the client knows', zh: '客户端属性来源顺序无法解析'}
    level: ERROR
    match: '^first source type parse error, it will be use default order!$'
    source: {class: 'PropertySourceSearch', versions: '2.1.1'}
    samples:
      - line: 'first source type parse error, it will be use default order!'
  - id: client-common.tls-host
    says: {en: 'the host name of a certificate could not be compared', zh: '证书主机名校验缺少主机'}
    level: WARN
    match: '^host is empty, isIPv4 = .*$'
    source: {class: 'SelfHostnameVerifier', versions: '1.4.0'}
    samples:
      - line: 'host is empty, isIPv4 = false'
