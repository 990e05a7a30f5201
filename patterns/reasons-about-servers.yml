# reasons-about-servers.yml (know2): what people with a Nacos server paste, second round
patterns:
  - id: reasons-about-servers.mac-processor
    says: {en: 'this Nacos has no library for the processor of a new Mac', zh: '该版本 Nacos 没有适用于新款 Mac 处理器的库'}
    reason: '^.*librocksdbjni.{0,300}(?:incompatible architecture|wrong architecture|no suitable image found)'
    trouble:
      severity: critical
      title: {en: 'this Nacos has no library for the processor of a new Mac (M1 and later)', zh: '该版本 Nacos 没有适用于新款 Mac 处理器（M1 及以后）的库'}
      cause: {en: 'The library that stores the raft log (RocksDB) is made for Intel in versions before 2.2.1.', zh: '2.2.1 以前的版本中，保存 raft 日志的库（RocksDB）只支持 Intel 处理器。'}
      remedy: {en: 'Use Nacos 2.2.1 or later. To keep the old version, start it with a Java for Intel (x64): macOS runs it through Rosetta. "java -XshowSettings:properties -version" shows os.arch.', zh: '使用 Nacos 2.2.1 及以后版本。若需保留旧版本，请用 Intel（x64）版 Java 启动，macOS 会通过 Rosetta 运行。用 java -XshowSettings:properties -version 查看 os.arch。'}
      unless: [unattributed]
      see: https://github.com/alibaba/nacos/issues/7152
    source: {class: 'RocksDB', versions: '1.3.0–2.2.0'}
    samples:
      - line: 'Caused by: java.lang.UnsatisfiedLinkError: /private/var/folders/q0/n/T/librocksdbjni4864.jnilib: dlopen(/private/var/folders/q0/n/T/librocksdbjni4864.jnilib, 0x0001): tried: ''/private/var/folders/q0/n/T/librocksdbjni4864.jnilib'' (mach-o file, but is an incompatible architecture (have ''x86_64'', need ''arm64''))'
      - line: 'java.lang.UnsatisfiedLinkError: /private/var/folders/67/q/T/librocksdbjni7987.jnilib: dlopen(/private/var/folders/67/q/T/librocksdbjni7987.jnilib, 1): no suitable image found.  Did find:'
      - line: '/private/var/folders/67/q/T/librocksdbjni7987.jnilib: mach-o, but wrong architecture'
    refuses:
      - 'java.lang.UnsatisfiedLinkError: /tmp/librocksdbjni62965.so: cannot open shared object file: No such file or directory (Possible cause: can''t load AMD 64-bit .so on a AARCH64-bit platform)'
  - id: reasons-about-servers.publish-refused
    says: {en: 'the database refused a new configuration', zh: '数据库拒绝保存新配置'}
    reason: '^.*\bat com\.alibaba\.nacos\.config\.server\.service\.repository\.extrnal\.External\w{1,40}PersistServiceImpl\.(?:lambda\$)?updateConfigInfo'
    trouble:
      severity: warning
      title: {en: 'Nacos failed while it saved a configuration to its database', zh: 'Nacos 向数据库保存配置时失败'}
      cause: {en: 'The column encrypted_data_key must not be empty, and Nacos 2.0 does not fill it. Nacos then tries to update the configuration and finds none.', zh: 'encrypted_data_key 列不允许为空，而 Nacos 2.0 不写入该列。随后 Nacos 改为更新该配置，却找不到它。'}
      remedy: {en: 'Read the error of the database in logs/config-fatal.log. If it names encrypted_data_key, run in MySQL: ALTER TABLE config_info MODIFY encrypted_data_key text; and the same for his_config_info. Otherwise compare all columns with the schema of the installed version (MySQL: conf/mysql-schema.sql; other databases: the file of their plugin).', zh: '在 logs/config-fatal.log 中查看数据库的报错。若提到 encrypted_data_key，请在 MySQL 中执行 ALTER TABLE config_info MODIFY encrypted_data_key text; 并对 his_config_info 做同样修改。否则对照所装版本的建表脚本（MySQL：conf/mysql-schema.sql；其他数据库：其插件自带的脚本）检查各列。'}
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
      remedy: {en: 'logs/config-fatal.log has the database error. Compare the tables with the schema of the installed version (MySQL: conf/mysql-schema.sql; Derby: conf/derby-schema.sql; other databases: the file of their plugin), above all the column encrypted_data_key, which needs a default or has to allow NULL.', zh: '数据库的原始报错见 logs/config-fatal.log。对照所装版本的建表脚本（MySQL：conf/mysql-schema.sql；Derby：conf/derby-schema.sql；其他数据库：其插件自带的脚本）检查表结构，尤其是 encrypted_data_key 列：必须有默认值或允许为 NULL。'}
    source: {class: 'ExternalConfigInfoPersistServiceImpl', versions: '>=2.2.0'}
    samples:
      - line: 'expected config info[dataid:app.yaml, group:DEFAULT_GROUP, tenent:] but not found.'
        fields: {name: 'app.yaml'}
  - id: reasons-about-servers.data-key-column
    says: {en: 'the column encrypted_data_key refuses configurations without a key', zh: 'encrypted_data_key 列拒绝没有密钥的配置'}
    reason: '^.*(?:Column ''encrypted_data_key'' cannot be null|column \"encrypted_data_key\".{0,80}violates not-null constraint)'
    trouble:
      severity: critical
      title: {en: 'the column encrypted_data_key refuses configurations without a key, so nothing can be published', zh: 'encrypted_data_key 列拒绝没有密钥的配置，导致无法发布'}
      cause: {en: 'Only encrypted configurations have such a key; the column has to allow an empty one.', zh: '只有加密配置才有该密钥，因此该列必须允许为空。'}
      remedy: {en: 'In MySQL: ALTER TABLE config_info MODIFY encrypted_data_key text; and the same for config_info_beta and his_config_info. In PostgreSQL: ALTER TABLE config_info ALTER encrypted_data_key DROP NOT NULL;', zh: 'MySQL：ALTER TABLE config_info MODIFY encrypted_data_key text; config_info_beta 和 his_config_info 同样处理。PostgreSQL：ALTER TABLE config_info ALTER encrypted_data_key DROP NOT NULL;'}
    source: {class: 'Nacos', versions: '>=2.0.4'}
    samples:
      - line: '[db-error] try to update config failed, with DataIntegrityViolationException, PreparedStatementCallback; SQL [INSERT INTO config_info]; Column ''encrypted_data_key'' cannot be null'
      - line: 'ERROR: null value in column "encrypted_data_key" of relation "config_info" violates not-null constraint'
  - id: reasons-about-servers.login-without-key
    says: {en: 'logins fail: Nacos has no secret key for its tokens', zh: '登录失败：Nacos 没有配置令牌密钥'}
    reason: '^.*\bat com\.alibaba\.nacos\.plugin\.auth\.impl\.(?:token\.impl\.)?JwtTokenManager\.get(?:TokenTtl|ExpiredTime)InSeconds\('
    trouble:
      severity: warning
      title: {en: 'Nacos failed while it checked a login, usually because it has no secret key for its tokens', zh: 'Nacos 校验登录时出错，通常是未配置令牌密钥'}
      cause: {en: 'A client or the console logs in while nacos.core.auth.enabled is false. 2.2.0.1 to 2.2.3 need the key for that too.', zh: 'nacos.core.auth.enabled 为 false 时仍有客户端或控制台登录，而 2.2.0.1 到 2.2.3 此时也需要密钥。'}
      remedy: {en: 'Set nacos.core.auth.plugin.nacos.token.secret.key in conf/application.properties of all nodes (openssl rand -base64 48; in containers NACOS_AUTH_TOKEN) and restart. 2.3.0 and later do not need it with logins off.', zh: '在所有节点的 conf/application.properties 中设置 nacos.core.auth.plugin.nacos.token.secret.key（用 openssl rand -base64 48 生成；容器中为 NACOS_AUTH_TOKEN）并重启。2.3.0 及以后关闭鉴权时不再需要。'}
      see: https://github.com/alibaba/nacos/issues/10677
    source: {class: 'JwtTokenManager', versions: '2.2.0.1–2.2.3'}
    samples:
      - line: 'at com.alibaba.nacos.plugin.auth.impl.token.impl.JwtTokenManager.getTokenTtlInSeconds(JwtTokenManager.java:150)'
      - line: 'at com.alibaba.nacos.plugin.auth.impl.JwtTokenManager.getExpiredTimeInSeconds(JwtTokenManager.java:154)'
  - id: reasons-about-servers.login-without-key-named
    says: {en: 'logins fail: Nacos has no secret key for its tokens', zh: '登录失败：Nacos 没有配置令牌密钥'}
    reason: '^.*because \"this\.jwtParser\" is null'
    trouble:
      severity: warning
      title: {en: 'logins fail: Nacos has no secret key for its tokens', zh: '登录失败：Nacos 没有配置令牌密钥'}
      cause: {en: 'A client or the console logs in while nacos.core.auth.enabled is false. 2.2.0.1 to 2.2.3 need the key for that too.', zh: 'nacos.core.auth.enabled 为 false 时仍有客户端或控制台登录，而 2.2.0.1 到 2.2.3 此时也需要密钥。'}
      remedy: {en: 'Set nacos.core.auth.plugin.nacos.token.secret.key in conf/application.properties of all nodes (openssl rand -base64 48; in containers NACOS_AUTH_TOKEN) and restart. 2.3.0 and later do not need it with logins off.', zh: '在所有节点的 conf/application.properties 中设置 nacos.core.auth.plugin.nacos.token.secret.key（用 openssl rand -base64 48 生成；容器中为 NACOS_AUTH_TOKEN）并重启。2.3.0 及以后关闭鉴权时不再需要。'}
      see: https://github.com/alibaba/nacos/issues/10848
    source: {class: 'JwtTokenManager', versions: '2.2.0.1–2.2.3'}
    samples:
      - line: 'java.lang.NullPointerException: Cannot invoke "com.alibaba.nacos.plugin.auth.impl.jwt.NacosJwtParser.getExpireTimeInSeconds(String)" because "this.jwtParser" is null'
  - id: reasons-about-servers.listen-lost
    says: {en: 'Nacos failed while it looked for changed configurations for a client, which asks again', zh: 'Nacos 为客户端检查配置变更时失败，客户端会重新请求'}
    reason: '^.*\bat com\.alibaba\.nacos\.(?:core\.utils\.StringPool\.get|config\.server\.service\.ConfigCacheService\.getContentMd5)\('
    trouble:
      severity: notice
      title: {en: 'Nacos failed while it looked for changed configurations for a client, which asks again', zh: 'Nacos 为客户端检查配置变更时失败，客户端会重新请求'}
      cause: {en: 'Two requests collided in a cache of Nacos. This is a bug in versions before 2.3.0.', zh: '两个请求同时访问 Nacos 的同一缓存，这是 2.3.0 以前版本的缺陷。'}
      remedy: {en: 'If the application works, you can ignore a few lines a day. Update to 2.3.0 or later to be rid of them.', zh: '若应用运行正常，每天少量出现无需处理。升级到 2.3.0 及以后版本即可消除。'}
      see: https://github.com/alibaba/nacos/issues/12635
    source: {class: 'StringPool, ConfigCacheService', versions: '2.0–2.2'}
    samples:
      - line: 'at com.alibaba.nacos.core.utils.StringPool.get(StringPool.java:52)'
      - line: 'at com.alibaba.nacos.config.server.service.ConfigCacheService.getContentMd5(ConfigCacheService.java:574)'
  - id: reasons-about-servers.old-raft-leaderless
    says: {en: 'the nodes of a Nacos 1.x cluster have no leader', zh: 'Nacos 1.x 集群没有 leader'}
    reason: '^.*\bat com\.alibaba\.nacos\.naming\.(?:consistency\.persistent\.)?raft\.(?:RaftCore\.signal(?:Publish|Delete)|(?:Raft)?PeerSet\.isLeader)\('
    trouble:
      severity: warning
      unless: [starting, disturbed]
      title: {en: 'a Nacos 1.x cluster could not save a change, usually because it has no leader', zh: 'Nacos 1.x 集群未能保存变更，通常是没有 leader'}
      cause: {en: 'Most of its nodes do not run, or they do not reach each other at port 8848.', zh: '多数节点未运行，或节点间无法访问 8848 端口。'}
      remedy: {en: 'Check curl http://HOST:8848/nacos/v1/ns/raft/leader on each node. Start the missing nodes, and write the same members into conf/cluster.conf of all. A single server needs "-m standalone".', zh: '在每个节点执行 curl http://HOST:8848/nacos/v1/ns/raft/leader 查看。启动缺失的节点，并保证所有节点的 conf/cluster.conf 一致。单机请用 -m standalone 启动。'}
      in-cluster: {en: 'Check curl http://HOST:8848/nacos/v1/ns/raft/leader on each node. Start the missing nodes, and write the same members into conf/cluster.conf of all.', zh: '在每个节点执行 curl http://HOST:8848/nacos/v1/ns/raft/leader 查看。启动缺失的节点，并保证所有节点的 conf/cluster.conf 一致。'}
      see: https://github.com/alibaba/nacos/issues/181
    source: {class: 'RaftCore, RaftPeerSet', versions: '1.x'}
    samples:
      - line: 'at com.alibaba.nacos.naming.consistency.persistent.raft.RaftCore.signalPublish(RaftCore.java:195)'
      - line: 'at com.alibaba.nacos.naming.raft.PeerSet.isLeader(PeerSet.java:90)'
      - line: 'at com.alibaba.nacos.naming.consistency.persistent.raft.RaftCore.signalDelete(RaftCore.java:262)'
      - line: 'at com.alibaba.nacos.naming.consistency.persistent.raft.RaftPeerSet.isLeader(RaftPeerSet.java:139)'
  - id: reasons-about-servers.old-raft-closing
    says: {en: 'Nacos stumbled while it closed the data of version 1', zh: 'Nacos 关闭 1.x 版本数据时出错'}
    reason: '^.*\bat com\.alibaba\.nacos\.naming\.consistency\.persistent\.raft\.(?:RaftCore|RaftConsistencyServiceImpl)\.(?:onDelete|shutdown|remove)\('
    trouble:
      severity: warning
      title: {en: '{node} had an error while it closed the data of version 1 after the update', zh: '{node} 升级后关闭 1.x 版本数据时出错'}
      cause: {en: 'Once all nodes run 2.x, each deletes what it kept for 1.x. A part of that was gone already.', zh: '所有节点都升级到 2.x 后，会删除为 1.x 保留的数据，而其中一部分已不存在。'}
      remedy: {en: 'Restart {node}, then check in the console that its services are there. 2.2 and later have nothing of 1.x any more.', zh: '重启 {node}，然后在控制台确认服务正常。2.2 及以后版本不再包含 1.x 的内容。'}
      see: https://github.com/alibaba/nacos/issues/8314
    source: {class: 'RaftCore', versions: '2.0–2.1'}
    samples:
      - line: 'at com.alibaba.nacos.naming.consistency.persistent.raft.RaftCore.onDelete(RaftCore.java:418)'
      - line: 'at com.alibaba.nacos.naming.consistency.persistent.raft.RaftCore.shutdown(RaftCore.java:1137)'
      - line: 'at com.alibaba.nacos.naming.consistency.persistent.raft.RaftConsistencyServiceImpl.remove(RaftConsistencyServiceImpl.java:101)'
  - id: reasons-about-servers.old-raft-file
    says: {en: 'a file in data/naming is empty or damaged, so Nacos does not start', zh: 'data/naming 中的文件为空或损坏，Nacos 无法启动'}
    reason: '^.*''raftCore''.{0,300}(?:JSONException|Nacos deserialize)'
    trouble:
      severity: critical
      title: {en: 'a file in data/naming is empty or damaged, so Nacos does not start', zh: 'data/naming 中的文件为空或损坏，Nacos 无法启动'}
      cause: {en: 'Nacos 1.x keeps its persistent data there. A hard stop or a full disk leaves half a file behind.', zh: 'Nacos 1.x 将持久化数据保存在该目录，异常断电或磁盘写满会留下不完整的文件。'}
      remedy: {en: 'See "df -h". Find empty files: find data/naming -type f -size 0. Move them away and start Nacos.', zh: '先用 df -h 检查磁盘。用 find data/naming -type f -size 0 找出空文件，移走后启动。'}
      last-resort: {risk: data, en: 'if it still fails and other nodes are healthy, move the whole data/naming of this node away: it gets the data from the leader.', zh: '若仍失败且其他节点正常，移走本节点整个 data/naming，它会从 leader 获取数据。'}
    source: {class: 'RaftStore', versions: '1.x'}
    samples:
      - line: 'Error creating bean with name ''raftCore'': Invocation of init method failed; nested exception is com.alibaba.fastjson.JSONException: syntax error, expect {, actual error, pos 0, fastjson-version 1.2.47'
      - line: 'Error creating bean with name ''raftCore'': Invocation of init method failed; nested exception is com.alibaba.nacos.api.exception.runtime.NacosDeserializationException: errCode: 101, errMsg: Nacos deserialize failed.'
  - id: reasons-about-servers.instance-without-port
    says: {en: 'an instance without a port stops the update of its service', zh: '没有端口的实例使所属服务无法更新'}
    reason: '^.*\bat com\.alibaba\.nacos\.naming\.core\.Cluster\.updateIps\('
    trouble:
      severity: warning
      title: {en: 'Nacos failed while it updated the instances of a service, usually because one has no port', zh: 'Nacos 更新服务的实例时出错，通常是某个实例没有端口'}
      cause: {en: 'Nacos 1.x fails on a service in which one host is registered both with port 0 and with a real port.', zh: '同一主机既以端口 0 又以真实端口注册时，Nacos 1.x 处理该服务会失败。'}
      remedy: {en: 'Give the application that registers port 0 its real port (spring.cloud.nacos.discovery.port).', zh: '为以端口 0 注册的应用设置真实端口（spring.cloud.nacos.discovery.port）。'}
      last-resort: {risk: data, en: 'delete the service that the line above names. Its applications register again, but its settings and offline states are gone.', zh: '在控制台删除上一行给出的服务。应用会重新注册，但服务的设置和下线状态会丢失。'}
      see: https://github.com/alibaba/nacos/issues/3888
    source: {class: 'Cluster', versions: '1.x'}
    samples:
      - line: 'at com.alibaba.nacos.naming.core.Cluster.updateIps(Cluster.java:255)'
  - id: reasons-about-servers.instances-at-once
    says: {en: 'two requests changed the instances of one service at once', zh: '两个请求同时修改同一服务的实例'}
    reason: '^.*\bat com\.alibaba\.nacos\.naming\.core\.ServiceManager\.setValid\('
    trouble:
      severity: notice
      title: {en: 'a change of instances failed, usually because two requests changed one service at once', zh: '实例变更失败，通常是两个请求同时修改了同一服务'}
      cause: {en: 'Nacos 1.x does not lock that list. Registrations and heartbeats come again by themselves; a change made by hand does not.', zh: 'Nacos 1.x 没有保护该列表。注册和心跳会自动重试，手工修改则不会。'}
      remedy: {en: 'Repeat the change if it was made in the console or through the API. 2.x does not have this.', zh: '若是在控制台或通过 API 修改的，请重新执行。2.x 没有此问题。'}
      see: https://github.com/alibaba/nacos/issues/9879
    source: {class: 'ServiceManager', versions: '1.x'}
    samples:
      - line: 'at com.alibaba.nacos.naming.core.ServiceManager.setValid(ServiceManager.java:840)'
  - id: reasons-about-servers.password-old-console
    says: {en: 'Nacos failed while it changed a password, usually one sent by an old page of the console', zh: 'Nacos 修改密码时失败，通常是旧版控制台页面发出的请求'}
    reason: '^.*\bat com\.alibaba\.nacos\.console\.controller\.UserController\.updatePassword\('
    trouble:
      severity: warning
      title: {en: 'Nacos failed while it changed a password, usually one sent by an old page of the console', zh: 'Nacos 修改密码时失败，通常是旧版控制台页面发出的请求'}
      cause: {en: 'The page calls an API that cannot find users since 1.2.0. The browser kept it from an older version, or the server is 1.2.0 itself.', zh: '页面调用的接口自 1.2.0 起无法识别用户。页面来自浏览器缓存的旧版本，或服务端就是 1.2.0。'}
      remedy: {en: 'Press Ctrl+Shift+R, log in again and open "user list": it is changed there. With 1.2.0 update to 1.2.1 or later first.', zh: '按 Ctrl+Shift+R 后重新登录，在“用户列表”中修改密码。1.2.0 请先升级到 1.2.1 及以后版本。'}
      see: https://github.com/alibaba/nacos/issues/2427
    source: {class: 'UserController', versions: '1.2–1.4'}
    samples:
      - line: 'at com.alibaba.nacos.console.controller.UserController.updatePassword(UserController.java:211)'
  - id: reasons-about-servers.change-plugin
    says: {en: 'a plugin refused the change of a configuration, and Nacos could not say so', zh: '插件拒绝了配置变更，而 Nacos 未能返回原因'}
    reason: '^.*com\.alibaba\.nacos\.\S{1,60}RestResult cannot be cast to .{0,8}java\.lang\.Boolean'
    trouble:
      severity: warning
      title: {en: 'a plugin refused the change of a configuration, and Nacos could not say why', zh: '插件拒绝了配置变更，而 Nacos 未能返回原因'}
      cause: {en: 'A plugin that checks changes (webhook, whitelist, file format) refused it, or the change itself failed. Before 3.0.1 Nacos cannot handle that answer.', zh: '检查配置变更的插件（webhook、白名单、文件格式）拒绝了变更，或变更本身失败。3.0.1 以前的版本无法处理该结果。'}
      remedy: {en: 'Look for "config change join point failed" in logs/nacos.log just before it. To continue without the plugin set nacos.core.config.plugin.NAME.enabled=false (NAME: webhook, whitelist, fileformatcheck).', zh: '在 logs/nacos.log 中查看此前的 config change join point failed。若要停用插件，设置 nacos.core.config.plugin.NAME.enabled=false（NAME 为 webhook、whitelist、fileformatcheck）。'}
      see: https://github.com/alibaba/nacos/issues/13249
    source: {class: 'ConfigChangeAspect', versions: '2.3.0–3.0.0'}
    samples:
      - line: 'java.lang.ClassCastException: com.alibaba.nacos.common.model.RestResult cannot be cast to java.lang.Boolean'
      - line: 'java.lang.ClassCastException: class com.alibaba.nacos.common.model.RestResult cannot be cast to class java.lang.Boolean'
  - id: reasons-about-servers.distro-empty
    says: {en: 'a node sent a change of a service that is gone already', zh: '节点发送了已不存在的服务的变更'}
    reason: '^.*receive empty entity!'
    trouble:
      severity: notice
      title: {en: 'a node sent a change of a service that was gone already', zh: '节点发送了已不存在的服务的变更'}
      cause: {en: 'The last instance left before the change was sent, so there was nothing to send.', zh: '在变更与发送之间最后一个实例已下线，因此没有内容可发送。'}
      remedy: {en: 'Nothing to do. While a cluster is updated from 1.x to 2.x it comes until all nodes are new; after that it should stop.', zh: '无需处理。从 1.x 升级到 2.x 期间会持续出现，直到所有节点升级完成。'}
      see: https://github.com/alibaba/nacos/issues/5403
    source: {class: 'DistroController', versions: '1.x–2.1'}
    samples:
      - line: 'ErrCode:400, ErrMsg:receive empty entity!'
      - line: '[onSync] receive empty entity!'
      - line: 'com.alibaba.nacos.api.exception.NacosException: receive empty entity!'
  - id: reasons-about-servers.request-failed-inside
    says: {en: 'a node of Nacos failed at a request of the naming API', zh: 'Nacos 节点处理服务接口请求时出错'}
    reason: '^.*Server failed,(?:\s{0,3}$|\")'
    trouble:
      severity: warning
      wraps: true
      title: {en: 'the node that was asked could not process the request, and does not say why', zh: '被访问的节点处理请求时出错，且没有返回原因'}
      cause: {en: 'A node handles some services itself and forwards the rest to other nodes. One of these two steps failed.', zh: '节点自行处理一部分服务，其余转交其他节点，其中某一步失败。'}
      remedy: {en: 'Read logs/naming-server.log and logs/nacos.log of that node at the same time. All nodes need the same version and the same conf/cluster.conf. With 1.2.0 update to 1.2.1 or later.', zh: '查看该节点同一时刻的 logs/naming-server.log 和 logs/nacos.log。所有节点的版本和 conf/cluster.conf 必须一致。1.2.0 请升级到 1.2.1 及以后版本。'}
      unless: [thrown]
      see: https://github.com/alibaba/nacos/issues/2452
    source: {class: 'DistroFilter', versions: 'all'}
    samples:
      - line: '{"timestamp":"2020-03-10T09:46:39.304+0000","status":500,"error":"Internal Server Error","message":"Server failed,","path":"/nacos/v1/ns/instance"}'
      - line: 'Server failed,'
  - id: reasons-about-servers.internal-parameter-required
    says: {en: 'a request between nodes lacks a parameter', zh: '节点之间的请求缺少参数'}
    reason: '^.*[Pp]aram ''(?<name>vote|statuses|serverStatus)'' is required'
    trouble:
      severity: warning
      after: {count: 3, seconds: 30}
      unless: [starting, disturbed]
      title: {en: 'a request from another node arrived without the parameter {name}', zh: '来自其他节点的请求缺少参数 {name}'}
      cause: {en: 'The nodes send this request to each other, and repeat it if it fails. It may fail a few times while they start.', zh: '该请求由节点互相发送，失败后会重试。节点启动期间可能失败几次。'}
      remedy: {en: 'If it continues, check that all nodes run the same version, and that cluster.conf lists the nodes themselves and no proxy.', zh: '若持续出现，请确认所有节点版本相同，且 cluster.conf 中是节点本身的地址而非代理。'}
    source: {class: 'RaftController, ServiceController, OperatorController', versions: '<2.2.0'}
    samples:
      - line: 'java.lang.IllegalArgumentException: Param ''vote'' is required.'
        fields: {name: 'vote'}
      - line: 'java.lang.IllegalArgumentException: Param ''statuses'' is required.'
        fields: {name: 'statuses'}
      - line: 'java.lang.IllegalArgumentException: Param ''serverStatus'' is required.'
        fields: {name: 'serverStatus'}
  - id: reasons-about-servers.parameter-required
    says: {en: 'a request to Nacos lacks a parameter', zh: '发往 Nacos 的请求缺少参数'}
    reason: '^.*[Pp]aram ''(?!serviceName'')(?<name>\w{1,40})'' is required'
    trouble:
      severity: warning
      title: {en: 'a request to Nacos lacks the parameter {name}', zh: '发往 Nacos 的请求缺少参数 {name}'}
      cause: {en: 'The caller does not send it. This happens with a third-party client, a very different client version, or a JSON body where Nacos expects a form.', zh: '调用方没有发送该参数。常见于其他厂商或版本差异很大的客户端，或把表单参数放进了 JSON 请求体。'}
      remedy: {en: 'With curl, send it in the URL or as a form: -d "{name}=…". With a client, use the version that the server recommends; for a hosted service (EDAS, MSE) see its manual.', zh: '用 curl 时放在地址中或以表单发送：-d "{name}=…"。使用客户端时采用与服务端匹配的版本；托管服务（EDAS、MSE）以其手册为准。'}
      unless: [application]
      see: https://github.com/alibaba/nacos/issues/1860
    source: {class: 'WebUtils', versions: 'all'}
    samples:
      - line: 'code:400 msg: caused: param ''app'' is required;'
        fields: {name: 'app'}
      - line: 'java.lang.IllegalArgumentException: Param ''healthy'' is required.'
        fields: {name: 'healthy'}
      - line: 'java.lang.IllegalArgumentException: Param ''ip'' is required.'
        fields: {name: 'ip'}
      - line: 'caused: java.lang.IllegalArgumentException: Param ''healthy'' is required.;'
        fields: {name: 'healthy'}
    refuses:
      - 'Param ''serviceName'' is required.'
  - id: reasons-about-servers.module-alone
    says: {en: 'a part of Nacos was built without the others', zh: '单独编译了 Nacos 的一个模块'}
    reason: '^.*Could not resolve dependencies for project com\.alibaba\.nacos:(?<name>[\w-]{1,60}):.{0,400}com\.alibaba\.nacos:nacos-'
    trouble:
      severity: warning
      title: {en: 'the part {name} of Nacos was built without the others', zh: '单独编译了 Nacos 的模块 {name}'}
      cause: {en: 'It needs other parts of the same version. Those are not in any public repository: they are built with it.', zh: '它依赖同版本的其他模块，而这些模块不在公共仓库中，必须一起编译。'}
      remedy: {en: 'In the top directory of the source code run: mvn -Prelease-nacos -Dmaven.test.skip=true clean install -U. Then reload the Maven project in IDEA.', zh: '在源码根目录执行 mvn -Prelease-nacos -Dmaven.test.skip=true clean install -U，然后在 IDEA 中重新加载 Maven 工程。'}
      see: https://github.com/alibaba/nacos/issues/7122
    source: {class: 'Maven', versions: 'all'}
    samples:
      - line: '[ERROR] Failed to execute goal on project nacos-istio: Could not resolve dependencies for project com.alibaba.nacos:nacos-istio:jar:2.0.3: The following artifacts could not be resolved: com.alibaba.nacos:nacos-config:jar:2.0.3, com.alibaba.nacos:nacos-naming:jar:2.0.3'
        fields: {name: 'nacos-istio'}
  - id: reasons-about-servers.protoc-refused
    says: {en: 'the protobuf compiler refused a file, so the build of Nacos stops', zh: 'protobuf 编译器拒绝了文件，Nacos 编译中止'}
    reason: '^.*(?:protoc did not exit cleanly|PROTOC FAILED: \S{1,200}\.proto: File not found)'
    trouble:
      severity: warning
      wraps: true
      title: {en: 'the protobuf compiler refused a file, so the build of Nacos stops', zh: 'protobuf 编译器拒绝了文件，Nacos 编译中止'}
      cause: {en: 'The lines with "PROTOC FAILED" name the file. On Windows mostly the path is too long or has special characters. Otherwise target/ has files left from another version.', zh: 'PROTOC FAILED 所在行给出了文件名。Windows 上多因路径过长或含非英文字符，否则是 target/ 中残留了其他版本的文件。'}
      remedy: {en: 'Move the source code to a short path such as D:\nacos. In its top directory run: mvn -Prelease-nacos -Dmaven.test.skip=true clean install -U.', zh: '把源码移到较短的路径，例如 D:\nacos，并在根目录执行 mvn -Prelease-nacos -Dmaven.test.skip=true clean install -U。'}
      unless: [unattributed]
      see: https://github.com/alibaba/nacos/issues/12461
    source: {class: 'protobuf-maven-plugin', versions: 'all'}
    samples:
      - line: '[ERROR] PROTOC FAILED: envoy/config/core/v3/base.proto: File not found.'
      - line: '[ERROR] Failed to execute goal org.xolstice.maven.plugins:protobuf-maven-plugin:0.6.1:compile (default) on project nacos-istio: protoc did not exit cleanly. Review output for more information.'
  - id: reasons-about-servers.keystore-unnamed
    says: {en: 'HTTPS is switched on, and no keystore is named', zh: '已启用 HTTPS，但没有指定密钥库'}
    reason: '^.*Could not load key store ''null'''
    trouble:
      severity: critical
      title: {en: 'HTTPS is switched on, and no keystore is named, so the program does not start', zh: '已启用 HTTPS，但没有指定密钥库，程序无法启动'}
      cause: {en: 'The setting server.ssl.key-store is missing or misspelt; there is no server.ssl.key-store-file.', zh: '缺少 server.ssl.key-store 配置或名称写错；不存在 server.ssl.key-store-file。'}
      remedy: {en: 'Set server.ssl.key-store=file:/PATH/nacos.jks, server.ssl.key-store-type (JKS or PKCS12) and server.ssl.key-store-password.', zh: '设置 server.ssl.key-store=file:/路径/nacos.jks、server.ssl.key-store-type（JKS 或 PKCS12）和 server.ssl.key-store-password。'}
      last-resort: {risk: security, en: 'to go without HTTPS set server.ssl.enabled=false.', zh: '不用 HTTPS 时设 server.ssl.enabled=false。'}
      see: https://github.com/alibaba/nacos/issues/12528
    source: {class: 'Spring Boot', versions: 'all'}
    samples:
      - line: 'Unable to start web server; nested exception is org.springframework.boot.web.server.WebServerException: Could not load key store ''null'''
  - id: reasons-about-servers.keystore-unread
    says: {en: 'the keystore for HTTPS cannot be read', zh: '无法读取 HTTPS 密钥库'}
    reason: '^.*Could not load (?:key|trust) store ''(?!null'')(?<name>[^'']{1,256})'''
    trouble:
      severity: critical
      title: {en: 'the keystore {name} cannot be read, so the program does not start', zh: '无法读取密钥库 {name}，程序无法启动'}
      cause: {en: 'The path or the password is wrong, or the type does not fit: PKCS12 for .p12 and .pfx, JKS for .jks.', zh: '路径或密码错误，或类型不匹配：.p12 和 .pfx 为 PKCS12，.jks 为 JKS。'}
      remedy: {en: 'Try it as the user that runs Nacos: keytool -list -keystore FILE. Then set server.ssl.key-store=file:FILE, server.ssl.key-store-type and server.ssl.key-store-password to what worked.', zh: '以运行 Nacos 的用户执行 keytool -list -keystore 文件，再把可用的值写入 server.ssl.key-store=file:文件、server.ssl.key-store-type 和 server.ssl.key-store-password。'}
    source: {class: 'Spring Boot', versions: 'all'}
    samples:
      - line: 'org.springframework.boot.web.server.WebServerException: Could not load key store ''file:/certs/nacos.jks'''
        fields: {name: 'file:/certs/nacos.jks'}
      - line: 'org.springframework.boot.web.server.WebServerException: Could not load trust store ''file:/certs/trust.jks'''
        fields: {name: 'file:/certs/trust.jks'}
  - id: reasons-about-servers.source-map
    says: {en: 'the browser lacks a file that only developers need', zh: '浏览器缺少仅开发者需要的文件'}
    reason: '^.*DevTools failed to load (?:SourceMap|source map)'
    trouble:
      severity: notice
      title: {en: 'the browser lacks a file that only developers of the console need', zh: '浏览器缺少仅控制台开发者需要的文件'}
      cause: {en: 'Source maps (.map) are not part of Nacos. The console works without them.', zh: 'Nacos 不包含 source map（.map）文件，控制台不需要它们。'}
      remedy: {en: 'Nothing to do. If the page stays empty, look for other red lines in the same window, and press Ctrl+Shift+R.', zh: '无需处理。若页面空白，请查看同一窗口中的其他红色报错，并按 Ctrl+Shift+R。'}
      see: https://github.com/alibaba/nacos/issues/4553
    source: {class: 'browser', versions: 'all'}
    samples:
      - line: 'DevTools failed to load SourceMap: Could not load content for http://localhost:8848/nacos/console-fe/min-maps/vs/loader.js.map: HTTP error: status code 404, net::ERR_HTTP_RESPONSE_CODE_FAILURE'
      - line: 'DevTools failed to load source map: Could not load content for http://localhost:8848/nacos/console-ui/min-maps/vs/loader.js.map'
  - id: reasons-about-servers.operator-crd
    says: {en: 'the file of the Nacos operator is too old for this Kubernetes', zh: 'Nacos operator 的部署文件不适用于该 Kubernetes 版本'}
    reason: '^.*no matches for kind \"CustomResourceDefinition\" in version \"apiextensions\.k8s\.io/v1beta1\"'
    trouble:
      severity: critical
      title: {en: 'the file of the Nacos operator is too old for this Kubernetes (1.22 and later)', zh: 'Nacos operator 的部署文件不适用于该 Kubernetes（1.22 及以后）'}
      cause: {en: 'It describes the resource Nacos in a form that Kubernetes removed in 1.22. Changing the version in it is not enough.', zh: '文件中 Nacos 资源的定义格式已在 Kubernetes 1.22 中移除，只改版本号并不够。'}
      remedy: {en: 'In nacos-k8s/operator run: kubectl apply -f chart/nacos-operator/crds/crd.yaml. Remove the part "kind: CustomResourceDefinition" from nacos-operator-all.yaml and apply that.', zh: '在 nacos-k8s/operator 中执行 kubectl apply -f chart/nacos-operator/crds/crd.yaml，再删除 nacos-operator-all.yaml 中 kind: CustomResourceDefinition 的部分后部署。'}
      see: https://github.com/nacos-group/nacos-k8s/issues/471
    source: {class: 'Kubernetes', versions: 'all'}
    samples:
      - line: 'error: resource mapping not found for name: "nacos.nacos.io" namespace: "data" from "nacos-operator-all.yaml": no matches for kind "CustomResourceDefinition" in version "apiextensions.k8s.io/v1beta1"'
  - id: reasons-about-servers.embedded-content-short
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
  - id: reasons-about-servers.mysql-login-number
    says: {en: 'MySQL refuses the login of Nacos (error 1045)', zh: 'MySQL 拒绝 Nacos 登录（错误 1045）'}
    reason: '^.*Unknown error 1045\b'
    trouble:
      severity: critical
      title: {en: 'MySQL refuses the login of Nacos (error 1045)', zh: 'MySQL 拒绝用户名或密码（错误 1045）'}
      cause: {en: 'The password is wrong, or the user may not log in from this host. A # or $ in it can get lost in env files.', zh: '该用户不允许从本机登录，或密码不正确。密码中的 # 或 $ 在环境变量文件中可能丢失。'}
      remedy: {en: 'From the host or container of Nacos try a login by hand: mysql -p -u USER -h HOST. Then set db.user.0 and db.password.0 (in containers MYSQL_SERVICE_USER, MYSQL_SERVICE_PASSWORD). In MySQL the user has to be ''USER''@''%''.', zh: '在 Nacos 所在主机或容器中手工登录测试：mysql -p -u 用户 -h 主机，再设置 db.user.0 和 db.password.0（容器中为 MYSQL_SERVICE_USER、MYSQL_SERVICE_PASSWORD）。MySQL 中的用户应为 ''用户''@''%''。'}
      unless: [unattributed]
      see: https://github.com/alibaba/nacos/issues/6994
    source: {class: 'MySQL driver', versions: 'all'}
    samples:
      - line: 'Caused by: com.mysql.cj.exceptions.CJException: Unknown error 1045'
  - id: reasons-about-servers.answer-is-error
    says: {en: 'Nacos answered with an error where the client expected data', zh: 'Nacos 返回了错误信息，而客户端期望的是数据'}
    reason: '^.*Unrecognized token ''caused'''
    trouble:
      severity: warning
      title: {en: 'Nacos answered with an error where the client expected data', zh: 'Nacos 返回了错误信息，而客户端期望的是数据'}
      cause: {en: 'The answer begins with "caused:", which is how a server reports an internal error.', zh: '返回内容以 caused: 开头，这是服务端报告自身错误的格式。'}
      remedy: {en: 'Read on after "Source:" in the next line, or in logs/naming-server.log and logs/nacos.log of the server at the same time.', zh: '查看下一行 Source: 之后的内容，或服务端同一时刻的 logs/naming-server.log 和 logs/nacos.log。'}
      unless: [application]
      see: https://github.com/alibaba/nacos/issues/4525
    source: {class: 'JacksonUtils', versions: '1.x'}
    samples:
      - line: 'com.fasterxml.jackson.core.JsonParseException: Unrecognized token ''caused'': was expecting (JSON String, Number, Array, Object or token ''null'', ''true'' or ''false'')'
  - id: reasons-about-servers.node-unreached
    says: {en: 'a node has no gRPC connection to another node', zh: '节点之间没有 gRPC 连接'}
    reason: '^.*\[Cluster-(?<peer>[\w.-]{1,128}:\d{2,5})\] ?(?:Send request fail.{0,600}?[Cc]lient not connected|[Ff]ail to connect (?:to )?server)'
    trouble:
      severity: info
      title: {en: 'this node has no gRPC connection to the node {peer}', zh: '本节点与节点 {peer} 之间没有 gRPC 连接'}
      cause: {en: 'Nodes talk to each other on port 9849, not on 9848. The other node is down or still starting, or that port is closed.', zh: '节点之间使用 9849 端口而不是 9848。对方未运行、仍在启动，或该端口不通。'}
      remedy: {en: 'Check that {peer} runs, and try its port 9849 (main port + 1001) from this node with nc -vz. Open or publish that port between all nodes, and 7848 too.', zh: '确认 {peer} 在运行，并在本节点用 nc -vz 测试其 9849 端口（主端口 +1001）。所有节点之间都需放行或映射该端口及 7848。'}
    source: {class: 'RpcClient', versions: '>=2.0.0'}
    samples:
      - line: '[Cluster-10.0.0.3:8848]Send request fail, request=DistroDataRequest, retryTimes=1,errorMessage=Client not connected.'
        fields: {peer: '10.0.0.3:8848'}
      - line: '[Cluster-10.0.0.3:8848] Fail to connect server, after trying 3 times'
        fields: {peer: '10.0.0.3:8848'}
      - line: '[Cluster-10.0.0.3:8848]fail to connect to server on start up'
        fields: {peer: '10.0.0.3:8848'}
  - id: reasons-about-servers.scanner-at-push-port
    says: {en: 'a stranger sent something to the port at which a client gets changes', zh: '有外部程序向客户端的推送端口发送了数据'}
    reason: '^.*Unrecognized token ''(?:OPTIONS|INVITE|REGISTER)'''
    trouble:
      severity: notice
      title: {en: 'a scanner from outside sent a telephone request (SIP) to the UDP port of the application', zh: '外部扫描程序向应用的 UDP 端口发送了电话协议（SIP）请求'}
      cause: {en: 'A client of version 1 receives changes on a UDP port, and that port can be reached from the internet.', zh: '1.x 客户端通过 UDP 端口接收推送，而该端口可从公网访问。'}
      remedy: {en: 'It does no harm to Nacos. Close UDP from outside in the firewall or security group. Clients of version 2 have no such port.', zh: '对 Nacos 没有影响。请在防火墙或安全组中禁止外部 UDP 访问。2.x 客户端没有该端口。'}
      see: https://github.com/alibaba/nacos/issues/10576
    source: {class: 'PushReceiver', versions: '1.x'}
    samples:
      - line: 'Caused by: com.fasterxml.jackson.core.JsonParseException: Unrecognized token ''OPTIONS'': was expecting (JSON String, Number, Array, Object or token ''null'', ''true'' or ''false'')'
      - line: 'com.fasterxml.jackson.core.JsonParseException: Unrecognized token ''INVITE'': was expecting (JSON String, Number, Array, Object or token ''null'', ''true'' or ''false'')'
      - line: 'com.fasterxml.jackson.core.JsonParseException: Unrecognized token ''REGISTER'': was expecting (JSON String, Number, Array, Object or token ''null'', ''true'' or ''false'')'
  - id: reasons-about-servers.added-already
    says: {en: 'Nacos could not add a configuration, mostly because it exists', zh: 'Nacos 无法新增配置，多因配置已存在'}
    reason: '^.*\bat com\.alibaba\.nacos\.config\.server\.service\.repository\.\w{1,20}\.\w{1,60}\.addConfigInfo(?:Atomic)?\('
    trouble:
      severity: notice
      title: {en: 'Nacos could not add a configuration, usually because it exists', zh: 'Nacos 无法新增配置，多因配置已存在'}
      cause: {en: 'Before 2.3.2 Nacos adds each published configuration first, and changes it when the database says that it is there (DuplicateKeyException).', zh: '2.3.2 以前的 Nacos 发布配置时先尝试新增，数据库提示已存在（DuplicateKeyException）后再更新。'}
      remedy: {en: 'With DuplicateKeyException there is nothing to do. Otherwise read the database error above this line.', zh: '若为 DuplicateKeyException 则无需处理，否则请查看该行上方数据库的报错。'}
      see: https://github.com/alibaba/nacos/issues/5504
    source: {class: 'ExternalStoragePersistServiceImpl', versions: '1.x–2.3.1'}
    samples:
      - line: 'at com.alibaba.nacos.config.server.service.repository.extrnal.ExternalStoragePersistServiceImpl.addConfigInfoAtomic(ExternalStoragePersistServiceImpl.java:1963)'
  - id: reasons-about-servers.command-in-one-word
    says: {en: 'the start script hands over Java and its settings as one word', zh: '启动脚本把 Java 与参数当成了一个整体'}
    reason: '^.*(?:failed to run command|无法运行命令) ?.{1,3}[^'']{0,200}/java {1,6}-[XD]'
    trouble:
      severity: critical
      title: {en: 'the start script passes Java and its settings as one word, so Nacos does not start', zh: '启动脚本把 Java 与参数当成了一个整体，Nacos 无法启动'}
      cause: {en: 'In the last lines of bin/startup.sh the quotation marks are around everything.', zh: 'bin/startup.sh 末尾的引号包住了整条命令。'}
      remedy: {en: 'Write there: nohup "$JAVA" $JAVA_OPT nacos.nacos >> $BASE_DIR/logs/start.out 2>&1 & Or unpack the script again; 2.0.3 does not start with Java 9 and later, 2.0.4 does.', zh: '改为：nohup "$JAVA" $JAVA_OPT nacos.nacos >> $BASE_DIR/logs/start.out 2>&1 & 或重新解压原始脚本；2.0.3 无法用 Java 9 及以后版本启动，2.0.4 可以。'}
      see: https://github.com/alibaba/nacos/issues/7129
    source: {class: 'startup.sh', versions: 'all'}
    samples:
      - line: 'nohup: failed to run command ''/usr/java/jdk-17.0.1/bin/java   -Xms512m -Xmx512m -Xmn256m -Dnacos.standalone=true -jar /root/nacos/target/nacos-server.jar'': No such file or directory'
      - line: 'nohup: 无法运行命令''/usr/java/jdk-17.0.1/bin/java   -Xms512m -Xmx512m -jar /root/nacos/target/nacos-server.jar'': 没有那个文件或目录'
    refuses:
      - 'nohup: failed to run command ''/usr/lib/jvm/java-8/bin/java'': No such file or directory'
  - id: reasons-about-servers.old-client-no-answer
    says: {en: 'an old client got an error without any text', zh: '旧版客户端收到没有内容的错误响应'}
    reason: '^.*\bat com\.alibaba\.nacos\.client\.config\.(?:utils\.IOUtils\.toString|impl\.HttpSimpleClient\.http(?:Post|Get))\('
    trouble:
      severity: warning
      unless: [reconnected]
      title: {en: 'a request of an old client failed, usually because the server or a proxy answered with an error and no text', zh: '旧版客户端的请求失败，通常是服务端或代理返回了没有内容的错误'}
      cause: {en: 'nacos-client before 1.3.2 cannot cope with that and reports a NullPointerException instead of the HTTP status.', zh: '1.3.2 以前的 nacos-client 无法处理这种响应，报出 NullPointerException 而不是 HTTP 状态码。'}
      remedy: {en: 'See the real status: curl -i http://HOST:8848/nacos/v1/console/health/readiness (3.x: /nacos/v3/admin/core/state/readiness) from the host of the application. Update nacos-client to 1.4.x or 2.x.', zh: '在应用所在主机执行 curl -i http://HOST:8848/nacos/v1/console/health/readiness（3.x 为 /nacos/v3/admin/core/state/readiness） 查看实际状态码。将 nacos-client 升级到 1.4.x 或 2.x。'}
      see: https://github.com/alibaba/nacos/issues/10503
    source: {class: 'HttpSimpleClient', versions: '<1.3.2'}
    samples:
      - line: 'at com.alibaba.nacos.client.config.utils.IOUtils.toString(IOUtils.java:33)'
      - line: 'at com.alibaba.nacos.client.config.impl.HttpSimpleClient.httpPost(HttpSimpleClient.java:129)'
      - line: 'at com.alibaba.nacos.client.config.impl.HttpSimpleClient.httpGet(HttpSimpleClient.java:65)'
  - id: reasons-about-servers.push-unresolved
    says: {en: 'a packet could not be sent, because the name of its receiver is not resolved', zh: '数据包无法发送：接收方的主机名未能解析'}
    reason: '^.*IllegalArgumentException: unresolved address'
    trouble:
      severity: warning
      title: {en: 'a packet could not be sent, because the name of its receiver is not resolved', zh: '数据包无法发送：接收方的主机名未能解析'}
      cause: {en: 'A client of 1.x whose host does not know its own name calls itself "resolve_failed". It gets changes by polling, about ten seconds later.', zh: '1.x 客户端所在主机无法解析自身主机名时会自称 resolve_failed。它只能靠定时查询，约十秒后得知变更。'}
      remedy: {en: 'In an application, check the host name that it sends to. On a Nacos server it is usually a push to an old client. On the host of that application write its name into /etc/hosts, or update its Nacos client to 2.x. The access log has the host: grep resolve_failed.', zh: '若在应用中，请检查发送目标的主机名。在 Nacos 服务端，通常是向旧客户端推送。在该应用所在主机的 /etc/hosts 中写入自身主机名，或把其 Nacos 客户端升级到 2.x。在访问日志中 grep resolve_failed 可找到该主机。'}
      see: https://github.com/alibaba/nacos/issues/11700
    source: {class: 'PushService, UdpConnector', versions: 'all'}
    samples:
      - line: 'java.lang.IllegalArgumentException: unresolved address'
  - id: reasons-about-servers.tls-wanted
    says: {en: 'the other end closes the connection at once, as it does when it wants TLS', zh: '对端立即关闭连接，通常因为它要求 TLS'}
    reason: '^.*(?:port ?9849 .{0,60}Network closed for unknown reason|Network closed for unknown reason.{0,200}:9849)'
    trouble:
      severity: warning
      unless: [starting, disturbed]
      title: {en: 'the other node closes the connection to its port 9849 at once', zh: '对端节点立即关闭到其 9849 端口的连接'}
      cause: {en: 'The port is open. Usually that node accepts only encrypted connections, and this one sends plain ones.', zh: '端口是通的。通常是对端只接受 TLS 连接，而本节点使用明文。'}
      remedy: {en: 'Switch TLS on for all nodes, and restart them one after the other.', zh: '在所有节点启用 TLS，然后逐个重启。'}
      last-resort: {risk: security, en: 'accept plain connections too, with nacos.remote.peer.rpc.tls.compatibility=true (before 2.4.0 nacos.remote.server.rpc.tls.compatibility) on all nodes.', zh: '在所有节点设置 nacos.remote.peer.rpc.tls.compatibility=true（2.4.0 之前为 nacos.remote.server.rpc.tls.compatibility），同时接受明文连接。'}
      see: https://github.com/alibaba/nacos/issues/11456
    source: {class: 'GrpcClient', versions: '>=2.2.0'}
    samples:
      - line: 'Server check fail, please check server 10.0.0.2 ,port 9849 is available , error = UNAVAILABLE: Network closed for unknown reason'
      - line: 'UNAVAILABLE: Network closed for unknown reason, remote 10.0.0.2:9849'
  - id: reasons-about-servers.ldap-library
    says: {en: 'the library spring-ldap-core is missing', zh: '缺少 spring-ldap-core'}
    reason: '^.*(?:Failed to introspect Class \[com\.alibaba\.nacos\.[\w.]{1,80}\.Ldap|(?:NoClassDefFoundError|ClassNotFoundException): org[./]springframework[./]ldap[./])'
    trouble:
      severity: critical
      title: {en: 'the library spring-ldap-core is missing', zh: '缺少 spring-ldap-core'}
      cause: {en: 'The LDAP login needs it, and Nacos 3.2 does not bring it along.', zh: 'LDAP 登录需要该库，而 Nacos 3.2 没有自带。'}
      remedy: {en: 'Put the jar of org.springframework.ldap:spring-ldap-core into plugins/ of each node (in containers mount it) and restart. In an application add it as a dependency.', zh: '把 org.springframework.ldap:spring-ldap-core 的 jar 放入各节点的 plugins/（容器中挂载进去）并重启。应用中请添加该依赖。'}
      unless: [unattributed]
      see: https://github.com/alibaba/nacos/issues/14911
    source: {class: 'LdapAuthPluginConfig', versions: '>=3.2.0'}
    samples:
      - line: 'Failed to introspect Class [com.alibaba.nacos.plugin.auth.impl.LdapAuthConfig]'
      - line: 'java.lang.NoClassDefFoundError: org/springframework/ldap/core/LdapTemplate'
      - line: 'java.lang.ClassNotFoundException: org.springframework.ldap.core.LdapTemplate'
