{{- define "nacoscope.name" -}}
{{- contains "nacoscope" .Release.Name | ternary .Release.Name (printf "%s-nacoscope" .Release.Name) -}}
{{- end -}}

{{/* Selectors use only `app`: the released kubernetes.yaml does, and the selector of a Deployment cannot change. */}}
{{- define "nacoscope.labels" -}}
app: {{ include "nacoscope.name" . }}
app.kubernetes.io/name: nacoscope
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end -}}

{{- define "nacoscope.address" -}}
{{- $host := list .Values.api.service .Values.nacos.namespace | compact | join "." -}}
{{- .Values.api.address | default (printf "nacos://%s:%d" $host (int .Values.api.port)) -}}
{{- end -}}

{{/* The names of the Nacos pods, as a JSON array. The official chart appends -nacos to a release name that lacks it. */}}
{{- define "nacoscope.pods" -}}
{{- $release := .Values.nacos.release -}}
{{- $statefulSet := contains "nacos" $release | ternary $release (printf "%s-nacos" $release) -}}
{{- $pods := list -}}
{{- range until (int .Values.nacos.replicas) -}}
{{- $pods = append $pods (printf "%s-%d" $statefulSet .) -}}
{{- end -}}
{{- .Values.logs.pods | default $pods | toJson -}}
{{- end -}}

{{- define "nacoscope.arguments" -}}
- follow
{{- if .Values.api.enabled }}
- {{ include "nacoscope.address" . }}
{{- end }}
{{- if .Values.logs.enabled }}
{{- range list .Values.logs.selector | compact | default (include "nacoscope.pods" . | fromJsonArray) }}
- k8s://{{ $.Values.nacos.namespace | default "$(NAMESPACE)" }}/{{ . }}{{ $.Values.logs.path }}
{{- end }}
{{- with .Values.logs.container }}
- --container={{ . }}
{{- end }}
{{- end }}
- --state=/state
- --output=/metrics/nacos.prom
{{- with .Values.zone }}
- --zone={{ . }}
{{- end }}
{{- with .Values.language }}
- --lang={{ . }}
{{- end }}
{{- if .Values.alerts.secret }}
{{- range .Values.alerts.keys }}
- --alert=@/alerts/{{ . }}
{{- end }}
{{- end }}
{{- range .Values.extraArgs }}
- {{ quote . }}
{{- end }}
{{- end -}}

{{- define "nacoscope.containerSecurity" -}}
readOnlyRootFilesystem: true
allowPrivilegeEscalation: false
capabilities: {drop: [ALL]}
{{- end -}}
