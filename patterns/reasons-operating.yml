# reasons-operating.yml: what surrounds a server and stops it: scripts, containers, Kubernetes, the system
patterns:
  - id: reasons-operating.login-variable
    says: {en: 'the container lacks a variable for logins', zh: '容器缺少鉴权所需的环境变量'}
    reason: '^.*[Cc]ould not resolve placeholder ''(?<name>NACOS_AUTH_\w{1,40})'''
    trouble:
      severity: critical
      title: {en: 'the container lacks the variable {name}', zh: '容器缺少环境变量 {name}'}
      cause: {en: 'The image 2.2.1 does not start without the three variables for logins, even with authentication off.', zh: '2.2.1 镜像必须设置三个鉴权变量才能启动，即使没有开启鉴权。'}
      remedy: {en: 'Set NACOS_AUTH_TOKEN (openssl rand -base64 32), NACOS_AUTH_IDENTITY_KEY and NACOS_AUTH_IDENTITY_VALUE (any words), the same on all nodes.', zh: '设置 NACOS_AUTH_TOKEN（用 openssl rand -base64 32 生成）、NACOS_AUTH_IDENTITY_KEY 和 NACOS_AUTH_IDENTITY_VALUE（任意字符串），所有节点保持一致。'}
      see: https://github.com/alibaba/nacos/issues/10705
    source: {class: 'nacos-docker', versions: '2.2.1'}
    samples:
      - line: 'java.lang.IllegalArgumentException: Could not resolve placeholder ''NACOS_AUTH_IDENTITY_KEY'' in value "${NACOS_AUTH_IDENTITY_KEY}"'
        fields: {name: 'NACOS_AUTH_IDENTITY_KEY'}
  - id: reasons-operating.database-variable
    says: {en: 'the container lacks a variable for the database', zh: '容器缺少数据库相关的环境变量'}
    reason: '^.*(?:UnknownHostException: \$\{|[Cc]ould not resolve placeholder '')(?<name>MYSQL_\w{1,40})'
    trouble:
      severity: critical
      title: {en: 'the container lacks the variable {name}', zh: '容器缺少环境变量 {name}'}
      cause: {en: 'The image takes the address of the database from it.', zh: '镜像通过该变量获取数据库地址。'}
      remedy: {en: 'Set {name}, and all the variables of the database that begin alike: MYSQL_SERVICE_HOST with those for port, database name, user and password. Old images call them MYSQL_MASTER_SERVICE_*. Without SPRING_DATASOURCE_PLATFORM=mysql a single server uses its own database.', zh: '请设置 {name} 及同前缀的其它数据库变量，即 MYSQL_SERVICE_HOST 和端口、库名、用户、密码对应的变量。旧镜像中它们名为 MYSQL_MASTER_SERVICE_*。不设置 SPRING_DATASOURCE_PLATFORM=mysql 时，单机使用内嵌数据库。'}
      in-cluster: {en: 'Set {name}, and all the variables of the database that begin alike: MYSQL_SERVICE_HOST with those for port, database name, user and password. Old images call them MYSQL_MASTER_SERVICE_*.', zh: '请设置 {name} 及同前缀的其它数据库变量，即 MYSQL_SERVICE_HOST 和端口、库名、用户、密码对应的变量。旧镜像中它们名为 MYSQL_MASTER_SERVICE_*。'}
      see: https://github.com/alibaba/nacos/issues/3581
    source: {class: 'nacos-docker', versions: 'all'}
    samples:
      - line: 'java.net.UnknownHostException: ${MYSQL_SERVICE_HOST}'
        fields: {name: 'MYSQL_SERVICE_HOST'}
      - line: 'java.lang.IllegalArgumentException: Could not resolve placeholder ''MYSQL_SERVICE_HOST'' in value'
        fields: {name: 'MYSQL_SERVICE_HOST'}
  - id: reasons-operating.init-directory
    says: {en: 'the image looks for a directory that it does not have', zh: '镜像中缺少它要读取的目录'}
    reason: '^.*/home/nacos/init\.d/?'' (?:cannot be found|does not exist)'
    trouble:
      severity: critical
      title: {en: 'the image looks for a directory that it does not have', zh: '镜像中缺少它要读取的目录'}
      cause: {en: 'Some images of 2022, such as 1.4.4 and 2.1.1, read /home/nacos/init.d and were built without it.', zh: '2022 年的部分镜像（如 1.4.4、2.1.1）会读取 /home/nacos/init.d，但镜像中没有该目录。'}
      remedy: {en: 'Use a newer image, or mount an empty directory: -v /opt/nacos/init.d:/home/nacos/init.d', zh: '换用较新的镜像，或挂载一个空目录：-v /opt/nacos/init.d:/home/nacos/init.d'}
      see: https://github.com/alibaba/nacos/issues/9020
    source: {class: 'nacos-docker', versions: '1.4.3–2.1.1'}
    samples:
      - line: 'org.springframework.boot.context.config.ConfigDataLocationNotFoundException: Config data location ''/home/nacos/init.d/'' cannot be found'
      - line: 'Config data location ''/home/nacos/init.d/'' does not exist'
  - id: reasons-operating.tomcat-directory
    says: {en: 'the image has an empty directory for Tomcat in its settings', zh: '镜像中 Tomcat 目录的配置为空'}
    reason: '^.*Failed to bind properties under ''server\.tomcat\.basedir'''
    trouble:
      severity: critical
      title: {en: 'the image has an empty directory for Tomcat in its settings', zh: '镜像中 Tomcat 目录的配置为空'}
      cause: {en: 'server.tomcat.basedir has no value. Some images of 2022 were built this way.', zh: 'server.tomcat.basedir 没有值，2022 年的部分镜像存在该问题。'}
      remedy: {en: 'Pull the image again or use a newer one. In a file of your own write server.tomcat.basedir=file:.', zh: '重新拉取镜像或换用新版本。使用自己的配置文件时写成 server.tomcat.basedir=file:.'}
      see: https://github.com/alibaba/nacos/issues/8960
    source: {class: 'nacos-docker', versions: 'all'}
    samples:
      - line: 'Failed to bind properties under ''server.tomcat.basedir'' to java.io.File:'
  - id: reasons-operating.cluster-list-missing
    says: {en: 'conf/cluster.conf is missing: Nacos was started as one node of a cluster', zh: '缺少 conf/cluster.conf：Nacos 以集群模式启动'}
    reason: '^.*[/\\]cluster\.conf \((?:No such file or directory|系统找不到指定的|没有那个文件或目录)'
    trouble:
      severity: critical
      title: {en: 'conf/cluster.conf is missing: Nacos was started as one node of a cluster', zh: '缺少 conf/cluster.conf：Nacos 以集群模式启动'}
      cause: {en: 'If no mode is given, Nacos starts in cluster mode and needs the list of all nodes.', zh: '不指定模式时 Nacos 按集群启动，需要集群节点列表。'}
      remedy: {en: 'For a single server: bash startup.sh -m standalone (on Windows startup.cmd -m standalone, in containers MODE=standalone). For a cluster write the address and port of each node into conf/cluster.conf, one per line.', zh: '单机启动：bash startup.sh -m standalone（Windows 用 startup.cmd -m standalone，容器中为 MODE=standalone）。集群：在 conf/cluster.conf 中每行写一个节点的 IP:端口。'}
      in-cluster: {en: 'For a cluster write the address and port of each node into conf/cluster.conf, one per line.', zh: '集群：在 conf/cluster.conf 中每行写一个节点的 IP:端口。'}
    source: {class: 'EnvUtil', versions: 'all'}
    samples:
      - line: 'java.io.FileNotFoundException: /opt/nacos/conf/cluster.conf (No such file or directory)'
      - line: 'java.io.FileNotFoundException: D:\nacos\conf\cluster.conf (系统找不到指定的文件。)'
      - line: 'java.io.FileNotFoundException: /opt/nacos/conf/cluster.conf (没有那个文件或目录)'
  - id: reasons-operating.settings-missing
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
  - id: reasons-operating.file-is-directory
    says: {en: 'a directory is where a file is expected', zh: '本应是文件的位置是一个目录'}
    reason: '^.*(?:\(Is a directory\)|\(是一个目录\)|[Aa]re you trying to mount a directory on ?to a file)'
    trouble:
      severity: critical
      title: {en: 'a path is a directory, but a file is expected', zh: '本应是文件的位置是一个目录'}
      cause: {en: 'When a file that a container mounts does not exist on the host, Docker makes a directory of that name.', zh: '容器挂载的文件在宿主机上不存在时，Docker 会创建一个同名目录。'}
      remedy: {en: 'Remove that directory on the host, put the file there, then create the container again.', zh: '在宿主机上删除该目录，放入正确的文件，然后重新创建容器。'}
    source: {class: 'JVM, Docker', versions: 'all'}
    samples:
      - line: 'java.io.FileNotFoundException: /home/nacos/conf/application.properties (Is a directory)'
      - line: 'java.io.FileNotFoundException: /home/nacos/conf/application.properties (是一个目录)'
      - line: 'error mounting "/opt/a.properties" to rootfs: not a directory: unknown: Are you trying to mount a directory onto a file (or vice-versa)?'
  - id: reasons-operating.key-with-slash
    says: {en: 'the start script did not store the value that was typed in', zh: '启动脚本没有保存输入的值'}
    reason: '^.*sed.{1,30}s/\^\\\(nacos\\\.core\\\.auth'
    trouble:
      severity: critical
      title: {en: 'the start script did not store the value that was typed in', zh: '启动脚本没有保存输入的值'}
      cause: {en: 'The script cannot write a value that contains a slash, which is common in Base64. It leaves the setting empty.', zh: '脚本无法写入含有斜杠的值（Base64 中很常见），该配置仍然为空。'}
      remedy: {en: 'Set nacos.core.auth.plugin.nacos.token.secret.key in conf/application.properties with an editor, then start again.', zh: '用编辑器在 conf/application.properties 中设置 nacos.core.auth.plugin.nacos.token.secret.key，然后重新启动。'}
    source: {class: 'startup.sh', versions: '>=3.0.0'}
    samples:
      - line: 'sed: can''t read s/^\(nacos\.core\.auth\.plugin\.nacos\.token\.secret\.key=\)$/\1abc/def==/: No such file or directory'
  - id: reasons-operating.settings-asked-for
    says: {en: 'startup.cmd waits for a setting', zh: 'startup.cmd 在等待输入配置'}
    reason: '^.*(?<name>nacos\.core\.auth\.[\w.]{1,80}) (?:is missing|value is empty), please input'
    trouble:
      severity: critical
      title: {en: 'startup.cmd waits for {name}', zh: 'startup.cmd 在等待输入 {name}'}
      cause: {en: 'The script asks for values that are missing from conf\application.properties. The script of 3.0.0 asks at every start, even when the value is there.', zh: 'conf\application.properties 中没有该配置时脚本会在控制台询问。3.0.0 的脚本即使已配置，每次启动仍会询问。'}
      remedy: {en: 'Set nacos.core.auth.plugin.nacos.token.secret.key (Base64 of at least 32 characters), nacos.core.auth.server.identity.key and .value in conf\application.properties, and use 3.0.1 or later.', zh: '在 conf\application.properties 中设置 nacos.core.auth.plugin.nacos.token.secret.key（至少 32 个字符的 Base64）、nacos.core.auth.server.identity.key 和 .value，并使用 3.0.1 及以后版本。'}
      see: https://github.com/alibaba/nacos/issues/13335
    source: {class: 'startup.cmd', versions: '>=3.0.0'}
    samples:
      - line: 'nacos.core.auth.plugin.nacos.token.secret.key is missing, please input: '
        fields: {name: 'nacos.core.auth.plugin.nacos.token.secret.key'}
      - line: 'nacos.core.auth.server.identity.key value is empty, please input: '
        fields: {name: 'nacos.core.auth.server.identity.key'}
  - id: reasons-operating.needs-bash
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
      title: {en: 'the path of Nacos has a space in it', zh: 'Nacos 所在路径包含空格'}
      cause: {en: 'The start script cuts the path in two at the blank.', zh: '启动脚本会在空格处把路径截断。'}
      remedy: {en: 'Move Nacos into a directory without spaces, e.g. /opt/nacos.', zh: '把 Nacos 移到不含空格的目录，例如 /opt/nacos。'}
      see: https://github.com/alibaba/nacos/issues/3643
    source: {class: 'startup.sh', versions: 'all'}
    samples:
      - line: './startup.sh: 76: export: 1.3.2/single/conf/: bad variable name'
      - line: 'startup.sh: line 76: export: `2/conf/'': not a valid identifier'
  - id: reasons-operating.main-class-empty
    says: {en: 'the start script gives Java an empty argument', zh: '启动脚本给 Java 传了一个空参数'}
    reason: '^.*(?:Could not find or load main class|找不到或无法加载主类) {0,3}$'
    trouble:
      severity: critical
      title: {en: 'the start script gives Java an empty argument', zh: '启动脚本给 Java 传了一个空参数'}
      cause: {en: 'startup.sh of Nacos 2.0.3 does so with Java 9 and later.', zh: 'Nacos 2.0.3 的 startup.sh 在 Java 9 及以上版本中存在该问题。'}
      remedy: {en: 'Use Nacos 2.0.4 or later, or start 2.0.3 with Java 8.', zh: '使用 Nacos 2.0.4 及以后版本，或用 Java 8 启动 2.0.3。'}
      see: https://github.com/alibaba/nacos/issues/6609
    source: {class: 'startup.sh', versions: '2.0.3'}
    samples:
      - line: 'Error: Could not find or load main class '
      - line: '错误: 找不到或无法加载主类 '
  - id: reasons-operating.main-class-blank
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
  - id: reasons-operating.program-missing
    says: {en: 'Java does not find the program that it is to run', zh: 'Java 找不到要运行的程序'}
    reason: '^.*找不到或无法加载主类'
    trouble:
      severity: critical
      title: {en: 'Java does not find the program that it should run', zh: 'Java 找不到要运行的程序'}
      cause: {en: 'The path is wrong, the build is not complete, or you unpacked the source code of Nacos.', zh: '路径错误、没有编译完整，或解压的是 Nacos 源码包。'}
      remedy: {en: 'For a server unpack nacos-server-VERSION.tar.gz and run bin/startup.sh there. An application has to be built again: mvn clean package.', zh: '服务端请解压 nacos-server-版本号.tar.gz 并运行其中的 bin/startup.sh。应用请重新编译：mvn clean package。'}
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: '错误: 找不到或无法加载主类 com.alibaba.nacos.Nacos'
  - id: reasons-operating.systemd-command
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
    says: {en: 'Nacos may not write into its own directory', zh: 'Nacos 没有权限写入自己的目录'}
    reason: '^.*(?:(?:cannot create directory|can''t create directory|cannot touch|无法创建目录|无法 touch) .{1,300}(?:Permission denied|权限不够)|(?:\.sh: (?:line \d{1,6}|第 \d{1,6} 行): ?/\S{1,300}|logs/start(?:up)?\.(?:out|log)): (?:Permission denied|权限不够)|avc: {1,4}denied|SELinux is preventing)'
    trouble:
      severity: critical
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
  - id: reasons-operating.library-missing
    says: {en: 'a library is missing on this system', zh: '系统缺少某个库'}
    reason: '^.*error while loading shared libraries: (?<name>[^\s:]{1,128})'
    trouble:
      severity: critical
      title: {en: 'the library {name} is missing on this system', zh: '系统缺少库 {name}'}
      cause: {en: 'libjli.so and libjvm.so belong to Java itself: it was copied or unpacked in part. Others come with packages of the system.', zh: 'libjli.so、libjvm.so 属于 Java 自身，说明 Java 复制或解压不完整。其他库由系统软件包提供。'}
      remedy: {en: 'Unpack Java again as a whole, or install the package that has {name}.', zh: '重新完整解压 Java，或安装包含 {name} 的软件包。'}
    source: {class: 'glibc', versions: 'all'}
    samples:
      - line: '/opt/jdk/bin/java: error while loading shared libraries: libjli.so: cannot open shared object file: No such file or directory'
        fields: {name: 'libjli.so'}
  - id: reasons-operating.crash
    says: {en: 'Java itself crashed', zh: 'Java 进程自身崩溃'}
    reason: '^.*(?:Segmentation fault|Illegal instruction|EXCEPTION_(?:ACCESS_VIOLATION|ILLEGAL_INSTRUCTION)\b|\bSIGILL\b|(?:\(core dumped\)|（核心已转储）).{0,400}\bjava)'
    trouble:
      severity: critical
      wraps: true
      title: {en: 'Java itself crashed', zh: 'Java 进程自身崩溃'}
      cause: {en: 'Native code failed, in Java or in the RocksDB that comes with Nacos. SIGILL or an illegal instruction means that this CPU cannot run that code. SIGBUS often means a full disk or /tmp, and SIGSEGV a library that does not match the system (Alpine).', zh: '本地代码出错，位于 Java 自身或 Nacos 自带的 RocksDB。SIGILL 或非法指令表示该 CPU 不支持这段代码；SIGBUS 多为磁盘或 /tmp 已满；SIGSEGV 多为依赖库与系统不匹配（Alpine）。'}
      remedy: {en: 'After an illegal instruction, try another version of Nacos or a newer CPU. Otherwise check the free disk space and install the latest update of this Java. "Problematic frame" in hs_err_pid….log names the library that crashed.', zh: '若为非法指令，请换一个 Nacos 版本或更新的 CPU；否则检查磁盘空间，并安装该 Java 的最新更新。hs_err_pid….log 中的 Problematic frame 指出了崩溃的库。'}
      see: https://github.com/alibaba/nacos/issues/13738
    source: {class: 'bash', versions: 'all'}
    samples:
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
  - id: reasons-operating.processor
    says: {en: 'image or Java were made for another processor', zh: '镜像或 Java 与本机处理器架构不符'}
    reason: '^.*(?:no matching manifest for |cannot execute binary file|无法执行二进制文件|可执行文件格式错误)'
    trouble:
      severity: critical
      title: {en: 'the image or Java was built for another processor', zh: '镜像或 Java 与本机处理器架构不符'}
      cause: {en: 'amd64 (Intel, AMD) and arm64 (Apple, Kunpeng, Phytium) do not run each other''s programs.', zh: 'amd64（Intel、AMD）与 arm64（Apple、鲲鹏、飞腾）的程序互不通用。'}
      remedy: {en: 'See "uname -m". On aarch64 take nacos/nacos-server:VERSION-slim, e.g. v2.5.1-slim, and a Java for aarch64. If the line names windows/amd64, switch Docker Desktop to Linux containers.', zh: '用 uname -m 查看架构。aarch64 使用 nacos/nacos-server:v2.5.1-slim 这类带 -slim 的镜像和对应的 Java。若该行提到 windows/amd64，把 Docker Desktop 切换到 Linux 容器。'}
    source: {class: 'Docker, bash', versions: 'all'}
    samples:
      - line: 'no matching manifest for linux/arm64/v8 in the manifest list entries'
      - line: '-bash: /opt/jdk/bin/java: cannot execute binary file'
      - line: '-bash: /opt/jdk/bin/java: 无法执行二进制文件'
      - line: '-bash: /opt/jdk/bin/java: 可执行文件格式错误'
  - id: reasons-operating.emulated
    says: {en: 'the image was made for another processor: Nacos cannot watch its files', zh: '镜像与本机处理器架构不符：Nacos 无法监视文件'}
    reason: '^.*(?:Function not implemented|函数未实现)'
    trouble:
      severity: critical
      unless: [application]
      title: {en: 'the image was made for another processor: Nacos cannot watch its files', zh: '镜像与本机处理器架构不符：Nacos 无法监视文件'}
      cause: {en: 'An amd64 image runs on an ARM machine (Apple M1 and later) through emulation, which lacks that function.', zh: 'amd64 镜像在 ARM 机器（Apple M1 及以后）上通过模拟运行，而模拟环境不支持该功能。'}
      remedy: {en: 'Take the image for ARM, nacos/nacos-server:VERSION-slim, e.g. v2.5.1-slim.', zh: '改用 ARM 镜像 nacos/nacos-server:版本-slim，例如 v2.5.1-slim。'}
      see: https://github.com/alibaba/nacos/issues/8898
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'com.alibaba.nacos.api.exception.runtime.NacosRuntimeException: ErrCode:500, ErrMsg:Function not implemented'
      - line: 'java.io.IOException: 函数未实现'
  - id: reasons-operating.processor-too-old
    says: {en: 'the processor is too old for this image, or the virtual machine hides what it can do', zh: '处理器对该镜像来说过旧，或虚拟机屏蔽了处理器特性'}
    reason: '^.*CPU does not support x86-64-v\d'
    trouble:
      severity: critical
      title: {en: 'the processor is too old for this image, or the virtual machine hides its features', zh: '处理器对该镜像来说过旧，或虚拟机屏蔽了处理器特性'}
      cause: {en: 'New images, of MySQL as well, need instructions that the default processor of many virtual machines (kvm64) does not offer.', zh: '新镜像（包括 MySQL）需要的指令在很多虚拟机的默认 CPU 类型（kvm64）中不可用。'}
      remedy: {en: 'Set the processor type of the virtual machine to "host" and restart it, or take an image built on Debian, e.g. mysql:8.0-debian.', zh: '把虚拟机的 CPU 类型设为 host 后重启，或改用基于 Debian 的镜像，例如 mysql:8.0-debian。'}
      see: https://github.com/docker-library/mysql/issues/1055
    source: {class: 'glibc', versions: 'all'}
    samples:
      - line: 'Fatal glibc error: CPU does not support x86-64-v2'
  - id: reasons-operating.file-table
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
  - id: reasons-operating.docker-too-old
    says: {en: 'the program may not start threads', zh: '程序无权创建线程'}
    reason: '^.*(?:pthread_create failed(?: \(EPERM\)|: Operation not permitted)|failed to spawn thread.{0,80}(?:code: 1,|Operation not permitted)|spawn worker thread: Operation not permitted)'
    trouble:
      severity: critical
      title: {en: 'the program is not allowed to start threads; most often Docker is too old for the image', zh: '程序无权创建线程，通常是 Docker 版本对该镜像来说太旧'}
      cause: {en: 'Docker before 20.10.10 forbids a system call that newer images use. Memory is not the problem, even if the next lines say so.', zh: '20.10.10 以前的 Docker 禁止了新镜像使用的系统调用。后面提示的内存不足并不是真正原因。'}
      remedy: {en: 'Run "docker version". If it is older than 20.10.10, update Docker. If it is newer, update runc and libseccomp, or check the seccomp profile of the container.', zh: '执行 docker version。低于 20.10.10 则升级 Docker。若版本较新，升级 runc 和 libseccomp，或检查容器的 seccomp 配置。'}
      last-resort: {risk: security, en: 'start the container with --security-opt seccomp=unconfined, which allows it all system calls.', zh: '用 --security-opt seccomp=unconfined 启动容器，容器的系统调用将不再受限。'}
      see: https://github.com/adoptium/temurin-build/issues/2976
    source: {class: 'JVM, Docker', versions: 'all'}
    samples:
      - line: '[0.003s][warning][os,thread] Failed to start thread "GC Thread#0" - pthread_create failed (EPERM) for attributes: stacksize: 1024k, guardsize: 4k, detached.'
      - line: 'failed to spawn thread: Os { code: 1, kind: PermissionDenied'
      - line: 'runtime/cgo: pthread_create failed: Operation not permitted'
      - line: 'OS can''t spawn worker thread: Operation not permitted (os error 1)'
      - line: 'failed to spawn thread: Operation not permitted'
  - id: reasons-operating.processes-exhausted
    says: {en: 'the system starts no further process or thread', zh: '系统无法再创建进程或线程'}
    reason: '^.*(?:pthread_create failed \(EAGAIN\)|fork: .{0,20}(?:Resource temporarily unavailable|No child processes|Cannot allocate memory|资源暂时不可用|没有子进程|无法分配内存))'
    trouble:
      severity: critical
      title: {en: 'the system cannot start any more processes or threads', zh: '系统无法再创建进程或线程'}
      cause: {en: 'The user, the container or the whole system reached its limit, or memory ran out.', zh: '用户、容器或整个系统已达进程数上限，或内存耗尽。'}
      remedy: {en: 'Compare "ps -eLf | wc -l" with "ulimit -u" and pids.max of the container. Find out with "ps -eLf" who has so many threads, and raise the limit if it is right.', zh: '比较 ps -eLf | wc -l 与 ulimit -u、容器的 pids.max，用 ps -eLf 找出线程过多的进程，确属正常时再调大上限。'}
    source: {class: 'JVM, bash', versions: 'all'}
    samples:
      - line: '[41.123s][warning][os,thread] Failed to start thread "Unknown thread" with pthread_create failed (EAGAIN) for attributes: stacksize: 1024k, guardsize: 0k, detached.'
      - line: '-bash: fork: retry: Resource temporarily unavailable'
      - line: '-bash: fork: retry: No child processes'
      - line: '-bash: fork: Cannot allocate memory'
      - line: '-bash: fork: retry: 资源暂时不可用'
      - line: '-bash: fork: retry: 没有子进程'
      - line: '-bash: fork: 无法分配内存'
  - id: reasons-operating.container-memory
    says: {en: 'the container was killed: it needed more memory than its limit', zh: '容器因超出内存限制被终止'}
    reason: '^.*(?:OOMKilled(?!\"?: ?false)|Memory cgroup out of memory: Kill(?:ed)? process|oom-kill:constraint=CONSTRAINT_MEMCG)'
    trouble:
      severity: critical
      title: {en: 'the container was killed: it needed more memory than its limit', zh: '容器因超出内存限制被终止'}
      cause: {en: 'Java needs more than its heap: some 500 MB to 1 GB beside JVM_XMX for classes, threads and network buffers.', zh: '除堆内存外，Java 的类、线程和网络缓冲区还需要约 500 MB 到 1 GB。'}
      remedy: {en: 'Set the limit of the container at least 1 GB above JVM_XMX, or lower JVM_XMX, JVM_XMS and JVM_XMN.', zh: '让容器的内存限制至少比 JVM_XMX 多 1 GB，或调低 JVM_XMX、JVM_XMS、JVM_XMN。'}
    source: {class: 'Linux, Kubernetes', versions: 'all'}
    samples:
      - line: '      Reason:       OOMKilled'
      - line: 'kernel: Memory cgroup out of memory: Killed process 4711 (java) total-vm:8123456kB, anon-rss:2123456kB'
      - line: 'kernel: oom-kill:constraint=CONSTRAINT_MEMCG,nodemask=(null),task=java,pid=4711'
    refuses:
      - '"OOMKilled": false,'
  - id: reasons-operating.shell-killed
    says: {en: 'the system ended the process', zh: '系统终止了进程'}
    reason: '^.*: line \d{1,9}: +\d{1,9} Killed\b'
    trouble:
      severity: critical
      title: {en: 'the system ended the process, usually because memory ran out', zh: '系统终止了进程，通常因为内存不足'}
      cause: {en: 'The host or container had less memory than Java needed.', zh: '主机或容器的内存少于 Java 所需。'}
      remedy: {en: 'Look for OOMKilled in "kubectl describe pod" or "docker inspect", on a host in "dmesg | grep -i oom". Give the container a gigabyte more than -Xmx (in containers JVM_XMX), or lower that.', zh: '在 kubectl describe pod 或 docker inspect 中查找 OOMKilled，主机上执行 dmesg | grep -i oom。让容器内存比 -Xmx（容器中为 JVM_XMX）多 1 GB，或调低它。'}
    source: {class: 'bash', versions: 'all'}
    samples:
      - line: './startup.sh: line 140:  4711 Killed                  java -jar nacos-server.jar'
      - line: 'sh: line 12:    9 Killed                  bin/docker-startup.sh'
  - id: reasons-operating.kernel-killed-java
    says: {en: 'the kernel killed Java: the machine ran out of memory', zh: '内核终止了 Java 进程：主机内存耗尽'}
    reason: '^.*(?:[Oo]ut of memory: Kill(?:ed)? process \d{1,9} \(java\)|oom_reaper: reaped process \d{1,9} \(java\)|oom-kill:.{0,400}task=java,)'
    trouble:
      severity: critical
      title: {en: 'the kernel killed Java: the machine ran out of memory', zh: '内核终止了 Java 进程：主机内存耗尽'}
      cause: {en: 'All programs together wanted more than the machine has, and the kernel ended the largest one: Nacos or another Java program. Such a process has no time to log anything.', zh: '所有程序所需内存之和超过了主机内存，内核终止了占用最多的进程：Nacos 或其他 Java 程序。被终止的进程来不及写日志。'}
      remedy: {en: 'Check with "free -m" and "top" which programs use the memory. Then lower -Xmx in bin/startup.sh, move other programs away, or give the machine more memory.', zh: '用 free -m 和 top 查看内存占用，然后调低 bin/startup.sh 中的 -Xmx、迁走其他程序或增加内存。'}
      see: https://github.com/alibaba/nacos/issues/13202
    source: {class: 'Linux', versions: 'all'}
    samples:
      - line: 'kernel: Out of memory: Killed process 4711 (java) total-vm:8123456kB, anon-rss:2123456kB, file-rss:0kB'
      - line: 'kernel: Out of memory: Kill process 4711 (java) score 800 or sacrifice child'
      - line: 'kernel: oom_reaper: reaped process 4711 (java), now anon-rss:0kB, file-rss:0kB, shmem-rss:0kB'
      - line: 'kernel: oom-kill:constraint=CONSTRAINT_NONE,nodemask=(null),task_memcg=/user.slice,task=java,pid=4711,uid=0'
  - id: reasons-operating.kernel-killed-other
    says: {en: 'the machine ran out of memory, and the kernel killed a process', zh: '主机内存耗尽，内核终止了某个进程'}
    reason: '^.*[Oo]ut of memory: Kill(?:ed)? process \d{1,9} \((?<name>[^)]{1,64})\)'
    trouble:
      severity: critical
      title: {en: 'the kernel killed {name}: the machine ran out of memory', zh: '内核终止了 {name}：主机内存耗尽'}
      cause: {en: 'All programs together wanted more than the machine has. If Nacos needs {name}, e.g. a database, it fails as well.', zh: '所有程序所需内存之和超过了主机内存。若 Nacos 依赖 {name}（例如数据库），也会随之出错。'}
      remedy: {en: 'Start {name} again. Then lower the memory of the large programs (for Nacos -Xmx in bin/startup.sh), or give the machine more.', zh: '重新启动 {name}，然后调低占用内存较多的程序（Nacos 为 bin/startup.sh 中的 -Xmx），或增加内存。'}
    source: {class: 'Linux', versions: 'all'}
    samples:
      - line: 'kernel: Out of memory: Killed process 4712 (mysqld) total-vm:4123456kB, anon-rss:1123456kB'
        fields: {name: 'mysqld'}
  - id: reasons-operating.kernel-out-of-memory
    says: {en: 'the machine or a container ran out of memory, and the kernel ended a process', zh: '主机或容器内存耗尽，内核终止了某个进程'}
    reason: '^.*\w invoked oom-killer: '
    trouble:
      severity: warning
      title: {en: 'the machine or a container ran out of memory, and the kernel ended a process', zh: '主机或容器内存耗尽，内核终止了某个进程'}
      cause: {en: 'This line names the process that asked for memory. The process that was killed is named further down, in a line with "Killed process".', zh: '该行只是申请内存的进程，被终止的进程在后面含有 Killed process 的行中。'}
      remedy: {en: 'See: dmesg -T | grep -i "killed process". If it is java, lower -Xmx of Nacos or add memory, then start it again.', zh: '执行 dmesg -T | grep -i "killed process" 查看。若为 java，调低 Nacos 的 -Xmx 或增加内存后重新启动。'}
    source: {class: 'Linux', versions: 'all'}
    samples:
      - line: 'kernel: java invoked oom-killer: gfp_mask=0x6200ca(GFP_HIGHUSER_MOVABLE), order=0, oom_score_adj=0'
  - id: reasons-operating.killed-by-force
    says: {en: 'the process was killed by force (137), mostly because memory ran out', zh: '进程被强制终止（137），通常因为内存不足'}
    reason: '^.*(?:(?:exit|Exit)[^\d/]{0,16}137\b|\d {0,20}已杀死 )'
    trouble:
      severity: critical
      title: {en: 'the process was killed by force (137), usually because memory ran out', zh: '进程被强制终止（137），通常因为内存不足'}
      cause: {en: 'Either it went beyond the memory limit of its container, or the machine ran out of memory. A stop that takes too long also ends this way.', zh: '进程超出容器内存限制，或主机内存耗尽。停止超时后被强制结束也是这个退出码。'}
      remedy: {en: 'docker inspect NAME | grep OOMKilled, or kubectl describe pod NAME. If it says true: set the limit at least 1 GB above JVM_XMX. Otherwise see: dmesg -T | grep -i "killed process"', zh: '执行 docker inspect 容器名 | grep OOMKilled，或 kubectl describe pod 名称。若为 true，让内存限制至少比 JVM_XMX 多 1 GB；否则执行 dmesg -T | grep -i "killed process" 查看。'}
    source: {class: 'Docker, Kubernetes, bash', versions: 'all'}
    samples:
      - line: 'nacos exited with code 137'
      - line: '4f1b2c3d nacos/nacos-server:v2.3.2 "bin/docker-startup.…" 2 hours ago Exited (137) 5 minutes ago nacos'
      - line: '      Exit Code:    137'
      - line: '            "ExitCode": 137,'
      - line: './startup.sh: 第 140 行： 4711 已杀死 java -jar nacos-server.jar'
  - id: reasons-operating.told-to-stop
    says: {en: 'the process was asked to stop (143); that is no failure of Nacos', zh: '进程收到停止信号后退出（143），不是 Nacos 自身故障'}
    reason: '^.*(?:exit|Exit)[^\d/]{0,16}143\b'
    trouble:
      severity: notice
      title: {en: 'the process was asked to stop (143); this is not a Nacos failure', zh: '进程收到停止信号后退出（143），不是 Nacos 自身故障'}
      cause: {en: 'It got the stop signal: from docker stop, a new rollout, systemctl stop, or Kubernetes after a failed liveness probe.', zh: '停止信号来自 docker stop、重新发布、systemctl stop，或 Kubernetes 存活探针失败。'}
      remedy: {en: 'If nobody wanted that, check the events: kubectl describe pod NAME, or journalctl around that time.', zh: '若并非人为操作，用 kubectl describe pod 名称 或 journalctl 查看当时的事件。'}
    source: {class: 'Docker, Kubernetes', versions: 'all'}
    samples:
      - line: 'nacos exited with code 143'
      - line: '      Exit Code:    143'
  - id: reasons-operating.ended-255
    says: {en: 'the container ended with 255', zh: '容器以 255 退出'}
    reason: '^.*(?:exit|Exit)[^\d/]{0,16}255\b'
    trouble:
      severity: critical
      title: {en: 'the container ended with 255', zh: '容器以 255 退出'}
      cause: {en: 'Images of Nacos 3.x exit with this code when a variable for logins is missing. After a restart of Docker or of the machine containers show 255, too.', zh: 'Nacos 3.x 镜像缺少鉴权变量时以 255 退出。Docker 或主机重启后容器也会显示 255。'}
      remedy: {en: 'See "docker logs NAME". If its last line says "must be set", set NACOS_AUTH_TOKEN (openssl rand -base64 32), NACOS_AUTH_IDENTITY_KEY and NACOS_AUTH_IDENTITY_VALUE. Otherwise: docker start NAME', zh: '执行 docker logs 容器名。若最后一行提示 must be set，设置 NACOS_AUTH_TOKEN（用 openssl rand -base64 32 生成）、NACOS_AUTH_IDENTITY_KEY 和 NACOS_AUTH_IDENTITY_VALUE；否则执行 docker start 容器名。'}
    source: {class: 'docker-startup.sh', versions: 'all'}
    samples:
      - line: 'nacos exited with code 255'
      - line: '4f1b2c3d nacos/nacos-server:v3.0.1 Exited (255) 5 minutes ago nacos'
  - id: reasons-operating.ended-at-once
    says: {en: 'the container of Nacos ended without an error', zh: 'Nacos 容器正常退出，没有报错'}
    reason: '^.*nacos[\w.-]{0,64} exited with code 0\b'
    trouble:
      severity: warning
      title: {en: 'the container of Nacos ended without an error', zh: 'Nacos 容器正常退出，没有报错'}
      cause: {en: 'Its start command is startup.sh, which starts Java in the background and ends. The container ends with it.', zh: '用 startup.sh 作为启动命令：它在后台启动 Java 后就结束，容器随之退出。'}
      remedy: {en: 'Use the image nacos/nacos-server as it is, or let the container run java in the foreground: exec java … -jar target/nacos-server.jar', zh: '直接使用官方镜像 nacos/nacos-server，或让容器在前台运行 Java：exec java … -jar target/nacos-server.jar。'}
      see: https://github.com/alibaba/nacos/issues/278
    source: {class: 'Docker', versions: 'all'}
    samples:
      - line: 'nacos-standalone exited with code 0'
  - id: reasons-operating.probe-path
    says: {en: 'the probe of Kubernetes asks for a path that the server does not have', zh: 'Kubernetes 探针访问的路径不存在'}
    reason: '^.*probe failed: HTTP probe failed with statuscode: 404'
    trouble:
      severity: critical
      title: {en: 'the probe of Kubernetes asks for a path that the server does not have', zh: 'Kubernetes 探针访问的路径不存在'}
      cause: {en: 'The paths changed with Nacos 3.x, and its console has its own port.', zh: 'Nacos 3.x 的健康检查路径有变化，且控制台使用独立端口。'}
      remedy: {en: '3.x: port 8848, /nacos/v3/admin/core/state/readiness (and liveness). 2.x: port 8848, /nacos/v1/console/health/readiness. If the pod is an application, add spring-boot-starter-actuator and compare the path of the probe with its context path.', zh: '3.x：端口 8848，路径 /nacos/v3/admin/core/state/readiness（存活为 liveness）。2.x：端口 8848，路径 /nacos/v1/console/health/readiness。若 Pod 是应用，请引入 spring-boot-starter-actuator，并核对探针路径与其 context path。'}
      see: https://github.com/alibaba/nacos/issues/13820
    source: {class: 'kubelet', versions: 'all'}
    samples:
      - line: 'Readiness probe failed: HTTP probe failed with statuscode: 404'
  - id: reasons-operating.probe-gone
    says: {en: 'the probe of Kubernetes asks for an old path that Nacos 3.x has switched off', zh: 'Kubernetes 探针访问的旧路径已被 Nacos 3.x 关闭'}
    reason: '^.*probe failed: HTTP probe failed with statuscode: 410'
    trouble:
      severity: critical
      title: {en: 'the probe of Kubernetes asks for an old path that Nacos 3.x has switched off', zh: 'Kubernetes 探针访问的旧路径已被 Nacos 3.x 关闭'}
      cause: {en: 'The chart or manifest was written for 2.x.', zh: 'Chart 或清单是为 2.x 编写的。'}
      remedy: {en: 'Let the probes ask port 8848 for /nacos/v3/admin/core/state/readiness and /nacos/v3/admin/core/state/liveness.', zh: '把探针改为访问 8848 端口的 /nacos/v3/admin/core/state/readiness 和 /nacos/v3/admin/core/state/liveness。'}
    source: {class: 'kubelet', versions: '>=3.0.0'}
    samples:
      - line: 'Readiness probe failed: HTTP probe failed with statuscode: 410'
  - id: reasons-operating.probe-restarts
    says: {en: 'Kubernetes restarts the container because its probe fails', zh: '探针失败，Kubernetes 正在重启容器'}
    reason: '^.*failed (?:liveness|startup) probe, will be restarted'
    trouble:
      severity: critical
      title: {en: 'Kubernetes restarts the container because its probe fails', zh: '探针失败，Kubernetes 正在重启容器'}
      cause: {en: 'The server is still starting: that takes a minute or more, longer with little CPU or a slow database.', zh: '服务仍在启动：启动需要一分钟以上，CPU 不足或数据库较慢时更久。'}
      remedy: {en: 'Give it time with a startupProbe (periodSeconds: 10, failureThreshold: 30). If it never gets ready, read "kubectl logs NAME --previous".', zh: '增加 startupProbe（periodSeconds: 10，failureThreshold: 30）留出启动时间。若始终无法就绪，查看 kubectl logs 名称 --previous。'}
    source: {class: 'kubelet', versions: 'all'}
    samples:
      - line: 'Container nacos failed liveness probe, will be restarted'
      - line: 'Container nacos failed startup probe, will be restarted'
  - id: reasons-operating.probe-fails
    says: {en: 'the server does not answer the probe of Kubernetes as it should', zh: '服务没有正常响应 Kubernetes 探针'}
    reason: '^.*(?:[Rr]eadiness|[Ll]iveness|[Ss]tartup) probe failed: '
    trouble:
      severity: warning
      title: {en: 'the server does not answer the probe of Kubernetes as it should', zh: '服务没有正常响应 Kubernetes 探针'}
      cause: {en: 'In the first minutes that is normal. "refused": nothing listens yet. 500 or 503: Nacos runs, but has no database or no leader yet.', zh: '启动后的几分钟内属正常。refused 表示尚未监听端口；500 或 503 表示 Nacos 已运行，但数据库不可用或还没有 leader。'}
      remedy: {en: 'If it continues, read the log of the pod (for Nacos logs/nacos.log), and check that the probe asks for the port that the server uses.', zh: '若持续出现，查看 Pod 的日志（Nacos 为 logs/nacos.log），并确认探针端口与服务端口一致。'}
    source: {class: 'kubelet', versions: 'all'}
    samples:
      - line: 'Readiness probe failed: Get "http://10.244.1.5:8848/nacos/v1/console/health/readiness": dial tcp 10.244.1.5:8848: connect: connection refused'
      - line: 'Liveness probe failed: HTTP probe failed with statuscode: 500'
      - line: 'Startup probe failed: HTTP probe failed with statuscode: 503'
  - id: reasons-operating.image-pull
    says: {en: 'Kubernetes cannot fetch an image', zh: 'Kubernetes 无法拉取镜像'}
    reason: '^.*(?:Back-off pulling image|ErrImagePull|ImagePullBackOff)'
    trouble:
      severity: critical
      title: {en: 'Kubernetes cannot fetch an image', zh: 'Kubernetes 无法拉取镜像'}
      cause: {en: 'The tag does not exist, the machine cannot reach the registry, or the registry wants a login.', zh: '镜像标签不存在、节点无法访问镜像仓库，或仓库需要登录。'}
      remedy: {en: 'kubectl describe pod NAME says which. If you cannot reach Docker Hub, put the image into a registry of your own and name that in the YAML file.', zh: '用 kubectl describe pod 名称 查看具体原因。无法访问 Docker Hub 时，把镜像推送到自己的仓库并修改 YAML 中的镜像地址。'}
    source: {class: 'kubelet', versions: 'all'}
    samples:
      - line: 'Back-off pulling image "nacos/nacos-server:v2.5.1"'
      - line: 'nacos-0   0/1   ErrImagePull   0   2m'
      - line: 'nacos-0   0/1   ImagePullBackOff   0   2m'
  - id: reasons-operating.init-fails
    says: {en: 'an init container of the pod has not succeeded, so the main container has not started', zh: 'Pod 的 init 容器尚未成功，主容器还没有启动'}
    reason: '^.*(?:\bInit:(?:CrashLoopBackOff|Error|ExitCode:\d)|is waiting to start: PodInitializing| 0/\d {1,12}Init:\d/\d {1,40}\d{1,5} {1,12}(?:\d{1,3}m|\d{1,3}[hd]))'
    trouble:
      severity: notice
      title: {en: 'an init container of the pod has not succeeded, so the main container has not started', zh: 'Pod 的 init 容器尚未成功，主容器还没有启动'}
      cause: {en: 'Init containers of Nacos usually wait for MySQL, load its schema or install the peer-finder plugin.', zh: 'Nacos 的 init 容器通常用于等待 MySQL、导入表结构或安装 peer-finder 插件。'}
      remedy: {en: 'Find its name under "Init Containers" in kubectl describe pod POD, then read: kubectl logs POD -c NAME. If it uses the database, check host, user and password, and that the database accepts writes.', zh: '在 kubectl describe pod POD 的 Init Containers 中找到其名称，再执行 kubectl logs POD -c NAME。若它访问数据库，核对地址、用户名和密码，并确认数据库可写。'}
    source: {class: 'Kubernetes', versions: 'all'}
    samples:
      - line: 'shop-0   0/1   Init:1/2   0   3h'
      - line: 'shop-0   0/1   Init:ExitCode:2   3   4m'
      - line: 'shop-0   0/1   Init:Error   3   4m'
      - line: 'shop-0   0/1   Init:CrashLoopBackOff   3 (20s ago)   4m'
      - line: 'shop-0   0/1   Init:0/1   0   12m'
      - line: 'container "shop" in pod "shop-0" is waiting to start: PodInitializing'
    refuses:
      - 'shop-0   0/1   Init:0/1   0   5s'
  - id: reasons-operating.pod-waits
    says: {en: 'a pod has not started yet', zh: 'Pod 尚未启动'}
    reason: '^.*(?<![\w.-])(?<name>[a-z][a-z0-9.-]{1,100}) {1,40}0/\d {1,12}(?:Pending|ContainerCreating) {1,40}\d{1,5} {1,12}(?:\d{1,3}m|\d{1,3}[hd])'
    trouble:
      severity: notice
      title: {en: 'the pod {name} has not started yet', zh: 'Pod {name} 尚未启动'}
      cause: {en: 'Its volume is not bound or cannot be mounted, no node has enough CPU or memory, or there are fewer nodes than its anti-affinity needs.', zh: '存储卷未绑定或无法挂载、节点 CPU 或内存不足，或节点数不满足反亲和性要求。'}
      remedy: {en: 'Read "Events" at the end of kubectl describe pod {name}, and see whether kubectl get pvc shows Pending.', zh: '查看 kubectl describe pod {name} 末尾的 Events，并用 kubectl get pvc 确认是否有 Pending 的存储卷。'}
    source: {class: 'Kubernetes', versions: 'all'}
    samples:
      - line: 'shop-0   0/1   Pending   0   12m'
        fields: {name: 'shop-0'}
      - line: 'shop-1   0/1   ContainerCreating   0   3h'
        fields: {name: 'shop-1'}
    refuses:
      - 'shop-0   0/1   Pending   0   5s'
  - id: reasons-operating.pod-not-ready
    says: {en: 'a pod runs, but is not ready', zh: 'Pod 在运行，但未就绪'}
    reason: '^.*(?<![\w.-])(?<name>[a-z][a-z0-9.-]{1,100}) {1,40}0/\d {1,12}Running {1,40}(?:[1-9]\d{0,4} |0 {1,12}(?:[5-9]m|\d{2,3}m|\d{1,3}[hd]))'
    trouble:
      severity: notice
      title: {en: 'the pod {name} runs, but is not ready', zh: 'Pod {name} 在运行，但未就绪'}
      cause: {en: 'The program has not finished its start, or the probe asks for the wrong port or path. Nacos 3.x has other paths than 2.x.', zh: '程序尚未启动完成，或探针的端口、路径有误。Nacos 3.x 的路径与 2.x 不同。'}
      remedy: {en: '"Events" in kubectl describe pod {name} shows which probe fails. Give kubectl logs {name} to nacoscope, after a restart with --previous.', zh: 'kubectl describe pod {name} 的 Events 会显示哪个探针失败。把 kubectl logs {name} 的输出交给 nacoscope；若已重启，加 --previous。'}
    source: {class: 'Kubernetes', versions: 'all'}
    samples:
      - line: 'shop-0   0/1   Running   0   2h'
        fields: {name: 'shop-0'}
      - line: 'shop-0   0/1   Running   0   25m'
        fields: {name: 'shop-0'}
      - line: 'shop-0   0/1   Running   0   6m'
        fields: {name: 'shop-0'}
      - line: 'shop-0   0/1   Running   7 (30s ago)   22m'
        fields: {name: 'shop-0'}
    refuses:
      - 'shop-0   0/1   Running   0   40s'
      - 'shop-0   1/1   Running   2   9d'
  - id: reasons-operating.pod-evicted
    says: {en: 'Kubernetes removed a pod from its node', zh: 'Kubernetes 驱逐了 Pod'}
    reason: '^.*(?<![\w.-])(?<name>[a-z][a-z0-9.-]{1,100}) {1,40}0/\d {1,12}Evicted\b'
    trouble:
      severity: notice
      title: {en: 'Kubernetes removed the pod {name} from its node', zh: 'Kubernetes 驱逐了 Pod {name}'}
      cause: {en: 'The node ran short of disk or memory. The access logs of Nacos can fill a disk.', zh: '节点磁盘或内存不足。Nacos 的访问日志可能占满磁盘。'}
      remedy: {en: '"Message" in kubectl describe pod {name} says what ran short. Put logs/ on a volume, or raise the requests of the pod.', zh: 'kubectl describe pod {name} 的 Message 会说明缺少哪种资源。把 logs/ 放到存储卷上，或调高 Pod 的 requests。'}
    source: {class: 'Kubernetes', versions: 'all'}
    samples:
      - line: 'shop-0   0/1   Evicted   0   2d'
        fields: {name: 'shop-0'}
  - id: reasons-operating.container-ends
    says: {en: 'the container ends with an error; its own log says why', zh: '容器因错误退出，具体原因在容器自身日志中'}
    reason: '^.*(?:Back-off restarting failed container|(?<!Init:)CrashLoopBackOff| 0/\d {1,12}Error {1,40}\d|\bRestarting \(1\) |daemon: [Cc]ontainer \S{1,80} is (?:not running|restarting)|exited with code 1\b|Exited \(1\)|Exit Code: {1,12}1\b)'
    trouble:
      severity: notice
      title: {en: 'the container ends with an error; its own log says why', zh: '容器因错误退出，具体原因在容器自身日志中'}
      cause: {en: 'This line comes from Docker or Kubernetes, which do not know the reason.', zh: '该行来自 Docker 或 Kubernetes，它们并不知道退出原因。'}
      remedy: {en: 'Read the last lines of "docker logs NAME" or "kubectl logs NAME --previous", and give them to nacoscope.', zh: '查看 docker logs 容器名 或 kubectl logs 名称 --previous 的最后几行，并用本工具分析。'}
    source: {class: 'Docker, kubelet', versions: 'all'}
    samples:
      - line: '3f2a1b9c0d11   shop:1   2 minutes ago   Restarting (1) 5 seconds ago   shop'
      - line: 'shop-0   0/1   Error   2   12m'
      - line: 'Back-off restarting failed container'
      - line: 'nacos-0   0/1   CrashLoopBackOff   10   31m'
      - line: 'nacos exited with code 1'
      - line: '4f1b2c3d nacos/nacos-server:v2.2.0 Exited (1) 2 seconds ago nacos'
      - line: '      Exit Code:    1'
      - line: 'Error response from daemon: Container 3f2a1b9c0d11 is not running'
      - line: 'Error response from daemon: container 3f2a1b9c0d11 is restarting, wait until the container is running'
    refuses:
      - 'nacos exited with code 137'
  - id: reasons-operating.pod-resources
    says: {en: 'no machine has enough left for the pod', zh: '没有节点能满足 Pod 所需资源'}
    reason: '^.*\d Insufficient (?<name>[\w.-]{1,40}\w)'
    trouble:
      severity: critical
      title: {en: 'no machine has enough {name} left for the pod', zh: '没有节点能满足 Pod 所需的 {name}'}
      cause: {en: 'Kubernetes counts the sum of all requests, not the real usage. The examples of nacos-k8s ask for 2 GB of memory each.', zh: '调度依据的是所有 Pod 的 requests 之和，而不是实际用量。nacos-k8s 示例中每个 Pod 申请 2 GB 内存。'}
      remedy: {en: 'Lower resources.requests in the YAML file of Nacos (and JVM_XMX with it), or add a machine.', zh: '调低 Nacos YAML 中的 resources.requests（同时调低 JVM_XMX），或增加节点。'}
    source: {class: 'kube-scheduler', versions: 'all'}
    samples:
      - line: '0/3 nodes are available: 3 Insufficient memory.'
        fields: {name: 'memory'}
  - id: reasons-operating.pod-apart
    says: {en: 'there are fewer machines than Nacos pods, and each pod wants its own', zh: '节点数少于 Nacos 副本数，而每个 Pod 要求独占一个节点'}
    reason: '^.*(?:didn''t match|didn''t satisfy) .{0,40}anti-affinity'
    trouble:
      severity: critical
      title: {en: 'there are fewer machines than Nacos pods, and each pod wants its own', zh: '节点数少于 Nacos 副本数，而每个 Pod 要求独占一个节点'}
      cause: {en: 'podAntiAffinity in the YAML file of nacos-k8s forbids two pods on one machine.', zh: 'nacos-k8s 的 YAML 中 podAntiAffinity 禁止两个 Pod 在同一节点。'}
      remedy: {en: 'Add machines or lower replicas. For a test take podAntiAffinity out of the YAML file.', zh: '增加节点或减少 replicas。测试环境可去掉 YAML 中的 podAntiAffinity。'}
      unless: [unattributed]
    source: {class: 'kube-scheduler', versions: 'all'}
    samples:
      - line: '0/2 nodes are available: 2 node(s) didn''t match pod anti-affinity rules.'
      - line: '0/2 nodes are available: 2 node(s) didn''t satisfy existing pods anti-affinity rules.'
  - id: reasons-operating.provisioner-old
    says: {en: 'the provisioner for volumes is too old for this Kubernetes', zh: '存储卷 provisioner 版本过旧，不支持当前 Kubernetes'}
    reason: '^.*selfLink was empty, can''t make reference'
    trouble:
      severity: critical
      title: {en: 'the provisioner for volumes is too old for this Kubernetes', zh: '存储卷 provisioner 版本过旧，不支持当前 Kubernetes'}
      cause: {en: 'nfs-client-provisioner reads a field that Kubernetes 1.20 dropped. The pods of Nacos wait for their volumes.', zh: 'nfs-client-provisioner 依赖 Kubernetes 1.20 已移除的字段，Nacos 的 Pod 因此一直等待存储卷。'}
      remedy: {en: 'Replace its image by registry.k8s.io/sig-storage/nfs-subdir-external-provisioner:v4.0.2.', zh: '把它的镜像换成 registry.k8s.io/sig-storage/nfs-subdir-external-provisioner:v4.0.2。'}
      see: https://github.com/nacos-group/nacos-k8s/issues/190
    source: {class: 'nfs-client-provisioner', versions: 'all'}
    samples:
      - line: 'provision "default/datadir-nacos-0" class "managed-nfs-storage": unexpected error getting claim reference: selfLink was empty, can''t make reference'
  - id: reasons-operating.volume-missing
    says: {en: 'the pod waits for a volume that nobody creates', zh: 'Pod 在等待一个没有被创建的存储卷'}
    reason: '^.*(?:unbound immediate PersistentVolumeClaims|waiting for a volume to be created|no persistent volumes available for this claim|storageclass\.storage\.k8s\.io \"[^\"]{1,128}\" not found)'
    trouble:
      severity: critical
      title: {en: 'the pod waits for a volume that nobody creates', zh: 'Pod 在等待一个没有被创建的存储卷'}
      cause: {en: 'Its storage class does not exist, or the provisioner behind it does not work.', zh: '存储类不存在，或其 provisioner 没有正常工作。'}
      remedy: {en: 'Compare "kubectl get pvc" with "kubectl get storageclass", then read the log of the provisioner (for nacos-k8s: nfs-client-provisioner).', zh: '对照 kubectl get pvc 与 kubectl get storageclass，再查看 provisioner 的日志（nacos-k8s 为 nfs-client-provisioner）。'}
    source: {class: 'Kubernetes', versions: 'all'}
    samples:
      - line: '0/4 nodes are available: 4 pod has unbound immediate PersistentVolumeClaims.'
      - line: 'waiting for a volume to be created, either by external provisioner "fuseim.pri/ifs" or manually created by system administrator'
      - line: 'no persistent volumes available for this claim and no storage class is set'
      - line: 'storageclass.storage.k8s.io "managed-nfs-storage" not found'
  - id: reasons-operating.pod-taint
    says: {en: 'the machines do not accept the pod', zh: '节点设置了污点，Pod 无法调度'}
    reason: '^.*node\(s\) had (?:untolerated )?taint'
    trouble:
      severity: critical
      title: {en: 'the machines do not accept the pod', zh: '节点设置了污点，Pod 无法调度'}
      cause: {en: 'The machines have a taint. Control planes have one permanently, others while disk or memory run short (disk-pressure, memory-pressure).', zh: '控制平面节点默认带有污点，其他节点在磁盘或内存紧张时也会被打上污点（disk-pressure、memory-pressure）。'}
      remedy: {en: 'See: kubectl describe node NAME | grep -A3 Taints. Free disk or memory. On a test cluster of one machine: kubectl taint nodes --all node-role.kubernetes.io/control-plane-', zh: '执行 kubectl describe node 名称 | grep -A3 Taints 查看，释放磁盘或内存。单节点测试集群可执行 kubectl taint nodes --all node-role.kubernetes.io/control-plane-。'}
    source: {class: 'kube-scheduler', versions: 'all'}
    samples:
      - line: '0/1 nodes are available: 1 node(s) had untolerated taint {node-role.kubernetes.io/control-plane: }.'
      - line: '0/1 nodes are available: 1 node(s) had taint {node-role.kubernetes.io/master: }, that the pod didn''t tolerate.'
  - id: reasons-operating.pod-setting-missing
    says: {en: 'a ConfigMap or Secret of the pod does not exist', zh: 'Pod 引用的 ConfigMap 或 Secret 不存在'}
    reason: '^.*(?:couldn''t find key |configmap \"|secret \")(?<name>[\w.-]{1,128}+)(?:\" not found| in (?:ConfigMap|Secret) )'
    trouble:
      severity: critical
      title: {en: 'the pod does not start: {name} does not exist in its namespace', zh: 'Pod 无法启动：所在命名空间中没有 {name}'}
      cause: {en: 'The YAML file takes a value from a ConfigMap or Secret that was not created there, or that lacks the key.', zh: 'YAML 引用的 ConfigMap 或 Secret 没有在该命名空间中创建，或缺少对应的 key。'}
      remedy: {en: 'Create it in the same namespace as the pod. See: kubectl get configmap,secret -n NAMESPACE', zh: '在 Pod 所在命名空间中创建它。用 kubectl get configmap,secret -n 命名空间 查看。'}
    source: {class: 'kubelet', versions: 'all'}
    samples:
      - line: 'Error: configmap "nacos-cm" not found'
        fields: {name: 'nacos-cm'}
      - line: 'MountVolume.SetUp failed for volume "conf" : secret "nacos-login" not found'
        fields: {name: 'nacos-login'}
      - line: 'Error: couldn''t find key mysql.host in ConfigMap default/nacos-cm'
        fields: {name: 'mysql.host'}
      - line: 'Error: couldn''t find key password in Secret default/nacos-login'
        fields: {name: 'password'}
  - id: reasons-operating.volume-not-mounted
    says: {en: 'the volume of the pod cannot be mounted', zh: 'Pod 的存储卷无法挂载'}
    reason: '^.*(?:you might need a /sbin/mount|mount\.nfs: |MountVolume\.\w{1,20} failed for volume|Unable to attach or mount volumes|Multi-Attach error for volume)'
    trouble:
      severity: critical
      title: {en: 'the volume of the pod cannot be mounted', zh: 'Pod 的存储卷无法挂载'}
      cause: {en: 'With NFS the machine often lacks the NFS client, or the server does not export the directory to it. "Multi-Attach": the volume is still attached to another machine.', zh: '使用 NFS 时，常因节点没有安装 NFS 客户端，或服务端没有向该节点导出目录。Multi-Attach 表示卷仍挂载在其他节点上。'}
      remedy: {en: 'Install nfs-utils (Debian, Ubuntu: nfs-common) on every machine and try there: showmount -e SERVER. For "Multi-Attach" delete the old pod.', zh: '在每个节点安装 nfs-utils（Debian、Ubuntu 为 nfs-common），并执行 showmount -e 服务器 测试。Multi-Attach 则删除旧的 Pod。'}
    source: {class: 'kubelet', versions: 'all'}
    samples:
      - line: '(for several filesystems (e.g. nfs, cifs) you might need a /sbin/mount.<type> helper program.)'
      - line: 'mount.nfs: access denied by server while mounting 10.0.0.9:/data/nfs-share'
      - line: 'MountVolume.SetUp failed for volume "pvc-1" : mount failed: exit status 32'
      - line: 'Unable to attach or mount volumes: unmounted volumes=[data], unattached volumes=[data]: timed out waiting for the condition'
      - line: 'Multi-Attach error for volume "pvc-1" Volume is already exclusively attached to one node'
  - id: reasons-operating.evicted
    says: {en: 'Kubernetes threw the pod out: its machine ran short of disk or memory', zh: 'Pod 被驱逐：节点磁盘或内存不足'}
    reason: '^.*(?:The node was low on resource: (?:[\w-]{1,40})|exceeded its local ephemeral storage limit|ephemeral local storage usage exceeds)'
    trouble:
      severity: critical
      title: {en: 'Kubernetes evicted the pod: its machine ran short of disk or memory', zh: 'Pod 被驱逐：节点磁盘或内存不足'}
      cause: {en: 'Logs that are not on a volume count as disk of the machine (ephemeral-storage), and Nacos writes many.', zh: '没有放在卷上的日志会占用节点磁盘（ephemeral-storage），而 Nacos 日志较多。'}
      remedy: {en: 'Free disk on the machine, put /home/nacos/logs on a volume, and set resources.requests to what Nacos needs.', zh: '清理节点磁盘，把 /home/nacos/logs 放到存储卷上，并按实际需要设置 resources.requests。'}
    source: {class: 'kubelet', versions: 'all'}
    samples:
      - line: 'The node was low on resource: ephemeral-storage. Container nacos was using 34260Ki, which exceeds its request of 0.'
      - line: 'Pod ephemeral local storage usage exceeds the total limit of containers 1Gi.'
      - line: 'Container nacos exceeded its local ephemeral storage limit "1Gi".'
  - id: reasons-operating.root-forbidden
    says: {en: 'the cluster does not let containers run as root, but the image of Nacos does', zh: '集群禁止以 root 运行容器，而 Nacos 镜像使用 root'}
    reason: '^.*(?:container has runAsNonRoot and image will run as root|unable to validate against any security context constraint)'
    trouble:
      severity: critical
      title: {en: 'the cluster does not let containers run as root, but the image of Nacos does', zh: '集群禁止以 root 运行容器，而 Nacos 镜像使用 root'}
      cause: {en: 'OpenShift and strict clusters require another user, who does not own the files in /home/nacos.', zh: 'OpenShift 等限制严格的集群要求使用其他用户，而 /home/nacos 下的文件不属于该用户。'}
      remedy: {en: 'Permit it for its service account (OpenShift: oc adm policy add-scc-to-user anyuid -z ACCOUNT), or build an image in which /home/nacos belongs to that user.', zh: '为其 service account 放行（OpenShift：oc adm policy add-scc-to-user anyuid -z 账号），或自行构建 /home/nacos 属于该用户的镜像。'}
      see: https://github.com/nacos-group/nacos-docker/issues/388
    source: {class: 'Kubernetes, OpenShift', versions: 'all'}
    samples:
      - line: 'Error: container has runAsNonRoot and image will run as root'
      - line: 'pods "nacos-0" is forbidden: unable to validate against any security context constraint'
  - id: reasons-operating.node-port
    says: {en: 'Kubernetes does not permit a node port', zh: 'Kubernetes 不允许使用该节点端口'}
    reason: '^.*nodePort: Invalid value: (?<port>\d{1,9}): provided port is (?:not in the valid range|already allocated)'
    trouble:
      severity: critical
      title: {en: 'Kubernetes does not permit the node port {port}', zh: 'Kubernetes 不允许使用节点端口 {port}'}
      cause: {en: 'Node ports are between 30000 and 32767, and each can be used once.', zh: '节点端口范围为 30000 到 32767，且不能重复使用。'}
      remedy: {en: 'Clients add 1000 to the port that they are given. So publish 8848 as e.g. 30848 and 9848 as 31848, and give clients HOST:30848.', zh: '客户端会在所配端口上加 1000。可把 8848 映射为 30848、9848 映射为 31848，客户端配置 主机:30848。'}
      see: https://github.com/nacos-group/nacos-k8s/issues/172
    source: {class: 'Kubernetes', versions: 'all'}
    samples:
      - line: 'Service "nacos-cs" is invalid: spec.ports[1].nodePort: Invalid value: 9848: provided port is not in the valid range. The range of valid ports is 30000-32767'
        fields: {port: '9848'}
      - line: 'Service "nacos-cs" is invalid: spec.ports[0].nodePort: Invalid value: 30848: provided port is already allocated'
        fields: {port: '30848'}
  - id: reasons-operating.kind-unknown
    says: {en: 'this Kubernetes does not know a kind of object in that version', zh: '当前 Kubernetes 不支持该版本的资源类型'}
    reason: '^.*no matches for kind \"(?<name>\w{1,64})\" in version'
    trouble:
      severity: critical
      title: {en: 'this Kubernetes does not know {name} in that version', zh: '当前 Kubernetes 不支持该版本的 {name}'}
      cause: {en: 'The YAML file or chart was written for an older or newer Kubernetes, or a definition (CRD) was not installed.', zh: 'YAML 或 chart 面向更旧或更新的 Kubernetes，或没有安装对应的 CRD。'}
      remedy: {en: 'See "kubectl api-resources | grep -i {name}", and write the version shown there after apiVersion.', zh: '执行 kubectl api-resources | grep -i {name}，把显示的版本写到 apiVersion。'}
    source: {class: 'kubectl, Helm', versions: 'all'}
    samples:
      - line: 'unable to recognize "": no matches for kind "Ingress" in version "extensions/v1beta1"'
        fields: {name: 'Ingress'}
  - id: reasons-operating.pod-names
    says: {en: 'the pod does not find the names of the Nacos pods in DNS yet', zh: 'Pod 在 DNS 中尚未找到 Nacos 各 Pod 的域名'}
    reason: '^.*(?:Have not found myself in list yet|wait for other domain ready|Have not found myself\W{0,8}$)'
    trouble:
      severity: notice
      title: {en: 'the pod does not find the names of the Nacos pods in DNS yet', zh: 'Pod 在 DNS 中尚未找到 Nacos 各 Pod 的域名'}
      cause: {en: 'Kubernetes gives a pod a DNS name only when it is ready, unless the headless service says otherwise. When Nacos runs anyway, the line does no harm.', zh: '默认情况下 Pod 就绪后才有域名。若 Nacos 已正常运行，该日志没有影响。'}
      remedy: {en: 'Set publishNotReadyAddresses: true on the headless service, and check that serviceName of the StatefulSet is its name.', zh: '在 headless service 上设置 publishNotReadyAddresses: true，并确认 StatefulSet 的 serviceName 与它一致。'}
      see: https://github.com/nacos-group/nacos-k8s/issues/103
    source: {class: 'peer-finder, nacos-operator', versions: 'all'}
    samples:
      - line: 'Have not found myself'
      - line: '2023/03/11 18:01:27 Have not found myself in list yet.'
      - line: 'nacos-1.nacos-headless.default.svc.cluster.local wait for other domain ready'
  - id: reasons-operating.dns-silent
    says: {en: 'the DNS server fails, so names cannot be resolved', zh: 'DNS 服务器异常，无法解析域名'}
    reason: '^.*(?:lookup \S{1,200} on \S{1,64}: (?:server misbehaving|read udp|dial udp|write udp)|Temporary failure in name resolution|域名解析暂时失败|域名解析出现暂时性错误|server can''t find \S{1,200}: (?:SERVFAIL|REFUSED))'
    trouble:
      severity: critical
      title: {en: 'a name cannot be resolved: DNS gave no usable answer', zh: '无法解析域名：DNS 没有给出有效应答'}
      cause: {en: 'The DNS server is down or refuses, or a firewall stops port 53; in Kubernetes it is CoreDNS. The name of a container fails this way too if that container is stopped or in another network.', zh: 'DNS 服务器故障、拒绝查询，或防火墙拦截了 53 端口（Kubernetes 中为 CoreDNS）。若名称是容器名，该容器已停止或不在同一网络时也会这样报错。'}
      remedy: {en: 'Try again: if it fails only just after a start, let the program wait and retry. For the name of a container, start it and put both into one Docker network; outside of Docker use the IP address. For other names see /etc/resolv.conf in the same container or host and try its server: nslookup NAME SERVER. In Kubernetes: kubectl get pods -n kube-system -l k8s-app=kube-dns', zh: '先重试：若只在刚启动时失败，让程序等待后重试即可。若是 nacos、mysql 这类容器名，请启动该容器并让两者加入同一 Docker 网络；在 Docker 之外请改用 IP。否则在同一容器或主机中查看 /etc/resolv.conf，并执行 nslookup 域名 DNS服务器 测试。Kubernetes 中执行 kubectl get pods -n kube-system -l k8s-app=kube-dns。'}
      see: https://github.com/nacos-group/nacos-k8s/issues/474
    source: {class: 'glibc, Go', versions: 'all'}
    samples:
      - line: '2024/09/11 15:52:15 lookup nacos-headless on 172.16.0.10:53: server misbehaving'
      - line: 'dial tcp: lookup nacos on 10.96.0.10:53: read udp 10.244.1.5:41234->10.96.0.10:53: i/o timeout'
      - line: 'dial tcp: lookup nacos on 10.96.0.10:53: dial udp 10.96.0.10:53: connect: network is unreachable'
      - line: 'dial tcp: lookup nacos on 10.96.0.10:53: write udp 10.244.1.5:41234->10.96.0.10:53: write: operation not permitted'
      - line: 'java.net.UnknownHostException: nacos.example: Temporary failure in name resolution'
      - line: 'java.net.UnknownHostException: nacos.example: 域名解析暂时失败'
      - line: 'ping: nacos.example: 域名解析出现暂时性错误'
      - line: '** server can''t find nacos.example: SERVFAIL'
      - line: '** server can''t find nacos.example: REFUSED'
  - id: reasons-operating.own-name
    says: {en: 'the host does not know its own name', zh: '主机无法解析自己的主机名'}
    reason: '^.*UnknownHostException: (?<name>[^\s:]{1,128}+): \k<name>: '
    trouble:
      severity: warning
      title: {en: 'the host does not know its own name {name}', zh: '主机无法解析自己的主机名 {name}'}
      cause: {en: 'Java asked for the address of the machine that it runs on. Its name is neither in /etc/hosts nor in DNS.', zh: 'Java 查询本机地址时，本机主机名既不在 /etc/hosts 中，也不在 DNS 中。'}
      remedy: {en: 'Add a line to /etc/hosts with the address of this host and the name {name}, then restart the program.', zh: '在 /etc/hosts 中加入一行：本机 IP 和 {name}，然后重启程序。'}
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'java.net.UnknownHostException: iz2ze4x: iz2ze4x: Name or service not known'
        fields: {name: 'iz2ze4x'}
    refuses:
      - 'java.net.UnknownHostException: nacos.example: Name or service not known'
  - id: reasons-operating.docker-silent
    says: {en: 'the docker command does not reach Docker', zh: 'docker 命令无法连接 Docker 服务'}
    reason: '^.*(?:Cannot connect to the Docker daemon|docker daemon is not running|open //\./pipe/docker|permission denied while trying to connect to the [Dd]ocker)'
    trouble:
      severity: critical
      title: {en: 'the docker command cannot reach Docker', zh: 'docker 命令无法连接 Docker 服务'}
      cause: {en: 'Docker does not run, or this user may not use it.', zh: 'Docker 没有运行，或当前用户无权使用。'}
      remedy: {en: 'sudo systemctl start docker (on Windows and macOS start Docker Desktop). "permission denied": put sudo in front of the command.', zh: '执行 sudo systemctl start docker（Windows、macOS 启动 Docker Desktop）。若提示 permission denied，在命令前加 sudo。'}
    source: {class: 'Docker', versions: 'all'}
    samples:
      - line: 'Cannot connect to the Docker daemon at unix:///var/run/docker.sock. Is the docker daemon running?'
      - line: 'error during connect: This error may indicate that the docker daemon is not running.'
      - line: 'error during connect: open //./pipe/dockerDesktopLinuxEngine: The system cannot find the file specified.'
      - line: 'permission denied while trying to connect to the Docker daemon socket at unix:///var/run/docker.sock'
  - id: reasons-operating.image-unknown
    says: {en: 'there is no such image or tag', zh: '镜像或标签不存在'}
    reason: '^.*(?:manifest unknown|manifest for \S{1,200} not found|pull access denied)'
    trouble:
      severity: critical
      title: {en: 'there is no such image or tag', zh: '镜像或标签不存在'}
      cause: {en: 'Tags of Nacos begin with one v today: v2.5.1, not 2.5.1 or vv2.5.1. A mirror may also lack an image that exists.', zh: 'Nacos 现在的镜像标签以一个 v 开头：是 v2.5.1，而不是 2.5.1 或 vv2.5.1。镜像加速站也可能缺少实际存在的镜像。'}
      remedy: {en: 'Correct name and tag, e.g. nacos/nacos-server:v2.5.1. An image of your own registry may need "docker login" first.', zh: '修正镜像名和标签，例如 nacos/nacos-server:v2.5.1。私有仓库的镜像可能需要先 docker login。'}
      unless: [unattributed]
      see: https://github.com/alibaba/nacos/issues/12445
    source: {class: 'Docker', versions: 'all'}
    samples:
      - line: 'Error response from daemon: manifest unknown'
      - line: 'Error response from daemon: manifest for nacos/nacos-server:2.4.0 not found'
      - line: 'Error response from daemon: pull access denied for nacos-server, repository does not exist or may require docker login'
  - id: reasons-operating.docker-old-format
    says: {en: 'this Docker is too old to read the image', zh: 'Docker 版本过旧，无法读取该镜像'}
    reason: '^.*missing signature key'
    trouble:
      severity: critical
      title: {en: 'this Docker is too old to read the image', zh: 'Docker 版本过旧，无法读取该镜像'}
      cause: {en: 'The package "docker" of CentOS 7 is version 1.13, which does not know the format of newer images.', zh: 'CentOS 7 自带的 docker 软件包是 1.13 版，不支持较新的镜像格式。'}
      remedy: {en: 'See "docker version". Replace the old package by a current docker-ce, then pull the image again.', zh: '用 docker version 确认版本，卸载旧软件包并安装新版 docker-ce，然后重新拉取镜像。'}
    source: {class: 'Docker', versions: 'all'}
    samples:
      - line: 'Error response from daemon: missing signature key'
  - id: reasons-operating.registry-silent
    says: {en: 'the image cannot be fetched from Docker Hub', zh: '无法从 Docker Hub 拉取镜像'}
    reason: '^.*(?:(?:registry-1\.docker\.io|auth\.docker\.io|index\.docker\.io|cloudflare\.docker\.com).{0,500}(?:[Tt]imeout|no such host|refused|reset by peer|EOF|unreachable|request canceled|deadline exceeded)|error pulling image configuration: .{0,300}(?:i/o timeout|connection refused)|toomanyrequests: )'
    trouble:
      severity: critical
      title: {en: 'the image cannot be fetched from Docker Hub', zh: '无法从 Docker Hub 拉取镜像'}
      cause: {en: 'This machine cannot reach it, as is common in mainland China, or fetched too much in the last hours ("toomanyrequests").', zh: '本机无法访问 Docker Hub（国内常见），或近几小时拉取次数过多（toomanyrequests）。'}
      remedy: {en: 'Name a mirror that you may use under registry-mirrors in /etc/docker/daemon.json and restart Docker. Or bring the image from another machine: docker save, docker load.', zh: '在 /etc/docker/daemon.json 的 registry-mirrors 中配置可用的镜像加速地址并重启 Docker；或从其他机器用 docker save、docker load 导入。'}
      see: https://github.com/nacos-group/nacos-docker/issues/353
    source: {class: 'Docker', versions: 'all'}
    samples:
      - line: 'Error response from daemon: Get "https://registry-1.docker.io/v2/": net/http: request canceled while waiting for connection (Client.Timeout exceeded while awaiting headers)'
      - line: 'Get "https://auth.docker.io/token": dial tcp 10.0.0.9:443: i/o timeout'
      - line: 'Get "https://index.docker.io/v1/": EOF'
      - line: 'Get https://production.cloudflare.docker.com/registry-v2/: dial tcp 10.0.0.9:443: i/o timeout'
      - line: 'Get "https://registry-1.docker.io/v2/": dial tcp: lookup registry-1.docker.io: no such host'
      - line: 'Get "https://registry-1.docker.io/v2/": dial tcp 10.0.0.9:443: connect: connection refused'
      - line: 'Get "https://registry-1.docker.io/v2/": read: connection reset by peer'
      - line: 'Get "https://registry-1.docker.io/v2/": dial tcp 10.0.0.9:443: connect: network is unreachable'
      - line: 'Get "https://registry-1.docker.io/v2/": context canceled: request canceled'
      - line: 'toomanyrequests: You have reached your pull rate limit.'
      - line: 'Error response from daemon: Get "https://registry-1.docker.io/v2/": context deadline exceeded'
      - line: 'error pulling image configuration: download failed after attempts=6: dial tcp 10.0.0.9:443: i/o timeout'
      - line: 'error pulling image configuration: download failed after attempts=6: dial tcp 10.0.0.9:443: connect: connection refused'
  - id: reasons-operating.container-name-taken
    says: {en: 'a container of that name is there already', zh: '同名容器已存在'}
    reason: '^.*The container name \"/?(?<name>[\w.-]{1,128})\" is already in use'
    trouble:
      severity: critical
      title: {en: 'a container named {name} already exists', zh: '名为 {name} 的容器已存在'}
      cause: {en: 'A stopped container still keeps its name.', zh: '该容器可能已停止，但名称仍被占用。'}
      remedy: {en: 'Start the old one again (docker start {name}).', zh: '重新启动旧容器（docker start {name}）。'}
      last-resort: {risk: data, en: 'remove it with all data that is not on a volume (docker rm -f {name}).', zh: '删除它及其未放在卷上的数据（docker rm -f {name}）。'}
    source: {class: 'Docker', versions: 'all'}
    samples:
      - line: 'docker: Error response from daemon: Conflict. The container name "/nacos" is already in use by container "4f1b".'
        fields: {name: 'nacos'}
  - id: reasons-operating.port-reserved
    says: {en: 'Windows keeps this port for itself', zh: 'Windows 保留了该端口'}
    reason: '^.*(?:forbidden by its access permissions|以一种访问权限不允许的方式|Permission denied: bind)'
    trouble:
      severity: critical
      title: {en: 'Windows does not let the program use this port', zh: 'Windows 不允许程序使用该端口'}
      cause: {en: 'Hyper-V, WSL and Docker Desktop reserve whole ranges of ports. Nobody listens there, and yet the port cannot be used. Port 80 is often held by IIS.', zh: 'Hyper-V、WSL 和 Docker Desktop 会保留整段端口。端口没有被监听，却无法使用。80 端口则常被 IIS 占用。'}
      remedy: {en: 'See: netsh interface ipv4 show excludedportrange protocol=tcp. As administrator run "net stop winnat", start Nacos, then "net start winnat". If the port is in none of these ranges, find who holds it: netstat -ano | findstr PORT. Or choose another port.', zh: '执行 netsh interface ipv4 show excludedportrange protocol=tcp 查看。以管理员执行 net stop winnat，启动 Nacos 后再执行 net start winnat。若端口不在这些范围内，用 netstat -ano | findstr 端口 查找占用者。也可以更换端口。'}
      see: https://github.com/docker/for-win/issues/3171
    source: {class: 'Windows', versions: 'all'}
    samples:
      - line: 'listen tcp 0.0.0.0:8848: bind: An attempt was made to access a socket in a way forbidden by its access permissions.'
      - line: '以一种访问权限不允许的方式做了一个访问套接字的尝试。'
      - line: 'java.net.SocketException: Permission denied: bind'
  - id: reasons-operating.container-network
    says: {en: 'the network of the containers clashes with another one', zh: '容器网络与其他网络冲突'}
    reason: '^.*(?:Pool overlaps with other one on this address space|non-overlapping IPv4 address pool|address pools have been fully subnetted|daemon: Address already in use)'
    trouble:
      severity: critical
      title: {en: 'the network of the containers clashes with another one', zh: '容器网络与其他网络冲突'}
      cause: {en: 'The compose files of nacos-docker with fixed addresses use 172.16.238.0/24. Another network has it, or another container has the address.', zh: 'nacos-docker 固定 IP 的 compose 文件使用 172.16.238.0/24，该网段或 IP 已被其他网络或容器占用。'}
      remedy: {en: 'See "docker network ls", remove what nobody needs (docker network prune), or choose another subnet in the compose file.', zh: '用 docker network ls 查看，清理不用的网络（docker network prune），或在 compose 文件中更换 subnet。'}
    source: {class: 'Docker', versions: 'all'}
    samples:
      - line: 'Error response from daemon: Pool overlaps with other one on this address space'
      - line: 'could not find an available, non-overlapping IPv4 address pool among the defaults to assign to the network'
      - line: 'Error response from daemon: all predefined address pools have been fully subnetted'
      - line: 'Error response from daemon: Address already in use'
  - id: reasons-operating.port-taken
    says: {en: 'a port is taken by another program or container', zh: '端口已被其他程序或容器占用'}
    reason: '^.*(?:port is already allocated|bind: address already in use|Only one usage of each socket address|通常每个套接字地址|地址已在使用|IOException: Failed to bind|Bind for 0\.0\.0\.0:8848 failed\W{0,8}$|ports are not available\W{0,8}$)'
    trouble:
      severity: critical
      title: {en: 'a port is taken by another program or container', zh: '端口已被其他程序或容器占用'}
      cause: {en: 'Nacos takes 8848 and with it 7848, 9848 and 9849; 3.x also 8080. A second server on the same host collides with these, too.', zh: 'Nacos 除 8848 外还使用 7848、9848、9849，3.x 还使用 8080。同一主机上的第二个服务也可能与它们冲突。'}
      remedy: {en: 'Find the process that uses it: "docker ps" and "ss -ltnp", on Windows "netstat -ano | findstr PORT" with the port of the error. End that one or choose another port.', zh: '用 docker ps 和 ss -ltnp（Windows 为 netstat -ano | findstr 报错的端口）查看占用者，结束它或更换端口。'}
    source: {class: 'Docker, JVM', versions: 'all'}
    samples:
      - line: 'Bind for 0.0.0.0:8848 failed'
      - line: 'ports are not available'
      - line: 'driver failed programming external connectivity on endpoint nacos: Bind for 0.0.0.0:8848 failed: port is already allocated'
      - line: 'Error starting userland proxy: listen tcp4 0.0.0.0:8848: bind: address already in use'
      - line: 'Only one usage of each socket address (protocol/network address/port) is normally permitted.'
      - line: '通常每个套接字地址(协议/网络地址/端口)只允许使用一次。'
      - line: 'java.net.BindException: 地址已在使用'
      - line: 'com.alibaba.nacos.core.distributed.raft.exception.JRaftException: java.io.IOException: Failed to bind'
  - id: reasons-operating.firewall-chain
    says: {en: 'the firewall lost the rules of Docker, so no port can be published', zh: '防火墙清除了 Docker 的规则，无法映射端口'}
    reason: '^.*No chain/target/match by that name'
    trouble:
      severity: critical
      title: {en: 'the firewall lost the rules of Docker, so no port can be published', zh: '防火墙清除了 Docker 的规则，无法映射端口'}
      cause: {en: 'firewalld or iptables was restarted after Docker had started.', zh: 'Docker 启动之后 firewalld 或 iptables 被重启过。'}
      remedy: {en: 'sudo systemctl restart docker, then start the container again.', zh: '执行 sudo systemctl restart docker，然后重新启动容器。'}
      see: https://github.com/moby/moby/issues/16816
    source: {class: 'Docker', versions: 'all'}
    samples:
      - line: 'iptables failed: iptables --wait -t nat -A DOCKER -p tcp -d 0/0 --dport 8848 -j DNAT: iptables: No chain/target/match by that name.'
  - id: reasons-operating.command-broken
    says: {en: 'the docker command is broken, mostly at a line end', zh: 'docker 命令书写有误，多半在换行处'}
    reason: '^.*(?:invalid reference format|docker run.{1,2}requires at least 1 argument)'
    trouble:
      severity: critical
      title: {en: 'the docker command is broken, mostly at a line end', zh: 'docker 命令书写有误，多半在换行处'}
      cause: {en: 'A space after the backslash at the end of a line, a missing backslash or a space in a path cuts the command in two.', zh: '行尾反斜杠后多了空格、缺少反斜杠，或路径中含有空格，都会截断命令。'}
      remedy: {en: 'Write the whole command in one line, and paths with spaces in quotation marks.', zh: '把整条命令写成一行，含空格的路径加引号。'}
    source: {class: 'Docker', versions: 'all'}
    samples:
      - line: 'docker: invalid reference format.'
      - line: '"docker run" requires at least 1 argument.'
  - id: reasons-operating.compose-variable
    says: {en: 'a variable of the compose file is empty', zh: 'compose 文件中的变量为空'}
    reason: '^.*The \"?(?<name>\w{1,64})\"? variable is not set\. Defaulting to a blank string(?!.{0,2000}(?:depends on undefined service|port is already allocated|Cannot connect to the Docker daemon|no matching manifest for ))'
    trouble:
      severity: warning
      title: {en: 'the compose file needs the variable {name}, which is empty', zh: 'compose 文件所需的变量 {name} 为空'}
      cause: {en: 'The variable belongs in a file .env beside the compose file (nacos-docker: example/.env). Compose also treats a dollar sign in a password as a variable.', zh: '该变量写在 compose 文件同目录的 .env 中（nacos-docker 为 example/.env）。密码中的 $ 也会被当成变量。'}
      remedy: {en: 'Write {name}=VALUE into .env and run the command in that directory. A dollar sign that belongs to a value is written $$.', zh: '在 .env 中写入 {name}=值，并在该目录下执行命令。值中的 $ 要写成 $$。'}
    source: {class: 'Docker Compose', versions: 'all'}
    samples:
      - line: 'The "NACOS_VERSION" variable is not set. Defaulting to a blank string.'
        fields: {name: 'NACOS_VERSION'}
      - line: 'WARNING: The NACOS_VERSION variable is not set. Defaulting to a blank string.'
        fields: {name: 'NACOS_VERSION'}
    refuses:
      - 'The "SHOP_KEY" variable is not set. Defaulting to a blank string. service "reg" depends on undefined service "db": invalid compose project'
      - 'The "SHOP_KEY" variable is not set. Defaulting to a blank string. Bind for 0.0.0.0:8848 failed: port is already allocated'
      - 'The "SHOP_KEY" variable is not set. Defaulting to a blank string. Cannot connect to the Docker daemon at unix:///var/run/docker.sock'
      - 'The "SHOP_KEY" variable is not set. Defaulting to a blank string. no matching manifest for linux/arm64/v8 in the manifest list entries'
  - id: reasons-operating.compose-file
    says: {en: 'there is a mistake in a YAML file', zh: 'YAML 文件有错误'}
    reason: '^.*(?:yaml: line \d{1,6}: |The Compose file ''.{1,300}'' is invalid|Couldn''t find env file|env file \S{1,300} not found|Unsupported config option for )'
    trouble:
      severity: critical
      title: {en: 'there is a mistake in a YAML file', zh: 'YAML 文件有错误'}
      cause: {en: 'A line is indented wrongly or with a tab, or a file that it names is not there.', zh: '缩进错误或使用了制表符，或引用的文件不存在。'}
      remedy: {en: 'The line names the place. Indent with spaces only, and put a space after each colon. "docker compose config" checks a compose file without starting anything. If a Go program wrote the line, correct its configuration, which may be in Nacos.', zh: '按该行提示的位置修改，只用空格缩进，冒号后要有空格。docker compose config 可以只检查 compose 文件而不启动。若该行来自 Go 程序，请修改它的配置（可能在 Nacos 中）。'}
    source: {class: 'Docker Compose, kubectl', versions: 'all'}
    samples:
      - line: 'yaml: line 12: did not find expected key'
      - line: 'ERROR: The Compose file ''./docker-compose.yml'' is invalid because:'
      - line: 'ERROR: Couldn''t find env file: /opt/nacos-docker/env/mysql.env'
      - line: 'env file /opt/nacos-docker/env/mysql.env not found: stat: no such file or directory'
      - line: 'Unsupported config option for services.nacos: ''port'''
  - id: reasons-operating.dependency-unhealthy
    says: {en: 'a container was not started because one that it waits for is not healthy', zh: '某个容器未启动：它所依赖的容器不健康'}
    reason: '^.*(?:dependency failed to start|[Cc]ontainer \"?[\w.-]{1,80}\"? is unhealthy)'
    trouble:
      severity: critical
      wraps: true
      title: {en: 'a container was not started because one that it waits for is not healthy', zh: '某个容器未启动：它所依赖的容器不健康'}
      cause: {en: 'That container failed to start, needs longer than its check allows, or the check itself is wrong.', zh: '该容器启动失败、启动时间超过了健康检查的限制，或健康检查本身有误。'}
      remedy: {en: 'Read "docker logs NAME" of the container that the line names. If it is healthy now, run "docker compose up -d" again and raise start_period of its healthcheck. If it runs but stays unhealthy, "docker inspect NAME" shows under Health why the check fails: a command that the image lacks, or a wrong port or path.', zh: '用 docker logs 查看该行所指容器的日志。若它现已健康，再执行一次 docker compose up -d，并调大 healthcheck 的 start_period。若它在运行却一直不健康，docker inspect 容器名 的 Health 部分有检查失败的原因：镜像中没有该命令，或端口、路径有误。'}
    source: {class: 'Docker Compose', versions: 'all'}
    samples:
      - line: 'dependency failed to start: container mysql exited (1)'
      - line: 'dependency failed to start: container mysql is unhealthy'
      - line: 'ERROR: for nacos  Container "4f1b2c3d" is unhealthy.'
  - id: reasons-operating.windows-port-test
    says: {en: 'Windows lacks this tool for testing ports, so the port was not tested', zh: 'Windows 没有这个端口测试工具，端口并未被测试'}
    reason: '^.*\b(?:telnet|nc)(?:'' ?(?:is not recognized as|不是内部或外部命令)|”项识别为 cmdlet)'
    trouble:
      severity: notice
      title: {en: 'Windows lacks this tool for testing ports, so the port was not tested', zh: 'Windows 没有这个端口测试工具，端口并未被测试'}
      cause: {en: 'telnet is switched off by default, and nc does not come with Windows.', zh: 'Windows 默认不启用 telnet，也不自带 nc。'}
      remedy: {en: 'In PowerShell run: Test-NetConnection HOST -Port 8848, and the same for 9848.', zh: '在 PowerShell 中执行 Test-NetConnection 主机 -Port 8848，并同样测试 9848。'}
    source: {class: 'cmd.exe, PowerShell', versions: 'all'}
    samples:
      - line: '''telnet'' is not recognized as an internal or external command,'
      - line: '''nc'' 不是内部或外部命令'
      - line: '无法将“nc”项识别为 cmdlet、函数、脚本文件或可运行程序的名称。'
  - id: reasons-operating.windows-tool
    says: {en: 'Windows does not find a tool', zh: 'Windows 找不到某个工具'}
    reason: '^.*\b(?<name>mvn|npm|pnpm|node|git|docker|mysql|curl|openssl)(?:'' ?(?:is not recognized as|不是内部或外部命令)|”项识别为 cmdlet)'
    trouble:
      severity: critical
      title: {en: 'Windows does not find the program {name}', zh: 'Windows 找不到程序 {name}'}
      cause: {en: 'It is not installed, or its directory is not in PATH. A window that was open before PATH changed still has the old value.', zh: '该程序没有安装，或其目录不在 PATH 中。修改 PATH 之前打开的窗口仍使用旧值。'}
      remedy: {en: 'Install {name}, add the directory that holds it to PATH, and open a new window. Restart the IDE too, if you use its terminal.', zh: '安装 {name}，把它所在的目录加入 PATH，再重新打开命令行窗口。若使用 IDE 的终端，请重启 IDE。'}
    source: {class: 'cmd.exe, PowerShell', versions: 'all'}
    samples:
      - line: '''node'' 不是内部或外部命令，也不是可运行的程序'
        fields: {name: 'node'}
      - line: '''git'' 不是内部或外部命令，也不是可运行的程序'
        fields: {name: 'git'}
      - line: '''docker'' 不是内部或外部命令，也不是可运行的程序'
        fields: {name: 'docker'}
      - line: '''mysql'' 不是内部或外部命令，也不是可运行的程序'
        fields: {name: 'mysql'}
      - line: '''curl'' 不是内部或外部命令，也不是可运行的程序'
        fields: {name: 'curl'}
      - line: '''openssl'' 不是内部或外部命令，也不是可运行的程序'
        fields: {name: 'openssl'}
      - line: '''mvn'' is not recognized as an internal or external command,'
        fields: {name: 'mvn'}
      - line: '无法将“npm”项识别为 cmdlet、函数、脚本文件或可运行程序的名称。'
        fields: {name: 'npm'}
      - line: '''pnpm'' 不是内部或外部命令'
        fields: {name: 'pnpm'}
  - id: reasons-operating.powershell
    says: {en: 'PowerShell does not find the command', zh: 'PowerShell 找不到该命令'}
    reason: '^.*(?:is not recognized as (?:the|a) name of a cmdlet|项识别为 cmdlet)'
    trouble:
      severity: critical
      title: {en: 'PowerShell does not find the command', zh: 'PowerShell 找不到该命令'}
      cause: {en: 'It runs nothing from the current directory unless .\ is in front.', zh: 'PowerShell 默认不执行当前目录下的命令，需要加 .\ 前缀。'}
      remedy: {en: 'For Nacos, in the directory bin: .\startup.cmd -m standalone. Any other program has to be installed and in PATH; then open a new window.', zh: '启动 Nacos 请在 bin 目录下执行 .\startup.cmd -m standalone。其他程序需要先安装并加入 PATH，再重新打开窗口。'}
    source: {class: 'PowerShell', versions: 'all'}
    samples:
      - line: 'startup.cmd : The term ''startup.cmd'' is not recognized as the name of a cmdlet, function, script file, or operable program.'
      - line: 'startup.cmd: The term ''startup.cmd'' is not recognized as a name of a cmdlet, function, script file, or executable program.'
      - line: '无法将“startup.cmd”项识别为 cmdlet、函数、脚本文件或可运行程序的名称。'
  - id: reasons-operating.windows-script
    says: {en: 'Windows does not find the start script, or the command is one for Linux', zh: 'Windows 找不到启动脚本，或使用了 Linux 的命令'}
    reason: '^.*(?:startup\.cmd|''sh|''bash|''\.)'' ?(?:is not recognized as an internal|不是内部或外部命令)'
    trouble:
      severity: critical
      title: {en: 'Windows does not find the start script, or the command is one for Linux', zh: 'Windows 找不到启动脚本，或使用了 Linux 的命令'}
      cause: {en: 'The window is not in the directory bin of Nacos. sh, bash and ./ do not work in cmd.', zh: '当前目录不是 Nacos 的 bin 目录。cmd 中不能使用 sh、bash 和 ./。'}
      remedy: {en: 'Change to that directory, e.g. cd /d D:\nacos\bin, and run: startup.cmd -m standalone. If there is no such file, you have the source code: download nacos-server-VERSION.zip.', zh: '进入该目录（如 cd /d D:\nacos\bin），执行 startup.cmd -m standalone。若没有该文件，说明下载的是源码，请下载 nacos-server-版本号.zip。'}
    source: {class: 'cmd.exe', versions: 'all'}
    samples:
      - line: '''startup.cmd'' 不是内部或外部命令，也不是可运行的程序'
      - line: '''sh'' 不是内部或外部命令，也不是可运行的程序'
      - line: '''bash'' 不是内部或外部命令，也不是可运行的程序'
      - line: '''.'' is not recognized as an internal or external command,'
      - line: '''startup.cmd'' is not recognized as an internal or external command,'
  - id: reasons-operating.windows-path
    says: {en: 'Windows cannot run the start command: a path is wrong or has a space in it', zh: 'Windows 无法执行启动命令：路径错误或包含空格'}
    reason: '^.*(?<!cli-service'' )(?:is not recognized as an internal or external command|不是内部或外部命令|was unexpected at this time|此时不应有)'
    trouble:
      severity: critical
      unless: [application]
      title: {en: 'Windows cannot run the start command: a path is wrong or has a space in it', zh: 'Windows 无法执行启动命令：路径错误或包含空格'}
      cause: {en: 'JAVA_HOME or PATH do not lead to Java, or spaces and brackets cut a path in two, as in C:\Program Files (x86).', zh: 'JAVA_HOME 或 PATH 没有指向 Java，或路径中的空格、括号导致命令被截断，例如 C:\Program Files (x86)。'}
      remedy: {en: 'Install Java and unpack Nacos in short paths such as D:\jdk17 and D:\nacos, set JAVA_HOME without quotation marks, and open a new window.', zh: '把 Java 和 Nacos 放在 D:\jdk17、D:\nacos 这样的短路径，JAVA_HOME 不加引号，并重新打开命令行窗口。'}
      see: https://github.com/alibaba/nacos/issues/385
    source: {class: 'cmd.exe', versions: 'all'}
    samples:
      - line: '''D:\Program'' is not recognized as an internal or external command,'
      - line: '''java'' 不是内部或外部命令，也不是可运行的程序'
      - line: '\Java\jdk was unexpected at this time.'
      - line: '此时不应有 \Java\jdk。'
    refuses:
      - '''vue-cli-service'' 不是内部或外部命令，也不是可运行的程序'
      - '''vue-cli-service'' 不是内部或外部命令'
  - id: reasons-operating.windows-service
    says: {en: 'Nacos does not run as a Windows service in this way', zh: 'Nacos 无法以这种方式作为 Windows 服务运行'}
    reason: '^.*(?:did not respond to the start or control request|没有及时响应启动或控制请求|[Ee]rror 1067|错误 ?1067)'
    trouble:
      severity: critical
      title: {en: 'Nacos does not run as a Windows service in this way', zh: 'Nacos 无法以这种方式作为 Windows 服务运行'}
      cause: {en: 'startup.cmd does not communicate with the service manager of Windows (1053), or it ended at once (1067).', zh: 'startup.cmd 不会响应 Windows 服务管理器（1053），或启动后立即退出（1067）。'}
      remedy: {en: 'Let WinSW or NSSM run: java -Dnacos.standalone=true -Dnacos.home=D:\nacos -jar D:\nacos\target\nacos-server.jar. Their log says why Java ended.', zh: '用 WinSW 或 NSSM 运行 java -Dnacos.standalone=true -Dnacos.home=D:\nacos -jar D:\nacos\target\nacos-server.jar，Java 退出的原因在其日志中。'}
      unless: [unattributed]
    source: {class: 'Windows', versions: 'all'}
    samples:
      - line: 'Error 1053: The service did not respond to the start or control request in a timely fashion.'
      - line: '错误 1053: 服务没有及时响应启动或控制请求。'
      - line: 'Error 1067: The process terminated unexpectedly.'
      - line: '错误 1067: 进程意外终止。'
  - id: reasons-operating.disk-full
    says: {en: 'the disk is full', zh: '磁盘已满'}
    reason: '^.*(?:no space left on device|设备上没有空间|There is not enough space on the disk|磁盘空间不足|Insufficient space for shared memory file)'
    trouble:
      severity: critical
      title: {en: 'the disk is full', zh: '磁盘已满'}
      cause: {en: 'Nothing can be written any more. The disk may have room but no room for more files (inodes).', zh: '无法再写入任何内容。也可能仍有空间，但 inode 已用尽。'}
      remedy: {en: 'See "df -h" and "df -i". Delete old files below logs/ of Nacos, unused images (docker image prune) or whatever fills it, then restart what failed.', zh: '用 df -h 和 df -i 查看。清理 Nacos 的 logs/ 旧日志、无用镜像（docker image prune）等，然后重启受影响的程序。'}
    source: {class: 'JVM, Docker', versions: 'all'}
    samples:
      - line: 'failed to register layer: write /usr/lib/a: no space left on device'
      - line: 'java.io.IOException: 设备上没有空间'
      - line: 'java.io.IOException: There is not enough space on the disk'
      - line: 'java.io.IOException: 磁盘空间不足。'
      - line: 'OpenJDK 64-Bit Server VM warning: Insufficient space for shared memory file:'
  - id: reasons-operating.too-many-files
    says: {en: 'too many files or connections are open', zh: '打开的文件或连接过多'}
    reason: '^.*(?:打开的文件过多|file-max limit \d{1,12} reached)'
    trouble:
      severity: critical
      title: {en: 'too many files or connections are open', zh: '打开的文件或连接过多'}
      cause: {en: 'Each connection of a client counts as a file. New clients are refused.', zh: '每个客户端连接都占用一个文件句柄，新客户端会被拒绝。'}
      remedy: {en: 'Raise the limit of the process (ulimit -n, LimitNOFILE of systemd), for the whole machine fs.file-max, then restart Nacos.', zh: '提高进程上限（ulimit -n、systemd 的 LimitNOFILE），整机上限为 fs.file-max，然后重启 Nacos。'}
    source: {class: 'Linux', versions: 'all'}
    samples:
      - line: 'java.net.SocketException: 打开的文件过多'
      - line: 'kernel: VFS: file-max limit 65536 reached'
  - id: reasons-operating.systemd-ended
    says: {en: 'systemd could not start the service; its own log says why', zh: 'systemd 启动服务失败，具体原因在服务自身日志中'}
    reason: '^.*(?:nacos[\w.-]{0,40}\.service: (?:Main process exited, code=exited, status=[1-9](?!\d)|Control process exited, code=exited,? status=[1-9](?!\d))|[Ss]tart request repeated too quickly)'
    trouble:
      severity: critical
      title: {en: 'systemd could not start the service; its own log says why', zh: 'systemd 启动服务失败，具体原因在服务自身日志中'}
      cause: {en: 'With Nacos, systemd does not know JAVA_HOME, as it reads no /etc/profile, or Type=forking is missing. The script of Nacos 3.x also waits for a key when none is set.', zh: '对于 Nacos，systemd 不读取 /etc/profile，常因此缺少 JAVA_HOME，或没有设置 Type=forking。Nacos 3.x 的脚本在没有配置密钥时还会等待输入。'}
      remedy: {en: 'Read "journalctl -u NAME" for the service that the line names. For Nacos also read the newest file in logs/ (start.out, startup.log), and set Environment=JAVA_HOME=/usr/lib/jvm/… in the unit. For Docker look for a mistake in /etc/docker/daemon.json.', zh: '对该行所指的服务执行 journalctl -u 服务名。若是 Nacos，再查看 logs/ 下的 start.out 或 startup.log，并在 unit 文件中设置 Environment=JAVA_HOME=/usr/lib/jvm/…。若是 Docker，检查 /etc/docker/daemon.json 是否写错。'}
    source: {class: 'systemd', versions: 'all'}
    samples:
      - line: 'systemd[1]: nacos.service: Main process exited, code=exited, status=1/FAILURE'
      - line: 'systemd[1]: nacos.service: Control process exited, code=exited status=1'
      - line: 'systemd[1]: nacos.service: Start request repeated too quickly.'
  - id: reasons-operating.disk-broken
    says: {en: 'the disk of this machine fails or hangs', zh: '主机磁盘故障或长时间无响应'}
    reason: '^.*(?:EXT4-fs error|Buffer I/O error on dev|I/O error, dev |Remounting filesystem read-only|blocked for more than \d{1,6} seconds)'
    trouble:
      severity: critical
      title: {en: 'the disk of this machine fails or hangs', zh: '主机磁盘故障或长时间无响应'}
      cause: {en: 'The kernel reports a disk problem. Programs pause or lose what they write, and after errors the disk may be read-only.', zh: '这是内核报告的。程序会卡住或丢失写入的数据，出错后磁盘可能变为只读。'}
      remedy: {en: 'See "dmesg -T | tail -50" and ask the person who runs the disk or the virtual machine. Move data/ of Nacos to a healthy disk before you start it again.', zh: '执行 dmesg -T | tail -50 查看，并联系磁盘或虚拟机的管理方。重新启动前把 Nacos 的 data/ 迁移到正常的磁盘。'}
    source: {class: 'Linux', versions: 'all'}
    samples:
      - line: 'kernel: EXT4-fs error (device vda1): ext4_find_entry:1455: inode #42'
      - line: 'kernel: Buffer I/O error on dev vda1, logical block 42'
      - line: 'kernel: blk_update_request: I/O error, dev vda, sector 42'
      - line: 'kernel: EXT4-fs (vda1): Remounting filesystem read-only'
      - line: 'kernel: INFO: task java:4711 blocked for more than 120 seconds.'
  - id: reasons-operating.connections-dropped
    says: {en: 'the kernel drops packets: its table of connections is full', zh: '内核连接跟踪表已满，正在丢弃数据包'}
    reason: '^.*conntrack: table full, dropping packet'
    trouble:
      severity: critical
      title: {en: 'the kernel drops packets: its table of connections is full', zh: '内核连接跟踪表已满，正在丢弃数据包'}
      cause: {en: 'Clients and nodes sometimes lose their connections, and their logs show no reason.', zh: '客户端和节点之间会时断时续，而各自的日志看不出原因。'}
      remedy: {en: 'sysctl -w net.netfilter.nf_conntrack_max=1048576, and write it into /etc/sysctl.conf.', zh: '执行 sysctl -w net.netfilter.nf_conntrack_max=1048576，并写入 /etc/sysctl.conf。'}
    source: {class: 'Linux', versions: 'all'}
    samples:
      - line: 'kernel: nf_conntrack: table full, dropping packet'
      - line: 'kernel: nf_conntrack: nf_conntrack: table full, dropping packet'
  - id: reasons-operating.clock-set-back
    says: {en: 'the clock of the machine was set back', zh: '系统时钟被回拨'}
    reason: '^.*Retrograde clock change detected'
    trouble:
      severity: notice
      title: {en: 'the clock of the machine was set back', zh: '系统时钟被回拨'}
      cause: {en: 'Time synchronization or a person corrected it, or a virtual machine woke up. The pool renews its database connections as a precaution.', zh: '时间同步或人工校正了时钟，或虚拟机刚被唤醒。连接池为保险起见会重建数据库连接。'}
      remedy: {en: 'Nothing to do if it happens once. If it repeats, let only one service set the clock: chrony, or the host of the virtual machine (see "chronyc tracking").', zh: '偶尔一次无需处理。若反复出现，只保留一种时间同步方式：chrony 或虚拟机宿主机（见 chronyc tracking）。'}
    source: {class: 'HikariCP', versions: 'all'}
    samples:
      - line: 'HikariPool-1 - Retrograde clock change detected (housekeeper delta=29s12ms), soft-evicting connections from pool.'
  - id: reasons-operating.slept
    says: {en: 'the machine slept, or its clock was set', zh: '机器曾休眠，或系统时钟被调整'}
    reason: '^.*Thread starvation or clock leap detected \(housekeeper delta=(?<name>(?:\d{1,4}[dh]|(?:[1-5]\d|[5-9])m(?!s))[^)]{0,40})\)'
    trouble:
      severity: notice
      title: {en: 'the machine slept, or its clock was set', zh: '机器曾休眠，或系统时钟被调整'}
      cause: {en: 'A garbage collection hardly ever takes that long. A laptop or a virtual machine was suspended, or a debugger held the program. Connections are made anew behind it. The first pause took {name}.', zh: 'GC 极少持续这么久。可能是笔记本或虚拟机被挂起，或程序停在调试器中。之后连接会重新建立。第一次停顿持续了 {name}。'}
      remedy: {en: 'Nothing to do on a machine that may sleep. On a server ask who suspended it, and synchronize the clock with chrony. If nobody did, or it repeats, check for swapping (free -m) and full garbage collections.', zh: '允许休眠的机器无需处理。若是服务器，请查明是谁挂起了它，并用 chrony 同步时钟。若没有被挂起或反复出现，检查是否频繁换页（free -m）或 Full GC。'}
    source: {class: 'HikariCP', versions: 'all'}
    samples:
      - line: 'HikariPool-1 - Thread starvation or clock leap detected (housekeeper delta=7h2m5s40ms).'
        fields: {name: '7h2m5s40ms'}
      - line: 'HikariPool-1 - Thread starvation or clock leap detected (housekeeper delta=41m5s40ms).'
        fields: {name: '41m5s40ms'}
      - line: 'HikariPool-1 - Thread starvation or clock leap detected (housekeeper delta=5m12s33ms).'
        fields: {name: '5m12s33ms'}
    refuses:
      - 'HikariPool-1 - Thread starvation or clock leap detected (housekeeper delta=4m59s7ms).'
  - id: reasons-operating.stood-still
    says: {en: 'the process was paused or the clock jumped', zh: '进程停顿或系统时钟跳变'}
    reason: '^.*Thread starvation or clock leap detected \(housekeeper delta=(?<name>[^)]{1,40})\)'
    trouble:
      severity: warning
      follows: [reasons-operating.slept]
      title: {en: 'the process was paused or the clock jumped', zh: '进程停顿或系统时钟跳变'}
      cause: {en: 'A long garbage collection, a host that ran out of memory and swapped, a machine that slept or got no CPU, or a clock correction. Connections may break during the pause. The first pause took {name}.', zh: '可能是长时间 GC、主机内存耗尽而频繁换页、机器休眠或得不到 CPU，或校正了时钟。期间连接可能断开。第一次停顿持续了 {name}。'}
      remedy: {en: 'Nothing to do if the machine slept or a debugger held the program. Otherwise check the memory of the host (free -m, dmesg -T): add memory or lower -Xmx. If memory is fine, look for long garbage collections, and synchronize the clock with chrony. A Nacos server notes its garbage collections in logs/nacos_gc.log.', zh: '若机器曾休眠或程序停在调试器中，无需处理。否则检查主机内存（free -m、dmesg -T），加内存或调小 -Xmx。若内存正常，排查长时间 GC，并用 chrony 同步时间。在 Nacos 服务端，GC 记录在 logs/nacos_gc.log 中。'}
    source: {class: 'HikariCP', versions: 'all'}
    samples:
      - line: 'HikariPool-1 - Thread starvation or clock leap detected (housekeeper delta=1m30s123ms).'
        fields: {name: '1m30s123ms'}
  - id: reasons-operating.disk-low
    says: {en: 'the disk is nearly full, so the health check says DOWN', zh: '磁盘将满，健康检查返回 DOWN'}
    reason: '^.*Free disk space below threshold'
    trouble:
      severity: warning
      wraps: true
      title: {en: 'the disk is nearly full, so the health check says DOWN', zh: '磁盘将满，健康检查返回 DOWN'}
      cause: {en: 'Spring Boot wants 10 MB free in the working directory. Logs are what usually fills it.', zh: 'Spring Boot 要求工作目录至少有 10 MB 可用空间。占满磁盘的通常是日志。'}
      remedy: {en: 'See df -h and du -sh logs/* ~/logs/nacos. Move old logs away. On a Nacos server limit the access log: server.tomcat.accesslog.max-days.', zh: '查看 df -h 和 du -sh logs/* ~/logs/nacos，移走旧日志。在 Nacos 服务端，可用 server.tomcat.accesslog.max-days 限制 access log。'}
    source: {class: 'DiskSpaceHealthIndicator', versions: 'all'}
    samples:
      - line: 'Free disk space below threshold. Available: 4096 bytes (threshold: 10485760 bytes)'
  - id: reasons-operating.ended-by-crash
    says: {en: 'the process crashed in native code', zh: '进程在本地代码中崩溃'}
    reason: '^.*(?:exited with code|Exited \(|[Ee]xit [Cc]ode:?) {0,12}(?<name>13[2459]|-107374\d{4})\b'
    trouble:
      severity: warning
      wraps: true
      title: {en: 'the process crashed in native code (exit code {name})', zh: '进程在本地代码中崩溃（退出码 {name}）'}
      cause: {en: '132 and 0xC000001D: the CPU lacks an instruction. Other codes: Java, RocksDB, an agent or security software failed, or a DLL is missing.', zh: '132 和 0xC000001D 表示 CPU 不支持某条指令；其他退出码表示 Java、RocksDB、agent 或安全软件出错，或缺少 DLL。'}
      remedy: {en: 'Look for hs_err_pid….log in the working directory: "Problematic frame" names the library. Try the latest update of Java, an image for this CPU, and a start without agents.', zh: '在工作目录查找 hs_err_pid….log，其中的 Problematic frame 指出了崩溃的库。可尝试 Java 的最新更新、适合该 CPU 的镜像，以及去掉 agent 启动。'}
    source: {class: 'Docker, Kubernetes, IntelliJ IDEA', versions: 'all'}
    samples:
      - line: 'nacos exited with code 132'
        fields: {name: '132'}
      - line: 'Exited (139) 2 minutes ago'
        fields: {name: '139'}
      - line: 'Process finished with exit code -1073741819 (0xC0000005)'
        fields: {name: '-1073741819'}
    refuses:
      - 'Process finished with exit code 130'
      - 'Exited (137) 2 minutes ago'
  - id: reasons-operating.ended-no-command
    says: {en: 'the container could not run its start command', zh: '容器无法执行启动命令'}
    reason: '^.*(?:exited with code|Exited \(|Exit Code:) {0,12}12[67]\b'
    trouble:
      severity: warning
      wraps: true
      title: {en: 'the container could not run its start command', zh: '容器无法执行启动命令'}
      cause: {en: '126: the file is not executable. 127: it is not there, often because a mount hides bin/ or a script has Windows line ends.', zh: '126 表示文件不可执行；127 表示文件不存在，常因挂载遮住了 bin/，或脚本使用了 Windows 换行符。'}
      remedy: {en: 'See "docker logs NAME" and "docker inspect NAME". Mount only logs, data and single files of conf, not all of /home/nacos.', zh: '查看 docker logs 容器名 和 docker inspect 容器名。只挂载 logs、data 和 conf 中的单个文件，不要挂载整个 /home/nacos。'}
    source: {class: 'Docker, Kubernetes', versions: 'all'}
    samples:
      - line: 'nacos exited with code 127'
      - line: 'Exited (126) 2 minutes ago'
      - line: 'Exit Code:    127'
