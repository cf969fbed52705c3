{{- if include "windrose.hasServers" . }}
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ .Release.Name }}-windrose
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {{ include "windrose.labels" . }}
{{- end }}
