# reasons-about-applications.yml: what people come with from Java applications that use Nacos: Spring Cloud Alibaba, Dubbo, Seata, Sentinel, gateways
patterns:
  - id: reasons-about-applications.lambda-closed
    says: {en: 'MyBatis-Plus reads a lambda in another way, since Java keeps it closed', zh: 'Java 未开放 lambda，MyBatis-Plus 改用其他方式解析'}
    reason: '^.*(?<!Exception: )Unable to make field private final java\.lang\.Class java\.lang\.invoke\.SerializedLambda\.capturingClass accessible'
    trouble:
      severity: notice
      title: {en: 'MyBatis-Plus reads a lambda in another way, since Java keeps it closed', zh: 'Java 未开放 lambda，MyBatis-Plus 改用其他方式解析'}
      cause: {en: 'Java 16 and later keep java.lang.invoke closed. As a warning this does no harm.', zh: 'Java 16 起不再开放 java.lang.invoke。若只是告警，不影响使用。'}
      remedy: {en: 'There is nothing to do if the query works. Otherwise upgrade MyBatis-Plus, or start Java with --add-opens=java.base/java.lang.invoke=ALL-UNNAMED.', zh: '查询正常则无需处理。否则升级 MyBatis-Plus，或在 Java 启动参数中加上 --add-opens=java.base/java.lang.invoke=ALL-UNNAMED。'}
    source: {class: 'ReflectLambdaMeta', versions: 'all'}
    samples:
      - line: 'Unable to make field private final java.lang.Class java.lang.invoke.SerializedLambda.capturingClass accessible: module java.base does not "opens java.lang.invoke" to unnamed module @1a2b3c4d'
  - id: reasons-about-applications.tomcat-native
    says: {en: 'Tomcat runs without its optional native library', zh: 'Tomcat 未使用可选的本地库'}
    harmless: true
    reason: '^.*(?:tcnative-\d\.(?:dll|so)|Apache Tomcat Native library (?:failed to load|is installed, while Tomcat requires))'
    trouble:
      severity: notice
      title: {en: 'Tomcat runs without its optional native library', zh: 'Tomcat 未使用可选的本地库'}
      cause: {en: 'The library is missing, too old, or built for another processor. Tomcat then uses plain Java.', zh: '该库不存在、版本过旧，或是为其它处理器构建的。Tomcat 会改用纯 Java 实现。'}
      remedy: {en: 'There is nothing to do. If something does not work, look for another error.', zh: '无需处理。若有功能异常，请查找其它错误。'}
    source: {class: 'Tomcat', versions: 'all'}
    samples:
      - line: 'An incompatible version [1.1.0] of the APR based Apache Tomcat Native library is installed, while Tomcat requires version [1.2.0]'
      - line: 'The Apache Tomcat Native library failed to load. The error reported was [none]'
      - line: 'java.lang.UnsatisfiedLinkError: C:\jdk\bin\tcnative-1.dll: Can''t load IA 32-bit .dll on a AMD 64-bit platform'
      - line: 'no libtcnative-1.so in java.library.path'
  - id: reasons-about-applications.sentinel-no-rules
    says: {en: 'Sentinel finds no rules in Nacos, so it limits nothing', zh: 'Sentinel 在 Nacos 中没有读到规则，限流不生效'}
    reason: '^.*(?:converter|Converter) can not convert rules because source is empty'
    trouble:
      severity: notice
      title: {en: 'Sentinel finds no rules in Nacos, so it limits nothing', zh: 'Sentinel 在 Nacos 中没有读到规则，限流不生效'}
      cause: {en: 'The configuration named in spring.cloud.sentinel.datasource does not exist there or is empty. If you have made no rules, this is normal.', zh: 'spring.cloud.sentinel.datasource 指向的配置不存在或为空。若未配置规则，属正常现象。'}
      remedy: {en: 'If you want rules, compare data-id, group-id and namespace (its ID, empty for public) below spring.cloud.sentinel.datasource.NAME.nacos with the console. If the server asks for a login, add username and password.', zh: '若需要规则，将 spring.cloud.sentinel.datasource.名称.nacos 下的 data-id、group-id、namespace（填命名空间 ID，public 留空）与控制台核对。服务端开启鉴权时还需在此设置 username 和 password。'}
      see: https://github.com/alibaba/Sentinel/issues/2267
    source: {class: 'SentinelConverter', versions: 'all'}
    samples:
      - line: 'c.a.c.s.d.converter.SentinelConverter    : converter can not convert rules because source is empty'
      - line: 'Sentinel XmlConverter can not convert rules because source is empty'
  - id: reasons-about-applications.service-unregistered
    says: {en: 'nobody has registered the service that the client asks for', zh: '客户端查询的服务没有注册'}
    reason: '^.*code: ?404 msg: ?service not found: ?(?<name>[^\s,;"<]{1,200})'
    trouble:
      severity: warning
      unless: [starting]
      title: {en: 'nobody has registered the service {name}', zh: '服务 {name} 没有注册'}
      cause: {en: 'Its application does not run, or registers in another namespace or group. Where the name is an address, a load-balanced RestTemplate or Feign was given an address instead of a service. Servers up to 1.0 answer 404 for such a service.', zh: '提供者未启动，或注册在其他命名空间、分组。若名称是 IP 或主机名，说明带负载均衡的 RestTemplate 或 Feign 使用了地址而不是服务名。1.0 及以前的服务端对未注册的服务返回 404。'}
      remedy: {en: 'Start the application that offers it; the message then ends by itself. If it runs, compare namespace and group in the console. For a fixed address use a RestTemplate without @LoadBalanced.', zh: '启动提供者，该提示会自行消失。若已启动，在控制台核对命名空间和分组。访问固定地址时使用不带 @LoadBalanced 的 RestTemplate。'}
      see: https://github.com/alibaba/nacos/issues/1054
    source: {class: 'NamingProxy', versions: '<=1.0'}
    samples:
      - line: 'failed to req API:http://nacos:8848/nacos/v1/ns/instance/list. code:404 msg: service not found: DEFAULT_GROUP@@shop-codegen'
        fields: {name: 'DEFAULT_GROUP@@shop-codegen'}
      - line: 'failed to req API:http://127.0.0.1:8848/nacos/v1/ns/api/srvIPXT. code:404 msg: service not found: DEFAULT_GROUP@@127.0.0.1'
        fields: {name: 'DEFAULT_GROUP@@127.0.0.1'}
  - id: reasons-about-applications.dubbo26-registry
    says: {en: 'Dubbo 2.6 lacks its module for Nacos', zh: 'Dubbo 2.6 缺少 Nacos 注册中心模块'}
    reason: '^.*No such extension com\.alibaba\.dubbo\.registry\.RegistryFactory by name nacos'
    trouble:
      severity: critical
      title: {en: 'Dubbo 2.6 lacks its module for Nacos', zh: 'Dubbo 2.6 缺少 Nacos 注册中心模块'}
      cause: {en: 'The class com.alibaba.dubbo belongs to Dubbo 2.6. The module org.apache.dubbo:dubbo-registry-nacos is for 2.7 and later, so Dubbo 2.6 does not find it.', zh: 'com.alibaba.dubbo 属于 Dubbo 2.6，而 org.apache.dubbo:dubbo-registry-nacos 只适用于 2.7 及以后版本，因此找不到该扩展。'}
      remedy: {en: 'Add com.alibaba:dubbo-registry-nacos:2.6.7 in place of the one of org.apache.dubbo, or change everything to org.apache.dubbo.', zh: '改用 com.alibaba:dubbo-registry-nacos:2.6.7，或整体升级到 org.apache.dubbo。'}
      see: https://github.com/alibaba/nacos/issues/1193
    source: {class: 'ExtensionLoader', versions: '2.6'}
    samples:
      - line: 'Caused by: java.lang.IllegalStateException: No such extension com.alibaba.dubbo.registry.RegistryFactory by name nacos'
      - line: 'No such extension com.alibaba.dubbo.registry.RegistryFactory by name nacos, possible causes:'
  - id: reasons-about-applications.dubbo26-library
    says: {en: 'parts for Dubbo 2.6 and for a later Dubbo are mixed', zh: '混用了 Dubbo 2.6 与更高版本的组件'}
    reason: '^.*(?:NoSuchMethodError|NoClassDefFoundError|ClassNotFoundException): ?''?(?:[\w.$]{1,80} )?(?<name>com[./]alibaba[./]dubbo[./][\w./$]{1,160})'
    trouble:
      severity: critical
      title: {en: 'parts for Dubbo 2.6 and for a later Dubbo are mixed: {name}', zh: '混用了 Dubbo 2.6 与更高版本的组件：{name}'}
      cause: {en: 'Since 2.7 the classes of Dubbo are called org.apache.dubbo. A library that asks for com.alibaba.dubbo was built for 2.6.', zh: 'Dubbo 从 2.7 起包名改为 org.apache.dubbo。仍引用 com.alibaba.dubbo 的依赖面向 2.6。'}
      remedy: {en: 'The first line "at ..." below shows the library. Take its version for Apache Dubbo or remove it. If you stay with 2.6, use com.alibaba:dubbo and com.alibaba:dubbo-registry-nacos only.', zh: '下面第一行 at 指出是哪个依赖。换成支持 Apache Dubbo 的版本或移除它。若继续使用 2.6，只引入 com.alibaba:dubbo 和 com.alibaba:dubbo-registry-nacos。'}
      see: https://github.com/alibaba/spring-cloud-alibaba/issues/970
    source: {class: 'Dubbo', versions: 'all'}
    samples:
      - line: 'Caused by: java.lang.NoSuchMethodError: com.alibaba.dubbo.rpc.RpcContext.getContext()Lcom/alibaba/dubbo/rpc/RpcContext;'
        fields: {name: 'com.alibaba.dubbo.rpc.RpcContext.getContext'}
      - line: 'java.lang.NoClassDefFoundError: com/alibaba/dubbo/registry/support/ServiceInstanceRegistry'
        fields: {name: 'com/alibaba/dubbo/registry/support/ServiceInstanceRegistry'}
      - line: "java.lang.NoSuchMethodError: 'void com.alibaba.dubbo.common.logger.LoggerAdapter.setLevel(com.alibaba.dubbo.common.logger.Level)'"
        fields: {name: 'com.alibaba.dubbo.common.logger.LoggerAdapter.setLevel'}
      - line: 'Caused by: java.lang.ClassNotFoundException: com.alibaba.dubbo.common.URL'
        fields: {name: 'com.alibaba.dubbo.common.URL'}
  - id: reasons-about-applications.dubbo3-client1
    says: {en: 'Dubbo 3 needs version 2 of the Nacos client', zh: 'Dubbo 3 需要 2.x 版本的 nacos-client'}
    reason: '^.*NoSuchMethodError: ?''?(?:boolean )?com\.alibaba\.nacos\.api\.config\.ConfigService\.publishConfigCas'
    trouble:
      severity: critical
      title: {en: 'Dubbo 3 needs version 2 of the Nacos client', zh: 'Dubbo 3 需要 2.x 版本的 nacos-client'}
      cause: {en: 'An older nacos-client (1.x) is in the application, as Spring Cloud Alibaba up to 2021.0.1 brings it.', zh: '应用中的 nacos-client 是 1.x，Spring Cloud Alibaba 2021.0.1 及以前默认引入该版本。'}
      remedy: {en: 'Set com.alibaba.nacos:nacos-client to 2.x in dependencyManagement, and see with "mvn dependency:tree -Dincludes=com.alibaba.nacos" that it is the only one. The server has to be 2.x too, with port 9848 open.', zh: '在 dependencyManagement 中将 com.alibaba.nacos:nacos-client 设为 2.x，并用 mvn dependency:tree -Dincludes=com.alibaba.nacos 确认只有一个版本。服务端也需为 2.x，并开放 9848 端口。'}
      see: https://github.com/apache/dubbo/issues/8130
    source: {class: 'NacosConfigServiceWrapper', versions: '>=3.0'}
    samples:
      - line: 'java.lang.NoSuchMethodError: com.alibaba.nacos.api.config.ConfigService.publishConfigCas(Ljava/lang/String;Ljava/lang/String;Ljava/lang/String;Ljava/lang/String;)Z'
      - line: "java.lang.NoSuchMethodError: 'boolean com.alibaba.nacos.api.config.ConfigService.publishConfigCas(java.lang.String, java.lang.String, java.lang.String, java.lang.String)'"
  - id: reasons-about-applications.dubbo-metadata-call
    says: {en: 'a Dubbo of another kind asks Spring Cloud Dubbo for metadata that it does not have', zh: '其他类型的 Dubbo 向 Spring Cloud Dubbo 查询它没有的元数据'}
    reason: '^.*Service not found: ?com\.alibaba\.cloud\.dubbo\.service\.DubboMetadataService'
    trouble:
      severity: notice
      title: {en: 'another Dubbo version asks Spring Cloud Dubbo for metadata that it does not have', zh: '其他类型的 Dubbo 向 Spring Cloud Dubbo 查询它没有的元数据'}
      cause: {en: 'Dubbo 2.7.13 and dubbo-admin ask each provider for getMetadataInfo; spring-cloud-starter-dubbo does not offer it. Calls of your own services keep working.', zh: 'Dubbo 2.7.13 和 dubbo-admin 会调用提供者的 getMetadataInfo，而 spring-cloud-starter-dubbo 没有该方法。业务调用不受影响。'}
      remedy: {en: 'There is nothing to do if your calls work. To end the message give all applications the same version of Dubbo (2.7.8 with spring-cloud-starter-dubbo).', zh: '若业务调用正常，无需处理。要消除该提示，让所有应用使用相同的 Dubbo 版本（spring-cloud-starter-dubbo 对应 2.7.8）。'}
      see: https://github.com/apache/dubbo/issues/8498
    source: {class: 'DecodeableRpcInvocation', versions: '2.7'}
    samples:
      - line: 'java.lang.IllegalArgumentException: Service not found:com.alibaba.cloud.dubbo.service.DubboMetadataService, getMetadataInfo'
      - line: '[DUBBO] Decode rpc invocation failed: Service not found:com.alibaba.cloud.dubbo.service.DubboMetadataService, getMetadataInfo, dubbo version: 2.7.13, current host: 10.0.0.1'
  - id: reasons-about-applications.spring-cloud-dubbo
    says: {en: 'spring-cloud-starter-dubbo could not be set up', zh: 'spring-cloud-starter-dubbo 初始化失败'}
    reason: '^.*(?:Error creating bean with name ''(?:targeterBeanPostProcessor|com\.alibaba\.cloud\.dubbo\.)|\bat com\.alibaba\.cloud\.dubbo\.\S{1,120}DubboServiceMetadataRepository\.)'
    trouble:
      severity: critical
      wraps: true
      title: {en: 'spring-cloud-starter-dubbo could not be set up', zh: 'spring-cloud-starter-dubbo 初始化失败'}
      cause: {en: 'It works with Dubbo 2.7 and the Spring Cloud Alibaba of its own version only, and is no longer developed.', zh: '它只适用于 Dubbo 2.7 和同版本的 Spring Cloud Alibaba，并已停止维护。'}
      remedy: {en: 'With Dubbo 3 remove spring-cloud-starter-dubbo and take org.apache.dubbo:dubbo-spring-boot-starter with dubbo.registry.address=nacos://HOST:8848. With Dubbo 2.7 let spring-cloud-alibaba-dependencies set all versions.', zh: '使用 Dubbo 3 时，移除 spring-cloud-starter-dubbo，改用 org.apache.dubbo:dubbo-spring-boot-starter，并设置 dubbo.registry.address=nacos://主机:8848。使用 Dubbo 2.7 时，版本统一由 spring-cloud-alibaba-dependencies 管理。'}
      see: https://github.com/apache/dubbo/issues/9064
    source: {class: 'DubboServiceMetadataRepository', versions: 'all'}
    samples:
      - line: "Error creating bean with name 'targeterBeanPostProcessor' defined in class path resource [com/alibaba/cloud/dubbo/autoconfigure/DubboOpenFeignAutoConfiguration.class]: Unsatisfied dependency"
      - line: "Error creating bean with name 'com.alibaba.cloud.dubbo.service.DubboMetadataServiceProxy': Unsatisfied dependency expressed through constructor parameter 2"
      - line: 'at com.alibaba.cloud.dubbo.metadata.repository.DubboServiceMetadataRepository.initSubscribedServices(DubboServiceMetadataRepository.java:200)'
  - id: reasons-about-applications.spring-too-new
    says: {en: 'a library of Spring is too new for this Spring Boot', zh: 'Spring 依赖的版本对当前 Spring Boot 过新'}
    reason: '^.*class path resource \[(?<name>(?:org/springframework|com/alibaba)/[\w/$]{1,200})\.class\].{0,200}Unsupported class file major version [56]\d'
    trouble:
      severity: critical
      title: {en: 'a library is too new for this Spring Boot: {name}', zh: '依赖版本对当前 Spring Boot 过新：{name}'}
      cause: {en: 'The library was built for Java 17 and Spring Boot 3, the application uses Spring Boot 2. Your own java.version is not the cause.', zh: '该依赖面向 Java 17 和 Spring Boot 3，而应用使用 Spring Boot 2，与自己设置的 java.version 无关。'}
      remedy: {en: 'Take Spring Boot, Spring Cloud and Spring Cloud Alibaba from one row: Boot 2.4 with 2020.0 and 2021.1, Boot 2.6 with 2021.0 and 2021.0.5.0, Boot 3.2 with 2023.0 and 2023.0.1.0.', zh: '三者使用对照表同一行的版本：Boot 2.4 对应 Cloud 2020.0 和 Alibaba 2021.1，Boot 2.6 对应 2021.0 和 2021.0.5.0，Boot 3.2 对应 2023.0 和 2023.0.1.0。'}
      see: https://github.com/alibaba/nacos/issues/13074
    source: {class: 'SimpleMetadataReader', versions: 'all'}
    samples:
      - line: 'ASM ClassReader failed to parse class file - probably due to a new Java class file version that isn''t supported yet: class path resource [org/springframework/cloud/client/serviceregistry/AutoServiceRegistrationConfiguration.class]; nested exception is java.lang.IllegalArgumentException: Unsupported class file major version 61'
        fields: {name: 'org/springframework/cloud/client/serviceregistry/AutoServiceRegistrationConfiguration'}
      - line: 'class path resource [com/alibaba/cloud/nacos/NacosConfigAutoConfiguration.class]; nested exception is java.lang.IllegalArgumentException: Unsupported class file major version 61'
        fields: {name: 'com/alibaba/cloud/nacos/NacosConfigAutoConfiguration'}
    refuses:
      - 'ASM ClassReader failed to parse class file: file [/srv/app/target/classes/com/acme/App.class]; nested exception is java.lang.IllegalArgumentException: Unsupported class file major version 61'
  - id: reasons-about-applications.boot4
    says: {en: 'this Spring Cloud Alibaba does not work with Spring Boot 4', zh: '当前 Spring Cloud Alibaba 不支持 Spring Boot 4'}
    reason: '^.*Unable to instantiate factory class \[com\.alibaba\.cloud\.[\w.$]{1,160}\] for factory type \[org\.springframework\.boot\.'
    trouble:
      severity: critical
      title: {en: 'this Spring Cloud Alibaba does not fit the Spring Boot of the application', zh: 'Spring Cloud Alibaba 与应用的 Spring Boot 版本不匹配'}
      cause: {en: 'Spring Boot 4 moved classes that Spring Cloud Alibaba 2025.0 and earlier still look for in their old place.', zh: 'Spring Boot 4 移动了部分类，而 Spring Cloud Alibaba 2025.0 及以前版本仍在原位置查找。'}
      remedy: {en: 'With Spring Boot 4.0 set spring-cloud-alibaba-dependencies to 2025.1.0.0 and Spring Cloud to 2025.1. With Spring Boot 3.5 use 2025.0.0.0.', zh: 'Spring Boot 4.0 使用 spring-cloud-alibaba-dependencies 2025.1.0.0 和 Spring Cloud 2025.1；Spring Boot 3.5 使用 2025.0.0.0。'}
      see: https://github.com/alibaba/nacos/issues/13990
    source: {class: 'SpringFactoriesLoader', versions: 'all'}
    samples:
      - line: 'java.lang.IllegalArgumentException: Unable to instantiate factory class [com.alibaba.cloud.nacos.configdata.NacosConfigDataMissingEnvironmentPostProcessor] for factory type [org.springframework.boot.env.EnvironmentPostProcessor]'
  - id: reasons-about-applications.registration-constructor
    says: {en: 'Spring Cloud Alibaba and Spring Cloud are of different generations', zh: 'Spring Cloud Alibaba 与 Spring Cloud 版本不匹配'}
    reason: '^.*serviceregistry\.AbstractAutoServiceRegistration\.<init>\(L?org[./]springframework'
    trouble:
      severity: critical
      title: {en: 'Spring Cloud Alibaba and Spring Cloud are of different generations', zh: 'Spring Cloud Alibaba 与 Spring Cloud 版本不匹配'}
      cause: {en: 'The part that registers at Nacos was built for another Spring Cloud than the one in the application. Often Spring Boot was upgraded without the others.', zh: '负责注册的组件面向其他版本的 Spring Cloud。常见于只升级了 Spring Boot。'}
      remedy: {en: 'Take all three from one row: Boot 4.0 with Spring Cloud 2025.1 and Alibaba 2025.1.0.0, Boot 3.5 with 2025.0 and 2025.0.0.0, Boot 3.2 with 2023.0 and 2023.0.1.0, Boot 2.6 with 2021.0 and 2021.0.5.0.', zh: '三者使用同一行的版本：Boot 4.0 对应 Cloud 2025.1 和 Alibaba 2025.1.0.0，Boot 3.5 对应 2025.0 和 2025.0.0.0，Boot 3.2 对应 2023.0 和 2023.0.1.0，Boot 2.6 对应 2021.0 和 2021.0.5.0。'}
      see: https://github.com/alibaba/spring-cloud-alibaba/issues/4183
    source: {class: 'NacosAutoServiceRegistration', versions: 'all'}
    samples:
      - line: "'void org.springframework.cloud.client.serviceregistry.AbstractAutoServiceRegistration.<init>(org.springframework.cloud.client.serviceregistry.ServiceRegistry, org.springframework.cloud.client.serviceregistry.AutoServiceRegistrationProperties)'"
      - line: 'java.lang.NoSuchMethodError: org.springframework.cloud.client.serviceregistry.AbstractAutoServiceRegistration.<init>(Lorg/springframework/cloud/client/serviceregistry/ServiceRegistry;)V'
    refuses:
      - 'at org.springframework.cloud.client.serviceregistry.AbstractAutoServiceRegistration.<init>(AbstractAutoServiceRegistration.java:77)'
  - id: reasons-about-applications.no-value-bound
    says: {en: 'the program asked Spring for settings that are not there', zh: '程序向 Spring 读取的配置不存在'}
    reason: '^.*NoSuchElementException: No value bound'
    trouble:
      severity: critical
      title: {en: 'the program asked Spring for settings that are not there', zh: '程序向 Spring 读取的配置不存在'}
      cause: {en: 'With spring.config.import=nacos:... below it is mostly spring.cloud.nacos.config: it has to be in a file that is read before Nacos.', zh: '使用 spring.config.import=nacos:... 时，通常缺少 spring.cloud.nacos.config，它必须写在先于 Nacos 读取的本地文件中。'}
      remedy: {en: 'The first frames below name the code that asked. If it is Spring Cloud Alibaba, write spring.cloud.nacos.config.server-addr=HOST:8848 into the application.yml inside the application, not into Nacos or a file of another profile. Otherwise add the settings that this code reads.', zh: '下方最前面的堆栈指出了读取配置的代码。若是 Spring Cloud Alibaba，请把 spring.cloud.nacos.config.server-addr=主机:8848 写入应用内的 application.yml，不要写在 Nacos 或其他 profile 的文件中。否则请补上该代码读取的配置。'}
      see: https://github.com/alibaba/spring-cloud-alibaba/issues/4067
    source: {class: 'BindResult', versions: 'all'}
    samples:
      - line: 'java.util.NoSuchElementException: No value bound'
  - id: reasons-about-applications.shaded-class
    says: {en: 'a class inside the Nacos client cannot be loaded', zh: '无法加载 nacos-client 内部的类'}
    reason: '^.*(?:NoClassDefFoundError|ClassNotFoundException): ?com[./]alibaba[./]nacos[./]shaded[./](?!io[./]grpc[./]census|io\.grpc\.override\.|io\.perfmark\.impl\.|io\.grpc\.\w{1,9}\.\w{0,40}ChannelProvider)(?<name>[\w./$]{1,200})'
    trouble:
      severity: critical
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
    says: {en: 'the Nacos client is not in the application', zh: '应用中没有 nacos-client'}
    reason: '^.*(?:NoClassDefFoundError|ClassNotFoundException): ?com[./]alibaba[./]nacos[./]api[./](?:exception[./]NacosException|NacosFactory|PropertyKeyConst)\b'
    trouble:
      severity: critical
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
  - id: reasons-about-applications.feign-hystrix
    says: {en: 'this Spring Cloud Alibaba still looks for Hystrix, which Spring Cloud no longer has', zh: '当前 Spring Cloud Alibaba 依赖 Hystrix，而 Spring Cloud 已将其移除'}
    reason: '^.*(?:NoClassDefFoundError|ClassNotFoundException): ?feign[./]hystrix[./]'
    trouble:
      severity: critical
      title: {en: 'something still looks for Hystrix, which Spring Cloud no longer has', zh: '有组件仍依赖 Hystrix，而 Spring Cloud 已将其移除'}
      cause: {en: 'Spring Cloud 2020.0 and later have no Hystrix. Sentinel of Spring Cloud Alibaba 2.2 needs it as soon as a Feign client names a fallback.', zh: 'Spring Cloud 2020.0 起不再包含 Hystrix。Spring Cloud Alibaba 2.2 的 Sentinel 在 Feign 设置 fallback 时需要它。'}
      remedy: {en: 'Use Spring Cloud Alibaba 2021.1 or later. In your own code import org.springframework.cloud.openfeign.FallbackFactory instead of the one in feign.hystrix.', zh: '升级到 Spring Cloud Alibaba 2021.1 或以后版本。自己的代码改为引入 org.springframework.cloud.openfeign.FallbackFactory，不再使用 feign.hystrix 下的类。'}
      see: https://github.com/alibaba/Sentinel/issues/1954
    source: {class: 'SentinelFeign', versions: '2.2'}
    samples:
      - line: 'Caused by: java.lang.NoClassDefFoundError: feign/hystrix/FallbackFactory$Default'
      - line: 'java.lang.ClassNotFoundException: feign.hystrix.FallbackFactory'
  - id: reasons-about-applications.context-support-old
    says: {en: 'spring-context-support of Alibaba is too old', zh: 'com.alibaba.spring:spring-context-support 版本过低'}
    reason: '^.*NoSuchMethodError: ?''?(?:[\w.\[\]]{1,60} )?(?:com\.alibaba\.spring\.|org\.apache\.dubbo\.config\.spring\.beans\.factory\.annotation\.ReferenceAnnotationBeanPostProcessor\.setClassValuesAsString)'
    trouble:
      severity: critical
      title: {en: 'the library com.alibaba.spring:spring-context-support is too old', zh: 'com.alibaba.spring:spring-context-support 版本过低'}
      cause: {en: 'nacos-spring-context 1.x and Dubbo 2.7.13 and later need 1.0.11; another dependency brings an older one.', zh: 'nacos-spring-context 1.x 和 Dubbo 2.7.13 及以后版本需要 1.0.11，而其他依赖引入了旧版本。'}
      remedy: {en: 'Set com.alibaba.spring:spring-context-support to 1.0.11 in dependencyManagement. In Dubbo 2.7 use 2.7.13 or later with it.', zh: '在 dependencyManagement 中将 com.alibaba.spring:spring-context-support 设为 1.0.11，Dubbo 2.7 同时使用 2.7.13 或以后版本。'}
      see: https://github.com/alibaba/nacos/issues/8070
    source: {class: 'spring-context-support', versions: '<1.0.11'}
    samples:
      - line: 'java.lang.NoSuchMethodError: com.alibaba.spring.util.BeanUtils.getBeanNames(Lorg/springframework/beans/factory/config/ConfigurableListableBeanFactory;Ljava/lang/Class;)[Ljava/lang/String;'
      - line: 'Caused by: java.lang.NoSuchMethodError: org.apache.dubbo.config.spring.beans.factory.annotation.ReferenceAnnotationBeanPostProcessor.setClassValuesAsString(Z)V'
      - line: "java.lang.NoSuchMethodError: 'java.lang.String[] com.alibaba.spring.util.BeanUtils.getBeanNames(org.springframework.beans.factory.ListableBeanFactory, java.lang.Class)'"
  - id: reasons-about-applications.starter-boot3
    says: {en: 'the Nacos starter is not made for Spring Boot 3', zh: '当前 Nacos starter 不支持 Spring Boot 3'}
    reason: '^.*(?:NoClassDefFoundError|ClassNotFoundException): ?org[./]springframework[./]beans[./]factory[./]config[./]InstantiationAwareBeanPostProcessorAdapter'
    trouble:
      severity: critical
      title: {en: 'a library in the application is not made for Spring Boot 3', zh: '应用中的某个依赖不支持 Spring Boot 3'}
      cause: {en: 'Spring 6 removed this class. With Nacos it is mostly nacos-config-spring-boot-starter or nacos-discovery-spring-boot-starter 0.2, or Dubbo 2.7.', zh: 'Spring 6 移除了该类。常见于 nacos-config-spring-boot-starter、nacos-discovery-spring-boot-starter 0.2 或 Dubbo 2.7。'}
      remedy: {en: 'If you use nacos-config-spring-boot-starter or nacos-discovery-spring-boot-starter, take version 0.3.0-RC. If the error stays, change to spring-cloud-starter-alibaba-nacos-config of the row of your Spring Boot (3.2: 2023.0.1.0, 3.5: 2025.0.0.0). It needs nothing else of Spring Cloud.', zh: '将上述 starter 升级到 0.3.0-RC。若仍报错，改用与 Spring Boot 对应的 spring-cloud-starter-alibaba-nacos-config（3.2 对应 2023.0.1.0，3.5 对应 2025.0.0.0），无需引入其他 Spring Cloud 组件。'}
      see: https://github.com/nacos-group/nacos-spring-project/issues/345
    source: {class: 'nacos-spring-context', versions: 'all'}
    samples:
      - line: 'java.lang.NoClassDefFoundError: org/springframework/beans/factory/config/InstantiationAwareBeanPostProcessorAdapter'
      - line: 'java.lang.ClassNotFoundException: org.springframework.beans.factory.config.InstantiationAwareBeanPostProcessorAdapter'
  - id: reasons-about-applications.injected-type
    says: {en: '@NacosInjected asks for a part of Nacos that is not switched on', zh: '@NacosInjected 注入的类型未启用'}
    reason: '^.*Only support to inject types\[.{0,400}actual injected type \[(?:interface )?(?<name>[\w.$]{1,160})\]'
    trouble:
      severity: critical
      title: {en: '@NacosInjected cannot give a {name}, because that part is not switched on', zh: '@NacosInjected 无法注入 {name}，对应功能未启用'}
      cause: {en: 'nacos-config-spring-boot-starter gives ConfigService, nacos-discovery-spring-boot-starter gives NamingService. The one for this type is missing.', zh: 'nacos-config-spring-boot-starter 提供 ConfigService，nacos-discovery-spring-boot-starter 提供 NamingService，此处缺少对应的依赖。'}
      remedy: {en: 'For NamingService add nacos-discovery-spring-boot-starter and set nacos.discovery.server-addr, for ConfigService add nacos-config-spring-boot-starter and set nacos.config.server-addr.', zh: '注入 NamingService：添加 nacos-discovery-spring-boot-starter 并设置 nacos.discovery.server-addr。注入 ConfigService：添加 nacos-config-spring-boot-starter 并设置 nacos.config.server-addr。'}
      see: https://github.com/alibaba/nacos/issues/1266
    source: {class: 'AnnotationNacosInjectedBeanPostProcessor', versions: 'all'}
    samples:
      - line: 'Caused by: java.lang.UnsupportedOperationException: Only support to inject types[[interface com.alibaba.nacos.api.config.ConfigService]] instance , however actual injected type [interface com.alibaba.nacos.api.naming.NamingService] in member[private com.alibaba.nacos.api.naming.NamingService com.acme.DemoApplication.namingService]'
        fields: {name: 'com.alibaba.nacos.api.naming.NamingService'}
  - id: reasons-about-applications.seata-type
    says: {en: 'Seata does not know where its settings or its servers are', zh: 'Seata 没有设置配置中心或注册中心类型'}
    reason: '^.*(?<name>config|registry) type can ?not be null'
    trouble:
      severity: critical
      title: {en: 'Seata does not know where its settings or its servers are: seata.{name}.type is empty', zh: 'Seata 的 seata.{name}.type 为空'}
      cause: {en: 'Neither application.yml nor registry.conf names a type. With only seata-all in the application (not the starter) application.yml is not read.', zh: 'application.yml 和 registry.conf 都没有设置类型。只引入 seata-all 而没有 starter 时，不会读取 application.yml。'}
      remedy: {en: 'Set seata.config.type and seata.registry.type (nacos or file) and use seata-spring-boot-starter. With seata-all put registry.conf into src/main/resources with type = "nacos" in both parts.', zh: '使用 seata-spring-boot-starter，并设置 seata.config.type 和 seata.registry.type（nacos 或 file）。使用 seata-all 时，将 registry.conf 放入 src/main/resources，两部分都写明 type = "nacos"。'}
      see: https://github.com/apache/incubator-seata/issues/3266
    source: {class: 'ConfigurationFactory', versions: 'all'}
    samples:
      - line: 'io.seata.common.exception.NotSupportYetException: config type can not be null'
        fields: {name: 'config'}
      - line: 'org.apache.seata.common.exception.NotSupportYetException: registry type can not be null'
        fields: {name: 'registry'}
  - id: reasons-about-applications.seata-store-empty
    says: {en: 'the Seata server finds no settings for its database', zh: 'Seata 服务端没有读到数据库配置'}
    reason: '^.*the \{(?<name>store\.db\.[\w.-]{1,60})\} can''?t be empty'
    trouble:
      severity: critical
      title: {en: 'the Seata server finds no value for {name}', zh: 'Seata 服务端没有读到 {name}'}
      cause: {en: 'It read its settings from a different place than where you wrote them. With Nacos it is most often the namespace: "public" has to be written as an empty text.', zh: '读取的位置与写入的位置不同。使用 Nacos 时多为命名空间问题：public 必须写成空字符串。'}
      remedy: {en: 'In the part "config" of registry.conf or application.yml set namespace to "" for public, else to the ID of the namespace, and group to the group in the console (SEATA_GROUP). Look there for {name}, or for it inside seataServer.properties.', zh: '在 registry.conf 或 application.yml 的 config 部分，public 的 namespace 写 ""，其他写命名空间 ID，group 与控制台一致（SEATA_GROUP）。然后在控制台查找 {name}，或在 seataServer.properties 内查找。'}
      see: https://github.com/apache/incubator-seata/issues/1872
    source: {class: 'AbstractDataSourceProvider', versions: 'all'}
    samples:
      - line: "io.seata.common.exception.StoreException: the {store.db.driver-class-name} can't be empty."
        fields: {name: 'store.db.driver-class-name'}
      - line: "io.seata.common.exception.StoreException: the {store.db.url} can't be empty"
        fields: {name: 'store.db.url'}
      - line: 'java.lang.RuntimeException: the {store.db.driver-class-name} can''t be empty'
        fields: {name: 'store.db.driver-class-name'}
      - line: 'org.apache.seata.common.exception.StoreException: the {store.db.url} can''t be empty'
        fields: {name: 'store.db.url'}
  - id: reasons-about-applications.seata-store-mode
    says: {en: 'the Seata server was given a store mode that does not exist', zh: 'Seata 服务端的 store.mode 无效'}
    reason: '^.*unknown (?<key>store|session|lock) mode: ?(?<name>\S{1,80})'
    trouble:
      severity: critical
      title: {en: 'Seata knows no {key} mode "{name}"', zh: 'Seata 不支持的 {key} 模式：{name}'}
      cause: {en: 'store.mode takes file, db or redis, in 2.0 and later raft too. Scripts of 0.5 take the mode as a parameter at a fixed place.', zh: 'store.mode 只能是 file、db、redis，2.0 起还支持 raft。0.5 的脚本按固定位置读取该参数。'}
      remedy: {en: 'Set store.mode=db (seata.store.mode in application.yml), or start with: seata-server.sh -m db', zh: '设置 store.mode=db（application.yml 中为 seata.store.mode），或以 seata-server.sh -m db 启动。'}
      see: https://github.com/apache/incubator-seata-samples/issues/105
    source: {class: 'StoreMode', versions: 'all'}
    samples:
      - line: 'Exception in thread "main" java.lang.IllegalArgumentException: unknown store mode:file_store/data'
        fields: {key: 'store', name: 'file_store/data'}
      - line: 'java.lang.IllegalArgumentException: unknown session mode:mysql'
        fields: {key: 'session', name: 'mysql'}
      - line: 'java.lang.IllegalArgumentException: unknown lock mode:mysql'
        fields: {key: 'lock', name: 'mysql'}
  - id: reasons-about-applications.pool-refresh
    says: {en: 'Spring cannot write the settings into the database pool', zh: 'Spring 无法把配置写入数据库连接池'}
    reason: '^.*(?:Failed to bind properties under ''(?<name>spring\.datasource[\w.\[\]-]{0,80})'' to javax\.sql\.DataSource|Could not bind properties to ''(?:Druid)?DataSource(?:Wrapper)?'' : prefix=[\w.-]{1,80}|Unable to get value for property connection(?![\w.-]))'
    trouble:
      severity: warning
      title: {en: 'Spring cannot write the settings into the database pool', zh: 'Spring 无法把配置写入数据库连接池'}
      cause: {en: 'If the application already ran, a configuration in Nacos was changed: Spring then closes the pool and writes all its settings again, which Druid does not allow. If it was starting, one value does not fit, the driver is missing, or the database does not answer.', zh: '若应用已在运行，说明 Nacos 中的配置有改动：Spring 会关闭连接池并重新写入全部配置，而 Druid 不允许这样做。若在启动过程中，则是某个值无效、缺少驱动，或数据库没有响应。'}
      remedy: {en: 'If it came after a change in Nacos: add the exact class of the pool bean to spring.cloud.refresh.never-refreshable (with a Druid starter its DruidDataSourceWrapper, with the package; a parent class does not count) and restart. At a start: read "Reason:" or the last "Caused by:".', zh: '若出现在 Nacos 配置变更之后：把连接池 Bean 的实际类名加入 spring.cloud.refresh.never-refreshable（使用 Druid starter 时为带包名的 DruidDataSourceWrapper，写父类无效），然后重启。启动时出现：查看 Reason: 或最后一个 Caused by。'}
      see: https://github.com/alibaba/nacos/issues/3098
    source: {class: 'ConfigurationPropertiesRebinder', versions: 'all'}
    samples:
      - line: 'Caused by: java.lang.IllegalStateException: Unable to get value for property connection'
      - line: 'Error creating bean with name ''shopPool'': Could not bind properties to ''DruidDataSourceWrapper'' : prefix=spring.datasource.druid'
      - line: "org.springframework.boot.context.properties.bind.BindException: Failed to bind properties under 'spring.datasource.druid' to javax.sql.DataSource"
        fields: {name: 'spring.datasource.druid'}
      - line: "Error creating bean with name 'tdDataSource': Could not bind properties to 'DataSource' : prefix=spring.datasource.druid.td, ignoreInvalidFields=false, ignoreUnknownFields=true"
  - id: reasons-about-applications.goaway-stream
    says: {en: 'the other side closed a gRPC connection while a request was under way', zh: '请求进行中，对端关闭了 gRPC 连接'}
    reason: '^.*Cannot create stream \d{1,12} greater than Last-Stream-ID \d{1,12} from GOAWAY'
    trouble:
      severity: notice
      title: {en: 'the other side closed a gRPC connection while a request was under way', zh: '请求进行中，对端关闭了 gRPC 连接'}
      cause: {en: 'A Nacos server that stops, or a proxy or load balancer in between that ends connections after some time, closes connections this way. The client opens a new connection.', zh: 'Nacos 服务端停止，或中间的代理、负载均衡到期断开连接时会这样通知。客户端会重新连接。'}
      remedy: {en: 'There is nothing to do if it came once. If it happens at regular intervals, raise the lifetime of connections in the proxy, or let clients reach port 9848 directly.', zh: '偶尔出现无需处理。若按固定间隔出现，调大代理的连接最长时间，或让客户端直连 9848 端口。'}
      see: https://github.com/alibaba/nacos/issues/12298
    source: {class: 'gRPC Netty', versions: '>=2.0'}
    samples:
      - line: 'error: Cannot create stream 545225 greater than Last-Stream-ID 545223 from GOAWAY.'
      - line: 'io.grpc.StatusRuntimeException: INTERNAL: http2 exception: Cannot create stream 7 greater than Last-Stream-ID 5 from GOAWAY.'
  - id: reasons-about-applications.mcp-protocol
    says: {en: 'an MCP server in Nacos speaks another protocol than the client was set to', zh: 'Nacos 中 MCP 服务的协议与客户端设置不一致'}
    reason: '^.*Protocol of mcp server: ?(?<name>[^,]{1,120}), ?version ?: ?[^\s,]{0,60} must be (?<state>sse|streamable)'
    trouble:
      severity: critical
      title: {en: 'the MCP server {name} is not in Nacos with the protocol {state}', zh: 'Nacos 中 MCP 服务 {name} 的协议不是 {state}'}
      cause: {en: 'The client takes only servers whose entry in the MCP list names that protocol. An HTTP service that Nacos turned into an MCP server may be there with another one.', zh: '客户端只接受 MCP 列表中协议为该值的服务。由 Nacos 将存量 HTTP 服务转换的 MCP 服务，其协议可能不同。'}
      remedy: {en: 'Look up the protocol of {name} in the MCP list of the console, and use the client for that protocol (sse or streamable). A server converted by Nacos is reached through a gateway, such as Higress or the Nacos MCP router.', zh: '在控制台 MCP 列表查看 {name} 的协议，改用对应协议（sse 或 streamable）的客户端。由 Nacos 转换的服务需通过网关访问，例如 Higress 或 nacos-mcp-router。'}
      see: https://github.com/spring-ai-alibaba/spring-ai-extensions/issues/132
    source: {class: 'NacosMcpClient', versions: '>=3.0'}
    samples:
      - line: '[Nacos Mcp Async Client] Protocol of mcp server:weather, version :1.0.0 must be streamable'
        fields: {name: 'weather', state: 'streamable'}
      - line: '[Nacos Mcp Sync Client] Protocol of mcp server:weather, version :1.0.0 must be sse'
        fields: {name: 'weather', state: 'sse'}
  - id: reasons-about-applications.gateway-filter-arguments
    says: {en: 'a filter in a route of the gateway lacks an argument', zh: '网关路由中的过滤器缺少参数'}
    reason: '^.*\bat org\.springframework\.cloud\.gateway\.filter\.factory\.(?<name>\w{1,60})GatewayFilterFactory\.apply\('
    trouble:
      severity: warning
      title: {en: 'the gateway could not set up the filter {name} of a route, usually because an argument is missing', zh: '网关无法创建路由中的过滤器 {name}，通常是缺少参数'}
      cause: {en: 'The gateway fails here while it builds its routes. One wrong route can stop all of them from being renewed.', zh: '网关在构建路由时于此处失败。一条错误的路由会导致全部路由无法刷新。'}
      remedy: {en: 'Correct {name} in the routes (application.yml, or the configuration in Nacos). RewritePath needs regexp and replacement. In YAML the dollar sign of the replacement needs a backslash after it.', zh: '修正路由（application.yml 或 Nacos 中的配置）里的 {name}。RewritePath 需要 regexp 和 replacement，在 YAML 中 replacement 的 $ 后面要加反斜杠。'}
      see: https://github.com/spring-cloud/spring-cloud-gateway/issues/1209
    source: {class: 'Spring Cloud Gateway', versions: 'all'}
    samples:
      - line: 'at org.springframework.cloud.gateway.filter.factory.RewritePathGatewayFilterFactory.apply(RewritePathGatewayFilterFactory.java:55)'
        fields: {name: 'RewritePath'}
  - id: reasons-about-applications.instance-metadata
    says: {en: 'an instance in Nacos has no metadata, which Spring Cloud Alibaba does not support', zh: 'Nacos 中某个实例没有元数据，Spring Cloud Alibaba 无法处理'}
    reason: '^.*\bat com\.alibaba\.cloud\.nacos\.discovery\.NacosServiceDiscovery\.hostToServiceInstance\('
    trouble:
      severity: warning
      title: {en: 'Spring Cloud Alibaba cannot read an instance from Nacos', zh: 'Spring Cloud Alibaba 无法读取 Nacos 中的某个实例'}
      cause: {en: 'With a NullPointerException it is an instance without metadata, as other clients and calls by hand register it.', zh: '若为 NullPointerException，则是某个实例没有元数据，多由其他语言的客户端或手工调用接口注册。'}
      remedy: {en: 'Open the service in the console and give each instance some metadata, such as owner=me. Update Spring Cloud Alibaba if you can.', zh: '在控制台打开该服务，为每个实例填写任意元数据，例如 owner=me。条件允许时升级 Spring Cloud Alibaba。'}
      see: https://github.com/alibaba/spring-cloud-alibaba/issues/1535
    source: {class: 'NacosServiceDiscovery', versions: 'all'}
    samples:
      - line: 'at com.alibaba.cloud.nacos.discovery.NacosServiceDiscovery.hostToServiceInstance(NacosServiceDiscovery.java:95)'
  - id: reasons-about-applications.feign-bad-gateway
    says: {en: 'Feign got "502 Bad Gateway", which usually comes from a proxy and not from the service', zh: 'Feign 收到 502 Bad Gateway，通常来自代理而不是服务本身'}
    reason: '^.*FeignException\$BadGateway\b'
    trouble:
      severity: warning
      title: {en: 'Feign got "502 Bad Gateway", which usually comes from a proxy and not from the service', zh: 'Feign 收到 502 Bad Gateway，通常来自代理而不是服务本身'}
      cause: {en: 'A proxy is in between and cannot reach the service. Often it is an HTTP proxy (VPN, http.proxyHost) on the machine of the caller, or the service registered an address that nobody else reaches.', zh: '中间有代理，且代理无法访问目标服务。常见原因是调用方机器上的 HTTP 代理（VPN、http.proxyHost），或服务注册了外部无法访问的地址。'}
      remedy: {en: 'Look up the address of the service in the console and try it from the caller: curl --noproxy "*" http://IP:PORT/PATH. If that works, switch the proxy off for this address. If it is an IPv6 address, set spring.cloud.nacos.discovery.ip-type=IPv4 at the service.', zh: '在控制台查看服务地址，从调用方执行 curl --noproxy "*" http://IP:端口/路径。若可访问，对该地址关闭代理。若注册的是 IPv6 地址，在服务端应用设置 spring.cloud.nacos.discovery.ip-type=IPv4。'}
      see: https://github.com/spring-cloud/spring-cloud-openfeign/issues/828
    source: {class: 'FeignException', versions: 'all'}
    samples:
      - line: 'Caused by: feign.FeignException$BadGateway: [502 Bad Gateway] during [GET] to [http://problemset1/api/list] [ProblemClient#list()]: []'
  - id: reasons-about-applications.dubbo-port-http
    says: {en: 'an HTTP client got an answer that is not HTTP, often from a port of Dubbo', zh: 'HTTP 客户端收到的响应不是 HTTP，常见于调用了 Dubbo 端口'}
    reason: '^.*invalid version format: UNSUPPORTED'
    trouble:
      severity: critical
      title: {en: 'an HTTP client got an answer that is not HTTP, often from a port of Dubbo', zh: 'HTTP 客户端收到的响应不是 HTTP，常见于调用了 Dubbo 端口'}
      cause: {en: 'Dubbo 3 also registers the application under its name. In the same group of Nacos the gateway then finds port 20880 beside the port of the web server and calls each in turn.', zh: 'Dubbo 3 会以应用名注册。与 Spring Cloud 使用同一分组时，网关在 Web 端口之外还会拿到 20880 端口并轮流调用。'}
      remedy: {en: 'Look at the ports of the service in the console. If one is a Dubbo port: give Dubbo its own group on providers and consumers: dubbo.registry.group=dubbo. Or let it register interfaces only: dubbo.registry.register-mode=interface. The console then shows one port for each instance.', zh: '请在控制台查看该服务的端口。若其中有 Dubbo 端口：在提供者和消费者上为 Dubbo 设置独立分组：dubbo.registry.group=dubbo；或只注册接口：dubbo.registry.register-mode=interface。之后控制台中每个实例只有一个端口。'}
      see: https://github.com/apache/dubbo/issues/12253
    source: {class: 'HttpVersion', versions: '>=3.0'}
    samples:
      - line: 'java.lang.IllegalArgumentException: invalid version format: UNSUPPORTED'
  - id: reasons-about-applications.server-older
    says: {en: 'the Nacos server is older than the client', zh: 'Nacos 服务端版本低于客户端'}
    reason: '^.*code: ?400 msg: ?dom not found: ?(?<name>[^\s,;"<]{1,200})'
    trouble:
      severity: critical
      title: {en: 'the Nacos server is older than the client and does not understand it', zh: 'Nacos 服务端版本低于客户端，无法识别请求'}
      cause: {en: 'Such an answer comes from servers before 1.0. They do not know the groups (DEFAULT_GROUP@@) that later clients send.', zh: '只有 1.0 之前的服务端会这样应答，它不认识新客户端发送的分组（DEFAULT_GROUP@@）。'}
      remedy: {en: 'Update the Nacos server. It may be later than the clients, not earlier.', zh: '升级 Nacos 服务端。服务端可以比客户端新，但不能更旧。'}
      see: https://github.com/alibaba/nacos/issues/1213
    source: {class: 'NamingProxy', versions: '<1.0'}
    samples:
      - line: 'failed to req API:http://127.0.0.1:8848/nacos/v1/ns/instance. code:400 msg: dom not found: DEFAULT_GROUP@@providers:com.acme.service.DemoService'
        fields: {name: 'DEFAULT_GROUP@@providers:com.acme.service.DemoService'}
  - id: reasons-about-applications.http-nio
    says: {en: 'the Nacos client lacks the library httpasyncclient', zh: 'nacos-client 缺少 httpasyncclient 依赖'}
    reason: '^.*(?:NoClassDefFoundError|ClassNotFoundException): ?org[./]apache[./]http[./](?:impl[./])?nio[./]'
    trouble:
      severity: critical
      title: {en: 'the Nacos client lacks the library httpasyncclient', zh: 'nacos-client 缺少 httpasyncclient 依赖'}
      cause: {en: 'The client brings it along, but an exclusion in the pom or a private repository without it left it out.', zh: 'nacos-client 会自动引入它，但被 pom 中的 exclusion 排除，或私有仓库中缺失。'}
      remedy: {en: 'Add org.apache.httpcomponents:httpasyncclient:4.1.5 to the pom. Then "mvn dependency:tree -Dincludes=org.apache.httpcomponents" has to list httpcore-nio too.', zh: '在 pom 中添加 org.apache.httpcomponents:httpasyncclient:4.1.5，并用 mvn dependency:tree -Dincludes=org.apache.httpcomponents 确认同时存在 httpcore-nio。'}
      see: https://github.com/alibaba/nacos/issues/10563
    source: {class: 'ConfigHttpClientManager', versions: 'all'}
    samples:
      - line: 'java.lang.NoClassDefFoundError: org/apache/http/nio/reactor/IOReactorException'
      - line: 'java.lang.ClassNotFoundException: org.apache.http.impl.nio.client.HttpAsyncClients'
  - id: reasons-about-applications.class-letters
    says: {en: 'the name of a class and of its file differ in small and capital letters', zh: '类名与文件名大小写不一致'}
    reason: '^.*NoClassDefFoundError: (?<name>[\w./$]{1,200}) \(wrong name: (?<key>[\w./$]{1,200})\)'
    trouble:
      severity: critical
      title: {en: 'the class {name} is in a file with another name: {key}', zh: '类 {name} 与文件中的名称 {key} 不一致'}
      cause: {en: 'Only the letter case differs, after a class was renamed on Windows or macOS. An old file is still in target/.', zh: '只是大小写不同：在 Windows 或 macOS 上重命名类后，target/ 中仍留有旧文件。'}
      remedy: {en: 'Run mvn clean install in the module of this class, then in the application. If it stays, rename the file with: git mv -f OLD.java NEW.java', zh: '先在该类所在模块执行 mvn clean install，再构建应用。若仍出现，用 git mv -f 旧名.java 新名.java 重命名。'}
      see: https://github.com/yangzongzhuan/RuoYi-Cloud/issues/37
    source: {class: 'ClassLoader', versions: 'all'}
    samples:
      - line: 'java.lang.NoClassDefFoundError: com/acme/system/api/domain/SysDept (wrong name: com/acme/system/api/domain/sysDept)'
        fields: {name: 'com/acme/system/api/domain/SysDept', key: 'com/acme/system/api/domain/sysDept'}
  - id: reasons-about-applications.listener-failed
    says: {en: 'the application could not take over a changed configuration', zh: '应用未能应用变更后的配置'}
    reason: '^.*\[notify-error\] dataId=(?<key>[^,\s]{1,200}),.{0,300}listener=[\w.]{0,80}nacos\.refresh\.NacosContextRefresher'
    trouble:
      severity: warning
      wraps: true
      title: {en: 'the application could not apply the changed configuration {key}', zh: '应用未能应用变更后的配置 {key}'}
      cause: {en: 'Nacos delivered the change, and the listener of the application threw an exception. For example, a value does not fit, a class is missing, or a bean cannot be refreshed.', zh: 'Nacos 已送达变更，但应用的监听器抛出了异常，例如值不合法、缺少类，或某个 bean 无法刷新。'}
      remedy: {en: 'Read the exception after "tx=" or "throwable=", and its last "Caused by". If it names a value, correct the configuration and publish it again. If it names a missing class, add that library. If it names a bean, add that to spring.cloud.refresh.never-refreshable. Until then the application may use the old values.', zh: '查看 tx= 或 throwable= 之后的异常及其最后一个 Caused by。若指向某个值，修正配置后重新发布；若是缺少类，补上对应依赖；若指向某个 Bean，把它加入 spring.cloud.refresh.never-refreshable。在此之前应用可能仍在使用旧值。'}
      see: https://github.com/spring-cloud/spring-cloud-config/issues/3266
    source: {class: 'CacheData', versions: 'all'}
    samples:
      - line: '[Config-fixed-dev-10.0.0.12_8848] [notify-error] dataId=shop.yaml, group=DEFAULT_GROUP,tenant=dev, md5=7ed08722880416ef6463631ff149e7cb, listener=com.alibaba.cloud.nacos.refresh.NacosContextRefresher$1@2334657f tx='
        fields: {key: 'shop.yaml'}
      - line: '[fixed-10.0.0.1_8848] [notify-error] dataId=ds.properties, group=DEFAULT_GROUP, md5=3291c3174cb4401d1a4d01981a5ca91b, listener=org.springframework.cloud.alibaba.nacos.refresh.NacosContextRefresher$1@3c58d8e1 tx=null'
        fields: {key: 'ds.properties'}
  - id: reasons-about-applications.existing-value
    says: {en: 'Spring cannot write changed settings into a bean that is behind a proxy', zh: 'Spring 无法把变更的配置写入代理 Bean'}
    reason: '^.*(?:ExistingValue|''existingValue'') must be an instance of (?<name>[\w.$]{1,200})'
    trouble:
      severity: warning
      title: {en: 'Spring cannot write changed settings into a bean of the type {name}', zh: 'Spring 无法把变更的配置写入 {name} 类型的 Bean'}
      cause: {en: '@ConfigurationProperties is on a @Bean method, but a proxy or a factory took the place of what that method returned.', zh: '@ConfigurationProperties 写在 @Bean 方法上，而容器中的对象已是代理或由工厂创建的其他类型。'}
      remedy: {en: 'If the bean has @RefreshScope, remove that. Otherwise add the exact class of that bean to spring.cloud.refresh.never-refreshable, and keep com.zaxxer.hikari.HikariDataSource in that list. Or take @ConfigurationProperties off that @Bean method and build the bean from a separate class of settings. Until then restart the application after changes.', zh: '若该 Bean 带有 @RefreshScope，先去掉它。否则把该 Bean 的实际类名加入 spring.cloud.refresh.never-refreshable，并保留其中的 com.zaxxer.hikari.HikariDataSource。也可去掉该 @Bean 方法上的 @ConfigurationProperties，改用单独的配置类创建 Bean。在此之前，修改配置后需重启应用。'}
      see: https://github.com/alibaba/nacos/issues/3979
    source: {class: 'Bindable', versions: 'all'}
    samples:
      - line: 'java.lang.IllegalArgumentException: ''existingValue'' must be an instance of com.shop.Pool'
        fields: {name: 'com.shop.Pool'}
      - line: 'java.lang.IllegalArgumentException: ExistingValue must be an instance of org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean'
        fields: {name: 'org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean'}
  - id: reasons-about-applications.rebind-frames
    says: {en: 'Spring cannot write changed settings into a bean that is behind a proxy', zh: 'Spring 无法把变更的配置写入代理 Bean'}
    reason: '^.*\bat org\.springframework\.boot\.context\.properties\.bind\.Bindable\.withExistingValue\('
    trouble:
      severity: warning
      title: {en: 'Spring cannot write changed settings into a bean that is behind a proxy', zh: 'Spring 无法把变更的配置写入代理 Bean'}
      cause: {en: 'After a change of any configuration Spring binds all @ConfigurationProperties beans again. One of them, often a DataSource, was replaced by a proxy.', zh: '任何配置变更后，Spring 都会重新绑定所有 @ConfigurationProperties Bean，其中一个（常见为 DataSource）已被代理替换。'}
      remedy: {en: 'Look for a bean with both @ConfigurationProperties and @RefreshScope, and remove @RefreshScope: its settings are renewed without it. For another proxy, such as a DataSource, add the exact class of that bean to spring.cloud.refresh.never-refreshable, and keep com.zaxxer.hikari.HikariDataSource in that list.', zh: '查找同时带有 @ConfigurationProperties 和 @RefreshScope 的 Bean，去掉 @RefreshScope：没有它配置也会刷新。若是 DataSource 等其他代理，把该 Bean 的实际类名加入 spring.cloud.refresh.never-refreshable，并保留其中的 com.zaxxer.hikari.HikariDataSource。'}
    source: {class: 'Bindable', versions: 'all'}
    samples:
      - line: 'at org.springframework.boot.context.properties.bind.Bindable.withExistingValue(Bindable.java:190)'
  - id: reasons-about-applications.rebinder-reset
    says: {en: 'this version of Spring Cloud empties settings while it renews them', zh: '该版本的 Spring Cloud 在刷新配置时会先清空'}
    reason: '^.*\bat org\.springframework\.cloud\.context\.properties\.ConfigurationPropertiesRebinder\.reset\w{1,40}\('
    trouble:
      severity: warning
      title: {en: 'Spring Cloud failed while it reset settings to renew them', zh: 'Spring Cloud 在刷新前重置配置时出错'}
      cause: {en: 'In Spring Cloud 2025.1.2 and 2025.1.3 each changed configuration first sets all @ConfigurationProperties back to their defaults. What the program itself had set there is lost, such as address and port of the instance.', zh: 'Spring Cloud 2025.1.2 和 2025.1.3 在配置变更时，会先把所有 @ConfigurationProperties 恢复为默认值。程序运行时设置的内容（如实例的地址和端口）会丢失。'}
      remedy: {en: 'Use Spring Cloud 2025.1.1, or a version later than 2025.1.3 that names this as fixed. Restart the application after a change of its configuration.', zh: '使用 Spring Cloud 2025.1.1，或 2025.1.3 之后已修复的版本。修改配置后重启应用。'}
      see: https://github.com/spring-cloud/spring-cloud-commons/issues/1733
    source: {class: 'ConfigurationPropertiesRebinder', versions: 'all'}
    samples:
      - line: 'at org.springframework.cloud.context.properties.ConfigurationPropertiesRebinder.resetBeanToDefaults(ConfigurationPropertiesRebinder.java:210)'
  - id: reasons-about-applications.seata-phase-two
    says: {en: 'a service could not finish its part of a Seata transaction', zh: '分支事务的第二阶段失败'}
    reason: '^.*(?:PhaseTwo_(?:Rollback|Commit)Failed_(?:Retryable|Unretryable)|branchRollback failed reason \[)'
    trouble:
      severity: warning
      title: {en: 'a service could not finish its part of a Seata transaction', zh: '服务未能完成 Seata 分支事务的第二阶段'}
      cause: {en: 'Somebody changed the rows meanwhile, the database did not answer, or the table undo_log is missing there. After "Retryable" Seata tries again by itself.', zh: '数据在此期间被修改、数据库无响应，或该库缺少 undo_log 表。Retryable 表示 Seata 会自动重试。'}
      remedy: {en: 'Read undo_log of the database of this service for the xid. If the entry stays, correct the rows by hand from its rollback_info and delete it.', zh: '在该服务的数据库中按 xid 查询 undo_log。若记录一直存在，按 rollback_info 手工修正数据后删除该记录。'}
      see: https://github.com/apache/incubator-seata/issues/1423
    source: {class: 'AbstractRMHandler', versions: 'all'}
    samples:
      - line: 'io.seata.rm.AbstractRMHandler - Branch Rollbacked result: PhaseTwo_RollbackFailed_Retryable'
      - line: 'Branch Rollbacked result: PhaseTwo_RollbackFailed_Unretryable'
      - line: 'Branch commit result: PhaseTwo_CommitFailed_Retryable'
      - line: 'io.seata.rm.datasource.DataSourceManager - branchRollback failed reason [2018871654/10.0.0.55:8091:2018871650]'
  - id: reasons-about-applications.native-absent
    says: {en: 'a native image was asked for a class that it does not have', zh: 'native image 中没有所请求的类'}
    reason: '^.*ClassNotFoundException: ?(?<name>[\w.$]{1,200})\. This exception was synthesized during native image building'
    trouble:
      severity: notice
      title: {en: 'the native image does not have the class {name}', zh: 'native image 中没有类 {name}'}
      cause: {en: 'The program asked for it by name. For classes of io.grpc.census that is harmless: gRPC works without them.', zh: '程序按名称加载该类。若是 io.grpc.census 下的类则无影响，gRPC 不需要它。'}
      remedy: {en: 'If the application does not start, look for the next error: this one is not the cause. To have the class in it, add its library and build the image again.', zh: '若应用无法启动，请查看后面的错误，原因不在此处。若确实需要该类，添加对应依赖后重新构建镜像。'}
      see: https://github.com/alibaba/nacos/issues/14011
    source: {class: 'GraalVM', versions: 'all'}
    samples:
      - line: 'java.lang.ClassNotFoundException: com.alibaba.nacos.shaded.io.grpc.census.InternalCensusTracingAccessor. This exception was synthesized during native image building from a call to java.lang.Class.forName(String) with constant arguments.'
        fields: {name: 'com.alibaba.nacos.shaded.io.grpc.census.InternalCensusTracingAccessor'}
  - id: reasons-about-applications.grpc-unreadable
    says: {en: 'the client could not read an answer of the server', zh: '客户端无法解析服务端的应答'}
    reason: '^.*CANCELLED: Failed to read message'
    trouble:
      severity: warning
      wraps: true
      title: {en: 'the client could not read an answer of the server', zh: '客户端无法解析服务端的应答'}
      cause: {en: 'The answer came, but a class to read it failed. In a native image the class was not declared at build time. Otherwise two versions of protobuf or of the Nacos client are in the application.', zh: '应答已收到，但解析所需的类出错。native image 中是构建时未声明该类；其他情况多为应用中存在两个版本的 protobuf 或 nacos-client。'}
      remedy: {en: 'Read the "Caused by:" below. Check with "mvn dependency:tree" that there is one nacos-client. For a native image take a client of 2.4 or later.', zh: '查看下面的 Caused by。用 mvn dependency:tree 确认只有一个 nacos-client。native image 请使用 2.4 及以后版本的客户端。'}
      unless: [unattributed]
      see: https://github.com/alibaba/spring-cloud-alibaba/issues/3656
    source: {class: 'ClientCalls', versions: '>=2.0'}
    samples:
      - line: 'com.alibaba.nacos.shaded.io.grpc.StatusRuntimeException: CANCELLED: Failed to read message.'
  - id: reasons-about-applications.dubbo-late-answer
    says: {en: 'a Dubbo provider answered after the consumer had given up', zh: 'Dubbo 提供者在消费者超时后才返回'}
    reason: '^.*The timeout response finally returned at'
    trouble:
      severity: warning
      title: {en: 'a Dubbo provider answered after the consumer had given up', zh: 'Dubbo 提供者在消费者超时后才返回'}
      cause: {en: 'The call took longer than the timeout of the consumer (1 second, if nothing is set). Right after a start of the provider that is common.', zh: '调用时间超过消费者的超时（默认 1 秒）。提供者刚启动时较常见。'}
      remedy: {en: 'The addresses after "channel:" name consumer and provider. Check why the provider was slow at that second (garbage collection, database), or raise dubbo.consumer.timeout.', zh: 'channel: 后面是消费者和提供者的地址。检查提供者当时变慢的原因（GC、数据库），或调大 dubbo.consumer.timeout。'}
      see: https://github.com/apache/dubbo/issues/12780
    source: {class: 'DefaultFuture', versions: 'all'}
    samples:
      - line: '[DUBBO] The timeout response finally returned at 2023-07-22 08:59:55.070, response status is 40, channel: /10.0.0.78:55478 -> /10.0.0.125:20880, please check provider side for detailed result.'
  - id: reasons-about-applications.dubbo-provider-gone
    says: {en: 'Dubbo still calls a provider whose address no longer exists', zh: 'Dubbo 仍在调用已不存在的提供者地址'}
    reason: '^.*AnnotatedNoRouteToHostException: (?:[Nn]o route to host|Host is unreachable): /?(?<address>[\w.:-]{1,80}:\d{2,5})'
    trouble:
      severity: warning
      title: {en: '{address} is no longer reachable', zh: '{address} 已无法访问'}
      cause: {en: 'In Kubernetes it is mostly the address of a pod that was replaced, and the caller has not yet learned of the new one. Otherwise a firewall blocks it, or the network has no route to it.', zh: '在 Kubernetes 中通常是已被替换的 Pod 地址，调用方尚未获知新地址。其他情况是防火墙或网络不通。'}
      remedy: {en: 'Check whether {address} is still in the Nacos console. If it is not, restart the caller and update its Nacos client and Dubbo. If it is, try it from the caller: nc -vz HOST PORT.', zh: '在 Nacos 控制台查看 {address} 是否仍存在。若不存在，重启调用方，并升级其 nacos-client 和 Dubbo。若存在，从调用方执行 nc -vz 主机 端口。'}
      see: https://github.com/apache/dubbo/issues/12780
    source: {class: 'Netty', versions: 'all'}
    samples:
      - line: 'io.netty.channel.AbstractChannel$AnnotatedNoRouteToHostException: No route to host: /10.0.0.125:20880'
        fields: {address: '10.0.0.125:20880'}
      - line: 'io.netty.channel.AbstractChannel$AnnotatedNoRouteToHostException: Host is unreachable: /10.0.0.125:20880'
        fields: {address: '10.0.0.125:20880'}
  - id: reasons-about-applications.registration-address
    says: {en: 'the line shows no server address, which does not prove that none is set', zh: '该行没有显示服务端地址，但不代表地址一定没有配置'}
    reason: '^.*register failed\.{0,3}NacosRegistration\{nacosDiscoveryProperties=NacosDiscoveryProperties\{serverAddr=''(?:null)?'''
    trouble:
      severity: critical
      wraps: true
      title: {en: 'the line shows no server address, which does not prove that none is set', zh: '该行没有显示服务端地址，但不代表地址一定没有配置'}
      cause: {en: 'Either Nacos did not answer, often on port 9848, or server-addr is in a file or profile that is not read. Some versions print "null" here although the address is set.', zh: '可能是 Nacos 没有响应（常见为 9848 端口不通），也可能是 server-addr 写在未被读取的文件或 profile 中。部分版本即使配置了地址，这里也会打印 null。'}
      remedy: {en: 'Run on this host: nc -vz HOST 9848 (main port + 1000). If it fails, start Nacos or open the port. If it answers, read the exception below this line. If the log names 127.0.0.1 or "no server available", set spring.cloud.nacos.discovery.server-addr=HOST:8848 in a file of the active profile.', zh: '在本机执行 nc -vz HOST 9848（主端口 + 1000）。不通则启动 Nacos 或放行端口；若能通，查看该行下方的异常。若日志中出现 127.0.0.1 或 “no server available”，在生效 profile 的配置文件中设置 spring.cloud.nacos.discovery.server-addr=HOST:8848。'}
      see: https://github.com/alibaba/spring-cloud-alibaba/issues/3969
    source: {class: 'NacosServiceRegistry', versions: 'all'}
    samples:
      - line: 'nacos registry, order register failed...NacosRegistration{nacosDiscoveryProperties=NacosDiscoveryProperties{serverAddr=''null'', username='''', password='''', endpoint='''', namespace=''''}}'
      - line: 'nacos registry, order register failed...NacosRegistration{nacosDiscoveryProperties=NacosDiscoveryProperties{serverAddr='''', endpoint='''', namespace='''', watchDelay=30000}}'
    refuses:
      - 'nacos registry, order register failed...NacosRegistration{nacosDiscoveryProperties=NacosDiscoveryProperties{serverAddr=''10.0.0.5:8848'', endpoint='''', namespace=''''}}'
  - id: reasons-about-applications.http-client5
    says: {en: 'the library Apache HttpClient 5 is missing', zh: '缺少 Apache HttpClient 5 依赖'}
    reason: '^.*(?:NoClassDefFoundError|ClassNotFoundException): ?org[./]apache[./]hc[./](?:core5|client5)[./]'
    trouble:
      severity: critical
      title: {en: 'the library Apache HttpClient 5 is missing or too old', zh: '缺少 Apache HttpClient 5 依赖或其版本过低'}
      cause: {en: 'A library of the application, such as WxJava or RestTemplate, was updated and uses HttpClient 5 now.', zh: '应用中的某个依赖（如 WxJava 或 RestTemplate）升级后改用 HttpClient 5。'}
      remedy: {en: 'Add org.apache.httpcomponents.client5:httpclient5 without a version, so that Spring Boot 3 sets it (with Boot 2 write 5.2 or later). Then see "mvn dependency:tree -Dincludes=org.apache.httpcomponents.core5": httpcore5 has to be 5.2 or later.', zh: '添加 org.apache.httpcomponents.client5:httpclient5，不写版本，由 Spring Boot 3 管理（Boot 2 写 5.2 或以后版本）。再用 mvn dependency:tree -Dincludes=org.apache.httpcomponents.core5 确认 httpcore5 不低于 5.2。'}
      see: https://github.com/YunaiV/yudao-cloud/issues/338
    source: {class: 'Apache HttpClient', versions: 'all'}
    samples:
      - line: 'NoClassDefFoundError: org/apache/hc/core5/http/io/HttpClientResponseHandler'
      - line: 'java.lang.ClassNotFoundException: org.apache.hc.client5.http.classic.HttpClient'
  - id: reasons-about-applications.wechat-settings
    says: {en: 'the settings of WeChat are empty', zh: '微信相关配置为空'}
    reason: '^.*[Ww]xM[ap]Service.{0,600}null key in entry: null='
    trouble:
      severity: critical
      title: {en: 'the application does not start because the appid of WeChat is empty', zh: '微信 appid 为空，应用无法启动'}
      cause: {en: 'wx.miniapp.appid or wx.mp.app-id is in no configuration that was read, often because the one in Nacos was not loaded.', zh: '读取到的配置中没有 wx.miniapp.appid 或 wx.mp.app-id，常见原因是 Nacos 中的配置未加载。'}
      remedy: {en: 'Set wx.miniapp.appid and secret, and wx.mp.app-id and secret. Any text will do if you do not use WeChat.', zh: '设置 wx.miniapp.appid、secret 以及 wx.mp.app-id、secret。若不使用微信，填写任意内容即可。'}
      see: https://github.com/YunaiV/yudao-cloud/issues/116
    source: {class: 'WxJava', versions: 'all'}
    samples:
      - line: 'Failed to instantiate [cn.binarywang.wx.miniapp.api.WxMaService]: Factory method ''wxMaService'' threw exception; nested exception is java.lang.NullPointerException: null key in entry: null={"accessTokenLock":{}}'
  - id: reasons-about-applications.load-balancer-bean
    says: {en: 'the application has no load balancer', zh: '应用缺少负载均衡组件'}
    reason: "^.*bean of type '?org\\.springframework\\.cloud\\.client\\.loadbalancer\\.(?<name>\\w*LoadBalancer\\w*)"
    trouble:
      severity: critical
      title: {en: 'the application has no load balancer ({name})', zh: '应用缺少负载均衡组件（{name}）'}
      cause: {en: 'Since Spring Cloud 2020.0 Nacos brings no Ribbon, and the new load balancer is a separate dependency.', zh: 'Spring Cloud 2020.0 起 Nacos 不再附带 Ribbon，新的负载均衡组件需要单独引入。'}
      remedy: {en: 'Add org.springframework.cloud:spring-cloud-starter-loadbalancer to the pom.', zh: '在 pom 中添加 org.springframework.cloud:spring-cloud-starter-loadbalancer。'}
      see: https://github.com/alibaba/spring-cloud-alibaba/issues/2198
    source: {class: 'LoadBalancerClient', versions: 'all'}
    samples:
      - line: "No qualifying bean of type 'org.springframework.cloud.client.loadbalancer.LoadBalancerClient' available"
        fields: {name: 'LoadBalancerClient'}
      - line: "required a bean of type 'org.springframework.cloud.client.loadbalancer.LoadBalancerClient' that could not be found."
        fields: {name: 'LoadBalancerClient'}
  - id: reasons-about-applications.seata-store
    says: {en: 'the Seata server cannot open its store', zh: 'Seata 服务端无法打开存储'}
    reason: '^.*not found service provider for : ?(?:io|org\.apache)\.seata\.server\.\S{1,100} caused by'
    trouble:
      severity: critical
      wraps: true
      title: {en: 'the Seata server cannot open its store', zh: 'Seata 服务端无法打开存储'}
      cause: {en: 'It could not set up the place for its transactions (store.mode: file, db or redis). The words after "caused by" say why.', zh: 'Seata 服务端未能初始化事务存储（store.mode 为 file、db 或 redis）。caused by 之后是具体原因。'}
      remedy: {en: 'Correct the directory, or the address and login of the database or of Redis, in the settings store.* of the Seata server. Then restart it.', zh: '修正 Seata 服务端 store.* 配置中的目录，或数据库、Redis 的地址和账号，然后重启。'}
    source: {class: 'Seata', versions: 'all'}
    samples:
      - line: 'io.seata.common.loader.EnhancedServiceNotFoundException: not found service provider for : io.seata.server.store.TransactionStoreManager caused by io.seata.common.exception.StoreException: ...'
      - line: 'org.apache.seata.common.loader.EnhancedServiceNotFoundException: not found service provider for : org.apache.seata.server.store.TransactionStoreManager caused by org.apache.seata.common.exception.StoreException: ...'
    refuses:
      - 'io.seata.common.loader.EnhancedServiceNotFoundException: not found service provider for : io.seata.discovery.registry.RegistryProvider'
  - id: reasons-about-applications.watch-not-stopped
    says: {en: 'the application stops, and a helper of its Nacos client ends too late', zh: '应用正在停止，Nacos 客户端的辅助任务结束得太晚'}
    reason: '^.*Failed to stop bean ''nacosWatch'''
    harmless: true
    trouble:
      severity: notice
      title: {en: 'the application stops, and a helper of its Nacos client ends too late', zh: '应用正在停止，Nacos 客户端的辅助任务结束得太晚'}
      cause: {en: 'The web server was gone already when the helper wanted to read its settings.', zh: '辅助任务读取配置时，Web 服务器已经关闭。'}
      remedy: {en: 'There is nothing to do.', zh: '无需处理。'}
    source: {class: 'NacosWatch', versions: 'all'}
    samples:
      - line: 'Failed to stop bean ''nacosWatch'''
  - id: reasons-about-applications.client-threads
    says: {en: 'a thread of a Nacos client waits for work', zh: 'Nacos 客户端的线程在等待任务'}
    reason: '^\"com\.alibaba\.nacos\.(?:client|naming)\.[\w.]{1,100}\" #\d{1,9} .{0,40}prio='
    trouble:
      severity: notice
      title: {en: 'a thread of a Nacos client waits for work', zh: 'Nacos 客户端的线程在等待任务'}
      cause: {en: 'Each client has a few such threads. Dozens of one name mean that the program makes a new client again and again.', zh: '每个客户端都有几个这样的线程。同名线程达到数十个，说明程序在反复创建客户端。'}
      remedy: {en: 'Count them: jstack PID | grep -c security.updater. If there are more than two, create NacosFactory''s services once and keep them, or call shutDown() on old ones.', zh: '统计数量：jstack PID | grep -c security.updater。若多于两个，请只创建一次 NacosFactory 的服务对象并复用，或对旧对象调用 shutDown()。'}
    source: {class: 'jstack', versions: 'all'}
    samples:
      - line: '"com.alibaba.nacos.client.config.security.updater" #3318 daemon prio=5 os_prio=0 tid=0x00007f1b nid=0xb41e waiting on condition'
      - line: '"com.alibaba.nacos.naming.beat.sender" #31 daemon prio=5'
