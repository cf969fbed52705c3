{{- if include "windrose.hasServers" . }}
{{- if hasKey .Values.zones "windrose.yaml" }}
{{- fail "zones: the name windrose.yaml is taken by the configuration: give the zone file another name" }}
{{- end }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "windrose.name" . }}
  labels: {{ include "windrose.labels" . }}
data:
  {{- include "windrose.files" . }}
{{- end }}
