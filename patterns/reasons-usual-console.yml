# reasons-threads-console: what people copy out of the console of Nacos and out of the browser
patterns:
  - id: reasons-usual-console.publish-rights
    says: {en: 'this user of the console may not write to that namespace', zh: '控制台用户没有该命名空间的写权限'}
    reason: '^.*(?:发布失败(?:,|，) ?请检查是否有权限|Publish [Ff]ailed\. No (?:operation permission|permission to create)|Without permission to access \S{0,128} ?namespace|没有 {0,2}(?:\S{1,200} {0,2})?命名空间的访问权限)'
    trouble:
      severity: warning
      wraps: true
      title: {en: 'this user of the console is not allowed to read or write that namespace', zh: '该控制台用户没有此命名空间的读写权限'}
      cause: {en: 'Its role has no permission for the namespace, or only "read". The console also says this when nobody is logged in or the login has expired.', zh: '其角色没有该命名空间的权限，或只有只读权限。未登录或登录过期时控制台也会这样提示。'}
      remedy: {en: 'Log in again (before 3.0 at /nacos/#/login). If it stays, log in as administrator. Under authority control bind the user to a role, and give that role the namespace with "read and write" (读写). If the administrator is refused too, check that the table roles gives that user ROLE_ADMIN.', zh: '先重新登录（3.0 以前访问 /nacos/#/login）。若仍如此，以管理员登录，在权限控制中为用户绑定角色，并授予该角色对应命名空间的“读写”权限。若管理员也被拒绝，检查 roles 表中该用户是否有 ROLE_ADMIN。'}
      unless: [application]
    source: {class: 'console-ui', versions: 'all'}
    samples:
      - line: '发布失败，请检查是否有权限'
      - line: '没有命名空间的访问权限'
      - line: '发布失败,请检查是否有权限新增配置'
      - line: 'Publish failed. No operation permission'
      - line: 'Publish failed. No permission to create Configuration'
      - line: 'Without permission to access dev namespace!'
      - line: '没有 dev 命名空间的访问权限！'
  - id: reasons-usual-console.publish-conflict
    says: {en: 'somebody else changed the configuration in the meantime', zh: '配置在编辑期间已被他人修改'}
    reason: '^.*(?:发布失败,配置修改冲突|configuration(?: modification)? conflict)$'
    trouble:
      severity: notice
      title: {en: 'somebody else changed the configuration in the meantime', zh: '配置在编辑期间已被他人修改'}
      cause: {en: 'The configuration changed after you opened the page, and the console detected this.', zh: '控制台会比较打开页面时与当前的内容。'}
      remedy: {en: 'Copy your text, open the configuration again, put your changes in and publish again.', zh: '复制自己的修改，重新打开该配置，合并后再次发布。'}
    source: {class: 'console-ui', versions: '>=2.2'}
    samples:
      - line: '发布失败,配置修改冲突'
      - line: 'Publish failed. Changes configuration conflict'
      - line: 'Publish Failed, configuration modification conflict'
  - id: reasons-usual-console.no-answer
    says: {en: 'the console got no usable answer from its server', zh: '控制台没有得到服务端的有效应答'}
    reason: '^.*(?:Request error, please try again later!|请求异常，请稍后再试)'
    trouble:
      severity: warning
      title: {en: 'the console got no usable answer from its server', zh: '控制台没有得到服务端的有效应答'}
      cause: {en: 'The server is down or restarts, a proxy in front of it ended the request, or the browser has an old page in its cache.', zh: '服务端停止或正在重启、前面的代理中断了请求，或浏览器缓存了旧页面。'}
      remedy: {en: 'Press F12, open "Network" and do it again: the red line has the real status. Try Ctrl+Shift+R, then the address of a node itself without the proxy.', zh: '按 F12 打开“网络”后重试，红色请求中有真实状态码。先按 Ctrl+Shift+R 刷新，再绕过代理直接访问某个节点。'}
      unless: [thrown]
      see: https://github.com/nacos-group/nacos-k8s/issues/102
    source: {class: 'console-ui', versions: 'all'}
    samples:
      - line: 'Request error, please try again later!'
      - line: '请求异常，请稍后再试'
  - id: reasons-usual-console.password-wrong
    says: {en: 'a login was refused: the name or the password is wrong', zh: '登录被拒绝：用户名或密码错误'}
    reason: '^.*(?:[Ii]nvalid username or password|用户名或密码错误|User does not exist or password is wrong|无效的用户名或密码)'
    trouble:
      severity: warning
      title: {en: 'a login was refused: the name or the password is wrong', zh: '登录被拒绝：用户名或密码错误'}
      cause: {en: 'Since 2.4.0 Nacos has no built-in password. You set one at the first login.', zh: 'Nacos 2.4.0 起不再有默认密码，需在首次登录时设置。'}
      remedy: {en: 'If this is the login of your own application, check its user there. For the console of Nacos the default before 2.4 is nacos/nacos; with MySQL the table users must have that user. Later, if no password was set yet, run: curl -X POST "http://HOST:8848/nacos/v3/auth/user/admin" -d "password=***" (2.4 and 2.5: /nacos/v1/auth/users/admin). An old page may also be at fault: Ctrl+Shift+R.', zh: '若是应用自己的登录，请在应用中检查该用户。若是 Nacos 控制台：2.4 以前默认为 nacos/nacos，使用 MySQL 时 users 表中须有该用户。之后的版本尚未设置密码时，执行 curl -X POST "http://HOST:8848/nacos/v3/auth/user/admin" -d "password=***"（2.4 和 2.5 为 /nacos/v1/auth/users/admin）。也可能是页面缓存，按 Ctrl+Shift+R。'}
      last-resort: {risk: data, en: 'if nobody can log in any more, delete the user from the tables users and roles, and set a new one at once.', zh: '忘记密码时，从 users 和 roles 表中删除该用户，并立即设置新密码。'}
      unless: [unattributed]
      see: https://github.com/alibaba/nacos/issues/14612
    source: {class: 'console-ui', versions: 'all'}
    samples:
      - line: 'invalid username or password'
      - line: '用户名或密码错误，请重试'
      - line: 'User does not exist or password is wrong'
      - line: '无效的用户名或密码'
  - id: reasons-usual-console.console-moved
    says: {en: 'in Nacos 3 the console has its own port', zh: 'Nacos 3 的控制台使用独立端口'}
    reason: '^.*Nacos Console default port is (?<port>\d{2,5}), and the path is'
    trouble:
      severity: notice
      title: {en: 'in Nacos 3 the console has its own port: {port}', zh: 'Nacos 3 的控制台使用独立端口 {port}'}
      cause: {en: 'Port 8848 is only for clients and the API.', zh: '8848 端口仅供客户端和 API 使用。'}
      remedy: {en: 'Open http://HOST:{port}/ in the browser. In Docker publish that port too (-p 8080:8080); in Kubernetes add it to the service.', zh: '在浏览器打开 http://HOST:{port}/。Docker 需同时映射该端口（-p 8080:8080），Kubernetes 需在 Service 中加上。'}
    source: {class: 'NacosConsolePathTipFilter', versions: '>=3.0.0'}
    samples:
      - line: 'Nacos Console default port is 8080, and the path is /.'
        fields: {port: '8080'}
  - id: reasons-usual-console.namespace-new
    says: {en: 'the console refuses the id of a new namespace', zh: '控制台拒绝了新命名空间的 ID'}
    reason: '^.*namespaceId ?(?:\[[^\]]{1,128}\] ?)?(?:already exist|已存在)'
    trouble:
      severity: warning
      title: {en: 'the console refuses the id of a new namespace', zh: '控制台拒绝了新命名空间的 ID'}
      cause: {en: 'The id already exists, is longer than 128 characters, or has characters other than letters, digits, "-" and "_".', zh: '该 ID 已存在、超过 128 个字符，或包含字母、数字、“-”和“_”以外的字符。'}
      remedy: {en: 'Choose another id, or leave the field empty: Nacos generates one.', zh: '换一个 ID，或留空由 Nacos 自动生成。'}
      unless: [application]
    source: {class: 'console-ui', versions: 'all'}
    samples:
      - line: 'namespaceId格式不正确/namespaceId长度大于128/namespaceId已存在'
      - line: 'namespaceId format is incorrect/namespaceId length greater than 128/namespaceId already exist'
      - line: 'namespaceId [dev] already exist'
      - line: 'namespaceId已存在'
  - id: reasons-usual-console.network-tab
    says: {en: 'the browser got an error status for a request of the page', zh: '页面的请求在浏览器中得到错误状态码'}
    reason: '^.*(?<!.)\s{0,8}(?:Status Code|状态代码)[:：]? {0,3}(?<status>40[45]|50[234])\b'
    trouble:
      severity: warning
      wraps: true
      title: {en: 'the browser got {status} for a request of the page', zh: '页面的请求在浏览器中得到 {status}'}
      cause: {en: '404 and 405: a proxy does not forward this path, or the server is too old for it. 502 to 504: the proxy does not reach the server.', zh: '404、405：代理没有转发该路径，或服务端版本过旧。502 至 504：代理访问不到服务端。'}
      remedy: {en: '"Remote Address" shows who answered; port 80 or 443 is usually a proxy. Open the console at its own port (Nacos 3: 8080, before: 8848/nacos). If it works there, correct the paths in the proxy. If not, reload with Ctrl+Shift+R and check that console and server have the same version.', zh: 'Remote Address 显示了响应方，80 或 443 端口通常是代理。请直接用控制台端口访问（Nacos 3：8080；更早版本：8848/nacos）。若正常，请修正代理的路径；否则按 Ctrl+Shift+R 刷新，并确认控制台与服务端版本一致。'}
    source: {class: 'browser', versions: 'all'}
    samples:
      - line: 'Status Code: 404 Not Found'
        fields: {status: '404'}
      - line: '状态代码: 502 Bad Gateway'
        fields: {status: '502'}
  - id: reasons-usual-console.page-none
    says: {en: 'a Spring application answered with its error page', zh: 'Spring 应用返回了默认错误页'}
    reason: '^.*(?:Whitelabel Error Page|This application has no explicit mapping for /error)'
    trouble:
      severity: notice
      wraps: true
      title: {en: 'a Spring application answered with its error page', zh: 'Spring 应用返回了默认错误页'}
      cause: {en: 'The line with "status=" on the same page shows the kind of error: 404 is a wrong path, 500 a fault in the server.', zh: '同一页面中带 “status=” 的行说明了错误类型：404 为路径错误，500 为服务端故障。'}
      remedy: {en: 'For 404 check the address: the console of Nacos 3 is http://HOST:8080/, of older versions http://HOST:8848/nacos/. Otherwise look into the log of that application.', zh: '404 请检查地址：Nacos 3 的控制台为 http://HOST:8080/，旧版本为 http://HOST:8848/nacos/。其他情况查看该应用的日志。'}
    source: {class: 'Spring Boot', versions: 'all'}
    samples:
      - line: 'Whitelabel Error Page'
      - line: 'This application has no explicit mapping for /error, so you are seeing this as a fallback.'
  - id: reasons-usual-console.browser-refused
    says: {en: 'the browser reaches the host, but nothing listens at that port', zh: '浏览器能访问主机，但该端口没有程序监听'}
    reason: '^.*(?:ERR_CONNECTION_REFUSED|拒绝了我们的连接请求|refused to connect\.)'
    trouble:
      severity: warning
      title: {en: 'the browser reaches the host, but nothing listens at that port', zh: '浏览器能访问主机，但该端口没有程序监听'}
      cause: {en: 'Nacos does not run or is still starting, or the port is another one: the console of Nacos 3 is at 8080, of older versions at 8848.', zh: 'Nacos 没有运行或仍在启动，或端口不对：Nacos 3 的控制台在 8080，旧版本在 8848。'}
      remedy: {en: 'On the host run: curl -I http://127.0.0.1:8848/nacos/ and curl -I http://127.0.0.1:8080/. If one answers there, publish that port (Docker -p, security group, firewall). If none does, read the end of logs/start.out or logs/startup.log.', zh: '在主机上执行 curl -I http://127.0.0.1:8848/nacos/ 和 curl -I http://127.0.0.1:8080/。若本机有响应，开放该端口（Docker -p、安全组、防火墙）；若都没有，查看 logs/start.out 或 logs/startup.log 的末尾。'}
      unless: [application]
    source: {class: 'browsers', versions: 'all'}
    samples:
      - line: 'ERR_CONNECTION_REFUSED'
      - line: '10.0.0.2 拒绝了我们的连接请求。'
      - line: 'localhost refused to connect.'
  - id: reasons-usual-console.browser-timeout
    says: {en: 'the browser gets no answer from the host', zh: '浏览器没有收到主机的响应'}
    reason: '^.*(?:ERR_CONNECTION_TIMED_OUT|响应时间过长|took too long to respond)'
    trouble:
      severity: warning
      title: {en: 'the browser gets no answer from the host', zh: '浏览器没有收到主机的响应'}
      cause: {en: 'A firewall or the security group of the cloud drops the packets.', zh: '防火墙或云服务器安全组丢弃了请求。'}
      remedy: {en: 'Open the port of the console there: 8848 up to Nacos 2.x, 8080 in Nacos 3. On the host itself curl -I http://127.0.0.1:8848/nacos/ shows whether Nacos answers.', zh: '放行控制台端口：Nacos 2.x 及以前为 8848，Nacos 3 为 8080。在主机上执行 curl -I http://127.0.0.1:8848/nacos/ 可确认 Nacos 是否响应。'}
    source: {class: 'browsers', versions: 'all'}
    samples:
      - line: 'ERR_CONNECTION_TIMED_OUT'
      - line: '10.0.0.2 的响应时间过长。'
      - line: '10.0.0.2 took too long to respond.'
  - id: reasons-usual-console.browser-empty
    says: {en: 'the browser got no usable answer, often because it uses the wrong protocol for this port', zh: '浏览器没有得到可用的响应，常因所用协议与端口不符'}
    reason: '^.*(?:ERR_EMPTY_RESPONSE|ERR_INVALID_HTTP_RESPONSE|ERR_SSL_PROTOCOL_ERROR|未发送任何数据)'
    trouble:
      severity: warning
      title: {en: 'the browser got no usable answer, often because it uses the wrong protocol for this port', zh: '浏览器没有得到可用的响应，常因所用协议与端口不符'}
      cause: {en: '9848, 9849 and 7848 are ports for programs, not for browsers; or https:// was typed where only http:// is served.', zh: '9848、9849、7848 是程序间通信端口，不能用浏览器访问；也可能对仅支持 http 的端口使用了 https://。'}
      remedy: {en: 'Open http://HOST:8848/nacos/, with Nacos 3 http://HOST:8080/.', zh: '打开 http://HOST:8848/nacos/，Nacos 3 为 http://HOST:8080/。'}
      unless: [unattributed]
    source: {class: 'browsers', versions: 'all'}
    samples:
      - line: 'ERR_EMPTY_RESPONSE'
      - line: 'ERR_INVALID_HTTP_RESPONSE'
      - line: 'ERR_SSL_PROTOCOL_ERROR'
      - line: 'localhost 未发送任何数据。'
  - id: reasons-usual-console.browser-redirects
    says: {en: 'server and proxy send the browser round in circles', zh: '服务端与代理使浏览器循环重定向'}
    reason: '^.*(?:ERR_TOO_MANY_REDIRECTS|将您重定向的次数过多|redirected you too many times)'
    trouble:
      severity: warning
      title: {en: 'server and proxy redirect the browser in a loop', zh: '服务端与代理使浏览器循环重定向'}
      cause: {en: 'The proxy ends HTTPS and does not notify the server, or rewrites a path that the server corrects.', zh: '代理终结了 HTTPS 却没有告知后端，或改写了路径而后端又跳转回去。'}
      remedy: {en: 'In nginx send proxy_set_header X-Forwarded-Proto $scheme; and Host $host; and keep the path the same on both sides (/nacos/ to /nacos/). Then delete the cookies of the site.', zh: 'nginx 中加入 proxy_set_header X-Forwarded-Proto $scheme; 和 Host $host;，并保持前后路径一致（/nacos/ 对 /nacos/），然后清除该站点的 Cookie。'}
    source: {class: 'browsers', versions: 'all'}
    samples:
      - line: 'ERR_TOO_MANY_REDIRECTS'
      - line: 'nacos.shop.example 将您重定向的次数过多。'
      - line: 'nacos.shop.example redirected you too many times.'
  - id: reasons-usual-console.browser-origin
    says: {en: 'the browser blocks a request because it goes to another address than the page', zh: '浏览器拦截了跨域请求'}
    reason: '^.*(?:No ''Access-Control-Allow-Origin'' header is present|has been blocked by CORS policy|doesn''t pass access control check)'
    trouble:
      severity: warning
      title: {en: 'the browser blocks a request because it goes to a different origin than the page', zh: '浏览器拦截了跨域请求'}
      cause: {en: 'A page can only call its own host and port, unless the server allows others. If the request failed with 500 or 502, this message comes too and is not the cause.', zh: '页面只能请求自己的主机和端口，除非服务端允许跨域。请求本身返回 500 或 502 时也会出现该提示，此时它不是根因。'}
      remedy: {en: 'Put page and API behind one address with a proxy, or allow the origin in one place only: in Spring Cloud Gateway spring.cloud.gateway.globalcors. First check the status of the request under F12, "Network".', zh: '用代理把页面和接口放在同一地址下，或只在一处允许跨域：Spring Cloud Gateway 为 spring.cloud.gateway.globalcors。先在 F12 的“网络”中查看该请求的状态码。'}
    source: {class: 'browsers', versions: 'all'}
    samples:
      - line: 'No ''Access-Control-Allow-Origin'' header is present on the requested resource.'
      - line: 'Access to XMLHttpRequest at ''http://10.0.0.2:8848/nacos/v1/cs/configs'' from origin ''http://localhost:3000'' has been blocked by CORS policy'
      - line: 'Response to preflight request doesn''t pass access control check'
