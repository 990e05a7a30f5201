# reasons-others-beside.yml: why programs that live beside Nacos fail: Nacos-Sync, Spring Boot Admin, XXL-JOB
patterns:
  - id: reasons-others-beside.sync-failed
    says: {en: 'Nacos-Sync could not copy a service from one registry to another', zh: 'Nacos-Sync 同步服务失败'}
    reason: '^.*(?:[Ss]ync|[Dd]elete a?) ?task from (?<name>\w{4,10} to \w{2,10}) (?:was )?failed, ?taskId:'
    trouble:
      severity: warning
      wraps: true
      title: {en: 'Nacos-Sync could not copy a service ({name})', zh: 'Nacos-Sync 同步服务失败（{name}）'}
      cause: {en: 'The exception below has the reason: mostly one of the two registries is not reached or its address has a wrong form.', zh: '下面的异常是具体原因：多为其中一个注册中心无法访问，或地址格式错误。'}
      remedy: {en: 'In the page of Nacos-Sync look at both clusters: HOST:8848 for Nacos without http:// and without a space, http://HOST:PORT/eureka/ for Eureka, HOST:2181 for ZooKeeper. Then save the task again.', zh: '在 Nacos-Sync 页面检查两个集群的地址：Nacos 为 HOST:8848（不带 http:// 和空格），Eureka 为 http://HOST:PORT/eureka/，ZooKeeper 为 HOST:2181。然后重新保存任务。'}
      see: https://github.com/nacos-group/nacos-sync/issues/172
    source: {class: 'Nacos-Sync', versions: 'all'}
    samples:
      - line: 'EurekaSyncToNacosServiceImpl Line:105 - sync task from eureka to nacos was failed, taskId:5f55de56f1240a1c7d9c7f0aed71e3de'
        fields: {name: 'eureka to nacos'}
      - line: 'Sync task from consul to nacos was failed, taskId:5f55de56'
        fields: {name: 'consul to nacos'}
      - line: 'sync task from nacos to nacos failed, taskId:5f55de56'
        fields: {name: 'nacos to nacos'}
      - line: 'delete a task from eureka to nacos was failed, taskId:5f55de56'
        fields: {name: 'eureka to nacos'}
      - line: 'Delete task from nacos to zk was failed, taskId:5f55de56'
        fields: {name: 'nacos to zk'}
  - id: reasons-others-beside.sync-no-client
    says: {en: 'nacos-sync has no connection to one of its clusters', zh: 'nacos-sync 没有连接到某个集群'}
    reason: '^.*(?:naming service is null or not found, |Failed to obtain NamingService for destination )clusterId: ?(?<name>\w{1,64})'
    trouble:
      severity: warning
      title: {en: 'a cluster is not connected to nacos-sync', zh: 'nacos-sync 没有连接到某个集群'}
      cause: {en: 'The cluster was removed, its address is wrong, or it refuses the login.', zh: '该集群已被删除、地址有误，或登录被拒绝。'}
      remedy: {en: 'Check the cluster in the console of nacos-sync: HOST:8848, namespace id, user and password. From its host test the ports 8848 and 9848.', zh: '在 nacos-sync 控制台核对该集群：HOST:8848、命名空间 ID、用户名和密码。在其所在主机测试 8848 和 9848 端口。'}
    source: {class: 'nacos-sync', versions: 'all'}
    samples:
      - line: 'Failed to obtain NamingService for destination clusterId: ab12'
        fields: {name: 'ab12'}
      - line: 'naming service is null or not found, clusterId:ab12'
        fields: {name: 'ab12'}
  - id: reasons-others-beside.sync-event-failed
    says: {en: 'nacos-sync could not copy a change of a service', zh: 'nacos-sync 未能同步服务的变更'}
    reason: '^.*(?:(?:event|Nacos sync task) process fail, taskId:|Unexpected error during sync task, taskId:|syncTaskEvent process error)'
    trouble:
      severity: warning
      wraps: true
      title: {en: 'a task of nacos-sync could not copy a change of a service', zh: 'nacos-sync 未能同步服务的变更'}
      cause: {en: 'The target cluster does not answer or refuses the login.', zh: '目标集群没有响应或拒绝登录。'}
      remedy: {en: 'Read the exception below. Test the ports 8848 and 9848 of both clusters from the host of nacos-sync, then let the task sync again in its console.', zh: '查看下方的异常。在 nacos-sync 所在主机测试两个集群的 8848 和 9848 端口，然后在其控制台重新同步该任务。'}
    source: {class: 'nacos-sync', versions: 'all'}
    samples:
      - line: 'syncTaskEvent process error'
      - line: 'Unexpected error during sync task, taskId:ab12'
      - line: 'Nacos sync task process fail, taskId:ab12'
      - line: 'event process fail, taskId:ab12'
  - id: reasons-others-beside.sync-zk
    says: {en: 'Nacos-Sync lost its connection to ZooKeeper', zh: 'Nacos-Sync 与 ZooKeeper 的连接已断开'}
    reason: '^.*zk address: (?<peer>\S{3,200}) client state (?:LOST|SUSPENDED)'
    trouble:
      severity: warning
      title: {en: 'Nacos-Sync lost its connection to ZooKeeper at {peer}', zh: 'Nacos-Sync 与 ZooKeeper {peer} 的连接已断开'}
      cause: {en: 'ZooKeeper was restarted, is overloaded or not reachable. Changes are not copied until it is back.', zh: 'ZooKeeper 重启、过载或无法访问。恢复前不会同步变更。'}
      remedy: {en: 'Try: echo ruok | nc HOST 2181. Restart Nacos-Sync if services are still missing after the connection is back.', zh: '执行 echo ruok | nc HOST 2181 测试。连接恢复后服务仍缺失时重启 Nacos-Sync。'}
    source: {class: 'Nacos-Sync', versions: 'all'}
    samples:
      - line: 'zk address: 10.0.0.4:2181 client state LOST'
        fields: {peer: '10.0.0.4:2181'}
      - line: 'zk address: 10.0.0.4:2181 client state SUSPENDED'
        fields: {peer: '10.0.0.4:2181'}
  - id: reasons-others-beside.sync-clusters
    says: {en: 'Nacos-Sync does not know one of the two clusters of a task', zh: 'Nacos-Sync 找不到任务的源集群或目标集群'}
    reason: '^.*(?:Please check if the source or target cluster exists|请检查源或者目标集群是否存在)'
    trouble:
      severity: critical
      title: {en: 'Nacos-Sync does not know one of the two clusters of a task', zh: 'Nacos-Sync 找不到任务的源集群或目标集群'}
      cause: {en: 'A cluster was deleted or added again and got another id.', zh: '集群被删除，或重新添加后 ID 已改变。'}
      remedy: {en: 'Delete the task in the page of Nacos-Sync and add it again with the clusters that exist now.', zh: '在 Nacos-Sync 页面删除该任务，并用现有集群重新添加。'}
    source: {class: 'Nacos-Sync', versions: 'all'}
    samples:
      - line: 'SkyWalkerException: Please check if the source or target cluster exists.'
      - line: '请检查源或者目标集群是否存在'
  - id: reasons-others-beside.sync-kind
    says: {en: 'Nacos-Sync cannot copy between these two kinds of registries', zh: 'Nacos-Sync 不支持这两种注册中心之间的同步'}
    reason: '^.*(?:current sync type not supported|only support sync type that the source of the Nacos|不支持当前同步类型)'
    trouble:
      severity: critical
      title: {en: 'Nacos-Sync cannot copy between these two kinds of registries', zh: 'Nacos-Sync 不支持这两种注册中心之间的同步'}
      cause: {en: 'One of the two has to be Nacos.', zh: '其中一方必须是 Nacos。'}
      remedy: {en: 'Copy in two steps, first into a Nacos, then from there. Services from ZooKeeper have to be those of Dubbo, from Eureka and Consul those of Spring Cloud.', zh: '分两步同步：先同步到 Nacos，再从 Nacos 同步出去。ZooKeeper 只支持 Dubbo 服务，Eureka 和 Consul 只支持 Spring Cloud 服务。'}
    source: {class: 'Nacos-Sync', versions: 'all'}
    samples:
      - line: 'current sync type not supported.'
      - line: 'only support sync type that the source of the Nacos.'
      - line: '不支持当前同步类型'
  - id: reasons-others-beside.sync-server
    says: {en: 'Nacos-Sync cannot connect to a registry', zh: 'Nacos-Sync 无法连接某个注册中心'}
    reason: '^.*clusterId=(?<name>\w{4,64}), ?start server failed'
    trouble:
      severity: warning
      wraps: true
      title: {en: 'Nacos-Sync cannot connect to the cluster {name}', zh: 'Nacos-Sync 无法连接集群 {name}'}
      cause: {en: 'The exception below has the reason, mostly an address in a wrong form or a server that does not answer.', zh: '下面的异常是具体原因，多为地址格式错误或服务端无响应。'}
      remedy: {en: 'Correct the address of that cluster in the page of Nacos-Sync. For Eureka: http://HOST:PORT/eureka/', zh: '在 Nacos-Sync 页面修正该集群的地址。Eureka 写作 http://HOST:PORT/eureka/'}
      see: https://github.com/nacos-group/nacos-sync/issues/97
    source: {class: 'Nacos-Sync', versions: 'all'}
    samples:
      - line: 'AbstractServerHolder Line:46 - clusterId=557fc9d1b1087776b2823c6b24fda8f5,start server failed'
        fields: {name: '557fc9d1b1087776b2823c6b24fda8f5'}
      - line: 'clusterId=1fdc0f56, start server failed'
        fields: {name: '1fdc0f56'}
  - id: reasons-others-beside.sba-login
    says: {en: 'Spring Boot Admin may not read the state of an application', zh: 'Spring Boot Admin 没有权限读取应用状态'}
    reason: '^.*Couldn''t retrieve info for Instance\(.{0,2000}?: 40[13]\b'
    trouble:
      severity: warning
      title: {en: 'Spring Boot Admin is not allowed to read the state of an application', zh: 'Spring Boot Admin 没有权限读取应用状态'}
      cause: {en: 'The pages below /actuator of the application want a login, and the instance in Nacos does not name one.', zh: '应用的 /actuator 需要登录，而 Nacos 中的实例没有提供账号。'}
      remedy: {en: 'In the application set spring.cloud.nacos.discovery.metadata.user.name and metadata.user.password to the login for its /actuator, then start it again.', zh: '在应用中设置 spring.cloud.nacos.discovery.metadata.user.name 和 metadata.user.password，值为能访问其 /actuator 的账号，然后重启。'}
      see: https://github.com/codecentric/spring-boot-admin/issues/2158
    source: {class: 'Spring Boot Admin', versions: 'all'}
    samples:
      - line: 'Couldn''t retrieve info for Instance(id=abc, version=2, registration=Registration(name=orders)): 401 UNAUTHORIZED'
  - id: reasons-others-beside.sba-info
    says: {en: 'Spring Boot Admin cannot read the state of an application, so it shows it as offline', zh: 'Spring Boot Admin 无法读取应用状态，因此显示离线'}
    reason: '^.*Couldn''t retrieve (?:info|status) for Instance\((?!.{0,2000}(?:refused|timed out|: 40[13]|UnknownHost))'
    trouble:
      severity: warning
      title: {en: 'Spring Boot Admin cannot read the state of an application, so it shows it as offline', zh: 'Spring Boot Admin 无法读取应用状态，因此显示离线'}
      cause: {en: 'It asks the address in Nacos for /actuator/health. The application has another management port or path, does not show these pages, or answers too late.', zh: '它访问 Nacos 中地址的 /actuator/health。应用使用了不同的管理端口或路径、没有开放端点，或响应过慢。'}
      remedy: {en: 'In the application set management.endpoints.web.exposure.include=health,info. With another port or path also spring.cloud.nacos.discovery.metadata.management.context-path=/PATH/actuator. Try: curl http://INSTANCE/actuator/health', zh: '在应用中设置 management.endpoints.web.exposure.include=health,info。路径不同时再设置 spring.cloud.nacos.discovery.metadata.management.context-path=/路径/actuator。用 curl http://实例/actuator/health 测试。'}
      see: https://github.com/alibaba/spring-cloud-alibaba/issues/41
    source: {class: 'Spring Boot Admin', versions: 'all'}
    samples:
      - line: 'Couldn''t retrieve status for Instance(id=abc, version=2, registration=Registration(name=orders, managementUrl=http://10.0.0.7:8080/actuator))'
      - line: 'Couldn''t retrieve info for Instance(id=abc, version=2): 404 NOT_FOUND'
    refuses:
      - 'Couldn''t retrieve status for Instance(id=abc): Connection refused'
      - 'Couldn''t retrieve status for Instance(id=abc): connection timed out'
      - 'Couldn''t retrieve info for Instance(id=abc): 401 UNAUTHORIZED'
      - 'Couldn''t retrieve info for Instance(id=abc): UnknownHostException'
  - id: reasons-others-beside.sba-discovered
    says: {en: 'Spring Boot Admin cannot use an instance that it found in Nacos', zh: 'Spring Boot Admin 无法使用在 Nacos 中发现的实例'}
    reason: '^.*Couldn''t register instance for discovered instance'
    trouble:
      severity: warning
      title: {en: 'Spring Boot Admin cannot use an instance that it found in Nacos', zh: 'Spring Boot Admin 无法使用在 Nacos 中发现的实例'}
      cause: {en: 'Its metadata hold a wrong address, or it is not a Spring Boot application. If a NullPointerException follows, an entry of the metadata has no value.', zh: '实例元数据中的地址无效，或它不是 Spring Boot 应用。若随后出现 NullPointerException，则是某项元数据没有值。'}
      remedy: {en: 'Exclude services that are not Spring Boot applications: spring.boot.admin.discovery.ignored-services=NAME,NAME. Otherwise correct the metadata in the console: management.port, management.context-path, and entries without a value.', zh: '排除非 Spring Boot 服务：spring.boot.admin.discovery.ignored-services=名称,名称；否则在控制台修正元数据：management.port、management.context-path 以及没有值的项。'}
    source: {class: 'Spring Boot Admin', versions: 'all'}
    samples:
      - line: 'Couldn''t register instance for discovered instance (ServiceInstance [serviceId=gateway])'
  - id: reasons-others-beside.xxl-token
    says: {en: 'the application and XXL-JOB have different access tokens', zh: '应用与 XXL-JOB 的 accessToken 不一致'}
    reason: '^.*(?:The access token is wrong|accessToken or appname invalid|accessToken or appname is empty)'
    trouble:
      severity: critical
      title: {en: 'the application and XXL-JOB have different access tokens', zh: '应用与 XXL-JOB 的 accessToken 不一致'}
      cause: {en: 'xxl.job.accessToken differs, is missing on one side, or is read from Nacos after the program has started its executor.', zh: 'xxl.job.accessToken 两边不同或一边缺失，也可能应用没有从 Nacos 读到该配置。'}
      remedy: {en: 'Set the same xxl.job.accessToken in xxl-job-admin and in the application (there in newer versions xxl.job.executor.accessToken). The admin has "default_token" if nobody changed it.', zh: '在 xxl-job-admin 和应用中设置相同的 xxl.job.accessToken（新版应用中为 xxl.job.executor.accessToken）。admin 未修改时为 default_token。'}
    source: {class: 'XXL-JOB', versions: 'all'}
    samples:
      - line: '>>>>>>>>>>> xxl-job registry fail, registryResult:ReturnT [code=500, msg=The access token is wrong., content=null]'
      - line: 'invalid request, accessToken or appname invalid.'
      - line: 'invalid request, accessToken or appname is empty.'
  - id: reasons-others-beside.xxl-clock
    says: {en: 'the clocks of XXL-JOB and the application differ too much', zh: 'XXL-JOB 与应用所在主机的时钟相差过大'}
    reason: '^.*The timestamp difference between admin and executor exceeds the limit'
    trouble:
      severity: critical
      title: {en: 'the clocks of XXL-JOB and the application differ too much', zh: 'XXL-JOB 与应用所在主机的时钟相差过大'}
      cause: {en: 'The clocks can differ by a few minutes at most.', zh: '最多只允许相差几分钟。'}
      remedy: {en: 'Set both clocks: timedatectl set-ntp true, or chronyc makestep. Containers take the clock of their host.', zh: '校准两边时钟：timedatectl set-ntp true，或 chronyc makestep。容器使用宿主机时钟。'}
      see: https://github.com/xuxueli/xxl-job/pull/183
    source: {class: 'XXL-JOB', versions: '1.x'}
    samples:
      - line: 'registryResult:ReturnT [code=500, msg=The timestamp difference between admin and executor exceeds the limit., content=null]'
  - id: reasons-others-beside.xxl-setting
    says: {en: 'the application does not say where XXL-JOB is', zh: '应用没有配置 XXL-JOB 地址或名称'}
    reason: '^.*xxl-job, executor \w{4,10} config fail, (?<name>adminAddresses|appname) is null'
    trouble:
      severity: warning
      title: {en: 'the application has no {name} for XXL-JOB, so it gets no jobs', zh: '应用没有配置 XXL-JOB 的 {name}，不会收到任务'}
      cause: {en: 'The setting is empty, often because it is in a configuration of Nacos that was not read.', zh: '配置为空，常见原因是它写在 Nacos 的某个配置中，而该配置没有被读取。'}
      remedy: {en: 'Set xxl.job.admin.addresses=http://HOST:8080/xxl-job-admin and xxl.job.executor.appname. If they are in Nacos, check that the application imports that dataId.', zh: '设置 xxl.job.admin.addresses=http://HOST:8080/xxl-job-admin 和 xxl.job.executor.appname。若写在 Nacos 中，请确认应用导入了对应的 dataId。'}
    source: {class: 'XXL-JOB', versions: 'all'}
    samples:
      - line: '>>>>>>>>>>> xxl-job, executor registry config fail, adminAddresses is null.'
        fields: {name: 'adminAddresses'}
      - line: '>>>>>>>>>>> xxl-job, executor registry config fail, appname is null.'
        fields: {name: 'appname'}
  - id: reasons-others-beside.xxl-empty
    says: {en: 'XXL-JOB knows no running executor for the job', zh: 'XXL-JOB 中没有该任务的在线执行器'}
    reason: '^.*(?:调度失败：执行器地址为空|Trigger Fail：registry address is empty)'
    trouble:
      severity: warning
      title: {en: 'XXL-JOB knows no running executor for the job', zh: 'XXL-JOB 中没有该任务的在线执行器'}
      cause: {en: 'The application did not register, or under another AppName than the executor in XXL-JOB has.', zh: '应用没有注册，或其 AppName 与 XXL-JOB 中执行器的不一致。'}
      remedy: {en: 'In XXL-JOB open the executors: add one with the AppName of the application and automatic registration, wait 30 seconds. Then look for "xxl-job registry" in the log of the application.', zh: '在 XXL-JOB 的执行器管理中新增与应用 AppName 相同、自动注册的执行器，等待 30 秒；再在应用日志中查找 xxl-job registry。'}
      see: https://github.com/xuxueli/xxl-job/issues/1960
    source: {class: 'XXL-JOB', versions: 'all'}
    samples:
      - line: '调度失败：执行器地址为空'
      - line: 'Trigger Fail：registry address is empty'
  - id: reasons-others-beside.xxl-executor
    says: {en: 'XXL-JOB does not reach the executor of a job', zh: 'XXL-JOB 无法连接任务的执行器'}
    reason: '^.*xxl-job trigger error, please check if the executor\[(?<peer>[^\]]{3,200})\] is running'
    trouble:
      severity: warning
      title: {en: 'XXL-JOB cannot reach the executor at {peer}', zh: 'XXL-JOB 无法连接执行器 {peer}'}
      cause: {en: 'The application registered an address that is valid only in its own network, such as 172.17.0.x of Docker, or its port 9999 is not open.', zh: '应用注册了只在自身网络内有效的地址（如 Docker 的 172.17.0.x），或 9999 端口没有开放。'}
      remedy: {en: 'Set xxl.job.executor.address=http://HOST:9999 in the application to an address that XXL-JOB reaches, and publish that port.', zh: '在应用中把 xxl.job.executor.address=http://HOST:9999 设为 XXL-JOB 能访问的地址，并映射该端口。'}
      see: https://github.com/xuxueli/xxl-job/issues/2548
    source: {class: 'XXL-JOB', versions: 'all'}
    samples:
      - line: '>>>>>>>>>>> xxl-job trigger error, please check if the executor[http://172.17.0.5:9999/] is running.'
        fields: {peer: 'http://172.17.0.5:9999/'}
  - id: reasons-others-beside.xxl-registry
    says: {en: 'the application could not register at XXL-JOB', zh: '应用无法注册到 XXL-JOB'}
    reason: '^.*xxl-job registry (?:fail|error), registryParam:(?!.{0,900}(?:refused|timed out|invalid|UnknownHost|xxl-job remoting))'
    trouble:
      severity: warning
      wraps: true
      title: {en: 'the application could not register at XXL-JOB', zh: '应用无法注册到 XXL-JOB'}
      cause: {en: 'This is not about Nacos. What XXL-JOB answered comes after "registryResult".', zh: '与 Nacos 无关。registryResult 之后是 XXL-JOB 的响应。'}
      remedy: {en: 'Check xxl.job.admin.addresses (with /xxl-job-admin at its end) and xxl.job.accessToken. It tries again every 30 seconds.', zh: '检查 xxl.job.admin.addresses（末尾带 /xxl-job-admin）和 xxl.job.accessToken。每 30 秒自动重试。'}
    source: {class: 'XXL-JOB', versions: 'all'}
    samples:
      - line: '>>>>>>>>>>> xxl-job registry fail, registryParam:RegistryParam{registryKey=''orders''}, registryResult:ReturnT [code=500, msg=null, content=null]'
      - line: '>>>>>>>>>>> xxl-job registry error, registryParam:RegistryParam{registryKey=''orders''}'
    refuses:
      - '>>>>>>>>>>> xxl-job registry error, registryParam:RegistryParam{} Connection refused'
      - '>>>>>>>>>>> xxl-job registry error, registryParam:RegistryParam{} connect timed out'
      - '>>>>>>>>>>> xxl-job registry fail, registryParam:RegistryParam{}, registryResult:accessToken or appname invalid'
      - '>>>>>>>>>>> xxl-job registry error, registryParam:RegistryParam{} UnknownHostException'
      - '>>>>>>>>>>> xxl-job registry fail, registryParam:RegistryParam{}, registryResult:xxl-job remoting error'
  - id: reasons-others-beside.xxl-handler
    says: {en: 'XXL-JOB and the application do not agree about the name of a job', zh: 'XXL-JOB 与应用的 JobHandler 名称不匹配'}
    reason: '^.*(?:job handler \[(?<name>[^\]]{1,150})\] not found|jobhandler\[[^\]]{1,150}\] naming conflicts)'
    trouble:
      severity: critical
      title: {en: 'XXL-JOB and the application do not agree about the name of a job', zh: 'XXL-JOB 与应用的 JobHandler 名称不匹配'}
      cause: {en: '"not found": no method of the application has this name. "naming conflicts": two methods have it.', zh: 'not found 表示应用中没有该名称的方法；naming conflicts 表示有两个方法同名。'}
      remedy: {en: 'Give the method @XxlJob("NAME") with the name that is set as JobHandler in XXL-JOB, and check that its class is a Spring bean (@Component).', zh: '为方法加上 @XxlJob("名称")，与 XXL-JOB 中的 JobHandler 一致，并确认该类是 Spring Bean（@Component）。'}
    source: {class: 'XXL-JOB', versions: 'all'}
    samples:
      - line: 'job handler [orderJobHandler] not found.'
        fields: {name: 'orderJobHandler'}
      - line: 'java.lang.RuntimeException: xxl-job jobhandler[orderJobHandler] naming conflicts.'
