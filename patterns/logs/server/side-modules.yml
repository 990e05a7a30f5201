# istio-main.log, k8s-sync-main.log, cmdb-main.log and nacos-address.log.
log: side-modules
patterns:
  - id: side-modules.istio-server
    says: {en: 'the Istio module of this node starts, stops, or is switched off', zh: '本节点 Istio 模块启动、停止或未启用'}
    log: [side-modules, start-out]
    match: '^(?:The Nacos Istio server is disabled\.|Nacos Istio server, starting Nacos Istio server\.\.\.|(?:Stopping )?Nacos (?:Istio|MCP) server(?: stopped)?\.\.\.|MCP server, starting Nacos MCP server\.\.\.)$'
    source: {class: 'IstioServer, NacosMcpServer', versions: 'all'}
    samples:
      - line: 'The Nacos Istio server is disabled.'
      - line: 'Nacos Istio server, starting Nacos Istio server...'
      - line: 'Stopping Nacos Istio server...'
      - line: 'Nacos MCP server stopped...'
      - line: 'MCP server, starting Nacos MCP server...'
  - id: side-modules.istio-subscription
    says: {en: 'a proxy or a control plane of a mesh asks this node for resources, confirms them, or goes', zh: '网格代理或控制面请求资源、确认资源或断开'}
    level: INFO
    match: '^(?:(?:mcp|(?:delta )?xds): (?:init request|reconnect|ack), type .*|(?:delta )?xds: \S++ stream close\.|(?:delta )?xds: type .* should be ignored\.|receiving request, .*|ACK nonce: .*|ACK for serviceEntry discoveryRequest .*|remote address: [^,]*+, method: .*)$'
    source: {class: 'NacosXdsService, NacosMcpService, NacosMcpOverXdsService, McpServerIntercepter, ServerInterceptor', versions: 'all'}
    samples:
      - line: 'xds: init request, type type.googleapis.com/envoy.config.cluster.v3.Cluster, connection-id 10.0.9.9:43210-1, version 12'
      - line: 'xds: reconnect, type type.googleapis.com/envoy.config.cluster.v3.Cluster, connection-id 10.0.9.9:43210-1, version 12, nonce 12.'
      - line: 'delta xds: ack, type type.googleapis.com/envoy.config.cluster.v3.Cluster, connection-id 10.0.9.9:43210-1, nonce 12'
      - line: 'mcp: ack, type istio/networking/v1alpha3/serviceentries, connection-id 10.0.9.9:43210-1, nonce 12'
      - line: 'xds: 10.0.9.9:43210-1 stream close.'
      - line: 'delta xds: 10.0.9.9:43210-1 stream close.'
      - line: 'xds: type type.googleapis.com/envoy.config.cluster.v3.Cluster should be ignored.'
      - line: 'delta xds: type type.googleapis.com/envoy.config.cluster.v3.Cluster should be ignored.'
      - line: 'receiving request, sink: sink_node { id: "istiod" }, type: istio/networking/v1alpha3/serviceentries'
      - line: 'ACK nonce: 12, type: istio/networking/v1alpha3/serviceentries'
      - line: 'ACK for serviceEntry discoveryRequest version_info: "12"'
      - line: 'remote address: /10.0.9.9:43210, method: istio.mcp.v1alpha1.ResourceSource/EstablishResourceStream'
  - id: side-modules.istio-push
    says: {en: 'this node sends resources to the mesh', zh: '本节点向网格推送资源'}
    level: INFO
    match: '^(?:(?:mcp|xds|delta): push, type: .*|(?:mcp|xds): event .* trigger push\.|MCP push, resource count is: \d++|send resources for mcp(?:OverXds)?,count : \d++|mcp(?:OverXds)? send to:.*|MCP push, sending resources: .*|(?:discoveryResponse|mcp resources|Mcp\.Resources): ?.*|xds: content .*|watchedStatus: .*|DeltaDiscoveryResponse: .*|Setting virtualHostName: .*|Matching hostname: .*|Setting route action to destination: .*|Configuration Content was successfully parsed as (?:VirtualService|DestinationRule)\.)$'
    source: {class: 'XdsConnection, McpConnection, DeltaConnection, NacosXdsService, NacosMcpService, RdsGenerator', versions: 'all'}
    samples:
      - line: 'xds: push, type: type.googleapis.com/envoy.config.cluster.v3.Cluster, connection-id 10.0.9.9:43210-1, version 12, nonce 12, resource size 12.'
      - line: 'mcp: push, type: istio/networking/v1alpha3/serviceentries, connection-id 10.0.9.9:43210-1, version 12, nonce 12, resource size 12.'
      - line: 'delta: push, type: type.googleapis.com/envoy.config.cluster.v3.Cluster, connection-id 10.0.9.9:43210-1, version 12, nonce 12, resource size 12.'
      - line: 'xds: event Service trigger push.'
      - line: 'mcp: event Service trigger push.'
      - line: 'MCP push, resource count is: 12'
      - line: 'send resources for mcpOverXds,count : 12'
      - line: 'send resources for mcp,count : 12'
      - line: 'mcpOverXds send to:istiod-5f7d'
      - line: 'mcp send to:istiod-5f7d'
      - line: 'MCP push, sending resources: collection: "istio/networking/v1alpha3/serviceentries"'
      - line: 'discoveryResponse: version_info: "12"'
      - line: 'mcp resources:collection: "istio/networking/v1alpha3/serviceentries"'
      - line: 'Mcp.Resources: collection: "istio/networking/v1alpha3/serviceentries"'
      - line: 'xds: content type.googleapis.com/envoy.config.cluster.v3.Cluster,orders.DEFAULT-GROUP.public.nacos'
      - line: 'watchedStatus: com.alibaba.nacos.istio.xds.WatchedStatus@1a2b'
      - line: 'DeltaDiscoveryResponse: system_version_info: "12"'
      - line: 'Setting virtualHostName: orders'
      - line: 'Matching hostname: orders'
      - line: 'Setting route action to destination: orders'
      - line: 'Configuration Content was successfully parsed as VirtualService.'
      - line: 'Configuration Content was successfully parsed as DestinationRule.'
  - id: side-modules.istio-failed
    says: {en: 'the Istio module has trouble: an error of a stream, a refused resource, a configuration it cannot read', zh: 'Istio 模块异常：流错误、资源被拒绝或配置无法解析'}
    match: '^(?:(?:mcp|(?:delta )?xds): \S++ stream error\.|(?:mcp|(?:delta )?xds): ACK error, connection-id: .*|stream error\.|NACK error code: .*|There are too many events, this event .* will be ignored\.|Thread .* is be interrupted\.|Invalid event .*, ignore it\.|Configuration content is null or empty\.|Invalid YAML content\.|Unknown Config : Unknown .kind. field in content: .*|Error parsing configuration content: .*|Attempt to create listener for non-existent service|Listener name, Listener port and RDS name cannot be null\.)$'
    trouble:
      severity: notice
      unless: [starting]
      title: {en: 'the Istio module of {node} had an error', zh: '{node} 的 Istio 模块出错'}
      cause: {en: 'A proxy refused the data that it received, its stream broke, or a configuration for the mesh could not be read. Clients of Nacos itself are not affected.', zh: '代理拒绝了下发的资源、连接流中断，或网格配置无法解析。Nacos 自身的客户端不受影响。'}
      remedy: {en: 'Read istio-main.log for the error. If no mesh uses Nacos, nacos.extension.naming.istio.enabled=false switches the module off.', zh: '在 istio-main.log 中查看具体原因。若没有网格使用 Nacos，可设置 nacos.extension.naming.istio.enabled=false 关闭该模块。'}
    source: {class: 'NacosXdsService, NacosMcpService, EventProcessor, IstioConfigProcessor, LdsGenerator, CdsGenerator', versions: 'all'}
    samples:
      - line: 'mcp: 10.0.9.9:43210-1 stream error.'
      - line: 'xds: 10.0.9.9:43210-1 stream error.'
      - line: 'delta xds: 10.0.9.9:43210-1 stream error.'
      - line: 'mcp: ACK error, connection-id: 10.0.9.9:43210-1, code: 13, message: internal'
      - line: 'xds: ACK error, connection-id: 10.0.9.9:43210-1, code: 13, message: internal'
      - line: 'delta xds: ACK error, connection-id: 10.0.9.9:43210-1, code: 13, message: internal'
      - line: 'stream error.'
      - line: 'NACK error code: 13, message: internal'
      - line: 'There are too many events, this event Service will be ignored.'
      - line: 'Thread nacos-istio-process is be interrupted.'
      - line: 'Invalid event value, ignore it.'
      - line: 'Configuration content is null or empty.'
      - line: 'Invalid YAML content.'
      - line: 'Unknown Config : Unknown ''kind'' field in content: a: b'
      - line: 'Error parsing configuration content: java.lang.NullPointerException'
      - line: 'Attempt to create listener for non-existent service'
      - line: 'Listener name, Listener port and RDS name cannot be null.'
  - id: side-modules.istio-ignored
    says: {en: 'an answer of a proxy to something older, or a request that the Istio module does not serve; ignored', zh: '代理对旧资源的应答，或 Istio 模块不支持的请求；已忽略'}
    match: '^(?:(?:mcp|(?:delta )?xds): request dis match, type .*|Currently, endpoint event is not supported\.|Delta Cds Not supported)$'
    harmless: true
    source: {class: 'NacosXdsService, NacosMcpService, EventProcessor, CdsGenerator', versions: 'all'}
    samples:
      - line: 'mcp: request dis match, type type.googleapis.com/envoy.config.cluster.v3.Cluster, connection-id 10.0.9.9:43210-1'
      - line: 'xds: request dis match, type type.googleapis.com/envoy.config.cluster.v3.Cluster, connection-id 10.0.9.9:43210-1'
      - line: 'delta xds: request dis match, type type.googleapis.com/envoy.config.cluster.v3.Cluster, connection-id 10.0.9.9:43210-1'
      - line: 'Currently, endpoint event is not supported.'
      - line: 'Delta Cds Not supported'
  - id: side-modules.k8s-sync
    says: {en: 'the module that copies services of Kubernetes starts, stops, or copies one', zh: 'K8s 同步模块启动、停止或同步一个服务'}
    level: INFO
    match: '^(?:The Nacos k8s-sync is disabled\.|(?:Starting|Stopping) Nacos k8s-sync \.\.\.|Nacos k8s-sync stopped\.\.\.|(?:add|update|delete) (?:service|instances), namespace: ?[^,\s]*+,? serviceName: ?.*)$'
    source: {class: 'K8sSyncServer', versions: '>=3.0.0'}
    samples:
      - line: 'The Nacos k8s-sync is disabled.'
      - line: 'Starting Nacos k8s-sync ...'
      - line: 'Stopping Nacos k8s-sync ...'
      - line: 'Nacos k8s-sync stopped...'
      - line: 'add service, namespace:default serviceName: orders'
      - line: 'update service, namespace: default serviceName: orders'
      - line: 'delete instances, namespace:default, serviceName: orders'
      - line: 'delete service, namespace:default serviceName:orders'
  - id: side-modules.k8s-sync-failed
    says: {en: 'a service of Kubernetes could not be copied', zh: 'K8s 服务同步失败'}
    match: '^(?:add|update|delete) (?:service|instances) fail, .*$'
    trouble:
      severity: warning
      unless: [starting]
      title: {en: '{node} could not copy a service of Kubernetes', zh: '{node} 未能同步 K8s 服务'}
      cause: {en: 'Its instances in Nacos differ from those in Kubernetes until the service changes again.', zh: '在该服务下次变更之前，Nacos 中的实例与 K8s 不一致。'}
      remedy: {en: 'The line says which service, and why. Restart {node} to copy all again.', zh: '该行给出了服务和原因。重启 {node} 可重新同步全部服务。'}
    source: {class: 'K8sSyncServer', versions: '>=3.0.0'}
    samples:
      - line: 'add service fail, message:java.net.ConnectException: Connection refused namespace:default serviceName: orders'
      - line: 'update instances fail, message:timeout namespace:default, serviceName: orders'
      - line: 'delete instances fail, namespace:default, serviceName: orders'
  - id: side-modules.cmdb-failed
    says: {en: 'the labels of a CMDB could not be read', zh: 'CMDB 标签读取失败'}
    match: '^(?:\[LOAD\] init label names failed!|CMDB-LABEL-TASK .*|DUMP-TASK .*|CMDB-EVENT .*)$'
    source: {class: 'CmdbProvider', versions: 'all'}
    samples:
      - line: '[LOAD] init label names failed!'
      - line: 'CMDB-LABEL-TASK getLabelNames failed'
      - line: 'DUMP-TASK java.lang.NullPointerException'
      - line: 'CMDB-EVENT java.lang.NullPointerException'
  - id: side-modules.cmdb
    says: {en: 'the labels of a CMDB are read (DEBUG)', zh: '读取 CMDB 标签（DEBUG）'}
    level: DEBUG
    match: '^(?:LABEL|EVENT)-TASK (?:start dump\.|got .*)$'
    source: {class: 'CmdbProvider', versions: 'all'}
    samples:
      - line: 'LABEL-TASK start dump.'
      - line: 'LABEL-TASK got label map:{}'
      - line: 'EVENT-TASK got events size:, events:[]'
  - id: side-modules.address
    says: {en: 'an address server is given the nodes of a cluster, or is asked for them', zh: '地址服务器写入或查询集群节点'}
    level: INFO
    match: '^put cluster node,the cluster name is .*$'
    source: {class: 'AddressServerClusterController, AddressServerController', versions: 'all'}
    samples:
      - line: 'put cluster node,the cluster name is serverlist; the product name=nacos; the ip list=10.0.0.1,10.0.0.2'
