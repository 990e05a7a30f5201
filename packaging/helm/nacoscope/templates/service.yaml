{{- if .Values.exporter.enabled -}}
apiVersion: v1
kind: Service
metadata:
  name: {{ include "nacoscope.name" . }}
  labels: {{- include "nacoscope.labels" . | nindent 4 }}
spec:
  # A pod that reads nothing is not ready, and Prometheus must still reach it to alert on that.
  publishNotReadyAddresses: true
  selector:
    app: {{ include "nacoscope.name" . }}
  ports:
    - {name: metrics, port: 9100, targetPort: metrics}
{{- end }}
