# The Java client's config.log.
log: client
patterns:
  - id: client-config.worker
    says: {en: 'configurations are listened to, read or published', zh: '配置的监听、读取与发布'}
    level: INFO
    match: '^(?:Nacos client key init properties:.*|\[[^\]]*+\] \[publish-single\] ok, dataId=.*|\[[^\]]*+\] \[unsubscribe\] .*|\[[^\]]*+\] \[subscribe\] .*|\[[^\]]*+\] \[polling-resp\] config changed\. dataId=.*|\[[^\]]*+\] \[data-received\] dataId=.*|get changedGroupKeys:.*|\[[^\]]*+\] \[server-push\] config changed\. dataId=.*|\[[^\]]*+\] Connected,notify listen context\.\.\.|\[ rpc listen execute \] Interrupted, stop the config listen task now\.|Trying to shutdown transport client .*|Trying to shutdown rpc client .*|Remove rpc client .*|Shutdown executor .*|Shutdown multi task executor .*|\[[^\]]*+\] Connected,notify fuzzy listen context\.\.\.|\[[^\]]*+\] \[add-listener\] ok, tenant=.*|\[[^\]]*+\] \[remove-listener\] ok, dataId=.*|\[[^\]]*+\] \[notify-context\] dataId=.*|\[[^\]]*+\] \[notify-ok\] dataId=.*|\[[^\]]*+\] \[notify-listener\] time cost=.*|nacos\.cache\.data\.init\.snapshot = .*|config listener notify warn timeout millis is set to .*|config listener notify warn timeout millis use default .* millis\s*|\[[^\]]*+\] \[notify-listener\] task submitted to user executor, dataId=.*|\[[^\]]*+\] \[notify-listener\] task execute in nacos thread, dataId=.*|limitTime:.*|\[ConfigHttpClientManager\] Completed destruction of NacosRestTemplate)$'
    source: {class: 'ClientWorker, NacosConfigService, CacheData, Limiter, ConfigHttpClientManager', versions: 'all'}
    samples:
      - line: '[naming] [publish-single] ok, dataId=app.yml, group=DEFAULT_GROUP, tenant=public, config=value'
      - line: '[naming] [unsubscribe] app.yml+DEFAULT_GROUP'
      - line: '[naming] [subscribe] com.alibaba.nacos.naming.iplist.ephemeral.public##DEFAULT_GROUP@@order-svc'
      - line: '[naming] [polling-resp] config changed. dataId=app.yml, group=DEFAULT_GROUP'
      - line: '[naming] [data-received] dataId=app.yml, group=DEFAULT_GROUP, tenant=public, md5=5d41402abc4b2a76b9719d911017c592, content=value'
      - line: 'get changedGroupKeys:app.yml+DEFAULT_GROUP'
      - line: '[10.1.1.9:51234] [server-push] config changed. dataId=app.yml, group=DEFAULT_GROUP,tenant=public'
      - line: '[10.1.1.9:51234] Connected,notify listen context...'
      - line: '[ rpc listen execute ] Interrupted, stop the config listen task now.'
      - line: 'Trying to shutdown transport client value'
      - line: 'Trying to shutdown rpc client com.alibaba.nacos.naming.iplist.ephemeral.public##DEFAULT_GROUP@@order-svc'
      - line: 'Remove rpc client com.alibaba.nacos.naming.iplist.ephemeral.public##DEFAULT_GROUP@@order-svc'
      - line: 'Shutdown executor value'
      - line: 'Shutdown multi task executor value'
      - line: '[10.1.1.9:51234] Connected,notify fuzzy listen context...'
      - line: '[naming] [add-listener] ok, tenant=public, dataId=app.yml, group=DEFAULT_GROUP, cnt=com.alibaba.nacos.core.Handler'
      - line: '[naming] [remove-listener] ok, dataId=app.yml, group=DEFAULT_GROUP, cnt=com.alibaba.nacos.core.Handler'
      - line: '[naming] [notify-context] dataId=app.yml, group=DEFAULT_GROUP, md5=5d41402abc4b2a76b9719d911017c592'
      - line: '[naming] [notify-ok] dataId=app.yml, group=DEFAULT_GROUP, md5=5d41402abc4b2a76b9719d911017c592, listener=com.alibaba.nacos.core.Handler '
      - line: '[naming] [notify-listener] time cost=valuems in ClientWorker, dataId=app.yml, group=DEFAULT_GROUP, md5=5d41402abc4b2a76b9719d911017c592, listener=com.alibaba.nacos.core.Handler '
      - line: 'nacos.cache.data.init.snapshot = value '
      - line: 'config listener notify warn timeout millis is set to value'
      - line: 'config listener notify warn timeout millis use default value millis '
      - line: '[naming] [notify-listener] task submitted to user executor, dataId=app.yml, group=DEFAULT_GROUP,tenant=public, md5=5d41402abc4b2a76b9719d911017c592, listener=com.alibaba.nacos.core.Handler '
      - line: '[naming] [notify-listener] task execute in nacos thread, dataId=app.yml, group=DEFAULT_GROUP,tenant=public, md5=5d41402abc4b2a76b9719d911017c592, listener=com.alibaba.nacos.core.Handler '
      - line: 'limitTime:value'
      - line: 'Nacos client key init properties: '
      - line: '[ConfigHttpClientManager] Completed destruction of NacosRestTemplate'
  - id: client-config.http-unanswered
    says: {en: 'a 1.x client does not reach Nacos for its configurations', zh: '1.x 客户端获取配置时无法访问 Nacos'}
    match: '^\[NACOS (?:Connect|SocketTimeout|IO)?Exception http\w{3,6}\] currentServerAddr: ?https?://(?<ip>[\w.-]++):(?<port>\d++).*$'
    trouble:
      severity: warning
      topics: [nacos]
      after: {count: 3, seconds: 10}
      unless: [reconnected]
      title: {en: '{node} does not reach Nacos at {ip}:{port}', zh: '{node} 无法访问 {ip}:{port} 的 Nacos'}
      cause: {en: 'The server is down, or this host has no way to it. Meanwhile the application misses changes of its configurations.', zh: '服务端已停止，或本机连不上它。其间应用收不到配置变更。'}
      remedy: {en: 'Run on {this-host}: nc -vz {ip} {port}. If nothing answers, start Nacos, or correct its address.', zh: '在{this-host}执行 nc -vz {ip} {port}。若无响应，请启动 Nacos 或更正地址。'}
    source: {class: 'ServerHttpAgent', versions: 'all'}
    samples:
      - line: '[NACOS IOException httpGet] currentServerAddr: http://10.0.0.2:8848'
        fields: {ip: '10.0.0.2', port: '8848'}
      - line: '[NACOS ConnectException httpPost] currentServerAddr: http://10.0.0.2:8848, err : Connection refused'
        fields: {ip: '10.0.0.2', port: '8848'}
      - line: '[NACOS SocketTimeoutException httpGet] currentServerAddr:http://10.0.0.2:8848， err : connect timed out'
        fields: {ip: '10.0.0.2', port: '8848'}
  - id: client-config.worker-failed
    says: {en: 'configurations are listened to, read or published', zh: '配置的监听、读取与发布', errors: true}
    match: '^(?:\[[^\]]*+\] \[publish-single\] error, dataId=.*|\[[^\]]*+\] \[sub-server-error\] get server config being modified concurrently, dataId=.*|\[[^\]]*+\] \[sub-server-error\] no right, dataId=.*|\[[^\]]*+\] \[sub-server-error\]  dataId=.*|\[[^\]]*+\] \[failover-change\] failover file created\. dataId=.*|\[[^\]]*+\] \[failover-change\] failover file deleted\. dataId=.*|\[[^\]]*+\] \[failover-change\] failover file changed\. dataId=.*|\[[^\]]*+\] \[check-update\] get changed dataId error, code: .*|\[[^\]]*+\] \[check-update\] get changed dataId exception.*|\[[^\]]*+\] \[polling-resp\] decode modifiedDataIdsString error.*|\[[^\]]*+\] \[polling-resp\] invalid dataIdAndGroup error .*|\[[^\]]*+\] \[sub-check\] rotate check error.*|get local config info error.*|longPolling error.*|refresh content and check md5 fail ,dataId=.*|\[ rpc listen execute \] \[rpc listen\] exception.*|Async listen config change error.*|async remove listen config change error.*|\[[^\]]*+\] \[publish-single\] fail, dataId=.*|\[rpc listen execute\] \[rpc listen\] exception.*|Async remove listen config change error.*|Execute listen config change error.*|check server status failed\..*|Failed to update metrics for listen config count.*|\[NACOS ConnectException\] currentServerAddr:.*|\[NACOS IOException\] currentServerAddr: .*|no available server.*|\[[^\]]*+\] \[sub-server\] get server config exception, dataId=.*|\[NACOS SocketTimeoutException\].*|\[NACOS ConnectException httpGet\] currentServerAddr:(?! ?https?://[\w.-]++:\d).*|\[NACOS SocketTimeoutException httpGet\] currentServerAddr:(?! ?https?://[\w.-]++:\d).*|\[NACOS IOException httpGet\] currentServerAddr:(?! ?https?://[\w.-]++:\d) .*|\[NACOS ConnectException httpPost\] currentServerAddr:(?! ?https?://[\w.-]++:\d) .*|\[NACOS SocketTimeoutException httpPost\] currentServerAddr:(?! ?https?://[\w.-]++:\d) .*|\[NACOS IOException httpPost\] currentServerAddr:(?! ?https?://[\w.-]++:\d) .*|\[NACOS ConnectException httpDelete\] currentServerAddr:(?! ?https?://[\w.-]++:\d).*|\[NACOS SocketTimeoutException httpDelete\] currentServerAddr:(?! ?https?://[\w.-]++:\d).*|\[NACOS IOException httpDelete\] currentServerAddr:(?! ?https?://[\w.-]++:\d) .*|\[NACOS Exception httpGet\] currentServerAddr:(?! ?https?://[\w.-]++:\d) .*|\[NACOS Exception httpPost\] currentServerAddr:(?! ?https?://[\w.-]++:\d) .*|\[NACOS Exception httpDelete\] currentServerAddr:(?! ?https?://[\w.-]++:\d) .*|\[[^\]]*+\] \[notify-error\] dataId=.*|\[CacheData-getMd5String\] error by encryptedDataKey=.*|\[[^\]]*+\] \[notify-currentSkip\] dataId=.*|\[[^\]]*+\] \[notify-blocked\] dataId=.*|\[[^\]]*+\] \[notify-block-monitor\] dataId=.*|\[[^\]]*+\] \[notify-listener-error\] dataId=.*|init limitTime fail.*|create limit fail.*|access_key_id:.* limited.*|\[[^\]]*+\] \[iterator-serverlist\] No server address defined!.*|\[ConfigHttpClientManager\] An exception occurred when the HTTP client was closed : .*)$'
    source: {class: 'ClientWorker, NacosConfigService, ServerHttpAgent, CacheData, Limiter', versions: 'all'}
    samples:
      - line: '[fixed-10.0.0.1_8848] [sub-server] get server config exception, dataId=app.yml, group=DEFAULT_GROUP, tenant='
      - line: '[naming] [publish-single] error, dataId=app.yml, group=DEFAULT_GROUP, tenant=public, code=12, msg=true'
      - line: '[naming] [sub-server-error] get server config being modified concurrently, dataId=app.yml, group=DEFAULT_GROUP, tenant=public'
      - line: '[naming] [sub-server-error] no right, dataId=app.yml, group=DEFAULT_GROUP, tenant=public'
      - line: '[naming] [sub-server-error]  dataId=app.yml, group=DEFAULT_GROUP, tenant=public, code=12'
      - line: '[naming] [failover-change] failover file created. dataId=app.yml, group=DEFAULT_GROUP, tenant=public, md5=5d41402abc4b2a76b9719d911017c592, content=value'
      - line: '[naming] [failover-change] failover file deleted. dataId=app.yml, group=DEFAULT_GROUP, tenant=public'
      - line: '[naming] [failover-change] failover file changed. dataId=app.yml, group=DEFAULT_GROUP, tenant=public, md5=5d41402abc4b2a76b9719d911017c592, content=value'
      - line: '[naming] [check-update] get changed dataId error, code: 12'
      - line: '[naming] [check-update] get changed dataId exception'
      - line: '[naming] [polling-resp] decode modifiedDataIdsString error'
      - line: '[naming] [polling-resp] invalid dataIdAndGroup error app.yml'
      - line: '[naming] [sub-check] rotate check error'
      - line: 'get local config info error'
      - line: 'longPolling error'
      - line: 'refresh content and check md5 fail ,dataId=app.yml,group=DEFAULT_GROUP,tenant=public '
      - line: '[ rpc listen execute ] [rpc listen] exception'
      - line: 'Async listen config change error '
      - line: 'async remove listen config change error '
      - line: '[naming] [publish-single] fail, dataId=app.yml, group=DEFAULT_GROUP, tenant=public, code=java.net.ConnectException: Connection refused, msg=java.net.ConnectException: Connection refused'
      - line: '[rpc listen execute] [rpc listen] exception'
      - line: 'Async remove listen config change error '
      - line: 'Execute listen config change error '
      - line: 'check server status failed. error={}'
      - line: 'Failed to update metrics for listen config count'
      - line: '[NACOS ConnectException] currentServerAddr: [10.0.0.1:8848, 10.0.0.2:8848], httpCode: 12'
      - line: '[NACOS IOException] currentServerAddr: [10.0.0.1:8848, 10.0.0.2:8848]'
      - line: 'no available server'
      - line: '[NACOS SocketTimeoutException] currentServerAddr:[10.0.0.1:8848, 10.0.0.2:8848]'
      - line: '[NACOS ConnectException httpGet] currentServerAddr:[10.0.0.1:8848, 10.0.0.2:8848], err : java.net.ConnectException: Connection refused'
      - line: '[NACOS SocketTimeoutException httpGet] currentServerAddr:[10.0.0.1:8848, 10.0.0.2:8848]， err : java.net.ConnectException: Connection refused'
      - line: '[NACOS IOException httpGet] currentServerAddr: [10.0.0.1:8848, 10.0.0.2:8848]'
      - line: '[NACOS ConnectException httpPost] currentServerAddr: 10.0.0.2:8848, err : java.net.ConnectException: Connection refused'
      - line: '[NACOS SocketTimeoutException httpPost] currentServerAddr: 10.0.0.2:8848， err : java.net.ConnectException: Connection refused'
      - line: '[NACOS IOException httpPost] currentServerAddr: 10.0.0.2:8848'
      - line: '[NACOS ConnectException httpDelete] currentServerAddr:[10.0.0.1:8848, 10.0.0.2:8848], err : java.net.ConnectException: Connection refused'
      - line: '[NACOS SocketTimeoutException httpDelete] currentServerAddr:[10.0.0.1:8848, 10.0.0.2:8848]， err : java.net.ConnectException: Connection refused'
      - line: '[NACOS IOException httpDelete] currentServerAddr: [10.0.0.1:8848, 10.0.0.2:8848]'
      - line: '[NACOS Exception httpGet] currentServerAddr: [10.0.0.1:8848, 10.0.0.2:8848]'
      - line: '[NACOS Exception httpPost] currentServerAddr: 10.0.0.2:8848'
      - line: '[NACOS Exception httpDelete] currentServerAddr: [10.0.0.1:8848, 10.0.0.2:8848]'
      - line: '[naming] [notify-error] dataId=app.yml, group=DEFAULT_GROUP, md5=5d41402abc4b2a76b9719d911017c592, listener=com.alibaba.nacos.core.Handler errCode=12 errMsg=java.net.ConnectException: Connection refused'
      - line: '[CacheData-getMd5String] error by encryptedDataKey=com.alibaba.nacos.naming.iplist.ephemeral.public##DEFAULT_GROUP@@order-svc,config=value'
      - line: '[naming] [notify-currentSkip] dataId=app.yml, group=DEFAULT_GROUP, md5=5d41402abc4b2a76b9719d911017c592, listener=com.alibaba.nacos.core.Handler, listener is not finish yet,will try next time.'
      - line: '[naming] [notify-blocked] dataId=app.yml, group=DEFAULT_GROUP, md5=5d41402abc4b2a76b9719d911017c592, listener=com.alibaba.nacos.core.Handler, no available internal notifier,will sync notifier '
      - line: '[naming] [notify-block-monitor] dataId=app.yml, group=DEFAULT_GROUP,tenant=public, md5=5d41402abc4b2a76b9719d911017c592, receiveConfigInfo execute over value mills，thread trace block : value'
      - line: '[naming] [notify-listener-error] dataId=app.yml, group=DEFAULT_GROUP,tenant=public, md5=5d41402abc4b2a76b9719d911017c592, listener=com.alibaba.nacos.core.Handler throwable=value'
      - line: 'init limitTime fail'
      - line: 'create limit fail'
      - line: 'access_key_id:com.alibaba.nacos.naming.iplist.ephemeral.public##DEFAULT_GROUP@@order-svc limited'
      - line: '[naming] [iterator-serverlist] No server address defined!'
      - line: '[ConfigHttpClientManager] An exception occurred when the HTTP client was closed : java.net.ConnectException: Connection refused'
  - id: client-config.http-stopping
    says: {en: 'the HTTP client for configurations is closed because the client shuts down', zh: '客户端停止，配置服务的 HTTP 客户端随之关闭'}
    level: WARN
    match: '^\[ConfigHttpClientManager\] (?:Start destroying NacosRestTemplate|Destruction of the end).*$'
    harmless: true
    source: {class: 'ConfigHttpClientManager', versions: 'all'}
    samples:
      - line: '[ConfigHttpClientManager] Start destroying NacosRestTemplate'
      - line: '[ConfigHttpClientManager] Destruction of the end'
  - id: client-config.api
    says: {en: 'a call of the configuration client', zh: '配置客户端接口调用'}
    level: INFO
    match: '^\[[^\]]*+\] \[remove\] ok, dataId=.*$'
    source: {class: 'NacosConfigService', versions: '<=1.4.8'}
    samples:
      - line: '[naming] [remove] ok, dataId=app.yml, group=DEFAULT_GROUP, tenant=public'
  - id: client-config.api-failed
    says: {en: 'a call of the configuration client', zh: '配置客户端接口调用', errors: true}
    level: WARN
    match: '^(?:\[[^\]]*+\] \[get-config\] get failover ok, dataId=.*|\[[^\]]*+\] \[get-config\] get from server error, dataId=.*|\[[^\]]*+\] \[get-config\] get snapshot ok, dataId=.*|\[remove\] error, .*|\[[^\]]*+\] \[remove\] error, dataId=.*|\[[^\]]*+\] \[publish-single\] exception, dataId=.*)$'
    source: {class: 'NacosConfigService', versions: 'all'}
    samples:
      - line: '[naming] [get-config] get failover ok, dataId=app.yml, group=DEFAULT_GROUP, tenant=public, config=value'
      - line: '[naming] [get-config] get from server error, dataId=app.yml, group=DEFAULT_GROUP, tenant=public, msg=value'
      - line: '[naming] [get-config] get snapshot ok, dataId=app.yml, group=DEFAULT_GROUP, tenant=public, config=value'
      - line: '[remove] error, app.yml, DEFAULT_GROUP, public, msg: value'
      - line: '[naming] [remove] error, dataId=app.yml, group=DEFAULT_GROUP, tenant=public, code=12, msg=true'
      - line: '[naming] [publish-single] exception, dataId=app.yml, group=DEFAULT_GROUP, msg=value'
  - id: client-config.local
    says: {en: 'configurations kept on disk', zh: '磁盘上的配置缓存'}
    level: INFO
    match: '^(?:success delete [^\-]*+-snapshot|fail delete [^\-]*+-snapshot, .*|LOCAL_SNAPSHOT_PATH:.*|isMultiInstance:.*)$'
    source: {class: 'LocalConfigInfoProcessor, JVMUtil, JvmUtil', versions: 'all'}
    samples:
      - line: 'success delete naming-snapshot'
      - line: 'fail delete naming-snapshot, value'
      - line: 'LOCAL_SNAPSHOT_PATH:/home/nacos/data'
      - line: 'isMultiInstance:10.1.1.5:8080:unknown:DEFAULT_1.0_true_false_DEFAULT'
  - id: client-config.local-failed
    says: {en: 'configurations kept on disk', zh: '磁盘上的配置缓存', errors: true}
    match: '^(?:\[[^\]]*+\] get failover error, .*|\[[^\]]*+\]\+get snapshot error, .*|\[[^\]]*+\] delete snapshot error, .*|\[[^\]]*+\] save snapshot error.*|clean all snapshot error, .*|read .* fail;retryed time:.*|read .* conflict;retry time:.*|write .* fail;retryed time:.*|write .* conflict;retry time:.*|close wrong.*|sleep wrong.*|\[NA\] read .* fail;retryed time: .*|\[NA\] write .* fail;retryed time:.*|\[NA\] lock .* fail;retryed time: .*|lock .* conflict;retry time: .*|\[[^\]]*+\] get snapshot error, .*)$'
    source: {class: 'LocalConfigInfoProcessor, LocalEncryptedDataKeyProcessor, ConcurrentDiskUtil', versions: 'all'}
    samples:
      - line: '[10.0.0.2:8848] get failover error, /home/nacos/data'
      - line: '[naming]+get snapshot error, /home/nacos/data'
      - line: '[naming] delete snapshot error, /home/nacos/data'
      - line: '[naming] save snapshot error'
      - line: 'clean all snapshot error, value'
      - line: 'read /home/nacos/data fail;retryed time:value'
      - line: 'read /home/nacos/data conflict;retry time:value'
      - line: 'write /home/nacos/data fail;retryed time:value'
      - line: 'write /home/nacos/data conflict;retry time:value'
      - line: 'close wrong'
      - line: 'sleep wrong'
      - line: '[NA] read /home/nacos/data fail;retryed time: value'
      - line: '[NA] write /home/nacos/data fail;retryed time:value'
      - line: '[NA] lock /home/nacos/data fail;retryed time: value'
      - line: 'lock /home/nacos/data conflict;retry time: value'
      - line: '[naming] get snapshot error, /home/nacos/data'
  - id: client-config.fuzzy-watch
    says: {en: 'configurations that match a watched pattern', zh: '模糊订阅匹配的配置'}
    level: INFO
    match: '^(?:\[[^\]]*+\] \[notify-fuzzy-watcher-ok\] dataId=.*|\[[^\]]*+\] \[notify-fuzzy-watcher\] task submitted to user executor, dataId=.*|\[[^\]]*+\] \[notify-fuzzy-watcher\] task execute in nacos thread, dataId=.*|\[[^\]]*+\] \[remove-fuzzy-watcher-ok\] groupKeyPattern=.*|\[[^\]]*+\] \[add-fuzzy-watcher-ok\] groupKeyPattern=.*|\[[^\]]*+\] \[fuzzy-watch-unsubscribe\] .*|\[[^\]]*+\] \[fuzzy-watch\] init-notify-finished, pattern ->.*|\[[^\]]*+\] \[fuzzy-watch\] sync notify , pattern ->.*|\[[^\]]*+\] \[fuzzy-watch-diff-sync-push\] local match group key added ,pattern ->.*|\[[^\]]*+\] \[fuzzy-watch-diff-sync-push\] local match group key remove ,pattern ->.*|\[[^\]]*+\] \[fuzzy-watch-change-notify-push\] changeType=.*|\[[^\]]*+\] \[fuzzy-watch-change-notify-push\] match group key added ,pattern=.*|\[[^\]]*+\]\[fuzzy-watch\] init fuzzy watch context , groupKeyPattern=.* ,notify fuzzy watch sync\s*)$'
    source: {class: 'ConfigFuzzyWatchContext, ConfigFuzzyWatchGroupKeyHolder', versions: '>=3.0.3'}
    samples:
      - line: '[naming] [notify-fuzzy-watcher-ok] dataId=app.yml, group=DEFAULT_GROUP, tenant=public, watcher=value, job run cost=12 millis.'
      - line: '[naming] [notify-fuzzy-watcher] task submitted to user executor, dataId=app.yml, group=DEFAULT_GROUP, tenant=public, listener=value.'
      - line: '[naming] [notify-fuzzy-watcher] task execute in nacos thread, dataId=app.yml, group=DEFAULT_GROUP, tenant=public, listener=value.'
      - line: '[naming] [remove-fuzzy-watcher-ok] groupKeyPattern=app.yml+DEFAULT_GROUP, watcher=value,uuid=8a53825b-3bf6-4141-99c1-b8daeec47fc3 '
      - line: '[naming] [add-fuzzy-watcher-ok] groupKeyPattern=app.yml+DEFAULT_GROUP, watcher=value,uuid=8a53825b-3bf6-4141-99c1-b8daeec47fc3 '
      - line: '[naming] [fuzzy-watch-unsubscribe] app.yml+DEFAULT_GROUP'
      - line: '[naming] [fuzzy-watch] init-notify-finished, pattern ->app.yml+DEFAULT_GROUP, match group keys count app.yml+DEFAULT_GROUP'
      - line: '[naming] [fuzzy-watch] sync notify , pattern ->app.yml+DEFAULT_GROUP,syncType=Nacos:Naming:v2:ClientData,,syncCount=12,totalBatch=12,currentBatch=12'
      - line: '[naming] [fuzzy-watch-diff-sync-push] local match group key added ,pattern ->app.yml+DEFAULT_GROUP, group key  ->app.yml+DEFAULT_GROUP,publish fuzzy watch notify event'
      - line: '[naming] [fuzzy-watch-diff-sync-push] local match group key remove ,pattern ->app.yml+DEFAULT_GROUP, group key  ->app.yml+DEFAULT_GROUP,publish fuzzy watch notify event'
      - line: '[naming] [fuzzy-watch-change-notify-push] changeType=Nacos:Naming:v2:ClientData,groupKey=app.yml+DEFAULT_GROUP'
      - line: '[naming] [fuzzy-watch-change-notify-push] match group key added ,pattern=Nacos:Naming:v2:ClientData,groupKey=app.yml+DEFAULT_GROUP'
      - line: '[naming][fuzzy-watch] init fuzzy watch context , groupKeyPattern=app.yml+DEFAULT_GROUP ,notify fuzzy watch sync '
  - id: client-config.fuzzy-watch-failed
    says: {en: 'configurations that match a watched pattern', zh: '模糊订阅匹配的配置', errors: true}
    match: '^(?:\[[^\]]*+\] \[notify-fuzzy-watcher-error\] dataId=.*|\[rpc-fuzzy-listen-execute\] rpc fuzzy listen exception.*|Invalid config change type: .*|Async fuzzy listen config change error\..*|Execute  fuzzy watch config change error,code=.*|Execute  fuzzy watch config change error\..*| ?+fuzzy watch pattern over limit,pattern ->.* ,fuzzy watch will be suppressed.*)$'
    source: {class: 'ConfigFuzzyWatchContext, ConfigFuzzyWatchGroupKeyHolder', versions: '>=3.0.3'}
    samples:
      - line: '[naming] [notify-fuzzy-watcher-error] dataId=app.yml, group=DEFAULT_GROUP, tenant=public, listener=value, throwable=value.'
      - line: '[rpc-fuzzy-listen-execute] rpc fuzzy listen exception'
      - line: 'Invalid config change type: ADD_SERVICE'
      - line: 'Async fuzzy listen config change error.'
      - line: 'Execute  fuzzy watch config change error,code=java.net.ConnectException: Connection refused,msg=java.net.ConnectException: Connection refused'
      - line: 'Execute  fuzzy watch config change error.'
      - line: ' fuzzy watch pattern over limit,pattern ->public>>DEFAULT_GROUP>>order-* ,fuzzy watch will be suppressed'
      - line: 'fuzzy watch pattern over limit,pattern ->public>>DEFAULT_GROUP>>order-* ,fuzzy watch will be suppressed'
  - id: client-config.disconnected
    says: {en: 'the client for configurations lost its connection', zh: '配置客户端的连接已断开'}
    level: INFO
    match: '^\[[^\]]*+\] DisConnected,(?:clear|reset) .*$'
    source: {class: 'ClientWorker', versions: '>=2.0.0'}
    samples:
      - line: '[10.1.1.9:51234] DisConnected,clear listen context...'
      - line: '[10.1.1.9:51234] DisConnected,reset listen context'
      - line: '[10.1.1.9:51234] DisConnected,reset  fuzzy watch consistence status'
