# Tools that copy data from or to Nacos: Nacos-Sync and confd.
patterns:
  - id: reasons-about-clients.confd-key
    says: {en: 'confd does not find a key in Nacos', zh: 'confd 在 Nacos 中找不到某个配置项'}
    reason: '^.*error calling getvs?: key does not exist: (?<name>\S{1,200})'
    trouble:
      severity: critical
      topics: [nacos]
      title: {en: 'confd finds no {name} in Nacos', zh: 'confd 在 Nacos 中找不到 {name}'}
      cause: {en: 'Either it reached no server, or no such dataId is there. confd turns /myapp/database/url into the dataId myapp.database.url.', zh: '可能没有连接到服务端，或不存在对应的 dataId。confd 会把 /myapp/database/url 转换为 dataId myapp.database.url。'}
      remedy: {en: 'Start it with the address of the server: confd -backend nacos -node http://nacos.example:8848 -namespace ID -group DEFAULT_GROUP. "-endpoint" is for Alibaba Cloud. Then compare the dataId in the console.', zh: '使用服务端地址启动：confd -backend nacos -node http://主机:8848 -namespace ID -group DEFAULT_GROUP。-endpoint 仅用于阿里云。然后在控制台核对 dataId。'}
      see: https://github.com/nacos-group/nacos-confd/issues/1
    source: {class: 'nacos-confd', versions: 'all'}
    samples:
      - line: 'ERROR template: myconfig.toml.tmpl:1:17: executing "myconfig.toml.tmpl" at <getv "/myapp/database/url">: error calling getv: key does not exist: /myapp/database/url'
        fields: {name: '/myapp/database/url'}
      - line: 'error calling getvs: key does not exist: /shop/ports'
        fields: {name: '/shop/ports'}
  - id: reasons-others-beside.sync-failed
    before: [reasons-others-beside.sync-event-failed]
    says: {en: 'Nacos-Sync could not copy a service from one registry to another', zh: 'Nacos-Sync 同步服务失败'}
    reason: '^.*(?:[Ss]ync|[Dd]elete a?) ?task from (?<name>\w{4,10} to \w{2,10}) (?:was )?failed, ?taskId:'
    trouble:
      severity: warning
      topics: [nacos]
      wraps: true
      title: {en: 'Nacos-Sync could not copy a service ({name})', zh: 'Nacos-Sync 同步服务失败（{name}）'}
      cause: {en: 'The exception below has the reason: mostly one of the two registries is not reached or its address has a wrong form.', zh: '下面的异常是具体原因：多为其中一个注册中心无法访问，或地址格式错误。'}
      remedy: {en: 'In the page of Nacos-Sync look at both clusters: nacos.example:8848 for Nacos without http:// and without a space, http://eureka.example:8761/eureka/ for Eureka, server.example:2181 for ZooKeeper. Then save the task again.', zh: '在 Nacos-Sync 页面检查两个集群的地址：Nacos 为 nacos.example:8848（不带 http:// 和空格），Eureka 为 http://eureka.example:8761/eureka/，ZooKeeper 为 server.example:2181。然后重新保存任务。'}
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
      remedy: {en: 'Check the cluster in the console of nacos-sync: nacos.example:8848, namespace id, user and password. From its host test the ports 8848 and 9848.', zh: '在 nacos-sync 控制台核对该集群：nacos.example:8848、命名空间 ID、用户名和密码。在其所在主机测试 8848 和 9848 端口。'}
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
      topics: [nacos, peer]
      title: {en: 'Nacos-Sync lost its connection to ZooKeeper at {peer}', zh: 'Nacos-Sync 与 ZooKeeper {peer} 的连接已断开'}
      cause: {en: 'ZooKeeper was restarted, is overloaded or not reachable. Changes are not copied until it is back.', zh: 'ZooKeeper 重启、过载或无法访问。恢复前不会同步变更。'}
      remedy: {en: 'Try: echo ruok | nc zookeeper.example 2181. Restart Nacos-Sync if services are still missing after the connection is back.', zh: '执行 echo ruok | nc zookeeper.example 2181 测试。连接恢复后服务仍缺失时重启 Nacos-Sync。'}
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
      topics: [nacos]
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
      topics: [nacos]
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
      topics: [nacos]
      wraps: true
      title: {en: 'Nacos-Sync cannot connect to the cluster {name}', zh: 'Nacos-Sync 无法连接集群 {name}'}
      cause: {en: 'The exception below has the reason, mostly an address in a wrong form or a server that does not answer.', zh: '下面的异常是具体原因，多为地址格式错误或服务端无响应。'}
      remedy: {en: 'Correct the address of that cluster in the page of Nacos-Sync. For Eureka: http://eureka.example:8761/eureka/', zh: '在 Nacos-Sync 页面修正该集群的地址。Eureka 写作 http://eureka.example:8761/eureka/'}
      see: https://github.com/nacos-group/nacos-sync/issues/97
    source: {class: 'Nacos-Sync', versions: 'all'}
    samples:
      - line: 'AbstractServerHolder Line:46 - clusterId=557fc9d1b1087776b2823c6b24fda8f5,start server failed'
        fields: {name: '557fc9d1b1087776b2823c6b24fda8f5'}
      - line: 'clusterId=1fdc0f56, start server failed'
        fields: {name: '1fdc0f56'}
