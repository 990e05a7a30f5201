# reasons-threads-rest: troubles of the public threads of Nacos that fit nowhere else: limits of the client, Java itself, systemd, MySQL in a container
patterns:
  - id: reasons-usual-various.client-limit
    says: {en: 'the application asks Nacos for the same thing too often, so its client refuses', zh: '应用过于频繁地请求同一内容，被客户端自身限流'}
    reason: '^.*More than client-side current limit threshold'
    trouble:
      severity: warning
      title: {en: 'the application asks Nacos for the same thing too often, so its client refuses', zh: '应用过于频繁地请求同一内容，被客户端自身限流'}
      cause: {en: 'nacos-client allows five identical requests per second.', zh: 'nacos-client 对相同请求每秒只放行 5 次。'}
      remedy: {en: 'Read a configuration once and add a listener for changes. If many calls are really needed, start with -DlimitTime=50.', zh: '只读取一次配置，用监听器接收变更。确有需要时，启动加上 -DlimitTime=50。'}
    source: {class: 'Limiter', versions: 'all'}
    samples:
      - line: 'com.alibaba.nacos.api.exception.NacosException: More than client-side current limit threshold'
  - id: reasons-usual-various.watch-limit
    says: {en: 'a client watches a pattern that fits too many names', zh: '客户端模糊订阅匹配的数量过多'}
    reason: '^.*\[fuzzy-watch\] pattern .{0,300}(?:upper limit|over limit)'
    trouble:
      severity: notice
      title: {en: 'a client watches a pattern that matches too many names', zh: '客户端模糊订阅匹配的数量过多'}
      cause: {en: 'Nacos 3 notifies it only of the first ones; changes of the others may be missed.', zh: 'Nacos 3 只通知其中一部分，其余变更可能收不到。'}
      remedy: {en: 'Use a narrower pattern, e.g. with a group, or several of them.', zh: '使用范围更小的匹配模式，例如限定分组，或拆成多个。'}
    source: {class: 'FuzzyWatch', versions: '>=3.0.0'}
    samples:
      - line: '[fuzzy-watch] pattern a matched serviceKey count is reach to upper limit 500, fuzzy watch notify may be suppressed '
      - line: '[fuzzy-watch] pattern matched config count is over limit , a'
  - id: reasons-usual-various.interrupted
    says: {en: 'a thread was asked to stop while it waited', zh: '线程在等待时被要求停止'}
    reason: '^.*java\.(?:lang\.InterruptedException|util\.concurrent\.CancellationException)'
    trouble:
      severity: notice
      unless: [starting]
      wraps: true
      title: {en: 'a thread was asked to stop while it waited', zh: '线程在等待时被要求停止'}
      cause: {en: 'That is normal while the program stops or a configuration is refreshed.', zh: '程序停止或刷新配置时属正常。'}
      remedy: {en: 'There is nothing to do if the program was being stopped. If it ended by itself right after its start, look for an earlier error. If there is none, nothing keeps it running: in your own Spring Boot application add spring-boot-starter-web.', zh: '若当时正在停止程序，无需处理。若程序启动后随即自行退出，请查找更早的错误；没有错误则是没有线程维持运行，Spring Boot 应用请引入 spring-boot-starter-web。'}
    source: {class: 'Java', versions: 'all'}
    samples:
      - line: 'java.lang.InterruptedException: sleep interrupted'
      - line: 'java.util.concurrent.CancellationException: Task was cancelled.'
  - id: reasons-usual-various.code-mistake
    says: {en: 'a program came upon a case that its code does not expect', zh: '程序遇到了代码没有处理的情况'}
    reason: '^.*java\.(?:util\.NoSuchElementException|lang\.(?:\w{0,8}IndexOutOfBoundsException|ArithmeticException|NegativeArraySizeException|IllegalMonitorStateException))'
    trouble:
      severity: notice
      title: {en: 'a program hit a case that its code does not handle', zh: '程序遇到了代码没有处理的情况'}
      cause: {en: 'The code read past the end of a list, divided by zero, or similar. The line does not say whose code it was or which data caused it.', zh: '代码出现了越界、除零等错误。这一行没有说明是谁的代码，也没有说明是什么数据引起的。'}
      remedy: {en: 'Read the first "at" line below the exception: it names the code that failed. If it is your code, check its input. If it is a driver, a library or Nacos, it is probably a bug of that version: search the issues of that project for the line, and try its latest patch release.', zh: '查看异常下方第一个 at 行，它指出出错的代码。若是自己的代码，检查其输入；若是驱动、第三方库或 Nacos，多半是该版本的缺陷：在该项目的 issue 中搜索这一行，并尝试最新的补丁版本。'}
    source: {class: 'Java', versions: 'all'}
    samples:
      - line: 'java.util.NoSuchElementException: No value present'
      - line: 'java.lang.ArrayIndexOutOfBoundsException: 1'
      - line: 'java.lang.ArithmeticException: / by zero'
      - line: 'java.lang.NegativeArraySizeException: -1'
      - line: 'java.lang.IllegalMonitorStateException: null'
  - id: reasons-usual-various.sort-changed
    says: {en: 'a list could not be sorted: the comparison contradicts itself, or the list changed meanwhile', zh: '列表排序失败：比较逻辑自相矛盾，或排序时列表被修改'}
    reason: '^.*Comparison method violates its general contract'
    trouble:
      severity: notice
      title: {en: 'a list could not be sorted: the comparison contradicts itself, or the list changed meanwhile', zh: '列表排序失败：比较逻辑自相矛盾，或排序时列表被修改'}
      cause: {en: 'Two threads worked on it, or the comparison in the code contradicts itself.', zh: '两个线程同时操作了该列表，或代码中的比较规则自相矛盾。'}
      remedy: {en: 'If the application works, you can ignore a single line. If it happens often, update the library named below; in your own code sort a copy of the list.', zh: '若应用运行正常，偶尔出现无需处理。若频繁出现，升级下方堆栈中的依赖；自己的代码应对列表副本排序。'}
    source: {class: 'Java', versions: 'all'}
    samples:
      - line: 'java.lang.IllegalArgumentException: Comparison method violates its general contract!'
  - id: reasons-usual-various.ended-early
    says: {en: 'data ended earlier than expected', zh: '数据提前结束'}
    reason: '^.*java\.io\.EOFException'
    trouble:
      severity: notice
      title: {en: 'data ended earlier than expected', zh: '数据提前结束'}
      cause: {en: 'The other side closed the connection, or a file was written only in part.', zh: '对端关闭了连接，或文件没有写完整。'}
      remedy: {en: 'The line above or the stack names the file or address. Delete a damaged file of a cache; for a connection look at the other side.', zh: '上一行或堆栈指出了文件或地址。若为缓存文件，请删除；若为网络连接，检查对端。'}
    source: {class: 'Java', versions: 'all'}
    samples:
      - line: 'java.io.EOFException: null'
  - id: reasons-usual-various.sql-closed
    says: {en: 'a connection to the database was used after it had been closed', zh: '使用了已关闭的数据库连接'}
    reason: '^.*SQLException: Connection is closed'
    trouble:
      severity: warning
      unless: [starting]
      title: {en: 'a connection to the database was used after it had been closed', zh: '使用了已关闭的数据库连接'}
      cause: {en: 'The database or a firewall ended it, or the pool was closed because the program stops.', zh: '数据库或防火墙断开了连接，或程序停止时连接池已关闭。'}
      remedy: {en: 'If it happens after idle time, set db.pool.config.maxLifetime=600000 on a Nacos server, spring.datasource.hikari.max-lifetime=600000 in an application: less than wait_timeout of the database.', zh: '若在空闲一段时间后出现，Nacos 服务端设置 db.pool.config.maxLifetime=600000，应用设置 spring.datasource.hikari.max-lifetime=600000，应小于数据库的 wait_timeout。'}
    source: {class: 'HikariCP', versions: 'all'}
    samples:
      - line: 'java.sql.SQLException: Connection is closed'
  - id: reasons-usual-various.java-broken
    says: {en: 'the Java installation is incomplete', zh: 'Java 安装不完整'}
    reason: '^.*Error: could not (?:open|find or load|find) [`''\"]?\S{0,200}(?:jvm\.cfg|libjava\.so|java\.dll)'
    trouble:
      severity: critical
      title: {en: 'the Java installation is incomplete', zh: 'Java 安装不完整'}
      cause: {en: 'Files of it are missing, or another Java is found first in PATH.', zh: '缺少文件，或 PATH 中先找到了另一个 Java。'}
      remedy: {en: 'Install a JDK again and set JAVA_HOME to its directory. Run "$JAVA_HOME/bin/java" -version to check it.', zh: '重新安装 JDK，把 JAVA_HOME 设为其目录，并用 "$JAVA_HOME/bin/java" -version 验证。'}
    source: {class: 'Java', versions: 'all'}
    samples:
      - line: 'Error: could not open `/usr/lib/jvm/java-8/lib/amd64/jvm.cfg'''
      - line: 'Error: could not find libjava.so'
      - line: 'Error: could not find or load /usr/java/jre/lib/libjava.so'
      - line: 'Error: could not find java.dll'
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
  - id: reasons-usual-various.systemd-pid
    says: {en: 'systemd waits for a file that Nacos does not write', zh: 'systemd 在等待 Nacos 不会生成的 PID 文件'}
    reason: '^.*PID file \S{1,200} not readable \(yet\?\) after start'
    trouble:
      severity: critical
      title: {en: 'systemd waits for a file that Nacos does not write', zh: 'systemd 在等待 Nacos 不会生成的 PID 文件'}
      cause: {en: 'The file never appears, so systemd treats the start as failed and stops Nacos.', zh: '因此它认为启动失败并终止 Nacos。'}
      remedy: {en: 'In the unit keep Type=forking and remove the line PIDFile=. Then run systemctl daemon-reload and start again.', zh: '在 unit 文件中保留 Type=forking，删除 PIDFile= 一行，执行 systemctl daemon-reload 后重新启动。'}
      unless: [unattributed]
    source: {class: 'systemd', versions: 'all'}
    samples:
      - line: 'nacos.service: PID file /opt/nacos/logs/nacos.pid not readable (yet?) after start: No such file or directory'
  - id: reasons-usual-various.already-stopped
    says: {en: 'Nacos had already ended when it was to be stopped', zh: '执行停止时 Nacos 已经退出'}
    reason: '^.*(?:kill: \(\d{1,9}\) - No such process|No nacosServer running)'
    trouble:
      severity: info
      title: {en: 'Nacos was not running when the stop command came', zh: '执行停止时 Nacos 已经退出'}
      cause: {en: 'The process had already exited.', zh: '进程已不存在。'}
      remedy: {en: 'There is nothing to do. If it should have been running, the end of logs/nacos.log says why it ended.', zh: '无需处理。若它本应在运行，查看 logs/nacos.log 末尾了解退出原因。'}
      unless: [unattributed]
    source: {class: 'shutdown.sh', versions: 'all'}
    samples:
      - line: 'kill: (12345) - No such process'
      - line: 'No nacosServer running.'
  - id: reasons-usual-various.page-for-api
    says: {en: 'a program got a web page in place of an answer, such as the page of the console', zh: '程序收到的是网页而不是接口响应，例如控制台页面'}
    reason: '^.*You need to enable JavaScript to run this app'
    trouble:
      severity: warning
      title: {en: 'a program got a web page in place of an answer, such as the page of the console', zh: '程序收到的是网页而不是接口响应，例如控制台页面'}
      cause: {en: 'The program calls the console port. In Nacos 3 that is 8080; clients and the API need 8848.', zh: '请求发到了控制台端口。Nacos 3 的控制台端口为 8080，客户端和 API 应使用 8848。'}
      remedy: {en: 'Check the address that it calls. For a Nacos client: change the port in the server address to 8848. Behind a proxy send /nacos/ to port 8848.', zh: '请检查它调用的地址。若是 Nacos 客户端：把服务端地址的端口改为 8848；经过代理时把 /nacos/ 转发到 8848。'}
    source: {class: 'console-ui', versions: 'all'}
    samples:
      - line: '<noscript>You need to enable JavaScript to run this app.</noscript>'
  - id: reasons-usual-various.script-refused
    says: {en: 'the browser blocks a part that does not belong to the console', zh: '浏览器拦截了不属于控制台的内容'}
    reason: '^.*Refused to (?:execute inline script|load the \w{3,12}) .{0,300}Content Security Policy'
    trouble:
      severity: notice
      title: {en: 'the browser blocks a part that does not belong to the console', zh: '浏览器拦截了不属于控制台的内容'}
      cause: {en: 'Nacos forbids scripts from outside. A proxy, an extension of the browser or a company login put one into the page.', zh: 'Nacos 禁止外部脚本，而代理、浏览器插件或统一登录向页面插入了脚本。'}
      remedy: {en: 'If the console works, there is nothing to do. Otherwise open it in a private window, or at the address of a node itself.', zh: '控制台能正常使用则无需处理；否则用无痕窗口打开，或直接访问某个节点。'}
    source: {class: 'browsers', versions: '>=1.4.2'}
    samples:
      - line: 'Refused to execute inline script because it violates the following Content Security Policy directive: "script-src ''self''".'
      - line: 'Refused to load the script ''http://a/b.js'' because it violates the following Content Security Policy directive: "script-src ''self''".'
  - id: reasons-usual-various.mysql-directory
    says: {en: 'the MySQL container does not start: its data directory is not empty and holds no database', zh: 'MySQL 容器无法启动：数据目录不为空，但其中没有有效的数据库'}
    reason: '^.*(?:The designated data directory \S{1,200} is unusable|--initialize specified but the data directory has files in it)'
    trouble:
      severity: critical
      title: {en: 'the MySQL container does not start: its data directory is not empty and holds no database', zh: 'MySQL 容器无法启动：数据目录不为空，但其中没有有效的数据库'}
      cause: {en: 'An earlier start was cut short, or other files are there, e.g. lost+found of a volume.', zh: '上次初始化中断，或目录中有其他文件，例如卷自带的 lost+found。'}
      remedy: {en: 'If there are no data that you need, empty the directory on the host and start again. With a volume mount a directory inside it (subPath).', zh: '若没有需要保留的数据，清空主机上的该目录后重启。使用卷时请挂载其中的子目录（subPath）。'}
    source: {class: 'MySQL', versions: 'all'}
    samples:
      - line: '[ERROR] [MY-010457] [Server] --initialize specified but the data directory has files in it. Aborting.'
      - line: '[ERROR] The designated data directory /var/lib/mysql/ is unusable. You can remove all files that the server added to it.'
  - id: reasons-usual-various.mysql-rights
    says: {en: 'MySQL may not read or write its own files', zh: 'MySQL 没有读写自身文件的权限'}
    reason: '^.*Operating system error number 13 in a file operation'
    trouble:
      severity: critical
      title: {en: 'MySQL is not allowed to read or write its own files', zh: 'MySQL 没有读写自身文件的权限'}
      cause: {en: 'The directory on the host belongs to another user, or SELinux forbids it.', zh: '主机上的目录属于其他用户，或被 SELinux 禁止。'}
      remedy: {en: 'Run: chown -R 999:999 DIRECTORY (the user of the image), and with SELinux add :Z after the volume.', zh: '执行 chown -R 999:999 目录（镜像使用的用户），启用 SELinux 时在卷后加上 :Z。'}
    source: {class: 'MySQL', versions: 'all'}
    samples:
      - line: '[ERROR] [MY-012592] [InnoDB] Operating system error number 13 in a file operation.'
  - id: reasons-usual-various.script-cut
    says: {en: 'the start script of the Nacos image is damaged', zh: 'Nacos 镜像的启动脚本有语法错误'}
    reason: '^.*docker-startup\.sh: (?:line \d{1,4}: )?syntax error'
    trouble:
      severity: critical
      title: {en: 'the start script of the Nacos image is damaged', zh: 'Nacos 镜像的启动脚本有语法错误'}
      cause: {en: 'The image was built with a mistake, or a script of your own was mounted over it with Windows line endings.', zh: '该镜像构建有误，或用自己的脚本覆盖时带有 Windows 换行符。'}
      remedy: {en: 'Pull the image again (docker pull nacos/nacos-server:TAG) or take another tag. Convert your own script: sed -i "s/\r$//" FILE.', zh: '重新拉取镜像（docker pull nacos/nacos-server:TAG）或更换标签。自己的脚本用 sed -i "s/\r$//" 文件 转换。'}
      see: https://github.com/nacos-group/nacos-docker/issues/195
    source: {class: 'nacos-docker', versions: 'all'}
    samples:
      - line: '/home/nacos/bin/docker-startup.sh: syntax error: unexpected end of file'
      - line: 'bin/docker-startup.sh: line 83: syntax error near unexpected token `f'''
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
  - id: reasons-usual-various.helm-objects
    says: {en: 'Helm could not install: Kubernetes does not know a kind of object in the chart', zh: 'Helm 安装失败：Kubernetes 不支持 chart 中的某种资源'}
    reason: '^.*unable to build kubernetes objects from release manifest'
    trouble:
      severity: critical
      title: {en: 'Helm could not install: Kubernetes does not know a kind of object in the chart', zh: 'Helm 安装失败：Kubernetes 不支持 chart 中的某种资源'}
      cause: {en: 'The chart was written for an older version of Kubernetes, or a definition (CRD) is missing.', zh: 'chart 面向较旧的 Kubernetes 版本，或缺少 CRD。'}
      remedy: {en: 'The text after "no matches for kind" names it. Take the newest chart of nacos-k8s, or install the CRD first.', zh: '“no matches for kind” 之后指出了资源类型。使用 nacos-k8s 最新的 chart，或先安装对应的 CRD。'}
    source: {class: 'Helm', versions: 'all'}
    samples:
      - line: 'Error: INSTALLATION FAILED: unable to build kubernetes objects from release manifest: resource mapping not found for name: "nacos"'
