{{/* The labels of all objects. They select the pods too, and Kubernetes refuses to change the selector of a StatefulSet. */}}
{{- define "windrose.labels" -}}
{{ dict "app.kubernetes.io/name" "windrose" "app.kubernetes.io/instance" .Release.Name | toJson }}
{{- end }}

{{/* Empty without name servers. The values of an earlier release lack the key. */}}
{{- define "windrose.hasServers" -}}
{{ if dig "enabled" true (.Values.servers | default dict) }}true{{ end }}
{{- end }}
