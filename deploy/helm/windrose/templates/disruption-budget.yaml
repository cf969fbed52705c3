{{- if include "windrose.hasServers" . }}
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ include "windrose.name" . }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {{ include "windrose.labels" . }}
{{- end }}
