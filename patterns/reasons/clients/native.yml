# Rust and C++ programs, and the r-nacos server.
patterns:
  - id: reasons-about-clients.rnacos-log-index
    says: {en: 'the raft log of this r-nacos node does not fit that of the leader', zh: '该 r-nacos 节点的 Raft 日志与 Leader 不一致'}
    reason: '^.*logfile index != record\.index'
    trouble:
      severity: warning
      title: {en: 'the raft log of this r-nacos node does not match the leader''s log', zh: '该 r-nacos 节点的 Raft 日志与 Leader 不一致'}
      cause: {en: 'The directory nacos_db came from a backup or from another node, or the node was away for long.', zh: 'nacos_db 目录来自备份或其他节点，或该节点离线过久。'}
      remedy: {en: 'Compare last_log_index and membership_config of all nodes: curl http://NODE:8848/nacos/v1/raft/metrics.', zh: '对比各节点的 last_log_index 和 membership_config：curl http://节点:8848/nacos/v1/raft/metrics。'}
      last-resort: {risk: data, en: 'if most agree, stop this node, move its nacos_db away, start it and let it join: curl -X POST http://LEADER:8848/nacos/v1/raft/joinnode -H "Content-Type: application/json" -d ''[ID,"NODE:9848"]''. Export the configurations first.', zh: '若多数一致，停止该节点，移走 nacos_db 后启动，再让它加入：curl -X POST http://主节点:8848/nacos/v1/raft/joinnode -H "Content-Type: application/json" -d ''[节点号,"节点:9848"]''。请先导出配置。'}
      see: https://github.com/nacos-group/r-nacos/issues/322
    source: {class: 'r-nacos', versions: 'all'}
    samples:
      - line: '[2026-07-06 20:13:11.935877 +08:00 WARN  rnacos::raft::filestore::raftlog] logfile index != record.index,128,551901'
  - id: reasons-about-clients.rust-health
    before: [reasons.unregistered]
    says: {en: 'the Rust client asked before the server had accepted its connection', zh: 'Rust 客户端在服务端完成连接注册之前就发出了检查'}
    reason: '^.*connection health check failed,? convert to grpc message failed'
    trouble:
      severity: notice
      title: {en: 'the Rust client asked before the server had accepted its connection', zh: 'Rust 客户端在服务端完成连接注册之前就发出了检查'}
      cause: {en: 'The client tries until the server knows the connection. One or a few such lines at the start are normal.', zh: '客户端会反复尝试，直到服务端登记该连接。启动时出现一条或几条是正常的。'}
      remedy: {en: 'If it continues, check whether the server runs and port 9848 goes straight to it, and update the crate nacos-sdk.', zh: '若持续出现，检查服务端是否运行、9848 端口是否直达服务端，并升级 nacos-sdk。'}
      see: https://github.com/nacos-group/nacos-sdk-rust/pull/205
    source: {class: 'nacos-sdk-rust', versions: 'all'}
    samples:
      - line: 'nacos_sdk::common::remote::grpc::nacos_grpc_connection: connection health check failed convert to grpc message failed. request_id:None ret_code:500 error_code:301 message:Some("Connection is unregistered.")'
      - line: 'connection health check failed, convert to grpc message failed'
  - id: reasons-about-clients.rust-client-grpc
    says: {en: 'the Rust client (nacos_rust_client) has no gRPC connection to Nacos', zh: 'Rust 客户端（nacos_rust_client）没有与 Nacos 的 gRPC 连接'}
    reason: '^.*(?:grpc conn is empty|check_register error,|conn_bi_stream error,|send msg to ConnManage failed)'
    trouble:
      severity: critical
      topics: [nacos]
      title: {en: 'the Rust client (nacos_rust_client) has no gRPC connection to Nacos', zh: 'Rust 客户端（nacos_rust_client）没有与 Nacos 的 gRPC 连接'}
      cause: {en: 'Port 9848 (the main port + 1000) does not answer, or Nacos refused the login.', zh: '9848 端口（主端口 + 1000）没有响应，或 Nacos 拒绝了登录。'}
      remedy: {en: 'Try from that host: nc -vz HOST 9848 (main port + 1000). Check the user in ClientBuilder::set_auth_info. Where only 8848 is open, call set_use_grpc(false).', zh: '在该主机测试 nc -vz 主机 9848（主端口 + 1000），并检查 ClientBuilder::set_auth_info 中的用户。若只开放了 8848，调用 set_use_grpc(false)。'}
    source: {class: 'nacos_rust_client', versions: '>=0.3'}
    samples:
      - line: 'Error: grpc conn is empty'
      - line: 'ERROR nacos_rust_client::grpc::grpc_client: check_register error,response error code'
      - line: 'ERROR nacos_rust_client::grpc::grpc_client: conn_bi_stream error,Status { code: Unavailable }'
      - line: 'Error: send msg to ConnManage failed'
  - id: reasons-about-clients.cpp-uncaught
    before: [reasons-about-clients.answer-lacks-field]
    says: {en: 'a C++ program ended, as it did not catch an error of its Nacos client', zh: 'C++ 程序未捕获 Nacos 客户端的异常而退出'}
    reason: '^.*terminate called after throwing an instance of ''nacos::'
    trouble:
      severity: critical
      topics: [nacos]
      wraps: true
      title: {en: 'a C++ program ended, as it did not catch an error of its Nacos client', zh: 'C++ 程序未捕获 Nacos 客户端的异常而退出'}
      cause: {en: 'The client reported an error, and nothing in the program caught it. The next line, after "what():", says why.', zh: 'Nacos 客户端抛出异常，而程序没有捕获。下一行 what(): 之后是具体原因。'}
      remedy: {en: 'Fix what that line names. Put the calls of the client into try and catch.', zh: '按该行的提示处理，并用 try/catch 包住对客户端的调用。'}
    source: {class: 'nacos-sdk-cpp', versions: 'all'}
    samples:
      - line: 'terminate called after throwing an instance of ''nacos::NacosException'''
    refuses:
      - 'terminate called after throwing an instance of ''std::bad_alloc'''
  - id: reasons-about-clients.answer-lacks-field
    says: {en: 'the client cannot read an answer of the server: a field is missing', zh: '客户端无法解析服务端响应：缺少字段'}
    reason: '^.*(?:nacos_sdk.{0,2000}|serde.{0,200})missing field `(?<name>\w{1,40})`'
    trouble:
      severity: warning
      wraps: true
      title: {en: 'the client cannot read an answer of the server: it lacks the field "{name}"', zh: '客户端无法解析服务端响应：缺少字段 “{name}”'}
      cause: {en: 'The server did answer. It may have sent an error instead of the data, or its version may not fit this client.', zh: '服务端有响应，但返回的可能是错误而不是数据，也可能是版本与该客户端不匹配。'}
      remedy: {en: 'Read "errorCode" and "message" in the payload of the line: with 403, give the client a login. If the answer has no error, {if <2.1}update the Nacos server to 2.1 or later, or {/}take another version of the Rust client.', zh: '先看该行 payload 中的 errorCode 和 message：403 则为客户端配置账号。若响应中没有错误，{if <2.1}把 Nacos 服务端升级到 2.1 或以上，或{/}更换 Rust 客户端版本。'}
      see: https://github.com/nacos-group/nacos-sdk-rust/issues/256
    source: {class: 'nacos-sdk-rust', versions: 'all'}
    samples:
      - line: 'nacos_sdk::common::remote::grpc::message: payload {"resultCode":200} missing field `clusters` at line 1'
        fields: {name: 'clusters'}
      - line: 'serde_json::Error: missing field `clusters`'
        fields: {name: 'clusters'}
  - id: reasons-others-native.rust-init
    says: {en: 'the Rust client did not reach Nacos at its start', zh: 'Rust 客户端启动时没有连上 Nacos'}
    reason: '^.*Connection initialization failed after \d{1,6} attempts'
    trouble:
      severity: critical
      topics: [nacos]
      title: {en: 'the Rust client got no connection to Nacos at its start', zh: 'Rust 客户端启动时没有连上 Nacos'}
      cause: {en: 'It speaks gRPC, for which a server of 2.x listens 1,000 above its main port. Usually the address is wrong, the server is 1.x, or port 9848 is not open from here.', zh: '客户端使用 gRPC，2.x 服务端在主端口 +1000 上提供。可能是地址错误、服务端为 1.x，或本机无法访问 9848 端口。'}
      remedy: {en: 'From the host of the program: nc -vz HOST 9848 (main port + 1000). If it fails, start Nacos or open the port. If it answers, write the main port in server_addr, nacos.example:8848, and look for a proxy between them. ClientProps::max_retries allows more attempts.', zh: '在程序所在主机执行 nc -vz HOST 9848（主端口 + 1000）。不通则启动 Nacos 或放行端口；若能通，确认 server_addr 写的是主端口 nacos.example:8848，并排查中间的代理。ClientProps::max_retries 可增加重试次数。'}
      see: https://github.com/nacos-group/nacos-sdk-rust/issues/241
    source: {class: 'nacos-sdk-rust', versions: 'all'}
    samples:
      - line: 'Connection initialization failed after 1 attempts. The Nacos server may be unreachable. Please check server address and network connectivity.'
  - id: reasons-others-native.rust-emergency
    before: [reasons-others-native.rust-server-gone]
    says: {en: 'the Rust program starts although Nacos is not reachable', zh: 'Nacos 不可达，但 Rust 程序仍继续启动'}
    reason: '^.*continuing startup in emergency mode'
    trouble:
      severity: warning
      topics: [nacos]
      unless: [reconnected]
      title: {en: 'the Rust program starts although Nacos is not reachable', zh: 'Nacos 不可达，但 Rust 程序仍继续启动'}
      cause: {en: 'The emergency start is on: it works with the copies on its disk and connects later.', zh: '启用了应急启动，程序使用本地缓存，稍后再连接。'}
      remedy: {en: 'Until then its configuration may be old and it is not registered. From its host: nc -vz HOST 9848 (main port + 1000)', zh: '在此之前配置可能较旧，且实例未注册。在该主机执行 nc -vz HOST 9848（主端口 + 1000）'}
    source: {class: 'nacos-sdk-rust', versions: 'all'}
    samples:
      - line: 'health check failed, cannot connect to Nacos server, but continuing startup in emergency mode: remote client unhealthy failed: health check failed'
  - id: reasons-others-native.rust-address
    says: {en: 'the Rust client cannot read the address of the server', zh: 'Rust 客户端无法解析服务端地址'}
    reason: '^.*(?:Wrong server address: |All server addresses have illegal format: )'
    trouble:
      severity: critical
      title: {en: 'the Rust client cannot read the address of the server', zh: 'Rust 客户端无法解析服务端地址'}
      cause: {en: 'It is empty or has "http://" before it.', zh: '地址为空，或前面带有 http://。'}
      remedy: {en: 'Write server_addr("10.0.0.2:8848,10.0.0.3:8848"), or set NACOS_CLIENT_SERVER_ADDRESS.', zh: '写作 server_addr("10.0.0.2:8848,10.0.0.3:8848")，或设置环境变量 NACOS_CLIENT_SERVER_ADDRESS。'}
    source: {class: 'nacos-sdk-rust', versions: 'all'}
    samples:
      - line: 'Wrong server address: Server address is empty'
      - line: 'All server addresses have illegal format: ["http://10.0.0.2"]'
  - id: reasons-others-native.rust-server-gone
    says: {en: 'the Rust client has no connection to a Nacos server', zh: 'Rust 客户端没有连上 Nacos 服务端'}
    reason: '^.*(?:the server address \S{3,100} is not available|this operate will be retry after \d{1,6} sec|remote client unhealthy failed)'
    trouble:
      severity: warning
      topics: [nacos]
      unless: [reconnected]
      title: {en: 'the Rust client has no connection to a Nacos server', zh: 'Rust 客户端没有连上 Nacos 服务端'}
      cause: {en: 'The server is down, or port 9848 (main port + 1000) does not answer from here.', zh: '服务端未运行，或本机无法访问 9848 端口（主端口 + 1000）。'}
      remedy: {en: 'It tries again by itself. From the host of the program: nc -vz HOST 9848 (main port + 1000)', zh: '客户端会自动重试。在程序所在主机执行 nc -vz HOST 9848（主端口 + 1000）'}
    source: {class: 'nacos-sdk-rust', versions: 'all'}
    samples:
      - line: 'the server address 10.0.0.2:8848 is not available'
      - line: 'create connection error, this operate will be retry after 3 sec, retry count:4.'
      - line: 'remote client unhealthy failed: health check failed'
  - id: reasons-others-native.rust-no-instance
    says: {en: 'the Rust client finds no healthy instance of a service', zh: 'Rust 客户端找不到服务的健康实例'}
    reason: '^.*no available (?<name>\S{1,200}) service instance can be selected'
    trouble:
      severity: warning
      topics: [nacos]
      title: {en: 'the Rust client finds no healthy instance of {name}', zh: 'Rust 客户端找不到 {name} 的健康实例'}
      cause: {en: 'None is registered under this name, group and namespace, or all are unhealthy or offline.', zh: '该名称、分组和命名空间下没有实例，或实例都不健康、已下线。'}
      remedy: {en: 'Compare service, group and namespace (its id) with the console.', zh: '与控制台核对服务名、分组和命名空间（填 ID）。'}
    source: {class: 'nacos-sdk-rust', versions: 'all'}
    samples:
      - line: 'no available DEFAULT_GROUP@@orders service instance can be selected'
        fields: {name: 'DEFAULT_GROUP@@orders'}
  - id: reasons-others-native.rust-config-missing
    says: {en: 'the Rust program wants a configuration that does not exist', zh: 'Rust 程序要读取的配置不存在'}
    reason: '^.*config not found: (?!$)'
    trouble:
      severity: warning
      title: {en: 'the Rust program wants a configuration that does not exist', zh: 'Rust 程序要读取的配置不存在'}
      cause: {en: 'There is none with this data_id and group in the namespace of the client.', zh: '客户端的命名空间中没有该 data_id 和 group 的配置。'}
      remedy: {en: 'Compare data_id, group and namespace (its id, empty for "public") with the console.', zh: '与控制台核对 data_id、group 和 namespace（填 ID，public 留空）。'}
    source: {class: 'nacos-sdk-rust', versions: 'all'}
    samples:
      - line: 'config not found: config not found, data_id=orders.yaml,group=DEFAULT_GROUP'
    refuses:
      - 'config not found: '
  - id: reasons-others-native.rust-runtime
    says: {en: 'the Rust program mixes waiting and non-waiting calls', zh: 'Rust 程序混用了异步和同步调用'}
    reason: '^.*(?:Cannot start a runtime from within a runtime|there is no reactor running, must be called from the context of a Tokio|Cannot drop a runtime in a context where blocking is not allowed)'
    trouble:
      severity: critical
      title: {en: 'the Rust program mixes blocking and asynchronous calls', zh: 'Rust 程序混用了异步和同步调用'}
      cause: {en: 'A call that waits is inside of async code, or one that needs tokio is outside of it.', zh: '在异步代码中使用了阻塞调用，或在 tokio 之外调用了需要它的方法。'}
      remedy: {en: 'Make main async with #[tokio::main] and write ".await" after the calls of the Nacos client. Blocking code inside goes into tokio::task::spawn_blocking.', zh: '用 #[tokio::main] 标注 main，并在 Nacos 客户端调用后加 .await；其中的阻塞代码放入 tokio::task::spawn_blocking。'}
    source: {class: 'tokio, nacos-sdk-rust', versions: 'all'}
    samples:
      - line: 'Cannot start a runtime from within a runtime. This happens because a function (like `block_on`) attempted to block the current thread.'
      - line: 'there is no reactor running, must be called from the context of a Tokio 1.x runtime'
      - line: 'Cannot drop a runtime in a context where blocking is not allowed.'
  - id: reasons-others-native.protoc
    says: {en: 'the build needs the program "protoc", which is not installed', zh: '编译需要 protoc，但没有安装'}
    reason: '^.*Could not find `protoc`'
    trouble:
      severity: critical
      title: {en: 'the build needs the program "protoc", which is not installed', zh: '编译需要 protoc，但没有安装'}
      cause: {en: 'nacos-sdk-rust and other gRPC libraries generate code from .proto files while they are built.', zh: 'gRPC 相关库在编译时需要用它从 .proto 文件生成代码。'}
      remedy: {en: 'Install it: apt-get install protobuf-compiler, yum install protobuf-compiler, apk add protoc or brew install protobuf. Or name it with the variable PROTOC.', zh: '安装：apt-get install protobuf-compiler、yum install protobuf-compiler、apk add protoc 或 brew install protobuf；也可用环境变量 PROTOC 指定路径。'}
    source: {class: 'prost-build', versions: 'all'}
    samples:
      - line: 'Could not find `protoc`. If `protoc` is installed, try setting the `PROTOC` environment variable to the path of the `protoc` binary.'
      - line: 'Error: Custom { kind: NotFound, error: "Could not find `protoc` installation and this build crate cannot proceed without" }'
  - id: reasons-others-native.r-nacos-captcha
    says: {en: 'r-nacos refuses the login because of the picture code', zh: 'r-nacos 因验证码错误拒绝登录'}
    reason: '^.*CAPTCHA_CHECK_ERROR'
    trouble:
      severity: warning
      title: {en: 'r-nacos refuses the login because of the captcha', zh: 'r-nacos 因验证码错误拒绝登录'}
      cause: {en: 'The code is mistyped or older than some minutes. If it is refused each time, the nodes of the cluster have no common data: one of them was emptied or is not part of it.', zh: '验证码输错或已过期。若每次都失败，说明集群节点数据不一致：某个节点被清空数据，或没有加入集群。'}
      remedy: {en: 'Try again with a new code. If a cluster refuses every code, ask each node: curl http://HOST:8848/nacos/v1/raft/metrics.', zh: '换一个验证码重试。若集群每次都拒绝，请逐个节点执行 curl http://主机:8848/nacos/v1/raft/metrics。'}
      last-resort: {risk: data, en: 'only if one names another leader while the others agree and have your data: stop it, move its data directory away and start it with RNACOS_RAFT_JOIN_ADDR.', zh: '仅当某个节点的 Leader 不同，而其他节点一致且数据完整时，才停止它、移走其数据目录，并带 RNACOS_RAFT_JOIN_ADDR 启动。'}
      see: https://github.com/nacos-group/r-nacos/issues/264
    source: {class: 'r-nacos', versions: 'all'}
    samples:
      - line: '{"success":false,"code":"CAPTCHA_CHECK_ERROR","message":"CAPTCHA_CHECK_ERROR"}'
  - id: reasons-others-native.r-nacos-user
    says: {en: 'r-nacos refuses the login: username or password is wrong', zh: 'r-nacos 拒绝登录：用户名或密码错误'}
    reason: '^.*USER_CHECK_ERROR'
    trouble:
      severity: warning
      title: {en: 'r-nacos refuses the login: username or password is wrong', zh: 'r-nacos 拒绝登录：用户名或密码错误'}
      cause: {en: 'The first login is admin/admin, or that of RNACOS_INIT_ADMIN_USERNAME and RNACOS_INIT_ADMIN_PASSWORD, if they were set when the data directory was new.', zh: '初始用户为 admin/admin，若首次启动时设置了 RNACOS_INIT_ADMIN_USERNAME、RNACOS_INIT_ADMIN_PASSWORD，则以其为准。'}
      remedy: {en: 'Try that login. Changing the variables later has no effect on a user that exists; another administrator can set a new password in the console.', zh: '用该账号登录。之后修改环境变量对已有用户无效，可由其他管理员在控制台重置密码。'}
    source: {class: 'r-nacos', versions: 'all'}
    samples:
      - line: '{"success":false,"code":"USER_CHECK_ERROR"}'
  - id: reasons-others-native.r-nacos-limit
    says: {en: 'r-nacos refuses logins for a while because there were too many', zh: '登录次数过多，r-nacos 暂时拒绝登录'}
    reason: '^.*LOGIN_LIMITE_ERROR'
    trouble:
      severity: notice
      title: {en: 'r-nacos refuses logins for a while because there were too many', zh: '登录次数过多，r-nacos 暂时拒绝登录'}
      cause: {en: 'Each user may try only a few times within an hour.', zh: '每个用户每小时只能尝试有限次数。'}
      remedy: {en: 'Wait an hour, or start r-nacos with a higher RNACOS_CONSOLE_LOGIN_ONE_HOUR_LIMIT. For clients the limit is RNACOS_API_LOGIN_ONE_MINUTE_LIMIT.', zh: '等待一小时，或调大 RNACOS_CONSOLE_LOGIN_ONE_HOUR_LIMIT 后重启 r-nacos。客户端的限制为 RNACOS_API_LOGIN_ONE_MINUTE_LIMIT。'}
    source: {class: 'r-nacos', versions: 'all'}
    samples:
      - line: 'LOGIN_LIMITE_ERROR,Frequent login, please try again later'
  - id: reasons-others-native.r-nacos-namespace
    says: {en: 'the user of r-nacos may not use this namespace', zh: 'r-nacos 用户没有该命名空间的权限'}
    reason: '^.*NO_NAMESPACE_PERMISSION'
    trouble:
      severity: warning
      title: {en: 'the user of r-nacos is not allowed to use this namespace', zh: 'r-nacos 用户没有该命名空间的权限'}
      cause: {en: 'An administrator limited the user to other namespaces.', zh: '管理员限制了该用户可用的命名空间。'}
      remedy: {en: 'Let an administrator add the namespace to the user in the console.', zh: '由管理员在控制台为该用户添加命名空间权限。'}
    source: {class: 'r-nacos', versions: 'all'}
    samples:
      - line: '{"success":false,"code":"NO_NAMESPACE_PERMISSION"}'
  - id: reasons-others-native.r-nacos-locked
    says: {en: 'another r-nacos uses the same data directory', zh: '另一个 r-nacos 正在使用同一数据目录'}
    reason: '^.*try lock db error,path:(?<name>\S{1,200})'
    trouble:
      severity: critical
      title: {en: 'another r-nacos uses the data in {name}', zh: '另一个 r-nacos 正在使用 {name} 中的数据'}
      cause: {en: 'An earlier process still runs, or two nodes were given the same directory.', zh: '旧进程仍在运行，或两个节点配置了同一目录。'}
      remedy: {en: 'See who runs: ps aux | grep rnacos. End the old process, or give each node its own RNACOS_DATA_DIR.', zh: '用 ps aux | grep rnacos 查看并结束旧进程，或为每个节点设置不同的 RNACOS_DATA_DIR。'}
    source: {class: 'r-nacos', versions: 'all'}
    samples:
      - line: 'try lock db error,path:/io/index'
        fields: {name: '/io/index'}
  - id: reasons-others-native.r-nacos-empty-log
    says: {en: 'r-nacos starts with an empty data directory', zh: 'r-nacos 以空数据目录启动'}
    reason: '^.*(?:raft index logs is empty!|get_last_index is empty)'
    trouble:
      severity: info
      title: {en: 'r-nacos starts with an empty data directory', zh: 'r-nacos 以空数据目录启动'}
      cause: {en: 'That is normal at the first start. Later it means that the data were not kept.', zh: '首次启动属正常；之后出现则表示数据没有保留。'}
      remedy: {en: 'If there were data before, mount a volume at RNACOS_DATA_DIR, in the image /io.', zh: '若之前有数据，请把卷挂载到 RNACOS_DATA_DIR，镜像中为 /io。'}
    source: {class: 'r-nacos', versions: 'all'}
    samples:
      - line: '[2026-01-05 10:00:00.000000 +08:00 WARN  rnacos::raft::filestore::raftlog] raft index logs is empty!'
      - line: '[2026-01-05 10:00:00.000000 +08:00 WARN  rnacos::raft::filestore::raftlog] get_last_index is empty'
  - id: reasons-others-native.r-nacos-close-write
    says: {en: 'this node of r-nacos takes no changes because somebody switched that off', zh: '该 r-nacos 节点已被人为禁止写入'}
    reason: '^.*raft is in close-write state'
    trouble:
      severity: warning
      title: {en: 'this node of r-nacos refuses changes because somebody turned on the write lock', zh: '该 r-nacos 节点已被人为禁止写入'}
      cause: {en: 'An operator used the write lock, which is made for moves and backups. Only a restart ends it.', zh: '运维人员启用了用于迁移和备份的禁写功能，只有重启才能恢复。'}
      remedy: {en: 'When the work is done, delete the file close_raft_mark in the data directory and start the node again.', zh: '操作完成后删除数据目录中的 close_raft_mark 文件并重启该节点。'}
    source: {class: 'r-nacos', versions: '>=0.8.0'}
    samples:
      - line: 'raft is in close-write state, reject append_entries'
  - id: reasons-others-native.rust-none
    before: [reasons-others-native.cpp-login]
    says: {en: 'a Rust program stopped because a value that it expects is not there', zh: 'Rust 程序因所需的值不存在而中止'}
    reason: '^.*Option::unwrap\(\)` on a `None` value'
    trouble:
      severity: warning
      wraps: true
      title: {en: 'a Rust program stopped because a value that it expects is not there', zh: 'Rust 程序因所需的值不存在而中止'}
      cause: {en: 'A request or an answer lacks a field, for example when client and server come from different projects (Nacos, r-nacos) or versions.', zh: '请求或响应缺少某个字段，例如客户端与服务端来自不同项目（Nacos、r-nacos）或版本不同。'}
      remedy: {en: '"panicked at" names the file. If it belongs to the Nacos client or to r-nacos, it is their bug: update both. In your own code handle the empty case.', zh: 'panicked at 指出了所在文件。若属于 Nacos 客户端或 r-nacos，则是它们的缺陷：请把两者都升级。若是自己的代码，请处理值为空的情况。'}
      unless: [unattributed]
    source: {class: 'Rust', versions: 'all'}
    samples:
      - line: 'called `Option::unwrap()` on a `None` value'
  - id: reasons-others-native.rust-panic-address
    says: {en: 'a Rust program ended because an address in its settings is no IP address and port', zh: 'Rust 程序因配置中的地址不是 IP:端口 而退出'}
    reason: '^.*called `Result::unwrap\(\)` on an `Err` value: AddrParseError'
    trouble:
      severity: critical
      title: {en: 'a Rust program ended because an address in its settings is not an IP address and port', zh: 'Rust 程序因配置中的地址不是 IP:端口 而退出'}
      cause: {en: 'The program needs the form 0.0.0.0:9848. It exits on a host name, "localhost" or a missing port.', zh: '需要 0.0.0.0:9848 这种形式，主机名、localhost 或缺少端口都会导致退出。'}
      remedy: {en: 'Correct the address; for r-nacos these are RNACOS_HTTP_PORT and RNACOS_GRPC_PORT, which are plain numbers.', zh: '修正地址；r-nacos 对应 RNACOS_HTTP_PORT 和 RNACOS_GRPC_PORT，只填数字。'}
    source: {class: 'Rust', versions: 'all'}
    samples:
      - line: 'thread ''main'' panicked at src/main.rs:96:39: called `Result::unwrap()` on an `Err` value: AddrParseError(Socket)'
  - id: reasons-others-native.rust-panic-io
    says: {en: 'a Rust program ended because the system denied it something', zh: 'Rust 程序因系统权限不足而退出'}
    reason: '^.*called `Result::unwrap\(\)` on an `Err` value: Os \{ code: (?:13|1), '
    trouble:
      severity: critical
      title: {en: 'a Rust program ended because the system denied it something', zh: 'Rust 程序因系统权限不足而退出'}
      cause: {en: 'The program is not allowed to write to its data directory, or wants a port below 1024 without being root.', zh: '没有数据目录的写权限，或非 root 用户使用 1024 以下的端口。'}
      remedy: {en: 'Give the directory to the user of the program: chown -R USER DIR. For r-nacos this is RNACOS_DATA_DIR, in the image /io.', zh: '把目录权限交给运行用户：chown -R 用户 目录。r-nacos 为 RNACOS_DATA_DIR，镜像中为 /io。'}
    source: {class: 'Rust', versions: 'all'}
    samples:
      - line: 'called `Result::unwrap()` on an `Err` value: Os { code: 13, kind: PermissionDenied, message: "Permission denied" }'
      - line: 'called `Result::unwrap()` on an `Err` value: Os { code: 1, kind: PermissionDenied, message: "Operation not permitted" }'
  - id: reasons-others-native.ldap-oauth
    says: {en: 'r-nacos cannot log in users through the identity provider (OAuth2)', zh: 'r-nacos 无法通过 OAuth2 登录用户'}
    reason: '^.*(?:OAuth2 token exchange failed|OAuth2 userinfo request failed|(?:username|nickname) claim ''(?:[^'']{1,60})'' not found)'
    trouble:
      severity: warning
      title: {en: 'r-nacos cannot log in users through the identity provider (OAuth2)', zh: 'r-nacos 无法通过 OAuth2 登录用户'}
      cause: {en: '"token exchange": client id, secret or redirect address is wrong. "claim not found": the provider names the user in another field.', zh: 'token exchange 失败多为 client id、secret 或回调地址错误；claim not found 表示身份提供方返回的用户名字段不同。'}
      remedy: {en: 'Compare the variables RNACOS_OAUTH2_... with the registration at the provider. The text after the colon is what the provider said.', zh: '将 RNACOS_OAUTH2_ 开头的变量与身份提供方的登记信息核对，冒号后是提供方返回的说明。'}
    source: {class: 'r-nacos', versions: '>=0.7.0'}
    samples:
      - line: 'OAuth2 userinfo request failed: status=401, body='
      - line: 'username claim ''login'' not found'
      - line: 'nickname claim ''name'' not found'
      - line: 'OAuth2 token exchange failed: Server returned error response'
  - id: reasons-others-native.cpp-login
    says: {en: 'the C++ client cannot log in to Nacos', zh: 'C++ 客户端无法登录 Nacos'}
    reason: '^.*(?:Login failed after all servers are tried|Invalid credential, please check your server settings)'
    trouble:
      severity: warning
      topics: [nacos]
      wraps: true
      title: {en: 'the C++ client cannot log in to Nacos', zh: 'C++ 客户端无法登录 Nacos'}
      cause: {en: 'Username or password is wrong, or no server was reached.', zh: '用户名或密码错误，或没有连上服务端。'}
      remedy: {en: 'Set PropertyKeyConst::AUTH_USERNAME and AUTH_PASSWORD. Try the login by hand: curl -X POST "http://HOST:8848{path:login}" -d "username=USER&password=***"', zh: '设置 PropertyKeyConst::AUTH_USERNAME 和 AUTH_PASSWORD，并手动测试登录：curl -X POST "http://HOST:8848{path:login}" -d "username=USER&password=***"'}
    source: {class: 'nacos-sdk-cpp', versions: 'all'}
    samples:
      - line: 'Login failed after all servers are tried'
      - line: 'Invalid credential, please check your server settings!'
  - id: reasons-others-native.cpp-config
    says: {en: 'a C++ program did not get a configuration', zh: 'C++ 程序没有读到某个配置'}
    reason: '^.*(?:getServerConfig could not get content for Key|permission denied for Key) (?<name>\S{1,300})'
    trouble:
      severity: warning
      title: {en: 'the C++ program did not get the configuration {name} (group:dataId)', zh: 'C++ 程序没有读到配置 {name}（分组:dataId）'}
      cause: {en: '"could not get content": it does not exist in this namespace. "permission denied": the login may not read it.', zh: 'could not get content 表示该命名空间中没有此配置；permission denied 表示用户没有读取权限。'}
      remedy: {en: 'Compare group, dataId and PropertyKeyConst::NAMESPACE (its id) with the console, and the permissions of the user.', zh: '与控制台核对分组、dataId 和 PropertyKeyConst::NAMESPACE（填 ID），并检查用户权限。'}
    source: {class: 'nacos-sdk-cpp', versions: 'all'}
    samples:
      - line: 'getServerConfig could not get content for Key DEFAULT_GROUP:orders.yaml'
        fields: {name: 'DEFAULT_GROUP:orders.yaml'}
      - line: 'permission denied for Key DEFAULT_GROUP:orders.yaml'
        fields: {name: 'DEFAULT_GROUP:orders.yaml'}
  - id: reasons-others-native.cpp-network
    says: {en: 'the C++ client does not reach any Nacos server', zh: 'C++ 客户端无法连接任何 Nacos 服务端'}
    reason: '^.*(?:Network down, sleep for 30 secs and retry|No available server when getting access token)'
    trouble:
      severity: warning
      topics: [nacos]
      unless: [reconnected]
      title: {en: 'the C++ client cannot reach any Nacos server', zh: 'C++ 客户端无法连接任何 Nacos 服务端'}
      cause: {en: 'The server is down, or its port 8848 does not answer from here.', zh: '服务端未运行，或本机无法访问其 8848 端口。'}
      remedy: {en: 'From the host of the program: curl -i http://HOST:8848/nacos/. It tries again every 30 seconds.', zh: '在程序所在主机执行 curl -i http://HOST:8848/nacos/。客户端每 30 秒重试一次。'}
    source: {class: 'nacos-sdk-cpp', versions: 'all'}
    samples:
      - line: 'Network down, sleep for 30 secs and retry'
      - line: 'No available server when getting access token'
  - id: reasons-others-native.r-nacos-field
    says: {en: 'r-nacos cannot read a request of this client', zh: 'r-nacos 无法解析该客户端的请求'}
    reason: '^.*\|grpc\|client_request\|[^|]{0,100}\|(?<name>\w{1,60})\|err\|.{0,400}(?:missing field `|invalid type: )'
    trouble:
      severity: warning
      title: {en: 'the r-nacos server cannot read the {name} of a client', zh: 'r-nacos 无法解析客户端的 {name}'}
      cause: {en: 'r-nacos is a separate implementation of Nacos. It expects a field that this version of the client leaves out or writes differently.', zh: 'r-nacos 是 Nacos 的独立实现。它需要的某个字段，该版本的客户端没有发送或写法不同。'}
      remedy: {en: 'Update r-nacos. If the error stays, try another version of the client, and report the line at github.com/nacos-group/r-nacos.', zh: '升级 r-nacos。若仍报错，换用其他版本的客户端，并到 github.com/nacos-group/r-nacos 反馈该日志。'}
    source: {class: 'r-nacos grpc/server.rs', versions: 'all'}
    samples:
      - line: '|grpc|client_request|1_10.0.0.5:40000|InstanceRequest|err|0.001||invalid type: null, expected a string'
        fields: {name: 'InstanceRequest'}
      - line: '|grpc|client_request|1_10.0.0.5:40000|InstanceRequest|err|0.001||missing field `port` at line 1 column 9'
        fields: {name: 'InstanceRequest'}
  - id: reasons-others-native.r-nacos-no-handler
    says: {en: 'r-nacos does not support this kind of request', zh: 'r-nacos 不支持该类请求'}
    reason: '^.*InvokerHandler not fund handler,type:(?<name>\w{1,80})'
    trouble:
      severity: warning
      title: {en: 'the r-nacos server does not support {name}', zh: 'r-nacos 不支持 {name}'}
      cause: {en: 'r-nacos implements only a part of the API of Nacos.', zh: 'r-nacos 只实现了 Nacos 的部分接口。'}
      remedy: {en: 'Update r-nacos. If the line stays, do without that function of the client, or use the Java server.', zh: '升级 r-nacos。若仍出现，不使用客户端的该功能，或改用 Java 版服务端。'}
    source: {class: 'r-nacos grpc/handler', versions: 'all'}
    samples:
      - line: 'InvokerHandler not fund handler,type:ShopRequest'
        fields: {name: 'ShopRequest'}
  - id: reasons-others-native.r-nacos-peer
    says: {en: 'a node of r-nacos does not reach another one', zh: 'r-nacos 的一个节点无法访问另一个节点'}
    reason: '^.*async_raft_ext::(?:core::vote\] error while requesting vote from peer|replication\] (?:error sending|timeout while sending) AppendEntries)(?!.{0,400}(?:lookup address|Connection refused))'
    trouble:
      severity: warning
      title: {en: 'a node of r-nacos cannot reach another one', zh: 'r-nacos 的一个节点无法访问另一个节点'}
      cause: {en: 'The other node is down, or its address in the cluster is old: a pod gets a new IP address at each restart.', zh: '对方节点未运行，或集群中记录的地址已失效：Pod 每次重启 IP 都会变化。'}
      remedy: {en: 'Give each node a fixed name in RNACOS_RAFT_NODE_ADDR (in Kubernetes that of a headless service), and open its gRPC port 9848 between the nodes. Two of three nodes have to run.', zh: '在 RNACOS_RAFT_NODE_ADDR 中使用固定名称（Kubernetes 用 headless service），并在节点间放行 gRPC 端口 9848。三个节点中至少要有两个运行。'}
      see: https://github.com/nacos-group/r-nacos/issues/39
    source: {class: 'r-nacos', versions: 'all'}
    samples:
      - line: '[2026-01-05T07:33:30.311986Z ERROR async_raft_ext::replication] timeout while sending AppendEntries RPC to target error=deadline has elapsed'
      - line: '[2026-01-05T07:33:30.311986Z ERROR async_raft_ext::replication] error sending AppendEntries RPC to target error=status: Unknown'
      - line: '[2026-01-05 15:19:02.061652 +08:00 ERROR async_raft_ext::core::vote] error while requesting vote from peer error=status: Unknown, message: "transport error" peer=2'
    refuses:
      - '[2026-01-05 15:19:02.061652 +08:00 ERROR async_raft_ext::core::vote] error while requesting vote from peer error=status: Unknown, message: "dns error: failed to lookup address information: Name or service not known"'
      - '[2026-01-05T07:33:29.308378Z ERROR async_raft_ext::replication] error sending AppendEntries RPC to target error=status: Unknown, message: "Connection refused (os error 111)"'
  - id: reasons-others-native.r-nacos-shared-disk
    says: {en: 'r-nacos cannot read its own data, so nobody can log in', zh: 'r-nacos 无法读取自身数据，因此无法登录'}
    reason: '^.*panicked at src/raft/filestore/\w{4,20}\.rs'
    trouble:
      severity: critical
      title: {en: 'r-nacos cannot read its own data, so nobody can log in', zh: 'r-nacos 无法读取自身数据，因此无法登录'}
      cause: {en: 'Several nodes write into the same directory: a shared disk (NFS) in Kubernetes gives all pods the same files.', zh: '多个节点写入同一目录：Kubernetes 中的共享存储（NFS）让所有 Pod 使用相同文件。'}
      remedy: {en: 'Give each node files of its own: a local disk, or in volumeMounts subPathExpr: $(POD_NAME).', zh: '让每个节点使用独立目录：本地磁盘，或在 volumeMounts 中设置 subPathExpr: $(POD_NAME)。'}
      last-resort: {risk: data, en: 'move the files of the broken node away and let it join again.', zh: '移走故障节点的文件并重新加入集群。'}
      see: https://github.com/nacos-group/r-nacos/issues/311
    source: {class: 'r-nacos', versions: 'all'}
    samples:
      - line: 'thread ''<unnamed>'' (15) panicked at src/raft/filestore/raftapply.rs:422:52:'
  - id: reasons-others-native.r-nacos-panic
    says: {en: 'the server crashed on a request that its code does not handle; these paths are those of r-nacos', zh: '服务端因代码未处理某个请求而崩溃；这些路径属于 r-nacos'}
    reason: '^.*thread ''(?:actix-rt|actix-server)[^'']{0,60}'' panicked at ''?src/(?:openapi|naming|config|grpc|console)/'
    trouble:
      severity: critical
      title: {en: 'the server crashed on a request that its code does not handle; these paths are those of r-nacos', zh: '服务端因代码未处理某个请求而崩溃；这些路径属于 r-nacos'}
      cause: {en: 'It is a bug in the server. Often the request lacks a parameter that the code expects.', zh: '这是服务端的缺陷，常因请求缺少代码所需的参数。'}
      remedy: {en: 'Update r-nacos and start it again. Until then find the last request before the crash, and let its sender pass all parameters, such as serviceName, ip and port.', zh: '升级 r-nacos 后重新启动。在此之前，找到崩溃前的最后一个请求，让发送方带齐 serviceName、ip、port 等参数。'}
    source: {class: 'r-nacos', versions: 'all'}
    samples:
      - line: 'thread ''actix-rt|system:0|arbiter:1'' panicked at src/openapi/api.rs:12:5:'
      - line: 'thread ''actix-server worker 0'' panicked at src/naming/api.rs:12:5:'
      - line: 'thread ''actix-rt|system:0|arbiter:2'' panicked at src/config/api.rs:12:5:'
      - line: 'thread ''actix-rt|system:0|arbiter:2'' panicked at src/grpc/api.rs:12:5:'
      - line: 'thread ''actix-rt|system:0|arbiter:2'' panicked at src/console/api.rs:12:5:'
  - id: reasons-others-native.r-nacos-system-error
    says: {en: 'a request was answered with SYSTEM_ERROR; in r-nacos often the cluster is not healthy', zh: '请求返回 SYSTEM_ERROR；在 r-nacos 中常因集群状态异常'}
    reason: '^.*\"code\": ?\"SYSTEM_ERROR\"'
    trouble:
      severity: warning
      wraps: true
      title: {en: 'a request was answered with SYSTEM_ERROR; in r-nacos often the cluster is not healthy', zh: '请求返回 SYSTEM_ERROR；在 r-nacos 中常因集群状态异常'}
      cause: {en: 'No leader is elected, or this node has lost or broken data.', zh: '没有选出 Leader，或该节点数据丢失、损坏。'}
      remedy: {en: 'Read the message beside the code, and the log of the server. In a cluster of r-nacos ask each node: curl http://HOST:8848/nacos/v1/raft/metrics.', zh: '查看错误码旁的消息和服务端日志。若是 r-nacos 集群，请逐个节点执行 curl http://主机:8848/nacos/v1/raft/metrics。'}
      last-resort: {risk: data, en: 'only if one names another leader while the others agree and have your data: stop it, move its data directory away and let it join again with RNACOS_RAFT_JOIN_ADDR.', zh: '仅当某个节点的 Leader 不同，而其他节点一致且数据完整时，才停止它、移走其数据目录，并用 RNACOS_RAFT_JOIN_ADDR 重新加入。'}
      see: https://github.com/nacos-group/r-nacos/issues/125
    source: {class: 'r-nacos', versions: 'all'}
    samples:
      - line: '{"data":null,"success":false,"code":"SYSTEM_ERROR","message":null}'
  - id: reasons-others.r-nacos-leader
    before: [reasons-others.refused]
    says: {en: 'r-nacos knows no leader of its cluster', zh: 'r-nacos 集群没有 Leader'}
    reason: '^.*unknown the raft leader addr'
    trouble:
      severity: warning
      title: {en: 'r-nacos knows no leader of its cluster', zh: 'r-nacos 集群没有 Leader'}
      cause: {en: 'Most of its nodes have to run and reach each other over gRPC.', zh: '多数节点必须在运行，且彼此能通过 gRPC 访问。'}
      remedy: {en: 'On each node check RNACOS_RAFT_NODE_ID (every node its own), RNACOS_RAFT_NODE_ADDR and RNACOS_RAFT_JOIN_ADDR, and that port 9848 is open between them.', zh: '检查各节点的 RNACOS_RAFT_NODE_ID（各不相同）、RNACOS_RAFT_NODE_ADDR 和 RNACOS_RAFT_JOIN_ADDR，并确认节点之间的 9848 端口已开放。'}
    source: {class: 'r-nacos', versions: 'all'}
    samples:
      - line: 'unknown the raft leader addr!'
  - id: reasons-usual-tools.rust-answer
    says: {en: 'the server refused a request of the Rust client', zh: '服务端拒绝了 Rust 客户端的请求'}
    reason: '^.*can not convert to \w{3,60} occur an error:\s?Serialization'
    trouble:
      severity: warning
      title: {en: 'the server refused a request of the Rust client', zh: '服务端拒绝了 Rust 客户端的请求'}
      cause: {en: 'The client expected a result and got an error. The text after "message" in the line is the reason.', zh: '客户端期望得到结果，却收到错误。该行中 “message” 后的内容就是原因。'}
      remedy: {en: 'Usually it is the login: set auth_username and auth_password, and build the client with .enable_auth_plugin_http().', zh: '多为登录问题：设置 auth_username 和 auth_password，并在构建客户端时调用 .enable_auth_plugin_http()。'}
      see: https://github.com/nacos-group/nacos-sdk-rust/issues/180
    source: {class: 'nacos-sdk-rust', versions: 'all'}
    samples:
      - line: 'payload {"resultCode":500,"success":false} can not convert to SubscribeServiceResponse occur an error:Serialization(Error("missing field `serviceInfo`", line: 1, column: 78))'
  - id: reasons-usual-tools.rust-address
    says: {en: 'the Rust client cannot read the address of Nacos', zh: 'Rust 客户端无法识别 Nacos 地址'}
    reason: '^.*all the server is illegal format'
    trouble:
      severity: critical
      topics: [nacos]
      title: {en: 'the Rust client cannot read the address of Nacos', zh: 'Rust 客户端无法识别 Nacos 地址'}
      cause: {en: 'The client expects host:port, or several of these separated by commas, without http:// and without a path.', zh: '格式应为 host:port，多个以逗号分隔，不带 http:// 和路径。'}
      remedy: {en: 'Write for example .server_addr("10.0.0.2:8848,10.0.0.3:8848").', zh: '例如 .server_addr("10.0.0.2:8848,10.0.0.3:8848")。'}
      see: https://github.com/nacos-group/nacos-sdk-rust/issues/195
    source: {class: 'nacos-sdk-rust', versions: 'all'}
    samples:
      - line: 'all the server is illegal format!'
  - id: reasons-usual-tools.cpp-port
    says: {en: 'the C++ client cannot open the port on which Nacos notifies it of changes', zh: 'C++ 客户端无法打开接收推送的端口'}
    reason: '^.*Raison:Unable to bind'
    trouble:
      severity: critical
      topics: [nacos]
      title: {en: 'the C++ client cannot open the port on which Nacos notifies it of changes', zh: 'C++ 客户端无法打开接收推送的端口'}
      cause: {en: 'Another program on this host uses it, often a second copy of the same one. The client then ends the program.', zh: '本机其他程序占用了该端口，常见的是同一程序启动了两份。客户端随后会终止程序。'}
      remedy: {en: 'Set another UDP_RECEIVER_PORT for each program, or leave it out.', zh: '为每个程序设置不同的 UDP_RECEIVER_PORT，或不设置该项。'}
      see: https://github.com/nacos-group/nacos-sdk-cpp/issues/79
    source: {class: 'nacos-sdk-cpp', versions: 'all'}
    samples:
      - line: '[2021-07-06 14:53:15]Raison:Unable to bind'
  - id: reasons.r-nacos-request
    says: {en: 'r-nacos answered a request with an error', zh: 'r-nacos 对请求返回了错误'}
    reason: '^.*\|grpc\|client_request\|[^|]{0,100}\|(?<name>\w{1,60})\|err\|(?!.{0,400}(?:missing field `|invalid type: ))'
    trouble:
      severity: notice
      wraps: true
      title: {en: 'the r-nacos server answered a {name} with an error', zh: 'r-nacos 对 {name} 返回了错误'}
      cause: {en: 'The end of the line gives the reason.', zh: '原因见该行末尾。'}
      remedy: {en: 'If a configuration is not found, compare dataId, group and namespace id with the console. If the connection is not registered, the client connects again by itself. For other reasons, update r-nacos first.', zh: '若是配置不存在，与控制台核对 dataId、group 和命名空间 ID。若是连接未注册，客户端会自动重连。其他原因请先升级 r-nacos。'}
    source: {class: 'r-nacos grpc/server.rs', versions: 'all'}
    samples:
      - line: '|grpc|client_request|1_10.0.0.5:40000|ConfigQueryRequest|err|0.001|shop|'
        fields: {name: 'ConfigQueryRequest'}
    refuses:
      - '|grpc|client_request|1_10.0.0.5:40000|InstanceRequest|err|0.001||invalid type: null'
      - '|grpc|client_request|1_10.0.0.5:40000|InstanceRequest|err|0.001||missing field `port`'
