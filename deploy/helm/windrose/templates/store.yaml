{{- $store := .Values.store }}
{{- if $store.enabled }}
{{- $fleet := .Values.fleet }}
{{- if not $fleet.secret }}
{{- fail "store.enabled needs fleet.secret: use the values and the Secret of \"windrose init --kubernetes\"" }}
{{- end }}
{{- $name := print (include "windrose.name" .) "-store" }}
{{- $labels := dict "app.kubernetes.io/name" "windrose-store" "app.kubernetes.io/instance" .Release.Name }}
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}
  labels: {{ toJson $labels }}
  annotations: {{ $store.service.annotations | default dict | toJson }}
spec:
  type: LoadBalancer
  {{- range $key, $value := omit $store.service "annotations" }}
  {{- if $value }}
  {{ $key }}: {{ toJson $value }}
  {{- end }}
  {{- end }}
  selector: {{ toJson $labels }}
  ports: [{ name: store, port: 6380, targetPort: store }]
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ $name }}
  labels: {{ toJson $labels }}
spec:
  # It saves nothing, and any one store of the fleet is enough. Two pods behind one address would be two stores with one name.
  replicas: 1
  strategy: { type: Recreate }
  selector:
    matchLabels: {{ toJson $labels }}
  template:
    metadata:
      labels: {{ merge (dict) $labels (.Values.podLabels | default dict) | toJson }}
      # Redis reads its users and its certificate only at its start.
      annotations: { checksum/secret: {{ quote $fleet.checksum }} }
    spec:
      {{- include "windrose.serverPod" . | nindent 6 }}
      # This is the user of the official image.
      securityContext: { runAsNonRoot: true, runAsUser: 999, fsGroup: 999, seccompProfile: { type: RuntimeDefault } }
      containers:
        - name: redis
          image: {{ quote $store.image }}
          command: [redis-server, /etc/redis/redis.conf]
          ports: [{ name: store, containerPort: 6380 }]
          securityContext: { readOnlyRootFilesystem: true, allowPrivilegeEscalation: false, capabilities: { drop: [ALL] } }
          resources: {{ $store.resources | default dict | toJson }}
          volumeMounts: [{ name: secret, mountPath: /etc/redis, readOnly: true }]
      volumes:
        - name: secret
          secret:
            secretName: {{ quote $fleet.secret }}
            defaultMode: 0440
            items: [{ key: redis.conf, path: redis.conf }, { key: store.crt, path: windrose.crt }, { key: store.key, path: windrose.key }]
{{- end }}
