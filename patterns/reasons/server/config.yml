# Errors of the configuration module and of namespaces.
patterns:
  - id: reasons-about-servers.publish-refused
    says: {en: 'the database refused a new configuration', zh: '数据库拒绝保存新配置'}
    reason: '^.*\bat com\.alibaba\.nacos\.config\.server\.service\.repository\.extrnal\.External\w{1,40}PersistServiceImpl\.(?:lambda\$)?updateConfigInfo'
    trouble:
      severity: warning
      topics: [nacos]
      title: {en: 'Nacos failed while it saved a configuration to its database', zh: 'Nacos 向数据库保存配置时失败'}
      cause: {en: 'The column encrypted_data_key must not be empty, and Nacos 2.0 does not fill it. Nacos then tries to update the configuration and finds none.', zh: 'encrypted_data_key 列不允许为空，而 Nacos 2.0 不写入该列。随后 Nacos 改为更新该配置，却找不到它。'}
      remedy: {en: 'Read the error of the database in logs/config-fatal.log. If it names encrypted_data_key, run in MySQL: ALTER TABLE config_info MODIFY encrypted_data_key text; and the same for his_config_info. Otherwise compare all columns with the schema of the installed version (MySQL: conf/{setting:mysql-schema}; other databases: the file of their plugin).', zh: '在 logs/config-fatal.log 中查看数据库的报错。若提到 encrypted_data_key，请在 MySQL 中执行 ALTER TABLE config_info MODIFY encrypted_data_key text; 并对 his_config_info 做同样修改。否则对照所装版本的建表脚本（MySQL：conf/{setting:mysql-schema}；其他数据库：其插件自带的脚本）检查各列。'}
      see: https://github.com/alibaba/nacos/issues/8079
    source: {class: 'ExternalStoragePersistServiceImpl, ExternalConfigInfoPersistServiceImpl', versions: '2.0–2.2'}
    samples:
      - line: 'at com.alibaba.nacos.config.server.service.repository.extrnal.ExternalStoragePersistServiceImpl.lambda$updateConfigInfo$1(ExternalStoragePersistServiceImpl.java:235)'
      - line: 'at com.alibaba.nacos.config.server.service.repository.extrnal.ExternalConfigInfoPersistServiceImpl.lambda$updateConfigInfo$1(ExternalConfigInfoPersistServiceImpl.java:481)'
    refuses:
      - 'at com.alibaba.nacos.config.server.service.repository.extrnal.ExternalStoragePersistServiceImpl.addConfigInfoAtomic(ExternalStoragePersistServiceImpl.java:1963)'
  - id: reasons-about-servers.publish-lost
    says: {en: 'the database refused a new configuration', zh: '数据库拒绝保存新配置'}
    reason: '^.*expected config info\[dataid:(?<name>[^,\]]{0,256}), ?group:[^\]]{0,300}\] but not found'
    trouble:
      severity: warning
      title: {en: 'the configuration {name} was not saved: the database refused it', zh: '配置 {name} 没有保存：数据库拒绝写入'}
      cause: {en: 'Nacos could not add it, then tried to update it and found none. Usually a column of config_info does not fit this version, or the datasource plugin is for another version.', zh: 'Nacos 新增失败后改为更新，却找不到该配置。多因 config_info 的某列或数据源插件与当前版本不匹配。'}
      remedy: {en: 'logs/config-fatal.log has the database error. Compare the tables with the schema of the installed version (MySQL: conf/{setting:mysql-schema}; Derby: conf/{setting:derby-schema}; other databases: the file of their plugin), above all the column encrypted_data_key, which needs a default or has to allow NULL.', zh: '数据库的原始报错见 logs/config-fatal.log。对照所装版本的建表脚本（MySQL：conf/{setting:mysql-schema}；Derby：conf/{setting:derby-schema}；其他数据库：其插件自带的脚本）检查表结构，尤其是 encrypted_data_key 列：必须有默认值或允许为 NULL。'}
    source: {class: 'ExternalConfigInfoPersistServiceImpl', versions: '>=2.2.0'}
    samples:
      - line: 'expected config info[dataid:app.yaml, group:DEFAULT_GROUP, tenent:] but not found.'
        fields: {name: 'app.yaml'}
  - id: reasons-about-servers.listen-lost
    says: {en: 'Nacos failed while it looked for changed configurations for a client, which asks again', zh: 'Nacos 为客户端检查配置变更时失败，客户端会重新请求'}
    reason: '^.*\bat com\.alibaba\.nacos\.(?:core\.utils\.StringPool\.get|config\.server\.service\.ConfigCacheService\.getContentMd5)\('
    trouble:
      severity: notice
      topics: [nacos]
      title: {en: 'Nacos failed while it looked for changed configurations for a client, which asks again', zh: 'Nacos 为客户端检查配置变更时失败，客户端会重新请求'}
      cause: {en: 'Two requests collided in a cache of Nacos. This is a bug in versions before 2.3.0.', zh: '两个请求同时访问 Nacos 的同一缓存，这是 2.3.0 以前版本的缺陷。'}
      remedy: {en: 'If the application works, you can ignore a few lines a day. {if <2.3}Update to 2.3.0 or later to be rid of them.{/}', zh: '若应用运行正常，每天少量出现无需处理。{if <2.3}升级到 2.3.0 及以后版本即可消除。{/}'}
      see: https://github.com/alibaba/nacos/issues/12635
    source: {class: 'StringPool, ConfigCacheService', versions: '2.0–2.2'}
    samples:
      - line: 'at com.alibaba.nacos.core.utils.StringPool.get(StringPool.java:52)'
      - line: 'at com.alibaba.nacos.config.server.service.ConfigCacheService.getContentMd5(ConfigCacheService.java:574)'
  - id: reasons-about-servers.change-plugin
    says: {en: 'a plugin refused the change of a configuration, and Nacos could not say so', zh: '插件拒绝了配置变更，而 Nacos 未能返回原因'}
    reason: '^.*com\.alibaba\.nacos\.\S{1,60}RestResult cannot be cast to .{0,8}java\.lang\.Boolean'
    trouble:
      severity: warning
      topics: [nacos]
      title: {en: 'a plugin refused the change of a configuration, and Nacos could not say why', zh: '插件拒绝了配置变更，而 Nacos 未能返回原因'}
      cause: {en: 'A plugin that checks changes (webhook, whitelist, file format) refused it, or the change itself failed. Before 3.0.1 Nacos cannot handle that answer.', zh: '检查配置变更的插件（webhook、白名单、文件格式）拒绝了变更，或变更本身失败。3.0.1 以前的版本无法处理该结果。'}
      remedy: {en: 'Look for "config change join point failed" in logs/nacos.log just before it. To continue without the plugin set nacos.core.config.plugin.NAME.enabled=false (NAME: webhook, whitelist, fileformatcheck).', zh: '在 logs/nacos.log 中查看此前的 config change join point failed。若要停用插件，设置 nacos.core.config.plugin.NAME.enabled=false（NAME 为 webhook、whitelist、fileformatcheck）。'}
      see: https://github.com/alibaba/nacos/issues/13249
    source: {class: 'ConfigChangeAspect', versions: '2.3.0–3.0.0'}
    samples:
      - line: 'java.lang.ClassCastException: com.alibaba.nacos.common.model.RestResult cannot be cast to java.lang.Boolean'
      - line: 'java.lang.ClassCastException: class com.alibaba.nacos.common.model.RestResult cannot be cast to class java.lang.Boolean'
  - id: reasons-about-servers.added-already
    says: {en: 'Nacos could not add a configuration, mostly because it exists', zh: 'Nacos 无法新增配置，多因配置已存在'}
    reason: '^.*\bat com\.alibaba\.nacos\.config\.server\.service\.repository\.\w{1,20}\.\w{1,60}\.addConfigInfo(?:Atomic)?\('
    trouble:
      severity: notice
      topics: [nacos]
      title: {en: 'Nacos could not add a configuration, usually because it exists', zh: 'Nacos 无法新增配置，多因配置已存在'}
      cause: {en: 'Before 2.3.2 Nacos adds each published configuration first, and changes it when the database says that it is there (DuplicateKeyException).', zh: '2.3.2 以前的 Nacos 发布配置时先尝试新增，数据库提示已存在（DuplicateKeyException）后再更新。'}
      remedy: {en: 'With DuplicateKeyException there is nothing to do. Otherwise read the database error above this line.', zh: '若为 DuplicateKeyException 则无需处理，否则请查看该行上方数据库的报错。'}
      see: https://github.com/alibaba/nacos/issues/5504
    source: {class: 'ExternalStoragePersistServiceImpl', versions: '1.x–2.3.1', basis: log}
    samples:
      - line: 'at com.alibaba.nacos.config.server.service.repository.extrnal.ExternalStoragePersistServiceImpl.addConfigInfoAtomic(ExternalStoragePersistServiceImpl.java:1963)'
  - id: reasons-config-errors.disk-full-exit
    says: {en: 'the disk of this node is full: the server ended itself', zh: '本节点磁盘已满，服务端自行退出'}
    reason: '^.*Local Disk Full,Exit'
    trouble:
      severity: critical
      title: {en: 'the disk of this node is full: the server shut down', zh: '本节点磁盘已满，服务端自行退出'}
      cause: {en: 'The server could not store a configuration under data/, and exited so that it does not serve old ones.', zh: '无法在 data/ 下保存配置，为避免提供旧数据而退出。'}
      remedy: {en: 'See "df -h" and "df -i". Remove old files in logs/ (access logs first), then start the node. server.tomcat.accesslog.max-days=7 keeps it from coming back.', zh: '用 df -h 和 df -i 检查，先清理 logs/ 中的旧文件（尤其是访问日志），再启动节点。设置 server.tomcat.accesslog.max-days=7 可避免再次发生。'}
    source: {class: 'Nacos', versions: 'all'}
    samples:
      - line: 'ERROR Local Disk Full,Exit'
  - id: reasons-config-errors.file-name-long
    says: {en: 'a name is too long for the disk', zh: '文件名超过磁盘允许的长度'}
    reason: '^.*\((?:File name too long|文件名过长)\)'
    trouble:
      severity: warning
      title: {en: 'a name is too long for the disk', zh: '文件名超过磁盘允许的长度'}
      cause: {en: 'A file name may have 255 bytes, and a Chinese character takes three. Nacos makes files named after Data ID and group.', zh: '文件名最长 255 字节，一个汉字占三个字节，而 Nacos 会以 Data ID 和分组命名文件。'}
      remedy: {en: 'Shorten the Data ID, or write it without Chinese characters.', zh: '缩短 Data ID，或避免使用中文。'}
      unless: [unattributed]
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'java.io.FileNotFoundException: /home/nacos/data/config-data/DEFAULT_GROUP/a (File name too long)'
      - line: 'java.io.FileNotFoundException: /home/nacos/data/config-data/DEFAULT_GROUP/a (文件名过长)'
  - id: reasons-config-errors.file-in-the-way
    says: {en: 'a file is where a directory has to be', zh: '应为目录的位置存在同名文件'}
    reason: '^.*\((?:Not a directory|不是目录)\)'
    trouble:
      severity: warning
      title: {en: 'a path is a file, but a directory is expected', zh: '应为目录的位置存在同名文件'}
      cause: {en: 'Somebody made or copied a file of this name, or a file was mounted there.', zh: '有人创建或复制了同名文件，或把文件挂载到了该处。'}
      remedy: {en: 'The line names the path. Move the file away and start the program again.', zh: '该行给出了路径，移走该文件后重新启动程序。'}
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'java.io.FileNotFoundException: /home/nacos/data/tenant-config-data/dev/app.yaml (Not a directory)'
      - line: 'java.io.FileNotFoundException: /home/nacos/data/tenant-config-data/dev/app.yaml (不是目录)'
  - id: reasons-config-errors.member-without-port
    says: {en: 'a Nacos that failed to open its port is still running', zh: '未能打开端口的 Nacos 进程仍在运行'}
    reason: '^.*\bunhealthIp:[\d.]{7,15}, unhealthCount:'
    trouble:
      severity: warning
      topics: [nacos]
      unless: [starting]
      title: {en: 'a process of Nacos ran without having opened its port', zh: '一个 Nacos 进程在未打开端口的情况下运行'}
      cause: {en: 'Its web server did not start, but the process did not end. It knows no port of its own, and checks itself without one.', zh: '其 Web 服务器没有启动，但进程并未退出。它不知道自己的端口，仍在不带端口地检查自己。'}
      remedy: {en: 'List the processes of Nacos (jps -l), and end the one that does not listen on a port (ss -ltnp; Windows: netstat -ano). If another one serves, leave that running.', zh: '列出 Nacos 进程（jps -l），结束其中没有监听端口的那个（ss -ltnp；Windows：netstat -ano）。若另一个进程正常服务，请保留它。'}
    source: {class: 'ServerListService', versions: 'all'}
    samples:
      - line: 'unhealthIp:10.0.0.7, unhealthCount:13'
  - id: reasons-config-errors.member-unhealthy
    says: {en: 'a member does not answer the health check', zh: '某个成员未响应健康检查'}
    reason: '^.*\bunhealthIp:(?<peer>[\w.-]{1,128}:\d{2,5}), unhealthCount:'
    trouble:
      severity: warning
      topics: [nacos, peer]
      about: peer
      unless: [starting, disturbed]
      title: {en: 'Nacos does not reach the member {peer}', zh: 'Nacos 无法访问成员 {peer}'}
      cause: {en: 'Nacos up to 1.2 checks each member every 5 s. A single server checks itself, at the address that it had when it started. While this fails, clients do not get changed configurations.', zh: '1.2 及之前的 Nacos 每 5 秒检查一次各成员。单机节点按启动时的地址检查自己。检查失败期间，客户端收不到配置变更。'}
      remedy: {en: 'While this lasts, {if cluster}the clients of that member{/}{if standalone}clients{/} get no changed configurations. {if cluster}If it is another node, {if !pod}start it{/}{if pod}find out why its pod is not ready,{/} or take it out of cluster.conf.{/} A single server checks itself: if the machine has another address now, restart Nacos, and set a fixed one with {setting:inetutils.ip-address}. Otherwise try curl http://{peer}{path:readiness} on this machine, and look for a proxy, firewall or VPN.', zh: '在此期间，{if cluster}该成员的{/}客户端收不到配置变更。{if cluster}若它是另一个节点，请{if !pod}启动它{/}{if pod}查明其 Pod 未就绪的原因{/}或将其从 cluster.conf 中移除。{/}单机服务端检查的是自己：若机器地址已变，请重启 Nacos，并用 {setting:inetutils.ip-address} 固定地址。否则在本机执行 curl http://{peer}{path:readiness}，并检查代理、防火墙或 VPN。'}
      in-cluster: {en: 'While this lasts, the clients of that member get no changed configurations. If it is another node, {if !pod}start it{/}{if pod}find out why its pod is not ready,{/} or take it out of cluster.conf. Otherwise try curl http://{peer}{path:readiness} on this machine, and look for a proxy, firewall or VPN.', zh: '在此期间，该成员的客户端收不到配置变更。若它是另一个节点，请{if !pod}启动它{/}{if pod}查明其 Pod 未就绪的原因{/}或将其从 cluster.conf 中移除。否则在本机执行 curl http://{peer}{path:readiness}，并检查代理、防火墙或 VPN。'}
    source: {class: 'ServerListService', versions: 'all'}
    samples:
      - line: 'unhealthIp:10.0.0.7:8848, unhealthCount:13'
        fields: {peer: '10.0.0.7:8848'}
  - id: reasons-config-errors.node-not-told
    says: {en: 'another node was not notified of a changed configuration', zh: '配置变更没有通知到另一个节点'}
    reason: '^.*\[notify-(?:error|exception|retry)\] ?(?:target:)?(?<peer>[\w.-]{1,128}:\d{2,5})(?!.{0,2000}(?:Too many open files|No space left on device|OutOfMemoryError))'
    trouble:
      severity: warning
      topics: [peer]
      title: {en: 'a changed configuration was not announced to {peer}', zh: '配置变更未能通知到 {peer}'}
      cause: {en: 'It is down, starts up, or does not answer on its gRPC port (9849). Clients that are connected to it still get the old text.', zh: '该节点不可用、正在启动，或其 gRPC 端口（9849）没有响应。连接到它的客户端仍会读到旧配置。'}
      remedy: {en: 'A standalone server notifies itself: if its machine got a new address, restart it. {if cluster}In a cluster Nacos tries again.{/} If this continues: nc -vz {peer}, the same with the port + 1001{if cluster}, and check that node{/}. Afterwards publish the configuration once more.', zh: '单机模式下它通知的是自己：若机器地址已变，请重启。{if cluster}集群中 Nacos 会重试；{/}若持续出现：执行 nc -vz {peer}，端口 +1001 再试一次{if cluster}，并检查该节点{/}。之后重新发布该配置。'}
      in-cluster: {en: 'In a cluster Nacos tries again. If this continues: nc -vz {peer}, the same with the port + 1001, and check that node. Afterwards publish the configuration once more.', zh: '集群中 Nacos 会重试；若持续出现：执行 nc -vz {peer}，端口 +1001 再试一次，并检查该节点。之后重新发布该配置。'}
      unless: [starting, disturbed, internal]
    source: {class: 'Nacos', versions: 'all'}
    samples:
      - line: '[notify-error] target:10.0.0.2:8848 dataId:app.yaml group:DEFAULT_GROUP ts:1700000000000 code:500'
        fields: {peer: '10.0.0.2:8848'}
      - line: '[notify-exception] target:10.0.0.2:8848 dataId:app.yaml group:DEFAULT_GROUP ts:1700000000000 ex:x'
        fields: {peer: '10.0.0.2:8848'}
      - line: '[notify-retry] target:10.0.0.2:8848 dataId:app.yaml group:DEFAULT_GROUP ts:1700000000000'
        fields: {peer: '10.0.0.2:8848'}
    refuses:
      - '[notify-error] target:10.0.0.2:8848 dataId:app.yaml group:DEFAULT_GROUP ts:1700000000000 code:500: Too many open files'
      - '[notify-error] target:10.0.0.2:8848 dataId:app.yaml group:DEFAULT_GROUP ts:1700000000000 code:500: No space left on device'
      - '[notify-error] target:10.0.0.2:8848 dataId:app.yaml group:DEFAULT_GROUP ts:1700000000000 code:500: java.lang.OutOfMemoryError: Java heap space'
  - id: reasons-config-errors.counting
    says: {en: 'Nacos could not count the configurations for its quotas', zh: 'Nacos 统计配置数量失败'}
    reason: '^.*\[capacityManagement\] (?:isLimited|correctUsage|insertOrUpdateUsage|getCurrentSize|rollback) {0,3}$'
    trouble:
      severity: notice
      topics: [nacos]
      title: {en: 'Nacos could not count the configurations for its quotas', zh: 'Nacos 统计配置数量失败'}
      cause: {en: 'The database refused a statement; the lines below say why. Publishing continues without the check.', zh: '数据库拒绝了某条语句，原因见下方各行。发布配置不受影响，只是跳过了检查。'}
      remedy: {en: 'If it happens often, check that the tables group_capacity and tenant_capacity are there as in conf/{setting:mysql-schema}, or set isManageCapacity=false.', zh: '若经常出现，确认 group_capacity 和 tenant_capacity 表与 conf/{setting:mysql-schema} 一致，或设置 isManageCapacity=false。'}
      wraps: true
    source: {class: 'Nacos', versions: 'all'}
    samples:
      - line: '[capacityManagement] isLimited '
      - line: '[capacityManagement] correctUsage '
      - line: '[capacityManagement] insertOrUpdateUsage '
      - line: '[capacityManagement] getCurrentSize '
      - line: '[capacityManagement] rollback '
  - id: reasons-config-errors.retention
    says: {en: 'the setting nacos.config.retention.days is no number', zh: '配置项 nacos.config.retention.days 不是数字'}
    reason: '^.*read nacos\.config\.retention\.days wrong'
    trouble:
      severity: notice
      title: {en: 'the setting nacos.config.retention.days is not a number', zh: '配置项 nacos.config.retention.days 不是数字'}
      cause: {en: 'Nacos uses 30 days instead.', zh: 'Nacos 改用 30 天。'}
      remedy: {en: 'Write a number without a unit, e.g. {setting:config.retention.days}=30', zh: '填写不带单位的数字，例如 {setting:config.retention.days}=30'}
    source: {class: 'Nacos', versions: 'all'}
    samples:
      - line: 'ERROR read nacos.config.retention.days wrong'
  - id: reasons-config-errors.switch-wrong
    says: {en: 'a switch of the configuration module has a wrong value', zh: '配置模块的某个开关值有误'}
    reason: '^.*corrupt switch (?:value|record) (?<name>\S{1,100})'
    trouble:
      severity: notice
      title: {en: 'a switch of the configuration module has a wrong value: {name}', zh: '配置模块的开关值有误：{name}'}
      cause: {en: 'It is in the configuration com.alibaba.nacos.meta.switch, where each line has to be name=number.', zh: '它写在配置 com.alibaba.nacos.meta.switch 中，每行格式应为 名称=数字。'}
      remedy: {en: 'Correct the line there, or delete that configuration: then the defaults apply.', zh: '修正该行，或删除该配置以恢复默认值。'}
    source: {class: 'Nacos', versions: 'all'}
    samples:
      - line: 'corrupt switch value isFixedPolling=yes'
        fields: {name: 'isFixedPolling=yes'}
      - line: 'corrupt switch record isFixedPolling'
        fields: {name: 'isFixedPolling'}
  - id: reasons-config-errors.request-failed
    before: [reasons-config-errors.derby-import]
    says: {en: 'a request to this server failed; the next lines say why', zh: '服务端处理请求失败，原因见后续各行'}
    reason: '^.*\bCONSOLE (?<name>/\S{1,200})$'
    trouble:
      severity: notice
      title: {en: 'the request {name} failed; the next lines say why', zh: '请求 {name} 处理失败，原因见后续各行'}
      cause: {en: 'The database refused a statement, or a parameter was missing.', zh: '数据库拒绝了语句，或缺少参数。'}
      remedy: {en: 'Read the exception below it, above all its last "Caused by". A NullPointerException or ClassCastException in the code of Nacos is usually a bug of that version: try the latest patch release.', zh: '查看其下方的异常，重点是最后一个 Caused by。若是 Nacos 代码中的 NullPointerException 或 ClassCastException，通常是该版本的缺陷，请尝试最新的补丁版本。'}
      wraps: true
    source: {class: 'Nacos', versions: 'all', basis: log}
    samples:
      - line: 'ERROR CONSOLE /nacos/v3/admin/ai/mcp/list'
        fields: {name: '/nacos/v3/admin/ai/mcp/list'}
  - id: reasons-config-errors.derby-import
    aliases: [reasons-core.data-import]
    says: {en: 'the import into the embedded database failed', zh: '向内嵌数据库导入数据失败'}
    reason: '^.*(?:external data was imported into Derby|data import has error ?:)'
    trouble:
      severity: notice
      title: {en: 'the import into the embedded database failed', zh: '向内嵌数据库导入数据失败'}
      cause: {en: 'The file has statements of MySQL that Derby does not know, or rows that already exist.', zh: '文件中有 Derby 不支持的 MySQL 语句，或数据已存在。'}
      remedy: {en: 'Import configurations by the console instead (Import, with the zip of "Export").', zh: '请改用控制台导入（使用“导出”生成的 zip）。'}
      wraps: true
    source: {class: 'Nacos', versions: 'all'}
    samples:
      - line: 'An exception occurred when external data was imported into Derby : '
      - line: '2026-03-01 10:00:00,123 ERROR data import has error :'
  - id: reasons-config-errors.ldap-login
    says: {en: 'a login by the directory (LDAP) failed', zh: '通过目录服务（LDAP）登录失败'}
    reason: '^.*\[LDAP-LOGIN\] failed'
    trouble:
      severity: notice
      title: {en: 'a login by the directory (LDAP) failed', zh: '通过目录服务（LDAP）登录失败'}
      cause: {en: 'The lines below say why: mostly a wrong password, or a wrong {setting:ldap}.* setting if nobody can log in.', zh: '原因见下方各行：多为密码错误；若所有人都无法登录，则是 {setting:ldap}.* 配置有误。'}
      remedy: {en: 'Test the same user: ldapsearch -x -H ldap://ldap.example:389 -D USER-DN -W -b BASE-DN', zh: '用同一用户测试：ldapsearch -x -H ldap://主机:389 -D 用户DN -W -b 根DN'}
      unless: [application]
      wraps: true
    source: {class: 'Nacos', versions: 'all'}
    samples:
      - line: '[LDAP-LOGIN] failed'
  - id: reasons-config-errors.ldap-no-answer
    says: {en: 'the directory (LDAP) does not answer or closes the connection', zh: '目录服务（LDAP）没有响应或关闭了连接'}
    reason: '^.*(?:LDAP Service connect timeout|ServiceUnavailableException: \S{1,128}; socket closed)'
    trouble:
      severity: warning
      unless: [application]
      title: {en: 'the directory (LDAP) does not answer or closes the connection', zh: '目录服务（LDAP）没有响应或关闭了连接'}
      cause: {en: 'The address or port is wrong, a firewall is in the way, or it is busy. Nacos waits {setting:ldap.timeout} (3000 ms).', zh: '地址或端口有误、被防火墙拦截或服务繁忙。Nacos 的等待时间为 {setting:ldap.timeout}（3000 毫秒）。'}
      remedy: {en: 'nc -vz HOST 389. Port 636 needs ldaps:// in {setting:ldap.url}.', zh: '测试 nc -vz 主机 389。使用 636 端口时，{setting:ldap.url} 需写 ldaps://。'}
    source: {class: 'LDAP', versions: 'all'}
    samples:
      - line: 'java.lang.RuntimeException: LDAP Service connect timeout'
      - line: 'javax.naming.ServiceUnavailableException: ldap.example.com:389; socket closed'
  - id: reasons-config-errors.not-decrypted
    before: [reasons-java-spring.padding]
    says: {en: 'a text could not be decrypted: the key is another one', zh: '解密失败：密钥不一致'}
    reason: '^.*(?:BadPaddingException: Given final block not properly padded|AEADBadTagException: Tag mismatch)'
    trouble:
      severity: warning
      title: {en: 'a text could not be decrypted: the key is different', zh: '解密失败：密钥不一致'}
      cause: {en: 'Server and client, or two nodes, use different keys; or the text was changed after it was encrypted.', zh: '服务端与客户端或两个节点使用了不同的密钥，或密文被修改过。'}
      remedy: {en: 'Use the same key and encryption plugin on {if cluster}all nodes{/}{if standalone}the server{/} and clients, then publish the configuration (cipher-…) again. For jasypt compare jasypt.encryptor.password.', zh: '{if cluster}所有节点{/}{if standalone}服务端{/}和客户端使用相同的密钥和加密插件，然后重新发布该配置（cipher-…）。使用 jasypt 时核对 jasypt.encryptor.password。'}
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'javax.crypto.BadPaddingException: Given final block not properly padded. Such issues can arise if a bad key is used during decryption.'
      - line: 'javax.crypto.AEADBadTagException: Tag mismatch!'
  - id: reasons-config-errors.key-size
    before: [reasons-java-spring.padding]
    says: {en: 'this Java does not encrypt with keys as long as this', zh: '该 Java 不支持这么长的加密密钥'}
    reason: '^.*InvalidKeyException: Illegal key size'
    trouble:
      severity: critical
      title: {en: 'this Java does not support such long keys', zh: '该 Java 不支持这么长的加密密钥'}
      cause: {en: 'Java 8 before update 161 allows 128 bits only.', zh: 'Java 8 的 161 更新版以前只允许 128 位。'}
      remedy: {en: 'Install the latest update of Java 8, or Java 17.', zh: '升级到 Java 8 的最新更新版或 Java 17。'}
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'java.security.InvalidKeyException: Illegal key size'
  - id: reasons-config-errors.not-deserialized
    says: {en: 'Nacos could not read a message', zh: 'Nacos 无法解析收到的消息'}
    reason: '^.*Nacos deserialize (?:for class \[(?!\S{0,60}PushReceiver\$PushPacket)[^\]]{1,200}\] )?failed'
    trouble:
      severity: notice
      topics: [nacos]
      title: {en: 'Nacos could not read a message', zh: 'Nacos 无法解析收到的消息'}
      cause: {en: 'Sender and receiver are of different versions, or something other than Nacos answered, e.g. the page of a proxy.', zh: '收发双方版本不同，或响应的不是 Nacos（例如代理返回的网页）。'}
      remedy: {en: 'Repeat the request with curl and look at the answer: a proxy, or a server that only imitates Nacos, may send another format. Otherwise{if cluster} bring all nodes to one version, and{/} in an application use one version of nacos-client, nacos-api and nacos-common: mvn dependency:tree | grep nacos', zh: '用 curl 重发该请求并查看响应：代理或兼容 Nacos 的其他服务端可能返回别的格式。否则请{if cluster}将所有节点升级到同一版本，并{/}在应用中统一 nacos-client、nacos-api、nacos-common 的版本：mvn dependency:tree | grep nacos'}
    source: {class: 'Nacos', versions: 'all'}
    samples:
      - line: 'com.alibaba.nacos.api.exception.runtime.NacosDeserializationException: errCode: 101, errMsg: Nacos deserialize failed. '
      - line: 'com.alibaba.nacos.api.exception.runtime.NacosDeserializationException: errCode: 101, errMsg: Nacos deserialize for class [java.util.Map] failed. '
    refuses:
      - 'errCode: 101, errMsg: Nacos deserialize for class [com.alibaba.nacos.client.naming.core.PushReceiver$PushPacket] failed. '
  - id: reasons-config-errors.two-controllers
    before: [reasons-java-web.ambiguous-mapping]
    says: {en: 'two parts of the program want to answer the same requests', zh: '两个模块映射了相同的请求路径'}
    reason: '^.*Ambiguous mapping\. Cannot map ''(?<name>[\w.-]{1,100})'''
    trouble:
      severity: critical
      title: {en: 'two parts of the program want to answer the same requests ({name})', zh: '两个模块映射了相同的请求路径（{name}）'}
      cause: {en: 'On a Nacos server a jar file exists twice or in two versions, e.g. in plugins/. In an application two controllers have one path.', zh: 'Nacos 服务端通常是 plugins/ 中有重复或不同版本的 jar；应用则是两个 Controller 使用了同一路径。'}
      remedy: {en: 'Leave one version of each jar in plugins/. In an application the line names both methods: change the path of one.', zh: 'plugins/ 中每个 jar 只保留一个版本。应用中该行会给出两个方法，修改其中一个的路径。'}
    source: {class: 'Spring MVC', versions: 'all'}
    samples:
      - line: 'java.lang.IllegalStateException: Ambiguous mapping. Cannot map ''userController'' method'
        fields: {name: 'userController'}
      - line: 'java.lang.IllegalStateException: Ambiguous mapping. Cannot map ''orderController'' method '
        fields: {name: 'orderController'}
  - id: reasons-config-errors.zip-damaged
    says: {en: 'a zip or jar file is damaged', zh: 'zip 或 jar 文件已损坏'}
    reason: '^.*ZipException: (?:invalid entry CRC|invalid stored block lengths|invalid distance too far back)'
    trouble:
      severity: warning
      title: {en: 'a zip or jar file is damaged', zh: 'zip 或 jar 文件已损坏'}
      cause: {en: 'The download was incomplete, or FTP changed it (text mode).', zh: '文件没有下载完整，或被 FTP 以文本模式传输而改变。'}
      remedy: {en: 'Fetch it again and test it: unzip -t FILE. With FTP use binary mode.', zh: '重新下载并用 unzip -t 文件 检查。使用 FTP 时选择二进制模式。'}
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'java.util.zip.ZipException: invalid entry CRC (expected 0x1 but got 0x2)'
      - line: 'java.util.zip.ZipException: invalid stored block lengths'
      - line: 'java.util.zip.ZipException: invalid distance too far back'
  - id: reasons-config-errors.no-file-locks
    says: {en: 'the disk cannot lock files', zh: '磁盘不支持文件锁'}
    reason: '^.*IOException: No locks available'
    trouble:
      severity: critical
      title: {en: 'the disk cannot lock files', zh: '磁盘不支持文件锁'}
      cause: {en: 'The directory is on NFS without a lock service. Raft and Derby need locks.', zh: '目录位于没有锁服务的 NFS 上，而 Raft 和 Derby 需要文件锁。'}
      remedy: {en: 'Put data/ on a local disk. Or start rpc-statd on the client and mount with nfsvers=4.', zh: '把 data/ 放到本地磁盘；或在客户端启动 rpc-statd，并以 nfsvers=4 挂载。'}
      unless: [unattributed]
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'java.io.IOException: No locks available'
  - id: reasons-config-errors.configuration-vanished
    says: {en: 'Nacos wanted to change a configuration that it does not find', zh: 'Nacos 要修改的配置在数据库中查不到'}
    reason: '^.*because \"oldConfigInfo\" is null'
    trouble:
      severity: warning
      topics: [nacos]
      title: {en: 'Nacos wanted to change a configuration that it does not find', zh: 'Nacos 要修改的配置在数据库中查不到'}
      cause: {en: 'The database refused to add it (most often because a table does not match this version), so Nacos tried to change it instead.', zh: '数据库拒绝新增（通常因表结构与当前版本不符），Nacos 随后尝试修改，却查不到该配置。'}
      remedy: {en: 'Read logs/config-fatal.log for what the database said, and compare its tables with the schema of the installed version (MySQL: conf/{setting:mysql-schema}; Derby: conf/{setting:derby-schema}; other databases: the file of their plugin).', zh: '在 logs/config-fatal.log 中查看数据库返回的信息，并对照所装版本的建表脚本（MySQL：conf/{setting:mysql-schema}；Derby：conf/{setting:derby-schema}；其他数据库：其插件自带的脚本）检查表结构。'}
    source: {class: 'Nacos', versions: '<=2.4.x'}
    samples:
      - line: 'java.lang.NullPointerException: Cannot invoke "com.alibaba.nacos.config.server.model.ConfigInfo.getAppName()" because "oldConfigInfo" is null'
  - id: reasons-config.publish-failed
    before: [reasons-config.import-unread]
    says: {en: 'the console could not publish a configuration; this message does not say why', zh: '控制台发布配置失败，该提示没有说明原因'}
    reason: '^.*(?:发布失败(?:。|，|[,.]) ?请检查参数是否正确|Publish failed\. Make sure parameters are entered correctly|(?<!.)发布失败\W{0,8}$)'
    trouble:
      severity: notice
      title: {en: 'the console could not publish a configuration; this message does not say why', zh: '控制台发布配置失败，该提示没有说明原因'}
      cause: {en: 'After an upgrade most often a column is missing in the database (encrypted_data_key since 2.1, config_info_gray since 2.5). Otherwise the database does not answer or is read-only.', zh: '升级之后最常见的原因是数据库缺少列或表（2.1 起 encrypted_data_key，2.5 起 config_info_gray），其次是数据库无响应或只读。'}
      remedy: {en: 'Read the reason on the server: tail -n 100 logs/nacos.log logs/config-fatal.log. If it names a table or column, compare the tables with the schema of the installed version (MySQL: conf/{setting:mysql-schema}; Derby: conf/{setting:derby-schema}; other databases: the file of their plugin).', zh: '在服务端查看原因：tail -n 100 logs/nacos.log logs/config-fatal.log。若提到表或列，对照所装版本的建表脚本（MySQL：conf/{setting:mysql-schema}；Derby：conf/{setting:derby-schema}；其他数据库：其插件自带的脚本）检查表结构。'}
      unless: [thrown]
      wraps: true
    source: {class: 'Nacos console', versions: 'all'}
    samples:
      - line: '发布失败'
      - line: '发布失败，请检查参数是否正确'
      - line: '发布失败,请检查参数是否正确'
      - line: '发布失败。请检查参数是否正确。'
      - line: 'Publish failed. Make sure parameters are entered correctly.'
  - id: reasons-config.content-empty
    says: {en: 'a configuration without content was to be published', zh: '尝试发布内容为空的配置'}
    reason: '^.*(?:content is blank(?: :|;|$)|The content for publishing or deleting cannot be null|发布/删除内容不能为空)'
    trouble:
      severity: notice
      title: {en: 'somebody tried to publish a configuration without content', zh: '尝试发布内容为空的配置'}
      cause: {en: 'The field is empty, or a script sent it in a form that Nacos does not read.', zh: '内容为空，或脚本以 Nacos 无法识别的形式提交。'}
      remedy: {en: 'Write at least a comment (#). With curl: --data-urlencode content@FILE, and no Content-Type: application/json', zh: '至少写一行注释（#）。使用 curl 时写 --data-urlencode content@文件，且不要带 Content-Type: application/json'}
    source: {class: 'Nacos', versions: 'all'}
    samples:
      - line: '{"code":20002,"message":"parameter validate error","data":"content is blank : "}'
      - line: 'caused: content is blank;'
      - line: 'com.alibaba.nacos.api.exception.NacosException: content is blank'
      - line: 'java.lang.IllegalArgumentException: The content for publishing or deleting cannot be null!'
      - line: '发布/删除内容不能为空'
    refuses:
      - 'argument "content" is null'
  - id: reasons-config.json-absent
    says: {en: 'a program wanted to read JSON, but got no text at all', zh: '程序要解析 JSON，但没有拿到任何文本'}
    reason: '^.*argument \\{0,3}"(?:content|src)\\{0,3}" is null'
    trouble:
      severity: warning
      title: {en: 'a program wanted to read JSON, but got no text at all', zh: '程序要解析 JSON，但没有拿到任何文本'}
      cause: {en: '"content" is a name inside the JSON library Jackson, not a field of the request. Usually a request lacks a parameter that holds JSON, or a configuration that the program reads does not exist.', zh: 'content 是 JSON 库 Jackson 内部的参数名，不是请求中的字段。通常是请求缺少某个 JSON 参数，或程序读取的配置不存在。'}
      remedy: {en: 'If Nacos gave this answer, it is running: compare the parameters of the request with the API of its version. If the console sent the request, suspect a bug, and give console and servers the same, latest patch release. In an application check that the text which it parses exists.', zh: '若这是 Nacos 的响应，说明服务端在运行：请对照该版本的 API 检查请求参数。若请求由控制台发出，可能是缺陷，请把控制台和服务端升级到同一个最新补丁版本。若在应用中，请确认要解析的文本存在。'}
    source: {class: 'Jackson ObjectMapper', versions: 'all'}
    samples:
      - line: '{"code":20002,"message":"parameter validate error","data":"argument \"content\" is null"}'
      - line: 'java.lang.IllegalArgumentException: argument "src" is null'
  - id: reasons-config.detail-too-long
    says: {en: 'a detail of a configuration or namespace is too long', zh: '配置或命名空间的某项信息过长'}
    reason: '^.*too long (?<name>desc|use|effect|type|schema|tag|tenant|namespaceId), over \d{1,6}'
    trouble:
      severity: notice
      title: {en: 'the field "{name}" is too long', zh: '字段 {name} 过长'}
      cause: {en: 'Nacos allows 128 characters for a description or a namespace ID, 64 for a label and 32 for the type.', zh: '描述和命名空间 ID 最长 128 个字符，标签 64 个，类型 32 个。'}
      remedy: {en: 'Shorten it. Longer notes fit into the configuration itself, as comments.', zh: '缩短该字段。较长的说明可以写成配置内容中的注释。'}
      unless: [application]
    source: {class: 'Nacos', versions: 'all'}
    samples:
      - line: 'java.lang.IllegalArgumentException: too long tag, over 16'
        fields: {name: 'tag'}
      - line: 'too long desc, over 128'
        fields: {name: 'desc'}
      - line: 'too long use, over 32'
        fields: {name: 'use'}
      - line: 'too long effect, over 32'
        fields: {name: 'effect'}
      - line: 'too long type, over 32'
        fields: {name: 'type'}
      - line: 'too long schema, over 32768'
        fields: {name: 'schema'}
      - line: 'java.lang.IllegalArgumentException: too long tenant, over 128'
        fields: {name: 'tenant'}
      - line: '{"code":20002,"message":"parameter validate error","data":"too long namespaceId, over 128"}'
        fields: {name: 'namespaceId'}
      - line: 'NacosException: too long namespaceId, over 128'
        fields: {name: 'namespaceId'}
  - id: reasons-config.too-many-tags
    says: {en: 'a configuration has too many labels', zh: '配置的标签过多'}
    reason: '^.*too much config_tags, over (?<name>\d{1,3})'
    trouble:
      severity: notice
      title: {en: 'a configuration can have at most {name} labels', zh: '一个配置最多 {name} 个标签'}
      cause: {en: 'The request has more labels than that.', zh: '提交的标签数量超过上限。'}
      remedy: {en: 'Take some out. To sort many configurations use groups, and names with a common beginning.', zh: '减少标签。配置较多时，可用分组和统一的名称前缀归类。'}
    source: {class: 'Nacos', versions: 'all'}
    samples:
      - line: '{"code":20002,"message":"parameter validate error","data":"too much config_tags, over 5"}'
        fields: {name: '5'}
  - id: reasons-config.tag-signs
    says: {en: 'a label has signs that Nacos does not allow', zh: '标签中含有 Nacos 不允许的字符'}
    reason: '^.*(?<!contained an )invalid tag\b(?! (?:name|number|format|value|\W?\d))'
    trouble:
      severity: notice
      topics: [nacos]
      title: {en: 'a label has characters that Nacos does not allow', zh: '标签中含有 Nacos 不允许的字符'}
      cause: {en: 'Labels take letters, digits and . : _ - only.', zh: '标签只能包含字母、数字和 . : _ -'}
      remedy: {en: 'Write it without spaces and Chinese characters.', zh: '去掉空格和中文。'}
      unless: [thrown]
    source: {class: 'Nacos', versions: 'all'}
    samples:
      - line: 'java.lang.IllegalArgumentException: invalid tag : 测试'
      - line: 'java.lang.IllegalArgumentException: invalid tag'
    refuses:
      - 'invalid tag name'
      - 'invalid tag format'
      - 'invalid tag value'
      - 'invalid tag 12'
      - 'asn1: invalid tag number'
      - 'Protocol message contained an invalid tag (zero).'
  - id: reasons-config.namespace-there
    before: [reasons-usual-console.namespace-new]
    says: {en: 'there is a namespace with this ID already', zh: '已存在该 ID 的命名空间'}
    reason: '^.*(?:the namespaceId is existed, namespaceId: ?(?<name>[\w-]{0,128})|namespace already exist|namespaceId \[[^\]]{1,128}\] already exist)'
    trouble:
      severity: notice
      group: namespace-there
      title: {en: 'a namespace with this ID already exists', zh: '已存在该 ID 的命名空间'}
      cause: {en: 'The ID must be unique; the name does not have to be.', zh: '命名空间 ID 不能重复，名称可以相同。'}
      remedy: {en: 'Choose another ID, or leave the field empty: Nacos then makes one.', zh: '换一个 ID，或留空由 Nacos 自动生成。'}
    source: {class: 'Nacos', versions: 'all'}
    samples:
      - line: 'the namespaceId is existed, namespaceId: dev'
        fields: {name: 'dev'}
      - line: '{"code":22002,"message":"namespace already exist","data":null}'
      - line: 'caused: namespaceId [dev] already exist;'
      - line: 'namespaceId [dev] already exist'
  - id: reasons-config.namespace-signs
    says: {en: 'ID or name of a namespace has signs that Nacos does not allow', zh: '命名空间的 ID 或名称含有不允许的字符'}
    reason: '^.*(?:namespaceId \[[^\]]{1,200}\] mismatch the pattern|namespaceName \[[^\]]{1,200}\] contains illegal char)'
    trouble:
      severity: notice
      topics: [nacos]
      title: {en: 'ID or name of a namespace has characters that Nacos does not allow', zh: '命名空间的 ID 或名称含有不允许的字符'}
      cause: {en: 'An ID takes letters, digits, _ and - only. A name must not have @ # $ % ^ & *.', zh: 'ID 只能包含字母、数字、_ 和 -；名称不能包含 @ # $ % ^ & *。'}
      remedy: {en: 'Write it without them, e.g. dev-team.', zh: '去掉这些字符，例如 dev-team。'}
    source: {class: 'Nacos', versions: 'all'}
    samples:
      - line: '{"code":22000,"message":"illegal namespace","data":"namespaceId [dev!] mismatch the pattern"}'
      - line: 'namespaceName [a#b] contains illegal char'
  - id: reasons-config.configuration-there
    says: {en: 'there is a configuration of this name already', zh: '已存在同名配置'}
    reason: '^.*(?:config already exist, dataId: ?(?<name>[\w.:-]{1,256})|DuplicateKeyException: config already exists|配置已存在，请输入新的|Configuration already exists\. Enter a new)'
    trouble:
      severity: notice
      title: {en: 'a configuration with this name already exists', zh: '已存在同名配置'}
      cause: {en: 'The request was to create a configuration, not to change one, so Nacos does not overwrite it.', zh: '当前操作是新建而不是修改，Nacos 不会覆盖已有配置。'}
      remedy: {en: 'Open the one that is there and edit it, or choose another Data ID or group. For an import choose "overwrite".', zh: '打开已有配置进行编辑，或换一个 Data ID 或分组。导入时选择“覆盖”。'}
    source: {class: 'Nacos', versions: 'all'}
    samples:
      - line: 'config already exist, dataId: app.yaml, group: DEFAULT_GROUP, namespaceId: public'
        fields: {name: 'app.yaml'}
      - line: 'java.lang.Throwable: DuplicateKeyException: config already exists, should be overridden'
      - line: '配置已存在，请输入新的Data ID和Group名称。'
      - line: 'Configuration already exists. Enter a new Data ID and Group name.'
  - id: reasons-config.gray-needs-publish
    says: {en: 'a gray (beta) release needs a published configuration first', zh: '灰度发布前需要先正式发布配置'}
    reason: '^.*Config not exist, please publish Config first'
    trouble:
      severity: notice
      title: {en: 'a gray (beta) release needs a published configuration first', zh: '灰度发布前需要先正式发布配置'}
      cause: {en: 'The configuration does not exist yet, so there is nothing to release in part.', zh: '该配置尚不存在，无法进行灰度。'}
      remedy: {en: 'Publish it without Beta first, then edit it with the Beta addresses.', zh: '先不勾选 Beta 正式发布，再编辑并填写灰度 IP。'}
    source: {class: 'Nacos', versions: '>=3.0.0'}
    samples:
      - line: '{"code":20004,"message":"resource not found","data":"Config not exist, please publish Config first."}'
  - id: reasons-config.gray-none
    says: {en: 'this configuration has no gray (beta) release', zh: '该配置没有灰度版本'}
    reason: '^.*Config is not in beta'
    trouble:
      severity: notice
      title: {en: 'this configuration has no gray (beta) release', zh: '该配置没有灰度版本'}
      cause: {en: 'It was ended or published in the meantime.', zh: '灰度可能已停止或已正式发布。'}
      remedy: {en: 'Load the page again.', zh: '刷新页面。'}
    source: {class: 'Nacos', versions: '>=3.0.0'}
    samples:
      - line: '{"code":20004,"message":"resource not found","data":"Config is not in beta."}'
  - id: reasons-config.gray-rule
    says: {en: 'the server does not understand a rule for gray releases', zh: '服务端无法识别某条灰度规则'}
    reason: '^.*(?:config gray rule (?:format|version) invalid|config gray name not recognized|raw gray rule is invalid|construct gray rule failed with type\[)'
    trouble:
      severity: warning
      title: {en: 'the server does not understand a rule for gray releases', zh: '服务端无法识别某条灰度规则'}
      cause: {en: 'The rule was written by a newer version or by hand into config_info_gray. During an upgrade the old nodes report this for rules that the new nodes wrote.', zh: '规则由更新的版本写入，或被手工写入 config_info_gray。升级过程中旧节点也会对新节点的规则报此错误。'}
      remedy: {en: '{if cluster}Finish the upgrade of all nodes.{/} If this continues, end the gray release in the console and start it again.', zh: '{if cluster}完成所有节点的升级。{/}若仍报错，在控制台停止灰度后重新发布。'}
    source: {class: 'Nacos', versions: '>=2.5.0'}
    samples:
      - line: '{"code":20011,"message":"config gray rule format invalid","data":null}'
      - line: '{"code":20012,"message":"config gray rule version invalid","data":null}'
      - line: '{"code":20013,"message":"config gray name not recognized","data":null}'
      - line: 'java.lang.RuntimeException: raw gray rule is invalid'
      - line: 'java.lang.RuntimeException: construct gray rule failed with type[beta], version[1.0.0].'
  - id: reasons-config.being-changed
    says: {en: 'the configuration was read while the server was changing it', zh: '读取配置时服务端正在修改它'}
    reason: '^.*requested file is being modified'
    trouble:
      severity: notice
      title: {en: 'the configuration was read while the server was changing it', zh: '读取配置时服务端正在修改它'}
      cause: {en: 'A change takes a moment. The error repeats only if a configuration is published without pause, or the disk of the server is slow.', zh: '只持续片刻。若反复出现，说明该配置在不停发布，或服务端磁盘过慢。'}
      remedy: {en: 'Try again. If this continues, check "iostat -x 1" on the server and check who publishes (history of the configuration).', zh: '重试即可。若持续出现，在服务端查看 iostat -x 1，并在历史版本中查看是谁在频繁发布。'}
    source: {class: 'Nacos', versions: 'all'}
    samples:
      - line: '{"code":20005,"message":"resource conflict","data":"requested file is being modified, please try later."}'
      - line: 'caused: requested file is being modified;'
  - id: reasons-config.search-busy
    says: {en: 'too many searches for configurations run at once', zh: '同时进行的配置查询过多'}
    reason: '^.*server limit match\.'
    trouble:
      severity: warning
      title: {en: 'too many searches for configurations run at once', zh: '同时进行的配置查询过多'}
      cause: {en: 'Nacos lets only some searches with * or by content run at once, because they read the whole table.', zh: '带 * 或按内容的查询需要扫描全表，Nacos 限制其并发数量。'}
      remedy: {en: 'Search by the whole Data ID. A program should not list configurations in a loop. nacos.config.search.max_thread and nacos.config.search.wait_timeout raise the limits.', zh: '使用完整 Data ID 查询，程序不要循环拉取列表。可通过 nacos.config.search.max_thread 和 nacos.config.search.wait_timeout 调高限制。'}
    source: {class: 'Nacos', versions: 'all'}
    samples:
      - line: 'com.alibaba.nacos.api.exception.runtime.NacosRuntimeException: errCode: 503, errMsg: server limit match. '
  - id: reasons-config.quota
    says: {en: 'Nacos refuses a configuration because of its size or number', zh: 'Nacos 因大小或数量限制拒绝该配置'}
    reason: '^.*Configuration (?:content size )?limit exceeded \[group=(?<name>[^,\]]{0,128})'
    trouble:
      severity: warning
      topics: [nacos]
      title: {en: 'Nacos refuses a configuration in the group {name}: it is too large or there are too many', zh: 'Nacos 拒绝分组 {name} 中的配置：内容过大或数量过多'}
      cause: {en: 'The quota of the group or namespace is used up (200 configurations, 100 KB each, if nobody changed it).', zh: '分组或命名空间的配额已用完（默认 200 个配置，每个 100 KB）。'}
      remedy: {en: 'Delete what nobody uses, or set defaultGroupQuota, defaultTenantQuota and defaultMaxSize (bytes) in conf/application.properties and restart. isCapacityLimitCheck=false switches the check off.', zh: '删除无用配置，或在 conf/application.properties 中调大 defaultGroupQuota、defaultTenantQuota、defaultMaxSize（字节）后重启。isCapacityLimitCheck=false 可关闭检查。'}
    source: {class: 'Nacos', versions: '>=3.0.0'}
    samples:
      - line: 'com.alibaba.nacos.api.exception.NacosException: Configuration limit exceeded [group=DEFAULT_GROUP, namespaceId=public].'
        fields: {name: 'DEFAULT_GROUP'}
      - line: 'com.alibaba.nacos.api.exception.NacosException: Configuration content size limit exceeded [group=DEFAULT_GROUP, namespaceId=public].'
        fields: {name: 'DEFAULT_GROUP'}
  - id: reasons-config.quota-fields
    says: {en: 'a request about quotas lacks a parameter', zh: '容量接口缺少参数'}
    reason: '^.*(?:The parameter group and tenant cannot be empty at the same time|At least one of the parameters \(groupName or namespaceId\)|quota, maxSize, maxAggrCount, maxAggrSize cannot be empty)'
    trouble:
      severity: notice
      title: {en: 'a request about quotas lacks a parameter', zh: '容量接口缺少参数'}
      cause: {en: 'It has to name a group or a namespace, and for a change the new value.', zh: '需要指定分组或命名空间，修改时还要给出新值。'}
      remedy: {en: '{on <3}curl -X POST ''http://127.0.0.1:8848{path:capacity}?group=DEFAULT_GROUP&quota=500''.{/} {on >=3}curl -X POST ''http://127.0.0.1:8848{path:capacity}?groupName=DEFAULT_GROUP&quota=500&accessToken=***''.{/}', zh: '{on <3}curl -X POST ''http://127.0.0.1:8848{path:capacity}?group=DEFAULT_GROUP&quota=500''。{/}{on >=3}curl -X POST ''http://127.0.0.1:8848{path:capacity}?groupName=DEFAULT_GROUP&quota=500&accessToken=***''。{/}'}
    source: {class: 'Nacos', versions: 'all'}
    samples:
      - line: '{"code":500,"message":"The parameter group and tenant cannot be empty at the same time","data":null}'
      - line: 'At least one of the parameters (groupName or namespaceId) must be provided'
      - line: 'The parameters quota, maxSize, maxAggrCount, maxAggrSize cannot be empty at the same time'
  - id: reasons-config.history-other
    says: {en: 'the asked version in the history belongs to another configuration', zh: '查询的历史版本不属于该配置'}
    reason: '^.*(?:Please check dataId, group or namespaceId|Please check dataId and group)'
    trouble:
      severity: notice
      title: {en: 'the requested version in the history belongs to another configuration', zh: '查询的历史版本不属于该配置'}
      cause: {en: 'The number (nid) and Data ID, group or namespace of the request do not match.', zh: '请求中的 nid 与 Data ID、分组或命名空间不一致。'}
      remedy: {en: 'Open the history from the configuration itself. An API call has to send dataId, group and tenant beside nid.', zh: '从配置本身进入历史版本。调用接口时除 nid 外还要带上 dataId、group 和 tenant。'}
    source: {class: 'Nacos', versions: 'all'}
    samples:
      - line: 'com.alibaba.nacos.plugin.auth.exception.AccessException: Please check dataId, group or namespaceId.'
      - line: 'com.alibaba.nacos.auth.exception.AccessException: Please check dataId and group.'
  - id: reasons-config.history-gone
    says: {en: 'this version is no longer in the history', zh: '该历史版本已不存在'}
    reason: '^.*(?:certain|previous) config history for n?id = (?<name>\d{1,19}) not exist'
    trouble:
      severity: notice
      title: {en: 'the version {name} is no longer in the history', zh: '历史版本 {name} 已不存在'}
      cause: {en: 'Nacos deletes old versions after 30 days ({setting:config.retention.days}).', zh: 'Nacos 会删除 30 天以前的历史版本（{setting:config.retention.days}）。'}
      remedy: {en: 'Look for it in a backup of the table his_config_info. To keep versions longer set {setting:config.retention.days}=180 and restart.', zh: '可在 his_config_info 表的备份中查找。如需保留更久，设置 {setting:config.retention.days}=180 并重启。'}
    source: {class: 'Nacos', versions: 'all'}
    samples:
      - line: 'certain config history for nid = 42 not exist'
        fields: {name: '42'}
      - line: 'previous config history for id = 42 not exist'
        fields: {name: '42'}
  - id: reasons-config.derby-ops
    says: {en: 'the request to query the embedded database is not allowed here', zh: '当前不允许查询内嵌数据库'}
    reason: '^.*(?:Derby ops is disabled|Only query statements are allowed to be executed|Limited to embedded storage mode|The current storage mode is not Derby)'
    trouble:
      severity: notice
      title: {en: 'the request to query the embedded database is not allowed here', zh: '当前不允许查询内嵌数据库'}
      cause: {en: 'This API accepts only SELECT, works only where Nacos runs without MySQL, and is off unless it was switched on.', zh: '该接口只接受 SELECT，只在未使用 MySQL 时可用，且默认关闭。'}
      remedy: {en: 'Use the console or the API. With MySQL query the database itself.', zh: '请使用控制台或 API。使用 MySQL 时请直接查询数据库。'}
      last-resort: {risk: security, en: 'set nacos.config.derby.ops.enabled=true and restart. Callers can then run SQL and code on the server, so switch it off afterwards.', zh: '设置 nacos.config.derby.ops.enabled=true 并重启。调用方可借此在服务端执行 SQL 和代码，用完后务必关闭。'}
    source: {class: 'Nacos', versions: 'all'}
    samples:
      - line: 'Derby ops is disabled, please set `nacos.config.derby.ops.enabled=true` to enabled this feature.'
      - line: '{"code":500,"message":"Only query statements are allowed to be executed","data":null}'
      - line: '{"code":500,"message":"Limited to embedded storage mode","data":null}'
      - line: '{"code":500,"message":"The current storage mode is not Derby","data":null}'
  - id: reasons-config.import-unread
    before: [reasons-config.data-access]
    says: {en: 'data could not be read; in the console of Nacos it is the imported file', zh: '数据解析失败；在 Nacos 控制台中指导入的文件'}
    reason: '^.*(?:Failed to parse data\b|解析数据失败)'
    trouble:
      severity: warning
      topics: [nacos]
      wraps: true
      title: {en: 'data could not be read; in the console of Nacos it is the imported file', zh: '数据解析失败；在 Nacos 控制台中指导入的文件'}
      cause: {en: 'The file is not a zip, is damaged, or was packed by a program that writes file names in another character set.', zh: '文件不是 zip、已损坏，或打包程序使用了其他字符集的文件名。'}
      remedy: {en: 'Import the file that "Export" of the console made, unchanged. To test it: unzip -t FILE.zip', zh: '直接导入控制台“导出”生成的原始文件。可用 unzip -t 文件.zip 检查是否损坏。'}
      unless: [thrown]
    source: {class: 'Nacos', versions: 'all'}
    samples:
      - line: '{"code":100004,"message":"Failed to parse data","data":null}'
      - line: '{"code":100004,"message":"解析数据失败","data":null}'
  - id: reasons-config.none-chosen
    says: {en: 'no configuration was chosen', zh: '没有选择任何配置'}
    reason: '^.*(?:No configuration selected|没有选择任何配置)'
    trouble:
      severity: notice
      title: {en: 'no configuration was chosen', zh: '没有选择任何配置'}
      cause: {en: 'The request for a copy or an export names none.', zh: '克隆或导出请求中没有指定配置。'}
      remedy: {en: 'Tick the configurations in the list first.', zh: '先在列表中勾选配置。'}
    source: {class: 'Nacos', versions: 'all'}
    samples:
      - line: '{"code":100006,"message":"No configuration selected","data":null}'
      - line: '{"code":100006,"message":"没有选择任何配置","data":null}'
  - id: reasons-config.target-namespace
    says: {en: 'the namespace into which the import or copy goes does not exist', zh: '导入或克隆的目标命名空间不存在'}
    reason: '^.*目标 ?namespace ?不存在'
    trouble:
      severity: warning
      title: {en: 'the namespace into which the import or copy goes does not exist', zh: '导入或克隆的目标命名空间不存在'}
      cause: {en: 'It was deleted, or its name was given where the ID is wanted.', zh: '命名空间已删除，或在需要 ID 的地方填写了名称。'}
      remedy: {en: 'Take the ID from "Namespaces" in the console; for public leave it empty.', zh: '使用控制台“命名空间”中的 ID；public 请留空。'}
    source: {class: 'Nacos', versions: 'all'}
    samples:
      - line: '{"code":100001,"message":"目标 namespace 不存在","data":null}'
  - id: reasons-config.zip-names
    says: {en: 'Java cannot read a zip file', zh: 'Java 无法读取 zip 文件'}
    reason: '^.*(?:ZipException: (?:invalid CEN header \(bad entry name|only DEFLATED entries can have EXT)|IllegalArgumentException: MALFORMED)'
    trouble:
      severity: warning
      unless: [application]
      title: {en: 'Java cannot read a zip file', zh: 'Java 无法读取 zip 文件'}
      cause: {en: 'It was packed with Chinese file names in GBK, or on a Mac in a form that Java does not know.', zh: '文件在打包时使用了 GBK 中文文件名，或由 Mac 以 Java 不支持的方式打包。'}
      remedy: {en: 'Pack it again on Linux: zip -r ../configs.zip . in the unpacked folder, with names in letters and digits.', zh: '在 Linux 上解压后重新打包：进入目录执行 zip -r ../configs.zip . ，文件名使用字母和数字。'}
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'java.util.zip.ZipException: invalid CEN header (bad entry name or comment)'
      - line: 'java.util.zip.ZipException: only DEFLATED entries can have EXT descriptor'
      - line: 'java.lang.IllegalArgumentException: MALFORMED'
  - id: reasons-config.encryption-missing
    says: {en: 'a configuration is to be encrypted, but the plugin for it is missing', zh: '配置需要加密，但缺少对应的加密插件'}
    reason: '^.*No encryption program with the corresponding name found'
    trouble:
      severity: warning
      title: {en: 'a configuration should be encrypted, but the plugin for it is missing', zh: '配置需要加密，但缺少对应的加密插件'}
      cause: {en: 'Its Data ID begins with cipher-, which asks for a plugin. Without it Nacos stores and sends the text as it is.', zh: 'Data ID 以 cipher- 开头表示需要加密插件，缺少插件时 Nacos 会以明文保存和下发。'}
      remedy: {en: 'Put nacos-aes-encryption-plugin into plugins/{if cluster} of each node{/} and into the pom of the clients. Or name the configuration without cipher-.', zh: '把 nacos-aes-encryption-plugin 放入{if cluster}每个节点的{/} plugins/，并加入客户端的 pom；或使用不带 cipher- 的名称。'}
    source: {class: 'Nacos', versions: '>=2.0.4'}
    samples:
      - line: '[EncryptionHandler] [decryptHandler] No encryption program with the corresponding name found'
      - line: '[EncryptionHandler] [encryptHandler] No encryption program with the corresponding name found'
  - id: reasons-config.aggregated
    says: {en: 'this Data ID is reserved for merged configurations', zh: '该 Data ID 保留给聚合配置'}
    reason: '^.*dataId:(?<name>\S{1,256}) is aggr'
    trouble:
      severity: warning
      title: {en: 'the Data ID {name} is reserved for merged configurations', zh: 'Data ID {name} 保留给聚合配置'}
      cause: {en: 'It is in the list com.alibaba.nacos.metadata.aggrIDs, whose entries Nacos puts together itself.', zh: '它列在 com.alibaba.nacos.metadata.aggrIDs 中，由 Nacos 自行聚合生成。'}
      remedy: {en: 'Choose another Data ID, or take it out of that configuration.', zh: '换一个 Data ID，或从该列表配置中移除。'}
    source: {class: 'Nacos', versions: '<3.0.0'}
    samples:
      - line: 'com.alibaba.nacos.api.exception.NacosException: dataId:app.yaml is aggr'
        fields: {name: 'app.yaml'}
  - id: reasons-config.listen-empty
    says: {en: 'somebody asked for changes of configurations in a wrong form', zh: '监听配置变更的请求格式错误'}
    reason: '^.*(?:invalid probeModify|invalid protocol, ?too much (?:key|listener))'
    trouble:
      severity: notice
      title: {en: 'somebody asked for changes of configurations in the wrong format', zh: '监听配置变更的请求格式错误'}
      cause: {en: 'The request lacks Listening-Configs, or the characters that separate its fields (^2 and ^1) were lost in the network.', zh: '请求缺少 Listening-Configs，或其中的分隔符（^2 和 ^1）在传输中丢失。'}
      remedy: {en: 'Use a client of Nacos instead of plain HTTP. By hand write the separators as %02 and %01 and send a POST.', zh: '请使用 Nacos 客户端而不是直接调用 HTTP。手工调用时，分隔符写成 %02 和 %01，并使用 POST。'}
    source: {class: 'Nacos', versions: 'all'}
    samples:
      - line: 'java.lang.IllegalArgumentException: invalid probeModify'
      - line: 'java.lang.IllegalArgumentException: invalid protocol,too much key'
      - line: 'java.lang.IllegalArgumentException: invalid protocol, too much listener'
  - id: reasons-config.yaml-class
    says: {en: 'a YAML text names a Java class, which Nacos does not load', zh: 'YAML 中指定了 Java 类，Nacos 不会加载'}
    reason: '^.*could not determine a constructor for the tag (?<name>[!\w.:,/<>-]{1,200})'
    trouble:
      severity: warning
      title: {en: 'a YAML text names a Java class ({name}), which is not loaded', zh: 'YAML 中指定了 Java 类（{name}），不会被加载'}
      cause: {en: 'Two exclamation marks in YAML mean a class. Reading it would be dangerous, or the class is missing.', zh: 'YAML 中的两个感叹号表示 Java 类，加载存在安全风险，或该类不存在。'}
      remedy: {en: 'Take it out, or put the value in quotes: "!!text".', zh: '删除该写法，或给值加上引号："!!text"。'}
    source: {class: 'Nacos', versions: 'all'}
    samples:
      - line: 'could not determine a constructor for the tag !!com.example.Foo in ''string'', line 1, column 1:'
        fields: {name: '!!com.example.Foo'}
  - id: reasons-config.listeners-pattern
    says: {en: 'a client watches more configurations or services than Nacos allows', zh: '客户端模糊监听的数量超过 Nacos 上限'}
    reason: '^.*fuzzy watch pattern (?:over|matched count over) limit'
    trouble:
      severity: warning
      topics: [nacos]
      title: {en: 'a client watches more configurations or services than Nacos allows', zh: '客户端模糊监听的数量超过 Nacos 上限'}
      cause: {en: 'It watches by a pattern such as *, and too many names match, or there are too many patterns.', zh: '客户端使用 * 等模式监听，匹配的名称或模式数量过多。'}
      remedy: {en: 'Watch by a narrower pattern, e.g. one group. On the server {setting:config.fuzzy.watch.max.pattern.count} and {setting:config.fuzzy.watch.max.pattern.match.config.count} raise the limits.', zh: '缩小匹配范围，例如限定分组。服务端可调大 {setting:config.fuzzy.watch.max.pattern.count} 和 {setting:config.fuzzy.watch.max.pattern.match.config.count}。'}
    source: {class: 'Nacos', versions: '>=3.0.0'}
    samples:
      - line: '{"code":50310,"message":"fuzzy watch pattern over limit"}'
      - line: '{"code":50311,"message":"fuzzy watch pattern matched count over limit"}'
  - id: reasons-config.data-access
    says: {en: 'a statement to the database of Nacos failed', zh: 'Nacos 执行数据库语句失败'}
    reason: '^.*\"message\":\"data access error\",\"data\":(?:null|\"\")'
    trouble:
      severity: notice
      topics: [nacos]
      title: {en: 'a statement to the database of Nacos failed', zh: 'Nacos 执行数据库语句失败'}
      cause: {en: 'What the database said is in the log of the server. After an upgrade it is most often a missing column or table.', zh: '数据库返回的信息在服务端日志中，升级后通常是缺少列或表。'}
      remedy: {en: 'Read logs/config-fatal.log on the server. If it names a table or column, compare the tables with the schema of the installed version (MySQL: conf/{setting:mysql-schema}; Derby: conf/{setting:derby-schema}; other databases: the file of their plugin).', zh: '查看服务端 logs/config-fatal.log。若提到表或列，对照所装版本的建表脚本（MySQL：conf/{setting:mysql-schema}；Derby：conf/{setting:derby-schema}；其他数据库：其插件自带的脚本）检查表结构。'}
      wraps: true
    source: {class: 'Nacos', versions: '>=2.2.0'}
    samples:
      - line: '{"code":10002,"message":"data access error","data":null}'
      - line: '{"code":10002,"message":"data access error","data":""}'
  - id: reasons-config.history-table
    says: {en: 'the database refuses a row of the history, so the configuration was not published', zh: '数据库拒绝写入历史记录，配置没有发布'}
    reason: '^.*SQL \[INSERT INTO his_config_info.{0,400}\]; {1,2}null;'
    trouble:
      severity: warning
      title: {en: 'the database refuses a row of the history, so the configuration was not published', zh: '数据库拒绝写入历史记录，配置没有发布'}
      cause: {en: 'The table his_config_info does not fit this version, was converted from another database, or its counter is broken.', zh: 'his_config_info 表与当前版本不符、由其他数据库转换而来，或自增值异常。'}
      remedy: {en: 'Rename the table his_config_info and create it again from conf/{setting:mysql-schema}: RENAME TABLE his_config_info TO his_config_info_old. Only the history is lost.', zh: '把 his_config_info 表重命名后用 conf/{setting:mysql-schema} 重建：RENAME TABLE his_config_info TO his_config_info_old，只会丢失历史记录。'}
      see: https://github.com/alibaba/nacos/issues/13082
    source: {class: 'Spring JDBC', versions: 'all'}
    samples:
      - line: 'caused: PreparedStatementCallback;  SQL [INSERT INTO his_config_info(id, data_id, group_id) VALUES(?,?,?)];  null;  nested exception is java.sql.SQLException;'
  - id: reasons-frames.dump
    says: {en: 'a Nacos server fails while it opens or reads its database', zh: 'Nacos 服务端在打开或读取数据库时失败'}
    reason: '^.*\bat com\.alibaba\.nacos\.\S{1,80}\.(?:\w{0,20}DumpService|DynamicDataSource|ExternalDataSourceServiceImpl|BasicDataSourceServiceImpl)\.\w{1,40}\('
    trouble:
      severity: critical
      topics: [nacos]
      wraps: true
      title: {en: 'a Nacos server failed while it opened its database or copied configurations from it', zh: 'Nacos 服务端在打开数据库或从中转储配置时失败'}
      cause: {en: 'The database does not answer, refuses the login, or lacks tables or columns of this version. The reason is in the last "Caused by".', zh: '数据库没有响应、拒绝登录，或缺少当前版本的表或列。具体原因见最后一个 Caused by。'}
      remedy: {en: 'Read logs/config-fatal.log on the server. With an external database, log in by hand with {setting:db.url.0}, {setting:db.user.0} and {setting:db.password.0} (in containers MYSQL_SERVICE_*). Then compare the tables with the schema of the installed version (MySQL: conf/{setting:mysql-schema}; Derby: conf/{setting:derby-schema}; other databases: the file of their plugin).', zh: '在服务端查看 logs/config-fatal.log。使用外部数据库时，用 {setting:db.url.0}、{setting:db.user.0}、{setting:db.password.0}（容器中为 MYSQL_SERVICE_*）手工登录验证，再对照所装版本的建表脚本（MySQL：conf/{setting:mysql-schema}；Derby：conf/{setting:derby-schema}；其他数据库：其插件自带的脚本）检查表结构。'}
    source: {class: 'Nacos', versions: 'all', basis: log}
    samples:
      - line: 'at com.alibaba.nacos.config.server.service.dump.ExternalDumpService.init(ExternalDumpService.java:52)'
      - line: 'at com.alibaba.nacos.config.server.service.datasource.DynamicDataSource.getDataSource(DynamicDataSource.java:49)'
      - line: 'at com.alibaba.nacos.persistence.datasource.ExternalDataSourceServiceImpl.reload(ExternalDataSourceServiceImpl.java:154)'
      - line: 'at com.alibaba.nacos.config.server.service.BasicDataSourceServiceImpl.init(BasicDataSourceServiceImpl.java:134)'
  - id: reasons-server.migrate-conflict
    before: [reasons-server.database-dialect]
    says: {en: 'a node does not start: a configuration appears twice in the namespace public', zh: '节点无法启动：public 命名空间中有重复的配置'}
    reason: '^.*\[migrate\] config_info(?:_gray)? conflict count=\d'
    trouble:
      severity: critical
      title: {en: 'a configuration appears twice in the namespace public, which stops the start', zh: 'public 命名空间中有重复的配置，导致无法启动'}
      cause: {en: 'Up to 2.x the id of that namespace was empty, in 3.x it is public. The table has the same dataId and group under both ids, with different contents.', zh: '2.x 及以前该命名空间的 ID 为空，3.x 为 public。表中两个 ID 下有相同的 dataId 和 group，但内容不同。'}
      remedy: {en: 'Find them: SELECT data_id, group_id FROM config_info WHERE tenant_id IN ('''', ''public'') GROUP BY data_id, group_id HAVING COUNT(DISTINCT md5) > 1. Back the table up, delete the rows that are not needed, and start again.', zh: '查找重复项：SELECT data_id, group_id FROM config_info WHERE tenant_id IN ('''', ''public'') GROUP BY data_id, group_id HAVING COUNT(DISTINCT md5) > 1。备份该表，删除不需要的行后重新启动。'}
    source: {class: 'ConfigMigrateService', versions: '>=3.0.0'}
    samples:
      - line: '[migrate] config_info conflict count=3'
      - line: '[migrate] config_info_gray conflict count=1'
  - id: reasons-server.migrate-failed
    before: [reasons-server.database-dialect]
    says: {en: 'a node does not start: it could not convert the namespace public', zh: '节点无法启动：public 命名空间迁移失败'}
    reason: '^.*namespace migrate (?:pre check|insert) failed(?!, retry)(?!.{0,2000}(?:Too many open files|No space left on device|OutOfMemoryError))'
    trouble:
      severity: critical
      title: {en: 'the namespace public could not be converted for version 3', zh: 'public 命名空间迁移到 3.x 失败'}
      cause: {en: 'The database does not answer, lacks a table or column of this version (config_info_gray), or has a plugin of another version. {if cluster}An embedded database in a cluster may not have elected its leader yet.{/} Lines with "[migrate]" in the logs of the server say which.', zh: '数据库没有响应、缺少当前版本的表或列（config_info_gray），或数据源插件版本不符。{if cluster}集群中的内嵌数据库也可能尚未选出 Leader。{/}具体原因见服务端日志中带 [migrate] 的行。'}
      remedy: {en: 'With an external database, check that it answers, that its tables match the schema of this version (MySQL: conf/{setting:mysql-schema}), and that any datasource plugin was made for this version. {if cluster}In a cluster with the embedded database, start all nodes together and check port 7848 between them.{/} In 3.x {setting:config.namespace.compatible.mode}=false skips the conversion of the public namespace; use it only if there are no configurations from 2.x.', zh: '使用外部数据库时，确认其可访问、表结构与当前版本的脚本一致（MySQL：conf/{setting:mysql-schema}），且数据源插件与当前版本匹配。{if cluster}使用内嵌数据库的集群请同时启动所有节点，并检查节点间的 7848 端口。{/}3.x 可设置 {setting:config.namespace.compatible.mode}=false 跳过 public 命名空间的迁移，仅适用于没有 2.x 遗留配置的情况。'}
      see: https://github.com/alibaba/nacos/issues/13488
    source: {class: 'ConfigMigrateService', versions: '>=3.0.0'}
    samples:
      - line: 'java.lang.Exception: [migrate] config_info namespace migrate pre check failed'
      - line: 'java.lang.Exception: [migrate] config_info_gray namespace migrate insert failed'
    refuses:
      - '[migrate] namespace migrate pre check failed, retry times=0, error=a'
      - 'java.lang.Exception: [migrate] config_info namespace migrate pre check failed: No space left on device'
      - 'java.lang.Exception: [migrate] config_info namespace migrate pre check failed: Too many open files'
      - 'java.lang.Exception: [migrate] config_info namespace migrate pre check failed: java.lang.OutOfMemoryError: Java heap space'
  - id: reasons-server.gray-task-misrouted
    before: [reasons-server.database-dialect]
    says: {en: 'a bug in Nacos 2.5 hands a regular task to the wrong worker, which fills the log', zh: 'Nacos 2.5 的缺陷：定时任务被交给了错误的处理器，导致日志刷屏'}
    reason: '^.*invalid task type \S{0,80}DumpAllGrayTask, ?DumpAllProcessor'
    trouble:
      severity: warning
      topics: [nacos]
      title: {en: 'a bug in Nacos 2.5 hands a regular task to the wrong worker, which fills the log', zh: 'Nacos 2.5 的缺陷：定时任务被交给了错误的处理器，导致日志刷屏'}
      cause: {en: '2.5.0 and 2.5.1 start the regular copy of gray configurations without a worker for it, and retry it without end. It happens whether or not you use gray releases; your settings are not the cause.', zh: '2.5.0 和 2.5.1 没有为灰度配置的定时全量转储注册处理器，任务会被不断重试。无论是否使用灰度发布都会出现，与你的配置无关。'}
      remedy: {en: '{if <2.5.2}Upgrade to a version after 2.5.1 (3.0.0 has the fix).{/} For now, watch the disk space of logs/; a restart stops the lines only for some hours.', zh: '{if <2.5.2}升级到 2.5.1 之后的版本（3.0.0 已修复）。{/}目前请留意 logs/ 的磁盘占用，重启只能暂停几个小时。'}
    source: {class: 'DumpAllProcessor', versions: '>=2.5.0'}
    samples:
      - line: '[all-dump-error] ,invalid task type DumpAllGrayTask,DumpAllProcessor should process DumpAllTask type.'
  - id: reasons-server.import-file
    says: {en: 'Nacos could not import the file', zh: 'Nacos 无法导入该文件'}
    reason: '^.*(?:Imported metadata is invalid|导入的元数据(?:文件)?非法|The imported metadata file is illegal|Imported file data is empty|No (?:valid data|legitimate (?:data|configuration)) was read|未读取到合法数据|导入的文件数据为空)'
    trouble:
      severity: warning
      topics: [nacos]
      title: {en: 'Nacos could not import the file', zh: 'Nacos 无法导入该文件'}
      cause: {en: '3.x takes only exports with the hidden file .metadata.yml. A zip that was packed again often lacks it or has a folder around the groups. The console shows this for errors of the server, too.', zh: '3.x 只接受带隐藏文件 .metadata.yml 的导出包。重新打包的 zip 常缺少它，或多了一层目录。服务端出错时控制台也会这样提示。'}
      remedy: {en: 'From 2.x export with the button for the new version (新版导出). To pack again, run inside the folder: zip -r ../configs.zip . If an unchanged export fails, read logs/nacos.log{if >=2.3 <2.3.1}; upgrade 2.3.0, which has a bug here in clusters with the embedded database{/}.', zh: '从 2.x 导出时选择“新版导出”。若需重新打包，在目录内执行：zip -r ../configs.zip . 若原样导入仍失败，查看 logs/nacos.log{if >=2.3 <2.3.1}；2.3.0 的内嵌数据库集群在此处有缺陷，请升级{/}。'}
      unless: [application]
    source: {class: 'ConfigController', versions: 'all'}
    samples:
      - line: 'The imported metadata file is illegal'
      - line: '导入的元数据文件非法'
      - line: 'Imported file data is empty'
      - line: '{"code":100002,"message":"Imported metadata is invalid"}'
      - line: '{"code":100002,"message":"导入的元数据非法"}'
      - line: '{"code":100003,"message":"No valid data was read"}'
      - line: '{"code":100003,"message":"未读取到合法数据"}'
      - line: '{"code":100005,"message":"导入的文件数据为空"}'
      - line: 'No legitimate data was read'
      - line: 'No legitimate configuration was read'
  - id: reasons-server.content-too-large
    says: {en: 'a configuration is larger than Nacos allows', zh: '配置超过 Nacos 允许的大小'}
    reason: '^.*invalid content, over (?<name>\d{1,12})'
    trouble:
      severity: warning
      topics: [nacos]
      title: {en: 'a configuration is larger than {name} bytes, so Nacos refuses it', zh: '配置超过 {name} 字节，被 Nacos 拒绝'}
      cause: {en: 'That is the limit for a single configuration, 10 MB unless set otherwise.', zh: '这是单个配置的上限，默认 10 MB。'}
      remedy: {en: 'Split it. Keep large data in files or a database, since each client fetches the whole text at each change. maxContent in conf/application.properties raises the limit.', zh: '拆分配置。大块数据应放在文件或数据库中，因为每次变更客户端都会拉取全部内容。可用 conf/application.properties 中的 maxContent 调高上限。'}
    source: {class: 'ParamUtils', versions: 'all'}
    samples:
      - line: 'errMsg: invalid content, over 10485760'
        fields: {name: '10485760'}
  - id: reasons-server.gray-too-many
    says: {en: 'a configuration has too many gray (beta) releases', zh: '配置的灰度版本过多'}
    reason: '^.*(?:gray config version is over max count|config gray version version over max count)'
    trouble:
      severity: warning
      title: {en: 'a configuration has too many gray (beta) releases', zh: '配置的灰度版本过多'}
      cause: {en: 'Unless set otherwise, ten can be open at a time.', zh: '默认最多同时存在 10 个灰度版本。'}
      remedy: {en: 'In the console, stop the releases that you no longer need. nacos.config.gray.version.max.count raises the limit.', zh: '在控制台结束不再需要的灰度发布。可用 nacos.config.gray.version.max.count 调高上限。'}
    source: {class: 'ConfigOperationService', versions: '>=2.5.0'}
    samples:
      - line: 'errMsg: gray config version is over max count :10'
      - line: '{"code":20010,"message":"config gray version version over max count"}'
  - id: reasons-server.changed-meanwhile
    says: {en: 'somebody else changed the configuration in the meantime', zh: '配置已被他人修改'}
    reason: '^.*(?:Cas publish (?:\w{1,8} (?:config )?)?fail, server md5 may have changed|Cas publish fail)'
    trouble:
      severity: notice
      title: {en: 'the configuration was not published, because its stored md5 is not the expected one', zh: '配置未发布：存储的 md5 与预期不一致'}
      cause: {en: 'Somebody else has changed it in the meantime, and that change must not be lost.', zh: '配置已被他人修改，Nacos 不会覆盖该修改。'}
      remedy: {en: 'Load the configuration again, put your change into it and publish it. If it fails every time, check that the datasource plugin fits this version of Nacos, and that nobody edited config_info by hand.', zh: '重新加载配置，合并修改后再发布。若每次都失败，请确认数据源插件与当前 Nacos 版本匹配，且没有人手工改过 config_info。'}
    source: {class: 'ConfigOperationService', versions: '>=2.0.0', basis: log}
    samples:
      - line: 'Cas publish fail'
      - line: 'errMsg: Cas publish fail, server md5 may have changed.'
      - line: 'Cas publish gray config fail, server md5 may have changed.'
  - id: reasons-server.configuration-unknown
    says: {en: 'Nacos has no configuration with this dataId, group and namespace', zh: 'Nacos 中没有该 dataId、group 和 namespace 的配置'}
    reason: '^.*[Cc]onfig data not exist'
    trouble:
      severity: warning
      topics: [nacos]
      follows: [reasons-about-clients.go-config-missing]
      title: {en: 'Nacos has no configuration with this dataId, group and namespace', zh: 'Nacos 中没有该 dataId、group 和 namespace 的配置'}
      cause: {en: 'One of the three differs from the console. A namespace is named by its id. On Windows, Nacos before 2.3.0 cannot read a dataId with a colon (Dubbo creates such dataIds).', zh: '三者之一与控制台中的不一致。命名空间要填 ID。在 Windows 上，2.3.0 以前的 Nacos 无法读取含冒号的 dataId（Dubbo 会写入这种配置）。'}
      remedy: {en: 'Compare all three with the console. Use the id of the namespace, not its name; extensions such as .yaml are part of the dataId. If all three match, {if cluster}ask each node directly and read its{/}{if standalone}read{/} logs/config-dump.log. {if <2.3}On Windows, a dataId with a colon needs Nacos 2.3.0 or later.{/}', zh: '在控制台核对这三项。命名空间要用 ID 而不是名称；.yaml 等后缀是 dataId 的一部分。若都一致，{if cluster}逐个节点直接查询并查看其{/}{if standalone}查看{/} logs/config-dump.log。{if <2.3}Windows 上含冒号的 dataId 需要 Nacos 2.3.0 及以上。{/}'}
    source: {class: 'ConfigServletInner', versions: 'all'}
    samples:
      - line: '{"code":20004,"message":"resource not found","data":"config data not exist"}'
      - line: 'use_nacos.exception.HTTPResponseError: Request to Nacos API failed: config data not exist'
  - id: reasons-usual-tools.import-metadata
    says: {en: 'the file to import lacks the list of its configurations', zh: '导入的压缩包缺少配置元数据'}
    reason: '^.*because \"metaDataItem\" is null'
    trouble:
      severity: warning
      title: {en: 'the file to import lacks the list of its configurations', zh: '导入的压缩包缺少配置元数据'}
      cause: {en: 'Nacos 3 reads only files with .metadata.yml, which names group, dataId and type of each configuration.', zh: 'Nacos 3 只接受包含 .metadata.yml 的压缩包，其中列出每个配置的 group、dataId 和类型。'}
      remedy: {en: 'Export again in Nacos 2.x with the button for the new version (新版导出), and import that file without changing it. Every file in it needs an entry in .metadata.yml.', zh: '在 Nacos 2.x 中使用“新版导出”重新导出，直接导入该文件，不要修改。包内每个文件都必须在 .metadata.yml 中有对应条目。'}
      see: https://github.com/alibaba/nacos/issues/14785
    source: {class: 'ConfigControllerV3', versions: '>=3.0.0'}
    samples:
      - line: 'Cannot invoke "com.alibaba.nacos.config.server.model.ConfigMetadata$ConfigExportItem.getGroup()" because "metaDataItem" is null'
  - id: reasons-usual-wire.history-cleaner
    says: {en: 'another node cleans up old versions of configurations; that is normal', zh: '由其他节点清理配置历史，属正常'}
    reason: '^.*clearHistoryConfig is disable in current context'
    trouble:
      severity: info
      title: {en: 'another node cleans up old versions of configurations; that is normal', zh: '由其他节点清理配置历史，属正常'}
      cause: {en: 'Only one node of a cluster does it, the others write this line every ten minutes.', zh: '集群中只有一个节点执行清理，其他节点每十分钟输出一次该行。'}
      remedy: {en: 'There is nothing to do.', zh: '无需处理。'}
      see: https://github.com/alibaba/nacos/issues/13955
    source: {class: 'HistoryConfigCleaner', versions: 'all', basis: log}
    samples:
      - line: 'clearHistoryConfig is disable in current context'
  - id: reasons-usual-wire.history-uncleaned
    says: {en: 'Nacos cannot delete old versions of configurations, so the table his_config_info grows', zh: 'Nacos 无法清理配置历史，his_config_info 表会持续增长'}
    reason: '^.*clearConfigHistory error'
    trouble:
      severity: warning
      topics: [nacos]
      wraps: true
      title: {en: 'Nacos cannot delete old versions of configurations, so the table his_config_info grows', zh: 'Nacos 无法清理配置历史，his_config_info 表会持续增长'}
      cause: {en: 'The database refuses the statement or takes too long. With PostgreSQL and others the datasource plugin is mostly too old.', zh: '数据库拒绝了语句或执行超时。使用 PostgreSQL 等数据库时，多为数据源插件过旧。'}
      remedy: {en: 'The text after it has the reason. Update the plugin.', zh: '其后的内容是原因。升级数据源插件。'}
      last-resort: {risk: data, en: 'if the table is huge, delete by hand in small parts: DELETE FROM his_config_info WHERE gmt_modified < NOW() - INTERVAL 30 DAY LIMIT 10000 (MySQL).', zh: '若表已很大，可手动分批删除：DELETE FROM his_config_info WHERE gmt_modified < NOW() - INTERVAL 30 DAY LIMIT 10000（MySQL）。'}
      see: https://github.com/alibaba/nacos/issues/5811
    source: {class: 'HistoryConfigCleaner', versions: 'all'}
    samples:
      - line: 'clearConfigHistory error : org.springframework.dao.DataIntegrityViolationException: PreparedStatementCallback'
  - id: reasons-work.dump
    before: [reasons-work.database-reading]
    says: {en: 'the server cannot write its copy of the configurations to disk', zh: '服务端无法把配置副本写入磁盘'}
    reason: '^.*(?:\[dump-[a-z-]{0,5}exception\] save disk error|save heartbeat fail)'
    trouble:
      severity: notice
      wraps: true
      title: {en: 'the server cannot write its copy of the configurations to disk', zh: '服务端无法把配置副本写入磁盘'}
      cause: {en: 'The disk is full, or data/ and status/ belong to another user. Clients are served from these copies, so they may get old configurations.', zh: '磁盘已满，或 data/、status/ 属于其他用户。客户端读取的正是这些副本，因此可能拿到旧配置。'}
      remedy: {en: 'Check df -h, df -i and the owner of the Nacos directory, fix what is wrong, and restart this node.', zh: '检查 df -h、df -i 和 Nacos 目录的属主，处理后重启该节点。'}
    source: {class: 'ConfigCacheService', versions: 'all'}
    samples:
      - line: '[dump-gray-exception] save disk error. shop.yaml+shop'
      - line: 'save heartbeat fail'
      - line: '[dump-exception] save disk error. shop.yaml+shop'
  - id: reasons-work.database-reading
    before: [reasons-work.own-address]
    says: {en: 'the server could not read the configurations from its database', zh: '服务端未能从数据库读取配置'}
    reason: '^.*(?:dump config fail|Check changed (?:gray )?configs error)'
    trouble:
      severity: notice
      wraps: true
      unless: [starting, disturbed]
      title: {en: 'the server could not read the configurations from its database', zh: '服务端未能从数据库读取配置'}
      cause: {en: 'The database does not answer, or its tables are those of another version. Clients get the configurations as they were read last.', zh: '数据库没有响应，或表结构属于其他版本。客户端拿到的是上次读取的配置。'}
      remedy: {en: 'The exception below the line says which. Log in to the database of {setting:db.url.0} from {this-host}, and compare its tables with conf/{setting:mysql-schema} of the installed version.', zh: '具体原因见该行下方的异常。在{this-host}登录 {setting:db.url.0} 指向的数据库，并对照所装版本的 conf/{setting:mysql-schema} 核对表结构。'}
    source: {class: 'DumpService', versions: 'all'}
    samples:
      - line: 'Check changed gray configs error'
      - line: 'dump config fail'
      - line: 'Check changed configs error'
  - id: reasons-work.namespace-public
    says: {en: 'a namespace cannot be created with the id of the default one', zh: '不能用默认命名空间的 ID 创建命名空间'}
    reason: '^.*is default namespace id and already exist'
    trouble:
      severity: notice
      title: {en: 'a namespace cannot be created with the id of the default one', zh: '不能用默认命名空间的 ID 创建命名空间'}
      cause: {en: 'The namespace public is always there.', zh: 'public 命名空间始终存在。'}
      remedy: {en: 'Use it as it is, or choose another id.', zh: '直接使用它，或换一个 ID。'}
    source: {class: 'NamespaceOperationService', versions: '>=3.0.0'}
    samples:
      - line: 'namespaceId [public] is default namespace id and already exist.'
  - id: reasons.dump-failed
    before: [reasons.web-port-not-opened]
    says: {en: 'the configurations could not be read from the database', zh: '无法从数据库读取配置'}
    reason: '^.*Nacos Server did not start because dumpservice bean construction failure'
    trouble:
      severity: critical
      topics: [nacos]
      wraps: true
      title: {en: 'the Nacos server could not read the configurations from its database, so it did not start', zh: 'Nacos 服务端 无法从数据库读取配置，因此没有启动'}
      cause: {en: 'This line only wraps the real error. Most often the database does not answer, refuses the login, or lacks the tables of this version. With the embedded database it can be a missing raft leader or a bug of Nacos.', zh: '这一行只是外层异常。最常见的是数据库无响应、拒绝登录或表结构与版本不符；使用内嵌数据库时，也可能是 Raft 没有 Leader 或 Nacos 自身的缺陷。'}
      remedy: {en: 'Read the next line and the last "Caused by": they name the error. With MySQL, try the login of {setting:db.url.0} from {this-host} and compare the tables with conf/{setting:mysql-schema}. {if cluster}With the embedded database in a cluster, read logs/alipay-jraft.log.{/}', zh: '查看下一行和最后一个 Caused by，那里有具体错误。使用 MySQL 时，在{this-host}用 {setting:db.url.0} 的账号登录验证，并对照 conf/{setting:mysql-schema} 核对表结构{if cluster}；集群使用内嵌数据库时查看 logs/alipay-jraft.log{/}。'}
    source: {class: 'DumpService', versions: 'all', basis: log}
    samples:
      - line: 'com.alibaba.nacos.api.exception.NacosException: Nacos Server did not start because dumpservice bean construction failure :'
