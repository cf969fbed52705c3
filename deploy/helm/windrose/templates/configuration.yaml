{{- if include "windrose.hasServers" . }}
{{- if hasKey .Values.zones "windrose.yaml" }}
{{- fail "zones: the name windrose.yaml is taken by the configuration: give the zone file another name" }}
{{- end }}
{{- with .Values.fleet }}
{{- /* Without a cluster, as in "helm template", lookup finds nothing. */}}
{{- $found := and .secret .checksum (lookup "v1" "Secret" $.Release.Namespace .secret | dig "data" "checksum" "") }}
{{- if and $found (ne (b64dec $found) .checksum) }}
{{- fail (printf "the Secret %s does not belong to these values: apply the secret.yaml beside them to this cluster first" .secret) }}
{{- end }}
{{- end }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "windrose.name" . }}
  labels: {{ include "windrose.labels" . }}
data:
  {{- include "windrose.files" . }}
{{- end }}
