# Errors of Derby, the embedded database.
patterns:
  - id: reasons-about-servers.embedded-content-short
    before: [reasons-config-database.text-too-long]
    says: {en: 'the embedded database is of Nacos 0.x and takes no long configurations', zh: '内嵌数据库由 Nacos 0.x 创建，无法保存较长的配置'}
    reason: '^.*trying to shrink LONG VARCHAR .{0,300}to length 32700'
    trouble:
      severity: warning
      title: {en: 'a configuration is longer than the 32,700 characters that this embedded database accepts', zh: '配置超过该内嵌数据库允许的 32700 个字符'}
      cause: {en: 'data/derby-data was made by Nacos 0.x. A database made by 1.0.0 or later has no such limit.', zh: 'data/derby-data 由 Nacos 0.x 创建。1.0.0 及以后创建的数据库没有此限制。'}
      remedy: {en: 'Shorten the configuration, or change to MySQL.', zh: '缩短配置，或改用 MySQL。'}
      last-resort: {risk: derby, en: 'To get the wider column', zh: '若要使用加宽后的列'}
      unless: [unattributed]
      see: https://github.com/alibaba/nacos/issues/1763
    source: {class: 'Derby', versions: 'all'}
    samples:
      - line: 'java.sql.SQLDataException: A truncation error was encountered trying to shrink LONG VARCHAR ''[{"a":0&'' to length 32700.'
  - id: reasons-config-database.derby-history
    says: {en: 'a bug in an old Nacos keeps it from deleting old versions of configurations in the embedded database', zh: '旧版 Nacos 的缺陷导致无法清理内嵌数据库中的配置历史'}
    reason: '^.*(?i:delete from his_config_info where gmt_modified < \?) OFFSET 0 ROWS'
    harmless: true
    trouble:
      severity: notice
      topics: [nacos]
      title: {en: 'a bug in an old Nacos keeps it from deleting old versions of configurations in the embedded database', zh: '旧版 Nacos 的缺陷导致无法清理内嵌数据库中的配置历史'}
      cause: {en: 'Nacos sends a statement that Derby does not understand, every ten minutes. The configurations are not affected; only their history grows.', zh: 'Nacos 每十分钟发送一条 Derby 不支持的语句。配置本身不受影响，只是历史记录不断增长。'}
      remedy: {en: 'Nothing is urgent, and data/derby-data is not damaged. To end the error, {if <2.2.3}update Nacos (2.2.3 no longer has it) or {/}use MySQL.', zh: '无需紧急处理，data/derby-data 也没有损坏。要消除该错误，请{if <2.2.3}升级 Nacos（2.2.3 已无此问题）或{/}改用 MySQL。'}
    source: {class: 'PersistService.removeConfigHistory', versions: 'all'}
    samples:
      - line: 'PreparedStatementCallback; uncategorized SQLException for SQL [delete from his_config_info where gmt_modified < ? OFFSET 0 ROWS FETCH NEXT ? ROWS ONLY]'
      - line: 'PreparedStatementCallback; bad SQL grammar [DELETE FROM his_config_info WHERE gmt_modified < ? OFFSET 0 ROWS FETCH NEXT ? ROWS ONLY]'
  - id: reasons-config-database.derby-lock
    before: [reasons-config-database.derby-half-made]
    says: {en: 'the embedded database is busy: a change waited too long for another', zh: '内嵌数据库繁忙：修改等待超时'}
    reason: '^.*(?:ERROR 40XL\d|A lock could not be obtained (?:within the time requested|due to a deadlock))'
    trouble:
      severity: warning
      title: {en: 'the embedded database is busy: a change waited too long for another', zh: '内嵌数据库繁忙：修改等待超时'}
      cause: {en: 'Derby is made for few writers. Many publications at once, an import or a slow disk hold it up.', zh: 'Derby 不适合大量并发写入。同时发布过多、导入或磁盘过慢都会造成等待。'}
      remedy: {en: 'Publish again. If it happens often, move to MySQL: set {setting:database-kind}=mysql and {setting:db.url.0}, and move the configurations by export and import.', zh: '重新发布。若经常出现，请迁移到 MySQL：设置 {setting:database-kind}=mysql 和 {setting:db.url.0}，并通过导出、导入迁移配置。'}
    source: {class: 'Derby', versions: 'all'}
    samples:
      - line: 'java.sql.SQLTransactionRollbackException: A lock could not be obtained within the time requested'
      - line: 'java.sql.SQLTransactionRollbackException: A lock could not be obtained due to a deadlock, cycle of locks and waiters is:'
      - line: 'ERROR 40XL1: lock'
  - id: reasons-config-database.derby-half-made
    before: [reasons-config-database.derby-directory]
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
    before: [reasons-config-database.derby-newer]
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
    before: [reasons-config-database.derby-duplicate, reasons.derby-start]
    says: {en: 'the data of the embedded database were written by a newer Nacos', zh: '内嵌数据库的数据由更新版本的 Nacos 写入'}
    reason: '^.*(?:has an incompatible format with the current version of the software|ERROR XSLAN)'
    trouble:
      severity: critical
      topics: [nacos]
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
    before: [reasons-config-database.derby-damaged]
    says: {en: 'the embedded database has this row already', zh: '内嵌数据库中已有该行'}
    reason: '^.*would have caused a duplicate key value in a unique or primary key constraint.{0,120}defined on ''(?!USERS|ROLES)(?<name>\w{1,64})'''
    trouble:
      severity: warning
      unless: [internal]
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
    source: {class: 'Derby', versions: 'all', basis: log}
    samples:
      - line: 'java.sql.SQLTransactionRollbackException: Table/View ''CONFIG_INFO'' already exists in Schema ''NACOS''.'
        fields: {name: 'CONFIG_INFO'}
  - id: reasons-config-database.derby-login
    says: {en: 'the embedded database refuses the login of Nacos', zh: '内嵌数据库拒绝 Nacos 登录'}
    reason: '^.*Connection authentication failure occurred'
    trouble:
      severity: critical
      topics: [nacos]
      unless: [unattributed]
      title: {en: 'the embedded database refuses the login of Nacos', zh: '内嵌数据库拒绝 Nacos 登录'}
      cause: {en: 'Nacos always uses "nacos" for it, as user name and as password. A derby.properties beside the start script, or a setting {setting:db.pool.config}.*, asks for others.', zh: 'Nacos 固定使用 nacos 作为用户名和密码。启动目录下的 derby.properties 或 {setting:db.pool.config}.* 设置要求了其他账号。'}
      remedy: {en: 'Move derby.properties away. Delete {setting:db.pool.config.username} and {setting:db.pool.config.password} in conf/application.properties.', zh: '移走 derby.properties，并从 conf/application.properties 中删除 {setting:db.pool.config.username} 和 .password。'}
    source: {class: 'Derby', versions: 'all'}
    samples:
      - line: 'java.sql.SQLNonTransientConnectionException: Connection authentication failure occurred.  Reason: Invalid authentication..'
  - id: reasons-config-database.derby-statement-of-mysql
    before: [reasons-config-database.derby-not-found]
    says: {en: 'the embedded database got a statement that was made for MySQL', zh: '内嵌数据库收到了为 MySQL 编写的语句'}
    reason: '^.*Syntax error: Encountered \"(?:`|LIMIT|limit)'
    trouble:
      severity: critical
      title: {en: 'the embedded database got a statement that was made for MySQL', zh: '内嵌数据库收到了为 MySQL 编写的语句'}
      cause: {en: 'The kind of the database is set to mysql, but Nacos opened Derby because the address of MySQL is missing or it runs with -p embedded.', zh: '数据库类型设为 mysql，但因缺少 MySQL 地址或使用了 -p embedded，Nacos 打开的是 Derby。'}
      remedy: {en: 'Set both: {setting:database-kind}=mysql and {setting:db.num}, {setting:db.url.0}, {setting:db.user.0}, {setting:db.password.0}. For Derby take all of them out.', zh: '两者都要设置：{setting:database-kind}=mysql 以及 {setting:db.num}、{setting:db.url.0}、{setting:db.user.0}、{setting:db.password.0}。若使用 Derby，则全部去掉。'}
      unless: [unattributed]
    source: {class: 'Derby', versions: 'all'}
    samples:
      - line: 'java.sql.SQLSyntaxErrorException: Syntax error: Encountered "`" at line 1, column 8.'
      - line: 'java.sql.SQLSyntaxErrorException: Syntax error: Encountered "LIMIT" at line 1, column 88.'
      - line: 'java.sql.SQLSyntaxErrorException: Syntax error: Encountered "limit" at line 1, column 88.'
  - id: reasons-config-database.embedded-statement-refused
    says: {en: 'the embedded database of a cluster takes only certain statements', zh: '集群内嵌数据库只接受部分语句'}
    reason: '^.*Nacos only support DML and some DDL SQL'
    trouble:
      severity: warning
      title: {en: 'the embedded database of a cluster accepts only certain statements', zh: '集群内嵌数据库只接受部分语句'}
      cause: {en: 'Nacos allows only changes to rows and to its own tables.', zh: 'Nacos 只允许修改数据以及对自身表的部分结构变更。'}
      remedy: {en: 'Leave other statements out of the imported file. For more freedom use MySQL: {setting:database-kind}=mysql', zh: '从导入的文件中去掉其他语句。如需执行更多语句，请改用 MySQL：{setting:database-kind}=mysql'}
    source: {class: 'Nacos', versions: '>=2.2.0'}
    samples:
      - line: 'java.sql.SQLException: Unsupported SQL: CREATE USER ops. Nacos only support DML and some DDL SQL.'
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
  - id: reasons-config-database.derby-slow
    says: {en: 'the embedded database did not open in time', zh: '内嵌数据库未能及时打开'}
    reason: '^.*\bLogin timeout exceeded'
    trouble:
      severity: critical
      follows: [reasons.derby-taken]
      unless: [unattributed]
      title: {en: 'the embedded database did not open in time', zh: '内嵌数据库未能及时打开'}
      cause: {en: 'The disk may be slow, often a folder that is mounted into a container. Or another Nacos holds the database, or it repairs itself after a hard stop.', zh: '可能是磁盘过慢（常见于挂载进容器的目录），也可能被另一个 Nacos 占用，或异常终止后正在自我修复。'}
      remedy: {en: 'End any old Nacos process (jps -l) or container that uses this data directory. If there is none, set {setting:db.pool.config.connectionTimeout}=60000 and check that data/ is writable; in Docker use a named volume. If it still fails, stop Nacos and delete db.lck in data/derby-data.', zh: '结束仍在使用该数据目录的旧进程（jps -l）或容器。若没有，设置 {setting:db.pool.config.connectionTimeout}=60000，并确认 data/ 可写；Docker 中改用命名卷。若仍失败，停止 Nacos 后删除 data/derby-data 中的 db.lck。'}
      last-resort: {risk: derby, en: 'If the error comes back', zh: '若错误再次出现'}
      see: https://github.com/alibaba/nacos/issues/9742
    source: {class: 'Derby', versions: 'all'}
    samples:
      - line: 'Caused by: java.sql.SQLTimeoutException: Login timeout exceeded.'
      - line: 'Caused by: ERROR XBDA0: Login timeout exceeded.'
  - id: reasons-frames.derby
    says: {en: 'the embedded database of Nacos (Derby) fails', zh: 'Nacos 的内嵌数据库（Derby）出错'}
    reason: '^.*\bat (?:org\.apache\.derby\.|com\.alibaba\.nacos\.\S{1,80}\.LocalDataSourceServiceImpl\.)'
    trouble:
      severity: critical
      topics: [nacos]
      wraps: true
      title: {en: 'an error came up in the embedded database of Nacos (Derby)', zh: 'Nacos 的内嵌数据库（Derby）中出现错误'}
      cause: {en: 'These lines do not say why. A statement may have failed. If Nacos does not start, usually another one still runs in the same directory, or data/ is not writable.', zh: '这些行没有说明原因，可能只是某条语句失败。若 Nacos 无法启动，通常是同一目录下另一个 Nacos 仍在运行，或 data/ 不可写。'}
      remedy: {en: 'Read the last "Caused by" and derby.log. If Nacos does not start, see "jps -l" and "ls -ld data". Keep data/derby-data: it holds all configurations and users. If you meant to use MySQL, set {setting:database-kind}=mysql.', zh: '查看最后一个 Caused by 和 derby.log。若 Nacos 无法启动，用 jps -l 和 ls -ld data 检查。请保留 data/derby-data：其中保存着全部配置和用户。若本想使用 MySQL，请设置 {setting:database-kind}=mysql。'}
      unless: [unattributed]
    source: {class: 'Derby', versions: 'all'}
    samples:
      - line: 'at org.apache.derby.impl.jdbc.SQLExceptionFactory.getSQLException(Unknown Source)'
      - line: 'at com.alibaba.nacos.config.server.service.datasource.LocalDataSourceServiceImpl.init(LocalDataSourceServiceImpl.java:83)'
  - id: reasons-server.derby-column
    before: [reasons-server.database-dialect]
    says: {en: 'the embedded database lacks a column', zh: '内嵌数据库缺少一列'}
    reason: '^.*Column ''(?<name>[\w.]{1,64})'' is either not in any table'
    trouble:
      severity: critical
      unless: [unattributed]
      title: {en: 'the embedded database lacks the column {name}', zh: '内嵌数据库缺少列 {name}'}
      cause: {en: 'Its tables were made by an older version, and Nacos does not add this column by itself.', zh: '表由旧版本创建，Nacos 不会自动补上该列。'}
      remedy: {en: 'Add a line at the end of conf/{setting:derby-schema all}, e.g. ALTER TABLE config_info ADD encrypted_data_key LONG VARCHAR DEFAULT NULL; and the same for his_config_info. Then restart: Nacos runs that file at each start.', zh: '在 conf/{setting:derby-schema all} 末尾添加，例如 ALTER TABLE config_info ADD encrypted_data_key LONG VARCHAR DEFAULT NULL; his_config_info 同样处理。然后重启，Nacos 每次启动都会执行该文件。'}
      see: https://github.com/alibaba/nacos/issues/10635
    source: {class: 'Derby', versions: 'all'}
    samples:
      - line: 'java.sql.SQLSyntaxErrorException: Column ''ENCRYPTED_DATA_KEY'' is either not in any table in the FROM list or appears within a join specification'
        fields: {name: 'ENCRYPTED_DATA_KEY'}
  - id: reasons-server.derby-statement
    before: [reasons-server.derby-empty]
    says: {en: 'Nacos sent the embedded database a statement that only MySQL understands', zh: 'Nacos 向内嵌数据库发送了只有 MySQL 支持的语句'}
    reason: '^.*(?:SQLSyntaxErrorException|caused): Lexical error at line \d'
    trouble:
      severity: warning
      title: {en: 'the embedded database cannot read a statement', zh: '内嵌数据库无法解析某条 SQL'}
      cause: {en: 'The statement is written for MySQL. Version 2.4.2 sends such a statement when it lists or creates namespaces; configurations and services still work then.', zh: '该语句为 MySQL 语法。2.4.2 在查询或创建命名空间时有此问题，此时配置和服务不受影响。'}
      remedy: {en: '{if >=2.4.2 <2.4.3}On Nacos 2.4.2, update to 2.4.3 or later.{/} Check whether a script for MySQL was run on the embedded database.', zh: '{if >=2.4.2 <2.4.3}若是 Nacos 2.4.2，请升级到 2.4.3 及以上。{/}检查是否在内嵌数据库上执行了 MySQL 脚本。'}
      unless: [unattributed]
      see: https://github.com/alibaba/nacos/issues/12625
    source: {class: 'TenantCapacityPersistService', versions: '2.4.2'}
    samples:
      - line: 'java.sql.SQLSyntaxErrorException: Lexical error at line 1, column 17.  Encountered: "`" (96), after : "".'
      - line: 'caused: Lexical error at line 1, column 17.'
    refuses:
      - 'Lexical error at line 1, column 13.  Encountered: "`" (96), after : "".'
  - id: reasons-server.derby-empty
    before: [reasons-server.database-dialect]
    says: {en: 'the embedded database has no tables', zh: '内嵌数据库中没有表'}
    reason: '^.*Schema ''NACOS'' does not exist'
    trouble:
      severity: critical
      title: {en: 'the embedded database has no tables', zh: '内嵌数据库中没有表'}
      cause: {en: 'An earlier start ended before the tables were created, or Nacos could not read the schema file.', zh: '上次启动在建表之前中断，或 Nacos 无法读取建表文件。'}
      remedy: {en: 'Check that conf/{setting:derby-schema all} exists and is readable.', zh: '确认 conf/{setting:derby-schema all} 存在且可读。'}
      last-resort: {risk: derby, en: 'If the error comes back', zh: '若错误再次出现'}
      see: https://github.com/alibaba/nacos/issues/2121
    source: {class: 'Derby', versions: 'all'}
    samples:
      - line: 'java.sql.SQLSyntaxErrorException: Schema ''NACOS'' does not exist'
  - id: reasons-usual.derby-directory
    says: {en: 'an unfinished embedded database is in the way', zh: '目录中有一个不完整的内嵌数据库'}
    reason: '^.*Directory (?<name>\S.{0,250}derby-data) already exists'
    trouble:
      severity: critical
      title: {en: 'an incomplete embedded database blocks the start', zh: '目录中有一个不完整的内嵌数据库'}
      cause: {en: 'An earlier start was cut short, or another Nacos uses this directory: {name}.', zh: '上次启动中断，或另一个 Nacos 正在使用该目录：{name}。'}
      remedy: {en: 'Stop every Nacos that uses {name}. Give each server on one host its own directory.', zh: '停止使用 {name} 的所有 Nacos。同一主机上的多个服务端应使用各自的目录。'}
      last-resort: {risk: derby, en: 'If the error comes back', zh: '若错误再次出现'}
      see: https://github.com/alibaba/nacos/issues/4551
    source: {class: 'Derby', versions: 'all'}
    samples:
      - line: 'org.apache.derby.iapi.error.StandardException: Directory E:\Work\nacos\data\derby-data already exists.'
        fields: {name: 'E:\Work\nacos\data\derby-data'}
      - line: 'ERROR XBM0J: Directory /opt/nacos/data/derby-data already exists.'
        fields: {name: '/opt/nacos/data/derby-data'}
  - id: reasons.derby-table-missing
    before: [reasons.database-login, reasons.table-missing]
    says: {en: 'the embedded database (Derby) lacks a basic table', zh: '内置数据库（Derby）缺少基础表'}
    reason: '^.*Table/View ''(?<name>CONFIG_INFO|USERS)'' does not exist'
    trouble:
      severity: critical
      title: {en: 'the embedded database (Derby) has no table {name}', zh: '内置数据库（Derby）中没有表 {name}'}
      cause: {en: 'Nacos creates the tables only when it creates data/derby-data. That first start was interrupted, or did not find the schema file.', zh: 'Nacos 只在创建 data/derby-data 时建表。首次启动被中断，或没有找到建表脚本。'}
      remedy: {en: 'If you meant to use MySQL, set {setting:database-kind}=mysql. Otherwise check that conf/{setting:derby-schema all} is there, and restart.', zh: '若本想使用 MySQL，请设置 {setting:database-kind}=mysql。否则确认 conf/{setting:derby-schema all} 存在后重启。'}
      last-resort: {risk: derby, en: 'Only if the table is still missing', zh: '仅当表仍然缺失时'}
    source: {class: 'LocalDataSourceServiceImpl', versions: 'all'}
    samples:
      - line: 'Table/View ''CONFIG_INFO'' does not exist'
        fields: {name: 'CONFIG_INFO'}
      - line: 'caused: Table/View ''USERS'' does not exist.;'
        fields: {name: 'USERS'}
  - id: reasons.derby-taken
    before: [reasons.derby-schema]
    says: {en: 'another process uses the embedded database', zh: '另一个进程正在使用内嵌数据库'}
    reason: '^.*(?:Another instance of Derby|Derby may have already booted|ERROR XSDB6)'
    trouble:
      severity: critical
      topics: [nacos]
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
    aliases: [reasons-config-database.derby-schema-unread]
    before: [reasons.database-name, reasons.derby-start]
    says: {en: 'the embedded database could not make its tables', zh: '内嵌数据库无法建表'}
    reason: '^.*load (?:derby-)?schema\.sql error'
    trouble:
      severity: critical
      follows: [reasons.derby-taken, reasons.derby-start, reasons-usual.derby-directory, reasons-config-database.derby-damaged,
        reasons-config-database.derby-directory, reasons-config-database.derby-duplicate, reasons-config-database.derby-half-made,
        reasons-config-database.derby-history, reasons-config-database.derby-lock, reasons-config-database.derby-login,
        reasons-config-database.derby-newer, reasons-config-database.derby-not-found, reasons-config-database.derby-slow,
        reasons-config-database.derby-statement-of-mysql, reasons-config-database.derby-table-there, reasons.derby-schema]
      title: {en: 'the embedded database could not create its tables', zh: '内嵌数据库无法建表'}
      cause: {en: 'Another Nacos uses data/derby-data, a hard stop left it damaged, or it is not writable. On a slow machine Derby may take longer to start than the pool waits for it.', zh: '另一个 Nacos 正在使用 data/derby-data，或该目录因强制停止而损坏，或不可写。机器较慢时，Derby 的启动时间也可能超过连接池的等待时间。'}
      remedy: {en: 'Give Derby more time: start with -D{setting:db.pool.config.connectionTimeout}=60000. Stop any other Nacos that uses the same data directory (jps -l).', zh: '给 Derby 更多时间：启动时加上 -D{setting:db.pool.config.connectionTimeout}=60000。若有其他 Nacos 使用同一数据目录（jps -l），请停止它。'}
      last-resort: {risk: derby, en: 'If it still fails, or this is the first start', zh: '若仍然失败，或是首次启动'}
      unless: [application]
    source: {class: 'LocalDataSourceServiceImpl', versions: 'all'}
    samples:
      - line: 'errCode: 500, errMsg: load derby-schema.sql error.'
      - line: 'java.lang.RuntimeException: load schema.sql error.'
      - line: 'errCode: 500, errMsg: load derby-schema.sql error.java.sql.SQLException'
      - line: 'com.alibaba.nacos.api.exception.runtime.NacosRuntimeException: errCode: 500, errMsg: load schema.sql error.'
      - line: 'com.alibaba.nacos.api.exception.runtime.NacosRuntimeException: errCode: 500, errMsg: load derby-schema.sql error.'
  - id: reasons.derby-start
    before: [reasons.go-not-connected]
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
