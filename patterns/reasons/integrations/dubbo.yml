# Dubbo and dubbo-go with Nacos as their registry.
patterns:
  - id: reasons-about-applications.dubbo26-registry
    before: [reasons-applications.dubbo-extension]
    says: {en: 'Dubbo 2.6 lacks its module for Nacos', zh: 'Dubbo 2.6 缺少 Nacos 注册中心模块'}
    reason: '^.*No such extension com\.alibaba\.dubbo\.registry\.RegistryFactory by name nacos'
    trouble:
      severity: critical
      topics: [nacos]
      title: {en: 'Dubbo 2.6 lacks its module for Nacos', zh: 'Dubbo 2.6 缺少 Nacos 注册中心模块'}
      cause: {en: 'The class com.alibaba.dubbo belongs to Dubbo 2.6. The module org.apache.dubbo:dubbo-registry-nacos is for 2.7 and later, so Dubbo 2.6 does not find it.', zh: 'com.alibaba.dubbo 属于 Dubbo 2.6，而 org.apache.dubbo:dubbo-registry-nacos 只适用于 2.7 及以后版本，因此找不到该扩展。'}
      remedy: {en: 'Add com.alibaba:dubbo-registry-nacos:2.6.7 in place of the one of org.apache.dubbo, or change everything to org.apache.dubbo.', zh: '改用 com.alibaba:dubbo-registry-nacos:2.6.7，或整体升级到 org.apache.dubbo。'}
      see: https://github.com/alibaba/nacos/issues/1193
    source: {class: 'ExtensionLoader', versions: '2.6'}
    samples:
      - line: 'Caused by: java.lang.IllegalStateException: No such extension com.alibaba.dubbo.registry.RegistryFactory by name nacos'
      - line: 'No such extension com.alibaba.dubbo.registry.RegistryFactory by name nacos, possible causes:'
      - line: 'java.lang.IllegalStateException: No such extension com.alibaba.dubbo.registry.RegistryFactory by name nacos!'
  - id: reasons-about-applications.dubbo26-library
    before: [reasons-applications.class-missing]
    says: {en: 'parts for Dubbo 2.6 and for a later Dubbo are mixed', zh: '混用了 Dubbo 2.6 与更高版本的组件'}
    reason: '^.*(?:NoSuchMethodError|NoClassDefFoundError|ClassNotFoundException): ?''?(?:[\w.$]{1,80} )?(?<name>com[./]alibaba[./]dubbo[./][\w./$]{1,160})'
    trouble:
      severity: critical
      title: {en: 'parts for Dubbo 2.6 and for a later Dubbo are mixed: {name}', zh: '混用了 Dubbo 2.6 与更高版本的组件：{name}'}
      cause: {en: 'Since 2.7 the classes of Dubbo are called org.apache.dubbo. A library that asks for com.alibaba.dubbo was built for 2.6.', zh: 'Dubbo 从 2.7 起包名改为 org.apache.dubbo。仍引用 com.alibaba.dubbo 的依赖面向 2.6。'}
      remedy: {en: 'The first line "at ..." below shows the library. Take its version for Apache Dubbo or remove it. If you stay with 2.6, use com.alibaba:dubbo and com.alibaba:dubbo-registry-nacos only.', zh: '下面第一行 at 指出是哪个依赖。换成支持 Apache Dubbo 的版本或移除它。若继续使用 2.6，只引入 com.alibaba:dubbo 和 com.alibaba:dubbo-registry-nacos。'}
      see: https://github.com/alibaba/spring-cloud-alibaba/issues/970
    source: {class: 'Dubbo', versions: 'all'}
    samples:
      - line: 'Caused by: java.lang.NoSuchMethodError: com.alibaba.dubbo.rpc.RpcContext.getContext()Lcom/alibaba/dubbo/rpc/RpcContext;'
        fields: {name: 'com.alibaba.dubbo.rpc.RpcContext.getContext'}
      - line: 'java.lang.NoClassDefFoundError: com/alibaba/dubbo/registry/support/ServiceInstanceRegistry'
        fields: {name: 'com/alibaba/dubbo/registry/support/ServiceInstanceRegistry'}
      - line: "java.lang.NoSuchMethodError: 'void com.alibaba.dubbo.common.logger.LoggerAdapter.setLevel(com.alibaba.dubbo.common.logger.Level)'"
        fields: {name: 'com.alibaba.dubbo.common.logger.LoggerAdapter.setLevel'}
      - line: 'Caused by: java.lang.ClassNotFoundException: com.alibaba.dubbo.common.URL'
        fields: {name: 'com.alibaba.dubbo.common.URL'}
  - id: reasons-about-applications.dubbo3-client1
    before: [reasons-spring.client-version]
    says: {en: 'Dubbo 3 needs version 2 of the Nacos client', zh: 'Dubbo 3 需要 2.x 版本的 nacos-client'}
    reason: '^.*NoSuchMethodError: ?''?(?:boolean )?com\.alibaba\.nacos\.api\.config\.ConfigService\.publishConfigCas'
    trouble:
      severity: critical
      topics: [nacos]
      title: {en: 'Dubbo 3 needs version 2 of the Nacos client', zh: 'Dubbo 3 需要 2.x 版本的 nacos-client'}
      cause: {en: 'An older nacos-client (1.x) is in the application, as Spring Cloud Alibaba up to 2021.0.1 brings it.', zh: '应用中的 nacos-client 是 1.x，Spring Cloud Alibaba 2021.0.1 及以前默认引入该版本。'}
      remedy: {en: 'Set com.alibaba.nacos:nacos-client to 2.x in dependencyManagement, and see with "mvn dependency:tree -Dincludes=com.alibaba.nacos" that it is the only one. The server has to be 2.x too, with port 9848 open.', zh: '在 dependencyManagement 中将 com.alibaba.nacos:nacos-client 设为 2.x，并用 mvn dependency:tree -Dincludes=com.alibaba.nacos 确认只有一个版本。服务端也需为 2.x，并开放 9848 端口。'}
      see: https://github.com/apache/dubbo/issues/8130
    source: {class: 'NacosConfigServiceWrapper', versions: '>=3.0'}
    samples:
      - line: 'java.lang.NoSuchMethodError: com.alibaba.nacos.api.config.ConfigService.publishConfigCas(Ljava/lang/String;Ljava/lang/String;Ljava/lang/String;Ljava/lang/String;)Z'
      - line: "java.lang.NoSuchMethodError: 'boolean com.alibaba.nacos.api.config.ConfigService.publishConfigCas(java.lang.String, java.lang.String, java.lang.String, java.lang.String)'"
  - id: reasons-about-applications.dubbo-metadata-call
    says: {en: 'a Dubbo of another kind asks Spring Cloud Dubbo for metadata that it does not have', zh: '其他类型的 Dubbo 向 Spring Cloud Dubbo 查询它没有的元数据'}
    reason: '^.*Service not found: ?com\.alibaba\.cloud\.dubbo\.service\.DubboMetadataService'
    trouble:
      severity: notice
      title: {en: 'another Dubbo version asks Spring Cloud Dubbo for metadata that it does not have', zh: '其他类型的 Dubbo 向 Spring Cloud Dubbo 查询它没有的元数据'}
      cause: {en: 'Dubbo 2.7.13 and dubbo-admin ask each provider for getMetadataInfo; spring-cloud-starter-dubbo does not offer it. Calls of your own services keep working.', zh: 'Dubbo 2.7.13 和 dubbo-admin 会调用提供者的 getMetadataInfo，而 spring-cloud-starter-dubbo 没有该方法。业务调用不受影响。'}
      remedy: {en: 'There is nothing to do if your calls work. To end the message give all applications the same version of Dubbo (2.7.8 with spring-cloud-starter-dubbo).', zh: '若业务调用正常，无需处理。要消除该提示，让所有应用使用相同的 Dubbo 版本（spring-cloud-starter-dubbo 对应 2.7.8）。'}
      see: https://github.com/apache/dubbo/issues/8498
    source: {class: 'DecodeableRpcInvocation', versions: '2.7'}
    samples:
      - line: 'java.lang.IllegalArgumentException: Service not found:com.alibaba.cloud.dubbo.service.DubboMetadataService, getMetadataInfo'
      - line: '[DUBBO] Decode rpc invocation failed: Service not found:com.alibaba.cloud.dubbo.service.DubboMetadataService, getMetadataInfo, dubbo version: 2.7.13, current host: 10.0.0.1'
  - id: reasons-about-applications.spring-cloud-dubbo
    before: [reasons-about-applications.listener-failed]
    says: {en: 'spring-cloud-starter-dubbo could not be set up', zh: 'spring-cloud-starter-dubbo 初始化失败'}
    reason: '^.*(?:Error creating bean with name ''(?:targeterBeanPostProcessor|com\.alibaba\.cloud\.dubbo\.)|\bat com\.alibaba\.cloud\.dubbo\.\S{1,120}DubboServiceMetadataRepository\.)'
    trouble:
      severity: critical
      wraps: true
      title: {en: 'spring-cloud-starter-dubbo could not be set up', zh: 'spring-cloud-starter-dubbo 初始化失败'}
      cause: {en: 'It works with Dubbo 2.7 and the Spring Cloud Alibaba of its own version only, and is no longer developed.', zh: '它只适用于 Dubbo 2.7 和同版本的 Spring Cloud Alibaba，并已停止维护。'}
      remedy: {en: 'With Dubbo 3 remove spring-cloud-starter-dubbo and take org.apache.dubbo:dubbo-spring-boot-starter with dubbo.registry.address=nacos://nacos.example:8848. With Dubbo 2.7 let spring-cloud-alibaba-dependencies set all versions.', zh: '使用 Dubbo 3 时，移除 spring-cloud-starter-dubbo，改用 org.apache.dubbo:dubbo-spring-boot-starter，并设置 dubbo.registry.address=nacos://主机:8848。使用 Dubbo 2.7 时，版本统一由 spring-cloud-alibaba-dependencies 管理。'}
      see: https://github.com/apache/dubbo/issues/9064
    source: {class: 'DubboServiceMetadataRepository', versions: 'all'}
    samples:
      - line: "Error creating bean with name 'targeterBeanPostProcessor' defined in class path resource [com/alibaba/cloud/dubbo/autoconfigure/DubboOpenFeignAutoConfiguration.class]: Unsatisfied dependency"
      - line: "Error creating bean with name 'com.alibaba.cloud.dubbo.service.DubboMetadataServiceProxy': Unsatisfied dependency expressed through constructor parameter 2"
      - line: 'java.lang.NullPointerException at com.alibaba.cloud.dubbo.metadata.repository.DubboServiceMetadataRepository.initSubscribedServices(DubboServiceMetadataRepository.java:200)'
  - id: reasons-about-applications.dubbo-port-http
    before: [reasons-about-applications.dubbo-late-answer, reasons-project.http-version]
    says: {en: 'an HTTP client got an answer that is not HTTP, often from a port of Dubbo', zh: 'HTTP 客户端收到的响应不是 HTTP，常见于调用了 Dubbo 端口'}
    reason: '^.*invalid version format: UNSUPPORTED'
    trouble:
      severity: critical
      title: {en: 'an HTTP client got an answer that is not HTTP, often from a port of Dubbo', zh: 'HTTP 客户端收到的响应不是 HTTP，常见于调用了 Dubbo 端口'}
      cause: {en: 'Dubbo 3 also registers the application under its name. In the same group of Nacos the gateway then finds port 20880 beside the port of the web server and calls each in turn.', zh: 'Dubbo 3 会以应用名注册。与 Spring Cloud 使用同一分组时，网关在 Web 端口之外还会拿到 20880 端口并轮流调用。'}
      remedy: {en: 'Look at the ports of the service in the console. If one is a Dubbo port: give Dubbo its own group on providers and consumers: dubbo.registry.group=dubbo. Or let it register interfaces only: dubbo.registry.register-mode=interface. The console then shows one port for each instance.', zh: '请在控制台查看该服务的端口。若其中有 Dubbo 端口：在提供者和消费者上为 Dubbo 设置独立分组：dubbo.registry.group=dubbo；或只注册接口：dubbo.registry.register-mode=interface。之后控制台中每个实例只有一个端口。'}
      see: https://github.com/apache/dubbo/issues/12253
    source: {class: 'HttpVersion', versions: '>=3.0'}
    samples:
      - line: 'java.lang.IllegalArgumentException: invalid version format: UNSUPPORTED'
  - id: reasons-about-applications.dubbo-late-answer
    says: {en: 'a Dubbo provider answered after the consumer had given up', zh: 'Dubbo 提供者在消费者超时后才返回'}
    reason: '^.*The timeout response finally returned at'
    trouble:
      severity: warning
      title: {en: 'a Dubbo provider answered after the consumer had given up', zh: 'Dubbo 提供者在消费者超时后才返回'}
      cause: {en: 'The call took longer than the timeout of the consumer (1 second, if nothing is set). Right after a start of the provider that is common.', zh: '调用时间超过消费者的超时（默认 1 秒）。提供者刚启动时较常见。'}
      remedy: {en: 'The addresses after "channel:" name consumer and provider. Check why the provider was slow at that second (garbage collection, database), or raise dubbo.consumer.timeout.', zh: 'channel: 后面是消费者和提供者的地址。检查提供者当时变慢的原因（GC、数据库），或调大 dubbo.consumer.timeout。'}
      see: https://github.com/apache/dubbo/issues/12780
    source: {class: 'DefaultFuture', versions: 'all'}
    samples:
      - line: '[DUBBO] The timeout response finally returned at 2023-07-22 08:59:55.070, response status is 40, channel: /10.0.0.78:55478 -> /10.0.0.125:20880, please check provider side for detailed result.'
  - id: reasons-about-applications.dubbo-provider-gone
    says: {en: 'Dubbo still calls a provider whose address no longer exists', zh: 'Dubbo 仍在调用已不存在的提供者地址'}
    reason: '^.*AnnotatedNoRouteToHostException: (?:[Nn]o route to host|Host is unreachable): /?(?<address>[\w.:-]{1,80}:\d{2,5})'
    trouble:
      severity: warning
      title: {en: '{address} is no longer reachable', zh: '{address} 已无法访问'}
      cause: {en: 'In Kubernetes it is mostly the address of a pod that was replaced, and the caller has not yet learned of the new one. Otherwise a firewall blocks it, or the network has no route to it.', zh: '在 Kubernetes 中通常是已被替换的 Pod 地址，调用方尚未获知新地址。其他情况是防火墙或网络不通。'}
      remedy: {en: 'Check whether {address} is still in the Nacos console. If it is not, restart the caller and update its Nacos client and Dubbo. If it is, try it from the caller: nc -vz HOST PORT.', zh: '在 Nacos 控制台查看 {address} 是否仍存在。若不存在，重启调用方，并升级其 nacos-client 和 Dubbo。若存在，从调用方执行 nc -vz 主机 端口。'}
      see: https://github.com/apache/dubbo/issues/12780
    source: {class: 'Netty', versions: 'all'}
    samples:
      - line: 'io.netty.channel.AbstractChannel$AnnotatedNoRouteToHostException: No route to host: /10.0.0.125:20880'
        fields: {address: '10.0.0.125:20880'}
      - line: 'io.netty.channel.AbstractChannel$AnnotatedNoRouteToHostException: Host is unreachable: /10.0.0.125:20880'
        fields: {address: '10.0.0.125:20880'}
  - id: reasons-about-clients.dubbo-go-export
    before: [reasons-about-clients.grpc-io]
    says: {en: 'dubbo-go could not register the service in Nacos', zh: 'dubbo-go 未能把服务注册到 Nacos'}
    reason: '^.*Registry protocol new exporter error, registry is '
    trouble:
      severity: critical
      topics: [nacos]
      wraps: true
      title: {en: 'dubbo-go could not register the service in Nacos', zh: 'dubbo-go 未能把服务注册到 Nacos'}
      cause: {en: 'The reason is in the previous line, after "error message is". Most often Nacos requires a login, port 9848 does not answer, or the interface has a "$" in its name, which Nacos does not accept.', zh: '具体原因在上一行的 error message is 之后。常见为：Nacos 开启了鉴权、9848 端口不通，或接口名中含有 Nacos 不支持的 $。'}
      remedy: {en: 'Set username, password and namespace (its id) under "registries" in the configuration of dubbo-go, and try: nc -vz HOST 9848 (main port + 1000). For grpc write an interface name without "$".', zh: '在 dubbo-go 配置的 registries 下设置 namespace（命名空间 ID）、username 和 password，并测试 nc -vz 主机 9848（主端口 + 1000）。grpc 协议请使用不含 $ 的 interface 名称。'}
      see: https://github.com/apache/dubbo-go/issues/873
    source: {class: 'dubbo-go', versions: 'all'}
    samples:
      - line: 'panic: service GrpcGreeterImpl export failed! err: Registry protocol new exporter error, registry is {registry://127.0.0.1:8848?registry=nacos}, url is {grpc://:20001/io.grpc.GreeterGrpc$IGreeter}'
      - line: 'panic: Registry protocol new exporter error, registry is {nacos://10.0.0.2:8848?registry=nacos}, url is {tri://:20000/com.example.OrderService}'
  - id: reasons-about-clients.dubbo-go-metadata-nil
    before: [reasons-about-clients.dubbo-go-protocols]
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
  - id: reasons-about-clients.dubbo-go-protocols
    before: [reasons-about-clients.dubbo-extension-null]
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
  - id: reasons-applications.dubbo-of-alibaba
    before: [reasons-applications.dubbo-of-alibaba-cut, reasons-spring.no-provider]
    says: {en: 'Dubbo finds no provider of a service', zh: 'Dubbo 找不到服务的提供者'}
    reason: '^.*[Nn]o provider available from registry localhost:9090 for service (?<name>[\w.:/-]{1,200})'
    trouble:
      severity: warning
      group: no-provider
      title: {en: 'Dubbo finds no provider of {name}', zh: 'Dubbo 找不到 {name} 的提供者'}
      cause: {en: 'localhost:9090 is not a real server: spring-cloud-starter-dubbo writes it in place of Nacos. It asks each provider for its list, and misses one that starts after the consumer. It is no longer developed.', zh: 'localhost:9090 并非真实地址，而是 spring-cloud-starter-dubbo 的占位写法。它向各提供者获取服务列表，若提供者晚于消费者启动就可能漏掉。该 starter 已停止维护。'}
      remedy: {en: 'Look at the instances of the provider in the console. If one is missing or has no dubbo.* metadata, restart it. Otherwise restart the consumer. For a lasting fix use dubbo-spring-boot-starter 3 with dubbo.registry.address=nacos://nacos.example:8848.', zh: '在控制台查看提供者的实例。若有实例缺失或没有 dubbo.* 元数据，重启该实例；否则重启消费者。长期方案是改用 dubbo-spring-boot-starter 3，并设置 dubbo.registry.address=nacos://nacos.example:8848。'}
      see: https://github.com/alibaba/spring-cloud-alibaba/issues/1805
    source: {class: 'spring-cloud-starter-dubbo', versions: 'all'}
    samples:
      - line: 'org.apache.dubbo.rpc.RpcException: No provider available from registry localhost:9090 for service com.example.Orders on consumer 10.0.0.9 use dubbo version 2.7.8'
        fields: {name: 'com.example.Orders'}

  - id: reasons-applications.dubbo-of-alibaba-cut
    before: [reasons-applications.dubbo-extension]
    says: {en: 'Dubbo finds no provider of a service', zh: 'Dubbo 找不到服务的提供者'}
    reason: '^.*[Nn]o provider available from registry localhost:9090(?! for service [\w.:/-])'
    trouble:
      severity: warning
      group: no-provider-cut
      title: {en: 'Dubbo finds no provider of a service', zh: 'Dubbo 找不到服务的提供者'}
      cause: {en: 'localhost:9090 is not a real server: spring-cloud-starter-dubbo writes it in place of Nacos. It can miss a provider that restarts, or that starts after the consumer.', zh: 'localhost:9090 并非真实地址，而是 spring-cloud-starter-dubbo 的占位写法。提供者重启或晚于消费者启动时可能被漏掉。'}
      remedy: {en: 'Look at the instances of the provider in the console. If one is missing or has no dubbo.* metadata, restart it. Otherwise restart the consumer. For a lasting fix use dubbo-spring-boot-starter 3 with dubbo.registry.address=nacos://nacos.example:8848.', zh: '在控制台查看提供者的实例。若有实例缺失或没有 dubbo.* 元数据，重启该实例；否则重启消费者。长期方案是改用 dubbo-spring-boot-starter 3，并设置 dubbo.registry.address=nacos://nacos.example:8848。'}
    source: {class: 'spring-cloud-starter-dubbo', versions: 'all'}
    samples:
      - line: 'RpcException: No provider available from registry localhost:9090'
  - id: reasons-applications.dubbo-extension
    before: [reasons-applications.class-missing]
    says: {en: 'Dubbo has no module for something', zh: 'Dubbo 缺少对应的模块'}
    reason: '^.*No such extension (?:org\.apache|com\.alibaba)\.dubbo\.[\w.]{1,120} by name (?<name>[\w-]{1,60})'
    trouble:
      severity: critical
      title: {en: 'Dubbo has no module for {name}', zh: 'Dubbo 缺少 {name} 对应的模块'}
      cause: {en: 'With nacos either dubbo-registry-nacos or nacos-client is missing: Dubbo does not bring the client by itself.', zh: '若为 nacos，则缺少 dubbo-registry-nacos 或 nacos-client，Dubbo 不会自动引入客户端。'}
      remedy: {en: 'For nacos add org.apache.dubbo:dubbo-registry-nacos in the version of Dubbo, and com.alibaba.nacos:nacos-client 2.x. From Dubbo 3.3 on dubbo-nacos-spring-boot-starter brings both.', zh: '若为 nacos，添加与 Dubbo 同版本的 org.apache.dubbo:dubbo-registry-nacos 以及 com.alibaba.nacos:nacos-client 2.x。Dubbo 3.3 起可用 dubbo-nacos-spring-boot-starter 一并引入。'}
      see: https://github.com/apache/dubbo/issues/10723
    source: {class: 'ExtensionLoader', versions: 'all'}
    samples:
      - line: 'java.lang.IllegalStateException: No such extension org.apache.dubbo.registry.RegistryFactory by name nacos, possible causes:'
        fields: {name: 'nacos'}
      - line: 'java.lang.IllegalStateException: No such extension com.alibaba.dubbo.rpc.Protocol by name rest!'
        fields: {name: 'rest'}
  - id: reasons-applications.dubbo-signs
    before: [reasons-applications.dubbo-qos]
    says: {en: 'Dubbo does not like the signs in a setting, but takes them', zh: 'Dubbo 提示配置含有特殊字符，但仍会使用'}
    reason: '^.*Invalid (?<name>[\w.-]{1,60})=".{0,300}?" contains illegal character, only digit'
    trouble:
      severity: notice
      title: {en: 'Dubbo warns about the characters in {name}, but accepts them', zh: 'Dubbo 提示 {name} 含有特殊字符，但仍会使用'}
      cause: {en: 'In 3.1 and later it only writes this error and continues.', zh: '3.1 起只输出该错误，不影响运行。'}
      remedy: {en: 'If the login at Nacos fails as well, give its user a password without # & ? % and +, which have their own meaning in an address.', zh: '若登录 Nacos 也失败，请为该用户设置不含 #、&、?、%、+ 的密码，这些字符在地址中有特殊含义。'}
      see: https://github.com/apache/dubbo/issues/16073
    source: {class: 'ConfigValidationUtils', versions: '>=3.1.0'}
    samples:
      - line: 'Parameter value format error. Invalid password="a@b" contains illegal character, only digit, letter, ''-'', ''_'' or ''.'' is legal.'
        fields: {name: 'password'}
  - id: reasons-java-rpc.dubbo-forbid
    before: [reasons-java-rpc.dubbo-check-cut]
    says: {en: 'Dubbo finds no provider of a service', zh: 'Dubbo 找不到某服务的提供者'}
    reason: '^.*Forbid consumer (?<peer>\S{1,80}) access service (?<name>[\w.$/:-]{1,200}) from registry'
    trouble:
      severity: critical
      group: no-provider
      title: {en: 'Dubbo finds no provider of {name}', zh: 'Dubbo 找不到 {name} 的提供者'}
      cause: {en: 'The word "Forbid" is misleading: mostly the registry has no instance of it, or it was switched off in Dubbo Admin.', zh: '“Forbid” 容易误解：通常是注册中心中没有该服务的实例，或在 Dubbo Admin 中被禁用。'}
      remedy: {en: 'Look in the console of Nacos for "providers:" with that interface, in the namespace and group of the consumer. Compare also version and group in @DubboReference and @DubboService.', zh: '在 Nacos 控制台消费者所在的命名空间和分组中查找 “providers:” 加接口名的服务，并核对 @DubboReference 与 @DubboService 的 version 和 group。'}
    source: {class: 'Dubbo', versions: '<3'}
    samples:
      - line: 'org.apache.dubbo.rpc.RpcException: Forbid consumer 10.0.0.8 access service com.shop.OrderApi from registry 10.0.0.5:8848 use dubbo version 2.7.8, Please check registry access list (whitelist/blacklist).'
        fields: {peer: '10.0.0.8', name: 'com.shop.OrderApi'}
  - id: reasons-java-rpc.dubbo-check-cut
    before: [reasons-java-rpc.dubbo-serializable]
    says: {en: 'Dubbo finds no provider at the start', zh: 'Dubbo 启动时找不到提供者'}
    reason: '^.*Failed to check the status of the service (?<name>[\w.$/-]{1,200}?) ?\. No provider available(?: for the service)?[ .]{0,4}$'
    trouble:
      severity: critical
      group: no-provider
      title: {en: 'Dubbo finds no provider of {name}', zh: 'Dubbo 找不到 {name} 的提供者'}
      cause: {en: 'A consumer checks at its start that a provider is registered.', zh: '消费者启动时会检查是否已有提供者注册。'}
      remedy: {en: 'Start the provider first, or set dubbo.consumer.check=false. If it runs, look for it in the console, and compare namespace, group, version and the package of the interface on both sides.', zh: '先启动提供者，或设置 dubbo.consumer.check=false。若它已运行，在控制台查找它，并核对两端的命名空间、分组、版本和接口的包名。'}
    source: {class: 'Dubbo', versions: 'all'}
    samples:
      - line: 'Failed to check the status of the service com.shop.StockService. No provider available for the service'
        fields: {name: 'com.shop.StockService'}
  - id: reasons-java-rpc.dubbo-register
    before: [reasons-java-rpc.dubbo-mapping]
    says: {en: 'Dubbo could not register a service at Nacos or subscribe to it', zh: 'Dubbo 向 Nacos 注册或订阅服务失败'}
    reason: '^.*Failed to (?<state>register|subscribe|unregister|lookup) (?:dubbo|consumer|tri|rest|provider)://(?!.{1,3000}?(?:not connected|refused|timed out))'
    trouble:
      severity: notice
      topics: [nacos]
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
      - line: 'Failed to register dubbo://10.0.0.8:20880/com.shop.OrderApi to nacos nacos://10.0.0.5:8848'
        fields: {state: 'register'}
    refuses:
      - 'Failed to register dubbo://10.0.0.8:20880/com.shop.OrderApi to registry 10.0.0.5:8848, cause: Client not connected'
      - 'Failed to register dubbo://10.0.0.8:20880/com.shop.OrderApi to registry 10.0.0.5:8848, cause: Connection refused'
      - 'Failed to register dubbo://10.0.0.8:20880/com.shop.OrderApi to registry 10.0.0.5:8848, cause: connect timed out'
  - id: reasons-java-rpc.dubbo-registry-unset
    before: [reasons-java-rpc.dubbo-connect]
    says: {en: 'Dubbo has no address of a registry', zh: 'Dubbo 没有配置注册中心地址'}
    reason: '^.*please config <dubbo:registry address'
    trouble:
      severity: critical
      title: {en: 'Dubbo has no address of a registry', zh: 'Dubbo 没有配置注册中心地址'}
      cause: {en: 'dubbo.registry.address is not set, or was not loaded.', zh: '没有设置 dubbo.registry.address，或该配置没有加载。'}
      remedy: {en: 'Set dubbo.registry.address=nacos://nacos.example:8848?namespace=ID', zh: '设置 dubbo.registry.address=nacos://nacos.example:8848?namespace=ID'}
    source: {class: 'Dubbo', versions: 'all'}
    samples:
      - line: 'java.lang.IllegalStateException: No such any registry to reference com.shop.OrderApi on the consumer 10.0.0.8 use dubbo version 2.7.8, please config <dubbo:registry address="..." /> to your spring config.'
      - line: 'please config <dubbo:registry address="..." /> to your spring config.'
  # The local port is 0 if the client never had a connection (`AbstractClient.getLocalAddress`).
  - id: reasons-java-rpc.dubbo-reconnect
    before: [reasons-java-rpc.dubbo-connect]
    says: {en: 'the Dubbo consumer cannot reconnect to a provider that it had reached', zh: 'Dubbo 消费者无法重连此前连通过的提供者'}
    reason: '^.*Fail to connect to HeaderExchangeClient \[channel=[\w.]{1,128}+ \[[\w./-]{1,128}+:[1-9]\d{0,4}+ -> [\w.-]{0,128}+/(?<peer>[\w.-]{1,128}+:\d{1,5})\]'
    trouble:
      severity: warning
      about: peer
      title: {en: 'the Dubbo consumer keeps trying to reconnect to {peer}', zh: 'Dubbo 消费者反复尝试重连 {peer}'}
      cause: {en: 'The address worked before. The provider has stopped or can no longer be reached, and the consumer still holds its address.', zh: '该地址此前可用。提供者已停止或不再可达，而消费者仍持有其地址。'}
      remedy: {en: 'If {peer} should run, check that provider. Otherwise see whether Nacos still lists it: if so, remove it there; if not, restart the consumer.', zh: '若 {peer} 应在运行，请检查该提供者。否则查看 Nacos 是否仍列出它：若是，请在 Nacos 中移除；若否，请重启消费者。'}
    source: {class: 'ReconnectTimerTask', versions: 'all', basis: log}
    samples:
      - line: '[DUBBO] Fail to connect to HeaderExchangeClient [channel=org.apache.dubbo.remoting.transport.netty4.NettyClient [/10.0.0.5:40112 -> /10.0.0.8:20880]], dubbo version: 2.7.15, current host: 10.0.0.5'
        fields: {peer: '10.0.0.8:20880'}
    refuses:
      - '[DUBBO] Fail to connect to HeaderExchangeClient [channel=org.apache.dubbo.remoting.transport.netty4.NettyClient [10.0.0.5:0 -> /172.17.0.3:20880]]'
  - id: reasons-java-rpc.dubbo-connect
    before: [reasons-java-rpc.dubbo-channel-closed]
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
  - id: reasons-java-rpc.dubbo-empty-list
    before: [reasons-java-rpc.dubbo-metadata]
    says: {en: 'Nacos notified Dubbo that a service has no provider any more', zh: 'Nacos 通知 Dubbo 某服务已没有提供者'}
    reason: '^.*(?:[Rr]eceived empty (?:url )?address list and empty protection is disabled|[Rr]eceived url with EMPTY protocol)'
    trouble:
      severity: warning
      topics: [nacos]
      title: {en: 'Nacos notified Dubbo that a service has no provider any more', zh: 'Nacos 通知 Dubbo 某服务已没有提供者'}
      cause: {en: 'All providers went offline or lost their connection, or Nacos was just starting.', zh: '提供者全部下线或断开连接，或 Nacos 刚启动。'}
      remedy: {en: 'Look for the service in the console. To keep the last known addresses in such moments set dubbo.registry.enable-empty-protection=true.', zh: '在控制台查看该服务。若希望保留最近的地址，设置 dubbo.registry.enable-empty-protection=true。'}
    source: {class: 'Dubbo', versions: '>=3', basis: log}
    samples:
      - line: '[DUBBO] Received empty url address list and empty protection is disabled, will clear current available addresses, dubbo version: 3.1.0'
      - line: 'Received url with EMPTY protocol from registry orders, will clear all available addresses.'
      - line: 'Service com.shop.OrderApi received empty address list and empty protection is disabled, will clear current available addresses'
  - id: reasons-java-rpc.dubbo-late-timeout
    says: {en: 'the timer of a Dubbo call fired after the caller had stopped waiting', zh: 'Dubbo 调用的定时器在调用方停止等待后才触发'}
    reason: '^.*\bat org\.apache\.dubbo\.common\.threadpool\.ThreadlessExecutor\.execute\('
    harmless: true
    trouble:
      severity: notice
      title: {en: 'the timer of a Dubbo call fired after the caller had stopped waiting', zh: 'Dubbo 调用的定时器在调用方停止等待后才触发'}
      cause: {en: 'The caller and a timer both watch the timeout, and the caller noticed it first.', zh: '调用方和定时器都在检测超时，而调用方先发现了超时。'}
      remedy: {en: 'Nothing to do about this line. The call that timed out has a line of its own.', zh: '此行无需处理。超时的调用另有日志。'}
    source: {class: 'ThreadlessExecutor', versions: '>=3', basis: log}
    samples:
      - line: 'at org.apache.dubbo.common.threadpool.ThreadlessExecutor.execute(ThreadlessExecutor.java:101) ~[dubbo-3.3.4.jar:3.3.4]'
  - id: reasons-java-rpc.dubbo-mapping-race
    before: [reasons-server.database-duplicate, reasons-server.changed-meanwhile]
    says: {en: 'several Dubbo providers published the same interface mapping at once', zh: '多个 Dubbo 提供者同时发布了同一条接口映射'}
    reason: '^.*(?:Duplicate entry ''[\w.$]{1,250}-mapping-[^'']{0,128}'' for key ''(?:config_info\.)?uk_config_?info|, group=mapping, .{0,200}Cas publish fail)'
    harmless: true
    trouble:
      severity: notice
      unless: [starting]
      title: {en: 'several Dubbo providers published the same interface mapping at once', zh: '多个 Dubbo 提供者同时发布了同一条接口映射'}
      cause: {en: 'Providers that start together all write this configuration. One succeeds, and the others read it and try again.', zh: '同时启动的提供者都会写入该配置。其中一个成功，其余的读取后重试。'}
      remedy: {en: 'Nothing to do, unless consumers find no provider: then check that the configuration named after the interface, in the group mapping, lists the application.', zh: '无需处理。若消费者找不到提供者，请确认 mapping 分组中以接口命名的配置包含该应用。'}
    source: {class: 'MetadataServiceNameMapping', versions: '>=3', basis: log}
    samples:
      - line: 'Duplicate entry ''com.shop.OrderApi-mapping-'' for key ''uk_configinfo_datagrouptenant'''
      - line: 'Duplicate entry ''com.shop.OrderApi-mapping-dev'' for key ''config_info.uk_configinfo_datagrouptenant'''
      - line: 'fail, dataId=com.shop.OrderApi, group=mapping, tenant=, code=500, msg=Cas publish fail, server md5 may have changed.'
  - id: reasons-java-rpc.dubbo-mapping
    before: [reasons-java-rpc.dubbo-invoke-failed]
    says: {en: 'Dubbo could not write into Nacos which application offers a service', zh: 'Dubbo 未能在 Nacos 中写入服务与应用的对应关系'}
    reason: '^.*Failed register interface application mapping for service (?<name>[\w.$/:-]{1,200})'
    trouble:
      severity: critical
      topics: [nacos]
      wraps: true
      title: {en: 'Dubbo could not record in Nacos which application provides {name}', zh: 'Dubbo 未能在 Nacos 中写入 {name} 与应用的对应关系'}
      cause: {en: 'It stores that as a configuration in the group "mapping". The user has no write permission there, or many providers wrote at the same time.', zh: '该信息以配置形式保存在 “mapping” 分组。可能是用户没有写权限，或多个提供者同时写入。'}
      remedy: {en: 'Give the user the right to write in that namespace, and set username and password also in dubbo.metadata-report. If it came once while several providers started, start this one again.', zh: '给该用户授予该命名空间的写权限，并在 dubbo.metadata-report 中也配置 username 和 password。若只在多个提供者同时启动时出现，重新启动该提供者。'}
    source: {class: 'Dubbo', versions: '>=3'}
    samples:
      - line: '[DUBBO] Failed register interface application mapping for service com.shop.OrderApi, dubbo version: 3.2.0'
        fields: {name: 'com.shop.OrderApi'}
  - id: reasons-java-rpc.dubbo-metadata
    before: [reasons-java-rpc.dubbo-decode]
    says: {en: 'Dubbo could not fetch the list of services of an application', zh: 'Dubbo 未能获取某应用的服务列表'}
    reason: '^.*Failed to get (?:app )?metadata for revision'
    trouble:
      severity: warning
      title: {en: 'Dubbo could not fetch the list of services of an application', zh: 'Dubbo 未能获取某应用的服务列表'}
      cause: {en: 'The consumer asks the provider itself (port 20880 or a metadata port) or the metadata centre, and got no answer.', zh: '消费者会向提供者（20880 或元数据端口）或元数据中心查询，但没有得到响应。'}
      remedy: {en: 'Test the address in the line with nc -vz HOST PORT. Or keep the list in Nacos on both sides: dubbo.application.metadata-type=remote and dubbo.metadata-report.address=nacos://nacos.example:8848.', zh: '用 nc -vz HOST PORT 测试该行中的地址。或两侧都把元数据放在 Nacos：dubbo.application.metadata-type=remote，dubbo.metadata-report.address=nacos://nacos.example:8848。'}
    source: {class: 'Dubbo', versions: '>=3'}
    samples:
      - line: '[DUBBO] Failed to get app metadata for revision 1a2b for type local from instance 10.0.0.8:20880'
      - line: 'java.lang.IllegalStateException: Failed to get metadata for revision after 3 retries, revision=1a2b'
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
    before: [reasons-java-rpc.dubbo-call-slow]
    says: {en: 'Dubbo could not use Nacos as its registry', zh: 'Dubbo 无法使用 Nacos 注册中心'}
    reason: '^.*(?:Can not create registry (?:nacos://|service-discovery-registry://.{0,2000}?registry=nacos)|Failed to register .{1,2000}? to nacos nacos://|Can not create registry\W{0,8}$|Failed to register\W{3}.{0,40}to nacos\W{0,8}$)'
    trouble:
      severity: warning
      topics: [nacos]
      wraps: true
      title: {en: 'Dubbo could not use Nacos as its registry', zh: 'Dubbo 无法使用 Nacos 注册中心'}
      cause: {en: 'The last "Caused by" below says why. Most often the gRPC port of Nacos (the main port plus 1000) is not reachable, the address is wrong, or the login is refused.', zh: '原因见下方最后一个 “Caused by”。最常见的是 Nacos 的 gRPC 端口（主端口 +1000）不通、地址有误或登录被拒绝。'}
      remedy: {en: 'Run on {this-host}: nc -vz HOST 9848 (main port + 1000). If it fails, start Nacos or map that port to 9848, also for a NodePort or proxy. If it answers, check username, password and namespace in dubbo.registry.address.', zh: '在{this-host}执行 nc -vz HOST 9848（主端口 + 1000）。不通则启动 Nacos，或把该端口映射到 9848（NodePort 和代理同样需要）。若能通，检查 dubbo.registry.address 中的用户名、密码和 namespace。'}
    source: {class: 'Dubbo', versions: 'all'}
    samples:
      - line: 'Can not create registry'
      - line: 'Failed to register ... to nacos'
      - line: 'java.lang.RuntimeException: Can not create registry nacos://10.0.0.5:8848/org.apache.dubbo.registry.RegistryService?application=orders'
      - line: 'Can not create registry service-discovery-registry://10.0.0.5:8848/org.apache.dubbo.registry.RegistryService?application=orders&registry=nacos'
      - line: 'Failed to register hessian://10.0.0.8:20880/com.shop.OrderApi to nacos nacos://10.0.0.5:8848'
    refuses:
      - 'Can not create registry zookeeper://10.0.0.5:2181'

  - id: reasons-others-dubbo.import-registry
    says: {en: 'dubbo-go misses a part that the program has to import', zh: 'dubbo-go 缺少需要导入的组件'}
    reason: '^.*(?<name>registry|protocol|config center|loadbalance) for (?<target>[\w-]{2,40}) (?:is not existing, make sure you have import|does not exist\. please make sure)'
    trouble:
      severity: critical
      title: {en: 'dubbo-go has no "{target}" because the program does not import it ({name})', zh: 'dubbo-go 没有 {target}，因为程序没有导入它（{name}）'}
      cause: {en: 'In Go a registry, protocol or other part only exists when its package is imported. Or the name in the settings is mistyped.', zh: 'Go 程序只有导入了对应的包，注册中心、协议等组件才存在。也可能是配置中的名称写错。'}
      remedy: {en: 'Add to the imports of main.go: _ "dubbo.apache.org/dubbo-go/v3/imports". It brings all parts, Nacos too.', zh: '在 main.go 的 import 中加入 _ "dubbo.apache.org/dubbo-go/v3/imports"，它包含全部组件，包括 Nacos。'}
    source: {class: 'dubbo-go', versions: 'all'}
    samples:
      - line: 'panic: registry for nacos does not exist. please make sure that you have imported the package dubbo.apache.org/dubbo-go/v3/registry/nacos.'
        fields: {name: 'registry', target: 'nacos'}
      - line: 'panic: protocol for tri is not existing, make sure you have import the package.'
        fields: {name: 'protocol', target: 'tri'}
      - line: 'config center for nacos is not existing, make sure you have import the package.'
        fields: {name: 'config center', target: 'nacos'}
      - line: 'loadbalance for p2c is not existing, make sure you have import the package.'
        fields: {name: 'loadbalance', target: 'p2c'}
  - id: reasons-others-dubbo.no-provider-old
    before: [reasons-spring.no-provider]
    says: {en: 'dubbo-go finds no provider of a service', zh: 'dubbo-go 找不到服务的提供者'}
    reason: '^.*Failed to check the status of the service (?<name>[\w.$/-]{1,200}?) ?\. No provider available for the service to the consumer'
    trouble:
      severity: critical
      group: dubbo-go
      title: {en: 'dubbo-go finds no provider of {name}, so the consumer does not start', zh: 'dubbo-go 找不到 {name} 的提供者，消费者无法启动'}
      cause: {en: 'No provider is registered under this interface, group and version, or the program does not import the registry for Nacos.', zh: '没有提供者以该接口、分组和版本注册，或程序没有导入 Nacos 注册中心组件。'}
      remedy: {en: 'Look for "providers:{name}" in the console. Start the provider first, or set "check: false" for the reference in the consumer.', zh: '在控制台查找 providers:{name}。先启动提供者，或在消费者的引用中设置 check: false。'}
      see: https://github.com/apache/dubbo-go/issues/173
    source: {class: 'dubbo-go', versions: '1.x'}
    samples:
      - line: 'panic: Failed to check the status of the service com.example.OrderService . No provider available for the service to the consumer use dubbo version 1.4.0'
        fields: {name: 'com.example.OrderService'}
      - line: 'Failed to check the status of the service com.example.OrderService. No provider available for the service to the consumer use dubbo version 2.0.2'
        fields: {name: 'com.example.OrderService'}
  - id: reasons-others-dubbo.address-empty
    says: {en: 'dubbo-go was not given the address of the registry', zh: 'dubbo-go 没有配置注册中心地址'}
    reason: '^.*(?:url\.location is empty!|nacos client name must set|Invalid (?:Registry|MetadataReport) Config\.)'
    trouble:
      severity: critical
      title: {en: 'dubbo-go was not given the address of the registry', zh: 'dubbo-go 没有配置注册中心地址'}
      cause: {en: 'The address below "registries" is empty or the entry has the wrong indent, so dubbo-go does not see it.', zh: 'registries 下的 address 为空，或缩进错误导致 dubbo-go 没有读到。'}
      remedy: {en: 'In dubbogo.yaml write, below dubbo: registries: nacos: protocol: nacos, address: nacos.example:8848. The variable DUBBO_GO_CONFIG_PATH names the file.', zh: '在 dubbogo.yaml 的 dubbo: registries: nacos: 下填写 protocol: nacos 和 address: nacos.example:8848。文件路径由环境变量 DUBBO_GO_CONFIG_PATH 指定。'}
    source: {class: 'dubbo-go', versions: '>=3.0.0'}
    samples:
      - line: 'panic: url.location is empty!'
      - line: 'nacos client name must set'
      - line: 'Invalid Registry Config.'
      - line: 'Invalid MetadataReport Config.'
  - id: reasons-others-dubbo.config-file
    says: {en: 'dubbo-go does not find its configuration file', zh: 'dubbo-go 找不到配置文件'}
    reason: '^.*open \S{0,200}(?:dubbogo\.yaml|conf/client\.yml): (?:no such file|The system cannot find)'
    trouble:
      severity: critical
      title: {en: 'dubbo-go does not find its configuration file', zh: 'dubbo-go 找不到配置文件'}
      cause: {en: 'It looks for ../conf/dubbogo.yaml, seen from the directory in which the program was started.', zh: '它默认查找 ../conf/dubbogo.yaml，相对于启动程序时所在的目录。'}
      remedy: {en: 'Name the file before the start: export DUBBO_GO_CONFIG_PATH=/app/conf/dubbogo.yaml. Versions 1.x want CONF_CONSUMER_FILE_PATH and CONF_PROVIDER_FILE_PATH.', zh: '启动前指定文件：export DUBBO_GO_CONFIG_PATH=/app/conf/dubbogo.yaml。1.x 版本使用 CONF_CONSUMER_FILE_PATH 和 CONF_PROVIDER_FILE_PATH。'}
    source: {class: 'dubbo-go', versions: 'all'}
    samples:
      - line: 'panic: open ../conf/dubbogo.yaml: no such file or directory'
      - line: 'open conf/client.yml: The system cannot find the file specified.'
  - id: reasons-others-dubbo.app-mapping
    says: {en: 'dubbo-go does not know which application offers the interface', zh: 'dubbo-go 不知道该接口由哪个应用提供'}
    reason: '^.*(?:There is no service app mapping data|Should has at least one way to know which services this interface belongs to)'
    trouble:
      severity: critical
      title: {en: 'dubbo-go does not know which application offers the interface', zh: 'dubbo-go 不知道该接口由哪个应用提供'}
      cause: {en: 'With service discovery by application the provider writes into the metadata center which application has which interface. That entry is missing: the provider did not run yet, or the two use different metadata centers, namespaces or groups.', zh: '应用级服务发现依赖提供者写入元数据中心的“接口—应用”映射。该映射不存在：提供者还没有启动过，或双方的元数据中心、命名空间、分组不同。'}
      remedy: {en: 'Start the provider first. Set the same metadata-report on both sides, or name the application in the consumer with "provided-by". With old Dubbo 2 providers set registry-type: interface.', zh: '先启动提供者；双方使用相同的 metadata-report，或在消费者中用 provided-by 指定应用名。提供者是旧的 Dubbo 2 时设置 registry-type: interface。'}
    source: {class: 'dubbo-go', versions: '>=3.0.0'}
    samples:
      - line: 'There is no service app mapping data.'
      - line: 'Should has at least one way to know which services this interface belongs to, subscription url: consumer://10.0.0.7/com.example.OrderService'
  - id: reasons-others-dubbo.metadata-report
    says: {en: 'dubbo-go has no metadata center', zh: 'dubbo-go 没有配置元数据中心'}
    reason: '^.*the metadataReport URL is not configured'
    trouble:
      severity: warning
      title: {en: 'dubbo-go has no metadata center', zh: 'dubbo-go 没有配置元数据中心'}
      cause: {en: 'Service discovery by application needs one when metadata-type is "remote", or when interfaces are looked up without "provided-by".', zh: '应用级服务发现在 metadata-type 为 remote，或查找接口时没有 provided-by 的情况下需要元数据中心。'}
      remedy: {en: 'Add to dubbogo.yaml, below dubbo: metadata-report: protocol: nacos, address: nacos.example:8848. A program that uses registry-type: interface can ignore this.', zh: '在 dubbogo.yaml 的 dubbo: metadata-report: 下填写 protocol: nacos 和 address: nacos.example:8848。使用 registry-type: interface 时可以忽略。'}
    source: {class: 'dubbo-go', versions: '>=3.0.0'}
    samples:
      - line: 'the metadataReport URL is not configured, you should configure it.'
  - id: reasons-others-dubbo.metadata-service
    says: {en: 'dubbo-go cannot offer its metadata because a package is not imported', zh: 'dubbo-go 无法提供元数据服务，因为缺少导入的包'}
    reason: '^.*(?:get metadata service exporter failed|get local metadata service failed|MetadataService failed beacause of)'
    trouble:
      severity: warning
      title: {en: 'dubbo-go cannot offer its metadata because a package is not imported', zh: 'dubbo-go 无法提供元数据服务，因为缺少导入的包'}
      cause: {en: 'Consumers that discover by application ask the provider for its interfaces and then get no answer.', zh: '应用级消费者会向提供者查询接口列表，此时得不到响应。'}
      remedy: {en: 'Add to the imports of main.go: _ "dubbo.apache.org/dubbo-go/v3/imports"', zh: '在 main.go 的 import 中加入 _ "dubbo.apache.org/dubbo-go/v3/imports"'}
    source: {class: 'dubbo-go', versions: '3.0, 3.1'}
    samples:
      - line: 'get metadata service exporter failed, pls check if you import _ "dubbo.apache.org/dubbo-go/v3/metadata/service/exporter/configurable"'
      - line: 'get local metadata service failed, please check if you have imported _ "dubbo.apache.org/dubbo-go/v3/metadata/service/local"'
      - line: 'export org.apache.dubbo.metadata.MetadataService failed beacause of EOF ! pls check if you import _ "dubbo.apache.org/dubbo-go/v3/metadata/service/local"'
  - id: reasons-others-dubbo.not-dubbo
    says: {en: 'dubbo-go skips an instance that is no Dubbo provider', zh: 'dubbo-go 跳过了一个不是 Dubbo 提供者的实例'}
    reason: '^.*nacos instance metadata (?:does not have|is empty)'
    trouble:
      severity: notice
      topics: [nacos]
      title: {en: 'dubbo-go skips an instance that is not a Dubbo provider', zh: 'dubbo-go 跳过了一个不是 Dubbo 提供者的实例'}
      cause: {en: 'An instance under this service name has no Dubbo data: it was registered by hand, by a Spring Cloud application or by another client.', zh: '该服务名下有实例没有 Dubbo 元数据：可能是手动注册，或由 Spring Cloud 应用、其他客户端注册。'}
      remedy: {en: 'Check the instance in the console, and give the other program another service name or group.', zh: '在控制台查看该实例，并让另一个程序使用不同的服务名或分组。'}
    source: {class: 'dubbo-go', versions: 'all'}
    samples:
      - line: 'nacos instance metadata does not have protocol key,instance:{10.0.0.7 8080}'
      - line: '[Registry][Nacos] nacos instance metadata is empty, instance=orders'
  - id: reasons-others-dubbo.register-refused
    says: {en: 'Nacos did not take the registration of a Dubbo service', zh: 'Nacos 没有接受 Dubbo 服务的注册'}
    reason: '^.*registry \[(?<name>[^\]]{1,200})\] to +nacos failed'
    trouble:
      severity: warning
      topics: [nacos]
      title: {en: 'Nacos did not accept the registration of {name}', zh: 'Nacos 没有接受 {name} 的注册'}
      cause: {en: 'The server answered, but did not confirm. Often the user has no write permission for the namespace, or the namespace is given by its name in place of its id.', zh: '服务端有响应但没有成功。常见原因是用户没有命名空间的写权限，或填写的是命名空间名称而不是 ID。'}
      remedy: {en: 'nacos-sdk.log beside the program has the answer of the server. Check username, password and namespace below "registries".', zh: '程序旁的 nacos-sdk.log 中有服务端的响应。检查 registries 下的 namespace、username 和 password。'}
    source: {class: 'dubbo-go', versions: 'all'}
    samples:
      - line: 'registry [providers:com.example.OrderService::] to  nacos failed'
        fields: {name: 'providers:com.example.OrderService::'}
  - id: reasons-others-dubbo.export-failed
    says: {en: 'dubbo-go could not register its services in Nacos', zh: 'dubbo-go 无法把服务注册到 Nacos'}
    reason: '^.*register nacos instances failed, err: ?\{?(?!.{0,3000}?(?:not connected|refused|timeout|deadline|no such host|403|400|invalid memory))'
    trouble:
      severity: warning
      topics: [nacos]
      wraps: true
      title: {en: 'dubbo-go could not register its services in Nacos', zh: 'dubbo-go 无法把服务注册到 Nacos'}
      cause: {en: 'Nacos was not reached or refused the request. An earlier line, "register registry ... error", has the reason.', zh: '无法访问 Nacos，或请求被拒绝。前面的 register registry ... error 一行有原因。'}
      remedy: {en: 'From the host of the program: nc -vz HOST 8848 and nc -vz HOST 9848 (main port + 1000). Then check username, password and namespace below "registries" in dubbogo.yaml.', zh: '在程序所在主机执行 nc -vz HOST 8848 和 nc -vz HOST 9848（主端口 + 1000），再检查 dubbogo.yaml 中 registries 下的 namespace、username 和 password。'}
    source: {class: 'dubbo-go', versions: 'all'}
    samples:
      - line: 'register nacos instances failed, err:EOF'
    refuses:
      - 'register nacos instances failed, err:client not connected, current status:STARTING'
      - 'register nacos instances failed, err:dial tcp 10.0.0.2:8848: connection refused'
      - 'register nacos instances failed, err:i/o timeout'
      - 'register nacos instances failed, err:context deadline exceeded'
      - 'register nacos instances failed, err:lookup nacos: no such host'
      - 'register nacos instances failed, err:request return error code 403'
      - 'register nacos instances failed, err:request return error code 400'
      - 'register nacos instances failed, err:invalid memory address'
  - id: reasons-others-dubbo.register-timeout
    says: {en: 'Nacos did not answer the registration of a Dubbo service in time', zh: 'Nacos 没有及时响应 Dubbo 服务的注册'}
    reason: '^.*register timed out for service[:=] ?(?<name>[\w.:/-]{1,200})'
    trouble:
      severity: warning
      topics: [nacos]
      title: {en: 'Nacos did not answer the registration of {name} in time', zh: 'Nacos 没有及时响应 {name} 的注册'}
      cause: {en: 'Port 9848 of Nacos does not answer from this host, or the server is overloaded.', zh: '本机无法访问 Nacos 的 9848 端口，或服务端过载。'}
      remedy: {en: 'From the host of the program: nc -vz HOST 9848 (main port + 1000). If the server is only slow, raise "timeout" below "registries" in dubbogo.yaml.', zh: '在程序所在主机执行 nc -vz HOST 9848（主端口 + 1000）。若只是服务端较慢，可调大 dubbogo.yaml 中 registries 下的 timeout。'}
    source: {class: 'dubbo-go', versions: '>=3.3.0'}
    samples:
      - line: '[Registry][Directory] register timed out for service=com.example.OrderService'
        fields: {name: 'com.example.OrderService'}
      - line: 'register timed out for service: com.example.OrderService'
        fields: {name: 'com.example.OrderService'}
  - id: reasons-others-dubbo.cannot-dial
    says: {en: 'the consumer finds the Dubbo provider in Nacos but does not reach it', zh: '消费者在 Nacos 中找到了 Dubbo 提供者，但无法连接'}
    reason: '^.*(?:No provider is available because can''t connect server|can''t dial the server: )'
    trouble:
      severity: warning
      topics: [nacos]
      title: {en: 'the consumer finds the Dubbo provider in Nacos but cannot reach it', zh: '消费者在 Nacos 中找到了 Dubbo 提供者，但无法连接'}
      cause: {en: 'The provider registered an address that is valid only on its own host or in its container network, e.g. 127.0.0.1 or 172.17.0.x, or a firewall is between the two.', zh: '提供者注册了只在本机或容器网络内有效的地址（如 127.0.0.1、172.17.0.x），或中间有防火墙。'}
      remedy: {en: 'Check the address of the instance in the console and try it from the consumer: nc -vz HOST PORT. In the provider set "ip" of the protocol, or DUBBO_IP_TO_REGISTRY for one in Java.', zh: '在控制台查看实例地址，并在消费者主机执行 nc -vz HOST PORT。在提供者的协议配置中设置 ip，Java 提供者使用 DUBBO_IP_TO_REGISTRY。'}
    source: {class: 'dubbo-go', versions: 'all'}
    samples:
      - line: 'Failed to invoke the method Get of the service com.example.OrderService .No provider is available because can''t connect server.'
      - line: '[Triple] can''t dial the server: tri://172.17.0.3:20000/com.example.OrderService'
  - id: reasons-others-dubbo.config-center-empty
    says: {en: 'dubbo-go read nothing from the configuration center in Nacos', zh: 'dubbo-go 没有从 Nacos 配置中心读到内容'}
    reason: '^.*Dynamic config center has started, but (?:got empty config|config may not be initialized)'
    trouble:
      severity: warning
      topics: [nacos]
      title: {en: 'dubbo-go read nothing from the configuration center in Nacos', zh: 'dubbo-go 没有从 Nacos 配置中心读到内容'}
      cause: {en: 'There is no configuration with that data-id and group in the namespace, or the login may not read it.', zh: '该命名空间中没有对应 data-id 和 group 的配置，或用户没有读取权限。'}
      remedy: {en: 'Compare data-id, group and namespace (its id) below "config-center" in dubbogo.yaml with the console. If you want no configuration center, remove that block.', zh: '将 dubbogo.yaml 中 config-center 的 data-id、group 和 namespace（填 ID）与控制台核对。不需要配置中心时删除该段。'}
    source: {class: 'dubbo-go', versions: '>=3.0.0'}
    samples:
      - line: '[Config Center] Dynamic config center has started, but got empty config with config-center configuration &{nacos 10.0.0.2:8848}'
      - line: '[Config Center] Dynamic config center has started, but config may not be initialized, because: config not found'
  - id: reasons-others-dubbo.rule-empty
    says: {en: 'dubbo-go found an empty routing rule and keeps what it had; this is harmless', zh: 'dubbo-go 读到空的路由规则，沿用原有规则；没有影响'}
    reason: '^.*route config error, EOF and we will use the original'
    trouble:
      severity: notice
      title: {en: 'dubbo-go found an empty routing rule and keeps what it had; this is harmless', zh: 'dubbo-go 读到空的路由规则，沿用原有规则；没有影响'}
      cause: {en: 'There is no tag or condition rule for this application. "EOF" is the end of the empty text, not a broken connection.', zh: '该应用没有标签路由或条件路由规则。EOF 指空文本的结尾，不是连接中断。'}
      remedy: {en: 'There is nothing to do, unless you wrote such a rule: then compare its dataId and group with the console.', zh: '无需处理；若确实配置过此类规则，请在控制台核对其 dataId 和分组。'}
    source: {class: 'dubbo-go tag and condition routers', versions: 'all'}
    samples:
      - line: '[tag router]Parse new tag route config error, EOF and we will use the original tag rule configuration.'
  - id: reasons-others-dubbo.weight
    says: {en: 'dubbo-go corrected the weight of an instance', zh: 'dubbo-go 修正了实例权重'}
    reason: '^.*(?:exceeds Nacos maximum 10000, setting to 10000|invalid weight (?:override )?value )'
    trouble:
      severity: info
      topics: [nacos]
      title: {en: 'dubbo-go corrected the weight of an instance', zh: 'dubbo-go 修正了实例权重'}
      cause: {en: 'The weight in the settings is not a number, or is above 10000, the highest that Nacos accepts.', zh: '配置的权重不是数字，或超过 Nacos 允许的最大值 10000。'}
      remedy: {en: 'Set a weight between 0 and 10000. Nothing else is wrong.', zh: '把权重设置为 0 到 10000，其他无需处理。'}
    source: {class: 'dubbo-go', versions: '>=3.1.0'}
    samples:
      - line: '[Registry][Nacos] weight 20000.000000 exceeds Nacos maximum 10000, setting to 10000'
      - line: '[Registry][Nacos] invalid weight value "high", using default 1.0, err=strconv'
      - line: 'invalid weight override value ''x'', err=strconv'
  - id: reasons-others-dubbo.interface-name
    says: {en: 'dubbo-go does not know the interface of a service', zh: 'dubbo-go 不知道某个服务对应的接口'}
    reason: '^.*Dubbo-go cannot get interface name with (?:reference|registeredTypeName) = (?<name>\w{1,100})'
    trouble:
      severity: critical
      title: {en: 'dubbo-go does not know which interface {name} stands for', zh: 'dubbo-go 不知道 {name} 对应哪个接口'}
      cause: {en: 'The settings name no "interface" for it, and the type was not made by protoc-gen-go-triple.', zh: '配置中没有为它填写 interface，且该类型不是由 protoc-gen-go-triple 生成的。'}
      remedy: {en: 'In dubbogo.yaml add "interface: com.example.OrderService" to the entry {name} below "services" or "references". The name of the entry is that of the Go type.', zh: '在 dubbogo.yaml 的 services 或 references 下的 {name} 中加入 interface: com.example.OrderService。条目名称必须是 Go 类型名。'}
    source: {class: 'dubbo-go', versions: '>=3.0.0'}
    samples:
      - line: 'Dubbo-go cannot get interface name with reference = OrderServiceImpl. Please run the command ''go install github.com/dubbogo/dubbogo-cli'''
        fields: {name: 'OrderServiceImpl'}
      - line: 'Dubbo-go cannot get interface name with registeredTypeName = OrderServiceImpl.'
        fields: {name: 'OrderServiceImpl'}
  - id: reasons-others-dubbo.java-exception
    says: {en: 'the Java provider answered the Go consumer with an exception', zh: 'Java 提供者向 Go 消费者返回了异常'}
    reason: '^.*(?:got java exception|java exception:)'
    trouble:
      severity: warning
      title: {en: 'the Java provider answered the Go consumer with an exception', zh: 'Java 提供者向 Go 消费者返回了异常'}
      cause: {en: 'Nacos and the network are fine: the call arrived and failed in the provider.', zh: 'Nacos 和网络正常：请求已到达提供者，在其内部失败。'}
      remedy: {en: 'Read the log of the Java provider at this moment. Often a type of a parameter is not registered with hessian.RegisterPOJO, or group and version differ.', zh: '查看 Java 提供者此刻的日志。常见原因是参数类型没有用 hessian.RegisterPOJO 注册，或 group、version 不一致。'}
    source: {class: 'dubbo-go', versions: 'all'}
    samples:
      - line: 'got java exception'
      - line: 'java exception:org.apache.dubbo.remoting.RemotingException'
  - id: reasons-others-dubbo.not-exported
    says: {en: 'a Dubbo provider is asked for a service that it does not offer', zh: 'Dubbo 提供者收到未提供的服务的请求'}
    reason: '^.*no (?:exporter|rpc service) found for (?:serviceKey|key)=(?<name>[\w.:/-]{1,200})'
    trouble:
      severity: warning
      title: {en: 'the provider is asked for {name}, which it does not offer', zh: '提供者收到对 {name} 的请求，但它没有提供该服务'}
      cause: {en: 'Group or version of consumer and provider differ, or an old instance of another program is still in Nacos at this address.', zh: '消费者与提供者的 group 或 version 不一致，或 Nacos 中仍有其他程序在该地址的旧实例。'}
      remedy: {en: 'Set the same group and version on both sides. Check in the console which services have this address.', zh: '统一双方的 group 和 version，并在控制台查看哪些服务使用该地址。'}
    source: {class: 'dubbo-go', versions: 'all'}
    samples:
      - line: '[Triple][Server] no exporter found for serviceKey=com.example.OrderService'
        fields: {name: 'com.example.OrderService'}
      - line: '[Triple][Server] no rpc service found for key=com.example.OrderService'
        fields: {name: 'com.example.OrderService'}
  - id: reasons-others-dubbo.metadata-v2
    says: {en: 'a Dubbo provider in Go is asked for a service that it does not offer', zh: 'Go 编写的 Dubbo 提供者收到未提供的服务的请求'}
    reason: '^.*don''t have this exporter, key: ?(?<name>[\w.:/-]{1,250})'
    trouble:
      severity: critical
      title: {en: 'the Go provider is asked for {name}, which it does not offer', zh: 'Go 提供者收到对 {name} 的请求，但没有提供该服务'}
      cause: {en: 'If the name ends in MetadataServiceV2, the consumer is Java with Dubbo 3.3 and this dubbo-go is too old for it. Otherwise group or version differ.', zh: '若名称为 MetadataServiceV2，说明消费者是 Java Dubbo 3.3，而当前 dubbo-go 版本过旧；否则是 group 或 version 不一致。'}
      remedy: {en: 'Update dubbo-go: go get dubbo.apache.org/dubbo-go/v3@latest. Or register by interface: registry-type: interface in the provider.', zh: '升级 dubbo-go：go get dubbo.apache.org/dubbo-go/v3@latest；或在提供者中设置 registry-type: interface 按接口注册。'}
      see: https://github.com/apache/dubbo-go/issues/2939
    source: {class: 'dubbo-go', versions: '3.3.0'}
    samples:
      - line: '2026-01-05 14:19:36	ERROR	dubbo/dubbo_protocol.go:151	don''t have this exporter, key: orders/org.apache.dubbo.metadata.MetadataServiceV2:2.0.0'
        fields: {name: 'orders/org.apache.dubbo.metadata.MetadataServiceV2:2.0.0'}
  - id: reasons-others.dubbo-go
    says: {en: 'dubbo-go finds no provider of a service', zh: 'dubbo-go 找不到服务的提供者'}
    reason: '^.*[Nn]o provider available of the service (?<name>[\w.$/-]{1,200}?)\.? ?please check configuration'
    trouble:
      severity: critical
      group: dubbo-go
      title: {en: 'dubbo-go finds no provider of {name}, so the consumer does not start', zh: 'dubbo-go 找不到 {name} 的提供者，消费者无法启动'}
      cause: {en: 'No provider is registered under this interface, group and version, or it registers as an application while the consumer looks for interfaces.', zh: '没有提供者以该接口、分组和版本注册，或提供者按应用注册而消费者按接口查找。'}
      remedy: {en: 'Start the provider first, and use the same registry-type, namespace and group on both sides. "check: false" in the consumer lets it start without a provider.', zh: '先启动提供者，并让两端的 registry-type、namespace 和 group 一致。消费者设置 check: false 可在没有提供者时启动。'}
      see: https://github.com/apache/dubbo-go/issues/2162
    source: {class: 'dubbo-go', versions: 'all'}
    samples:
      - line: 'No provider available of the service com.example.orders.IOrders.please check configuration.'
        fields: {name: 'com.example.orders.IOrders'}
  - id: reasons-project-beside.dubbo-address
    says: {en: 'the settings of Dubbo are missing', zh: '缺少 Dubbo 配置'}
    reason: '^.*(?:Default registry''s address is invalid|No registry config found or it''s not a valid config)'
    trouble:
      severity: critical
      title: {en: 'the settings of Dubbo are missing', zh: '缺少 Dubbo 配置'}
      cause: {en: 'dubbo.application.name or dubbo.registry.address is not set. Often the configuration in Nacos that holds them was not loaded.', zh: '没有设置 dubbo.application.name 或 dubbo.registry.address。常见原因是没有加载到 Nacos 中含这些配置的 dataId。'}
      remedy: {en: 'Set dubbo.application.name=NAME and dubbo.registry.address=nacos://nacos.example:8848 in the local file, and check in the start log which configurations were loaded.', zh: '在本地配置文件中设置 dubbo.application.name=名称 和 dubbo.registry.address=nacos://nacos.example:8848，并查看启动日志中加载了哪些配置。'}
    source: {class: 'Dubbo', versions: 'all'}
    samples:
      - line: 'java.lang.IllegalStateException: Default registry''s address is invalid'
      - line: 'java.lang.IllegalStateException: No registry config found or it''s not a valid config! The registry config is: <dubbo:registry valid="false" />'
  - id: reasons-project-beside.dubbo-metadata
    says: {en: 'Dubbo could not keep its metadata in Nacos', zh: 'Dubbo 无法把元数据写入 Nacos'}
    reason: '^.*(?:Failed to put .{1,3000}? to nacos .{1,20000}?, cause: |publish nacos metadata failed)'
    trouble:
      severity: warning
      topics: [nacos]
      wraps: true
      title: {en: 'Dubbo could not keep its metadata in Nacos', zh: 'Dubbo 无法把元数据写入 Nacos'}
      cause: {en: 'Its metadata center is the configuration part of Nacos. The login is missing or has no write permission, the namespace does not exist, or the client has no connection.', zh: '元数据中心使用 Nacos 的配置功能。登录信息缺失、没有写权限，命名空间不存在，或客户端没有连接。'}
      remedy: {en: 'Dubbo hides the real error: find it in ~/logs/nacos/config.log and remote.log. For "not connected" check port 9848 and the TLS settings. For 403 give dubbo.metadata-report.address the login too: nacos://nacos.example:8848?username=USER&password=***&namespace=ID', zh: 'Dubbo 不显示真正的错误，请查看 ~/logs/nacos/config.log 和 remote.log。若是 not connected，检查 9848 端口和 TLS 设置；若是 403，dubbo.metadata-report.address 也需要带上登录信息：nacos://nacos.example:8848?username=用户&password=***&namespace=命名空间ID'}
    source: {class: 'Dubbo', versions: 'all'}
    samples:
      - line: 'Failed to put org.apache.dubbo.metadata.report.identifier.MetadataIdentifier@52c1 to nacos {"parameters":{"side":"provider"}}, cause: publish nacos metadata failed'
      - line: 'java.lang.RuntimeException: publish nacos metadata failed'
      - line: 'Failed to put MetadataIdentifier@52c1 to nacos {}, cause: null'
  - id: reasons-project-start.bean-dubbo
    before: [reasons-project.empty-wrapper]
    says: {en: 'Spring could not create a Dubbo service or reference', zh: 'Spring 无法创建 Dubbo 服务或引用'}
    reason: '^.*Error creating bean with name ''(?:dubboBootstrapApplicationListener|ServiceBean:|@(?:Dubbo)?Reference\()[^'']{0,300}''(?!.{0,3000}(?:nested exception is|with message:) (?!java\.lang\.reflect))'
    trouble:
      severity: critical
      wraps: true
      title: {en: 'Spring could not create a Dubbo service or reference', zh: 'Spring 无法创建 Dubbo 服务或引用'}
      cause: {en: 'Nacos does not answer, the login is missing in dubbo.registry.address, or a needed provider does not run.', zh: 'Nacos 没有响应、dubbo.registry.address 缺少登录信息，或所需的提供者没有运行。'}
      remedy: {en: 'The reason is at the end of this line or in the last "Caused by": read that first. If a provider is missing, start it or set dubbo.consumer.check=false. If Nacos refuses the login, add the parameters username and password to dubbo.registry.address.', zh: '原因在本行末尾或最后一个 Caused by，请先看那里。若缺少提供者，请启动它或设置 dubbo.consumer.check=false。若 Nacos 拒绝登录，请在 dubbo.registry.address 中加上登录参数（username、password）。'}
    source: {class: 'Dubbo', versions: 'all'}
    samples:
      - line: 'Error creating bean with name ''dubboBootstrapApplicationListener'''
      - line: 'Error creating bean with name ''ServiceBean:com.acme.api.OrderService:1.0.0'''
      - line: 'Error creating bean with name ''@DubboReference(check=true) com.acme.api.UserService'''
      - line: 'Error creating bean with name ''@Reference(version=1.0.0) com.acme.api.UserService'''
      - line: 'Error creating bean with name ''dubboBootstrapApplicationListener''; nested exception is java.lang.reflect.UndeclaredThrowableException'
    refuses:
      - 'Error creating bean with name ''dubboBootstrapApplicationListener''; nested exception is java.net.ConnectException: x'
      - 'Error creating bean with name ''dubboBootstrapApplicationListener'': threw exception with message: x'
  - id: reasons-spring.no-provider
    before: [reasons-spring.no-provider-cut]
    says: {en: 'Dubbo finds no provider of a service', zh: 'Dubbo 找不到服务的提供者'}
    reason: '^.*[Nn]o provider available (?:from registry .{1,200}? )?for (?:the )?service (?<name>[\w.:/-]{1,200})'
    trouble:
      severity: warning
      group: no-provider
      title: {en: 'Dubbo finds no provider of {name}', zh: 'Dubbo 找不到 {name} 的提供者'}
      cause: {en: 'No provider is registered in the same namespace and group with the same version, or it registered an address that cannot be reached.', zh: '同一命名空间和分组中没有相同版本的提供者，或其注册的地址无法访问。'}
      remedy: {en: 'Look in the console for a service that begins with providers: or has the name of the provider application. If there is none, start the provider first (or set dubbo.consumer.check=false). If there is one, compare namespace, group and version, and test its address (DUBBO_IP_TO_REGISTRY sets it).', zh: '在控制台查找以 providers: 开头或与提供方应用同名的服务。没有则先启动提供方（或设置 dubbo.consumer.check=false）；有则核对命名空间、分组和版本，并测试其地址是否可达（可用 DUBBO_IP_TO_REGISTRY 指定）。'}
    source: {class: 'Dubbo', versions: 'all'}
    samples:
      - line: 'org.apache.dubbo.rpc.RpcException: No provider available from registry 10.0.0.1:8848 for service com.example.Orders on consumer 10.0.0.9'
        fields: {name: 'com.example.Orders'}
      - line: 'java.lang.IllegalStateException: Failed to check the status. No provider available for the service com.example.Orders from the url'
        fields: {name: 'com.example.Orders'}
      - line: 'No provider available for service com.example.Orders'
        fields: {name: 'com.example.Orders'}

  - id: reasons-spring.no-provider-cut
    before: [reasons-spring.dubbo-registry]
    says: {en: 'Dubbo finds no provider of a service', zh: 'Dubbo 找不到服务的提供者'}
    reason: '^.*[Nn]o provider available from registry (?!localhost:9090)(?!.{1,200}? service [\w.:/-])'
    trouble:
      severity: warning
      group: no-provider-cut
      title: {en: 'Dubbo finds no provider of a service', zh: 'Dubbo 找不到服务的提供者'}
      cause: {en: 'The provider may not be running, or it may be registered with another namespace, group or version.', zh: '可能是提供者未运行，或注册时使用了不同的命名空间、分组或版本。'}
      remedy: {en: 'Look for the provider in the list of services in the console. If it is not there, start it and read its log. If it is there, compare namespace, group and version with those of the consumer.', zh: '在控制台的服务列表中查找提供者。没有则启动提供者并查看其日志；有则核对其命名空间、分组和版本是否与消费者一致。'}
    source: {class: 'Dubbo', versions: 'all'}
    samples:
      - line: 'RpcException: No provider available from registry 10.0.0.1:8848 for serv'
  - id: reasons-spring.dubbo-registry
    before: [reasons-spring.seata-group]
    says: {en: 'Dubbo does not reach Nacos', zh: 'Dubbo 无法连接 Nacos'}
    reason: '^.*Failed to (?:create nacos (?:naming|config) service client|connect to nacos (?:naming|config) server)(?!.{0,2000}(?:Too many open files|No space left on device|OutOfMemoryError))'
    trouble:
      severity: critical
      topics: [nacos]
      title: {en: 'Dubbo cannot connect to Nacos', zh: 'Dubbo 连不上 Nacos'}
      cause: {en: 'The address in dubbo.registry.address (or dubbo.metadata-report.address, dubbo.config-center.address) does not answer on 8848 or 9848. A running server can also report itself as DOWN, e.g. 2.4.0 while raft has no leader.', zh: 'dubbo.registry.address（或 dubbo.metadata-report.address、dubbo.config-center.address）的 8848 或 9848 端口不通。运行中的服务端也可能自报 DOWN，如 2.4.0 在 Raft 没有 Leader 时。'}
      remedy: {en: 'Run on {this-host}: nc -vz HOST 9848 (the port in your address + 1000; Docker has to publish that one). If it fails, start Nacos or open the port. If it answers, run curl http://HOST:8848{path:metrics}. For DOWN read logs/alipay-jraft.log of the server. For UP check address and login in all three Dubbo addresses, and the version of nacos-client. If a 3.x server answers 404 or 410, it no longer offers the API that this check uses: upgrade nacos-client, or add nacos.check=false to the addresses.', zh: '在{this-host}执行 nc -vz HOST 9848（地址中的端口 + 1000，Docker 需映射该端口）。不通则启动 Nacos 或放行端口；若能通，执行 curl http://HOST:8848{path:metrics}。返回 DOWN 则查看服务端的 logs/alipay-jraft.log；返回 UP 则检查 Dubbo 三处地址及账号，以及 nacos-client 的版本。若 3.x 服务端返回 404 或 410，说明它不再提供该检查所用的接口：升级 nacos-client，或在地址中加上 nacos.check=false。'}
      see: https://github.com/alibaba/nacos/issues/6154
    source: {class: 'Dubbo', versions: 'all'}
    samples:
      - line: 'java.lang.IllegalStateException: Failed to create nacos config service client. Reason: server status check failed.'
      - line: 'java.lang.IllegalStateException: Failed to create nacos naming service client. Reason: server status check failed.'
      - line: 'Failed to connect to nacos naming server. Server status: DOWN. Dubbo will try to retry in 10. Try times: 2'
      - line: 'Failed to connect to nacos config server. Server status: DOWN.'
    refuses:
      - 'java.lang.IllegalStateException: Failed to create nacos config service client. Reason: server status check failed.: Too many open files'
      - 'java.lang.IllegalStateException: Failed to create nacos config service client. Reason: server status check failed.: No space left on device'
      - 'java.lang.IllegalStateException: Failed to create nacos config service client. Reason: server status check failed.: java.lang.OutOfMemoryError: Java heap space'
  - id: reasons-work.dubbo-extension-twice
    says: {en: 'two libraries bring the same extension of Dubbo', zh: '两个依赖库提供了同名的 Dubbo 扩展'}
    reason: '^.*Duplicate extension \S{1,200} name (?<name>\S{1,60}) on '
    trouble:
      severity: notice
      title: {en: 'two libraries bring the extension {name} of Dubbo', zh: '两个依赖库都提供了 Dubbo 扩展 {name}'}
      cause: {en: 'An old library of com.alibaba stands beside one of org.apache.dubbo.', zh: 'com.alibaba 的旧依赖与 org.apache.dubbo 的依赖并存。'}
      remedy: {en: 'The line names both classes. Find their libraries with mvn dependency:tree, and remove the older one.', zh: '日志中列出了两个类。用 mvn dependency:tree 找到对应的依赖，去掉较旧的那个。'}
    source: {class: 'ExtensionLoader of Dubbo', versions: 'all'}
    samples:
      - line: '[DUBBO] Duplicate extension org.apache.dubbo.registry.RegistryFactory name nacos on org.apache.dubbo.A and com.alibaba.dubbo.A'
        fields: {name: 'nacos'}
