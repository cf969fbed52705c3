{{/* The start of the names of all objects. */}}
{{- define "windrose.name" -}}
{{ .Values.fullnameOverride | default (print .Release.Name "-windrose") }}
{{- end }}

{{/* The labels of all objects. They select the pods too, and Kubernetes refuses to change the selector of a StatefulSet. */}}
{{- define "windrose.labels" -}}
{{ dict "app.kubernetes.io/name" "windrose" "app.kubernetes.io/instance" .Release.Name | toJson }}
{{- end }}

{{/* Empty without name servers. */}}
{{- define "windrose.hasServers" -}}
{{ if .Values.servers.enabled }}true{{ end }}
{{- end }}

{{/* The number of name servers. Without a store they share nothing, and would give different answers at one address. */}}
{{- define "windrose.replicas" -}}
{{- $health := include "windrose.section" (list . "health") | fromJson }}
{{- $replicas := .Values.replicas | default (ternary 1 2 (empty $health.stores)) | int }}
{{- if and (gt $replicas 1) (not $health.stores) }}
{{- fail (printf "the %d replicas have no store, so a drain or a list of endpoints would reach only one of them: set health.stores in the value \"configuration\", use the values of \"windrose init --kubernetes\", or set \"replicas\" to 1" $replicas) }}
{{- end }}
{{- $replicas }}
{{- end }}

{{/* Empty unless the configuration names a file on the volume of a pod, which no other pod can read. */}}
{{- define "windrose.readsVolume" -}}
{{ if regexMatch "/var/lib/windrose/[^\\s\\\\]+\\.[a-z]" (list .Values.configuration .Values.zones | toJson) }}true{{ end }}
{{- end }}

{{/* The annotations of a pod. A new checksum restarts it. */}}
{{- define "windrose.podAnnotations" -}}
{{- $annotations := deepCopy (.Values.podAnnotations | default dict) }}
{{- with .Values.fleet.checksum }}
{{- $_ := set $annotations "checksum/secret" . }}
{{- end }}
{{- toJson $annotations }}
{{- end }}

{{/* The port of the first address in a value. Takes a list of the value's name and its text. */}}
{{- define "windrose.port" -}}
{{- $port := last . | regexFind "\\S+" | regexFind ":[0-9]+$" | trimPrefix ":" | atoi }}
{{- if or (lt $port 1) (gt $port 65535) }}
{{- fail (printf "%s: %q has no valid port: expected ADDRESS:PORT" (first .) (last .)) }}
{{- end }}
{{- $port }}
{{- end }}

{{/* A section of windrose.yaml as JSON, or {} if it has none. Takes a list of the root context and the section's key. */}}
{{- define "windrose.section" -}}
{{- $section := get (fromYaml (first .).Values.configuration) (last .) }}
{{- ternary $section dict (kindIs "map" $section) | toJson }}
{{- end }}

{{/* The port of the first address in control.listen that other pods can reach. Empty if all are on loopback. */}}
{{- define "windrose.controlPort" -}}
{{- $control := include "windrose.section" (list . "control") | fromJson }}
{{- range toStrings ($control.listen | default list) }}
{{- if not (regexMatch "^(127\\.|\\[::1\\])" .) }}
{{- include "windrose.port" (list "control.listen in configuration" .) }}
{{- break }}
{{- end }}
{{- end }}
{{- end }}
