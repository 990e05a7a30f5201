# Lines that containers, shells and libraries add to a process's output.
log: start-out
patterns:
  - id: surroundings.container
    says: {en: 'the container runtime or Kubernetes about the container', zh: '容器运行时或 Kubernetes 关于容器的信息'}
    match: '^(?:Back-off restarting failed container.*|(?:Readiness|Liveness|Startup) probe failed: .*|(?:docker: )?Error response from daemon: .*|ERROR: for [\w-]++  ?\w.*|standard_init_linux\.go:\d{1,5}: .*|exec [^ :]++: exec format error)$'
    source: {class: 'Docker, kubelet', versions: 'all'}
    samples:
      - line: 'Back-off restarting failed container'
      - line: 'Readiness probe failed: HTTP probe failed with statuscode: 500'
      - line: 'Liveness probe failed: Get http://10.244.1.5:8848/nacos/v1/console/health/liveness: dial tcp 10.244.1.5:8848: connect: connection refused'
      - line: 'Startup probe failed: HTTP probe failed with statuscode: 503'
      - line: 'Error response from daemon: driver failed programming external connectivity on endpoint nacos: Bind for 0.0.0.0:8848 failed: port is already allocated'
      - line: 'docker: Error response from daemon: Conflict. The container name "/nacos" is already in use by container "4f1b".'
      - line: 'ERROR: for nacos  Cannot start service nacos: driver failed programming external connectivity'
      - line: 'standard_init_linux.go:228: exec user process caused: exec format error'
      - line: 'exec /bin/sh: exec format error'
    refuses:
      - 'Back-off'
      - 'ERROR: for all'
      - 'Error response'
  - id: surroundings.command
    says: {en: 'a command of a start script failed', zh: '启动脚本中的命令失败'}
    match: '^(?:(?:mkdir|touch|tee|sed|cat|chown|cp|mv|ln|rm): .*(?:Permission denied|No such file or directory|Read-only file system|No space left on device|Operation not permitted)|nslookup: can''t resolve ''.*)$'
    source: {class: 'coreutils, BusyBox', versions: 'all'}
    samples:
      - line: 'mkdir: cannot create directory ''/home/nacos/logs'': Permission denied'
      - line: 'touch: cannot touch ''/home/nacos/logs/start.out'': Permission denied'
      - line: 'tee: /home/nacos/conf/cluster.conf: Read-only file system'
      - line: 'sed: can''t read /home/nacos/conf/nacos-logback.xml: No such file or directory'
      - line: 'cat: /home/nacos/conf/cluster.conf: No such file or directory'
      - line: 'chown: changing ownership of ''/home/nacos/logs'': Operation not permitted'
      - line: 'cp: error writing ''/home/nacos/conf/x'': No space left on device'
      - line: 'mv: cannot stat ''nacos'': No such file or directory'
      - line: 'ln: failed to create symbolic link ''x'': Permission denied'
      - line: 'rm: cannot remove ''x'': Permission denied'
      - line: 'nslookup: can''t resolve ''nacos-0.nacos-headless'''
    refuses:
      - 'mkdir: /home/nacos/logs'
  - id: surroundings.jul-head
    says: {en: 'java.util.logging writes who speaks, on its own line', zh: 'java.util.logging 输出的首行'}
    match: '^(?:[A-Z][a-z]{2} \d\d, \d{4} \d{1,2}:\d\d:\d\d [AP]M [a-z][\w$]*+(?:\.[\w$]++){1,20} [\w<>$]++|(?:\d|一|二|三|四|五|六|七|八|九|十){1,2}月 \d\d, \d{4} \d{1,2}:\d\d:\d\d (?:上午|下午) [a-z][\w$]*+(?:\.[\w$]++){1,20} [\w<>$]++)$'
    source: {class: 'java.util.logging', versions: 'all'}
    samples:
      - line: 'Feb 21, 2022 10:11:12 AM io.grpc.netty.shaded.io.grpc.netty.NettyServerTransport notifyTerminated'
      - line: '二月 21, 2022 10:11:12 上午 com.alibaba.nacos.shaded.io.grpc.internal.ManagedChannelImpl$NameResolverListener handleErrorInSyncContext'
      - line: '2月 21, 2022 10:11:12 下午 io.grpc.internal.ManagedChannelImpl uncaughtException'
      - line: '一月 01, 2022 1:11:12 下午 io.grpc.internal.ManagedChannelImpl uncaughtException'
      - line: '三月 01, 2022 1:11:12 下午 io.grpc.internal.ManagedChannelImpl uncaughtException'
      - line: '四月 01, 2022 1:11:12 下午 io.grpc.internal.ManagedChannelImpl uncaughtException'
      - line: '五月 01, 2022 1:11:12 下午 io.grpc.internal.ManagedChannelImpl uncaughtException'
      - line: '六月 01, 2022 1:11:12 下午 io.grpc.internal.ManagedChannelImpl uncaughtException'
      - line: '七月 01, 2022 1:11:12 下午 io.grpc.internal.ManagedChannelImpl uncaughtException'
      - line: '八月 01, 2022 1:11:12 下午 io.grpc.internal.ManagedChannelImpl uncaughtException'
      - line: '九月 01, 2022 1:11:12 下午 io.grpc.internal.ManagedChannelImpl uncaughtException'
      - line: '十月 01, 2022 1:11:12 下午 io.grpc.internal.ManagedChannelImpl uncaughtException'
    refuses:
      - 'Feb 21, 2022 10:11:12 AM it began again'
  - id: surroundings.jul
    says: {en: 'java.util.logging: what a library says', zh: 'java.util.logging：库的信息'}
    match: '^(?:(?:SEVERE|严重): .*|(?:警告|信息): [\[*A-Z].*|INFO: (?:Transport|Connection|\[io\.grpc) ?.*| {4}Make sure to call shutdown\(\)/shutdownNow\(\) and wait until awaitTermination\(\) returns true\.)$'
    source: {class: 'java.util.logging', versions: 'all'}
    samples:
      - line: 'SEVERE: *~*~*~ Previous channel ManagedChannelImpl{logId=1, target=127.0.0.1:9848} was garbage collected without being shut down! ~*~*~*'
      - line: '严重: *~*~*~ Channel ManagedChannelImpl{logId=1, target=127.0.0.1:9848} was not shutdown properly!!! ~*~*~*'
      - line: '警告: [Channel<1>: (127.0.0.1:9848)] Failed to resolve name. status=Status{code=UNAVAILABLE}'
      - line: '信息: Transport failed'
      - line: 'INFO: Transport failed'
      - line: 'INFO: Connection reset'
      - line: 'INFO: [io.grpc.netty.NettyServerHandler] Connection is closed'
      - line: '    Make sure to call shutdown()/shutdownNow() and wait until awaitTermination() returns true.'
    refuses:
      - 'SEVERE'
      - '信息: 见下文'
  - id: surroundings.mybatis
    says: {en: 'MyBatis reports an SQL error', zh: 'MyBatis 报告 SQL 错误'}
    match: '^(?:### (?:Error (?:querying|updating|committing|flushing|opening|building) .*|Cause: .*|SQL: .*|The error .*))$'
    source: {class: 'ErrorContext of MyBatis', versions: 'all'}
    samples:
      - line: '### Error querying database.  Cause: java.sql.SQLSyntaxErrorException: Table ''nacos.config_info'' doesn''t exist'
      - line: '### Error updating database.  Cause: java.sql.SQLException: x'
      - line: '### Error committing transaction.  Cause: java.sql.SQLException: x'
      - line: '### Error flushing statements.  Cause: java.sql.SQLException: x'
      - line: '### Error opening session.  Cause: java.sql.SQLException: x'
      - line: '### Error building SqlSession.'
      - line: '### Cause: java.sql.SQLException: x'
      - line: '### SQL: SELECT * FROM user'
      - line: '### The error may exist in com/foo/mapper/UserMapper.xml'
    refuses:
      - '### Describe the bug'
  - id: surroundings.derby
    says: {en: 'Derby about its database', zh: 'Derby 数据库的信息'}
    match: '^(?:ERROR X[A-Z0-9]{4}: .*|Nested Exception: .*)$'
    source: {class: 'Derby', versions: 'all'}
    samples:
      - line: 'ERROR XBM0H: Directory /home/nacos/data/derby-data cannot be created.'
      - line: 'Nested Exception: java.sql.SQLException: x'
    refuses:
      - 'ERROR X'
  - id: surroundings.json-place
    says: {en: 'where in a text the parser gave up', zh: 'JSON 解析失败的位置'}
    match: '^(?: at \[Source: .*)$'
    source: {class: 'Jackson', versions: 'all'}
    samples:
      - line: ' at [Source: (String)"caused: errCode: 500"; line: 1, column: 8]'
    refuses:
      - ' at the [Source: x'
  - id: surroundings.log4j-status
    says: {en: 'log4j2 about itself', zh: 'log4j2 自身信息'}
    match: '^(?:(?:ERROR|WARN|INFO) StatusLogger .*)$'
    source: {class: 'Log4j', versions: 'all'}
    samples:
      - line: 'ERROR StatusLogger Log4j2 could not find a logging implementation. Please add log4j-core to the classpath. Using SimpleLogger to log to the console...'
      - line: 'WARN StatusLogger Multiple logging implementations found'
      - line: 'INFO StatusLogger Plugin [org.apache.skywalking] could not be loaded'
    refuses:
      - 'ERROR in StatusLogger'
  - id: surroundings.build
    says: {en: 'Maven ends', zh: 'Maven 构建结束'}
    match: '^(?:(?:\[ERROR\] )?Failed to execute goal .*|(?:\[INFO\] )?BUILD (?:FAILURE|SUCCESS))$'
    source: {class: 'Maven', versions: 'all'}
    samples:
      - line: '[ERROR] Failed to execute goal org.springframework.boot:spring-boot-maven-plugin:2.3.4.RELEASE:run (default-cli) on project order: Application finished with exit code: 1'
      - line: 'Failed to execute goal on project nacos-config'
      - line: '[INFO] BUILD FAILURE'
      - line: 'BUILD SUCCESS'
    refuses:
      - 'BUILD your own'
  - id: surroundings.spring-report
    says: {en: 'Spring explains why the application could not start, in detail', zh: 'Spring 详细说明启动失败的原因'}
    match: '^(?:    (?:Property|Value|Origin|Reason): .*|Update your application''s configuration.*|Consider renaming one of the beans or .*|The bean ''[^'']*+'',.* could not be registered\. .*|The dependencies of some of the beans in the application context form a cycle:|Relying upon circular references is discouraged and .*|(?:┌─────┐|└─────┘|↑     ↓)|An attempt was made to call a method that does not exist\. .*|The following method did not exist:|The (?:calling |called )?method''s class.* (?:is available|was loaded) from the following locations?:|Correct the classpath of your application so that it contains .*| {4}[a-z][\w$]*+(?:\.[\w$]++){1,20}(?:\.<init>)?\(\w++\.java:\d{1,6}\)|\t?If you (?:want an embedded database|have database settings) .*|Config data (?:resource|location) ''.*(?:does not exist|cannot be found).*|Unable to load config data from ''.*|Logging system failed to initialize using configuration from ''.*)$'
    source: {class: 'Failure analyzers of Spring Boot', versions: 'all'}
    samples:
      - line: '    Property: spring.cloud.nacos.discovery.port'
      - line: '    Value: "abc"'
      - line: '    Origin: class path resource [application.yml] - 8:15'
      - line: '    Reason: failed to convert java.lang.String to int'
      - line: 'Update your application''s configuration'
      - line: 'Consider renaming one of the beans or enabling overriding by setting spring.main.allow-bean-definition-overriding=true'
      - line: 'The bean ''nacosProperties'', defined in class path resource [com/foo/Config.class], could not be registered. A bean with that name has already been defined in file [/app/x.class] and overriding is disabled.'
      - line: 'The dependencies of some of the beans in the application context form a cycle:'
      - line: 'Relying upon circular references is discouraged and they are prohibited by default. Update your application to remove the dependency cycle between beans.'
      - line: '┌─────┐'
      - line: '└─────┘'
      - line: '↑     ↓'
      - line: 'An attempt was made to call a method that does not exist. The attempt was made from the following location:'
      - line: 'The following method did not exist:'
      - line: 'The method''s class, com.foo.A, is available from the following locations:'
      - line: 'The calling method''s class, com.foo.A, was loaded from the following location:'
      - line: 'The called method''s class hierarchy was loaded from the following locations:'
      - line: 'Correct the classpath of your application so that it contains a single, compatible version of org.springframework.util.Assert'
      - line: '    com.alibaba.cloud.nacos.NacosConfigManager.<init>(NacosConfigManager.java:41)'
      - line: '	If you want an embedded database (H2, HSQL or Derby), please put it on the classpath.'
      - line: 'If you have database settings to be loaded from a particular profile you may need to activate it (no profiles are currently active).'
      - line: 'Config data resource ''file [/app/x.yml]'' via location ''file:/app/x.yml'' does not exist'
      - line: 'Config data location ''nacos:a.yml'' cannot be found'
      - line: 'Unable to load config data from ''nacos:order.yaml'''
      - line: 'Logging system failed to initialize using configuration from ''file:/home/nacos/conf/nacos-logback.xml'''
    refuses:
      - 'Value: 12'
      - 'The bean is there'
      - 'Update your application'
  - id: surroundings.grpc-hints
    says: {en: 'gRPC or protobuf prints a hint about itself, which does no harm and says nothing about Nacos', zh: 'gRPC 或 protobuf 输出的自身提示，没有影响，与 Nacos 无关'}
    log: [start-out, client]
    match: '^(?:[WE]0000 [^\]]{1,100}\] (?:Log level \w{4,5} is not suitable for production|ALTS creds ignored)|\S{1,300} UserWarning: Protobuf gencode version ).*$'
    harmless: true
    source: {class: 'gRPC core, protobuf', versions: 'all'}
    samples:
      - line: 'W0000 00:00:1700000000.000001 77 log.cc:102] Log level DEBUG is not suitable for production.'
      - line: 'E0000 00:00:1700000000.000001 77 alts_credentials.cc:93] ALTS creds ignored. Not running on GCP.'
      - line: '/opt/shop/runtime_version.py:98: UserWarning: Protobuf gencode version 4.25.1 is older than the runtime version 5.29.0'
