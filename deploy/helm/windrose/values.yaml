image:
  repository: localhost/windrose
  # The version of the chart, if empty.
  tag: ""
  pullPolicy: IfNotPresent

# Run the chart at two sites or more: one cluster may be lost.
replicas: 2

# The text of windrose.yaml. A change restarts the pods one after another. The chart sets "listen", "state_dir" and
# "control.metrics" itself.
configuration: |
  sites:
    fra: { country: DE }
    iad: { country: US }
  services:
    web:
      policy: nearest
      pools:
        fra: [192.0.2.10]
        iad: [198.51.100.10]
  zones:
    gslb.example:
      records: gslb.example.zone
      steer: { www: web, whoami: whoami }

# Zone files that the configuration names.
zones:
  gslb.example.zone: |
    $TTL 1h
    @    IN SOA ns1 hostmaster.example.com. ( 1 1h 15m 1w 30s )
         IN NS  ns1
    ns1  IN A   192.0.2.53

# Where pods answer queries. On nodes without IPv6: "0.0.0.0:53".
listen: "0.0.0.0:53 [::]:53"

# Where pods have metrics and probes. In a cluster with IPv6 only: "[::]:9153".
metrics: "0.0.0.0:9153"

# A secret whose files are in /etc/windrose-secrets: passwords of stores, keys, certificates.
secret: ""

service:
  type: LoadBalancer
  annotations: {}

# Drains, verdicts and keys of each pod.
storage:
  size: 1Gi
  className: ""

# Looks for DB-IP's monthly file every week. A failure is only logged. An update needs about 600 MB for a minute.
geoUpdate:
  enabled: true
  options: []

resources: {}
