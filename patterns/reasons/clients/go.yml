# Go programs: nacos-sdk-go and the frameworks that use it.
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
    before: [reasons-others-settings.client-old-names]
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
      - line: './main.go:14:17: undefined: constant.NewClientConfig'
        fields: {name: 'constant.NewClientConfig'}
      - line: './main.go:22:6: undefined: vo.NacosClientParam'
        fields: {name: 'vo.NacosClientParam'}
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
    before: [reasons-about-clients.dubbo-go-export]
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
  - id: reasons-about-clients.hertz-null-instance
    says: {en: 'the discovery of Hertz finds no instance of a service in Nacos', zh: 'Hertz 在 Nacos 中找不到某个服务的实例'}
    reason: '^.*null instance\. serviceName: (?<name>[^\s,]{1,200})'
    trouble:
      severity: critical
      topics: [nacos]
      title: {en: 'the discovery of Hertz finds no instance of {name} in Nacos', zh: 'Hertz 在 Nacos 中找不到 {name} 的实例'}
      cause: {en: 'The service is registered in another namespace, group or cluster, is not healthy, or the client was not given a namespace at all.', zh: '该服务注册在别的命名空间、分组或集群中，实例不健康，或客户端没有设置命名空间。'}
      remedy: {en: 'Look it up in the console. Give ClientConfig of server and client the same NamespaceId, and the same group and cluster by nacos.WithResolverGroup and nacos.WithResolverCluster.', zh: '在控制台查看该服务。服务端和客户端的 ClientConfig 使用相同的 NamespaceId，并用 nacos.WithResolverGroup 和 nacos.WithResolverCluster 设置相同的分组和集群。'}
      see: https://github.com/hertz-contrib/registry/issues/113
    source: {class: 'Hertz', versions: 'all'}
    samples:
      - line: '[Error] HERTZ: null instance. serviceName: hertz.test.demo, options: &{map[] true 0 0 0 0 {0 0 <nil>}}'
        fields: {name: 'hertz.test.demo'}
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
    before: [reasons-others-settings.kratos-format]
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
  - id: reasons-about-clients.go-endpoint
    before: [reasons-usual-tools.name-unknown]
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
      topics: [nacos]
      title: {en: 'Nacos has no configuration {name}', zh: 'Nacos 中没有配置 {name}'}
      cause: {en: 'The server answered, and has nothing under these three names.', zh: '服务端已响应，但这三项名称下没有配置。'}
      remedy: {en: 'Compare all three with the console, and publish it if it is missing. Use the id of the namespace, not its name; an extension such as .yaml is part of the dataId.', zh: '请与控制台逐项核对，若不存在则发布该配置。命名空间要用 id 而不是名称；.yaml 等扩展名是 dataId 的一部分。'}
    source: {class: 'nacos-sdk-go config_client', versions: 'all'}
    samples:
      - line: '[client.GetConfig] config not found, dataId: shop, group: dev, namespaceId: test.'
        fields: {name: 'shop, group: dev, namespaceId: test'}
  - id: reasons-about-clients.viper-remote
    before: [reasons-about-clients.webman-failed]
    says: {en: 'viper got no configuration from its remote source, and hides why', zh: 'viper 没有从远程配置源取得配置，且未说明原因'}
    reason: '^.*Remote Configurations Error: No Files Found'
    trouble:
      severity: critical
      wraps: true
      title: {en: 'viper got no configuration from its remote source, and hides why', zh: 'viper 没有从远程配置源取得配置，且未说明原因'}
      cause: {en: 'viper reports the same error for a wrong dataId, group or namespace, a refused login and a server that does not answer.', zh: 'dataId、group、namespace 错误、登录被拒绝或服务端无响应时，都会输出这一句。'}
      remedy: {en: '{on <3}Ask with curl "http://HOST:8848{path:read-config}?dataId=ID&group=DEFAULT_GROUP&tenant=NAMESPACE_ID".{/} {on >=3}Ask with curl "http://HOST:8848{path:read-config}?dataId=ID&groupName=DEFAULT_GROUP&namespaceId=NAMESPACE_ID".{/} If that answers, open nacos-sdk.log beside the program: it has the real error. The client also needs port 9848.', zh: '{on <3}手工请求 curl "http://主机:8848{path:read-config}?dataId=ID&group=DEFAULT_GROUP&tenant=命名空间ID"。{/}{on >=3}手工请求 curl "http://主机:8848{path:read-config}?dataId=ID&groupName=DEFAULT_GROUP&namespaceId=命名空间ID"。{/}若有返回，查看程序旁的 nacos-sdk.log，其中有真正的错误。客户端还需要 9848 端口。'}
      see: https://github.com/spf13/viper/issues/391
    source: {class: 'viper', versions: 'all'}
    samples:
      - line: 'Remote Configurations Error: No Files Found'
  - id: reasons-about-clients.go-http-timeout
    before: [reasons-others.silent]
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
  - id: reasons-about-clients.push-port
    before: [reasons-operating.port-reserved]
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
  - id: reasons-others-byhand.go-retry
    says: {en: 'the Go client got no usable answer from Nacos in three attempts', zh: 'Go 客户端三次请求 Nacos 均失败'}
    reason: '^.*(?:retry ?3 ?times request failed[!,]?(?:err=)?:? *$|retry\W{3}.{0,40}request failed!)'
    trouble:
      severity: warning
      topics: [nacos]
      wraps: true
      title: {en: 'the Go client got no usable answer from Nacos in three attempts', zh: 'Go 客户端三次请求 Nacos 均失败'}
      cause: {en: 'This line does not say why. Usually the address is wrong, a port is closed, or the login is missing.', zh: '该行没有说明原因。通常是地址有误、端口不通或缺少账号。'}
      remedy: {en: 'Check IpAddr and Port (the main port, 8848) of the ServerConfig, and that 8848 and 9848 answer from {this-host}. Then check Username, Password and NamespaceId (the id from the console, empty for "public"). In nacos-sdk.log in the LogDir of the client, "call domain error" has the reason.', zh: '检查 ServerConfig 的 IpAddr 和 Port（主端口 8848），并确认{this-host}能连通 8848 和 9848；再检查 用户名、密码和 NamespaceId（控制台中的 ID，public 留空）。具体原因见客户端 LogDir 下 nacos-sdk.log 中的 call domain error。'}
      see: https://github.com/nacos-group/nacos-sdk-go/issues/322
    source: {class: 'nacos-sdk-go', versions: '<2.0.0'}
    samples:
      - line: 'retry ... request failed!'
      - line: 'panic: RegisterServiceInstance failed!retry 3 times request failed!'
      - line: 'retry3times request failed,err='
  - id: reasons-others-byhand.sentinel-go
    says: {en: 'Sentinel in a Go program could not read its rules from Nacos', zh: 'Go 程序中的 Sentinel 无法从 Nacos 读取规则'}
    reason: '^.*Failed to (?:read the nacos data source when initialization|listen to the nacos data source), err: (?!.{0,600}(?:refused|timeout|not connected))'
    trouble:
      severity: warning
      topics: [nacos]
      wraps: true
      title: {en: 'Sentinel in a Go program could not read its rules from Nacos', zh: 'Go 程序中的 Sentinel 无法从 Nacos 读取规则'}
      cause: {en: 'There is no configuration with that dataId and group in the namespace, or the login may not read it.', zh: '命名空间中没有对应 dataId 和 group 的配置，或用户没有读取权限。'}
      remedy: {en: 'Create the rules in the console under exactly that group and dataId, as a JSON list, e.g. [] for no rules.', zh: '在控制台用完全一致的 group 和 dataId 创建规则，内容为 JSON 列表，没有规则时填 []。'}
    source: {class: 'sentinel-golang', versions: 'all'}
    samples:
      - line: 'Failed to read the nacos data source when initialization, err: config not found'
      - line: 'Failed to listen to the nacos data source, err: EOF'
    refuses:
      - 'Failed to listen to the nacos data source, err: dial tcp: connection refused'
      - 'Failed to listen to the nacos data source, err: dial tcp: i/o timeout'
      - 'Failed to listen to the nacos data source, err: client not connected, current status:STARTING'
  - id: reasons-others-go.error-response
    says: {en: 'a mistake of an old nacos-sdk-go ends the program when Nacos answers with an error', zh: '旧版 nacos-sdk-go 的缺陷：Nacos 返回错误时程序直接退出'}
    reason: '^.*interface conversion: rpc_response\.IResponse is \*rpc_response\.ErrorResponse'
    trouble:
      severity: critical
      topics: [nacos]
      title: {en: 'a bug in an old nacos-sdk-go ends the program when Nacos answers with an error', zh: '旧版 nacos-sdk-go 的缺陷：Nacos 返回错误时程序直接退出'}
      cause: {en: 'The server refused a request, often for a missing login or a wrong namespace, and this version of the client cannot read such an answer.', zh: '服务端拒绝了请求（常见为未登录或命名空间错误），而该版本的客户端无法解析错误响应。'}
      remedy: {en: 'Run: go get github.com/nacos-group/nacos-sdk-go/v2@latest. Then the real error is returned. Check Username, Password and NamespaceId in ClientConfig.', zh: '执行 go get github.com/nacos-group/nacos-sdk-go/v2@latest，升级后会返回真正的错误。再检查 ClientConfig 中的 NamespaceId、Username 和 Password。'}
      see: https://github.com/nacos-group/nacos-sdk-go/issues/616
    source: {class: 'nacos-sdk-go', versions: '2.x'}
    samples:
      - line: 'panic: interface conversion: rpc_response.IResponse is *rpc_response.ErrorResponse, not *rpc_response.InstanceResponse'
      - line: 'interface conversion: rpc_response.IResponse is *rpc_response.ErrorResponse, not *rpc_response.ConfigQueryResponse'
  - id: reasons-others-go.tls-file
    says: {en: 'the Go client cannot use a certificate file from its settings', zh: 'Go 客户端无法使用配置中的证书文件'}
    reason: '^.*(?:failed to load client certificate \(cert=|failed to (?:read CA file|parse CA certificates from) \"|credentials: failed to append certificates)'
    trouble:
      severity: critical
      title: {en: 'the Go client cannot use a certificate file from its settings', zh: 'Go 客户端无法使用配置中的证书文件'}
      cause: {en: 'The file does not exist, the program may not read it, or it is not a certificate in PEM form.', zh: '文件不存在、程序没有读取权限，或内容不是 PEM 格式的证书。'}
      remedy: {en: 'Check TLSCfg in ClientConfig: CaFile, CertFile and KeyFile are paths as the process sees them, in a container inside of it. Check a file: openssl x509 -in FILE -noout -subject', zh: '检查 ClientConfig 的 TLSCfg：CaFile、CertFile、KeyFile 要填进程能看到的路径（容器中为容器内路径）。用 openssl x509 -in 文件 -noout -subject 检查文件。'}
    source: {class: 'nacos-sdk-go', versions: '>=2.0.0'}
    samples:
      - line: 'failed to load client certificate (cert="/certs/client.crt", key="/certs/client.key"): open /certs/client.crt: no such file or directory'
      - line: 'failed to build TLS credentials: failed to read CA file "/certs/ca.crt": open /certs/ca.crt: no such file or directory'
      - line: 'failed to parse CA certificates from "/certs/ca.crt"'
      - line: 'credentials: failed to append certificates'
  - id: reasons-others-go.parameter-empty
    says: {en: 'a Go program calls the client without a necessary parameter', zh: 'Go 程序调用客户端时缺少必填参数'}
    reason: '^.*\[client\.(?<operation>\w{4,40})\] (?:param\.)?(?<name>\w{4,20}) can not be empty'
    trouble:
      severity: critical
      title: {en: 'the Go program calls {operation} without {name}', zh: 'Go 程序调用 {operation} 时没有传入 {name}'}
      cause: {en: 'The value is empty, often because the program''s own settings were not read or a field has another name there.', zh: '该值为空，常见原因是程序自身的配置没有读到，或字段名不一致。'}
      remedy: {en: 'Print the value before the call. A configuration needs DataId and Group, in vo.ConfigParam.', zh: '在调用前打印该值。读取配置需要在 vo.ConfigParam 中填写 DataId 和 Group。'}
    source: {class: 'nacos-sdk-go', versions: 'all'}
    samples:
      - line: '[client.GetConfig] param.dataId can not be empty'
        fields: {operation: 'GetConfig', name: 'dataId'}
      - line: 'panic: [client.PublishConfig] param.content can not be empty'
        fields: {operation: 'PublishConfig', name: 'content'}
      - line: '[client.ListenConfig] Group can not be empty'
        fields: {operation: 'ListenConfig', name: 'Group'}
  - id: reasons-others-go.service-name-empty
    says: {en: 'the Go program names no service', zh: 'Go 程序没有填写服务名'}
    reason: '^.*serviceName cannot be empty!'
    trouble:
      severity: critical
      title: {en: 'the Go program names no service', zh: 'Go 程序没有填写服务名'}
      cause: {en: 'ServiceName in the parameters is empty, often because the program''s own settings were not read.', zh: '参数中的 ServiceName 为空，常见原因是程序自身的配置没有读到。'}
      remedy: {en: 'Set ServiceName in vo.RegisterInstanceParam or vo.SelectInstancesParam, and print it before the call.', zh: '在 vo.RegisterInstanceParam 或 vo.SelectInstancesParam 中填写 ServiceName，并在调用前打印确认。'}
    source: {class: 'nacos-sdk-go', versions: 'all'}
    samples:
      - line: 'panic: RegisterServiceInstance failed!serviceName cannot be empty!'
      - line: 'serviceName cannot be empty!'
  - id: reasons-others-go.client-config-missing
    says: {en: 'the Go client was created without settings', zh: '创建 Go 客户端时没有传入配置'}
    reason: '^.*(?:\[client\.GetClientConfig\] invalid |\[checkConfigInfo\.GetClientConfig\] failed)'
    trouble:
      severity: critical
      title: {en: 'the Go client was created without settings', zh: '创建 Go 客户端时没有传入配置'}
      cause: {en: 'ClientConfig is missing in vo.NacosClientParam, or the map of an old program has other keys.', zh: 'vo.NacosClientParam 中缺少 ClientConfig，或旧写法的 map 键名错误。'}
      remedy: {en: 'Set both ClientConfig and ServerConfigs in the vo.NacosClientParam that clients.NewConfigClient gets. In the old form with a map the keys are "serverConfigs" and "clientConfig".', zh: '在传给 clients.NewConfigClient 的 vo.NacosClientParam 中同时设置 ClientConfig 和 ServerConfigs。旧的 map 写法键名为 serverConfigs 和 clientConfig。'}
    source: {class: 'nacos-sdk-go', versions: 'all'}
    samples:
      - line: 'panic: [client.GetClientConfig] invalid client config'
      - line: '[checkConfigInfo.GetClientConfig] failed'
  - id: reasons-others-go.failover
    says: {en: 'the Go client reads a configuration from a file on its own host, not from Nacos', zh: 'Go 客户端从本机文件而不是 Nacos 读取配置'}
    reason: '^.*(?<name>\S{1,200}) is using failover content!'
    trouble:
      severity: warning
      topics: [nacos]
      title: {en: '{name} comes from a file on the host of the program, not from Nacos', zh: '{name} 来自程序所在主机的文件，而不是 Nacos'}
      cause: {en: 'In the cache directory there is a file that ends in "_failover". It has priority over the server until it is removed, so changes in the console have no effect.', zh: '缓存目录中存在以 _failover 结尾的文件，它优先于服务端，因此控制台中的修改不会生效。'}
      remedy: {en: 'Find and delete it, then start the program again: find / -name "*_failover" 2>/dev/null', zh: '找到并删除它，然后重启程序：find / -name "*_failover" 2>/dev/null'}
    source: {class: 'nacos-sdk-go', versions: 'all'}
    samples:
      - line: 'public DEFAULT_GROUP orders.yaml is using failover content!'
        fields: {name: 'l'}
  - id: reasons-others-go.kms
    says: {en: 'the Go client cannot decrypt configurations whose name begins with "cipher-"', zh: 'Go 客户端无法解密以 cipher- 开头的配置'}
    reason: '^.*(?:create kms client failed|init kms\w{0,4} client failed|cannot find encryption plugin by dataId prefix)'
    trouble:
      severity: critical
      wraps: true
      title: {en: 'the Go client cannot decrypt configurations whose name begins with "cipher-"', zh: 'Go 客户端无法解密以 cipher- 开头的配置'}
      cause: {en: 'Such configurations need the key service (KMS) of Alibaba Cloud, and its settings are missing or wrong.', zh: '这类配置依赖阿里云 KMS，而客户端缺少 KMS 配置或配置错误。'}
      remedy: {en: 'Set OpenKMS: true, RegionId, AccessKey, SecretKey and KMSVersion in ClientConfig. Without KMS give the configuration a name that does not begin with "cipher-".', zh: '在 ClientConfig 中设置 OpenKMS: true、RegionId、AccessKey、SecretKey 和 KMSVersion。不使用 KMS 时，dataId 不要以 cipher- 开头。'}
    source: {class: 'nacos-sdk-go', versions: '>=2.1.0'}
    samples:
      - line: 'create kms client failed.'
      - line: 'init kmsV1 client failed with empty ak'
      - line: 'panic: init kms client failed. unknown kms version:KMSv9'
      - line: 'cannot find encryption plugin by dataId prefix'
  - id: reasons-others-go.log-rename
    says: {en: 'a Go program cannot start a new log file because the old one is in use', zh: 'Go 程序无法切换日志文件，因为旧文件正被占用'}
    reason: '^.*can''t rename log file: '
    trouble:
      severity: warning
      title: {en: 'a Go program cannot start a new log file because the old one is in use', zh: 'Go 程序无法切换日志文件，因为旧文件正被占用'}
      cause: {en: 'On Windows a file that is open cannot be renamed. Two clients or two programs write to the same nacos-sdk.log, or an editor holds it.', zh: 'Windows 不能重命名已打开的文件。可能有两个客户端或程序写同一个 nacos-sdk.log，或被编辑器打开。'}
      remedy: {en: 'Give each program its own LogDir in ClientConfig, and create one client for each namespace, not one for each call.', zh: '为每个程序设置各自的 LogDir，并且每个命名空间只创建一个客户端，不要每次调用都创建。'}
    source: {class: 'lumberjack, nacos-sdk-go', versions: 'all'}
    samples:
      - line: 'write error: can''t rename log file: rename log\nacos-sdk.log log\nacos-sdk-2026-01-05T10-00-00.000.log: The process cannot access the file because it is being used by another process.'
  - id: reasons-others-go.path-v2
    says: {en: 'the Go program imports version 2 of the Nacos client without "/v2"', zh: 'Go 程序导入 2.x 客户端时路径缺少 /v2'}
    reason: '^.*module declares its path as: github\.com/nacos-group/nacos-sdk-go/v2'
    trouble:
      severity: critical
      topics: [nacos]
      title: {en: 'the Go program imports version 2 of the Nacos client without "/v2"', zh: 'Go 程序导入 2.x 客户端时路径缺少 /v2'}
      cause: {en: 'Since 2.0 the path of the module ends in /v2.', zh: '从 2.0 起模块路径以 /v2 结尾。'}
      remedy: {en: 'Run: go get github.com/nacos-group/nacos-sdk-go/v2@latest, and add /v2 after nacos-sdk-go in all imports.', zh: '执行 go get github.com/nacos-group/nacos-sdk-go/v2@latest，并在所有 import 的 nacos-sdk-go 后加上 /v2。'}
    source: {class: 'Go modules', versions: 'all'}
    samples:
      - line: 'module declares its path as: github.com/nacos-group/nacos-sdk-go/v2'
  - id: reasons-others-go.package-missing
    says: {en: 'a package that the Go program imports is not in its go.mod', zh: 'go.mod 中缺少 Go 程序导入的包'}
    reason: '^.*(?:no required module provides package|missing go\.sum entry for module providing package|does not contain package) (?<name>github\.com/[\w./-]{1,150})'
    trouble:
      severity: critical
      title: {en: 'the Go program imports {name}, which is not in its go.mod', zh: 'Go 程序导入了 {name}，但 go.mod 中没有它'}
      cause: {en: 'The module was not fetched yet, or the path was written for another major version.', zh: '模块还没有下载，或路径对应的是另一个大版本。'}
      remedy: {en: 'Run: go get {name}, then go mod tidy. Programs for nacos-sdk-go 2 need "/v2" in the path.', zh: '执行 go get {name}，再执行 go mod tidy。使用 nacos-sdk-go 2 时路径中要有 /v2。'}
    source: {class: 'Go modules', versions: 'all'}
    samples:
      - line: 'main.go:9:2: no required module provides package github.com/nacos-group/nacos-sdk-go/v2/clients; to add it:'
        fields: {name: 'github.com/nacos-group/nacos-sdk-go/v2/clients'}
      - line: 'main.go:9:2: missing go.sum entry for module providing package github.com/nacos-group/nacos-sdk-go/v2/vo (imported by demo); to add:'
        fields: {name: 'github.com/nacos-group/nacos-sdk-go/v2/vo'}
      - line: 'go: module github.com/nacos-group/nacos-sdk-go@latest found (v1.1.5), but does not contain package github.com/nacos-group/nacos-sdk-go/v2/clients'
        fields: {name: 'github.com/nacos-group/nacos-sdk-go/v2/clients'}
  - id: reasons-others-go.go-too-old
    says: {en: 'a module needs a newer Go', zh: '依赖模块需要更新的 Go 版本'}
    reason: '^.*(?<name>[\w./-]{4,150}@v[\w.+-]{1,40}) requires go >= (?<version>[\d.]{3,8})'
    trouble:
      severity: critical
      title: {en: '{name} needs Go {version} or later', zh: '{name} 需要 Go {version} 及以上'}
      cause: {en: 'The Go that builds the program is older, and it is not allowed to fetch a newer one by itself.', zh: '当前编译使用的 Go 较旧，且没有自动下载新版本。'}
      remedy: {en: 'Install Go {version}, in a Dockerfile FROM golang:{version}. Or take an older version of the module with go get MODULE@VERSION.', zh: '安装 Go {version}，Dockerfile 中使用 FROM golang:{version}；或用 go get 模块@版本 换成较旧的版本。'}
    source: {class: 'Go', versions: 'all'}
    samples:
      - line: 'go: github.com/nacos-group/nacos-sdk-go/v2@v2.3.5 requires go >= 1.21 (running go 1.20.5; GOTOOLCHAIN=local)'
        fields: {name: 'o/v2@v2.3.5', version: '1.21'}
  - id: reasons-others-go.go-proxy
    says: {en: 'Go cannot fetch modules: its module server is not reachable from here', zh: 'Go 无法下载模块：本机无法访问官方模块代理'}
    reason: '^.*(?:proxy|sum)\.golang\.org/\S{1,300}: (?!404|410|not found)'
    trouble:
      severity: critical
      title: {en: 'Go cannot fetch modules: its module server is not reachable from here', zh: 'Go 无法下载模块：本机无法访问官方模块代理'}
      cause: {en: 'proxy.golang.org and sum.golang.org are often blocked or slow in mainland China and in company networks.', zh: '在中国大陆或公司内网，proxy.golang.org 和 sum.golang.org 经常无法访问或很慢。'}
      remedy: {en: 'Run: go env -w GOPROXY=https://goproxy.cn,direct. In a Dockerfile: ENV GOPROXY=https://goproxy.cn,direct before "go mod download".', zh: '执行 go env -w GOPROXY=https://goproxy.cn,direct。Dockerfile 中在 go mod download 之前加 ENV GOPROXY=https://goproxy.cn,direct。'}
    source: {class: 'Go', versions: 'all'}
    samples:
      - line: 'go: github.com/nacos-group/nacos-sdk-go/v2@v2.3.5: Get "https://proxy.golang.org/github.com/nacos-group/nacos-sdk-go/v2/@v/v2.3.5.mod": EOF'
      - line: 'github.com/nacos-group/nacos-sdk-go/v2@v2.3.5: verifying module: github.com/nacos-group/nacos-sdk-go/v2@v2.3.5: Get "https://sum.golang.org/lookup/github.com/nacos-group/nacos-sdk-go/v2@v2.3.5": net/http: TLS handshake timeout'
    refuses:
      - 'reading https://proxy.golang.org/github.com/demo/orders/@v/v1.0.0.mod: 404 Not Found'
      - 'reading https://proxy.golang.org/github.com/demo/orders/@v/v1.0.0.mod: 410 Gone'
      - 'https://proxy.golang.org/github.com/demo/orders/@v/v1.0.0.mod: not found'
  - id: reasons-others-go.ambiguous
    says: {en: 'two modules contain the same Go package', zh: '两个模块包含同一个 Go 包'}
    reason: '^.*ambiguous import: found package (?<name>[\w./-]{4,150}) in multiple modules'
    trouble:
      severity: critical
      title: {en: 'two modules contain the package {name}', zh: '两个模块都包含包 {name}'}
      cause: {en: 'One of them is an old version from before the package was moved. The lines below name both.', zh: '其中一个是包迁移之前的旧版本，下面几行列出了两个模块。'}
      remedy: {en: 'Update the older of the two, for genproto: go get google.golang.org/genproto@latest, then go mod tidy.', zh: '升级其中较旧的一个，genproto 的情况执行 go get google.golang.org/genproto@latest，再执行 go mod tidy。'}
    source: {class: 'Go', versions: 'all'}
    samples:
      - line: 'main.go:4:2: ambiguous import: found package google.golang.org/genproto/googleapis/rpc/status in multiple modules:'
        fields: {name: 'google.golang.org/genproto/googleapis/rpc/status'}
  - id: reasons-others-go.generated-newer
    says: {en: 'generated Go code needs a newer grpc or protobuf than go.mod names', zh: '生成的 Go 代码需要比 go.mod 中更新的 grpc 或 protobuf'}
    reason: '^.*undefined: grpc\.(?:SupportPackageIsVersion\d|ClientConnInterface|ServiceRegistrar|StaticMethod)'
    trouble:
      severity: critical
      title: {en: 'generated Go code needs a newer grpc or protobuf than go.mod names', zh: '生成的 Go 代码需要比 go.mod 中更新的 grpc 或 protobuf'}
      cause: {en: 'protoc-gen-go or protoc-gen-go-grpc is newer than the library with which the program is built.', zh: 'protoc-gen-go 或 protoc-gen-go-grpc 比程序依赖的库更新。'}
      remedy: {en: 'Run: go get google.golang.org/grpc@latest google.golang.org/protobuf@latest, then go mod tidy.', zh: '执行 go get google.golang.org/grpc@latest google.golang.org/protobuf@latest，再执行 go mod tidy。'}
    source: {class: 'protobuf, grpc-go', versions: 'all'}
    samples:
      - line: 'api/orders_grpc.pb.go:20:11: undefined: grpc.SupportPackageIsVersion9'
      - line: 'undefined: grpc.ClientConnInterface'
      - line: 'undefined: grpc.ServiceRegistrar'
      - line: 'undefined: grpc.StaticMethod'
  - id: reasons-others-go.go-zero-address
    says: {en: 'go-zero cannot read the address of Nacos or its own listening address', zh: 'go-zero 无法解析 Nacos 地址或自身的监听地址'}
    reason: '^.*(?:Wrong nacos URL|failed parsing address error: )'
    trouble:
      severity: critical
      topics: [nacos]
      title: {en: 'go-zero cannot read the address of Nacos or its own listening address', zh: 'go-zero 无法解析 Nacos 地址或自身的监听地址'}
      cause: {en: 'The target does not start with nacos://, or ListenOn in the settings has no port.', zh: 'Target 不是 nacos:// 形式，或配置中的 ListenOn 没有端口。'}
      remedy: {en: 'Write Target: nacos://USER:***@nacos.example:8848/SERVICE?namespaceid=ID&timeout=5000s and ListenOn: 0.0.0.0:8080. Special characters in the password are written as %XX.', zh: 'Target 写作 nacos://用户:***@nacos.example:8848/服务名?namespaceid=ID&timeout=5000s，ListenOn 写作 0.0.0.0:8080。密码中的特殊字符要写成 %XX。'}
    source: {class: 'zero-contrib', versions: 'all'}
    samples:
      - line: 'panic: Wrong nacos URL: parse "nacos://nacos:p%ss@10.0.0.2:8848/orders.rpc": invalid URL escape "%ss"'
      - line: 'failed parsing address error: address 8080: missing port in address'
      - line: 'panic: failed parsing address error: parse "0.0.0.0": missing port'
    refuses:
      - 'Malformed URL'
  - id: reasons-others-go.kratos-name
    says: {en: 'the Kratos application has no name, so it cannot register in Nacos', zh: 'Kratos 应用没有名称，无法注册到 Nacos'}
    reason: '^.*kratos/nacos: ServiceInstance\.Name can not be empty'
    trouble:
      severity: critical
      topics: [nacos]
      title: {en: 'the Kratos application has no name, so it cannot register in Nacos', zh: 'Kratos 应用没有名称，无法注册到 Nacos'}
      cause: {en: 'kratos.Name is not set. In the template of Kratos the name comes from the build: -ldflags "-X main.Name=...".', zh: '没有设置 kratos.Name。Kratos 模板的名称在编译时由 -ldflags "-X main.Name=..." 传入。'}
      remedy: {en: 'Set it in the code: kratos.Name("orders"), or build with go build -ldflags "-X main.Name=orders" ./...', zh: '在代码中设置 kratos.Name("orders")，或用 go build -ldflags "-X main.Name=orders" ./... 编译。'}
    source: {class: 'Kratos', versions: 'all'}
    samples:
      - line: 'panic: kratos/nacos: ServiceInstance.Name can not be empty'
  - id: reasons-others-go.kratos-watcher
    says: {en: 'Kratos got no answer from Nacos about a service in time', zh: 'Kratos 没有在规定时间内从 Nacos 得到服务信息'}
    reason: '^.*discovery create watcher overtime'
    trouble:
      severity: warning
      topics: [nacos]
      title: {en: 'Kratos got no answer from Nacos about a service in time', zh: 'Kratos 没有在规定时间内从 Nacos 得到服务信息'}
      cause: {en: 'The subscription hangs: Nacos is not reached, the login is refused, the service has no instance, or this nacos-sdk-go does not fit the registry of Kratos.', zh: '订阅卡住：连不上 Nacos、登录被拒、服务没有实例，或 nacos-sdk-go 的版本与 Kratos 的注册插件不配套。'}
      remedy: {en: 'Read nacos-sdk.log in the LogDir of the client. Test nc -vz HOST 8848, and 9848 for SDK v2. Check that the service is in the console. If all is well, use the nacos-sdk-go that go.mod of the Kratos registry names; 1.0.9 has worked where 1.1.4 hung.', zh: '查看客户端 LogDir 中的 nacos-sdk.log。执行 nc -vz HOST 8848（SDK v2 还需 9848），并确认控制台中有该服务。若都正常，改用 Kratos 注册插件 go.mod 中指定的 nacos-sdk-go 版本；曾有 1.1.4 卡住而 1.0.9 正常的情况。'}
    source: {class: 'Kratos', versions: 'all'}
    samples:
      - line: 'panic: discovery create watcher overtime'
  - id: reasons-others-go.kitex-no-instance
    says: {en: 'Kitex finds no healthy instance of a service in Nacos', zh: 'Kitex 在 Nacos 中找不到服务的健康实例'}
    reason: '^.*no instance remains for (?<name>[\w.@:/-]{1,150})'
    trouble:
      severity: warning
      topics: [nacos]
      title: {en: 'Kitex finds no healthy instance of {name} in Nacos', zh: 'Kitex 在 Nacos 中找不到 {name} 的健康实例'}
      cause: {en: 'The service is registered under another name, group, cluster or namespace, or all its instances are unhealthy or offline. Without options Kitex looks in DEFAULT_GROUP and the cluster DEFAULT.', zh: '服务注册在其他名称、分组、集群或命名空间下，或实例都不健康、已下线。Kitex 默认查找 DEFAULT_GROUP 和 DEFAULT 集群。'}
      remedy: {en: 'Look up {name} in the console. Give registry and resolver the same group and cluster (WithGroup, WithCluster) and clients of the same NamespaceId.', zh: '在控制台查找 {name}。注册端与调用端使用相同的分组和集群（WithGroup、WithCluster），以及相同 NamespaceId 的客户端。'}
    source: {class: 'Kitex', versions: 'all'}
    samples:
      - line: 'service discovery error: no instance remains for orders'
        fields: {name: 'orders'}
      - line: 'panic: no instance remains for example.orders'
        fields: {name: 'example.orders'}
  - id: reasons-others-go.registry-info
    says: {en: 'Kitex or Hertz registers without a name or an address', zh: 'Kitex 或 Hertz 注册时缺少名称或地址'}
    reason: '^.*registry\.Info (?<name>ServiceName|GetAddr|Addr) can not be empty'
    trouble:
      severity: critical
      title: {en: 'the Kitex or Hertz server registers without {name}', zh: 'Kitex 或 Hertz 服务注册时缺少 {name}'}
      cause: {en: 'The option for the name or the address of the server is missing.', zh: '没有设置服务名或服务地址的选项。'}
      remedy: {en: 'Kitex: set ServiceName with server.WithServerBasicInfo, and the address with server.WithServiceAddr. Hertz: set ServiceName and Addr in the registry.Info that server.WithRegistry gets.', zh: 'Kitex：用 server.WithServerBasicInfo 设置 ServiceName，用 server.WithServiceAddr 设置地址。Hertz：在传给 server.WithRegistry 的 registry.Info 中填写 ServiceName 和 Addr。'}
    source: {class: 'Kitex, Hertz', versions: 'all'}
    samples:
      - line: 'registry.Info ServiceName can not be empty'
        fields: {name: 'ServiceName'}
      - line: 'HERTZ: *registry.Info GetAddr can not be empty'
        fields: {name: 'GetAddr'}
      - line: 'registry.Info Addr can not be empty'
        fields: {name: 'Addr'}
  - id: reasons-others-go.registry-address
    says: {en: 'Kitex or Hertz cannot read the address under which it should register', zh: 'Kitex 或 Hertz 无法解析要注册的地址'}
    reason: '^.*parse registry info (?:addr|port) error: '
    trouble:
      severity: critical
      title: {en: 'Kitex or Hertz cannot read the address under which it should register', zh: 'Kitex 或 Hertz 无法解析要注册的地址'}
      cause: {en: 'The address is not in the form host:port, or the port is not a number.', zh: '地址不是 host:port 形式，或端口不是数字。'}
      remedy: {en: 'Give it as utils.NewNetAddr("tcp", "10.0.0.7:8888"), with an address that callers can reach, not 0.0.0.0.', zh: '写作 utils.NewNetAddr("tcp", "10.0.0.7:8888")，使用调用方能访问的地址，不要用 0.0.0.0。'}
    source: {class: 'Kitex, Hertz', versions: 'all'}
    samples:
      - line: 'parse registry info addr error: address 8888: missing port in address'
      - line: 'parse registry info port error: strconv.Atoi: parsing "http": invalid syntax'
  - id: reasons-others-go.no-ipv4
    says: {en: 'the program finds no IPv4 address of its own host to register', zh: '程序找不到本机可注册的 IPv4 地址'}
    reason: '^.*(?:not found ipv4 address|no valid non-loopback IPv4 interface found)'
    trouble:
      severity: critical
      title: {en: 'the program finds no IPv4 address of its own host to register', zh: '程序找不到本机可注册的 IPv4 地址'}
      cause: {en: 'The host has only the address 127.0.0.1 or only IPv6, e.g. without a network or in a container without one.', zh: '主机只有 127.0.0.1 或只有 IPv6，例如没有联网或容器没有网络。'}
      remedy: {en: 'Check what exists: ip -4 addr. Then name the address in the program itself, as "ip" of the instance.', zh: '用 ip -4 addr 查看，然后在程序中直接指定实例的 ip。'}
    source: {class: 'Kitex, nacos-sdk-python', versions: 'all'}
    samples:
      - line: 'panic: not found ipv4 address'
      - line: 'v2.nacos.common.nacos_exception.NacosException: Error [-403]: no valid non-loopback IPv4 interface found'
  - id: reasons-others-go.log-sync
    says: {en: 'the Go program could not flush its console output; this is harmless', zh: 'Go 程序刷新控制台输出失败，可以忽略'}
    reason: '^.*sync /dev/(?:stdout|stderr): (?:invalid argument|inappropriate ioctl)'
    trouble:
      severity: info
      title: {en: 'the Go program could not flush its console output; this is harmless', zh: 'Go 程序刷新控制台输出失败，可以忽略'}
      cause: {en: 'The log library asks the system to sync the console, and a console does not support that.', zh: '日志库要求系统对控制台执行 sync，而控制台不支持该操作。'}
      remedy: {en: 'There is nothing to do.', zh: '无需处理。'}
    source: {class: 'zap', versions: 'all'}
    samples:
      - line: 'sync /dev/stdout: invalid argument'
      - line: 'sync /dev/stderr: inappropriate ioctl for device'
  - id: reasons-others-go.kratos-cancelled
    says: {en: 'Kratos is stopping', zh: 'Kratos 正在停止'}
    reason: '^.*watcher''s ctx cancel : context canceled'
    trouble:
      severity: info
      wraps: true
      title: {en: 'Kratos is stopping', zh: 'Kratos 正在停止'}
      cause: {en: 'That is normal when somebody stops it. When one part of the application cannot start, e.g. because its port is taken, all others are stopped and say this, too.', zh: '手动停止时属正常。应用的某一部分启动失败（例如端口被占用）时，其余部分也会被停止并输出该行。'}
      remedy: {en: 'Look for "panic" or "listen tcp" in the lines around it.', zh: '查看附近的 panic 或 listen tcp 行。'}
    source: {class: 'Kratos', versions: 'all'}
    samples:
      - line: 'INFO msg=watcher''s ctx cancel : context canceled'
  - id: reasons-others-go.empty-config
    says: {en: 'the configuration that the Go client asked for is empty or does not exist', zh: 'Go 客户端读取的配置为空或不存在'}
    reason: '^.*failed to delete config file,cache:\S{0,300}[/\\](?<name>[^\s/\\@]{1,200})@@'
    trouble:
      severity: notice
      title: {en: 'the configuration {name} is empty or does not exist', zh: '配置 {name} 为空或不存在'}
      cause: {en: 'The server answered, but without content, so the client tried to remove its copy. It had no copy, which is harmless.', zh: '服务端有响应但内容为空，客户端因此删除本地缓存；缓存文件不存在这一点可以忽略。'}
      remedy: {en: 'Look for {name} in the console: the group has to be the same, and NamespaceId is the id of the namespace, empty for "public".', zh: '在控制台查找 {name}：分组必须一致，NamespaceId 填命名空间 ID，public 留空。'}
      see: https://github.com/nacos-group/nacos-sdk-go/issues/601
    source: {class: 'nacos-sdk-go', versions: '>=2.0.0'}
    samples:
      - line: 'failed to delete config file,cache:tmp/cache\config\orders.yaml@@SHOP@@dev'
        fields: {name: 'orders.yaml'}
      - line: '2026-01-05T10:00:00.000+0800	ERROR	cache/disk_cache.go:86	failed to delete config file,cache:/tmp/nacos/cache/config/orders.yaml@@DEFAULT_GROUP@@dev ,value: ,err:remove /tmp/nacos/cache/config/orders.yaml@@DEFAULT_GROUP@@dev: no such file or directory'
        fields: {name: 'orders.yaml'}
  - id: reasons-others-go.symlink
    says: {en: 'the Go client cannot make a link for its log file on Windows', zh: 'Go 客户端无法在 Windows 上为日志文件创建链接'}
    reason: '^.*(?:failed to create new symlink: |A required privilege is not held by the client)'
    trouble:
      severity: warning
      title: {en: 'the Go client cannot make a link for its log file on Windows', zh: 'Go 客户端无法在 Windows 上为日志文件创建链接'}
      cause: {en: 'Windows allows that only to administrators or in developer mode. Old versions of nacos-sdk-go need it.', zh: 'Windows 只允许管理员或在开发者模式下创建链接，而旧版 nacos-sdk-go 需要它。'}
      remedy: {en: 'Run: go get github.com/nacos-group/nacos-sdk-go/v2@latest. Until then start the program as administrator.', zh: '执行 go get github.com/nacos-group/nacos-sdk-go/v2@latest；或暂时以管理员身份启动程序。'}
      see: https://github.com/nacos-group/nacos-sdk-go/issues/293
    source: {class: 'nacos-sdk-go', versions: '<2.1.0'}
    samples:
      - line: 'failed to rotate: failed to create new symlink: symlink E:\demo\log\nacos-sdk.log-202601050800 E:\demo\log\nacos-sdk.log-202601050800_symlink: Access is denied.'
      - line: 'error: A required privilege is not held by the client.'
  - id: reasons-others-go.redo
    says: {en: 'the client lost its connection to Nacos and will register again', zh: '客户端与 Nacos 断开连接，将重新注册'}
    reason: '^.*[Gg]rpc connection disconnect, mark to redo'
    trouble:
      severity: info
      topics: [nacos]
      title: {en: 'the client lost its connection to Nacos and will register again', zh: '客户端与 Nacos 断开连接，将重新注册'}
      cause: {en: 'That is normal when a server restarts, though it may be written as an error.', zh: '服务端重启时属正常，虽然可能以 ERROR 级别输出。'}
      remedy: {en: 'If "connected" or "redo" with success follows, the client has recovered. If it then still misses instances or changes, restart it and upgrade its SDK. If nothing follows, try nc -vz HOST 9848 (main port + 1000) from the host of the program.', zh: '若随后出现 connected 或 redo 成功，说明客户端已恢复。若此后仍收不到实例或变更，请重启客户端并升级其 SDK。若没有后续日志，在程序所在主机执行 nc -vz HOST 9848（主端口 + 1000）。'}
    source: {class: 'nacos-sdk-go, nacos-sdk-csharp', versions: '>=2.0.0', basis: log}
    samples:
      - line: '2026-01-05T03:34:20.224Z    ERROR   naming_grpc/naming_redo_service.go:156  Grpc connection disconnect, mark to redo'
      - line: 'Grpc connection disconnect, mark to redo'
  - id: reasons-others-go.two-majors
    says: {en: 'the program mixes nacos-sdk-go v1 and v2', zh: '程序混用了 nacos-sdk-go v1 和 v2'}
    reason: '^.*cannot use .{1,300}I(?:Naming|Config)Client\b.{0,200} as .{0,120}I(?:Naming|Config)Client\b'
    trouble:
      severity: critical
      title: {en: 'the program mixes nacos-sdk-go v1 and v2', zh: '程序混用了 nacos-sdk-go v1 和 v2'}
      cause: {en: 'Both have types of the same name. Your code imports one, the plugin of your framework the other.', zh: '两者的类型同名。你的代码导入了其中一个，框架的插件使用另一个。'}
      remedy: {en: 'See "go mod graph | grep nacos-sdk-go". Import the one that the plugin uses (with or without /v2), or take its release for v2.', zh: '执行 go mod graph | grep nacos-sdk-go。导入插件所用的那个（带或不带 /v2），或换用支持 v2 的插件版本。'}
    source: {class: 'Go', versions: 'all'}
    samples:
      - line: 'cannot use c (variable of type naming_client.INamingClient) as naming_client.INamingClient value'
      - line: 'cannot use c (variable of type config_client.IConfigClient) as config_client.IConfigClient value'
  - id: reasons-others-go.atomic-32
    says: {en: 'a Go library does not run on a 32-bit system', zh: '某个 Go 库无法在 32 位系统上运行'}
    reason: '^.*unaligned 64-bit atomic operation'
    trouble:
      severity: critical
      title: {en: 'a Go library does not run on a 32-bit system', zh: '某个 Go 库无法在 32 位系统上运行'}
      cause: {en: 'A 64-bit counter is not aligned there, which is a bug of the library below "goroutine".', zh: '其中的 64 位计数器没有对齐，这是 goroutine 下方所指库的缺陷。'}
      remedy: {en: 'Build for 64 bits (go env GOARCH should say amd64 or arm64), or upgrade that library.', zh: '按 64 位构建（go env GOARCH 应为 amd64 或 arm64），或升级该库。'}
    source: {class: 'Go', versions: 'all'}
    samples:
      - line: 'panic: unaligned 64-bit atomic operation'
  - id: reasons-others-go.host-misspelt
    says: {en: 'the address of the server has a character that no host name has', zh: '服务端地址中含有主机名不允许的字符'}
    reason: '^.*\binvalid character "[^"]{1,4}" in host name'
    trouble:
      severity: warning
      title: {en: 'the address of the server has a blank or another character that no host name has', zh: '服务端地址中含有空格或其他主机名不允许的字符'}
      cause: {en: 'Go refuses the URL before it connects, so no request reaches Nacos. Blanks often come from an environment variable or a file of settings.', zh: 'Go 在连接之前就拒绝了该 URL，请求没有到达 Nacos。空格常来自环境变量或配置文件。'}
      remedy: {en: 'Write only the host name or IP into IpAddr of the ServerConfig: no blanks and no quotes.', zh: 'ServerConfig 的 IpAddr 只写主机名或 IP，不要带空格或引号。'}
    source: {class: 'net/url', versions: 'all'}
    samples:
      - line: 'parse "http://10.0.0.1 :8848/nacos/v1/cs/configs": invalid character " " in host name'
  - id: reasons-others.go-names-clash
    says: {en: 'two packages of a Go program define the same protobuf name', zh: 'Go 程序中有两个包定义了相同的 protobuf 名称'}
    reason: '^.*proto: (?:file|message) .{1,200}(?:has a name conflict over|is already registered)'
    trouble:
      severity: critical
      title: {en: 'two packages of a Go program define the same protobuf name', zh: 'Go 程序中有两个包定义了相同的 protobuf 名称'}
      cause: {en: 'The lines below name both. Often one is nacos-sdk-go 2.x, whose messages are called Payload and Metadata without a package, and the other is a .proto file of your own.', zh: '下面几行指出了是哪两个。常见的是 nacos-sdk-go 2.x（消息名为 Payload 和 Metadata，没有 package）与自己的 .proto 文件冲突。'}
      remedy: {en: 'Write a "package" line into your own .proto file and generate its code again. Until then start the program with GOLANG_PROTOBUF_REGISTRATION_CONFLICT=warn.', zh: '在自己的 .proto 文件中加上 package 并重新生成代码。临时办法：启动前设置环境变量 GOLANG_PROTOBUF_REGISTRATION_CONFLICT=warn。'}
      see: https://github.com/nacos-group/nacos-sdk-go/issues/847
    source: {class: 'protobuf of Go, nacos-sdk-go', versions: 'all'}
    samples:
      - line: 'panic: proto: file "api/proto/nacos_grpc_service.proto" has a name conflict over Payload'
      - line: 'panic: proto: message Payload is already registered'
  - id: reasons-others.go-map-shared
    says: {en: 'a Go program ended because two goroutines used one map at once', zh: '两个 goroutine 同时读写同一个 map，Go 程序退出'}
    reason: '^.*fatal error: concurrent map (?:read and map write|writes|iteration and map write)'
    trouble:
      severity: critical
      title: {en: 'a Go program ended because two goroutines used one map at once', zh: '两个 goroutine 同时读写同一个 map，Go 程序退出'}
      cause: {en: 'Either the program itself or a library does it. nacos-sdk-go up to 2.3.5 does it when several clients are closed at the same time.', zh: '可能是程序自身，也可能是依赖库。nacos-sdk-go 2.3.5 及以前在同时关闭多个客户端时会这样。'}
      remedy: {en: 'The first lines below "goroutine" show where it failed. If it is in nacos-sdk-go, close the clients one after the other, or update to a version after 2.3.5. In your own code put a lock around the map.', zh: '“goroutine” 下面的前几行指出了位置。若在 nacos-sdk-go 中，请逐个关闭客户端，或升级到 2.3.5 之后的版本；若在自己的代码中，请给 map 加锁。'}
      see: https://github.com/nacos-group/nacos-sdk-go/issues/861
    source: {class: 'Go', versions: 'all'}
    samples:
      - line: 'fatal error: concurrent map writes'
      - line: 'fatal error: concurrent map read and map write'
      - line: 'fatal error: concurrent map iteration and map write'
  - id: reasons-others.go-nil
    before: [reasons-others.apisix-fetch]
    says: {en: 'a Go program ended because it used an object that does not exist', zh: 'Go 程序使用了空指针而退出'}
    reason: '^.*panic: runtime error: invalid memory address or nil pointer dereference'
    trouble:
      severity: critical
      wraps: true
      title: {en: 'a Go program ended because it used an object that does not exist', zh: 'Go 程序使用了空指针而退出'}
      cause: {en: 'A bug in the program. Right at its start, it often goes on without checking the error of a Nacos client that could not be created.', zh: '程序存在缺陷。若发生在刚启动时，多是创建 Nacos 客户端失败，而程序没有检查返回的 err。'}
      remedy: {en: 'The first call below "goroutine" shows whose code failed. If it is a library or a program of others, upgrade that, or report the trace there. If it is yours, check err after clients.NewNamingClient and clients.NewConfigClient: it says what is wrong.', zh: '“goroutine” 下面的第一个调用指出了是谁的代码出错。若是依赖库或他人的程序，请升级或向其反馈该堆栈。若是自己的代码，检查 clients.NewNamingClient 和 clients.NewConfigClient 返回的 err，其中有真正的原因。'}
    source: {class: 'Go', versions: 'all'}
    samples:
      - line: 'panic: runtime error: invalid memory address or nil pointer dereference'
  - id: reasons-others.go-too-often
    says: {en: 'a Go program asks for the same configuration too often', zh: 'Go 程序读取同一配置过于频繁'}
    reason: '^.*ConfigQueryRequest is limited'
    trouble:
      severity: warning
      title: {en: 'a Go program asks for the same configuration too often', zh: 'Go 程序读取同一配置过于频繁'}
      cause: {en: 'nacos-sdk-go lets through five requests a second for each configuration and refuses the others itself.', zh: 'nacos-sdk-go 对每个配置每秒只放行 5 次请求，其余由客户端自身拒绝。'}
      remedy: {en: 'Read the configuration once, keep it, and let ListenConfig notify you of changes.', zh: '只读取一次并保存在内存中，用 ListenConfig 接收变更。'}
    source: {class: 'nacos-sdk-go', versions: '>=2.0.0'}
    samples:
      - line: 'get config from server error:ConfigQueryRequest is limited, dataId=app, group=DEFAULT_GROUP'
  - id: reasons-others.go-zero
    says: {en: 'go-zero finds no running instance of a service', zh: 'go-zero 找不到服务的可用实例'}
    reason: '^.*make sure rpc service \\{0,3}\"(?<name>[^\"\\]{1,200})'
    trouble:
      severity: warning
      topics: [nacos]
      title: {en: 'go-zero finds no running instance of {name}', zh: 'go-zero 找不到服务 {name} 的可用实例'}
      cause: {en: 'Nothing is registered under this name, group and namespace, or the address that is there cannot be reached from here.', zh: '该名称、分组和命名空间下没有实例，或注册的地址从本机无法访问。'}
      remedy: {en: 'Compare with the console. Target is nacos://nacos.example:8848/SERVICE?namespaceid=ID, and the program has to import github.com/zeromicro/zero-contrib/zrpc/registry/nacos.', zh: '与控制台核对。Target 写作 nacos://nacos.example:8848/SERVICE?namespaceid=ID，程序需要导入 github.com/zeromicro/zero-contrib/zrpc/registry/nacos。'}
    source: {class: 'go-zero', versions: 'all'}
    samples:
      - line: 'rpc dial: nacos://10.0.0.2:8848/orders.rpc, error: context deadline exceeded, make sure rpc service "orders.rpc" is already started'
        fields: {name: 'orders.rpc'}
      - line: '{"content":"rpc dial: direct:///10.0.0.9:8080, error: context deadline exceeded, make sure rpc service \"orders\" is already started"}'
        fields: {name: 'orders'}
  - id: reasons-others.no-endpoint
    before: [reasons-others.refused]
    says: {en: 'a Go program finds no instance of the service that it calls', zh: 'Go 程序找不到所调用服务的实例'}
    reason: '^.*(?:produced zero addresses|[Zz]ero endpoint found, ?refused to write)'
    trouble:
      severity: warning
      topics: [nacos]
      title: {en: 'a Go program finds no instance of the service that it calls', zh: 'Go 程序找不到所调用服务的实例'}
      cause: {en: 'The service has another name in Nacos, or group or namespace differ. Kratos adds the kind of the port to the name: "orders" becomes "orders.grpc" and "orders.http".', zh: 'Nacos 中的服务名不同，或分组、命名空间不一致。Kratos 会在名称后加上协议：orders 注册为 orders.grpc 和 orders.http。'}
      remedy: {en: 'Look up the name in the console and ask for exactly that one, with Kratos e.g. discovery:///orders.grpc', zh: '在控制台查看实际名称并照此填写，Kratos 例如 discovery:///orders.grpc'}
      see: https://github.com/go-kratos/kratos/issues/1198
    source: {class: 'grpc-go, Kratos', versions: 'all'}
    samples:
      - line: 'rpc error: code = Unavailable desc = last resolver error: produced zero addresses'
      - line: '[resolver] Zero endpoint found,refused to write, instances: []'
  - id: reasons-others.no-instance
    before: [reasons-others.refused]
    says: {en: 'the Go client finds no instance of the service', zh: 'Go 客户端没有找到服务的实例'}
    reason: '^.*(?:instance list is empty(?:!|$)|subscribe failed,hosts is empty)'
    trouble:
      severity: warning
      topics: [nacos]
      title: {en: 'the Go client finds no instance of the service', zh: 'Go 客户端没有找到服务的实例'}
      cause: {en: 'Nothing is registered under this name in this group, cluster and namespace. For "healthy instance list": the instances there are unhealthy, disabled or have weight 0.', zh: '该分组、集群和命名空间下没有此服务。若提示 healthy instance list，则实例不健康、已下线或权重为 0。'}
      remedy: {en: 'Look for the service in the console. If it is missing, unhealthy or offline, check its provider. If it is healthy, give the client the same GroupName and Clusters, and the namespace by its id.', zh: '在控制台查找该服务。若不存在、不健康或已下线，检查提供方；若健康，确认客户端的 GroupName、Clusters 与之一致，且命名空间使用的是 ID。'}
    source: {class: 'nacos-sdk-go', versions: 'all'}
    samples:
      - line: 'instance list is empty'
      - line: 'healthy instance list is empty!'
      - line: 'instance list is empty!'
      - line: '[client.Subscribe] subscribe failed,hosts is empty'
    refuses:
      - 'instance list is empty, updateCacheWhenEmpty is set to false, callback is not triggered. service name:orders'
  - id: reasons-others.grpc-preface
    before: [reasons-others.grpc-check-silent]
    says: {en: 'something took the connection to the gRPC port and closed it again', zh: '到 gRPC 端口的连接建立后立即被关闭'}
    reason: '^.*error reading server preface: '
    trouble:
      severity: warning
      unless: [reconnected]
      title: {en: 'something accepted the connection to the gRPC port and then closed it', zh: '到 gRPC 端口的连接建立后立即被关闭'}
      cause: {en: 'Something other than Nacos answered: a VPN or proxy on the client host, a load balancer without a server behind it, or a port that requires TLS.', zh: '应答的通常不是 Nacos，而是客户端主机上的 VPN 或代理、没有后端的负载均衡，或要求 TLS 的端口。'}
      remedy: {en: 'Switch VPN and proxy off for the address of Nacos. Then try the server directly, without the load balancer.', zh: '让 Nacos 的地址不经过 VPN 和代理，再绕过负载均衡直接连接服务端。'}
      see: https://github.com/nacos-group/nacos-sdk-go/issues/639
    source: {class: 'grpc-go', versions: 'all'}
    samples:
      - line: 'server check request failed , err:rpc error: code = Unavailable desc = connection error: desc = "error reading server preface: EOF"'
  - id: reasons-others.connection-ended
    says: {en: 'the connection to the server ended while a request was under way', zh: '请求进行中，与服务端的连接被关闭'}
    reason: '^.*(?:transport is closing|the client connection is closing|error reading from server: EOF)'
    trouble:
      severity: notice
      unless: [reconnected]
      title: {en: 'the connection to the server ended while a request was under way', zh: '请求进行中，与服务端的连接被关闭'}
      cause: {en: 'The server was restarted, something between the two ended the connection, or the program itself closed its client.', zh: '服务端重启、中间设备断开了连接，或程序自身关闭了客户端。'}
      remedy: {en: 'The client connects again by itself. If requests keep failing, check whether the program uses a client that it has closed.', zh: '客户端会自动重连。若请求持续失败，检查程序是否仍在使用已关闭的客户端。'}
    source: {class: 'grpc-go', versions: 'all'}
    samples:
      - line: 'rpc error: code = Unavailable desc = transport is closing'
      - line: 'rpc error: code = Canceled desc = grpc: the client connection is closing'
      - line: 'rpc error: code = Unavailable desc = error reading from server: EOF'
  - id: reasons-others.grpc-check-silent
    before: [reasons-others.grpc-deadline]
    says: {en: 'the client gets no answer at the gRPC port of Nacos', zh: '客户端在 Nacos 的 gRPC 端口上得不到响应'}
    reason: '^.*?(?:serverIp:(?<target>[\w.-]{1,120}) .{1,80}?)?server check request failed.{0,40}?code = DeadlineExceeded'
    trouble:
      severity: warning
      topics: [nacos]
      unless: [reconnected]
      title: {en: 'the client gets no answer at the gRPC port of Nacos', zh: '客户端在 Nacos 的 gRPC 端口上得不到响应'}
      cause: {en: 'It adds 1000 to the port that it was given, and nothing answered there while it connected.', zh: '客户端会在配置的端口上加 1000，而建立连接时该端口没有响应。'}
      remedy: {en: 'Give the client the main port (8848), never 9848. Run on its host: nc -vz HOST 9848 (main port + 1000). If it fails, open that port in Docker, the firewall and the proxy. If it answers, bypass any proxy or VPN, and check the load of the server.', zh: '客户端应配置主端口（8848）而不是 9848。在其主机执行 nc -vz HOST 9848（主端口 + 1000）。不通则在 Docker、防火墙和代理中放行；若能通，绕过代理或 VPN，并检查服务端负载。'}
    source: {class: 'nacos-sdk-go', versions: 'all'}
    samples:
      - line: 'error message=server check request failed , err:rpc error: code = DeadlineExceeded desc = context deadline exceeded'
      - line: 'last try server is {serverIp:10.0.0.2 serverPort:8848 serverGrpcPort:9848}, error=server check request failed , err:rpc error: code = DeadlineExceeded'
        fields: {target: '10.0.0.2'}
  - id: reasons-others.go-configuration
    before: [reasons-others.error-answer-cast]
    says: {en: 'the Go program got no configuration from Nacos and has no copy of it', zh: 'Go 程序没有从 Nacos 读到配置，本地也没有缓存'}
    reason: '^.*(?:(?:read config from both server and cache fail|read encryptedDataKey from server and cache fail|get config from remote nacos server fail)(?!.{0,2000}(?:Too many open files|No space left on device|OutOfMemoryError))|get config from server error\W{0,8}$)'
    trouble:
      severity: critical
      topics: [nacos]
      wraps: true
      title: {en: 'the Go program got no configuration from Nacos and has no copy of it', zh: 'Go 程序没有从 Nacos 读到配置，本地也没有缓存'}
      cause: {en: 'The program cannot reach port 9848, or its login is refused. A missing cache file is not the cause.', zh: '无法连接 9848 端口，或登录被拒绝。缓存文件不存在并不是原因。'}
      remedy: {en: 'Open nacos-sdk.log (LogDir in ClientConfig, otherwise "log" next to the program): "get config from server error" has the reason. Then try: nc -vz HOST 9848 (main port + 1000). If it answers, compare NamespaceId (the id, not the name), dataId, group and login with the console.', zh: '打开 nacos-sdk.log（位于 ClientConfig 的 LogDir，默认在程序旁的 log 目录），get config from server error 一行有具体原因。再执行 nc -vz HOST 9848（主端口 + 1000）；若能通，在控制台核对 NamespaceId（是 ID 而非名称）、dataId、分组和账号。'}
      see: https://github.com/nacos-group/nacos-sdk-go/issues/648
    source: {class: 'nacos-sdk-go', versions: 'all'}
    samples:
      - line: 'get config from server error'
      - line: 'read config from both server and cache fail, err=read cache file Config Encrypted Data Key failed.'
      - line: 'read encryptedDataKey from server and cache fail, err=file not exist'
      - line: 'get config from remote nacos server fail, and is not allowed to read local file, err:EOF'
    refuses:
      - 'read config from both server and cache fail, err=read cache file Config Encrypted Data Key failed.: Too many open files'
      - 'read config from both server and cache fail, err=read cache file Config Encrypted Data Key failed.: No space left on device'
      - 'read config from both server and cache fail, err=read cache file Config Encrypted Data Key failed.: java.lang.OutOfMemoryError: Java heap space'
  - id: reasons-others.go-not-writable
    says: {en: 'a Go program may not write to a directory', zh: 'Go 程序没有写入目录的权限'}
    reason: '^.*(?:open|mkdir) (?<name>[\w./\\:@-]{1,300}): (?:permission denied|read-only file system)'
    trouble:
      severity: warning
      title: {en: 'the Go program is not allowed to write to {name}', zh: 'Go 程序没有写入 {name} 的权限'}
      cause: {en: 'It runs as another user than the one who made the directory, or its container has a read-only file system. nacos-sdk-go writes logs and a cache.', zh: '运行程序的用户与创建目录的用户不同，或容器文件系统只读。nacos-sdk-go 需要写日志和缓存。'}
      remedy: {en: 'Set LogDir and CacheDir in ClientConfig to directories that the user may write to. In Kubernetes mount an emptyDir there.', zh: '把 ClientConfig 的 LogDir 和 CacheDir 设为可写目录，在 Kubernetes 中可挂载 emptyDir。'}
      see: https://github.com/nacos-group/nacos-sdk-go/issues/308
    source: {class: 'Go', versions: 'all'}
    samples:
      - line: 'write error: failed to open file: open /tmp/nacos/log/nacos-sdk.log-202601051000: permission denied'
        fields: {name: '/tmp/nacos/log/nacos-sdk.log-202601051000'}
      - line: 'panic: mkdir /app/log: read-only file system'
        fields: {name: '/app/log'}
  - id: reasons-usual-tools.name-unknown
    before: [reasons.host-unknown]
    says: {en: 'the DNS server does not know a name', zh: 'DNS 无法解析某个名称'}
    reason: '^.*\blookup (?<name>[\w.,-]{1,200}+)(?: on [\d.\[\]:a-f]{3,60})?: no such host'
    trouble:
      severity: warning
      topics: [host]
      title: {en: 'the DNS server does not know the name {name}', zh: 'DNS 无法解析 {name}'}
      cause: {en: 'In Kubernetes a headless service has no addresses until its pods are ready, or the service has another name or namespace.', zh: 'Kubernetes 中 headless 服务在 Pod 就绪之前没有地址，也可能是服务名或命名空间不同。'}
      remedy: {en: 'Check the spelling, and try it on {this-host}: nslookup {name}. In Kubernetes run kubectl get svc,endpoints -n NAMESPACE. The headless service needs clusterIP: None and publishNotReadyAddresses: true.', zh: '检查拼写，并在{this-host}测试：nslookup {name}。在 Kubernetes 中执行 kubectl get svc,endpoints -n NAMESPACE。headless 服务需要设置 clusterIP: None 和 publishNotReadyAddresses: true。'}
    source: {class: 'Go', versions: 'all'}
    samples:
      - line: 'lookup 10.0.0,7: no such host'
        fields: {name: '10.0.0,7'}
      - line: 'lookup nacos-headless on 10.96.0.10:53: no such host'
        fields: {name: 'nacos-headless'}
      - line: 'lookup nacos.shop.example: no such host'
        fields: {name: 'nacos.shop.example'}
      - line: 'dial tcp: lookup nacos.example on 10.0.0.53:53: no such host'
        fields: {name: 'nacos.example'}
  - id: reasons-usual-tools.go-no-copy
    says: {en: 'the Go client looked for its own copy of a configuration and has none', zh: 'Go 客户端查找配置的本地副本，但没有找到'}
    reason: '^.*read cache file Config Content failed\. cause file doesn''t exist'
    trouble:
      severity: info
      wraps: true
      title: {en: 'the Go client looked for its own copy of a configuration and has none', zh: 'Go 客户端查找配置的本地副本，但没有找到'}
      cause: {en: 'It reads that copy when the server does not answer, and when it starts to listen to a configuration.', zh: '服务端没有响应时，以及开始监听配置时，客户端会读取该副本。'}
      remedy: {en: 'If the configuration arrives, do nothing. Otherwise read the error before this line, and check the server address, port 9848, the login and the namespace id.', zh: '若能获取到配置，无需处理。否则查看此行之前的错误，并检查服务端地址、9848 端口、登录信息和命名空间 ID。'}
    source: {class: 'nacos-sdk-go disk_cache.go', versions: 'all'}
    samples:
      - line: 'read cache file Config Content failed. cause file doesn''t exist, file path: /tmp/shop.'
  - id: reasons-usual-tools.go-encrypted-key
    says: {en: 'the Go client has no stored key for an encrypted configuration; that is normal', zh: 'Go 客户端没有加密配置的密钥缓存，属正常'}
    reason: '^.*read cache file Config Encrypted Data Key failed\. cause file doesn''t exist'
    trouble:
      severity: info
      title: {en: 'the Go client has no stored key for an encrypted configuration; that is normal', zh: 'Go 客户端没有加密配置的密钥缓存，属正常'}
      cause: {en: 'Only configurations whose dataId begins with "cipher-" have one.', zh: '只有 dataId 以 cipher- 开头的配置才有。'}
      remedy: {en: 'The line itself does no harm. If a configuration could not be read, the client probably did not reach the server and fell back on its cache: check the address (in a container localhost is the container itself), port 9848, and the namespace id.', zh: '该行本身没有影响。若配置读取失败，多半是客户端连不上服务端而改读缓存：请检查地址（容器中的 localhost 是容器自己）、9848 端口和命名空间 ID。'}
      see: https://github.com/nacos-group/nacos-sdk-go/issues/829
    source: {class: 'nacos-sdk-go', versions: 'all'}
    samples:
      - line: 'read cache file Config Encrypted Data Key failed. cause file doesn''t exist, file path: /tmp/nacos/cache/config/encrypted-data-key'
  - id: reasons-usual-tools.go-payload
    says: {en: 'a newer server sent the Go client a message that it does not know', zh: 'Go 客户端收到了新版服务端的未知消息'}
    reason: '^.*\bUnsupported payload type'
    harmless: true
    trouble:
      severity: notice
      title: {en: 'a newer server sent the Go client a message that it does not know', zh: 'Go 客户端收到了新版服务端的未知消息'}
      cause: {en: 'Servers 2.3 and later report what they can do when a connection opens; older clients skip it.', zh: '2.3 及以后的服务端在建立连接时会发送能力信息，旧客户端会忽略它。'}
      remedy: {en: 'There is nothing to do. Updating nacos-sdk-go to 2.3 or later removes the message.', zh: '无需处理。升级 nacos-sdk-go 到 2.3 及以后版本后不再出现。'}
      see: https://github.com/nacos-group/nacos-controller/issues/11
    source: {class: 'nacos-sdk-go', versions: 'all'}
    samples:
      - line: '1706101539767_10.0.0.7_42756 Unsupported payload type'
  - id: reasons-usual-tools.go-call-ended
    says: {en: 'the server or a proxy ended a request of the Go client', zh: '服务端或代理中断了 Go 客户端的请求'}
    reason: '^.*call domain error:<.{1,300}?: (?:unexpected )?EOF>'
    trouble:
      severity: notice
      title: {en: 'the server or a proxy ended a request of the Go client', zh: '服务端或代理中断了 Go 客户端的请求'}
      cause: {en: 'Clients of version 1 leave a request open for up to 30 seconds to learn of changes. A restart of Nacos or a proxy with a short limit ends it.', zh: '1.x 客户端会保持请求最长 30 秒以等待变更，Nacos 重启或代理超时过短都会中断它。'}
      remedy: {en: 'If the application works, single lines do no harm: the client asks again. If they come all the time, set proxy_read_timeout 60s in nginx.', zh: '若应用运行正常，偶尔出现无影响，客户端会重试。若持续出现，在 nginx 中设置 proxy_read_timeout 60s。'}
    source: {class: 'nacos-sdk-go', versions: '1.x'}
    samples:
      - line: 'call domain error:<Get "http://nacos:8848/nacos/v1/ns/instance/list": unexpected EOF> , result:<>'
  - id: reasons-usual-wire.go-reflect
    says: {en: 'a Go program ended because it used an empty value through reflection', zh: 'Go 程序因通过反射使用空值而退出'}
    reason: '^.*panic: reflect: call of reflect\.Value\.\w{2,20} on zero Value'
    trouble:
      severity: critical
      title: {en: 'a Go program ended because it used an empty value through reflection', zh: 'Go 程序因通过反射使用空值而退出'}
      cause: {en: 'nacos-sdk-go 2.0 does that while it stores the list of a service.', zh: 'nacos-sdk-go 2.0 在保存服务列表时存在该问题。'}
      remedy: {en: 'If the frames below are in nacos-sdk-go, run: go get github.com/nacos-group/nacos-sdk-go/v2@latest. Otherwise check for nil in the code that they name.', zh: '若下方堆栈位于 nacos-sdk-go，请执行 go get github.com/nacos-group/nacos-sdk-go/v2@latest。否则请在堆栈指出的代码中检查 nil。'}
      unless: [unattributed]
      see: https://github.com/nacos-group/nacos-sdk-go/issues/472
    source: {class: 'nacos-sdk-go', versions: '2.0.x'}
    samples:
      - line: 'panic: reflect: call of reflect.Value.Type on zero Value [recovered]'
  - id: reasons-usual-wire.go-nil-map
    says: {en: 'a Go program ended because it wrote into a map that was never made', zh: 'Go 程序向未初始化的 map 写入而崩溃'}
    reason: '^.*panic: assignment to entry in nil map'
    trouble:
      severity: critical
      title: {en: 'a Go program ended because it wrote into a map that was never created', zh: 'Go 程序向未初始化的 map 写入而崩溃'}
      cause: {en: 'The bug is in the function right below "goroutine". Older versions of nacos-sdk-go 2 have it where they set the headers of a request and where they load their cache.', zh: '缺陷在 goroutine 下方的第一个函数中。较旧的 nacos-sdk-go 2 在设置请求头和加载缓存时都有此问题。'}
      remedy: {en: 'If that function belongs to nacos-sdk-go, update it. In your own code, create the map with make before you write to it.', zh: '若该函数属于 nacos-sdk-go，请升级。若是自己的代码，写入前先用 make 创建 map。'}
      see: https://github.com/nacos-group/nacos-sdk-go/issues/299
    source: {class: 'Go', versions: 'all'}
    samples:
      - line: 'panic: assignment to entry in nil map'
  - id: reasons-work.go-channel
    says: {en: 'the Go program used a channel that was already closed', zh: 'Go 程序使用了已关闭的 channel'}
    reason: '^.*panic: (?:send on|close of) closed channel'
    trouble:
      severity: critical
      title: {en: 'the Go program used a channel that was already closed', zh: 'Go 程序使用了已关闭的 channel'}
      cause: {en: 'Something was closed twice, or was still in use while it was closed.', zh: '某个对象被关闭了两次，或关闭时仍在使用。'}
      remedy: {en: 'If the first frame below the line is in nacos-sdk-go, upgrade it, call CloseClient only once, and do not use the client afterwards. Otherwise correct the code that the frame names.', zh: '若该行下方第一个栈帧位于 nacos-sdk-go，请升级它，只调用一次 CloseClient，且之后不再使用该客户端；否则修正该栈帧所指的代码。'}
    source: {class: 'Go runtime', versions: 'all'}
    samples:
      - line: 'panic: send on closed channel'
      - line: 'panic: close of closed channel'
  - id: reasons.go-not-connected
    before: [reasons.dotnet-not-connected]
    says: {en: 'the client has no connection to a Nacos server', zh: '客户端没有连上 Nacos 服务端'}
    reason: '^.*\bclient not connected, ?current status: ?STARTING'
    trouble:
      severity: warning
      topics: [nacos]
      group: not-connected
      unless: [starting, disturbed, reconnected]
      follows: [remote-client.own-host, remote-client.check-failed, remote-client.check-failed-name, reasons-java.grpc-closing,
        reasons-java.grpc-network-closed, reasons-java.grpc-own-host, reasons-java.grpc-port, reasons-others.refused-grpc,
        reasons-network.http-proxy, reasons-network.tls-mismatch, reasons-network.tls-refused, reasons-network.proxy-http-only,
        reasons-network.not-nacos, reasons-network.message-size-odd, reasons-network.message-too-large, reasons-network.too-many-pings,
        reasons-network.no-route, reasons-network.header-too-large, reasons-network.peer-group-unknown,
        reasons-network.member-not-connected, reasons-network.gateway-answers, reasons.host-unknown, reasons-work.abilities]
      title: {en: 'the client has no connection to a Nacos server', zh: '客户端没有连上 Nacos 服务端'}
      cause: {en: 'Port 9848 (the main port plus 1000) is closed, or the address is wrong. Other causes: the server is down or is 1.x, a proxy or VPN is in the way, libraries conflict, or the client starts too slowly (little CPU or memory).', zh: '9848 端口（主端口 +1000）不通或地址有误；也可能是服务端未运行或仍是 1.x、经过了代理或 VPN、依赖冲突，或客户端启动太慢（CPU、内存不足）。'}
      remedy: {en: 'Run on the client host: nc -vz HOST 9848 (main port + 1000). If it fails, start Nacos or open the port (Docker: -p 9848:9848; nginx: stream; Kubernetes: a NodePort 1000 above the main one). If it answers, check the address that the client uses, that any proxy forwards this port as TCP and not as HTTP, and the first error in its log. Try the IP in place of a host name.', zh: '在客户端主机执行 nc -vz HOST 9848（主端口 +1000）。不通则启动 Nacos 或放行该端口（Docker：-p 9848:9848；nginx：用 stream 转发；Kubernetes：NodePort 须比主端口大 1000）。若能通，检查客户端实际使用的地址、代理是否以 TCP（而非 HTTP）转发该端口，以及客户端日志中的第一条错误。可尝试用 IP 代替主机名。'}
    source: {class: 'nacos-sdk-go', versions: '>=2.0.0'}
    samples:
      - line: 'register instance failed: client not connected, current status:STARTING'
