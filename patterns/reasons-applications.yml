# reasons-applications.yml: why Java applications around Nacos fail: Spring Boot and Cloud, Feign, gateways, Sentinel, Seata, Dubbo and what runs beside them
patterns:
  - id: reasons-applications.grpc-optional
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
      severity: notice
      title: {en: 'nacos-client 3.0.3 stops its parts in the wrong order', zh: 'nacos-client 3.0.3 停止时各部分顺序有误'}
      cause: {en: 'The error comes only while the application ends.', zh: '该错误只在应用停止时出现。'}
      remedy: {en: 'It does no harm. nacos-client 3.1.1 does not have this problem.', zh: '可以忽略。升级到 nacos-client 3.1.1 后不再出现。'}
      see: https://github.com/alibaba/nacos/issues/13752
    source: {class: 'NotifyCenter', versions: '3.0.3'}
    samples:
      - line: 'java.lang.NullPointerException: Cannot read field "sharePublisher" because "com.alibaba.nacos.common.notify.NotifyCenter.INSTANCE" is null'
  - id: reasons-applications.abilities-unknown
    says: {en: 'an older client does not understand a greeting of the server', zh: '旧版客户端不认识服务端发送的能力表'}
    reason: '^.*Error to process server push response: ?\{.{0,200}?"abilityTable"'
    trouble:
      severity: notice
      title: {en: 'an older client does not understand the server''s first message', zh: '旧版客户端不认识服务端发送的能力表'}
      cause: {en: 'Servers 2.3.0 and later report to each client what they can do. nacos-client before 2.3.0 does not know that message.', zh: '2.3.0 起服务端会向客户端发送能力表，2.3.0 以前的 nacos-client 不认识该消息。'}
      remedy: {en: 'If the application works, it does no harm. nacos-client 2.3.0 or later does not have this problem.', zh: '若应用运行正常，可以忽略。升级到 nacos-client 2.3.0 或更高版本后不再出现。'}
      see: https://github.com/alibaba/nacos/issues/11654
    source: {class: 'GrpcClient', versions: '2.0.0–2.2.4'}
    samples:
      - line: '[1705300626632_10.0.0.9_55207]Error to process server push response: {"headers":{},"abilityTable":{"supportPersistentInstanceByGrpc":true},"module":"internal"}'
    refuses:
      - '[1705300626632_10.0.0.9_55207]Error to process server push response: {"headers":{},"requestId":"6006","serviceInfo":{"name":"orders"}}'
  - id: reasons-applications.client-reflections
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
    says: {en: 'the Nacos client does not find its own classes', zh: 'Nacos 客户端找不到自身的类'}
    reason: '^.*Unknown payload type: ?(?<name>\w{1,100})'
    trouble:
      severity: warning
      title: {en: 'the Nacos client does not find its own class {name}', zh: 'Nacos 客户端找不到自身的类 {name}'}
      cause: {en: 'It looks for its classes with the class loader of the thread that starts it. In CompletableFuture.runAsync (from Java 9 on) and in Java agents that is the wrong one.', zh: '客户端用启动它的线程的类加载器查找消息类。在 CompletableFuture.runAsync（Java 9 起）或 Java agent 中，该类加载器不正确。'}
      remedy: {en: 'Create the ConfigService or NamingService in the main thread, before other threads use it.', zh: '在主线程中先创建 ConfigService 或 NamingService，再交给其他线程使用。'}
      see: https://github.com/nacos-group/nacos-spring-project/issues/351
    source: {class: 'GrpcUtils', versions: '>=2.0.0'}
    samples:
      - line: 'com.alibaba.nacos.common.remote.exception.RemoteException: errCode: 500, errMsg: Unknown payload type:ServerCheckResponse '
        fields: {name: 'ServerCheckResponse'}
  - id: reasons-applications.project-version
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
  - id: reasons-applications.name-taken-for-address
    says: {en: 'Nacos 1.4.1 refuses a host name because DNS did not answer', zh: 'Nacos 1.4.1 因 DNS 未响应而拒绝域名'}
    reason: '^.*The IPv4 address\("(?<name>[\w.-]{0,100}?[A-Za-z][\w.-]{0,100}+)"\) is incorrect'
    trouble:
      severity: warning
      title: {en: 'Nacos 1.4.1 refuses {name} because DNS did not answer', zh: 'Nacos 1.4.1 因 DNS 未响应而拒绝 {name}'}
      cause: {en: 'This version treats a host name as invalid when it cannot be resolved for a moment. An application then stays unregistered.', zh: '该版本在域名暂时无法解析时，会把它当成错误的 IP。此后应用可能一直没有重新注册。'}
      remedy: {en: 'Restart the application, and use nacos-client 1.4.2 or later.', zh: '重启应用，并升级到 nacos-client 1.4.2 或更高版本。'}
      see: https://github.com/alibaba/spring-cloud-alibaba/issues/2117
    source: {class: 'IPUtil', versions: '1.4.1'}
    samples:
      - line: 'java.lang.IllegalArgumentException: The IPv4 address("nacos.example") is incorrect.'
        fields: {name: 'nacos.example'}
    refuses:
      - 'java.lang.IllegalArgumentException: The IPv4 address("10.0.0.1.8848") is incorrect.'
  - id: reasons-applications.boot-starter-old
    says: {en: 'nacos-config-spring-boot-starter could not be set up, usually because it is too old for this Spring Boot', zh: 'nacos-config-spring-boot-starter 初始化失败，通常是版本对当前 Spring Boot 来说过旧'}
    reason: '^.*NacosBootConfigurationPropertiesBinder\]: Constructor threw exception'
    trouble:
      severity: critical
      title: {en: 'nacos-config-spring-boot-starter could not be set up, usually because it is too old for this Spring Boot', zh: 'nacos-config-spring-boot-starter 初始化失败，通常是版本对当前 Spring Boot 来说过旧'}
      cause: {en: 'Before 0.2.11 it uses a class that Spring Boot 2.4 removed.', zh: '0.2.11 以前的版本使用了 Spring Boot 2.4 已移除的类。'}
      remedy: {en: 'Use 0.2.12 with Spring Boot 2 and 0.3.0-RC with Spring Boot 3.', zh: 'Spring Boot 2 使用 0.2.12，Spring Boot 3 使用 0.3.0-RC。'}
      see: https://github.com/nacos-group/nacos-spring-boot-project/issues/221
    source: {class: 'NacosBootConfigurationPropertiesBinder', versions: 'all'}
    samples:
      - line: 'Failed to instantiate [com.alibaba.boot.nacos.config.binder.NacosBootConfigurationPropertiesBinder]: Constructor threw exception; nested exception is java.lang.NoClassDefFoundError: org/springframework/boot/context/properties/ConfigurationBeanFactoryMetadata'
  - id: reasons-applications.snakeyaml
    says: {en: 'the version of SnakeYAML does not fit', zh: 'SnakeYAML 版本不匹配'}
    reason: '^.*(?:NoSuchMethodError: .{0,120}?org[./]yaml[./]snakeyaml[./]|org[./]yaml[./]snakeyaml[./](?=[\w.$]{1,100}: method )|(?:NoClassDefFoundError|ClassNotFoundException): ?org[./]yaml[./]snakeyaml[./](?=inspector|comments|LoaderOptions))(?<name>[\w./$]{1,100})'
    trouble:
      severity: critical
      title: {en: 'the version of SnakeYAML does not fit', zh: 'SnakeYAML 版本不匹配'}
      cause: {en: 'SnakeYAML 2 dropped methods that older libraries call, nacos-config-spring-boot-starter 0.3.0-RC among them. Newer versions of Spring Boot need SnakeYAML 1.32 or later.', zh: 'SnakeYAML 2 移除了旧依赖调用的方法，nacos-config-spring-boot-starter 0.3.0-RC 也受影响；而较新的 Spring Boot 需要 SnakeYAML 1.32 以上。'}
      remedy: {en: 'Remove versions of snakeyaml from the pom, so that Spring Boot brings its own. If that is 2.x, update the library that calls it (often nacos-spring-context), or use the starter of Spring Cloud Alibaba. Setting snakeyaml.version to 1.33 works only up to Spring Boot 3.1. On a Nacos server start once without the jars in plugins/, then use plugins built for this version.', zh: '从 pom 中删除 snakeyaml 的版本，让 Spring Boot 自行引入。若引入的是 2.x，请升级调用它的库（多为 nacos-spring-context），或改用 Spring Cloud Alibaba 的 starter。把 snakeyaml.version 设为 1.33 只适用于 Spring Boot 3.1 及以前。在 Nacos 服务端，先移走 plugins/ 中的 jar 启动一次，再换用为该版本构建的插件。'}
      see: https://github.com/alibaba/nacos/issues/12076
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'java.lang.NoSuchMethodError: org.yaml.snakeyaml.constructor.SafeConstructor: method ''void <init>()'' not found'
        fields: {name: 'constructor.SafeConstructor'}
      - line: 'java.lang.NoSuchMethodError: ''void org.yaml.snakeyaml.LoaderOptions.setCodePointLimit(int)'''
        fields: {name: 'LoaderOptions.setCodePointLimit'}
      - line: 'org.yaml.snakeyaml.representer.Representer: method ''void <init>()'' not found'
        fields: {name: 'representer.Representer'}
      - line: 'java.lang.NoClassDefFoundError: org/yaml/snakeyaml/inspector/TagInspector'
        fields: {name: 'inspector/TagInspector'}
      - line: 'java.lang.ClassNotFoundException: org.yaml.snakeyaml.LoaderOptions'
        fields: {name: 'LoaderOptions'}
      - line: 'java.lang.NoClassDefFoundError: org/yaml/snakeyaml/comments/CommentType'
        fields: {name: 'comments/CommentType'}
  - id: reasons-applications.method-of-client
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
  - id: reasons-applications.method-of-spring
    says: {en: 'the versions of Spring Boot, Spring Cloud and Spring Cloud Alibaba do not fit', zh: 'Spring Boot、Spring Cloud 与 Spring Cloud Alibaba 版本不匹配'}
    reason: '^.*(?:contains (?:a single, compatible version of|compatible versions of the classes \S{1,200}+ and)|but it does not exist\. Its class,) (?<name>(?:org\.springframework|com\.alibaba\.cloud)\.[\w.$]{1,150})'
    trouble:
      severity: critical
      title: {en: 'the versions of Spring Boot, Spring Cloud and Spring Cloud Alibaba do not fit', zh: 'Spring Boot、Spring Cloud 与 Spring Cloud Alibaba 版本不匹配'}
      cause: {en: 'A library calls a method of {name} that this version does not have.', zh: '某个依赖调用的方法在当前版本的 {name} 中不存在。'}
      remedy: {en: 'Take all three from one row: Boot 2.6 with Cloud and Alibaba 2021.0, Boot 3.2 with 2023.0, Boot 3.5 with 2025.0, Boot 4.0 with 2025.1. On a Nacos server start once without the jars in plugins/, then use plugins built for this version.', zh: '三者使用对照表中同一行的版本：Boot 2.6 对应 Cloud 和 Alibaba 的 2021.0，Boot 3.2 对应 2023.0，Boot 3.5 对应 2025.0，Boot 4.0 对应 2025.1。在 Nacos 服务端，先移走 plugins/ 中的 jar 启动一次，再换用为该版本构建的插件。'}
      see: https://github.com/alibaba/spring-cloud-alibaba/issues/4183
    source: {class: 'Spring Boot', versions: 'all'}
    samples:
      - line: 'Correct the classpath of your application so that it contains compatible versions of the classes com.alibaba.cloud.nacos.registry.NacosAutoServiceRegistration and org.springframework.cloud.client.serviceregistry.AbstractAutoServiceRegistration'
        fields: {name: 'org.springframework.cloud.client.serviceregistry.AbstractAutoServiceRegistration'}
      - line: 'Correct the classpath of your application so that it contains a single, compatible version of com.alibaba.cloud.nacos.NacosConfigManager'
        fields: {name: 'com.alibaba.cloud.nacos.NacosConfigManager'}
      - line: 'An attempt was made to call the method org.springframework.boot.builder.SpringApplicationBuilder.<init>([La;)V but it does not exist. Its class, org.springframework.boot.builder.SpringApplicationBuilder, is available from the following locations:'
        fields: {name: 'org.springframework.boot.builder.SpringApplicationBuilder'}
  - id: reasons-applications.method-missing
    says: {en: 'the application loads a class in a wrong version', zh: '应用加载了错误版本的类'}
    reason: '^.*(?:contains (?:a single, compatible version of|compatible versions of the classes \S{1,200}+ and)|but it does not exist\. Its class,) (?<name>[\w.$]{1,200})'
    trouble:
      severity: critical
      title: {en: 'the application loads {name} in a wrong version', zh: '应用加载了错误版本的 {name}'}
      cause: {en: 'Two libraries need different versions of it, or its jar exists twice.', zh: '两个依赖需要它的不同版本，或存在重复的 jar。'}
      remedy: {en: 'The lines above name the jar that was loaded. "mvn dependency:tree -Dverbose" shows who brings it: exclude it there, or set the newer version in dependencyManagement. On a Nacos server start once without the jars in plugins/, then use plugins built for this version.', zh: '上方几行给出了所加载的 jar。用 mvn dependency:tree -Dverbose 查看由谁引入，将其排除，或在 dependencyManagement 中指定较新的版本。在 Nacos 服务端，先移走 plugins/ 中的 jar 启动一次，再换用为该版本构建的插件。'}
    source: {class: 'Spring Boot', versions: 'all'}
    samples:
      - line: 'Correct the classpath of your application so that it contains a single, compatible version of org.apache.catalina.Context'
        fields: {name: 'org.apache.catalina.Context'}
      - line: 'Correct the classpath of your application so that it contains compatible versions of the classes org.reflections.Reflections and com.google.common.collect.Multimap'
        fields: {name: 'com.google.common.collect.Multimap'}
      - line: 'An attempt was made to call the method com.google.common.collect.FluentIterable.concat(La;)Lb; but it does not exist. Its class, com.google.common.collect.FluentIterable, is available from the following locations:'
        fields: {name: 'com.google.common.collect.FluentIterable'}
  - id: reasons-applications.java-xml
    says: {en: 'a library needs classes that newer versions of Java do not have', zh: '某个依赖需要新版 Java 已移除的类'}
    reason: '^.*(?:NoClassDefFoundError|ClassNotFoundException): ?javax[./](?:xml[./]bind|activation)[./]'
    trouble:
      severity: critical
      title: {en: 'a library needs classes that newer versions of Java do not have', zh: '某个依赖需要新版 Java 已移除的类'}
      cause: {en: 'Java 11 removed javax.xml.bind and related packages.', zh: 'Java 11 移除了 javax.xml.bind 等包。'}
      remedy: {en: 'Add the dependencies jakarta.xml.bind:jakarta.xml.bind-api:2.3.3 and org.glassfish.jaxb:jaxb-runtime:2.3.3, or run the application with Java 8. Run an old Nacos server with Java 8, or upgrade it.', zh: '添加依赖 jakarta.xml.bind:jakarta.xml.bind-api:2.3.3 和 org.glassfish.jaxb:jaxb-runtime:2.3.3，或使用 Java 8 运行。旧版 Nacos 服务端请用 Java 8 运行，或升级。'}
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'java.lang.NoClassDefFoundError: javax/xml/bind/JAXBException'
      - line: 'java.lang.ClassNotFoundException: javax.activation.DataSource'
  - id: reasons-applications.class-not-initialised
    says: {en: 'a class failed at its first use', zh: '类在首次使用时初始化失败'}
    reason: '^.*Could not initialize class (?!com\.alibaba\.nacos\.consistency\.|jdk\.)(?<name>[\w.$]{1,200})'
    trouble:
      severity: warning
      title: {en: 'the class {name} failed at its first use', zh: '类 {name} 首次使用时初始化失败'}
      cause: {en: 'Java initialises a class only once, and that failed. The true reason is in the first error that names this class, usually an ExceptionInInitializerError.', zh: 'Java 只尝试初始化一次。真正原因在首次提到该类的错误中，通常是 ExceptionInInitializerError。'}
      remedy: {en: 'Search the log from its beginning for that class. With a class of Nacos, gRPC or Netty it is often an old Guava, protobuf or Netty beside it.', zh: '从日志开头查找该类名。若是 Nacos、gRPC 或 Netty 的类，常因同时存在旧版 Guava、protobuf 或 Netty。'}
      see: https://github.com/alibaba/spring-cloud-alibaba/issues/2867
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'java.lang.RuntimeException: ErrCode:-400, ErrMsg:Could not initialize class com.alibaba.nacos.common.remote.client.grpc.GrpcSdkClient'
        fields: {name: 'com.alibaba.nacos.common.remote.client.grpc.GrpcSdkClient'}
    refuses:
      - 'java.lang.NoClassDefFoundError: Could not initialize class com.alibaba.nacos.consistency.SerializeFactory'
      - 'java.lang.NoClassDefFoundError: Could not initialize class jdk.internal.platform.CgroupMetrics'
  - id: reasons-applications.java-build
    says: {en: 'the project is built with an older Java than its libraries need', zh: '编译所用的 JDK 低于依赖要求的版本'}
    reason: '^.*(?:class file has wrong version \d{2}|类文件具有错误的版本 ?\d{2})'
    trouble:
      severity: critical
      title: {en: 'the project is built with an older Java than its libraries need', zh: '编译所用的 JDK 低于依赖要求的版本'}
      cause: {en: 'Class files of version 61 need Java 17, those of version 52 Java 8. Spring Boot 3 and Spring Cloud Alibaba 2022 and later need Java 17.', zh: '类文件版本 61 对应 Java 17，52 对应 Java 8。Spring Boot 3 以及 2022 起的 Spring Cloud Alibaba 需要 Java 17。'}
      remedy: {en: 'Build with JDK 17, also in the IDE. Or stay with Spring Boot 2.7 and Spring Cloud Alibaba 2021.0.x.', zh: '使用 JDK 17 编译（IDE 中也要修改），或继续使用 Spring Boot 2.7 和 Spring Cloud Alibaba 2021.0.x。'}
    source: {class: 'javac', versions: 'all'}
    samples:
      - line: 'class file has wrong version 61.0, should be 52.0'
      - line: '类文件具有错误的版本 61.0, 应为 52.0'
  - id: reasons-applications.artifact-missing
    says: {en: 'the build does not find a dependency', zh: '构建时找不到依赖'}
    reason: '^.*(?:Could not find (?:artifact )?|Could not transfer artifact )(?<name>[\w.-]{2,80}+:[\w-]{2,80}+(?::[\w-]{1,40}+(?:[.:][\w-]{1,40}+){0,8})?+)(?!.{0,2000}(?:Too many open files|No space left on device|OutOfMemoryError))'
    trouble:
      severity: critical
      title: {en: 'the build cannot get {name}', zh: '构建无法获取 {name}'}
      cause: {en: 'The name or version is wrong, it is a module of your own that was not installed, or the repository does not answer.', zh: '名称或版本有误，或是尚未安装的自有模块，或仓库无法访问。'}
      remedy: {en: 'For a module of your own run "mvn install" in the top directory. Otherwise look up group and exact version on Maven Central: Spring Cloud Alibaba is in com.alibaba.cloud, with versions such as 2021.0.6.0. For "Could not transfer" check the network and the mirror in settings.xml, then run "mvn -U clean package".', zh: '若是自有模块，在顶层目录执行 "mvn install"。否则到 Maven Central 核对 groupId 和确切版本：Spring Cloud Alibaba 属于 com.alibaba.cloud，版本形如 2021.0.6.0。若是 "Could not transfer"，检查网络和 settings.xml 中的镜像，再执行 "mvn -U clean package"。'}
    source: {class: 'Maven, Gradle', versions: 'all'}
    samples:
      - line: 'Could not find artifact com.alibaba.cloud:spring-cloud-alibaba-dependencies:pom:2021.0.6 in central (https://repo.maven.apache.org/maven2)'
        fields: {name: 'com.alibaba.cloud:spring-cloud-alibaba-dependencies:pom:2021.0.6'}
      - line: 'Could not transfer artifact com.alibaba.nacos:nacos-client:jar:2.4.3 from/to central'
        fields: {name: 'com.alibaba.nacos:nacos-client:jar:2.4.3'}
      - line: '> Could not find com.alibaba.cloud:spring-cloud-starter-alibaba-nacos-config:.'
        fields: {name: 'com.alibaba.cloud:spring-cloud-starter-alibaba-nacos-config'}
    refuses:
      - 'Could not find artifact com.alibaba.cloud:spring-cloud-alibaba-dependencies:pom:2021.0.6 in central (https://repo.maven.apache.org/maven2): No space left on device'
      - 'Could not find artifact com.alibaba.cloud:spring-cloud-alibaba-dependencies:pom:2021.0.6 in central (https://repo.maven.apache.org/maven2): Too many open files'
      - 'Could not find artifact com.alibaba.cloud:spring-cloud-alibaba-dependencies:pom:2021.0.6 in central (https://repo.maven.apache.org/maven2): java.lang.OutOfMemoryError: Java heap space'
  - id: reasons-applications.import-not-supported
    says: {en: 'nothing in the application understands "nacos:" in spring.config.import', zh: '应用无法识别 spring.config.import 中的 nacos: 前缀'}
    reason: '^.*(?:Unable to load config data from ''nacos:|Unsupported config data location ''nacos:|Config data resource ''[A-Za-z ]{3,20}\[[^\]'']{0,300}nacos:)'
    trouble:
      severity: critical
      title: {en: 'nothing in the application understands "nacos:" in spring.config.import', zh: '应用无法识别 spring.config.import 中的 nacos: 前缀'}
      cause: {en: 'The starter for configurations is missing, or older than 2021.0.1.0, the first that knows it. 2021.1 is older than that.', zh: '缺少配置中心的 starter，或其版本低于最早支持该写法的 2021.0.1.0。注意 2021.1 比它更旧。'}
      remedy: {en: 'Add the dependency com.alibaba.cloud:spring-cloud-starter-alibaba-nacos-config in version 2021.0.1.0 or later.', zh: '添加依赖 com.alibaba.cloud:spring-cloud-starter-alibaba-nacos-config，版本不低于 2021.0.1.0。'}
    source: {class: 'Spring Boot', versions: 'all'}
    samples:
      - line: 'Unable to load config data from ''nacos:orders'''
      - line: 'Unsupported config data location ''nacos:orders.yaml'''
      - line: 'Config data resource ''URL [file:nacos:orders.yaml]'' via location ''nacos:orders.yaml'' does not exist'
    refuses:
      - 'Config data resource ''NacosConfigDataResource{orders.yaml}'' via location ''nacos:orders.yaml'' does not exist'
  - id: reasons-applications.import-other
    says: {en: 'spring.config.import names no configuration of a starter', zh: 'spring.config.import 中缺少某个 starter 的配置'}
    reason: '^.*The spring\.config\.import property is missing a (?<name>[\w-]{1,40}): entry'
    trouble:
      severity: critical
      title: {en: 'spring.config.import has no entry that starts with "{name}:"', zh: 'spring.config.import 中没有以 {name}: 开头的条目'}
      cause: {en: 'A starter for {name} is on the classpath and asks for one.', zh: '类路径中有 {name} 的 starter，它要求至少导入一项。'}
      remedy: {en: 'Add {name}:DATAID to spring.config.import. If the application takes nothing from there, remove the starter, or set spring.cloud.nacos.config.import-check.enabled=false for Nacos.', zh: '在 spring.config.import 中加入 {name}:DATAID。若应用不从那里读取配置，则去掉该 starter；Nacos 也可设置 spring.cloud.nacos.config.import-check.enabled=false。'}
    source: {class: 'Spring Cloud', versions: 'all'}
    samples:
      - line: 'The spring.config.import property is missing a nacos: entry'
        fields: {name: 'nacos'}
  - id: reasons-applications.config-server
    says: {en: 'a client of Spring Cloud Config is there and wants its server', zh: '应用引入了 Spring Cloud Config 客户端，它要求配置服务端地址'}
    reason: '^.*Add a spring\.config\.import=configserver: property'
    trouble:
      severity: critical
      title: {en: 'the Spring Cloud Config client is on the classpath and needs its server', zh: '应用引入了 Spring Cloud Config 客户端，它要求配置服务端地址'}
      cause: {en: 'This client has nothing to do with Nacos, but stops the start.', zh: '它与 Nacos 无关，但会阻止启动。'}
      remedy: {en: 'Remove spring-cloud-starter-config from the pom, or set spring.cloud.config.enabled=false.', zh: '从 pom 中去掉 spring-cloud-starter-config，或设置 spring.cloud.config.enabled=false。'}
      see: https://github.com/alibaba/spring-cloud-alibaba/issues/4205
    source: {class: 'Spring Cloud Config', versions: 'all'}
    samples:
      - line: 'Add a spring.config.import=configserver: property to your configuration.'
  - id: reasons-applications.client-not-made
    says: {en: 'the application could not create its Nacos client', zh: '应用未能创建 Nacos 客户端'}
    reason: '^.*Application failed to connect to Nacos server: "(?!null")(?<name>[^"]{1,200})"(?!.{0,2000}(?:Too many open files|No space left on device|OutOfMemoryError))'
    trouble:
      severity: critical
      title: {en: 'the application could not create its Nacos client', zh: '应用未能创建 Nacos 客户端'}
      cause: {en: 'A class of the client is missing or exists in two versions, or a setting is wrong. Despite the message, the cause is almost never the network to {name}.', zh: '尽管字面如此，通常并不是与 {name} 的网络问题，而是客户端的某个类缺失、版本冲突，或配置有误。'}
      remedy: {en: 'Read the error of NacosConfigManager above it, or start with --debug to see the exception. "mvn dependency:tree" must show one nacos-client only.', zh: '查看上方 NacosConfigManager 的错误，或加 --debug 启动以看到完整异常。用 mvn dependency:tree 确认只有一个 nacos-client。'}
    source: {class: 'NacosConnectionFailureAnalyzer', versions: 'all'}
    samples:
      - line: 'Application failed to connect to Nacos server: "10.0.0.2:8848"'
        fields: {name: '10.0.0.2:8848'}
    refuses:
      - 'Application failed to connect to Nacos server: "null"'
      - 'Application failed to connect to Nacos server: "10.0.0.2:8848": Too many open files'
      - 'Application failed to connect to Nacos server: "10.0.0.2:8848": No space left on device'
      - 'Application failed to connect to Nacos server: "10.0.0.2:8848": java.lang.OutOfMemoryError: Java heap space'
  - id: reasons-applications.address-unset
    says: {en: 'the application has no address of Nacos when it starts', zh: '应用启动时没有 Nacos 地址'}
    reason: '^.*Application failed to connect to Nacos server: "(?:null)?"'
    trouble:
      severity: critical
      title: {en: 'the application has no address of Nacos when it starts', zh: '应用启动时没有 Nacos 地址'}
      cause: {en: 'spring.cloud.nacos.config.server-addr is not in any file that is read so early. Since Spring Boot 2.4 bootstrap.yml is read only with spring-cloud-starter-bootstrap.', zh: '启动初期读取的文件中没有 spring.cloud.nacos.config.server-addr。Spring Boot 2.4 起，只有引入 spring-cloud-starter-bootstrap 才会读取 bootstrap.yml。'}
      remedy: {en: 'Set it in application.yml and import the configuration with spring.config.import, or add spring-cloud-starter-bootstrap and keep bootstrap.yml.', zh: '在 application.yml 中设置它，并用 spring.config.import 导入配置；或引入 spring-cloud-starter-bootstrap 并保留 bootstrap.yml。'}
      see: https://github.com/alibaba/nacos/issues/9634
    source: {class: 'NacosConnectionFailureAnalyzer', versions: 'all'}
    samples:
      - line: 'Application failed to connect to Nacos server: "null"'
      - line: 'Application failed to connect to Nacos server: ""'
  - id: reasons-applications.address-signs
    says: {en: 'the address of Nacos contains a sign that may not be there', zh: 'Nacos 地址中含有非法字符'}
    reason: '^.*illegal URI: (?<name>https?://.{1,200})'
    trouble:
      severity: critical
      title: {en: 'the address of Nacos contains an invalid character', zh: 'Nacos 地址中含有非法字符'}
      cause: {en: '{name} contains a space, a line break, or a placeholder that got no value.', zh: '{name} 中含有空格、换行，或没有取到值的占位符。'}
      remedy: {en: 'Write spring.cloud.nacos.config.server-addr as HOST:8848. In containers look at the variable that it comes from: echo "[$NAME]" shows spaces.', zh: '把 spring.cloud.nacos.config.server-addr 写成 HOST:8848。容器中请检查对应的环境变量，echo "[$NAME]" 可以看出空格。'}
      see: https://github.com/alibaba/nacos/issues/12703
    source: {class: 'NacosConfigDataLocationResolver', versions: 'all'}
    samples:
      - line: 'java.lang.IllegalArgumentException: illegal URI: http://10.0.0.2:8848 /orders.yaml'
        fields: {name: 'http://10.0.0.2:8848 /orders.yaml'}
  - id: reasons-applications.profile-property
    says: {en: 'a setting may not be in that configuration', zh: '该配置中不允许出现某个配置项'}
    reason: '^.*Property ''(?<name>spring\.[\w.\[\]-]{1,80})'' imported from location .{1,500}? is invalid'
    trouble:
      severity: critical
      title: {en: '{name} is not allowed in that configuration', zh: '该配置中不允许出现 {name}'}
      cause: {en: 'Since Spring Boot 2.4 a configuration for one profile cannot choose profiles, and spring.profiles is called spring.config.activate.on-profile.', zh: 'Spring Boot 2.4 起，特定 profile 的配置中不能再指定 profile；spring.profiles 也改名为 spring.config.activate.on-profile。'}
      remedy: {en: 'Move spring.profiles.active and spring.profiles.include into application.yml, and rename spring.profiles.', zh: '把 spring.profiles.active 和 spring.profiles.include 移到 application.yml，并改用新名称。'}
    source: {class: 'Spring Boot', versions: 'all'}
    samples:
      - line: 'org.springframework.boot.context.config.InvalidConfigDataPropertyException: Property ''spring.profiles.active'' imported from location ''NacosConfigDataResource{orders-dev.yaml}'' is invalid in a profile specific resource'
        fields: {name: 'spring.profiles.active'}
  - id: reasons-applications.decryption
    says: {en: 'an encrypted setting cannot be decrypted', zh: '加密的配置项无法解密'}
    reason: '^.*(?:either ''jasypt\.encryptor\.password''|Unable to decrypt property: |Decryption of Properties failed)'
    trouble:
      severity: critical
      title: {en: 'an encrypted setting cannot be decrypted', zh: '加密的配置项无法解密'}
      cause: {en: 'The password of Jasypt is missing or wrong, or the value was encrypted by Jasypt 2, which uses another method.', zh: 'Jasypt 密码缺失或不一致，或该值由算法不同的 Jasypt 2 加密。'}
      remedy: {en: 'Start the application with -Djasypt.encryptor.password=*** (your password). For old values set jasypt.encryptor.algorithm=PBEWithMD5AndDES and jasypt.encryptor.iv-generator-classname=org.jasypt.iv.NoIvGenerator.', zh: '启动时加上 "-Djasypt.encryptor.password=***"，填入实际密码。旧值需设置 jasypt.encryptor.algorithm=PBEWithMD5AndDES 和 jasypt.encryptor.iv-generator-classname=org.jasypt.iv.NoIvGenerator。'}
      see: https://github.com/ulisesbocchio/jasypt-spring-boot/issues/182
    source: {class: 'Jasypt', versions: 'all'}
    samples:
      - line: 'either ''jasypt.encryptor.password'', or a private key must be provided'
      - line: 'com.ulisesbocchio.jasyptspringboot.exception.DecryptionException: Unable to decrypt property: ENC(a) resolved to: ENC(a).'
      - line: 'com.ulisesbocchio.jasyptspringboot.exception.DecryptionException: Decryption of Properties failed,  make sure encryption/decryption passwords match'
  - id: reasons-applications.placeholder-left
    says: {en: 'a setting has no value', zh: '配置项没有值'}
    reason: '^.*For input string: "\$\{(?<name>[\w.-]{1,150})'
    trouble:
      severity: critical
      follows: [client-spring.configuration-unread]
      title: {en: 'the setting {name} has no value', zh: '配置项 {name} 没有值'}
      cause: {en: 'A number is expected there, and the placeholder itself was read: no configuration that was loaded has {name}.', zh: '此处需要数字，却读到了占位符本身：已加载的配置中没有 {name}。'}
      remedy: {en: 'If it is kept in Nacos, compare dataId, group and namespace (its id) with the console. On a Nacos server set the environment variable, or write the number into conf/application.properties.', zh: '若它存放在 Nacos 中，请与控制台核对 dataId、group 和 namespace（填 ID）。在 Nacos 服务端，设置该环境变量，或在 conf/application.properties 中直接写数字。'}
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'java.lang.NumberFormatException: For input string: "${orders.port}"'
        fields: {name: 'orders.port'}
  - id: reasons-applications.value-refused
    says: {en: 'a setting has a value that the application refuses', zh: '某个配置项的值未通过应用校验'}
    reason: '^.*Binding to target (?!org\.springframework\.boot\.context\.properties\.bind\.).{1,400}? failed:'
    trouble:
      severity: critical
      title: {en: 'a setting has a value that the application refuses', zh: '某个配置项的值未通过应用校验'}
      cause: {en: 'The lines below name it after "Property:" and say why after "Reason:".', zh: '下方 “Property:” 后是配置项名称，“Reason:” 后是原因。'}
      remedy: {en: 'Correct or add it. If it is kept in Nacos and missing altogether, that configuration was not loaded: compare dataId, group and namespace.', zh: '修正或补上该配置项。若它存放在 Nacos 中而完全缺失，说明该配置没有加载，请核对 dataId、group 和 namespace。'}
    source: {class: 'Spring Boot', versions: 'all'}
    samples:
      - line: 'Binding to target [Bindable@1 type = com.example.OrderProperties] failed:'
    refuses:
      - 'Binding to target org.springframework.boot.context.properties.bind.BindException: Failed to bind properties under ''orders'' to com.example.OrderProperties failed:'
  - id: reasons-applications.feign-twice
    says: {en: 'two Feign clients call the same service and have the same name', zh: '两个 Feign 客户端指向同一服务且名称相同'}
    reason: '^.*(?:The|for) bean ''(?<name>[\w.-]{1,100}+)(?<=\.FeignClientSpecification)''.{0,900}?(?:could not be registered|here is already \[)'
    trouble:
      severity: critical
      title: {en: 'two Feign clients call the same service and have the same name', zh: '两个 Feign 客户端指向同一服务且名称相同'}
      cause: {en: 'Spring keeps the settings of a Feign client under the name of its service, here {name}, and does not allow the same name twice.', zh: 'Spring 以服务名保存 Feign 客户端的配置（此处为 {name}），且不允许重名。'}
      remedy: {en: 'Give each its own contextId: @FeignClient(name = "orders", contextId = "orders-stock"). spring.main.allow-bean-definition-overriding=true also lets it start.', zh: '为每个客户端指定不同的 contextId：@FeignClient(name = "orders", contextId = "orders-stock")。设置 spring.main.allow-bean-definition-overriding=true 也能启动。'}
    source: {class: 'Spring Boot', versions: 'all'}
    samples:
      - line: 'The bean ''stock.FeignClientSpecification'' could not be registered.'
        fields: {name: 'stock.FeignClientSpecification'}
      - line: 'The bean ''orders.FeignClientSpecification'' could not be registered. A bean with that name has already been defined and overriding is disabled.'
        fields: {name: 'orders.FeignClientSpecification'}
      - line: 'Cannot register bean definition [Generic bean: class [a.B]] for bean ''orders.FeignClientSpecification'' since there is already [Generic bean: class [a.B]] bound.'
        fields: {name: 'orders.FeignClientSpecification'}
  - id: reasons-applications.bean-twice
    says: {en: 'two beans have the same name', zh: '存在同名的 Bean'}
    reason: '^.*(?:The bean ''|for bean ''|Annotation-specified bean name '')(?<name>[^'']{1,200}+)''.{0,900}?(?:could not be registered\. A bean with that name|here is already \[|conflicts with existing, non-compatible)'
    trouble:
      severity: critical
      title: {en: 'two beans have the name {name}', zh: '存在两个名为 {name} 的 Bean'}
      cause: {en: 'The line says where both are defined. Often one class is found by two scans, or a library brings its own.', zh: '该行给出了两处定义。常见原因是同一个类被扫描两次，或依赖自带了同名 Bean。'}
      remedy: {en: 'Rename or remove one of them. To let the later one win set spring.main.allow-bean-definition-overriding=true. On a Nacos server start once without the jars in plugins/, then use plugins built for this version.', zh: '重命名或去掉其中一个。若允许后者覆盖，设置 spring.main.allow-bean-definition-overriding=true。在 Nacos 服务端，先移走 plugins/ 中的 jar 启动一次，再换用为该版本构建的插件。'}
    source: {class: 'Spring', versions: 'all'}
    samples:
      - line: 'The bean ''orderService'', defined in class path resource [com/example/A.class], could not be registered. A bean with that name has already been defined in file [B.class] and overriding is disabled.'
        fields: {name: 'orderService'}
      - line: 'Cannot register bean definition [Root bean: class [null]] for bean ''orderService'' since there is already [Generic bean: class [com.example.A]] bound.'
        fields: {name: 'orderService'}
      - line: 'Annotation-specified bean name ''orderService'' for bean class [com.example.A] conflicts with existing, non-compatible bean definition of same name and class [com.example.B]'
        fields: {name: 'orderService'}
  - id: reasons-applications.gateway-with-mvc
    says: {en: 'Spring MVC (spring-boot-starter-web) is probably in an application that needs WebFlux, such as the gateway', zh: '需要 WebFlux 的应用（如网关）中很可能引入了 Spring MVC（spring-boot-starter-web）'}
    reason: '^.*(?:Spring MVC found on classpath, which is incompatible|or remove spring-boot-starter-web dependency|(?:required|defining) a bean of type ''org\.springframework\.http\.codec\.ServerCodecConfigurer'')'
    trouble:
      severity: critical
      title: {en: 'Spring MVC (spring-boot-starter-web) is probably in an application that needs WebFlux, such as the gateway', zh: '需要 WebFlux 的应用（如网关）中很可能引入了 Spring MVC（spring-boot-starter-web）'}
      cause: {en: 'Spring Cloud Gateway works on WebFlux. A module of your own often brings the starter for Spring MVC.', zh: 'Spring Cloud Gateway 基于 WebFlux，常因引用的公共模块带入了 Spring MVC 的 starter。'}
      remedy: {en: 'Exclude spring-boot-starter-web: "mvn dependency:tree" shows who brings it. Or set spring.main.web-application-type=reactive.', zh: '排除 spring-boot-starter-web，用 mvn dependency:tree 查看由谁引入；或设置 spring.main.web-application-type=reactive。'}
      see: https://github.com/spring-cloud/spring-cloud-gateway/issues/2326
    source: {class: 'Spring Cloud Gateway', versions: 'all'}
    samples:
      - line: 'Please set spring.main.web-application-type=reactive or remove spring-boot-starter-web dependency.'
      - line: 'Consider defining a bean of type ''org.springframework.http.codec.ServerCodecConfigurer'' in your configuration.'
      - line: 'Spring MVC found on classpath, which is incompatible with Spring Cloud Gateway.'
      - line: 'Parameter 0 of method modifyRequestBodyGatewayFilterFactory in org.springframework.cloud.gateway.config.GatewayAutoConfiguration required a bean of type ''org.springframework.http.codec.ServerCodecConfigurer'' that could not be found.'
  - id: reasons-applications.feign-in-gateway
    says: {en: 'a Feign client is used where Spring MVC is missing', zh: '在没有 Spring MVC 的应用中使用了 Feign'}
    reason: '^.*bean of type ''org\.springframework\.boot\.[\w.]{1,80}\.HttpMessageConverters'''
    trouble:
      severity: critical
      title: {en: 'a Feign client is used where Spring MVC is missing', zh: '在没有 Spring MVC 的应用中使用了 Feign'}
      cause: {en: 'Feign reads and writes bodies with HttpMessageConverters. In a gateway, which works on WebFlux, nobody creates them.', zh: 'Feign 使用 HttpMessageConverters 读写消息体，而基于 WebFlux 的网关不会创建它。'}
      remedy: {en: 'Write a @Bean method that returns new HttpMessageConverters(). In filters use WebClient rather than Feign, which blocks.', zh: '自行编写返回 new HttpMessageConverters() 的 @Bean 方法。过滤器中建议用 WebClient 代替会阻塞的 Feign。'}
    source: {class: 'Spring Cloud OpenFeign', versions: 'all'}
    samples:
      - line: 'No qualifying bean of type ''org.springframework.boot.autoconfigure.http.HttpMessageConverters'' available: expected at least 1 bean which qualifies as autowire candidate.'
  - id: reasons-applications.rocketmq-template
    says: {en: 'RocketMQ was not set up, so there is no RocketMQTemplate', zh: 'RocketMQ 未完成自动配置，没有 RocketMQTemplate'}
    reason: '^.*bean of type ''org\.apache\.rocketmq\.spring\.core\.RocketMQTemplate'''
    trouble:
      severity: critical
      title: {en: 'RocketMQ was not set up, so there is no RocketMQTemplate', zh: 'RocketMQ 未完成自动配置，没有 RocketMQTemplate'}
      cause: {en: 'rocketmq.name-server or rocketmq.producer.group is not set, or the starter does not know Spring Boot 3.', zh: '没有设置 rocketmq.name-server 或 rocketmq.producer.group，或 starter 不支持 Spring Boot 3。'}
      remedy: {en: 'Set both. With Spring Boot 3 use rocketmq-spring-boot-starter 2.3.0 or later.', zh: '设置这两项。Spring Boot 3 请使用 rocketmq-spring-boot-starter 2.3.0 或更高版本。'}
      see: https://github.com/apache/rocketmq-spring/issues/509
    source: {class: 'rocketmq-spring', versions: 'all'}
    samples:
      - line: 'Field template in com.example.Orders required a bean of type ''org.apache.rocketmq.spring.core.RocketMQTemplate'' that could not be found.'
  - id: reasons-applications.rest-template
    says: {en: 'the application uses a RestTemplate that nobody created', zh: '应用注入了 RestTemplate，但没有定义它'}
    reason: '^.*bean of type ''org\.springframework\.web\.client\.RestTemplate'''
    trouble:
      severity: critical
      title: {en: 'the application uses a RestTemplate that nobody created', zh: '应用注入了 RestTemplate，但没有定义它'}
      cause: {en: 'Spring Boot does not create one by itself.', zh: 'Spring Boot 不会自动创建 RestTemplate。'}
      remedy: {en: 'Write a method in a @Configuration class that returns new RestTemplate(), with @Bean and @LoadBalanced. It needs @LoadBalanced to find services by name in Nacos.', zh: '在 @Configuration 类中编写返回 new RestTemplate() 的方法，并加上 @Bean 和 @LoadBalanced。有 @LoadBalanced 才能按 Nacos 中的服务名调用。'}
    source: {class: 'Spring Boot', versions: 'all'}
    samples:
      - line: 'Field rest in com.example.Orders required a bean of type ''org.springframework.web.client.RestTemplate'' that could not be found.'
  - id: reasons-applications.client-bean-missing
    says: {en: 'the Nacos client is no bean of the application', zh: 'Nacos 客户端不是应用中的 bean'}
    reason: '^.*bean of type ''com\.alibaba\.nacos\.api\.(?:config\.ConfigService|naming\.NamingService)'''
    trouble:
      severity: critical
      title: {en: 'the Nacos client is no bean of the application', zh: 'Nacos 客户端不是应用中的 bean'}
      cause: {en: 'Spring Cloud Alibaba keeps ConfigService and NamingService inside its managers, so they cannot be injected.', zh: 'Spring Cloud Alibaba 把 ConfigService 和 NamingService 放在各自的 manager 中，不能直接注入。'}
      remedy: {en: 'Inject NacosConfigManager and call getConfigService(), or NacosServiceManager and getNamingService(). With nacos-spring-boot use @NacosInjected in place of @Autowired.', zh: '注入 NacosConfigManager 并调用 getConfigService()，或注入 NacosServiceManager 并调用 getNamingService()。使用 nacos-spring-boot 时，用 @NacosInjected 代替 @Autowired。'}
    source: {class: 'Spring', versions: 'all'}
    samples:
      - line: 'Field shelf in com.shop.Shelves required a bean of type ''com.alibaba.nacos.api.config.ConfigService'' that could not be found.'
      - line: 'No qualifying bean of type ''com.alibaba.nacos.api.naming.NamingService'' available'
  - id: reasons-applications.used-after-stop
    says: {en: 'a part of Nacos was used after it had been shut down', zh: 'Nacos 的某个组件在关闭后仍被使用'}
    reason: '^.*Cannot read field "(?!sharePublisher)\w{1,40}" because "com\.alibaba\.nacos\.common\.notify\.NotifyCenter\.INSTANCE" is null'
    trouble:
      severity: notice
      wraps: true
      title: {en: 'a part of Nacos was used after it had been shut down', zh: 'Nacos 的某个组件在关闭后仍被使用'}
      cause: {en: 'The process was already ending. This error follows from that and is not why it ends.', zh: '进程当时已在退出。该错误是退出的结果，不是原因。'}
      remedy: {en: 'If nobody stopped the process, read the first error above this one: it says why the process ended.', zh: '若没有人停止该进程，请看它之前的第一条错误，那才是进程退出的原因。'}
    source: {class: 'NotifyCenter', versions: 'all'}
    samples:
      - line: 'java.lang.NullPointerException: Cannot read field "publisherMap" because "com.alibaba.nacos.common.notify.NotifyCenter.INSTANCE" is null'
  - id: reasons-applications.bean-missing
    says: {en: 'a bean is missing', zh: '缺少 Bean'}
    reason: '^.*(?:required a bean (?:of type|named) ''|No qualifying bean of type ''|No bean named '')(?!com\.alibaba\.nacos\.(?!client|api)|javax\.servlet\.)(?<name>[^'']{1,200})''(?! available: expected single)'
    trouble:
      severity: critical
      title: {en: 'there is no bean {name}', zh: '找不到 Bean {name}'}
      cause: {en: 'Its class is outside the packages that are scanned, or the starter that creates it is missing or was switched off by a setting.', zh: '该类不在扫描的包范围内，或缺少创建它的 starter，或被配置关闭。'}
      remedy: {en: 'In an application: for an interface with @FeignClient add @EnableFeignClients(basePackages = "its package") to the main class, for a mapper @MapperScan("its package"). Others must be below the package of the main class. On a Nacos server compare conf/application.properties with that of this version, and start once without the jars in plugins/.', zh: '应用：带 @FeignClient 的接口需在启动类加上 @EnableFeignClients(basePackages = "所在包")，Mapper 加上 @MapperScan("所在包")。其他类应位于启动类所在包之下。在 Nacos 服务端，与该版本自带的 conf/application.properties 对比，并移走 plugins/ 中的 jar 启动一次。'}
    source: {class: 'Spring', versions: 'all'}
    samples:
      - line: 'Field client in com.example.Orders required a bean of type ''com.example.stock.StockClient'' that could not be found.'
        fields: {name: 'com.example.stock.StockClient'}
      - line: 'A component required a bean named ''orderCache'' that could not be found.'
        fields: {name: 'orderCache'}
      - line: 'Field naming in com.example.Orders required a bean of type ''com.alibaba.nacos.api.naming.NamingService'' that could not be found.'
        fields: {name: 'com.alibaba.nacos.api.naming.NamingService'}
      - line: 'Field naming in com.example.Orders required a bean of type ''com.alibaba.nacos.client.naming.NacosNamingService'' that could not be found.'
        fields: {name: 'com.alibaba.nacos.client.naming.NacosNamingService'}
      - line: 'org.springframework.beans.factory.NoSuchBeanDefinitionException: No qualifying bean of type ''com.example.OrderMapper'' available: expected at least 1 bean which qualifies as autowire candidate.'
        fields: {name: 'com.example.OrderMapper'}
      - line: 'org.springframework.beans.factory.NoSuchBeanDefinitionException: No bean named ''orderCache'' available'
        fields: {name: 'orderCache'}
    refuses:
      - 'No qualifying bean of type ''javax.servlet.ServletContext'' available'
      - 'No qualifying bean of type ''a.B'' available: expected single matching bean but found 2: b,c'
      - 'Parameter 0 of constructor in a.B required a bean of type ''com.alibaba.nacos.core.cluster.ServerMemberManager'' that could not be found.'
  - id: reasons-applications.cycle
    says: {en: 'beans need each other in a circle', zh: 'Bean 之间存在循环依赖'}
    reason: '^.*(?:beans in the application context form a cycle|Relying upon circular references is discouraged|Requested bean is currently in creation|in its raw version as part of a circular reference)'
    trouble:
      severity: critical
      title: {en: 'beans need each other in a circle', zh: 'Bean 之间存在循环依赖'}
      cause: {en: 'Since Spring Boot 2.6 that is forbidden. Older libraries can also contain such a cycle.', zh: 'Spring Boot 2.6 起默认禁止循环依赖，较旧的依赖库中也可能存在。'}
      remedy: {en: 'spring.main.allow-circular-references=true lets it start as before. To fix it put @Lazy on one of the injections that the lines list. On a Nacos server write that setting into conf/application.properties.', zh: '设置 spring.main.allow-circular-references=true 可恢复以前的行为。根本解决办法是在所列的某个注入点加上 @Lazy。在 Nacos 服务端，把该设置写入 conf/application.properties。'}
    source: {class: 'Spring Boot', versions: 'all'}
    samples:
      - line: 'The dependencies of some of the beans in the application context form a cycle:'
      - line: 'Relying upon circular references is discouraged and they are prohibited by default.'
      - line: 'Error creating bean with name ''orders'': Requested bean is currently in creation: Is there an unresolvable circular reference?'
      - line: 'Bean with name ''orders'' has been injected into other beans [stock] in its raw version as part of a circular reference, but has eventually been wrapped.'
  - id: reasons-applications.mybatis-old
    says: {en: 'MyBatis is too old for Spring Boot 3.2', zh: 'MyBatis 版本过低，不支持 Spring Boot 3.2'}
    reason: '^.*Invalid value type for attribute ''factoryBeanObjectType'''
    trouble:
      severity: critical
      title: {en: 'MyBatis is too old for Spring Boot 3.2', zh: 'MyBatis 版本过低，不支持 Spring Boot 3.2'}
      cause: {en: 'mybatis-spring before 3.0.3 does not know Spring 6.1.', zh: '3.0.3 以前的 mybatis-spring 不支持 Spring 6.1。'}
      remedy: {en: 'Use mybatis-spring-boot-starter 3.0.3 or later, or mybatis-plus-spring-boot3-starter 3.5.5 or later in place of mybatis-plus-boot-starter.', zh: '使用 mybatis-spring-boot-starter 3.0.3 或更高版本；MyBatis-Plus 则把 mybatis-plus-boot-starter 换成 mybatis-plus-spring-boot3-starter 3.5.5 或更高版本。'}
      see: https://github.com/mybatis/spring/issues/855
    source: {class: 'Spring', versions: 'all'}
    samples:
      - line: 'java.lang.IllegalArgumentException: Invalid value type for attribute ''factoryBeanObjectType'': java.lang.String'
  - id: reasons-applications.springfox
    says: {en: 'Springfox (Swagger) did not start, usually because it does not fit this Spring Boot', zh: 'Springfox（Swagger）启动失败，通常是与当前 Spring Boot 不兼容'}
    reason: '^.*Failed to start bean ''documentationPluginsBootstrapper'''
    trouble:
      severity: critical
      title: {en: 'Springfox (Swagger) did not start, usually because it does not fit this Spring Boot', zh: 'Springfox（Swagger）启动失败，通常是与当前 Spring Boot 不兼容'}
      cause: {en: 'Since Spring Boot 2.6 paths are matched in another way, which Springfox does not know. It is no longer developed.', zh: 'Spring Boot 2.6 起改变了路径匹配方式，而 Springfox 不支持，且已停止维护。'}
      remedy: {en: 'Read the last "Caused by". For a NullPointerException: set spring.mvc.pathmatch.matching-strategy=ant_path_matcher. With Spring Boot 3 change to springdoc-openapi.', zh: '请看最后一个 Caused by。若是 NullPointerException：设置 spring.mvc.pathmatch.matching-strategy=ant_path_matcher。Spring Boot 3 请改用 springdoc-openapi。'}
    source: {class: 'Springfox', versions: 'all'}
    samples:
      - line: 'org.springframework.context.ApplicationContextException: Failed to start bean ''documentationPluginsBootstrapper''; nested exception is java.lang.NullPointerException'
  - id: reasons-applications.redis-login
    says: {en: 'Redis refuses the password of the application', zh: 'Redis 拒绝了应用的密码'}
    reason: '^.*(?:NOAUTH Authentication required|WRONGPASS invalid username-password|Client sent AUTH, but no password is set|AUTH <password> called without any password configured)'
    trouble:
      severity: critical
      title: {en: 'Redis refuses the password of the application', zh: 'Redis 拒绝了应用的密码'}
      cause: {en: 'The password is missing or wrong, or the application sends one and Redis has none.', zh: '密码缺失或错误，或 Redis 没有设置密码而应用发送了密码。'}
      remedy: {en: 'Check spring.data.redis.password. Before Spring Boot 3 the setting is called spring.redis.password; the old name is ignored from 3 on.', zh: '检查 spring.data.redis.password。Spring Boot 3 以前为 spring.redis.password，升级后旧名称不再生效。'}
    source: {class: 'Redis', versions: 'all'}
    samples:
      - line: 'io.lettuce.core.RedisCommandExecutionException: NOAUTH Authentication required.'
      - line: 'io.lettuce.core.RedisCommandExecutionException: WRONGPASS invalid username-password pair or user is disabled.'
      - line: 'redis.clients.jedis.exceptions.JedisDataException: ERR Client sent AUTH, but no password is set'
      - line: 'io.lettuce.core.RedisCommandExecutionException: ERR AUTH <password> called without any password configured for the default user.'
  - id: reasons-applications.redis-unreachable
    says: {en: 'the application does not reach Redis', zh: '应用无法连接 Redis'}
    reason: '^.*(?:Unable to connect to Redis|RedisConnectionException: Unable to connect to |JedisConnectionException: (?:Could not get a resource|Failed to connect))(?!.{0,2000}(?:Too many open files|No space left on device|OutOfMemoryError))'
    trouble:
      severity: critical
      until: [client-reached.redis]
      title: {en: 'the application cannot reach Redis', zh: '应用无法连接 Redis'}
      cause: {en: 'Redis is down or refuses the password, or the application asks localhost because its settings were not read.', zh: 'Redis 未运行或拒绝了密码，或应用未读到配置而连接 localhost。'}
      remedy: {en: 'Try from this host: redis-cli -h HOST -p PORT ping. If nothing answers, start Redis, or check its "bind" and the firewall. Otherwise check spring.data.redis.host and password. Before Spring Boot 3 the setting is called spring.redis.host; the old name is ignored from 3 on. If it is kept in Nacos, check that the configuration was loaded.', zh: '在本机测试 redis-cli -h HOST -p PORT ping。若无响应，启动 Redis，或检查其 bind 和防火墙。否则检查 spring.data.redis.host 和 password。Spring Boot 3 之前该配置名为 spring.redis.host，从 3 起旧名称会被忽略。若配置在 Nacos 中，确认它已被加载。'}
    source: {class: 'Lettuce, Jedis', versions: 'all'}
    samples:
      - line: 'org.springframework.data.redis.RedisConnectionFailureException: Unable to connect to Redis'
      - line: 'io.lettuce.core.RedisConnectionException: Unable to connect to localhost/<unresolved>:6379'
      - line: 'redis.clients.jedis.exceptions.JedisConnectionException: Could not get a resource from the pool'
      - line: 'redis.clients.jedis.exceptions.JedisConnectionException: Failed to connect to any host resolved for DNS name.'
    refuses:
      - 'org.springframework.data.redis.RedisConnectionFailureException: Unable to connect to Redis: Too many open files'
      - 'org.springframework.data.redis.RedisConnectionFailureException: Unable to connect to Redis: No space left on device'
      - 'org.springframework.data.redis.RedisConnectionFailureException: Unable to connect to Redis: java.lang.OutOfMemoryError: Java heap space'
  - id: reasons-applications.name-with-underscore
    says: {en: 'a service name has a sign that host names may not have', zh: '服务名含有主机名不允许的字符'}
    reason: '^.*(?:Request URI does not contain a valid hostname: \w{2,5}://|Service id not legal hostname \(|Invalid host: lb://)(?<name>[^/\s)]{1,200})'
    trouble:
      severity: warning
      title: {en: 'the service name {name} has a character that is not allowed in host names', zh: '服务名 {name} 含有主机名不允许的字符'}
      cause: {en: 'It is the underscore. Spring Cloud puts the name into an address, which then has no host.', zh: '下划线。Spring Cloud 会把服务名放进地址，此时无法解析出主机。'}
      remedy: {en: 'Write it with hyphens: rename spring.application.name of that service, and call it by the new name.', zh: '改用连字符：修改该服务的 spring.application.name，并以新名称调用。'}
    source: {class: 'Spring Cloud', versions: 'all'}
    samples:
      - line: 'java.lang.IllegalStateException: Request URI does not contain a valid hostname: http://order_service/orders/1'
        fields: {name: 'order_service'}
      - line: 'java.lang.IllegalStateException: Service id not legal hostname (order_service)'
        fields: {name: 'order_service'}
      - line: 'java.lang.IllegalStateException: Invalid host: lb://order_service'
        fields: {name: 'order_service'}
  - id: reasons-applications.name-to-dns
    says: {en: 'the application asks DNS for a service, not Nacos', zh: '应用把服务名交给了 DNS，而不是 Nacos'}
    reason: '^.*request for "https?://(?<name>[A-Za-z][\w-]{0,100}+)/[^"]{0,500}+": (?:不知道这样的主机。 \()?(?P=name)(?:\)|;|$)'
    trouble:
      severity: warning
      title: {en: 'the application asks DNS for the service {name}, not Nacos', zh: '应用把服务名 {name} 交给了 DNS，而不是 Nacos'}
      cause: {en: 'Its RestTemplate has no @LoadBalanced, or the dependency spring-cloud-starter-loadbalancer is missing.', zh: 'RestTemplate 没有加 @LoadBalanced，或缺少依赖 spring-cloud-starter-loadbalancer。'}
      remedy: {en: 'Put @LoadBalanced on the @Bean method of the RestTemplate. From Spring Cloud 2020 on also add org.springframework.cloud:spring-cloud-starter-loadbalancer.', zh: '在创建 RestTemplate 的 @Bean 方法上加 @LoadBalanced。Spring Cloud 2020 起还需添加 org.springframework.cloud:spring-cloud-starter-loadbalancer。'}
      see: https://github.com/alibaba/nacos/issues/6753
    source: {class: 'Spring', versions: 'all'}
    samples:
      - line: 'org.springframework.web.client.ResourceAccessException: I/O error on GET request for "http://orders/orders/1": orders; nested exception is java.net.UnknownHostException: orders'
        fields: {name: 'orders'}
      - line: 'org.springframework.web.client.ResourceAccessException: I/O error on GET request for "http://orders/orders/1": orders'
        fields: {name: 'orders'}
      - line: 'I/O error on POST request for "http://orders/orders": 不知道这样的主机。 (orders)'
        fields: {name: 'orders'}
    refuses:
      - 'I/O error on GET request for "http://orders/orders/1": Connection refused'
  - id: reasons-applications.feign-to-dns
    says: {en: 'Feign asks DNS for a service, not Nacos', zh: 'Feign 把服务名交给了 DNS，而不是 Nacos'}
    reason: '^.*?[ (](?<name>[A-Za-z][\w-]{0,100}+)\)? executing [A-Z]{3,7} https?://(?P=name)/'
    trouble:
      severity: warning
      follows: [reasons-spring.no-instance]
      title: {en: 'Feign asks DNS for the service {name}, not Nacos', zh: 'Feign 把服务名 {name} 交给了 DNS，而不是 Nacos'}
      cause: {en: 'The load balancer is missing, or the @FeignClient has a url, which switches it off.', zh: '缺少负载均衡组件，或 @FeignClient 设置了 url，此时不会使用负载均衡。'}
      remedy: {en: 'Add org.springframework.cloud:spring-cloud-starter-loadbalancer, and give @FeignClient only the name of the service.', zh: '添加 org.springframework.cloud:spring-cloud-starter-loadbalancer，并且 @FeignClient 只写服务名。'}
      see: https://github.com/alibaba/nacos/issues/9675
    source: {class: 'Feign', versions: 'all'}
    samples:
      - line: 'feign.RetryableException: orders executing GET http://orders/orders/1'
        fields: {name: 'orders'}
      - line: 'feign.RetryableException: 不知道这样的主机。 (orders) executing GET http://orders/orders/1'
        fields: {name: 'orders'}
    refuses:
      - 'feign.RetryableException: Read timed out executing GET http://orders/orders/1'
  - id: reasons-applications.netty-to-dns
    says: {en: 'DNS does not know a service name', zh: 'DNS 无法解析服务名'}
    reason: '^.*[Ff]ailed to resolve ''(?<name>[A-Za-z][\w-]{0,100}+)''.{0,40} after \d{1,3} queries'
    trouble:
      severity: warning
      title: {en: 'DNS does not know {name}', zh: 'DNS 无法解析 {name}'}
      cause: {en: 'Either a route names a service with http:// in place of lb://, or a service registered its host name, which DNS does not know. It may also be the mistyped name of another server.', zh: '路由用 http:// 而不是 lb:// 指向服务，或某个服务注册了 DNS 无法解析的主机名。也可能是其他服务器的名称写错了。'}
      remedy: {en: 'If {name} is a service in Nacos, write the route as uri: lb://{name} and check that spring-cloud-starter-loadbalancer is there; a WebClient needs @LoadBalanced on its builder. If it is a computer or container, let the service there register its IP (spring.cloud.nacos.discovery.ip), or make the name known: getent hosts {name} must find it.', zh: '若 {name} 是 Nacos 中的服务，把路由写成 uri: lb://{name}，并确认已引入 spring-cloud-starter-loadbalancer；WebClient 的 Builder 需加 @LoadBalanced。若它是主机或容器，让其上的服务注册 IP（spring.cloud.nacos.discovery.ip），或让该名称可解析：getent hosts {name} 应能查到。'}
    source: {class: 'Netty', versions: 'all'}
    samples:
      - line: 'java.net.UnknownHostException: Failed to resolve ''orders'' [A(1), AAAA(28)] after 2 queries'
        fields: {name: 'orders'}
      - line: 'java.net.UnknownHostException: failed to resolve ''orders'' after 2 queries '
        fields: {name: 'orders'}
  - id: reasons-applications.not-gzip
    says: {en: 'Java tried to unpack data that is not compressed with gzip', zh: 'Java 试图解压的数据不是 gzip 格式'}
    reason: '^.*Not in GZIP format'
    trouble:
      severity: warning
      title: {en: 'Java tried to unpack data that is not compressed with gzip', zh: 'Java 试图解压的数据不是 gzip 格式'}
      cause: {en: 'An answer says Content-Encoding: gzip but is plain or was unpacked already, by a proxy or the HTTP client. Or a file is not what its name says.', zh: '响应头写着 Content-Encoding: gzip，内容却未压缩，或已被代理、HTTP 客户端解压。也可能是文件内容与扩展名不符。'}
      remedy: {en: 'See in the stack who reads the data. For an HTTP call, switch compression off in the proxy or in Feign (compression.response.enabled=false) and try again. For a file, "file NAME" shows what it really is.', zh: '从堆栈查看是谁在读取数据。若是 HTTP 调用，关闭代理或 Feign 的压缩（compression.response.enabled=false）后重试。若是文件，用 file 命令查看其实际类型。'}
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'java.util.zip.ZipException: Not in GZIP format'
  - id: reasons-applications.feign-slow
    says: {en: 'a service did not answer Feign in time', zh: '服务没有在超时时间内响应 Feign'}
    reason: '^.*[Rr]ead timed out executing [A-Z]{3,7} https?://(?<name>[\w.:-]{1,200})'
    trouble:
      severity: warning
      title: {en: '{name} did not answer Feign in time', zh: '{name} 没有在超时时间内响应 Feign'}
      cause: {en: 'The call takes longer than Feign waits: 60 s by default, with Ribbon (Spring Cloud before 2020) 1 s.', zh: '调用耗时超过 Feign 的等待时间：默认 60 秒，使用 Ribbon（Spring Cloud 2020 以前）时为 1 秒。'}
      remedy: {en: 'Check in the log of {name} what takes so long. To wait longer set spring.cloud.openfeign.client.config.default.readTimeout (before Spring Cloud 2022 feign.client.config.default.readTimeout) in ms, and connectTimeout with it.', zh: '在 {name} 的日志中查看耗时原因。要延长等待，设置 spring.cloud.openfeign.client.config.default.readTimeout（Spring Cloud 2022 以前为 feign.client.config.default.readTimeout），单位毫秒，并同时设置 connectTimeout。'}
      see: https://github.com/alibaba/spring-cloud-alibaba/issues/1072
    source: {class: 'Feign', versions: 'all'}
    samples:
      - line: 'feign.RetryableException: Read timed out executing GET http://orders/orders/1'
        fields: {name: 'orders'}
  - id: reasons-applications.feign-refused
    says: {en: 'Feign reaches no instance of a service', zh: 'Feign 无法访问服务的实例'}
    reason: '^.*(?:Connection refused|[Cc]onnect\w{0,3} timed out|[Nn]o route to host).{0,100}? executing [A-Z]{3,7} https?://(?<name>[\w.:-]{1,200})'
    trouble:
      severity: warning
      title: {en: 'Feign reaches no instance of {name}', zh: 'Feign 无法访问 {name} 的实例'}
      cause: {en: 'Nacos has an instance of it, but its address does not answer: it has just ended, or registered an address that is valid only in its own network (Docker, VPN, a second network card).', zh: 'Nacos 中有其实例，但地址没有响应：实例刚刚停止，或注册了只在自身网络内有效的地址（Docker、VPN、第二块网卡）。'}
      remedy: {en: 'Look up the address of {name} in the console and try it from here: nc -vz IP PORT. If it is the wrong one, set spring.cloud.nacos.discovery.ip in that service.', zh: '在控制台查看 {name} 的地址，并在本机测试 nc -vz IP PORT。若地址不对，在该服务中设置 spring.cloud.nacos.discovery.ip。'}
    source: {class: 'Feign', versions: 'all'}
    samples:
      - line: 'feign.RetryableException: Connection refused (Connection refused) executing GET http://orders/orders/1'
        fields: {name: 'orders'}
      - line: 'feign.RetryableException: connect timed out executing POST http://orders/orders'
        fields: {name: 'orders'}
      - line: 'feign.RetryableException: No route to host (Host unreachable) executing GET http://orders/orders/1'
        fields: {name: 'orders'}
  - id: reasons-applications.feign-path
    says: {en: 'the called service has nothing at that path', zh: '被调用的服务没有该路径'}
    reason: '^.*\[404[^\]]{0,40}\] during \[[A-Z]{3,7}\] to \[(?<name>[^\]]{1,200})'
    trouble:
      severity: warning
      title: {en: 'the called service has nothing at {name}', zh: '被调用的服务没有路径 {name}'}
      cause: {en: 'The service answered 404: its path differs, often because of server.servlet.context-path or a prefix that a gateway takes away.', zh: '服务已响应但返回 404：路径不一致，常因 server.servlet.context-path，或网关去掉的前缀。'}
      remedy: {en: 'Compare the path with that in the controller. A context path belongs in @FeignClient(path = "/context").', zh: '与 Controller 中的路径核对。上下文路径写在 @FeignClient(path = "/context") 中。'}
    source: {class: 'Feign', versions: 'all'}
    samples:
      - line: 'feign.FeignException$NotFound: [404] during [GET] to [http://orders/orders/1] [OrderClient#get(Long)]: [{"status":404}]'
        fields: {name: 'http://orders/orders/1'}
  - id: reasons-applications.feign-login
    says: {en: 'the called service wants a login that Feign did not send', zh: '被调用的服务需要登录信息，而 Feign 没有携带'}
    reason: '^.*\[40[13][^\]]{0,40}\] during \[[A-Z]{3,7}\] to \[(?<name>[^\]]{1,200})'
    trouble:
      severity: warning
      title: {en: 'the called service wants a login that Feign did not send', zh: '被调用的服务需要登录信息，而 Feign 没有携带'}
      cause: {en: 'Feign does not pass on the headers of the incoming request. The refusal comes from the service, not from Nacos.', zh: 'Feign 不会自动转发原请求的请求头。拒绝来自该服务，而不是 Nacos。'}
      remedy: {en: 'Write a RequestInterceptor that copies the Authorization header into the call.', zh: '编写 RequestInterceptor，把 Authorization 请求头复制到调用中。'}
    source: {class: 'Feign', versions: 'all'}
    samples:
      - line: 'feign.FeignException$Unauthorized: [401] during [GET] to [http://orders/orders/1] [OrderClient#get(Long)]: []'
        fields: {name: 'http://orders/orders/1'}
      - line: 'feign.FeignException$Forbidden: [403] during [GET] to [http://orders/orders/1] [OrderClient#get(Long)]: []'
        fields: {name: 'http://orders/orders/1'}
  - id: reasons-applications.feign-error
    says: {en: 'a called service answered Feign with its own error', zh: '被调用的服务返回了自身的错误'}
    reason: '^.*\[50[024][^\]]{0,40}\] during \[[A-Z]{3,7}\] to \[https?://(?<name>[\w.:-]{1,200})'
    trouble:
      severity: warning
      title: {en: '{name} answered Feign with an internal error', zh: '{name} 向 Feign 返回了自身的错误'}
      cause: {en: 'The call arrived. Why it failed is in the log of {name}, not here.', zh: '请求已到达，失败原因在 {name} 的日志中，而不在此处。'}
      remedy: {en: 'Read the log of {name} at the same second.', zh: '查看 {name} 同一时刻的日志。'}
    source: {class: 'Feign', versions: 'all'}
    samples:
      - line: 'feign.FeignException$InternalServerError: [500] during [GET] to [http://orders/orders/1] [OrderClient#get(Long)]: [{"status":500}]'
        fields: {name: 'orders'}
    refuses:
      - 'feign.FeignException$ServiceUnavailable: [503] during [GET] to [http://orders/orders/1] [OrderClient#get(Long)]: [Load balancer does not contain an instance for the service orders]'
  - id: reasons-applications.parameter-names
    says: {en: 'the names of method parameters are not in the compiled classes', zh: '编译后的类中没有方法参数名'}
    reason: '^.*(?:Variable annotation was empty on param|Request\w{4,6}\.value\(\) was empty on parameter|Name for argument of type \[[^\]]{1,200}\] not specified)'
    trouble:
      severity: critical
      title: {en: 'the names of method parameters are not in the compiled classes', zh: '编译后的类中没有方法参数名'}
      cause: {en: 'Then Feign and Spring 6.1 do not know which value belongs to which parameter.', zh: '因此 Feign 和 Spring 6.1 无法确定参数对应关系。'}
      remedy: {en: 'Write the names: @PathVariable("id"), @RequestParam("page"). Or compile with the option -parameters, as spring-boot-starter-parent does.', zh: '写出名称：@PathVariable("id")、@RequestParam("page")；或在编译时加上 -parameters（spring-boot-starter-parent 默认已加）。'}
    source: {class: 'Feign, Spring', versions: 'all'}
    samples:
      - line: 'java.lang.IllegalStateException: PathVariable annotation was empty on param 0.'
      - line: 'java.lang.IllegalStateException: RequestParam.value() was empty on parameter 0 of method get'
      - line: 'java.lang.IllegalArgumentException: Name for argument of type [java.lang.Long] not specified, and parameter name information not available via reflection.'
  - id: reasons-applications.hystrix
    says: {en: 'Hystrix broke off a call', zh: 'Hystrix 中断了调用'}
    reason: '^.* (?<name>[\w$.-]{1,150}(?:#[\w$]{1,100}\([\w$.,\[\]]{0,200}\))?) (?<state>timed-out|short-circuited) and (?:fallback failed|no fallback available)'
    trouble:
      severity: warning
      title: {en: 'Hystrix cancelled the call {name} ({state})', zh: 'Hystrix 中断了调用 {name}（{state}）'}
      cause: {en: 'timed-out: it took longer than 1 s, the default. short-circuited: so many calls failed before that no more are sent for some seconds.', zh: 'timed-out 表示超过默认的 1 秒；short-circuited 表示此前失败过多，几秒内不再发送请求。'}
      remedy: {en: 'Set hystrix.command.default.execution.isolation.thread.timeoutInMilliseconds above the time that Feign or Ribbon waits. For short-circuited look at the errors before it.', zh: '把 hystrix.command.default.execution.isolation.thread.timeoutInMilliseconds 设得大于 Feign 或 Ribbon 的超时时间。若为 short-circuited，请查看之前的错误。'}
    source: {class: 'Hystrix', versions: 'all'}
    samples:
      - line: 'com.netflix.hystrix.exception.HystrixRuntimeException: OrderClient#get(Long) timed-out and no fallback available.'
        fields: {name: 'OrderClient#get(Long)', state: 'timed-out'}
      - line: 'com.netflix.hystrix.exception.HystrixRuntimeException: orders short-circuited and fallback failed.'
        fields: {name: 'orders', state: 'short-circuited'}
  - id: reasons-applications.instance-unreachable
    says: {en: 'the application does not reach an address', zh: '应用无法访问某个地址'}
    reason: '^.*(?<!shaded\.)io\.netty\.channel\.(?:ConnectTimeoutException: connection timed out[\w ]{0,20}|AbstractChannel\$AnnotatedConnectException: (?:finishConnect\(\.\.\) failed: )?Connection refused(?:: no further information)?): (?:[\w.-]{0,200}/)?(?<peer>[\d.]{7,15}:\d{2,5})\b(?<!:6379)(?<!:8091)(?<!:2088\d)(?<![789]84[89])'
    trouble:
      severity: warning
      follows: [reasons-applications.seata-address, reasons-project-beside.seata-connect]
      title: {en: 'the application cannot reach {peer}', zh: '应用无法访问 {peer}'}
      cause: {en: 'A gateway takes such addresses from the list in Nacos. That instance has ended, or registered an address that is valid only in its own network: that of Docker, of a VPN, or of the computer of a developer.', zh: '网关使用的地址来自 Nacos 的实例列表。实例已停止，或注册了只在自身网络内有效的地址，例如 Docker、VPN 或开发人员的电脑。'}
      remedy: {en: 'Check whether the program at {peer} still runs, and start it if it should: "Connection refused" usually means that it has ended. If it runs and this host cannot reach it, set spring.cloud.nacos.discovery.ip in that program to an address that others reach, and give developers their own namespace.', zh: '确认 {peer} 上的程序是否仍在运行，需要时启动它：“Connection refused” 通常表示它已停止。若它在运行而本机访问不到，把该程序的 spring.cloud.nacos.discovery.ip 设为其他主机可访问的地址，并让开发环境使用单独的命名空间。'}
    source: {class: 'Netty', versions: 'all'}
    samples:
      - line: 'io.netty.channel.ConnectTimeoutException: connection timed out: /192.168.33.1:8083'
        fields: {peer: '192.168.33.1:8083'}
      - line: 'io.netty.channel.AbstractChannel$AnnotatedConnectException: Connection refused: no further information: /172.17.0.3:8080'
        fields: {peer: '172.17.0.3:8080'}
      - line: 'io.netty.channel.AbstractChannel$AnnotatedConnectException: finishConnect(..) failed: Connection refused: orders/10.0.0.5:8080'
        fields: {peer: '10.0.0.5:8080'}
    refuses:
      - 'io.grpc.netty.shaded.io.netty.channel.AbstractChannel$AnnotatedConnectException: Connection refused: /10.0.0.2:9849'
      - 'io.netty.channel.AbstractChannel$AnnotatedConnectException: Connection refused: localhost/127.0.0.1:6379'
      - 'io.netty.channel.ConnectTimeoutException: connection timed out: /10.0.0.2:8848'
  - id: reasons-applications.body-too-large
    says: {en: 'a body is larger than the application buffers', zh: '消息体超过应用的缓冲上限'}
    reason: '^.*Exceeded limit on max bytes to buffer : (?<name>\d{1,12})'
    trouble:
      severity: warning
      title: {en: 'a body is larger than the {name} bytes that the application buffers', zh: '消息体超过应用的缓冲上限 {name} 字节'}
      cause: {en: 'WebFlux, on which the gateway works, keeps 256 KB of a body in memory where a filter reads or changes it.', zh: '网关基于 WebFlux，过滤器读取或修改消息体时默认最多缓冲 256 KB。'}
      remedy: {en: 'Set spring.codec.max-in-memory-size=10MB (from Spring Boot 3.5 on spring.http.codecs.max-in-memory-size).', zh: '设置 spring.codec.max-in-memory-size=10MB（Spring Boot 3.5 起为 spring.http.codecs.max-in-memory-size）。'}
    source: {class: 'Spring WebFlux', versions: 'all'}
    samples:
      - line: 'org.springframework.core.io.buffer.DataBufferLimitException: Exceeded limit on max bytes to buffer : 262144'
        fields: {name: '262144'}
  - id: reasons-applications.closed-by-service
    says: {en: 'a service closed the connection while the gateway used it', zh: '网关使用连接时，后端服务将其关闭'}
    reason: '^.*Connection prematurely closed (?:BEFORE|DURING) response'
    trouble:
      severity: warning
      title: {en: 'a service closed the connection while the gateway used it', zh: '网关使用连接时，后端服务将其关闭'}
      cause: {en: 'Services close connections that were idle for a while, and the gateway may just then send a request over one. A restart of the service does the same. If it always comes after the same time (30 s, 60 s), the service or a proxy breaks off long calls.', zh: '后端会关闭空闲一段时间的连接，而网关可能恰好在此时使用它。后端重启也会这样。若总在固定时长（30 秒、60 秒）后出现，则是后端或代理中断了耗时较长的请求。'}
      remedy: {en: 'Let the gateway close idle connections earlier: spring.cloud.gateway.httpclient.pool.max-idle-time=10s (from Spring Cloud 2025 on spring.cloud.gateway.server.webflux.httpclient.pool.max-idle-time). For long calls raise the timeout of the service or of the proxy in front of it.', zh: '让网关先行释放：spring.cloud.gateway.httpclient.pool.max-idle-time=10s（Spring Cloud 2025 起为 spring.cloud.gateway.server.webflux.httpclient.pool.max-idle-time）。请求耗时较长时，调大后端或其前面代理的超时时间。'}
    source: {class: 'Reactor Netty', versions: 'all'}
    samples:
      - line: 'reactor.netty.http.client.PrematureCloseException: Connection prematurely closed BEFORE response'
      - line: 'reactor.netty.http.client.PrematureCloseException: Connection prematurely closed DURING response'
  - id: reasons-applications.sentinel-blocked
    says: {en: 'Sentinel refused a request because of a rule', zh: 'Sentinel 按规则拒绝了请求'}
    reason: '^.*(?:com\.alibaba\.csp\.sentinel\.slots\.(?:block|system)\.[\w.]{0,60}?|Blocked by Sentinel: )(?<name>\w{4,12}Exception)'
    trouble:
      severity: notice
      title: {en: 'Sentinel refused a request because of a rule', zh: 'Sentinel 按规则拒绝了请求'}
      cause: {en: '{name} names the kind: Flow is a limit of requests, Degrade an open circuit breaker after errors or slow calls, Authority a list of permitted callers.', zh: '{name} 表示规则类型：Flow 为限流，Degrade 为出错或响应慢后熔断，Authority 为来源访问控制。'}
      remedy: {en: 'If this is not intended, change the rule in the Sentinel dashboard, or in Nacos if the rules are kept there. Handle it with a blockHandler.', zh: '若不符合预期，在 Sentinel 控制台修改规则；规则存放在 Nacos 时则在 Nacos 中修改。用 blockHandler 处理该异常。'}
    source: {class: 'Sentinel', versions: 'all'}
    samples:
      - line: 'com.alibaba.csp.sentinel.slots.block.flow.FlowException'
        fields: {name: 'FlowException'}
      - line: 'com.alibaba.csp.sentinel.slots.block.degrade.DegradeException: null'
        fields: {name: 'DegradeException'}
      - line: 'com.alibaba.csp.sentinel.slots.system.SystemBlockException: cpu'
        fields: {name: 'SystemBlockException'}
      - line: 'Blocked by Sentinel: FlowException'
        fields: {name: 'FlowException'}
  - id: reasons-applications.sentinel-source
    says: {en: 'Sentinel does not read its rules from a data source', zh: 'Sentinel 无法从数据源读取规则'}
    reason: '^.*\[Sentinel Starter\] DataSource (?<name>[\w.-]{1,100}) (?:build error|dataType)'
    trouble:
      severity: warning
      wraps: true
      title: {en: 'Sentinel does not read its rules from {name}', zh: 'Sentinel 无法从 {name} 读取规则'}
      cause: {en: 'The dependency com.alibaba.csp:sentinel-datasource-nacos is missing, or data-type, rule-type or data-id is not set. Spring Cloud Alibaba 2.2.2.RELEASE also fails where no username is set.', zh: '缺少依赖 com.alibaba.csp:sentinel-datasource-nacos，或没有配置 data-type、rule-type、data-id。Spring Cloud Alibaba 2.2.2.RELEASE 未设置 username 时也会失败。'}
      remedy: {en: 'Set server-addr, data-id, data-type and rule-type below spring.cloud.sentinel.datasource.{name}.nacos, and add the dependency. With 2.2.2.RELEASE change to 2.2.3.RELEASE or later.', zh: '在 spring.cloud.sentinel.datasource.{name}.nacos 下配置 server-addr、data-id、data-type 和 rule-type，并添加该依赖。使用 2.2.2.RELEASE 时请升级到 2.2.3.RELEASE 或更高版本。'}
      see: https://github.com/alibaba/spring-cloud-alibaba/issues/1717
    source: {class: 'SentinelDataSourceHandler', versions: 'all'}
    samples:
      - line: '[Sentinel Starter] DataSource flow-rules build error: Error creating bean with name ''flow-rules-sentinel-nacos-datasource'''
        fields: {name: 'flow-rules'}
      - line: '[Sentinel Starter] DataSource flow-rules dataType: yaml is not support now. please using these types: [json, xml]'
        fields: {name: 'flow-rules'}
  - id: reasons-applications.undo-log
    says: {en: 'the table undo_log of Seata is missing in the database of the application', zh: '应用的数据库缺少 Seata 的 undo_log 表'}
    reason: '^.*(?:Table ''(?:[^''.]{1,64}\.)?undo_log'' doesn''t exist|relation \"undo_log\" does not exist)'
    trouble:
      severity: critical
      title: {en: 'the table undo_log of Seata is missing in the database of the application', zh: '应用的数据库缺少 Seata 的 undo_log 表'}
      cause: {en: 'In AT mode Seata writes there how to undo each change. Every database that takes part needs the table.', zh: 'AT 模式下，Seata 把回滚数据写入该表，每个参与事务的数据库都需要它。'}
      remedy: {en: 'Run script/client/at/db/mysql.sql of the Seata sources in the database of spring.datasource.url.', zh: '在 spring.datasource.url 指向的数据库中执行 Seata 源码里的 script/client/at/db/mysql.sql。'}
    source: {class: 'MySQL, PostgreSQL', versions: 'all'}
    samples:
      - line: 'java.sql.SQLSyntaxErrorException: Table ''orders.undo_log'' doesn''t exist'
      - line: 'org.postgresql.util.PSQLException: ERROR: relation "undo_log" does not exist'
  - id: reasons-applications.seata-address
    says: {en: 'the application does not reach the Seata server', zh: '应用无法访问 Seata 服务端'}
    reason: '^.*can not connect to (?<peer>[\w.-]{1,128}:\d{2,5}) cause:'
    trouble:
      severity: warning
      until: [client-reached.seata]
      title: {en: 'the application cannot reach the Seata server at {peer}', zh: '应用无法访问 Seata 服务端 {peer}'}
      cause: {en: 'The Seata server does not run, or registered an address that others cannot reach (Docker, several network cards). 127.0.0.1:8091 is also the default of a client that does not look in Nacos.', zh: 'Seata 服务端未运行，或注册了其他主机无法访问的地址（Docker、多网卡）。客户端不从 Nacos 查找时，默认地址也是 127.0.0.1:8091。'}
      remedy: {en: 'Check that the Seata server runs, and try from here: nc -vz IP PORT. If the line says 127.0.0.1 and the server is elsewhere, set seata.registry.type=nacos in the application. If it names another wrong address, start the server with the right one: seata-server.sh -h IP, in a container SEATA_IP=IP.', zh: '确认 Seata 服务端已运行，并在本机测试 nc -vz IP PORT。若日志中是 127.0.0.1 而服务端在别处，在应用中设置 seata.registry.type=nacos。若是其他错误地址，用正确的地址启动服务端：seata-server.sh -h IP，容器中设置 SEATA_IP=IP。'}
      see: https://github.com/apache/incubator-seata/issues/2522
    source: {class: 'NettyClientChannelManager', versions: 'all'}
    samples:
      - line: '0101 can not connect to 172.17.0.4:8091 cause:can not register RM,err:can not connect to services-server.'
        fields: {peer: '172.17.0.4:8091'}
  - id: reasons-applications.seata-none
    says: {en: 'no Seata server is registered in the cluster', zh: '集群中没有注册 Seata 服务端'}
    reason: '^.*no available service endpoint found in cluster ''(?<name>[^'']{0,100})'''
    trouble:
      severity: warning
      title: {en: 'no Seata server is registered in the cluster {name}', zh: '集群 {name} 中没有注册 Seata 服务端'}
      cause: {en: 'The application looks for it in Nacos by application, group, namespace and this cluster, which service.vgroupMapping names.', zh: '应用按 application、group、namespace 和该集群在 Nacos 中查找，集群由 service.vgroupMapping 指定。'}
      remedy: {en: 'Search seata-server in the console. Make seata.registry.nacos (application, group, namespace, cluster) the same on both sides.', zh: '在控制台查找 seata-server，并使双方的 seata.registry.nacos（application、group、namespace、cluster）一致。'}
    source: {class: 'NettyClientChannelManager', versions: 'all'}
    samples:
      - line: 'no available service endpoint found in cluster ''default'', please make sure registry config correct and keep your seata-server is running'
        fields: {name: 'default'}
  - id: reasons-applications.transaction-over
    says: {en: 'a global transaction was over before this part of it', zh: '全局事务在该分支提交前已经结束'}
    reason: '^.*(?:Could not found global transaction xid = |Could not register branch into global session xid = )(?<name>[\w.:-]{1,100})'
    trouble:
      severity: warning
      title: {en: 'the global transaction {name} ended before this branch finished', zh: '全局事务 {name} 在该分支提交前已经结束'}
      cause: {en: 'It took longer than 60 s, or its caller had given up (a timeout of Feign) and rolled it back, while this service still worked. Or there are several Seata servers with store.mode=file: each knows only its own transactions.', zh: '事务超过了 60 秒，或调用方已超时（如 Feign 超时）并回滚，而该服务仍在处理。也可能是多台 Seata 服务端使用了 store.mode=file，各自只知道自己的事务。'}
      remedy: {en: 'Search the xid in the log of the Seata server to see when and why it ended. For long ones set @GlobalTransactional(timeoutMills = 300000) and a longer timeout in Feign. Several Seata servers need store.mode=db or redis.', zh: '在 Seata 服务端日志中查找该 xid，确认结束的时间和原因。耗时较长的事务可设置 @GlobalTransactional(timeoutMills = 300000)，并延长 Feign 超时。多台 Seata 服务端需使用 store.mode=db 或 redis。'}
      see: https://github.com/apache/incubator-seata/issues/6744
    source: {class: 'Seata', versions: 'all'}
    samples:
      - line: 'io.seata.core.exception.RmTransactionException: Response[ TransactionException[Could not found global transaction xid = 10.0.0.6:8091:2038906488, may be has finished.] ]'
        fields: {name: '10.0.0.6:8091:2038906488'}
      - line: 'io.seata.core.exception.RmTransactionException: Response[ TransactionException[Could not register branch into global session xid = 10.0.0.6:8091:2038906488 status = Rollbacked while expecting Begin] ]'
        fields: {name: '10.0.0.6:8091:2038906488'}
  - id: reasons-applications.global-lock
    says: {en: 'another global transaction holds these rows', zh: '数据行被另一个全局事务锁定'}
    reason: '^.*(?:get global lock fail, xid:|Global lock wait timeout)'
    trouble:
      severity: warning
      title: {en: 'another global transaction holds these rows', zh: '数据行被另一个全局事务锁定'}
      cause: {en: 'Seata lets only one global transaction change a row until it ends. One that hangs keeps its locks.', zh: '全局事务结束前，Seata 不允许其他全局事务修改同一行。挂起的事务会一直持有锁。'}
      remedy: {en: 'Look for a slow or stuck transaction in the Seata console. To wait longer for a lock, raise client.rm.lock.retryTimes and client.rm.lock.retryInterval.', zh: '在 Seata 控制台查找缓慢或卡住的事务。短暂冲突可通过 client.rm.lock.retryTimes 和 client.rm.lock.retryInterval 重试解决。'}
    source: {class: 'Seata', versions: 'all'}
    samples:
      - line: 'io.seata.rm.datasource.exec.LockConflictException: get global lock fail, xid:10.0.0.6:8091:2038906488, lockKeys:orders:1'
      - line: 'io.seata.rm.datasource.exec.LockWaitTimeoutException: Global lock wait timeout'
  - id: reasons-applications.table-of-application
    says: {en: 'a table of an application is missing', zh: '应用的数据库缺少应用自身的表'}
    reason: '^.*Table ''(?<name>(?:[^''.]{1,64}\.)?+(?:QRTZ|qrtz|xxl_job|sys|tb?)_\w{1,64})'' doesn''t exist'
    trouble:
      severity: critical
      title: {en: 'the table {name} of an application is missing in its database', zh: '应用的数据库缺少表 {name}'}
      cause: {en: 'This is not a Nacos table: qrtz_ belongs to Quartz, xxl_job_ to XXL-JOB, others to the application itself.', zh: '它不是 Nacos 的表：qrtz_ 属于 Quartz，xxl_job_ 属于 XXL-JOB，其余属于应用自身。'}
      remedy: {en: 'Check that spring.datasource.url names the right database, and run the SQL script of that program there. On Linux MySQL distinguishes QRTZ_LOCKS from qrtz_locks: see lower_case_table_names.', zh: '确认 spring.datasource.url 指向正确的数据库，并在其中执行对应的建表脚本。Linux 上的 MySQL 区分 QRTZ_LOCKS 与 qrtz_locks，请检查 lower_case_table_names。'}
    source: {class: 'MySQL', versions: 'all'}
    samples:
      - line: 'java.sql.SQLSyntaxErrorException: Table ''shop.QRTZ_LOCKS'' doesn''t exist'
        fields: {name: 'shop.QRTZ_LOCKS'}
      - line: 'java.sql.SQLSyntaxErrorException: Table ''shop.qrtz_locks'' doesn''t exist'
        fields: {name: 'shop.qrtz_locks'}
      - line: 'java.sql.SQLSyntaxErrorException: Table ''xxl_job.xxl_job_registry'' doesn''t exist'
        fields: {name: 'xxl_job.xxl_job_registry'}
      - line: 'java.sql.SQLSyntaxErrorException: Table ''shop.sys_config'' doesn''t exist'
        fields: {name: 'shop.sys_config'}
      - line: 'java.sql.SQLSyntaxErrorException: Table ''shop.tb_order'' doesn''t exist'
        fields: {name: 'shop.tb_order'}
      - line: 'java.sql.SQLSyntaxErrorException: Table ''t_order'' doesn''t exist'
        fields: {name: 't_order'}
    refuses:
      - 'java.sql.SQLSyntaxErrorException: Table ''nacos.tenant_info'' doesn''t exist'
      - 'java.sql.SQLSyntaxErrorException: Table ''nacos.config_tags_relation'' doesn''t exist'
  - id: reasons-applications.dubbo-of-alibaba
    says: {en: 'Dubbo finds no provider of a service', zh: 'Dubbo 找不到服务的提供者'}
    reason: '^.*[Nn]o provider available from registry localhost:9090 for service (?<name>[\w.:/-]{1,200})'
    trouble:
      severity: warning
      title: {en: 'Dubbo finds no provider of {name}', zh: 'Dubbo 找不到 {name} 的提供者'}
      cause: {en: 'localhost:9090 is not a real server: spring-cloud-starter-dubbo writes it in place of Nacos. It asks each provider for its list, and misses one that starts after the consumer. It is no longer developed.', zh: 'localhost:9090 并非真实地址，而是 spring-cloud-starter-dubbo 的占位写法。它向各提供者获取服务列表，若提供者晚于消费者启动就可能漏掉。该 starter 已停止维护。'}
      remedy: {en: 'Look at the instances of the provider in the console. If one is missing or has no dubbo.* metadata, restart it. Otherwise restart the consumer. For a lasting fix use dubbo-spring-boot-starter 3 with dubbo.registry.address=nacos://HOST:8848.', zh: '在控制台查看提供者的实例。若有实例缺失或没有 dubbo.* 元数据，重启该实例；否则重启消费者。长期方案是改用 dubbo-spring-boot-starter 3，并设置 dubbo.registry.address=nacos://HOST:8848。'}
      see: https://github.com/alibaba/spring-cloud-alibaba/issues/1805
    source: {class: 'spring-cloud-starter-dubbo', versions: 'all'}
    samples:
      - line: 'org.apache.dubbo.rpc.RpcException: No provider available from registry localhost:9090 for service com.example.Orders on consumer 10.0.0.9 use dubbo version 2.7.8'
        fields: {name: 'com.example.Orders'}

  - id: reasons-applications.dubbo-of-alibaba-cut
    says: {en: 'Dubbo finds no provider of a service', zh: 'Dubbo 找不到服务的提供者'}
    reason: '^.*[Nn]o provider available from registry localhost:9090(?! for service [\w.:/-])'
    trouble:
      severity: warning
      title: {en: 'Dubbo finds no provider of a service', zh: 'Dubbo 找不到服务的提供者'}
      cause: {en: 'localhost:9090 is not a real server: spring-cloud-starter-dubbo writes it in place of Nacos. It can miss a provider that restarts, or that starts after the consumer.', zh: 'localhost:9090 并非真实地址，而是 spring-cloud-starter-dubbo 的占位写法。提供者重启或晚于消费者启动时可能被漏掉。'}
      remedy: {en: 'Look at the instances of the provider in the console. If one is missing or has no dubbo.* metadata, restart it. Otherwise restart the consumer. For a lasting fix use dubbo-spring-boot-starter 3 with dubbo.registry.address=nacos://HOST:8848.', zh: '在控制台查看提供者的实例。若有实例缺失或没有 dubbo.* 元数据，重启该实例；否则重启消费者。长期方案是改用 dubbo-spring-boot-starter 3，并设置 dubbo.registry.address=nacos://HOST:8848。'}
    source: {class: 'spring-cloud-starter-dubbo', versions: 'all'}
    samples:
      - line: 'RpcException: No provider available from registry localhost:9090'
  - id: reasons-applications.dubbo-extension
    says: {en: 'Dubbo has no module for something', zh: 'Dubbo 缺少对应的模块'}
    reason: '^.*No such extension (?:org\.apache|com\.alibaba)\.dubbo\.[\w.]{1,120} by name (?<name>[\w-]{1,60})'
    trouble:
      severity: critical
      title: {en: 'Dubbo has no module for {name}', zh: 'Dubbo 缺少 {name} 对应的模块'}
      cause: {en: 'With nacos either dubbo-registry-nacos or nacos-client is missing: Dubbo does not bring the client by itself.', zh: '若为 nacos，则缺少 dubbo-registry-nacos 或 nacos-client，Dubbo 不会自动引入客户端。'}
      remedy: {en: 'For nacos add org.apache.dubbo:dubbo-registry-nacos in the version of Dubbo, and com.alibaba.nacos:nacos-client 2.x. From Dubbo 3.3 on dubbo-nacos-spring-boot-starter brings both.', zh: '若为 nacos，添加与 Dubbo 同版本的 org.apache.dubbo:dubbo-registry-nacos 以及 com.alibaba.nacos:nacos-client 2.x。Dubbo 3.3 起可用 dubbo-nacos-spring-boot-starter 一并引入。'}
      see: https://github.com/apache/dubbo/issues/10723
    source: {class: 'ExtensionLoader', versions: 'all'}
    samples:
      - line: 'java.lang.IllegalStateException: No such extension org.apache.dubbo.registry.RegistryFactory by name nacos, possible causes:'
        fields: {name: 'nacos'}
      - line: 'java.lang.IllegalStateException: No such extension com.alibaba.dubbo.registry.RegistryFactory by name nacos!'
        fields: {name: 'nacos'}
  - id: reasons-applications.dubbo-signs
    says: {en: 'Dubbo does not like the signs in a setting, but takes them', zh: 'Dubbo 提示配置含有特殊字符，但仍会使用'}
    reason: '^.*Invalid (?<name>[\w.-]{1,60})=".{0,300}?" contains illegal character, only digit'
    trouble:
      severity: notice
      title: {en: 'Dubbo warns about the characters in {name}, but accepts them', zh: 'Dubbo 提示 {name} 含有特殊字符，但仍会使用'}
      cause: {en: 'In 3.1 and later it only writes this error and continues.', zh: '3.1 起只输出该错误，不影响运行。'}
      remedy: {en: 'If the login at Nacos fails as well, give its user a password without # & ? % and +, which have their own meaning in an address.', zh: '若登录 Nacos 也失败，请为该用户设置不含 #、&、?、%、+ 的密码，这些字符在地址中有特殊含义。'}
      see: https://github.com/apache/dubbo/issues/16073
    source: {class: 'ConfigValidationUtils', versions: '>=3.1.0'}
    samples:
      - line: 'Parameter value format error. Invalid password="a@b" contains illegal character, only digit, letter, ''-'', ''_'' or ''.'' is legal.'
        fields: {name: 'password'}
  - id: reasons-applications.dubbo-slow
    says: {en: 'a Dubbo provider did not answer in time', zh: 'Dubbo 提供者没有在超时时间内响应'}
    reason: '^.*Waiting server-side response timeout'
    trouble:
      severity: warning
      title: {en: 'a Dubbo provider did not answer in time', zh: 'Dubbo 提供者没有在超时时间内响应'}
      cause: {en: 'The request was sent, and no answer came in the time that the consumer waits, 1 s by default. Most often the method takes longer.', zh: '请求已发出，但在消费者的等待时间（默认 1 秒）内没有响应。多数是方法耗时更长。'}
      remedy: {en: 'Check in the log of the provider what takes so long. To wait longer set dubbo.consumer.timeout=5000, and dubbo.consumer.retries=0 where a call must not run twice.', zh: '在提供者日志中查看耗时原因。要延长等待可设置 dubbo.consumer.timeout=5000；不允许重复执行的调用设置 dubbo.consumer.retries=0。'}
    source: {class: 'DefaultFuture', versions: 'all'}
    samples:
      - line: 'org.apache.dubbo.remoting.TimeoutException: Waiting server-side response timeout by scan timer. start time: 2026-01-01 10:00:00.000'
  - id: reasons-applications.dubbo-threads
    says: {en: 'all threads of a Dubbo provider are busy', zh: 'Dubbo 提供者的线程已全部占用'}
    reason: '^.*(?:\bThread pool is EXHAUSTED|threadpool is exhausted)'
    trouble:
      severity: warning
      title: {en: 'all threads of a Dubbo provider are busy', zh: 'Dubbo 提供者的线程已全部占用'}
      cause: {en: '200 calls run at once, the default, and further ones are refused. Usually they all wait for the same thing: a database, another service.', zh: '已有 200 个（默认值）调用同时执行，新的调用被拒绝。它们通常都在等待同一资源，例如数据库或其他服务。'}
      remedy: {en: 'Dubbo writes Dubbo_JStack.log into the home directory of the user: see there what the threads wait for. More threads are set with dubbo.protocol.threads.', zh: 'Dubbo 会在用户主目录生成 Dubbo_JStack.log，从中查看线程在等待什么。用 dubbo.protocol.threads 增加线程数。'}
    source: {class: 'AbortPolicyWithReport', versions: 'all'}
    samples:
      - line: '[DUBBO] Thread pool is EXHAUSTED! Thread Name: DubboServerHandler-10.0.0.5:20880, Pool Size: 200 (active: 200)'
      - line: 'com.alibaba.dubbo.remoting.RemotingException: Server side(10.0.0.5,20880) threadpool is exhausted ,detail msg:a'
    refuses:
      - 'xxl-job, EmbedServer bizThreadPool is EXHAUSTED!'
  - id: reasons-applications.dubbo-not-allowed
    says: {en: 'Dubbo refuses to read a class', zh: 'Dubbo 拒绝反序列化某个类'}
    reason: '^.*Serialized class (?<name>[\w.$]{1,200}) is (?:not in allow|in dis[Aa]llow) list'
    trouble:
      severity: warning
      title: {en: 'Dubbo refuses to read {name}', zh: 'Dubbo 拒绝反序列化 {name}'}
      cause: {en: 'In 3.2 and later it accepts only classes that it knows from the interfaces, for security.', zh: '出于安全考虑，3.2 起只接受从接口中识别出的类。'}
      remedy: {en: 'Write the class or its package into src/main/resources/security/serialize.allowlist on both sides. dubbo.application.serialize-check-status=WARN only warns.', zh: '在两端的 src/main/resources/security/serialize.allowlist 中加入该类或其包名。设置 dubbo.application.serialize-check-status=WARN 则只告警。'}
      see: https://github.com/apache/dubbo/issues/13435
    source: {class: 'DefaultSerializeClassChecker', versions: '>=3.1.6'}
    samples:
      - line: 'java.lang.IllegalArgumentException: [Serialization Security] Serialized class com.example.Order is not in allow list. Current mode is `STRICT`, will disallow to deserialize it by default.'
        fields: {name: 'com.example.Order'}
      - line: '[Serialization Security] Serialized class com.example.Order is in disallow list. Current mode is `WARN`, will disallow to deserialize it by default.'
        fields: {name: 'com.example.Order'}
  - id: reasons-applications.dubbo-not-exported
    says: {en: 'a Dubbo provider was asked for a service that it does not have', zh: 'Dubbo 提供者没有被请求的服务'}
    reason: '^.*Not found exported service: (?<name>[\w.:/-]{1,200})'
    trouble:
      severity: warning
      title: {en: 'a Dubbo provider was asked for {name}, which it does not have', zh: 'Dubbo 提供者没有被请求的服务 {name}'}
      cause: {en: 'Version or group differ between consumer and provider, or another application runs now at the address of the provider.', zh: '消费者与提供者的 version 或 group 不一致，或该地址现在运行的是另一个应用。'}
      remedy: {en: 'Compare version and group of @DubboReference and @DubboService. The line lists what the provider has.', zh: '核对 @DubboReference 与 @DubboService 的 version 和 group。该行列出了提供者已有的服务。'}
    source: {class: 'DubboProtocol', versions: 'all'}
    samples:
      - line: 'org.apache.dubbo.remoting.RemotingException: Not found exported service: com.example.Orders:2.0.0:20880 in [com.example.Orders:1.0.0:20880], may be version or group mismatch'
        fields: {name: 'com.example.Orders:2.0.0:20880'}
  - id: reasons-applications.dubbo-qos
    says: {en: 'two Dubbo applications want the same port for commands', zh: '两个 Dubbo 应用使用同一个 QoS 端口'}
    reason: '^.*qos-server can not bind localhost:(?<port>\d{2,5})'
    trouble:
      severity: notice
      title: {en: 'two Dubbo applications on this host want the port {port} for commands', zh: '本机有两个 Dubbo 应用使用同一个 QoS 端口 {port}'}
      cause: {en: 'It serves only commands for operators. The application itself works.', zh: '该端口只用于运维命令，不影响应用本身。'}
      remedy: {en: 'Set dubbo.application.qos-enable=false, or another dubbo.application.qos-port.', zh: '设置 dubbo.application.qos-enable=false，或为 dubbo.application.qos-port 指定其他端口。'}
    source: {class: 'Dubbo', versions: 'all'}
    samples:
      - line: 'org.apache.dubbo.qos.server.QosBindException: qos-server can not bind localhost:22222'
        fields: {port: '22222'}
  - id: reasons-applications.rocketmq-topic
    says: {en: 'RocketMQ knows no broker for a topic', zh: 'RocketMQ 中主题没有路由信息'}
    reason: '^.*No route info of this topic:? ?(?<name>[\w%|-]{0,127})'
    trouble:
      severity: warning
      title: {en: 'RocketMQ knows no broker for the topic {name}', zh: 'RocketMQ 中主题 {name} 没有路由信息'}
      cause: {en: 'The topic does not exist, or its broker is not registered at the name server that the application asks.', zh: '主题不存在，或 Broker 没有注册到应用所连接的 NameServer。'}
      remedy: {en: 'Check whether the broker is there: mqadmin clusterList -n HOST:9876. Then create the topic: mqadmin updateTopic -n HOST:9876 -c DefaultCluster -t {name}', zh: '先确认 Broker 已注册：mqadmin clusterList -n HOST:9876，再创建主题：mqadmin updateTopic -n HOST:9876 -c DefaultCluster -t {name}'}
    source: {class: 'DefaultMQProducerImpl', versions: 'all'}
    samples:
      - line: 'org.apache.rocketmq.client.exception.MQClientException: No route info of this topic: orders'
        fields: {name: 'orders'}
  - id: reasons-applications.rocketmq-broker
    says: {en: 'the application does not reach the broker of RocketMQ', zh: '应用无法访问 RocketMQ 的 Broker'}
    reason: '^.*(?:RemotingConnectException: connect to .{1,128}? failed|send\w{1,12}Impl call timeout)'
    trouble:
      severity: warning
      title: {en: 'the application cannot reach the broker of RocketMQ', zh: '应用无法访问 RocketMQ 的 Broker'}
      cause: {en: 'It got the address from the name server. A broker in Docker, or with several network cards, often registers one that others cannot reach.', zh: '地址来自 NameServer。Docker 中或有多块网卡的 Broker 常会注册外部无法访问的地址。'}
      remedy: {en: 'Set brokerIP1 in broker.conf to an address that the application reaches, restart the broker, and open its ports 10911 and 10909.', zh: '在 broker.conf 中把 brokerIP1 设为应用可访问的地址，重启 Broker，并放行 10911 和 10909 端口。'}
    source: {class: 'RocketMQ', versions: 'all'}
    samples:
      - line: 'org.apache.rocketmq.remoting.exception.RemotingConnectException: connect to 172.17.0.5:10909 failed'
      - line: 'org.apache.rocketmq.remoting.exception.RemotingTooMuchRequestException: sendDefaultImpl call timeout'
  - id: reasons-applications.xxl-job-admin
    says: {en: 'the application does not reach XXL-JOB', zh: '应用无法访问 XXL-JOB 调度中心'}
    reason: '^.*xxl-job remoting (?:error\([^)]{0,200}\)|fail, StatusCode\(\d{3}\) invalid[^,]{0,5})[, ].{0,5}?for url : (?<name>[^\s,]{1,200})'
    trouble:
      severity: warning
      title: {en: 'the application cannot reach XXL-JOB at {name}', zh: '应用无法访问 XXL-JOB 调度中心 {name}'}
      cause: {en: 'xxl.job.admin.addresses is wrong, or the scheduler does not run. Nacos is not the cause.', zh: 'xxl.job.admin.addresses 配置有误，或调度中心没有运行。与 Nacos 无关。'}
      remedy: {en: 'Open {name} with curl from this host. The address ends with the context path, by default http://HOST:8080/xxl-job-admin.', zh: '在本机用 curl 访问 {name}。地址应包含上下文路径，默认为 http://HOST:8080/xxl-job-admin。'}
    source: {class: 'XxlJobRemotingUtil', versions: 'all'}
    samples:
      - line: 'xxl-job registry fail, registryResult:ReturnT [code=500, msg=xxl-job remoting error(Connection refused), for url : http://10.0.0.7:8080/xxl-job-admin/api/registry, content=null]'
        fields: {name: 'http://10.0.0.7:8080/xxl-job-admin/api/registry'}
      - line: 'xxl-job remoting fail, StatusCode(404) invalid. for url : http://10.0.0.7:8080/api/registry'
        fields: {name: 'http://10.0.0.7:8080/api/registry'}
  - id: reasons-applications.logging-twice
    says: {en: 'two logging libraries are in each other''s way', zh: '两个日志框架相互冲突'}
    reason: '^.*(?:LoggerFactory is not a Logback LoggerContext|log4j-slf4j2?-impl cannot be present with log4j-to-slf4j|Detected both \w{3,6}-over-slf4j\.jar AND)'
    trouble:
      severity: critical
      title: {en: 'two logging libraries conflict', zh: '两个日志框架相互冲突'}
      cause: {en: 'Spring Boot brings Logback, and another dependency brings Log4j.', zh: 'Spring Boot 自带 Logback，而另一个依赖引入了 Log4j。'}
      remedy: {en: 'Exclude what the line names (slf4j-log4j12, slf4j-reload4j, log4j-slf4j-impl) from the dependency that brings it. To use Log4j 2 exclude spring-boot-starter-logging and add spring-boot-starter-log4j2. On a Nacos server take the jar that brings it out of plugins/.', zh: '从引入它的依赖中排除该行所指的包（slf4j-log4j12、slf4j-reload4j、log4j-slf4j-impl）。若要使用 Log4j 2，则排除 spring-boot-starter-logging 并加入 spring-boot-starter-log4j2。在 Nacos 服务端，从 plugins/ 中移走带入它的 jar。'}
    source: {class: 'Spring Boot, SLF4J, Log4j', versions: 'all'}
    samples:
      - line: 'java.lang.IllegalArgumentException: LoggerFactory is not a Logback LoggerContext but Logback is on the classpath. Either remove Logback or the competing implementation'
      - line: 'org.apache.logging.log4j.LoggingException: log4j-slf4j-impl cannot be present with log4j-to-slf4j'
      - line: 'SLF4J: Detected both log4j-over-slf4j.jar AND bound slf4j-log4j12.jar on the class path, preempting StackOverflowError.'
  - id: reasons-applications.logback-of-client
    says: {en: 'the Nacos client cannot set up its own log files, which stops the start', zh: 'Nacos 客户端初始化自身日志失败，导致应用无法启动'}
    reason: '^.*IllegalStateException: Could not initialize Logback Nacos logging from'
    trouble:
      severity: critical
      title: {en: 'the Nacos client cannot set up its own log files, which stops the start', zh: 'Nacos 客户端初始化自身日志失败，导致应用无法启动'}
      cause: {en: 'Its adapter for Logback does not fit the Logback of the application. nacos-client 2.4.0 and 2.4.1 are affected most often.', zh: '其 Logback 适配器与应用的 Logback 版本不兼容，nacos-client 2.4.0 和 2.4.1 最常见。'}
      remedy: {en: 'Start the application with -Dnacos.logging.default.config.enabled=false: the client then writes into the log of the application. nacos-client 2.4.2 has a newer adapter.', zh: '启动时加上 -Dnacos.logging.default.config.enabled=false，客户端日志将写入应用日志。nacos-client 2.4.2 已更新适配器。'}
      see: https://github.com/alibaba/nacos/issues/12387
    source: {class: 'LogbackNacosLoggingAdapter', versions: 'all'}
    samples:
      - line: 'java.lang.IllegalStateException: Could not initialize Logback Nacos logging from classpath:nacos-logback14.xml'
  - id: reasons-applications.logback-without-adapter
    says: {en: 'the Nacos client does not write log files of its own', zh: 'Nacos 客户端没有单独的日志文件'}
    reason: '^.*Load Logback Configuration of Nacos fail, message: Could not initialize Logback'
    trouble:
      severity: notice
      title: {en: 'the Nacos client does not write log files of its own', zh: 'Nacos 客户端没有单独的日志文件'}
      cause: {en: 'nacos-client 2.2 has no adapter for Logback 1.3 and later, which Spring Boot 3 brings.', zh: 'nacos-client 2.2 没有适配 Spring Boot 3 自带的 Logback 1.3 以上版本。'}
      remedy: {en: 'It does no harm: the client writes into the log of the application. -Dnacos.logging.default.config.enabled=false silences it.', zh: '可以忽略，客户端日志会写入应用日志。加上 -Dnacos.logging.default.config.enabled=false 后不再提示。'}
      see: https://github.com/alibaba/nacos/issues/10580
    source: {class: 'NacosLogging', versions: '2.2.0–2.3.2'}
    samples:
      - line: 'Load Logback Configuration of Nacos fail, message: Could not initialize Logback Nacos logging from classpath:nacos-logback.xml'
  - id: reasons-applications.logback-cut
    says: {en: 'the Nacos client cannot set up its own log files', zh: 'Nacos 客户端初始化自身日志失败'}
    reason: '^.*Could not initialize (?:Logback|Log4J2) Nacos logging'
    trouble:
      severity: notice
      title: {en: 'the Nacos client cannot set up its own log files', zh: 'Nacos 客户端初始化自身日志失败'}
      cause: {en: 'Its adapter does not fit the log library of the application, e.g. nacos-client 2.2 with the Logback of Spring Boot 3.', zh: '其适配器与应用的日志框架版本不兼容，如 nacos-client 2.2 搭配 Spring Boot 3 的 Logback。'}
      remedy: {en: 'If the application starts, it does no harm to registration or configurations. To remove the error, start with -Dnacos.logging.default.config.enabled=false, or use a newer nacos-client.', zh: '若应用能正常启动，则不影响服务注册和配置读取。启动时加上 -Dnacos.logging.default.config.enabled=false 或升级 nacos-client 即可消除。'}
    source: {class: 'NacosLogging', versions: 'all'}
    samples:
      - line: 'Could not initialize Logback Nacos logging from classpath:shop-logback.xml'
      - line: 'Could not initialize Log4J2 Nacos logging'
  - id: reasons-applications.log4j2-status
    says: {en: 'Log4j2 warns about a logging configuration, probably that of the Nacos client', zh: 'Log4j2 对某个日志配置发出警告，很可能是 Nacos 客户端自带的配置'}
    reason: '^.*(?:The use of package scanning to locate|No Root logger was configured)'
    trouble:
      severity: notice
      title: {en: 'Log4j2 warns about a logging configuration, probably that of the Nacos client', zh: 'Log4j2 对某个日志配置发出警告，很可能是 Nacos 客户端自带的配置'}
      cause: {en: 'The Nacos client loads its own nacos-log4j2.xml, which uses "packages" and has no root logger. Newer versions of Log4j2 warn about both. Your own log4j2.xml can cause the same warnings.', zh: 'Nacos 客户端会加载自带的 nacos-log4j2.xml，其中使用了 packages 且没有 root logger，较新的 Log4j2 会对此告警。应用自己的 log4j2.xml 也可能引起同样的警告。'}
      remedy: {en: 'Start the application with -Dnacos.logging.default.config.enabled=false, or update nacos-client. If the warnings stay, remove "packages" from your own log4j2.xml and give it a Root logger.', zh: '启动时加上 -Dnacos.logging.default.config.enabled=false，或升级 nacos-client。若警告仍在，删除自己 log4j2.xml 中的 packages，并配置 Root logger。'}
      see: https://github.com/alibaba/nacos/issues/12102
    source: {class: 'Log4j2 StatusLogger', versions: 'all'}
    samples:
      - line: 'WARN StatusConsoleListener The use of package scanning to locate plugins is deprecated'
      - line: 'main WARN No Root logger was configured, creating default'
  - id: reasons-applications.logback-twice
    says: {en: 'the log files of the Nacos client are set up twice', zh: 'Nacos 客户端的日志文件被重复配置'}
    reason: '^.*(?:''File'' option has the same value .{1,300}?nacos|_LOG_FILE\] - Collisions detected|Appender named \[(?:CONFIG|NAMING|REMOTE)_LOG_FILE\] could not be found|option has the same value\W{0,8}$|Load Logback Configuration of Nacos fail\W{0,8}$)'
    trouble:
      severity: warning
      title: {en: 'the log files of the Nacos client are set up twice', zh: 'Nacos 客户端的日志文件被重复配置'}
      cause: {en: 'The Nacos client sets up its logs a second time, for example beside Dubbo or with a logback-spring.xml. Logback reports an error. Spring Boot may stop because of it; otherwise only log lines are lost.', zh: 'Nacos 客户端重复初始化了日志，例如同时使用 Dubbo 或 logback-spring.xml。Logback 会报错，Spring Boot 可能因此启动失败；否则只是丢失部分日志。'}
      remedy: {en: 'If the application starts, this is harmless. To get rid of the error, start it with -Dnacos.logging.default.config.enabled=false. The client then writes to the log of the application.', zh: '应用能正常启动则可以忽略。要消除该报错，启动时加上 -Dnacos.logging.default.config.enabled=false，客户端日志会写入应用日志。'}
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
  - id: reasons-applications.curator-missing
    says: {en: 'Curator, the client for ZooKeeper, is missing or has the wrong version', zh: '缺少 ZooKeeper 客户端 Curator，或其版本不对'}
    reason: '^.*(?:NoClassDefFoundError|ClassNotFoundException): ?org[./]apache[./]curator[./]'
    trouble:
      severity: critical
      title: {en: 'Curator, the client for ZooKeeper, is missing or has the wrong version', zh: '缺少 ZooKeeper 客户端 Curator，或其版本不对'}
      cause: {en: 'With Dubbo an address still begins with zookeeper://. Nacos does not need this library.', zh: '使用 Dubbo 时，说明仍有地址以 zookeeper:// 开头。Nacos 不需要该库。'}
      remedy: {en: 'To use Nacos, write nacos://HOST:8848 in dubbo.registry.address, and in config-center and metadata-report if they are set. To use ZooKeeper, add curator-recipes and curator-x-discovery in the version that your Dubbo needs.', zh: '若要用 Nacos，把 dubbo.registry.address 写成 nacos://HOST:8848，已设置的 config-center 和 metadata-report 也一样。若要用 ZooKeeper，按 Dubbo 所需的版本添加 curator-recipes 和 curator-x-discovery。'}
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'java.lang.NoClassDefFoundError: org/apache/curator/framework/CuratorFrameworkFactory'
      - line: 'java.lang.ClassNotFoundException: org.apache.curator.RetryPolicy'
  - id: reasons-applications.archaius-missing
    says: {en: 'Ribbon or Hystrix lacks its library Archaius', zh: 'Ribbon 或 Hystrix 缺少依赖库 Archaius'}
    reason: '^.*(?:NoClassDefFoundError|ClassNotFoundException): ?com[./]netflix[./]config[./]'
    trouble:
      severity: critical
      title: {en: 'Ribbon or Hystrix lacks its library Archaius', zh: 'Ribbon 或 Hystrix 缺少依赖库 Archaius'}
      cause: {en: 'Spring Cloud 2020.0 dropped these libraries, but an older starter still brings a part of them.', zh: 'Spring Cloud 2020.0 移除了这些库，但某个旧的 starter 仍引入了其中一部分。'}
      remedy: {en: 'With Spring Cloud 2020.0 or later use Spring Cloud Alibaba 2021.1 or later, remove versions written by hand from the starters, and add spring-cloud-starter-loadbalancer. With an older Spring Cloud add com.netflix.archaius:archaius-core.', zh: 'Spring Cloud 2020.0 及以后请使用 Spring Cloud Alibaba 2021.1 或更高版本，去掉 starter 上手写的版本号，并添加 spring-cloud-starter-loadbalancer。更早的 Spring Cloud 请添加 com.netflix.archaius:archaius-core。'}
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'java.lang.NoClassDefFoundError: com/netflix/config/CachedDynamicIntProperty'
      - line: 'java.lang.ClassNotFoundException: com.netflix.config.CachedDynamicIntProperty'
  - id: reasons-applications.class-missing
    says: {en: 'a class is missing', zh: '缺少某个类'}
    reason: '^.*(?:NoClassDefFoundError|ClassNotFoundException|NoSuchMethodError): ?(?:''[\w.$<>\[\]]{1,100} )?(?![\w./$]{0,150}Driver\b|(?:org[./]springframework|com[./]alibaba[./](?:cloud|spring|nacos)|com[./]fasterxml|com[./]google|io[./](?:grpc|netty)|org[./]apache[./]http|j\w{2,6})[./])(?<name>[a-z][\w$]{0,60}+[./][\w./$-]{2,200})'
    trouble:
      severity: critical
      title: {en: '{name} is missing', zh: '缺少 {name}'}
      cause: {en: 'The library that has it is not on the classpath, or is there in a version without it.', zh: '类路径中没有包含它的依赖，或依赖的版本中没有它。'}
      remedy: {en: 'In your own application, search the class on Maven Central and add its library; if that is there already, "mvn dependency:tree -Dverbose" shows who brings the other version. On a Nacos server, start once without the jars in plugins/. If it still fails, that release was packed wrongly: take a later one.', zh: '若是自己的应用，在 Maven Central 搜索该类并添加对应依赖；若依赖已存在，用 mvn dependency:tree -Dverbose 查看谁引入了其他版本。在 Nacos 服务端，先移走 plugins/ 中的 jar 启动一次；仍失败则是该版本打包有误，请换用更新的版本。'}
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'java.lang.NoClassDefFoundError: io/prometheus/client/Gauge'
        fields: {name: 'io/prometheus/client/Gauge'}
      - line: 'java.lang.ClassNotFoundException: org.apache.commons.lang3.StringUtils'
        fields: {name: 'org.apache.commons.lang3.StringUtils'}
      - line: 'java.lang.NoSuchMethodError: ''boolean org.apache.commons.lang3.StringUtils.isAnyBlank(java.lang.CharSequence[])'''
        fields: {name: 'org.apache.commons.lang3.StringUtils.isAnyBlank'}
    refuses:
      - 'java.lang.ClassNotFoundException: com.mysql.cj.jdbc.Driver'
      - 'java.lang.NoClassDefFoundError: org/springframework/core/A'
      - 'java.lang.NoClassDefFoundError: Could not initialize class com.example.A'
      - 'java.lang.NoClassDefFoundError: com/alibaba/cloud/a/B'
      - 'java.lang.NoClassDefFoundError: com/alibaba/spring/a/B'
      - 'java.lang.NoClassDefFoundError: com/alibaba/nacos/a/B'
      - 'java.lang.NoClassDefFoundError: com/fasterxml/a/B'
      - 'java.lang.NoClassDefFoundError: com/google/a/B'
      - 'java.lang.NoClassDefFoundError: io/grpc/a/B'
      - 'java.lang.NoClassDefFoundError: io/netty/a/B'
      - 'java.lang.NoClassDefFoundError: org/apache/http/a/B'
      - 'java.lang.NoClassDefFoundError: jakarta/a/B'
  - id: reasons-applications.threads-left
    says: {en: 'Tomcat was stopped while threads still ran', zh: 'Tomcat 停止时仍有线程在运行'}
    reason: '^.*(?:appears to have started a thread named \[.{1,200}\] but has failed to stop it|this web application instance has been stopped already)'
    trouble:
      severity: notice
      title: {en: 'Tomcat was stopped while threads still ran', zh: 'Tomcat 停止时仍有线程在运行'}
      cause: {en: 'That does no harm. When it comes during a start, the start has failed, and the reason is in an earlier error.', zh: '本身无害。若在启动过程中出现，说明启动已经失败，原因在之前的错误中。'}
      remedy: {en: 'Look further up for the first ERROR, or below for "APPLICATION FAILED TO START" and "Caused by".', zh: '向上查找第一个 ERROR，或向下查找 “APPLICATION FAILED TO START” 和 “Caused by”。'}
      see: https://github.com/alibaba/nacos/issues/4124
    source: {class: 'Tomcat', versions: 'all'}
    samples:
      - line: 'The web application [ROOT] appears to have started a thread named [com.alibaba.nacos.naming.beat.sender] but has failed to stop it. This is very likely to create a memory leak. Stack trace of thread:'
      - line: 'java.lang.IllegalStateException: Illegal access: this web application instance has been stopped already. Could not load [com.example.A].'
  - id: reasons-applications.bean-while-ending
    says: {en: 'this process was already ending', zh: '出现该错误时进程已在停止'}
    reason: '^.*Singleton bean creation not allowed while singletons of this factory are in destruction'
    trouble:
      severity: notice
      unless: [starting]
      title: {en: 'this process was already ending', zh: '出现该错误时进程已在停止'}
      cause: {en: 'This error follows a failed start or a stop. It is not their cause.', zh: '它是启动失败或停止的结果，而不是原因。'}
      remedy: {en: 'If nobody stopped it, look further up for the first ERROR.', zh: '若没有人停止它，请向上查找第一个 ERROR。'}
    source: {class: 'Spring', versions: 'all'}
    samples:
      - line: 'org.springframework.beans.factory.BeanCreationNotAllowedException: Error creating bean with name ''orders'': Singleton bean creation not allowed while singletons of this factory are in destruction'
