# reasons.yml: why something failed, as a line of the record says that tells of it; what the other files of reasons say is surer and comes first
patterns:
  - id: reasons.http-client-stopped
    says: {en: 'this node''s own HTTP client has stopped', zh: '本节点自身的 HTTP 客户端已停止'}
    reason: '^.*I[/ ]O reactor (?:status: STOPPED|has been shut ?down)'
    trouble:
      severity: critical
      lasting: true
      title: {en: 'the HTTP client of {node} itself has stopped; only a restart helps', zh: '{node} 自身的 HTTP 客户端已停止，只有重启才能恢复'}
      cause: {en: '1.x and early 2.0 nodes send data to each other with this client. After an internal error it stops and refuses every request. The node still answers others, so health checks find nothing.', zh: '1.x 与早期 2.0 节点之间通信用的客户端在一次内部错误后终止，此后拒绝所有请求。该节点仍能响应他人，因此健康检查发现不了。'}
      remedy: {en: 'Restart {node}. On 2.1 and later the nodes use gRPC instead.', zh: '重启 {node}。2.1 及以后版本节点之间改用 gRPC。'}
      see: https://github.com/alibaba/nacos/issues/6367
      unless: [starting, unattributed]
    source: {class: 'NacosAsyncRestTemplate', versions: '1.4.0–2.0.4'}
    samples:
      - line: 'I O reactor status: STOPPED'
      - line: 'java.lang.IllegalStateException: Request cannot be executed; I/O reactor status: STOPPED'
      - line: 'java.lang.IllegalStateException: I/O reactor has been shut down'
      - line: 'java.lang.IllegalStateException: I/O reactor has been shutdown'
  - id: reasons.old-table-missing
    says: {en: 'a table is missing that later versions do without', zh: '缺少一张新版本已不再使用的表'}
    reason: '^.*(?:config_info_beta'' doesn''t exist|''CONFIG_INFO_BETA'' does not exist|bad SQL grammar \[SELECT COUNT\(\*\) FROM config_info_(?:beta|tag) ?\]|config_info_tag'' doesn''t exist|''CONFIG_INFO_TAG'' does not exist)'
    trouble:
      severity: info
      title: {en: 'the old table config_info_beta or config_info_tag is missing', zh: '缺少旧表 config_info_beta 或 config_info_tag'}
      cause: {en: 'Versions 2.5.1 and later read this table only to take over old data.', zh: '2.5.1 起只在迁移旧数据时读取该表。'}
      remedy: {en: 'If the server runs and is 2.5.1 or later, there is nothing to do. If its start fails with this, or it is older, create the table from the schema file of a version before 2.5.', zh: '若服务端为 2.5.1 及以后版本且运行正常，无需处理。若因此启动失败，或版本更早，请用 2.5 之前版本的建表脚本创建该表。'}
    source: {class: 'MySQL, Derby', versions: '>=2.5.1'}
    samples:
      - line: 'StatementCallback; bad SQL grammar [SELECT COUNT(*) FROM config_info_tag]'
      - line: 'Table ''nacos.config_info_tag'' doesn''t exist'
      - line: 'StatementCallback; bad SQL grammar [SELECT COUNT(*) FROM config_info_beta ]'
      - line: 'caused: Table/View ''CONFIG_INFO_TAG'' does not exist.;'
      - line: 'java.sql.SQLSyntaxErrorException: Table ''nacos.config_info_beta'' doesn''t exist'
      - line: 'caused: Table/View ''CONFIG_INFO_BETA'' does not exist.;'
  - id: reasons.derby-table-missing
    says: {en: 'the embedded database (Derby) lacks a basic table', zh: '内置数据库（Derby）缺少基础表'}
    reason: '^.*Table/View ''(?<name>CONFIG_INFO|USERS)'' does not exist'
    trouble:
      severity: critical
      title: {en: 'the embedded database (Derby) has no table {name}', zh: '内置数据库（Derby）中没有表 {name}'}
      cause: {en: 'Nacos creates the tables only when it creates data/derby-data. That first start was interrupted, or did not find the schema file.', zh: 'Nacos 只在创建 data/derby-data 时建表。首次启动被中断，或没有找到建表脚本。'}
      remedy: {en: 'If you meant to use MySQL, set spring.sql.init.platform=mysql. Otherwise check that conf/derby-schema.sql (up to 2.1 conf/schema.sql) is there, and restart.', zh: '若本想使用 MySQL，请设置 spring.sql.init.platform=mysql。否则确认 conf/derby-schema.sql（2.1 及以前为 conf/schema.sql）存在后重启。'}
      last-resort: {risk: derby, en: 'Only if the table is still missing', zh: '仅当表仍然缺失时'}
    source: {class: 'LocalDataSourceServiceImpl', versions: 'all'}
    samples:
      - line: 'Table/View ''CONFIG_INFO'' does not exist'
        fields: {name: 'CONFIG_INFO'}
      - line: 'caused: Table/View ''USERS'' does not exist.;'
        fields: {name: 'USERS'}
  - id: reasons.table-missing
    says: {en: 'a table is missing in the database', zh: '数据库缺少一张表'}
    reason: '^.*(?:Table ''(?:[^''.]{1,64}\.)?+|Table/View ''|relation ")(?![Cc][Oo][Nn][Ff][Ii][Gg]_[Ii][Nn][Ff][Oo]_(?:[Bb][Ee][Tt][Aa]|[Tt][Aa][Gg][''"]))(?<name>[^''".]{1,64})[''"] (?:doesn''t|does not) exist'
    trouble:
      severity: critical
      title: {en: 'the table {name} is missing in the database', zh: '数据库中缺少表 {name}'}
      cause: {en: 'The schema was not imported, or is that of an older version: Nacos does not add tables by itself.', zh: '没有导入建表脚本，或导入的是旧版本的脚本：Nacos 不会自动补建表。'}
      remedy: {en: 'Create {name} from the schema of the installed version (MySQL: conf/mysql-schema.sql; Derby: conf/derby-schema.sql; other databases: the file of their plugin), then start the node again; into an empty database import the whole file. Before 2.1.2 the file for MySQL is conf/nacos-mysql.sql. If the table is there, check that the URL names that database and schema. A table that is not in those files belongs to your application.', zh: '按所装版本的建表脚本（MySQL：conf/mysql-schema.sql；Derby：conf/derby-schema.sql；其他数据库：其插件自带的脚本）创建 {name}，然后重新启动节点；若是空库，请导入整个脚本。2.1.2 之前 MySQL 的脚本为 conf/nacos-mysql.sql。若表已存在，确认 URL 指向的库和 schema 正确。脚本中没有的表属于应用自身。'}
      unless: [unattributed]
      see: https://github.com/alibaba/nacos/issues/13952
    source: {class: 'MySQL, Derby, PostgreSQL', versions: 'all'}
    samples:
      - line: 'nested exception is java.sql.SQLSyntaxErrorException: Table ''nacos.config_info_gray'' doesn''t exist'
        fields: {name: 'config_info_gray'}
      - line: 'Caused by: java.sql.SQLSyntaxErrorException: Table ''users'' doesn''t exist'
        fields: {name: 'users'}
      - line: 'caused: Table/View ''CONFIG_INFO_GRAY'' does not exist.;'
        fields: {name: 'CONFIG_INFO_GRAY'}
      - line: 'org.postgresql.util.PSQLException: ERROR: relation "config_info" does not exist'
        fields: {name: 'config_info'}
    refuses:
      - 'Table ''nacos.config_info_tag'' doesn''t exist'
      - 'java.sql.SQLSyntaxErrorException: Table ''nacos.config_info_beta'' doesn''t exist'
  - id: reasons.column-missing
    says: {en: 'a column is missing in a table of the database', zh: '数据库的表缺少一列'}
    reason: '^.*[Uu]nknown column (?:''|&#39;)(?<name>[^'']{1,64}?)(?:''|&#39;) in '
    trouble:
      severity: critical
      title: {en: 'the column {name} is missing in the database', zh: '数据库缺少列 {name}'}
      cause: {en: 'The tables come from an older version.', zh: '数据库的表结构属于旧版本。'}
      remedy: {en: 'Compare the tables with the SQL script of the program and add what is missing. On a Nacos server that is conf/mysql-schema.sql of the installed version.', zh: '对照程序的 SQL 脚本，补上缺少的列。在 Nacos 服务端，脚本为所装版本的 conf/mysql-schema.sql。'}
    source: {class: 'MySQL', versions: 'all'}
    samples:
      - line: 'java.sql.SQLSyntaxErrorException: Unknown column ''encrypted_data_key'' in ''field list'''
        fields: {name: 'encrypted_data_key'}
      - line: 'Unknown column ''gray_name'' in ''field list'''
        fields: {name: 'gray_name'}
      - line: 'Unknown column &#39;gray_name&#39; in &#39;field list&#39;'
        fields: {name: 'gray_name'}
      - line: 'Unknown column ''encrypted_data_key'' in ''field list'''
        fields: {name: 'encrypted_data_key'}
  - id: reasons.database-rights
    says: {en: 'the user may log in to the database, but not use {name}', zh: '该用户能登录数据库，但无权使用 {name}'}
    reason: '^.*[Aa]ccess denied for user ''[^@]{0,70}@\S{0,134} to database ''(?<name>[^'']{1,64}?)'''
    trouble:
      severity: critical
      title: {en: 'the user may log in to the database, but not use {name}', zh: '该用户能登录数据库，但无权使用 {name}'}
      cause: {en: 'The user has no rights on a database of that name. MySQL answers the same if the name is mistyped.', zh: '该用户对这个名字的数据库没有权限。库名写错时 MySQL 也这样回答。'}
      remedy: {en: 'Compare {name} with SHOW DATABASES. If the name is right, run GRANT ALL ON {name}.* TO USER, with the user and host that the error names.', zh: '把 {name} 与 SHOW DATABASES 的结果核对。若库名无误，执行 GRANT ALL ON {name}.* TO USER，其中 USER 为报错中的用户和主机。'}
    source: {class: 'MySQL', versions: 'all'}
    samples:
      - line: 'java.sql.SQLSyntaxErrorException: Access denied for user ''shop''@''%'' to database ''shelves'''
        fields: {name: 'shelves'}
      - line: 'Access denied for user ''shop''@''%'' to database ''shop_config'''
        fields: {name: 'shop_config'}
  - id: reasons.database-login
    says: {en: 'the database refused user or password', zh: '数据库拒绝了用户名或密码'}
    reason: '^.*[Aa]ccess denied for user '
    trouble:
      severity: critical
      until: [client-reached.database]
      title: {en: 'the database refuses user or password', zh: '数据库拒绝用户名或密码'}
      cause: {en: 'db.user.0 and db.password.0 do not match the database account, or that user is not allowed to connect from this host.', zh: 'db.user.0 与 db.password.0 不正确，或该用户不允许从本机连接。'}
      remedy: {en: 'Try the same user and password with the mysql client on this host; grant the user access from it. If that works, the program sends other values: check db.user.0 and db.password.0 (containers: MYSQL_SERVICE_*; application: spring.datasource.username and .password). In YAML put the password in quotes.', zh: '在本机用 mysql 客户端以相同用户名和密码测试，并授权该用户从本机访问。若能登录，说明程序发送的值不同：检查 db.user.0 和 db.password.0（容器：MYSQL_SERVICE_*；应用：spring.datasource.username 和 .password）。YAML 中的密码请加引号。'}
    source: {class: 'MySQL', versions: 'all'}
    samples:
      - line: 'java.sql.SQLException: Access denied for user ''nacos''@''10.77.0.1'' (using password: YES)'
  - id: reasons.database-key
    says: {en: 'the driver may not ask the database for its public key', zh: '驱动不允许获取数据库公钥'}
    reason: '^.*[Pp]ublic Key Retrieval is not allowed'
    trouble:
      severity: critical
      title: {en: 'the connection to the database needs its public key', zh: '连接数据库需要获取其公钥'}
      cause: {en: 'MySQL 8 encrypts passwords with a key that the driver does not fetch by default.', zh: 'MySQL 8 用公钥加密密码，驱动默认不会获取它。'}
      remedy: {en: 'Use TLS: sslMode=REQUIRED in db.url.0 (in an application spring.datasource.url).', zh: '使用 TLS：在 db.url.0（应用中为 spring.datasource.url）中设置 sslMode=REQUIRED。'}
      last-resort: {risk: security, en: 'add allowPublicKeyRetrieval=true to the URL (MySQL 8 without TLS); a forged server can then read the password.', zh: '在 URL 中加上 allowPublicKeyRetrieval=true（MySQL 8 且未用 TLS）；伪造的服务端可借此获取密码。'}
    source: {class: 'MySQL Connector/J', versions: 'all'}
    samples:
      - line: 'com.mysql.cj.exceptions.UnableToConnectException: Public Key Retrieval is not allowed'
  - id: reasons.database-zone
    says: {en: 'the driver does not know the time zone of the database', zh: '驱动不识别数据库时区'}
    reason: '^.*(?:The server time zone value .{3,60} is unrecognized|The server time zone value\W{0,8}$|time zone value\W{3}.{0,40}unrecognized)'
    trouble:
      severity: critical
      title: {en: 'the driver does not understand the time zone of the database', zh: '驱动无法识别数据库的时区'}
      cause: {en: 'The database gives its time zone as an abbreviation that has several meanings.', zh: '数据库的时区缩写有多种含义。'}
      remedy: {en: 'Add serverTimezone=Asia/Shanghai (or your zone) to db.url.0. In an application the address is spring.datasource.url.', zh: '在 db.url.0 中加上 serverTimezone=Asia/Shanghai（或实际时区）。应用中对应的地址是 spring.datasource.url。'}
    source: {class: 'MySQL Connector/J', versions: 'all'}
    samples:
      - line: 'The server time zone value'
      - line: 'time zone value ... unrecognized'
      - line: 'java.sql.SQLException: The server time zone value ''CST'' is unrecognized or represents more than one time zone.'
      - line: 'The server time zone value ''CEST'' is unrecognized'
  - id: reasons.database-slow
    says: {en: 'the database did not answer within the socketTimeout', zh: '数据库未在 socketTimeout 内响应'}
    reason: '^.*last packet successfully received from the server was (?:3|5|10|30),0\d\d milliseconds ago'
    trouble:
      severity: warning
      title: {en: 'the database did not answer within the socketTimeout', zh: '数据库未在 socketTimeout 内响应'}
      cause: {en: 'The database is slow, is waiting for a lock, or went down at that moment. The connection was open, and the driver gave up after the timeout in the URL (3 s in the Nacos example).', zh: '连接已建立，但驱动在连接串允许的时间（Nacos 示例为 3 秒）后放弃等待。数据库较慢、在等待锁，或恰在此时不可用。'}
      remedy: {en: 'Look at the load and the slow statements of the database, and raise socketTimeout in db.url.0. In an application the address is spring.datasource.url.', zh: '检查数据库的负载和慢查询，并调大 db.url.0 中的 socketTimeout。应用中对应的地址是 spring.datasource.url。'}
    source: {class: 'MySQL Connector/J', versions: 'all'}
    samples:
      - line: 'The last packet successfully received from the server was 3,002 milliseconds ago.'
      - line: 'The last packet successfully received from the server was 5,011 milliseconds ago.'
      - line: 'The last packet successfully received from the server was 10,020 milliseconds ago.'
      - line: 'The last packet successfully received from the server was 30,001 milliseconds ago.'
  - id: reasons.derby-taken
    says: {en: 'another process uses the embedded database', zh: '另一个进程正在使用内嵌数据库'}
    reason: '^.*(?:Another instance of Derby|Derby may have already booted|ERROR XSDB6)'
    trouble:
      severity: critical
      title: {en: 'Nacos is already running, or another process uses its embedded database', zh: 'Nacos 已在运行，或另一个进程正在使用其内嵌数据库'}
      cause: {en: 'The other process may be this very server, already running or left over from an earlier start. Or two servers run from one directory.', zh: '另一个进程可能就是本服务端：它已在运行，或是上次启动的残留。也可能是两个服务端使用同一目录。'}
      remedy: {en: 'See with jps -l whether this Nacos is already running. If it is and works, do not start it a second time. Otherwise end the other process, then start the node again. Containers must not share data/derby-data. If you are sure that no process or container uses it, delete db.lck and dbex.lck in that directory.', zh: '用 jps -l 查看本 Nacos 是否已在运行。若已运行且工作正常，无需再次启动；否则结束另一个进程，再启动节点。多个容器不能共用 data/derby-data。确认没有任何进程或容器使用该目录时，可删除其中的 db.lck 和 dbex.lck。'}
      unless: [application]
    source: {class: 'Derby', versions: 'all'}
    samples:
      - line: 'Another instance of Derby'
      - line: 'Derby may have already booted'
      - line: 'ERROR XSDB6'
      - line: 'ERROR XSDB6: Another instance of Derby may have already booted the database /home/nacos/data/derby-data.'
  - id: reasons.derby-schema
    says: {en: 'the embedded database could not make its tables', zh: '内嵌数据库无法建表'}
    reason: '^.*load (?:derby-)?schema\.sql error'
    trouble:
      severity: critical
      follows: [reasons.derby-taken, reasons.derby-start, reasons-usual.derby-directory, reasons-config-database.derby-]
      title: {en: 'the embedded database could not create its tables', zh: '内嵌数据库无法建表'}
      cause: {en: 'Another Nacos uses data/derby-data, a hard stop left it damaged, or it is not writable. On a slow machine Derby may take longer to start than the pool waits for it.', zh: '另一个 Nacos 正在使用 data/derby-data，或该目录因强制停止而损坏，或不可写。机器较慢时，Derby 的启动时间也可能超过连接池的等待时间。'}
      remedy: {en: 'Give Derby more time: start with -Ddb.pool.config.connectionTimeout=60000. Stop any other Nacos that uses the same data directory (jps -l).', zh: '给 Derby 更多时间：启动时加上 -Ddb.pool.config.connectionTimeout=60000。若有其他 Nacos 使用同一数据目录（jps -l），请停止它。'}
      last-resort: {risk: derby, en: 'If it still fails, or this is the first start', zh: '若仍然失败，或是首次启动'}
      unless: [application]
    source: {class: 'LocalDataSourceServiceImpl', versions: 'all'}
    samples:
      - line: 'errCode: 500, errMsg: load derby-schema.sql error.'
      - line: 'java.lang.RuntimeException: load schema.sql error.'
      - line: 'errCode: 500, errMsg: load derby-schema.sql error.java.sql.SQLException'
  - id: reasons.database-name
    says: {en: 'the host name of the database is not known', zh: '数据库的主机名无法解析'}
    reason: '^.*UnknownHostException: (?!nacos-standalone)(?<name>(?:[\w.-]{0,80}?(?:mysql|mariadb|postgres)[\w.-]{0,120}+|db(?![\w.-])))'
    trouble:
      severity: critical
      until: [client-reached.database]
      title: {en: 'the name {name} of the database cannot be resolved', zh: '无法解析数据库的主机名 {name}'}
      cause: {en: 'The container of the database does not run or is in another Docker network or Kubernetes namespace, or the name is mistyped. The name of a container is not known outside of its network.', zh: '数据库容器未运行，或位于另一个 Docker 网络、Kubernetes 命名空间；也可能是名称写错。容器名在其网络之外无法解析。'}
      remedy: {en: 'With Docker, start the database and put both containers into one network ("docker network inspect NETWORK" lists its members). Otherwise write an address that this host knows into db.url.0 (image of Nacos: MYSQL_SERVICE_HOST; application: spring.datasource.url); in Kubernetes that is SERVICE.NAMESPACE.', zh: '使用 Docker 时，启动数据库，并把两个容器加入同一网络（docker network inspect 网络名 可列出成员）。否则在 db.url.0（Nacos 镜像为 MYSQL_SERVICE_HOST，应用为 spring.datasource.url）中填写本机可解析的地址；Kubernetes 中为 服务名.命名空间。'}
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'java.net.UnknownHostException: mariadb'
        fields: {name: 'mariadb'}
      - line: 'Caused by: java.net.UnknownHostException: mysql'
        fields: {name: 'mysql'}
      - line: 'java.net.UnknownHostException: shop-postgres.data: Name or service not known'
        fields: {name: 'shop-postgres.data'}
      - line: 'java.net.UnknownHostException: db'
        fields: {name: 'db'}
    refuses:
      - 'java.net.UnknownHostException: nacos-standalone-mysql'
      - 'java.net.UnknownHostException: dbus-gateway'
  - id: reasons.database-silent
    says: {en: 'the database does not accept a new connection', zh: '无法与数据库建立新连接'}
    reason: '^.*The driver has not received any packets from the server'
    trouble:
      severity: critical
      follows: [reasons-database., reasons-config-database., reasons-config-mysql., reasons-server.database-, reasons.database-name, reasons.database-login, reasons.database-rights, reasons.database-key, reasons.database-zone, reasons.database-slow, reasons.host-unknown]
      until: [client-reached.database]
      title: {en: 'the database does not accept a new connection', zh: '无法与数据库建立新连接'}
      cause: {en: 'The database is not running or not ready yet, or host or port in its address is wrong. In a container 127.0.0.1 is the container itself.', zh: '数据库未运行或尚未就绪，或地址中的主机、端口有误。容器内的 127.0.0.1 指容器自身。'}
      remedy: {en: 'Check that the database runs at the host and port of db.url.0 (application: spring.datasource.url): nc -vz HOST PORT from this host or container. "Connection refused" means that nothing listens there: start it or correct the address. A timeout means a firewall or a wrong host. Only if the port answers, look at the TLS settings (useSSL).', zh: '确认数据库运行在 db.url.0（应用为 spring.datasource.url）所写的主机和端口上：在本机或容器内执行 nc -vz 主机 端口。Connection refused 表示该端口没有监听，请启动数据库或修正地址；超时表示有防火墙或主机有误。端口能通时再检查 TLS 设置（useSSL）。'}
    source: {class: 'MySQL Connector/J', versions: 'all'}
    samples:
      - line: 'The last packet sent successfully to the server was 0 milliseconds ago. The driver has not received any packets from the server.'
  - id: reasons.database-unreachable
    says: {en: 'the database could not be reached', zh: '无法连接数据库'}
    reason: '^.*(?:[Cc]ommunications link failure|Could not create connection to database server|Could not get JDBC Connection|Failed to obtain JDBC Connection|Connection is not available, request timed out after|CannotGetJdbcConnectionException\W{0,8}$|CommunicationsException\W{0,8}$|The last packet sent successfully\W{0,8}$|Connection is not available, request timed out\W{0,8}$)'
    trouble:
      severity: critical
      follows: [reasons-database., reasons-config-database., reasons-config-mysql., reasons-server.database-, reasons.database-, reasons.host-unknown]
      until: [client-reached.database]
      title: {en: 'the program gets no working connection to the database', zh: '程序无法获得可用的数据库连接'}
      cause: {en: 'The database is not running, or this host cannot reach it. Other causes: the TLS handshake fails, an idle connection was closed, or all connections are in use.', zh: '数据库未运行或本机访问不到；也可能是 TLS 握手失败、空闲连接被断开，或连接已用尽。'}
      remedy: {en: 'Check that the database runs, and try the address in db.url.0 (application: spring.datasource.url) from this host with its own client. If both start together, start the program only when the database is ready. If that works, read the last "Caused by"; MySQL 8 needs Connector/J 8, which Nacos before 1.3.1 lacks. "Connection is not available" without one means that the pool is used up: look for slow statements (SHOW PROCESSLIST). If it happens only after idle time, set maxLifetime of the pool below wait_timeout.', zh: '确认数据库在运行，并在本机用数据库客户端连接 db.url.0（应用为 spring.datasource.url）中的地址。若两者同时启动，请等数据库就绪后再启动程序。若能连上，查看最后一个 Caused by；MySQL 8 需要 Connector/J 8，1.3.1 之前的 Nacos 不带该驱动。若只有 Connection is not available 而没有 Caused by，说明连接池已用尽，请排查慢语句（SHOW PROCESSLIST）。若只在空闲后出现，把连接池的 maxLifetime 设得小于 wait_timeout。'}
    source: {class: 'MySQL Connector/J, HikariCP', versions: 'all'}
    samples:
      - line: 'Connection is not available, request timed out'
      - line: 'CannotGetJdbcConnectionException'
      - line: 'CommunicationsException'
      - line: 'The last packet sent successfully'
      - line: 'com.mysql.cj.jdbc.exceptions.CommunicationsException: Communications link failure'
      - line: 'java.sql.SQLNonTransientConnectionException: Could not create connection to database server. Attempted reconnect 3 times. Giving up.'
      - line: 'org.springframework.jdbc.CannotGetJdbcConnectionException: Could not get JDBC Connection'
      - line: 'org.springframework.jdbc.CannotGetJdbcConnectionException: Failed to obtain JDBC Connection'
      - line: 'java.sql.SQLTransientConnectionException: HikariPool-1 - Connection is not available, request timed out after 3000ms.'
  - id: reasons.health-check-failed
    says: {en: 'the database failed a check of Nacos', zh: '数据库未通过 Nacos 的检查'}
    reason: '^.*\[db-error\] (?:master|slave) db down'
    trouble:
      severity: warning
      follows: [reasons-database., reasons-config-database., reasons-config-mysql., reasons-server.database-, reasons.database-, reasons.host-unknown]
      title: {en: 'the database failed a check of Nacos', zh: '数据库未通过 Nacos 的检查'}
      cause: {en: 'The database is down or cannot be reached from this node. Nacos tests it every 10 s.', zh: '数据库已停止，或本节点访问不到。Nacos 每 10 秒检查一次。'}
      remedy: {en: 'Check that the database runs and that this host reaches it; the error is in logs/config-fatal.log or logs/nacos-persistence.log. If configurations can still be published, the check itself fails: see that the table config_info_beta exists (3.x: config_info_gray); 2.3.0 also fails while it is empty.', zh: '确认数据库在运行且本机可达；具体错误见 logs/config-fatal.log 或 logs/nacos-persistence.log。若仍能发布配置，则是检查本身失败：请确认 config_info_beta 表存在（3.x 为 config_info_gray）；2.3.0 在该表为空时也会失败。'}
      unless: [application]
    source: {class: 'ExternalDataSourceServiceImpl', versions: 'all'}
    samples:
      - line: '[db-error] master db down'
      - line: '[db-error] slave db down'
    refuses:
      - '[db-error] master db 10.77.0.102 down'
  - id: reasons.no-data-source
    says: {en: 'no database is open', zh: '没有可用的数据源'}
    reason: '^.*[Nn]o DataSource set'
    trouble:
      severity: critical
      follows: [reasons-database., reasons-config-database., reasons-config-mysql., reasons-server.database-, reasons.database-, reasons.derby-, reasons.table-missing, reasons.column-missing, reasons.host-unknown]
      title: {en: 'no database could be opened', zh: '没有可用的数据源'}
      cause: {en: 'This line hides the real error. The database was not reachable or not ready when Nacos started, it refused the login, or it lacks the tables. In a container, 127.0.0.1 is the container itself. A database other than MySQL needs its driver and its datasource plugin for this version in plugins/, and db.pool.config.driverClassName.', zh: '这一行掩盖了真正的错误：Nacos 启动时数据库不可达或尚未就绪、登录被拒，或缺少表。容器中的 127.0.0.1 是容器自身。MySQL 以外的数据库需要在 plugins/ 中放入驱动和对应版本的数据源插件，并设置 db.pool.config.driverClassName。'}
      remedy: {en: 'The first database error in logs/nacos.log says why. Without one: 1. From the Nacos host, log in with db.url.0, db.user.0 and db.password.0 (in containers MYSQL_SERVICE_*). 2. Check that the database named in the URL has the tables of conf/mysql-schema.sql. 3. Set spring.sql.init.platform=mysql, and start Nacos after the database.', zh: '原因见 logs/nacos.log 中第一条数据库错误。若没有：1. 在 Nacos 所在主机用 db.url.0、db.user.0 和 db.password.0（容器中为 MYSQL_SERVICE_*）登录。2. 确认 URL 中的库已导入 conf/mysql-schema.sql。3. 设置 spring.sql.init.platform=mysql，并在数据库就绪后再启动 Nacos。'}
      last-resort: {risk: security, en: 'add allowPublicKeyRetrieval=true to the URL (MySQL 8 without TLS); a forged server can then read the password.', zh: '在 URL 中加上 allowPublicKeyRetrieval=true（MySQL 8 且未用 TLS）；伪造的服务端可借此获取密码。'}
      unless: [application]
      see: https://github.com/alibaba/nacos/issues/8753
    source: {class: 'JdbcTemplate', versions: 'all'}
    samples:
      - line: 'Caused by: java.lang.IllegalStateException: No DataSource set'
  - id: reasons.derby-start
    says: {en: 'the embedded database does not start', zh: '内嵌数据库无法启动'}
    reason: '^.*(?:Failed to start database \W|ERROR XSLA\w: |ERROR XSDB\w: (?!Another)|Failed to create database\W{3}.{0,40}derby)'
    trouble:
      severity: critical
      follows: [reasons.derby-taken, reasons-config-database.derby-damaged, reasons-config-database.derby-newer]
      title: {en: 'the embedded database does not start', zh: '内嵌数据库无法启动'}
      cause: {en: 'Its files in data/derby-data are damaged, or belong to another user. A hard stop or a full disk can cause this.', zh: 'data/derby-data 中的文件已损坏或属于其他用户，常因强制停止或磁盘写满。'}
      remedy: {en: 'First check that no other Nacos uses this directory (jps -l), that data/ is writable and that the disk has room.', zh: '先确认没有其他 Nacos 使用该目录（jps -l）、data/ 可写且磁盘有空间。'}
      last-resort: {risk: derby, en: 'Only if the log says that files are damaged', zh: '仅当日志提示文件损坏时'}
      see: https://github.com/alibaba/nacos/issues/13407
    source: {class: 'Derby', versions: 'all'}
    samples:
      - line: 'Failed to start database ... derby'
      - line: 'Failed to create database ... derby'
      - line: 'java.sql.SQLException: Failed to start database ''/home/nacos/data/derby-data'' with class loader jdk.internal.loader.ClassLoaders$AppClassLoader'
      - line: 'ERROR XSLA7: Cannot redo operation in the log.'
      - line: 'ERROR XSDB3: Container information cannot change once written'
  - id: reasons.disk-full
    says: {en: 'the disk is full', zh: '磁盘已满'}
    reason: '^.*(?:No space left on device|Disk quota exceeded|There is not enough space on the disk|设备上没有空间|磁盘空间不足)'
    trouble:
      severity: critical
      title: {en: 'the disk of {node} is full', zh: '{node} 磁盘已满'}
      cause: {en: 'The node cannot write any more: logging stops, and raft and configurations fail.', zh: '无法再写入任何内容：日志中断，raft 与配置写入失败。'}
      remedy: {en: 'See what is large: du -sh logs/* data/*. On a Nacos server it is mostly the access log: move old files away, and set server.tomcat.accesslog.max-days or server.tomcat.accesslog.enabled=false. If heartbeats fill it, check their interval in the clients: it counts milliseconds. Then restart the node.', zh: '用 du -sh logs/* data/* 查看占用。在 Nacos 服务端，多为 access log：移走旧文件，并设置 server.tomcat.accesslog.max-days 或 server.tomcat.accesslog.enabled=false。若其中多是心跳，检查客户端的心跳间隔，其单位是毫秒。然后重启该节点。'}
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'java.io.IOException: No space left on device'
      - line: 'java.io.IOException: Disk quota exceeded'
      - line: 'java.io.IOException: There is not enough space on the disk'
      - line: 'java.io.IOException: 设备上没有空间'
      - line: 'java.io.IOException: 磁盘空间不足。'
  - id: reasons.not-writable
    says: {en: 'a file or directory may not be written', zh: '文件或目录不可写'}
    reason: '^.*(?:\(Permission denied\)|AccessDeniedException: |Read-only file system)'
    trouble:
      severity: warning
      title: {en: '{node} is not allowed to write to a file that it needs', zh: '{node} 没有写入所需文件的权限'}
      cause: {en: 'The nacos directory, or a volume in it, belongs to another user or is mounted read-only.', zh: 'nacos 目录或其中的卷属于其他用户，或以只读方式挂载。'}
      remedy: {en: 'Make the user that runs Nacos the owner of conf/, data/ and logs/, then restart the node. In an application give its user the right to write to the path in the line.', zh: '把 conf/、data/、logs/ 的权限交给运行 Nacos 的用户，然后重启该节点。应用：让其运行用户对该行中的路径有写权限。'}
      unless: [unattributed]
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'java.io.FileNotFoundException: /home/nacos/data/a (Permission denied)'
      - line: 'java.nio.file.AccessDeniedException: /home/nacos/data'
      - line: 'java.io.IOException: Read-only file system'
  - id: reasons.threads-exhausted
    says: {en: 'no further thread could be started', zh: '无法创建新线程'}
    reason: '^.*unable to create (?:new )?native thread'
    trouble:
      severity: critical
      lasting: true
      title: {en: 'the program cannot start any more threads', zh: '程序无法再创建线程'}
      cause: {en: 'The system or the container limits the number of processes, or has no memory left for them.', zh: '系统或容器限制了进程数，或已没有内存。'}
      remedy: {en: 'Count its threads by name (jstack PID). If one kind keeps growing, that part leaks them: look for reconnects or clients that are created again and again, and upgrade. Otherwise raise the limit (ulimit -u, pids.max of the container) or the memory. Then restart the program.', zh: '先用 jstack PID 按名称统计线程数。若某类线程持续增长，说明存在泄漏：排查反复重连或反复创建客户端，并升级版本。否则调高上限（ulimit -u、容器的 pids.max）或增加内存。然后重启程序。'}
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'java.lang.OutOfMemoryError: unable to create new native thread'
      - line: 'java.lang.OutOfMemoryError: unable to create native thread: possibly out of memory or process/resource limits reached'
  - id: reasons.memory-direct
    says: {en: 'memory outside the heap ran out', zh: '堆外内存耗尽'}
    reason: '^.*(?:OutOfMemoryError: (?:Direct buffer memory|Cannot reserve \d{1,15} bytes of direct buffer memory)|OutOfDirectMemoryError|OutOfMemoryError: Map failed)'
    trouble:
      severity: critical
      title: {en: '{node} ran out of memory outside the heap', zh: '{node} 堆外内存耗尽'}
      cause: {en: 'Network buffers need memory that -Xmx does not include. Many clients or large messages use it up.', zh: '网络缓冲区使用 -Xmx 之外的内存，大量客户端或大消息会将其耗尽。'}
      remedy: {en: 'Restart {node} with twice the limit that the line names, such as -XX:MaxDirectMemorySize=2g in JAVA_OPT, and give the container that much more than -Xmx. If it fills up again, look for clients that do not read their pushes, and upgrade.', zh: '把上限调为该行所示数值的两倍后重启 {node}，例如在 JAVA_OPT 中加入 -XX:MaxDirectMemorySize=2g，容器内存也要比 -Xmx 多出这么多。若再次耗尽，请排查不读取推送的客户端，并升级版本。'}
    source: {class: 'JVM, Netty', versions: 'all'}
    samples:
      - line: 'java.lang.OutOfMemoryError: Direct buffer memory'
      - line: 'java.lang.OutOfMemoryError: Cannot reserve 65536 bytes of direct buffer memory (allocated: 1, limit: 2)'
      - line: 'io.netty.util.internal.OutOfDirectMemoryError: failed to allocate 16777216 byte(s) of direct memory'
      - line: 'java.lang.OutOfMemoryError: Map failed'
  - id: reasons.memory-metaspace
    says: {en: 'there is no room left for classes', zh: 'Metaspace 已耗尽'}
    reason: '^.*OutOfMemoryError: (?:Metaspace|Compressed class space)'
    trouble:
      severity: critical
      title: {en: '{node} has no memory left for classes (Metaspace)', zh: '{node} 的 Metaspace 已耗尽'}
      cause: {en: 'The start script limits Metaspace to 320 MB, and agents or plugins load many classes.', zh: '启动脚本将其限制为 320 MB，而 agent 或插件加载了大量类。'}
      remedy: {en: 'Raise -XX:MaxMetaspaceSize in bin/startup.sh (in containers JVM_MMS), then restart {node}. For an application change the option in its java command.', zh: '调大 bin/startup.sh 中的 -XX:MaxMetaspaceSize（容器中为 JVM_MMS），然后重启 {node}。应用则在其 java 命令中修改该参数。'}
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'java.lang.OutOfMemoryError: Metaspace'
      - line: 'java.lang.OutOfMemoryError: Compressed class space'
  - id: reasons.out-of-memory
    says: {en: 'memory ran out', zh: '内存耗尽'}
    reason: '^.*(?:(?<!On)OutOfMemoryError(?!: unable to create)|(?<!.)Java heap space\W{0,8}$|(?<!.)GC overhead limit exceeded\W{0,8}$)'
    trouble:
      severity: critical
      lasting: true
      title: {en: '{node} ran out of memory', zh: '{node} 内存耗尽'}
      cause: {en: 'Java could not get more memory. Any part of the server may have stopped while other parts keep running: it may answer, but no longer sync or push.', zh: '此后服务的某些部分可能已终止而其他部分仍在运行：它可能仍能响应，却不再同步或推送。'}
      remedy: {en: 'Restart it with more memory (JVM_XMX in containers, -Xmx in bin/startup.sh). If the memory fills up again, take a heap dump (-XX:+HeapDumpOnOutOfMemoryError) to see what grows. For an application change the option in its java command.', zh: '加大内存（容器中为 JVM_XMX，否则为 bin/startup.sh 中的 -Xmx）后重启。若内存再次耗尽，用 -XX:+HeapDumpOnOutOfMemoryError 生成堆转储，查看是什么在增长。应用则在其 java 命令中修改该参数。'}
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'Java heap space'
      - line: 'GC overhead limit exceeded'
      - line: 'java.lang.OutOfMemoryError: Java heap space'
    refuses:
      - 'java.lang.OutOfMemoryError: unable to create new native thread'
      - 'java -Xmx2g -XX:+HeapDumpOnOutOfMemoryError -jar nacos-server.jar'
  - id: reasons.too-many-files-of-all
    says: {en: 'the whole machine has no file handles left', zh: '整台机器的文件句柄已用尽'}
    reason: '^.*[Tt]oo many open files in system'
    trouble:
      severity: critical
      title: {en: 'the whole machine of {node} has no file handles left', zh: '{node} 所在机器的文件句柄已用尽'}
      cause: {en: 'The limit for all processes together (fs.file-max) was reached, not the limit for Nacos. Any program on that machine may have used them up.', zh: '这是所有进程合计的上限（fs.file-max），不是 Nacos 进程自身的上限。可能是该机器上的任一程序耗尽了句柄。'}
      remedy: {en: 'Find the program that holds them and restart it: for p in /proc/[0-9]*; do echo "$(ls $p/fd 2>/dev/null | wc -l) $p"; done | sort -rn | head. "cat /proc/sys/fs/file-nr" shows how many are in use.', zh: '找出占用最多的程序并重启：for p in /proc/[0-9]*; do echo "$(ls $p/fd 2>/dev/null | wc -l) $p"; done | sort -rn | head。用 cat /proc/sys/fs/file-nr 查看已用数量。'}
    source: {class: 'Linux', versions: 'all'}
    samples:
      - line: 'java.io.IOException: Too many open files in system'
  - id: reasons.too-many-files
    says: {en: 'too many files or connections are open', zh: '打开的文件或连接过多'}
    reason: '^.*[Tt]oo many open files'
    trouble:
      severity: critical
      title: {en: '{node} cannot open any more files or connections', zh: '{node} 打开的文件或连接已达上限'}
      cause: {en: 'The process reached its limit of open files. Each client connection counts as a file. New clients are refused.', zh: '每个客户端连接都占用一个文件句柄。新客户端会被拒绝。'}
      remedy: {en: 'Raise the limit of the process (ulimit -n, LimitNOFILE of systemd), then restart the node.', zh: '提高进程的上限（ulimit -n、systemd 的 LimitNOFILE），然后重启该节点。'}
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'java.io.IOException: Too many open files'
  - id: reasons.web-port-taken
    says: {en: 'the web server does not start because port {port} is taken', zh: '端口 {port} 被占用，Web 服务器无法启动'}
    reason: '^.*(?:Port|listening on port) (?!\d{0,2}848\b)(?<port>\d{1,5}) (?:(?:was|is) already in use|or configure this application)'
    trouble:
      severity: critical
      follows: [reasons.port-taken]
      title: {en: 'the web server does not start because port {port} is taken', zh: '端口 {port} 被占用，Web 服务器无法启动'}
      cause: {en: 'An earlier run of the program is still there, or another program uses the port. 8080 is the default of Spring Boot, and also of the console of Nacos 3.x.', zh: '该程序上次启动的进程仍在运行，或端口被其他程序占用。8080 是 Spring Boot 的默认端口，也是 Nacos 3.x 控制台的默认端口。'}
      remedy: {en: 'Find the process that listens on the port (ss -ltnp; Windows: netstat -ano). If it is this application, which was started twice, the first one still runs. Otherwise stop it, or give the application another server.port. If you set another port in Nacos, that configuration was not loaded. If Windows shows no process, the port may be reserved: netsh int ipv4 show excludedportrange protocol=tcp. On a Nacos server of 3.x remove server.port and set nacos.console.port or nacos.server.main.port.', zh: '查看谁在监听（ss -ltnp；Windows：netstat -ano）。若是本应用被重复启动，则先启动的那个仍在运行；否则结束该进程，或为应用另设 server.port。若已在 Nacos 中配置了别的端口，说明该配置未被加载。若 Windows 上查不到进程，端口可能被系统保留：netsh int ipv4 show excludedportrange protocol=tcp。在 Nacos 服务端，3.x 请去掉 server.port，改设 nacos.console.port 或 nacos.server.main.port。'}
    source: {class: 'Spring Boot', versions: 'all'}
    samples:
      - line: 'Web server failed to start. Port 8080 was already in use.'
        fields: {port: '8080'}
      - line: 'org.springframework.boot.web.server.PortInUseException: Port 8080 is already in use'
        fields: {port: '8080'}
      - line: 'Identify and stop the process that''s listening on port 8080 or configure this application to listen on another port.'
        fields: {port: '8080'}
    refuses:
      - 'Web server failed to start. Port 8848 was already in use.'
  - id: reasons.port-taken
    says: {en: 'a port is taken by another process', zh: '端口被其他进程占用'}
    reason: '^.*(?:[Aa]ddress already in use|Port \d{1,5} was already in use|port may already be in use|Failed to bind\W{3}.{0,40}9848|Failed to bind\W{3}.{0,40}9849|Failed to bind\W{3}.{0,40}7848|Web server failed to start\W{0,8}$)'
    trouble:
      severity: critical
      title: {en: 'a port that the program needs is taken', zh: '程序需要的端口已被占用'}
      cause: {en: 'An earlier run of the same program is still there, or another program uses the port. A Nacos server uses 8848 and three ports derived from it: 7848, 9848 and 9849. 3.x also uses 8080 for the console.', zh: '同一程序上次启动的进程仍在运行，或端口被其他程序占用。Nacos 服务端使用 8848，以及由它推算的 7848、9848、9849；3.x 还使用控制台端口 8080。'}
      remedy: {en: 'Find the process that listens on the port (ss -ltnp; Windows: netstat -ano). Stop it, or change server.port: every instance of an application needs its own. If you never chose that port, look for SERVER_PORT or a similar environment variable, and for -Dserver.port. If Windows shows none, the port may be reserved: netsh int ipv4 show excludedportrange protocol=tcp. On Nacos 3.x remove server.port, which gives server and console one port, and set nacos.server.main.port or nacos.console.port. With several servers on one host, use main ports such as 8848, 8858 and 8868.', zh: '查看谁在监听（ss -ltnp；Windows：netstat -ano），结束该进程或修改 server.port：应用的每个实例都需要各自的端口。若从未配置过该端口，检查 SERVER_PORT 之类的环境变量和 -Dserver.port。若 Windows 上查不到进程，端口可能被系统保留：netsh int ipv4 show excludedportrange protocol=tcp。Nacos 3.x 请去掉 server.port（它会让服务端和控制台使用同一端口），改设 nacos.server.main.port 或 nacos.console.port；同一主机上多个服务可用 8848、8858、8868 作主端口。'}
    source: {class: 'JVM, Tomcat', versions: 'all'}
    samples:
      - line: 'Failed to bind ... 9848'
      - line: 'Failed to bind ... 9849'
      - line: 'Failed to bind ... 7848'
      - line: 'Web server failed to start'
      - line: 'java.net.BindException: Address already in use'
      - line: 'Web server failed to start. Port 8848 was already in use.'
      - line: 'The Tomcat connector configured to listen on port 8848 failed to start. The port may already be in use or the connector may be misconfigured.'
  - id: reasons.token-key
    says: {en: 'the secret key of the login tokens is too short or not Base64', zh: '登录令牌的密钥过短或不是 Base64'}
    reason: '^.*(?:must great than or equal 32 bytes|the length of secret key|key byte array is \d{1,9} bits|key byte array\W{3}.{0,40}not secure enough|WeakKeyException\W{0,8}$|NACOS_AUTH_TOKEN must be set\W{0,8}$|env NACOS_AUTH_TOKEN\W{3}.{0,40}Base64 String)'
    trouble:
      severity: critical
      title: {en: 'the secret key of the login tokens is too short or not Base64', zh: '登录令牌的密钥过短或不是 Base64'}
      cause: {en: 'Since 2.2.0.1 Nacos has no default key. It needs one of its own, and some versions need it even with authentication off.', zh: '2.2.0.1 起 Nacos 不再提供默认密钥，必须自行配置；部分版本即使未开启鉴权也需要。'}
      remedy: {en: 'Make a key of at least 32 bytes in Base64: openssl rand -base64 32. Write it into nacos.core.auth.plugin.nacos.token.secret.key (in containers NACOS_AUTH_TOKEN), the same on all nodes. Set the server identity with it, or the next start may fail over that: nacos.core.auth.server.identity.key and .value (NACOS_AUTH_IDENTITY_KEY and NACOS_AUTH_IDENTITY_VALUE).', zh: '用 openssl rand -base64 32 生成至少 32 字节并经 Base64 编码的密钥。在所有节点上把它写入 nacos.core.auth.plugin.nacos.token.secret.key（容器中为 NACOS_AUTH_TOKEN）。同时设置服务端标识，否则下次启动可能因它失败：nacos.core.auth.server.identity.key 和 .value（NACOS_AUTH_IDENTITY_KEY 和 NACOS_AUTH_IDENTITY_VALUE）。'}
      unless: [unattributed]
    source: {class: 'JwtTokenManager', versions: '>=2.1.2'}
    samples:
      - line: 'secret key must great than or equal 32 bytes'
      - line: 'the length of secret key'
      - line: 'key byte array is 3 bits'
      - line: 'key byte array ... not secure enough'
      - line: 'WeakKeyException'
      - line: 'NACOS_AUTH_TOKEN must be set'
      - line: 'env NACOS_AUTH_TOKEN ... Base64 String'
      - line: 'java.lang.IllegalArgumentException: the length of secret key must great than or equal 32 bytes; And the secret key  must be encoded by base64.'
      - line: 'io.jsonwebtoken.security.WeakKeyException: The specified key byte array is 96 bits which is not secure enough for any JWT HMAC-SHA algorithm.'
      - line: 'the length of must great than or equal 32 bytes; And the secret key must be encoded by base64'
  - id: reasons.java-too-old
    says: {en: 'the installed Java is too old for the program or one of its libraries', zh: '当前 Java 对该程序或其某个依赖来说过旧'}
    reason: '^.*(?:UnsupportedClassVersionError|class file version \d{1,9}\.0\W{0,8}$|compiled by a more recent version)'
    trouble:
      severity: critical
      title: {en: 'the installed Java is too old for the program or one of its libraries', zh: '当前 Java 对该程序或其某个依赖来说过旧'}
      cause: {en: 'Nacos 3.x needs Java 17, earlier versions Java 8.', zh: 'Nacos 3.x 需要 Java 17，更早的版本需要 Java 8。'}
      remedy: {en: 'Install a newer Java and point JAVA_HOME to it: the start script uses that one, not the one in PATH. Class file version 61 needs Java 17, 55 needs Java 11, and 52 needs Java 8. To stay on Java 8, use Nacos 2.x, and Spring Boot 2 in applications.', zh: '安装更新的 Java 并让 JAVA_HOME 指向它（启动脚本优先使用 JAVA_HOME，而不是 PATH）。class 文件版本 61 需要 Java 17，55 需要 Java 11，52 需要 Java 8。若必须使用 Java 8，请用 Nacos 2.x，应用使用 Spring Boot 2。'}
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'class file version 61.0'
      - line: 'compiled by a more recent version'
      - line: 'java.lang.UnsupportedClassVersionError: com/alibaba/nacos/Nacos'
      - line: 'com/alibaba/nacos/Nacos has been compiled by a more recent version of the Java Runtime (class file version 61.0)'
  - id: reasons.port-not-known-yet
    says: {en: 'a node looked for itself before it knew its port', zh: '节点在得知自身端口之前查找了自己'}
    harmless: true
    reason: '^.*unable to find local peer: [\w.-]{1,128}:0, all peers: \[\]'
    trouble:
      severity: notice
      title: {en: 'a node looked for itself before it knew its port', zh: '节点在得知自身端口之前查找了自己'}
      cause: {en: 'A task of the naming module ran in the first seconds of a start, before the port was open.', zh: '命名模块的一个任务在启动的最初几秒、端口打开之前就运行了。'}
      remedy: {en: 'There is nothing to do if the node came up.', zh: '只要节点已启动完成，就无需处理。'}
    source: {class: 'RaftPeerSet', versions: 'all'}
    samples:
      - line: 'java.lang.IllegalStateException: unable to find local peer: 10.0.0.2:0, all peers: []'
  - id: reasons.old-mode-left
    says: {en: 'a node has an empty member list for the raft of 1.x', zh: '节点的 1.x raft 成员列表为空'}
    reason: '^.*unable to find local peer: (?<peer>[^,\s]{1,128}), all peers: \[\]'
    trouble:
      severity: warning
      unless: [starting]
      title: {en: '{peer} has an empty member list for the raft of 1.x', zh: '{peer} 的 1.x raft 成员列表为空'}
      cause: {en: 'The cluster may not have formed: the node uses an address that differs from the one in cluster.conf, or cannot reach the others. In a healthy 2.0 or 2.1 cluster it only means that {peer} has left the 1.x mode and something still sends 1.x requests.', zh: '可能是集群没有组建成功：节点自身地址与 cluster.conf 不一致，或连不上其他节点。若 2.0、2.1 集群运行正常，则只表示 {peer} 已退出 1.x 兼容模式，而仍有调用方使用旧接口。'}
      remedy: {en: 'Check that {peer} is in cluster.conf of all nodes, spelled the same. If not, correct it or set nacos.inetutils.ip-address. If it is, test ports 7848 and 9849 between the nodes. Only if all are UP and 2.x, end the 1.x mode: PUT /nacos/v1/ns/operator/switches?entry=doubleWriteEnabled&value=false', zh: '确认所有节点的 cluster.conf 中都有 {peer} 且写法一致。若没有，修正该文件或设置 nacos.inetutils.ip-address；若有，测试节点间的 7848 和 9849 端口。仅当所有节点均为 UP 且都是 2.x 时，才关闭双写：PUT /nacos/v1/ns/operator/switches?entry=doubleWriteEnabled&value=false'}
      see: https://github.com/alibaba/nacos/issues/10163
    source: {class: 'RaftPeerSet', versions: '2.0.0–2.1.2'}
    samples:
      - line: 'java.io.IOException: failed to req API:http://10.0.0.2:8848/nacos/v1/ns/operator/cluster/state. code:500 msg: caused: unable to find local peer: 10.0.0.2:8848, all peers: [];'
        fields: {peer: '10.0.0.2:8848'}
  - id: reasons.self-unknown
    says: {en: 'a node does not find itself in its own member list', zh: '节点在自己的成员列表中找不到自身'}
    reason: '^.*unable to find local peer: (?<peer>[^,\s]{1,128})'
    trouble:
      severity: critical
      title: {en: '{peer} does not find itself in its own member list', zh: '{peer} 在自己的成员列表中找不到自身'}
      cause: {en: 'The address that it announces is not in its cluster.conf, or is written there differently.', zh: '它对外宣告的地址不在其 cluster.conf 中，或写法不同。'}
      remedy: {en: 'List {peer} in cluster.conf on all nodes exactly as it announces itself, or set nacos.server.ip on it to the address in that file.', zh: '在所有节点的 cluster.conf 中按它宣告的地址列出 {peer}，或在该节点上把 nacos.server.ip 设为列表中的地址。'}
    source: {class: 'RaftPeerSet', versions: '<2.2.0'}
    samples:
      - line: 'java.lang.IllegalStateException: unable to find local peer: 10.0.0.7:8848'
        fields: {peer: '10.0.0.7:8848'}
      - line: 'java.io.IOException: failed to req API:http://10.0.0.2:8848/nacos/v1/ns/operator/cluster/state. code:500 msg: caused: unable to find local peer: 10.0.0.2:8848, all peers: [10.0.0.3:8848];'
        fields: {peer: '10.0.0.2:8848'}
  - id: reasons.native-library
    says: {en: 'a library of the system cannot be loaded', zh: '无法加载系统库'}
    reason: '^.*UnsatisfiedLinkError: (?<name>\S{1,200})'
    trouble:
      severity: critical
      title: {en: 'a system library cannot be loaded', zh: '无法加载系统库'}
      cause: {en: 'The library is missing, or was built for another system or processor.', zh: '该库缺失，或面向其他系统或处理器。'}
      remedy: {en: 'Read the rest of that line: it names what is missing. The official image nacos/nacos-server has all required libraries.', zh: '该行其余部分说明了缺少的内容。官方镜像 nacos/nacos-server 已包含所需的库。'}
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'java.lang.UnsatisfiedLinkError: /tmp/liba.so: undefined symbol: b'
        fields: {name: '/tmp/liba.so:'}
  - id: reasons.raft-start
    says: {en: 'a raft group does not start', zh: 'raft 组无法启动'}
    reason: '^.*(?:Fail to init node, please see|Fail to init node\W{0,8}$)'
    trouble:
      severity: critical
      wraps: true
      title: {en: 'a raft group of {node} does not start', zh: '{node} 的 raft 组无法启动'}
      cause: {en: 'The data in data/protocol/raft are damaged, or another Nacos uses the same data directory: an old process, or a container with the same volume.', zh: 'data/protocol/raft 中的数据损坏，或另一个 Nacos（旧进程、挂载同一个卷的容器）在使用同一数据目录。'}
      remedy: {en: 'logs/alipay-jraft.log has the reason. If a file is locked, end the other Nacos or give each one its own data directory (-Dnacos.home, or its own volume).', zh: '原因见 logs/alipay-jraft.log。若文件被锁，结束另一个 Nacos，或为每个实例指定独立的数据目录（-Dnacos.home 或独立的卷）。'}
      last-resort: {risk: raft-node, en: 'Only if the log says that files are damaged', zh: '仅当日志提示文件损坏时'}
      unless: [application]
      see: https://github.com/alibaba/nacos/issues/11959
    source: {class: 'JRaft', versions: '>=1.3.0'}
    samples:
      - line: 'Fail to init node'
      - line: 'java.lang.IllegalStateException: Fail to init node, please see the logs to find the reason.'
  - id: reasons.server-null
    says: {en: 'a Nacos server failed with a NullPointerException', zh: 'Nacos 服务端出现空指针异常'}
    reason: '^.*errCode: ?500, ?errMsg: ?java\.lang\.NullPointerException'
    trouble:
      severity: critical
      title: {en: 'a Nacos server failed with a NullPointerException', zh: 'Nacos 服务端出现空指针异常'}
      cause: {en: 'This is usually a bug of Nacos or of a plugin. Clusters of 2.2.3 and 1.4.6 with the embedded database (Derby) have a known bug: they do not start, or cannot read configurations.', zh: '这通常是 Nacos 或插件的缺陷。使用内嵌数据库（Derby）的 2.2.3 和 1.4.6 集群有一个已知缺陷：无法启动或无法读取配置。'}
      remedy: {en: 'Check version and storage. In a cluster of 2.2.3 or 1.4.6 with the embedded database (embeddedDumpService) this is a known bug: upgrade Nacos or use MySQL. Otherwise the first frame below the last "Caused by" in logs/nacos.log names the part that failed.', zh: '确认版本和存储方式。若是使用内嵌数据库（embeddedDumpService）的 2.2.3 或 1.4.6 集群，这是已知缺陷：升级 Nacos 或改用 MySQL。否则查看 logs/nacos.log 中最后一个 Caused by 下的第一帧，确定出错的模块。'}
      see: https://github.com/alibaba/nacos/issues/10657
    source: {class: 'NacosRuntimeException', versions: 'all'}
    samples:
      - line: 'errCode: 500, errMsg: java.lang.NullPointerException'
  - id: reasons.dump-failed
    says: {en: 'the configurations could not be read from the database', zh: '无法从数据库读取配置'}
    reason: '^.*Nacos Server did not start because dumpservice bean construction failure'
    trouble:
      severity: critical
      wraps: true
      title: {en: 'the Nacos server could not read the configurations from its database, so it did not start', zh: 'Nacos 服务端 无法从数据库读取配置，因此没有启动'}
      cause: {en: 'This line only wraps the real error. Most often the database does not answer, refuses the login, or lacks the tables of this version. With the embedded database it can be a missing raft leader or a bug of Nacos.', zh: '这一行只是外层异常。最常见的是数据库无响应、拒绝登录或表结构与版本不符；使用内嵌数据库时，也可能是 raft 没有 leader 或 Nacos 自身的缺陷。'}
      remedy: {en: 'Read the next line and the last "Caused by": they name the error. With MySQL, try the login of db.url.0 from this host and compare the tables with conf/mysql-schema.sql. With the embedded database in a cluster, read logs/alipay-jraft.log.', zh: '查看下一行和最后一个 Caused by，那里有具体错误。使用 MySQL 时，在本机用 db.url.0 的账号登录验证，并对照 conf/mysql-schema.sql 核对表结构；集群使用内嵌数据库时查看 logs/alipay-jraft.log。'}
    source: {class: 'DumpService', versions: 'all'}
    samples:
      - line: 'com.alibaba.nacos.api.exception.NacosException: Nacos Server did not start because dumpservice bean construction failure :'
  - id: reasons.no-raft-leader
    says: {en: 'a raft group has no leader', zh: 'raft 组没有 leader'}
    reason: '^.*(?:[Ff]ail to get leader of group |The Raft Group \[)(?<raftGroup>[\w-]{1,64}+)'
    trouble:
      severity: info
      title: {en: 'the raft group {raftGroup} has no leader', zh: 'raft 组 {raftGroup} 没有 leader'}
      cause: {en: 'None of the members that were asked knew a leader.', zh: '被询问的成员都不知道 leader。'}
      remedy: {en: 'Check that most members run and reach each other at port 7848, and start once without any -javaagent (SkyWalking).', zh: '确认多数成员在运行且彼此能访问 7848 端口，并去掉 -javaagent（SkyWalking）启动一次。'}
      last-resort: {risk: raft-all, en: 'If logs/alipay-jraft.log shows old addresses', zh: '若 logs/alipay-jraft.log 中出现旧地址'}
    source: {class: 'CliServiceImpl, JRaftServer', versions: '>=1.3.0'}
    samples:
      - line: 'java.lang.IllegalStateException: Fail to get leader of group naming_instance_metadata, Unknown leader, Unknown leader, Unknown leader'
        fields: {raftGroup: 'naming_instance_metadata'}
      - line: 'com.alibaba.nacos.core.distributed.raft.exception.NoLeaderException: The Raft Group [naming_service_metadata] did not find the Leader node'
        fields: {raftGroup: 'naming_service_metadata'}
  - id: reasons.peer-unhealthy
    says: {en: 'this node holds the other one for unhealthy', zh: '本节点认为对方不健康'}
    reason: '^.*caused by target server (?<peer>[^\s]{1,128}) unhealthy'
    trouble:
      severity: info
      title: {en: '{node} considers {peer} unhealthy', zh: '{node} 认为 {peer} 不健康'}
      cause: {en: 'The node has no connection to port 9849 of the other node, or got no answer to its reports.', zh: '它与对方的 9849 端口没有连接，或上报没有得到响应。'}
      remedy: {en: 'Check that {peer} runs and is reachable from {node} at port 9849 (8848 + 1001).', zh: '确认 {peer} 在运行，且 {node} 能访问其 9849 端口（8848 + 1001）。'}
    source: {class: 'DistroClientTransportAgent', versions: '>=2.0.0'}
    samples:
      - line: 'com.alibaba.nacos.core.distributed.distro.exception.DistroException: [DISTRO-EXCEPTION][DISTRO] Cancel get snapshot caused by target server 10.0.0.2:8848 unhealthy'
        fields: {peer: '10.0.0.2:8848'}
  - id: reasons.client-shut-down
    says: {en: 'the client was used after it had been shut down', zh: '客户端在关闭之后仍被使用'}
    reason: '^.*[Cc]lient not connected, ?current status: ?SHUTDOWN'
    trouble:
      severity: notice
      unless: [starting]
      title: {en: 'the client was used after it had been shut down', zh: '客户端在关闭之后仍被使用'}
      cause: {en: 'The application closed the client, usually during shutdown, and one of its threads still sent a request. The server and the network are not the cause.', zh: '应用已关闭该客户端（通常是因为应用正在退出），但仍有线程发送请求。这与服务端和网络无关。'}
      remedy: {en: 'If the application is shutting down, do nothing. If it keeps running, find the code that calls shutDown(), and create a new client after that call.', zh: '若发生在应用退出时则无需处理。若应用仍在运行，请查明是谁调用了 shutDown()，并在其后重新创建客户端。'}
    source: {class: 'RpcClient', versions: 'all'}
    samples:
      - line: 'Client not connected, current status:SHUTDOWN'
      - line: 'client not connected,current status: SHUTDOWN'
  - id: reasons.go-not-connected
    says: {en: 'the client has no connection to a Nacos server', zh: '客户端没有连上 Nacos 服务端'}
    reason: '^.*\bclient not connected, ?current status: ?STARTING'
    trouble:
      severity: warning
      unless: [starting, disturbed, reconnected]
      follows: [remote-client.own-host, remote-client.check-failed, reasons-java.grpc-, reasons-others.refused-grpc, reasons-network., reasons.host-unknown, reasons-work.abilities]
      title: {en: 'the client has no connection to a Nacos server', zh: '客户端没有连上 Nacos 服务端'}
      cause: {en: 'Port 9848 (the main port plus 1000) is closed, or the address is wrong. Other causes: the server is down or is 1.x, a proxy or VPN is in the way, libraries conflict, or the client starts too slowly (little CPU or memory).', zh: '9848 端口（主端口 +1000）不通或地址有误；也可能是服务端未运行或仍是 1.x、经过了代理或 VPN、依赖冲突，或客户端启动太慢（CPU、内存不足）。'}
      remedy: {en: 'Run on the client host: nc -vz HOST 9848 (main port + 1000). If it fails, start Nacos or open the port (Docker: -p 9848:9848; nginx: stream; Kubernetes: a NodePort 1000 above the main one). If it answers, check the address that the client uses, that any proxy forwards this port as TCP and not as HTTP, and the first error in its log. Try the IP in place of a host name.', zh: '在客户端主机执行 nc -vz HOST 9848（主端口 +1000）。不通则启动 Nacos 或放行该端口（Docker：-p 9848:9848；nginx：用 stream 转发；Kubernetes：NodePort 须比主端口大 1000）。若能通，检查客户端实际使用的地址、代理是否以 TCP（而非 HTTP）转发该端口，以及客户端日志中的第一条错误。可尝试用 IP 代替主机名。'}
    source: {class: 'nacos-sdk-go', versions: '>=2.0.0'}
    samples:
      - line: 'register instance failed: client not connected, current status:STARTING'
  - id: reasons.dotnet-not-connected
    says: {en: 'the client has no connection to a Nacos server', zh: '客户端没有连上 Nacos 服务端'}
    reason: '^.*Nacos\.V2\.Exceptions\.NacosException.{0,40}Client not connected'
    trouble:
      severity: warning
      unless: [starting, disturbed, reconnected]
      follows: [remote-client.own-host, remote-client.check-failed, reasons-java.grpc-, reasons-others.refused-grpc, reasons-network., reasons.host-unknown, reasons-work.abilities]
      title: {en: 'the client has no connection to a Nacos server', zh: '客户端没有连上 Nacos 服务端'}
      cause: {en: 'Port 9848 (the main port plus 1000) is closed, or the address is wrong. Other causes: the server is down or is 1.x, a proxy or VPN is in the way, libraries conflict, or the client starts too slowly (little CPU or memory).', zh: '9848 端口（主端口 +1000）不通或地址有误；也可能是服务端未运行或仍是 1.x、经过了代理或 VPN、依赖冲突，或客户端启动太慢（CPU、内存不足）。'}
      remedy: {en: 'Run on the client host: nc -vz HOST 9848 (main port + 1000). If it fails, start Nacos or open the port (Docker: -p 9848:9848; nginx: stream; Kubernetes: a NodePort 1000 above the main one). If it answers, check the address that the client uses, that any proxy forwards this port as TCP and not as HTTP, and the first error in its log. With a 1.x server set ConfigUseRpc and NamingUseRpc to false.', zh: '在客户端主机执行 nc -vz HOST 9848（主端口 +1000）。不通则启动 Nacos 或放行该端口（Docker：-p 9848:9848；nginx：用 stream 转发；Kubernetes：NodePort 须比主端口大 1000）。若能通，检查客户端实际使用的地址、代理是否以 TCP（而非 HTTP）转发该端口，以及客户端日志中的第一条错误。服务端为 1.x 时把 ConfigUseRpc 和 NamingUseRpc 设为 false。'}
    source: {class: 'nacos-sdk-csharp', versions: '>=2.0.0'}
    samples:
      - line: 'Nacos.V2.Exceptions.NacosException: Client not connected,current status: STARTING'
  - id: reasons.client-not-connected
    says: {en: 'the client has no connection to a Nacos server', zh: '客户端没有连上 Nacos 服务端'}
    reason: '^.*[Cc]lient not connected(?:, ?current status:? ?(?!UNHEALTHY|SHUTDOWN)[A-Z]{1,20}|， ?current status.{1,4}STARTING|, ?current[ a-z:]{0,9}$|(?<=Exception: Client not connected|ErrMsg:Client not connected)$)'
    trouble:
      severity: warning
      unless: [starting, disturbed, reconnected]
      follows: [remote-client.own-host, remote-client.check-failed, reasons-java.grpc-, reasons-others.refused-grpc, reasons-network., reasons.host-unknown, reasons-work.abilities]
      title: {en: 'the client has no connection to a Nacos server', zh: '客户端没有连上 Nacos 服务端'}
      cause: {en: 'Port 9848 (the main port plus 1000) is closed, or the address is wrong. Or the connection was not ready in time: the application started before Nacos, or too slowly (little CPU or memory, or a slow look-up of its own host name). Other causes: the server is down or is 1.x, a proxy or VPN is in the way, libraries conflict.', zh: '9848 端口（主端口 +1000）不通或地址有误；或连接未及时建立：应用先于 Nacos 启动，或启动太慢（CPU、内存不足，或本机主机名解析慢）。也可能是服务端未运行或仍是 1.x、经过了代理或 VPN、依赖冲突。'}
      remedy: {en: 'Run on the client host: nc -vz HOST 9848 (main port + 1000). If it fails, start Nacos or open the port (Docker: -p 9848:9848; nginx: stream; Kubernetes: a NodePort 1000 above the main one). If it answers, see that a load balancer forwards it as TCP, and start the application again once Nacos is ready. If the look-up of the local host name is slow, add that name to /etc/hosts. The first error in ~/logs/nacos/remote.log shows the address that was tried, or a missing class. If your settings are right and it still fails, upgrade the client. A GraalVM native image needs reflection metadata for it.', zh: '在客户端主机执行 nc -vz HOST 9848（主端口 +1000）。不通则启动 Nacos 或放行该端口（Docker：-p 9848:9848；nginx：用 stream 转发；Kubernetes：NodePort 须比主端口大 1000）。若能通，确认负载均衡按 TCP 转发该端口，并等 Nacos 就绪后重新启动应用。若本机主机名解析很慢，把它加入 /etc/hosts。~/logs/nacos/remote.log 中的第一条错误会给出实际连接的地址或缺少的类。若配置无误而问题依旧，请升级客户端。GraalVM 原生镜像还需要客户端的反射元数据。'}
      see: https://github.com/alibaba/nacos/issues/12174
    source: {class: 'RpcClient', versions: '>=2.0.0'}
    samples:
      - line: 'ErrCode:-401, ErrMsg:Client not connected, current status:STARTING'
      - line: 'ErrCode:-401, ErrMsg:Client not connected, current sta'
      - line: 'com.alibaba.nacos.api.exception.NacosException: Client not connected'
      - line: 'ErrCode:-401, ErrMsg:Client not connected'
      - line: 'Client not connected，current status：STARTING'
      - line: 'Client not connected, current status STARTING'
    refuses:
      - 'com.alibaba.nacos.api.exception.NacosException: Client not connected,current status:UNHEALTHY'
      - 'Client not connected, current status:SHUTDOWN'
  - id: reasons.connection-given-up
    says: {en: 'the client had lost its connection to Nacos', zh: '客户端与 Nacos 的连接已断'}
    reason: '^.*(?:current status: ?UNHEALTHY|not connected\W{3}.{0,40}UNHEALTHY|Server healthy check fail\W{3}.{0,40}currentConnection|Request stream error, switch server\W{0,8}$)'
    trouble:
      severity: warning
      unless: [starting, disturbed, reconnected]
      title: {en: 'the client had lost its connection to Nacos', zh: '客户端与 Nacos 的连接已断'}
      cause: {en: 'Nacos was stopped or restarted, the server or the application was paused, or something between them cut the connection. The connection had worked before.', zh: '该连接此前是正常的。可能是 Nacos 停止或重启、服务端或应用停顿，或中间设备断开了连接。'}
      remedy: {en: 'Run nc -vz HOST 9848 (main port + 1000) on this host. If nothing answers, start Nacos, or wait until it is ready. If it answers and requests still fail, the client is stuck: restart the application and upgrade its Nacos client. If they work again but this repeats, look for long garbage collections, full CPUs and proxies that end idle connections.', zh: '在本机执行 nc -vz HOST 9848（主端口 + 1000）。若无响应，请启动 Nacos 或等它就绪。若端口能通而请求仍然失败，说明客户端卡住了：重启应用并升级 Nacos 客户端。若请求已恢复但问题反复出现，排查长时间 GC、CPU 占满和断开空闲连接的代理。'}
    source: {class: 'RpcClient', versions: '>=2.0.0'}
    samples:
      - line: 'current status:UNHEALTHY'
      - line: 'not connected ... UNHEALTHY'
      - line: 'Server healthy check fail ... currentConnection'
      - line: 'Request stream error, switch server'
      - line: 'com.alibaba.nacos.api.exception.NacosException: Client not connected,current status:UNHEALTHY'
      - line: 'ErrCode:-401, ErrMsg:Client not connected, current status:UNHEALTHY'
  - id: reasons.forbidden
    says: {en: 'the server refuses the client: it has no valid login', zh: '服务端拒绝了客户端：没有有效的登录'}
    reason: '^.*(?:ErrCode: ?403|errCode: ?403|http error,? code ?= ?403|HTTP Error 403|"status":403.{0,300}"path":"/nacos)'
    trouble:
      severity: warning
      follows: [client-common.login-failed, reasons-java.login-, reasons-java.cross-login, reasons-login.]
      title: {en: 'the server refuses the client (403)', zh: '服务端拒绝了客户端（403）'}
      cause: {en: 'The client sends no login or a wrong one. The user may also lack permission for the namespace, the token may have expired, or a proxy may have answered.', zh: '客户端没有配置账号或账号有误；也可能是用户没有该命名空间的权限、token 已过期，或 403 来自代理。'}
      remedy: {en: 'Set a username and password that work in the console (in Spring Cloud spring.cloud.nacos.username and .password; other clients have their own settings). If they are set, check that the user may read and write the namespace. If it begins only after hours, the token expired: upgrade the client, and give all nodes the same token key and lifetime.', zh: '配置能登录控制台的用户名和密码（Spring Cloud 为 spring.cloud.nacos.username 和 .password，其他客户端需各自设置）。若已配置，确认该用户有命名空间的读写权限。若运行数小时后才出现，则是 token 过期：升级客户端，并让所有节点使用相同的 token 密钥和有效期。'}
      unless: [application]
    source: {class: 'AuthFilter', versions: 'all'}
    samples:
      - line: 'ErrCode:403, ErrMsg:caused: forbidden'
      - line: 'errCode: 403, errMsg: a'
      - line: 'server error: no right. http error, code=403,msg=a'
      - line: 'urllib.error.HTTPError: HTTP Error 403'
      - line: '{"status":403,"error":"Forbidden","path":"/nacos/v1/ns/instance"}'
      - line: 'http error code=403'
  - id: reasons.host-unknown
    says: {en: 'a host name is not known', zh: '主机名无法解析'}
    reason: '^.*(?:UnknownHostException: |dial tcp: lookup |getaddrinfo (?:ENOTFOUND|EAI_AGAIN) )(?<name>[^\s:\]]{1,200}+)'
    trouble:
      severity: warning
      after: {count: 3, seconds: 60}
      about: name
      unless: [starting, disturbed]
      title: {en: 'the name {name} cannot be resolved', zh: '无法解析主机名 {name}'}
      cause: {en: 'It is the name of a container in another network, of a service that only Nacos knows, or of a pod that is not ready; or it is misspelt.', zh: '它是其他网络中的容器名、只有 Nacos 知道的服务名，或尚未就绪的 Pod 名；也可能拼写有误。'}
      remedy: {en: 'Check that {name} is the right name, and that it resolves on this host. If it names a container, that has to run (docker ps -a) and be in the same Docker network; outside of Docker use the IP address. If it is a service in Nacos, the caller needs a load balancer (spring-cloud-starter-loadbalancer, with @LoadBalanced on the RestTemplate or lb:// in a route). In Kubernetes set publishNotReadyAddresses on the headless service, so that nodes find each other while they start.', zh: '确认 {name} 确是所需的主机名，并在本机解析它。若它是容器名，该容器须在运行（docker ps -a）且处于同一 Docker 网络；在 Docker 之外请改用 IP。若它是 Nacos 中的服务名，调用方需要负载均衡（引入 spring-cloud-starter-loadbalancer，并在 RestTemplate 上加 @LoadBalanced 或在路由中用 lb://）。在 Kubernetes 中为 headless service 设置 publishNotReadyAddresses，使节点启动时能互相发现。'}
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'Caused by: java.net.UnknownHostException: nacos-1.nacos-headless.default.svc.cluster.local'
        fields: {name: 'nacos-1.nacos-headless.default.svc.cluster.local'}
      - line: 'dial tcp: lookup nacos.example on 10.0.0.53:53: no such host'
        fields: {name: 'nacos.example'}
      - line: 'Error: getaddrinfo ENOTFOUND nacos.example'
        fields: {name: 'nacos.example'}
      - line: 'Error: getaddrinfo EAI_AGAIN nacos.example'
        fields: {name: 'nacos.example'}
  - id: reasons.host-as-message
    says: {en: 'a name in Kubernetes probably cannot be resolved', zh: 'Kubernetes 中的某个名称很可能无法解析'}
    reason: '^.*[Ee]xception ?: (?<name>[a-z][\w.-]{1,200}\.svc\.cluster\.local)$'
    trouble:
      severity: warning
      unless: [starting, disturbed]
      after: {count: 3, seconds: 60}
      title: {en: 'the name {name} probably cannot be resolved', zh: '名称 {name} 很可能无法解析'}
      cause: {en: 'Java gives only the name as the message when DNS does not know it.', zh: 'DNS 无法解析某个名称时，Java 的异常信息只有该名称。'}
      remedy: {en: 'Run nslookup {name} in the pod. Check that the other pod exists, the names of service and namespace, and publishNotReadyAddresses: true on the headless service.', zh: '在 Pod 中执行 nslookup {name}。确认对方 Pod 存在、服务名和命名空间正确，且 headless 服务设置了 publishNotReadyAddresses: true。'}
    source: {class: 'Java', versions: 'all'}
    samples:
      - line: 'failed with exception: registry-1.peers.shop.svc.cluster.local'
        fields: {name: 'registry-1.peers.shop.svc.cluster.local'}
  - id: reasons.unregistered
    says: {en: 'the server does not know that connection any more', zh: '服务端已不再认识该连接'}
    reason: '^.*Connection is unregistered'
    trouble:
      severity: info
      title: {en: 'the server does not know that connection any more', zh: '服务端已不再认识该连接'}
      cause: {en: 'The server has closed the connection, as after a pause of the client, or never finished setting it up. The client should open a new one.', zh: '服务端已关闭该连接（例如客户端曾暂停），或连接始终没有建立完成。客户端应当重新建立连接。'}
      remedy: {en: 'If it happens at start, check that the server has finished starting and that any proxy forwards port 9848 as TCP, and read logs/remote-digest.log of the server. If it happens later again and again, look for long pauses of the client (garbage collection) and for proxies that end idle connections. If the client stays without a connection or its instance stays missing, restart it and upgrade it.', zh: '若在启动时出现，请确认服务端已启动完毕、代理按 TCP 转发 9848 端口，并查看服务端的 logs/remote-digest.log。若运行中反复出现，请排查客户端的长时间暂停（垃圾回收）以及会断开空闲连接的代理。若客户端一直没有重连，或其实例一直缺失，请重启并升级客户端。'}
    source: {class: 'GrpcRequestAcceptor', versions: '>=2.0.0'}
    samples:
      - line: 'ErrCode:301, ErrMsg:Connection is unregistered.'
  - id: reasons.refused
    says: {en: 'nothing listens at the other end', zh: '对端没有监听'}
    reason: '^.*(?:[Cc]onnection refused|ECONNREFUSED|actively refused it|目标计算机积极拒绝|拒绝连接)'
    trouble:
      severity: info
      title: {en: 'the connection was refused', zh: '连接被拒绝'}
      cause: {en: 'The host was reached, but nothing listens on that port: the process is not running, or has not started yet.', zh: '主机可达，但该端口没有监听：进程未运行或尚未启动完成。'}
      remedy: {en: 'Check that the process at the other end runs. If it does, check address and port; in a container localhost is the container itself. Nacos clients from 2.0 on need port 9848 (main port + 1000) as well as 8848.', zh: '确认对端进程在运行。若在运行，核对地址和端口；容器内的 localhost 指容器自身。2.0 起的 Nacos 客户端除 8848 外还需要 9848 端口（主端口 +1000）。'}
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'java.net.ConnectException: Connection refused'
      - line: 'dial tcp 10.0.0.2:8848: connect: connection refused'
      - line: 'Error: connect ECONNREFUSED 10.0.0.2:8848'
      - line: 'No connection could be made because the target machine actively refused it. (10.0.0.2:8848)'
      - line: '由于目标计算机积极拒绝，无法连接。 (10.0.0.2:8848)'
      - line: 'java.net.ConnectException: 拒绝连接 (Connection refused)'
      - line: 'java.net.ConnectException: 拒绝连接'
    refuses:
      - 'io.grpc.StatusRuntimeException: UNAVAILABLE: io exception'
  - id: reasons.reset
    says: {en: 'the other end closed the connection', zh: '对端关闭了连接'}
    reason: '^.*(?:[Cc]onnection reset|[Bb]roken pipe|ECONNRESET|socket hang up|远程主机强迫关闭了一个现有的连接)'
    trouble:
      severity: info
      title: {en: 'the other end closed the connection', zh: '对端关闭了连接'}
      cause: {en: 'The other end was restarted or gave up waiting, or something between the two ends idle connections.', zh: '对端重启、等待超时，或中间设备断开了空闲连接。'}
      remedy: {en: 'Read the log of the other end at the same time. If it always happens after the same number of seconds, a load balancer or firewall closes the connection.', zh: '查看对端同一时刻的日志。若每次间隔秒数相同，则是负载均衡或防火墙所为。'}
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'java.io.IOException: Connection reset by peer'
      - line: 'java.net.SocketException: connection reset'
      - line: 'java.io.IOException: Broken pipe'
      - line: 'Error: read ECONNRESET'
      - line: 'Error: socket hang up'
      - line: 'java.io.IOException: 远程主机强迫关闭了一个现有的连接。'
  - id: reasons.timeout
    says: {en: 'no answer came in time', zh: '未及时得到响应'}
    reason: '^.*(?:[Cc]onnect(?:ion)? timed out|[Rr]ead timed out|i/o timeout|ETIMEDOUT|context deadline exceeded|Timeout connecting to|Waited \d{1,9} milliseconds|DEADLINE_EXCEEDED|concurrent\.TimeoutException|连接超时|deadline exceeded after\W{0,8}$)'
    trouble:
      severity: info
      title: {en: 'no answer came in time', zh: '未及时得到响应'}
      cause: {en: 'The other end is paused or is overloaded, or a firewall drops the packets.', zh: '对端停顿或过载，或防火墙丢弃了数据包。'}
      remedy: {en: 'Test the address from this host: nc -vz HOST PORT. If it hangs, check the address and the firewall. If it answers, check the load and garbage collection on both sides.', zh: '在本机测试该地址：nc -vz HOST PORT。卡住则检查地址和防火墙；若能通，检查两端的负载和 GC。'}
    source: {class: 'JVM, gRPC', versions: 'all'}
    samples:
      - line: 'deadline exceeded after'
      - line: 'java.net.SocketTimeoutException: connect timed out'
      - line: 'java.net.ConnectException: 连接超时'
      - line: 'java.net.SocketTimeoutException: Read timed out'
      - line: 'io.netty.channel.ConnectTimeoutException: connection timed out: /10.0.0.2:8848'
      - line: 'dial tcp 10.0.0.2:8848: i/o timeout'
      - line: 'Error: connect ETIMEDOUT 10.0.0.2:8848'
      - line: 'rpc error: code = DeadlineExceeded desc = context deadline exceeded'
      - line: 'caused: Timeout connecting to [/10.0.0.2:8848];'
      - line: 'Waited 3000 milliseconds (plus 1 nanoseconds delay) for a'
      - line: 'io.grpc.StatusRuntimeException: DEADLINE_EXCEEDED: deadline exceeded'
      - line: 'java.util.concurrent.TimeoutException'
  - id: reasons.all-servers-failed
    says: {en: 'the client reached none of its servers', zh: '客户端无法访问任何一个服务端'}
    reason: '^.*[Ff]ailed to req API:.{1,300} after all servers\(\[(?<name>[^\]]{0,200})'
    trouble:
      severity: info
      title: {en: 'the request failed on all servers of the client', zh: '请求在客户端的所有服务端上都失败了'}
      cause: {en: 'The client tried {name} in turn, and each request failed.', zh: '它依次尝试了 {name}。'}
      remedy: {en: 'If a status such as 403, 500 or 503 follows "tried:", a server answered, and its text says why. Otherwise try from that host: curl http://HOST:8848/nacos/v1/console/health/readiness (3.x: /nacos/v3/admin/core/state/readiness), and for clients from 2.0 on nc -vz HOST 9848 (main port + 1000). If one fails, start Nacos or open the port (firewall, security group, NetworkPolicy).', zh: '若 tried: 之后有 403、500、503 等状态码，说明服务端有响应，其内容即原因。否则在该主机执行 curl http://HOST:8848/nacos/v1/console/health/readiness（3.x 为 /nacos/v3/admin/core/state/readiness），2.0 起的客户端还要执行 nc -vz HOST 9848（主端口 + 1000）。不通则启动 Nacos 或开放端口（防火墙、安全组、NetworkPolicy）。'}
    source: {class: 'NamingHttpClientProxy', versions: 'all'}
    samples:
      - line: 'com.alibaba.nacos.api.exception.NacosException: failed to req API:/nacos/v1/ns/instance/list after all servers([10.0.0.1:8848]) tried: a'
        fields: {name: '10.0.0.1:8848'}
  - id: reasons.removal-shortened
    says: {en: 'the server removed an instance because its heartbeats stopped', zh: '实例心跳中断，被服务端自动删除'}
    reason: '^.*\[AUTO-DELETE-IP\] service: (?!.*ip: \{.*\})'
    trouble:
      severity: notice
      title: {en: 'the server removed an instance because its heartbeats stopped', zh: '实例心跳中断，被服务端自动删除'}
      cause: {en: 'An instance that registers over HTTP is removed after 30 seconds without a heartbeat, unless it sets another limit.', zh: '通过 HTTP 注册的实例默认 30 秒没有心跳就会被删除。'}
      remedy: {en: 'If the application was stopped, there is nothing to do. Otherwise check that it sends a heartbeat every 5 seconds, with the same namespace, group, cluster, ip and port as it registered, and look for pauses or heartbeat errors in its log. An instance that sends no heartbeats has to register with ephemeral=false.', zh: '若应用已停止，无需处理。否则确认它每 5 秒发送一次心跳，且命名空间、分组、集群、IP 和端口与注册时一致，并查看其日志中是否有停顿或心跳错误。不发送心跳的实例须以 ephemeral=false 注册。'}
    source: {class: 'ClientBeatCheckTask', versions: 'all'}
    samples:
      - line: '[AUTO-DELETE-IP] service: stock, ip: ...'
    refuses:
      - '[AUTO-DELETE-IP] service: stock, ip: {"ip":"10.0.0.9"}'
  - id: reasons.web-port-not-opened
    says: {en: 'the web server could not open its port', zh: 'Web 服务器无法打开端口'}
    reason: '^.*Unable to start embedded Tomcat server'
    trouble:
      severity: critical
      wraps: true
      title: {en: 'the web server could not open its port', zh: 'Web 服务器无法打开端口'}
      cause: {en: 'The port is taken, or the key store for HTTPS cannot be used.', zh: '端口被占用，或 HTTPS 密钥库不可用。'}
      remedy: {en: 'Read the last "Caused by:". If you set server.ssl.*, check path, password and alias: keytool -list -keystore FILE. Otherwise see who has the port (ss -ltnp), and that server.address is an address of this host.', zh: '查看最后一个 "Caused by:"。若设置了 server.ssl.*，核对路径、密码和别名：keytool -list -keystore FILE。否则查看端口被谁占用（ss -ltnp），并确认 server.address 是本机地址。'}
    source: {class: 'TomcatWebServer', versions: 'all'}
    samples:
      - line: 'org.springframework.boot.web.server.WebServerException: Unable to start embedded Tomcat server'
  - id: reasons.bean-ai-client
    says: {en: 'the application could not set up its AI model or its MCP tools', zh: '应用无法初始化 AI 模型或 MCP 工具'}
    reason: '^.*Error creating bean with name ''(?:chatClientBuilder|toolCallingManager|toolCallbackResolver|\w{0,40}[Mm]cp(?:Sync|Async)?(?:Clients?|ToolCallbacks))''(?!.{0,3000}(?:nested exception is|with message:) (?!java\.lang\.reflect))'
    trouble:
      severity: critical
      wraps: true
      title: {en: 'the application could not set up its AI model or its MCP tools', zh: '应用无法初始化 AI 模型或 MCP 工具'}
      cause: {en: 'Spring AI connects to its MCP servers and reads the key of the model while it starts.', zh: 'Spring AI 在启动时连接 MCP 服务并读取模型的密钥。'}
      remedy: {en: 'Read the last "Caused by:". Start the MCP servers before this application, and see that the Nacos console lists them under the name, version and namespace that it asks for. Check that the api-key of the model is set.', zh: '查看最后一个 "Caused by:"。先启动 MCP 服务再启动本应用，并确认 Nacos 控制台中的名称、版本和命名空间与应用配置一致。确认已设置模型的 api-key。'}
    source: {class: 'Spring AI', versions: 'all'}
    samples:
      - line: 'Error creating bean with name ''toolCallbackResolver'''
      - line: 'Error creating bean with name ''toolCallingManager'''
      - line: 'Error creating bean with name ''mcpToolCallbacks'''
      - line: 'Error creating bean with name ''mcpAsyncClients'''
      - line: 'Error creating bean with name ''mcpSyncClients'' defined in class path resource [a/B.class]'
      - line: 'Error creating bean with name ''chatClientBuilder'''
    refuses:
      - 'Error creating bean with name ''mcpSyncClients'': failed; nested exception is java.lang.IllegalStateException'
      - 'Error creating bean with name ''mcpSyncClients'': threw exception with message: no key'
  - id: reasons.r-nacos-request
    says: {en: 'r-nacos answered a request with an error', zh: 'r-nacos 对请求返回了错误'}
    reason: '^.*\|grpc\|client_request\|[^|]{0,100}\|(?<name>\w{1,60})\|err\|(?!.{0,400}(?:missing field `|invalid type: ))'
    trouble:
      severity: notice
      wraps: true
      title: {en: 'the r-nacos server answered a {name} with an error', zh: 'r-nacos 对 {name} 返回了错误'}
      cause: {en: 'The end of the line gives the reason.', zh: '原因见该行末尾。'}
      remedy: {en: 'If a configuration is not found, compare dataId, group and namespace id with the console. If the connection is not registered, the client connects again by itself. For other reasons, update r-nacos first.', zh: '若是配置不存在，与控制台核对 dataId、group 和命名空间 ID。若是连接未注册，客户端会自动重连。其他原因请先升级 r-nacos。'}
    source: {class: 'r-nacos grpc/server.rs', versions: 'all'}
    samples:
      - line: '|grpc|client_request|1_10.0.0.5:40000|ConfigQueryRequest|err|0.001|shop|'
        fields: {name: 'ConfigQueryRequest'}
    refuses:
      - '|grpc|client_request|1_10.0.0.5:40000|InstanceRequest|err|0.001||invalid type: null'
      - '|grpc|client_request|1_10.0.0.5:40000|InstanceRequest|err|0.001||missing field `port`'
  - id: reasons.start-failed
    says: {en: 'Spring could not start the program', zh: 'Spring 未能启动该程序'}
    reason: '^.*(?:Unable to start (?:embedded |web server|\w{1,8}WebServerApplicationContext)|Error creating bean with name |Failed to start bean ''|Application run failed|APPLICATION FAILED TO START|Error starting Tomcat context|Error starting ApplicationContext|Nacos failed to start\W{0,8}$)'
    trouble:
      severity: critical
      wraps: true
      title: {en: 'the program did not start, and this line does not say why', zh: '程序启动失败，但该行没有说明原因'}
      cause: {en: 'Spring writes this message for nearly every failed start. The reason is in the last "Caused by:" of the same stack trace.', zh: '几乎每次启动失败 Spring 都会写下这样的外层信息，真正的原因在同一堆栈最后一个 “Caused by:” 中。'}
      remedy: {en: 'Read the last "Caused by:", or the end of this line if it is long. An application has it in its console output: often a setting that did not come from Nacos, or a service that it needs at start. A Nacos server has it in logs/nacos.log and logs/start.out: usually the database (db.url.0, or no "-m standalone"), the token key (nacos.core.auth.plugin.nacos.token.secret.key) or a port in use.', zh: '查看最后一个 "Caused by:"；若该行很长，看行尾。应用见控制台输出，常见原因是未从 Nacos 取到配置，或启动时依赖的服务不可用。在 Nacos 服务端，见 logs/nacos.log 和 logs/start.out，通常是数据库（db.url.0，或未加 -m standalone）、token 密钥（nacos.core.auth.plugin.nacos.token.secret.key）或端口被占用。'}
    source: {class: 'Spring', versions: 'all'}
    samples:
      - line: 'Nacos failed to start'
      - line: 'Error starting ApplicationContext.'
      - line: 'org.springframework.boot.web.server.WebServerException: Unable to start embedded Tomcat'
      - line: 'org.springframework.context.ApplicationContextException: Unable to start web server'
      - line: 'ApplicationContextException: Unable to start ServletWebServerApplicationContext due to missing ServletWebServerFactory bean.'
      - line: 'org.springframework.beans.factory.BeanCreationException: Error creating bean with name ''a'': Injection failed'
      - line: 'org.springframework.context.ApplicationContextException: Failed to start bean ''webServerStartStop'''
      - line: 'Error starting Tomcat context. Exception: org.springframework.beans.factory.UnsatisfiedDependencyException'
      - line: 'APPLICATION FAILED TO START'
      - line: 'Application run failed'
  - id: reasons.value-missing
    says: {en: 'the code used a value that is not there', zh: '代码使用了空值'}
    reason: '^.*(?:NullPointerException|NullReferenceException|Cannot invoke \\?".{1,300}" because .{1,300} is null|''NoneType'' object |Cannot read propert(?:y|ies) .{0,60}of (?:undefined|null))'
    trouble:
      severity: info
      wraps: true
      title: {en: 'the code used a value that is not there', zh: '代码使用了空值'}
      cause: {en: 'A setting is empty, or a configuration or service was not found, and the code did not check for that.', zh: '配置项为空，或没有找到配置、服务，而代码没有判空。'}
      remedy: {en: 'Find the first line of the stack trace that is not of the language itself. If it is in Nacos, its client or a plugin, suspect a bug in that version: search the issues of that project for the message, and try the latest patch release. If it is your own code, check that the configuration or instance that it asks for exists in that namespace and group.', zh: '找到堆栈中第一个不属于语言自身的位置。若在 Nacos、其客户端或插件中，多半是该版本的缺陷：在该项目的 issue 中搜索这条报错，并尝试最新的补丁版本。若是自己的代码，确认它请求的配置或实例在该命名空间和分组中存在。'}
    source: {class: 'any program', versions: 'all'}
    samples:
      - line: 'java.lang.NullPointerException: null'
      - line: 'caused: Cannot invoke "java.util.Map.size()" because "shelves" is null;'
      - line: 'System.NullReferenceException: Object reference not set to an instance of an object.'
      - line: 'AttributeError: ''NoneType'' object has no attribute ''get'''
      - line: 'TypeError: Cannot read property ''shelf'' of null'
      - line: 'TypeError: Cannot read properties of undefined (reading ''shelf'')'
      - line: '{"data":"Cannot invoke \"Shelf.size()\" because \"shelf\" is null"}'
  - id: reasons.type-wrong
    says: {en: 'the code got a value of another type than it expects', zh: '代码得到的值与预期类型不符'}
    reason: '^.*(?:ClassCastException|InvalidCastException|argument type mismatch|interface conversion: )'
    trouble:
      severity: info
      wraps: true
      title: {en: 'the code got a value of another type than it expects', zh: '代码得到的值与预期类型不符'}
      cause: {en: 'Two parts are of different versions, or a database driver or plugin returns another type than the usual one.', zh: '两个组件版本不一致，或数据库驱动、插件返回了不同的类型。'}
      remedy: {en: 'Find the first line of the stack trace that is not of the language itself. If it is in Nacos, its client or a plugin, suspect a bug in that version: search the issues of that project for the message, and try the latest patch release. If it is your own code, correct the type.', zh: '找到堆栈中第一个不属于语言自身的位置。若在 Nacos、其客户端或插件中，多半是该版本的缺陷：在该项目的 issue 中搜索这条报错，并尝试最新的补丁版本。若是自己的代码，请修正类型。'}
    source: {class: 'any program', versions: 'all'}
    samples:
      - line: 'java.lang.ClassCastException: class java.lang.Short cannot be cast to class java.lang.Long'
      - line: 'System.InvalidCastException: Specified cast is not valid.'
      - line: 'java.lang.IllegalArgumentException: argument type mismatch'
      - line: 'interface conversion: interface {} is string, not int'
  - id: reasons.jars-mixed
    says: {en: 'a class does not fit the code that uses it', zh: '类与调用它的代码不匹配'}
    reason: '^.*(?:AbstractMethodError|NoSuchFieldError|IncompatibleClassChangeError)'
    trouble:
      severity: info
      wraps: true
      title: {en: 'a class does not fit the code that uses it', zh: '类与调用它的代码不匹配'}
      cause: {en: 'Jars of different versions are mixed, or a plugin was built for another version.', zh: '混用了不同版本的 jar，或插件是为其他版本构建的。'}
      remedy: {en: 'In an application run "mvn dependency:tree -Dverbose" and keep one version of the library that the line names. On a Nacos server start once without the jars in plugins/, then use plugins that were built for this version.', zh: '应用中执行 mvn dependency:tree -Dverbose，只保留该行所指库的一个版本。在 Nacos 服务端，先移走 plugins/ 中的 jar 启动一次，再换用为当前版本构建的插件。'}
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'java.lang.AbstractMethodError: Receiver class shop.Mapper does not define or inherit an implementation of the resolved method'
      - line: 'java.lang.NoSuchFieldError: shelf'
      - line: 'java.lang.IncompatibleClassChangeError: Implementing class'
  - id: reasons.java-stopping
    says: {en: 'the program was already stopping', zh: '程序当时已在停止'}
    reason: '^.*IllegalStateException: Shutdown in progress'
    trouble:
      severity: info
      wraps: true
      title: {en: 'the program was already stopping', zh: '程序当时已在停止'}
      cause: {en: 'This error follows from the shutdown and is not its cause.', zh: '该错误是停止过程的结果，不是原因。'}
      remedy: {en: 'If nobody meant to stop it, read the first error above this one. If there is none, find out who sent the stop signal: a script, systemd, Docker or a probe of Kubernetes.', zh: '若无人主动停止，查看此前的第一条错误。若没有，排查停止信号的来源：脚本、systemd、Docker 或 Kubernetes 探针。'}
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'java.lang.IllegalStateException: Shutdown in progress'
  - id: reasons.server-inside
    says: {en: 'a Nacos server failed while it handled the request', zh: 'Nacos 服务端处理请求时出错'}
    reason: '^.*(?:caused: .{0,40}?errCode: ?500|nacos\.persistence\.exception\.NJdbcException)'
    trouble:
      severity: info
      wraps: true
      title: {en: 'a Nacos server failed while it handled the request', zh: 'Nacos 服务端处理请求时出错'}
      cause: {en: 'The error is inside the server or its database, not in the network or the login.', zh: '错误发生在服务端或其数据库内部，与网络和登录无关。'}
      remedy: {en: 'Read the stack trace in logs/nacos.log of the server at that time. If it names no problem of the database or the disk, suspect a bug in this version: search github.com/alibaba/nacos/issues for the message, and try the latest patch release.', zh: '查看服务端 logs/nacos.log 中该时刻的堆栈。若与数据库或磁盘无关，可能是该版本的缺陷：在 github.com/alibaba/nacos/issues 搜索这条报错，并尝试最新的补丁版本。'}
    source: {class: 'Nacos', versions: 'all'}
    samples:
      - line: 'caused: errCode: 500, errMsg: shelf is required ;'
      - line: 'com.alibaba.nacos.persistence.exception.NJdbcException: shelf is required'
  - id: reasons.annotation-mismatch
    says: {en: 'an annotation does not fit a class that it uses: jars of different versions are mixed', zh: '注解与其引用的类不匹配：混用了不同版本的 jar'}
    reason: '^.*(?:AnnotationFormatError|Invalid default: public abstract |IncompleteAnnotationException|EnumConstantNotPresentException|AnnotationTypeMismatchException)'
    trouble:
      severity: critical
      title: {en: 'an annotation does not fit a class that it uses: jars of different versions are mixed', zh: '注解与其引用的类不匹配：混用了不同版本的 jar'}
      cause: {en: 'A parent POM or a BOM such as spring-cloud-alibaba-dependencies forces an older nacos-api or nacos-client than the starter needs.', zh: '父 POM 或 spring-cloud-alibaba-dependencies 等 BOM 锁定了较旧的 nacos-api 或 nacos-client，低于 starter 所需的版本。'}
      remedy: {en: 'Run mvn dependency:tree -Dverbose and look for the library that the line names. Set the version that the starter needs in dependencyManagement, or remove the starter that you do not use. On a Nacos server start once without the jars in plugins/, then use plugins built for this version.', zh: '执行 mvn dependency:tree -Dverbose，查找该行提到的依赖。在 dependencyManagement 中指定 starter 所需的版本，或移除不用的 starter。在 Nacos 服务端，先移走 plugins/ 中的 jar 启动一次，再换用为该版本构建的插件。'}
    source: {class: 'JDK', versions: 'all'}
    samples:
      - line: 'Invalid default: public abstract com.shop.Kind com.shop.Source.kind()'
      - line: 'java.lang.annotation.AnnotationFormatError'
      - line: 'java.lang.annotation.IncompleteAnnotationException: com.shop.Source missing element kind'
      - line: 'java.lang.EnumConstantNotPresentException: com.shop.Kind.UNSET'
      - line: 'java.lang.annotation.AnnotationTypeMismatchException'
      - line: 'java.lang.annotation.AnnotationFormatError: Invalid default: public abstract com.shop.Kind com.shop.Source.kind()'
  - id: reasons.check-failed
    says: {en: 'the client got no usable answer at the gRPC port of Nacos', zh: '客户端在 Nacos 的 gRPC 端口上没有得到有效响应'}
    reason: '^.*(?:server check fail, ?please check server|Server check fail, ?please check server(?! [^ ,]{0,200} ?, ?port \d{1,5} is available ?, ?error ?=)|Server check fail\W{0,8}$|Server check fail\W{3}.{0,40}9848|Server check fail, port 9848)'
    trouble:
      severity: warning
      wraps: true
      title: {en: 'the client got no usable answer at the gRPC port of Nacos', zh: '客户端在 Nacos 的 gRPC 端口上没有得到有效响应'}
      cause: {en: 'That port (the main port plus 1000) is not open or not mapped, or something on the way drops or changes the packets.', zh: '该端口（主端口 +1000）未开放或未映射，或链路上的设备丢弃、改写了数据包。'}
      remedy: {en: 'Try from the host of the client: nc -vz HOST 9848 (main port + 1000). If it fails, start Nacos, or open or map that port; tests that need no Nacos can set spring.cloud.nacos.discovery.enabled=false and the same for config. If it answers, connect without any proxy or load balancer, and check the network and the load of the server.', zh: '在客户端主机执行 nc -vz HOST 9848（主端口 + 1000）。不通则开放或映射该端口；若能通，绕过代理和负载均衡直连，并检查网络和服务端负载。Nacos 未运行则先启动；不需要 Nacos 的测试可设置 spring.cloud.nacos.discovery.enabled=false，config 同理。'}
    source: {class: 'GrpcClient', versions: 'all'}
    samples:
      - line: 'Server check fail'
      - line: 'Server check fail ... 9848'
      - line: 'Server check fail, port 9848'
      - line: 'Server check fail, please check server reg-1'
      - line: 'GrpcClient: server check fail, please check server reg-1, port 9848 is available'
    refuses:
      - 'Server check fail, please check server 10.0.0.4 ,port 9848 is available , error ={}'
  - id: reasons.frames-damaged
    says: {en: 'gRPC data arrived damaged', zh: '收到的 gRPC 数据已损坏'}
    reason: '^.*Invalid padding ''-?\d{1,12}'''
    trouble:
      severity: warning
      title: {en: 'gRPC data arrived damaged', zh: '收到的 gRPC 数据已损坏'}
      cause: {en: 'A proxy, a security device or a faulty network between client and server drops or changes packets.', zh: '客户端与服务端之间的代理、安全设备或网络故障导致数据包丢失或被改写。'}
      remedy: {en: 'Connect directly to port 9848 of one server. Capture the traffic at both ends and compare it: tcpdump -w nacos.pcap port 9848.', zh: '直连某个服务端的 9848 端口。在两端抓包对比：tcpdump -w nacos.pcap port 9848。'}
    source: {class: 'Netty', versions: 'all'}
    samples:
      - line: 'java.lang.IllegalArgumentException: Invalid padding ''70001''. Padding must be between 0 and 256 (inclusive).'
  - id: reasons.go-no-answer
    says: {en: 'an HTTP request of a Go program got no usable answer', zh: 'Go 程序的 HTTP 请求没有得到有效响应'}
    reason: '^.*(?:Client\.Timeout exceeded while awaiting headers|retry ?\d{1,2} ?times request failed.{1,300}:8848/nacos)'
    trouble:
      severity: warning
      wraps: true
      title: {en: 'an HTTP request of a Go program got no usable answer', zh: 'Go 程序的 HTTP 请求没有得到有效响应'}
      cause: {en: 'The network drops packets, or the server is slow or down.', zh: '网络丢包，或服务端响应慢、已停止。'}
      remedy: {en: 'Try the address from the host of the program: curl -m 5 -i URL. If it answers, check the load of the server, and for Nacos raise TimeoutMs in ClientConfig. With Nacos 2 or later use nacos-sdk-go/v2.', zh: '在程序所在主机测试该地址：curl -m 5 -i URL。若能通，检查服务端负载；访问 Nacos 时可调大 ClientConfig 的 TimeoutMs。Nacos 2 及以后版本请使用 nacos-sdk-go/v2。'}
    source: {class: 'Go', versions: 'all'}
    samples:
      - line: 'retry3times request failed,err=Post "http://10.0.0.4:8848/nacos/v1'
      - line: 'net/http: request canceled (Client.Timeout exceeded while awaiting headers)'
  - id: reasons.python-syntax
    says: {en: 'Python cannot read the source of a module', zh: 'Python 无法解析某个模块的源码'}
    reason: '^.*SyntaxError: (?:invalid syntax|future feature annotations is not defined)'
    trouble:
      severity: critical
      wraps: true
      title: {en: 'Python cannot read the source of a module', zh: 'Python 无法解析某个模块的源码'}
      cause: {en: 'If the file belongs to a package such as nacos, this Python is usually too old for that release. In your own file it is a typing mistake.', zh: '若该文件属于 nacos 等第三方包，通常是 Python 版本低于该包的要求；若是自己的文件，则是语法写错。'}
      remedy: {en: 'Check python --version. Install and run with a current Python 3 (python3 -m pip install nacos-sdk-python), or pin an older release of the package.', zh: '检查 python --version。改用较新的 Python 3 安装和运行（python3 -m pip install nacos-sdk-python），或固定使用该包的旧版本。'}
    source: {class: 'Python', versions: 'all'}
    samples:
      - line: 'SyntaxError: future feature annotations is not defined'
      - line: 'SyntaxError: invalid syntax'
  - id: reasons.console-refused
    says: {en: 'the login or the permissions of this user were refused', zh: '该用户的登录状态或权限未通过校验'}
    reason: '^.*权限认证失败'
    trouble:
      severity: warning
      wraps: true
      title: {en: 'the login or the permissions of this user were refused', zh: '该用户的登录状态或权限未通过校验'}
      cause: {en: 'In the Nacos console, usually the login has expired or the user has no role for this namespace.', zh: '在 Nacos 控制台中，通常是登录已过期，或该用户没有此命名空间的角色。'}
      remedy: {en: 'Log out and in again. As administrator, give the user a role with permission for the namespace. If the administrator is refused too, check that the table roles gives that user ROLE_ADMIN.', zh: '退出后重新登录。用管理员为该用户绑定角色并授予命名空间权限。若管理员也被拒绝，检查 roles 表中该用户是否有 ROLE_ADMIN。'}
      unless: [thrown]
    source: {class: 'console', versions: 'all'}
    samples:
      - line: '权限认证失败'
  - id: reasons.console-syntax
    says: {en: 'the console finds that the content does not fit the chosen format', zh: '控制台发现配置内容与所选格式不符'}
    reason: '^.*(?:配置信息可能有语法错误|onfiguration information may ha(?:ve|s a) syntax error)'
    trouble:
      severity: notice
      title: {en: 'the console finds that the content does not fit the chosen format', zh: '控制台发现配置内容与所选格式不符'}
      cause: {en: 'The wrong format is selected, or YAML has a tab, a wrong indent or an unquoted @ or *. The console can also be wrong.', zh: '格式选错，或 YAML 中有制表符、缩进错误、未加引号的 @ 或 *。也可能是控制台误报。'}
      remedy: {en: 'Select the right format and check the content with a validator. If it is valid, confirm: the console publishes it anyway.', zh: '选择正确的格式，并用校验工具检查内容。若内容无误，点击确定即可发布。'}
    source: {class: 'console', versions: 'all'}
    samples:
      - line: 'Configuration information may have syntax errors.'
      - line: 'The configuration information may has a syntax error.'
      - line: '配置信息可能有语法错误, 确定提交吗?'
  - id: reasons.console-failed
    says: {en: 'Nacos could not finish an action on configurations or namespaces', zh: 'Nacos 未能完成对配置或命名空间的操作'}
    reason: '^.*(?:获取命名空间失败|get the namespace failed|删除配置失败|[Cc]onfig(?:uration)? deletion failed|Failed to config batch deletion|(?:Import|Export) config to server failed|\] Configuration release failed|^(?:导入失败|克隆失败)$)'
    trouble:
      severity: notice
      wraps: true
      title: {en: 'Nacos could not finish an action on configurations or namespaces', zh: 'Nacos 未能完成对配置或命名空间的操作'}
      cause: {en: 'This message does not say why. Usually a permission is missing, or the database is down or has the tables of another version.', zh: '该提示没有说明原因。通常是缺少权限、数据库不可用，或表结构与当前版本不符。'}
      remedy: {en: 'Read the answer to the failed request in the browser (F12, Network). For 403, log in again and check the role. For 500, read logs/nacos.log and logs/config-fatal.log on the server.', zh: '在浏览器中查看失败请求的响应（F12，Network）。403 请重新登录并检查角色；500 请查看服务端的 logs/nacos.log 和 logs/config-fatal.log。'}
      unless: [thrown]
    source: {class: 'console', versions: 'all'}
    samples:
      - line: '导入失败'
      - line: '克隆失败'
      - line: 'get the namespace failed'
      - line: '删除配置失败'
      - line: 'config deletion failed'
      - line: '[Tag] Configuration deletion failed'
      - line: 'Failed to config batch deletion'
      - line: 'Export config to server failed.'
      - line: '[Merge] Configuration release failed'
      - line: '获取命名空间失败'
      - line: 'NacosException: Import config to server failed.'
  - id: reasons.namespace-id-invalid
    says: {en: 'Nacos does not accept the ID of a namespace', zh: 'Nacos 不接受该命名空间 ID'}
    reason: '^.*(?:too long namespaceId, over \d|invalid namespaceId|illegal namespace\b)'
    trouble:
      severity: warning
      wraps: true
      title: {en: 'Nacos does not accept the ID of a namespace', zh: 'Nacos 不接受该命名空间 ID'}
      cause: {en: 'It is too long, or has characters that are not allowed. Often the name was given in place of the ID.', zh: 'ID 过长或含有非法字符，常见于把名称当成了 ID。'}
      remedy: {en: 'Copy the ID from the namespace page of the console. For a new one, use a short ID of letters, digits, - and _.', zh: '从控制台的命名空间页面复制 ID。新建时请使用较短的 ID，只含字母、数字、- 和 _。'}
    source: {class: 'ParamUtils', versions: 'all'}
    samples:
      - line: 'NacosException: invalid namespaceId'
      - line: 'NacosException: illegal namespace'
      - line: 'NacosException: too long namespaceId, over 128'
  - id: reasons.port-range
    says: {en: 'an instance has a port outside of 0 to 65535', zh: '实例的端口不在 0 到 65535 之间'}
    reason: '^.*Required parameter ''port'' type int is require 0 ~ 65535'
    trouble:
      severity: warning
      title: {en: 'an instance has a port outside of 0 to 65535', zh: '实例的端口不在 0 到 65535 之间'}
      cause: {en: 'It is -1, because the application registers before its web server has a port.', zh: '-1：应用在 Web 服务器获得端口之前就发起了注册。'}
      remedy: {en: 'Register with the real port. In Spring Cloud set spring.cloud.nacos.discovery.port.', zh: '使用实际端口注册。Spring Cloud 中可设置 spring.cloud.nacos.discovery.port。'}
    source: {class: 'Instance', versions: 'all'}
    samples:
      - line: 'NacosException: Required parameter ''port'' type int is require 0 ~ 65535'
  - id: reasons.service-absent
    says: {en: 'Nacos does not have the service or instance that a request names', zh: 'Nacos 中没有请求所指的服务或实例'}
    reason: '^.*(?:Exception: service not exist|Exception: instance not found|service Service\{.{1,400}\} is not exist)'
    trouble:
      severity: notice
      wraps: true
      title: {en: 'Nacos does not have the service or instance that a request names', zh: 'Nacos 中没有请求所指的服务或实例'}
      cause: {en: 'The namespace or group differs, or the instance has gone. Nacos removes an empty service after a while.', zh: '命名空间或分组不一致，或实例已下线。空服务过一段时间会被 Nacos 清理。'}
      remedy: {en: 'Compare the namespace ID, group and name with the service list of the console.', zh: '与控制台的服务列表核对命名空间 ID、分组和服务名。'}
    source: {class: 'ServiceControllerV3', versions: 'all'}
    samples:
      - line: 'NacosException: instance not found'
      - line: 'service Service{namespace=''public'', group=''shop'', name=''orders''} is not exist.'
      - line: 'NacosException: service not exist'
  - id: reasons.answer-invalid
    says: {en: 'the client got an answer of a kind that it did not expect', zh: '客户端收到了类型不符的响应'}
    reason: '^.*Server return invalid response'
    trouble:
      severity: warning
      wraps: true
      title: {en: 'the client got an answer of a kind that it did not expect', zh: '客户端收到了类型不符的响应'}
      cause: {en: 'Client and server differ too much in version, or the server answered with an error.', zh: '客户端与服务端版本差异过大，或服务端返回了错误。'}
      remedy: {en: 'Read logs/nacos.log and logs/remote.log of the server at that time, and use a client of the same version as the server.', zh: '查看服务端同一时间的 logs/nacos.log 和 logs/remote.log，并使用与服务端版本一致的客户端。'}
    source: {class: 'NamingGrpcClientProxy', versions: 'all'}
    samples:
      - line: 'NacosException: Server return invalid response'
  - id: reasons.batch-unknown
    says: {en: 'the client cannot deregister a batch that it did not register as one', zh: '客户端无法批量注销并非由它批量注册的实例'}
    reason: '^.*\[Batch deRegistration\] (?:not found all registerInstance|batch deRegister is not BatchInstanceRedoData)'
    trouble:
      severity: warning
      title: {en: 'the client cannot deregister a batch that it did not register as one', zh: '客户端无法批量注销并非由它批量注册的实例'}
      cause: {en: 'batchDeregisterInstance works only after batchRegisterInstance on the same NamingService.', zh: 'batchDeregisterInstance 只能在同一个 NamingService 调用过 batchRegisterInstance 之后使用。'}
      remedy: {en: 'Use the same NamingService, service and group. For a single instance call deregisterInstance.', zh: '使用同一个 NamingService、服务名和分组。单个实例请调用 deregisterInstance。'}
    source: {class: 'NamingGrpcClientProxy', versions: 'all'}
    samples:
      - line: '[Batch deRegistration] batch deRegister is not BatchInstanceRedoData type , instances: []'
      - line: 'NacosException: [Batch deRegistration] not found all registerInstance , serviceName：orders'
  - id: reasons.path-absent
    says: {en: 'the program that answered has nothing at that path', zh: '响应的程序没有该路径'}
    reason: '^.*"status": ?404, ?"error": ?"Not Found"'
    trouble:
      severity: info
      wraps: true
      title: {en: 'the program that answered has nothing at that path', zh: '响应的程序没有该路径'}
      cause: {en: 'Something answered, so the network works. No route or controller has the path.', zh: '已经有程序响应，网络没有问题，只是没有路由或控制器匹配该路径。'}
      remedy: {en: 'Call the service directly with curl. If that works, check Path= and StripPrefix of the gateway route, and that the gateway loaded its routes from Nacos. If not, check the path, server.servlet.context-path, and that the controller is scanned.', zh: '用 curl 直接访问该服务。若正常，检查网关路由的 Path= 和 StripPrefix，以及网关是否从 Nacos 加载了路由；否则检查路径、server.servlet.context-path 和控制器是否被扫描。'}
    source: {class: 'Spring Boot', versions: 'all'}
    samples:
      - line: '{"status":404,"error":"Not Found","path":"/shelf/list"}'
  - id: reasons.path-unserved
    says: {en: 'the gateway probably has no instance for that path', zh: '网关可能没有该路径对应的实例'}
    reason: '^.*"status": ?503, ?"error": ?"Service Unavailable"(?!.{0,300}"/nacos/)'
    trouble:
      severity: info
      wraps: true
      title: {en: 'the gateway probably has no instance for that path', zh: '网关可能没有该路径对应的实例'}
      cause: {en: 'A gateway answers 503 when it finds no instance of the service of a route.', zh: '网关找不到路由所指服务的实例时返回 503。'}
      remedy: {en: 'If a gateway answered, add spring-cloud-starter-loadbalancer to it, and compare the name after lb://, the namespace and the group with the console of Nacos.', zh: '若由网关返回，请为其添加 spring-cloud-starter-loadbalancer，并与 Nacos 控制台核对 lb:// 后的服务名、命名空间和分组。'}
    source: {class: 'Spring Cloud Gateway', versions: 'all'}
    samples:
      - line: '{"status":503,"error":"Service Unavailable","path":"/shelf/list"}'
    refuses:
      - '{"status":503,"error":"Service Unavailable","path":"/nacos/v1/ns/instance"}'
  - id: reasons.request-form
    says: {en: 'Nacos does not take the request in this form', zh: 'Nacos 不接受这种形式的请求'}
    reason: '^.*"status": ?(?:400|405|415),.{0,300}"path": ?"/nacos/v\d'
    trouble:
      severity: info
      wraps: true
      title: {en: 'Nacos does not take the request in this form', zh: 'Nacos 不接受这种形式的请求'}
      cause: {en: 'The method, a parameter or the type of the body does not fit this API.', zh: '请求方法、参数或请求体类型与该接口不符。'}
      remedy: {en: 'Compare method and parameters with the API of your version. Login and publishing need POST with a form, not JSON: curl -X POST URL --data-urlencode "NAME=VALUE". Put the URL in quotes.', zh: '对照所用版本的接口文档核对方法和参数。登录和发布需要 POST 表单而非 JSON：curl -X POST URL --data-urlencode "NAME=VALUE"。URL 请加引号。'}
    source: {class: 'Nacos', versions: 'all'}
    samples:
      - line: '{"status":400,"error":"Bad Request","path":"/nacos/v1/cs/configs"}'
      - line: '{"status":405,"error":"Method Not Allowed","path":"/nacos/v1/auth/login"}'
      - line: '{"status":415,"error":"Unsupported Media Type","path":"/nacos/v2/ns/instance"}'
  - id: reasons.address-unusable
    says: {en: 'an address has a form that the client cannot use', zh: '地址的格式无法使用'}
    reason: '^.*(?:Invalid host or port|IllegalArgumentException: Invalid authority|Expected closing bracket for IPv6 address|Malformed IPv6 address|Invalid DNS name: )'
    trouble:
      severity: warning
      wraps: true
      title: {en: 'an address has a form that the client cannot use', zh: '地址的格式无法使用'}
      cause: {en: 'gRPC and HTTP refuse underscores and spaces in a host name, and old Nacos clients cut IPv6 addresses wrongly.', zh: 'gRPC 和 HTTP 不接受主机名中的下划线和空格；旧版 Nacos 客户端会错误地截断 IPv6 地址。'}
      remedy: {en: 'Write the server address as HOST:8848, with commas between several. Write IPv6 as [2001:db8::2]:8848 and use a current nacos-client, or give the server a host name.', zh: '服务端地址写成 HOST:8848，多个用逗号分隔。IPv6 写成 [2001:db8::2]:8848 并使用较新的 nacos-client，或改用主机名。'}
    source: {class: 'gRPC, java.net.URI', versions: 'all'}
    samples:
      - line: 'java.lang.IllegalArgumentException: Invalid host or port'
      - line: 'java.lang.IllegalArgumentException: Invalid authority: fd00::2:9848'
      - line: 'java.net.URISyntaxException: Expected closing bracket for IPv6 address at index 7'
      - line: 'java.net.URISyntaxException: Malformed IPv6 address at index 3'
      - line: 'java.lang.IllegalArgumentException: Invalid DNS name: shelf host'
  - id: reasons.python-code
    says: {en: 'Python code uses a name or an argument that does not exist', zh: 'Python 代码使用了不存在的名称或参数'}
    reason: '^.*(?:object has no attribute ''|name ''\w{1,60}'' is not defined|cannot access local variable ''|referenced before assignment|got an unexpected keyword argument|required positional argument|dictionary changed size during iteration)'
    trouble:
      severity: info
      wraps: true
      title: {en: 'Python code uses a name or an argument that does not exist', zh: 'Python 代码使用了不存在的名称或参数'}
      cause: {en: 'The code is wrong, or was written for another version of a package. In an error handler this hides the real error.', zh: '代码有误，或是为其他版本的包编写的。若发生在异常处理中，还会掩盖真正的错误。'}
      remedy: {en: 'See the last "File" line. If it is in nacos-sdk-python or another package, that is its bug: pip install -U that package, then read the error that was hidden. If it is your code, follow the README of the installed version: "import nacos" and "v2.nacos" differ.', zh: '查看最后一个 File 行。若位于 nacos-sdk-python 或其他包中，则是它的缺陷：用 pip install -U 升级，再查看被掩盖的错误。若是自己的代码，请按已安装版本的 README 调用：import nacos 与 v2.nacos 的接口不同。'}
    source: {class: 'Python', versions: 'all'}
    samples:
      - line: 'AttributeError: ''Shelf'' object has no attribute ''sise'''
      - line: 'NameError: name ''shelf'' is not defined'
      - line: 'UnboundLocalError: cannot access local variable ''shelf'''
      - line: 'UnboundLocalError: local variable ''shelf'' referenced before assignment'
      - line: 'TypeError: stock() got an unexpected keyword argument ''size'''
      - line: 'TypeError: stock() missing 1 required positional argument: ''size'''
      - line: 'RuntimeError: dictionary changed size during iteration'
  - id: reasons.library-crash
    says: {en: 'the code met a case that it does not handle', zh: '代码遇到了未处理的情况'}
    reason: '^.*(?:panicked at |panic: sync: |Uncaught TypeError: \w{1,40}\\)'
    trouble:
      severity: info
      wraps: true
      title: {en: 'the code met a case that it does not handle', zh: '代码遇到了未处理的情况'}
      cause: {en: 'If the place is in a library, it is its bug, often set off by an answer that it did not expect.', zh: '若出错位置在依赖库中，则是它的缺陷，常由意料之外的响应触发。'}
      remedy: {en: 'The message or the first frame names the file. If it is in the Nacos client or its plugin, upgrade that, and check address, login and namespace: an error or an empty answer of the server often sets it off. In your own code handle the empty case.', zh: '报错或第一个栈帧给出了文件。若位于 Nacos 客户端或其插件中，请升级，并检查地址、登录和命名空间：服务端的错误或空响应常会触发它。若是自己的代码，请处理为空的情况。'}
    source: {class: 'Rust, Go, PHP', versions: 'all'}
    samples:
      - line: 'thread ''main'' panicked at src/shelf.rs:7:9'
      - line: 'panic: sync: negative WaitGroup counter'
      - line: 'PHP Fatal error:  Uncaught TypeError: Shop\Shelf::fill(): Argument #1 must be of type string'
  - id: reasons.client-by-reflection
    says: {en: 'a class of Nacos cannot be created by its name', zh: '无法按名称创建 Nacos 的类'}
    reason: '^.*(?:NoSuchMethodException|InstantiationException|ServiceConfigurationError): com\.alibaba\.nacos\.'
    trouble:
      severity: warning
      wraps: true
      title: {en: 'a class of Nacos cannot be created by its name', zh: '无法按名称创建 Nacos 的类'}
      cause: {en: 'Jars of two versions are mixed, or packing changed them: a native image, shading or obfuscation.', zh: '混用了两个版本的 jar，或打包（原生镜像、shade、混淆）改变了它们。'}
      remedy: {en: 'Keep one version of all nacos jars (mvn dependency:tree -Dincludes=com.alibaba.nacos; on a server plugins/). When shading, merge META-INF/services. A native image needs reflection hints for this class.', zh: '所有 nacos 的 jar 只保留一个版本（mvn dependency:tree -Dincludes=com.alibaba.nacos；服务端检查 plugins/）。使用 shade 时合并 META-INF/services。原生镜像需要为该类声明反射。'}
    source: {class: 'Java', versions: 'all'}
    samples:
      - line: 'java.lang.NoSuchMethodException: com.alibaba.nacos.client.config.NacosConfigService.<init>(java.util.Properties)'
      - line: 'java.lang.InstantiationException: com.alibaba.nacos.client.naming.NacosNamingService'
      - line: 'java.util.ServiceConfigurationError: com.alibaba.nacos.common.remote.Payload: Provider not found'
  - id: reasons.name-not-in-list
    says: {en: 'a value is not one of those that the program knows', zh: '取值不在程序允许的范围内'}
    reason: '^.*No enum constant (?<name>[\w.$]{1,200})'
    trouble:
      severity: info
      wraps: true
      title: {en: 'a value is not one of those that the program knows', zh: '取值不在程序允许的范围内'}
      cause: {en: 'The last part of {name} is the value.', zh: '{name} 的最后一段就是该值。'}
      remedy: {en: 'Find the last word of that name in your settings or request, and check spelling and case. If it is right, the other side is newer: upgrade this one.', zh: '在配置或请求中找到该名称的最后一段，检查拼写和大小写。若无误，说明对端版本更新，请升级本端。'}
    source: {class: 'Java', versions: 'all'}
    samples:
      - line: 'java.lang.IllegalArgumentException: No enum constant com.alibaba.nacos.api.config.ConfigType.huge'
        fields: {name: 'com.alibaba.nacos.api.config.ConfigType.huge'}
  - id: reasons.fragment-not-connected
    says: {en: 'the client has no connection to a Nacos server', zh: '客户端没有连上 Nacos 服务端'}
    reason: '^.*(?:(?<!.)Client not connected\W{0,3}$|(?<!.)current status: ?STARTING|Client not connected\W{3}.{0,40}STARTING|client not connected\W{3}.{0,40}nacos|Fail to connect to server on start up\W{0,8}$|Fail to connect to server\W{3}.{0,40}try to connect|fail to connect server,after trying\W{0,8}$|Send request fail\W{0,8}$|Send request fail\W{3}.{0,40}retryTimes|Nacos server unavailable\W{0,8}$|(?<!.)The client is not connected\W{0,8}$)'
    trouble:
      severity: warning
      wraps: true
      title: {en: 'the client has no connection to a Nacos server', zh: '客户端没有连上 Nacos 服务端'}
      cause: {en: 'Clients from 2.0 on use gRPC at the main port plus 1000, and need a server of 2.0 or later.', zh: '2.0 起的客户端通过主端口 +1000 的 gRPC 端口连接，且要求服务端不低于 2.0。'}
      remedy: {en: 'Run on the client host: nc -vz HOST 9848 (main port + 1000). If it fails, start Nacos, or open or map that port. If it answers, check the server address that the client really uses (config and discovery each have one) and the version of the server.', zh: '在客户端主机执行 nc -vz HOST 9848（主端口 + 1000）。不通则启动 Nacos，或开放或映射该端口；能通则检查客户端实际使用的地址（config 和 discovery 各有一个）和服务端版本。'}
      unless: [thrown]
    source: {class: 'RpcClient', versions: 'all'}
    samples:
      - line: 'The client is not connected'
      - line: 'Client not connected ... STARTING'
      - line: 'client not connected ... nacos'
      - line: 'Fail to connect to server on start up'
      - line: 'Fail to connect to server ... try to connect'
      - line: 'fail to connect server,after trying'
      - line: 'Send request fail'
      - line: 'Send request fail ... retryTimes'
      - line: 'Nacos server unavailable'
      - line: 'Client not connected'
      - line: 'current status:STARTING'
  - id: reasons.fragment-database
    says: {en: 'Nacos could not set up its database connection', zh: 'Nacos 无法建立数据库连接'}
    reason: '^.*\bdb-load-error\W{0,3}$'
    trouble:
      severity: warning
      wraps: true
      title: {en: 'Nacos could not set up its database connection', zh: 'Nacos 无法建立数据库连接'}
      cause: {en: 'A setting is missing, or the database refuses or does not answer.', zh: '缺少配置项，或数据库拒绝连接、没有响应。'}
      remedy: {en: 'Set db.num, db.url.0, db.user.0 and db.password.0 (in containers MYSQL_SERVICE_*), and log in with them by hand. Without a database start with -m standalone.', zh: '设置 db.num、db.url.0、db.user.0 和 db.password.0（容器中为 MYSQL_SERVICE_*），并用它们手工登录验证。不使用数据库时请加 -m standalone 启动。'}
      in-cluster: {en: 'Set db.num, db.url.0, db.user.0 and db.password.0 (in containers MYSQL_SERVICE_*), and log in with them by hand.', zh: '设置 db.num、db.url.0、db.user.0 和 db.password.0（容器中为 MYSQL_SERVICE_*），并用它们手工登录验证。'}
    source: {class: 'ExternalDataSourceServiceImpl', versions: 'all'}
    samples:
      - line: '[db-load-error]'
  - id: reasons.fragment-gone
    says: {en: 'the server no longer has that API', zh: '服务端已不再提供该接口'}
    reason: '^.*(?:\b410 \(?Gone\b|\b501 \(?Not Implemented\b)'
    trouble:
      severity: info
      wraps: true
      title: {en: 'the server no longer has that API', zh: '服务端已不再提供该接口'}
      cause: {en: 'Nacos 3.x has switched off or removed old APIs.', zh: 'Nacos 3.x 关闭或移除了旧接口。'}
      remedy: {en: 'If Nacos answered, upgrade the client or use the paths below /nacos/v3. In 3.0 and 3.1 nacos.core.api.compatibility.admin.enabled=true and nacos.core.api.compatibility.console.enabled=true bring old paths back.', zh: '若由 Nacos 返回，请升级客户端或改用 /nacos/v3 下的路径。3.0 和 3.1 可用 nacos.core.api.compatibility.admin.enabled=true 和 nacos.core.api.compatibility.console.enabled=true 恢复旧路径。'}
    source: {class: 'HTTP', versions: 'all'}
    samples:
      - line: '410 Gone'
      - line: '501 (Not Implemented)'
  - id: reasons.fragment-unavailable
    says: {en: 'the server takes no requests at the moment', zh: '服务端暂时不接受请求'}
    reason: '^.*(?<!.)ErrCode: ?503\W{0,3}$'
    trouble:
      severity: warning
      wraps: true
      title: {en: 'the server takes no requests at the moment', zh: '服务端暂时不接受请求'}
      cause: {en: 'It is starting or DOWN, or a proxy before it finds no server.', zh: '服务端正在启动或处于 DOWN 状态，或前面的代理找不到服务端。'}
      remedy: {en: 'Just after a start, wait a minute. Otherwise ask each node directly, and read its logs/nacos.log and logs/alipay-jraft.log.', zh: '若刚启动，请等待一分钟；否则直接访问各节点，并查看其 logs/nacos.log 和 logs/alipay-jraft.log。'}
    source: {class: 'nacos-client', versions: 'all'}
    samples:
      - line: 'ErrCode:503'
  - id: reasons.fragment-absent
    says: {en: 'what was asked for is not there under that name', zh: '该名称下没有所请求的对象'}
    reason: '^.*(?:配置|服务|命名空间)不存在'
    trouble:
      severity: info
      wraps: true
      title: {en: 'what was asked for is not there under that name', zh: '该名称下没有所请求的对象'}
      cause: {en: 'The name, the group or the namespace differs from the console.', zh: '名称、分组或命名空间与控制台不一致。'}
      remedy: {en: 'Compare name, group and namespace with the console. Give the namespace by its id, not its name; a dataId includes its extension.', zh: '与控制台核对名称、分组和命名空间。命名空间填 ID 而不是名称，dataId 要带扩展名。'}
      unless: [thrown]
    source: {class: 'Nacos', versions: 'all'}
    samples:
      - line: '配置不存在'
      - line: '服务不存在'
      - line: '命名空间不存在'
  - id: reasons.fragment-suspicious
    says: {en: 'a node does not answer the others reliably', zh: '某个节点没有稳定响应其他节点'}
    reason: '^.*状态.{0,9}SUSPICIOUS'
    trouble:
      severity: warning
      wraps: true
      title: {en: 'a node does not answer the others reliably', zh: '某个节点没有稳定响应其他节点'}
      cause: {en: 'The reports to it failed: it is down, slow, or a port between the nodes is closed.', zh: '向它上报失败：节点已停止、响应慢，或节点间端口不通。'}
      remedy: {en: 'From another node test its ports 8848, 9849 and 7848 with nc -vz. Check that cluster.conf and the server identity are the same on all nodes.', zh: '从其他节点用 nc -vz 测试它的 8848、9849 和 7848 端口。确认各节点的 cluster.conf 和服务端身份标识一致。'}
    source: {class: 'console', versions: 'all'}
    samples:
      - line: '节点状态为 SUSPICIOUS'
  - id: reasons.fragment-server-down
    says: {en: 'a server refuses requests: it is starting or DOWN', zh: '服务端拒绝请求：正在启动或处于 DOWN 状态'}
    reason: '^.*(?:server is DOWN\W{0,8}$|server is DOWN\W{3}.{0,40}try again later|503\W{3}.{0,40}server is STARTING|NacosException: Server is starting\W{0,8}$)'
    trouble:
      severity: warning
      wraps: true
      title: {en: 'a server refuses requests: it is starting or DOWN', zh: '服务端拒绝请求：正在启动或处于 DOWN 状态'}
      cause: {en: 'It has not finished its start, or its raft groups have no leader, often after its IP changed.', zh: '尚未启动完成，或 Raft 组没有 Leader，常见于 IP 变化之后。'}
      remedy: {en: 'Just after a start, wait a minute. In a cluster most nodes must run and reach each other at ports 7848 and 9849. A single server needs -m standalone.', zh: '若刚启动，请等待一分钟。集群中多数节点须在运行，且彼此能访问 7848 和 9849 端口。单机需加 -m standalone。'}
      in-cluster: {en: 'Just after a start, wait a minute. In a cluster most nodes must run and reach each other at ports 7848 and 9849.', zh: '若刚启动，请等待一分钟。集群中多数节点须在运行，且彼此能访问 7848 和 9849 端口。'}
      last-resort: {risk: raft-standalone, en: 'If logs/alipay-jraft.log shows old addresses', zh: '若 logs/alipay-jraft.log 中出现旧地址'}
      unless: [thrown]
    source: {class: 'TrafficReviseFilter', versions: 'all'}
    samples:
      - line: 'server is DOWN'
      - line: 'server is DOWN ... try again later'
      - line: '503 ... server is STARTING'
      - line: 'NacosException: Server is starting'
  - id: reasons.fragment-placeholder
    says: {en: 'a setting that the application needs has no value', zh: '应用需要的配置项没有值'}
    reason: '^.*(?:Could not resolve placeholder\W{0,8}$|Could not resolve placeholder\W{3}.{0,40}in value\W{0,8}$|Injection of autowired dependencies failed\W{0,8}$)'
    trouble:
      severity: warning
      wraps: true
      title: {en: 'a setting that the application needs has no value', zh: '应用需要的配置项没有值'}
      cause: {en: 'The configuration was not loaded from Nacos, or it lacks that key.', zh: '配置没有从 Nacos 加载，或其中没有该配置项。'}
      remedy: {en: 'Check that the configuration is loaded: spring.config.import=nacos:DATAID, or bootstrap.yml with spring-cloud-starter-bootstrap. Then compare dataId (with its extension), group and namespace (its id) with the console, and check the spelling of the key.', zh: '确认配置已加载：使用 spring.config.import=nacos:DATAID，或 bootstrap.yml 加 spring-cloud-starter-bootstrap。再与控制台核对 dataId（含扩展名）、group 和 namespace（ID），并检查配置项的拼写。'}
    source: {class: 'Spring', versions: 'all'}
    samples:
      - line: 'Could not resolve placeholder'
      - line: 'Could not resolve placeholder ... in value'
      - line: 'Injection of autowired dependencies failed'
  - id: reasons.fragment-not-parsed
    says: {en: 'a configuration from Nacos cannot be read or parsed', zh: '来自 Nacos 的配置无法读取或解析'}
    reason: '^.*(?:parse data from Nacos error\W{0,8}$)'
    trouble:
      severity: warning
      wraps: true
      title: {en: 'a configuration from Nacos cannot be read or parsed', zh: '来自 Nacos 的配置无法读取或解析'}
      cause: {en: 'Its YAML is wrong, or it has Chinese characters and Java uses another character set.', zh: 'YAML 格式有误，或其中含有中文而 Java 使用了其他字符集。'}
      remedy: {en: 'Start the application with -Dfile.encoding=UTF-8. If it still fails, check indentation and duplicate keys in the console, and that file-extension fits the content.', zh: '启动应用时加上 -Dfile.encoding=UTF-8。若仍失败，在控制台检查缩进和重复的键，并确认 file-extension 与内容相符。'}
    source: {class: 'NacosPropertySourceBuilder', versions: 'all'}
    samples:
      - line: 'parse data from Nacos error'
  - id: reasons.fragment-request-failed
    says: {en: 'a request of the client to Nacos failed; the reason is cut off', zh: '客户端对 Nacos 的请求失败，原因被省略了'}
    reason: '^.*(?:nacos registry\W{3}.{0,40}register failed\W{0,8}$|register failed\.\.\.NacosRegistration\W{0,8}$|failed to send beat\W{0,8}$|\[CLIENT-BEAT\] failed\W{0,8}$|failed to update serviceName\W{0,8}$|create config service error\W{0,8}$|(?<!.)NacosRequestException\W{0,8}$|(?<!.)NacosServerResponseError\W{0,8}$|NacosException\(401\W{0,8}$)'
    trouble:
      severity: warning
      wraps: true
      title: {en: 'a request of the client to Nacos failed; the reason is cut off', zh: '客户端对 Nacos 的请求失败，原因被省略了'}
      cause: {en: 'Nacos does not run, the client has a wrong address, a port is closed, or the login is refused.', zh: 'Nacos 没有运行、客户端地址有误、端口不通，或登录被拒绝。'}
      remedy: {en: 'Run on the client host: nc -vz HOST 8848 and nc -vz HOST 9848 (main port + 1000). If one fails, start Nacos or open the port. If both answer, check the address, username and password that the client really uses, and read the rest of the error.', zh: '在客户端主机执行 nc -vz HOST 8848 和 nc -vz HOST 9848（主端口 +1000）。不通则启动 Nacos 或开放端口；都能通则检查客户端实际使用的地址、用户名和密码，并查看错误的其余部分。'}
    source: {class: 'nacos-client', versions: 'all'}
    samples:
      - line: 'nacos registry ... register failed'
      - line: 'register failed...NacosRegistration'
      - line: 'failed to send beat'
      - line: '[CLIENT-BEAT] failed'
      - line: 'failed to update serviceName'
      - line: 'create config service error'
      - line: 'NacosRequestException'
      - line: 'NacosServerResponseError'
      - line: 'NacosException(401'
  - id: reasons.fragment-login
    says: {en: 'the client could not log in to Nacos', zh: '客户端无法登录 Nacos'}
    reason: '^.*(?:login http request failed\W{0,8}$|\[SecurityProxy\] login\W{3}.{0,40}failed\W{0,8}$)'
    trouble:
      severity: warning
      wraps: true
      title: {en: 'the client could not log in to Nacos', zh: '客户端无法登录 Nacos'}
      cause: {en: 'The main port does not answer, or the server refuses the user.', zh: '主端口没有响应，或服务端拒绝了该用户。'}
      remedy: {en: 'Run on the client host: nc -vz HOST 8848. If it answers, try the same username and password in the console; a new server of 2.4 or later first asks there for the password of the user nacos. If the server has logins off, remove both from the client.', zh: '在客户端主机执行 nc -vz HOST 8848。若能通，用相同的用户名和密码登录控制台；2.4 起的新服务端需先在控制台设置 nacos 用户的密码。若服务端未开启鉴权，请从客户端去掉这两项。'}
    source: {class: 'SecurityProxy', versions: 'all'}
    samples:
      - line: 'login http request failed'
      - line: '[SecurityProxy] login ... failed'
  - id: reasons.fragment-cache
    says: {en: 'the client cannot use its local copy of the instances', zh: '客户端无法使用本地的实例缓存'}
    reason: '^.*(?:\[NA\] failed to write cache\W{0,8}$|failed to read cache file\W{0,8}$)'
    trouble:
      severity: notice
      wraps: true
      title: {en: 'the client cannot use its local copy of the instances', zh: '客户端无法使用本地的实例缓存'}
      cause: {en: 'The directory is not writable, or a file in it is damaged.', zh: '目录不可写，或其中的文件已损坏。'}
      remedy: {en: 'Check the rights and free space of ~/nacos/naming, or delete its files: the client fetches the lists again.', zh: '检查 ~/nacos/naming 的权限和剩余空间，或删除其中的文件，客户端会重新获取。'}
    source: {class: 'DiskCache', versions: 'all'}
    samples:
      - line: '[NA] failed to write cache'
      - line: 'failed to read cache file'
  - id: reasons.fragment-no-instance
    says: {en: 'no instance of the service was found', zh: '没有找到该服务的实例'}
    reason: '^.*(?:No servers available for service\W{0,8}$|Load balancer does not contain an instance\W{0,8}$|Unable to find instance for\W{0,8}$|Load balancer does not have available server\W{0,8}$|no ips found for cluster\W{0,8}$|no matched ip found\W{0,8}$)'
    trouble:
      severity: warning
      wraps: true
      title: {en: 'no instance of the service was found', zh: '没有找到该服务的实例'}
      cause: {en: 'The provider is not registered, or it is in another namespace, group or cluster.', zh: '提供者没有注册，或位于其他命名空间、分组或集群。'}
      remedy: {en: 'Look for the service in the console: it needs a healthy instance, under the same name, namespace (its id) and group as the caller uses. If it has one, check that a caller with Spring Cloud 2020 or later has spring-cloud-starter-loadbalancer.', zh: '在控制台查找该服务：须有健康实例，且名称、命名空间（ID）和分组与调用方一致。若都正确，确认 Spring Cloud 2020 起的调用方引入了 spring-cloud-starter-loadbalancer。'}
    source: {class: 'Spring Cloud LoadBalancer', versions: 'all'}
    samples:
      - line: 'No servers available for service'
      - line: 'Load balancer does not contain an instance'
      - line: 'Unable to find instance for'
      - line: 'Load balancer does not have available server'
      - line: 'no ips found for cluster'
      - line: 'no matched ip found'
  - id: reasons.fragment-no-provider
    says: {en: 'Dubbo finds no provider', zh: 'Dubbo 找不到提供者'}
    reason: '^.*(?:No provider available\W{0,8}$|No provider available\W{3}.{0,40}registry\W{0,8}$|Failed to check the status of the service\W{0,8}$)'
    trouble:
      severity: warning
      wraps: true
      title: {en: 'Dubbo finds no provider', zh: 'Dubbo 找不到提供者'}
      cause: {en: 'The provider does not run, or is registered under other names.', zh: '提供者没有运行，或注册的名称不一致。'}
      remedy: {en: 'Start the provider first, and look for it in the console. Compare interface, version, group and the namespace of the registry on both sides. To start without it, set dubbo.consumer.check=false.', zh: '先启动提供者，并在控制台确认已注册。核对两端的接口、version、group 和注册中心的命名空间。若要在没有提供者时启动，设置 dubbo.consumer.check=false。'}
    source: {class: 'Dubbo', versions: 'all'}
    samples:
      - line: 'No provider available'
      - line: 'No provider available ... registry'
      - line: 'Failed to check the status of the service'
  - id: reasons.fragment-database-login
    says: {en: 'the database refuses the user', zh: '数据库拒绝了该用户'}
    reason: '^.*(?:Access denied for user\W{0,8}$)'
    trouble:
      severity: warning
      wraps: true
      title: {en: 'the database refuses the user', zh: '数据库拒绝了该用户'}
      cause: {en: 'The password is wrong, or the user has no rights from this host.', zh: '密码错误，或该用户没有从这台主机访问的权限。'}
      remedy: {en: 'Log in by hand from the same host with db.user.0 and db.password.0 (in containers MYSQL_SERVICE_*; in an application spring.datasource.*). If that fails, correct them or grant the user access from this host.', zh: '在同一主机上用 db.user.0 和 db.password.0（容器中为 MYSQL_SERVICE_*，应用为 spring.datasource.*）手工登录。失败则改正它们，或授权该用户从这台主机访问。'}
    source: {class: 'MySQL', versions: 'all'}
    samples:
      - line: 'Access denied for user'
  - id: reasons.fragment-schema
    says: {en: 'the tables of the database do not fit the program', zh: '数据库表结构与程序不匹配'}
    reason: '^.*(?:Unknown column ''encrypted_data_key''\W{0,8}$|Unknown column\W{3}.{0,40}encrypted_data_key\W{0,8}$|config_info_gray doesn''t exist|Table\W{3}.{0,40}config_info'' doesn''t exist|(?<!.)BadSqlGrammarException\W{0,8}$)'
    trouble:
      severity: warning
      wraps: true
      title: {en: 'the tables of the database do not fit the program', zh: '数据库表结构与程序不匹配'}
      cause: {en: 'The schema was not imported, or belongs to another version.', zh: '没有导入表结构，或表结构属于其他版本。'}
      remedy: {en: 'On a Nacos server import conf/mysql-schema.sql of exactly this version into the empty database. If it already has data, back it up and add the missing tables and columns from that file: encrypted_data_key came with 2.1, config_info_gray with 2.5.', zh: 'Nacos 服务端请把同一版本的 conf/mysql-schema.sql 导入空库。若库中已有数据，先备份，再按该文件补上缺少的表和列：encrypted_data_key 自 2.1 起需要，config_info_gray 自 2.5 起需要。'}
    source: {class: 'MySQL', versions: 'all'}
    samples:
      - line: 'Unknown column ''encrypted_data_key'''
      - line: 'Unknown column ... encrypted_data_key'
      - line: 'config_info_gray doesn''t exist'
      - line: 'Table ... config_info'' doesn''t exist'
      - line: 'BadSqlGrammarException'
  - id: reasons.fragment-rocksdb
    says: {en: 'Nacos cannot load its RocksDB library', zh: 'Nacos 无法加载 RocksDB 库'}
    reason: '^.*(?:UnsatisfiedLinkError\W{3}.{0,40}rocksdb\W{0,8}$)'
    trouble:
      severity: warning
      wraps: true
      title: {en: 'Nacos cannot load its RocksDB library', zh: 'Nacos 无法加载 RocksDB 库'}
      cause: {en: 'The system lacks a library, or Java is built for another processor.', zh: '系统缺少依赖库，或 Java 与处理器架构不符。'}
      remedy: {en: 'Use a 64-bit JDK. On Windows install the Visual C++ runtime (x64), on Alpine libstdc++. On a Mac with an Apple processor use Nacos 2.2.1 or later.', zh: '使用 64 位 JDK。Windows 请安装 Visual C++ 运行库（x64），Alpine 请安装 libstdc++；Apple 芯片的 Mac 请使用 Nacos 2.2.1 及以上。'}
      unless: [unattributed]
    source: {class: 'RocksDB', versions: 'all'}
    samples:
      - line: 'UnsatisfiedLinkError ... rocksdb'
  - id: reasons.fragment-rocksdb-lock
    says: {en: 'Nacos cannot lock its raft data', zh: 'Nacos 无法锁定 Raft 数据'}
    reason: '^.*(?:RocksDBException\W{3}.{0,40}LOCK\W{0,8}$)'
    trouble:
      severity: warning
      wraps: true
      title: {en: 'Nacos cannot lock its raft data', zh: 'Nacos 无法锁定 Raft 数据'}
      cause: {en: 'Another Nacos uses the same data directory.', zh: '另一个 Nacos 正在使用同一数据目录。'}
      remedy: {en: 'Find the other process (jps -l) and stop it. Give every node its own data directory.', zh: '用 jps -l 找到另一个进程并停止它。每个节点须使用各自的数据目录。'}
      unless: [unattributed]
    source: {class: 'RocksDB', versions: 'all'}
    samples:
      - line: 'RocksDBException ... LOCK'
  - id: reasons.fragment-java-option
    says: {en: 'Java does not know one of its start options', zh: 'Java 不认识某个启动参数'}
    reason: '^.*(?:Unrecognized VM option\W{0,8}$)'
    trouble:
      severity: warning
      wraps: true
      title: {en: 'Java does not know one of its start options', zh: 'Java 不认识某个启动参数'}
      cause: {en: 'The option belongs to another version of Java.', zh: '该参数属于其他版本的 Java。'}
      remedy: {en: 'Compare java -version with what the program needs (Nacos 3.x: 17 or later). Remove the option that the line names from the start script or JAVA_OPT.', zh: '核对 java -version 与程序的要求（Nacos 3.x 需要 17 及以上），并从启动脚本或 JAVA_OPT 中去掉该行提到的参数。'}
    source: {class: 'JDK', versions: 'all'}
    samples:
      - line: 'Unrecognized VM option'
  - id: reasons.fragment-interpreter
    says: {en: 'the shell cannot run the script', zh: 'Shell 无法运行该脚本'}
    reason: '^.*(?:(?<!.)bad interpreter\W{0,8}$)'
    trouble:
      severity: warning
      wraps: true
      title: {en: 'the shell cannot run the script', zh: 'Shell 无法运行该脚本'}
      cause: {en: 'The script has Windows line ends, or bash is missing.', zh: '脚本使用了 Windows 换行符，或系统没有 bash。'}
      remedy: {en: 'Convert it with dos2unix bin/startup.sh, then start it with bash.', zh: '用 dos2unix bin/startup.sh 转换后，再用 bash 启动。'}
    source: {class: 'bash', versions: 'all'}
    samples:
      - line: 'bad interpreter'
  - id: reasons.fragment-shutdown
    says: {en: 'the program is ending, and its Nacos client closes with it', zh: '程序正在退出，Nacos 客户端随之关闭'}
    reason: '^.*(?:(?<!.)Start destroying Publisher\W{0,8}$|\[NotifyCenter\]\W{3}.{0,40}Destruction of the end\W{0,8}$|(?<!.)Start destroying common HttpClient\W{0,8}$)'
    trouble:
      severity: notice
      wraps: true
      title: {en: 'the program is ending, and its Nacos client closes with it', zh: '程序正在退出，Nacos 客户端随之关闭'}
      cause: {en: 'These lines are written at every stop; they are not the cause.', zh: '每次退出都会输出这些行，它们不是原因。'}
      remedy: {en: 'If you did not stop it, read the first error above these lines. If there is none, the log settings may hide it, or a web application lacks spring-boot-starter-web.', zh: '若不是主动停止的，请查看这些行之前的第一个错误。若没有错误，可能是日志配置隐藏了它，或 Web 应用缺少 spring-boot-starter-web。'}
    source: {class: 'NotifyCenter', versions: 'all'}
    samples:
      - line: 'Start destroying Publisher'
      - line: '[NotifyCenter] ... Destruction of the end'
      - line: 'Start destroying common HttpClient'
  - id: reasons.fragment-instance-kind
    says: {en: 'a service cannot have both ephemeral and persistent instances', zh: '同一服务不能同时有临时实例和持久化实例'}
    reason: '^.*(?:can''t register ephemeral instance\W{0,8}$|can''t register persistent instance\W{0,8}$|Current service\W{3}.{0,40}is persistent service\W{0,8}$)'
    trouble:
      severity: warning
      wraps: true
      title: {en: 'a service cannot have both ephemeral and persistent instances', zh: '同一服务不能同时有临时实例和持久化实例'}
      cause: {en: 'The service already exists with the other kind.', zh: '该服务已按另一种类型存在。'}
      remedy: {en: 'Give all its instances the same value of ephemeral (spring.cloud.nacos.discovery.ephemeral). To change the kind, deregister all instances and delete the service first.', zh: '让所有实例的 ephemeral（spring.cloud.nacos.discovery.ephemeral）取值一致。若要改变类型，先注销全部实例并删除该服务。'}
    source: {class: 'nacos-naming', versions: 'all'}
    samples:
      - line: 'can''t register ephemeral instance'
      - line: 'can''t register persistent instance'
      - line: 'Current service ... is persistent service'
  - id: reasons.fragment-versions
    says: {en: 'the versions of the libraries do not fit together', zh: '依赖库的版本不匹配'}
    reason: '^.*(?:NoClassDefFoundError\W{3}.{0,40}nacos\W{0,8}$|NoSuchMethodError\W{3}.{0,40}nacos\W{0,8}$|ConfigurationBeanFactoryMetadata\W{0,8}$|not compatible with this Spring Cloud\W{0,8}$|Spring Boot\W{3}.{0,40}is not compatible\W{0,8}$|CompatibilityNotMetException\W{0,8}$)'
    trouble:
      severity: warning
      wraps: true
      title: {en: 'the versions of the libraries do not fit together', zh: '依赖库的版本不匹配'}
      cause: {en: 'Spring Boot, Spring Cloud, Spring Cloud Alibaba and nacos-client work only in certain combinations.', zh: 'Spring Boot、Spring Cloud、Spring Cloud Alibaba 和 nacos-client 只能按特定组合使用。'}
      remedy: {en: 'Take the versions from one row of the version table of Spring Cloud Alibaba. Check with mvn dependency:tree that there is one nacos-client, in the version that the starter brings.', zh: '按 Spring Cloud Alibaba 版本对照表中的同一行选择版本，并用 mvn dependency:tree 确认只有一个 nacos-client，且为 starter 自带的版本。'}
    source: {class: 'Spring Cloud', versions: 'all'}
    samples:
      - line: 'NoClassDefFoundError ... nacos'
      - line: 'NoSuchMethodError ... nacos'
      - line: 'ConfigurationBeanFactoryMetadata'
      - line: 'not compatible with this Spring Cloud'
      - line: 'Spring Boot ... is not compatible'
      - line: 'CompatibilityNotMetException'
  - id: reasons.fragment-probe
    says: {en: 'a pod does not answer its probe', zh: 'Pod 没有通过探针检查'}
    reason: '^.*(?:Readiness probe failed\W{0,8}$|Liveness probe failed\W{0,8}$|Liveness probe failed\W{3}.{0,40}8848\W{0,8}$)'
    trouble:
      severity: warning
      wraps: true
      title: {en: 'a pod does not answer its probe', zh: 'Pod 没有通过探针检查'}
      cause: {en: 'It needs longer to start than the probe allows, its start failed, or path or port of the probe are wrong.', zh: '启动时间超过了探针的限制、启动失败，或探针的路径、端口有误。'}
      remedy: {en: 'Read kubectl logs POD (with --previous after a restart). If it is only slow, add a startupProbe of a few minutes. If it runs, try the path and port of the probe with curl; Nacos 3.x has other paths than 2.x.', zh: '查看 kubectl logs POD（重启过则加 --previous）。若只是启动慢，添加几分钟的 startupProbe。若已在运行，用 curl 测试探针的路径和端口；Nacos 3.x 的路径与 2.x 不同。'}
    source: {class: 'kubelet', versions: 'all'}
    samples:
      - line: 'Readiness probe failed'
      - line: 'Liveness probe failed'
      - line: 'Liveness probe failed ... 8848'
  - id: reasons.fragment-column
    says: {en: 'a value does not fit its column in the database', zh: '值无法写入数据库的列'}
    reason: '^.*(?:Data too long for column\W{0,8}$|Incorrect string value\W{0,8}$|Data truncation\W{3}.{0,40}content\W{0,8}$)'
    trouble:
      severity: warning
      wraps: true
      title: {en: 'a value does not fit its column in the database', zh: '值无法写入数据库的列'}
      cause: {en: 'It is too long, or has characters that the character set of the column lacks.', zh: '值过长，或含有该列字符集不支持的字符。'}
      remedy: {en: 'For "too long", shorten the value or widen the column. For "Incorrect string value", convert the table to utf8mb4, or remove characters such as emoji.', zh: '若是 too long，请缩短该值或加长该列。若是 Incorrect string value，请把表转为 utf8mb4，或去掉 emoji 等字符。'}
    source: {class: 'MySQL', versions: 'all'}
    samples:
      - line: 'Data too long for column'
      - line: 'Incorrect string value'
      - line: 'Data truncation ... content'
  - id: reasons.fragment-limit
    says: {en: 'the requests are over a limit', zh: '请求超过了限流阈值'}
    reason: '^.*(?:(?<!.)Too Many Requests\W{0,8}$|(?<!.)ErrCode:429\W{0,8}$)'
    trouble:
      severity: warning
      wraps: true
      title: {en: 'the requests are over a limit', zh: '请求超过了限流阈值'}
      cause: {en: 'Nacos, its client or a gateway between them limits the rate.', zh: 'Nacos、客户端或两者之间的网关做了限流。'}
      remedy: {en: 'Look for code that asks or publishes in a loop, and use a listener instead. If the rate is needed, raise the limit.', zh: '检查是否有代码在循环查询或发布，改用监听器。若确实需要该频率，请调高限制。'}
      unless: [unattributed]
    source: {class: 'HTTP', versions: 'all'}
    samples:
      - line: 'Too Many Requests'
      - line: 'ErrCode:429'
  - id: reasons.fragment-dubbo-module
    says: {en: 'Dubbo lacks its module for Nacos', zh: 'Dubbo 缺少 Nacos 模块'}
    reason: '^.*(?:No such extension\W{3}.{0,40}nacos\W{0,8}$)'
    trouble:
      severity: warning
      wraps: true
      title: {en: 'Dubbo lacks its module for Nacos', zh: 'Dubbo 缺少 Nacos 模块'}
      cause: {en: 'The module or nacos-client is not on the class path.', zh: '类路径中没有该模块或 nacos-client。'}
      remedy: {en: 'Add dubbo-registry-nacos in the version of Dubbo, and nacos-client.', zh: '引入与 Dubbo 版本一致的 dubbo-registry-nacos，以及 nacos-client。'}
    source: {class: 'Dubbo', versions: 'all'}
    samples:
      - line: 'No such extension ... nacos'
  - id: reasons.java-too-new
    says: {en: 'a library does not run on this Java', zh: '某个库无法在该 Java 上运行'}
    reason: '^.*getSubject is (?:not supported|supported only if)'
    trouble:
      severity: critical
      title: {en: 'a library does not run on this Java', zh: '某个库无法在该 Java 上运行'}
      cause: {en: 'It uses a part of the security manager that Java 23 and later refuse.', zh: '它使用了安全管理器的功能，Java 23 及以后不再支持。'}
      remedy: {en: 'Run it with Java 17 or 21, or upgrade the library in the first "at" line that is not of Java.', zh: '改用 Java 17 或 21，或升级堆栈中第一个不属于 Java 的库。'}
    source: {class: 'JDK', versions: 'all'}
    samples:
      - line: 'java.lang.UnsupportedOperationException: getSubject is not supported'
      - line: 'java.lang.UnsupportedOperationException: getSubject is supported only if a security manager is allowed'
  - id: reasons.seata-address
    says: {en: 'Seata has an address without a port', zh: 'Seata 的地址缺少端口'}
    reason: '^.*endpoint format should like ip:port$'
    trouble:
      severity: warning
      title: {en: 'Seata has an address without a port', zh: 'Seata 的地址缺少端口'}
      cause: {en: 'With the registry type "file" it reads the address from service.default.grouplist.', zh: '注册中心类型为 file 时，Seata 从 service.default.grouplist 读取地址。'}
      remedy: {en: 'To find the server through Nacos, set seata.registry.type=nacos. Otherwise write seata.service.grouplist.default=HOST:8091.', zh: '若要通过 Nacos 查找服务端，设置 seata.registry.type=nacos；否则写 seata.service.grouplist.default=HOST:8091。'}
    source: {class: 'Seata', versions: 'all'}
    samples:
      - line: 'Failed to get available servers: endpoint format should like ip:port'
