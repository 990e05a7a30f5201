# reasons-config-start.yml: why the start script or Java ends before Nacos runs: Linux, macOS, Windows, systemd
patterns:
  - id: reasons-config-start.file-mounted
    says: {en: 'a file of Nacos is mounted by itself, so the start script cannot change it', zh: '单独挂载的配置文件无法被启动脚本修改'}
    reason: '^.*sed: cannot rename (?<name>\S{1,200}): Device or resource busy'
    trouble:
      severity: critical
      title: {en: 'application.properties is mounted as a single file, so the start script cannot change it', zh: 'application.properties 以单个文件挂载，启动脚本无法修改'}
      cause: {en: 'sed writes a new file ({name}) and puts it in place of the old one. That is not possible for a mounted file.', zh: 'sed 会生成新文件（{name}）再替换旧文件，而挂载的文件不能被替换。'}
      remedy: {en: 'Mount the whole directory conf/ with all of its files, or set the values before: NACOS_AUTH_TOKEN, NACOS_AUTH_IDENTITY_KEY and NACOS_AUTH_IDENTITY_VALUE.', zh: '挂载包含全部文件的整个 conf/ 目录，或提前设置好相应的值：NACOS_AUTH_TOKEN、NACOS_AUTH_IDENTITY_KEY、NACOS_AUTH_IDENTITY_VALUE。'}
    source: {class: 'sed', versions: 'all'}
    samples:
      - line: 'sed: cannot rename /home/nacos/conf/sedAbc123: Device or resource busy'
        fields: {name: '/home/nacos/conf/sedAbc123'}
  - id: reasons-config-start.file-not-writable
    says: {en: 'the start script may not write into conf/', zh: '启动脚本没有 conf/ 目录的写权限'}
    reason: '^.*sed: couldn''t open temporary file (?<name>\S{1,200}): (?:Permission denied|Read-only file system)'
    trouble:
      severity: critical
      title: {en: 'the start script is not allowed to write to conf/', zh: '启动脚本没有 conf/ 目录的写权限'}
      cause: {en: 'The script wants to store the keys for logins there ({name}), but the directory belongs to somebody else or is mounted read-only, as from a ConfigMap.', zh: '它需要在其中写入鉴权密钥（{name}），但目录属于其他用户或以只读方式挂载（例如 ConfigMap）。'}
      remedy: {en: 'Write nacos.core.auth.plugin.nacos.token.secret.key and nacos.core.auth.server.identity.key and .value into application.properties yourself: then the script changes nothing.', zh: '自行在 application.properties 中写好 nacos.core.auth.plugin.nacos.token.secret.key 以及 nacos.core.auth.server.identity.key 和 .value，脚本便不再修改该文件。'}
    source: {class: 'sed', versions: 'all'}
    samples:
      - line: 'sed: couldn''t open temporary file /home/nacos/conf/sedAbC123: Permission denied'
        fields: {name: '/home/nacos/conf/sedAbC123'}
      - line: 'sed: couldn''t open temporary file /home/nacos/conf/sedAbC123: Read-only file system'
        fields: {name: '/home/nacos/conf/sedAbC123'}
  - id: reasons-config-start.settings-gone
    says: {en: 'the settings file of Nacos is missing', zh: 'Nacos 的配置文件缺失'}
    reason: '^.*(?:sed: can''t read|grep:) (?<name>\S{1,200}conf/application\.properties): No such file'
    trouble:
      severity: critical
      title: {en: 'the settings file {name} is missing', zh: '配置文件 {name} 缺失'}
      cause: {en: 'An empty directory was mounted over conf/. A mount hides what the image has there.', zh: '把空目录挂载到了 conf/，镜像中原有的文件因此不可见。'}
      remedy: {en: 'Copy the files out of the image first: docker cp CONTAINER:/home/nacos/conf ./conf. Then mount ./conf.', zh: '先从镜像中复制文件：docker cp 容器:/home/nacos/conf ./conf，再挂载 ./conf。'}
    source: {class: 'startup.sh', versions: 'all'}
    samples:
      - line: 'sed: can''t read /home/nacos/conf/application.properties: No such file or directory'
        fields: {name: '/home/nacos/conf/application.properties'}
      - line: 'grep: /opt/nacos/conf/application.properties: No such file or directory'
        fields: {name: '/opt/nacos/conf/application.properties'}
  - id: reasons-config-start.settings-location
    says: {en: 'a settings file that the start command names does not exist', zh: '启动命令指定的配置文件不存在'}
    reason: '^.*Config data location ''(?<name>file:(?!/[c-h]/)[^'']{1,200})'' (?:cannot be found|does not exist)'
    trouble:
      severity: critical
      title: {en: 'the settings file {name} does not exist', zh: '配置文件 {name} 不存在'}
      cause: {en: 'The start command names it (spring.config.location or additional-location). A directory needs a slash at its end.', zh: '启动命令中指定了该文件（spring.config.location 或 additional-location）。目录必须以斜杠结尾。'}
      remedy: {en: 'Create the file, or write "optional:" in front: --spring.config.additional-location=optional:file:/home/nacos/conf/', zh: '创建该文件，或在前面加 optional: ，例如 --spring.config.additional-location=optional:file:/home/nacos/conf/'}
    source: {class: 'Spring Boot', versions: 'all'}
    samples:
      - line: 'Config data location ''file:/home/nacos/init.d/custom.properties'' cannot be found'
        fields: {name: 'file:/home/nacos/init.d/custom.properties'}
      - line: 'Config data location ''file:/home/nacos/conf/custom.properties'' does not exist'
        fields: {name: 'file:/home/nacos/conf/custom.properties'}
  - id: reasons-config-start.token-not-base64
    says: {en: 'the secret key for logins is not Base64', zh: '登录令牌密钥不是 Base64'}
    reason: '^.*base64: invalid input'
    trouble:
      severity: critical
      title: {en: 'the secret key for logins is not Base64', zh: '登录令牌密钥不是 Base64'}
      cause: {en: 'The start script decodes nacos.core.auth.plugin.nacos.token.secret.key to see how long it is, and that failed.', zh: '启动脚本会解码 nacos.core.auth.plugin.nacos.token.secret.key 以检查长度，但解码失败。'}
      remedy: {en: 'Make one by openssl rand -base64 48 | tr -d ''\n'' and paste it when the script asks, without spaces.', zh: '用 openssl rand -base64 48 | tr -d ''\n'' 生成，在脚本询问时粘贴，不含空格。'}
      unless: [unattributed]
    source: {class: 'base64', versions: 'all'}
    samples:
      - line: 'base64: invalid input'
  - id: reasons-config-start.no-javac
    says: {en: 'JAVA_HOME is not set and there is no JDK, so the start script guesses', zh: '未设置 JAVA_HOME 且没有 JDK，启动脚本只能猜测'}
    reason: '^.*(?:which: no javac in|(?:dirname|readlink): (?:missing operand|缺少操作数))'
    trouble:
      severity: notice
      follows: [reasons-start.java-missing, start-out.no-java]
      title: {en: 'JAVA_HOME is not set and there is no JDK, so the start script guesses', zh: '未设置 JAVA_HOME 且没有 JDK，启动脚本只能猜测'}
      cause: {en: 'It looks for javac, which a JRE does not have. Harmless if Nacos starts; some versions stop here.', zh: '脚本通过 javac 查找 Java，而 JRE 中没有它。若 Nacos 正常启动则无害，部分版本会在此停止。'}
      remedy: {en: 'Set it before the start: export JAVA_HOME=$(dirname $(dirname $(readlink -f $(which java))))', zh: '启动前设置：export JAVA_HOME=$(dirname $(dirname $(readlink -f $(which java))))'}
      unless: [application]
    source: {class: 'startup.sh', versions: 'all'}
    samples:
      - line: 'which: no javac in (/usr/local/bin:/usr/bin)'
      - line: 'dirname: missing operand'
      - line: 'readlink: missing operand'
      - line: 'readlink: 缺少操作数'
  - id: reasons-config-start.macos-readlink
    says: {en: 'the start script uses a command that macOS does not know in this form', zh: '启动脚本使用了 macOS 不支持的命令参数'}
    reason: '^.*(?:readlink: illegal option -- f|usage: readlink \[)'
    trouble:
      severity: notice
      title: {en: 'the start script uses a command that macOS does not know in this form', zh: '启动脚本使用了 macOS 不支持的命令参数'}
      cause: {en: 'It searches for Java because JAVA_HOME is not set.', zh: '因为没有设置 JAVA_HOME，脚本在查找 Java。'}
      remedy: {en: 'Run: export JAVA_HOME=$(/usr/libexec/java_home), then start again.', zh: '执行 export JAVA_HOME=$(/usr/libexec/java_home) 后重新启动。'}
    source: {class: 'startup.sh', versions: 'all'}
    samples:
      - line: 'readlink: illegal option -- f'
      - line: 'usage: readlink [-n] [file ...]'
  - id: reasons-config-start.no-server-vm
    says: {en: 'this Java cannot run with -server, so the program does not start', zh: '该 Java 不支持 -server，程序无法启动'}
    reason: '^.*missing .{1,3}server.{1,3} JVM at'
    trouble:
      severity: critical
      title: {en: 'this Java cannot run with -server, so the program does not start', zh: '该 Java 不支持 -server，程序无法启动'}
      cause: {en: 'It is a 32-bit JRE, which has only the client VM.', zh: '它是 32 位的 JRE，只带有 client 虚拟机。'}
      remedy: {en: 'Install a 64-bit JDK (17 for Nacos 3.x, else 8), point JAVA_HOME to it and open a new window.', zh: '安装 64 位 JDK（Nacos 3.x 为 17，其余为 8），让 JAVA_HOME 指向它，并打开新窗口。'}
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'Error: missing `server'' JVM at `C:\Java\jre8\bin\server\jvm.dll''.'
  - id: reasons-config-start.java-broken
    says: {en: 'the installed Java is incomplete', zh: '已安装的 Java 不完整'}
    reason: '^.*(?:Error: [Cc]ould not find (?:libjava\.so|Java SE Runtime Environment|java\.dll)|Error: dl failure on line \d)'
    trouble:
      severity: critical
      title: {en: 'the installed Java is incomplete', zh: '已安装的 Java 不完整'}
      cause: {en: 'Only its program "java" was copied or linked, or files are missing after an update.', zh: '只复制或链接了 java 程序本身，或更新后文件缺失。'}
      remedy: {en: 'Install Java again as a package (17 for Nacos 3.x, else 8) and point JAVA_HOME to its directory, the one above bin/.', zh: '重新安装完整的 Java（Nacos 3.x 为 17，其余为 8），并把 JAVA_HOME 指向 bin/ 的上级目录。'}
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'Error: could not find libjava.so'
      - line: 'Error: Could not find Java SE Runtime Environment.'
      - line: 'Error: Could not find java.dll'
      - line: 'Error: dl failure on line 894'
  - id: reasons-config-start.java-linkage
    says: {en: 'this Java is too old for the program', zh: '该 Java 版本过低，无法运行此程序'}
    reason: '^.*(?:LinkageError occurred while loading main class|时出现 LinkageError)'
    trouble:
      severity: critical
      title: {en: 'this Java is too old for the program', zh: '该 Java 版本过低，无法运行此程序'}
      cause: {en: 'Nacos 3.x needs Java 17, and an older one cannot read its classes.', zh: 'Nacos 3.x 需要 Java 17，旧版本无法读取其类文件。'}
      remedy: {en: 'See "java -version". Install Java 17, point JAVA_HOME to it and start again; or use Nacos 2.x with Java 8.', zh: '用 java -version 查看版本。安装 Java 17 并设置 JAVA_HOME 后重新启动；或在 Java 8 上使用 Nacos 2.x。'}
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'Error: LinkageError occurred while loading main class com.alibaba.nacos.bootstrap.NacosBootstrap'
      - line: '错误: 加载主类 com.alibaba.nacos.bootstrap.NacosBootstrap 时出现 LinkageError'
  - id: reasons-config-start.two-collectors
    says: {en: 'two ways of garbage collection are set for Java, so it does not start', zh: '为 Java 指定了两种垃圾回收器，导致无法启动'}
    reason: '^.*(?:Conflicting collector combinations in option list|Multiple garbage collectors selected)'
    trouble:
      severity: critical
      title: {en: 'two garbage collectors are set for Java, so it does not start', zh: '为 Java 指定了两种垃圾回收器，导致无法启动'}
      cause: {en: 'An option such as -XX:+UseG1GC was added in JAVA_OPT, while the start script sets another one.', zh: 'JAVA_OPT 中加了 -XX:+UseG1GC 之类的参数，而启动脚本已指定另一种。'}
      remedy: {en: 'Take one of the two out of bin/startup.sh (for Java 8 -XX:+UseConcMarkSweepGC is there) or out of JAVA_OPT.', zh: '从 bin/startup.sh（Java 8 时其中有 -XX:+UseConcMarkSweepGC）或 JAVA_OPT 中去掉一个。'}
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'Conflicting collector combinations in option list; please refer to the release notes for the combinations allowed'
      - line: 'Multiple garbage collectors selected'
  - id: reasons-config-start.option-old
    says: {en: 'Java reports an option from older versions; harmless', zh: 'Java 提示旧版本参数，无害'}
    reason: '^.*(?:ignoring option \w{3,40}=?\w{0,20}; support was removed|Option \w{3,40} was deprecated in version|-Xloggc is deprecated)'
    trouble:
      severity: info
      title: {en: 'Java reports an option from older versions; harmless', zh: 'Java 提示旧版本参数，无害'}
      cause: {en: 'The start script sets options for more than one version of Java, and this one ignores some.', zh: '启动脚本兼顾多个 Java 版本，当前版本会忽略其中一些参数。'}
      remedy: {en: 'There is nothing to do.', zh: '无需处理。'}
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'OpenJDK 64-Bit Server VM warning: ignoring option PermSize=128m; support was removed in 8.0'
      - line: 'OpenJDK 64-Bit Server VM warning: Option UseConcMarkSweepGC was deprecated in version 9.0 and will likely be removed in a future release.'
      - line: '[0.001s][warning][gc] -Xloggc is deprecated. Will use -Xlog:gc:/home/nacos/logs/nacos_gc.log instead.'
  - id: reasons-config-start.windows-line-long
    says: {en: 'Windows refuses the start command because it is too long', zh: 'Windows 因命令过长拒绝执行启动命令'}
    reason: '^.*(?:The input line is too long|命令行太长)'
    trouble:
      severity: critical
      unless: [unattributed]
      title: {en: 'Windows refuses the start command because it is too long', zh: 'Windows 因命令过长拒绝执行启动命令'}
      cause: {en: 'The path of Nacos is long, or startup.cmd was run again and again in one window: PATH and JAVA_OPT grow each time.', zh: 'Nacos 的路径过长，或在同一窗口反复运行 startup.cmd，使 PATH 和 JAVA_OPT 不断变长。'}
      remedy: {en: 'Open a new window and start there. If this continues, unpack Nacos into a short path such as C:\nacos.', zh: '打开新窗口启动。若仍报错，把 Nacos 解压到较短的路径，例如 C:\nacos。'}
    source: {class: 'Windows', versions: 'all'}
    samples:
      - line: 'The input line is too long.'
      - line: '命令行太长。'
  - id: reasons-config-start.go-cache-directory
    says: {en: 'the Go client cannot make its cache directory', zh: 'Go 客户端无法创建缓存目录'}
    reason: '^.*make dir failed, dir path (?<name>[^,]{1,200}), err: '
    trouble:
      severity: warning
      title: {en: 'the Go client cannot make its cache directory {name}', zh: 'Go 客户端无法创建缓存目录 {name}'}
      cause: {en: 'The path does not exist or may not be written. Without it the client has no copy for when Nacos is down.', zh: '该路径不存在或不可写。没有它，Nacos 不可用时客户端就没有本地副本。'}
      remedy: {en: 'Create it, or set CacheDir in ClientConfig to an absolute path that the program may write.', zh: '请创建该目录，或把 ClientConfig 的 CacheDir 设为程序可写的绝对路径。'}
    source: {class: 'nacos-sdk-go', versions: 'all'}
    samples:
      - line: 'make dir failed, dir path ./cache/config, err: mkdir ./cache: file exists'
        fields: {name: './cache/config'}
  - id: reasons-config-start.windows-path
    says: {en: 'Windows does not find a path of the start command', zh: 'Windows 找不到启动命令中的路径'}
    reason: '^(?!.*\berr: ?open ).*(?<!\()(?<!log: )(?:The system cannot find the path specified|系统找不到指定的路径|The filename, directory name, or volume label syntax is incorrect|文件名、目录名或卷标语法不正确)'
    trouble:
      severity: critical
      unless: [unattributed]
      title: {en: 'Windows does not find a path of the start command', zh: 'Windows 找不到启动命令中的路径'}
      cause: {en: 'JAVA_HOME points to a Java that is gone, or the path of Nacos has a space, a bracket or Chinese characters in it.', zh: 'JAVA_HOME 指向的 Java 已不存在，或 Nacos 的路径含有空格、括号或中文。'}
      remedy: {en: 'See "echo %JAVA_HOME%": that directory must contain bin\java.exe. Set it without quotes, unpack Nacos into a path like C:\nacos and open a new window.', zh: '执行 echo %JAVA_HOME%，其下应有 bin\java.exe。设置时不加引号，把 Nacos 解压到 C:\nacos 之类的路径，并打开新窗口。'}
    source: {class: 'Windows', versions: 'all'}
    samples:
      - line: 'The system cannot find the path specified.'
      - line: '系统找不到指定的路径。'
      - line: 'The filename, directory name, or volume label syntax is incorrect.'
      - line: '文件名、目录名或卷标语法不正确。'
    refuses:
      - 'org.rocksdb.RocksDBException: Failed to create a directory: D:\工具\nacos\data\protocol\raft\nacos_config\log: 系统找不到指定的路径。'
      - 'java.io.FileNotFoundException: D:\nacos\conf\application.properties (系统找不到指定的路径。)'
      - 'failed to read config cache file:D:\shop\cache,err:open D:\shop\cache: The system cannot find the path specified.'
  - id: reasons-config-start.windows-scripts-off
    says: {en: 'PowerShell may not run scripts on this host', zh: '本机禁止 PowerShell 运行脚本'}
    reason: '^.*(?:running scripts is disabled on this system|在此系统上禁止运行脚本)'
    trouble:
      severity: critical
      title: {en: 'PowerShell is not allowed to run scripts on this host', zh: '本机禁止 PowerShell 运行脚本'}
      cause: {en: 'This is the default in Windows. Nacos does not need PowerShell.', zh: '这是 Windows 的默认设置，而 Nacos 并不需要 PowerShell 脚本。'}
      remedy: {en: 'Use cmd instead: cmd /c "bin\startup.cmd -m standalone"', zh: '改用 cmd：cmd /c "bin\startup.cmd -m standalone"'}
    source: {class: 'Windows', versions: 'all'}
    samples:
      - line: 'File C:\nacos\start.ps1 cannot be loaded because running scripts is disabled on this system.'
      - line: '无法加载文件 C:\nacos\start.ps1，因为在此系统上禁止运行脚本。'
  - id: reasons-config-start.script-not-there
    says: {en: 'the start script is not in this directory', zh: '当前目录中没有启动脚本'}
    reason: '^.*(?:startup|shutdown)\.(?:sh|cmd): (?:No such file or directory|(?:command )?not found|没有那个文件或目录|未找到命令)'
    trouble:
      severity: critical
      title: {en: 'the start script is not in this directory', zh: '当前目录中没有启动脚本'}
      cause: {en: 'It is in bin/ of Nacos, and the shell runs it only with a path in front.', zh: '脚本在 Nacos 的 bin/ 目录中，执行时需要写明路径。'}
      remedy: {en: 'cd into the directory of Nacos, then: bash bin/startup.sh -m standalone. If bin/ has no startup.sh, the source code was downloaded: take nacos-server-VERSION.tar.gz.', zh: '进入 Nacos 目录后执行 bash bin/startup.sh -m standalone。若 bin/ 中没有 startup.sh，说明下载的是源码包，请改用 nacos-server-版本号.tar.gz。'}
    source: {class: 'shell', versions: 'all'}
    samples:
      - line: '-bash: ./startup.sh: No such file or directory'
      - line: 'bash: startup.sh: command not found'
      - line: '-bash: startup.sh: 未找到命令'
      - line: 'bash: ./shutdown.sh: 没有那个文件或目录'
      - line: 'sh: 1: startup.cmd: not found'
  - id: reasons-config-start.not-running
    says: {en: 'there was no Nacos to stop', zh: '没有正在运行的 Nacos'}
    reason: '^.*No nacosServer running'
    trouble:
      severity: info
      title: {en: 'there was no Nacos to stop', zh: '没有正在运行的 Nacos'}
      cause: {en: 'The stop script looks for a process of the same directory and found none: it had ended before, or was started from another path.', zh: '停止脚本按所在目录查找进程但没有找到：它已结束，或从其他路径启动。'}
      remedy: {en: 'Check with "jps -l" or "ps -ef | grep nacos" whether one runs elsewhere, and end it by its process id: kill PID', zh: '用 jps -l 或 ps -ef | grep nacos 查看是否有其他路径启动的进程，用 kill 进程号 结束。'}
    source: {class: 'shutdown.sh', versions: 'all'}
    samples:
      - line: 'No nacosServer running.'
  - id: reasons-config-start.log-file-other
    says: {en: 'this version writes its start log to another file', zh: '该版本的启动日志写在其他文件中'}
    reason: '^.*tail: cannot open ''(?<name>[^'']{0,200}start\.out)'''
    trouble:
      severity: notice
      title: {en: '{name} does not exist; 3.x writes logs/startup.log', zh: '{name} 不存在，3.x 写入 logs/startup.log'}
      cause: {en: 'Up to 2.x the start script writes logs/start.out, in 3.0 and later logs/startup.log.', zh: '2.x 及以前写入 logs/start.out，3.0 起写入 logs/startup.log。'}
      remedy: {en: 'tail -f logs/startup.log logs/nacos.log', zh: '执行 tail -f logs/startup.log logs/nacos.log'}
    source: {class: 'startup.sh', versions: 'all'}
    samples:
      - line: 'tail: cannot open ''/opt/nacos/logs/start.out'' for reading: No such file or directory'
        fields: {name: '/opt/nacos/logs/start.out'}
  - id: reasons-config-start.script-blank
    says: {en: 'the start script stumbles over a space in a path or setting', zh: '启动脚本因路径或设置中的空格出错'}
    reason: '^.*\.sh: (?:line )?\d{1,6}: \[: (?:too many arguments|missing `\]''|.{1,100}binary operator expected)'
    trouble:
      severity: critical
      title: {en: 'the start script fails on a space in a path or setting', zh: '启动脚本因路径或设置中的空格出错'}
      cause: {en: 'JAVA_HOME, the path of Nacos or a variable such as JAVA_OPT has a space where the script expects none.', zh: 'JAVA_HOME、Nacos 路径或 JAVA_OPT 等变量含有脚本未预料的空格。'}
      remedy: {en: 'Move Nacos and Java into paths without spaces and run it by bash: bash bin/startup.sh -m standalone', zh: '把 Nacos 和 Java 放到不含空格的路径，并用 bash 运行：bash bin/startup.sh -m standalone'}
    source: {class: 'shell', versions: 'all'}
    samples:
      - line: './startup.sh: line 137: [: too many arguments'
      - line: './startup.sh: line 93: [: missing `]'''
      - line: 'bin/startup.sh: line 120: [: /opt/my: binary operator expected'
  - id: reasons-config-start.log-directory
    says: {en: 'the program cannot make the directory of its log', zh: '程序无法创建日志目录'}
    reason: '^.*Failed to create parent directories for \[(?<name>[^\]]{1,200})\]'
    trouble:
      severity: critical
      title: {en: 'the program cannot create the directory of its log {name}', zh: '程序无法创建日志 {name} 所在的目录'}
      cause: {en: 'The directory above it belongs to another user or is read-only.', zh: '其上级目录属于其他用户或只读。'}
      remedy: {en: 'Create it and give it to the user who runs the program: mkdir -p logs && chown -R USER logs. For Nacos -Dnacos.logs.path=DIRECTORY in JAVA_OPT names another one (clients: JM.LOG.PATH).', zh: '创建目录并把所有者改为运行程序的用户：mkdir -p logs && chown -R 用户 logs。Nacos 可在 JAVA_OPT 中用 -Dnacos.logs.path=目录 指定其他位置（客户端为 JM.LOG.PATH）。'}
    source: {class: 'Logback', versions: 'all'}
    samples:
      - line: 'ERROR in ch.qos.logback.core.rolling.RollingFileAppender[LOGFILE] - Failed to create parent directories for [/home/nacos/logs/nacos.log]'
        fields: {name: '/home/nacos/logs/nacos.log'}
  - id: reasons-config-start.log-settings
    says: {en: 'the settings of the log contain an error, so the program did not start', zh: '日志配置有误，程序没有启动'}
    reason: '^.*Logback configuration error detected'
    trouble:
      severity: notice
      title: {en: 'the settings of the log contain an error, so the program did not start', zh: '日志配置有误，程序没有启动'}
      cause: {en: 'The lines below (ERROR in …) name it: a log file that cannot be written, or an element that this version of Logback does not know.', zh: '下方的 ERROR in … 行说明具体原因：日志文件不可写，或当前 Logback 不认识某个元素。'}
      remedy: {en: 'On a Nacos server put conf/nacos-logback.xml of its own version back, and check that logs/ is writable: touch logs/x. In an application correct logback-spring.xml, and check that its log directory is writable.', zh: 'Nacos 服务端请恢复对应版本自带的 conf/nacos-logback.xml，并用 touch logs/x 确认 logs/ 可写。应用：修正 logback-spring.xml，并确认日志目录可写。'}
      wraps: true
    source: {class: 'Spring Boot', versions: 'all'}
    samples:
      - line: 'java.lang.IllegalStateException: Logback configuration error detected: '
  - id: reasons-config-start.connector-failed
    says: {en: 'the web server could not open its port', zh: 'Web 服务器无法打开端口'}
    reason: '^.*(?:Connector configured to listen on port (?<port>\d{1,5}) failed to start|Tomcat connector in failed state|LifecycleException: Protocol handler (?:start|initialization) failed)'
    trouble:
      severity: notice
      follows: [reasons.port-taken]
      title: {en: 'the web server could not open its port', zh: 'Web 服务器无法打开端口'}
      cause: {en: 'Another program has it: an old Nacos that still runs, or for 8080 the console of Nacos 3.x and an application on one host. Wrong settings for TLS do the same.', zh: '端口被占用：旧的 Nacos 仍在运行，或 Nacos 3.x 控制台与应用同时使用 8080。TLS 配置错误也会如此。'}
      remedy: {en: 'Find the process that uses it: ss -ltnp | grep -E '':8848|:8080''. End that process, or set another port: server.port, in 3.x nacos.server.main.port and nacos.console.port. If the port is free and you set server.ssl.*, check path, password and alias: keytool -list -keystore FILE', zh: '用 ss -ltnp | grep -E '':8848|:8080'' 查看占用者，结束该进程或更换端口：server.port，3.x 为 nacos.server.main.port 和 nacos.console.port。若端口空闲且设置了 server.ssl.*，核对路径、密码和别名：keytool -list -keystore FILE'}
    source: {class: 'Tomcat', versions: 'all'}
    samples:
      - line: 'org.springframework.boot.web.embedded.tomcat.ConnectorStartFailedException: Connector configured to listen on port 8848 failed to start'
        fields: {port: '8848'}
      - line: 'java.lang.IllegalStateException: Tomcat connector in failed state'
      - line: 'org.apache.catalina.LifecycleException: Protocol handler start failed'
      - line: 'org.apache.catalina.LifecycleException: Protocol handler initialization failed'
  - id: reasons-config-start.no-ipv6
    says: {en: 'Java wants to use IPv6, which this host or container does not have', zh: 'Java 尝试使用 IPv6，而本机或容器不支持'}
    reason: '^.*(?:Protocol family unavailable|Address family not supported by protocol|Unsupported address family)'
    trouble:
      severity: critical
      title: {en: 'Java wants to use IPv6, which this host or container does not have', zh: 'Java 尝试使用 IPv6，而本机或容器不支持'}
      cause: {en: 'IPv6 is switched off in the system, but not for Java.', zh: '系统禁用了 IPv6，而 Java 仍尝试使用。'}
      remedy: {en: 'Add -Djava.net.preferIPv4Stack=true to JAVA_OPT (in containers JAVA_OPT=-Djava.net.preferIPv4Stack=true) and restart.', zh: '在 JAVA_OPT 中加入 -Djava.net.preferIPv4Stack=true（容器中设置 JAVA_OPT=-Djava.net.preferIPv4Stack=true）并重启。'}
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'java.net.SocketException: Protocol family unavailable'
      - line: 'java.net.SocketException: Address family not supported by protocol'
      - line: 'java.lang.UnsupportedOperationException: Unsupported address family'
  - id: reasons-config-start.own-address
    says: {en: 'the address that is set for this node is not an IP address', zh: '本节点配置的地址不是 IP'}
    reason: '^.*nacos address (?<name>\S{0,128}) is not ip'
    trouble:
      severity: critical
      title: {en: 'the address that is set for this node is not an IP address: {name}', zh: '本节点配置的地址不是 IP：{name}'}
      cause: {en: 'nacos.inetutils.ip-address (nacos.server.ip, in containers NACOS_SERVER_IP) has to be an IP address.', zh: 'nacos.inetutils.ip-address（nacos.server.ip，容器中为 NACOS_SERVER_IP）必须是 IP 地址。'}
      remedy: {en: 'Write the IP address there. To use host names set nacos.inetutils.prefer-hostname-over-ip=true (PREFER_HOST_MODE=hostname) instead.', zh: '填写 IP 地址。若要使用主机名，请改设 nacos.inetutils.prefer-hostname-over-ip=true（PREFER_HOST_MODE=hostname）。'}
    source: {class: 'Nacos', versions: 'all'}
    samples:
      - line: 'java.lang.RuntimeException: nacos address nacos-0 is not ip'
        fields: {name: 'nacos-0'}
  - id: reasons-config-start.memory-bean
    says: {en: 'a class of Nacos needs a library that is missing', zh: 'Nacos 的某个类缺少依赖库'}
    reason: '^.*Failed to introspect Class \[(?<name>com\.alibaba\.nacos\.[\w.$]{1,150})\] from ClassLoader \[[^\]]{1,150}\]$'
    trouble:
      severity: notice
      title: {en: 'a class of Nacos cannot be used: {name}', zh: '无法使用 Nacos 的类：{name}'}
      cause: {en: 'It needs another class that is missing. A plugin lacks its library, or jars of two versions are mixed.', zh: '它依赖的另一个类不存在：插件缺少依赖库，或混用了两个版本的 jar。'}
      remedy: {en: 'The next "Caused by" names the missing class. On a server put its library into plugins/ and move plugins of other versions away; if Nacos was unpacked over an old one, unpack it into an empty directory. In an application compare versions with mvn dependency:tree.', zh: '下一个 Caused by 给出了缺少的类。服务端请把对应的库放入 plugins/，并移走其他版本的插件；若曾解压覆盖旧目录，请解压到空目录。应用中用 mvn dependency:tree 核对版本。'}
    source: {class: 'Spring Boot', versions: 'all'}
    samples:
      - line: 'java.lang.IllegalStateException: Failed to introspect Class [com.alibaba.nacos.config.server.Config] from ClassLoader [org.springframework.boot.loader.LaunchedURLClassLoader@4b1210ee]'
        fields: {name: 'com.alibaba.nacos.config.server.Config'}
  - id: reasons-config-start.unit-unknown
    says: {en: 'systemd does not know the service nacos, or cannot read its file', zh: 'systemd 找不到 nacos 服务或无法读取其配置'}
    reason: '^.*(?:Unit nacos[\w.-]{0,40} (?:not found|could not be found|has a bad unit file setting)|nacos\.service: Unit not found)'
    trouble:
      severity: critical
      title: {en: 'systemd does not know the service nacos, or cannot read its file', zh: 'systemd 找不到 nacos 服务或无法读取其配置'}
      cause: {en: 'The file nacos.service is missing, was changed without notifying systemd, or has a mistake in it.', zh: '缺少 nacos.service 文件、修改后没有重新加载，或文件内容有误。'}
      remedy: {en: 'Put it into /etc/systemd/system/, then: systemctl daemon-reload. systemd-analyze verify nacos.service names mistakes.', zh: '把文件放到 /etc/systemd/system/ 后执行 systemctl daemon-reload。用 systemd-analyze verify nacos.service 查找错误。'}
    source: {class: 'systemd', versions: 'all'}
    samples:
      - line: 'Failed to start nacos.service: Unit nacos.service not found.'
      - line: 'Unit nacos.service could not be found.'
      - line: 'Failed to start nacos.service: Unit nacos.service has a bad unit file setting.'
      - line: 'Failed to start nacos.service: Unit not found.'
  - id: reasons-config-start.unit-kind
    says: {en: 'systemd waits for a file that Nacos does not write', zh: 'systemd 在等待 Nacos 不会生成的 PID 文件'}
    reason: '^.*nacos[\w.-]{0,40}: Can''t open PID file'
    trouble:
      severity: warning
      title: {en: 'systemd waits for a file that Nacos does not write', zh: 'systemd 在等待 Nacos 不会生成的 PID 文件'}
      cause: {en: 'startup.sh puts Java into the background and leaves no PID file.', zh: 'startup.sh 把 Java 放到后台运行，不会写 PID 文件。'}
      remedy: {en: 'In nacos.service take out PIDFile= and write Type=forking with ExecStart=/opt/nacos/bin/startup.sh -m standalone and ExecStop=/opt/nacos/bin/shutdown.sh, then systemctl daemon-reload.', zh: '在 nacos.service 中删除 PIDFile=，使用 Type=forking、ExecStart=/opt/nacos/bin/startup.sh -m standalone 和 ExecStop=/opt/nacos/bin/shutdown.sh，然后执行 systemctl daemon-reload。'}
    source: {class: 'systemd', versions: 'all'}
    samples:
      - line: 'nacos.service: Can''t open PID file /opt/nacos/nacos.pid (yet?) after start: No such file or directory'
  - id: reasons-config-start.unit-timeout
    says: {en: 'systemd ended Nacos because the start command did not return in time', zh: '启动命令未按时返回，systemd 因此终止了 Nacos'}
    reason: '^.*nacos[\w.-]{0,40}\.service:? [Ss]tart operation timed out'
    trouble:
      severity: critical
      title: {en: 'systemd ended Nacos because the start command did not return in time', zh: '启动命令未按时返回，systemd 因此终止了 Nacos'}
      cause: {en: 'With Type=forking systemd waits for the script to end. It does not end if it was changed to run Java in the foreground, or if it waits for a key to be typed (3.x). This is not a network timeout.', zh: 'Type=forking 时 systemd 会等待脚本结束。脚本被改为前台运行 Java，或在等待输入密钥（3.x）时，就不会结束。这不是网络超时。'}
      remedy: {en: 'Run the command of ExecStart by hand. If it asks for something, write that into conf/application.properties. If it stays in the foreground, set Type=simple, or use the unchanged startup.sh with Type=forking. Then run systemctl daemon-reload.', zh: '手工执行 ExecStart 中的命令。若它要求输入，请把相应的值写入 conf/application.properties。若它停留在前台，请改用 Type=simple，或使用未修改的 startup.sh 配合 Type=forking。然后执行 systemctl daemon-reload。'}
    source: {class: 'systemd', versions: 'all'}
    samples:
      - line: 'systemd[1]: nacos.service start operation timed out. Terminating.'
      - line: 'systemd[1]: nacos-server.service: Start operation timed out. Terminating.'
  - id: reasons-config-start.unit-failed
    says: {en: 'systemd could not start Nacos; this line does not say why', zh: 'systemd 启动 Nacos 失败，该行没有说明原因'}
    reason: '^.*Job for nacos[\w.-]{0,40} failed because (?:the control process exited|a timeout was exceeded)'
    trouble:
      severity: notice
      title: {en: 'systemd could not start Nacos; this line does not say why', zh: 'systemd 启动 Nacos 失败，该行没有说明原因'}
      cause: {en: 'JAVA_HOME is missing: systemd does not read /etc/profile.', zh: '缺少 JAVA_HOME：systemd 不读取 /etc/profile。'}
      remedy: {en: 'Add Environment=JAVA_HOME=/usr/lib/jvm/… to nacos.service, then systemctl daemon-reload. To see the error: journalctl -u nacos -n 50, and logs/startup.log or logs/start.out.', zh: '在 nacos.service 中加入 Environment=JAVA_HOME=/usr/lib/jvm/…，再执行 systemctl daemon-reload。具体原因见 journalctl -u nacos -n 50 以及 logs/startup.log 或 logs/start.out。'}
      wraps: true
    source: {class: 'systemd', versions: 'all'}
    samples:
      - line: 'Job for nacos.service failed because the control process exited with error code.'
      - line: 'Job for nacos.service failed because a timeout was exceeded.'
  - id: reasons-config-start.no-systemd
    says: {en: 'there is no systemd here', zh: '当前环境没有 systemd'}
    reason: '^.*System has not been booted with systemd as init system'
    trouble:
      severity: notice
      title: {en: 'there is no systemd here', zh: '当前环境没有 systemd'}
      cause: {en: 'Containers and WSL run without it.', zh: '容器和 WSL 中默认没有 systemd。'}
      remedy: {en: 'Start Nacos by its script: bash bin/startup.sh -m standalone', zh: '直接用脚本启动：bash bin/startup.sh -m standalone'}
    source: {class: 'systemd', versions: 'all'}
    samples:
      - line: 'System has not been booted with systemd as init system (PID 1). Can''t operate.'
  - id: reasons-config-start.empty-reply
    says: {en: 'something answers at this port, but not in HTTP', zh: '该端口有响应，但不是 HTTP'}
    reason: '^.*curl: \(52\) Empty reply from server'
    trouble:
      severity: warning
      title: {en: 'the connection was accepted, but closed without an HTTP answer', zh: '连接已建立，但没有收到 HTTP 响应就被关闭'}
      cause: {en: 'Docker or a proxy accepts the connection while the server behind it still starts or is down. Or the port is one for gRPC (9848, 9849) or raft (7848), or the server wants https.', zh: 'Docker 或代理接受了连接，但其后的服务仍在启动或已停止。也可能该端口是 gRPC（9848、9849）或 raft（7848）端口，或服务端要求 https。'}
      remedy: {en: 'Check that Nacos has finished starting (docker logs CONTAINER) and that -p names the port on which it listens. Ask the main port: curl http://HOST:8848/nacos/v1/console/health/readiness (3.x: /nacos/v3/admin/core/state/readiness)', zh: '确认 Nacos 已启动完成（docker logs 容器），且 -p 映射的是它实际监听的端口。请访问主端口：curl http://主机:8848/nacos/v1/console/health/readiness（3.x 为 /nacos/v3/admin/core/state/readiness）'}
    source: {class: 'curl', versions: 'all'}
    samples:
      - line: 'curl: (52) Empty reply from server'
  - id: reasons-config-start.port-in-use
    says: {en: 'the port is taken by another program', zh: '端口已被其他程序占用'}
    reason: '^.*(?:PortInUseException: Port (?<port>\d{0,2}848) is already in use|BindException: Address in use|listening on port \d{0,2}848 or configure this application)'
    trouble:
      severity: critical
      title: {en: 'the port is taken by another program', zh: '端口已被其他程序占用'}
      cause: {en: 'An older run of the same program is still running. Nacos 3.x also takes 8080 for its console.', zh: '同一程序的旧进程仍在运行。Nacos 3.x 的控制台还会占用 8080。'}
      remedy: {en: 'ss -ltnp | grep PORT names it (Windows: netstat -ano | findstr PORT). End it or choose another port: server.port, for Nacos 3.x nacos.server.main.port and nacos.console.port. If Windows shows no process, it may have reserved the port: netsh int ipv4 show excludedportrange protocol=tcp', zh: '用 ss -ltnp | grep 端口 查看占用者（Windows 为 netstat -ano | findstr 端口），结束它或更换端口：server.port，Nacos 3.x 为 nacos.server.main.port 和 nacos.console.port。若 Windows 上查不到进程，端口可能被系统保留：netsh int ipv4 show excludedportrange protocol=tcp'}
    source: {class: 'Spring Boot', versions: 'all'}
    samples:
      - line: 'org.springframework.boot.web.server.PortInUseException: Port 8848 is already in use'
        fields: {port: '8848'}
      - line: 'java.net.BindException: Address in use'
      - line: 'Identify and stop the process that''s listening on port 8848 or configure this application to listen on another port.'
  - id: reasons-config-start.blank-behind-number
    says: {en: 'a number in the settings has a space beside it', zh: '配置中的数字前后有空格'}
    reason: '^.*For input string: \"(?<name> {0,3}\d{1,19} {1,3}| {1,3}\d{1,19})\"'
    trouble:
      severity: critical
      unless: [application]
      title: {en: 'a number in the settings has a space beside it: "{name}"', zh: '配置中的数字前后有空格：“{name}”'}
      cause: {en: 'A properties file keeps spaces at the end of a line.', zh: 'properties 文件会保留行尾空格。'}
      remedy: {en: 'Find it: grep -nE ''=[0-9]+ +$'' conf/application.properties, and remove the blank.', zh: '用 grep -nE ''=[0-9]+ +$'' conf/application.properties 查找并删除空格。'}
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'java.lang.NumberFormatException: For input string: "8848 "'
        fields: {name: '8848 '}
      - line: 'java.lang.NumberFormatException: For input string: " 8848"'
        fields: {name: ' 8848'}
  - id: reasons-config-start.boolean-wrong
    says: {en: 'a setting wants true or false', zh: '某项配置只能为 true 或 false'}
    reason: '^.*Invalid boolean value [''\[](?<name>[^''\]]{0,60})'
    trouble:
      severity: critical
      title: {en: 'a setting wants true or false, and got "{name}"', zh: '某项配置只能为 true 或 false，实际为“{name}”'}
      cause: {en: 'The word is misspelt, has a space beside it, or a variable was not replaced.', zh: '拼写错误、前后有空格，或变量没有被替换。'}
      remedy: {en: 'Find it: grep -rn ''{name}'' conf/application.properties. In containers look at the variables: docker exec CONTAINER env. For an application search its own configuration, also in Nacos.', zh: '用 grep -rn ''{name}'' conf/application.properties 查找。容器中用 docker exec 容器 env 查看环境变量。应用请搜索其自身的配置，包括 Nacos 中的配置。'}
    source: {class: 'Spring', versions: 'all'}
    samples:
      - line: 'java.lang.IllegalArgumentException: Invalid boolean value [ture]'
        fields: {name: 'ture'}
      - line: 'java.lang.IllegalArgumentException: Invalid boolean value ''ture'''
        fields: {name: 'ture'}
  - id: reasons-config-start.keystore
    says: {en: 'the password for the certificate file is wrong', zh: '证书文件的密码错误'}
    reason: '^.*(?:keystore password was incorrect|Keystore was tampered with, or password was incorrect)'
    trouble:
      severity: critical
      title: {en: 'the password for the certificate file is wrong', zh: '证书文件的密码错误'}
      cause: {en: 'The password in server.ssl.key-store-password or server.ssl.key-password does not open the file, or the file is of another kind.', zh: 'server.ssl.key-store-password（或 key-password）无法打开该文件，或文件类型不符。'}
      remedy: {en: 'Test it: keytool -list -keystore FILE -storepass PASSWORD. For .p12 and .pfx set server.ssl.key-store-type=PKCS12.', zh: '用 keytool -list -keystore 文件 -storepass 密码 验证。.p12、.pfx 文件需设置 server.ssl.key-store-type=PKCS12。'}
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'java.io.IOException: keystore password was incorrect'
      - line: 'java.io.IOException: Keystore was tampered with, or password was incorrect'
  - id: reasons-config-start.import-candidates
    says: {en: 'the program did not start: a part of it cannot be loaded', zh: '程序启动失败：某个模块无法加载'}
    reason: '^.*Failed to process import candidates for configuration class \[(?<name>[\w.$]{1,150})\]$'
    trouble:
      severity: notice
      title: {en: 'the program did not start: a part that {name} wants cannot be loaded', zh: '程序启动失败：{name} 引用的模块无法加载'}
      cause: {en: 'A class is missing or of another version. The last "Caused by" below names it.', zh: '缺少某个类或版本不符，下方最后一个 Caused by 会指出。'}
      remedy: {en: 'On a Nacos server unpack it into an empty directory and keep plugins of this version only. In an application bring Spring Boot, Spring Cloud and Spring Cloud Alibaba to compatible versions.', zh: 'Nacos 服务端请解压到空目录，plugins/ 中只保留对应版本的插件。应用请统一 Spring Boot、Spring Cloud 和 Spring Cloud Alibaba 的版本。'}
      wraps: true
    source: {class: 'Spring', versions: 'all'}
    samples:
      - line: 'org.springframework.beans.factory.BeanDefinitionStoreException: Failed to process import candidates for configuration class [com.alibaba.nacos.Nacos]'
        fields: {name: 'com.alibaba.nacos.Nacos'}
  - id: reasons-config-start.powershell-option
    says: {en: 'PowerShell cut an option in two', zh: 'PowerShell 把参数拆开了'}
    reason: '^.*(?:Unknown lifecycle phase ["'']|No plugin found for prefix ''|Task ''|Could not find or load main class |找不到或无法加载主类 )(?<name>\.[a-zA-Z][\w.-]{1,100})'
    trouble:
      severity: critical
      title: {en: 'the shell cut an option in two before {name}', zh: '命令行在 {name} 之前把参数拆开了'}
      cause: {en: 'PowerShell, also the terminal of IDEA on Windows, splits -Dname.with.dots at the first dot.', zh: 'PowerShell（Windows 上 IDEA 的终端也是）会在第一个点处拆开 -Dname.with.dots。'}
      remedy: {en: 'Put each -D option in quotes, e.g. "-Dmaven.test.skip=true", or run the command in cmd.', zh: '给每个 -D 参数加引号，例如 "-Dmaven.test.skip=true"，或改在 cmd 中执行。'}
    source: {class: 'PowerShell', versions: 'all'}
    samples:
      - line: '[ERROR] Unknown lifecycle phase ".skip=true".'
        fields: {name: '.skip'}
      - line: '[ERROR] No plugin found for prefix ''.server.addr=10.0.0.2'' in the current project'
        fields: {name: '.server.addr'}
      - line: 'Task ''.encoding=UTF-8'' not found in root project'
        fields: {name: '.encoding'}
      - line: 'Error: Could not find or load main class .standalone=true'
        fields: {name: '.standalone'}
      - line: '错误: 找不到或无法加载主类 .encoding=utf-8'
        fields: {name: '.encoding'}
    refuses:
      - '[ERROR] Unknown lifecycle phase "instal".'
  - id: reasons-config-start.powershell-command
    says: {en: 'PowerShell does not understand a command that was written for Linux', zh: 'PowerShell 无法执行为 Linux 编写的命令'}
    reason: '^.*(?:Invoke-WebRequest ?: .{0,40}(?:parameter|参数)|is not a valid statement separator|不是此版本中的有效语句分隔符|The ampersand \(&\) character is not allowed)'
    trouble:
      severity: warning
      title: {en: 'PowerShell does not understand a command that was written for Linux', zh: 'PowerShell 无法执行为 Linux 编写的命令'}
      cause: {en: 'In Windows PowerShell "curl" is another program, and & has its own meaning.', zh: 'Windows PowerShell 中的 curl 是另一个程序，& 也有特殊含义。'}
      remedy: {en: 'Write curl.exe, put the URL in double quotes, and run commands one by one instead of joining them with &&.', zh: '改用 curl.exe，URL 加双引号，并逐条执行命令，不要用 && 连接。'}
    source: {class: 'PowerShell', versions: 'all'}
    samples:
      - line: 'Invoke-WebRequest : A parameter cannot be found that matches parameter name ''X''.'
      - line: 'Invoke-WebRequest : 找不到与参数名称“X”匹配的参数。'
      - line: 'The token ''&&'' is not a valid statement separator in this version.'
      - line: '标记“&&”不是此版本中的有效语句分隔符。'
      - line: 'The ampersand (&) character is not allowed.'
  - id: reasons-config-start.url-unquoted
    says: {en: 'the shell or curl did not take the URL in one piece', zh: '命令行或 curl 没有把 URL 当作一个整体'}
    reason: '^.*(?:''(?:dataId|group|content|ip|port|password)'' (?:is not recognized as an internal|不是内部或外部命令)|zsh: no matches found: http|curl: \(3\) |Could not resolve host: ''http)'
    trouble:
      severity: warning
      title: {en: 'the shell or curl did not take the URL in one piece', zh: '命令行或 curl 没有把 URL 当作一个整体'}
      cause: {en: '&, ?, brackets and spaces have their own meaning there, and cmd on Windows does not know single quotes.', zh: '&、?、括号和空格在其中有特殊含义，且 Windows 的 cmd 不识别单引号。'}
      remedy: {en: 'Put the URL in straight double quotes. Send values with such characters by --data-urlencode "NAME=VALUE".', zh: '给 URL 加英文双引号。含有这些字符的值用 --data-urlencode "NAME=VALUE" 传递。'}
    source: {class: 'cmd, zsh, curl', versions: 'all'}
    samples:
      - line: '''dataId'' is not recognized as an internal or external command'
      - line: '''group'' is not recognized as an internal or external command'
      - line: '''content'' is not recognized as an internal or external command'
      - line: '''ip'' is not recognized as an internal or external command'
      - line: '''port'' is not recognized as an internal or external command'
      - line: '''password'' 不是内部或外部命令'
      - line: 'zsh: no matches found: http://10.0.0.2:8848/nacos/v1/cs/configs?dataId=shelf'
      - line: 'curl: (3) URL using bad/illegal format or missing URL'
      - line: 'curl: (6) Could not resolve host: ''http'
    refuses:
      - '''java'' is not recognized as an internal or external command'
