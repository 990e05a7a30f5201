# reasons-others-python.yml: why Python programs fail with Nacos: nacos-sdk-python 0.1 to 3.x and what stands around it
patterns:
  - id: reasons-others-python.main-guard
    says: {en: 'the Python program starts a new process without a main guard', zh: 'Python 程序在没有 main 保护的情况下启动了新进程'}
    reason: '^.*(?:has finished its bootstrapping phase|freeze_support\(\))'
    trouble:
      severity: critical
      title: {en: 'the Python program starts a new process without a main guard', zh: 'Python 程序在没有 main 保护的情况下启动了新进程'}
      cause: {en: 'nacos-sdk-python 0.1 and 1.0 watch configurations in a separate process. On Windows and macOS that process reads the program again from its first line and would start itself again and again.', zh: 'nacos-sdk-python 0.1 和 1.0 用独立进程监听配置。在 Windows 和 macOS 上，该进程会从头重新执行程序，导致无限启动。'}
      remedy: {en: 'Put all start-up code under: if __name__ == "__main__": . Or use version 2 or later, which needs no such process.', zh: '把启动代码放在 if __name__ == "__main__": 下面；或改用不需要独立进程的 2.x 及以上版本。'}
      see: https://github.com/nacos-group/nacos-sdk-python/issues/172
    source: {class: 'Python multiprocessing', versions: 'all'}
    samples:
      - line: 'RuntimeError: An attempt has been made to start a new process before the current process has finished its bootstrapping phase.'
      - line: '            freeze_support()'
  - id: reasons-others-python.watcher-pipe
    says: {en: 'a process that the Python program talks to has ended, such as the one that watches configurations', zh: '与 Python 程序通信的进程已结束，例如监听配置的进程'}
    reason: '^.*BrokenPipeError: \[WinError (?:109|232)\]'
    trouble:
      severity: warning
      title: {en: 'a process that the Python program talks to has ended, such as the one that watches configurations', zh: '与 Python 程序通信的进程已结束，例如监听配置的进程'}
      cause: {en: 'It failed at its start, usually because the program has no main guard, or the main program was ended. Changes of configurations do not arrive any more.', zh: '该进程启动失败（多因缺少主模块保护），或主程序已结束。之后不再收到配置变更。'}
      remedy: {en: 'Put all start-up code under: if __name__ == "__main__": , and keep the main program alive.', zh: '把启动代码放在 if __name__ == "__main__": 下面，并保持主程序运行。'}
      see: https://github.com/nacos-group/nacos-sdk-python/issues/172
    source: {class: 'Python multiprocessing on Windows', versions: 'all'}
    samples:
      - line: 'BrokenPipeError: [WinError 109] 管道已结束。'
      - line: 'BrokenPipeError: [WinError 232] The pipe is being closed'
  - id: reasons-others-python.config-no-right
    says: {en: 'the login of the Python client may not read a configuration', zh: 'Python 客户端的用户没有读取配置的权限'}
    reason: '^.*\[get-configs?\] no right for (?:data_id:(?<name>[^,\s]{1,200}), )?group:'
    trouble:
      severity: warning
      title: {en: 'the login of the Python client is not allowed to read the configuration {name}', zh: 'Python 客户端的用户没有读取配置 {name} 的权限'}
      cause: {en: 'Authentication is on at the server. Username and password are missing, or the user has no role for this namespace.', zh: '服务端开启了鉴权。没有填写用户名密码，或该用户没有此命名空间的权限。'}
      remedy: {en: 'Create the client with its login: NacosClient("HOST:8848", namespace="ID", username="...", password="***"). In the console give the role of the user the permission for the namespace.', zh: '创建客户端时填写登录信息：NacosClient("HOST:8848", namespace="ID", username="...", password="***")。在控制台为用户的角色添加该命名空间的权限。'}
    source: {class: 'nacos-sdk-python', versions: '<2.0.0'}
    samples:
      - line: '[get-config] no right for data_id:orders.yaml, group:DEFAULT_GROUP, namespace:dev'
        fields: {name: 'orders.yaml'}
  - id: reasons-others-python.callback
    says: {en: 'the Python program listens to Nacos without a function that takes the news', zh: 'Python 程序监听 Nacos 时没有传入回调函数'}
    reason: '^.*(?:A callback function is needed|subscribe_?[cC]allback is required|config listener can not be null)'
    trouble:
      severity: critical
      title: {en: 'the Python program listens to Nacos without a callback function', zh: 'Python 程序监听 Nacos 时没有传入回调函数'}
      cause: {en: 'The argument for the function is empty, or it was called at once: "on_change()" in place of "on_change".', zh: '回调参数为空，或写成了立即调用：on_change() 而不是 on_change。'}
      remedy: {en: 'Pass the function itself, without brackets. In v2.nacos it has to be an "async def" function.', zh: '传入函数本身，不要加括号。v2.nacos 中必须是 async def 函数。'}
    source: {class: 'nacos-sdk-python', versions: 'all'}
    samples:
      - line: 'nacos.exception.NacosException: A callback function is needed.'
      - line: 'Error [-400]: subscribe_callback is required'
      - line: 'Error [-400]: config listener can not be null'
  - id: reasons-others-python.tls-required
    says: {en: 'the client wants an encrypted connection and the server offers none', zh: '客户端要求加密连接，但服务端没有开启 TLS'}
    reason: '^.*current client requires tls encrypted, server must support tls'
    trouble:
      severity: critical
      title: {en: 'the client wants an encrypted connection and the server offers none', zh: '客户端要求加密连接，但服务端没有开启 TLS'}
      cause: {en: 'TLS is on in the settings of the client only.', zh: '只有客户端开启了 TLS。'}
      remedy: {en: 'Switch TLS on at the server with nacos.remote.server.rpc.tls.enableTls=true, a certificate and a key.', zh: '在服务端设置 nacos.remote.server.rpc.tls.enableTls=true 并配置证书和私钥。'}
      last-resort: {risk: security, en: 'switch TLS off in the client.', zh: '关闭客户端的 TLS。'}
    source: {class: 'nacos-sdk-python', versions: '>=2.0.0'}
    samples:
      - line: 'current client requires tls encrypted, server must support tls, please check.'
  - id: reasons-others-python.loop-running
    says: {en: 'the Python program starts an event loop inside of another one', zh: 'Python 程序在已有事件循环中又启动了事件循环'}
    reason: '^.*(?:asyncio\.run\(\) cannot be called from a running event loop|This event loop is already running|Cannot run the event loop while another loop is running)'
    trouble:
      severity: critical
      title: {en: 'the Python program starts an event loop inside of another one', zh: 'Python 程序在已有事件循环中又启动了事件循环'}
      cause: {en: 'Jupyter, FastAPI and other asynchronous programs already run one. The calls of v2.nacos must run in that loop.', zh: 'Jupyter、FastAPI 等异步环境已有事件循环，v2.nacos 的调用应放在其中。'}
      remedy: {en: 'Write "await client.get_config(...)" inside an async function in place of asyncio.run(...) or run_until_complete(...). In Jupyter write "await" directly.', zh: '在 async 函数中写 await client.get_config(...)，不要用 asyncio.run(...) 或 run_until_complete(...)。Jupyter 中可直接写 await。'}
      unless: [unattributed]
    source: {class: 'Python asyncio', versions: 'all'}
    samples:
      - line: 'RuntimeError: asyncio.run() cannot be called from a running event loop'
      - line: 'RuntimeError: This event loop is already running'
      - line: 'RuntimeError: Cannot run the event loop while another loop is running'
  - id: reasons-others-python.missing-await
    says: {en: 'the Python program mixes waiting and non-waiting calls', zh: 'Python 程序混用了异步和同步调用'}
    reason: '^.*(?:''coroutine'' object (?:has no attribute|is not)|object \w{3,20} can''t be used in ''await'' expression)'
    trouble:
      severity: critical
      title: {en: 'the Python program mixes blocking and asynchronous calls', zh: 'Python 程序混用了异步和同步调用'}
      cause: {en: '"''coroutine'' object": the word "await" is missing before the call. "can''t be used in ''await''": it is before a call that is not asynchronous.', zh: '提示 ''coroutine'' object 表示调用前缺少 await；提示 can''t be used in ''await'' 表示对同步方法使用了 await。'}
      remedy: {en: 'All methods of "v2.nacos" need "await", those of "import nacos" must not have it.', zh: 'v2.nacos 的方法都要加 await，import nacos 的方法不能加。'}
    source: {class: 'nacos-sdk-python', versions: '>=2.0.0'}
    samples:
      - line: 'AttributeError: ''coroutine'' object has no attribute ''get_config'''
      - line: 'TypeError: ''coroutine'' object is not subscriptable'
      - line: 'TypeError: object str can''t be used in ''await'' expression'
  - id: reasons-others-python.python-too-old
    says: {en: 'pip finds no version of nacos-sdk-python that fits', zh: 'pip 找不到合适的 nacos-sdk-python 版本'}
    reason: '^.*(?:No matching distribution found for nacos-sdk-python|Could not find a version that satisfies the requirement nacos-sdk-python)'
    trouble:
      severity: critical
      title: {en: 'pip finds no version of nacos-sdk-python that fits', zh: 'pip 找不到合适的 nacos-sdk-python 版本'}
      cause: {en: 'Versions 2 and 3 need Python 3.10 or later. Or the mirror that pip uses does not have this version.', zh: '2.x 和 3.x 需要 Python 3.10 及以上；也可能 pip 使用的镜像没有该版本。'}
      remedy: {en: 'See python --version. With an older Python install the old client: pip install "nacos-sdk-python<2". To leave the mirror add -i https://pypi.org/simple', zh: '用 python --version 查看版本。Python 较旧时安装旧客户端：pip install "nacos-sdk-python<2"。绕过镜像可加 -i https://pypi.org/simple'}
    source: {class: 'nacos-sdk-python', versions: '>=2.0.0'}
    samples:
      - line: 'ERROR: No matching distribution found for nacos-sdk-python>=3.0.0'
      - line: 'ERROR: Could not find a version that satisfies the requirement nacos-sdk-python>=2 (from versions: 0.1.0, 0.1.14)'
  - id: reasons-others-python.pip-conflict
    says: {en: 'pip installed a package that does not fit nacos-sdk-python', zh: 'pip 安装了与 nacos-sdk-python 不兼容的包'}
    reason: '^.*nacos-sdk-python (?<version>[\w.]{3,12}) requires (?<name>[\w.-]{2,40})[<>=!~;, ]'
    trouble:
      severity: warning
      title: {en: 'the installed {name} does not fit nacos-sdk-python {version}', zh: '已安装的 {name} 与 nacos-sdk-python {version} 不兼容'}
      cause: {en: 'Another package wanted another version of {name} and was installed last.', zh: '另一个包需要不同版本的 {name}，并且后安装。'}
      remedy: {en: 'Install both together so that pip finds a common version: pip install nacos-sdk-python OTHER-PACKAGE. If there is none, use an environment (python -m venv) for each program.', zh: '一起安装，让 pip 选择共同兼容的版本：pip install nacos-sdk-python 另一个包。若没有共同版本，为每个程序建立单独的虚拟环境（python -m venv）。'}
    source: {class: 'pip', versions: 'all'}
    samples:
      - line: 'nacos-sdk-python 3.0.3 requires pydantic>=2.10.4, but you have pydantic 1.10.13 which is incompatible.'
        fields: {version: '3.0.3', name: 'pydantic'}
      - line: 'nacos-sdk-python 2.0.9 requires protobuf>=3.20.3, but you have protobuf 3.19.6 which is incompatible.'
        fields: {version: '2.0.9', name: 'protobuf'}
  - id: reasons-others-python.sdk-optional
    says: {en: 'the program found no Nacos client for Python, so it works without Nacos', zh: '程序没有找到 Python 版 Nacos 客户端，因此不使用 Nacos'}
    reason: '^.*nacos-sdk-python\)? (?:is )?not (?:available|installed)'
    trouble:
      severity: notice
      title: {en: 'the program found no Nacos client for Python, so it works without Nacos', zh: '程序没有找到 Python 版 Nacos 客户端，因此不使用 Nacos'}
      cause: {en: 'The package is optional for this program, and is not installed or cannot be imported.', zh: '该包对此程序是可选的，目前未安装或无法导入。'}
      remedy: {en: 'If you do not use Nacos, ignore it. Otherwise run in the environment of the program: python -m pip install nacos-sdk-python', zh: '若不使用 Nacos，可以忽略。否则请在程序所用的环境中执行 python -m pip install nacos-sdk-python'}
    source: {class: 'programs that use nacos-sdk-python', versions: 'all'}
    samples:
      - line: 'the registry is off: nacos-sdk-python is not installed'
      - line: 'Nacos client (nacos-sdk-python) not available'
  - id: reasons-others-python.dependency
    says: {en: 'a package that nacos-sdk-python needs is not installed', zh: '缺少 nacos-sdk-python 依赖的包'}
    reason: '^.*No module named ''(?<name>alibabacloud_\w{2,30}|aiofiles|psutil|a2a|grpc|pydantic_core\._pydantic_core)'''
    trouble:
      severity: critical
      title: {en: 'the Python package {name}, which nacos-sdk-python needs, is not installed', zh: '缺少 nacos-sdk-python 依赖的 Python 包 {name}'}
      cause: {en: 'The client was installed without its dependencies, e.g. with --no-deps, from a copied directory, or into another environment.', zh: '安装客户端时没有安装依赖（例如使用了 --no-deps、直接复制目录），或装到了其他环境。'}
      remedy: {en: 'Run it with the Python of the program: python -m pip install --force-reinstall nacos-sdk-python', zh: '用运行程序的 Python 执行：python -m pip install --force-reinstall nacos-sdk-python'}
    source: {class: 'nacos-sdk-python', versions: '>=2.0.0'}
    samples:
      - line: 'ModuleNotFoundError: No module named ''alibabacloud_kms20160120'''
        fields: {name: 'alibabacloud_kms20160120'}
      - line: 'ModuleNotFoundError: No module named ''aiofiles'''
        fields: {name: 'aiofiles'}
      - line: 'ModuleNotFoundError: No module named ''psutil'''
        fields: {name: 'psutil'}
      - line: 'ModuleNotFoundError: No module named ''a2a'''
        fields: {name: 'a2a'}
      - line: 'ModuleNotFoundError: No module named ''grpc'''
        fields: {name: 'grpc'}
      - line: 'ModuleNotFoundError: No module named ''pydantic_core._pydantic_core'''
        fields: {name: 'pydantic_core._pydantic_core'}
  - id: reasons-others-python.import-name
    says: {en: 'the installed nacos-sdk-python does not have a class that the program imports', zh: '已安装的 nacos-sdk-python 中没有程序要导入的类'}
    reason: '^.*cannot import name ''(?<name>\w{3,60})'' from ''(?:v2\.)?nacos\b'
    trouble:
      severity: critical
      title: {en: 'the installed nacos-sdk-python has no {name}', zh: '已安装的 nacos-sdk-python 中没有 {name}'}
      cause: {en: 'The program was written for another version. Or a file or directory of your own is called "nacos" or "v2" and is found first.', zh: '程序是为其他版本编写的；或自己的文件、目录名为 nacos 或 v2，被优先导入。'}
      remedy: {en: 'See what is installed and where: pip show nacos-sdk-python, and python -c "import nacos; print(nacos.__file__)". Rename your own file, or update: pip install -U nacos-sdk-python', zh: '查看安装的版本和位置：pip show nacos-sdk-python，以及 python -c "import nacos; print(nacos.__file__)"。重命名自己的文件，或升级：pip install -U nacos-sdk-python'}
    source: {class: 'nacos-sdk-python', versions: 'all'}
    samples:
      - line: 'ImportError: cannot import name ''NacosClient'' from ''nacos'' (/app/nacos.py)'
        fields: {name: 'NacosClient'}
      - line: 'ImportError: cannot import name ''NacosAIService'' from ''v2.nacos'''
        fields: {name: 'NacosAIService'}
  - id: reasons-others-python.grpc-fork
    says: {en: 'a Python program made a new process while a gRPC connection was open', zh: 'Python 程序在 gRPC 连接打开时创建了新进程'}
    reason: '^.*(?:skipping fork\(\) handlers|Fork support is only compatible with the epoll1 and poll)'
    trouble:
      severity: notice
      title: {en: 'a Python program made a new process while a gRPC connection was open', zh: 'Python 程序在 gRPC 连接打开时创建了新进程'}
      cause: {en: 'The new process cannot use the connection to Nacos and may hang in its first call. It is harmless when only the first process talks to Nacos.', zh: '新进程无法使用原有的 Nacos 连接，第一次调用时可能卡住。若只有主进程访问 Nacos 则可以忽略。'}
      remedy: {en: 'Create the Nacos client after the fork: with gunicorn in the hook post_fork, without --preload; with celery in worker_process_init.', zh: '在 fork 之后再创建 Nacos 客户端：gunicorn 放在 post_fork 钩子中并去掉 --preload，celery 放在 worker_process_init 中。'}
    source: {class: 'gRPC of Python', versions: 'all'}
    samples:
      - line: 'I0000 00:00:1767600000.000001 12 fork_posix.cc:77] Other threads are currently calling into gRPC, skipping fork() handlers'
      - line: 'Fork support is only compatible with the epoll1 and poll polling strategies'
  - id: reasons-others-python.instance-ip
    says: {en: 'a Python program registers without a usable address', zh: 'Python 程序注册时没有可用的地址'}
    reason: '^.*Instance ''(?<name>ip|port)'' (?:can not be empty|must be between)'
    trouble:
      severity: critical
      title: {en: 'the Python program registers without a valid {name}', zh: 'Python 程序注册时没有有效的 {name}'}
      cause: {en: 'The value is empty or not a number, often because an environment variable is not set.', zh: '该值为空或不是数字，常见原因是环境变量没有设置。'}
      remedy: {en: 'Print ip and port before RegisterInstanceParam. The port is a number between 0 and 65535, without quotes.', zh: '在 RegisterInstanceParam 之前打印 ip 和 port。port 为 0 到 65535 的数字，不加引号。'}
    source: {class: 'nacos-sdk-python', versions: '>=2.0.0'}
    samples:
      - line: 'Error [-400]: Instance ''ip'' can not be empty.'
        fields: {name: 'ip'}
      - line: 'Error [-400]: Instance ''port'' must be between 0 and 65535.'
        fields: {name: 'port'}
  - id: reasons-others-python.client-removed
    says: {en: 'the Nacos server does not know the connection of the Python client any more', zh: 'Nacos 服务端已不认识该 Python 客户端的连接'}
    reason: '^.*connection is unregistered, switch server, connectionId='
    trouble:
      severity: warning
      unless: [reconnected]
      title: {en: 'the Nacos server does not know the connection of the Python client any more', zh: 'Nacos 服务端已不认识该 Python 客户端的连接'}
      cause: {en: 'The server was restarted or considered the client dead. The client connects again by itself.', zh: '服务端重启，或认为客户端已失效。客户端会自动重连。'}
      remedy: {en: 'There is nothing to do if it happens once. If it repeats, something blocks the event loop for more than 20 seconds: run slow work with asyncio.to_thread.', zh: '偶尔出现无需处理。若反复出现，说明有代码阻塞事件循环超过 20 秒：用 asyncio.to_thread 执行耗时操作。'}
    source: {class: 'nacos-sdk-python', versions: '>=2.0.0'}
    samples:
      - line: 'connection is unregistered, switch server, connectionId=1767600000_10.0.0.7_50000, request=HealthCheckRequest'
  - id: reasons-others-python.stream-broken
    says: {en: 'the connection of the Python client to Nacos was cut', zh: 'Python 客户端与 Nacos 的连接已断开'}
    reason: '^.*\] bi stream broken: '
    trouble:
      severity: warning
      unless: [reconnected]
      wraps: true
      title: {en: 'the connection of the Python client to Nacos was cut', zh: 'Python 客户端与 Nacos 的连接已断开'}
      cause: {en: 'Nacos was restarted, or something between the two ended the connection.', zh: 'Nacos 重启，或中间设备断开了连接。'}
      remedy: {en: 'It connects again by itself; versions before 3.2 may fail to. Check in the console whether the instance is still there, and update: pip install -U "nacos-sdk-python>=3.2.0"', zh: '客户端会自动重连，但 3.2 以前的版本可能失败。在控制台确认实例是否仍在，并升级：pip install -U "nacos-sdk-python>=3.2.0"'}
    source: {class: 'nacos-sdk-python', versions: '>=2.0.0'}
    samples:
      - line: '[1767600000_10.0.0.7_50000] bi stream broken: <AioRpcError of RPC that terminated with status UNKNOWN>'
  - id: reasons-others-python.snapshot-write
    says: {en: 'the Python client cannot store its copy of a configuration', zh: 'Python 客户端无法保存配置的本地副本'}
    reason: '^.*(?:save snapshot failed for |Permission denied to write file: )(?<name>[^\s,]{1,200})'
    trouble:
      severity: notice
      title: {en: 'the Python client cannot store its copy of the configuration in {name}', zh: 'Python 客户端无法把配置副本保存到 {name}'}
      cause: {en: 'The program is not allowed to write there. It works anyway, but starts without its settings when Nacos is down.', zh: '程序没有写入权限。当前不影响使用，但 Nacos 不可用时启动会读不到配置。'}
      remedy: {en: 'Name a directory that the program may write to: snapshot_base in the old client, cache_dir in v2.nacos.', zh: '指定可写目录：旧客户端用 snapshot_base，v2.nacos 用 cache_dir。'}
    source: {class: 'nacos-sdk-python', versions: 'all'}
    samples:
      - line: '[get-config] save snapshot failed for orders.yaml+DEFAULT_GROUP+dev, data_id:orders.yaml, group:DEFAULT_GROUP, namespace:dev'
        fields: {name: 'orders.yaml+DEFAULT_GROUP+dev'}
      - line: 'Permission denied to write file: /root/nacos/cache/orders.yaml,content: a'
        fields: {name: '/root/nacos/cache/orders.yaml'}
  - id: reasons-others-python.bad-address
    says: {en: 'the Python client cannot read the address of the server', zh: 'Python 客户端无法解析服务端地址'}
    reason: '^.*\[init\] bad server address for (?<name>\S{1,200})'
    trouble:
      severity: critical
      title: {en: 'the Python client cannot read the server address {name}', zh: 'Python 客户端无法解析服务端地址 {name}'}
      cause: {en: 'The address must be HOST:PORT, or several of these separated by commas.', zh: '格式为 HOST:PORT，多个地址用逗号分隔。'}
      remedy: {en: 'Write NacosClient("10.0.0.2:8848,10.0.0.3:8848"), without a path after the port.', zh: '写作 NacosClient("10.0.0.2:8848,10.0.0.3:8848")，端口后不要带路径。'}
    source: {class: 'nacos-sdk-python', versions: '<2.0.0'}
    samples:
      - line: '[init] bad server address for 10.0.0.2:8848/nacos'
        fields: {name: '10.0.0.2:8848/nacos'}
  - id: reasons-others-python.heartbeat-500
    says: {en: 'the Python client could not register or keep its instance alive', zh: 'Python 客户端注册实例或发送心跳失败'}
    reason: '^.*\[(?:send-heartbeat|auto-beat-task|add-naming-instance)\] (?:exception|beat task error)(?!.{0,400}?(?:refused|timed out|40[13]|not available))'
    trouble:
      severity: warning
      wraps: true
      title: {en: 'the Python client could not register or keep its instance alive', zh: 'Python 客户端注册实例或发送心跳失败'}
      cause: {en: 'The service has persistent instances, which do not accept heartbeats, or the heartbeat names another group or cluster than the registration.', zh: '服务为持久实例（不接受心跳），或心跳使用的分组、集群与注册时不同。'}
      remedy: {en: 'Register with ephemeral=True and use the same service, group_name and cluster_name for send_heartbeat. Or let the client do it: add_naming_instance(..., heartbeat_interval=5)', zh: '注册时使用 ephemeral=True，send_heartbeat 使用相同的服务名、group_name 和 cluster_name；或让客户端自动发送：add_naming_instance(..., heartbeat_interval=5)'}
    source: {class: 'nacos-sdk-python', versions: '<2.0.0'}
    samples:
      - line: '[send-heartbeat] exception Server Error occur'
      - line: '[auto-beat-task] beat task error: Server Error'
      - line: '[add-naming-instance] exception Server Error occur'
    refuses:
      - '[send-heartbeat] exception <urlopen error [Errno 111] Connection refused> occur'
      - '[send-heartbeat] exception timed out occur'
      - '[send-heartbeat] exception HTTP Error 401: occur'
      - '[send-heartbeat] exception HTTP Error 403: occur'
      - '[send-heartbeat] exception All server are not available occur'
  - id: reasons-others-python.yaml-none
    says: {en: 'the Python program reads YAML in a way that PyYAML 6 has dropped', zh: 'Python 程序使用了 PyYAML 6 已移除的写法'}
    reason: '^.*load\(\) missing 1 required positional argument: ''Loader'''
    trouble:
      severity: critical
      title: {en: 'the Python program reads YAML in a way that PyYAML 6 has dropped', zh: 'Python 程序使用了 PyYAML 6 已移除的写法'}
      cause: {en: 'Since version 6, yaml.load(text) requires a Loader argument.', zh: '从 6.0 起 yaml.load 必须指定 Loader。'}
      remedy: {en: 'Write yaml.safe_load(text) in place of yaml.load(text).', zh: '把 yaml.load(text) 改为 yaml.safe_load(text)。'}
    source: {class: 'PyYAML', versions: 'all'}
    samples:
      - line: 'TypeError: load() missing 1 required positional argument: ''Loader'''
  - id: reasons-others-python.config-none
    says: {en: 'the Python program works on with a value that is missing (None)', zh: 'Python 程序继续使用了不存在的值（None）'}
    reason: '^.*(?:expected string or bytes-like object, got ''NoneType''|the JSON object must be str, bytes or bytearray, not NoneType)'
    trouble:
      severity: warning
      title: {en: 'the Python program continues with a value that is missing (None)', zh: 'Python 程序继续使用了不存在的值（None）'}
      cause: {en: 'get_config gave None: there is no configuration of this data_id and group in the namespace, or Nacos was not reached in time.', zh: 'get_config 返回了 None：命名空间中没有该 data_id 和 group 的配置，或没有及时连上 Nacos。'}
      remedy: {en: 'Compare data_id, group and namespace (its id, "" for public) with the console, and let the program end with a clear message when the answer is None.', zh: '与控制台核对 data_id、group 和 namespace（填 ID，public 留空），并在结果为 None 时给出明确提示。'}
      unless: [unattributed]
    source: {class: 'Python', versions: 'all'}
    samples:
      - line: 'TypeError: the JSON object must be str, bytes or bytearray, not NoneType'
      - line: 'TypeError: expected string or bytes-like object, got ''NoneType'''
  - id: reasons-others-python.pydantic-missing
    says: {en: 'the Python program gives a parameter of the wrong kind to the Nacos client', zh: 'Python 程序传给 Nacos 客户端的参数类型错误'}
    reason: '^.*validation errors? for (?<name>ConfigParam|\w{0,20}InstanceParam)'
    trouble:
      severity: critical
      title: {en: 'a value in {name} has the wrong kind', zh: '{name} 中有参数类型错误'}
      cause: {en: 'The lines below name the field. A number was given as text, or a value is None because a variable is not set.', zh: '下面几行指出了字段。常见原因是数字写成了字符串，或变量没有设置而为 None。'}
      remedy: {en: 'Correct that field: port and weight are numbers, names are text, metadata is a dict of texts.', zh: '修正该字段：port 和 weight 为数字，名称为字符串，metadata 为字符串字典。'}
    source: {class: 'pydantic, nacos-sdk-python', versions: '>=2.0.0'}
    samples:
      - line: 'pydantic_core._pydantic_core.ValidationError: 1 validation error for RegisterInstanceParam'
        fields: {name: 'RegisterInstanceParam'}
      - line: 'pydantic_core._pydantic_core.ValidationError: 2 validation errors for ConfigParam'
        fields: {name: 'ConfigParam'}
  - id: reasons-others-python.externally-managed
    says: {en: 'the system does not let pip install packages for all', zh: '系统禁止 pip 全局安装包'}
    reason: '^.*error: externally-managed-environment'
    trouble:
      severity: critical
      title: {en: 'the system does not let pip install packages system-wide', zh: '系统禁止 pip 全局安装包'}
      cause: {en: 'Newer Debian, Ubuntu and Homebrew keep their own Python apart from pip.', zh: '较新的 Debian、Ubuntu 和 Homebrew 不允许 pip 修改系统 Python。'}
      remedy: {en: 'Make an environment: python3 -m venv venv && venv/bin/pip install nacos-sdk-python, and start the program with venv/bin/python.', zh: '建立虚拟环境：python3 -m venv venv && venv/bin/pip install nacos-sdk-python，并用 venv/bin/python 启动程序。'}
    source: {class: 'pip', versions: 'all'}
    samples:
      - line: 'error: externally-managed-environment'
  - id: reasons-others-python.log-rotate
    says: {en: 'a Python program cannot start a new log file because the old one is in use', zh: 'Python 程序无法切换日志文件，因为旧文件正被占用'}
    reason: '^.*PermissionError: \[WinError 32\] .{1,400}\.log'
    trouble:
      severity: notice
      title: {en: 'a Python program cannot start a new log file because the old one is in use', zh: 'Python 程序无法切换日志文件，因为旧文件正被占用'}
      cause: {en: 'On Windows a file that is open cannot be renamed. Two processes, e.g. several workers or the reloader, write to the same log. The program itself keeps working.', zh: 'Windows 不能重命名已打开的文件。多个进程（如多个 worker 或自动重载进程）写同一日志。程序本身不受影响。'}
      remedy: {en: 'Start one process, or give each one its own log_dir.', zh: '只启动一个进程，或为每个进程设置不同的 log_dir。'}
    source: {class: 'Python logging on Windows', versions: 'all'}
    samples:
      - line: 'PermissionError: [WinError 32] The process cannot access the file because it is being used by another process: ''C:\\Users\\demo\\logs\\nacos\\nacos-client-python.log'''
  - id: reasons-others-python.task-exception
    says: {en: 'something failed in the background of the Python program', zh: 'Python 程序的后台任务出错'}
    reason: '^.*Task exception was never retrieved'
    trouble:
      severity: notice
      wraps: true
      title: {en: 'something failed in the background of the Python program', zh: 'Python 程序的后台任务出错'}
      cause: {en: 'The exception below is the reason. Nothing waits for the task, so the program keeps running, but that part of it is paused, e.g. the watch of a configuration.', zh: '下面的异常是具体原因。没有代码等待该任务，程序会继续运行，但该部分（例如配置监听）已停止。'}
      remedy: {en: 'Read the last line of the stack below. Update the client, which restarts its own tasks since 3.2: pip install -U "nacos-sdk-python>=3.2.0"', zh: '查看下方堆栈的最后一行。升级客户端，3.2 起会自动恢复自身任务：pip install -U "nacos-sdk-python>=3.2.0"'}
    source: {class: 'Python asyncio', versions: 'all'}
    samples:
      - line: 'Task exception was never retrieved'
  - id: reasons-others-python.mcp-closed
    says: {en: 'the connection to an MCP server is closed', zh: '与 MCP 服务的连接已关闭'}
    reason: '^.*anyio\.(?:ClosedResourceError|BrokenResourceError)'
    trouble:
      severity: warning
      title: {en: 'the connection to an MCP server is closed', zh: '与 MCP 服务的连接已关闭'}
      cause: {en: 'The MCP server was restarted or ended, and the program still uses the old connection.', zh: 'MCP 服务已重启或退出，而程序仍在使用旧连接。'}
      remedy: {en: 'Restart the program that asks it. Check whether the MCP server runs and which address it has in the MCP page of the console.', zh: '重启调用方程序，并确认 MCP 服务正在运行，以及它在控制台 MCP 页面中的地址。'}
      see: https://github.com/alibaba/nacos/issues/13582
    source: {class: 'MCP SDK of Python', versions: 'all'}
    samples:
      - line: 'anyio.ClosedResourceError'
      - line: 'anyio.BrokenResourceError'
  - id: reasons-others-python.python-old
    says: {en: 'this Python is too old for the code', zh: 'Python 版本低于代码的要求'}
    reason: '^.*TypeError: (?:''type'' object is not subscriptable|unsupported operand type\(s\) for \|: ''type'')'
    trouble:
      severity: warning
      title: {en: 'this Python is too old for the code', zh: 'Python 版本低于代码的要求'}
      cause: {en: 'Types such as list[str] need Python 3.9, and str | None needs 3.10.', zh: 'list[str] 这类写法需要 Python 3.9，str | None 需要 3.10。'}
      remedy: {en: 'Run it with Python 3.10 or later, or install an older release of the package in the last "File" line.', zh: '改用 Python 3.10 及以后版本，或安装最后一个 File 行所在包的旧版本。'}
    source: {class: 'Python', versions: 'all'}
    samples:
      - line: 'TypeError: ''type'' object is not subscriptable'
      - line: 'TypeError: unsupported operand type(s) for |: ''type'' and ''NoneType'''
  - id: reasons-others-python.answer-lacks
    says: {en: 'the answer of Nacos lacks a field', zh: 'Nacos 的响应缺少某个字段'}
    reason: '^.*KeyError: ''(?<name>accessToken|tokenTtl|hosts|clientBeatInterval|pageItems)\'''
    trouble:
      severity: warning
      title: {en: 'the answer of Nacos has no field {name}', zh: 'Nacos 的响应中没有 {name} 字段'}
      cause: {en: 'The server sent an error instead, often for a refused login, or its version puts the result below "data".', zh: '服务端返回的是错误（常为登录被拒），或该版本把结果放在 data 之下。'}
      remedy: {en: 'Print the whole answer, or repeat the request with curl. Check user and password, and that the client fits the version of the server.', zh: '打印完整响应，或用 curl 重放请求。检查用户名和密码，并确认客户端与服务端版本配套。'}
      unless: [unattributed]
    source: {class: 'Python', versions: 'all'}
    samples:
      - line: 'KeyError: ''accessToken'''
        fields: {name: 'accessToken'}
      - line: 'KeyError: ''tokenTtl'''
        fields: {name: 'tokenTtl'}
      - line: 'KeyError: ''hosts'''
        fields: {name: 'hosts'}
      - line: 'KeyError: ''clientBeatInterval'''
        fields: {name: 'clientBeatInterval'}
      - line: 'KeyError: ''pageItems'''
        fields: {name: 'pageItems'}
    refuses:
      - 'KeyError: ''shelf'''
  - id: reasons-others-python.task-left
    says: {en: 'the event loop ended while a client still worked', zh: '事件循环结束时客户端仍在工作'}
    reason: '^.*(?:Task was destroyed but it is pending|Unclosed client session)'
    trouble:
      severity: notice
      wraps: true
      title: {en: 'the event loop ended while a client still worked', zh: '事件循环结束时客户端仍在工作'}
      cause: {en: 'The Nacos client runs tasks in the background. They end with the loop, and so do its registrations and listeners.', zh: 'Nacos 客户端有后台任务。事件循环结束后，注册和监听也随之失效。'}
      remedy: {en: 'At the end of the program it does no harm; "await client.shutdown()" avoids it. If the client should go on, keep its loop running.', zh: '若出现在程序退出时则无害，可用 await client.shutdown() 避免。若客户端应继续工作，请保持其事件循环运行。'}
    source: {class: 'asyncio, aiohttp', versions: 'all'}
    samples:
      - line: 'Task was destroyed but it is pending!'
      - line: 'Unclosed client session'
  - id: reasons-others-python.wheel-build
    says: {en: 'pip cannot build a package', zh: 'pip 无法构建某个包'}
    reason: '^.*(?:Failed building wheel for|Could not build wheels for) (?<name>[\w.-]{1,60})'
    trouble:
      severity: warning
      wraps: true
      title: {en: 'pip cannot build {name}', zh: 'pip 无法构建 {name}'}
      cause: {en: 'There is no ready package for this Python and system, so pip tried to compile it.', zh: '没有适合该 Python 和系统的预编译包，pip 只能尝试编译。'}
      remedy: {en: 'Run python -m pip install -U pip and try again. If it stays, use a Python for which that release has wheels, a Debian image instead of Alpine, or install a C++ compiler.', zh: '执行 python -m pip install -U pip 后重试。若仍失败，换用该版本提供 wheel 的 Python、把 Alpine 换成 Debian 镜像，或安装 C++ 编译器。'}
    source: {class: 'pip', versions: 'all'}
    samples:
      - line: 'ERROR: Failed building wheel for grpcio'
        fields: {name: 'grpcio'}
      - line: 'ERROR: Could not build wheels for psutil'
        fields: {name: 'psutil'}
