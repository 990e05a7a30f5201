{{- if not (or .Values.api.enabled .Values.logs.enabled) }}
{{- fail "nothing to follow: set api.enabled or logs.enabled" }}
{{- end }}
{{- $name := include "nacoscope.name" . -}}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ $name }}
  labels: {{- include "nacoscope.labels" . | nindent 4 }}
spec:
  # Only one process can use the state directory.
  replicas: 1
  strategy: {type: Recreate}
  selector:
    matchLabels:
      app: {{ $name }}
  template:
    metadata:
      labels: {{- merge (include "nacoscope.labels" . | fromYaml) .Values.podLabels | toYaml | nindent 8 }}
      {{- $annotations := dict "kubectl.kubernetes.io/default-container" "nacoscope" }}
      {{- if and .Values.exporter.enabled (not .Values.serviceMonitor.enabled) }}
      {{- $annotations = merge $annotations (dict "prometheus.io/scrape" "true" "prometheus.io/port" "9100") }}
      {{- end }}
      annotations: {{- mergeOverwrite $annotations .Values.podAnnotations | toYaml | nindent 8 }}
    spec:
      {{- if .Values.logs.enabled }}
      serviceAccountName: {{ $name }}
      {{- else }}
      automountServiceAccountToken: false
      {{- end }}
      securityContext: {{- toYaml .Values.podSecurityContext | nindent 8 }}
      {{- range $key, $value := pick .Values "imagePullSecrets" "nodeSelector" "tolerations" "affinity" }}
      {{- if $value }}
      {{ $key }}: {{- toYaml $value | nindent 8 }}
      {{- end }}
      {{- end }}
      containers:
        - name: nacoscope
          image: {{ .Values.image.repository }}:{{ .Values.image.tag | default .Chart.AppVersion }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          args: {{- include "nacoscope.arguments" . | nindent 12 }}
          env:
            {{- if and .Values.api.enabled .Values.api.secret }}
            {{- range $variable, $key := dict "NACOS_USERNAME" .Values.api.usernameKey "NACOS_PASSWORD" .Values.api.passwordKey }}
            - name: {{ $variable }}
              valueFrom:
                secretKeyRef: {name: {{ quote $.Values.api.secret }}, key: {{ quote $key }}, optional: true}
            {{- end }}
            {{- end }}
            {{- if .Values.logs.enabled }}
            - name: NAMESPACE
              valueFrom:
                fieldRef: {fieldPath: metadata.namespace}
            # The copies of the logs: up to this much per node, in the volume tmp.
            - {name: NACOSCOPE_MIRROR_MIB, value: "{{ int .Values.logs.mirrorMiB }}"}
            {{- end }}
            - {name: TMPDIR, value: /tmp}
            {{- with .Values.extraEnv }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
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
          securityContext: {{- include "nacoscope.containerSecurity" . | nindent 12 }}
          resources: {{- toYaml .Values.resources | nindent 12 }}
          volumeMounts:
            - {name: state, mountPath: /state}
            - {name: metrics, mountPath: /metrics}
            - {name: tmp, mountPath: /tmp}
            {{- if .Values.alerts.secret }}
            - {name: alerts, mountPath: /alerts, readOnly: true}
            {{- end }}
            {{- with .Values.extraVolumeMounts }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
        {{- if .Values.exporter.enabled }}
        # nacoscope opens no port, so node_exporter serves its file.
        - name: exporter
          image: {{ .Values.exporter.image }}
          args:
            - --collector.disable-defaults
            - --collector.textfile
            - --collector.textfile.directory=/metrics
            - --web.disable-exporter-metrics
            - --web.listen-address=:9100
          ports:
            - {name: metrics, containerPort: 9100}
          securityContext: {{- include "nacoscope.containerSecurity" . | nindent 12 }}
          resources: {{- toYaml .Values.exporter.resources | nindent 12 }}
          volumeMounts:
            - {name: metrics, mountPath: /metrics, readOnly: true}
        {{- end }}
      volumes:
        {{- if .Values.persistence.enabled }}
        - {name: state, persistentVolumeClaim: {claimName: {{ $name }}-state}}
        {{- else }}
        - {name: state, emptyDir: {}}
        {{- end }}
        - {name: metrics, emptyDir: {}}
        - {name: tmp, emptyDir: {sizeLimit: {{ .Values.tmpSize }}}}
        {{- with .Values.alerts.secret }}
        - {name: alerts, secret: {secretName: {{ quote . }}, defaultMode: 0440}}
        {{- end }}
        {{- with .Values.extraVolumes }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
