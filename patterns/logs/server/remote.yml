# gRPC connections in remote.log, remote-digest.log and the connection logs.
log: remote
patterns:
  - id: remote.transport-ready
    says: {en: 'a gRPC connection was opened', zh: 'gRPC 连接建立'}
    level: INFO
    log: [remote-digest]
    match: '^Connection transportReady,connectionId = (?<client>(?<madeAt>\d{13})_\S+)\s*$'
    source: {class: 'AddressTransportFilter', versions: '>=2.0.0'}
    samples:
      - line: 'Connection transportReady,connectionId = 1795387825720_10.77.0.2_37366 '
        fields: {client: '1795387825720_10.77.0.2_37366', madeAt: '1795387825720'}
      - line: 'Connection transportReady,connectionId = 1795389107281_10.77.0.3_46070 '
        fields: {client: '1795389107281_10.77.0.3_46070', madeAt: '1795389107281'}
      - line: 'Connection transportReady,connectionId = 1795386397934_10.77.0.2_36750 '
        fields: {client: '1795386397934_10.77.0.2_36750', madeAt: '1795386397934'}
  - id: remote.transport-terminated
    says: {en: 'a gRPC connection ended', zh: 'gRPC 连接结束'}
    level: INFO
    log: [remote-digest]
    match: '^Connection transportTerminated,connectionId = (?<client>\S+)\s*$'
    source: {class: 'AddressTransportFilter', versions: '>=2.0.0'}
    samples:
      - line: 'Connection transportTerminated,connectionId = 1795387825720_10.77.0.2_37366 '
        fields: {client: '1795387825720_10.77.0.2_37366'}
      - line: 'Connection transportTerminated,connectionId = 1795389107281_10.77.0.3_46070 '
        fields: {client: '1795389107281_10.77.0.3_46070'}
      - line: 'Connection transportTerminated,connectionId = 1795386397934_10.77.0.2_36750 '
        fields: {client: '1795386397934_10.77.0.2_36750'}
  - id: remote.member-connected
    says: {en: 'another node connected to this one and named its version', zh: '其它节点接入并报告其版本'}
    level: INFO
    log: [remote-digest, plugin-control-connection, nacos]
    match: '^new connection registered successfully, connectionId = (?<client>(?<madeAt>\d{13})_(?<peer>[^_,]+)_\d+),connection=Connection\{.*, version=''(?:[\w-]+:)?v?(?<version>[^'']+)'', .*labels=\{(?=[^}]*source=cluster).*$'
    event: version
    source: {class: 'ConnectionManager', versions: '>=2.0.0'}
    samples:
      - line: 'new connection registered successfully, connectionId = 1795387825720_10.77.0.2_37366,connection=Connection{traced=false, abilities=null, metaInfo=ConnectionMeta{connectType=''GRPC'', clientIp=''10.77.0.2'', remoteIp=''10.77.0.2'', remotePort=37366, localPort=9849, version=''Nacos-Java-Client:v2.0.3'', connectionId=''1795387825720_10.77.0.2_37366'', createTime=Mon Nov 23 06:50:25 CST 2026, lastActiveTime=1795387825753, appName=''-'', tenant=''null'', labels={source=cluster}}} '
        fields: {client: '1795387825720_10.77.0.2_37366', madeAt: '1795387825720', peer: '10.77.0.2', version: '2.0.3'}
      - line: 'new connection registered successfully, connectionId = 1795389107281_10.77.0.3_46070,connection=Connection{traced=false, abilities=null, metaInfo=ConnectionMeta{connectType=''GRPC'', clientIp=''10.77.0.3'', remoteIp=''10.77.0.3'', remotePort=46070, localPort=9849, version=''Nacos-Java-Client:v2.1.1'', connectionId=''1795389107281_10.77.0.3_46070'', createTime=Mon Nov 23 07:11:47 CST 2026, lastActiveTime=1795389107969, appName=''-'', tenant=''null'', labels={source=cluster}}} '
        fields: {client: '1795389107281_10.77.0.3_46070', madeAt: '1795389107281', peer: '10.77.0.3', version: '2.1.1'}
      - line: 'new connection registered successfully, connectionId = 1795386606405_10.77.0.3_57540,connection=Connection{traced=false, abilities={}, metaInfo=ConnectionMeta{connectType=''GRPC'', clientIp=''10.77.0.3'', remoteIp=''10.77.0.3'', remotePort=57540, localPort=9849, version=''Nacos-Server:v3.1.0-bugfix'', connectionId=''1795386606405_10.77.0.3_57540'', createTime=Mon Nov 23 06:30:07 CST 2026, lastActiveTime=1795386607299, appName=''-'', tenant=''null'', labels={source=cluster, tls.enable=false}}} '
        fields: {client: '1795386606405_10.77.0.3_57540', madeAt: '1795386606405', peer: '10.77.0.3', version: '3.1.0-bugfix'}
  - id: remote.client-proxied
    says: {en: 'a client connected to this node through a proxy or NAT', zh: '客户端经代理或 NAT 接入本节点'}
    level: INFO
    log: [remote-digest, plugin-control-connection, nacos]
    match: '^new connection registered successfully, connectionId = (?<client>(?<madeAt>\d{13})_\S+?),connection=Connection\{.*? clientIp=''(?<name>[^'']+)'', remoteIp=''(?!\k<name>'')(?!.*labels=\{[^}]*source=cluster).*$'
    event: client-proxied
    source: {class: 'ConnectionManager', versions: '>=2.0.0'}
    samples:
      - line: 'new connection registered successfully, connectionId = 1798613911599_10.77.0.102_55850,connection=Connection{traced=false, abilities=null, metaInfo=ConnectionMeta{connectType=''GRPC'', clientIp=''10.78.0.176'', remoteIp=''10.77.0.102'', remotePort=55850, localPort=9848, version=''Nacos-Java-Client:v2.2.0'', connectionId=''1798613911599_10.77.0.102_55850'', createTime=Wed Dec 30 14:58:31 CST 2026, lastActiveTime=1798613911604, appName=''mail-export'', tenant='''', labels={source=sdk, module=naming, AppName=mail-export}}} '
        fields: {client: '1798613911599_10.77.0.102_55850', madeAt: '1798613911599', name: '10.78.0.176'}
  - id: remote.client-connected
    says: {en: 'a client connected to this node', zh: '客户端接入本节点'}
    level: INFO
    log: [remote-digest, plugin-control-connection, nacos]
    match: '^new connection registered successfully, connectionId = (?<client>(?<madeAt>\d{13})_\S+?),connection=Connection\{(?!.*? clientIp=''([^'']+)'', remoteIp=''(?!\g{-1}''))(?!.*labels=\{[^}]*source=cluster).*$'
    source: {class: 'ConnectionManager', versions: '>=2.0.0'}
    samples:
      - line: 'new connection registered successfully, connectionId = 1795387839143_10.77.0.104_55524,connection=Connection{traced=false, abilities=null, metaInfo=ConnectionMeta{connectType=''GRPC'', clientIp=''10.77.0.104'', remoteIp=''10.77.0.104'', remotePort=55524, localPort=9848, version=''Nacos-Java-Client:v2.3.2'', connectionId=''1795387839143_10.77.0.104_55524'', createTime=Mon Nov 23 06:50:39 CST 2026, lastActiveTime=1795387839793, appName=''unknown'', tenant=''null'', labels={source=sdk, module=naming, AppName=unknown, tls.enable=false}}} '
        fields: {client: '1795387839143_10.77.0.104_55524', madeAt: '1795387839143'}
      - line: 'new connection registered successfully, connectionId = 1795386634065_10.77.0.104_50458,connection=Connection{traced=false, abilities={}, metaInfo=ConnectionMeta{connectType=''GRPC'', clientIp=''10.77.0.104'', remoteIp=''10.77.0.104'', remotePort=50458, localPort=9848, version=''Nacos-Java-Client:v2.5.1'', connectionId=''1795386634065_10.77.0.104_50458'', createTime=Mon Nov 23 06:30:34 CST 2026, lastActiveTime=1795386634478, appName=''unknown'', tenant=''null'', labels={source=sdk, module=naming, AppName=unknown, tls.enable=false}}} '
        fields: {client: '1795386634065_10.77.0.104_50458', madeAt: '1795386634065'}
  - id: remote.unregistered
    says: {en: 'a gRPC connection was closed and forgotten', zh: 'gRPC 连接注销'}
    level: INFO
    log: [remote-digest, plugin-control-connection, nacos]
    match: '^\[(?<client>[^\]]+)\]Connection unregistered successfully\.\s*$'
    source: {class: 'ConnectionManager', versions: '>=2.0.0'}
    samples:
      - line: '[1795387825720_10.77.0.2_37366]Connection unregistered successfully. '
        fields: {client: '1795387825720_10.77.0.2_37366'}
      - line: '[1795389107281_10.77.0.3_46070]Connection unregistered successfully. '
        fields: {client: '1795389107281_10.77.0.3_46070'}
      - line: '[1795386606405_10.77.0.3_57540]Connection unregistered successfully. '
        fields: {client: '1795386606405_10.77.0.3_57540'}
  - id: remote.check-metrics
    says: {en: 'the periodic check of the connections counts them', zh: '周期性连接检查的计数'}
    level: INFO
    log: [plugin-control-connection, nacos]
    match: '^(?:Long connection metrics detail ,Total count =\d+, sdkCount=(?<clients>\d+),clusterCount=\d++.*|Fail to find connection runtime ejector for name \S+,use default)$'
    event: connections-checked
    source: {class: 'ConnectionManager', versions: '>=2.2.0'}
    samples:
      - line: 'Fail to find connection runtime ejector for name nacos,use default'
      - line: 'Long connection metrics detail ,Total count =0, sdkCount=0,clusterCount=0'
        fields: {clients: '0'}
  - id: remote.check-count
    says: {en: 'the connections are counted, as every 3 s', zh: '每 3 秒统计一次连接数'}
    level: INFO
    log: [plugin-control-connection, nacos]
    match: '^(?<name>ConnectionMetrics), totalCount = \d+, detail = .*$'
    event: timer-ran
    source: {class: 'ConnectionControlManager', versions: '>=2.2.0'}
    samples:
      - line: 'ConnectionMetrics, totalCount = 0, detail = {long_connection=0, long_polling=0}'
        fields: {name: 'ConnectionMetrics'}
  - id: remote.check-limit
    says: {en: 'the periodic check of the connections counts them', zh: '周期性连接检查的计数'}
    level: INFO
    log: [remote-digest]
    match: '^(?:Check over limit for ip limit rule, over limit ip count=\d+|Total count =\d+, sdkCount=(?<clients>\d+),clusterCount=\d+(?!, currentLimit=\d{1,2},).*)$'
    event: connections-checked
    source: {class: 'ConnectionManager', versions: '2.0.0–2.1.2'}
    samples:
      - line: 'Check over limit for ip limit rule, over limit ip count=0'
      - line: 'Total count =0, sdkCount=0,clusterCount=0, currentLimit=-1, toExpelCount=0'
        fields: {clients: '0'}
  - id: remote.limit-tiny
    says: {en: 'the node takes only very few connections', zh: '节点只接受很少的连接'}
    level: INFO
    log: [remote-digest]
    match: '^Total count =\d+, sdkCount=\d+,clusterCount=\d+, currentLimit=(?<name>\d{1,2}),.*$'
    trouble:
      severity: warning
      title: {en: '{node} limits the connections of clients to {name}', zh: '{node} 把客户端连接数限制为 {name}'}
      cause: {en: 'Further clients are refused and log "Connection is unregistered". Tests of the source code leave a limit of 1 behind.', zh: '超出的客户端会被拒绝，并报 Connection is unregistered。运行源码中的测试会留下值为 1 的限制。'}
      remedy: {en: 'Unless you want this limit, set countLimit to -1 in data/loader/limitRule of the server, or move that file away and restart.', zh: '若非有意限制，把服务端 data/loader/limitRule 中的 countLimit 设为 -1，或移走该文件后重启。'}
      see: https://github.com/alibaba/nacos/issues/10186
    source: {class: 'ConnectionManager', versions: '2.0.0–2.1.2'}
    samples:
      - line: 'Total count =3, sdkCount=3,clusterCount=0, currentLimit=3, toExpelCount=0'
        fields: {name: '3'}
    refuses:
      - 'Total count =3, sdkCount=3,clusterCount=0, currentLimit=-1, toExpelCount=0'
      - 'Total count =3, sdkCount=3,clusterCount=0, currentLimit=2(loaderCount), toExpelCount=1'
  - id: remote.check
    says: {en: 'the periodic check of the connections', zh: '周期性连接检查'}
    level: INFO
    log: [remote-digest, plugin-control-connection, nacos]
    match: '^Out dated connection(?: ,size=0| check successCount=\d+)$'
    source: {class: 'ConnectionManager', versions: '>=2.0.0'}
    samples:
      - line: 'Out dated connection ,size=0'
      - line: 'Out dated connection check successCount=0'
  - id: remote.check-silent
    says: {en: 'some gRPC clients have been silent for 20 s', zh: '部分 gRPC 客户端已有 20 秒没有消息'}
    level: INFO
    log: [remote-digest, plugin-control-connection, nacos]
    match: '^Out dated connection ,size=(?<silentClients>[1-9]\d*)$'
    event: connections-checked
    source: {class: 'ConnectionManager', versions: '>=2.0.0'}
    samples:
      - line: 'Out dated connection ,size=25'
        fields: {silentClients: '25'}
    refuses:
      - 'Out dated connection ,size=0'
  - id: remote.check-task
    says: {en: 'the periodic check of the connections begins or ends', zh: '周期性连接检查开始或结束'}
    level: INFO
    log: [remote-digest, plugin-control-connection, nacos]
    match: '^(?<name>Connection check task (?:start|end))$'
    event: timer-ran
    source: {class: 'ConnectionManager', versions: '>=2.0.0'}
    samples:
      - line: 'Connection check task end'
        fields: {name: 'Connection check task end'}
      - line: 'Connection check task start'
        fields: {name: 'Connection check task start'}
  - id: remote.outdated
    says: {en: 'a gRPC connection is doubted or closed', zh: 'gRPC 连接被质疑或关闭'}
    level: INFO
    log: [remote-digest, plugin-control-connection]
    match: '^\[(?<client>[^\]]+)\](?:send connection active request\s*|Unregister Out dated connection\.+|client disconnected,clear config listen context| connection  close bi stream exception  : .*)$'
    source: {class: 'ConnectionManager', versions: '>=2.0.0'}
    samples:
      - line: '[1795389107281_10.77.0.3_46070]send connection active request '
        fields: {client: '1795389107281_10.77.0.3_46070'}
      - line: '[1795389107281_10.77.0.3_46070]Unregister Out dated connection....'
        fields: {client: '1795389107281_10.77.0.3_46070'}
      - line: '[1795385277273_10.77.0.3_49686] connection  close bi stream exception  : {}'
        fields: {client: '1795385277273_10.77.0.3_49686'}
      - line: '[1795386606405_10.77.0.3_57540]client disconnected,clear config listen context'
        fields: {client: '1795386606405_10.77.0.3_57540'}
  - id: remote.invalid-connection
    says: {en: 'a request came over an unknown connection', zh: '请求来自未知连接'}
    log: [remote-digest]
    match: '^\[\w+\] Invalid connection Id ,connection \[[^\]]+\] is un ?registered ,$'
    trouble:
      severity: notice
      after: {count: 30, seconds: 180}
      unless: [starting, disturbed]
      title: {en: '{node} keeps refusing requests over connections that it does not know', zh: '{node} 持续拒绝来自未知连接的请求'}
      cause: {en: 'Clients use connections that the node has dropped or never registered. They connect again, and their instances are missing meanwhile.', zh: '客户端使用的连接已被节点断开或从未注册。客户端会重连，期间其实例不在列表中。'}
      remedy: {en: 'Check the garbage collection of {node}. A proxy before port 9848 must forward TCP, not single gRPC requests.', zh: '检查 {node} 的 GC。9848 端口前的代理必须转发 TCP，而不是逐个转发 gRPC 请求。'}
    source: {class: 'GrpcRequestAcceptor', versions: '>=2.0.0'}
    samples:
      - line: '[grpc] Invalid connection Id ,connection [1695112233445_10.1.1.5_54321] is un registered ,'
      - line: '[grpc] Invalid connection Id ,connection [1695112233445_10.1.1.5_54321] is unregistered ,'
  - id: remote.server-stopping
    says: {en: 'the gRPC server of this node stops', zh: '本节点 gRPC 服务停止'}
    level: INFO
    log: [remote]
    match: '^Nacos \w+ Rpc server stopping$'
    event: node-stopping
    source: {class: 'BaseRpcServer', versions: '>=2.0.0'}
    samples:
      - line: 'Nacos GrpcSdkServer Rpc server stopping'
      - line: 'Nacos GrpcClusterServer Rpc server stopping'
      - line: 'Nacos GrpcSdkServer Rpc server stopping'
  - id: remote.server-starting
    says: {en: 'the gRPC server of this node starts', zh: '本节点 gRPC 服务启动'}
    level: INFO
    log: [remote]
    match: '^Nacos \w+ Rpc server starting at port \d++.*$'
    event: node-starting
    source: {class: 'BaseRpcServer', versions: '>=2.0.0'}
    samples:
      - line: 'Nacos GrpcSdkServer Rpc server starting at port 9848'
      - line: 'Nacos GrpcSdkServer Rpc server starting at port 9848 and tls config:{"sslProvider":"","enableTls":false}'
  - id: remote.server
    says: {en: 'the gRPC server of this node has started or stopped', zh: '本节点 gRPC 服务已启动或已停止'}
    level: INFO
    log: [remote]
    match: '^Nacos \w+ Rpc server (?:started|stopped)(?: at port \d++.*| successfully\.\.\.)?$'
    source: {class: 'BaseRpcServer', versions: '>=2.0.0'}
    samples:
      - line: 'Nacos GrpcSdkServer Rpc server started at port 9848'
      - line: 'Nacos GrpcSdkServer Rpc server stopped successfully...'
      - line: 'Nacos GrpcClusterServer Rpc server started at port 9849 and tls config:{"sslProvider":"","enableTls":false}'
  - id: remote.starting
    says: {en: 'part of a start', zh: '启动过程'}
    level: INFO
    log: [remote]
    match: '^(?:\[ClientConnectionEventListenerRegistry\] registry listener - .*|(?:No RpcServerSslContextRefresher specified,)?Ssl Context auto refresh.*|RpcServerSslContextRefresher .*|Load ProtocolNegotiatorBuilder .*|Not found ProtocolNegotiatorBuilder .*|Recommended use ''.*|\S+ has been loaded, class: .*|Init loader limit rule.*)$'
    source: {class: 'BaseRpcServer', versions: '>=2.0.0'}
    samples:
      - line: 'Init loader limit rule from local,rule='
      - line: 'Ssl Context auto refresh is not supported.'
      - line: 'RpcServerSslContextRefresher initialization completed.'
      - line: '[ClientConnectionEventListenerRegistry] registry listener - ConnectionBasedClientManager'
      - line: 'nacos has been loaded, class: com.alibaba.nacos.core.remote.grpc.ConnectionGeneratorServiceImpl'
      - line: 'Load ProtocolNegotiatorBuilder com.alibaba.nacos.core.remote.grpc.negotiator.tls.SdkDefaultTlsProtocolNegotiatorBuilder for type DEFAULT_TLS'
      - line: 'Not found ProtocolNegotiatorBuilder for type nacos.remote.server.rpc.protocol.negotiator.type, will use default type nacos.remote.server.rpc.protocol.negotiator.type'
      - line: 'Recommended use ''nacos.remote.server.grpc.cluster.max-inbound-message-size'' property instead ''nacos.remote.server.grpc.maxinbound.message.size'', now property value is 10485760'
      - line: 'No RpcServerSslContextRefresher specified,Ssl Context auto refresh not supported.'
  - id: remote.ejector
    says: {en: 'how overdue connections are found', zh: '过期连接的检查方式'}
    log: [plugin-control-connection, nacos]
    match: '^(?:Fail to load  runtime ejector.*|Found connection runtime ejector for name .*)$'
    source: {class: 'ConnectionManager', versions: '>=2.2.0'}
    samples:
      - line: 'Fail to load  runtime ejector '
      - line: 'Found connection runtime ejector for name value'
  - id: remote.expel-failed
    says: {en: 'the check of connections failed inside', zh: '连接检查内部出错'}
    level: ERROR
    log: [remote-digest, plugin-control-connection, nacos]
    match: '^(?:error occurs when expel connection, connectionId: .*|Error occurs during connection (?:check|overLimit)\.\.\..*|\[[^\]]*+\]Error occurs when check client active detection ,error=.*)$'
    source: {class: 'ConnectionManager, NacosRuntimeConnectionEjector', versions: '>=2.2.0'}
    samples:
      - line: 'error occurs when expel connection, connectionId: 1695112233445_10.1.1.5_54321 '
      - line: 'Error occurs during connection check... '
      - line: 'Error occurs during connection overLimit... '
      - line: '[1695112233445_10.1.1.5_54321]Error occurs when check client active detection ,error={}'
  - id: remote.over-limit
    says: {en: 'clients are moved to another node on purpose: the node holds too many', zh: '连接过多，主动把客户端移到其它节点'}
    level: INFO
    log: [plugin-control-connection, nacos]
    match: '^(?:Connection overLimit check task start, loadCount=.*|Connection overLimit task end, current loadCount=.*)$'
    source: {class: 'NacosRuntimeConnectionEjector', versions: '>=2.3.0'}
    samples:
      - line: 'Connection overLimit check task start, loadCount=10.1.1.9:51234, redirectAddress=/home/nacos/data'
      - line: 'Connection overLimit task end, current loadCount=12, has ejected loadCont=12'
  - id: remote.negotiator
    says: {en: 'how the gRPC server negotiates TLS', zh: 'gRPC 服务的 TLS 协商方式'}
    level: INFO
    match: '^(?:Add protocol negotiator .*|Nacos .* Rpc server reload negotiator fail at port .*)$'
    source: {class: 'BaseGrpcServer, GrpcSdkServer', versions: '>=2.3.0'}
    samples:
      - line: 'Add protocol negotiator com.alibaba.nacos.core.Handler'
      - line: 'Nacos com.alibaba.nacos.core.Handler Rpc server reload negotiator fail at port 8080.'
  - id: remote.stop-failed
    says: {en: 'the gRPC server did not stop cleanly', zh: 'gRPC 服务未能正常停止'}
    level: ERROR
    match: '^Nacos .* Rpc server stopped fail\.\.\..*$'
    source: {class: 'BaseRpcServer', versions: '>=2.0.0'}
    samples:
      - line: 'Nacos 10.0.0.2:8848 Rpc server stopped fail...'
  - id: remote.listener-failed
    says: {en: 'naming did not learn of a connection that came or went', zh: '命名模块未获知连接的建立或断开'}
    level: INFO
    match: '^(?:\[NotifyClientConnected\] failed for listener .*|\[NotifyClientDisConnected\] failed for listener .*)$'
    source: {class: 'ClientConnectionEventListenerRegistry', versions: '>=2.0.0'}
    samples:
      - line: '[NotifyClientConnected] failed for listener Connection{traced=false, metaInfo=ConnectionMeta{connectType=''GRPC'', clientIp=''10.1.1.5''}}'
      - line: '[NotifyClientDisConnected] failed for listener Connection{traced=false, metaInfo=ConnectionMeta{connectType=''GRPC'', clientIp=''10.1.1.5''}}'
  - id: remote.limit-rule
    says: {en: 'the limits for connections are read or stored', zh: '读取或保存连接限制规则'}
    match: '^(?:Fail to init limit rue from local ,error=.*|Fail to load rule from local.*|Fail to parse connection limit rule :.*|Fail to save rule to local error is.*|Parse rule is null,Ignore illegal rule  :.*|Register  connection rule fail.*|connection limit rule change event receive :.*)$'
    source: {class: 'ConnectionManager', versions: '2.0.0–2.1.2'}
    samples:
      - line: 'Fail to init limit rue from local ,error= '
      - line: 'Fail to init limit rue from local ,error={} '
      - line: 'Fail to load rule from local'
      - line: 'Fail to parse connection limit rule :{"countLimit":-1}'
      - line: 'Fail to save rule to local error is '
      - line: 'Fail to save rule to local error is {}'
      - line: 'Parse rule is null,Ignore illegal rule  :{"countLimit":-1}'
      - line: 'Register  connection rule fail '
      - line: 'connection limit rule change event receive :{"countLimit":-1}'
  - id: remote.expel-failed-v2.0
    says: {en: 'the check of connections failed inside (2.0, 2.1)', zh: '连接检查内部出错（2.0、2.1）'}
    level: ERROR
    match: '^(?:Error occurs during connection check\.\.\..*|error occurs when expel connection :.*|error occurs when expel connection, connectionId: .*)$'
    source: {class: 'ConnectionManager', versions: '2.0.0–2.1.2'}
    samples:
      - line: 'Error occurs during connection check... '
      - line: 'error occurs when expel connection :'
      - line: 'error occurs when expel connection, connectionId: 1695112233445_10.1.1.5_54321 '
  - id: remote.filter-failed
    says: {en: 'a filter in front of a gRPC request failed inside', zh: 'gRPC 请求的过滤器内部出错'}
    level: ERROR
    match: '^filter error.*$'
    source: {class: 'RequestHandler', versions: '>=2.0.0'}
    samples:
      - line: 'filter error'
  - id: remote.reload
    says: {en: 'an operator moves connections of this node to others', zh: '运维操作：把本节点的连接移到其它节点'}
    level: INFO
    match: '^server reload request receive,reload count=.*$'
    source: {class: 'ServerReloaderRequestHandler', versions: '>=2.0.0'}
    samples:
      - line: 'server reload request receive,reload count=12,redirectServer=10.0.0.2:8848,requestIp=10.1.1.5'
  - id: remote.config-failed
    says: {en: 'a changed configuration is sent to connections', zh: '配置变更通知连接', errors: true}
    level: ERROR
    match: '^(?:connection limit rule load fail\..*|connection limit rule load fail,errorCode=.*)$'
    source: {class: 'InternalConfigChangeNotifier', versions: '2.0.1–2.1.2'}
    samples:
      - line: 'connection limit rule load fail.'
      - line: 'connection limit rule load fail,errorCode=java.net.ConnectException: Connection refused'
  - id: remote.setup
    says: {en: 'the gRPC server is set up', zh: 'gRPC 服务初始化'}
    match: '^(?:Nacos Rpc server reload ssl context fail tls config:.*|TLS configuration is empty, use default value|Nacos Rpc server tls config:.*)$'
    source: {class: 'DefaultTlsContextBuilder, RpcServerTlsConfig', versions: '>=2.3.2'}
    samples:
      - line: 'Nacos Rpc server reload ssl context fail tls config:10.0.0.2:8848'
      - line: 'TLS configuration is empty, use default value'
      - line: 'Nacos Rpc server tls config:10.1.1.5:8080:unknown:DEFAULT_1.0_true_false_DEFAULT'
  - id: remote.setup-failed
    says: {en: 'the gRPC server is set up', zh: 'gRPC 服务初始化', errors: true}
    level: WARN
    match: '^Failed to find RpcServerSslContextRefresher with name .*$'
    source: {class: 'RpcServerSslContextRefresherHolder', versions: '>=2.4.3'}
    samples:
      - line: 'Failed to find RpcServerSslContextRefresher with name naming.'
