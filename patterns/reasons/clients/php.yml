# PHP programs: Hyperf, webman, Laravel and Guzzle.
patterns:
  - id: reasons-about-clients.webman-failed
    before: [reasons-about-clients.use-nacos-response]
    says: {en: 'webman-nacos does not reach Nacos or is refused', zh: 'webman-nacos 无法访问 Nacos 或被拒绝'}
    reason: '^.*Na(?:cos|ocs) (?:instance (?:register|delete)|listener) failed: \[(?<status>\d{1,3})\]'
    trouble:
      severity: critical
      topics: [nacos]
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
      topics: [nacos]
      title: {en: 'Nacos refuses a request of the PHP client: {name}', zh: 'Nacos 拒绝了 PHP 客户端的请求：{name}'}
      cause: {en: '"没有权限" is a missing permission (403), "无法找到资源" a configuration that is not there (404), "服务器内部错误" an error of the server (500).', zh: '“没有权限”对应 403，“无法找到资源”对应 404（配置不存在），“服务器内部错误”对应 500。'}
      remedy: {en: 'For 404 compare dataId, group and the id of the namespace with the console. This old client cannot log in, so for 403 take another, such as workbunny/webman-nacos or hyperf/nacos.', zh: '404 时对照控制台检查 dataId、group 和命名空间 ID。该旧客户端不支持登录，403 时请改用 workbunny/webman-nacos 或 hyperf/nacos。'}
    source: {class: 'nacos-sdk-php', versions: 'all'}
    samples:
      - line: 'PHP Fatal error:  Uncaught alibaba\nacos\exception\ResponseCodeErrorException: 没有权限 in /app/vendor/alibaba/nacos/src/nacos/request/Request.php:61'
        fields: {name: '没有权限'}
  - id: reasons-others-php.heartbeat-answer
    says: {en: 'Hyperf sends heartbeats for a service that takes none', zh: 'Hyperf 向不接受心跳的服务发送心跳'}
    reason: '^.*The nacos heartbeat failed, caused by (?=.{0,60}Syntax error)'
    trouble:
      severity: warning
      title: {en: 'Hyperf sends heartbeats for a service that does not accept them', zh: 'Hyperf 向不接受心跳的服务发送心跳'}
      cause: {en: 'Nacos answered with a plain sentence, not with JSON. Usually the service has persistent instances, which need no heartbeats, and old versions of Hyperf send them anyway.', zh: 'Nacos 返回的是文本而不是 JSON。多因服务为持久实例（不需要心跳），而旧版 Hyperf 仍然发送。'}
      remedy: {en: 'Set ''ephemeral'' => true in drivers.nacos of config/autoload/services.php, delete the old service in the console and start again. Or update: composer update hyperf/service-governance-nacos -W', zh: '在 config/autoload/services.php 的 drivers.nacos 中设置 ''ephemeral'' => true，在控制台删除旧服务后重启；或升级：composer update hyperf/service-governance-nacos -W'}
      see: https://github.com/hyperf/hyperf/pull/5438
    source: {class: 'Hyperf', versions: 'all'}
    samples:
      - line: '[ERROR] The nacos heartbeat failed, caused by JsonException: Syntax error in /app/vendor/hyperf/codec/src/Json.php:49'
      - line: 'The nacos heartbeat failed, caused by Hyperf\Codec\Exception\InvalidArgumentException: Syntax error'
  - id: reasons-others-php.heartbeat
    before: [reasons-others-php.config-read]
    says: {en: 'Hyperf could not send a heartbeat to Nacos', zh: 'Hyperf 向 Nacos 发送心跳失败'}
    reason: '^.*(?:The nacos heartbeat failed, caused by |Instance (?<name>[\w.:-]{3,80}) heartbeat failed!)'
    trouble:
      severity: warning
      topics: [nacos]
      unless: [reconnected]
      wraps: true
      title: {en: 'Hyperf could not send a heartbeat to Nacos', zh: 'Hyperf 向 Nacos 发送心跳失败'}
      cause: {en: 'The reason comes after the words "caused by" or below. Without heartbeats the instance becomes unhealthy after 15 seconds and vanishes after 30.', zh: '原因在 caused by 之后或下面几行。没有心跳时，实例 15 秒后变为不健康，30 秒后被删除。'}
      remedy: {en: 'Try from the host of the program: curl -i http://HOST:8848/nacos/. Then check group_name, namespace_id and ephemeral in drivers.nacos of services.php.', zh: '在程序所在主机测试 curl -i http://HOST:8848/nacos/，再检查 services.php 中 drivers.nacos 的 group_name、namespace_id 和 ephemeral。'}
    source: {class: 'Hyperf', versions: 'all'}
    samples:
      - line: 'The nacos heartbeat failed, caused by GuzzleHttp\Exception\ConnectException'
      - line: 'Instance 10.0.0.7:9502 heartbeat failed! caused: errCode: 500'
        fields: {name: '10.0.0.7:9502'}
  - id: reasons-others-php.config-read
    says: {en: 'Hyperf did not get a configuration from Nacos', zh: 'Hyperf 没有从 Nacos 读到配置'}
    reason: '^.*The config of (?<name>\S{1,100}) read failed from Nacos'
    trouble:
      severity: warning
      topics: [nacos]
      wraps: true
      title: {en: 'Hyperf did not get the configuration "{name}" from Nacos', zh: 'Hyperf 没有从 Nacos 读到配置 {name}'}
      cause: {en: 'There is none with the data_id and group that are at this name, or tenant (the id of the namespace) or login are wrong.', zh: '该名称对应的 data_id 和 group 在 Nacos 中不存在，或 tenant（命名空间 ID）、登录信息错误。'}
      remedy: {en: 'Check listener_config in drivers.nacos of config/autoload/config_center.php and compare data_id, group and tenant with the console.', zh: '查看 config/autoload/config_center.php 中 drivers.nacos 的 listener_config，并与控制台核对 data_id、group 和 tenant。'}
      see: https://github.com/Double-Jin/jin-microservices/issues/2
    source: {class: 'Hyperf', versions: 'all'}
    samples:
      - line: 'The config of nacos_config read failed from Nacos.'
        fields: {name: 'nacos_config'}
      - line: '[ERROR] The config of nacos_config.data read failed from Nacos.'
        fields: {name: 'nacos_config.data'}
  - id: reasons-others-php.no-node
    says: {en: 'Hyperf finds no instance of the service that it calls', zh: 'Hyperf 找不到所调用服务的实例'}
    reason: '^.*Cannot select any node from load balancer'
    trouble:
      severity: warning
      topics: [nacos]
      title: {en: 'Hyperf finds no instance of the service that it calls', zh: 'Hyperf 找不到所调用服务的实例'}
      cause: {en: 'The list from Nacos is empty or was not read yet: another name, group or namespace, or no healthy instance.', zh: '从 Nacos 得到的列表为空或还没有读到：服务名、分组、命名空间不一致，或没有健康实例。'}
      remedy: {en: 'Compare "name" of the consumer in services.php with the service in the console, and group_name and namespace_id in drivers.nacos on both sides.', zh: '将 services.php 中消费者的 name 与控制台中的服务名核对，并统一双方 drivers.nacos 的 group_name 和 namespace_id。'}
    source: {class: 'Hyperf', versions: 'all'}
    samples:
      - line: 'Hyperf\LoadBalancer\Exception\NoNodesAvailableException: Cannot select any node from load balancer.'
      - line: 'Cannot select any node from load balancer.'
  - id: reasons-others-php.register
    before: [reasons-others-php.config-sync]
    says: {en: 'Hyperf could not register its services in Nacos', zh: 'Hyperf 无法把服务注册到 Nacos'}
    reason: '^.*(?:Cannot register service, connect service center failed|Failed to create nacos \w{7,8} [^,]{1,200}, {1,3}(?:!|$)|Failed to get nacos service )'
    trouble:
      severity: warning
      topics: [nacos]
      wraps: true
      title: {en: 'Hyperf could not register its services in Nacos', zh: 'Hyperf 无法把服务注册到 Nacos'}
      cause: {en: 'The lines below have the answer of Nacos or the error of the network. Hyperf tries ten times and then keeps running without being registered.', zh: '下面几行有 Nacos 的响应或网络错误。Hyperf 重试十次后会在未注册的状态下继续运行。'}
      remedy: {en: 'Check host, port, username, password and namespace_id in drivers.nacos of config/autoload/services.php. From its host: curl -i http://HOST:8848/nacos/', zh: '检查 config/autoload/services.php 中 drivers.nacos 的 host、port、namespace_id、username 和 password，并在该主机测试 curl -i http://HOST:8848/nacos/'}
    source: {class: 'Hyperf', versions: 'all'}
    samples:
      - line: 'Cannot register service, connect service center failed, re-register after 1 seconds.'
      - line: 'Failed to create nacos service OrderService ,  !'
      - line: 'Failed to create nacos instance 10.0.0.7:9502! for OrderService , '
      - line: 'Failed to get nacos service OrderService!'
  - id: reasons-others-php.registry-missing
    says: {en: 'Hyperf does not know where to find the service that it calls', zh: 'Hyperf 不知道从哪里查找所调用的服务'}
    reason: '^.*(?:Config of registry or nodes missing|Invalid protocol of registry (?:\S{1,40}))'
    trouble:
      severity: critical
      title: {en: 'Hyperf does not know where to find the service that it calls', zh: 'Hyperf 不知道从哪里查找所调用的服务'}
      cause: {en: 'The consumer in services.php names neither a registry nor fixed nodes, or the package for Nacos is not installed.', zh: 'services.php 的消费者没有配置 registry 或 nodes，或没有安装 Nacos 组件。'}
      remedy: {en: 'Run: composer require hyperf/service-governance-nacos. In the consumer write ''registry'' => [''protocol'' => ''nacos'', ''address'' => ''http://nacos.example:8848''].', zh: '执行 composer require hyperf/service-governance-nacos，并在消费者中写 ''registry'' => [''protocol'' => ''nacos'', ''address'' => ''http://nacos.example:8848'']。'}
    source: {class: 'Hyperf', versions: 'all'}
    samples:
      - line: 'InvalidArgumentException: Config of registry or nodes missing.'
      - line: 'InvalidArgumentException: Invalid protocol of registry nacos'
  - id: reasons-others-php.grpc-off
    before: [reasons-others-php.grpc-closed]
    says: {en: 'the gRPC settings of Hyperf for Nacos do not fit together', zh: 'Hyperf 中 Nacos 的 gRPC 配置不完整'}
    reason: '^.*(?:GRPC module is disable, please set|nacos grpc driver only support ephemeral)'
    trouble:
      severity: critical
      topics: [nacos]
      title: {en: 'the gRPC settings of Hyperf for Nacos do not fit together', zh: 'Hyperf 中 Nacos 的 gRPC 配置不完整'}
      cause: {en: '"module is disable": gRPC is used but not switched on. "only support ephemeral": persistent instances cannot be registered that way.', zh: 'module is disable 表示使用了 gRPC 但没有启用；only support ephemeral 表示 gRPC 方式不能注册持久实例。'}
      remedy: {en: 'Set ''grpc'' => [''enable'' => true, ''heartbeat'' => 10] and ''ephemeral'' => true in the settings of the nacos driver.', zh: '在 nacos 驱动配置中设置 ''grpc'' => [''enable'' => true, ''heartbeat'' => 10] 和 ''ephemeral'' => true。'}
    source: {class: 'Hyperf', versions: '>=3.0'}
    samples:
      - line: 'GRPC module is disable, please set `nacos.default.grpc.enable = true`.'
      - line: 'nacos grpc driver only support ephemeral.'
  - id: reasons-others-php.config-client
    says: {en: 'Hyperf has no address of Nacos for its configuration center', zh: 'Hyperf 的配置中心没有配置 Nacos 地址'}
    reason: '^.*The config ''config_center\.drivers\.nacos\.client'' is missing'
    trouble:
      severity: critical
      topics: [nacos]
      title: {en: 'Hyperf has no address of Nacos for its configuration center', zh: 'Hyperf 的配置中心没有配置 Nacos 地址'}
      cause: {en: 'The entry "client" is missing in config/autoload/config_center.php.', zh: 'config/autoload/config_center.php 中缺少 client 一项。'}
      remedy: {en: 'Write there, in drivers.nacos: ''client'' => [''uri'' => '''', ''host'' => ''nacos.example'', ''port'' => 8848, ''username'' => ''...'', ''password'' => ''***''].', zh: '在 drivers.nacos 中加入 ''client'' => [''uri'' => '''', ''host'' => ''nacos.example'', ''port'' => 8848, ''username'' => ''...'', ''password'' => ''***'']。'}
    source: {class: 'Hyperf', versions: 'all'}
    samples:
      - line: 'The config ''config_center.drivers.nacos.client'' is missing.'
  - id: reasons-others-php.guzzle-refused
    says: {en: 'Nacos refuses a request of a PHP program', zh: 'Nacos 拒绝了 PHP 程序的请求'}
    reason: '^.*(?:Client|Server) error: `[A-Z]{3,7} \S{0,300}/nacos/\S{1,1000}` resulted in a `(?<status>\d{3}) '
    trouble:
      severity: warning
      topics: [nacos]
      title: {en: 'Nacos answers the PHP program with {status}', zh: 'Nacos 对 PHP 程序返回 {status}'}
      cause: {en: 'What the server said is in the line below. 403: login missing or lacks permission. 404: no such configuration, or Nacos 3.2 and later, which has no API v1. 500: often a wrong namespace or the other kind of instance.', zh: '下一行是服务端的说明。403 表示未登录或没有权限；404 表示配置不存在，或服务端为没有 v1 接口的 3.2 及以后版本；500 常见为命名空间错误或实例类型不符。'}
      remedy: {en: 'Check username, password and namespace (its id) in the settings of the program, and compare group and name with the console.', zh: '检查程序配置中的用户名、密码和命名空间（填 ID），并与控制台核对分组和名称。'}
    source: {class: 'Guzzle', versions: 'all'}
    samples:
      - line: 'Client error: `GET http://10.0.0.2:8848/nacos/v1/cs/configs?dataId=orders` resulted in a `403 Forbidden` response:'
        fields: {status: '403'}
      - line: 'GuzzleHttp\Exception\ServerException: Server error: `PUT http://10.0.0.2:8848/nacos/v1/ns/instance/beat?serviceName=orders` resulted in a `500 Internal Server Error` response:'
        fields: {status: '500'}
  - id: reasons-others-php.webman-setting
    says: {en: 'the settings of webman-nacos are not filled in', zh: 'webman-nacos 的配置没有填写完整'}
    reason: '^.*(?:Channel config (?<name>\w{1,40}) is invalid|\{your_\w{4,20}\})'
    trouble:
      severity: critical
      title: {en: 'the settings of webman-nacos are not filled in', zh: 'webman-nacos 的配置没有填写完整'}
      cause: {en: 'The file still has the example values, such as your_service_name, or names a channel that channel.php does not have.', zh: '配置文件仍是示例值（如 your_service_name），或使用了 channel.php 中不存在的通道。'}
      remedy: {en: 'Fill in channel.php, registrars.php and listeners.php below config/plugin/workbunny/webman-nacos/, or remove the entries that you do not need.', zh: '填写 config/plugin/workbunny/webman-nacos/ 下的 channel.php、registrars.php 和 listeners.php，或删除不需要的条目。'}
    source: {class: 'webman-nacos', versions: 'all'}
    samples:
      - line: 'Workbunny\WebmanNacos\Exception\NacosException: Channel config prod is invalid.'
        fields: {name: 'prod'}
      - line: 'Param ''serviceName'' is illegal: {your_service_name}'
  - id: reasons-others-php.class-missing
    says: {en: 'a PHP class that the program needs is not installed', zh: 'PHP 程序缺少所需的类'}
    reason: '^.*Class \"?(?<name>(?:Hyperf|Workbunny|Nacos|GuzzleHttp)\\[\w\\]{2,150})\"? not found'
    trouble:
      severity: critical
      title: {en: 'the PHP class {name} is not installed', zh: '没有安装 PHP 类 {name}'}
      cause: {en: 'Its package is missing, or the list of classes is old.', zh: '缺少对应的包，或类映射没有更新。'}
      remedy: {en: 'For Nacos with Hyperf run: composer require hyperf/nacos hyperf/config-nacos hyperf/service-governance-nacos, with webman composer require workbunny/webman-nacos. Then composer dump-autoload -o', zh: 'Hyperf 使用 Nacos 时执行 composer require hyperf/nacos hyperf/config-nacos hyperf/service-governance-nacos，webman 执行 composer require workbunny/webman-nacos，然后执行 composer dump-autoload -o'}
    source: {class: 'Composer', versions: 'all'}
    samples:
      - line: 'PHP Fatal error: Uncaught Error: Class "Hyperf\ServiceGovernanceNacos\NacosDriver" not found in /app/vendor/x.php:10'
        fields: {name: 'Hyperf\ServiceGovernanceNacos\NacosDriver'}
      - line: 'Class "Workbunny\WebmanNacos\Client" not found'
        fields: {name: 'Workbunny\WebmanNacos\Client'}
      - line: 'Class ''x''; Class Nacos\NacosConfig not found'
        fields: {name: 'Nacos\NacosConfig'}
      - line: 'Class "GuzzleHttp\Client" not found'
        fields: {name: 'GuzzleHttp\Client'}
  - id: reasons-others-php.swoole-missing
    says: {en: 'PHP lacks an extension that the program needs', zh: 'PHP 缺少程序所需的扩展'}
    reason: '^.*(?:Call to undefined function (?:swoole_\w{2,40}|pcntl_\w{2,30}|posix_\w{2,30})|Class \"Swoole\\[\w\\]{2,60}\" not found|requires? (?:PHP extension )?ext-(?:swoole|pcntl|grpc|protobuf))'
    trouble:
      severity: critical
      title: {en: 'PHP lacks an extension that the program needs', zh: 'PHP 缺少程序所需的扩展'}
      cause: {en: 'swoole, pcntl, posix and the like are not part of plain PHP, and pcntl does not exist on Windows.', zh: 'swoole、pcntl、posix 等不是 PHP 默认扩展，pcntl 也不支持 Windows。'}
      remedy: {en: 'See php -m. Install with pecl install swoole, in Docker docker-php-ext-install pcntl posix, or use the image hyperf/hyperf.', zh: '用 php -m 查看。安装：pecl install swoole，Docker 中执行 docker-php-ext-install pcntl posix，或直接使用 hyperf/hyperf 镜像。'}
    source: {class: 'PHP', versions: 'all'}
    samples:
      - line: 'PHP Fatal error: Uncaught Error: Call to undefined function swoole_cpu_num() in /app/config/server.php:10'
      - line: 'Call to undefined function pcntl_signal()'
      - line: 'Call to undefined function posix_getpid()'
      - line: 'Class "Swoole\Coroutine" not found'
      - line: 'hyperf/engine v2.10.0 requires ext-swoole >=5.0 -> it is missing from your system.'
      - line: 'workerman requires ext-pcntl * -> it is missing from your system'
      - line: 'grpc/grpc requires ext-grpc * -> it is missing'
      - line: 'google/protobuf requires PHP extension ext-protobuf * but it is missing'
  - id: reasons-others-php.config-sync
    says: {en: 'the processes of Hyperf could not hand the configuration to each other', zh: 'Hyperf 进程间同步配置失败'}
    reason: '^.*Configuration synchronization failed\. Please restart the server'
    trouble:
      severity: warning
      wraps: true
      title: {en: 'the processes of Hyperf could not hand the configuration to each other', zh: 'Hyperf 进程间同步配置失败'}
      cause: {en: 'The process that reads Nacos runs, but the workers keep the old settings.', zh: '读取 Nacos 的进程正常，但工作进程仍使用旧配置。'}
      remedy: {en: 'Restart the program. If it repeats, the configuration is probably very large: keep less in it, or set ''mode'' => Mode::COROUTINE in config_center.php, in which each worker reads by itself.', zh: '重启程序。若反复出现，可能是配置过大：减小配置，或在 config_center.php 中把 mode 设为 Mode::COROUTINE，让每个工作进程自行读取。'}
    source: {class: 'Hyperf', versions: 'all'}
    samples:
      - line: 'Configuration synchronization failed. Please restart the server.'
  - id: reasons-others-php.grpc-closed
    says: {en: 'Hyperf has no gRPC connection to Nacos', zh: 'Hyperf 没有连上 Nacos 的 gRPC 端口'}
    reason: '^.*(?:http2 client send request failed caused by closed connection|HttpClientException: Client no connection)'
    trouble:
      severity: warning
      topics: [nacos]
      unless: [reconnected]
      title: {en: 'Hyperf has no gRPC connection to Nacos', zh: 'Hyperf 没有连上 Nacos 的 gRPC 端口'}
      cause: {en: 'Port 9848 (main port + 1000) does not answer from here, or Nacos was restarted.', zh: '本机无法访问 9848 端口（主端口 + 1000），或 Nacos 刚刚重启。'}
      remedy: {en: 'From the host of the program: nc -vz HOST 9848 (main port + 1000). If the port cannot be opened, set ''grpc'' => [''enable'' => false]. If it happens after a restart of Nacos and stays, run composer update hyperf/nacos -W.', zh: '在程序所在主机执行 nc -vz HOST 9848。无法开放该端口时设置 ''grpc'' => [''enable'' => false]。Nacos 重启后持续出现时执行 composer update hyperf/nacos -W。'}
      see: https://github.com/hyperf/hyperf/issues/6750
    source: {class: 'Hyperf', versions: '>=3.0'}
    samples:
      - line: 'Hyperf\Http2Client\Exception\ClientClosedException: http2 client send request failed caused by closed connection. in /app/vendor/hyperf/http2-client/src/Client.php:86'
      - line: '[WARNING] Hyperf\Engine\Exception\HttpClientException: Client no connection in /app/vendor/hyperf/engine/src/Http/V2/Client.php:57'
  - id: reasons-others-php.grpc-idle
    says: {en: 'Hyperf got no answer over gRPC from Nacos in time', zh: 'Hyperf 没有及时收到 Nacos 的 gRPC 响应'}
    reason: '^.*Http2Client\\Exception\\TimeoutException: Recv timeout'
    trouble:
      severity: notice
      topics: [nacos]
      title: {en: 'Hyperf got no answer over gRPC from Nacos in time', zh: 'Hyperf 没有及时收到 Nacos 的 gRPC 响应'}
      cause: {en: 'When the program only registers services and watches no configuration, version 3.1 says this all the time; then it is harmless.', zh: '若程序只注册服务、没有监听配置，3.1 版本会反复输出该信息，可以忽略。'}
      remedy: {en: 'Check in the console whether the service is there and healthy. If it is not, try nc -vz HOST 9848 (main port + 1000) from the host of the program.', zh: '在控制台确认服务是否存在且健康。若不正常，在程序所在主机执行 nc -vz HOST 9848（主端口 + 1000）。'}
      see: https://github.com/hyperf/hyperf/pull/7708
    source: {class: 'Hyperf', versions: '3.1'}
    samples:
      - line: '[ERROR] Hyperf\Http2Client\Exception\TimeoutException: Recv timeout. in /app/vendor/hyperf/http2-client/src/Client.php:114'
  - id: reasons-others-php.grpc-listen
    says: {en: 'a mistake of this Hyperf version stops its configuration center over gRPC', zh: '该 Hyperf 版本的缺陷导致 gRPC 配置中心无法启动'}
    reason: '^.*Call to a member function listen\(\) on array'
    trouble:
      severity: critical
      title: {en: 'a bug in this Hyperf version stops its configuration center over gRPC', zh: '该 Hyperf 版本的缺陷导致 gRPC 配置中心无法启动'}
      cause: {en: 'Versions before December 2023 do not start when grpc is switched on.', zh: '2023 年 12 月以前的版本启用 grpc 后无法启动。'}
      remedy: {en: 'Run: composer update hyperf/nacos hyperf/config-nacos -W', zh: '执行 composer update hyperf/nacos hyperf/config-nacos -W'}
      see: https://github.com/hyperf/hyperf/issues/6351
    source: {class: 'Hyperf', versions: '3.1.0'}
    samples:
      - line: 'Error: Call to a member function listen() on array'
