# reasons-about-clients.yml: clients in other languages, what stands around Nacos, and what posts tell of it
patterns:
  - id: reasons-about-clients.go-push-receiver
    says: {en: 'a mistake of an old nacos-sdk-go ends the program when no UDP port is free', zh: '旧版 nacos-sdk-go 在无法监听 UDP 端口时导致程序退出'}
    reason: '^.*naming_client\.\(\*PushReceiver\)\.startServer[\w.]{0,20}\(0x0'
    trouble:
      severity: critical
      title: {en: 'a bug in an old nacos-sdk-go ends the program when no UDP port is free', zh: '旧版 nacos-sdk-go 在无法监听 UDP 端口时导致程序退出'}
      cause: {en: 'The client tries three UDP ports from 54951 on for pushes of Nacos 1. If none can be opened, versions before 1.0.8 crash.', zh: '客户端会尝试 54951 以上的三个 UDP 端口接收 Nacos 1 的推送。全部失败时，1.0.8 以前的版本会崩溃。'}
      remedy: {en: 'Run: go get github.com/nacos-group/nacos-sdk-go@v1.1.6. With a server 2.0 and later use github.com/nacos-group/nacos-sdk-go/v2, which needs no UDP.', zh: '执行 go get github.com/nacos-group/nacos-sdk-go@v1.1.6。服务端为 2.0 及以后版本时，改用 github.com/nacos-group/nacos-sdk-go/v2，它不需要 UDP。'}
      see: https://github.com/nacos-group/nacos-sdk-go/issues/239
    source: {class: 'nacos-sdk-go', versions: '<1.0.8'}
    samples:
      - line: 'shop/vendor/github.com/nacos-group/nacos-sdk-go/clients/naming_client.(*PushReceiver).startServer.func1(0x0, 0xc0002a4460)'
  - id: reasons-about-clients.go-stream-nil
    says: {en: 'a mistake of an old nacos-sdk-go ends the program when the connection breaks while it is opened', zh: '旧版 nacos-sdk-go 在建立连接过程中断开时导致程序退出'}
    reason: '^.*nacos-sdk-go/v2@v2\.[01]\.\d/common/remote/rpc/grpc_client\.go:(?:169|171|175|183|184) \+0x'
    trouble:
      severity: critical
      title: {en: 'a bug in an old nacos-sdk-go ends the program when the connection breaks while it is opened', zh: '旧版 nacos-sdk-go 在建立连接过程中断开时导致程序退出'}
      cause: {en: 'The server was restarted, or a proxy cut the connection, just as the client opened it. Versions before 2.2.0 do not look at that error.', zh: '客户端建立连接时服务端正在重启，或代理切断了连接。2.2.0 以前的版本没有检查这个错误。'}
      remedy: {en: 'Run: go get github.com/nacos-group/nacos-sdk-go/v2@latest, then build again.', zh: '执行 go get github.com/nacos-group/nacos-sdk-go/v2@latest 后重新编译。'}
      see: https://github.com/nacos-group/nacos-sdk-go/issues/567
    source: {class: 'nacos-sdk-go', versions: '<2.2.0'}
    samples:
      - line: '/go/pkg/mod/github.com/nacos-group/nacos-sdk-go/v2@v2.1.0/common/remote/rpc/grpc_client.go:183 +0x59'
      - line: '/go/pkg/mod/github.com/nacos-group/nacos-sdk-go/v2@v2.0.0/common/remote/rpc/grpc_client.go:169 +0x59'
      - line: '/go/pkg/mod/github.com/nacos-group/nacos-sdk-go/v2@v2.0.2/common/remote/rpc/grpc_client.go:171 +0x59'
      - line: '/go/pkg/mod/github.com/nacos-group/nacos-sdk-go/v2@v2.0.4/common/remote/rpc/grpc_client.go:175 +0x59'
      - line: '/go/pkg/mod/github.com/nacos-group/nacos-sdk-go/v2@v2.1.3/common/remote/rpc/grpc_client.go:184 +0x59'
  - id: reasons-about-clients.go-sdk-renamed
    says: {en: 'the program uses a name that this version of nacos-sdk-go does not have', zh: '程序使用了当前版本 nacos-sdk-go 中没有的名称'}
    reason: '^.*undefined: (?<name>vo\.(?:NacosClient|\w{3,30}(?:Config|Instance|Service))Para?m|constant\.New(?:Client|Server)Config|\w{4,8}_client\.I\w{4,8}Client)'
    trouble:
      severity: critical
      title: {en: 'the program uses {name}, which this version of nacos-sdk-go does not have', zh: '程序使用了 {name}，当前版本的 nacos-sdk-go 中没有它'}
      cause: {en: 'The name was changed between versions, as SearchConfigParm to SearchConfigParam in 1.0.8, or the import belongs to another package.', zh: '该名称在版本之间改过（例如 1.0.8 把 SearchConfigParm 改为 SearchConfigParam），或者 import 的是别的包。'}
      remedy: {en: 'Look it up with "go doc github.com/nacos-group/nacos-sdk-go/v2/vo". If a package of others does not compile, take the version of nacos-sdk-go that its go.mod names.', zh: '用 go doc github.com/nacos-group/nacos-sdk-go/v2/vo 查看现有名称。若是第三方包编译不过，使用其 go.mod 中写明的 nacos-sdk-go 版本。'}
      see: https://github.com/alibaba/sentinel-golang/pull/410
    source: {class: 'Go', versions: 'all'}
    samples:
      - line: './nacos_test.go:70:46: undefined: vo.SearchConfigParm'
        fields: {name: 'vo.SearchConfigParm'}
      - line: 'nacos/client.go:21:14: undefined: constant.NewClientConfig'
        fields: {name: 'constant.NewClientConfig'}
      - line: 'nacos/client.go:30:9: undefined: config_client.IConfigClient'
        fields: {name: 'config_client.IConfigClient'}
      - line: './a.go:7:4: undefined: vo.NacosClientParam'
        fields: {name: 'vo.NacosClientParam'}
      - line: './a.go:9:4: undefined: vo.RegisterInstanceParam'
        fields: {name: 'vo.RegisterInstanceParam'}
      - line: './a.go:9:4: undefined: vo.GetServiceParam'
        fields: {name: 'vo.GetServiceParam'}
      - line: './a.go:9:4: undefined: constant.NewServerConfig'
        fields: {name: 'constant.NewServerConfig'}
  - id: reasons-about-clients.go-race
    says: {en: 'the race detector of Go found two goroutines at one variable', zh: 'Go 竞态检测器发现两个 goroutine 同时访问同一变量'}
    reason: '^.*WARNING: DATA RACE'
    trouble:
      severity: notice
      title: {en: 'the race detector of Go found two goroutines that use one variable', zh: 'Go 竞态检测器发现两个 goroutine 同时访问同一变量'}
      cause: {en: 'This is written only by programs built with -race. If all frames below are in nacos-sdk-go, it is a known flaw of the client that seldom does harm.', zh: '只有用 -race 编译的程序才会输出。若下面的堆栈全部位于 nacos-sdk-go 中，则是客户端的已知缺陷，通常没有实际影响。'}
      remedy: {en: 'Update: go get github.com/nacos-group/nacos-sdk-go/v2@latest. Where a frame is your own code, guard that variable by a mutex. Build for production without -race.', zh: '升级：go get github.com/nacos-group/nacos-sdk-go/v2@latest。若堆栈中有自己的代码，用互斥锁保护该变量。生产环境编译时不要带 -race。'}
      see: https://github.com/nacos-group/nacos-sdk-go/issues/370
    source: {class: 'Go', versions: 'all'}
    samples:
      - line: 'WARNING: DATA RACE'
  - id: reasons-about-clients.go-dump
    says: {en: 'these lines are from the middle of a dump of a Go program', zh: '这些行是 Go 程序转储信息的中间部分'}
    reason: '^.*\bgoroutine \d{1,12} \[(?:select|IO wait|chan receive|sync\.\w{4,20}\.\w{1,20}|syscall|runnable|sleep|semacquire)'
    trouble:
      severity: notice
      wraps: true
      title: {en: 'these lines are from the middle of a dump of a Go program', zh: '这些行是 Go 程序转储信息的中间部分'}
      cause: {en: 'A Go program that ends writes the state of all its goroutines. Those that waited, as here, are not the reason.', zh: 'Go 程序异常退出时会输出所有 goroutine 的状态。像这样处于等待状态的 goroutine 不是原因。'}
      remedy: {en: 'Look further up for the line that begins with "panic:", "fatal error:" or "SIGQUIT". The goroutine marked [running] is the one that failed.', zh: '向上查找以 panic:、fatal error: 或 SIGQUIT 开头的行。标有 [running] 的 goroutine 才是出错的位置。'}
    source: {class: 'Go', versions: 'all'}
    samples:
      - line: 'goroutine 116 [select]:'
      - line: 'goroutine 18 [IO wait, 3 minutes]:'
      - line: 'goroutine 7 [sync.Mutex.Lock]:'
      - line: 'goroutine 9 [chan receive, 1204 minutes]:'
      - line: 'goroutine 31 [syscall, 2 minutes]:'
      - line: 'goroutine 33 [runnable]:'
      - line: 'goroutine 34 [sleep]:'
      - line: 'goroutine 35 [semacquire, 4 minutes]:'
    refuses:
      - 'goroutine 1 [running]:'
  - id: reasons-about-clients.dubbo-go-export
    says: {en: 'dubbo-go could not register the service in Nacos', zh: 'dubbo-go 未能把服务注册到 Nacos'}
    reason: '^.*Registry protocol new exporter error, registry is '
    trouble:
      severity: critical
      wraps: true
      title: {en: 'dubbo-go could not register the service in Nacos', zh: 'dubbo-go 未能把服务注册到 Nacos'}
      cause: {en: 'The reason is in the previous line, after "error message is". Most often Nacos requires a login, port 9848 does not answer, or the interface has a "$" in its name, which Nacos does not accept.', zh: '具体原因在上一行的 error message is 之后。常见为：Nacos 开启了鉴权、9848 端口不通，或接口名中含有 Nacos 不支持的 $。'}
      remedy: {en: 'Set username, password and namespace (its id) under "registries" in the configuration of dubbo-go, and try: nc -vz HOST 9848 (main port + 1000). For grpc write an interface name without "$".', zh: '在 dubbo-go 配置的 registries 下设置 namespace（命名空间 ID）、username 和 password，并测试 nc -vz 主机 9848（主端口 + 1000）。grpc 协议请使用不含 $ 的 interface 名称。'}
      see: https://github.com/apache/dubbo-go/issues/873
    source: {class: 'dubbo-go', versions: 'all'}
    samples:
      - line: 'panic: service GrpcGreeterImpl export failed! err: Registry protocol new exporter error, registry is {registry://127.0.0.1:8848?registry=nacos}, url is {grpc://:20001/io.grpc.GreeterGrpc$IGreeter}'
  - id: reasons-about-clients.dubbo-go-metadata-nil
    says: {en: 'dubbo-go fails while it takes over a new list of providers', zh: 'dubbo-go 在更新提供者列表时出错'}
    reason: '^.*ServiceInstancesChangedListener(?:Impl)?\)\.OnEvent\('
    trouble:
      severity: critical
      title: {en: 'dubbo-go fails while it applies a new list of providers', zh: 'dubbo-go 在更新提供者列表时出错'}
      cause: {en: 'It has no metadata of one of them: that instance was not registered by Dubbo, or the provider did not answer when it was asked. Older versions do not check that.', zh: '缺少某个提供者的元数据：该实例不是由 Dubbo 注册的，或提供者没有响应元数据查询。旧版本没有检查这种情况。'}
      remedy: {en: 'Update dubbo-go to the newest 3.3. Until then take instances without "dubbo.metadata" in their metadata out of that service in the console, or set registry-type: interface below registries.', zh: '把 dubbo-go 升级到最新的 3.3 版本。在此之前，可在控制台下线该服务中元数据里没有 dubbo.metadata 的实例，或在 registries 下设置 registry-type: interface。'}
      see: https://github.com/apache/dubbo-go/issues/2714
    source: {class: 'dubbo-go', versions: '3.x'}
    samples:
      - line: 'dubbo.apache.org/dubbo-go/v3/registry/servicediscovery.(*ServiceInstancesChangedListenerImpl).OnEvent(0xc0044bb940, {0x2d07e10?, 0xc00f77e960})'
      - line: 'dubbo.apache.org/dubbo-go/v3/registry/event.(*ServiceInstancesChangedListener).OnEvent(0xc0003fc0a0, 0x1f3f0e0)'
  - id: reasons-about-clients.hertz-null-instance
    says: {en: 'the discovery of Hertz finds no instance of a service in Nacos', zh: 'Hertz 在 Nacos 中找不到某个服务的实例'}
    reason: '^.*null instance\. serviceName: (?<name>[^\s,]{1,200})'
    trouble:
      severity: critical
      title: {en: 'the discovery of Hertz finds no instance of {name} in Nacos', zh: 'Hertz 在 Nacos 中找不到 {name} 的实例'}
      cause: {en: 'The service is registered in another namespace, group or cluster, is not healthy, or the client was not given a namespace at all.', zh: '该服务注册在别的命名空间、分组或集群中，实例不健康，或客户端没有设置命名空间。'}
      remedy: {en: 'Look it up in the console. Give ClientConfig of server and client the same NamespaceId, and the same group and cluster by nacos.WithResolverGroup and nacos.WithResolverCluster.', zh: '在控制台查看该服务。服务端和客户端的 ClientConfig 使用相同的 NamespaceId，并用 nacos.WithResolverGroup 和 nacos.WithResolverCluster 设置相同的分组和集群。'}
      see: https://github.com/hertz-contrib/registry/issues/113
    source: {class: 'Hertz', versions: 'all'}
    samples:
      - line: '[Error] HERTZ: null instance. serviceName: hertz.test.demo, options: &{map[] true 0 0 0 0 {0 0 <nil>}}'
        fields: {name: 'hertz.test.demo'}
  - id: reasons-about-clients.dotnet-uri
    says: {en: 'the .NET client does not know the address under which to register this application', zh: '.NET 客户端无法确定本应用的注册地址'}
    reason: '^.*\bat Nacos\.AspNetCore\.\w{4,40}\.GetUri\('
    trouble:
      severity: critical
      title: {en: 'the .NET client does not know the address under which to register this application', zh: '.NET 客户端无法确定本应用的注册地址'}
      cause: {en: 'Neither Ip and Port nor an address of the web server is known when it starts; behind IIS and in tests that is usual.', zh: '启动时既没有配置 Ip 和 Port，也取不到 Web 服务器的监听地址；在 IIS 后面或测试环境中很常见。'}
      remedy: {en: 'Write "Ip" and "Port" into the section nacos of appsettings.json, or set ASPNETCORE_URLS=http://*:8080. Update nacos-sdk-csharp.AspNetCore.', zh: '在 appsettings.json 的 nacos 节点中写明 Ip 和 Port，或设置 ASPNETCORE_URLS=http://*:8080，并升级 nacos-sdk-csharp.AspNetCore。'}
      see: https://github.com/catcherwong/nacos-sdk-csharp/issues/17
    source: {class: 'nacos-sdk-csharp', versions: 'all'}
    samples:
      - line: '   at Nacos.AspNetCore.StatusReportBgTask.GetUri(IFeatureCollection features, NacosAspNetCoreOptions config)'
  - id: reasons-about-clients.dotnet-method
    says: {en: 'a package does not fit the version of the .NET client of Nacos', zh: '某个组件与 Nacos .NET 客户端的版本不匹配'}
    reason: '^.*(?:Method not found: |TypeLoadException: ).{1,120}\bNacos\.\w'
    trouble:
      severity: critical
      title: {en: 'a package does not fit the version of the .NET client of Nacos', zh: '某个组件与 Nacos .NET 客户端的版本不匹配'}
      cause: {en: 'It was built for another version of nacos-sdk-csharp than the one that is installed.', zh: '该组件是按另一个版本的 nacos-sdk-csharp 编译的，与当前安装的版本不同。'}
      remedy: {en: 'Run "dotnet list package --include-transitive" and look for Nacos. Give all packages nacos-sdk-csharp* one version, and update the package whose name is below "at"; Ocelot.Provider.Nacos fits 1.1.0 and later.', zh: '执行 dotnet list package --include-transitive 查找 Nacos 相关的包。所有 nacos-sdk-csharp* 包使用同一版本，并升级堆栈中出现的组件；Ocelot.Provider.Nacos 需要 1.1.0 及以后版本。'}
      see: https://github.com/softlgl/Ocelot.Provider.Nacos/issues/11
    source: {class: '.NET', versions: 'all'}
    samples:
      - line: 'Unhandled exception. System.MissingMethodException: Method not found: ''Void Nacos.BeatInfo.set_weight(Double)''.'
      - line: 'System.TypeLoadException: Could not load type ''Nacos.V2.INacosNamingService'' from assembly ''Nacos, Version=1.3.5.0''.'
  - id: reasons-about-clients.grpc-io
    says: {en: 'the gRPC connection to the server failed', zh: '与服务端的 gRPC 连接失败'}
    reason: '^.*(?:UNAVAILABLE: io exception|StatusRuntimeException\W{3}.{0,40}UNAVAILABLE\W{0,8}$|(?<!.)Network closed for unknown reason\W{0,8}$)'
    trouble:
      severity: info
      wraps: true
      title: {en: 'the gRPC connection to the server failed', zh: '与服务端的 gRPC 连接失败'}
      cause: {en: 'This line does not say why. The last "Caused by" does: refused, reset, timed out or an unknown host.', zh: '该行没有说明原因。最后一个 Caused by 中有具体原因：被拒绝、被重置、超时或主机未知。'}
      remedy: {en: 'From this host, try the host and port that the log names with nc -vz. If it names none, that is the main port + 1000 (9848), or between servers + 1001 (9849). If it fails, start Nacos or open the port; between servers also check that cluster.conf lists the ports on which the nodes really listen. If it answers, look for a proxy, a VPN or different TLS settings. If it happens only when the server restarts, there is nothing to do.', zh: '在本机用 nc -vz 测试日志中的主机和端口；日志未写明时为主端口 +1000（9848），服务端之间为 +1001（9849）。不通则启动 Nacos 或放行端口；服务端之间还要确认 cluster.conf 中写的是各节点实际监听的端口。若能通，排查代理、VPN 或 TLS 设置不一致。只在服务端重启时出现则无需处理。'}
    source: {class: 'gRPC', versions: '>=2.0.0'}
    samples:
      - line: 'StatusRuntimeException ... UNAVAILABLE'
      - line: 'Network closed for unknown reason'
      - line: 'com.alibaba.nacos.shaded.io.grpc.StatusRuntimeException: UNAVAILABLE: io exception'
  - id: reasons-about-clients.shenyu-register
    says: {en: 'this ShenYu cannot use that register center', zh: '当前 ShenYu 无法使用该注册中心'}
    reason: '^.*IllegalArgumentException: (?<name>nacos|zookeeper|etcd|consul) name is error'
    trouble:
      severity: critical
      title: {en: 'this ShenYu cannot use {name} as its register center', zh: '当前 ShenYu 无法使用 {name} 作为注册中心'}
      cause: {en: 'In 2.6.1 and later ShenYu admin accepts registrations only over HTTP. In older versions the module shenyu-register-server-{name} is missing.', zh: '从 2.6.1 起，ShenYu admin 只支持通过 HTTP 注册。更早的版本则是缺少 shenyu-register-server-{name} 模块。'}
      remedy: {en: 'Set shenyu.register.registerType=http in admin and clients, and serverLists to the address of admin, e.g. http://HOST:9095. Discovery of services by Nacos is a separate plugin (divide, dubbo).', zh: '在 admin 和客户端中设置 shenyu.register.registerType=http，serverLists 填 admin 的地址，例如 http://HOST:9095。通过 Nacos 发现服务由各插件（divide、dubbo）单独配置。'}
      see: https://github.com/apache/shenyu/issues/5441
    source: {class: 'ShenYu', versions: '>=2.4.0'}
    samples:
      - line: 'Caused by: java.lang.IllegalArgumentException: nacos name is error'
        fields: {name: 'nacos'}
      - line: 'java.lang.IllegalArgumentException: zookeeper name is error'
        fields: {name: 'zookeeper'}
      - line: 'java.lang.IllegalArgumentException: etcd name is error'
        fields: {name: 'etcd'}
      - line: 'java.lang.IllegalArgumentException: consul name is error'
        fields: {name: 'consul'}
  - id: reasons-about-clients.python-outside-task
    says: {en: 'the Python program calls asynchronous code outside a task of asyncio', zh: 'Python 程序在 asyncio 任务之外调用了异步代码'}
    reason: '^.*(?:Timeout (?:context manager )?should be used inside a task|coroutine .Channel\.channel_ready. was never awaited)'
    trouble:
      severity: critical
      title: {en: 'the Python program calls asynchronous code outside a task of asyncio', zh: 'Python 程序在 asyncio 任务之外调用了异步代码'}
      cause: {en: 'The Nacos client then gives up before it connects. Often nest_asyncio or gevent changed the event loop, or a function of the client runs in a thread without its own loop.', zh: 'Nacos 客户端因此在建立连接之前就放弃了。常见原因是 nest_asyncio 或 gevent 改变了事件循环，或在没有自己事件循环的线程中调用了客户端。'}
      remedy: {en: 'Create and use the client in one function that asyncio.run(main()) starts, and take nest_asyncio.apply() out. From other threads call asyncio.run_coroutine_threadsafe(..., loop).', zh: '在由 asyncio.run(main()) 启动的同一个函数中创建并使用客户端，去掉 nest_asyncio.apply()。其他线程通过 asyncio.run_coroutine_threadsafe(..., loop) 调用。'}
      unless: [unattributed]
      see: https://github.com/nacos-group/nacos-sdk-python/issues/316
    source: {class: 'nacos-sdk-python', versions: '>=2.0'}
    samples:
      - line: 'RuntimeError: Timeout should be used inside a task'
      - line: 'RuntimeError: Timeout context manager should be used inside a task'
      - line: 'grpc_client.py:59: RuntimeWarning: coroutine ''Channel.channel_ready'' was never awaited'
  - id: reasons-about-clients.stream-reset
    says: {en: 'a gRPC connection was ended from outside', zh: 'gRPC 连接被外部断开'}
    reason: '^.*Received RST_STREAM with error code \d'
    trouble:
      severity: warning
      title: {en: 'a gRPC connection was ended from outside', zh: 'gRPC 连接被外部断开'}
      cause: {en: 'A proxy or load balancer does it: it cuts a stream that is idle, after 60 seconds for example, or it does not speak HTTP/2 to the server.', zh: '代理或负载均衡所为：切断了空闲的流（例如 60 秒后），或没有用 HTTP/2 转发到服务端。'}
      remedy: {en: 'For Nacos forward port 9848 as plain TCP and set its idle time above a minute. Update the client, so that it connects again: nacos-sdk-python 3.2.0 and later.', zh: '对于 Nacos，以普通 TCP 转发 9848 端口，并把空闲超时设为一分钟以上。升级客户端使其能自动重连：nacos-sdk-python 3.2.0 及以后版本。'}
      see: https://github.com/nacos-group/nacos-sdk-python/issues/294
    source: {class: 'gRPC', versions: '>=2.0.0'}
    samples:
      - line: 'details = "Received RST_STREAM with error code 8"'
  - id: reasons-about-clients.gateway-503
    says: {en: 'the gateway found no instance of the service that it should call', zh: '网关找不到要调用的服务的实例'}
    reason: '^.*\(type=Service Unavailable, status=503\)'
    trouble:
      severity: critical
      title: {en: 'the answer was 503; most often the gateway found no instance of the service', zh: '返回了 503，通常是网关找不到目标服务的实例'}
      cause: {en: 'spring-cloud-starter-loadbalancer is missing (needed since Spring Cloud 2020), so routes with lb:// lead nowhere. Otherwise no healthy instance has that name in the namespace and group of the gateway.', zh: '缺少 spring-cloud-starter-loadbalancer（Spring Cloud 2020 起必需），lb:// 路由无法解析。否则是网关所在命名空间和分组中没有该名称的健康实例。'}
      remedy: {en: 'Look in the console for the name after lb://, in the namespace and group of the gateway. If it has no healthy instance, check that service. If it has one, add org.springframework.cloud:spring-cloud-starter-loadbalancer to the gateway.', zh: '在控制台中网关所在的命名空间和分组下查找 lb:// 之后的服务名。没有健康实例则检查该服务；若有，给网关引入 org.springframework.cloud:spring-cloud-starter-loadbalancer。'}
      see: http://www.dtcms.com/a/192205.html
    source: {class: 'Spring Cloud Gateway', versions: 'all'}
    samples:
      - line: 'There was an unexpected error (type=Service Unavailable, status=503).'
  - id: reasons-about-clients.dubbo-go-protocols
    says: {en: 'dubbo-go exports a service by no protocol, so nobody can call it', zh: 'dubbo-go 没有为服务配置协议，服务无法被调用'}
    reason: '^.*protocols don.t has right protocolConfigs'
    trouble:
      severity: critical
      title: {en: 'dubbo-go exports a service without any protocol, so nobody can call it', zh: 'dubbo-go 没有为服务配置协议，服务无法被调用'}
      cause: {en: 'The configuration that was read, often from Nacos, has no protocols, or the ids below the provider do not match them.', zh: '读取到的配置（通常来自 Nacos）中没有 protocols，或 provider 下的 protocol-ids 与其不一致。'}
      remedy: {en: 'Write dubbo.protocols (e.g. tri: name: tri, port: 20000) into the configuration in Nacos, and check that config-center has the right data-id, group and namespace. Update dubbo-go from 3.1.1 to 3.3.', zh: '在 Nacos 的配置中写明 dubbo.protocols（例如 tri: name: tri, port: 20000），并确认 config-center 的 data-id、group、namespace 正确。将 dubbo-go 从 3.1.1 升级到 3.3。'}
      see: https://blog.gitcode.com/e11f2818dad0ad48fdc0a7d81f6bf060.html
    source: {class: 'dubbo-go', versions: '3.x'}
    samples:
      - line: 'The service greet.GreetService''s ''[]'' protocols don''t has right protocolConfigs, Please check your configuration center and transfer protocol'
  - id: reasons-about-clients.go-reload-broken
    says: {en: 'the Go program ended over an empty value, most often from a changed configuration', zh: 'Go 程序因空值退出，通常是更新后的配置无法解析'}
    reason: '^.*sync/atomic: store of nil value into Value'
    trouble:
      severity: critical
      title: {en: 'the Go program crashed on an empty value, most often from a changed configuration', zh: 'Go 程序因空值退出，通常是更新后的配置无法解析'}
      cause: {en: 'A key that the program watches is gone or empty. With Kratos it is most often a YAML with wrong indentation.', zh: '程序监听的配置项不存在或为空。在 Kratos 中，通常是 YAML 缩进错误。'}
      remedy: {en: 'Check the last change in the history of the configuration in the console and roll it back, or correct the YAML. Then start the program again. Choose the format YAML in the console: it checks the text before it is published.', zh: '在控制台的历史版本中查看最后一次修改并回滚，或改正 YAML，然后重新启动程序。在控制台把配置格式选为 YAML，发布前会检查语法。'}
      see: https://github.com/go-kratos/kratos/issues/3626
    source: {class: 'Kratos', versions: 'v2'}
    samples:
      - line: 'panic: sync/atomic: store of nil value into Value'
  - id: reasons-about-clients.kratos-backup-file
    says: {en: 'Kratos reads a copy that an editor left', zh: 'Kratos 读取了编辑器留下的备份文件'}
    reason: '^.*unsupported key: (?<name>\S{1,100}(?:~|\.swp|\.bak)) format:'
    trouble:
      severity: warning
      title: {en: 'Kratos reads {name}, a copy that an editor left', zh: 'Kratos 读取了编辑器留下的备份文件 {name}'}
      cause: {en: 'The file source reads every file in the directory, and it does not know that file extension.', zh: '文件配置源会读取目录中的所有文件，而该后缀无法识别。'}
      remedy: {en: 'Delete {name}. Give -conf a single file, e.g. -conf configs/config.yaml, in place of the directory.', zh: '删除 {name}。用 -conf 指定单个文件（例如 -conf configs/config.yaml），不要指定目录。'}
      see: https://github.com/go-kratos/kratos/issues/3684
    source: {class: 'Kratos', versions: 'v2'}
    samples:
      - line: 'Failed to config decode error: unsupported key: config.yaml~ format: yaml~ key: config.yaml~'
        fields: {name: 'config.yaml~'}
      - line: 'unsupported key: .config.yaml.swp format: swp'
        fields: {name: '.config.yaml.swp'}
      - line: 'unsupported key: config.yaml.bak format: bak'
        fields: {name: 'config.yaml.bak'}
  - id: reasons-about-clients.rnacos-log-index
    says: {en: 'the raft log of this r-nacos node does not fit that of the leader', zh: '该 r-nacos 节点的 raft 日志与 leader 不一致'}
    reason: '^.*logfile index != record\.index'
    trouble:
      severity: warning
      title: {en: 'the raft log of this r-nacos node does not match the leader''s log', zh: '该 r-nacos 节点的 raft 日志与 leader 不一致'}
      cause: {en: 'The directory nacos_db came from a backup or from another node, or the node was away for long.', zh: 'nacos_db 目录来自备份或其他节点，或该节点离线过久。'}
      remedy: {en: 'Compare last_log_index and membership_config of all nodes: curl http://NODE:8848/nacos/v1/raft/metrics.', zh: '对比各节点的 last_log_index 和 membership_config：curl http://节点:8848/nacos/v1/raft/metrics。'}
      last-resort: {risk: data, en: 'if most agree, stop this node, move its nacos_db away, start it and let it join: curl -X POST http://LEADER:8848/nacos/v1/raft/joinnode -H "Content-Type: application/json" -d ''[ID,"NODE:9848"]''. Export the configurations first.', zh: '若多数一致，停止该节点，移走 nacos_db 后启动，再让它加入：curl -X POST http://主节点:8848/nacos/v1/raft/joinnode -H "Content-Type: application/json" -d ''[节点号,"节点:9848"]''。请先导出配置。'}
      see: https://github.com/nacos-group/r-nacos/issues/322
    source: {class: 'r-nacos', versions: 'all'}
    samples:
      - line: '[2026-07-06 20:13:11.935877 +08:00 WARN  rnacos::raft::filestore::raftlog] logfile index != record.index,128,551901'
  - id: reasons-about-clients.envoy-no-instance
    says: {en: 'the gateway knows no healthy instance of the service', zh: '网关没有该服务的健康实例'}
    reason: '^.*(?:"response_flags": ?"UH"|no_healthy_upstream)'
    trouble:
      severity: critical
      title: {en: 'the gateway knows no healthy instance of the service', zh: '网关没有该服务的健康实例'}
      cause: {en: '"upstream_cluster" in the line names the service. Its instances are gone from Nacos or not healthy there, or the gateway got no list.', zh: '该行的 upstream_cluster 即服务名。实例在 Nacos 中已不存在或不健康，或网关没有收到列表。'}
      remedy: {en: 'Look for the service in the console, in the namespace and group that the cluster name has. If it is healthy there, check whether the gateway still has its connection: nc -vz HOST 9848 (main port + 1000) from its pod, then restart the controller of the gateway.', zh: '在控制台按集群名中的命名空间和分组查找该服务。若其中显示健康，从网关 Pod 中测试 nc -vz 主机 9848（主端口 + 1000），再重启网关控制器。'}
      see: https://github.com/higress-group/higress/issues/2881
    source: {class: 'Envoy, Higress', versions: 'all'}
    samples:
      - line: '{"response_code":"503","response_flags":"UH","upstream_cluster":"outbound|8027||order.DEFAULT-GROUP.public.nacos","upstream_host":"-"}'
      - line: '"response_code_details":"no_healthy_upstream"'
  - id: reasons-about-clients.envoy-no-cluster
    says: {en: 'a route of the gateway leads to a service that the gateway does not know', zh: '网关路由指向了网关不认识的服务'}
    reason: '^.*"response_flags": ?"NC"'
    trouble:
      severity: critical
      title: {en: 'a route of the gateway leads to a service that the gateway does not know', zh: '网关路由指向了网关不认识的服务'}
      cause: {en: 'The service was registered in Nacos after the gateway had read the list, or the route names it wrongly.', zh: '该服务在网关读取列表之后才注册到 Nacos，或路由中的服务名写错了。'}
      remedy: {en: 'Look for the service in the list of services of the Higress console and choose it in the route again. If it is missing there though Nacos has it, restart the controller and update Higress.', zh: '在 Higress 控制台的服务列表中查找该服务，并在路由中重新选择。若 Nacos 中有而此处没有，重启 controller 并升级 Higress。'}
      see: https://github.com/higress-group/higress-standalone/issues/76
    source: {class: 'Envoy, Higress', versions: 'all'}
    samples:
      - line: '{"response_code":"503","response_flags":"NC","route_name":"contract","upstream_cluster":"-"}'
  - id: reasons-about-clients.confd-key
    says: {en: 'confd does not find a key in Nacos', zh: 'confd 在 Nacos 中找不到某个配置项'}
    reason: '^.*error calling getvs?: key does not exist: (?<name>\S{1,200})'
    trouble:
      severity: critical
      title: {en: 'confd finds no {name} in Nacos', zh: 'confd 在 Nacos 中找不到 {name}'}
      cause: {en: 'Either it reached no server, or no such dataId is there. confd turns /myapp/database/url into the dataId myapp.database.url.', zh: '可能没有连接到服务端，或不存在对应的 dataId。confd 会把 /myapp/database/url 转换为 dataId myapp.database.url。'}
      remedy: {en: 'Start it with the address of the server: confd -backend nacos -node http://HOST:8848 -namespace ID -group DEFAULT_GROUP. "-endpoint" is for Alibaba Cloud. Then compare the dataId in the console.', zh: '使用服务端地址启动：confd -backend nacos -node http://主机:8848 -namespace ID -group DEFAULT_GROUP。-endpoint 仅用于阿里云。然后在控制台核对 dataId。'}
      see: https://github.com/nacos-group/nacos-confd/issues/1
    source: {class: 'nacos-confd', versions: 'all'}
    samples:
      - line: 'ERROR template: myconfig.toml.tmpl:1:17: executing "myconfig.toml.tmpl" at <getv "/myapp/database/url">: error calling getv: key does not exist: /myapp/database/url'
        fields: {name: '/myapp/database/url'}
      - line: 'error calling getvs: key does not exist: /shop/ports'
        fields: {name: '/shop/ports'}
  - id: reasons-about-clients.go-endpoint
    says: {en: 'the Go client asks for a list of servers and gets none', zh: 'Go 客户端查询服务器列表失败'}
    reason: '^.*request path\[(?<name>https?://[^\]\s]{4,200}/serverlist)\].{0,200}(?:status code error: ?\d|,err:)'
    trouble:
      severity: critical
      title: {en: 'the Go client asks {name} for a list of servers and gets none', zh: 'Go 客户端向 {name} 查询服务器列表失败'}
      cause: {en: 'Endpoint in ClientConfig is the address of an address server, like the one of Alibaba Cloud, not the address of Nacos.', zh: 'ClientConfig 中的 Endpoint 是地址服务器（阿里云提供）的地址，不是 Nacos 的地址。'}
      remedy: {en: 'Endpoint in ClientConfig is for an address server. If you have none, leave it empty and name the servers: ServerConfigs with IpAddr and Port 8848.', zh: 'ClientConfig 的 Endpoint 用于地址服务器。若没有地址服务器，请将其留空，并在 ServerConfigs 中填写 IpAddr 和 Port 8848。'}
      see: https://github.com/nacos-group/nacos-confd/issues/1
    source: {class: 'nacos-sdk-go', versions: 'all'}
    samples:
      - line: 'request method[GET],request path[http://shop/nacos/serverlist],header:[null],params:[null],err:dial tcp: lookup shop: no such host'
        fields: {name: 'http://shop/nacos/serverlist'}
      - line: '[ERROR]:request method[GET],request path[http://10.0.0.9:8848/nacos/serverlist],header:[null],params:[null],status code error:401'
        fields: {name: 'http://10.0.0.9:8848/nacos/serverlist'}
  - id: reasons-about-clients.go-config-missing
    says: {en: 'the Go client asks for a configuration that Nacos does not have', zh: 'Go 客户端请求的配置在 Nacos 中不存在'}
    reason: '^.*\[client\.GetConfig\] config not found, dataId: (?<name>[^,]{1,200}, group: [^,]{0,200}, namespaceId: [\w-]{0,128})'
    trouble:
      severity: warning
      title: {en: 'Nacos has no configuration {name}', zh: 'Nacos 中没有配置 {name}'}
      cause: {en: 'The server answered, and has nothing under these three names.', zh: '服务端已响应，但这三项名称下没有配置。'}
      remedy: {en: 'Compare all three with the console, and publish it if it is missing. Use the id of the namespace, not its name; an extension such as .yaml is part of the dataId.', zh: '请与控制台逐项核对，若不存在则发布该配置。命名空间要用 id 而不是名称；.yaml 等扩展名是 dataId 的一部分。'}
    source: {class: 'nacos-sdk-go config_client', versions: 'all'}
    samples:
      - line: '[client.GetConfig] config not found, dataId: shop, group: dev, namespaceId: test.'
        fields: {name: 'shop, group: dev, namespaceId: test'}
  - id: reasons-about-clients.mcp-session-gone
    says: {en: 'the MCP server does not know this session any more', zh: 'MCP 服务端已不认识当前会话'}
    reason: '^.*404 Not Found from POST (?<name>\S{4,200}/(?:mcp/messages?|messages?/?(?=\?session)))'
    trouble:
      severity: critical
      title: {en: 'the MCP server does not know this session any more', zh: 'MCP 服务端已不认识当前会话'}
      cause: {en: 'The MCP server was restarted, or a load balancer sent the request to another instance. A session over SSE lives in one process.', zh: 'MCP 服务端重启过，或负载均衡把请求转给了另一个实例。SSE 会话只存在于一个进程中。'}
      remedy: {en: 'Restart the client, which opens a new session. Run one instance, or let the proxy send each client to the same instance every time; with several instances use the Streamable HTTP transport.', zh: '重启客户端以建立新会话。只运行一个实例，或让代理把同一客户端固定到同一实例；多实例时请使用 Streamable HTTP。'}
      see: https://github.com/alibaba/spring-ai-alibaba/issues/2144
    source: {class: 'Spring AI', versions: 'all'}
    samples:
      - line: 'WebClientResponseException$NotFound: 404 Not Found from POST http://10.0.0.8:8090/mcp/messages'
        fields: {name: 'http://10.0.0.8:8090/mcp/messages'}
      - line: '404 Not Found from POST http://10.0.0.8:8090/mcp/message?sessionId=1a2b'
        fields: {name: 'http://10.0.0.8:8090/mcp/message'}
      - line: '404 Not Found from POST http://10.0.0.8:8000/messages/?session_id=1a2b'
        fields: {name: 'http://10.0.0.8:8000/messages/'}
  - id: reasons-about-clients.dotnet-config-json
    says: {en: 'the configuration from Nacos is no valid JSON', zh: '从 Nacos 读取的配置不是合法的 JSON'}
    reason: '^.*\bat Nacos\.Microsoft\.Extensions\.Configuration\.DefaultJsonConfigurationStringParser\.'
    trouble:
      severity: critical
      title: {en: 'the .NET client could not read a configuration from Nacos as JSON', zh: '.NET 客户端无法将 Nacos 中的配置解析为 JSON'}
      cause: {en: 'The .NET client reads JSON unless a parser for YAML or INI is set. A missing quote is enough, and so is an empty configuration.', zh: '.NET 客户端默认按 JSON 解析，除非设置了 YAML 或 INI 解析器。缺少一个引号或内容为空都会失败。'}
      remedy: {en: 'Choose the format JSON in the console, correct what it marks and publish. For YAML add the package nacos-sdk-csharp.YamlParser. "Optional": true for that listener lets the program start without it.', zh: '在控制台把格式选为 JSON，改正标出的错误后发布。使用 YAML 时添加 nacos-sdk-csharp.YamlParser 包。为该监听项设置 "Optional": true 可在缺少配置时启动。'}
      see: https://github.com/nacos-group/nacos-sdk-csharp/issues/291
    source: {class: 'nacos-sdk-csharp', versions: 'all'}
    samples:
      - line: '   at Nacos.Microsoft.Extensions.Configuration.DefaultJsonConfigurationStringParser.ParseString(String input)'
  - id: reasons-about-clients.python-user-agent
    says: {en: 'Python code calls update() with too many arguments, as a bug in nacos-sdk-python 0.1.9 does', zh: 'Python 代码调用 update() 时参数过多，nacos-sdk-python 0.1.9 有此缺陷'}
    reason: '^.*update expected at most 1 arguments?, got 2'
    trouble:
      severity: critical
      title: {en: 'Python code calls update() with too many arguments, as a bug in nacos-sdk-python 0.1.9 does', zh: 'Python 代码调用 update() 时参数过多，nacos-sdk-python 0.1.9 有此缺陷'}
      cause: {en: 'That version builds its headers wrongly. Configurations then come from the old copy in nacos-data/snapshot, if there is one.', zh: '该版本构造请求头的方式有误。之后的配置只能来自 nacos-data/snapshot 中的旧副本（如果有）。'}
      remedy: {en: 'If the last frame is in nacos/client.py, run: pip install "nacos-sdk-python>=0.1.12,<1". Otherwise correct the call that the last frame names.', zh: '若最后一帧在 nacos/client.py，请执行 pip install "nacos-sdk-python>=0.1.12,<1"。否则请修正最后一帧指出的调用。'}
      unless: [unattributed]
      see: https://github.com/nacos-group/nacos-sdk-python/issues/122
    source: {class: 'nacos-sdk-python', versions: '0.1.9'}
    samples:
      - line: 'TypeError: update expected at most 1 arguments, got 2'
      - line: 'TypeError: update expected at most 1 argument, got 2'
  - id: reasons-about-clients.rust-health
    says: {en: 'the Rust client asked before the server had accepted its connection', zh: 'Rust 客户端在服务端完成连接注册之前就发出了检查'}
    reason: '^.*connection health check failed,? convert to grpc message failed'
    trouble:
      severity: notice
      title: {en: 'the Rust client asked before the server had accepted its connection', zh: 'Rust 客户端在服务端完成连接注册之前就发出了检查'}
      cause: {en: 'The client tries until the server knows the connection. One or a few such lines at the start are normal.', zh: '客户端会反复尝试，直到服务端登记该连接。启动时出现一条或几条是正常的。'}
      remedy: {en: 'Nothing to do if it stops within seconds. If it continues, check whether the server runs and port 9848 goes straight to it, and update the crate nacos-sdk.', zh: '几秒内消失则无需处理。若持续出现，检查服务端是否运行、9848 端口是否直达服务端，并升级 nacos-sdk。'}
      see: https://github.com/nacos-group/nacos-sdk-rust/pull/205
    source: {class: 'nacos-sdk-rust', versions: 'all'}
    samples:
      - line: 'nacos_sdk::common::remote::grpc::nacos_grpc_connection: connection health check failed convert to grpc message failed. request_id:None ret_code:500 error_code:301 message:Some("Connection is unregistered.")'
      - line: 'connection health check failed, convert to grpc message failed'
  - id: reasons-about-clients.dify-key
    says: {en: 'the Nacos plugin of Dify misses a field of its credentials', zh: 'Dify 的 Nacos 插件缺少一个凭据字段'}
    reason: '^.*KeyError\W{1,30}(?:error details: )?.?nacos_(?:accessKey|secretKey)\b'
    trouble:
      severity: critical
      title: {en: 'the Nacos plugin of Dify lacks a field of its credentials', zh: 'Dify 的 Nacos 插件缺少一个凭据字段'}
      cause: {en: 'Old versions of the plugin want accessKey and secretKey even where you log in by user name. Dify 1.7 and later no longer hands over fields that are empty.', zh: '旧版插件即使使用用户名登录也要求 accessKey 和 secretKey。Dify 1.7 起不再传递空字段。'}
      remedy: {en: 'Update the plugin Nacos MCP to 0.0.4 or later, delete its authorization and enter it again. Until then write any word into accessKey and secretKey, if the form shows them.', zh: '将 Nacos MCP 插件升级到 0.0.4 或更高版本，删除授权后重新填写。在此之前，若表单中有 accessKey 和 secretKey，可填入任意内容。'}
      see: https://github.com/nacos-group/nacos-dify-plugins/issues/12
    source: {class: 'nacos-dify-plugins', versions: '<0.0.4'}
    samples:
      - line: 'An error occurred in the plugin, please contact the author of nacos/nacos_mcp/nacos_mcp for help, error type: KeyError, error details: ''nacos_accessKey'''
      - line: 'KeyError: ''nacos_secretKey'''
  - id: reasons-about-clients.viper-remote
    says: {en: 'viper got no configuration from its remote source, and hides why', zh: 'viper 没有从远程配置源取得配置，且未说明原因'}
    reason: '^.*Remote Configurations Error: No Files Found'
    trouble:
      severity: critical
      wraps: true
      title: {en: 'viper got no configuration from its remote source, and hides why', zh: 'viper 没有从远程配置源取得配置，且未说明原因'}
      cause: {en: 'viper reports the same error for a wrong dataId, group or namespace, a refused login and a server that does not answer.', zh: 'dataId、group、namespace 错误、登录被拒绝或服务端无响应时，都会输出这一句。'}
      remedy: {en: 'Ask by hand: curl "http://HOST:8848/nacos/v1/cs/configs?dataId=ID&group=DEFAULT_GROUP&tenant=NAMESPACE_ID". If that answers, open nacos-sdk.log beside the program: it has the real error. The client also needs port 9848.', zh: '手工请求 curl "http://主机:8848/nacos/v1/cs/configs?dataId=ID&group=DEFAULT_GROUP&tenant=命名空间ID"。若有返回，查看程序旁的 nacos-sdk.log，其中有真正的错误。客户端还需要 9848 端口。'}
      see: https://github.com/spf13/viper/issues/391
    source: {class: 'viper', versions: 'all'}
    samples:
      - line: 'Remote Configurations Error: No Files Found'
  - id: reasons-about-clients.dubbo-extension-null
    says: {en: 'Dubbo does not know which kind of registry or protocol is meant', zh: 'Dubbo 无法确定注册中心或协议的类型'}
    reason: '^.*Extension name == null'
    trouble:
      severity: critical
      title: {en: 'Dubbo does not know which kind of registry or protocol is meant', zh: 'Dubbo 无法确定注册中心或协议的类型'}
      cause: {en: 'An address is written without its kind: 127.0.0.1:8848 in place of nacos://127.0.0.1:8848. In dubbo-admin it is often the address of the metadata report that is missing.', zh: '地址缺少类型前缀，例如写成 127.0.0.1:8848 而不是 nacos://127.0.0.1:8848。在 dubbo-admin 中，常见的是缺少 metadata-report 地址。'}
      remedy: {en: 'Write nacos:// in front in dubbo.registry.address, dubbo.config-center.address and dubbo.metadata-report.address; in dubbo-admin in admin.registry.address, admin.config-center and admin.metadata-report.address.', zh: '在 dubbo.registry.address、dubbo.config-center.address、dubbo.metadata-report.address 前加上 nacos://；dubbo-admin 中对应 admin.registry.address、admin.config-center、admin.metadata-report.address。'}
      see: https://github.com/apache/dubbo-admin/issues/1284
    source: {class: 'Dubbo', versions: 'all'}
    samples:
      - line: 'Caused by: java.lang.IllegalArgumentException: Extension name == null'
  - id: reasons-about-clients.endpoint-id
    says: {en: 'the list of actuator endpoints in the configuration has a wrong character', zh: '配置中的 actuator 端点列表含有非法字符'}
    reason: '^.*[Vv]alue''? must (?:only contain valid chars|not start with (?:a number|an uppercase letter))'
    trouble:
      severity: critical
      title: {en: 'the list of actuator endpoints in the configuration has a wrong character', zh: '配置中的 actuator 端点列表含有非法字符'}
      cause: {en: 'management.endpoints.web.exposure.include or exclude takes names such as health, separated by commas, or "*" alone. Quotes, brackets and spaces inside are read as part of a name.', zh: 'management.endpoints.web.exposure.include 或 exclude 只接受以逗号分隔的端点名（如 health），或单独的 "*"。其中的引号、括号和空格会被当作名称的一部分。'}
      remedy: {en: 'List the endpoints that you need, without quotes: include=health,info. Read all configurations that the application takes from Nacos, the shared ones too.', zh: '列出所需的端点，不要加引号：include=health,info。检查应用从 Nacos 读取的所有配置，包括共享配置。'}
      see: https://blog.gitcode.com/0720010170b55e0e02140a7f8a0b4146.html
    source: {class: 'Spring Boot', versions: '>=2.0'}
    samples:
      - line: 'Caused by: java.lang.IllegalArgumentException: Value must only contain valid chars'
      - line: 'java.lang.IllegalArgumentException: ''value'' must only contain valid chars'
      - line: 'Value must not start with a number'
      - line: 'Value must not start with an uppercase letter'
  - id: reasons-about-clients.envoy-tls-plain
    says: {en: 'the gateway speaks HTTPS to a service that speaks plain HTTP', zh: '网关用 HTTPS 访问了只支持 HTTP 的服务'}
    reason: '^.*transport failure reason: TLS.{1,80}WRONG_VERSION_NUMBER'
    trouble:
      severity: critical
      title: {en: 'the gateway speaks HTTPS to a service that speaks plain HTTP', zh: '网关用 HTTPS 访问了只支持 HTTP 的服务'}
      cause: {en: 'In the service source or in the tool the protocol is https, or port 443 is treated as https.', zh: '服务来源或工具配置中的协议为 https，或端口 443 被当作 HTTPS。'}
      remedy: {en: 'Set the protocol of that service source to HTTP in the Higress console, and the protocol of the MCP server in Nacos to http. Try the address: curl -v http://HOST:PORT/.', zh: '在 Higress 控制台把该服务来源的协议改为 HTTP，并把 Nacos 中该 MCP Server 的协议改为 http。测试地址：curl -v http://主机:端口/。'}
      see: https://github.com/higress-group/higress/issues/2415
    source: {class: 'Envoy, Higress', versions: 'all'}
    samples:
      - line: 'call failed, status: 503, response: upstream connect error or disconnect/reset before headers. retried and the latest reset reason: remote connection failure, transport failure reason: TLS error: 268435703:SSL routines:OPENSSL_internal:WRONG_VERSION_NUMBER'
  - id: reasons-about-clients.higress-prepare
    says: {en: 'Higress could not write its configuration into Nacos', zh: 'Higress 无法把自身配置写入 Nacos'}
    reason: '^.*Publishing config (?<name>\S{4,120}) to namespace \S{1,80} failed with (?<status>\d{3})'
    trouble:
      severity: critical
      title: {en: 'Higress could not write its configuration {name} into Nacos: {status}', zh: 'Higress 无法把配置 {name} 写入 Nacos：{status}'}
      cause: {en: 'Higress keeps its settings in that Nacos. For 403 the login is wrong; for 500 Nacos could not save it, most often because of its database.', zh: 'Higress 把自身配置保存在该 Nacos 中。403 表示登录信息错误；500 表示 Nacos 保存失败，通常是数据库问题。'}
      remedy: {en: 'Publish any configuration in the console of that Nacos. If that fails too, read logs/config-fatal.log there. Higress itself wants Nacos 2.x for this, or files: add Nacos 3 as a service source instead.', zh: '在该 Nacos 控制台中手工发布一条配置。若同样失败，查看其 logs/config-fatal.log。Higress 自身的配置存储需要 Nacos 2.x 或文件方式；Nacos 3 请作为服务来源添加。'}
      see: https://github.com/higress-group/higress/issues/1681
    source: {class: 'higress-standalone', versions: 'all'}
    samples:
      - line: 'Publishing config mcpbridges.default to namespace higress-system failed with 500'
        fields: {name: 'mcpbridges.default', status: '500'}
  - id: reasons-about-clients.higress-tool
    says: {en: 'Higress does not take the description of an MCP tool', zh: 'Higress 无法解析某个 MCP 工具的描述'}
    reason: '^.*failed to parse tool config: (?<name>.{4,200}?) of type'
    trouble:
      severity: critical
      title: {en: 'Higress does not accept an MCP tool: {name}', zh: 'Higress 无法解析某个 MCP 工具：{name}'}
      cause: {en: 'The description of the tool is not in the format that this version of the mcp-server plugin expects. Then none of the tools in it work and clients get 404.', zh: '工具描述的格式与当前版本 mcp-server 插件的要求不符。该配置中的所有工具都不可用，客户端得到 404。'}
      remedy: {en: 'Correct that field in the MCP page of Nacos or Higress; for requestTemplate.security it is one object, not a list. Then update Higress, so that plugin and console have one version.', zh: '在 Nacos 或 Higress 的 MCP 页面改正该字段；requestTemplate.security 应为单个对象而不是列表。然后升级 Higress，使插件与控制台版本一致。'}
      see: https://github.com/higress-group/higress/issues/2604
    source: {class: 'Higress', versions: '2.1'}
    samples:
      - line: 'wasm log: [mcp-server] [] [nil] parse rule config failed: failed to parse tool config: json: cannot unmarshal array into Go struct field RestToolRequestTemplate.requestTemplate.security of type server.SecurityRequirement'
        fields: {name: 'json: cannot unmarshal array into Go struct field RestToolRequestTemplate.requestTemplate.security'}
  - id: reasons-about-clients.ribbon-no-id
    says: {en: 'a load balancer (Ribbon) asks Nacos for a service without a name', zh: '负载均衡（Ribbon）向 Nacos 查询时没有服务名'}
    reason: '^.*Can not get service instances from nacos, serviceId=null'
    trouble:
      severity: warning
      title: {en: 'a load balancer (Ribbon) asks Nacos for a service without a name', zh: '负载均衡（Ribbon）向 Nacos 查询时没有服务名'}
      cause: {en: 'Two versions of Ribbon are in the project, or a bean of type IRule, IPing or ServerList is made for all services in a class that the main scan finds.', zh: '项目中存在两个版本的 Ribbon，或某个被主程序扫描到的配置类为所有服务定义了 IRule、IPing 或 ServerList。'}
      remedy: {en: 'Take ribbon dependencies that you wrote yourself out of the pom; the starter brings them. Move that configuration class outside the package of the main class and name it in @RibbonClient(configuration=...).', zh: '从 pom 中删除自行添加的 ribbon 依赖，starter 会自带。把该配置类移到主类所在包之外，并在 @RibbonClient(configuration=...) 中指定。'}
      see: https://github.com/alibaba/nacos/issues/9204
    source: {class: 'Spring Cloud Alibaba', versions: '<2020'}
    samples:
      - line: 'java.lang.IllegalStateException: Can not get service instances from nacos, serviceId=null'
  - id: reasons-about-clients.webman-failed
    says: {en: 'webman-nacos does not reach Nacos or is refused', zh: 'webman-nacos 无法访问 Nacos 或被拒绝'}
    reason: '^.*Na(?:cos|ocs) (?:instance (?:register|delete)|listener) failed: \[(?<status>\d{1,3})\]'
    trouble:
      severity: critical
      wraps: true
      title: {en: 'webman-nacos cannot reach Nacos or is refused', zh: 'webman-nacos 无法访问 Nacos 或被拒绝'}
      cause: {en: 'The reason comes after the number in the same line. 0 means that no answer came at all, 403 a refused login.', zh: '具体原因在同一行的数字之后。0 表示没有收到任何响应，403 表示登录被拒绝。'}
      remedy: {en: 'Check host, port, username and password in config/plugin/workbunny/webman-nacos/channel.php, and try from that host: curl -i http://HOST:8848/nacos/. The process tries again after retry_interval by itself.', zh: '检查 config/plugin/workbunny/webman-nacos/channel.php 中的 host、port、username、password，并在该主机测试 curl -i http://主机:8848/nacos/。进程会在 retry_interval 后自动重试。'}
    source: {class: 'webman-nacos', versions: 'all'}
    samples:
      - line: 'default.ERROR: Nacos instance register failed: [0] Connection to tcp://10.0.0.5:8848 failed: Connection timeout.'
        fields: {status: '0'}
      - line: 'Naocs instance delete failed: [0] caused: no service.'
        fields: {status: '0'}
      - line: 'Nacos listener failed: [403] Forbidden.'
        fields: {status: '403'}
  - id: reasons-about-clients.php-code
    says: {en: 'Nacos refuses a request of the PHP client', zh: 'Nacos 拒绝了 PHP 客户端的请求'}
    reason: '^.*nacos\\exception\\ResponseCodeErrorException: (?<name>[^\n]{2,60}?) in /'
    trouble:
      severity: critical
      title: {en: 'Nacos refuses a request of the PHP client: {name}', zh: 'Nacos 拒绝了 PHP 客户端的请求：{name}'}
      cause: {en: '"没有权限" is a missing permission (403), "无法找到资源" a configuration that is not there (404), "服务器内部错误" an error of the server (500).', zh: '“没有权限”对应 403，“无法找到资源”对应 404（配置不存在），“服务器内部错误”对应 500。'}
      remedy: {en: 'For 404 compare dataId, group and the id of the namespace with the console. This old client cannot log in, so for 403 take another, such as workbunny/webman-nacos or hyperf/nacos.', zh: '404 时对照控制台检查 dataId、group 和命名空间 ID。该旧客户端不支持登录，403 时请改用 workbunny/webman-nacos 或 hyperf/nacos。'}
    source: {class: 'nacos-sdk-php', versions: 'all'}
    samples:
      - line: 'PHP Fatal error:  Uncaught alibaba\nacos\exception\ResponseCodeErrorException: 没有权限 in /app/vendor/alibaba/nacos/src/nacos/request/Request.php:61'
        fields: {name: '没有权限'}
  - id: reasons-about-clients.rust-client-grpc
    says: {en: 'the Rust client (nacos_rust_client) has no gRPC connection to Nacos', zh: 'Rust 客户端（nacos_rust_client）没有与 Nacos 的 gRPC 连接'}
    reason: '^.*(?:grpc conn is empty|check_register error,|conn_bi_stream error,|send msg to ConnManage failed)'
    trouble:
      severity: critical
      title: {en: 'the Rust client (nacos_rust_client) has no gRPC connection to Nacos', zh: 'Rust 客户端（nacos_rust_client）没有与 Nacos 的 gRPC 连接'}
      cause: {en: 'Port 9848 (the main port + 1000) does not answer, or Nacos refused the login.', zh: '9848 端口（主端口 + 1000）没有响应，或 Nacos 拒绝了登录。'}
      remedy: {en: 'Try from that host: nc -vz HOST 9848 (main port + 1000). Check the user in ClientBuilder::set_auth_info. Where only 8848 is open, call set_use_grpc(false).', zh: '在该主机测试 nc -vz 主机 9848（主端口 + 1000），并检查 ClientBuilder::set_auth_info 中的用户。若只开放了 8848，调用 set_use_grpc(false)。'}
    source: {class: 'nacos_rust_client', versions: '>=0.3'}
    samples:
      - line: 'Error: grpc conn is empty'
      - line: 'ERROR nacos_rust_client::grpc::grpc_client: check_register error,response error code'
      - line: 'ERROR nacos_rust_client::grpc::grpc_client: conn_bi_stream error,Status { code: Unavailable }'
      - line: 'Error: send msg to ConnManage failed'
  - id: reasons-about-clients.use-nacos-empty
    says: {en: 'the client found no healthy instance of the service', zh: '客户端没有找到该服务的健康实例'}
    reason: '^.*(?:EmptyHealthyInstanceError|Error: not found instance)'
    trouble:
      severity: critical
      title: {en: 'the client found no healthy instance of the service', zh: '客户端没有找到该服务的健康实例'}
      cause: {en: 'Nothing is registered under that name in this namespace and group, or all instances are unhealthy because nobody sends heartbeats for them.', zh: '该命名空间和分组下没有以此名称注册的实例，或因无人发送心跳而全部不健康。'}
      remedy: {en: 'Look for the service in the console and compare namespace (its id), group and spelling. With use_nacos the provider has to call client.instance.heartbeat, or register with ephemeral=False.', zh: '在控制台查找该服务，核对命名空间 ID、分组和拼写。使用 use_nacos 时，提供方需要调用 client.instance.heartbeat，或以 ephemeral=False 注册。'}
      see: https://use-nacos.pages.dev/api/exception.html
    source: {class: 'use-nacos, nacos_rust_client', versions: 'all'}
    samples:
      - line: 'use_nacos.exception.EmptyHealthyInstanceError: No healthy instance found'
      - line: 'Error: not found instance'
  - id: reasons-about-clients.use-nacos-response
    says: {en: 'Nacos refuses a request of use_nacos', zh: 'Nacos 拒绝了 use_nacos 的请求'}
    reason: '^.*Request to Nacos API failed: (?<name>[^\n]{1,160})'
    trouble:
      severity: critical
      wraps: true
      title: {en: 'Nacos refuses a request of use_nacos: {name}', zh: 'Nacos 拒绝了 use_nacos 的请求：{name}'}
      cause: {en: 'The words after the colon are the answer of the server. "config data not exist" is a wrong dataId, group or namespace, "user not found" or "unknown user" a wrong login.', zh: '冒号后是服务端的返回内容。config data not exist 表示 dataId、group 或命名空间错误；user not found、unknown user 表示登录信息错误。'}
      remedy: {en: 'Compare NacosClient(server_addr, namespace_id, username, password) with the console; the namespace is its id, not its name.', zh: '对照控制台检查 NacosClient 的 server_addr、namespace_id、username、password；命名空间填 ID 而不是名称。'}
      see: https://use-nacos.pages.dev/api/exception.html
    source: {class: 'use-nacos', versions: 'all'}
    samples:
      - line: 'use_nacos.exception.HTTPResponseError: Request to Nacos API failed: config data not exist'
        fields: {name: 'config data not exist'}
  - id: reasons-about-clients.go-http-timeout
    says: {en: 'Nacos does not answer a Go program in time', zh: 'Nacos 未及时响应 Go 程序'}
    reason: '^.*"(?<name>https?://[^/\s"]{3,120})/nacos/v\d/[^"\s]{0,400}": (?:context deadline exceeded|dial tcp \S{3,80}: i/o timeout|net/http: (?:request canceled|TLS handshake timeout))'
    trouble:
      severity: critical
      unless: [reconnected]
      follows: [reasons-others.own-host]
      title: {en: '{name} does not answer the Go program in time', zh: '{name} 未及时响应 Go 程序'}
      cause: {en: 'A firewall or security group drops the packets, or the server is paused.', zh: '防火墙或安全组丢弃了数据包，或服务端停顿。'}
      remedy: {en: 'Try from the host or container of the program: curl -m 5 -i {name}/nacos/. If that hangs, open ports 8848 and 9848. If it answers, raise TimeoutMs in ClientConfig and check the CPU of the server.', zh: '在程序所在主机或容器中测试 curl -m 5 -i {name}/nacos/。若卡住，开放 8848 和 9848 端口；若有响应，增大 ClientConfig 的 TimeoutMs，并检查服务端 CPU。'}
      see: https://datasea.cn/go1028228308.html
    source: {class: 'Go', versions: 'all'}
    samples:
      - line: 'Post "http://nacos.shop.lan:8848/nacos/v1/auth/users/login": context deadline exceeded (Client.Timeout exceeded while awaiting headers)'
        fields: {name: 'http://nacos.shop.lan:8848'}
      - line: 'Get "http://10.0.0.5:8848/nacos/v1/cs/configs?dataId=a": dial tcp 10.0.0.5:8848: i/o timeout'
        fields: {name: 'http://10.0.0.5:8848'}
      - line: 'Get "http://10.0.0.5:8848/nacos/v1/ns/instance/list?serviceName=a": net/http: request canceled (Client.Timeout exceeded)'
        fields: {name: 'http://10.0.0.5:8848'}
      - line: 'Get "https://nacos.shop.lan/nacos/v1/cs/configs": net/http: TLS handshake timeout'
        fields: {name: 'https://nacos.shop.lan'}
  - id: reasons-about-clients.config-leader
    says: {en: 'the embedded database of the cluster has no leader (raft group nacos_config), so configurations cannot be read from it or changed', zh: '集群的内嵌数据库没有 leader（raft 组 nacos_config），无法从中读取或修改配置'}
    reason: '^.*The Raft Group \[nacos_config\] did not find the Leader node'
    trouble:
      severity: critical
      unless: [starting, disturbed]
      title: {en: 'the embedded database of the cluster has no leader (raft group nacos_config), so configurations cannot be read from it or changed', zh: '集群的内嵌数据库没有 leader（raft 组 nacos_config），无法从中读取或修改配置'}
      cause: {en: 'The election is not over yet, or most nodes are down or do not reach port 7848. At its start 3.x converts stored configurations and waits only a few seconds for a leader, so the start can fail although nothing is broken.', zh: '选主尚未完成，或多数节点未运行、7848 端口不通。3.x 启动时会迁移已有配置，且只等待 leader 几秒，因此即使一切正常也可能启动失败。'}
      remedy: {en: 'Start all nodes at the same time, and check that they have the same cluster.conf and reach each other: nc -vz NODE 7848. If a new cluster of 3.x fails at its start, set nacos.config.namespace.compatible.mode=false to skip the conversion. Do not delete data/protocol: in this mode it holds your configurations.', zh: '同时启动所有节点，确认 cluster.conf 一致且彼此互通：nc -vz 节点 7848。若是新建的 3.x 集群启动失败，设置 nacos.config.namespace.compatible.mode=false 跳过迁移。不要删除 data/protocol：该模式下配置数据保存在其中。'}
    source: {class: 'JRaftServer', versions: '>=1.3.0'}
    samples:
      - line: 'ConsistencyException: The Raft Group [nacos_config] did not find the Leader node'
  - id: reasons-about-clients.raft-leader-node
    says: {en: 'a raft group of Nacos has no leader', zh: 'Nacos 的某个 raft 组没有 leader'}
    reason: '^.*The Raft Group \[(?<name>\w{4,60})\] did not find the Leader node'
    trouble:
      severity: critical
      unless: [starting, disturbed]
      title: {en: 'the raft group {name} of Nacos has no leader, so nothing can be taken offline or changed', zh: 'Nacos 的 raft 组 {name} 没有 leader，无法执行下线或修改'}
      cause: {en: 'During a start the election may simply not be over. Later on, in a cluster, most nodes are down or do not reach port 7848. On a single server its address has usually changed (another network, a new container), and raft still waits for the old one.', zh: '启动期间可能只是选主尚未完成。若持续出现，集群中多为多数节点未运行或 7848 端口不通；单机多为 IP 变化（换了网络、重建了容器），而 raft 仍在等待旧地址。'}
      remedy: {en: 'Just after a start, wait a minute. In a cluster check that most nodes run and reach each other: nc -vz NODE 7848. Give each node a fixed address with nacos.inetutils.ip-address.', zh: '刚启动时请等待一分钟。集群请确认多数节点在运行且互通：nc -vz 节点 7848。用 nacos.inetutils.ip-address 固定各节点的地址。'}
      last-resort: {risk: raft-all, en: 'If logs/alipay-jraft.log shows old addresses', zh: '若 logs/alipay-jraft.log 中出现旧地址'}
      see: https://github.com/JavaLionLi/plus-doc
    source: {class: 'JRaftServer', versions: '>=1.4.0'}
    samples:
      - line: 'errMsg: do metadata operation failed ;caused: com.alibaba.nacos.consistency.exception.ConsistencyException: The Raft Group [naming_instance_metadata] did not find the Leader node;'
        fields: {name: 'naming_instance_metadata'}
  - id: reasons-about-clients.jsqlparser
    says: {en: 'MyBatis-Plus cannot parse an SQL statement of the application', zh: 'MyBatis-Plus 无法解析应用中的某条 SQL'}
    reason: '^.*(?:net\.sf\.jsqlparser\S{0,40}ParseException: Encountered|Failed to process, Error SQL:)'
    trouble:
      severity: warning
      title: {en: 'MyBatis-Plus cannot parse an SQL statement of the application', zh: 'MyBatis-Plus 无法解析应用中的某条 SQL'}
      cause: {en: 'Its interceptors for tenants, data permission and pages read every statement. They fail on a column named like a keyword, or on words that only one database knows. This has nothing to do with Nacos.', zh: '租户、数据权限、分页拦截器会解析每条 SQL，遇到与关键字同名的列或某种数据库特有的语法就会失败。与 Nacos 无关。'}
      remedy: {en: 'Put the column in backquotes at the line and column that the message names (MySQL), or exclude the mapper method with @InterceptorIgnore(tenantLine = "true", dataPermission = "true").', zh: '在提示的行列位置给列名加反引号（MySQL），或在该 Mapper 方法上使用 @InterceptorIgnore(tenantLine = "true", dataPermission = "true") 排除。'}
      see: https://github.com/JavaLionLi/plus-doc
    source: {class: 'MyBatis-Plus', versions: 'all'}
    samples:
      - line: 'Caused by: net.sf.jsqlparser.parser.ParseException: Encountered unexpected token: "desc" "DESC"'
      - line: 'com.baomidou.mybatisplus.core.exceptions.MybatisPlusException: Failed to process, Error SQL: SELECT id, desc FROM t'
  - id: reasons-about-clients.cpp-uncaught
    says: {en: 'a C++ program ended, as it did not catch an error of its Nacos client', zh: 'C++ 程序未捕获 Nacos 客户端的异常而退出'}
    reason: '^.*terminate called after throwing an instance of ''nacos::'
    trouble:
      severity: critical
      wraps: true
      title: {en: 'a C++ program ended, as it did not catch an error of its Nacos client', zh: 'C++ 程序未捕获 Nacos 客户端的异常而退出'}
      cause: {en: 'The client reported an error, and nothing in the program caught it. The next line, after "what():", says why.', zh: 'Nacos 客户端抛出异常，而程序没有捕获。下一行 what(): 之后是具体原因。'}
      remedy: {en: 'Fix what that line names. Put the calls of the client into try and catch.', zh: '按该行的提示处理，并用 try/catch 包住对客户端的调用。'}
    source: {class: 'nacos-sdk-cpp', versions: 'all'}
    samples:
      - line: 'terminate called after throwing an instance of ''nacos::NacosException'''
    refuses:
      - 'terminate called after throwing an instance of ''std::bad_alloc'''
  - id: reasons-about-clients.login-at-grpc
    says: {en: 'a form was sent to a port that does not take forms, such as the gRPC port of Nacos', zh: '表单被发往不接受表单的端口，例如 Nacos 的 gRPC 端口'}
    reason: '^.*Content-Type ''?application/x-www-form-urlencoded''? is not supported'
    trouble:
      severity: warning
      title: {en: 'a form was sent to a port that does not take forms, such as the gRPC port of Nacos', zh: '表单被发往不接受表单的端口，例如 Nacos 的 gRPC 端口'}
      cause: {en: 'Port 9848 speaks gRPC and does not accept forms. A proxy sends everything there, or the address of the server has that port. The password is not the problem.', zh: '9848 端口只支持 gRPC，不接受表单。可能是代理把所有请求都转到该端口，或服务端地址写成了该端口。与密码无关。'}
      remedy: {en: 'If it is the login of a Nacos client, write the address with port 8848; let a proxy forward /nacos/ to 8848, and its own port + 1000 as plain TCP to 9848. If it is a request to your application, send JSON with Content-Type: application/json.', zh: '若是 Nacos 客户端的登录请求，地址应使用 8848 端口；代理应把 /nacos/ 转发到 8848，把自身端口 + 1000 以 TCP 转发到 9848。若是发往应用的请求，请以 Content-Type: application/json 发送 JSON。'}
      unless: [unattributed]
      see: https://github.com/nacos-group/nacos-sdk-csharp/issues/339
    source: {class: 'GrpcServer', versions: '>=2.0.0'}
    samples:
      - line: 'login failed: Content-Type ''application/x-www-form-urlencoded'' is not supported'
      - line: 'Content-Type application/x-www-form-urlencoded is not supported'
  - id: reasons-about-clients.not-modified
    says: {en: 'nothing changed; the client logs that as an error', zh: '内容没有变化，客户端误记为错误'}
    reason: '^.*(?:Error \[304\]|http error, code=304|status code 304)'
    harmless: true
    trouble:
      severity: notice
      title: {en: 'nothing changed, and the client logs that as an error', zh: '内容没有变化，客户端误记为错误'}
      cause: {en: 'Status 304 means that the client has the newest content already.', zh: '状态码 304 表示客户端已是最新内容。'}
      remedy: {en: 'There is nothing to do. Update the client when a version without this line is out.', zh: '无需处理。待客户端发布修复版本后升级即可。'}
      see: https://github.com/nacos-group/nacos-sdk-python/issues/335
    source: {class: 'nacos-sdk-python', versions: 'all'}
    samples:
      - line: 'failed to invoke nacos config server : Error [304]: prompt data is up to date'
      - line: 'http error, code=304,msg=not modified'
      - line: 'unexpected status code 304'
  - id: reasons-about-clients.answer-lacks-field
    says: {en: 'the client cannot read an answer of the server: a field is missing', zh: '客户端无法解析服务端响应：缺少字段'}
    reason: '^.*(?:nacos_sdk.{0,2000}|serde.{0,200})missing field `(?<name>\w{1,40})`'
    trouble:
      severity: warning
      wraps: true
      title: {en: 'the client cannot read an answer of the server: it lacks the field "{name}"', zh: '客户端无法解析服务端响应：缺少字段 “{name}”'}
      cause: {en: 'The server did answer. It may have sent an error instead of the data, or its version may not fit this client.', zh: '服务端有响应，但返回的可能是错误而不是数据，也可能是版本与该客户端不匹配。'}
      remedy: {en: 'Read "errorCode" and "message" in the payload of the line: with 403, give the client a login. If the answer has no error, update the Nacos server to 2.1 or later, or take another version of the Rust client.', zh: '先看该行 payload 中的 errorCode 和 message：403 则为客户端配置账号。若响应中没有错误，把 Nacos 服务端升级到 2.1 或以上，或更换 Rust 客户端版本。'}
      see: https://github.com/nacos-group/nacos-sdk-rust/issues/256
    source: {class: 'nacos-sdk-rust', versions: 'all'}
    samples:
      - line: 'nacos_sdk::common::remote::grpc::message: payload {"resultCode":200} missing field `clusters` at line 1'
        fields: {name: 'clusters'}
      - line: 'serde_json::Error: missing field `clusters`'
        fields: {name: 'clusters'}
  - id: reasons-about-clients.scheme-as-host
    says: {en: 'the program takes "http" for the name of the host', zh: '程序把 http 当成了主机名'}
    reason: '^.*(?:UnknownHostException: |getaddrinfo ENOTFOUND )https?(?![\w./-])(?!:/)'
    trouble:
      severity: critical
      title: {en: 'the program takes "http" for the name of the host', zh: '程序把 http 当成了主机名'}
      cause: {en: 'The address begins with http:// where only a host is expected, or has it twice.', zh: '只需主机名的地方写了 http://，或写了两次。'}
      remedy: {en: 'Write the address as HOST:8848, without http://.', zh: '把地址写成 HOST:8848，不带 http://。'}
    source: {class: 'any client', versions: 'all'}
    samples:
      - line: 'java.net.UnknownHostException: http'
      - line: 'Error: getaddrinfo ENOTFOUND https'
    refuses:
      - 'java.net.UnknownHostException: http-shelf'
      - 'java.net.UnknownHostException: http://shelf'
  - id: reasons-about-clients.placeholder-as-host
    says: {en: 'an address still holds a placeholder', zh: '地址中仍有未替换的占位符'}
    reason: '^.*(?:UnknownHostException: |Invalid host or port: |Illegal character in authority at index \d{1,3}: \w{1,10}://)(?!\$\{MYSQL)(?<name>\$\{[\w.-]{1,80}\})'
    trouble:
      severity: critical
      title: {en: 'an address still holds the placeholder {name}', zh: '地址中仍有未替换的占位符 {name}'}
      cause: {en: 'Nothing gave {name} a value before the client connected.', zh: '客户端连接之前，{name} 没有得到取值。'}
      remedy: {en: 'Give it a value: in the environment of the process, in the local bootstrap.yml or application.yml, or in a configuration that the application loads. If it is the address of Nacos, it cannot come from Nacos.', zh: '为它赋值：可在进程的环境变量、本地的 bootstrap.yml、application.yml 或应用加载的配置中设置。若它是 Nacos 的地址，则不能来自 Nacos 中的配置。'}
    source: {class: 'any client', versions: 'all'}
    samples:
      - line: 'Invalid host or port: ${registry.host} 9848'
        fields: {name: '${registry.host}'}
      - line: 'java.net.UnknownHostException: ${REGISTRY_HOST}'
        fields: {name: '${REGISTRY_HOST}'}
      - line: 'java.net.URISyntaxException: Illegal character in authority at index 7: http://${registry.host}/nacos'
        fields: {name: '${registry.host}'}
    refuses:
      - 'java.net.UnknownHostException: ${MYSQL_SERVICE_HOST}'
  - id: reasons-about-clients.push-port
    says: {en: 'the Go client could not use one UDP port for pushes and tries another', zh: 'Go 客户端无法使用某个 UDP 推送端口，会改用其他端口'}
    reason: '^.*error listening \S{0,60}:\d{1,5}, ?err: ?listen udp'
    harmless: true
    trouble:
      severity: notice
      title: {en: 'the Go client could not use one UDP port for pushes and tries another', zh: 'Go 客户端无法使用某个 UDP 推送端口，会改用其他端口'}
      cause: {en: 'It picks the port at random, and this one was taken or reserved by the system. Even without such a port it asks for the lists regularly.', zh: '该端口是随机选取的，恰好已被占用或被系统保留。即使没有该端口，客户端也会定时拉取列表。'}
      remedy: {en: 'There is nothing to do.', zh: '无需处理。'}
    source: {class: 'nacos-sdk-go 1.x', versions: 'all'}
    samples:
      - line: 'error listening :55120,err:listen udp :55120: bind: An attempt was made to access a socket in a way forbidden by its access permissions.'
      - line: 'error listening :55121,err:listen udp :55121: bind: address already in use'
    refuses:
      - 'listen tcp 0.0.0.0:8848: bind: address already in use'
