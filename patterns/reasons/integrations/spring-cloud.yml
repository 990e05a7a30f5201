# Spring Cloud Alibaba and the Nacos starters: configuration and registration.
patterns:
  - id: reasons-about-applications.lambda-closed
    before: [reasons-start.package-closed]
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
    before: [reasons-start.processor]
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
  - id: reasons-about-applications.spring-too-new
    before: [reasons-java-spring.class-too-new]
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
    before: [reasons-spring.versions]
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
      remedy: {en: 'The first frames below name the code that asked. If it is Spring Cloud Alibaba, write spring.cloud.nacos.config.server-addr=nacos.example:8848 into the application.yml inside the application, not into Nacos or a file of another profile. Otherwise add the settings that this code reads.', zh: '下方最前面的堆栈指出了读取配置的代码。若是 Spring Cloud Alibaba，请把 spring.cloud.nacos.config.server-addr=主机:8848 写入应用内的 application.yml，不要写在 Nacos 或其他 profile 的文件中。否则请补上该代码读取的配置。'}
      see: https://github.com/alibaba/spring-cloud-alibaba/issues/4067
    source: {class: 'BindResult', versions: 'all'}
    samples:
      - line: 'java.util.NoSuchElementException: No value bound'
  - id: reasons-about-applications.context-support-old
    before: [reasons-applications.class-missing, reasons-spring.versions]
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
      - line: 'java.lang.NoSuchMethodError: com.alibaba.spring.util.BeanUtils.getBeanNames(La;)V'
  - id: reasons-about-applications.starter-boot3
    before: [reasons-spring.versions]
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
      topics: [nacos]
      title: {en: '@NacosInjected cannot give a {name}, because that part is not switched on', zh: '@NacosInjected 无法注入 {name}，对应功能未启用'}
      cause: {en: 'nacos-config-spring-boot-starter gives ConfigService, nacos-discovery-spring-boot-starter gives NamingService. The one for this type is missing.', zh: 'nacos-config-spring-boot-starter 提供 ConfigService，nacos-discovery-spring-boot-starter 提供 NamingService，此处缺少对应的依赖。'}
      remedy: {en: 'For NamingService add nacos-discovery-spring-boot-starter and set {setting:discovery.server-addr}, for ConfigService add nacos-config-spring-boot-starter and set {setting:config.server-addr}.', zh: '注入 NamingService：添加 nacos-discovery-spring-boot-starter 并设置 {setting:discovery.server-addr}。注入 ConfigService：添加 nacos-config-spring-boot-starter 并设置 {setting:config.server-addr}。'}
      see: https://github.com/alibaba/nacos/issues/1266
    source: {class: 'AnnotationNacosInjectedBeanPostProcessor', versions: 'all'}
    samples:
      - line: 'Caused by: java.lang.UnsupportedOperationException: Only support to inject types[[interface com.alibaba.nacos.api.config.ConfigService]] instance , however actual injected type [interface com.alibaba.nacos.api.naming.NamingService] in member[private com.alibaba.nacos.api.naming.NamingService com.acme.DemoApplication.namingService]'
        fields: {name: 'com.alibaba.nacos.api.naming.NamingService'}
  - id: reasons-about-applications.pool-refresh
    before: [reasons-spring.value-wrong]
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
  - id: reasons-about-applications.instance-metadata
    says: {en: 'an instance in Nacos has no metadata, which Spring Cloud Alibaba does not support', zh: 'Nacos 中某个实例没有元数据，Spring Cloud Alibaba 无法处理'}
    reason: '^.*\bat com\.alibaba\.cloud\.nacos\.discovery\.NacosServiceDiscovery\.hostToServiceInstance\('
    trouble:
      severity: warning
      topics: [nacos]
      title: {en: 'Spring Cloud Alibaba cannot read an instance from Nacos', zh: 'Spring Cloud Alibaba 无法读取 Nacos 中的某个实例'}
      cause: {en: 'With a NullPointerException it is an instance without metadata, as other clients and calls by hand register it.', zh: '若为 NullPointerException，则是某个实例没有元数据，多由其他语言的客户端或手工调用接口注册。'}
      remedy: {en: 'Open the service in the console and give each instance some metadata, such as owner=me. Update Spring Cloud Alibaba if you can.', zh: '在控制台打开该服务，为每个实例填写任意元数据，例如 owner=me。条件允许时升级 Spring Cloud Alibaba。'}
      see: https://github.com/alibaba/spring-cloud-alibaba/issues/1535
    source: {class: 'NacosServiceDiscovery', versions: 'all'}
    samples:
      - line: 'at com.alibaba.cloud.nacos.discovery.NacosServiceDiscovery.hostToServiceInstance(NacosServiceDiscovery.java:95)'
  - id: reasons-about-applications.class-letters
    before: [reasons-applications.class-missing]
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
  - id: reasons-about-applications.native-absent
    before: [reasons-applications.grpc-optional]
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
  - id: reasons-about-applications.registration-address
    says: {en: 'the line shows no server address, which does not prove that none is set', zh: '该行没有显示服务端地址，但不代表地址一定没有配置'}
    reason: '^.*register failed\.{0,3}NacosRegistration\{nacosDiscoveryProperties=NacosDiscoveryProperties\{serverAddr=''(?:null)?'''
    trouble:
      severity: critical
      wraps: true
      title: {en: 'the line shows no server address, which does not prove that none is set', zh: '该行没有显示服务端地址，但不代表地址一定没有配置'}
      cause: {en: 'Either Nacos did not answer, often on port 9848, or server-addr is in a file or profile that is not read. Some versions print "null" here although the address is set.', zh: '可能是 Nacos 没有响应（常见为 9848 端口不通），也可能是 server-addr 写在未被读取的文件或 profile 中。部分版本即使配置了地址，这里也会打印 null。'}
      remedy: {en: 'Run on {this-host}: nc -vz HOST 9848 (main port + 1000). If it fails, start Nacos or open the port. If it answers, read the exception below this line. If the log names 127.0.0.1 or "no server available", set spring.cloud.nacos.discovery.server-addr=nacos.example:8848 in a file of the active profile.', zh: '在{this-host}执行 nc -vz HOST 9848（主端口 + 1000）。不通则启动 Nacos 或放行端口；若能通，查看该行下方的异常。若日志中出现 127.0.0.1 或 “no server available”，在生效 profile 的配置文件中设置 spring.cloud.nacos.discovery.server-addr=nacos.example:8848。'}
      see: https://github.com/alibaba/spring-cloud-alibaba/issues/3969
    source: {class: 'NacosServiceRegistry', versions: 'all'}
    samples:
      - line: 'nacos registry, order register failed...NacosRegistration{nacosDiscoveryProperties=NacosDiscoveryProperties{serverAddr=''null'', username='''', password='''', endpoint='''', namespace=''''}}'
      - line: 'nacos registry, order register failed...NacosRegistration{nacosDiscoveryProperties=NacosDiscoveryProperties{serverAddr='''', endpoint='''', namespace='''', watchDelay=30000}}'
    refuses:
      - 'nacos registry, order register failed...NacosRegistration{nacosDiscoveryProperties=NacosDiscoveryProperties{serverAddr=''10.0.0.5:8848'', endpoint='''', namespace=''''}}'
  - id: reasons-about-applications.http-client5
    before: [reasons-applications.class-missing]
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
  - id: reasons-about-applications.watch-not-stopped
    says: {en: 'the application stops, and a helper of its Nacos client ends too late', zh: '应用正在停止，Nacos 客户端的辅助任务结束得太晚'}
    reason: '^.*Failed to stop bean ''nacosWatch'''
    harmless: true
    trouble:
      severity: notice
      topics: [nacos]
      title: {en: 'the application stops, and a helper of its Nacos client ends too late', zh: '应用正在停止，Nacos 客户端的辅助任务结束得太晚'}
      cause: {en: 'The web server was gone already when the helper wanted to read its settings.', zh: '辅助任务读取配置时，Web 服务器已经关闭。'}
      remedy: {en: 'There is nothing to do.', zh: '无需处理。'}
    source: {class: 'NacosWatch', versions: 'all'}
    samples:
      - line: 'Failed to stop bean ''nacosWatch'''
  - id: reasons-about-clients.endpoint-id
    says: {en: 'the list of actuator endpoints in the configuration has a wrong character', zh: '配置中的 actuator 端点列表含有非法字符'}
    reason: '^.*[Vv]alue''? must (?:only contain valid chars|not start with (?:a number|an uppercase letter))'
    trouble:
      severity: critical
      title: {en: 'the list of actuator endpoints in the configuration has a wrong character', zh: '配置中的 actuator 端点列表含有非法字符'}
      cause: {en: 'management.endpoints.web.exposure.include or exclude takes names such as health, separated by commas, or "*" alone. Quotes, brackets and spaces inside are read as part of a name.', zh: 'management.endpoints.web.exposure.include 或 exclude 只接受以逗号分隔的端点名（如 health），或单独的 "*"。其中的引号、括号和空格会被当作名称的一部分。'}
      remedy: {en: 'List the endpoints that you need, without quotes: include=health,info. Read all configurations that the application takes from Nacos, the shared ones too.', zh: '列出所需的端点，不要加引号：include=health,info。检查应用从 Nacos 读取的所有配置，包括共享配置。'}
      see: https://blog.gitcode.com/0720010170b55e0e02140a7f8a0b4146.html
    source: {class: 'Spring Boot', versions: '>=2.0'}
    samples:
      - line: 'Caused by: java.lang.IllegalArgumentException: Value must only contain valid chars'
      - line: 'java.lang.IllegalArgumentException: ''value'' must only contain valid chars'
      - line: 'Value must not start with a number'
      - line: 'Value must not start with an uppercase letter'
  - id: reasons-applications.boot-starter-old
    before: [reasons-applications.bean-missing, reasons-spring.versions]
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
  - id: reasons-applications.import-not-supported
    before: [reasons-applications.bean-missing, reasons-client.configuration-missing]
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
    before: [reasons-applications.bean-missing]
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
    before: [reasons-applications.bean-missing]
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
    before: [reasons-applications.address-unset]
    says: {en: 'the application could not create its Nacos client', zh: '应用未能创建 Nacos 客户端'}
    reason: '^.*Application failed to connect to Nacos server: "(?!null")(?<name>[^"]{1,200})"(?!.{0,2000}(?:Too many open files|No space left on device|OutOfMemoryError))'
    trouble:
      severity: critical
      topics: [nacos, host]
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
      topics: [nacos]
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
      topics: [nacos]
      title: {en: 'the address of Nacos contains an invalid character', zh: 'Nacos 地址中含有非法字符'}
      cause: {en: '{name} contains a space, a line break, or a placeholder that got no value.', zh: '{name} 中含有空格、换行，或没有取到值的占位符。'}
      remedy: {en: 'Write spring.cloud.nacos.config.server-addr as nacos.example:8848. In containers look at the variable that it comes from: echo "[$NAME]" shows spaces.', zh: '把 spring.cloud.nacos.config.server-addr 写成 nacos.example:8848。容器中请检查对应的环境变量，echo "[$NAME]" 可以看出空格。'}
      see: https://github.com/alibaba/nacos/issues/12703
    source: {class: 'NacosConfigDataLocationResolver', versions: 'all'}
    samples:
      - line: 'java.lang.IllegalArgumentException: illegal URI: http://10.0.0.2:8848 /orders.yaml'
        fields: {name: 'http://10.0.0.2:8848 /orders.yaml'}
  - id: reasons-applications.profile-property
    before: [reasons-applications.bean-missing]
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
    before: [reasons-applications.bean-missing]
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
    before: [reasons-applications.bean-missing]
    says: {en: 'a setting has no value', zh: '配置项没有值'}
    reason: '^.*For input string: "\$\{(?<name>[\w.-]{1,150})'
    trouble:
      severity: critical
      group: setting-missing
      follows: [client-spring.configuration-unread]
      title: {en: 'the setting {name} has no value', zh: '配置项 {name} 没有值'}
      cause: {en: 'A number is expected there, and the placeholder itself was read: no configuration that was loaded has {name}.', zh: '此处需要数字，却读到了占位符本身：已加载的配置中没有 {name}。'}
      remedy: {en: 'If it is kept in Nacos, compare dataId, group and namespace (its id) with the console. {server-only}On a Nacos server set the environment variable, or write the number into conf/application.properties.', zh: '若它存放在 Nacos 中，请与控制台核对 dataId、group 和 namespace（填 ID）。{server-only}在 Nacos 服务端，设置该环境变量，或在 conf/application.properties 中直接写数字。'}
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'java.lang.NumberFormatException: For input string: "${orders.port}"'
        fields: {name: 'orders.port'}
  - id: reasons-applications.client-bean-missing
    before: [reasons-applications.bean-missing]
    says: {en: 'the Nacos client is no bean of the application', zh: 'Nacos 客户端不是应用中的 bean'}
    reason: '^.*bean of type ''com\.alibaba\.nacos\.api\.(?:config\.ConfigService|naming\.NamingService)'''
    trouble:
      severity: critical
      topics: [nacos]
      title: {en: 'the Nacos client is no bean of the application', zh: 'Nacos 客户端不是应用中的 bean'}
      cause: {en: 'Spring Cloud Alibaba keeps ConfigService and NamingService inside its managers, so they cannot be injected.', zh: 'Spring Cloud Alibaba 把 ConfigService 和 NamingService 放在各自的 manager 中，不能直接注入。'}
      remedy: {en: 'Inject NacosConfigManager and call getConfigService(), or NacosServiceManager and getNamingService(). With nacos-spring-boot use @NacosInjected in place of @Autowired.', zh: '注入 NacosConfigManager 并调用 getConfigService()，或注入 NacosServiceManager 并调用 getNamingService()。使用 nacos-spring-boot 时，用 @NacosInjected 代替 @Autowired。'}
    source: {class: 'Spring', versions: 'all'}
    samples:
      - line: 'Field shelf in com.shop.Shelves required a bean of type ''com.alibaba.nacos.api.config.ConfigService'' that could not be found.'
      - line: 'No qualifying bean of type ''com.alibaba.nacos.api.naming.NamingService'' available'
      - line: 'Field naming in com.example.Orders required a bean of type ''com.alibaba.nacos.api.naming.NamingService'' that could not be found.'
  - id: reasons-frames.config-deleted
    says: {en: 'a configuration that the application uses was deleted in Nacos', zh: '应用使用的配置在 Nacos 中被删除'}
    reason: '^.*\bat com\.alibaba\.cloud\.nacos\.refresh\.NacosSnapshotConfigManager\.putConfigSnapshot\('
    trouble:
      severity: warning
      topics: [nacos]
      title: {en: 'the application failed on a configuration from Nacos, usually one that was deleted', zh: '应用处理 Nacos 配置时出错，通常是该配置已被删除'}
      cause: {en: 'The configuration now has no content, and some versions of Spring Cloud Alibaba cannot handle that. The application continues with the old values.', zh: '新内容为空，部分版本的 Spring Cloud Alibaba 无法处理。应用仍使用旧值继续运行。'}
      remedy: {en: 'If it was deleted on purpose, there is nothing to do; a newer Spring Cloud Alibaba does not log this. Otherwise restore it in the console (history of the configuration).', zh: '若是有意删除则无需处理，较新的 Spring Cloud Alibaba 不再输出该错误。否则在控制台的历史版本中恢复该配置。'}
    source: {class: 'NacosSnapshotConfigManager', versions: 'all'}
    samples:
      - line: 'at com.alibaba.cloud.nacos.refresh.NacosSnapshotConfigManager.putConfigSnapshot(NacosSnapshotConfigManager.java:64)'
  - id: reasons-java.interface-unknown
    before: [reasons-java.cross-login]
    says: {en: 'this host has no network interface of that name', zh: '本机没有该名称的网卡'}
    reason: '^.*no such interface (?<name>[\w.:@-]{1,40})$'
    trouble:
      severity: critical
      title: {en: 'this host has no network interface {name}', zh: '本机没有网卡 {name}'}
      cause: {en: 'spring.cloud.nacos.discovery.network-interface names it, but in containers and on other hosts it has a different name.', zh: 'spring.cloud.nacos.discovery.network-interface 指定了它，但在容器或其他主机上名称不同。'}
      remedy: {en: 'See "ip addr" for the names on {this-host}. It is better to remove the setting and choose by address: spring.cloud.inetutils.preferred-networks=10.0', zh: '用 ip addr 查看{this-host}网卡名。更好的做法是去掉该配置，改用网段选择：spring.cloud.inetutils.preferred-networks=10.0'}
    source: {class: 'NacosDiscoveryProperties', versions: 'all'}
    samples:
      - line: 'java.lang.IllegalArgumentException: no such interface eth1'
        fields: {name: 'eth1'}
      - line: 'Caused by: java.lang.IllegalArgumentException: no such interface ens192'
        fields: {name: 'ens192'}
  - id: reasons-java.interface-without-address
    before: [reasons-java.cross-login]
    says: {en: 'a network interface has no address', zh: '网卡没有 IP 地址'}
    reason: '^.*cannot find available ip from ?network interface (?<name>[\w.:@-]{1,40})'
    trouble:
      severity: critical
      title: {en: 'the network interface {name} has no address', zh: '网卡 {name} 没有 IP 地址'}
      cause: {en: 'spring.cloud.nacos.discovery.network-interface points to an interface that is down or has no address.', zh: 'spring.cloud.nacos.discovery.network-interface 指向的网卡未启用或没有地址。'}
      remedy: {en: 'Name another one (see "ip addr"), or set the address itself: spring.cloud.nacos.discovery.ip=10.0.0.8', zh: '换成其他网卡（用 ip addr 查看），或直接指定地址：spring.cloud.nacos.discovery.ip=10.0.0.8'}
    source: {class: 'NacosDiscoveryProperties', versions: 'all'}
    samples:
      - line: 'java.lang.RuntimeException: cannot find available ip from network interface eth1'
        fields: {name: 'eth1'}
  - id: reasons-java.port-unset
    before: [reasons-java.cross-login]
    says: {en: 'the application does not know its own port, so it cannot register', zh: '应用不知道自己的端口，无法注册'}
    reason: '^.*service\.port has not been set'
    trouble:
      severity: critical
      title: {en: 'the application does not know its own port, so it cannot register', zh: '应用不知道自己的端口，无法注册'}
      cause: {en: 'Spring reports the port when its own web server has started. A war in an external Tomcat, or an application without a web server, has none.', zh: '端口由 Spring 内置 Web 服务器启动后提供。部署在外部 Tomcat 的 war 或没有 Web 服务器的应用没有该信息。'}
      remedy: {en: 'Set spring.cloud.nacos.discovery.port to the port at which the application answers.', zh: '把 spring.cloud.nacos.discovery.port 设为应用实际对外的端口。'}
    source: {class: 'NacosAutoServiceRegistration', versions: 'all'}
    samples:
      - line: 'java.lang.IllegalArgumentException: service.port has not been set'
  - id: reasons-java.ip-type
    before: [reasons-java.cross-login]
    says: {en: 'a wrong value for spring.cloud.nacos.discovery.ip-type', zh: 'spring.cloud.nacos.discovery.ip-type 的值无效'}
    reason: '^.*please checking the type of IP (?<name>\S{1,40})'
    trouble:
      severity: critical
      title: {en: '{name} is not a valid value for spring.cloud.nacos.discovery.ip-type', zh: '{name} 不是 spring.cloud.nacos.discovery.ip-type 的有效值'}
      cause: {en: 'Only IPv4 and IPv6 are allowed.', zh: '只支持 IPv4 和 IPv6。'}
      remedy: {en: 'Write IPv4 or IPv6, or remove the setting.', zh: '改为 IPv4 或 IPv6，或去掉该配置。'}
    source: {class: 'NacosDiscoveryProperties', versions: '>=2021.1'}
    samples:
      - line: 'java.lang.IllegalArgumentException: please checking the type of IP ipv5'
        fields: {name: 'ipv5'}
  - id: reasons-java.content-not-parsed
    before: [reasons-java.data-not-read]
    says: {en: 'a configuration was read, but its text is not of the kind that its name says', zh: '已读取配置，但其内容与扩展名所示格式不符'}
    reason: '^.*parse data from Nacos error, ?dataId: ?(?<name>[^,\s]{1,200})'
    trouble:
      severity: critical
      topics: [nacos]
      wraps: true
      title: {en: 'the configuration {name} was read from Nacos, but cannot be parsed', zh: '已从 Nacos 读到配置 {name}，但无法解析'}
      cause: {en: 'It has a syntax error, has Chinese characters that Java reads in the wrong character set, or does not match its file extension.', zh: '内容有语法错误，或其中的中文被 Java 按错误的字符集读取，或内容与扩展名不符。'}
      remedy: {en: 'Read the exception below. For MalformedInputException start Java with -Dfile.encoding=UTF-8. If it names a line, correct the text in the console, and compare spring.cloud.nacos.config.file-extension with the dataId.', zh: '查看下方的异常。若是 MalformedInputException，启动 Java 时加 -Dfile.encoding=UTF-8。若指出了行号，在控制台修正内容，并核对 spring.cloud.nacos.config.file-extension 与 dataId。'}
    source: {class: 'NacosPropertySourceBuilder', versions: 'all'}
    samples:
      - line: 'parse data from Nacos error,dataId:orders.yml,data:server port 8080'
        fields: {name: 'orders.yml'}
      - line: 'ERROR 1 --- [main] c.a.c.n.c.NacosPropertySourceBuilder : parse data from Nacos error,dataId:orders.properties,data:a'
        fields: {name: 'orders.properties'}
  - id: reasons-java.preference
    says: {en: 'an import from Nacos has an empty or unknown preference, so the default is used; the configuration is loaded all the same', zh: 'Nacos 导入项的 preference 为空或无效，已使用默认值；配置仍会正常加载'}
    reason: '^.*illegal preference value: .{0,80}using default preference'
    trouble:
      severity: notice
      topics: [nacos]
      title: {en: 'an import from Nacos has an empty or unknown preference, so the default is used; the configuration is loaded all the same', zh: 'Nacos 导入项的 preference 为空或无效，已使用默认值；配置仍会正常加载'}
      cause: {en: 'preference says whether local settings or those from Nacos win. It can be local or remote.', zh: 'preference 决定本地配置还是 Nacos 配置优先，取值为 local 或 remote。'}
      remedy: {en: 'You can ignore it. To end the message, add ?preference=local or ?preference=remote to the entry in spring.config.import (with & if it has a ? already).', zh: '可以忽略。要消除该消息，请在 spring.config.import 的条目后加上 ?preference=local 或 ?preference=remote（已有 ? 时用 &）。'}
    source: {class: 'NacosConfigDataLoader', versions: 'all'}
    samples:
      - line: 'illegal preference value: near, using default preference: LOCAL'
  - id: reasons-java.data-not-read
    before: [reasons-java.resource-not-read]
    says: {en: 'the application could not read a configuration', zh: '应用未能读取配置'}
    reason: '^.*get data from Nacos error, ?dataId: ?(?<name>[^,\s]{1,200})'
    trouble:
      severity: notice
      wraps: true
      title: {en: 'the application could not read the configuration {name}', zh: '应用未能读取配置 {name}'}
      cause: {en: 'The exception below says why. The application starts without these settings and often fails soon after.', zh: '下方的异常说明了原因。应用会在缺少这些配置的情况下继续启动，往往随后失败。'}
      remedy: {en: 'Check spring.cloud.nacos.config.server-addr, username and password, and test from that host: nc -vz HOST 8848 and nc -vz HOST 9848 (main port + 1000).', zh: '检查 spring.cloud.nacos.config.server-addr、username 和 password，并在该主机测试 nc -vz HOST 8848 和 nc -vz HOST 9848（主端口 + 1000）。'}
    source: {class: 'NacosPropertySourceBuilder', versions: 'all'}
    samples:
      - line: 'get data from Nacos error,dataId:orders.yml '
        fields: {name: 'orders.yml'}
  - id: reasons-java.resource-not-read
    before: [reasons-java.redo-failed]
    says: {en: 'the application could not read a configuration that spring.config.import names', zh: '应用未能读取 spring.config.import 指定的配置'}
    reason: '^.*Error getting properties from nacos: '
    trouble:
      severity: notice
      wraps: true
      title: {en: 'the application could not read a configuration that spring.config.import names', zh: '应用未能读取 spring.config.import 指定的配置'}
      cause: {en: 'The exception below says why: mostly the server does not answer, or user and password are missing.', zh: '下方的异常说明了原因，通常是服务端没有响应，或缺少用户名和密码。'}
      remedy: {en: 'Set spring.cloud.nacos.server-addr, username and password in application.yml, not in Nacos. Test nc -vz HOST 8848 and nc -vz HOST 9848 (main port + 1000).', zh: '在 application.yml 中（而不是 Nacos 中）设置 spring.cloud.nacos.server-addr、username 和 password，并测试 nc -vz HOST 8848 和 nc -vz HOST 9848（主端口 + 1000）。'}
    source: {class: 'NacosConfigDataLoader', versions: '>=2021.1'}
    samples:
      - line: 'Error getting properties from nacos: NacosConfigDataResource{properties=NacosConfigProperties{serverAddr=''10.0.0.5:8848''}}'
  - id: reasons-java.eureka-left
    before: [reasons-java.cross-login]
    says: {en: 'the application also looks for an Eureka server, which does not answer', zh: '应用同时在连接 Eureka 服务端，但没有响应'}
    reason: '^.*(?:Cannot execute request on any known server|Request execution error\.? endpoint=DefaultEndpoint|DiscoveryClient_\S{1,200} - was unable to )'
    trouble:
      severity: warning
      title: {en: 'the application also looks for a Eureka server, which does not answer', zh: '应用同时在连接 Eureka 服务端，但没有响应'}
      cause: {en: 'This is not a Nacos error: the library spring-cloud-starter-netflix-eureka-client is still on the classpath.', zh: '这不是 Nacos：类路径中仍有 spring-cloud-starter-netflix-eureka-client。'}
      remedy: {en: 'Remove it from the pom and @EnableEurekaClient from the main class, or set eureka.client.enabled=false. If you do use Eureka, correct eureka.client.service-url.defaultZone.', zh: '从 pom 中去掉它，并去掉启动类上的 @EnableEurekaClient，或设置 eureka.client.enabled=false。若确实使用 Eureka，请修正 eureka.client.service-url.defaultZone。'}
    source: {class: 'Eureka client', versions: 'all'}
    samples:
      - line: 'Request execution error. endpoint=DefaultEndpoint{ serviceUrl=''http://localhost:8761/eureka/}'
      - line: 'com.netflix.discovery.shared.transport.TransportException: Cannot execute request on any known server'
      - line: 'DiscoveryClient_ORDERS/10.0.0.8:orders:8081 - was unable to refresh its cache! This periodic background refresh will be retried in 30 seconds. status = Cannot execute request on any known server'
      - line: 'DiscoveryClient_ORDERS/10.0.0.8:orders:8081 - was unable to send heartbeat!'
  - id: reasons-java.pool-sealed
    before: [reasons-java.cross-login]
    says: {en: 'a changed configuration tries to alter the database pool while it runs', zh: '配置变更试图修改正在运行的数据库连接池'}
    reason: '^.*The configuration of the pool is sealed once started'
    trouble:
      severity: warning
      title: {en: 'a changed configuration tries to alter the database pool while it runs', zh: '配置变更试图修改正在运行的数据库连接池'}
      cause: {en: 'Hikari does not allow that. The application keeps the old settings of its pool.', zh: 'Hikari 不允许这样做，应用继续使用原来的连接池配置。'}
      remedy: {en: 'Restart the application after changes of spring.datasource. To prevent this, do not put @RefreshScope on the DataSource; if you set spring.cloud.refresh.never-refreshable yourself, keep com.zaxxer.hikari.HikariDataSource in it.', zh: '修改 spring.datasource 后重启应用。为避免再次出现，DataSource 上不要加 @RefreshScope；若自行设置了 spring.cloud.refresh.never-refreshable，需保留 com.zaxxer.hikari.HikariDataSource。'}
    source: {class: 'HikariConfig', versions: 'all'}
    samples:
      - line: 'java.lang.IllegalStateException: The configuration of the pool is sealed once started. Use HikariConfigMXBean for runtime changes.'
  - id: reasons-java.rebind
    before: [reasons-java.cross-login]
    says: {en: 'a changed configuration does not fit the application, which keeps its old values', zh: '变更后的配置无法绑定，应用继续使用旧值'}
    reason: '^.*Cannot rebind to (?<name>[\w.$-]{1,200})(?!.{0,2000}(?:Too many open files|No space left on device|OutOfMemoryError))'
    trouble:
      severity: critical
      title: {en: 'a changed configuration does not fit {name}, which keeps its old values', zh: '变更后的配置无法绑定到 {name}，继续使用旧值'}
      cause: {en: 'A value in the new text is of the wrong kind, or is missing.', zh: '新内容中某个值类型不对或缺失。'}
      remedy: {en: 'The "Caused by:" below names the setting. Correct it in Nacos and publish again.', zh: '下方的 “Caused by:” 给出了配置项。在 Nacos 中修正后重新发布。'}
    source: {class: 'ConfigurationPropertiesRebinder', versions: 'all'}
    samples:
      - line: 'java.lang.IllegalStateException: Cannot rebind to orderProperties'
        fields: {name: 'orderProperties'}
    refuses:
      - 'java.lang.IllegalStateException: Cannot rebind to orderProperties: java.lang.OutOfMemoryError: Java heap space'
      - 'java.lang.IllegalStateException: Cannot rebind to orderProperties: Too many open files'
      - 'java.lang.IllegalStateException: Cannot rebind to orderProperties: No space left on device'
  - id: reasons-java.spring-boot-listener
    before: [reasons-java.cross-login]
    says: {en: 'a @NacosConfigListener took too long', zh: '某个 @NacosConfigListener 执行时间过长'}
    reason: '^.*Listening on Nacos Config exceeds timeout (?<name>\d{1,9}) ?ms'
    trouble:
      severity: warning
      topics: [nacos]
      title: {en: 'a @NacosConfigListener took longer than {name} ms', zh: '某个 @NacosConfigListener 执行超过 {name} 毫秒'}
      cause: {en: 'The listener is cancelled after that time, so the change may be applied only in part.', zh: '超时后任务被放弃，变更可能只生效了一部分。'}
      remedy: {en: 'Do slow work in another thread, or set timeout in @NacosConfigListener.', zh: '把耗时操作放到其他线程，或在 @NacosConfigListener 中设置 timeout。'}
    source: {class: 'nacos-spring-context', versions: 'all'}
    samples:
      - line: 'Listening on Nacos Config exceeds timeout 1000 ms [dataId : orders.yml, groupId : DEFAULT_GROUP, data : a=1]'
        fields: {name: '1000'}
  - id: reasons-java.spring-boot-empty
    before: [reasons-java.cross-login]
    says: {en: 'Nacos has no configuration with the dataId that the application wants', zh: 'Nacos 中没有该应用所需的配置'}
    reason: '^.*There is no content for ?Nacos ?PropertySource from dataId\[(?<name>[^\]]{1,200})'
    trouble:
      severity: warning
      topics: [nacos]
      title: {en: 'Nacos has no configuration {name} for this application', zh: 'Nacos 中没有该应用所需的配置 {name}'}
      cause: {en: 'dataId, group or namespace differ from those in the console, or the content is empty.', zh: 'dataId、group 或 namespace 与控制台中的不一致，或内容为空。'}
      remedy: {en: 'Compare all three. Give the namespace by its ID, not its name: nacos.config.namespace=ID. With the default namespace leave it out.', zh: '逐一核对。namespace 应填 ID 而不是名称：nacos.config.namespace=ID；默认命名空间则不填。'}
    source: {class: 'nacos-spring-context', versions: 'all'}
    samples:
      - line: 'There is no content for NacosPropertySource from dataId[orders.yml] , groupId[DEFAULT_GROUP] , properties[{serverAddr=10.0.0.5:8848}].'
        fields: {name: 'orders.yml'}
  - id: reasons-java.spring-boot-type
    before: [reasons-java.cross-login]
    says: {en: 'nacos-config-spring-boot-starter does not know the type of a configuration', zh: 'nacos-config-spring-boot-starter 不认识该配置类型'}
    reason: '^.*Now the config type just support \[properties'
    trouble:
      severity: critical
      title: {en: 'nacos-config-spring-boot-starter does not know the type of a configuration', zh: 'nacos-config-spring-boot-starter 不认识该配置类型'}
      cause: {en: 'Only properties, json, yaml, xml, text and html are supported.', zh: '只支持 properties、json、yaml、xml、text 和 html。'}
      remedy: {en: 'Set nacos.config.type=yaml (or another one of these), and the same in @NacosPropertySource(type = ConfigType.YAML).', zh: '设置 nacos.config.type=yaml（或其他受支持的类型），@NacosPropertySource 中也用 type = ConfigType.YAML。'}
    source: {class: 'nacos-spring-context', versions: 'all'}
    samples:
      - line: 'java.lang.IllegalArgumentException: Now the config type just support [properties, json, yaml, xml, text, html]'
  - id: reasons-java.config-address-null
    says: {en: 'the application has no address of Nacos when it wants its configuration', zh: '应用读取配置时没有 Nacos 地址'}
    reason: '^.*create config service error!properties=NacosConfigProperties\{serverAddr=''(?:null)?'','
    trouble:
      severity: critical
      topics: [nacos]
      title: {en: 'the application has no address of Nacos when it loads its configuration', zh: '应用读取配置时没有 Nacos 地址'}
      cause: {en: 'spring.cloud.nacos.config.server-addr is in application.yml, which is read later, or not at all.', zh: 'spring.cloud.nacos.config.server-addr 写在较晚读取的 application.yml 中，或没有设置。'}
      remedy: {en: 'Write spring.cloud.nacos.config.server-addr=nacos.example:8848 into bootstrap.yml; since Spring Cloud 2020.0 that file needs spring-cloud-starter-bootstrap. If you do not use Nacos for configurations, remove spring-cloud-starter-alibaba-nacos-config.', zh: '把 spring.cloud.nacos.config.server-addr=nacos.example:8848 写入 bootstrap.yml；自 Spring Cloud 2020.0 起读取该文件需要 spring-cloud-starter-bootstrap。若不用 Nacos 管理配置，移除 spring-cloud-starter-alibaba-nacos-config。'}
      see: https://github.com/alibaba/spring-cloud-alibaba/issues/998
    source: {class: 'NacosConfigProperties', versions: '<2.2'}
    samples:
      - line: 'create config service error!properties=NacosConfigProperties{serverAddr=''null'', encode=''null'', group=''DEFAULT_GROUP''},e=,'
      - line: 'create config service error!properties=NacosConfigProperties{serverAddr='''', encode=''null'', group=''DEFAULT_GROUP''},e=,'
  - id: reasons-java.watch-failed
    before: [reasons-java.check-update]
    says: {en: 'the application could not watch its own registration', zh: '应用未能监听自身的注册信息'}
    reason: '^.*namingService (?<state>subscribe|unsubscribe) failed, ?properties:'
    trouble:
      severity: notice
      wraps: true
      unless: [reconnected]
      title: {en: 'the application could not watch its own registration', zh: '应用未能监听自身的注册信息'}
      cause: {en: 'The exception below says why: mostly no connection to port 9848.', zh: '下方的异常说明了原因，通常是无法连接 9848 端口。'}
      remedy: {en: 'Test nc -vz HOST 9848 (main port + 1000) from that host. If it happens while the application shuts down, it is harmless.', zh: '在该主机测试 nc -vz HOST 9848（主端口 + 1000）。仅在应用退出时出现可以忽略。'}
    source: {class: 'NacosWatch', versions: 'all'}
    samples:
      - line: 'namingService subscribe failed, properties:NacosDiscoveryProperties{serverAddr=''10.0.0.5:8848'', endpoint=''''}'
        fields: {state: 'subscribe'}
      - line: 'namingService unsubscribe failed, properties:NacosDiscoveryProperties{serverAddr=''10.0.0.5:8848'', endpoint=''''}'
        fields: {state: 'unsubscribe'}
  - id: reasons-java.boot-starter-address
    says: {en: 'a value that the code needs is missing; with nacos-config-spring-boot-starter it is often the dataId', zh: '代码需要的某个值缺失；使用 nacos-config-spring-boot-starter 时常是 dataId'}
    reason: '^.*IllegalArgumentException: ''value'' must not be null'
    trouble:
      severity: critical
      title: {en: 'a value that the code needs is missing; with nacos-config-spring-boot-starter it is often the dataId', zh: '代码需要的某个值缺失；使用 nacos-config-spring-boot-starter 时常是 dataId'}
      cause: {en: 'That starter reads {setting:config.server-addr} and data-id from application.yml. It does not know bootstrap.yml or spring.cloud.nacos.', zh: '该 starter 从 application.yml 读取 {setting:config.server-addr} 和 data-id，不识别 bootstrap.yml 和 spring.cloud.nacos。'}
      remedy: {en: 'The first frames below name the code. If it is that starter: write into application.yml: {setting:config.server-addr}=nacos.example:8848, nacos.config.data-id=NAME, nacos.config.bootstrap.enable=true.', zh: '下方最前面的堆栈指出了相关代码。若是该 starter：在 application.yml 中写入 {setting:config.server-addr}=nacos.example:8848、nacos.config.data-id=名称、nacos.config.bootstrap.enable=true。'}
      unless: [unattributed]
      see: https://github.com/nacos-group/nacos-spring-boot-project/issues/247
    source: {class: 'nacos-spring-boot-project', versions: 'all'}
    samples:
      - line: 'java.lang.IllegalArgumentException: ''value'' must not be null'
  - id: reasons-java.nacos-value-type
    says: {en: 'a field wants another type than the text of the setting', zh: '字段类型与配置的文本值不匹配'}
    reason: '^.*Can not set (?<name>[\w.]{1,80}) field (?<state>[\w.$]{1,200}) to java\.lang\.String'
    trouble:
      severity: critical
      title: {en: 'the field {state} expects a {name}, but the setting is a string', zh: '字段 {state} 需要 {name}，而配置值是文本'}
      cause: {en: 'The value in Nacos does not fit, or this old version of nacos-spring-context cannot convert it.', zh: 'Nacos 中的值不匹配，或旧版 nacos-spring-context 无法转换。'}
      remedy: {en: 'Correct the value, and use nacos-config-spring-boot-starter 0.2.12 (Spring Boot 3: 0.3.0-RC).', zh: '修正该值，并使用 nacos-config-spring-boot-starter 0.2.12（Spring Boot 3 为 0.3.0-RC）。'}
      see: https://github.com/alibaba/nacos/issues/1663
    source: {class: 'NacosValue', versions: 'all'}
    samples:
      - line: 'java.lang.IllegalArgumentException: Can not set boolean field com.shop.OrderController.useCache to java.lang.String'
        fields: {name: 'boolean', state: 'com.shop.OrderController.useCache'}
  - id: reasons-others-byhand.health-down
    says: {en: 'a health check for Nacos is DOWN', zh: '针对 Nacos 的健康检查为 DOWN'}
    reason: '^.*"(?<name>nacosConfig|nacosDiscovery)": ?\{"status": ?"DOWN"'
    trouble:
      severity: warning
      title: {en: 'the health check {name} of the application is DOWN', zh: '应用的健康检查 {name} 为 DOWN'}
      cause: {en: 'Its Nacos client has no working connection at the moment.', zh: '其 Nacos 客户端当前没有可用的连接。'}
      remedy: {en: 'From the host of the application run nc -vz HOST 9848 (main port + 1000), and read ~/logs/nacos/remote.log. Keep this check out of the liveness probe, or a fault of Nacos restarts the application.', zh: '在应用主机执行 nc -vz HOST 9848（主端口 + 1000），并查看 ~/logs/nacos/remote.log。不要把该检查用于存活探针，否则 Nacos 故障会导致应用重启。'}
    source: {class: 'Spring Cloud Alibaba', versions: 'all'}
    samples:
      - line: '{"status":"DOWN","components":{"nacosConfig":{"status":"DOWN"}}}'
        fields: {name: 'nacosConfig'}
      - line: '{"nacosDiscovery":{"status":"DOWN"}}'
        fields: {name: 'nacosDiscovery'}
    refuses:
      - '{"nacosConfig":{"status":"UP"}}'
  - id: reasons-project-start.import-line
    before: [reasons-project-start.train-line]
    says: {en: 'the application does not say that its configuration comes from Nacos', zh: '应用没有声明从 Nacos 读取配置'}
    reason: '^.*(?:Add a spring\.config\.import=nacos: property|add spring\.config\.import=optional:nacos: instead|spring\.cloud\.nacos\.config\.import-check\.enabled=false)'
    trouble:
      severity: critical
      topics: [nacos]
      group: import-missing
      wraps: true
      title: {en: 'the application does not say that its configuration comes from Nacos', zh: '应用没有声明从 Nacos 读取配置'}
      cause: {en: 'Spring Boot 2.4 and later do not read bootstrap.yml by themselves any more.', zh: 'Spring Boot 2.4 起默认不再读取 bootstrap.yml。'}
      remedy: {en: 'Write spring.config.import: "nacos:DATAID" into application.yml, with spring.cloud.nacos.config.server-addr beside it. To keep bootstrap.yml, add spring-cloud-starter-bootstrap to the pom.', zh: '在 application.yml 中写 spring.config.import: "nacos:DATAID" 并配置 spring.cloud.nacos.config.server-addr。若要保留 bootstrap.yml，引入 spring-cloud-starter-bootstrap。'}
    source: {class: 'spring-cloud-starter-alibaba-nacos-config', versions: '>=2021.1'}
    samples:
      - line: 'Add a spring.config.import=nacos: property to your configuration.'
      - line: '	If configuration is not required add spring.config.import=optional:nacos: instead.'
      - line: '	To disable this check, set spring.cloud.nacos.config.import-check.enabled=false.'
  - id: reasons-project-start.train-line
    before: [reasons-project-start.bean-names-line]
    says: {en: 'Spring Boot does not fit the version of Spring Cloud', zh: 'Spring Boot 与 Spring Cloud 版本不匹配'}
    reason: '^.*(?:Your project setup is incompatible with our requirements|Change Spring Boot version to one of the following versions ?\[(?<name>[^\]]{1,60}))'
    trouble:
      severity: critical
      wraps: true
      title: {en: 'Spring Boot does not fit the version of Spring Cloud', zh: 'Spring Boot 与 Spring Cloud 版本不匹配'}
      cause: {en: 'Spring Cloud checks the Spring Boot version at the start.', zh: 'Spring Cloud 启动时会检查 Spring Boot 版本。'}
      remedy: {en: 'Take one of the versions that the report names, and the Spring Cloud Alibaba of the same row of its table of versions. To start anyway: spring.cloud.compatibility-verifier.enabled=false', zh: '使用报告中列出的版本，并选择版本对照表同一行的 Spring Cloud Alibaba。若要强行启动：spring.cloud.compatibility-verifier.enabled=false'}
    source: {class: 'Spring Cloud', versions: 'all'}
    samples:
      - line: 'Your project setup is incompatible with our requirements due to following reasons:'
      - line: '- Change Spring Boot version to one of the following versions [3.0.x, 3.1.x] .'
        fields: {name: '3.0.x, 3.1.x'}
  - id: reasons-project-start.nacos-line
    before: [reasons-project-start.property-line]
    says: {en: 'the application could not reach Nacos at its start', zh: '应用启动时无法连接 Nacos'}
    reason: '^.*Please check your Nacos server config'
    trouble:
      severity: critical
      topics: [nacos]
      wraps: true
      title: {en: 'the application could not reach Nacos at its start', zh: '应用启动时无法连接 Nacos'}
      cause: {en: 'The address is missing or wrong, or port 9848 does not answer. The line above names the address: "null" means that none was read.', zh: '地址缺失或错误，或 9848 端口没有响应。上一行写有地址，null 表示没有读到。'}
      remedy: {en: 'For "null" write spring.cloud.nacos.config.server-addr into the file that holds spring.config.import, or add spring-cloud-starter-bootstrap for bootstrap.yml. Otherwise: nc -vz HOST 8848 and nc -vz HOST 9848 (main port + 1000).', zh: '若为 null，把 spring.cloud.nacos.config.server-addr 写入含 spring.config.import 的文件，或为 bootstrap.yml 引入 spring-cloud-starter-bootstrap。否则执行 nc -vz HOST 8848 和 nc -vz HOST 9848（主端口 + 1000）。'}
    source: {class: 'NacosConnectionFailureAnalyzer', versions: 'all'}
    samples:
      - line: 'Please check your Nacos server config'
  - id: reasons-project-start.optional-line
    before: [reasons-project-start.method-line]
    says: {en: 'a configuration that the application needs is not in Nacos', zh: 'Nacos 中没有应用所需的配置'}
    reason: '^.*Check that the value ''(?<name>[^'']{1,200})'' is correct, or prefix it with ''optional:'''
    trouble:
      severity: critical
      wraps: true
      title: {en: 'the application needs {name}, which is not there', zh: '应用需要 {name}，但不存在'}
      cause: {en: 'If the name starts with "nacos:", it is a dataId. The name, extension, group or namespace is wrong, or the client may not read it.', zh: '以 nacos: 开头表示 dataId。名称、后缀、分组或命名空间不匹配，或客户端没有读权限。'}
      remedy: {en: 'Compare with the console letter by letter, the extension (.yaml, .yml) too. Write "optional:" before it if the application can start without.', zh: '与控制台逐字核对，包括后缀（.yaml、.yml）。若没有它也能启动，在前面加 optional:。'}
    source: {class: 'Spring Boot', versions: '>=2.4'}
    samples:
      - line: 'Check that the value ''nacos:order-dev.yaml'' is correct, or prefix it with ''optional:'''
        fields: {name: 'nacos:order-dev.yaml'}
  - id: reasons-project-start.bean-register
    before: [reasons-project-start.bean-registration]
    says: {en: 'the application did not start because it could not register at Nacos', zh: '应用未能注册到 Nacos，因此没有启动'}
    reason: '^.*Failed to start bean ''(?:webServerStartStop|nacosWatch)''(?!.{0,3000}(?:nested exception is|with message:) (?!java\.lang\.reflect))'
    trouble:
      severity: critical
      topics: [nacos]
      wraps: true
      title: {en: 'the application failed in the last step of its start, most often while it registered at Nacos', zh: '应用在启动的最后阶段失败，通常是注册到 Nacos 时出错'}
      cause: {en: 'Nacos does not answer at port 8848 or 9848, or it refuses the login of the application. The last "Caused by" below says which.', zh: 'Nacos 的 8848 或 9848 端口没有响应，或拒绝了应用的登录。下面最后一个 Caused by 写有具体原因。'}
      remedy: {en: 'Read the last "Caused by": the port of the application may also be taken. If it names Nacos, run on {this-host}: nc -vz HOST 8848 and nc -vz HOST 9848 (main port + 1000). If both answer, set spring.cloud.nacos.discovery.username and password to a login that works in the console. {server-only}On a Nacos server look only for a port that is taken: ss -ltnp.', zh: '查看最后一个 Caused by，也可能是应用自身的端口被占用。若指向 Nacos，在{this-host}执行 nc -vz HOST 8848 和 nc -vz HOST 9848（主端口 + 1000）。都能通则用能登录控制台的账号设置 spring.cloud.nacos.discovery.username 和 password。{server-only}在 Nacos 服务端，只需检查端口是否被占用：ss -ltnp。'}
      see: https://github.com/yangzongzhuan/RuoYi-Cloud/issues/80
    source: {class: 'Spring, spring-cloud-starter-alibaba-nacos-discovery', versions: 'all'}
    samples:
      - line: 'org.springframework.context.ApplicationContextException: Failed to start bean ''webServerStartStop'''
      - line: 'org.springframework.context.ApplicationContextException: Failed to start bean ''nacosWatch'''
      - line: 'Failed to start bean ''webServerStartStop''; nested exception is java.lang.reflect.UndeclaredThrowableException'
    refuses:
      - 'Failed to start bean ''webServerStartStop''; nested exception is java.net.ConnectException: x'
      - 'Failed to start bean ''webServerStartStop'': threw exception with message: x'
  - id: reasons-project-start.bean-registration
    before: [reasons-project-start.bean-config-client]
    says: {en: 'Spring could not create the part that registers the application at Nacos', zh: 'Spring 无法创建负责向 Nacos 注册应用的组件'}
    reason: '^.*Error creating bean with name ''nacosAutoServiceRegistration\b(?!.{0,3000}(?:nested exception is|with message:) (?!java\.lang\.reflect))'
    trouble:
      severity: warning
      topics: [nacos]
      wraps: true
      title: {en: 'Spring could not create the part that registers the application at Nacos', zh: 'Spring 无法创建负责向 Nacos 注册应用的组件'}
      cause: {en: 'The name of the bean does not say why. At a start it is usually a wrong setting or versions that do not fit. At a stop Spring asks for this part after it has removed it.', zh: '仅凭 Bean 名称无法判断原因。启动时通常是配置有误或版本不匹配；停止时则是 Spring 在销毁该组件之后又去获取它。'}
      remedy: {en: 'If it came while the application stopped, it does little harm: Spring Cloud Alibaba 2023.0.3.3 has such a bug, so take another version. At a start, read the last "Caused by", and check spring.cloud.nacos.discovery and that the versions of Spring Boot and Spring Cloud Alibaba fit.', zh: '若出现在应用停止时，影响不大：Spring Cloud Alibaba 2023.0.3.3 有此缺陷，换用其他版本即可。若出现在启动时，请看最后一个 Caused by，并检查 spring.cloud.nacos.discovery 以及 Spring Boot 与 Spring Cloud Alibaba 的版本是否匹配。'}
      see: https://github.com/alibaba/spring-cloud-alibaba/issues/4064
    source: {class: 'Spring Cloud Alibaba', versions: 'all'}
    samples:
      - line: 'Error creating bean with name ''nacosAutoServiceRegistration'' defined in class path resource'
    refuses:
      - 'Error creating bean with name ''nacosAutoServiceRegistration''; nested exception is java.lang.IllegalStateException: no port'
      - 'Error creating bean with name ''nacosAutoServiceRegistration'': Factory method threw exception with message: no port'
  - id: reasons-project-start.bean-config-client
    before: [reasons-project-start.bean-seata-scanner]
    says: {en: 'the application did not start because it could not make its client for configurations', zh: '应用无法创建 Nacos 配置客户端，因此没有启动'}
    reason: '^.*Error creating bean with name ''nacosConfigManager''(?!.{0,3000}(?:nested exception is|with message:) (?!java\.lang\.reflect))'
    trouble:
      severity: critical
      wraps: true
      title: {en: 'the application did not start because it could not create its configuration client', zh: '应用无法创建 Nacos 配置客户端，因此没有启动'}
      cause: {en: 'spring.cloud.nacos.config.server-addr is missing or is in a file that is read too late, or nacos-client has a version that does not fit.', zh: '没有设置 spring.cloud.nacos.config.server-addr、写在了加载过晚的文件中，或 nacos-client 版本不匹配。'}
      remedy: {en: 'Write server-addr into application.yml beside spring.config.import=nacos:DATAID. With bootstrap.yml add spring-cloud-starter-bootstrap. Then read the last "Caused by" below.', zh: '在 application.yml 中与 spring.config.import=nacos:DATAID 一起写 server-addr；使用 bootstrap.yml 时引入 spring-cloud-starter-bootstrap。再查看下面最后一个 Caused by。'}
      see: https://github.com/alibaba/nacos/issues/9634
    source: {class: 'spring-cloud-starter-alibaba-nacos-config', versions: 'all'}
    samples:
      - line: 'Error creating bean with name ''nacosConfigManager'' defined in class path resource [com/alibaba/cloud/nacos/NacosConfigBootstrapConfiguration.class]'
      - line: 'Error creating bean with name ''nacosConfigManager''; nested exception is java.lang.reflect.UndeclaredThrowableException'
    refuses:
      - 'Error creating bean with name ''nacosConfigManager''; nested exception is java.net.ConnectException: x'
      - 'Error creating bean with name ''nacosConfigManager'': threw exception with message: x'
  - id: reasons-project-start.bean-cloud-versions
    before: [reasons-project.empty-wrapper]
    says: {en: 'the application did not start, most often because Spring Boot and Spring Cloud do not fit', zh: '应用没有启动，最常见的原因是 Spring Boot 与 Spring Cloud 版本不匹配'}
    reason: '^.*Error creating bean with name ''(?:configurationPropertiesBeans|compositeCompatibilityVerifier|configurationPropertiesRebinder)''(?!.{0,3000}(?:nested exception is|with message:) (?!java\.lang\.reflect))'
    trouble:
      severity: critical
      wraps: true
      title: {en: 'the application did not start, most often because Spring Boot and Spring Cloud do not fit', zh: '应用没有启动，最常见的原因是 Spring Boot 与 Spring Cloud 版本不匹配'}
      cause: {en: 'This part of Spring Cloud is the first to notice such a mismatch.', zh: 'Spring Cloud 中最先发现版本不匹配的就是这一部分。'}
      remedy: {en: 'Read the last "Caused by" first. If there is none: take Spring Boot, Spring Cloud and Spring Cloud Alibaba from one row of the table of versions, e.g. 2.6.13 / 2021.0.5 / 2021.0.5.0, 3.0.2 / 2022.0.0 / 2022.0.0.0 or 3.2.4 / 2023.0.1 / 2023.0.1.0.', zh: '请先看最后一个 Caused by。若没有：Spring Boot、Spring Cloud、Spring Cloud Alibaba 使用版本对照表的同一行，例如 2.6.13 / 2021.0.5 / 2021.0.5.0、3.0.2 / 2022.0.0 / 2022.0.0.0 或 3.2.4 / 2023.0.1 / 2023.0.1.0。'}
    source: {class: 'Spring Cloud', versions: 'all'}
    samples:
      - line: 'Error creating bean with name ''configurationPropertiesBeans'' defined in class path resource [org/springframework/cloud/autoconfigure/ConfigurationPropertiesRebinderAutoConfiguration.class]: Post-processing of merged bean definition failed'
      - line: 'Error creating bean with name ''compositeCompatibilityVerifier'' defined in class path resource'
      - line: 'Error creating bean with name ''configurationPropertiesRebinder'' defined in class path resource'
      - line: 'Error creating bean with name ''configurationPropertiesBeans''; nested exception is java.lang.reflect.UndeclaredThrowableException'
    refuses:
      - 'Error creating bean with name ''configurationPropertiesBeans''; nested exception is java.net.ConnectException: x'
      - 'Error creating bean with name ''configurationPropertiesBeans'': threw exception with message: x'
  - id: reasons-project-start.bean-discovery-client
    before: [reasons-project.empty-wrapper]
    says: {en: 'the application did not start, because its client for the list of services could not be made', zh: '应用无法创建 Nacos 服务发现客户端，因此没有启动'}
    reason: '^.*Error creating bean with name ''(?:nacosServiceDiscovery|nacosDiscoveryClient|nacosServiceManager|nacosProperties|nacosDiscoveryProperties)''(?!.{0,3000}(?:nested exception is|with message:) (?!java\.lang\.reflect))'
    trouble:
      severity: critical
      wraps: true
      title: {en: 'the application did not start, because its client for the list of services could not be created', zh: '应用无法创建 Nacos 服务发现客户端，因此没有启动'}
      cause: {en: 'nacos-client or Spring Cloud Alibaba has a version that does not fit, or the address of Nacos is written wrongly.', zh: 'nacos-client 或 Spring Cloud Alibaba 版本不匹配，或 Nacos 地址写错。'}
      remedy: {en: 'Read the last "Caused by" first. If there is none: take the version of nacos-client out of the pom, so that spring-cloud-alibaba-dependencies sets it. server-addr is nacos.example:8848, without spaces.', zh: '请先看最后一个 Caused by。若没有：去掉 pom 中单独指定的 nacos-client 版本，由 spring-cloud-alibaba-dependencies 管理。server-addr 写作 nacos.example:8848，不要有空格。'}
    source: {class: 'spring-cloud-starter-alibaba-nacos-discovery', versions: 'all'}
    samples:
      - line: 'Error creating bean with name ''nacosServiceDiscovery'' defined in class path resource'
      - line: 'Error creating bean with name ''nacosDiscoveryClient'' defined in class path resource'
      - line: 'Error creating bean with name ''nacosServiceManager'' defined in class path resource'
      - line: 'Error creating bean with name ''nacosProperties'' defined in class path resource'
      - line: 'Error creating bean with name ''nacosDiscoveryProperties'': Invocation of init method failed'
      - line: 'Error creating bean with name ''nacosServiceDiscovery''; nested exception is java.lang.reflect.UndeclaredThrowableException'
    refuses:
      - 'Error creating bean with name ''nacosServiceDiscovery''; nested exception is java.net.ConnectException: x'
      - 'Error creating bean with name ''nacosServiceDiscovery'': threw exception with message: x'
  - id: reasons-spring.train
    before: [reasons-spring.servlet]
    says: {en: 'Spring Boot does not fit the version of Spring Cloud', zh: 'Spring Boot 与 Spring Cloud 版本不匹配'}
    reason: '^.*Spring Boot \[(?<name>[\w.-]{1,40})\] is not compatible with this Spring Cloud release train'
    trouble:
      severity: critical
      title: {en: 'Spring Boot {name} is not compatible with the version of Spring Cloud', zh: 'Spring Boot {name} 与 Spring Cloud 版本不匹配'}
      cause: {en: 'Spring Boot, Spring Cloud and Spring Cloud Alibaba have to come from one row of their table of versions.', zh: 'Spring Boot、Spring Cloud 与 Spring Cloud Alibaba 必须使用版本对照表中同一行的版本。'}
      remedy: {en: 'Correct the versions in the pom: Boot 2.6 and 2.7 go with Cloud 2021.0, Boot 3.0 and 3.1 with 2022.0, Boot 3.2 and 3.3 with 2023.0, Boot 3.4 with 2024.0, Boot 3.5 with 2025.0. Take the latest patch release of Cloud, and the Spring Cloud Alibaba that is made for it.', zh: '修正 pom 中的版本：Boot 2.6、2.7 对应 Cloud 2021.0，Boot 3.0、3.1 对应 2022.0，Boot 3.2、3.3 对应 2023.0，Boot 3.4 对应 2024.0，Boot 3.5 对应 2025.0。Cloud 请用最新的补丁版本，并选用与之配套的 Spring Cloud Alibaba。'}
    source: {class: 'Spring Cloud', versions: 'all'}
    samples:
      - line: 'Spring Boot [3.2.1] is not compatible with this Spring Cloud release train'
        fields: {name: '3.2.1'}
  - id: reasons-spring.servlet
    before: [reasons-spring.sentinel-contract]
    says: {en: 'parts of the application are made for different generations of Spring', zh: '应用的依赖分属不同代的 Spring'}
    reason: '^.*(?:NoClassDefFoundError|ClassNotFoundException): ?(?:javax|jakarta)[./](?:servlet|annotation|validation|persistence)'
    trouble:
      severity: critical
      title: {en: 'a class of javax or jakarta is missing; most often parts of the application are made for different generations of Spring', zh: '缺少 javax 或 jakarta 的某个类，通常是应用各部分面向的 Spring 大版本不同'}
      cause: {en: 'Spring Boot 3 uses classes named jakarta; versions up to 2.7 use javax. One of the libraries belongs to the other generation.', zh: 'Spring Boot 3 使用 jakarta 包名，2.7 及以前使用 javax。某个依赖属于另一代。'}
      remedy: {en: 'Check the version of Spring Boot. With 3.x (jakarta) use Spring Cloud Alibaba 2022.0 or later, with 2.x (javax) the 2021.0 line or earlier; the same goes for other starters. If the versions fit, add the library that has the class.', zh: '确认 Spring Boot 版本。3.x（jakarta）需搭配 Spring Cloud Alibaba 2022.0 及以上，2.x（javax）搭配 2021.0 及以下，其他 starter 同理。若版本匹配，补上包含该类的依赖。'}
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'java.lang.NoClassDefFoundError: javax/servlet/Filter'
      - line: 'java.lang.ClassNotFoundException: javax.annotation.PostConstruct'
      - line: 'java.lang.ClassNotFoundException: jakarta.validation.Validator'
      - line: 'java.lang.NoClassDefFoundError: jakarta/persistence/Entity'
  - id: reasons-spring.sentinel-contract
    before: [reasons-spring.feign-slow, reasons-spring.versions]
    says: {en: 'the version of Spring Cloud Alibaba does not fit that of Spring Cloud', zh: 'Spring Cloud Alibaba 与 Spring Cloud 版本不匹配'}
    reason: '^.*AbstractMethodError.{0,60}\.SentinelContractHolder\b'
    trouble:
      severity: critical
      title: {en: 'the version of Spring Cloud Alibaba does not fit that of Spring Cloud', zh: 'Spring Cloud Alibaba 与 Spring Cloud 版本不匹配'}
      cause: {en: 'Its Sentinel support is built for another version of Feign, in which a method has a different name.', zh: '其 Sentinel 支持是针对另一版本的 Feign 编译的，其中一个方法名不同。'}
      remedy: {en: 'Take both versions from one row of the version table of Spring Cloud Alibaba, e.g. Hoxton.SR3 with 2.2.1.RELEASE, and set no version of Feign by hand. Until then feign.sentinel.enabled=false lets the application start, without the fallbacks.', zh: '按 Spring Cloud Alibaba 版本对照表的同一行选择两者版本，如 Hoxton.SR3 搭配 2.2.1.RELEASE，不要手动指定 Feign 版本。在此之前可设 feign.sentinel.enabled=false 先让应用启动，但降级不再生效。'}
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'java.lang.AbstractMethodError: com.alibaba.cloud.sentinel.feign.SentinelContractHolder.parseAndValidateMetadata(Ljava/lang/Class;)Ljava/util/List;'
  - id: reasons-spring.versions
    before: [reasons-spring.client-version]
    says: {en: 'the versions of Spring Boot, Spring Cloud and Spring Cloud Alibaba do not fit', zh: 'Spring Boot、Spring Cloud 与 Spring Cloud Alibaba 版本不匹配'}
    reason: '^.*(?:NoClassDefFoundError|ClassNotFoundException|NoSuchMethodError|NoSuchFieldError|AbstractMethodError|IncompatibleClassChangeError|is not assignable to factory type):? ?.{0,200}?(?:org[./]springframework[./]|com[./]alibaba[./]cloud[./]|com[./]alibaba[./]spring[./])(?<name>[\w./$]{1,150})'
    trouble:
      severity: critical
      title: {en: 'a class or method of Spring is missing; most often the versions of Spring Boot, Spring Cloud and Spring Cloud Alibaba do not match', zh: '缺少 Spring 的某个类或方法，通常是 Spring Boot、Spring Cloud 与 Spring Cloud Alibaba 版本不匹配'}
      cause: {en: 'A library asks for {name}, which exists only in another version of Spring.', zh: '某个依赖需要 {name}，它只存在于其他版本的 Spring 中。'}
      remedy: {en: 'Run "mvn dependency:tree" and see which version of the library with that class you get, and what brings it in. Every Nacos starter has to be made for your Spring Boot: one for Boot 2 does not run on Boot 3. With Spring Cloud Alibaba take all three versions from one row of its version table, import spring-cloud-alibaba-dependencies in the pom, and set no versions by hand.', zh: '执行 mvn dependency:tree，查看包含该类的依赖实际是哪个版本、由谁引入。Nacos starter 必须与所用的 Spring Boot 配套：面向 Boot 2 的不能用于 Boot 3。使用 Spring Cloud Alibaba 时，按其版本对照表的同一行选择三者版本，在 pom 中导入 spring-cloud-alibaba-dependencies，不要手动指定版本。'}
      see: https://github.com/alibaba/spring-cloud-alibaba/issues/1299
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'java.lang.NoClassDefFoundError: org/springframework/boot/context/properties/ConfigurationBeanFactoryMetadata'
        fields: {name: 'boot/context/properties/ConfigurationBeanFactoryMetadata'}
      - line: 'java.lang.IllegalArgumentException: Class [a.b.C] is not assignable to factory type [org.springframework.boot.env.EnvironmentPostProcessor]'
        fields: {name: 'boot.env.EnvironmentPostProcessor'}
      - line: 'java.lang.ClassNotFoundException: org.springframework.boot.Bootstrapper'
        fields: {name: 'boot.Bootstrapper'}
      - line: 'java.lang.NoSuchMethodError: org.springframework.cloud.client.serviceregistry.AbstractAutoServiceRegistration.<init>(La;)V'
        fields: {name: 'cloud.client.serviceregistry.AbstractAutoServiceRegistration.'}
      - line: 'java.lang.NoSuchFieldError: org/springframework/core/A'
        fields: {name: 'core/A'}
      - line: 'java.lang.AbstractMethodError: org.springframework.cloud.A.b()'
        fields: {name: 'cloud.A.b'}
      - line: 'java.lang.IncompatibleClassChangeError: class org.springframework.core.A'
        fields: {name: 'core.A'}
      - line: 'java.lang.NoClassDefFoundError: com/alibaba/cloud/nacos/A'
        fields: {name: 'nacos/A'}
      - line: 'java.lang.NoClassDefFoundError: com/alibaba/spring/util/BeanUtils'
        fields: {name: 'util/BeanUtils'}
  - id: reasons-spring.client-version
    before: [reasons-spring.library-clash]
    says: {en: 'the Nacos client has another version than the library that uses it', zh: 'Nacos 客户端与使用它的依赖版本不一致'}
    reason: '^.*(?:NoClassDefFoundError|ClassNotFoundException|NoSuchMethodError|NoSuchFieldError|AbstractMethodError|IncompatibleClassChangeError): ?.{0,200}?com[./]alibaba[./]nacos[./](?!shaded[./]io[./]perfmark|consistency[./])(?<name>[\w./$]{1,150})'
    trouble:
      severity: critical
      topics: [nacos]
      title: {en: 'a class or method of the Nacos client is missing or cannot be loaded', zh: 'Nacos 客户端的某个类或方法缺失或无法加载'}
      cause: {en: 'Java could not use {name}. Most often nacos-client is present, but the calling library needs another version. The class may also have failed to initialise earlier.', zh: 'Java 无法使用 {name}。最常见的是 nacos-client 与使用它的库版本不匹配；也可能是该类此前初始化失败。'}
      remedy: {en: 'Run "mvn dependency:tree": there must be one nacos-client, in the version that the starter brings, and from 2.1 on no nacos-api or nacos-common next to it. If this is already true, or the line says "Could not initialize class", read the first error in the log. {server-only}On a Nacos server start once without the jars in plugins/, then use plugins built for this version.', zh: '执行 mvn dependency:tree：应只有一个 nacos-client，版本由 starter 决定，2.1 起不要再单独引入 nacos-api 或 nacos-common。若依赖无误，或该行是 Could not initialize class，请查看日志中的第一条错误。{server-only}在 Nacos 服务端，先移走 plugins/ 中的 jar 启动一次，再换用为该版本构建的插件。'}
      see: https://github.com/alibaba/spring-cloud-alibaba/issues/2428
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'java.lang.NoSuchMethodError: com.alibaba.nacos.common.utils.StringUtils.isBlank(Ljava/lang/String;)Z'
        fields: {name: 'common.utils.StringUtils.isBlank'}
      - line: 'java.lang.NoClassDefFoundError: com/alibaba/nacos/api/naming/NamingService'
        fields: {name: 'api/naming/NamingService'}
      - line: 'java.lang.ClassNotFoundException: com.alibaba.nacos.client.logging.NacosLogging'
        fields: {name: 'client.logging.NacosLogging'}
      - line: 'java.lang.NoSuchFieldError: com/alibaba/nacos/api/A'
        fields: {name: 'api/A'}
      - line: 'java.lang.AbstractMethodError: com.alibaba.nacos.A.b()'
        fields: {name: 'A.b'}
      - line: 'java.lang.IncompatibleClassChangeError: com.alibaba.nacos.A'
        fields: {name: 'A'}
    refuses:
      - 'java.lang.ClassNotFoundException: com.alibaba.nacos.shaded.io.perfmark.impl.SecretPerfMarkImpl$PerfMarkImpl'
      - 'java.lang.NoClassDefFoundError: Could not initialize class com.alibaba.nacos.consistency.SerializeFactory'
  - id: reasons-spring.library-clash
    before: [reasons-spring.load-balancer]
    says: {en: 'an old version of a library is in the way', zh: '旧版本的依赖造成冲突'}
    reason: '^.*(?:NoClassDefFoundError|ClassNotFoundException|NoSuchMethodError|NoSuchFieldError|AbstractMethodError|IncompatibleClassChangeError): ?.{0,200}?(?<name>com[./]fasterxml[./]jackson|com[./]google[./](?:common|protobuf)|io[./]grpc|io[./]netty|org[./]apache[./]http)[./]'
    trouble:
      severity: critical
      title: {en: '{name} is missing or has the wrong version', zh: '{name} 缺失或版本不对'}
      cause: {en: 'Two libraries of the application need different versions of it, and the wrong one was loaded. It may also be missing.', zh: '应用的两个依赖需要它的不同版本，而加载了错误的那个；也可能是根本没有引入。'}
      remedy: {en: 'Run "mvn dependency:tree -Dverbose". If the library is not listed, add it. If it is listed in several versions, exclude the older one or set the version in dependencyManagement.', zh: '执行 mvn dependency:tree -Dverbose。没有该库则引入；有多个版本则排除旧版本，或在 dependencyManagement 中指定版本。'}
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'java.lang.ClassNotFoundException: com.fasterxml.jackson.annotation.JsonKey'
        fields: {name: 'com.fasterxml.jackson'}
      - line: 'java.lang.NoSuchMethodError: com.google.common.base.A.b()'
        fields: {name: 'com.google.common'}
      - line: 'java.lang.NoSuchMethodError: com.google.protobuf.Any.b()'
        fields: {name: 'com.google.protobuf'}
      - line: 'java.lang.NoClassDefFoundError: io/grpc/Channel'
        fields: {name: 'io/grpc'}
      - line: 'java.lang.NoSuchFieldError: io.netty.A'
        fields: {name: 'io.netty'}
      - line: 'java.lang.AbstractMethodError: io/netty/A'
        fields: {name: 'io/netty'}
      - line: 'java.lang.IncompatibleClassChangeError: io.netty.A'
        fields: {name: 'io.netty'}
      - line: 'java.lang.NoClassDefFoundError: org/apache/http/A'
        fields: {name: 'org/apache/http'}
  - id: reasons-spring.value-wrong
    before: [reasons-spring.database-missing]
    says: {en: 'Spring cannot use a setting', zh: 'Spring 无法使用某项配置'}
    reason: '^.*Failed to bind properties under ''(?<name>[^'']{1,200}?)'''
    trouble:
      severity: critical
      title: {en: 'Spring cannot use the settings below {name}', zh: 'Spring 无法使用 {name} 下的配置'}
      cause: {en: 'A value has the wrong type or form, a placeholder in it has no value, or the class that takes it refuses it.', zh: '值的类型或格式不对、其中的占位符没有值，或接收它的类拒绝了该值。'}
      remedy: {en: 'Read "Reason:" or the last "Caused by" below that line in the log. Correct the value in the configuration that those lines name; in Nacos look at its last change. {server-only}A Nacos server has its own settings in conf/application.properties and in environment variables.', zh: '请看下方的 Reason: 或最后一个 Caused by，并在其指出的配置中修正该值；若配置在 Nacos 中，查看最近一次变更。{server-only}在 Nacos 服务端，设置在 conf/application.properties 和环境变量中。'}
    source: {class: 'Spring Boot', versions: 'all'}
    samples:
      - line: 'org.springframework.boot.context.properties.bind.BindException: Failed to bind properties under ''server.port'' to java.lang.Integer'
        fields: {name: 'server.port'}
      - line: 'Failed to bind properties under ''server.port'' to java.lang.Integer'
        fields: {name: 'server.port'}
  - id: reasons-spring.database-missing
    says: {en: 'the application knows no address of its database', zh: '应用没有数据库地址配置'}
    reason: '^.*(?:Failed to determine a suitable driver class|SQLException: url not set|Failed to configure a DataSource|''url'' attribute is not specified)'
    trouble:
      severity: critical
      follows: [client-spring.configuration-unread]
      title: {en: 'the application has no setting for the address of its database', zh: '应用缺少数据库地址配置'}
      cause: {en: 'If spring.datasource.url is in a Nacos configuration, that configuration was not loaded: the dataId, group or namespace differs, or the Nacos settings were not read.', zh: '若 spring.datasource.url 写在 Nacos 的配置中，则该配置没有被加载：dataId、分组或命名空间不一致，或 Nacos 相关设置未被读取。'}
      remedy: {en: 'In an application set spring.datasource.url. If it is in Nacos and the log calls that configuration empty, compare dataId, group and namespace with the console. If Nacos is not asked, import it: spring.config.import=nacos:DATAID in application.yml, or bootstrap.yml with spring-cloud-starter-bootstrap. If the application has no database, exclude DataSourceAutoConfiguration. {server-only}A Nacos server does not use spring.datasource.url: put back spring.autoconfigure.exclude if you changed it, and start once without the jars in plugins/.', zh: '应用需设置 spring.datasource.url。若它在 Nacos 中而日志称该配置为空，请与控制台核对 dataId、分组和命名空间。若没有请求 Nacos，请导入该配置：在 application.yml 中设置 spring.config.import=nacos:DATAID，或使用 bootstrap.yml 并引入 spring-cloud-starter-bootstrap。不使用数据库的应用可排除 DataSourceAutoConfiguration。{server-only}在 Nacos 服务端，不使用 spring.datasource.url：若改过 spring.autoconfigure.exclude 请还原，并移走 plugins/ 中的 jar 启动一次。'}
    source: {class: 'Spring Boot', versions: 'all'}
    samples:
      - line: 'java.sql.SQLException: url not set'
      - line: 'Reason: Failed to determine a suitable driver class'
      - line: 'Failed to configure a DataSource'
      - line: '''url'' attribute is not specified'
      - line: 'Failed to configure a DataSource: ''url'' attribute is not specified and no embedded datasource could be configured.'
      - line: 'Failed to configure a DataSource: ''url'' attribute is not specified'
  - id: reasons-usual-java.value-missing
    before: [reasons-usual-java.client-not-injected]
    says: {en: 'a field with @NacosValue could not be filled', zh: '带 @NacosValue 的字段注入失败'}
    reason: '^.*Injection of @\S{0,120}NacosValue dependencies is failed'
    trouble:
      severity: critical
      topics: [nacos]
      wraps: true
      title: {en: 'a field with @NacosValue could not be filled', zh: '带 @NacosValue 的字段注入失败'}
      cause: {en: 'The configuration was not loaded, or lacks that key.', zh: '配置没有加载，或其中缺少该键。'}
      remedy: {en: 'Read the next "Caused by". Add @NacosPropertySource(dataId = "...", autoRefreshed = true), or write a default after a colon after the key in @NacosValue.', zh: '查看下一个 “Caused by”。添加 @NacosPropertySource(dataId = "...", autoRefreshed = true)，或在 @NacosValue 的键后用冒号写上默认值。'}
      see: https://github.com/alibaba/nacos/issues/1663
    source: {class: 'nacos-spring-context', versions: 'all'}
    samples:
      - line: 'Injection of @com.alibaba.nacos.api.config.annotation.NacosValue dependencies is failed'
  - id: reasons-usual-java.value-null
    says: {en: 'a field with @Value or @NacosValue could not be filled', zh: 'nacos-spring-context 无法注入带 @Value 或 @NacosValue 的字段'}
    reason: '^.*Injection of @\S{0,120}Value dependencies is failed; nested exception is java\.lang\.NullPointerException'
    trouble:
      severity: critical
      topics: [nacos]
      title: {en: 'a field with @Value or @NacosValue could not be filled', zh: 'nacos-spring-context 无法注入带 @Value 或 @NacosValue 的字段'}
      cause: {en: 'The value comes out as null, which nacos-spring-context cannot inject: the default is null, or the setting for a number is empty. Version 2.1.1 handles @Value too. @NacosValue on a method can fail the same way.', zh: '取值结果为 null，而该库无法注入 null：默认值为 null，或数字类型的配置项为空。2.1.1 版本也会处理 @Value。把 @NacosValue 写在方法上也可能出现同样的错误。'}
      remedy: {en: 'In the bean that the line names, give each such field a value or a default that is not null, and put @NacosValue on fields. If it began with an update of nacos-spring-context, go back to the earlier version.', zh: '在该行提到的 Bean 中，为这些字段设置非 null 的值或默认值，并把 @NacosValue 写在字段上。若是升级 nacos-spring-context 后出现的，请退回原版本。'}
      see: https://github.com/nacos-group/nacos-spring-project/issues/356
    source: {class: 'nacos-spring-context', versions: 'all'}
    samples:
      - line: 'Error creating bean with name ''basket'': Injection of @Value dependencies is failed; nested exception is java.lang.NullPointerException'
      - line: 'Injection of @NacosValue dependencies is failed; nested exception is java.lang.NullPointerException'
  - id: reasons-usual-java.client-not-injected
    says: {en: 'the Nacos client for a field with @NacosInjected could not be created', zh: '无法为带 @NacosInjected 的字段创建 Nacos 客户端'}
    reason: '^.*Injection of @\S{0,120}NacosInjected dependencies is failed'
    trouble:
      severity: critical
      topics: [nacos]
      wraps: true
      title: {en: 'the Nacos client for a field with @NacosInjected could not be created', zh: '无法为带 @NacosInjected 的字段创建 Nacos 客户端'}
      cause: {en: 'The server address is not set for this kind of client, or the starter does not fit this Spring Boot. A native image may lack the reflection hints for the client.', zh: '未为这类客户端设置服务端地址，或 starter 与当前 Spring Boot 不匹配。原生镜像中也可能缺少该客户端的反射配置。'}
      remedy: {en: 'Read the last "Caused by". Set {setting:config.server-addr} for a ConfigService and {setting:discovery.server-addr} for a NamingService. If only the native image fails, run the jar once with the native-image agent and build with the hints that it writes.', zh: '查看最后一个 Caused by。ConfigService 需设置 {setting:config.server-addr}，NamingService 需设置 {setting:discovery.server-addr}。若只有原生镜像失败，请带 native-image agent 运行一次 jar，再用生成的配置重新构建。'}
    source: {class: 'nacos-spring-context', versions: 'all'}
    samples:
      - line: 'Error creating bean with name ''basket'': Injection of @NacosInjected dependencies is failed'
  - id: reasons-usual-java.refresh-empty
    says: {en: 'Spring refreshed its settings and found no changed value', zh: 'Spring 刷新了配置，但没有发现变化的值'}
    reason: '^.*[Rr]efresh keys changed(?::|：) ?(?:\[\]|是空)'
    trouble:
      severity: notice
      title: {en: 'Spring refreshed its settings and found no changed value', zh: 'Spring 刷新了配置，但没有发现变化的值'}
      cause: {en: 'The change arrived, but no value in effect differs. Another source overrides the key, only comments changed, or the configuration could not be read or parsed again.', zh: '变更已送达，但生效的值没有变化：该配置项被其他来源覆盖、只修改了注释，或配置未能重新读取或解析。'}
      remedy: {en: 'If you changed a value, look for the same key in other dataIds, environment variables and JVM options. Then look just before this line for an empty configuration or a parse error. If it happens on one host only, compare its Spring Cloud Alibaba version and -Dfile.encoding with the others.', zh: '若确实修改了某个值，检查其他 dataId、环境变量和 JVM 参数中是否有同名配置项；再查看该行之前是否有配置为空或解析失败的日志。若只在某台主机上出现，对比它与其他主机的 Spring Cloud Alibaba 版本和 -Dfile.encoding。'}
    source: {class: 'RefreshEventListener', versions: 'all'}
    samples:
      - line: 'Refresh keys changed: []'
      - line: 'refresh keys changed：是空的'
    refuses:
      - 'Refresh keys changed: [orders.limit]'
  - id: reasons-usual-wire.method-missing
    before: [reasons-usual-wire.hessian-old]
    says: {en: 'two libraries of the program do not fit together', zh: '程序中的两个依赖不兼容'}
    reason: '^.*An attempt was made to call a method that does not exist'
    trouble:
      severity: critical
      wraps: true
      title: {en: 'two libraries of the program are incompatible', zh: '程序中的两个依赖不兼容'}
      cause: {en: 'One calls a method that the other does not have in this version. The lines below name both and the jars they come from.', zh: '一个依赖调用了另一个依赖当前版本中没有的方法。下方列出了两者及其 jar。'}
      remedy: {en: 'Run mvn dependency:tree and look for the jar under "available from the following locations". Set the newer version in dependencyManagement.', zh: '执行 mvn dependency:tree，查找 “available from the following locations” 下的 jar，在 dependencyManagement 中指定较新的版本。'}
      see: https://github.com/alibaba/nacos/issues/5935
    source: {class: 'Spring Boot', versions: 'all'}
    samples:
      - line: 'An attempt was made to call a method that does not exist. The attempt was made from the following location:'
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
  - id: reasons-work.discovery
    before: [reasons-work.deregistering]
    says: {en: 'the application could not ask Nacos for services or instances', zh: '应用未能向 Nacos 查询服务或实例'}
    reason: '^.*(?:get service name from nacos server fail|Can not get hosts from nacos server)'
    trouble:
      severity: notice
      topics: [nacos]
      wraps: true
      unless: [starting, disturbed, reconnected]
      title: {en: 'the application could not ask Nacos for services or instances', zh: '应用未能向 Nacos 查询服务或实例'}
      cause: {en: 'The server was not reachable or refused the login. Spring Cloud only passes the error of the Nacos client on.', zh: '服务端不可达或拒绝了登录。Spring Cloud 只是转抛 Nacos 客户端的错误。'}
      remedy: {en: 'The last "Caused by" says which. Check spring.cloud.nacos.discovery.server-addr, the username and the password, and test the ports 8848 and 9848 from {this-host}.', zh: '具体原因见最后一个 Caused by。检查 spring.cloud.nacos.discovery.server-addr、用户名和密码，并在{this-host}测试 8848 和 9848 端口。'}
    source: {class: 'NacosDiscoveryClient', versions: 'all'}
    samples:
      - line: 'get service name from nacos server failed.'
      - line: 'Can not get hosts from nacos server. serviceId: orders'
  - id: reasons-work.deregistering
    before: [reasons-work.configuration-empty]
    says: {en: 'the application could not take its instance out of Nacos when it stopped', zh: '应用停止时未能从 Nacos 注销实例'}
    reason: '^.*ERR_NACOS_DEREGISTER'
    trouble:
      severity: notice
      topics: [nacos]
      wraps: true
      unless: [starting, disturbed]
      title: {en: 'the application could not take its instance out of Nacos when it stopped', zh: '应用停止时未能从 Nacos 注销实例'}
      cause: {en: 'The client was already closed or had never connected. An ephemeral instance stays listed until its connection closes or, with a 1.x client, for 30 s after its last heartbeat.', zh: '客户端已关闭，或从未连上。临时实例会保留到连接关闭；1.x 客户端则保留到最后一次心跳后 30 秒。'}
      remedy: {en: 'If you stopped the application, ignore the line. If it stopped by itself, look for the first error above: this one only follows from it.', zh: '若是你主动停止的应用，可忽略该行。若是自行退出，请查找前面的第一条错误，这一条只是其后果。'}
    source: {class: 'NacosServiceRegistry', versions: 'all'}
    samples:
      - line: 'ERR_NACOS_DEREGISTER, de-register failed...'
  - id: reasons-work.configuration-empty
    before: [reasons-work.dump]
    says: {en: 'the application found no configuration in Nacos where it looked', zh: '应用在 Nacos 中没有找到所需的配置'}
    reason: '^.*(?:There is no content for ?Nacos ?PropertySource(?! from dataId\[)|Ignore the empty nacos configuration(?! and get it based on dataId ?\[)|\[Nacos Config\] config\W{3}.{0,40}is empty\W{0,8}$)'
    trouble:
      severity: warning
      topics: [nacos]
      wraps: true
      title: {en: 'the application found no configuration in Nacos where it looked', zh: '应用在 Nacos 中没有找到所需的配置'}
      cause: {en: 'dataId, group or namespace differ from those in the console, or the content is empty.', zh: 'dataId、group 或 namespace 与控制台中的不一致，或内容为空。'}
      remedy: {en: 'Give the namespace by its ID, not its name. Then compare the dataId (with its extension, such as .yaml) and the group with the console. In the public namespace a 3.x client (Spring Cloud Alibaba 2025) needs a 3.x server.', zh: 'namespace 应填 ID 而不是名称。再与控制台核对 dataId（含 .yaml 等扩展名）和 group。在 public 命名空间中，3.x 客户端（Spring Cloud Alibaba 2025）需要 3.x 服务端。'}
    source: {class: 'NacosPropertySourceBuilder', versions: 'all'}
    samples:
      - line: '[Nacos Config] config ... is empty'
      - line: 'shop - There is no content for NacosPropertySource'
      - line: 'Ignore the empty nacos configuration'
