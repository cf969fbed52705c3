# The demo: four data centres, each with two HTTP origins on loopback addresses of their own.
listen: [127.0.0.1:5300, "[::1]:5300"]

sites:
  fra: { at: [50.11, 8.68], country: DE, capacity: 4000 }
  iad: { at: [38.95, -77.45], country: US, capacity: 4000 }
  sjc: { at: [37.36, -121.93], country: US, capacity: 4000 }
  sin: { at: [1.35, 103.99], country: SG, capacity: 2000 }

checks:
  http:
    type: http
    port: 18080
    path: /healthz
    host: www.gslb.example
    interval: 1s
    timeout: 500ms
    down_after: 2s
    rise: 2

# The demo sends nothing to the Internet, not even to see whether it is cut off.
health: { control: [] }

services:
  web:
    policy: nearest
    checks: [http]
    answers: 2
    ttl: 30s
    pools:
      fra: [127.0.1.10, 127.0.1.11]
      iad: [127.0.2.10, 127.0.2.11]
      sjc: [127.0.4.10, 127.0.4.11]
      sin: [127.0.3.10, 127.0.3.11]

  # Nine of ten answers are Frankfurt's: a canary, wherever the client is.
  canary:
    policy: weighted
    checks: [http]
    pools:
      fra: [{ address: 127.0.1.10, weight: 9 }]
      iad: [{ address: 127.0.2.10, weight: 1 }]

  # Ashburn, and Frankfurt when Ashburn is down.
  api:
    policy: [{ failover: [iad, fra] }]
    checks: [http]
    pools:
      iad: [127.0.2.10, 127.0.2.11]
      fra: [127.0.1.10, 127.0.1.11]

zones:
  gslb.example:
    records: gslb.example.zone
    steer: { "@": web, www: web, "*.app": web, canary: canary, api: api, whoami: whoami }

server:
  chaos: { version: windrose, id: demo }
  nsid: demo

control: { listen: 127.0.0.1:8053 }

# Below the workspace, and not part of it.
state_dir: ../../../.state/demo
