# reasons-database.yml: why the database of a server refuses or does not fit
patterns:
  - id: reasons-database.kind-unknown
    says: {en: 'there is no plugin for this kind of database', zh: '没有该类数据库的插件'}
    reason: '^.*\[MapperManager\] Failed to find the datasource, ?dataSource: ?(?!null\b)(?<name>\w[^\s;]{0,63})'
    trouble:
      severity: critical
      title: {en: 'Nacos has no plugin for the database {name}', zh: 'Nacos 没有数据库 {name} 的插件'}
      cause: {en: 'Since 2.2 spring.sql.init.platform names the kind of database. Nacos itself knows mysql and derby, the others need a plugin.', zh: '2.2 起由 spring.sql.init.platform 指定数据库类型。Nacos 自带 mysql 和 derby，其他数据库需要插件。'}
      remedy: {en: 'Set spring.sql.init.platform=mysql in conf/application.properties (in containers SPRING_DATASOURCE_PLATFORM=mysql). For another database put its datasource plugin and its driver into the plugins/ directory.', zh: '在 conf/application.properties 中设置 spring.sql.init.platform=mysql（容器中为 SPRING_DATASOURCE_PLATFORM=mysql）。使用其他数据库时，把对应的数据源插件和驱动放入 plugins/ 目录。'}
      see: https://github.com/nacos-group/nacos-k8s/issues/369
    source: {class: 'MapperManager', versions: '>=2.2.0'}
    samples:
      - line: 'errCode: 102, errMsg: [MapperManager] Failed to find the datasource,dataSource:postgresql'
        fields: {name: 'postgresql'}
  - id: reasons-database.kind-missing
    says: {en: 'the settings do not say which kind of database it is', zh: '未配置数据库类型'}
    reason: '^.*(?:dataSource or tableName is null|Failed to find the datasource, ?dataSource: ?(?:""|null\b|;|$))'
    trouble:
      severity: critical
      title: {en: 'the settings do not say which kind of database the Nacos server uses', zh: '配置中没有指明 Nacos 服务端使用哪种数据库'}
      cause: {en: 'Since 2.2 a server with an external database does not start without this setting.', zh: '2.2 起使用外部数据库时必须配置数据库类型，否则无法启动。'}
      remedy: {en: 'Set spring.sql.init.platform=mysql in conf/application.properties (up to 2.2 spring.datasource.platform; in containers SPRING_DATASOURCE_PLATFORM=mysql).', zh: '在 conf/application.properties 中设置 spring.sql.init.platform=mysql（2.2 及以前为 spring.datasource.platform；容器中为 SPRING_DATASOURCE_PLATFORM=mysql）。'}
    source: {class: 'MapperManager', versions: '>=2.2.0'}
    samples:
      - line: 'errCode: 102, errMsg: dataSource or tableName is null '
      - line: 'errCode: 102, errMsg: [MapperManager] Failed to find the datasource,dataSource:""'
      - line: '[MapperManager] Failed to find the datasource,dataSource:'
      - line: '[MapperManager] Failed to find the datasource,dataSource:null'
      - line: 'caused: [MapperManager] Failed to find the datasource,dataSource:;'
  - id: reasons-database.plugin-old
    says: {en: 'the database plugin is of another version', zh: '数据源插件版本不符'}
    reason: '^.*[Ff]ailed to find the table ?, ?tableName: ?(?<name>[^\s;]{1,64})'
    trouble:
      severity: critical
      title: {en: 'the database plugin does not know the table {name}', zh: '数据源插件不认识表 {name}'}
      cause: {en: 'The plugin was made for another version of Nacos.', zh: '该插件通常是为其他版本的 Nacos 编写的。'}
      remedy: {en: 'Put the datasource plugin that belongs to this version of Nacos into plugins/, and remove the old one.', zh: '把与当前 Nacos 版本对应的数据源插件放入 plugins/，并删除旧插件。'}
    source: {class: 'MapperManager', versions: '>=2.2.0'}
    samples:
      - line: 'errCode: 102, errMsg: [MapperManager] Failed to find the table ,tableName:config_info_gray'
        fields: {name: 'config_info_gray'}
  - id: reasons-database.settings-missing
    says: {en: 'a setting of the database is missing', zh: '缺少数据库配置'}
    reason: '^.*(?<name>db\.num|db\.user or db\.user\.\[index\]|db\.password or db\.password\.\[index\]|db\.url\.\d{1,3}) is null'
    trouble:
      severity: critical
      title: {en: 'the setting {name} of the database is missing', zh: '缺少数据库配置 {name}'}
      cause: {en: 'Nacos is set to use an external database, but conf/application.properties does not say which. In cluster mode it needs one, unless it starts with -p embedded.', zh: 'Nacos 需要使用外部数据库，但 conf/application.properties 中没有配置。集群模式必须配置，除非以 -p embedded 启动。'}
      remedy: {en: 'Start a single server with -m standalone: then it needs no database. To use one, set db.num=1, db.url.0, db.user.0 and db.password.0 (in containers MYSQL_SERVICE_HOST, MYSQL_SERVICE_DB_NAME, MYSQL_SERVICE_USER, MYSQL_SERVICE_PASSWORD).', zh: '单机运行时请以 -m standalone 启动，无需外部数据库。若要使用数据库，请设置 db.num=1、db.url.0、db.user.0、db.password.0（容器中为 MYSQL_SERVICE_HOST、MYSQL_SERVICE_DB_NAME、MYSQL_SERVICE_USER、MYSQL_SERVICE_PASSWORD）。'}
      in-cluster: {en: 'Set db.num=1, db.url.0, db.user.0 and db.password.0 (in containers MYSQL_SERVICE_HOST, MYSQL_SERVICE_DB_NAME, MYSQL_SERVICE_USER, MYSQL_SERVICE_PASSWORD).', zh: '若要使用数据库，请设置 db.num=1、db.url.0、db.user.0、db.password.0（容器中为 MYSQL_SERVICE_HOST、MYSQL_SERVICE_DB_NAME、MYSQL_SERVICE_USER、MYSQL_SERVICE_PASSWORD）。'}
    source: {class: 'ExternalDataSourceProperties', versions: 'all'}
    samples:
      - line: 'java.lang.IllegalArgumentException: db.num is null'
        fields: {name: 'db.num'}
      - line: 'java.lang.IllegalArgumentException: db.user or db.user.[index] is null'
        fields: {name: 'db.user or db.user.[index]'}
      - line: 'java.lang.IllegalArgumentException: db.password or db.password.[index] is null'
        fields: {name: 'db.password or db.password.[index]'}
      - line: 'java.lang.IllegalArgumentException: db.url.0 is null'
        fields: {name: 'db.url.0'}
  - id: reasons-database.column-default
    says: {en: 'a column of the database is not as this version needs it', zh: '数据库的列与当前版本不符'}
    reason: '^.*Field ''(?<name>[^'']{1,64})'' doesn''t have a default value'
    trouble:
      severity: critical
      title: {en: 'the column {name} of the database needs a value, and the program sends none', zh: '数据库的列 {name} 必须有值，而程序没有提供'}
      cause: {en: 'The tables are those of another version, older or newer, the column was added by hand as NOT NULL, or it was copied without AUTO_INCREMENT. Configurations cannot be published.', zh: '表结构属于其他版本（更旧或更新）、该列是手动以 NOT NULL 添加的，或复制时丢失了 AUTO_INCREMENT。配置无法发布。'}
      remedy: {en: 'If {name} is an id, give it AUTO_INCREMENT; otherwise let it be NULL or give it a default, in every table that has it. An application can also set the value before it inserts the row. On a Nacos server compare the tables with conf/mysql-schema.sql of the installed version (before 2.1.2 conf/nacos-mysql.sql).', zh: '若 {name} 是 id 列，加上 AUTO_INCREMENT；否则在所有含该列的表中允许它为 NULL 或设置默认值。应用也可以在插入前给该字段赋值。在 Nacos 服务端，对照所装版本的 conf/mysql-schema.sql（2.1.2 之前为 conf/nacos-mysql.sql）核对表结构。'}
      unless: [unattributed]
      see: https://github.com/alibaba/nacos/issues/10712
    source: {class: 'MySQL', versions: 'all'}
    samples:
      - line: 'java.sql.SQLException: Field ''nid'' doesn''t have a default value'
        fields: {name: 'nid'}
  - id: reasons-database.column-unknown
    says: {en: 'a column is missing in the database', zh: '数据库的表缺少一列'}
    reason: '^.*(?:column "?(?:[\w.]{1,64})"? (?:of relation "?\w{1,64}"? )?does not exist|Invalid column name ''(?:[^'']{1,64})''|''(?:[A-Z_]{1,64})'' is not a column in table)'
    trouble:
      severity: critical
      unless: [application]
      title: {en: 'a column is missing in the database', zh: '数据库的表缺少一列'}
      cause: {en: 'The tables come from an older version.', zh: '数据库的表结构属于旧版本。'}
      remedy: {en: 'Compare the tables with the schema file in conf/ (or of the database plugin) of the installed version and add what is missing.', zh: '对照所装版本 conf/ 目录（或数据源插件）中的建表脚本，补上缺少的列。'}
    source: {class: 'PostgreSQL, SQL Server, Derby', versions: 'all'}
    samples:
      - line: 'org.postgresql.util.PSQLException: ERROR: column "encrypted_data_key" does not exist'
      - line: 'ERROR: column "c_schema" of relation "config_info" does not exist'
      - line: 'com.microsoft.sqlserver.jdbc.SQLServerException: Invalid column name ''encrypted_data_key''.'
      - line: 'java.sql.SQLSyntaxErrorException: ''ENCRYPTED_DATA_KEY'' is not a column in table or VTI ''T''.'
  - id: reasons-database.text-too-long
    says: {en: 'a value is too long for its column in the database', zh: '写入的内容超过数据库列的长度'}
    reason: '^.*(?:Data too long for column ''|value too long for type (?=character))(?<name>[^'';]{1,64})'
    trouble:
      severity: warning
      title: {en: 'a value is too long for its column in the database ({name})', zh: '写入的内容超过数据库列的长度（{name}）'}
      cause: {en: 'The program writes a longer value than the column allows. The table may come from an older version of the program.', zh: '程序写入的值超出了列的长度。表结构可能来自该程序的旧版本。'}
      remedy: {en: 'Widen the column, or shorten what is written. On a Nacos server conf/mysql-schema.sql of the installed version (before 2.1.2 conf/nacos-mysql.sql) says how wide it must be.', zh: '加宽该列，或缩短写入的内容。在 Nacos 服务端，列宽以所装版本的 conf/mysql-schema.sql（2.1.2 之前为 conf/nacos-mysql.sql）为准。'}
    source: {class: 'MySQL, PostgreSQL', versions: 'all'}
    samples:
      - line: 'com.mysql.cj.jdbc.exceptions.MysqlDataTruncation: Data truncation: Data too long for column ''content'' at row 1'
        fields: {name: 'content'}
      - line: 'ERROR: value too long for type character varying(64)'
        fields: {name: 'character varying(64)'}
  - id: reasons-database.missing
    says: {en: 'the database that the JDBC address names does not exist', zh: 'JDBC 地址中指定的数据库不存在'}
    reason: '^.*(?:[Uu]nknown database (?:''|&#39;)[^'']{1,64}?(?:''|&#39;)|FATAL: database \\{0,3}"[^"]{1,64}?\\{0,3}" does not exist)'
    trouble:
      severity: critical
      until: [client-reached.database]
      title: {en: 'the database that the JDBC address names does not exist', zh: 'JDBC 地址中指定的数据库不存在'}
      cause: {en: 'The database server was reached, but has no database of that name.', zh: '数据库服务器可达，但其中没有该名称的数据库。'}
      remedy: {en: 'Create it (CREATE DATABASE … DEFAULT CHARACTER SET utf8mb4) and run the SQL script of the program in it, or correct its name in the address. On a Nacos server the address is db.url.0, and the script is conf/mysql-schema.sql of the installed version (before 2.1.2 conf/nacos-mysql.sql).', zh: '创建该数据库（CREATE DATABASE … DEFAULT CHARACTER SET utf8mb4）并在其中执行程序的 SQL 脚本，或修正地址中的名称。在 Nacos 服务端，地址为 db.url.0，脚本为所装版本的 conf/mysql-schema.sql（2.1.2 之前为 conf/nacos-mysql.sql）。'}
    source: {class: 'MySQL, PostgreSQL', versions: 'all'}
    samples:
      - line: 'java.sql.SQLSyntaxErrorException: Unknown database ''nacos_config'''
      - line: 'org.postgresql.util.PSQLException: FATAL: database "nacos" does not exist'
      - line: 'Unknown database ''registry'''
      - line: 'Unknown database &#39;registry&#39;'
      - line: 'FATAL: database \"registry\" does not exist'
  - id: reasons-database.too-many-connections
    says: {en: 'the database has no free connection left', zh: '数据库连接数已用尽'}
    reason: '^.*(?:Too many connections|has already more than ''max_user_connections''|has exceeded the ''max_user_connections''|remaining connection slots are reserved|too many clients already|Data source rejected establishment)'
    trouble:
      severity: critical
      until: [client-reached.database]
      title: {en: 'the database has no free connection left', zh: '数据库连接数已用尽'}
      cause: {en: 'All programs that use this database together opened as many connections as it allows.', zh: '使用该数据库的各程序合计占满了它允许的连接数。'}
      remedy: {en: 'Check who holds the connections (SHOW PROCESSLIST) and close those that are not needed, or raise max_connections. Each Nacos node opens up to 20; db.pool.config.maximumPoolSize lowers that.', zh: '用 SHOW PROCESSLIST 查看占用者，结束不需要的连接，或提高 max_connections。每个 Nacos 节点最多打开 20 个连接，可用 db.pool.config.maximumPoolSize 降低。'}
    source: {class: 'MySQL, PostgreSQL', versions: 'all'}
    samples:
      - line: 'Too many connections'
      - line: 'Data source rejected establishment'
      - line: 'java.sql.SQLNonTransientConnectionException: Data source rejected establishment of connection,  message from server: "Too many connections"'
      - line: 'java.sql.SQLSyntaxErrorException: User nacos has already more than ''max_user_connections'' active connections'
      - line: 'User ''nacos'' has exceeded the ''max_user_connections'' resource (current value: 20)'
      - line: 'FATAL: remaining connection slots are reserved for non-replication superuser connections'
      - line: 'FATAL: sorry, too many clients already'
  - id: reasons-database.host-blocked
    says: {en: 'MySQL has blocked this host', zh: 'MySQL 已封锁本机'}
    reason: '^.*\bis blocked because of many connection errors'
    trouble:
      severity: critical
      title: {en: 'the database refuses connections from this host after too many broken ones', zh: '连接中断次数过多，数据库拒绝来自本机的连接'}
      cause: {en: 'More connections in a row than max_connect_errors allows broke off before the login. A check that only opens the port, or a bad network, does that.', zh: '连续在登录前中断的连接数超过了 max_connect_errors。只探测端口的健康检查或不稳定的网络都会导致这种情况。'}
      remedy: {en: 'In MySQL run FLUSH HOSTS (from 8.0.23 on: TRUNCATE TABLE performance_schema.host_cache). Then find what breaks the connections; raising max_connect_errors only delays the next block.', zh: '在 MySQL 中执行 FLUSH HOSTS（8.0.23 起用 TRUNCATE TABLE performance_schema.host_cache）。再查明连接中断的来源；调大 max_connect_errors 只能推迟下一次封锁。'}
    source: {class: 'MySQL', versions: 'all'}
    samples:
      - line: 'Host ''10.0.0.7'' is blocked because of many connection errors; unblock with ''mysqladmin flush-hosts'''
      - line: 'Host db-client-3 is blocked because of many connection errors'
  - id: reasons-database.host-refused
    says: {en: 'the database refuses connections from this host', zh: '数据库拒绝来自本机的连接'}
    reason: '^.*(?:Host \S{1,130} is not allowed to connect|no pg_hba\.conf entry for host)'
    trouble:
      severity: critical
      title: {en: 'the database refuses connections from this host', zh: '数据库拒绝来自本机的连接'}
      cause: {en: 'The user may connect from other hosts only.', zh: '该用户只允许从其他主机连接。'}
      remedy: {en: 'Allow the user from this host (CREATE USER ''nacos''@''%'' …, pg_hba.conf in PostgreSQL).', zh: '授权该用户从本机连接（CREATE USER ''nacos''@''%'' …，PostgreSQL 为 pg_hba.conf）。'}
    source: {class: 'MySQL, PostgreSQL', versions: 'all'}
    samples:
      - line: 'java.sql.SQLException: null,  message from server: "Host ''10.0.0.7'' is not allowed to connect to this MySQL server"'
      - line: 'FATAL: no pg_hba.conf entry for host "10.0.0.7", user "nacos", database "nacos", SSL off'
  - id: reasons-database.login-kind
    says: {en: 'the driver cannot log in to a database as new as this', zh: '驱动过旧，无法登录该版本的数据库'}
    reason: '^.*(?:Client does not support authentication protocol|Unable to load authentication plugin ''(?:[^'']{1,64})''|authentication type \d{1,3} is not supported|Unable to load authentication plugin\W{0,8}$|(?<!.)caching_sha2_password\W{0,8}$)'
    trouble:
      severity: critical
      unless: [application]
      title: {en: 'the driver is too old to log in to this database', zh: '驱动过旧，无法登录该版本的数据库'}
      cause: {en: 'The database requires a newer login method (caching_sha2_password, SCRAM) than the driver knows.', zh: '数据库要求较新的登录方式（caching_sha2_password、SCRAM），驱动不支持。'}
      remedy: {en: 'Put a newer driver into plugins/ (2.2 and later).', zh: '把较新的驱动放入 plugins/（2.2 及以后）。'}
      last-resort: {risk: security, en: 'use the weaker old login: ALTER USER ''nacos''@''%'' IDENTIFIED WITH mysql_native_password BY ''…''.', zh: '改用较弱的旧登录方式：ALTER USER ''nacos''@''%'' IDENTIFIED WITH mysql_native_password BY ''…''。'}
    source: {class: 'MySQL Connector/J, PostgreSQL', versions: 'all'}
    samples:
      - line: 'Unable to load authentication plugin'
      - line: 'caching_sha2_password'
      - line: 'java.sql.SQLException: Client does not support authentication protocol requested by server; consider upgrading MySQL client'
      - line: 'com.mysql.jdbc.exceptions.jdbc4.MySQLNonTransientConnectionException: Unable to load authentication plugin ''caching_sha2_password''.'
      - line: 'org.postgresql.util.PSQLException: The authentication type 10 is not supported.'
  - id: reasons-database.login-other
    says: {en: 'the database refuses user or password', zh: '数据库拒绝用户名或密码'}
    reason: '^.*(?:password authentication failed for user "(?:[^"]{1,64})"|ORA-01017|ORA-28000|Login failed for user ''(?:[^'']{1,64})'')'
    trouble:
      severity: critical
      title: {en: 'the database refuses user or password', zh: '数据库拒绝用户名或密码'}
      cause: {en: 'db.user.0 and db.password.0 do not match the database account, or the account is locked.', zh: 'db.user.0 与 db.password.0 不正确，或账号被锁定。'}
      remedy: {en: 'On this host, log in with the database client and the same user and password, then correct them in the settings of the program. A Nacos server has them in conf/application.properties.', zh: '在本机用数据库客户端以相同的用户名和密码登录，然后修正程序的配置。在 Nacos 服务端，配置在 conf/application.properties 中。'}
    source: {class: 'PostgreSQL, Oracle, SQL Server', versions: 'all'}
    samples:
      - line: 'org.postgresql.util.PSQLException: FATAL: password authentication failed for user "nacos"'
      - line: 'java.sql.SQLException: ORA-01017: invalid username/password; logon denied'
      - line: 'java.sql.SQLException: ORA-28000: the account is locked'
      - line: 'com.microsoft.sqlserver.jdbc.SQLServerException: Login failed for user ''nacos''.'
  - id: reasons-database.oracle-address
    says: {en: 'Oracle does not know the service in db.url.0', zh: 'Oracle 不识别 db.url.0 中的服务'}
    reason: '^.*(?:ORA-12505|ORA-12514|ORA-12541)'
    trouble:
      severity: critical
      unless: [application]
      title: {en: 'Oracle does not know the service in db.url.0', zh: 'Oracle 不识别 db.url.0 中的服务'}
      cause: {en: 'Nothing listens at that address, or it has no service of that name.', zh: '该地址没有监听，或没有该名称的服务。'}
      remedy: {en: 'Compare db.url.0 with what "lsnrctl status" shows on the database host.', zh: '将 db.url.0 与数据库主机上 lsnrctl status 的输出核对。'}
    source: {class: 'Oracle', versions: 'all'}
    samples:
      - line: 'java.sql.SQLException: ORA-12505, TNS:listener does not currently know of SID'
      - line: 'ORA-12514, TNS:listener does not currently know of service requested'
      - line: 'ORA-12541: TNS:no listener'
  - id: reasons-database.table-other
    says: {en: 'a table is missing in the database', zh: '数据库缺少一张表'}
    reason: '^.*(?:ORA-00942|Invalid object name ''(?:[^'']{1,64})''|无效的表或视图名|Invalid table or view name|Table &#39;(?![^ ]{0,80}config_info_[bt]\w{2,3}\b)[^ ]{1,140} doesn[^ ]{1,6}t exist|relation (?:\\{1,3}"|&quot;)(?![^ ]{0,80}config_info_[bt]\w{2,3}\b)[^ ]{1,140} does not exist)'
    trouble:
      severity: critical
      title: {en: 'a table is missing in the database', zh: '数据库缺少一张表'}
      cause: {en: 'The schema of this version (or of the database plugin) was not run, or the user sees another schema.', zh: '没有执行当前版本（或数据源插件）的建表脚本，或该用户看到的是另一个 schema。'}
      remedy: {en: 'Run the schema file that comes with the database plugin (MySQL: conf/mysql-schema.sql) as the user of db.user.0, then start the node again. A table that is not in that file belongs to your application.', zh: '以 db.user.0 的用户执行数据源插件自带的建表脚本（MySQL 为 conf/mysql-schema.sql），然后重新启动节点。脚本中没有的表属于应用自身。'}
    source: {class: 'Oracle, SQL Server, Dameng', versions: 'all'}
    samples:
      - line: 'java.sql.SQLSyntaxErrorException: ORA-00942: table or view does not exist'
      - line: 'com.microsoft.sqlserver.jdbc.SQLServerException: Invalid object name ''config_info''.'
      - line: 'dm.jdbc.driver.DMException: 第 1 行附近出现错误: 无效的表或视图名[CONFIG_INFO]'
      - line: 'dm.jdbc.driver.DMException: Invalid table or view name [CONFIG_INFO]'
      - line: 'Table &#39;registry.roles&#39; doesn&#39;t exist'
      - line: 'ERROR: relation &quot;roles&quot; does not exist'
      - line: 'ERROR: relation \"config_info\" does not exist'
  - id: reasons-database.postgresql-cut
    says: {en: 'the connection to PostgreSQL broke during a statement', zh: '执行语句时与 PostgreSQL 的连接中断'}
    reason: '^.*An I/O error occurr?ed while sending to the backend'
    trouble:
      severity: warning
      title: {en: 'the connection to PostgreSQL broke during a statement', zh: '执行语句时与 PostgreSQL 的连接中断'}
      cause: {en: 'PostgreSQL, a pooler such as PgBouncer or a firewall closed it, or the socket timeout of the driver ran out.', zh: '连接被 PostgreSQL、PgBouncer 等连接池代理或防火墙关闭，或驱动的 socket 超时已到。'}
      remedy: {en: 'Read the log of PostgreSQL at that time: a restart, a killed process, a timeout. If it shows nothing, check proxies between them, and set maxLifetime of the pool below their idle limit. Give Flyway a direct connection (spring.flyway.url). If "Caused by" says "Read timed out", raise socketTimeout; if it says "out-of-range integer", send fewer parameters in one statement.', zh: '查看同一时刻 PostgreSQL 的日志：是否有重启、进程被杀或超时。若没有，检查中间的代理，并把连接池的 maxLifetime 调到其空闲时限以下。Flyway 请使用直连（spring.flyway.url）。若 Caused by 是 Read timed out，调大 socketTimeout；若是 out-of-range integer，减少单条语句的参数个数。'}
    source: {class: 'PostgreSQL JDBC', versions: 'all'}
    samples:
      - line: 'org.postgresql.util.PSQLException: An I/O error occurred while sending to the backend.'
  - id: reasons-database.driver-not-loaded
    says: {en: 'the database driver is not on the class path', zh: '类路径中没有数据库驱动'}
    reason: '^.*(?:Cannot|Failed to) load driver class:? (?<name>[\w.-]{1,128})'
    trouble:
      severity: critical
      title: {en: 'the database driver {name} is not on the class path', zh: '类路径中没有数据库驱动 {name}'}
      cause: {en: 'Its jar is missing or is not loaded, or the class name is mistyped. A datasource plugin is not the driver, and often does not contain it.', zh: '驱动 jar 缺失或未被加载，或类名写错。数据源插件不是驱动，通常也不包含驱动。'}
      remedy: {en: 'Check the class name. In an application add the driver to its dependencies and reload the project. On a Nacos server put the jar of the JDBC driver itself into plugins/, beside the datasource plugin, and restart. If it is there, check that the java command has -Dloader.path with that directory: startup.sh sets it, but some images and scripts do not.', zh: '核对类名。应用：在依赖中加入该驱动并重新加载项目。在 Nacos 服务端，把 JDBC 驱动自身的 jar 与数据源插件一起放入 plugins/ 后重启。若已放入，确认 java 命令的 -Dloader.path 包含该目录（startup.sh 会设置，部分镜像和自写脚本没有）。'}
    source: {class: 'HikariCP, Spring Boot', versions: 'all'}
    samples:
      - line: 'java.lang.IllegalStateException: Cannot load driver class: org.postgresql.Driver'
        fields: {name: 'org.postgresql.Driver'}
      - line: 'java.lang.RuntimeException: Failed to load driver class dm.jdbc.driver.DmDriver in either of HikariConfig class loader or Thread context classloader'
        fields: {name: 'dm.jdbc.driver.DmDriver'}

  - id: reasons-database.driver-missing
    says: {en: 'there is no driver for the database', zh: '没有该数据库的驱动'}
    reason: '^.*(?:No suitable driver|Failed to get driver instance for jdbcUrl)'
    trouble:
      severity: critical
      title: {en: 'there is no driver for the database', zh: '没有该数据库的驱动'}
      cause: {en: 'The address db.url.0 is empty or mistyped, or the driver is not there. Nacos includes only the MySQL driver. In an application it often means that its configuration did not come from Nacos.', zh: 'db.url.0 为空或写错，或没有驱动。Nacos 只自带 MySQL 驱动。若是应用，通常说明没有从 Nacos 读到配置。'}
      remedy: {en: 'In an application, spring.datasource.url is usually missing because its configuration did not come from Nacos: check dataId, group, namespace, and spring.config.import or bootstrap.yml. On a Nacos server check db.url.0; for a database other than MySQL put its driver into plugins/ and name its class in db.pool.config.driverClassName.', zh: '应用中多是没有从 Nacos 读到配置，导致缺少 spring.datasource.url：请检查 dataId、group、命名空间，以及 spring.config.import 或 bootstrap.yml。在 Nacos 服务端，请检查 db.url.0；使用 MySQL 以外的数据库时，把驱动放入 plugins/，并在 db.pool.config.driverClassName 中写明类名。'}
    source: {class: 'HikariCP, Spring Boot', versions: 'all'}
    samples:
      - line: 'java.sql.SQLException: No suitable driver'
      - line: 'java.lang.RuntimeException: Failed to get driver instance for jdbcUrl=jdbc:dm://10.0.0.3:5236'
  - id: reasons-database.packet-too-large
    says: {en: 'the database refuses a statement because of its size', zh: '数据库因语句过大而拒绝执行'}
    reason: '^.*Packet for query is too large'
    trouble:
      severity: warning
      title: {en: 'the database refuses a statement because of its size', zh: '数据库因语句过大而拒绝执行'}
      cause: {en: 'A configuration is larger than max_allowed_packet of the database. A wrong port in db.url.0 causes the same error.', zh: '配置内容超过数据库的 max_allowed_packet。db.url.0 中端口写错时也会出现该错误。'}
      remedy: {en: 'Raise it in the database: SET GLOBAL max_allowed_packet=67108864, and in my.cnf. Or make the configuration smaller.', zh: '在数据库中调大：SET GLOBAL max_allowed_packet=67108864，并写入 my.cnf；或缩小配置内容。'}
      unless: [unattributed]
    source: {class: 'MySQL Connector/J', versions: 'all'}
    samples:
      - line: 'com.mysql.cj.jdbc.exceptions.PacketTooBigException: Packet for query is too large (5,242,880 > 4,194,304).'
      - line: 'Packet for query is too large (4739923 > 1048576).'
  - id: reasons-database.connection-read-only
    says: {en: 'the program writes through a database connection that is read-only', zh: '程序通过只读的数据库连接执行写操作'}
    reason: '^.*Connection is read-only\. Queries leading to data modification'
    trouble:
      severity: critical
      title: {en: 'the program writes through a database connection that is read-only', zh: '程序通过只读的数据库连接执行写操作'}
      cause: {en: 'In an application the write runs in a transaction that is marked read-only. On a Nacos server the database is a replica or was switched to read-only.', zh: '应用中是写操作运行在标记为只读的事务里。Nacos 服务端则是数据库为从库或被切换成了只读。'}
      remedy: {en: 'In an application look for @Transactional(readOnly = true) on the method, its class and its callers, or a rule that makes methods such as get* read-only. Otherwise check SELECT @@read_only. Point db.url.0 to the primary, then restart the nodes one after the other.', zh: '应用中检查该方法、所在类和调用方上的 @Transactional(readOnly = true)，或把 get* 等方法设为只读的事务规则。否则执行 SELECT @@read_only 检查，把 db.url.0 指向主库，然后逐个重启节点。'}
    source: {class: 'MySQL', versions: 'all'}
    samples:
      - line: 'java.sql.SQLException: Connection is read-only. Queries leading to data modification are not allowed.'
  - id: reasons-database.read-only
    says: {en: 'the database is read-only', zh: '数据库处于只读状态'}
    reason: '^.*(?:running with the --(?:super-)?read-only option|in a read-only transaction)'
    trouble:
      severity: critical
      title: {en: 'the database is read-only', zh: '数据库处于只读状态'}
      cause: {en: 'Nacos is connected to a replica, or the database was switched to read-only, e.g. after a failover or because its disk is full.', zh: 'Nacos 连接的是从库，或数据库被切换为只读，例如主从切换后或磁盘已满。'}
      remedy: {en: 'Point db.url.0 to the primary, then restart the nodes one after the other. In an application the address is spring.datasource.url; for "read-only transaction" first check that the write does not run under @Transactional(readOnly = true).', zh: '把 db.url.0 指向主库，然后逐个重启节点。应用中的地址为 spring.datasource.url；若报 read-only transaction，先确认写操作不在 @Transactional(readOnly = true) 之下。'}
      unless: [unattributed]
    source: {class: 'MySQL, PostgreSQL', versions: 'all'}
    samples:
      - line: 'java.sql.SQLException: The MySQL server is running with the --read-only option so it cannot execute this statement'
      - line: 'The MySQL server is running with the --super-read-only option so it cannot execute this statement'
      - line: 'ERROR: cannot execute INSERT in a read-only transaction'
  - id: reasons-database.characters
    says: {en: 'the database cannot store these characters', zh: '数据库无法保存这些字符'}
    reason: '^.*(?:Illegal mix of collations|Incorrect string value: )'
    trouble:
      severity: warning
      title: {en: 'the database cannot store these characters', zh: '数据库无法保存这些字符'}
      cause: {en: 'The tables have a character set that lacks them, or several tables have different ones.', zh: '表的字符集不包含这些字符，或各表的字符集不一致。'}
      remedy: {en: 'Convert the tables: ALTER TABLE config_info CONVERT TO CHARACTER SET utf8mb4 COLLATE utf8mb4_bin, likewise his_config_info and the others.', zh: '转换表的字符集：ALTER TABLE config_info CONVERT TO CHARACTER SET utf8mb4 COLLATE utf8mb4_bin，his_config_info 等其他表同样处理。'}
    source: {class: 'MySQL', versions: 'all'}
    samples:
      - line: 'java.sql.SQLException: Illegal mix of collations (utf8_bin,IMPLICIT) and (utf8mb4_general_ci,COERCIBLE) for operation ''='''
      - line: 'java.sql.SQLException: Incorrect string value: ''\xF0\x9F\x98\x80'' for column ''content'' at row 1'
  - id: reasons-database.grouping
    says: {en: 'the database is stricter with GROUP BY than this query allows', zh: '数据库的 GROUP BY 模式过严'}
    reason: '^.*incompatible with sql_mode=only_full_group_by'
    trouble:
      severity: warning
      title: {en: 'the database is stricter with GROUP BY than this query allows', zh: '数据库的 GROUP BY 模式过严'}
      cause: {en: 'Its sql_mode contains ONLY_FULL_GROUP_BY, and a query breaks that rule.', zh: '其 sql_mode 含有 ONLY_FULL_GROUP_BY，而该查询不符合要求。'}
      remedy: {en: 'Remove ONLY_FULL_GROUP_BY from sql_mode in my.cnf, and restart the database or set it with SET GLOBAL.', zh: '在 my.cnf 中从 sql_mode 去掉 ONLY_FULL_GROUP_BY，并重启数据库或用 SET GLOBAL 设置。'}
    source: {class: 'MySQL', versions: 'all'}
    samples:
      - line: 'Expression #1 of SELECT list is not in GROUP BY clause; this is incompatible with sql_mode=only_full_group_by'
  - id: reasons-database.answer-unreadable
    says: {en: 'a statement failed inside the database driver, with an index out of bounds', zh: 'SQL 语句在数据库驱动内部因下标越界而失败'}
    reason: '^.*java\.sql\.SQLException: (?:\d{1,2}|Index \d{1,9} out of bounds for length \d{1,9}) ?$'
    trouble:
      severity: warning
      title: {en: 'a statement failed inside the database driver, with an index out of bounds', zh: 'SQL 语句在数据库驱动内部因下标越界而失败'}
      cause: {en: 'The database is only compatible with MySQL (such as OceanBase) or is behind a proxy, and Connector/J 8.0.26 or later does not understand its answer.', zh: '兼容 MySQL 的数据库（如 OceanBase）或数据库代理：8.0.26 及以后的 Connector/J 无法解析其响应。'}
      remedy: {en: 'Check whether the JDBC URL points to a proxy or a MySQL-compatible database such as OceanBase. If so, connect directly, or use the driver version that its maker names (Connector/J 8.0.25 has helped). With plain MySQL, try another version of the driver.', zh: '确认 JDBC 地址是否指向代理或 OceanBase 等兼容 MySQL 的数据库。若是，改为直连，或使用其厂商指定的驱动版本（有用户换用 Connector/J 8.0.25 后解决）。若是原生 MySQL，尝试其他版本的驱动。'}
      see: https://github.com/alibaba/nacos/issues/12729
    source: {class: 'MySQL Connector/J', versions: 'all'}
    samples:
      - line: 'Caused by: java.sql.SQLException: 8'
      - line: 'java.sql.SQLException: Index 7 out of bounds for length 7'
    refuses:
      - 'java.sql.SQLException: 10 rows were expected'
  - id: reasons-database.locks
    says: {en: 'statements wait for each other in the database', zh: '数据库中的语句相互等待锁'}
    reason: '^.*(?:Lock wait timeout exceeded|Deadlock found when trying to get lock|deadlock detected)'
    trouble:
      severity: warning
      after: {count: 3, seconds: 30}
      title: {en: 'statements wait for each other in the database', zh: '数据库中的语句相互等待锁'}
      cause: {en: 'Many writes to the same rows at a time, or a transaction that somebody left open.', zh: '大量写入同一行，或有未提交的事务。'}
      remedy: {en: 'Look for long transactions (SELECT * FROM information_schema.innodb_trx) and end them. After a deadlock the transaction is rolled back: repeat the change. If it comes back, SHOW ENGINE INNODB STATUS names the two statements.', zh: '查找长事务（SELECT * FROM information_schema.innodb_trx）并结束。死锁后事务已回滚，请重做该修改。若反复出现，SHOW ENGINE INNODB STATUS 会列出冲突的两条语句。'}
    source: {class: 'MySQL, PostgreSQL', versions: 'all'}
    samples:
      - line: 'com.mysql.cj.jdbc.exceptions.MySQLTransactionRollbackException: Lock wait timeout exceeded; try restarting transaction'
      - line: 'com.mysql.cj.jdbc.exceptions.MySQLTransactionRollbackException: Deadlock found when trying to get lock; try restarting transaction'
      - line: 'ERROR: deadlock detected'
  - id: reasons-database.no-tls
    says: {en: 'database and driver do not agree on how to encrypt', zh: '数据库与驱动的加密方式不一致'}
    reason: '^.*(?:No appropriate protocol \(protocol is disabled or cipher suites are inappropriate\)|The server does not support SSL)'
    trouble:
      severity: critical
      title: {en: 'database and driver do not agree on how to encrypt', zh: '数据库与驱动的加密方式不一致'}
      cause: {en: 'Newer versions of Java refuse TLS 1.0 and 1.1, and old databases support nothing newer.', zh: '较新的 Java 禁用了 TLS 1.0 和 1.1，而旧数据库只支持它们。'}
      remedy: {en: 'Enable TLS 1.2 in the database. If the stack trace names a mail client or another library, set that to TLSv1.2.', zh: '让数据库支持 TLS 1.2。若堆栈中是邮件客户端或其他库，请把它的协议设为 TLSv1.2。'}
      last-resort: {risk: security, en: 'go without encryption: add useSSL=false (PostgreSQL: sslmode=disable) to db.url.0, in an application to spring.datasource.url.', zh: '放弃加密：在 db.url.0（应用中为 spring.datasource.url）中加上 useSSL=false（PostgreSQL 为 sslmode=disable）。'}
    source: {class: 'MySQL Connector/J, PostgreSQL', versions: 'all'}
    samples:
      - line: 'javax.net.ssl.SSLHandshakeException: No appropriate protocol (protocol is disabled or cipher suites are inappropriate)'
      - line: 'org.postgresql.util.PSQLException: The server does not support SSL.'
  - id: reasons-database.url-wrong
    says: {en: 'the address of the database in db.url.0 is mistyped', zh: 'db.url.0 中的数据库地址写法有误'}
    reason: '^.*(?:The connection property ''(?:[^'']{1,64})'' |Cannot parse the connection string|The connection string ''|Malformed database URL|database URL .{1,200}(?:is not valid|cannot be parsed))'
    trouble:
      severity: critical
      unless: [application]
      title: {en: 'the address of the database in db.url.0 is mistyped', zh: 'db.url.0 中的数据库地址写法有误'}
      cause: {en: 'The driver cannot read it: a character is missing, or a setting has a value that it does not know.', zh: '驱动无法解析：缺少符号，或某个参数的值无效。'}
      remedy: {en: 'Compare it with jdbc:mysql://HOST:3306/nacos?characterEncoding=utf8&connectTimeout=1000&socketTimeout=3000&autoReconnect=true. In shell and YAML files put it into quotes because of the &.', zh: '对照 jdbc:mysql://HOST:3306/nacos?characterEncoding=utf8&connectTimeout=1000&socketTimeout=3000&autoReconnect=true 检查。在 shell 和 YAML 文件中因含有 & 必须加引号。'}
    source: {class: 'MySQL Connector/J', versions: 'all'}
    samples:
      - line: 'com.mysql.cj.exceptions.WrongArgumentException: The connection property ''useSSL'' only accepts values of the form: ''true'' or ''false''.'
      - line: 'com.mysql.cj.exceptions.CJException: Cannot parse the connection string ''x'''
      - line: 'com.mysql.cj.exceptions.WrongArgumentException: The connection string ''jdbc:mysql//a'' is malformed'
      - line: 'Malformed database URL, failed to parse the main URL sections.'
      - line: 'java.sql.SQLException: The database URL ''jdbc:mysql:/a'' cannot be parsed'
      - line: 'java.sql.SQLException: The database URL ''jdbc:mysql:/a'' is not valid'
