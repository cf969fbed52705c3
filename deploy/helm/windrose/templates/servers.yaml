{{- if include "windrose.hasServers" . }}
{{- $checksum := dict "checksum/configuration" (list .Values.configuration .Values.zones | toJson | sha256sum) }}
{{- $labels := include "windrose.labels" . | fromJson }}
{{- range $name, $_ := .Values.podLabels }}
{{- if hasKey $labels $name }}
{{- fail (printf "podLabels: the chart selects its pods by %s: remove this label" $name) }}
{{- end }}
{{- end }}
{{- range .Values.env }}
{{- if has .name (list "WINDROSE_LISTEN" "WINDROSE_METRICS" "WINDROSE_STATE_DIR" "WINDROSE_TOKEN_FILE") }}
{{- fail (printf "env: the chart sets %s itself: remove it; the values listen and metrics set the addresses" .name) }}
{{- end }}
{{- end }}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ include "windrose.name" . }}
  labels: {{ include "windrose.labels" . }}
spec:
  replicas: {{ include "windrose.replicas" . }}
  serviceName: {{ include "windrose.name" . }}
  podManagementPolicy: Parallel
  selector:
    matchLabels: {{ include "windrose.labels" . }}
  template:
    metadata:
      labels: {{- merge $labels (.Values.podLabels | default dict) | toYaml | nindent 8 }}
      annotations: {{- merge $checksum (include "windrose.podAnnotations" . | fromJson) | toYaml | nindent 8 }}
    spec:
      {{- include "windrose.serverPod" . | nindent 6 }}
      terminationGracePeriodSeconds: 30
      {{- with .Values.affinity }}
      affinity: {{ toJson . }}
      {{- end }}
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        fsGroup: 65532
        # Otherwise each start would open the private files to the group.
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: { type: RuntimeDefault }
        sysctls: [{ name: net.ipv4.ip_unprivileged_port_start, value: "53" }]
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {{ include "windrose.labels" . }}
      containers:
        - name: windrose
          {{- include "windrose.serverContainer" . | nindent 10 }}
          ports:
            - { name: dns, containerPort: {{ include "windrose.port" (list "listen" .Values.listen) }}, protocol: UDP }
            - { name: dns-tcp, containerPort: {{ include "windrose.port" (list "listen" .Values.listen) }}, protocol: TCP }
            - { name: metrics, containerPort: {{ include "windrose.port" (list "metrics" .Values.metrics) }} }
            {{- with include "windrose.controlPort" . }}
            - { name: control, containerPort: {{ . }} }
            {{- end }}
          # The probes ask the main thread. On a busy node it is the first to be slow, while other threads still answer queries.
          startupProbe: { httpGet: { path: /livez, port: metrics }, periodSeconds: 2, timeoutSeconds: 5, failureThreshold: 300 }
          readinessProbe: { httpGet: { path: /readyz, port: metrics }, periodSeconds: 2, timeoutSeconds: 10, failureThreshold: 6 }
          livenessProbe: { httpGet: { path: /livez, port: metrics }, periodSeconds: 10, timeoutSeconds: 10, failureThreshold: 12 }
          {{- if not (regexMatch "^(1[5-9]|2[0-9])s$" (toString (dig "stop_delay" "20s" (include "windrose.section" (list . "server") | fromJson)))) }}
          # It answers on while Kubernetes takes its address out of the service. A server.stop_delay that outlasts the readiness probe is better.
          lifecycle: { preStop: { sleep: { seconds: 10 } } }
          {{- end }}
          resources: {{ toYaml .Values.resources | nindent 12 }}
        {{- if .Values.geoUpdate.enabled }}
        - name: geo-update
          args: {{ concat (list "geo" "update" "--config" "/etc/windrose/windrose.yaml" "--every" "7d") .Values.geoUpdate.options | toJson }}
          {{- include "windrose.serverContainer" . | nindent 10 }}
          {{- with .Values.geoUpdate.resources }}
          resources: {{- toYaml . | nindent 12 }}
          {{- end }}
        {{- end }}
      volumes:
        {{- include "windrose.serverVolumes" (list . (include "windrose.name" .)) | nindent 8 }}
  volumeClaimTemplates:
    - metadata: { name: state }
      spec:
        accessModes: [ReadWriteOnce]
        {{- with .Values.storage.className }}
        storageClassName: {{ quote . }}
        {{- end }}
        resources: { requests: { storage: {{ .Values.storage.size }} } }
{{- end }}
