# Failures of the start scripts and of the server's first steps.
patterns:
  - id: reasons-about-servers.command-in-one-word
    before: [reasons-operating.java-not-started]
    says: {en: 'the start script hands over Java and its settings as one word', zh: '启动脚本把 Java 与参数当成了一个整体'}
    reason: '^.*(?:failed to run command|无法运行命令) ?.{1,3}[^'']{0,200}/java {1,6}-[XD]'
    trouble:
      severity: critical
      topics: [nacos]
      title: {en: 'the start script passes Java and its settings as one word, so Nacos does not start', zh: '启动脚本把 Java 与参数当成了一个整体，Nacos 无法启动'}
      cause: {en: 'In the last lines of bin/startup.sh the quotation marks are around everything.', zh: 'bin/startup.sh 末尾的引号包住了整条命令。'}
      remedy: {en: 'Write there: nohup "$JAVA" $JAVA_OPT nacos.nacos >> $BASE_DIR/logs/start.out 2>&1 & Or unpack the script again; 2.0.3 does not start with Java 9 and later, 2.0.4 does.', zh: '改为：nohup "$JAVA" $JAVA_OPT nacos.nacos >> $BASE_DIR/logs/start.out 2>&1 & 或重新解压原始脚本；2.0.3 无法用 Java 9 及以后版本启动，2.0.4 可以。'}
      see: https://github.com/alibaba/nacos/issues/7129
    source: {class: 'startup.sh', versions: 'all'}
    samples:
      - line: 'nohup: failed to run command ''/usr/java/jdk-17.0.1/bin/java   -Xms512m -Xmx512m -Xmn256m -Dnacos.standalone=true -jar /root/nacos/target/nacos-server.jar'': No such file or directory'
      - line: 'nohup: 无法运行命令''/usr/java/jdk-17.0.1/bin/java   -Xms512m -Xmx512m -jar /root/nacos/target/nacos-server.jar'': 没有那个文件或目录'
    refuses:
      - 'nohup: failed to run command ''/usr/lib/jvm/java-8/bin/java'': No such file or directory'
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
    before: [reasons.not-writable]
    says: {en: 'the start script may not write into conf/', zh: '启动脚本没有 conf/ 目录的写权限'}
    reason: '^.*sed: couldn''t open temporary file (?<name>\S{1,200}): (?:Permission denied|Read-only file system)'
    trouble:
      severity: critical
      title: {en: 'the start script is not allowed to write to conf/', zh: '启动脚本没有 conf/ 目录的写权限'}
      cause: {en: 'The script wants to store the keys for logins there ({name}), but the directory belongs to somebody else or is mounted read-only, as from a ConfigMap.', zh: '它需要在其中写入鉴权密钥（{name}），但目录属于其他用户或以只读方式挂载（例如 ConfigMap）。'}
      remedy: {en: 'Write {setting:token-key} and {setting:auth.server.identity.key} and .value into application.properties yourself: then the script changes nothing.', zh: '自行在 application.properties 中写好 {setting:token-key} 以及 {setting:auth.server.identity.key} 和 .value，脚本便不再修改该文件。'}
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
      cause: {en: 'The start script decodes {setting:token-key} to see how long it is, and that failed.', zh: '启动脚本会解码 {setting:token-key} 以检查长度，但解码失败。'}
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
    aliases: [reasons-usual-various.java-broken]
    says: {en: 'the installed Java is incomplete', zh: '已安装的 Java 不完整'}
    reason: '^.*(?:Error: [Cc]ould not find Java SE Runtime Environment|Error: dl failure on line \d|Error: [Cc]ould not (?:open|find or load|find) [`''\"]?\S{0,200}(?:jvm\.cfg|libjava\.so|java\.dll))'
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
      - line: 'Error: could not open `/usr/lib/jvm/java-8/lib/amd64/jvm.cfg'''
      - line: 'Error: could not find or load /usr/java/jre/lib/libjava.so'
      - line: 'Error: could not find java.dll'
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
    before: [reasons-core-storage.files-deleted, reasons-others-dubbo.config-file, reasons-usual-java.windows-name]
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
      - line: 'RocksDBException: 系统找不到指定的路径'
      - line: 'open conf/client.yml: The system cannot find the path specified.'
      - line: 'java.io.IOException: The filename, directory name, or volume label syntax is incorrect'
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
      topics: [nacos]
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
    before: [reasons-config-start.unit-failed]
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
      group: connector-failed
      follows: [reasons.port-taken]
      title: {en: 'the web server could not open its port', zh: 'Web 服务器无法打开端口'}
      cause: {en: 'Another program has it: an old Nacos that still runs, or for 8080 the console of Nacos 3.x and an application on one host. Wrong settings for TLS do the same.', zh: '端口被占用：旧的 Nacos 仍在运行，或 Nacos 3.x 控制台与应用同时使用 8080。TLS 配置错误也会如此。'}
      remedy: {en: 'Find the process that uses it: ss -ltnp | grep -E '':8848|:8080''. End that process, or set another port: server.port, in 3.x {setting:server.main.port} and {setting:console.port}. If the port is free and you set server.ssl.*, check path, password and alias: keytool -list -keystore FILE', zh: '用 ss -ltnp | grep -E '':8848|:8080'' 查看占用者，结束该进程或更换端口：server.port，3.x 为 {setting:server.main.port} 和 {setting:console.port}。若端口空闲且设置了 server.ssl.*，核对路径、密码和别名：keytool -list -keystore FILE'}
    source: {class: 'Tomcat', versions: 'all'}
    samples:
      - line: 'org.springframework.boot.web.embedded.tomcat.ConnectorStartFailedException: Connector configured to listen on port 8848 failed to start'
        fields: {port: '8848'}
      - line: 'java.lang.IllegalStateException: Tomcat connector in failed state'
      - line: 'org.apache.catalina.LifecycleException: Protocol handler start failed'
      - line: 'org.apache.catalina.LifecycleException: Protocol handler initialization failed'
      - line: 'LifecycleException: Protocol handler start failed'
      - line: 'LifecycleException: Protocol handler initialization failed'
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
      topics: [host]
      title: {en: 'the address that is set for this node is not an IP address: {name}', zh: '本节点配置的地址不是 IP：{name}'}
      cause: {en: '{setting:inetutils.ip-address} ({setting:server.ip}, in containers NACOS_SERVER_IP) has to be an IP address.', zh: '{setting:inetutils.ip-address}（{setting:server.ip}，容器中为 NACOS_SERVER_IP）必须是 IP 地址。'}
      remedy: {en: 'Write the IP address there. To use host names set {setting:inetutils.prefer-hostname-over-ip}=true (PREFER_HOST_MODE=hostname) instead.', zh: '填写 IP 地址。若要使用主机名，请改设 {setting:inetutils.prefer-hostname-over-ip}=true（PREFER_HOST_MODE=hostname）。'}
    source: {class: 'Nacos', versions: 'all'}
    samples:
      - line: 'java.lang.RuntimeException: nacos address nacos-0 is not ip'
        fields: {name: 'nacos-0'}
  - id: reasons-config-start.memory-bean
    says: {en: 'a class of Nacos needs a library that is missing', zh: 'Nacos 的某个类缺少依赖库'}
    reason: '^.*Failed to introspect Class \[(?<name>com\.alibaba\.nacos\.[\w.$]{1,150})\] from ClassLoader \[[^\]]{1,150}\]$'
    trouble:
      severity: notice
      topics: [nacos]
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
      topics: [nacos]
      group: unit-kind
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
      topics: [nacos]
      title: {en: 'systemd ended Nacos because the start command did not return in time', zh: '启动命令未按时返回，systemd 因此终止了 Nacos'}
      cause: {en: 'With Type=forking systemd waits for the script to end. It does not end if it was changed to run Java in the foreground, or if it waits for a key to be typed (3.x). This is not a network timeout.', zh: 'Type=forking 时 systemd 会等待脚本结束。脚本被改为前台运行 Java，或在等待输入密钥（3.x）时，就不会结束。这不是网络超时。'}
      remedy: {en: 'Run the command of ExecStart by hand. If it asks for something, write that into conf/application.properties. If it stays in the foreground, set Type=simple, or use the unchanged startup.sh with Type=forking. Then run systemctl daemon-reload.', zh: '手工执行 ExecStart 中的命令。若它要求输入，请把相应的值写入 conf/application.properties。若它停留在前台，请改用 Type=simple，或使用未修改的 startup.sh 配合 Type=forking。然后执行 systemctl daemon-reload。'}
    source: {class: 'systemd', versions: 'all'}
    samples:
      - line: 'systemd[1]: nacos.service start operation timed out. Terminating.'
      - line: 'systemd[1]: nacos-server.service: Start operation timed out. Terminating.'
  - id: reasons-config-start.unit-failed
    before: [reasons-config-start.import-candidates]
    says: {en: 'systemd could not start Nacos; this line does not say why', zh: 'systemd 启动 Nacos 失败，该行没有说明原因'}
    reason: '^.*Job for nacos[\w.-]{0,40} failed because (?:the control process exited|a timeout was exceeded)'
    trouble:
      severity: notice
      topics: [nacos]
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
      cause: {en: 'Docker or a proxy accepts the connection while the server behind it still starts or is down. Or the port is one for gRPC (9848, 9849) or raft (7848), or the server wants https.', zh: 'Docker 或代理接受了连接，但其后的服务仍在启动或已停止。也可能该端口是 gRPC（9848、9849）或 Raft（7848）端口，或服务端要求 https。'}
      remedy: {en: 'Check that Nacos has finished starting (docker logs CONTAINER) and that -p names the port on which it listens. Ask the main port: curl http://HOST:8848{path:readiness}', zh: '确认 Nacos 已启动完成（docker logs 容器），且 -p 映射的是它实际监听的端口。请访问主端口：curl http://主机:8848{path:readiness}'}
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
      remedy: {en: 'ss -ltnp | grep {port} names it (Windows: netstat -ano | findstr {port}). End it or choose another port: server.port, for Nacos 3.x {setting:server.main.port} and {setting:console.port}. If Windows shows no process, it may have reserved the port: netsh int ipv4 show excludedportrange protocol=tcp', zh: '用 ss -ltnp | grep 端口 查看占用者（Windows 为 netstat -ano | findstr 端口），结束它或更换端口：server.port，Nacos 3.x 为 {setting:server.main.port} 和 {setting:console.port}。若 Windows 上查不到进程，端口可能被系统保留：netsh int ipv4 show excludedportrange protocol=tcp'}
    source: {class: 'Spring Boot', versions: 'all'}
    samples:
      - line: 'org.springframework.boot.web.server.PortInUseException: Port 8848 is already in use'
        fields: {port: '8848'}
      - line: 'java.net.BindException: Address in use'
      - line: 'Identify and stop the process that''s listening on port 8848 or configure this application to listen on another port.'
  - id: reasons-config-start.blank-behind-number
    before: [reasons-core.port-not-number]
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
    before: [reasons-operating.main-class-blank]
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
    before: [reasons-operating.windows-path]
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
  - id: reasons-frames.version-file
    before: [reasons-frames.mysql-packet]
    says: {en: 'Nacos could not read its version from its own jar', zh: 'Nacos 无法从自身的 jar 中读取版本号'}
    reason: '^.*\bat com\.alibaba\.nacos\.common\.utils\.VersionUtils\.<clinit>\('
    trouble:
      severity: warning
      topics: [nacos]
      title: {en: 'Nacos could not read its version from its own jar', zh: 'Nacos 无法从自身的 jar 中读取版本号'}
      cause: {en: 'The file nacos-version.txt is missing from a repackaged build, or Java cannot read the path of the jar. Nacos only prints this trace and goes on.', zh: '重新打包时遗漏了 nacos-version.txt，或 Java 无法读取 jar 所在的路径。Nacos 只打印该堆栈，随后继续运行。'}
      remedy: {en: 'Unpack an official release into a path without spaces or Chinese characters. In your own build, keep nacos-version.txt in nacos-common. If the start fails, also look for a later error.', zh: '将官方发行包解压到不含空格和中文的路径。自行构建时请保留 nacos-common 中的 nacos-version.txt。若启动失败，还需查看后面的错误。'}
    source: {class: 'VersionUtils', versions: 'all'}
    samples:
      - line: 'at com.alibaba.nacos.common.utils.VersionUtils.<clinit>(VersionUtils.java:47)'
  - id: reasons-operating.cluster-list-missing
    says: {en: 'conf/cluster.conf is missing: Nacos was started as one node of a cluster', zh: '缺少 conf/cluster.conf：Nacos 以集群模式启动'}
    reason: '^.*[/\\]cluster\.conf \((?:No such file or directory|系统找不到指定的|没有那个文件或目录)'
    trouble:
      severity: critical
      topics: [nacos]
      title: {en: 'conf/cluster.conf is missing: Nacos was started as one node of a cluster', zh: '缺少 conf/cluster.conf：Nacos 以集群模式启动'}
      cause: {en: 'If no mode is given, Nacos starts in cluster mode and needs the list of all nodes.', zh: '不指定模式时 Nacos 按集群启动，需要集群节点列表。'}
      remedy: {en: 'For a single server: bash startup.sh -m standalone (on Windows startup.cmd -m standalone, in containers MODE=standalone). {if cluster}For a cluster write the address and port of each node into conf/cluster.conf, one per line.{/}', zh: '单机启动：bash startup.sh -m standalone（Windows 用 startup.cmd -m standalone，容器中为 MODE=standalone）。{if cluster}集群：在 conf/cluster.conf 中每行写一个节点的 IP:端口。{/}'}
      in-cluster: {en: 'For a cluster write the address and port of each node into conf/cluster.conf, one per line.', zh: '集群：在 conf/cluster.conf 中每行写一个节点的 IP:端口。'}
    source: {class: 'EnvUtil', versions: 'all'}
    samples:
      - line: 'java.io.FileNotFoundException: /opt/nacos/conf/cluster.conf (No such file or directory)'
      - line: 'java.io.FileNotFoundException: D:\nacos\conf\cluster.conf (系统找不到指定的文件。)'
      - line: 'java.io.FileNotFoundException: /opt/nacos/conf/cluster.conf (没有那个文件或目录)'
  - id: reasons-operating.settings-missing
    before: [reasons-operating.port-taken]
    says: {en: 'the directory conf/ lacks a file', zh: 'conf/ 目录中缺少文件'}
    reason: '^.*[/\\]conf[/\\](?<name>nacos-logback\.xml|application\.properties) \((?:No such file or directory|系统找不到指定的|没有那个文件或目录)'
    trouble:
      severity: critical
      title: {en: 'the directory conf/ lacks {name}', zh: 'conf/ 目录中缺少 {name}'}
      cause: {en: 'In a container, an empty directory of the host was mounted over /home/nacos/conf and hides the files of the image.', zh: '在容器中，宿主机的空目录挂载到了 /home/nacos/conf，遮住了镜像自带的文件。'}
      remedy: {en: 'Mount single files instead of the directory, or fill it first: docker cp NAME:/home/nacos/conf /opt/nacos/ (from a container without that volume).', zh: '改为只挂载单个文件；或先从没有挂载该卷的容器中复制：docker cp 容器名:/home/nacos/conf /opt/nacos/。'}
      see: https://github.com/nacos-group/nacos-docker/issues/31
    source: {class: 'Spring Boot', versions: 'all'}
    samples:
      - line: 'java.lang.IllegalStateException: java.io.FileNotFoundException: /home/nacos/conf/nacos-logback.xml (No such file or directory)'
        fields: {name: 'nacos-logback.xml'}
      - line: 'java.io.FileNotFoundException: D:\nacos\conf\application.properties (系统找不到指定的路径。)'
        fields: {name: 'application.properties'}
      - line: 'java.io.FileNotFoundException: /home/nacos/conf/application.properties (没有那个文件或目录)'
        fields: {name: 'application.properties'}
  - id: reasons-operating.key-with-slash
    before: [reasons-operating.port-taken]
    says: {en: 'the start script did not store the value that was typed in', zh: '启动脚本没有保存输入的值'}
    reason: '^.*sed.{1,30}s/\^\\\(nacos\\\.core\\\.auth'
    trouble:
      severity: critical
      title: {en: 'the start script did not store the value that was typed in', zh: '启动脚本没有保存输入的值'}
      cause: {en: 'The script cannot write a value that contains a slash, which is common in Base64. It leaves the setting empty.', zh: '脚本无法写入含有斜杠的值（Base64 中很常见），该配置仍然为空。'}
      remedy: {en: 'Set {setting:token-key} in conf/application.properties with an editor, then start again.', zh: '用编辑器在 conf/application.properties 中设置 {setting:token-key}，然后重新启动。'}
    source: {class: 'startup.sh', versions: '>=3.0.0'}
    samples:
      - line: 'sed: can''t read s/^\(nacos\.core\.auth\.plugin\.nacos\.token\.secret\.key=\)$/\1abc/def==/: No such file or directory'
  - id: reasons-operating.settings-asked-for
    before: [reasons-operating.port-taken]
    says: {en: 'startup.cmd waits for a setting', zh: 'startup.cmd 在等待输入配置'}
    reason: '^.*(?<name>nacos\.core\.auth\.[\w.]{1,80}) (?:is missing|value is empty), please input'
    trouble:
      severity: critical
      title: {en: 'startup.cmd waits for {name}', zh: 'startup.cmd 在等待输入 {name}'}
      cause: {en: 'The script asks for values that are missing from conf\application.properties. The script of 3.0.0 asks at every start, even when the value is there.', zh: 'conf\application.properties 中没有该配置时脚本会在控制台询问。3.0.0 的脚本即使已配置，每次启动仍会询问。'}
      remedy: {en: 'Set {setting:token-key} (Base64 of at least 32 characters), {setting:auth.server.identity.key} and .value in conf\application.properties{if <3.0.1}, and use 3.0.1 or later{/}.', zh: '在 conf\application.properties 中设置 {setting:token-key}（至少 32 个字符的 Base64）、{setting:auth.server.identity.key} 和 .value{if <3.0.1}，并使用 3.0.1 及以后版本{/}。'}
      see: https://github.com/alibaba/nacos/issues/13335
    source: {class: 'startup.cmd', versions: '>=3.0.0'}
    samples:
      - line: 'nacos.core.auth.plugin.nacos.token.secret.key is missing, please input: '
        fields: {name: 'nacos.core.auth.plugin.nacos.token.secret.key'}
      - line: 'nacos.core.auth.server.identity.key value is empty, please input: '
        fields: {name: 'nacos.core.auth.server.identity.key'}
  - id: reasons-operating.needs-bash
    before: [reasons-operating.port-taken]
    says: {en: 'the start script was run with sh, but it needs bash', zh: '启动脚本需要用 bash 运行，而不是 sh'}
    reason: '^.*(?:\[\[: not found|[Ss]yntax error: \"\(\" unexpected)'
    trouble:
      severity: critical
      title: {en: 'the start script was run with sh, but it needs bash', zh: '启动脚本需要用 bash 运行，而不是 sh'}
      cause: {en: 'On Debian and Ubuntu sh is another shell. The script continues, ignores -m standalone and starts a node of a cluster.', zh: 'Debian、Ubuntu 的 sh 不是 bash。脚本会继续执行，但忽略 -m standalone，以集群模式启动。'}
      remedy: {en: 'Stop that server and run: bash startup.sh -m standalone', zh: '停止该进程，改用 bash startup.sh -m standalone。'}
      see: https://github.com/alibaba/nacos/issues/5728
    source: {class: 'dash', versions: 'all'}
    samples:
      - line: 'startup.sh: 86: [[: not found'
      - line: 'startup.sh: 3: Syntax error: "(" unexpected'
  - id: reasons-operating.blank-in-path
    says: {en: 'the path of Nacos has a space in it', zh: 'Nacos 所在路径包含空格'}
    reason: '^.*export: .{0,300}(?:bad variable name|not a valid identifier)'
    trouble:
      severity: critical
      topics: [nacos]
      title: {en: 'the path of Nacos has a space in it', zh: 'Nacos 所在路径包含空格'}
      cause: {en: 'The start script cuts the path in two at the blank.', zh: '启动脚本会在空格处把路径截断。'}
      remedy: {en: 'Move Nacos into a directory without spaces, e.g. /opt/nacos.', zh: '把 Nacos 移到不含空格的目录，例如 /opt/nacos。'}
      see: https://github.com/alibaba/nacos/issues/3643
    source: {class: 'startup.sh', versions: 'all'}
    samples:
      - line: './startup.sh: 76: export: 1.3.2/single/conf/: bad variable name'
      - line: 'startup.sh: line 76: export: `2/conf/'': not a valid identifier'
  - id: reasons-operating.main-class-empty
    before: [reasons-operating.port-taken, reasons-start.program-missing]
    says: {en: 'the start script gives Java an empty argument', zh: '启动脚本给 Java 传了一个空参数'}
    reason: '^.*(?:Could not find or load main class|找不到或无法加载主类) {0,3}$'
    trouble:
      severity: critical
      title: {en: 'the start script gives Java an empty argument', zh: '启动脚本给 Java 传了一个空参数'}
      cause: {en: 'startup.sh of Nacos 2.0.3 does so with Java 9 and later.', zh: 'Nacos 2.0.3 的 startup.sh 在 Java 9 及以上版本中存在该问题。'}
      remedy: {en: '{if <2.0.4}Use Nacos 2.0.4 or later, or start 2.0.3 with Java 8.{/}', zh: '{if <2.0.4}使用 Nacos 2.0.4 及以后版本，或用 Java 8 启动 2.0.3。{/}'}
      see: https://github.com/alibaba/nacos/issues/6609
    source: {class: 'startup.sh', versions: '2.0.3'}
    samples:
      - line: 'Error: Could not find or load main class '
      - line: '错误: 找不到或无法加载主类 '
  - id: reasons-operating.main-class-blank
    before: [reasons-operating.directory-not-writable, reasons-start.program-missing]
    says: {en: 'a space cuts the start command in two', zh: '启动命令被空格截断'}
    reason: '^.*(?:Could not find or load main class|找不到或无法加载主类) (?!\w{1,40}\.\w{1,40}\.|[\w.]{0,80}Application\b)(?<name>\S{1,128})'
    trouble:
      severity: critical
      title: {en: 'a space cuts the start command in two, so Java looks for the program {name}', zh: '启动命令被空格截断，Java 把 {name} 当成了要运行的程序'}
      cause: {en: 'The path of Java or Nacos has a space in it, or a variable of the container begins with one (NACOS_AUTH_ENABLE= false).', zh: 'Java 或 Nacos 的路径含有空格，或容器的某个变量值以空格开头（NACOS_AUTH_ENABLE= false）。'}
      remedy: {en: 'Put both into paths without spaces, and look for spaces in JAVA_OPT and in the variables of the container.', zh: '把 Java 和 Nacos 放到不含空格的路径，并检查 JAVA_OPT 和容器变量中的空格。'}
      see: https://github.com/alibaba/nacos/issues/10331
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'Error: Could not find or load main class false'
        fields: {name: 'false'}
      - line: '错误: 找不到或无法加载主类 Files\nacos'
        fields: {name: 'Files\nacos'}
    refuses:
      - 'Error: Could not find or load main class com.alibaba.nacos.Nacos'
      - '错误: 找不到或无法加载主类 OrderApplication'
  - id: reasons-operating.jar-not-runnable
    before: [reasons-operating.port-taken, reasons-start.program-missing]
    says: {en: 'the jar does not name a main class, so java -jar cannot run it', zh: 'jar 中没有指定主类，无法用 java -jar 运行'}
    reason: '^.*(?:中没有主清单属性|no main manifest attribute, in (?!\S{0,200}nacos-server))'
    trouble:
      severity: critical
      title: {en: 'the jar does not name a main class, so java -jar cannot run it', zh: 'jar 中没有指定主类，无法用 java -jar 运行'}
      cause: {en: 'It was built without the repackage step of spring-boot-maven-plugin. That step does not run by itself unless the parent of the pom is spring-boot-starter-parent.', zh: '打包时没有执行 spring-boot-maven-plugin 的 repackage。父 pom 不是 spring-boot-starter-parent 时，这一步不会自动执行。'}
      remedy: {en: 'Add spring-boot-maven-plugin with an execution of the goal repackage to the pom of this module, and remove <skip>true</skip> if it is there. Then run mvn clean package. For a Nacos server use the jar from nacos-server-VERSION.tar.gz.', zh: '在该模块的 pom 中加入 spring-boot-maven-plugin 并配置 repackage 目标，若有 <skip>true</skip> 请删除，然后执行 mvn clean package。Nacos 服务端请使用 nacos-server-版本号.tar.gz 中的 jar。'}
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'orders.jar中没有主清单属性'
      - line: 'no main manifest attribute, in orders.jar'
    refuses:
      - 'no main manifest attribute, in nacos-server.jar'
  - id: reasons-operating.systemd-command
    before: [reasons-operating.script-not-executable]
    says: {en: 'systemd cannot run the start command of the service', zh: 'systemd 无法执行服务的启动命令'}
    reason: '^.*(?:status=203/EXEC|Failed at step EXEC|status=200/CHDIR|status=217/USER)'
    trouble:
      severity: critical
      title: {en: 'systemd cannot run the start command of the service', zh: 'systemd 无法执行服务的启动命令'}
      cause: {en: 'The path after ExecStart, the directory or the user does not exist, the script is not executable, or SELinux forbids it.', zh: 'ExecStart 的路径、工作目录或用户不存在，脚本没有执行权限，或被 SELinux 禁止。'}
      remedy: {en: 'Write ExecStart=/bin/bash /opt/nacos/bin/startup.sh -m standalone with Type=forking and Environment=JAVA_HOME=…, then: systemctl daemon-reload', zh: '写成 ExecStart=/bin/bash /opt/nacos/bin/startup.sh -m standalone，并设置 Type=forking 和 Environment=JAVA_HOME=…，然后执行 systemctl daemon-reload。'}
    source: {class: 'systemd', versions: 'all'}
    samples:
      - line: 'systemd[1]: nacos.service: Main process exited, code=exited, status=203/EXEC'
      - line: 'systemd[4711]: nacos.service: Failed at step EXEC spawning /opt/nacos/bin/startup.sh: Permission denied'
      - line: 'systemd[1]: nacos.service: Main process exited, code=exited, status=200/CHDIR'
      - line: 'systemd[1]: nacos.service: Main process exited, code=exited, status=217/USER'
  - id: reasons-operating.script-not-executable
    before: [reasons-operating.port-taken]
    says: {en: 'the start script may not be run', zh: '启动脚本没有执行权限'}
    reason: '^.*startup\.sh''?: ?(?:Permission denied|权限不够)'
    trouble:
      severity: critical
      title: {en: 'the start script is not executable', zh: '启动脚本没有执行权限'}
      cause: {en: 'The file lost its execute permission, mostly when it was copied or unpacked on Windows.', zh: '文件没有执行权限，常见于在 Windows 上解压或复制后。'}
      remedy: {en: 'Run it with bash: bash startup.sh -m standalone. Or: chmod +x bin/*.sh', zh: '用 bash 运行：bash startup.sh -m standalone；或执行 chmod +x bin/*.sh。'}
    source: {class: 'bash', versions: 'all'}
    samples:
      - line: '-bash: ./startup.sh: Permission denied'
      - line: '-bash: ./startup.sh: 权限不够'
  - id: reasons-operating.blank-in-java-home
    before: [reasons-operating.java-not-started]
    says: {en: 'the start script cannot run Java: its path is cut off at a space', zh: '启动脚本无法运行 Java：路径在空格处被截断'}
    reason: '^.*(?:(?:failed to run command|无法运行命令) ?(?:''|")(?:[A-Z]:|/)(?!\S{0,300}bin[/\\])[^\s:]{1,200}: ?(?:No such file|没有那个文件)|/Library/Internet: No such file)'
    trouble:
      severity: critical
      title: {en: 'the start script cannot run Java: its path is cut off at a space', zh: '启动脚本无法运行 Java：路径在空格处被截断'}
      cause: {en: 'JAVA_HOME has a space in it, as in C:\Program Files or, on macOS, /Library/Internet Plug-Ins. The script takes the part before the space for the program.', zh: 'JAVA_HOME 含有空格，例如 C:\Program Files 或 macOS 的 /Library/Internet Plug-Ins，脚本把空格之前的部分当成了程序。'}
      remedy: {en: 'Set JAVA_HOME to a JDK in a path without spaces, and start again. On Windows run startup.cmd -m standalone in cmd instead of startup.sh. On macOS "/usr/libexec/java_home -V" lists the JDKs: take one below /Library/Java.', zh: '把 JAVA_HOME 设为路径不含空格的 JDK 后重新启动。Windows 请在 cmd 中执行 startup.cmd -m standalone，不要用 startup.sh。macOS 可用 /usr/libexec/java_home -V 列出 JDK，选用 /Library/Java 下的那个。'}
    source: {class: 'nohup', versions: 'all'}
    samples:
      - line: 'nohup: failed to run command ''C:\Program'': No such file or directory'
      - line: 'nohup: failed to run command ''/c/Program'': No such file or directory'
      - line: 'nohup: 无法运行命令"/opt/my": 没有那个文件或目录'
      - line: 'nohup: /Library/Internet: No such file or directory'
    refuses:
      - 'nohup: failed to run command ''/usr/lib/jvm/java-8/bin/java'': No such file or directory'
  - id: reasons-operating.java-not-started
    before: [reasons-operating.port-taken]
    says: {en: 'the start script cannot run Java', zh: '启动脚本无法运行 Java'}
    reason: '^.*(?:failed to run command|无法运行命令).{0,300}(?:No such file|Permission denied|Not a directory|没有那个文件|权限不够|不是目录)'
    trouble:
      severity: critical
      title: {en: 'the start script cannot run Java', zh: '启动脚本无法运行 Java'}
      cause: {en: 'JAVA_HOME points to a directory that has no bin/java, or this user may not run it.', zh: 'JAVA_HOME 所指目录下没有 bin/java，或当前用户无权执行。'}
      remedy: {en: 'Try: "$JAVA_HOME/bin/java" -version. Then set JAVA_HOME to a Java that answers.', zh: '执行 "$JAVA_HOME/bin/java" -version 测试，并把 JAVA_HOME 设为可用的 Java 目录。'}
    source: {class: 'nohup', versions: 'all'}
    samples:
      - line: 'nohup: failed to run command ''/usr/lib/jvm/java-8/bin/java'': No such file or directory'
      - line: 'nohup: failed to run command ''/root/jdk/bin/java'': Permission denied'
      - line: 'nohup: failed to run command ''/opt/java/bin/java'': Not a directory'
      - line: 'nohup: 无法运行命令 ''/opt/java/bin/java'': 没有那个文件或目录'
      - line: 'nohup: 无法运行命令''/opt/java/bin/java'': 没有那个文件或目录'
      - line: 'nohup: 无法运行命令 ''/opt/java/bin/java'': 权限不够'
      - line: 'nohup: 无法运行命令 ''/opt/java/bin/java'': 不是目录'
  - id: reasons-operating.directory-not-writable
    before: [reasons-operating.probe-fails]
    says: {en: 'Nacos may not write into its own directory', zh: 'Nacos 没有权限写入自己的目录'}
    reason: '^.*(?:(?:cannot create directory|can''t create directory|cannot touch|无法创建目录|无法 touch) .{1,300}(?:Permission denied|权限不够)|(?:\.sh: (?:line \d{1,6}|第 \d{1,6} 行): ?/\S{1,300}|logs/start(?:up)?\.(?:out|log)): (?:Permission denied|权限不够)|avc: {1,4}denied|SELinux is preventing)'
    trouble:
      severity: critical
      topics: [nacos]
      title: {en: 'Nacos is not allowed to write to its own directory', zh: 'Nacos 没有权限写入自己的目录'}
      cause: {en: 'The directory belongs to another user. In containers it is the directory on the host, and SELinux (CentOS, Red Hat) may forbid it even if the owner is right.', zh: '目录属于其他用户。容器中是宿主机的目录，在 CentOS、Red Hat 上即使属主正确，SELinux 也可能禁止写入。'}
      remedy: {en: 'Give it to the user that runs Nacos (chown -R), and add :Z to the volume in Docker: -v /opt/nacos/logs:/home/nacos/logs:Z', zh: '把目录属主改为运行 Nacos 的用户（chown -R），并在 Docker 卷后加 :Z：-v /opt/nacos/logs:/home/nacos/logs:Z。'}
      unless: [unattributed]
      see: https://github.com/nacos-group/nacos-docker/issues/24
    source: {class: 'coreutils, bash, SELinux', versions: 'all'}
    samples:
      - line: '/opt/nacos/logs/startup.log: 权限不够'
      - line: '/opt/nacos/logs/start.out: Permission denied'
      - line: 'mkdir: cannot create directory ''/home/nacos/logs'': Permission denied'
      - line: 'mkdir: can''t create directory ''/home/nacos/logs'': Permission denied'
      - line: 'touch: cannot touch ''/opt/nacos/logs/start.out'': Permission denied'
      - line: 'mkdir: 无法创建目录 ''/opt/nacos/logs'': 权限不够'
      - line: 'touch: 无法 touch ''/opt/nacos/logs/start.out'': 权限不够'
      - line: 'bin/docker-startup.sh: line 95: /home/nacos/start.out: Permission denied'
      - line: './startup.sh: 第 133 行: /opt/nacos/start.out: 权限不够'
      - line: 'type=AVC msg=audit(1700000000.123:42): avc:  denied  { write } for  pid=4711 comm="java" name="logs"'
      - line: 'setroubleshoot: SELinux is preventing /usr/bin/java from write access on the directory logs'
  - id: reasons-operating.archive-damaged
    says: {en: 'a downloaded file is damaged', zh: '下载的文件已损坏'}
    reason: '^.*(?:Invalid or corrupt jarfile|error in opening zip file|zip END header not found|invalid LOC header|Unexpected end of ZLIB input stream|not in gzip format|Unexpected EOF in archive)'
    trouble:
      severity: critical
      title: {en: 'a downloaded file is damaged', zh: '下载的文件已损坏'}
      cause: {en: 'The download was cut off, or the disk was full when it was unpacked.', zh: '下载中断，或解压时磁盘已满。'}
      remedy: {en: 'Download the archive again and unpack it into an empty directory. In an application delete the named jar file below ~/.m2 and build again.', zh: '重新下载压缩包并解压到空目录。若是应用，删除 ~/.m2 下对应的 jar 后重新编译。'}
    source: {class: 'JVM, tar', versions: 'all'}
    samples:
      - line: 'Error: Invalid or corrupt jarfile /opt/nacos/target/nacos-server.jar'
      - line: 'java.util.zip.ZipException: error in opening zip file'
      - line: 'java.util.zip.ZipException: zip END header not found'
      - line: 'java.util.zip.ZipException: invalid LOC header (bad signature)'
      - line: 'java.io.EOFException: Unexpected end of ZLIB input stream'
      - line: 'gzip: stdin: not in gzip format'
      - line: 'tar: Unexpected EOF in archive'
  - id: reasons-operating.hmac-missing
    before: [reasons-operating.port-taken]
    says: {en: 'nobody can log in: Java does not find its own library for signatures', zh: '无法登录：Java 找不到自带的签名算法库'}
    reason: '^.*(?:Algorithm HmacSHA\d{3} not available|HmacSHA\d{3} KeyGenerator not available|No Such Algorithm: HmacSHA)'
    trouble:
      severity: critical
      title: {en: 'Java does not find its own library for signatures, which logins need', zh: '登录需要签名，而 Java 找不到自带的签名算法库'}
      cause: {en: 'JAVA_HOME is not the real directory of the installed Java 8, so the start script names the wrong place for its libraries.', zh: 'JAVA_HOME 不是 Java 8 的真实安装目录，启动脚本因此指定了错误的扩展库路径。'}
      remedy: {en: 'Set JAVA_HOME to the directory that holds jre/lib/ext or lib/ext (readlink -f $(which java) shows the path), then restart Nacos. If that does not help, try another JDK; in a container also check that its user and security settings let Java read those files. Users and passwords are right.', zh: '把 JAVA_HOME 设为包含 jre/lib/ext 或 lib/ext 的目录（用 readlink -f $(which java) 查看），然后重启 Nacos。若无效，换一个 JDK；容器中还要确认其用户和安全设置允许 Java 读取这些文件。用户名和密码本身没有问题。'}
      see: https://github.com/alibaba/nacos/issues/12852
    source: {class: 'startup.sh', versions: '<3.0.0'}
    samples:
      - line: 'caused: Unable to obtain JCA MAC algorithm ''HmacSHA256'': Algorithm HmacSHA256 not available;'
      - line: 'java.security.NoSuchAlgorithmException: HmacSHA256 KeyGenerator not available'
      - line: 'caused: No Such Algorithm: HmacSHA256;'
  - id: reasons-project-start.batch-label
    before: [reasons-project-start.answer-is-page]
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
  - id: reasons-server.properties-backslash
    says: {en: 'a properties file has a \u that does not belong there', zh: 'properties 文件中有多余的 \u'}
    reason: '^.*Malformed \\uxxxx encoding'
    trouble:
      severity: critical
      title: {en: 'a properties file has a \u that does not belong there', zh: 'properties 文件中有多余的 \u'}
      cause: {en: 'In such files a backslash has a meaning: C:\users or a password with \u cannot be read.', zh: '在 properties 文件中反斜杠是转义符，C:\users 这样的路径或含 \u 的密码无法解析。'}
      remedy: {en: 'Write / in paths, and \\ for a backslash in a password. On a server look in conf/application.properties.', zh: '路径使用 /，密码中的反斜杠写成 \\。服务端请检查 conf/application.properties。'}
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'java.lang.IllegalArgumentException: Malformed \uxxxx encoding.'
  - id: reasons-start.script-took-java-8
    before: [reasons-start.option-unknown]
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
  - id: reasons-start.tomcat-directory
    before: [reasons-start.no-memory-from-system]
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
  - id: reasons-start.temporary-directory
    before: [reasons-start.program-missing]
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
    aliases: [reasons-operating.program-missing]
    before: [reasons-start.java-missing]
    says: {en: 'Java does not find the program that it is to run', zh: 'Java 找不到要运行的程序'}
    reason: '^.*(?:Unable to access jarfile (?:\S{1,200})|Could not find or load main class|no main manifest attribute|找不到或无法加载主类)'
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
      - line: '错误: 找不到或无法加载主类 com.alibaba.nacos.Nacos'
  - id: reasons-start.java-missing
    before: [reasons-start.line-ends]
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
    before: [reasons-start.deployment-type]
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
    before: [reasons-start.function-off]
    says: {en: 'the console does not know its type of deployment', zh: '控制台不知道自己的部署类型'}
    reason: '^.*(?:required a bean of type|No qualifying bean of type) ''com\.alibaba\.nacos\.console\.handler\.(?!ai\.)(?:[a-z]{1,20}\.){0,3}(?<name>\w{1,40}Handler)'''
    trouble:
      severity: critical
      title: {en: 'the console has no {name} for this type of deployment', zh: '控制台在当前部署类型下缺少 {name}'}
      cause: {en: '{setting:deployment.type} is empty or does not reach Java, for example with an old application.properties or an image that does not pass it on. The console creates its handlers only for merged and console.', zh: '{setting:deployment.type} 为空或没有传给 Java，例如沿用了旧的 application.properties，或镜像没有传递该参数。控制台只在取值为 merged 或 console 时创建这些处理器。'}
      remedy: {en: 'Set {setting:deployment.type}=merged in conf/application.properties, or -D{setting:deployment.type}=merged in JAVA_OPT. For a console that runs apart from the server the value is console (startup.sh -d console). If it is set, try a start without -f.', zh: '在 conf/application.properties 中设置 {setting:deployment.type}=merged，或在 JAVA_OPT 中加入 -D{setting:deployment.type}=merged。控制台独立部署时取值为 console（startup.sh -d console）。若已设置，尝试不带 -f 启动。'}
    source: {class: 'EnabledInnerHandler, EnabledRemoteHandler', versions: '>=3.0.0'}
    samples:
      - line: 'No qualifying bean of type ''com.alibaba.nacos.console.handler.HealthHandler'' available'
        fields: {name: 'HealthHandler'}
      - line: 'Parameter 0 of constructor in a.B required a bean of type ''com.alibaba.nacos.console.handler.core.NamespaceHandler'' that could not be found.'
        fields: {name: 'NamespaceHandler'}
  - id: reasons-start.function-off
    before: [reasons-start.deployment]
    says: {en: 'a part of Nacos is missing that another part needs', zh: 'Nacos 缺少一个被其他部分依赖的模块'}
    reason: '^.*(?:required a bean of type ''|No qualifying bean of type ''|required a single bean, but .{0,40}'')(?<name>com\.alibaba\.nacos\.(?!client|api|spring|boot)[\w.$]{1,200})'''
    trouble:
      severity: critical
      topics: [nacos]
      title: {en: 'a part of Nacos is missing that another part needs', zh: 'Nacos 缺少一个被其他部分依赖的模块'}
      cause: {en: '{name} is not there. Either it is switched off (-f naming or -f config, nacos.extension settings), or this version lacks it when server and console run separately (-d server, -d console).', zh: '缺少 {name}：要么被关闭了（-f naming、-f config 或 nacos.extension 配置），要么该版本在服务端与控制台分开部署（-d server、-d console）时缺少它。'}
      remedy: {en: 'If you set {setting:extension.ai.enabled}=false, remove that setting. In 3.x check that {setting:deployment.type} is set (merged, server or console). Try a start without -f (in containers FUNCTION_MODE=all), and with the jar files of only one version in plugins/. If it starts only this way, try another version.', zh: '若设置了 {setting:extension.ai.enabled}=false，请去掉。3.x 中确认已设置 {setting:deployment.type}（merged、server 或 console）。尝试不带 -f 启动（容器中设 FUNCTION_MODE=all），并确保 plugins/ 中只有同一版本的 jar。若只有这样才能启动，请换用其他版本。'}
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
    before: [reasons-start.member-lookup]
    says: {en: 'the deployment type is unknown', zh: '部署类型无法识别'}
    reason: '^.*Unsupported nacos deployment type (?<name>\S{1,64})'
    trouble:
      severity: critical
      topics: [nacos]
      title: {en: 'Nacos does not know the deployment type {name}', zh: 'Nacos 不识别部署类型 {name}'}
      cause: {en: '{setting:deployment.type} accepts merged, server or console.', zh: '{setting:deployment.type} 只能是 merged、server 或 console。'}
      remedy: {en: 'Correct it in conf/application.properties or after -d of the start script; without it everything runs in one process.', zh: '在 conf/application.properties 或启动脚本的 -d 参数中修正；不设置时全部运行在一个进程中。'}
    source: {class: 'NacosBootstrap', versions: '>=3.0.0'}
    samples:
      - line: 'java.lang.IllegalArgumentException: Unsupported nacos deployment type all'
        fields: {name: 'all'}
  - id: reasons-usual-various.already-stopped
    says: {en: 'Nacos had already ended when it was to be stopped', zh: '执行停止时 Nacos 已经退出'}
    reason: '^.*kill: \(\d{1,9}\) - No such process'
    trouble:
      severity: info
      topics: [nacos]
      title: {en: 'Nacos was not running when the stop command came', zh: '执行停止时 Nacos 已经退出'}
      cause: {en: 'The process had already exited.', zh: '进程已不存在。'}
      remedy: {en: 'There is nothing to do. If it should have been running, the end of logs/nacos.log says why it ended.', zh: '无需处理。若它本应在运行，查看 logs/nacos.log 末尾了解退出原因。'}
      unless: [unattributed]
    source: {class: 'shutdown.sh', versions: 'all'}
    samples:
      - line: 'kill: (12345) - No such process'
  - id: reasons-usual-various.source-missing
    says: {en: 'a script uses "source", which this shell does not know', zh: '脚本使用了 source，而当前 shell 不支持'}
    reason: '^.*sh: (?:\d{1,4}: )?source: not found'
    trouble:
      severity: warning
      title: {en: 'a script uses "source", which this shell does not know', zh: '脚本使用了 source，而当前 shell 不支持'}
      cause: {en: 'It was run with sh in place of bash.', zh: '脚本是用 sh 而不是 bash 运行的。'}
      remedy: {en: 'Run it with bash, or write a dot in place of "source".', zh: '改用 bash 运行，或用点号（.）代替 source。'}
    source: {class: 'sh', versions: 'all'}
    samples:
      - line: '/bin/sh: 1: source: not found'
      - line: '/bin/sh: source: not found'
