# reasons-others.yml: why programs that are not written in Java, gateways and proxies fail with Nacos
patterns:
  - id: reasons-others.go-empty-list
    says: {en: 'Nacos has no instance of a service for this client', zh: 'Nacos 中没有该客户端可用的服务实例'}
    reason: '^.*(?:do not have useful host, ignore it, name|instance list is empty, .{0,100}service name): ?(?:[^@\s]{1,128}@@)?(?<name>[^\s,]{1,200})'
    trouble:
      severity: warning
      about: name
      unless: [filled]
      follows: [client-others.go-registers-unused]
      title: {en: 'Nacos has no instance of {name} for this client', zh: 'Nacos 中没有 {name} 的可用实例'}
      cause: {en: 'The server sent an empty list, so the client keeps the addresses that it knew.', zh: '服务端返回的列表为空，客户端继续使用之前的地址。'}
      remedy: {en: 'Look for {name} in the console, and start it if it does not run. Compare namespace, group and cluster on both sides, and check that an instance is healthy and online.', zh: '在控制台查找 {name}，未运行则启动它。核对双方的命名空间、分组和集群，并确认有健康且在线的实例。'}
      see: https://github.com/nacos-group/nacos-sdk-go/issues/372
    source: {class: 'nacos-sdk-go', versions: 'all'}
    samples:
      - line: 'do not have useful host, ignore it, name:DEFAULT_GROUP@@push-server'
        fields: {name: 'push-server'}
      - line: 'instance list is empty, updateCacheWhenEmpty is set to false, callback is not triggered. service name:orders'
        fields: {name: 'orders'}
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
  - id: reasons-others.python-package
    says: {en: 'the Python program does not find the Nacos client that it imports', zh: 'Python 程序找不到要导入的 Nacos 客户端'}
    reason: '^.*(?:No module named ''(?:nacos|v2|v2\.nacos)''|module ''nacos'' has no attribute ''NacosClient'')'
    trouble:
      severity: critical
      title: {en: 'the Python program does not find the Nacos client that it imports', zh: 'Python 程序找不到要导入的 Nacos 客户端'}
      cause: {en: 'nacos-sdk-python 3 has only "v2.nacos", versions below 2 have only "nacos". Or it is not installed in this environment, or a file of your own is called nacos.py.', zh: 'nacos-sdk-python 3 只有 v2.nacos，2 以前的版本只有 nacos。也可能当前环境没有安装，或自己的文件名为 nacos.py。'}
      remedy: {en: 'For "import nacos" run: pip install "nacos-sdk-python<3". For "from v2.nacos import ..." run: pip install -U nacos-sdk-python', zh: '使用 import nacos 时执行 pip install "nacos-sdk-python<3"；使用 from v2.nacos import ... 时执行 pip install -U nacos-sdk-python'}
      see: https://github.com/nacos-group/nacos-sdk-python/issues/315
    source: {class: 'nacos-sdk-python', versions: 'all'}
    samples:
      - line: 'ModuleNotFoundError: No module named ''nacos'''
      - line: 'ModuleNotFoundError: No module named ''v2'''
      - line: 'ModuleNotFoundError: No module named ''v2.nacos'''
      - line: 'AttributeError: module ''nacos'' has no attribute ''NacosClient'''
    refuses:
      - 'ModuleNotFoundError: No module named ''nacos_mcp_router'''
  - id: reasons-others.python-a2a
    says: {en: 'the package a2a-sdk is too new for this version of nacos-sdk-python', zh: 'a2a-sdk 版本过新，与 nacos-sdk-python 不兼容'}
    reason: '^.*A Message class can only inherit from Message, not .{0,40}AgentCard'
    trouble:
      severity: critical
      title: {en: 'the package a2a-sdk is too new for this version of nacos-sdk-python', zh: 'a2a-sdk 版本过新，与 nacos-sdk-python 不兼容'}
      cause: {en: 'nacos-sdk-python 3.0 takes any a2a-sdk, but does not work with 1.0 and later.', zh: 'nacos-sdk-python 3.0 没有限制 a2a-sdk 的版本，但不兼容 1.0 及以后版本。'}
      remedy: {en: 'Run: pip install -U "nacos-sdk-python>=3.2.0" "a2a-sdk<1.0.0"', zh: '执行 pip install -U "nacos-sdk-python>=3.2.0" "a2a-sdk<1.0.0"'}
      see: https://github.com/nacos-group/nacos-sdk-python/issues/320
    source: {class: 'nacos-sdk-python', versions: '3.0.0–3.0.4'}
    samples:
      - line: 'TypeError: A Message class can only inherit from Message, not (<class ''a2a_pb2.AgentCard''>,)'
  - id: reasons-others.python-generated
    says: {en: 'grpcio or protobuf does not fit the Python program', zh: 'grpcio 或 protobuf 的版本与 Python 程序不匹配'}
    reason: '^.*(?:The grpc package installed is at version |cannot import name ''runtime_version'' from ''google\.protobuf''|Detected (?:incompatible|mismatched) Protobuf Gencode/Runtime|Descriptors cannot (?:not )?be created directly)'
    trouble:
      severity: critical
      title: {en: 'grpcio or protobuf does not fit the Python program', zh: 'grpcio 或 protobuf 的版本与 Python 程序不匹配'}
      cause: {en: 'The code of a library was generated for another version than the installed one. nacos-sdk-python 2 and 3 need grpcio 1.66.1 and protobuf 5.27.2 or later.', zh: '依赖库的生成代码对应的版本与已安装的不同。nacos-sdk-python 2 和 3 需要 grpcio 1.66.1、protobuf 5.27.2 及以上。'}
      remedy: {en: 'Run: pip install -U grpcio protobuf. If another package insists on an old protobuf, give the two programs separate environments.', zh: '执行 pip install -U grpcio protobuf。若其他包必须使用旧版 protobuf，请为两个程序分别建立虚拟环境。'}
    source: {class: 'grpcio, protobuf', versions: 'all'}
    samples:
      - line: 'RuntimeError: The grpc package installed is at version 1.60.0, but the generated code in nacos_grpc_service_pb2_grpc.py depends on grpcio>=1.66.1.'
      - line: 'ImportError: cannot import name ''runtime_version'' from ''google.protobuf'''
      - line: 'google.protobuf.runtime_version.VersionError: Detected incompatible Protobuf Gencode/Runtime versions when loading nacos_grpc_service.proto: gencode 5.27.2 runtime 5.26.1.'
      - line: 'google.protobuf.runtime_version.VersionError: Detected mismatched Protobuf Gencode/Runtime major versions when loading nacos_grpc_service.proto: gencode 5.27.2 runtime 6.31.1.'
      - line: 'TypeError: Descriptors cannot be created directly.'
      - line: 'TypeError: Descriptors cannot not be created directly.'
  - id: reasons-others.python-loop
    says: {en: 'the Python program uses an asynchronous client outside of its event loop', zh: 'Python 程序在事件循环之外使用了异步客户端'}
    reason: '^.*(?:attached to a different loop|RuntimeError: Event loop is closed|RuntimeError: no running event loop)'
    trouble:
      severity: warning
      title: {en: 'the Python program uses an asynchronous client outside of its event loop', zh: 'Python 程序在事件循环之外使用了异步客户端'}
      cause: {en: 'An asynchronous client, like those of v2.nacos, belongs to the loop in which it was created. Each asyncio.run makes a new loop and closes it at its end.', zh: '异步客户端（如 v2.nacos）只能在创建它的事件循环中使用。每次 asyncio.run 都会新建循环，并在结束时关闭。'}
      remedy: {en: 'Create, use and shut down the client in one loop, in FastAPI inside "lifespan". A program without asyncio keeps one loop in a thread and hands calls to it with asyncio.run_coroutine_threadsafe.', zh: '在同一个循环中创建、使用和关闭客户端，FastAPI 放在 lifespan 中。同步程序可在一个线程中保持循环运行，用 asyncio.run_coroutine_threadsafe 提交调用。'}
    source: {class: 'Python asyncio', versions: 'all'}
    samples:
      - line: 'RuntimeError: Task <Task pending name=''Task-17''> got Future <Future pending> attached to a different loop'
      - line: 'RuntimeError: Event loop is closed'
      - line: 'RuntimeError: no running event loop'
  - id: reasons-others.python-await
    says: {en: 'a Python program calls a method of the client without waiting for it', zh: 'Python 程序调用客户端方法时缺少 await'}
    reason: '^.*coroutine ''(?<name>Nacos\w{1,80}\.\w{1,80})'' was never awaited'
    trouble:
      severity: warning
      title: {en: 'the Python program calls {name} without "await", so nothing happens', zh: 'Python 程序调用 {name} 时缺少 await，调用没有执行'}
      cause: {en: 'All methods of v2.nacos are asynchronous.', zh: 'v2.nacos 的方法都是异步的。'}
      remedy: {en: 'Write "await" before the call, inside an "async def" function.', zh: '在 async def 函数中调用，并在前面加上 await。'}
    source: {class: 'nacos-sdk-python', versions: '>=2.0.0'}
    samples:
      - line: 'RuntimeWarning: coroutine ''NacosNamingService.register_instance'' was never awaited'
        fields: {name: 'NacosNamingService.register_instance'}
  - id: reasons-others.python-stream
    says: {en: 'the connection of the Python client to the server was cut', zh: 'Python 客户端与服务端的连接已断开'}
    reason: '^.*(?:details = \"Socket closed\"|grpc_message:\"Socket closed\")'
    trouble:
      severity: warning
      title: {en: 'the connection of the Python client to the server was cut', zh: 'Python 客户端与服务端的连接已断开'}
      cause: {en: 'nacos-sdk-python before 3.2 may not connect again after that. Then its instances vanish from Nacos, and configurations are not updated any more.', zh: 'nacos-sdk-python 3.2 以前的版本此后可能不再重连，实例会从 Nacos 消失，配置也不再更新。'}
      remedy: {en: 'Run: pip install -U "nacos-sdk-python>=3.2.0", then restart the program. If it happens at regular times, a load balancer or firewall ends idle connections.', zh: '执行 pip install -U "nacos-sdk-python>=3.2.0" 并重启程序。若定时发生，是负载均衡或防火墙断开了空闲连接。'}
      see: https://github.com/nacos-group/nacos-sdk-python/issues/252
    source: {class: 'gRPC of Python', versions: 'all'}
    samples:
      - line: '	details = "Socket closed"'
      - line: '	debug_error_string = "UNKNOWN:Error received from peer  {grpc_message:"Socket closed", grpc_status:14}"'
  - id: reasons-others.python-login
    says: {en: 'the Python client cannot log in to Nacos', zh: 'Python 客户端无法登录 Nacos'}
    reason: '^.*get access token failed(?!.{0,2000}(?:Too many open files|No space left on device|OutOfMemoryError))'
    trouble:
      severity: warning
      title: {en: 'the Python client cannot log in to Nacos', zh: 'Python 客户端无法登录 Nacos'}
      cause: {en: 'Username or password may be wrong, the server does not answer, or the address is not its main port, e.g. the console (8080 in 3.x).', zh: '可能是用户名或密码错误、服务端没有响应，或地址不是其主端口，如写成了控制台端口（3.x 为 8080）。'}
      remedy: {en: 'Try from this host: curl -X POST "http://HOST:8848/nacos/v1/auth/users/login" -d "username=USER&password=***". Without an answer, check address and port. If it is refused, correct the login. If it works, give the client the same values and bypass HTTP_PROXY. If it answers 404, the server has another context path: some versions of this client always log in below /nacos, so go back to that path or update the client.', zh: '在本机执行 curl -X POST "http://HOST:8848/nacos/v1/auth/users/login" -d "username=USER&password=***"。无响应则检查地址和端口；被拒绝则修正账号密码；若成功，在客户端使用相同的值，并绕过 HTTP_PROXY。若返回 404，说明服务端改了 context path：该客户端的部分版本固定在 /nacos 下登录，请改回 /nacos 或升级客户端。'}
      see: https://github.com/nacos-group/nacos-sdk-python/issues/241
    source: {class: 'nacos-sdk-python', versions: '>=2.0.0'}
    samples:
      - line: 'v2.nacos.common.nacos_exception.NacosException: Error [500]: get access token failed'
    refuses:
      - 'v2.nacos.common.nacos_exception.NacosException: Error [500]: get access token failed: Too many open files'
      - 'v2.nacos.common.nacos_exception.NacosException: Error [500]: get access token failed: No space left on device'
      - 'v2.nacos.common.nacos_exception.NacosException: Error [500]: get access token failed: java.lang.OutOfMemoryError: Java heap space'
  - id: reasons-others.service-kind
    says: {en: 'the service has the other kind of instances', zh: '服务的实例类型与请求不一致'}
    reason: '^.*Current service (?<name>\S{1,200}) is (?:persistent|ephemeral) service, can''t '
    trouble:
      severity: warning
      title: {en: 'Nacos refuses an instance because {name} has the other kind of instances', zh: '{name} 的实例类型与请求不一致，Nacos 拒绝注册'}
      cause: {en: 'All instances of a service are either ephemeral (the default of the Java client) or persistent. The kind is fixed when the service is created; one that was created in the console is persistent by default.', zh: '一个服务的实例要么全是临时的（Java 客户端的默认值），要么全是持久的。类型在服务创建时确定，在控制台创建的服务默认是持久的。'}
      remedy: {en: 'Stop or deregister the existing instances, delete the empty service in the console and register again. To keep the kind of the service, register with the other value of "ephemeral" (Spring Cloud: spring.cloud.nacos.discovery.ephemeral; other clients have an option of that name). If that is set already, the client does not send it: look at its request, and upgrade it.', zh: '停止或注销已有实例，在控制台删除空服务后重新注册。若要保留服务的类型，注册时改用另一种 ephemeral 值（Spring Cloud 为 spring.cloud.nacos.discovery.ephemeral，其他客户端有同名选项）。若已经这样配置，说明客户端没有发送该值：请查看它发出的请求，并升级客户端。'}
      see: https://github.com/hyperf/hyperf/issues/4555
    source: {class: 'EphemeralClientOperationServiceImpl, PersistentClientOperationServiceImpl', versions: '>=2.0.0'}
    samples:
      - line: 'caused: errCode: 400, errMsg: Current service DEFAULT_GROUP@@orders is persistent service, can''t register ephemeral instance. ;'
        fields: {name: 'DEFAULT_GROUP@@orders'}
      - line: 'errMsg: Current service DEFAULT_GROUP@@orders is ephemeral service, can''t register persistent instance.'
        fields: {name: 'DEFAULT_GROUP@@orders'}
  - id: reasons-others.token-signature
    says: {en: 'the server refuses the login token of the client: it was signed with another key', zh: '客户端的登录令牌由另一个密钥签发，被服务端拒绝'}
    reason: '^.*\bmessage\W{1,5}Invalid signature(?! file)'
    trouble:
      severity: warning
      title: {en: 'the server refuses the login token of the client: it was signed with another key', zh: '客户端的登录令牌由另一个密钥签发，被服务端拒绝'}
      cause: {en: 'The login itself worked. The nodes have different secret keys, the key was changed since the login, or the token is from another cluster.', zh: '登录本身是成功的。各节点的密钥不同、登录之后密钥被修改过，或令牌来自另一个集群。'}
      remedy: {en: 'Compare nacos.core.auth.plugin.nacos.token.secret.key (in containers NACOS_AUTH_TOKEN) on all nodes, and make it the same. Then restart the client, so that it logs in again. If the keys were the same, check that all its addresses lead to one cluster.', zh: '核对所有节点的 nacos.core.auth.plugin.nacos.token.secret.key（容器中为 NACOS_AUTH_TOKEN）并改为一致，然后重启客户端使其重新登录。若密钥本就一致，确认客户端的所有地址都指向同一个集群。'}
    source: {class: 'NacosSignatureAlgorithm', versions: 'all'}
    samples:
      - line: 'ConfigQueryRequest request received fail response, error code: 403, result code: 500, message: [Invalid signature]'
  - id: reasons-others.login-refused
    says: {en: 'Nacos refuses the client: its login is missing, wrong or not valid any more', zh: 'Nacos 拒绝了客户端：登录信息缺失、错误或已失效'}
    reason: '^.*(?:get config forbidden|(?:request return error code|Request Error, code is|Server Error Status:|error code \[:) ?40[13]\b|error code: 403, result code: 500, message: (?!\[Invalid signature))'
    trouble:
      severity: warning
      follows: [client-common.login-failed, reasons-java.login-, reasons-java.cross-login, reasons-login.]
      title: {en: 'the server refuses the request of the client (401 or 403)', zh: '服务端拒绝了客户端的请求（401 或 403）'}
      cause: {en: 'The client sends no login or a wrong one. Otherwise the user may not use that namespace.', zh: '客户端没有配置账号或账号有误；也可能是该用户无权使用该命名空间。'}
      remedy: {en: 'Give the client a username and password that work in the console (nacos-sdk-go: Username and Password in ClientConfig). If it has them, let the user read and write the namespace. If it still fails, update the SDK and compare the token key of the nodes.', zh: '为客户端配置能登录控制台的用户名和密码（nacos-sdk-go：ClientConfig 的 Username 和 Password）。若已配置，授予该用户命名空间的读写权限。仍失败则升级 SDK，并核对各节点的 token 密钥。'}
    source: {class: 'nacos-sdk-go, nacos-sdk-python, nacos-config', versions: 'all'}
    samples:
      - line: 'get config forbidden'
      - line: 'retry 3 times request failed!: request return error code 403'
      - line: 'nacos.exception.NacosException: Request Error, code is 401'
      - line: 'Nacos Server Error Status: 403, url: http://10.0.0.2:8848/nacos/v1/cs/configs'
      - line: '[get-config] error code [:401] for data_id:app, group:DEFAULT_GROUP'
      - line: 'InstanceRequest request received fail response, error code: 403, result code: 500, message: [access denied]'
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
  - id: reasons-others.changed-meanwhile
    says: {en: 'a configuration was changed while a client read it', zh: '客户端读取时配置正在被修改'}
    reason: '^.*(?:data being modified, dataId=|config being modified concurrently)'
    trouble:
      severity: notice
      title: {en: 'a configuration was changed while a client read it', zh: '客户端读取时配置正在被修改'}
      cause: {en: 'The server refuses reads while it writes the new content.', zh: '服务端写入新内容的瞬间会拒绝读取。'}
      remedy: {en: 'There is nothing to do: the client reads it again. If this continues, a program publishes the configuration all the time.', zh: '无需处理，客户端会再次读取。若持续出现，说明有程序在不停发布该配置。'}
    source: {class: 'clients of all languages', versions: 'all'}
    samples:
      - line: 'data being modified, dataId=app,group=DEFAULT_GROUP,tenant='
      - line: '[config_rpc_client] [sub-server-error] get server config being modified concurrently, dataId=app'
  - id: reasons-others.api-dropped
    says: {en: 'the server does not offer the API that an old client uses', zh: '服务端不再提供旧客户端使用的接口'}
    reason: '^.*(?:request return error code|Request Error, code is|Server Error Status:|error code \[:) ?(?<status>410|501)\b'
    trouble:
      severity: warning
      title: {en: 'Nacos answers {status}: it does not offer the API that this client uses', zh: 'Nacos 返回 {status}：不再提供该客户端使用的接口'}
      cause: {en: 'Nacos 3.2 has dropped the HTTP API v1. nacos-sdk-go 1.x, "import nacos" of Python and the nacos package of Node.js need it. In 3.0 and 3.1 parts of it are switched off.', zh: 'Nacos 3.2 移除了 HTTP v1 接口，而 nacos-sdk-go 1.x、Python 的 import nacos 和 Node.js 的 nacos 包依赖它。3.0 和 3.1 关闭了其中一部分。'}
      remedy: {en: 'Change to a client that speaks gRPC: github.com/nacos-group/nacos-sdk-go/v2, in Python "from v2.nacos import ...". If there is none for your language, stay with a server before 3.2.', zh: '改用 gRPC 客户端：github.com/nacos-group/nacos-sdk-go/v2，Python 使用 from v2.nacos import ...。若所用语言没有，请使用 3.2 以前的服务端。'}
      see: https://github.com/alibaba/nacos/issues/14051
    source: {class: 'nacos-sdk-go 1.x, nacos-sdk-python 1.x, nacos-config', versions: 'all'}
    samples:
      - line: 'retry3times request failed,err=request return error code 501'
        fields: {status: '501'}
      - line: 'nacos.exception.NacosException: Request Error, code is 410'
        fields: {status: '410'}
      - line: 'Nacos Server Error Status: 501, url: http://10.0.0.2:8848/nacos/v1/cs/configs'
        fields: {status: '501'}
      - line: '[get-configs] error code [:501] for namespace:'
        fields: {status: '501'}
  - id: reasons-others.no-address
    says: {en: 'the client was not given the address of a Nacos server', zh: '客户端没有配置 Nacos 服务端地址'}
    reason: '^.*(?:both server ?list +and +endpoint are empty|server configs not found in properties|\[client\.SetServerConfig\] configs\[\d{1,3}\] is invalid|server address & endpoint must not both none|server_addresses is invalid|options\.endpoint (?:or options\.serverAddr )?is required)'
    trouble:
      severity: critical
      title: {en: 'the client was not given the address of a Nacos server', zh: '客户端没有配置 Nacos 服务端地址'}
      cause: {en: 'The setting is empty, or the program reads it from a variable that is not set.', zh: '该配置为空，或程序从未设置的环境变量中读取它。'}
      remedy: {en: 'Go: IpAddr and Port in ServerConfigs. Python: server_address("HOST:8848"). Node.js: serverAddr: "HOST:8848".', zh: 'Go：ServerConfigs 中的 IpAddr 和 Port。Python：server_address("HOST:8848")。Node.js：serverAddr: "HOST:8848"。'}
    source: {class: 'nacos-sdk-go, nacos-sdk-python, nacos-config', versions: 'all'}
    samples:
      - line: 'both serverlist  and  endpoint are empty'
      - line: 'server configs not found in properties'
      - line: '[client.SetServerConfig] configs[0] is invalid'
      - line: 'ValueError: server address & endpoint must not both none'
      - line: 'v2.nacos.common.nacos_exception.NacosException: Error [400]: server_addresses is invalid'
      - line: 'AssertionError [ERR_ASSERTION]: [Client] options.endpoint or options.serverAddr is required'
  - id: reasons-others.address-form
    says: {en: 'the address of a server is written in a form that this program does not take', zh: '服务端地址的写法不符合该程序的要求'}
    reason: '^.*(?:unsupported protocol scheme|first path segment in URL cannot contain colon|no Host in request URL|too many colons in address|lookup https?[: ].{0,60}no such host|https?://[\w.-]{1,200}:\d{2,5}:\d{2,5}/|An invalid request URI was provided|No schema supplied|unknown url type: |Illegal character in authority at index \d{1,3}: |Malformed serviceUrl: |Malformed URL\(''nacos:)'
    trouble:
      severity: critical
      title: {en: 'the address of a server has a format that this program does not accept', zh: '服务端地址的写法不符合该程序的要求'}
      cause: {en: '"http://" is missing or should not be there, or the address contains a space.', zh: '缺少或多写了 http://，或地址中有空格。'}
      remedy: {en: 'Remove spaces. Go: IpAddr without http:// and port, the port only in Port. .NET: http://HOST:8848. go-zero: nacos://USER:***@HOST:8848/SERVICE. Eureka in Nacos-Sync: http://HOST:PORT/eureka/', zh: '去掉空格。Go：IpAddr 不带 http://，端口写在 Port。go-zero：nacos://用户:***@HOST:8848/服务名。.NET：http://HOST:8848。Nacos-Sync 中的 Eureka：http://HOST:PORT/eureka/'}
    source: {class: 'HTTP libraries of all languages', versions: 'all'}
    samples:
      - line: 'Get "http://registry:8848:8848/nacos/v1/ns/service/list": dial tcp: i/o timeout'
      - line: 'Get "10.0.0.2:8848/nacos": unsupported protocol scheme ""'
      - line: 'parse "10.0.0.2:8848": first path segment in URL cannot contain colon'
      - line: 'http: no Host in request URL'
      - line: 'dial tcp: address http://10.0.0.2:8848:9848: too many colons in address'
      - line: 'dial tcp: lookup http: no such host'
      - line: 'System.InvalidOperationException: An invalid request URI was provided. Either the request URI must be an absolute URI or BaseAddress must be set.'
      - line: 'requests.exceptions.MissingSchema: Invalid URL ''10.0.0.2:8848'': No schema supplied.'
      - line: 'ValueError: unknown url type: ''10.0.0.2:8848/nacos'''
      - line: 'java.net.URISyntaxException: Illegal character in authority at index 7: http://10.0.0.2:8848 /nacos/v1/ns/instance'
      - line: 'java.lang.IllegalArgumentException: Malformed serviceUrl: 10.0.0.3:8001/eureka/'
      - line: 'Malformed URL(''nacos:///orders.rpc''). Must be in the next format: ''nacos://[user:passwd]@host/service?param=value'''
  - id: reasons-others.node-logger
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
    says: {en: 'the processes of a Node.js application do not reach each other, so none asks Nacos', zh: 'Node.js 应用的多个进程之间无法通信，因此没有访问 Nacos'}
    reason: '^.*(?:Server no response in \d{1,9}ms, address#127\.0\.0\.1:|ClusterConnectionResponseTimeoutError|leader does not be active in \d{1,9}ms on port:)'
    trouble:
      severity: warning
      title: {en: 'the processes of a Node.js application do not reach each other, so none asks Nacos', zh: 'Node.js 应用的多个进程之间无法通信，因此没有访问 Nacos'}
      cause: {en: 'Only one process on a host talks to Nacos, the others ask it at port 7777. Another application or a process left over from an earlier run has that port.', zh: '同一主机上只有一个进程访问 Nacos，其他进程通过 7777 端口向它查询。该端口被另一个应用或残留的旧进程占用。'}
      remedy: {en: 'Find the process that uses port 7777 (lsof -i :7777) and stop the leftover process. Start each application on the host with its own port, e.g. NODE_CLUSTER_CLIENT_PORT=7778.', zh: '用 lsof -i :7777 查看占用者并结束残留进程。同一主机上的每个应用设置不同端口，例如 NODE_CLUSTER_CLIENT_PORT=7778。'}
      see: https://github.com/nacos-group/nacos-sdk-nodejs/issues/112
    source: {class: 'cluster-client', versions: 'all'}
    samples:
      - line: 'nodejs.ResponseTimeoutError: register to channel: DiamondClient@undefined failed, will retry after 3s, Server no response in 3000ms, address#127.0.0.1:7777'
      - line: 'ClusterConnectionResponseTimeoutError: [ClusterClient] no response in 3000ms, remotePort#57586'
      - line: '[ClusterClient] leader does not be active in 5000ms on port:7777'
  - id: reasons-others.dotnet-configuration
    says: {en: 'a .NET application got no usable configuration', zh: '.NET 应用没有读到可用的配置'}
    reason: '^.*MS Config Query config error, dataid=(?<name>[^,\s]{1,200})'
    trouble:
      severity: warning
      title: {en: 'the .NET application got no usable configuration {name}', zh: '.NET 应用没有读到可用的配置 {name}'}
      cause: {en: 'It is not in Nacos under this group and namespace, port 9848 does not answer, or its content is not JSON.', zh: 'Nacos 的该分组和命名空间中没有它、9848 端口没有响应，或内容不是 JSON。'}
      remedy: {en: 'Compare DataId, Group and Namespace (its id, empty for "public") with the console. For YAML add the package nacos-sdk-csharp.YamlParser. Without port 9848 set ConfigUseRpc to false.', zh: '与控制台核对 DataId、Group 和 Namespace（填 ID，public 留空）。YAML 配置需引入 nacos-sdk-csharp.YamlParser。无法开放 9848 端口时把 ConfigUseRpc 设为 false。'}
      see: https://github.com/nacos-group/nacos-sdk-csharp/issues/249
    source: {class: 'nacos-sdk-csharp', versions: 'all'}
    samples:
      - line: '      MS Config Query config error, dataid=orders, group=DEFAULT_GROUP, tenant=(null)'
        fields: {name: 'orders'}
  - id: reasons-others.dotnet-not-connected
    says: {en: 'the .NET client has no connection to Nacos: port 9848 does not answer', zh: '.NET 客户端没有连上 Nacos：9848 端口没有响应'}
    reason: '^.*[Cc]lient not connected, ?current status: ?\d'
    trouble:
      severity: warning
      unless: [reconnected]
      follows: [remote-client.own-host, remote-client.check-failed, reasons-java.grpc-, reasons-others.refused-grpc, reasons-network., reasons.host-unknown]
      title: {en: 'the .NET client has no connection to Nacos', zh: '.NET 客户端没有连上 Nacos'}
      cause: {en: 'The client uses gRPC on the main port plus 1000. Most often that port is closed, or the server is 1.x. A proxy or an old .NET runtime can also block gRPC.', zh: '客户端通过主端口 +1000 使用 gRPC。最常见的是该端口不通或服务端仍是 1.x；代理或较旧的 .NET 运行时也可能导致 gRPC 连不上。'}
      remedy: {en: 'Run on the client host: nc -vz HOST 9848 (main port + 1000). If it fails, open the port. If it answers, bypass the system proxy and update the SDK and .NET. To use HTTP instead, set ConfigUseRpc and NamingUseRpc to false.', zh: '在客户端主机执行 nc -vz HOST 9848（主端口 + 1000）。不通则放行该端口；若能通，绕过系统代理并升级 SDK 和 .NET。也可把 ConfigUseRpc 和 NamingUseRpc 设为 false，改用 HTTP。'}
      see: https://github.com/nacos-group/nacos-sdk-csharp/issues/108
    source: {class: 'nacos-sdk-csharp', versions: 'all'}
    samples:
      - line: 'Nacos.V2.Exceptions.NacosException: Request nacos server failed: -401, Client not connected,current status: 2'
  - id: reasons-others.go-zero
    says: {en: 'go-zero finds no running instance of a service', zh: 'go-zero 找不到服务的可用实例'}
    reason: '^.*make sure rpc service \\{0,3}\"(?<name>[^\"\\]{1,200})'
    trouble:
      severity: warning
      title: {en: 'go-zero finds no running instance of {name}', zh: 'go-zero 找不到服务 {name} 的可用实例'}
      cause: {en: 'Nothing is registered under this name, group and namespace, or the address that is there cannot be reached from here.', zh: '该名称、分组和命名空间下没有实例，或注册的地址从本机无法访问。'}
      remedy: {en: 'Compare with the console. Target is nacos://HOST:8848/SERVICE?namespaceid=ID, and the program has to import github.com/zeromicro/zero-contrib/zrpc/registry/nacos.', zh: '与控制台核对。Target 写作 nacos://HOST:8848/SERVICE?namespaceid=ID，程序需要导入 github.com/zeromicro/zero-contrib/zrpc/registry/nacos。'}
    source: {class: 'go-zero', versions: 'all'}
    samples:
      - line: 'rpc dial: nacos://10.0.0.2:8848/orders.rpc, error: context deadline exceeded, make sure rpc service "orders.rpc" is already started'
        fields: {name: 'orders.rpc'}
      - line: '{"content":"rpc dial: direct:///10.0.0.9:8080, error: context deadline exceeded, make sure rpc service \"orders\" is already started"}'
        fields: {name: 'orders'}
  - id: reasons-others.dubbo-go
    says: {en: 'dubbo-go finds no provider of a service', zh: 'dubbo-go 找不到服务的提供者'}
    reason: '^.*[Nn]o provider available of the service (?<name>[\w.$/-]{1,200}?)\.? ?please check configuration'
    trouble:
      severity: critical
      title: {en: 'dubbo-go finds no provider of {name}, so the consumer does not start', zh: 'dubbo-go 找不到 {name} 的提供者，消费者无法启动'}
      cause: {en: 'No provider is registered under this interface, group and version, or it registers as an application while the consumer looks for interfaces.', zh: '没有提供者以该接口、分组和版本注册，或提供者按应用注册而消费者按接口查找。'}
      remedy: {en: 'Start the provider first, and use the same registry-type, namespace and group on both sides. "check: false" in the consumer lets it start without a provider.', zh: '先启动提供者，并让两端的 registry-type、namespace 和 group 一致。消费者设置 check: false 可在没有提供者时启动。'}
      see: https://github.com/apache/dubbo-go/issues/2162
    source: {class: 'dubbo-go', versions: 'all'}
    samples:
      - line: 'No provider available of the service com.example.orders.IOrders.please check configuration.'
        fields: {name: 'com.example.orders.IOrders'}
  - id: reasons-others.no-endpoint
    says: {en: 'a Go program finds no instance of the service that it calls', zh: 'Go 程序找不到所调用服务的实例'}
    reason: '^.*(?:produced zero addresses|[Zz]ero endpoint found, ?refused to write)'
    trouble:
      severity: warning
      title: {en: 'a Go program finds no instance of the service that it calls', zh: 'Go 程序找不到所调用服务的实例'}
      cause: {en: 'The service has another name in Nacos, or group or namespace differ. Kratos adds the kind of the port to the name: "orders" becomes "orders.grpc" and "orders.http".', zh: 'Nacos 中的服务名不同，或分组、命名空间不一致。Kratos 会在名称后加上协议：orders 注册为 orders.grpc 和 orders.http。'}
      remedy: {en: 'Look up the name in the console and ask for exactly that one, with Kratos e.g. discovery:///orders.grpc', zh: '在控制台查看实际名称并照此填写，Kratos 例如 discovery:///orders.grpc'}
      see: https://github.com/go-kratos/kratos/issues/1198
    source: {class: 'grpc-go, Kratos', versions: 'all'}
    samples:
      - line: 'rpc error: code = Unavailable desc = last resolver error: produced zero addresses'
      - line: '[resolver] Zero endpoint found,refused to write, instances: []'
  - id: reasons-others.no-instance
    says: {en: 'the Go client finds no instance of the service', zh: 'Go 客户端没有找到服务的实例'}
    reason: '^.*(?:instance list is empty(?:!|$)|subscribe failed,hosts is empty)'
    trouble:
      severity: warning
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
  - id: reasons-others.nginx-selinux
    says: {en: 'the system forbids nginx to connect to the server behind it, usually through SELinux', zh: '系统禁止 nginx 连接后端服务，通常是 SELinux 所致'}
    reason: '^.*connect\(\) to (?!unix:)\S{3,100} failed \(13: Permission denied\)'
    trouble:
      severity: critical
      title: {en: 'the system forbids nginx to connect to the server behind it, usually through SELinux', zh: '系统禁止 nginx 连接后端服务，通常是 SELinux 所致'}
      cause: {en: 'With SELinux on, a web server may not open connections of its own.', zh: '开启 SELinux 时，Web 服务默认不能主动建立连接。'}
      remedy: {en: 'Run: setsebool -P httpd_can_network_connect 1', zh: '执行 setsebool -P httpd_can_network_connect 1'}
    source: {class: 'nginx', versions: 'all'}
    samples:
      - line: '2026/01/05 10:00:00 [crit] 7#7: *1 connect() to 10.0.0.2:8848 failed (13: Permission denied) while connecting to upstream'
  - id: reasons-others.nginx-port-forbidden
    says: {en: 'nginx may not listen on a port', zh: 'nginx 没有监听端口的权限'}
    reason: '^.*bind\(\) to \S{3,100}:(?<port>\d{1,5}) failed \(13: '
    trouble:
      severity: critical
      title: {en: 'nginx is not allowed to listen on port {port}', zh: 'nginx 没有监听端口 {port} 的权限'}
      cause: {en: 'Ports below 1024 need root. With SELinux on, a web server can use only the ports that are listed for it.', zh: '1024 以下的端口需要 root。开启 SELinux 时，Web 服务只能使用策略中列出的端口。'}
      remedy: {en: 'Start nginx as root, or add the port: semanage port -a -t http_port_t -p tcp {port}', zh: '以 root 启动 nginx，或把端口加入策略：semanage port -a -t http_port_t -p tcp {port}'}
    source: {class: 'nginx', versions: 'all'}
    samples:
      - line: 'nginx: [emerg] bind() to 0.0.0.0:9848 failed (13: Permission denied)'
        fields: {port: '9848'}
  - id: reasons-others.nginx-path-letters
    says: {en: 'nginx cannot read its files because their path has Chinese or other special characters', zh: '路径含有中文等特殊字符，nginx 无法读取文件'}
    reason: '^.*nginx: .{0,400}failed \(1113: No mapping for the Unicode'
    trouble:
      severity: critical
      title: {en: 'nginx cannot read its files because their path has Chinese or other special characters', zh: '路径含有中文等特殊字符，nginx 无法读取文件'}
      cause: {en: 'nginx for Windows cannot convert such a path.', zh: 'Windows 版 nginx 无法转换这样的路径。'}
      remedy: {en: 'Move nginx and the files that it serves to a path of English letters, such as D:\nginx.', zh: '把 nginx 及其使用的文件移到纯英文路径，如 D:\nginx。'}
    source: {class: 'nginx', versions: 'all'}
    samples:
      - line: 'nginx: [emerg] CreateFile() "D:\工具\nginx/conf/nginx.conf" failed (1113: No mapping for the Unicode character exists in the target multi-byte code page)'
  - id: reasons-others.nginx-name
    says: {en: 'nginx does not start because it cannot resolve a name', zh: 'nginx 无法解析上游主机名，因此没有启动'}
    reason: '^.*host not found in upstream \"(?<name>[^\":/]{1,200})'
    trouble:
      severity: critical
      title: {en: 'nginx does not start because it cannot resolve the name {name}', zh: 'nginx 无法解析主机名 {name}，因此没有启动'}
      cause: {en: 'It resolves the names of all upstreams once, when it starts. In Docker the other container has to run by then, in the same network.', zh: 'nginx 只在启动时解析一次上游主机名。在 Docker 中，对方容器此时必须已在同一网络中运行。'}
      remedy: {en: 'Start Nacos first (depends_on), put both containers into one network, or write the IP address into the upstream.', zh: '先启动 Nacos（depends_on），让两个容器处于同一网络，或在 upstream 中填写 IP 地址。'}
    source: {class: 'nginx', versions: 'all'}
    samples:
      - line: 'nginx: [emerg] host not found in upstream "nacos1:8848" in /etc/nginx/nginx.conf:12'
        fields: {name: 'nacos1'}
  - id: reasons-others.nginx-stream
    says: {en: 'nginx does not take the "stream" block that forwards port 9848', zh: 'nginx 不接受用于转发 9848 端口的 stream 配置'}
    reason: '^.*(?:unknown directive \"stream\"|\"stream\" directive is not allowed here)'
    trouble:
      severity: critical
      title: {en: 'nginx does not accept the "stream" block that forwards port 9848', zh: 'nginx 不接受用于转发 9848 端口的 stream 配置'}
      cause: {en: 'Its stream module is not loaded, or the block is inside of "http".', zh: '没有加载 stream 模块，或 stream 写在了 http 块内。'}
      remedy: {en: 'Put the block "stream" beside the block "http", not into it. Install the module (nginx-mod-stream, in Debian libnginx-mod-stream) and load it in the first line: load_module modules/ngx_stream_module.so;', zh: '把 stream 块与 http 块并列，不要写在其中。安装模块（nginx-mod-stream，Debian 为 libnginx-mod-stream），并在首行加载：load_module modules/ngx_stream_module.so;'}
    source: {class: 'nginx', versions: 'all'}
    samples:
      - line: 'nginx: [emerg] unknown directive "stream" in /etc/nginx/nginx.conf:30'
      - line: 'nginx: [emerg] "stream" directive is not allowed here in /etc/nginx/conf.d/nacos.conf:1'
  - id: reasons-others.nginx-connections
    says: {en: 'nginx has no connection left', zh: 'nginx 的连接数已用尽'}
    reason: '^.*worker_connections are not enough'
    trouble:
      severity: critical
      title: {en: 'nginx has no connection left', zh: 'nginx 的连接数已用尽'}
      cause: {en: 'Each client of Nacos keeps at least one connection open all the time, and nginx needs two for it.', zh: '每个 Nacos 客户端都会长期保持至少一个连接，nginx 为此占用两个。'}
      remedy: {en: 'Raise worker_connections in the "events" block, and worker_rlimit_nofile to twice that number. Then reload nginx.', zh: '调大 events 块中的 worker_connections，并把 worker_rlimit_nofile 设为其两倍，然后重新加载 nginx。'}
    source: {class: 'nginx', versions: 'all'}
    samples:
      - line: '2026/01/05 10:00:00 [alert] 7#7: 1024 worker_connections are not enough'
  - id: reasons-others.nginx-none-live
    says: {en: 'nginx takes all servers behind it for dead', zh: 'nginx 认为所有后端服务都不可用'}
    reason: '^.*no live upstreams while connecting to upstream'
    trouble:
      severity: critical
      title: {en: 'nginx considers all its upstream servers dead', zh: 'nginx 认为所有后端服务都不可用'}
      cause: {en: 'Each of them refused a connection or did not answer in time. Then nginx does not ask it for 10 seconds.', zh: '每个后端都拒绝了连接或响应超时，此后 nginx 在 10 秒内不再访问它们。'}
      remedy: {en: 'The first error before this line says why. Try it on the host of nginx: curl -i http://HOST:8848/nacos/', zh: '该行之前的第一条错误说明了原因。在 nginx 主机上测试：curl -i http://HOST:8848/nacos/'}
    source: {class: 'nginx', versions: 'all'}
    samples:
      - line: '2026/01/05 10:00:00 [error] 7#7: *9 no live upstreams while connecting to upstream, client: 10.0.0.9, server: nacos.example'
  - id: reasons-others.nginx-closed-early
    says: {en: 'the server behind nginx closed the connection without an answer', zh: 'nginx 后端的服务未响应就关闭了连接'}
    reason: '^.*upstream prematurely closed connection'
    trouble:
      severity: warning
      title: {en: 'the server behind nginx closed the connection without an answer', zh: 'nginx 后端的服务未响应就关闭了连接'}
      cause: {en: 'nginx sends plain HTTP to a port that expects gRPC (9848). Or the server was just restarted.', zh: 'nginx 把普通 HTTP 请求转发到了 gRPC 端口（9848），也可能后端刚刚重启。'}
      remedy: {en: 'Forward 8848 with proxy_pass in "http", and 9848 as TCP in a "stream" block.', zh: '8848 在 http 块中用 proxy_pass 转发，9848 在 stream 块中以 TCP 转发。'}
      unless: [unattributed]
    source: {class: 'nginx', versions: 'all'}
    samples:
      - line: '2026/01/05 10:00:00 [error] 7#7: *9 upstream prematurely closed connection while reading response header from upstream, client: 10.0.0.9'
  - id: reasons-others.nginx-silent
    says: {en: 'the server behind nginx did not answer in time', zh: 'nginx 后端的服务响应超时'}
    reason: '^.*upstream timed out \(\d{2,5}: '
    trouble:
      severity: warning
      title: {en: 'the server behind nginx did not answer in time', zh: 'nginx 后端的服务响应超时'}
      cause: {en: '"while connecting": the port is not reachable. "while reading": the server is slow, or a client of 1.x waits for changes, which takes 30 seconds by design.', zh: 'while connecting 表示端口不可达；while reading 表示服务响应慢，或 1.x 客户端在长轮询等待变更，正常就会持续 30 秒。'}
      remedy: {en: 'Check the network from nginx to the address after "upstream:" in the line. Set proxy_read_timeout to 60s or more, with grpc_pass also grpc_read_timeout to 1h.', zh: '检查 nginx 到该行 upstream: 后地址的网络。把 proxy_read_timeout 设为 60s 以上；使用 grpc_pass 时还要把 grpc_read_timeout 设为 1h。'}
    source: {class: 'nginx', versions: 'all'}
    samples:
      - line: '2026/01/05 10:00:00 [error] 7#7: *9 upstream timed out (110: Connection timed out) while reading response header from upstream, client: 10.0.0.9'
  - id: reasons-others.nginx-unreachable
    says: {en: 'nginx does not reach a server behind it', zh: 'nginx 无法连接后端服务'}
    reason: '^.*connect\(\) failed \(\d{2,5}: .{1,2000}?upstream: \"(?<peer>[^\"]{1,200})\"'
    trouble:
      severity: warning
      title: {en: 'nginx cannot reach {peer}', zh: 'nginx 无法连接 {peer}'}
      cause: {en: 'Nothing listens there, or a firewall refuses. In a container 127.0.0.1 is the container of nginx itself.', zh: '该地址没有监听，或被防火墙拒绝。在容器中 127.0.0.1 指 nginx 自身的容器。'}
      remedy: {en: 'Check that the server runs, and try the address on the host of nginx. Between containers use the name of the service in place of 127.0.0.1.', zh: '确认后端在运行，并在 nginx 所在主机测试该地址。容器之间用服务名代替 127.0.0.1。'}
    source: {class: 'nginx', versions: 'all'}
    samples:
      - line: '2026/01/05 10:00:00 [error] 7#7: *9 connect() failed (111: Connection refused) while connecting to upstream, client: 10.0.0.9, server: nacos.example, request: "GET /nacos/ HTTP/1.1", upstream: "http://10.0.0.2:8848/nacos/", host: "nacos.example"'
        fields: {peer: 'http://10.0.0.2:8848/nacos/'}
  - id: reasons-others.body-too-large
    says: {en: 'a proxy refuses a request because it is too large', zh: '请求体过大，被代理拒绝'}
    reason: '^.*(?:client intended to send too large body|413 (?:Request Entity|Payload|Content) Too Large)'
    trouble:
      severity: warning
      title: {en: 'a proxy refuses a request because it is too large', zh: '请求体过大，被代理拒绝'}
      cause: {en: 'A configuration or an import is larger than the proxy accepts, in nginx 1 MB.', zh: '发布的配置或导入的文件超过代理上限，nginx 默认为 1 MB。'}
      remedy: {en: 'Set client_max_body_size 20m; in nginx. In a Kubernetes ingress it is the annotation nginx.ingress.kubernetes.io/proxy-body-size: 20m', zh: '在 nginx 中设置 client_max_body_size 20m;。Kubernetes Ingress 使用注解 nginx.ingress.kubernetes.io/proxy-body-size: 20m'}
    source: {class: 'nginx', versions: 'all'}
    samples:
      - line: '2026/01/05 10:00:00 [error] 7#7: *9 client intended to send too large body: 2097152 bytes'
      - line: '<head><title>413 Request Entity Too Large</title></head>'
      - line: 'HTTP/1.1 413 Payload Too Large'
      - line: 'HTTP/1.1 413 Content Too Large'
  - id: reasons-others.address-too-long
    says: {en: 'a proxy refuses a request because its address or header is too long', zh: '请求地址或请求头过长，被代理拒绝'}
    reason: '^.*(?:414 Request-URI Too Large|client sent too long URI|Request Header Or Cookie Too Large|client sent too long header line)'
    trouble:
      severity: warning
      title: {en: 'a proxy refuses a request because its address or header is too long', zh: '请求地址或请求头过长，被代理拒绝'}
      cause: {en: 'Clients of 1.x write the metadata of an instance into the address. A long token or many cookies have the same effect.', zh: '1.x 客户端把实例元数据写在请求地址中。过长的令牌或过多的 cookie 也会这样。'}
      remedy: {en: 'Set large_client_header_buffers 4 32k; in nginx, or make the metadata smaller.', zh: '在 nginx 中设置 large_client_header_buffers 4 32k;，或减小元数据。'}
    source: {class: 'nginx', versions: 'all'}
    samples:
      - line: '<head><title>414 Request-URI Too Large</title></head>'
      - line: '[info] 7#7: *9 client sent too long URI while reading client request line'
      - line: '<center>Request Header Or Cookie Too Large</center>'
      - line: '[info] 7#7: *9 client sent too long header line: "Cookie"'
  - id: reasons-others.gateway-timeout
    says: {en: 'a proxy before the server waited too long for an answer', zh: '代理等待服务端响应超时（504）'}
    reason: '^.*504 Gateway Time-?[Oo]ut'
    trouble:
      severity: warning
      title: {en: 'a proxy in front of the server waited too long for an answer', zh: '代理等待服务端响应超时（504）'}
      cause: {en: 'The server is paused or is overloaded, or the proxy cannot reach it. Nacos itself never answers 504.', zh: '服务端停顿、过载，或代理无法访问它。Nacos 自身不会返回 504。'}
      remedy: {en: 'Ask the server directly, without the proxy: curl -i http://HOST:8848/nacos/. If it answers at once, fix the network from the proxy to it; else look at its CPU, memory and database.', zh: '绕过代理直接访问服务端：curl -i http://HOST:8848/nacos/。若立即响应，检查代理到服务端的网络；否则检查服务端的 CPU、内存和数据库。'}
    source: {class: 'HTTP proxies', versions: 'all'}
    samples:
      - line: '<head><title>504 Gateway Time-out</title></head>'
      - line: 'HTTP/1.1 504 Gateway Timeout'
  - id: reasons-others.gateway-unavailable
    says: {en: 'a proxy has no server to which it could forward the request', zh: '代理没有可用的后端服务（503）'}
    reason: '^.*503 Service Temporarily Unavailable'
    trouble:
      severity: warning
      title: {en: 'a proxy has no server to which it could forward the request', zh: '代理没有可用的后端服务（503）'}
      cause: {en: 'Its list of servers is empty, or none passes its health check. In Kubernetes no pod behind the service is ready.', zh: '后端列表为空，或全部未通过健康检查。在 Kubernetes 中是 Service 后没有就绪的 Pod。'}
      remedy: {en: 'Check the health of the servers in the proxy or load balancer, in Kubernetes: kubectl get endpoints SERVICE. The check for Nacos is http://HOST:8848/nacos/v1/console/health/readiness, in 3.x http://HOST:8080/v3/console/health/readiness.', zh: '在代理或负载均衡中查看后端健康状态，Kubernetes 执行 kubectl get endpoints SERVICE。Nacos 的健康检查地址为 http://HOST:8848/nacos/v1/console/health/readiness，3.x 为 http://HOST:8080/v3/console/health/readiness。'}
    source: {class: 'nginx, APISIX', versions: 'all'}
    samples:
      - line: '<head><title>503 Service Temporarily Unavailable</title></head>'
  - id: reasons-others.coredns
    says: {en: 'this CoreDNS was built without the plugin for Nacos', zh: '该 CoreDNS 没有编译 Nacos 插件'}
    reason: '^.*Unknown directive ''nacos'''
    trouble:
      severity: critical
      title: {en: 'this CoreDNS was built without the plugin for Nacos', zh: '该 CoreDNS 没有编译 Nacos 插件'}
      cause: {en: 'The usual builds and images do not contain it.', zh: '官方发行版和镜像都不包含该插件。'}
      remedy: {en: 'Build CoreDNS with nacos-coredns-plugin (bin/build.sh there) and use that program.', zh: '用 nacos-coredns-plugin 中的 bin/build.sh 编译 CoreDNS，并使用编译出的程序。'}
    source: {class: 'CoreDNS', versions: 'all'}
    samples:
      - line: '/etc/coredns/Corefile:2 - Error during parsing: Unknown directive ''nacos'''
  - id: reasons-others.apisix-discovery
    says: {en: 'APISIX does not know where Nacos is', zh: 'APISIX 没有启用 Nacos 服务发现'}
    reason: '^.*discovery nacos is uninitialized'
    trouble:
      severity: critical
      title: {en: 'APISIX does not know where Nacos is', zh: 'APISIX 没有启用 Nacos 服务发现'}
      cause: {en: 'config.yaml has no "discovery: nacos:" at its top level, it is indented wrongly, or APISIX still runs with the old file.', zh: 'config.yaml 顶层没有 discovery: nacos:、缩进错误，或 APISIX 仍在使用旧配置。'}
      remedy: {en: 'Write discovery, below it nacos, below that host: ["http://USER:***@HOST:8848"], beginning in the first column. Then restart APISIX; a reload of routes is not enough.', zh: '从行首写 discovery，其下为 nacos，再其下为 host: ["http://用户:***@HOST:8848"]，然后重启 APISIX，只重新加载路由不会生效。'}
      see: https://github.com/apache/apisix/issues/11528
    source: {class: 'APISIX', versions: 'all'}
    samples:
      - line: '[lua] init.lua:551: handle_upstream(): failed to set upstream: discovery nacos is uninitialized, client: 10.0.0.9'
  - id: reasons-others.apisix-list
    says: {en: 'APISIX was asked for a service before it had read the list from Nacos', zh: 'APISIX 尚未从 Nacos 读取服务列表就收到了请求'}
    reason: '^.*discovery/nacos/init\.lua:\d{1,5}: attempt to index upvalue ''applications'''
    trouble:
      severity: warning
      title: {en: 'APISIX was asked for a service before it had read the list from Nacos', zh: 'APISIX 尚未从 Nacos 读取服务列表就收到了请求'}
      cause: {en: 'Versions before 3.5 answer 500 in that case. The error continues if Nacos cannot be reached from APISIX.', zh: '3.5 以前的版本此时返回 500。若 APISIX 无法访问 Nacos，会一直如此。'}
      remedy: {en: 'Update to APISIX 3.5 or later. If this continues, look for "get_url" in error.log: that line says why the list cannot be read.', zh: '升级到 APISIX 3.5 或更高版本。若持续出现，在 error.log 中查找 get_url，该行说明了无法读取列表的原因。'}
      see: https://github.com/apache/apisix/issues/9527
    source: {class: 'APISIX', versions: '<3.5.0'}
    samples:
      - line: 'runtime error: /usr/local/apisix/apisix/discovery/nacos/init.lua:361: attempt to index upvalue ''applications'' (a nil value)'
  - id: reasons-others.apisix-fetch
    says: {en: 'APISIX cannot read the services of Nacos', zh: 'APISIX 无法从 Nacos 读取服务'}
    reason: '^.*(?:get_url: ?\S{1,400} err: ?|nacos login fail: ?|failed to fetch nacos registry from all hosts)'
    trouble:
      severity: warning
      wraps: true
      title: {en: 'APISIX cannot read the services of Nacos', zh: 'APISIX 无法从 Nacos 读取服务'}
      cause: {en: 'What Nacos answered comes after "err:". 403 is a missing or wrong login; 404, 410 and 501 come from Nacos 3.2 and later, which has no API v1.', zh: 'err: 后面是 Nacos 的响应。403 表示登录信息缺失或错误；404、410、501 来自 3.2 及以后版本的 Nacos，已没有 v1 接口。'}
      remedy: {en: 'Set discovery.nacos.host in config.yaml to http://USER:***@HOST:8848, permit that user to read the namespace, and restart APISIX.', zh: '把 config.yaml 中的 discovery.nacos.host 设为 http://用户:***@HOST:8848，授予该用户命名空间读权限，然后重启 APISIX。'}
    source: {class: 'APISIX', versions: 'all'}
    samples:
      - line: '[lua] init.lua:371: get_url:ns/instance/list?healthyOnly=true&serviceName=orders err:status = 403'
      - line: '[lua] client.lua:104: get_token_param(): nacos login fail:nacos desc:status = 403'
      - line: '[lua] init.lua:143: failed to fetch nacos registry from all hosts, id: 1'
  - id: reasons-others.higress
    says: {en: 'Higress cannot read the services of Nacos', zh: 'Higress 无法从 Nacos 读取服务'}
    reason: '^.*(?:can not create naming client, err:|fetch all services error:|fetch nacos service list failed, err:|new nacos2 watcher timeout|new nacos mcp server watcher timeout)(?!.{0,2000}(?:Too many open files|No space left on device|OutOfMemoryError))'
    trouble:
      severity: warning
      title: {en: 'Higress cannot read the services of Nacos', zh: 'Higress 无法从 Nacos 读取服务'}
      cause: {en: 'It cannot reach port 8848 or 9848 of the server, or its login is refused.', zh: '无法访问服务端的 8848 或 9848 端口，或登录被拒绝。'}
      remedy: {en: 'Try both ports from the pod of higress-controller. Check address, namespace id, username and password of the service source in the Higress console.', zh: '在 higress-controller 的 Pod 中测试这两个端口，并在 Higress 控制台检查服务来源的地址、命名空间 ID、用户名和密码。'}
    source: {class: 'Higress', versions: 'all'}
    samples:
      - line: 'can not create naming client, err:client not connected'
      - line: 'fetch all services error:request return error code 500'
      - line: 'fetch nacos service list failed, err:EOF, pageNo:1'
      - line: 'new nacos2 watcher timeout'
      - line: 'new nacos mcp server watcher timeout'
    refuses:
      - 'can not create naming client, err:client not connected: Too many open files'
      - 'can not create naming client, err:client not connected: No space left on device'
      - 'can not create naming client, err:client not connected: java.lang.OutOfMemoryError: Java heap space'
  - id: reasons-others.gateway-no-instance
    says: {en: 'the gateway has no healthy instance to which it could forward', zh: '网关没有可转发的健康实例'}
    reason: '^.*(?:(?<!closed: 14, )no healthy upstream|no valid upstream node|failure to get a peer from the ring-balancer|[Cc]an ?not find healthy upstream url)'
    trouble:
      severity: warning
      title: {en: 'the gateway has no healthy instance to which it could forward', zh: '网关没有可转发的健康实例'}
      cause: {en: 'The service has none, or the gateway looks for it under another name, group or namespace than the one in Nacos.', zh: '该服务没有健康实例，或网关使用的服务名、分组、命名空间与 Nacos 中不一致。'}
      remedy: {en: 'Check the service in the console of Nacos: instances have to be healthy and online. Then compare name, group and namespace id with the route of the gateway (APISIX: discovery_args).', zh: '在 Nacos 控制台查看该服务，实例必须健康且在线。再与网关路由中的服务名、分组和命名空间 ID 核对（APISIX 为 discovery_args）。'}
    source: {class: 'Envoy, Higress, APISIX, Kong, ShenYu', versions: 'all'}
    samples:
      - line: 'HTTP/1.1 503 Service Unavailable: no healthy upstream'
      - line: '[lua] init.lua:486: handle_upstream(): failed to set upstream: no valid upstream node: nil'
      - line: 'failed to retry the dns/balancer resolver for orders with: failure to get a peer from the ring-balancer'
      - line: '{"code":-119,"message":"Can not find healthy upstream url, please check your configuration!"}'
      - line: '{"message":"Cannot find healthy upstream url"}'
    refuses:
      - 'gRPC config stream closed: 14, no healthy upstream'
  - id: reasons-others.gateway-no-route
    says: {en: 'the gateway has no route for this host and path', zh: '网关没有匹配该域名和路径的路由'}
    reason: '^.*(?:default backend - 404|no Route matched with those values|404 Route Not Found|Can not find selector, please check|can not match selector data|\"response_flags\":\"NR\")'
    trouble:
      severity: warning
      title: {en: 'the gateway has no route for this host and path', zh: '网关没有匹配该域名和路径的路由'}
      cause: {en: 'No rule fits the request. Often the host name differs from the one in the route, or the request comes by IP address.', zh: '没有规则匹配该请求，常见原因是域名与路由不一致，或用 IP 地址访问。'}
      remedy: {en: 'Compare host and path of the request with the routes of the gateway. With curl add the host name: curl -H "Host: NAME" http://GATEWAY/PATH', zh: '将请求的域名和路径与网关路由核对。用 curl 测试时带上域名：curl -H "Host: 域名" http://网关/路径'}
    source: {class: 'ingress-nginx, Kong, APISIX, ShenYu, Higress', versions: 'all'}
    samples:
      - line: 'default backend - 404'
      - line: '{"message":"no Route matched with those values"}'
      - line: '{"error_msg":"404 Route Not Found"}'
      - line: '{"code":-107,"message":"divide:Can not find selector, please check your configuration!"}'
      - line: 'WebFluxResultUtils - can not match selector data: divide'
      - line: '{"response_code":"404","response_flags":"NR","route_name":"-"}'
  - id: reasons-others.envoy-connect
    says: {en: 'Envoy (Istio, Higress) got no answer from the server behind it', zh: 'Envoy（Istio、Higress）没有得到后端的响应'}
    reason: '^.*upstream connect error or disconnect/reset before headers'
    trouble:
      severity: warning
      title: {en: 'Envoy (Istio, Higress) got no answer from the server behind it', zh: 'Envoy（Istio、Higress）没有得到后端的响应'}
      cause: {en: 'The server does not listen, only one side uses mutual TLS, or the sidecar treats a gRPC port as plain HTTP. "reset reason" in the line says which.', zh: '后端没有监听、只有一端启用了双向 TLS，或 sidecar 把 gRPC 端口当成普通 HTTP。该行的 reset reason 说明了具体原因。'}
      remedy: {en: 'Name the ports of the Nacos service in Kubernetes http-8848, grpc-9848 and grpc-9849. Or let clients bypass the sidecar: traffic.sidecar.istio.io/excludeOutboundPorts: "8848,9848"', zh: '把 Nacos 的 Service 端口命名为 http-8848、grpc-9848、grpc-9849；或让客户端绕过 sidecar：traffic.sidecar.istio.io/excludeOutboundPorts: "8848,9848"'}
    source: {class: 'Envoy', versions: 'all'}
    samples:
      - line: 'upstream connect error or disconnect/reset before headers. reset reason: connection failure'
  - id: reasons-others.metrics-form
    says: {en: 'Prometheus 3 does not take the answer for metrics', zh: 'Prometheus 3 不接受返回的指标格式'}
    reason: '^.*(?:received unsupported Content-Type|scrape target sending blank Content-Type)'
    trouble:
      severity: warning
      title: {en: 'Prometheus 3 does not accept the answer as metrics', zh: 'Prometheus 3 不接受返回的指标格式'}
      cause: {en: 'The server does not say that its answer is metrics, like r-nacos before 0.6.22. Or it sends a web page, because the path is wrong or a login is needed.', zh: '服务端没有声明指标格式，例如 0.6.22 以前的 r-nacos；或因路径错误、需要登录而返回了网页。'}
      remedy: {en: 'Open the address of the target. If it shows metrics, update r-nacos or set fallback_scrape_protocol: PrometheusText0.0.4; else correct metrics_path (Nacos: /nacos/actuator/prometheus).', zh: '打开该抓取地址。若显示指标，升级 r-nacos 或设置 fallback_scrape_protocol: PrometheusText0.0.4；否则修正 metrics_path（Nacos 为 /nacos/actuator/prometheus）。'}
      see: https://github.com/nacos-group/r-nacos/issues/247
    source: {class: 'Prometheus', versions: '>=3.0.0'}
    samples:
      - line: 'Error scraping target: received unsupported Content-Type "text/html;charset=utf-8" and no fallback_scrape_protocol specified for target'
      - line: 'Error scraping target: non-compliant scrape target sending blank Content-Type and no fallback_scrape_protocol specified for target'
  - id: reasons-others.metrics-status
    says: {en: 'Prometheus gets no metrics', zh: 'Prometheus 抓取不到指标'}
    reason: '^.*server returned HTTP status (?<status>[45]\d\d)'
    trouble:
      severity: warning
      title: {en: 'Prometheus gets no metrics: the server answers {status}', zh: 'Prometheus 抓取不到指标：服务端返回 {status}'}
      cause: {en: '404: the metrics are switched off or the path is wrong. 403: a login is needed. Nacos 3.0.0 and 3.2.1 have no metrics at all, because of a bug.', zh: '404 表示未开启指标或路径错误，403 表示需要登录。Nacos 3.0.0 和 3.2.1 因缺陷没有指标接口。'}
      remedy: {en: 'Set management.endpoints.web.exposure.include=prometheus in conf/application.properties of Nacos and restart it. metrics_path is /nacos/actuator/prometheus.', zh: '在 Nacos 的 conf/application.properties 中设置 management.endpoints.web.exposure.include=prometheus 并重启。metrics_path 为 /nacos/actuator/prometheus。'}
      see: https://github.com/alibaba/nacos/issues/15033
    source: {class: 'Prometheus', versions: 'all'}
    samples:
      - line: 'level=DEBUG msg="Scrape failed" target=http://10.0.0.2:8848/nacos/actuator/prometheus err="server returned HTTP status 404"'
        fields: {status: '404'}
  - id: reasons-others.r-nacos-leader
    says: {en: 'r-nacos knows no leader of its cluster', zh: 'r-nacos 集群没有 leader'}
    reason: '^.*unknown the raft leader addr'
    trouble:
      severity: warning
      title: {en: 'r-nacos knows no leader of its cluster', zh: 'r-nacos 集群没有 leader'}
      cause: {en: 'Most of its nodes have to run and reach each other over gRPC.', zh: '多数节点必须在运行，且彼此能通过 gRPC 访问。'}
      remedy: {en: 'On each node check RNACOS_RAFT_NODE_ID (every node its own), RNACOS_RAFT_NODE_ADDR and RNACOS_RAFT_JOIN_ADDR, and that port 9848 is open between them.', zh: '检查各节点的 RNACOS_RAFT_NODE_ID（各不相同）、RNACOS_RAFT_NODE_ADDR 和 RNACOS_RAFT_JOIN_ADDR，并确认节点之间的 9848 端口已开放。'}
    source: {class: 'r-nacos', versions: 'all'}
    samples:
      - line: 'unknown the raft leader addr!'
  - id: reasons-others.tls-one-side
    says: {en: 'one end of the connection encrypts and the other does not', zh: '连接的一端加密，另一端没有加密'}
    reason: '^.*(?:tls: first record does not look like a TLS handshake|The plain HTTP request was sent to HTTPS port|combination of host and port requires TLS|Cannot determine the frame size or a corrupted frame was received|received corrupt message of type InvalidContentType|packet length too long)'
    trouble:
      severity: warning
      title: {en: 'one end of the connection encrypts and the other does not', zh: '连接的一端加密，另一端没有加密'}
      cause: {en: 'The address says https or the client has TLS on, and the port is a plain one, or the other way round.', zh: '地址为 https 或客户端开启了 TLS，而端口未加密；或相反。'}
      remedy: {en: 'If the line says "HTTPS port" or "requires TLS", the server encrypts: write https:// or switch TLS on in the client, or use the plain port. Otherwise switch TLS on at the server.', zh: '若该行提示 HTTPS port 或 requires TLS，说明服务端已加密：改用 https:// 或在客户端开启 TLS，或改连明文端口。否则在服务端启用 TLS。'}
      last-resort: {risk: security, en: 'write http:// and switch TLS off in the client.', zh: '改用 http:// 并关闭客户端的 TLS。'}
    source: {class: 'Go, nginx, .NET, Rust, OpenSSL', versions: 'all'}
    samples:
      - line: 'This combination of host and port requires TLS.'
      - line: 'transport: authentication handshake failed: tls: first record does not look like a TLS handshake'
      - line: '<center>The plain HTTP request was sent to HTTPS port</center>'
      - line: 'AuthenticationException: Cannot determine the frame size or a corrupted frame was received.'
      - line: 'received corrupt message of type InvalidContentType'
      - line: 'SSL routines::packet length too long'
  - id: reasons-others.proxy-environment
    says: {en: 'the program sends its requests to a proxy, which does not let them through', zh: '程序把请求发给了代理，而代理没有放行'}
    reason: '^.*(?:proxyconnect tcp: |failed to do connect handshake, response: |HTTP proxy returned response code|[Cc]annot connect to proxy|Tunnel connection failed: |from proxy after CONNECT|CONNECT tunnel failed|tunneling socket could not be established|The proxy tunnel request to proxy|HttpProxyConnectException: )'
    trouble:
      severity: warning
      title: {en: 'the program sends its requests to a proxy, which does not let them through', zh: '程序把请求发给了代理，而代理没有放行'}
      cause: {en: 'HTTP_PROXY, HTTPS_PROXY or http.proxyHost is set, and the address of Nacos is not excluded.', zh: '设置了 HTTP_PROXY、HTTPS_PROXY 或 http.proxyHost，且没有排除 Nacos 的地址。'}
      remedy: {en: 'Exclude all servers and restart the program: NO_PROXY=10.0.0.2,nacos.example, in Java -Dhttp.nonProxyHosts="10.0.0.2|nacos.example".', zh: '排除所有服务端地址后重启程序：NO_PROXY=10.0.0.2,nacos.example，Java 为 -Dhttp.nonProxyHosts="10.0.0.2|nacos.example"。'}
      see: https://github.com/alibaba/nacos/issues/11809
    source: {class: 'HTTP libraries of all languages', versions: 'all'}
    samples:
      - line: 'Get "http://10.0.0.2:8848/nacos/v1/ns/service/list": proxyconnect tcp: EOF'
      - line: 'transport: Error while dialing: failed to do connect handshake, response: "HTTP/1.1 503 Service Unavailable"'
      - line: 'HTTP proxy returned response code 403'
      - line: 'ProxyError(''Cannot connect to proxy.'', OSError(0))'
      - line: 'OSError: Tunnel connection failed: 403 Forbidden'
      - line: 'Received HTTP code 403 from proxy after CONNECT'
      - line: 'CONNECT tunnel failed, response 403'
      - line: 'Error: tunneling socket could not be established, statusCode=403'
      - line: 'The proxy tunnel request to proxy ''http://10.0.0.7:3128/'' failed with status code ''403''.'
      - line: 'io.netty.handler.proxy.HttpProxyHandler$HttpProxyConnectException: http, none, /10.0.0.7:3128 => /10.0.0.2:9848, status: 403 Forbidden'
  - id: reasons-others.grpc-behind-http
    says: {en: 'a proxy answered the gRPC request, not Nacos', zh: '应答 gRPC 请求的是代理，而不是 Nacos'}
    reason: '^.*(?:Bad gRPC response\. (?:HTTP status code|Invalid content-type)|Received http2 header with status: |Received HTTP status code \d{3}|mapped from HTTP status code)'
    trouble:
      severity: warning
      title: {en: 'a proxy answered the gRPC request, not Nacos', zh: '应答 gRPC 请求的是代理，而不是 Nacos'}
      cause: {en: 'It serves web pages on that port and does not forward gRPC, or it cannot reach Nacos. The status in the line is its own.', zh: '该端口上的代理只提供 HTTP 服务、没有转发 gRPC，或无法访问 Nacos。该行中的状态码来自代理。'}
      remedy: {en: 'Forward port 9848 as a TCP stream, not as HTTP. The public port has to be 1,000 above the one in the address of the client.', zh: '以 TCP 方式转发 9848 端口，不要用 HTTP。对外端口必须比客户端地址中的端口大 1000。'}
      unless: [unattributed]
    source: {class: 'gRPC of .NET, C, Node.js, Rust', versions: 'all'}
    samples:
      - line: 'Status(StatusCode="Unavailable", Detail="Bad gRPC response. HTTP status code: 502")'
      - line: 'Status(StatusCode="Cancelled", Detail="Bad gRPC response. Invalid content-type value: text/html")'
      - line: 'details = "Received http2 header with status: 502"'
      - line: 'Error: 14 UNAVAILABLE: Received HTTP status code 503'
      - line: 'grpc-status header missing, mapped from HTTP status code 404'
  - id: reasons-others.grpc-http1
    says: {en: 'the client speaks gRPC with a port that only knows plain HTTP', zh: '客户端用 gRPC 访问了只支持普通 HTTP 的端口'}
    reason: '^.*(?:http2: frame too large|Trying to connect an http1\.x server|Response protocol downgraded to HTTP/1\.1|while unable to establish HTTP/2 connection|did not complete the HTTP/2 handshake)'
    trouble:
      severity: warning
      title: {en: 'the client speaks gRPC with a port that only knows plain HTTP', zh: '客户端用 gRPC 访问了只支持普通 HTTP 的端口'}
      cause: {en: 'The client was given the wrong port, or a proxy between the two does not know HTTP/2.', zh: '客户端端口配置错误，或中间的代理不支持 HTTP/2。'}
      remedy: {en: 'Give the client port 8848: it finds 9848 by itself. Take Nacos out of HTTP_PROXY, and forward 9848 as TCP.', zh: '客户端配置 8848，会自动使用 9848。让 Nacos 不经过 HTTP_PROXY，并以 TCP 方式转发 9848。'}
    source: {class: 'gRPC of Go, C, .NET', versions: 'all'}
    samples:
      - line: 'error reading server preface: http2: failed reading the frame payload: http2: frame too large, note that the frame header looked like an HTTP/1.1 header'
      - line: 'Trying to connect an http1.x server'
      - line: 'Bad gRPC response. Response protocol downgraded to HTTP/1.1.'
      - line: 'Requesting HTTP version 2.0 with version policy RequestVersionExact while unable to establish HTTP/2 connection.'
      - line: 'An HTTP/2 connection could not be established because the server did not complete the HTTP/2 handshake.'
  - id: reasons-others.grpc-other-server
    says: {en: 'the gRPC server does not have the method that was called', zh: 'gRPC 服务端没有被调用的方法'}
    reason: '^.*(?:code = Unimplemented desc = |StatusCode=\"Unimplemented\"|StatusCode\.UNIMPLEMENTED|status: Unimplemented)'
    trouble:
      severity: warning
      title: {en: 'the gRPC server does not have the method that was called', zh: 'gRPC 服务端没有被调用的方法'}
      cause: {en: 'Another program listens at that address, a proxy forwards to the wrong one, or the server is older than its caller.', zh: '该地址上是另一个程序、代理转发错了目标，或服务端比调用方旧。'}
      remedy: {en: 'If the call went to Nacos, check on the server which process listens: ss -ltnp | grep 9848. If it went to your own service, check the address that Nacos lists for it, and that both sides use the same proto file.', zh: '若调用的是 Nacos，请在服务端查看监听进程：ss -ltnp | grep 9848。若调用的是自己的服务，请检查它在 Nacos 中的地址，并确认双方使用相同的 proto 文件。'}
    source: {class: 'gRPC of Go, .NET, Python, Rust', versions: 'all'}
    samples:
      - line: 'rpc error: code = Unimplemented desc = unknown service Request'
      - line: 'Status(StatusCode="Unimplemented", Detail="Service is unimplemented.")'
      - line: 'status = StatusCode.UNIMPLEMENTED'
      - line: 'tonic grpc status error: status: Unimplemented'
  - id: reasons-others.grpc-preface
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
  - id: reasons-others.not-ready
    says: {en: 'the server was reached, but was not ready within 30 seconds', zh: '能连上服务端，但 30 秒内仍未就绪'}
    reason: '^.*nacos server is not ready to work in 30 seconds'
    trouble:
      severity: warning
      title: {en: 'the server was reached, but was not ready within 30 seconds', zh: '能连上服务端，但 30 秒内仍未就绪'}
      cause: {en: 'It is still starting, or cannot finish its start.', zh: '服务端仍在启动，或无法完成启动。'}
      remedy: {en: 'Check the end of logs/nacos.log and logs/start.out of the server, and start the client when it runs.', zh: '查看服务端 logs/nacos.log 和 logs/start.out 的末尾，待其启动完成后再启动客户端。'}
    source: {class: 'nacos-sdk-go, hyperf', versions: 'all'}
    samples:
      - line: 'the nacos server is not ready to work in 30 seconds, connect to server failed'
  - id: reasons-others.keepalive
    says: {en: 'the server did not answer a sign of life, so the client closed the connection', zh: '服务端没有回应 keepalive，客户端关闭了连接'}
    reason: '^.*(?:keepalive ping failed to receive ACK|keepalive watchdog timeout|keep-alive timed out)'
    trouble:
      severity: notice
      title: {en: 'the server did not answer a keepalive ping, so the client closed the connection', zh: '服务端没有回应 keepalive，客户端关闭了连接'}
      cause: {en: 'The server was paused, or something between the two dropped the connection without notifying them.', zh: '服务端停顿，或中间设备悄悄丢弃了连接。'}
      remedy: {en: 'The client connects again by itself. If it happens often, look for long garbage collections of the server and for the idle time of firewalls and load balancers.', zh: '客户端会自动重连。若频繁出现，检查服务端是否长时间 GC，以及防火墙和负载均衡的空闲超时。'}
    source: {class: 'gRPC of Go, C, Rust', versions: 'all'}
    samples:
      - line: 'code = Unavailable desc = closing transport due to: keepalive ping failed to receive ACK within timeout'
      - line: 'details = "keepalive watchdog timeout"'
      - line: 'connection error: keep-alive timed out'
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
  - id: reasons-others.name-unknown
    says: {en: 'a host name cannot be resolved', zh: '无法解析主机名'}
    reason: '^.*(?:(?:Name or service not known|No such host is known\.?|不知道这样的主机。?) \(|Could not resolve host: |Failed to resolve ''(?=[\w.-]{1,200}'' \(\[Errno)|DNS resolution failed for )(?<name>[\w.-]{1,200})'
    trouble:
      severity: warning
      title: {en: 'the name {name} cannot be resolved', zh: '无法解析主机名 {name}'}
      cause: {en: 'It is mistyped, or is valid only inside another network: names of Docker containers and Kubernetes services are not known outside.', zh: '名称写错，或只在其他网络内有效：Docker 容器名和 Kubernetes 服务名在外部无法解析。'}
      remedy: {en: 'Try it where the program runs, inside its container: getent hosts {name}', zh: '在程序所在的主机或容器内测试：getent hosts {name}'}
    source: {class: '.NET, curl, Python, gRPC', versions: 'all'}
    samples:
      - line: 'System.Net.Http.HttpRequestException: Name or service not known (nacos.example:8848)'
        fields: {name: 'nacos.example'}
      - line: 'System.Net.Http.HttpRequestException: No such host is known. (nacos.example:8848)'
        fields: {name: 'nacos.example'}
      - line: 'System.Net.Http.HttpRequestException: 不知道这样的主机。 (nacos.example:8848)'
        fields: {name: 'nacos.example'}
      - line: 'cURL error 6: Could not resolve host: nacos.example'
        fields: {name: 'nacos.example'}
      - line: 'NameResolutionError: Failed to resolve ''nacos.example'' ([Errno -2])'
        fields: {name: 'nacos.example'}
      - line: 'details = "DNS resolution failed for nacos.example:9848: C-ares status is not ARES_SUCCESS"'
        fields: {name: 'nacos.example'}
  - id: reasons-others.name-unresolved
    says: {en: 'the program cannot resolve the name of a server', zh: '程序无法解析服务端的主机名'}
    reason: '^.*(?:\[Errno -?\d{1,5}\] (?:Name or service not known|Temporary failure in name resolution|getaddrinfo failed|nodename nor servname provided)|failed to lookup address information)'
    trouble:
      severity: warning
      title: {en: 'the program cannot resolve the name of a server', zh: '程序无法解析服务端的主机名'}
      cause: {en: 'The name is mistyped, or is valid only inside another network, e.g. that of Docker.', zh: '名称写错，或只在其他网络（如 Docker 网络）内有效。'}
      remedy: {en: 'Try the name from the settings of the program on the same host or in the same container: getent hosts NAME', zh: '在同一主机或容器内测试程序配置中的名称：getent hosts NAME'}
    source: {class: 'Python, Rust', versions: 'all'}
    samples:
      - line: 'urllib.error.URLError: <urlopen error [Errno -2] Name or service not known>'
      - line: 'socket.gaierror: [Errno -3] Temporary failure in name resolution'
      - line: 'socket.gaierror: [Errno 11001] getaddrinfo failed'
      - line: 'socket.gaierror: [Errno 8] nodename nor servname provided, or not known'
      - line: 'dns error: failed to lookup address information: Name does not resolve'
  - id: reasons-others.refused-grpc
    says: {en: 'a server refuses connections to its gRPC port', zh: '服务端拒绝了 gRPC 端口的连接'}
    reason: '^.*(?:connect ECONNREFUSED |dial tcp (?=\S{3,80}: connect(?:ex)?: (?:connection refused|No connection could be made))|ipv4:(?=\S{3,60}: .{0,80}refused)|(?:Connection refused|actively refused it\.|积极拒绝，无法连接。) \()(?<peer>[\w.:\[\]-]{3,80}):9848\b'
    trouble:
      severity: warning
      unless: [reconnected]
      title: {en: '{peer} refuses connections to port 9848, which clients need beside 8848', zh: '{peer} 拒绝了 9848 端口的连接，客户端除 8848 外还需要它'}
      cause: {en: 'Nacos is not running, a container publishes only 8848, a load balancer does not forward 9848, or the server is 1.x and has no such port. In a container 127.0.0.1 is the container itself.', zh: '可能是 Nacos 未运行、容器只映射了 8848、负载均衡未转发 9848，或服务端是没有该端口的 1.x。容器内的 127.0.0.1 指容器自身。'}
      remedy: {en: 'Run on the client host: nc -vz {peer} 8848. If that fails too, start Nacos or correct the address. If it answers, publish both ports (docker run -p 8848:8848 -p 9848:9848). A 1.x server needs a 1.x client.', zh: '在客户端主机执行 nc -vz {peer} 8848。若也不通，启动 Nacos 或修正地址；若能通，同时映射两个端口（docker run -p 8848:8848 -p 9848:9848）。1.x 服务端需使用 1.x 客户端。'}
    source: {class: 'Go, Node.js, gRPC, .NET', versions: 'all'}
    samples:
      - line: 'rpc error: code = Unavailable desc = connection error: desc = "transport: Error while dialing: dial tcp 10.0.0.2:9848: connect: connection refused"'
        fields: {peer: '10.0.0.2'}
      - line: 'dial tcp 10.0.0.2:9848: connectex: No connection could be made because the target machine actively refused it.'
        fields: {peer: '10.0.0.2'}
      - line: 'Error: connect ECONNREFUSED 10.0.0.2:9848'
        fields: {peer: '10.0.0.2'}
      - line: 'failed to connect to all addresses; last error: UNKNOWN: ipv4:10.0.0.2:9848: Failed to connect to remote host: Connection refused'
        fields: {peer: '10.0.0.2'}
      - line: 'System.Net.Http.HttpRequestException: Connection refused (10.0.0.2:9848)'
        fields: {peer: '10.0.0.2'}
      - line: 'No connection could be made because the target machine actively refused it. (10.0.0.2:9848)'
        fields: {peer: '10.0.0.2'}
      - line: '由于目标计算机积极拒绝，无法连接。 (10.0.0.2:9848)'
        fields: {peer: '10.0.0.2'}
  - id: reasons-others.own-host
    says: {en: 'a program looks for a server on its own host, and nothing listens there', zh: '程序访问本机端口，但没有监听'}
    reason: '^.*(?:connect ECONNREFUSED |dial tcp (?=\S{3,80}: connect(?:ex)?: (?:connection refused|No connection could be made))|ipv4:(?=\S{3,60}: .{0,80}refused)|(?:Connection refused|actively refused it\.|积极拒绝，无法连接。) \()(?:127\.0\.0\.1|localhost|\[?::1\]?):(?<port>\d{1,5})\b'
    trouble:
      severity: warning
      title: {en: 'the program looks for a server on its own host, but nothing listens there on port {port}', zh: '程序访问本机的 {port} 端口，但该端口没有监听'}
      cause: {en: 'The server does not run, or it runs elsewhere. In a container 127.0.0.1 and localhost are the container itself, not the host around it.', zh: '服务端没有运行，或运行在别处。在容器中，127.0.0.1 和 localhost 指容器自身，而不是宿主机。'}
      remedy: {en: 'Start the server if it belongs on this host. Otherwise give the program the address or service name of the server. If the server does run on this host and the line says ::1, write 127.0.0.1 in place of localhost.', zh: '若服务端应在本机运行，请先启动它。否则把地址改为服务端的 IP 或服务名。若服务端就在本机且该行显示 ::1，请用 127.0.0.1 代替 localhost。'}
    source: {class: 'Go, Node.js, gRPC, .NET', versions: 'all'}
    samples:
      - line: 'rpc error: code = Unavailable desc = connection error: desc = "transport: Error while dialing: dial tcp 127.0.0.1:8848: connect: connection refused"'
        fields: {port: '8848'}
      - line: 'dial tcp 127.0.0.1:8848: connectex: No connection could be made because the target machine actively refused it.'
        fields: {port: '8848'}
      - line: 'Error: connect ECONNREFUSED 127.0.0.1:8848'
        fields: {port: '8848'}
      - line: 'failed to connect to all addresses; last error: UNKNOWN: ipv4:127.0.0.1:8848: Failed to connect to remote host: Connection refused'
        fields: {port: '8848'}
      - line: 'System.Net.Http.HttpRequestException: Connection refused (127.0.0.1:8848)'
        fields: {port: '8848'}
      - line: 'No connection could be made because the target machine actively refused it. (127.0.0.1:8848)'
        fields: {port: '8848'}
      - line: '由于目标计算机积极拒绝，无法连接。 (127.0.0.1:8848)'
        fields: {port: '8848'}
      - line: 'Error: connect ECONNREFUSED ::1:8848'
        fields: {port: '8848'}
      - line: 'System.Net.Http.HttpRequestException: Connection refused (localhost:8848)'
        fields: {port: '8848'}
      - line: 'dial tcp [::1]:8848: connect: connection refused'
        fields: {port: '8848'}
  - id: reasons-others.refused
    says: {en: 'nothing listens at the address of a server', zh: '服务端地址没有监听'}
    reason: '^.*(?:connect ECONNREFUSED |dial tcp (?=\S{3,80}: connect(?:ex)?: (?:connection refused|No connection could be made))|ipv4:(?=\S{3,60}: .{0,80}refused)|(?:Connection refused|actively refused it\.|积极拒绝，无法连接。) \()(?<peer>[\w.:\[\]-]{3,80}:\d{1,5})\b'
    trouble:
      severity: warning
      unless: [reconnected]
      title: {en: 'nothing listens at {peer}', zh: '{peer} 没有监听'}
      cause: {en: 'The host was reached, but the server does not run, has another port, or its container does not publish that port.', zh: '主机可达，但服务未运行、端口不同，或容器没有映射该端口。'}
      remedy: {en: 'Check on that host which process listens (ss -ltnp), and correct the address in the program or publish the port.', zh: '在该主机上查看监听情况（ss -ltnp），然后修正程序中的地址或映射端口。'}
    source: {class: 'Go, Node.js, gRPC, .NET', versions: 'all'}
    samples:
      - line: 'rpc error: code = Unavailable desc = connection error: desc = "transport: Error while dialing: dial tcp 10.0.0.2:8848: connect: connection refused"'
        fields: {peer: '10.0.0.2:8848'}
      - line: 'dial tcp 10.0.0.2:8848: connectex: No connection could be made because the target machine actively refused it.'
        fields: {peer: '10.0.0.2:8848'}
      - line: 'Error: connect ECONNREFUSED 10.0.0.2:8848'
        fields: {peer: '10.0.0.2:8848'}
      - line: 'failed to connect to all addresses; last error: UNKNOWN: ipv4:10.0.0.2:8848: Failed to connect to remote host: Connection refused'
        fields: {peer: '10.0.0.2:8848'}
      - line: 'System.Net.Http.HttpRequestException: Connection refused (10.0.0.2:8848)'
        fields: {peer: '10.0.0.2:8848'}
      - line: 'No connection could be made because the target machine actively refused it. (10.0.0.2:8848)'
        fields: {peer: '10.0.0.2:8848'}
      - line: '由于目标计算机积极拒绝，无法连接。 (10.0.0.2:8848)'
        fields: {peer: '10.0.0.2:8848'}
    refuses:
      - 'dial tcp 10.0.0.2:8848: i/o timeout'
  - id: reasons-others.silent
    says: {en: 'the address of a server does not answer', zh: '服务端地址没有响应'}
    reason: '^.*(?:connect ETIMEDOUT |dial tcp (?=\S{3,80}: (?:i/o timeout|connect: connection timed out|connectex: A connection attempt failed))|connected host has failed to respond\. \(|没有反应，连接尝试失败。 \()(?<peer>[\w.:\[\]-]{3,80}:\d{1,5})\b'
    trouble:
      severity: warning
      unless: [reconnected]
      title: {en: '{peer} does not answer', zh: '{peer} 没有响应'}
      cause: {en: 'A firewall or security group drops the packets, the host is down, or the address is valid only inside another network.', zh: '防火墙或安全组丢弃了数据包、主机已关机，或该地址只在其他网络内有效。'}
      remedy: {en: 'Permit the port in the firewall and the security group. Clients of Nacos 2.x and later need 8848 and 9848.', zh: '在防火墙和安全组中放行该端口。Nacos 2.x 及以后的客户端需要 8848 和 9848。'}
    source: {class: 'Go, Node.js, .NET', versions: 'all'}
    samples:
      - line: 'rpc error: code = Unavailable desc = connection error: desc = "transport: Error while dialing: dial tcp 10.0.0.2:9848: i/o timeout"'
        fields: {peer: '10.0.0.2:9848'}
      - line: 'Error: connect ETIMEDOUT 10.0.0.2:8848'
        fields: {peer: '10.0.0.2:8848'}
      - line: 'dial tcp 10.0.0.2:8848: connect: connection timed out'
        fields: {peer: '10.0.0.2:8848'}
      - line: 'dial tcp 10.0.0.2:8848: connectex: A connection attempt failed because the connected party did not properly respond after a period of time'
        fields: {peer: '10.0.0.2:8848'}
      - line: 'established connection failed because connected host has failed to respond. (10.0.0.2:8848)'
        fields: {peer: '10.0.0.2:8848'}
      - line: '由于连接方在一段时间后没有正确答复或连接的主机没有反应，连接尝试失败。 (10.0.0.2:8848)'
        fields: {peer: '10.0.0.2:8848'}
  - id: reasons-others.refused-unnamed
    says: {en: 'the program does not reach the server: nothing listens there', zh: '程序无法连接服务端：该地址没有监听'}
    reason: '^.*(?:Connect call failed \(|\[Errno (?:61|111)\] Connection refused|\[WinError 10061\]|cURL error 7: |curl_easy_perform\(\) failed: 7 |\(os error 111\))'
    trouble:
      severity: warning
      title: {en: 'the program cannot reach the server: nothing listens there', zh: '程序无法连接服务端：该地址没有监听'}
      cause: {en: 'The server does not run, or address or port in the settings of the program is wrong. In a container 127.0.0.1 is the container itself.', zh: '服务端未运行，或程序配置的地址、端口错误。在容器中 127.0.0.1 指容器自身。'}
      remedy: {en: 'Try the address where the program runs: curl -i http://HOST:8848/nacos/. Clients that speak gRPC need port 9848, too.', zh: '在程序所在环境测试：curl -i http://HOST:8848/nacos/。使用 gRPC 的客户端还需要 9848 端口。'}
    source: {class: 'Python, PHP, C++, Rust', versions: 'all'}
    samples:
      - line: 'OSError: Multiple exceptions: [Errno 111] Connect call failed (''10.0.0.2'', 8848)'
      - line: 'urllib.error.URLError: <urlopen error [Errno 111] Connection refused>'
      - line: 'ConnectionRefusedError: [Errno 61] Connection refused'
      - line: 'ConnectionRefusedError: [WinError 10061]'
      - line: 'cURL error 7: Failed to connect to 10.0.0.2 port 8848'
      - line: '[HTTPCli]-Get:curl_easy_perform() failed: 7 - Couldn''t connect to server'
      - line: 'tcp connect error: Connection refused (os error 111)'
  - id: reasons-others.silent-unnamed
    says: {en: 'the program got no answer from the server in time', zh: '程序未及时得到服务端的响应'}
    reason: '^.*(?:cURL error 28: |curl_easy_perform\(\) failed: 28 |urlopen error timed out|ConnectTimeoutError|(?:socket\.timeout|TimeoutError): timed out|ResponseTimeoutError|\[WinError 10060\]|configured HttpClient\.Timeout of )'
    trouble:
      severity: warning
      title: {en: 'the program got no answer from the server in time', zh: '程序未及时得到服务端的响应'}
      cause: {en: 'A firewall drops the packets, the server is paused, or the time that the program allows is very short.', zh: '防火墙丢弃了数据包、服务端停顿，或程序设置的超时过短。'}
      remedy: {en: 'Try it where the program runs: curl -i -m 5 http://HOST:8848/nacos/. If that answers, allow more time. In nacos-sdk-csharp DefaultTimeOut counts milliseconds.', zh: '在程序所在环境测试：curl -i -m 5 http://HOST:8848/nacos/。若有响应，请调大超时。nacos-sdk-csharp 的 DefaultTimeOut 单位是毫秒。'}
    source: {class: 'PHP, C++, Python, Node.js, .NET', versions: 'all'}
    samples:
      - line: 'cURL error 28: Operation timed out after 5000 milliseconds with 0 bytes received'
      - line: '[HTTPCli]-Get:curl_easy_perform() failed: 28 - Timeout was reached'
      - line: 'urllib.error.URLError: <urlopen error timed out>'
      - line: 'ConnectTimeoutError(<urllib3.connection.HTTPConnection object>)'
      - line: 'socket.timeout: timed out'
      - line: 'TimeoutError: timed out'
      - line: 'ResponseTimeoutError: Response timeout for 5000ms'
      - line: 'TimeoutError: [WinError 10060]'
      - line: 'The request was canceled due to the configured HttpClient.Timeout of 100 seconds elapsing.'
  - id: reasons-others.grpc-check-silent
    says: {en: 'the client gets no answer at the gRPC port of Nacos', zh: '客户端在 Nacos 的 gRPC 端口上得不到响应'}
    reason: '^.*server check request failed.{0,40}?code = DeadlineExceeded'
    trouble:
      severity: warning
      unless: [reconnected]
      title: {en: 'the client gets no answer at the gRPC port of Nacos', zh: '客户端在 Nacos 的 gRPC 端口上得不到响应'}
      cause: {en: 'It adds 1000 to the port that it was given, and nothing answered there while it connected.', zh: '客户端会在配置的端口上加 1000，而建立连接时该端口没有响应。'}
      remedy: {en: 'Give the client the main port (8848), never 9848. Run on its host: nc -vz HOST 9848 (main port + 1000). If it fails, open that port in Docker, the firewall and the proxy. If it answers, bypass any proxy or VPN, and check the load of the server.', zh: '客户端应配置主端口（8848）而不是 9848。在其主机执行 nc -vz HOST 9848（主端口 + 1000）。不通则在 Docker、防火墙和代理中放行；若能通，绕过代理或 VPN，并检查服务端负载。'}
    source: {class: 'nacos-sdk-go', versions: 'all'}
    samples:
      - line: 'error message=server check request failed , err:rpc error: code = DeadlineExceeded desc = context deadline exceeded'
  - id: reasons-others.grpc-deadline
    says: {en: 'the server did not answer a gRPC request in time', zh: '服务端未及时响应 gRPC 请求'}
    reason: '^.*(?:code = DeadlineExceeded|StatusCode=\"DeadlineExceeded\"|StatusCode\.DEADLINE_EXCEEDED|status: DeadlineExceeded)'
    trouble:
      severity: warning
      unless: [reconnected]
      title: {en: 'a gRPC request got no answer in time', zh: 'gRPC 请求未按时得到响应'}
      cause: {en: 'The line may be about a call to Nacos or to another service. The port may be blocked, one side may be overloaded or paused, or the call found no instance to go to.', zh: '该行可能是调用 Nacos，也可能是调用其他服务。可能是端口被拦截、某一端过载或停顿，或调用没有找到可用实例。'}
      remedy: {en: 'If the call went to another service, check that Nacos lists a healthy instance of it. If it went to Nacos and never worked, run on the client host: nc -vz HOST 9848 (main port + 1000). If it worked before, check CPU and garbage collection on both sides, and bypass the load balancer. In Python look for a blocking call in an async function: it stops the health checks too.', zh: '若调用的是其他服务，请确认 Nacos 中有它的健康实例。若调用的是 Nacos 且从未成功，请在客户端主机执行 nc -vz 主机 9848（主端口 + 1000）。若以前正常，请检查两端的 CPU 和垃圾回收，并绕过负载均衡。Python 中请查找 async 函数里的阻塞调用：它也会卡住健康检查。'}
    source: {class: 'gRPC of Go, .NET, Python, Rust', versions: 'all'}
    samples:
      - line: 'rpc error: code = DeadlineExceeded desc = context deadline exceeded'
      - line: 'Status(StatusCode="DeadlineExceeded", Detail="")'
      - line: 'status = StatusCode.DEADLINE_EXCEEDED'
      - line: 'tonic grpc status error: status: DeadlineExceeded'
  - id: reasons-others.grpc-unreachable
    says: {en: 'the client does not reach the gRPC port of Nacos (9848)', zh: '客户端无法连接 Nacos 的 gRPC 端口（9848）'}
    reason: '^.*(?:failed to connect to all addresses|Error starting gRPC call\.|tonic grpc transport error|failed to connect (?:nacos )?server\b)(?!.{0,2000}(?:Too many open files|No space left on device|OutOfMemoryError))'
    trouble:
      severity: warning
      unless: [reconnected]
      title: {en: 'the client could not set up its gRPC connection to Nacos', zh: '客户端未能与 Nacos 建立 gRPC 连接'}
      cause: {en: 'Port 9848 is not open from here, a proxy is in the way, or the server is 1.x. The server may also have answered in a way that this client cannot read. The web pages on 8848 may still work.', zh: '9848 端口从本机不可达、中间有代理，或服务端是 1.x；也可能是服务端有响应，但客户端无法解析。此时 8848 的页面可能仍能打开。'}
      remedy: {en: 'Run on the client host: nc -vz HOST 9848 (main port + 1000). If it fails, start Nacos or open the port (Docker, Kubernetes, security group). If it answers, exclude Nacos from the proxy (NO_PROXY) or VPN, and check that the client uses the main port (8848) and the same TLS setting as the server. If all that is right, read the first error in the log of the client, and update client and server (also r-nacos): their versions may not fit.', zh: '在客户端主机执行 nc -vz HOST 9848（主端口 + 1000）。不通则启动 Nacos 或放行端口（Docker、Kubernetes、安全组）。若能通，让 Nacos 不走代理（NO_PROXY）或 VPN，并确认客户端配置的是主端口（8848）、TLS 设置与服务端一致。若都没有问题，查看客户端日志中的第一条错误，并升级客户端和服务端（包括 r-nacos），两者版本可能不兼容。'}
      see: https://github.com/nacos-group/nacos-sdk-python/issues/248
    source: {class: 'gRPC of C, .NET, Rust, nacos-sdk-python', versions: 'all'}
    samples:
      - line: 'details = "failed to connect to all addresses"'
      - line: 'Status(StatusCode="Unavailable", Detail="Error starting gRPC call.")'
      - line: 'tonic grpc transport error: transport error'
      - line: 'v2.nacos.common.nacos_exception.NacosException: Error [-401]: failed to connect nacos server'
      - line: 'Failed to register MCP server to Nacos: Error [-401]: failed to connect server'
    refuses:
      - 'details = "failed to connect to all addresses": Too many open files'
      - 'details = "failed to connect to all addresses": No space left on device'
      - 'details = "failed to connect to all addresses": java.lang.OutOfMemoryError: Java heap space'
  - id: reasons-others.python-all-servers
    says: {en: 'the Python client got no usable answer from any of its servers', zh: 'Python 客户端没有从任何服务端得到有效响应'}
    reason: '^.*All server are not available'
    trouble:
      severity: warning
      follows: ['reasons-operating.dns-silent', 'reasons.host-unknown']
      title: {en: 'the Python client got no usable answer from any of its servers', zh: 'Python 客户端没有从任何服务端得到有效响应'}
      cause: {en: 'Each one refused the connection, did not answer, or answered 500, 502 or 503. If nothing comes after "is not available for reason:", Nacos did answer, but with an error.', zh: '每个服务端都拒绝连接、没有响应，或返回 500、502、503。若 “is not available for reason:” 后为空，说明 Nacos 有响应，但返回的是错误。'}
      remedy: {en: 'Try: curl -i http://HOST:8848/nacos/. If it fails, check address, port and proxy. If the error comes and goes, check the servers for full garbage collections and too little memory or CPU. If it stays, turn on the log of the client to see the status, and compare login, namespace (its id), service name and "ephemeral" with the console; a heartbeat only works for ephemeral instances. If only one call fails, try the newest client.', zh: '执行 curl -i http://HOST:8848/nacos/。失败则检查地址、端口和代理。若时好时坏，检查服务端是否频繁 Full GC、内存或 CPU 不足。若一直失败，打开客户端日志查看状态码，并在控制台核对账号、命名空间（ID）、服务名和 ephemeral；心跳只适用于临时实例。若只有某一个调用失败，请尝试最新版客户端。'}
      see: https://github.com/nacos-group/nacos-sdk-python/issues/96
    source: {class: 'nacos-sdk-python', versions: 'all'}
    samples:
      - line: 'nacos.exception.NacosRequestException: All server are not available'
  - id: reasons-others.all-servers
    says: {en: 'the client got no usable answer from any of its servers', zh: '客户端没有从任何服务端得到有效响应'}
    reason: '^.*[Ff]ailed to req API: ?\S{1,300} after all servers\((?!\[)(?<peer>[^)]{1,200})\)'
    trouble:
      severity: warning
      title: {en: 'the client got no usable answer from any of its servers ({peer})', zh: '客户端没有从任何服务端（{peer}）得到有效响应'}
      cause: {en: 'They were not reached, or refused the request. The lines above have the error of each one.', zh: '服务端不可达，或拒绝了请求。上方几行有每个服务端的具体错误。'}
      remedy: {en: 'Try it from the host of the client: curl -i http://HOST:8848/nacos/. Nacos 3.2 and later does not serve clients of API v1, such as the nacos package of Node.js.', zh: '在客户端主机测试：curl -i http://HOST:8848/nacos/。Nacos 3.2 起不再支持使用 v1 接口的客户端，Node.js 的 nacos 包就是其中之一。'}
      see: https://github.com/nacos-group/nacos-sdk-nodejs/issues/89
    source: {class: 'nacos-naming, nacos-sdk-csharp', versions: 'all'}
    samples:
      - line: 'Error: [CLIENT-BEAT] failed to send beat: {"port":8080}, caused by failed to req API: /nacos/v1/ns/instance/beat after all servers(10.0.0.2:8848) tried'
        fields: {peer: '10.0.0.2:8848'}
  - id: reasons-others.go-configuration
    says: {en: 'the Go program got no configuration from Nacos and has no copy of it', zh: 'Go 程序没有从 Nacos 读到配置，本地也没有缓存'}
    reason: '^.*(?:(?:read config from both server and cache fail|read encryptedDataKey from server and cache fail|get config from remote nacos server fail)(?!.{0,2000}(?:Too many open files|No space left on device|OutOfMemoryError))|get config from server error\W{0,8}$)'
    trouble:
      severity: critical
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
  - id: reasons-others.not-writable
    says: {en: 'the program may not write to a directory', zh: '程序没有写入目录的权限'}
    reason: '^.*(?:EACCES: permission denied, \w{2,10} ''|EROFS: read-only file system, \w{2,10} ''|\[Errno (?:13|30)\] (?:Permission denied|Read-only file system): ''|Access to the path '')(?<name>[^'']{1,300})'''
    trouble:
      severity: warning
      title: {en: 'the program is not allowed to write to {name}', zh: '程序没有写入 {name} 的权限'}
      cause: {en: 'The program runs as a user who does not own the directory, or its container has a read-only file system. Clients of Nacos write logs and a cache.', zh: '运行程序的用户没有该目录的权限，或容器文件系统只读。Nacos 客户端需要写日志和缓存。'}
      remedy: {en: 'Give the directory to that user, or name another one: Python log_dir and cache_dir, Node.js cacheDir.', zh: '把目录权限交给该用户，或指定其他目录：Python 为 log_dir 和 cache_dir，Node.js 为 cacheDir。'}
    source: {class: 'Node.js, Python, .NET', versions: 'all'}
    samples:
      - line: 'Error: EACCES: permission denied, mkdir ''/root/.node-diamond-client-cache'''
        fields: {name: '/root/.node-diamond-client-cache'}
      - line: 'Error: EROFS: read-only file system, mkdir ''/root/.node-diamond-client-cache'''
        fields: {name: '/root/.node-diamond-client-cache'}
      - line: 'PermissionError: [Errno 13] Permission denied: ''/root/logs/nacos'''
        fields: {name: '/root/logs/nacos'}
      - line: 'OSError: [Errno 30] Read-only file system: ''/root/logs'''
        fields: {name: '/root/logs'}
      - line: 'System.UnauthorizedAccessException: Access to the path ''/app/nacos-data'' is denied.'
        fields: {name: '/app/nacos-data'}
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
  - id: reasons-others.port-taken
    says: {en: 'a port that the program needs is taken', zh: '程序所需的端口已被占用'}
    reason: '^.*(?:listen EADDRINUSE: .{0,40}|listen tcp\d? (?=\S{1,80} bind: (?:address already in use|Only one usage))\S{0,80}|Failed to bind to address (?=\S{3,80} address already)\S{3,80}|bind\(\) to (?=\S{1,80} failed \(98: )\S{1,80}):(?<port>\d{1,5})\b'
    trouble:
      severity: critical
      title: {en: 'port {port}, which the program needs, is taken', zh: '程序所需的端口 {port} 已被占用'}
      cause: {en: 'Another program listens there, or an earlier run of the same one has not ended.', zh: '该端口上有其他程序，或同一程序的旧进程没有退出。'}
      remedy: {en: 'Find the process: ss -ltnp | grep {port}. End that process or choose another port. nginx on a host with Nacos cannot take 8848 and 9848.', zh: '查看占用者：ss -ltnp | grep {port}，结束该进程或更换端口。nginx 与 Nacos 在同一主机时不能使用 8848 和 9848。'}
    source: {class: 'Node.js, Go, .NET, nginx', versions: 'all'}
    samples:
      - line: 'Error: listen EADDRINUSE: address already in use :::8080'
        fields: {port: '8080'}
      - line: 'panic: listen tcp :8080: bind: address already in use'
        fields: {port: '8080'}
      - line: 'listen tcp 0.0.0.0:8080: bind: Only one usage of each socket address (protocol/network address/port) is normally permitted.'
        fields: {port: '8080'}
      - line: 'System.IO.IOException: Failed to bind to address http://127.0.0.1:5000: address already in use.'
        fields: {port: '5000'}
      - line: 'nginx: [emerg] bind() to 0.0.0.0:8848 failed (98: Address already in use)'
        fields: {port: '8848'}
    refuses:
      - 'listen tcp :8080'
  - id: reasons-others.no-json
    says: {en: 'the program expected JSON and got a web page or plain text', zh: '程序期望 JSON，得到的却是网页或纯文本'}
    reason: '^.*(?:invalid character ''.{1,6}'' looking for beginning of value|Unexpected token ''?<''?|''<'' is an invalid start of a value|Expecting value: line 1 column 1 \(char 0\))'
    trouble:
      severity: warning
      title: {en: 'the program expected JSON and got a web page or plain text', zh: '程序期望 JSON，得到的却是网页或纯文本'}
      cause: {en: 'The error page of a proxy or a login page answered, the address leads to the console (8080 in 3.x), or the configuration itself is not JSON.', zh: '应答的是代理错误页或登录页、地址指向了控制台（3.x 为 8080），或配置内容本身不是 JSON。'}
      remedy: {en: 'Fetch the same address by hand and read what comes: curl -i URL', zh: '用 curl -i 访问同一地址，查看实际返回的内容。'}
    source: {class: 'JSON libraries of Go, Node.js, .NET, Python', versions: 'all'}
    samples:
      - line: 'invalid character ''<'' looking for beginning of value'
      - line: 'SyntaxError: Unexpected token < in JSON at position 0'
      - line: 'SyntaxError: Unexpected token ''<'', "<!DOCTYPE "... is not valid JSON'
      - line: 'System.Text.Json.JsonException: ''<'' is an invalid start of a value.'
      - line: 'json.decoder.JSONDecodeError: Expecting value: line 1 column 1 (char 0)'
  - id: reasons-others.status
    says: {en: 'the server refuses a request of the client', zh: '服务端拒绝了客户端的请求'}
    reason: '^.*(?:request return error code|Request Error, code is|Server Error Status:|error code \[:) ?(?<status>[345]\d\d)\b'
    trouble:
      severity: warning
      title: {en: 'Nacos refuses a request of the client with status {status}', zh: 'Nacos 以状态码 {status} 拒绝了客户端的请求'}
      cause: {en: '400: a name, address or port is empty or not allowed. 404: the configuration does not exist, the context path is wrong, or Nacos 3.2 and later lacks an old API. 500: the server failed.', zh: '400 表示名称、地址或端口为空或不合法；404 表示配置不存在、上下文路径错误，或 3.2 及以后版本已没有旧接口；500 表示服务端内部出错。'}
      remedy: {en: 'Send the same request with curl to see what the server says; the Go client logs it in nacos-sdk.log after "result:<". To change an instance, give the group, cluster and "ephemeral" that it was registered with; without heartbeats it is gone after 30 s. For 500 look into logs/nacos.log of the server.', zh: '用 curl 发送同样的请求以查看服务端的回答；Go 客户端会把它记录在 nacos-sdk.log 的 "result:<" 之后。修改实例时，分组、集群和 ephemeral 须与注册时一致；没有心跳的实例 30 秒后即被删除。若是 500，请查看服务端的 logs/nacos.log。'}
    source: {class: 'nacos-sdk-go, nacos-sdk-python, nacos-config', versions: 'all'}
    samples:
      - line: 'RegisterInstance err retry3times request failed,err=request return error code 400'
        fields: {status: '400'}
      - line: 'nacos.exception.NacosException: Request Error, code is 500'
        fields: {status: '500'}
      - line: 'Nacos Server Error Status: 500, url: http://10.0.0.2:8848/nacos/v1/cs/configs'
        fields: {status: '500'}
      - line: '[get-config] error code [:500] for data_id:app, group:DEFAULT_GROUP'
        fields: {status: '500'}
  - id: reasons-others.proxy-page
    says: {en: 'a proxy before the server answered, not Nacos', zh: '应答的是代理而不是 Nacos'}
    reason: '^.*<title>(?<status>[45]\d\d) (?:Not Found|Forbidden|Internal Server Error|Bad Request|Not Allowed|Unauthorized|Service Unavailable|Authorization Required)</title>'
    trouble:
      severity: warning
      title: {en: 'a web server or proxy in front of Nacos answers {status}, not Nacos itself', zh: '返回 {status} 的是 Nacos 前面的 Web 服务或代理，而不是 Nacos'}
      cause: {en: 'Pages of this form come from nginx and similar servers. 404: it has no rule for the path. 403: it blocks the client. 500: it had an internal error.', zh: '这种页面来自 nginx 等代理。404 表示没有匹配该路径的规则，403 表示拒绝该客户端，500 表示代理自身出错。'}
      remedy: {en: 'Read the error log of the proxy. Forward the whole path /nacos/ to port 8848 without changing it.', zh: '查看代理的错误日志，并把 /nacos/ 路径原样转发到 8848 端口。'}
    source: {class: 'nginx, OpenResty, Tengine', versions: 'all'}
    samples:
      - line: '<head><title>404 Not Found</title></head>'
        fields: {status: '404'}
      - line: '<head><title>403 Forbidden</title></head>'
        fields: {status: '403'}
      - line: 'com.alibaba.nacos.api.exception.NacosException: <html><head><title>500 Internal Server Error</title></head>'
        fields: {status: '500'}
      - line: '<title>400 Bad Request</title>'
        fields: {status: '400'}
      - line: '<title>405 Not Allowed</title>'
        fields: {status: '405'}
      - line: '<title>401 Unauthorized</title>'
        fields: {status: '401'}
      - line: '<title>503 Service Unavailable</title>'
        fields: {status: '503'}
      - line: '<title>401 Authorization Required</title>'
        fields: {status: '401'}
  - id: reasons-others.error-answer-cast
    says: {en: 'Nacos answered with an error, and the client could not read it', zh: 'Nacos 返回了错误，而客户端无法解析'}
    reason: '^.*\bErrorResponse(?:'' to type| cannot be cast to)'
    trouble:
      severity: warning
      wraps: true
      title: {en: 'Nacos answered with an error, and the client could not read it', zh: 'Nacos 返回了错误，而客户端无法解析'}
      cause: {en: 'The client expected a normal answer. The server refused the request, often for a missing login, a lost connection or a request that its version does not know.', zh: '客户端预期的是正常响应，而服务端拒绝了请求，常因未登录、连接已断开，或该版本不支持此请求。'}
      remedy: {en: 'Upgrade the client, so that it shows the real error. Check user, password and namespace, and read logs/remote.log of the server.', zh: '升级客户端以显示真正的错误。检查用户名、密码和命名空间，并查看服务端的 logs/remote.log。'}
    source: {class: 'Nacos clients', versions: 'all'}
    samples:
      - line: 'System.InvalidCastException: Unable to cast object of type ''Nacos.V2.Remote.Responses.ErrorResponse'' to type ''Shelf'''
      - line: 'java.lang.ClassCastException: com.alibaba.nacos.api.remote.response.ErrorResponse cannot be cast to Shelf'
