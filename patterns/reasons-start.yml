# reasons-start.yml: why a server does not start: Java, the system, files
patterns:
  - id: reasons-start.address-foreign
    says: {en: 'an address to listen on is none of this host', zh: '要监听的地址不属于本机'}
    reason: '^.*(?:Cannot assign requested address|requested address is not valid in its context)'
    trouble:
      severity: critical
      title: {en: '{node} cannot use a network address that it was given', zh: '{node} 无法使用所配置的网络地址'}
      cause: {en: 'server.address or nacos.inetutils.ip-address names an address that no interface of this host or container has. If an outgoing connection fails with this error, all local ports are in use.', zh: 'server.address 或 nacos.inetutils.ip-address 指定的地址不在本机或容器的网卡上。若出现在建立连接时，则是本地端口已用尽。'}
      remedy: {en: 'If it happens at the start, compare the address to listen on with "ip addr"; in containers leave server.address empty. If it happens on connecting, check the target (localhost in a container, 0.0.0.0) and whether local ports have run out (ss -s).', zh: '若发生在启动时，用 ip addr 核对监听地址；容器中请将 server.address 留空。若发生在发起连接时，检查目标地址（容器中的 localhost、0.0.0.0），以及本地端口是否耗尽（ss -s）。'}
      unless: [unattributed]
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'java.net.BindException: Cannot assign requested address (Bind failed)'
      - line: 'java.net.BindException: The requested address is not valid in its context'
  - id: reasons-start.port-not-allowed
    says: {en: 'the port is for root alone', zh: '该端口只允许 root 使用'}
    reason: '^.*BindException: Permission denied'
    trouble:
      severity: critical
      title: {en: '{node} is not allowed to listen on its port', zh: '{node} 没有监听该端口的权限'}
      cause: {en: 'Only root can use ports below 1024.', zh: '1024 以下的端口只有 root 可以使用。'}
      remedy: {en: 'Choose a higher port: server.port, in 3.x nacos.server.main.port and nacos.console.port.', zh: '改用更大的端口：server.port，3.x 为 nacos.server.main.port 和 nacos.console.port。'}
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'java.net.BindException: Permission denied'
  - id: reasons-start.port-too-high
    says: {en: 'a port is out of range', zh: '端口超出范围'}
    reason: '^.*port out of range: ?(?<port>-?\d{1,9})'
    trouble:
      severity: critical
      title: {en: 'the port {port} does not exist', zh: '端口 {port} 不存在'}
      cause: {en: '-1 means that an address has no port, or could not be read. Ports end at 65535, and Nacos also uses those 1,000 and 1,001 above its own and 1,000 below.', zh: '-1 表示地址中没有端口或无法解析。端口最大为 65535，Nacos 还会使用主端口 +1000、+1001 和 -1000 的端口。'}
      remedy: {en: 'For -1 write the address as HOST:PORT, without an underscore in the host. Otherwise choose a port between 2024 and 64534 for the server.', zh: '若为 -1，把地址写成 HOST:PORT，主机名不要含下划线；否则把服务端端口设在 2024 到 64534 之间。'}
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'java.lang.IllegalArgumentException: port out of range:66848'
        fields: {port: '66848'}
  - id: reasons-start.cgroup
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
    says: {en: 'Java keeps a package closed to the program', zh: 'Java 未向程序开放某个包'}
    reason: '^.*does not "opens (?<name>[\w.]{3,80})" to unnamed'
    trouble:
      severity: critical
      title: {en: 'Java does not let the program access the internals of the package {name}', zh: 'Java 不允许程序访问 {name} 包的内部成员'}
      cause: {en: 'Java 16 and later need an --add-opens option for that. The start script or image lacks it, or the program was made for Java 8.', zh: 'Java 16 起需要用 --add-opens 参数开放。可能是启动脚本或镜像缺少该参数，或程序面向 Java 8。'}
      remedy: {en: 'Start Java with --add-opens=java.base/{name}=ALL-UNNAMED. If the line names another module than java.base, write that one. If the next start names another package, add it too. On a Nacos server it goes into JAVA_OPT. Nacos 1.x and 2.x also run on Java 8. From Nacos 2.4.1, upgrade to 2.4.2 or later.', zh: '启动时加上 --add-opens=java.base/{name}=ALL-UNNAMED。若该行中的模块不是 java.base，换成对应模块。再次启动若提示其他包，同样加上。在 Nacos 服务端，写在 JAVA_OPT 中。Nacos 1.x 和 2.x 也可改用 Java 8；Nacos 2.4.1 请升级到 2.4.2 及以上。'}
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'Unable to make protected final java.lang.Class accessible: module java.base does not "opens java.lang" to unnamed module @5e91993f'
        fields: {name: 'java.lang'}
      - line: 'module java.base does not "opens java.util" to unnamed module @1a2b3c4d'
        fields: {name: 'java.util'}
  - id: reasons-start.package-hidden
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
    says: {en: 'the program does not work with this Java as it is started', zh: '程序无法在当前 Java 及启动参数下运行'}
    reason: '^.*(?:InaccessibleObjectException|Could not initialize class com\.alibaba\.nacos\.consistency\.SerializeFactory|does not \"?(?:opens|exports) \w{1,20}\.|Unsupported class file major version|Unable to make field\W{3}.{0,40}accessible)'
    trouble:
      severity: critical
      title: {en: 'the program does not work with this Java version and its start options', zh: '程序无法在当前 Java 及启动参数下运行'}
      cause: {en: 'Java is too new for the program, or the start script lacks an --add-opens option. Nacos 1.x and 2.x were made for Java 8, 3.x for Java 17.', zh: 'Java 版本对该程序过新，或启动脚本缺少 --add-opens 参数。Nacos 1.x 和 2.x 面向 Java 8，3.x 面向 Java 17。'}
      remedy: {en: 'Check java -version. If it is newer than the program needs, point JAVA_HOME to Java 8 (for Nacos 3.x Java 17). Otherwise open the package that the error names, e.g. --add-opens java.base/java.lang=ALL-UNNAMED. Nacos 2.4.1 has this bug on Java 17: upgrade to 2.4.2 or later. For "class file major version" no option helps: update Spring or the build tool, or compile for an older Java.', zh: '检查 java -version。若高于程序所需，让 JAVA_HOME 指向 Java 8（Nacos 3.x 用 Java 17）；否则开放报错中提到的包，如 --add-opens java.base/java.lang=ALL-UNNAMED。Nacos 2.4.1 在 Java 17 上有此缺陷，请升级到 2.4.2 及以上。若报 class file major version，加参数无效：请升级 Spring 或构建工具，或按较低的 Java 版本编译。'}
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'does not "opens java.'
      - line: 'Unable to make field ... accessible'
      - line: 'java.lang.reflect.InaccessibleObjectException: Unable to make field private final byte[] java.lang.String.value accessible'
      - line: 'module java.base does not "opens java.la'
      - line: 'class a.B cannot access class sun.nio.ch.C because module java.base does not exports sun.nio.ch'
      - line: 'java.lang.NoClassDefFoundError: Could not initialize class com.alibaba.nacos.consistency.SerializeFactory'
      - line: 'java.lang.IllegalArgumentException: Unsupported class file major version 65'
  - id: reasons-start.script-took-java-8
    says: {en: 'the start script took a newer Java for Java 8', zh: '启动脚本把较新的 Java 当成了 Java 8'}
    reason: '^.*(?:-Djava\.ext\.dirs=.{0,500} is not supported|java\.ext\.dirs.{0,80} no longer supported|java\.ext\.dirs\W{3}.{0,40}is not supported)'
    trouble:
      severity: critical
      title: {en: 'the start script mistook a newer Java for Java 8, so Java did not start', zh: '启动脚本把较新的 Java 当成了 Java 8，导致 Java 没有启动'}
      cause: {en: 'bin/startup.sh asks Java for its version. That fails if the script is run with sh instead of bash, if JAVA_HOME has a space in it, and with scripts of an old version.', zh: 'bin/startup.sh 会查询 Java 版本。用 sh 而不是 bash 运行、JAVA_HOME 含空格或脚本版本过旧时，查询会失败。'}
      remedy: {en: 'Start with bash startup.sh, not with sh (Windows: bin\startup.cmd). Use the script of the installed version, and a JAVA_HOME without spaces. In a script of your own take -Djava.ext.dirs out.', zh: '用 bash startup.sh 启动，不要用 sh（Windows：bin\startup.cmd）。使用所装版本自带的脚本，且 JAVA_HOME 不含空格。自己的脚本中请去掉 -Djava.ext.dirs。'}
    source: {class: 'startup.sh, JVM', versions: 'all'}
    samples:
      - line: 'java.ext.dirs ... is not supported'
      - line: '-Djava.ext.dirs=C:\Program Files\Java\jdk-17/lib/ext is not supported.  Use -classpath instead.'
      - line: 'Error: java.ext.dirs is no longer supported'
  - id: reasons-start.option-unknown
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
  - id: reasons-start.tomcat-directory
    says: {en: 'Tomcat cannot create its base directory', zh: 'Tomcat 无法创建其基础目录'}
    reason: '^.*Unable to create the directory \[(?<name>[^\]]{1,200})\] to use as the base directory'
    trouble:
      severity: critical
      title: {en: 'Tomcat cannot create its directory {name}', zh: 'Tomcat 无法创建目录 {name}'}
      cause: {en: 'server.tomcat.basedir names a path that is not valid on this system, or that this user may not write to.', zh: 'server.tomcat.basedir 指定的路径在本系统上无效，或当前用户无权写入。'}
      remedy: {en: 'Correct server.tomcat.basedir in application.properties (Nacos ships with file:.), or give the user write access to that directory.', zh: '修正 application.properties 中的 server.tomcat.basedir（Nacos 默认为 file:.），或给该用户授予目录的写权限。'}
    source: {class: 'Tomcat', versions: 'all'}
    samples:
      - line: 'java.lang.IllegalStateException: Unable to create the directory [/srv/shop/x] to use as the base directory'
        fields: {name: '/srv/shop/x'}
  - id: reasons-start.no-memory-from-system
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
  - id: reasons-start.rocksdb-windows
    says: {en: 'Windows lacks a library that Nacos needs', zh: 'Windows 缺少 Nacos 所需的运行库'}
    reason: '^.*(?:LinkError: [A-Z]:\\[^:]{0,200}librocksdbjni\w{0,30}(?:\.dll)?\W{0,4}$|librocksdbjni.{0,200}(?:dependent libraries|找不到指定的模块)|Can''t find dependent libraries\W{0,8}$)'
    trouble:
      severity: critical
      title: {en: 'Windows lacks a library that Nacos needs', zh: 'Windows 缺少 Nacos 所需的运行库'}
      cause: {en: 'RocksDB, in which raft keeps its log, needs the runtime of Visual C++.', zh: 'raft 用来保存日志的 RocksDB 依赖 Visual C++ 运行库。'}
      remedy: {en: 'Install the Microsoft Visual C++ Redistributable for Visual Studio 2015 to 2022 (x64), then start Nacos again with a 64-bit Java.', zh: '安装 Microsoft Visual C++ Redistributable 2015-2022（x64），然后用 64 位 Java 重新启动 Nacos。'}
      unless: [unattributed]
      see: https://github.com/alibaba/nacos/issues/12791
    source: {class: 'RocksDB', versions: '>=1.3.0'}
    samples:
      - line: 'java.lang.UnsatisfiedLinkError: D:\Temp\librocksdbjni1234.dll'
      - line: 'java.lang.UnsatisfiedLinkError: D:\Temp\librocksdbjni12'
      - line: 'Can''t find dependent libraries'
      - line: 'librocksdbjni ... dependent libraries'
      - line: 'java.lang.UnsatisfiedLinkError: C:\Temp\librocksdbjni4711.dll: Can''t find dependent libraries'
      - line: 'java.lang.UnsatisfiedLinkError: C:\Temp\librocksdbjni4711.dll: 找不到指定的模块。'
  - id: reasons-start.rocksdb-musl
    says: {en: 'the system lacks a library that the program needs', zh: '系统缺少程序所需的库'}
    reason: '^.*(?:librocksdbjni.{0,200}(?:libstdc\+\+|GLIBC|libgcc|symbol not found)|Error loading shared library |libstdc\+\+\.so\.6: cannot open)'
    trouble:
      severity: critical
      title: {en: 'the system lacks a library that the program needs', zh: '系统缺少程序所需的库'}
      cause: {en: 'RocksDB, in which raft keeps its log, needs glibc and libstdc++. Alpine and other small images have neither, and old systems have versions that are too old.', zh: 'raft 用来保存日志的 RocksDB 依赖 glibc 和 libstdc++。Alpine 等精简镜像没有，老系统的版本过低。'}
      remedy: {en: 'Install the library that the line names. On Alpine, on which some official images are built too: apk add libstdc++ gcompat. Or take a newer image, or one with glibc (Debian, Ubuntu).', zh: '安装该行指出的库。Alpine（部分官方镜像也基于它）上执行 apk add libstdc++ gcompat；或换用更新的镜像，或带 glibc 的镜像（Debian、Ubuntu）。'}
      unless: [application]
      see: https://github.com/nacos-group/nacos-docker/pull/452
    source: {class: 'RocksDB', versions: '>=1.3.0'}
    samples:
      - line: 'librocksdbjni123.so: libstdc++.so.6 is missing'
      - line: 'libstdc++.so.6: cannot open'
      - line: 'java.lang.UnsatisfiedLinkError: /tmp/librocksdbjni4711.so: Error loading shared library ld-linux-x86-64.so.2: No such file or directory'
      - line: '/tmp/librocksdbjni4711.so: libstdc++.so.6: cannot open shared object file'
      - line: '/tmp/librocksdbjni4711.so: /lib64/libc.so.6: version `GLIBC_2.17 not found'
      - line: '/tmp/librocksdbjni4711.so: libgcc_s.so.1 is absent'
      - line: 'Error relocating /tmp/librocksdbjni4711.so: __memcpy_chk: symbol not found'
      - line: 'Error loading shared library ld-linux-x86-64.so.2: No such file or directory'
  - id: reasons-start.rocksdb-not-executable
    says: {en: 'Nacos may not run a library from /tmp', zh: 'Nacos 无法执行 /tmp 中的库文件'}
    reason: '^.*(?:librocksdbjni.{0,200}(?:failed to map segment from shared object|Operation not permitted|Permission denied)| shared object: (?:Permission denied|Operation not permitted))'
    trouble:
      severity: critical
      title: {en: 'Nacos is not allowed to load a library from /tmp', zh: 'Nacos 无法执行 /tmp 中的库文件'}
      cause: {en: 'At its start it unpacks the library of RocksDB there, but the directory is mounted noexec, or the system does not allow new files to run.', zh: '启动时会把 RocksDB 的库解压到该目录，但它以 noexec 挂载，或系统禁止执行新文件。'}
      remedy: {en: 'Start it with -Djava.io.tmpdir=/home/nacos/tmp (add it to JAVA_OPT), a directory from which programs may run. Or: mount -o remount,exec /tmp. In a container also check its security settings (SELinux, seccomp).', zh: '在 JAVA_OPT 中加入 -Djava.io.tmpdir=/home/nacos/tmp，指向允许执行程序的目录；或执行 mount -o remount,exec /tmp。容器中还需检查安全设置（SELinux、seccomp）。'}
      unless: [unattributed]
      see: https://github.com/alibaba/nacos/issues/9057
    source: {class: 'RocksDB', versions: '>=1.3.0'}
    samples:
      - line: 'segment from shared object: Permission denied'
      - line: 'segment from shared object: Operation not permitted'
      - line: 'java.lang.UnsatisfiedLinkError: /tmp/librocksdbjni4711.so: /tmp/librocksdbjni4711.so: failed to map segment from shared object'
      - line: '/tmp/librocksdbjni4711.so: Operation not permitted'
      - line: '/tmp/librocksdbjni4711.so: Permission denied'
  - id: reasons-start.processor
    says: {en: 'a program or image is not built for the processor of this host', zh: '程序或镜像不是为本机处理器构建的'}
    reason: '^.*(?:Can''t load \S{2,10} \d\d-bit \.\w{2,5} on an? |can''t load \S{2,10} \d\d-bit \.so on a|librocksdbjni\S{0,80} was not found inside JAR|qemu-\w{3,12}: (?:Could not open ''/lib\S{0,40}/ld-|uncaught target signal)|rosetta error: failed to open elf|wrong ELF class|[Ee]xec format error)'
    trouble:
      severity: critical
      title: {en: 'a program or image is not built for the processor of this host', zh: '程序或镜像不是为本机处理器构建的'}
      cause: {en: 'The image or a library was built for another processor type: amd64 is not arm64. The RocksDB of early versions supports only amd64.', zh: '镜像或库面向其他架构：amd64 与 arm64 不通用。早期版本自带的 RocksDB 只支持 amd64。'}
      remedy: {en: 'Compare "uname -m" with the platform of the image; of other programs, such as r-nacos, take a newer tag or another variant. For Nacos: use the image for this processor (on arm64 nacos/nacos-server:v2.2.0-slim or later) and a Java made for it. In Kubernetes the same goes for the init container (peer-finder). On Windows for Arm, RocksDB has no library: run Nacos with an x64 Java, or in WSL or Docker.', zh: '对比 uname -m 与镜像的平台；r-nacos 等其他程序请换用更新的标签或其他变体。若是 Nacos：使用适合本机处理器的镜像（arm64 为 nacos/nacos-server:v2.2.0-slim 及以后）以及对应架构的 Java。Kubernetes 中的 init 容器（peer-finder）也是如此。Arm 版 Windows 上没有可用的 RocksDB 库：请用 x64 的 Java 运行，或改在 WSL、Docker 中运行。'}
      see: https://github.com/alibaba/nacos/issues/12995
    source: {class: 'RocksDB, JVM', versions: 'all'}
    samples:
      - line: 'java.lang.UnsatisfiedLinkError: C:\Temp\x.dll: Can''t load AMD 64-bit .dll on a ARM 64-bit platform'
      - line: '/tmp/x.so: cannot open shared object file (Possible cause: can''t load AMD 64-bit .so on a AARCH64-bit platform)'
      - line: 'java.lang.RuntimeException: librocksdbjni-linux-aarch64.so was not found inside JAR.'
      - line: '/tmp/x.so: wrong ELF class: ELFCLASS64'
      - line: 'exec /bin/bash: exec format error'
      - line: 'qemu-aarch64: Could not open ''/lib/ld-linux-aarch64.so.1'': No such file or directory'
      - line: 'qemu-x86_64: uncaught target signal 11'
      - line: 'rosetta error: failed to open elf at /lib64/ld-linux-x86-64.so.2'
  - id: reasons-start.crash-rocksdb-windows
    says: {en: 'Java crashed in RocksDB, the library in which Nacos keeps its raft log', zh: 'Java 在 RocksDB（Nacos 保存 raft 日志的库）中崩溃'}
    reason: '^.*\bC {1,3}\[librocksdbjni[\w-]{0,40}\.dll\+0x'
    trouble:
      severity: critical
      title: {en: 'Java crashed in RocksDB, the library in which Nacos keeps its raft log', zh: 'Java 在 RocksDB（Nacos 保存 raft 日志的库）中崩溃'}
      cause: {en: 'This build of RocksDB uses an instruction that the CPU lacks (EXCEPTION_ILLEGAL_INSTRUCTION). Old processors and virtual machines are affected.', zh: '该版本的 RocksDB 使用了 CPU 不支持的指令（EXCEPTION_ILLEGAL_INSTRUCTION），常见于较旧的处理器和虚拟机。'}
      remedy: {en: 'Use another version of Nacos, which brings another RocksDB, or a machine with a newer CPU. In a virtual machine pass the CPU features of the host through. Another Java does not help.', zh: '换一个 Nacos 版本（自带的 RocksDB 不同），或换用 CPU 更新的机器；虚拟机请开启 CPU 直通。更换 Java 无效。'}
      unless: [application]
    source: {class: 'HotSpot', versions: 'all'}
    samples:
      - line: '# C  [librocksdbjni1234.dll+0x1a2b]'

  - id: reasons-start.crash-rocksdb
    says: {en: 'Java crashed in RocksDB, the library in which Nacos keeps its raft log', zh: 'Java 在 RocksDB（Nacos 保存 raft 日志的库）中崩溃'}
    reason: '^.*\bC {1,3}\[librocksdbjni[\w-]{0,40}\.(?:so|jnilib)\+0x'
    trouble:
      severity: critical
      title: {en: 'Java crashed in RocksDB, the library in which Nacos keeps its raft log', zh: 'Java 在 RocksDB（Nacos 保存 raft 日志的库）中崩溃'}
      cause: {en: 'After SIGILL, the CPU lacks an instruction that this build uses. After SIGSEGV, the library usually does not match the system (Alpine, or an image for another processor). After SIGBUS, a disk or /tmp is usually full.', zh: 'SIGILL 表示 CPU 不支持该版本使用的指令；SIGSEGV 多为该库与系统不匹配（Alpine，或镜像与处理器架构不符）；SIGBUS 多为磁盘或 /tmp 已满。'}
      remedy: {en: 'Run Nacos on a system with glibc, or in the official image for this processor, and check df -h /tmp. After SIGILL use another version of Nacos or a newer CPU; in a virtual machine pass the CPU features of the host through.', zh: '在带 glibc 的系统或与处理器架构一致的官方镜像中运行，并检查 df -h /tmp。若为 SIGILL，请换一个 Nacos 版本或更新的 CPU；虚拟机请开启 CPU 直通。'}
      unless: [application]
    source: {class: 'HotSpot', versions: 'all'}
    samples:
      - line: '# C  [librocksdbjni1234.so+0x1a2b]'
      - line: 'C  [librocksdbjni1234.jnilib+0x1a2b]'

  - id: reasons-start.crash
    says: {en: 'Java itself crashed', zh: 'Java 进程自身崩溃'}
    reason: '^.*(?:A fatal error has been detected by the Java Runtime|#  SIG(?:SEGV|BUS|ILL|FPE) \(0x)'
    trouble:
      severity: critical
      wraps: true
      title: {en: 'Java itself crashed', zh: 'Java 进程自身崩溃'}
      cause: {en: 'Native code failed, in Java or in the RocksDB that comes with Nacos. SIGILL or an illegal instruction means that this CPU cannot run that code. SIGBUS often means a full disk or /tmp, and SIGSEGV a library that does not match the system (Alpine).', zh: '本地代码出错，位于 Java 自身或 Nacos 自带的 RocksDB。SIGILL 或非法指令表示该 CPU 不支持这段代码；SIGBUS 多为磁盘或 /tmp 已满；SIGSEGV 多为依赖库与系统不匹配（Alpine）。'}
      remedy: {en: 'After an illegal instruction, try another version of Nacos or a newer CPU. Otherwise check the free disk space and install the latest update of this Java. "Problematic frame" in hs_err_pid….log names the library that crashed.', zh: '若为非法指令，请换一个 Nacos 版本或更新的 CPU；否则检查磁盘空间，并安装该 Java 的最新更新。hs_err_pid….log 中的 Problematic frame 指出了崩溃的库。'}
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: '# A fatal error has been detected by the Java Runtime Environment:'
      - line: '#  SIGSEGV (0xb) at pc=0x0000000000014e16, pid=7, tid=0x00007f'
      - line: '#  SIGBUS (0x7) at pc=0x0000000000014e16, pid=7'
      - line: '#  SIGILL (0x4) at pc=0x0000000000014e16, pid=7'
      - line: '#  SIGFPE (0x8) at pc=0x0000000000014e16, pid=7'
  - id: reasons-start.raft-taken
    says: {en: 'another process uses the raft data of this node', zh: '另一个进程正在使用本节点的 raft 数据'}
    reason: '^.*(?:While lock file: |lock hold by current process)'
    trouble:
      severity: critical
      title: {en: 'another process uses the raft data of this node', zh: '另一个进程正在使用本节点的 raft 数据'}
      cause: {en: 'An old server still runs, two servers on one host have the same nacos.home, or two containers share one volume.', zh: '旧的服务进程仍在运行、同一主机上两个服务端的 nacos.home 相同，或两个容器共用一个卷。'}
      remedy: {en: 'End the other process (jps -l shows it), then start the node again. Each node needs a data/ directory of its own, on a disk that can lock files: some NFS cannot.', zh: '结束另一个进程（用 jps -l 查看），再启动节点。每个节点需要独立的 data/ 目录，且所在磁盘支持文件锁（部分 NFS 不支持）。'}
      unless: [unattributed]
      see: https://github.com/alibaba/nacos/issues/8806
    source: {class: 'RocksDB', versions: '>=1.3.0'}
    samples:
      - line: 'org.rocksdb.RocksDBException: While lock file: /home/nacos/data/protocol/raft/naming_persistent_service/log/LOCK: Resource temporarily unavailable'
      - line: 'org.rocksdb.RocksDBException: lock hold by current process, acquire time 1700000000'
  - id: reasons-start.raft-damaged
    says: {en: 'the raft data are damaged', zh: 'raft 数据已损坏'}
    reason: '^.*(?:RocksDBException: (?:IO error|Corruption)|LogEntryCorruptedException|Corruption: (?:checksum|block|corrupted|bad|missing|truncated|IO error))'
    trouble:
      severity: critical
      title: {en: 'the raft data of {node} are damaged or cannot be accessed', zh: '{node} 的 raft 数据损坏或无法访问'}
      cause: {en: 'The host lost power or was forced off, its disk was full, or an older version of Nacos opened the data of a newer one.', zh: '主机异常断电、磁盘写满，或用旧版本打开了新版本的数据。'}
      remedy: {en: 'For "IO error", first check free space, permissions and the path in the line.', zh: '若为 IO error，先检查磁盘空间、权限和该行中的路径。'}
      last-resort: {risk: raft-node, en: 'Only if the log says that files are damaged', zh: '仅当日志提示文件损坏时'}
      unless: [unattributed]
      see: https://github.com/alibaba/nacos/issues/12881
    source: {class: 'RocksDB, JRaft', versions: '>=1.3.0'}
    samples:
      - line: 'org.rocksdb.RocksDBException: Corruption: file is too short'
      - line: 'org.rocksdb.RocksDBException: IO error: No such file or directory: While open a file for random read'
      - line: 'com.alipay.sofa.jraft.error.LogEntryCorruptedException: Corrupted log entry, index=42'
      - line: 'Corruption: checksum mismatch in file'
      - line: 'Corruption: block checksum mismatch'
      - line: 'Corruption: corrupted compressed block contents'
      - line: 'Corruption: bad record length'
      - line: 'Corruption: missing start of fragmented record'
      - line: 'Corruption: truncated record'
      - line: 'Corruption: IO error: No such file'
  - id: reasons-start.inotify
    says: {en: 'the system lets no program watch further files', zh: '系统的文件监视数量已达上限'}
    reason: '^.*User limit of inotify (?<name>instances|watches) reached'
    trouble:
      severity: critical
      title: {en: 'the system limit for watched files is reached', zh: '系统的文件监视数量已达上限'}
      cause: {en: 'Nacos watches conf/ for changes. Other programs on this host used up the inotify {name}.', zh: 'Nacos 需要监视 conf/ 目录，而本机其他程序已用尽 inotify {name}。'}
      remedy: {en: 'Run on the host: sysctl -w fs.inotify.max_user_instances=1024 fs.inotify.max_user_watches=524288', zh: '在宿主机执行：sysctl -w fs.inotify.max_user_instances=1024 fs.inotify.max_user_watches=524288'}
      unless: [unattributed]
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'java.io.IOException: User limit of inotify instances reached or too many open files'
        fields: {name: 'instances'}
      - line: 'java.io.IOException: User limit of inotify watches reached'
        fields: {name: 'watches'}
  - id: reasons-start.temporary-directory
    says: {en: 'temporary files cannot be written', zh: '无法写入临时文件'}
    reason: '^.*(?:Unable to create tempDir|The temporary upload location \[)'
    trouble:
      severity: critical
      title: {en: '{node} cannot write its temporary files', zh: '{node} 无法写入临时文件'}
      cause: {en: 'The directory of java.io.tmpdir is gone, full, or belongs to somebody else. Some systems clean /tmp while programs still use it.', zh: 'java.io.tmpdir 所指目录已被删除、写满或属于其他用户。有些系统会清理仍在使用的 /tmp。'}
      remedy: {en: 'See "df -h /tmp" and "ls -ld /tmp". Restart the node with -Djava.io.tmpdir=DIRECTORY in JAVA_OPT.', zh: '检查 df -h /tmp 和 ls -ld /tmp。在 JAVA_OPT 中设置 -Djava.io.tmpdir=目录 后重启。'}
    source: {class: 'Spring Boot, Tomcat', versions: 'all'}
    samples:
      - line: 'org.springframework.boot.web.server.WebServerException: Unable to create tempDir. java.io.tmpdir is set to /tmp'
      - line: 'java.io.IOException: The temporary upload location [/tmp/tomcat.8848/work] is not valid'
  - id: reasons-start.program-missing
    says: {en: 'Java does not find the program that it is to run', zh: 'Java 找不到要运行的程序'}
    reason: '^.*(?:Unable to access jarfile (?:\S{1,200})|Could not find or load main class|no main manifest attribute)'
    trouble:
      severity: critical
      title: {en: 'Java does not find the program that it should run', zh: 'Java 找不到要运行的程序'}
      cause: {en: 'The path is wrong, or you unpacked the source code of Nacos, which has no target/nacos-server.jar.', zh: '路径错误，或解压的是 Nacos 源码包，其中没有 target/nacos-server.jar。'}
      remedy: {en: 'For a Nacos server: download nacos-server-VERSION.tar.gz (not "Source code"), unpack it into a path without spaces and start bin/startup.sh there. For your own application check the path of the jar, and build it with spring-boot-maven-plugin (repackage).', zh: 'Nacos 服务端：下载 nacos-server-版本号.tar.gz（不是 Source code），解压到不含空格的路径，并在其中运行 bin/startup.sh。自己的应用：检查 jar 的路径，并用 spring-boot-maven-plugin（repackage）打包。'}
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'Error: Unable to access jarfile /opt/nacos/target/nacos-server.jar'
      - line: 'Error: Could not find or load main class com.alibaba.nacos.Nacos'
      - line: 'no main manifest attribute, in nacos-server.jar'
  - id: reasons-start.java-missing
    says: {en: 'there is no Java where the start script looks for it', zh: '启动脚本找不到 Java'}
    reason: '^.*(?:(?:java|javac): (?:(?:command )?not found|未找到命令)|/java: No such file or directory|请设置 ?JAVA_HOME|Please set the JAVA_HOME\W{0,8}$|We need java\(x64\)(?:\W{0,8}$|! jdk)|JAVA_HOME\W{3}.{0,40}java\(x64\)\W{0,8}$)'
    trouble:
      severity: critical
      title: {en: 'there is no Java where the start script looks for it', zh: '启动脚本找不到 Java'}
      cause: {en: 'JAVA_HOME is not set, or points to a Java that is gone.', zh: 'JAVA_HOME 未设置，或指向已不存在的 Java。'}
      remedy: {en: 'Install a 64-bit JDK (17 for Nacos 3.x, else 8) and set it for this user: export JAVA_HOME=/usr/lib/jvm/… In a container, JAVA and JAVA_HOME must match the Java in the image.', zh: '需使用 64 位 JDK。安装 Java（Nacos 3.x 为 17，其余为 8），并为当前用户设置 export JAVA_HOME=/usr/lib/jvm/…容器中 JAVA 和 JAVA_HOME 必须与镜像里的 Java 一致。'}
    source: {class: 'startup.sh', versions: 'all'}
    samples:
      - line: 'ERROR: Please set the JAVA_HOME variable in your environment, We need java(x64)! jdk8 or later is better! !!'
      - line: 'JAVA_HOME ... java(x64)'
      - line: 'Please set the JAVA_HOME'
      - line: 'We need java(x64)'
      - line: './startup.sh: line 123: java: command not found'
      - line: '/bin/sh: 1: java: not found'
      - line: './startup.sh: line 111: javac: command not found'
      - line: 'startup.sh: line 140: /usr/java/jdk8/bin/java: No such file or directory'
      - line: '请设置JAVA_HOME'
      - line: '-bash: java: 未找到命令'
  - id: reasons-start.line-ends
    says: {en: 'the start script has the line ends of Windows', zh: '启动脚本是 Windows 换行符'}
    reason: '^.*(?:\$''\\r'': command not found|/bin/(?:ba)?sh\^M|syntax error near unexpected token `\$''\{?\\r)'
    trouble:
      severity: critical
      title: {en: 'the start script has Windows line endings', zh: '启动脚本是 Windows 换行符'}
      cause: {en: 'It was edited or unpacked on Windows, and the shell cannot handle the carriage returns.', zh: '脚本在 Windows 上编辑或解压过，shell 无法处理回车符。'}
      remedy: {en: 'Remove them: sed -i ''s/\r$//'' bin/*.sh conf/*.conf', zh: '去除回车符：sed -i ''s/\r$//'' bin/*.sh conf/*.conf'}
    source: {class: 'startup.sh', versions: 'all'}
    samples:
      - line: './startup.sh: line 2: $''\r'': command not found'
      - line: '-bash: ./startup.sh: /bin/bash^M: bad interpreter: No such file or directory'
      - line: 'bash: /bin/sh^M: bad interpreter'
      - line: './startup.sh: line 21: syntax error near unexpected token `$''{\r'''''
  - id: reasons-start.deployment-type
    says: {en: 'the console does not know its type of deployment', zh: '控制台不知道自己的部署类型'}
    reason: '^.*(?:required a bean of type|No qualifying bean of type) ''com\.alibaba\.nacos\.console\.handler\.(?!ai\.)(?:[a-z]{1,20}\.){0,3}(?<name>\w{1,40}Handler)'''
    trouble:
      severity: critical
      title: {en: 'the console has no {name} for this type of deployment', zh: '控制台在当前部署类型下缺少 {name}'}
      cause: {en: 'nacos.deployment.type is empty or does not reach Java, for example with an old application.properties or an image that does not pass it on. The console creates its handlers only for merged and console.', zh: 'nacos.deployment.type 为空或没有传给 Java，例如沿用了旧的 application.properties，或镜像没有传递该参数。控制台只在取值为 merged 或 console 时创建这些处理器。'}
      remedy: {en: 'Set nacos.deployment.type=merged in conf/application.properties, or -Dnacos.deployment.type=merged in JAVA_OPT. For a console that runs apart from the server the value is console (startup.sh -d console). If it is set, try a start without -f.', zh: '在 conf/application.properties 中设置 nacos.deployment.type=merged，或在 JAVA_OPT 中加入 -Dnacos.deployment.type=merged。控制台独立部署时取值为 console（startup.sh -d console）。若已设置，尝试不带 -f 启动。'}
    source: {class: 'EnabledInnerHandler, EnabledRemoteHandler', versions: '>=3.0.0'}
    samples:
      - line: 'No qualifying bean of type ''com.alibaba.nacos.console.handler.HealthHandler'' available'
        fields: {name: 'HealthHandler'}
      - line: 'Parameter 0 of constructor in a.B required a bean of type ''com.alibaba.nacos.console.handler.core.NamespaceHandler'' that could not be found.'
        fields: {name: 'NamespaceHandler'}
  - id: reasons-start.function-off
    says: {en: 'a part of Nacos is missing that another part needs', zh: 'Nacos 缺少一个被其他部分依赖的模块'}
    reason: '^.*(?:required a bean of type ''|No qualifying bean of type ''|required a single bean, but .{0,40}'')(?<name>com\.alibaba\.nacos\.(?!client|api|spring|boot)[\w.$]{1,200})'''
    trouble:
      severity: critical
      title: {en: 'a part of Nacos is missing that another part needs', zh: 'Nacos 缺少一个被其他部分依赖的模块'}
      cause: {en: '{name} is not there. Either it is switched off (-f naming or -f config, nacos.extension settings), or this version lacks it when server and console run separately (-d server, -d console).', zh: '缺少 {name}：要么被关闭了（-f naming、-f config 或 nacos.extension 配置），要么该版本在服务端与控制台分开部署（-d server、-d console）时缺少它。'}
      remedy: {en: 'If you set nacos.extension.ai.enabled=false, remove that setting. In 3.x check that nacos.deployment.type is set (merged, server or console). Try a start without -f (in containers FUNCTION_MODE=all), and with the jar files of only one version in plugins/. If it starts only this way, try another version.', zh: '若设置了 nacos.extension.ai.enabled=false，请去掉。3.x 中确认已设置 nacos.deployment.type（merged、server 或 console）。尝试不带 -f 启动（容器中设 FUNCTION_MODE=all），并确保 plugins/ 中只有同一版本的 jar。若只有这样才能启动，请换用其他版本。'}
    source: {class: 'Spring Boot', versions: 'all'}
    samples:
      - line: 'Parameter 0 of constructor in com.alibaba.nacos.ai.A required a bean of type ''com.alibaba.nacos.config.server.B'' that could not be found.'
        fields: {name: 'com.alibaba.nacos.config.server.B'}
      - line: 'org.springframework.beans.factory.NoSuchBeanDefinitionException: No qualifying bean of type ''com.alibaba.nacos.naming.core.A'' available'
        fields: {name: 'com.alibaba.nacos.naming.core.A'}
      - line: 'Field a in b required a single bean, but ''com.alibaba.nacos.core.C'' was found'
        fields: {name: 'com.alibaba.nacos.core.C'}
    refuses:
      - 'Field a in b required a bean of type ''com.alibaba.nacos.client.A'' that could not be found.'
      - 'Field a in b required a bean of type ''com.alibaba.nacos.api.A'' that could not be found.'
      - 'Field a in b required a bean of type ''com.alibaba.nacos.spring.A'' that could not be found.'
      - 'Field a in b required a bean of type ''com.alibaba.nacos.boot.A'' that could not be found.'
  - id: reasons-start.deployment
    says: {en: 'the deployment type is unknown', zh: '部署类型无法识别'}
    reason: '^.*Unsupported nacos deployment type (?<name>\S{1,64})'
    trouble:
      severity: critical
      title: {en: 'Nacos does not know the deployment type {name}', zh: 'Nacos 不识别部署类型 {name}'}
      cause: {en: 'nacos.deployment.type accepts merged, server or console.', zh: 'nacos.deployment.type 只能是 merged、server 或 console。'}
      remedy: {en: 'Correct it in conf/application.properties or after -d of the start script; without it everything runs in one process.', zh: '在 conf/application.properties 或启动脚本的 -d 参数中修正；不设置时全部运行在一个进程中。'}
    source: {class: 'NacosBootstrap', versions: '>=3.0.0'}
    samples:
      - line: 'java.lang.IllegalArgumentException: Unsupported nacos deployment type all'
        fields: {name: 'all'}
  - id: reasons-start.member-lookup
    says: {en: 'the node runs in cluster mode without conf/cluster.conf, and gets no member list from an address server', zh: '节点以集群模式运行但没有 conf/cluster.conf，也未能从地址服务器取得成员列表'}
    reason: '^.*\[serverlist\] (?:exception, error :|failed to get serverlist, error code )(?!.{0,2000}(?:Too many open files|No space left on device|OutOfMemoryError))'
    trouble:
      severity: critical
      title: {en: 'the node runs in cluster mode without conf/cluster.conf, and gets no member list from an address server', zh: '节点以集群模式运行但没有 conf/cluster.conf，也未能从地址服务器取得成员列表'}
      cause: {en: 'Nacos starts as a cluster by default. Without cluster.conf it asks an address server, by default one that exists only inside Alibaba. The network error follows from that.', zh: 'Nacos 默认以集群模式启动。没有 cluster.conf 时会访问地址服务器，默认地址只存在于阿里内部。网络错误由此而来。'}
      remedy: {en: 'For a single server start with bash startup.sh -m standalone (Windows: startup.cmd -m standalone, containers: MODE=standalone, IDE: -Dnacos.standalone=true). For a cluster list all nodes in conf/cluster.conf. Only if you run an address server, check address.server.domain and address.server.port.', zh: '单机请用 bash startup.sh -m standalone 启动（Windows：startup.cmd -m standalone；容器：MODE=standalone，IDE：-Dnacos.standalone=true）。集群请在 conf/cluster.conf 中列出所有节点。只有自建了地址服务器时，才需检查 address.server.domain 与 address.server.port。'}
      in-cluster: {en: 'For a cluster list all nodes in conf/cluster.conf. Only if you run an address server, check address.server.domain and address.server.port.', zh: '集群请在 conf/cluster.conf 中列出所有节点。只有自建了地址服务器时，才需检查 address.server.domain 与 address.server.port。'}
    source: {class: 'AddressServerMemberLookup', versions: '>=1.3.0'}
    samples:
      - line: '[serverlist] exception, error : caused: Read timed out;'
      - line: '[serverlist] failed to get serverlist, error code 502'
    refuses:
      - '[serverlist] exception for analyzeClusterConf, error : bad line'
      - '[serverlist] exception, error : caused: Read timed out;: Too many open files'
      - '[serverlist] exception, error : caused: Read timed out;: No space left on device'
      - '[serverlist] exception, error : caused: Read timed out;: java.lang.OutOfMemoryError: Java heap space'
  - id: reasons-start.address-server
    says: {en: 'no address of a server is set, so the default of Alibaba is asked', zh: '没有配置服务端地址，因此访问了阿里内部的默认地址'}
    reason: '^.*(?:jmenv\.tbsite\.net|cannot get serverlist, so exit)'
    trouble:
      severity: critical
      follows: [reasons-start.member-lookup]
      title: {en: 'no server address is set, so Nacos uses Alibaba''s default address server', zh: '没有配置服务端地址，因此访问了阿里内部的默认地址'}
      cause: {en: 'A node without cluster.conf, or a client without a server address, asks http://jmenv.tbsite.net:8080, which exists only inside Alibaba.', zh: '没有 cluster.conf 的节点，或没有配置服务端地址的客户端，会访问 http://jmenv.tbsite.net:8080，而它只存在于阿里内部。'}
      remedy: {en: 'On a server list all nodes in conf/cluster.conf, or start it with bash startup.sh -m standalone (sh may not do). In a client set serverAddr (spring.cloud.nacos.discovery.server-addr and spring.cloud.nacos.config.server-addr).', zh: '服务端：在 conf/cluster.conf 中列出所有节点，或用 bash startup.sh -m standalone 启动（用 sh 可能无效）。客户端：设置 serverAddr（spring.cloud.nacos.discovery.server-addr 与 spring.cloud.nacos.config.server-addr）。'}
      in-cluster: {en: 'List all members in conf/cluster.conf on every node (in containers NACOS_SERVERS), each with the address that it announces.', zh: '在每个节点的 conf/cluster.conf（容器中为 NACOS_SERVERS）中列出全部成员，地址须与各节点自报的一致。'}
    source: {class: 'AddressServerMemberLookup', versions: 'all'}
    samples:
      - line: 'java.net.UnknownHostException: jmenv.tbsite.net'
      - line: 'com.alibaba.nacos.api.exception.NacosException: cannot get serverlist, so exit.'
  - id: reasons-start.disk-broken
    says: {en: 'reading or writing failed, usually on a disk', zh: '读写失败，通常是磁盘问题'}
    reason: '^.*(?:Input/output error|Stale (?:NFS )?file handle|Transport endpoint is not connected)'
    trouble:
      severity: critical
      title: {en: '{node} could not read or write, usually because a disk or a network drive fails', zh: '{node} 读写失败，通常是磁盘或网络存储故障'}
      cause: {en: 'The disk is broken, or a network drive was cut off. The most recent writes may be lost.', zh: '磁盘损坏或网络存储断开。最近写入的内容可能丢失。'}
      remedy: {en: 'See "dmesg | tail" on the host. If it shows errors of the disk that holds Nacos, move the nacos directory to a healthy disk and start the node again. If the line names a connection and no file, the other end has closed it.', zh: '在主机上查看 dmesg | tail。若 Nacos 所在磁盘报错，请把 nacos 目录移到正常的磁盘后重新启动。若该行提到的是连接而不是文件，则是对端已关闭连接。'}
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'java.io.IOException: Input/output error'
      - line: 'java.io.IOException: Stale file handle'
      - line: 'java.io.IOException: Stale NFS file handle'
      - line: 'java.io.IOException: Transport endpoint is not connected'
  - id: reasons-start.no-library-for-cpu
    says: {en: 'RocksDB has no library for this processor or this Java', zh: 'RocksDB 没有适用于该处理器或该 Java 的库'}
    reason: '^.*Cannot determine JNI library name for ARCH='
    trouble:
      severity: critical
      title: {en: 'RocksDB has no library for this processor or this Java', zh: 'RocksDB 没有适用于该处理器或该 Java 的库'}
      cause: {en: 'Java has 32 bits, or the RocksDB of this Nacos was not built for this processor.', zh: 'Java 是 32 位的，或该 Nacos 自带的 RocksDB 不支持此处理器。'}
      remedy: {en: 'See "java -version", and point JAVA_HOME to a 64-bit JDK. On ARM use a current Nacos.', zh: '查看 java -version，并让 JAVA_HOME 指向 64 位 JDK。ARM 平台请使用较新的 Nacos。'}
      unless: [unattributed]
    source: {class: 'RocksDB', versions: 'all'}
    samples:
      - line: 'java.lang.UnsupportedOperationException: Cannot determine JNI library name for ARCH=''x86'' OS=''windows 10'''
