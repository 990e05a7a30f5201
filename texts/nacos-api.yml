# Messages about the API of Nacos.
#
# `{name}` is an argument; `{name.en}` and `{name.zh}` are the sides of one that is in both languages itself.

# Errors of a `nacos+k8s://` source.
ProxyWords:
  noAddress:
    en: 'the address of Nacos pods is nacos+k8s://NAMESPACE/TARGET[:PORT][/CONTEXT], where TARGET is sts/NAME, a label such as app=nacos, nacos-* or a pod; give a login in NACOS_USERNAME and NACOS_PASSWORD'
    zh: 'Nacos Pod 地址的写法是 nacos+k8s://NAMESPACE/TARGET[:PORT][/CONTEXT]，其中 TARGET 可以是 sts/NAME、app=nacos 这样的标签、nacos-* 或一个 Pod；登录信息请放在 NACOS_USERNAME 和 NACOS_PASSWORD 中'
  noRunningPod: {en: 'no running pod matches', zh: '没有匹配且正在运行的 Pod'}
  tooManyPods: {en: 'more than {count} pods match', zh: '匹配的 Pod 超过 {count} 个'}
  noPod:
    en: 'no running pod of {sources} is known by this address; check that the pod exists and that the source covers all members'
    zh: '无法把该地址对应到 {sources} 中正在运行的 Pod；请确认该 Pod 存在，且来源涵盖所有成员'
  noMember: {en: 'it runs Nacos, but no member has the IP or DNS name of this pod', zh: '它运行着 Nacos，但没有成员使用该 Pod 的 IP 或 DNS 名称'}
  ended: {en: 'kubectl proxy ended ({reason})', zh: 'kubectl proxy 已退出（{reason}）'}
  broken: {en: 'the request through kubectl proxy failed: {reason.en}', zh: '经由 kubectl proxy 的请求失败：{reason.zh}'}
  unauthorized:
    en: 'Kubernetes does not accept the credentials of kubectl (HTTP 401); log in to Kubernetes again'
    zh: 'Kubernetes 不接受 kubectl 的凭据（HTTP 401）；请重新登录 Kubernetes'
  forbidden:
    en: 'Kubernetes denies the request ({detail}); the role needs get on pods/proxy, and create to log in to Nacos'
    zh: 'Kubernetes 拒绝了请求（{detail}）；角色需要 pods/proxy 的 get 权限，登录 Nacos 还需要 create 权限'
  unreachablePod: {en: 'Kubernetes cannot reach the pod ({detail})', zh: 'Kubernetes 无法访问该 Pod（{detail}）'}
  failed: {en: 'the request failed in kubectl or Kubernetes, not in Nacos ({detail})', zh: '请求失败于 kubectl 或 Kubernetes，而不是 Nacos（{detail}）'}
  oldRelease:
    en: 'Nacos before 2.1 accepts no login through the pod proxy, and needs nacos:// from a pod. If this one is newer: {reason.en}'
    zh: '2.1 之前的 Nacos 无法经由 Pod 代理登录，需要在 Pod 里使用 nacos://。如果版本较新：{reason.zh}'

# Errors of a `nacos://` source; most follow the address of a node.
APIWords:
  noAddress:
    en: 'the address of a Nacos server is nacos://HOST[:PORT][/CONTEXT] or nacos+https://…; give a login in NACOS_USERNAME and NACOS_PASSWORD'
    zh: 'Nacos 服务端地址的写法是 nacos://HOST[:PORT][/CONTEXT] 或 nacos+https://…；登录信息请放在 NACOS_USERNAME 和 NACOS_PASSWORD 中'
  unreachableMember:
    en: '{reason.en}; each member must be reachable at its own address, so in Kubernetes run this in a pod, or use nacos+k8s://NAMESPACE/sts/NAME'
    zh: '{reason.zh}；必须能直接访问每个成员自己的地址，因此在 Kubernetes 中请在 Pod 里运行，或改用 nacos+k8s://NAMESPACE/sts/NAME'
  needsLogin:
    en: 'it needs a login; set NACOS_USERNAME and NACOS_PASSWORD, or NACOS_ACCESS_TOKEN'
    zh: '需要登录；请设置 NACOS_USERNAME 和 NACOS_PASSWORD，或 NACOS_ACCESS_TOKEN'
  wrongLogin:
    en: 'the login was refused (HTTP {status}) and is not tried again for five minutes; check NACOS_USERNAME and NACOS_PASSWORD'
    zh: '登录被拒绝（HTTP {status}），五分钟内不会重试；请核对 NACOS_USERNAME 和 NACOS_PASSWORD'
  forbidden:
    en: 'it refuses {path} to this account. Name the members with --member, or let an administrator grant read access: curl -X POST ''http://NODE:8848{path:permission}?role=ROLE&resource=*&action=r&accessToken=ADMIN_TOKEN'''
    zh: '该账号无权访问 {path}。请用 --member 给出成员，或请管理员授予只读权限：curl -X POST ''http://NODE:8848{path:permission}?role=ROLE&resource=*&action=r&accessToken=ADMIN_TOKEN'''
  redirect: {en: 'it answers with a redirect (HTTP {status}), which is not followed; give the target address', zh: '返回了重定向（HTTP {status}），不会跟随；请给出目标地址'}
  noAPI:
    en: 'it has no Nacos API at {path} (HTTP {status}); check the port (usually 8848) and the context path'
    zh: '{path} 处没有 Nacos 接口（HTTP {status}）；请核对端口（通常为 8848）和上下文路径'
  failed: {en: 'it answers {path} with HTTP {status}', zh: '对 {path} 返回 HTTP {status}'}
  notUnderstood: {en: 'its answer to {path} was not understood', zh: '无法理解它对 {path} 的应答'}
  tooLarge: {en: 'its answer is larger than {size} MiB', zh: '其应答超过 {size} MiB'}
  tooManyMembers: {en: 'the cluster has more than {count} members', zh: '集群成员超过 {count} 个'}
  tooManyNamespaces: {en: 'there are more than {count} namespaces', zh: '命名空间超过 {count} 个'}
  tooManyInstances: {en: 'it has more than {count} services and instances', zh: '其服务和实例超过 {count} 个'}
  forbiddenNamespace:
    en: 'this account may not read the namespace {namespace}. Use --only-namespace, or let an administrator grant read access: curl -X POST ''http://NODE:8848{path:permission}?role=ROLE&resource=*&action=r&accessToken=ADMIN_TOKEN'''
    zh: '该账号无权读取命名空间 {namespace}。请使用 --only-namespace，或请管理员授予只读权限：curl -X POST ''http://NODE:8848{path:permission}?role=ROLE&resource=*&action=r&accessToken=ADMIN_TOKEN'''
  wrongToken:
    en: 'it refuses NACOS_ACCESS_TOKEN, which has expired or lacks the permission resource=*&action=r'
    zh: 'NACOS_ACCESS_TOKEN 被拒绝：已过期，或缺少 resource=*&action=r 权限'
  noToken:
    en: 'the login gave no token and is not tried again; if the server has no password login, set NACOS_ACCESS_TOKEN'
    zh: '登录没有返回令牌，不会重试；若服务端不支持密码登录，请设置 NACOS_ACCESS_TOKEN'
  failedRenewal:
    en: 'a new login was refused (HTTP {status}); it is tried again after a pause'
    zh: '重新登录被拒绝（HTTP {status}）；稍后会重试'
  failedWith: {en: 'it answers {path} with HTTP {status}: {reason}', zh: '对 {path} 返回 HTTP {status}：{reason}'}
  badNamespace:
    en: 'it rejects the id of the namespace {namespace} (HTTP 400); name the others with --only-namespace'
    zh: '它不接受命名空间 {namespace} 的 ID（HTTP 400）；请用 --only-namespace 给出其余的命名空间'
  unsupported:
    en: 'Nacos {version} is not supported, because it does not list its instances; use its logs'
    zh: '不支持 Nacos {version}，因为它不返回实例列表；请使用其日志'
  noTLS:
    en: 'it does not speak TLS; if TLS ends at a load balancer, use nacos://{host}'
    zh: '它不支持 TLS；若 TLS 终止于负载均衡器，请使用 nacos://{host}'
  downMember:
    en: '{reason.en}; the cluster calls it DOWN. If it is retired, add --exclude-member {address}'
    zh: '{reason.zh}；集群认为它处于 DOWN 状态。若它已退役，请加上 --exclude-member {address}'
  unlistedMember:
    en: 'a Nacos runs there and raft groups name it, but no member list does, so it gets no login; add --exclude-member {address} or, if it is yours, --member {address}'
    zh: '该地址上运行着 Nacos 且 Raft 组中有它，但成员列表中没有，因此不会向它发送登录信息；请加上 --exclude-member {address}，若它确属本集群则加上 --member {address}'
  knowsOnlyItself:
    en: 'it knows only itself and does not say that it runs standalone; name every member with --member'
    zh: '它只知道自己，且没有表明是单机模式；请用 --member 给出每个成员'
  separateServers:
    en: 'it leads to several servers that each know only themselves; name every one with --member'
    zh: '它指向多台各自只知道自己的服务端；请用 --member 给出每一台'
  excluded: {en: 'The member {address} was not asked.', zh: '未询问成员 {address}。'}
  onlyNamespaces: {en: 'Only these namespaces were read: {names}.', zh: '只读取了以下命名空间：{names}。'}
  createdNamespaces:
    en: 'These namespaces were read: {names}. The nodes do not say whether clients use others.'
    zh: '已读取以下命名空间：{names}。节点没有说明客户端是否还使用其他命名空间。'
  unlistedNamespace:
    en: '{count} of its services may be in a namespace that it could not list, because nobody created it. Add --namespace ID (read so far: {names})'
    zh: '有 {count} 个服务可能位于无法列出的命名空间中（没有人创建过它）。请加上 --namespace ID（目前已读取：{names}）'
  noNamespaces:
    en: 'it does not say which namespaces it has; {names} were read. Name them with --only-namespace'
    zh: '它没有给出命名空间列表；已读取 {names}。请用 --only-namespace 给出命名空间'
  noMemberLists:
    en: 'This account may not read the members, so a node that restarted in the last three minutes, and holds the instance twice, may not show.'
    zh: '该账号无权读取成员列表，因此可能看不出某个节点在最近三分钟内重启过、使实例存有两份。'
  readOnlyOnce:
    en: 'The registry is large, so only the services of the address were read again; a service that it joined meanwhile does not show.'
    zh: '注册表很大，因此只重新读取了该地址所属的服务；它在此期间新加入的服务不会显示。'
  noConnections:
    en: 'The connections of {names} could not be read, so dead instances that this release keeps would go unnoticed.'
    zh: '无法读取 {names} 的连接列表，因此发现不了该版本未清除的宕机实例。'
