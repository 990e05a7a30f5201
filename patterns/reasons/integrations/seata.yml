# Seata with Nacos as its registry or configuration source.
patterns:
  - id: reasons-about-applications.seata-type
    before: [reasons-about-applications.seata-store-empty, reasons-java-rpc.seata-sql]
    says: {en: 'Seata does not know where its settings or its servers are', zh: 'Seata 没有设置配置中心或注册中心类型'}
    reason: '^.*(?<name>config|registry) type can ?not be null'
    trouble:
      severity: critical
      title: {en: 'Seata does not know where its settings or its servers are: seata.{name}.type is empty', zh: 'Seata 的 seata.{name}.type 为空'}
      cause: {en: 'Neither application.yml nor registry.conf names a type. With only seata-all in the application (not the starter) application.yml is not read.', zh: 'application.yml 和 registry.conf 都没有设置类型。只引入 seata-all 而没有 starter 时，不会读取 application.yml。'}
      remedy: {en: 'Set seata.config.type and seata.registry.type (nacos or file) and use seata-spring-boot-starter. With seata-all put registry.conf into src/main/resources with type = "nacos" in both parts.', zh: '使用 seata-spring-boot-starter，并设置 seata.config.type 和 seata.registry.type（nacos 或 file）。使用 seata-all 时，将 registry.conf 放入 src/main/resources，两部分都写明 type = "nacos"。'}
      see: https://github.com/apache/incubator-seata/issues/3266
    source: {class: 'ConfigurationFactory', versions: 'all'}
    samples:
      - line: 'io.seata.common.exception.NotSupportYetException: config type can not be null'
        fields: {name: 'config'}
      - line: 'org.apache.seata.common.exception.NotSupportYetException: registry type can not be null'
        fields: {name: 'registry'}
  - id: reasons-about-applications.seata-store-empty
    before: [reasons-about-applications.seata-store-mode]
    says: {en: 'the Seata server finds no settings for its database', zh: 'Seata 服务端没有读到数据库配置'}
    reason: '^.*the \{(?<name>store\.db\.[\w.-]{1,60})\} can''?t be empty'
    trouble:
      severity: critical
      title: {en: 'the Seata server finds no value for {name}', zh: 'Seata 服务端没有读到 {name}'}
      cause: {en: 'It read its settings from a different place than where you wrote them. With Nacos it is most often the namespace: "public" has to be written as an empty text.', zh: '读取的位置与写入的位置不同。使用 Nacos 时多为命名空间问题：public 必须写成空字符串。'}
      remedy: {en: 'In the part "config" of registry.conf or application.yml set namespace to "" for public, else to the ID of the namespace, and group to the group in the console (SEATA_GROUP). Look there for {name}, or for it inside seataServer.properties.', zh: '在 registry.conf 或 application.yml 的 config 部分，public 的 namespace 写 ""，其他写命名空间 ID，group 与控制台一致（SEATA_GROUP）。然后在控制台查找 {name}，或在 seataServer.properties 内查找。'}
      see: https://github.com/apache/incubator-seata/issues/1872
    source: {class: 'AbstractDataSourceProvider', versions: 'all'}
    samples:
      - line: "io.seata.common.exception.StoreException: the {store.db.driver-class-name} can't be empty."
        fields: {name: 'store.db.driver-class-name'}
      - line: "io.seata.common.exception.StoreException: the {store.db.url} can't be empty"
        fields: {name: 'store.db.url'}
      - line: 'java.lang.RuntimeException: the {store.db.driver-class-name} can''t be empty'
        fields: {name: 'store.db.driver-class-name'}
      - line: 'org.apache.seata.common.exception.StoreException: the {store.db.url} can''t be empty'
        fields: {name: 'store.db.url'}
  - id: reasons-about-applications.seata-store-mode
    before: [reasons-about-applications.seata-phase-two]
    says: {en: 'the Seata server was given a store mode that does not exist', zh: 'Seata 服务端的 store.mode 无效'}
    reason: '^.*unknown (?<key>store|session|lock) mode: ?(?<name>\S{1,80})'
    trouble:
      severity: critical
      title: {en: 'Seata knows no {key} mode "{name}"', zh: 'Seata 不支持的 {key} 模式：{name}'}
      cause: {en: 'store.mode takes file, db or redis, in 2.0 and later raft too. Scripts of 0.5 take the mode as a parameter at a fixed place.', zh: 'store.mode 只能是 file、db、redis，2.0 起还支持 Raft。0.5 的脚本按固定位置读取该参数。'}
      remedy: {en: 'Set store.mode=db (seata.store.mode in application.yml), or start with: seata-server.sh -m db', zh: '设置 store.mode=db（application.yml 中为 seata.store.mode），或以 seata-server.sh -m db 启动。'}
      see: https://github.com/apache/incubator-seata-samples/issues/105
    source: {class: 'StoreMode', versions: 'all'}
    samples:
      - line: 'Exception in thread "main" java.lang.IllegalArgumentException: unknown store mode:file_store/data'
        fields: {key: 'store', name: 'file_store/data'}
      - line: 'java.lang.IllegalArgumentException: unknown session mode:mysql'
        fields: {key: 'session', name: 'mysql'}
      - line: 'java.lang.IllegalArgumentException: unknown lock mode:mysql'
        fields: {key: 'lock', name: 'mysql'}
  - id: reasons-about-applications.seata-phase-two
    says: {en: 'a service could not finish its part of a Seata transaction', zh: '分支事务的第二阶段失败'}
    reason: '^.*(?:PhaseTwo_(?:Rollback|Commit)Failed_(?:Retryable|Unretryable)|branchRollback failed reason \[)'
    trouble:
      severity: warning
      title: {en: 'a service could not finish its part of a Seata transaction', zh: '服务未能完成 Seata 分支事务的第二阶段'}
      cause: {en: 'Somebody changed the rows meanwhile, the database did not answer, or the table undo_log is missing there. After "Retryable" Seata tries again by itself.', zh: '数据在此期间被修改、数据库无响应，或该库缺少 undo_log 表。Retryable 表示 Seata 会自动重试。'}
      remedy: {en: 'Read undo_log of the database of this service for the xid. If the entry stays, correct the rows by hand from its rollback_info and delete it.', zh: '在该服务的数据库中按 xid 查询 undo_log。若记录一直存在，按 rollback_info 手工修正数据后删除该记录。'}
      see: https://github.com/apache/incubator-seata/issues/1423
    source: {class: 'AbstractRMHandler', versions: 'all'}
    samples:
      - line: 'io.seata.rm.AbstractRMHandler - Branch Rollbacked result: PhaseTwo_RollbackFailed_Retryable'
      - line: 'Branch Rollbacked result: PhaseTwo_RollbackFailed_Unretryable'
      - line: 'Branch commit result: PhaseTwo_CommitFailed_Retryable'
      - line: 'io.seata.rm.datasource.DataSourceManager - branchRollback failed reason [2018871654/10.0.0.55:8091:2018871650]'
  - id: reasons-about-applications.seata-store
    says: {en: 'the Seata server cannot open its store', zh: 'Seata 服务端无法打开存储'}
    reason: '^.*not found service provider for : ?(?:io|org\.apache)\.seata\.server\.\S{1,100} caused by'
    trouble:
      severity: critical
      wraps: true
      title: {en: 'the Seata server cannot open its store', zh: 'Seata 服务端无法打开存储'}
      cause: {en: 'It could not set up the place for its transactions (store.mode: file, db or redis). The words after "caused by" say why.', zh: 'Seata 服务端未能初始化事务存储（store.mode 为 file、db 或 redis）。caused by 之后是具体原因。'}
      remedy: {en: 'Correct the directory, or the address and login of the database or of Redis, in the settings store.* of the Seata server. Then restart it.', zh: '修正 Seata 服务端 store.* 配置中的目录，或数据库、Redis 的地址和账号，然后重启。'}
    source: {class: 'Seata', versions: 'all'}
    samples:
      - line: 'io.seata.common.loader.EnhancedServiceNotFoundException: not found service provider for : io.seata.server.store.TransactionStoreManager caused by io.seata.common.exception.StoreException: ...'
      - line: 'org.apache.seata.common.loader.EnhancedServiceNotFoundException: not found service provider for : org.apache.seata.server.store.TransactionStoreManager caused by org.apache.seata.common.exception.StoreException: ...'
    refuses:
      - 'io.seata.common.loader.EnhancedServiceNotFoundException: not found service provider for : io.seata.discovery.registry.RegistryProvider'
  - id: reasons-applications.seata-address
    before: [reasons-applications.class-missing, reasons-spring.seata-server]
    says: {en: 'the application does not reach the Seata server', zh: '应用无法访问 Seata 服务端'}
    reason: '^.*can not connect to (?<peer>[\w.-]{1,128}:\d{2,5}) cause:'
    trouble:
      severity: warning
      topics: [peer]
      group: seata-address
      until: [client-reached.seata]
      title: {en: 'the application cannot reach the Seata server at {peer}', zh: '应用无法访问 Seata 服务端 {peer}'}
      cause: {en: 'The Seata server does not run, or registered an address that others cannot reach (Docker, several network cards). 127.0.0.1:8091 is also the default of a client that does not look in Nacos.', zh: 'Seata 服务端未运行，或注册了其他主机无法访问的地址（Docker、多网卡）。客户端不从 Nacos 查找时，默认地址也是 127.0.0.1:8091。'}
      remedy: {en: 'Check that the Seata server runs, and try from here: nc -vz HOST PORT. If the line says 127.0.0.1 and the server is elsewhere, set seata.registry.type=nacos in the application. If it names another wrong address, start the server with the right one after seata-server.sh -h, in a container in SEATA_IP.', zh: '确认 Seata 服务端已运行，并在本机测试 nc -vz HOST PORT。若日志中是 127.0.0.1 而服务端在别处，在应用中设置 seata.registry.type=nacos。若是其他错误地址，用正确的地址启动服务端：seata-server.sh -h，容器中设置 SEATA_IP。'}
      see: https://github.com/apache/incubator-seata/issues/2522
    source: {class: 'NettyClientChannelManager', versions: 'all'}
    samples:
      - line: '0101 can not connect to 172.17.0.4:8091 cause:can not register RM,err:can not connect to services-server.'
        fields: {peer: '172.17.0.4:8091'}
  - id: reasons-applications.seata-none
    before: [reasons-applications.class-missing]
    says: {en: 'no Seata server is registered in the cluster', zh: '集群中没有注册 Seata 服务端'}
    reason: '^.*no available service endpoint found in cluster ''(?<name>[^'']{0,100})'''
    trouble:
      severity: warning
      title: {en: 'no Seata server is registered in the cluster {name}', zh: '集群 {name} 中没有注册 Seata 服务端'}
      cause: {en: 'The application looks for it in Nacos by application, group, namespace and this cluster, which service.vgroupMapping names.', zh: '应用按 application、group、namespace 和该集群在 Nacos 中查找，集群由 service.vgroupMapping 指定。'}
      remedy: {en: 'Search seata-server in the console. Make seata.registry.nacos (application, group, namespace, cluster) the same on both sides.', zh: '在控制台查找 seata-server，并使双方的 seata.registry.nacos（application、group、namespace、cluster）一致。'}
    source: {class: 'NettyClientChannelManager', versions: 'all'}
    samples:
      - line: 'no available service endpoint found in cluster ''default'', please make sure registry config correct and keep your seata-server is running'
        fields: {name: 'default'}
  - id: reasons-java-rpc.seata-registry-kind
    before: [reasons-java-rpc.seata-sql]
    says: {en: 'Seata lacks the library for its registry or configuration', zh: 'Seata 缺少注册中心或配置中心的依赖'}
    reason: '^.*(?:not found service provider for : ?(?:io|org\.apache)\.seata\.(?=discovery\.registry\.|config\.(?!Ext))|not support (?:registry|config) type: ?)(?<name>[\w.$-]{1,120})'
    trouble:
      severity: critical
      title: {en: 'Seata lacks the library for its registry or configuration: {name}', zh: 'Seata 缺少注册中心或配置中心的依赖：{name}'}
      cause: {en: 'seata.registry.type or seata.config.type names a type whose client is not on the classpath, or is mistyped.', zh: 'seata.registry.type 或 seata.config.type 指定的类型缺少客户端依赖，或写错。'}
      remedy: {en: 'For "nacos" add com.alibaba.nacos:nacos-client. Otherwise write "file".', zh: '使用 nacos 时添加 com.alibaba.nacos:nacos-client；否则改为 file。'}
    source: {class: 'Seata', versions: 'all'}
    samples:
      - line: 'io.seata.common.loader.EnhancedServiceNotFoundException: not found service provider for : io.seata.discovery.registry.RegistryProvider'
        fields: {name: 'discovery.registry.RegistryProvider'}
      - line: 'org.apache.seata.common.loader.EnhancedServiceNotFoundException: not found service provider for : org.apache.seata.config.ConfigurationProvider'
        fields: {name: 'config.ConfigurationProvider'}
      - line: 'io.seata.common.exception.NotSupportYetException: not support registry type: nacoss'
        fields: {name: 'nacoss'}
      - line: 'io.seata.common.exception.NotSupportYetException: not support config type: nacoss'
        fields: {name: 'nacoss'}
    refuses:
      - 'not found service provider for : io.seata.server.store.TransactionStoreManager caused by io.seata.common.exception.StoreException'
      - 'failed to load extConfiguration:not found service provider for : io.seata.config.ExtConfigurationProvider[null] and classloader : sun.misc.Launcher$AppClassLoader@4e0e2f2a'
  - id: reasons-java-rpc.seata-default-used
    says: {en: 'Seata uses the default of a setting', zh: 'Seata 使用了某项配置的默认值'}
    reason: '^.*Could not found property (?<name>[\w.-]{1,150}), try to use default value instead'
    trouble:
      severity: notice
      title: {en: 'Seata finds no value for {name} and uses its default', zh: 'Seata 未找到 {name} 的值，改用默认值'}
      cause: {en: 'The setting is not in the configuration that Seata reads.', zh: 'Seata 读取的配置中没有该项。'}
      remedy: {en: 'If the default suits you, ignore it. Otherwise set {name} where seata.config.type points: in file.conf or in Nacos.', zh: '若默认值合适，可以忽略。否则在 seata.config.type 指向的位置（file.conf 或 Nacos）设置 {name}。'}
    source: {class: 'Seata', versions: 'all'}
    samples:
      - line: 'Could not found property service.disableGlobalTransaction, try to use default value instead.'
        fields: {name: 'service.disableGlobalTransaction'}
  - id: reasons-java-rpc.seata-endpoint
    before: [reasons-java-rpc.seata-rpc]
    says: {en: 'the address of the Seata server is mistyped', zh: 'Seata 服务端地址格式错误'}
    reason: '^.*endpoint format should like ip:port, the invalid endpoint: ?(?<name>\S{0,128})'
    trouble:
      severity: critical
      title: {en: 'the address of the Seata server is mistyped: {name}', zh: 'Seata 服务端地址格式错误：{name}'}
      cause: {en: 'With the registry type "file" the client reads it from service.default.grouplist.', zh: '注册类型为 file 时，客户端从 service.default.grouplist 读取该地址。'}
      remedy: {en: 'Write seata.service.grouplist.default=server.example:8091', zh: '写成 seata.service.grouplist.default=server.example:8091'}
    source: {class: 'Seata', versions: 'all'}
    samples:
      - line: 'java.lang.IllegalArgumentException: endpoint format should like ip:port, the invalid endpoint: http://10.0.0.6'
        fields: {name: 'http://10.0.0.6'}
  - id: reasons-java-rpc.seata-ext-configuration
    says: {en: 'Seata looks for an optional part that it does not need', zh: 'Seata 在查找可选组件，可以忽略'}
    reason: '^.*not found service provider for : ?(?:io|org\.apache)\.seata\.config\.ExtConfigurationProvider'
    trouble:
      severity: notice
      title: {en: 'Seata looks for an optional part that it does not need', zh: 'Seata 在查找可选组件，可以忽略'}
      cause: {en: 'It comes once at the start when the settings are not read through Spring.', zh: '不通过 Spring 读取配置时，启动过程中会出现一次。'}
      remedy: {en: 'It is harmless.', zh: '可以忽略。'}
      see: https://github.com/apache/incubator-seata/issues/2284
    source: {class: 'Seata', versions: 'all'}
    samples:
      - line: 'failed to load extConfiguration:not found service provider for : io.seata.config.ExtConfigurationProvider[null] and classloader : sun.misc.Launcher$AppClassLoader@4e0e2f2a'
      - line: 'not found service provider for : org.apache.seata.config.ExtConfigurationProvider'
  - id: reasons-project-beside.seata-raft-registry
    before: [reasons-project-beside.seata-transaction-timeout]
    says: {en: 'a Seata server that stores with raft cannot register at Nacos', zh: 'Seata 使用 Raft 存储时不能注册到 Nacos'}
    reason: '^.*Raft store mode not support other Registration Center'
    trouble:
      severity: critical
      topics: [nacos]
      title: {en: 'a Seata server that stores with raft cannot register at Nacos', zh: 'Seata 使用 Raft 存储时不能注册到 Nacos'}
      cause: {en: 'In this mode the clients ask the Seata nodes themselves.', zh: '该模式下客户端直接向 Seata 节点查询。'}
      remedy: {en: 'Set seata.registry.type=file at the server, and at the applications seata.registry.type=raft with seata.registry.raft.server-addr. Or store in a database (store.mode=db) to keep Nacos.', zh: '服务端设置 seata.registry.type=file，应用设置 seata.registry.type=raft 和 seata.registry.raft.server-addr。若要继续使用 Nacos，改为 store.mode=db。'}
    source: {class: 'Seata server', versions: '>=2.0'}
    samples:
      - line: 'java.lang.IllegalArgumentException: Raft store mode not support other Registration Center'
  - id: reasons-project-beside.seata-connect
    says: {en: 'the application does not reach the Seata server', zh: '应用无法连接 Seata 服务端'}
    reason: '^.*can not connect to \[(?<peer>\d[\d.:, ]{6,300})\]'
    trouble:
      severity: warning
      topics: [peer]
      group: seata-address
      until: [client-reached.seata]
      title: {en: 'the application cannot reach the Seata server at {peer}', zh: '应用无法连接 Seata 服务端 {peer}'}
      cause: {en: 'The Seata server may be stopped, or a firewall blocks its port. In a container it registers its inner address at Nacos, which others cannot reach.', zh: '可能是 Seata 服务端已停止或端口被防火墙拦截。在容器中它会把内部地址注册到 Nacos，其他主机无法访问。'}
      remedy: {en: 'Check whether this is the address of the Seata host. If so, start Seata or open the port. If not, give the right address to seata-server.sh -h (in a container: SEATA_IP), and check seata.service.grouplist in the application.', zh: '确认该地址是否为 Seata 所在主机的地址。若是，启动 Seata 或放行端口；若不是，用 seata-server.sh -h 指定正确地址（容器中设置 SEATA_IP），并检查应用的 seata.service.grouplist。'}
    source: {class: 'Seata', versions: 'all'}
    samples:
      - line: '0101 can not connect to [172.17.0.4:8091]'
        fields: {peer: '172.17.0.4:8091'}
      - line: 'i.s.c.r.netty.NettyClientChannelManager  : 0101 can not connect to [10.0.0.3:8091, 10.0.0.4:8091]'
        fields: {peer: '10.0.0.3:8091, 10.0.0.4:8091'}
  - id: reasons-project-beside.seata-group-unmapped
    before: [reasons-project-beside.seata-no-service]
    says: {en: 'Seata does not know which cluster serves the transaction group of the application', zh: 'Seata 不知道应用的事务组对应哪个集群'}
    reason: '^.*(?:no available service ''null'' found|Failed to get available servers: service\.vgroupMapping\.[\w.-]{1,150} configuration item is required|can not get cluster name\W{0,8}$|vgroupMapping\W{3}.{0,40}configuration item is required)'
    trouble:
      severity: warning
      title: {en: 'Seata does not know which cluster serves the transaction group of the application', zh: 'Seata 不知道应用的事务组对应哪个集群'}
      cause: {en: 'It found no setting service.vgroupMapping for this group. The name of the group differs, or the key is spelled for another version: vgroup_mapping up to 1.0, vgroupMapping since 1.1.', zh: '没有找到该事务组的 service.vgroupMapping 配置：事务组名不一致，或键名与版本不符（1.0 及以前为 vgroup_mapping，1.1 起为 vgroupMapping）。'}
      remedy: {en: 'Set service.vgroupMapping.GROUP=default, where GROUP is the tx-service-group of the application. With seata.config.type=nacos it belongs in Nacos, in the namespace and group of seata.config.nacos. Otherwise put it into file.conf, or write seata.service.vgroup-mapping.GROUP=default in the application.', zh: '设置 service.vgroupMapping.事务组=default，事务组即应用的 tx-service-group。seata.config.type=nacos 时，它应放在 Nacos 中 seata.config.nacos 所指的命名空间和分组下；否则写入 file.conf，或在应用中设置 seata.service.vgroup-mapping.事务组=default。'}
    source: {class: 'Seata', versions: 'all'}
    samples:
      - line: 'can not get cluster name'
      - line: 'vgroupMapping ... configuration item is required'
      - line: 'i.s.c.r.netty.NettyClientChannelManager  : no available service ''null'' found, please make sure registry config correct'
      - line: 'Failed to get available servers: service.vgroupMapping.shop_tx_group configuration item is required'
  - id: reasons-project-beside.seata-no-service
    before: [reasons-project-beside.seata-future]
    says: {en: 'the application finds no Seata server in Nacos', zh: '应用在 Nacos 中找不到 Seata 服务端'}
    reason: '^.*no available service ''(?<name>[^'']{0,100})'' found, please make sure registry config correct'
    trouble:
      severity: warning
      topics: [nacos]
      title: {en: 'the application finds no Seata server for the cluster "{name}" in Nacos', zh: '应用在 Nacos 中找不到集群“{name}”的 Seata 服务端'}
      cause: {en: 'The server is not registered, or in another namespace, group, cluster or under another name than the application looks for.', zh: 'Seata 服务端没有注册，或注册的命名空间、分组、集群、服务名与应用查找的不同。'}
      remedy: {en: 'Open the service seata-server in the console. In the application set seata.registry.nacos.application, group (SEATA_GROUP), namespace and seata.service.vgroup-mapping.YOUR_GROUP to what is there.', zh: '在控制台打开 seata-server 服务。在应用中让 seata.registry.nacos.application、group（SEATA_GROUP）、namespace 以及 seata.service.vgroup-mapping.事务组 与之一致。'}
    source: {class: 'Seata', versions: 'all'}
    samples:
      - line: 'no available service ''default'' found, please make sure registry config correct'
        fields: {name: 'default'}
  - id: reasons-project-start.bean-seata-scanner
    before: [reasons-project-start.bean-redis]
    says: {en: 'the application did not start because Seata could not be set up', zh: 'Seata 初始化失败，应用没有启动'}
    reason: '^.*Error creating bean with name ''globalTransactionScanner''(?!.{0,3000}(?:nested exception is|with message:) (?!java\.lang\.reflect))'
    trouble:
      severity: critical
      wraps: true
      title: {en: 'the application did not start because Seata could not be set up', zh: 'Seata 初始化失败，应用没有启动'}
      cause: {en: 'No Seata server is found, or the setting service.vgroupMapping is missing in Nacos.', zh: '找不到 Seata 服务端，或 Nacos 中缺少 service.vgroupMapping 配置。'}
      remedy: {en: 'Read the last "Caused by" first. If there is none: look in the console for the service seata-server, and compare seata.tx-service-group with the entry service.vgroupMapping.GROUP. To start without Seata set seata.enabled=false.', zh: '请先看最后一个 Caused by。若没有：在控制台查找 seata-server 服务，并核对 seata.tx-service-group 与 service.vgroupMapping.事务组。若暂不使用 Seata，设置 seata.enabled=false。'}
    source: {class: 'Seata', versions: 'all'}
    samples:
      - line: 'Error creating bean with name ''globalTransactionScanner'' defined in class path resource [io/seata/spring/boot/autoconfigure/SeataAutoConfiguration.class]: Bean instantiation via factory method failed'
      - line: 'Error creating bean with name ''globalTransactionScanner''; nested exception is java.lang.reflect.UndeclaredThrowableException'
    refuses:
      - 'Error creating bean with name ''globalTransactionScanner''; nested exception is java.net.ConnectException: x'
      - 'Error creating bean with name ''globalTransactionScanner'': threw exception with message: x'
  - id: reasons-spring.seata-group
    before: [reasons-spring.seata-server]
    says: {en: 'Seata does not find its transaction group', zh: 'Seata 找不到事务分组配置'}
    reason: '^.*(?:can not get cluster name in registry config ''|ConfigNotFoundException: )(?<name>[\w.-]{1,200}+)(?:''| configuration item is required)'
    trouble:
      severity: critical
      until: [client-reached.seata]
      follows: [client-spring.configuration-unread]
      title: {en: 'Seata does not find the setting {name}', zh: 'Seata 找不到配置 {name}'}
      cause: {en: 'The application looks for the cluster of its transaction group, but the source that seata.config names has no such configuration.', zh: '应用需要查找其事务分组对应的集群，但 seata.config 所指的位置没有该配置。'}
      remedy: {en: 'Create in Nacos a configuration with the dataId {name} and the content default, in the namespace and group (SEATA_GROUP) that seata.config.nacos names. Or put it into seataServer.properties, if seata.config.nacos.data-id names that.', zh: '在 Nacos 中创建 dataId 为 {name}、内容为 default 的配置，命名空间和分组（SEATA_GROUP）与 seata.config.nacos 一致；若配置了 seata.config.nacos.data-id，则写入 seataServer.properties。'}
      see: https://github.com/apache/incubator-seata/issues/3314
    source: {class: 'Seata', versions: 'all'}
    samples:
      - line: 'can not get cluster name in registry config ''service.vgroupMapping.orders-tx'', please make sure registry config correct'
        fields: {name: 'service.vgroupMapping.orders-tx'}
      - line: 'org.apache.seata.config.exception.ConfigNotFoundException: service.vgroupMapping.orders-tx configuration item is required'
        fields: {name: 'service.vgroupMapping.orders-tx'}
      - line: 'can not get cluster name in registry config ''service.vgroupMapping.shop_group'''
        fields: {name: 'service.vgroupMapping.shop_group'}
  - id: reasons-spring.seata-server
    before: [reasons-spring.value-wrong]
    says: {en: 'the application finds no Seata server', zh: '应用找不到 Seata 服务端'}
    reason: '^.*(?:can not connect to services-server|FrameworkException: No available service|no available service found in cluster|no available service ''default''\W{0,8}$|can not register RM\W{0,8}$)'
    trouble:
      severity: warning
      follows: [reasons-applications.seata-address, reasons-project-beside.seata-connect]
      until: [client-reached.seata]
      title: {en: 'the application cannot connect to a Seata server', zh: '应用连不上 Seata 服务端'}
      cause: {en: 'No server is registered in Nacos in the cluster, group and namespace where the application looks, or its port 8091 does not answer.', zh: '在应用查找的集群、分组和命名空间中没有注册 Seata 服务端，或其 8091 端口没有响应。'}
      remedy: {en: 'Look for seata-server in the console. If it is there, test its address from {this-host} (nc -vz IP 8091); in Docker set SEATA_IP. If it is missing or the address answers, make seata.registry.nacos (application, group, namespace, cluster) the same on both sides.', zh: '在控制台查找 seata-server。若存在，在{this-host}测试其地址（nc -vz IP 8091），Docker 中需设置 SEATA_IP。若不存在或地址能通，让两端的 seata.registry.nacos（application、group、namespace、cluster）保持一致。'}
    source: {class: 'Seata', versions: 'all'}
    samples:
      - line: 'no available service ''default'''
      - line: 'can not register RM'
      - line: 'can not register RM,err:can not connect to services-server.'
      - line: 'io.seata.common.exception.FrameworkException: No available service'
      - line: 'no available service found in cluster ''default'', please make sure registry config correct and keep your seata server running'
