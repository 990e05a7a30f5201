# An application's connections to other systems. Errors name these lines in `until`.
log: client
patterns:
  - id: client-reached.database
    says: {en: 'the program has connected to its database', zh: '程序已连上数据库'}
    level: INFO
    match: '^[\w-]{1,80}+ - Start completed\.$'
    event: reached
    source: {class: 'HikariDataSource', versions: 'all'}
    samples:
      - line: 'HikariPool-1 - Start completed.'
  - id: client-reached.redis
    says: {en: 'the application has connected to Redis', zh: '应用已连上 Redis'}
    level: INFO
    match: '^(?:Reconnected to|\d{1,5} connections initialized for) \S+:\d{2,5}$'
    event: reached
    source: {class: 'Lettuce, Redisson', versions: 'all'}
    samples:
      - line: 'Reconnected to 10.0.0.3:6379'
      - line: '24 connections initialized for cache/10.0.0.3:6379'
  - id: client-reached.redis-lost
    says: {en: 'the application has lost its connection to Redis', zh: '应用与 Redis 的连接已断开'}
    match: '^(?:Reconnecting, last destination was|Cannot reconnect to) .*$'
    trouble:
      severity: warning
      after: {count: 5, seconds: 30}
      until: [client-reached.redis]
      follows: [reasons-applications.redis-unreachable]
      title: {en: 'the application has lost its connection to Redis', zh: '应用与 Redis 的连接已断开'}
      cause: {en: 'Redis was stopped, or the way to it is broken. A single such line is normal where idle connections are closed.', zh: 'Redis 已停止，或网络不通。空闲连接被关闭时出现一行属正常。'}
      remedy: {en: 'Try the address in the line from {this-host}: redis-cli -h redis.example ping. If nothing answers, start Redis; the application connects again by itself.', zh: '在{this-host}测试该行中的地址：redis-cli -h redis.example ping。若无响应，请启动 Redis，应用会自动重连。'}
    source: {class: 'Lettuce', versions: 'all'}
    samples:
      - line: 'Reconnecting, last destination was cache/10.0.0.3:6379'
      - line: 'Cannot reconnect to [cache:6379]: Connection refused'
  - id: client-reached.rabbitmq
    says: {en: 'the application has connected to RabbitMQ', zh: '应用已连上 RabbitMQ'}
    level: INFO
    match: '^Created new connection: .*amqp://.*$'
    event: reached
    source: {class: 'CachingConnectionFactory', versions: 'all'}
    samples:
      - line: 'Created new connection: rabbitConnectionFactory#1a2b:0/SimpleConnection@3c4d [delegate=amqp://shop@10.0.0.3:5672/, localPort= 50001]'
  - id: client-reached.seata
    says: {en: 'the application has connected to a Seata server', zh: '应用已连上 Seata 服务端'}
    level: INFO
    match: '^register [RT]M success\. .*$'
    event: reached
    source: {class: 'Seata', versions: 'all'}
    samples:
      - line: 'register TM success. client version:1.6.1, server version:1.6.1,channel:[id: 0x1a2b, L:/10.0.0.2:50001 - R:/10.0.0.3:8091]'
  - id: client-reached.mongodb
    says: {en: 'the application has connected to MongoDB', zh: '应用已连上 MongoDB'}
    level: INFO
    match: '^Monitor thread successfully connected to server .*$'
    event: reached
    source: {class: 'DefaultServerMonitor', versions: 'all'}
    samples:
      - line: 'Monitor thread successfully connected to server with description ServerDescription{address=10.0.0.3:27017}'
  - id: client-reached.rabbitmq-web-port
    says: {en: 'the application calls RabbitMQ at 15672, the port of its web console', zh: '应用连接的是 RabbitMQ 的 15672 端口，即其管理页面的端口'}
    match: '^Attempting to connect to: \[[^\]]{1,200}:15672\]$'
    trouble:
      severity: warning
      until: [client-reached.rabbitmq]
      title: {en: 'the application calls RabbitMQ at 15672, the port of its web console', zh: '应用连接的是 RabbitMQ 的 15672 端口，即其管理页面的端口'}
      cause: {en: 'Messages go through another port than the web console.', zh: '消息端口与管理页面的端口不同。'}
      remedy: {en: 'Set spring.rabbitmq.port=5672.', zh: '请设置 spring.rabbitmq.port=5672。'}
    source: {class: 'CachingConnectionFactory', versions: 'all'}
    samples:
      - line: 'Attempting to connect to: [10.0.0.3:15672]'
