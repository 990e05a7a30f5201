# reasons-config-console.yml: what the console, a browser or a caller of the HTTP API gets to see of a Nacos server
patterns:
  - id: reasons-config-console.console-off
    says: {en: 'the console is switched off on this node', zh: '本节点已关闭控制台'}
    reason: '^.*当前节点已关闭Nacos开源控制台'
    trouble:
      severity: warning
      title: {en: 'the console is switched off on this node', zh: '本节点已关闭控制台'}
      cause: {en: 'nacos.console.ui.enabled is false in its settings.', zh: '配置中 nacos.console.ui.enabled 为 false。'}
      remedy: {en: 'Set nacos.console.ui.enabled=true in conf/application.properties and restart, or open the console of another node.', zh: '在 conf/application.properties 中设置 nacos.console.ui.enabled=true 并重启，或访问其他节点的控制台。'}
    source: {class: 'Nacos console', versions: 'all'}
    samples:
      - line: '当前节点已关闭Nacos开源控制台使用，请修改application.properties中的nacos.console.ui.enabled参数为true打开开源控制台使用'
  - id: reasons-config-console.login-off
    says: {en: 'everybody can change this Nacos without a login', zh: '任何人无需登录即可修改此 Nacos'}
    reason: '^.*(?:当前集群没有开启鉴权|Authentication has not been enabled in cluster)'
    trouble:
      severity: notice
      title: {en: 'everybody can change this Nacos without a login', zh: '任何人无需登录即可修改此 Nacos'}
      cause: {en: 'nacos.core.auth.enabled is false. Nacos works, but anyone who reaches its port can read all configurations with their passwords.', zh: 'nacos.core.auth.enabled 为 false。Nacos 可以正常工作，但能访问其端口的人都可以读取所有配置和其中的密码。'}
      remedy: {en: 'First give all clients a password and a user name. Then set nacos.core.auth.enabled=true on all nodes (in containers NACOS_AUTH_ENABLE=true).', zh: '先为所有客户端配置用户名和密码，再在所有节点设置 nacos.core.auth.enabled=true（容器中为 NACOS_AUTH_ENABLE=true）。'}
    source: {class: 'Nacos console', versions: 'all'}
    samples:
      - line: '当前集群没有开启鉴权，请参考文档开启鉴权~'
      - line: 'Authentication has not been enabled in cluster, please refer to Documentation to enable~'
  - id: reasons-config-console.page-not-found
    says: {en: 'there is no such page on this port', zh: '该端口没有此页面'}
    reason: '^.*(?:type=Not Found, status=404\)\.(?:</div></body></html>)?$|HTTP Status 404 \W{1,4}Not Found$|No static resource (?:index\.html|nacos\.?$)|\"status\":404,\"error\":\"Not Found\",\"path\":\"/(?:nacos/)?\")'
    trouble:
      severity: warning
      title: {en: 'there is no such page on this port', zh: '该端口没有此页面'}
      cause: {en: 'In Nacos 3.x the console has its own port: http://HOST:8080 without /nacos. Port 8848 is only for clients. In 2.x the path /nacos is needed.', zh: 'Nacos 3.x 的控制台使用单独端口：http://主机:8080，路径不带 /nacos；8848 只供客户端使用。2.x 则必须带 /nacos。'}
      remedy: {en: 'For the console of Nacos 3.x: open http://HOST:8080 (in containers publish it: -p 8080:8080). 2.x: open http://HOST:8848/nacos. If the page belongs to your own application, compare the path with its controllers and context path, and with the routes of the gateway.', zh: 'Nacos 控制台：3.x 访问 http://主机:8080（容器需发布端口：-p 8080:8080）；2.x 访问 http://主机:8848/nacos。若是自己应用的页面，请核对路径与 Controller、context-path 以及网关路由是否一致。'}
      unless: [unattributed]
      see: https://github.com/alibaba/nacos/issues/13324
    source: {class: 'Spring Boot', versions: 'all'}
    samples:
      - line: 'There was an unexpected error (type=Not Found, status=404).'
      - line: '<div>There was an unexpected error (type=Not Found, status=404).</div></body></html>'
      - line: 'HTTP Status 404 – Not Found'
      - line: 'org.springframework.web.servlet.resource.NoResourceFoundException: No static resource index.html.'
      - line: '{"timestamp":"2025-05-01T10:00:00.000+08:00","status":404,"error":"Not Found","path":"/nacos/"}'
      - line: '{"timestamp":"2025-05-01T10:00:00.000+08:00","status":404,"error":"Not Found","path":"/"}'
      - line: 'No static resource nacos.'
  - id: reasons-config-console.page-forbidden
    says: {en: 'the server refuses the request: the login is missing or not enough', zh: '服务端拒绝请求：没有登录或权限不足'}
    reason: '^.*type=(?:Forbidden, status=403|Unauthorized, status=401)\)\.(?:</div></body></html>)?$'
    trouble:
      severity: warning
      title: {en: 'the server refuses the request: the login is missing or not enough', zh: '服务端拒绝请求：没有登录或权限不足'}
      cause: {en: 'Logins are switched on there. The caller sent no username and password, an old token, or a user without rights on this namespace.', zh: '服务端开启了鉴权，而请求没有带用户名和密码、令牌过期，或用户没有该命名空间的权限。'}
      remedy: {en: 'Give the client a username and password that work in the console (Spring Cloud: spring.cloud.nacos.username and .password; Seata and Dubbo have their own settings). If they are set, try a password without special characters: old clients do not encode them. In the console log in again, and give the role rw on the namespace.', zh: '客户端设置用户名和密码（Spring Cloud：spring.cloud.nacos.username 和 .password；Seata、Dubbo 需各自设置）。若已设置，尝试不含特殊字符的密码，因为旧版客户端不会对其编码。控制台请重新登录，并为角色授予该命名空间的读写权限。'}
      unless: [unattributed]
    source: {class: 'Spring Boot', versions: 'all'}
    samples:
      - line: 'There was an unexpected error (type=Forbidden, status=403).'
      - line: 'There was an unexpected error (type=Unauthorized, status=401).'
      - line: 'com.alibaba.nacos.api.exception.NacosException: <html><body><h1>Whitelabel Error Page</h1><div>There was an unexpected error (type=Forbidden, status=403).</div></body></html>'
    refuses:
      - '<div>There was an unexpected error (type=Forbidden, status=403).</div><div>unknown user!</div></body></html>'
  - id: reasons-config-console.page-error
    says: {en: 'the server failed while it answered; this line does not say why', zh: '服务端处理请求时出错，该行没有说明原因'}
    reason: '^.*(?:type=Internal Server Error, status=500\)\.$|\"status\":500,\"error\":\"Internal Server Error\",\"path\")'
    trouble:
      severity: notice
      title: {en: 'the server failed while it answered; this line does not say why', zh: '服务端处理请求时出错，该行没有说明原因'}
      cause: {en: 'On a Nacos server it is most often the database: not reachable, or without a column that this version needs.', zh: 'Nacos 服务端最常见的原因是数据库：无法访问，或缺少当前版本需要的列。'}
      remedy: {en: 'Read the exception of this minute on the server: tail -n 100 logs/nacos.log logs/config-fatal.log', zh: '在服务端查看该时刻的异常：tail -n 100 logs/nacos.log logs/config-fatal.log'}
      wraps: true
    source: {class: 'Spring Boot', versions: 'all'}
    samples:
      - line: 'There was an unexpected error (type=Internal Server Error, status=500).'
      - line: '{"timestamp":1700000000000,"status":500,"error":"Internal Server Error","path":"/nacos/v1/cs/configs"}'
  - id: reasons-config-console.content-type
    says: {en: 'the server does not take a request of this Content-Type', zh: '服务端不接受该 Content-Type 的请求'}
    reason: '^.*(?:HttpMediaTypeNotSupportedException: Content[- ][Tt]ype ''(?<name>[^'']{1,80})''|\"message\":\"MediaType Error\")'
    trouble:
      severity: warning
      title: {en: 'the server does not accept a request of this Content-Type', zh: '服务端不接受该 Content-Type 的请求'}
      cause: {en: 'Most requests to Nacos are forms, not JSON.', zh: 'Nacos 的多数接口使用表单而不是 JSON。'}
      remedy: {en: 'For the API of Nacos: send the parameters by curl -d ''dataId=app.yaml&group=DEFAULT_GROUP'' --data-urlencode content@FILE, without a Content-Type of your own. In your own application a method with @RequestBody needs Content-Type: application/json.', zh: '调用 Nacos 接口：用 curl -d ''dataId=app.yaml&group=DEFAULT_GROUP'' --data-urlencode content@文件 提交参数，不要自行设置 Content-Type。自己的应用：带 @RequestBody 的方法需要 Content-Type: application/json。'}
    source: {class: 'Spring MVC', versions: 'all'}
    samples:
      - line: 'org.springframework.web.HttpMediaTypeNotSupportedException: Content type ''application/json;charset=UTF-8'' not supported'
        fields: {name: 'application/json;charset=UTF-8'}
      - line: 'org.springframework.web.HttpMediaTypeNotSupportedException: Content-Type ''application/json'' is not supported'
        fields: {name: 'application/json'}
      - line: '{"code":20003,"message":"MediaType Error","data":null}'
  - id: reasons-config-console.body-missing
    says: {en: 'a request has no body', zh: '请求没有请求体'}
    reason: '^.*Required request body is missing: [^(]{1,400}?\.(?<name>\w{1,80}\.\w{1,80})\('
    trouble:
      severity: warning
      title: {en: 'a request to {name} has no body', zh: '对 {name} 的请求没有请求体'}
      cause: {en: 'The method has a parameter with @RequestBody, and its caller sends nothing there.', zh: '该方法有 @RequestBody 参数，而调用方没有发送请求体。'}
      remedy: {en: 'Send the data as a JSON body, by POST or PUT. A Feign client needs @RequestBody on that parameter too.', zh: '请用 POST 或 PUT 以 JSON 请求体发送数据。Feign 客户端的对应参数也要加 @RequestBody。'}
    source: {class: 'Spring', versions: 'all'}
    samples:
      - line: 'Required request body is missing: public void com.shop.StockController.take(java.util.List)'
        fields: {name: 'StockController.take'}
  - id: reasons-config-console.body-unread
    says: {en: 'the server could not read what the request brought', zh: '服务端无法读取请求内容'}
    reason: '^.*HttpMessageNotReadableException: (?:Required request body is missing|JSON parse error)'
    trouble:
      severity: warning
      title: {en: 'the body of a request or an answer could not be read', zh: '无法读取请求体或响应体'}
      cause: {en: 'The body is empty, cut off, or not JSON: often there is an extra quote or comma, or the shell removed the quotes. "Cannot deserialize" means valid JSON with a value that does not fit its Java field.', zh: '请求体为空、被截断或不是 JSON：常见的是多了引号或逗号，或引号被 shell 去掉。Cannot deserialize 表示 JSON 合法，但某个值与 Java 字段的类型不符。'}
      remedy: {en: 'For "Cannot deserialize" send the type that the line names; for a date set the format with @JsonFormat. If the body is missing, send one by POST, or use @RequestParam. Otherwise put the JSON into a file, test it (python3 -m json.tool FILE) and send it: curl -H ''Content-Type: application/json'' -d @FILE …', zh: '若是 Cannot deserialize，按该行所说的类型传值；日期可用 @JsonFormat 指定格式。若缺少请求体，用 POST 发送，或改用 @RequestParam。否则把 JSON 写入文件并检查（python3 -m json.tool 文件），再用 curl -H ''Content-Type: application/json'' -d @文件 … 发送。'}
    source: {class: 'Spring MVC', versions: 'all'}
    samples:
      - line: 'org.springframework.http.converter.HttpMessageNotReadableException: Required request body is missing: public java.lang.String a.B.c()'
      - line: 'org.springframework.http.converter.HttpMessageNotReadableException: JSON parse error: Unexpected character (''}'' (code 125))'
  - id: reasons-config-console.parameter-kind
    says: {en: 'a parameter of a request has the wrong form', zh: '请求参数类型错误'}
    reason: '^.*Failed to convert value of type ''[\w.\[\]]{1,80}'' to required type ''(?<name>[\w.\[\]]{1,80})'''
    trouble:
      severity: warning
      title: {en: 'a parameter of a request cannot be read as {name}', zh: '请求参数无法转换为 {name}'}
      cause: {en: 'A word was sent where a number or true/false is wanted, or the parameter is empty or says undefined.', zh: '在需要数字或 true/false 的地方传了文字，或参数为空、为 undefined。'}
      remedy: {en: 'Correct the value. The end of the line (For input string) shows what was sent.', zh: '修正参数值，行尾的 For input string 显示了实际传入的内容。'}
    source: {class: 'Spring MVC', versions: 'all'}
    samples:
      - line: 'org.springframework.web.method.annotation.MethodArgumentTypeMismatchException: Failed to convert value of type ''java.lang.String'' to required type ''int''; For input string: "abc"'
        fields: {name: 'int'}
  - id: reasons-config-console.upload-part
    says: {en: 'an uploaded file did not arrive whole', zh: '上传的文件不完整'}
    reason: '^.*(?:Required request part ''(?<name>\w{1,40})'' is not present|Failed to parse multipart servlet request)'
    trouble:
      severity: warning
      title: {en: 'an uploaded file did not arrive whole', zh: '上传的文件不完整'}
      cause: {en: 'The upload was broken off, a proxy limits its size, the server cannot write to /tmp, or the field has another name than the server wants.', zh: '上传中断、代理限制了大小、服务端无法写入 /tmp，或字段名与要求不一致。'}
      remedy: {en: 'With curl: -F file=@configs.zip. Behind nginx set client_max_body_size 50m; see "df -h /tmp" on the server.', zh: '使用 curl 时写 -F file=@configs.zip。经过 nginx 时设置 client_max_body_size 50m；在服务端检查 df -h /tmp。'}
    source: {class: 'Spring MVC', versions: 'all'}
    samples:
      - line: 'org.springframework.web.multipart.support.MissingServletRequestPartException: Required request part ''file'' is not present'
        fields: {name: 'file'}
      - line: 'org.springframework.web.multipart.MultipartException: Failed to parse multipart servlet request'
  - id: reasons-config-console.browser-origin-twice
    says: {en: 'the browser refuses an answer that has the CORS header twice', zh: '响应中的跨域头重复，浏览器拒绝了该响应'}
    reason: '^.*Access-Control-Allow-Origin.{1,4} header contains multiple values'
    trouble:
      severity: warning
      title: {en: 'the browser refuses an answer that has the CORS header twice', zh: '响应中的跨域头重复，浏览器拒绝了该响应'}
      cause: {en: 'The gateway or nginx adds Access-Control-Allow-Origin, and the service behind it does so too.', zh: '网关或 nginx 添加了 Access-Control-Allow-Origin，其后的服务又添加了一次。'}
      remedy: {en: 'Allow other origins in one place only: remove the CORS filter or @CrossOrigin from the service. In Spring Cloud Gateway the filter DedupeResponseHeader=Access-Control-Allow-Origin Access-Control-Allow-Credentials helps too.', zh: '只在一处配置跨域：去掉服务中的跨域过滤器或 @CrossOrigin。Spring Cloud Gateway 也可使用过滤器 DedupeResponseHeader=Access-Control-Allow-Origin Access-Control-Allow-Credentials。'}
    source: {class: 'browser', versions: 'all'}
    samples:
      - line: 'The ''Access-Control-Allow-Origin'' header contains multiple values ''http://shop.example, *'', but only one is allowed.'
      - line: 'The ''Access-Control-Allow-Origin'' header contains multiple values ''*, *'', but only one is allowed.'
  - id: reasons-config-console.browser-origin
    says: {en: 'the browser does not let a page of another address call Nacos', zh: '浏览器禁止其他地址的页面调用 Nacos'}
    reason: '^.*blocked by CORS policy'
    trouble:
      severity: warning
      title: {en: 'the browser does not let a page call a server at another address (CORS)', zh: '浏览器不允许页面调用其他地址的服务（跨域）'}
      cause: {en: 'Page and server have different hosts or ports, and the answer does not allow it.', zh: '页面与服务端的主机或端口不同，而响应没有允许跨域。'}
      remedy: {en: 'If the page calls your gateway or application, allow its origin there, in one place only, and let OPTIONS requests pass without a login. If it calls Nacos, let a proxy serve both under one address, e.g. location /nacos/ with proxy_pass http://HOST:8848. A web page should not hold a login for Nacos.', zh: '若页面调用的是自己的网关或应用，在那里允许该来源（只配置一处），并让 OPTIONS 请求免登录通过。若调用的是 Nacos，用代理使两者使用同一地址，例如 location /nacos/ 中写 proxy_pass http://主机:8848。网页中不应保存 Nacos 账号。'}
    source: {class: 'browser', versions: 'all'}
    samples:
      - line: 'Access to XMLHttpRequest at ''http://10.0.0.1:8848/nacos/v1/cs/configs'' from origin ''http://localhost:3000'' has been blocked by CORS policy'
  - id: reasons-config-console.browser-mixed
    says: {en: 'a page opened by https calls Nacos by http, which the browser refuses', zh: 'https 页面以 http 调用 Nacos，被浏览器拒绝'}
    reason: '^.*Mixed Content: The page at'
    trouble:
      severity: warning
      title: {en: 'a page opened by https calls Nacos by http, which the browser refuses', zh: 'https 页面以 http 调用 Nacos，被浏览器拒绝'}
      cause: {en: 'The proxy in front does not tell Nacos that the browser uses https.', zh: '前端代理没有告知 Nacos 用户使用的是 https。'}
      remedy: {en: 'In nginx: proxy_set_header X-Forwarded-Proto $scheme; and proxy_set_header Host $http_host; In Nacos server.forward-headers-strategy=native, then restart.', zh: 'nginx 中加入 proxy_set_header X-Forwarded-Proto $scheme; 和 proxy_set_header Host $http_host;，Nacos 设置 server.forward-headers-strategy=native 并重启。'}
      unless: [unattributed]
    source: {class: 'browser', versions: 'all'}
    samples:
      - line: 'Mixed Content: The page at ''https://nacos.example.com/'' was loaded over HTTPS, but requested an insecure XMLHttpRequest endpoint'
  - id: reasons-config-console.browser-port
    says: {en: 'the browser refuses this port', zh: '浏览器禁止访问该端口'}
    reason: '^.*\bERR_UNSAFE_PORT\b'
    trouble:
      severity: warning
      title: {en: 'the browser refuses this port', zh: '浏览器禁止访问该端口'}
      cause: {en: 'Browsers block some ports that belong to other protocols, e.g. 6000 or 6666.', zh: '浏览器会屏蔽属于其他协议的端口，例如 6000、6666。'}
      remedy: {en: 'Use another port for the console: 8848, 8080 or 18848.', zh: '为控制台换一个端口，例如 8848、8080 或 18848。'}
    source: {class: 'browser', versions: 'all'}
    samples:
      - line: 'ERR_UNSAFE_PORT'
  - id: reasons-config-console.browser-redirects
    says: {en: 'proxy and Nacos send the browser back and forth', zh: '代理与 Nacos 之间循环跳转'}
    reason: '^.*\bERR_TOO_MANY_REDIRECTS\b'
    trouble:
      severity: warning
      title: {en: 'proxy and Nacos send the browser back and forth', zh: '代理与 Nacos 之间循环跳转'}
      cause: {en: 'The proxy redirects to a path that Nacos redirects again, often because /nacos is added twice or a slash is missing.', zh: '代理跳转到的路径又被 Nacos 跳转，常因重复添加 /nacos 或缺少结尾斜杠。'}
      remedy: {en: 'In nginx use the same path on both sides: location /nacos/ with proxy_pass http://HOST:8848/nacos/. For the console of 3.x: location / with proxy_pass http://HOST:8080', zh: 'nginx 两侧使用相同路径：location /nacos/ 中写 proxy_pass http://主机:8848/nacos/；3.x 控制台为 location / 中写 proxy_pass http://主机:8080'}
      unless: [unattributed]
    source: {class: 'browser', versions: 'all'}
    samples:
      - line: 'ERR_TOO_MANY_REDIRECTS'
  - id: reasons-config-console.browser-script
    says: {en: 'the console stays empty: the proxy answers its scripts with a web page', zh: '控制台空白：代理对脚本请求返回了网页'}
    reason: '^.*Refused to (?:execute script|apply style) from '''
    trouble:
      severity: warning
      title: {en: 'the console stays empty: the proxy answers its scripts with a web page', zh: '控制台空白：代理对脚本请求返回了网页'}
      cause: {en: 'Paths like /js/main.js do not reach Nacos, because the proxy forwards only some of them.', zh: '/js/main.js 等路径没有转发到 Nacos，代理只转发了部分路径。'}
      remedy: {en: 'Forward everything below the path of the console, with the slash at its end: location /nacos/ with proxy_pass http://HOST:8848/nacos/', zh: '转发控制台路径下的所有请求，并保留结尾斜杠：location /nacos/ 中写 proxy_pass http://主机:8848/nacos/'}
      unless: [unattributed]
    source: {class: 'browser', versions: 'all'}
    samples:
      - line: 'Refused to execute script from ''http://nacos.example.com/js/main.js'' because its MIME type (''text/html'') is not executable'
      - line: 'Refused to apply style from ''http://nacos.example.com/css/main.css'' because its MIME type (''text/html'') is not a supported stylesheet MIME type'
  - id: reasons-config-console.method-refused
    says: {en: 'a request of an unknown kind was refused; harmless', zh: '拒绝了不支持的请求方法，无害'}
    reason: '^.*the HTTP method \"(?<name>\w{1,30})\" was not included within the list of allowed'
    trouble:
      severity: notice
      title: {en: 'a request of the kind {name} was refused; harmless', zh: '拒绝了 {name} 请求，无害'}
      cause: {en: 'No client of Nacos sends such a request. It comes from a scanner or a file manager.', zh: 'Nacos 客户端不会发送此类请求，通常来自扫描器或文件管理工具。'}
      remedy: {en: 'There is nothing to do. If it comes from outside your network, close the port of Nacos to the internet.', zh: '无需处理。若来自外部网络，请不要把 Nacos 端口暴露到公网。'}
    source: {class: 'Spring Security', versions: 'all'}
    samples:
      - line: 'org.springframework.security.web.firewall.RequestRejectedException: The request was rejected because the HTTP method "PROPFIND" was not included within the list of allowed HTTP methods [HEAD, DELETE, POST, GET]'
        fields: {name: 'PROPFIND'}
  - id: reasons-config-console.host-with-underscore
    says: {en: 'Nacos refuses requests to a host name with an underscore', zh: 'Nacos 拒绝主机名含下划线的请求'}
    reason: '^.*(?:The host \[(?<name>[^\]]{1,128})\] is not valid|\] is never valid in a domain name)'
    trouble:
      severity: warning
      title: {en: 'Nacos refuses requests to this host name: it has an underscore or another character that names must not have', zh: 'Nacos 拒绝该主机名的请求：名称含有下划线或其他非法字符'}
      cause: {en: 'The name comes from the caller: the service name of Docker Compose, or "upstream" in nginx. Tomcat answers with status 400.', zh: '主机名来自调用方：Docker Compose 的服务名，或 nginx 的 upstream 名称。Tomcat 会返回 400。'}
      remedy: {en: 'Rename the service, e.g. nacos-server. In nginx: proxy_set_header Host $http_host;', zh: '改名，例如 nacos-server。nginx 中加入 proxy_set_header Host $http_host;'}
      unless: [unattributed]
    source: {class: 'Tomcat', versions: 'all'}
    samples:
      - line: 'The host [nacos_server:8848] is not valid'
        fields: {name: 'nacos_server:8848'}
      - line: 'java.lang.IllegalArgumentException: The character [_] is never valid in a domain name.'
  - id: reasons-config-console.tomcat-refuses
    says: {en: 'Tomcat refused the request with 400 before the program saw it', zh: '请求在到达程序之前就被 Tomcat 以 400 拒绝'}
    reason: '^.*<h1>HTTP Status 400 \W{1,4}Bad Request</h1></body>'
    trouble:
      severity: warning
      title: {en: 'Tomcat refused the request with 400 before the program saw it', zh: '请求在到达程序之前就被 Tomcat 以 400 拒绝'}
      cause: {en: 'A header or the address is not valid. Between Nacos nodes it is usually the server identity: its key is sent as the name of a header. Other causes are a host name with an underscore and headers that are too large.', zh: '请求头或地址不合法。Nacos 节点之间通常是服务端身份标识的问题：其 key 会作为请求头名称发送。其他原因还有主机名含下划线、请求头过大。'}
      remedy: {en: 'In a cluster let nacos.core.auth.server.identity.key (NACOS_AUTH_IDENTITY_KEY) have only letters and digits, no "=" or space, the same on all nodes. Try an IP address in place of the host name. The server that answered logs the exact reason, often only the first time (Nacos: logs/nacos.log).', zh: '集群中 nacos.core.auth.server.identity.key（NACOS_AUTH_IDENTITY_KEY）只用字母和数字，不要含 = 或空格，且各节点一致。试用 IP 代替主机名。返回响应的服务端会记录具体原因，通常只记录第一次（Nacos：logs/nacos.log）。'}
      unless: [application]
      see: https://github.com/alibaba/nacos/issues/12782
    source: {class: 'Tomcat ErrorReportValve', versions: 'all'}
    samples:
      - line: '<body><h1>HTTP Status 400 – Bad Request</h1></body></html>'
  - id: reasons-config-console.bad-request
    says: {en: 'the server refuses the form of the request', zh: '服务端拒绝了格式错误的请求'}
    reason: '^.*(?:HTTP Status 400 \W{1,4}Bad Request|type=Bad Request, status=400\)\.)$'
    trouble:
      severity: notice
      title: {en: 'the server refuses the form of the request', zh: '服务端拒绝了格式错误的请求'}
      cause: {en: 'A parameter is missing or has a wrong form; or the request never reached the program: a host name with an underscore, http sent to a port for https, characters such as [ ] or a space in the address.', zh: '缺少参数或参数格式错误；或请求未到达程序：主机名含下划线、向 https 端口发送 http、地址中含 [ ] 或空格。'}
      remedy: {en: 'Read logs/nacos.log of that minute. Write addresses with encoded characters (curl -G --data-urlencode), and the host as IP to test it.', zh: '查看该时刻的 logs/nacos.log。地址中的特殊字符需编码（curl -G --data-urlencode），并改用 IP 访问测试。'}
      wraps: true
    source: {class: 'Tomcat', versions: 'all'}
    samples:
      - line: 'HTTP Status 400 – Bad Request'
      - line: 'There was an unexpected error (type=Bad Request, status=400).'
  - id: reasons-config-console.browser-refused
    says: {en: 'the browser does not reach the console', zh: '浏览器无法访问控制台'}
    reason: '^.*\bERR_(?:CONNECTION_REFUSED|EMPTY_RESPONSE|CONNECTION_TIMED_OUT|ADDRESS_UNREACHABLE)\b'
    trouble:
      severity: warning
      title: {en: 'the browser cannot reach the console', zh: '浏览器无法访问控制台'}
      cause: {en: 'Nacos does not run or still starts, the port is not published or blocked by a firewall. The console of 3.x is at port 8080, not 8848.', zh: 'Nacos 没有运行或仍在启动、端口未发布或被防火墙拦截。3.x 的控制台端口是 8080 而不是 8848。'}
      remedy: {en: 'On the host: curl -I http://127.0.0.1:8848/nacos (3.x: curl -I http://127.0.0.1:8080). If that works, open the port: firewall-cmd --add-port=8848/tcp, the security group of the cloud, or docker run -p.', zh: '在服务器上执行 curl -I http://127.0.0.1:8848/nacos（3.x 为 curl -I http://127.0.0.1:8080）。若正常，请开放端口：firewall-cmd --add-port=8848/tcp、云安全组，或 docker run -p。'}
      unless: [unattributed]
    source: {class: 'browser', versions: 'all'}
    samples:
      - line: 'net::ERR_CONNECTION_REFUSED'
      - line: 'ERR_EMPTY_RESPONSE'
      - line: 'net::ERR_CONNECTION_TIMED_OUT'
      - line: 'ERR_ADDRESS_UNREACHABLE'
  - id: reasons-config-console.old-page
    says: {en: 'a button of the console does nothing: a mistake of Nacos 2.2.2', zh: '控制台按钮无响应：Nacos 2.2.2 的缺陷'}
    reason: '^.*goLogin is not defined'
    trouble:
      severity: notice
      title: {en: 'a button of the console does nothing: a bug in Nacos 2.2.2', zh: '控制台按钮无响应：Nacos 2.2.2 的缺陷'}
      cause: {en: 'Its page calls a function that it does not have.', zh: '页面调用了不存在的函数。'}
      remedy: {en: 'Update to Nacos 2.2.3 or later. After an update load the page by Ctrl+F5.', zh: '升级到 Nacos 2.2.3 及以后，升级后按 Ctrl+F5 刷新页面。'}
      unless: [application]
      see: https://github.com/alibaba/nacos/issues/10318
    source: {class: 'Nacos console', versions: '2.2.x'}
    samples:
      - line: 'Uncaught ReferenceError: goLogin is not defined'
  - id: reasons-config-console.login-refused
    says: {en: 'Nacos refuses username or password', zh: 'Nacos 拒绝了用户名或密码'}
    reason: '^.*\"code\":401,\"message\":\"Login failed\"'
    trouble:
      severity: warning
      title: {en: 'Nacos refuses username or password', zh: 'Nacos 拒绝了用户名或密码'}
      cause: {en: 'The username or password is wrong, or nobody has set the first password yet. Since 2.4.0 there is no default one.', zh: '用户名或密码错误，或尚未设置初始密码。2.4.0 起没有默认密码。'}
      remedy: {en: 'Open the console: if it asks for a first password, set it there. To set a new one in the database write its bcrypt form into users.password.', zh: '打开控制台，若提示初始化密码则按提示设置。忘记密码时，可把 bcrypt 格式的新密码写入数据库 users.password。'}
      unless: [unattributed]
    source: {class: 'Nacos', versions: 'all'}
    samples:
      - line: '{"code":401,"message":"Login failed","data":null}'
  - id: reasons-config-console.no-token
    says: {en: 'the request has no login, and this API wants one', zh: '请求没有登录信息，而该接口要求登录'}
    reason: '^.*\"status\":401,\"error\":\"Unauthorized\",\"path\"'
    trouble:
      severity: warning
      title: {en: 'the request has no login, and this API wants one', zh: '请求没有登录信息，而该接口要求登录'}
      cause: {en: 'In Nacos 3.x the APIs for administration (/v3/admin, /v3/console) want one even if nacos.core.auth.enabled is false.', zh: 'Nacos 3.x 的管理接口（/v3/admin、/v3/console）即使 nacos.core.auth.enabled 为 false 也要求登录。'}
      remedy: {en: 'Get a token by /nacos/v3/auth/user/login and send it as header accessToken. Or use /nacos/v3/client, which clients use.', zh: '通过 /nacos/v3/auth/user/login 获取令牌，并放入请求头 accessToken；或改用客户端接口 /nacos/v3/client。'}
      unless: [unattributed]
    source: {class: 'Spring Boot', versions: 'all'}
    samples:
      - line: '{"status":401,"error":"Unauthorized","path":"/nacos/v3/admin/core/cluster/node/list"}'
