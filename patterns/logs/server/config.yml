# The config-*.log files.
log: config
patterns:
  - id: config.refused
    says: {en: 'a client was refused when it asked for configurations', zh: '客户端请求配置时被拒绝'}
    match: '^(?:\d+\|403\||opType: \w+ \| rt: \d+ms \| status: 403 \| requestIp: )(?<name>[^| ]+) ?\|.*$'
    trouble:
      severity: warning
      topics: [host]
      after: {count: 5, seconds: 30}
      about: name
      title: {en: '{node} refuses the requests of {name} for configurations (403)', zh: '{node} 拒绝 {name} 的配置请求（403）'}
      cause: {en: 'The client does not log in, its user or password is wrong, or the user may not read that namespace. It gets no configurations and no changes.', zh: '客户端没有登录、用户名或密码有误，或该用户无权读取该命名空间。它拿不到配置，也收不到变更。'}
      remedy: {en: 'Give the application on {name} a user that may read its namespace. Its client for configurations logs in by itself, so spring.cloud.nacos.config and each Sentinel or Seata source need their own username and password. logs/core-auth.log says why it was refused.', zh: '请为 {name} 上的应用配置有权读取其命名空间的用户。配置客户端是单独登录的：请在 spring.cloud.nacos.config 以及每个 Sentinel、Seata 数据源中设置用户名和密码。被拒原因见 logs/core-auth.log。'}
    source: {class: 'RequestLogAspect', versions: '>=2.0.0'}
    samples:
      - line: '1|403|10.1.1.5|listen|1|true|||unknown'
        fields: {name: '10.1.1.5'}
      - line: 'opType: listen | rt: 1ms | status: 403 | requestIp: 10.1.1.5 | listenSize: 1 | listenOrCancel: true | appName: unknown'
        fields: {name: '10.1.1.5'}
  - id: config.fetched
    says: {en: 'a client fetched a configuration', zh: '客户端获取了一份配置'}
    match: '^\d+\|(?!403)(?:(?<status>\d+)|null)\|(?<peer>[^|]+)\|get\|(?<name>[^|]+\|[^|]*+\|[^|]*+\|[^|]*+)\|.*$'
    event: config-fetched
    source: {class: 'RequestLogAspect', versions: '<3.0.0'}
    samples:
      - line: '2|200|10.1.1.5|get|app.yml|DEFAULT_GROUP||5d41402abc4b2a76b9719d911017c592|unknown'
        fields: {status: '200', peer: '10.1.1.5', name: 'app.yml|DEFAULT_GROUP||5d41402abc4b2a76b9719d911017c592'}
      - line: '1|null|10.1.1.5|get|app.yml|DEFAULT_GROUP|public||unknown'
        fields: {peer: '10.1.1.5', name: 'app.yml|DEFAULT_GROUP|public|'}
  - id: config.changed
    says: {en: 'somebody published or removed a configuration', zh: '有人发布或删除了一份配置'}
    match: '^\d+\|(?:true|200)\|(?<peer>[^|]+)\|(?:publish|remove)\|(?<name>[^|]+\|[^|]*+\|[^|]*+\|[^|]*+)\|.*$'
    event: config-changed
    source: {class: 'RequestLogAspect', versions: '<3.0.0'}
    samples:
      - line: '21|true|10.1.1.5|publish|app.yml|DEFAULT_GROUP||5d41402abc4b2a76b9719d911017c592|null'
        fields: {peer: '10.1.1.5', name: 'app.yml|DEFAULT_GROUP||5d41402abc4b2a76b9719d911017c592'}
      - line: '9|200|10.1.1.5|remove|app.yml|DEFAULT_GROUP||null|null'
        fields: {peer: '10.1.1.5', name: 'app.yml|DEFAULT_GROUP||null'}
  - id: config.public-not-found
    says: {en: 'a client asked in vain in a namespace with the id "public"', zh: '客户端在 ID 为 "public" 的命名空间中没有找到配置'}
    match: '^[^|]+\|[^|]+\|[^|]*+\|public\|[^|]*+\|-1\|pull\|not-found\|-1\|(?<name>[^|]+)\|false$'
    trouble:
      severity: warning
      topics: [host]
      after: {count: 2, seconds: 0}
      about: name
      title: {en: 'an application on {name} names the namespace "public", and so finds no configuration', zh: '{name} 上的应用指定了命名空间 "public"，因此找不到配置'}
      cause: {en: 'Before 3.0 the id of the namespace that the console calls public is empty. Over gRPC this version takes "public" for another namespace.', zh: '3.0 之前，控制台中名为 public 的命名空间的 ID 为空。此版本在 gRPC 请求中把 "public" 当作另一个命名空间。'}
      remedy: {en: 'Leave spring.cloud.nacos.config.namespace of that application empty, and restart it.', zh: '请将该应用的 spring.cloud.nacos.config.namespace 留空，然后重启应用。'}
    source: {class: 'ConfigTraceService', versions: '>=2.0.0 <2.3.0'}
    samples:
      - line: '10.0.0.1|app.yml|DEFAULT_GROUP|public|null|-1|pull|not-found|-1|10.1.1.5|false'
        fields: {name: '10.1.1.5'}
  - id: config.trace
    says: {en: 'one line of config-trace.log or config-client-request.log: who asked for which configuration', zh: 'config-trace.log 或 config-client-request.log 的一行：谁请求了哪个配置'}
    match: '^[^|]+\|[^|]*+\|[^|]*+\|[^|]*+\|[^|]*+\|.*$'
    source: {class: 'ConfigTraceService, RequestLogAspect', versions: 'all'}
    samples:
      - line: '10.1.1.5|app.yml|DEFAULT_GROUP|public|order|1695112233445|10.0.0.1|dump|ok|12|'
      - line: '1.2.3.4|nohang|true|0|0|null'
  - id: config.settings
    says: {en: 'a setting of the configuration module, logged at each start', zh: '配置模块的设置，每次启动时打印'}
    level: INFO
    match: '^(?:isManageCapacity|isCapacityLimitCheck|defaultClusterQuota|defaultGroupQuota|defaultTenantQuota|defaultMaxSize|defaultMaxAggrCount|defaultMaxAggrSize|correctUsageDelay|initialExpansionPercent|spring\.datasource\.platform):.*$'
    source: {class: 'PropertyUtil', versions: '>=1.0.0'}
    samples:
      - line: 'isManageCapacity:true'
      - line: 'isCapacityLimitCheck:true'
      - line: 'defaultClusterQuota:true'
      - line: 'defaultGroupQuota:true'
      - line: 'defaultTenantQuota:true'
      - line: 'defaultMaxSize:true'
      - line: 'defaultMaxAggrCount:true'
      - line: 'defaultMaxAggrSize:true'
      - line: 'correctUsageDelay:true'
      - line: 'initialExpansionPercent:true'
      - line: 'spring.datasource.platform:true'
  - id: config.pull-check
    says: {en: 'a client asked for a configuration; config-pull-check.log has no timestamps but this one after each line', zh: '客户端查询了一个配置；config-pull-check.log 的行首没有时间，时间在行尾'}
    match: '^[^|+]+\+[^|]*\|[^|]*\|[^|]*\|20\d\d-\d\d-\d\d \d\d:\d\d:\d\d$'
    source: {class: 'ConfigServletInner', versions: 'all'}
    samples:
      - line: 'app.yml+DEFAULT_GROUP|10.0.0.1|5d41402abc4b2a76b9719d911017c592|2026-11-23 07:30:48'
  - id: config.dump
    says: {en: 'configurations are copied from the database to the node', zh: '配置从数据库转储到本节点'}
    level: INFO
    match: '^(?:start clear all config-info-beta\.|start clear all config-info-tag\.|start clear all config-info\.|\[dump-task\] add task\. groupKey=.*|\[dump\] add formal task\. groupKey=.*|\[dump\] add beta task\. groupKey=.*|\[dump\] add batch task\. groupKey=.*|\[dump\] add tag task\. groupKey=.*|start clear all config-info-gray\.|\[dump\] add gray task\. groupKey=.*|start to clear all gray-config-info on startup\.|\[dump-all-ok\] [^,]*+, .*|\[all-dump\] .* / .*|\[dump-all-beta-ok\] result=.*|\[all-dump-beta\] .*|\[dump-all-Tag-ok\] result=.*|\[all-dump-tag\] .* / .*|\[dump-change-ok\] .*|start dump all config-info\.\.\.|\[dump-all\] find change config .*|\[dump-all-error\] .*|\[all-dump\] wait .* dump tasks to be finished|success to  dump all config-info。|DumpChange task is not open|DumpChange start ,from time .*|Start to check delete configs from  time .*|Check delete configs from  time .*|\[dump-delete-ok\] .*|Check delete configs finished,cost:.*|Check changeConfig start|Check changed configs from  time .*|\[dump-change\] find change config  .*|Check changed configs finished,cost:.*|Next dump change will scheduled after .* milliseconds|\[dump-delete-ok\], groupKey: .*|\[dump\] process .* task\. groupKey=.*|\[migrate beta to gray\] dataId=.*|\[migrate tag to gray\] dataId=.*|\[gray-migrate-beta\] submit gray task .*|\[gray-migrate-beta\] wait .* migrate tasks to be finished|\[gray-migrate-tag\]  submit gray task  .*|\[gray-migrate-tag\] wait .* migrate tasks to be finished|DumpGrayChange task is not open|DumpGrayChange start ,from time .*|\[dump-gray-delete-ok\], groupKey: .*|Check changeGrayConfig start|Check changed gray configs from  time .*|\[dump-change-gray\] find change config  .*|\[dump-change-gray-ok\] .*|Check changed gray configs finished,cost:.*|Next dump gray change will scheduled after .* milliseconds|\[dump-all-gray-ok\] result=.*|\[all-dump-gray\] .*)$'
    source: {class: 'DumpService, DumpTask, DumpAllBetaProcessor, DumpAllProcessor, DumpAllTagProcessor', versions: 'all'}
    samples:
      - line: 'start clear all config-info-beta.'
      - line: 'start clear all config-info-tag.'
      - line: 'start clear all config-info.'
      - line: '[dump-task] add task. groupKey=app.yml+DEFAULT_GROUP, taskKey=com.alibaba.nacos.naming.iplist.ephemeral.public##DEFAULT_GROUP@@order-svc'
      - line: '[dump] add formal task. groupKey=app.yml+DEFAULT_GROUP'
      - line: '[dump] add beta task. groupKey=app.yml+DEFAULT_GROUP'
      - line: '[dump] add batch task. groupKey=app.yml'
      - line: '[dump] add tag task. groupKey=app.yml+DEFAULT_GROUP,tag=value'
      - line: 'start clear all config-info-gray.'
      - line: '[dump] add gray task. groupKey=app.yml+DEFAULT_GROUP,grayName=naming'
      - line: 'start to clear all gray-config-info on startup.'
      - line: '[dump-all-ok] app.yml+DEFAULT_GROUP, 12, length=12, md5=5d41402abc4b2a76b9719d911017c592'
      - line: '[all-dump] 12 / value'
      - line: '[dump-all-beta-ok] result=[10.0.0.1:8848, 10.0.0.2:8848], app.yml+DEFAULT_GROUP, 12, length=12, md5=5d41402abc4b2a76b9719d911017c592'
      - line: '[all-dump-beta] 12 / 12'
      - line: '[dump-all-Tag-ok] result=[10.0.0.1:8848, 10.0.0.2:8848], app.yml+DEFAULT_GROUP, 12, length=12, md5=5d41402abc4b2a76b9719d911017c592'
      - line: '[all-dump-tag] 12 / 12'
      - line: '[dump-change-ok] app.yml+DEFAULT_GROUP, value, length=value, md5=value'
      - line: 'start dump all config-info...'
      - line: '[dump-all] find change config app.yml+DEFAULT_GROUP, 12, md5=5d41402abc4b2a76b9719d911017c592'
      - line: '[dump-all-error] app.yml+DEFAULT_GROUP'
      - line: '[all-dump] wait 12 dump tasks to be finished'
      - line: 'success to  dump all config-info。'
      - line: 'DumpChange task is not open'
      - line: 'DumpChange start ,from time 12,current time 12'
      - line: 'Start to check delete configs from  time 12'
      - line: 'Check delete configs from  time 12'
      - line: '[dump-delete-ok] app.yml+DEFAULT_GROUP'
      - line: 'Check delete configs finished,cost:12'
      - line: 'Check changeConfig start'
      - line: 'Check changed configs from  time 12,lastMaxId=value'
      - line: '[dump-change] find change config  app.yml+DEFAULT_GROUP, value, md5=value'
      - line: 'Check changed configs finished,cost:12, next task running will from start time  12'
      - line: 'Next dump change will scheduled after value milliseconds'
      - line: '[dump-delete-ok], groupKey: app.yml+DEFAULT_GROUP, tenant: public'
      - line: '[dump] process Nacos:Naming:v2:ClientData task. groupKey=app.yml+DEFAULT_GROUP'
      - line: '[migrate beta to gray] dataId=app.yml, group=DEFAULT_GROUP, tenant=public,  md5=5d41402abc4b2a76b9719d911017c592'
      - line: '[migrate tag to gray] dataId=app.yml, group=DEFAULT_GROUP, tenant=public,  md5=5d41402abc4b2a76b9719d911017c592'
      - line: '[gray-migrate-beta] submit gray task 12 / 12'
      - line: '[gray-migrate-beta] wait 12 migrate tasks to be finished'
      - line: '[gray-migrate-tag]  submit gray task  12 / 12'
      - line: '[gray-migrate-tag] wait 12 migrate tasks to be finished'
      - line: 'DumpGrayChange task is not open'
      - line: 'DumpGrayChange start ,from time 12,current time 12'
      - line: '[dump-gray-delete-ok], groupKey: app.yml+DEFAULT_GROUP, tenant: public, grayName: naming'
      - line: 'Check changeGrayConfig start'
      - line: 'Check changed gray configs from  time 12,lastMaxId=value'
      - line: '[dump-change-gray] find change config  app.yml+DEFAULT_GROUP, value, md5=value'
      - line: '[dump-change-gray-ok] app.yml+DEFAULT_GROUP, value, length=value, md5=value,md5UTF8=value'
      - line: 'Check changed gray configs finished,cost:12, next task running will from start time  12'
      - line: 'Next dump gray change will scheduled after value milliseconds'
      - line: '[dump-all-gray-ok] result=[10.0.0.1:8848, 10.0.0.2:8848], app.yml+DEFAULT_GROUP, 12, length=12, md5=5d41402abc4b2a76b9719d911017c592, grayName=naming'
      - line: '[all-dump-gray] 12 / 12'
  - id: config.dump-failed
    says: {en: 'configurations are copied from the database to the node', zh: '配置从数据库转储到本节点', errors: true}
    match: '^(?:read application\.properties wrong.*|DumpService start.*|Nacos Server did not start because dumpservice bean construction failure :.*|save heartbeat fail.*|initialDelay:.*|start checkMd5Task.*|end checkMd5Task.*|dump config fail.*|close file failed.*|isQuickStart:.*|read nacos\.config\.retention\.days wrong.*|quick start; startTime:.*|updateMd5 start.*|updateMd5 count:.*|updateMd5 done,cost:.*|deletedConfig start.*|deletedConfig count:.*|deletedConfig done,cost:.*|changeConfig start.*|changeConfig count:.*|changeConfig done,cost:.*|execute dump process has error : .*|\[all-dump-error\] ,invalid task type,DumpAllProcessor should process DumpAllTask type\..*|\[all-dump\] wait  dump tasks to be finished error.*|\[all-dump-error\] ,invalid task type .*,DumpAllProcessor should process DumpAllTask type\..*|Check changed configs error.*|\[gray-migrate-beta\] wait  dump tasks to be finished error.*|\[gray-migrate-tag\] wait migrate tasks to be finished error.*|Check changed gray configs error.*)$'
    source: {class: 'DumpService, ServerListService, PropertyUtil, DumpTask, TaskManager', versions: 'all'}
    samples:
      - line: 'read application.properties wrong'
      - line: 'DumpService start'
      - line: 'Nacos Server did not start because dumpservice bean construction failure :'
      - line: 'save heartbeat failjava.net.ConnectException: Connection refused'
      - line: 'initialDelay:value'
      - line: 'start checkMd5Task'
      - line: 'end checkMd5Task'
      - line: 'dump config failjava.net.ConnectException: Connection refused'
      - line: 'close file failed'
      - line: 'isQuickStart:value'
      - line: 'read nacos.config.retention.days wrong'
      - line: 'quick start; startTime:12,endTime:12'
      - line: 'updateMd5 start'
      - line: 'updateMd5 count:5d41402abc4b2a76b9719d911017c592'
      - line: 'updateMd5 done,cost:5d41402abc4b2a76b9719d911017c592'
      - line: 'deletedConfig start'
      - line: 'deletedConfig count:12'
      - line: 'deletedConfig done,cost:12'
      - line: 'changeConfig start'
      - line: 'changeConfig count:12'
      - line: 'changeConfig done,cost:12'
      - line: 'execute dump process has error : {}'
      - line: '[all-dump-error] ,invalid task type,DumpAllProcessor should process DumpAllTask type.'
      - line: '[all-dump] wait  dump tasks to be finished error'
      - line: '[all-dump-error] ,invalid task type com.alibaba.nacos.core.Handler,DumpAllProcessor should process DumpAllTask type.'
      - line: 'Check changed configs error'
      - line: '[gray-migrate-beta] wait  dump tasks to be finished error'
      - line: '[gray-migrate-tag] wait migrate tasks to be finished error'
      - line: 'Check changed gray configs error'
  - id: config.gray-dump-failed
    says: {en: 'configurations for some clients only (gray) could not be copied from the database', zh: '灰度配置未能从数据库转储到本节点'}
    level: ERROR
    match: '^(?:failed to dump all gray-config-info on startup\..*|\[all-dump-gray-error\] ,invalid task type .*)$'
    trouble:
      severity: warning
      title: {en: '{node} could not copy its gray configurations from the database', zh: '{node} 未能从数据库转储灰度配置'}
      cause: {en: 'Clients that should get a gray configuration may get the normal one from {node}. Discovery of services is not affected.', zh: '本应得到灰度配置的客户端，可能从 {node} 得到普通配置。服务发现不受影响。'}
      remedy: {en: 'Check the database and its table config_info_gray, then restart {node}.', zh: '检查数据库及其中的表 config_info_gray，然后重启 {node}。'}
    source: {class: 'DumpService, DumpAllGrayProcessor', versions: '>=3.0.0'}
    samples:
      - line: 'failed to dump all gray-config-info on startup.java.net.ConnectException: Connection refused'
      - line: '[all-dump-gray-error] ,invalid task type com.alibaba.nacos.core.Handler,DumpAllGrayProcessor should process DumpAllGrayTask type.'
  - id: config.cache
    says: {en: 'configurations kept in memory and on disk of the node', zh: '节点内存与磁盘中的配置缓存'}
    level: INFO
    match: '^(?:\[remove-ok\] .* not exist\.|clear all config-info success\.|clear all config-info-tenant success\.|clear all config-info-beta success\.|clear all config-info-beta-tenant success\.|clear all config-info-tag success\.|clear all config-info-tag-tenant success\.|\[dump\] md5 changed, save to disk cache ,groupKey=.*|\[dump\] md5 consistent ,timestamp changed, update timestamp only in jvm cache ,groupKey=.*|\[dump-beta\] md5 changed, update md5 in local disk cache\. groupKey=.*|\[dump-beta\] md5 changed, update md5 & ip list & timestamp in jvm cache\. groupKey=.*|\[dump\] remove  local disk cache,groupKey=.*|\[dump\] remove  local jvm cache,groupKey=.*|\[remove-beta-ok\] remove beta in local disk cache,groupKey=.*|\[remove-beta-ok\] remove beta in local jvm cache,groupKey=.*|\[remove-tag-ok\] remove tag in local disk cache,tag=.*|\[remove-tag-ok\] remove tag in local jvm cache,tag=.*|\[dump-gray\] md5 changed, update local jvm cache& local disk cache, groupKey=.*|\[dump-gray\] gray rule changed, update local jvm cache, groupKey=.*|\[dump-gray\] timestamp changed, update last modified in local jvm cache, groupKey=.*|\[remove-gray-ok\] remove gray in local disk cache,grayName=.*|\[remove-gray-ok\] remove gray in local jvm cache,grayName=.*|clear all config-info-gray success\.|clear all config-info-gray-tenant success\.|init formal rocksdb write buffer size .*|init default rocksdb write buffer size .*)$'
    source: {class: 'ConfigService, DiskUtil, ConfigCacheService, ConfigRawDiskService, ConfigRocksDbDiskService', versions: 'all'}
    samples:
      - line: '[remove-ok] app.yml+DEFAULT_GROUP not exist.'
      - line: 'clear all config-info success.'
      - line: 'clear all config-info-tenant success.'
      - line: 'clear all config-info-beta success.'
      - line: 'clear all config-info-beta-tenant success.'
      - line: 'clear all config-info-tag success.'
      - line: 'clear all config-info-tag-tenant success.'
      - line: '[dump] md5 changed, save to disk cache ,groupKey=app.yml+DEFAULT_GROUP, newMd5=5d41402abc4b2a76b9719d911017c592,oldMd5=5d41402abc4b2a76b9719d911017c592'
      - line: '[dump] md5 consistent ,timestamp changed, update timestamp only in jvm cache ,groupKey=app.yml+DEFAULT_GROUP,lastModifiedTs=12'
      - line: '[dump-beta] md5 changed, update md5 in local disk cache. groupKey=app.yml+DEFAULT_GROUP, newMd5=5d41402abc4b2a76b9719d911017c592, oldMd5=5d41402abc4b2a76b9719d911017c592'
      - line: '[dump-beta] md5 changed, update md5 & ip list & timestamp in jvm cache. groupKey=app.yml+DEFAULT_GROUP, newMd5=5d41402abc4b2a76b9719d911017c592, oldMd5=5d41402abc4b2a76b9719d911017c592，lastModifiedTs=12'
      - line: '[dump] remove  local disk cache,groupKey=app.yml+DEFAULT_GROUP '
      - line: '[dump] remove  local jvm cache,groupKey=app.yml+DEFAULT_GROUP '
      - line: '[remove-beta-ok] remove beta in local disk cache,groupKey=app.yml+DEFAULT_GROUP '
      - line: '[remove-beta-ok] remove beta in local jvm cache,groupKey=app.yml+DEFAULT_GROUP '
      - line: '[remove-tag-ok] remove tag in local disk cache,tag=value,groupKey=app.yml+DEFAULT_GROUP '
      - line: '[remove-tag-ok] remove tag in local jvm cache,tag=value,groupKey=app.yml+DEFAULT_GROUP '
      - line: '[dump-gray] md5 changed, update local jvm cache& local disk cache, groupKey=app.yml+DEFAULT_GROUP,grayName=naming, newMd5=5d41402abc4b2a76b9719d911017c592,oldMd5=5d41402abc4b2a76b9719d911017c592, newGrayRule={"countLimit":-1}, oldGrayRule={"countLimit":-1},lastModifiedTs=12'
      - line: '[dump-gray] gray rule changed, update local jvm cache, groupKey=app.yml+DEFAULT_GROUP,grayName=naming, newMd5=5d41402abc4b2a76b9719d911017c592,oldMd5=5d41402abc4b2a76b9719d911017c592, newGrayRule={"countLimit":-1}, oldGrayRule={"countLimit":-1},lastModifiedTs=12'
      - line: '[dump-gray] timestamp changed, update last modified in local jvm cache, groupKey=app.yml+DEFAULT_GROUP,grayName=naming,grayLastModifiedTs=12,oldgrayLastModifiedTs=12'
      - line: '[remove-gray-ok] remove gray in local disk cache,grayName=naming,groupKey=app.yml+DEFAULT_GROUP '
      - line: '[remove-gray-ok] remove gray in local jvm cache,grayName=naming,groupKey=app.yml+DEFAULT_GROUP '
      - line: 'clear all config-info-gray success.'
      - line: 'clear all config-info-gray-tenant success.'
      - line: 'init formal rocksdb write buffer size 12M for dir /home/nacos/data, maxHeapSize=12M'
      - line: 'init default rocksdb write buffer size valueM for dir /home/nacos/data, maxHeapSize=12M'
  - id: config.cache-failed
    says: {en: 'configurations kept in memory and on disk of the node', zh: '节点内存与磁盘中的配置缓存', errors: true}
    match: '^(?:\[dump-ignore\] ignore to save cache file\. groupKey=.*|\[dump-beta-ignore\] ignore to save cache file\. groupKey=.*|\[dump-tag-ignore\] ignore to save cache file\. groupKey=.*|reload fail:.*|\[md5-different\] dataId:.*|getLocalConfigMd5 fail,dataId:.*|checkMd5 cost:[^;]*+; diffCount:.*|\[read-lock\] failed, .*|\[write-lock\] failed, .*|clear all config-info failed\..*|clear all config-info-tenant failed\..*|clear all config-info-beta failed\..*|clear all config-info-beta-tenant failed\..*|clear all config-info-tag failed\..*|clear all config-info-tag-tenant failed\..*|An Exception occurred while thread sleep.*|\[dump-ignore\] the content is old\. groupKey=.*000|\[dump-beta-ignore\] the content is old\. groupKey=.*|\[dump-tag-ignore\] the tag is old\. groupKey=.*|\[dump-ignore\] ignore to save to disk cache\. md5 consistent,groupKey=.*|\[dump-ignore\] ignore to save to jvm cache\. md5 consistent and no new timestamp changed\.groupKey=.*|Local Disk Full,Exit.*|\[dump-beta-ignore\] timestamp is outdated,groupKey=.*|\[dump-beta\] ip list changed, update ip list & timestamp in jvm cache\. groupKey=.*|\[dump-beta\] timestamp changed, update timestamp in jvm cache\. groupKey=.*|\[dump-beta-ignore\] ignore to save jvm cache, md5 & ip list & timestamp no changed\. groupKey=.*|\[dump-tag-ignore\] timestamp is outdated,groupKey=.*|\[dump-tag\] md5 changed, update local jvm cache, groupKey=.*|\[dump-tag\] timestamp changed, update last modified in local jvm cache, groupKey=.*|\[dump-tag-ignore\] md5 & timestamp not changed\. groupKey=.*|\[dump-gray-ignore\] timestamp is outdated,groupKey=.*|\[dump-gray-exception\] \. .*|\[dump-gray-ignore\] md5 & timestamp not changed\. groupKey=.*|clear all config-info-gray failed\..*|clear all config-info-gray-tenant failed\..*|Remove dir=\[[^\]]*+\] config fail,dataId=.*)$'
    source: {class: 'ConfigService, DiskUtil, ConfigCacheService, ConfigQueryRequestHandler, ConfigServletInner', versions: 'all'}
    samples:
      - line: '[dump-ignore] ignore to save cache file. groupKey=app.yml+DEFAULT_GROUP, md5=5d41402abc4b2a76b9719d911017c592, lastModifiedOld=app.yml+DEFAULT_GROUP, lastModifiedNew=12'
      - line: '[dump-beta-ignore] ignore to save cache file. groupKey=app.yml+DEFAULT_GROUP, md5=5d41402abc4b2a76b9719d911017c592, lastModifiedOld=app.yml+DEFAULT_GROUP, lastModifiedNew=12'
      - line: '[dump-tag-ignore] ignore to save cache file. groupKey=app.yml+DEFAULT_GROUP, md5=5d41402abc4b2a76b9719d911017c592, lastModifiedOld=app.yml+DEFAULT_GROUP, lastModifiedNew=12'
      - line: 'reload fail:value'
      - line: '[md5-different] dataId:app.yml,group:DEFAULT_GROUP'
      - line: 'getLocalConfigMd5 fail,dataId:app.yml,group:DEFAULT_GROUP'
      - line: 'checkMd5 cost:12; diffCount:12'
      - line: '[read-lock] failed, [10.0.0.1:8848, 10.0.0.2:8848], app.yml+DEFAULT_GROUP'
      - line: '[write-lock] failed, [10.0.0.1:8848, 10.0.0.2:8848], app.yml+DEFAULT_GROUP'
      - line: 'clear all config-info failed.'
      - line: 'clear all config-info-tenant failed.'
      - line: 'clear all config-info-beta failed.'
      - line: 'clear all config-info-beta-tenant failed.'
      - line: 'clear all config-info-tag failed.'
      - line: 'clear all config-info-tag-tenant failed.'
      - line: 'An Exception occurred while thread sleep'
      - line: '[dump-ignore] the content is old. groupKey=app.yml+DEFAULT_GROUP, md5=5d41402abc4b2a76b9719d911017c592, lastModifiedOld=1695112233445, lastModifiedNew=1695112233000'
      - line: '[dump-beta-ignore] the content is old. groupKey=app.yml+DEFAULT_GROUP, md5=5d41402abc4b2a76b9719d911017c592, lastModifiedOld=12, lastModifiedNew=12'
      - line: '[dump-tag-ignore] the tag is old. groupKey=app.yml+DEFAULT_GROUP, md5=5d41402abc4b2a76b9719d911017c592, lastTagModifiedOld=12, lastModifiedNew=12'
      - line: '[dump-ignore] ignore to save to disk cache. md5 consistent,groupKey=app.yml+DEFAULT_GROUP, md5=5d41402abc4b2a76b9719d911017c592'
      - line: '[dump-ignore] ignore to save to jvm cache. md5 consistent and no new timestamp changed.groupKey=app.yml+DEFAULT_GROUP'
      - line: 'Local Disk Full,Exit'
      - line: '[dump-beta-ignore] timestamp is outdated,groupKey=app.yml+DEFAULT_GROUP'
      - line: '[dump-beta] ip list changed, update ip list & timestamp in jvm cache. groupKey=app.yml+DEFAULT_GROUP, newIpList=value, oldIpList=app.yml+DEFAULT_GROUP，lastModifiedTs=12'
      - line: '[dump-beta] timestamp changed, update timestamp in jvm cache. groupKey=app.yml+DEFAULT_GROUP, newLastModifiedTs=12, oldLastModifiedTs=12'
      - line: '[dump-beta-ignore] ignore to save jvm cache, md5 & ip list & timestamp no changed. groupKey=app.yml+DEFAULT_GROUP'
      - line: '[dump-tag-ignore] timestamp is outdated,groupKey=app.yml+DEFAULT_GROUP'
      - line: '[dump-tag] md5 changed, update local jvm cache, groupKey=app.yml+DEFAULT_GROUP,tag=value, newMd5=5d41402abc4b2a76b9719d911017c592,oldMd5=5d41402abc4b2a76b9719d911017c592,lastModifiedTs=12'
      - line: '[dump-tag] timestamp changed, update last modified in local jvm cache, groupKey=app.yml+DEFAULT_GROUP,tag=value,tagLastModifiedTs=12,oldTagLastModifiedTs=12'
      - line: '[dump-tag-ignore] md5 & timestamp not changed. groupKey=app.yml+DEFAULT_GROUP,tag=value'
      - line: '[dump-gray-ignore] timestamp is outdated,groupKey=app.yml+DEFAULT_GROUP'
      - line: '[dump-gray-exception] . app.yml+DEFAULT_GROUP,  unknown gray rule for  gray namenaming'
      - line: '[dump-gray-ignore] md5 & timestamp not changed. groupKey=app.yml+DEFAULT_GROUP,grayName=naming'
      - line: 'clear all config-info-gray failed.'
      - line: 'clear all config-info-gray-tenant failed.'
      - line: 'Remove dir=[Nacos:Naming:v2:ClientData] config fail,dataId=app.yml,group=DEFAULT_GROUP,tenant=public,error=value'
  - id: config.stored
    says: {en: 'the node has stored the new content of a configuration', zh: '节点已保存配置的新内容'}
    level: INFO
    match: '^\[dump\] md5 changed, update md5 and timestamp in jvm cache ,groupKey=(?<name>[^,]++),.*$'
    event: config-stored
    source: {class: 'ConfigCacheService', versions: '>=2.3.0'}
    samples:
      - line: '[dump] md5 changed, update md5 and timestamp in jvm cache ,groupKey=app.yml+DEFAULT_GROUP, newMd5=5d41402abc4b2a76b9719d911017c592,oldMd5=5d41402abc4b2a76b9719d911017c592,lastModifiedTs=12'
        fields: {name: 'app.yml+DEFAULT_GROUP'}
  - id: config.not-stored
    says: {en: 'the node could not write its copy of a configuration to disk', zh: '节点未能把配置的副本写入磁盘'}
    level: ERROR
    match: '^\[dump-(?:beta-|tag-|gray-)?exception\] save disk error\. (?<name>[^,]++).*$'
    trouble:
      severity: warning
      about: name
      unless: [stored]
      title: {en: '{node} could not store the configuration {name}', zh: '{node} 未能保存配置 {name}'}
      cause: {en: 'The disk is full, or data/ belongs to another user. A node serves a configuration only from its copy on disk.', zh: '磁盘已满，或 data/ 属于其他用户。节点只通过磁盘上的副本提供配置。'}
      remedy: {en: 'Check df -h, df -i and the owner of the Nacos directory. Then publish the configuration again.', zh: '检查 df -h、df -i 和 Nacos 目录的属主，然后重新发布该配置。'}
    source: {class: 'ConfigCacheService', versions: 'all'}
    samples:
      - line: '[dump-exception] save disk error. app.yml+DEFAULT_GROUP, value'
        fields: {name: 'app.yml+DEFAULT_GROUP'}
      - line: '[dump-beta-exception] save disk error. app.yml+DEFAULT_GROUP, value'
        fields: {name: 'app.yml+DEFAULT_GROUP'}
      - line: '[dump-tag-exception] save disk error. app.yml+DEFAULT_GROUP, value'
        fields: {name: 'app.yml+DEFAULT_GROUP'}
      - line: '[dump-gray-exception] save disk error. shop.yaml+shop'
        fields: {name: 'shop.yaml+shop'}
  # A time in whole seconds comes from the regular copy of the database, which is no change.
  - id: config.outdated
    says: {en: 'the node ignored a change of a configuration, because its own copy has a later time', zh: '节点忽略了配置变更，因为本地副本的时间更晚'}
    level: WARN
    match: '^\[dump-ignore\] (?:timestamp is outdated,|the content is old\. (?!.*000$))groupKey=(?<name>[^,]++).*$'
    trouble:
      severity: warning
      about: name
      unless: [stored]
      title: {en: '{node} ignored a change of the configuration {name} as outdated, and still serves the old one', zh: '{node} 把配置 {name} 的变更当作过期而忽略，仍在提供旧内容'}
      cause: {en: 'Its copy has a later time than the change: the clocks or time zones of the {if cluster}nodes{/}{if standalone}server{/} and the database differ, or a clock was set back.', zh: '本地副本的时间晚于该变更：{if cluster}各节点{/}{if standalone}服务端{/}与数据库的时钟或时区不一致，或时钟曾被回拨。'}
      remedy: {en: 'Make the clocks and time zones of the {if cluster}nodes{/}{if standalone}server{/} and the database agree (serverTimezone in db.url.0). Then restart {node}, which reads all configurations again.', zh: '请统一{if cluster}各节点{/}{if standalone}服务端{/}与数据库的时钟和时区（db.url.0 中的 serverTimezone），然后重启 {node}，它会重新读取全部配置。'}
      see: https://github.com/alibaba/nacos/issues/12879
    source: {class: 'ConfigCacheService', versions: '>=2.0.3'}
    samples:
      - line: '[dump-ignore] timestamp is outdated,groupKey=app.yml+DEFAULT_GROUP'
        fields: {name: 'app.yml+DEFAULT_GROUP'}
      - line: '[dump-ignore] the content is old. groupKey=app.yml+DEFAULT_GROUP, md5=5d41402abc4b2a76b9719d911017c592, lastModifiedOld=1695141033000, lastModifiedNew=1695112233445'
        fields: {name: 'app.yml+DEFAULT_GROUP'}
  - id: config.write-lock-failed
    says: {en: 'the node could not take over a changed configuration at once, as somebody was reading it', zh: '配置正在被读取，节点未能立即更新'}
    level: WARN
    match: '^\[(?:dump|dump-beta|dump-tag|dump-gray|remove)-error\] write lock failed\. (?<name>.+)$'
    trouble:
      severity: notice
      about: name
      unless: [stored]
      title: {en: '{node} could not apply a change of {name} immediately', zh: '{node} 未能立即更新配置 {name}'}
      cause: {en: 'Somebody was reading the configuration. {node} tries again after a second. A cluster with the built-in database (Derby) does not try again: {node} may then serve the old content for up to 6 hours.', zh: '当时该配置正在被读取，{node} 会在一秒后重试。只有使用内置数据库（Derby）的集群不会重试，{node} 可能在最长 6 小时内返回旧内容。'}
      remedy: {en: 'If clients get the new content, do nothing. Otherwise publish the configuration once more.', zh: '客户端能读到新内容则无需处理，否则请重新发布该配置。'}
      see: https://github.com/alibaba/nacos/issues/12557
    source: {class: 'ConfigCacheService', versions: 'all'}
    samples:
      - line: '[dump-error] write lock failed. app.yml+DEFAULT_GROUP'
        fields: {name: 'app.yml+DEFAULT_GROUP'}
      - line: '[dump-beta-error] write lock failed. app.yml+DEFAULT_GROUP'
        fields: {name: 'app.yml+DEFAULT_GROUP'}
      - line: '[dump-tag-error] write lock failed. app.yml+DEFAULT_GROUP'
        fields: {name: 'app.yml+DEFAULT_GROUP'}
      - line: '[dump-gray-error] write lock failed. app.yml+DEFAULT_GROUP'
        fields: {name: 'app.yml+DEFAULT_GROUP'}
      - line: '[remove-error] write lock failed. app.yml+DEFAULT_GROUP'
        fields: {name: 'app.yml+DEFAULT_GROUP'}
  - id: config.capacity-failed
    says: {en: 'quotas of configurations', zh: '配置容量配额', errors: true}
    level: WARN
    match: '^(?:\[capacityManagement\] 初始化的时候该租户（.*|\[capacityManagement\] 初始化的时候该Group（.*|group: [^,]*+, message: .*|tenant: [^,]*+, message: .*|\[capacityManagement\] The usage\(.*)$'
    source: {class: 'CapacityService', versions: 'all'}
    samples:
      - line: '[capacityManagement] 初始化的时候该租户（public）使用量（value）就已经到达限额value，自动扩容到value'
      - line: '[capacityManagement] 初始化的时候该Group（DEFAULT_GROUP）使用量（value）就已经到达限额value，自动扩容到value'
      - line: 'group: DEFAULT_GROUP, message: java.net.ConnectException: Connection refused'
      - line: 'tenant: public, message: java.net.ConnectException: Connection refused'
      - line: '[capacityManagement] The usage(value) already reach the upper limit(value) when init the tenant(public), automatic upgrade to (value)'
  - id: config.database
    says: {en: 'the database of the configurations', zh: '配置数据库'}
    level: INFO
    match: '^(?:\[start completeMd5\]|\[completeMd5\] .* / .*|snapshot load from : .*|Complete database recovery|use DistributedTransactionServicesImpl)$'
    source: {class: 'PersistService, DerbySnapshotOperation, DistributedDatabaseOperateImpl, EmbeddedStoragePersistServiceImpl, ExternalStoragePersistServiceImpl', versions: '<=2.2.4'}
    samples:
      - line: '[start completeMd5]'
      - line: '[completeMd5] 12 / 12'
      - line: 'snapshot load from : /home/nacos/data, and copy to : /home/nacos/data'
      - line: 'Complete database recovery'
      - line: 'use DistributedTransactionServicesImpl'
  - id: config.database-failed
    says: {en: 'the database of the configurations', zh: '配置数据库', errors: true}
    level: ERROR
    match: '^(?:db\.url\..* is null.*|db\.user is null.*|db\.password is null.*|db\.user\..* is null.*|db\.password\..* is null.*|\[list-config-history\] error, nid:.*|\[completeMd5-error\] datId:.*|\[ExternalDataSourceService\] dats source reload error.*|Fail to compress snapshot, path=.*|Fail to load snapshot, path=.*|An exception occurred during the query operation : .*|execute sql modify operation failed : .*|An timeout exception occurred during the update operation.*|An exception occurred during the update operation : .*|There was an error querying the data, request : .*|data import has error :.*|onApply warn : log : .*|\[interrupt-error\] .*)$'
    source: {class: 'BasicDataSourceServiceImpl, ClusterDataSourceConfiguration, PersistService, ExternalDataSourceServiceImpl, DerbySnapshotOperation', versions: '<=2.2.4'}
    samples:
      - line: 'db.url.value is null'
      - line: 'db.user is null'
      - line: 'db.password is null'
      - line: 'db.user.value is null'
      - line: 'db.password.value is null'
      - line: '[list-config-history] error, nid:value'
      - line: '[completeMd5-error] datId:app.yml group:value lastModified:value'
      - line: '[ExternalDataSourceService] dats source reload error'
      - line: 'Fail to compress snapshot, path=/home/nacos/data, file list=/home/nacos/data, {}.'
      - line: 'Fail to load snapshot, path=/home/nacos/data, file list=/home/nacos/data, {}.'
      - line: 'An exception occurred during the query operation : value'
      - line: 'execute sql modify operation failed : java.net.ConnectException: Connection refused'
      - line: 'An timeout exception occurred during the update operation'
      - line: 'An exception occurred during the update operation : {}'
      - line: 'There was an error querying the data, request : InstanceRequest, error : value'
      - line: 'data import has error : {}'
      - line: 'onApply warn : log : value'
      - line: '[interrupt-error] java.lang.IllegalStateException: closed'
  - id: config.persist-failed
    says: {en: 'a read or write of configurations in the database failed or was told', zh: '配置读写数据库的消息', errors: true}
    level: ERROR
    match: '^(?:data verification failed.*|\[list-config-history\] error, dataId:[^,]*+, group:.*|\[detail-config-history\] error, nid:.*|\[detail-previous-config-history\] error, id:.*|expected config info\[dataid:.*)$'
    source: {class: 'EmbeddedConfigInfoPersistServiceImpl, EmbeddedStoragePersistServiceImpl, ExternalHistoryConfigInfoPersistServiceImpl, ExternalStoragePersistServiceImpl, ExternalConfigInfoPersistServiceImpl', versions: '>=1.3.2'}
    samples:
      - line: 'data verification failed'
      - line: '[list-config-history] error, dataId:app.yml, group:{}'
      - line: '[detail-config-history] error, nid:value'
      - line: '[detail-previous-config-history] error, id:value'
      - line: 'expected config info[dataid:app.yml, group:DEFAULT_GROUP, tenent:public] but not found.'
  - id: config.changed-meanwhile
    says: {en: 'a configuration of the public namespace was changed while it was copied; the newer change is copied by itself', zh: '复制 public 命名空间的配置时该配置又被修改；较新的修改会另行复制'}
    level: ERROR
    match: '^syncConfig failed, sourceConfigInfo has been updated,dataId=.*$'
    harmless: true
    source: {class: 'EmbeddedConfigMigratePersistServiceImpl, ExternalConfigMigratePersistServiceImpl', versions: '>=3.0.0'}
    samples:
      - line: 'syncConfig failed, sourceConfigInfo has been updated,dataId=app.yml,group=DEFAULT_GROUP,tenant=public'
  - id: config.notify
    says: {en: 'other nodes are notified of a changed configuration', zh: '通知其它节点配置变更'}
    level: INFO
    match: '^(?:toNotifyTaskSize = .*|toClientNotifyTaskSize = .*)$'
    source: {class: 'NotifyTaskQueueMonitorTask, ThreadTaskQueueMonitorTask', versions: '>=1.3.2'}
    samples:
      - line: 'toNotifyTaskSize = 12'
      - line: 'toClientNotifyTaskSize = 12'
  - id: config.notify-failed
    says: {en: 'other nodes are notified of a changed configuration', zh: '通知其它节点配置变更', errors: true}
    level: ERROR
    match: '^(?:\[notify-retry\] target:.*|\[notify-exception\] target:.* dataId:[^\s]*+ group:.*|\[notify-exception\] target:.* dataid:[^\s]*+ group:[^\s]*+ ts:.*|registerMBean_fail.*)$'
    source: {class: 'AsyncNotifyService, NotifySingleService', versions: '>=1.3.2'}
    samples:
      - line: '[notify-retry] target:10.0.0.2:8848 dataId:app.yml group:DEFAULT_GROUP ts:12'
      - line: '[notify-exception] target:10.0.0.2:8848 dataId:app.yml group:DEFAULT_GROUP ts:12 method:value'
      - line: '[notify-exception] target:10.0.0.2:8848 dataid:app.yml group:DEFAULT_GROUP ts:12'
      - line: 'registerMBean_fail'
  - id: config.long-polling
    says: {en: 'a client listens to or asks for configurations', zh: '客户端监听或查询配置'}
    level: INFO
    match: '^\[long-pulling\] client count .*$'
    source: {class: 'LongPollingService, ConfigQueryRequestHandler, ConfigServletInner', versions: 'all'}
    samples:
      - line: '[long-pulling] client count 12'
  - id: config.read-while-written
    says: {en: 'a client asked for a configuration while the node was writing it, and asks again; many such lines: a large configuration changes every few seconds', zh: '客户端查询时节点正在写入该配置，客户端会重试；大量出现说明有较大的配置每隔几秒就变更'}
    level: INFO
    match: '^\[client-get\] clientIp=.*, get data during dump$'
    source: {class: 'ConfigQueryRequestHandler, ConfigServletInner', versions: 'all'}
    samples:
      - line: '[client-get] clientIp=10.1.1.5, app.yml+DEFAULT_GROUP, get data during dump'
  - id: config.long-polling-failed
    says: {en: 'a client listens to or asks for configurations', zh: '客户端监听或查询配置', errors: true}
    match: '^(?:clientIpWhiteList is blank\.close whitelist\..*|\[clientIpWhiteList\] .*|failed to load clientIpWhiteList, .*|data change error:.*|long polling error:.*|sleep wrong.*|client subsciber''s relations delete fail\..*)$'
    source: {class: 'ClientIpWhiteList, LongPollingService', versions: 'all'}
    samples:
      - line: 'clientIpWhiteList is blank.close whitelist.'
      - line: '[clientIpWhiteList] value'
      - line: 'failed to load clientIpWhiteList, value'
      - line: 'data change error:java.net.ConnectException: Connection refused'
      - line: 'long polling error:java.net.ConnectException: Connection refused'
      - line: 'sleep wrong'
      - line: 'client subsciber''s relations delete fail.'
  - id: config.collect
    says: {en: 'who listens to a configuration, and which nodes there are', zh: '配置监听者与节点列表'}
    match: '^(?:Can not get clientInfo from .*|Can not get remote from .*|ServerListService address-server port:.*|ADDRESS_SERVER_URL:.*|checkServerHealth cost: .*)$'
    source: {class: 'ConfigSubService, ServerListService', versions: 'all'}
    samples:
      - line: 'Can not get clientInfo from 10.1.1.5 with 12'
      - line: 'Can not get remote from 10.1.1.5 with true'
      - line: 'ServerListService address-server port:8848'
      - line: 'ADDRESS_SERVER_URL:http://10.0.0.2:8848/nacos/v1/ns/raft/vote'
      - line: 'checkServerHealth cost: 12'
  - id: config.collect-failed
    says: {en: 'who listens to a configuration, and which nodes there are', zh: '配置监听者与节点列表', errors: true}
    match: '^(?:Get client info from .*|The task in ip: .*  did not completed in 1000ms.*|get task result with TimeoutException: .*|get task result with InterruptedException: .*|get task result with ExecutionException: .*|invoke to .* with exception: .* during submit job.*|get task result with Exception: .*|Get remote info from .*|useAddressServer:.*|########## cannot get serverlist, so exit\..*|sleep interrupt.*|envId is blank.*|########## \[serverlist\] self ip .*|\[serverlist\] updated to .*|nacos-XXXX.*|\[serverlist\] exception, .*|\[envId\] failed to get envId, error code .*|\[envId\] exception, .*|\[serverlist\] failed to get serverlist, .*|unhealthIp:[^,]*+, unhealthCount:.*)$'
    source: {class: 'ConfigSubService, ServerListService, RemoteConfigListenerStateServiceImpl', versions: 'all'}
    samples:
      - line: 'Get client info from 10.1.1.5 with exception: java.net.ConnectException: Connection refused during submit job'
      - line: 'The task in ip: 10.1.1.5  did not completed in 1000ms '
      - line: 'get task result with TimeoutException: java.net.ConnectException: Connection refused '
      - line: 'get task result with InterruptedException: java.net.ConnectException: Connection refused '
      - line: 'get task result with ExecutionException: java.net.ConnectException: Connection refused '
      - line: 'invoke to 10.1.1.5 with exception: java.net.ConnectException: Connection refused during submit job'
      - line: 'get task result with Exception: java.net.ConnectException: Connection refused '
      - line: 'Get remote info from 10.1.1.5 with exception: java.net.ConnectException: Connection refused'
      - line: 'useAddressServer:10.0.0.2:8848'
      - line: '########## cannot get serverlist, so exit.'
      - line: 'sleep interrupt'
      - line: 'envId is blank'
      - line: '########## [serverlist] self ip value not in serverlist value'
      - line: '[serverlist] updated to [10.0.0.1:8848, 10.0.0.2:8848]'
      - line: 'nacos-XXXX'
      - line: '[serverlist] exception, value'
      - line: '[envId] failed to get envId, error code 12'
      - line: '[envId] exception, value'
      - line: '[serverlist] failed to get serverlist, error code 12'
      - line: 'unhealthIp:10.0.0.2:8848, unhealthCount:12'
  - id: config.listeners-unasked
    says: {en: 'another node did not say who listens to a configuration', zh: '未能从其他节点获取配置的监听者'}
    match: '^Invoke remote server config listener (?:state )?by url .* failed .*$'
    trouble:
      severity: notice
      unless: [starting, disturbed]
      title: {en: 'the list of listeners that {node} showed is not complete', zh: '{node} 显示的配置监听者列表不完整'}
      cause: {en: 'Each node is asked which clients listen to a configuration; one did not answer, or refused.', zh: '查询监听者时会逐个询问节点，其中一个没有响应或拒绝了请求。'}
      remedy: {en: 'If the request was refused, set the same {setting:auth.server.identity.key} and .value on all nodes. Otherwise check the node at that address.', zh: '若被拒绝，请在所有节点上设置相同的 {setting:auth.server.identity.key} 和 .value；否则检查地址所指的节点。'}
    source: {class: 'RemoteConfigListenerStateServiceImpl', versions: '>=3.0.0'}
    samples:
      - line: 'Invoke remote server config listener state by url http://10.0.0.2:8848/nacos/v1/ns/raft/vote failed with code 12, msg java.net.ConnectException: Connection refused'
      - line: 'Invoke remote server config listener by url http://10.0.0.2:8848/nacos/v1/ns/raft/vote failed :'
  - id: config.switches
    says: {en: 'switches and filters of the configuration module', zh: '配置模块的开关与过滤器'}
    level: DEBUG
    match: '^Filter catch exception, .*$'
    source: {class: 'NacosWebFilter', versions: 'all'}
    samples:
      - line: 'Filter catch exception, value'
  - id: config.switches-failed
    says: {en: 'switches and filters of the configuration module', zh: '配置模块的开关与过滤器', errors: true}
    match: '^(?:aggr dataId whitelist is blank\..*|\[aggr-dataIds\] .*|failed to load aggr whitelist, .*|corrupt switch value .*|switch config is blank\..*|\[switch-config\] .*|corrupt switch record .*|\[reload-switches\] .*|ResponseUtil:writeErrMsg wrong.*|\[CURCUIT-FILTER\] Server failed:.*)$'
    source: {class: 'AggrWhitelist, SwitchService, ResponseUtil, CircuitFilter, CurcuitFilter', versions: 'all'}
    samples:
      - line: 'aggr dataId whitelist is blank.'
      - line: '[aggr-dataIds] value'
      - line: 'failed to load aggr whitelist, value'
      - line: 'corrupt switch value com.alibaba.nacos.naming.iplist.ephemeral.public##DEFAULT_GROUP@@order-svc=com.alibaba.nacos.naming.iplist.ephemeral.public##DEFAULT_GROUP@@order-svc'
      - line: 'switch config is blank.'
      - line: '[switch-config] value'
      - line: 'corrupt switch record value'
      - line: '[reload-switches] value'
      - line: 'ResponseUtil:writeErrMsg wrong'
      - line: '[CURCUIT-FILTER] Server failed: '
  - id: config.memory
    says: {en: 'counters of the configuration module', zh: '配置模块计数'}
    level: INFO
    match: '^(?:(?<name>groupCount) ?=[^,]*+, subscriberClientCount ?=.*|notifySingleServiceThreadPool-.*|toNotifyTaskSize=.*)$'
    event: timer-ran
    source: {class: 'MemoryMonitor, PrintMemoryTask', versions: 'all'}
    samples:
      - line: 'groupCount=DEFAULT_GROUP, subscriberClientCount=12, subscriberCount=12'
        fields: {name: 'groupCount'}
      - line: 'notifySingleServiceThreadPool-value, toNotifyTaskSize=value'
      - line: 'toNotifyTaskSize=12'
      - line: 'groupCount = DEFAULT_GROUP, subscriberClientCount = 12, subscriberCount = 12'
        fields: {name: 'groupCount'}
  - id: config.fuzzy-watch
    says: {en: 'configurations that match a watched pattern', zh: '模糊订阅匹配的配置'}
    level: INFO
    match: '^(?:\[fuzzy-watch\] no watchedClients context for pattern .*,remove matchedGroupKeys context|\[fuzzy-watch\] no client watched pattern .*,remove watchedClients context|\[fuzzy-watch\] pattern .* makeup group key .*|\[fuzzy-watch\]  pattern .*)$'
    source: {class: 'ConfigFuzzyWatchContextService', versions: '>=3.0.3'}
    samples:
      - line: '[fuzzy-watch] no watchedClients context for pattern app.yml+DEFAULT_GROUP,remove matchedGroupKeys context'
      - line: '[fuzzy-watch] no client watched pattern app.yml+DEFAULT_GROUP,remove watchedClients context'
      - line: '[fuzzy-watch] pattern app.yml+DEFAULT_GROUP makeup group key app.yml+DEFAULT_GROUP'
      - line: '[fuzzy-watch]  pattern app.yml+DEFAULT_GROUP match app.yml+DEFAULT_GROUP group keys,overMatchCount=12, cost 12ms'
  - id: config.fuzzy-watch-failed
    says: {en: 'too many configurations match a watched pattern; some changes are not sent', zh: '模糊订阅匹配的配置过多，部分变更不通知'}
    level: WARN
    match: '^(?:\[fuzzy-watch\] pattern .* matched config count has reached to upper limit .*, fuzzy watch has been suppressed.*|\[fuzzy-watch\] pattern matched config count is over limit , current config will be ignored for pattern .*|\[fuzzy-watch\] pattern \{\] matched config count is over limit ,makeup group keys skip\..*|\[fuzzy-watch\] pattern count is over limit ,pattern .*|\[fuzzy-watch\]   pattern matched service count is over limit , other services will stop notify for pattern .*)$'
    trouble:
      severity: warning
      title: {en: '{node} does not send clients all changes of the configurations that they watch by a pattern', zh: '{node} 未将模糊订阅的配置的全部变更通知客户端'}
      cause: {en: 'More configurations match a pattern, or there are more patterns, than the node''s limit allows. Clients are not notified of the rest; configurations that they listen to by name are not affected.', zh: '匹配某个模式的配置数或模式数超过了节点上限，其余配置的变更不会通知客户端；按名称监听的配置不受影响。'}
      remedy: {en: 'Let clients watch narrower patterns, or raise {setting:config.fuzzy.watch.max.pattern.match.config.count} (500) or {setting:config.fuzzy.watch.max.pattern.count} (20){if cluster} on all nodes{/}.', zh: '缩小客户端订阅的模式，或{if cluster}在所有节点上{/}调大 {setting:config.fuzzy.watch.max.pattern.match.config.count}（默认 500）或 {setting:config.fuzzy.watch.max.pattern.count}（默认 20）。'}
    source: {class: 'ConfigFuzzyWatchContextService', versions: '>=3.0.3'}
    samples:
      - line: '[fuzzy-watch] pattern app.yml+DEFAULT_GROUP matched config count has reached to upper limit app.yml+DEFAULT_GROUP, fuzzy watch has been suppressed '
      - line: '[fuzzy-watch] pattern matched config count is over limit , current config will be ignored for pattern com.alibaba.nacos.naming.iplist.ephemeral.public##DEFAULT_GROUP@@order-svc ,current count is 12'
      - line: '[fuzzy-watch] pattern {] matched config count is over limit ,makeup group keys skip.'
      - line: '[fuzzy-watch] pattern count is over limit ,pattern app.yml+DEFAULT_GROUP init fail,current count is app.yml+DEFAULT_GROUP'
      - line: '[fuzzy-watch]   pattern matched service count is over limit , other services will stop notify for pattern app.yml+DEFAULT_GROUP ,current count is app.yml+DEFAULT_GROUP'
  - id: config.fuzzy-watch-near-limit
    says: {en: 'soon too many configurations match a watched pattern', zh: '模糊订阅匹配的配置即将超过上限'}
    level: WARN
    match: '^\[fuzzy-watch\] pattern .* matched config count has reached to 80% of .*$'
    trouble:
      severity: notice
      title: {en: 'the number of configurations that match a watched pattern is near the limit of {node}', zh: '{node} 上匹配某个模糊订阅模式的配置数接近上限'}
      cause: {en: 'The number is over 80 % of the limit. Above the limit, clients are no longer notified of new configurations.', zh: '已超过上限的 80%。超过上限后，新配置不再通知客户端。'}
      remedy: {en: 'Let clients watch narrower patterns, or raise {setting:config.fuzzy.watch.max.pattern.match.config.count} (500){if cluster} on all nodes{/}.', zh: '缩小客户端订阅的模式，或{if cluster}在所有节点上{/}调大 {setting:config.fuzzy.watch.max.pattern.match.config.count}（默认 500）。'}
    source: {class: 'ConfigFuzzyWatchContextService', versions: '>=3.0.0'}
    samples:
      - line: '[fuzzy-watch] pattern app.yml+DEFAULT_GROUP matched config count has reached to 80% of the upper limit app.yml+DEFAULT_GROUP ,it may has a risk of notify suppressed in the near further'
  - id: config.fuzzy-watch-untidy
    says: {en: 'what is kept of watched patterns could not be tidied up; tried again', zh: '模糊订阅的内部记录清理失败，会重试'}
    level: WARN
    match: '^\[fuzzy-watch\] trim fuzzy watch context fail.*$'
    harmless: true
    source: {class: 'ConfigFuzzyWatchContextService', versions: '>=3.0.0'}
    samples:
      - line: '[fuzzy-watch] trim fuzzy watch context fail'
  - id: config.dump-v23
    says: {en: 'a changed configuration is written to the disk and the memory of this node, or is no change (2.3.0)', zh: '配置变更写入本节点磁盘与内存，或无变化（2.3.0）'}
    log: [config, nacos]
    match: '^(?:\[dump-change\] md5 (?:changed|consistent) ?, ?.*|\[dump-change-ignore\] .*|\[dump-change-check-ok\] .*|clear all config-info-batch(?:-tenant)? (?:success|failed)\.?)$'
    source: {class: 'ConfigCacheService, DumpChangeConfigWorker', versions: '2.3.0'}
    samples:
      - line: '[dump-change] md5 changed, save to disk cache ,groupKey=app.yml+DEFAULT_GROUP+public, md5=5d41402abc4b2a76b9719d911017c592'
      - line: '[dump-change] md5 consistent ,timestamp changed, update timestamp only in jvm cache ,groupKey=app.yml+DEFAULT_GROUP+public, md5=5d41402abc4b2a76b9719d911017c592,lastModifiedTs=1695112233445'
      - line: '[dump-change-ignore] timestamp is outdated,groupKey=app.yml+DEFAULT_GROUP+public'
      - line: '[dump-change-check-ok] app.yml+DEFAULT_GROUP, 1695112233445, length=12, md5=5d41402abc4b2a76b9719d911017c592'
      - line: 'clear all config-info-batch success'
      - line: 'clear all config-info-batch-tenant failed.'
