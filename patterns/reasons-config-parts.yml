# reasons-config-parts.yml: which part of a Nacos server did not start, where only the first line of a long exception was pasted
patterns:
  - id: reasons-config-parts.migration
    says: {en: 'Nacos stopped while it brought stored configurations into the form of the new version', zh: 'Nacos 在把已有配置迁移到新版本格式时中止'}
    reason: '^.*bean with name ''config(?:GrayModel)?MigrateService''[^'']{0,500}Invocation of init method failed$'
    trouble:
      severity: critical
      wraps: true
      title: {en: 'Nacos stopped while it converted stored configurations to the format of the new version', zh: 'Nacos 在把已有配置迁移到新版本格式时中止'}
      cause: {en: 'The database does not answer, lacks a table or column of this version (config_info_gray), or has a plugin of another version. An embedded database in a cluster may not have elected its leader yet.', zh: '数据库没有响应、缺少当前版本的表或列（config_info_gray），或数据源插件版本不符。集群中的内嵌数据库也可能尚未选出 leader。'}
      remedy: {en: 'With an external database, check that it answers, that its tables match the schema of this version (MySQL: conf/mysql-schema.sql), and that any datasource plugin was made for this version. In a cluster with the embedded database, start all nodes together and check port 7848 between them. In 3.x nacos.config.namespace.compatible.mode=false skips the conversion of the public namespace; use it only if there are no configurations from 2.x.', zh: '使用外部数据库时，确认其可访问、表结构与当前版本的脚本一致（MySQL：conf/mysql-schema.sql），且数据源插件与当前版本匹配。使用内嵌数据库的集群请同时启动所有节点，并检查节点间的 7848 端口。3.x 可设置 nacos.config.namespace.compatible.mode=false 跳过 public 命名空间的迁移，仅适用于没有 2.x 遗留配置的情况。'}
    source: {class: 'Nacos', versions: '>=2.5.0'}
    samples:
      - line: 'org.springframework.beans.factory.UnsatisfiedDependencyException: Error creating bean with name ''configChangeClusterSyncRequestHandler'' defined in URL [jar:nested:/opt/nacos/target/nacos-server.jar/!x.class]: Unsatisfied dependency expressed through constructor parameter 0: Error creating bean with name ''configMigrateService'': Invocation of init method failed'
      - line: 'org.springframework.beans.factory.BeanCreationException: Error creating bean with name ''configGrayModelMigrateService'': Invocation of init method failed'
  - id: reasons-config-parts.embedded-database
    says: {en: 'Nacos could not open its embedded database', zh: 'Nacos 无法打开内嵌数据库'}
    reason: '^.*bean with name ''(?:embedded|standaloneDatabase|distributedDatabase)\w{1,60}''[^'']{0,500}(?:Invocation of init method failed|Constructor threw exception)$'
    trouble:
      severity: critical
      wraps: true
      title: {en: 'Nacos could not open its embedded database', zh: 'Nacos 无法打开内嵌数据库'}
      cause: {en: 'An old server still runs, data/ is not writable, or its files are damaged. In a cluster the nodes may not have found a leader. The real cause is in the last "Caused by" below.', zh: '旧进程仍在运行、data/ 不可写，或数据文件损坏；集群中也可能是没有选出 leader。真正原因见下方最后一个 Caused by。'}
      remedy: {en: 'See "jps -l" and "ls -ld data". If you meant to use MySQL, set spring.sql.init.platform=mysql and db.url.0 in conf/application.properties.', zh: '用 jps -l 和 ls -ld data 检查。若本应使用 MySQL，说明没有配置生效：请在 conf/application.properties 中设置 spring.sql.init.platform=mysql 和 db.url.0。'}
    source: {class: 'Nacos', versions: '>=1.3.0'}
    samples:
      - line: 'org.springframework.beans.factory.BeanCreationException: Error creating bean with name ''embeddedDumpService'' defined in URL [jar:nested:/opt/nacos/target/nacos-server.jar/!x.class]: Invocation of init method failed'
      - line: 'Error creating bean with name ''standaloneDatabaseOperateImpl'': Invocation of init method failed'
      - line: 'Error creating bean with name ''distributedDatabaseOperateImpl'' defined in URL [jar:x]: Failed to instantiate [com.alibaba.nacos.persistence.repository.embedded.operate.DistributedDatabaseOperateImpl]: Constructor threw exception'
  - id: reasons-config-parts.external-database
    says: {en: 'Nacos could not open its database', zh: 'Nacos 无法打开数据库'}
    reason: '^.*(?:bean with name ''(?:external\w{1,60}|dynamicDataSource)''[^'']{0,500}(?:Invocation of init method failed|Constructor threw exception)$|load jdbc\.properties error\W{0,8}$|master datasource not set\W{0,8}$)'
    trouble:
      severity: critical
      wraps: true
      title: {en: 'the external database of Nacos could not be set up', zh: 'Nacos 的外部数据库初始化失败'}
      cause: {en: 'Address, user, password or driver are wrong, the database does not answer, or it or its tables were never created. The last "Caused by" in the full log says which.', zh: '地址、用户、密码或驱动有误，数据库没有响应，或尚未建库建表。完整日志中最后一个 Caused by 会说明是哪一种。'}
      remedy: {en: 'See logs/config-fatal.log. Try from this host: mysql -h HOST -P 3306 -u USER -p nacos -e ''SHOW TABLES''. For other databases set db.pool.config.driverClassName too. If you meant the embedded one, set spring.sql.init.platform=derby.', zh: '查看 logs/config-fatal.log，并在本机测试 mysql -h 主机 -P 3306 -u 用户 -p nacos -e ''SHOW TABLES''。其他数据库还需设置 db.pool.config.driverClassName。若本想使用内置数据库，请设置 spring.sql.init.platform=derby。'}
    source: {class: 'Nacos', versions: 'all'}
    samples:
      - line: 'load jdbc.properties error'
      - line: 'master datasource not set'
      - line: 'Caused by: java.lang.RuntimeException: [db-load-error]load jdbc.properties error'
      - line: 'org.springframework.beans.factory.BeanCreationException: Error creating bean with name ''externalOtherPersistServiceImpl'' defined in URL [jar:x]: Invocation of init method failed'
      - line: 'org.springframework.beans.factory.BeanCreationException: Error creating bean with name ''dynamicDataSource'': Failed to instantiate [com.alibaba.nacos.persistence.datasource.DynamicDataSource]: Constructor threw exception'
  - id: reasons-config-parts.raft
    says: {en: 'Nacos could not start raft, by which its nodes agree', zh: 'Nacos 无法启动节点之间的 raft 协议'}
    reason: '^.*bean with name ''(?:persistent(?:Client|Consistency)\w{1,60}|\w{4,20}MetadataProcessor|namingMetadataOperateService|lockOperationServiceImpl)''[^'']{0,500}(?:Invocation of init method failed|Constructor threw exception)(?:; nested exception is java\.lang\.ExceptionInInitializerError)?$'
    trouble:
      severity: critical
      wraps: true
      title: {en: 'Nacos could not start raft, the protocol that keeps its nodes consistent', zh: 'Nacos 无法启动节点之间的 raft 协议'}
      cause: {en: 'The files in data/protocol/raft are damaged or in use by an old process, port 7848 is taken, or RocksDB does not run on this system. The last "Caused by" below says which.', zh: 'data/protocol/raft 中的文件损坏或被旧进程占用、7848 端口被占用，或 RocksDB 无法在该系统运行，下方最后一个 Caused by 会说明。'}
      remedy: {en: 'Check that no other Nacos uses this data directory or port 7848. If Nacos has never started here: on Windows install the Visual C++ runtime and a 64-bit Java; on Alpine use the official image. If it ran before, read logs/alipay-jraft.log.', zh: '确认没有其他 Nacos 使用该数据目录或 7848 端口。若从未在此启动成功：Windows 上安装 Visual C++ 运行库和 64 位 Java；Alpine 上改用官方镜像。若以前运行正常，请查看 logs/alipay-jraft.log。'}
      last-resort: {risk: raft-node, en: 'Only if the log says that files are damaged', zh: '仅当日志提示文件损坏时'}
    source: {class: 'Nacos', versions: '>=1.4.0'}
    samples:
      - line: 'org.springframework.beans.factory.BeanCreationException: Error creating bean with name ''persistentClientOperationServiceImpl'' defined in URL [jar:file:/D:/nacos/target/nacos-server.jar!/x.class]: Bean instantiation via constructor failed; nested exception is org.springframework.beans.BeanInstantiationException: Failed to instantiate [com.alibaba.nacos.naming.core.v2.service.impl.PersistentClientOperationServiceImpl]: Constructor threw exception; nested exception is java.lang.ExceptionInInitializerError'
      - line: 'Error creating bean with name ''persistentConsistencyServiceDelegateImpl'' defined in URL [jar:x]: Constructor threw exception'
      - line: 'Error creating bean with name ''instanceMetadataProcessor'' defined in URL [jar:x]: Constructor threw exception'
      - line: 'Error creating bean with name ''namingMetadataOperateService'' defined in URL [jar:x]: Constructor threw exception'
      - line: 'Error creating bean with name ''lockOperationServiceImpl'' defined in URL [jar:x]: Invocation of init method failed'
  - id: reasons-config-parts.members
    says: {en: 'Nacos could not find out its own address or the nodes of its cluster', zh: 'Nacos 无法确定自身地址或集群节点'}
    reason: '^.*bean with name ''serverMemberManager''[^'']{0,500}(?:Invocation of init method failed|Constructor threw exception)$'
    trouble:
      severity: critical
      wraps: true
      title: {en: 'Nacos could not find out its own address or the nodes of its cluster', zh: 'Nacos 无法确定自身地址或集群节点'}
      cause: {en: 'conf/cluster.conf is missing or has a mistake, or the name of this host cannot be resolved.', zh: '缺少 conf/cluster.conf 或内容有误，或本机主机名无法解析。'}
      remedy: {en: 'Single server: bin/startup.sh -m standalone. In a cluster write IP:8848 of each node into conf/cluster.conf, one per line, and the name of the host into /etc/hosts.', zh: '单机请执行 bin/startup.sh -m standalone。集群请在 conf/cluster.conf 中逐行写入各节点的 IP:8848，并把主机名写入 /etc/hosts。'}
      in-cluster: {en: 'In a cluster write IP:8848 of each node into conf/cluster.conf, one per line, and the name of the host into /etc/hosts.', zh: '集群请在 conf/cluster.conf 中逐行写入各节点的 IP:8848，并把主机名写入 /etc/hosts。'}
    source: {class: 'Nacos', versions: '>=1.3.0'}
    samples:
      - line: 'org.springframework.beans.factory.BeanCreationException: Error creating bean with name ''serverMemberManager'' defined in URL [jar:x]: Failed to instantiate [com.alibaba.nacos.core.cluster.ServerMemberManager]: Constructor threw exception'
      - line: 'Error creating bean with name ''serverMemberManager'': Invocation of init method failed'
  - id: reasons-config-parts.grpc
    says: {en: 'Nacos could not open a gRPC port', zh: 'Nacos 无法打开 gRPC 端口'}
    reason: '^.*bean with name ''grpc(?<name>Sdk|Cluster)Server''[^'']{0,500}Invocation of init method failed$'
    trouble:
      severity: critical
      wraps: true
      title: {en: 'Nacos could not open a gRPC port (9848 for clients, 9849 for the other nodes)', zh: 'Nacos 无法打开 gRPC 端口（客户端 9848，节点间 9849）'}
      cause: {en: 'Another process has it, most often an old Nacos or a second one on this host whose main port is next to this one.', zh: '端口被其他进程占用，通常是旧的 Nacos，或本机另一个主端口相邻的 Nacos。'}
      remedy: {en: 'ss -ltnp | grep -E '':9848|:9849'' names it. Two servers on one host must not have neighbouring main ports: use e.g. 8848 and 8858.', zh: '用 ss -ltnp | grep -E '':9848|:9849'' 查看占用者。同一主机的多个 Nacos 主端口不能相邻，可用 8848 和 8858。'}
    source: {class: 'Nacos', versions: '>=2.0.0'}
    samples:
      - line: 'org.springframework.beans.factory.BeanCreationException: Error creating bean with name ''grpcSdkServer'': Invocation of init method failed'
        fields: {name: 'Sdk'}
      - line: 'org.springframework.beans.factory.BeanCreationException: Error creating bean with name ''grpcClusterServer'': Invocation of init method failed'
        fields: {name: 'Cluster'}
  - id: reasons-config-parts.login-tokens
    says: {en: 'Nacos cannot make login tokens: its secret key is missing or wrong', zh: '密钥缺失或格式错误，Nacos 无法生成登录令牌'}
    reason: '^.*(?:bean with name ''(?:jwtTokenManager|tokenManagerDelegate)''[^'']{0,500}Constructor threw exception|Failed to instantiate \[com\.alibaba\.nacos\.plugin\.auth\.[\w.]{1,80}TokenManager\]: (?:Constructor|Factory method ''\w{1,40}'') threw exception)$'
    trouble:
      severity: critical
      wraps: true
      title: {en: 'Nacos cannot make login tokens: its secret key is missing or wrong', zh: '密钥缺失或格式错误，Nacos 无法生成登录令牌'}
      cause: {en: 'Since 2.2.0.1 there is no default key. It has to be Base64 of at least 32 characters.', zh: '从 2.2.0.1 起没有默认密钥，且必须是至少 32 个字符的 Base64。'}
      remedy: {en: 'openssl rand -base64 48 | tr -d ''\n'' makes one. Write it into nacos.core.auth.plugin.nacos.token.secret.key (in containers NACOS_AUTH_TOKEN), the same on all nodes.', zh: '用 openssl rand -base64 48 | tr -d ''\n'' 生成，写入所有节点的 nacos.core.auth.plugin.nacos.token.secret.key（容器中为 NACOS_AUTH_TOKEN）。'}
    source: {class: 'Nacos', versions: '>=2.1.0'}
    samples:
      - line: 'Failed to instantiate [com.alibaba.nacos.plugin.auth.impl.token.TokenManager]: Factory method ''tokenManager'' threw exception'
      - line: 'Error creating bean with name ''jwtTokenManager'' defined in URL [jar:x]: Constructor threw exception'
      - line: 'Error creating bean with name ''tokenManagerDelegate'' defined in class path resource: Constructor threw exception'
      - line: 'Failed to instantiate [com.alibaba.nacos.plugin.auth.impl.token.impl.JwtTokenManager]: Constructor threw exception'
