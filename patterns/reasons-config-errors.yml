# reasons-config-errors.yml: errors that the configuration module of a Nacos server logs without saying what they mean
patterns:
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
      about: peer
      unless: [starting, disturbed]
      title: {en: 'Nacos does not reach the member {peer}', zh: 'Nacos 无法访问成员 {peer}'}
      cause: {en: 'Nacos up to 1.2 checks each member every 5 s. A single server checks itself, at the address that it had when it started. While this fails, clients do not get changed configurations.', zh: '1.2 及之前的 Nacos 每 5 秒检查一次各成员。单机节点按启动时的地址检查自己。检查失败期间，客户端收不到配置变更。'}
      remedy: {en: 'While this lasts, the clients of that member get no changed configurations. If it is another node, start it or take it out of cluster.conf. A single server checks itself: if the machine has another address now, restart Nacos, and set a fixed one with nacos.inetutils.ip-address. Otherwise try curl http://{peer}/nacos/v1/cs/health on this machine, and look for a proxy, firewall or VPN.', zh: '在此期间，该成员的客户端收不到配置变更。若它是另一个节点，请启动它或将其从 cluster.conf 中移除。单机服务端检查的是自己：若机器地址已变，请重启 Nacos，并用 nacos.inetutils.ip-address 固定地址。否则在本机执行 curl http://{peer}/nacos/v1/cs/health，并检查代理、防火墙或 VPN。'}
      in-cluster: {en: 'While this lasts, the clients of that member get no changed configurations. If it is another node, start it or take it out of cluster.conf. Otherwise try curl http://{peer}/nacos/v1/cs/health on this machine, and look for a proxy, firewall or VPN.', zh: '在此期间，该成员的客户端收不到配置变更。若它是另一个节点，请启动它或将其从 cluster.conf 中移除。否则在本机执行 curl http://{peer}/nacos/v1/cs/health，并检查代理、防火墙或 VPN。'}
    source: {class: 'ServerListService', versions: 'all'}
    samples:
      - line: 'unhealthIp:10.0.0.7:8848, unhealthCount:13'
        fields: {peer: '10.0.0.7:8848'}
  - id: reasons-config-errors.node-not-told
    says: {en: 'another node was not notified of a changed configuration', zh: '配置变更没有通知到另一个节点'}
    reason: '^.*\[notify-(?:error|exception|retry)\] ?(?:target:)?(?<peer>[\w.-]{1,128}:\d{2,5})(?!.{0,2000}(?:Too many open files|No space left on device|OutOfMemoryError))'
    trouble:
      severity: warning
      title: {en: 'a changed configuration was not announced to {peer}', zh: '配置变更未能通知到 {peer}'}
      cause: {en: 'It is down, starts up, or does not answer on its gRPC port (9849). Clients that are connected to it still get the old text.', zh: '该节点不可用、正在启动，或其 gRPC 端口（9849）没有响应。连接到它的客户端仍会读到旧配置。'}
      remedy: {en: 'A standalone server notifies itself: if its machine got a new address, restart it. In a cluster Nacos tries again. If this continues: nc -vz {peer}, the same with the port + 1001, and check that node. Afterwards publish the configuration once more.', zh: '单机模式下它通知的是自己：若机器地址已变，请重启。集群中 Nacos 会重试；若持续出现：执行 nc -vz {peer}，端口 +1001 再试一次，并检查该节点。之后重新发布该配置。'}
      in-cluster: {en: 'In a cluster Nacos tries again. If this continues: nc -vz {peer}, the same with the port + 1001, and check that node. Afterwards publish the configuration once more.', zh: '集群中 Nacos 会重试；若持续出现：执行 nc -vz {peer}，端口 +1001 再试一次，并检查该节点。之后重新发布该配置。'}
      unless: [starting, disturbed]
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
      title: {en: 'Nacos could not count the configurations for its quotas', zh: 'Nacos 统计配置数量失败'}
      cause: {en: 'The database refused a statement; the lines below say why. Publishing continues without the check.', zh: '数据库拒绝了某条语句，原因见下方各行。发布配置不受影响，只是跳过了检查。'}
      remedy: {en: 'If it happens often, check that the tables group_capacity and tenant_capacity are there as in conf/mysql-schema.sql, or set isManageCapacity=false.', zh: '若经常出现，确认 group_capacity 和 tenant_capacity 表与 conf/mysql-schema.sql 一致，或设置 isManageCapacity=false。'}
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
      remedy: {en: 'Write a number without a unit, e.g. nacos.config.retention.days=30', zh: '填写不带单位的数字，例如 nacos.config.retention.days=30'}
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
    says: {en: 'a request to this server failed; the next lines say why', zh: '服务端处理请求失败，原因见后续各行'}
    reason: '^.*\bCONSOLE (?<name>/\S{1,200})$'
    trouble:
      severity: notice
      title: {en: 'the request {name} failed; the next lines say why', zh: '请求 {name} 处理失败，原因见后续各行'}
      cause: {en: 'The database refused a statement, or a parameter was missing.', zh: '数据库拒绝了语句，或缺少参数。'}
      remedy: {en: 'Read the exception below it, above all its last "Caused by". A NullPointerException or ClassCastException in the code of Nacos is usually a bug of that version: try the latest patch release.', zh: '查看其下方的异常，重点是最后一个 Caused by。若是 Nacos 代码中的 NullPointerException 或 ClassCastException，通常是该版本的缺陷，请尝试最新的补丁版本。'}
      wraps: true
    source: {class: 'Nacos', versions: 'all'}
    samples:
      - line: 'ERROR CONSOLE /nacos/v3/admin/ai/mcp/list'
        fields: {name: '/nacos/v3/admin/ai/mcp/list'}
  - id: reasons-config-errors.derby-import
    says: {en: 'the import into the embedded database failed', zh: '向内嵌数据库导入数据失败'}
    reason: '^.*external data was imported into Derby'
    trouble:
      severity: notice
      title: {en: 'the import into the embedded database failed', zh: '向内嵌数据库导入数据失败'}
      cause: {en: 'The file has statements of MySQL that Derby does not know, or rows that already exist.', zh: '文件中有 Derby 不支持的 MySQL 语句，或数据已存在。'}
      remedy: {en: 'Import configurations by the console instead (Import, with the zip of "Export").', zh: '请改用控制台导入（使用“导出”生成的 zip）。'}
      wraps: true
    source: {class: 'Nacos', versions: 'all'}
    samples:
      - line: 'An exception occurred when external data was imported into Derby : '
  - id: reasons-config-errors.ldap-login
    says: {en: 'a login by the directory (LDAP) failed', zh: '通过目录服务（LDAP）登录失败'}
    reason: '^.*\[LDAP-LOGIN\] failed'
    trouble:
      severity: notice
      title: {en: 'a login by the directory (LDAP) failed', zh: '通过目录服务（LDAP）登录失败'}
      cause: {en: 'The lines below say why: mostly a wrong password, or a wrong nacos.core.auth.ldap.* setting if nobody can log in.', zh: '原因见下方各行：多为密码错误；若所有人都无法登录，则是 nacos.core.auth.ldap.* 配置有误。'}
      remedy: {en: 'Test the same user: ldapsearch -x -H ldap://HOST:389 -D USER-DN -W -b BASE-DN', zh: '用同一用户测试：ldapsearch -x -H ldap://主机:389 -D 用户DN -W -b 根DN'}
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
      cause: {en: 'The address or port is wrong, a firewall is in the way, or it is busy. Nacos waits nacos.core.auth.ldap.timeout (3000 ms).', zh: '地址或端口有误、被防火墙拦截或服务繁忙。Nacos 的等待时间为 nacos.core.auth.ldap.timeout（3000 毫秒）。'}
      remedy: {en: 'nc -vz HOST 389. Port 636 needs ldaps:// in nacos.core.auth.ldap.url.', zh: '测试 nc -vz 主机 389。使用 636 端口时，nacos.core.auth.ldap.url 需写 ldaps://。'}
    source: {class: 'LDAP', versions: 'all'}
    samples:
      - line: 'java.lang.RuntimeException: LDAP Service connect timeout'
      - line: 'javax.naming.ServiceUnavailableException: ldap.example.com:389; socket closed'
  - id: reasons-config-errors.not-decrypted
    says: {en: 'a text could not be decrypted: the key is another one', zh: '解密失败：密钥不一致'}
    reason: '^.*(?:BadPaddingException: Given final block not properly padded|AEADBadTagException: Tag mismatch)'
    trouble:
      severity: warning
      title: {en: 'a text could not be decrypted: the key is different', zh: '解密失败：密钥不一致'}
      cause: {en: 'Server and client, or two nodes, use different keys; or the text was changed after it was encrypted.', zh: '服务端与客户端或两个节点使用了不同的密钥，或密文被修改过。'}
      remedy: {en: 'Use the same key and encryption plugin on all nodes and clients, then publish the configuration (cipher-…) again. For jasypt compare jasypt.encryptor.password.', zh: '所有节点和客户端使用相同的密钥和加密插件，然后重新发布该配置（cipher-…）。使用 jasypt 时核对 jasypt.encryptor.password。'}
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'javax.crypto.BadPaddingException: Given final block not properly padded. Such issues can arise if a bad key is used during decryption.'
      - line: 'javax.crypto.AEADBadTagException: Tag mismatch!'
  - id: reasons-config-errors.key-size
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
      title: {en: 'Nacos could not read a message', zh: 'Nacos 无法解析收到的消息'}
      cause: {en: 'Sender and receiver are of different versions, or something other than Nacos answered, e.g. the page of a proxy.', zh: '收发双方版本不同，或响应的不是 Nacos（例如代理返回的网页）。'}
      remedy: {en: 'Repeat the request with curl and look at the answer: a proxy, or a server that only imitates Nacos, may send another format. Otherwise bring all nodes to one version, and in an application use one version of nacos-client, nacos-api and nacos-common: mvn dependency:tree | grep nacos', zh: '用 curl 重发该请求并查看响应：代理或兼容 Nacos 的其他服务端可能返回别的格式。否则请将所有节点升级到同一版本，并在应用中统一 nacos-client、nacos-api、nacos-common 的版本：mvn dependency:tree | grep nacos'}
    source: {class: 'Nacos', versions: 'all'}
    samples:
      - line: 'com.alibaba.nacos.api.exception.runtime.NacosDeserializationException: errCode: 101, errMsg: Nacos deserialize failed. '
      - line: 'com.alibaba.nacos.api.exception.runtime.NacosDeserializationException: errCode: 101, errMsg: Nacos deserialize for class [java.util.Map] failed. '
    refuses:
      - 'errCode: 101, errMsg: Nacos deserialize for class [com.alibaba.nacos.client.naming.core.PushReceiver$PushPacket] failed. '
  - id: reasons-config-errors.two-controllers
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
      cause: {en: 'The directory is on NFS without a lock service. Raft and Derby need locks.', zh: '目录位于没有锁服务的 NFS 上，而 raft 和 Derby 需要文件锁。'}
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
      title: {en: 'Nacos wanted to change a configuration that it does not find', zh: 'Nacos 要修改的配置在数据库中查不到'}
      cause: {en: 'The database refused to add it (most often because a table does not match this version), so Nacos tried to change it instead.', zh: '数据库拒绝新增（通常因表结构与当前版本不符），Nacos 随后尝试修改，却查不到该配置。'}
      remedy: {en: 'Read logs/config-fatal.log for what the database said, and compare its tables with the schema of the installed version (MySQL: conf/mysql-schema.sql; Derby: conf/derby-schema.sql; other databases: the file of their plugin).', zh: '在 logs/config-fatal.log 中查看数据库返回的信息，并对照所装版本的建表脚本（MySQL：conf/mysql-schema.sql；Derby：conf/derby-schema.sql；其他数据库：其插件自带的脚本）检查表结构。'}
    source: {class: 'Nacos', versions: '<=2.4.x'}
    samples:
      - line: 'java.lang.NullPointerException: Cannot invoke "com.alibaba.nacos.config.server.model.ConfigInfo.getAppName()" because "oldConfigInfo" is null'
