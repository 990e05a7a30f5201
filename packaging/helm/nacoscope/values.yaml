# The defaults fit the official Nacos chart in the same namespace. See docs/kubernetes.md (中文: docs/kubernetes.zh-CN.md).

image:
  # A released chart names the released image here. From a clone, build packaging/Dockerfile.
  repository: nacoscope
  # Default: the version of the chart.
  tag: ""
  pullPolicy: IfNotPresent
imagePullSecrets: []

nacos:
  # Default: the namespace of this release.
  namespace: ""
  # The release name of the official chart, and its nacos.replicaCount. They give the names of the pods, which only logs need.
  release: nacos
  replicas: 3

# Ask the nodes through the API of Nacos. This needs no Role.
api:
  enabled: true
  # The official quick-start manifest has nacos-headless, and the operator's clusters have NAME-headless.
  service: nacos-cs
  port: 8848
  # Replaces the service and the port, for example nacos+https://nacos.example:8848/registry.
  address: ""
  # The login. Nacos 3.x, which the official chart installs, always needs one; create the account first.
  secret: nacoscope-login
  usernameKey: username
  passwordKey: password

# Read the logs and the status of the pods. This adds a Role that allows any command in them.
logs:
  enabled: false
  # Replaces the names that nacos.release and nacos.replicas give.
  pods: []
  # Replaces all names: nacos-* or a label. New pods then join, but the Role covers every pod of the namespace.
  selector: ""
  # Default: the container nacos, then the others.
  container: ""
  # Default: /home/nacos/logs.
  path: ""
  # The limit for the copy of one node's logs. tmpSize must hold all copies.
  mirrorMiB: 1024
tmpSize: 4Gi

# The time zone of Nacos. Default: found from the logs, and UTC without them. The official image runs in Asia/Shanghai.
zone: ""
# en or zh. Default: en.
language: ""

alerts:
  # A Secret with one file of `--alert @FILE` per key.
  secret: ""
  keys: [alert.yml]

# Without a volume for the state, a new pod sends the alerts for open problems again.
persistence:
  enabled: false
  storageClass: ""
  size: 1Gi

# node_exporter serves the metrics on port 9100, without a login.
exporter:
  enabled: true
  image: prom/node-exporter:v1.9.1
  resources:
    requests: {cpu: 10m, memory: 32Mi}
    limits: {memory: 128Mi}

# These two need the Prometheus Operator. Give them the labels that your Prometheus selects.
serviceMonitor:
  enabled: false
  labels: {}
  interval: 30s
# The rules and the dashboard cover all clusters of a Prometheus, so enable them in one release only.
prometheusRule:
  enabled: false
  labels: {}
# A ConfigMap for the dashboard sidecar of Grafana.
dashboard:
  enabled: false
  labels: {grafana_dashboard: "1"}

# With logs, this includes one kubectl per node.
resources:
  requests: {cpu: 100m, memory: 256Mi}
  limits: {memory: 1Gi}
podSecurityContext:
  runAsNonRoot: true
  runAsUser: 65534
  runAsGroup: 65534
  fsGroup: 65534
  seccompProfile: {type: RuntimeDefault}
podAnnotations: {}
podLabels: {}
nodeSelector: {}
tolerations: []
affinity: {}

# Further options of `nacoscope follow`, and the variables and files that they need.
extraArgs: []
extraEnv: []
extraVolumes: []
extraVolumeMounts: []
