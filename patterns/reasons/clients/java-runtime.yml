# The Java client: libraries, logging, local files and shutdown.
patterns:
  - id: reasons-about-applications.shaded-class
    before: [reasons-spring.client-version]
    says: {en: 'a class inside the Nacos client cannot be loaded', zh: '无法加载 nacos-client 内部的类'}
    reason: '^.*(?:NoClassDefFoundError|ClassNotFoundException): ?com[./]alibaba[./]nacos[./]shaded[./](?!io[./]grpc[./]census|io\.grpc\.override\.|io\.perfmark\.impl\.|io\.grpc\.\w{1,9}\.\w{0,40}ChannelProvider)(?<name>[\w./$]{1,200})'
    trouble:
      severity: critical
      topics: [nacos]
      title: {en: 'a class inside the Nacos client cannot be loaded', zh: '无法加载 nacos-client 内部的类'}
      cause: {en: 'At the start: a library, such as Dubbo 3, needs nacos-client 2.x, and the application has another version. Later: the jar was replaced on the disk, or a job in Flink or Tomcat ended without shutting the client down.', zh: '启动时出现：某个库（如 Dubbo 3）需要 nacos-client 2.x，而应用中是其他版本。运行中出现：磁盘上的 jar 被替换，或 Flink、Tomcat 中的任务结束时未关闭客户端。'}
      remedy: {en: 'If the start fails, run "mvn dependency:tree -Dincludes=com.alibaba.nacos" and set nacos-client to the version that the calling library needs, 2.x or later. If it ran well before, restart the application, and next time stop it before you copy a new jar over the old one. In Flink call shutDown() of ConfigService and NamingService in close().', zh: '若启动失败，执行 "mvn dependency:tree -Dincludes=com.alibaba.nacos"，把 nacos-client 设为调用方所需的版本（2.x 或更高）。若此前运行正常，重启应用，以后先停止应用再覆盖 jar。在 Flink 中请在 close() 里调用 ConfigService 和 NamingService 的 shutDown()。'}
      see: https://github.com/alibaba/nacos/issues/7435
    source: {class: 'nacos-client', versions: '>=2.0'}
    samples:
      - line: 'Exception in thread "nacos-grpc-client-executor-23657" java.lang.NoClassDefFoundError: com/alibaba/nacos/shaded/com/google/common/util/concurrent/AbstractFuture$Failure$1'
        fields: {name: 'com/google/common/util/concurrent/AbstractFuture$Failure$1'}
      - line: 'Caused by: java.lang.ClassNotFoundException: com.alibaba.nacos.shaded.com.google.common.util.concurrent.AbstractFuture$Failure$1'
        fields: {name: 'com.google.common.util.concurrent.AbstractFuture$Failure$1'}
    refuses:
      - 'ClassNotFoundException: com.alibaba.nacos.shaded.io.grpc.override.ContextStorageOverride'
      - 'ClassNotFoundException: com.alibaba.nacos.shaded.io.grpc.census.A'
      - 'ClassNotFoundException: com.alibaba.nacos.shaded.io.perfmark.impl.SecretPerfMarkImpl'
      - 'ClassNotFoundException: com.alibaba.nacos.shaded.io.grpc.okhttp.OkHttpChannelProvider'
  - id: reasons-about-applications.client-missing
    before: [reasons-spring.client-version]
    says: {en: 'the Nacos client is not in the application', zh: '应用中没有 nacos-client'}
    reason: '^.*(?:NoClassDefFoundError|ClassNotFoundException): ?com[./]alibaba[./]nacos[./]api[./](?:exception[./]NacosException|NacosFactory|PropertyKeyConst)\b'
    trouble:
      severity: critical
      topics: [nacos]
      title: {en: 'the Nacos client is not in the application', zh: '应用中没有 nacos-client'}
      cause: {en: 'Seata, Dubbo and Sentinel do not include the client. Every version of the client has this class, so the whole library is missing.', zh: 'Seata、Dubbo 和 Sentinel 不会自动引入它。所有版本都有这个类，因此是整个依赖缺失。'}
      remedy: {en: 'Add com.alibaba.nacos:nacos-client in the major version of your server. If you do not use Nacos, change the type in seata.config, seata.registry or dubbo.registry.address.', zh: '添加 com.alibaba.nacos:nacos-client，主版本与服务端一致。若不使用 Nacos，修改 seata.config、seata.registry 的 type 或 dubbo.registry.address。'}
      see: https://github.com/apache/incubator-seata/issues/4248
    source: {class: 'NacosConfigurationProvider', versions: 'all'}
    samples:
      - line: 'Exception in thread "main" java.lang.NoClassDefFoundError: com/alibaba/nacos/api/exception/NacosException'
      - line: 'Caused by: java.lang.ClassNotFoundException: com.alibaba.nacos.api.exception.NacosException'
      - line: 'java.lang.NoClassDefFoundError: com/alibaba/nacos/api/NacosFactory'
      - line: 'java.lang.NoClassDefFoundError: com/alibaba/nacos/api/PropertyKeyConst'
  - id: reasons-about-applications.client-threads
    says: {en: 'a thread of a Nacos client waits for work', zh: 'Nacos 客户端的线程在等待任务'}
    reason: '^\"com\.alibaba\.nacos\.(?:client|naming)\.[\w.]{1,100}\" #\d{1,9} .{0,40}prio='
    trouble:
      severity: notice
      topics: [nacos]
      title: {en: 'a thread of a Nacos client waits for work', zh: 'Nacos 客户端的线程在等待任务'}
      cause: {en: 'Each client has a few such threads. Dozens of one name mean that the program makes a new client again and again.', zh: '每个客户端都有几个这样的线程。同名线程达到数十个，说明程序在反复创建客户端。'}
      remedy: {en: 'Count them: jstack PID | grep -c security.updater. If there are more than two, create NacosFactory''s services once and keep them, or call shutDown() on old ones.', zh: '统计数量：jstack PID | grep -c security.updater。若多于两个，请只创建一次 NacosFactory 的服务对象并复用，或对旧对象调用 shutDown()。'}
    source: {class: 'jstack', versions: 'all'}
    samples:
      - line: '"com.alibaba.nacos.client.config.security.updater" #3318 daemon prio=5 os_prio=0 tid=0x00007f1b nid=0xb41e waiting on condition'
      - line: '"com.alibaba.nacos.naming.beat.sender" #31 daemon prio=5'
  - id: reasons-applications.grpc-optional
    before: [reasons-spring.client-version, reasons.native-library]
    says: {en: 'gRPC looks for parts that it does not need', zh: 'gRPC 在查找可选组件，可以忽略'}
    reason: '^.*(?:ClassNotFoundException: (?:com\.alibaba\.nacos\.shaded\.io\.(?:perfmark\.impl\.SecretPerfMarkImpl|grpc\.(?:okhttp|netty)\.\w{0,40}ChannelProvider)|(?:com\.alibaba\.nacos\.shaded\.)?io\.grpc\.(?:census\.|override\.ContextStorageOverride))|UnsatisfiedLinkError: no \w{0,80}netty_tcnative\w{0,30} in java\.library\.path)'
    harmless: true
    trouble:
      severity: notice
      title: {en: 'gRPC looks for parts that it does not need', zh: 'gRPC 在查找可选组件，可以忽略'}
      cause: {en: 'gRPC, also the one in the Nacos client, tries several classes and continues without those that are missing. It logs this only at level DEBUG.', zh: 'gRPC（包括 Nacos 客户端内置的）会尝试加载若干类，缺少时照常继续。这只在 DEBUG 级别记录。'}
      remedy: {en: 'There is nothing to do. logging.level.com.alibaba.nacos.shaded.io=INFO hides it (for your own gRPC, logging.level.io.grpc).', zh: '无需处理。设置 logging.level.com.alibaba.nacos.shaded.io=INFO 后不再输出。自行引入的 gRPC 则用 logging.level.io.grpc。'}
      see: https://github.com/nacos-group/nacos-spring-boot-project/issues/334
    source: {class: 'ManagedChannelRegistry, PerfMark', versions: '>=2.0.0'}
    samples:
      - line: 'java.lang.ClassNotFoundException: com.alibaba.nacos.shaded.io.grpc.census.InternalCensusStatsAccessor'
      - line: 'java.lang.ClassNotFoundException: com.alibaba.nacos.shaded.io.perfmark.impl.SecretPerfMarkImpl$PerfMarkImpl'
      - line: 'java.lang.ClassNotFoundException: com.alibaba.nacos.shaded.io.grpc.okhttp.OkHttpChannelProvider'
      - line: 'java.lang.ClassNotFoundException: com.alibaba.nacos.shaded.io.grpc.netty.UdsNettyChannelProvider'
      - line: 'java.lang.ClassNotFoundException: io.grpc.census.InternalCensusTracingAccessor'
      - line: 'java.lang.ClassNotFoundException: io.grpc.override.ContextStorageOverride'
      - line: 'java.lang.UnsatisfiedLinkError: no io_grpc_netty_shaded_netty_tcnative_windows_x86_64 in java.library.path'
      - line: 'java.lang.ClassNotFoundException: com.alibaba.nacos.shaded.io.grpc.override.ContextStorageOverride'
    refuses:
      - 'java.lang.ClassNotFoundException: com.alibaba.nacos.shaded.io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder'
  - id: reasons-applications.jar-replaced
    before: [reasons-applications.class-missing, reasons-spring.versions]
    says: {en: 'the jar of the application was replaced while it still ran', zh: '应用仍在运行时 jar 包被替换'}
    reason: '^.*(?:NoClassDefFoundError: (?:ch/qos/logback/classic/spi/ThrowableProxy|org/springframework/boot/web/server/GracefulShutdownResult|com/alibaba/nacos/common/http/DefaultHttpClientFactory)|zip file closed)'
    trouble:
      severity: notice
      title: {en: 'Java could not load a class; most often the jar of the application was replaced while it still ran', zh: 'Java 无法加载某个类，通常是应用运行期间 jar 被替换'}
      cause: {en: 'Java cannot load more classes from a jar that was overwritten or deleted. This usually shows when the old process stops.', zh: 'jar 被覆盖或删除后，Java 无法再从中加载类，通常在旧进程退出时出现。'}
      remedy: {en: 'If it happened while the application stopped, it does no harm: next time stop the old process before you copy the new jar. If it happens at the start, a library is missing or has the wrong version: check "mvn dependency:tree".', zh: '若发生在应用停止时则无影响，下次先停旧进程再复制新 jar。若发生在启动时，则是缺少依赖或版本不对，请用 mvn dependency:tree 检查。'}
      see: https://github.com/alibaba/nacos/issues/13915
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'java.lang.NoClassDefFoundError: org/springframework/boot/web/server/GracefulShutdownResult'
      - line: 'java.lang.NoClassDefFoundError: ch/qos/logback/classic/spi/ThrowableProxy'
      - line: 'Exception in thread "Thread-2" java.lang.NoClassDefFoundError: com/alibaba/nacos/common/http/DefaultHttpClientFactory'
      - line: 'java.lang.IllegalStateException: zip file closed'
  - id: reasons-applications.stop-order
    says: {en: 'nacos-client 3.0.3 stops its parts in the wrong order', zh: 'nacos-client 3.0.3 停止时各部分顺序有误'}
    reason: '^.*Cannot read field "sharePublisher" because "com\.alibaba\.nacos\.common\.notify\.NotifyCenter\.INSTANCE" is null'
    trouble:
      severity: warning
      topics: [nacos, shutdown]
      lasting: true
      title: {en: 'nacos-client 3.0.3 fails at shutdown, so the application skips its graceful wait', zh: 'nacos-client 3.0.3 在停止时出错，应用因此跳过了优雅下线的等待'}
      cause: {en: 'The client stops its parts in the wrong order. Spring Cloud Alibaba waits only after this step, so the process ends while consumers still call it.', zh: '客户端停止各部分的顺序有误。Spring Cloud Alibaba 在这一步之后才等待，因此进程退出时消费者仍在调用它。'}
      remedy: {en: 'Upgrade to nacos-client 3.1.1. Until then, take the instance offline and wait for the consumers before you stop it.', zh: '请升级到 nacos-client 3.1.1。在此之前，先将实例下线并等待消费者感知，再停止应用。'}
      see: https://github.com/alibaba/nacos/issues/13752
    source: {class: 'NotifyCenter', versions: '3.0.3', basis: log}
    samples:
      - line: 'java.lang.NullPointerException: Cannot read field "sharePublisher" because "com.alibaba.nacos.common.notify.NotifyCenter.INSTANCE" is null'
  - id: reasons-applications.client-reflections
    before: [reasons-applications.bean-missing, reasons-spring.library-clash]
    says: {en: 'Guava or Reflections has a version that does not fit a library, often nacos-client 2.0', zh: 'Guava 或 Reflections 的版本与某个依赖不匹配，常见于 nacos-client 2.0'}
    reason: '^.*(?:ReflectionsException: Scanner \w{1,60} was not configured|com\.google\.common\.collect\.Sets\$SetView)'
    trouble:
      severity: critical
      title: {en: 'Guava or Reflections has a version that does not fit a library, often nacos-client 2.0', zh: 'Guava 或 Reflections 的版本与某个依赖不匹配，常见于 nacos-client 2.0'}
      cause: {en: 'It needs Guava 20 or later and Reflections 0.9.11. Another library brought other versions.', zh: '它需要 Guava 20 以上和 Reflections 0.9.11，而其他依赖引入了别的版本。'}
      remedy: {en: 'Use nacos-client 2.1.0 or later, which needs neither. Otherwise set Guava to 20.0 or later in dependencyManagement.', zh: '使用 nacos-client 2.1.0 或更高版本，它不再依赖这两个库；否则在 dependencyManagement 中把 Guava 指定为 20.0 以上。'}
      unless: [unattributed]
      see: https://github.com/alibaba/nacos/issues/5935
    source: {class: 'PayloadRegistry', versions: '2.0.0–2.0.4'}
    samples:
      - line: 'org.reflections.ReflectionsException: Scanner SubTypesScanner was not configured'
      - line: 'java.lang.NoSuchMethodError: com.google.common.collect.Sets$SetView.iterator()Lcom/google/common/collect/UnmodifiableIterator;'
  - id: reasons-applications.grpc-services
    before: [reasons-applications.bean-missing]
    says: {en: 'the application was packed without the service files of gRPC', zh: '应用打包时丢失了 gRPC 的服务文件'}
    reason: '^.*(?:No functional channel service provider found|Could not find policy ''pick_first'')'
    trouble:
      severity: critical
      title: {en: 'the application was packed without the service files of gRPC', zh: '应用打包时丢失了 gRPC 的服务文件'}
      cause: {en: 'gRPC finds its parts by files below META-INF/services. A tool that merges all jars into one often keeps only one of them.', zh: 'gRPC 依靠 META-INF/services 下的文件查找组件，把所有 jar 合并为一个时往往只保留了其中一份。'}
      remedy: {en: 'Build with the spring-boot-maven-plugin, or add the ServicesResourceTransformer to the maven-shade-plugin (Gradle Shadow: mergeServiceFiles()).', zh: '使用 spring-boot-maven-plugin 打包，或在 maven-shade-plugin 中加入 ServicesResourceTransformer（Gradle Shadow 为 mergeServiceFiles()）。'}
    source: {class: 'gRPC', versions: 'all'}
    samples:
      - line: 'com.alibaba.nacos.shaded.io.grpc.ManagedChannelProvider$ProviderNotFoundException: No functional channel service provider found. Try adding a dependency on the grpc-okhttp, grpc-netty, or grpc-netty-shaded artifact'
      - line: 'java.lang.IllegalStateException: Could not find policy ''pick_first''. Make sure its implementation is either registered to LoadBalancerRegistry'
  - id: reasons-applications.payload-unknown
    before: [reasons-applications.bean-missing]
    says: {en: 'the Nacos client does not find its own classes', zh: 'Nacos 客户端找不到自身的类'}
    reason: '^.*Unknown payload type: ?(?<name>\w{1,100})'
    trouble:
      severity: warning
      topics: [nacos]
      title: {en: 'the Nacos client does not find its own class {name}', zh: 'Nacos 客户端找不到自身的类 {name}'}
      cause: {en: 'It looks for its classes with the class loader of the thread that starts it. In CompletableFuture.runAsync (from Java 9 on) and in Java agents that is the wrong one.', zh: '客户端用启动它的线程的类加载器查找消息类。在 CompletableFuture.runAsync（Java 9 起）或 Java agent 中，该类加载器不正确。'}
      remedy: {en: 'Create the ConfigService or NamingService in the main thread, before other threads use it.', zh: '在主线程中先创建 ConfigService 或 NamingService，再交给其他线程使用。'}
      see: https://github.com/nacos-group/nacos-spring-project/issues/351
    source: {class: 'GrpcUtils', versions: '>=2.0.0'}
    samples:
      - line: 'com.alibaba.nacos.common.remote.exception.RemoteException: errCode: 500, errMsg: Unknown payload type:ServerCheckResponse '
        fields: {name: 'ServerCheckResponse'}
  - id: reasons-applications.project-version
    before: [reasons-applications.bean-missing, reasons-client.setting-missing]
    says: {en: 'the setting project.version has no value, often because of a file inside an old nacos-client', zh: '配置项 project.version 没有值，常由旧版 nacos-client 内的文件引起'}
    reason: '^.*[Cc]ould not resolve placeholder ''project\.version'''
    trouble:
      severity: critical
      title: {en: 'the setting project.version has no value, often because of a file inside an old nacos-client', zh: '配置项 project.version 没有值，常由旧版 nacos-client 内的文件引起'}
      cause: {en: 'nacos-client before 1.4.0 contains an application.properties. Spring uses that file if the application has none of its own.', zh: '1.4.0 以前的 nacos-client 内含 application.properties，应用自身没有该文件时就会生效。'}
      remedy: {en: 'Use nacos-client 1.4.0 or later, or create an empty src/main/resources/application.properties. In your own YAML files write @project.version@ instead.', zh: '使用 nacos-client 1.4.0 或更高版本，或新建空的 src/main/resources/application.properties。自己的 YAML 中应写成 @project.version@。'}
      see: https://github.com/alibaba/spring-cloud-alibaba/issues/1678
    source: {class: 'nacos-client', versions: '<1.4.0'}
    samples:
      - line: 'java.lang.IllegalArgumentException: Could not resolve placeholder ''project.version'' in value "${project.version}"'
  - id: reasons-applications.method-of-client
    before: [reasons-applications.method-missing]
    says: {en: 'nacos-client is there in two versions', zh: '应用中存在两个版本的 nacos-client'}
    reason: '^.*(?:contains (?:a single, compatible version of|compatible versions of the classes \S{1,200}+ and)|but it does not exist\. Its class,) (?<name>com\.alibaba\.nacos\.[\w.$]{1,150})'
    trouble:
      severity: critical
      title: {en: 'the classpath has two versions of nacos-client', zh: '应用中存在两个版本的 nacos-client'}
      cause: {en: 'A library calls a method that the loaded {name} does not have. Often nacos-api or nacos-common is in the pom beside nacos-client, which contains both.', zh: '某个依赖调用的方法在已加载的 {name} 中不存在。常见原因是 pom 中除 nacos-client 外又引入了 nacos-api 或 nacos-common，而 nacos-client 已包含它们。'}
      remedy: {en: 'Remove nacos-api, nacos-common and the version of nacos-client from the pom, then build again.', zh: '从 pom 中去掉 nacos-api、nacos-common 以及 nacos-client 的版本号，重新构建。'}
      see: https://github.com/alibaba/nacos/issues/12110
    source: {class: 'Spring Boot', versions: 'all'}
    samples:
      - line: 'Correct the classpath of your application so that it contains a single, compatible version of com.alibaba.nacos.api.naming.pojo.Instance'
        fields: {name: 'com.alibaba.nacos.api.naming.pojo.Instance'}
      - line: 'Correct the classpath of your application so that it contains compatible versions of the classes com.alibaba.cloud.nacos.NacosServiceManager and com.alibaba.nacos.api.naming.NamingService'
        fields: {name: 'com.alibaba.nacos.api.naming.NamingService'}
      - line: 'An attempt was made to call the method com.alibaba.nacos.api.naming.pojo.Instance.isEnabled()Z but it does not exist. Its class, com.alibaba.nacos.api.naming.pojo.Instance, is available from the following locations:'
        fields: {name: 'com.alibaba.nacos.api.naming.pojo.Instance'}
  - id: reasons-applications.used-after-stop
    before: [reasons-applications.sentinel-source]
    says: {en: 'a part of Nacos was used after it had been shut down', zh: 'Nacos 的某个组件在关闭后仍被使用'}
    reason: '^.*Cannot read field "(?!sharePublisher)\w{1,40}" because "com\.alibaba\.nacos\.common\.notify\.NotifyCenter\.INSTANCE" is null'
    trouble:
      severity: notice
      topics: [nacos]
      wraps: true
      title: {en: 'a part of Nacos was used after it had been shut down', zh: 'Nacos 的某个组件在关闭后仍被使用'}
      cause: {en: 'The process was already ending. This error follows from that and is not why it ends.', zh: '进程当时已在退出。该错误是退出的结果，不是原因。'}
      remedy: {en: 'If nobody stopped the process, read the first error above this one: it says why the process ended.', zh: '若没有人停止该进程，请看它之前的第一条错误，那才是进程退出的原因。'}
    source: {class: 'NotifyCenter', versions: 'all', basis: log}
    samples:
      - line: 'java.lang.NullPointerException: Cannot read field "publisherMap" because "com.alibaba.nacos.common.notify.NotifyCenter.INSTANCE" is null'
  - id: reasons-applications.logback-of-client
    before: [reasons-applications.class-missing, reasons-applications.logback-cut]
    says: {en: 'the Nacos client cannot set up its own log files, which stops the start', zh: 'Nacos 客户端初始化自身日志失败，导致应用无法启动'}
    reason: '^.*IllegalStateException: Could not initialize Logback Nacos logging from'
    trouble:
      severity: critical
      topics: [nacos]
      title: {en: 'the Nacos client cannot set up its own log files, which stops the start', zh: 'Nacos 客户端初始化自身日志失败，导致应用无法启动'}
      cause: {en: 'Its adapter for Logback does not fit the Logback of the application. nacos-client 2.4.0 and 2.4.1 are affected most often.', zh: '其 Logback 适配器与应用的 Logback 版本不兼容，nacos-client 2.4.0 和 2.4.1 最常见。'}
      remedy: {en: 'Start the application with -D{setting:logging.default.config.enabled}=false: the client then writes into the log of the application. nacos-client 2.4.2 has a newer adapter.', zh: '启动时加上 -D{setting:logging.default.config.enabled}=false，客户端日志将写入应用日志。nacos-client 2.4.2 已更新适配器。'}
      see: https://github.com/alibaba/nacos/issues/12387
    source: {class: 'LogbackNacosLoggingAdapter', versions: 'all'}
    samples:
      - line: 'java.lang.IllegalStateException: Could not initialize Logback Nacos logging from classpath:nacos-logback14.xml'
  - id: reasons-applications.logback-without-adapter
    before: [reasons-applications.logback-cut]
    says: {en: 'the Nacos client does not write log files of its own', zh: 'Nacos 客户端没有单独的日志文件'}
    reason: '^.*Load Logback Configuration of Nacos fail, message: Could not initialize Logback'
    trouble:
      severity: notice
      topics: [nacos]
      title: {en: 'the Nacos client does not write log files of its own', zh: 'Nacos 客户端没有单独的日志文件'}
      cause: {en: 'nacos-client 2.2 has no adapter for Logback 1.3 and later, which Spring Boot 3 brings.', zh: 'nacos-client 2.2 没有适配 Spring Boot 3 自带的 Logback 1.3 以上版本。'}
      remedy: {en: 'It does no harm: the client writes into the log of the application. -D{setting:logging.default.config.enabled}=false silences it.', zh: '可以忽略，客户端日志会写入应用日志。加上 -D{setting:logging.default.config.enabled}=false 后不再提示。'}
      see: https://github.com/alibaba/nacos/issues/10580
    source: {class: 'NacosLogging', versions: '2.2.0–2.3.2'}
    samples:
      - line: 'Load Logback Configuration of Nacos fail, message: Could not initialize Logback Nacos logging from classpath:nacos-logback.xml'
  - id: reasons-applications.logback-cut
    says: {en: 'the Nacos client cannot set up its own log files', zh: 'Nacos 客户端初始化自身日志失败'}
    reason: '^.*Could not initialize (?:Logback|Log4J2) Nacos logging'
    trouble:
      severity: notice
      topics: [nacos]
      group: own-log
      title: {en: 'the Nacos client cannot set up its own log files', zh: 'Nacos 客户端初始化自身日志失败'}
      cause: {en: 'Its adapter does not fit the log library of the application, e.g. nacos-client 2.2 with the Logback of Spring Boot 3.', zh: '其适配器与应用的日志框架版本不兼容，如 nacos-client 2.2 搭配 Spring Boot 3 的 Logback。'}
      remedy: {en: 'If the application starts, it does no harm to registration or configurations. To remove the error, start with -D{setting:logging.default.config.enabled}=false, or use a newer nacos-client.', zh: '若应用能正常启动，则不影响服务注册和配置读取。启动时加上 -D{setting:logging.default.config.enabled}=false 或升级 nacos-client 即可消除。'}
    source: {class: 'NacosLogging', versions: 'all'}
    samples:
      - line: 'Could not initialize Logback Nacos logging from classpath:shop-logback.xml'
      - line: 'Could not initialize Log4J2 Nacos logging'
  - id: reasons-applications.log4j2-status
    says: {en: 'Log4j2 warns about a logging configuration, probably that of the Nacos client', zh: 'Log4j2 对某个日志配置发出警告，很可能是 Nacos 客户端自带的配置'}
    reason: '^.*(?:The use of package scanning to locate|No Root logger was configured)'
    trouble:
      severity: notice
      topics: [nacos]
      title: {en: 'Log4j2 warns about a logging configuration, probably that of the Nacos client', zh: 'Log4j2 对某个日志配置发出警告，很可能是 Nacos 客户端自带的配置'}
      cause: {en: 'The Nacos client loads its own nacos-log4j2.xml, which uses "packages" and has no root logger. Newer versions of Log4j2 warn about both. Your own log4j2.xml can cause the same warnings.', zh: 'Nacos 客户端会加载自带的 nacos-log4j2.xml，其中使用了 packages 且没有 root logger，较新的 Log4j2 会对此告警。应用自己的 log4j2.xml 也可能引起同样的警告。'}
      remedy: {en: 'Start the application with -D{setting:logging.default.config.enabled}=false, or update nacos-client. If the warnings stay, remove "packages" from your own log4j2.xml and give it a Root logger.', zh: '启动时加上 -D{setting:logging.default.config.enabled}=false，或升级 nacos-client。若警告仍在，删除自己 log4j2.xml 中的 packages，并配置 Root logger。'}
      see: https://github.com/alibaba/nacos/issues/12102
    source: {class: 'Log4j2 StatusLogger', versions: 'all'}
    samples:
      - line: 'WARN StatusConsoleListener The use of package scanning to locate plugins is deprecated'
      - line: 'main WARN No Root logger was configured, creating default'
  - id: reasons-applications.logback-twice
    before: [reasons-applications.class-missing]
    says: {en: 'the log files of the Nacos client are set up twice', zh: 'Nacos 客户端的日志文件被重复配置'}
    reason: '^.*(?:''File'' option has the same value .{1,300}?nacos|_LOG_FILE\] - Collisions detected|Appender named \[(?:CONFIG|NAMING|REMOTE)_LOG_FILE\] could not be found|option has the same value\W{0,8}$|Load Logback Configuration of Nacos fail\W{0,8}$)'
    trouble:
      severity: warning
      topics: [nacos]
      title: {en: 'the log files of the Nacos client are set up twice', zh: 'Nacos 客户端的日志文件被重复配置'}
      cause: {en: 'The Nacos client sets up its logs a second time, for example beside Dubbo or with a logback-spring.xml. Logback reports an error. Spring Boot may stop because of it; otherwise only log lines are lost.', zh: 'Nacos 客户端重复初始化了日志，例如同时使用 Dubbo 或 logback-spring.xml。Logback 会报错，Spring Boot 可能因此启动失败；否则只是丢失部分日志。'}
      remedy: {en: 'If the application starts, this is harmless. To get rid of the error, start it with -D{setting:logging.default.config.enabled}=false. The client then writes to the log of the application.', zh: '应用能正常启动则可以忽略。要消除该报错，启动时加上 -D{setting:logging.default.config.enabled}=false，客户端日志会写入应用日志。'}
      see: https://github.com/alibaba/nacos/issues/11781
    source: {class: 'Logback', versions: 'all'}
    samples:
      - line: 'option has the same value'
      - line: 'Load Logback Configuration of Nacos fail'
      - line: 'ERROR in ch.qos.logback.core.rolling.RollingFileAppender[CONFIG_LOG_FILE] - ''File'' option has the same value "/root/logs/nacos/config.log" as that given for appender [CONFIG_LOG_FILE] defined earlier.'
      - line: 'ERROR in ch.qos.logback.core.rolling.RollingFileAppender[CONFIG_LOG_FILE] - Collisions detected with FileAppender/RollingAppender instances defined earlier. Aborting.'
      - line: 'Appender named [NAMING_LOG_FILE] could not be found.'
      - line: 'Appender named [CONFIG_LOG_FILE] could not be found.'
      - line: 'Appender named [REMOTE_LOG_FILE] could not be found.'
  - id: reasons-applications.threads-left
    says: {en: 'Tomcat was stopped while threads still ran', zh: 'Tomcat 停止时仍有线程在运行'}
    reason: '^.*(?:appears to have started a thread named \[.{1,200}\] but has failed to stop it|this web application instance has been stopped already)'
    trouble:
      severity: notice
      title: {en: 'Tomcat was stopped while threads still ran', zh: 'Tomcat 停止时仍有线程在运行'}
      cause: {en: 'That does no harm. When it comes during a start, the start has failed, and the reason is in an earlier error.', zh: '本身无害。若在启动过程中出现，说明启动已经失败，原因在之前的错误中。'}
      remedy: {en: 'Look further up for the first ERROR, or below for "APPLICATION FAILED TO START" and "Caused by".', zh: '向上查找第一个 ERROR，或向下查找 “APPLICATION FAILED TO START” 和 “Caused by”。'}
      see: https://github.com/alibaba/nacos/issues/4124
    source: {class: 'Tomcat', versions: 'all', basis: log}
    samples:
      - line: 'The web application [ROOT] appears to have started a thread named [com.alibaba.nacos.naming.beat.sender] but has failed to stop it. This is very likely to create a memory leak. Stack trace of thread:'
      - line: 'java.lang.IllegalStateException: Illegal access: this web application instance has been stopped already. Could not load [com.example.A].'
  - id: reasons-usual-wire.naming-listener
    says: {en: 'an application failed while it took over the new list of a service', zh: '应用处理某服务的新实例列表时出错'}
    reason: '^.*\[NA\] notify error for service: ?(?<name>[^\s,]{1,200})(?!.{0,2000}(?:Too many open files|No space left on device|OutOfMemoryError))'
    trouble:
      severity: warning
      title: {en: 'the application failed while it applied the new list of {name}', zh: '应用处理 {name} 的新实例列表时出错'}
      cause: {en: 'The client has the list; a listener of the application or of a framework threw an exception.', zh: '客户端已获得列表，但应用或框架的监听器抛出了异常。'}
      remedy: {en: 'The stack trace below names it. With ConcurrentModificationException update nacos-client to 1.4.1 or later.', zh: '下方堆栈指出了位置。若为 ConcurrentModificationException，把 nacos-client 升级到 1.4.1 及以后版本。'}
      see: https://github.com/alibaba/nacos/issues/5292
    source: {class: 'EventDispatcher', versions: '<1.4.1'}
    samples:
      - line: '[NA] notify error for service: DEFAULT_GROUP@@orders, clusters: DEFAULT'
        fields: {name: 'DEFAULT_GROUP@@orders'}
    refuses:
      - '[NA] notify error for service: DEFAULT_GROUP@@orders, clusters: DEFAULT: java.lang.OutOfMemoryError: Java heap space'
      - '[NA] notify error for service: DEFAULT_GROUP@@orders, clusters: DEFAULT: Too many open files'
      - '[NA] notify error for service: DEFAULT_GROUP@@orders, clusters: DEFAULT: No space left on device'
  - id: reasons-usual-wire.cache-unreadable
    says: {en: 'the client cannot read its stored list of services', zh: '客户端无法读取服务列表缓存'}
    reason: '^.*\[NA\] failed to read cache file'
    trouble:
      severity: notice
      wraps: true
      title: {en: 'the client cannot read its stored list of services', zh: '客户端无法读取服务列表缓存'}
      cause: {en: 'The file was written by another version or only in part, or the client looks in the wrong place. The client asks the server anyway.', zh: '缓存文件由其他版本写入或不完整，或客户端找错了路径。客户端仍会从服务端获取。'}
      remedy: {en: 'If you use failover files, keep them and upgrade nacos-client: older versions have bugs in reading them. Otherwise stop the program, move nacos/naming in the home directory of its user away, and start it.', zh: '若在使用容灾（failover）文件，请保留它们并升级 nacos-client：旧版本读取这些文件时有缺陷。否则停止程序，把其用户目录下的 nacos/naming 移走后再启动。'}
      see: https://github.com/alibaba/nacos/issues/8666
    source: {class: 'DiskCache', versions: 'all'}
    samples:
      - line: '[NA] failed to read cache file'
  - id: reasons-usual-wire.cache-unwritten
    says: {en: 'the client cannot store its list of a service', zh: '客户端无法保存服务列表缓存'}
    reason: '^.*\[NA\] failed to write cache for dom: ?(?<name>\S{1,200})'
    trouble:
      severity: notice
      wraps: true
      title: {en: 'the client cannot store its list of {name}', zh: '客户端无法保存 {name} 的列表缓存'}
      cause: {en: 'The directory does not exist or is not writable. Service discovery still works.', zh: '目录不存在或没有写权限。服务发现不受影响。'}
      remedy: {en: 'The next line says why. Give the program its own directory: -DJM.SNAPSHOT.PATH=/var/lib/APP, writable for its user.', zh: '下一行说明了原因。为程序指定可写的独立目录：-DJM.SNAPSHOT.PATH=/var/lib/APP。'}
      see: https://github.com/alibaba/nacos/issues/12004
    source: {class: 'DiskCache', versions: 'all'}
    samples:
      - line: '[NA] failed to write cache for dom:DEFAULT_GROUP@@orders'
        fields: {name: 'DEFAULT_GROUP@@orders'}
  - id: reasons-usual-wire.zipkin-as-service
    says: {en: 'a program looks in Nacos for a service whose name is an address', zh: '程序把地址当作服务名在 Nacos 中查找'}
    reason: '^.*(?:service not found: ?|failed to update serviceName: ?)(?:[\w-]{1,60}@@)?(?<name>(?:\d{1,3}\.){3}\d{1,3}|localhost)\b'
    trouble:
      severity: notice
      topics: [nacos]
      title: {en: 'a program looks in Nacos for a service called {name}, which is an address', zh: '程序把地址 {name} 当作服务名在 Nacos 中查找'}
      cause: {en: 'Sleuth treats the host in spring.zipkin.base-url as a service name.', zh: 'Sleuth 把 spring.zipkin.base-url 中的主机当成了服务名。'}
      remedy: {en: 'Set spring.zipkin.discovery-client-enabled=false in the application.', zh: '在应用中设置 spring.zipkin.discovery-client-enabled=false。'}
      see: https://github.com/alibaba/nacos/issues/990
    source: {class: 'HostReactor', versions: 'all'}
    samples:
      - line: '[NA] failed to update serviceName: 127.0.0.1'
        fields: {name: '127.0.0.1'}
      - line: 'got exception. service not found: DEFAULT_GROUP@@10.0.0.9'
        fields: {name: '10.0.0.9'}
      - line: '[NA] failed to update serviceName: DEFAULT_GROUP@@localhost'
        fields: {name: 'localhost'}
  - id: reasons-usual-wire.list-update
    before: [reasons-usual-wire.history-uncleaned]
    says: {en: 'the client could not get a new list of a service', zh: '客户端无法获取某服务的最新列表'}
    reason: '^.*\[NA\] failed to update serviceName: ?(?!\d)(?<name>\S{1,200})'
    trouble:
      severity: notice
      unless: [reconnected]
      wraps: true
      title: {en: 'the client could not get a new list of {name}', zh: '客户端无法获取 {name} 的最新列表'}
      cause: {en: 'It continues with the old list. The lines below have the reason.', zh: '客户端继续使用旧列表，原因见下方的行。'}
      remedy: {en: 'Read the lines below. If it continues, try: curl "http://HOST:8848{path:instance-list}?serviceName=NAME".', zh: '查看下方内容。若持续出现，手动查询 curl "http://HOST:8848{path:instance-list}?serviceName=服务名"。'}
      see: https://github.com/alibaba/nacos/issues/1252
    source: {class: 'HostReactor', versions: '<2.0', basis: log}
    samples:
      - line: '[NA] failed to update serviceName: DEFAULT_GROUP@@orders'
        fields: {name: 'DEFAULT_GROUP@@orders'}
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
  - id: reasons-usual.cache-file-missing
    says: {en: 'a file is missing; in the Nacos client it is the copy of a service list', zh: '某个文件不存在；在 Nacos 客户端中是服务列表的本地副本'}
    reason: '^.*java\.io\.IOException: file not exist$'
    trouble:
      severity: notice
      topics: [nacos]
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
      topics: [nacos]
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
  - id: reasons-work.listener-blocked
    before: [reasons-work.own-limit]
    says: {en: 'a listener of the application takes too long over a changed configuration', zh: '应用的监听器处理配置变更耗时过长'}
    reason: '^.*\[notify-blocked\] '
    trouble:
      severity: notice
      wraps: true
      title: {en: 'a listener of the application takes too long over a changed configuration', zh: '应用的监听器处理配置变更耗时过长'}
      cause: {en: 'The code that gets the new configuration waits for a lock or does slow work. Until it returns, it gets no further change.', zh: '接收新配置的代码在等待锁或执行耗时操作。在它返回之前收不到后续变更。'}
      remedy: {en: 'Take a thread dump of the application (jstack PID) to see where the listener waits, and move slow work to a thread of its own.', zh: '对应用执行 jstack PID，查看监听器卡在哪里，并把耗时操作移到单独的线程。'}
    source: {class: 'CacheData', versions: 'all'}
    samples:
      - line: '[config_rpc_client] [notify-blocked] dataId=shop.yaml, group=shop, md5=5d41'
  - id: reasons-work.own-limit
    before: [reasons-work.local-copies]
    says: {en: 'the client limits its own requests for a configuration', zh: '客户端对同一配置的请求触发了自身限流'}
    reason: '^.*access_key_id:.{0,1000}[ }]limited'
    trouble:
      severity: notice
      wraps: true
      title: {en: 'the client limits its own requests for a configuration', zh: '客户端对同一配置的请求触发了自身限流'}
      cause: {en: 'The application reads or publishes the same configuration more than 5 times a second.', zh: '应用每秒读取或发布同一配置超过 5 次。'}
      remedy: {en: 'Read the configuration once and add a listener for changes. If you need more requests, start the application with -DlimitTime=NUMBER.', zh: '只读取一次配置，并用监听器接收变更。确需更高频率时，启动参数加上 -DlimitTime=次数。'}
    source: {class: 'Limiter', versions: 'all'}
    samples:
      - line: 'access_key_id:5d41402a limited'
      - line: 'access_key_id:class ConfigPublishRequest{"dataId":"shop.yaml"} limited'
  - id: reasons-work.local-copies
    before: [reasons-work.udp-receiver]
    says: {en: 'the client cannot use the copies that it keeps on its own disk', zh: '客户端无法使用保存在本地磁盘的副本'}
    reason: '^.*(?:\[NA\] (?:failed to read cache for dom|error while parsing cache(?:d dom| file)|failed to backup file on startup|failed to read failover switch)|clean all snapshot error|(?:get|delete) snapshot error|get failover error)'
    trouble:
      severity: notice
      wraps: true
      title: {en: 'the client cannot use the copies that it keeps on its own disk', zh: '客户端无法使用保存在本地磁盘的副本'}
      cause: {en: 'A file below nacos/ in the home directory of its user is damaged or belongs to another user. The client needs these copies only when no server answers.', zh: '用户目录下 nacos/ 中的文件已损坏或属于其他用户。只有服务端不可用时客户端才需要这些副本。'}
      remedy: {en: 'On the host of the application correct the owner of ~/nacos, or delete the damaged file. -DJM.SNAPSHOT.PATH=DIR moves the copies to another directory.', zh: '在应用所在主机修正 ~/nacos 的属主，或删除损坏的文件。-DJM.SNAPSHOT.PATH=DIR 可改用其他目录。'}
    source: {class: 'DiskCache, LocalConfigInfoProcessor', versions: 'all'}
    samples:
      - line: '[NA] error while parsing cached dom : orders'
      - line: '[NA] error while parsing cache file: orders'
      - line: '[NA] failed to backup file on startup.'
      - line: '[NA] failed to read failover switch.'
      - line: 'clean all snapshot error, shop'
      - line: '[shop] get snapshot error, /srv/shop'
      - line: '[shop] delete snapshot error, /srv/shop'
      - line: '[shop] get failover error, /srv/shop'
      - line: '[NA] failed to read cache for dom: orders'
  - id: reasons-work.own-log
    before: [reasons-work.address-server]
    says: {en: 'the Nacos client cannot set up its own log files', zh: 'Nacos 客户端无法初始化自己的日志文件'}
    reason: '^.*Load (?:Logback|Log4j2) Configuration of Nacos fail, message: (?!Could not initialize Logback)'
    trouble:
      severity: notice
      topics: [nacos]
      group: own-log
      wraps: true
      title: {en: 'the Nacos client cannot set up its own log files', zh: 'Nacos 客户端无法初始化自己的日志文件'}
      cause: {en: 'This client does not fit the logging library of the application. Clients before 2.4.0 do not support Logback 1.3 and later, which Spring Boot 3 brings. Only logging is affected.', zh: '该客户端与应用的日志库不匹配。2.4.0 之前的客户端不支持 Spring Boot 3 自带的 Logback 1.3 及以上版本。只影响日志。'}
      remedy: {en: 'If the application starts, it does no harm: the client writes into the log of the application. To end it, upgrade nacos-client to 2.4.0 or later, or start with -D{setting:logging.default.config.enabled}=false. If it ends without a word, broken logging may hide the error: give logback-core and logback-classic the same version, and print what SpringApplication.run throws.', zh: '可以忽略，客户端日志会写入应用日志。若要消除，把 nacos-client 升级到 2.4.0 及以上，或启动时加上 -D{setting:logging.default.config.enabled}=false。若应用无任何提示就退出，可能是日志故障掩盖了错误：请统一 logback-core 与 logback-classic 的版本，并打印 SpringApplication.run 抛出的异常。'}
      see: https://github.com/alibaba/nacos/issues/9860
    source: {class: 'NacosLogging', versions: 'all'}
    samples:
      - line: 'Load Logback Configuration of Nacos fail, message: org/slf4j/impl/Binder'
      - line: 'Load Log4j2 Configuration of Nacos fail, message: null'
