# Services and instances that the naming module refuses or cannot handle.
patterns:
  - id: reasons-about-servers.instance-without-port
    says: {en: 'an instance without a port stops the update of its service', zh: '没有端口的实例使所属服务无法更新'}
    reason: '^.*\bat com\.alibaba\.nacos\.naming\.core\.Cluster\.updateIps\('
    trouble:
      severity: warning
      topics: [nacos]
      title: {en: 'Nacos failed while it updated the instances of a service, usually because one has no port', zh: 'Nacos 更新服务的实例时出错，通常是某个实例没有端口'}
      cause: {en: 'Nacos 1.x fails on a service in which one host is registered both with port 0 and with a real port.', zh: '同一主机既以端口 0 又以真实端口注册时，Nacos 1.x 处理该服务会失败。'}
      remedy: {en: 'Give the application that registers port 0 its real port (spring.cloud.nacos.discovery.port).', zh: '为以端口 0 注册的应用设置真实端口（spring.cloud.nacos.discovery.port）。'}
      last-resort: {risk: data, en: 'delete the service that the line above names. Its applications register again, but its settings and offline states are gone.', zh: '在控制台删除上一行给出的服务。应用会重新注册，但服务的设置和下线状态会丢失。'}
      see: https://github.com/alibaba/nacos/issues/3888
    source: {class: 'Cluster', versions: '1.x'}
    samples:
      - line: 'at com.alibaba.nacos.naming.core.Cluster.updateIps(Cluster.java:255)'
  - id: reasons-about-servers.instances-at-once
    says: {en: 'two requests changed the instances of one service at once', zh: '两个请求同时修改同一服务的实例'}
    reason: '^.*\bat com\.alibaba\.nacos\.naming\.core\.ServiceManager\.setValid\('
    trouble:
      severity: notice
      topics: [nacos]
      title: {en: 'a change of instances failed, usually because two requests changed one service at once', zh: '实例变更失败，通常是两个请求同时修改了同一服务'}
      cause: {en: 'Nacos 1.x does not lock that list. Registrations and heartbeats come again by themselves; a change made by hand does not.', zh: 'Nacos 1.x 没有保护该列表。注册和心跳会自动重试，手工修改则不会。'}
      remedy: {en: 'Repeat the change if it was made in the console or through the API. 2.x does not have this.', zh: '若是在控制台或通过 API 修改的，请重新执行。2.x 没有此问题。'}
      see: https://github.com/alibaba/nacos/issues/9879
    source: {class: 'ServiceManager', versions: '1.x'}
    samples:
      - line: 'at com.alibaba.nacos.naming.core.ServiceManager.setValid(ServiceManager.java:840)'
  - id: reasons-about-servers.distro-empty
    says: {en: 'a node sent a change of a service that is gone already', zh: '节点发送了已不存在的服务的变更'}
    reason: '^.*receive empty entity!'
    trouble:
      severity: notice
      title: {en: 'a node sent a change of a service that was gone already', zh: '节点发送了已不存在的服务的变更'}
      cause: {en: 'The last instance left before the change was sent, so there was nothing to send.', zh: '在变更与发送之间最后一个实例已下线，因此没有内容可发送。'}
      remedy: {en: 'If the cluster is being updated from 1.x to 2.x, finish that: it comes until all nodes are new.', zh: '若集群正从 1.x 升级到 2.x，请完成升级：在所有节点升级之前它会持续出现。'}
      see: https://github.com/alibaba/nacos/issues/5403
    source: {class: 'DistroController', versions: '1.x–2.1'}
    samples:
      - line: 'ErrCode:400, ErrMsg:receive empty entity!'
      - line: '[onSync] receive empty entity!'
      - line: 'com.alibaba.nacos.api.exception.NacosException: receive empty entity!'
  - id: reasons-about-servers.request-failed-inside
    before: [reasons-about-servers.protoc-refused]
    says: {en: 'a node of Nacos failed at a request of the naming API', zh: 'Nacos 节点处理服务接口请求时出错'}
    reason: '^.*Server failed,(?:\s{0,3}$|\")'
    trouble:
      severity: warning
      wraps: true
      title: {en: 'the node that was asked could not process the request, and does not say why', zh: '被访问的节点处理请求时出错，且没有返回原因'}
      cause: {en: 'A node handles some services itself and forwards the rest to other nodes. One of these two steps failed.', zh: '节点自行处理一部分服务，其余转交其他节点，其中某一步失败。'}
      remedy: {en: 'Read logs/naming-server.log and logs/nacos.log of that node at the same time. All nodes need the same version and the same conf/cluster.conf. {if <1.2.1}With 1.2.0 update to 1.2.1 or later.{/}', zh: '查看该节点同一时刻的 logs/naming-server.log 和 logs/nacos.log。所有节点的版本和 conf/cluster.conf 必须一致。{if <1.2.1}1.2.0 请升级到 1.2.1 及以后版本。{/}'}
      unless: [thrown]
      see: https://github.com/alibaba/nacos/issues/2452
    source: {class: 'DistroFilter', versions: 'all'}
    samples:
      - line: '{"timestamp":"2020-03-10T09:46:39.304+0000","status":500,"error":"Internal Server Error","message":"Server failed,","path":"/nacos/v1/ns/instance"}'
      - line: 'Server failed,'
  - id: reasons-about-servers.push-unresolved
    says: {en: 'a packet could not be sent, because the name of its receiver is not resolved', zh: '数据包无法发送：接收方的主机名未能解析'}
    reason: '^.*IllegalArgumentException: unresolved address'
    trouble:
      severity: warning
      title: {en: 'a packet could not be sent, because the name of its receiver is not resolved', zh: '数据包无法发送：接收方的主机名未能解析'}
      cause: {en: 'A client of 1.x whose host does not know its own name calls itself "resolve_failed". It gets changes by polling, about ten seconds later.', zh: '1.x 客户端所在主机无法解析自身主机名时会自称 resolve_failed。它只能靠定时查询，约十秒后得知变更。'}
      remedy: {en: 'In an application, check the host name that it sends to. {server-only}On a Nacos server it is usually a push to an old client. On the host of that application write its name into /etc/hosts, or update its Nacos client to 2.x. The access log has the host: grep resolve_failed.', zh: '若在应用中，请检查发送目标的主机名。{server-only}在 Nacos 服务端，通常是向旧客户端推送。在该应用所在主机的 /etc/hosts 中写入自身主机名，或把其 Nacos 客户端升级到 2.x。在访问日志中 grep resolve_failed 可找到该主机。'}
      see: https://github.com/alibaba/nacos/issues/11700
    source: {class: 'PushService, UdpConnector', versions: 'all'}
    samples:
      - line: 'java.lang.IllegalArgumentException: unresolved address'
  - id: reasons-core-naming.cluster-name
    says: {en: 'the cluster name of an instance has signs that Nacos does not allow', zh: '实例的集群名含有 Nacos 不允许的字符'}
    reason: '^.*(?:Instance ''clusterName'' should be characters with only 0-9a-zA-Z-(?:\. \(current: (?<name>[^)]{0,100})\))?|cluster name can only have these characters: 0-9a-zA-Z-)'
    trouble:
      severity: warning
      topics: [nacos]
      title: {en: 'the cluster name of an instance has characters that Nacos does not allow', zh: '实例的集群名含有 Nacos 不允许的字符'}
      cause: {en: 'Only letters, digits and the hyphen are allowed: no underscore, dot, blank or Chinese. Old clients of 0.x send a whole JSON text there, which causes the same error.', zh: '只允许字母、数字和连字符，不能有下划线、点、空格或中文。0.x 旧客户端会在此处发送整段 JSON，也会报此错误。'}
      remedy: {en: 'In Spring set spring.cloud.nacos.discovery.cluster-name to e.g. SHANGHAI-1. If the name in the message is a JSON text, update nacos-client to 1.x or later.', zh: 'Spring 中把 spring.cloud.nacos.discovery.cluster-name 改为例如 SHANGHAI-1。若提示中的名称是一段 JSON，请把 nacos-client 升级到 1.x 及以后版本。'}
      see: https://github.com/alibaba/nacos/issues/1646
    source: {class: 'Instance, NamingUtils', versions: 'all'}
    samples:
      - line: 'errCode: 400, errMsg: Instance ''clusterName'' should be characters with only 0-9a-zA-Z-. (current: shop_east)'
        fields: {name: 'shop_east'}
      - line: 'code:400 msg: cluster name can only have these characters: 0-9a-zA-Z-, current: {"defaultCheckPort":80,"name":"TEST1"}'
  - id: reasons-core-naming.heart-beat-times
    says: {en: 'the heartbeat settings of an instance contradict each other', zh: '实例的心跳配置互相矛盾'}
    reason: '^.*Instance ''heart beat interval'' must less than'
    trouble:
      severity: warning
      topics: [nacos]
      title: {en: 'the heartbeat settings of an instance contradict each other', zh: '实例的心跳配置互相矛盾'}
      cause: {en: 'The interval has to be shorter than the time after which the instance counts as unhealthy and the time after which it is deleted.', zh: '心跳间隔必须小于不健康判定时间和删除时间。'}
      remedy: {en: 'The defaults are 5000, 15000 and 30000 ms. Correct the metadata preserved.heart.beat.interval, preserved.heart.beat.timeout and preserved.ip.delete.timeout; in Spring heart-beat-interval, heart-beat-timeout and ip-delete-timeout.', zh: '默认值为 5000、15000 和 30000 毫秒。修正元数据 preserved.heart.beat.interval、preserved.heart.beat.timeout 和 preserved.ip.delete.timeout；Spring 中为 heart-beat-interval、heart-beat-timeout 和 ip-delete-timeout。'}
    source: {class: 'NamingUtils', versions: '>=1.4'}
    samples:
      - line: 'com.alibaba.nacos.api.exception.NacosException: Instance ''heart beat interval'' must less than ''heart beat timeout'' and ''ip delete timeout''.'
  - id: reasons-core-naming.batch-empty
    says: {en: 'Nacos refuses a registration of several instances at once', zh: 'Nacos 拒绝了批量注册'}
    reason: '^.*(?:Batch registration does not allow persistent instance registration|Batch registration should have at least one instance|instances? list is empty when batch regist)'
    trouble:
      severity: warning
      topics: [nacos]
      title: {en: 'Nacos refuses a registration of several instances at once', zh: 'Nacos 拒绝了批量注册'}
      cause: {en: 'Batch registration accepts only ephemeral instances, and needs at least one.', zh: '批量注册只支持临时实例，且至少需要一个。'}
      remedy: {en: 'Call instance.setEphemeral(true) for each of them, or register persistent ones one by one with registerInstance.', zh: '对每个实例调用 instance.setEphemeral(true)，持久化实例用 registerInstance 逐个注册。'}
    source: {class: 'NamingUtils', versions: '>=2.1'}
    samples:
      - line: 'com.alibaba.nacos.api.exception.NacosException: Batch registration does not allow persistent instance registration , Instance：Instance{instanceId=''null'', ip=''10.0.0.9'', port=8080}'
      - line: 'Batch registration should have at least one instance'
      - line: 'instance list is empty when batch regist'
  - id: reasons-core-naming.weight
    before: [reasons-java.instance-format]
    says: {en: 'Nacos refuses the weight of an instance', zh: 'Nacos 拒绝了实例的权重'}
    reason: '^.*(?:instance format invalid: The weights range from |WEIGHT_ERROR|\"weight error\")'
    trouble:
      severity: warning
      topics: [nacos]
      title: {en: 'Nacos refuses the weight of an instance', zh: 'Nacos 拒绝了实例的权重'}
      cause: {en: 'The weight has to be between 0 and 10000.', zh: '权重必须在 0 到 10000 之间。'}
      remedy: {en: 'Correct it in the application (spring.cloud.nacos.discovery.weight) or in the request. 1 is the default; 0 takes the instance out of traffic.', zh: '在应用（spring.cloud.nacos.discovery.weight）或请求中修正。默认为 1，设为 0 则不接收流量。'}
    source: {class: 'Instance, InstanceUtil', versions: 'all'}
    samples:
      - line: 'errCode: 400, errMsg: instance format invalid: The weights range from 0.01 to 10000.0'
      - line: '{"code":21001,"message":"weight error","data":"instance format invalid: The weights range from 0.0 to 10000.0"}'
      - line: 'WEIGHT_ERROR'
      - line: '"weight error"'
  - id: reasons-core-naming.instance-address
    before: [reasons-java.instance-format]
    says: {en: 'Nacos refuses an instance because its address is not valid', zh: '实例地址无效，Nacos 拒绝注册'}
    reason: '^.*(?:instance format invalid: Your IP address is spelled incorrectly|malformed ip config: (?!\w{0,4}:\w{0,4}:)|defIPPort can not be 0)'
    trouble:
      severity: warning
      topics: [nacos]
      title: {en: 'Nacos refuses an instance because its address is not valid', zh: '实例地址无效，Nacos 拒绝注册'}
      cause: {en: 'The IP address has a part above 255 or too many parts, or the port is missing.', zh: 'IP 地址某段大于 255、段数不对，或缺少端口。'}
      remedy: {en: 'Correct the ip and port that the application registers: the parameters of its call, or in Spring Cloud spring.cloud.nacos.discovery.ip and .port.', zh: '修正应用注册的 IP 和端口：即调用时传入的参数，Spring Cloud 为 spring.cloud.nacos.discovery.ip 和 .port。'}
    source: {class: 'Instance, Cluster', versions: 'all'}
    samples:
      - line: 'ErrCode:400, ErrMsg:instance format invalid: Your IP address is spelled incorrectly'
      - line: 'malformed ip config: 12'
      - line: 'defIPPort can not be 0'
  - id: reasons-core-naming.service-exists
    says: {en: 'the service exists already', zh: '服务已存在'}
    reason: '^.*(?:specified service already exists, serviceName : ?(?<service>[^\s;"]{1,300})|specified service (?<name>[^\s;"]{1,300}) already exists|\"service already exist\"|Exception: service already exist)'
    trouble:
      severity: notice
      title: {en: 'the service exists already', zh: '服务已存在'}
      cause: {en: 'Somebody asked Nacos to create a service that already exists. Registering an instance creates its service by itself.', zh: '请求创建的服务已经存在。注册实例时会自动创建服务。'}
      remedy: {en: 'To change its settings edit it in the console, or send PUT in place of POST.', zh: '若要修改其配置，在控制台编辑，或用 PUT 代替 POST。'}
    source: {class: 'ServiceController, ServiceOperatorV2Impl', versions: 'all'}
    samples:
      - line: 'NacosException: service already exist'
      - line: 'java.lang.IllegalArgumentException: specified service already exists, serviceName : DEFAULT_GROUP@@orders'
        fields: {service: 'DEFAULT_GROUP@@orders'}
      - line: 'errCode: 400, errMsg: specified service DEFAULT_GROUP@@orders already exists!'
        fields: {name: 'DEFAULT_GROUP@@orders'}
      - line: '{"code":21007,"message":"service already exist","data":null}'
  - id: reasons-core-naming.instance-missing
    says: {en: 'Nacos does not know the instance that a request names', zh: 'Nacos 中没有请求所指的实例'}
    reason: '^.*(?:no ips found for cluster (?<cluster>\S{1,100}) in service|no matched ip found!|instance not exist: |IllegalArgumentException: instance not found|\"instance not found\"|not locate instances, input instances|instances from consistencyService not exist)'
    trouble:
      severity: warning
      topics: [nacos]
      title: {en: 'Nacos does not know the instance that a request names', zh: 'Nacos 中没有请求所指的实例'}
      cause: {en: 'The instance is gone (no heartbeat for 30 seconds, or the application ended), or the request uses a group, cluster, port or namespace that differs from the registration.', zh: '实例已下线（30 秒没有心跳或应用已停止），或请求中的分组、集群、端口、命名空间与注册时不同。'}
      remedy: {en: 'Check the service in the console and take groupName, clusterName, ip, port and the id of the namespace from there. For persistent instances add ephemeral=false.', zh: '在控制台查看该服务，按其中的 groupName、clusterName、ip、port 和命名空间 ID 填写。持久化实例需加 ephemeral=false。'}
      unless: [thrown]
    source: {class: 'InstanceController, ServiceManager', versions: 'all'}
    samples:
      - line: 'com.alibaba.nacos.api.exception.NacosException: no ips found for cluster DEFAULT in service DEFAULT_GROUP@@orders'
        fields: {cluster: 'DEFAULT'}
      - line: 'com.alibaba.nacos.api.exception.NacosException: no matched ip found!'
      - line: '{"code":21003,"message":"instance not found","data":null}'
      - line: 'instance not exist: 12'
      - line: 'IllegalArgumentException: instance not found'
      - line: 'not locate instances, input instances'
      - line: 'instances from consistencyService not exist'
  - id: reasons-core-naming.cluster-missing
    says: {en: 'a service lacks the cluster that was asked for', zh: '服务中没有所查询的集群'}
    reason: '^.*(?<!MongoDB )\bcluster (?<cluster>[\w.-]{1,100}) is not found!'
    trouble:
      severity: warning
      title: {en: 'the service has no cluster {cluster}', zh: '服务中没有集群 {cluster}'}
      cause: {en: 'None of its instances registered with that cluster name.', zh: '没有实例以该集群名注册。'}
      remedy: {en: 'In the console the page of the service lists its clusters. DEFAULT is the name when none is set.', zh: '控制台的服务详情页列出了所有集群；未设置时名称为 DEFAULT。'}
    source: {class: 'CatalogController', versions: 'all', basis: log}
    samples:
      - line: 'com.alibaba.nacos.api.exception.NacosException: cluster EAST is not found!'
        fields: {cluster: 'EAST'}
  - id: reasons-core-naming.health-by-hand
    says: {en: 'Nacos does not let you set the health of an instance by hand', zh: 'Nacos 不允许手动设置该实例的健康状态'}
    reason: '^.*(?:health check is still working, service: ?(?<service>[^\s,;"]{1,300})|\"health check still running\")'
    trouble:
      severity: warning
      topics: [nacos]
      title: {en: 'Nacos does not let you set the health of an instance by hand', zh: 'Nacos 不允许手动设置该实例的健康状态'}
      cause: {en: 'Nacos checks persistent instances of that service itself (type TCP, HTTP or MYSQL), and would overwrite your value.', zh: 'Nacos 正在自行检查该服务的持久化实例（TCP、HTTP 或 MYSQL），会覆盖手动设置的值。'}
      remedy: {en: 'In the console open the service, edit the cluster, and set the health check to NONE. Then send the request again. This works for persistent instances only.', zh: '在控制台打开该服务，编辑集群，把健康检查类型改为 NONE，然后重新发送请求。该接口只适用于持久化实例。'}
    source: {class: 'HealthController, HealthOperatorV2Impl', versions: 'all'}
    samples:
      - line: 'errCode: 400, errMsg: health check is still working, service: DEFAULT_GROUP@@orders, cluster: DEFAULT'
        fields: {service: 'DEFAULT_GROUP@@orders'}
      - line: '{"code":21011,"message":"health check still running","data":null}'
  - id: reasons-core-naming.health-check-kind
    says: {en: 'Nacos does not know the kind of health check that was asked for', zh: 'Nacos 不支持所指定的健康检查类型'}
    reason: '^.*(?:unknown health check type: ?(?<name>[^\s;"]{0,100})|can''t find extend processor class name|An unmatched processor and healthChecker are detected|More than one (?:processor|healthChecker) of the same type was found)'
    trouble:
      severity: warning
      topics: [nacos]
      title: {en: 'Nacos does not know the requested health check type', zh: 'Nacos 不支持所指定的健康检查类型'}
      cause: {en: 'Only TCP, HTTP, MYSQL and NONE are built in. Others need a plugin with exactly one checker and one processor of that type.', zh: '内置类型只有 TCP、HTTP、MYSQL 和 NONE。其他类型需要插件，且每种类型各有一个 checker 和一个 processor。'}
      remedy: {en: 'Send e.g. healthChecker with type TCP as JSON. If it happens at the start, remove the plugin from plugins/ or install its complete set of jars.', zh: 'healthChecker 以 JSON 发送，type 为 TCP。若启动时出现，从 plugins/ 删除该插件，或补全其 jar。'}
    source: {class: 'ClusterController', versions: 'all'}
    samples:
      - line: 'com.alibaba.nacos.api.exception.NacosException: unknown health check type:{"type":"PING"}'
        fields: {name: '{'}
      - line: 'java.lang.RuntimeException: An unmatched processor and healthChecker are detected in the extension package.'
      - line: 'More than one processor of the same type was found'
      - line: 'More than one healthChecker of the same type was found'
      - line: 'can''t find extend processor class name'
  - id: reasons-core-naming.mysql-slave
    says: {en: 'the MySQL health check found a replica where it expects the main database', zh: 'MySQL 健康检查发现该实例是从库而不是主库'}
    reason: '^.*IllegalStateException: current node is slave!'
    trouble:
      severity: notice
      title: {en: 'the MySQL health check found a replica where it expects the main database', zh: 'MySQL 健康检查发现该实例是从库而不是主库'}
      cause: {en: 'That check treats only the writable server as healthy, so the replica is shown as unhealthy.', zh: '该检查只把可写的主库视为健康，因此从库显示为不健康。'}
      remedy: {en: 'To show replicas as healthy too, change the health check of the cluster to TCP.', zh: '若希望从库也显示为健康，把该集群的健康检查改为 TCP。'}
    source: {class: 'MysqlHealthCheckProcessor', versions: 'all'}
    samples:
      - line: 'java.lang.IllegalStateException: current node is slave!'
  - id: reasons-core-naming.selector
    before: [reasons-core-naming.old-raft-files]
    says: {en: 'Nacos cannot read the selector of a service', zh: 'Nacos 无法解析服务的选择器'}
    reason: '^.*(?:not match any type of selector!|Selector parses failed: |(?:NacosException|errMsg): ?parse expression failed!|Parse Selector failed, type: )'
    trouble:
      severity: warning
      topics: [nacos]
      title: {en: 'Nacos cannot read the selector of a service', zh: 'Nacos 无法解析服务的选择器'}
      cause: {en: 'Its type is neither none nor label, or the expression has a mistake.', zh: '类型不是 none 或 label，或表达式有误。'}
      remedy: {en: 'Leave the selector out (type none) unless you use a CMDB. A label expression looks like: CONSUMER.label.zone = PROVIDER.label.zone', zh: '不使用 CMDB 时不要设置选择器（类型 none）。label 表达式形如：CONSUMER.label.zone = PROVIDER.label.zone'}
    source: {class: 'SelectorManager, LabelSelector', versions: 'all'}
    samples:
      - line: 'com.alibaba.nacos.api.exception.NacosException: not match any type of selector!'
      - line: 'errCode: 400, errMsg: parse expression failed!'
      - line: 'com.alibaba.nacos.api.exception.NacosException: parse expression failed!'
      - line: 'Selector parses failed: 12'
      - line: 'Parse Selector failed, type: 12'
  - id: reasons-core-naming.metadata-form
    says: {en: 'Nacos cannot read the metadata of a request', zh: 'Nacos 无法解析请求中的元数据'}
    reason: '^.*metadata format incorrect ?: ?(?<name>[^;"]{0,200}+)'
    trouble:
      severity: warning
      topics: [nacos]
      title: {en: 'Nacos cannot read the metadata of a request', zh: 'Nacos 无法解析请求中的元数据'}
      cause: {en: 'The metadata is neither JSON nor a list of name=value pairs with commas between them.', zh: '元数据既不是 JSON，也不是以逗号分隔的 name=value。'}
      remedy: {en: 'Send metadata=zone=east,version=2 or a JSON object encoded for a URL. Commas and = inside a value need the JSON form.', zh: '发送 metadata=zone=east,version=2，或经 URL 编码的 JSON 对象。值中含逗号或等号时使用 JSON 形式。'}
    source: {class: 'UtilsAndCommons', versions: 'all'}
    samples:
      - line: 'errCode: 400, errMsg: metadata format incorrect:zone:east'
        fields: {name: 'zone:east'}
  - id: reasons-core-naming.switch-value
    says: {en: 'Nacos refuses the new value of a switch', zh: 'Nacos 拒绝了开关的新值'}
    reason: '^.*(?:min check time for http or tcp is too small|max check time for http or tcp is too small|IllegalArgumentException: malformed factor|distroThreshold can not be zero or negative|min (?:default )?cache time .{0,20}is too small|SynchronizationPeriodMillis is too small|illegal version, must match: |unsupported client type: |invalid input for limited urls|illegal normal status code: |upper limit must be greater than 0)'
    trouble:
      severity: warning
      topics: [nacos]
      title: {en: 'Nacos refuses the new value of a switch', zh: 'Nacos 拒绝了开关的新值'}
      cause: {en: 'A value given to /ns/operator/switches is too small or has the wrong format for that switch.', zh: '通过 /ns/operator/switches 设置的值过小，或格式不符合该开关的要求。'}
      remedy: {en: 'The message names the limit. See the present values with: curl "http://HOST:8848{path:switches}".', zh: '提示中给出了下限。用 curl "http://HOST:8848{path:switches}" 查看当前值。'}
    source: {class: 'SwitchManager', versions: 'all'}
    samples:
      - line: 'java.lang.IllegalArgumentException: min check time for http or tcp is too small(<500)'
      - line: 'java.lang.IllegalArgumentException: unsupported client type: ruby'
      - line: 'java.lang.IllegalArgumentException: distroThreshold can not be zero or negative: 0.0'
      - line: 'min default cache time is too small'
      - line: 'max check time for http or tcp is too small'
      - line: 'IllegalArgumentException: malformed factor'
      - line: 'min cache time is too small'
      - line: 'SynchronizationPeriodMillis is too small'
      - line: 'illegal version, must match: 12'
      - line: 'invalid input for limited urls'
      - line: 'illegal normal status code: 12'
      - line: 'upper limit must be greater than 0'
  - id: reasons-core-naming.upgrade-switch-off
    says: {en: 'the upgrade help for 1.x is switched off on this server', zh: '本服务端未开启从 1.x 升级的支持'}
    reason: '^.*Upgrade from 1X feature has closed, ?please set'
    trouble:
      severity: notice
      title: {en: 'support for upgrades from 1.x is switched off on this server', zh: '本服务端未开启从 1.x 升级的支持'}
      cause: {en: '2.1 needs it switched on before doubleWriteEnabled can be changed. A rolling upgrade from 1.x to 2.2 or later is not possible.', zh: '2.1 需要先开启该支持才能修改 doubleWriteEnabled。2.2 及以后不再支持从 1.x 平滑升级。'}
      remedy: {en: 'If you do not come from 1.x there is nothing to do. Otherwise set nacos.core.support.upgrade.from.1x=true in conf/application.properties on all nodes and restart them.', zh: '若不是从 1.x 升级则无需处理。否则在所有节点的 conf/application.properties 中设置 nacos.core.support.upgrade.from.1x=true 并重启。'}
    source: {class: 'SwitchManager', versions: '2.1.x'}
    samples:
      - line: 'java.lang.IllegalAccessException: Upgrade from 1X feature has closed, please set `nacos.core.support.upgrade.from.1x=true` in application.properties'
  - id: reasons-core-naming.client-gone
    says: {en: 'an application registered over a connection that had just closed', zh: '应用在刚断开的连接上注册实例'}
    reason: '^.*Client (?:\[[^\]]{1,100}\] connection|connection \S{1,100}) already disconnect'
    trouble:
      severity: notice
      title: {en: 'an application registered over a connection that had just closed', zh: '应用在刚断开的连接上注册实例'}
      cause: {en: 'The connection had just closed, or was so new that the server did not know it yet. Before 2.3.2 the server ignores such a request but reports success, so the registration can be lost.', zh: '连接刚刚关闭，或连接太新、服务端尚未登记。2.3.2 之前服务端会忽略该请求却返回成功，注册可能因此丢失。'}
      remedy: {en: 'Check in the console whether the instance is there a minute later. If it is missing, restart the application, and upgrade its SDK{if <2.3.2}, and the server to 2.3.2 or later{/}. If this continues, check the network to port 9848 and the timeouts of any proxy in between.', zh: '一分钟后在控制台确认实例是否存在。若不存在，重启应用，并升级其 SDK{if <2.3.2}，同时把服务端升级到 2.3.2 及以后{/}。若持续出现，检查到 9848 端口的网络，以及中间代理的超时设置。'}
    source: {class: 'EphemeralClientOperationServiceImpl', versions: '>=2.1.0'}
    samples:
      - line: 'errCode: -500, errMsg: Client [1750000000000_10.0.0.9_51234] connection already disconnect, can''t register ephemeral instance.'
      - line: 'Client connection 1750000000000_10.0.0.9_51234 already disconnect'
  - id: reasons-core-naming.client-kind
    says: {en: 'one address registers both as persistent and as ephemeral', zh: '同一地址同时以持久化和临时方式注册'}
    reason: '^.*Current client \[(?<client>[^\]]{1,100})\] is persistent client, can''t register ephemeral instance'
    trouble:
      severity: warning
      title: {en: 'one address registers both as persistent and as ephemeral', zh: '同一地址同时以持久化和临时方式注册'}
      cause: {en: 'Nacos keeps the two apart, and this address is known as a persistent one.', zh: 'Nacos 将两者分开管理，该地址已作为持久化实例存在。'}
      remedy: {en: 'Delete the persistent instance in the console or by DELETE {path:instance} with ephemeral=false and its namespaceId and groupName, then register again; or set ephemeral to false in the application (spring.cloud.nacos.discovery.ephemeral).', zh: '在控制台或通过 DELETE {path:instance}（带 ephemeral=false 及其 namespaceId 和 groupName）删除持久化实例，然后重新注册；或在应用中把 ephemeral 设为 false（spring.cloud.nacos.discovery.ephemeral）。'}
    source: {class: 'EphemeralClientOperationServiceImpl', versions: '>=2.1.0'}
    samples:
      - line: 'errCode: 400, errMsg: Current client [10.0.0.9:8080#false] is persistent client, can''t register ephemeral instance.'
        fields: {client: '10.0.0.9:8080#false'}
  - id: reasons-core-naming.subscriber-kind
    says: {en: 'a persistent client tried to subscribe to a service', zh: '持久化客户端尝试订阅服务'}
    reason: '^.*UnsupportedOperationException: No persistent subscribers'
    trouble:
      severity: warning
      title: {en: 'a persistent client tried to subscribe to a service', zh: '持久化客户端尝试订阅服务'}
      cause: {en: 'Only clients with a connection (or with heartbeats) can be notified of changes.', zh: '只有保持连接（或发送心跳）的客户端才能接收变更通知。'}
      remedy: {en: 'Subscribe with the SDK (NamingService.subscribe), or ask for the list now and then: GET {path:instance-list}', zh: '使用 SDK 订阅（NamingService.subscribe），或定期查询列表：GET {path:instance-list}'}
    source: {class: 'PersistentClientOperationServiceImpl', versions: '>=2.0.0'}
    samples:
      - line: 'java.lang.UnsupportedOperationException: No persistent subscribers'
  - id: reasons-core-naming.namespace-clients
    says: {en: 'this node has no client of that id', zh: '本节点没有该 ID 的客户端'}
    reason: '^.*(?:clientId \[ ?(?<client>[^\]]{1,100}?) ?\] not exist|Client id (?<name>\S{1,100}) not exist)'
    trouble:
      severity: notice
      title: {en: 'this node has no client with that id', zh: '本节点没有该 ID 的客户端'}
      cause: {en: 'The client has gone, or it is connected to another node: each one lists only what it knows.', zh: '客户端已断开，或连接在其他节点上；每个节点只列出自己知道的客户端。'}
      remedy: {en: 'Ask for the list of ids first, on each node: GET {path:clients}.', zh: '先在各节点查询 ID 列表：GET {path:clients}。'}
    source: {class: 'ClientServiceImpl', versions: '>=2.2'}
    samples:
      - line: '{"code":20004,"message":"resource not found","data":"clientId [ 10.0.0.9:8080#true ] not exist"}'
        fields: {client: '10.0.0.9:8080#true'}
      - line: 'errCode: 404, errMsg: Client id 10.0.0.9:8080#true not exist.'
        fields: {name: '10.0.0.9:8080#true'}
  - id: reasons-core-naming.id-generator
    says: {en: 'Nacos has no generator for instance ids of the type that an instance asks for', zh: 'Nacos 没有实例所要求的 ID 生成器'}
    reason: '^.*The InstanceIdGenerator type is not found ?(?<name>[\w.-]{0,60})'
    trouble:
      severity: critical
      topics: [nacos]
      title: {en: 'Nacos has no generator for instance ids of the type {name}', zh: 'Nacos 没有类型为 {name} 的实例 ID 生成器'}
      cause: {en: 'An instance carries the metadata preserved.instance.id.generator, and only simple and snowflake are built in.', zh: '实例带有元数据 preserved.instance.id.generator，内置类型只有 simple 和 snowflake。'}
      remedy: {en: 'Remove that metadata from the application, or set it to snowflake.', zh: '删除应用中的该元数据，或改为 snowflake。'}
    source: {class: 'InstanceIdGeneratorManager', versions: '>=2.1'}
    samples:
      - line: 'java.util.NoSuchElementException: The InstanceIdGenerator type is not found uuid'
        fields: {name: 'uuid'}
  - id: reasons-core-naming.distro-answer
    says: {en: 'another node did not hand over its instances', zh: '另一个节点未提供其实例数据'}
    reason: '^.*\[DISTRO-FAILED\] Get (?:data|snapshot) request to (?<peer>[^\s,]{3,120}) failed, code: (?<status>-?\d{1,6})'
    trouble:
      severity: warning
      topics: [nacos]
      unless: [starting, disturbed]
      title: {en: '{peer} did not send its instances (code {status})', zh: '{peer} 未提供其实例数据（代码 {status}）'}
      cause: {en: 'The other node is still starting, or stopped with an internal error. Until then this node may list fewer instances than there are.', zh: '该节点仍在启动或内部出错。在此期间本节点列出的实例可能偏少。'}
      remedy: {en: 'Wait two minutes. If it continues, see logs/protocol-distro.log and logs/remote-digest.log of {peer} and restart it.', zh: '等待两分钟。若持续出现，查看 {peer} 的 logs/protocol-distro.log 和 logs/remote-digest.log，并重启它。'}
    source: {class: 'DistroClientTransportAgent', versions: '>=2.0.0'}
    samples:
      - line: 'com.alibaba.nacos.core.distributed.distro.exception.DistroException: [DISTRO-EXCEPTION][DISTRO-FAILED] Get snapshot request to 10.0.0.5:8848 failed, code: 500, message: a'
        fields: {peer: '10.0.0.5:8848', status: '500'}
      - line: '[DISTRO-FAILED] Get data request to 10.0.0.5:7848 failed, code: 500'
        fields: {peer: '10.0.0.5:7848', status: '500'}
  - id: reasons-core-naming.distro-unreached
    says: {en: 'a node did not get the instances that another node knows', zh: '节点未能取得其他节点的实例数据'}
    reason: '^.*(?:DistroException: .{0,24}Get \w{4,8} from (?<peer>[^\s,]{3,120}) failed|\[DISTRO-FAILED\] Get distro \w{4,8} failed)'
    trouble:
      severity: notice
      topics: [nacos]
      wraps: true
      unless: [starting, disturbed]
      title: {en: '{node} did not get the instances that another node knows', zh: '{node} 未能取得其他节点的实例数据'}
      cause: {en: 'The other node does not run, is paused, or is not reached: in 2.x nodes talk to each other at port 9849, in 1.x at 8848.', zh: '对方节点未运行、停顿或无法访问：2.x 节点之间使用 9849 端口，1.x 使用 8848。'}
      remedy: {en: 'Check that the other node runs, and try its main port + 1001 (usually 9849) from this node with nc -vz. While all nodes start together, a few such lines are normal.', zh: '确认对方节点在运行，并在本节点用 nc -vz 测试其主端口 +1001（通常为 9849）。所有节点同时启动时，出现几条属正常。'}
    source: {class: 'DistroHttpAgent, DistroClientTransportAgent', versions: '>=1.3.0', basis: log}
    samples:
      - line: 'com.alibaba.nacos.core.distributed.distro.exception.DistroException: [DISTRO-EXCEPTION][DISTRO-FAILED] Get distro snapshot failed!'
      - line: 'com.alibaba.nacos.core.distributed.distro.exception.DistroException: [DISTRO-EXCEPTION]Get snapshot from 10.0.0.5:8848 failed.'
        fields: {peer: '10.0.0.5:8848'}
      - line: 'DistroException: Get data from 10.0.0.5:7848 failed'
        fields: {peer: '10.0.0.5:7848'}
  - id: reasons-core-naming.not-distro-member
    says: {en: 'a node is not in the member list of another one', zh: '某节点不在另一个节点的成员列表中'}
    reason: '^.*(?:server|ip): ?(?<ip>[\w.:\[\]-]{3,120}) is not in serverlist'
    trouble:
      severity: warning
      unless: [starting]
      title: {en: '{ip} is not in the member list of this node', zh: '{ip} 不在本节点的成员列表中'}
      cause: {en: 'cluster.conf differs from node to node, or names that node by another address.', zh: '各节点的 cluster.conf 不一致，或该节点使用了另一个地址。'}
      remedy: {en: 'One such line during a start does no harm. If it continues: write the same lines into conf/cluster.conf on all nodes, each with the address that the node itself uses ({setting:server.ip}).', zh: '启动期间出现一次没有影响。若持续出现：在所有节点的 conf/cluster.conf 中写入相同内容，每个节点使用其自身的地址（{setting:server.ip}）。'}
    source: {class: 'ServerListManager, ServiceController', versions: '1.x'}
    samples:
      - line: 'java.lang.IllegalArgumentException: server: 10.0.0.6:8848 is not in serverlist'
        fields: {ip: '10.0.0.6:8848'}
      - line: 'com.alibaba.nacos.api.exception.NacosException: ip: 10.0.0.6 is not in serverlist'
        fields: {ip: '10.0.0.6'}
  - id: reasons-core-naming.old-raft-publish
    says: {en: 'the nodes of this old cluster do not agree on a leader', zh: '旧版集群的各节点对 Leader 认定不一致'}
    reason: '^.*(?:peer\(\S{3,120}\) tried to publish data but wasn''t leader|Exception: (?:data publish failed, caused failed to notify majority|out of date (?:publish, pub-term|beat, beat-from-term)|invalid state from master, state)|leader failed, caused by: |IllegalStateException: can not find peer: )'
    trouble:
      severity: warning
      unless: [starting, disturbed]
      title: {en: 'the nodes of this old cluster do not agree on a leader', zh: '旧版集群的各节点对 Leader 认定不一致'}
      cause: {en: 'They do not reach each other at port 8848, have different member lists, or the leader has just changed. The change was not saved.', zh: '节点间 8848 端口不通、成员列表不一致，或 Leader 刚刚变更。该修改没有保存。'}
      remedy: {en: 'Compare conf/cluster.conf on all nodes and try port 8848 between them. Then repeat the change. {if <1.4}Also update Nacos: 1.4 replaces the raft of 1.3 and earlier.{/}', zh: '比较所有节点的 conf/cluster.conf，并测试彼此的 8848 端口，然后重试该操作。{if <1.4}1.3 及以前的 Raft 在 1.4 中已被替换，建议升级。{/}'}
    source: {class: 'RaftCore, RaftProxy', versions: '1.x–2.1.x'}
    samples:
      - line: 'java.lang.IllegalStateException: peer(10.0.0.5:8848) tried to publish data but wasn''t leader'
      - line: 'java.lang.IllegalArgumentException: out of date beat, beat-from-term: 3, beat-to-term: 5'
      - line: 'java.lang.IllegalStateException: data publish failed, caused failed to notify majority, key=com.alibaba.nacos.naming.domains.meta.public##DEFAULT_GROUP@@orders'
      - line: 'leader failed, caused by: 12'
      - line: 'IllegalStateException: can not find peer: 12'
      - line: 'Exception: out of date publish, pub-term'
      - line: 'Exception: invalid state from master, state'
  - id: reasons-core-naming.old-raft-files
    says: {en: 'a node cannot write its persistent services to data/naming', zh: '节点无法把持久化服务写入 data/naming'}
    reason: '^.*(?:IllegalStateException: failed to create meta file|can not make cache file: |cloud not make out directory: |failed to delete (?:old format )?datum: )'
    trouble:
      severity: critical
      title: {en: '{node} cannot write its persistent services to data/naming', zh: '{node} 无法把持久化服务写入 data/naming'}
      cause: {en: 'The directory belongs to another user, or the disk is full or read-only.', zh: '目录属于其他用户，或磁盘已满、只读。'}
      remedy: {en: 'See "df -h" and "ls -ld data/naming". Give the directory to the user of Nacos: chown -R USER data', zh: '检查 df -h 和 ls -ld data/naming，并把目录属主改为运行 Nacos 的用户：chown -R 用户 data'}
    source: {class: 'RaftStore', versions: '1.x–2.1.x'}
    samples:
      - line: 'java.lang.IllegalStateException: failed to create meta file: /home/nacos/data/naming/meta.properties'
      - line: 'java.lang.IllegalStateException: can not make cache file: com.alibaba.nacos.naming.domains.meta.public##DEFAULT_GROUP@@orders'
      - line: 'failed to delete old format datum: 12'
      - line: 'cloud not make out directory: 12'
      - line: 'failed to delete datum: 12'
  - id: reasons-core-naming.auth-info-old
    says: {en: 'an interface of Nacos 1.1 and before wants a token of the service', zh: 'Nacos 1.1 及以前的接口要求提供服务的 token'}
    reason: '^.*(?:provide ''authInfo'' or ''token'' to access this service|invalid token or malformed auth info|un-registered SDK app|dom already exists and you''re not among the owners)'
    trouble:
      severity: warning
      topics: [nacos]
      title: {en: 'an API of Nacos 1.1 and earlier requires a service token', zh: 'Nacos 1.1 及以前的接口要求提供服务的 token'}
      cause: {en: 'These old addresses (/nacos/v1/ns/api/…) are for clients before 0.8.', zh: '这些旧地址（/nacos/v1/ns/api/…）供 0.8 以前的客户端使用。'}
      remedy: {en: 'Use {path:instance} and {path:service}, and a newer client.', zh: '改用 {path:instance} 和 {path:service}，并使用较新的客户端。'}
    source: {class: 'AuthChecker', versions: '<1.2.0'}
    samples:
      - line: 'java.lang.IllegalArgumentException: provide ''authInfo'' or ''token'' to access this service'
      - line: 'invalid token or malformed auth info'
      - line: 'un-registered SDK app'
      - line: 'dom already exists and you''re not among the owners'
  - id: reasons-core-naming.forbidden-namespace
    says: {en: 'a server refuses a namespace', zh: '服务端拒绝某个命名空间'}
    reason: '^.*forbidden namespace: (?<namespace>[\w-]{0,128})'
    trouble:
      severity: warning
      title: {en: 'this server refuses the namespace {namespace}', zh: '本服务端拒绝命名空间 {namespace}'}
      cause: {en: 'Version 1.1 has its logins on and does not know that namespace.', zh: '1.1 版本开启了鉴权，且不认识该命名空间。'}
      remedy: {en: 'Create the namespace in the console and give the client its id, not its name.', zh: '在控制台创建该命名空间，客户端填写其 ID 而不是名称。'}
    source: {class: 'AuthFilter', versions: '1.1.x'}
    samples:
      - line: 'java.lang.IllegalArgumentException: forbidden namespace: dev'
        fields: {namespace: 'dev'}
  - id: reasons-core-naming.push-timeout
    says: {en: 'a client did not confirm a push in time', zh: '客户端没有及时确认推送'}
    reason: '^.*TimeoutException: Timeout After (?<ms>\d{1,9}) milliseconds, ?requestId ?='
    trouble:
      severity: warning
      unless: [disturbed]
      title: {en: 'a client did not confirm a push within {ms} ms', zh: '客户端在 {ms} 毫秒内没有确认推送'}
      cause: {en: 'The application is busy (CPU, long garbage collection), blocks in its own listener, or its connection is dead without either end knowing. Nacos pushes again until it works.', zh: '应用繁忙（CPU、长时间 GC）、在自己的监听器中阻塞，或连接已失效而双方未察觉。Nacos 会一直重推直到成功。'}
      remedy: {en: 'The line [PUSH-FAIL] before it names the client after "target=". On that host, check CPU and garbage collection ("jstat -gcutil PID 1000"), and keep listeners of subscribe() short.', zh: '前面的 [PUSH-FAIL] 行末尾的 target= 指出客户端。在该主机上检查 CPU 和 GC（jstat -gcutil PID 1000），并避免在 subscribe() 的监听器中执行耗时操作。'}
      see: https://github.com/alibaba/nacos/issues/11637
    source: {class: 'DefaultRequestFuture', versions: '>=2.0.0', basis: log}
    samples:
      - line: 'java.util.concurrent.TimeoutException: Timeout After 30000 milliseconds,requestId =34270'
        fields: {ms: '30000'}
      - line: 'java.util.concurrent.TimeoutException: Timeout After 5000 milliseconds, requestId=35454'
        fields: {ms: '5000'}
  - id: reasons-core-naming.udp-push
    says: {en: 'the push was not confirmed', zh: '推送没有得到确认'}
    reason: '^.*\[PUSH-FAIL\] .{0,600}, reason=(?:null|Datagram send failed.{0,200}), target=(?<name>\S{1,64})'
    trouble:
      severity: info
      title: {en: 'the push was not confirmed', zh: '推送没有得到确认'}
      cause: {en: '1.x clients are pushed to over UDP, which firewalls and Docker often block.', zh: '向 1.x 客户端推送走 UDP，常被防火墙或 Docker 挡住。'}
      remedy: {en: 'Let UDP through from the servers to {name}, or upgrade its client to 2.x. An address inside Docker (172.17.x.x) cannot be reached. Until then the client asks every few seconds by itself.', zh: '放行从服务端到 {name} 的 UDP，或把其客户端升级到 2.x。Docker 内部地址（172.17.x.x）无法访问。在此之前客户端每隔几秒会主动查询。'}
    source: {class: 'UdpConnector, PushExecuteTask', versions: '>=2.0.0'}
    samples:
      - line: '[PUSH-FAIL] 20003ms, Service{namespace=''public'', group=''DEFAULT_GROUP'', name=''orders'', ephemeral=true, revision=4}, reason=null, target=10.1.1.9'
        fields: {name: '10.1.1.9'}
      - line: '[PUSH-FAIL] 1ms, Service{namespace=''public'', group=''DEFAULT_GROUP'', name=''orders'', ephemeral=true, revision=4}, reason=Datagram send failed, target=10.1.1.9'
        fields: {name: '10.1.1.9'}
  - id: reasons-core-naming.push-task
    says: {en: 'a node could not notify the subscribers of a service about a change at once', zh: '节点未能立即把服务变更通知订阅者'}
    reason: '^.*Push task for service ?(?<service>[^\s]{1,300}) execute failed'
    trouble:
      severity: notice
      wraps: true
      title: {en: '{node} could not notify the subscribers of {service} about a change at once', zh: '{node} 未能立即把 {service} 的变更通知订阅者'}
      cause: {en: 'A subscriber had just gone. Nacos tries again a second later.', zh: '某个订阅者刚刚断开。Nacos 会在一秒后重试。'}
      remedy: {en: 'If it continues for one service, the exception below says why.', zh: '若某个服务持续出现，查看下方的异常。'}
      see: https://github.com/alibaba/nacos/issues/7386
    source: {class: 'PushExecuteTask', versions: '>=2.0.0'}
    samples:
      - line: '2026-03-01 10:00:00,123 ERROR Push task for serviceDEFAULT_GROUP@@orders execute failed'
        fields: {service: 'DEFAULT_GROUP@@orders'}
  - id: reasons-core-naming.push-socket
    says: {en: 'a node cannot push changes to clients of 1.x', zh: '节点无法向 1.x 客户端推送变更'}
    reason: '^.*\[NACOS-PUSH\] failed to init push service'
    trouble:
      severity: warning
      title: {en: '{node} cannot push changes to clients of 1.x', zh: '{node} 无法向 1.x 客户端推送变更'}
      cause: {en: 'The system did not give it a UDP port: too many open files, or a security rule forbids it.', zh: '系统未能分配 UDP 端口：打开文件过多，或被安全策略禁止。'}
      remedy: {en: 'Old clients still ask every 10 seconds or so. See "ulimit -n" of the user of Nacos and restart.', zh: '旧客户端仍会约每 10 秒查询一次。检查运行 Nacos 的用户的 ulimit -n 并重启。'}
    source: {class: 'PushService, UdpConnector', versions: 'all'}
    samples:
      - line: '2026-03-01 10:00:00,123 ERROR [NACOS-PUSH] failed to init push service'
  - id: reasons-core-naming.udp-ack-mapped
    says: {en: 'a client confirms pushes from an address that Nacos reads as IPv6, so they count as lost', zh: '客户端确认推送所用的地址被 Nacos 当作 IPv6，推送因此被视为丢失'}
    reason: '^.*unable to find ackEntry for key: (?:0:){5}ffff:'
    before: [reasons-core-naming.udp-ack]
    trouble:
      severity: warning
      topics: [nacos]
      after: {count: 3}
      title: {en: 'a client confirms pushes from an address that Nacos reads as IPv6, so they count as lost', zh: '客户端确认推送所用的地址被 Nacos 当作 IPv6，推送因此被视为丢失'}
      cause: {en: 'The client has a link-local address (169.254.x.x), often of an unused network card. It gets the pushes; Nacos only sends them again.', zh: '客户端使用了链路本地地址（169.254.x.x），通常来自未使用的网卡。它能收到推送，只是 Nacos 会重复发送。'}
      remedy: {en: 'Give the client a real address (spring.cloud.nacos.discovery.ip, or -Dcom.alibaba.nacos.client.naming.local.ip), or start Nacos with -Djava.net.preferIPv4Stack=true.', zh: '给客户端指定真实地址（spring.cloud.nacos.discovery.ip 或 -Dcom.alibaba.nacos.client.naming.local.ip），或用 -Djava.net.preferIPv4Stack=true 启动 Nacos。'}
    source: {class: 'PushService', versions: 'all'}
    samples:
      - line: 'java.lang.IllegalStateException: unable to find ackEntry for key: 0:0:0:0:0:ffff:a9fe:102%7,50986,123, ack json: {"type": "push-ack"}'
  - id: reasons-core-naming.udp-ack
    says: {en: 'a confirmation of a push came after Nacos had given it up', zh: '推送确认在 Nacos 放弃等待之后才到达'}
    reason: '^.*unable to find ackEntry for key: '
    harmless: true
    trouble:
      severity: notice
      topics: [nacos]
      title: {en: 'a client confirmed a push for which Nacos no longer waited', zh: '客户端确认了 Nacos 已不再等待的推送'}
      cause: {en: 'The client answered late, or twice. It does no harm.', zh: '客户端应答较晚或重复应答，没有影响。'}
      remedy: {en: 'Nothing to do.', zh: '无需处理。'}
    source: {class: 'PushService', versions: 'all'}
    samples:
      - line: 'java.lang.IllegalStateException: unable to find ackEntry for key: 10.0.0.9,50986,123, ack json: {"type": "push-ack"}'
  - id: reasons-core-naming.service-twice-name
    says: {en: 'a request names its service in a form that Nacos does not take', zh: '请求中的服务名格式不正确'}
    reason: '^.*Param ''serviceName'' is illegal, (?:it should be format as|groupName can''t be empty)'
    trouble:
      severity: warning
      topics: [nacos]
      title: {en: 'a request names its service in a format that Nacos does not accept', zh: '请求中的服务名格式不正确'}
      cause: {en: 'Here Nacos expects GROUP@@SERVICE, and one of the two is missing.', zh: '此处需要“分组@@服务名”，缺少其中之一。'}
      remedy: {en: 'Write the name as DEFAULT_GROUP@@orders; neither part may be empty or contain @@. {if >=2 <2.3.1}If the v2 API of an early 2.x server refuses a plain name, update the server (2.3.1 accepts it).{/}', zh: '写成 DEFAULT_GROUP@@orders，两部分都不能为空或包含 @@。{if >=2 <2.3.1}若早期 2.x 服务端的 v2 接口拒绝不带分组的名称，请升级服务端（2.3.1 可以接受）。{/}'}
    source: {class: 'NamingUtils', versions: 'all'}
    samples:
      - line: 'java.lang.IllegalArgumentException: Param ''serviceName'' is illegal, it should be format as ''groupName@@serviceName'''
      - line: 'Param ''serviceName'' is illegal, groupName can''t be empty'
  - id: reasons-core-naming.group-blank
    says: {en: 'a request has an empty group', zh: '请求中的分组为空'}
    reason: '^.*Param ''groupName'' is illegal, groupName is blank'
    trouble:
      severity: warning
      title: {en: 'a request has an empty group', zh: '请求中的分组为空'}
      cause: {en: 'The group setting exists but has no value.', zh: '配置了分组但值为空。'}
      remedy: {en: 'Remove the setting or write DEFAULT_GROUP. In Spring it is spring.cloud.nacos.discovery.group.', zh: '删除该配置或填写 DEFAULT_GROUP。Spring 中为 spring.cloud.nacos.discovery.group。'}
    source: {class: 'NamingUtils', versions: 'all'}
    samples:
      - line: 'java.lang.IllegalArgumentException: Param ''groupName'' is illegal, groupName is blank'
  - id: reasons-core-naming.service-name-signs
    says: {en: 'Nacos refuses the name of a service', zh: 'Nacos 拒绝了服务名'}
    reason: '^.*dom name can only have these characters: '
    trouble:
      severity: warning
      topics: [nacos]
      title: {en: 'Nacos refuses the name of a service', zh: 'Nacos 拒绝了服务名'}
      cause: {en: 'Only letters, digits and the characters - . _ : @ are allowed.', zh: '只允许字母、数字以及 - . _ : @。'}
      remedy: {en: 'Rename the service, in Spring with spring.application.name or spring.cloud.nacos.discovery.service.', zh: '修改服务名，Spring 中为 spring.application.name 或 spring.cloud.nacos.discovery.service。'}
    source: {class: 'Service', versions: '1.x–2.1.x'}
    samples:
      - line: 'java.lang.IllegalArgumentException: dom name can only have these characters: 0-9a-zA-Z-._:, current: 订单'
  - id: reasons-core-naming.naming-stuck
    says: {en: 'a registration reached Nacos without any instance', zh: '注册请求中没有任何实例'}
    reason: '^.*ip list can not be empty, service: '
    trouble:
      severity: notice
      topics: [nacos]
      title: {en: 'a registration reached Nacos without any instance', zh: '注册请求中没有任何实例'}
      cause: {en: 'An old client or a custom program sent an empty list.', zh: '旧客户端或自编程序发送了空列表。'}
      remedy: {en: 'Send ip and port, or delete the service in the console if that is what you wanted.', zh: '提供 ip 和 port；若本意是删除服务，请在控制台删除。'}
    source: {class: 'ServiceManager', versions: '1.x–2.1.x'}
    samples:
      - line: 'java.lang.IllegalArgumentException: ip list can not be empty, service: DEFAULT_GROUP@@orders, ip list: []'
  - id: reasons-core-naming.redirect-refused
    before: [reasons-java.api-status-400, reasons-project-start.answer-is-page]
    says: {en: 'the nodes disagree about which of them is responsible for an instance', zh: '各节点对实例的责任节点认定不一致'}
    reason: '^.*(?:[Mm]sg: ?|caused: ?|<div>|\"message\": ?\")receive invalid redirect request from peer (?<peer>[\w.:]{3,60})'
    trouble:
      severity: warning
      topics: [nacos]
      unless: [starting, disturbed]
      title: {en: 'the nodes disagree about which of them is responsible for an instance', zh: '各节点对实例的责任节点认定不一致'}
      cause: {en: 'One node forwarded the request to another, which thinks that a third node is responsible. Their member lists differ, or a node was just joining.', zh: '一个节点把请求转发给另一个节点，而后者认为应由第三个节点负责：成员列表不一致，或有节点刚刚加入。'}
      remedy: {en: 'The client tries again by itself. If it continues, write the same conf/cluster.conf on all nodes and compare "cluster management" in the consoles: each must show all nodes as UP.', zh: '客户端会自动重试。若持续出现，让所有节点的 conf/cluster.conf 保持一致，并比较各控制台的“集群管理”，都应显示全部节点为 UP。'}
      see: https://github.com/alibaba/nacos/issues/4646
    source: {class: 'DistroFilter', versions: 'all', basis: log}
    samples:
      - line: '<div>There was an unexpected error (type=Bad Request, status=400).</div><div>receive invalid redirect request from peer 10.0.0.5</div>'
        fields: {peer: '10.0.0.5'}
      - line: 'ErrCode:400, ErrMsg:receive invalid redirect request from peer 10.0.0.5'
        fields: {peer: '10.0.0.5'}
      - line: '"message":"receive invalid redirect request from peer 10.0.0.5:7848'
        fields: {peer: '10.0.0.5:7848'}
      - line: 'caused:receive invalid redirect request from peer 10.0.0.5:7848'
        fields: {peer: '10.0.0.5:7848'}
  - id: reasons-core-naming.switch-unreadable
    says: {en: 'a node could not read or save the switches of the naming module', zh: '节点无法读取或保存 naming 模块的开关'}
    reason: '^.*(?:Init Switch Domain directory failed|On (?:read|apply) switch domain failed|Submit switch domain failed)'
    trouble:
      severity: notice
      title: {en: '{node} could not read or save the switches of the naming module', zh: '{node} 无法读取或保存 naming 模块的开关'}
      cause: {en: 'raft has no leader, or data/naming cannot be written. Until then the node uses the last known or default values.', zh: 'Raft 没有 Leader，或 data/naming 不可写。在此期间节点使用上次的值或默认值。'}
      remedy: {en: 'Check that most nodes run, and "ls -ld data/naming". Then set the switch again.', zh: '确认多数节点在运行，并检查 ls -ld data/naming，然后重新设置开关。'}
    source: {class: 'SwitchManager', versions: '>=2.3.0'}
    samples:
      - line: '2026-03-01 10:00:00,123 ERROR Submit switch domain failed:'
      - line: '2026-03-01 10:00:00,123 ERROR Init Switch Domain directory failed:'
      - line: 'On read switch domain failed'
      - line: 'On apply switch domain failed'
  - id: reasons-others.service-kind
    before: [reasons-others.refused]
    says: {en: 'the service has the other kind of instances', zh: '服务的实例类型与请求不一致'}
    reason: '^.*Current service (?<name>\S{1,200}) is (?:persistent|ephemeral) service, can''t '
    trouble:
      severity: warning
      topics: [nacos]
      title: {en: 'Nacos refuses an instance because {name} has the other kind of instances', zh: '{name} 的实例类型与请求不一致，Nacos 拒绝注册'}
      cause: {en: 'All instances of a service are either ephemeral (the default of the Java client) or persistent. The kind is fixed when the service is created; one that was created in the console is persistent by default.', zh: '一个服务的实例要么全是临时的（Java 客户端的默认值），要么全是持久的。类型在服务创建时确定，在控制台创建的服务默认是持久的。'}
      remedy: {en: 'Stop or deregister the existing instances, delete the empty service in the console and register again. To keep the kind of the service, register with the other value of "ephemeral" (Spring Cloud: spring.cloud.nacos.discovery.ephemeral; other clients have an option of that name). If that is set already, the client does not send it: look at its request, and upgrade it.', zh: '停止或注销已有实例，在控制台删除空服务后重新注册。若要保留服务的类型，注册时改用另一种 ephemeral 值（Spring Cloud 为 spring.cloud.nacos.discovery.ephemeral，其他客户端有同名选项）。若已经这样配置，说明客户端没有发送该值：请查看它发出的请求，并升级客户端。'}
      see: https://github.com/hyperf/hyperf/issues/4555
    source: {class: 'EphemeralClientOperationServiceImpl, PersistentClientOperationServiceImpl', versions: '>=2.0.0'}
    samples:
      - line: 'caused: errCode: 400, errMsg: Current service DEFAULT_GROUP@@orders is persistent service, can''t register ephemeral instance. ;'
        fields: {name: 'DEFAULT_GROUP@@orders'}
      - line: 'errMsg: Current service DEFAULT_GROUP@@orders is ephemeral service, can''t register persistent instance.'
        fields: {name: 'DEFAULT_GROUP@@orders'}
  - id: reasons-project.data-missing-raft
    says: {en: 'Nacos 1.4 cannot read a service from its raft data', zh: 'Nacos 1.4 无法从 Raft 中读取服务数据'}
    reason: '^.*Get data failed, key: com\.alibaba\.nacos\.naming\.iplist\.'
    trouble:
      severity: warning
      topics: [nacos]
      title: {en: 'Nacos 1.4 cannot read a service from its raft data', zh: 'Nacos 1.4 无法从 Raft 中读取服务数据'}
      cause: {en: 'The raft part of the cluster is not ready: a node is down, or kept its old address after a restart.', zh: '集群的 Raft 未就绪：有节点停止，或重启后仍使用旧地址。'}
      remedy: {en: 'Read the raft log of each node. {if <1.4.2}Upgrade Nacos to 1.4.2 or later.{/}', zh: '查看各节点的 Raft 日志。{if <1.4.2}把 Nacos 升级到 1.4.2 或更高版本。{/}'}
      last-resort: {risk: raft-node, en: 'If logs/alipay-jraft.log shows old addresses', zh: '若 logs/alipay-jraft.log 中出现旧地址'}
      see: https://github.com/alibaba/nacos/issues/4746
    source: {class: 'Nacos', versions: '1.4'}
    samples:
      - line: 'code:500 msg: caused: Get data failed, key: com.alibaba.nacos.naming.iplist.public##DEFAULT_GROUP@@providers:com.acme.OrderService:1.0.0:;'
  - id: reasons-server.upgrade-helper
    before: [reasons-server.database-dialect, reasons-start.function-off]
    says: {en: 'version 2.0.2 lacks a part that it needs after an upgrade from 1.x', zh: '2.0.2 缺少从 1.x 升级时所需的组件'}
    reason: '^.*No qualifying bean of type ''com\.alibaba\.nacos\.naming\.core\.v2\.upgrade\.doublewrite'
    trouble:
      severity: warning
      title: {en: 'version 2.0.2 lacks a part that it needs after an upgrade from 1.x', zh: '2.0.2 缺少从 1.x 升级时所需的组件'}
      cause: {en: 'Until the cluster has switched to 2.x, services are stored in both formats, and that fails.', zh: '集群切换到 2.x 之前需要双写服务数据，而该版本的双写会失败。'}
      remedy: {en: '{if <2.0.3}Update all nodes to 2.0.3 or later.{/}', zh: '{if <2.0.3}把所有节点升级到 2.0.3 及以后版本。{/}'}
      see: https://github.com/alibaba/nacos/issues/6109
    source: {class: 'ServiceChangeV1Task', versions: '2.0.2'}
    samples:
      - line: 'org.springframework.beans.factory.NoSuchBeanDefinitionException: No qualifying bean of type ''com.alibaba.nacos.naming.core.v2.upgrade.doublewrite.execute.InstanceUpgradeHelper'' available'
  - id: reasons-server.metadata-operation
    says: {en: 'raft did not take a change to an instance or a service', zh: '对实例或服务的变更未能通过 Raft 提交'}
    reason: '^.*[Dd]o metadata operation failed[ ;]{0,4}$'
    trouble:
      severity: warning
      unless: [starting, disturbed, updated]
      title: {en: 'raft did not accept a change to an instance or a service', zh: '对实例或服务的变更未能通过 Raft 提交'}
      cause: {en: 'Taking an instance offline or editing a service needs a leader in the raft groups naming_instance_metadata and naming_service_metadata.', zh: '下线实例或编辑服务需要 Raft 组 naming_instance_metadata 和 naming_service_metadata 有 Leader。'}
      remedy: {en: 'Check that most nodes run and reach each other at port 7848.', zh: '确认多数节点在运行，且彼此能访问 7848 端口。'}
      last-resort: {risk: raft-standalone, en: 'If logs/alipay-jraft.log shows old addresses', zh: '若 logs/alipay-jraft.log 中出现旧地址'}
      see: https://github.com/alibaba/nacos/issues/12666
    source: {class: 'NamingMetadataOperateService', versions: '>=2.0.0'}
    samples:
      - line: 'caused: errCode: 500, errMsg: do metadata operation failed ;'
  - id: reasons-server.service-not-empty
    says: {en: 'a service cannot be deleted while it has instances', zh: '服务下仍有实例，无法删除'}
    reason: '^.*(?:is not empty, can''t be delete|specified service has instances)'
    trouble:
      severity: notice
      topics: [nacos]
      title: {en: 'a service cannot be deleted while it has instances', zh: '服务下仍有实例，无法删除'}
      cause: {en: 'Ephemeral instances disappear when their application stops. Persistent ones stay until somebody deregisters them.', zh: '临时实例会随应用停止而消失，持久化实例需手动注销。'}
      remedy: {en: 'Stop the applications. For a persistent instance run: curl -X DELETE "http://HOST:8848{path:instance}?namespaceId=NAMESPACE_ID&groupName=GROUP&serviceName=NAME&clusterName=DEFAULT&ip=192.0.2.1&port=8080&ephemeral=false"', zh: '停止相关应用。持久化实例执行：curl -X DELETE "http://HOST:8848{path:instance}?namespaceId=NAMESPACE_ID&groupName=GROUP&serviceName=NAME&clusterName=DEFAULT&ip=192.0.2.1&port=8080&ephemeral=false"'}
      see: https://github.com/alibaba/nacos/issues/6699
    source: {class: 'ServiceOperatorV2Impl', versions: 'all'}
    samples:
      - line: 'caused: Service DEFAULT_GROUP@@orders is not empty, can''t be delete. Please unregister instance first;'
      - line: 'caused: specified service has instances, serviceName : DEFAULT_GROUP@@orders;'
  - id: reasons-server.service-unknown
    says: {en: 'Nacos has no such service', zh: 'Nacos 中没有该服务'}
    reason: '^.*(?:service not found, namespace: \S{1,128}, service(?:Name)?: |specified service not exist, serviceName : |service (?=[\w.-]{1,128}+@@\S{1,300} (?:is )?not found!))(?<name>[^\s;]{1,300}+)'
    trouble:
      severity: warning
      topics: [nacos]
      title: {en: 'Nacos has no service {name}', zh: 'Nacos 中没有服务 {name}'}
      cause: {en: 'Nothing is registered under that name in this group and namespace. In 2.0 and later a service without instances is deleted after about a minute.', zh: '该分组和命名空间下没有以此名称注册的实例。2.0 起没有实例的服务约一分钟后会被删除。'}
      remedy: {en: 'Look for it in the console in all namespaces. A caller of the API names the namespace by its id and the group in groupName.', zh: '在控制台的各个命名空间中查找。调用接口时，命名空间填 ID，分组用 groupName 指定。'}
    source: {class: 'ServiceOperatorV2Impl', versions: 'all'}
    samples:
      - line: 'errMsg: service not found, namespace: public, serviceName: DEFAULT_GROUP@@orders'
        fields: {name: 'DEFAULT_GROUP@@orders'}
      - line: 'service not found, namespace: public, service: DEFAULT_GROUP@@orders'
        fields: {name: 'DEFAULT_GROUP@@orders'}
      - line: 'specified service not exist, serviceName : DEFAULT_GROUP@@orders'
        fields: {name: 'DEFAULT_GROUP@@orders'}
      - line: 'caused: service DEFAULT_GROUP@@orders not found!;'
        fields: {name: 'DEFAULT_GROUP@@orders'}
      - line: 'errMsg: service DEFAULT_GROUP@@orders is not found!'
        fields: {name: 'DEFAULT_GROUP@@orders'}
  - id: reasons-usual-java.batch-cast
    says: {en: 'a node cannot take over services of Dubbo 3 from another node', zh: '节点无法同步 Dubbo 3 服务的数据'}
    reason: '^.*InstancePublishInfo cannot be cast to (?:class )?\S{0,80}BatchInstancePublishInfo'
    trouble:
      severity: warning
      title: {en: 'a node cannot copy Dubbo 3 services from another node', zh: '节点无法同步 Dubbo 3 服务的数据'}
      cause: {en: 'The service was registered first as a single instance and then as a batch. The other nodes cannot copy that, so they lack instances.', zh: '该服务先单个注册、后批量注册，同步时出错，其他节点因此缺少实例。'}
      remedy: {en: '{if <2.3.1}Upgrade Nacos to 2.5.5: this can recur at every start of the application.{/} {if >=2.3 <2.3.1}On 2.3.0 the copy repairs itself after three minutes.{/} {on >=2.3.1}Check that all nodes run the same release.{/}', zh: '{if <2.3.1}请将 Nacos 升级到 2.5.5：应用每次启动都可能再次出现。{/}{if >=2.3 <2.3.1}在 2.3.0 上，副本 3 分钟后会自行修复。{/}{on >=2.3.1}请确认所有节点的版本一致。{/}'}
      see: https://github.com/alibaba/nacos/issues/11701
    source: {class: 'DistroClientDataProcessor', versions: '2.1.0–2.3.0'}
    samples:
      - line: 'java.lang.ClassCastException: com.alibaba.nacos.naming.core.v2.pojo.InstancePublishInfo cannot be cast to com.alibaba.nacos.naming.core.v2.pojo.BatchInstancePublishInfo'
      - line: 'java.lang.ClassCastException: class com.alibaba.nacos.naming.core.v2.pojo.InstancePublishInfo cannot be cast to class com.alibaba.nacos.naming.core.v2.pojo.BatchInstancePublishInfo'
  - id: reasons-usual-wire.ipv6-instance
    says: {en: 'Nacos cannot read the address of an instance', zh: 'Nacos 无法解析实例地址'}
    reason: '^.*malfor?med ip config: ?(?<name>\S{3,160})'
    trouble:
      severity: warning
      topics: [nacos]
      title: {en: 'Nacos cannot read the address of an instance: {name}', zh: 'Nacos 无法解析实例地址 {name}'}
      cause: {en: 'Versions before 1.4.1 accept IPv4 addresses only; from 1.4.1 on an IPv6 address needs brackets. Spaces are not allowed.', zh: '1.4.1 之前仅支持 IPv4；1.4.1 起 IPv6 地址须加方括号。地址不能含空格。'}
      remedy: {en: 'Register the instance with its IPv4 address, in Spring Cloud spring.cloud.nacos.discovery.ip{if <2.1.2}, or update the servers to 2.1.2 or later{/}.', zh: '使用 IPv4 地址注册（Spring Cloud 为 spring.cloud.nacos.discovery.ip）{if <2.1.2}，或把服务端升级到 2.1.2 及以后版本{/}。'}
      see: https://github.com/alibaba/nacos/issues/978
    source: {class: 'Instance', versions: '1.x'}
    samples:
      - line: 'malfomed ip config: fe80::3c:7d01:f92a:8dd0:7001:unknown_1.0_true_false_DEFAULT'
        fields: {name: 'fe80::3c:7d01:f92a:8dd0:7001:unknown_1.0_true_false_DEFAULT'}
      - line: 'malformed ip config: 2001:db8::2:7001'
        fields: {name: '2001:db8::2:7001'}
  - id: reasons-usual-wire.health-check-load
    before: [reasons-usual-wire.http-active]
    says: {en: 'this node cannot keep up with the health checks of persistent instances', zh: '该节点来不及完成持久化实例的健康检查'}
    reason: '^.*(?:http check started before last one finished|http:Connection lease request time out|http:\d{2,5} milliseconds timeout on connection)'
    trouble:
      severity: warning
      topics: [nacos]
      title: {en: 'this node cannot keep up with the health checks of persistent instances', zh: '该节点来不及完成持久化实例的健康检查'}
      cause: {en: 'Each instance has to answer within half a second, every few seconds. With very many instances, or slow ones, healthy ones are shown as unhealthy.', zh: '每个实例需在半秒内响应，每隔几秒检查一次。实例过多或响应过慢时，健康实例也会被标为不健康。'}
      remedy: {en: 'Add Nacos nodes: they share the checks. Or use a TCP check in place of HTTP, or none for services that are watched elsewhere: edit the cluster of the service in the console.', zh: '增加 Nacos 节点以分担检查；或在控制台编辑服务的集群，把 HTTP 检查改为 TCP，已有其他监控的服务可关闭检查。'}
      unless: [unattributed]
      see: https://github.com/alibaba/nacos/issues/12068
    source: {class: 'HttpHealthCheckProcessor', versions: 'all'}
    samples:
      - line: 'http check started before last one finished'
      - line: 'http:Connection lease request time out'
      - line: 'http:500 milliseconds timeout on connection http-outgoing-52823038824 [ACTIVE]'
  - id: reasons-usual.client-host-name
    says: {en: 'a client does not know the address of its own host, so Nacos cannot push changes to it', zh: '某客户端无法解析自身主机名，Nacos 不能向它推送变更'}
    reason: '^.*(?:failed to added push client .{0,160}|schedule push for: )resolve_failed:\d'
    trouble:
      severity: notice
      topics: [nacos]
      title: {en: 'a client does not know the address of its own host, so Nacos cannot push changes to it', zh: '某客户端无法解析自身主机名，Nacos 不能向它推送变更'}
      cause: {en: 'A client of version 1 sends the word "resolve_failed" in place of its address. It still asks for changes by itself, every 10 seconds.', zh: '1.x 客户端把 “resolve_failed” 当作自己的地址发送给服务端。它仍会每 10 秒主动查询变更。'}
      remedy: {en: 'On the host of that client add its name to /etc/hosts: echo "127.0.0.1 $(hostname)" >> /etc/hosts, then restart the application. The access log of Nacos has its address. Clients of version 2 do not need it.', zh: '在该客户端所在主机把主机名写入 /etc/hosts：echo "127.0.0.1 $(hostname)" >> /etc/hosts，然后重启应用。Nacos 的访问日志中有该客户端的地址。2.x 客户端不存在此问题。'}
      see: https://github.com/alibaba/nacos/issues/7373
    source: {class: 'PushService', versions: '1.x clients'}
    samples:
      - line: '[NACOS-API] failed to added push client com.alibaba.nacos.naming.push.ClientInfo@735a026d, resolve_failed:40464'
      - line: 'serviceName: DEFAULT_GROUP@@orders changed, schedule push for: resolve_failed:39964, agent: Nacos-Java-Client:v1.4.2, key: null'
  - id: reasons-work.redirect
    says: {en: 'a node refuses requests that another one forwards: they disagree about which node is responsible', zh: '节点拒绝了其他节点转发的请求：两者对责任节点的判断不同'}
    reason: '^.*receive invalid redirect request(?: from peer)?\W{0,3}$'
    trouble:
      severity: warning
      title: {en: 'a node refuses requests that another one forwards: they disagree about which node is responsible', zh: '节点拒绝了其他节点转发的请求：两者对责任节点的判断不同'}
      cause: {en: 'Their member lists differ, or during an upgrade some nodes work as 1.x and others as 2.x.', zh: '各节点的成员列表不同，或升级期间部分节点按 1.x、部分按 2.x 工作。'}
      remedy: {en: 'Make cluster.conf the same on all nodes. {if <2.2}After an upgrade from 1.x, once all nodes run 2.x, turn off double writing (there is no way back to 1.x then): curl -X PUT "http://127.0.0.1:8848{path:switches}?entry=doubleWriteEnabled&value=false"{/}', zh: '使所有节点的 cluster.conf 一致。{if <2.2}若是从 1.x 升级，待所有节点都运行 2.x 后关闭双写（之后无法再降级到 1.x）：curl -X PUT "http://127.0.0.1:8848{path:switches}?entry=doubleWriteEnabled&value=false"{/}'}
    source: {class: 'DistroFilter', versions: 'all'}
    samples:
      - line: 'shop: receive invalid redirect request'
      - line: 'shop: receive invalid redirect request from peer.'
  - id: reasons-work.upgrade-check
    before: [reasons-work.tls-files]
    says: {en: 'the cluster has not finished its upgrade from 1.x', zh: '集群从 1.x 的升级尚未完成'}
    reason: '^.*upgrade check (?:result )?fail'
    trouble:
      severity: notice
      wraps: true
      title: {en: 'the cluster has not finished its upgrade from 1.x', zh: '集群从 1.x 的升级尚未完成'}
      cause: {en: 'While double writing is on, a node of 2.0 or 2.1 starts in 1.x mode, and leaves it only when the data of all nodes agree.', zh: '双写开启时，2.0 或 2.1 的节点以 1.x 模式启动，所有节点的数据一致后才会切换。'}
      remedy: {en: '{if <2.2}Once all nodes run 2.x, turn off double writing (there is no way back to 1.x then): curl -X PUT "http://127.0.0.1:8848{path:switches}?entry=doubleWriteEnabled&value=false"{/}', zh: '{if <2.2}待所有节点都运行 2.x 后关闭双写（之后无法再降级到 1.x）：curl -X PUT "http://127.0.0.1:8848{path:switches}?entry=doubleWriteEnabled&value=false"{/}'}
    source: {class: 'UpgradeJudgement', versions: '2.0.0–2.1.2'}
    samples:
      - line: 'shop-1: upgrade check fails'
      - line: 'shop-1: upgrade check result fails'
  - id: reasons.peer-unhealthy
    before: [reasons.client-shut-down]
    says: {en: 'this node holds the other one for unhealthy', zh: '本节点认为对方不健康'}
    reason: '^.*caused by target server (?<peer>[^\s]{1,128}) unhealthy'
    trouble:
      severity: info
      group: peer-unhealthy
      title: {en: '{node} considers {peer} unhealthy', zh: '{node} 认为 {peer} 不健康'}
      cause: {en: 'The node has no connection to port 9849 of the other node, or got no answer to its reports.', zh: '它与对方的 9849 端口没有连接，或上报没有得到响应。'}
      remedy: {en: 'Check that {peer} runs and is reachable from {node} at port 9849 (8848 + 1001).', zh: '确认 {peer} 在运行，且 {node} 能访问其 9849 端口（8848 + 1001）。'}
    source: {class: 'DistroClientTransportAgent', versions: '>=2.0.0', basis: log}
    samples:
      - line: 'com.alibaba.nacos.core.distributed.distro.exception.DistroException: [DISTRO-EXCEPTION][DISTRO] Cancel get snapshot caused by target server 10.0.0.2:8848 unhealthy'
        fields: {peer: '10.0.0.2:8848'}
  - id: reasons.removal-shortened
    says: {en: 'the server removed an instance because its heartbeats stopped', zh: '实例心跳中断，被服务端自动删除'}
    reason: '^.*\[AUTO-DELETE-IP\] service: (?!.*ip: \{.*\})'
    trouble:
      severity: notice
      topics: [nacos]
      title: {en: 'the server removed an instance because its heartbeats stopped', zh: '实例心跳中断，被服务端自动删除'}
      cause: {en: 'An instance that registers over HTTP is removed after 30 seconds without a heartbeat, unless it sets another limit.', zh: '通过 HTTP 注册的实例默认 30 秒没有心跳就会被删除。'}
      remedy: {en: 'If the application was stopped, there is nothing to do. Otherwise check that it sends a heartbeat every 5 seconds, with the same namespace, group, cluster, ip and port as it registered, and look for pauses or heartbeat errors in its log. An instance that sends no heartbeats has to register with ephemeral=false.', zh: '若应用已停止，无需处理。否则确认它每 5 秒发送一次心跳，且命名空间、分组、集群、IP 和端口与注册时一致，并查看其日志中是否有停顿或心跳错误。不发送心跳的实例须以 ephemeral=false 注册。'}
    source: {class: 'ClientBeatCheckTask', versions: 'all'}
    samples:
      - line: '[AUTO-DELETE-IP] service: stock, ip: ...'
    refuses:
      - '[AUTO-DELETE-IP] service: stock, ip: {"ip":"10.0.0.9"}'
