# For a fleet, start with the values that "windrose init --kubernetes" writes.

# The start of the names of all objects. RELEASE-windrose, if empty.
fullnameOverride: ""

image:
  repository: localhost/windrose
  # The version of the chart, if empty.
  tag: ""
  pullPolicy: IfNotPresent

# The login for the registry, such as [{ name: registry-login }].
imagePullSecrets: []

# Without name servers, the chart installs only the controller.
servers:
  enabled: true

# "windrose kubernetes" makes endpoints of this cluster's annotated Services, Ingresses and routes.
# Of the other values, it uses image, imagePullSecrets, metrics, priorityClassName, podAnnotations and podLabels.
controller:
  enabled: false
  site: ""
  # Each cluster of a site needs its own.
  source: kubernetes
  # The control API of the servers, such as [https://ns1.example.com:8053]. One that answers is enough.
  api: []
  # A Secret with the key "token", a token of the role register.
  secret: ""
  # Verify the servers with the key "ca.crt" of that Secret.
  privateCA: false
  # Watch only these namespaces, with a Role in each instead of a ClusterRole.
  namespaces: []
  # For load balancers that have only a host name. The pod's resolver, if empty.
  resolvers: []
  # "windrose fleet sync" limits the controller's token to these networks. Only addresses in them get the secrets of checks.
  networks: []
  resources: { requests: { cpu: 10m, memory: 128Mi } }
  nodeSelector: {}
  tolerations: []

fleet:
  # The Secret of "windrose init --kubernetes". Its files are in /etc/windrose, beside the configuration.
  secret: ""
  # It changes with that Secret, which restarts the pods.
  checksum: ""

# A Redis for the fleet, with the configuration in fleet.secret. Other clusters and agents reach it on TCP port 6380.
# Of the other values, it uses imagePullSecrets, nodeSelector, tolerations, priorityClassName and podLabels.
store:
  enabled: false
  # This tag is Redis 7.4, under the licence RSALv2 or SSPLv1. The tag 7.2 is the last under the BSD licence.
  image: docker.io/library/redis:7
  resources: { requests: { cpu: 50m, memory: 64Mi } }
  # As in "service".
  service:
    annotations: {}
    loadBalancerIP: ""
    loadBalancerClass: ""
    loadBalancerSourceRanges: []

# Run the chart at two sites or more: one cluster may be lost. Several replicas need "health.stores" in the configuration.
# If empty: 2 with a store, and 1 without.
replicas: null

# The text of windrose.yaml. A change restarts the pods one after another. The chart sets "listen", "state_dir" and
# "control.metrics" itself. If "control.listen" has an address beyond loopback, the Service NAME-control leads to it.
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

# A Job runs "windrose check" before each upgrade. It needs the Secrets that the values name, so they must exist before the upgrade.
checkBeforeUpgrade: true

# Zone files and other files that the configuration names.
zones:
  gslb.example.zone: |
    $TTL 1h
    @    IN SOA ns1 hostmaster.example.com. ( 1 1h 15m 1w 30s )
         IN NS  ns1
    ns1  IN A   192.0.2.53

# Where pods answer queries; the Service sends to the first port. On nodes without IPv6: "0.0.0.0:53".
listen: "0.0.0.0:53 [::]:53"

# Where pods have metrics and probes. In a cluster with IPv6 only: "[::]:9153".
metrics: "0.0.0.0:9153"

# A secret whose files are in /etc/windrose-secrets: passwords of stores, keys, certificates.
secret: ""

# A secret with the DNSSEC keys of all zones. Sign a zone with "dnssec: { keys: /etc/windrose-dnssec }".
dnssecSecret: ""

# More variables for both containers, as in a pod: WINDROSE_VANTAGE, HTTPS_PROXY, MAXMIND_LICENSE_KEY.
env: []
envFrom: []

service:
  type: LoadBalancer
  # On AWS, a load balancer is private without them: docs/how-to/clusters.md has a whole example.
  annotations: {}
  # A second Service for TCP, if the load balancer refuses mixed protocols. Both get all other values of "service",
  # and must get the same address.
  separateTCP: false
  # A fixed address, for the glue records of the parent zone. Leave it empty on AWS.
  loadBalancerIP: ""
  loadBalancerClass: ""
  # The networks that may ask. All, if empty.
  loadBalancerSourceRanges: []
  # For IPv4 and IPv6: PreferDualStack or RequireDualStack.
  ipFamilyPolicy: ""
  ipFamilies: []

# Drains, verdicts and keys of each pod.
storage:
  size: 1Gi
  # The cluster's default StorageClass, if empty.
  className: ""

# Looks for DB-IP's monthly file every week. A failure is only logged. An update needs about 600 MB for a minute.
geoUpdate:
  enabled: true
  options: []
  # With too low a memory limit Kubernetes kills this container, and its pod leaves the Service until it runs again.
  resources: {}

# Of the name server's container.
resources: {}

# As in a pod.
nodeSelector: {}
tolerations: []
affinity: {}
priorityClassName: ""
podAnnotations: {}
podLabels: {}
