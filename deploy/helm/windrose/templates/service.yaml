{{- if include "windrose.hasServers" . }}
{{- $service := .Values.service }}
{{- range list "loadBalancerIP" "loadBalancerClass" "loadBalancerSourceRanges" }}
{{- if and (get $service .) (ne $service.type "LoadBalancer") }}
{{- fail (printf "service.%s has no effect with the type %s: remove it, or set service.type to LoadBalancer" . $service.type) }}
{{- end }}
{{- end }}
{{- $udp := dict "name" "dns" "port" 53 "protocol" "UDP" "targetPort" "dns" }}
{{- $tcp := dict "name" "dns-tcp" "port" 53 "protocol" "TCP" "targetPort" "dns-tcp" }}
{{- $portsByName := dict "" (list $udp $tcp) }}
{{- if $service.separateTCP }}
{{- $portsByName = dict "" (list $udp) "-tcp" (list $tcp) }}
{{- end }}
{{- range $suffix, $ports := $portsByName }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ include "windrose.name" $ }}{{ $suffix }}
  labels: {{ include "windrose.labels" $ }}
  {{- with $service.annotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  type: {{ $service.type }}
  {{- if ne $service.type "ClusterIP" }}
  # Keeps the addresses of resolvers, which say where clients are.
  externalTrafficPolicy: Local
  {{- end }}
  {{- range $key, $value := pick $service "loadBalancerIP" "loadBalancerClass" "loadBalancerSourceRanges" "ipFamilyPolicy" "ipFamilies" }}
  {{- if $value }}
  {{ $key }}: {{ toJson $value }}
  {{- end }}
  {{- end }}
  selector: {{ include "windrose.labels" $ }}
  ports: {{- toYaml $ports | nindent 4 }}
{{- end }}
{{- end }}
