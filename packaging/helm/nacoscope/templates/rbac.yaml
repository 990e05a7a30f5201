{{- if .Values.logs.enabled }}
{{- $name := include "nacoscope.name" . }}
{{- $role := dict "name" $name "labels" (include "nacoscope.labels" . | fromYaml) }}
{{- with .Values.nacos.namespace }}
{{- /* Releases of one name in several namespaces may follow the same cluster. */}}
{{- $role = merge (dict "name" (printf "%s-%s" $name $.Release.Namespace) "namespace" .) $role }}
{{- end -}}
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ $name }}
  labels: {{- include "nacoscope.labels" . | nindent 4 }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {{- toYaml $role | nindent 2 }}
rules:
  - apiGroups: [""]
    resources: [pods, pods/log]
    {{- if .Values.logs.selector }}
    verbs: [get, list]
    {{- else }}
    resourceNames: {{ include "nacoscope.pods" . }}
    verbs: [get]
    {{- end }}
  # This allows any command in the pods. Without get, kubectl's WebSocket is refused, which puts a 403 into the audit log.
  - apiGroups: [""]
    resources: [pods/exec]
    {{- if not .Values.logs.selector }}
    resourceNames: {{ include "nacoscope.pods" . }}
    {{- end }}
    verbs: [get, create]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {{- toYaml $role | nindent 2 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ $role.name }}}
subjects:
  - kind: ServiceAccount
    name: {{ $name }}
    {{- if .Values.nacos.namespace }}
    namespace: {{ quote .Release.Namespace }}
    {{- end }}
{{- end }}
