# Connection pools, data source plugins, and errors that several databases share.
patterns:
  - id: reasons-about-servers.data-key-column
    before: [reasons-java-data.column-null]
    says: {en: 'the column encrypted_data_key refuses configurations without a key', zh: 'encrypted_data_key 列拒绝没有密钥的配置'}
    reason: '^.*(?:Column ''encrypted_data_key'' cannot be null|column \"encrypted_data_key\".{0,80}violates not-null constraint)'
    trouble:
      severity: critical
      title: {en: 'the column encrypted_data_key refuses configurations without a key, so nothing can be published', zh: 'encrypted_data_key 列拒绝没有密钥的配置，导致无法发布'}
      cause: {en: 'Only encrypted configurations have such a key; the column has to allow an empty one.', zh: '只有加密配置才有该密钥，因此该列必须允许为空。'}
      remedy: {en: 'In MySQL: ALTER TABLE config_info MODIFY encrypted_data_key text; and the same for config_info_beta and his_config_info. In PostgreSQL: ALTER TABLE config_info ALTER encrypted_data_key DROP NOT NULL;', zh: 'MySQL：ALTER TABLE config_info MODIFY encrypted_data_key text; config_info_beta 和 his_config_info 同样处理。PostgreSQL：ALTER TABLE config_info ALTER encrypted_data_key DROP NOT NULL;'}
    source: {class: 'Nacos', versions: '>=2.0.4'}
    samples:
      - line: '[db-error] try to update config failed, with DataIntegrityViolationException, PreparedStatementCallback; SQL [INSERT INTO config_info]; Column ''encrypted_data_key'' cannot be null'
      - line: 'ERROR: null value in column "encrypted_data_key" of relation "config_info" violates not-null constraint'
  - id: reasons-config-database.driver-class
    says: {en: 'the driver for the database is missing', zh: '缺少数据库驱动'}
    reason: '^.*ClassNotFoundException: (?<name>(?:dm\.jdbc|com\.kingbase8|oracle\.jdbc|org\.postgresql|org\.opengauss|com\.microsoft\.sqlserver|com\.oceanbase|com\.gbase|com\.mysql|com\.highgo)[\w.]{0,60}Driver)'
    trouble:
      severity: critical
      title: {en: 'the driver {name} for the database is missing', zh: '缺少数据库驱动 {name}'}
      cause: {en: 'Nacos includes only the MySQL driver. An application needs the one of its database in the pom.', zh: 'Nacos 只自带 MySQL 驱动；应用则需在 pom 中引入对应驱动。'}
      remedy: {en: 'In an application add the driver to the pom, or its jar file to the class path (Seata server: lib/). {server-only}On a Nacos server copy the jar file into plugins/ (in containers /home/nacos/plugins), beside the datasource plugin for this database, and restart.', zh: '应用：在 pom 中添加该驱动，或把 jar 放入类路径（Seata Server 为 lib/）。{server-only}在 Nacos 服务端，把驱动 jar 与该数据库的数据源插件一起放入 plugins/（容器中为 /home/nacos/plugins），然后重启。'}
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'java.lang.ClassNotFoundException: dm.jdbc.driver.DmDriver'
        fields: {name: 'dm.jdbc.driver.DmDriver'}
      - line: 'java.lang.ClassNotFoundException: com.kingbase8.Driver'
        fields: {name: 'com.kingbase8.Driver'}
      - line: 'java.lang.ClassNotFoundException: oracle.jdbc.OracleDriver'
        fields: {name: 'oracle.jdbc.OracleDriver'}
      - line: 'java.lang.ClassNotFoundException: org.postgresql.Driver'
        fields: {name: 'org.postgresql.Driver'}
      - line: 'java.lang.ClassNotFoundException: org.opengauss.Driver'
        fields: {name: 'org.opengauss.Driver'}
      - line: 'java.lang.ClassNotFoundException: com.microsoft.sqlserver.jdbc.SQLServerDriver'
        fields: {name: 'com.microsoft.sqlserver.jdbc.SQLServerDriver'}
      - line: 'java.lang.ClassNotFoundException: com.oceanbase.jdbc.Driver'
        fields: {name: 'com.oceanbase.jdbc.Driver'}
      - line: 'java.lang.ClassNotFoundException: com.gbasedbt.jdbc.Driver'
        fields: {name: 'com.gbasedbt.jdbc.Driver'}
      - line: 'java.lang.ClassNotFoundException: com.mysql.cj.jdbc.Driver'
        fields: {name: 'com.mysql.cj.jdbc.Driver'}
      - line: 'java.lang.ClassNotFoundException: com.highgo.jdbc.Driver'
        fields: {name: 'com.highgo.jdbc.Driver'}
  - id: reasons-config-database.one-row-expected
    says: {en: 'the database returned another number of rows than expected', zh: '数据库返回的行数与预期不符'}
    reason: '^.*Incorrect result size: expected 1, actual (?<name>\d{1,9})'
    trouble:
      severity: notice
      title: {en: 'the database returned {name} rows where one was expected', zh: '预期返回 1 行，实际返回 {name} 行'}
      cause: {en: '0: what was asked for does not exist, which is often harmless. 2 or more: a unique index is missing, so rows are there twice.', zh: '0 表示查询的数据不存在，通常无害；2 行及以上表示缺少唯一索引，数据重复。'}
      remedy: {en: 'For more than one row find the double rows and remove them. In Nacos look at users and config_info, and add the keys that conf/{setting:mysql-schema} has (uk_configinfo_datagrouptenant). In an application narrow the query or read a list; for 0 rows catch EmptyResultDataAccessException.', zh: '多于一行时，找出并删除重复数据。Nacos 中检查 users 和 config_info，并补上 conf/{setting:mysql-schema} 中的键（uk_configinfo_datagrouptenant）。应用中请收紧查询条件或改为查询列表；0 行时捕获 EmptyResultDataAccessException。'}
    source: {class: 'Spring JDBC', versions: 'all'}
    samples:
      - line: 'org.springframework.dao.EmptyResultDataAccessException: Incorrect result size: expected 1, actual 0'
        fields: {name: '0'}
      - line: 'org.springframework.dao.IncorrectResultSizeDataAccessException: Incorrect result size: expected 1, actual 2'
        fields: {name: '2'}
  - id: reasons-config-database.connection-broken
    says: {en: 'the pool threw a connection to the database away', zh: '连接池丢弃了一个数据库连接'}
    reason: '^.*marked as broken because of SQLSTATE\((?<name>\w{5})\)'
    trouble:
      severity: notice
      title: {en: 'the pool discarded a database connection (SQLSTATE {name})', zh: '连接池丢弃了一个数据库连接（SQLSTATE {name}）'}
      cause: {en: 'The connection broke, or the database said that it does not know a statement (0A000). The next lines say which.', zh: '连接已断开，或数据库不支持某条语句（0A000），具体见后续各行。'}
      remedy: {en: 'If the program works, once is harmless. If it happens with each request, read the exception below.', zh: '若程序运行正常，偶尔出现无害。若每次请求都出现，查看下方的异常。'}
      wraps: true
    source: {class: 'Hikari', versions: 'all'}
    samples:
      - line: 'HikariPool-1 - Connection oracle.jdbc.driver.T4CConnection@4653747d marked as broken because of SQLSTATE(0A000), ErrorCode(3047)'
        fields: {name: '0A000'}
  - id: reasons-database.kind-unknown
    before: [reasons-database.kind-missing]
    says: {en: 'there is no plugin for this kind of database', zh: '没有该类数据库的插件'}
    reason: '^.*\[MapperManager\] Failed to find the datasource, ?dataSource: ?(?!null\b)(?<name>\w[^\s;]{0,63})'
    trouble:
      severity: critical
      topics: [nacos]
      title: {en: 'Nacos has no plugin for the database {name}', zh: 'Nacos 没有数据库 {name} 的插件'}
      cause: {en: 'Since 2.2 {setting:database-kind} names the kind of database. Nacos itself knows mysql and derby, the others need a plugin.', zh: '2.2 起由 {setting:database-kind} 指定数据库类型。Nacos 自带 mysql 和 derby，其他数据库需要插件。'}
      remedy: {en: 'Set {setting:database-kind}=mysql in conf/application.properties (in containers SPRING_DATASOURCE_PLATFORM=mysql). For another database put its datasource plugin and its driver into the plugins/ directory.', zh: '在 conf/application.properties 中设置 {setting:database-kind}=mysql（容器中为 SPRING_DATASOURCE_PLATFORM=mysql）。使用其他数据库时，把对应的数据源插件和驱动放入 plugins/ 目录。'}
      see: https://github.com/nacos-group/nacos-k8s/issues/369
    source: {class: 'MapperManager', versions: '>=2.2.0'}
    samples:
      - line: 'errCode: 102, errMsg: [MapperManager] Failed to find the datasource,dataSource:postgresql'
        fields: {name: 'postgresql'}
  - id: reasons-database.kind-missing
    before: [reasons-database.plugin-old]
    says: {en: 'the settings do not say which kind of database it is', zh: '未配置数据库类型'}
    reason: '^.*(?:dataSource or tableName is null|Failed to find the datasource, ?dataSource: ?(?:""|null\b|;|$))'
    trouble:
      severity: critical
      topics: [nacos]
      title: {en: 'the settings do not say which kind of database the Nacos server uses', zh: '配置中没有指明 Nacos 服务端使用哪种数据库'}
      cause: {en: 'Since 2.2 a server with an external database does not start without this setting.', zh: '2.2 起使用外部数据库时必须配置数据库类型，否则无法启动。'}
      remedy: {en: 'Set {setting:database-kind all}=mysql in conf/application.properties (in containers SPRING_DATASOURCE_PLATFORM=mysql).', zh: '在 conf/application.properties 中设置 {setting:database-kind all}=mysql（容器中为 SPRING_DATASOURCE_PLATFORM=mysql）。'}
    source: {class: 'MapperManager', versions: '>=2.2.0'}
    samples:
      - line: 'errCode: 102, errMsg: dataSource or tableName is null '
      - line: 'errCode: 102, errMsg: [MapperManager] Failed to find the datasource,dataSource:""'
      - line: '[MapperManager] Failed to find the datasource,dataSource:'
      - line: '[MapperManager] Failed to find the datasource,dataSource:null'
      - line: 'caused: [MapperManager] Failed to find the datasource,dataSource:;'
  - id: reasons-database.plugin-old
    before: [reasons-database.settings-missing]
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
    before: [reasons-database.column-default]
    says: {en: 'a setting of the database is missing', zh: '缺少数据库配置'}
    reason: '^.*(?<name>db\.num|db\.user or db\.user\.\[index\]|db\.password or db\.password\.\[index\]|db\.url\.\d{1,3}) is null'
    trouble:
      severity: critical
      title: {en: 'the setting {name} of the database is missing', zh: '缺少数据库配置 {name}'}
      cause: {en: 'Nacos is set to use an external database, but conf/application.properties does not say which. In cluster mode it needs one, unless it starts with -p embedded.', zh: 'Nacos 需要使用外部数据库，但 conf/application.properties 中没有配置。集群模式必须配置，除非以 -p embedded 启动。'}
      remedy: {en: 'Start a single server with -m standalone: then it needs no database. To use one, set {setting:db.num}=1, {setting:db.url.0}, {setting:db.user.0} and {setting:db.password.0} (in containers MYSQL_SERVICE_HOST, MYSQL_SERVICE_DB_NAME, MYSQL_SERVICE_USER, MYSQL_SERVICE_PASSWORD).', zh: '单机运行时请以 -m standalone 启动，无需外部数据库。若要使用数据库，请设置 {setting:db.num}=1、{setting:db.url.0}、{setting:db.user.0}、{setting:db.password.0}（容器中为 MYSQL_SERVICE_HOST、MYSQL_SERVICE_DB_NAME、MYSQL_SERVICE_USER、MYSQL_SERVICE_PASSWORD）。'}
      in-cluster: {en: 'Set {setting:db.num}=1, {setting:db.url.0}, {setting:db.user.0} and {setting:db.password.0} (in containers MYSQL_SERVICE_HOST, MYSQL_SERVICE_DB_NAME, MYSQL_SERVICE_USER, MYSQL_SERVICE_PASSWORD).', zh: '若要使用数据库，请设置 {setting:db.num}=1、{setting:db.url.0}、{setting:db.user.0}、{setting:db.password.0}（容器中为 MYSQL_SERVICE_HOST、MYSQL_SERVICE_DB_NAME、MYSQL_SERVICE_USER、MYSQL_SERVICE_PASSWORD）。'}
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
  - id: reasons-database.text-too-long
    before: [reasons-database.missing]
    says: {en: 'a value is too long for its column in the database', zh: '写入的内容超过数据库列的长度'}
    reason: '^.*(?:Data too long for column ''|value too long for type (?=character))(?<name>[^'';]{1,64})'
    trouble:
      severity: warning
      title: {en: 'a value is too long for its column in the database ({name})', zh: '写入的内容超过数据库列的长度（{name}）'}
      cause: {en: 'The program writes a longer value than the column allows. The table may come from an older version of the program.', zh: '程序写入的值超出了列的长度。表结构可能来自该程序的旧版本。'}
      remedy: {en: 'Widen the column, or shorten what is written. {server-only}On a Nacos server conf/{setting:mysql-schema all} of the installed version says how wide it must be.', zh: '加宽该列，或缩短写入的内容。{server-only}在 Nacos 服务端，列宽以所装版本的 conf/{setting:mysql-schema all} 为准。'}
    source: {class: 'MySQL, PostgreSQL', versions: 'all'}
    samples:
      - line: 'com.mysql.cj.jdbc.exceptions.MysqlDataTruncation: Data truncation: Data too long for column ''content'' at row 1'
        fields: {name: 'content'}
      - line: 'ERROR: value too long for type character varying(64)'
        fields: {name: 'character varying(64)'}
  - id: reasons-database.missing
    before: [reasons-database.too-many-connections]
    says: {en: 'the database that the JDBC address names does not exist', zh: 'JDBC 地址中指定的数据库不存在'}
    reason: '^.*(?:[Uu]nknown database (?:''|&#39;)[^'']{1,64}?(?:''|&#39;)|FATAL: database \\{0,3}"[^"]{1,64}?\\{0,3}" does not exist)'
    trouble:
      severity: critical
      until: [client-reached.database]
      title: {en: 'the database that the JDBC address names does not exist', zh: 'JDBC 地址中指定的数据库不存在'}
      cause: {en: 'The database server was reached, but has no database of that name.', zh: '数据库服务器可达，但其中没有该名称的数据库。'}
      remedy: {en: 'Create it (CREATE DATABASE … DEFAULT CHARACTER SET utf8mb4) and run the SQL script of the program in it, or correct its name in the address. {server-only}On a Nacos server the address is {setting:db.url.0}, and the script is conf/{setting:mysql-schema all} of the installed version.', zh: '创建该数据库（CREATE DATABASE … DEFAULT CHARACTER SET utf8mb4）并在其中执行程序的 SQL 脚本，或修正地址中的名称。{server-only}在 Nacos 服务端，地址为 {setting:db.url.0}，脚本为所装版本的 conf/{setting:mysql-schema all}。'}
    source: {class: 'MySQL, PostgreSQL', versions: 'all'}
    samples:
      - line: 'java.sql.SQLSyntaxErrorException: Unknown database ''nacos_config'''
      - line: 'org.postgresql.util.PSQLException: FATAL: database "nacos" does not exist'
      - line: 'Unknown database ''registry'''
      - line: 'Unknown database &#39;registry&#39;'
      - line: 'FATAL: database \"registry\" does not exist'
  - id: reasons-database.too-many-connections
    before: [reasons-database.host-blocked]
    says: {en: 'the database has no free connection left', zh: '数据库连接数已用尽'}
    reason: '^.*(?:Too many connections|has already more than ''max_user_connections''|has exceeded the ''max_user_connections''|remaining connection slots are reserved|too many clients already|Data source rejected establishment)'
    trouble:
      severity: critical
      until: [client-reached.database]
      title: {en: 'the database has no free connection left', zh: '数据库连接数已用尽'}
      cause: {en: 'All programs that use this database together opened as many connections as it allows.', zh: '使用该数据库的各程序合计占满了它允许的连接数。'}
      remedy: {en: 'Check who holds the connections (SHOW PROCESSLIST) and close those that are not needed, or raise max_connections. Each Nacos node opens up to 20; {setting:db.pool.config.maximumPoolSize} lowers that.', zh: '用 SHOW PROCESSLIST 查看占用者，结束不需要的连接，或提高 max_connections。每个 Nacos 节点最多打开 20 个连接，可用 {setting:db.pool.config.maximumPoolSize} 降低。'}
    source: {class: 'MySQL, PostgreSQL', versions: 'all'}
    samples:
      - line: 'Too many connections'
      - line: 'Data source rejected establishment'
      - line: 'java.sql.SQLNonTransientConnectionException: Data source rejected establishment of connection,  message from server: "Too many connections"'
      - line: 'java.sql.SQLSyntaxErrorException: User nacos has already more than ''max_user_connections'' active connections'
      - line: 'User ''nacos'' has exceeded the ''max_user_connections'' resource (current value: 20)'
      - line: 'FATAL: remaining connection slots are reserved for non-replication superuser connections'
      - line: 'FATAL: sorry, too many clients already'
  - id: reasons-database.host-refused
    before: [reasons-database.login-kind]
    says: {en: 'the database refuses connections from this host', zh: '数据库拒绝来自本机的连接'}
    reason: '^.*(?:Host \S{1,130} is not allowed to connect|no pg_hba\.conf entry for host)'
    trouble:
      severity: critical
      title: {en: 'the database refuses connections from this host', zh: '数据库拒绝来自本机的连接'}
      cause: {en: 'The user may connect from other hosts only.', zh: '该用户只允许从其他主机连接。'}
      remedy: {en: 'Allow the user from {this-host} (CREATE USER ''nacos''@''%'' …, pg_hba.conf in PostgreSQL).', zh: '授权该用户从{this-host}连接（CREATE USER ''nacos''@''%'' …，PostgreSQL 为 pg_hba.conf）。'}
    source: {class: 'MySQL, PostgreSQL', versions: 'all'}
    samples:
      - line: 'java.sql.SQLException: null,  message from server: "Host ''10.0.0.7'' is not allowed to connect to this MySQL server"'
      - line: 'FATAL: no pg_hba.conf entry for host "10.0.0.7", user "nacos", database "nacos", SSL off'
  - id: reasons-database.login-kind
    before: [reasons-database.login-other]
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
  - id: reasons-database.driver-not-loaded
    before: [reasons-database.driver-missing]
    says: {en: 'the database driver is not on the class path', zh: '类路径中没有数据库驱动'}
    reason: '^.*(?:Cannot|Failed to) load driver class:? (?<name>[\w.-]{1,128})'
    trouble:
      severity: critical
      title: {en: 'the database driver {name} is not on the class path', zh: '类路径中没有数据库驱动 {name}'}
      cause: {en: 'Its jar is missing or is not loaded, or the class name is mistyped. A datasource plugin is not the driver, and often does not contain it.', zh: '驱动 jar 缺失或未被加载，或类名写错。数据源插件不是驱动，通常也不包含驱动。'}
      remedy: {en: 'Check the class name. In an application add the driver to its dependencies and reload the project. {server-only}On a Nacos server put the jar of the JDBC driver itself into plugins/, beside the datasource plugin, and restart. If it is there, check that the java command has -Dloader.path with that directory: startup.sh sets it, but some images and scripts do not.', zh: '核对类名。应用：在依赖中加入该驱动并重新加载项目。{server-only}在 Nacos 服务端，把 JDBC 驱动自身的 jar 与数据源插件一起放入 plugins/ 后重启。若已放入，确认 java 命令的 -Dloader.path 包含该目录（startup.sh 会设置，部分镜像和自写脚本没有）。'}
    source: {class: 'HikariCP, Spring Boot', versions: 'all'}
    samples:
      - line: 'java.lang.IllegalStateException: Cannot load driver class: org.postgresql.Driver'
        fields: {name: 'org.postgresql.Driver'}
      - line: 'java.lang.RuntimeException: Failed to load driver class dm.jdbc.driver.DmDriver in either of HikariConfig class loader or Thread context classloader'
        fields: {name: 'dm.jdbc.driver.DmDriver'}

  - id: reasons-database.driver-missing
    before: [reasons-database.packet-too-large]
    says: {en: 'there is no driver for the database', zh: '没有该数据库的驱动'}
    reason: '^.*(?:No suitable driver|Failed to get driver instance for jdbcUrl)'
    trouble:
      severity: critical
      title: {en: 'there is no driver for the database', zh: '没有该数据库的驱动'}
      cause: {en: 'The address {setting:db.url.0} is empty or mistyped, or the driver is not there. Nacos includes only the MySQL driver. In an application it often means that its configuration did not come from Nacos.', zh: '{setting:db.url.0} 为空或写错，或没有驱动。Nacos 只自带 MySQL 驱动。若是应用，通常说明没有从 Nacos 读到配置。'}
      remedy: {en: 'In an application, spring.datasource.url is usually missing because its configuration did not come from Nacos: check dataId, group, namespace, and spring.config.import or bootstrap.yml. {server-only}On a Nacos server check {setting:db.url.0}; for a database other than MySQL put its driver into plugins/ and name its class in {setting:db.pool.config.driverClassName}.', zh: '应用中多是没有从 Nacos 读到配置，导致缺少 spring.datasource.url：请检查 dataId、group、命名空间，以及 spring.config.import 或 bootstrap.yml。{server-only}在 Nacos 服务端，请检查 {setting:db.url.0}；使用 MySQL 以外的数据库时，把驱动放入 plugins/，并在 {setting:db.pool.config.driverClassName} 中写明类名。'}
    source: {class: 'HikariCP, Spring Boot', versions: 'all'}
    samples:
      - line: 'java.sql.SQLException: No suitable driver'
      - line: 'java.lang.RuntimeException: Failed to get driver instance for jdbcUrl=jdbc:dm://10.0.0.3:5236'
  - id: reasons-database.read-only
    before: [reasons-database.characters]
    says: {en: 'the database is read-only', zh: '数据库处于只读状态'}
    reason: '^.*(?:running with the --(?:super-)?read-only option|in a read-only transaction)'
    trouble:
      severity: critical
      title: {en: 'the database is read-only', zh: '数据库处于只读状态'}
      cause: {en: 'Nacos is connected to a replica, or the database was switched to read-only, e.g. after a failover or because its disk is full.', zh: 'Nacos 连接的是从库，或数据库被切换为只读，例如主从切换后或磁盘已满。'}
      remedy: {en: 'Point {setting:db.url.0} to the primary, then restart {if cluster}the nodes one after the other{/}{if standalone}Nacos{/}. In an application the address is spring.datasource.url; for "read-only transaction" first check that the write does not run under @Transactional(readOnly = true).', zh: '把 {setting:db.url.0} 指向主库，然后{if cluster}逐个{/}重启节点。应用中的地址为 spring.datasource.url；若报 read-only transaction，先确认写操作不在 @Transactional(readOnly = true) 之下。'}
      unless: [unattributed]
    source: {class: 'MySQL, PostgreSQL', versions: 'all'}
    samples:
      - line: 'java.sql.SQLException: The MySQL server is running with the --read-only option so it cannot execute this statement'
      - line: 'The MySQL server is running with the --super-read-only option so it cannot execute this statement'
      - line: 'ERROR: cannot execute INSERT in a read-only transaction'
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
      last-resort: {risk: security, en: 'go without encryption: add useSSL=false (PostgreSQL: sslmode=disable) to {setting:db.url.0}, in an application to spring.datasource.url.', zh: '放弃加密：在 {setting:db.url.0}（应用中为 spring.datasource.url）中加上 useSSL=false（PostgreSQL 为 sslmode=disable）。'}
    source: {class: 'MySQL Connector/J, PostgreSQL', versions: 'all'}
    samples:
      - line: 'javax.net.ssl.SSLHandshakeException: No appropriate protocol (protocol is disabled or cipher suites are inappropriate)'
      - line: 'org.postgresql.util.PSQLException: The server does not support SSL.'
  - id: reasons-frames.database-login
    says: {en: 'the database does not let the program log in', zh: '数据库拒绝程序登录'}
    reason: '^.*\bat (?:com\.mysql\.cj\.protocol\.a\.NativeAuthenticationProvider\.|org\.postgresql\.core\.v3\.ConnectionFactoryImpl\.doAuthentication\()'
    trouble:
      severity: critical
      wraps: true
      title: {en: 'the program failed while it logged in to its database', zh: '程序在登录数据库时失败'}
      cause: {en: 'The driver failed while it logged in. Most often the database refuses the user, the password or the client host.', zh: '这些行是驱动登录数据库的位置。通常是用户名、密码或来源主机被拒绝。'}
      remedy: {en: 'On {this-host}, log in with the database client and the same user and password. The exact reason is in the last "Caused by".', zh: '在{this-host}用数据库客户端以相同账号登录验证。具体原因见最后一个 Caused by。'}
    source: {class: 'MySQL Connector/J, PostgreSQL', versions: 'all'}
    samples:
      - line: 'at com.mysql.cj.protocol.a.NativeAuthenticationProvider.proceedHandshakeWithPluggableAuthentication(NativeAuthenticationProvider.java:523)'
      - line: 'at org.postgresql.core.v3.ConnectionFactoryImpl.doAuthentication(ConnectionFactoryImpl.java:646)'
  - id: reasons-frames.pool
    before: [reasons-frames.statement]
    says: {en: 'the program gets no connection to its database', zh: '程序无法获得数据库连接'}
    reason: '^.*\bat com\.zaxxer\.hikari\.(?:pool\.HikariPool\.(?:createTimeoutException|throwPoolInitializationException|checkFailFast)|pool\.PoolBase\.newConnection)\('
    trouble:
      severity: critical
      topics: [database]
      wraps: true
      title: {en: 'the program gets no connection to its database', zh: '程序无法获得数据库连接'}
      cause: {en: 'The database does not answer or refuses the login, or all connections are in use.', zh: '数据库没有响应、拒绝登录，或连接已全部占用。'}
      remedy: {en: 'Log in by hand from {this-host} with the settings of the program. The exact reason is in the last "Caused by".', zh: '在{this-host}用程序的配置手工登录数据库。具体原因见最后一个 Caused by。'}
    source: {class: 'Hikari', versions: 'all'}
    samples:
      - line: 'at com.zaxxer.hikari.pool.HikariPool.createTimeoutException(HikariPool.java:696)'
      - line: 'at com.zaxxer.hikari.pool.HikariPool.throwPoolInitializationException(HikariPool.java:596)'
      - line: 'at com.zaxxer.hikari.pool.HikariPool.checkFailFast(HikariPool.java:582)'
      - line: 'at com.zaxxer.hikari.pool.PoolBase.newConnection(PoolBase.java:364)'
  - id: reasons-frames.statement
    before: [reasons-frames.rocksdb-open]
    says: {en: 'the database refused a statement', zh: '数据库拒绝了一条语句'}
    reason: '^.*\bat (?:com\.mysql\.cj\.jdbc\.exceptions\.SQLError\.createSQLException|org\.springframework\.jdbc\.core\.JdbcTemplate\.translateException)\('
    trouble:
      severity: warning
      wraps: true
      title: {en: 'an SQL statement failed', zh: 'SQL 语句执行失败'}
      cause: {en: 'These lines do not say why. Often a table or column is missing, a value does not fit, or a permission is missing. The driver or the connection can also fail here.', zh: '这些行没有说明原因。常见的是缺少表或列、值不合法或权限不足；驱动或连接出错时也会经过这里。'}
      remedy: {en: 'Read the last "Caused by" of this stack trace. If it names a table or column of Nacos, compare the tables with the schema of the installed version (MySQL: conf/{setting:mysql-schema}; Derby: conf/{setting:derby-schema}; other databases: the file of their plugin).', zh: '查看该堆栈最后一个 Caused by。若提到 Nacos 的表或列，对照所装版本的建表脚本（MySQL：conf/{setting:mysql-schema}；Derby：conf/{setting:derby-schema}；其他数据库：其插件自带的脚本）检查表结构。'}
    source: {class: 'Spring JDBC', versions: 'all', basis: log}
    samples:
      - line: 'at com.mysql.cj.jdbc.exceptions.SQLError.createSQLException(SQLError.java:120)'
      - line: 'at org.springframework.jdbc.core.JdbcTemplate.translateException(JdbcTemplate.java:1443)'
  - id: reasons-server.database-password-expired
    before: [reasons-server.database-rights]
    says: {en: 'the password of the database user has expired', zh: '数据库用户的密码已过期'}
    reason: '^.*(?:ORA-28001|Your password has expired\. To log in)'
    trouble:
      severity: critical
      title: {en: 'the password of the database user has expired', zh: '数据库用户的密码已过期'}
      cause: {en: 'The database refuses this user until somebody sets a new password.', zh: '修改密码之前，数据库拒绝登录。'}
      remedy: {en: 'Change it in the database, e.g. ALTER USER ''nacos''@''%'' IDENTIFIED BY ''…'', write it into {setting:db.password.0} (in an application spring.datasource.password) and restart.', zh: '在数据库中修改密码，例如 ALTER USER ''nacos''@''%'' IDENTIFIED BY ''…''，写入 {setting:db.password.0}（应用中为 spring.datasource.password）后重启。'}
    source: {class: 'MySQL, Oracle', versions: 'all'}
    samples:
      - line: 'java.sql.SQLException: ORA-28001: the password has expired'
      - line: 'java.sql.SQLException: Your password has expired. To log in you must change it using a client that supports expired passwords.'
  - id: reasons-server.database-rights
    before: [reasons-server.database-full]
    says: {en: 'the database user may not use a table that it needs', zh: '数据库用户没有所需表的权限'}
    reason: '^.*(?:[A-Z]{4,8} command denied to user|ERROR: {1,2}permission denied for |错误: .{0,120}权限不够|permission was denied on the object|ORA-01031|ORA-01950)'
    trouble:
      severity: critical
      title: {en: 'the database user is not allowed to use a table that it needs', zh: '数据库用户没有所需表的权限'}
      cause: {en: 'The login worked, but the user lacks rights: often the tables belong to the user who made them.', zh: '登录成功，但该用户权限不足，常因表属于创建它的用户。'}
      remedy: {en: 'For Nacos in MySQL: GRANT ALL ON nacos.* TO ''nacos''@''%''. In PostgreSQL: GRANT ALL ON ALL TABLES IN SCHEMA public TO nacos, and the same with ALL SEQUENCES.', zh: '以 Nacos 为例，MySQL：GRANT ALL ON nacos.* TO ''nacos''@''%''。PostgreSQL：GRANT ALL ON ALL TABLES IN SCHEMA public TO nacos，ALL SEQUENCES 同样授权。'}
    source: {class: 'MySQL, PostgreSQL, SQL Server, Oracle', versions: 'all'}
    samples:
      - line: 'java.sql.SQLSyntaxErrorException: INSERT command denied to user ''nacos''@''10.0.0.7'' for table ''config_info'''
      - line: 'org.postgresql.util.PSQLException: ERROR: permission denied for table config_info'
      - line: 'com.kingbase8.util.KSQLException: 错误: 对表 config_info 权限不够'
      - line: 'SQLServerException: The SELECT permission was denied on the object ''config_info'''
      - line: 'java.sql.SQLSyntaxErrorException: ORA-01031: 权限不足'
      - line: 'java.sql.SQLException: ORA-01950: no privileges on tablespace ''USERS'''
  - id: reasons-server.database-full
    before: [reasons-server.database-dialect, reasons-server.database-table]
    says: {en: 'the disk of the database is full', zh: '数据库所在磁盘已满'}
    reason: '^.*(?:The table ''[^'']{1,128}'' is full|Got error 28 from storage engine|LOCK_WRITE_GROWTH|could not extend file \"|ORA-0165[34])'
    trouble:
      severity: critical
      title: {en: 'the disk of the database is full', zh: '数据库所在磁盘已满'}
      cause: {en: 'The database cannot store anything more. The full disk is on the database host, not on the host of the program that wrote this line.', zh: '数据库无法再写入。这是数据库的磁盘，而不是输出该行的程序所在的磁盘。'}
      remedy: {en: 'Make room on the host of the database. In Nacos the table his_config_info grows most: {setting:config.retention.days} (30) says for how long it is kept.', zh: '清理数据库所在主机的磁盘。Nacos 中增长最快的是 his_config_info 表，其保留天数由 {setting:config.retention.days} 决定（默认 30）。'}
    source: {class: 'MySQL, PostgreSQL, Oracle', versions: 'all'}
    samples:
      - line: 'java.sql.SQLException: The table ''his_config_info'' is full'
      - line: 'java.sql.SQLException: Got error 28 from storage engine'
      - line: 'The MySQL server is running with the LOCK_WRITE_GROWTH option so it cannot execute this statement'
      - line: 'ERROR: could not extend file "base/16384/16402": a'
      - line: 'ORA-01653: unable to extend table NACOS.HIS_CONFIG_INFO by 8192'
  - id: reasons-server.database-duplicate
    says: {en: 'the database has this configuration already and refuses to add it', zh: '数据库中已有该配置，拒绝重复新增'}
    reason: '^.*(?:violates unique constraint \"\w{0,30}config_?info|for key ''(?:config_info\.)?uk_config_?info|重复键违反唯一约束 ?\"\w{0,30}config_?info|索引CONFIG_INFO\w{0,80}中插入重复键值|违反表\[CONFIG_INFO\w{0,30}\]唯一性约束)'
    trouble:
      severity: warning
      unless: [internal]
      title: {en: 'the database has this configuration already and refuses to add it', zh: '数据库中已有该配置，拒绝重复新增'}
      cause: {en: 'Nacos first tries to insert a configuration, and updates it if it exists. Some datasource plugins do not recognize the duplicate key error, so an existing configuration cannot be published again. Or the unique index lacks tenant_id.', zh: 'Nacos 先新增配置，若已存在再更新。有些数据源插件无法识别该错误，导致已有配置不能再次发布；也可能是唯一索引缺少 tenant_id。'}
      remedy: {en: '{if >=2.2 <2.3}On Nacos 2.2, upgrade to 2.3.0 or later.{/} Put the datasource plugin for that version into plugins/. The unique index of config_info has to hold data_id, group_id and tenant_id. If the line appears only in the database log, it is harmless.', zh: '{if >=2.2 <2.3}若是 Nacos 2.2，请升级到 2.3.0 或更高版本。{/}把与所用版本对应的数据源插件放入 plugins/。config_info 的唯一索引应包含 data_id、group_id 和 tenant_id。若只出现在数据库自身的日志中，则无害。'}
      see: https://github.com/alibaba/nacos/issues/10843
    source: {class: 'MySQL, PostgreSQL, Kingbase, Dameng', versions: 'all', basis: log}
    samples:
      - line: 'com.kingbase8.util.KSQLException: ERROR: duplicate key value violates unique constraint "uk_configinfo_datagrouptenant"'
      - line: 'Duplicate entry ''orders.yaml-DEFAULT_GROUP-'' for key ''uk_configinfo_datagrouptenant'''
      - line: 'Duplicate entry ''a'' for key ''config_info.uk_configinfo_datagrouptenant'''
      - line: '错误: 重复键违反唯一约束"uk_configinfo_datagrouptenant"'
      - line: 'com.oscar.util.OSQLException: ERROR, 不能向索引CONFIG_INFO_UK_CONFIGINFO_DATAGROUPTENANT_KEY中插入重复键值(DATA_ID, GROUP_ID, TENANT_ID)'
      - line: 'dm.jdbc.driver.DMException: 违反表[CONFIG_INFO]唯一性约束'
  - id: reasons-server.driver-quoted
    says: {en: 'the class name of the database driver is written with quotes or another wrong sign', zh: '数据库驱动类名前有多余的符号'}
    reason: '^.*Failed to load driver class [^\w\s]'
    trouble:
      severity: critical
      unless: [application]
      title: {en: 'the class name of the database driver is written with quotes or another invalid character', zh: '数据库驱动类名前有多余的符号'}
      cause: {en: '{setting:db.pool.config.driverClassName} is read literally: quotes or a second = become part of the name.', zh: '{setting:db.pool.config.driverClassName} 按原样读取，引号或多余的等号会成为类名的一部分。'}
      remedy: {en: 'Write it without quotes: {setting:db.pool.config.driverClassName}=dm.jdbc.driver.DmDriver', zh: '去掉引号：{setting:db.pool.config.driverClassName}=dm.jdbc.driver.DmDriver'}
      see: https://github.com/nacos-group/nacos-plugin/issues/59
    source: {class: 'HikariCP', versions: 'all'}
    samples:
      - line: 'java.lang.RuntimeException: Failed to load driver class "dm.jdbc.driver.DmDriver" in either of HikariConfig class loader or Thread context classloader'
  - id: reasons-server.driver-other
    says: {en: 'the driver does not fit the address of the database', zh: '驱动与数据库地址不匹配'}
    reason: '^.*Driver (?<name>[\w.]{1,128}+) claims to not accept jdbcUrl'
    trouble:
      severity: critical
      title: {en: 'the driver {name} does not fit the address of the database', zh: '驱动 {name} 与数据库地址不匹配'}
      cause: {en: 'Class and address belong to different databases, or the address is mistyped. If no class is set, or under a key that this version does not read, Nacos uses the MySQL driver.', zh: '驱动类与地址属于不同的数据库，或地址写错。未设置驱动类，或所用的配置项不被该版本识别时，Nacos 默认使用 MySQL 驱动。'}
      remedy: {en: 'Make {setting:db.pool.config.driverClassName} and {setting:db.url.0} agree, e.g. org.postgresql.Driver with jdbc:postgresql://db.example:5432/nacos. In an application these are driver-class-name and url.', zh: '使 {setting:db.pool.config.driverClassName} 与 {setting:db.url.0} 一致，例如 org.postgresql.Driver 对应 jdbc:postgresql://db.example:5432/nacos。应用中为 driver-class-name 和 url。'}
    source: {class: 'HikariCP', versions: 'all'}
    samples:
      - line: 'java.lang.RuntimeException: Driver com.mysql.cj.jdbc.Driver claims to not accept jdbcUrl, jdbc:postgresql://10.0.0.3:5432/nacos'
        fields: {name: 'com.mysql.cj.jdbc.Driver'}
  - id: reasons-server.pool-connection-closed
    says: {en: 'the database or a firewall closed a connection that was idle', zh: '数据库或防火墙关闭了空闲连接'}
    reason: '^.*(?:(?<!ago\.\)\. )(?<!link failure\)\. )Possibly consider using a shorter maxLifetime value|No operations allowed after connection closed|cannot be called on a closed connection|successfully received from the server was (?:(?:[3-9]\d|\d{3}),\d{3}|\d{1,3}(?:,\d{3}){2,3}) milliseconds ago)'
    trouble:
      severity: warning
      after: {count: 10, seconds: 3600}
      follows: [nacos-persistence.master-down]
      title: {en: 'a connection to the database was found closed', zh: '发现数据库连接已被关闭'}
      cause: {en: 'The pool kept the connection longer than the other end allows. The pool opens a new one, so a single line does no harm.', zh: '连接池保留连接的时间超过了对端限制。它会新建连接，偶尔出现无害。'}
      remedy: {en: 'Check that the database runs and that {this-host} reaches it. If so, it or a firewall closes idle connections: set {setting:db.pool.config.maxLifetime}=600000 in conf/application.properties, less than wait_timeout of the database. In an application that is spring.datasource.hikari.max-lifetime.', zh: '请先确认数据库在运行且{this-host}可以访问。若是，则是数据库或防火墙关闭了空闲连接：请在 conf/application.properties 中设置 {setting:db.pool.config.maxLifetime}=600000，使其小于数据库的 wait_timeout。应用中对应的是 spring.datasource.hikari.max-lifetime。'}
      see: https://github.com/alibaba/nacos/issues/11317
    source: {class: 'HikariCP, MySQL Connector/J', versions: 'all'}
    samples:
      - line: 'The last packet successfully received from the server was 1,820,411 milliseconds ago. The last packet sent successfully to the server was 1,820,466 milliseconds ago.'
      - line: 'The last packet successfully received from the server was 48,411 milliseconds ago.'
      - line: 'The last packet successfully received from the server was 612,007 milliseconds ago.'
      - line: 'HikariPool-1 - Failed to validate connection com.mysql.cj.jdbc.ConnectionImpl@1a2b (a). Possibly consider using a shorter maxLifetime value.'
      - line: 'java.sql.SQLNonTransientConnectionException: No operations allowed after connection closed.'
      - line: 'Connection.setNetworkTimeout cannot be called on a closed connection'
      - line: 'The last packet successfully received from the server was 30,001 milliseconds ago.'
    # A connection that worked seconds ago was not idle: the database stopped answering.
    refuses:
      - 'The last packet successfully received from the server was 13,003 milliseconds ago.'
      - 'The last packet sent successfully to the server was 3,004 milliseconds ago.). Possibly consider using a shorter maxLifetime value.'
  - id: reasons-server.plugin-log
    says: {en: 'the log of the datasource plugin keeps a node from starting', zh: '数据源插件的日志功能导致 节点无法启动'}
    reason: '^.*cannot be cast to (?:class )?com\.alibaba\.nacos\.plugin\.datasource\.mapper\.Mapper'
    trouble:
      severity: critical
      title: {en: 'the log of the datasource plugin keeps {node} from starting', zh: '数据源插件的日志功能导致 {node} 无法启动'}
      cause: {en: 'With {setting:plugin.datasource.log.enabled}=true Nacos wraps each part of the plugin, which fails with plugins that inherit from the one for MySQL.', zh: '开启 {setting:plugin.datasource.log.enabled} 后 Nacos 会包装插件的各个类，而继承自 MySQL 实现的插件无法被包装。'}
      remedy: {en: 'Set {setting:plugin.datasource.log.enabled}=false in conf/application.properties and start again.', zh: '在 conf/application.properties 中设置 {setting:plugin.datasource.log.enabled}=false，然后重新启动。'}
      see: https://github.com/alibaba/nacos/issues/12022
    source: {class: 'MapperProxy', versions: '>=2.2.0'}
    samples:
      - line: 'java.lang.ClassCastException: com.sun.proxy.$Proxy42 cannot be cast to com.alibaba.nacos.plugin.datasource.mapper.Mapper'
      - line: 'java.lang.ClassCastException: class jdk.proxy2.$Proxy42 cannot be cast to class com.alibaba.nacos.plugin.datasource.mapper.Mapper'
  - id: reasons-server.plugin-datasource-version
    before: [reasons-spring.client-version]
    says: {en: 'the datasource plugin was made for another version of Nacos', zh: '数据源插件与当前 Nacos 版本不匹配'}
    reason: '^.*(?:NoClassDefFoundError|ClassNotFoundException|NoSuchMethodError|AbstractMethodError): ?.{0,200}?com[./]alibaba[./]nacos[./]plugin[./]datasource[./]'
    trouble:
      severity: critical
      topics: [nacos]
      title: {en: 'the datasource plugin was made for another version of Nacos', zh: '数据源插件与当前 Nacos 版本不匹配'}
      cause: {en: 'The plugin and the server use different class or method names. These names change in nearly every Nacos version.', zh: '插件与服务端互相调用的类或方法在另一方不存在，几乎每个 Nacos 版本都有变化。'}
      remedy: {en: 'Put the release of the plugin that belongs to this version into plugins/, and remove all older jar files of it.', zh: '把与当前版本对应的插件放入 plugins/，并删除旧的 jar 文件。'}
      see: https://github.com/alibaba/nacos/issues/13061
    source: {class: 'JVM', versions: '>=2.2.0'}
    samples:
      - line: 'java.lang.NoClassDefFoundError: com/alibaba/nacos/plugin/datasource/impl/mysql/ConfigInfoAggrMapperByMySql'
      - line: 'java.lang.ClassNotFoundException: com.alibaba.nacos.plugin.datasource.mapper.ConfigInfoAggrMapper'
      - line: 'java.lang.NoSuchMethodError: ''com.alibaba.nacos.plugin.datasource.model.MapperResult com.alibaba.nacos.plugin.datasource.mapper.GroupCapacityMapper.select(a)'''
      - line: 'java.lang.AbstractMethodError: com.alibaba.nacos.plugin.datasource.impl.postgresql.A.getFunction()'
  - id: reasons-server.plugin-unloadable
    says: {en: 'a plugin in plugins/ cannot be loaded', zh: 'plugins/ 中的插件无法加载'}
    reason: '^.*ServiceConfigurationError: com\.alibaba\.nacos\.plugin\.(?!auth\.spi\.client)(?<name>[\w.]{1,128}+): '
    trouble:
      severity: critical
      title: {en: 'a plugin in plugins/ cannot be loaded', zh: 'plugins/ 中的插件无法加载'}
      cause: {en: 'The plugin should be a {name}, but its jar names a class that it does not have, or was made for another version of Nacos.', zh: '该插件应实现 {name}，但其 jar 中没有所声明的类，或是为其他版本的 Nacos 编写的。'}
      remedy: {en: 'Keep one jar of that plugin in plugins/, the one for this version of Nacos. If it is your own plugin, include its dependencies in the jar.', zh: 'plugins/ 中只保留一个与当前 Nacos 版本对应的 jar。自行开发的插件需把依赖打包进去。'}
      see: https://github.com/alibaba/nacos/issues/10879
    source: {class: 'JVM', versions: '>=2.1.0'}
    samples:
      - line: 'java.util.ServiceConfigurationError: com.alibaba.nacos.plugin.datasource.mapper.Mapper: Provider com.example.MapperByA not found'
        fields: {name: 'datasource.mapper.Mapper'}
    refuses:
      - 'java.util.ServiceConfigurationError: com.alibaba.nacos.plugin.auth.spi.client.AbstractClientAuthService: Provider a not a subtype'
  - id: reasons-usual-various.sql-closed
    says: {en: 'a connection to the database was used after it had been closed', zh: '使用了已关闭的数据库连接'}
    reason: '^.*SQLException: Connection is closed'
    trouble:
      severity: warning
      unless: [starting]
      title: {en: 'a connection to the database was used after it had been closed', zh: '使用了已关闭的数据库连接'}
      cause: {en: 'The database or a firewall ended it, or the pool was closed because the program stops.', zh: '数据库或防火墙断开了连接，或程序停止时连接池已关闭。'}
      remedy: {en: 'If it happens after idle time, set {setting:db.pool.config.maxLifetime}=600000 on a Nacos server, spring.datasource.hikari.max-lifetime=600000 in an application: less than wait_timeout of the database.', zh: '若在空闲一段时间后出现，Nacos 服务端设置 {setting:db.pool.config.maxLifetime}=600000，应用设置 spring.datasource.hikari.max-lifetime=600000，应小于数据库的 wait_timeout。'}
    source: {class: 'HikariCP', versions: 'all'}
    samples:
      - line: 'java.sql.SQLException: Connection is closed'
  - id: reasons-usual.mapper-proxy
    says: {en: 'the server fails when it logs its database statements', zh: '服务端在记录数据库语句时出错'}
    reason: '^.*Proxy\d{1,5} cannot be cast to (?:class )?com\.alibaba\.nacos\.plugin\.datasource\.proxy\.'
    trouble:
      severity: critical
      title: {en: 'the server fails when it logs its database statements', zh: '服务端在记录数据库语句时出错'}
      cause: {en: '{setting:plugin.datasource.log.enabled}=true does not work with the database plugin of this version.', zh: '{setting:plugin.datasource.log.enabled}=true 与该版本的数据源插件不兼容。'}
      remedy: {en: 'Set {setting:plugin.datasource.log.enabled}=false in conf/application.properties and restart. Nacos 2.4.0 and later does not need that.', zh: '在 conf/application.properties 中设置 {setting:plugin.datasource.log.enabled}=false 后重启。2.4.0 及以后版本无此问题。'}
      see: https://github.com/alibaba/nacos/issues/11474
    source: {class: 'MapperProxy', versions: '2.2.0–2.3.2'}
    samples:
      - line: 'class jdk.proxy2.$Proxy112 cannot be cast to class com.alibaba.nacos.plugin.datasource.proxy.MapperProxy'
  - id: reasons-work.no-generated-key
    says: {en: 'the database did not return the id of a new configuration', zh: '数据库没有返回新配置的 id'}
    reason: '^.*insert config_info fail'
    trouble:
      severity: warning
      title: {en: 'the database did not return the id of a new configuration', zh: '数据库没有返回新配置的 id'}
      cause: {en: 'The column id of config_info does not count up by itself, or the driver does not return generated keys. That happens with tables that were converted from another database.', zh: 'config_info 的 id 列不是自增列，或驱动不返回生成的主键。从其他数据库转换来的表常有此问题。'}
      remedy: {en: 'Make id an auto-increment or identity column, as in the schema of your datasource plugin, and use the plugin and driver for this version.', zh: '按数据源插件的建表脚本把 id 设为自增列，并使用与当前版本对应的插件和驱动。'}
    source: {class: 'ExternalConfigInfoPersistServiceImpl', versions: 'all'}
    samples:
      - line: 'java.lang.IllegalArgumentException: insert config_info fail'
  - id: reasons.old-table-missing
    before: [reasons.port-not-known-yet]
    says: {en: 'a table is missing that later versions do without', zh: '缺少一张新版本已不再使用的表'}
    reason: '^.*(?:config_info_beta'' doesn''t exist|''CONFIG_INFO_BETA'' does not exist|bad SQL grammar \[SELECT COUNT\(\*\) FROM config_info_(?:beta|tag) ?\]|config_info_tag'' doesn''t exist|''CONFIG_INFO_TAG'' does not exist)'
    trouble:
      severity: info
      title: {en: 'the old table config_info_beta or config_info_tag is missing', zh: '缺少旧表 config_info_beta 或 config_info_tag'}
      cause: {en: 'Versions 2.5.1 and later read this table only to take over old data.', zh: '2.5.1 起只在迁移旧数据时读取该表。'}
      remedy: {en: 'If the server runs and is 2.5.1 or later, there is nothing to do. If its start fails with this, or it is older, create the table from the schema file of a version before 2.5.', zh: '若服务端为 2.5.1 及以后版本且运行正常，无需处理。若因此启动失败，或版本更早，请用 2.5 之前版本的建表脚本创建该表。'}
    source: {class: 'MySQL, Derby', versions: '>=2.5.1', basis: log}
    samples:
      - line: 'StatementCallback; bad SQL grammar [SELECT COUNT(*) FROM config_info_tag]'
      - line: 'Table ''nacos.config_info_tag'' doesn''t exist'
      - line: 'StatementCallback; bad SQL grammar [SELECT COUNT(*) FROM config_info_beta ]'
      - line: 'caused: Table/View ''CONFIG_INFO_TAG'' does not exist.;'
      - line: 'java.sql.SQLSyntaxErrorException: Table ''nacos.config_info_beta'' doesn''t exist'
      - line: 'caused: Table/View ''CONFIG_INFO_BETA'' does not exist.;'
  - id: reasons.table-missing
    before: [reasons.column-missing]
    says: {en: 'a table is missing in the database', zh: '数据库缺少一张表'}
    reason: '^.*(?:Table ''(?:[^''.]{1,64}\.)?+|Table/View ''|relation ")(?![Cc][Oo][Nn][Ff][Ii][Gg]_[Ii][Nn][Ff][Oo]_(?:[Bb][Ee][Tt][Aa]|[Tt][Aa][Gg][''"]))(?<name>[^''".]{1,64})[''"] (?:doesn''t|does not) exist'
    trouble:
      severity: critical
      group: table-missing
      title: {en: 'the table {name} is missing in the database', zh: '数据库中缺少表 {name}'}
      cause: {en: 'The schema was not imported, or is that of an older version: Nacos does not add tables by itself.', zh: '没有导入建表脚本，或导入的是旧版本的脚本：Nacos 不会自动补建表。'}
      remedy: {en: 'Create {name} from the schema of the installed version (MySQL: conf/{setting:mysql-schema all}; Derby: conf/{setting:derby-schema}), then start the node again. Other databases have that file in their plugin; into an empty database import the whole file. If the table is there, check that the URL names that database and schema. {if application}A table that is not in those files belongs to your application.{/}', zh: '按所装版本的建表脚本（MySQL：conf/{setting:mysql-schema all}；Derby：conf/{setting:derby-schema}；其他数据库：其插件自带的脚本）创建 {name}，然后重新启动节点；若是空库，请导入整个脚本。若表已存在，确认 URL 指向的库和 schema 正确。{if application}脚本中没有的表属于应用自身。{/}'}
      unless: [unattributed]
      see: https://github.com/alibaba/nacos/issues/13952
    source: {class: 'MySQL, Derby, PostgreSQL', versions: 'all', basis: log}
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
  - id: reasons.database-name
    before: [reasons.database-silent, reasons.host-unknown]
    says: {en: 'the host name of the database is not known', zh: '数据库的主机名无法解析'}
    reason: '^.*UnknownHostException: (?!nacos-standalone)(?<name>(?:[\w.-]{0,80}?(?:mysql|mariadb|postgres)[\w.-]{0,120}+|db(?![\w.-])))'
    trouble:
      severity: critical
      topics: [host]
      until: [client-reached.database]
      title: {en: 'the name {name} of the database cannot be resolved', zh: '无法解析数据库的主机名 {name}'}
      cause: {en: 'The container of the database does not run or is in another Docker network or Kubernetes namespace, or the name is mistyped. The name of a container is not known outside of its network.', zh: '数据库容器未运行，或位于另一个 Docker 网络、Kubernetes 命名空间；也可能是名称写错。容器名在其网络之外无法解析。'}
      remedy: {en: 'With Docker, start the database and put both containers into one network ("docker network inspect NETWORK" lists its members). Otherwise write an address that {this-host} knows into {setting:db.url.0} (image of Nacos: MYSQL_SERVICE_HOST; application: spring.datasource.url); in Kubernetes that is SERVICE.NAMESPACE.', zh: '使用 Docker 时，启动数据库，并把两个容器加入同一网络（docker network inspect 网络名 可列出成员）。否则在 {setting:db.url.0}（Nacos 镜像为 MYSQL_SERVICE_HOST，应用为 spring.datasource.url）中填写{this-host}可解析的地址；Kubernetes 中为 服务名.命名空间。'}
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
  - id: reasons.database-unreachable
    before: [reasons.go-not-connected]
    says: {en: 'the database could not be reached', zh: '无法连接数据库'}
    reason: '^.*(?:[Cc]ommunications link failure(?<!\(Communications link failure)|Could not create connection to database server|Could not get JDBC Connection|Failed to obtain JDBC Connection|Connection is not available, request timed out after|CannotGetJdbcConnectionException\W{0,8}$|CommunicationsException\W{0,8}$|The last packet sent successfully\W{0,8}$|Connection is not available, request timed out\W{0,8}$)'
    trouble:
      severity: critical
      topics: [database]
      follows: [reasons-database.kind-unknown, reasons-database.kind-missing, reasons-database.plugin-old,
        reasons-database.settings-missing, reasons-database.column-default, reasons-database.column-unknown, reasons-database.text-too-long,
        reasons-database.missing, reasons-database.too-many-connections, reasons-database.host-blocked, reasons-database.host-refused,
        reasons-database.login-kind, reasons-database.login-other, reasons-database.oracle-address, reasons-database.table-other,
        reasons-database.postgresql-cut, reasons-database.driver-not-loaded, reasons-database.driver-missing,
        reasons-database.packet-too-large, reasons-database.connection-read-only, reasons-database.read-only, reasons-database.characters,
        reasons-database.grouping, reasons-database.answer-unreadable, reasons-database.locks, reasons-database.no-tls,
        reasons-database.url-wrong, reasons-config-database.user-missing, reasons-config-database.schema-missing,
        reasons-config-database.database-missing, reasons-config-database.password-empty, reasons-config-database.login-kind,
        reasons-config-database.host-refused, reasons-config-database.initial-user, reasons-config-database.account-locked,
        reasons-config-database.text-for-other-kind, reasons-config-database.zero-byte, reasons-config-database.database-starting,
        reasons-config-database.ended-by-administrator, reasons-config-database.function-missing, reasons-config-database.pgbouncer,
        reasons-config-database.numbers-by-database, reasons-config-database.text-too-long, reasons-config-database.compare-clob,
        reasons-config-database.grouping, reasons-config-database.licence, reasons-config-database.dameng-encryption,
        reasons-config-database.dameng-rights, reasons-config-database.oracle-name, reasons-config-database.oracle-sessions,
        reasons-config-database.oracle-down, reasons-config-database.oracle-idle, reasons-config-database.oracle-sequence,
        reasons-config-database.sqlserver-duplicate, reasons-config-database.column-not-empty, reasons-config-database.derby-history,
        reasons-config-database.derby-lock, reasons-config-database.derby-half-made, reasons-config-database.derby-directory,
        reasons-config-database.derby-newer, reasons-config-database.derby-duplicate, reasons-config-database.derby-damaged,
        reasons-config-database.derby-table-there, reasons-config-database.derby-login, reasons-config-database.derby-statement-of-mysql,
        reasons.derby-schema, reasons-config-database.embedded-statement-refused, reasons-config-database.driver-class,
        reasons-config-database.oracle-kind, reasons-config-database.oracle-there, reasons-config-database.oracle-name-long,
        reasons-config-database.derby-not-found, reasons-config-database.one-row-expected, reasons-config-database.no-number-given,
        reasons-config-database.derby-slow, reasons-config-database.connection-broken, reasons-config-mysql.url-encoding,
        reasons-config-mysql.charset-index, reasons-config-mysql.collation-unknown, reasons-config-mysql.tls-required,
        reasons-config-mysql.rsa-key, reasons-config-mysql.address-port, reasons-config-mysql.zero-date, reasons-config-mysql.hour-missing,
        reasons-config-mysql.number-too-large, reasons-config-mysql.duplicate-namespace, reasons-config-mysql.duplicate-capacity,
        reasons-config-mysql.duplicate-tag, reasons-config-mysql.duplicate-role, reasons-config-mysql.duplicate-user,
        reasons-config-mysql.duplicate-number, reasons-config-mysql.row-too-large, reasons-config-mysql.index-column,
        reasons-config-mysql.primary-key-required, reasons-config-mysql.definer-missing, reasons-config-mysql.table-crashed,
        reasons-config-mysql.tablespace-missing, reasons-config-mysql.table-there, reasons-config-mysql.column-there,
        reasons-config-mysql.no-database-selected, reasons-config-mysql.client-no-connection, reasons-config-mysql.client-socket,
        reasons-config-mysql.super-needed, reasons-config-mysql.binlog-statement, reasons-config-mysql.idle-closed,
        reasons-config-mysql.statement-time, reasons-config-mysql.statement-of-derby, reasons-config-mysql.grant-with-password,
        reasons-config-mysql.statement-wrong, reasons-config-mysql.pool-exhausted, reasons-config-mysql.pool-without-address,
        reasons-config-mysql.pool-setting, reasons-config-mysql.transaction-slow, reasons-config-mysql.transaction-not-opened,
        reasons-config-mysql.server-too-old, reasons-config-mysql.hour-of-day, reasons-config-mysql.login-without-password,
        reasons-config-mysql.variable-of-kubernetes, reasons-config-mysql.packet-of-script, reasons-config-mysql.pool-start,
        reasons-server.database-aborted, reasons-server.database-column, reasons-server.database-dialect, reasons-server.database-duplicate,
        reasons-server.database-duplicate-oracle, reasons-server.database-empty-value, reasons-server.database-full,
        reasons-server.database-numbering, reasons-server.database-password-expired, reasons-server.database-refused,
        reasons-server.database-rights, reasons-server.database-table, reasons.database-key, reasons.database-login, reasons.database-name,
        reasons.database-rights, reasons.database-silent, reasons.database-slow, reasons.database-unreachable, reasons.database-zone,
        reasons.host-unknown]
      until: [client-reached.database]
      title: {en: 'the program gets no working connection to the database', zh: '程序无法获得可用的数据库连接'}
      cause: {en: 'The database is not running, or this host cannot reach it. Other causes: the TLS handshake fails, an idle connection was closed, or all connections are in use.', zh: '数据库未运行或本机访问不到；也可能是 TLS 握手失败、空闲连接被断开，或连接已用尽。'}
      remedy: {en: 'Check that the database runs, and try the address in {setting:db.url.0} {if application}(application: spring.datasource.url){/} from {this-host} with its own client. If both start together, start the program only when the database is ready. If that works, read the last "Caused by"; MySQL 8 needs Connector/J 8{if <1.3.1}, which Nacos before 1.3.1 lacks{/}. "Connection is not available" without one means that the pool is used up: look for slow statements (SHOW PROCESSLIST). If it happens only after idle time, set maxLifetime of the pool below wait_timeout.', zh: '确认数据库在运行，并在{this-host}用数据库客户端连接 {setting:db.url.0}{if application}（应用为 spring.datasource.url）{/}中的地址。若两者同时启动，请等数据库就绪后再启动程序。若能连上，查看最后一个 Caused by；MySQL 8 需要 Connector/J 8{if <1.3.1}，1.3.1 之前的 Nacos 不带该驱动{/}。若只有 Connection is not available 而没有 Caused by，说明连接池已用尽，请排查慢语句（SHOW PROCESSLIST）。若只在空闲后出现，把连接池的 maxLifetime 设得小于 wait_timeout。'}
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
    before: [reasons.forbidden, reasons.no-data-source]
    says: {en: 'the database failed a check of Nacos', zh: '数据库未通过 Nacos 的检查'}
    reason: '^.*\[db-error\] (?:master|slave) db down'
    trouble:
      severity: warning
      topics: [nacos]
      follows: [reasons-database.kind-unknown, reasons-database.kind-missing, reasons-database.plugin-old,
        reasons-database.settings-missing, reasons-database.column-default, reasons-database.column-unknown, reasons-database.text-too-long,
        reasons-database.missing, reasons-database.too-many-connections, reasons-database.host-blocked, reasons-database.host-refused,
        reasons-database.login-kind, reasons-database.login-other, reasons-database.oracle-address, reasons-database.table-other,
        reasons-database.postgresql-cut, reasons-database.driver-not-loaded, reasons-database.driver-missing,
        reasons-database.packet-too-large, reasons-database.connection-read-only, reasons-database.read-only, reasons-database.characters,
        reasons-database.grouping, reasons-database.answer-unreadable, reasons-database.locks, reasons-database.no-tls,
        reasons-database.url-wrong, reasons-config-database.user-missing, reasons-config-database.schema-missing,
        reasons-config-database.database-missing, reasons-config-database.password-empty, reasons-config-database.login-kind,
        reasons-config-database.host-refused, reasons-config-database.initial-user, reasons-config-database.account-locked,
        reasons-config-database.text-for-other-kind, reasons-config-database.zero-byte, reasons-config-database.database-starting,
        reasons-config-database.ended-by-administrator, reasons-config-database.function-missing, reasons-config-database.pgbouncer,
        reasons-config-database.numbers-by-database, reasons-config-database.text-too-long, reasons-config-database.compare-clob,
        reasons-config-database.grouping, reasons-config-database.licence, reasons-config-database.dameng-encryption,
        reasons-config-database.dameng-rights, reasons-config-database.oracle-name, reasons-config-database.oracle-sessions,
        reasons-config-database.oracle-down, reasons-config-database.oracle-idle, reasons-config-database.oracle-sequence,
        reasons-config-database.sqlserver-duplicate, reasons-config-database.column-not-empty, reasons-config-database.derby-history,
        reasons-config-database.derby-lock, reasons-config-database.derby-half-made, reasons-config-database.derby-directory,
        reasons-config-database.derby-newer, reasons-config-database.derby-duplicate, reasons-config-database.derby-damaged,
        reasons-config-database.derby-table-there, reasons-config-database.derby-login, reasons-config-database.derby-statement-of-mysql,
        reasons.derby-schema, reasons-config-database.embedded-statement-refused, reasons-config-database.driver-class,
        reasons-config-database.oracle-kind, reasons-config-database.oracle-there, reasons-config-database.oracle-name-long,
        reasons-config-database.derby-not-found, reasons-config-database.one-row-expected, reasons-config-database.no-number-given,
        reasons-config-database.derby-slow, reasons-config-database.connection-broken, reasons-config-mysql.url-encoding,
        reasons-config-mysql.charset-index, reasons-config-mysql.collation-unknown, reasons-config-mysql.tls-required,
        reasons-config-mysql.rsa-key, reasons-config-mysql.address-port, reasons-config-mysql.zero-date, reasons-config-mysql.hour-missing,
        reasons-config-mysql.number-too-large, reasons-config-mysql.duplicate-namespace, reasons-config-mysql.duplicate-capacity,
        reasons-config-mysql.duplicate-tag, reasons-config-mysql.duplicate-role, reasons-config-mysql.duplicate-user,
        reasons-config-mysql.duplicate-number, reasons-config-mysql.row-too-large, reasons-config-mysql.index-column,
        reasons-config-mysql.primary-key-required, reasons-config-mysql.definer-missing, reasons-config-mysql.table-crashed,
        reasons-config-mysql.tablespace-missing, reasons-config-mysql.table-there, reasons-config-mysql.column-there,
        reasons-config-mysql.no-database-selected, reasons-config-mysql.client-no-connection, reasons-config-mysql.client-socket,
        reasons-config-mysql.super-needed, reasons-config-mysql.binlog-statement, reasons-config-mysql.idle-closed,
        reasons-config-mysql.statement-time, reasons-config-mysql.statement-of-derby, reasons-config-mysql.grant-with-password,
        reasons-config-mysql.statement-wrong, reasons-config-mysql.pool-exhausted, reasons-config-mysql.pool-without-address,
        reasons-config-mysql.pool-setting, reasons-config-mysql.transaction-slow, reasons-config-mysql.transaction-not-opened,
        reasons-config-mysql.server-too-old, reasons-config-mysql.hour-of-day, reasons-config-mysql.login-without-password,
        reasons-config-mysql.variable-of-kubernetes, reasons-config-mysql.packet-of-script, reasons-config-mysql.pool-start,
        reasons-server.database-aborted, reasons-server.database-column, reasons-server.database-dialect, reasons-server.database-duplicate,
        reasons-server.database-duplicate-oracle, reasons-server.database-empty-value, reasons-server.database-full,
        reasons-server.database-numbering, reasons-server.database-password-expired, reasons-server.database-refused,
        reasons-server.database-rights, reasons-server.database-table, reasons.database-key, reasons.database-login, reasons.database-name,
        reasons.database-rights, reasons.database-silent, reasons.database-slow, reasons.database-unreachable, reasons.database-zone,
        reasons.host-unknown]
      title: {en: 'the database failed a check of Nacos', zh: '数据库未通过 Nacos 的检查'}
      cause: {en: 'The database is down or cannot be reached from this node. Nacos tests it every 10 s.', zh: '数据库已停止，或本节点访问不到。Nacos 每 10 秒检查一次。'}
      remedy: {en: 'Check that the database runs and that {this-host} reaches it; the error is in logs/config-fatal.log or logs/nacos-persistence.log. If configurations can still be published, the check itself fails: see that the table config_info_beta exists (3.x: config_info_gray); 2.3.0 also fails while it is empty.', zh: '确认数据库在运行且{this-host}可达；具体错误见 logs/config-fatal.log 或 logs/nacos-persistence.log。若仍能发布配置，则是检查本身失败：请确认 config_info_beta 表存在（3.x 为 config_info_gray）；2.3.0 在该表为空时也会失败。'}
      unless: [application]
    source: {class: 'ExternalDataSourceServiceImpl', versions: 'all'}
    samples:
      - line: '[db-error] master db down'
      - line: '[db-error] slave db down'
    refuses:
      - '[db-error] master db 10.77.0.102 down'
  - id: reasons.no-data-source
    before: [reasons.derby-start]
    says: {en: 'no database is open', zh: '没有可用的数据源'}
    reason: '^.*[Nn]o DataSource set'
    trouble:
      severity: critical
      follows: [reasons-database.kind-unknown, reasons-database.kind-missing, reasons-database.plugin-old,
        reasons-database.settings-missing, reasons-database.column-default, reasons-database.column-unknown, reasons-database.text-too-long,
        reasons-database.missing, reasons-database.too-many-connections, reasons-database.host-blocked, reasons-database.host-refused,
        reasons-database.login-kind, reasons-database.login-other, reasons-database.oracle-address, reasons-database.table-other,
        reasons-database.postgresql-cut, reasons-database.driver-not-loaded, reasons-database.driver-missing,
        reasons-database.packet-too-large, reasons-database.connection-read-only, reasons-database.read-only, reasons-database.characters,
        reasons-database.grouping, reasons-database.answer-unreadable, reasons-database.locks, reasons-database.no-tls,
        reasons-database.url-wrong, reasons-config-database.user-missing, reasons-config-database.schema-missing,
        reasons-config-database.database-missing, reasons-config-database.password-empty, reasons-config-database.login-kind,
        reasons-config-database.host-refused, reasons-config-database.initial-user, reasons-config-database.account-locked,
        reasons-config-database.text-for-other-kind, reasons-config-database.zero-byte, reasons-config-database.database-starting,
        reasons-config-database.ended-by-administrator, reasons-config-database.function-missing, reasons-config-database.pgbouncer,
        reasons-config-database.numbers-by-database, reasons-config-database.text-too-long, reasons-config-database.compare-clob,
        reasons-config-database.grouping, reasons-config-database.licence, reasons-config-database.dameng-encryption,
        reasons-config-database.dameng-rights, reasons-config-database.oracle-name, reasons-config-database.oracle-sessions,
        reasons-config-database.oracle-down, reasons-config-database.oracle-idle, reasons-config-database.oracle-sequence,
        reasons-config-database.sqlserver-duplicate, reasons-config-database.column-not-empty, reasons-config-database.derby-history,
        reasons-config-database.derby-lock, reasons-config-database.derby-half-made, reasons-config-database.derby-directory,
        reasons-config-database.derby-newer, reasons-config-database.derby-duplicate, reasons-config-database.derby-damaged,
        reasons-config-database.derby-table-there, reasons-config-database.derby-login, reasons-config-database.derby-statement-of-mysql,
        reasons.derby-schema, reasons-config-database.embedded-statement-refused, reasons-config-database.driver-class,
        reasons-config-database.oracle-kind, reasons-config-database.oracle-there, reasons-config-database.oracle-name-long,
        reasons-config-database.derby-not-found, reasons-config-database.one-row-expected, reasons-config-database.no-number-given,
        reasons-config-database.derby-slow, reasons-config-database.connection-broken, reasons-config-mysql.url-encoding,
        reasons-config-mysql.charset-index, reasons-config-mysql.collation-unknown, reasons-config-mysql.tls-required,
        reasons-config-mysql.rsa-key, reasons-config-mysql.address-port, reasons-config-mysql.zero-date, reasons-config-mysql.hour-missing,
        reasons-config-mysql.number-too-large, reasons-config-mysql.duplicate-namespace, reasons-config-mysql.duplicate-capacity,
        reasons-config-mysql.duplicate-tag, reasons-config-mysql.duplicate-role, reasons-config-mysql.duplicate-user,
        reasons-config-mysql.duplicate-number, reasons-config-mysql.row-too-large, reasons-config-mysql.index-column,
        reasons-config-mysql.primary-key-required, reasons-config-mysql.definer-missing, reasons-config-mysql.table-crashed,
        reasons-config-mysql.tablespace-missing, reasons-config-mysql.table-there, reasons-config-mysql.column-there,
        reasons-config-mysql.no-database-selected, reasons-config-mysql.client-no-connection, reasons-config-mysql.client-socket,
        reasons-config-mysql.super-needed, reasons-config-mysql.binlog-statement, reasons-config-mysql.idle-closed,
        reasons-config-mysql.statement-time, reasons-config-mysql.statement-of-derby, reasons-config-mysql.grant-with-password,
        reasons-config-mysql.statement-wrong, reasons-config-mysql.pool-exhausted, reasons-config-mysql.pool-without-address,
        reasons-config-mysql.pool-setting, reasons-config-mysql.transaction-slow, reasons-config-mysql.transaction-not-opened,
        reasons-config-mysql.server-too-old, reasons-config-mysql.hour-of-day, reasons-config-mysql.login-without-password,
        reasons-config-mysql.variable-of-kubernetes, reasons-config-mysql.packet-of-script, reasons-config-mysql.pool-start,
        reasons-server.database-aborted, reasons-server.database-column, reasons-server.database-dialect, reasons-server.database-duplicate,
        reasons-server.database-duplicate-oracle, reasons-server.database-empty-value, reasons-server.database-full,
        reasons-server.database-numbering, reasons-server.database-password-expired, reasons-server.database-refused,
        reasons-server.database-rights, reasons-server.database-table, reasons.database-key, reasons.database-login, reasons.database-name,
        reasons.database-rights, reasons.database-silent, reasons.database-slow, reasons.database-unreachable, reasons.database-zone,
        reasons.derby-start, reasons.derby-table-missing, reasons.derby-taken, reasons.table-missing, reasons.column-missing,
        reasons.host-unknown]
      title: {en: 'no database could be opened', zh: '没有可用的数据源'}
      cause: {en: 'This line hides the real error. The database was not reachable or not ready when Nacos started, it refused the login, or it lacks the tables. In a container, 127.0.0.1 is the container itself. A database other than MySQL needs its driver and its datasource plugin for this version in plugins/, and {setting:db.pool.config.driverClassName}.', zh: '这一行掩盖了真正的错误：Nacos 启动时数据库不可达或尚未就绪、登录被拒，或缺少表。容器中的 127.0.0.1 是容器自身。MySQL 以外的数据库需要在 plugins/ 中放入驱动和对应版本的数据源插件，并设置 {setting:db.pool.config.driverClassName}。'}
      remedy: {en: 'From the Nacos host, log in to the database with {setting:db.url.0}, {setting:db.user.0} and {setting:db.password.0} (in containers MYSQL_SERVICE_*), or read the first database error in logs/nacos.log. Check that the database named in the URL has the tables of conf/{setting:mysql-schema}. Set {setting:database-kind}=mysql, and start Nacos after the database.', zh: '在 Nacos 所在主机用 {setting:db.url.0}、{setting:db.user.0} 和 {setting:db.password.0}（容器中为 MYSQL_SERVICE_*）登录数据库，或查看 logs/nacos.log 中第一条数据库错误。确认 URL 中的库已导入 conf/{setting:mysql-schema}。设置 {setting:database-kind}=mysql，并在数据库就绪后再启动 Nacos。'}
      last-resort: {risk: security, en: 'add allowPublicKeyRetrieval=true to the URL (MySQL 8 without TLS); a forged server can then read the password.', zh: '在 URL 中加上 allowPublicKeyRetrieval=true（MySQL 8 且未用 TLS）；伪造的服务端可借此获取密码。'}
      unless: [application]
      see: https://github.com/alibaba/nacos/issues/8753
    source: {class: 'JdbcTemplate', versions: 'all'}
    samples:
      - line: 'Caused by: java.lang.IllegalStateException: No DataSource set'
  - id: reasons.database-check-failed
    says: {en: 'a connection to the database did not pass its check', zh: '数据库连接未通过检查'}
    reason: '^.*Failed to validate connection \S{1,200} \(Communications link failure'
    trouble:
      severity: warning
      after: {count: 3, seconds: 30}
      topics: [database]
      title: {en: 'a connection to the database did not pass its check', zh: '数据库连接未通过检查'}
      cause: {en: 'The database was slow or away, or this host had slept. The pool replaces the connection.', zh: '数据库较慢或不可用，或本机刚从休眠中恢复。连接池会更换该连接。'}
      remedy: {en: 'If it repeats, check that the database runs and that {this-host} reaches it.', zh: '若反复出现，请确认数据库在运行，且{this-host}能访问它。'}
    source: {class: 'HikariCP', versions: 'all', basis: log}
    samples:
      - line: 'HikariPool-1 - Failed to validate connection com.mysql.cj.jdbc.ConnectionImpl@1a2b3c (Communications link failure'
