# reasons-project-start.yml: why programs with Nacos are not built, packed or started, where only a part of the output is known
patterns:
  - id: reasons-project-start.batch-label
    says: {en: 'startup.cmd does not run, because its lines end in the style of Linux', zh: 'startup.cmd 的换行符是 Linux 格式，无法运行'}
    reason: '^.*Process_required_config'
    trouble:
      severity: critical
      title: {en: 'startup.cmd does not run, because it has Linux line endings', zh: 'startup.cmd 的换行符是 Linux 格式，无法运行'}
      cause: {en: 'An editor or Git changed the ends of its lines. Windows then does not find the parts of the script, though "nacos is starting" may still be shown.', zh: '编辑器或 Git 修改了换行符，Windows 因此找不到脚本中的标签，尽管仍可能显示 nacos is starting。'}
      remedy: {en: 'Take startup.cmd from the downloaded archive again, or open it in VS Code, choose CRLF at the lower right and save it. Then run: startup.cmd -m standalone', zh: '从下载的压缩包重新解压 startup.cmd，或用 VS Code 打开，在右下角选择 CRLF 后保存。再执行 startup.cmd -m standalone'}
    source: {class: 'startup.cmd', versions: '>=3.0.0'}
    samples:
      - line: '系统找不到指定的批处理标签 - Process_required_config'
      - line: 'The system cannot find the batch label specified - Process_required_config'
  - id: reasons-project-start.docker-script-line-ends
    says: {en: 'the container does not find the program that its start script names', zh: '容器找不到启动脚本指定的程序'}
    reason: '^.*exec user process caused:? "?no such file or directory'
    trouble:
      severity: critical
      title: {en: 'the container does not find the program that its start script names', zh: '容器找不到启动脚本指定的程序'}
      cause: {en: 'The script was saved on Windows: its first line then ends with a character that Linux treats as part of the name.', zh: '脚本在 Windows 上保存，首行末尾多了一个字符，Linux 把它当作程序名的一部分。'}
      remedy: {en: 'sed -i ''s/\r$//'' docker-startup.sh on the host, and build or start the container again.', zh: '在主机上执行 sed -i ''s/\r$//'' docker-startup.sh，再重新构建或启动容器。'}
    source: {class: 'Docker', versions: 'all'}
    samples:
      - line: 'standard_init_linux.go:228: exec user process caused: no such file or directory'
      - line: 'standard_init_linux.go:211: exec user process caused "no such file or directory"'
  - id: reasons-project-start.own-name
    says: {en: 'this host does not know its own name, so Java does not start', zh: '本机无法解析自己的主机名，Java 无法启动'}
    reason: '^.*Local host name unknown'
    trouble:
      severity: critical
      title: {en: 'this host does not know its own name, so Java does not start', zh: '本机无法解析自己的主机名，Java 无法启动'}
      cause: {en: 'Remote monitoring (JMX) is on and asks for the name, which is neither in DNS nor in /etc/hosts.', zh: '启用了 JMX 远程监控，而主机名既不在 DNS 中也不在 /etc/hosts 中。'}
      remedy: {en: 'echo "127.0.0.1 $(hostname)" >> /etc/hosts, or start Java without -Dcom.sun.management.jmxremote.', zh: '执行 echo "127.0.0.1 $(hostname)" >> /etc/hosts，或去掉 -Dcom.sun.management.jmxremote。'}
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'Error: Exception thrown by the agent : java.net.MalformedURLException: Local host name unknown: java.net.UnknownHostException: app-01: app-01: Name or service not known'
      - line: '错误: 代理抛出异常错误: java.net.MalformedURLException: Local host name unknown'
  - id: reasons-project-start.jmx-port
    says: {en: 'the port for remote monitoring (JMX) is taken', zh: 'JMX 监控端口被占用'}
    reason: '^.*ExportException: Port already in use: (?<port>\d{1,5})'
    trouble:
      severity: critical
      title: {en: 'the port {port} for remote monitoring (JMX) is taken', zh: 'JMX 监控端口 {port} 被占用'}
      cause: {en: 'Another Java process has it, often an earlier one of the same program.', zh: '被另一个 Java 进程占用，常为同一程序的旧进程。'}
      remedy: {en: 'Find it with ss -ltnp | grep PORT (Windows: netstat -ano | findstr PORT) and end it, or choose another -Dcom.sun.management.jmxremote.port.', zh: '用 ss -ltnp | grep 端口（Windows 为 netstat -ano | findstr 端口）查找并结束它，或更换 -Dcom.sun.management.jmxremote.port。'}
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'Error: Exception thrown by the agent : java.rmi.server.ExportException: Port already in use: 9000; nested exception is:'
        fields: {port: '9000'}
      - line: 'java.rmi.server.ExportException: Port already in use: 1099; nested exception is'
        fields: {port: '1099'}
  - id: reasons-project-start.agent-twice
    says: {en: 'the debugger is switched on twice, so Java does not start', zh: '调试参数重复，Java 无法启动'}
    reason: '^.*Cannot load this JVM TI agent twice'
    trouble:
      severity: critical
      title: {en: 'the debugger is switched on twice, so Java does not start', zh: '调试参数重复，Java 无法启动'}
      cause: {en: '-agentlib:jdwp or -Xrunjdwp appears twice in the command, often once in JAVA_TOOL_OPTIONS.', zh: '启动命令中 -agentlib:jdwp 或 -Xrunjdwp 出现两次，其中一次常在 JAVA_TOOL_OPTIONS 中。'}
      remedy: {en: 'Remove one: echo $JAVA_TOOL_OPTIONS $JAVA_OPTS shows them.', zh: '去掉其中一个，可用 echo $JAVA_TOOL_OPTIONS $JAVA_OPTS 查看。'}
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'Cannot load this JVM TI agent twice, check your java command line for duplicate jdwp options.'
  - id: reasons-project-start.encoding-build
    says: {en: 'the compiler reads the sources in the wrong character set', zh: '编译器使用了错误的字符集读取源码'}
    reason: '^.*(?:编码 ?(?:GBK|GB2312|UTF-?8) ?的不可映射字符|unmappable character (?:\([^)]{1,20}\) )?for encoding)'
    trouble:
      severity: critical
      title: {en: 'the compiler reads the sources in the wrong character set', zh: '编译器使用了错误的字符集读取源码'}
      cause: {en: 'The sources are UTF-8, and Windows compiles with GBK by default, or the other way round.', zh: '源码为 UTF-8，而 Windows 默认用 GBK 编译，或相反。'}
      remedy: {en: 'Set <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding> in the pom. In IntelliJ IDEA set all under Settings > Editor > File Encodings to UTF-8.', zh: '在 pom 中设置 <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>。IntelliJ IDEA 中把 Settings > Editor > File Encodings 全部设为 UTF-8。'}
    source: {class: 'javac', versions: 'all'}
    samples:
      - line: '错误: 编码GBK的不可映射字符'
      - line: 'java: 编码 GBK 的不可映射字符 (0x80)'
      - line: '错误: 编码 GB2312 的不可映射字符 (0xAF)'
      - line: '错误: 编码 UTF-8 的不可映射字符 (0xC4)'
      - line: '错误: 编码UTF8的不可映射字符'
      - line: 'error: unmappable character for encoding ASCII'
      - line: 'error: unmappable character (0x80) for encoding GBK'
  - id: reasons-project-start.jar-missing
    says: {en: 'Java does not find the program that it is to run', zh: 'Java 找不到要运行的 jar'}
    reason: '^.*无法访问 ?jar ?file (?<name>\S{1,200})'
    trouble:
      severity: critical
      title: {en: 'Java does not find {name}', zh: 'Java 找不到 {name}'}
      cause: {en: 'The command was run in another directory, or the file has another name.', zh: '命令在其他目录执行，或文件名不同。'}
      remedy: {en: 'Give the whole path: java -jar /opt/app/app.jar. For Nacos start bin/startup.cmd or startup.sh of the binary archive, not of the sources.', zh: '写完整路径：java -jar /opt/app/app.jar。Nacos 请使用二进制压缩包中的 bin/startup.cmd 或 startup.sh，不要用源码包。'}
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: '错误: 无法访问 jarfile nacos-server.jar'
        fields: {name: 'nacos-server.jar'}
      - line: 'Error: 无法访问jarfile D:\nacos\target\nacos-server.jar'
        fields: {name: 'D:\nacos\target\nacos-server.jar'}
  - id: reasons-project-start.windows-memory
    says: {en: 'Windows has not enough memory for this program', zh: 'Windows 内存不足，无法运行该程序'}
    reason: '^.*(?:页面文件太小，无法完成操作|存储空间不足，无法处理此命令|系统资源不足，无法完成请求的服务|The paging file is too small)'
    trouble:
      severity: critical
      title: {en: 'Windows does not have enough memory for this program', zh: 'Windows 内存不足，无法运行该程序'}
      cause: {en: 'Nacos reserves 512 MB in standalone mode and 2 GB in cluster mode, and each service of a project some hundred more.', zh: 'Nacos 单机预留 512 MB，集群模式 2 GB，项目中每个服务还需数百 MB。'}
      remedy: {en: 'End other programs or make the swap file larger (System > Advanced > Performance > Virtual memory). In startup.cmd lower -Xms and -Xmx, and start services with -Xmx256m.', zh: '关闭其他程序，或增大虚拟内存（系统 > 高级 > 性能 > 虚拟内存）。在 startup.cmd 中调小 -Xms 和 -Xmx，各服务用 -Xmx256m 启动。'}
    source: {class: 'Windows', versions: 'all'}
    samples:
      - line: 'error=''页面文件太小，无法完成操作。'' (DOS error/errno=1455)'
      - line: '存储空间不足，无法处理此命令。'
      - line: 'java.io.IOException: 系统资源不足，无法完成请求的服务。'
      - line: 'error=''The paging file is too small for this operation to complete'' (DOS error/errno=1455)'
  - id: reasons-project-start.windows-sockets
    says: {en: 'Windows has no ports left for new connections', zh: 'Windows 没有可用端口建立新连接'}
    reason: '^.*(?:由于系统缓冲区空间不足或队列已满|No buffer space available \(maximum connections reached\?\))'
    trouble:
      severity: critical
      title: {en: 'Windows has no ports left for new connections', zh: 'Windows 没有可用端口建立新连接'}
      cause: {en: 'Some program opens connections and does not close them.', zh: '某个程序不断打开连接而不关闭。'}
      remedy: {en: 'netstat -ano | find /c "ESTABLISHED" counts them, netstat -ano shows the process in the last column. End it. For more ports: netsh int ipv4 set dynamicport tcp start=10000 num=55000', zh: '用 netstat -ano | find /c "ESTABLISHED" 统计，最后一列为进程号，结束该进程。增加端口：netsh int ipv4 set dynamicport tcp start=10000 num=55000'}
    source: {class: 'Windows', versions: 'all'}
    samples:
      - line: 'java.net.SocketException: 由于系统缓冲区空间不足或队列已满，不能执行套接字上的操作。'
      - line: 'java.net.SocketException: No buffer space available (maximum connections reached?): connect'
  - id: reasons-project-start.loopback
    says: {en: 'a program on Windows cannot connect to itself', zh: 'Windows 上的程序无法连接自身'}
    reason: '^.*Unable to establish loopback connection'
    trouble:
      severity: critical
      title: {en: 'a program on Windows cannot connect to itself', zh: 'Windows 上的程序无法连接自身'}
      cause: {en: 'A security program or VPN blocks it, or the user''s name has characters that newer versions of Java cannot use for their temporary files.', zh: '安全软件或 VPN 拦截了本机连接；或用户名含特殊字符，新版 Java 无法使用其临时目录。'}
      remedy: {en: 'Start Java with -Djdk.net.unixdomain.tmpdir=C:\temp (the directory has to exist).', zh: '启动时加 -Djdk.net.unixdomain.tmpdir=C:\temp（目录需存在）。'}
      last-resort: {risk: security, en: 'if that does not help, switch the VPN or virus scanner off as a test.', zh: '若无效，暂时关闭 VPN 或杀毒软件再试。'}
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'Caused by: java.io.IOException: Unable to establish loopback connection'
  - id: reasons-project-start.resource-gone
    says: {en: 'the server has nothing at the address that the Nacos client asks', zh: '服务端没有 Nacos 客户端所请求的地址'}
    reason: '^.*NacosException: Requested resource does not exist!'
    trouble:
      severity: warning
      title: {en: 'the server has nothing at the address that the Nacos client asks', zh: '服务端没有 Nacos 客户端所请求的地址'}
      cause: {en: 'The address leads to another program or through a proxy with a wrong path, or the server is Nacos 3.x and dropped the API of old clients.', zh: '地址指向了其他程序或代理路径错误；或服务端为 Nacos 3.x，已移除旧客户端接口。'}
      remedy: {en: 'Open http://HOST:8848/nacos/ from the host of the application. With Nacos 3.x use nacos-client 2.x or later.', zh: '在应用主机上访问 http://HOST:8848/nacos/。Nacos 3.x 请使用 nacos-client 2.x 以上。'}
    source: {class: 'nacos-client', versions: 'all'}
    samples:
      - line: 'Caused by: com.alibaba.nacos.api.exception.NacosException: Requested resource does not exist!'
  - id: reasons-project-start.page-forbidden
    says: {en: 'Nacos refuses the request of the client (403)', zh: 'Nacos 拒绝了客户端的请求（403）'}
    reason: '^.*(?:ErrCode: ?403, ErrMsg|code: 403, msg): ?<html><body><h1>Whitelabel'
    trouble:
      severity: warning
      title: {en: 'Nacos refuses the request of the client (403)', zh: 'Nacos 拒绝了客户端的请求（403）'}
      cause: {en: 'The server wants a login, and the client sent none or a wrong one.', zh: '服务端要求登录，而客户端没有发送或发送了错误的账号。'}
      remedy: {en: 'Set spring.cloud.nacos.username and .password. The client needs version 1.2 or later for that. If they are set, check that they are loaded: localhost:8848 and an empty namespace in the line are the defaults, and bootstrap.yml needs spring-cloud-starter-bootstrap. Then check the permissions of that user.', zh: '设置 spring.cloud.nacos.username 和 .password。客户端需为 1.2 及以上。若已设置，请确认配置已生效：日志中的 localhost:8848 和空命名空间是默认值，bootstrap.yml 需要 spring-cloud-starter-bootstrap。然后检查该用户的权限。'}
      unless: [application]
    source: {class: 'NamingProxy', versions: 'all'}
    samples:
      - line: 'code: 403, msg: <html><body><h1>Whitelabel Error Page</h1>'
      - line: 'ErrCode:403, ErrMsg:<html><body><h1>Whitelabel Error Page</h1>'
  - id: reasons-project-start.answer-is-page
    says: {en: 'the client got a web page in place of data', zh: '客户端收到的是网页而不是数据'}
    reason: '^.*ErrMsg: ?<(?:!doctype )?html'
    trouble:
      severity: warning
      follows: [reasons-config-console.tomcat-refuses]
      title: {en: 'the client got a web page in place of data', zh: '客户端收到的是网页而不是数据'}
      cause: {en: 'The address may lead to a proxy or another program, or the path /nacos is wrong. Nacos itself also answers some errors with a page ("Whitelabel Error Page").', zh: '可能是地址指向了代理或其他程序，或 /nacos 路径有误。Nacos 自身对部分错误也会返回网页（Whitelabel Error Page）。'}
      remedy: {en: 'Read the status in the line or the page. For 403 set username and password; for 500 read logs/nacos.log of the server. Otherwise set server-addr to HOST:8848 of the server itself. If there is a path before /nacos, set spring.cloud.nacos.discovery.context-path too.', zh: '查看该行或网页中的状态码。403 则设置用户名和密码；500 则查看服务端的 logs/nacos.log；否则把 server-addr 设为服务端自身的 HOST:8848。若 /nacos 前还有路径，需同时设置 spring.cloud.nacos.discovery.context-path。'}
      see: https://github.com/apache/incubator-seata/issues/4871
    source: {class: 'nacos-client', versions: 'all'}
    samples:
      - line: 'ErrCode:500, ErrMsg:<!doctype html><html lang="en"><head><title>HTTP Status 404</title>'
      - line: 'tried: ErrCode:404, ErrMsg:<html><body><h1>Not Found</h1>'
  - id: reasons-project-start.serverlist-null
    says: {en: 'the client has no address of a Nacos server', zh: '客户端没有 Nacos 服务端地址'}
    reason: '^.*http://null/nacos/serverlist'
    trouble:
      severity: critical
      title: {en: 'the client has no address of a Nacos server', zh: '客户端没有 Nacos 服务端地址'}
      cause: {en: 'It was given neither server-addr nor endpoint, so it asks a host called "null" for the list.', zh: '既没有配置 server-addr 也没有配置 endpoint，因此向名为 null 的主机查询列表。'}
      remedy: {en: 'Set spring.cloud.nacos.discovery.server-addr=HOST:8848 and, for configurations, spring.cloud.nacos.config.server-addr in bootstrap.yml.', zh: '设置 spring.cloud.nacos.discovery.server-addr=HOST:8848；配置中心在 bootstrap.yml 中设置 spring.cloud.nacos.config.server-addr。'}
      see: https://github.com/alibaba/nacos/issues/867
    source: {class: 'nacos-client', versions: '<1.0'}
    samples:
      - line: 'java.io.IOException: http://null/nacos/serverlist. Server returned: 500'
  - id: reasons-project-start.import-line
    says: {en: 'the application does not say that its configuration comes from Nacos', zh: '应用没有声明从 Nacos 读取配置'}
    reason: '^.*(?:Add a spring\.config\.import=nacos: property|add spring\.config\.import=optional:nacos: instead|spring\.cloud\.nacos\.config\.import-check\.enabled=false)'
    trouble:
      severity: critical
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
  - id: reasons-project-start.bean-names-line
    says: {en: 'two beans have the same name', zh: '有两个同名 Bean'}
    reason: '^.*Consider renaming one of the beans or enabling overriding'
    trouble:
      severity: critical
      wraps: true
      title: {en: 'two beans have the same name', zh: '有两个同名 Bean'}
      cause: {en: 'The lines above name the bean and both places. Often two Feign clients call the same service.', zh: '上面的行写有 Bean 名称和两处定义。常见于两个 Feign 客户端调用同一服务。'}
      remedy: {en: 'Give each @FeignClient its own contextId. For other beans rename one, or set spring.main.allow-bean-definition-overriding=true.', zh: '为每个 @FeignClient 设置不同的 contextId。其他 Bean 请重命名，或设置 spring.main.allow-bean-definition-overriding=true。'}
    source: {class: 'Spring Boot', versions: 'all'}
    samples:
      - line: 'Consider renaming one of the beans or enabling overriding by setting spring.main.allow-bean-definition-overriding=true'
  - id: reasons-project-start.cycle-line
    says: {en: 'beans need each other in a circle', zh: 'Bean 之间存在循环依赖'}
    reason: '^.*(?:dependency cycle between beans could not be broken|to remove the dependency cycle between beans)'
    trouble:
      severity: critical
      wraps: true
      title: {en: 'beans need each other in a circle', zh: 'Bean 之间存在循环依赖'}
      cause: {en: 'The lines above show the cycle. Spring Boot 2.6 and later do not allow that.', zh: '上面的行画出了循环。Spring Boot 2.6 起默认禁止循环依赖。'}
      remedy: {en: 'Put @Lazy at one of the injected fields, or set spring.main.allow-circular-references=true.', zh: '在其中一个注入字段上加 @Lazy，或设置 spring.main.allow-circular-references=true。'}
    source: {class: 'Spring Boot', versions: '>=2.6'}
    samples:
      - line: 'Despite circular references being prohibited, the dependency cycle between beans could not be broken.'
      - line: 'Update your application to remove the dependency cycle between beans. As a last resort, it may be possible to break the cycle automatically'
  - id: reasons-project-start.proxy-line
    says: {en: 'a bean is asked for by its class, but only its interface is there', zh: '按类注入 Bean，但只有接口代理可用'}
    reason: '^.*(?:because it is a JDK dynamic proxy that implements|forcing the use of CGLib-based proxies)'
    trouble:
      severity: critical
      wraps: true
      title: {en: 'a bean is injected by its class, but is available only through its interface', zh: '按类注入 Bean，但只有接口代理可用'}
      cause: {en: 'Spring wrapped it, for transactions or @Async, and the proxy has only the interface.', zh: 'Spring 为事务或 @Async 创建了代理，而代理只实现接口。'}
      remedy: {en: 'Use the interface as the type of the field, or set spring.aop.proxy-target-class=true.', zh: '字段类型改用接口，或设置 spring.aop.proxy-target-class=true。'}
    source: {class: 'Spring Boot', versions: 'all'}
    samples:
      - line: 'The bean could not be injected as a ''com.acme.OrderServiceImpl'' because it is a JDK dynamic proxy that implements:'
      - line: 'Consider injecting the bean as one of its interfaces or forcing the use of CGLib-based proxies by setting proxyTargetClass=true'
  - id: reasons-project-start.several-line
    says: {en: 'several beans fit where only one is wanted', zh: '需要一个 Bean，却有多个候选'}
    reason: '^.*Consider marking one of the beans as @Primary'
    trouble:
      severity: critical
      wraps: true
      title: {en: 'several beans match, but only one is expected', zh: '需要一个 Bean，却有多个候选'}
      cause: {en: 'The lines above name them.', zh: '上面的行列出了这些 Bean。'}
      remedy: {en: 'Put @Primary at one, or @Qualifier("name") at the field.', zh: '给其中一个加 @Primary，或在字段上加 @Qualifier("名称")。'}
    source: {class: 'Spring Boot', versions: 'all'}
    samples:
      - line: 'Consider marking one of the beans as @Primary, updating the consumer to accept multiple beans, or using @Qualifier to identify the bean that should be consumed'
  - id: reasons-project-start.bean-line
    says: {en: 'a needed bean is missing', zh: '缺少所需的 Bean'}
    reason: '^.*Consider defining a bean of type ''(?<name>[\w.$]{1,200})'' in your configuration'
    trouble:
      severity: critical
      wraps: true
      title: {en: 'there is no bean {name}', zh: '没有 {name} 类型的 Bean'}
      cause: {en: 'Its class is in a package that is not read, lacks its annotation, or its library is missing.', zh: '所在包没有被扫描、缺少注解，或缺少对应依赖。'}
      remedy: {en: 'For a mapper add @MapperScan("PACKAGE"), for a Feign client @EnableFeignClients(basePackages = "PACKAGE"), for others @Component and a start class in a package above.', zh: 'Mapper 请加 @MapperScan("包名")，Feign 客户端请加 @EnableFeignClients(basePackages = "包名")，其他类加 @Component 并把启动类放在上层包。'}
    source: {class: 'Spring Boot', versions: 'all'}
    samples:
      - line: 'Consider defining a bean of type ''com.acme.mapper.UserMapper'' in your configuration.'
        fields: {name: 'com.acme.mapper.UserMapper'}
  - id: reasons-project-start.database-line
    says: {en: 'the application has no setting for its database', zh: '应用没有数据库配置'}
    reason: '^.*(?:If you want an embedded database \(H2, HSQL or Derby\)|If you have database settings to be loaded from a particular profile)'
    trouble:
      severity: critical
      wraps: true
      title: {en: 'the application has no setting for its database', zh: '应用没有数据库配置'}
      cause: {en: 'The configuration in Nacos with spring.datasource was not loaded: wrong dataId, group, namespace or profile.', zh: '没有加载到 Nacos 中含 spring.datasource 的配置：dataId、分组、命名空间或 profile 不对。'}
      remedy: {en: 'Check in the start log which dataIds were loaded and whether they are empty. An application that needs no database: @SpringBootApplication(exclude = DataSourceAutoConfiguration.class)', zh: '在启动日志中查看加载了哪些 dataId 以及是否为空。不需要数据库的应用：@SpringBootApplication(exclude = DataSourceAutoConfiguration.class)'}
    source: {class: 'Spring Boot', versions: 'all'}
    samples:
      - line: '	If you want an embedded database (H2, HSQL or Derby), please put it on the classpath.'
      - line: '	If you have database settings to be loaded from a particular profile you may need to activate it (no profiles are currently active).'
  - id: reasons-project-start.nacos-line
    says: {en: 'the application could not reach Nacos at its start', zh: '应用启动时无法连接 Nacos'}
    reason: '^.*Please check your Nacos server config'
    trouble:
      severity: critical
      wraps: true
      title: {en: 'the application could not reach Nacos at its start', zh: '应用启动时无法连接 Nacos'}
      cause: {en: 'The address is missing or wrong, or port 9848 does not answer. The line above names the address: "null" means that none was read.', zh: '地址缺失或错误，或 9848 端口没有响应。上一行写有地址，null 表示没有读到。'}
      remedy: {en: 'For "null" write spring.cloud.nacos.config.server-addr into the file that holds spring.config.import, or add spring-cloud-starter-bootstrap for bootstrap.yml. Otherwise: nc -vz HOST 8848 and nc -vz HOST 9848 (main port + 1000).', zh: '若为 null，把 spring.cloud.nacos.config.server-addr 写入含 spring.config.import 的文件，或为 bootstrap.yml 引入 spring-cloud-starter-bootstrap。否则执行 nc -vz HOST 8848 和 nc -vz HOST 9848（主端口 + 1000）。'}
    source: {class: 'NacosConnectionFailureAnalyzer', versions: 'all'}
    samples:
      - line: 'Please check your Nacos server config'
  - id: reasons-project-start.property-line
    says: {en: 'Spring cannot use the value of a setting', zh: 'Spring 无法使用某个配置的值'}
    reason: '^.*Origin: "(?<name>[\w.\[\]-]{1,150})" from property source'
    trouble:
      severity: critical
      wraps: true
      title: {en: 'Spring cannot use the value of {name}', zh: 'Spring 无法使用 {name} 的值'}
      cause: {en: 'The value has the wrong type, e.g. text where a number belongs. The line also names the configuration that it comes from.', zh: '值的类型不对，例如应为数字却是文本。该行还写有配置来源。'}
      remedy: {en: 'Correct it there: "bootstrapProperties-DATAID,GROUP" is a configuration of Nacos.', zh: '在来源处改正：bootstrapProperties-DATAID,GROUP 表示 Nacos 中的配置。'}
    source: {class: 'Spring Boot', versions: 'all'}
    samples:
      - line: '    Origin: "server.port" from property source "bootstrapProperties-order.yaml,DEFAULT_GROUP"'
        fields: {name: 'server.port'}
  - id: reasons-project-start.optional-line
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
  - id: reasons-project-start.method-line
    says: {en: 'a library has another version than the code that uses it', zh: '依赖版本与调用方不匹配'}
    reason: '^.*The following method did not exist:'
    trouble:
      severity: critical
      wraps: true
      title: {en: 'a library has another version than the code that uses it', zh: '依赖版本与调用方不匹配'}
      cause: {en: 'The next lines name the method and the jar files.', zh: '后面的行写有方法和 jar 文件。'}
      remedy: {en: 'Check the jar under "available from the following locations", and set its version to the one that your Spring Cloud Alibaba brings: mvn dependency:tree shows who changes it. On a Nacos server start once without the jars in plugins/, then use plugins built for this version.', zh: '查看 available from the following locations 下的 jar，改为 Spring Cloud Alibaba 管理的版本；用 mvn dependency:tree 查看是谁改变了版本。在 Nacos 服务端，先移走 plugins/ 中的 jar 启动一次，再换用为该版本构建的插件。'}
    source: {class: 'Spring Boot', versions: 'all'}
    samples:
      - line: 'The following method did not exist:'
  - id: reasons-project-start.web-server-line
    says: {en: 'the application has no web server', zh: '应用中没有 Web 服务器'}
    reason: '^.*(?:Check your application''s dependencies for a supported (?:servlet|reactive) web server|there was no [\w.]{20,120}WebServerFactory bean defined in the context)'
    trouble:
      severity: critical
      wraps: true
      title: {en: 'the application has no web server', zh: '应用中没有 Web 服务器'}
      cause: {en: 'spring-boot-starter-web is missing, or its Tomcat has the scope "provided".', zh: '缺少 spring-boot-starter-web，或其中的 Tomcat 为 provided。'}
      remedy: {en: 'Add spring-boot-starter-web; for a gateway or WebFlux spring-boot-starter-webflux. A program without web pages: spring.main.web-application-type=none, but then Spring Cloud does not register it at Nacos by itself.', zh: '引入 spring-boot-starter-web；网关或 WebFlux 使用 spring-boot-starter-webflux。非 Web 程序设置 spring.main.web-application-type=none，但此时 Spring Cloud 不会自动注册到 Nacos。'}
    source: {class: 'Spring Boot', versions: 'all'}
    samples:
      - line: 'Check your application''s dependencies for a supported servlet web server.'
      - line: 'Check your application''s dependencies for a supported reactive web server.'
      - line: 'Web application could not be started as there was no org.springframework.boot.web.servlet.server.ServletWebServerFactory bean defined in the context.'
  - id: reasons-project-start.validator-line
    says: {en: 'the library that checks inputs is missing', zh: '缺少参数校验的实现库'}
    reason: '^.*Add an implementation, such as Hibernate Validator'
    trouble:
      severity: critical
      wraps: true
      title: {en: 'the library that checks inputs is missing', zh: '缺少参数校验的实现库'}
      cause: {en: 'Since Spring Boot 2.3 it does not come with spring-boot-starter-web any more.', zh: 'Spring Boot 2.3 起 spring-boot-starter-web 不再包含它。'}
      remedy: {en: 'Add spring-boot-starter-validation.', zh: '引入 spring-boot-starter-validation。'}
    source: {class: 'Spring Boot', versions: 'all'}
    samples:
      - line: 'Add an implementation, such as Hibernate Validator, to the classpath'
  - id: reasons-project-start.signature-file
    says: {en: 'the jar contains signatures of other jars that do not fit any more', zh: 'jar 中包含已失效的签名文件'}
    reason: '^.*Invalid signature file digest for Manifest main attributes'
    trouble:
      severity: critical
      title: {en: 'the jar contains signatures of other jars that do not fit any more', zh: 'jar 中包含已失效的签名文件'}
      cause: {en: 'Several jars were packed into one, and the signatures of one of them were included.', zh: '多个 jar 被合并打包，其中一个的签名文件也被带入。'}
      remedy: {en: 'Build with spring-boot-maven-plugin, or leave META-INF/*.SF, *.DSA and *.RSA out in the maven-shade-plugin. Quick fix: zip -d app.jar "META-INF/*.SF" "META-INF/*.DSA" "META-INF/*.RSA"', zh: '使用 spring-boot-maven-plugin 打包，或在 maven-shade-plugin 中排除 META-INF/*.SF、*.DSA、*.RSA。临时处理：zip -d app.jar "META-INF/*.SF" "META-INF/*.DSA" "META-INF/*.RSA"'}
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'java.lang.SecurityException: Invalid signature file digest for Manifest main attributes'
  - id: reasons-project-start.bouncy-castle
    says: {en: 'Java does not accept the encryption library Bouncy Castle as it was packed', zh: 'Java 不接受打包后的 Bouncy Castle 加密库'}
    reason: '^.*(?:JCE cannot authenticate the provider BC|bcprov-[\w.-]{1,40}\.jar has unsigned entries)'
    trouble:
      severity: critical
      title: {en: 'Java does not accept the encryption library Bouncy Castle as it was packed', zh: 'Java 不接受打包后的 Bouncy Castle 加密库'}
      cause: {en: 'Oracle''s Java wants it as an unchanged, signed jar, not inside another one.', zh: 'Oracle JDK 要求它是未修改的签名 jar，不能嵌入其他 jar。'}
      remedy: {en: 'Start with OpenJDK, or put bcprov-*.jar into jre/lib/ext (Java 8) and leave it out of the package.', zh: '使用 OpenJDK，或把 bcprov-*.jar 放入 jre/lib/ext（Java 8）并从应用包中排除。'}
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'java.lang.SecurityException: JCE cannot authenticate the provider BC'
      - line: 'java.util.jar.JarException: file:/opt/app.jar!/BOOT-INF/lib/bcprov-jdk15on-1.60.jar has unsigned entries - org/bouncycastle/LICENSE.class'
  - id: reasons-project-start.bean-register
    says: {en: 'the application did not start because it could not register at Nacos', zh: '应用未能注册到 Nacos，因此没有启动'}
    reason: '^.*Failed to start bean ''(?:webServerStartStop|nacosWatch)''(?!.{0,3000}(?:nested exception is|with message:) (?!java\.lang\.reflect))'
    trouble:
      severity: critical
      wraps: true
      title: {en: 'the application failed in the last step of its start, most often while it registered at Nacos', zh: '应用在启动的最后阶段失败，通常是注册到 Nacos 时出错'}
      cause: {en: 'Nacos does not answer at port 8848 or 9848, or it refuses the login of the application. The last "Caused by" below says which.', zh: 'Nacos 的 8848 或 9848 端口没有响应，或拒绝了应用的登录。下面最后一个 Caused by 写有具体原因。'}
      remedy: {en: 'Read the last "Caused by": the port of the application may also be taken. If it names Nacos, run on this host: nc -vz HOST 8848 and nc -vz HOST 9848 (main port + 1000). If both answer, set spring.cloud.nacos.discovery.username and password to a login that works in the console. On a Nacos server look only for a port that is taken: ss -ltnp.', zh: '查看最后一个 Caused by，也可能是应用自身的端口被占用。若指向 Nacos，在本机执行 nc -vz HOST 8848 和 nc -vz HOST 9848（主端口 + 1000）。都能通则用能登录控制台的账号设置 spring.cloud.nacos.discovery.username 和 password。在 Nacos 服务端，只需检查端口是否被占用：ss -ltnp。'}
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
    says: {en: 'Spring could not create the part that registers the application at Nacos', zh: 'Spring 无法创建负责向 Nacos 注册应用的组件'}
    reason: '^.*Error creating bean with name ''nacosAutoServiceRegistration\b(?!.{0,3000}(?:nested exception is|with message:) (?!java\.lang\.reflect))'
    trouble:
      severity: warning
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
  - id: reasons-project-start.bean-seata-scanner
    says: {en: 'the application did not start because Seata could not be set up', zh: 'Seata 初始化失败，应用没有启动'}
    reason: '^.*Error creating bean with name ''globalTransactionScanner''(?!.{0,3000}(?:nested exception is|with message:) (?!java\.lang\.reflect))'
    trouble:
      severity: critical
      wraps: true
      title: {en: 'the application did not start because Seata could not be set up', zh: 'Seata 初始化失败，应用没有启动'}
      cause: {en: 'No Seata server is found, or the setting service.vgroupMapping is missing in Nacos.', zh: '找不到 Seata 服务端，或 Nacos 中缺少 service.vgroupMapping 配置。'}
      remedy: {en: 'Read the last "Caused by" first. If there is none: look in the console for the service seata-server, and compare seata.tx-service-group with the entry service.vgroupMapping.GROUP. To start without Seata set seata.enabled=false.', zh: '请先看最后一个 Caused by。若没有：在控制台查找 seata-server 服务，并核对 seata.tx-service-group 与 service.vgroupMapping.事务组。若暂不使用 Seata，设置 seata.enabled=false。'}
    source: {class: 'Seata', versions: 'all'}
    samples:
      - line: 'Error creating bean with name ''globalTransactionScanner'' defined in class path resource [io/seata/spring/boot/autoconfigure/SeataAutoConfiguration.class]: Bean instantiation via factory method failed'
      - line: 'Error creating bean with name ''globalTransactionScanner''; nested exception is java.lang.reflect.UndeclaredThrowableException'
    refuses:
      - 'Error creating bean with name ''globalTransactionScanner''; nested exception is java.net.ConnectException: x'
      - 'Error creating bean with name ''globalTransactionScanner'': threw exception with message: x'
  - id: reasons-project-start.bean-redis
    says: {en: 'Spring could not create the client for Redis', zh: 'Spring 无法创建 Redis 客户端'}
    reason: '^.*Error creating bean with name ''(?:redissonClient|redisson|redisConnectionFactory)''(?!.{0,3000}(?:nested exception is|with message:) (?!java\.lang\.reflect))'
    trouble:
      severity: critical
      wraps: true
      title: {en: 'Spring could not create the client for Redis', zh: 'Spring 无法创建 Redis 客户端'}
      cause: {en: 'Redis does not answer at the set address, or refuses the password.', zh: '配置的地址没有响应，或密码错误。'}
      remedy: {en: 'The reason is at the end of this line or in the last "Caused by": read that first. If it is about the connection, run redis-cli -h HOST -p 6379 -a *** ping from this host. The settings are often in a configuration of Nacos: spring.data.redis.*, before Spring Boot 3 spring.redis.*', zh: '原因在本行末尾或最后一个 Caused by，请先看那里。若与连接有关，请在本机执行 redis-cli -h 主机 -p 6379 -a *** ping。相关配置常放在 Nacos 中：spring.data.redis.*，Spring Boot 3 之前为 spring.redis.*'}
    source: {class: 'Redisson, Spring', versions: 'all'}
    samples:
      - line: 'Error creating bean with name ''redissonClient'' defined in class path resource [com/acme/RedisConfig.class]'
      - line: 'Error creating bean with name ''redisson'' defined in class path resource'
      - line: 'Error creating bean with name ''redisConnectionFactory'' defined in class path resource'
      - line: 'Error creating bean with name ''redissonClient''; nested exception is java.lang.reflect.UndeclaredThrowableException'
    refuses:
      - 'Error creating bean with name ''redissonClient''; nested exception is java.net.ConnectException: x'
      - 'Error creating bean with name ''redissonClient'': threw exception with message: x'
  - id: reasons-project-start.bean-database
    says: {en: 'Spring could not create a bean for database access', zh: 'Spring 无法创建访问数据库的 Bean'}
    reason: '^.*Error creating bean with name ''(?:dataSource|sqlSessionFactory|entityManagerFactory|flywayInitializer|liquibase)''(?!.{0,3000}(?:nested exception is|with message:) (?!java\.lang\.reflect))'
    trouble:
      severity: critical
      wraps: true
      title: {en: 'Spring could not create a bean for database access', zh: 'Spring 无法创建访问数据库的 Bean'}
      cause: {en: 'The database does not answer or refuses the login, or spring.datasource was not loaded from Nacos. A mistake in a mapper or an entity, or libraries that do not fit, fail here too.', zh: '数据库没有响应、拒绝登录，或 spring.datasource 未从 Nacos 加载。Mapper 或实体有误、依赖版本不匹配时也会在这里失败。'}
      remedy: {en: 'The reason is at the end of this line or in the last "Caused by": read that first. It need not be the database. If it is, check in the start log whether the dataId with spring.datasource was loaded, and try the connection by hand from this host.', zh: '原因在本行末尾或最后一个 Caused by，请先看那里。问题不一定出在数据库。若确是数据库，请在启动日志中确认含 spring.datasource 的 dataId 已加载，并在本机手工连接数据库。'}
    source: {class: 'Spring Boot', versions: 'all'}
    samples:
      - line: 'Error creating bean with name ''dataSource'' defined in class path resource [com/alibaba/druid/spring/boot/autoconfigure/DruidDataSourceAutoConfigure.class]'
      - line: 'Error creating bean with name ''sqlSessionFactory'' defined in class path resource'
      - line: 'Error creating bean with name ''entityManagerFactory'' defined in class path resource'
      - line: 'Error creating bean with name ''flywayInitializer'' defined in class path resource'
      - line: 'Error creating bean with name ''liquibase'' defined in class path resource'
      - line: 'Error creating bean with name ''dataSource''; nested exception is java.lang.reflect.UndeclaredThrowableException'
    refuses:
      - 'Error creating bean with name ''dataSource''; nested exception is java.net.ConnectException: x'
      - 'Error creating bean with name ''dataSource'': threw exception with message: x'
  - id: reasons-project-start.bean-nacos-login-key
    says: {en: 'Nacos did not start, most often because a setting of its login is missing', zh: 'Nacos 没有启动，最常见的原因是缺少鉴权配置'}
    reason: '^.*(?:Error creating bean with name ''(?:basicAuthenticationFilter|authFilterRegistration|authConfigs|nacosAuthConfig)''(?!.{0,3000}(?:nested exception is|with message:) (?!java\.lang\.reflect))|bean with name ''nacosAuthManager''\W{0,8}$)'
    trouble:
      severity: critical
      wraps: true
      title: {en: 'Nacos did not start, most often because a setting of its login is missing', zh: 'Nacos 没有启动，最常见的原因是缺少鉴权配置'}
      cause: {en: 'Since 2.2.1 the secret key and the identity of the servers have no defaults any more.', zh: '从 2.2.1 起，token 密钥和服务端身份标识不再有默认值。'}
      remedy: {en: 'Read the last "Caused by" first. If there is none: in conf/application.properties set nacos.core.auth.plugin.nacos.token.secret.key to the output of "openssl rand -base64 32", and nacos.core.auth.server.identity.key and .value to words of your own, the same on all nodes. In Docker: NACOS_AUTH_TOKEN, NACOS_AUTH_IDENTITY_KEY, NACOS_AUTH_IDENTITY_VALUE.', zh: '请先看最后一个 Caused by。若没有：在 conf/application.properties 中把 nacos.core.auth.plugin.nacos.token.secret.key 设为 openssl rand -base64 32 的输出，并自定义 nacos.core.auth.server.identity.key 和 .value，各节点一致。Docker 中为 NACOS_AUTH_TOKEN、NACOS_AUTH_IDENTITY_KEY、NACOS_AUTH_IDENTITY_VALUE。'}
      see: https://github.com/alibaba/nacos/issues/10705
    source: {class: 'Nacos', versions: '>=2.2.0'}
    samples:
      - line: 'bean with name ''nacosAuthManager'''
      - line: 'Error creating bean with name ''basicAuthenticationFilter'' defined in class path resource'
      - line: 'Error creating bean with name ''authFilterRegistration'' defined in class path resource [com/alibaba/nacos/core/auth/AuthConfig.class]: Unsatisfied dependency expressed through method ''authFilterRegistration'' parameter 0'
      - line: 'Error creating bean with name ''authConfigs'': Injection of autowired dependencies failed'
      - line: 'Error creating bean with name ''nacosAuthConfig'' defined in URL'
      - line: 'Error creating bean with name ''basicAuthenticationFilter''; nested exception is java.lang.reflect.UndeclaredThrowableException'
    refuses:
      - 'Error creating bean with name ''basicAuthenticationFilter''; nested exception is java.net.ConnectException: x'
      - 'Error creating bean with name ''basicAuthenticationFilter'': threw exception with message: x'
  - id: reasons-project-start.bean-nacos-database
    says: {en: 'Nacos did not start, most often because it does not reach its database', zh: 'Nacos 没有启动，最常见的原因是无法连接数据库'}
    reason: '^.*(?:Error creating bean with name ''(?:externalDumpService|memoryMonitor|configController(?=.{0,900}nacos)|communicationController)''(?!.{0,3000}(?:nested exception is|with message:) (?!java\.lang\.reflect))|(?<!.)dumpservice bean construction failure\W{0,8}$|did not start because dumpservice\W{0,8}$|Nacos Server did not start\W{0,8}$)'
    trouble:
      severity: critical
      wraps: true
      title: {en: 'Nacos did not start, most often because it cannot reach its database', zh: 'Nacos 没有启动，最常见的原因是无法连接数据库'}
      cause: {en: 'One of the settings db.url.0, db.user and db.password is wrong, or the tables are missing. Without MySQL it is a damaged or locked data/derby-data.', zh: '数据库设置有误（db.url.0、db.user、db.password），或缺少数据表。未使用 MySQL 时，是 data/derby-data 损坏或被占用。'}
      remedy: {en: 'Read logs/config-fatal.log (since 2.3 logs/nacos-persistence.log): it names the error of the database. Try it by hand: mysql -h HOST -u USER -p DATABASE -e "select count(*) from config_info"', zh: '查看 logs/config-fatal.log（2.3 起为 logs/nacos-persistence.log），其中写有数据库错误。手动测试：mysql -h HOST -u 用户 -p 数据库 -e "select count(*) from config_info"'}
      see: https://github.com/alibaba/nacos/issues/8744
    source: {class: 'Nacos', versions: 'all'}
    samples:
      - line: 'dumpservice bean construction failure'
      - line: 'did not start because dumpservice'
      - line: 'Nacos Server did not start'
      - line: 'Error creating bean with name ''externalDumpService'': Invocation of init method failed'
      - line: 'Error creating bean with name ''memoryMonitor'' defined in URL [jar:file:/opt/nacos/target/nacos-server.jar!/BOOT-INF/lib/nacos-config-2.3.2.jar!/com/alibaba/nacos/config/server/monitor/MemoryMonitor.class]'
      - line: 'Error creating bean with name ''communicationController'' defined in file'
      - line: 'Error creating bean with name ''externalDumpService''; nested exception is java.lang.reflect.UndeclaredThrowableException'
      - line: 'Error creating bean with name ''configController'' defined in URL [jar:file:/opt/nacos/target/nacos-server.jar!/BOOT-INF/lib/nacos-config-2.2.3.jar]'
    refuses:
      - 'Error creating bean with name ''configController'': Injection of resource dependencies failed'
      - 'Error creating bean with name ''externalDumpService''; nested exception is java.net.ConnectException: x'
      - 'Error creating bean with name ''externalDumpService'': threw exception with message: x'
  - id: reasons-project-start.bean-nacos-raft
    says: {en: 'Nacos did not start, most often because its raft part could not', zh: 'Nacos 没有启动，最常见的原因是 raft 模块无法启动'}
    reason: '^.*Error creating bean with name ''(?:persistentClientOperationServiceImpl|clientOperationServiceProxy|namingHealthController|persistentConsistencyServiceDelegateImpl)''(?!.{0,3000}(?:nested exception is|with message:) (?!java\.lang\.reflect))'
    trouble:
      severity: critical
      wraps: true
      title: {en: 'Nacos did not start, most often because raft could not start', zh: 'Nacos 没有启动，最常见的原因是 raft 模块无法启动'}
      cause: {en: 'Port 7848 is taken, data/protocol/raft is damaged or belongs to another address, or RocksDB lacks a library of the system (Alpine, Windows, a faulty image).', zh: '7848 端口被占用、data/protocol/raft 损坏或属于其他地址，或 RocksDB 缺少系统依赖库（Alpine、Windows、有缺陷的镜像）。'}
      remedy: {en: 'Check that no second Nacos runs (jps -l). For UnsatisfiedLinkError, or in a new container, pull the image again or take the next patch release. Otherwise read the last "Caused by" in logs/nacos.log.', zh: '确认没有另一个 Nacos 在运行（jps -l）。若是 UnsatisfiedLinkError 或新建的容器，请重新拉取镜像或换用下一个补丁版本。否则查看 logs/nacos.log 中最后一个 Caused by。'}
      last-resort: {risk: raft-node, en: 'Only if the log says that files are damaged', zh: '仅当日志提示文件损坏时'}
    source: {class: 'Nacos', versions: '>=1.4.0'}
    samples:
      - line: 'Error creating bean with name ''persistentClientOperationServiceImpl'' defined in URL'
      - line: 'Error creating bean with name ''clientOperationServiceProxy'' defined in URL'
      - line: 'Error creating bean with name ''namingHealthController'': Unsatisfied dependency expressed through field ''healthOperatorV2'''
      - line: 'Error creating bean with name ''persistentConsistencyServiceDelegateImpl'' defined in URL'
      - line: 'Error creating bean with name ''persistentClientOperationServiceImpl''; nested exception is java.lang.reflect.UndeclaredThrowableException'
    refuses:
      - 'Error creating bean with name ''persistentClientOperationServiceImpl''; nested exception is java.net.ConnectException: x'
      - 'Error creating bean with name ''persistentClientOperationServiceImpl'': threw exception with message: x'
  - id: reasons-project-start.bean-nacos-members
    says: {en: 'Nacos did not start, most often because it could not find out its own address or the members', zh: 'Nacos 没有启动，最常见的原因是无法确定自身地址或集群成员'}
    reason: '^.*Error creating bean with name ''(?:serverMemberManager|distroFilterRegistration|serverListManager)''(?!.{0,3000}(?:nested exception is|with message:) (?!java\.lang\.reflect))'
    trouble:
      severity: critical
      wraps: true
      title: {en: 'Nacos did not start, most often because it could not find out its own address or the members', zh: 'Nacos 没有启动，最常见的原因是无法确定自身地址或集群成员'}
      cause: {en: 'conf/cluster.conf is missing or has a wrong line, or the name of this host cannot be resolved. A single node without "-m standalone" has the same trouble.', zh: '缺少 conf/cluster.conf 或其中有错误的行，或本机主机名无法解析。单机启动时没有加 -m standalone 也会这样。'}
      remedy: {en: 'Read the last "Caused by" first. If there is none: for one node alone start with "sh startup.sh -m standalone" (Docker: MODE=standalone). For a cluster write one line ADDRESS:8848 for each node into conf/cluster.conf, and set nacos.inetutils.ip-address to the address of this one.', zh: '请先看最后一个 Caused by。若没有：单机请用 sh startup.sh -m standalone 启动（Docker 为 MODE=standalone）。集群在 conf/cluster.conf 中每个节点写一行 地址:8848，并把 nacos.inetutils.ip-address 设为本节点地址。'}
      in-cluster: {en: 'List all members in conf/cluster.conf on every node (in containers NACOS_SERVERS), each with the address that it announces.', zh: '在每个节点的 conf/cluster.conf（容器中为 NACOS_SERVERS）中列出全部成员，地址须与各节点自报的一致。'}
    source: {class: 'Nacos', versions: 'all'}
    samples:
      - line: 'Error creating bean with name ''serverMemberManager'' defined in URL'
      - line: 'Error creating bean with name ''distroFilterRegistration'' defined in class path resource [com/alibaba/nacos/naming/web/NamingConfig.class]'
      - line: 'Error creating bean with name ''serverListManager'' defined in URL'
      - line: 'Error creating bean with name ''serverMemberManager''; nested exception is java.lang.reflect.UndeclaredThrowableException'
    refuses:
      - 'Error creating bean with name ''serverMemberManager''; nested exception is java.net.ConnectException: x'
      - 'Error creating bean with name ''serverMemberManager'': threw exception with message: x'
  - id: reasons-project-start.bean-cloud-versions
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
    says: {en: 'the application did not start, because its client for the list of services could not be made', zh: '应用无法创建 Nacos 服务发现客户端，因此没有启动'}
    reason: '^.*Error creating bean with name ''(?:nacosServiceDiscovery|nacosDiscoveryClient|nacosServiceManager|nacosProperties|nacosDiscoveryProperties)''(?!.{0,3000}(?:nested exception is|with message:) (?!java\.lang\.reflect))'
    trouble:
      severity: critical
      wraps: true
      title: {en: 'the application did not start, because its client for the list of services could not be created', zh: '应用无法创建 Nacos 服务发现客户端，因此没有启动'}
      cause: {en: 'nacos-client or Spring Cloud Alibaba has a version that does not fit, or the address of Nacos is written wrongly.', zh: 'nacos-client 或 Spring Cloud Alibaba 版本不匹配，或 Nacos 地址写错。'}
      remedy: {en: 'Read the last "Caused by" first. If there is none: take the version of nacos-client out of the pom, so that spring-cloud-alibaba-dependencies sets it. server-addr is HOST:8848, without spaces.', zh: '请先看最后一个 Caused by。若没有：去掉 pom 中单独指定的 nacos-client 版本，由 spring-cloud-alibaba-dependencies 管理。server-addr 写作 HOST:8848，不要有空格。'}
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
  - id: reasons-project-start.bean-gateway
    says: {en: 'the gateway did not start, most often because of its routes or libraries', zh: '网关没有启动，最常见的原因是路由配置或依赖有误'}
    reason: '^.*Error creating bean with name ''(?:routeDefinitionRouteLocator|cachedCompositeRouteLocator|gatewayProperties|gatewayHttpClient|routePredicateHandlerMapping)''(?!.{0,3000}(?:nested exception is|with message:) (?!java\.lang\.reflect))'
    trouble:
      severity: critical
      wraps: true
      title: {en: 'the gateway did not start, most often because of its routes or libraries', zh: '网关没有启动，最常见的原因是路由配置或依赖有误'}
      cause: {en: 'A route in its configuration, often in Nacos, is incomplete or names an unknown filter, or spring-boot-starter-web is in the project.', zh: '路由配置（常在 Nacos 中）不完整或使用了未知过滤器，或项目中引入了 spring-boot-starter-web。'}
      remedy: {en: 'Look for "Unable to find", "Failed to bind" or "No such method" below. Each route needs id, uri and predicates. Take spring-boot-starter-web out: mvn dependency:tree -Dincludes=org.springframework:spring-webmvc shows who brings it.', zh: '在下方查找 Unable to find、Failed to bind 或 NoSuchMethod。每条路由都需要 id、uri 和 predicates。去掉 spring-boot-starter-web，可用 mvn dependency:tree -Dincludes=org.springframework:spring-webmvc 查找来源。'}
    source: {class: 'Spring Cloud Gateway', versions: 'all'}
    samples:
      - line: 'Error creating bean with name ''routeDefinitionRouteLocator'' defined in class path resource'
      - line: 'Error creating bean with name ''cachedCompositeRouteLocator'' defined in class path resource'
      - line: 'Error creating bean with name ''gatewayProperties'': Could not bind properties to ''GatewayProperties'''
      - line: 'Error creating bean with name ''gatewayHttpClient'' defined in class path resource'
      - line: 'Error creating bean with name ''routePredicateHandlerMapping'' defined in class path resource'
      - line: 'Error creating bean with name ''routeDefinitionRouteLocator''; nested exception is java.lang.reflect.UndeclaredThrowableException'
    refuses:
      - 'Error creating bean with name ''routeDefinitionRouteLocator''; nested exception is java.net.ConnectException: x'
      - 'Error creating bean with name ''routeDefinitionRouteLocator'': threw exception with message: x'
  - id: reasons-project-start.bean-feign
    says: {en: 'Spring could not create a bean that by its name is a Feign client', zh: 'Spring 无法创建某个 Bean，从名称看是 Feign 客户端'}
    reason: '^.*Error creating bean with name ''\w{1,60}\.[\w.$]{1,200}(?:Client|Feign|FeignService)''(?!.{0,3000}(?:nested exception is|with message:) (?!java\.lang\.reflect))'
    trouble:
      severity: critical
      wraps: true
      title: {en: 'Spring could not create a bean that by its name is a Feign client', zh: 'Spring 无法创建某个 Bean，从名称看是 Feign 客户端'}
      cause: {en: 'spring-cloud-starter-loadbalancer is missing, a method of the interface lacks its path, or its fallback is not a bean.', zh: '缺少 spring-cloud-starter-loadbalancer、接口方法没有声明路径，或降级类不是 Spring Bean。'}
      remedy: {en: 'The last "Caused by" below names the method or library.', zh: '下面最后一个 Caused by 写有具体方法或依赖。'}
    source: {class: 'OpenFeign', versions: 'all'}
    samples:
      - line: 'Error creating bean with name ''com.acme.api.UserClient'': FactoryBean threw exception on object creation'
      - line: 'Error creating bean with name ''com.acme.api.RemoteUserFeign'': Unexpected exception during bean creation'
      - line: 'Error creating bean with name ''com.acme.api.StockFeignService'': FactoryBean threw exception on object creation'
      - line: 'Error creating bean with name ''com.acme.api.UserClient''; nested exception is java.lang.reflect.UndeclaredThrowableException'
    refuses:
      - 'Error creating bean with name ''com.acme.api.UserClient''; nested exception is java.net.ConnectException: x'
      - 'Error creating bean with name ''com.acme.api.UserClient'': threw exception with message: x'
  - id: reasons-project-start.bean-web-mapping
    says: {en: 'Spring could not set up the paths of the controllers', zh: 'Spring 无法建立控制器的路径映射'}
    reason: '^.*Error creating bean with name ''requestMappingHandlerMapping''(?!.{0,3000}(?:nested exception is|with message:) (?!java\.lang\.reflect))'
    trouble:
      severity: critical
      wraps: true
      title: {en: 'Spring could not set up the paths of the controllers', zh: 'Spring 无法建立控制器的路径映射'}
      cause: {en: 'Two methods have the same path. It can also be a missing class, an old Swagger (Springfox), or a Feign interface with @RequestMapping.', zh: '两个方法的路径相同，也可能是缺少类、Swagger（Springfox）过旧，或 Feign 接口上带有 @RequestMapping。'}
      remedy: {en: 'The reason is at the end of this line or in the last "Caused by": read that first. "Ambiguous mapping" names two methods with the same path.', zh: '原因在本行末尾或最后一个 Caused by，请先看那里。Ambiguous mapping 会列出路径相同的两个方法。'}
    source: {class: 'Spring MVC', versions: 'all'}
    samples:
      - line: 'Error creating bean with name ''requestMappingHandlerMapping'' defined in class path resource [org/springframework/boot/autoconfigure/web/servlet/WebMvcAutoConfiguration$EnableWebMvcConfiguration.class]: Invocation of init method failed'
      - line: 'Error creating bean with name ''requestMappingHandlerMapping''; nested exception is java.lang.reflect.UndeclaredThrowableException'
    refuses:
      - 'Error creating bean with name ''requestMappingHandlerMapping''; nested exception is java.net.ConnectException: x'
      - 'Error creating bean with name ''requestMappingHandlerMapping'': threw exception with message: x'
  - id: reasons-project-start.bean-resource-server
    says: {en: 'Spring could not create the part that checks login tokens', zh: 'Spring 无法创建校验登录令牌的组件'}
    reason: '^.*Error creating bean with name ''(?:jwtTokenStore|jwtAccessTokenConverter|jwtTokenServices|jwtDecoder|jwtDecoderByIssuerUri)''(?!.{0,3000}(?:nested exception is|with message:) (?!java\.lang\.reflect))'
    trouble:
      severity: critical
      wraps: true
      title: {en: 'Spring could not create the part that checks login tokens', zh: 'Spring 无法创建校验登录令牌的组件'}
      cause: {en: 'The login server does not answer when the application asks for its key, or the key file is missing.', zh: '应用获取密钥时认证服务没有响应，或密钥文件不存在。'}
      remedy: {en: 'The reason is at the end of this line or in the last "Caused by": read that first. If it names an address, start the login server first, and open security.oauth2.resource.jwt.key-uri or issuer-uri with curl. A service name instead of a host needs a load balancer there.', zh: '原因在本行末尾或最后一个 Caused by，请先看那里。若其中提到地址，请先启动认证服务，并用 curl 访问 security.oauth2.resource.jwt.key-uri 或 issuer-uri。用服务名代替主机名时需要负载均衡器。'}
    source: {class: 'Spring Security', versions: 'all'}
    samples:
      - line: 'Error creating bean with name ''jwtTokenStore'' defined in class path resource'
      - line: 'Error creating bean with name ''jwtAccessTokenConverter'' defined in class path resource'
      - line: 'Error creating bean with name ''jwtTokenServices'' defined in class path resource'
      - line: 'Error creating bean with name ''jwtDecoder'' defined in class path resource'
      - line: 'Error creating bean with name ''jwtDecoderByIssuerUri'' defined in class path resource'
      - line: 'Error creating bean with name ''jwtTokenStore''; nested exception is java.lang.reflect.UndeclaredThrowableException'
    refuses:
      - 'Error creating bean with name ''jwtTokenStore''; nested exception is java.net.ConnectException: x'
      - 'Error creating bean with name ''jwtTokenStore'': threw exception with message: x'
  - id: reasons-project-start.bean-rocketmq
    says: {en: 'Spring could not create a client for RocketMQ', zh: 'Spring 无法创建 RocketMQ 客户端'}
    reason: '^.*Error creating bean with name ''(?:rocketMQTemplate|defaultMQProducer|[\w.]{0,150}DefaultRocketMQListenerContainer_\d{1,3})''(?!.{0,3000}(?:nested exception is|with message:) (?!java\.lang\.reflect))'
    trouble:
      severity: critical
      wraps: true
      title: {en: 'Spring could not create a client for RocketMQ', zh: 'Spring 无法创建 RocketMQ 客户端'}
      cause: {en: 'Its name server does not answer, or rocketmq.name-server was not loaded from Nacos.', zh: 'NameServer 没有响应，或没有从 Nacos 加载到 rocketmq.name-server。'}
      remedy: {en: 'The reason is at the end of this line or in the last "Caused by": read that first. If it is about the connection, run nc -vz HOST 9876 and nc -vz HOST 10911 from this host. For a broker in a container set brokerIP1 in broker.conf to an address that others reach.', zh: '原因在本行末尾或最后一个 Caused by，请先看那里。若与连接有关，请在本机执行 nc -vz 主机 9876 和 nc -vz 主机 10911。Broker 在容器中时，把 broker.conf 的 brokerIP1 设为其他主机可访问的地址。'}
    source: {class: 'rocketmq-spring', versions: 'all'}
    samples:
      - line: 'Error creating bean with name ''rocketMQTemplate'' defined in class path resource'
      - line: 'Error creating bean with name ''defaultMQProducer'' defined in class path resource'
      - line: 'Error creating bean with name ''org.apache.rocketmq.spring.support.DefaultRocketMQListenerContainer_1'': Invocation of init method failed'
      - line: 'Error creating bean with name ''rocketMQTemplate''; nested exception is java.lang.reflect.UndeclaredThrowableException'
    refuses:
      - 'Error creating bean with name ''rocketMQTemplate''; nested exception is java.net.ConnectException: x'
      - 'Error creating bean with name ''rocketMQTemplate'': threw exception with message: x'
  - id: reasons-project-start.bean-tasks
    says: {en: 'Spring could not create a scheduler or a workflow engine', zh: 'Spring 无法创建调度器或流程引擎'}
    reason: '^.*Error creating bean with name ''(?:quartzScheduler|schedulerFactoryBean|scheduler|processEngine|springProcessEngineConfiguration)''(?!.{0,3000}(?:nested exception is|with message:) (?!java\.lang\.reflect))'
    trouble:
      severity: critical
      wraps: true
      title: {en: 'Spring could not create a scheduler or a workflow engine', zh: 'Spring 无法创建调度器或流程引擎'}
      cause: {en: 'The tables of Quartz (QRTZ_…) or Flowable and Activiti (ACT_…) are missing or are from another version.', zh: '缺少 Quartz（QRTZ_…）或 Flowable、Activiti（ACT_…）的数据表，或表来自其他版本。'}
      remedy: {en: 'The reason is at the end of this line or in the last "Caused by": read that first. If it names a missing table, run the script of the platform for it (RuoYi: sql/quartz.sql). For Flowable set flowable.database-schema-update=true once.', zh: '原因在本行末尾或最后一个 Caused by，请先看那里。若提示缺少表，请执行平台自带的建表脚本（若依：sql/quartz.sql）。Flowable 可临时设置 flowable.database-schema-update=true。'}
    source: {class: 'Quartz, Flowable', versions: 'all'}
    samples:
      - line: 'Error creating bean with name ''quartzScheduler'' defined in class path resource'
      - line: 'Error creating bean with name ''schedulerFactoryBean'' defined in class path resource'
      - line: 'Error creating bean with name ''scheduler'' defined in class path resource'
      - line: 'Error creating bean with name ''processEngine'': FactoryBean threw exception on object creation'
      - line: 'Error creating bean with name ''springProcessEngineConfiguration'' defined in class path resource'
      - line: 'Error creating bean with name ''quartzScheduler''; nested exception is java.lang.reflect.UndeclaredThrowableException'
    refuses:
      - 'Error creating bean with name ''quartzScheduler''; nested exception is java.net.ConnectException: x'
      - 'Error creating bean with name ''quartzScheduler'': threw exception with message: x'
  - id: reasons-project-start.bean-storage
    says: {en: 'Spring could not create a client for file storage, search or MongoDB', zh: 'Spring 无法创建文件存储、搜索或 MongoDB 的客户端'}
    reason: '^.*Error creating bean with name ''(?:minioClient|ossClient|restHighLevelClient|elasticsearchClient|mongoTemplate)''(?!.{0,3000}(?:nested exception is|with message:) (?!java\.lang\.reflect))'
    trouble:
      severity: critical
      wraps: true
      title: {en: 'Spring could not create a client for file storage, search or MongoDB', zh: 'Spring 无法创建文件存储、搜索或 MongoDB 的客户端'}
      cause: {en: 'The address or the keys are empty: the configuration in Nacos that holds them was not loaded.', zh: '地址或密钥为空：没有加载到 Nacos 中的对应配置。'}
      remedy: {en: 'The reason is at the end of this line or in the last "Caused by": read that first. If an address or a key is empty, check in the start log which dataIds were loaded, and compare their names, group and namespace with the console.', zh: '原因在本行末尾或最后一个 Caused by，请先看那里。若是地址或密钥为空，请在启动日志中查看加载了哪些 dataId，并与控制台中的名称、分组和命名空间对照。'}
    source: {class: 'Spring', versions: 'all'}
    samples:
      - line: 'Error creating bean with name ''minioClient'' defined in class path resource [com/acme/MinioConfig.class]'
      - line: 'Error creating bean with name ''ossClient'' defined in class path resource'
      - line: 'Error creating bean with name ''restHighLevelClient'' defined in class path resource'
      - line: 'Error creating bean with name ''elasticsearchClient'' defined in class path resource'
      - line: 'Error creating bean with name ''mongoTemplate'' defined in class path resource'
      - line: 'Error creating bean with name ''minioClient''; nested exception is java.lang.reflect.UndeclaredThrowableException'
    refuses:
      - 'Error creating bean with name ''minioClient''; nested exception is java.net.ConnectException: x'
      - 'Error creating bean with name ''minioClient'': threw exception with message: x'
  - id: reasons-project-start.bean-nacos-grpc
    says: {en: 'Nacos did not start, most often because port 9848 or 9849 is taken', zh: 'Nacos 没有启动，最常见的原因是 9848 或 9849 端口被占用'}
    reason: '^.*Error creating bean with name ''(?:grpcSdkServer|grpcClusterServer)''(?!.{0,3000}(?:nested exception is|with message:) (?!java\.lang\.reflect))'
    trouble:
      severity: critical
      wraps: true
      title: {en: 'Nacos did not start, most often because port 9848 or 9849 is taken', zh: 'Nacos 没有启动，最常见的原因是 9848 或 9849 端口被占用'}
      cause: {en: 'Nacos 2.x and 3.x listen there too: 1,000 and 1,001 above the main port. Often an earlier process still runs.', zh: 'Nacos 2.x 和 3.x 还会监听主端口加 1000 和 1001 的端口。常见原因是旧进程仍在运行。'}
      remedy: {en: 'Read the last "Caused by" first. If there is none: ss -ltnp | grep -E "9848|9849" shows who has it (Windows: netstat -ano | findstr 9848). End the old process, or give this node another server.port (3.x: nacos.server.main.port), at least 2 apart from others on the same host.', zh: '请先看最后一个 Caused by。若没有：用 ss -ltnp | grep -E "9848|9849"（Windows 为 netstat -ano | findstr 9848）查看占用者。结束旧进程，或为该节点换一个 server.port（3.x 为 nacos.server.main.port），同一主机上各节点端口至少相差 2。'}
    source: {class: 'Nacos', versions: '>=2.0'}
    samples:
      - line: 'Error creating bean with name ''grpcSdkServer'': Invocation of init method failed'
      - line: 'Error creating bean with name ''grpcClusterServer'': Invocation of init method failed'
      - line: 'Error creating bean with name ''grpcSdkServer''; nested exception is java.lang.reflect.UndeclaredThrowableException'
    refuses:
      - 'Error creating bean with name ''grpcSdkServer''; nested exception is java.net.ConnectException: x'
      - 'Error creating bean with name ''grpcSdkServer'': threw exception with message: x'
  - id: reasons-project-start.bean-nacos-embedded
    says: {en: 'Nacos did not start, most often because its built-in database could not be opened', zh: 'Nacos 没有启动，最常见的原因是无法打开内置数据库'}
    reason: '^.*Error creating bean with name ''embedded(?:DumpService|\w{3,40}PersistServiceImpl)''(?!.{0,3000}(?:nested exception is|with message:) (?!java\.lang\.reflect))'
    trouble:
      severity: critical
      wraps: true
      title: {en: 'Nacos did not start, most often because its built-in database could not be opened', zh: 'Nacos 没有启动，最常见的原因是无法打开内置数据库'}
      cause: {en: 'Another Nacos uses the same data/derby-data, the files are damaged after a power cut, or are not writable.', zh: '另一个 Nacos 正在使用同一 data/derby-data、断电导致文件损坏，或没有写权限。'}
      remedy: {en: 'End other Nacos processes (jps -l). If none runs, delete data/derby-data/db.lck and check the owner of the directory. If you meant to use MySQL, spring.sql.init.platform=mysql (before 2.2 spring.datasource.platform=mysql) is missing.', zh: '结束其他 Nacos 进程（jps -l）。若没有，删除 data/derby-data/db.lck 并检查目录所有者。若本应使用 MySQL，则缺少 spring.sql.init.platform=mysql（2.2 以前为 spring.datasource.platform=mysql）。'}
    source: {class: 'Nacos', versions: 'all'}
    samples:
      - line: 'Error creating bean with name ''embeddedDumpService'' defined in URL'
      - line: 'Error creating bean with name ''embeddedConfigInfoPersistServiceImpl'' defined in URL'
      - line: 'Error creating bean with name ''embeddedOtherPersistServiceImpl'' defined in URL'
      - line: 'Error creating bean with name ''embeddedDumpService''; nested exception is java.lang.reflect.UndeclaredThrowableException'
    refuses:
      - 'Error creating bean with name ''embeddedDumpService''; nested exception is java.net.ConnectException: x'
      - 'Error creating bean with name ''embeddedDumpService'': threw exception with message: x'
  - id: reasons-project-start.bean-nacos-external
    says: {en: 'Nacos did not start, most often because its settings for MySQL are wrong or missing', zh: 'Nacos 没有启动，最常见的原因是 MySQL 配置错误或缺失'}
    reason: '^.*Error creating bean with name ''external\w{3,40}PersistServiceImpl''(?!.{0,3000}(?:nested exception is|with message:) (?!java\.lang\.reflect))'
    trouble:
      severity: critical
      wraps: true
      title: {en: 'Nacos did not start, most often because its settings for MySQL are wrong or missing', zh: 'Nacos 没有启动，最常见的原因是 MySQL 配置错误或缺失'}
      cause: {en: 'db.num, db.url.0, db.user.0 or db.password.0 is not there or has a space, or the database does not answer.', zh: '缺少 db.num、db.url.0、db.user.0、db.password.0 或其中有空格，或数据库没有响应。'}
      remedy: {en: 'Read the last "Caused by" first. If there is none: correct them in conf/application.properties, in Docker MYSQL_SERVICE_HOST, MYSQL_SERVICE_DB_NAME, MYSQL_SERVICE_USER and MYSQL_SERVICE_PASSWORD. The error of the database is in logs/nacos-persistence.log or config-fatal.log.', zh: '请先看最后一个 Caused by。若没有：在 conf/application.properties 中改正；Docker 中为 MYSQL_SERVICE_HOST、MYSQL_SERVICE_DB_NAME、MYSQL_SERVICE_USER、MYSQL_SERVICE_PASSWORD。数据库错误见 logs/nacos-persistence.log 或 config-fatal.log。'}
      see: https://github.com/jeecgboot/JeecgBoot/issues/7731
    source: {class: 'Nacos', versions: 'all'}
    samples:
      - line: 'Error creating bean with name ''externalConfigInfoPersistServiceImpl'' defined in URL'
      - line: 'Error creating bean with name ''externalOtherPersistServiceImpl'' defined in URL'
      - line: 'Error creating bean with name ''externalRolePersistServiceImpl'' defined in URL'
      - line: 'Error creating bean with name ''externalConfigInfoPersistServiceImpl''; nested exception is java.lang.reflect.UndeclaredThrowableException'
    refuses:
      - 'Error creating bean with name ''externalConfigInfoPersistServiceImpl''; nested exception is java.net.ConnectException: x'
      - 'Error creating bean with name ''externalConfigInfoPersistServiceImpl'': threw exception with message: x'
  - id: reasons-project-start.bean-nacos-token
    says: {en: 'Nacos did not start, most often because the key for its login tokens is missing or too short', zh: 'Nacos 没有启动，最常见的原因是 token 密钥缺失或过短'}
    reason: '^.*Error creating bean with name ''(?:jwtTokenManager|tokenManagerDelegate|nacosAuthPluginService|cachedJwtTokenManager)''(?!.{0,3000}(?:nested exception is|with message:) (?!java\.lang\.reflect))'
    trouble:
      severity: critical
      wraps: true
      title: {en: 'Nacos did not start, most often because the key for its login tokens is missing or too short', zh: 'Nacos 没有启动，最常见的原因是 token 密钥缺失或过短'}
      cause: {en: 'The key has to be Base64 text made of at least 32 bytes.', zh: '密钥必须是至少 32 字节内容的 Base64 文本。'}
      remedy: {en: 'Read the last "Caused by" first. If there is none: set nacos.core.auth.plugin.nacos.token.secret.key (Docker: NACOS_AUTH_TOKEN) to the output of: openssl rand -base64 32. The same on all nodes.', zh: '请先看最后一个 Caused by。若没有：把 nacos.core.auth.plugin.nacos.token.secret.key（Docker 为 NACOS_AUTH_TOKEN）设为 openssl rand -base64 32 的输出，各节点一致。'}
    source: {class: 'Nacos', versions: '>=2.1'}
    samples:
      - line: 'Error creating bean with name ''jwtTokenManager'' defined in URL'
      - line: 'Error creating bean with name ''tokenManagerDelegate'': Unsatisfied dependency'
      - line: 'Error creating bean with name ''nacosAuthPluginService'' defined in URL'
      - line: 'Error creating bean with name ''cachedJwtTokenManager'' defined in URL'
      - line: 'Error creating bean with name ''jwtTokenManager''; nested exception is java.lang.reflect.UndeclaredThrowableException'
    refuses:
      - 'Error creating bean with name ''jwtTokenManager''; nested exception is java.net.ConnectException: x'
      - 'Error creating bean with name ''jwtTokenManager'': threw exception with message: x'
  - id: reasons-project-start.bean-dubbo
    says: {en: 'Spring could not create a Dubbo service or reference', zh: 'Spring 无法创建 Dubbo 服务或引用'}
    reason: '^.*Error creating bean with name ''(?:dubboBootstrapApplicationListener|ServiceBean:|@(?:Dubbo)?Reference\()[^'']{0,300}''(?!.{0,3000}(?:nested exception is|with message:) (?!java\.lang\.reflect))'
    trouble:
      severity: critical
      wraps: true
      title: {en: 'Spring could not create a Dubbo service or reference', zh: 'Spring 无法创建 Dubbo 服务或引用'}
      cause: {en: 'Nacos does not answer, the login is missing in dubbo.registry.address, or a needed provider does not run.', zh: 'Nacos 没有响应、dubbo.registry.address 缺少登录信息，或所需的提供者没有运行。'}
      remedy: {en: 'The reason is at the end of this line or in the last "Caused by": read that first. If a provider is missing, start it or set dubbo.consumer.check=false. If Nacos refuses the login, add the parameters username and password to dubbo.registry.address.', zh: '原因在本行末尾或最后一个 Caused by，请先看那里。若缺少提供者，请启动它或设置 dubbo.consumer.check=false。若 Nacos 拒绝登录，请在 dubbo.registry.address 中加上登录参数（username、password）。'}
    source: {class: 'Dubbo', versions: 'all'}
    samples:
      - line: 'Error creating bean with name ''dubboBootstrapApplicationListener'''
      - line: 'Error creating bean with name ''ServiceBean:com.acme.api.OrderService:1.0.0'''
      - line: 'Error creating bean with name ''@DubboReference(check=true) com.acme.api.UserService'''
      - line: 'Error creating bean with name ''@Reference(version=1.0.0) com.acme.api.UserService'''
      - line: 'Error creating bean with name ''dubboBootstrapApplicationListener''; nested exception is java.lang.reflect.UndeclaredThrowableException'
    refuses:
      - 'Error creating bean with name ''dubboBootstrapApplicationListener''; nested exception is java.net.ConnectException: x'
      - 'Error creating bean with name ''dubboBootstrapApplicationListener'': threw exception with message: x'
