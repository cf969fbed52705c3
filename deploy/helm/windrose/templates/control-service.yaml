{{- if and (include "windrose.hasServers" .) (include "windrose.controlPort" .) }}
{{- /* A Service of its own, so that the control API is not offered at the public address of the name servers. */}}
apiVersion: v1
kind: Service
metadata:
  name: {{ include "windrose.name" . }}-control
  labels: {{ include "windrose.labels" . }}
spec:
  type: ClusterIP
  # A command sends several requests, and expects one server to answer them all.
  sessionAffinity: ClientIP
  selector: {{ include "windrose.labels" . }}
  ports: [{ name: control, port: 8053, targetPort: control }]
{{- end }}
