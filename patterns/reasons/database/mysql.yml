# Errors of MySQL and its JDBC driver.
patterns:
  - id: reasons-about-servers.mysql-login-number
    says: {en: 'MySQL refuses the login of Nacos (error 1045)', zh: 'MySQL 拒绝 Nacos 登录（错误 1045）'}
    reason: '^.*Unknown error 1045\b'
    trouble:
      severity: critical
      topics: [nacos]
      title: {en: 'MySQL refuses the login of Nacos (error 1045)', zh: 'MySQL 拒绝用户名或密码（错误 1045）'}
      cause: {en: 'The password is wrong, or the user may not log in from this host. A # or $ in it can get lost in env files.', zh: '该用户不允许从本机登录，或密码不正确。密码中的 # 或 $ 在环境变量文件中可能丢失。'}
      remedy: {en: 'From the host or container of Nacos try a login by hand: mysql -p -u USER -h db.example. Then set {setting:db.user.0} and {setting:db.password.0} (in containers MYSQL_SERVICE_USER, MYSQL_SERVICE_PASSWORD). In MySQL the user has to be ''USER''@''%''.', zh: '在 Nacos 所在主机或容器中手工登录测试：mysql -p -u 用户 -h 主机，再设置 {setting:db.user.0} 和 {setting:db.password.0}（容器中为 MYSQL_SERVICE_USER、MYSQL_SERVICE_PASSWORD）。MySQL 中的用户应为 ''用户''@''%''。'}
      unless: [unattributed]
      see: https://github.com/alibaba/nacos/issues/6994
    source: {class: 'MySQL driver', versions: 'all'}
    samples:
      - line: 'Caused by: com.mysql.cj.exceptions.CJException: Unknown error 1045'
  - id: reasons-config-mysql.url-encoding
    says: {en: 'the database address names a character set that Java does not know', zh: '数据库连接串中的字符集名称 Java 无法识别'}
    reason: '^.*Unsupported character encoding ''(?<name>utf8mb4\w{0,20})'''
    trouble:
      severity: critical
      title: {en: 'the database address says characterEncoding={name}, which Java does not know', zh: '数据库连接串中写了 characterEncoding={name}，Java 无法识别'}
      cause: {en: '{name} is MySQL''s name for the character set. The driver wants the name that Java uses.', zh: '{name} 是 MySQL 的名称，而驱动需要 Java 的字符集名称。'}
      remedy: {en: 'Write characterEncoding=UTF-8 in {setting:db.url.0} (in an application spring.datasource.url) and restart. The driver then uses utf8mb4 by itself.', zh: '把 {setting:db.url.0}（应用中为 spring.datasource.url）里的参数改为 characterEncoding=UTF-8 并重启，驱动会自动使用 utf8mb4。'}
    source: {class: 'MySQL Connector/J', versions: 'all'}
    samples:
      - line: 'java.sql.SQLException: Unsupported character encoding ''utf8mb4''.'
        fields: {name: 'utf8mb4'}
      - line: 'Caused by: com.mysql.cj.exceptions.WrongArgumentException: Unsupported character encoding ''utf8mb4'''
        fields: {name: 'utf8mb4'}
  - id: reasons-config-mysql.charset-index
    says: {en: 'the MySQL driver is too old for the character set of the database', zh: 'MySQL 驱动过旧，不认识数据库的字符集'}
    reason: '^.*Unknown initial character set index ''(?<name>\d{1,5})'' received from server'
    trouble:
      severity: critical
      title: {en: 'the MySQL driver is too old for the character set of the database', zh: 'MySQL 驱动过旧，不认识数据库的字符集'}
      cause: {en: 'MySQL 8 uses utf8mb4_0900_ai_ci (number {name}) by default, and drivers before 8 do not know it.', zh: 'MySQL 8 默认使用 utf8mb4_0900_ai_ci（编号 {name}），8 以前的驱动不认识。'}
      remedy: {en: 'Use mysql-connector 8 (Nacos 1.3.2 and later have it). Until then add characterEncoding=utf8 to the database address.', zh: '使用 mysql-connector 8（Nacos 1.3.2 及以后已自带）。临时办法是在数据库连接串中加上 characterEncoding=utf8。'}
    source: {class: 'MySQL Connector/J', versions: 'all'}
    samples:
      - line: 'java.sql.SQLException: Unknown initial character set index ''255'' received from server. Initial client character set can be forced via the ''characterEncoding'' property.'
        fields: {name: '255'}
  - id: reasons-config-mysql.collation-unknown
    says: {en: 'this database does not know a character set of the script', zh: '该数据库不支持脚本中的字符集'}
    reason: '^.*Unknown (?:collation|character set): ''(?<name>utf8mb[34]\w{0,30})'''
    trouble:
      severity: critical
      title: {en: 'this database does not know {name}', zh: '该数据库不支持 {name}'}
      cause: {en: 'The script was written for, or exported from, a newer MySQL. The names with 0900 came with MySQL 8; MariaDB and MySQL 5.7 do not have them.', zh: '脚本面向或导出自更新的 MySQL。带 0900 的排序规则从 MySQL 8 开始提供，MariaDB 和 MySQL 5.7 没有。'}
      remedy: {en: 'Replace it in the file, then run it again: sed -i ''s/utf8mb4_0900_ai_ci/utf8mb4_general_ci/g'' FILE.sql', zh: '在文件中替换后重新执行：sed -i ''s/utf8mb4_0900_ai_ci/utf8mb4_general_ci/g'' 文件.sql'}
    source: {class: 'MySQL', versions: 'all'}
    samples:
      - line: 'ERROR 1273 (HY000) at line 20: Unknown collation: ''utf8mb4_0900_ai_ci'''
        fields: {name: 'utf8mb4_0900_ai_ci'}
      - line: 'java.sql.SQLException: Unknown character set: ''utf8mb4'''
        fields: {name: 'utf8mb4'}
  - id: reasons-config-mysql.tls-required
    says: {en: 'the database accepts encrypted connections only', zh: '数据库只接受加密连接'}
    reason: '^.*insecure transport are prohibited'
    trouble:
      severity: critical
      title: {en: 'the database accepts encrypted connections only', zh: '数据库只接受加密连接'}
      cause: {en: 'require_secure_transport is ON in this MySQL, and the address says useSSL=false or nothing.', zh: '该 MySQL 开启了 require_secure_transport，而连接串中为 useSSL=false 或未设置。'}
      remedy: {en: 'Write useSSL=true&requireSSL=true (driver 8: sslMode=REQUIRED) instead of useSSL=false into {setting:db.url.0} and restart. In an application the address is spring.datasource.url.', zh: '在 {setting:db.url.0} 中把 useSSL=false 改为 useSSL=true&requireSSL=true（驱动 8 也可用 sslMode=REQUIRED），然后重启。应用中对应的地址是 spring.datasource.url。'}
    source: {class: 'MySQL', versions: 'all'}
    samples:
      - line: 'java.sql.SQLException: Connections using insecure transport are prohibited while --require_secure_transport=ON.'
      - line: 'ERROR 3159 (HY000): Connections using insecure transport are prohibited while --require_secure_transport=ON.'
  - id: reasons-config-mysql.rsa-key
    says: {en: 'the driver may not fetch the key with which MySQL takes the password', zh: '驱动无法获取 MySQL 用于接收密码的公钥'}
    reason: '^.*RSA public key is not available client side'
    trouble:
      severity: critical
      title: {en: 'the driver is not allowed to fetch the key that encrypts the MySQL password', zh: '驱动无法获取 MySQL 用于接收密码的公钥'}
      cause: {en: 'The user logs in by caching_sha2_password or sha256_password. Without TLS the driver needs the public key of the database.', zh: '该用户的登录方式为 caching_sha2_password（或 sha256_password），未启用 TLS 时驱动需要数据库的公钥。'}
      remedy: {en: 'Use TLS: sslMode=REQUIRED in {setting:db.url.0}{if application} (in an application spring.datasource.url){/}.', zh: '使用 TLS：在 {setting:db.url.0}{if application}（应用中为 spring.datasource.url）{/}中设置 sslMode=REQUIRED。'}
      last-resort: {risk: security, en: 'add allowPublicKeyRetrieval=true to the URL (MySQL 8 without TLS); a forged server can then read the password.', zh: '在 URL 中加上 allowPublicKeyRetrieval=true（MySQL 8 且未用 TLS）；伪造的服务端可借此获取密码。'}
    source: {class: 'MySQL Connector/J', versions: 'all'}
    samples:
      - line: 'java.sql.SQLException: RSA public key is not available client side (option serverRSAPublicKeyFile not set)'
  - id: reasons-config-mysql.address-port
    says: {en: 'host or port of the database address cannot be read', zh: '数据库连接串中的主机或端口无法解析'}
    reason: '^.*(?:Illegal connection port value|Failed to parse the host:port pair) ''(?<name>[^'']{1,200})'''
    trouble:
      severity: critical
      topics: [host]
      title: {en: 'host or port of the database address cannot be read: {name}', zh: '数据库连接串中的主机或端口无法解析：{name}'}
      cause: {en: 'The address has an extra bracket or a second port, or a variable was not replaced. In Kubernetes variables such as MYSQL_PORT hold a whole address (tcp://…).', zh: '多写了括号或端口，或变量没有被替换。Kubernetes 中 MYSQL_PORT 这类变量的值是完整地址（tcp://…）。'}
      remedy: {en: 'Write it as jdbc:mysql://db.example:3306/nacos?… in {setting:db.url.0}. In containers set MYSQL_SERVICE_HOST and MYSQL_SERVICE_PORT=3306 yourself. In an application the address is spring.datasource.url.', zh: '{setting:db.url.0} 应写成 jdbc:mysql://主机:3306/nacos?…。容器中请自行设置 MYSQL_SERVICE_HOST 和 MYSQL_SERVICE_PORT=3306。应用中对应的地址是 spring.datasource.url。'}
    source: {class: 'MySQL Connector/J', versions: 'all'}
    samples:
      - line: 'com.mysql.cj.exceptions.InvalidConnectionAttributeException: Illegal connection port value ''3306}'''
        fields: {name: '3306}'}
      - line: 'java.sql.SQLException: Failed to parse the host:port pair ''10.0.0.3:3306:3306''.'
        fields: {name: '10.0.0.3:3306:3306'}
  - id: reasons-config-mysql.zero-date
    says: {en: 'a row holds the date 0000-00-00, which the driver does not read', zh: '某行的日期为 0000-00-00，驱动无法读取'}
    reason: '^.*(?:Zero date value prohibited|Value ''0000-00-00[^'']{0,20}'' can not be represented as)'
    trouble:
      severity: warning
      title: {en: 'a row holds the date 0000-00-00, which the driver does not read', zh: '某行的日期为 0000-00-00，驱动无法读取'}
      cause: {en: 'Such dates come from old tables or from a copy with another tool.', zh: '这类日期来自旧表，或由其他工具导入。'}
      remedy: {en: 'Add zeroDateTimeBehavior=CONVERT_TO_NULL (driver 5: convertToNull) to the database address, or correct the rows: UPDATE config_info SET gmt_create=NOW() WHERE gmt_create=0', zh: '在数据库连接串中加上 zeroDateTimeBehavior=CONVERT_TO_NULL（驱动 5 为 convertToNull），或修正数据：UPDATE config_info SET gmt_create=NOW() WHERE gmt_create=0'}
    source: {class: 'MySQL Connector/J', versions: 'all'}
    samples:
      - line: 'java.sql.SQLException: Zero date value prohibited'
      - line: 'java.sql.SQLException: Value ''0000-00-00 00:00:00'' can not be represented as java.sql.Timestamp'
  - id: reasons-config-mysql.hour-missing
    says: {en: 'the database refuses a time', zh: '数据库拒绝写入某个时间'}
    reason: '^.*Incorrect datetime value: ''(?<name>[^'']{8,40})'' for column'
    trouble:
      severity: warning
      title: {en: 'the database refuses the time {name}', zh: '数据库拒绝写入时间 {name}'}
      cause: {en: 'The value is in a form that MySQL does not read (milliseconds, a Z at the end), is a date of zeros, or is outside 1970 to 2038 in a TIMESTAMP column. Rarely the hour was skipped when the clocks went forward.', zh: '该值的格式 MySQL 无法识别（毫秒数、末尾带 Z）、是全零日期，或超出了 TIMESTAMP 列的范围（1970 至 2038 年）。少数情况是该时刻因夏令时而不存在。'}
      remedy: {en: 'Write times as 2024-05-20 21:24:00, and replace dates of zeros by a real date or NULL. For years outside 1970 to 2038 make the column DATETIME. If the value looks right, name the zone of the database in its address, e.g. serverTimezone=Asia/Shanghai or serverTimezone=UTC, and restart.', zh: '时间写成 2024-05-20 21:24:00 的形式，全零日期改为真实日期或 NULL。年份超出 1970 至 2038 时把列改为 DATETIME。若值看起来没问题，在连接串中写明数据库的时区，例如 serverTimezone=Asia/Shanghai 或 serverTimezone=UTC，然后重启。'}
    source: {class: 'MySQL', versions: 'all'}
    samples:
      - line: 'com.mysql.cj.jdbc.exceptions.MysqlDataTruncation: Data truncation: Incorrect datetime value: ''2024-03-10 02:30:00'' for column ''gmt_modified'' at row 1'
        fields: {name: '2024-03-10 02:30:00'}
  - id: reasons-config-mysql.number-too-large
    says: {en: 'a number is too large for its column', zh: '数值超出列的范围'}
    reason: '^.*Out of range value for column ''(?<name>[^'']{1,64})'''
    trouble:
      severity: warning
      title: {en: 'a number is too large for the column {name}', zh: '数值超出列 {name} 的范围'}
      cause: {en: 'The column was made for smaller numbers than the program writes. In Nacos it happens when the tables were not made by its own script.', zh: '该列的类型小于程序写入的数值。在 Nacos 中，通常是因为没有用自带脚本建表。'}
      remedy: {en: 'Correct the value, or widen the column: ALTER TABLE … MODIFY {name} bigint(20) …. {server-only}On a Nacos server compare it with conf/{setting:mysql-schema} (ids are bigint).', zh: '请修正该值，或加宽该列：ALTER TABLE … MODIFY {name} bigint(20) …。{server-only}在 Nacos 服务端，与 conf/{setting:mysql-schema} 对照（id 均为 bigint）。'}
    source: {class: 'MySQL', versions: 'all'}
    samples:
      - line: 'com.mysql.cj.jdbc.exceptions.MysqlDataTruncation: Data truncation: Out of range value for column ''id'' at row 1'
        fields: {name: 'id'}
  - id: reasons-config-mysql.duplicate-namespace
    before: [reasons-java-data.duplicate-entry]
    says: {en: 'there is a namespace with this ID already', zh: '已存在该 ID 的命名空间'}
    reason: '^.*Duplicate entry ''(?<name>[^'']{0,200})'' for key ''(?:tenant_info\.)?uk_tenant_info_kptenantid'''
    trouble:
      severity: notice
      group: namespace-there
      title: {en: 'a namespace with this ID already exists', zh: '已存在该 ID 的命名空间'}
      cause: {en: 'Nacos tried to add {name} a second time. Namespaces may share a name, but not an ID.', zh: 'Nacos 再次添加 {name}。命名空间可以重名，但 ID 不能重复。'}
      remedy: {en: 'Choose another namespace ID, or use the one that is there. See them all: SELECT tenant_id, tenant_name FROM tenant_info', zh: '换一个命名空间 ID，或直接使用已有的。查看全部：SELECT tenant_id, tenant_name FROM tenant_info'}
      unless: [application]
    source: {class: 'MySQL', versions: 'all'}
    samples:
      - line: 'java.sql.SQLIntegrityConstraintViolationException: Duplicate entry ''1-dev'' for key ''tenant_info.uk_tenant_info_kptenantid'''
        fields: {name: '1-dev'}
      - line: 'com.mysql.jdbc.exceptions.jdbc4.MySQLIntegrityConstraintViolationException: Duplicate entry ''1-dev'' for key ''uk_tenant_info_kptenantid'''
        fields: {name: '1-dev'}
  - id: reasons-config-mysql.duplicate-capacity
    says: {en: 'two nodes counted the same group at once; harmless', zh: '两个节点同时初始化同一分组的容量计数，无害'}
    reason: '^.*Duplicate entry ''[^'']{0,200}'' for key ''(?:\w{1,40}_capacity\.)?uk_(?:tenant|group)_id'''
    trouble:
      severity: info
      title: {en: 'two nodes counted the same group at once; harmless', zh: '两个节点同时初始化同一分组的容量计数，无害'}
      cause: {en: 'Both wanted to add the row in which Nacos counts configurations. One of them was first, and the row is there.', zh: '两者都要新增用于统计配置数量的行，其中一个先完成，该行已存在。'}
      remedy: {en: 'There is nothing to do if it happens once for each group or namespace.', zh: '若每个分组或命名空间只出现一次，无需处理。'}
      unless: [application]
    source: {class: 'MySQL', versions: 'all'}
    samples:
      - line: 'java.sql.SQLIntegrityConstraintViolationException: Duplicate entry ''dev'' for key ''tenant_capacity.uk_tenant_id'''
      - line: 'Duplicate entry ''DEFAULT_GROUP'' for key ''group_capacity.uk_group_id'''
  - id: reasons-config-mysql.duplicate-tag
    before: [reasons-java-data.duplicate-entry]
    says: {en: 'a configuration has this label already', zh: '该配置已有相同的标签'}
    reason: '^.*Duplicate entry ''[^'']{0,400}'' for key ''(?:config_tags_relation\.)?uk_configtag\w{0,40}'''
    trouble:
      severity: warning
      title: {en: 'a configuration has this label already', zh: '该配置已有相同的标签'}
      cause: {en: 'The same label was given twice, or rows of a deleted configuration were left in config_tags_relation.', zh: '同一标签写了两次，或 config_tags_relation 中残留了已删除配置的数据。'}
      remedy: {en: 'Name each label once.', zh: '每个标签只写一次。'}
      last-resort: {risk: data, en: 'if that is not it, remove what was left: DELETE FROM config_tags_relation WHERE id NOT IN (SELECT id FROM config_info)', zh: '若仍报错，清理残留数据：DELETE FROM config_tags_relation WHERE id NOT IN (SELECT id FROM config_info)'}
      unless: [application]
    source: {class: 'MySQL', versions: 'all'}
    samples:
      - line: 'java.sql.SQLIntegrityConstraintViolationException: Duplicate entry ''77-prod-'' for key ''config_tags_relation.uk_configtagrelation_configidtag'''
  - id: reasons-config-mysql.duplicate-role
    before: [reasons-java-data.duplicate-entry]
    says: {en: 'the user has this role already', zh: '该用户已拥有该角色'}
    reason: '^.*Duplicate entry ''(?<name>[^'']{1,110})'' for key ''(?:roles\.)?idx_user_role'''
    harmless: true
    trouble:
      severity: notice
      title: {en: 'the user has this role already: {name}', zh: '该用户已拥有该角色：{name}'}
      cause: {en: 'The role was given a second time, or a script with the first user was run twice.', zh: '重复绑定了角色，或重复执行了初始化用户的脚本。'}
      remedy: {en: 'There is nothing to do: the user has the role.', zh: '无需处理，该用户已具有此角色。'}
    source: {class: 'MySQL', versions: 'all'}
    samples:
      - line: 'java.sql.SQLIntegrityConstraintViolationException: Duplicate entry ''ops-ROLE_ADMIN'' for key ''roles.idx_user_role'''
        fields: {name: 'ops-ROLE_ADMIN'}
  - id: reasons-config-mysql.duplicate-user
    before: [reasons-java-data.duplicate-entry]
    says: {en: 'there is a user of this name already', zh: '该用户名已存在'}
    reason: '^.*Duplicate entry ''(?<name>[^'']{1,60})'' for key ''users\.PRIMARY'''
    trouble:
      severity: notice
      group: user-there
      title: {en: 'the user {name} already exists', zh: '用户 {name} 已存在'}
      cause: {en: 'The user was added a second time, or a script with the first user was run twice.', zh: '重复添加了用户，或重复执行了初始化用户的脚本。'}
      remedy: {en: 'There is nothing to do if a script caused this. Otherwise choose another name, or change the password of {name} in the console.', zh: '若由脚本产生，无需处理。否则换一个用户名，或在控制台修改 {name} 的密码。'}
    source: {class: 'MySQL', versions: 'all'}
    samples:
      - line: 'ERROR 1062 (23000) at line 190: Duplicate entry ''nacos'' for key ''users.PRIMARY'''
        fields: {name: 'nacos'}
      - line: 'java.sql.SQLIntegrityConstraintViolationException: Duplicate entry ''ops'' for key ''users.PRIMARY'''
        fields: {name: 'ops'}
  - id: reasons-config-mysql.duplicate-number
    before: [reasons-java-data.duplicate-entry]
    says: {en: 'the database gives new rows a number that is taken', zh: '数据库为新行分配了已被占用的编号'}
    reason: '^.*Duplicate entry ''(?<name>\d{1,19})'' for key ''(?:\w{1,64}\.)?PRIMARY'''
    trouble:
      severity: warning
      title: {en: 'a new row has the id {name}, which is already in use', zh: '新行的 id {name} 已被占用'}
      cause: {en: 'A script or a request inserts the same row twice, or the program sets the id itself. Rarely the counter of the table is behind, or two databases that copy each other both accept writes.', zh: '脚本或请求重复插入了同一行，或程序自己指定了 id。少数情况是表的自增值落后，或双主数据库同时接受写入。'}
      remedy: {en: 'If a script ran twice, the row is there already. In an application leave the id out and give the column AUTO_INCREMENT. If the database chose the id, see SELECT MAX(id) of that table (his_config_info: nid) and set the counter higher: ALTER TABLE … AUTO_INCREMENT=…. With two masters write to only one of them.', zh: '若脚本执行了两次，该行已经存在。应用中不要指定 id，并给该列加上 AUTO_INCREMENT。若 id 由数据库生成，查询该表的 MAX(id)（his_config_info 为 nid），把自增值调大：ALTER TABLE … AUTO_INCREMENT=…。双主架构只向其中一个写入。'}
    source: {class: 'MySQL', versions: 'all'}
    samples:
      - line: 'java.sql.SQLIntegrityConstraintViolationException: Duplicate entry ''42'' for key ''his_config_info.PRIMARY'''
        fields: {name: '42'}
      - line: 'Duplicate entry ''1024'' for key ''PRIMARY'''
        fields: {name: '1024'}
      - line: 'org.springframework.dao.DuplicateKeyException: Duplicate entry ''1'' for key ''PRIMARY'''
        fields: {name: '1'}
  - id: reasons-config-mysql.row-too-large
    says: {en: 'MySQL did not make or change a table: its rows are too long', zh: 'MySQL 建表或改表失败：行过长'}
    reason: '^.*Row size too large'
    trouble:
      severity: critical
      unless: [application]
      title: {en: 'MySQL did not make or change a table: its rows are too long', zh: 'MySQL 建表或改表失败：行过长'}
      cause: {en: 'The table has an old row format, or the character set takes more bytes per character than the one of the script.', zh: '表使用旧的行格式，或所用字符集每个字符占用的字节数多于脚本原定的字符集。'}
      remedy: {en: 'Run conf/{setting:mysql-schema} as it is. If that fails too, add ROW_FORMAT=DYNAMIC after ENGINE=InnoDB in the statement.', zh: '请原样执行 conf/{setting:mysql-schema}。仍失败时，在语句的 ENGINE=InnoDB 后加上 ROW_FORMAT=DYNAMIC。'}
    source: {class: 'MySQL', versions: 'all'}
    samples:
      - line: 'ERROR 1118 (42000) at line 5: Row size too large (> 8126). Changing some columns to TEXT or BLOB may help.'
  - id: reasons-config-mysql.index-column
    says: {en: 'MySQL did not make a table: an indexed column is too long', zh: 'MySQL 建表失败：索引列过长'}
    reason: '^.*Index column size too large\. The maximum column size is (?<name>\d{1,6})'
    trouble:
      severity: critical
      title: {en: 'MySQL did not make a table: an indexed column is longer than {name} bytes', zh: 'MySQL 建表失败：索引列超过 {name} 字节'}
      cause: {en: 'The row format of the table is old (COMPACT), as in MySQL 5.6 and in tables that were taken over from there.', zh: '表使用旧的行格式（COMPACT），见于 MySQL 5.6 或从中迁移来的表。'}
      remedy: {en: 'Add ROW_FORMAT=DYNAMIC after ENGINE=InnoDB in the statement; for a table that is there: ALTER TABLE … ROW_FORMAT=DYNAMIC', zh: '在建表语句的 ENGINE=InnoDB 后加上 ROW_FORMAT=DYNAMIC；已有的表执行 ALTER TABLE … ROW_FORMAT=DYNAMIC'}
    source: {class: 'MySQL', versions: 'all'}
    samples:
      - line: 'ERROR 1709 (HY000): Index column size too large. The maximum column size is 767 bytes.'
        fields: {name: '767'}
  - id: reasons-config-mysql.primary-key-required
    says: {en: 'this MySQL refuses tables without a primary key', zh: '该 MySQL 不允许没有主键的表'}
    reason: '^.*(?:without a primary key, when the system variable ''sql_require_primary_key''|does not comply with the requirements by an external plugin)'
    trouble:
      severity: critical
      unless: [application]
      title: {en: 'this MySQL refuses tables without a primary key', zh: '该 MySQL 不允许没有主键的表'}
      cause: {en: 'Managed databases and group replication demand one for each table. The tables roles and permissions of Nacos have none.', zh: '云数据库和组复制要求每张表都有主键，而 Nacos 的 roles 和 permissions 表没有。'}
      remedy: {en: 'Add them in conf/{setting:mysql-schema}: PRIMARY KEY (username, role) in roles, PRIMARY KEY (role, resource, action) in permissions. Nacos works with them.', zh: '在 conf/{setting:mysql-schema} 中补上主键：roles 为 PRIMARY KEY (username, role)，permissions 为 PRIMARY KEY (role, resource, action)，不影响 Nacos 运行。'}
    source: {class: 'MySQL', versions: 'all'}
    samples:
      - line: 'ERROR 3750 (HY000): Unable to create or change a table without a primary key, when the system variable ''sql_require_primary_key'' is set.'
      - line: 'java.sql.SQLException: The table does not comply with the requirements by an external plugin.'
  - id: reasons-config-mysql.definer-missing
    says: {en: 'a view or trigger belongs to a database user who is gone', zh: '视图或触发器属于已不存在的数据库用户'}
    reason: '^.*The user specified as a definer \(''(?<name>[^'']{1,64})''@'
    trouble:
      severity: warning
      title: {en: 'a view or trigger belongs to the database user {name}, who does not exist', zh: '视图或触发器属于不存在的数据库用户 {name}'}
      cause: {en: 'The database was copied from another host, and the user was not.', zh: '数据库从其他主机复制而来，但用户没有一起迁移。'}
      remedy: {en: 'Create the user, or make view and trigger again under a user who is there. Nacos itself needs neither.', zh: '创建该用户，或以现有用户重建视图和触发器。Nacos 自身不需要它们。'}
    source: {class: 'MySQL', versions: 'all'}
    samples:
      - line: 'java.sql.SQLException: The user specified as a definer (''root''@''10.0.0.%'') does not exist'
        fields: {name: 'root'}
  - id: reasons-config-mysql.table-crashed
    says: {en: 'a table of the database is damaged', zh: '数据库中有一张表已损坏'}
    reason: '^.*(?:is marked as crashed and|Incorrect key file for table)'
    trouble:
      severity: critical
      unless: [application]
      title: {en: 'a table of the database is damaged', zh: '数据库中有一张表已损坏'}
      cause: {en: 'The database crashed or its disk was full. It happens to tables of the kind MyISAM.', zh: '数据库异常终止或磁盘写满。这种情况见于 MyISAM 表。'}
      remedy: {en: 'In the database: REPAIR TABLE config_info (the table that the line names). Then ALTER TABLE config_info ENGINE=InnoDB, as conf/{setting:mysql-schema} has it.', zh: '在数据库中执行 REPAIR TABLE config_info（换成该行所示的表），再执行 ALTER TABLE config_info ENGINE=InnoDB，与 conf/{setting:mysql-schema} 一致。'}
    source: {class: 'MySQL', versions: 'all'}
    samples:
      - line: 'java.sql.SQLException: Table ''./nacos/config_info'' is marked as crashed and should be repaired'
      - line: 'Incorrect key file for table ''./nacos/his_config_info.MYI''; try to repair it'
  - id: reasons-config-mysql.tablespace-missing
    before: [reasons.table-missing]
    says: {en: 'the files of a database table are missing or left over', zh: '数据库表的数据文件缺失或残留'}
    reason: '^.*(?:Tablespace is missing for table|Tablespace for table ''[^'']{1,128}'' exists|doesn''t exist in engine)'
    trouble:
      severity: critical
      title: {en: 'the files of a database table are missing or left over', zh: '数据库表的数据文件缺失或残留'}
      cause: {en: 'Somebody copied or removed files of the data directory of MySQL by hand.', zh: '有人手工复制或删除了 MySQL 数据目录中的文件。'}
      remedy: {en: 'Restore the database from a dump (mysqldump), not from copied files. For an empty start keep the old one, create a database of another name, run conf/{setting:mysql-schema} in it and change {setting:db.url.0}.', zh: '用 mysqldump 导出的备份恢复，不要复制数据文件。若要重新开始，请保留旧库，另建一个库并执行 conf/{setting:mysql-schema}，再修改 {setting:db.url.0}。'}
    source: {class: 'MySQL', versions: 'all'}
    samples:
      - line: 'java.sql.SQLException: Tablespace is missing for table `nacos`.`config_info`.'
      - line: 'ERROR 1813 (HY000): Tablespace for table ''`nacos`.`users`'' exists.'
      - line: 'ERROR 1932 (42S02): Table ''nacos.config_info'' doesn''t exist in engine'
  - id: reasons-config-mysql.table-there
    says: {en: 'a table is there already; harmless', zh: '表已存在，无害'}
    reason: '^.*ERROR 1050 \(42S01\).{0,30}Table ''(?<name>[^'']{1,64})'' already exists'
    trouble:
      severity: notice
      unless: [application]
      title: {en: 'the table {name} already exists', zh: '表 {name} 已存在'}
      cause: {en: 'The script was run on a database that has tables of Nacos. mysql stops at the first error, so what follows in the file was not done.', zh: '在已有 Nacos 表的数据库上再次执行了脚本。mysql 遇到第一个错误即停止，文件中后面的语句没有执行。'}
      remedy: {en: 'For an upgrade run the new statements of conf/{setting:mysql-schema} only, or continue in spite of errors: mysql --force nacos < conf/{setting:mysql-schema}', zh: '升级时只执行 conf/{setting:mysql-schema} 中新增的语句，或忽略错误继续执行：mysql --force nacos < conf/{setting:mysql-schema}'}
    source: {class: 'MySQL', versions: 'all'}
    samples:
      - line: 'ERROR 1050 (42S01) at line 20: Table ''config_info'' already exists'
        fields: {name: 'config_info'}
  - id: reasons-config-mysql.column-there
    says: {en: 'a column or index is there already; harmless', zh: '列或索引已存在，无害'}
    reason: '^.*Duplicate (?:column|key) name ''(?<name>[^'']{1,64})'''
    trouble:
      severity: notice
      title: {en: 'the column or index {name} already exists', zh: '列或索引 {name} 已存在'}
      cause: {en: 'The table was brought up to date before.', zh: '该表此前已升级过。'}
      remedy: {en: 'Leave this statement out and run those that follow it.', zh: '跳过该语句，继续执行后面的语句。'}
    source: {class: 'MySQL', versions: 'all'}
    samples:
      - line: 'ERROR 1060 (42S21) at line 3: Duplicate column name ''encrypted_data_key'''
        fields: {name: 'encrypted_data_key'}
      - line: 'ERROR 1061 (42000) at line 9: Duplicate key name ''idx_tenant_id'''
        fields: {name: 'idx_tenant_id'}
  - id: reasons-config-mysql.no-database-selected
    says: {en: 'the statement does not say in which database', zh: '语句没有指明使用哪个数据库'}
    reason: '^.*No database selected'
    trouble:
      severity: critical
      unless: [application]
      title: {en: 'the statement does not name a database', zh: '语句没有指明使用哪个数据库'}
      cause: {en: 'The script of Nacos makes tables, not the database; or the address ends without a name after the port.', zh: 'Nacos 的脚本只建表不建库；或连接串的端口后面没有写库名。'}
      remedy: {en: 'Create it and name it: mysql -u root -p -e ''CREATE DATABASE nacos CHARACTER SET utf8mb4'', then mysql -u root -p nacos < conf/{setting:mysql-schema}. {setting:db.url.0} has to hold …:3306/nacos?…', zh: '先建库再指定库名：mysql -u root -p -e ''CREATE DATABASE nacos CHARACTER SET utf8mb4''，然后 mysql -u root -p nacos < conf/{setting:mysql-schema}。{setting:db.url.0} 应为 …:3306/nacos?…'}
    source: {class: 'MySQL', versions: 'all'}
    samples:
      - line: 'ERROR 1046 (3D000) at line 20: No database selected'
      - line: 'java.sql.SQLException: No database selected'
  - id: reasons-config-mysql.client-no-connection
    says: {en: 'MySQL does not answer', zh: 'MySQL 没有响应'}
    reason: '^.*Can''t connect to (?:MySQL|MariaDB) server on ''(?<peer>[^'']{1,128})'''
    trouble:
      severity: critical
      topics: [peer]
      title: {en: 'MySQL does not answer at {peer}', zh: '{peer} 上的 MySQL 没有响应'}
      cause: {en: 'It does not run there, listens only on localhost (bind-address), or a firewall is in the way.', zh: 'MySQL 没有运行、只监听本机（bind-address），或被防火墙拦截。'}
      remedy: {en: 'On that host run "ss -ltnp | grep 3306". If it says 127.0.0.1:3306, set bind-address=0.0.0.0 in my.cnf and restart MySQL.', zh: '在该主机执行 ss -ltnp | grep 3306。若显示 127.0.0.1:3306，在 my.cnf 中设置 bind-address=0.0.0.0 并重启 MySQL。'}
    source: {class: 'MySQL', versions: 'all'}
    samples:
      - line: 'ERROR 2003 (HY000): Can''t connect to MySQL server on ''10.0.0.3'' (111)'
        fields: {peer: '10.0.0.3'}
      - line: 'ERROR 2003 (HY000): Can''t connect to MariaDB server on ''10.0.0.3:3306'' (110)'
        fields: {peer: '10.0.0.3:3306'}
  - id: reasons-config-mysql.client-socket
    says: {en: 'no MySQL runs on this host', zh: '本机没有运行 MySQL'}
    reason: '^.*Can''t connect to local (?:MySQL|MariaDB) server through socket'
    trouble:
      severity: critical
      title: {en: 'MySQL does not answer at its local socket', zh: '无法通过本机 socket 连接 MySQL'}
      cause: {en: 'MySQL is stopped, still starts, or has its socket at another path. mysql without -h looks for a database on its own host. In a container that is the container.', zh: 'MySQL 已停止、仍在启动，或 socket 在其他路径。mysql 不带 -h 时只连接本机，容器中即该容器自身。'}
      remedy: {en: 'Start MySQL, or name its host: mysql -h db.example -P 3306 -p -u nacos. If it runs on {this-host} or in Docker, write 127.0.0.1 as its host, not localhost.', zh: '启动 MySQL，或指定主机：mysql -h 主机 -P 3306 -p -u nacos。若它运行在{this-host}或 Docker 中，主机写 127.0.0.1，不要写 localhost。'}
    source: {class: 'MySQL', versions: 'all'}
    samples:
      - line: 'ERROR 2002 (HY000): Can''t connect to local MySQL server through socket ''/var/run/mysqld/mysqld.sock'' (2)'
      - line: 'ERROR 2002 (HY000): Can''t connect to local MariaDB server through socket ''/run/mysqld/mysqld.sock'' (2)'
  - id: reasons-config-mysql.super-needed
    says: {en: 'the database user may not run a statement of the script', zh: '数据库用户无权执行脚本中的某条语句'}
    reason: '^.*you need \(at least one of\) the (?<name>[A-Z_]{3,40}(?:,? or [A-Z_]{3,40})?)'
    trouble:
      severity: critical
      title: {en: 'the database user lacks the right {name}', zh: '数据库用户缺少 {name} 权限'}
      cause: {en: 'A dump holds statements for administrators (DEFINER=…, SET @@GLOBAL.GTID_PURGED), which managed databases forbid.', zh: '导出文件中含有管理员语句（DEFINER=…、SET @@GLOBAL.GTID_PURGED），云数据库禁止执行。'}
      remedy: {en: 'Make the dump again with mysqldump --set-gtid-purged=OFF, and remove what is left: sed -i ''s/DEFINER=[^ *]*//g'' FILE.sql', zh: '用 mysqldump --set-gtid-purged=OFF 重新导出，并删除残留部分：sed -i ''s/DEFINER=[^ *]*//g'' 文件.sql'}
    source: {class: 'MySQL', versions: 'all'}
    samples:
      - line: 'ERROR 1227 (42000) at line 17: Access denied; you need (at least one of) the SUPER or SET_USER_ID privilege(s) for this operation'
        fields: {name: 'SUPER or SET_USER_ID'}
      - line: 'java.sql.SQLSyntaxErrorException: Access denied; you need (at least one of) the SUPER privilege(s) for this operation'
        fields: {name: 'SUPER'}
  - id: reasons-config-mysql.binlog-statement
    says: {en: 'MySQL refuses all changes because of its binary log', zh: 'MySQL 因 binlog 格式拒绝所有写入'}
    reason: '^.*impossible to write to binary log since BINLOG_FORMAT = STATEMENT'
    trouble:
      severity: critical
      title: {en: 'MySQL refuses all changes because of its binary log', zh: 'MySQL 因 binlog 格式拒绝所有写入'}
      cause: {en: 'binlog_format=STATEMENT is not compatible with the isolation level of the program (READ COMMITTED).', zh: 'binlog_format=STATEMENT 与程序使用的隔离级别（READ COMMITTED）不兼容。'}
      remedy: {en: 'In MySQL: SET GLOBAL binlog_format=''ROW'', the same in my.cnf, then restart the program.', zh: '在 MySQL 中执行 SET GLOBAL binlog_format=''ROW''，同时写入 my.cnf，然后重启程序。'}
    source: {class: 'MySQL', versions: 'all'}
    samples:
      - line: 'java.sql.SQLException: Cannot execute statement: impossible to write to binary log since BINLOG_FORMAT = STATEMENT and at least one table uses a storage engine limited to row-based logging.'
  - id: reasons-config-mysql.idle-closed
    says: {en: 'the database had closed a connection that was idle for long', zh: '数据库关闭了长时间空闲的连接'}
    reason: '^.*disconnected by the server because of inactivity'
    trouble:
      severity: warning
      title: {en: 'the database had closed a connection that was idle for long', zh: '数据库关闭了长时间空闲的连接'}
      cause: {en: 'wait_timeout of MySQL, a firewall or a proxy ends idle connections sooner than the program does.', zh: 'MySQL 的 wait_timeout、防火墙或代理先于程序关闭了空闲连接。'}
      remedy: {en: 'Let the program close them first: on a Nacos server {setting:db.pool.config.maxLifetime}=600000 (ms), in an application spring.datasource.hikari.max-lifetime. It has to be less than wait_timeout (SHOW VARIABLES LIKE ''wait_timeout'', in seconds).', zh: '让程序先关闭连接：Nacos 服务端设置 {setting:db.pool.config.maxLifetime}=600000（毫秒），应用为 spring.datasource.hikari.max-lifetime，且小于 wait_timeout（SHOW VARIABLES LIKE ''wait_timeout''，单位秒）。'}
    source: {class: 'MySQL Connector/J', versions: 'all'}
    samples:
      - line: 'com.mysql.cj.jdbc.exceptions.CommunicationsException: The client was disconnected by the server because of inactivity. See wait_timeout and interactive_timeout for configuring this behavior.'
  - id: reasons-config-mysql.statement-time
    says: {en: 'MySQL ended a query that took too long', zh: 'MySQL 终止了耗时过长的查询'}
    reason: '^.*maximum statement execution time exceeded'
    trouble:
      severity: warning
      title: {en: 'MySQL ended a query that took too long', zh: 'MySQL 终止了耗时过长的查询'}
      cause: {en: 'max_execution_time is set in this database, and the query ran longer.', zh: '该数据库设置了 max_execution_time，查询超过了这个时间。'}
      remedy: {en: 'Check the size of the tables: SELECT COUNT(*) FROM his_config_info. Lower {setting:config.retention.days} (30), or raise the limit: SET GLOBAL max_execution_time=10000', zh: '查看表的大小：SELECT COUNT(*) FROM his_config_info。调低 {setting:config.retention.days}（默认 30），或调大上限：SET GLOBAL max_execution_time=10000'}
    source: {class: 'MySQL', versions: 'all'}
    samples:
      - line: 'java.sql.SQLException: Query execution was interrupted, maximum statement execution time exceeded'
  - id: reasons-config-mysql.statement-of-derby
    before: [reasons-config-mysql.statement-wrong]
    says: {en: 'MySQL got a statement that was made for another database', zh: 'MySQL 收到了为其他数据库编写的语句'}
    reason: '^.*You have an error in your SQL syntax.{0,200}near ''OFFSET'
    trouble:
      severity: warning
      title: {en: 'MySQL got a statement that was made for another database', zh: 'MySQL 收到了为其他数据库编写的语句'}
      cause: {en: 'Nacos writes OFFSET … FETCH NEXT for Derby and Oracle. It does so when the kind of its database is not set, or a datasource plugin of another database is in plugins/.', zh: 'Nacos 为 Derby 和 Oracle 生成 OFFSET … FETCH NEXT 语句。数据库类型未设置，或 plugins/ 中有其他数据库的数据源插件时会出现。'}
      remedy: {en: 'Set {setting:database-kind all}=mysql in conf/application.properties, in containers SPRING_DATASOURCE_PLATFORM=mysql, and restart.', zh: '在 conf/application.properties 中设置 {setting:database-kind all}=mysql，容器中为 SPRING_DATASOURCE_PLATFORM=mysql，然后重启。'}
      unless: [unattributed]
    source: {class: 'MySQL', versions: 'all'}
    samples:
      - line: 'java.sql.SQLSyntaxErrorException: You have an error in your SQL syntax; check the manual that corresponds to your MySQL server version for the right syntax to use near ''OFFSET 0 ROWS FETCH NEXT 10 ROWS ONLY'' at line 1'
  - id: reasons-config-mysql.grant-with-password
    before: [reasons-config-mysql.statement-wrong]
    says: {en: 'MySQL does not accept IDENTIFIED BY in this statement', zh: 'MySQL 不接受该语句中的 IDENTIFIED BY'}
    reason: '^.*You have an error in your SQL syntax.{0,200}near ''(?i:identified by)'
    trouble:
      severity: warning
      title: {en: 'MySQL does not accept IDENTIFIED BY in this statement', zh: 'MySQL 不接受该语句中的 IDENTIFIED BY'}
      cause: {en: 'Since MySQL 8, GRANT neither creates a user nor sets a password.', zh: '从 MySQL 8 起，GRANT 不再创建用户，也不能设置密码。'}
      remedy: {en: 'Use two statements: CREATE USER ''nacos''@''%'' IDENTIFIED BY ''…''; GRANT ALL ON nacos.* TO ''nacos''@''%'';', zh: '分成两条语句：CREATE USER ''nacos''@''%'' IDENTIFIED BY ''…''; GRANT ALL ON nacos.* TO ''nacos''@''%'';'}
    source: {class: 'MySQL', versions: 'all'}
    samples:
      - line: 'ERROR 1064 (42000): You have an error in your SQL syntax; check the manual that corresponds to your MySQL server version for the right syntax to use near ''identified by ''***'''' at line 1'
  - id: reasons-config-mysql.statement-wrong
    says: {en: 'MySQL does not understand a statement', zh: 'MySQL 无法识别某条语句'}
    reason: '^.*You have an error in your SQL syntax'
    trouble:
      severity: warning
      title: {en: 'MySQL does not understand a statement', zh: 'MySQL 无法识别某条语句'}
      cause: {en: 'The words after "near" are where it stopped. In a script a semicolon or a bracket is missing there, or MySQL is older than the script. In an application its own SQL is wrong.', zh: 'near 后面的文字是出错位置。脚本中通常是该处缺少分号或括号，或 MySQL 比脚本旧；应用中则是其自身的 SQL 有误。'}
      remedy: {en: 'Correct the statement that the log shows beside this line, at the place behind "near": often an empty IN (), or a reserved word as a name. {server-only}On a Nacos server run conf/{setting:mysql-schema} of its own version unchanged, with MySQL 5.7 or 8.', zh: '请修正日志里该行附近的 SQL，出错位置在 near 之后：常见的是空的 IN ()，或用保留字作名称。{server-only}在 Nacos 服务端，建表请用对应版本自带的 conf/{setting:mysql-schema}，不做修改，数据库为 MySQL 5.7 或 8。'}
    source: {class: 'MySQL', versions: 'all'}
    samples:
      - line: 'ERROR 1064 (42000) at line 31: You have an error in your SQL syntax; check the manual that corresponds to your MySQL server version for the right syntax to use near '')'' at line 4'
      - line: 'java.sql.SQLSyntaxErrorException: You have an error in your SQL syntax; check the manual that corresponds to your MariaDB server version for the right syntax to use near ''rank'' at line 1'
  - id: reasons-config-mysql.pool-exhausted
    before: [reasons.database-unreachable]
    says: {en: 'all connections to the database are in use', zh: '数据库连接已全部占用'}
    reason: '^.*request timed out after \d{1,9}ms \(total=(?<name>[1-9]\d{0,4}), active=\k<name>, idle=0\b'
    trouble:
      severity: warning
      title: {en: 'all {name} connections to the database are in use', zh: '{name} 个数据库连接已全部占用'}
      cause: {en: 'The database answers, but so slowly or to so many queries that no connection becomes free. It may also be that code does not give connections back.', zh: '数据库可以访问，但响应慢或查询过多，没有空闲连接；也可能是代码没有归还连接。'}
      remedy: {en: 'See what runs: SHOW FULL PROCESSLIST. To see who keeps connections, set spring.datasource.hikari.leak-detection-threshold=60000. Then raise the pool: on a Nacos server {setting:db.pool.config.maximumPoolSize} (20), in an application spring.datasource.hikari.maximum-pool-size (10).', zh: '用 SHOW FULL PROCESSLIST 查看正在执行的语句。设置 spring.datasource.hikari.leak-detection-threshold=60000 可查出谁占着连接。之后再调大连接池：Nacos 服务端为 {setting:db.pool.config.maximumPoolSize}（20），应用为 spring.datasource.hikari.maximum-pool-size（10）。'}
    source: {class: 'Hikari', versions: 'all'}
    samples:
      - line: 'java.sql.SQLTransientConnectionException: HikariPool-1 - Connection is not available, request timed out after 30005ms (total=20, active=20, idle=0, waiting=31)'
        fields: {name: '20'}
      - line: 'java.sql.SQLTransientConnectionException: HikariPool-1 - Connection is not available, request timed out after 30000ms (total=10, active=10, idle=0, waiting=4)'
        fields: {name: '10'}
    refuses:
      - 'HikariPool-1 - Connection is not available, request timed out after 3001ms (total=0, active=0, idle=0, waiting=2)'
  - id: reasons-config-mysql.pool-without-address
    says: {en: 'the connection pool has no address of a database', zh: '连接池没有配置数据库地址'}
    reason: '^.*(?:jdbcUrl is required with driverClassName|dataSource or dataSourceClassName or jdbcUrl is required)'
    trouble:
      severity: critical
      title: {en: 'the connection pool has no address of a database', zh: '连接池没有配置数据库地址'}
      cause: {en: 'In an application with more than one database Hikari wants jdbc-url, not url. On a Nacos server {setting:db.url.0} is empty.', zh: '多数据源的应用中，Hikari 需要的配置项是 jdbc-url 而不是 url；Nacos 服务端则是 {setting:db.url.0} 为空。'}
      remedy: {en: 'Name the setting jdbc-url (e.g. spring.datasource.first.jdbc-url), or set {setting:db.url.0}=jdbc:mysql://db.example:3306/nacos?… on the server.', zh: '把配置项改为 jdbc-url（例如 spring.datasource.first.jdbc-url）；服务端设置 {setting:db.url.0}=jdbc:mysql://主机:3306/nacos?…'}
    source: {class: 'Hikari', versions: 'all'}
    samples:
      - line: 'java.lang.IllegalArgumentException: jdbcUrl is required with driverClassName.'
      - line: 'java.lang.IllegalArgumentException: dataSource or dataSourceClassName or jdbcUrl is required.'
  - id: reasons-config-mysql.pool-setting
    says: {en: 'a setting of the connection pool is too small', zh: '连接池的某项设置过小'}
    reason: '^.*(?<name>connectionTimeout|maxPoolSize|validationTimeout) cannot be less than'
    trouble:
      severity: critical
      title: {en: 'the setting {name} of the connection pool is too small', zh: '连接池的 {name} 设置过小'}
      cause: {en: 'Times are in milliseconds: 30 means 30 ms, not 30 seconds.', zh: '时间单位是毫秒：30 表示 30 毫秒而不是 30 秒。'}
      remedy: {en: 'On a Nacos server correct {setting:db.pool.config}.{name} (e.g. connectionTimeout=30000, maximumPoolSize=20), in an application spring.datasource.hikari.*, then restart.', zh: 'Nacos 服务端修正 {setting:db.pool.config}.{name}（例如 connectionTimeout=30000、maximumPoolSize=20），应用修正 spring.datasource.hikari.*，然后重启。'}
    source: {class: 'Hikari', versions: 'all'}
    samples:
      - line: 'java.lang.IllegalArgumentException: connectionTimeout cannot be less than 250ms'
        fields: {name: 'connectionTimeout'}
      - line: 'java.lang.IllegalArgumentException: maxPoolSize cannot be less than 1'
        fields: {name: 'maxPoolSize'}
      - line: 'java.lang.IllegalArgumentException: validationTimeout cannot be less than 250ms'
        fields: {name: 'validationTimeout'}
  - id: reasons-config-mysql.transaction-slow
    says: {en: 'a change in the database took too long and was taken back', zh: '数据库事务超时，修改已回滚'}
    reason: '^.*TransactionTimedOutException: Transaction timed out'
    trouble:
      severity: warning
      title: {en: 'a change in the database took too long and was rolled back', zh: '数据库事务超时，修改已回滚'}
      cause: {en: 'A Nacos server gives a change 5 seconds. The database is slow, or another session holds the rows.', zh: 'Nacos 服务端的事务超时为 5 秒。数据库过慢，或其他会话锁住了数据。'}
      remedy: {en: 'In the database: SHOW FULL PROCESSLIST and SELECT * FROM information_schema.innodb_trx. End what blocks, then publish again.', zh: '在数据库中执行 SHOW FULL PROCESSLIST 和 SELECT * FROM information_schema.innodb_trx，结束造成阻塞的会话后重新发布。'}
      unless: [unattributed]
    source: {class: 'Spring JDBC', versions: 'all'}
    samples:
      - line: 'org.springframework.transaction.TransactionTimedOutException: Transaction timed out: deadline was Thu Jan 02 10:00:00 CST 2025'
  - id: reasons-config-mysql.transaction-not-opened
    before: [reasons-config-mysql.pool-start]
    says: {en: 'no connection to the database was to be had for a change', zh: '执行修改时无法获得数据库连接'}
    reason: '^.*CannotCreateTransactionException: Could not open JDBC Connection for transaction$'
    trouble:
      severity: notice
      title: {en: 'no database connection was available for a change', zh: '执行修改时无法获得数据库连接'}
      cause: {en: 'The database is down, refuses the login, or all connections are in use. The line "Caused by" below says which.', zh: '数据库不可用、拒绝登录或连接已全部占用，下方的 Caused by 行会说明是哪一种。'}
      remedy: {en: 'Try from {this-host}: mysql -p -u USER -h db.example -P 3306. If that works, see SHOW FULL PROCESSLIST for sessions that hold the connections.', zh: '在{this-host}测试 mysql -p -u 用户 -h 主机 -P 3306。若能登录，用 SHOW FULL PROCESSLIST 查看占用连接的会话。'}
      wraps: true
    source: {class: 'Spring JDBC', versions: 'all'}
    samples:
      - line: 'org.springframework.transaction.CannotCreateTransactionException: Could not open JDBC Connection for transaction'
  - id: reasons-config-mysql.server-too-old
    says: {en: 'this MySQL is too old for the driver, or something other than MySQL answers', zh: 'MySQL 版本过低，驱动不支持，或响应的不是 MySQL'}
    reason: '^.*CLIENT_PLUGIN_AUTH is required'
    trouble:
      severity: critical
      title: {en: 'this MySQL is too old for the driver, or something other than MySQL answers', zh: 'MySQL 版本过低，驱动不支持，或响应的不是 MySQL'}
      cause: {en: 'The driver of Nacos (8.x) wants MySQL 5.5.7 or later. A proxy in front of the database causes the same error.', zh: 'Nacos 的驱动（8.x）要求 MySQL 5.5.7 及以后。数据库前的代理也会导致该错误。'}
      remedy: {en: 'Use MySQL 5.7 or 8. See what answers: mysql -h db.example -P 3306 -u USER -p -e ''SELECT VERSION()''', zh: '使用 MySQL 5.7 或 8。查看实际版本：mysql -h 主机 -P 3306 -u 用户 -p -e ''SELECT VERSION()'''}
      unless: [unattributed]
    source: {class: 'MySQL Connector/J', versions: 'all'}
    samples:
      - line: 'java.sql.SQLNonTransientConnectionException: CLIENT_PLUGIN_AUTH is required'
      - line: 'com.mysql.cj.exceptions.UnableToConnectException: CLIENT_PLUGIN_AUTH is required'
  - id: reasons-config-mysql.hour-of-day
    says: {en: 'the driver got a time that does not exist in its time zone', zh: '驱动读到了所设时区中不存在的时间'}
    reason: '^.*\bHOUR_OF_DAY: \d{1,2} -> \d'
    trouble:
      severity: critical
      title: {en: 'the driver got a time that does not exist in its time zone', zh: '驱动读到了所设时区中不存在的时间'}
      cause: {en: 'The address names another time zone than the database uses, and there that hour was skipped when the clocks went forward.', zh: '连接串中的时区与数据库不一致，而该时刻在所设时区的夏令时切换中被跳过。'}
      remedy: {en: 'Write the zone of the database into {setting:db.url.0}: serverTimezone=Asia/Shanghai (or GMT%2B8), and restart. In an application the address is spring.datasource.url.', zh: '在 {setting:db.url.0} 中写明数据库的时区：serverTimezone=Asia/Shanghai（或 GMT%2B8），然后重启。应用中对应的地址是 spring.datasource.url。'}
    source: {class: 'MySQL Connector/J', versions: 'all'}
    samples:
      - line: 'java.sql.SQLException: HOUR_OF_DAY: 2 -> 3'
      - line: 'java.lang.IllegalArgumentException: HOUR_OF_DAY: 0 -> 1'
  - id: reasons-config-mysql.login-without-password
    before: [reasons.database-login]
    says: {en: 'the program logs in to MySQL without a password', zh: '程序连接 MySQL 时没有带密码'}
    reason: '^.*[Aa]ccess denied for user ''(?<name>[^'']{0,64})''@''[^'']{0,128}'' \(using password: NO\)'
    trouble:
      severity: critical
      title: {en: 'the program logs in to MySQL as "{name}" without a password', zh: '程序以用户“{name}”连接 MySQL 时没有带密码'}
      cause: {en: 'The setting or variable for it is empty or misspelt, so no password was sent.', zh: '密码的配置项或环境变量为空或名称写错，因此没有发送密码。'}
      remedy: {en: 'On a Nacos server set {setting:db.user.0} and {setting:db.password.0} (in containers MYSQL_SERVICE_USER and MYSQL_SERVICE_PASSWORD), in an application spring.datasource.password, and restart. On the command line add the option -p to be asked for it.', zh: 'Nacos 服务端设置 {setting:db.user.0} 和 {setting:db.password.0}（容器中为 MYSQL_SERVICE_USER 和 MYSQL_SERVICE_PASSWORD），应用设置 spring.datasource.password，然后重启。命令行中请加上 -p 选项。'}
    source: {class: 'MySQL', versions: 'all'}
    samples:
      - line: 'java.sql.SQLException: Access denied for user ''root''@''10.0.0.5'' (using password: NO)'
        fields: {name: 'root'}
      - line: 'ERROR 1045 (28000): Access denied for user ''''@''localhost'' (using password: NO)'
        fields: {name: ''}
  - id: reasons-config-mysql.variable-of-kubernetes
    before: [reasons-core.kubernetes-variable]
    says: {en: 'a port is set to a whole address', zh: '端口被设置成了完整地址'}
    reason: '^.*For input string: \"tcp://(?<name>[\w.-]{1,128}:\d{1,5})'
    trouble:
      severity: critical
      title: {en: 'a port is set to a whole address: tcp://{name}', zh: '端口被设置成了完整地址 tcp://{name}'}
      cause: {en: 'Kubernetes gives each pod variables such as NACOS_PORT and MYSQL_PORT for the services beside it. They hide the ones that the program wants.', zh: 'Kubernetes 会为同命名空间的 Service 注入 NACOS_PORT、MYSQL_PORT 等变量，覆盖了程序所需的同名变量。'}
      remedy: {en: 'Set enableServiceLinks: false in the pod, or set the variable there yourself, e.g. NACOS_PORT=8848.', zh: '在 Pod 中设置 enableServiceLinks: false，或自行设置该变量，例如 NACOS_PORT=8848。'}
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'java.lang.NumberFormatException: For input string: "tcp://10.96.0.5:3306"'
        fields: {name: '10.96.0.5:3306'}
      - line: 'java.lang.NumberFormatException: For input string: "tcp://10.43.12.5:8848"'
        fields: {name: '10.43.12.5:8848'}
  - id: reasons-config-mysql.packet-of-script
    says: {en: 'a statement is larger than MySQL accepts', zh: '语句超过 MySQL 允许的大小'}
    reason: '^.*Got a packet bigger than ''max_allowed_packet'' bytes'
    trouble:
      severity: critical
      title: {en: 'a statement is larger than MySQL accepts', zh: '语句超过 MySQL 允许的大小'}
      cause: {en: 'A configuration in the imported file is longer than max_allowed_packet.', zh: '导入文件中的某条配置超过 max_allowed_packet。'}
      remedy: {en: 'In MySQL: SET GLOBAL max_allowed_packet=67108864, the same in my.cnf, then import again with mysql --max-allowed-packet=64M', zh: '在 MySQL 中执行 SET GLOBAL max_allowed_packet=67108864 并写入 my.cnf，再用 mysql --max-allowed-packet=64M 重新导入。'}
      unless: [unattributed]
    source: {class: 'MySQL', versions: 'all'}
    samples:
      - line: 'ERROR 1153 (08S01) at line 90: Got a packet bigger than ''max_allowed_packet'' bytes'
  - id: reasons-config-mysql.pool-start
    says: {en: 'the program could not open its first connection to the database', zh: '程序无法建立第一个数据库连接'}
    reason: '^.*HikariPool-\d{1,4} - Exception during pool initialization'
    trouble:
      severity: notice
      title: {en: 'the program could not open its first connection to the database', zh: '程序无法建立第一个数据库连接'}
      cause: {en: 'The database does not answer, or refuses the login. The lines below say which.', zh: '数据库没有响应或拒绝登录，具体原因见下方各行。'}
      remedy: {en: 'Try from {this-host}: mysql -h db.example -P 3306 -u USER -p', zh: '在{this-host}测试 mysql -h 主机 -P 3306 -u 用户 -p'}
      wraps: true
    source: {class: 'Hikari', versions: 'all'}
    samples:
      - line: 'ERROR HikariPool-1 - Exception during pool initialization.'
  - id: reasons-database.column-default
    before: [reasons-database.read-only]
    says: {en: 'a column of the database is not as this version needs it', zh: '数据库的列与当前版本不符'}
    reason: '^.*Field ''(?<name>[^'']{1,64})'' doesn''t have a default value'
    trouble:
      severity: critical
      title: {en: 'the column {name} of the database needs a value, and the program sends none', zh: '数据库的列 {name} 必须有值，而程序没有提供'}
      cause: {en: 'The tables are those of another version, older or newer, the column was added by hand as NOT NULL, or it was copied without AUTO_INCREMENT. Configurations cannot be published.', zh: '表结构属于其他版本（更旧或更新）、该列是手动以 NOT NULL 添加的，或复制时丢失了 AUTO_INCREMENT。配置无法发布。'}
      remedy: {en: 'If {name} is an id, give it AUTO_INCREMENT; otherwise let it be NULL or give it a default, in every table that has it. An application can also set the value before it inserts the row. {server-only}On a Nacos server compare the tables with conf/{setting:mysql-schema all} of the installed version.', zh: '若 {name} 是 id 列，加上 AUTO_INCREMENT；否则在所有含该列的表中允许它为 NULL 或设置默认值。应用也可以在插入前给该字段赋值。{server-only}在 Nacos 服务端，对照所装版本的 conf/{setting:mysql-schema all} 核对表结构。'}
      unless: [unattributed]
      see: https://github.com/alibaba/nacos/issues/10712
    source: {class: 'MySQL', versions: 'all'}
    samples:
      - line: 'java.sql.SQLException: Field ''nid'' doesn''t have a default value'
        fields: {name: 'nid'}
  - id: reasons-database.host-blocked
    before: [reasons-database.host-refused]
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
  - id: reasons-database.packet-too-large
    before: [reasons-database.connection-read-only]
    says: {en: 'the database refuses a statement because of its size', zh: '数据库因语句过大而拒绝执行'}
    reason: '^.*Packet for query is too large'
    trouble:
      severity: warning
      title: {en: 'the database refuses a statement because of its size', zh: '数据库因语句过大而拒绝执行'}
      cause: {en: 'A configuration is larger than max_allowed_packet of the database. A wrong port in {setting:db.url.0} causes the same error.', zh: '配置内容超过数据库的 max_allowed_packet。{setting:db.url.0} 中端口写错时也会出现该错误。'}
      remedy: {en: 'Raise it in the database: SET GLOBAL max_allowed_packet=67108864, and in my.cnf. Or make the configuration smaller.', zh: '在数据库中调大：SET GLOBAL max_allowed_packet=67108864，并写入 my.cnf；或缩小配置内容。'}
      unless: [unattributed]
    source: {class: 'MySQL Connector/J', versions: 'all'}
    samples:
      - line: 'com.mysql.cj.jdbc.exceptions.PacketTooBigException: Packet for query is too large (5,242,880 > 4,194,304).'
      - line: 'Packet for query is too large (4739923 > 1048576).'
  - id: reasons-database.connection-read-only
    before: [reasons-database.read-only]
    says: {en: 'the program writes through a database connection that is read-only', zh: '程序通过只读的数据库连接执行写操作'}
    reason: '^.*Connection is read-only\. Queries leading to data modification'
    trouble:
      severity: critical
      title: {en: 'the program writes through a database connection that is read-only', zh: '程序通过只读的数据库连接执行写操作'}
      cause: {en: 'In an application the write runs in a transaction that is marked read-only. On a Nacos server the database is a replica or was switched to read-only.', zh: '应用中是写操作运行在标记为只读的事务里。Nacos 服务端则是数据库为从库或被切换成了只读。'}
      remedy: {en: 'In an application look for @Transactional(readOnly = true) on the method, its class and its callers, or a rule that makes methods such as get* read-only. Otherwise check SELECT @@read_only. Point {setting:db.url.0} to the primary, then restart {if cluster}the nodes one after the other{/}{if standalone}Nacos{/}.', zh: '应用中检查该方法、所在类和调用方上的 @Transactional(readOnly = true)，或把 get* 等方法设为只读的事务规则。否则执行 SELECT @@read_only 检查，把 {setting:db.url.0} 指向主库，然后{if cluster}逐个{/}重启节点。'}
    source: {class: 'MySQL', versions: 'all'}
    samples:
      - line: 'java.sql.SQLException: Connection is read-only. Queries leading to data modification are not allowed.'
  - id: reasons-database.characters
    before: [reasons-database.grouping]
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
    before: [reasons-database.answer-unreadable]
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
  - id: reasons-database.url-wrong
    says: {en: 'the address of the database in db.url.0 is mistyped', zh: 'db.url.0 中的数据库地址写法有误'}
    reason: '^.*(?:The connection property ''(?:[^'']{1,64})'' |Cannot parse the connection string|The connection string ''|Malformed database URL|database URL .{1,200}(?:is not valid|cannot be parsed))'
    trouble:
      severity: critical
      unless: [application]
      title: {en: 'the address of the database in db.url.0 is mistyped', zh: 'db.url.0 中的数据库地址写法有误'}
      cause: {en: 'The driver cannot read it: a character is missing, or a setting has a value that it does not know.', zh: '驱动无法解析：缺少符号，或某个参数的值无效。'}
      remedy: {en: 'Compare it with jdbc:mysql://db.example:3306/nacos?characterEncoding=utf8&connectTimeout=1000&socketTimeout=3000&autoReconnect=true. In shell and YAML files put it into quotes because of the &.', zh: '对照 jdbc:mysql://db.example:3306/nacos?characterEncoding=utf8&connectTimeout=1000&socketTimeout=3000&autoReconnect=true 检查。在 shell 和 YAML 文件中因含有 & 必须加引号。'}
    source: {class: 'MySQL Connector/J', versions: 'all'}
    samples:
      - line: 'com.mysql.cj.exceptions.WrongArgumentException: The connection property ''useSSL'' only accepts values of the form: ''true'' or ''false''.'
      - line: 'com.mysql.cj.exceptions.CJException: Cannot parse the connection string ''x'''
      - line: 'com.mysql.cj.exceptions.WrongArgumentException: The connection string ''jdbc:mysql//a'' is malformed'
      - line: 'Malformed database URL, failed to parse the main URL sections.'
      - line: 'java.sql.SQLException: The database URL ''jdbc:mysql:/a'' cannot be parsed'
      - line: 'java.sql.SQLException: The database URL ''jdbc:mysql:/a'' is not valid'
  - id: reasons-frames.mysql-packet
    before: [reasons-frames.class-missing]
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
    before: [reasons-frames.database-login]
    says: {en: 'the program gets no connection to its MySQL', zh: '程序无法连接到 MySQL'}
    reason: '^.*\bat com\.mysql\.(?:cj\.protocol|jdbc)\.StandardSocketFactory\.connect\('
    trouble:
      severity: critical
      topics: [database]
      wraps: true
      title: {en: 'the program gets no connection to its MySQL', zh: '程序无法连接到 MySQL'}
      cause: {en: 'The driver failed while it opened the connection. The reason is in the last line that begins with "Caused by".', zh: '这些行是驱动建立连接的位置，连接在此失败。具体原因见最后一个以 Caused by 开头的行。'}
      remedy: {en: 'Try from {this-host}: nc -vz HOST 3306. The address is {setting:db.url.0} on a Nacos server (in containers MYSQL_SERVICE_HOST), spring.datasource.url in an application.', zh: '在{this-host}测试 nc -vz 主机 3306。地址在 Nacos 服务端为 {setting:db.url.0}（容器中为 MYSQL_SERVICE_HOST），应用中为 spring.datasource.url。'}
    source: {class: 'MySQL Connector/J', versions: 'all'}
    samples:
      - line: 'at com.mysql.cj.protocol.StandardSocketFactory.connect(StandardSocketFactory.java:153)'
      - line: 'at com.mysql.jdbc.StandardSocketFactory.connect(StandardSocketFactory.java:211)'
  - id: reasons-project.mysql-ssl-warning
    says: {en: 'the MySQL driver encrypts without checking the server; it works', zh: 'MySQL 驱动启用了加密但未校验服务端，不影响使用'}
    reason: '^.*Establishing SSL connection without server''s identity verification is not recommended'
    trouble:
      severity: info
      title: {en: 'the MySQL driver encrypts without checking the server; it works', zh: 'MySQL 驱动启用了加密但未校验服务端，不影响使用'}
      cause: {en: 'It comes once for each connection with drivers of version 5.', zh: '5.x 驱动每建立一个连接输出一次。'}
      remedy: {en: 'There is nothing to do.', zh: '无需处理。'}
      last-resort: {risk: security, en: 'to silence it add useSSL=false to the address of the database, inside a trusted network only.', zh: '在可信内网中可给数据库地址加 useSSL=false 消除提示。'}
    source: {class: 'MySQL Connector/J', versions: '5'}
    samples:
      - line: 'WARN: Establishing SSL connection without server''s identity verification is not recommended. According to MySQL 5.5.45+, 5.6.26+ and 5.7.6+ requirements SSL connection must be established by default if explicit option isn''t set.'
  - id: reasons-server.mysql-key-length
    before: [reasons-server.mysql-date-default]
    says: {en: 'MySQL did not make a table: an index is too long', zh: 'MySQL 建表失败：索引过长'}
    reason: '^.*Specified key was too long; max key length is (?<name>\d{1,6})'
    trouble:
      severity: critical
      title: {en: 'MySQL could not create a table: an index is longer than {name} bytes', zh: 'MySQL 建表失败：索引超过 {name} 字节'}
      cause: {en: 'MySQL before 5.7 allows indexes of 767 bytes, and Nacos needs longer ones, above all in the table permissions.', zh: 'MySQL 5.7 以前的索引最长 767 字节，而 Nacos 的表（尤其是 permissions）需要更长的索引。'}
      remedy: {en: 'Use MySQL 5.7 or 8. On 5.6 set innodb_large_prefix=ON and innodb_file_format=Barracuda, and add ROW_FORMAT=DYNAMIC to the statement that creates the table.', zh: '使用 MySQL 5.7 或 8。若为 5.6，设置 innodb_large_prefix=ON、innodb_file_format=Barracuda，并在建表语句中加上 ROW_FORMAT=DYNAMIC。'}
      unless: [unattributed]
      see: https://github.com/alibaba/nacos/issues/3016
    source: {class: 'MySQL', versions: 'all'}
    samples:
      - line: 'ERROR 1071 (42000) at line 173: Specified key was too long; max key length is 767 bytes'
        fields: {name: '767'}
  - id: reasons-server.mysql-date-default
    before: [reasons-server.database-dialect]
    says: {en: 'this MySQL is too old for the tables of Nacos', zh: 'MySQL 版本过低，无法创建 Nacos 的表'}
    reason: '^.*Invalid default value for ''(?<name>gmt_\w{1,30})'''
    trouble:
      severity: critical
      title: {en: 'MySQL refuses the default value of the column {name}', zh: 'MySQL 不接受字段 {name} 的默认值'}
      cause: {en: 'MySQL before 5.6.5 cannot fill it with the current time. A newer one refuses a date of zeros if sql_mode has NO_ZERO_DATE.', zh: '5.6.5 之前的 MySQL 不支持以当前时间为默认值；较新版本在 sql_mode 含 NO_ZERO_DATE 时不接受全零日期。'}
      remedy: {en: 'Run SELECT VERSION(). If it is older than 5.6.5, use MySQL 5.7 or 8. Otherwise write DEFAULT CURRENT_TIMESTAMP for that column. Then run the script again; for Nacos it is conf/{setting:mysql-schema}.', zh: '执行 SELECT VERSION()。低于 5.6.5 则改用 MySQL 5.7 或 8；否则把该字段改为 DEFAULT CURRENT_TIMESTAMP。然后重新执行建表脚本，Nacos 为 conf/{setting:mysql-schema}。'}
    source: {class: 'MySQL', versions: 'all'}
    samples:
      - line: 'ERROR 1067 (42000) at line 20: Invalid default value for ''gmt_create'''
        fields: {name: 'gmt_create'}
  - id: reasons-server.mysql-driver-old
    before: [reasons-server.database-dialect]
    says: {en: 'the MySQL driver is too old for this database', zh: 'MySQL 驱动过旧，不支持该数据库'}
    reason: '^.*Unknown system variable ''(?<name>query_cache_size|tx_isolation|tx_read_only)'''
    trouble:
      severity: critical
      title: {en: 'the MySQL driver is too old for this database', zh: 'MySQL 驱动过旧，不支持该数据库'}
      cause: {en: 'MySQL 8 has no {name} any more, and drivers before 8 ask for it.', zh: 'MySQL 8 已移除 {name}，而 8 以前的驱动仍会查询它。'}
      remedy: {en: '{if <1.3.2}On a server update Nacos to 1.3.2 or later.{/} In an application raise mysql-connector to 8 in the pom.', zh: '{if <1.3.2}服务端请升级到 Nacos 1.3.2 及以后版本；{/}应用请在 pom 中把 mysql-connector 升级到 8。'}
    source: {class: 'MySQL Connector/J', versions: 'all'}
    samples:
      - line: 'java.sql.SQLException: Unknown system variable ''query_cache_size'''
        fields: {name: 'query_cache_size'}
      - line: 'Unknown system variable ''tx_isolation'''
        fields: {name: 'tx_isolation'}
      - line: 'Unknown system variable ''tx_read_only'''
        fields: {name: 'tx_read_only'}
  - id: reasons-server.mysql-query-slow
    before: [reasons-server.mysql-quotes]
    says: {en: 'the database took too long for a query', zh: '数据库查询超时'}
    reason: '^.*Statement cancelled due to timeout or client request'
    trouble:
      severity: warning
      topics: [stall]
      title: {en: 'the database took too long for a query', zh: '数据库查询超时'}
      cause: {en: 'A Nacos server gives each query 3 seconds. The database is slow, or another transaction holds the table.', zh: 'Nacos 服务端的查询超时为 3 秒。数据库过慢，或其他事务锁住了表。'}
      remedy: {en: 'Check what is running in the database: SHOW FULL PROCESSLIST. Stop the statement that blocks the others. -DQUERYTIMEOUT=10 in JAVA_OPT gives queries 10 seconds.', zh: '在数据库中执行 SHOW FULL PROCESSLIST，结束造成阻塞的语句。在 JAVA_OPT 中加入 -DQUERYTIMEOUT=10 可把超时改为 10 秒。'}
      unless: [unattributed]
      see: https://github.com/alibaba/nacos/issues/4446
    source: {class: 'MySQL Connector/J', versions: 'all'}
    samples:
      - line: 'com.mysql.cj.jdbc.exceptions.MySQLTimeoutException: Statement cancelled due to timeout or client request'
  - id: reasons-usual.mysql-transaction-state
    says: {en: 'the MySQL driver does not fit this database', zh: 'MySQL 驱动与数据库版本不匹配'}
    reason: '^.*Could not retrieve transation read-only status server'
    trouble:
      severity: critical
      title: {en: 'the MySQL driver does not fit this database', zh: 'MySQL 驱动与数据库版本不匹配'}
      cause: {en: 'The driver asks for a setting that was renamed in MySQL 8. Reading works, writing fails: the console cannot create or publish anything.', zh: '驱动查询的变量在 MySQL 8 中已改名。读取正常，写入失败，控制台无法创建或发布。'}
      remedy: {en: 'On a server {if <1.3.2}update Nacos to 1.3.2 or later, or {/}put mysql-connector-java-8.0.x.jar into plugins/mysql. In an application raise mysql-connector to 8 in the pom.', zh: '服务端{if <1.3.2}升级到 Nacos 1.3.2 及以后版本，或{/}把 mysql-connector-java-8.0.x.jar 放入 plugins/mysql。应用则在 pom 中把 mysql-connector 升级到 8。'}
      see: https://github.com/nacos-group/nacos-docker/issues/80
    source: {class: 'MySQL Connector/J', versions: 'all'}
    samples:
      - line: 'java.sql.SQLException: Could not retrieve transation read-only status server'
  - id: reasons.column-missing
    before: [reasons.client-not-connected]
    says: {en: 'a column is missing in a table of the database', zh: '数据库的表缺少一列'}
    reason: '^.*[Uu]nknown column (?:''|&#39;)(?<name>[^'']{1,64}?)(?:''|&#39;) in '
    trouble:
      severity: critical
      title: {en: 'the column {name} is missing in the database', zh: '数据库缺少列 {name}'}
      cause: {en: 'The tables come from an older version.', zh: '数据库的表结构属于旧版本。'}
      remedy: {en: 'Compare the tables with the SQL script of the program and add what is missing. {server-only}On a Nacos server that is conf/{setting:mysql-schema} of the installed version.', zh: '对照程序的 SQL 脚本，补上缺少的列。{server-only}在 Nacos 服务端，脚本为所装版本的 conf/{setting:mysql-schema}。'}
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
    before: [reasons.database-login]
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
    before: [reasons.database-key]
    says: {en: 'the database refused user or password', zh: '数据库拒绝了用户名或密码'}
    reason: '^.*[Aa]ccess denied for user '
    trouble:
      severity: critical
      group: login-other
      until: [client-reached.database]
      title: {en: 'the database refuses user or password', zh: '数据库拒绝用户名或密码'}
      cause: {en: '{setting:db.user.0} and {setting:db.password.0} do not match the database account, or that user is not allowed to connect from this host.', zh: '{setting:db.user.0} 与 {setting:db.password.0} 不正确，或该用户不允许从本机连接。'}
      remedy: {en: 'Try the same user and password with the mysql client on {this-host}; grant the user access from it. If that works, the program sends other values: check {setting:db.user.0} and {setting:db.password.0} (containers: MYSQL_SERVICE_*; application: spring.datasource.username and .password). In YAML put the password in quotes.', zh: '在{this-host}用 mysql 客户端以相同用户名和密码测试，并授权该用户从{this-host}访问。若能登录，说明程序发送的值不同：检查 {setting:db.user.0} 和 {setting:db.password.0}（容器：MYSQL_SERVICE_*；应用：spring.datasource.username 和 .password）。YAML 中的密码请加引号。'}
    source: {class: 'MySQL', versions: 'all'}
    samples:
      - line: 'java.sql.SQLException: Access denied for user ''nacos''@''10.77.0.1'' (using password: YES)'
  - id: reasons.database-key
    before: [reasons.database-unreachable, reasons.database-zone]
    says: {en: 'the driver may not ask the database for its public key', zh: '驱动不允许获取数据库公钥'}
    reason: '^.*[Pp]ublic Key Retrieval is not allowed'
    trouble:
      severity: critical
      title: {en: 'the connection to the database needs its public key', zh: '连接数据库需要获取其公钥'}
      cause: {en: 'MySQL 8 encrypts passwords with a key that the driver does not fetch by default.', zh: 'MySQL 8 用公钥加密密码，驱动默认不会获取它。'}
      remedy: {en: 'Use TLS: sslMode=REQUIRED in {setting:db.url.0}{if application} (in an application spring.datasource.url){/}.', zh: '使用 TLS：在 {setting:db.url.0}{if application}（应用中为 spring.datasource.url）{/}中设置 sslMode=REQUIRED。'}
      last-resort: {risk: security, en: 'add allowPublicKeyRetrieval=true to the URL (MySQL 8 without TLS); a forged server can then read the password.', zh: '在 URL 中加上 allowPublicKeyRetrieval=true（MySQL 8 且未用 TLS）；伪造的服务端可借此获取密码。'}
    source: {class: 'MySQL Connector/J', versions: 'all'}
    samples:
      - line: 'com.mysql.cj.exceptions.UnableToConnectException: Public Key Retrieval is not allowed'
  - id: reasons.database-zone
    before: [reasons.database-slow]
    says: {en: 'the driver does not know the time zone of the database', zh: '驱动不识别数据库时区'}
    reason: '^.*(?:The server time zone value .{3,60} is unrecognized|The server time zone value\W{0,8}$|time zone value\W{3}.{0,40}unrecognized)'
    trouble:
      severity: critical
      title: {en: 'the driver does not understand the time zone of the database', zh: '驱动无法识别数据库的时区'}
      cause: {en: 'The database gives its time zone as an abbreviation that has several meanings.', zh: '数据库的时区缩写有多种含义。'}
      remedy: {en: 'Add serverTimezone=Asia/Shanghai (or your zone) to {setting:db.url.0}. In an application the address is spring.datasource.url.', zh: '在 {setting:db.url.0} 中加上 serverTimezone=Asia/Shanghai（或实际时区）。应用中对应的地址是 spring.datasource.url。'}
    source: {class: 'MySQL Connector/J', versions: 'all'}
    samples:
      - line: 'The server time zone value'
      - line: 'time zone value ... unrecognized'
      - line: 'java.sql.SQLException: The server time zone value ''CST'' is unrecognized or represents more than one time zone.'
      - line: 'The server time zone value ''CEST'' is unrecognized'
  - id: reasons.database-slow
    before: [reasons.database-name]
    says: {en: 'the database did not answer within the socketTimeout', zh: '数据库未在 socketTimeout 内响应'}
    reason: '^.*last packet successfully received from the server was (?:3|5|10),0\d\d milliseconds ago(?!.*shorter maxLifetime)'
    trouble:
      severity: warning
      title: {en: 'the database did not answer within the socketTimeout', zh: '数据库未在 socketTimeout 内响应'}
      cause: {en: 'The database is slow, is waiting for a lock, or went down at that moment. The connection was open, and the driver gave up after the timeout in the URL (3 s in the Nacos example).', zh: '连接已建立，但驱动在连接串允许的时间（Nacos 示例为 3 秒）后放弃等待。数据库较慢、在等待锁，或恰在此时不可用。'}
      remedy: {en: 'Look at the load and the slow statements of the database, and raise socketTimeout in {setting:db.url.0}. In an application the address is spring.datasource.url.', zh: '检查数据库的负载和慢查询，并调大 {setting:db.url.0} 中的 socketTimeout。应用中对应的地址是 spring.datasource.url。'}
    source: {class: 'MySQL Connector/J', versions: 'all'}
    samples:
      - line: 'The last packet successfully received from the server was 3,002 milliseconds ago.'
      - line: 'The last packet successfully received from the server was 5,011 milliseconds ago.'
      - line: 'The last packet successfully received from the server was 10,020 milliseconds ago.'
  - id: reasons.database-silent
    before: [reasons.go-not-connected]
    says: {en: 'the database does not accept a new connection', zh: '无法与数据库建立新连接'}
    reason: '^.*The driver has not received any packets from the server'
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
        reasons-server.database-rights, reasons-server.database-table, reasons.database-name, reasons.database-login,
        reasons.database-rights, reasons.database-key, reasons.database-zone, reasons.database-slow, reasons.host-unknown]
      until: [client-reached.database]
      title: {en: 'the database does not accept a new connection', zh: '无法与数据库建立新连接'}
      cause: {en: 'The database is not running or not ready yet, host or port in its address is wrong, or a firewall is in between. In a container 127.0.0.1 is the container itself.', zh: '数据库未运行或尚未就绪，地址中的主机、端口有误，或中间有防火墙。容器内的 127.0.0.1 指容器自身。'}
      remedy: {en: 'Check that the database runs at the host and port of {setting:db.url.0} (application: spring.datasource.url): nc -vz HOST PORT from {this-host} or container. Only if the port answers, look at the TLS settings (useSSL).', zh: '确认数据库运行在 {setting:db.url.0}（应用为 spring.datasource.url）所写的主机和端口上：在{this-host}或容器内执行 nc -vz 主机 端口。端口能通时再检查 TLS 设置（useSSL）。'}
    source: {class: 'MySQL Connector/J', versions: 'all'}
    samples:
      - line: 'The last packet sent successfully to the server was 0 milliseconds ago. The driver has not received any packets from the server.'
