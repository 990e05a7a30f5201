# Python programs and nacos-sdk-python.
patterns:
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
  - id: reasons-about-clients.use-nacos-empty
    says: {en: 'the client found no healthy instance of the service', zh: '客户端没有找到该服务的健康实例'}
    reason: '^.*(?:EmptyHealthyInstanceError|Error: not found instance)'
    trouble:
      severity: critical
      topics: [nacos]
      title: {en: 'the client found no healthy instance of the service', zh: '客户端没有找到该服务的健康实例'}
      cause: {en: 'Nothing is registered under that name in this namespace and group, or all instances are unhealthy because nobody sends heartbeats for them.', zh: '该命名空间和分组下没有以此名称注册的实例，或因无人发送心跳而全部不健康。'}
      remedy: {en: 'Look for the service in the console and compare namespace (its id), group and spelling. With use_nacos the provider has to call client.instance.heartbeat, or register with ephemeral=False.', zh: '在控制台查找该服务，核对命名空间 ID、分组和拼写。使用 use_nacos 时，提供方需要调用 client.instance.heartbeat，或以 ephemeral=False 注册。'}
      see: https://use-nacos.pages.dev/api/exception.html
    source: {class: 'use-nacos, nacos_rust_client', versions: 'all'}
    samples:
      - line: 'use_nacos.exception.EmptyHealthyInstanceError: No healthy instance found'
      - line: 'Error: not found instance'
  - id: reasons-about-clients.use-nacos-response
    before: [reasons-about-clients.cpp-uncaught]
    says: {en: 'Nacos refuses a request of use_nacos', zh: 'Nacos 拒绝了 use_nacos 的请求'}
    reason: '^.*Request to Nacos API failed: (?<name>[^\n]{1,160})'
    trouble:
      severity: critical
      topics: [nacos]
      wraps: true
      title: {en: 'Nacos refuses a request of use_nacos: {name}', zh: 'Nacos 拒绝了 use_nacos 的请求：{name}'}
      cause: {en: 'The words after the colon are the answer of the server. "config data not exist" is a wrong dataId, group or namespace, "user not found" or "unknown user" a wrong login.', zh: '冒号后是服务端的返回内容。config data not exist 表示 dataId、group 或命名空间错误；user not found、unknown user 表示登录信息错误。'}
      remedy: {en: 'Compare NacosClient(server_addr, namespace_id, username, password) with the console; the namespace is its id, not its name.', zh: '对照控制台检查 NacosClient 的 server_addr、namespace_id、username、password；命名空间填 ID 而不是名称。'}
      see: https://use-nacos.pages.dev/api/exception.html
    source: {class: 'use-nacos', versions: 'all'}
    samples:
      - line: 'use_nacos.exception.HTTPResponseError: Request to Nacos API failed: Bad Request'
        fields: {name: 'Bad Request'}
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
      remedy: {en: 'Create the client with its login: NacosClient("nacos.example:8848", namespace="ID", username="...", password="***"). In the console give the role of the user the permission for the namespace.', zh: '创建客户端时填写登录信息：NacosClient("nacos.example:8848", namespace="ID", username="...", password="***")。在控制台为用户的角色添加该命名空间的权限。'}
    source: {class: 'nacos-sdk-python', versions: '<2.0.0'}
    samples:
      - line: '[get-config] no right for data_id:orders.yaml, group:DEFAULT_GROUP, namespace:dev'
        fields: {name: 'orders.yaml'}
  - id: reasons-others-python.callback
    says: {en: 'the Python program listens to Nacos without a function that takes the news', zh: 'Python 程序监听 Nacos 时没有传入回调函数'}
    reason: '^.*(?:A callback function is needed|subscribe_?[cC]allback is required|config listener can not be null)'
    trouble:
      severity: critical
      topics: [nacos]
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
      remedy: {en: 'Switch TLS on at the server with {setting:remote.server.rpc.tls.enableTls}=true, a certificate and a key.', zh: '在服务端设置 {setting:remote.server.rpc.tls.enableTls}=true 并配置证书和私钥。'}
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
      topics: [nacos]
      title: {en: 'the program found no Nacos client for Python, so it works without Nacos', zh: '程序没有找到 Python 版 Nacos 客户端，因此不使用 Nacos'}
      cause: {en: 'The package is optional for this program, and is not installed or cannot be imported.', zh: '该包对此程序是可选的，目前未安装或无法导入。'}
      remedy: {en: 'If you do not use Nacos, ignore it. Otherwise run in the environment of the program: python -m pip install nacos-sdk-python', zh: '若不使用 Nacos，可以忽略。否则请在程序所用的环境中执行 python -m pip install nacos-sdk-python'}
    source: {class: 'programs that use nacos-sdk-python', versions: 'all'}
    samples:
      - line: 'the registry is off: nacos-sdk-python is not installed'
      - line: 'Nacos client (nacos-sdk-python) not available'
  - id: reasons-others-python.dependency
    before: [reasons-work.python-module]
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
    before: [reasons-work.python-module]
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
      topics: [nacos]
      unless: [reconnected]
      title: {en: 'the Nacos server does not know the connection of the Python client any more', zh: 'Nacos 服务端已不认识该 Python 客户端的连接'}
      cause: {en: 'The server was restarted or considered the client dead. The client connects again by itself.', zh: '服务端重启，或认为客户端已失效。客户端会自动重连。'}
      remedy: {en: 'There is nothing to do if it happens once. If it repeats, something blocks the event loop for more than 20 seconds: run slow work with asyncio.to_thread.', zh: '偶尔出现无需处理。若反复出现，说明有代码阻塞事件循环超过 20 秒：用 asyncio.to_thread 执行耗时操作。'}
    source: {class: 'nacos-sdk-python', versions: '>=2.0.0'}
    samples:
      - line: 'connection is unregistered, switch server, connectionId=1767600000_10.0.0.7_50000, request=HealthCheckRequest'
  - id: reasons-others-python.stream-broken
    before: [reasons-others-python.heartbeat-500]
    says: {en: 'the connection of the Python client to Nacos was cut', zh: 'Python 客户端与 Nacos 的连接已断开'}
    reason: '^.*\] bi stream broken: '
    trouble:
      severity: warning
      topics: [nacos]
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
      topics: [host]
      title: {en: 'the Python client cannot read the server address {name}', zh: 'Python 客户端无法解析服务端地址 {name}'}
      cause: {en: 'The address must be host:port, or several of these separated by commas.', zh: '格式为 host:port，多个地址用逗号分隔。'}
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
      topics: [nacos]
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
    before: [reasons-others-python.answer-lacks]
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
      topics: [nacos]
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
  - id: reasons-others.python-package
    before: [reasons-others.refused, reasons-work.python-module]
    says: {en: 'the Python program does not find the Nacos client that it imports', zh: 'Python 程序找不到要导入的 Nacos 客户端'}
    reason: '^.*(?:No module named ''(?:nacos|v2|v2\.nacos)''|module ''nacos'' has no attribute ''NacosClient'')'
    trouble:
      severity: critical
      topics: [nacos]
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
    before: [reasons-others.refused]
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
    before: [reasons-others.refused, reasons-work.python-module]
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
    before: [reasons-others.refused]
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
    before: [reasons-others.refused]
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
    before: [reasons-others.refused]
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
    before: [reasons-others.refused]
    says: {en: 'the Python client cannot log in to Nacos', zh: 'Python 客户端无法登录 Nacos'}
    reason: '^.*get access token failed(?!.{0,2000}(?:Too many open files|No space left on device|OutOfMemoryError))'
    trouble:
      severity: warning
      topics: [nacos]
      title: {en: 'the Python client cannot log in to Nacos', zh: 'Python 客户端无法登录 Nacos'}
      cause: {en: 'Username or password may be wrong, the server does not answer, or the address is not its main port, e.g. the console (8080 in 3.x).', zh: '可能是用户名或密码错误、服务端没有响应，或地址不是其主端口，如写成了控制台端口（3.x 为 8080）。'}
      remedy: {en: 'Try from {this-host}: curl -X POST "http://HOST:8848{path:login}" -d "username=USER&password=***". Without an answer, check address and port. If it is refused, correct the login. If it works, give the client the same values and bypass HTTP_PROXY. If it answers 404, the server has another context path: some versions of this client always log in below /nacos, so go back to that path or update the client.', zh: '在{this-host}执行 curl -X POST "http://HOST:8848{path:login}" -d "username=USER&password=***"。无响应则检查地址和端口；被拒绝则修正账号密码；若成功，在客户端使用相同的值，并绕过 HTTP_PROXY。若返回 404，说明服务端改了 context path：该客户端的部分版本固定在 /nacos 下登录，请改回 /nacos 或升级客户端。'}
      see: https://github.com/nacos-group/nacos-sdk-python/issues/241
    source: {class: 'nacos-sdk-python', versions: '>=2.0.0'}
    samples:
      - line: 'v2.nacos.common.nacos_exception.NacosException: Error [500]: get access token failed'
    refuses:
      - 'v2.nacos.common.nacos_exception.NacosException: Error [500]: get access token failed: Too many open files'
      - 'v2.nacos.common.nacos_exception.NacosException: Error [500]: get access token failed: No space left on device'
      - 'v2.nacos.common.nacos_exception.NacosException: Error [500]: get access token failed: java.lang.OutOfMemoryError: Java heap space'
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
  - id: reasons-work.python-pickle
    before: [reasons-work.python-module]
    says: {en: 'Python cannot hand its objects to a new process', zh: 'Python 无法把对象传给新进程'}
    reason: '^.*(?:(?:cannot|[Cc]an''t) pickle ''?_?thread\.(?:RLock|lock)|Can''t (?:pickle|get) local object)'
    trouble:
      severity: critical
      title: {en: 'Python cannot hand its objects to a new process', zh: 'Python 无法把对象传给新进程'}
      cause: {en: 'Old versions of nacos-sdk-python watch configurations (add_config_watcher) in a process of their own. On macOS and Windows that process gets a copy of the client, and its locks cannot be copied. That is a bug of the SDK.', zh: '旧版 nacos-sdk-python 在单独的进程中监听配置（add_config_watcher）。macOS 和 Windows 上该进程需要复制客户端，而其中的锁无法复制。这是 SDK 的缺陷。'}
      remedy: {en: 'Upgrade nacos-sdk-python: version 2 and later need no such process. On macOS you can also call multiprocessing.set_start_method("fork") first. If you start processes yourself, create the client inside each of them.', zh: '升级 nacos-sdk-python：2 及以上版本不再需要该进程。macOS 上也可以先调用 multiprocessing.set_start_method("fork")。若进程是你自己创建的，请在各进程内部创建客户端。'}
      unless: [unattributed]
      see: https://github.com/nacos-group/nacos-sdk-python/issues/124
    source: {class: 'nacos-sdk-python', versions: 'all'}
    samples:
      - line: 'shop: cannot pickle ''_thread.RLock'' object'
      - line: 'AttributeError: Can''t pickle local object ''watch.<locals>.changed'''
      - line: 'AttributeError: Can''t get local object ''watch.<locals>.changed'''
      - line: 'TypeError: can''t pickle _thread.lock objects'
  - id: reasons-work.python-loop
    says: {en: 'Python has no event loop in the thread that uses the client', zh: '使用客户端的 Python 线程中没有事件循环'}
    reason: '^.*There is no current event loop in thread'
    trouble:
      severity: warning
      title: {en: 'Python has no event loop in the thread that uses the client', zh: '使用客户端的 Python 线程中没有事件循环'}
      cause: {en: 'nacos-sdk-python 2 and later is built on asyncio, and a new thread has no event loop.', zh: 'nacos-sdk-python 2 及以上基于 asyncio，而新线程默认没有事件循环。'}
      remedy: {en: 'Create and use the client inside one async function, and start that with asyncio.run() in this thread.', zh: '在同一个 async 函数中创建并使用客户端，并在该线程中用 asyncio.run() 启动它。'}
    source: {class: 'asyncio', versions: 'all'}
    samples:
      - line: 'RuntimeError: There is no current event loop in thread ''shop-1''.'
  - id: reasons-work.python-import
    before: [reasons-work.dotnet-not-found]
    says: {en: 'Python fails while it imports the Nacos client', zh: 'Python 导入 Nacos 客户端时失败'}
    reason: '^.*-packages[/\\](?:v2[/\\])?nacos[/\\][\w/\\]{1,120}\.py", line \d{1,7}, in <module>'
    trouble:
      severity: notice
      topics: [nacos]
      wraps: true
      title: {en: 'Python fails while it imports the Nacos client', zh: 'Python 导入 Nacos 客户端时失败'}
      cause: {en: 'A package that nacos-sdk-python needs is missing, or was installed in a newer version that does not fit, such as protobuf, grpcio, pydantic or a2a-sdk.', zh: 'nacos-sdk-python 依赖的包缺失，或安装了不兼容的新版本，例如 protobuf、grpcio、pydantic 或 a2a-sdk。'}
      remedy: {en: 'The last lines of the traceback name the package. Run pip check, then upgrade nacos-sdk-python, or pin that package to the version from the time of its release (3.0.4 needs a2a-sdk below 1.0).', zh: 'traceback 的最后几行会指出是哪个包。执行 pip check，然后升级 nacos-sdk-python，或把该包固定为其发布时的版本（3.0.4 需要低于 1.0 的 a2a-sdk）。'}
      see: https://github.com/nacos-group/nacos-sdk-python/issues/321
    source: {class: 'nacos-sdk-python', versions: 'all'}
    samples:
      - line: '  File "/srv/shop/lib/site-packages/v2/nacos/naming/shelf.py", line 3, in <module>'
  - id: reasons-work.python-module
    says: {en: 'Python cannot import a module', zh: 'Python 无法导入某个模块'}
    reason: '^.*(?:No module named|cannot import name ''\w{1,100}'' from) ''(?<name>[\w.]{1,200})'''
    trouble:
      severity: warning
      title: {en: 'Python cannot import what it needs from {name}', zh: 'Python 无法从 {name} 导入所需内容'}
      cause: {en: 'Its package is not installed for this interpreter, or has a version that does not fit the code that imports it.', zh: '当前解释器中没有安装对应的包，或其版本与导入它的代码不匹配。'}
      remedy: {en: 'Run python -m pip check with the same interpreter, and install the package that is missing. If it is there, pin it to the version from the time when nacos-sdk-python, or whatever imports it, was released, or upgrade both.', zh: '用同一个解释器执行 python -m pip check，并安装缺失的包。若已安装，请把它固定为 nacos-sdk-python（或导入它的库）发布时的版本，或同时升级两者。'}
    source: {class: 'Python', versions: 'all'}
    samples:
      - line: 'ModuleNotFoundError: No module named ''shelf.rows'''
        fields: {name: 'shelf.rows'}
      - line: 'ImportError: cannot import name ''Row'' from ''shelf'''
        fields: {name: 'shelf'}
