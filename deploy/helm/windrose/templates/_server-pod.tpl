{{/* What the pod of a name server has in common with the pod that checks its next configuration. */}}

{{- define "windrose.serverPod" -}}
automountServiceAccountToken: false
{{- range $key, $value := pick .Values "imagePullSecrets" "nodeSelector" "tolerations" "priorityClassName" }}
{{- if $value }}
{{ $key }}: {{ toJson $value }}
{{- end }}
{{- end }}
{{- end }}

{{- define "windrose.serverContainer" -}}
image: {{ printf "%s:%s" .Values.image.repository (.Values.image.tag | default .Chart.AppVersion) }}
imagePullPolicy: {{ .Values.image.pullPolicy }}
env:
  - { name: WINDROSE_LISTEN, value: {{ .Values.listen | quote }} }
  # Volumes belong to root; the server makes a folder of its own.
  - { name: WINDROSE_STATE_DIR, value: /var/lib/windrose/state }
  - { name: WINDROSE_TOKEN_FILE, value: /var/lib/windrose/state/token }
  - { name: WINDROSE_METRICS, value: {{ .Values.metrics | quote }} }
  {{- $server := include "windrose.section" (list . "server") | fromJson }}
  {{- if not (hasKey $server "stop_delay") }}
  # kube-proxy sends known UDP flows to a stopping pod until its readiness probe has failed, which takes 12 s.
  - { name: WINDROSE_STOP_DELAY, value: 20s }
  {{- end }}
  {{- if and (not (hasKey $server "udp_threads")) (dig "requests" "cpu" "" .Values.resources) }}
  # Otherwise a small pod would start a thread for each core of its node.
  - { name: WINDROSE_UDP_THREADS, valueFrom: { resourceFieldRef: { resource: requests.cpu } } }
  {{- end }}
  {{- range .Values.env }}
  - {{ toJson . }}
  {{- end }}
{{- with .Values.envFrom }}
envFrom: {{ toJson . }}
{{- end }}
securityContext:
  readOnlyRootFilesystem: true
  allowPrivilegeEscalation: false
  # Node.js in the image has this capability, and Linux does not start it without.
  capabilities: { drop: [ALL], add: [NET_BIND_SERVICE] }
volumeMounts:
  - { name: configuration, mountPath: /etc/windrose }
  - { name: state, mountPath: /var/lib/windrose }
  {{- if .Values.secret }}
  - { name: secret, mountPath: /etc/windrose-secrets }
  {{- end }}
  {{- if .Values.dnssecSecret }}
  - { name: dnssec, mountPath: /etc/windrose-dnssec }
  {{- end }}
{{- end }}

{{/* All volumes but the state. Takes a list of the root context and the name of the ConfigMap. */}}
{{- define "windrose.serverVolumes" -}}
{{- $values := (first .).Values -}}
- name: configuration
  {{- if $values.fleet.secret }}
  projected:
    defaultMode: 0440
    sources: [{ configMap: { name: {{ last . }} } }, { secret: { name: {{ quote $values.fleet.secret }} } }]
  {{- else }}
  configMap: { name: {{ last . }} }
  {{- end }}
{{- if $values.secret }}
- name: secret
  secret: { secretName: {{ quote $values.secret }}, defaultMode: 0440 }
{{- end }}
{{- if $values.dnssecSecret }}
- name: dnssec
  # windrose refuses private keys that everybody can read. It reads these through fsGroup.
  secret: { secretName: {{ quote $values.dnssecSecret }}, defaultMode: 0440 }
{{- end }}
{{- end }}

{{/* The data of the ConfigMap. */}}
{{- define "windrose.files" -}}
{{- range $name, $text := merge (dict "windrose.yaml" .Values.configuration) .Values.zones }}
{{- /* Without the 2, YAML takes the indentation from the first line. A block cannot hold a byte order mark or a CR. */}}
  {{ quote $name }}: |2
    {{- $text | trimPrefix "\ufeff" | replace "\r\n" "\n" | replace "\r" "\n" | nindent 4 }}
{{- end }}
{{- end }}
