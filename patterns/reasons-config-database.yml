# reasons-config-database.yml: what other databases refuse: Derby, PostgreSQL, Kingbase, openGauss, Dameng, Oracle, SQL Server
patterns:
  - id: reasons-config-database.user-missing
    says: {en: 'the database does not know the user', zh: '数据库中没有该用户'}
    reason: '^.*(?:FATAL: role \"|致命错误: 角色 ?\")(?<name>[^\"]{1,64})\" ?(?:does not exist|不存在)'
    trouble:
      severity: critical
      title: {en: 'the database does not know the user {name}', zh: '数据库中没有用户 {name}'}
      cause: {en: 'The user of db.user.0 (in an application spring.datasource.username) was not created in this database, or its name is written with capitals.', zh: 'db.user.0（应用中为 spring.datasource.username）所写的用户没有在该数据库中创建，或用户名大小写不一致。'}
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
      remedy: {en: 'Check currentSchema (Dameng: schema=) in db.url.0. List what there is: SELECT schema_name FROM information_schema.schemata. In an application the address is spring.datasource.url.', zh: '检查 db.url.0 中的 currentSchema（达梦为 schema=）。查看现有 schema：SELECT schema_name FROM information_schema.schemata。应用中对应的地址是 spring.datasource.url。'}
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
      remedy: {en: 'Create it, run the schema file of the plugin in it, and give the user of db.user.0 the rights on it.', zh: '创建该数据库，在其中执行插件自带的建表脚本，并授予 db.user.0 所写用户相应权限。'}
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
      cause: {en: 'db.password.0 (in an application spring.datasource.password) is empty, or the variable for it did not reach the program.', zh: 'db.password.0（应用中为 spring.datasource.password）为空，或相应的环境变量没有传入。'}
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
      cause: {en: 'db.user.0 names the user with whom the database was installed (omm, gaussdb).', zh: 'db.user.0 使用了安装数据库时的初始用户（omm、gaussdb）。'}
      remedy: {en: 'Make another one: CREATE USER nacos WITH PASSWORD ''***''; GRANT ALL PRIVILEGES TO nacos; and write it into db.user.0.', zh: '新建用户：CREATE USER nacos WITH PASSWORD ''***''; GRANT ALL PRIVILEGES TO nacos; 并写入 db.user.0。'}
    source: {class: 'openGauss', versions: 'all'}
    samples:
      - line: 'org.postgresql.util.PSQLException: FATAL: Forbid remote connection with initial user.'
  - id: reasons-config-database.account-locked
    says: {en: 'the account of the database user is locked', zh: '数据库用户已被锁定'}
    reason: '^.*(?:FATAL: The account has been locked|Access denied for user.{0,200}Account is locked\b)'
    trouble:
      severity: critical
      title: {en: 'the account of the database user is locked', zh: '数据库用户已被锁定'}
      cause: {en: 'Too many logins with a wrong password. Some program still tries the old one again and again.', zh: '错误密码登录次数过多：某个程序仍在用旧密码反复重试。'}
      remedy: {en: 'Correct db.password.0 everywhere first, then unlock: ALTER USER nacos ACCOUNT UNLOCK', zh: '先在所有地方改正 db.password.0，再解锁：ALTER USER nacos ACCOUNT UNLOCK'}
    source: {class: 'openGauss, MySQL', versions: 'all'}
    samples:
      - line: 'org.postgresql.util.PSQLException: FATAL: The account has been locked.'
      - line: 'ERROR 3118 (HY000): Access denied for user ''nacos''@''10.0.0.5''. Account is locked.'
    refuses:
      - 'com.acme.login.LoginException: Account is locked'
  - id: reasons-config-database.text-for-other-kind
    says: {en: 'PostgreSQL refuses a text where it wants a time or a number', zh: 'PostgreSQL 拒绝用文本写入时间或数字列'}
    reason: '^.*(?:is of type [\w ]{3,40} but expression is of type character varying|could not determine data type of parameter \$|但表达式的类型为 character varying)'
    trouble:
      severity: critical
      title: {en: 'PostgreSQL refuses a text where it wants a time or a number', zh: 'PostgreSQL 拒绝用文本写入时间或数字列'}
      cause: {en: 'Nacos passes values in the form that MySQL accepts. PostgreSQL and Kingbase are stricter.', zh: 'Nacos 按 MySQL 的习惯传值，PostgreSQL 和 Kingbase 更严格。'}
      remedy: {en: 'Add stringtype=unspecified to db.url.0, e.g. jdbc:postgresql://HOST:5432/nacos?stringtype=unspecified, and restart. In an application the address is spring.datasource.url.', zh: '在 db.url.0 中加上 stringtype=unspecified，例如 jdbc:postgresql://主机:5432/nacos?stringtype=unspecified，然后重启。应用中对应的地址是 spring.datasource.url。'}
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
      remedy: {en: 'Put the plugin of this Nacos version into plugins/, set spring.sql.init.platform=postgresql and restart. An application has to correct its own SQL.', zh: '把与 Nacos 版本对应的插件放入 plugins/，设置 spring.sql.init.platform=postgresql 并重启。应用则需修正自身的 SQL。'}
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
      remedy: {en: 'Shorten it, or make the column wider as in conf/mysql-schema.sql (data_id 255, c_desc 256, content without a limit: CLOB). For the database of an application use its own SQL script.', zh: '缩短内容，或按 conf/mysql-schema.sql 加宽列（data_id 为 255，c_desc 为 256，content 不限长度，用 CLOB）。若是应用的数据库，以应用自己的 SQL 脚本为准。'}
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
      remedy: {en: 'In Dameng set COMPATIBLE_MODE=4 (MySQL) in dm.ini and restart the database. On a Nacos server use a datasource plugin for this database.', zh: '达梦在 dm.ini 中设置 COMPATIBLE_MODE=4（兼容 MySQL）并重启数据库。在 Nacos 服务端，请使用该数据库对应的数据源插件。'}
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
      remedy: {en: 'As the owner of the tables: GRANT ALL ON {name} TO the user of db.user.0. Or make the tables as that user.', zh: '以表的所有者执行 GRANT ALL ON {name} TO db.user.0 所写的用户，或用该用户建表。'}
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
      remedy: {en: 'Write host, port and service: jdbc:oracle:thin:@//HOST:1521/SERVICE', zh: '写明主机、端口和服务名：jdbc:oracle:thin:@//主机:1521/服务名'}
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
      remedy: {en: 'If the program works, once is harmless. Otherwise let the pool close connections sooner: db.pool.config.maxLifetime=600000 (ms) on a Nacos server, below IDLE_TIME of the Oracle profile.', zh: '若程序运行正常，偶尔出现无害。否则让连接池更早关闭连接：Nacos 服务端设置 db.pool.config.maxLifetime=600000（毫秒），小于 Oracle profile 的 IDLE_TIME。'}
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
      remedy: {en: 'Run the whole file as the user of db.user.0, then see: SELECT sequence_name FROM user_sequences', zh: '以 db.user.0 的用户完整执行该脚本，然后用 SELECT sequence_name FROM user_sequences 确认。'}
    source: {class: 'Oracle', versions: 'all'}
    samples:
      - line: 'java.sql.SQLSyntaxErrorException: ORA-02289: sequence does not exist'
  - id: reasons-config-database.sqlserver-duplicate
    says: {en: 'the database has this row already', zh: '数据库中已有该行'}
    reason: '^.*Violation of (?:UNIQUE|PRIMARY) KEY constraint ''(?<name>[^'']{1,128})'''
    trouble:
      severity: warning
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
  - id: reasons-config-database.derby-history
    says: {en: 'a bug in an old Nacos keeps it from deleting old versions of configurations in the embedded database', zh: '旧版 Nacos 的缺陷导致无法清理内嵌数据库中的配置历史'}
    reason: '^.*(?i:delete from his_config_info where gmt_modified < \?) OFFSET 0 ROWS'
    harmless: true
    trouble:
      severity: notice
      title: {en: 'a bug in an old Nacos keeps it from deleting old versions of configurations in the embedded database', zh: '旧版 Nacos 的缺陷导致无法清理内嵌数据库中的配置历史'}
      cause: {en: 'Nacos sends a statement that Derby does not understand, every ten minutes. The configurations are not affected; only their history grows.', zh: 'Nacos 每十分钟发送一条 Derby 不支持的语句。配置本身不受影响，只是历史记录不断增长。'}
      remedy: {en: 'Nothing is urgent, and data/derby-data is not damaged. To end the error, update Nacos (2.2.3 no longer has it) or use MySQL.', zh: '无需紧急处理，data/derby-data 也没有损坏。要消除该错误，请升级 Nacos（2.2.3 已无此问题）或改用 MySQL。'}
    source: {class: 'PersistService.removeConfigHistory', versions: 'all'}
    samples:
      - line: 'PreparedStatementCallback; uncategorized SQLException for SQL [delete from his_config_info where gmt_modified < ? OFFSET 0 ROWS FETCH NEXT ? ROWS ONLY]'
      - line: 'PreparedStatementCallback; bad SQL grammar [DELETE FROM his_config_info WHERE gmt_modified < ? OFFSET 0 ROWS FETCH NEXT ? ROWS ONLY]'
  - id: reasons-config-database.derby-lock
    says: {en: 'the embedded database is busy: a change waited too long for another', zh: '内嵌数据库繁忙：修改等待超时'}
    reason: '^.*(?:ERROR 40XL\d|A lock could not be obtained (?:within the time requested|due to a deadlock))'
    trouble:
      severity: warning
      title: {en: 'the embedded database is busy: a change waited too long for another', zh: '内嵌数据库繁忙：修改等待超时'}
      cause: {en: 'Derby is made for few writers. Many publications at once, an import or a slow disk hold it up.', zh: 'Derby 不适合大量并发写入。同时发布过多、导入或磁盘过慢都会造成等待。'}
      remedy: {en: 'Publish again. If it happens often, move to MySQL: set spring.sql.init.platform=mysql and db.url.0, and move the configurations by export and import.', zh: '重新发布。若经常出现，请迁移到 MySQL：设置 spring.sql.init.platform=mysql 和 db.url.0，并通过导出、导入迁移配置。'}
    source: {class: 'Derby', versions: 'all'}
    samples:
      - line: 'java.sql.SQLTransactionRollbackException: A lock could not be obtained within the time requested'
      - line: 'java.sql.SQLTransactionRollbackException: A lock could not be obtained due to a deadlock, cycle of locks and waiters is:'
      - line: 'ERROR 40XL1: lock'
  - id: reasons-config-database.derby-half-made
    says: {en: 'the directory of the embedded database is incomplete', zh: '内嵌数据库的目录不完整'}
    reason: '^.*(?:ERROR XBM0A|does not contain the expected ''service\.properties'' file)'
    trouble:
      severity: critical
      unless: [application]
      title: {en: 'the directory of the embedded database is incomplete', zh: '内嵌数据库的目录不完整'}
      cause: {en: 'A first start was broken off, files were deleted, or an empty directory is mounted at data/derby-data. Derby wants to create that directory itself.', zh: '首次启动被中断、文件被删除，或把空目录挂载到了 data/derby-data。该目录必须由 Derby 自己创建。'}
      remedy: {en: 'In a container mount data/, not data/derby-data. If Nacos had configurations here, restore a backup of that directory.', zh: '容器中请挂载 data/，而不是 data/derby-data。若这里原本有配置，请恢复该目录的备份。'}
      last-resort: {risk: derby, en: 'Otherwise', zh: '否则'}
    source: {class: 'Derby', versions: 'all'}
    samples:
      - line: 'ERROR XBM0A: The database directory ''/opt/nacos/data/derby-data'' exists.'
      - line: 'However, it does not contain the expected ''service.properties'' file.'
  - id: reasons-config-database.derby-directory
    says: {en: 'the embedded database cannot make its directory', zh: '内嵌数据库无法创建数据目录'}
    reason: '^.*(?:Directory (?<name>\S{1,200}) cannot be created|ERROR XBM0H)'
    trouble:
      severity: critical
      unless: [unattributed]
      title: {en: 'the embedded database cannot make its directory', zh: '内嵌数据库无法创建数据目录'}
      cause: {en: 'The directory data/ of Nacos belongs to another user, is read-only, or is a mounted volume in which this user may not write.', zh: 'Nacos 的 data/ 目录属于其他用户、只读，或是当前用户无写权限的挂载卷。'}
      remedy: {en: 'See "ls -ld data" and give it to the user of Nacos: chown -R nacos data. With Docker "docker exec CONTAINER id" names the user to whom the mounted directory has to belong.', zh: '用 ls -ld data 查看，并把所有者改为运行 Nacos 的用户：chown -R nacos data。Docker 中用 docker exec 容器 id 查看运行用户，并把挂载目录改为该用户所有。'}
    source: {class: 'Derby', versions: 'all'}
    samples:
      - line: 'java.sql.SQLException: Directory /home/nacos/data/derby-data cannot be created.'
        fields: {name: '/home/nacos/data/derby-data'}
      - line: 'ERROR XBM0H: directory'
  - id: reasons-config-database.derby-newer
    says: {en: 'the data of the embedded database were written by a newer Nacos', zh: '内嵌数据库的数据由更新版本的 Nacos 写入'}
    reason: '^.*(?:has an incompatible format with the current version of the software|ERROR XSLAN)'
    trouble:
      severity: critical
      unless: [unattributed]
      title: {en: 'the data of the embedded database were written by a newer Nacos', zh: '内嵌数据库的数据由更新版本的 Nacos 写入'}
      cause: {en: 'This version was installed in place of a newer one, and its Derby cannot read them.', zh: '版本回退后，旧版 Derby 无法读取这些数据。'}
      remedy: {en: 'Go back to the newer version.', zh: '恢复为较新的版本。'}
      last-resort: {risk: derby, en: 'If you need the older one', zh: '若必须使用旧版本'}
    source: {class: 'Derby', versions: 'all'}
    samples:
      - line: 'java.sql.SQLException: Database at /home/nacos/data/derby-data has an incompatible format with the current version of the software. The database was created by or upgraded by version 10.14.'
      - line: 'ERROR XSLAN: format'
  - id: reasons-config-database.derby-duplicate
    says: {en: 'the embedded database has this row already', zh: '内嵌数据库中已有该行'}
    reason: '^.*would have caused a duplicate key value in a unique or primary key constraint.{0,120}defined on ''(?!USERS|ROLES)(?<name>\w{1,64})'''
    trouble:
      severity: warning
      title: {en: 'the embedded database has this row in {name} already', zh: '内嵌数据库的 {name} 表中已有该行'}
      cause: {en: 'The same configuration, user or namespace was added twice, e.g. by two clicks or an import.', zh: '同一配置、用户或命名空间被添加了两次，例如重复点击或导入。'}
      remedy: {en: 'Load the page again: it is most likely there. For an import choose "overwrite" or "skip".', zh: '刷新页面，通常数据已存在。导入时选择“覆盖”或“跳过”。'}
    source: {class: 'Derby', versions: 'all'}
    samples:
      - line: 'java.sql.SQLIntegrityConstraintViolationException: The statement was aborted because it would have caused a duplicate key value in a unique or primary key constraint or unique index identified by ''UK_CONFIGINFO_DATAGROUPTENANT'' defined on ''CONFIG_INFO''.'
        fields: {name: 'CONFIG_INFO'}
    refuses:
      - 'The statement was aborted because it would have caused a duplicate key value in a unique or primary key constraint or unique index identified by ''SQL1'' defined on ''USERS''.'
      - 'The statement was aborted because it would have caused a duplicate key value in a unique or primary key constraint or unique index identified by ''SQL2'' defined on ''ROLES''.'
  - id: reasons-config-database.derby-damaged
    says: {en: 'the data of the embedded database are damaged', zh: '内嵌数据库的数据已损坏'}
    reason: '^.*(?:ERROR XSDG\d|Invalid checksum on Page|The conglomerate \([\d,]{1,20}\) requested does not exist)'
    trouble:
      severity: critical
      unless: [application]
      title: {en: 'the data of the embedded database are damaged', zh: '内嵌数据库的数据已损坏'}
      cause: {en: 'The host lost power or was forced off, the disk was full, or two servers used the same data/ directory.', zh: '主机异常断电、磁盘写满，或两个服务端共用了 data/ 目录。'}
      remedy: {en: 'See "df -h": if the disk is full, make room and restart.', zh: '先用 df -h 检查：若磁盘已满，清理后重启。'}
      last-resort: {risk: derby, en: 'If the error comes back', zh: '若错误再次出现'}
    source: {class: 'Derby', versions: 'all'}
    samples:
      - line: 'ERROR XSDG2: Invalid checksum'
      - line: 'Invalid checksum on Page Page(1,Container(0, 1217))'
      - line: 'java.sql.SQLException: The conglomerate (1,217) requested does not exist.'
      - line: 'ERROR XSDG1: Page Page(12,Container(0, 1217)) could not be written to disk, please check if the disk is full'
  - id: reasons-config-database.derby-table-there
    says: {en: 'the tables of the embedded database are there already; harmless', zh: '内嵌数据库的表已存在，无害'}
    reason: '^.*Table/View ''(?<name>\w{1,64})'' already exists in Schema ''NACOS'''
    trouble:
      severity: info
      title: {en: 'the tables of the embedded database already exist; harmless', zh: '内嵌数据库的表已存在，无害'}
      cause: {en: 'At each start Nacos tries to create the tables (including {name}), and logs this if they already exist.', zh: 'Nacos 每次启动都会尝试建表（包括 {name}），表已存在时输出该行。'}
      remedy: {en: 'There is nothing to do. If the server does not start, the reason is in another line.', zh: '无需处理。若服务未启动，原因在其他行。'}
    source: {class: 'Derby', versions: 'all'}
    samples:
      - line: 'java.sql.SQLTransactionRollbackException: Table/View ''CONFIG_INFO'' already exists in Schema ''NACOS''.'
        fields: {name: 'CONFIG_INFO'}
  - id: reasons-config-database.derby-login
    says: {en: 'the embedded database refuses the login of Nacos', zh: '内嵌数据库拒绝 Nacos 登录'}
    reason: '^.*Connection authentication failure occurred'
    trouble:
      severity: critical
      unless: [unattributed]
      title: {en: 'the embedded database refuses the login of Nacos', zh: '内嵌数据库拒绝 Nacos 登录'}
      cause: {en: 'Nacos always uses "nacos" for it, as user name and as password. A derby.properties beside the start script, or a setting db.pool.config.*, asks for others.', zh: 'Nacos 固定使用 nacos 作为用户名和密码。启动目录下的 derby.properties 或 db.pool.config.* 设置要求了其他账号。'}
      remedy: {en: 'Move derby.properties away. Delete db.pool.config.username and db.pool.config.password in conf/application.properties.', zh: '移走 derby.properties，并从 conf/application.properties 中删除 db.pool.config.username 和 .password。'}
    source: {class: 'Derby', versions: 'all'}
    samples:
      - line: 'java.sql.SQLNonTransientConnectionException: Connection authentication failure occurred.  Reason: Invalid authentication..'
  - id: reasons-config-database.derby-statement-of-mysql
    says: {en: 'the embedded database got a statement that was made for MySQL', zh: '内嵌数据库收到了为 MySQL 编写的语句'}
    reason: '^.*Syntax error: Encountered \"(?:`|LIMIT|limit)'
    trouble:
      severity: critical
      title: {en: 'the embedded database got a statement that was made for MySQL', zh: '内嵌数据库收到了为 MySQL 编写的语句'}
      cause: {en: 'The kind of the database is set to mysql, but Nacos opened Derby because the address of MySQL is missing or it runs with -p embedded.', zh: '数据库类型设为 mysql，但因缺少 MySQL 地址或使用了 -p embedded，Nacos 打开的是 Derby。'}
      remedy: {en: 'Set both: spring.sql.init.platform=mysql and db.num, db.url.0, db.user.0, db.password.0. For Derby take all of them out.', zh: '两者都要设置：spring.sql.init.platform=mysql 以及 db.num、db.url.0、db.user.0、db.password.0。若使用 Derby，则全部去掉。'}
      unless: [unattributed]
    source: {class: 'Derby', versions: 'all'}
    samples:
      - line: 'java.sql.SQLSyntaxErrorException: Syntax error: Encountered "`" at line 1, column 8.'
      - line: 'java.sql.SQLSyntaxErrorException: Syntax error: Encountered "LIMIT" at line 1, column 88.'
      - line: 'java.sql.SQLSyntaxErrorException: Syntax error: Encountered "limit" at line 1, column 88.'
  - id: reasons-config-database.derby-schema-unread
    says: {en: 'Nacos could not make the tables of its embedded database', zh: 'Nacos 无法创建内嵌数据库的表'}
    reason: '^.*load (?:derby-)?schema\.sql error\. {0,3}$'
    trouble:
      severity: critical
      title: {en: 'Nacos could not make the tables of its embedded database', zh: 'Nacos 无法创建内嵌数据库的表'}
      cause: {en: 'The database did not open, or the schema file cannot be read. The line "Caused by" below says which.', zh: '数据库无法打开，或建表文件无法读取，下方的 Caused by 行会说明。'}
      remedy: {en: 'Most often an old server still runs or data/ is not writable: see "jps -l" and "ls -ld data". Then read the last "Caused by".', zh: '最常见的是旧进程仍在运行或 data/ 不可写：用 jps -l 和 ls -ld data 检查，再看最后一个 Caused by。'}
      last-resort: {risk: derby, en: 'Only if the log says that files are damaged', zh: '仅当日志提示文件损坏时'}
      wraps: true
    source: {class: 'Nacos', versions: 'all'}
    samples:
      - line: 'com.alibaba.nacos.api.exception.runtime.NacosRuntimeException: errCode: 500, errMsg: load schema.sql error.'
      - line: 'com.alibaba.nacos.api.exception.runtime.NacosRuntimeException: errCode: 500, errMsg: load derby-schema.sql error.'
  - id: reasons-config-database.embedded-statement-refused
    says: {en: 'the embedded database of a cluster takes only certain statements', zh: '集群内嵌数据库只接受部分语句'}
    reason: '^.*Nacos only support DML and some DDL SQL'
    trouble:
      severity: warning
      title: {en: 'the embedded database of a cluster accepts only certain statements', zh: '集群内嵌数据库只接受部分语句'}
      cause: {en: 'Nacos allows only changes to rows and to its own tables.', zh: 'Nacos 只允许修改数据以及对自身表的部分结构变更。'}
      remedy: {en: 'Leave other statements out of the imported file. For more freedom use MySQL: spring.sql.init.platform=mysql', zh: '从导入的文件中去掉其他语句。如需执行更多语句，请改用 MySQL：spring.sql.init.platform=mysql'}
    source: {class: 'Nacos', versions: '>=2.2.0'}
    samples:
      - line: 'java.sql.SQLException: Unsupported SQL: CREATE USER ops. Nacos only support DML and some DDL SQL.'
  - id: reasons-config-database.driver-class
    says: {en: 'the driver for the database is missing', zh: '缺少数据库驱动'}
    reason: '^.*ClassNotFoundException: (?<name>(?:dm\.jdbc|com\.kingbase8|oracle\.jdbc|org\.postgresql|org\.opengauss|com\.microsoft\.sqlserver|com\.oceanbase|com\.gbase|com\.mysql|com\.highgo)[\w.]{0,60}Driver)'
    trouble:
      severity: critical
      title: {en: 'the driver {name} for the database is missing', zh: '缺少数据库驱动 {name}'}
      cause: {en: 'Nacos includes only the MySQL driver. An application needs the one of its database in the pom.', zh: 'Nacos 只自带 MySQL 驱动；应用则需在 pom 中引入对应驱动。'}
      remedy: {en: 'In an application add the driver to the pom, or its jar file to the class path (Seata server: lib/). On a Nacos server copy the jar file into plugins/ (in containers /home/nacos/plugins), beside the datasource plugin for this database, and restart.', zh: '应用：在 pom 中添加该驱动，或把 jar 放入类路径（Seata Server 为 lib/）。在 Nacos 服务端，把驱动 jar 与该数据库的数据源插件一起放入 plugins/（容器中为 /home/nacos/plugins），然后重启。'}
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
  - id: reasons-config-database.derby-not-found
    says: {en: 'the embedded database is not where the address says', zh: '内嵌数据库不在连接串所指的位置'}
    reason: '^.*SQLException: Database ''(?<name>[^'']{1,200})'' not found'
    trouble:
      severity: critical
      unless: [application]
      title: {en: 'the embedded database {name} does not exist', zh: '内嵌数据库 {name} 不存在'}
      cause: {en: 'Derby looks below the directory where the program was started, and makes a database only if it is told to.', zh: 'Derby 在程序启动目录下查找，且只有在指定时才会创建数据库。'}
      remedy: {en: 'If Nacos wrote this, check that data/ is writable. In a database tool write the whole path: jdbc:derby:/opt/nacos/data/derby-data. User and password are both nacos.', zh: '若是 Nacos 报错，确认 data/ 可写。若是数据库工具，写完整路径 jdbc:derby:/opt/nacos/data/derby-data，用户名和密码均为 nacos。'}
      last-resort: {risk: derby, en: 'If that directory is empty or incomplete', zh: '若该目录为空或不完整'}
    source: {class: 'Derby', versions: 'all'}
    samples:
      - line: 'java.sql.SQLException: Database ''derby-data'' not found.'
        fields: {name: 'derby-data'}
  - id: reasons-config-database.one-row-expected
    says: {en: 'the database returned another number of rows than expected', zh: '数据库返回的行数与预期不符'}
    reason: '^.*Incorrect result size: expected 1, actual (?<name>\d{1,9})'
    trouble:
      severity: notice
      title: {en: 'the database returned {name} rows where one was expected', zh: '预期返回 1 行，实际返回 {name} 行'}
      cause: {en: '0: what was asked for does not exist, which is often harmless. 2 or more: a unique index is missing, so rows are there twice.', zh: '0 表示查询的数据不存在，通常无害；2 行及以上表示缺少唯一索引，数据重复。'}
      remedy: {en: 'For more than one row find the double rows and remove them. In Nacos look at users and config_info, and add the keys that conf/mysql-schema.sql has (uk_configinfo_datagrouptenant). In an application narrow the query or read a list; for 0 rows catch EmptyResultDataAccessException.', zh: '多于一行时，找出并删除重复数据。Nacos 中检查 users 和 config_info，并补上 conf/mysql-schema.sql 中的键（uk_configinfo_datagrouptenant）。应用中请收紧查询条件或改为查询列表；0 行时捕获 EmptyResultDataAccessException。'}
    source: {class: 'Spring JDBC', versions: 'all'}
    samples:
      - line: 'org.springframework.dao.EmptyResultDataAccessException: Incorrect result size: expected 1, actual 0'
        fields: {name: '0'}
      - line: 'org.springframework.dao.IncorrectResultSizeDataAccessException: Incorrect result size: expected 1, actual 2'
        fields: {name: '2'}
  - id: reasons-config-database.no-number-given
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
  - id: reasons-config-database.derby-slow
    says: {en: 'the embedded database did not open in time', zh: '内嵌数据库未能及时打开'}
    reason: '^.*\bLogin timeout exceeded'
    trouble:
      severity: critical
      follows: [reasons.derby-taken]
      unless: [unattributed]
      title: {en: 'the embedded database did not open in time', zh: '内嵌数据库未能及时打开'}
      cause: {en: 'The disk may be slow, often a folder that is mounted into a container. Or another Nacos holds the database, or it repairs itself after a hard stop.', zh: '可能是磁盘过慢（常见于挂载进容器的目录），也可能被另一个 Nacos 占用，或异常终止后正在自我修复。'}
      remedy: {en: 'End any old Nacos process (jps -l) or container that uses this data directory. If there is none, set db.pool.config.connectionTimeout=60000 and check that data/ is writable; in Docker use a named volume. If it still fails, stop Nacos and delete db.lck in data/derby-data.', zh: '结束仍在使用该数据目录的旧进程（jps -l）或容器。若没有，设置 db.pool.config.connectionTimeout=60000，并确认 data/ 可写；Docker 中改用命名卷。若仍失败，停止 Nacos 后删除 data/derby-data 中的 db.lck。'}
      last-resort: {risk: derby, en: 'If the error comes back', zh: '若错误再次出现'}
      see: https://github.com/alibaba/nacos/issues/9742
    source: {class: 'Derby', versions: 'all'}
    samples:
      - line: 'Caused by: java.sql.SQLTimeoutException: Login timeout exceeded.'
      - line: 'Caused by: ERROR XBDA0: Login timeout exceeded.'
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
