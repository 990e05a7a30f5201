# Kubernetes, Helm and the Nacos operator.
patterns:
  - id: reasons-about-servers.operator-crd
    before: [reasons-operating.kind-unknown]
    says: {en: 'the file of the Nacos operator is too old for this Kubernetes', zh: 'Nacos operator 的部署文件不适用于该 Kubernetes 版本'}
    reason: '^.*no matches for kind \"CustomResourceDefinition\" in version \"apiextensions\.k8s\.io/v1beta1\"'
    trouble:
      severity: critical
      topics: [nacos]
      title: {en: 'the file of the Nacos operator is too old for this Kubernetes (1.22 and later)', zh: 'Nacos operator 的部署文件不适用于该 Kubernetes（1.22 及以后）'}
      cause: {en: 'It describes the resource Nacos in a form that Kubernetes removed in 1.22. Changing the version in it is not enough.', zh: '文件中 Nacos 资源的定义格式已在 Kubernetes 1.22 中移除，只改版本号并不够。'}
      remedy: {en: 'In nacos-k8s/operator run: kubectl apply -f chart/nacos-operator/crds/crd.yaml. Remove the part "kind: CustomResourceDefinition" from nacos-operator-all.yaml and apply that.', zh: '在 nacos-k8s/operator 中执行 kubectl apply -f chart/nacos-operator/crds/crd.yaml，再删除 nacos-operator-all.yaml 中 kind: CustomResourceDefinition 的部分后部署。'}
      see: https://github.com/nacos-group/nacos-k8s/issues/471
    source: {class: 'Kubernetes', versions: 'all'}
    samples:
      - line: 'error: resource mapping not found for name: "nacos.nacos.io" namespace: "data" from "nacos-operator-all.yaml": no matches for kind "CustomResourceDefinition" in version "apiextensions.k8s.io/v1beta1"'
  - id: reasons-config-container.affinity
    says: {en: 'no node of Kubernetes has the label that the pod asks for', zh: '没有 Kubernetes 节点带有 Pod 要求的标签'}
    reason: '^.*nodes are available: \d{1,5} node\(s\) didn''t match (?:Pod''s )?node (?:affinity|selector)'
    trouble:
      severity: critical
      title: {en: 'no node of Kubernetes has the label that the pod asks for', zh: '没有 Kubernetes 节点带有 Pod 要求的标签'}
      cause: {en: 'nodeSelector or nodeAffinity names a label that is missing, or the local volume of the pod is on a node that is gone.', zh: 'nodeSelector 或 nodeAffinity 指定的标签不存在，或 Pod 的本地卷所在节点已下线。'}
      remedy: {en: 'Compare kubectl get nodes --show-labels with the pod, then: kubectl label node NODE KEY=VALUE, or take the selector out.', zh: '对照 kubectl get nodes --show-labels 与 Pod 的要求，执行 kubectl label node 节点 键=值，或去掉选择器。'}
    source: {class: 'Kubernetes', versions: 'all'}
    samples:
      - line: '0/3 nodes are available: 3 node(s) didn''t match Pod''s node affinity/selector.'
      - line: '0/3 nodes are available: 3 node(s) didn''t match node selector.'
  - id: reasons-config-container.statefulset-fixed
    says: {en: 'Kubernetes does not change this part of a StatefulSet', zh: 'Kubernetes 不允许修改 StatefulSet 的这部分内容'}
    reason: '^.*updates to statefulset spec for fields other than'
    trouble:
      severity: critical
      title: {en: 'Kubernetes does not change this part of a StatefulSet', zh: 'Kubernetes 不允许修改 StatefulSet 的这部分内容'}
      cause: {en: 'Volumes, labels and the service name are fixed once it is made.', zh: '卷模板、标签和服务名在创建后不可修改。'}
      remedy: {en: 'Delete it without its pods and make it again: kubectl delete statefulset nacos --cascade=orphan, then kubectl apply or helm upgrade again. Volumes stay.', zh: '保留 Pod 删除后重建：kubectl delete statefulset nacos --cascade=orphan，再执行 kubectl apply 或 helm upgrade，数据卷会保留。'}
    source: {class: 'Kubernetes', versions: 'all'}
    samples:
      - line: 'The StatefulSet "nacos" is invalid: spec: Forbidden: updates to statefulset spec for fields other than ''replicas'', ''ordinals'', ''template'' are forbidden'
  - id: reasons-config-container.service-fixed
    says: {en: 'Kubernetes does not turn a normal service into a headless one', zh: 'Kubernetes 不能把普通 Service 改为 Headless'}
    reason: '^.*spec\.clusterIPs?(?:\[0\])?: Invalid value: .{0,60}(?:field is immutable|may not (?:change|be set))'
    trouble:
      severity: critical
      title: {en: 'Kubernetes does not turn a normal service into a headless one', zh: 'Kubernetes 不能把普通 Service 改为 Headless'}
      cause: {en: 'clusterIP cannot be changed once a service is there.', zh: 'Service 创建后 clusterIP 不可修改。'}
      remedy: {en: 'Delete the service and apply the file again: kubectl delete service nacos-headless. Clients lose their connection for a moment.', zh: '删除后重新创建：kubectl delete service nacos-headless，再 kubectl apply。客户端会短暂断开。'}
    source: {class: 'Kubernetes', versions: 'all'}
    samples:
      - line: 'The Service "nacos-headless" is invalid: spec.clusterIP: Invalid value: "None": field is immutable'
      - line: 'The Service "nacos" is invalid: spec.clusterIPs[0]: Invalid value: []string{"None"}: may not change once set'
      - line: 'The Service "nacos" is invalid: spec.clusterIP: Invalid value: "": may not be set to ''None'' for LoadBalancer services'
  - id: reasons-config-container.namespace-missing
    says: {en: 'a namespace of Kubernetes does not exist', zh: 'Kubernetes 命名空间不存在'}
    reason: '^.*Error from server \(NotFound\): .{0,120}namespaces? \"(?<name>[\w.-]{1,63})\" not found'
    trouble:
      severity: critical
      title: {en: 'the namespace {name} of Kubernetes does not exist', zh: 'Kubernetes 命名空间 {name} 不存在'}
      cause: {en: 'kubectl apply makes no namespaces by itself. It has nothing to do with the namespaces of Nacos.', zh: 'kubectl apply 不会自动创建命名空间。这与 Nacos 的命名空间无关。'}
      remedy: {en: 'kubectl create namespace {name}, then apply the file again.', zh: '执行 kubectl create namespace {name} 后重新应用文件。'}
    source: {class: 'Kubernetes', versions: 'all'}
    samples:
      - line: 'Error from server (NotFound): namespaces "nacos" not found'
        fields: {name: 'nacos'}
      - line: 'Error from server (NotFound): error when creating "nacos.yaml": namespaces "nacos" not found'
        fields: {name: 'nacos'}
  - id: reasons-config-container.helm-name
    says: {en: 'Helm has a release of this name already', zh: 'Helm 中已有同名的 release'}
    reason: '^.*cannot re-use a name that is still in use'
    trouble:
      severity: notice
      title: {en: 'Helm has a release of this name already', zh: 'Helm 中已有同名的 release'}
      cause: {en: 'An earlier installation is there, though it may have failed.', zh: '之前安装过，即使安装失败也会保留。'}
      remedy: {en: 'helm upgrade --install nacos …, or remove it first: helm uninstall nacos', zh: '使用 helm upgrade --install nacos …，或先执行 helm uninstall nacos'}
    source: {class: 'Helm', versions: 'all'}
    samples:
      - line: 'Error: INSTALLATION FAILED: cannot re-use a name that is still in use'
  - id: reasons-config-container.helm-exists
    says: {en: 'Helm finds objects that it did not make', zh: 'Helm 发现了不是由它创建的资源'}
    reason: '^.*rendered manifests contain a resource that already exists'
    trouble:
      severity: critical
      title: {en: 'Helm finds objects that it did not make', zh: 'Helm 发现了不是由它创建的资源'}
      cause: {en: 'Nacos was installed before by kubectl, or under another release.', zh: '之前用 kubectl 或其他 release 安装过 Nacos。'}
      remedy: {en: 'The line names the object. Delete it, e.g. kubectl delete service nacos-cs, or install into its own namespace: helm install nacos . -n nacos --create-namespace', zh: '该行会指出具体资源。删除它（例如 kubectl delete service nacos-cs），或安装到单独的命名空间：helm install nacos . -n nacos --create-namespace'}
    source: {class: 'Helm', versions: 'all'}
    samples:
      - line: 'Error: INSTALLATION FAILED: rendered manifests contain a resource that already exists. Unable to continue with install: Service "nacos-cs" in namespace "default" exists'
  - id: reasons-config-container.config-error
    says: {en: 'Kubernetes could not make the container; this line does not say why', zh: 'Kubernetes 无法创建容器，该行没有说明原因'}
    reason: '^.*(?:CreateContainerConfigError|CreateContainerError|RunContainerError)'
    trouble:
      severity: notice
      title: {en: 'Kubernetes could not make the container; this line does not say why', zh: 'Kubernetes 无法创建容器，该行没有说明原因'}
      cause: {en: 'A ConfigMap or Secret that the pod names is missing, or one of its keys.', zh: 'Pod 引用的 ConfigMap、Secret 或其中的键不存在。'}
      remedy: {en: 'kubectl describe pod POD names it in the last lines.', zh: '执行 kubectl describe pod POD，最后几行会指出原因。'}
      wraps: true
    source: {class: 'Kubernetes', versions: 'all'}
    samples:
      - line: 'nacos-0   0/1   CreateContainerConfigError   0   12s'
      - line: 'nacos-0   0/1   CreateContainerError   0   12s'
      - line: 'nacos-0   0/1   RunContainerError   3   40s'
  - id: reasons-config-container.quota-of-cluster
    says: {en: 'the namespace of Kubernetes has no room left for the pod', zh: 'Kubernetes 命名空间的配额不足，无法创建 Pod'}
    reason: '^.*is forbidden: exceeded quota: (?<name>[\w.-]{1,63})'
    trouble:
      severity: critical
      title: {en: 'the quota {name} of the namespace in Kubernetes is used up', zh: 'Kubernetes 命名空间的配额 {name} 已用完'}
      cause: {en: 'The pod asks for more memory or CPU than the namespace may still take.', zh: 'Pod 申请的内存或 CPU 超过命名空间剩余配额。'}
      remedy: {en: 'kubectl describe quota -n NAMESPACE shows it. Lower resources in the StatefulSet and JVM_XMX with them, or let the quota be raised.', zh: '用 kubectl describe quota -n 命名空间 查看。调低 StatefulSet 的 resources 并相应降低 JVM_XMX，或申请提高配额。'}
    source: {class: 'Kubernetes', versions: 'all'}
    samples:
      - line: 'pods "nacos-0" is forbidden: exceeded quota: compute, requested: limits.memory=2Gi, used: limits.memory=7Gi, limited: limits.memory=8Gi'
        fields: {name: 'compute'}
  - id: reasons-config-container.pod-security
    says: {en: 'the security rules of Kubernetes forbid the pod', zh: 'Kubernetes 安全策略禁止该 Pod'}
    reason: '^.*violates PodSecurity \"(?<name>[\w.:-]{1,60})\"'
    trouble:
      severity: critical
      title: {en: 'the security rule "{name}" of Kubernetes forbids the pod', zh: 'Kubernetes 安全策略“{name}”禁止该 Pod'}
      cause: {en: 'The image runs as root, and the namespace does not allow that.', zh: '镜像以 root 运行，而该命名空间不允许。'}
      remedy: {en: 'Set securityContext with runAsNonRoot: true, runAsUser: 1000, fsGroup: 1000, allowPrivilegeEscalation: false and capabilities drop ALL. Or: kubectl label ns NAMESPACE pod-security.kubernetes.io/enforce=baseline --overwrite', zh: '在 securityContext 中设置 runAsNonRoot: true、runAsUser: 1000、fsGroup: 1000、allowPrivilegeEscalation: false 以及 capabilities drop ALL；或执行 kubectl label ns 命名空间 pod-security.kubernetes.io/enforce=baseline --overwrite'}
    source: {class: 'Kubernetes', versions: 'all'}
    samples:
      - line: 'create Pod nacos-0 in StatefulSet nacos failed error: pods "nacos-0" is forbidden: violates PodSecurity "restricted:latest": allowPrivilegeEscalation != false'
        fields: {name: 'restricted:latest'}
  - id: reasons-config-container.kubectl-login
    says: {en: 'kubectl does not reach its cluster or is not logged in there', zh: 'kubectl 无法连接集群或没有登录'}
    reason: '^.*(?:You must be logged in to the server|The connection to the server \S{1,128} was refused - did you specify)'
    trouble:
      severity: critical
      title: {en: 'kubectl cannot reach its cluster or is not logged in there', zh: 'kubectl 无法连接集群或没有登录'}
      cause: {en: 'The file ~/.kube/config is missing, old, or belongs to another user. It has nothing to do with Nacos.', zh: '~/.kube/config 缺失、过期或属于其他用户，与 Nacos 无关。'}
      remedy: {en: 'export KUBECONFIG=/etc/kubernetes/admin.conf (k3s: /etc/rancher/k3s/k3s.yaml), then kubectl get nodes', zh: '执行 export KUBECONFIG=/etc/kubernetes/admin.conf（k3s 为 /etc/rancher/k3s/k3s.yaml），再运行 kubectl get nodes'}
    source: {class: 'kubectl', versions: 'all'}
    samples:
      - line: 'error: You must be logged in to the server (Unauthorized)'
      - line: 'The connection to the server 10.0.0.1:6443 was refused - did you specify the right host or port?'
  - id: reasons-config-container.kubectl-rights
    says: {en: 'a user may not do this in Kubernetes', zh: 'Kubernetes 用户没有此操作的权限'}
    reason: '^.*Error from server \(Forbidden\): .{0,200}is forbidden: User \"(?<name>[^\"]{1,128})\" cannot'
    trouble:
      severity: critical
      title: {en: '{name} lacks a permission in Kubernetes', zh: 'Kubernetes 用户 {name} 没有此操作的权限'}
      cause: {en: 'The account lacks a role for it in this namespace.', zh: '该账号在此命名空间缺少相应角色。'}
      remedy: {en: 'Let an administrator run: kubectl create rolebinding nacos-edit --clusterrole=edit --user={name} -n NAMESPACE', zh: '请管理员执行 kubectl create rolebinding nacos-edit --clusterrole=edit --user={name} -n 命名空间'}
    source: {class: 'Kubernetes', versions: 'all'}
    samples:
      - line: 'Error from server (Forbidden): statefulsets.apps is forbidden: User "ops" cannot create resource "statefulsets" in API group "apps" in the namespace "nacos"'
        fields: {name: 'ops'}
  - id: reasons-config-container.object-there
    says: {en: 'an object is there already in Kubernetes', zh: 'Kubernetes 中已存在该资源'}
    reason: '^.*Error from server \(AlreadyExists\): .{0,120}?(?<name>[\w.]{1,60} \"[\w.-]{1,128}\") already exists'
    trouble:
      severity: notice
      title: {en: '{name} already exists in Kubernetes', zh: 'Kubernetes 中已存在 {name}'}
      cause: {en: '"kubectl create" makes new objects only.', zh: 'kubectl create 只能新建资源。'}
      remedy: {en: 'Use kubectl apply -f FILE, which changes what is there.', zh: '改用 kubectl apply -f 文件，可更新已有资源。'}
    source: {class: 'Kubernetes', versions: 'all'}
    samples:
      - line: 'Error from server (AlreadyExists): error when creating "nacos.yaml": services "nacos" already exists'
        fields: {name: 'services "nacos"'}
  - id: reasons-config-container.helm-busy
    says: {en: 'an earlier run of Helm was broken off and blocks the next', zh: '之前中断的 Helm 操作阻塞了本次操作'}
    reason: '^.*another operation \(install/upgrade/rollback\) is in progress'
    trouble:
      severity: warning
      title: {en: 'an earlier run of Helm was broken off and blocks the next', zh: '之前中断的 Helm 操作阻塞了本次操作'}
      cause: {en: 'The release still counts as "pending".', zh: '该 release 仍处于 pending 状态。'}
      remedy: {en: 'helm history nacos, then helm rollback nacos REVISION to the last good one (a first installation: helm uninstall nacos).', zh: '用 helm history nacos 查看，再执行 helm rollback nacos 版本号 回到最近的正常版本（首次安装则 helm uninstall nacos）。'}
    source: {class: 'Helm', versions: 'all'}
    samples:
      - line: 'Error: UPGRADE FAILED: another operation (install/upgrade/rollback) is in progress'
  - id: reasons-config-container.chart-unknown
    says: {en: 'Helm does not know this chart', zh: 'Helm 找不到该 chart'}
    reason: '^.*Error: (?:repo (?<name>[\w.-]{1,63}) not found|chart \"[\w.-]{1,63}\" (?:matching .{1,40} )?not found)'
    trouble:
      severity: critical
      title: {en: 'Helm does not know this chart', zh: 'Helm 找不到该 chart'}
      cause: {en: 'The repository was not added, or the chart must be installed from a directory.', zh: '没有添加仓库，或应从本地目录安装。'}
      remedy: {en: 'git clone https://github.com/nacos-group/nacos-k8s.git, then in nacos-k8s/helm: helm install nacos .', zh: '执行 git clone https://github.com/nacos-group/nacos-k8s.git，然后在 nacos-k8s/helm 中 helm install nacos .'}
    source: {class: 'Helm', versions: 'all'}
    samples:
      - line: 'Error: repo stable not found'
        fields: {name: 'stable'}
      - line: 'Error: chart "nacos" not found in https://charts.example.com repository'
      - line: 'Error: chart "nacos" matching 1.0.0 not found in repository'
  - id: reasons-operating.container-memory
    before: [reasons-operating.kernel-killed-java]
    says: {en: 'the container was killed: it needed more memory than its limit', zh: '容器因超出内存限制被终止'}
    reason: '^.*(?:OOMKilled(?!\"?: ?false)|Memory cgroup out of memory: Kill(?:ed)? process|oom-kill:constraint=CONSTRAINT_MEMCG)'
    trouble:
      severity: critical
      title: {en: 'the container was killed: it needed more memory than its limit', zh: '容器因超出内存限制被终止'}
      cause: {en: 'Java needs more than its heap: some 500 MB to 1 GB beside JVM_XMX for classes, threads and network buffers.', zh: '除堆内存外，Java 的类、线程和网络缓冲区还需要约 500 MB 到 1 GB。'}
      remedy: {en: 'Set the limit of the container at least 1 GB above JVM_XMX, or lower JVM_XMX, JVM_XMS and JVM_XMN.', zh: '让容器的内存限制至少比 JVM_XMX 多 1 GB，或调低 JVM_XMX、JVM_XMS、JVM_XMN。'}
    source: {class: 'Linux, Kubernetes', versions: 'all'}
    samples:
      - line: '      Reason:       OOMKilled'
      - line: 'kernel: Memory cgroup out of memory: Killed process 4711 (java) total-vm:8123456kB, anon-rss:2123456kB'
      - line: 'kernel: oom-kill:constraint=CONSTRAINT_MEMCG,nodemask=(null),task=java,pid=4711'
    refuses:
      - '"OOMKilled": false,'
  - id: reasons-operating.probe-path
    before: [reasons-operating.probe-fails]
    says: {en: 'the probe of Kubernetes asks for a path that the server does not have', zh: 'Kubernetes 探针访问的路径不存在'}
    reason: '^.*probe failed: HTTP probe failed with statuscode: 404'
    trouble:
      severity: critical
      title: {en: 'the probe of Kubernetes asks for a path that the server does not have', zh: 'Kubernetes 探针访问的路径不存在'}
      cause: {en: 'The paths changed with Nacos 3.x, and its console has its own port.', zh: 'Nacos 3.x 的健康检查路径有变化，且控制台使用独立端口。'}
      remedy: {en: '{on >=3}Probe port 8080 at {path:console-readiness} and {path:console-liveness}.{/} {on <3}Probe port 8848 at {path:readiness}.{/} If the pod is an application, add spring-boot-starter-actuator and compare the path of the probe with its context path.', zh: '{on >=3}探针使用 8080 端口的 {path:console-readiness} 和 {path:console-liveness}。{/}{on <3}探针使用 8848 端口的 {path:readiness}。{/}若 Pod 是应用，请引入 spring-boot-starter-actuator，并核对探针路径与其 context path。'}
      see: https://github.com/alibaba/nacos/issues/13820
    source: {class: 'kubelet', versions: 'all'}
    samples:
      - line: 'Readiness probe failed: HTTP probe failed with statuscode: 404'
  - id: reasons-operating.probe-gone
    before: [reasons-operating.probe-fails]
    says: {en: 'the probe of Kubernetes asks for an old path that Nacos 3.x has switched off', zh: 'Kubernetes 探针访问的旧路径已被 Nacos 3.x 关闭'}
    reason: '^.*probe failed: HTTP probe failed with statuscode: 410'
    trouble:
      severity: critical
      topics: [nacos]
      title: {en: 'the probe of Kubernetes asks for an old path that Nacos 3.x has switched off', zh: 'Kubernetes 探针访问的旧路径已被 Nacos 3.x 关闭'}
      cause: {en: 'The chart or manifest was written for 2.x.', zh: 'Chart 或清单是为 2.x 编写的。'}
      remedy: {en: '{if >=3}Let the probes ask port 8080 for {path:console-readiness} and {path:console-liveness}. Without a console, use an exec probe that tests the body of {path:readiness} on port 8848: its status is 200 even if the node is not ready.{/}', zh: '{if >=3}把探针改为访问 8080 端口的 {path:console-readiness} 和 {path:console-liveness}。没有控制台时，请用 exec 探针检查 8848 端口 {path:readiness} 的响应体：节点未就绪时它的状态码也是 200。{/}'}
    source: {class: 'kubelet', versions: '>=3.0.0'}
    samples:
      - line: 'Readiness probe failed: HTTP probe failed with statuscode: 410'
  - id: reasons-operating.probe-restarts
    before: [reasons-operating.port-taken]
    says: {en: 'Kubernetes restarts the container because its probe fails', zh: '探针失败，Kubernetes 正在重启容器'}
    reason: '^.*failed (?:liveness|startup) probe, will be restarted'
    trouble:
      severity: critical
      title: {en: 'Kubernetes restarts the container because its probe fails', zh: '探针失败，Kubernetes 正在重启容器'}
      cause: {en: 'The server is still starting: that takes a minute or more, longer with little CPU or a slow database.', zh: '服务仍在启动：启动需要一分钟以上，CPU 不足或数据库较慢时更久。'}
      remedy: {en: 'Give it time with a startupProbe (periodSeconds: 10, failureThreshold: 30). If it never gets ready, read "kubectl logs NAME --previous".', zh: '增加 startupProbe（periodSeconds: 10，failureThreshold: 30）留出启动时间。若始终无法就绪，查看 kubectl logs 名称 --previous。'}
    source: {class: 'kubelet', versions: 'all'}
    samples:
      - line: 'Container nacos failed liveness probe, will be restarted'
      - line: 'Container nacos failed startup probe, will be restarted'
  - id: reasons-operating.probe-fails
    before: [reasons-operating.port-taken, reasons-others.refused]
    says: {en: 'the server does not answer the probe of Kubernetes as it should', zh: '服务没有正常响应 Kubernetes 探针'}
    reason: '^.*(?:[Rr]eadiness|[Ll]iveness|[Ss]tartup) probe failed: '
    trouble:
      severity: warning
      title: {en: 'the server does not answer the probe of Kubernetes as it should', zh: '服务没有正常响应 Kubernetes 探针'}
      cause: {en: 'In the first minutes that is normal. "refused": nothing listens yet. 500 or 503: Nacos runs, but has no database or no leader yet.', zh: '启动后的几分钟内属正常。refused 表示尚未监听端口；500 或 503 表示 Nacos 已运行，但数据库不可用或还没有 Leader。'}
      remedy: {en: 'If it continues, read the log of the pod (for Nacos logs/nacos.log), and check that the probe asks for the port that the server uses.', zh: '若持续出现，查看 Pod 的日志（Nacos 为 logs/nacos.log），并确认探针端口与服务端口一致。'}
    source: {class: 'kubelet', versions: 'all'}
    samples:
      - line: 'Readiness probe failed: Get "http://10.244.1.5:8848/nacos/v1/console/health/readiness": dial tcp 10.244.1.5:8848: connect: connection refused'
      - line: 'Liveness probe failed: HTTP probe failed with statuscode: 500'
      - line: 'Startup probe failed: HTTP probe failed with statuscode: 503'
  - id: reasons-operating.image-pull
    before: [reasons-operating.port-taken]
    says: {en: 'Kubernetes cannot fetch an image', zh: 'Kubernetes 无法拉取镜像'}
    reason: '^.*(?:Back-off pulling image|ErrImagePull|ImagePullBackOff)'
    trouble:
      severity: critical
      title: {en: 'Kubernetes cannot fetch an image', zh: 'Kubernetes 无法拉取镜像'}
      cause: {en: 'The tag does not exist, the machine cannot reach the registry, or the registry wants a login.', zh: '镜像标签不存在、节点无法访问镜像仓库，或仓库需要登录。'}
      remedy: {en: 'kubectl describe pod NAME says which. If you cannot reach Docker Hub, put the image into a registry of your own and name that in the YAML file.', zh: '用 kubectl describe pod 名称 查看具体原因。无法访问 Docker Hub 时，把镜像推送到自己的仓库并修改 YAML 中的镜像地址。'}
    source: {class: 'kubelet', versions: 'all'}
    samples:
      - line: 'Back-off pulling image "nacos/nacos-server:v2.5.1"'
      - line: 'nacos-0   0/1   ErrImagePull   0   2m'
      - line: 'nacos-0   0/1   ImagePullBackOff   0   2m'
  - id: reasons-operating.init-fails
    says: {en: 'an init container of the pod has not succeeded, so the main container has not started', zh: 'Pod 的 init 容器尚未成功，主容器还没有启动'}
    reason: '^.*(?:\bInit:(?:CrashLoopBackOff|Error|ExitCode:\d)|is waiting to start: PodInitializing| 0/\d {1,12}Init:\d/\d {1,40}\d{1,5} {1,12}(?:\d{1,3}m|\d{1,3}[hd]))'
    trouble:
      severity: notice
      title: {en: 'an init container of the pod has not succeeded, so the main container has not started', zh: 'Pod 的 init 容器尚未成功，主容器还没有启动'}
      cause: {en: 'Init containers of Nacos usually wait for MySQL, load its schema or install the peer-finder plugin.', zh: 'Nacos 的 init 容器通常用于等待 MySQL、导入表结构或安装 peer-finder 插件。'}
      remedy: {en: 'Find its name under "Init Containers" in kubectl describe pod POD, then read: kubectl logs POD -c NAME. If it uses the database, check host, user and password, and that the database accepts writes.', zh: '在 kubectl describe pod POD 的 Init Containers 中找到其名称，再执行 kubectl logs POD -c NAME。若它访问数据库，核对地址、用户名和密码，并确认数据库可写。'}
    source: {class: 'Kubernetes', versions: 'all'}
    samples:
      - line: 'shop-0   0/1   Init:1/2   0   3h'
      - line: 'shop-0   0/1   Init:ExitCode:2   3   4m'
      - line: 'shop-0   0/1   Init:Error   3   4m'
      - line: 'shop-0   0/1   Init:CrashLoopBackOff   3 (20s ago)   4m'
      - line: 'shop-0   0/1   Init:0/1   0   12m'
      - line: 'container "shop" in pod "shop-0" is waiting to start: PodInitializing'
    refuses:
      - 'shop-0   0/1   Init:0/1   0   5s'
  - id: reasons-operating.pod-waits
    says: {en: 'a pod has not started yet', zh: 'Pod 尚未启动'}
    reason: '^.*(?<![\w.-])(?<name>[a-z][a-z0-9.-]{1,100}) {1,40}0/\d {1,12}(?:Pending|ContainerCreating) {1,40}\d{1,5} {1,12}(?:\d{1,3}m|\d{1,3}[hd])'
    trouble:
      severity: notice
      title: {en: 'the pod {name} has not started yet', zh: 'Pod {name} 尚未启动'}
      cause: {en: 'Its volume is not bound or cannot be mounted, no node has enough CPU or memory, or there are fewer nodes than its anti-affinity needs.', zh: '存储卷未绑定或无法挂载、节点 CPU 或内存不足，或节点数不满足反亲和性要求。'}
      remedy: {en: 'Read "Events" at the end of kubectl describe pod {name}, and see whether kubectl get pvc shows Pending.', zh: '查看 kubectl describe pod {name} 末尾的 Events，并用 kubectl get pvc 确认是否有 Pending 的存储卷。'}
    source: {class: 'Kubernetes', versions: 'all'}
    samples:
      - line: 'shop-0   0/1   Pending   0   12m'
        fields: {name: 'shop-0'}
      - line: 'shop-1   0/1   ContainerCreating   0   3h'
        fields: {name: 'shop-1'}
    refuses:
      - 'shop-0   0/1   Pending   0   5s'
  - id: reasons-operating.pod-not-ready
    says: {en: 'a pod runs, but is not ready', zh: 'Pod 在运行，但未就绪'}
    reason: '^.*(?<![\w.-])(?<name>[a-z][a-z0-9.-]{1,100}) {1,40}0/\d {1,12}Running {1,40}(?:[1-9]\d{0,4} |0 {1,12}(?:[5-9]m|\d{2,3}m|\d{1,3}[hd]))'
    trouble:
      severity: notice
      title: {en: 'the pod {name} runs, but is not ready', zh: 'Pod {name} 在运行，但未就绪'}
      cause: {en: 'The program has not finished its start, or the probe asks for the wrong port or path. Nacos 3.x has other paths than 2.x.', zh: '程序尚未启动完成，或探针的端口、路径有误。Nacos 3.x 的路径与 2.x 不同。'}
      remedy: {en: '"Events" in kubectl describe pod {name} shows which probe fails. Give kubectl logs {name} to nacoscope, after a restart with --previous.', zh: 'kubectl describe pod {name} 的 Events 会显示哪个探针失败。把 kubectl logs {name} 的输出交给 nacoscope；若已重启，加 --previous。'}
    source: {class: 'Kubernetes', versions: 'all'}
    samples:
      - line: 'shop-0   0/1   Running   0   2h'
        fields: {name: 'shop-0'}
      - line: 'shop-0   0/1   Running   0   25m'
        fields: {name: 'shop-0'}
      - line: 'shop-0   0/1   Running   0   6m'
        fields: {name: 'shop-0'}
      - line: 'shop-0   0/1   Running   7 (30s ago)   22m'
        fields: {name: 'shop-0'}
    refuses:
      - 'shop-0   0/1   Running   0   40s'
      - 'shop-0   1/1   Running   2   9d'
  - id: reasons-operating.pod-evicted
    says: {en: 'Kubernetes removed a pod from its node', zh: 'Kubernetes 驱逐了 Pod'}
    reason: '^.*(?<![\w.-])(?<name>[a-z][a-z0-9.-]{1,100}) {1,40}0/\d {1,12}Evicted\b'
    trouble:
      severity: notice
      title: {en: 'Kubernetes removed the pod {name} from its node', zh: 'Kubernetes 驱逐了 Pod {name}'}
      cause: {en: 'The node ran short of disk or memory. The access logs of Nacos can fill a disk.', zh: '节点磁盘或内存不足。Nacos 的访问日志可能占满磁盘。'}
      remedy: {en: '"Message" in kubectl describe pod {name} says what ran short. Put logs/ on a volume, or raise the requests of the pod.', zh: 'kubectl describe pod {name} 的 Message 会说明缺少哪种资源。把 logs/ 放到存储卷上，或调高 Pod 的 requests。'}
    source: {class: 'Kubernetes', versions: 'all'}
    samples:
      - line: 'shop-0   0/1   Evicted   0   2d'
        fields: {name: 'shop-0'}
  - id: reasons-operating.pod-resources
    before: [reasons-operating.port-taken]
    says: {en: 'no machine has enough left for the pod', zh: '没有节点能满足 Pod 所需资源'}
    reason: '^.*\d Insufficient (?<name>[\w.-]{1,40}\w)'
    trouble:
      severity: critical
      title: {en: 'no machine has enough {name} left for the pod', zh: '没有节点能满足 Pod 所需的 {name}'}
      cause: {en: 'Kubernetes counts the sum of all requests, not the real usage. The examples of nacos-k8s ask for 2 GB of memory each.', zh: '调度依据的是所有 Pod 的 requests 之和，而不是实际用量。nacos-k8s 示例中每个 Pod 申请 2 GB 内存。'}
      remedy: {en: 'Lower resources.requests in the YAML file of Nacos (and JVM_XMX with it), or add a machine.', zh: '调低 Nacos YAML 中的 resources.requests（同时调低 JVM_XMX），或增加节点。'}
    source: {class: 'kube-scheduler', versions: 'all'}
    samples:
      - line: '0/3 nodes are available: 3 Insufficient memory.'
        fields: {name: 'memory'}
  - id: reasons-operating.pod-apart
    before: [reasons-operating.port-taken]
    says: {en: 'there are fewer machines than Nacos pods, and each pod wants its own', zh: '节点数少于 Nacos 副本数，而每个 Pod 要求独占一个节点'}
    reason: '^.*(?:didn''t match|didn''t satisfy) .{0,40}anti-affinity'
    trouble:
      severity: critical
      topics: [nacos]
      title: {en: 'there are fewer machines than Nacos pods, and each pod wants its own', zh: '节点数少于 Nacos 副本数，而每个 Pod 要求独占一个节点'}
      cause: {en: 'podAntiAffinity in the YAML file of nacos-k8s forbids two pods on one machine.', zh: 'nacos-k8s 的 YAML 中 podAntiAffinity 禁止两个 Pod 在同一节点。'}
      remedy: {en: 'Add machines or lower replicas. For a test take podAntiAffinity out of the YAML file.', zh: '增加节点或减少 replicas。测试环境可去掉 YAML 中的 podAntiAffinity。'}
      unless: [unattributed]
    source: {class: 'kube-scheduler', versions: 'all'}
    samples:
      - line: '0/2 nodes are available: 2 node(s) didn''t match pod anti-affinity rules.'
      - line: '0/2 nodes are available: 2 node(s) didn''t satisfy existing pods anti-affinity rules.'
  - id: reasons-operating.provisioner-old
    before: [reasons-operating.port-taken]
    says: {en: 'the provisioner for volumes is too old for this Kubernetes', zh: '存储卷 provisioner 版本过旧，不支持当前 Kubernetes'}
    reason: '^.*selfLink was empty, can''t make reference'
    trouble:
      severity: critical
      title: {en: 'the provisioner for volumes is too old for this Kubernetes', zh: '存储卷 provisioner 版本过旧，不支持当前 Kubernetes'}
      cause: {en: 'nfs-client-provisioner reads a field that Kubernetes 1.20 dropped. The pods of Nacos wait for their volumes.', zh: 'nfs-client-provisioner 依赖 Kubernetes 1.20 已移除的字段，Nacos 的 Pod 因此一直等待存储卷。'}
      remedy: {en: 'Replace its image by registry.k8s.io/sig-storage/nfs-subdir-external-provisioner:v4.0.2.', zh: '把它的镜像换成 registry.k8s.io/sig-storage/nfs-subdir-external-provisioner:v4.0.2。'}
      see: https://github.com/nacos-group/nacos-k8s/issues/190
    source: {class: 'nfs-client-provisioner', versions: 'all'}
    samples:
      - line: 'provision "default/datadir-nacos-0" class "managed-nfs-storage": unexpected error getting claim reference: selfLink was empty, can''t make reference'
  - id: reasons-operating.volume-missing
    before: [reasons-operating.port-taken]
    says: {en: 'the pod waits for a volume that nobody creates', zh: 'Pod 在等待一个没有被创建的存储卷'}
    reason: '^.*(?:unbound immediate PersistentVolumeClaims|waiting for a volume to be created|no persistent volumes available for this claim|storageclass\.storage\.k8s\.io \"[^\"]{1,128}\" not found)'
    trouble:
      severity: critical
      title: {en: 'the pod waits for a volume that nobody creates', zh: 'Pod 在等待一个没有被创建的存储卷'}
      cause: {en: 'Its storage class does not exist, or the provisioner behind it does not work.', zh: '存储类不存在，或其 provisioner 没有正常工作。'}
      remedy: {en: 'Compare "kubectl get pvc" with "kubectl get storageclass", then read the log of the provisioner (for nacos-k8s: nfs-client-provisioner).', zh: '对照 kubectl get pvc 与 kubectl get storageclass，再查看 provisioner 的日志（nacos-k8s 为 nfs-client-provisioner）。'}
    source: {class: 'Kubernetes', versions: 'all'}
    samples:
      - line: '0/4 nodes are available: 4 pod has unbound immediate PersistentVolumeClaims.'
      - line: 'waiting for a volume to be created, either by external provisioner "fuseim.pri/ifs" or manually created by system administrator'
      - line: 'no persistent volumes available for this claim and no storage class is set'
      - line: 'storageclass.storage.k8s.io "managed-nfs-storage" not found'
  - id: reasons-operating.pod-taint
    before: [reasons-operating.port-taken]
    says: {en: 'the machines do not accept the pod', zh: '节点设置了污点，Pod 无法调度'}
    reason: '^.*node\(s\) had (?:untolerated )?taint'
    trouble:
      severity: critical
      title: {en: 'the machines do not accept the pod', zh: '节点设置了污点，Pod 无法调度'}
      cause: {en: 'The machines have a taint. Control planes have one permanently, others while disk or memory run short (disk-pressure, memory-pressure).', zh: '控制平面节点默认带有污点，其他节点在磁盘或内存紧张时也会被打上污点（disk-pressure、memory-pressure）。'}
      remedy: {en: 'See: kubectl describe node NAME | grep -A3 Taints. Free disk or memory. On a test cluster of one machine: kubectl taint nodes --all node-role.kubernetes.io/control-plane-', zh: '执行 kubectl describe node 名称 | grep -A3 Taints 查看，释放磁盘或内存。单节点测试集群可执行 kubectl taint nodes --all node-role.kubernetes.io/control-plane-。'}
    source: {class: 'kube-scheduler', versions: 'all'}
    samples:
      - line: '0/1 nodes are available: 1 node(s) had untolerated taint {node-role.kubernetes.io/control-plane: }.'
      - line: '0/1 nodes are available: 1 node(s) had taint {node-role.kubernetes.io/master: }, that the pod didn''t tolerate.'
  - id: reasons-operating.pod-setting-missing
    before: [reasons-operating.volume-not-mounted]
    says: {en: 'a ConfigMap or Secret of the pod does not exist', zh: 'Pod 引用的 ConfigMap 或 Secret 不存在'}
    reason: '^.*(?:couldn''t find key |configmap \"|secret \")(?<name>[\w.-]{1,128}+)(?:\" not found| in (?:ConfigMap|Secret) )'
    trouble:
      severity: critical
      title: {en: 'the pod does not start: {name} does not exist in its namespace', zh: 'Pod 无法启动：所在命名空间中没有 {name}'}
      cause: {en: 'The YAML file takes a value from a ConfigMap or Secret that was not created there, or that lacks the key.', zh: 'YAML 引用的 ConfigMap 或 Secret 没有在该命名空间中创建，或缺少对应的 key。'}
      remedy: {en: 'Create it in the same namespace as the pod. See: kubectl get configmap,secret -n NAMESPACE', zh: '在 Pod 所在命名空间中创建它。用 kubectl get configmap,secret -n 命名空间 查看。'}
    source: {class: 'kubelet', versions: 'all'}
    samples:
      - line: 'Error: configmap "nacos-cm" not found'
        fields: {name: 'nacos-cm'}
      - line: 'MountVolume.SetUp failed for volume "conf" : secret "nacos-login" not found'
        fields: {name: 'nacos-login'}
      - line: 'Error: couldn''t find key mysql.host in ConfigMap default/nacos-cm'
        fields: {name: 'mysql.host'}
      - line: 'Error: couldn''t find key password in Secret default/nacos-login'
        fields: {name: 'password'}
  - id: reasons-operating.volume-not-mounted
    before: [reasons-operating.port-taken]
    says: {en: 'the volume of the pod cannot be mounted', zh: 'Pod 的存储卷无法挂载'}
    reason: '^.*(?:you might need a /sbin/mount|mount\.nfs: |MountVolume\.\w{1,20} failed for volume|Unable to attach or mount volumes|Multi-Attach error for volume)'
    trouble:
      severity: critical
      title: {en: 'the volume of the pod cannot be mounted', zh: 'Pod 的存储卷无法挂载'}
      cause: {en: 'With NFS the machine often lacks the NFS client, or the server does not export the directory to it. "Multi-Attach": the volume is still attached to another machine.', zh: '使用 NFS 时，常因节点没有安装 NFS 客户端，或服务端没有向该节点导出目录。Multi-Attach 表示卷仍挂载在其他节点上。'}
      remedy: {en: 'Install nfs-utils (Debian, Ubuntu: nfs-common) on every machine and try there: showmount -e SERVER. For "Multi-Attach" delete the old pod.', zh: '在每个节点安装 nfs-utils（Debian、Ubuntu 为 nfs-common），并执行 showmount -e 服务器 测试。Multi-Attach 则删除旧的 Pod。'}
    source: {class: 'kubelet', versions: 'all'}
    samples:
      - line: '(for several filesystems (e.g. nfs, cifs) you might need a /sbin/mount.<type> helper program.)'
      - line: 'mount.nfs: access denied by server while mounting 10.0.0.9:/data/nfs-share'
      - line: 'MountVolume.SetUp failed for volume "pvc-1" : mount failed: exit status 32'
      - line: 'Unable to attach or mount volumes: unmounted volumes=[data], unattached volumes=[data]: timed out waiting for the condition'
      - line: 'Multi-Attach error for volume "pvc-1" Volume is already exclusively attached to one node'
  - id: reasons-operating.evicted
    before: [reasons-operating.port-taken]
    says: {en: 'Kubernetes threw the pod out: its machine ran short of disk or memory', zh: 'Pod 被驱逐：节点磁盘或内存不足'}
    reason: '^.*(?:The node was low on resource: (?:[\w-]{1,40})|exceeded its local ephemeral storage limit|ephemeral local storage usage exceeds)'
    trouble:
      severity: critical
      title: {en: 'Kubernetes evicted the pod: its machine ran short of disk or memory', zh: 'Pod 被驱逐：节点磁盘或内存不足'}
      cause: {en: 'Logs that are not on a volume count as disk of the machine (ephemeral-storage), and Nacos writes many.', zh: '没有放在卷上的日志会占用节点磁盘（ephemeral-storage），而 Nacos 日志较多。'}
      remedy: {en: 'Free disk on the machine, put /home/nacos/logs on a volume, and set resources.requests to what Nacos needs.', zh: '清理节点磁盘，把 /home/nacos/logs 放到存储卷上，并按实际需要设置 resources.requests。'}
    source: {class: 'kubelet', versions: 'all'}
    samples:
      - line: 'The node was low on resource: ephemeral-storage. Container nacos was using 34260Ki, which exceeds its request of 0.'
      - line: 'Pod ephemeral local storage usage exceeds the total limit of containers 1Gi.'
      - line: 'Container nacos exceeded its local ephemeral storage limit "1Gi".'
  - id: reasons-operating.root-forbidden
    before: [reasons-operating.port-taken]
    says: {en: 'the cluster does not let containers run as root, but the image of Nacos does', zh: '集群禁止以 root 运行容器，而 Nacos 镜像使用 root'}
    reason: '^.*(?:container has runAsNonRoot and image will run as root|unable to validate against any security context constraint)'
    trouble:
      severity: critical
      topics: [nacos]
      title: {en: 'the cluster does not let containers run as root, but the image of Nacos does', zh: '集群禁止以 root 运行容器，而 Nacos 镜像使用 root'}
      cause: {en: 'OpenShift and strict clusters require another user, who does not own the files in /home/nacos.', zh: 'OpenShift 等限制严格的集群要求使用其他用户，而 /home/nacos 下的文件不属于该用户。'}
      remedy: {en: 'Permit it for its service account (OpenShift: oc adm policy add-scc-to-user anyuid -z ACCOUNT), or build an image in which /home/nacos belongs to that user.', zh: '为其 service account 放行（OpenShift：oc adm policy add-scc-to-user anyuid -z 账号），或自行构建 /home/nacos 属于该用户的镜像。'}
      see: https://github.com/nacos-group/nacos-docker/issues/388
    source: {class: 'Kubernetes, OpenShift', versions: 'all'}
    samples:
      - line: 'Error: container has runAsNonRoot and image will run as root'
      - line: 'pods "nacos-0" is forbidden: unable to validate against any security context constraint'
  - id: reasons-operating.node-port
    before: [reasons-operating.port-taken]
    says: {en: 'Kubernetes does not permit a node port', zh: 'Kubernetes 不允许使用该节点端口'}
    reason: '^.*nodePort: Invalid value: (?<port>\d{1,9}): provided port is (?:not in the valid range|already allocated)'
    trouble:
      severity: critical
      title: {en: 'Kubernetes does not permit the node port {port}', zh: 'Kubernetes 不允许使用节点端口 {port}'}
      cause: {en: 'Node ports are between 30000 and 32767, and each can be used once.', zh: '节点端口范围为 30000 到 32767，且不能重复使用。'}
      remedy: {en: 'Clients add 1000 to the port that they are given. So publish 8848 as e.g. 30848 and 9848 as 31848, and give clients nacos.example:30848.', zh: '客户端会在所配端口上加 1000。可把 8848 映射为 30848、9848 映射为 31848，客户端配置 主机:30848。'}
      see: https://github.com/nacos-group/nacos-k8s/issues/172
    source: {class: 'Kubernetes', versions: 'all'}
    samples:
      - line: 'Service "nacos-cs" is invalid: spec.ports[1].nodePort: Invalid value: 9848: provided port is not in the valid range. The range of valid ports is 30000-32767'
        fields: {port: '9848'}
      - line: 'Service "nacos-cs" is invalid: spec.ports[0].nodePort: Invalid value: 30848: provided port is already allocated'
        fields: {port: '30848'}
  - id: reasons-operating.kind-unknown
    before: [reasons-operating.port-taken]
    says: {en: 'this Kubernetes does not know a kind of object in that version', zh: '当前 Kubernetes 不支持该版本的资源类型'}
    reason: '^.*no matches for kind \"(?<name>\w{1,64})\" in version'
    trouble:
      severity: critical
      title: {en: 'this Kubernetes does not know {name} in that version', zh: '当前 Kubernetes 不支持该版本的 {name}'}
      cause: {en: 'The YAML file or chart was written for an older or newer Kubernetes, or a definition (CRD) was not installed.', zh: 'YAML 或 chart 面向更旧或更新的 Kubernetes，或没有安装对应的 CRD。'}
      remedy: {en: 'See "kubectl api-resources | grep -i {name}", and write the version shown there after apiVersion.', zh: '执行 kubectl api-resources | grep -i {name}，把显示的版本写到 apiVersion。'}
    source: {class: 'kubectl, Helm', versions: 'all'}
    samples:
      - line: 'unable to recognize "": no matches for kind "Ingress" in version "extensions/v1beta1"'
        fields: {name: 'Ingress'}
  - id: reasons-operating.pod-names
    says: {en: 'the pod does not find the names of the Nacos pods in DNS yet', zh: 'Pod 在 DNS 中尚未找到 Nacos 各 Pod 的域名'}
    reason: '^.*(?:Have not found myself in list yet|wait for other domain ready|Have not found myself\W{0,8}$)'
    trouble:
      severity: notice
      topics: [nacos]
      title: {en: 'the pod does not find the names of the Nacos pods in DNS yet', zh: 'Pod 在 DNS 中尚未找到 Nacos 各 Pod 的域名'}
      cause: {en: 'Kubernetes gives a pod a DNS name only when it is ready, unless the headless service says otherwise. When Nacos runs anyway, the line does no harm.', zh: '默认情况下 Pod 就绪后才有域名。若 Nacos 已正常运行，该日志没有影响。'}
      remedy: {en: 'Set publishNotReadyAddresses: true on the headless service, and check that serviceName of the StatefulSet is its name.', zh: '在 headless service 上设置 publishNotReadyAddresses: true，并确认 StatefulSet 的 serviceName 与它一致。'}
      see: https://github.com/nacos-group/nacos-k8s/issues/103
    source: {class: 'peer-finder, nacos-operator', versions: 'all'}
    samples:
      - line: 'Have not found myself'
      - line: '2023/03/11 18:01:27 Have not found myself in list yet.'
      - line: 'nacos-1.nacos-headless.default.svc.cluster.local wait for other domain ready'
  - id: reasons-usual-tools.peer-finder-busy
    says: {en: 'the init container of the Nacos pod ran again while Nacos runs', zh: 'Nacos 运行期间其初始化容器又执行了一次'}
    reason: '^.*peer-finder'': Text file busy'
    trouble:
      severity: notice
      topics: [nacos]
      title: {en: 'the init container of the Nacos pod ran again while Nacos runs', zh: 'Nacos 运行期间其初始化容器又执行了一次'}
      cause: {en: 'It cannot replace a program that is in use. Nacos itself is not affected.', zh: '它无法覆盖正在使用的程序，Nacos 本身不受影响。'}
      remedy: {en: 'If the pod stays in Init, delete it: kubectl delete pod NAME. Newer charts of nacos-k8s do not need the plugin when NACOS_SERVERS is set.', zh: '若 Pod 停在 Init 状态，执行 kubectl delete pod NAME。设置了 NACOS_SERVERS 的新版 nacos-k8s 不再需要该插件。'}
      see: https://github.com/nacos-group/nacos-k8s/issues/39
    source: {class: 'peer-finder', versions: 'all'}
    samples:
      - line: 'cp: cannot create regular file ''/home/nacos/plugins/peer-finder/peer-finder'': Text file busy'
  - id: reasons-usual-tools.operator-lease
    says: {en: 'an operator may not do its work in Kubernetes', zh: 'operator 在 Kubernetes 中权限不足'}
    reason: '^.*leases\.coordination\.k8s\.io .{0,200} is forbidden'
    trouble:
      severity: critical
      title: {en: 'an operator lacks a permission in Kubernetes', zh: 'operator 在 Kubernetes 中权限不足'}
      cause: {en: 'Its service account lacks the right to read and write leases, so it never becomes active.', zh: '其 service account 没有读写 leases 的权限，因此一直无法开始工作。'}
      remedy: {en: 'Add to its ClusterRole: apiGroups ["coordination.k8s.io"], resources ["leases"], verbs ["get","list","watch","create","update","patch"]. Then restart its pod.', zh: '在其 ClusterRole 中加入 apiGroups ["coordination.k8s.io"]、resources ["leases"]、verbs ["get","list","watch","create","update","patch"]，然后重启其 Pod。'}
      see: https://github.com/nacos-group/nacos-k8s/issues/368
    source: {class: 'nacos-operator', versions: 'all'}
    samples:
      - line: 'error retrieving resource lock default/219866ca.nacos.io: leases.coordination.k8s.io "219866ca.nacos.io" is forbidden: User "system:serviceaccount:default:nacos-operator" cannot get resource "leases"'
  - id: reasons-usual-tools.operator-count
    says: {en: 'the Nacos operator counts other nodes than it started', zh: 'Nacos operator 统计的节点数与预期不符'}
    reason: '^.*server num is not equal\], ?\d{1,4} is not equal \d'
    trouble:
      severity: notice
      topics: [nacos]
      title: {en: 'the Nacos operator reports a wrong number of nodes', zh: 'Nacos operator 统计的节点数与预期不符'}
      cause: {en: 'The operator calls an API whose answer changed in 2.2, so it marks a healthy Nacos as "Failed".', zh: '它查询的接口在 2.2 及以后版本返回不同内容，会把正常的 Nacos 标为 Failed。'}
      remedy: {en: 'Check the nodes themselves: curl http://POD:8848{path:members}. If all are UP nothing is wrong. For new clusters take the Helm chart of nacos-k8s.', zh: '直接查看节点：curl http://POD:8848{path:members}，若全部为 UP 则无问题。新集群建议使用 nacos-k8s 的 Helm chart。'}
      see: https://github.com/alibaba/nacos/issues/13198
    source: {class: 'nacos-operator', versions: 'all'}
    samples:
      - line: 'controllers/Nacos "msg"="painc"  "code"=401 "msg"="msg: [server num is not equal], 0 is not equal 1"'
  - id: reasons-usual-tools.webhook-silent
    says: {en: 'Kubernetes creates no pod because a webhook does not answer', zh: 'webhook 没有响应，Kubernetes 无法创建 Pod'}
    reason: '^.*failed calling webhook \"(?<name>[\w.-]{1,120})\"'
    trouble:
      severity: critical
      title: {en: 'Kubernetes creates no pod because the webhook {name} does not answer', zh: 'webhook {name} 没有响应，Kubernetes 无法创建 Pod'}
      cause: {en: 'An add-on of the cluster must check each new pod, but the add-on is not running.', zh: '集群中的某个附加组件要求检查每个新 Pod，而它自身没有运行。'}
      remedy: {en: 'Find it: kubectl get mutatingwebhookconfigurations,validatingwebhookconfigurations. Start the pods of its service, or delete the configuration if the add-on is not used any more.', zh: '执行 kubectl get mutatingwebhookconfigurations,validatingwebhookconfigurations 查找。启动对应服务的 Pod；若该组件已不再使用，删除其配置。'}
      see: https://github.com/nacos-group/nacos-k8s/issues/480
    source: {class: 'Kubernetes', versions: 'all'}
    samples:
      - line: 'Internal error occurred: failed calling webhook "mpod.kb.io": failed to call webhook: Post "https://kruise-webhook-service.kruise-system.svc:443/mutate-pod?timeout=30s": service unavailable'
        fields: {name: 'mpod.kb.io'}
  - id: reasons-usual-tools.manifest-field
    says: {en: 'Kubernetes refuses a file: it does not know a field of it', zh: 'Kubernetes 拒绝了某文件：其中有未知字段'}
    reason: '^.*strict decoding error: unknown field \"(?<name>[\w.\[\]]{1,200})\"'
    trouble:
      severity: critical
      title: {en: 'Kubernetes refuses the file: it does not know the field {name}', zh: 'Kubernetes 拒绝了该文件：不认识字段 {name}'}
      cause: {en: 'The field is misspelled, is in the wrong place, or belongs to another version of the resource.', zh: '字段拼写错误、层级错误，或属于该资源的其他版本。'}
      remedy: {en: 'Compare with kubectl explain KIND --recursive. The Nacos operator supports few fields. You can set the others with the Helm chart of nacos-k8s.', zh: '用 kubectl explain KIND --recursive 核对。Nacos operator 支持的字段较少，可改用 nacos-k8s 的 Helm chart。'}
      see: https://github.com/nacos-group/nacos-k8s/issues/481
    source: {class: 'Kubernetes', versions: 'all'}
    samples:
      - line: 'Nacos in version "v1alpha1" cannot be handled as a Nacos: strict decoding error: unknown field "spec.k8sWrapper.PodSpec.nodeSelector"'
        fields: {name: 'spec.k8sWrapper.PodSpec.nodeSelector'}
  - id: reasons-usual-various.helm-objects
    says: {en: 'Helm could not install: Kubernetes does not know a kind of object in the chart', zh: 'Helm 安装失败：Kubernetes 不支持 chart 中的某种资源'}
    reason: '^.*unable to build kubernetes objects from release manifest'
    trouble:
      severity: critical
      title: {en: 'Helm could not install: Kubernetes does not know a kind of object in the chart', zh: 'Helm 安装失败：Kubernetes 不支持 chart 中的某种资源'}
      cause: {en: 'The chart was written for an older version of Kubernetes, or a definition (CRD) is missing.', zh: 'chart 面向较旧的 Kubernetes 版本，或缺少 CRD。'}
      remedy: {en: 'The text after "no matches for kind" names it. Take the newest chart of nacos-k8s, or install the CRD first.', zh: '“no matches for kind” 之后指出了资源类型。使用 nacos-k8s 最新的 chart，或先安装对应的 CRD。'}
    source: {class: 'Helm', versions: 'all'}
    samples:
      - line: 'Error: INSTALLATION FAILED: unable to build kubernetes objects from release manifest: resource mapping not found for name: "nacos"'
