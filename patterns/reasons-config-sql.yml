# reasons-config-sql.yml: what the command line programs of databases say while somebody prepares the database of Nacos
patterns:
  - id: reasons-config-sql.password-policy
    says: {en: 'MySQL refuses the new password as too simple', zh: 'MySQL 认为新密码过于简单'}
    reason: '^.*Your password does not satisfy the current policy requirements'
    trouble:
      severity: notice
      title: {en: 'MySQL refuses the new password as too simple', zh: 'MySQL 认为新密码过于简单'}
      cause: {en: 'MySQL accepts only passwords with capitals, digits and special characters (plugin validate_password).', zh: '密码强度插件（validate_password）要求包含大写字母、数字和特殊字符。'}
      remedy: {en: 'Choose a longer one, or for a test: SET GLOBAL validate_password.policy=LOW (5.7: validate_password_policy).', zh: '使用更复杂的密码；测试环境可执行 SET GLOBAL validate_password.policy=LOW（5.7 为 validate_password_policy）。'}
    source: {class: 'MySQL', versions: 'all'}
    samples:
      - line: 'ERROR 1819 (HY000): Your password does not satisfy the current policy requirements'
  - id: reasons-config-sql.user-operation
    says: {en: 'MySQL could not make or remove a user', zh: 'MySQL 无法创建或删除用户'}
    reason: '^.*Operation (?<name>CREATE|DROP|ALTER) USER failed for'
    trouble:
      severity: notice
      title: {en: 'MySQL refuses {name} USER: the user already exists, or does not exist', zh: 'MySQL 拒绝执行 {name} USER：用户已存在或不存在'}
      cause: {en: 'A user is a name with a host: ''nacos''@''%'' and ''nacos''@''localhost'' are two different users.', zh: 'MySQL 用户由名称和主机组成：''nacos''@''%'' 与 ''nacos''@''localhost'' 是两个用户。'}
      remedy: {en: 'List the users: SELECT user, host FROM mysql.user. Change the password of one: ALTER USER ''nacos''@''%'' IDENTIFIED BY ''…''', zh: '查看现有用户：SELECT user, host FROM mysql.user。用 ALTER USER ''nacos''@''%'' IDENTIFIED BY ''***'' 修改密码。'}
    source: {class: 'MySQL', versions: 'all'}
    samples:
      - line: 'ERROR 1396 (HY000): Operation CREATE USER failed for ''nacos''@''%'''
        fields: {name: 'CREATE'}
      - line: 'ERROR 1396 (HY000): Operation DROP USER failed for ''nacos''@''%'''
        fields: {name: 'DROP'}
      - line: 'ERROR 1396 (HY000): Operation ALTER USER failed for ''nacos''@''%'''
        fields: {name: 'ALTER'}
  - id: reasons-config-sql.grant-makes-no-user
    says: {en: 'MySQL 8 makes no users by GRANT', zh: 'MySQL 8 不能用 GRANT 创建用户'}
    reason: '^.*You are not allowed to create a user with GRANT'
    trouble:
      severity: notice
      title: {en: 'MySQL 8 does not create users with GRANT', zh: 'MySQL 8 不能用 GRANT 创建用户'}
      cause: {en: 'The user must exist first.', zh: '需要先创建用户。'}
      remedy: {en: 'CREATE USER ''nacos''@''%'' IDENTIFIED BY ''…''; GRANT ALL ON nacos.* TO ''nacos''@''%'';', zh: '执行 CREATE USER ''nacos''@''%'' IDENTIFIED BY ''…''; GRANT ALL ON nacos.* TO ''nacos''@''%'';'}
    source: {class: 'MySQL', versions: 'all'}
    samples:
      - line: 'ERROR 1410 (42000): You are not allowed to create a user with GRANT'
  - id: reasons-config-sql.login-plugin
    says: {en: 'MySQL and the program that logs in do not share a way to log in', zh: 'MySQL 与登录程序没有共同的认证方式'}
    reason: '^.*(?:Plugin ''mysql_native_password'' is not loaded|Authentication plugin ''(?:caching_sha2_password|mysql_native_password)'' cannot be loaded)'
    trouble:
      severity: critical
      title: {en: 'MySQL and the program that logs in do not share a way to log in', zh: 'MySQL 与登录程序没有共同的认证方式'}
      cause: {en: 'MySQL 8 uses caching_sha2_password, which old programs do not know; MySQL 8.4 has the old way switched off, and 9 has removed it.', zh: 'MySQL 8 使用 caching_sha2_password，旧程序不支持；MySQL 8.4 默认关闭旧方式，9 已移除。'}
      remedy: {en: 'Use a newer client or driver (8.x).', zh: '使用更新的客户端或驱动（8.x）。'}
      last-resort: {risk: security, en: 'on MySQL 8.4 the old way comes back when you set mysql_native_password to ON in my.cnf.', zh: 'MySQL 8.4 可在 my.cnf 中启用 mysql_native_password（值为 ON），恢复旧方式。'}
    source: {class: 'MySQL', versions: 'all'}
    samples:
      - line: 'ERROR 1524 (HY000): Plugin ''mysql_native_password'' is not loaded'
      - line: 'ERROR 2059 (HY000): Authentication plugin ''caching_sha2_password'' cannot be loaded: /usr/lib64/mysql/plugin/caching_sha2_password.so'
      - line: 'ERROR 2059 (HY000): Authentication plugin ''mysql_native_password'' cannot be loaded'
  - id: reasons-config-sql.connection-cut
    says: {en: 'the connection to MySQL broke while it was being opened', zh: '建立 MySQL 连接的过程中断开'}
    reason: '^.*Lost connection to (?:MySQL|MariaDB) server at ''(?<name>[^'']{1,80})'''
    trouble:
      severity: warning
      title: {en: 'the connection to MySQL broke while it was being opened', zh: '建立 MySQL 连接的过程中断开'}
      cause: {en: 'A firewall or the host list of MySQL ends it, or MySQL cannot find the name of the caller in DNS in time.', zh: '被防火墙或 MySQL 的主机限制中断，或 MySQL 反查调用方域名超时。'}
      remedy: {en: 'Set skip-name-resolve in my.cnf and restart MySQL. Check that bind-address=0.0.0.0.', zh: '在 my.cnf 中设置 skip-name-resolve 并重启 MySQL，同时确认 bind-address=0.0.0.0。'}
    source: {class: 'MySQL', versions: 'all'}
    samples:
      - line: 'ERROR 2013 (HY000): Lost connection to MySQL server at ''reading initial communication packet'', system error: 0'
        fields: {name: 'reading initial communication packet'}
      - line: 'ERROR 2013 (HY000): Lost connection to MariaDB server at ''handshake: reading initial communication packet'', system error: 11'
        fields: {name: 'handshake: reading initial communication packet'}
  - id: reasons-config-sql.peer-login
    says: {en: 'PostgreSQL lets this user in only from an account of the same name', zh: 'PostgreSQL 只允许同名系统账号以该用户登录'}
    reason: '^.*(?:Peer authentication failed for user|对等认证失败)'
    trouble:
      severity: critical
      title: {en: 'PostgreSQL lets this user in only from an account of the same name', zh: 'PostgreSQL 只允许同名系统账号以该用户登录'}
      cause: {en: 'Without a host psql uses the local socket, where pg_hba.conf says "peer".', zh: '不指定主机时 psql 使用本地 socket，而 pg_hba.conf 中为 peer。'}
      remedy: {en: 'Name the host: psql -h 127.0.0.1 -U nacos nacos. Or become the administrator: sudo -u postgres psql', zh: '指定主机：psql -h 127.0.0.1 -U nacos nacos；或切换为管理员：sudo -u postgres psql'}
    source: {class: 'PostgreSQL', versions: 'all'}
    samples:
      - line: 'psql: error: FATAL: Peer authentication failed for user "nacos"'
      - line: 'psql: 致命错误: 对等认证失败'
  - id: reasons-config-sql.postgres-version
    says: {en: 'this PostgreSQL cannot use data of another main version', zh: '该版本的 PostgreSQL 无法使用其他主版本的数据'}
    reason: '^.*database files are incompatible with server'
    trouble:
      severity: critical
      title: {en: 'this PostgreSQL cannot use data of another main version', zh: '该版本的 PostgreSQL 无法使用其他主版本的数据'}
      cause: {en: 'The image was changed, e.g. from 14 to 16.', zh: '镜像主版本发生了变化，例如从 14 到 16。'}
      remedy: {en: 'Start the old version again, run pg_dumpall, and load the file into the new one.', zh: '重新启动旧版本，用 pg_dumpall 导出后导入新版本。'}
    source: {class: 'PostgreSQL', versions: 'all'}
    samples:
      - line: 'FATAL: database files are incompatible with server'
  - id: reasons-config-sql.script-file
    says: {en: 'mysql does not find the script', zh: 'mysql 找不到脚本文件'}
    reason: '^.*Failed to open file ''(?<name>[^'']{1,200}\.sql)'', error: 2'
    trouble:
      severity: notice
      title: {en: 'mysql does not find the script {name}', zh: 'mysql 找不到脚本 {name}'}
      cause: {en: '"source" looks in the directory where mysql was started.', zh: 'source 命令在启动 mysql 的目录中查找。'}
      remedy: {en: 'Write the whole path. From Nacos 2.1.2 on it is conf/mysql-schema.sql, before conf/nacos-mysql.sql.', zh: '写明完整路径。Nacos 2.1.2 起为 conf/mysql-schema.sql，更早为 conf/nacos-mysql.sql。'}
    source: {class: 'MySQL', versions: 'all'}
    samples:
      - line: 'ERROR: Failed to open file ''mysql-schema.sql'', error: 2'
        fields: {name: 'mysql-schema.sql'}
