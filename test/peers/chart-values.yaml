# Every value of the chart.
image: { repository: registry.example.com/windrose, tag: "1.10", pullPolicy: Always }
imagePullSecrets: [{ name: registry-login }]
fullnameOverride: gslb-windrose
replicas: 3
checkBeforeUpgrade: true
fleet: { secret: "2029", checksum: "1e3" }
store:
  enabled: true
  image: registry.example.com/redis:7
  resources: { limits: { memory: 600Mi } }
  service:
    annotations: { example.com/shared: gslb }
    loadBalancerIP: 192.0.2.54
    loadBalancerClass: service.k8s.aws/nlb
    loadBalancerSourceRanges: [198.51.100.0/24]
configuration: |
  health: { stores: [redis://store] }
  zones: { other.example: { records: other.example.zone } }
zones:
  other.example.zone: |
    @ 1h SOA ns1.example.com. hostmaster.example.com. 1 1h 15m 1w 30s
    @ 1h NS  ns1.example.com.
listen: "0.0.0.0:53"
metrics: "[::]:9153"
secret: "2027"
dnssecSecret: gslb-dnssec
env:
  - { name: WINDROSE_VANTAGE, value: fra }
  - { name: MAXMIND_LICENSE_KEY, valueFrom: { secretKeyRef: { name: maxmind, key: licence } } }
envFrom: [{ configMapRef: { name: proxy } }]
service:
  type: LoadBalancer
  annotations: { service.beta.kubernetes.io/aws-load-balancer-enable-tcp-udp-listener: "true" }
  separateTCP: true
  loadBalancerIP: 192.0.2.53
  loadBalancerClass: service.k8s.aws/nlb
  loadBalancerSourceRanges: [198.51.100.0/24, "2001:db8::/32"]
  ipFamilyPolicy: RequireDualStack
  ipFamilies: [IPv6, IPv4]
storage: { size: 2Gi, className: fast }
geoUpdate:
  enabled: true
  options: [--edition, GeoLite2-City]
  resources: { limits: { memory: 1Gi } }
resources: { requests: { cpu: 500m } }
nodeSelector: { example.com/edge: "true" }
tolerations: [{ key: edge, operator: Exists, effect: NoExecute, tolerationSeconds: 3000000 }]
affinity:
  nodeAffinity:
    requiredDuringSchedulingIgnoredDuringExecution:
      nodeSelectorTerms: [{ matchExpressions: [{ key: kubernetes.io/arch, operator: In, values: [amd64] }] }]
priorityClassName: system-cluster-critical
podAnnotations: { prometheus.io/port: "9153" }
podLabels: { team: dns }
servers: { enabled: true }
controller:
  enabled: true
  site: fra
  source: blue
  api: ["https://ns1.example.com:8053", "https://ns2.example.com:8053"]
  secret: "2028"
  privateCA: true
  namespaces: [default, kube-public]
  resolvers: [192.0.2.53]
  networks: [192.0.2.0/24]
  resources: { limits: { memory: 256Mi } }
  nodeSelector: { example.com/system: "true" }
  tolerations: [{ key: system, operator: Exists }]
