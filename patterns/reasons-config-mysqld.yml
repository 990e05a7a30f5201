# reasons-config-mysqld.yml: why the MySQL beside a Nacos server does not start, mostly in a container
patterns:
  - id: reasons-config-mysqld.directory-not-empty
    says: {en: 'MySQL does not start: its data directory holds files that are none of its own', zh: 'MySQL 无法启动：数据目录中有其他文件'}
    reason: '^.*--initialize specified but the data directory has files in it'
    trouble:
      severity: critical
      title: {en: 'MySQL does not start: its data directory holds files that do not belong to MySQL', zh: 'MySQL 无法启动：数据目录中有其他文件'}
      cause: {en: 'A first start was broken off, or the mounted directory was not empty (lost+found, .DS_Store).', zh: '首次启动被中断，或挂载目录不为空（lost+found、.DS_Store）。'}
      remedy: {en: 'If there is nothing in it that you need: docker compose down, mv ./mysql ./mysql.old, docker compose up -d. On a separate disk mount a directory below it.', zh: '若其中没有需要的数据：docker compose down，mv ./mysql ./mysql.old，再 docker compose up -d。使用独立磁盘时请挂载其下的子目录。'}
    source: {class: 'MySQL', versions: 'all'}
    samples:
      - line: '[ERROR] [MY-010457] [Server] --initialize specified but the data directory has files in it. Aborting.'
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
