# The control plugin's limits for requests and connections.
log: plugin-control
patterns:
  - id: plugin-control.point
    says: {en: 'limits of the control plugin are set up', zh: '控制插件初始化'}
    level: INFO
    log: [plugin-control, nacos]
    match: '^(?:Tps point for \S+ registered, But tps control manager is no limit implementation\.|No tps control rule of \S+ found.*|Not configure type of control plugin,.*|Load connection metrics collector,.*|No connection rule content found.*|Load rule from local,pointName=.*|Apply tps control rule parse start,.*|Clear point  control rule .*|Register tps control,pointName=.*|Fail to found (?:tps|connection) .*|Found (?:tps|connection) (?!runtime ejector).*|found (?:tps|connection) .*|Fail to connection control manager of name .*)$'
    source: {class: 'ControlManagerCenter', versions: '>=2.2.0'}
    samples:
      - line: 'Clear point  control rule ,pointName=[HealthCheck]  '
      - line: 'Clear point  control rule ,pointName=[NAMING_RPC_PUSH]  '
      - line: 'Clear point  control rule ,pointName=[NAMING_UDP_PUSH]  '
      - line: 'No tps control rule of HealthCheck found,content =null  '
      - line: 'No tps control rule of ConfigQuery found,content =null  '
      - line: 'Fail to found tps barrier creator of name : {"countLimit":-1},use  default local simple creator'
      - line: 'Fail to found connection barrier creator of name : {"countLimit":-1},use  default local simple creator'
      - line: 'Found tps barrier creator of name : {"countLimit":-1}'
      - line: 'Found connection barrier creator of name : {"countLimit":-1}'
      - line: 'found tps control manager of name nacos'
      - line: 'found connection control manager of name nacos'
      - line: 'Tps point for CONFIG_PUSH_COUNT registered, But tps control manager is no limit implementation.'
      - line: 'Not configure type of control plugin, no limit control for current node.'
      - line: 'Load connection metrics collector,size=2,[com.alibaba.nacos.config.server.service.LongPollingConnectionMetricsCollector@1227ea21, com.alibaba.nacos.core.remote.LongConnectionMetricsCollector@3ae5cbb9]'
      - line: 'No connection rule content found ,use default empty rule '
      - line: 'Load rule from local,pointName=HealthCheck, ruleContent= '
      - line: 'Apply tps control rule parse start,pointName=[HealthCheck]  '
      - line: 'Register tps control,pointName=HealthCheck, point=com.alibaba.nacos.core.remote.control.TpsMonitorPoint@2f83467 '
      - line: 'Fail to connection control manager of name ：naming'
  - id: plugin-control.tps-report
    says: {en: 'the counters of the control plugin', zh: '控制插件计数'}
    level: INFO
    log: [plugin-control, nacos]
    match: '^Tps reporting\.\.\.\s*.*$'
    source: {class: 'TpsControlManager', versions: '>=2.0.0'}
    samples:
      - line: 'Tps reporting...'
      - line: 'Tps reporting...'
  - id: plugin-control.tps-exceeded
    says: {en: 'counting a request against its limit failed', zh: '请求限流检查失败'}
    level: WARN
    match: '^(?:Tps check exception , request: .*|Tps check fail , request: .*|Tps monitor fail , request: .*)$'
    trouble:
      severity: notice
      after: {count: 10, seconds: 60}
      unless: [starting]
      title: {en: 'requests to {node} keep exceeding a rate limit', zh: '对 {node} 的请求持续超出限流阈值'}
      cause: {en: 'A rule of the control plugin limits them. Unless the rule only monitors, they are refused.', zh: '控制插件的规则对其限流。除非该规则仅用于监控，否则这些请求会被拒绝。'}
      remedy: {en: 'Find the client that sends so many requests, or raise the limit of the rule in data/tps.', zh: '找出发送大量请求的客户端，或调高 data/tps 中该规则的阈值。'}
    source: {class: 'TpsControlRequestFilter', versions: '>=2.0.0'}
    samples:
      - line: 'Tps check exception , request: com.alibaba.nacos.core.Handler,exception:{}'
      - line: 'Tps check fail , request: com.alibaba.nacos.core.Handler,exception:{}'
      - line: 'Tps monitor fail , request: com.alibaba.nacos.core.Handler,exception:{}'
  - id: plugin-control.rules
    says: {en: 'rules for limits are read, stored or applied', zh: '读取、保存或应用限流规则'}
    level: INFO
    log: [nacos, plugin-control]
    match: '^(?:Tps control rule change event receive,pointName=.*|connection limit rule change event receive ,external:.*|Parse rule is null,Ignore illegal rule  :.*|Save connection rule to local,pointName=.*|Save tps rule to local,pointName=.*|Save connection rule to local, ruleContent =.*|Found  rule parser of name=.*|Found persist rule storage of name ：.*|Found persist rule storage of name : .*|Build external rule storage of name .* finished)$'
    source: {class: 'ControlRuleChangeActivator, LocalDiskRuleStorage, RuleParserProxy, RuleStorageProxy', versions: '>=2.2.1'}
    samples:
      - line: 'Tps control rule change event receive,pointName=naming, external=ServiceChangedEvent{} '
      - line: 'connection limit rule change event receive ,external:ServiceChangedEvent{}'
      - line: 'Parse rule is null,Ignore illegal rule  :{"countLimit":-1}'
      - line: 'Save connection rule to local,pointName={"countLimit":-1}, ruleContent =value '
      - line: 'Save tps rule to local,pointName=naming, ruleContent ={"countLimit":-1} '
      - line: 'Save connection rule to local, ruleContent ={"countLimit":-1} '
      - line: 'Found  rule parser of name={"countLimit":-1},class=com.alibaba.nacos.core.Handler'
      - line: 'Found persist rule storage of name ：{"countLimit":-1}'
      - line: 'Found persist rule storage of name : Nacos:Naming:v2:ClientData'
      - line: 'Build external rule storage of name Nacos:Naming:v2:ClientData finished'
  - id: plugin-control.rules-failed
    says: {en: 'rules for limits are read, stored or applied', zh: '读取、保存或应用限流规则', errors: true}
    log: [nacos, plugin-control]
    match: '^(?:Tps control rule apply error ,error=.*|Fail to parse connection limit rule ,persit:.*|Fail to rule parser of name ：.*|Fail to found persist rule storage of name ：.*|Build external rule storage failed, the rules will not be persisted.*|Fail to found persist rule storage of name : .*)$'
    source: {class: 'ControlRuleChangeActivator, RuleParserProxy, RuleStorageProxy', versions: '>=2.2.1'}
    samples:
      - line: 'Tps control rule apply error ,error= '
      - line: 'Fail to parse connection limit rule ,persit:ServiceChangedEvent{}'
      - line: 'Fail to rule parser of name ：{"countLimit":-1}'
      - line: 'Fail to found persist rule storage of name ：{"countLimit":-1}'
      - line: 'Build external rule storage failed, the rules will not be persisted'
      - line: 'Fail to found persist rule storage of name : Nacos:Naming:v2:ClientData'
  - id: plugin-control.rules-plugin-control
    says: {en: 'rules for limits are read, stored or applied', zh: '读取、保存或应用限流规则'}
    level: INFO
    log: [plugin-control, nacos]
    match: '^(?:No external rule storage found,will load local disk instead,point name=.*|No external rule storage found,will load local disk instead|start to apply connection rule content .*|end to  apply connection rule content\s*)$'
    source: {class: 'ControlRuleChangeActivator', versions: '>=2.2.1'}
    samples:
      - line: 'No external rule storage found,will load local disk instead,point name=ServiceChangedEvent{}'
      - line: 'No external rule storage found,will load local disk instead'
      - line: 'start to apply connection rule content {"countLimit":-1}'
      - line: 'end to  apply connection rule content '
  - id: plugin-control.setup
    says: {en: 'limits for requests and connections are set up', zh: '请求与连接限制的初始化'}
    level: INFO
    log: [plugin-control, nacos]
    match: '^(?:HttpTpsCheckRequestParser  name .*|HttpTpsCheckRequestParser register parser .*|RemoteTpsCheckRequestParser  name  .*|RemoteTpsCheckRequestParser register parser .*|Found  connection control manager of name=.*|Found  tps control manager of name=.*|Build connection control manager, class=.*|Build tps control manager, class=.*|Found control manager plugin of name=.*|Found local disk connection rule content on start up,value  =.*|Found persist disk connection rule content on start up ,value  =.*|init connection rule end|Connection control rule updated to ->.*|Found local disk tps control rule of .*|Found external  tps control rule of .*|Apply tps control rule start,pointName=\[.*|Clear all tps control rule ,pointName=\[[^\]]*+\]\s*|Update  point  control rule ,pointName=\[[^\]]*+\],original maxTps=[^,]*+, new maxTps=[^,]*+,original monitorType=[^,]*+, original monitorType=[^,]*+,\s*|Apply tps control rule end,pointName=\[.*)$'
    source: {class: 'HttpTpsCheckRequestParserRegistry, RemoteTpsCheckRequestParserRegistry, ControlManagerCenter, ConnectionControlManager, NacosConnectionControlManager', versions: '>=2.2.1'}
    samples:
      - line: 'HttpTpsCheckRequestParser  name naming, point name naming will be replaced with com.alibaba.nacos.core.Handler'
      - line: 'HttpTpsCheckRequestParser register parser com.alibaba.nacos.core.Handler of name naming,point name naming'
      - line: 'RemoteTpsCheckRequestParser  name  10.0.0.2:8848,point name 10.0.0.2:8848 will be replaced with com.alibaba.nacos.core.Handler'
      - line: 'RemoteTpsCheckRequestParser register parser com.alibaba.nacos.core.Handler of name 10.0.0.2:8848,point name 10.0.0.2:8848'
      - line: 'Found  connection control manager of name=naming,class=value'
      - line: 'Found  tps control manager of name=naming,class=com.alibaba.nacos.core.Handler'
      - line: 'Build connection control manager, class=com.alibaba.nacos.core.Handler'
      - line: 'Build tps control manager, class=com.alibaba.nacos.core.Handler'
      - line: 'Found control manager plugin of name=naming'
      - line: 'Found local disk connection rule content on start up,value  ={"countLimit":-1}'
      - line: 'Found persist disk connection rule content on start up ,value  ={"countLimit":-1}'
      - line: 'init connection rule end'
      - line: 'Connection control rule updated to ->{"countLimit":-1}'
      - line: 'Found local disk tps control rule of naming,content ={"countLimit":-1}'
      - line: 'Found external  tps control rule of naming,content ={"countLimit":-1}'
      - line: 'Apply tps control rule start,pointName=[naming]  '
      - line: 'Clear all tps control rule ,pointName=[naming]  '
      - line: 'Update  point  control rule ,pointName=[naming],original maxTps=12, new maxTps=12,original monitorType=Nacos:Naming:v2:ClientData, original monitorType=Nacos:Naming:v2:ClientData, '
      - line: 'Apply tps control rule end,pointName=[naming]  '
  - id: plugin-control.setup-failed
    says: {en: 'limits for requests and connections are set up', zh: '请求与连接限制的初始化', errors: true}
    log: [plugin-control, nacos]
    match: '^(?:Build connection control manager failed, use no limit manager replaced\..*|Build tps control manager failed, use no limit manager replaced\..*|Not found control manager plugin of name.*|Fail to load tpsRuleBarrierCreator.*|\[[^\]]*+\]apply tps error,error=.*|Tps reporting error.*|Connection control updated, But connection control manager is no limit implementation\..*|Tps rule for point name .* updated, But tps control manager is no limit implementation\..*)$'
    source: {class: 'ControlManagerCenter, TpsBarrierCreatorProxy, NacosTpsControlManager, NacosConnectionControlManager, DefaultConnectionControlManager', versions: '>=2.2.1'}
    samples:
      - line: 'Build connection control manager failed, use no limit manager replaced.'
      - line: 'Build tps control manager failed, use no limit manager replaced.'
      - line: 'Not found control manager plugin of name'
      - line: 'Fail to load tpsRuleBarrierCreator '
      - line: '[InstanceRequest]apply tps error,error={}'
      - line: 'Tps reporting error'
      - line: 'Connection control updated, But connection control manager is no limit implementation.'
      - line: 'Tps rule for point name naming updated, But tps control manager is no limit implementation.'
  - id: plugin-control.checks
    says: {en: 'a request was counted against its limits, or its parameters were refused', zh: '请求限流计数或参数被拒'}
    level: INFO
    log: [plugin-control, nacos]
    match: '^Param check invalid,.*$'
    source: {class: 'ParamCheckerFilter, RemoteParamCheckFilter', versions: '>=2.3.2'}
    samples:
      - line: 'Param check invalid,java.net.ConnectException: Connection refused,url:InstanceRequest'
  - id: plugin-control.checks-failed
    says: {en: 'a request was counted against its limits, or its parameters were refused', zh: '请求限流计数或参数被拒', errors: true}
    log: [plugin-control, nacos]
    match: '^(?:Error to check tps control.*|Error to generate tps 503 response.*|Fail to  http tps check.*|exception: .*|Error to generate tps 400 response.*|Param check fail ,request:.*)$'
    source: {class: 'NacosHttpTpsControlInterceptor, NacosHttpTpsFilter, ParamCheckerFilter, RemoteParamCheckFilter', versions: '>=2.2.1'}
    samples:
      - line: 'Error to check tps control'
      - line: 'Error to generate tps 503 response'
      - line: 'Fail to  http tps check'
      - line: 'exception: java.net.ConnectException: Connection refused'
      - line: 'Error to generate tps 400 response'
      - line: 'Param check fail ,request:com.alibaba.nacos.core.Handler'
  - id: plugin-control.tps-v2.0
    says: {en: 'limits for requests (2.0, 2.1)', zh: '请求限流（2.0、2.1）'}
    level: INFO
    match: '^(?:Tps control rule change event ignore,pointName=.*|Save rule to local,pointName=.*|Tps control rule change event receive, but event is null|Tps control rule change event receive, pointName=.*|Tps control rule change event ignore, pointName=.*|\[[^\]]*+\]Tps over limit ,pointName=\[.*|Invalid monitor rule, pointName=\[.*|Update  point  control rule for client ip ,pointName=\[.*|Add  point  control rule for client ip ,pointName=\[.*|Delete  point  control rule for pointName=\[.*)$'
    source: {class: 'TpsMonitorManager, TpsMonitorPoint', versions: '2.0.1–2.1.2'}
    samples:
      - line: 'Tps control rule change event ignore,pointName=ServiceChangedEvent{} '
      - line: 'Save rule to local,pointName=naming, ruleContent =value '
      - line: 'Tps control rule change event receive, but event is null'
      - line: 'Tps control rule change event receive, pointName=ServiceChangedEvent{}, ruleContent={"countLimit":-1} '
      - line: 'Tps control rule change event ignore, pointName=ServiceChangedEvent{} '
      - line: '[1695112233445_10.1.1.5_54321]Tps over limit ,pointName=[naming],barrier=[com.alibaba.nacos.naming.iplist.ephemeral.public##DEFAULT_GROUP@@order-svc]，monitorModel=com.alibaba.nacos.naming.iplist.ephemeral.public##DEFAULT_GROUP@@order-svc,maxTps=12'
      - line: 'Invalid monitor rule, pointName=[naming] ,monitorRule=com.alibaba.nacos.naming.iplist.ephemeral.public##DEFAULT_GROUP@@order-svc ,Ignore this.'
      - line: 'Update  point  control rule for client ip ,pointName=[naming],monitorKey=[com.alibaba.nacos.naming.iplist.ephemeral.public##DEFAULT_GROUP@@order-svc],original maxTps=12, new maxTps=12,original monitorType=Nacos:Naming:v2:ClientData, new monitorType=Nacos:Naming:v2:ClientData, '
      - line: 'Add  point  control rule for client ip ,pointName=[naming],monitorKey=[com.alibaba.nacos.naming.iplist.ephemeral.public##DEFAULT_GROUP@@order-svc], new maxTps=12, new monitorType=Nacos:Naming:v2:ClientData, '
      - line: 'Delete  point  control rule for pointName=[naming] ,monitorKey=[com.alibaba.nacos.naming.iplist.ephemeral.public##DEFAULT_GROUP@@order-svc]'
  - id: plugin-control.tps-v2.0-failed
    says: {en: 'limits for requests (2.0, 2.1)', zh: '请求限流（2.0、2.1）', errors: true}
    match: '^(?:Fail to init rule from local,pointName=.*|Fail to load rule from local,pointName=.*|Register fire watch fail\..*|Tps control rule persist fail,pointName=.*|Tps control rule apply error, error=.*|Tps control rule persist fail, pointName=.*)$'
    source: {class: 'TpsMonitorManager', versions: '2.0.1–2.1.2'}
    samples:
      - line: 'Fail to init rule from local,pointName=naming,error={}'
      - line: 'Fail to load rule from local,pointName=/home/nacos/data,error={}'
      - line: 'Register fire watch fail.'
      - line: 'Tps control rule persist fail,pointName=ServiceChangedEvent{},error={} '
      - line: 'Tps control rule apply error, error= '
      - line: 'Tps control rule persist fail, pointName=naming,error={} '
