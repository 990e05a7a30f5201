# reasons-threads-beans: troubles of the public threads of Nacos: a server that did not start, told by the part that failed
patterns:
  - id: reasons-usual-beans.database
    says: {en: 'Nacos did not start: the part that reads the database failed', zh: 'Nacos 启动失败：读取数据库的模块出错'}
    reason: '^.*Error creating bean with name ''(?:externalDumpService|memoryMonitor|asyncNotifyService|dumpService|configOpsController|external\w{3,60}PersistService\w{0,4})''(?: defined in [\w ]{3,60}\[[^\]]{1,400}+\])?: [^;:]{5,200}+(?:; nested exception is [\w.$]{3,160}+)?+$'
    trouble:
      severity: critical
      wraps: true
      title: {en: 'Nacos did not start: the part that reads the database failed', zh: 'Nacos 启动失败：读取数据库的模块出错'}
      cause: {en: 'The database does not answer at db.url.0, refuses the user, or lacks the tables.', zh: 'db.url.0 的数据库无响应、拒绝登录或缺少表。'}
      remedy: {en: 'Try from this host: mysql -h HOST -P 3306 -u USER -p DATABASE -e "select count(*) from config_info". The last "Caused by" in logs/nacos.log (3.x: logs/startup.log) has the exact reason.', zh: '在本机执行 mysql -h HOST -P 3306 -u USER -p 库名 -e "select count(*) from config_info" 测试。 具体原因见 logs/nacos.log（3.x 为 logs/startup.log）中最后一个 “Caused by”。'}
      see: https://github.com/alibaba/nacos/issues/7868
    source: {class: 'DumpService', versions: 'all'}
    samples:
      - line: 'Error creating bean with name ''memoryMonitor'' defined in URL [jar:file:/opt/nacos/target/nacos-server.jar!/BOOT-INF/lib/nacos-config-2.0.4.jar!/A.class]: Unsatisfied dependency expressed through constructor parameter 0'
      - line: 'Error creating bean with name ''externalDumpService'': Invocation of init method failed'
      - line: 'Error creating bean with name ''asyncNotifyService'': Unsatisfied dependency expressed through field ''dumpService'''
      - line: 'Error creating bean with name ''dumpService'': Invocation of init method failed'
      - line: 'Error creating bean with name ''configOpsController'' defined in URL [jar:file:/opt/nacos/target/nacos-server.jar!/BOOT-INF/lib/nacos-config-2.0.4.jar!/A.class]: Unsatisfied dependency expressed through constructor parameter 1; nested exception is java.lang.IllegalStateException'
      - line: 'Error creating bean with name ''externalUserPersistServiceImpl'': Invocation of init method failed'
  - id: reasons-usual-beans.embedded
    says: {en: 'Nacos did not start: its embedded database failed', zh: 'Nacos 启动失败：内嵌数据库出错'}
    reason: '^.*Error creating bean with name ''(?:embeddedDumpService|standaloneDatabaseOperateImpl|distributedDatabaseOperateImpl|embedded\w{3,60}PersistService\w{0,4})''(?: defined in [\w ]{3,60}\[[^\]]{1,400}+\])?: [^;:]{5,200}+(?:; nested exception is [\w.$]{3,160}+)?+$'
    trouble:
      severity: critical
      wraps: true
      title: {en: 'Nacos did not start: its embedded database failed', zh: 'Nacos 启动失败：内嵌数据库出错'}
      cause: {en: 'Another Nacos still runs in this directory, the disk is full, or data/ belongs to another user. In a cluster the nodes may not reach each other at port 7848.', zh: '该目录下已有 Nacos 在运行、磁盘已满或 data/ 属于其他用户。集群模式下也可能是节点间 7848 端口不通。'}
      remedy: {en: 'Run ps -ef | grep nacos-server and df -h. If you have a MySQL, set spring.sql.init.platform=mysql: then this part is not used. The last "Caused by" in logs/nacos.log (3.x: logs/startup.log) has the exact reason.', zh: '执行 ps -ef | grep nacos-server 和 df -h。若有 MySQL，设置 spring.sql.init.platform=mysql，就不会使用该模块。 具体原因见 logs/nacos.log（3.x 为 logs/startup.log）中最后一个 “Caused by”。'}
      see: https://github.com/alibaba/nacos/issues/10603
    source: {class: 'EmbeddedDumpService', versions: 'all'}
    samples:
      - line: 'Error creating bean with name ''embeddedDumpService'': Invocation of init method failed'
      - line: 'Error creating bean with name ''standaloneDatabaseOperateImpl'': Invocation of init method failed; nested exception is java.lang.RuntimeException'
      - line: 'Error creating bean with name ''distributedDatabaseOperateImpl'' defined in URL [jar:file:/opt/nacos/target/nacos-server.jar!/BOOT-INF/lib/nacos-config-2.0.4.jar!/A.class]: Invocation of init method failed'
      - line: 'Error creating bean with name ''embeddedUserPersistServiceImpl'': Invocation of init method failed'
  - id: reasons-usual-beans.raft
    says: {en: 'Nacos did not start: raft, which keeps persistent data, failed', zh: 'Nacos 启动失败：保存持久化数据的 raft 模块出错'}
    reason: '^.*(?:Failed to instantiate \[com\.alibaba\.nacos\.naming\.(?:core\.v2|consistency\.persistent)\.[\w.]{3,120}\]: Constructor threw exception|name ''(?:strongAgreementProtocol|persistentConsistencyServiceDelegateImpl|persistentClientOperationServiceImpl)''(?: defined in [\w ]{3,60}\[[^\]]{1,400}+\])?: [^;:]{5,200}+)(?:; nested exception is [\w.$]{3,160}+)?+$'
    trouble:
      severity: critical
      wraps: true
      title: {en: 'Nacos did not start: raft, which keeps persistent data, failed', zh: 'Nacos 启动失败：保存持久化数据的 raft 模块出错'}
      cause: {en: 'Port 7848 (main port minus 1000) is in use, a library for RocksDB cannot be loaded (32-bit Java, Alpine, Windows without the Visual C++ runtime), or data/protocol/raft is damaged.', zh: '7848 端口（主端口减 1000）被占用、RocksDB 动态库无法加载（32 位 Java、Alpine、Windows 缺少 VC++ 运行库），或 data/protocol/raft 损坏。'}
      remedy: {en: 'Check java -version (64-bit), and the port: ss -lntp | grep 7848. The last "Caused by" in logs/nacos.log (3.x: logs/startup.log) has the exact reason.', zh: '检查 java -version 是否为 64 位，以及端口：ss -lntp | grep 7848。 具体原因见 logs/nacos.log（3.x 为 logs/startup.log）中最后一个 “Caused by”。'}
      see: https://github.com/alibaba/nacos/issues/7611
    source: {class: 'PersistentClientOperationServiceImpl', versions: '>=1.4.0'}
    samples:
      - line: 'Failed to instantiate [com.alibaba.nacos.naming.core.v2.service.impl.PersistentClientOperationServiceImpl]: Constructor threw exception; nested exception is java.lang.ExceptionInInitializerError'
      - line: 'Failed to instantiate [com.alibaba.nacos.naming.consistency.persistent.PersistentConsistencyServiceDelegateImpl]: Constructor threw exception'
      - line: 'Error creating bean with name ''strongAgreementProtocol'' defined in URL [jar:file:/opt/nacos/target/nacos-server.jar!/BOOT-INF/lib/nacos-config-2.0.4.jar!/A.class]: Bean instantiation via factory method failed'
      - line: 'Error creating bean with name ''persistentConsistencyServiceDelegateImpl'': Bean instantiation via constructor failed'
      - line: 'Error creating bean with name ''persistentClientOperationServiceImpl'': Failed to instantiate'
  - id: reasons-usual-beans.login
    says: {en: 'Nacos could not create a part of its login, usually because a setting is missing', zh: 'Nacos 无法创建鉴权组件，通常是缺少配置'}
    reason: '^.*Error creating bean with name ''(?:authFilterRegistration|authFilter(?=.{0,900}nacos)|authConfigs|nacosAuthConfig|tokenManagerDelegate|tokenManager(?=.{0,900}nacos)|jwtTokenManager)''(?: defined in [\w ]{3,60}\[[^\]]{1,400}+\])?: [^;:]{5,200}+(?:; nested exception is [\w.$]{3,160}+)?+$'
    trouble:
      severity: critical
      wraps: true
      title: {en: 'Nacos could not create a part of its login, usually because a setting is missing', zh: 'Nacos 无法创建鉴权组件，通常是缺少配置'}
      cause: {en: 'Since 2.2.1 Nacos requires a token key and a server identity.', zh: '2.2.1 起必须配置令牌密钥和服务端身份标识。'}
      remedy: {en: 'In containers set NACOS_AUTH_TOKEN (Base64 of 32 characters or more), NACOS_AUTH_IDENTITY_KEY and NACOS_AUTH_IDENTITY_VALUE. Make a key with: openssl rand -base64 32. The last "Caused by" in logs/nacos.log (3.x: logs/startup.log) has the exact reason.', zh: '容器中设置 NACOS_AUTH_TOKEN（至少 32 个字符的 Base64）、NACOS_AUTH_IDENTITY_KEY 和 NACOS_AUTH_IDENTITY_VALUE。可用 openssl rand -base64 32 生成密钥。 具体原因见 logs/nacos.log（3.x 为 logs/startup.log）中最后一个 “Caused by”。'}
      see: https://github.com/alibaba/nacos/issues/10705
    source: {class: 'AuthConfigs', versions: 'all'}
    samples:
      - line: 'Error creating bean with name ''authConfigs'': Injection of autowired dependencies failed'
      - line: 'Error creating bean with name ''authFilterRegistration'': Unsatisfied dependency expressed through method ''authFilterRegistration'' parameter 0'
      - line: 'Error creating bean with name ''nacosAuthConfig'': Unsatisfied dependency expressed through constructor parameter 2'
      - line: 'Error creating bean with name ''tokenManagerDelegate'' defined in URL [jar:file:/opt/nacos/target/nacos-server.jar!/BOOT-INF/lib/nacos-config-2.0.4.jar!/A.class]: Unsatisfied dependency expressed through constructor parameter 0'
      - line: 'Error creating bean with name ''jwtTokenManager'': Invocation of init method failed; nested exception is java.lang.IllegalArgumentException'
      - line: 'Error creating bean with name ''authFilter'' defined in class path resource [com/alibaba/nacos/core/auth/AuthConfig.class]: Bean instantiation via factory method failed'
      - line: 'Error creating bean with name ''tokenManager'' defined in URL [jar:file:/opt/nacos/target/nacos-server.jar]: Invocation of init method failed'
    refuses:
      - 'Error creating bean with name ''authFilter'': Injection of autowired dependencies failed'
  - id: reasons-usual-beans.members
    says: {en: 'Nacos did not start: it failed while it set up the list of its nodes', zh: 'Nacos 未能启动：建立节点列表时失败'}
    reason: '^.*(?:Failed to instantiate \[com\.alibaba\.nacos\.core\.cluster\.ServerMemberManager\]: Constructor threw exception|name ''serverMemberManager''(?: defined in [\w ]{3,60}\[[^\]]{1,400}+\])?: [^;:]{5,200}+)(?:; nested exception is [\w.$]{3,160}+)?+$'
    trouble:
      severity: critical
      wraps: true
      title: {en: 'Nacos did not start: it failed while it set up the list of its nodes', zh: 'Nacos 未能启动：建立节点列表时失败'}
      cause: {en: 'conf/cluster.conf is missing or empty, so it looks for an address server. A single server may have been started without -m standalone.', zh: 'conf/cluster.conf 缺失或为空，因此去访问地址服务器。单机部署时多为没有指定单机模式。'}
      remedy: {en: 'Single server: bash startup.sh -m standalone (Windows: startup.cmd -m standalone, containers: MODE=standalone, IDE: -Dnacos.standalone=true). Cluster: write one HOST:8848 per line into conf/cluster.conf. The last "Caused by" in logs/nacos.log (3.x: logs/startup.log) has the exact reason.', zh: '单机：bash startup.sh -m standalone（Windows 为 startup.cmd -m standalone，容器为 MODE=standalone）。集群：在 conf/cluster.conf 中每行写一个 HOST:8848。 具体原因见 logs/nacos.log（3.x 为 logs/startup.log）中最后一个 “Caused by”。'}
      in-cluster: {en: 'Cluster: write one HOST:8848 per line into conf/cluster.conf. The last "Caused by" in logs/nacos.log (3.x: logs/startup.log) has the exact reason.', zh: '集群：在 conf/cluster.conf 中每行写一个 HOST:8848。 具体原因见 logs/nacos.log（3.x 为 logs/startup.log）中最后一个 “Caused by”。'}
      see: https://github.com/alibaba/nacos/issues/12428
    source: {class: 'ServerMemberManager', versions: '>=1.3.0'}
    samples:
      - line: 'Failed to instantiate [com.alibaba.nacos.core.cluster.ServerMemberManager]: Constructor threw exception; nested exception is java.lang.RuntimeException'
      - line: 'Error creating bean with name ''serverMemberManager'' defined in URL [jar:file:/opt/nacos/target/nacos-server.jar!/BOOT-INF/lib/nacos-config-2.0.4.jar!/A.class]: Bean instantiation via constructor failed'
  - id: reasons-usual-beans.class-set-up
    says: {en: 'a class could not be set up', zh: '某个类初始化失败'}
    reason: '^.*java\.lang\.ExceptionInInitializerError(?:: null)?$'
    trouble:
      severity: critical
      wraps: true
      title: {en: 'a class could not be initialised', zh: '某个类初始化失败'}
      cause: {en: 'The line does not say why; the next "Caused by" does. Usually a native library or a setting is missing.', zh: '该行没有说明原因，下一个 “Caused by” 才有。多为缺少本地库或某项配置。'}
      remedy: {en: 'Read the next "Caused by". After the first time the same fault is reported as "Could not initialize class".', zh: '查看下一个 “Caused by”。首次之后，同一问题会显示为 “Could not initialize class”。'}
      see: https://github.com/alibaba/nacos/issues/6025
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'java.lang.ExceptionInInitializerError: null'
      - line: 'Caused by: java.lang.ExceptionInInitializerError'
  - id: reasons-usual-beans.logback-spring
    says: {en: 'Logback does not understand the parts of its file that belong to Spring', zh: 'Logback 无法识别配置文件中的 Spring 标签'}
    reason: '^.*no applicable action for \[(?:springProperty|springProfile)\]'
    trouble:
      severity: warning
      title: {en: 'Logback does not understand the parts of its file that belong to Spring', zh: 'Logback 无法识别配置文件中的 Spring 标签'}
      cause: {en: 'The file is called logback.xml, so Logback reads it before Spring starts.', zh: '文件名为 logback.xml 时，Logback 会在 Spring 启动前读取它。'}
      remedy: {en: 'Rename it to logback-spring.xml, or set logging.config=classpath:logback-spring.xml.', zh: '改名为 logback-spring.xml，或设置 logging.config=classpath:logback-spring.xml。'}
    source: {class: 'Logback', versions: 'all'}
    samples:
      - line: 'ERROR in ch.qos.logback.core.joran.spi.Interpreter@10:30 - no applicable action for [springProperty], current ElementPath is [[configuration][springProperty]]'
      - line: 'no applicable action for [springProfile], current ElementPath is [[configuration][springProfile]]'
