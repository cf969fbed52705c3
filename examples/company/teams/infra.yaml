# The infrastructure team.
checks:
  smtp: { type: tcp, port: 25, expect_text: "220 " }
  mqtt: { type: tls, port: 8883, tls: { server_name: mqtt.example.com } }
  dns: { type: dns, qname: example.com, qtype: SOA }
  redis: { type: redis }

services:
  login:
    policy: nearest
    checks: [https]
    ttl: 10s
    pools:
      fra: [192.0.2.117, 192.0.2.118, "2001:db8:1::117", "2001:db8:1::118"]
      iad: [198.51.100.112, 198.51.100.113, "2001:db8:2::112", "2001:db8:2::113"]
      sin: [203.0.113.184, "2001:db8:3::184"]

  sessions:
    policy: nearest
    checks: [redis]
    ttl: 5s
    pools:
      fra: [192.0.2.119, 192.0.2.120, 192.0.2.121]
      iad: [198.51.100.114, 198.51.100.115, 198.51.100.116]
      sin: [203.0.113.185]

  mail:
    policy: all
    checks: [smtp]
    pools:
      fra: [192.0.2.122, 192.0.2.123]
      iad: [198.51.100.117]

  devices:
    policy: nearest
    checks: [mqtt]
    pools:
      fra: [192.0.2.124, 192.0.2.125]
      iad: [198.51.100.118, 198.51.100.119]
      sin: [203.0.113.186]

  resolver:
    policy: nearest
    checks: [dns]
    pools:
      fra: [192.0.2.126, 192.0.2.127]
      iad: [198.51.100.120, 198.51.100.121]
      sin: [203.0.113.187, 203.0.113.188]

  registry:
    policy: { failover: [iad, fra] }
    checks: [standard]
    pools:
      fra: [192.0.2.128]
      iad: [198.51.100.122, 198.51.100.123, 198.51.100.124]

  logs:
    policy: nearest
    checks: [standard, { check: ping, observe: true }]
    pools:
      fra: [192.0.2.129, 192.0.2.130, 192.0.2.131, 192.0.2.132]
      iad: [198.51.100.125, 198.51.100.126]
      sin: [203.0.113.189]

  # The status page is served away from the main site.
  status:
    policy: { failover: [sin, iad] }
    checks: [relaxed]
    pools:
      iad: [198.51.100.127]
      sin: [203.0.113.190, 203.0.113.191]

zones:
  gslb.example.com:
    steer:
      login: login
      sessions: sessions
      mail: mail
      devices: devices
      resolver: resolver
      registry: registry
      logs: logs
      status: status
