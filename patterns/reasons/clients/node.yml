# Node.js programs and their Nacos packages.
patterns:
  - id: reasons-others-byhand.parse-http
    says: {en: 'a Node.js program got an answer that is no HTTP', zh: 'Node.js 程序收到的响应不是 HTTP'}
    reason: '^.*Parse Error: (?:Expected HTTP/|Invalid (?:header|character|constant))'
    trouble:
      severity: warning
      title: {en: 'a Node.js program got an answer that is not HTTP', zh: 'Node.js 程序收到的响应不是 HTTP'}
      cause: {en: 'The address has the gRPC port (9848), or http where the server wants https.', zh: '地址使用了 gRPC 端口（9848），或服务端要求 https 而使用了 http。'}
      remedy: {en: 'Check that serverAddr or serverList has the main port, 8848. If it has, try curl -i with the same address from {this-host}, and look for a proxy, a restart of the server, or http in place of https.', zh: '确认 serverAddr 或 serverList 中写的是主端口 8848。若无误，在{this-host}用 curl -i 访问同一地址，并排查代理、服务端重启，以及是否把 https 写成了 http。'}
    source: {class: 'Node.js', versions: 'all'}
    samples:
      - line: 'Error: Parse Error: Expected HTTP/'
      - line: 'Error: Parse Error: Invalid header value char'
      - line: 'Error: Parse Error: Invalid character in chunk size'
      - line: 'Error: Parse Error: Invalid constant'
  - id: reasons-others-node.leader-gone
    says: {en: 'the process that talks to Nacos for the others has ended', zh: '代其他进程访问 Nacos 的进程已退出'}
    reason: '^.*(?:read|write) \w{4,12} ?\(address: ?127\.0\.0\.1:(?<port>77\d\d)\)'
    trouble:
      severity: warning
      topics: [nacos]
      title: {en: 'the Node.js process that talks to Nacos for the others (port {port}) has ended', zh: '代其他进程访问 Nacos 的 Node.js 进程（端口 {port}）已退出'}
      cause: {en: 'On one host a single process talks to Nacos, the others ask it. It was restarted or crashed. Another one takes over after some seconds.', zh: '同一主机上只有一个进程访问 Nacos，其他进程通过它查询。该进程重启或崩溃后，几秒内会由其他进程接替。'}
      remedy: {en: 'There is nothing to do if it happens once at a restart. If it repeats, look for the crash in the log of that process (lsof -i :{port}), and give each application its own port: NODE_CLUSTER_CLIENT_PORT=7778.', zh: '重启时出现一次无需处理。若反复出现，用 lsof -i :{port} 找到该进程并查看其崩溃原因，并为每个应用设置不同端口：NODE_CLUSTER_CLIENT_PORT=7778。'}
      see: https://github.com/eggjs/egg/issues/4227
    source: {class: 'cluster-client', versions: 'all'}
    samples:
      - line: 'nodejs.ECONNRESETError: read ECONNRESET (address: 127.0.0.1:7777)'
        fields: {port: '7777'}
      - line: 'Error: write EPIPE (address: 127.0.0.1:7777)'
        fields: {port: '7777'}
  - id: reasons-others-node.bundled
    says: {en: 'the Nacos client of Node.js does not work when a bundler has packed it', zh: 'Node.js 的 Nacos 客户端被打包工具处理后无法使用'}
    reason: '^.*_client\.(?:getConfigs?|subscribe|publishSingle) is not a function'
    trouble:
      severity: critical
      topics: [nacos]
      title: {en: 'the Nacos client of Node.js does not work when a bundler has packed it', zh: 'Node.js 的 Nacos 客户端被打包工具处理后无法使用'}
      cause: {en: 'The client finds its parts by names that bundlers such as webpack change or leave out.', zh: '该客户端按名称查找内部组件，而 webpack 等工具会改名或去掉它们。'}
      remedy: {en: 'Leave the package out of the bundle: in webpack externals: ["nacos"] or webpack-node-externals, in Next.js serverExternalPackages. Install it beside the program with npm install nacos.', zh: '不要打包该模块：webpack 设置 externals: ["nacos"] 或使用 webpack-node-externals，Next.js 使用 serverExternalPackages，并在部署目录执行 npm install nacos。'}
      see: https://github.com/nacos-group/nacos-sdk-nodejs/issues/126
    source: {class: 'nacos-config, webpack', versions: 'all'}
    samples:
      - line: 'TypeError: _this3._client.getConfigs is not a function'
      - line: 'TypeError: this._client.getConfig is not a function'
      - line: 'TypeError: this._client.subscribe is not a function'
      - line: 'TypeError: this._client.publishSingle is not a function'
  - id: reasons-others-node.name-letters
    says: {en: 'a name has signs that the Node.js client does not allow', zh: '名称中有 Node.js 客户端不允许的字符'}
    reason: '^.*\[(?<name>dataId|group|datumId)\] only allow digital, letter and symbols in'
    trouble:
      severity: critical
      title: {en: '{name} is empty or has characters that are not allowed', zh: '{name} 为空或含有不允许的字符'}
      cause: {en: 'Letters, digits and the characters _ - . : are allowed. "undefined" after "but got" means that the program did not set it.', zh: '只允许字母、数字和 _ - . : 。提示 but got undefined 表示程序没有设置该值。'}
      remedy: {en: 'Give dataId and group as two texts: client.getConfig("orders.yaml", "DEFAULT_GROUP"). Rename the configuration if its name has other characters.', zh: '把 dataId 和 group 作为两个字符串传入：client.getConfig("orders.yaml", "DEFAULT_GROUP")。名称含其他字符时请重命名配置。'}
    source: {class: 'nacos-config', versions: 'all'}
    samples:
      - line: 'AssertionError [ERR_ASSERTION]: [dataId] only allow digital, letter and symbols in [ "_", "-", ".", ":" ], but got undefined'
        fields: {name: 'dataId'}
      - line: '[group] only allow digital, letter and symbols in [ "_", "-", ".", ":" ], but got '
        fields: {name: 'group'}
      - line: '[datumId] only allow digital, letter and symbols in [ "_", "-", ".", ":" ], but got a/b'
        fields: {name: 'datumId'}
  - id: reasons-others-node.endpoint-list
    says: {en: 'the client got no list of servers from the address server', zh: '客户端没有从地址服务器获取到服务端列表'}
    reason: '^.*(?:\w return empty hosts|/nacos/serverlist, Server returned: \d{3})'
    trouble:
      severity: critical
      title: {en: 'the client got no list of servers from the address server', zh: '客户端没有从地址服务器获取到服务端列表'}
      cause: {en: '"endpoint" names a web address that lists the servers, not a Nacos server itself.', zh: 'endpoint 是返回服务端列表的地址，而不是 Nacos 服务端本身。'}
      remedy: {en: 'Without an address server remove "endpoint" and set the servers themselves: serverAddr: "nacos.example:8848" for configurations, serverList: "nacos.example:8848" for services.', zh: '没有地址服务器时去掉 endpoint，直接填写服务端：配置客户端用 serverAddr: "nacos.example:8848"，服务发现客户端用 serverList: "nacos.example:8848"。'}
    source: {class: 'nacos-config, nacos-naming', versions: 'all'}
    samples:
      - line: 'Error: [Nacos#ServerListManager] Nacos return empty hosts'
      - line: 'Error: Error while requesting: http://10.0.0.2/nacos/serverlist, Server returned: 404'
  - id: reasons-others-node.module-missing
    says: {en: 'a package for Nacos is not installed', zh: '没有安装 Nacos 相关的 npm 包'}
    reason: '^.*Cannot find (?:module|package) ''(?<name>nacos(?:-config|-naming)?|cluster-client|@grpc/grpc-js)'''
    trouble:
      severity: critical
      title: {en: 'the npm package {name} is not installed where the program runs', zh: '程序运行的位置没有安装 npm 包 {name}'}
      cause: {en: 'It is missing in package.json, or the image was built without "npm install".', zh: 'package.json 中没有它，或构建镜像时没有执行 npm install。'}
      remedy: {en: 'In the directory of the program run: npm install {name}. In a Dockerfile copy package.json and package-lock.json and run npm ci --omit=dev', zh: '在程序目录执行 npm install {name}。Dockerfile 中复制 package.json 和 package-lock.json 后执行 npm ci --omit=dev'}
    source: {class: 'Node.js', versions: 'all'}
    samples:
      - line: 'Error: Cannot find module ''nacos'''
        fields: {name: 'nacos'}
      - line: 'Error [ERR_MODULE_NOT_FOUND]: Cannot find package ''nacos-naming'' imported from /app/index.mjs'
        fields: {name: 'nacos-naming'}
      - line: 'Error: Cannot find module ''nacos-config'''
        fields: {name: 'nacos-config'}
      - line: 'Error: Cannot find module ''cluster-client'''
        fields: {name: 'cluster-client'}
      - line: 'Error: Cannot find module ''@grpc/grpc-js'''
        fields: {name: '@grpc/grpc-js'}
  - id: reasons-others-node.constructor
    says: {en: 'a Node.js program imports the Nacos client in the wrong way', zh: 'Node.js 程序导入 Nacos 客户端的方式错误'}
    reason: '^.*(?<name>Nacos(?:Naming|Config)Client) is not a constructor'
    trouble:
      severity: critical
      title: {en: 'the Node.js program imports {name} in the wrong way', zh: 'Node.js 程序导入 {name} 的方式错误'}
      cause: {en: 'The package gives several classes, not one as default.', zh: '该包导出多个类，没有默认导出。'}
      remedy: {en: 'Take the class from the package: const nacos = require("nacos"), in ES modules import nacos from "nacos", then new nacos.{name}(...)', zh: '从包中取出类：const nacos = require("nacos")，ES 模块用 import nacos from "nacos"，然后 new nacos.{name}(...)'}
    source: {class: 'nacos', versions: 'all'}
    samples:
      - line: 'TypeError: NacosNamingClient is not a constructor'
        fields: {name: 'NacosNamingClient'}
      - line: 'TypeError: nacos_1.NacosConfigClient is not a constructor'
        fields: {name: 'NacosConfigClient'}
  - id: reasons-others-node.beat-error
    says: {en: 'Nacos refuses the heartbeats of a Node.js program', zh: 'Nacos 拒绝了 Node.js 程序的心跳'}
    reason: '^.*\[CLIENT-BEAT\] failed to send beat: .{1,800}?, caused by .{0,400}?code: (?<status>\d{3})'
    trouble:
      severity: warning
      topics: [nacos]
      title: {en: 'Nacos answers the heartbeats of the Node.js program with {status}', zh: 'Nacos 对 Node.js 程序的心跳返回 {status}'}
      cause: {en: '403: usually the login is missing or wrong. 400 or 500: the service may have persistent instances, which do not accept heartbeats. 404, 410 and 501: Nacos 3.2 and later has no API v1.', zh: '403 多为未登录或账号有误；400 或 500 可能是服务为持久实例，不接受心跳；404、410、501 表示 Nacos 3.2 及以后版本没有 v1 接口。'}
      remedy: {en: 'Set username and password in new NacosNamingClient. Compare service, group and "ephemeral" with the console.', zh: '创建 NacosNamingClient 时设置 username 和 password，并与控制台核对服务名、分组和 ephemeral。'}
    source: {class: 'nacos-naming', versions: 'all'}
    samples:
      - line: '[CLIENT-BEAT] failed to send beat: {"port":8080}, caused by failed to req API: http://10.0.0.2:8848/nacos/v1/ns/instance/beat. code: 403 msg: Forbidden'
        fields: {status: '403'}
    refuses:
      - '[CLIENT-BEAT] failed to send beat: {"port":8080}, code: 500, msg: failed to req API:/nacos/v1/ns/instance/beat'
  - id: reasons-others-node.long-poll
    says: {en: 'the Node.js client could not ask Nacos for changed configurations', zh: 'Node.js 客户端无法向 Nacos 查询配置变更'}
    reason: '^.*Nacos(?:LongPulling|SyncConfig|UpdateServers)Error'
    trouble:
      severity: notice
      topics: [nacos]
      wraps: true
      title: {en: 'the Node.js client could not ask Nacos for changed configurations', zh: 'Node.js 客户端无法向 Nacos 查询配置变更'}
      cause: {en: 'The server was restarted, or a proxy ends the request before its 30 seconds are over. The client asks again by itself.', zh: '服务端重启，或代理在 30 秒等待结束前断开了请求。客户端会自动重试。'}
      remedy: {en: 'There is nothing to do if it happens now and then. If it repeats, set proxy_read_timeout of the proxy to 60s or more, and check the message after the name.', zh: '偶尔出现无需处理。若反复出现，把代理的 proxy_read_timeout 设为 60s 以上，并查看名称后面的具体信息。'}
    source: {class: 'nacos-config', versions: 'all'}
    samples:
      - line: 'NacosLongPullingError: timeout'
      - line: 'NacosSyncConfigError: getConfig failed'
      - line: 'NacosUpdateServersError: empty'
  - id: reasons-others-node.nest-provider
    says: {en: 'NestJS misses a service that a class wants', zh: 'NestJS 找不到某个类依赖的服务'}
    reason: '^.*Nest can''t resolve dependencies of the (?<name>\w{2,80}) \('
    trouble:
      severity: critical
      title: {en: 'NestJS cannot create {name}: something that it needs is not provided', zh: 'NestJS 无法创建 {name}：它依赖的服务没有提供'}
      cause: {en: 'The question mark in the line stands for what is missing. The module that provides it is not imported, or does not export it.', zh: '该行中的问号就是缺少的依赖。提供它的模块没有被导入，或没有导出该服务。'}
      remedy: {en: 'Add the module, e.g. that of the Nacos client, to "imports" of the module of {name}, and the class to "exports" of its own module.', zh: '把提供该服务的模块（如 Nacos 客户端模块）加入 {name} 所在模块的 imports，并在其自身模块的 exports 中导出该类。'}
    source: {class: 'NestJS', versions: 'all'}
    samples:
      - line: 'Error: Nest can''t resolve dependencies of the OrdersService (?). Please make sure that the argument NacosClient at index [0] is available in the AppModule context.'
        fields: {name: 'OrdersService'}
  - id: reasons-others-node.heap
    says: {en: 'the Node.js program ran out of memory', zh: 'Node.js 程序内存不足'}
    reason: '^.*(?:JavaScript heap out of memory|Reached heap limit Allocation failed)'
    trouble:
      severity: critical
      title: {en: 'the Node.js program ran out of memory', zh: 'Node.js 程序内存不足'}
      cause: {en: 'It needs more than Node.js allows: a large build, much data, or a leak, such as a new Nacos client for each request.', zh: '所需内存超过 Node.js 的上限：可能是构建过大、数据过多，或存在泄漏，如每个请求都新建 Nacos 客户端。'}
      remedy: {en: 'Allow more: NODE_OPTIONS=--max-old-space-size=4096 (MB). If memory still grows without end, look for a leak; create one Nacos client at the start and use it everywhere.', zh: '调大上限：NODE_OPTIONS=--max-old-space-size=4096（MB）。若内存仍持续增长，排查泄漏；Nacos 客户端应在启动时创建一个并复用。'}
    source: {class: 'Node.js', versions: 'all'}
    samples:
      - line: 'FATAL ERROR: Ineffective mark-compacts near heap limit Allocation failed - JavaScript heap out of memory'
      - line: 'FATAL ERROR: Reached heap limit Allocation failed'
  - id: reasons-others-node.connect-slow
    says: {en: 'a Node.js program got no connection in time', zh: 'Node.js 程序连接超时'}
    reason: '^.*ConnectionTimeoutError: Connect timeout for \d{1,9}ms, [A-Z]{3,7} https?://(?<peer>[\w.:\[\]-]{3,100})'
    trouble:
      severity: warning
      title: {en: 'the Node.js program got no connection to {peer} in time', zh: 'Node.js 程序连接 {peer} 超时'}
      cause: {en: 'A firewall drops the packets, the host is down, or the address is valid only inside another network.', zh: '防火墙丢弃了数据包、主机已关机，或该地址只在其他网络内有效。'}
      remedy: {en: 'Try it from the host of the program: curl -v http://{peer}/nacos/. If it is only slow, raise requestTimeout of the client (milliseconds).', zh: '在程序所在主机测试 curl -v http://{peer}/nacos/。若只是较慢，可调大客户端的 requestTimeout（毫秒）。'}
    source: {class: 'urllib of Node.js', versions: 'all'}
    samples:
      - line: 'ConnectionTimeoutError: Connect timeout for 3000ms, GET http://10.0.0.2:8848/nacos/v1/cs/configs -2 (connected: false, keepalive socket: false)'
        fields: {peer: '10.0.0.2:8848'}
  - id: reasons-others-node.first-instance
    says: {en: 'the Node.js program reads an address from a value that is not there, often from an empty list of instances', zh: 'Node.js 程序从不存在的值中读取地址，常见于实例列表为空'}
    reason: '^.*Cannot read propert(?:y|ies) (?:''ip'' of undefined|of undefined \(reading ''(?:ip|hosts)'')'
    trouble:
      severity: warning
      topics: [nacos]
      title: {en: 'the Node.js program reads an address from a value that is not there, often from an empty list of instances', zh: 'Node.js 程序从不存在的值中读取地址，常见于实例列表为空'}
      cause: {en: 'Nacos has no healthy instance of the service under this name, group and namespace.', zh: 'Nacos 中该名称、分组和命名空间下没有健康实例。'}
      remedy: {en: 'Compare the names with the console, and check the length of the list before instances[0].', zh: '与控制台核对名称，并在使用 instances[0] 前检查列表长度。'}
      unless: [unattributed]
    source: {class: 'Node.js', versions: 'all'}
    samples:
      - line: 'TypeError: Cannot read properties of undefined (reading ''ip'')'
      - line: 'TypeError: Cannot read properties of undefined (reading ''hosts'')'
      - line: 'TypeError: Cannot read property ''ip'' of undefined'
  - id: reasons-others-node.module-kind
    says: {en: 'the Node.js program mixes require and import', zh: 'Node.js 程序混用了 require 和 import'}
    reason: '^.*(?:ERR_REQUIRE_ESM|require is not defined in ES module scope|Cannot use import statement outside a module)'
    trouble:
      severity: warning
      title: {en: 'the Node.js program mixes require and import', zh: 'Node.js 程序混用了 require 和 import'}
      cause: {en: '"type" in package.json decides which one a file may use. The package nacos is CommonJS.', zh: 'package.json 中的 type 决定文件能用哪一种。nacos 包是 CommonJS。'}
      remedy: {en: 'With "type": "module" write import nacos from "nacos", otherwise require("nacos"). Load a package that is only an ES module with await import().', zh: '设置了 "type": "module" 时写 import nacos from "nacos"，否则写 require("nacos")。纯 ES 模块的包用 await import() 加载。'}
    source: {class: 'Node.js', versions: 'all'}
    samples:
      - line: 'Error [ERR_REQUIRE_ESM]: require() of ES Module'
      - line: 'ReferenceError: require is not defined in ES module scope'
      - line: 'SyntaxError: Cannot use import statement outside a module'
  - id: reasons-others-node.in-browser
    says: {en: 'the Nacos client is bundled for a browser, where it cannot run', zh: 'Nacos 客户端被打包到了浏览器端，无法运行'}
    reason: '^.*Can''t resolve ''(?:fs|net|cluster|dns)'' in .{1,200}node_modules.(?:nacos|cluster-client)'
    trouble:
      severity: warning
      topics: [nacos]
      title: {en: 'the Nacos client is bundled for a browser, where it cannot run', zh: 'Nacos 客户端被打包到了浏览器端，无法运行'}
      cause: {en: 'It needs files and sockets of Node.js.', zh: '它依赖 Node.js 的文件和网络模块。'}
      remedy: {en: 'Import it only in server code and keep it out of the bundle (externals). Let the page ask your own backend.', zh: '只在服务端代码中引入，并用 externals 排除在打包之外。页面请通过自己的后端获取数据。'}
      unless: [unattributed]
    source: {class: 'webpack', versions: 'all'}
    samples:
      - line: 'Module not found: Error: Can''t resolve ''fs'' in ''/shop/node_modules/nacos-config/lib'''
      - line: 'Module not found: Error: Can''t resolve ''net'' in ''/shop/node_modules/cluster-client/lib'''
      - line: 'Module not found: Error: Can''t resolve ''cluster'' in ''/shop/node_modules/cluster-client/lib'''
      - line: 'Module not found: Error: Can''t resolve ''dns'' in ''/shop/node_modules/nacos-naming/lib'''
  - id: reasons-others-node.logger-lacks
    says: {en: 'the logger that the client got lacks a method', zh: '传给客户端的 logger 缺少某个方法'}
    reason: '^.*logger\.\w{3,8} is not a function'
    trouble:
      severity: warning
      title: {en: 'the logger that the client got lacks a method', zh: '传给客户端的 logger 缺少某个方法'}
      cause: {en: 'The Nacos client calls debug, info, warn and error. The logger of NestJS, for one, has no info.', zh: 'Nacos 客户端会调用 debug、info、warn 和 error，而例如 NestJS 的 logger 没有 info。'}
      remedy: {en: 'Create the client with logger: console, or with an object that has all four.', zh: '创建客户端时传入 logger: console，或具备这四个方法的对象。'}
      unless: [unattributed]
    source: {class: 'nacos-sdk-nodejs', versions: 'all'}
    samples:
      - line: 'TypeError: this.logger.info is not a function'
  - id: reasons-others.node-logger
    before: [reasons-others.refused]
    says: {en: 'the Node.js client was created without a logger', zh: '创建 Node.js 客户端时没有传入 logger'}
    reason: '^.*options\.logger is required'
    trouble:
      severity: critical
      title: {en: 'the Node.js client was created without a logger', zh: '创建 Node.js 客户端时没有传入 logger'}
      cause: {en: 'NacosNamingClient needs one.', zh: 'NacosNamingClient 必须传入 logger。'}
      remedy: {en: 'Add "logger: console" to the options of new NacosNamingClient, beside serverList and namespace.', zh: '在 new NacosNamingClient 的参数中加入 logger: console，与 serverList、namespace 并列。'}
    source: {class: 'nacos-naming', versions: 'all'}
    samples:
      - line: 'AssertionError [ERR_ASSERTION]: [NameProxy] options.logger is required'
  - id: reasons-others.node-cluster
    before: [reasons-others.refused, reasons-others.silent-unnamed]
    says: {en: 'the processes of a Node.js application do not reach each other, so none asks Nacos', zh: 'Node.js 应用的多个进程之间无法通信，因此没有访问 Nacos'}
    reason: '^.*(?:Server no response in \d{1,9}ms, address#127\.0\.0\.1:|ClusterConnectionResponseTimeoutError|leader does not be active in \d{1,9}ms on port:)'
    trouble:
      severity: warning
      topics: [nacos]
      title: {en: 'the processes of a Node.js application do not reach each other, so none asks Nacos', zh: 'Node.js 应用的多个进程之间无法通信，因此没有访问 Nacos'}
      cause: {en: 'Only one process on a host talks to Nacos, the others ask it at port 7777. Another application or a process left over from an earlier run has that port.', zh: '同一主机上只有一个进程访问 Nacos，其他进程通过 7777 端口向它查询。该端口被另一个应用或残留的旧进程占用。'}
      remedy: {en: 'Find the process that uses port 7777 (lsof -i :7777) and stop the leftover process. Start each application on the host with its own port, e.g. NODE_CLUSTER_CLIENT_PORT=7778.', zh: '用 lsof -i :7777 查看占用者并结束残留进程。同一主机上的每个应用设置不同端口，例如 NODE_CLUSTER_CLIENT_PORT=7778。'}
      see: https://github.com/nacos-group/nacos-sdk-nodejs/issues/112
    source: {class: 'cluster-client', versions: 'all'}
    samples:
      - line: 'nodejs.ResponseTimeoutError: register to channel: DiamondClient@undefined failed, will retry after 3s, Server no response in 3000ms, address#127.0.0.1:7777'
      - line: 'ClusterConnectionResponseTimeoutError: [ClusterClient] no response in 3000ms, remotePort#57586'
      - line: '[ClusterClient] leader does not be active in 5000ms on port:7777'
