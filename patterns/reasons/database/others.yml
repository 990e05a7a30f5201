# Errors of PostgreSQL, Kingbase, openGauss, Dameng, Oracle and SQL Server.
patterns:
  - id: reasons-config-database.user-missing
    says: {en: 'the database does not know the user', zh: '数据库中没有该用户'}
    reason: '^.*(?:FATAL: role \"|致命错误: 角色 ?\")(?<name>[^\"]{1,64})\" ?(?:does not exist|不存在)'
    trouble:
      severity: critical
      title: {en: 'the database does not know the user {name}', zh: '数据库中没有用户 {name}'}
      cause: {en: 'The user of {setting:db.user.0} (in an application spring.datasource.username) was not created in this database, or its name is written with capitals.', zh: '{setting:db.user.0}（应用中为 spring.datasource.username）所写的用户没有在该数据库中创建，或用户名大小写不一致。'}
      remedy: {en: 'Create it in the database: CREATE USER {name} WITH PASSWORD ''***'', then give it the rights on the tables.', zh: '在数据库中创建：CREATE USER {name} WITH PASSWORD ''***''，再授予表的权限。'}
    source: {class: 'PostgreSQL, Kingbase', versions: 'all'}
    samples:
      - line: 'org.postgresql.util.PSQLException: FATAL: role "nacos" does not exist'
        fields: {name: 'nacos'}
      - line: 'com.kingbase8.util.KSQLException: 致命错误: 角色 "nacos" 不存在'
        fields: {name: 'nacos'}
  - id: reasons-config-database.schema-missing
    says: {en: 'the schema that the address names does not exist', zh: '连接串所指的 schema 不存在'}
    reason: '^.*(?:schema \"[^\"]{1,64}\" does not exist|模式 ?\"[^\"]{1,64}\" ?不存在|无效的模式名)'
    trouble:
      severity: critical
      title: {en: 'the schema that the address names does not exist', zh: '连接串所指的 schema 不存在'}
      cause: {en: 'Its name is misspelt, written in the wrong case, or the schema was not created. In Dameng a schema has the name of its user, in capitals.', zh: '名称写错、大小写不符，或没有创建该 schema。达梦中 schema 与用户同名且为大写。'}
      remedy: {en: 'Check currentSchema (Dameng: schema=) in {setting:db.url.0}. List what there is: SELECT schema_name FROM information_schema.schemata. In an application the address is spring.datasource.url.', zh: '检查 {setting:db.url.0} 中的 currentSchema（达梦为 schema=）。查看现有 schema：SELECT schema_name FROM information_schema.schemata。应用中对应的地址是 spring.datasource.url。'}
    source: {class: 'PostgreSQL, Kingbase, Dameng', versions: 'all'}
    samples:
      - line: 'org.postgresql.util.PSQLException: ERROR: schema "nacos" does not exist'
      - line: 'com.kingbase8.util.KSQLException: 错误: 模式 "nacos" 不存在'
      - line: 'dm.jdbc.driver.DMException: 第1 行附近出现错误: 无效的模式名[NACOS]'
  - id: reasons-config-database.database-missing
    says: {en: 'the database that the address names does not exist, or the user may not open it', zh: '连接串所指的数据库不存在，或该用户无权打开'}
    reason: '^.*(?:数据库 ?\"[^\"]{1,64}\" ?不存在|Cannot open database \"[^\"]{1,64}\" requested by the login)'
    trouble:
      severity: critical
      title: {en: 'the database that the address names does not exist, or the user may not open it', zh: '连接串所指的数据库不存在，或该用户无权打开'}
      cause: {en: 'Nacos creates no database by itself. The database must exist, with the tables of the datasource plugin.', zh: 'Nacos 不会自行建库，需要事先创建并执行数据源插件的建表脚本。'}
      remedy: {en: 'Create it, run the schema file of the plugin in it, and give the user of {setting:db.user.0} the rights on it.', zh: '创建该数据库，在其中执行插件自带的建表脚本，并授予 {setting:db.user.0} 所写用户相应权限。'}
    source: {class: 'Kingbase, SQL Server', versions: 'all'}
    samples:
      - line: 'com.kingbase8.util.KSQLException: 致命错误: 数据库 "nacos" 不存在'
      - line: 'com.microsoft.sqlserver.jdbc.SQLServerException: Cannot open database "nacos" requested by the login. The login failed.'
  - id: reasons-config-database.password-empty
    says: {en: 'the database wants a password, and none is set', zh: '数据库要求密码，但没有配置'}
    reason: '^.*The server requested (?:SCRAM|password)-based authentication, but no password was provided'
    trouble:
      severity: critical
      title: {en: 'the database wants a password, and none is set', zh: '数据库要求密码，但没有配置'}
      cause: {en: '{setting:db.password.0} (in an application spring.datasource.password) is empty, or the variable for it did not reach the program.', zh: '{setting:db.password.0}（应用中为 spring.datasource.password）为空，或相应的环境变量没有传入。'}
      remedy: {en: 'Set it and restart. In containers see what arrived: docker exec CONTAINER env | grep -i password', zh: '设置后重启。容器中可查看实际传入的值：docker exec 容器 env | grep -i password'}
    source: {class: 'PostgreSQL', versions: 'all'}
    samples:
      - line: 'org.postgresql.util.PSQLException: The server requested SCRAM-based authentication, but no password was provided.'
      - line: 'org.postgresql.util.PSQLException: The server requested password-based authentication, but no password was provided.'
  - id: reasons-config-database.login-kind
    says: {en: 'the driver does not know the kind of login that the database wants', zh: '驱动不支持数据库要求的认证方式'}
    reason: '^.*(?:Invalid or unsupported by client SCRAM mechanisms|不支持 \d{1,3} 验证类型)'
    trouble:
      severity: critical
      unless: [application]
      title: {en: 'the driver does not know the kind of login that the database wants', zh: '驱动不支持数据库要求的认证方式'}
      cause: {en: 'The driver is older than the database, or it is the one of PostgreSQL while openGauss and Kingbase have their own.', zh: '驱动比数据库旧，或使用了 PostgreSQL 的驱动，而 openGauss 和 Kingbase 需要各自的驱动。'}
      remedy: {en: 'Put the driver that came with the database into plugins/ of Nacos and restart. In openGauss password_encryption_type=1 and a new password for the user help too.', zh: '把数据库自带的驱动放入 Nacos 的 plugins/ 并重启。openGauss 也可设置 password_encryption_type=1 后重设用户密码。'}
    source: {class: 'openGauss, Kingbase', versions: 'all'}
    samples:
      - line: 'org.postgresql.util.PSQLException: Invalid or unsupported by client SCRAM mechanisms'
      - line: 'com.kingbase8.util.KSQLException: 不支持 10 验证类型。请核对您已经组态 sys_hba.conf 文件'
  - id: reasons-config-database.host-refused
    says: {en: 'the database lets this host in not at all', zh: '数据库不允许该主机连接'}
    reason: '^.*没有用于主机 ?\"(?<name>[^\"]{1,64})\"'
    trouble:
      severity: critical
      topics: [host]
      title: {en: 'the database refuses the host {name}', zh: '数据库不允许主机 {name} 连接'}
      cause: {en: 'sys_hba.conf (in PostgreSQL pg_hba.conf) has no line for it.', zh: 'sys_hba.conf（PostgreSQL 为 pg_hba.conf）中没有对应的条目。'}
      remedy: {en: 'Add a line there, e.g. host nacos nacos {name}/32 scram-sha-256, and let the database read it again: SELECT sys_reload_conf()', zh: '在其中添加一行，例如 host nacos nacos {name}/32 scram-sha-256，并重新加载：SELECT sys_reload_conf()'}
    source: {class: 'Kingbase', versions: 'all'}
    samples:
      - line: 'com.kingbase8.util.KSQLException: 致命错误: 没有用于主机 "10.0.0.5", 用户 "nacos", 数据库 "nacos", SSL 关闭 的 sys_hba.conf 记录'
        fields: {name: '10.0.0.5'}
  - id: reasons-config-database.initial-user
    says: {en: 'openGauss does not let its first user in from other hosts', zh: 'openGauss 禁止初始用户远程登录'}
    reason: '^.*Forbid remote connection with initial user'
    trouble:
      severity: critical
      title: {en: 'openGauss does not let its first user log in from other hosts', zh: 'openGauss 禁止初始用户远程登录'}
      cause: {en: '{setting:db.user.0} names the user with whom the database was installed (omm, gaussdb).', zh: '{setting:db.user.0} 使用了安装数据库时的初始用户（omm、gaussdb）。'}
      remedy: {en: 'Make another one: CREATE USER nacos WITH PASSWORD ''***''; GRANT ALL PRIVILEGES TO nacos; and write it into {setting:db.user.0}.', zh: '新建用户：CREATE USER nacos WITH PASSWORD ''***''; GRANT ALL PRIVILEGES TO nacos; 并写入 {setting:db.user.0}。'}
    source: {class: 'openGauss', versions: 'all'}
    samples:
      - line: 'org.postgresql.util.PSQLException: FATAL: Forbid remote connection with initial user.'
  - id: reasons-config-database.account-locked
    before: [reasons.database-login]
    says: {en: 'the account of the database user is locked', zh: '数据库用户已被锁定'}
    reason: '^.*(?:FATAL: The account has been locked|Access denied for user.{0,200}Account is locked\b)'
    trouble:
      severity: critical
      title: {en: 'the account of the database user is locked', zh: '数据库用户已被锁定'}
      cause: {en: 'Too many logins with a wrong password. Some program still tries the old one again and again.', zh: '错误密码登录次数过多：某个程序仍在用旧密码反复重试。'}
      remedy: {en: 'Correct {setting:db.password.0} everywhere first, then unlock: ALTER USER nacos ACCOUNT UNLOCK', zh: '先在所有地方改正 {setting:db.password.0}，再解锁：ALTER USER nacos ACCOUNT UNLOCK'}
    source: {class: 'openGauss, MySQL', versions: 'all'}
    samples:
      - line: 'org.postgresql.util.PSQLException: FATAL: The account has been locked.'
      - line: 'ERROR 3118 (HY000): Access denied for user ''nacos''@''10.0.0.5''. Account is locked.'
    refuses:
      - 'com.acme.login.LoginException: Account is locked'
  - id: reasons-config-database.text-for-other-kind
    before: [reasons-config-database.derby-directory]
    says: {en: 'PostgreSQL refuses a text where it wants a time or a number', zh: 'PostgreSQL 拒绝用文本写入时间或数字列'}
    reason: '^.*(?:is of type [\w ]{3,40} but expression is of type character varying|could not determine data type of parameter \$|但表达式的类型为 character varying)'
    trouble:
      severity: critical
      title: {en: 'PostgreSQL refuses a text where it wants a time or a number', zh: 'PostgreSQL 拒绝用文本写入时间或数字列'}
      cause: {en: 'Nacos passes values in the form that MySQL accepts. PostgreSQL and Kingbase are stricter.', zh: 'Nacos 按 MySQL 的习惯传值，PostgreSQL 和 Kingbase 更严格。'}
      remedy: {en: 'Add stringtype=unspecified to {setting:db.url.0}, e.g. jdbc:postgresql://db.example:5432/nacos?stringtype=unspecified, and restart. In an application the address is spring.datasource.url.', zh: '在 {setting:db.url.0} 中加上 stringtype=unspecified，例如 jdbc:postgresql://主机:5432/nacos?stringtype=unspecified，然后重启。应用中对应的地址是 spring.datasource.url。'}
      unless: [unattributed]
    source: {class: 'PostgreSQL, Kingbase', versions: 'all'}
    samples:
      - line: 'org.postgresql.util.PSQLException: ERROR: column "gmt_modified" is of type timestamp without time zone but expression is of type character varying'
      - line: 'org.postgresql.util.PSQLException: ERROR: could not determine data type of parameter $1'
      - line: 'com.kingbase8.util.KSQLException: 错误: 字段 "gmt_modified" 的类型为 timestamp without time zone, 但表达式的类型为 character varying'
  - id: reasons-config-database.zero-byte
    says: {en: 'the text holds a zero byte, which PostgreSQL does not store', zh: '文本中含有零字节，PostgreSQL 无法保存'}
    reason: '^.*invalid byte sequence for encoding \"UTF8\": 0x00'
    trouble:
      severity: warning
      title: {en: 'the text holds a zero byte, which PostgreSQL does not store', zh: '文本中含有零字节，PostgreSQL 无法保存'}
      cause: {en: 'A binary file, or one in UTF-16, was pasted or imported as a configuration.', zh: '把二进制文件或 UTF-16 文件当作配置粘贴或导入。'}
      remedy: {en: 'Save the file as UTF-8 and publish it again. To keep binary data, encode them first: base64 FILE', zh: '把文件另存为 UTF-8 后重新发布。若要保存二进制数据，先编码：base64 文件'}
      unless: [unattributed]
    source: {class: 'PostgreSQL', versions: 'all'}
    samples:
      - line: 'org.postgresql.util.PSQLException: ERROR: invalid byte sequence for encoding "UTF8": 0x00'
  - id: reasons-config-database.database-starting
    before: [reasons-server.pool-connection-closed]
    says: {en: 'the database is starting or stopping', zh: '数据库正在启动或停止'}
    reason: '^.*(?:the database system is (?:starting up|shutting down|in recovery mode)|ORA-01033|Server shutdown in progress)'
    trouble:
      severity: notice
      title: {en: 'the database is starting or stopping', zh: '数据库正在启动或停止'}
      cause: {en: 'It answers, but accepts no queries yet. After a hard stop it first repairs its files.', zh: '数据库已响应但尚不接受查询。异常终止后会先修复数据文件。'}
      remedy: {en: 'Wait a minute; Nacos tries again. If this continues, the log of the database says why.', zh: '等待一分钟，Nacos 会重试。若持续如此，请查看数据库日志。'}
    source: {class: 'PostgreSQL, Oracle', versions: 'all'}
    samples:
      - line: 'HikariPool-1 - Failed to validate connection com.mysql.cj.jdbc.ConnectionImpl@1a2b (Server shutdown in progress). Possibly consider using a shorter maxLifetime value.'
      - line: 'org.postgresql.util.PSQLException: FATAL: the database system is starting up'
      - line: 'org.postgresql.util.PSQLException: FATAL: the database system is shutting down'
      - line: 'org.postgresql.util.PSQLException: FATAL: the database system is in recovery mode'
      - line: 'java.sql.SQLRecoverableException: ORA-01033: ORACLE initialization or shutdown in progress'
  - id: reasons-config-database.ended-by-administrator
    says: {en: 'the database ended a connection', zh: '数据库断开了一个连接'}
    reason: '^.*terminating connection due to (?<name>administrator command|idle[\w -]{0,30} timeout|conflict with recovery)'
    trouble:
      severity: notice
      title: {en: 'the database ended a connection: {name}', zh: '数据库断开了一个连接：{name}'}
      cause: {en: 'It was restarted, an administrator ended the session, or a limit for idle sessions was reached.', zh: '数据库重启、管理员结束会话，或达到空闲会话的时间上限。'}
      remedy: {en: 'If the program works, once is harmless: the pool opens a new connection. If it happens again and again, see idle_session_timeout and idle_in_transaction_session_timeout of the database.', zh: '若程序运行正常，偶尔出现无害，连接池会新建连接。若反复出现，检查数据库的 idle_session_timeout 和 idle_in_transaction_session_timeout。'}
    source: {class: 'PostgreSQL', versions: 'all'}
    samples:
      - line: 'org.postgresql.util.PSQLException: FATAL: terminating connection due to administrator command'
        fields: {name: 'administrator command'}
      - line: 'org.postgresql.util.PSQLException: FATAL: terminating connection due to idle-in-transaction timeout'
        fields: {name: 'idle-in-transaction timeout'}
      - line: 'org.postgresql.util.PSQLException: FATAL: terminating connection due to conflict with recovery'
        fields: {name: 'conflict with recovery'}
  - id: reasons-config-database.function-missing
    says: {en: 'PostgreSQL does not know a function', zh: 'PostgreSQL 没有某个函数'}
    reason: '^.*ERROR: function (?!now\()(?<name>\w{2,40}\([^)]{0,100}\)) ?does not exist'
    trouble:
      severity: warning
      title: {en: 'PostgreSQL has no function {name}', zh: 'PostgreSQL 没有函数 {name}'}
      cause: {en: 'The statement was made for another database. On a Nacos server the datasource plugin for PostgreSQL is missing, not chosen, or of another version.', zh: '语句是为其他数据库编写的。Nacos 服务端则是 PostgreSQL 数据源插件缺失、未启用或版本不符。'}
      remedy: {en: 'Put the plugin of this Nacos version into plugins/, set {setting:database-kind}=postgresql and restart. An application has to correct its own SQL.', zh: '把与 Nacos 版本对应的插件放入 plugins/，设置 {setting:database-kind}=postgresql 并重启。应用则需修正自身的 SQL。'}
    source: {class: 'PostgreSQL', versions: 'all'}
    samples:
      - line: 'org.postgresql.util.PSQLException: ERROR: function sysdate() does not exist'
        fields: {name: 'sysdate()'}
      - line: 'ERROR: function ifnull(text, text)does not exist'
        fields: {name: 'ifnull(text, text)'}
  - id: reasons-config-database.pgbouncer
    says: {en: 'PgBouncer in front of the database does not go with the driver', zh: '数据库前的 PgBouncer 与驱动不兼容'}
    reason: '^.*(?:unsupported startup parameter|prepared statement \"S_\d{1,9}\" (?:already exists|does not exist))'
    trouble:
      severity: critical
      title: {en: 'PgBouncer in front of the database is not compatible with the driver', zh: '数据库前的 PgBouncer 与驱动不兼容'}
      cause: {en: 'It refuses a parameter, or hands each statement to another connection, so that prepared statements are lost.', zh: '它拒绝某个启动参数，或把语句分配到不同连接，导致预编译语句失效。'}
      remedy: {en: 'In pgbouncer.ini: ignore_startup_parameters = extra_float_digits and pool_mode = session. Or add prepareThreshold=0 to the database address.', zh: '在 pgbouncer.ini 中设置 ignore_startup_parameters = extra_float_digits 和 pool_mode = session，或在数据库连接串中加上 prepareThreshold=0。'}
    source: {class: 'PgBouncer', versions: 'all'}
    samples:
      - line: 'org.postgresql.util.PSQLException: ERROR: unsupported startup parameter: extra_float_digits'
      - line: 'org.postgresql.util.PSQLException: ERROR: prepared statement "S_1" already exists'
      - line: 'org.postgresql.util.PSQLException: ERROR: prepared statement "S_3" does not exist'
  - id: reasons-config-database.numbers-by-database
    says: {en: 'the database gives the numbers of new rows itself and refuses the one of the program', zh: '数据库自动生成编号，拒绝程序传入的值'}
    reason: '^.*(?:SET IDENTITY_INSERT为ON|when IDENTITY_INSERT is set to OFF)'
    trouble:
      severity: critical
      title: {en: 'the database generates the ids of new rows itself and refuses the id from the program', zh: '数据库自动生成编号，拒绝程序传入的值'}
      cause: {en: 'The column is an identity column, and the statement sets it. The datasource plugin or its tables are of another version than Nacos.', zh: '该列为自增列，而语句为其赋值。数据源插件或其表结构与 Nacos 版本不符。'}
      remedy: {en: 'Use plugin and schema file of this Nacos version. When you copy data by hand, run SET IDENTITY_INSERT config_info ON before.', zh: '使用与 Nacos 版本对应的插件和建表脚本。手工导入数据时，先执行 SET IDENTITY_INSERT config_info ON。'}
      unless: [application]
    source: {class: 'Dameng, SQL Server', versions: 'all'}
    samples:
      - line: 'dm.jdbc.driver.DMException: 仅当指定列列表，且SET IDENTITY_INSERT为ON时，才能对自增列赋值'
      - line: 'com.microsoft.sqlserver.jdbc.SQLServerException: Cannot insert explicit value for identity column in table ''config_info'' when IDENTITY_INSERT is set to OFF.'
  - id: reasons-config-database.text-too-long
    says: {en: 'a text is too long for its column in the database', zh: '文本超出数据库列的长度'}
    reason: '^.*(?:长度超出定义|DMException: 字符串截断|ORA-12899|ORA-01461|String or binary data would be truncated|truncation error was encountered trying to shrink)'
    trouble:
      severity: warning
      title: {en: 'a text is too long for its column in the database', zh: '文本超出数据库列的长度'}
      cause: {en: 'Name, description or content of a configuration is longer than the table allows. Oracle and Dameng may count bytes: a Chinese character takes three.', zh: '配置的名称、描述或内容超出表定义的长度。Oracle 和达梦可能按字节计算，一个汉字占三个字节。'}
      remedy: {en: 'Shorten it, or make the column wider as in conf/{setting:mysql-schema} (data_id 255, c_desc 256, content without a limit: CLOB). For the database of an application use its own SQL script.', zh: '缩短内容，或按 conf/{setting:mysql-schema} 加宽列（data_id 为 255，c_desc 为 256，content 不限长度，用 CLOB）。若是应用的数据库，以应用自己的 SQL 脚本为准。'}
      unless: [unattributed]
    source: {class: 'Dameng, Oracle, SQL Server, Derby', versions: 'all'}
    samples:
      - line: 'dm.jdbc.driver.DMException: 列[CONTENT]长度超出定义'
      - line: 'dm.jdbc.driver.DMException: 字符串截断'
      - line: 'ORA-12899: value too large for column "NACOS"."CONFIG_INFO"."DATA_ID" (actual: 300, maximum: 255)'
      - line: 'java.sql.SQLException: ORA-01461: can bind a LONG value only for insert into a LONG column'
      - line: 'com.microsoft.sqlserver.jdbc.SQLServerException: String or binary data would be truncated.'
      - line: 'java.sql.SQLDataException: A truncation error was encountered trying to shrink VARCHAR ''aaaaaaaaaaaa&'' to length 255.'
  - id: reasons-config-database.compare-clob
    says: {en: 'the database cannot sort or compare a column of this kind', zh: '数据库无法对该类型的列排序或比较'}
    reason: '^.*(?:blob或者clob列上排序或比较|ORA-00932)'
    trouble:
      severity: warning
      title: {en: 'the database cannot sort or compare a column of this kind', zh: '数据库无法对该类型的列排序或比较'}
      cause: {en: 'The column is a CLOB where the statement wants a VARCHAR. The tables were made by hand or converted from MySQL.', zh: '语句需要 VARCHAR，而该列是 CLOB。表是手工创建或由 MySQL 转换而来。'}
      remedy: {en: 'Make the tables with the schema file of the datasource plugin. data_id, group_id, tenant_id and md5 have to be VARCHAR, and only content a CLOB.', zh: '用数据源插件自带的建表脚本建表。data_id、group_id、tenant_id、md5 应为 VARCHAR，只有 content 为 CLOB。'}
    source: {class: 'Dameng, Oracle', versions: 'all'}
    samples:
      - line: 'dm.jdbc.driver.DMException: 试图在blob或者clob列上排序或比较'
      - line: 'java.sql.SQLSyntaxErrorException: ORA-00932: inconsistent datatypes: expected - got CLOB'
  - id: reasons-config-database.grouping
    says: {en: 'the database refuses a statement that MySQL takes', zh: '数据库拒绝了 MySQL 可以执行的分组语句'}
    reason: '^.*(?:不是 ?GROUP BY ?表达式|ORA-00979)'
    trouble:
      severity: warning
      title: {en: 'the database refuses a statement that MySQL accepts', zh: '数据库拒绝了 MySQL 可以执行的分组语句'}
      cause: {en: 'It wants each selected column after GROUP BY.', zh: '它要求 SELECT 中的每一列都出现在 GROUP BY 中。'}
      remedy: {en: 'In Dameng set COMPATIBLE_MODE=4 (MySQL) in dm.ini and restart the database. {server-only}On a Nacos server use a datasource plugin for this database.', zh: '达梦在 dm.ini 中设置 COMPATIBLE_MODE=4（兼容 MySQL）并重启数据库。{server-only}在 Nacos 服务端，请使用该数据库对应的数据源插件。'}
    source: {class: 'Dameng, Oracle', versions: 'all'}
    samples:
      - line: 'dm.jdbc.driver.DMException: 不是 GROUP BY 表达式'
      - line: 'java.sql.SQLSyntaxErrorException: ORA-00979: not a GROUP BY expression'
  - id: reasons-config-database.licence
    says: {en: 'the licence of the database has expired', zh: '数据库授权已过期'}
    reason: '^.*(?:DMException: .{0,20}License过期|(?:SQLException|FATAL).{0,80}[Ll]icense expired)'
    trouble:
      severity: critical
      title: {en: 'the licence of the database has expired', zh: '数据库授权已过期'}
      cause: {en: 'The database accepts no more connections until it gets a new licence file.', zh: '在更换授权文件之前，数据库不再接受连接。'}
      remedy: {en: 'Ask its vendor for a new one (Dameng: dm.key in the bin directory, Kingbase: license.dat) and restart the database.', zh: '向厂商申请新的授权文件（达梦为 bin 目录下的 dm.key，Kingbase 为 license.dat），替换后重启数据库。'}
    source: {class: 'Dameng, Kingbase', versions: 'all'}
    samples:
      - line: 'dm.jdbc.driver.DMException: 服务器License过期'
      - line: 'com.kingbase8.util.KSQLException: FATAL: license expired'
      - line: 'java.sql.SQLException: License expired'
      - line: 'FATAL: license expired'
    refuses:
      - 'com.acme.report.ReportException: License expired'
  - id: reasons-config-database.dameng-encryption
    says: {en: 'the Dameng driver cannot encrypt the login', zh: '达梦驱动无法加密登录信息'}
    reason: '^.*DMException: 加密模块加载失败'
    trouble:
      severity: critical
      unless: [application]
      title: {en: 'the Dameng driver cannot encrypt the login', zh: '达梦驱动无法加密登录信息'}
      cause: {en: 'The driver does not find the library that it needs for it, or driver and database are of different versions.', zh: '驱动找不到所需的加密库，或驱动与数据库版本不一致。'}
      remedy: {en: 'Put the driver that came with the database (DmJdbcDriver18.jar) into plugins/ and restart. If this continues, set COMM_ENCRYPT_NAME to nothing in dm.ini.', zh: '把数据库自带的驱动（DmJdbcDriver18.jar）放入 plugins/ 并重启。若仍报错，把 dm.ini 中的 COMM_ENCRYPT_NAME 置空。'}
    source: {class: 'Dameng', versions: 'all'}
    samples:
      - line: 'dm.jdbc.driver.DMException: 加密模块加载失败'
  - id: reasons-config-database.dameng-rights
    says: {en: 'the database user may not use a table', zh: '数据库用户没有某张表的权限'}
    reason: '^.*DMException: .{0,60}没有\[(?<name>[^\]]{1,128})\]对象的'
    trouble:
      severity: critical
      title: {en: 'the database user may not use {name}', zh: '数据库用户没有 {name} 的权限'}
      cause: {en: 'The tables belong to another user.', zh: '表属于其他用户。'}
      remedy: {en: 'As the owner of the tables: GRANT ALL ON {name} TO the user of {setting:db.user.0}. Or make the tables as that user.', zh: '以表的所有者执行 GRANT ALL ON {name} TO {setting:db.user.0} 所写的用户，或用该用户建表。'}
    source: {class: 'Dameng', versions: 'all'}
    samples:
      - line: 'dm.jdbc.driver.DMException: 第1 行附近出现错误: 没有[NACOS.CONFIG_INFO]对象的查询权限'
        fields: {name: 'NACOS.CONFIG_INFO'}
  - id: reasons-config-database.oracle-name
    says: {en: 'the Oracle driver does not know the name of the database', zh: 'Oracle 驱动无法解析数据库名'}
    reason: '^.*(?:ORA-12154|ORA-17868)'
    trouble:
      severity: critical
      title: {en: 'the Oracle driver does not know the name of the database', zh: 'Oracle 驱动无法解析数据库名'}
      cause: {en: 'The address holds a short name (TNS) that is not in any tnsnames.ora of this host.', zh: '连接串使用了 TNS 名称，而本机没有相应的 tnsnames.ora。'}
      remedy: {en: 'Write host, port and service: jdbc:oracle:thin:@//db.example:1521/SERVICE', zh: '写明主机、端口和服务名：jdbc:oracle:thin:@//主机:1521/服务名'}
    source: {class: 'Oracle', versions: 'all'}
    samples:
      - line: 'java.sql.SQLRecoverableException: ORA-12154: TNS:could not resolve the connect identifier specified'
      - line: 'java.sql.SQLRecoverableException: ORA-17868: Unknown host specified'
  - id: reasons-config-database.oracle-sessions
    says: {en: 'Oracle has no session left for this program', zh: 'Oracle 的会话数已用尽'}
    reason: '^.*(?:ORA-12516|ORA-12519|ORA-12520|ORA-00018|ORA-00020)'
    trouble:
      severity: critical
      title: {en: 'Oracle has no session left for this program', zh: 'Oracle 的会话数已用尽'}
      cause: {en: 'The limit "processes" is reached. Programs that start again and again leave sessions behind.', zh: '已达到 processes 上限。反复重启的程序会残留会话。'}
      remedy: {en: 'See who has them: SELECT machine, COUNT(*) FROM v$session GROUP BY machine. Raise it: ALTER SYSTEM SET processes=500 SCOPE=SPFILE, then restart Oracle.', zh: '查看占用者：SELECT machine, COUNT(*) FROM v$session GROUP BY machine。调大上限：ALTER SYSTEM SET processes=500 SCOPE=SPFILE，然后重启 Oracle。'}
    source: {class: 'Oracle', versions: 'all'}
    samples:
      - line: 'java.sql.SQLException: Listener refused the connection with the following error: ORA-12519, TNS:no appropriate service handler found'
      - line: 'ORA-12516: TNS:listener could not find available handler with matching protocol stack'
      - line: 'ORA-12520: TNS:listener could not find available handler for requested type of server'
      - line: 'ORA-00018: maximum number of sessions exceeded'
      - line: 'java.sql.SQLException: ORA-00020: maximum number of processes (150) exceeded'
  - id: reasons-config-database.oracle-down
    says: {en: 'Oracle takes no work: it is down or its archive is full', zh: 'Oracle 不可用：未启动或归档空间已满'}
    reason: '^.*(?:ORA-01034|ORA-27101|ORA-00257)'
    trouble:
      severity: critical
      title: {en: 'Oracle refuses requests: it is down or its archive is full', zh: 'Oracle 不可用：未启动或归档空间已满'}
      cause: {en: 'ORA-00257 means that the disk for archived logs is full, ORA-01034 that the instance is not started.', zh: 'ORA-00257 表示归档日志空间已满，ORA-01034 表示实例没有启动。'}
      remedy: {en: 'On the host of the database: sqlplus / as sysdba, then STARTUP.', zh: '在数据库主机执行 sqlplus / as sysdba 后 STARTUP。'}
      last-resort: {risk: data, en: 'for a full archive, back it up and then run in rman: DELETE ARCHIVELOG ALL COMPLETED BEFORE ''SYSDATE-7''', zh: '归档已满时先备份，再在 rman 中执行 DELETE ARCHIVELOG ALL COMPLETED BEFORE ''SYSDATE-7'''}
    source: {class: 'Oracle', versions: 'all'}
    samples:
      - line: 'ORA-01034: ORACLE not available'
      - line: 'ORA-27101: shared memory realm does not exist'
      - line: 'java.sql.SQLException: ORA-00257: archiver error. Connect internal only, until freed.'
  - id: reasons-config-database.oracle-idle
    says: {en: 'Oracle had closed a connection of this program', zh: 'Oracle 关闭了程序的一个连接'}
    reason: '^.*(?:ORA-02396|ORA-03113|ORA-03135|ORA-02399)'
    trouble:
      severity: notice
      title: {en: 'Oracle had closed a connection of this program', zh: 'Oracle 关闭了程序的一个连接'}
      cause: {en: 'It was idle or open for too long, or a firewall cut it.', zh: '连接空闲或存在时间过长，或被防火墙切断。'}
      remedy: {en: 'If the program works, once is harmless. Otherwise let the pool close connections sooner: {setting:db.pool.config.maxLifetime}=600000 (ms) on a Nacos server, below IDLE_TIME of the Oracle profile.', zh: '若程序运行正常，偶尔出现无害。否则让连接池更早关闭连接：Nacos 服务端设置 {setting:db.pool.config.maxLifetime}=600000（毫秒），小于 Oracle profile 的 IDLE_TIME。'}
    source: {class: 'Oracle', versions: 'all'}
    samples:
      - line: 'java.sql.SQLException: ORA-02396: exceeded maximum idle time, please connect again'
      - line: 'java.sql.SQLRecoverableException: ORA-03113: end-of-file on communication channel'
      - line: 'java.sql.SQLRecoverableException: ORA-03135: connection lost contact'
      - line: 'ORA-02399: exceeded maximum connect time, you are being logged off'
  - id: reasons-config-database.oracle-sequence
    says: {en: 'Oracle has no sequence for the numbers of new rows', zh: 'Oracle 中缺少生成编号的序列'}
    reason: '^.*ORA-02289'
    trouble:
      severity: critical
      title: {en: 'Oracle has no sequence for the numbers of new rows', zh: 'Oracle 中缺少生成编号的序列'}
      cause: {en: 'The schema file of the datasource plugin was run in part, or by another user.', zh: '数据源插件的建表脚本只执行了一部分，或由其他用户执行。'}
      remedy: {en: 'Run the whole file as the user of {setting:db.user.0}, then see: SELECT sequence_name FROM user_sequences', zh: '以 {setting:db.user.0} 的用户完整执行该脚本，然后用 SELECT sequence_name FROM user_sequences 确认。'}
    source: {class: 'Oracle', versions: 'all'}
    samples:
      - line: 'java.sql.SQLSyntaxErrorException: ORA-02289: sequence does not exist'
  - id: reasons-config-database.sqlserver-duplicate
    says: {en: 'the database has this row already', zh: '数据库中已有该行'}
    reason: '^.*Violation of (?:UNIQUE|PRIMARY) KEY constraint ''(?<name>[^'']{1,128})'''
    trouble:
      severity: warning
      unless: [internal]
      title: {en: 'the database has this row already ({name})', zh: '数据库中已有该行（{name}）'}
      cause: {en: 'Somebody added it at the same moment, or upper and lower case count as the same in this database.', zh: '有人同时新增了同一行，或该数据库不区分大小写。'}
      remedy: {en: 'Load the page again and check whether it is there. For Nacos choose a collation that is case-sensitive, e.g. Chinese_PRC_CS_AS.', zh: '刷新页面确认数据是否已存在。Nacos 的库请使用区分大小写的排序规则，例如 Chinese_PRC_CS_AS。'}
    source: {class: 'SQL Server', versions: 'all'}
    samples:
      - line: 'com.microsoft.sqlserver.jdbc.SQLServerException: Violation of UNIQUE KEY constraint ''uk_configinfo_datagrouptenant''. Cannot insert duplicate key in object ''dbo.config_info''.'
        fields: {name: 'uk_configinfo_datagrouptenant'}
      - line: 'com.microsoft.sqlserver.jdbc.SQLServerException: Violation of PRIMARY KEY constraint ''PK__users__F3DBC573''.'
        fields: {name: 'PK__users__F3DBC573'}
  - id: reasons-config-database.column-not-empty
    says: {en: 'a column must not be empty, and Nacos sends nothing for it', zh: '某列不允许为空，而 Nacos 没有为其赋值'}
    reason: '^.*(?:Cannot insert the value NULL into column ''|Column '')(?<name>\w{1,64})''(?:, table|  cannot accept a NULL value)'
    trouble:
      severity: warning
      title: {en: 'the column {name} must not be empty, and the program sends nothing for it', zh: '列 {name} 不允许为空，而程序没有为其赋值'}
      cause: {en: 'The table is newer or older than the program, or lacks the default value that the script gives.', zh: '表结构与程序版本不符，或缺少建表脚本中的默认值。'}
      remedy: {en: 'Compare the table with the schema file of this Nacos version. For {name} give the column the default '''' that is there.', zh: '与当前 Nacos 版本的建表脚本对照，为 {name} 设置其中的默认值 ''''。'}
    source: {class: 'SQL Server, Derby', versions: 'all'}
    samples:
      - line: 'com.microsoft.sqlserver.jdbc.SQLServerException: Cannot insert the value NULL into column ''encrypted_data_key'', table ''nacos.dbo.config_info''; column does not allow nulls.'
        fields: {name: 'encrypted_data_key'}
      - line: 'java.sql.SQLIntegrityConstraintViolationException: Column ''ENCRYPTED_DATA_KEY''  cannot accept a NULL value.'
        fields: {name: 'ENCRYPTED_DATA_KEY'}
  - id: reasons-config-database.oracle-kind
    says: {en: 'the database cannot read a text as a number', zh: '数据库无法把文本转换为数字'}
    reason: '^.*(?:ORA-01722|DMException: 数据类型不匹配)'
    trouble:
      severity: warning
      title: {en: 'the database cannot read a text as a number', zh: '数据库无法把文本转换为数字'}
      cause: {en: 'A column has another type than the program expects: the tables were converted from MySQL by a tool.', zh: '列类型与程序预期不符，表可能由工具从 MySQL 转换而来。'}
      remedy: {en: 'Make the tables with the schema file of the datasource plugin and copy the rows into them.', zh: '用数据源插件自带的建表脚本重新建表，再导入数据。'}
    source: {class: 'Oracle, Dameng', versions: 'all'}
    samples:
      - line: 'java.sql.SQLSyntaxErrorException: ORA-01722: invalid number'
      - line: 'dm.jdbc.driver.DMException: 数据类型不匹配'
  - id: reasons-config-database.oracle-there
    says: {en: 'a table or sequence is there already', zh: '表或序列已存在'}
    reason: '^.*ORA-00955'
    trouble:
      severity: notice
      title: {en: 'a table or sequence already exists', zh: '表或序列已存在'}
      cause: {en: 'The schema file was run a second time.', zh: '重复执行了建表脚本。'}
      remedy: {en: 'Leave the statement out and run those that follow it.', zh: '跳过该语句，继续执行后面的语句。'}
    source: {class: 'Oracle', versions: 'all'}
    samples:
      - line: 'ORA-00955: name is already used by an existing object'
  - id: reasons-config-database.oracle-name-long
    says: {en: 'a name is too long for this Oracle', zh: '名称超过该 Oracle 版本的长度限制'}
    reason: '^.*ORA-00972'
    trouble:
      severity: critical
      title: {en: 'a name is too long for this Oracle', zh: '名称超过该 Oracle 版本的长度限制'}
      cause: {en: 'Oracle before 12.2 allows 30 characters, and some indexes of Nacos have more.', zh: 'Oracle 12.2 以前名称最长 30 个字符，而 Nacos 的部分索引名更长。'}
      remedy: {en: 'Shorten the name in the schema file; names of indexes do not matter to Nacos.', zh: '在建表脚本中缩短索引名即可，Nacos 不依赖索引名称。'}
      unless: [unattributed]
    source: {class: 'Oracle', versions: 'all'}
    samples:
      - line: 'ORA-00972: identifier is too long'
  - id: reasons-config-database.no-number-given
    before: [reasons-server.database-empty-value]
    says: {en: 'the database gives new rows no number: the column is not made for it', zh: '数据库没有为新行自动编号：该列不是自增列'}
    reason: '^.*违反列\[(?:n?id|ID)\]非空约束'
    trouble:
      severity: critical
      title: {en: 'the database generates no id for new rows: the column is not set up for it', zh: '数据库没有为新行自动编号：该列不是自增列'}
      cause: {en: 'The tables were converted from MySQL, and AUTO_INCREMENT was lost.', zh: '表由 MySQL 转换而来，丢失了自增属性。'}
      remedy: {en: 'Change the columns id and nid to IDENTITY(1,1), as in the schema file of the datasource plugin.', zh: '参照数据源插件的建表脚本，把 id 和 nid 列改为 IDENTITY(1,1)。'}
      last-resort: {risk: data, en: 'create the tables again from that file, which empties them, and import your data.', zh: '用该脚本重新建表（表会被清空），再导入数据。'}
    source: {class: 'Dameng', versions: 'all'}
    samples:
      - line: 'dm.jdbc.driver.DMException: 违反列[ID]非空约束'
      - line: 'dm.jdbc.driver.DMException: 违反列[nid]非空约束'
      - line: 'caused: 违反列[id]非空约束;'
  - id: reasons-database.column-unknown
    before: [reasons-database.text-too-long, reasons.table-missing]
    says: {en: 'a column is missing in the database', zh: '数据库的表缺少一列'}
    reason: '^.*(?:column "?(?:[\w.]{1,64})"? (?:of relation "?\w{1,64}"? )?does not exist|Invalid column name ''(?:[^'']{1,64})''|''(?:[A-Z_]{1,64})'' is not a column in table)'
    trouble:
      severity: critical
      group: column-unknown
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
  - id: reasons-database.login-other
    aliases: [reasons-server.database-login]
    before: [reasons-database.oracle-address, reasons-usual-console.password-wrong]
    says: {en: 'the database refuses user or password', zh: '数据库拒绝用户名或密码'}
    reason: '^.*(?:password authentication failed for user "(?:[^"]{1,64})"|ORA-01017|ORA-28000|Login failed for user ''(?:[^'']{1,64})''|Password 认证失败|DMException: 用户名或密码错误|Invalid username/password, ?login denied)'
    trouble:
      severity: critical
      group: login-other
      title: {en: 'the database refuses user or password', zh: '数据库拒绝用户名或密码'}
      cause: {en: '{setting:db.user.0} and {setting:db.password.0} do not match the database account, or the account is locked.', zh: '{setting:db.user.0} 与 {setting:db.password.0} 不正确，或账号被锁定。'}
      remedy: {en: 'On {this-host}, log in with the database client and the same user and password, then correct them in the settings of the program. {server-only}A Nacos server has them in conf/application.properties.', zh: '在{this-host}用数据库客户端以相同的用户名和密码登录，然后修正程序的配置。{server-only}在 Nacos 服务端，配置在 conf/application.properties 中。'}
    source: {class: 'PostgreSQL, Oracle, SQL Server', versions: 'all'}
    samples:
      - line: 'org.postgresql.util.PSQLException: FATAL: password authentication failed for user "nacos"'
      - line: 'java.sql.SQLException: ORA-01017: invalid username/password; logon denied'
      - line: 'java.sql.SQLException: ORA-28000: the account is locked'
      - line: 'com.microsoft.sqlserver.jdbc.SQLServerException: Login failed for user ''nacos''.'
      - line: 'com.kingbase8.util.KSQLException: 致命错误: 用户 "nacos" Password 认证失败'
      - line: 'dm.jdbc.driver.DMException: 用户名或密码错误'
      - line: 'org.opengauss.util.PSQLException: FATAL: Invalid username/password,login denied.'
  - id: reasons-database.oracle-address
    before: [reasons-database.table-other]
    says: {en: 'Oracle does not know the service in db.url.0', zh: 'Oracle 不识别 db.url.0 中的服务'}
    reason: '^.*(?:ORA-12505|ORA-12514|ORA-12541)'
    trouble:
      severity: critical
      unless: [application]
      title: {en: 'Oracle does not know the service in db.url.0', zh: 'Oracle 不识别 db.url.0 中的服务'}
      cause: {en: 'Nothing listens at that address, or it has no service of that name.', zh: '该地址没有监听，或没有该名称的服务。'}
      remedy: {en: 'Compare {setting:db.url.0} with what "lsnrctl status" shows on the database host.', zh: '将 {setting:db.url.0} 与数据库主机上 lsnrctl status 的输出核对。'}
    source: {class: 'Oracle', versions: 'all'}
    samples:
      - line: 'java.sql.SQLException: ORA-12505, TNS:listener does not currently know of SID'
      - line: 'ORA-12514, TNS:listener does not currently know of service requested'
      - line: 'ORA-12541: TNS:no listener'
  - id: reasons-database.table-other
    before: [reasons-database.postgresql-cut]
    says: {en: 'a table is missing in the database', zh: '数据库缺少一张表'}
    reason: '^.*(?:ORA-00942|Invalid object name ''(?:[^'']{1,64})''|无效的表或视图名|Invalid table or view name|Table &#39;(?![^ ]{0,80}config_info_[bt]\w{2,3}\b)[^ ]{1,140} doesn[^ ]{1,6}t exist|relation (?:\\{1,3}"|&quot;)(?![^ ]{0,80}config_info_[bt]\w{2,3}\b)[^ ]{1,140} does not exist)'
    trouble:
      severity: critical
      title: {en: 'a table is missing in the database', zh: '数据库缺少一张表'}
      cause: {en: 'The schema of this version (or of the database plugin) was not run, or the user sees another schema.', zh: '没有执行当前版本（或数据源插件）的建表脚本，或该用户看到的是另一个 schema。'}
      remedy: {en: 'Run the schema file that comes with the database plugin (MySQL: conf/{setting:mysql-schema}) as the user of {setting:db.user.0}, then start the node again. A table that is not in that file belongs to your application.', zh: '以 {setting:db.user.0} 的用户执行数据源插件自带的建表脚本（MySQL 为 conf/{setting:mysql-schema}），然后重新启动节点。脚本中没有的表属于应用自身。'}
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
    before: [reasons-database.driver-not-loaded]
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
  - id: reasons-server.database-refused
    before: [reasons-server.database-password-expired]
    says: {en: 'the database does not answer at its address', zh: '数据库地址没有响应'}
    reason: '^.*(?:Connection to \S{1,200} refused\. Check that|PSQLException: The connection attempt failed|尝试连线已失败|连线被拒|DMException: 网络通信异常|The TCP/IP connection to the host |The Network Adapter could not establish the connection)'
    trouble:
      severity: critical
      topics: [database]
      title: {en: 'the database does not answer at its address', zh: '数据库地址没有响应'}
      cause: {en: 'The database is not running, listens only on localhost, or is blocked by a firewall. The address is {setting:db.url.0} on a Nacos server and spring.datasource.url in an application.', zh: '数据库没有运行、只监听本机，或被防火墙拦截。Nacos 服务端的地址为 {setting:db.url.0}，应用中为 spring.datasource.url。'}
      remedy: {en: 'Check that the database runs, and try its address from {this-host}: nc -vz HOST PORT. If it is PostgreSQL, set listen_addresses to ''*'' and allow the host in pg_hba.conf.', zh: '请确认数据库在运行，并在{this-host}测试其地址：nc -vz HOST PORT。若是 PostgreSQL，需把 listen_addresses 设为 ''*''，并在 pg_hba.conf 中允许该主机。'}
    source: {class: 'PostgreSQL, Kingbase, Dameng, SQL Server, Oracle', versions: 'all'}
    samples:
      - line: 'org.postgresql.util.PSQLException: Connection to 10.0.0.3:5432 refused. Check that the hostname and port are correct'
      - line: 'org.postgresql.util.PSQLException: The connection attempt failed.'
      - line: 'com.kingbase8.util.KSQLException: 尝试连线已失败。'
      - line: 'org.postgresql.util.PSQLException: 连线被拒，请检查主机名称和埠号'
      - line: 'dm.jdbc.driver.DMException: 网络通信异常'
      - line: 'com.microsoft.sqlserver.jdbc.SQLServerException: The TCP/IP connection to the host 10.0.0.3, port 1433 has failed.'
      - line: 'java.sql.SQLRecoverableException: IO Error: The Network Adapter could not establish the connection'
  - id: reasons-server.oracle-driver
    before: [reasons-server.database-dialect]
    says: {en: 'the Oracle driver in plugins/ does not fit the database', zh: 'plugins/ 中的 Oracle 驱动与数据库不匹配'}
    reason: '^.*(?:ORA-28040|Non supported character set)'
    trouble:
      severity: critical
      unless: [application]
      title: {en: 'the Oracle driver in plugins/ does not fit the database', zh: 'plugins/ 中的 Oracle 驱动与数据库不匹配'}
      cause: {en: 'ORA-28040 means that the driver is too old. "Non supported character set" means that orai18n.jar is missing.', zh: 'ORA-28040 表示驱动过旧；“Non supported character set” 表示缺少 orai18n.jar。'}
      remedy: {en: 'Put ojdbc8.jar and orai18n.jar of the version of the database into plugins/ and restart the node.', zh: '把与数据库版本对应的 ojdbc8.jar 和 orai18n.jar 放入 plugins/，然后重启节点。'}
    source: {class: 'Oracle', versions: 'all'}
    samples:
      - line: 'java.sql.SQLException: ORA-28040: No matching authentication protocol'
      - line: 'java.sql.SQLException: Non supported character set (add orai18n.jar in your classpath): ZHS16GBK'
  - id: reasons-server.database-table
    before: [reasons-server.database-column]
    says: {en: 'a table is missing in the database', zh: '数据库缺少一张表'}
    reason: '^.*关系 ?"(?:\w{1,64}\.)?(?<name>(?:his_)?config_\w{1,30}|tenant_\w{1,20}|group_capacity|users|roles|permissions)" ?不存在'
    trouble:
      severity: critical
      group: table-missing
      title: {en: 'the table {name} is missing in the database', zh: '数据库缺少表 {name}'}
      cause: {en: 'The schema file of the datasource plugin was not run, or the user sees another schema.', zh: '没有执行数据源插件自带的建表脚本，或该用户看到的是另一个 schema。'}
      remedy: {en: 'Run the schema file of the plugin as the user of {setting:db.user.0}. If the table is there, name its schema in {setting:db.url.0}: ?currentSchema=nacos', zh: '以 {setting:db.user.0} 的用户执行插件自带的建表脚本。若表已存在，在 {setting:db.url.0} 中指定其 schema：?currentSchema=nacos'}
    source: {class: 'PostgreSQL, Kingbase', versions: 'all'}
    samples:
      - line: 'com.kingbase8.util.KSQLException: 错误: 关系 "config_info" 不存在'
        fields: {name: 'config_info'}
      - line: '错误: 关系 "nacos.his_config_info" 不存在'
        fields: {name: 'his_config_info'}
      - line: '错误: 关系 "tenant_info" 不存在'
        fields: {name: 'tenant_info'}
      - line: '错误: 关系 "group_capacity" 不存在'
        fields: {name: 'group_capacity'}
      - line: '错误: 关系 "users" 不存在'
        fields: {name: 'users'}
      - line: '错误: 关系 "roles" 不存在'
        fields: {name: 'roles'}
      - line: '错误: 关系 "permissions" 不存在'
        fields: {name: 'permissions'}
  - id: reasons-server.database-column
    says: {en: 'a column is missing in the database', zh: '数据库的表缺少一列'}
    reason: '^.*(?:字段 ?"[^"]{1,64}" ?不存在|ORA-00904|DMException: .{0,60}无效的列名)'
    trouble:
      severity: critical
      group: column-unknown
      title: {en: 'a column is missing in the database', zh: '数据库的表缺少一列'}
      cause: {en: 'The tables are older than the program that uses them.', zh: '表结构比使用它的程序旧。'}
      remedy: {en: 'On a Nacos server compare the tables with the schema file of the datasource plugin for this version, and add what is missing.', zh: 'Nacos 服务端请对照与当前版本对应的数据源插件中的建表脚本，补上缺少的列。'}
    source: {class: 'PostgreSQL, Kingbase, Oracle, Dameng', versions: 'all'}
    samples:
      - line: 'org.postgresql.util.PSQLException: 错误: 字段 "encrypted_data_key" 不存在'
      - line: 'java.sql.SQLSyntaxErrorException: ORA-00904: "ENCRYPTED_DATA_KEY": invalid identifier'
      - line: 'dm.jdbc.driver.DMException: 第 1 行附近出现错误: 无效的列名[ENCRYPTED_DATA_KEY]'
  - id: reasons-server.mysql-quotes
    before: [reasons-server.database-dialect]
    says: {en: 'a statement has names in the back quotes of MySQL, which this database does not accept', zh: '语句中的名称带有 MySQL 的反引号，当前数据库不支持'}
    reason: '^.*(?:operator does not exist: `|ORA-00911: `|SELECT id, ?quota, ?`usage`.{0,600}(?:ORA-\d|PSQLExce|KSQLExce|DMExce|SQLServerExce))'
    trouble:
      severity: warning
      title: {en: 'a statement has names in the back quotes of MySQL, which this database does not accept', zh: '语句中的名称带有 MySQL 的反引号，当前数据库不支持'}
      cause: {en: 'Nacos 2.2.0 to 2.5.0 passes `usage` and `max_size` like this to every datasource plugin when it reads the quotas.', zh: 'Nacos 2.2.0 至 2.5.0 读取容量配额时，会把 `usage` 和 `max_size` 原样传给所有数据源插件。'}
      remedy: {en: 'In an application take them out of the statement. {server-only}On a Nacos server: use a datasource plugin that removes the back quotes in its select(). {if <2.5.1}Or update to Nacos 2.5.1 or later with a plugin made for that version.{/}', zh: '若在应用中，请从语句中去掉反引号。{server-only}在 Nacos 服务端，改用在 select() 中去掉反引号的数据源插件{if <2.5.1}，或升级到 Nacos 2.5.1 及以上并使用对应版本的插件{/}。'}
    source: {class: 'TenantCapacityPersistService, GroupCapacityPersistService', versions: '2.2.0–2.5.0'}
    samples:
      - line: 'bad SQL grammar [SELECT id,quota,`usage`,`max_size` FROM group_capacity WHERE group_id = ?]; nested exception is java.sql.SQLException: ORA-00911'
      - line: 'bad SQL grammar [SELECT id,quota,`usage`,`max_size` FROM group_capacity WHERE group_id = ?]; nested exception is org.postgresql.util.PSQLException'
      - line: 'bad SQL grammar [SELECT id,quota,`usage`,`max_size` FROM group_capacity WHERE group_id = ?]; nested exception is com.kingbase8.util.KSQLException'
      - line: 'bad SQL grammar [SELECT id,quota,`usage`,`max_size` FROM group_capacity WHERE group_id = ?]; nested exception is dm.jdbc.driver.DMException'
      - line: 'bad SQL grammar [SELECT id,quota,`usage`,`max_size` FROM group_capacity WHERE group_id = ?]; nested exception is com.microsoft.sqlserver.jdbc.SQLServerException'
      - line: 'ERROR: operator does not exist: ` bigint'
      - line: 'ORA-00911: `: invalid character after SELECT'
  - id: reasons-server.table-probe
    before: [reasons-server.database-dialect]
    says: {en: 'Nacos tests for a table with a statement that is made for MySQL', zh: 'Nacos 用 MySQL 专用的语句检测表是否存在'}
    reason: '^.*ORA-\d{5}.{0,200}1 FROM config_info_(?:tag|beta) LIMIT\b'
    trouble:
      severity: warning
      topics: [nacos]
      title: {en: 'Nacos tests for a table with a statement that is made for MySQL', zh: 'Nacos 用 MySQL 专用的语句检测表是否存在'}
      cause: {en: 'Nacos 2.4.1 has "LIMIT 1" in its own code here, so no datasource plugin can change it.', zh: 'Nacos 2.4.1 在自身代码中写死了 LIMIT 1，数据源插件无法改变它。'}
      remedy: {en: '{if <2.4.2}Update Nacos to 2.4.2 or later.{/}', zh: '{if <2.4.2}把 Nacos 升级到 2.4.2 或更高版本。{/}'}
    source: {class: 'ExternalNamespacePersistServiceImpl', versions: '2.4.1'}
    samples:
      - line: 'ORA-03047: near SELECT 1 FROM config_info_tag LIMIT 1'
      - line: 'java.sql.SQLException: ORA-03047: not valid following ''SELECT 1 FROM config_info_beta LIMIT '''
  - id: reasons-server.types-compared
    before: [reasons-server.database-dialect]
    says: {en: 'PostgreSQL does not compare values of two different types', zh: 'PostgreSQL 不比较两种不同类型的值'}
    reason: '^.*operator does not exist: [a-z][a-z ]{2,30} [=<>~]{1,2} [a-z]'
    trouble:
      severity: warning
      title: {en: 'PostgreSQL does not compare values of two different types', zh: 'PostgreSQL 不比较两种不同类型的值'}
      cause: {en: 'A column and its parameter have different types, e.g. text and a number. MySQL converts them by itself, PostgreSQL does not.', zh: '列与参数的类型不同，例如文本与数字。MySQL 会自动转换，PostgreSQL 不会。'}
      remedy: {en: 'Give the parameter the type of the column, or cast it in the statement. If the parameter is the text, stringtype=unspecified in the database address helps too. {server-only}On a Nacos server make the tables with the schema file of the datasource plugin.', zh: '让参数与列的类型一致，或在语句中显式转换。若文本一方是参数，也可在连接串中加 stringtype=unspecified。{server-only}在 Nacos 服务端，请用数据源插件的建表脚本建表。'}
    source: {class: 'PostgreSQL', versions: 'all'}
    samples:
      - line: 'org.postgresql.util.PSQLException: ERROR: operator does not exist: character varying = bigint'
  - id: reasons-server.database-dialect
    says: {en: 'the database does not understand a statement', zh: '数据库无法识别某条语句'}
    reason: '^.*(?:LIMIT #,# syntax is not supported|Use separate LIMIT and OFFSET|syntax error at or near \"|语法错误.{0,12}\"|now\(integer\) ?(?:does not exist|不存在)|不支持 ?LIMIT #,#|ORA-00911|ORA-00923|ORA-00933|ORA-03047|nearby \[`\] has error|语法分析出错|operator does not exist: |Incorrect syntax near ''LIMIT'')'
    trouble:
      severity: warning
      title: {en: 'the database does not understand a statement', zh: '数据库无法识别某条语句'}
      cause: {en: 'If a Nacos server wrote this, the statement was usually made for MySQL: the datasource plugin for this database is missing, not chosen, or of another version. An application has to correct its own SQL.', zh: '若由 Nacos 服务端输出，通常说明语句是为 MySQL 编写的：该数据库的数据源插件缺失、未启用或版本不符。若由应用输出，则需修正应用自身的 SQL。'}
      remedy: {en: 'On a Nacos server set {setting:database-kind} to the name of the plugin, e.g. postgresql, and keep only its release for this version of Nacos in plugins/ (https://github.com/nacos-group/nacos-plugin). If that is so already, try the latest patch release of Nacos: some statements do not go through the plugin. In an application correct the statement.', zh: 'Nacos 服务端：把 {setting:database-kind} 设为插件名（如 postgresql），并在 plugins/ 中只保留与当前 Nacos 版本对应的插件（https://github.com/nacos-group/nacos-plugin）。若已如此，请尝试 Nacos 的最新补丁版本：有些语句不经过插件。应用：请修正该语句。'}
      see: https://github.com/alibaba/nacos/issues/12554
    source: {class: 'PostgreSQL, Kingbase, Oracle, Dameng, SQL Server', versions: 'all'}
    samples:
      - line: 'Hint: Use separate LIMIT and OFFSET clauses.'
      - line: 'org.postgresql.util.PSQLException: ERROR: LIMIT #,# syntax is not supported'
      - line: 'org.postgresql.util.PSQLException: ERROR: syntax error at or near "LIMIT"'
      - line: 'com.kingbase8.util.KSQLException: 错误: 语法错误 在 "LIMIT" 或附近的'
      - line: 'org.postgresql.util.PSQLException: ERROR: function now(integer) does not exist'
      - line: 'org.postgresql.util.PSQLException: 错误: 函数 now(integer) 不存在'
      - line: 'ORA-00911: invalid character'
      - line: 'ORA-00923: FROM keyword not found where expected'
      - line: 'ORA-00933: SQL command not properly ended'
      - line: 'ORA-03047: number ''1'' is not syntactically valid'
      - line: 'dm.jdbc.driver.DMException: line 1, column 18, nearby [`] has error'
      - line: 'dm.jdbc.driver.DMException: 第 1 行, 第 18 列[`]附近出现错误: 语法分析出错'
      - line: 'org.postgresql.util.PSQLException: ERROR: operator does not exist: @ bigint'
      - line: 'SQLServerException: Incorrect syntax near ''LIMIT''.'
      - line: 'ERROR: function now(integer)does not exist'
      - line: '错误: 不支持 LIMIT #,# 语法'
  - id: reasons-server.database-aborted
    says: {en: 'the database ignores the rest of a change after an error', zh: '出错后数据库忽略了同一事务的后续语句'}
    reason: '^.*(?:current transaction is aborted, ?commands ignored|当前事务被终止)'
    trouble:
      severity: notice
      wraps: true
      title: {en: 'the database ignores the rest of a transaction after an error', zh: '出错后数据库忽略了同一事务的后续语句'}
      cause: {en: 'An earlier statement of the same transaction failed.', zh: '同一事务中更早的语句失败了。'}
      remedy: {en: 'Look for the first error of the database above this line, or further back in it.', zh: '查看该行上方或行内更早出现的第一个数据库错误。'}
    source: {class: 'PostgreSQL, Kingbase', versions: 'all'}
    samples:
      - line: 'ERROR: current transaction is aborted, commands ignored until end of transaction block'
      - line: '错误: 当前事务被终止, 事务块结束之前的查询被忽略'
  - id: reasons-server.database-empty-value
    before: [reasons-server.database-numbering]
    says: {en: 'the database refuses a row because a value is missing in it', zh: '数据库拒绝写入：某列缺少值'}
    reason: '^.*(?:null value in column "n?id"|ORA-01400: .{0,80}(?:CONFIG_INFO|TENANT_)|违反列\[N?ID\]非空约束)'
    trouble:
      severity: critical
      title: {en: 'the database refuses a row because a value is missing in it', zh: '数据库拒绝写入：某列缺少值'}
      cause: {en: 'The tables were copied from MySQL and no longer generate their ids. In Oracle an empty text counts as no value, and the default namespace has an empty id up to 2.x.', zh: '表从 MySQL 复制而来，id 不再自动编号。在 Oracle 中空字符串等同于 NULL，而 2.x 及以前默认命名空间的 ID 为空。'}
      remedy: {en: 'Create the tables with the schema file of the datasource plugin for this database and copy the rows into them. In Oracle allow NULL in tenant_id.', zh: '使用该数据库的数据源插件自带的脚本建表，再导入数据。Oracle 中应允许 tenant_id 为 NULL。'}
    source: {class: 'PostgreSQL, Oracle, Dameng', versions: 'all'}
    samples:
      - line: 'org.postgresql.util.PSQLException: ERROR: null value in column "id" violates not-null constraint'
      - line: 'ORA-01400: cannot insert NULL into ("NACOS"."CONFIG_INFO"."TENANT_ID")'
      - line: 'ORA-01400: cannot insert NULL into ("NACOS"."TENANT_CAPACITY"."ID")'
      - line: 'ORA-01400: cannot insert NULL into ("NACOS"."HIS_CONFIG_INFO"."NID")'
      - line: '违反列[NID]非空约束'
      - line: 'ERROR: null value in column "nid" violates not-null constraint'
  - id: reasons-server.database-numbering
    before: [reasons-server.database-duplicate-oracle]
    says: {en: 'the database gives out an id that is taken', zh: '数据库分配了已存在的 id'}
    reason: '^.*duplicate key value violates unique constraint "\w{1,60}_pkey"'
    trouble:
      severity: warning
      title: {en: 'the database generates an id that is already in use', zh: '数据库分配了已存在的 id'}
      cause: {en: 'Rows were copied together with their ids, and the sequence still starts at 1.', zh: '数据连同 id 一起导入，而序列仍从 1 开始。'}
      remedy: {en: 'Reset the sequence for each table, e.g. SELECT setval(pg_get_serial_sequence(''config_info'', ''id''), (SELECT MAX(id) FROM config_info)); in his_config_info of Nacos the column is nid.', zh: '对每张表重置序列，例如 SELECT setval(pg_get_serial_sequence(''config_info'', ''id''), (SELECT MAX(id) FROM config_info)); Nacos 的 his_config_info 表中该列为 nid。'}
    source: {class: 'PostgreSQL, Kingbase', versions: 'all'}
    samples:
      - line: 'org.postgresql.util.PSQLException: ERROR: duplicate key value violates unique constraint "config_info_pkey"'
  - id: reasons-server.database-duplicate-oracle
    before: [reasons-server.database-duplicate]
    says: {en: 'Oracle has this configuration already and refuses to add it', zh: 'Oracle 中已有该配置，拒绝重复新增'}
    reason: '^.*ORA-00001: .{0,80}CONFIG_?INFO'
    trouble:
      severity: warning
      unless: [internal]
      title: {en: 'Oracle has this configuration already and refuses to add it', zh: 'Oracle 中已有该配置，拒绝重复新增'}
      cause: {en: 'Oracle stores an empty text as NULL. Nacos looks for a row with an empty tenant_id, does not find it, and adds it again. 3.x writes such a copy of each configuration in the namespace public, for 2.x.', zh: 'Oracle 把空字符串存为 NULL。Nacos 按空的 tenant_id 查找记录，查不到便再次新增。3.x 为兼容 2.x，会给 public 命名空间的每条配置写入这样一份副本。'}
      remedy: {en: 'If only the namespace public fails: on 3.x set {setting:config.namespace.compatible.mode}=false on all nodes and restart them, provided that none runs 2.x and you will not go back to it; on 2.x use a namespace with an id. If other namespaces fail too, put the Oracle plugin for exactly this version into plugins/, and check that the unique index of config_info holds data_id, group_id and tenant_id.', zh: '若只有 public 命名空间出错：3.x {if cluster}在所有节点{/}设置 {setting:config.namespace.compatible.mode}=false 并重启（前提是没有 2.x 节点，也不再回退到 2.x）；2.x 请改用带 ID 的命名空间。若其他命名空间也出错，把与当前版本一致的 Oracle 插件放入 plugins/，并确认 config_info 的唯一索引包含 data_id、group_id 和 tenant_id。'}
    source: {class: 'Oracle, ConfigMigrateService', versions: 'all'}
    samples:
      - line: 'ORA-00001: unique constraint (NACOS.UK_CONFIGINFO) violated'
  - id: reasons-usual-wire.plugin-parameters
    says: {en: 'an SQL statement got more values than it has parameters', zh: 'SQL 语句收到的值多于其参数个数'}
    reason: '^.*(?:column index is out of range: \d|栏位索引超过许可范围)'
    trouble:
      severity: warning
      title: {en: 'an SQL statement got more values than it has parameters', zh: 'SQL 语句收到的值多于其参数个数'}
      cause: {en: 'On a Nacos server the datasource plugin is usually made for another version.', zh: '在 Nacos 服务端，通常是数据源插件与当前版本不匹配。'}
      remedy: {en: 'In an application count the ? in the statement; one inside quotes or a comment does not count. {server-only}On a Nacos server: take the plugin that was made for this version, put it into plugins/ in place of the old one, and restart {if cluster}all nodes{/}{if standalone}Nacos{/}. Under the Nacos operator, never restart all pods together: its hook deletes their raft data.', zh: '若在应用中，请核对语句中 ? 的个数，引号或注释中的不算。{server-only}在 Nacos 服务端，使用与当前版本对应的插件替换 plugins/ 中的旧插件，并重启{if cluster}所有节点{/}{if standalone} Nacos{/}。使用 Nacos Operator 时切勿同时重启所有 Pod：它的钩子会删除 Raft 数据。'}
    source: {class: 'PostgreSQL', versions: 'all'}
    samples:
      - line: 'org.postgresql.util.PSQLException: The column index is out of range: 3, number of columns: 2.'
      - line: 'org.postgresql.util.PSQLException: 栏位索引超过许可范围：3，栏位数：2。'
  - id: reasons-work.postgres-tenant
    says: {en: 'Nacos does not start: the column tenant_id in PostgreSQL is not as this version needs it', zh: 'Nacos 无法启动：PostgreSQL 中的 tenant_id 列不符合该版本的要求'}
    reason: '^.*(?:PostgreSQL schema is incompatible|pg-upgrade-null-tenant-id\.sql)'
    trouble:
      severity: critical
      topics: [nacos]
      title: {en: 'Nacos does not start: the column tenant_id in PostgreSQL is not as this version needs it', zh: 'Nacos 无法启动：PostgreSQL 中的 tenant_id 列不符合该版本的要求'}
      cause: {en: 'Since 3.2.2 Nacos checks at its start that tenant_id is NOT NULL DEFAULT '''' in config_info, config_info_gray, config_tags_relation and his_config_info.', zh: '3.2.2 起，Nacos 启动时会检查 config_info、config_info_gray、config_tags_relation 和 his_config_info 的 tenant_id 是否为 NOT NULL DEFAULT ''''。'}
      remedy: {en: 'Back up the database and run pg-upgrade-null-tenant-id.sql; the image of 3.2.2 lacks it, so take it from the source of Nacos. If the error stays, look at column_default in information_schema.columns: a database that stores '''' as NULL does not pass the check.', zh: '备份数据库后执行 pg-upgrade-null-tenant-id.sql；3.2.2 的镜像中没有该文件，请从 Nacos 源码获取。若仍报错，查看 information_schema.columns 中的 column_default：把 '''' 存为 NULL 的数据库无法通过该检查。'}
      see: https://github.com/alibaba/nacos/issues/15275
    source: {class: 'PostgreSQL datasource plugin', versions: '>=3.2.2'}
    samples:
      - line: 'PostgreSQL schema is incompatible for table `his_config_info`'
      - line: 'cat: conf/pg-upgrade-null-tenant-id.sql: not there'
