later:
  noControl: "control: []"
  agentNoControl: --no-control

files:
  # One server without a store. Its drains are in its state directory.
  alone.yaml: |
    listen: ["127.0.0.1:{{dns}}"]
    state_dir: state
    geo:
      databases: [test.mmdb]
      overrides: [{ prefix: 10.20.0.0/16, sites: [iad], comment: office }]
    sites:
      fra: { at: [50.11, 8.68], country: DE, capacity: { value: 400000, target: 0.8, low: 0.65 } }
      iad: { at: [38.95, -77.45], country: US, capacity: 400000 }
      sin: { country: SG }
    checks:
      app: { type: http, port: {{origin}}, interval: 4s, timeout: 3500ms }
      heartbeat: { type: push, ttl: 1d }
    services:
      web:
        policy: nearest
        capacity: spill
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
    health:
      store: memory
      {{noControl}}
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
    health:
      store: redis
      url: redis://127.0.0.1:{{redis}}
      namespace: frozen
      prefix: windrose
      {{noControl}}
    control: { listen: "127.0.0.1:{{control}}" }
    server: { udp_threads: 1, resolvers: ["127.0.0.1:{{closed}}"] }
  # The following files are only checked.
  tuned.yaml: |
    geo: { databases: [test.mmdb], overrides: [networks.yaml, { prefix: 10.20.0.0/16, sites: [fra], vantage: eu }] }
    sites: { fra: { country: DE, capacity: 100 }, iad: { country: US, capacity: 100 } }
    checks:
      basic:
        type: https
        auth: { user: probe, password_file: password }
        tls: { ca_file: test.pem, cert_file: test.pem, key_file: test.pem }
      bearer: { type: http, auth: { token_file: password } }
      cache: { type: redis, password_file: password }
    services:
      a: { policy: { failover: { hold_down: 1m } }, capacity: balance, pools: &pools { fra: [127.0.0.1], iad: [127.0.0.2] } }
      b: { policy: [{ failover: { hold_down: 1m } }], capacity: shed, checks: [basic, bearer, cache], pools: *pools }
      c: { policy: nearest, capacity: shed_uncapped, pools: *pools }
    health:
      store: redis
      sentinels: ["127.0.0.1:{{closed}}"]
      master: main
      sentinel_username: windrose
      sentinel_password_file: password
      username: windrose
      password_file: password
      tls: { ca_file: test.pem, cert_file: test.pem, key_file: test.pem, server_name: redis.example }
      vantages: { eu: {} }
      quorum: { min_agents: 1, min_vantages: 1, share: 0.5 }
      max_eject: { pool: 0.5, vantage: 0.3 }
      damping: { half_life: 2m, suppress: 2500, reuse: 1000, max: 15m }
      hold_down: 10s
      ramp: { step: 30s }
      control_targets: ["127.0.0.1:{{closed}}"]
      require_signed: off
  switches.yaml: |
    health: { store: redis, cluster: ["127.0.0.1:{{closed}}"], ramp: on, damping: off, max_eject: off }
  command.yaml: |
    checks: { own: { type: command, command: [/bin/true] } }
    health: { ramp: true }
  signed.yaml: |
    health:
      store: redis
      url: redis://127.0.0.1:{{closed}}
      require_signed: on
      trusted_keys: { probe-1: l9sXyQ4n0kS0mK2b6l1JrX0mH3cVt5u8fZqkq0mJ7hE= }
  wrong.yaml: |
    services: { web: { polcy: nearest } }
  networks.yaml: |
    - { prefix: 10.30.0.0/16, sites: [iad] }
  gslb.zone: |
    $TTL 1h
    @ SOA ns1 hostmaster 1 1h 15m 1w 30s
    @ NS ns1
    ns1 A 127.0.0.1
  password: test
  gdnsd/config: |
    plugins => { simplefo => { web => { service_types => up, primary => 192.0.2.1, secondary => 192.0.2.2 } } }
  gdnsd/zones/gslb.example: |
    @ 3600 SOA ns1 hostmaster 1 3600 900 604800 30
    @ 3600 NS ns1
    ns1 3600 A 127.0.0.1
    www 30 DYNA simplefo!web
  queries: |
    www.gslb.example A 5.0.0.0/24
  # A certificate and its key, made for this test.
  test.pem: |
    -----BEGIN PRIVATE KEY-----
    MIGHAgEAMBMGByqGSM49AgEGCCqGSM49AwEHBG0wawIBAQQgktkET7DTlHh4Xy7E
    HTcEbURLjMNi1P8gouBsPm+UqdWhRANCAAR7FBrVK5//0Lsf5i3gpJm5tjEZc4HU
    jdAKy7rtXh/ZdwFCHqbFQCfG1qFClrt7UX0oX0J5MoL/whVRQoCFBRpG
    -----END PRIVATE KEY-----
    -----BEGIN CERTIFICATE-----
    MIIBhTCCASugAwIBAgIUcd4qCA9k/ttYqsFAhgJnALXfTRowCgYIKoZIzj0EAwIw
    FzEVMBMGA1UEAwwMdGVzdC5leGFtcGxlMCAXDTI2MTIyNTE5NTQwOFoYDzIxMjYx
    MjAxMTk1NDA4WjAXMRUwEwYDVQQDDAx0ZXN0LmV4YW1wbGUwWTATBgcqhkjOPQIB
    BggqhkjOPQMBBwNCAAR7FBrVK5//0Lsf5i3gpJm5tjEZc4HUjdAKy7rtXh/ZdwFC
    HqbFQCfG1qFClrt7UX0oX0J5MoL/whVRQoCFBRpGo1MwUTAdBgNVHQ4EFgQUqDah
    Gi6LEQomOrvhHyh+KncbIwYwHwYDVR0jBBgwFoAUqDahGi6LEQomOrvhHyh+Kncb
    IwYwDwYDVR0TAQH/BAUwAwEB/zAKBggqhkjOPQQDAgNIADBFAiBWjC8yMn8GCgmV
    Vja88/PJeLi1QkJRPO0kgBa/2RVfPQIhAOO9kUJi1Q+tuh5b7LeaMD1XgKFt6oMG
    RTV6lYUUJ0mp
    -----END CERTIFICATE-----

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
        agent --vantage eu --name probe-1 --store redis://127.0.0.1:{{redis}} --namespace frozen --prefix windrose
        --allow-commands --metrics 127.0.0.1:{{agent}} {{agentNoControl}}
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
      - { call: POST /api/v1/explain, body: { name: www.gslb.example, client: "country:DE" } }
      - { call: POST /api/v1/simulate, body: { kill: [fra] } }
      - { call: POST /api/v1/replay, body: { config: "{{folder}}/alone.yaml", queries: www.gslb.example A } }
      - call: POST /api/v1/overrides
        body: { target: web/iad, action: drain, reason: test, author: alice, for: 1h }
        remember: { override: '"id":"(\w+)"' }
      - call: DELETE /api/v1/overrides/{{override}}
      - call: POST /api/v1/reload
      - { call: POST /api/v1/reload, note: wrong token, token: wrong }
      - &fail { call: PUT /api/v1/push/heartbeat/192.0.2.70, note: fails, body: { status: critical } }
      - &failed { call: GET /api/v1/status, note: a pool is held, until: '"db/fra"' }
      - *push
      - { call: POST /api/v1/failback, body: { pool: db/fra, author: alice } }
      - { call: GET /api/v1/explain?name=db.gslb.example, until: 'IN A 192\.0\.2\.70' }
      - *fail
      - *failed
      - *push
      - run: failback db fra --json
      - run: query www.gslb.example --server 127.0.0.1:{{dns}} --json
      - run: drain web/iad --reason test --author alice --json
      - run: override list --json
      - run: override clear web/iad --json
      - run: override history --json --api http://127.0.0.1:{{control}} --token-file state/token
      - run: reload --json
      - run: diff-answers --server 127.0.0.1:{{dns}} --against 127.0.0.1:{{dns}} --names ns1.gslb.example --clients 0 --json
      - run: drain nowhere --reason test
      - *probed
      - call: GET /api/v1/transitions
      - call: GET /metrics
      - log: { msg: answering.* }
      - log: { msg: reloaded.* }
      - log: { component: health }
      - log: { component: control, reason: test }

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
      - call: GET /metrics
      - { call: GET /metrics, port: agent, until: windrose_agent_probe_duration_seconds_count }

  copy of Redis:
    without: store
    steps:
      - start: serve -c fleet.yaml
      - *answering
      - *overrides

  no server:
    steps:
      - run: check tuned.yaml --json
      - run: check switches.yaml
      - run: check command.yaml
      - run: check signed.yaml
      - run: check wrong.yaml --json
      - run: keys agent probe-1 --out probe-1.pem
      - run: keys server --state-dir state-fleet
      - run: store acl --prefix windrose
      - run: store acl --agent probe-1
      - run: import gdnsd gdnsd --json
      - run: status --api http://127.0.0.1:{{closed}}
      - run: drain
