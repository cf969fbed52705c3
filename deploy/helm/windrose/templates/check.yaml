{{- /* Helm runs this before it changes anything. A pod that restarts would otherwise read a bad file, and could not start. */}}
{{- if and (include "windrose.hasServers" .) .Values.checkBeforeUpgrade (not (include "windrose.readsVolume" .)) }}
{{- $name := print (include "windrose.name" .) "-check" }}
{{- /* Another name than that of the servers, or their Service would send queries here. */}}
{{- $labels := dict "app.kubernetes.io/name" "windrose-check" "app.kubernetes.io/instance" .Release.Name }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}
  labels: {{ toJson $labels }}
  annotations:
    helm.sh/hook: pre-upgrade
    helm.sh/hook-weight: "-1"
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
data:
  {{- include "windrose.files" . }}
---
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ $name }}
  labels: {{ toJson $labels }}
  annotations:
    helm.sh/hook: pre-upgrade
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
    helm.sh/hook-output-log-policy: hook-failed
spec:
  backoffLimit: 0
  ttlSecondsAfterFinished: 86400
  template:
    metadata:
      # A sidecar that never ends would keep the Job running.
      labels: {{ merge (dict "sidecar.istio.io/inject" "false") $labels (.Values.podLabels | default dict) | toJson }}
      annotations: { linkerd.io/inject: disabled }
    spec:
      restartPolicy: Never
      {{- include "windrose.serverPod" . | nindent 6 }}
      securityContext: { runAsNonRoot: true, runAsUser: 65532, fsGroup: 65532, seccompProfile: { type: RuntimeDefault } }
      containers:
        - name: check
          args: [check, /etc/windrose/windrose.yaml]
          {{- include "windrose.serverContainer" . | nindent 10 }}
          resources: {{ toJson .Values.resources }}
      volumes:
        {{- include "windrose.serverVolumes" (list . $name) | nindent 8 }}
        - { name: state, emptyDir: {} }
{{- end }}
