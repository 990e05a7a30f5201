# General errors and fragments of messages. They are tried after all other reasons.
priority: -1
patterns:
  - id: reasons-usual-java.json-page
    before: [reasons-usual-wire.debug-port]
    says: {en: 'a program expected JSON and got a web page', zh: '程序期望 JSON，得到的却是网页'}
    reason: '^.*Unexpected character \(''<'' \(code 60\)\)'
    trouble:
      severity: warning
      title: {en: 'a program expected JSON and got a web page', zh: '程序期望 JSON，得到的却是网页'}
      cause: {en: 'Something other than Nacos answered: a proxy with its error or login page, or the console port of Nacos 3 (8080).', zh: '应答来自其他程序：代理的错误页或登录页，或 Nacos 3 的控制台端口 8080。'}
      remedy: {en: 'Call the same URL yourself and read the page: curl -i http://HOST:8848{path:readiness}. Clients need the main port, 8848.', zh: '手动访问同一地址查看页面内容：curl -i http://HOST:8848{path:readiness}。客户端应使用主端口 8848。'}
      unless: [unattributed]
      see: https://github.com/alibaba/nacos/issues/4525
    source: {class: 'Jackson', versions: 'all'}
    samples:
      - line: 'com.fasterxml.jackson.core.JsonParseException: Unexpected character (''<'' (code 60)): expected a valid value (JSON String, Number, Array, Object or token ''null'', ''true'' or ''false'')'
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
    before: [reasons-usual-java.value-missing]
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
    before: [reasons-usual-wire.debug-port]
    says: {en: 'a text is where a number belongs', zh: '应为数字的位置写成了其他文本'}
    reason: '^.*NumberFormatException: (?:For input string: \"(?!\$\{)(?<name>[^\"]{0,80})\"|Cannot parse null string)'
    trouble:
      severity: warning
      title: {en: 'a number was expected, but the value is "{name}"', zh: '应为数字的位置写成了 “{name}”'}
      cause: {en: 'The port in an address is followed by a space, a semicolon or a path. An empty text means that a setting has no value.', zh: '地址中的端口后多了空格、分号或路径。为空表示某项配置没有值。'}
      remedy: {en: 'Look for the text in the settings. Write server addresses as nacos.example:8848,nacos.example:8848. The first line of the stack that is not java.lang names the place. With URLStrParser of Dubbo in the stack, look for #, @ or : in the login inside the registry address.', zh: '在配置中搜索该文本。服务端地址写成 nacos.example:8848,nacos.example:8848。堆栈中第一行非 java.lang 的类指出了位置。若堆栈中有 Dubbo 的 URLStrParser，检查注册中心地址里的账号或密码是否含有 #、@ 或 :。'}
      unless: [unattributed]
    source: {class: 'Java', versions: 'all'}
    samples:
      - line: 'java.lang.NumberFormatException: For input string: "8848;"'
        fields: {name: '8848;'}
      - line: 'java.lang.NumberFormatException: Cannot parse null string'
  - id: reasons-usual-various.interrupted
    before: [reasons-usual-wire.connect-wraps]
    says: {en: 'a thread was asked to stop while it waited', zh: '线程在等待时被要求停止'}
    reason: '^.*java\.(?:lang\.InterruptedException|util\.concurrent\.CancellationException)'
    trouble:
      severity: notice
      unless: [starting]
      wraps: true
      title: {en: 'a thread was asked to stop while it waited', zh: '线程在等待时被要求停止'}
      cause: {en: 'That is normal while the program stops or a configuration is refreshed.', zh: '程序停止或刷新配置时属正常。'}
      remedy: {en: 'There is nothing to do if the program was being stopped. If it ended by itself right after its start, look for an earlier error. If there is none, nothing keeps it running: in your own Spring Boot application add spring-boot-starter-web.', zh: '若当时正在停止程序，无需处理。若程序启动后随即自行退出，请查找更早的错误；没有错误则是没有线程维持运行，Spring Boot 应用请引入 spring-boot-starter-web。'}
    source: {class: 'Java', versions: 'all', basis: log}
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
  - id: reasons-work.own-refusal
    before: [reasons.refused]
    says: {en: 'the application refused a request by a rule of its own', zh: '应用按自己的业务规则拒绝了请求'}
    reason: '^.*(?<![\w.$])(?!(?:org\.(?:springframework|apache)|com\.(?:alibaba|google|netflix)|java|io)\.)(?:[a-z]\w{0,40}+\.){2,8}(?<name>(?:Business|Biz\w{0,20}|Service|Unauthorized|Forbidden|BadRequest)Exception(?::| ,) (?!.{0,400}[Nn]acos)[^\]]{1,90}+)(?![^\]])'
    trouble:
      severity: notice
      title: {en: 'the application refused a request by a rule of its own ({name})', zh: '应用按自己的业务规则拒绝了请求（{name}）'}
      cause: {en: 'The exception is one of the application, not of Nacos or a library.', zh: '该异常来自应用自身，与 Nacos 或依赖库无关。'}
      remedy: {en: 'If the request should have worked, search the code of the application for this text.', zh: '若该请求本应成功，请在应用代码中搜索这段文字。'}
    source: {class: 'any application', versions: 'all'}
    samples:
      - line: 'com.shop.common.BusinessException: the shelf is empty'
        fields: {name: 'BusinessException: the shelf is empty'}
      - line: 'threw exception [Request processing failed; nested exception is com.shop.BizIllegalException: sold out] with root cause'
        fields: {name: 'BizIllegalException: sold out'}
      - line: 'com.shop.ServiceException: wrong password'
        fields: {name: 'ServiceException: wrong password'}
      - line: 'com.shop.UnauthorizedException: not logged in'
        fields: {name: 'UnauthorizedException: not logged in'}
      - line: 'com.shop.ForbiddenException: not your order'
        fields: {name: 'ForbiddenException: not your order'}
      - line: 'com.shop.BadRequestException: no such item'
        fields: {name: 'BadRequestException: no such item'}
      - line: 'caught com.shop.BadRequestException , reason: login expired'
        fields: {name: 'BadRequestException , reason: login expired'}
    refuses:
      - 'org.springframework.web.ServiceException: x'
      - 'org.apache.shiro.authz.UnauthorizedException: x'
      - 'com.alibaba.csp.ServiceException: x'
      - 'com.google.protobuf.ServiceException: x'
      - 'com.netflix.client.ServiceException: x'
      - 'java.rmi.ServiceException: x'
      - 'io.minio.errors.ServiceException: x'
      - 'com.shop.ServiceException: cannot read from Nacos'
  - id: reasons.refused
    before: [reasons.all-servers-failed]
    says: {en: 'nothing listens at the other end', zh: '对端没有监听'}
    reason: '^.*(?:[Cc]onnection refused|ECONNREFUSED|actively refused it|目标计算机积极拒绝|拒绝连接)'
    trouble:
      severity: info
      title: {en: 'the connection was refused', zh: '连接被拒绝'}
      cause: {en: 'The host was reached, but nothing listens on that port: the process is not running, or has not started yet.', zh: '主机可达，但该端口没有监听：进程未运行或尚未启动完成。'}
      remedy: {en: 'Check that the process at the other end runs. If it does, check address and port; in a container localhost is the container itself. {if application}Nacos clients from 2.0 on need port 9848 (main port + 1000) as well as 8848.{/}', zh: '确认对端进程在运行。若在运行，核对地址和端口；容器内的 localhost 指容器自身。{if application}2.0 起的 Nacos 客户端除 8848 外还需要 9848 端口（主端口 +1000）。{/}'}
    source: {class: 'JVM', versions: 'all', basis: log}
    samples:
      - line: 'java.net.ConnectException: Connection refused'
      - line: 'java.net.ConnectException: 拒绝连接 (Connection refused)'
      - line: 'java.net.ConnectException: 拒绝连接'
      - line: 'code: ''ECONNREFUSED'''
      - line: 'No connection could be made because the target machine actively refused it.'
      - line: '由于目标计算机积极拒绝，无法连接。'
      - line: '2026-03-01 10:00:00,123 ERROR NACOS-RAFT error while sending heart-beat to peer: 10.0.0.5:8848 java.net.ConnectException: Connection refused'
    refuses:
      - 'io.grpc.StatusRuntimeException: UNAVAILABLE: io exception'
  - id: reasons.reset
    before: [reasons.timeout]
    says: {en: 'the other end closed the connection', zh: '对端关闭了连接'}
    reason: '^.*(?:[Cc]onnection reset|[Bb]roken pipe|ECONNRESET|socket hang up|远程主机强迫关闭了一个现有的连接)'
    trouble:
      severity: info
      title: {en: 'the other end closed the connection', zh: '对端关闭了连接'}
      cause: {en: 'The other end was restarted or gave up waiting, or something between the two ends idle connections.', zh: '对端重启、等待超时，或中间设备断开了空闲连接。'}
      remedy: {en: 'Read the log of the other end at the same time. If it always happens after the same number of seconds, a load balancer or firewall closes the connection.', zh: '查看对端同一时刻的日志。若每次间隔秒数相同，则是负载均衡或防火墙所为。'}
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'java.io.IOException: Connection reset by peer'
      - line: 'java.net.SocketException: connection reset'
      - line: 'java.io.IOException: Broken pipe'
      - line: 'Error: read ECONNRESET'
      - line: 'Error: socket hang up'
      - line: 'java.io.IOException: 远程主机强迫关闭了一个现有的连接。'
  - id: reasons.timeout
    before: [reasons.all-servers-failed]
    says: {en: 'no answer came in time', zh: '未及时得到响应'}
    reason: '^.*(?:[Cc]onnect(?:ion)? timed out|[Rr]ead timed out|i/o timeout|ETIMEDOUT|context deadline exceeded|Timeout connecting to|Waited \d{1,9} milliseconds|DEADLINE_EXCEEDED|concurrent\.TimeoutException|连接超时|deadline exceeded after\W{0,8}$)(?::? \[?[\w.-]{0,120}/(?<target>[\d.]{7,15}:\d{1,5}))?'
    trouble:
      severity: info
      group: timeout
      title: {en: 'no answer came in time', zh: '未及时得到响应'}
      cause: {en: 'The other end is paused or is overloaded, or a firewall drops the packets.', zh: '对端停顿或过载，或防火墙丢弃了数据包。'}
      remedy: {en: 'Test the address from {this-host}: nc -vz HOST PORT. If it hangs, check the address and the firewall. If it answers, check the load and garbage collection on both sides.', zh: '在{this-host}测试该地址：nc -vz HOST PORT。卡住则检查地址和防火墙；若能通，检查两端的负载和 GC。'}
    source: {class: 'JVM, gRPC', versions: 'all', basis: log}
    samples:
      - line: 'deadline exceeded after'
      - line: 'java.net.SocketTimeoutException: connect timed out'
      - line: 'java.net.ConnectException: 连接超时'
      - line: 'java.net.SocketTimeoutException: Read timed out'
      - line: 'io.netty.channel.ConnectTimeoutException: connection timed out: /10.0.0.2:8848'
        fields: {target: '10.0.0.2:8848'}
      - line: 'caused: Timeout connecting to [/10.0.0.2:8848];'
        fields: {target: '10.0.0.2:8848'}
      - line: 'Waited 3000 milliseconds (plus 1 nanoseconds delay) for a'
      - line: 'io.grpc.StatusRuntimeException: DEADLINE_EXCEEDED: deadline exceeded'
      - line: 'java.util.concurrent.TimeoutException'
      - line: 'context deadline exceeded'
      - line: 'code: ''ETIMEDOUT'''
      - line: 'read tcp 10.0.0.8:51234->10.0.0.2:8848: i/o timeout'
      - line: '[NACOS SocketTimeoutException httpGet] currentServerAddr:http://10.0.0.2:8848， err : connect timed out'
  - id: reasons.all-servers-failed
    before: [reasons.removal-shortened]
    says: {en: 'the client reached none of its servers', zh: '客户端无法访问任何一个服务端'}
    reason: '^.*[Ff]ailed to req API:.{1,300} after all servers\(\[(?<name>[^\]]{0,200})'
    trouble:
      severity: info
      topics: [host]
      title: {en: 'the request failed on all servers of the client', zh: '请求在客户端的所有服务端上都失败了'}
      cause: {en: 'The client tried {name} in turn, and each request failed.', zh: '它依次尝试了 {name}。'}
      remedy: {en: 'If a status such as 403, 500 or 503 follows "tried:", a server answered, and its text says why. Otherwise try from that host: curl http://HOST:8848{path:readiness}, and for clients from 2.0 on nc -vz HOST 9848 (main port + 1000). If one fails, start Nacos or open the port (firewall, security group, NetworkPolicy).', zh: '若 tried: 之后有 403、500、503 等状态码，说明服务端有响应，其内容即原因。否则在该主机执行 curl http://HOST:8848{path:readiness}，2.0 起的客户端还要执行 nc -vz HOST 9848（主端口 + 1000）。不通则启动 Nacos 或开放端口（防火墙、安全组、NetworkPolicy）。'}
    source: {class: 'NamingHttpClientProxy', versions: 'all'}
    samples:
      - line: 'com.alibaba.nacos.api.exception.NacosException: failed to req API:/nacos/v1/ns/instance/list after all servers([10.0.0.1:8848]) tried: a'
        fields: {name: '10.0.0.1:8848'}
      - line: 'com.alibaba.nacos.api.exception.NacosException: failed to req API:/nacos/v1/ns/instance after all servers([10.0.0.5:8848]) tried: ErrCode:500, ErrMsg:java.lang.NullPointerException'
        fields: {name: '10.0.0.5:8848'}
  - id: reasons.start-failed
    before: [reasons.fragment-placeholder, reasons.value-missing]
    says: {en: 'Spring could not start the program', zh: 'Spring 未能启动该程序'}
    reason: '^.*(?:Unable to start (?:embedded |web server|\w{1,8}WebServerApplicationContext)|Error creating bean with name |Failed to start bean ''|Application run failed|APPLICATION FAILED TO START|Error starting Tomcat context|Error starting ApplicationContext|Nacos failed to start\W{0,8}$)'
    trouble:
      severity: critical
      wraps: true
      title: {en: 'the program did not start, and this line does not say why', zh: '程序启动失败，但该行没有说明原因'}
      cause: {en: 'Spring writes this message for nearly every failed start. The reason is in the last "Caused by:" of the same stack trace.', zh: '几乎每次启动失败 Spring 都会写下这样的外层信息，真正的原因在同一堆栈最后一个 “Caused by:” 中。'}
      remedy: {en: 'Read the last "Caused by:", or the end of this line if it is long. An application has it in its console output: often a setting that did not come from Nacos, or a service that it needs at start. {server-only}A Nacos server has it in logs/nacos.log and logs/start.out: usually the database ({setting:db.url.0}, or no "-m standalone"), the token key ({setting:token-key}) or a port in use.', zh: '查看最后一个 "Caused by:"；若该行很长，看行尾。应用见控制台输出，常见原因是未从 Nacos 取到配置，或启动时依赖的服务不可用。{server-only}在 Nacos 服务端，见 logs/nacos.log 和 logs/start.out，通常是数据库（{setting:db.url.0}，或未加 -m standalone）、token 密钥（{setting:token-key}）或端口被占用。'}
    source: {class: 'Spring', versions: 'all', basis: log}
    samples:
      - line: 'Nacos failed to start'
      - line: 'Error starting ApplicationContext.'
      - line: 'org.springframework.boot.web.server.WebServerException: Unable to start embedded Tomcat'
      - line: 'org.springframework.context.ApplicationContextException: Unable to start web server'
      - line: 'org.springframework.beans.factory.BeanCreationException: Error creating bean with name ''a'': Injection failed'
      - line: 'Error starting Tomcat context. Exception: org.springframework.beans.factory.UnsatisfiedDependencyException'
      - line: 'APPLICATION FAILED TO START'
      - line: 'Application run failed'
      - line: 'ApplicationContextException: Unable to start ServletWebServerApplicationContext'
      - line: 'org.springframework.context.ApplicationContextException: Failed to start bean ''orderListener'''
  - id: reasons.value-missing
    before: [reasons.python-code, reasons.type-wrong]
    says: {en: 'the code used a value that is not there', zh: '代码使用了空值'}
    reason: '^.*(?:NullPointerException|NullReferenceException|Cannot invoke \\?".{1,300}" because .{1,300} is null|''NoneType'' object |Cannot read propert(?:y|ies) .{0,60}of (?:undefined|null))'
    trouble:
      severity: info
      wraps: true
      title: {en: 'the code used a value that is not there', zh: '代码使用了空值'}
      cause: {en: 'A setting is empty, or a configuration or service was not found, and the code did not check for that.', zh: '配置项为空，或没有找到配置、服务，而代码没有判空。'}
      remedy: {en: 'Find the first line of the stack trace that is not of the language itself. If it is in Nacos, its client or a plugin, suspect a bug in that version: search the issues of that project for the message, and try the latest patch release. If it is your own code, check that the configuration or instance that it asks for exists in that namespace and group.', zh: '找到堆栈中第一个不属于语言自身的位置。若在 Nacos、其客户端或插件中，多半是该版本的缺陷：在该项目的 issue 中搜索这条报错，并尝试最新的补丁版本。若是自己的代码，确认它请求的配置或实例在该命名空间和分组中存在。'}
    source: {class: 'any program', versions: 'all', basis: log}
    samples:
      - line: 'java.lang.NullPointerException: null'
      - line: 'caused: Cannot invoke "java.util.Map.size()" because "shelves" is null;'
      - line: 'System.NullReferenceException: Object reference not set to an instance of an object.'
      - line: 'AttributeError: ''NoneType'' object has no attribute ''get'''
      - line: 'TypeError: Cannot read property ''shelf'' of null'
      - line: 'TypeError: Cannot read properties of undefined (reading ''shelf'')'
      - line: '{"data":"Cannot invoke \"Shelf.size()\" because \"shelf\" is null"}'
  - id: reasons.type-wrong
    before: [reasons.jars-mixed]
    says: {en: 'the code got a value of another type than it expects', zh: '代码得到的值与预期类型不符'}
    reason: '^.*(?:ClassCastException|InvalidCastException|argument type mismatch|interface conversion: )'
    trouble:
      severity: info
      wraps: true
      title: {en: 'the code got a value of another type than it expects', zh: '代码得到的值与预期类型不符'}
      cause: {en: 'Two parts are of different versions, or a database driver or plugin returns another type than the usual one.', zh: '两个组件版本不一致，或数据库驱动、插件返回了不同的类型。'}
      remedy: {en: 'Find the first line of the stack trace that is not of the language itself. If it is in Nacos, its client or a plugin, suspect a bug in that version: search the issues of that project for the message, and try the latest patch release. If it is your own code, correct the type.', zh: '找到堆栈中第一个不属于语言自身的位置。若在 Nacos、其客户端或插件中，多半是该版本的缺陷：在该项目的 issue 中搜索这条报错，并尝试最新的补丁版本。若是自己的代码，请修正类型。'}
    source: {class: 'any program', versions: 'all'}
    samples:
      - line: 'java.lang.ClassCastException: class java.lang.Short cannot be cast to class java.lang.Long'
      - line: 'System.InvalidCastException: Specified cast is not valid.'
      - line: 'java.lang.IllegalArgumentException: argument type mismatch'
      - line: 'interface conversion: interface {} is string, not int'
  - id: reasons.jars-mixed
    before: [reasons.java-stopping]
    says: {en: 'a class does not fit the code that uses it', zh: '类与调用它的代码不匹配'}
    reason: '^.*(?:AbstractMethodError|NoSuchFieldError|IncompatibleClassChangeError)'
    trouble:
      severity: info
      wraps: true
      title: {en: 'a class does not fit the code that uses it', zh: '类与调用它的代码不匹配'}
      cause: {en: 'Jars of different versions are mixed, or a plugin was built for another version.', zh: '混用了不同版本的 jar，或插件是为其他版本构建的。'}
      remedy: {en: 'In an application run "mvn dependency:tree -Dverbose" and keep one version of the library that the line names. {server-only}On a Nacos server start once without the jars in plugins/, then use plugins that were built for this version.', zh: '应用中执行 mvn dependency:tree -Dverbose，只保留该行所指库的一个版本。{server-only}在 Nacos 服务端，先移走 plugins/ 中的 jar 启动一次，再换用为当前版本构建的插件。'}
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'java.lang.AbstractMethodError: Receiver class shop.Mapper does not define or inherit an implementation of the resolved method'
      - line: 'java.lang.NoSuchFieldError: shelf'
      - line: 'java.lang.IncompatibleClassChangeError: Implementing class'
  - id: reasons.java-stopping
    before: [reasons.server-inside]
    says: {en: 'the program was already stopping', zh: '程序当时已在停止'}
    reason: '^.*IllegalStateException: Shutdown in progress'
    trouble:
      severity: info
      wraps: true
      title: {en: 'the program was already stopping', zh: '程序当时已在停止'}
      cause: {en: 'This error follows from the shutdown and is not its cause.', zh: '该错误是停止过程的结果，不是原因。'}
      remedy: {en: 'If nobody meant to stop it, read the first error above this one. If there is none, find out who sent the stop signal: a script, systemd, Docker or a probe of Kubernetes.', zh: '若无人主动停止，查看此前的第一条错误。若没有，排查停止信号的来源：脚本、systemd、Docker 或 Kubernetes 探针。'}
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'java.lang.IllegalStateException: Shutdown in progress'
  - id: reasons.server-inside
    before: [reasons.check-failed]
    says: {en: 'a Nacos server failed while it handled the request', zh: 'Nacos 服务端处理请求时出错'}
    reason: '^.*(?:caused: .{0,40}?errCode: ?500|nacos\.persistence\.exception\.NJdbcException)'
    trouble:
      severity: info
      topics: [nacos]
      wraps: true
      title: {en: 'a Nacos server failed while it handled the request', zh: 'Nacos 服务端处理请求时出错'}
      cause: {en: 'The error is inside the server or its database, not in the network or the login.', zh: '错误发生在服务端或其数据库内部，与网络和登录无关。'}
      remedy: {en: 'Read the stack trace in logs/nacos.log of the server at that time. If it names no problem of the database or the disk, suspect a bug in this version: search github.com/alibaba/nacos/issues for the message, and try the latest patch release.', zh: '查看服务端 logs/nacos.log 中该时刻的堆栈。若与数据库或磁盘无关，可能是该版本的缺陷：在 github.com/alibaba/nacos/issues 搜索这条报错，并尝试最新的补丁版本。'}
    source: {class: 'Nacos', versions: 'all'}
    samples:
      - line: 'caused: errCode: 500, errMsg: shelf is required ;'
      - line: 'com.alibaba.nacos.persistence.exception.NJdbcException: shelf is required'
  - id: reasons.annotation-mismatch
    says: {en: 'an annotation does not fit a class that it uses: jars of different versions are mixed', zh: '注解与其引用的类不匹配：混用了不同版本的 jar'}
    reason: '^.*(?:AnnotationFormatError|Invalid default: public abstract |IncompleteAnnotationException|EnumConstantNotPresentException|AnnotationTypeMismatchException)'
    trouble:
      severity: critical
      title: {en: 'an annotation does not fit a class that it uses: jars of different versions are mixed', zh: '注解与其引用的类不匹配：混用了不同版本的 jar'}
      cause: {en: 'A parent POM or a BOM such as spring-cloud-alibaba-dependencies forces an older nacos-api or nacos-client than the starter needs.', zh: '父 POM 或 spring-cloud-alibaba-dependencies 等 BOM 锁定了较旧的 nacos-api 或 nacos-client，低于 starter 所需的版本。'}
      remedy: {en: 'Run mvn dependency:tree -Dverbose and look for the library that the line names. Set the version that the starter needs in dependencyManagement, or remove the starter that you do not use. {server-only}On a Nacos server start once without the jars in plugins/, then use plugins built for this version.', zh: '执行 mvn dependency:tree -Dverbose，查找该行提到的依赖。在 dependencyManagement 中指定 starter 所需的版本，或移除不用的 starter。{server-only}在 Nacos 服务端，先移走 plugins/ 中的 jar 启动一次，再换用为该版本构建的插件。'}
    source: {class: 'JDK', versions: 'all'}
    samples:
      - line: 'Invalid default: public abstract com.shop.Kind com.shop.Source.kind()'
      - line: 'java.lang.annotation.AnnotationFormatError'
      - line: 'java.lang.annotation.IncompleteAnnotationException: com.shop.Source missing element kind'
      - line: 'java.lang.EnumConstantNotPresentException: com.shop.Kind.UNSET'
      - line: 'java.lang.annotation.AnnotationTypeMismatchException'
      - line: 'java.lang.annotation.AnnotationFormatError: Invalid default: public abstract com.shop.Kind com.shop.Source.kind()'
  - id: reasons.check-failed
    before: [reasons.go-no-answer]
    says: {en: 'the client got no usable answer at the gRPC port of Nacos', zh: '客户端在 Nacos 的 gRPC 端口上没有得到有效响应'}
    reason: '^.*(?:server check fail, ?please check server|Server check fail, ?please check server(?! [^ ,]{0,200} ?, ?port \d{1,5} is available ?, ?error ?=)|Server check fail\W{0,8}$|Server check fail\W{3}.{0,40}9848|Server check fail, port 9848)'
    trouble:
      severity: warning
      topics: [nacos]
      wraps: true
      title: {en: 'the client got no usable answer at the gRPC port of Nacos', zh: '客户端在 Nacos 的 gRPC 端口上没有得到有效响应'}
      cause: {en: 'That port (the main port plus 1000) is not open or not mapped, or something on the way drops or changes the packets.', zh: '该端口（主端口 +1000）未开放或未映射，或链路上的设备丢弃、改写了数据包。'}
      remedy: {en: 'Try from the host of the client: nc -vz HOST 9848 (main port + 1000). If it fails, start Nacos, or open or map that port; tests that need no Nacos can set spring.cloud.nacos.discovery.enabled=false and the same for config. If it answers, connect without any proxy or load balancer, and check the network and the load of the server.', zh: '在客户端主机执行 nc -vz HOST 9848（主端口 + 1000）。不通则开放或映射该端口；若能通，绕过代理和负载均衡直连，并检查网络和服务端负载。Nacos 未运行则先启动；不需要 Nacos 的测试可设置 spring.cloud.nacos.discovery.enabled=false，config 同理。'}
    source: {class: 'GrpcClient', versions: 'all'}
    samples:
      - line: 'Server check fail'
      - line: 'Server check fail ... 9848'
      - line: 'Server check fail, port 9848'
      - line: 'Server check fail, please check server reg-1'
      - line: 'GrpcClient: server check fail, please check server reg-1, port 9848 is available'
    refuses:
      - 'Server check fail, please check server 10.0.0.4 ,port 9848 is available , error ={}'
  - id: reasons.frames-damaged
    before: [reasons.port-range]
    says: {en: 'gRPC data arrived damaged', zh: '收到的 gRPC 数据已损坏'}
    reason: '^.*Invalid padding ''-?\d{1,12}'''
    trouble:
      severity: warning
      title: {en: 'gRPC data arrived damaged', zh: '收到的 gRPC 数据已损坏'}
      cause: {en: 'A proxy, a security device or a faulty network between client and server drops or changes packets.', zh: '客户端与服务端之间的代理、安全设备或网络故障导致数据包丢失或被改写。'}
      remedy: {en: 'Connect directly to port 9848 of one server. Capture the traffic at both ends and compare it: tcpdump -w nacos.pcap port 9848.', zh: '直连某个服务端的 9848 端口。在两端抓包对比：tcpdump -w nacos.pcap port 9848。'}
    source: {class: 'Netty', versions: 'all'}
    samples:
      - line: 'java.lang.IllegalArgumentException: Invalid padding ''70001''. Padding must be between 0 and 256 (inclusive).'
  - id: reasons.go-no-answer
    before: [reasons.python-syntax]
    says: {en: 'an HTTP request of a Go program got no usable answer', zh: 'Go 程序的 HTTP 请求没有得到有效响应'}
    reason: '^.*(?:Client\.Timeout exceeded while awaiting headers|retry ?\d{1,2} ?times request failed.{1,300}:8848/nacos)'
    trouble:
      severity: warning
      wraps: true
      title: {en: 'an HTTP request of a Go program got no usable answer', zh: 'Go 程序的 HTTP 请求没有得到有效响应'}
      cause: {en: 'The network drops packets, or the server is slow or down.', zh: '网络丢包，或服务端响应慢、已停止。'}
      remedy: {en: 'Try the address from the host of the program: curl -m 5 -i URL. If it answers, check the load of the server, and for Nacos raise TimeoutMs in ClientConfig. With Nacos 2 or later use nacos-sdk-go/v2.', zh: '在程序所在主机测试该地址：curl -m 5 -i URL。若能通，检查服务端负载；访问 Nacos 时可调大 ClientConfig 的 TimeoutMs。Nacos 2 及以后版本请使用 nacos-sdk-go/v2。'}
    source: {class: 'Go', versions: 'all'}
    samples:
      - line: 'retry3times request failed,err=Post "http://10.0.0.4:8848/nacos/v1'
      - line: 'net/http: request canceled (Client.Timeout exceeded while awaiting headers)'
  - id: reasons.python-syntax
    before: [reasons.console-refused]
    says: {en: 'Python cannot read the source of a module', zh: 'Python 无法解析某个模块的源码'}
    reason: '^.*SyntaxError: (?:invalid syntax|future feature annotations is not defined)'
    trouble:
      severity: critical
      wraps: true
      title: {en: 'Python cannot read the source of a module', zh: 'Python 无法解析某个模块的源码'}
      cause: {en: 'If the file belongs to a package such as nacos, this Python is usually too old for that release. In your own file it is a typing mistake.', zh: '若该文件属于 nacos 等第三方包，通常是 Python 版本低于该包的要求；若是自己的文件，则是语法写错。'}
      remedy: {en: 'Check python --version. Install and run with a current Python 3 (python3 -m pip install nacos-sdk-python), or pin an older release of the package.', zh: '检查 python --version。改用较新的 Python 3 安装和运行（python3 -m pip install nacos-sdk-python），或固定使用该包的旧版本。'}
    source: {class: 'Python', versions: 'all'}
    samples:
      - line: 'SyntaxError: future feature annotations is not defined'
      - line: 'SyntaxError: invalid syntax'
  - id: reasons.console-refused
    before: [reasons.console-failed]
    says: {en: 'the login or the permissions of this user were refused', zh: '该用户的登录状态或权限未通过校验'}
    reason: '^.*权限认证失败'
    trouble:
      severity: warning
      wraps: true
      title: {en: 'the login or the permissions of this user were refused', zh: '该用户的登录状态或权限未通过校验'}
      cause: {en: 'In the Nacos console, usually the login has expired or the user has no role for this namespace.', zh: '在 Nacos 控制台中，通常是登录已过期，或该用户没有此命名空间的角色。'}
      remedy: {en: 'Log out and in again. As administrator, give the user a role with permission for the namespace. If the administrator is refused too, check that the table roles gives that user ROLE_ADMIN.', zh: '退出后重新登录。用管理员为该用户绑定角色并授予命名空间权限。若管理员也被拒绝，检查 roles 表中该用户是否有 ROLE_ADMIN。'}
      unless: [thrown]
    source: {class: 'console', versions: 'all'}
    samples:
      - line: '权限认证失败'
  - id: reasons.console-syntax
    says: {en: 'the console finds that the content does not fit the chosen format', zh: '控制台发现配置内容与所选格式不符'}
    reason: '^.*(?:配置信息可能有语法错误|onfiguration information may ha(?:ve|s a) syntax error)'
    trouble:
      severity: notice
      title: {en: 'the console finds that the content does not fit the chosen format', zh: '控制台发现配置内容与所选格式不符'}
      cause: {en: 'The wrong format is selected, or YAML has a tab, a wrong indent or an unquoted @ or *. The console can also be wrong.', zh: '格式选错，或 YAML 中有制表符、缩进错误、未加引号的 @ 或 *。也可能是控制台误报。'}
      remedy: {en: 'Select the right format and check the content with a validator. If it is valid, confirm: the console publishes it anyway.', zh: '选择正确的格式，并用校验工具检查内容。若内容无误，点击确定即可发布。'}
    source: {class: 'console', versions: 'all'}
    samples:
      - line: 'Configuration information may have syntax errors.'
      - line: 'The configuration information may has a syntax error.'
      - line: '配置信息可能有语法错误, 确定提交吗?'
  - id: reasons.console-failed
    before: [reasons.namespace-id-invalid]
    says: {en: 'Nacos could not finish an action on configurations or namespaces', zh: 'Nacos 未能完成对配置或命名空间的操作'}
    reason: '^.*(?:获取命名空间失败|get the namespace failed|删除配置失败|[Cc]onfig(?:uration)? deletion failed|Failed to config batch deletion|(?:Import|Export) config to server failed|\] Configuration release failed|^(?:导入失败|克隆失败)$)'
    trouble:
      severity: notice
      topics: [nacos]
      wraps: true
      title: {en: 'Nacos could not finish an action on configurations or namespaces', zh: 'Nacos 未能完成对配置或命名空间的操作'}
      cause: {en: 'This message does not say why. Usually a permission is missing, or the database is down or has the tables of another version.', zh: '该提示没有说明原因。通常是缺少权限、数据库不可用，或表结构与当前版本不符。'}
      remedy: {en: 'Read the answer to the failed request in the browser (F12, Network). For 403, log in again and check the role. For 500, read logs/nacos.log and logs/config-fatal.log on the server.', zh: '在浏览器中查看失败请求的响应（F12，Network）。403 请重新登录并检查角色；500 请查看服务端的 logs/nacos.log 和 logs/config-fatal.log。'}
      unless: [thrown]
    source: {class: 'console', versions: 'all'}
    samples:
      - line: '导入失败'
      - line: '克隆失败'
      - line: 'get the namespace failed'
      - line: '删除配置失败'
      - line: 'config deletion failed'
      - line: '[Tag] Configuration deletion failed'
      - line: 'Failed to config batch deletion'
      - line: 'Export config to server failed.'
      - line: '[Merge] Configuration release failed'
      - line: '获取命名空间失败'
      - line: 'NacosException: Import config to server failed.'
  - id: reasons.namespace-id-invalid
    before: [reasons.service-absent]
    says: {en: 'Nacos does not accept the ID of a namespace', zh: 'Nacos 不接受该命名空间 ID'}
    reason: '^.*(?:invalid namespaceId|illegal namespace\b)'
    trouble:
      severity: warning
      topics: [nacos]
      wraps: true
      title: {en: 'Nacos does not accept the ID of a namespace', zh: 'Nacos 不接受该命名空间 ID'}
      cause: {en: 'It is too long, or has characters that are not allowed. Often the name was given in place of the ID.', zh: 'ID 过长或含有非法字符，常见于把名称当成了 ID。'}
      remedy: {en: 'Copy the ID from the namespace page of the console. For a new one, use a short ID of letters, digits, - and _.', zh: '从控制台的命名空间页面复制 ID。新建时请使用较短的 ID，只含字母、数字、- 和 _。'}
    source: {class: 'ParamUtils', versions: 'all'}
    samples:
      - line: 'NacosException: invalid namespaceId'
      - line: 'NacosException: illegal namespace'
  - id: reasons.port-range
    before: [reasons.batch-unknown]
    says: {en: 'an instance has a port outside of 0 to 65535', zh: '实例的端口不在 0 到 65535 之间'}
    reason: '^.*Required parameter ''port'' type int is require 0 ~ 65535'
    trouble:
      severity: warning
      topics: [nacos]
      title: {en: 'an instance has a port outside of 0 to 65535', zh: '实例的端口不在 0 到 65535 之间'}
      cause: {en: 'It is -1, because the application registers before its web server has a port.', zh: '-1：应用在 Web 服务器获得端口之前就发起了注册。'}
      remedy: {en: 'Register with the real port. In Spring Cloud set spring.cloud.nacos.discovery.port.', zh: '使用实际端口注册。Spring Cloud 中可设置 spring.cloud.nacos.discovery.port。'}
    source: {class: 'Instance', versions: 'all'}
    samples:
      - line: 'NacosException: Required parameter ''port'' type int is require 0 ~ 65535'
  - id: reasons.service-absent
    before: [reasons.answer-invalid]
    says: {en: 'Nacos does not have the service or instance that a request names', zh: 'Nacos 中没有请求所指的服务或实例'}
    reason: '^.*(?:Exception: service not exist|Exception: instance not found|service Service\{.{1,400}\} is not exist)'
    trouble:
      severity: notice
      topics: [nacos]
      wraps: true
      title: {en: 'Nacos does not have the service or instance that a request names', zh: 'Nacos 中没有请求所指的服务或实例'}
      cause: {en: 'The namespace or group differs, or the instance has gone. Nacos removes an empty service after a while.', zh: '命名空间或分组不一致，或实例已下线。空服务过一段时间会被 Nacos 清理。'}
      remedy: {en: 'Compare the namespace ID, group and name with the service list of the console.', zh: '与控制台的服务列表核对命名空间 ID、分组和服务名。'}
    source: {class: 'ServiceControllerV3', versions: 'all'}
    samples:
      - line: 'NacosException: instance not found'
      - line: 'service Service{namespace=''public'', group=''shop'', name=''orders''} is not exist.'
      - line: 'NacosException: service not exist'
  - id: reasons.answer-invalid
    before: [reasons.path-absent]
    says: {en: 'the client got an answer of a kind that it did not expect', zh: '客户端收到了类型不符的响应'}
    reason: '^.*Server return invalid response'
    trouble:
      severity: warning
      wraps: true
      title: {en: 'the client got an answer of a kind that it did not expect', zh: '客户端收到了类型不符的响应'}
      cause: {en: 'Client and server differ too much in version, or the server answered with an error.', zh: '客户端与服务端版本差异过大，或服务端返回了错误。'}
      remedy: {en: 'Read logs/nacos.log and logs/remote.log of the server at that time, and use a client of the same version as the server.', zh: '查看服务端同一时间的 logs/nacos.log 和 logs/remote.log，并使用与服务端版本一致的客户端。'}
    source: {class: 'NamingGrpcClientProxy', versions: 'all'}
    samples:
      - line: 'NacosException: Server return invalid response'
  - id: reasons.batch-unknown
    says: {en: 'the client cannot deregister a batch that it did not register as one', zh: '客户端无法批量注销并非由它批量注册的实例'}
    reason: '^.*\[Batch deRegistration\] (?:not found all registerInstance|batch deRegister is not BatchInstanceRedoData)'
    trouble:
      severity: warning
      title: {en: 'the client cannot deregister a batch that it did not register as one', zh: '客户端无法批量注销并非由它批量注册的实例'}
      cause: {en: 'batchDeregisterInstance works only after batchRegisterInstance on the same NamingService.', zh: 'batchDeregisterInstance 只能在同一个 NamingService 调用过 batchRegisterInstance 之后使用。'}
      remedy: {en: 'Use the same NamingService, service and group. For a single instance call deregisterInstance.', zh: '使用同一个 NamingService、服务名和分组。单个实例请调用 deregisterInstance。'}
    source: {class: 'NamingGrpcClientProxy', versions: 'all'}
    samples:
      - line: '[Batch deRegistration] batch deRegister is not BatchInstanceRedoData type , instances: []'
      - line: 'NacosException: [Batch deRegistration] not found all registerInstance , serviceName：orders'
  - id: reasons.path-absent
    before: [reasons.path-unserved]
    says: {en: 'the program that answered has nothing at that path', zh: '响应的程序没有该路径'}
    reason: '^.*"status": ?404, ?"error": ?"Not Found"'
    trouble:
      severity: info
      wraps: true
      title: {en: 'the program that answered has nothing at that path', zh: '响应的程序没有该路径'}
      cause: {en: 'Something answered, so the network works. No route or controller has the path.', zh: '已经有程序响应，网络没有问题，只是没有路由或控制器匹配该路径。'}
      remedy: {en: 'Call the service directly with curl. If that works, check Path= and StripPrefix of the gateway route, and that the gateway loaded its routes from Nacos. If not, check the path, server.servlet.context-path, and that the controller is scanned.', zh: '用 curl 直接访问该服务。若正常，检查网关路由的 Path= 和 StripPrefix，以及网关是否从 Nacos 加载了路由；否则检查路径、server.servlet.context-path 和控制器是否被扫描。'}
    source: {class: 'Spring Boot', versions: 'all'}
    samples:
      - line: '{"status":404,"error":"Not Found","path":"/shelf/list"}'
  - id: reasons.path-unserved
    before: [reasons.request-form]
    says: {en: 'the gateway probably has no instance for that path', zh: '网关可能没有该路径对应的实例'}
    reason: '^.*"status": ?503, ?"error": ?"Service Unavailable"(?!.{0,300}"/nacos/)'
    trouble:
      severity: info
      topics: [nacos]
      wraps: true
      title: {en: 'the gateway probably has no instance for that path', zh: '网关可能没有该路径对应的实例'}
      cause: {en: 'A gateway answers 503 when it finds no instance of the service of a route.', zh: '网关找不到路由所指服务的实例时返回 503。'}
      remedy: {en: 'If a gateway answered, add spring-cloud-starter-loadbalancer to it, and compare the name after lb://, the namespace and the group with the console of Nacos.', zh: '若由网关返回，请为其添加 spring-cloud-starter-loadbalancer，并与 Nacos 控制台核对 lb:// 后的服务名、命名空间和分组。'}
    source: {class: 'Spring Cloud Gateway', versions: 'all'}
    samples:
      - line: '{"status":503,"error":"Service Unavailable","path":"/shelf/list"}'
    refuses:
      - '{"status":503,"error":"Service Unavailable","path":"/nacos/v1/ns/instance"}'
  - id: reasons.request-form
    before: [reasons.address-unusable]
    says: {en: 'Nacos does not take the request in this form', zh: 'Nacos 不接受这种形式的请求'}
    reason: '^.*"status": ?(?:400|405|415),.{0,300}"path": ?"/nacos/v\d'
    trouble:
      severity: info
      topics: [nacos]
      wraps: true
      title: {en: 'Nacos does not take the request in this form', zh: 'Nacos 不接受这种形式的请求'}
      cause: {en: 'The method, a parameter or the type of the body does not fit this API.', zh: '请求方法、参数或请求体类型与该接口不符。'}
      remedy: {en: 'Compare method and parameters with the API of your version. Login and publishing need POST with a form, not JSON: curl -X POST URL --data-urlencode "NAME=VALUE". Put the URL in quotes.', zh: '对照所用版本的接口文档核对方法和参数。登录和发布需要 POST 表单而非 JSON：curl -X POST URL --data-urlencode "NAME=VALUE"。URL 请加引号。'}
    source: {class: 'Nacos', versions: 'all'}
    samples:
      - line: '{"status":400,"error":"Bad Request","path":"/nacos/v1/cs/configs"}'
      - line: '{"status":405,"error":"Method Not Allowed","path":"/nacos/v1/auth/login"}'
      - line: '{"status":415,"error":"Unsupported Media Type","path":"/nacos/v2/ns/instance"}'
  - id: reasons.address-unusable
    says: {en: 'an address has a form that the client cannot use', zh: '地址的格式无法使用'}
    reason: '^.*(?:Invalid host or port|IllegalArgumentException: Invalid authority|Expected closing bracket for IPv6 address|Malformed IPv6 address|Invalid DNS name: )'
    trouble:
      severity: warning
      wraps: true
      title: {en: 'an address has a form that the client cannot use', zh: '地址的格式无法使用'}
      cause: {en: 'gRPC and HTTP refuse underscores and spaces in a host name, and old Nacos clients cut IPv6 addresses wrongly.', zh: 'gRPC 和 HTTP 不接受主机名中的下划线和空格；旧版 Nacos 客户端会错误地截断 IPv6 地址。'}
      remedy: {en: 'Write the server address as nacos.example:8848, with commas between several. Write IPv6 as [2001:db8::2]:8848 and use a current nacos-client, or give the server a host name.', zh: '服务端地址写成 nacos.example:8848，多个用逗号分隔。IPv6 写成 [2001:db8::2]:8848 并使用较新的 nacos-client，或改用主机名。'}
    source: {class: 'gRPC, java.net.URI', versions: 'all'}
    samples:
      - line: 'java.lang.IllegalArgumentException: Invalid host or port'
      - line: 'java.lang.IllegalArgumentException: Invalid authority: fd00::2:9848'
      - line: 'java.net.URISyntaxException: Expected closing bracket for IPv6 address at index 7'
      - line: 'java.net.URISyntaxException: Malformed IPv6 address at index 3'
      - line: 'java.lang.IllegalArgumentException: Invalid DNS name: shelf host'
  - id: reasons.python-code
    before: [reasons.library-crash]
    says: {en: 'Python code uses a name or an argument that does not exist', zh: 'Python 代码使用了不存在的名称或参数'}
    reason: '^.*(?:object has no attribute ''|name ''\w{1,60}'' is not defined|cannot access local variable ''|referenced before assignment|got an unexpected keyword argument|required positional argument|dictionary changed size during iteration)'
    trouble:
      severity: info
      wraps: true
      title: {en: 'Python code uses a name or an argument that does not exist', zh: 'Python 代码使用了不存在的名称或参数'}
      cause: {en: 'The code is wrong, or was written for another version of a package. In an error handler this hides the real error.', zh: '代码有误，或是为其他版本的包编写的。若发生在异常处理中，还会掩盖真正的错误。'}
      remedy: {en: 'See the last "File" line. If it is in nacos-sdk-python or another package, that is its bug: pip install -U that package, then read the error that was hidden. If it is your code, follow the README of the installed version: "import nacos" and "v2.nacos" differ.', zh: '查看最后一个 File 行。若位于 nacos-sdk-python 或其他包中，则是它的缺陷：用 pip install -U 升级，再查看被掩盖的错误。若是自己的代码，请按已安装版本的 README 调用：import nacos 与 v2.nacos 的接口不同。'}
    source: {class: 'Python', versions: 'all'}
    samples:
      - line: 'AttributeError: ''Shelf'' object has no attribute ''sise'''
      - line: 'NameError: name ''shelf'' is not defined'
      - line: 'UnboundLocalError: cannot access local variable ''shelf'''
      - line: 'UnboundLocalError: local variable ''shelf'' referenced before assignment'
      - line: 'TypeError: stock() got an unexpected keyword argument ''size'''
      - line: 'TypeError: stock() missing 1 required positional argument: ''size'''
      - line: 'RuntimeError: dictionary changed size during iteration'
  - id: reasons.library-crash
    before: [reasons.client-by-reflection]
    says: {en: 'the code met a case that it does not handle', zh: '代码遇到了未处理的情况'}
    reason: '^.*(?:panicked at |panic: sync: |Uncaught TypeError: \w{1,40}\\)'
    trouble:
      severity: info
      wraps: true
      title: {en: 'the code met a case that it does not handle', zh: '代码遇到了未处理的情况'}
      cause: {en: 'If the place is in a library, it is its bug, often set off by an answer that it did not expect.', zh: '若出错位置在依赖库中，则是它的缺陷，常由意料之外的响应触发。'}
      remedy: {en: 'The message or the first frame names the file. If it is in the Nacos client or its plugin, upgrade that, and check address, login and namespace: an error or an empty answer of the server often sets it off. In your own code handle the empty case.', zh: '报错或第一个栈帧给出了文件。若位于 Nacos 客户端或其插件中，请升级，并检查地址、登录和命名空间：服务端的错误或空响应常会触发它。若是自己的代码，请处理为空的情况。'}
    source: {class: 'Rust, Go, PHP', versions: 'all'}
    samples:
      - line: 'thread ''main'' panicked at src/shelf.rs:7:9'
      - line: 'panic: sync: negative WaitGroup counter'
      - line: 'PHP Fatal error:  Uncaught TypeError: Shop\Shelf::fill(): Argument #1 must be of type string'
  - id: reasons.client-by-reflection
    says: {en: 'a class of Nacos cannot be created by its name', zh: '无法按名称创建 Nacos 的类'}
    reason: '^.*(?:NoSuchMethodException|InstantiationException|ServiceConfigurationError): com\.alibaba\.nacos\.'
    trouble:
      severity: warning
      topics: [nacos]
      wraps: true
      title: {en: 'a class of Nacos cannot be created by its name', zh: '无法按名称创建 Nacos 的类'}
      cause: {en: 'Jars of two versions are mixed, or packing changed them: a native image, shading or obfuscation.', zh: '混用了两个版本的 jar，或打包（原生镜像、shade、混淆）改变了它们。'}
      remedy: {en: 'Keep one version of all nacos jars (mvn dependency:tree -Dincludes=com.alibaba.nacos; on a server plugins/). When shading, merge META-INF/services. A native image needs reflection hints for this class.', zh: '所有 nacos 的 jar 只保留一个版本（mvn dependency:tree -Dincludes=com.alibaba.nacos；服务端检查 plugins/）。使用 shade 时合并 META-INF/services。原生镜像需要为该类声明反射。'}
    source: {class: 'Java', versions: 'all'}
    samples:
      - line: 'java.lang.NoSuchMethodException: com.alibaba.nacos.client.config.NacosConfigService.<init>(java.util.Properties)'
      - line: 'java.lang.InstantiationException: com.alibaba.nacos.client.naming.NacosNamingService'
      - line: 'java.util.ServiceConfigurationError: com.alibaba.nacos.common.remote.Payload: Provider not found'
  - id: reasons.name-not-in-list
    says: {en: 'a value is not one of those that the program knows', zh: '取值不在程序允许的范围内'}
    reason: '^.*No enum constant (?<name>[\w.$]{1,200})'
    trouble:
      severity: info
      wraps: true
      title: {en: 'a value is not one of those that the program knows', zh: '取值不在程序允许的范围内'}
      cause: {en: 'The last part of {name} is the value.', zh: '{name} 的最后一段就是该值。'}
      remedy: {en: 'Find the last word of that name in your settings or request, and check spelling and case. If it is right, the other side is newer: upgrade this one.', zh: '在配置或请求中找到该名称的最后一段，检查拼写和大小写。若无误，说明对端版本更新，请升级本端。'}
    source: {class: 'Java', versions: 'all'}
    samples:
      - line: 'java.lang.IllegalArgumentException: No enum constant com.alibaba.nacos.api.config.ConfigType.huge'
        fields: {name: 'com.alibaba.nacos.api.config.ConfigType.huge'}
  - id: reasons.fragment-not-connected
    says: {en: 'the client has no connection to a Nacos server', zh: '客户端没有连上 Nacos 服务端'}
    reason: '^.*(?:(?<!.)Client not connected\W{0,3}$|(?<!.)current status: ?STARTING|Client not connected\W{3}.{0,40}STARTING|client not connected\W{3}.{0,40}nacos|Fail to connect to server on start up\W{0,8}$|Fail to connect to server\W{3}.{0,40}try to connect|fail to connect server,after trying\W{0,8}$|Send request fail\W{0,8}$|Send request fail\W{3}.{0,40}retryTimes|Nacos server unavailable\W{0,8}$|(?<!.)The client is not connected\W{0,8}$)'
    trouble:
      severity: warning
      topics: [nacos]
      group: not-connected
      wraps: true
      title: {en: 'the client has no connection to a Nacos server', zh: '客户端没有连上 Nacos 服务端'}
      cause: {en: 'Clients from 2.0 on use gRPC at the main port plus 1000, and need a server of 2.0 or later.', zh: '2.0 起的客户端通过主端口 +1000 的 gRPC 端口连接，且要求服务端不低于 2.0。'}
      remedy: {en: 'Run on the client host: nc -vz HOST 9848 (main port + 1000). If it fails, start Nacos, or open or map that port. If it answers, check the server address that the client really uses (config and discovery each have one) and the version of the server.', zh: '在客户端主机执行 nc -vz HOST 9848（主端口 + 1000）。不通则启动 Nacos，或开放或映射该端口；能通则检查客户端实际使用的地址（config 和 discovery 各有一个）和服务端版本。'}
      unless: [thrown]
    source: {class: 'RpcClient', versions: 'all'}
    samples:
      - line: 'The client is not connected'
      - line: 'Client not connected ... STARTING'
      - line: 'client not connected ... nacos'
      - line: 'Fail to connect to server on start up'
      - line: 'Fail to connect to server ... try to connect'
      - line: 'fail to connect server,after trying'
      - line: 'Send request fail'
      - line: 'Send request fail ... retryTimes'
      - line: 'Nacos server unavailable'
      - line: 'Client not connected'
      - line: 'current status:STARTING'
  - id: reasons.fragment-database
    says: {en: 'Nacos could not set up its database connection', zh: 'Nacos 无法建立数据库连接'}
    reason: '^.*\bdb-load-error\W{0,3}$'
    trouble:
      severity: warning
      topics: [nacos]
      wraps: true
      title: {en: 'Nacos could not set up its database connection', zh: 'Nacos 无法建立数据库连接'}
      cause: {en: 'A setting is missing, or the database refuses or does not answer.', zh: '缺少配置项，或数据库拒绝连接、没有响应。'}
      remedy: {en: 'Set {setting:db.num}, {setting:db.url.0}, {setting:db.user.0} and {setting:db.password.0} (in containers MYSQL_SERVICE_*), and log in with them by hand. Without a database start with -m standalone.', zh: '设置 {setting:db.num}、{setting:db.url.0}、{setting:db.user.0} 和 {setting:db.password.0}（容器中为 MYSQL_SERVICE_*），并用它们手工登录验证。不使用数据库时请加 -m standalone 启动。'}
      in-cluster: {en: 'Set {setting:db.num}, {setting:db.url.0}, {setting:db.user.0} and {setting:db.password.0} (in containers MYSQL_SERVICE_*), and log in with them by hand.', zh: '设置 {setting:db.num}、{setting:db.url.0}、{setting:db.user.0} 和 {setting:db.password.0}（容器中为 MYSQL_SERVICE_*），并用它们手工登录验证。'}
    source: {class: 'ExternalDataSourceServiceImpl', versions: 'all'}
    samples:
      - line: '[db-load-error]'
  - id: reasons.fragment-gone
    says: {en: 'the server no longer has that API', zh: '服务端已不再提供该接口'}
    reason: '^.*(?:\b410 \(?Gone\b|\b501 \(?Not Implemented\b)'
    trouble:
      severity: info
      wraps: true
      title: {en: 'the server no longer has that API', zh: '服务端已不再提供该接口'}
      cause: {en: 'Nacos 3.x has switched off or removed old APIs.', zh: 'Nacos 3.x 关闭或移除了旧接口。'}
      remedy: {en: 'If Nacos answered, upgrade the client or use the paths below /nacos/v3. {if >=3 <3.2}In 3.0 and 3.1 {setting:api.compatibility.admin.enabled}=true and {setting:api.compatibility.console.enabled}=true bring old paths back.{/}', zh: '若由 Nacos 返回，请升级客户端或改用 /nacos/v3 下的路径。{if >=3 <3.2}3.0 和 3.1 可用 {setting:api.compatibility.admin.enabled}=true 和 {setting:api.compatibility.console.enabled}=true 恢复旧路径。{/}'}
    source: {class: 'HTTP', versions: 'all'}
    samples:
      - line: '410 Gone'
      - line: '501 (Not Implemented)'
  - id: reasons.fragment-unavailable
    says: {en: 'the server takes no requests at the moment', zh: '服务端暂时不接受请求'}
    reason: '^.*(?<!.)ErrCode: ?503\W{0,3}$'
    trouble:
      severity: warning
      wraps: true
      title: {en: 'the server takes no requests at the moment', zh: '服务端暂时不接受请求'}
      cause: {en: 'It is starting or DOWN, or a proxy before it finds no server.', zh: '服务端正在启动或处于 DOWN 状态，或前面的代理找不到服务端。'}
      remedy: {en: 'Just after a start, wait a minute. Otherwise ask each node directly, and read its logs/nacos.log and logs/alipay-jraft.log.', zh: '若刚启动，请等待一分钟；否则直接访问各节点，并查看其 logs/nacos.log 和 logs/alipay-jraft.log。'}
    source: {class: 'nacos-client', versions: 'all'}
    samples:
      - line: 'ErrCode:503'
  - id: reasons.fragment-absent
    says: {en: 'what was asked for is not there under that name', zh: '该名称下没有所请求的对象'}
    reason: '^.*(?:配置|服务|命名空间)不存在'
    trouble:
      severity: info
      wraps: true
      title: {en: 'what was asked for is not there under that name', zh: '该名称下没有所请求的对象'}
      cause: {en: 'The name, the group or the namespace differs from the console.', zh: '名称、分组或命名空间与控制台不一致。'}
      remedy: {en: 'Compare name, group and namespace with the console. Give the namespace by its id, not its name; a dataId includes its extension.', zh: '与控制台核对名称、分组和命名空间。命名空间填 ID 而不是名称，dataId 要带扩展名。'}
      unless: [thrown]
    source: {class: 'Nacos', versions: 'all'}
    samples:
      - line: '配置不存在'
      - line: '服务不存在'
      - line: '命名空间不存在'
  - id: reasons.fragment-suspicious
    says: {en: 'a node does not answer the others reliably', zh: '某个节点没有稳定响应其他节点'}
    reason: '^.*状态.{0,9}SUSPICIOUS'
    trouble:
      severity: warning
      wraps: true
      title: {en: 'a node does not answer the others reliably', zh: '某个节点没有稳定响应其他节点'}
      cause: {en: 'The reports to it failed: it is down, slow, or a port between the nodes is closed.', zh: '向它上报失败：节点已停止、响应慢，或节点间端口不通。'}
      remedy: {en: 'From another node test its ports 8848, 9849 and 7848 with nc -vz. Check that cluster.conf and the server identity are the same on all nodes.', zh: '从其他节点用 nc -vz 测试它的 8848、9849 和 7848 端口。确认各节点的 cluster.conf 和服务端身份标识一致。'}
    source: {class: 'console', versions: 'all'}
    samples:
      - line: '节点状态为 SUSPICIOUS'
  - id: reasons.fragment-server-down
    says: {en: 'a server refuses requests: it is starting or DOWN', zh: '服务端拒绝请求：正在启动或处于 DOWN 状态'}
    reason: '^.*(?:server is DOWN\W{0,8}$|server is DOWN\W{3}.{0,40}try again later|503\W{3}.{0,40}server is STARTING|NacosException: Server is starting\W{0,8}$)'
    trouble:
      severity: warning
      wraps: true
      title: {en: 'a server refuses requests: it is starting or DOWN', zh: '服务端拒绝请求：正在启动或处于 DOWN 状态'}
      cause: {en: 'It has not finished its start, or its raft groups have no leader, often after its IP changed.', zh: '尚未启动完成，或 Raft 组没有 Leader，常见于 IP 变化之后。'}
      remedy: {en: 'Just after a start, wait a minute. {if cluster}In a cluster most nodes must run and reach each other at ports 7848 and 9849.{/} A single server needs -m standalone.', zh: '若刚启动，请等待一分钟。{if cluster}集群中多数节点须在运行，且彼此能访问 7848 和 9849 端口。{/}单机需加 -m standalone。'}
      in-cluster: {en: 'Just after a start, wait a minute. In a cluster most nodes must run and reach each other at ports 7848 and 9849.', zh: '若刚启动，请等待一分钟。集群中多数节点须在运行，且彼此能访问 7848 和 9849 端口。'}
      last-resort: {risk: raft-standalone, en: 'If logs/alipay-jraft.log shows old addresses', zh: '若 logs/alipay-jraft.log 中出现旧地址'}
      unless: [thrown]
    source: {class: 'TrafficReviseFilter', versions: 'all'}
    samples:
      - line: 'server is DOWN'
      - line: 'server is DOWN ... try again later'
      - line: '503 ... server is STARTING'
      - line: 'NacosException: Server is starting'
  - id: reasons.fragment-placeholder
    says: {en: 'a setting that the application needs has no value', zh: '应用需要的配置项没有值'}
    reason: '^.*(?:Could not resolve placeholder\W{0,8}$|Could not resolve placeholder\W{3}.{0,40}in value\W{0,8}$|Injection of autowired dependencies failed\W{0,8}$)'
    trouble:
      severity: warning
      wraps: true
      title: {en: 'a setting that the application needs has no value', zh: '应用需要的配置项没有值'}
      cause: {en: 'The configuration was not loaded from Nacos, or it lacks that key.', zh: '配置没有从 Nacos 加载，或其中没有该配置项。'}
      remedy: {en: 'Check that the configuration is loaded: spring.config.import=nacos:DATAID, or bootstrap.yml with spring-cloud-starter-bootstrap. Then compare dataId (with its extension), group and namespace (its id) with the console, and check the spelling of the key.', zh: '确认配置已加载：使用 spring.config.import=nacos:DATAID，或 bootstrap.yml 加 spring-cloud-starter-bootstrap。再与控制台核对 dataId（含扩展名）、group 和 namespace（ID），并检查配置项的拼写。'}
    source: {class: 'Spring', versions: 'all'}
    samples:
      - line: 'Could not resolve placeholder'
      - line: 'Could not resolve placeholder ... in value'
      - line: 'Injection of autowired dependencies failed'
  - id: reasons.fragment-not-parsed
    says: {en: 'a configuration from Nacos cannot be read or parsed', zh: '来自 Nacos 的配置无法读取或解析'}
    reason: '^.*(?:parse data from Nacos error\W{0,8}$)'
    trouble:
      severity: warning
      topics: [nacos]
      wraps: true
      title: {en: 'a configuration from Nacos cannot be read or parsed', zh: '来自 Nacos 的配置无法读取或解析'}
      cause: {en: 'Its YAML is wrong, or it has Chinese characters and Java uses another character set.', zh: 'YAML 格式有误，或其中含有中文而 Java 使用了其他字符集。'}
      remedy: {en: 'Start the application with -Dfile.encoding=UTF-8. If it still fails, check indentation and duplicate keys in the console, and that file-extension fits the content.', zh: '启动应用时加上 -Dfile.encoding=UTF-8。若仍失败，在控制台检查缩进和重复的键，并确认 file-extension 与内容相符。'}
    source: {class: 'NacosPropertySourceBuilder', versions: 'all'}
    samples:
      - line: 'parse data from Nacos error'
  - id: reasons.fragment-request-failed
    says: {en: 'a request of the client to Nacos failed; the reason is cut off', zh: '客户端对 Nacos 的请求失败，原因被省略了'}
    reason: '^.*(?:nacos registry\W{3}.{0,40}register failed\W{0,8}$|register failed\.\.\.NacosRegistration\W{0,8}$|failed to send beat\W{0,8}$|\[CLIENT-BEAT\] failed\W{0,8}$|failed to update serviceName\W{0,8}$|create config service error\W{0,8}$|(?<!.)NacosRequestException\W{0,8}$|(?<!.)NacosServerResponseError\W{0,8}$|NacosException\(401\W{0,8}$)'
    trouble:
      severity: warning
      topics: [nacos]
      wraps: true
      title: {en: 'a request of the client to Nacos failed; the reason is cut off', zh: '客户端对 Nacos 的请求失败，原因被省略了'}
      cause: {en: 'Nacos does not run, the client has a wrong address, a port is closed, or the login is refused.', zh: 'Nacos 没有运行、客户端地址有误、端口不通，或登录被拒绝。'}
      remedy: {en: 'Run on the client host: nc -vz HOST 8848 and nc -vz HOST 9848 (main port + 1000). If one fails, start Nacos or open the port. If both answer, check the address, username and password that the client really uses, and read the rest of the error.', zh: '在客户端主机执行 nc -vz HOST 8848 和 nc -vz HOST 9848（主端口 +1000）。不通则启动 Nacos 或开放端口；都能通则检查客户端实际使用的地址、用户名和密码，并查看错误的其余部分。'}
    source: {class: 'nacos-client', versions: 'all'}
    samples:
      - line: 'nacos registry ... register failed'
      - line: 'register failed...NacosRegistration'
      - line: 'failed to send beat'
      - line: '[CLIENT-BEAT] failed'
      - line: 'failed to update serviceName'
      - line: 'create config service error'
      - line: 'NacosRequestException'
      - line: 'NacosServerResponseError'
      - line: 'NacosException(401'
  - id: reasons.fragment-login
    says: {en: 'the client could not log in to Nacos', zh: '客户端无法登录 Nacos'}
    reason: '^.*(?:login http request failed\W{0,8}$|\[SecurityProxy\] login\W{3}.{0,40}failed\W{0,8}$)'
    trouble:
      severity: warning
      topics: [nacos]
      wraps: true
      title: {en: 'the client could not log in to Nacos', zh: '客户端无法登录 Nacos'}
      cause: {en: 'The main port does not answer, or the server refuses the user.', zh: '主端口没有响应，或服务端拒绝了该用户。'}
      remedy: {en: 'Run on the client host: nc -vz HOST 8848. If it answers, try the same username and password in the console; a new server of 2.4 or later first asks there for the password of the user nacos. If the server has logins off, remove both from the client.', zh: '在客户端主机执行 nc -vz HOST 8848。若能通，用相同的用户名和密码登录控制台；2.4 起的新服务端需先在控制台设置 nacos 用户的密码。若服务端未开启鉴权，请从客户端去掉这两项。'}
    source: {class: 'SecurityProxy', versions: 'all'}
    samples:
      - line: 'login http request failed'
      - line: '[SecurityProxy] login ... failed'
  - id: reasons.fragment-cache
    says: {en: 'the client cannot use its local copy of the instances', zh: '客户端无法使用本地的实例缓存'}
    reason: '^.*(?:\[NA\] failed to write cache\W{0,8}$|failed to read cache file\W{0,8}$)'
    trouble:
      severity: notice
      topics: [nacos]
      wraps: true
      title: {en: 'the client cannot use its local copy of the instances', zh: '客户端无法使用本地的实例缓存'}
      cause: {en: 'The directory is not writable, or a file in it is damaged.', zh: '目录不可写，或其中的文件已损坏。'}
      remedy: {en: 'Check the rights and free space of ~/nacos/naming, or delete its files: the client fetches the lists again.', zh: '检查 ~/nacos/naming 的权限和剩余空间，或删除其中的文件，客户端会重新获取。'}
    source: {class: 'DiskCache', versions: 'all'}
    samples:
      - line: '[NA] failed to write cache'
      - line: 'failed to read cache file'
  - id: reasons.fragment-no-instance
    says: {en: 'no instance of the service was found', zh: '没有找到该服务的实例'}
    reason: '^.*(?:No servers available for service\W{0,8}$|Load balancer does not contain an instance\W{0,8}$|Unable to find instance for\W{0,8}$|Load balancer does not have available server\W{0,8}$|no ips found for cluster\W{0,8}$|no matched ip found\W{0,8}$)'
    trouble:
      severity: warning
      topics: [nacos]
      wraps: true
      title: {en: 'no instance of the service was found', zh: '没有找到该服务的实例'}
      cause: {en: 'The provider is not registered, or it is in another namespace, group or cluster.', zh: '提供者没有注册，或位于其他命名空间、分组或集群。'}
      remedy: {en: 'Look for the service in the console: it needs a healthy instance, under the same name, namespace (its id) and group as the caller uses. If it has one, check that a caller with Spring Cloud 2020 or later has spring-cloud-starter-loadbalancer.', zh: '在控制台查找该服务：须有健康实例，且名称、命名空间（ID）和分组与调用方一致。若都正确，确认 Spring Cloud 2020 起的调用方引入了 spring-cloud-starter-loadbalancer。'}
    source: {class: 'Spring Cloud LoadBalancer', versions: 'all'}
    samples:
      - line: 'No servers available for service'
      - line: 'Load balancer does not contain an instance'
      - line: 'Unable to find instance for'
      - line: 'Load balancer does not have available server'
      - line: 'no ips found for cluster'
      - line: 'no matched ip found'
  - id: reasons.fragment-no-provider
    says: {en: 'Dubbo finds no provider', zh: 'Dubbo 找不到提供者'}
    reason: '^.*(?:No provider available\W{0,8}$|No provider available\W{3}.{0,40}registry\W{0,8}$|Failed to check the status of the service\W{0,8}$)'
    trouble:
      severity: warning
      wraps: true
      title: {en: 'Dubbo finds no provider', zh: 'Dubbo 找不到提供者'}
      cause: {en: 'The provider does not run, or is registered under other names.', zh: '提供者没有运行，或注册的名称不一致。'}
      remedy: {en: 'Start the provider first, and look for it in the console. Compare interface, version, group and the namespace of the registry on both sides. To start without it, set dubbo.consumer.check=false.', zh: '先启动提供者，并在控制台确认已注册。核对两端的接口、version、group 和注册中心的命名空间。若要在没有提供者时启动，设置 dubbo.consumer.check=false。'}
    source: {class: 'Dubbo', versions: 'all'}
    samples:
      - line: 'No provider available'
      - line: 'No provider available ... registry'
      - line: 'Failed to check the status of the service'
  - id: reasons.fragment-database-login
    says: {en: 'the database refuses the user', zh: '数据库拒绝了该用户'}
    reason: '^.*(?:Access denied for user\W{0,8}$)'
    trouble:
      severity: warning
      wraps: true
      title: {en: 'the database refuses the user', zh: '数据库拒绝了该用户'}
      cause: {en: 'The password is wrong, or the user has no rights from this host.', zh: '密码错误，或该用户没有从这台主机访问的权限。'}
      remedy: {en: 'Log in by hand from the same host with {setting:db.user.0} and {setting:db.password.0} (in containers MYSQL_SERVICE_*; in an application spring.datasource.*). If that fails, correct them or grant the user access from {this-host}.', zh: '在同一主机上用 {setting:db.user.0} 和 {setting:db.password.0}（容器中为 MYSQL_SERVICE_*，应用为 spring.datasource.*）手工登录。失败则改正它们，或授权该用户从这台主机访问。'}
    source: {class: 'MySQL', versions: 'all'}
    samples:
      - line: 'Access denied for user'
  - id: reasons.fragment-schema
    says: {en: 'the tables of the database do not fit the program', zh: '数据库表结构与程序不匹配'}
    reason: '^.*(?:Unknown column ''encrypted_data_key''\W{0,8}$|Unknown column\W{3}.{0,40}encrypted_data_key\W{0,8}$|config_info_gray doesn''t exist|Table\W{3}.{0,40}config_info'' doesn''t exist|(?<!.)BadSqlGrammarException\W{0,8}$)'
    trouble:
      severity: warning
      wraps: true
      title: {en: 'the tables of the database do not fit the program', zh: '数据库表结构与程序不匹配'}
      cause: {en: 'The schema was not imported, or belongs to another version.', zh: '没有导入表结构，或表结构属于其他版本。'}
      remedy: {en: 'On a Nacos server import conf/{setting:mysql-schema} of exactly this version into the empty database. If it already has data, back it up and add the missing tables and columns from that file: encrypted_data_key came with 2.1, config_info_gray with 2.5.', zh: 'Nacos 服务端请把同一版本的 conf/{setting:mysql-schema} 导入空库。若库中已有数据，先备份，再按该文件补上缺少的表和列：encrypted_data_key 自 2.1 起需要，config_info_gray 自 2.5 起需要。'}
    source: {class: 'MySQL', versions: 'all'}
    samples:
      - line: 'Unknown column ''encrypted_data_key'''
      - line: 'Unknown column ... encrypted_data_key'
      - line: 'config_info_gray doesn''t exist'
      - line: 'Table ... config_info'' doesn''t exist'
      - line: 'BadSqlGrammarException'
  - id: reasons.fragment-rocksdb
    says: {en: 'Nacos cannot load its RocksDB library', zh: 'Nacos 无法加载 RocksDB 库'}
    reason: '^.*(?:UnsatisfiedLinkError\W{3}.{0,40}rocksdb\W{0,8}$)'
    trouble:
      severity: warning
      topics: [nacos]
      wraps: true
      title: {en: 'Nacos cannot load its RocksDB library', zh: 'Nacos 无法加载 RocksDB 库'}
      cause: {en: 'The system lacks a library, or Java is built for another processor.', zh: '系统缺少依赖库，或 Java 与处理器架构不符。'}
      remedy: {en: 'Use a 64-bit JDK. On Windows install the Visual C++ runtime (x64), on Alpine libstdc++. {if <2.2.1}On a Mac with an Apple processor use Nacos 2.2.1 or later.{/}', zh: '使用 64 位 JDK。Windows 请安装 Visual C++ 运行库（x64），Alpine 请安装 libstdc++{if <2.2.1}；Apple 芯片的 Mac 请使用 Nacos 2.2.1 及以上{/}。'}
      unless: [unattributed]
    source: {class: 'RocksDB', versions: 'all'}
    samples:
      - line: 'UnsatisfiedLinkError ... rocksdb'
  - id: reasons.fragment-rocksdb-lock
    says: {en: 'Nacos cannot lock its raft data', zh: 'Nacos 无法锁定 Raft 数据'}
    reason: '^.*(?:RocksDBException\W{3}.{0,40}LOCK\W{0,8}$)'
    trouble:
      severity: warning
      topics: [nacos]
      wraps: true
      title: {en: 'Nacos cannot lock its raft data', zh: 'Nacos 无法锁定 Raft 数据'}
      cause: {en: 'Another Nacos uses the same data directory.', zh: '另一个 Nacos 正在使用同一数据目录。'}
      remedy: {en: 'Find the other process (jps -l) and stop it. Give every node its own data directory.', zh: '用 jps -l 找到另一个进程并停止它。每个节点须使用各自的数据目录。'}
      unless: [unattributed]
    source: {class: 'RocksDB', versions: 'all'}
    samples:
      - line: 'RocksDBException ... LOCK'
  - id: reasons.fragment-java-option
    says: {en: 'Java does not know one of its start options', zh: 'Java 不认识某个启动参数'}
    reason: '^.*(?:Unrecognized VM option\W{0,8}$)'
    trouble:
      severity: warning
      wraps: true
      title: {en: 'Java does not know one of its start options', zh: 'Java 不认识某个启动参数'}
      cause: {en: 'The option belongs to another version of Java.', zh: '该参数属于其他版本的 Java。'}
      remedy: {en: 'Compare java -version with what the program needs (Nacos 3.x: 17 or later). Remove the option that the line names from the start script or JAVA_OPT.', zh: '核对 java -version 与程序的要求（Nacos 3.x 需要 17 及以上），并从启动脚本或 JAVA_OPT 中去掉该行提到的参数。'}
    source: {class: 'JDK', versions: 'all'}
    samples:
      - line: 'Unrecognized VM option'
  - id: reasons.fragment-interpreter
    says: {en: 'the shell cannot run the script', zh: 'Shell 无法运行该脚本'}
    reason: '^.*(?:(?<!.)bad interpreter\W{0,8}$)'
    trouble:
      severity: warning
      wraps: true
      title: {en: 'the shell cannot run the script', zh: 'Shell 无法运行该脚本'}
      cause: {en: 'The script has Windows line ends, or bash is missing.', zh: '脚本使用了 Windows 换行符，或系统没有 bash。'}
      remedy: {en: 'Convert it with dos2unix bin/startup.sh, then start it with bash.', zh: '用 dos2unix bin/startup.sh 转换后，再用 bash 启动。'}
    source: {class: 'bash', versions: 'all'}
    samples:
      - line: 'bad interpreter'
  - id: reasons.fragment-shutdown
    says: {en: 'the program is ending, and its Nacos client closes with it', zh: '程序正在退出，Nacos 客户端随之关闭'}
    reason: '^.*(?:(?<!.)Start destroying Publisher\W{0,8}$|\[NotifyCenter\]\W{3}.{0,40}Destruction of the end\W{0,8}$|(?<!.)Start destroying common HttpClient\W{0,8}$)'
    trouble:
      severity: notice
      topics: [nacos]
      wraps: true
      title: {en: 'the program is ending, and its Nacos client closes with it', zh: '程序正在退出，Nacos 客户端随之关闭'}
      cause: {en: 'These lines are written at every stop; they are not the cause.', zh: '每次退出都会输出这些行，它们不是原因。'}
      remedy: {en: 'If you did not stop it, read the first error above these lines. If there is none, the log settings may hide it, or a web application lacks spring-boot-starter-web.', zh: '若不是主动停止的，请查看这些行之前的第一个错误。若没有错误，可能是日志配置隐藏了它，或 Web 应用缺少 spring-boot-starter-web。'}
    source: {class: 'NotifyCenter', versions: 'all'}
    samples:
      - line: 'Start destroying Publisher'
      - line: '[NotifyCenter] ... Destruction of the end'
      - line: 'Start destroying common HttpClient'
  - id: reasons.fragment-instance-kind
    says: {en: 'a service cannot have both ephemeral and persistent instances', zh: '同一服务不能同时有临时实例和持久化实例'}
    reason: '^.*(?:can''t register ephemeral instance\W{0,8}$|can''t register persistent instance\W{0,8}$|Current service\W{3}.{0,40}is persistent service\W{0,8}$)'
    trouble:
      severity: warning
      topics: [nacos]
      wraps: true
      title: {en: 'a service cannot have both ephemeral and persistent instances', zh: '同一服务不能同时有临时实例和持久化实例'}
      cause: {en: 'The service already exists with the other kind.', zh: '该服务已按另一种类型存在。'}
      remedy: {en: 'Give all its instances the same value of ephemeral (spring.cloud.nacos.discovery.ephemeral). To change the kind, deregister all instances and delete the service first.', zh: '让所有实例的 ephemeral（spring.cloud.nacos.discovery.ephemeral）取值一致。若要改变类型，先注销全部实例并删除该服务。'}
    source: {class: 'nacos-naming', versions: 'all'}
    samples:
      - line: 'can''t register ephemeral instance'
      - line: 'can''t register persistent instance'
      - line: 'Current service ... is persistent service'
  - id: reasons.fragment-versions
    says: {en: 'the versions of the libraries do not fit together', zh: '依赖库的版本不匹配'}
    reason: '^.*(?:NoClassDefFoundError\W{3}.{0,40}nacos\W{0,8}$|NoSuchMethodError\W{3}.{0,40}nacos\W{0,8}$|ConfigurationBeanFactoryMetadata\W{0,8}$|not compatible with this Spring Cloud\W{0,8}$|Spring Boot\W{3}.{0,40}is not compatible\W{0,8}$|CompatibilityNotMetException\W{0,8}$)'
    trouble:
      severity: warning
      wraps: true
      title: {en: 'the versions of the libraries do not fit together', zh: '依赖库的版本不匹配'}
      cause: {en: 'Spring Boot, Spring Cloud, Spring Cloud Alibaba and nacos-client work only in certain combinations.', zh: 'Spring Boot、Spring Cloud、Spring Cloud Alibaba 和 nacos-client 只能按特定组合使用。'}
      remedy: {en: 'Take the versions from one row of the version table of Spring Cloud Alibaba. Check with mvn dependency:tree that there is one nacos-client, in the version that the starter brings.', zh: '按 Spring Cloud Alibaba 版本对照表中的同一行选择版本，并用 mvn dependency:tree 确认只有一个 nacos-client，且为 starter 自带的版本。'}
    source: {class: 'Spring Cloud', versions: 'all'}
    samples:
      - line: 'NoClassDefFoundError ... nacos'
      - line: 'NoSuchMethodError ... nacos'
      - line: 'ConfigurationBeanFactoryMetadata'
      - line: 'not compatible with this Spring Cloud'
      - line: 'Spring Boot ... is not compatible'
      - line: 'CompatibilityNotMetException'
  - id: reasons.fragment-probe
    says: {en: 'a pod does not answer its probe', zh: 'Pod 没有通过探针检查'}
    reason: '^.*(?:Readiness probe failed\W{0,8}$|Liveness probe failed\W{0,8}$|Liveness probe failed\W{3}.{0,40}8848\W{0,8}$)'
    trouble:
      severity: warning
      wraps: true
      title: {en: 'a pod does not answer its probe', zh: 'Pod 没有通过探针检查'}
      cause: {en: 'It needs longer to start than the probe allows, its start failed, or path or port of the probe are wrong.', zh: '启动时间超过了探针的限制、启动失败，或探针的路径、端口有误。'}
      remedy: {en: 'Read kubectl logs POD (with --previous after a restart). If it is only slow, add a startupProbe of a few minutes. If it runs, try the path and port of the probe with curl; Nacos 3.x has other paths than 2.x.', zh: '查看 kubectl logs POD（重启过则加 --previous）。若只是启动慢，添加几分钟的 startupProbe。若已在运行，用 curl 测试探针的路径和端口；Nacos 3.x 的路径与 2.x 不同。'}
    source: {class: 'kubelet', versions: 'all'}
    samples:
      - line: 'Readiness probe failed'
      - line: 'Liveness probe failed'
      - line: 'Liveness probe failed ... 8848'
  - id: reasons.fragment-column
    says: {en: 'a value does not fit its column in the database', zh: '值无法写入数据库的列'}
    reason: '^.*(?:Data too long for column\W{0,8}$|Incorrect string value\W{0,8}$|Data truncation\W{3}.{0,40}content\W{0,8}$)'
    trouble:
      severity: warning
      wraps: true
      title: {en: 'a value does not fit its column in the database', zh: '值无法写入数据库的列'}
      cause: {en: 'It is too long, or has characters that the character set of the column lacks.', zh: '值过长，或含有该列字符集不支持的字符。'}
      remedy: {en: 'For "too long", shorten the value or widen the column. For "Incorrect string value", convert the table to utf8mb4, or remove characters such as emoji.', zh: '若是 too long，请缩短该值或加长该列。若是 Incorrect string value，请把表转为 utf8mb4，或去掉 emoji 等字符。'}
    source: {class: 'MySQL', versions: 'all'}
    samples:
      - line: 'Data too long for column'
      - line: 'Incorrect string value'
      - line: 'Data truncation ... content'
  - id: reasons.fragment-limit
    says: {en: 'the requests are over a limit', zh: '请求超过了限流阈值'}
    reason: '^.*(?:(?<!.)Too Many Requests\W{0,8}$|(?<!.)ErrCode:429\W{0,8}$)'
    trouble:
      severity: warning
      wraps: true
      title: {en: 'the requests are over a limit', zh: '请求超过了限流阈值'}
      cause: {en: 'Nacos, its client or a gateway between them limits the rate.', zh: 'Nacos、客户端或两者之间的网关做了限流。'}
      remedy: {en: 'Look for code that asks or publishes in a loop, and use a listener instead. If the rate is needed, raise the limit.', zh: '检查是否有代码在循环查询或发布，改用监听器。若确实需要该频率，请调高限制。'}
      unless: [unattributed]
    source: {class: 'HTTP', versions: 'all'}
    samples:
      - line: 'Too Many Requests'
      - line: 'ErrCode:429'
  - id: reasons.fragment-dubbo-module
    says: {en: 'Dubbo lacks its module for Nacos', zh: 'Dubbo 缺少 Nacos 模块'}
    reason: '^.*(?:No such extension\W{3}.{0,40}nacos\W{0,8}$)'
    trouble:
      severity: warning
      topics: [nacos]
      wraps: true
      title: {en: 'Dubbo lacks its module for Nacos', zh: 'Dubbo 缺少 Nacos 模块'}
      cause: {en: 'The module or nacos-client is not on the class path.', zh: '类路径中没有该模块或 nacos-client。'}
      remedy: {en: 'Add dubbo-registry-nacos in the version of Dubbo, and nacos-client.', zh: '引入与 Dubbo 版本一致的 dubbo-registry-nacos，以及 nacos-client。'}
    source: {class: 'Dubbo', versions: 'all'}
    samples:
      - line: 'No such extension ... nacos'
  - id: reasons.java-too-new
    says: {en: 'a library does not run on this Java', zh: '某个库无法在该 Java 上运行'}
    reason: '^.*getSubject is (?:not supported|supported only if)'
    trouble:
      severity: critical
      title: {en: 'a library does not run on this Java', zh: '某个库无法在该 Java 上运行'}
      cause: {en: 'It uses a part of the security manager that Java 23 and later refuse.', zh: '它使用了安全管理器的功能，Java 23 及以后不再支持。'}
      remedy: {en: 'Run it with Java 17 or 21, or upgrade the library in the first "at" line that is not of Java.', zh: '改用 Java 17 或 21，或升级堆栈中第一个不属于 Java 的库。'}
    source: {class: 'JDK', versions: 'all'}
    samples:
      - line: 'java.lang.UnsupportedOperationException: getSubject is not supported'
      - line: 'java.lang.UnsupportedOperationException: getSubject is supported only if a security manager is allowed'
  - id: reasons.seata-address
    says: {en: 'Seata has an address without a port', zh: 'Seata 的地址缺少端口'}
    reason: '^.*endpoint format should like ip:port$'
    trouble:
      severity: warning
      title: {en: 'Seata has an address without a port', zh: 'Seata 的地址缺少端口'}
      cause: {en: 'With the registry type "file" it reads the address from service.default.grouplist.', zh: '注册中心类型为 file 时，Seata 从 service.default.grouplist 读取地址。'}
      remedy: {en: 'To find the server through Nacos, set seata.registry.type=nacos. Otherwise write seata.service.grouplist.default=server.example:8091.', zh: '若要通过 Nacos 查找服务端，设置 seata.registry.type=nacos；否则写 seata.service.grouplist.default=server.example:8091。'}
    source: {class: 'Seata', versions: 'all'}
    samples:
      - line: 'Failed to get available servers: endpoint format should like ip:port'
  - id: reasons.own-record
    says: {en: 'an error about a record that Nacos keeps for itself', zh: '与 Nacos 内部记录有关的错误'}
    reason: '^.*(?:\n.*)?(?:group=''nacos_internal''|group: ?nacos_internal\b|-nacos_internal-|dataId= nacos\.ai\.)'
    harmless: true
    trouble:
      severity: notice
      wraps: true
      title: {en: 'the nodes competed for an internal record of Nacos', zh: '各节点争用 Nacos 的一条内部记录'}
      cause: {en: 'From 3.2 on, Nacos keeps leases for its background tasks among the configurations, in the group nacos_internal. One node gets a lease, and the others try again later. No configuration of yours is affected.', zh: '从 3.2 起，Nacos 把后台任务的租约作为配置保存在 nacos_internal 分组中。一个节点取得租约，其余节点稍后重试。你的配置不受影响。'}
      remedy: {en: 'No action is needed.', zh: '无需处理。'}
    source: {class: 'ConfigOpFailureAspect, ConfigOperationService, AsyncNotifyService', versions: '>=3.2.0', basis: log}
    samples:
      - line: "An error occurred while executing method [addConfigInfo].\n Parameters: [null, nacos, ConfigInfo{id=0, dataId='nacos.ai.mcp.lease', group='nacos_internal'}]."
      - line: '[publish-config-failed] config already exists. dataId: nacos.ai.resource.search.index.backfill, group: nacos_internal, namespaceId: public'
      - line: 'Duplicate entry ''nacos.ai.resource.search.index.backfill-nacos_internal-public'' for key ''uk_configinfo_datagrouptenant'''
      - line: '[notify-retry] target:10.0.0.2:8848 dataId:nacos.ai.resource.search.index.backfill group:nacos_internal ts:1700000000000'
      - line: 'ConfigInfo{id=0, dataId=''nacos.ai.mcp.lease'', group=''nacos_internal'', tenant=''public''}'
      - line: '[cas-publish-config-fail] srcIp = 10.1.1.5, dataId= nacos.ai.mcp.lease, casMd5 = 5d41402abc4b2a76b9719d911017c592, msg = server md5 may have changed.'
    refuses:
      - '[notify-retry] target:10.0.0.2:8848 dataId:app.yaml group:nacos_internal_tools ts:1700000000000'
