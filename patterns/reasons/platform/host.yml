# The operating system: disks, limits, ports, DNS and service managers.
patterns:
  - id: reasons-operating.library-missing
    before: [reasons-operating.port-taken]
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
  - id: reasons-operating.processor-too-old
    before: [reasons-operating.port-taken]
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
  - id: reasons-operating.processes-exhausted
    before: [reasons-operating.port-taken]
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
  - id: reasons-operating.shell-killed
    before: [reasons-operating.kernel-killed-java]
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
    before: [reasons-operating.dns-silent, reasons-operating.kernel-killed-other]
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
    before: [reasons-operating.port-taken]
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
    before: [reasons-operating.port-taken]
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
  - id: reasons-operating.dns-silent
    before: [reasons-operating.port-taken, reasons.host-unknown]
    says: {en: 'the DNS server fails, so names cannot be resolved', zh: 'DNS 服务器异常，无法解析域名'}
    reason: '^.*(?:lookup \S{1,200} on \S{1,64}: (?:server misbehaving|read udp|dial udp|write udp)|Temporary failure in name resolution|域名解析暂时失败|域名解析出现暂时性错误|server can''t find \S{1,200}: (?:SERVFAIL|REFUSED))'
    trouble:
      severity: critical
      topics: [lookup]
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
      - line: 'socket.gaierror: [Errno -3] Temporary failure in name resolution'
  - id: reasons-operating.own-name
    before: [reasons-operating.port-taken, reasons-project-start.own-name, reasons.host-unknown]
    says: {en: 'the host does not know its own name', zh: '主机无法解析自己的主机名'}
    reason: '^.*UnknownHostException: (?<name>[^\s:]{1,128}+): \k<name>: '
    trouble:
      severity: warning
      topics: [host]
      title: {en: 'the host does not know its own name {name}', zh: '主机无法解析自己的主机名 {name}'}
      cause: {en: 'Java asked for the address of the machine that it runs on. Its name is neither in /etc/hosts nor in DNS.', zh: 'Java 查询本机地址时，本机主机名既不在 /etc/hosts 中，也不在 DNS 中。'}
      remedy: {en: 'Add a line to /etc/hosts with the address of {this-host} and the name {name}, then restart the program.', zh: '在 /etc/hosts 中加入一行：{this-host} IP 和 {name}，然后重启程序。'}
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'java.net.UnknownHostException: iz2ze4x: iz2ze4x: Name or service not known'
        fields: {name: 'iz2ze4x'}
      - line: 'Error: Exception thrown by the agent : java.net.MalformedURLException: Local host name unknown: java.net.UnknownHostException: app-01: app-01: Name or service not known'
        fields: {name: 'app-01'}
    refuses:
      - 'java.net.UnknownHostException: nacos.example: Name or service not known'
  - id: reasons-operating.port-reserved
    before: [reasons-operating.port-taken]
    says: {en: 'Windows keeps this port for itself', zh: 'Windows 保留了该端口'}
    reason: '^.*(?:forbidden by its access permissions|以一种访问权限不允许的方式|Permission denied: bind)'
    trouble:
      severity: critical
      title: {en: 'Windows does not let the program use this port', zh: 'Windows 不允许程序使用该端口'}
      cause: {en: 'Hyper-V, WSL and Docker Desktop reserve whole ranges of ports. Nobody listens there, and yet the port cannot be used. Port 80 is often held by IIS.', zh: 'Hyper-V、WSL 和 Docker Desktop 会保留整段端口。端口没有被监听，却无法使用。80 端口则常被 IIS 占用。'}
      remedy: {en: 'See: netsh interface ipv4 show excludedportrange protocol=tcp. As administrator run "net stop winnat", start Nacos, then "net start winnat". If the port is in none of these ranges, find who holds it: netstat -ano. Or choose another port.', zh: '执行 netsh interface ipv4 show excludedportrange protocol=tcp 查看。以管理员执行 net stop winnat，启动 Nacos 后再执行 net start winnat。若端口不在这些范围内，用 netstat -ano | findstr 端口 查找占用者。也可以更换端口。'}
      see: https://github.com/docker/for-win/issues/3171
    source: {class: 'Windows', versions: 'all'}
    samples:
      - line: 'listen tcp 0.0.0.0:8848: bind: An attempt was made to access a socket in a way forbidden by its access permissions.'
      - line: '以一种访问权限不允许的方式做了一个访问套接字的尝试。'
      - line: 'java.net.SocketException: Permission denied: bind'
  - id: reasons-operating.windows-port-test
    before: [reasons-operating.powershell, reasons-operating.windows-path]
    says: {en: 'Windows lacks this tool for testing ports, so the port was not tested', zh: 'Windows 没有这个端口测试工具，端口并未被测试'}
    reason: '^.*\b(?:telnet|nc)(?:'' ?(?:is not recognized as|不是内部或外部命令)|”项识别为 cmdlet)'
    trouble:
      severity: notice
      title: {en: 'Windows lacks this tool for testing ports, so the port was not tested', zh: 'Windows 没有这个端口测试工具，端口并未被测试'}
      cause: {en: 'telnet is switched off by default, and nc does not come with Windows.', zh: 'Windows 默认不启用 telnet，也不自带 nc。'}
      remedy: {en: 'In PowerShell run: Test-NetConnection nacos.example -Port 8848, and the same for 9848.', zh: '在 PowerShell 中执行 Test-NetConnection 主机 -Port 8848，并同样测试 9848。'}
    source: {class: 'cmd.exe, PowerShell', versions: 'all'}
    samples:
      - line: '''telnet'' is not recognized as an internal or external command,'
      - line: '''nc'' 不是内部或外部命令'
      - line: '无法将“nc”项识别为 cmdlet、函数、脚本文件或可运行程序的名称。'
  - id: reasons-operating.windows-tool
    before: [reasons-operating.powershell, reasons-operating.windows-path]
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
    before: [reasons-operating.windows-path]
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
      topics: [nacos]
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
      remedy: {en: 'If it repeats, let only one service set the clock: chrony, or the host of the virtual machine (see "chronyc tracking").', zh: '若反复出现，只保留一种时间同步方式：chrony 或虚拟机宿主机（见 chronyc tracking）。'}
    source: {class: 'HikariCP', versions: 'all'}
    samples:
      - line: 'HikariPool-1 - Retrograde clock change detected (housekeeper delta=29s12ms), soft-evicting connections from pool.'
  - id: reasons-operating.slept
    before: [reasons-operating.stood-still]
    says: {en: 'the machine slept, or its clock was set', zh: '机器曾休眠，或系统时钟被调整'}
    reason: '^.*Thread starvation or clock leap detected \(housekeeper delta=(?<name>(?:\d{1,4}[dh]|(?:[1-5]\d|[5-9])m(?!s))[^)]{0,40})\)'
    trouble:
      severity: notice
      title: {en: 'the machine slept, or its clock was set', zh: '机器曾休眠，或系统时钟被调整'}
      cause: {en: 'A garbage collection hardly ever takes that long. A laptop or a virtual machine was suspended, or a debugger held the program. Connections are made anew behind it. The first pause took {name}.', zh: 'GC 极少持续这么久。可能是笔记本或虚拟机被挂起，或程序停在调试器中。之后连接会重新建立。第一次停顿持续了 {name}。'}
      remedy: {en: 'On a server ask who suspended it, and synchronize the clock with chrony. If nobody did, or it repeats, check for swapping (free -m) and full garbage collections.', zh: '若是服务器，请查明是谁挂起了它，并用 chrony 同步时钟。若没有被挂起或反复出现，检查是否频繁换页（free -m）或 Full GC。'}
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
      topics: [stall]
      follows: [reasons-operating.slept]
      title: {en: 'the process was paused or the clock jumped', zh: '进程停顿或系统时钟跳变'}
      cause: {en: 'A long garbage collection, a host that ran out of memory and swapped, a machine that slept or got no CPU, or a clock correction. Connections may break during the pause. The first pause took {name}.', zh: '可能是长时间 GC、主机内存耗尽而频繁换页、机器休眠或得不到 CPU，或校正了时钟。期间连接可能断开。第一次停顿持续了 {name}。'}
      remedy: {en: 'Unless the machine slept or a debugger held the program, check the memory of the host (free -m, dmesg -T): add memory or lower -Xmx. If memory is fine, look for long garbage collections, and synchronize the clock with chrony. {server-only}A Nacos server notes its garbage collections in logs/nacos_gc.log.', zh: '若机器没有休眠、程序也没有停在调试器中，请检查主机内存（free -m、dmesg -T），加内存或调小 -Xmx。若内存正常，排查长时间 GC，并用 chrony 同步时间。{server-only}在 Nacos 服务端，GC 记录在 logs/nacos_gc.log 中。'}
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
      remedy: {en: 'See df -h and du -sh logs/* ~/logs/nacos. Move old logs away. {server-only}On a Nacos server limit the access log: server.tomcat.accesslog.max-days.', zh: '查看 df -h 和 du -sh logs/* ~/logs/nacos，移走旧日志。{server-only}在 Nacos 服务端，可用 server.tomcat.accesslog.max-days 限制 access log。'}
    source: {class: 'DiskSpaceHealthIndicator', versions: 'all'}
    samples:
      - line: 'Free disk space below threshold. Available: 4096 bytes (threshold: 10485760 bytes)'
  - id: reasons-project-start.own-name
    before: [reasons-project-start.answer-is-page]
    says: {en: 'this host does not know its own name, so Java does not start', zh: '本机无法解析自己的主机名，Java 无法启动'}
    reason: '^.*Local host name unknown'
    trouble:
      severity: critical
      title: {en: 'this host does not know its own name, so Java does not start', zh: '本机无法解析自己的主机名，Java 无法启动'}
      cause: {en: 'Remote monitoring (JMX) is on and asks for the name, which is neither in DNS nor in /etc/hosts.', zh: '启用了 JMX 远程监控，而主机名既不在 DNS 中也不在 /etc/hosts 中。'}
      remedy: {en: 'echo "127.0.0.1 $(hostname)" >> /etc/hosts, or start Java without -Dcom.sun.management.jmxremote.', zh: '执行 echo "127.0.0.1 $(hostname)" >> /etc/hosts，或去掉 -Dcom.sun.management.jmxremote。'}
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: '错误: 代理抛出异常错误: java.net.MalformedURLException: Local host name unknown'
  - id: reasons-project-start.windows-memory
    before: [reasons-project-start.answer-is-page]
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
    before: [reasons-project-start.answer-is-page]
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
  - id: reasons-start.address-foreign
    says: {en: 'an address to listen on is none of this host', zh: '要监听的地址不属于本机'}
    reason: '^.*(?:Cannot assign requested address|requested address is not valid in its context)'
    trouble:
      severity: critical
      title: {en: '{node} cannot use a network address that it was given', zh: '{node} 无法使用所配置的网络地址'}
      cause: {en: 'server.address or {setting:inetutils.ip-address} names an address that no interface of this host or container has. If an outgoing connection fails with this error, all local ports are in use.', zh: 'server.address 或 {setting:inetutils.ip-address} 指定的地址不在本机或容器的网卡上。若出现在建立连接时，则是本地端口已用尽。'}
      remedy: {en: 'If it happens at the start, compare the address to listen on with "ip addr"; in containers leave server.address empty. If it happens on connecting, check the target (localhost in a container, 0.0.0.0) and whether local ports have run out (ss -s).', zh: '若发生在启动时，用 ip addr 核对监听地址；容器中请将 server.address 留空。若发生在发起连接时，检查目标地址（容器中的 localhost、0.0.0.0），以及本地端口是否耗尽（ss -s）。'}
      unless: [unattributed]
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'java.net.BindException: Cannot assign requested address (Bind failed)'
      - line: 'java.net.BindException: The requested address is not valid in its context'
  - id: reasons-start.port-not-allowed
    before: [reasons-start.port-too-high]
    says: {en: 'the port is for root alone', zh: '该端口只允许 root 使用'}
    reason: '^.*BindException: Permission denied'
    trouble:
      severity: critical
      title: {en: '{node} is not allowed to listen on its port', zh: '{node} 没有监听该端口的权限'}
      cause: {en: 'Only root can use ports below 1024.', zh: '1024 以下的端口只有 root 可以使用。'}
      remedy: {en: 'Choose a higher port: server.port, in 3.x {setting:server.main.port} and {setting:console.port}.', zh: '改用更大的端口：server.port，3.x 为 {setting:server.main.port} 和 {setting:console.port}。'}
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'java.net.BindException: Permission denied'
  - id: reasons-start.port-too-high
    before: [reasons-start.cgroup]
    says: {en: 'a port is out of range', zh: '端口超出范围'}
    reason: '^.*port out of range: ?(?<port>-?\d{1,9})'
    trouble:
      severity: critical
      title: {en: 'the port {port} does not exist', zh: '端口 {port} 不存在'}
      cause: {en: '-1 means that an address has no port, or could not be read. Ports end at 65535, and Nacos also uses those 1,000 and 1,001 above its own and 1,000 below.', zh: '-1 表示地址中没有端口或无法解析。端口最大为 65535，Nacos 还会使用主端口 +1000、+1001 和 -1000 的端口。'}
      remedy: {en: 'For -1 write the address as host:port, without an underscore in the host. Otherwise choose a port between 2024 and 64534 for the server.', zh: '若为 -1，把地址写成 host:port，主机名不要含下划线；否则把服务端端口设在 2024 到 64534 之间。'}
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'java.lang.IllegalArgumentException: port out of range:66848'
        fields: {port: '66848'}
  - id: reasons-start.inotify
    before: [reasons-start.address-server, reasons.too-many-files]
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
  - id: reasons-usual-java.windows-name
    says: {en: 'Windows does not allow the name of a file, mostly because of a ":"', zh: 'Windows 不允许该文件名，通常是因为含有冒号'}
    reason: '^.*(?:文件名、目录名或卷标语法不正确|filename, directory name, or volume label syntax is incorrect)'
    trouble:
      severity: notice
      title: {en: 'Windows does not allow the name of a file, usually because of a ":"', zh: 'Windows 不允许该文件名，通常是因为含有冒号'}
      cause: {en: 'Dubbo creates configurations and services with colons in their names, and Nacos stores copies under these names. A client can do without its copy; a server cannot serve a configuration whose copy is missing.', zh: 'Dubbo 生成的配置名和服务名含有冒号，而 Nacos 用它们作为缓存文件名。客户端缺少缓存不影响读取；服务端缺少该文件时则无法提供对应配置。'}
      remedy: {en: 'If a server logs it, run it on Linux{if <2.3}, or upgrade it to 2.3.0 or later{/}. For Dubbo you can also leave out the metadata in Nacos: dubbo.application.metadata-type=local and no dubbo.metadata-report.address.', zh: '若是服务端的日志，请改在 Linux 上运行{if <2.3}，或升级到 2.3.0 及以上{/}。Dubbo 也可以不把元数据写入 Nacos：设置 dubbo.application.metadata-type=local，并去掉 dubbo.metadata-report.address。'}
      unless: [unattributed]
      see: https://github.com/alibaba/nacos/issues/12198
    source: {class: 'Windows', versions: 'all'}
    samples:
      - line: 'java.io.FileNotFoundException: D:\nacos\data\config-data\dubbo\com.shop.OrderApi:::provider:orders (文件名、目录名或卷标语法不正确。)'
      - line: 'config:dev (The filename, directory name, or volume label syntax is incorrect)'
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
  - id: reasons-usual-various.systemd-pid
    says: {en: 'systemd waits for a file that Nacos does not write', zh: 'systemd 在等待 Nacos 不会生成的 PID 文件'}
    reason: '^.*PID file \S{1,200} not readable \(yet\?\) after start'
    trouble:
      severity: critical
      topics: [nacos]
      group: unit-kind
      title: {en: 'systemd waits for a file that Nacos does not write', zh: 'systemd 在等待 Nacos 不会生成的 PID 文件'}
      cause: {en: 'The file never appears, so systemd treats the start as failed and stops Nacos.', zh: '因此它认为启动失败并终止 Nacos。'}
      remedy: {en: 'In the unit keep Type=forking and remove the line PIDFile=. Then run systemctl daemon-reload and start again.', zh: '在 unit 文件中保留 Type=forking，删除 PIDFile= 一行，执行 systemctl daemon-reload 后重新启动。'}
      unless: [unattributed]
    source: {class: 'systemd', versions: 'all'}
    samples:
      - line: 'nacos.service: PID file /opt/nacos/logs/nacos.pid not readable (yet?) after start: No such file or directory'
  - id: reasons-usual-wire.dns-slow
    says: {en: 'the DNS server does not answer in time', zh: 'DNS 服务器响应超时'}
    reason: '^.*DnsNameResolverTimeoutException'
    trouble:
      severity: warning
      title: {en: 'the DNS server does not answer in time', zh: 'DNS 服务器响应超时'}
      cause: {en: 'Netty, which gateways use, asks the DNS server directly by UDP. The DNS server is overloaded, or a firewall drops the packets.', zh: '网关使用的 Netty 通过 UDP 直接查询 DNS，可能是 DNS 过载或防火墙丢包。'}
      remedy: {en: 'Try: nslookup NAME SERVER, several times. In Kubernetes look at the CoreDNS pods and start more of them.', zh: '多次执行 nslookup 域名 DNS地址 测试。Kubernetes 中检查 CoreDNS 的 Pod 并适当扩容。'}
    source: {class: 'Netty', versions: 'all'}
    samples:
      - line: 'io.netty.resolver.dns.DnsNameResolverTimeoutException: [/10.0.0.2:53] query via UDP timed out after 5000 milliseconds (no stack trace available)'
  - id: reasons-usual-wire.dns-unknown
    says: {en: 'the DNS server does not know a name', zh: 'DNS 无法解析域名'}
    reason: '^.*DnsErrorCauseException: Query failed with (?<name>[A-Z]{4,12})'
    trouble:
      severity: warning
      title: {en: 'the DNS server does not know a name ({name})', zh: 'DNS 无法解析域名（{name}）'}
      cause: {en: 'NXDOMAIN: the name does not exist. SERVFAIL: the DNS server itself failed. A gateway that looks for a service by its name lacks the load balancer.', zh: 'NXDOMAIN：域名不存在。SERVFAIL：DNS 自身出错。若网关把服务名当作域名查询，说明缺少负载均衡依赖。'}
      remedy: {en: 'If the name is a service of Nacos, use lb://NAME in the route and add spring-cloud-starter-loadbalancer. Otherwise check the name with nslookup.', zh: '若该名称是 Nacos 服务名，路由中使用 lb://服务名 并引入 spring-cloud-starter-loadbalancer；否则用 nslookup 检查域名。'}
    source: {class: 'Netty', versions: 'all'}
    samples:
      - line: 'io.netty.resolver.dns.DnsErrorCauseException: Query failed with NXDOMAIN'
        fields: {name: 'NXDOMAIN'}
  - id: reasons.disk-full
    before: [reasons.not-writable]
    says: {en: 'the disk is full', zh: '磁盘已满'}
    reason: '^.*(?:No space left on device|Disk quota exceeded)'
    trouble:
      severity: critical
      topics: [disk]
      title: {en: 'the disk of {node} is full', zh: '{node} 磁盘已满'}
      cause: {en: 'The node cannot write any more: logging stops, and raft and configurations fail.', zh: '无法再写入任何内容：日志中断，Raft 与配置写入失败。'}
      remedy: {en: 'See what is large: du -sh logs/* data/*. {server-only}On a Nacos server it is mostly the access log: move old files away, and set server.tomcat.accesslog.max-days or server.tomcat.accesslog.enabled=false. If heartbeats fill it, check their interval in the clients: it counts milliseconds. Then restart the node.', zh: '用 du -sh logs/* data/* 查看占用。{server-only}在 Nacos 服务端，多为 access log：移走旧文件，并设置 server.tomcat.accesslog.max-days 或 server.tomcat.accesslog.enabled=false。若其中多是心跳，检查客户端的心跳间隔，其单位是毫秒。然后重启该节点。'}
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'java.io.IOException: No space left on device'
      - line: 'java.io.IOException: Disk quota exceeded'
  - id: reasons.not-writable
    before: [reasons.memory-direct]
    says: {en: 'a file or directory may not be written', zh: '文件或目录不可写'}
    reason: '^.*(?:\(Permission denied\)|AccessDeniedException: |Read-only file system)'
    trouble:
      severity: warning
      title: {en: '{node} is not allowed to write to a file that it needs', zh: '{node} 没有写入所需文件的权限'}
      cause: {en: 'The nacos directory, or a volume in it, belongs to another user or is mounted read-only.', zh: 'nacos 目录或其中的卷属于其他用户，或以只读方式挂载。'}
      remedy: {en: 'Make the user that runs Nacos the owner of conf/, data/ and logs/, then restart the node. In an application give its user the right to write to the path in the line.', zh: '把 conf/、data/、logs/ 的权限交给运行 Nacos 的用户，然后重启该节点。应用：让其运行用户对该行中的路径有写权限。'}
      unless: [unattributed]
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'java.io.FileNotFoundException: /home/nacos/data/a (Permission denied)'
      - line: 'java.nio.file.AccessDeniedException: /home/nacos/data'
      - line: 'java.io.IOException: Read-only file system'
  - id: reasons.too-many-files-of-all
    before: [reasons.too-many-files]
    says: {en: 'the whole machine has no file handles left', zh: '整台机器的文件句柄已用尽'}
    reason: '^.*[Tt]oo many open files in system'
    trouble:
      severity: critical
      topics: [files]
      title: {en: 'the whole machine of {node} has no file handles left', zh: '{node} 所在机器的文件句柄已用尽'}
      cause: {en: 'The limit for all processes together (fs.file-max) was reached, not the limit for Nacos. Any program on that machine may have used them up.', zh: '这是所有进程合计的上限（fs.file-max），不是 Nacos 进程自身的上限。可能是该机器上的任一程序耗尽了句柄。'}
      remedy: {en: 'Find the program that holds them and restart it: for p in /proc/[0-9]*; do echo "$(ls $p/fd 2>/dev/null | wc -l) $p"; done | sort -rn | head. "cat /proc/sys/fs/file-nr" shows how many are in use.', zh: '找出占用最多的程序并重启：for p in /proc/[0-9]*; do echo "$(ls $p/fd 2>/dev/null | wc -l) $p"; done | sort -rn | head。用 cat /proc/sys/fs/file-nr 查看已用数量。'}
    source: {class: 'Linux', versions: 'all'}
    samples:
      - line: 'java.io.IOException: Too many open files in system'
  - id: reasons.too-many-files
    before: [reasons.web-port-taken]
    says: {en: 'too many files or connections are open', zh: '打开的文件或连接过多'}
    reason: '^.*[Tt]oo many open files'
    trouble:
      severity: critical
      topics: [files]
      title: {en: '{node} cannot open any more files or connections', zh: '{node} 打开的文件或连接已达上限'}
      cause: {en: 'The process reached its limit of open files. Each client connection counts as a file. New clients are refused.', zh: '每个客户端连接都占用一个文件句柄。新客户端会被拒绝。'}
      remedy: {en: 'Raise the limit of the process (ulimit -n, LimitNOFILE of systemd), then restart the node.', zh: '提高进程的上限（ulimit -n、systemd 的 LimitNOFILE），然后重启该节点。'}
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'java.io.IOException: Too many open files'
  - id: reasons.port-taken
    before: [reasons.token-key]
    says: {en: 'a port is taken by another process', zh: '端口被其他进程占用'}
    reason: '^.*(?:[Aa]ddress already in use|Port \d{1,5} was already in use|port may already be in use|Failed to bind\W{3}.{0,40}9848|Failed to bind\W{3}.{0,40}9849|Failed to bind\W{3}.{0,40}7848|Web server failed to start\W{0,8}$)'
    trouble:
      severity: critical
      title: {en: 'a port that the program needs is taken', zh: '程序需要的端口已被占用'}
      cause: {en: 'An earlier run of the same program is still there, or another program uses the port. A Nacos server uses 8848 and three ports derived from it: 7848, 9848 and 9849. 3.x also uses 8080 for the console.', zh: '同一程序上次启动的进程仍在运行，或端口被其他程序占用。Nacos 服务端使用 8848，以及由它推算的 7848、9848、9849；3.x 还使用控制台端口 8080。'}
      remedy: {en: 'Find the process that listens on the port (ss -ltnp; Windows: netstat -ano). Stop it, or change server.port: every instance of an application needs its own. If you never chose that port, look for SERVER_PORT or a similar environment variable, and for -Dserver.port. If Windows shows none, the port may be reserved: netsh int ipv4 show excludedportrange protocol=tcp. On Nacos 3.x remove server.port, which gives server and console one port, and set {setting:server.main.port} or {setting:console.port}. With several servers on one host, use main ports such as 8848, 8858 and 8868.', zh: '查看谁在监听（ss -ltnp；Windows：netstat -ano），结束该进程或修改 server.port：应用的每个实例都需要各自的端口。若从未配置过该端口，检查 SERVER_PORT 之类的环境变量和 -Dserver.port。若 Windows 上查不到进程，端口可能被系统保留：netsh int ipv4 show excludedportrange protocol=tcp。Nacos 3.x 请去掉 server.port（它会让服务端和控制台使用同一端口），改设 {setting:server.main.port} 或 {setting:console.port}；同一主机上多个服务可用 8848、8858、8868 作主端口。'}
    source: {class: 'JVM, Tomcat', versions: 'all'}
    samples:
      - line: 'Failed to bind ... 9848'
      - line: 'Failed to bind ... 9849'
      - line: 'Failed to bind ... 7848'
      - line: 'Web server failed to start'
      - line: 'java.net.BindException: Address already in use'
      - line: 'Web server failed to start. Port 8848 was already in use.'
      - line: 'The Tomcat connector configured to listen on port 8848 failed to start. The port may already be in use or the connector may be misconfigured.'
  - id: reasons.host-unknown
    before: [reasons.host-as-message]
    says: {en: 'a host name is not known', zh: '主机名无法解析'}
    reason: '^.*(?:UnknownHostException: |dial tcp: lookup |getaddrinfo (?:ENOTFOUND|EAI_AGAIN) )(?<name>[^\s:\]]{1,200}+)'
    trouble:
      severity: warning
      topics: [lookup, host]
      group: host-unknown
      after: {count: 3, seconds: 60}
      about: name
      unless: [starting, disturbed]
      title: {en: 'the name {name} cannot be resolved', zh: '无法解析主机名 {name}'}
      cause: {en: 'It is the name of a container in another network, of a service that only Nacos knows, or of a pod that is not ready; or it is misspelt.', zh: '它是其他网络中的容器名、只有 Nacos 知道的服务名，或尚未就绪的 Pod 名；也可能拼写有误。'}
      remedy: {en: 'Check that {name} is the right name, and that it resolves on {this-host}. If it names a container, that has to run (docker ps -a) and be in the same Docker network; outside of Docker use the IP address. If it is a service in Nacos, the caller needs a load balancer (spring-cloud-starter-loadbalancer, with @LoadBalanced on the RestTemplate or lb:// in a route). In Kubernetes set publishNotReadyAddresses on the headless service, so that nodes find each other while they start.', zh: '确认 {name} 确是所需的主机名，并在{this-host}解析它。若它是容器名，该容器须在运行（docker ps -a）且处于同一 Docker 网络；在 Docker 之外请改用 IP。若它是 Nacos 中的服务名，调用方需要负载均衡（引入 spring-cloud-starter-loadbalancer，并在 RestTemplate 上加 @LoadBalanced 或在路由中用 lb://）。在 Kubernetes 中为 headless service 设置 publishNotReadyAddresses，使节点启动时能互相发现。'}
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'Error: getaddrinfo ENOTFOUND nacos.example'
        fields: {name: 'nacos.example'}
      - line: 'Error: getaddrinfo EAI_AGAIN nacos.example'
        fields: {name: 'nacos.example'}
      - line: 'java.net.UnknownHostException: registry.example'
        fields: {name: 'registry.example'}
      - line: 'dial tcp: lookup nacos.example'
        fields: {name: 'nacos.example'}
  - id: reasons.host-as-message
    says: {en: 'a name in Kubernetes probably cannot be resolved', zh: 'Kubernetes 中的某个名称很可能无法解析'}
    reason: '^.*[Ee]xception ?: (?<name>[a-z][\w.-]{1,200}\.svc\.cluster\.local)$'
    trouble:
      severity: warning
      topics: [host]
      unless: [starting, disturbed]
      after: {count: 3, seconds: 60}
      title: {en: 'the name {name} probably cannot be resolved', zh: '名称 {name} 很可能无法解析'}
      cause: {en: 'Java gives only the name as the message when DNS does not know it.', zh: 'DNS 无法解析某个名称时，Java 的异常信息只有该名称。'}
      remedy: {en: 'Run nslookup {name} in the pod. Check that the other pod exists, the names of service and namespace, and publishNotReadyAddresses: true on the headless service.', zh: '在 Pod 中执行 nslookup {name}。确认对方 Pod 存在、服务名和命名空间正确，且 headless 服务设置了 publishNotReadyAddresses: true。'}
    source: {class: 'Java', versions: 'all'}
    samples:
      - line: 'failed with exception: registry-1.peers.shop.svc.cluster.local'
        fields: {name: 'registry-1.peers.shop.svc.cluster.local'}
