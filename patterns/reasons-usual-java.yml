# reasons-threads-java: troubles of the public threads of Nacos: exceptions of Java that name their cause only half
patterns:
  - id: reasons-usual-java.json-page
    says: {en: 'a program expected JSON and got a web page', zh: '程序期望 JSON，得到的却是网页'}
    reason: '^.*Unexpected character \(''<'' \(code 60\)\)'
    trouble:
      severity: warning
      title: {en: 'a program expected JSON and got a web page', zh: '程序期望 JSON，得到的却是网页'}
      cause: {en: 'Something other than Nacos answered: a proxy with its error or login page, or the console port of Nacos 3 (8080).', zh: '应答来自其他程序：代理的错误页或登录页，或 Nacos 3 的控制台端口 8080。'}
      remedy: {en: 'Call the same URL yourself and read the page: curl -i http://HOST:8848/nacos/v1/console/health/readiness (3.x: /nacos/v3/admin/core/state/readiness). Clients need the main port, 8848.', zh: '手动访问同一地址查看页面内容：curl -i http://HOST:8848/nacos/v1/console/health/readiness（3.x 为 /nacos/v3/admin/core/state/readiness）。客户端应使用主端口 8848。'}
      unless: [unattributed]
      see: https://github.com/alibaba/nacos/issues/4525
    source: {class: 'Jackson', versions: 'all'}
    samples:
      - line: 'com.fasterxml.jackson.core.JsonParseException: Unexpected character (''<'' (code 60)): expected a valid value (JSON String, Number, Array, Object or token ''null'', ''true'' or ''false'')'
  - id: reasons-usual-java.push-stranger
    says: {en: 'a stranger sent something to the port on which the client hears of changes', zh: '有陌生程序向客户端的推送端口发送了数据'}
    reason: '^.*(?:Nacos deserialize for class \[\S{0,60}PushReceiver\$PushPacket\] failed|Unrecognized token ''(?:OPTIONS|GET|HEAD|M)'')'
    trouble:
      severity: notice
      title: {en: 'an unknown sender sent data to the port on which the client receives changes', zh: '有陌生程序向客户端的推送端口发送了数据'}
      cause: {en: 'Clients of version 1 listen on a UDP port. If the host is reachable from the internet, port scanners find it.', zh: '1.x 客户端会监听一个 UDP 端口，公网可达的主机会被端口扫描程序探测到。'}
      remedy: {en: 'It does no harm. Close UDP from outside in the firewall or security group; clients of version 2 do not have that port.', zh: '不影响使用。请在防火墙或安全组中禁止外部 UDP 访问；2.x 客户端没有该端口。'}
      see: https://github.com/alibaba/nacos/issues/10576
    source: {class: 'PushReceiver', versions: '1.x clients'}
    samples:
      - line: 'errCode: 101, errMsg: Nacos deserialize for class [com.alibaba.nacos.client.naming.core.PushReceiver$PushPacket] failed.  '
      - line: 'com.fasterxml.jackson.core.JsonParseException: Unrecognized token ''OPTIONS'': was expecting (JSON String, Number, Array, Object or token ''null'', ''true'' or ''false'')'
      - line: 'JsonParseException: Unrecognized token ''GET'': was expecting (JSON String, Number'
      - line: 'JsonParseException: Unrecognized token ''HEAD'': was expecting (JSON String, Number'
      - line: 'JsonParseException: Unrecognized token ''M'': was expecting (JSON String, Number'
  - id: reasons-usual-java.json-word
    says: {en: 'a text was read as JSON, and is not', zh: '某段文本被当作 JSON 解析，但它不是 JSON'}
    reason: '^.*JsonParseException: Unrecognized token ''(?<name>[^'']{1,60})'': was expecting'
    trouble:
      severity: warning
      title: {en: 'a text that begins with "{name}" was read as JSON, but is not JSON', zh: '以 “{name}” 开头的文本被当作 JSON 解析，但它不是 JSON'}
      cause: {en: 'Either the server answered with an error message in plain text, or a configuration has another format than the program expects.', zh: '可能是服务端返回了纯文本错误信息，也可能是配置的格式与程序期望的不同。'}
      remedy: {en: 'The line below shows the text ("Source:"). If it is a configuration, set its format in the console to JSON and fix it; Sentinel rules must be a JSON list.', zh: '下一行的 “Source:” 显示了原文。若是配置，请在控制台把格式设为 JSON 并修正内容；Sentinel 规则必须是 JSON 数组。'}
    source: {class: 'Jackson', versions: 'all'}
    samples:
      - line: 'com.fasterxml.jackson.core.JsonParseException: Unrecognized token ''ok'': was expecting (''true'', ''false'' or ''null'')'
        fields: {name: 'ok'}
  - id: reasons-usual-java.json-empty
    says: {en: 'a program expected JSON and got an empty answer', zh: '程序期望 JSON，得到的却是空内容'}
    reason: '^.*No content to map due to end-of-input'
    trouble:
      severity: warning
      wraps: true
      title: {en: 'a program expected JSON and got an empty answer', zh: '程序期望 JSON，得到的却是空内容'}
      cause: {en: 'A proxy cut off the answer, the configuration that is read is empty, or a file of the cache was only half written.', zh: '代理截断了应答、读取的配置为空，或缓存文件没有写完整。'}
      remedy: {en: 'Check the configuration in the console. If it is not empty, move its cache away (nacos/config and nacos/naming in the home directory of its user) and restart the program.', zh: '在控制台查看该配置。若不为空，移走其缓存（程序用户目录下的 nacos/config 和 nacos/naming）后重启。'}
      see: https://github.com/alibaba/nacos/issues/10575
    source: {class: 'Jackson', versions: 'all'}
    samples:
      - line: 'com.fasterxml.jackson.databind.exc.MismatchedInputException: No content to map due to end-of-input'
  - id: reasons-usual-java.class-two-jars
    says: {en: 'parts of one library come from two different jars', zh: '同一依赖库的类来自两个不同的 jar'}
    reason: '^.*(?:IllegalAccessError: (?:tried to access |class \S{1,200} (?:tried to access|cannot access))|LinkageError: loader constraint violation)'
    trouble:
      severity: critical
      title: {en: 'parts of one library come from two different jars', zh: '同一依赖库的类来自两个不同的 jar'}
      cause: {en: 'Classes of the same package were loaded from two places, e.g. from the program and from jre/lib/ext or a plugins directory.', zh: '同一个包的类从两处加载，例如程序自身和 jre/lib/ext 或 plugins 目录。'}
      remedy: {en: 'Look for a second copy: find / -name "jackson-databind*.jar" for the library in the line. Remove it from JAVA_HOME/jre/lib/ext and from plugins/, then restart.', zh: '查找重复的 jar，例如 find / -name "jackson-databind*.jar"（按该行中的库名）。从 JAVA_HOME/jre/lib/ext 和 plugins/ 中移除后重启。'}
      see: https://github.com/alibaba/nacos/issues/9947
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'java.lang.IllegalAccessError: tried to access class com.fasterxml.jackson.databind.introspect.JacksonAnnotationIntrospector$1 from class com.fasterxml.jackson.databind.introspect.JacksonAnnotationIntrospector'
      - line: 'java.lang.IllegalAccessError: class com.shop.A tried to access private method com.shop.B.c()V'
      - line: 'java.lang.IllegalAccessError: class com.shop.A cannot access its superclass com.shop.B'
      - line: 'java.lang.LinkageError: loader constraint violation: when resolving method'
  - id: reasons-usual-java.constant-missing
    says: {en: 'two versions of one library are in the program: a constant is missing', zh: '程序中同一依赖有两个版本，缺少某个常量'}
    reason: '^.*NoSuchFieldError: (?<name>[A-Z][A-Z_]{3,80})$'
    trouble:
      severity: critical
      title: {en: 'two versions of one library are in the program: {name} is missing', zh: '程序中同一依赖有两个版本，缺少 {name}'}
      cause: {en: 'One part was made for a newer version than the one that is loaded. With names such as SDK_GRPC_PORT_DEFAULT_OFFSET it is nacos-api together with a different version of nacos-client.', zh: '某个部分需要的版本比实际加载的新。类似 SDK_GRPC_PORT_DEFAULT_OFFSET 时，是 nacos-api 与 nacos-client 版本不一致。'}
      remedy: {en: 'The first line of the stack names the library: find its versions with mvn dependency:tree, and keep one. If it is Nacos, remove nacos-api and nacos-common from the pom: nacos-client brings both.', zh: '堆栈第一行指出了是哪个库：用 mvn dependency:tree 找出它的各个版本，只保留一个。若为 Nacos，从 pom 中移除 nacos-api 和 nacos-common，nacos-client 已包含它们。'}
      see: https://github.com/alibaba/nacos/issues/10582
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'java.lang.NoSuchFieldError: SDK_GRPC_PORT_DEFAULT_OFFSET'
        fields: {name: 'SDK_GRPC_PORT_DEFAULT_OFFSET'}
  - id: reasons-usual-java.java-8-map
    says: {en: 'a library was built for Java 8 and runs on an older Java', zh: '依赖库为 Java 8 编译，却运行在更旧的 Java 上'}
    reason: '^.*ConcurrentHashMap\.keySet\(\)\S{0,60}KeySetView'
    trouble:
      severity: critical
      title: {en: 'a library was built for Java 8 and runs on an older Java', zh: '依赖库为 Java 8 编译，却运行在更旧的 Java 上'}
      cause: {en: 'Java 7 lacks that method.', zh: 'Java 7 没有该方法。'}
      remedy: {en: 'Run the program with Java 8 or later; Nacos 3 needs Java 17.', zh: '使用 Java 8 及以上运行；Nacos 3 需要 Java 17。'}
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'java.lang.NoSuchMethodError: java.util.concurrent.ConcurrentHashMap.keySet()Ljava/util/concurrent/ConcurrentHashMap$KeySetView;'
  - id: reasons-usual-java.list-changed
    says: {en: 'a list was changed while it was being read, by the same thread or another', zh: '列表在遍历时被同一线程或其他线程修改'}
    reason: '^.*java\.util\.ConcurrentModificationException'
    trouble:
      severity: notice
      title: {en: 'a list was changed while it was being read, by the same thread or another', zh: '列表在遍历时被同一线程或其他线程修改'}
      cause: {en: 'This sometimes happens in Nacos 1.x clients and servers. Otherwise the first lines below name the code that did it.', zh: '1.x 的客户端和服务端偶尔会出现；否则是下方前几行所指代码的问题。'}
      remedy: {en: 'If the application works, you can ignore a single line: the work is retried. If it happens often, update the library that is named below. If the program did not start because of it, start it once more.', zh: '若应用运行正常，偶尔出现无需处理，操作会重试。若频繁出现，升级下方堆栈指出的依赖。若因此启动失败，重新启动一次即可。'}
      see: https://github.com/alibaba/nacos/issues/5292
    source: {class: 'Java', versions: 'all'}
    samples:
      - line: 'java.util.ConcurrentModificationException: null'
      - line: 'Caused by: java.util.ConcurrentModificationException'
  - id: reasons-usual-java.number-expected
    says: {en: 'a text is where a number belongs', zh: '应为数字的位置写成了其他文本'}
    reason: '^.*NumberFormatException: (?:For input string: \"(?!\$\{)(?<name>[^\"]{0,80})\"|Cannot parse null string)'
    trouble:
      severity: warning
      title: {en: 'a number was expected, but the value is "{name}"', zh: '应为数字的位置写成了 “{name}”'}
      cause: {en: 'The port in an address is followed by a space, a semicolon or a path. An empty text means that a setting has no value.', zh: '地址中的端口后多了空格、分号或路径。为空表示某项配置没有值。'}
      remedy: {en: 'Look for the text in the settings. Write server addresses as HOST:8848,HOST:8848. The first line of the stack that is not java.lang names the place. With URLStrParser of Dubbo in the stack, look for #, @ or : in the login inside the registry address.', zh: '在配置中搜索该文本。服务端地址写成 HOST:8848,HOST:8848。堆栈中第一行非 java.lang 的类指出了位置。若堆栈中有 Dubbo 的 URLStrParser，检查注册中心地址里的账号或密码是否含有 #、@ 或 :。'}
      unless: [unattributed]
    source: {class: 'Java', versions: 'all'}
    samples:
      - line: 'java.lang.NumberFormatException: For input string: "8848;"'
        fields: {name: '8848;'}
      - line: 'java.lang.NumberFormatException: Cannot parse null string'
  - id: reasons-usual-java.windows-name
    says: {en: 'Windows does not allow the name of a file, mostly because of a ":"', zh: 'Windows 不允许该文件名，通常是因为含有冒号'}
    reason: '^.*(?:文件名、目录名或卷标语法不正确|filename, directory name, or volume label syntax is incorrect)'
    trouble:
      severity: notice
      title: {en: 'Windows does not allow the name of a file, usually because of a ":"', zh: 'Windows 不允许该文件名，通常是因为含有冒号'}
      cause: {en: 'Dubbo creates configurations and services with colons in their names, and Nacos stores copies under these names. A client can do without its copy; a server cannot serve a configuration whose copy is missing.', zh: 'Dubbo 生成的配置名和服务名含有冒号，而 Nacos 用它们作为缓存文件名。客户端缺少缓存不影响读取；服务端缺少该文件时则无法提供对应配置。'}
      remedy: {en: 'If a server logs it, upgrade it to 2.3.0 or later, or run it on Linux. For Dubbo you can also leave out the metadata in Nacos: dubbo.application.metadata-type=local and no dubbo.metadata-report.address.', zh: '若是服务端的日志，请升级到 2.3.0 及以上，或改在 Linux 上运行。Dubbo 也可以不把元数据写入 Nacos：设置 dubbo.application.metadata-type=local，并去掉 dubbo.metadata-report.address。'}
      unless: [unattributed]
      see: https://github.com/alibaba/nacos/issues/12198
    source: {class: 'Windows', versions: 'all'}
    samples:
      - line: 'java.io.FileNotFoundException: D:\nacos\data\config-data\dubbo\com.shop.OrderApi:::provider:orders (文件名、目录名或卷标语法不正确。)'
      - line: 'java.io.IOException: The filename, directory name, or volume label syntax is incorrect'
  - id: reasons-usual-java.windows-path
    says: {en: 'a path has a sign that Windows does not allow', zh: '路径中含有 Windows 不允许的字符'}
    reason: '^.*InvalidPathException: Illegal char <(?<name>.{1,3})> at index \d'
    trouble:
      severity: critical
      title: {en: 'a path has the character {name}, which Windows does not allow', zh: '路径中含有 Windows 不允许的字符 {name}'}
      cause: {en: 'A path of Linux or an address was written into a setting for a file, or a colon is in the wrong place.', zh: '文件配置中写了 Linux 路径或网址，或冒号位置不对。'}
      remedy: {en: 'Write paths as D:/nacos/data, without a slash in front and without quotes or spaces at the end.', zh: '路径写成 D:/nacos/data，前面不要加斜杠，末尾不要有引号或空格。'}
    source: {class: 'Java', versions: 'all'}
    samples:
      - line: 'java.nio.file.InvalidPathException: Illegal char <:> at index 2: /D:/nacos/conf'
        fields: {name: ':'}
  - id: reasons-usual-java.value-missing
    says: {en: 'a field with @NacosValue could not be filled', zh: '带 @NacosValue 的字段注入失败'}
    reason: '^.*Injection of @\S{0,120}NacosValue dependencies is failed'
    trouble:
      severity: critical
      wraps: true
      title: {en: 'a field with @NacosValue could not be filled', zh: '带 @NacosValue 的字段注入失败'}
      cause: {en: 'The configuration was not loaded, or lacks that key.', zh: '配置没有加载，或其中缺少该键。'}
      remedy: {en: 'Read the next "Caused by". Add @NacosPropertySource(dataId = "...", autoRefreshed = true), or write a default after a colon after the key in @NacosValue.', zh: '查看下一个 “Caused by”。添加 @NacosPropertySource(dataId = "...", autoRefreshed = true)，或在 @NacosValue 的键后用冒号写上默认值。'}
      see: https://github.com/alibaba/nacos/issues/1663
    source: {class: 'nacos-spring-context', versions: 'all'}
    samples:
      - line: 'Injection of @com.alibaba.nacos.api.config.annotation.NacosValue dependencies is failed'
  - id: reasons-usual-java.istio-names
    says: {en: 'Istio refuses a service of Nacos because of its name', zh: 'Istio 因服务名不合法拒绝了 Nacos 的服务'}
    reason: '^.*(?:Discarding incoming MCP resource: validation failed|domain name \"[^\"]{1,200}\" invalid \(label)'
    trouble:
      severity: warning
      title: {en: 'Istio refuses a service of Nacos because of its name', zh: 'Istio 因服务名不合法拒绝了 Nacos 的服务'}
      cause: {en: 'Names of Dubbo services have colons and dots, which a domain name must not have.', zh: 'Dubbo 服务名含有冒号等域名中不允许的字符。'}
      remedy: {en: 'Register by application, as Dubbo 3 does: dubbo.application.register-mode=instance. Services with plain names are still imported.', zh: '改用应用级注册（Dubbo 3）：dubbo.application.register-mode=instance。名称合法的服务不受影响。'}
      see: https://github.com/alibaba/nacos/issues/2068
    source: {class: 'Istio', versions: 'all'}
    samples:
      - line: 'Discarding incoming MCP resource: validation failed (nacos/providers:com.shop.OrderApi.shop.ns): 2 errors occurred:'
      - line: '* domain name "providers:com.shop.OrderApi.shop.ns.nacos" invalid (label "providers:com" invalid)'
  - id: reasons-usual-java.batch-cast
    says: {en: 'a node cannot take over services of Dubbo 3 from another node', zh: '节点无法同步 Dubbo 3 服务的数据'}
    reason: '^.*InstancePublishInfo cannot be cast to (?:class )?\S{0,80}BatchInstancePublishInfo'
    trouble:
      severity: warning
      title: {en: 'a node cannot copy Dubbo 3 services from another node', zh: '节点无法同步 Dubbo 3 服务的数据'}
      cause: {en: 'The service was registered first as a single instance and then as a batch. Nacos before 2.3.1 copies that to the other nodes wrongly, so they lack instances for some minutes.', zh: '该服务先单个注册、后批量注册，2.3.1 以前的 Nacos 同步时出错，其他节点会有几分钟缺少实例。'}
      remedy: {en: 'Update the servers to 2.3.1 or later. Until then restart the application that is missing.', zh: '把服务端升级到 2.3.1 及以后版本。临时办法：重启缺失的应用。'}
      see: https://github.com/alibaba/nacos/issues/11701
    source: {class: 'DistroClientDataProcessor', versions: '2.1.0–2.3.0'}
    samples:
      - line: 'java.lang.ClassCastException: com.alibaba.nacos.naming.core.v2.pojo.InstancePublishInfo cannot be cast to com.alibaba.nacos.naming.core.v2.pojo.BatchInstancePublishInfo'
      - line: 'java.lang.ClassCastException: class com.alibaba.nacos.naming.core.v2.pojo.InstancePublishInfo cannot be cast to class com.alibaba.nacos.naming.core.v2.pojo.BatchInstancePublishInfo'
  - id: reasons-usual-java.value-null
    says: {en: 'a field with @Value or @NacosValue could not be filled', zh: 'nacos-spring-context 无法注入带 @Value 或 @NacosValue 的字段'}
    reason: '^.*Injection of @\S{0,120}Value dependencies is failed; nested exception is java\.lang\.NullPointerException'
    trouble:
      severity: critical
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
      wraps: true
      title: {en: 'the Nacos client for a field with @NacosInjected could not be created', zh: '无法为带 @NacosInjected 的字段创建 Nacos 客户端'}
      cause: {en: 'The server address is not set for this kind of client, or the starter does not fit this Spring Boot. A native image may lack the reflection hints for the client.', zh: '未为这类客户端设置服务端地址，或 starter 与当前 Spring Boot 不匹配。原生镜像中也可能缺少该客户端的反射配置。'}
      remedy: {en: 'Read the last "Caused by". Set nacos.config.server-addr for a ConfigService and nacos.discovery.server-addr for a NamingService. If only the native image fails, run the jar once with the native-image agent and build with the hints that it writes.', zh: '查看最后一个 Caused by。ConfigService 需设置 nacos.config.server-addr，NamingService 需设置 nacos.discovery.server-addr。若只有原生镜像失败，请带 native-image agent 运行一次 jar，再用生成的配置重新构建。'}
    source: {class: 'nacos-spring-context', versions: 'all'}
    samples:
      - line: 'Error creating bean with name ''basket'': Injection of @NacosInjected dependencies is failed'
  - id: reasons-usual-java.not-connected
    says: {en: 'the client has no connection to a Nacos server', zh: '客户端没有连上 Nacos 服务端'}
    reason: '^.*(?:Error \[-401\]: client not connected\W{0,3}$|\bclient not connected, ?status:|\b[Cc]lient not connect\W{1,4}current status|\bclient not connected, ?current status: ?starting)'
    trouble:
      severity: warning
      wraps: true
      unless: [starting, disturbed, reconnected]
      title: {en: 'the client has no connection to a Nacos server', zh: '客户端没有连上 Nacos 服务端'}
      cause: {en: 'The gRPC port (the main port plus 1000) is closed, the address is wrong, or the server is down or is 1.x.', zh: 'gRPC 端口（主端口 +1000）不通、地址有误，或服务端未运行、仍是 1.x。'}
      remedy: {en: 'Run on the client host: nc -vz HOST 9848 (main port + 1000). If it fails, start Nacos or open the port (Docker: -p 9848:9848). If it answers, check the address that the client uses, any proxy, and the first error in its log.', zh: '在客户端主机执行 nc -vz HOST 9848（主端口 +1000）。不通则启动 Nacos 或放行该端口（Docker：-p 9848:9848）。若能通，检查客户端实际使用的地址、代理，以及其日志中的第一条错误。'}
    source: {class: 'nacos-sdk-python, RpcClient', versions: '>=2.0.0'}
    samples:
      - line: 'NacosException: Error [-401]: client not connected'
      - line: 'client not connected, current status:starting'
      - line: 'NacosException: Error [-401]: client not connected,status:RpcClientStatus.STARTING'
      - line: 'client not connect, current status: starting'
  - id: reasons-usual-java.request-cut
    says: {en: 'an HTTP request of the client to Nacos failed; the reason is cut off', zh: '客户端发往 Nacos 的 HTTP 请求失败，原因部分被截断'}
    reason: '^.*(?:(?i:failed to req api\W{1,4}nacos\W[\w/ ]{1,60}after all servers(?:\W{0,3}$| ?[^\s(])|failed to req api\W{1,4}nacos\W[\w/ ]{0,24}$|nacosexception: http error\W{0,3}$)|failed to req API\W{0,8}$|failed to req API\W{3}.{0,40}after all servers\W{0,8}$)'
    trouble:
      severity: warning
      wraps: true
      title: {en: 'an HTTP request of the client to Nacos failed; the reason is cut off', zh: '客户端发往 Nacos 的 HTTP 请求失败，原因部分被截断'}
      cause: {en: 'The rest of the line has the reason. Most often the address is wrong or is still localhost, Nacos does not run, or the login is missing.', zh: '原因在该行的后半部分。最常见的是地址有误或仍为 localhost、Nacos 未运行，或没有配置账号。'}
      remedy: {en: 'Read the rest of the line. For "Connection refused" or a timeout check server-addr, and run on this host: curl -i http://HOST:8848/nacos/. For 403 set username and password. For 500 or 503 read logs/nacos.log of the server.', zh: '查看该行的后半部分。Connection refused 或超时：检查 server-addr，并在本机执行 curl -i http://HOST:8848/nacos/。403：配置用户名和密码。500 或 503：查看服务端的 logs/nacos.log。'}
    source: {class: 'NamingProxy, ClientWorker', versions: 'all'}
    samples:
      - line: 'failed to req API'
      - line: 'failed to req API ... after all servers'
      - line: 'ErrMsg:failed to req API:/nacos/v1/ns/inst'
      - line: 'failed to req api:/nacos/v1/ns/instance after all servers 是什么原因'
      - line: 'failed to req API:/nacos/v1/ns/service/list after all servers'
      - line: 'NacosException: http error'
  - id: reasons-usual-java.user-not-found
    says: {en: 'Nacos answers "user not found": the login is missing or wrong', zh: 'Nacos 返回 user not found：没有登录或账号有误'}
    reason: '^.*(?:(?:报错|提示|返回) ?[:"]? ?user not found|\buser not found ?(?:错误|的|怎么))'
    trouble:
      severity: warning
      wraps: true
      title: {en: 'Nacos answers "user not found": the login is missing or wrong', zh: 'Nacos 返回 user not found：没有登录或账号有误'}
      cause: {en: 'Nacos says this for a request without a login and for a wrong password, too. A client that has a username logs in even if authentication is off.', zh: '请求未携带登录信息或密码错误时，Nacos 也会这样提示。只要客户端配置了用户名，即使未开启鉴权它也会去登录。'}
      remedy: {en: 'Give the client a username and password that work in the console (Spring Cloud: spring.cloud.nacos.username and .password, for both config and discovery). If authentication should be off, remove them from the client, and check nacos.core.auth.enabled on every node.', zh: '为客户端配置能登录控制台的用户名和密码（Spring Cloud：spring.cloud.nacos.username 和 .password，config 与 discovery 都要生效）。若不打算开启鉴权，从客户端删除这两项，并检查每个节点的 nacos.core.auth.enabled。'}
      unless: [thrown]
    source: {class: 'AbstractAuthenticationManager', versions: 'all'}
    samples:
      - line: '注册时报错 user not found'
      - line: '登录接口返回 user not found'
      - line: '遇到 user not found 错误'
      - line: 'user not found 的原因'
      - line: 'user not found 怎么办'
      - line: '订单服务启动时提示 user not found'
    refuses:
      - 'com.shop.LoginException: user not found: 42'
  - id: reasons-usual-java.older-list
    says: {en: 'the client got an instance list with an older time than the one it has', zh: '客户端收到的实例列表比已有的更旧'}
    reason: '^.*\bout of date data received, ?old-t:'
    trouble:
      severity: notice
      title: {en: 'the client got an instance list with an older time than the one it has', zh: '客户端收到的实例列表比已有的更旧'}
      cause: {en: 'Each list has the time of the server that sent it. A push and a query overtook each other, or the clocks of the nodes differ.', zh: '每份列表都带有发送它的服务端的时间。推送和查询的先后顺序颠倒了，或各节点的时钟不一致。'}
      remedy: {en: 'It does no harm. Only if old-t and new-t (milliseconds) are more than a few seconds apart, compare the clocks of all Nacos nodes and turn on NTP.', zh: '没有影响。仅当 old-t 与 new-t（毫秒）相差数秒以上时，才需核对所有 Nacos 节点的时钟并启用 NTP。'}
    source: {class: 'ServiceInfoHolder, InstancesDiffer', versions: 'all'}
    samples:
      - line: 'out of date data received, old-t: 1795387825720, new-t: 1795387825310'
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
