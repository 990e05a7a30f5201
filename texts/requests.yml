# What `explain` says of requests.
#
# `{name}` is an argument; `{name.en}` and `{name.zh}` are the sides of one that is in both languages itself.

# What a node does with a request, and what the request proves.
RequestWords:
  registerV1:
    en: 'a node forwards the request to the responsible node. That node stores the instance, syncs it to the other nodes by distro and pushes it to subscribers; with ephemeral=false it uses raft. On 2.x and later an offline instance stays offline'
    zh: '非责任节点会转发给责任节点；责任节点登记实例，通过 Distro 同步其他节点并推送订阅者；ephemeral=false 时经 Raft 写入。2.x 起，被运维下线的实例仍保持下线'
  register:
    en: 'the node that gets the request stores the instance: before {since:writesForwarded} it does not forward v2 and v3 requests. If another node is responsible for ip:port, the other nodes may never see it'
    zh: '被访问的节点自行登记实例：{since:writesForwarded} 之前 v2、v3 请求不会转发给责任节点；若 ip:port 由他节点负责，其他节点可能看不到它'
  deregisterV1:
    en: 'a node forwards the request to the responsible node. That node removes the instance and syncs the change. It answers ok even if there was nothing to remove. On 2.x and later it removes only instances that registered over HTTP: an instance of a gRPC client stays'
    zh: '非责任节点会转发；责任节点删除实例并同步其他节点，即使没有该实例也回答 ok。2.x 起只作用于 HTTP 注册的实例：gRPC 客户端发布的实例不受影响'
  deregister:
    en: 'the node removes only instances that registered with it over HTTP. Before {since:writesForwarded} it does not forward the request, so an instance of another node stays. An instance of a gRPC client always stays'
    zh: '被访问的节点只删除在其上经 HTTP 注册的实例，{since:writesForwarded} 之前不转发：由他节点负责的实例不受影响。gRPC 客户端发布的实例始终不受影响'
  updateV1:
    en: '1.x: the responsible node changes its list, and the others follow about 2 s later; enabled=false is lost when the instance leaves the list. 2.x: enabled, weight and metadata are stored separately through raft; every node applies them, and its list changes 0.5 to 1.2 s later. 3.x answers 410 unless the old admin API is switched on; {since:legacyAPIsGone} and later answer 501'
    zh: '1.x：责任节点修改列表，其他节点约 2 秒后一致；实例离开列表后 enabled=false 即丢失。2.x：enabled、权重、元数据经 Raft 单独保存，各节点应用后 0.5～1.2 秒反映到列表。3.x 默认回答 410，除非开启旧版管理接口；{since:legacyAPIsGone} 起回答 501'
  update:
    en: 'enabled, weight and metadata are stored separately through raft; every node applies them, and its list changes 0.5 to 1.2 s later. The service must exist, but the instance does not have to'
    zh: 'enabled、权重、元数据经 Raft 单独保存；各节点应用后 0.5～1.2 秒反映到列表。实例可以不存在，但服务必须存在'
  beatV3:
    en: 'the node records the heartbeat; for an unknown instance it answers with code 21003 and does not create it'
    zh: '被访问的节点刷新心跳；未知实例回答 21003，不会重建'
  beat:
    en: 'the responsible node records the heartbeat, which makes the instance healthy; an offline instance stays offline. An unknown instance is created from the data in the heartbeat. If there is no data, the node answers with code 20404, and Java clients register again'
    zh: '责任节点刷新心跳并恢复健康；已下线的仍保持下线。未知实例会用心跳携带的数据重建；未携带数据时回答 20404，Java 客户端随即重新注册'
  listRead:
    en: 'the node answers at once with its own list, without offline instances. With udpPort it also registers the client as a subscriber'
    zh: '被访问的节点立即用自己的列表回答，不含已下线实例；带 udpPort 时还会登记为订阅者'
  catalogRead:
    en: 'the node answers with its own list, including offline instances: other nodes may have another list'
    zh: '被访问的节点用本节点视图回答，包含已下线实例；其他节点的视图可能不同'
  peerRequest: {en: 'only nodes send this request to each other; clients and operators do not', zh: '集群节点之间的内部请求，不由客户端或运维发出'}
  switchChanged:
    en: 'raft sets the switch on all nodes; with debug=true only the node that gets the request sets it'
    zh: '通过 Raft 在所有节点生效；带 debug=true 时只在被访问的节点生效'
  denied:
    en: 'this node refused the request with {status}: the sender has no valid login, or no permission. Nothing changed; a refused heartbeat does not keep an instance alive'
    zh: '本节点以 {status} 拒绝了该请求：请求方没有有效登录，或没有权限。没有任何改变；被拒绝的心跳不能使实例保持存活'
  deniedNot:
    en: 'that the user or the password is wrong: the token may have expired, or come from a node with another secret key'
    zh: '不能证明用户名或密码错误：令牌可能已过期，或由密钥不同的节点签发'
  rejected:
    en: 'this node did not accept the request and answered {status}: nothing changed here'
    zh: '本节点没有接受该请求，回答 {status}：此处没有任何改变'
  rejectedNot:
    en: 'that other nodes refuse it too: the address, the API version or the member lists may be wrong'
    zh: '不能证明其他节点也会拒绝：可能是地址、API 版本或成员列表有误'
  failed: {en: 'the request failed on this node, which answered {status}', zh: '该请求在本节点失败，回答 {status}'}
  failedNot:
    en: 'that nothing was done: a forwarded request or a raft write may take effect later'
    zh: '不能证明什么都没有执行：已转发或经 Raft 写入的内容可能稍后生效'
  asked: {en: 'what the request asks for, if somebody sends it', zh: '若发送，请求内容即如所示'}
  askedNot:
    en: 'that it was sent, which node it reached, or what the result was: look for its line in the access log of every node; parameters sent in a body are not in that line'
    zh: '不能证明已发送、到达哪个节点或结果如何：请在各节点的访问日志中查找对应行；放在请求体里的参数不会出现在该行'
  answered: {en: 'a server answered this request with that status', zh: '某个节点以该状态码回应了此请求'}
  answeredNot:
    en: 'which node it was, or when: see the rest of the line; or that v2 and v3 accepted it, because they can return an error with status 200'
    zh: '不能证明是哪个节点、在何时：需看该行其余部分；也不能证明 v2/v3 已接受（错误可能藏在 200 里）'
