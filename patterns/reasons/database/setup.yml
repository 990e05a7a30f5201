# Starting a database server and importing the schema.
patterns:
  - id: reasons-config-mysqld.directory-not-empty
    aliases: [reasons-usual-various.mysql-directory]
    says: {en: 'MySQL does not start: its data directory holds files that are none of its own', zh: 'MySQL 无法启动：数据目录中有其他文件'}
    reason: '^.*(?:--initialize specified but the data directory has files in it|The designated data directory \S{1,200} is unusable)'
    trouble:
      severity: critical
      title: {en: 'MySQL does not start: its data directory holds files that do not belong to MySQL', zh: 'MySQL 无法启动：数据目录中有其他文件'}
      cause: {en: 'A first start was broken off, or the mounted directory was not empty (lost+found, .DS_Store).', zh: '首次启动被中断，或挂载目录不为空（lost+found、.DS_Store）。'}
      remedy: {en: 'If there is nothing in it that you need: docker compose down, mv ./mysql ./mysql.old, docker compose up -d. On a separate disk mount a directory below it.', zh: '若其中没有需要的数据：docker compose down，mv ./mysql ./mysql.old，再 docker compose up -d。使用独立磁盘时请挂载其下的子目录。'}
    source: {class: 'MySQL', versions: 'all'}
    samples:
      - line: '[ERROR] [MY-010457] [Server] --initialize specified but the data directory has files in it. Aborting.'
      - line: '[ERROR] The designated data directory /var/lib/mysql/ is unusable. You can remove all files that the server added to it.'
  - id: reasons-config-mysqld.root-password
    says: {en: 'the MySQL container has no password for root', zh: 'MySQL 容器没有设置 root 密码'}
    reason: '^.*Database is uninitialized and password option is not specified'
    trouble:
      severity: critical
      title: {en: 'the MySQL container has no password for root', zh: 'MySQL 容器没有设置 root 密码'}
      cause: {en: 'The image wants one at the first start.', zh: '镜像在首次启动时要求设置密码。'}
      remedy: {en: 'Start it with -e MYSQL_ROOT_PASSWORD=***, in Compose below "environment" or in env/mysql.env.', zh: '启动时加上 -e "MYSQL_ROOT_PASSWORD=***"，Compose 中写在 environment 或 env/mysql.env 里。'}
    source: {class: 'MySQL', versions: 'all'}
    samples:
      - line: '[ERROR] [Entrypoint]: Database is uninitialized and password option is not specified'
  - id: reasons-config-mysqld.letter-case
    says: {en: 'MySQL 8 does not start: lower_case_table_names was changed', zh: 'MySQL 8 无法启动：修改了 lower_case_table_names'}
    reason: '^.*Different lower_case_table_names settings for server'
    trouble:
      severity: critical
      title: {en: 'MySQL 8 does not start: lower_case_table_names was changed', zh: 'MySQL 8 无法启动：修改了 lower_case_table_names'}
      cause: {en: 'This setting is fixed when the data directory is made.', zh: '该设置在初始化数据目录时确定，之后不可修改。'}
      remedy: {en: 'Undo the change in my.cnf. To really change it: mysqldump, an empty data directory, and import again.', zh: '在 my.cnf 中恢复原值。若确需修改：先 mysqldump 导出，用空数据目录重新初始化后导入。'}
    source: {class: 'MySQL', versions: 'all'}
    samples:
      - line: '[ERROR] [MY-011087] [Server] Different lower_case_table_names settings for server (''1'') and data dictionary (''0'').'
  - id: reasons-config-mysqld.data-in-use
    says: {en: 'another MySQL uses the same data directory', zh: '另一个 MySQL 正在使用同一数据目录'}
    reason: '^.*Unable to lock \./ibdata1 error'
    trouble:
      severity: critical
      title: {en: 'another MySQL uses the same data directory', zh: '另一个 MySQL 正在使用同一数据目录'}
      cause: {en: 'An old container or process still runs, or two containers share one volume.', zh: '旧容器或旧进程仍在运行，或两个容器共用一个卷。'}
      remedy: {en: 'docker ps -a and "pgrep -a mysqld" show it. End it, then start this one. Each MySQL needs its own directory.', zh: '用 docker ps -a 和 pgrep -a mysqld 查找并结束它，再启动当前实例。每个 MySQL 需要独立的数据目录。'}
    source: {class: 'MySQL', versions: 'all'}
    samples:
      - line: '[ERROR] [MY-012574] [InnoDB] Unable to lock ./ibdata1 error: 11'
      - line: 'InnoDB: Unable to lock ./ibdata1 error: 11'
  - id: reasons-config-mysqld.setting-unknown
    says: {en: 'MySQL does not know one of its settings and ends', zh: 'MySQL 不认识某项设置而退出'}
    reason: '^.*\[Server\] unknown variable ''(?<name>[^'']{1,120})'''
    trouble:
      severity: critical
      title: {en: 'MySQL does not know the setting {name} and ends', zh: 'MySQL 不认识设置 {name} 而退出'}
      cause: {en: 'It was dropped in this version. default_authentication_plugin e.g. is gone since 8.4.', zh: '该设置在当前版本中已移除，例如 8.4 起没有 default_authentication_plugin。'}
      remedy: {en: 'Take it out of my.cnf or the start command.', zh: '从 my.cnf 或启动命令中删除。'}
      last-resort: {risk: security, en: 'if you need the old way to log in, set mysql_native_password to ON (MySQL 8.4).', zh: 'MySQL 8.4 如需旧的认证方式，启用 mysql_native_password（值为 ON）。'}
    source: {class: 'MySQL', versions: 'all'}
    samples:
      - line: '[ERROR] [MY-000067] [Server] unknown variable ''default-authentication-plugin=mysql_native_password''.'
        fields: {name: 'default-authentication-plugin=mysql_native_password'}
  - id: reasons-config-mysqld.settings-ignored
    says: {en: 'MySQL ignores a settings file because everybody may change it', zh: 'MySQL 忽略了任何人都可写的配置文件'}
    reason: '^.*World-writable config file ''(?<name>[^'']{1,200})'' is ignored'
    trouble:
      severity: warning
      title: {en: 'MySQL ignores its settings file {name} because everybody may change it', zh: 'MySQL 忽略了配置文件 {name}，因为任何人都可修改'}
      cause: {en: 'The file is mounted from Windows, or was set to chmod 777.', zh: '从 Windows 挂载或执行过 chmod 777 的文件会如此。'}
      remedy: {en: 'chmod 644 on the file of the host, then restart MySQL. From Windows mount it read-only (:ro).', zh: '在宿主机对该文件执行 chmod 644 后重启 MySQL。Windows 上请以只读方式挂载（:ro）。'}
    source: {class: 'MySQL', versions: 'all'}
    samples:
      - line: 'mysqld: [Warning] World-writable config file ''/etc/mysql/conf.d/custom.cnf'' is ignored.'
        fields: {name: '/etc/mysql/conf.d/custom.cnf'}
  - id: reasons-config-mysqld.version-jump
    says: {en: 'this MySQL cannot use data of another version', zh: '该版本的 MySQL 无法使用其他版本的数据'}
    reason: '^.*(?:Invalid MySQL server upgrade: Cannot upgrade from|Unsupported redo log format|Downgrade is not supported|Upgrade after a crash is not supported)'
    trouble:
      severity: critical
      title: {en: 'this MySQL cannot use data of another version', zh: '该版本的 MySQL 无法使用其他版本的数据'}
      cause: {en: 'The image was changed, e.g. by the tag "latest". MySQL can upgrade from 5.7 to 8.0 and from 8.0 to 8.4, but it cannot skip a version or downgrade.', zh: '镜像版本发生了变化（例如使用 latest 标签）。MySQL 只能逐级升级：5.7 到 8.0，再到 8.4，不能跨级也不能降级。'}
      remedy: {en: 'Start the old version again (name it in the image, e.g. mysql:8.0.36), make a dump, and import it into the new one.', zh: '重新使用旧版本（在镜像中写明版本，例如 mysql:8.0.36），导出数据后导入新版本。'}
    source: {class: 'MySQL', versions: 'all'}
    samples:
      - line: '[ERROR] [MY-014061] [Server] Invalid MySQL server upgrade: Cannot upgrade from 50744 to 80400.'
      - line: '[ERROR] [MY-013090] [InnoDB] Unsupported redo log format (v0).'
      - line: '[ERROR] [MY-013171] [InnoDB] Cannot boot server version 80027 on data directory built by version 80100. Downgrade is not supported'
      - line: '[ERROR] [MY-012526] [InnoDB] Upgrade after a crash is not supported.'
  - id: reasons-config-mysqld.memory-policy
    says: {en: 'MySQL in a container may not choose where its memory is; harmless', zh: '容器中的 MySQL 无法设置内存策略，无害'}
    reason: '^.*mbind: Operation not permitted'
    trouble:
      severity: info
      title: {en: 'MySQL in a container is not allowed to set its memory policy; this is harmless', zh: '容器中的 MySQL 无法设置内存策略，无害'}
      cause: {en: 'Docker forbids this call by default, and MySQL works without it.', zh: 'Docker 默认禁止该调用，不影响 MySQL 运行。'}
      remedy: {en: 'There is nothing to do. cap_add: SYS_NICE makes the line go away.', zh: '无需处理。加上 cap_add: SYS_NICE 可消除该提示。'}
    source: {class: 'MySQL', versions: 'all'}
    samples:
      - line: 'mbind: Operation not permitted'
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
      remedy: {en: 'Write the whole path. It is conf/{setting:mysql-schema all}.', zh: '写明完整路径。脚本为 conf/{setting:mysql-schema all}。'}
    source: {class: 'MySQL', versions: 'all'}
    samples:
      - line: 'ERROR: Failed to open file ''mysql-schema.sql'', error: 2'
        fields: {name: 'mysql-schema.sql'}
  - id: reasons-usual-various.mysql-rights
    says: {en: 'MySQL may not read or write its own files', zh: 'MySQL 没有读写自身文件的权限'}
    reason: '^.*Operating system error number 13 in a file operation'
    trouble:
      severity: critical
      title: {en: 'MySQL is not allowed to read or write its own files', zh: 'MySQL 没有读写自身文件的权限'}
      cause: {en: 'The directory on the host belongs to another user, or SELinux forbids it.', zh: '主机上的目录属于其他用户，或被 SELinux 禁止。'}
      remedy: {en: 'Run: chown -R 999:999 DIRECTORY (the user of the image), and with SELinux add :Z after the volume.', zh: '执行 chown -R 999:999 目录（镜像使用的用户），启用 SELinux 时在卷后加上 :Z。'}
    source: {class: 'MySQL', versions: 'all'}
    samples:
      - line: '[ERROR] [MY-012592] [InnoDB] Operating system error number 13 in a file operation.'
