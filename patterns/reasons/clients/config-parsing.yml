# Programs outside Java that misread a configuration or run without it.
patterns:
  - id: reasons-others-settings.viper-type
    says: {en: 'the Go program does not know in which form its configuration is written', zh: 'Go 程序不知道配置的格式'}
    reason: '^.*Unsupported Config Type \"(?<name>\w{0,20})\"'
    trouble:
      severity: critical
      title: {en: 'the Go program does not know the format of its configuration', zh: 'Go 程序不知道配置的格式'}
      cause: {en: 'viper detects the format from the extension of a file, and text from Nacos has none.', zh: 'viper 按文件后缀判断格式，而从 Nacos 读取的文本没有后缀。'}
      remedy: {en: 'Call viper.SetConfigType("yaml") before viper.ReadConfig(strings.NewReader(content)).', zh: '在 viper.ReadConfig(strings.NewReader(content)) 之前调用 viper.SetConfigType("yaml")。'}
    source: {class: 'viper', versions: 'all'}
    samples:
      - line: 'panic: Unsupported Config Type ""'
        fields: {name: ''}
      - line: 'Unsupported Config Type "txt"'
        fields: {name: 'txt'}
  - id: reasons-others-settings.viper-remote
    says: {en: 'viper does not read this kind of server by itself', zh: 'viper 不支持该远程配置类型'}
    reason: '^.*Unsupported Remote Provider Type \"(?<name>\w{1,20})\"'
    trouble:
      severity: critical
      title: {en: 'viper does not read from "{name}" by itself', zh: 'viper 本身不支持从 {name} 读取配置'}
      cause: {en: 'It knows etcd, consul, firestore and nats only.', zh: '它只支持 etcd、consul、firestore 和 nats。'}
      remedy: {en: 'Read with config_client.GetConfig of nacos-sdk-go and hand the text to viper.ReadConfig, or import a package that adds nacos to viper.', zh: '用 nacos-sdk-go 的 GetConfig 读取文本再交给 viper.ReadConfig，或导入为 viper 增加 nacos 支持的包。'}
    source: {class: 'viper', versions: 'all'}
    samples:
      - line: 'panic: Unsupported Remote Provider Type "nacos"'
        fields: {name: 'nacos'}
  - id: reasons-others-settings.viper-file
    says: {en: 'the Go program does not find its own configuration file', zh: 'Go 程序找不到自身的配置文件'}
    reason: '^.*Config File \"(?<name>[^\"]{1,100})\" Not Found in \"'
    trouble:
      severity: critical
      title: {en: 'the Go program does not find its configuration file "{name}"', zh: 'Go 程序找不到配置文件 {name}'}
      cause: {en: 'The line names the directories in which it looked, seen from where the program was started. It usually contains the address of Nacos.', zh: '该行给出了查找的目录（相对于启动目录）。Nacos 地址通常写在这个文件中。'}
      remedy: {en: 'Start the program in the directory of the file, copy the file into the image, or give AddConfigPath a full path.', zh: '在该文件所在目录启动程序、把文件复制到镜像中，或在 AddConfigPath 中使用绝对路径。'}
    source: {class: 'viper', versions: 'all'}
    samples:
      - line: 'panic: Config File "config" Not Found in "[/app /app/config]"'
        fields: {name: 'config'}
  - id: reasons-others-settings.kratos-format
    says: {en: 'Kratos cannot read a configuration because its name has no ending', zh: 'Kratos 无法解析没有后缀的配置'}
    reason: '^.*unsupported key: (?<name>\S{1,200}) format:'
    trouble:
      severity: critical
      title: {en: 'Kratos cannot read the configuration {name}: it does not know its format', zh: 'Kratos 无法解析配置 {name}：不知道其格式'}
      cause: {en: 'Kratos detects the format from the extension of the dataId.', zh: 'Kratos 根据 dataId 的后缀判断格式。'}
      remedy: {en: 'Name the configuration with .yaml or .json at its end in Nacos, and the same name in config.WithDataID.', zh: '在 Nacos 中使用以 .yaml 或 .json 结尾的 dataId，并在 config.WithDataID 中填写相同名称。'}
    source: {class: 'Kratos', versions: 'all'}
    samples:
      - line: 'panic: unsupported key: orders format: '
        fields: {name: 'orders'}
  - id: reasons-others-settings.go-zero-field
    says: {en: 'go-zero misses a setting', zh: 'go-zero 缺少某个配置项'}
    reason: '^.*field \"(?<name>[\w.\[\]]{1,100})\" is not set'
    trouble:
      severity: critical
      title: {en: 'go-zero lacks the setting "{name}"', zh: 'go-zero 缺少配置项 {name}'}
      cause: {en: 'The file or the configuration from Nacos does not have it, or it has another indent.', zh: '配置文件或 Nacos 配置中没有该项，或缩进层级不对。'}
      remedy: {en: 'Add it, or mark the field as optional in the Go struct: json:",optional". When the text comes from Nacos, print it first to see whether anything was read.', zh: '补上该项，或在 Go 结构体中标记为可选：json:",optional"。若内容来自 Nacos，先打印确认是否读到。'}
    source: {class: 'go-zero', versions: 'all'}
    samples:
      - line: 'error: config file etc/user.yaml, field "Target" is not set'
        fields: {name: 'Target'}
      - line: 'field "RestConf.Port" is not set'
        fields: {name: 'RestConf.Port'}
      - line: 'error: field "Mysql.DataSource" is not set'
        fields: {name: 'Mysql.DataSource'}
  - id: reasons-others-settings.json-type
    says: {en: 'a value in a configuration has another kind than the Go program wants', zh: '配置中的值与 Go 程序要求的类型不一致'}
    reason: '^.*json: cannot unmarshal (?<state>\w{3,10}) into Go (?:struct field (?<name>\S{1,200}) of type|value of type)'
    trouble:
      severity: critical
      title: {en: 'a value has the wrong type for the Go program ({state})', zh: '值的类型与 Go 程序要求的不一致（{state}）'}
      cause: {en: 'The line names the field after "struct field", and the expected type after "of type". Often a number is in quotes.', zh: 'struct field 后是字段名，of type 后是需要的类型。常见原因是数字加了引号。'}
      remedy: {en: 'Correct the value in the console of Nacos: numbers and true or false without quotes.', zh: '在 Nacos 控制台修正该值：数字和 true、false 不加引号。'}
    source: {class: 'Go', versions: 'all'}
    samples:
      - line: 'json: cannot unmarshal string into Go struct field Config.port of type int'
        fields: {state: 'string', name: 'Config.port'}
      - line: 'json: cannot unmarshal array into Go value of type main.Config'
        fields: {state: 'array'}
  - id: reasons-others-settings.yaml-type
    says: {en: 'a value in a YAML text has another kind than the Go program wants', zh: 'YAML 中的值与 Go 程序要求的类型不一致'}
    reason: '^.*cannot unmarshal !!\w{2,10} (?:`.{0,200}? )?into '
    trouble:
      severity: critical
      title: {en: 'a value in a YAML text has the wrong type for the Go program', zh: 'YAML 中的值与 Go 程序要求的类型不一致'}
      cause: {en: 'The line names the position, the value and the expected type. Line 1 means that the whole text is not YAML: an error message or plain text was read.', zh: '该行给出了行号、内容和需要的类型。若为第 1 行，说明整个文本不是 YAML，可能读到了错误信息。'}
      remedy: {en: 'Correct that line in the console of Nacos. Indent with spaces, not tabs, and put a space after each colon.', zh: '在 Nacos 控制台修正该行。缩进使用空格而不是制表符，冒号后要有空格。'}
    source: {class: 'Go, gopkg.in/yaml', versions: 'all'}
    samples:
      - line: '  line 1: cannot unmarshal !!str `config ...` into main.Config'
      - line: '  line 7: cannot unmarshal !!seq into string'
  - id: reasons-others-settings.host-empty
    says: {en: 'a Go program connects to an empty address', zh: 'Go 程序连接的地址为空'}
    reason: '^.*dial tcp :(?<port>\d{1,5}): '
    trouble:
      severity: critical
      title: {en: 'the Go program has no host for port {port}: the setting is empty', zh: 'Go 程序的 {port} 端口没有对应主机：配置为空'}
      cause: {en: 'The configuration with the address was not read from Nacos, or its fields have other names than those in the program.', zh: '没有从 Nacos 读到包含地址的配置，或字段名与程序不一致。'}
      remedy: {en: 'Print the configuration after reading it. Check DataId, Group and NamespaceId, and the names in the struct (mapstructure, yaml or json).', zh: '读取后打印配置内容，检查 DataId、Group、NamespaceId，以及结构体标签（mapstructure、yaml、json）中的字段名。'}
    source: {class: 'Go', versions: 'all'}
    samples:
      - line: 'failed to initialize database, got error dial tcp :3306: connect: connection refused'
        fields: {port: '3306'}
      - line: 'dial tcp :6379: connectex: No connection could be made because the target machine actively refused it.'
        fields: {port: '6379'}
  - id: reasons-others-settings.address-missing
    says: {en: 'the Go program connects to an empty address', zh: 'Go 程序连接的地址为空'}
    reason: '^.*(?:dial tcp: missing address|received empty target in Build\(\))'
    trouble:
      severity: critical
      title: {en: 'the Go program connects to an empty address', zh: 'Go 程序连接的地址为空'}
      cause: {en: 'The setting with the address is empty, usually because the configuration was not read from Nacos.', zh: '地址配置为空，多因没有从 Nacos 读到配置。'}
      remedy: {en: 'Print the configuration after reading it, and compare DataId, Group and NamespaceId with the console.', zh: '读取后打印配置内容，并与控制台核对 DataId、Group 和 NamespaceId。'}
    source: {class: 'Go, gRPC', versions: 'all'}
    samples:
      - line: 'dial tcp: missing address'
      - line: 'rpc error: code = Unavailable desc = passthrough: received empty target in Build()'
  - id: reasons-others-settings.index-range
    says: {en: 'a Go program ended because it took an element of an empty list', zh: 'Go 程序读取空列表的元素而退出'}
    reason: '^.*runtime error: index out of range \[(?<name>\d{1,6})\] with length 0'
    trouble:
      severity: critical
      title: {en: 'the Go program ended because it took an element of an empty list', zh: 'Go 程序读取空列表的元素而退出'}
      cause: {en: 'It takes the first instance of a service for which Nacos has none.', zh: '读取某服务的第一个实例，而 Nacos 中没有实例。'}
      remedy: {en: 'The first line of your own code below "goroutine" shows where it failed. Check len(list) there, and whether the service has healthy instances in the console.', zh: '“goroutine” 下面第一行自己的代码就是出错位置。在那里检查 len(list)，并在控制台确认服务有健康实例。'}
      unless: [unattributed]
    source: {class: 'Go', versions: 'all'}
    samples:
      - line: 'panic: runtime error: index out of range [0] with length 0'
        fields: {name: '0'}
  - id: reasons-others-settings.go-deadlock
    says: {en: 'the Go program ended because all its parts wait for each other', zh: 'Go 程序因所有协程互相等待而退出'}
    reason: '^.*all goroutines are asleep - deadlock!'
    trouble:
      severity: critical
      title: {en: 'the Go program ended because all its parts wait for each other', zh: 'Go 程序因所有协程互相等待而退出'}
      cause: {en: 'main waits for a channel or a WaitGroup that nobody serves any more, e.g. after a client was closed.', zh: 'main 在等待无人写入的 channel 或 WaitGroup，例如客户端关闭之后。'}
      remedy: {en: 'The first lines below "goroutine 1" show where it failed. A program that only listens to Nacos stays alive when main waits for a signal (signal.Notify).', zh: '“goroutine 1” 下面的前几行指出了位置。只监听 Nacos 的程序可在 main 中等待信号（signal.Notify）以保持运行。'}
    source: {class: 'Go', versions: 'all'}
    samples:
      - line: 'fatal error: all goroutines are asleep - deadlock!'
    refuses:
      - 'goroutine 1 [select (no cases)]:'
  - id: reasons-others-settings.dotnet-null
    says: {en: 'a .NET application works on without a setting', zh: '.NET 应用缺少某个配置值'}
    reason: '^.*(?:Value cannot be null\. \(Parameter ''(?<name>connectionString|uriString|configuration)''\)|The ConnectionString property has not been initialized)'
    trouble:
      severity: critical
      title: {en: 'the .NET application has no connection string or address: the setting is empty', zh: '.NET 应用的连接字符串或地址为空'}
      cause: {en: 'The configuration from Nacos was not read, or the key has another name there.', zh: '没有读到 Nacos 配置，或配置中的键名不同。'}
      remedy: {en: 'Look for a warning about the dataId before this line. Set Optional to false in "Listeners", so that the application logs at its start when a configuration is missing.', zh: '查看该行之前关于 dataId 的告警。在 Listeners 中把 Optional 设为 false，缺少配置时启动即报错。'}
    source: {class: '.NET', versions: 'all'}
    samples:
      - line: 'System.ArgumentNullException: Value cannot be null. (Parameter ''connectionString'')'
        fields: {name: 'connectionString'}
      - line: 'System.ArgumentNullException: Value cannot be null. (Parameter ''uriString'')'
        fields: {name: 'uriString'}
      - line: 'System.ArgumentNullException: Value cannot be null. (Parameter ''configuration'')'
        fields: {name: 'configuration'}
      - line: 'System.InvalidOperationException: The ConnectionString property has not been initialized.'
  - id: reasons-others-settings.python-http-login
    says: {en: 'the server refuses the Python program: it has no valid login', zh: '服务端拒绝了 Python 程序：没有有效的登录信息'}
    reason: '^.*(?:HTTPError: |exception )HTTP Error 401\b'
    trouble:
      severity: warning
      title: {en: 'the server refuses the Python program: it has no valid login', zh: '服务端拒绝了 Python 程序：没有有效的登录信息'}
      cause: {en: 'Username and password are missing or wrong, or a proxy in front of Nacos wants its own login.', zh: '没有填写用户名密码或填写错误，也可能 Nacos 前的代理要求认证。'}
      remedy: {en: 'Give the client username and password that work in the console.', zh: '为客户端设置能登录控制台的 username 和 password。'}
    source: {class: 'Python', versions: 'all'}
    samples:
      - line: 'urllib.error.HTTPError: HTTP Error 401: Unauthorized'
      - line: '[do-pulling] exception HTTP Error 401:  occur, return empty list'
  - id: reasons-others-settings.python-http-gone
    says: {en: 'the server does not have the page that a Python program asks for', zh: '服务端没有 Python 程序请求的接口或内容'}
    reason: '^.*(?:HTTPError: |exception )HTTP Error (?<status>404|410|501)\b'
    trouble:
      severity: warning
      title: {en: 'the server answers the Python program with {status}: it does not have what was asked for', zh: '服务端对 Python 程序返回 {status}：没有请求的内容'}
      cause: {en: '404 may be a configuration that does not exist or a wrong context path. Nacos 3.2 and later also gives all three statuses, because it has no API v1 for "import nacos".', zh: '404 可能是配置不存在或上下文路径错误；三者也可能来自 3.2 及以后版本的 Nacos，已没有 import nacos 需要的 v1 接口。'}
      remedy: {en: 'Compare the dataId with the console. With a server of 3.x run pip install -U nacos-sdk-python and use "from v2.nacos import ...".', zh: '与控制台核对 dataId。服务端为 3.x 时执行 pip install -U nacos-sdk-python，并使用 from v2.nacos import ...。'}
      unless: [unattributed]
    source: {class: 'Python, nacos-sdk-python < 2', versions: 'all'}
    samples:
      - line: 'urllib.error.HTTPError: HTTP Error 404: '
        fields: {status: '404'}
      - line: 'urllib.error.HTTPError: HTTP Error 410: Gone'
        fields: {status: '410'}
      - line: '[do-pulling] exception HTTP Error 501:  occur, return empty list, waiting for recovery'
        fields: {status: '501'}
  - id: reasons-others-settings.python-http-error
    says: {en: 'the server refuses a request of a Python program', zh: '服务端拒绝了 Python 程序的请求'}
    reason: '^.*(?:HTTPError: |exception )HTTP Error (?<status>400|500|503)\b'
    trouble:
      severity: warning
      title: {en: 'the server answers the Python program with {status}', zh: '服务端对 Python 程序返回 {status}'}
      cause: {en: '400: a name, address or port is empty or not allowed. 500: often a wrong namespace, or the other kind of instance. 503: the server is starting.', zh: '400 表示名称、地址或端口为空或不合法；500 常见为命名空间错误或实例类型不符；503 表示服务端正在启动。'}
      remedy: {en: 'Print the parameters before the call and compare them with the console. For 500 look into logs/nacos.log of the server.', zh: '调用前打印参数并与控制台核对。500 时查看服务端的 logs/nacos.log。'}
      unless: [unattributed]
    source: {class: 'Python', versions: 'all'}
    samples:
      - line: 'urllib.error.HTTPError: HTTP Error 400: '
        fields: {status: '400'}
      - line: 'urllib.error.HTTPError: HTTP Error 500: '
        fields: {status: '500'}
      - line: '[do-pulling] exception HTTP Error 503:  occur, return empty list'
        fields: {status: '503'}
  - id: reasons-others-settings.micro-none
    says: {en: 'go-micro finds no instance of a service', zh: 'go-micro 找不到服务的实例'}
    reason: '^.*\"id\":\"go\.micro\.client\".{0,100}?\"detail\":\"(?:service (?<name>[\w.-]{1,150}): not found|none available)'
    trouble:
      severity: warning
      topics: [nacos]
      title: {en: 'go-micro finds no instance of the service that it calls', zh: 'go-micro 找不到所调用服务的实例'}
      cause: {en: 'It looks in another registry than the one in which the service registered: without an option go-micro uses mdns. Or name, group or namespace differ.', zh: '双方使用的注册中心不同（不设置时 go-micro 使用 mdns），或服务名、分组、命名空间不一致。'}
      remedy: {en: 'Give both programs the same registry: micro.Registry(nacos.NewRegistry(...)), and compare the name with the console.', zh: '双方使用相同的注册中心：micro.Registry(nacos.NewRegistry(...))，并与控制台核对服务名。'}
    source: {class: 'go-micro', versions: 'all'}
    samples:
      - line: '{"id":"go.micro.client","code":500,"detail":"service orders: not found","status":"Internal Server Error"}'
        fields: {name: 'orders'}
      - line: '{"id":"go.micro.client","code":500,"detail":"none available","status":"Internal Server Error"}'
  - id: reasons-others-settings.glibc
    says: {en: 'a program was built for a newer Linux than the one on this host', zh: '程序需要比本机更新的 Linux 系统库'}
    reason: '^.*version `GLIBC(?:XX)?_(?<version>[\d.]{3,8})'' not found \(required by (?!\S{0,200}rocksdb)'
    trouble:
      severity: critical
      title: {en: 'a program needs glibc {version}, which this system does not have', zh: '程序需要 glibc {version}，本系统没有'}
      cause: {en: 'It was built on a newer Linux. CentOS 7 has glibc 2.17.', zh: '程序在较新的 Linux 上编译。CentOS 7 的 glibc 为 2.17。'}
      remedy: {en: 'Take a build with "musl" in its name (r-nacos has one), build it with CGO_ENABLED=0 (Go), or run it in a container.', zh: '使用名称中带 musl 的版本（r-nacos 提供），Go 程序用 CGO_ENABLED=0 编译，或在容器中运行。'}
    source: {class: 'Linux', versions: 'all'}
    samples:
      - line: './rnacos: /lib64/libc.so.6: version `GLIBC_2.28'' not found (required by ./rnacos)'
        fields: {version: '2.28'}
      - line: '/lib64/libstdc++.so.6: version `GLIBCXX_3.4.21'' not found (required by node)'
        fields: {version: '3.4.21'}
    refuses:
      - '/lib64/libc.so.6: version `GLIBC_2.28'' not found (required by /tmp/librocksdbjni1.so)'
  - id: reasons-others-settings.v1-v2-mixed
    says: {en: 'the Go program mixes versions 1 and 2 of the Nacos client', zh: 'Go 程序混用了 Nacos 客户端 1.x 和 2.x'}
    reason: '^.*nacos-sdk-go/common/constant\"\.\w{4,20}\) as .{0,60}?nacos-sdk-go/v2/common/constant'
    trouble:
      severity: critical
      topics: [nacos]
      title: {en: 'the Go program mixes versions 1 and 2 of the Nacos client', zh: 'Go 程序混用了 Nacos 客户端 1.x 和 2.x'}
      cause: {en: 'Some imports have "/v2" after nacos-sdk-go and others do not. To Go these are different packages.', zh: '部分 import 的 nacos-sdk-go 后有 /v2，部分没有，Go 会视为不同的包。'}
      remedy: {en: 'Write /v2 in all of them: github.com/nacos-group/nacos-sdk-go/v2/common/constant, .../v2/clients and .../v2/vo. Then go mod tidy.', zh: '全部加上 /v2：github.com/nacos-group/nacos-sdk-go/v2/common/constant、.../v2/clients 和 .../v2/vo，然后执行 go mod tidy。'}
    source: {class: 'nacos-sdk-go', versions: 'all'}
    samples:
      - line: 'cannot use sc (variable of type []"github.com/nacos-group/nacos-sdk-go/common/constant".ServerConfig) as []"github.com/nacos-group/nacos-sdk-go/v2/common/constant".ServerConfig value in struct literal'
  - id: reasons-others-settings.client-old-names
    says: {en: 'the Go program uses a function that its version of the Nacos client does not have', zh: 'Go 程序使用了当前版本 Nacos 客户端没有的函数'}
    reason: '^.*undefined: (?<name>clients\.New\w{4,30}|constant\.(?:New|With)\w{3,40})'
    trouble:
      severity: critical
      title: {en: 'the installed nacos-sdk-go does not have {name}', zh: '已安装的 nacos-sdk-go 没有 {name}'}
      cause: {en: 'The version in go.mod is older than the code wants, or the wrong package is imported.', zh: 'go.mod 中的版本比代码需要的旧，或导入了错误的包。'}
      remedy: {en: 'Run: go get github.com/nacos-group/nacos-sdk-go/v2@latest and write "/v2" in the imports.', zh: '执行 go get github.com/nacos-group/nacos-sdk-go/v2@latest，并在 import 中加上 /v2。'}
    source: {class: 'nacos-sdk-go', versions: 'all'}
    samples:
      - line: './main.go:20:24: undefined: clients.NewNamingClient'
        fields: {name: 'clients.NewNamingClient'}
      - line: './main.go:15:3: undefined: constant.WithNamespaceId'
        fields: {name: 'constant.WithNamespaceId'}
      - line: './main.go:14:17: undefined: constant.NewTLSConfig'
        fields: {name: 'constant.NewTLSConfig'}
  - id: reasons-others-settings.udp
    says: {en: 'the client gets no pushes of changed services, so it learns of changes some seconds later', zh: '客户端无法接收服务变更推送，变更会延迟数秒生效'}
    reason: '^.*failed to start udp server after trying'
    harmless: true
    trouble:
      severity: notice
      title: {en: 'the client gets no pushes of changed services, so it learns of changes some seconds later', zh: '客户端无法接收服务变更推送，变更会延迟数秒生效'}
      cause: {en: 'Clients of 1.x open a UDP port for them, and the system did not give one. It asks for the list regularly anyway.', zh: '1.x 客户端需要打开 UDP 端口接收推送，而系统没有分配。客户端仍会定时拉取列表。'}
      remedy: {en: 'There is nothing to do. A client of 2.x needs no such port.', zh: '无需处理。2.x 客户端不需要该端口。'}
    source: {class: 'clients of Nacos 1.x', versions: 'all'}
    samples:
      - line: 'failed to start udp server after trying 3 times.'
  - id: reasons-others-settings.udp-closed
    says: {en: 'the Go client was closed; this message is harmless', zh: 'Go 客户端已关闭，可以忽略'}
    reason: '^.*failed to read UDP msg because of .{1,100}?use of closed network connection'
    trouble:
      severity: info
      title: {en: 'the Go client was closed; this message is harmless', zh: 'Go 客户端已关闭，可以忽略'}
      cause: {en: 'It still waited for pushes while it was shut down.', zh: '关闭时它仍在等待推送。'}
      remedy: {en: 'There is nothing to do.', zh: '无需处理。'}
    source: {class: 'nacos-sdk-go 1.x', versions: 'all'}
    samples:
      - line: 'failed to read UDP msg because of read udp4 0.0.0.0:55555: use of closed network connection'
  - id: reasons-others-settings.preface
    says: {en: 'something took the gRPC connection and closed it at once', zh: 'gRPC 连接被接受后立即关闭'}
    reason: '^.*connection closed before server preface received'
    trouble:
      severity: warning
      title: {en: 'something accepted the gRPC connection and closed it at once', zh: 'gRPC 连接被接受后立即关闭'}
      cause: {en: 'A load balancer or Docker accepts the port without a server behind it, the port wants TLS, or it is not the gRPC port.', zh: '负载均衡或 Docker 接受了连接但后面没有服务、端口要求 TLS，或不是 gRPC 端口。'}
      remedy: {en: 'Check on the server which process listens: ss -ltnp | grep 9848. Give the client the main port (8848).', zh: '在服务端执行 ss -ltnp | grep 9848 查看监听者。客户端填写主端口（8848）。'}
    source: {class: 'grpc-go', versions: 'all'}
    samples:
      - line: 'rpc error: code = Unavailable desc = connection closed before server preface received'
