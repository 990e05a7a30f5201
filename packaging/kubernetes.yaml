# One `nacoscope follow` for a whole Nacos cluster, with metrics on port 9100 (docs/prometheus.md).
#
#     kubectl apply -n NAMESPACE_OF_NACOS -f kubernetes.yaml
#     kubectl logs -n NAMESPACE_OF_NACOS -f deployment/nacoscope
#
# Before that, set the image (packaging/Dockerfile), and the names of the Nacos pods in the Role and in the arguments.
# The pod was never run in a real Kubernetes; docs/prometheus.md says what was tested.
apiVersion: v1
kind: List
items:
  - apiVersion: v1
    kind: ServiceAccount
    metadata: {name: nacoscope}
  # `kubectl exec` gets the pod and then runs a shell in it. That allows any command, so it is limited to these pods.
  - apiVersion: rbac.authorization.k8s.io/v1
    kind: Role
    metadata: {name: nacoscope}
    rules:
      - apiGroups: [""]
        resources: [pods]
        resourceNames: [nacos-0, nacos-1, nacos-2]
        verbs: [get]
      - apiGroups: [""]
        resources: [pods/exec]
        resourceNames: [nacos-0, nacos-1, nacos-2]
        verbs: [create]
  - apiVersion: rbac.authorization.k8s.io/v1
    kind: RoleBinding
    metadata: {name: nacoscope}
    roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: nacoscope}
    subjects:
      - {kind: ServiceAccount, name: nacoscope}
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: nacoscope-state}
    spec:
      accessModes: [ReadWriteOnce]
      resources:
        requests: {storage: 1Gi}
  - apiVersion: v1
    kind: Service
    metadata:
      name: nacoscope
      labels: {app: nacoscope}
    spec:
      selector: {app: nacoscope}
      ports:
        - {name: metrics, port: 9100, targetPort: metrics}
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: nacoscope}
    spec:
      # Only one process can use the state directory.
      replicas: 1
      strategy: {type: Recreate}
      selector:
        matchLabels: {app: nacoscope}
      template:
        metadata:
          labels: {app: nacoscope}
          annotations: {prometheus.io/scrape: "true", prometheus.io/port: "9100"}
        spec:
          serviceAccountName: nacoscope
          securityContext:
            runAsNonRoot: true
            runAsUser: 65534
            runAsGroup: 65534
            fsGroup: 65534
            seccompProfile: {type: RuntimeDefault}
          containers:
            - name: nacoscope
              image: nacoscope:latest
              imagePullPolicy: IfNotPresent
              args:
                - follow
                - k8s://$(NAMESPACE)/nacos-0
                - k8s://$(NAMESPACE)/nacos-1
                - k8s://$(NAMESPACE)/nacos-2
                - --state=/state
                - --output=/metrics/nacos.prom
              env:
                - name: NAMESPACE
                  valueFrom:
                    fieldRef: {fieldPath: metadata.namespace}
                # The copies of the logs: up to this much per node, in the volume tmp.
                - {name: NACOSCOPE_MIRROR_MIB, value: "1024"}
                - {name: TMPDIR, value: /tmp}
              # follow rewrites the file at least twice a minute, once it has read the existing logs.
              livenessProbe:
                exec:
                  command: [sh, -c, "find /metrics/nacos.prom -mmin -10 | grep -q ."]
                initialDelaySeconds: 900
                periodSeconds: 60
                timeoutSeconds: 10
              securityContext:
                readOnlyRootFilesystem: true
                allowPrivilegeEscalation: false
                capabilities: {drop: [ALL]}
              # This includes one kubectl per node.
              resources:
                requests: {cpu: 100m, memory: 256Mi}
                limits: {memory: 1Gi}
              volumeMounts:
                - {name: state, mountPath: /state}
                - {name: metrics, mountPath: /metrics}
                - {name: tmp, mountPath: /tmp}
            # nacoscope opens no port, so node_exporter serves its file.
            - name: exporter
              image: prom/node-exporter:v1.9.1
              args:
                - --collector.disable-defaults
                - --collector.textfile
                - --collector.textfile.directory=/metrics
                - --web.disable-exporter-metrics
                - --web.listen-address=:9100
              ports:
                - {name: metrics, containerPort: 9100}
              securityContext:
                readOnlyRootFilesystem: true
                allowPrivilegeEscalation: false
                capabilities: {drop: [ALL]}
              resources:
                requests: {cpu: 10m, memory: 32Mi}
                limits: {memory: 128Mi}
              volumeMounts:
                - {name: metrics, mountPath: /metrics, readOnly: true}
          volumes:
            - {name: state, persistentVolumeClaim: {claimName: nacoscope-state}}
            - {name: metrics, emptyDir: {}}
            - {name: tmp, emptyDir: {sizeLimit: 4Gi}}
