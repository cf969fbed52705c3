files:
  # One server without a store. Its drains are in its state directory.
  alone.yaml: |
    listen: ["127.0.0.1:{{dns}}"]
    state_dir: state
    geo:
      databases: [test.mmdb]
      networks: [{ prefix: 10.20.0.0/16, sites: [iad], comment: office }]
    sites:
      fra: { at: [50.11, 8.68], country: DE, capacity: { value: 400000, max_utilization: 0.8 } }
      iad: { at: [38.95, -77.45], country: US, capacity: 400000 }
      sin: { country: SG }
    checks:
      app: { type: http, port: {{origin}}, interval: 4s, timeout: 3500ms }
      heartbeat: { type: push, ttl: 1d }
    services:
      web:
        policy: nearest
        answers: all
        capacity: on
        pools:
          fra: [192.0.2.10, { address: 192.0.2.11, weight: 3 }, 192.0.2.12]
          iad: [198.51.100.10]
          sin: [203.0.113.10]
      db:
        policy: { failover: { tiers: [fra, iad], failback: manual } }
        checks: [heartbeat]
        pools: { fra: [192.0.2.70], iad: [198.51.100.70] }
      probed: { policy: all, checks: [app], pools: { iad: [127.0.0.1] } }
    zones: { gslb.example: { records: gslb.zone, steer: { www: web, db: db, probed: probed } } }
    health: { control: [] }
    control: { listen: "127.0.0.1:{{control}}" }
    server: { udp_threads: 1, resolvers: ["127.0.0.1:{{closed}}"] }
  # A server with Redis and an agent. Its drains are in Redis, with a copy in its state directory.
  fleet.yaml: |
    listen: ["127.0.0.1:{{dns}}"]
    state_dir: state-fleet
    geo: { databases: [test.mmdb] }
    sites: { fra: { country: DE }, iad: { country: US } }
    checks: { app: { type: http, port: {{origin}}, interval: 4s, timeout: 3500ms } }
    services:
      web: { policy: failover, pools: { fra: [192.0.2.10], iad: [198.51.100.10] } }
      probed: { policy: all, checks: [app], pools: { iad: [127.0.0.1] } }
    zones: { gslb.example: { records: gslb.zone, steer: { www: web, probed: probed } } }
    health: { stores: ["redis://127.0.0.1:{{redis}}"], namespace: frozen, control: [] }
    control: { listen: "127.0.0.1:{{control}}" }
    server: { udp_threads: 1, resolvers: ["127.0.0.1:{{closed}}"] }
  gslb.zone: |
    $TTL 1h
    @ SOA ns1 hostmaster 1 1h 15m 1w 30s
    @ NS ns1
    ns1 A 127.0.0.1

prepare:
  - - start: serve -c alone.yaml
    - &answering { call: GET /livez, until: alive }
    - &push { call: PUT /api/v1/push/heartbeat/192.0.2.70, body: { status: ok } }
    - &pushOther { call: PUT /api/v1/push/heartbeat/198.51.100.70, body: { status: ok } }
    - &ready { call: GET /readyz, until: '"ready":true' }
    - run: drain web/fra/192.0.2.12 --reason kernel --author alice
    - run: override set web/sin down --reason flood --author bob --for 30d
    - run: drain fra --reason cleared --author alice
    - run: override clear fra
  - - start: serve -c fleet.yaml
    - *answering
    - &agent
      start: >-
        agent --vantage eu --name probe-1 --store redis://127.0.0.1:{{redis}} --namespace frozen
        --metrics 127.0.0.1:{{agent}} --no-control
    - *ready
    - &probed { call: GET /api/v1/status, note: probed, until: '"id":"probed/iad/127.0.0.1"[^}]*"verdict":"up"' }
    - run: drain fra --reason kernel --author alice
    - run: drain iad --reason cleared --author alice
    - run: override clear iad

scenes:
  alone:
    without: store
    steps:
      - start: serve -c alone.yaml
      - *answering
      - *push
      - *pushOther
      - *ready
      - &overrides
        call: GET /api/v1/overrides
        keep: { "overrides[]": [id, target, action, reason, author, createdAt, expiresAt] }
        count: [overrides]
      - call: GET /api/v1/explain?name=www.gslb.example&client=5.0.0.0/24
        keep: &decision { "names[].decision.variants[]": [share, endpoints] }
      - { call: GET /api/v1/explain?name=www.gslb.example&client=10.20.0.0/24, keep: *decision }
      # The stored token is accepted.
      - call: POST /api/v1/reload

  Redis:
    without: state
    steps:
      - start: serve -c fleet.yaml
      - *answering
      - *agent
      - *ready
      - *probed
      - *overrides
      - { call: GET /api/v1/audit, keep: { "actions[].override": [id, reason] } }

  copy of Redis:
    without: store
    steps:
      - start: serve -c fleet.yaml
      - *answering
      - *overrides
