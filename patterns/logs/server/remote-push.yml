# Configurations pushed to clients over gRPC.
log: remote-push
patterns:
  - id: remote-push.config
    says: {en: 'a changed configuration is pushed to clients over gRPC', zh: '配置变更通过 gRPC 推送给客户端'}
    level: INFO
    match: '^(?:push \[[^\]]*+\] clients ,groupKey=\[.*|push \[[^\]]*+\] clients, groupKey=\[.*)$'
    source: {class: 'RpcConfigChangeNotifier', versions: '>=2.0.1'}
    samples:
      - line: 'push [12] clients ,groupKey=[app.yml+DEFAULT_GROUP]'
      - line: 'push [12] clients, groupKey=[app.yml+DEFAULT_GROUP]'
  - id: remote-push.config-failed
    says: {en: 'a changed configuration is pushed to clients over gRPC', zh: '配置变更通过 gRPC 推送给客户端', errors: true}
    level: WARN
    match: '^(?:Push fail.*|push callback retry fail over times \.dataId=.*|push callback retry fail over times\. dataId=.*|push callback retry fail over times\.groupKey=.*|Push callback retry failed over times\. groupKeyPattern=.*)$'
    trouble:
      severity: notice
      after: {count: 5, seconds: 10}
      unless: [starting, disturbed]
      title: {en: '{node} cannot push changed configurations to a client', zh: '{node} 无法将配置变更推送给客户端'}
      cause: {en: 'The client does not acknowledge in time, or is gone. After some tries its connection is closed, and it connects again.', zh: '客户端未及时确认或已断开。重试数次后连接会被关闭，由客户端重连。'}
      remedy: {en: 'Check the client''s log: the client is overloaded or paused. If the client is gone, do nothing.', zh: '查看该客户端的日志：可能过载或停顿。已下线的客户端无需处理。'}
    source: {class: 'RpcConfigChangeNotifier, ConfigFuzzyWatchChangeNotifier, FuzzyWatchChangeNotifyTask, FuzzyWatchSyncNotifyCallback, FuzzyWatchSyncNotifyTask', versions: '>=2.0.1'}
    samples:
      - line: 'Push fail'
      - line: 'push callback retry fail over times .dataId=app.yml,group=DEFAULT_GROUP,tenant=public,clientId=1695112233445_10.1.1.5_54321,will unregister client.'
      - line: 'push callback retry fail over times. dataId=app.yml,group=DEFAULT_GROUP,tenant=public,clientId=1695112233445_10.1.1.5_54321, will unregister client.'
      - line: 'push callback retry fail over times.groupKey=app.yml+DEFAULT_GROUP,,clientId=1695112233445_10.1.1.5_54321, will unregister client.'
      - line: 'Push callback retry failed over times. groupKeyPattern=app.yml+DEFAULT_GROUP, clientId=1695112233445_10.1.1.5_54321, will unregister client.'
  - id: remote-push.client-gone
    says: {en: 'a client was gone before it was notified of a changed configuration; normal', zh: '通知配置变更前客户端已断开，属正常'}
    level: WARN
    match: '^(?:clientId not found, Config change notification not sent\. .*|Client is already offline, ignore the task\. .*)$'
    harmless: true
    source: {class: 'ConfigFuzzyWatchChangeNotifier, FuzzyWatchChangeNotifyTask', versions: '>=3.0.0'}
    samples:
      - line: 'clientId not found, Config change notification not sent. clientId=1695112233445_10.1.1.5_54321,keyGroupPattern=app.yml+DEFAULT_GROUP'
      - line: 'Client is already offline, ignore the task. dataId=app.yml+DEFAULT_GROUP,groupKey=1695112233445_10.1.1.5_54321,tenant=value,clientId=value'
