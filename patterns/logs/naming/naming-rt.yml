# Durations of active health checks. This log has no timestamps.
log: naming-rt
patterns:
  - id: naming-rt.timing-v1
    says: {en: 'how long the active health checks of an instance take (no stamp in this log)', zh: '实例主动健康检查的耗时（该日志无时间戳）'}
    match: '^\S+@\S+->normalized: .*$'
    source: {class: 'HealthCheckTask', versions: '<=2.1.2'}
    samples:
      - line: 'DEFAULT_GROUP@@order-svc:10.1.1.5:8080@DEFAULT->normalized: 5000, worst: 2100, best: 1000, last: 2000, diff: 12'
  - id: naming-rt.timing
    says: {en: 'how long the active health checks of a client take (no stamp in this log)', zh: '客户端主动健康检查的耗时（该日志无时间戳）'}
    level: DEBUG
    match: '^[^@\s]+->normalized: .*$'
    source: {class: 'HealthCheckTaskV2', versions: '>=2.0.0'}
    samples:
      - line: '10.1.1.5:8080#false->normalized: 5000, worst: 2100, best: 1000, last: 2000, diff: 12'
