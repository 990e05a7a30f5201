# reasons-threads: troubles of the public threads of Nacos: its Java client, gRPC between client and server, raft, and the embedded database
patterns:
  - id: reasons-usual.class-twice
    says: {en: 'a class was loaded twice in one program', zh: '同一程序中一个类被加载了两次'}
    reason: '^.*ClassCastException: (?:class )?(?<name>[\w.$]{3,200}+) cannot be cast to (?:class )?(?P=name)(?![\w.$])'
    trouble:
      severity: warning
      title: {en: 'the class {name} was loaded twice in one program', zh: '同一程序中类 {name} 被加载了两次'}
      cause: {en: 'Two class loaders each have a copy. Usually the cause is spring-boot-devtools, sometimes a Tomcat with the same jar in lib/ and in the application.', zh: '两个类加载器各有一份。通常由 spring-boot-devtools 引起，也可能是 Tomcat 的 lib/ 和应用中有同一个 jar。'}
      remedy: {en: 'Remove spring-boot-devtools from the pom, or start with -Dspring.devtools.restart.enabled=false. In Tomcat keep the jar in one place only.', zh: '从 pom 中移除 spring-boot-devtools，或以 -Dspring.devtools.restart.enabled=false 启动。Tomcat 中该 jar 只保留一份。'}
      see: https://github.com/alibaba/nacos/issues/2436
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'java.lang.ClassCastException: com.alibaba.nacos.client.naming.beat.BeatInfo cannot be cast to com.alibaba.nacos.client.naming.beat.BeatInfo'
        fields: {name: 'com.alibaba.nacos.client.naming.beat.BeatInfo'}
      - line: 'java.lang.ClassCastException: class com.shop.order.OrderVo cannot be cast to class com.shop.order.OrderVo (com.shop.order.OrderVo is in unnamed module of loader ''app'')'
        fields: {name: 'com.shop.order.OrderVo'}
    refuses:
      - 'java.lang.ClassCastException: java.util.HashMap cannot be cast to java.util.HashMapEntry'
  - id: reasons-usual.agent-channel
    says: {en: 'an agent in the process breaks the connections of Nacos', zh: '进程中的探针破坏了 Nacos 的连接'}
    reason: '^.*InterceptorChannel cannot be cast to (?:class )?\S{0,60}ManagedChannel'
    trouble:
      severity: critical
      title: {en: 'an agent in the process breaks the connections of Nacos', zh: '进程中的探针破坏了 Nacos 的连接'}
      cause: {en: 'The gRPC plugin of the SkyWalking agent replaces an object that Nacos 2.0.0 to 2.1.0 needs unchanged. As a result, all connections fail, both between servers and from clients.', zh: 'SkyWalking 探针的 gRPC 插件替换了 Nacos 2.0.0 到 2.1.0 需要的对象，因此服务端之间和客户端都无法建立连接。'}
      remedy: {en: 'Update Nacos or nacos-client to 2.1.1 or later. Until then move apm-grpc-1.x-plugin-*.jar out of the plugins/ directory of the agent and restart.', zh: '把 Nacos 或 nacos-client 升级到 2.1.1 及以后版本。临时办法：把探针 plugins/ 目录中的 apm-grpc-1.x-plugin-*.jar 移走后重启。'}
      see: https://github.com/alibaba/nacos/issues/8275
    source: {class: 'GrpcClient', versions: '2.0.0–2.1.0'}
    samples:
      - line: 'java.lang.ClassCastException: io.grpc.ClientInterceptors$InterceptorChannel cannot be cast to io.grpc.ManagedChannel'
      - line: 'class io.grpc.ClientInterceptors$InterceptorChannel cannot be cast to class io.grpc.ManagedChannel (io.grpc.ClientInterceptors$InterceptorChannel'
  - id: reasons-usual.raft-alpha
    says: {en: 'a test version of Nacos 2.0 fails with its own raft', zh: 'Nacos 2.0 的测试版自身的 raft 有缺陷'}
    reason: '^.*consistency\.entity\.WriteRequest cannot be cast to '
    trouble:
      severity: critical
      title: {en: 'a test version of Nacos 2.0 has a bug in raft', zh: 'Nacos 2.0 的测试版自身的 raft 有缺陷'}
      cause: {en: '2.0.0-ALPHA.1 answers a write with the wrong kind of message.', zh: '2.0.0-ALPHA.1 对写请求返回了错误类型的消息。'}
      remedy: {en: 'Install a final version, 2.0.4 or later.', zh: '安装 2.0.4 及以后的正式版本。'}
      last-resort: {risk: raft-all, en: 'If the error comes back', zh: '若错误再次出现'}
      see: https://github.com/alibaba/nacos/issues/4557
    source: {class: 'JRaftServer', versions: '2.0.0-ALPHA.1'}
    samples:
      - line: 'java.lang.ClassCastException: com.alibaba.nacos.consistency.entity.WriteRequest cannot be cast to com.alibaba.nacos.consistency.entity.Response'
  - id: reasons-usual.spring-support-map
    says: {en: 'a value has another type than the code expects; with Dubbo it is often the version of spring-context-support', zh: '值的类型与代码预期不符；使用 Dubbo 时常是 spring-context-support 的版本问题'}
    reason: '^.*(?:\$Proxy\d{1,5} cannot be cast to (?:class )?java\.util\.Map\b|java\.lang\.String cannot be cast to (?:class )?java\.lang\.Class\b)'
    trouble:
      severity: critical
      title: {en: 'a value has another type than the code expects; with Dubbo it is often the version of spring-context-support', zh: '值的类型与代码预期不符；使用 Dubbo 时常是 spring-context-support 的版本问题'}
      cause: {en: 'Dubbo and nacos-spring-context both use com.alibaba.spring:spring-context-support. Its version 1.0.11 does not work with code made for 1.0.10 or earlier, and the other way round.', zh: 'Dubbo 和 nacos-spring-context 都依赖 com.alibaba.spring:spring-context-support，1.0.11 与面向 1.0.10 及以前版本编写的代码互不兼容。'}
      remedy: {en: 'The first frames below name the code. If they are in com.alibaba.spring, Dubbo or nacos-spring: run mvn dependency:tree -Dincludes=com.alibaba.spring and set one version for both. In Dubbo 2.7 use 2.7.13 or later: it uses 1.0.11, as nacos-spring-context 1.1 does.', zh: '下方最前面的堆栈指出了相关代码。若位于 com.alibaba.spring、Dubbo 或 nacos-spring：执行 mvn dependency:tree -Dincludes=com.alibaba.spring，并统一版本。Dubbo 2.7 请使用 2.7.13 及以后版本，它与 nacos-spring-context 1.1 一样使用 1.0.11。'}
      unless: [unattributed]
      see: https://github.com/nacos-group/nacos-spring-project/issues/258
    source: {class: 'AnnotationNacosInjectedBeanPostProcessor', versions: 'all'}
    samples:
      - line: 'java.lang.ClassCastException: com.sun.proxy.$Proxy8 cannot be cast to java.util.Map'
      - line: 'java.lang.ClassCastException: class jdk.proxy2.$Proxy113 cannot be cast to class java.util.Map'
      - line: 'java.lang.ClassCastException: java.lang.String cannot be cast to java.lang.Class'
      - line: 'java.lang.ClassCastException: class java.lang.String cannot be cast to class java.lang.Class'
  - id: reasons-usual.client-host-name
    says: {en: 'a client does not know the address of its own host, so Nacos cannot push changes to it', zh: '某客户端无法解析自身主机名，Nacos 不能向它推送变更'}
    reason: '^.*(?:failed to added push client .{0,160}|schedule push for: )resolve_failed:\d'
    trouble:
      severity: notice
      title: {en: 'a client does not know the address of its own host, so Nacos cannot push changes to it', zh: '某客户端无法解析自身主机名，Nacos 不能向它推送变更'}
      cause: {en: 'A client of version 1 sends the word "resolve_failed" in place of its address. It still asks for changes by itself, every 10 seconds.', zh: '1.x 客户端把 “resolve_failed” 当作自己的地址发送给服务端。它仍会每 10 秒主动查询变更。'}
      remedy: {en: 'On the host of that client add its name to /etc/hosts: echo "127.0.0.1 $(hostname)" >> /etc/hosts, then restart the application. The access log of Nacos has its address. Clients of version 2 do not need it.', zh: '在该客户端所在主机把主机名写入 /etc/hosts：echo "127.0.0.1 $(hostname)" >> /etc/hosts，然后重启应用。Nacos 的访问日志中有该客户端的地址。2.x 客户端不存在此问题。'}
      see: https://github.com/alibaba/nacos/issues/7373
    source: {class: 'PushService', versions: '1.x clients'}
    samples:
      - line: '[NACOS-API] failed to added push client com.alibaba.nacos.naming.push.ClientInfo@735a026d, resolve_failed:40464'
      - line: 'serviceName: DEFAULT_GROUP@@orders changed, schedule push for: resolve_failed:39964, agent: Nacos-Java-Client:v1.4.2, key: null'
  - id: reasons-usual.mysql-transaction-state
    says: {en: 'the MySQL driver does not fit this database', zh: 'MySQL 驱动与数据库版本不匹配'}
    reason: '^.*Could not retrieve transation read-only status server'
    trouble:
      severity: critical
      title: {en: 'the MySQL driver does not fit this database', zh: 'MySQL 驱动与数据库版本不匹配'}
      cause: {en: 'The driver asks for a setting that was renamed in MySQL 8. Reading works, writing fails: the console cannot create or publish anything.', zh: '驱动查询的变量在 MySQL 8 中已改名。读取正常，写入失败，控制台无法创建或发布。'}
      remedy: {en: 'On a server update Nacos to 1.3.2 or later, or put mysql-connector-java-8.0.x.jar into plugins/mysql. In an application raise mysql-connector to 8 in the pom.', zh: '服务端升级到 Nacos 1.3.2 及以后版本，或把 mysql-connector-java-8.0.x.jar 放入 plugins/mysql。应用则在 pom 中把 mysql-connector 升级到 8。'}
      see: https://github.com/nacos-group/nacos-docker/issues/80
    source: {class: 'MySQL Connector/J', versions: 'all'}
    samples:
      - line: 'java.sql.SQLException: Could not retrieve transation read-only status server'
  - id: reasons-usual.mapper-proxy
    says: {en: 'the server fails when it logs its database statements', zh: '服务端在记录数据库语句时出错'}
    reason: '^.*Proxy\d{1,5} cannot be cast to (?:class )?com\.alibaba\.nacos\.plugin\.datasource\.proxy\.'
    trouble:
      severity: critical
      title: {en: 'the server fails when it logs its database statements', zh: '服务端在记录数据库语句时出错'}
      cause: {en: 'nacos.plugin.datasource.log.enabled=true does not work with the database plugin of this version.', zh: 'nacos.plugin.datasource.log.enabled=true 与该版本的数据源插件不兼容。'}
      remedy: {en: 'Set nacos.plugin.datasource.log.enabled=false in conf/application.properties and restart. Nacos 2.4.0 and later does not need that.', zh: '在 conf/application.properties 中设置 nacos.plugin.datasource.log.enabled=false 后重启。2.4.0 及以后版本无此问题。'}
      see: https://github.com/alibaba/nacos/issues/11474
    source: {class: 'MapperProxy', versions: '2.2.0–2.3.2'}
    samples:
      - line: 'class jdk.proxy2.$Proxy112 cannot be cast to class com.alibaba.nacos.plugin.datasource.proxy.MapperProxy'
  - id: reasons-usual.client-gone-late
    says: {en: 'a client was gone before the answer could be sent', zh: '应答发送之前客户端已断开'}
    reason: '^.*IllegalStateException: call (?:is closed|already (?:half-closed|cancelled))'
    trouble:
      severity: notice
      unless: [starting, disturbed]
      title: {en: 'a client disconnected before the answer could be sent', zh: '应答发送之前客户端已断开'}
      cause: {en: 'The request took too long, or the network broke. A few such lines are normal when clients restart.', zh: '请求处理过久或网络中断。客户端重启时出现少量此类日志属正常。'}
      remedy: {en: 'If there are many at one time, check CPU, memory and garbage collection of this node in that minute, and restart it if it stays slow.', zh: '若短时间内大量出现，检查该节点当时的 CPU、内存和 GC；若持续缓慢，请重启该节点。'}
      see: https://github.com/alibaba/nacos/issues/11124
    source: {class: 'gRPC', versions: 'all'}
    samples:
      - line: 'java.lang.IllegalStateException: call is closed'
      - line: 'java.lang.IllegalStateException: call already half-closed'
      - line: 'java.lang.IllegalStateException: call already cancelled'
  - id: reasons-usual.native-reflection
    says: {en: 'a program built with GraalVM lacks the description of a class', zh: '用 GraalVM 构建的程序缺少某个类的反射信息'}
    reason: '^.*(?:MissingReflectionRegistrationError|without it being registered for runtime reflection|Add it to the reflection metadata)'
    trouble:
      severity: critical
      title: {en: 'a program built with GraalVM lacks the description of a class', zh: '用 GraalVM 构建的程序缺少某个类的反射信息'}
      cause: {en: 'A native program only knows the classes that were named when it was built. nacos-client includes such a list since 2.3.2, and a complete one since 2.5.0.', zh: '原生程序只能使用构建时登记过的类，nacos-client 从 2.3.2 起自带该清单，2.5.0 起较完整。'}
      remedy: {en: 'Update nacos-client to 2.5.0, 3.0 or later. Or run the jar once with java -agentlib:native-image-agent=config-output-dir=src/main/resources/META-INF/native-image -jar app.jar, use all functions, and build again.', zh: '把 nacos-client 升级到 2.5.0、3.0 及以后版本。或先用 java -agentlib:native-image-agent=config-output-dir=src/main/resources/META-INF/native-image -jar app.jar 运行一遍并使用全部功能，然后重新构建。'}
      see: https://github.com/alibaba/nacos/issues/12688
    source: {class: 'GraalVM', versions: 'all'}
    samples:
      - line: 'org.graalvm.nativeimage.MissingReflectionRegistrationError: The program tried to reflectively invoke method public void com.alibaba.nacos.api.remote.response.ServerCheckResponse.setConnectionId(java.lang.String)'
      - line: 'error message = The program tried to reflectively invoke method a.b.C.set(int) without it being registered for runtime reflection.'
      - line: 'Add it to the reflection metadata to solve this problem.'
  - id: reasons-usual.native-build
    says: {en: 'GraalVM cannot build the program: a class runs code too early', zh: 'GraalVM 构建失败：某个类过早执行了代码'}
    reason: '^.*(?:Detected a started Thread in the image heap|Class initialization of (?<name>[\w.$]{3,200}) failed\. Use the option)'
    trouble:
      severity: critical
      title: {en: 'GraalVM cannot build the program: a class runs code too early', zh: 'GraalVM 构建失败：某个类过早执行了代码'}
      cause: {en: 'Classes of nacos-client start threads or load native code as soon as they are initialised. GraalVM initialises them during the build.', zh: 'nacos-client 的部分类一加载就启动线程或加载本地库，而 GraalVM 在构建期间就会加载它们。'}
      remedy: {en: 'Add --initialize-at-run-time=com.alibaba.nacos to the buildArgs of the native plugin, and use nacos-client 2.5.0, 3.0 or later. For another class use the name from the line.', zh: '在 native 插件的 buildArgs 中加入 --initialize-at-run-time=com.alibaba.nacos，并使用 nacos-client 2.5.0、3.0 及以后版本。其他类则填写该行中的类名。'}
      see: https://github.com/alibaba/nacos/issues/13671
    source: {class: 'GraalVM', versions: 'all'}
    samples:
      - line: 'Detected a started Thread in the image heap. Threads running in the image generator are no longer running at image runtime.'
      - line: 'Error: Class initialization of com.alibaba.nacos.shaded.io.grpc.netty.shaded.io.netty.internal.tcnative.SSL failed. Use the option'
        fields: {name: 'com.alibaba.nacos.shaded.io.grpc.netty.shaded.io.netty.internal.tcnative.SSL'}
  - id: reasons-usual.proxy-ends-stream
    says: {en: 'something between client and server closed the connection', zh: '客户端与服务端之间的设备关闭了连接'}
    reason: '^.*(?:UNAVAILABLE: Network closed for unknown reason|RST_STREAM closed stream\. HTTP/2 error code|Received RST_STREAM with code \d)'
    trouble:
      severity: warning
      unless: [starting, disturbed]
      title: {en: 'something between client and server closed the connection', zh: '客户端与服务端之间的设备关闭了连接'}
      cause: {en: 'It is a proxy in front of port 9848 that uses HTTP, or closes connections after a minute without data. A server that restarts closes them too.', zh: '9848 端口前的代理按 HTTP 转发，或空闲约一分钟就断开连接。服务端重启时也会断开。'}
      remedy: {en: 'Forward 9848 as plain TCP: in nginx in a "stream" block, with proxy_timeout 1h, not in "http" or with grpc_pass. Try once with the address of a node itself: if the line is gone, it was the proxy.', zh: '9848 必须按 TCP 转发：nginx 使用 stream 块并设置 proxy_timeout 1h，不要放在 http 中或使用 grpc_pass。可先让客户端直连某个节点，若不再出现即为代理问题。'}
      see: https://github.com/alibaba/nacos/issues/12297
    source: {class: 'gRPC', versions: '>=2.0.0'}
    samples:
      - line: 'com.alibaba.nacos.shaded.io.grpc.StatusRuntimeException: UNAVAILABLE: Network closed for unknown reason'
      - line: 'io.grpc.StatusRuntimeException: CANCELLED: RST_STREAM closed stream. HTTP/2 error code: CANCEL'
      - line: 'rpc error: code = Internal desc = stream terminated by RST_STREAM with error code: Received RST_STREAM with code 2'
  - id: reasons-usual.server-ended-http
    says: {en: 'the server or a proxy closed an HTTP connection without an answer', zh: '服务端或代理没有应答就关闭了 HTTP 连接'}
    reason: '^.*(?:SocketException: Unexpected end of file from server|NoHttpResponseException: (?<peer>\S{1,200}) failed to respond)'
    trouble:
      severity: warning
      wraps: true
      title: {en: 'the server or a proxy closed an HTTP connection without an answer', zh: '服务端或代理没有应答就关闭了 HTTP 连接'}
      cause: {en: 'A proxy between the client and Nacos ends long requests: a client waits up to 30 seconds for changes of configurations. Or the port is meant for gRPC or HTTPS.', zh: '客户端与 Nacos 之间的代理中断了长请求：客户端监听配置变更时会等待 30 秒。也可能该端口是 gRPC 或 HTTPS 端口。'}
      remedy: {en: 'Check that the client uses the main port of Nacos (8848), with http and not https. If nginx is in between, set proxy_read_timeout 60s (more than 30 seconds). Without a proxy, check whether the server restarted or was overloaded at that time.', zh: '确认客户端使用的是 Nacos 主端口（8848），且协议为 http 而非 https。若中间有 nginx，设置 proxy_read_timeout 60s（须大于 30 秒）。没有代理时，检查服务端当时是否重启或过载。'}
      unless: [unattributed]
      see: https://github.com/alibaba/nacos/issues/9192
    source: {class: 'HttpURLConnection, HttpClient', versions: 'all'}
    samples:
      - line: 'java.net.SocketException: Unexpected end of file from server'
      - line: 'org.apache.http.NoHttpResponseException: nacos.shop.example:8848 failed to respond'
        fields: {peer: 'nacos.shop.example:8848'}
  - id: reasons-usual.derby-directory
    says: {en: 'an unfinished embedded database is in the way', zh: '目录中有一个不完整的内嵌数据库'}
    reason: '^.*Directory (?<name>\S.{0,250}derby-data) already exists'
    trouble:
      severity: critical
      title: {en: 'an incomplete embedded database blocks the start', zh: '目录中有一个不完整的内嵌数据库'}
      cause: {en: 'An earlier start was cut short, or another Nacos uses this directory: {name}.', zh: '上次启动中断，或另一个 Nacos 正在使用该目录：{name}。'}
      remedy: {en: 'Stop every Nacos that uses {name}. Give each server on one host its own directory.', zh: '停止使用 {name} 的所有 Nacos。同一主机上的多个服务端应使用各自的目录。'}
      last-resort: {risk: derby, en: 'If the error comes back', zh: '若错误再次出现'}
      see: https://github.com/alibaba/nacos/issues/4551
    source: {class: 'Derby', versions: 'all'}
    samples:
      - line: 'org.apache.derby.iapi.error.StandardException: Directory E:\Work\nacos\data\derby-data already exists.'
        fields: {name: 'E:\Work\nacos\data\derby-data'}
      - line: 'ERROR XBM0J: Directory /opt/nacos/data/derby-data already exists.'
        fields: {name: '/opt/nacos/data/derby-data'}
  - id: reasons-usual.java-8-buffer
    says: {en: 'a library was built for a newer Java than the one that runs it', zh: '依赖库是用更高版本 Java 编译的'}
    reason: '^.*NoSuchMethodError: java[. ]nio[. ]\w{0,6}Buffer[. ]\w{4,8}\('
    trouble:
      severity: critical
      title: {en: 'a library was built for a newer Java than the one that runs it', zh: '依赖库是用更高版本 Java 编译的'}
      cause: {en: 'It was compiled with JDK 9 or later without "--release 8", so Java 8 lacks the method. This often happens with self-built nacos-client jars.', zh: '该库用 JDK 9 及以上编译，但没有指定 --release 8，Java 8 中没有对应方法。自行编译的 nacos-client 常有此问题。'}
      remedy: {en: 'Take the official jar from Maven Central, or build it with -Dmaven.compiler.release=8, or run the program with Java 11 or later.', zh: '使用 Maven 中央仓库的官方 jar，或编译时加上 -Dmaven.compiler.release=8，或用 Java 11 及以上运行。'}
      see: https://github.com/alibaba/nacos/issues/8666
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'java.lang.NoSuchMethodError: java.nio.ByteBuffer.flip()Ljava/nio/ByteBuffer;'
      - line: 'java.lang.NoSuchMethodError: java.nio.CharBuffer.position(I)Ljava/nio/CharBuffer;'
  - id: reasons-usual.cache-file-missing
    says: {en: 'a file is missing; in the Nacos client it is the copy of a service list', zh: '某个文件不存在；在 Nacos 客户端中是服务列表的本地副本'}
    reason: '^.*java\.io\.IOException: file not exist$'
    trouble:
      severity: notice
      title: {en: 'a file is missing; in the Nacos client it is the copy of a service list', zh: '某个文件不存在；在 Nacos 客户端中是服务列表的本地副本'}
      cause: {en: 'The file was deleted after it was created and before it was written. This also happens when several programs share one home directory. Service discovery still works: the copy is used only when no server answers.', zh: '缓存文件在创建后被删除或清理，多个程序共用一个用户目录时也会这样。服务发现不受影响，该缓存仅在服务端不可用时使用。'}
      remedy: {en: 'If the frames below are in the Nacos client: give each program its own cache that nothing cleans up: -DJM.SNAPSHOT.PATH=/var/lib/APP (the default is nacos/ in the home directory), writable for its user.', zh: '若下方堆栈位于 Nacos 客户端：为每个程序指定独立且不会被清理的缓存目录：-DJM.SNAPSHOT.PATH=/var/lib/APP（默认为用户目录下的 nacos/），并确保有写权限。'}
      see: https://github.com/alibaba/nacos/issues/11313
    source: {class: 'ConcurrentDiskUtil', versions: 'all'}
    samples:
      - line: 'java.io.IOException: file not exist'
  - id: reasons-usual.snapshot-unwritten
    says: {en: 'the Nacos client cannot save its copy of a configuration', zh: 'Nacos 客户端无法保存配置快照'}
    reason: '^.*\bsave snapshot error'
    trouble:
      severity: notice
      title: {en: 'the Nacos client cannot save its copy of a configuration', zh: 'Nacos 客户端无法保存配置快照'}
      cause: {en: 'The client is not allowed to write to nacos/config in the home directory of its user, the disk is full, or the path is too long for the system. The client keeps working. It needs the copy only when no server answers.', zh: '客户端无权写入用户目录下的 nacos/config、磁盘已满，或路径过长。功能不受影响，只是服务端不可用时没有快照可用。'}
      remedy: {en: 'Start the program with -DJM.SNAPSHOT.PATH=DIR, a short path that its user may write to.', zh: '启动时加上 -DJM.SNAPSHOT.PATH=DIR，指定一个较短且可写的目录。'}
      see: https://github.com/alibaba/nacos/issues/11151
    source: {class: 'LocalConfigInfoProcessor', versions: 'all'}
    samples:
      - line: 'shop - save snapshot error'
      - line: '[fixed-10.0.0.2_8848] save snapshot error, /root/nacos/config/fixed-10.0.0.2_8848_nacos/snapshot/DEFAULT_GROUP/app.yml'
      - line: '[config_rpc_client] save snapshot error'
  - id: reasons-usual.listener-busy
    says: {en: 'an application still works on the last change of a configuration', zh: '应用仍在处理某配置的上次变更'}
    reason: '^.*dataId=(?<name>[^,\s]{1,200}), ?group=.{1,600}listener is not finish yet'
    trouble:
      severity: warning
      title: {en: 'the application is still processing the last change of {name}, so the next one waits', zh: '应用仍在处理 {name} 的上次变更，新的变更在等待'}
      cause: {en: 'The code that receives configurations hangs or is slow: often a refresh of Spring waits for a lock or a connection pool that is closed.', zh: '接收配置的代码卡住或过慢，常见的是 Spring 刷新时等待锁或等待连接池关闭。'}
      remedy: {en: 'Run jstack PID and look for "receiveConfigInfo": the line above it is where it waits. Restart the application if it does not answer any more. Do not change configurations at the busiest hour.', zh: '执行 jstack PID，查找 “receiveConfigInfo”，其上方的行就是等待位置。若应用已无响应，请重启。避免在业务高峰修改配置。'}
      see: https://github.com/alibaba/nacos/issues/12306
    source: {class: 'CacheData', versions: '>=2.0.0'}
    samples:
      - line: '[config_rpc_client] [notify-currentSkip] dataId=shop.yaml, group=DEFAULT_GROUP,tenant=dev, md5=95802cc5, listener=com.alibaba.cloud.nacos.refresh.NacosContextRefresher$1@2b6f2e8a, listener is not finish yet,will try next time.'
        fields: {name: 'shop.yaml'}
