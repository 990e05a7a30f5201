# One `nacoscope follow` for the logs of a Nacos cluster, with metrics on port 9100 (docs/kubernetes.md).
#
#     kubectl apply -n NAMESPACE_OF_NACOS -f kubernetes.yaml
#     kubectl logs -n NAMESPACE_OF_NACOS -f deployment/nacoscope
#
# Before that, set the image, of the same release as this file, and the names of the Nacos pods in the Role and in the arguments.
# Generated from the Helm chart by tools/generate/kubernetes-manifest.
apiVersion: v1
kind: List
items:
  - apiVersion: v1
    kind: ServiceAccount
    metadata:
      name: nacoscope
      labels:
        app: nacoscope
        app.kubernetes.io/name: nacoscope
        app.kubernetes.io/instance: "nacoscope"
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: nacoscope-state
      labels:
        app: nacoscope
        app.kubernetes.io/name: nacoscope
        app.kubernetes.io/instance: "nacoscope"
    spec:
      accessModes: [ReadWriteOnce]
      resources:
        requests: {storage: 1Gi}
  - apiVersion: rbac.authorization.k8s.io/v1
    kind: Role
    metadata:
      labels:
        app: nacoscope
        app.kubernetes.io/instance: nacoscope
        app.kubernetes.io/name: nacoscope
      name: nacoscope
    rules:
      - apiGroups: [""]
        resources: [pods, pods/log]
        resourceNames: ["nacos-0","nacos-1","nacos-2"]
        verbs: [get]
      # This allows any command in the pods. Without get, kubectl's WebSocket is refused, which puts a 403 into the audit log.
      - apiGroups: [""]
        resources: [pods/exec]
        resourceNames: ["nacos-0","nacos-1","nacos-2"]
        verbs: [get, create]
  - apiVersion: rbac.authorization.k8s.io/v1
    kind: RoleBinding
    metadata:
      labels:
        app: nacoscope
        app.kubernetes.io/instance: nacoscope
        app.kubernetes.io/name: nacoscope
      name: nacoscope
    roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: nacoscope}
    subjects:
      - kind: ServiceAccount
        name: nacoscope
  - apiVersion: v1
    kind: Service
    metadata:
      name: nacoscope
      labels:
        app: nacoscope
        app.kubernetes.io/name: nacoscope
        app.kubernetes.io/instance: "nacoscope"
    spec:
      # A pod that reads nothing is not ready, and Prometheus must still reach it to alert on that.
      publishNotReadyAddresses: true
      selector:
        app: nacoscope
      ports:
        - {name: metrics, port: 9100, targetPort: metrics}
  - apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: nacoscope
      labels:
        app: nacoscope
        app.kubernetes.io/name: nacoscope
        app.kubernetes.io/instance: "nacoscope"
    spec:
      # Only one process can use the state directory.
      replicas: 1
      strategy: {type: Recreate}
      selector:
        matchLabels:
          app: nacoscope
      template:
        metadata:
          labels:
            app: nacoscope
            app.kubernetes.io/instance: nacoscope
            app.kubernetes.io/name: nacoscope
          annotations:
            kubectl.kubernetes.io/default-container: nacoscope
            prometheus.io/port: "9100"
            prometheus.io/scrape: "true"
        spec:
          serviceAccountName: nacoscope
          securityContext:
            fsGroup: 65534
            runAsGroup: 65534
            runAsNonRoot: true
            runAsUser: 65534
            seccompProfile:
              type: RuntimeDefault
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
              # Ready while the metrics are current and count a node that can be read.
              readinessProbe:
                exec:
                  command:
                    - sh
                    - -c
                    - find /metrics/nacos.prom -mmin -3 | grep -q . && grep -q '^nacoscope_readable_nodes.* [1-9][0-9]*$' /metrics/nacos.prom
                periodSeconds: 5
                timeoutSeconds: 5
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
              resources:
                limits:
                  memory: 1Gi
                requests:
                  cpu: 100m
                  memory: 256Mi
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
                limits:
                  memory: 128Mi
                requests:
                  cpu: 10m
                  memory: 32Mi
              volumeMounts:
                - {name: metrics, mountPath: /metrics, readOnly: true}
          volumes:
            - {name: state, persistentVolumeClaim: {claimName: nacoscope-state}}
            - {name: metrics, emptyDir: {}}
            - {name: tmp, emptyDir: {sizeLimit: 4Gi}}
