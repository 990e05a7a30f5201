# Counters that every node prints once a minute.
log: naming-performance
patterns:
  - id: naming-performance.counters
    says: {en: 'counters, once a minute', zh: '每分钟的计数'}
    level: INFO
    match: '^(?:PERFORMANCE:\|(?:serviceCount\|.*|[-\d|]+)|DISTRO:\|(?:V1SyncDone\|.*|[-\d|]+)|Task worker status:\s*)$'
    source: {class: 'PerformanceLoggerThread', versions: 'all'}
    samples:
      - line: 'DISTRO:|4|0|0|'
      - line: 'DISTRO:|0|0|0|0|0|'
      - line: 'PERFORMANCE:|4|7|6|6'
      - line: 'Task worker status: '
      - line: 'PERFORMANCE:|3|6|-1|-1'
      - line: 'PERFORMANCE:|serviceCount|ipCount|subscribeCount|maxPushCost|avgPushCost|totalPushCount|failPushCount'
      - line: 'DISTRO:|V1SyncDone|V1SyncFail|V2SyncDone|V2SyncFail|V2VerifyFail|'
  - id: naming-performance.metrics-failed
    says: {en: 'a counter could not be set up', zh: '指标初始化失败'}
    level: ERROR
    match: '^Init metrics for .* failed.*$'
    source: {class: 'MetricsMonitor', versions: '>=2.0.0'}
    samples:
      - line: 'Init metrics for naming failed'
