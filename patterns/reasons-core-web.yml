# reasons-core-web.yml: what Tomcat and Spring say inside of a Nacos server: ports, requests that they refuse, certificates of the web port
patterns:
  - id: reasons-core-web.web-not-started
    says: {en: 'the web server inside of this program did not start', zh: '程序内置的 Web 服务没有启动'}
    reason: '^.*(?:LifecycleException: (?:Protocol handler (?:start|initialization) failed|Failed to (?:start|initialize) component)|standardService\.connector\.startFailed|A child container failed during start|TomcatEmbeddedContext\[[^\]]{0,60}\] failed to start)'
    trouble:
      severity: notice
      wraps: true
      title: {en: 'the web server inside of this program did not start', zh: '程序内置的 Web 服务没有启动'}
      cause: {en: 'Its port is taken, its key store for HTTPS cannot be used, or a filter failed. The last "Caused by" gives the exact reason.', zh: '端口被占用、HTTPS 密钥库不可用，或某个过滤器出错。具体原因见最后一个 Caused by。'}
      remedy: {en: 'Look for the last "Caused by" below. With "Address already in use" stop the process that uses the port: ss -lntp | grep 8848. If you set server.ssl.*, check path, password and alias: keytool -list -keystore FILE', zh: '查看下方最后一个 Caused by。若是 Address already in use，结束占用端口的进程：ss -lntp | grep 8848。若设置了 server.ssl.*，核对路径、密码和别名：keytool -list -keystore FILE'}
    source: {class: 'Tomcat', versions: 'all'}
    samples:
      - line: 'org.apache.catalina.LifecycleException: Protocol handler start failed'
      - line: 'java.lang.IllegalArgumentException: standardService.connector.startFailed'
      - line: 'org.apache.catalina.LifecycleException: A child container failed during start'
      - line: 'TomcatEmbeddedContext[] failed to start'
      - line: 'LifecycleException: Failed to start component'
      - line: 'LifecycleException: Failed to initialize component'
      - line: 'LifecycleException: Protocol handler start failed'
      - line: 'LifecycleException: Protocol handler initialization failed'
  - id: reasons-core-web.context-path
    says: {en: 'the context path has to begin with / and must not end with it', zh: '上下文路径必须以 / 开头，且不能以 / 结尾'}
    reason: '^.*(?:ContextPath must start with ''/'' and not end with|[Aa] context path must either be an empty string or start with)'
    trouble:
      severity: critical
      title: {en: 'the context path has to begin with / and must not end with it', zh: '上下文路径必须以 / 开头，且不能以 / 结尾'}
      cause: {en: 'The setting is server.servlet.contextPath on Nacos 1.x and 2.x, nacos.server.contextPath on 3.x, and SERVER_SERVLET_CONTEXTPATH in containers.', zh: 'Nacos 1.x、2.x 中为 server.servlet.contextPath，3.x 中为 nacos.server.contextPath，容器中为 SERVER_SERVLET_CONTEXTPATH。'}
      remedy: {en: 'Write /nacos. For no path at all leave the value empty, not "/". Clients then need the same contextPath.', zh: '填写 /nacos。若不需要路径，值留空而不是写 /。客户端的 contextPath 需保持一致。'}
    source: {class: 'Spring Boot', versions: 'all'}
    samples:
      - line: 'java.lang.IllegalArgumentException: ContextPath must start with ''/'' and not end with ''/'''
      - line: 'a context path must either be an empty string or start with'
  - id: reasons-core-web.request-failed
    says: {en: 'a server failed at a request to its web port', zh: '服务端处理 Web 请求时出错'}
    reason: '^.*(?:Servlet\.service\(\) for servlet \[\w{1,60}\] in context with path|Failed to complete processing of a request|Error while processing connection|Exception while processing an asynchronous request)'
    trouble:
      severity: notice
      wraps: true
      title: {en: '{node} could not process a request to its web port', zh: '{node} 处理 Web 请求时出错'}
      cause: {en: 'The exception after this line says why. Other requests are not affected.', zh: '该行之后的异常说明原因，其他请求不受影响。'}
      remedy: {en: 'Check the last "Caused by" below it. If it names OutOfMemoryError, restart the server with more memory (-Xmx).', zh: '查看下方最后一个 Caused by。若为 OutOfMemoryError，增大内存（-Xmx）后重启。'}
      unless: [application]
    source: {class: 'Tomcat', versions: 'all'}
    samples:
      - line: '2026-03-01 10:00:00,123 ERROR Servlet.service() for servlet [dispatcherServlet] in context with path [/nacos] threw exception [Request processing failed] with root cause'
      - line: 'Failed to complete processing of a request'
      - line: 'Exception while processing an asynchronous request'
      - line: 'Error while processing connection'
  - id: reasons-core-web.async-over
    says: {en: 'a client had gone before its long wait was over', zh: '客户端在长轮询结束前已断开'}
    reason: '^.*(?:Calling \[async\w{1,20}\(\)\] is not valid for a request with Async state|AsyncRequestTimeoutException|The request object has been recycled and is no longer associated|AsyncContext .{0,40}(?:has already been completed|ended))'
    trouble:
      severity: info
      title: {en: 'a client disconnected before its long poll ended', zh: '客户端在长轮询结束前已断开'}
      cause: {en: 'Clients of 1.x ask for changes and wait up to 30 seconds. If they stop during that time, Tomcat logs an error.', zh: '1.x 客户端查询变更时最多等待 30 秒，若期间断开，Tomcat 会输出该提示。'}
      remedy: {en: 'Nothing to do.', zh: '无需处理。'}
    source: {class: 'Tomcat', versions: 'all'}
    samples:
      - line: 'java.lang.IllegalStateException: Calling [asyncError()] is not valid for a request with Async state [MUST_DISPATCH]'
      - line: 'org.springframework.web.context.request.async.AsyncRequestTimeoutException'
      - line: 'The request object has been recycled and is no longer associated'
      - line: 'AsyncContext ended'
      - line: 'AsyncContext has already been completed'
  - id: reasons-core-web.header-unreadable
    says: {en: 'something that is no valid HTTP came to the web port', zh: 'Web 端口收到了无效的 HTTP 请求'}
    reason: '^.*Error parsing HTTP request header'
    trouble:
      severity: notice
      wraps: true
      title: {en: 'the web port received data that is not valid HTTP', zh: 'Web 端口收到了无效的 HTTP 请求'}
      cause: {en: 'The next line gives details: usually HTTPS sent to an HTTP port, or a scanner. Tomcat writes this only once.', zh: '下一行说明具体内容：通常是向未启用 HTTPS 的端口发送了 HTTPS，或端口扫描。Tomcat 只输出一次。'}
      remedy: {en: 'If a client has trouble, use http:// for this port. Otherwise nothing to do.', zh: '若有客户端异常，请对该端口使用 http://，否则无需处理。'}
    source: {class: 'Tomcat', versions: 'all'}
    samples:
      - line: 'Error parsing HTTP request header'
  - id: reasons-core-web.http-version
    says: {en: 'somebody spoke another protocol than HTTP to the web port', zh: '有人以非 HTTP 协议访问了 Web 端口'}
    reason: '^.*Invalid character found in the HTTP protocol'
    trouble:
      severity: notice
      title: {en: 'the web port received a request that is not HTTP', zh: '有人以非 HTTP 协议访问了 Web 端口'}
      cause: {en: 'A port scanner, or an unencoded space in a request URL.', zh: '端口扫描，或请求地址中含有未编码的空格。'}
      remedy: {en: 'In your own requests write a space as %20. Do not open port 8848 to the internet.', zh: '自行发送请求时把空格写成 %20。不要把 8848 端口暴露到公网。'}
    source: {class: 'Tomcat', versions: 'all'}
    samples:
      - line: 'java.lang.IllegalArgumentException: Invalid character found in the HTTP protocol [RTSP/1.00x0d0x0a0x0d0x0a...]'
  - id: reasons-core-web.parameter-form
    says: {en: 'a request has a parameter that cannot be read', zh: '请求中有无法解析的参数'}
    reason: '^.*(?:Invalid chunk starting at byte|Character decoding failed\. Parameter)'
    trouble:
      severity: notice
      title: {en: 'a request has a parameter that cannot be read', zh: '请求中有无法解析的参数'}
      cause: {en: 'A % in the content was not encoded, or there is a "=" without a name before it. That parameter is left out.', zh: '内容中的 % 未编码，或 = 前没有参数名。该参数会被忽略。'}
      remedy: {en: 'Encode the values: curl --data-urlencode "content=..."', zh: '对参数值进行编码：curl --data-urlencode "content=..."'}
    source: {class: 'Tomcat', versions: 'all'}
    samples:
      - line: 'org.apache.tomcat.util.http.InvalidParameterException: Invalid chunk starting at byte [0] and ending at byte [0] with a value of [null] ignored'
      - line: 'Character decoding failed. Parameter [content] with value [100%] has been ignored.'
  - id: reasons-core-web.parameters-many
    says: {en: 'a request has more parameters or headers than Tomcat accepts', zh: '请求的参数或请求头数量超过 Tomcat 限制'}
    reason: '^.*(?:More than the maximum (?:allowed )?number of (?:request parameters|headers)|FailReason\.TOO_MANY_PARAMETERS)'
    trouble:
      severity: warning
      title: {en: 'a request has more parameters or headers than Tomcat accepts', zh: '请求的参数或请求头数量超过 Tomcat 限制'}
      cause: {en: 'The limits are 10,000 parameters (1,000 in newer versions) and 100 headers. A proxy that calls itself adds a header each time.', zh: '参数上限为 10000 个（新版本为 1000），请求头上限为 100 个。代理循环转发时每次都会增加请求头。'}
      remedy: {en: 'Check proxies in front for a loop (proxy_pass to itself). Split very large requests.', zh: '检查前置代理是否存在循环（proxy_pass 指向自身），并拆分过大的请求。'}
    source: {class: 'Tomcat', versions: 'all'}
    samples:
      - line: 'More than the maximum number of request parameters (GET plus POST) for a single request ([10,000]) were detected.'
      - line: 'java.lang.IllegalStateException: More than the maximum allowed number of headers, [100], were detected.'
      - line: 'FailReason.TOO_MANY_PARAMETERS'
  - id: reasons-core-web.accept-twice
    says: {en: 'the kernel of this host has a known mistake with new connections', zh: '主机内核在接受新连接时存在已知缺陷'}
    reason: '^.*Duplicate accept detected'
    trouble:
      severity: notice
      title: {en: 'the kernel of this host has a known bug with new connections', zh: '主机内核在接受新连接时存在已知缺陷'}
      cause: {en: 'Some Ubuntu kernels of 2021 hand the same connection over twice. Tomcat notices it and continues.', zh: '2021 年的部分 Ubuntu 内核会重复交付同一连接，Tomcat 会识别并继续运行。'}
      remedy: {en: 'Update the kernel of the host when it suits you.', zh: '方便时升级主机内核。'}
    source: {class: 'Tomcat', versions: 'all'}
    samples:
      - line: 'java.io.IOException: Duplicate accept detected. This is a known OS bug. Please consider reporting that you are affected: https://bugs.launchpad.net/ubuntu/+source/linux/+bug/1924298'
  - id: reasons-core-web.answer-begun
    says: {en: 'a caller went away, or an error came while the answer was already being sent', zh: '调用方已断开，或应答发送途中出错'}
    reason: '^.*(?:Cannot create a session after the response has been committed|Failed to send headers to client|Unexpected EOF read on the socket|CloseNowException)'
    trouble:
      severity: info
      title: {en: 'a caller went away, or an error came while the answer was already being sent', zh: '调用方已断开，或应答发送途中出错'}
      cause: {en: 'This happens after another error, or when a client disconnects.', zh: '该行由另一个错误或客户端断开引起。'}
      remedy: {en: 'Check the lines before it. If there is nothing, no action is needed.', zh: '查看之前的日志；若没有其他错误则无需处理。'}
    source: {class: 'Tomcat', versions: 'all'}
    samples:
      - line: 'java.lang.IllegalStateException: Cannot create a session after the response has been committed'
      - line: 'org.apache.coyote.CloseNowException: Failed to send headers to client'
      - line: 'java.io.EOFException: Unexpected EOF read on the socket'
      - line: 'CloseNowException'
      - line: 'Failed to send headers to client'
  - id: reasons-core-web.answer-kind
    says: {en: 'the caller accepts no form in which the server can answer', zh: '调用方的 Accept 与服务端返回格式不符'}
    reason: '^.*(?:Could not find acceptable representation|No acceptable representation|HttpMediaTypeNotAcceptableException)'
    trouble:
      severity: notice
      title: {en: 'the caller does not accept any format that the server can send', zh: '调用方的 Accept 与服务端返回格式不符'}
      cause: {en: 'Its header "Accept" asks for something other than JSON or text, as crawlers and old clients do.', zh: '请求头 Accept 要求的不是 JSON 或文本，常见于爬虫和旧客户端。'}
      remedy: {en: 'Send -H "Accept: */*". Nothing to do if it was a scanner.', zh: '发送 -H "Accept: */*"。若为扫描则无需处理。'}
    source: {class: 'Spring', versions: 'all'}
    samples:
      - line: 'org.springframework.web.HttpMediaTypeNotAcceptableException: Could not find acceptable representation'
      - line: 'HttpMediaTypeNotAcceptableException'
      - line: 'No acceptable representation'
      - line: 'Could not find acceptable representation'
  - id: reasons-core-web.circular-view
    says: {en: 'the server has no error page to show', zh: '服务端没有可显示的错误页面'}
    reason: '^.*Circular view path \[error\]'
    trouble:
      severity: notice
      wraps: true
      title: {en: 'the server has no error page to show', zh: '服务端没有可显示的错误页面'}
      cause: {en: 'A request failed before, and the page for it could not be made.', zh: '之前有请求失败，且无法生成对应的错误页。'}
      remedy: {en: 'Check the error before this line.', zh: '查看该行之前的错误。'}
    source: {class: 'Spring', versions: 'all'}
    samples:
      - line: 'javax.servlet.ServletException: Circular view path [error]: would dispatch back to the current handler URL [/nacos/error] again.'
  - id: reasons-core-web.threads-busy
    says: {en: 'the web port of a server has no thread left for further requests', zh: '服务端 Web 端口的线程已用尽'}
    reason: '^.*(?:All threads \((?<size>\d{1,6})\) are currently busy|Maximum number of threads \(\d{1,6}\) created for connector)'
    trouble:
      severity: critical
      title: {en: 'the web port of {node} has no thread left for further requests', zh: '{node} 的 Web 端口线程已用尽'}
      cause: {en: 'Requests wait for something: another node that does not answer, the database, or a long garbage collection.', zh: '请求在等待其他资源：无响应的节点、数据库，或长时间 GC。'}
      remedy: {en: 'Run "jstack PID" three times and check what the threads http-nio-8848-exec wait for. Restart the node that does not answer. More threads: server.tomcat.threads.max=500 (up to 2.1.1: server.tomcat.max-threads).', zh: '连续执行三次 jstack PID，查看 http-nio-8848-exec 线程在等待什么，并重启无响应的节点。增加线程：server.tomcat.threads.max=500（2.1.1 及以前为 server.tomcat.max-threads）。'}
      unless: [unattributed]
    source: {class: 'Tomcat', versions: 'all'}
    samples:
      - line: 'All threads (200) are currently busy, waiting. Increase maxThreads (200) or check the servlet status'
        fields: {size: '200'}
      - line: 'Maximum number of threads (200) created for connector with address [null] and port [8848]'
  - id: reasons-core-web.keystore-entry
    says: {en: 'the keystore for HTTPS has no usable key', zh: 'HTTPS 密钥库中没有可用的私钥'}
    reason: '^.*(?:Alias name \[(?<name>[^\]]{0,100})\] does not identify a key entry|No aliases for private keys found in key store|Could not load store from ''|toDerInputStream rejects tag type|Invalid keystore format)'
    trouble:
      severity: critical
      title: {en: 'the keystore for HTTPS has no usable key', zh: 'HTTPS 密钥库中没有可用的私钥'}
      cause: {en: 'The file is missing or holds only a certificate, the alias is wrong, or its type differs from server.ssl.key-store-type.', zh: '文件不存在、只含证书、别名不同，或类型与 server.ssl.key-store-type 不符。'}
      remedy: {en: 'Run: keytool -list -keystore FILE. It has to show a PrivateKeyEntry; set server.ssl.key-alias to its name.', zh: '执行 keytool -list -keystore 文件，应显示 PrivateKeyEntry，并把 server.ssl.key-alias 设为其名称。'}
    source: {class: 'Tomcat', versions: 'all'}
    samples:
      - line: 'java.io.IOException: Alias name [tomcat] does not identify a key entry'
        fields: {name: 'tomcat'}
      - line: 'java.lang.IllegalStateException: Could not load store from ''file:/home/nacos/conf/server.p12'''
      - line: 'Invalid keystore format'
      - line: 'toDerInputStream rejects tag type'
      - line: 'No aliases for private keys found in key store'
  - id: reasons-core-web.servlet-two
    says: {en: 'two versions of the servlet library are in the class path', zh: '类路径中有两个版本的 servlet 库'}
    reason: '^.*(?:NoSuchMethodError: \S{0,20}(?:javax|jakarta)[./]servlet|ClassCastException: .{0,200}cannot be cast to .{0,20}\w{5,7}\.servlet\.)'
    trouble:
      severity: critical
      title: {en: 'two versions of the servlet library are in the class path', zh: '类路径中有两个版本的 servlet 库'}
      cause: {en: 'An old servlet-api.jar comes before the one that Tomcat brings. On a Nacos server it is in plugins/ or in the directories of Java itself.', zh: '旧的 servlet-api.jar 先于 Tomcat 自带的版本加载。Nacos 服务端中它位于 plugins/ 或 JDK 的扩展目录。'}
      remedy: {en: 'Find it: find / -name "*servlet*api*.jar". Remove it from plugins/ and from jre/lib/ext; in an application exclude it in the pom.', zh: '用 find / -name "*servlet*api*.jar" 查找，从 plugins/ 和 jre/lib/ext 中删除；应用则在 pom 中排除。'}
    source: {class: 'Java', versions: 'all'}
    samples:
      - line: 'java.lang.NoSuchMethodError: javax.servlet.ServletContext.getVirtualServerName()Ljava/lang/String;'
      - line: 'ClassCastException: cannot be cast to aaaaa.servlet.'
      - line: 'NoSuchMethodError: jakarta.servlet'
  - id: reasons-core-web.static-files
    says: {en: 'the directory for web pages is missing', zh: '网页目录不存在'}
    reason: '^.*The main resource set specified \[(?<name>[^\]]{1,300})\] is not valid'
    trouble:
      severity: warning
      title: {en: 'the directory {name} for web pages is missing', zh: '网页目录 {name} 不存在'}
      cause: {en: 'A temporary directory was cleaned up while the server ran, or the path was set by hand.', zh: '运行期间临时目录被清理，或路径由人工指定。'}
      remedy: {en: 'Restart the server. To prevent this, set server.tomcat.basedir to a directory that nobody cleans up.', zh: '重启服务端。为避免再次出现，把 server.tomcat.basedir 设为不会被清理的目录。'}
    source: {class: 'Tomcat', versions: 'all'}
    samples:
      - line: 'java.lang.IllegalArgumentException: The main resource set specified [/tmp/tomcat-docbase.8848.123] is not valid'
        fields: {name: '/tmp/tomcat-docbase.8848.123'}
  - id: reasons-core-web.shutdown-port
    says: {en: 'the shutdown port of a separate Tomcat is taken', zh: '独立 Tomcat 的关闭端口被占用'}
    reason: '^.*Failed to create server shutdown socket on address'
    trouble:
      severity: critical
      title: {en: 'the shutdown port of a separate Tomcat is taken', zh: '独立 Tomcat 的关闭端口被占用'}
      cause: {en: 'Another Tomcat on this host runs already with the same conf/server.xml.', zh: '本机已有另一个 Tomcat 使用相同的 conf/server.xml 运行。'}
      remedy: {en: 'End the other one, or change the port in the first line of server.xml (8005). Nacos itself needs no separate Tomcat: start it with bin/startup.sh.', zh: '结束另一个 Tomcat，或修改 server.xml 首行的端口（8005）。Nacos 不需要独立 Tomcat，用 bin/startup.sh 启动即可。'}
    source: {class: 'Tomcat', versions: 'all'}
    samples:
      - line: 'java.io.IOException: Failed to create server shutdown socket on address [localhost] and port [8005] (base port [8005] and offset [0])'
  - id: reasons-core-web.cookie
    says: {en: 'a browser or scanner sent a cookie that Tomcat does not understand', zh: '浏览器或扫描器发送了 Tomcat 无法识别的 cookie'}
    reason: '^.*A cookie header was received \[.{0,200}that contained an invalid cookie'
    trouble:
      severity: info
      title: {en: 'a browser or scanner sent a cookie that Tomcat does not understand', zh: '浏览器或扫描器发送了 Tomcat 无法识别的 cookie'}
      cause: {en: 'The cookie is left out and the request continues.', zh: '该 cookie 被忽略，请求继续处理。'}
      remedy: {en: 'Nothing to do.', zh: '无需处理。'}
    source: {class: 'Tomcat', versions: 'all'}
    samples:
      - line: 'A cookie header was received [1;path=/] that contained an invalid cookie. That cookie will be ignored.'
  - id: reasons-core-web.keystore-unset
    says: {en: 'Spring was to open a file whose location is not set, often the keystore for HTTPS', zh: 'Spring 要打开的文件没有配置路径，常见于 HTTPS 的密钥库'}
    reason: '^.*IllegalArgumentException: Resource location must not be null'
    trouble:
      severity: critical
      title: {en: 'Spring was to open a file whose location is not set, often the keystore for HTTPS', zh: 'Spring 要打开的文件没有配置路径，常见于 HTTPS 的密钥库'}
      cause: {en: 'server.ssl.enabled=true needs server.ssl.key-store.', zh: 'server.ssl.enabled=true 需要同时配置 server.ssl.key-store。'}
      remedy: {en: 'The frames below say which file. If they name SSL: set server.ssl.key-store=file:/home/nacos/conf/server.p12 and server.ssl.key-store-password.', zh: '下方堆栈指出是哪个文件。若与 SSL 有关：设置 server.ssl.key-store=file:/home/nacos/conf/server.p12 和 server.ssl.key-store-password。'}
      last-resort: {risk: security, en: 'server.ssl.enabled=false turns HTTPS off.', zh: '设置 server.ssl.enabled=false 关闭 HTTPS。'}
    source: {class: 'Spring Boot, Tomcat', versions: 'all'}
    samples:
      - line: 'java.lang.IllegalArgumentException: Resource location must not be null'
  - id: reasons-core-web.stopped-while-starting
    says: {en: 'the web server was asked to stop before it had started', zh: 'Web 服务在启动完成之前被停止'}
    reason: '^.*An invalid Lifecycle transition was attempted'
    trouble:
      severity: info
      title: {en: 'the web server was asked to stop before it had started', zh: 'Web 服务在启动完成之前被停止'}
      cause: {en: 'An earlier error stopped the start. It is logged above this line.', zh: '该行由之前的另一个启动错误引起。'}
      remedy: {en: 'Look for the first "Caused by" above this line.', zh: '查看该行之前的第一个 Caused by。'}
    source: {class: 'Tomcat', versions: 'all'}
    samples:
      - line: 'org.apache.catalina.LifecycleException: An invalid Lifecycle transition was attempted ([before_stop]) for component [StandardEngine[Tomcat]] in state [INITIALIZED]'
