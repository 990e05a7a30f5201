# The database that stores configurations, users and namespaces.
log: nacos-persistence
patterns:
  - id: nacos-persistence.error
    says: {en: 'the database, embedded or external', zh: '数据库（内嵌或外部）'}
    level: WARN
    log: [nacos-persistence, nacos, config, nacos-cluster]
    match: '^\[db-(?:other-)?error\](?! (?:master|slave) db | DataAccessException : caused: StatementCallback; bad SQL grammar \[SELECT COUNT\(\*\) FROM config_info_beta \]).*$'
    trouble:
      severity: warning
      unless: [starting]
      wraps: true
      title: {en: 'a statement to the database of {node} failed', zh: '{node} 的数据库语句执行失败'}
      cause: {en: 'Nacos could not read or write configurations, users or namespaces.', zh: 'Nacos 无法读写配置、用户或命名空间。'}
      remedy: {en: 'The text after [db-error] says why. Instances of services do not depend on the database.', zh: '[db-error] 之后的文字说明原因。服务实例不依赖数据库。'}
    source: {class: 'LocalDataSourceServiceImpl', versions: 'all'}
    samples:
      - line: '[db-error] DataAccessException : caused: StatementCallback; bad SQL grammar [SELECT COUNT(*) FROM users ];'
      - line: '[db-other-error]java.net.ConnectException: Connection refused'
    refuses:
      - '[db-error] master db 10.0.0.5 down.'
      - '[db-error] slave db 10.0.0.5 down.'
      - '[db-error] DataAccessException : caused: StatementCallback; bad SQL grammar [SELECT COUNT(*) FROM config_info_beta ];'
  - id: nacos-persistence.old-table-asked
    says: {en: 'the server checks whether an old table exists, which it no longer needs', zh: '服务端检查一张已不再需要的旧表是否存在'}
    level: ERROR
    log: [nacos-persistence, nacos, config, nacos-cluster]
    match: '^\[db-error\] DataAccessException : caused: StatementCallback; bad SQL grammar \[SELECT COUNT\(\*\) FROM config_info_beta \].*$'
    harmless: true
    source: {class: 'DistributedDatabaseOperateImpl', versions: '>=2.5.1'}
    samples:
      - line: '[db-error] DataAccessException : caused: StatementCallback; bad SQL grammar [SELECT COUNT(*) FROM config_info_beta ];caused: Table/View ''CONFIG_INFO_BETA'' does not exist.;caused: Table/View ''CONFIG_INFO_BETA'' does not exist.;'
  - id: nacos-persistence.master-down
    says: {en: 'the database did not pass a check, which is made every 10 s', zh: '数据库未通过每 10 秒一次的检查'}
    level: ERROR
    log: [nacos-persistence, nacos, config, nacos-cluster]
    match: '^\[db-error\] (?:master|slave) db (?<name>\S*) down\.?$'
    trouble:
      severity: warning
      topics: [host]
      after: {count: 2}
      about: name
      follows: [nacos-persistence.no-master, reasons-database.kind-unknown, reasons-database.kind-missing, reasons-database.plugin-old,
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
      title: {en: 'the database {name} failed a check of {node}', zh: '数据库 {name} 未通过 {node} 的检查'}
      cause: {en: 'The database is down or cannot be reached from this node. Nacos tests it every 10 s by reading the table config_info_beta (3.x: config_info_gray). Without the database nobody can change configurations, namespaces or users; instances of services do not depend on it.', zh: '数据库已停止，或本节点访问不到。Nacos 每 10 秒读一次表 config_info_beta（3.x 为 config_info_gray）来检查。数据库不可用时无法修改配置、命名空间和用户；服务实例不受影响。'}
      remedy: {en: 'Check that the database runs and that {this-host} reaches it; the error is in logs/config-fatal.log or logs/nacos-persistence.log. If configurations can still be published, the check itself fails: see that the table config_info_beta exists (3.x: config_info_gray); 2.3.0 also fails while it is empty.', zh: '确认数据库在运行且{this-host}可达；具体错误见 logs/config-fatal.log 或 logs/nacos-persistence.log。若仍能发布配置，则是检查本身失败：请确认 config_info_beta 表存在（3.x 为 config_info_gray）；2.3.0 在该表为空时也会失败。'}
      mistaken:
        versions: ['2.5.1']
        title: {en: 'this version wrongly reports the database {name} as down: it looks for the table config_info_beta', zh: '该版本误报数据库 {name} 不可用：它在查找表 config_info_beta'}
        cause: {en: 'The check in 2.5.1 reads the table config_info_beta, but the {setting:mysql-schema} of that version does not create it. The database is healthy if no other database error is logged.', zh: '2.5.1 的检查会读取 config_info_beta，而同版本的 {setting:mysql-schema} 并不创建该表。只要没有其他数据库错误，数据库就是正常的。'}
        remedy: {en: 'You need not do anything. To stop the messages, create config_info_beta from the 2.5.0 schema{if <2.5.2}, or upgrade to 2.5.2{/}.', zh: '无需处理。若要消除这些日志，可用 2.5.0 的建表语句创建 config_info_beta{if <2.5.2}，或升级到 2.5.2{/}。'}
      see: https://github.com/alibaba/nacos/issues/13538
    source: {class: 'ExternalDataSourceServiceImpl', versions: 'all'}
    samples:
      - line: '[db-error] master db 10.77.0.102 down'
        fields: {name: '10.77.0.102'}
      - line: '[db-error] master db 10.77.0.101 down.'
        fields: {name: '10.77.0.101'}
      - line: '[db-error] slave db  down.'
        fields: {name: ''}
  - id: nacos-persistence.load-failed
    says: {en: 'the database could not be opened', zh: '无法打开数据库'}
    level: ERROR
    log: [nacos-persistence, config]
    match: '^(?:\[db-load-error\]load jdbc\.properties error|\[ExternalDataSourceService\] datasource reload error.*)$'
    trouble:
      severity: critical
      wraps: true
      title: {en: '{node} cannot open its database', zh: '{node} 无法打开数据库'}
      cause: {en: 'The database in {setting:db.url.0} did not accept a connection when this node started. If an external database is configured, Nacos does not start without it.', zh: '启动时 {setting:db.url.0} 指向的数据库无法连接。配置了外部数据库时，连不上数据库 Nacos 就不能启动。'}
      remedy: {en: 'Check that the database runs and that {this-host} can reach it with {setting:db.url.0}, {setting:db.user.0} and {setting:db.password.0} from conf/application.properties. Then start this node again.', zh: '确认数据库正在运行，且{this-host}能用 conf/application.properties 中的 {setting:db.url.0}、{setting:db.user.0}、{setting:db.password.0} 连上，然后重新启动本节点。'}
    source: {class: 'ExternalDataSourceServiceImpl', versions: 'all'}
    samples:
      - line: '[db-load-error]load jdbc.properties error'
      - line: '[ExternalDataSourceService] datasource reload error'
  - id: nacos-persistence.no-master
    says: {en: 'no database accepts a write', zh: '没有可写的数据库'}
    level: ERROR
    log: [nacos-persistence, config]
    match: '^\[master-db\] master db (?:not found\.|access error)$'
    trouble:
      severity: warning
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
        reasons.host-unknown, reasons-server.pool-connection-closed, reasons.no-data-source]
      title: {en: '{node} finds no database that it can write to', zh: '{node} 找不到可写的数据库'}
      cause: {en: 'The database cannot be reached, is read-only, or has no tables. Nacos tests it with a harmless delete; while that fails, configurations, namespaces and users cannot be changed.', zh: '数据库不可达、只读，或缺少表。Nacos 用一条无害的删除语句测试数据库；测试失败期间无法修改配置、命名空间和用户。'}
      remedy: {en: 'Log in to the database of {setting:db.url.0} from {this-host}, and check that it is not read-only and has the tables of Nacos.', zh: '在{this-host}登录 {setting:db.url.0} 指向的数据库，确认它不是只读的，且已有 Nacos 的表。'}
    source: {class: 'ExternalDataSourceServiceImpl', versions: 'all'}
    samples:
      - line: '[master-db] master db not found.'
      - line: '[master-db] master db access error'
  - id: nacos-persistence.apply-failed
    says: {en: 'a change to the embedded database that the nodes share failed on this one', zh: '各节点共享的内嵌数据库变更在本节点执行失败'}
    level: WARN
    log: [nacos, nacos-persistence]
    match: '^onApply warn : log : .*$'
    trouble:
      severity: warning
      unless: [starting]
      title: {en: '{node} could not apply a change to its embedded database', zh: '{node} 未能在内嵌数据库中执行变更'}
      cause: {en: 'Each node applies the same changes. If this fails on a node, its configurations, namespaces or users differ from those of the others.', zh: '每个节点执行相同的变更。某个节点失败后，其配置、命名空间或用户会与其他节点不同。'}
      remedy: {en: 'The exception below the line says why. Check the disk of {node}; if configurations differ, publish them again.', zh: '下方的异常说明了原因。检查 {node} 的磁盘；若配置不一致，请重新发布。'}
    source: {class: 'DistributedDatabaseOperateImpl', versions: '>=1.3.2'}
    samples:
      - line: 'onApply warn : log : group: "nacos_config"'
  - id: nacos-persistence.schema-there
    says: {en: 'the embedded database has its tables already: they are made again at each start; normal', zh: '内嵌数据库的表已存在：每次启动都会重新执行建表语句，属正常'}
    level: WARN
    log: [nacos-persistence, nacos, config, nacos-cluster]
    match: '^(?:Lexical error at .*|Syntax error: .*|Column ''.*|Table/View ''.*|The statement was aborted .*)$'
    harmless: true
    source: {class: 'LocalDataSourceServiceImpl', versions: 'all'}
    samples:
      - line: 'Syntax error: Encountered "*" at line 1, column 1.'
      - line: 'Table/View ''USERS'' already exists in Schema ''NACOS''.'
      - line: 'Table/View ''ROLES'' already exists in Schema ''NACOS''.'
      - line: 'Table/View ''APP_LIST'' already exists in Schema ''NACOS''.'
      - line: 'Table/View ''CONFIG_INFO'' already exists in Schema ''NACOS''.'
      - line: 'Table/View ''TENANT_INFO'' already exists in Schema ''NACOS''.'
      - line: 'Lexical error at line 1, column 13.  Encountered: "`" (96), after : "".'
      - line: 'Column ''EXT_INFO'' already exists in Table/View ''"NACOS"."HIS_CONFIG_INFO"''.'
      - line: 'The statement was aborted because it would have caused a duplicate key value in a unique or primary key constraint or unique index identified by ''SQL261123071441010'' defined on ''USERS''.'
  - id: nacos-persistence.init
    says: {en: 'the embedded database is used', zh: '使用内嵌数据库'}
    level: INFO
    log: [nacos-persistence, config]
    match: '^use local db service for \w+$'
    source: {class: 'LocalDataSourceServiceImpl', versions: '>=2.3.0'}
    samples:
      - line: 'use local db service for init'
      - line: 'use local db service for reopenDerby'
  - id: nacos-persistence.setup
    says: {en: 'the database is opened, checked or failed', zh: '数据库的打开、检查或失败'}
    log: [nacos-persistence, config]
    match: '^(?:check master db\.|check db health\.|use StandaloneDatabaseOperateImpl)$'
    source: {class: 'ExternalDataSourceServiceImpl, StandaloneDatabaseOperateImpl', versions: '>=2.3.2'}
    samples:
      - line: 'check master db.'
      - line: 'check db health.'
      - line: 'use StandaloneDatabaseOperateImpl'
  - id: nacos-persistence.older-settings
    says: {en: 'a database setting has its older name, which still works', zh: '数据库配置使用了旧名称，仍然有效'}
    level: WARN
    match: '^(?:\[DatasourceConfigResolver\] Legacy datasource configuration .*|\[DatasourceDialectPluginTypePolicy\] .* is read from legacy property .*)$'
    harmless: true
    source: {class: 'DatasourceConfigResolver, DatasourceDialectPluginTypePolicy', versions: '>=3.2.0', basis: log}
    samples:
      - line: '[DatasourceConfigResolver] Legacy datasource configuration ''db.num'' is configured; prefer ''nacos.plugin.datasource.db.*''.'
      - line: '[DatasourceDialectPluginTypePolicy] Datasource dialect selection ''mysql'' is read from legacy property ''spring.sql.init.platform''.'
  - id: nacos-persistence.driver
    says: {en: 'the database driver is chosen', zh: '选择数据库驱动'}
    level: INFO
    match: '^(?:\[ExternalDataSourceProperties\] Use default driver .*)$'
    source: {class: 'ExternalDataSourceProperties', versions: '>=3.2.0', basis: log}
    samples:
      - line: '[ExternalDataSourceProperties] Use default driver class name `com.mysql.cj.jdbc.Driver` provided by DatabaseDialect `mysql`'
  - id: nacos-persistence.setup-failed
    says: {en: 'the database is opened, checked or failed', zh: '数据库的打开、检查或失败', errors: true}
    log: [nacos-persistence, config]
    match: '^(?:\[master-db\] (?!master db ).*|row mapper .* conflicts, [^\s]*+ will be replaced by .*|An exception occurred when external data was imported into Derby :.*)$'
    source: {class: 'ExternalDataSourceServiceImpl, RowMapperManager, StandaloneDatabaseOperateImpl', versions: '>=2.3.2'}
    samples:
      - line: '[master-db] http://10.0.0.2:8848/nacos/v1/ns/raft/vote'
      - line: 'row mapper com.alibaba.nacos.core.Handler conflicts, com.alibaba.nacos.core.Handler will be replaced by com.alibaba.nacos.core.Handler'
      - line: 'An exception occurred when external data was imported into Derby : '
    refuses:
      - '[master-db] master db not found.'
  - id: nacos-persistence.statements
    says: {en: 'statements to the embedded store (at DEBUG)', zh: '内嵌存储执行的语句（DEBUG）'}
    level: DEBUG
    log: [nacos-persistence, nacos, config]
    match: '^(?:current (?:sql|args) : .*|(?:queryOne|queryMany|modifyRequests|getData|onApply) info : .*|SQL update affected .* rows |Roll back transaction for .*)$'
    source: {class: 'BaseDatabaseOperate, DistributedDatabaseOperateImpl', versions: '>=1.3.0'}
    samples:
      - line: 'current sql : SELECT 1'
      - line: 'current args : [1]'
      - line: 'queryOne info : sql : SELECT 1'
      - line: 'queryMany info : sql : SELECT 1, args : [1]'
      - line: 'modifyRequests info : []'
      - line: 'getData info : selectRequest : a'
      - line: 'onApply info : log : a'
      - line: 'SQL update affected 1 rows '
      - line: 'Roll back transaction for sql error'
