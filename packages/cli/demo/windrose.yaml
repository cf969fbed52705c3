# The demo: four data centres, each with two addresses. On macOS, loopback has only 127.0.0.1. So the addresses
# are only answered, and the probes of each site go to its HTTP origin on a port of 127.0.0.1.
listen: [127.0.0.1:5300, "[::1]:5300"]

sites:
  fra: { at: [50.11, 8.68], country: DE, capacity: 4000 }
  iad: { at: [38.95, -77.45], country: US, capacity: 4000 }
  sjc: { at: [37.36, -121.93], country: US, capacity: 4000 }
  sin: { at: [1.35, 103.99], country: SG, capacity: 2000 }

checks:
  fra: &http
    type: http
    port: 18080
    path: /healthz
    host: www.gslb.example
    interval: 1s
    timeout: 500ms
    down_after: 2s
    rise: 2
  iad: { <<: *http, port: 18081 }
  sjc: { <<: *http, port: 18082 }
  sin: { <<: *http, port: 18083 }

# The demo sends nothing to the Internet, not even to see whether it is cut off.
health: { control: [] }

services:
  web:
    policy: nearest
    answers: 2
    ttl: 30s
    pools:
      fra:
        - &fra { address: 127.0.1.10, check_address: 127.0.0.1, checks: [fra] }
        - { <<: *fra, address: 127.0.1.11 }
      iad:
        - &iad { address: 127.0.2.10, check_address: 127.0.0.1, checks: [iad] }
        - { <<: *iad, address: 127.0.2.11 }
      sjc:
        - &sjc { address: 127.0.4.10, check_address: 127.0.0.1, checks: [sjc] }
        - { <<: *sjc, address: 127.0.4.11 }
      sin:
        - &sin { address: 127.0.3.10, check_address: 127.0.0.1, checks: [sin] }
        - { <<: *sin, address: 127.0.3.11 }

  # Nine of ten answers are Frankfurt's: a canary, wherever the client is.
  canary:
    policy: weighted
    pools:
      fra: [{ <<: *fra, weight: 9 }]
      iad: [{ <<: *iad, weight: 1 }]

  # Ashburn, and Frankfurt when Ashburn is down.
  api:
    policy: [{ failover: [iad, fra] }]
    pools:
      iad: [*iad, { <<: *iad, address: 127.0.2.11 }]
      fra: [*fra, { <<: *fra, address: 127.0.1.11 }]

zones:
  gslb.example:
    records: gslb.example.zone
    steer: { "@": web, www: web, "*.app": web, canary: canary, api: api, whoami: whoami }

server:
  chaos: { version: windrose, id: demo }
  nsid: demo
  # Also if WINDROSE_LISTEN opens the demo to other machines.
  check_delegation: off
  check_name_servers: off

# The demo has nothing to hide, so this machine reads without a token.
control: { listen: 127.0.0.1:8053, readers: [127.0.0.1, "::1"] }

# Below the workspace, and not part of it.
state_dir: ../../../.state/demo
