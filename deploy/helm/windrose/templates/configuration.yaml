{{- if include "windrose.hasServers" . }}
{{- if hasKey .Values.zones "windrose.yaml" }}
{{- fail "zones: the name windrose.yaml is taken by the configuration: give the zone file another name" }}
{{- end }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ .Release.Name }}-windrose
  labels: {{ include "windrose.labels" . }}
data:
  {{- range $name, $text := merge (dict "windrose.yaml" .Values.configuration) .Values.zones }}
  {{- /* Without the 2, YAML takes the indentation from the first line. A block cannot hold a byte order mark or a CR. */}}
  {{ quote $name }}: |2
    {{- $text | trimPrefix "\ufeff" | replace "\r\n" "\n" | replace "\r" "\n" | nindent 4 }}
  {{- end }}
{{- end }}
