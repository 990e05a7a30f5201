# reasons-java-rpc.yml: why Dubbo, Seata, Sentinel, RocketMQ and other message brokers fail in applications around Nacos
patterns:
  - id: reasons-java-rpc.dubbo-forbid
    says: {en: 'Dubbo finds no provider of a service', zh: 'Dubbo 找不到某服务的提供者'}
    reason: '^.*Forbid consumer (?<peer>\S{1,80}) access service (?<name>[\w.$/:-]{1,200}) from registry'
    trouble:
      severity: critical
      title: {en: 'Dubbo finds no provider of {name}', zh: 'Dubbo 找不到 {name} 的提供者'}
      cause: {en: 'The word "Forbid" is misleading: mostly the registry has no instance of it, or it was switched off in Dubbo Admin.', zh: '“Forbid” 容易误解：通常是注册中心中没有该服务的实例，或在 Dubbo Admin 中被禁用。'}
      remedy: {en: 'Look in the console of Nacos for "providers:" with that interface, in the namespace and group of the consumer. Compare also version and group in @DubboReference and @DubboService.', zh: '在 Nacos 控制台消费者所在的命名空间和分组中查找 “providers:” 加接口名的服务，并核对 @DubboReference 与 @DubboService 的 version 和 group。'}
    source: {class: 'Dubbo', versions: '<3'}
    samples:
      - line: 'org.apache.dubbo.rpc.RpcException: Forbid consumer 10.0.0.8 access service com.shop.OrderApi from registry 10.0.0.5:8848 use dubbo version 2.7.8, Please check registry access list (whitelist/blacklist).'
        fields: {peer: '10.0.0.8', name: 'com.shop.OrderApi'}
  - id: reasons-java-rpc.dubbo-check-cut
    says: {en: 'Dubbo finds no provider at the start', zh: 'Dubbo 启动时找不到提供者'}
    reason: '^.*Failed to check the status of the service (?<name>[\w.$/-]{1,200}?) ?\. No provider available(?: for the service)?[ .]{0,4}$'
    trouble:
      severity: critical
      title: {en: 'Dubbo finds no provider of {name}', zh: 'Dubbo 找不到 {name} 的提供者'}
      cause: {en: 'A consumer checks at its start that a provider is registered.', zh: '消费者启动时会检查是否已有提供者注册。'}
      remedy: {en: 'Start the provider first, or set dubbo.consumer.check=false. If it runs, look for it in the console, and compare namespace, group, version and the package of the interface on both sides.', zh: '先启动提供者，或设置 dubbo.consumer.check=false。若它已运行，在控制台查找它，并核对两端的命名空间、分组、版本和接口的包名。'}
    source: {class: 'Dubbo', versions: 'all'}
    samples:
      - line: 'Failed to check the status of the service com.shop.StockService. No provider available for the service'
        fields: {name: 'com.shop.StockService'}
  - id: reasons-java-rpc.dubbo-register
    says: {en: 'Dubbo could not register a service at Nacos or subscribe to it', zh: 'Dubbo 向 Nacos 注册或订阅服务失败'}
    reason: '^.*Failed to (?<state>register|subscribe|unregister|lookup) (?:dubbo|consumer|tri|rest|provider)://(?!.{1,3000}?(?:not connected|refused|timed out))'
    trouble:
      severity: notice
      wraps: true
      title: {en: 'Dubbo could not {state} a service at Nacos', zh: 'Dubbo 向 Nacos 执行 {state} 失败'}
      cause: {en: 'Dubbo has no connection to Nacos, or its login is missing.', zh: 'Dubbo 无法连接 Nacos，或缺少登录信息。'}
      remedy: {en: 'Check that Nacos runs at dubbo.registry.address. Test from that host: nc -vz HOST 8848 and nc -vz HOST 9848 (main port + 1000). If both answer, write the login into dubbo.registry.username and dubbo.registry.password.', zh: '确认 dubbo.registry.address 处的 Nacos 在运行。在该主机测试 nc -vz HOST 8848 和 nc -vz HOST 9848（主端口 + 1000）。若都能通，把用户名和密码写入 dubbo.registry.username 和 dubbo.registry.password。'}
    source: {class: 'Dubbo', versions: 'all'}
    samples:
      - line: 'org.apache.dubbo.rpc.RpcException: Failed to register dubbo://10.0.0.8:20880/com.shop.OrderApi?side=provider to nacos nacos://10.0.0.5:8848/org.apache.dubbo.registry.RegistryService, cause: null'
        fields: {state: 'register'}
      - line: 'java.lang.IllegalStateException: Failed to subscribe consumer://10.0.0.8/com.shop.OrderApi to registry nacos://10.0.0.5:8848, cause: null'
        fields: {state: 'subscribe'}
      - line: 'java.lang.IllegalStateException: Failed to register tri://10.0.0.8:50051/com.shop.OrderApi to registry 10.0.0.5:8848, cause: null'
        fields: {state: 'register'}
      - line: 'Failed to register rest://10.0.0.8:8080/com.shop.OrderApi to registry 10.0.0.5:8848, cause: null'
        fields: {state: 'register'}
      - line: 'Failed to subscribe provider://10.0.0.8:20880/com.shop.OrderApi to registry 10.0.0.5:8848, cause: null'
        fields: {state: 'subscribe'}
      - line: 'Failed to unregister dubbo://10.0.0.8:20880/com.shop.OrderApi to nacos nacos://10.0.0.5:8848, cause: null'
        fields: {state: 'unregister'}
      - line: 'Failed to lookup consumer://10.0.0.8/com.shop.OrderApi from nacos nacos://10.0.0.5:8848, cause: null'
        fields: {state: 'lookup'}
    refuses:
      - 'Failed to register dubbo://10.0.0.8:20880/com.shop.OrderApi to registry 10.0.0.5:8848, cause: Client not connected'
      - 'Failed to register dubbo://10.0.0.8:20880/com.shop.OrderApi to registry 10.0.0.5:8848, cause: Connection refused'
      - 'Failed to register dubbo://10.0.0.8:20880/com.shop.OrderApi to registry 10.0.0.5:8848, cause: connect timed out'
  - id: reasons-java-rpc.dubbo-serializable
    says: {en: 'a class cannot be sent with Dubbo', zh: '某个类无法通过 Dubbo 传输'}
    reason: '^.*Serialized class (?<name>[\w.$]{1,200}) must implement java\.io\.Serializable'
    trouble:
      severity: critical
      title: {en: '{name} cannot be sent with Dubbo', zh: '{name} 无法通过 Dubbo 传输'}
      cause: {en: 'It does not implement Serializable.', zh: '它没有实现 Serializable。'}
      remedy: {en: 'Write "implements Serializable" at the class, and at all classes of its fields.', zh: '让该类及其字段所用的类实现 Serializable。'}
    source: {class: 'Dubbo', versions: 'all'}
    samples:
      - line: 'java.lang.IllegalStateException: Serialized class com.shop.OrderDto must implement java.io.Serializable'
        fields: {name: 'com.shop.OrderDto'}
  - id: reasons-java-rpc.dubbo-payload
    says: {en: 'a Dubbo message is larger than is allowed', zh: 'Dubbo 消息超过上限'}
    reason: '^.*Data length too large: ?(?<name>\d{1,12}), max payload: ?\d{1,12}'
    trouble:
      severity: critical
      title: {en: 'a Dubbo message has {name} bytes, which is more than is allowed', zh: 'Dubbo 消息有 {name} 字节，超过上限'}
      cause: {en: 'The limit is 8 MB by default.', zh: '默认上限为 8 MB。'}
      remedy: {en: 'Fetch less at once (pages), or set dubbo.protocol.payload=20971520 on the provider.', zh: '分页减少单次数据量，或在提供者设置 dubbo.protocol.payload=20971520。'}
    source: {class: 'Dubbo', versions: 'all'}
    samples:
      - line: 'java.io.IOException: Data length too large: 11557050, max payload: 8388608, channel: NettyChannel [channel=[id: 0x0a1b2c3d]]'
        fields: {name: '11557050'}
  - id: reasons-java-rpc.dubbo-application-name
    says: {en: 'Dubbo does not know the name of the application', zh: 'Dubbo 没有应用名称'}
    reason: '^.*(?:No application config found or it''s not a valid config|Default config not found for ApplicationConfig)'
    trouble:
      severity: critical
      title: {en: 'Dubbo does not know the name of the application', zh: 'Dubbo 没有应用名称'}
      cause: {en: 'dubbo.application.name is not set, or its configuration was not loaded from Nacos.', zh: '没有设置 dubbo.application.name，或该配置没有从 Nacos 加载。'}
      remedy: {en: 'Set dubbo.application.name=orders, or spring.application.name, which the Dubbo starter also uses.', zh: '设置 dubbo.application.name=orders，或设置 spring.application.name（Dubbo starter 会使用它）。'}
    source: {class: 'Dubbo', versions: 'all'}
    samples:
      - line: 'java.lang.IllegalStateException: No application config found or it''s not a valid config! Please add <dubbo:application name="..." /> to your spring config.'
      - line: 'java.lang.IllegalStateException: Default config not found for ApplicationConfig'
  - id: reasons-java-rpc.dubbo-registry-unset
    says: {en: 'Dubbo has no address of a registry', zh: 'Dubbo 没有配置注册中心地址'}
    reason: '^.*please config <dubbo:registry address'
    trouble:
      severity: critical
      title: {en: 'Dubbo has no address of a registry', zh: 'Dubbo 没有配置注册中心地址'}
      cause: {en: 'dubbo.registry.address is not set, or was not loaded.', zh: '没有设置 dubbo.registry.address，或该配置没有加载。'}
      remedy: {en: 'Set dubbo.registry.address=nacos://HOST:8848?namespace=ID', zh: '设置 dubbo.registry.address=nacos://HOST:8848?namespace=ID'}
    source: {class: 'Dubbo', versions: 'all'}
    samples:
      - line: 'java.lang.IllegalStateException: No such any registry to reference com.shop.OrderApi on the consumer 10.0.0.8 use dubbo version 2.7.8, please config <dubbo:registry address="..." /> to your spring config.'
      - line: 'please config <dubbo:registry address="..." /> to your spring config.'
  - id: reasons-java-rpc.dubbo-connect
    says: {en: 'the Dubbo consumer does not reach a provider', zh: 'Dubbo 消费者无法连接提供者'}
    reason: '^.*(?:failed to connect to server /?(?<peer>[\w.-]{1,128}+:\d{1,5})[, ]|Fail to create remoting client for service\()'
    trouble:
      severity: warning
      title: {en: 'the Dubbo consumer cannot reach a provider', zh: 'Dubbo 消费者无法连接提供者'}
      cause: {en: 'The provider registered an address that the consumer cannot use, such as one of Docker or of another network card, or its port is blocked.', zh: '提供者注册的地址对消费者不可达，例如 Docker 内部地址或其他网卡地址，或端口被拦截。'}
      remedy: {en: 'Test from the consumer: nc -vz HOST 20880. On the provider set DUBBO_IP_TO_REGISTRY and DUBBO_PORT_TO_REGISTRY to what others can reach.', zh: '在消费者上测试 nc -vz HOST 20880。在提供者上用环境变量 DUBBO_IP_TO_REGISTRY 和 DUBBO_PORT_TO_REGISTRY 指定可访问的地址和端口。'}
    source: {class: 'Dubbo', versions: 'all'}
    samples:
      - line: 'org.apache.dubbo.remoting.RemotingException: client(url: dubbo://172.17.0.3:20880/com.shop.OrderApi) failed to connect to server /172.17.0.3:20880, error message is:connection timed out'
        fields: {peer: '172.17.0.3:20880'}
      - line: 'org.apache.dubbo.rpc.RpcException: Fail to create remoting client for service(dubbo://10.0.0.8:20880/com.shop.OrderApi): null'
  - id: reasons-java-rpc.dubbo-channel-closed
    says: {en: 'the connection between Dubbo consumer and provider was closed', zh: 'Dubbo 消费者与提供者之间的连接已关闭'}
    reason: '^.*message can not send, because channel is closed'
    trouble:
      severity: warning
      title: {en: 'the connection between Dubbo consumer and provider was closed', zh: 'Dubbo 消费者与提供者之间的连接已关闭'}
      cause: {en: 'The provider was restarted, or its address in the registry is out of date.', zh: '提供者已重启，或注册中心中的地址已过期。'}
      remedy: {en: 'If it happens only while the provider restarts, there is nothing to do. Otherwise test the address in the line: nc -vz HOST 20880.', zh: '仅在提供者重启期间出现则无需处理；否则测试该行中的地址：nc -vz HOST 20880。'}
    source: {class: 'Dubbo', versions: 'all'}
    samples:
      - line: 'org.apache.dubbo.remoting.RemotingException: message can not send, because channel is closed . url:dubbo://10.0.0.8:20880/com.shop.OrderApi'
  - id: reasons-java-rpc.dubbo-empty-list
    says: {en: 'Nacos notified Dubbo that a service has no provider any more', zh: 'Nacos 通知 Dubbo 某服务已没有提供者'}
    reason: '^.*(?:[Rr]eceived empty (?:url )?address list and empty protection is disabled|[Rr]eceived url with EMPTY protocol)'
    trouble:
      severity: warning
      title: {en: 'Nacos notified Dubbo that a service has no provider any more', zh: 'Nacos 通知 Dubbo 某服务已没有提供者'}
      cause: {en: 'All providers went offline or lost their connection, or Nacos was just starting.', zh: '提供者全部下线或断开连接，或 Nacos 刚启动。'}
      remedy: {en: 'Look for the service in the console. To keep the last known addresses in such moments set dubbo.registry.enable-empty-protection=true.', zh: '在控制台查看该服务。若希望保留最近的地址，设置 dubbo.registry.enable-empty-protection=true。'}
    source: {class: 'Dubbo', versions: '>=3'}
    samples:
      - line: '[DUBBO] Received empty url address list and empty protection is disabled, will clear current available addresses, dubbo version: 3.1.0'
      - line: 'Received url with EMPTY protocol from registry orders, will clear all available addresses.'
      - line: 'Service com.shop.OrderApi received empty address list and empty protection is disabled, will clear current available addresses'
  - id: reasons-java-rpc.dubbo-mapping
    says: {en: 'Dubbo could not write into Nacos which application offers a service', zh: 'Dubbo 未能在 Nacos 中写入服务与应用的对应关系'}
    reason: '^.*Failed register interface application mapping for service (?<name>[\w.$/:-]{1,200})'
    trouble:
      severity: critical
      wraps: true
      title: {en: 'Dubbo could not record in Nacos which application provides {name}', zh: 'Dubbo 未能在 Nacos 中写入 {name} 与应用的对应关系'}
      cause: {en: 'It stores that as a configuration in the group "mapping". The user has no write permission there, or many providers wrote at the same time.', zh: '该信息以配置形式保存在 “mapping” 分组。可能是用户没有写权限，或多个提供者同时写入。'}
      remedy: {en: 'Give the user the right to write in that namespace, and set username and password also in dubbo.metadata-report. If it came once while several providers started, start this one again.', zh: '给该用户授予该命名空间的写权限，并在 dubbo.metadata-report 中也配置 username 和 password。若只在多个提供者同时启动时出现，重新启动该提供者。'}
    source: {class: 'Dubbo', versions: '>=3'}
    samples:
      - line: '[DUBBO] Failed register interface application mapping for service com.shop.OrderApi, dubbo version: 3.2.0'
        fields: {name: 'com.shop.OrderApi'}
  - id: reasons-java-rpc.dubbo-metadata
    says: {en: 'Dubbo could not fetch the list of services of an application', zh: 'Dubbo 未能获取某应用的服务列表'}
    reason: '^.*Failed to get (?:app )?metadata for revision'
    trouble:
      severity: warning
      title: {en: 'Dubbo could not fetch the list of services of an application', zh: 'Dubbo 未能获取某应用的服务列表'}
      cause: {en: 'The consumer asks the provider itself (port 20880 or a metadata port) or the metadata centre, and got no answer.', zh: '消费者会向提供者（20880 或元数据端口）或元数据中心查询，但没有得到响应。'}
      remedy: {en: 'Test the address in the line with nc -vz HOST PORT. Or keep the list in Nacos on both sides: dubbo.application.metadata-type=remote and dubbo.metadata-report.address=nacos://HOST:8848.', zh: '用 nc -vz HOST PORT 测试该行中的地址。或两侧都把元数据放在 Nacos：dubbo.application.metadata-type=remote，dubbo.metadata-report.address=nacos://HOST:8848。'}
    source: {class: 'Dubbo', versions: '>=3'}
    samples:
      - line: '[DUBBO] Failed to get app metadata for revision 1a2b for type local from instance 10.0.0.8:20880'
      - line: 'java.lang.IllegalStateException: Failed to get metadata for revision after 3 retries, revision=1a2b'
  - id: reasons-java-rpc.dubbo-decode
    says: {en: 'a Dubbo provider cannot read the arguments of a call', zh: 'Dubbo 提供者无法解析调用参数'}
    reason: '^.*Fail to decode request due to: ?RpcInvocation'
    trouble:
      severity: critical
      title: {en: 'a Dubbo provider cannot read the arguments of a call', zh: 'Dubbo 提供者无法解析调用参数'}
      cause: {en: 'Both sides have different versions of a class, or the class is missing at the provider.', zh: '两侧的类版本不同，或提供者缺少该类。'}
      remedy: {en: 'Build both with the same version of the interface module. The log of the provider names the class.', zh: '两侧使用同一版本的接口模块重新构建，提供者日志中有类名。'}
    source: {class: 'Dubbo', versions: 'all'}
    samples:
      - line: 'org.apache.dubbo.remoting.RemotingException: Fail to decode request due to: RpcInvocation [methodName=get, parameterTypes=[], arguments=null]'
  - id: reasons-java-rpc.dubbo-bind
    says: {en: 'the Dubbo port of this application is taken', zh: '应用的 Dubbo 端口已被占用'}
    reason: '^.*Failed to bind \w{0,20}Server on /?(?<peer>[\w.:]{1,80})'
    trouble:
      severity: critical
      title: {en: 'Dubbo cannot open its port {peer}', zh: 'Dubbo 无法监听 {peer}'}
      cause: {en: 'Another Dubbo application on this host uses it, or the address does not belong to this host.', zh: '本机另一个 Dubbo 应用占用了该端口，或该地址不属于本机。'}
      remedy: {en: 'For "Address already in use" end the older process, or set dubbo.protocol.port=-1, so that Dubbo picks a free port. For "Cannot assign requested address" remove dubbo.protocol.host, and give the public address in DUBBO_IP_TO_REGISTRY.', zh: '若是 "Address already in use"，结束旧进程，或设置 dubbo.protocol.port=-1 让 Dubbo 自选空闲端口。若是 "Cannot assign requested address"，去掉 dubbo.protocol.host，改用 DUBBO_IP_TO_REGISTRY 指定对外地址。'}
    source: {class: 'Dubbo', versions: 'all'}
    samples:
      - line: 'java.lang.RuntimeException: Failed to bind NettyServer on /0.0.0.0:20880, cause: Failed to bind to: /0.0.0.0:20880'
        fields: {peer: '0.0.0.0:20880'}
  - id: reasons-java-rpc.dubbo-timeout
    says: {en: 'a Dubbo provider did not answer in time', zh: 'Dubbo 提供者没有及时响应'}
    reason: '^.*Invoke remote method timeout\. method: ?(?<name>[\w$]{1,100})'
    trouble:
      severity: warning
      title: {en: 'the Dubbo provider did not answer {name} in time', zh: 'Dubbo 提供者没有及时响应 {name}'}
      cause: {en: 'The method may need longer than the timeout (1 second by default). Or the request never arrived, because the provider registered the address of a VPN or of Docker.', zh: '可能是方法耗时超过超时时间（默认 1 秒），也可能是提供者注册了 VPN 或 Docker 的地址，请求根本没有到达。'}
      remedy: {en: 'Check the log of the provider for that time. If the request is not there, set DUBBO_IP_TO_REGISTRY on the provider to an address that consumers reach. If it is, set dubbo.consumer.timeout=5000 or timeout in @DubboReference, and retries = 0 for methods that write.', zh: '查看提供者在该时刻的日志。若没有收到请求，在提供者上把 DUBBO_IP_TO_REGISTRY 设为消费者可达的地址。若已收到，设置 dubbo.consumer.timeout=5000 或 @DubboReference 的 timeout，写操作同时设置 retries = 0。'}
    source: {class: 'Dubbo', versions: 'all'}
    samples:
      - line: 'org.apache.dubbo.rpc.RpcException: Invoke remote method timeout. method: get, provider: dubbo://10.0.0.8:20880/com.shop.OrderApi, cause: null'
        fields: {name: 'get'}
  - id: reasons-java-rpc.dubbo-invoke-failed
    says: {en: 'all tries of a Dubbo call failed', zh: 'Dubbo 调用的所有尝试均失败'}
    reason: '^.*Failed to invoke the method (?<name>[\w$]{1,100}) in the service (?:[\w.$/:-]{1,200})\. (?:Tried|[Nn]o provider available)'
    trouble:
      severity: notice
      wraps: true
      title: {en: 'all tries of Dubbo to call {name} failed', zh: 'Dubbo 调用 {name} 的所有尝试均失败'}
      cause: {en: 'The text after "Last error is:" is the reason: mostly a timeout, or a provider that cannot be reached.', zh: '“Last error is:” 后面是原因，通常是超时或提供者无法访问。'}
      remedy: {en: 'Test the address after "providers" from the consumer: nc -vz HOST 20880. If it is an address of Docker, set DUBBO_IP_TO_REGISTRY on the provider.', zh: '在消费者上测试 “providers” 后的地址：nc -vz HOST 20880。若是 Docker 内部地址，在提供者上设置环境变量 DUBBO_IP_TO_REGISTRY。'}
    source: {class: 'Dubbo', versions: 'all'}
    samples:
      - line: 'org.apache.dubbo.rpc.RpcException: Failed to invoke the method get in the service com.shop.OrderApi. Tried 3 times of the providers [10.0.0.8:20880] (1/1) from the registry 10.0.0.5:8848 on the consumer 10.0.0.9 using the dubbo version 2.7.8. Last error is: null'
        fields: {name: 'get'}
      - line: 'org.apache.dubbo.rpc.RpcException: Failed to invoke the method get in the service com.shop.OrderApi. No provider available for the service'
        fields: {name: 'get'}

  - id: reasons-java-rpc.dubbo-hash-in-login
    says: {en: 'the login in the registry address of Dubbo contains a #', zh: 'Dubbo 注册中心地址的登录信息中含有 #'}
    reason: '^.*Can not create registry \S{1,2000}?[?&]password=[^&#\s]{0,100}#'
    trouble:
      severity: critical
      title: {en: 'the login in the registry address of Dubbo contains a #', zh: 'Dubbo 注册中心地址的登录信息中含有 #'}
      cause: {en: 'Dubbo puts the login into a URL, and cuts the URL off at the #.', zh: 'Dubbo 把登录信息拼入 URL，并在 # 处将其截断。'}
      remedy: {en: 'In the Nacos console, change the password to one without #, @, & or %, and set the same in the application.', zh: '在 Nacos 控制台把密码改为不含 #、@、& 和 % 的值，并同步修改应用配置。'}
    source: {class: 'Dubbo', versions: 'all'}
    samples:
      - line: 'java.lang.RuntimeException: Can not create registry nacos://10.0.0.4:8848/org.apache.dubbo.registry.RegistryService?application=orders&password=ab#cd&username=shop'
  - id: reasons-java-rpc.dubbo-no-registry
    says: {en: 'Dubbo could not use Nacos as its registry', zh: 'Dubbo 无法使用 Nacos 注册中心'}
    reason: '^.*(?:Can not create registry (?:nacos://|service-discovery-registry://.{0,2000}?registry=nacos)|Failed to register .{1,2000}? to nacos nacos://|Can not create registry\W{0,8}$|Failed to register\W{3}.{0,40}to nacos\W{0,8}$)'
    trouble:
      severity: warning
      wraps: true
      title: {en: 'Dubbo could not use Nacos as its registry', zh: 'Dubbo 无法使用 Nacos 注册中心'}
      cause: {en: 'The last "Caused by" below says why. Most often the gRPC port of Nacos (the main port plus 1000) is not reachable, the address is wrong, or the login is refused.', zh: '原因见下方最后一个 “Caused by”。最常见的是 Nacos 的 gRPC 端口（主端口 +1000）不通、地址有误或登录被拒绝。'}
      remedy: {en: 'Run on this host: nc -vz HOST PORT, with the port in the address plus 1000 (9848 for 8848). If it fails, start Nacos or map that port to 9848, also for a NodePort or proxy. If it answers, check username, password and namespace in dubbo.registry.address.', zh: '在本机执行 nc -vz HOST PORT，端口为地址中的端口 +1000（8848 对应 9848）。不通则启动 Nacos，或把该端口映射到 9848（NodePort 和代理同样需要）。若能通，检查 dubbo.registry.address 中的用户名、密码和 namespace。'}
    source: {class: 'Dubbo', versions: 'all'}
    samples:
      - line: 'Can not create registry'
      - line: 'Failed to register ... to nacos'
      - line: 'java.lang.RuntimeException: Can not create registry nacos://10.0.0.5:8848/org.apache.dubbo.registry.RegistryService?application=orders'
      - line: 'Can not create registry service-discovery-registry://10.0.0.5:8848/org.apache.dubbo.registry.RegistryService?application=orders&registry=nacos'
      - line: 'Failed to register dubbo://10.0.0.8:20880/com.shop.OrderApi to nacos nacos://10.0.0.5:8848'
    refuses:
      - 'Can not create registry zookeeper://10.0.0.5:2181'

  - id: reasons-java-rpc.dubbo-call-slow
    says: {en: 'a Dubbo call used most or all of its time', zh: 'Dubbo 调用接近或已经超时'}
    reason: '^.*(?:\[Dubbo-Consumer\] execute service .{1,400}? this invocation almost \(maybe already\) timeout|Invoker invoke\. Target Address: )'
    trouble:
      severity: notice
      wraps: true
      title: {en: 'a Dubbo call used most or all of its time', zh: 'Dubbo 调用接近或已经超时'}
      cause: {en: 'The provider may be slow. Or the request never arrived, because the provider registered the address of a VPN or of Docker.', zh: '可能是提供者处理慢，也可能是提供者注册了 VPN 或 Docker 的地址，请求根本没有到达。'}
      remedy: {en: 'Look for the request in the log of the provider. If it is not there, check the address after "Target Address" and set a reachable one with DUBBO_IP_TO_REGISTRY on the provider. If it is there, make the method faster or raise dubbo.consumer.timeout.', zh: '在提供者日志中查找该请求。若没有，核对 “Target Address” 后的地址，并在提供者上用 DUBBO_IP_TO_REGISTRY 指定可达地址。若有，优化该方法或调大 dubbo.consumer.timeout。'}
    source: {class: 'Dubbo', versions: 'all'}
    samples:
      - line: '[Dubbo-Consumer] execute service com.shop.OrderApi#get cost 950.000000 ms, this invocation almost (maybe already) timeout. Timeout: 1000ms'
      - line: '+-[ Offset: 1.000000ms; Usage: 1002.000000ms, 99% ] Invoker invoke. Target Address: 10.0.0.8:20880'
  - id: reasons-java-rpc.zookeeper
    says: {en: 'the application does not reach ZooKeeper', zh: '应用无法连接 ZooKeeper'}
    reason: '^.*(?:zookeeper not connected|KeeperErrorCode = ConnectionLoss|Unable to connect to zookeeper server)'
    trouble:
      severity: critical
      title: {en: 'the application cannot reach ZooKeeper', zh: '应用无法连接 ZooKeeper'}
      cause: {en: 'This is not a Nacos error: a setting still names a ZooKeeper address.', zh: '这不是 Nacos：仍有配置指向 ZooKeeper。'}
      remedy: {en: 'To use Nacos set dubbo.registry.address=nacos://HOST:8848 and remove the ZooKeeper libraries. Otherwise test: nc -vz HOST 2181', zh: '若要使用 Nacos，设置 dubbo.registry.address=nacos://HOST:8848 并去掉 ZooKeeper 依赖；否则测试 nc -vz HOST 2181'}
      unless: [unattributed]
    source: {class: 'ZooKeeper', versions: 'all'}
    samples:
      - line: 'java.lang.IllegalStateException: zookeeper not connected'
      - line: 'org.apache.zookeeper.KeeperException$ConnectionLossException: KeeperErrorCode = ConnectionLoss for /dubbo'
      - line: 'org.I0Itec.zkclient.exception.ZkTimeoutException: Unable to connect to zookeeper server ''10.0.0.6:2181'' with timeout of 3000 ms'
  - id: reasons-java-rpc.seata-table-meta
    says: {en: 'Seata cannot use a table of the application: it is missing, or has no primary key', zh: 'Seata 无法使用应用的某张表：表不存在或没有主键'}
    reason: '^.*(?:get table meta failed, ?please check whether the table `(?<name>[^`]{1,128})`|could not found any index in the table: ?[\w.]{1,128})'
    trouble:
      severity: critical
      title: {en: 'Seata cannot use a table of the application: it is missing, or has no primary key', zh: 'Seata 无法使用应用的某张表：表不存在或没有主键'}
      cause: {en: 'Seata needs the primary key to restore rows.', zh: 'Seata 依靠主键恢复数据。'}
      remedy: {en: 'Run: SHOW CREATE TABLE NAME. Add a primary key, and check that the user of the application may read information_schema.', zh: '用 SHOW CREATE TABLE 表名 查看。添加主键，并确认应用的数据库用户能读取 information_schema。'}
    source: {class: 'Seata', versions: 'all'}
    samples:
      - line: 'io.seata.common.exception.ShouldNeverHappenException: [xid:10.0.0.5:8091:1]get table meta failed, please check whether the table `orders` exists.'
        fields: {name: 'orders'}
      - line: 'io.seata.common.exception.ShouldNeverHappenException: could not found any index in the table: orders'
  - id: reasons-java-rpc.seata-dirty
    says: {en: 'Seata cannot undo a transaction, since somebody changed the rows meanwhile', zh: 'Seata 无法回滚事务，数据在此期间被修改'}
    reason: '^.*(?:Has dirty records when undo|rollback failed because of dirty undo log)'
    trouble:
      severity: critical
      title: {en: 'Seata cannot undo a transaction, since somebody changed the rows meanwhile', zh: 'Seata 无法回滚事务，数据在此期间被修改'}
      cause: {en: 'A change came from outside of global transactions: by hand, from another program, or from a method without @GlobalTransactional or @GlobalLock.', zh: '修改来自全局事务之外：手工修改、其他程序，或没有 @GlobalTransactional、@GlobalLock 的方法。'}
      remedy: {en: 'Correct the rows manually, then delete their entry in undo_log (the xid is in the log). Add @GlobalLock to the methods that change the same rows.', zh: '手工校正数据后，删除 undo_log 中对应的记录（日志中有 xid）。给修改同样数据的方法加上 @GlobalLock。'}
    source: {class: 'Seata', versions: 'all'}
    samples:
      - line: 'io.seata.rm.datasource.undo.SQLUndoDirtyException: Has dirty records when undo.'
      - line: 'Branch session rollback failed because of dirty undo log, please delete the relevant undolog after manually calibrating the data. xid = 10.0.0.5:8091:1 branchId = 2'
  - id: reasons-java-rpc.seata-registry-kind
    says: {en: 'Seata lacks the library for its registry or configuration', zh: 'Seata 缺少注册中心或配置中心的依赖'}
    reason: '^.*(?:not found service provider for : ?(?:io|org\.apache)\.seata\.(?=discovery\.registry\.|config\.(?!Ext))|not support (?:registry|config) type: ?)(?<name>[\w.$-]{1,120})'
    trouble:
      severity: critical
      title: {en: 'Seata lacks the library for its registry or configuration: {name}', zh: 'Seata 缺少注册中心或配置中心的依赖：{name}'}
      cause: {en: 'seata.registry.type or seata.config.type names a type whose client is not on the classpath, or is mistyped.', zh: 'seata.registry.type 或 seata.config.type 指定的类型缺少客户端依赖，或写错。'}
      remedy: {en: 'For "nacos" add com.alibaba.nacos:nacos-client. Otherwise write "file".', zh: '使用 nacos 时添加 com.alibaba.nacos:nacos-client；否则改为 file。'}
    source: {class: 'Seata', versions: 'all'}
    samples:
      - line: 'io.seata.common.loader.EnhancedServiceNotFoundException: not found service provider for : io.seata.discovery.registry.RegistryProvider'
        fields: {name: 'discovery.registry.RegistryProvider'}
      - line: 'org.apache.seata.common.loader.EnhancedServiceNotFoundException: not found service provider for : org.apache.seata.config.ConfigurationProvider'
        fields: {name: 'config.ConfigurationProvider'}
      - line: 'io.seata.common.exception.NotSupportYetException: not support registry type: nacoss'
        fields: {name: 'nacoss'}
      - line: 'io.seata.common.exception.NotSupportYetException: not support config type: nacoss'
        fields: {name: 'nacoss'}
    refuses:
      - 'not found service provider for : io.seata.server.store.TransactionStoreManager caused by io.seata.common.exception.StoreException'
      - 'failed to load extConfiguration:not found service provider for : io.seata.config.ExtConfigurationProvider[null] and classloader : sun.misc.Launcher$AppClassLoader@4e0e2f2a'
  - id: reasons-java-rpc.seata-default-used
    says: {en: 'Seata uses the default of a setting', zh: 'Seata 使用了某项配置的默认值'}
    reason: '^.*Could not found property (?<name>[\w.-]{1,150}), try to use default value instead'
    trouble:
      severity: notice
      title: {en: 'Seata finds no value for {name} and uses its default', zh: 'Seata 未找到 {name} 的值，改用默认值'}
      cause: {en: 'The setting is not in the configuration that Seata reads.', zh: 'Seata 读取的配置中没有该项。'}
      remedy: {en: 'If the default suits you, ignore it. Otherwise set {name} where seata.config.type points: in file.conf or in Nacos.', zh: '若默认值合适，可以忽略。否则在 seata.config.type 指向的位置（file.conf 或 Nacos）设置 {name}。'}
    source: {class: 'Seata', versions: 'all'}
    samples:
      - line: 'Could not found property service.disableGlobalTransaction, try to use default value instead.'
        fields: {name: 'service.disableGlobalTransaction'}
  - id: reasons-java-rpc.seata-sql
    says: {en: 'Seata cannot take part in this kind of statement', zh: 'Seata 不支持该类 SQL'}
    reason: '^.*NotSupportYetException: ?(?<name>.{1,200})'
    trouble:
      severity: critical
      title: {en: 'Seata cannot take part in this kind of statement', zh: 'Seata 不支持该类 SQL'}
      cause: {en: 'The mode AT understands only simple INSERT, UPDATE and DELETE.', zh: 'AT 模式只支持简单的 INSERT、UPDATE 和 DELETE。'}
      remedy: {en: 'Split the statement (no joins, no subqueries in UPDATE, one primary key), or use the mode XA for this service.', zh: '拆分该语句（UPDATE 中不用联表和子查询，使用单一主键），或该服务改用 XA 模式。'}
    source: {class: 'Seata', versions: 'all'}
    samples:
      - line: 'io.seata.common.exception.NotSupportYetException: multi pk only support mysql!'
        fields: {name: 'multi pk only support mysql!'}
      - line: 'org.apache.seata.common.exception.NotSupportYetException: not support the sql syntax with join table:UPDATE a JOIN b'
        fields: {name: 'not support the sql syntax with join table:UPDATE a JOIN b'}
  - id: reasons-java-rpc.seata-endpoint
    says: {en: 'the address of the Seata server is mistyped', zh: 'Seata 服务端地址格式错误'}
    reason: '^.*endpoint format should like ip:port, the invalid endpoint: ?(?<name>\S{0,128})'
    trouble:
      severity: critical
      title: {en: 'the address of the Seata server is mistyped: {name}', zh: 'Seata 服务端地址格式错误：{name}'}
      cause: {en: 'With the registry type "file" the client reads it from service.default.grouplist.', zh: '注册类型为 file 时，客户端从 service.default.grouplist 读取该地址。'}
      remedy: {en: 'Write seata.service.grouplist.default=HOST:8091', zh: '写成 seata.service.grouplist.default=HOST:8091'}
    source: {class: 'Seata', versions: 'all'}
    samples:
      - line: 'java.lang.IllegalArgumentException: endpoint format should like ip:port, the invalid endpoint: http://10.0.0.6'
        fields: {name: 'http://10.0.0.6'}
  - id: reasons-java-rpc.seata-rpc
    says: {en: 'the Seata server did not answer in time', zh: 'Seata 服务端没有及时响应'}
    reason: '^.*(?:TmTransactionException: RPC timeout|RmTransactionException: RPC timeout)'
    trouble:
      severity: warning
      title: {en: 'the Seata server did not answer in time', zh: 'Seata 服务端没有及时响应'}
      cause: {en: 'It is overloaded, its database is slow, or it has just restarted.', zh: '服务端负载过高、数据库缓慢，或刚刚重启。'}
      remedy: {en: 'Check the log of the Seata server. Long global transactions that lock many rows are the usual cause.', zh: '查看 Seata 服务端日志。常见原因是全局事务过长、锁定的行过多。'}
    source: {class: 'Seata', versions: 'all'}
    samples:
      - line: 'io.seata.core.exception.TmTransactionException: RPC timeout'
      - line: 'io.seata.core.exception.RmTransactionException: RPC timeout'
  - id: reasons-java-rpc.seata-begin
    says: {en: 'the Seata server could not begin a global transaction', zh: 'Seata 服务端无法开启全局事务'}
    reason: '^.*begin global request failed\. xid='
    trouble:
      severity: critical
      title: {en: 'the Seata server could not begin a global transaction', zh: 'Seata 服务端无法开启全局事务'}
      cause: {en: 'The text after "msg=" is the reason, mostly its database: global_table is missing or cannot be written.', zh: '“msg=” 后面是原因，通常是其数据库问题：缺少 global_table 或无法写入。'}
      remedy: {en: 'Create the tables of the server (script/server/db/mysql.sql: global_table, branch_table, lock_table, distributed_lock), and check store.db in its settings.', zh: '创建服务端的表（script/server/db/mysql.sql：global_table、branch_table、lock_table、distributed_lock），并检查其 store.db 配置。'}
    source: {class: 'Seata', versions: 'all'}
    samples:
      - line: 'io.seata.core.exception.TmTransactionException: TransactionException[begin global request failed. xid=null, msg=Data truncation]'
  - id: reasons-java-rpc.seata-execution
    says: {en: 'a global transaction of Seata failed', zh: 'Seata 全局事务执行失败'}
    reason: '^.*TransactionalExecutor\$ExecutionException'
    trouble:
      severity: notice
      wraps: true
      title: {en: 'a global transaction of Seata failed', zh: 'Seata 全局事务执行失败'}
      cause: {en: 'This line wraps the true cause.', zh: '这是外层信息。'}
      remedy: {en: 'Read the "Caused by:" below.', zh: '查看下方的 “Caused by:”。'}
    source: {class: 'Seata', versions: 'all'}
    samples:
      - line: 'io.seata.tm.api.TransactionalExecutor$ExecutionException: null'
  - id: reasons-java-rpc.sentinel-dashboard
    says: {en: 'application and Sentinel dashboard do not reach each other', zh: '应用与 Sentinel 控制台无法互相访问'}
    reason: '^.*(?:\[(?:Simple)?HttpHeartbeatSender\] Failed to send heartbeat|Failed to fetch metric from)'
    trouble:
      severity: notice
      title: {en: 'application and Sentinel dashboard do not reach each other', zh: '应用与 Sentinel 控制台无法互相访问'}
      cause: {en: 'The rules still work. Only the dashboard shows nothing, or no current numbers.', zh: '规则仍然生效，只是控制台没有数据或数据不更新。'}
      remedy: {en: 'On the application set spring.cloud.sentinel.transport.dashboard=HOST:8080. The dashboard calls back on port 8719: in containers set spring.cloud.sentinel.transport.client-ip to an address that it can reach.', zh: '应用侧设置 spring.cloud.sentinel.transport.dashboard=HOST:8080。控制台会回连 8719 端口：容器中需把 spring.cloud.sentinel.transport.client-ip 设为可访问的地址。'}
    source: {class: 'Sentinel', versions: 'all'}
    samples:
      - line: 'Failed to fetch metric from <http://172.17.0.3:8719/metric?startTime=1> (ConnectionException: timeout)'
      - line: '[SimpleHttpHeartbeatSender] Failed to send heartbeat to 10.0.0.6:8080, http status code: 404'
      - line: '[HttpHeartbeatSender] Failed to send heartbeat to 10.0.0.6:8080'
  - id: reasons-java-rpc.sentinel-blocked-text
    says: {en: 'Sentinel refused a request because of a rule', zh: 'Sentinel 按规则拒绝了请求'}
    reason: '^.*(?<!\[)Blocked by Sentinel \(flow'
    trouble:
      severity: warning
      title: {en: 'Sentinel refused a request because of a rule', zh: 'Sentinel 按规则拒绝了请求'}
      cause: {en: 'There were more requests than a flow rule allows, or a degrade rule is active.', zh: '请求数超过流控规则，或熔断规则已触发。'}
      remedy: {en: 'Check the rules in the Sentinel dashboard or in the configuration of Nacos from which they are read, and raise "count" if the service can handle it.', zh: '查看 Sentinel 控制台或 Nacos 中保存规则的配置，若服务能够承受，调大 count。'}
    source: {class: 'Sentinel', versions: 'all'}
    samples:
      - line: 'Blocked by Sentinel (flow limiting)'
  - id: reasons-java-rpc.sentinel-rules-text
    says: {en: 'Sentinel cannot use the rules that are in Nacos', zh: 'Sentinel 无法使用 Nacos 中的规则'}
    reason: '^.*(?:sentinel rule convert error|convert error: convert \d{1,6} rules but)'
    trouble:
      severity: critical
      title: {en: 'Sentinel cannot use the rules that are in Nacos', zh: 'Sentinel 无法使用 Nacos 中的规则'}
      cause: {en: 'The rules are not a JSON list, or do not match rule-type.', zh: '内容不是 JSON 数组，或与 rule-type 不符。'}
      remedy: {en: 'The configuration has to be a list, in square brackets, each rule with resource, grade and count. rule-type has to fit: flow, degrade, param-flow, system, authority, gw-flow.', zh: '配置内容必须是数组，用方括号括起，每条规则包含 resource、grade、count。rule-type 需匹配：flow、degrade、param-flow、system、authority、gw-flow。'}
      see: https://github.com/alibaba/Sentinel/issues/1147
    source: {class: 'Sentinel', versions: 'all'}
    samples:
      - line: 'sentinel rule convert error: Unexpected character'
      - line: 'java.lang.RuntimeException: convert error: convert 0 rules but there are 1 rules from datasource. RuleClass: FlowRule'
  - id: reasons-java-rpc.sentinel-rules-unread
    says: {en: 'Sentinel could not read its rules from Nacos', zh: 'Sentinel 未能从 Nacos 读取规则'}
    reason: '^.*\[NacosDataSource\] Error (?:when loading initial config|occurred when initializing)'
    trouble:
      severity: notice
      wraps: true
      title: {en: 'Sentinel could not read its rules from Nacos', zh: 'Sentinel 未能从 Nacos 读取规则'}
      cause: {en: 'The exception below says why: mostly no connection or a missing login.', zh: '下方的异常说明了原因，通常是无法连接或缺少登录。'}
      remedy: {en: 'Below spring.cloud.sentinel.datasource.NAME.nacos set server-addr, username and password. Not all versions take them from other settings of Nacos.', zh: '在 spring.cloud.sentinel.datasource.名称.nacos 下设置 server-addr、username 和 password，部分版本不会沿用其他 Nacos 配置。'}
    source: {class: 'Sentinel', versions: 'all'}
    samples:
      - line: '[NacosDataSource] Error when loading initial config'
      - line: '[NacosDataSource] Error occurred when initializing Nacos data source'
  - id: reasons-java-rpc.sentinel-rules-empty
    says: {en: 'Nacos has no configuration with the rules of Sentinel', zh: 'Nacos 中没有 Sentinel 规则配置'}
    reason: '^.*\[NacosDataSource\] WARN: initial config is null'
    trouble:
      severity: warning
      title: {en: 'Nacos has no configuration with the rules of Sentinel', zh: 'Nacos 中没有 Sentinel 规则配置'}
      cause: {en: 'data-id, group-id or namespace differ from those in the console.', zh: 'data-id、group-id 或 namespace 与控制台中不一致。'}
      remedy: {en: 'Compare them below spring.cloud.sentinel.datasource. Give the namespace by its ID.', zh: '核对 spring.cloud.sentinel.datasource 下的配置，namespace 应填 ID。'}
    source: {class: 'Sentinel', versions: 'all'}
    samples:
      - line: '[NacosDataSource] WARN: initial config is null, you may have to check your data source'
  - id: reasons-java-rpc.rocketmq-group-twice
    says: {en: 'a RocketMQ group is used twice in this application', zh: '应用中重复使用了同一个 RocketMQ 组'}
    reason: '^.*The (?:producer|consumer) group\[(?<name>[^\]]{1,200})\] has been created before'
    trouble:
      severity: critical
      title: {en: 'the RocketMQ group {name} is used twice in this application', zh: '应用中重复使用了 RocketMQ 组 {name}'}
      cause: {en: 'Two producers or two listeners have the same group.', zh: '两个生产者或两个监听器使用了相同的组名。'}
      remedy: {en: 'Give each @RocketMQMessageListener its own consumerGroup.', zh: '为每个 @RocketMQMessageListener 设置不同的 consumerGroup。'}
    source: {class: 'RocketMQ', versions: 'all'}
    samples:
      - line: 'org.apache.rocketmq.client.exception.MQClientException: The producer group[orders] has been created before, specify another name please.'
        fields: {name: 'orders'}
      - line: 'org.apache.rocketmq.client.exception.MQClientException: The consumer group[orders] has been created before, specify another name please.'
        fields: {name: 'orders'}
  - id: reasons-java-rpc.rocketmq-name-server
    says: {en: 'the application has no address of a RocketMQ name server', zh: '应用没有配置 RocketMQ name server 地址'}
    reason: '^.*(?:No name server address, please set it|\[rocketmq\.name-server\] must not be null|''rocketmq\.name-server'' is not defined)'
    trouble:
      severity: critical
      title: {en: 'the application has no address of a RocketMQ name server', zh: '应用没有配置 RocketMQ name server 地址'}
      cause: {en: 'The setting is missing, or its configuration was not loaded from Nacos.', zh: '缺少该配置，或没有从 Nacos 加载。'}
      remedy: {en: 'Set rocketmq.name-server=HOST:9876; for Spring Cloud Stream it is spring.cloud.stream.rocketmq.binder.name-server.', zh: '设置 rocketmq.name-server=HOST:9876；Spring Cloud Stream 为 spring.cloud.stream.rocketmq.binder.name-server。'}
    source: {class: 'RocketMQ', versions: 'all'}
    samples:
      - line: 'org.apache.rocketmq.client.exception.MQClientException: No name server address, please set it.'
      - line: 'java.lang.IllegalArgumentException: [rocketmq.name-server] must not be null'
      - line: 'The necessary spring property ''rocketmq.name-server'' is not defined, all rockertmq beans creation are skipped!'
  - id: reasons-java-rpc.rocketmq-producer-group
    says: {en: 'the application has no group for sending to RocketMQ', zh: '应用没有配置 RocketMQ 生产者组'}
    reason: '^.*\[rocketmq\.producer\.group\] must not be null'
    trouble:
      severity: critical
      title: {en: 'the application has no group for sending to RocketMQ', zh: '应用没有配置 RocketMQ 生产者组'}
      cause: {en: 'The setting is missing.', zh: '缺少该配置。'}
      remedy: {en: 'Set rocketmq.producer.group=orders-producer', zh: '设置 rocketmq.producer.group=orders-producer'}
    source: {class: 'RocketMQ', versions: 'all'}
    samples:
      - line: 'java.lang.IllegalArgumentException: [rocketmq.producer.group] must not be null'
  - id: reasons-java-rpc.rocketmq-disk
    says: {en: 'the broker of RocketMQ takes no messages, mostly because its disk is nearly full', zh: 'RocketMQ broker 拒绝消息，通常是磁盘将满'}
    reason: '^.*service not available now(?:\. It may be caused|, maybe disk full)'
    trouble:
      severity: critical
      title: {en: 'the broker of RocketMQ refuses messages, usually because its disk is nearly full', zh: 'RocketMQ broker 拒绝消息，通常是磁盘将满'}
      cause: {en: 'From 90 % on it refuses new messages. "CL:" in the line is the share that is in use.', zh: '使用率超过 90% 后会拒绝写入，该行 “CL:” 后是当前使用率。'}
      remedy: {en: 'Run df -h on the host of the broker. Free space, or set a shorter fileReservedTime (hours) in broker.conf.', zh: '在 broker 主机执行 df -h。清理磁盘，或在 broker.conf 中调小 fileReservedTime（小时）。'}
    source: {class: 'RocketMQ', versions: 'all'}
    samples:
      - line: 'org.apache.rocketmq.client.exception.MQBrokerException: CODE: 14  DESC: service not available now. It may be caused by one of the following reasons: the broker''s disk is full [CL:  0.95 CQ:  0.95 INDEX:  0.95]'
      - line: 'org.apache.rocketmq.client.exception.MQBrokerException: CODE: 14  DESC: service not available now, maybe disk full, CL:  0.95'
  - id: reasons-java-rpc.rocketmq-busy
    says: {en: 'the broker of RocketMQ cannot keep up and refuses messages', zh: 'RocketMQ broker 处理不过来，拒绝了消息'}
    reason: '^.*(?:broker|system) busy, start flow control for a while'
    trouble:
      severity: warning
      title: {en: 'the broker of RocketMQ cannot keep up and refuses messages', zh: 'RocketMQ broker 处理不过来，拒绝了消息'}
      cause: {en: 'Its disk or memory is too slow for the load.', zh: '磁盘或内存跟不上负载。'}
      remedy: {en: 'Send again later. On the broker look at the disk (iostat -x 1); sendMessageThreadPoolNums and waitTimeMillsInSendQueue in broker.conf give some room.', zh: '稍后重发。检查 broker 磁盘（iostat -x 1）；可适当调整 broker.conf 中的 sendMessageThreadPoolNums 和 waitTimeMillsInSendQueue。'}
    source: {class: 'RocketMQ', versions: 'all'}
    samples:
      - line: 'org.apache.rocketmq.client.exception.MQBrokerException: CODE: 2  DESC: [TIMEOUT_CLEAN_QUEUE]broker busy, start flow control for a while, period in queue: 206ms, size of queue: 5'
      - line: 'org.apache.rocketmq.client.exception.MQBrokerException: CODE: 2  DESC: [REJECTREQUEST]system busy, start flow control for a while'
  - id: reasons-java-rpc.rocketmq-size
    says: {en: 'a message is larger than RocketMQ takes', zh: '消息超过 RocketMQ 允许的大小'}
    reason: '^.*the message body size over max value, MAX: ?(?<name>\d{1,12})'
    trouble:
      severity: critical
      title: {en: 'a message is larger than the {name} bytes that RocketMQ accepts', zh: '消息超过 RocketMQ 允许的 {name} 字节'}
      cause: {en: 'The limit is 4 MB by default, at the producer and at the broker.', zh: '生产者和 broker 默认上限均为 4 MB。'}
      remedy: {en: 'Send a reference in place of the data. Or raise rocketmq.producer.max-message-size and maxMessageSize in broker.conf.', zh: '改为发送数据的引用；或同时调大 rocketmq.producer.max-message-size 和 broker.conf 的 maxMessageSize。'}
    source: {class: 'RocketMQ', versions: 'all'}
    samples:
      - line: 'org.apache.rocketmq.client.exception.MQClientException: CODE: 13  DESC: the message body size over max value, MAX: 4194304'
        fields: {name: '4194304'}
  - id: reasons-java-rpc.rocketmq-subscription
    says: {en: 'the instances of a RocketMQ group do not subscribe to the same', zh: '同一 RocketMQ 消费组的实例订阅不一致'}
    reason: '^.*the consumer''s subscription (?:not exist|not latest|group not exist)'
    trouble:
      severity: warning
      title: {en: 'the instances of a RocketMQ group have different subscriptions', zh: '同一 RocketMQ 消费组的实例订阅不一致'}
      cause: {en: 'All consumers of a group need the same topics and tags, else messages get lost. Right after a start it is harmless.', zh: '同一消费组的所有实例必须订阅相同的 topic 和 tag，否则会丢消息。刚启动时出现可以忽略。'}
      remedy: {en: 'Give different listeners different values of consumerGroup.', zh: '不同的监听器使用不同的 consumerGroup。'}
    source: {class: 'RocketMQ', versions: 'all'}
    samples:
      - line: 'org.apache.rocketmq.client.exception.MQBrokerException: CODE: 24  DESC: the consumer''s subscription not exist'
      - line: 'CODE: 25  DESC: the consumer''s subscription not latest'
      - line: 'the consumer''s subscription group not exist'
  - id: reasons-java-rpc.kafka-broker
    says: {en: 'the application does not reach Kafka', zh: '应用无法连接 Kafka'}
    reason: '^.*Connection to node -?\d{1,10} \((?<peer>[^)]{1,200})\) could not be established'
    trouble:
      severity: critical
      title: {en: 'the application cannot reach Kafka at {peer}', zh: '应用无法连接 Kafka {peer}'}
      cause: {en: 'If it is localhost, the address was not set or was not loaded from Nacos, or the broker itself gives that address to its clients.', zh: '若是 localhost，说明地址没有配置或没有从 Nacos 加载，或 broker 向客户端公布的就是该地址。'}
      remedy: {en: 'Set spring.kafka.bootstrap-servers=HOST:9092. If the node is not -1, correct advertised.listeners of the broker.', zh: '设置 spring.kafka.bootstrap-servers=HOST:9092。若节点号不是 -1，修改 broker 的 advertised.listeners。'}
    source: {class: 'Kafka', versions: 'all'}
    samples:
      - line: 'Connection to node -1 (localhost/127.0.0.1:9092) could not be established. Broker may not be available.'
        fields: {peer: 'localhost/127.0.0.1:9092'}
  - id: reasons-java-rpc.kafka-timeout
    says: {en: 'the application gets no answer from Kafka', zh: 'Kafka 没有响应应用的请求'}
    reason: '^.*(?:Topic (?<name>[\w.-]{1,200}) not present in metadata after|Timed out waiting for a node assignment|Timeout expired while fetching topic metadata)'
    trouble:
      severity: critical
      title: {en: 'the application gets no answer from Kafka', zh: 'Kafka 没有响应应用的请求'}
      cause: {en: 'The topic does not exist, or the broker tells its clients an address that they cannot reach.', zh: 'topic 不存在，或 broker 向客户端公布的地址不可达。'}
      remedy: {en: 'Create the topic. Test from the host of the application: nc -vz HOST 9092, with the HOST that is in advertised.listeners of the broker.', zh: '创建该 topic。在应用所在主机测试 nc -vz HOST 9092，HOST 为 broker 的 advertised.listeners 中的地址。'}
    source: {class: 'Kafka', versions: 'all'}
    samples:
      - line: 'org.apache.kafka.common.errors.TimeoutException: Topic orders not present in metadata after 60000 ms.'
        fields: {name: 'orders'}
      - line: 'org.apache.kafka.common.errors.TimeoutException: Timed out waiting for a node assignment.'
      - line: 'org.apache.kafka.common.errors.TimeoutException: Timeout expired while fetching topic metadata'
  - id: reasons-java-rpc.rabbit-login
    says: {en: 'RabbitMQ refuses user or password of the application', zh: 'RabbitMQ 拒绝了应用的用户名或密码'}
    reason: '^.*ACCESS_REFUSED - Login was refused'
    trouble:
      severity: critical
      until: [client-reached.rabbitmq]
      title: {en: 'RabbitMQ refuses user or password of the application', zh: 'RabbitMQ 拒绝了应用的用户名或密码'}
      cause: {en: 'User or password are wrong. The default user "guest" may log in only from the host of RabbitMQ itself.', zh: '用户名或密码错误。默认用户 guest 只能从 RabbitMQ 所在主机登录。'}
      remedy: {en: 'Create a user (rabbitmqctl add_user, set_permissions) and set spring.rabbitmq.username and password.', zh: '用 rabbitmqctl add_user 和 set_permissions 创建用户，并设置 spring.rabbitmq.username 和 password。'}
    source: {class: 'RabbitMQ', versions: 'all'}
    samples:
      - line: 'com.rabbitmq.client.AuthenticationFailureException: ACCESS_REFUSED - Login was refused using authentication mechanism PLAIN. For details see the broker logfile.'
  - id: reasons-java-rpc.rabbit-missing
    says: {en: 'RabbitMQ lacks a queue or exchange', zh: 'RabbitMQ 中缺少队列或交换机'}
    reason: '^.*NOT_FOUND - no (?:queue|exchange) ''(?<name>[^'']{1,200})'' in vhost'
    trouble:
      severity: critical
      title: {en: 'RabbitMQ has no queue or exchange {name}', zh: 'RabbitMQ 中没有队列或交换机 {name}'}
      cause: {en: 'Nobody created it, or it is in another virtual host.', zh: '没有创建，或位于其他 vhost。'}
      remedy: {en: 'Create it in the console of RabbitMQ (port 15672), or declare it in the application with a bean of type Queue or queuesToDeclare = @Queue("NAME"). Check spring.rabbitmq.virtual-host.', zh: '在 RabbitMQ 控制台（15672）创建，或在应用中用 Queue Bean 或 queuesToDeclare = @Queue("名称") 声明，并检查 spring.rabbitmq.virtual-host。'}
    source: {class: 'RabbitMQ', versions: 'all'}
    samples:
      - line: 'reply-code=404, reply-text=NOT_FOUND - no queue ''orders'' in vhost ''/'', class-id=50, method-id=10'
        fields: {name: 'orders'}
      - line: 'reply-code=404, reply-text=NOT_FOUND - no exchange ''orders'' in vhost ''/'', class-id=60, method-id=40'
        fields: {name: 'orders'}
  - id: reasons-java-rpc.rabbit-differs
    says: {en: 'a queue or exchange of RabbitMQ exists with other properties', zh: 'RabbitMQ 中已存在属性不同的队列或交换机'}
    reason: '^.*PRECONDITION_FAILED - inequivalent arg ''(?<name>[^'']{1,80})'''
    trouble:
      severity: critical
      title: {en: 'a queue or exchange of RabbitMQ exists with another value of {name}', zh: 'RabbitMQ 中已存在 {name} 取值不同的队列或交换机'}
      cause: {en: 'Its properties cannot be changed after it was created.', zh: '创建后属性无法修改。'}
      remedy: {en: 'Delete it in the console of RabbitMQ, if it has no messages that are needed, and start the application again. Otherwise declare it as it is.', zh: '若其中没有需要保留的消息，在 RabbitMQ 控制台删除后重启应用；否则按现有属性声明。'}
    source: {class: 'RabbitMQ', versions: 'all'}
    samples:
      - line: 'reply-code=406, reply-text=PRECONDITION_FAILED - inequivalent arg ''durable'' for queue ''orders'' in vhost ''/'': received ''true'' but current is ''false'''
        fields: {name: 'durable'}
  - id: reasons-java-rpc.rabbit-unreachable
    says: {en: 'the application does not reach RabbitMQ', zh: '应用无法连接 RabbitMQ'}
    reason: '^.*(?:AmqpConnectException: |Failed to check/redeclare auto-delete queue)'
    trouble:
      severity: warning
      until: [client-reached.rabbitmq]
      follows: [client-reached.rabbitmq-web-port]
      title: {en: 'the application cannot reach RabbitMQ', zh: '应用无法连接 RabbitMQ'}
      cause: {en: 'If no address is set, the application uses localhost:5672.', zh: '没有配置时会连接 localhost:5672。'}
      remedy: {en: 'Check that RabbitMQ runs at spring.rabbitmq.host (default: localhost): nc -vz HOST 5672. If you do not use RabbitMQ, remove spring-boot-starter-amqp or spring-cloud-starter-bus-amqp.', zh: '确认 RabbitMQ 在 spring.rabbitmq.host（默认 localhost）上运行：nc -vz HOST 5672。若不使用 RabbitMQ，去掉 spring-boot-starter-amqp 或 spring-cloud-starter-bus-amqp。'}
    source: {class: 'RabbitMQ', versions: 'all'}
    samples:
      - line: 'org.springframework.amqp.AmqpConnectException: java.net.ConnectException: Connection refused: connect'
      - line: 'Failed to check/redeclare auto-delete queue(s).'
  - id: reasons-java-rpc.stream-binder
    says: {en: 'Spring Cloud Stream does not know over which broker to send', zh: 'Spring Cloud Stream 不知道使用哪种消息中间件'}
    reason: '^.*(?:No binder(?:s)? (?:available|found)|A default binder has been requested, but there)'
    trouble:
      severity: critical
      title: {en: 'Spring Cloud Stream does not know which broker to use', zh: 'Spring Cloud Stream 不知道使用哪种消息中间件'}
      cause: {en: 'No binder is on the classpath, or there are several.', zh: '类路径中没有 binder，或有多个。'}
      remedy: {en: 'Add one (for RocketMQ spring-cloud-starter-stream-rocketmq). With several set spring.cloud.stream.default-binder=rocketmq.', zh: '添加一个 binder（RocketMQ 为 spring-cloud-starter-stream-rocketmq）。有多个时设置 spring.cloud.stream.default-binder=rocketmq。'}
    source: {class: 'Spring Cloud Stream', versions: 'all'}
    samples:
      - line: 'java.lang.IllegalStateException: A default binder has been requested, but there are no binders available for ''org.springframework.cloud.stream.messaging.DirectWithAttributesChannel'' : , and no default binder has been set.'
      - line: 'java.lang.IllegalStateException: No binders available'
      - line: 'No binder found'
  - id: reasons-java-rpc.xxl-job-token
    says: {en: 'XXL-JOB refuses the application because their tokens differ', zh: 'XXL-JOB 的访问令牌不一致，拒绝了该应用'}
    reason: '^.*The access token is wrong'
    trouble:
      severity: critical
      title: {en: 'XXL-JOB refuses the application because their tokens differ', zh: 'XXL-JOB 的访问令牌不一致，拒绝了该应用'}
      cause: {en: 'The admin server and the executor need the same token.', zh: '调度中心与执行器的令牌必须相同。'}
      remedy: {en: 'Set xxl.job.accessToken to the same value on both sides. The default of newer versions is default_token.', zh: '两侧把 xxl.job.accessToken 设为相同的值，新版本默认为 default_token。'}
    source: {class: 'XXL-JOB', versions: 'all'}
    samples:
      - line: '>>>>>>>>>>> xxl-job registry fail, registryParam:RegistryParam{registryGroup=''EXECUTOR''}, registryResult:ReturnT [code=500, msg=The access token is wrong., content=null]'
  - id: reasons-java-rpc.xxl-job-handler
    says: {en: 'the application lacks a task that XXL-JOB calls', zh: '应用中没有 XXL-JOB 调用的任务'}
    reason: '^.*job handler \[(?<name>[^\]]{0,200})\] not found'
    trouble:
      severity: critical
      title: {en: 'the application has no XXL-JOB task {name}', zh: '应用中没有 XXL-JOB 任务 {name}'}
      cause: {en: 'The name in the admin console differs from the one in @XxlJob, or the job belongs to another executor.', zh: '调度中心填写的名称与 @XxlJob 不一致，或任务选错了执行器。'}
      remedy: {en: 'Compare both. The class with @XxlJob has to be a bean (@Component).', zh: '核对两者。带 @XxlJob 的类必须是 Bean（@Component）。'}
    source: {class: 'XXL-JOB', versions: 'all'}
    samples:
      - line: 'job handler [orderJob] not found.'
        fields: {name: 'orderJob'}
  - id: reasons-java-rpc.xxl-job-port
    says: {en: 'the server inside the executor of XXL-JOB failed, usually because its port is taken', zh: 'XXL-JOB 执行器的内嵌服务出错，通常是端口被占用'}
    reason: '^.*xxl-job remoting server error'
    trouble:
      severity: critical
      title: {en: 'the server inside the executor of XXL-JOB failed, usually because its port is taken', zh: 'XXL-JOB 执行器的内嵌服务出错，通常是端口被占用'}
      cause: {en: 'Two applications on this host use the port 9999.', zh: '本机两个应用都使用了 9999 端口。'}
      remedy: {en: 'Give each its own xxl.job.executor.port, or set it to 0 for a free one.', zh: '为每个应用设置不同的 xxl.job.executor.port，或设为 0 自动选择。'}
    source: {class: 'XXL-JOB', versions: 'all'}
    samples:
      - line: '>>>>>>>>>>> xxl-job remoting server error. java.net.BindException: Address already in use'
  - id: reasons-java-rpc.admin-client
    says: {en: 'an application does not reach the server of Spring Boot Admin', zh: '应用无法连接 Spring Boot Admin 服务端'}
    reason: '^.*Failed to register application as Application\(name=(?<name>[^,]{1,200})(?!.{0,2000}(?:Too many open files|No space left on device|OutOfMemoryError))'
    trouble:
      severity: warning
      title: {en: '{name} cannot reach the server of Spring Boot Admin', zh: '{name} 无法连接 Spring Boot Admin 服务端'}
      cause: {en: 'The application itself works; only the monitoring page lacks it.', zh: '应用本身不受影响，只是监控页面中没有它。'}
      remedy: {en: 'Correct spring.boot.admin.client.url, or set spring.boot.admin.client.enabled=false. With Nacos the server finds the applications by itself, so the client is not needed.', zh: '修正 spring.boot.admin.client.url，或设置 spring.boot.admin.client.enabled=false。使用 Nacos 时服务端会自动发现应用，不需要该客户端。'}
    source: {class: 'Spring Boot Admin', versions: 'all'}
    samples:
      - line: 'Failed to register application as Application(name=orders, managementUrl=http://10.0.0.8:8081/actuator) at spring-boot-admin ([http://localhost:9100/instances]): timeout. Further attempts are logged on DEBUG level'
        fields: {name: 'orders'}
    refuses:
      - 'Failed to register application as Application(name=orders, managementUrl=http://10.0.0.8:8081/actuator) at spring-boot-admin ([http://localhost:9100/instances]): timeout. Further attempts are logged on DEBUG level: Too many open files'
      - 'Failed to register application as Application(name=orders, managementUrl=http://10.0.0.8:8081/actuator) at spring-boot-admin ([http://localhost:9100/instances]): timeout. Further attempts are logged on DEBUG level: No space left on device'
      - 'Failed to register application as Application(name=orders, managementUrl=http://10.0.0.8:8081/actuator) at spring-boot-admin ([http://localhost:9100/instances]): timeout. Further attempts are logged on DEBUG level: java.lang.OutOfMemoryError: Java heap space'
  - id: reasons-java-rpc.zipkin
    says: {en: 'traces are lost, because Zipkin does not answer', zh: 'Zipkin 没有响应，链路数据丢失'}
    reason: '^.*(?:Dropped \d{1,9} spans due to|Spans were dropped due to exceptions)'
    trouble:
      severity: notice
      title: {en: 'traces are lost, because Zipkin does not answer', zh: 'Zipkin 没有响应，链路数据丢失'}
      cause: {en: 'The application itself works.', zh: '应用本身不受影响。'}
      remedy: {en: 'Set spring.zipkin.base-url (Spring Boot 3: management.zipkin.tracing.endpoint), or switch it off with spring.zipkin.enabled=false (management.tracing.enabled=false).', zh: '设置 spring.zipkin.base-url（Spring Boot 3 为 management.zipkin.tracing.endpoint），或用 spring.zipkin.enabled=false（management.tracing.enabled=false）关闭。'}
    source: {class: 'Zipkin', versions: 'all'}
    samples:
      - line: 'Dropped 1 spans due to ResourceAccessException(I/O error on POST request for "http://localhost:9411/api/v2/spans": timeout)'
      - line: 'Spans were dropped due to exceptions. All subsequent errors will be logged at FINE level.'
  - id: reasons-java-rpc.health-check
    says: {en: 'something that the application uses does not answer its health check', zh: '应用所用的某个组件未通过健康检查'}
    reason: '^.*\b(?<name>[A-Z]\w{2,30}) health check failed'
    trouble:
      severity: notice
      wraps: true
      title: {en: '{name} does not answer the health check of the application', zh: '{name} 未通过应用的健康检查'}
      cause: {en: 'The exception below says why. As long as it lasts, /actuator/health answers DOWN, and Kubernetes may stop the pod.', zh: '下方的异常说明了原因。在此期间 /actuator/health 返回 DOWN，Kubernetes 可能会重启 Pod。'}
      remedy: {en: 'Correct its address and login. If you do not use it, switch the check off, such as management.health.redis.enabled=false.', zh: '修正地址和账号。若不使用该组件，关闭检查，例如 management.health.redis.enabled=false。'}
    source: {class: 'Spring Boot Actuator', versions: 'all'}
    samples:
      - line: 'Redis health check failed'
        fields: {name: 'Redis'}
      - line: 'Mail health check failed'
        fields: {name: 'Mail'}
  - id: reasons-java-rpc.seata-ext-configuration
    says: {en: 'Seata looks for an optional part that it does not need', zh: 'Seata 在查找可选组件，可以忽略'}
    reason: '^.*not found service provider for : ?(?:io|org\.apache)\.seata\.config\.ExtConfigurationProvider'
    trouble:
      severity: notice
      title: {en: 'Seata looks for an optional part that it does not need', zh: 'Seata 在查找可选组件，可以忽略'}
      cause: {en: 'It comes once at the start when the settings are not read through Spring.', zh: '不通过 Spring 读取配置时，启动过程中会出现一次。'}
      remedy: {en: 'It is harmless.', zh: '可以忽略。'}
      see: https://github.com/apache/incubator-seata/issues/2284
    source: {class: 'Seata', versions: 'all'}
    samples:
      - line: 'failed to load extConfiguration:not found service provider for : io.seata.config.ExtConfigurationProvider[null] and classloader : sun.misc.Launcher$AppClassLoader@4e0e2f2a'
      - line: 'not found service provider for : org.apache.seata.config.ExtConfigurationProvider'
