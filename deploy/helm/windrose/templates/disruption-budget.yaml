{{- if include "windrose.hasServers" . }}
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ include "windrose.name" . }}
spec:
  # A single replica may be evicted too. Otherwise its node could never be drained.
  maxUnavailable: 1
  selector:
    matchLabels: {{ include "windrose.labels" . }}
{{- end }}
