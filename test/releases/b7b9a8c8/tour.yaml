files:
  windrose.yaml: |
    listen: ["127.0.0.1:{{dns}}"]
    state_dir: state
    geo:
      databases: [test.mmdb]
      networks: [{ prefix: 10.20.0.0/16, sites: [iad], comment: office }]
    sites:
      fra: { title: Frankfurt, at: [50.11, 8.68], country: DE, capacity: 400000 }
      iad: { at: [38.95, -77.45], country: US, capacity: 400000 }
      sin: { country: SG }
    checks:
      app: { type: http, port: {{origin}}, interval: 4s, timeout: 3500ms }
      heartbeat: { type: push, ttl: 1d }
    services:
      web:
        policy: nearest
        answers: all
        ttl: { max: 40s, min: 10s }
        pools:
          fra: [192.0.2.10, { address: 192.0.2.11, weight: 3 }, 192.0.2.12]
          iad: [198.51.100.10, "2001:db8::10"]
          sin: [203.0.113.10]
      law:
        policy: [{ geo: { areas: { "country:DE": { sites: [sin], fence: on }, default: [iad] } } }]
        pools: { fra: [192.0.2.20], iad: [198.51.100.20], sin: [203.0.113.20] }
      worker: { policy: failover, checks: [heartbeat], pools: { fra: [192.0.2.70], iad: [198.51.100.70] } }
      probed: { policy: all, checks: [app], pools: { iad: [127.0.0.1] } }
      cdn: { policy: weighted, pools: { iad: [{ alias: edge.cdn.example }, 198.51.100.80] } }
    zones:
      gslb.example:
        records: gslb.zone
        steer: { www: web, law: law, worker: worker, probed: probed, cdn: cdn }
        acme: [www]
        dnssec: { keys: keys/dnssec }
      copy.example: { records: { primaries: ["127.0.0.1:{{primary}}"], tsig: tsig.key } }
    health:
      stores: ["redis://127.0.0.1:{{redis}}"]
      vantage: fra
      name: ns1
      control: []
      keys: keys/fleet.yaml
      signing_key: keys/server-fra-ns1.pem
    control: { listen: "127.0.0.1:{{control}}", tokens: keys/tokens.yaml }
    server: { udp_threads: 1, stop_delay: 0s, resolvers: ["127.0.0.1:{{closed}}"] }
  second.yaml: |
    listen: ["127.0.0.1:{{dns}}"]
    state_dir: state
    geo: { databases: [test.mmdb] }
    sites: { fra: { country: DE }, iad: { country: US }, sin: { country: SG } }
    checks: { app: { type: http, port: {{origin}}, interval: 4s, timeout: 3500ms } }
    services:
      web: { policy: failover, pools: { fra: [192.0.2.12], iad: [198.51.100.10] } }
      probed: { policy: all, checks: [app], pools: { iad: [127.0.0.1] } }
    zones: { gslb.example: { records: gslb.zone, steer: { www: web, probed: probed }, acme: [www] } }
    health:
      stores: ["redis://127.0.0.1:{{redis}}"]
      vantage: iad
      name: ns2
      control: []
      keys: keys/fleet.yaml
      signing_key: keys/server-iad-ns2.pem
    control: { listen: "127.0.0.1:{{control}}" }
    server: { udp_threads: 1, stop_delay: 0s, resolvers: ["127.0.0.1:{{closed}}"] }
  primary.yaml: |
    listen: ["127.0.0.1:{{primary}}"]
    state_dir: scratch
    geo: { databases: [test.mmdb] }
    zones: { copy.example: { records: gslb.zone, secondaries: { tsig: tsig.key } } }
    health: { control: [] }
    control: { listen: "127.0.0.1:{{primaryControl}}" }
    server: { udp_threads: 1, stop_delay: 0s, resolvers: ["127.0.0.1:{{closed}}"] }
  gslb.zone: |
    $TTL 1h
    @ SOA ns1 hostmaster 1 1h 15m 1w 30s
    @ NS ns1
    ns1 A 127.0.0.1
    note TXT "static"
  tsig.key: |
    key "test" { algorithm hmac-sha256; secret "dGVzdC1rZXktdGVzdC1rZXktdGVzdC1rZXktdGVzdCE="; };

prepare:
  - - run: keys fleet fra/ns1 iad/ns2 --agent sin/probe-1 --dir keys
    - run: keys dnssec generate gslb.example --dir keys/dnssec
    - { run: keys token grafana --role read --file keys/tokens.yaml, remember: { reader: '([\w-]{40,})' } }
    - { run: keys token alice --role operate --file keys/tokens.yaml, remember: { operator: '([\w-]{40,})' } }
    - run: keys token batch --role push --check heartbeat --file keys/tokens.yaml
      remember: { pusher: '([\w-]{40,})' }
    - start: serve -c primary.yaml
    - { call: GET /readyz, port: primaryControl, until: '"ready":true' }
    - start: serve -c windrose.yaml
    - &ready { call: GET /readyz, until: '"ready":true' }
    - &agent
      start: >-
        agent --vantage sin --name probe-1 --store redis://127.0.0.1:{{redis}} --no-control --state-dir state-agent
        --keys keys/fleet.yaml --signing-key keys/agent-sin-probe-1.pem --metrics 127.0.0.1:{{agent}}
    - &voting { call: GET /metrics, until: 'windrose_witnesses\{kind="agent".*"voting"\} 1' }
    - { call: PUT /api/v1/push/heartbeat/198.51.100.70, body: { status: ok } }
    - { call: PUT /api/v1/push/heartbeat/192.0.2.70, body: { status: ok } }
    - { call: PUT /api/v1/push/heartbeat/192.0.2.70, body: { status: critical, reason: disk } }
    - run: drain web/fra/192.0.2.12 --reason kernel --author alice
    - run: override set web/sin down --reason flood --author bob --for 30d
    - run: drain iad --reason planned --author alice --from 2198-01-01T00:00Z --for 4h
    - run: drain fra --reason cleared --author alice
    - call: DELETE /api/v1/overrides/site:fra?by=bob
    - call: POST /api/v1/acme
      body: { name: www.gslb.example, value: frozen-frozen-frozen-frozen-frozen-frozen-0, author: certbot, for: 7d }
    - { run: "query note.copy.example TXT --server 127.0.0.1:{{dns}}", until: static }
    - { call: GET /api/v1/incidents, until: '"site":"fra"', remember: { past: '"firstFailureAt":"([^"]+)"' } }
    - { call: GET /metrics, until: 'windrose_beats_total \d\d' }

scenes:
  # The store is empty, and the primary of copy.example is gone.
  state directory:
    without: store
    steps:
      - start: serve -c windrose.yaml
      - *ready
      - &overrides
        call: GET /api/v1/overrides
        keep:
          overrides[]: &override [id, target, action, reason, author, createdAt, startsAt, expiresAt]
          planned[]: *override
        count: [overrides, planned]
      - &challenges { call: GET /api/v1/acme, keep: { "challenges[]": [name, value, author, expiresAt] } }
      - { call: GET /api/v1/audit, keep: { "actions[].override": [id, reason] } }
      - { call: GET /api/v1/incidents, keep: { "incidents[]": [id, site, downAt] } }
      - call: GET /api/v1/status
        until: '"id":"probed/iad/127.0.0.1"[^}]*"verdict":"up"'
        keep: { "endpoints[]": [id, verdict] }
      - { run: "query note.copy.example TXT --server 127.0.0.1:{{dns}} --json", keep: &answers { "answers[]": [] } }
      - { run: "query gslb.example DNSKEY --server 127.0.0.1:{{dns}} --json", keep: *answers }
      - call: GET /api/v1/explain?name=www.gslb.example&client=5.0.0.0/24
        keep: &decision { "names[].decision.variants[]": [share, endpoints] }
      - { call: GET /api/v1/explain?name=law.gslb.example&client=5.0.0.0/24, keep: *decision }
      - { call: GET /api/v1/explain?name=worker.gslb.example&client=10.20.0.0/24, keep: *decision }
      - { call: "GET /api/v1/explain?name=www.gslb.example&client=5.0.0.0/24&at={{past}}", keep: *decision }
      - call: POST /api/v1/overrides
        note: stored token of an operator
        token: "{{operator}}"
        body: &drain { target: law, action: drain, reason: test, dryRun: true }
      - { call: POST /api/v1/overrides, note: stored token of a reader, token: "{{reader}}", body: *drain }
      - { call: PUT /api/v1/push/heartbeat/198.51.100.70, token: "{{pusher}}", body: { status: ok } }
      - call: POST /api/v1/reload

  # Another server with a new state directory reads the signed entries.
  store:
    without: state
    steps:
      - start: serve -c second.yaml
      - *ready
      - { call: GET /api/v1/status, note: heard, until: kernel }
      - *overrides
      - *challenges
      - *agent
      - *voting
      - run: override list --json
      - run: history --json
      - run: acme list --json

  no server:
    steps:
      - run: check windrose.yaml --json
      - run: keys tokens --file keys/tokens.yaml
