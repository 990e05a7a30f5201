# The Java client: addresses, names and configuration content that do not work.
patterns:
  - id: reasons-applications.name-taken-for-address
    before: [reasons-applications.bean-missing]
    says: {en: 'Nacos 1.4.1 refuses a host name because DNS did not answer', zh: 'Nacos 1.4.1 因 DNS 未响应而拒绝域名'}
    reason: '^.*The IPv4 address\("(?<name>[\w.-]{0,100}?[A-Za-z][\w.-]{0,100}+)"\) is incorrect'
    trouble:
      severity: warning
      topics: [nacos]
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
  - id: reasons-client.import-missing
    before: [reasons-client.own-host]
    says: {en: 'the application does not say that its configuration comes from Nacos', zh: '应用没有声明从 Nacos 导入配置'}
    reason: '^.*(?:No spring\.config\.import|spring\.config\.import property is missing\W{0,8}$|missing a nacos entry)'
    trouble:
      severity: critical
      topics: [nacos]
      group: import-missing
      title: {en: 'the application does not say that its configuration comes from Nacos', zh: '应用没有声明从 Nacos 导入配置'}
      cause: {en: 'Since Spring Boot 2.4 bootstrap.yml is not read any more, unless a starter enables it again.', zh: '从 Spring Boot 2.4 起默认不再读取 bootstrap.yml。'}
      remedy: {en: 'Add to application.yml: spring.config.import: "nacos:DATAID" (optional:nacos:DATAID also starts if the configuration is missing). Or add the dependency spring-cloud-starter-bootstrap and keep bootstrap.yml. If the application keeps no configuration in Nacos, set spring.cloud.nacos.config.import-check.enabled=false.', zh: '在 application.yml 中加入 spring.config.import: "nacos:DATAID"（用 optional:nacos:DATAID 时没有该配置也能启动）；或加入依赖 spring-cloud-starter-bootstrap 并保留 bootstrap.yml。若应用不从 Nacos 读取配置，设置 spring.cloud.nacos.config.import-check.enabled=false。'}
      see: https://github.com/alibaba/spring-cloud-alibaba/issues/3421
    source: {class: 'Spring Cloud Alibaba', versions: 'all'}
    samples:
      - line: 'No spring.config.import'
      - line: 'spring.config.import property is missing'
      - line: 'missing a nacos entry'
      - line: 'ImportException: No spring.config.import set'
      - line: 'No spring.config.import property has been defined'
  - id: reasons-client.own-host
    before: [reasons-client.placeholder-kept]
    says: {en: 'the application looks for its configurations on its own host', zh: '应用在本机查找配置中心'}
    reason: '^.*currentServerAddr: ?(?:http://)?(?:localhost|127\.0\.0\.1):(?<port>\d{1,5})'
    trouble:
      severity: warning
      topics: [nacos]
      unless: [reconnected]
      title: {en: 'the application looks for its configurations on its own host, port {port}, and finds no Nacos', zh: '应用在本机 {port} 端口查找配置中心，但没有找到 Nacos'}
      cause: {en: 'localhost:8848 is the default if no address is set. The discovery address does not apply to configurations. In a container localhost is the container itself.', zh: '未配置地址时默认为 localhost:8848；discovery 的地址对配置中心无效。容器中的 localhost 指容器自身。'}
      remedy: {en: 'Set the address of Nacos in this program; in a container localhost is the container itself. Spring Cloud: spring.cloud.nacos.config.server-addr, in bootstrap.yml (read only with spring-cloud-starter-bootstrap since Boot 2.4) or next to spring.config.import. Seata: seata.config.nacos.server-addr. If Nacos should run on {this-host}, start it.', zh: '在该程序中配置 Nacos 地址；容器内的 localhost 指容器自身。Spring Cloud：spring.cloud.nacos.config.server-addr，写在 bootstrap.yml（Boot 2.4 起须引入 spring-cloud-starter-bootstrap）或 spring.config.import 所在文件。Seata：seata.config.nacos.server-addr。若 Nacos 本应在{this-host}运行，请启动它。'}
      see: https://github.com/alibaba/nacos/issues/4667
    source: {class: 'ServerHttpAgent', versions: '1.x'}
    samples:
      - line: '[NACOS ConnectException httpPost] currentServerAddr: http://localhost:8848, err : Connection refused (Connection refused)'
        fields: {port: '8848'}
      - line: '[NACOS SocketTimeoutException httpGet] currentServerAddr:127.0.0.1:8848'
        fields: {port: '8848'}
  - id: reasons-client.placeholder-kept
    before: [reasons-client.import-without-address, reasons-usual-wire.address-sign]
    says: {en: 'a setting was never filled in', zh: '占位符没有被替换'}
    reason: '^.*[?&]\w{1,20}=(?<name>\$\{[^}&\s]{1,100}\})'
    trouble:
      severity: warning
      topics: [nacos]
      title: {en: 'an application sent Nacos the literal text {name}: the variable was never filled in', zh: '应用把 {name} 原样传给了 Nacos：变量没有被替换'}
      cause: {en: 'The application registered in a namespace or under a name that the console does not show, and the server cannot remove the instance.', zh: '它注册的内容位于控制台不显示的命名空间或名称下，服务端也无法将其移除。'}
      remedy: {en: 'Set the variable for that application and start it again. Then restart the node that logs this, which drops the old instance.', zh: '为该应用设置该变量并重新启动，然后重启记录此行的节点以清除旧实例。'}
      see: https://github.com/alibaba/nacos/issues/6558
    source: {class: 'HttpClient', versions: '1.x'}
    samples:
      - line: 'java.net.URISyntaxException: Illegal character in query at index 131: http://127.0.0.1:8848/nacos/v1/ns/instance?port=80&namespaceId=${NACOS_NS}&ip=10.0.0.1'
        fields: {name: '${NACOS_NS}'}
  - id: reasons-client.import-without-address
    before: [reasons-client.import-path]
    says: {en: 'the application asks for a configuration before it knows the address of Nacos', zh: '应用在获知 Nacos 地址之前就读取配置'}
    reason: '^.*Config data resource ''.{1,100}serverAddr='''','
    trouble:
      severity: critical
      topics: [nacos]
      title: {en: 'the application asks for a configuration before it knows the address of Nacos', zh: '应用在获知 Nacos 地址之前就读取配置'}
      cause: {en: 'serverAddr is empty in this line. spring.config.import runs early: settings in a profile file, such as bootstrap-test.properties, come too late for it.', zh: '该行中 serverAddr 为空。spring.config.import 执行较早，写在 profile 文件（如 bootstrap-test.properties）中的设置来不及生效。'}
      remedy: {en: 'Set spring.cloud.nacos.server-addr, the namespace and the login in the same file as spring.config.import, or in the environment.', zh: '把 spring.cloud.nacos.server-addr、命名空间和登录信息写在 spring.config.import 所在的文件中，或通过环境变量设置。'}
    source: {class: 'Spring Cloud Alibaba', versions: '>=2021'}
    samples:
      - line: 'Config data resource ''NacosConfigDataResource{properties=NacosConfigProperties{serverAddr='''', encode=''null''}}'' via location ''nacos:a.properties'' does not exist'
  - id: reasons-client.import-path
    before: [reasons-client.import-form]
    says: {en: 'server-addr or an import from Nacos contains a slash', zh: 'server-addr 或 Nacos 导入项中含有斜杠'}
    reason: '^.*IllegalArgumentException: illegal dataId'
    trouble:
      severity: critical
      topics: [nacos]
      title: {en: 'the address of Nacos or an import from it contains a slash', zh: 'Nacos 地址或导入项中含有斜杠'}
      cause: {en: 'Spring Cloud Alibaba joins server-addr and the entry of spring.config.import into one URL, and takes its whole path as the dataId. That path has more than one part.', zh: 'Spring Cloud Alibaba 把 server-addr 和 spring.config.import 的导入项拼成一个 URL，并把整个路径当作 dataId，而该路径不止一段。'}
      remedy: {en: 'Write spring.cloud.nacos.config.server-addr (or spring.cloud.nacos.server-addr) as nacos.example:8848, without /nacos or a slash at the end. Write each import as nacos:orders.yaml?group=GROUP, without an address, namespace or folder before the dataId.', zh: '把 spring.cloud.nacos.config.server-addr（或 spring.cloud.nacos.server-addr）写成 nacos.example:8848，不要带 /nacos 或结尾的斜杠。每个导入项写成 nacos:orders.yaml?group=GROUP，dataId 前不要加地址、命名空间或目录。'}
    source: {class: 'NacosConfigDataLocationResolver', versions: 'all'}
    samples:
      - line: 'java.lang.IllegalArgumentException: illegal dataId'
  - id: reasons-client.import-form
    before: [reasons-client.configuration-missing]
    says: {en: 'an import from Nacos has no usable dataId', zh: '从 Nacos 导入的配置没有可用的 dataId'}
    reason: '^.*(?:dataId must be specified|\] must give a dataId)'
    trouble:
      severity: critical
      topics: [nacos]
      title: {en: 'an import from Nacos has no usable dataId', zh: '从 Nacos 导入的配置没有可用的 dataId'}
      cause: {en: 'Nothing follows "nacos:", or a placeholder there has no value.', zh: 'nacos: 后面没有内容，或其中的占位符没有值。'}
      remedy: {en: 'Write each entry of spring.config.import as nacos:orders.yaml?group=GROUP, with no space after the colon; "optional:nacos:" needs a dataId, too. Check the variable SPRING_CONFIG_IMPORT as well. Each entry of shared-configs and extension-configs needs data-id.', zh: 'spring.config.import 的每一项写成 nacos:orders.yaml?group=GROUP，冒号后不要有空格；optional:nacos: 后面同样需要 dataId。也请检查环境变量 SPRING_CONFIG_IMPORT。shared-configs 和 extension-configs 的每一项都需要 data-id。'}
    source: {class: 'NacosConfigDataLocationResolver', versions: 'all'}
    samples:
      - line: 'java.lang.IllegalArgumentException: dataId must be specified'
      - line: 'the [ spring.cloud.nacos.config.shared-configs[1] ] must give a dataId'
  - id: reasons-client.configuration-missing
    before: [reasons-client.setting-missing]
    says: {en: 'a configuration that the application needs is not in Nacos', zh: 'Nacos 中没有应用所需的配置'}
    reason: '^.*(?:ConfigDataResourceNotFoundException|Config data resource ''.{1,1500}'' .{0,100}does not exist|location ''nacos:[^'']{1,300}'' (?:does not exist|cannot be found)|ConfigDataLocationNotFoundException(?!.{1,60}''(?:/|file:))|Config data resource\W{3}.{0,40}does not exist|NacosConfigDataResource\W{3}.{0,40}does not exist)'
    trouble:
      severity: critical
      topics: [nacos]
      follows: [reasons-client.characters, reasons-client.yaml-wrong]
      title: {en: 'a configuration that the application needs is not in Nacos, or cannot be read', zh: '应用所需的配置在 Nacos 中不存在或无法读取'}
      cause: {en: 'Its dataId, group or namespace in spring.config.import differs from the console. A dataId includes its extension (.yaml, .properties); a namespace is given by its id, not by its name.', zh: '控制台中的 dataId、group 或 namespace 与 spring.config.import 不一致。dataId 要带扩展名（.yaml、.properties），命名空间要填 ID 而不是名称。'}
      remedy: {en: 'Compare dataId, group and namespace with the console. Write the import as nacos:DATAID?group=GROUP; the namespace goes into spring.cloud.nacos.config.namespace. If the console shows it, check that its text is valid YAML without odd characters, look above for a refused login or a failed connection, and check that the starter fits your Spring Boot.', zh: '与控制台核对 dataId、group 和 namespace。导入写成 nacos:DATAID?group=GROUP，命名空间写在 spring.cloud.nacos.config.namespace。若控制台里有该配置，确认内容是合法的 YAML 且没有异常字符，查看上方是否有登录被拒或连接失败，并确认 starter 与 Spring Boot 版本配套。'}
    source: {class: 'Spring Cloud Alibaba', versions: 'all'}
    samples:
      - line: 'Config data resource ... does not exist'
      - line: 'NacosConfigDataResource ... does not exist'
      - line: 'org.springframework.boot.context.config.ConfigDataResourceNotFoundException: Config data resource ''a'' cannot be found'
      - line: 'Config data resource ''NacosConfigDataResource{orders.yaml}'' via location ''nacos:orders.yaml'' does not exist'
      - line: 'org.springframework.boot.context.config.ConfigDataLocationNotFoundException: Config data location ''nacos:a'' cannot be found'
      - line: 'via location ''nacos:shelf.yml?group=SHOP'' does not exist'
      - line: 'Config data location ''nacos:shelf.yml'' cannot be found'
      - line: 'Config data resource ''shelf'' via location ''shelf'' does not exist'
      - line: 'org.springframework.boot.context.config.ConfigDataLocationNotFoundException'
    refuses:
      - 'ConfigDataLocationNotFoundException: Config data location ''/home/nacos/init.d/'' cannot be found'
      - 'ConfigDataLocationNotFoundException: Config data location ''file:./etc/'' cannot be found'
  - id: reasons-client.extension-twice
    says: {en: 'a dataId has its extension twice', zh: 'dataId 的扩展名重复'}
    reason: '^.*based on dataId\[(?<name>[\w.-]{1,200}?)\.(?:ya?ml\.ya?ml|properties\.properties)\]'
    trouble:
      severity: notice
      title: {en: 'its name has the extension twice', zh: '名称中扩展名重复'}
      cause: {en: 'Spring Cloud adds file-extension to a name that has one already. It asks for the name without it too, so this may do no harm.', zh: 'Spring Cloud 给已带扩展名的名称又追加了 file-extension。它也会请求不追加的名称，因此可能没有影响。'}
      remedy: {en: 'Set spring.cloud.nacos.config.name (or prefix) to {name}. To silence warnings of names that you do not use, set the logger of NacosPropertySourceBuilder to ERROR.', zh: '将 spring.cloud.nacos.config.name（或 prefix）设为 {name}。若要关闭未使用名称的告警，把 NacosPropertySourceBuilder 的日志级别设为 ERROR。'}
    source: {class: 'NacosPropertySourceBuilder', versions: 'all'}
    samples:
      - line: 'get it based on dataId[shop.yaml.yaml]'
        fields: {name: 'shop'}
      - line: 'get it based on dataId[shop.properties.properties]'
        fields: {name: 'shop'}
  - id: reasons-client.setting-missing
    before: [reasons-client.yaml-tab]
    says: {en: 'a setting has no value', zh: '配置项没有值'}
    reason: '^.*[Cc]ould not resolve placeholder (?:''|&#39;)(?!NACOS_|MYSQL_)(?<name>[^'']{1,200}?)(?:''|&#39;)'
    trouble:
      severity: critical
      group: setting-missing
      follows: [client-spring.configuration-unread]
      title: {en: 'the setting {name} has no value', zh: '配置项 {name} 没有值'}
      cause: {en: 'None of the loaded files contains the setting. If the application keeps it in Nacos, it did not get that configuration.', zh: '已读取的配置中都没有它。若该配置项存放在 Nacos 中，说明应用没有读到那份配置。'}
      remedy: {en: 'Check the spelling, and that dataId (with its extension and the active profile), group, namespace (its id) and server address are right. Since Spring Boot 2.4, Nacos is asked only with spring.config.import: "nacos:DATAID", or with bootstrap.yml and spring-cloud-starter-bootstrap. {server-only}On a Nacos server compare conf/application.properties with that of the installed version.', zh: '检查拼写，并核对 dataId（含后缀和当前 profile）、group、命名空间（ID）和服务端地址。Spring Boot 2.4 起，需要配置 spring.config.import: "nacos:DATAID"，或使用 bootstrap.yml 并引入 spring-cloud-starter-bootstrap，才会读取 Nacos。{server-only}在 Nacos 服务端，请把 conf/application.properties 与所装版本自带的文件对比。'}
    source: {class: 'Spring', versions: 'all'}
    samples:
      - line: 'java.lang.IllegalArgumentException: Could not resolve placeholder ''orders.url'' in value "${orders.url}"'
        fields: {name: 'orders.url'}
      - line: 'Could not resolve placeholder ''shop.limit'' in value'
        fields: {name: 'shop.limit'}
      - line: 'Could not resolve placeholder &#39;shop.limit&#39; in value'
        fields: {name: 'shop.limit'}
      - line: 'Could not resolve placeholder ''shop.title'' in value “${shop.title}”'
        fields: {name: 'shop.title'}
    refuses:
      - 'Could not resolve placeholder ''NACOS_AUTH_TOKEN'' in value "${NACOS_AUTH_TOKEN}"'
      - 'Could not resolve placeholder ''MYSQL_SERVICE_HOST'' in value "${MYSQL_SERVICE_HOST}"'
  - id: reasons-client.yaml-tab
    before: [reasons-client.yaml-wrong]
    says: {en: 'a configuration is no valid YAML', zh: '配置不是合法的 YAML'}
    reason: '^.*found character .{1,12} that cannot start any token'
    trouble:
      severity: critical
      group: yaml-tab
      title: {en: 'a configuration is not valid YAML', zh: '配置不是合法的 YAML'}
      cause: {en: 'A line begins with a tab, or a value begins with @, % or a backquote and has no quotes.', zh: '某行以制表符缩进，或以 @、%、反引号开头的值没有加引号。'}
      remedy: {en: 'The line after "in ''reader'', line" shows where the error is. Indent with spaces and put the value into quotes; with Maven run "mvn clean package", since it fills in @…@.', zh: '“in ''reader'', line” 后面就是行号。用空格缩进，并给该值加引号；使用 Maven 时执行 mvn clean package，因为 @…@ 由它替换。'}
    source: {class: 'SnakeYAML', versions: 'all'}
    samples:
      - line: 'found character ''@'' that cannot start any token. (Do not use @ for indentation)'
      - line: 'found character ''\t(TAB)'' that cannot start any token'
      - line: 'found character ''\t'' that cannot start any token'
      - line: 'found character ''%'' that cannot start any token'
      - line: 'found character ''`'' that cannot start any token'
      - line: 'found character ''	'' that cannot start any token'
  - id: reasons-client.yaml-wrong
    aliases: [reasons-project.yaml-parts]
    before: [reasons-client.characters, reasons-project.yaml-alias]
    says: {en: 'a configuration is no valid YAML', zh: '配置不是合法的 YAML'}
    reason: '^.*(?:mapping values are not allowed here|org\.yaml\.snakeyaml\.(?:scanner\.Scanner|parser\.Parser|composer\.Composer|constructor\.DuplicateKey)Exception|found duplicate key (?:\S{1,100})|while scanning\W{3}.{0,40}cannot start any token|(?<!.)ScannerException\W{0,8}$|expected ''<document start>'', but found|expected <block end>, but found|while (?:parsing a \w{4,5} (?:mapping|collection)|scanning (?:for the next token|a simple key))$|could not find expected '':'')'
    trouble:
      severity: critical
      group: yaml-tab
      title: {en: 'a configuration is not valid YAML', zh: '配置不是合法的 YAML'}
      cause: {en: 'Its lines are indented wrongly, a space is missing after a colon, or a key appears there twice.', zh: '缩进错误、冒号后缺少空格，或同一个键出现了两次。'}
      remedy: {en: 'The line after "in ''reader'', line" shows where the error is. Check in the console that the format of the configuration is YAML, and compare with an earlier version of it.', zh: '“in ''reader'', line” 后面就是行号。在控制台确认配置格式为 YAML，并与历史版本对比。'}
    source: {class: 'SnakeYAML', versions: 'all'}
    samples:
      - line: 'while scanning ... cannot start any token'
      - line: 'ScannerException'
      - line: 'mapping values are not allowed here'
      - line: 'org.yaml.snakeyaml.scanner.ScannerException: while scanning for the next token'
      - line: 'org.yaml.snakeyaml.parser.ParserException: while parsing a block mapping'
      - line: 'org.yaml.snakeyaml.composer.ComposerException: found undefined alias'
      - line: 'org.yaml.snakeyaml.constructor.DuplicateKeyException: while constructing a mapping'
      - line: 'found duplicate key spring'
      - line: 'expected <block end>, but found ''<scalar>'''
      - line: 'expected ''<document start>'', but found ''<block mapping start>'''
      - line: 'while scanning a simple key'
      - line: 'while scanning for the next token'
      - line: 'while parsing a block mapping'
      - line: 'while parsing a block collection'
      - line: 'could not find expected '':'''
      - line: 'org.yaml.snakeyaml.scanner.ScannerException: while scanning a quoted scalar'
      - line: 'org.yaml.snakeyaml.parser.ParserException: while parsing a flow node'
      - line: 'org.yaml.snakeyaml.composer.ComposerException: found undefined alias info'
  - id: reasons-client.characters
    before: [reasons-client.namespace-unknown]
    says: {en: 'a configuration is read in the wrong character set', zh: '读取配置时字符集错误'}
    reason: '^.*(?:MalformedInputException: Input length = \d|YAMLException: java\.nio\.charset|special characters are not allowed|unacceptable code point|(?<!.)Input length = 1\W{0,8}$|MalformedInputException\W{0,8}$)'
    trouble:
      severity: critical
      title: {en: 'a configuration is read in the wrong character set', zh: '读取配置时字符集错误'}
      cause: {en: 'The configuration is UTF-8 with Chinese text, and this Java reads GBK (Windows), or the other way round.', zh: '配置是含中文的 UTF-8，而当前 Java 按 GBK 读取（Windows 常见），或相反。'}
      remedy: {en: 'Start the application with -Dfile.encoding=UTF-8, and save all configuration files as UTF-8. If the error stays, remove invisible characters from the configuration, and check the encoding that Maven uses for resources.', zh: '启动时加上 -Dfile.encoding=UTF-8，并把所有配置文件保存为 UTF-8。若仍报错，删除配置中的不可见字符，并检查 Maven 处理资源文件时使用的编码。'}
    source: {class: 'SnakeYAML', versions: 'all'}
    samples:
      - line: 'YAMLException: java.nio.charset'
      - line: 'Input length = 1'
      - line: 'MalformedInputException'
      - line: 'java.nio.charset.MalformedInputException: Input length = 1'
      - line: 'org.yaml.snakeyaml.error.YAMLException: java.nio.charset.MalformedInputException'
      - line: 'org.yaml.snakeyaml.reader.ReaderException: special characters are not allowed'
      - line: 'unacceptable code point '''' (0x1A)'
  - id: reasons-client.namespace-unknown
    before: [reasons-client.service-name-missing]
    says: {en: 'the namespace of the client does not exist', zh: '客户端使用的命名空间不存在'}
    reason: '^.*(?:Namespace ''(?:[^'']{1,128})'' does not exist|namespaceId \[ ?[^\]]{1,128}\] not exist|namespace not exist)'
    trouble:
      severity: warning
      title: {en: 'the namespace of the client does not exist', zh: '客户端使用的命名空间不存在'}
      cause: {en: 'A client names a namespace by its id, a long string of letters and digits, not by the name in the console. The default namespace has an empty id, or the id public.', zh: '客户端要填命名空间的 ID（一长串字母和数字），而不是控制台中的名称。默认命名空间的 ID 为空或 public。'}
      remedy: {en: 'Copy the id from the list of namespaces in the console into the client, or create the namespace with that id.', zh: '从控制台的命名空间列表复制 ID 到客户端，或用该 ID 创建命名空间。'}
    source: {class: 'NamespaceOperationService', versions: 'all'}
    samples:
      - line: 'com.alibaba.nacos.api.exception.api.NacosApiException: Namespace ''dev'' does not exist. Please create the namespace first.'
      - line: 'errMsg: namespaceId [ dev ] not exist'
      - line: '{"code":22001,"message":"namespace not exist"}'
  - id: reasons-client.service-name-missing
    before: [reasons-client.no-address]
    says: {en: 'a request of the application names no service', zh: '应用的请求没有指定服务名'}
    reason: '^.*(?:No service to register for nacos client|Param ''serviceName'' is required|serviceName is blank|Param ''serviceName'' is illegal\W{0,8}$)'
    trouble:
      severity: critical
      title: {en: 'a request of the application has an empty service name', zh: '应用请求中的服务名为空'}
      cause: {en: 'The name was never set, or it comes from a setting that is empty or is read too late.', zh: '没有设置服务名，或它来自为空、加载过晚的配置项。'}
      remedy: {en: 'With Spring Cloud set spring.application.name in application.yml. Since Spring Boot 2.4 bootstrap.yml is read only with spring-cloud-starter-bootstrap. In your own code give the call that registers, subscribes or looks up a service its name: ServiceName in Go and .NET, service_name in Python.', zh: 'Spring Cloud 请在 application.yml 中设置 spring.application.name。Spring Boot 2.4 起，只有引入 spring-cloud-starter-bootstrap 才会读取 bootstrap.yml。自己的代码请为注册、订阅或查询服务的调用传入服务名：Go 和 .NET 为 ServiceName，Python 为 service_name。'}
    source: {class: 'NamingUtils', versions: 'all'}
    samples:
      - line: 'serviceName is blank'
      - line: 'Param ''serviceName'' is illegal'
      - line: 'java.lang.IllegalArgumentException: Param ''serviceName'' is illegal, serviceName is blank'
      - line: 'No service to register for nacos client...'
      - line: 'Param ''serviceName'' is required.'
  - id: reasons-client.no-address
    before: [reasons-client.cache-not-writable]
    says: {en: 'the client has no address of a Nacos server', zh: '客户端没有配置 Nacos 服务端地址'}
    reason: '^.*(?:[Ee]ndpoint is blank|no server available|No server list provider found|server ?[lL]ist is empty)'
    trouble:
      severity: critical
      topics: [nacos]
      group: no-address
      title: {en: 'the client has no address of a Nacos server', zh: '客户端没有配置 Nacos 服务端地址'}
      cause: {en: 'serverAddr is empty, or the configuration that holds it is not read.', zh: 'serverAddr 为空，或它所在的配置没有被读取。'}
      remedy: {en: 'Set serverAddr to nacos.example:8848 (separate several with commas): in Spring Cloud spring.cloud.nacos.discovery.server-addr and spring.cloud.nacos.config.server-addr. If it is set, it may be read too late: put it into the same file and profile as spring.config.import. bootstrap.yml is read only with spring-cloud-starter-bootstrap. If you use endpoint instead, check that the address server returns a list, and use nacos-client 2.2.0 or later. An application that keeps no configuration in Nacos can drop the starter nacos-config.', zh: '把 serverAddr 设为 nacos.example:8848（多个用逗号分隔）；Spring Cloud 中为 spring.cloud.nacos.discovery.server-addr 和 spring.cloud.nacos.config.server-addr。若已设置，可能是读取得太晚：请与 spring.config.import 写在同一个文件、同一个 profile 中；bootstrap.yml 需要引入 spring-cloud-starter-bootstrap 才会读取。若使用的是 endpoint，请确认地址服务器能返回列表，并使用 2.2.0 及以上的 nacos-client。若应用不在 Nacos 中保存配置，可去掉 nacos-config 依赖。'}
      unless: [thrown]
    source: {class: 'ServerListManager', versions: 'all'}
    samples:
      - line: 'com.alibaba.nacos.api.exception.NacosException: endpoint is blank'
      - line: 'java.lang.IllegalStateException: no server available'
      - line: 'com.alibaba.nacos.api.exception.NacosException: No server list provider found.'
      - line: 'java.lang.Exception: server list is empty'
      - line: 'com.alibaba.nacos.client.exception.NacosLoadException: serverList is empty,please check configuration'
  - id: reasons-client.cache-not-writable
    before: [reasons-client.name-invalid]
    says: {en: 'the client cannot write its cache', zh: '客户端无法写入本地缓存'}
    reason: '^.*failed to create cache :'
    trouble:
      severity: warning
      title: {en: 'the client cannot write its cache', zh: '客户端无法写入本地缓存'}
      cause: {en: 'The client keeps the last known lists and configurations in the user''s home directory, which may not exist in a container.', zh: '客户端把最近的服务列表和配置保存在用户主目录下，容器中该目录可能不存在。'}
      remedy: {en: 'Start the application with -DJM.SNAPSHOT.PATH=DIRECTORY and give it a directory that it may write to.', zh: '启动应用时加上 -DJM.SNAPSHOT.PATH=目录，指向可写的目录。'}
    source: {class: 'DiskCache', versions: 'all'}
    samples:
      - line: 'java.lang.IllegalStateException: failed to create cache : dir/root/nacos/naming/public'
  - id: reasons-client.name-invalid
    before: [reasons-client.configuration-too-large]
    says: {en: 'dataId, group or namespace contain signs that Nacos does not allow', zh: 'dataId、group 或命名空间含有不允许的字符'}
    reason: '^.*(?:dataId invalid|invalid dataId|group invalid|invalid group\b|tenant invalid|invalid tenant)'
    trouble:
      severity: warning
      topics: [nacos]
      title: {en: 'dataId, group or namespace contains characters that Nacos does not allow', zh: 'dataId、group 或命名空间含有不允许的字符'}
      cause: {en: 'Only letters, digits and . : - _ are allowed.', zh: '只允许字母、数字以及 . : - _。'}
      remedy: {en: 'Rename it. If the client built the name itself, check that no placeholder was left in it.', zh: '修改名称。若名称由客户端拼接，确认其中没有残留的占位符。'}
      unless: [thrown]
    source: {class: 'ParamUtils', versions: 'all'}
    samples:
      - line: 'com.alibaba.nacos.api.exception.NacosException: dataId invalid'
      - line: 'java.lang.IllegalArgumentException: invalid dataId'
      - line: 'com.alibaba.nacos.api.exception.NacosException: group invalid'
      - line: 'java.lang.IllegalArgumentException: invalid group'
      - line: 'com.alibaba.nacos.api.exception.NacosException: tenant invalid'
      - line: 'java.lang.IllegalArgumentException: invalid tenant'
  - id: reasons-client.configuration-too-large
    before: [reasons-client.flow-limited]
    says: {en: 'Nacos refuses a configuration because of its size or number', zh: '配置过大或数量过多，被 Nacos 拒绝'}
    reason: '^.*(?:config content size is over limit|(?:cluster|group|tenant) capacity reach quota)'
    trouble:
      severity: warning
      topics: [nacos]
      title: {en: 'Nacos refuses a configuration because of its size or number', zh: '配置过大或数量过多，被 Nacos 拒绝'}
      cause: {en: 'The capacity check is on. By default a configuration can have 100 KB, and a namespace or group can have 200 configurations.', zh: '容量检查已被开启。默认单个配置最大 100 KB，每个命名空间或分组最多 200 个配置。'}
      remedy: {en: 'Split the configuration, or raise the limit in the tables tenant_capacity and group_capacity. isCapacityLimitCheck=false in conf/application.properties switches the check off.', zh: '拆分配置，或在表 tenant_capacity、group_capacity 中调高上限。在 conf/application.properties 中设置 isCapacityLimitCheck=false 可关闭检查。'}
    source: {class: 'CapacityManagementAspect', versions: 'all'}
    samples:
      - line: '{"code":5034,"message":"config content size is over limit"}'
      - line: 'errMsg: cluster capacity reach quota'
      - line: 'errMsg: group capacity reach quota'
      - line: 'errMsg: tenant capacity reach quota'
  - id: reasons-client.flow-limited
    before: [reasons-client.actuator-off]
    says: {en: 'the server refuses requests because there are too many', zh: '请求过多，服务端已限流'}
    reason: '^.*Tps Flow restricted'
    trouble:
      severity: warning
      title: {en: 'the server refuses requests because there are too many', zh: '请求过多，服务端已限流'}
      cause: {en: 'The limit that the control plugin sets for this kind of request is reached.', zh: '该类请求已达到控制插件设置的 TPS 上限。'}
      remedy: {en: 'See logs/tps-control.log of the servers for the kind of request. Raise its limit in data/tps on all nodes, or add a node.', zh: '在服务端 logs/tps-control.log 中查看是哪类请求，在所有节点的 data/tps 中调高其上限，或增加节点。'}
    source: {class: 'TpsControlRequestFilter', versions: '>=2.0.0'}
    samples:
      - line: 'com.alibaba.nacos.api.exception.NacosException: Tps Flow restricted:over limit'
  - id: reasons-client.actuator-off
    before: [reasons-client.actuator-private]
    says: {en: 'an actuator endpoint is not switched on', zh: '未开启某个 actuator 端点'}
    reason: '^.*(?:"status":404.{0,300}"path":"/|No (?:endpoint|mapping for) GET /|No static resource )(?:nacos/)?actuator/(?<name>health|info|metrics|prometheus)(?![\w-])'
    trouble:
      severity: warning
      topics: [request]
      title: {en: 'the endpoint actuator/{name} is not switched on', zh: '未开启 actuator/{name} 端点'}
      cause: {en: 'Only the endpoints that are listed there answer. Nacos 3.0.0 and 3.2.1 have no metrics at all, because of a bug.', zh: '只有列出的端点才会响应。Nacos 3.0.0 和 3.2.1 因缺陷没有指标接口。'}
      remedy: {en: 'Add {name} to management.endpoints.web.exposure.include and restart. For Nacos that is in conf/application.properties (containers: MANAGEMENT_ENDPOINTS_WEB_EXPOSURE_INCLUDE){if >=3 <3.2.2}; upgrade 3.0.0 and 3.2.1{/}. An application also needs spring-boot-starter-actuator, and micrometer-registry-prometheus for metrics.', zh: '把 {name} 加入 management.endpoints.web.exposure.include 并重启。Nacos 在 conf/application.properties 中设置（容器用 MANAGEMENT_ENDPOINTS_WEB_EXPOSURE_INCLUDE）{if >=3 <3.2.2}；3.0.0 和 3.2.1 请升级{/}。应用还需要 spring-boot-starter-actuator，采集指标另需 micrometer-registry-prometheus。'}
    source: {class: 'Spring Boot', versions: 'all'}
    samples:
      - line: '{"status":404,"error":"Not Found","path":"/nacos/actuator/prometheus"}'
        fields: {name: 'prometheus'}
      - line: 'No endpoint GET /nacos/actuator/health.'
        fields: {name: 'health'}
      - line: 'No mapping for GET /actuator/info'
        fields: {name: 'info'}
      - line: 'NoResourceFoundException: No static resource actuator/metrics.'
        fields: {name: 'metrics'}
    refuses:
      - '{"status":503,"error":"Service Unavailable","path":"/nacos/actuator/health"}'
      - 'No endpoint GET /nacos/actuator/heapdump.'
  - id: reasons-client.actuator-private
    before: [reasons-client.path-unknown, reasons-java-web.no-static-resource]
    says: {en: 'somebody asked for an actuator endpoint that should stay off', zh: '有人请求了一个应保持关闭的 actuator 端点'}
    reason: '^.*(?:"status":404.{0,300}"path":"/|No (?:endpoint|mapping for) GET /|No static resource )(?:nacos/)?actuator/(?<name>[a-z][\w-]{1,40})'
    trouble:
      severity: notice
      title: {en: 'somebody asked for the endpoint actuator/{name}, which is off', zh: '有人请求了未开启的 actuator/{name} 端点'}
      cause: {en: 'Endpoints such as env, configprops and heapdump show settings or memory, with the passwords in them. Scanners look for them.', zh: 'env、configprops、heapdump 等端点会暴露配置或内存，其中含有密码，扫描器常探测这些端点。'}
      remedy: {en: 'Leave it off. The access log shows who asked; if that was none of your tools, close the port to that sender.', zh: '请保持关闭。访问日志中可查到请求来源；若不是你自己的工具，请对该来源关闭端口。'}
    source: {class: 'Spring Boot', versions: 'all'}
    samples:
      - line: 'No endpoint GET /nacos/actuator/heapdump.'
        fields: {name: 'heapdump'}
      - line: '{"status":404,"error":"Not Found","path":"/nacos/actuator/env"}'
        fields: {name: 'env'}
      - line: 'No mapping for GET /actuator/configprops'
        fields: {name: 'configprops'}
      - line: 'NoResourceFoundException: No static resource actuator/threaddump.'
        fields: {name: 'threaddump'}
  - id: reasons-client.prometheus-list-off
    before: [reasons-client.prometheus-list-login, reasons-java-web.no-handler]
    says: {en: 'the service discovery for Prometheus is not switched on in Nacos', zh: 'Nacos 未开启 Prometheus 服务发现'}
    reason: '^.*(?:"status":404.{0,300}"path":"/nacos/|No (?:endpoint|mapping for) GET /nacos/|No static resource )prometheus\b'
    trouble:
      severity: warning
      topics: [nacos, request]
      title: {en: 'the service discovery for Prometheus is not switched on in Nacos', zh: 'Nacos 未开启 Prometheus 服务发现'}
      cause: {en: '/nacos/prometheus lists instances for http_sd_configs and is off by default. The metrics of Nacos itself are at /nacos/actuator/prometheus.', zh: '/nacos/prometheus 为 http_sd_configs 提供实例列表，默认关闭。Nacos 自身的指标在 /nacos/actuator/prometheus。'}
      remedy: {en: 'Set {setting:prometheus.metrics.enabled}=true on all nodes and restart them. If it is set, check its spelling, that no # stands before it, and that the server reads this file.', zh: '在所有节点设置 {setting:prometheus.metrics.enabled}=true 并重启。若已设置，检查拼写、行首是否有 #，以及服务端读取的是否是该文件。'}
    source: {class: 'PrometheusController', versions: '>=2.2.0'}
    samples:
      - line: '{"status":404,"error":"Not Found","path":"/nacos/prometheus/namespaceId/dev"}'
      - line: 'No endpoint GET /nacos/prometheus.'
      - line: 'No mapping for GET /nacos/prometheus'
      - line: 'No static resource prometheus.'
    refuses:
      - '{"status":404,"error":"Not Found","path":"/nacos/actuator/prometheus"}'
  - id: reasons-client.prometheus-list-login
    before: [reasons-client.mcp-registry-off, reasons-config-console.no-token]
    says: {en: 'the service discovery for Prometheus needs a login', zh: 'Prometheus 服务发现接口需要登录'}
    reason: '^.*"status":401.{0,300}"path":"/nacos/prometheus\b'
    trouble:
      severity: warning
      title: {en: 'the service discovery for Prometheus needs a login', zh: 'Prometheus 服务发现接口需要登录'}
      cause: {en: 'With authentication on, this path wants the name and password of a user.', zh: '开启鉴权后，该路径需要用户名和密码。'}
      remedy: {en: 'Add basic_auth with a user of Nacos to http_sd_configs in prometheus.yml.', zh: '在 prometheus.yml 的 http_sd_configs 中添加 basic_auth，填写 Nacos 的用户。'}
    source: {class: 'PrometheusAuthFilter', versions: '>=2.2.0'}
    samples:
      - line: '{"status":401,"error":"Unauthorized","path":"/nacos/prometheus"}'
  - id: reasons-client.mcp-registry-off
    before: [reasons-client.path-other-port]
    says: {en: 'this port does not serve the MCP registry API', zh: '该端口不提供 MCP Registry 接口'}
    reason: '^.*"status":404.{0,300}"path":"(?:/nacos)?/v0(?:\.1)?/servers'
    trouble:
      severity: warning
      title: {en: 'this port does not serve the MCP registry API', zh: '该端口不提供 MCP Registry 接口'}
      cause: {en: 'That API has its own port and is off by default.', zh: '该接口使用独立端口，且默认关闭。'}
      remedy: {en: 'Set nacos.ai.mcp.registry.enabled=true, restart, and ask port 9080 (nacos.ai.mcp.registry.port) without /nacos. In containers publish that port.', zh: '设置 nacos.ai.mcp.registry.enabled=true 并重启，访问 9080 端口（nacos.ai.mcp.registry.port），路径不带 /nacos。容器需发布该端口。'}
    source: {class: 'McpRegistryController', versions: '>=3.0.0'}
    samples:
      - line: '{"status":404,"error":"Not Found","path":"/v0/servers"}'
      - line: '{"status":404,"error":"Not Found","path":"/nacos/v0.1/servers"}'
  - id: reasons-client.path-other-port
    before: [reasons-client.path-twice]
    says: {en: 'an API of 3.x was asked at the wrong port or prefix', zh: '3.x 接口的端口或前缀不对'}
    reason: '^.*"status":404.{0,300}"path":"(?<name>/nacos/v3/console|/v3/(?:admin|client))/'
    trouble:
      severity: warning
      title: {en: '{name} was asked at the wrong port or with the wrong prefix', zh: '{name} 的端口或前缀不对'}
      cause: {en: 'Nacos 3.x has two web servers, each with its own paths. Servers before 3.0 have none of these.', zh: 'Nacos 3.x 有两个 Web 服务，路径各不相同。3.0 以前没有这些接口。'}
      remedy: {en: 'Use http://nacos.example:8080/v3/console/… for the console API, and http://nacos.example:8848/nacos/v3/admin/… or /nacos/v3/client/… for the others.', zh: '控制台接口使用 http://nacos.example:8080/v3/console/…，其他接口使用 http://nacos.example:8848/nacos/v3/admin/… 或 /nacos/v3/client/…。'}
    source: {class: 'Nacos', versions: '>=3.0.0'}
    samples:
      - line: '{"status":404,"error":"Not Found","path":"/nacos/v3/console/cs/config"}'
        fields: {name: '/nacos/v3/console'}
      - line: '{"status":404,"error":"Not Found","path":"/v3/admin/ns/service"}'
        fields: {name: '/v3/admin'}
      - line: '{"status":404,"error":"Not Found","path":"/v3/client/cs/config"}'
        fields: {name: '/v3/client'}
    refuses:
      - '{"status":404,"error":"Not Found","path":"/nacos/v3/admin/ns/service"}'
  - id: reasons-client.path-twice
    before: [reasons-client.path-other-registry]
    says: {en: 'the path has /nacos twice', zh: '路径中出现了两次 /nacos'}
    reason: '^.*"status":404.{0,300}"path":"/nacos//?nacos/'
    trouble:
      severity: warning
      title: {en: 'the path has /nacos twice', zh: '路径中出现了两次 /nacos'}
      cause: {en: 'The client adds /nacos by itself, and the address or a proxy adds it again.', zh: '客户端会自动加上 /nacos，而地址或代理又加了一次。'}
      remedy: {en: 'Write the server address as nacos.example:8848, without a path. In nginx write proxy_pass http://nacos.example:8848; without a path.', zh: '服务端地址写成 nacos.example:8848，不带路径。nginx 中写 proxy_pass http://nacos.example:8848; 不带路径。'}
    source: {class: 'Nacos', versions: 'all'}
    samples:
      - line: '{"status":404,"error":"Not Found","path":"/nacos/nacos/v1/ns/instance"}'
  - id: reasons-client.path-other-registry
    before: [reasons-client.api-gone, reasons-client.path-unknown]
    says: {en: 'a client of Consul or Eureka asks a server that does not have their API', zh: 'Consul 或 Eureka 的客户端访问了不提供其接口的服务端'}
    reason: '^.*"status":404.{0,300}"path":"(?:/nacos)?/(?:v1/(?:agent|catalog)|eureka)/'
    trouble:
      severity: warning
      title: {en: 'a client of Consul or Eureka asks a server that does not have their API', zh: 'Consul 或 Eureka 的客户端访问了不提供其接口的服务端'}
      cause: {en: 'Nacos does not speak these protocols by itself.', zh: 'Nacos 自身不支持这两种协议。'}
      remedy: {en: 'In an application replace that starter by spring-cloud-starter-alibaba-nacos-discovery. In Prometheus use http_sd_configs with http://nacos.example:8848/nacos/prometheus, and set {setting:prometheus.metrics.enabled}=true in Nacos.', zh: '应用中把对应的 starter 换成 spring-cloud-starter-alibaba-nacos-discovery。Prometheus 改用 http_sd_configs 访问 http://nacos.example:8848/nacos/prometheus，并在 Nacos 设置 {setting:prometheus.metrics.enabled}=true。'}
    source: {class: 'Nacos', versions: 'all'}
    samples:
      - line: '{"status":404,"error":"Not Found","path":"/v1/agent/self"}'
      - line: '{"status":404,"error":"Not Found","path":"/nacos/v1/catalog/services"}'
      - line: '{"status":404,"error":"Not Found","path":"/eureka/apps"}'
  - id: reasons-client.api-gone
    says: {en: 'the server does not have the API that was asked for', zh: '服务端没有所请求的接口'}
    reason: '^.*(?:no such api: ?(?:\w{1,10}:\S{1,200})|No static resource (?:nacos/|v[123]/)|API deprecated\.|API function disabled\.)'
    trouble:
      severity: warning
      topics: [request]
      title: {en: 'the server does not have the requested API', zh: '服务端没有所请求的接口'}
      cause: {en: 'In 3.x the console has its own port (8080) without /nacos, and old APIs are switched off or gone. Before 3.0 a changed context path has the same effect.', zh: '3.x 控制台使用独立端口 8080 且路径没有 /nacos，旧接口已关闭或移除。3.0 以前修改了上下文路径也会这样。'}
      remedy: {en: 'Point clients and tools at the server, http://nacos.example:8848/nacos, with /nacos only once; port 8080 of 3.x is the console, for browsers. On 3.x use /nacos/v3/admin for operations and /nacos/v3/client for clients, or update the client. {if >=3 <3.2}In 3.0 and 3.1 {setting:api.compatibility.admin.enabled}=true brings old paths back.{/} {if <3}Before 3.0 leave server.servlet.contextPath at /nacos.{/}', zh: '客户端和工具应访问服务端 http://nacos.example:8848/nacos，/nacos 只写一次；3.x 的 8080 端口是供浏览器访问的控制台。3.x 的运维接口为 /nacos/v3/admin，客户端接口为 /nacos/v3/client，也可升级客户端。{if >=3 <3.2}3.0 和 3.1 可用 {setting:api.compatibility.admin.enabled}=true 恢复旧接口。{/}{if <3}3.0 之前请保持 server.servlet.contextPath 为 /nacos。{/}'}
      see: https://github.com/alibaba/nacos/issues/13898
    source: {class: 'DistroFilter, ApiCompatibilityFilter', versions: 'all'}
    samples:
      - line: '{"status":501,"error":"Not Implemented","message":"no such api:GET:/v1/ns/catalog/services"}'
      - line: 'caused: No static resource nacos/v3/auth/user/login.;'
      - line: 'org.springframework.web.servlet.resource.NoResourceFoundException: No static resource v3/console/server/state.'
      - line: '{"code":40000,"message":"API deprecated."}'
      - line: '{"code":40001,"message":"API function disabled."}'
  - id: reasons-client.no-endpoint
    before: [reasons-client.path-unknown, reasons-java-web.no-handler]
    says: {en: 'the server has nothing at that path', zh: '服务端没有该路径'}
    reason: '^.*No (?:endpoint|mapping for) [A-Z]{3,7} (?<name>/nacos/v\d/[\w/-]{1,150})'
    trouble:
      severity: warning
      topics: [request]
      group: no-endpoint
      title: {en: 'the server has nothing at {name}', zh: '服务端没有路径 {name}'}
      cause: {en: 'The path is mistyped, belongs to another version of Nacos, or its module is switched off.', zh: '路径写错、属于其他版本的 Nacos，或对应模块未开启。'}
      remedy: {en: 'Find the caller in the access log. Compare the path with the API of your server version: /nacos/v1 or /nacos/v2 before 3.0, /nacos/v3 in 3.x. If it is an old client, upgrade it. If the path is right, check that the server was not started with -f config or -f naming.', zh: '在 access log 中找到调用方。对照服务端版本的接口文档核对路径：3.0 以前为 /nacos/v1 或 /nacos/v2，3.x 为 /nacos/v3。若是旧客户端，请升级。若路径无误，确认启动时没有带 -f config 或 -f naming。'}
    source: {class: 'Spring MVC', versions: 'all'}
    samples:
      - line: 'No endpoint POST /nacos/v1/ns/instance.'
        fields: {name: '/nacos/v1/ns/instance'}
      - line: 'No mapping for GET /nacos/v3/admin/ns/service'
        fields: {name: '/nacos/v3/admin/ns/service'}
    refuses:
      - 'No mapping for GET /shelf/list'
  - id: reasons-client.path-unknown
    before: [reasons-client.old-mode]
    says: {en: 'the server has nothing at that path', zh: '服务端没有该路径'}
    reason: '^.*"status":404.{0,300}"path":"(?<name>/(?:nacos|v[123]/(?:ns|cs|core|auth|console|admin|client))/[^"]{1,200})"'
    trouble:
      severity: warning
      topics: [request]
      group: no-endpoint
      title: {en: 'the server has nothing at {name}', zh: '服务端没有路径 {name}'}
      cause: {en: 'The path is mistyped, belongs to another version, or its module is switched off. In 3.x 8848 serves clients and 8080 the console.', zh: '路径写错、属于其他版本，或对应模块未开启。3.x 中 8848 供客户端使用，8080 供控制台使用。'}
      remedy: {en: 'Compare the path with the API of your server version: /nacos/v1 or /nacos/v2 before 3.0, /nacos/v3 in 3.x. If a client sent it, use one that fits the server. If the path is right, check {setting:server.contextPath} (contextPath in the client), any proxy, and that the server was not started with -f config or -f naming.', zh: '对照服务端版本的接口文档核对路径：3.0 以前为 /nacos/v1 或 /nacos/v2，3.x 为 /nacos/v3。若由客户端发出，请换用配套的客户端。若路径无误，检查 {setting:server.contextPath}（客户端为 contextPath）、代理，以及启动时是否带了 -f config 或 -f naming。'}
      see: https://github.com/alibaba/nacos/issues/13477
    source: {class: 'Spring Boot', versions: 'all'}
    samples:
      - line: '{"timestamp":"2026-06-05T23:38:05.126+08:00","status":404,"error":"Not Found","path":"/nacos/v2/cs/configs"}'
        fields: {name: '/nacos/v2/cs/configs'}
      - line: '{"status":404,"path":"/v1/ns/a"}'
        fields: {name: '/v1/ns/a'}
      - line: '{"status":404,"path":"/v1/cs/a"}'
        fields: {name: '/v1/cs/a'}
      - line: '{"status":404,"path":"/v1/core/a"}'
        fields: {name: '/v1/core/a'}
      - line: '{"status":404,"path":"/v1/auth/a"}'
        fields: {name: '/v1/auth/a'}
      - line: '{"status":404,"path":"/v1/console/a"}'
        fields: {name: '/v1/console/a'}
      - line: '{"status":404,"path":"/v1/admin/a"}'
        fields: {name: '/v1/admin/a'}
      - line: '{"status":404,"path":"/v1/client/a"}'
        fields: {name: '/v1/client/a'}
    refuses:
      - '{"status":404,"error":"Not Found","path":"/orders/42"}'
  - id: reasons-client.old-mode
    before: [reasons-client.distro-not-loaded]
    says: {en: 'the cluster still works as 1.x and takes no clients of 2.x', zh: '集群仍处于 1.x 模式，不接受 2.x 客户端'}
    reason: '^.*(?:running with 1\.X mode|can''t accept gRPC request temporarily)'
    trouble:
      severity: warning
      title: {en: 'the cluster is still in 1.x mode and does not accept 2.x clients', zh: '集群仍处于 1.x 模式，不接受 2.x 客户端'}
      cause: {en: 'A cluster of 2.0 or 2.1 can start in 1.x mode, also when it is new or was restarted. It switches over only when every member is up and runs 2.x.', zh: '2.0、2.1 的集群可能以 1.x 模式启动，新建或重启后也是如此；所有成员都在线且都是 2.x 时才会切换。'}
      remedy: {en: 'Check that every member in cluster.conf (every pod) is up: start or remove a missing one, and upgrade any that runs 1.x. {if <2.2}If the error stays after a few minutes, turn off double write; run on one node: curl -X PUT "http://127.0.0.1:8848{path:switches}?entry=doubleWriteEnabled&value=false"{/}', zh: '确认 cluster.conf 中的每个成员（每个 Pod）都在线：启动或移除缺失的成员，升级仍是 1.x 的节点。{if <2.2}几分钟后仍报错则关闭双写，在任一节点执行：curl -X PUT "http://127.0.0.1:8848{path:switches}?entry=doubleWriteEnabled&value=false"{/}'}
    source: {class: 'GrpcRequestFilter', versions: '2.0.0–2.1.2'}
    samples:
      - line: 'running with 1.X mode'
      - line: 'can''t accept gRPC request temporarily'
      - line: 'ErrCode:500, ErrMsg:Nacos cluster is running with 1.X mode, can''t accept gRPC request temporarily.'
  - id: reasons-client.distro-not-loaded
    before: [reasons-client.server-down]
    says: {en: 'a server refuses requests: it has not got the instances from any other node', zh: '服务端拒绝请求：它尚未从任何其他节点获取到实例数据'}
    reason: '^.*(?:[Dd]istro protocol is not initialized|server is DOWN\W{3}.{0,40}Distro protocol|Distro snapshot load failed\W{0,8}$)'
    trouble:
      severity: warning
      topics: [nacos]
      unless: [starting]
      title: {en: 'a server refuses requests: it has not got the instances from any other node', zh: '服务端拒绝请求：它尚未从任何其他节点获取到实例数据'}
      cause: {en: 'In cluster mode a node refuses all requests until it has received the instances from another member.', zh: '集群模式下，节点从其他成员获取到实例数据之前不提供服务。'}
      remedy: {en: 'On the server compare conf/cluster.conf with the nodes that run, and open port 9849 between them; logs/protocol-distro.log shows which nodes it asks. A server that runs alone has to be started with -m standalone (MODE=standalone).', zh: '在服务端核对 conf/cluster.conf 与实际运行的节点，并放通节点间的 9849 端口；logs/protocol-distro.log 记录了它在请求谁。单机运行时须以 -m standalone（MODE=standalone）启动。'}
      in-cluster: {en: 'On the server compare conf/cluster.conf with the nodes that run, and open port 9849 between them; logs/protocol-distro.log shows which nodes it asks.', zh: '在服务端核对 conf/cluster.conf 与实际运行的节点，并放通节点间的 9849 端口；logs/protocol-distro.log 记录了它在请求谁。'}
    source: {class: 'ServerStatusManager', versions: 'all'}
    samples:
      - line: 'server is DOWN ... Distro protocol'
      - line: 'Distro snapshot load failed'
      - line: 'ErrCode:503, ErrMsg:server is DOWNnow, detailed error message: Optional[Distro protocol is not initialized]'
  - id: reasons-client.server-down
    before: [reasons-client.group-prefix]
    says: {en: 'a server refuses requests because of its state', zh: '服务端因自身状态拒绝请求'}
    reason: '^.*[Ss]erver is (?<state>DOWN|STARTING|READ_ONLY|WRITE_ONLY) ?now(?!.{0,60}[Nn]o leader for raft)'
    trouble:
      severity: warning
      unless: [starting]
      title: {en: 'a server refuses requests: it says that it is {state}', zh: '某个服务端拒绝请求，其状态为 {state}'}
      cause: {en: 'STARTING: it is not ready yet. DOWN for longer than a minute: it could not load its data, often because its raft groups have no leader.', zh: 'STARTING 表示尚未就绪。DOWN 持续超过一分钟，说明它无法加载数据，常因 Raft 组没有 Leader。'}
      remedy: {en: 'If the server has just started, wait a minute. Otherwise read its logs/alipay-jraft.log and logs/naming-raft.log. {if cluster}In a cluster most nodes must run and reach each other at port 7848.{/} A single server needs -m standalone.', zh: '服务端刚启动则稍等一分钟，否则查看其 logs/alipay-jraft.log 和 logs/naming-raft.log。{if cluster}集群需多数节点运行且 7848 端口互通。{/}单机需使用 -m standalone。'}
      in-cluster: {en: 'If the server has just started, wait a minute. Otherwise read its logs/alipay-jraft.log and logs/naming-raft.log. In a cluster most nodes must run and reach each other at port 7848.', zh: '服务端刚启动则稍等一分钟，否则查看其 logs/alipay-jraft.log 和 logs/naming-raft.log。集群需多数节点运行且 7848 端口互通。'}
      last-resort: {risk: raft-standalone, en: 'If logs/alipay-jraft.log shows old addresses', zh: '若 logs/alipay-jraft.log 中出现旧地址'}
    source: {class: 'TrafficReviseFilter', versions: 'all'}
    samples:
      - line: 'failed to req API:/nacos/v1/ns/instance. code:503 msg: server is DOWN now, please try again later!'
        fields: {state: 'DOWN'}
      - line: 'server is STARTING now, please try again later!'
        fields: {state: 'STARTING'}
      - line: 'server is READ_ONLY now, please try again later!'
        fields: {state: 'READ_ONLY'}
      - line: 'server is WRITE_ONLY now, please try again later!'
        fields: {state: 'WRITE_ONLY'}
    refuses:
      - 'server is DOWNnow, detailed error message: Optional[No leader for raft group naming_persistent_service'
  - id: reasons-client.group-prefix
    says: {en: 'nacos-client 2.3.0 refuses instances of other groups than DEFAULT_GROUP', zh: 'nacos-client 2.3.0 拒绝注册非 DEFAULT_GROUP 分组的实例'}
    reason: '^.*wrong group name prefix of instance service name!'
    trouble:
      severity: critical
      topics: [nacos]
      title: {en: 'nacos-client 2.3.0 refuses instances in any group other than DEFAULT_GROUP', zh: 'nacos-client 2.3.0 拒绝注册非 DEFAULT_GROUP 分组的实例'}
      cause: {en: 'This is a bug in that version. Nothing was sent to the server.', zh: '这是该版本的缺陷，请求并未发往服务端。'}
      remedy: {en: 'Use another version of nacos-client: 2.2.4, or one later than 2.3.0.', zh: '更换 nacos-client 版本：2.2.4，或高于 2.3.0 的版本。'}
      see: https://github.com/alibaba/nacos/issues/11493
    source: {class: 'NacosNamingService', versions: '2.3.0'}
    samples:
      - line: 'com.alibaba.nacos.api.exception.NacosException: wrong group name prefix of instance service name! it should be: G, Instance: a'
  - id: reasons-project-start.resource-gone
    before: [reasons-project-start.answer-is-page]
    says: {en: 'the server has nothing at the address that the Nacos client asks', zh: '服务端没有 Nacos 客户端所请求的地址'}
    reason: '^.*NacosException: Requested resource does not exist!'
    trouble:
      severity: warning
      topics: [nacos]
      title: {en: 'the server has nothing at the address that the Nacos client asks', zh: '服务端没有 Nacos 客户端所请求的地址'}
      cause: {en: 'The address leads to another program or through a proxy with a wrong path, or the server is Nacos 3.x and dropped the API of old clients.', zh: '地址指向了其他程序或代理路径错误；或服务端为 Nacos 3.x，已移除旧客户端接口。'}
      remedy: {en: 'Open http://nacos.example:8848/nacos/ from the host of the application. With Nacos 3.x use nacos-client 2.x or later.', zh: '在应用主机上访问 http://nacos.example:8848/nacos/。Nacos 3.x 请使用 nacos-client 2.x 以上。'}
    source: {class: 'nacos-client', versions: 'all'}
    samples:
      - line: 'Caused by: com.alibaba.nacos.api.exception.NacosException: Requested resource does not exist!'
  - id: reasons-project-start.serverlist-null
    says: {en: 'the client has no address of a Nacos server', zh: '客户端没有 Nacos 服务端地址'}
    reason: '^.*http://null/nacos/serverlist'
    trouble:
      severity: critical
      topics: [nacos]
      group: no-address
      title: {en: 'the client has no address of a Nacos server', zh: '客户端没有 Nacos 服务端地址'}
      cause: {en: 'It was given neither server-addr nor endpoint, so it asks a host called "null" for the list.', zh: '既没有配置 server-addr 也没有配置 endpoint，因此向名为 null 的主机查询列表。'}
      remedy: {en: 'Set spring.cloud.nacos.discovery.server-addr=nacos.example:8848 and, for configurations, spring.cloud.nacos.config.server-addr in bootstrap.yml.', zh: '设置 spring.cloud.nacos.discovery.server-addr=nacos.example:8848；配置中心在 bootstrap.yml 中设置 spring.cloud.nacos.config.server-addr。'}
      see: https://github.com/alibaba/nacos/issues/867
    source: {class: 'nacos-client', versions: '<1.0'}
    samples:
      - line: 'java.io.IOException: http://null/nacos/serverlist. Server returned: 500'
