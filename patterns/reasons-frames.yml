# reasons-frames.yml: what the middle of a stack trace tells where the lines around it are missing
patterns:
  - id: reasons-frames.version-file
    says: {en: 'Nacos could not read its version from its own jar', zh: 'Nacos 无法从自身的 jar 中读取版本号'}
    reason: '^.*\bat com\.alibaba\.nacos\.common\.utils\.VersionUtils\.<clinit>\('
    trouble:
      severity: warning
      title: {en: 'Nacos could not read its version from its own jar', zh: 'Nacos 无法从自身的 jar 中读取版本号'}
      cause: {en: 'The file nacos-version.txt is missing from a repackaged build, or Java cannot read the path of the jar. Nacos only prints this trace and goes on.', zh: '重新打包时遗漏了 nacos-version.txt，或 Java 无法读取 jar 所在的路径。Nacos 只打印该堆栈，随后继续运行。'}
      remedy: {en: 'Unpack an official release into a path without spaces or Chinese characters. In your own build, keep nacos-version.txt in nacos-common. If the start fails, also look for a later error.', zh: '将官方发行包解压到不含空格和中文的路径。自行构建时请保留 nacos-common 中的 nacos-version.txt。若启动失败，还需查看后面的错误。'}
    source: {class: 'VersionUtils', versions: 'all'}
    samples:
      - line: 'at com.alibaba.nacos.common.utils.VersionUtils.<clinit>(VersionUtils.java:47)'
  - id: reasons-frames.mysql-packet
    says: {en: 'the MySQL driver could not read the answer of the database', zh: 'MySQL 驱动无法解析数据库的响应'}
    reason: '^.*\bat com\.mysql\.cj\.protocol\.a\.NativePacketPayload\.read'
    trouble:
      severity: warning
      title: {en: 'the MySQL driver could not read the answer of the database', zh: 'MySQL 驱动无法解析数据库的响应'}
      cause: {en: 'The database is only compatible with MySQL (such as OceanBase) or is behind a proxy, and Connector/J 8.0.26 or later does not understand its answer.', zh: '兼容 MySQL 的数据库（如 OceanBase）或数据库代理：8.0.26 及以后的 Connector/J 无法解析其响应。'}
      remedy: {en: 'Check whether the JDBC URL points to a proxy or a MySQL-compatible database such as OceanBase. If so, connect directly, or use the driver version that its maker names (Connector/J 8.0.25 has helped). With plain MySQL, try another version of the driver.', zh: '确认 JDBC 地址是否指向代理或 OceanBase 等兼容 MySQL 的数据库。若是，改为直连，或使用其厂商指定的驱动版本（有用户换用 Connector/J 8.0.25 后解决）。若是原生 MySQL，尝试其他版本的驱动。'}
      see: https://github.com/alibaba/nacos/issues/12729
    source: {class: 'MySQL Connector/J', versions: 'all'}
    samples:
      - line: 'at com.mysql.cj.protocol.a.NativePacketPayload.readInteger(NativePacketPayload.java:386)'
  - id: reasons-frames.mysql-connect
    says: {en: 'the program gets no connection to its MySQL', zh: '程序无法连接到 MySQL'}
    reason: '^.*\bat com\.mysql\.(?:cj\.protocol|jdbc)\.StandardSocketFactory\.connect\('
    trouble:
      severity: critical
      wraps: true
      title: {en: 'the program gets no connection to its MySQL', zh: '程序无法连接到 MySQL'}
      cause: {en: 'The driver failed while it opened the connection. The reason is in the last line that begins with "Caused by".', zh: '这些行是驱动建立连接的位置，连接在此失败。具体原因见最后一个以 Caused by 开头的行。'}
      remedy: {en: 'Try from this host: nc -vz HOST 3306. The address is db.url.0 on a Nacos server (in containers MYSQL_SERVICE_HOST), spring.datasource.url in an application.', zh: '在本机测试 nc -vz 主机 3306。地址在 Nacos 服务端为 db.url.0（容器中为 MYSQL_SERVICE_HOST），应用中为 spring.datasource.url。'}
    source: {class: 'MySQL Connector/J', versions: 'all'}
    samples:
      - line: 'at com.mysql.cj.protocol.StandardSocketFactory.connect(StandardSocketFactory.java:153)'
      - line: 'at com.mysql.jdbc.StandardSocketFactory.connect(StandardSocketFactory.java:211)'
  - id: reasons-frames.database-login
    says: {en: 'the database does not let the program log in', zh: '数据库拒绝程序登录'}
    reason: '^.*\bat (?:com\.mysql\.cj\.protocol\.a\.NativeAuthenticationProvider\.|org\.postgresql\.core\.v3\.ConnectionFactoryImpl\.doAuthentication\()'
    trouble:
      severity: critical
      wraps: true
      title: {en: 'the program failed while it logged in to its database', zh: '程序在登录数据库时失败'}
      cause: {en: 'The driver failed while it logged in. Most often the database refuses the user, the password or the client host.', zh: '这些行是驱动登录数据库的位置。通常是用户名、密码或来源主机被拒绝。'}
      remedy: {en: 'On this host, log in with the database client and the same user and password. The exact reason is in the last "Caused by".', zh: '在本机用数据库客户端以相同账号登录验证。具体原因见最后一个 Caused by。'}
    source: {class: 'MySQL Connector/J, PostgreSQL', versions: 'all'}
    samples:
      - line: 'at com.mysql.cj.protocol.a.NativeAuthenticationProvider.proceedHandshakeWithPluggableAuthentication(NativeAuthenticationProvider.java:523)'
      - line: 'at org.postgresql.core.v3.ConnectionFactoryImpl.doAuthentication(ConnectionFactoryImpl.java:646)'
  - id: reasons-frames.derby
    says: {en: 'the embedded database of Nacos (Derby) fails', zh: 'Nacos 的内嵌数据库（Derby）出错'}
    reason: '^.*\bat (?:org\.apache\.derby\.|com\.alibaba\.nacos\.\S{1,80}\.LocalDataSourceServiceImpl\.)'
    trouble:
      severity: critical
      wraps: true
      title: {en: 'an error came up in the embedded database of Nacos (Derby)', zh: 'Nacos 的内嵌数据库（Derby）中出现错误'}
      cause: {en: 'These lines do not say why. A statement may have failed. If Nacos does not start, usually another one still runs in the same directory, or data/ is not writable.', zh: '这些行没有说明原因，可能只是某条语句失败。若 Nacos 无法启动，通常是同一目录下另一个 Nacos 仍在运行，或 data/ 不可写。'}
      remedy: {en: 'Read the last "Caused by" and derby.log. If Nacos does not start, see "jps -l" and "ls -ld data". Keep data/derby-data: it holds all configurations and users. If you meant to use MySQL, set spring.sql.init.platform=mysql.', zh: '查看最后一个 Caused by 和 derby.log。若 Nacos 无法启动，用 jps -l 和 ls -ld data 检查。请保留 data/derby-data：其中保存着全部配置和用户。若本想使用 MySQL，请设置 spring.sql.init.platform=mysql。'}
      unless: [unattributed]
    source: {class: 'Derby', versions: 'all'}
    samples:
      - line: 'at org.apache.derby.impl.jdbc.SQLExceptionFactory.getSQLException(Unknown Source)'
      - line: 'at com.alibaba.nacos.config.server.service.datasource.LocalDataSourceServiceImpl.init(LocalDataSourceServiceImpl.java:83)'
  - id: reasons-frames.dump
    says: {en: 'a Nacos server fails while it opens or reads its database', zh: 'Nacos 服务端在打开或读取数据库时失败'}
    reason: '^.*\bat com\.alibaba\.nacos\.\S{1,80}\.(?:\w{0,20}DumpService|DynamicDataSource|ExternalDataSourceServiceImpl|BasicDataSourceServiceImpl)\.\w{1,40}\('
    trouble:
      severity: critical
      wraps: true
      title: {en: 'a Nacos server failed while it opened its database or copied configurations from it', zh: 'Nacos 服务端在打开数据库或从中转储配置时失败'}
      cause: {en: 'The database does not answer, refuses the login, or lacks tables or columns of this version. The reason is in the last "Caused by".', zh: '数据库没有响应、拒绝登录，或缺少当前版本的表或列。具体原因见最后一个 Caused by。'}
      remedy: {en: 'Read logs/config-fatal.log on the server. With an external database, log in by hand with db.url.0, db.user.0 and db.password.0 (in containers MYSQL_SERVICE_*). Then compare the tables with the schema of the installed version (MySQL: conf/mysql-schema.sql; Derby: conf/derby-schema.sql; other databases: the file of their plugin).', zh: '在服务端查看 logs/config-fatal.log。使用外部数据库时，用 db.url.0、db.user.0、db.password.0（容器中为 MYSQL_SERVICE_*）手工登录验证，再对照所装版本的建表脚本（MySQL：conf/mysql-schema.sql；Derby：conf/derby-schema.sql；其他数据库：其插件自带的脚本）检查表结构。'}
    source: {class: 'Nacos', versions: 'all'}
    samples:
      - line: 'at com.alibaba.nacos.config.server.service.dump.ExternalDumpService.init(ExternalDumpService.java:52)'
      - line: 'at com.alibaba.nacos.config.server.service.datasource.DynamicDataSource.getDataSource(DynamicDataSource.java:49)'
      - line: 'at com.alibaba.nacos.persistence.datasource.ExternalDataSourceServiceImpl.reload(ExternalDataSourceServiceImpl.java:154)'
      - line: 'at com.alibaba.nacos.config.server.service.BasicDataSourceServiceImpl.init(BasicDataSourceServiceImpl.java:134)'
  - id: reasons-frames.pool
    says: {en: 'the program gets no connection to its database', zh: '程序无法获得数据库连接'}
    reason: '^.*\bat com\.zaxxer\.hikari\.(?:pool\.HikariPool\.(?:createTimeoutException|throwPoolInitializationException|checkFailFast)|pool\.PoolBase\.newConnection)\('
    trouble:
      severity: critical
      wraps: true
      title: {en: 'the program gets no connection to its database', zh: '程序无法获得数据库连接'}
      cause: {en: 'The database does not answer or refuses the login, or all connections are in use.', zh: '数据库没有响应、拒绝登录，或连接已全部占用。'}
      remedy: {en: 'Log in by hand from this host with the settings of the program. The exact reason is in the last "Caused by".', zh: '在本机用程序的配置手工登录数据库。具体原因见最后一个 Caused by。'}
    source: {class: 'Hikari', versions: 'all'}
    samples:
      - line: 'at com.zaxxer.hikari.pool.HikariPool.createTimeoutException(HikariPool.java:696)'
      - line: 'at com.zaxxer.hikari.pool.HikariPool.throwPoolInitializationException(HikariPool.java:596)'
      - line: 'at com.zaxxer.hikari.pool.HikariPool.checkFailFast(HikariPool.java:582)'
      - line: 'at com.zaxxer.hikari.pool.PoolBase.newConnection(PoolBase.java:364)'
  - id: reasons-frames.statement
    says: {en: 'the database refused a statement', zh: '数据库拒绝了一条语句'}
    reason: '^.*\bat (?:com\.mysql\.cj\.jdbc\.exceptions\.SQLError\.createSQLException|org\.springframework\.jdbc\.core\.JdbcTemplate\.translateException)\('
    trouble:
      severity: warning
      wraps: true
      title: {en: 'an SQL statement failed', zh: 'SQL 语句执行失败'}
      cause: {en: 'These lines do not say why. Often a table or column is missing, a value does not fit, or a permission is missing. The driver or the connection can also fail here.', zh: '这些行没有说明原因。常见的是缺少表或列、值不合法或权限不足；驱动或连接出错时也会经过这里。'}
      remedy: {en: 'Read the last "Caused by" of this stack trace. If it names a table or column of Nacos, compare the tables with the schema of the installed version (MySQL: conf/mysql-schema.sql; Derby: conf/derby-schema.sql; other databases: the file of their plugin).', zh: '查看该堆栈最后一个 Caused by。若提到 Nacos 的表或列，对照所装版本的建表脚本（MySQL：conf/mysql-schema.sql；Derby：conf/derby-schema.sql；其他数据库：其插件自带的脚本）检查表结构。'}
    source: {class: 'Spring JDBC', versions: 'all'}
    samples:
      - line: 'at com.mysql.cj.jdbc.exceptions.SQLError.createSQLException(SQLError.java:120)'
      - line: 'at org.springframework.jdbc.core.JdbcTemplate.translateException(JdbcTemplate.java:1443)'
  - id: reasons-frames.rocksdb-open
    says: {en: 'Nacos cannot open RocksDB, in which raft keeps its log', zh: 'Nacos 无法打开保存 raft 日志的 RocksDB'}
    reason: '^.*\bat org\.rocksdb\.RocksDB\.open\('
    trouble:
      severity: critical
      wraps: true
      title: {en: 'Nacos cannot open RocksDB, in which raft keeps its log', zh: 'Nacos 无法打开保存 raft 日志的 RocksDB'}
      cause: {en: 'The files in data/protocol/raft are damaged, not writable, or in use by another Nacos. On Windows a path with Chinese characters fails too.', zh: 'data/protocol/raft 中的文件损坏、不可写，或被另一个 Nacos 占用；Windows 上路径含中文也会失败。'}
      remedy: {en: 'Check that no other Nacos uses this data directory, that it is writable, and that its path is plain ASCII. Then read the message of the RocksDBException.', zh: '确认没有其他 Nacos 使用该数据目录、目录可写且路径不含中文，然后查看 RocksDBException 的消息。'}
      last-resort: {risk: raft-node, en: 'Only if the log says that files are damaged', zh: '仅当日志提示文件损坏时'}
      unless: [unattributed]
    source: {class: 'RocksDB', versions: 'all'}
    samples:
      - line: 'at org.rocksdb.RocksDB.open(Native Method)'

  - id: reasons-frames.rocksdb
    says: {en: 'Nacos cannot open RocksDB, in which raft keeps its log', zh: 'Nacos 无法打开 raft 日志所用的 RocksDB'}
    reason: '^.*\bat org\.rocksdb\.(?:RocksDB\.(?:loadLibrary|<clinit>)|NativeLibraryLoader\.\w{1,40})\('
    trouble:
      severity: critical
      wraps: true
      title: {en: 'Nacos cannot load RocksDB, in which raft keeps its log', zh: 'Nacos 无法加载保存 raft 日志的 RocksDB'}
      cause: {en: 'The system lacks a library (Alpine, Windows without the Visual C++ runtime), Java is 32-bit, or an old version runs on arm64.', zh: '系统缺少依赖库（Alpine、未安装 Visual C++ 运行库的 Windows）、Java 为 32 位，或在 arm64 上运行旧版本。'}
      remedy: {en: 'Use a 64-bit Java. On Windows install the Visual C++ Redistributable (x64). On Linux use the official image or a system with glibc.', zh: '使用 64 位 Java。Windows 请安装 Visual C++ Redistributable（x64）；Linux 请使用官方镜像或带 glibc 的系统。'}
      unless: [unattributed]
    source: {class: 'RocksDB', versions: 'all'}
    samples:
      - line: 'at org.rocksdb.RocksDB.loadLibrary(RocksDB.java:66)'
      - line: 'at org.rocksdb.RocksDB.<clinit>(RocksDB.java:37)'
      - line: 'at org.rocksdb.NativeLibraryLoader.loadLibrary(NativeLibraryLoader.java:56)'
  - id: reasons-frames.raft
    says: {en: 'Nacos cannot start raft, by which its nodes agree', zh: 'Nacos 无法启动节点之间的 raft 协议'}
    reason: '^.*\bat com\.alipay\.sofa\.jraft\.(?:core\.NodeImpl\.init|RaftGroupService\.start|storage\.impl\.RocksDBLogStorage\.\w{1,40})\('
    trouble:
      severity: critical
      wraps: true
      title: {en: 'an error came up while Nacos started raft or used its log', zh: 'Nacos 在启动 raft 或读写 raft 日志时出错'}
      cause: {en: 'Port 7848 is taken, the files in data/protocol/raft are damaged or in use, or the node does not find its own address in the list of the nodes.', zh: '7848 端口被占用、data/protocol/raft 中的文件损坏或被占用，或节点在集群列表中找不到自己的地址。'}
      remedy: {en: 'Read the first ERROR in logs/alipay-jraft.log. End any other Nacos on this host that uses the same port or directory (jps -l). In a cluster, conf/cluster.conf has to list an address that this node has (ip addr).', zh: '先看 logs/alipay-jraft.log 中的第一条 ERROR。结束本机上占用同一端口或目录的其它 Nacos（jps -l）。集群模式下，conf/cluster.conf 须包含本节点实际拥有的地址（ip addr）。'}
    source: {class: 'JRaft', versions: 'all'}
    samples:
      - line: 'at com.alipay.sofa.jraft.core.NodeImpl.init(NodeImpl.java:930)'
      - line: 'at com.alipay.sofa.jraft.RaftGroupService.start(RaftGroupService.java:129)'
      - line: 'at com.alipay.sofa.jraft.storage.impl.RocksDBLogStorage.initAndLoad(RocksDBLogStorage.java:265)'
  - id: reasons-frames.members
    says: {en: 'Nacos does not find out the nodes of its cluster', zh: 'Nacos 无法获取集群节点列表'}
    reason: '^.*\bat com\.alibaba\.nacos\.core\.cluster\.(?:ServerMemberManager\.init\w{0,30}|lookup\.\w{1,40}\.(?:doStart|start|run))\('
    trouble:
      severity: critical
      wraps: true
      title: {en: 'the start of Nacos failed while it set up the list of its nodes', zh: 'Nacos 在初始化节点列表时启动失败'}
      cause: {en: 'These lines do not say why. Usually it was started as a cluster (startup.sh does that without -m standalone), and conf/cluster.conf is missing or has a mistake.', zh: '这些行没有说明原因。通常是以集群模式启动（startup.sh 不带 -m standalone 时即为集群），而 conf/cluster.conf 缺失或有误。'}
      remedy: {en: 'Read the last "Caused by" first. For a single server use bin/startup.sh -m standalone (Windows: startup.cmd -m standalone, containers MODE=standalone). In a cluster write one IP:8848 per line into conf/cluster.conf.', zh: '先查看最后一个 Caused by。单机请执行 bin/startup.sh -m standalone（Windows 为 startup.cmd -m standalone，容器为 MODE=standalone）。集群请在 conf/cluster.conf 中逐行写入 IP:8848。'}
      in-cluster: {en: 'Read the last "Caused by" first. In a cluster write one IP:8848 per line into conf/cluster.conf.', zh: '先查看最后一个 Caused by。集群请在 conf/cluster.conf 中逐行写入 IP:8848。'}
    source: {class: 'Nacos', versions: 'all'}
    samples:
      - line: 'at com.alibaba.nacos.core.cluster.ServerMemberManager.initAndStartLookup(ServerMemberManager.java:201)'
      - line: 'at com.alibaba.nacos.core.cluster.lookup.AddressServerMemberLookup.doStart(AddressServerMemberLookup.java:108)'
      - line: 'at com.alibaba.nacos.core.cluster.lookup.AddressServerMemberLookup.run(AddressServerMemberLookup.java:140)'
      - line: 'at com.alibaba.nacos.core.cluster.AbstractMemberLookup.start(AbstractMemberLookup.java:55) at com.alibaba.nacos.core.cluster.lookup.FileConfigMemberLookup.start(FileConfigMemberLookup.java:55)'
  - id: reasons-frames.port
    says: {en: 'the program cannot open its port', zh: '程序无法监听端口'}
    reason: '^.*\bat (?:org\.apache\.tomcat\.util\.net\.NioEndpoint\.(?:bind|initServerSocket)|sun\.nio\.ch\.Net\.bind0?)\('
    trouble:
      severity: critical
      wraps: true
      title: {en: 'the program cannot open its port', zh: '程序无法监听端口'}
      cause: {en: 'The program failed while it opened the port. Most often another program already uses it.', zh: '这些行是打开端口的位置，通常是端口已被其他程序占用。'}
      remedy: {en: 'ss -ltnp | grep -E '':8848|:9848|:7848|:8080'' names it (Windows: netstat -ano | findstr 8848). End it, or choose another port.', zh: '用 ss -ltnp | grep -E '':8848|:9848|:7848|:8080'' 查看占用者（Windows 为 netstat -ano | findstr 8848），结束它或更换端口。'}
    source: {class: 'Tomcat', versions: 'all'}
    samples:
      - line: 'at org.apache.tomcat.util.net.NioEndpoint.bind(NioEndpoint.java:221)'
      - line: 'at org.apache.tomcat.util.net.NioEndpoint.initServerSocket(NioEndpoint.java:266)'
      - line: 'at java.base/sun.nio.ch.Net.bind(Net.java:511) at sun.nio.ch.Net.bind0(Native Method)'
  - id: reasons-frames.tokens
    says: {en: 'Nacos cannot make login tokens: its secret key is missing or wrong', zh: '密钥缺失或格式错误，Nacos 无法生成登录令牌'}
    reason: '^.*\bat com\.alibaba\.nacos\.plugin\.auth\.impl\.(?:jwt\.NacosJwtParser|token\.impl\.JwtTokenManager|JwtTokenManager)\.(?:<init>|processProperties|initProperties)\('
    trouble:
      severity: critical
      wraps: true
      title: {en: 'Nacos failed while it set up login tokens, usually because its secret key is missing or wrong', zh: 'Nacos 初始化登录令牌时失败，通常是密钥缺失或格式错误'}
      cause: {en: 'The key has to be Base64 of at least 32 characters, and since 2.2.0.1 there is no default one.', zh: '密钥必须是至少 32 个字符的 Base64，且 2.2.0.1 起没有默认值。'}
      remedy: {en: 'openssl rand -base64 48 | tr -d ''\n'' makes one. Write it into nacos.core.auth.plugin.nacos.token.secret.key (in containers NACOS_AUTH_TOKEN), the same on all nodes.', zh: '用 openssl rand -base64 48 | tr -d ''\n'' 生成，写入所有节点的 nacos.core.auth.plugin.nacos.token.secret.key（容器中为 NACOS_AUTH_TOKEN）。'}
    source: {class: 'Nacos', versions: 'all'}
    samples:
      - line: 'at com.alibaba.nacos.plugin.auth.impl.jwt.NacosJwtParser.<init>(NacosJwtParser.java:55)'
      - line: 'at com.alibaba.nacos.plugin.auth.impl.token.impl.JwtTokenManager.processProperties(JwtTokenManager.java:70)'
      - line: 'at com.alibaba.nacos.plugin.auth.impl.JwtTokenManager.initProperties(JwtTokenManager.java:70)'
  - id: reasons-frames.ldap
    says: {en: 'a request to the directory (LDAP) failed', zh: '访问目录服务（LDAP）失败'}
    reason: '^.*\bat (?:com\.sun\.jndi\.ldap|org\.springframework\.ldap)\.'
    trouble:
      severity: warning
      wraps: true
      title: {en: 'a request to the directory (LDAP) failed', zh: '访问目录服务（LDAP）失败'}
      cause: {en: 'It does not answer, refuses the login, or a nacos.core.auth.ldap.* setting is wrong.', zh: '目录服务没有响应、拒绝登录，或 nacos.core.auth.ldap.* 配置有误。'}
      remedy: {en: 'Look for "LDAP: error code" in the lines above: 49 is a wrong user or password, 32 a wrong base. Test by hand: ldapsearch -x -H ldap://HOST:389 -D USER-DN -W -b BASE-DN', zh: '在上方各行中查找 LDAP: error code：49 为用户名或密码错误，32 为根节点错误。手工测试：ldapsearch -x -H ldap://主机:389 -D 用户DN -W -b 根DN'}
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'at com.sun.jndi.ldap.LdapCtx.processReturnCode(LdapCtx.java:3154)'
      - line: 'at org.springframework.ldap.core.support.AbstractContextSource.createContext(AbstractContextSource.java:342)'
  - id: reasons-frames.class-missing
    says: {en: 'Java could not inspect a class, most likely because a class that it needs is missing', zh: 'Java 无法解析某个类，很可能是缺少它依赖的类'}
    reason: '^.*\bat (?:java\.base/)?java\.lang\.Class\.getDeclared(?:Methods|Fields|Constructors)0\('
    trouble:
      severity: warning
      title: {en: 'Java could not inspect a class, most likely because a class that it needs is missing', zh: 'Java 无法解析某个类，很可能是缺少它依赖的类'}
      cause: {en: 'At this place Java loads all types that the methods and fields of a class use. It fails if an optional library is not on the classpath.', zh: 'Java 在此处加载该类的方法和字段用到的所有类型。若某个可选依赖不在 classpath 中，就会失败。'}
      remedy: {en: 'Find NoClassDefFoundError or ClassNotFoundException in this stack trace, and add the library that has that class. If the library is there, "mvn dependency:tree" shows whether its version is wrong. On a Nacos server a jar in plugins/ may lack a library, or be built for another version.', zh: '在该堆栈中找到 NoClassDefFoundError 或 ClassNotFoundException，补上包含该类的依赖。若依赖已存在，用 mvn dependency:tree 检查版本是否有误。在 Nacos 服务端，可能是 plugins/ 中的插件缺少依赖，或是为其他版本构建的。'}
      see: https://github.com/alibaba/nacos/issues/12699
    source: {class: 'JDK', versions: 'all'}
    samples:
      - line: 'at java.base/java.lang.Class.getDeclaredMethods0(Native Method)'
      - line: 'at java.lang.Class.getDeclaredFields0(Native Method)'
      - line: 'at java.lang.Class.getDeclaredConstructors0(Native Method)'
  - id: reasons-frames.config-deleted
    says: {en: 'a configuration that the application uses was deleted in Nacos', zh: '应用使用的配置在 Nacos 中被删除'}
    reason: '^.*\bat com\.alibaba\.cloud\.nacos\.refresh\.NacosSnapshotConfigManager\.putConfigSnapshot\('
    trouble:
      severity: warning
      title: {en: 'the application failed on a configuration from Nacos, usually one that was deleted', zh: '应用处理 Nacos 配置时出错，通常是该配置已被删除'}
      cause: {en: 'The configuration now has no content, and some versions of Spring Cloud Alibaba cannot handle that. The application continues with the old values.', zh: '新内容为空，部分版本的 Spring Cloud Alibaba 无法处理。应用仍使用旧值继续运行。'}
      remedy: {en: 'If it was deleted on purpose, there is nothing to do; a newer Spring Cloud Alibaba does not log this. Otherwise restore it in the console (history of the configuration).', zh: '若是有意删除则无需处理，较新的 Spring Cloud Alibaba 不再输出该错误。否则在控制台的历史版本中恢复该配置。'}
    source: {class: 'NacosSnapshotConfigManager', versions: 'all'}
    samples:
      - line: 'at com.alibaba.cloud.nacos.refresh.NacosSnapshotConfigManager.putConfigSnapshot(NacosSnapshotConfigManager.java:64)'
