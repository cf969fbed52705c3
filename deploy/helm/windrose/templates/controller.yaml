{{- $controller := .Values.controller }}
{{- if $controller.enabled }}
{{- range $key, $what := dict "site" "the site of this cluster" "api" "the URLs of the servers' control API" "secret" "a Secret with the key token" }}
{{- if not (get $controller $key) }}
{{- fail (printf "controller.%s is missing: name %s" $key $what) }}
{{- end }}
{{- end }}
{{- $name := print (include "windrose.name" .) "-controller" }}
{{- /* Another name than that of the servers, or their Service would send queries here. */}}
{{- $labels := dict "app.kubernetes.io/name" "windrose-controller" "app.kubernetes.io/instance" .Release.Name }}
{{- $args := list "kubernetes" (print "--site=" $controller.site) (print "--source=" ($controller.source | default "kubernetes")) }}
{{- $args = concat $args (list (print "--metrics=" .Values.metrics) "--token-file=/etc/windrose-controller/token") }}
{{- if $controller.privateCA }}
{{- $args = append $args "--ca-file=/etc/windrose-controller/ca.crt" }}
{{- end }}
{{- range $option, $values := dict "api" $controller.api "namespace" $controller.namespaces "resolver" $controller.resolvers }}
{{- range $values }}
{{- $args = append $args (printf "--%s=%s" $option .) }}
{{- end }}
{{- end }}
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ $name }}
  labels: {{ toJson $labels }}
{{- range $controller.namespaces | default (list "") }}
{{- $kind := ternary "ClusterRole" "Role" (empty .) }}
{{- /* Releases of one name in two namespaces must not share a role. */}}
{{- $metadata := dict "name" (printf "%s:%s" $.Release.Namespace $name) "labels" $labels }}
{{- if . }}
{{- $_ := set $metadata "namespace" . }}
{{- end }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: {{ $kind }}
metadata: {{ toJson $metadata }}
rules:
  - { apiGroups: [""], resources: [services], verbs: [list, watch] }
  - { apiGroups: [discovery.k8s.io], resources: [endpointslices], verbs: [list, watch] }
  - { apiGroups: [networking.k8s.io], resources: [ingresses], verbs: [list, watch] }
  - { apiGroups: [gateway.networking.k8s.io], resources: [gateways, listenersets, httproutes, grpcroutes, tlsroutes, tcproutes, udproutes], verbs: [list, watch] }
  - { apiGroups: [""], resources: [events], verbs: [create] }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: {{ $kind }}Binding
metadata: {{ toJson $metadata }}
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: {{ $kind }}, name: {{ quote $metadata.name }} }
subjects: [{ kind: ServiceAccount, name: {{ $name }}, namespace: {{ quote $.Release.Namespace }} }]
{{- end }}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ $name }}
  labels: {{ toJson $labels }}
spec:
  # Endpoints stay while the controller is away, so one pod is enough.
  replicas: 1
  strategy: { type: Recreate }
  selector:
    matchLabels: {{ toJson $labels }}
  template:
    metadata:
      labels: {{ merge (dict) $labels (.Values.podLabels | default dict) | toJson }}
      annotations: {{ include "windrose.podAnnotations" . }}
    spec:
      serviceAccountName: {{ $name }}
      {{- range $key, $value := merge (pick .Values "imagePullSecrets" "priorityClassName") (pick $controller "nodeSelector" "tolerations") }}
      {{- if $value }}
      {{ $key }}: {{ toJson $value }}
      {{- end }}
      {{- end }}
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        fsGroup: 65532
        seccompProfile: { type: RuntimeDefault }
      containers:
        - name: controller
          image: {{ printf "%s:%s" .Values.image.repository (.Values.image.tag | default .Chart.AppVersion) }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          args: {{ toJson $args }}
          ports: [{ name: metrics, containerPort: {{ include "windrose.port" (list "metrics" .Values.metrics) }} }]
          readinessProbe: { httpGet: { path: /readyz, port: metrics }, periodSeconds: 5, timeoutSeconds: 10 }
          livenessProbe: { httpGet: { path: /livez, port: metrics }, periodSeconds: 10, timeoutSeconds: 10, failureThreshold: 12 }
          securityContext:
            readOnlyRootFilesystem: true
            allowPrivilegeEscalation: false
            # Node.js in the image has this capability, and Linux does not start it without.
            capabilities: { drop: [ALL], add: [NET_BIND_SERVICE] }
          resources: {{ $controller.resources | default dict | toJson }}
          volumeMounts: [{ name: secret, mountPath: /etc/windrose-controller, readOnly: true }]
      volumes:
        - name: secret
          secret:
            secretName: {{ quote $controller.secret }}
            defaultMode: 0440
            # The Secret may also have the keys of the servers.
            items: [{ key: token, path: token }{{ if $controller.privateCA }}, { key: ca.crt, path: ca.crt }{{ end }}]
{{- end }}
