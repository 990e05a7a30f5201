# The JVM: versions, options, memory, class loading and crashes.
patterns:
  - id: reasons-frames.class-missing
    says: {en: 'Java could not inspect a class, most likely because a class that it needs is missing', zh: 'Java 无法解析某个类，很可能是缺少它依赖的类'}
    reason: '^.*\bat (?:java\.base/)?java\.lang\.Class\.getDeclared(?:Methods|Fields|Constructors)0\('
    trouble:
      severity: warning
      title: {en: 'Java could not inspect a class, most likely because a class that it needs is missing', zh: 'Java 无法解析某个类，很可能是缺少它依赖的类'}
      cause: {en: 'At this place Java loads all types that the methods and fields of a class use. It fails if an optional library is not on the classpath.', zh: 'Java 在此处加载该类的方法和字段用到的所有类型。若某个可选依赖不在 classpath 中，就会失败。'}
      remedy: {en: 'Find NoClassDefFoundError or ClassNotFoundException in this stack trace, and add the library that has that class. If the library is there, "mvn dependency:tree" shows whether its version is wrong. {server-only}On a Nacos server a jar in plugins/ may lack a library, or be built for another version.', zh: '在该堆栈中找到 NoClassDefFoundError 或 ClassNotFoundException，补上包含该类的依赖。若依赖已存在，用 mvn dependency:tree 检查版本是否有误。{server-only}在 Nacos 服务端，可能是 plugins/ 中的插件缺少依赖，或是为其他版本构建的。'}
      see: https://github.com/alibaba/nacos/issues/12699
    source: {class: 'JDK', versions: 'all'}
    samples:
      - line: 'at java.base/java.lang.Class.getDeclaredMethods0(Native Method)'
      - line: 'at java.lang.Class.getDeclaredFields0(Native Method)'
      - line: 'at java.lang.Class.getDeclaredConstructors0(Native Method)'
  - id: reasons-operating.agent-missing
    says: {en: 'Java cannot load an agent', zh: 'Java 无法加载 agent'}
    reason: '^.*(?:Error opening zip file or JAR manifest missing ?: ?|Could not find agent library )(?<name>\S{1,200})'
    trouble:
      severity: critical
      title: {en: 'Java does not start because it cannot load the agent {name}', zh: 'Java 无法加载 agent {name}，因此没有启动'}
      cause: {en: 'An option such as -javaagent names a file that is not there or that this user may not read.', zh: '-javaagent 等参数指定的文件不存在，或当前用户无权读取。'}
      remedy: {en: 'Correct the path (in containers the file has to be mounted), or take the option out of JAVA_OPT and JAVA_TOOL_OPTIONS.', zh: '修正路径（容器中需挂载该文件），或从 JAVA_OPT、JAVA_TOOL_OPTIONS 中去掉该参数。'}
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'Error opening zip file or JAR manifest missing : /opt/skywalking/skywalking-agent.jar'
        fields: {name: '/opt/skywalking/skywalking-agent.jar'}
      - line: 'Could not find agent library /opt/a/liba.so in absolute path, with error: cannot open shared object file'
        fields: {name: '/opt/a/liba.so'}
  - id: reasons-operating.java-log-file-git-bash
    before: [reasons-operating.java-log-file]
    says: {en: 'Java for Windows got a path of Git Bash', zh: 'Windows 上的 Java 收到了 Git Bash 形式的路径'}
    reason: '^.*(?:Error opening log file ''|Initialization of output ''file=|Config data location ''file:)/[c-h]/'
    trouble:
      severity: critical
      title: {en: 'Java for Windows got a path of Git Bash', zh: 'Windows 上的 Java 收到了 Git Bash 形式的路径'}
      cause: {en: 'startup.sh ran in Git Bash, which writes C: as /c/. Java cannot open such a path.', zh: 'startup.sh 是在 Git Bash 中运行的，它把 C: 写成 /c/，Java 无法打开这种路径。'}
      remedy: {en: 'Run startup.cmd -m standalone in cmd instead of startup.sh.', zh: '请在 cmd 中运行 startup.cmd -m standalone，不要用 startup.sh。'}
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'Config data location ''file:/c/shop/nacos/conf/'' does not exist'
      - line: '[0.003s][error][logging] Error opening log file ''/d/shop/nacos/logs/nacos_gc.log'': No such file or directory'
      - line: '[0.003s][error][logging] Initialization of output ''file=/c/shop/nacos/logs/nacos_gc.log'' using options ''filecount=10'' failed.'
  - id: reasons-operating.java-log-file
    before: [reasons-operating.port-taken]
    says: {en: 'Java cannot write its log file', zh: 'Java 无法写入日志文件'}
    reason: '^.*(?:Error opening log file ''|Initialization of output ''file=)(?<name>[^'']{1,200})'
    trouble:
      severity: critical
      title: {en: 'Java does not start because it cannot write {name}', zh: 'Java 无法写入 {name}，因此没有启动'}
      cause: {en: 'The directory is missing or belongs to another user. From Java 9 on that ends the start.', zh: '目录不存在或属于其他用户。Java 9 起这会导致启动失败。'}
      remedy: {en: 'Create the directory and give it to the user that runs Nacos: mkdir -p logs; chown USER logs', zh: '创建该目录并授权给运行 Nacos 的用户：mkdir -p logs; chown 用户 logs。'}
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: '[0.003s][error][logging] Error opening log file ''/home/nacos/logs/nacos_gc.log'': No such file or directory'
        fields: {name: '/home/nacos/logs/nacos_gc.log'}
      - line: '[0.000s][error][logging] Initialization of output ''file=/home/nacos/logs/nacos_gc.log'' using options ''filecount=10,filesize=102400'' failed.'
        fields: {name: '/home/nacos/logs/nacos_gc.log'}
  - id: reasons-operating.java-gave-up
    before: [reasons-operating.container-ends]
    says: {en: 'Java ended before it ran the program', zh: 'Java 在运行程序之前就退出了'}
    reason: '^.*(?:Could not create the Java Virtual Machine|Error: A fatal exception has occurred|Error occurred during initialization of VM|A JNI error has occurred)'
    trouble:
      severity: info
      title: {en: 'Java ended before it ran the program', zh: 'Java 在运行程序之前就退出了'}
      cause: {en: 'It refuses an option, lacks memory or is too old for the program. The reason is in the line above or below.', zh: 'Java 不接受某个参数、内存不足，或版本过低。原因在上一行或下一行。'}
      remedy: {en: 'Read that line. Check with "java -version" that it is a 64-bit JDK (Nacos 3.x needs 17). Remove an option that it does not know, such as -Djava.ext.dirs after Java 8. If memory is short, lower -Xms, -Xmx and -Xmn in the start script; start a single Nacos with -m standalone.', zh: '先看那一行。用 java -version 确认是 64 位 JDK（Nacos 3.x 需要 17）。去掉它不支持的参数，如 Java 8 之后的 -Djava.ext.dirs。若内存不足，调小启动脚本中的 -Xms、-Xmx 和 -Xmn；单机 Nacos 请加 -m standalone。'}
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'Error: Could not create the Java Virtual Machine.'
      - line: 'Error: A fatal exception has occurred. Program will exit.'
      - line: 'Error occurred during initialization of VM'
      - line: 'Error: A JNI error has occurred, please check your installation and try again'
  - id: reasons-operating.java-vendor
    before: [reasons-operating.port-taken]
    says: {en: 'this Java does not know an option', zh: '该 Java 不支持某个参数'}
    reason: '^.*JVMJ9VM\d{3}E .{0,60}[Cc]ommand-line option unrecogni[sz]ed: ?(?<name>\S{1,128})'
    trouble:
      severity: critical
      title: {en: 'this Java does not know the option {name}', zh: '该 Java 不支持参数 {name}'}
      cause: {en: 'It is OpenJ9 (IBM, Semeru). The start scripts of Nacos were written for HotSpot.', zh: '这是 OpenJ9（IBM、Semeru），而 Nacos 启动脚本面向 HotSpot。'}
      remedy: {en: 'Install a Java with HotSpot, e.g. Temurin, Dragonwell or the OpenJDK of your system, and point JAVA_HOME to it.', zh: '安装基于 HotSpot 的 Java（如 Temurin、Dragonwell 或系统自带的 OpenJDK），并把 JAVA_HOME 指向它。'}
    source: {class: 'OpenJ9', versions: 'all'}
    samples:
      - line: 'JVMJ9VM007E Command-line option unrecognised: -XX:+UseConcMarkSweepGC'
        fields: {name: '-XX:+UseConcMarkSweepGC'}
  - id: reasons-operating.emulated
    before: [reasons-operating.port-taken]
    says: {en: 'the image was made for another processor: Nacos cannot watch its files', zh: '镜像与本机处理器架构不符：Nacos 无法监视文件'}
    reason: '^.*(?:Function not implemented|函数未实现)'
    trouble:
      severity: critical
      topics: [nacos]
      unless: [application]
      title: {en: 'the image was made for another processor: Nacos cannot watch its files', zh: '镜像与本机处理器架构不符：Nacos 无法监视文件'}
      cause: {en: 'An amd64 image runs on an ARM machine (Apple M1 and later) through emulation, which lacks that function.', zh: 'amd64 镜像在 ARM 机器（Apple M1 及以后）上通过模拟运行，而模拟环境不支持该功能。'}
      remedy: {en: 'Take the image for ARM, nacos/nacos-server:VERSION-slim, e.g. v2.5.1-slim.', zh: '改用 ARM 镜像 nacos/nacos-server:版本-slim，例如 v2.5.1-slim。'}
      see: https://github.com/alibaba/nacos/issues/8898
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'com.alibaba.nacos.api.exception.runtime.NacosRuntimeException: ErrCode:500, ErrMsg:Function not implemented'
      - line: 'java.io.IOException: 函数未实现'
  - id: reasons-operating.file-table
    before: [reasons-operating.port-taken]
    says: {en: 'Java 8 does not start because the container may open endlessly many files', zh: '容器未限制打开文件数，导致 Java 8 无法启动'}
    reason: '^.*unable to allocate file descriptor table'
    trouble:
      severity: critical
      title: {en: 'Java 8 does not start because the container has a huge limit of open files', zh: '容器未限制打开文件数，导致 Java 8 无法启动'}
      cause: {en: 'Java 8 sets memory aside for each file that it may open. New systems give containers a limit of a billion.', zh: 'Java 8 会按可打开文件数的上限预留内存，而新系统给容器的上限高达十亿。'}
      remedy: {en: 'Start the container with --ulimit nofile=65536:65536 (in compose files: ulimits, nofile).', zh: '启动容器时加上 --ulimit nofile=65536:65536（compose 文件中为 ulimits 的 nofile）。'}
    source: {class: 'JVM 8', versions: 'all'}
    samples:
      - line: 'library initialization failed - unable to allocate file descriptor table - out of memory'
  - id: reasons-project-start.jmx-port
    before: [reasons-project-start.answer-is-page]
    says: {en: 'the port for remote monitoring (JMX) is taken', zh: 'JMX 监控端口被占用'}
    reason: '^.*ExportException: Port already in use: (?<port>\d{1,5})'
    trouble:
      severity: critical
      title: {en: 'the port {port} for remote monitoring (JMX) is taken', zh: 'JMX 监控端口 {port} 被占用'}
      cause: {en: 'Another Java process has it, often an earlier one of the same program.', zh: '被另一个 Java 进程占用，常为同一程序的旧进程。'}
      remedy: {en: 'Find it with ss -ltnp | grep {port} (Windows: netstat -ano | findstr {port}) and end it, or choose another -Dcom.sun.management.jmxremote.port.', zh: '用 ss -ltnp | grep 端口（Windows 为 netstat -ano | findstr 端口）查找并结束它，或更换 -Dcom.sun.management.jmxremote.port。'}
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
  - id: reasons-project-start.jar-missing
    before: [reasons-project-start.answer-is-page]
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
  - id: reasons-project-start.loopback
    before: [reasons-project-start.answer-is-page]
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
  - id: reasons-start.cgroup
    before: [reasons-start.package-closed]
    says: {en: 'Java failed while it read the limits of the system, usually because it is too old for cgroup v2', zh: 'Java 读取系统资源限制时失败，通常是版本过旧，不支持 cgroup v2'}
    reason: '^.*(?:jdk\.internal\.platform\.Cgroup\w{0,40}|Error creating bean with name ''processorMetrics''|Factory method ''processorMetrics'' threw exception)'
    trouble:
      severity: critical
      title: {en: 'Java failed while it read the limits of the system, usually because it is too old for cgroup v2', zh: 'Java 读取系统资源限制时失败，通常是版本过旧，不支持 cgroup v2'}
      cause: {en: 'Newer kernels and Docker versions use cgroup v2, which older Java releases cannot handle.', zh: '较新的内核和 Docker 使用 cgroup v2，较旧的 Java 无法处理而导致启动失败。'}
      remedy: {en: 'Use a newer image, or the latest update of Java 8, 11 or 17. Until then add -Dmanagement.metrics.binders.processor.enabled=false or -XX:-UseContainerSupport to JAVA_OPT.', zh: '使用较新的镜像，或 Java 8、11、17 的最新更新版。临时办法是在 JAVA_OPT 中加上 -Dmanagement.metrics.binders.processor.enabled=false 或 -XX:-UseContainerSupport。'}
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'java.lang.NullPointerException: Cannot invoke "jdk.internal.platform.CgroupInfo.getMountPoint()" because "anyController" is null'
      - line: 'java.lang.NullPointerException: jdk.internal.platform.CgroupV2Subsystem'
      - line: 'Caused by: org.springframework.beans.BeanInstantiationException: Factory method ''processorMetrics'' threw exception'
      - line: 'org.springframework.beans.factory.BeanCreationException: Error creating bean with name ''processorMetrics'' defined in class path resource'
  - id: reasons-start.package-closed
    before: [reasons-start.crash-rocksdb-windows, reasons-start.java-too-new]
    says: {en: 'Java keeps a package closed to the program', zh: 'Java 未向程序开放某个包'}
    reason: '^.*does not "opens (?<name>[\w.]{3,80})" to unnamed'
    trouble:
      severity: critical
      title: {en: 'Java does not let the program access the internals of the package {name}', zh: 'Java 不允许程序访问 {name} 包的内部成员'}
      cause: {en: 'Java 16 and later need an --add-opens option for that. The start script or image lacks it, or the program was made for Java 8.', zh: 'Java 16 起需要用 --add-opens 参数开放。可能是启动脚本或镜像缺少该参数，或程序面向 Java 8。'}
      remedy: {en: 'Start Java with --add-opens=java.base/{name}=ALL-UNNAMED. If the line names another module than java.base, write that one. If the next start names another package, add it too. {server-only}On a Nacos server it goes into JAVA_OPT. {if <3}Nacos 1.x and 2.x also run on Java 8.{/} {if >=2.4.1 <2.4.2}From Nacos 2.4.1, upgrade to 2.4.2 or later.{/}', zh: '启动时加上 --add-opens=java.base/{name}=ALL-UNNAMED。若该行中的模块不是 java.base，换成对应模块。再次启动若提示其他包，同样加上。{server-only}在 Nacos 服务端，写在 JAVA_OPT 中。{if <3}Nacos 1.x 和 2.x 也可改用 Java 8。{/}{if >=2.4.1 <2.4.2}Nacos 2.4.1 请升级到 2.4.2 及以上。{/}'}
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'Unable to make protected final java.lang.Class accessible: module java.base does not "opens java.lang" to unnamed module @5e91993f'
        fields: {name: 'java.lang'}
      - line: 'module java.base does not "opens java.util" to unnamed module @1a2b3c4d'
        fields: {name: 'java.util'}
  - id: reasons-start.package-hidden
    before: [reasons-start.java-too-new, reasons-start.raft-damaged]
    says: {en: 'Java hides an internal package from the program', zh: 'Java 未向程序导出某个内部包'}
    reason: '^.*module (?<key>[\w.]{3,60}) does not export (?<name>[\w.]{3,80}) to unnamed'
    trouble:
      severity: critical
      title: {en: 'Java does not let the program use the internal package {name}', zh: 'Java 不允许程序使用内部包 {name}'}
      cause: {en: 'Java 16 and later hide their internal packages. The program was made for Java 8, or its start script lacks the option.', zh: 'Java 16 起默认隐藏内部包。程序面向 Java 8，或启动脚本缺少相应参数。'}
      remedy: {en: 'Start Java with --add-opens={key}/{name}=ALL-UNNAMED (for Nacos in JAVA_OPT). If the next start names another package, add it too. Or upgrade the program; Nacos 1.x and 2.x also run on Java 8.', zh: '启动时加上 --add-opens={key}/{name}=ALL-UNNAMED（Nacos 写在 JAVA_OPT 中）。再次启动若提示其他包，同样加上。也可升级程序；Nacos 1.x 和 2.x 还可改用 Java 8。'}
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'java.lang.IllegalAccessException: class shop.Tools cannot access class sun.nio.ch.Util (in module java.base) because module java.base does not export sun.nio.ch to unnamed module @1a2b'
        fields: {key: 'java.base', name: 'sun.nio.ch'}
  - id: reasons-start.java-too-new
    before: [reasons-start.script-took-java-8]
    says: {en: 'the program does not work with this Java as it is started', zh: '程序无法在当前 Java 及启动参数下运行'}
    reason: '^.*(?:InaccessibleObjectException|Could not initialize class com\.alibaba\.nacos\.consistency\.SerializeFactory|does not \"?(?:opens|exports) \w{1,20}\.|Unsupported class file major version|Unable to make field\W{3}.{0,40}accessible)'
    trouble:
      severity: critical
      title: {en: 'the program does not work with this Java version and its start options', zh: '程序无法在当前 Java 及启动参数下运行'}
      cause: {en: 'Java is too new for the program, or the start script lacks an --add-opens option. Nacos 1.x and 2.x were made for Java 8, 3.x for Java 17.', zh: 'Java 版本对该程序过新，或启动脚本缺少 --add-opens 参数。Nacos 1.x 和 2.x 面向 Java 8，3.x 面向 Java 17。'}
      remedy: {en: 'Check java -version. If it is newer than the program needs, point JAVA_HOME to Java 8 (for Nacos 3.x Java 17). Otherwise open the package that the error names, e.g. --add-opens java.base/java.lang=ALL-UNNAMED. {if >=2.4.1 <2.4.2}Nacos 2.4.1 has this bug on Java 17: upgrade to 2.4.2 or later.{/} For "class file major version" no option helps: update Spring or the build tool, or compile for an older Java.', zh: '检查 java -version。若高于程序所需，让 JAVA_HOME 指向 Java 8（Nacos 3.x 用 Java 17）；否则开放报错中提到的包，如 --add-opens java.base/java.lang=ALL-UNNAMED。{if >=2.4.1 <2.4.2}Nacos 2.4.1 在 Java 17 上有此缺陷，请升级到 2.4.2 及以上。{/}若报 class file major version，加参数无效：请升级 Spring 或构建工具，或按较低的 Java 版本编译。'}
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'does not "opens java.'
      - line: 'Unable to make field ... accessible'
      - line: 'java.lang.reflect.InaccessibleObjectException: Unable to make field private final byte[] java.lang.String.value accessible'
      - line: 'module java.base does not "opens java.la'
      - line: 'class a.B cannot access class sun.nio.ch.C because module java.base does not exports sun.nio.ch'
      - line: 'java.lang.NoClassDefFoundError: Could not initialize class com.alibaba.nacos.consistency.SerializeFactory'
      - line: 'java.lang.IllegalArgumentException: Unsupported class file major version 65'
  - id: reasons-start.option-unknown
    before: [reasons-start.heap-not-reserved]
    says: {en: 'Java does not know one of its options, so it does not start', zh: 'Java 不认识某个启动参数，因此无法启动'}
    reason: '^.*(?:Unrecognized (?:VM )?option:? ''?|VM option ''(?=[^'']{1,128}'' is \w{1,20} and must be enabled))(?<name>[^''\s]{1,128})'
    trouble:
      severity: critical
      title: {en: 'Java does not accept the option {name}, so it does not start', zh: 'Java 不接受参数 {name}，因此无法启动'}
      cause: {en: 'The start script was written for another version of Java: new versions removed some options for garbage collection and logging, and Java 8 has no --add-opens.', zh: '启动脚本面向其他 Java 版本：新版移除了一些 GC 和日志参数，Java 8 不支持 --add-opens。'}
      remedy: {en: 'See "java -version": Nacos 3.x needs Java 17, earlier versions 8. Or take {name} out of bin/startup.sh (in the image bin/docker-startup.sh) or JAVA_OPT. Java names only the first bad option: with Java 14 or later take out all options of the CMS collector at once. In a container, pull a current official image instead.', zh: '查看 java -version：Nacos 3.x 需要 Java 17，更早的版本需要 Java 8。或从 bin/startup.sh（镜像中为 bin/docker-startup.sh）或 JAVA_OPT 中去掉 {name}。Java 只报告第一个无效参数：使用 Java 14 及以上时，请一并去掉所有 CMS 相关参数。容器中可直接改用较新的官方镜像。'}
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'Unrecognized VM option ''UseConcMarkSweepGC'''
        fields: {name: 'UseConcMarkSweepGC'}
      - line: 'Unrecognized option: --add-opens'
        fields: {name: '--add-opens'}
      - line: 'Error: VM option ''UseZGC'' is experimental and must be enabled via -XX:+UnlockExperimentalVMOptions.'
        fields: {name: 'UseZGC'}
  - id: reasons-start.heap-not-reserved
    before: [reasons-start.no-memory-from-system]
    says: {en: 'Java cannot reserve a heap of that size', zh: 'Java 无法保留这么大的堆'}
    reason: '^.*Could not reserve enough space for \d{1,12} ?KB object heap'
    trouble:
      severity: critical
      title: {en: 'Java cannot reserve a heap of that size', zh: 'Java 无法保留这么大的堆'}
      cause: {en: 'A 32-bit Java cannot have a heap of 2 GB, which the start scripts ask for in cluster mode. Or the host has too little memory.', zh: '32 位 Java 无法分配 2 GB 的堆，而启动脚本在集群模式下要求这么多。也可能是主机内存不足。'}
      remedy: {en: 'Run "java -version": if it does not say 64-Bit, install a 64-bit JDK and point JAVA_HOME at it. Otherwise lower -Xms, -Xmx and -Xmn in the start script (in containers JVM_XMS, JVM_XMX, JVM_XMN). A single server started with -m standalone needs only 512 MB.', zh: '执行 "java -version"：若没有显示 64-Bit，请安装 64 位 JDK 并让 JAVA_HOME 指向它。否则调低启动脚本中的 -Xms、-Xmx、-Xmn（容器中为 JVM_XMS、JVM_XMX、JVM_XMN）。单机用 -m standalone 启动只需 512 MB。'}
      in-cluster: {en: 'Run "java -version": if it does not say 64-Bit, install a 64-bit JDK and point JAVA_HOME at it. Otherwise lower -Xms, -Xmx and -Xmn in the start script (in containers JVM_XMS, JVM_XMX, JVM_XMN).', zh: '执行 "java -version"：若没有显示 64-Bit，请安装 64 位 JDK 并让 JAVA_HOME 指向它。否则调低启动脚本中的 -Xms、-Xmx、-Xmn（容器中为 JVM_XMS、JVM_XMX、JVM_XMN）。'}
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'Error: Could not reserve enough space for 2097152KB object heap'
  - id: reasons-start.no-memory-from-system
    before: [reasons-start.heap-setting]
    says: {en: 'the system has no memory left for Java', zh: '系统没有足够内存供 Java 使用'}
    reason: '^.*(?:error=''(?:Cannot allocate memory|Not enough space)|Native memory allocation \(\w{1,20}\) failed|Could not reserve enough space|insufficient memory for the Java Runtime|(?<!.)Cannot allocate memory\W{0,8}$)'
    trouble:
      severity: critical
      title: {en: 'the system has no memory left for Java', zh: '系统没有足够内存供 Java 使用'}
      cause: {en: 'The start scripts ask for 2 GB in cluster mode and 512 MB in standalone mode. This host or container has less free memory.', zh: '启动脚本在集群模式下申请 2 GB，单机模式 512 MB，而本机或容器的可用内存不足。'}
      remedy: {en: 'See "free -m". Lower -Xms, -Xmx and -Xmn in bin/startup.sh (in containers JVM_XMS, JVM_XMX, JVM_XMN), or give the host more memory. For an application change the option in its java command. If enough is free, check with "java -version" that it is a 64-bit Java.', zh: '用 free -m 查看。调低 bin/startup.sh 中的 -Xms、-Xmx、-Xmn（容器中为 JVM_XMS、JVM_XMX、JVM_XMN），或增加内存。应用则在其 java 命令中修改该参数。若空闲内存足够，用 java -version 确认是 64 位 Java。'}
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'Could not reserve enough space'
      - line: 'insufficient memory for the Java Runtime'
      - line: 'Cannot allocate memory'
      - line: '# There is insufficient memory for the Java Runtime Environment to continue.'
      - line: 'OpenJDK 64-Bit Server VM warning: INFO: os::commit_memory(0x00000000c0000000, 1073741824, 0) failed; error=''Cannot allocate memory'' (errno=12)'
      - line: 'INFO: os::commit_memory(0x00000000c0000000, 4096, 0) failed; error=''Not enough space'' (errno=12)'
      - line: '# Native memory allocation (mmap) failed to map 1073741824 bytes for committing reserved memory.'
  - id: reasons-start.heap-setting
    before: [reasons-start.address-server]
    says: {en: 'the memory settings of Java do not fit', zh: 'Java 的内存参数不合法'}
    reason: '^.*(?:exceeds the maximum representable size|Invalid (?:maximum|initial) heap size|Initial heap size set to a larger value|Too small (?:initial|maximum) heap|Incompatible (?:minimum|initial) and maximum heap sizes)'
    trouble:
      severity: critical
      title: {en: 'the memory settings of Java are invalid', zh: 'Java 的内存参数不合法'}
      cause: {en: '-Xms is larger than -Xmx, a size is mistyped, or the size is too large for a 32-bit Java.', zh: '-Xms 大于 -Xmx、数值写错，或 32 位 Java 无法使用这么多内存。'}
      remedy: {en: 'Correct -Xms, -Xmx and -Xmn in bin/startup.sh (in containers JVM_XMS, JVM_XMX, JVM_XMN), e.g. 2g. Check with "java -version" that it is a 64-bit Java. For an application change the option in its java command.', zh: '修正 bin/startup.sh 中的 -Xms、-Xmx、-Xmn（容器中为 JVM_XMS、JVM_XMX、JVM_XMN），例如 2g。用 java -version 确认是 64 位 Java。应用则在其 java 命令中修改该参数。'}
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'The specified size exceeds the maximum representable size.'
      - line: 'Invalid maximum heap size: -Xmx4g'
      - line: 'Invalid initial heap size: -Xms2'
      - line: 'Initial heap size set to a larger value than the maximum heap size'
      - line: 'Too small initial heap'
      - line: 'Too small maximum heap'
      - line: 'Incompatible minimum and maximum heap sizes specified'
      - line: 'Incompatible initial and maximum heap sizes specified'
  - id: reasons-start.crash
    aliases: [reasons-operating.crash]
    says: {en: 'Java itself crashed', zh: 'Java 进程自身崩溃'}
    reason: '^.*(?:A fatal error has been detected by the Java Runtime|#  SIG(?:SEGV|BUS|FPE) \(0x|Segmentation fault|Illegal instruction|EXCEPTION_(?:ACCESS_VIOLATION|ILLEGAL_INSTRUCTION)\b|\bSIGILL\b|(?:\(core dumped\)|（核心已转储）).{0,400}\bjava)'
    trouble:
      severity: critical
      wraps: true
      title: {en: 'Java itself crashed', zh: 'Java 进程自身崩溃'}
      cause: {en: 'Native code failed, in Java or in the RocksDB that comes with Nacos. SIGILL or an illegal instruction means that this CPU cannot run that code. SIGBUS often means a full disk or /tmp, and SIGSEGV a library that does not match the system (Alpine).', zh: '本地代码出错，位于 Java 自身或 Nacos 自带的 RocksDB。SIGILL 或非法指令表示该 CPU 不支持这段代码；SIGBUS 多为磁盘或 /tmp 已满；SIGSEGV 多为依赖库与系统不匹配（Alpine）。'}
      remedy: {en: 'After an illegal instruction, try another version of Nacos or a newer CPU. Otherwise check the free disk space and install the latest update of this Java. "Problematic frame" in hs_err_pid….log names the library that crashed.', zh: '若为非法指令，请换一个 Nacos 版本或更新的 CPU；否则检查磁盘空间，并安装该 Java 的最新更新。hs_err_pid….log 中的 Problematic frame 指出了崩溃的库。'}
      see: https://github.com/alibaba/nacos/issues/13738
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: '# A fatal error has been detected by the Java Runtime Environment:'
      - line: '#  SIGSEGV (0xb) at pc=0x0000000000014e16, pid=7, tid=0x00007f'
      - line: '#  SIGBUS (0x7) at pc=0x0000000000014e16, pid=7'
      - line: '#  SIGILL (0x4) at pc=0x0000000000014e16, pid=7'
      - line: '#  SIGFPE (0x8) at pc=0x0000000000014e16, pid=7'
      - line: './startup.sh: line 140: 4711 Segmentation fault java -jar nacos-server.jar'
      - line: 'Illegal instruction'
      - line: '#  EXCEPTION_ACCESS_VIOLATION (0xc0000005) at pc=0x00007ffb'
      - line: '#  EXCEPTION_ILLEGAL_INSTRUCTION (0xc000001d) at pc=0x00007ffb'
      - line: './startup.sh: line 140:  4711 Aborted                 (core dumped) java -jar nacos-server.jar'
      - line: './startup.sh: 第 140 行：4711 段错误 （核心已转储）java -jar nacos-server.jar'
      - line: 'EXCEPTION_ILLEGAL_INSTRUCTION(0xc000001d)'
      - line: 'it ends with SIGILL'
    refuses:
      - 'Aborted (core dumped)'
      - './run.sh: line 3:  4711 Aborted                 (core dumped) ./order-service'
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
  - id: reasons-usual-various.code-refused
    says: {en: 'Java refuses the code of a class', zh: 'Java 拒绝加载某个类的字节码'}
    reason: '^.*java\.lang\.VerifyError'
    trouble:
      severity: critical
      title: {en: 'Java refuses the code of a class', zh: 'Java 拒绝加载某个类的字节码'}
      cause: {en: 'An agent or a tool changed the class wrongly, or two versions of a library are mixed.', zh: '探针或工具错误地修改了该类，或混用了同一依赖的两个版本。'}
      remedy: {en: 'Start without -javaagent. If that helps, update the agent. Otherwise build again with mvn clean package and look for duplicate libraries with mvn dependency:tree.', zh: '先去掉 -javaagent 启动；若恢复，请升级该探针。否则执行 mvn clean package 重新打包，并用 mvn dependency:tree 查找重复依赖。'}
    source: {class: 'Java', versions: 'all'}
    samples:
      - line: 'java.lang.VerifyError: Bad type on operand stack'
  - id: reasons-usual-wire.jar-header
    says: {en: 'this Java refuses a jar that older ones accepted', zh: '新版 Java 拒绝了旧版本能接受的 jar'}
    reason: '^.*Invalid CEN header \((?:invalid|the sum)'
    trouble:
      severity: critical
      title: {en: 'this Java refuses a jar that older ones accepted', zh: '新版 Java 拒绝了旧版本能接受的 jar'}
      cause: {en: 'Since 8u382, 11.0.20 and 17.0.8 Java checks jars more strictly; some build tools wrote wrong fields into them.', zh: '从 8u382、11.0.20、17.0.8 起，Java 对 jar 的校验更严格，而部分构建工具写入了错误的字段。'}
      remedy: {en: 'Start with -Djdk.util.zip.disableZip64ExtraFieldValidation=true. For a permanent fix, build the jar again with current tools, or use a newer version of the library.', zh: '启动时加上 -Djdk.util.zip.disableZip64ExtraFieldValidation=true。彻底解决需用新版构建工具重新打包，或升级该依赖。'}
    source: {class: 'Java', versions: 'all'}
    samples:
      - line: 'java.util.zip.ZipException: Invalid CEN header (invalid zip64 extra data field size)'
      - line: 'java.util.zip.ZipException: Invalid CEN header (the sum of the field sizes is too large)'
  - id: reasons-usual-wire.debug-port
    says: {en: 'the program did not start: the debugger could not open its port, usually because it is in use', zh: '程序未能启动：调试器无法打开端口，通常是端口被占用'}
    reason: '^.*JDWP No transports initialized'
    trouble:
      severity: critical
      title: {en: 'the program did not start: the debugger could not open its port, usually because it is in use', zh: '程序未能启动：调试器无法打开端口，通常是端口被占用'}
      cause: {en: 'The option -agentlib:jdwp with a fixed port is set twice, or a second program on this host uses the same port. In a container, jps and other tools inherit the option from JAVA_TOOL_OPTIONS.', zh: '设置了两次带固定端口的 -agentlib:jdwp，或本机另一程序使用了相同端口。容器中 jps 等工具也会继承 JAVA_TOOL_OPTIONS。'}
      remedy: {en: 'Take -agentlib:jdwp or -Xrunjdwp out of JAVA_OPT and JAVA_TOOL_OPTIONS, or give each program another port in address=. For Nacos in a container set NACOS_DEBUG=n.', zh: '从 JAVA_OPT 和 JAVA_TOOL_OPTIONS 中去掉 -agentlib:jdwp 或 -Xrunjdwp，或为每个程序设置不同的 address=端口。Nacos 容器设置 NACOS_DEBUG=n。'}
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'FATAL ERROR in native method: JDWP No transports initialized, jvmtiError=AGENT_ERROR_TRANSPORT_INIT(197)'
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
  - id: reasons.threads-exhausted
    before: [reasons.out-of-memory]
    says: {en: 'no further thread could be started', zh: '无法创建新线程'}
    reason: '^.*unable to create (?:new )?native thread'
    trouble:
      severity: critical
      lasting: true
      title: {en: 'the program cannot start any more threads', zh: '程序无法再创建线程'}
      cause: {en: 'The system or the container limits the number of processes, or has no memory left for them.', zh: '系统或容器限制了进程数，或已没有内存。'}
      remedy: {en: 'Count its threads by name (jstack PID). If one kind keeps growing, that part leaks them: look for reconnects or clients that are created again and again, and upgrade. Otherwise raise the limit (ulimit -u, pids.max of the container) or the memory. Then restart the program.', zh: '先用 jstack PID 按名称统计线程数。若某类线程持续增长，说明存在泄漏：排查反复重连或反复创建客户端，并升级版本。否则调高上限（ulimit -u、容器的 pids.max）或增加内存。然后重启程序。'}
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'java.lang.OutOfMemoryError: unable to create new native thread'
      - line: 'java.lang.OutOfMemoryError: unable to create native thread: possibly out of memory or process/resource limits reached'
  - id: reasons.memory-direct
    before: [reasons.memory-metaspace]
    says: {en: 'memory outside the heap ran out', zh: '堆外内存耗尽'}
    reason: '^.*(?:OutOfMemoryError: (?:Direct buffer memory|Cannot reserve \d{1,15} bytes of direct buffer memory)|OutOfDirectMemoryError|OutOfMemoryError: Map failed)'
    trouble:
      severity: critical
      title: {en: '{node} ran out of memory outside the heap', zh: '{node} 堆外内存耗尽'}
      cause: {en: 'Network buffers need memory that -Xmx does not include. Many clients or large messages use it up.', zh: '网络缓冲区使用 -Xmx 之外的内存，大量客户端或大消息会将其耗尽。'}
      remedy: {en: 'Restart {node} with twice the limit that the line names, such as -XX:MaxDirectMemorySize=2g in JAVA_OPT, and give the container that much more than -Xmx. If it fills up again, look for clients that do not read their pushes, and upgrade.', zh: '把上限调为该行所示数值的两倍后重启 {node}，例如在 JAVA_OPT 中加入 -XX:MaxDirectMemorySize=2g，容器内存也要比 -Xmx 多出这么多。若再次耗尽，请排查不读取推送的客户端，并升级版本。'}
    source: {class: 'JVM, Netty', versions: 'all'}
    samples:
      - line: 'java.lang.OutOfMemoryError: Direct buffer memory'
      - line: 'java.lang.OutOfMemoryError: Cannot reserve 65536 bytes of direct buffer memory (allocated: 1, limit: 2)'
      - line: 'io.netty.util.internal.OutOfDirectMemoryError: failed to allocate 16777216 byte(s) of direct memory'
      - line: 'java.lang.OutOfMemoryError: Map failed'
  - id: reasons.memory-metaspace
    before: [reasons.out-of-memory, reasons.too-many-files-of-all]
    says: {en: 'there is no room left for classes', zh: 'Metaspace 已耗尽'}
    reason: '^.*OutOfMemoryError: (?:Metaspace|Compressed class space)'
    trouble:
      severity: critical
      title: {en: '{node} has no memory left for classes (Metaspace)', zh: '{node} 的 Metaspace 已耗尽'}
      cause: {en: 'The start script limits Metaspace to 320 MB, and agents or plugins load many classes.', zh: '启动脚本将其限制为 320 MB，而 agent 或插件加载了大量类。'}
      remedy: {en: 'Raise -XX:MaxMetaspaceSize in bin/startup.sh (in containers JVM_MMS), then restart {node}. For an application change the option in its java command.', zh: '调大 bin/startup.sh 中的 -XX:MaxMetaspaceSize（容器中为 JVM_MMS），然后重启 {node}。应用则在其 java 命令中修改该参数。'}
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'java.lang.OutOfMemoryError: Metaspace'
      - line: 'java.lang.OutOfMemoryError: Compressed class space'
  - id: reasons.out-of-memory
    says: {en: 'memory ran out', zh: '内存耗尽'}
    reason: '^.*(?:(?<!On)OutOfMemoryError(?!: unable to create)|(?<!.)Java heap space\W{0,8}$|(?<!.)GC overhead limit exceeded\W{0,8}$)'
    trouble:
      severity: critical
      topics: [memory]
      lasting: true
      title: {en: '{node} ran out of memory', zh: '{node} 内存耗尽'}
      cause: {en: 'Java could not get more memory. Any part of the server may have stopped while other parts keep running: it may answer, but no longer sync or push.', zh: '此后服务的某些部分可能已终止而其他部分仍在运行：它可能仍能响应，却不再同步或推送。'}
      remedy: {en: 'Restart it with more memory (JVM_XMX in containers, -Xmx in bin/startup.sh). If the memory fills up again, take a heap dump (-XX:+HeapDumpOnOutOfMemoryError) to see what grows. {if application}For an application change the option in its java command.{/}', zh: '加大内存（容器中为 JVM_XMX，否则为 bin/startup.sh 中的 -Xmx）后重启。若内存再次耗尽，用 -XX:+HeapDumpOnOutOfMemoryError 生成堆转储，查看是什么在增长。{if application}应用则在其 java 命令中修改该参数。{/}'}
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'Java heap space'
      - line: 'GC overhead limit exceeded'
      - line: 'java.lang.OutOfMemoryError: Java heap space'
    refuses:
      - 'java.lang.OutOfMemoryError: unable to create new native thread'
      - 'java -Xmx2g -XX:+HeapDumpOnOutOfMemoryError -jar nacos-server.jar'
  - id: reasons.java-too-old
    before: [reasons.old-mode-left]
    says: {en: 'the installed Java is too old for the program or one of its libraries', zh: '当前 Java 对该程序或其某个依赖来说过旧'}
    reason: '^.*(?:UnsupportedClassVersionError|class file version \d{1,9}\.0\W{0,8}$|compiled by a more recent version)'
    trouble:
      severity: critical
      title: {en: 'the installed Java is too old for the program or one of its libraries', zh: '当前 Java 对该程序或其某个依赖来说过旧'}
      cause: {en: 'Nacos 3.x needs Java 17, earlier versions Java 8.', zh: 'Nacos 3.x 需要 Java 17，更早的版本需要 Java 8。'}
      remedy: {en: 'Install a newer Java and point JAVA_HOME to it: the start script uses that one, not the one in PATH. Class file version 61 needs Java 17, 55 needs Java 11, and 52 needs Java 8. To stay on Java 8, use Nacos 2.x, and Spring Boot 2 in applications.', zh: '安装更新的 Java 并让 JAVA_HOME 指向它（启动脚本优先使用 JAVA_HOME，而不是 PATH）。class 文件版本 61 需要 Java 17，55 需要 Java 11，52 需要 Java 8。若必须使用 Java 8，请用 Nacos 2.x，应用使用 Spring Boot 2。'}
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'class file version 61.0'
      - line: 'compiled by a more recent version'
      - line: 'java.lang.UnsupportedClassVersionError: com/alibaba/nacos/Nacos'
      - line: 'com/alibaba/nacos/Nacos has been compiled by a more recent version of the Java Runtime (class file version 61.0)'
  - id: reasons.native-library
    before: [reasons.forbidden, reasons.server-null]
    says: {en: 'a library of the system cannot be loaded', zh: '无法加载系统库'}
    reason: '^.*UnsatisfiedLinkError: (?<name>\S{1,200})'
    trouble:
      severity: critical
      title: {en: 'a system library cannot be loaded', zh: '无法加载系统库'}
      cause: {en: 'The library is missing, or was built for another system or processor.', zh: '该库缺失，或面向其他系统或处理器。'}
      remedy: {en: 'Read the rest of that line: it names what is missing. The official image nacos/nacos-server has all required libraries.', zh: '该行其余部分说明了缺少的内容。官方镜像 nacos/nacos-server 已包含所需的库。'}
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'java.lang.UnsatisfiedLinkError: /tmp/liba.so: undefined symbol: b'
        fields: {name: '/tmp/liba.so:'}
