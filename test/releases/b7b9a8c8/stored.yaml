# Recorded by "npm run freeze". Do not edit. All keys and tokens were made for this test.
at: 2026-12-25T20:13:21.574Z
remembered:
  reader: zO4TVjCYFkcYr1VJEU9LSciK3VEjixxYH1BydkhF05s
  operator: _rbK5YwzUKqngcMc75a0n4h5GT27Eq7iVJL5qZWniiM
  pusher: 4xUEBau6CgTvAX7gtSsVdD4gOFWd7te_2oMahbsw3JY
  past: 2026-12-25T20:13:10.107Z
files:
  keys/agent-sin-probe-1.pem: |
    -----BEGIN PRIVATE KEY-----
    MC4CAQAwBQYDK2VwBCIEIJophaBRlMqwhOCDsHnCDqwa4AAKn8IG8lccax/UR+KV
    -----END PRIVATE KEY-----
  keys/dnssec/Kgslb.example.+013+16731.key: |
    ; This is a key-signing key, keyid 16731, for gslb.example.
    ; Created: 20261225201252
    ; Publish: 20261224201252
    ; Activate: 20261224201252
    gslb.example. IN DNSKEY 257 3 13 qBOZyXkMYk8CzoA9J/A+SJW2U6N2UaPe9qRTEN5XSMBEWCTvro+UA3dOWEatBlO52j4rcuQbvguR04HQBQWFxw==
  keys/dnssec/Kgslb.example.+013+16731.private: |
    Private-key-format: v1.3
    Algorithm: 13 (ECDSAP256SHA256)
    PrivateKey: +Qo8vCJh1P4x+GjehSdxOCWr5nno2gX9Jutclc2SenA=
    Created: 20261225201252
    Publish: 20261224201252
    Activate: 20261224201252
  keys/fleet.yaml: |
    # Public keys of the fleet, made by "windrose keys fleet"
    servers:
      fra/ns1: ["3NIpxn35scdo0as9PZQbomSTq7wgGpb/uEILPgnpatY="]
      iad/ns2: ["BpR6lOzcIGmqGBkAL3LTeIB+3SFw880YZFZ9/5zGiO0="]
    agents:
      sin/probe-1: ["MSzftHqwsfsYAysN8YOQV+3Dui7599C4sCFM8Bs5YQA="]
  keys/server-fra-ns1.pem: |
    -----BEGIN PRIVATE KEY-----
    MC4CAQAwBQYDK2VwBCIEIM+KFUAGFFjhys6+ZOnvOlSX3WErRDnsMgkDAkXwtb2O
    -----END PRIVATE KEY-----
  keys/server-iad-ns2.pem: |
    -----BEGIN PRIVATE KEY-----
    MC4CAQAwBQYDK2VwBCIEIN5lHSl+ma9yti6JKPb0F03ey6GL++54TmUDE66eAUQL
    -----END PRIVATE KEY-----
  keys/tokens.yaml: |
    # Tokens of the control API, by their hashes. Made by "windrose keys token"
    grafana:
      role: read
      sha256: b685505264aa0dc6eb302fcbd37f26330314b7e38de16740f585b11eed260a9c
    alice:
      role: operate
      sha256: cd0cdbc5173e6cbecfe2032cc49665db68c8f2b79290ba10b9be0dae24978d1c
    batch:
      role: push
      check: heartbeat
      sha256: adfecd0724e85f2a22244832720e33a65dd20cd574b0c8994ce4378c2a749cfb
  state-agent/agent.json: |
    d5d967db0ecc6f802a3fb6e6e92ac6e95fddbaa4f155f11fa1665b48da5b6ebb
    {"format":1,"prober":{"seenUp":["127.0.0.1"],"control":[],"list":"b6d55aec1b32d30d","words":"AQ=="},"exchange":{"start":1798229586211.339,"entries":{"server:fra/ns1":"{\"format\":1,\"life\":1798229580609,\"beat\":18,\"start\":1798229580609.921,\"parts\":{\"overrides\":6,\"challenges\":2,\"pushes\":4,\"checks\":1,\"detail\":2,\"page\":1},\"body\":{\"cut\":false,\"words\":{\"711c72c85246ef72\":\"EA==\"},\"version\":\"0.1.0\",\"revision\":\"83266c194d91\",\"digest\":\"69098055697b\",\"digestAt\":1798229593662,\"lived\":14144,\"queries\":{\"answered\":0.08027895287515541,\"lost\":0},\"load\":{\"fra\":{\"fixed\":0,\"own\":0,\"taken\":0,\"gone\":0},\"iad\":{\"fixed\":0,\"own\":0,\"taken\":0,\"gone\":0},\"sin\":{\"fixed\":0,\"own\":0,\"taken\":0,\"gone\":0}},\"shares\":{\"sites\":{\"fra\":{\"isUp\":true,\"mean\":{\"fixed\":0,\"own\":0,\"taken\":0,\"gone\":0,\"keeps\":1,\"takes\":1},\"reported\":{\"ageMs\":0,\"sent\":0,\"sentLong\":0,\"countedMs\":0,\"problem\":\"no figure yet\"},\"most\":320000,\"keeps\":1,\"takes\":1},\"iad\":{\"isUp\":true,\"mean\":{\"fixed\":0,\"own\":0,\"taken\":0,\"gone\":0,\"keeps\":1,\"takes\":1},\"reported\":{\"ageMs\":0,\"sent\":0,\"sentLong\":0,\"countedMs\":0,\"problem\":\"no figure yet\"},\"most\":320000,\"keeps\":1,\"takes\":1},\"sin\":{\"isUp\":true,\"mean\":{\"fixed\":0,\"own\":0,\"taken\":0,\"gone\":0,\"keeps\":1,\"takes\":1},\"reported\":{\"ageMs\":0,\"sent\":0,\"sentLong\":0,\"countedMs\":0,\"problem\":\"no figure yet\"},\"most\":null,\"keeps\":1,\"takes\":1}},\"sought\":0}}}\nV0nNlNmlQUBdUbmd8MzkcuBvIiGsCNOvFKymCU45ikGkBrLb5JsPWPyPiBdhVFbpdrnjhxav2Ko3FL8oJverDg==","server:fra/ns1:checks":"{\"format\":1,\"life\":1798229580609,\"part\":1,\"body\":{\"list\":\"711c72c85246ef72\",\"targets\":[{\"id\":\"1d91953b8aaf19d101fd6d00104f140a\",\"address\":\"198.51.100.70\",\"family\":\"ipv4\",\"check\":{\"type\":\"push\",\"name\":\"heartbeat\",\"intervalMs\":0,\"timeoutMs\":0,\"rise\":1,\"fall\":1,\"jitter\":0,\"ttlMs\":86400000}},{\"id\":\"34ba3bd678f7285c843a054e670d96c3\",\"address\":\"192.0.2.70\",\"family\":\"ipv4\",\"check\":{\"type\":\"push\",\"name\":\"heartbeat\",\"intervalMs\":0,\"timeoutMs\":0,\"rise\":1,\"fall\":1,\"jitter\":0,\"ttlMs\":86400000}},{\"id\":\"57e8c5aca77ca5438d4a32e5a701cf4f\",\"address\":\"127.0.0.1\",\"family\":\"ipv4\",\"check\":{\"type\":\"http\",\"name\":\"app\",\"intervalMs\":4000,\"timeoutMs\":3500,\"rise\":5,\"fall\":3,\"jitter\":0.1,\"port\":30772,\"method\":\"GET\",\"path\":\"/\",\"headers\":{},\"expectStatus\":[[200,299]],\"bodyLimit\":65536}}]}}\nx0jrfRabNSB9pk/4eYLdcLfBKFiqkTyVJkLpozkU3+IRy1AmPAJS5eHuK16KImZ7vfB9lcmKNRZe0Hu3OLtBBA=="}}}
  state/history/2026-12-25.jsonl: |
    {"kind":"configuration","at":1798229584735,"server":"fra/ns1","by":"start","revision":"83266c194d91","changes":[],"error":null}
    {"kind":"served","at":1798229584736,"revision":"83266c194d91"}
    {"kind":"transition","endpoint":"probed/iad/127.0.0.1","from":"unknown","to":"up","at":1798229585656,"reason":"status 200","sequence":1798229585656}
    {"kind":"transition","endpoint":"worker/iad/198.51.100.70","from":"unknown","to":"up","at":1798229590073,"reason":"pushed ok","sequence":1798229590073}
    {"kind":"transition","endpoint":"worker/fra/192.0.2.70","from":"unknown","to":"up","at":1798229590089,"reason":"pushed ok","sequence":1798229590089}
    {"kind":"transition","endpoint":"web/sin/203.0.113.10","from":"up","to":"down","at":1798229591324,"reason":"forced down by bob: flood","sequence":1798229591324}
    {"kind":"transition","endpoint":"worker/fra/192.0.2.70","from":"up","to":"down","at":1798229592750,"reason":"disk","sequence":1798229592750}
    {"kind":"incident","at":1798229592786,"incident":{"id":"fra-20261225T201312Z","site":"fra","reason":"disk","firstFailureAt":1798229590107,"downAt":1798229592773,"worseAt":1798229592773,"cachesExpireAt":1798229622773,"services":[{"service":"worker"}],"servers":[{"server":"fra/ns1","answersChangedAt":1798229592773}],"full":[],"isRemoved":false}}
    {"kind":"override","at":1798229590509,"override":{"id":"7ac5465283","target":{"kind":"endpoint","service":"web","site":"fra","endpoint":"192.0.2.12"},"action":"drain","reason":"kernel","author":"alice","createdAt":1798229590509}}
    {"kind":"override","at":1798229591317,"override":{"id":"d75ae248e7","target":{"kind":"pool","service":"web","site":"sin"},"action":"down","reason":"flood","author":"bob","createdAt":1798229591317,"expiresAt":1800821591317}}
    {"kind":"override","at":1798229592123,"override":{"id":"956257bc22","target":{"kind":"site","site":"iad"},"action":"drain","reason":"planned","author":"alice","createdAt":1798229592123,"startsAt":7195046400000,"expiresAt":7195060800000}}
    {"kind":"override","at":1798229593515,"override":{"id":"2eb90d8519","target":{"kind":"site","site":"fra"},"action":"drain","reason":"cleared","author":"alice","createdAt":1798229593515}}
    {"kind":"clearing","at":1798229593638,"clearing":{"id":"2eb90d8519","by":"bob","at":1798229593638}}
    {"kind":"shares","at":1798229594742,"shares":[]}
    {"kind":"problem","at":1798229594742,"action":"began","level":"warn","subject":"edge.cdn.example","message":"alias edge.cdn.example not resolved, answering without it: the resolver cannot be reached"}
  state/history/configurations/83266c194d91.gz: |
    [["{{folder}}/windrose.yaml",1632],["{{folder}}/keys/dnssec/Kgslb.example.+013+16731.key",261],["{{folder}}/gslb.zone",88]]
    listen: ["127.0.0.1:30769"]
    state_dir: state
    geo:
      databases: [test.mmdb]
      networks: [{ prefix: 10.20.0.0/16, sites: [iad], comment: office }]
    sites:
      fra: { title: Frankfurt, at: [50.11, 8.68], country: DE, capacity: 400000 }
      iad: { at: [38.95, -77.45], country: US, capacity: 400000 }
      sin: { country: SG }
    checks:
      app: { type: http, port: 30772, interval: 4s, timeout: 3500ms }
      heartbeat: { type: push, ttl: 1d }
    services:
      web:
        policy: nearest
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
      copy.example: { records: { primaries: ["127.0.0.1:30773"], tsig: tsig.key } }
    health:
      stores: ["redis://127.0.0.1:30768"]
      vantage: fra
      name: ns1
      control: []
      keys: keys/fleet.yaml
      signing_key: keys/server-fra-ns1.pem
    control: { listen: "127.0.0.1:30770", tokens: keys/tokens.yaml }
    server: { udp_threads: 1, stop_delay: 0s, resolvers: ["127.0.0.1:30775"] }
    ; This is a key-signing key, keyid 16731, for gslb.example.
    ; Created: 20261225201252
    ; Publish: 20261224201252
    ; Activate: 20261224201252
    gslb.example. IN DNSKEY 257 3 13 qBOZyXkMYk8CzoA9J/A+SJW2U6N2UaPe9qRTEN5XSMBEWCTvro+UA3dOWEatBlO52j4rcuQbvguR04HQBQWFxw==
    $TTL 1h
    @ SOA ns1 hostmaster 1 1h 15m 1w 30s
    @ NS ns1
    ns1 A 127.0.0.1
    note TXT "static"
  state/state.json: |
    8c66698b408f1915a01c203a0e93a48ccfa153e8eab33fa3e0de7f275e911f0b
    {"format":1,"verdicts":{"":{"web/fra/192.0.2.10":[1,16630,0,604800000,0,0],"web/fra/192.0.2.11":[1,16630,0,604800000,0,0],"web/fra/192.0.2.12":[1,16630,0,604800000,0,0],"web/iad/198.51.100.10":[1,16630,0,604800000,0,0],"web/iad/2001:db8::10":[1,16630,0,604800000,0,0],"web/sin/203.0.113.10":[1,16630,0,604800000,0,0],"law/fra/192.0.2.20":[1,16630,0,604800000,0,0],"law/iad/198.51.100.20":[1,16630,0,604800000,0,0],"law/sin/203.0.113.20":[1,16630,0,604800000,0,0],"cdn/iad/edge.cdn.example.":[1,16630,0,604800000,0,0],"cdn/iad/198.51.100.80":[1,16630,0,604800000,0,0],"probed/iad/127.0.0.1":[1,15649,0,604800000,0,0],"worker/iad/198.51.100.70":[1,11225,0,604800000,0,0],"worker/fra/192.0.2.70":[2,8546,1,8546,0,0]}},"overrides":{"made":[{"id":"7ac5465283","target":{"kind":"endpoint","service":"web","site":"fra","endpoint":"192.0.2.12"},"action":"drain","reason":"kernel","author":"alice","createdAt":1798229590509},{"id":"d75ae248e7","target":{"kind":"pool","service":"web","site":"sin"},"action":"down","reason":"flood","author":"bob","createdAt":1798229591317,"expiresAt":1800821591317},{"id":"2eb90d8519","target":{"kind":"site","site":"fra"},"action":"drain","reason":"cleared","author":"alice","createdAt":1798229593515}],"cleared":[{"id":"2eb90d8519","by":"bob","at":1798229593638}],"planned":[{"id":"956257bc22","target":{"kind":"site","site":"iad"},"action":"drain","reason":"planned","author":"alice","createdAt":1798229592123,"startsAt":7195046400000,"expiresAt":7195060800000}]},"challenges":{"made":[{"id":"5c906c00ee","name":"_acme-challenge.www.gslb.example.","value":"frozen-frozen-frozen-frozen-frozen-frozen-0","author":"certbot","createdAt":1798229593730,"expiresAt":1798834393730}],"cleared":[]},"pushes":{"1d91953b8aaf19d101fd6d00104f140a":["ok","",11227,1798229590067],"34ba3bd678f7285c843a054e670d96c3":["critical","disk",11189,1798229590105]},"shares":{"sites":{"fra":{"isUp":true,"mean":{"fixed":0,"own":0,"taken":0,"gone":0,"keeps":1,"takes":1},"reported":{"ageMs":0,"sent":0,"sentLong":0,"countedMs":0,"problem":"no figure yet"},"most":320000,"keeps":1,"takes":1},"iad":{"isUp":true,"mean":{"fixed":0,"own":0,"taken":0,"gone":0,"keeps":1,"takes":1},"reported":{"ageMs":0,"sent":0,"sentLong":0,"countedMs":0,"problem":"no figure yet"},"most":320000,"keeps":1,"takes":1},"sin":{"isUp":true,"mean":{"fixed":0,"own":0,"taken":0,"gone":0,"keeps":1,"takes":1},"reported":{"ageMs":0,"sent":0,"sentLong":0,"countedMs":0,"problem":"no figure yet"},"most":null,"keeps":1,"takes":1}},"sought":0},"prober":{"seenUp":["127.0.0.1"],"control":[],"list":"b6d55aec1b32d30d","words":"AQ=="},"exchange":{"start":1798229580609.921,"entries":{"agent:sin/probe-1":"{\"format\":1,\"life\":1798229586211,\"beat\":8,\"start\":1798229586211.339,\"parts\":{\"detail\":1},\"body\":{\"left\":true}}\nVIQeGVcRhd9anrHxOv6g96YBQuuenD9B/EdaMlscRftnmR9nUd4XR0LRCwbqIGHX01A5qXjou7/x+Nlio1n+Cw=="}}}
  state/token: |
    MPiPT_XglpwSCcO_cF3eFyiyI7QWrEyXj-shT2r34YI
  state/zones/copy.example.zone: |
    copy.example. 3600 IN SOA ns1.copy.example. hostmaster.copy.example. 1798229520 3600 900 604800 30
    copy.example. 3600 IN NS ns1.copy.example.
    ns1.copy.example. 3600 IN A 127.0.0.1
    note.copy.example. 3600 IN TXT "static"
store:
  - - SET
    - windrose:{default}:agent:sin/probe-1
    - |-
      {"format":1,"life":1798229586211,"beat":8,"start":1798229586211.339,"parts":{"detail":1},"body":{"left":true}}
      VIQeGVcRhd9anrHxOv6g96YBQuuenD9B/EdaMlscRftnmR9nUd4XR0LRCwbqIGHX01A5qXjou7/x+Nlio1n+Cw==
  - - SET
    - windrose:{default}:agent:sin/probe-1:detail
    - |-
      {"format":1,"life":1798229586211,"part":1,"body":{"711c72c85246ef72":{"reasons":[["status 200",1,[2]]],"latency":[0,0,21],"loads":[]}}}
      j1eyav3hh4ZR1abtj7EK5rtfp2t7gbJVrKcvkWzNosabom3ZMrLdWFbIGjpJoDhIEXJanMMNgKFFZJK+/y76BQ==
  - - SET
    - windrose:{default}:server:fra/ns1
    - |-
      {"format":1,"life":1798229580609,"beat":19,"start":1798229580609.921,"parts":{"overrides":6,"challenges":2,"pushes":4,"checks":1,"detail":2,"page":1},"body":{"cut":false,"words":{"711c72c85246ef72":"EA=="},"version":"0.1.0","revision":"83266c194d91","digest":"69098055697b","digestAt":1798229593662,"lived":16142,"queries":{"answered":0.06918087647011809,"lost":0},"load":{"fra":{"fixed":0,"own":0,"taken":0,"gone":0},"iad":{"fixed":0,"own":0,"taken":0,"gone":0},"sin":{"fixed":0,"own":0,"taken":0,"gone":0}},"shares":{"sites":{"fra":{"isUp":true,"mean":{"fixed":0,"own":0,"taken":0,"gone":0,"keeps":1,"takes":1},"reported":{"ageMs":0,"sent":0,"sentLong":0,"countedMs":0,"problem":"no figure yet"},"most":320000,"keeps":1,"takes":1},"iad":{"isUp":true,"mean":{"fixed":0,"own":0,"taken":0,"gone":0,"keeps":1,"takes":1},"reported":{"ageMs":0,"sent":0,"sentLong":0,"countedMs":0,"problem":"no figure yet"},"most":320000,"keeps":1,"takes":1},"sin":{"isUp":true,"mean":{"fixed":0,"own":0,"taken":0,"gone":0,"keeps":1,"takes":1},"reported":{"ageMs":0,"sent":0,"sentLong":0,"countedMs":0,"problem":"no figure yet"},"most":null,"keeps":1,"takes":1}},"sought":0}}}
      IKN3FygHQhMHgMpfDSmWbwji8S9z9IhssXl4Wkl/La3pj0VPawhfvLnmPeAtVMXD7krQhhRAU79W9kJlDMRwAA==
  - - SET
    - windrose:{default}:server:fra/ns1:challenges
    - |-
      {"format":1,"life":1798229580609,"part":2,"body":{"made":[{"id":"5c906c00ee","name":"_acme-challenge.www.gslb.example.","value":"frozen-frozen-frozen-frozen-frozen-frozen-0","author":"certbot","createdAt":1798229593730,"expiresAt":1798834393730}],"cleared":[]}}
      mCG/4IoU2cWbfHGXaFvQHSQjjPB0Fpqfg1J2NeziSrhyMyHWEordRUsI+0RkhrQy+IVkplMm9mbD9NdS/sA7CA==
  - - SET
    - windrose:{default}:server:fra/ns1:checks
    - |-
      {"format":1,"life":1798229580609,"part":1,"body":{"list":"711c72c85246ef72","targets":[{"id":"1d91953b8aaf19d101fd6d00104f140a","address":"198.51.100.70","family":"ipv4","check":{"type":"push","name":"heartbeat","intervalMs":0,"timeoutMs":0,"rise":1,"fall":1,"jitter":0,"ttlMs":86400000}},{"id":"34ba3bd678f7285c843a054e670d96c3","address":"192.0.2.70","family":"ipv4","check":{"type":"push","name":"heartbeat","intervalMs":0,"timeoutMs":0,"rise":1,"fall":1,"jitter":0,"ttlMs":86400000}},{"id":"57e8c5aca77ca5438d4a32e5a701cf4f","address":"127.0.0.1","family":"ipv4","check":{"type":"http","name":"app","intervalMs":4000,"timeoutMs":3500,"rise":5,"fall":3,"jitter":0.1,"port":30772,"method":"GET","path":"/","headers":{},"expectStatus":[[200,299]],"bodyLimit":65536}}]}}
      x0jrfRabNSB9pk/4eYLdcLfBKFiqkTyVJkLpozkU3+IRy1AmPAJS5eHuK16KImZ7vfB9lcmKNRZe0Hu3OLtBBA==
  - - SET
    - windrose:{default}:server:fra/ns1:detail
    - |-
      {"format":1,"life":1798229580609,"part":2,"body":{"711c72c85246ef72":{"reasons":[["status 200",1,[2]]],"latency":[0,0,45],"loads":[]}}}
      2mJ3UvMmBXg+TdDPtcrzHaY/HK5kiIJD5vmZlxVjUkhSdLmQ8lnOQ20Mv7HGUZ58rGGCNL1b5O2DLJ/qkFszAg==
  - - SET
    - windrose:{default}:server:fra/ns1:overrides
    - |-
      {"format":1,"life":1798229580609,"part":6,"body":{"made":[{"id":"7ac5465283","target":{"kind":"endpoint","service":"web","site":"fra","endpoint":"192.0.2.12"},"action":"drain","reason":"kernel","author":"alice","createdAt":1798229590509},{"id":"d75ae248e7","target":{"kind":"pool","service":"web","site":"sin"},"action":"down","reason":"flood","author":"bob","createdAt":1798229591317,"expiresAt":1800821591317},{"id":"2eb90d8519","target":{"kind":"site","site":"fra"},"action":"drain","reason":"cleared","author":"alice","createdAt":1798229593515}],"cleared":[{"id":"2eb90d8519","by":"bob","at":1798229593638}],"planned":[{"id":"956257bc22","target":{"kind":"site","site":"iad"},"action":"drain","reason":"planned","author":"alice","createdAt":1798229592123,"startsAt":7195046400000,"expiresAt":7195060800000}]}}
      tkCTfGLICi0RgqcJbuasr9BagnqD6qG5KfeecZ1CMv5x3wuILkDfiiS5dk4SFAJjIs8JbLZm4cqYr8hS5M2MAA==
  - - SET
    - windrose:{default}:server:fra/ns1:page
    - |-
      {"format":1,"life":1798229580609,"part":1,"body":{"url":null}}
      aLaG1QyPcg1GhRbzIKa/DqvfyoyLdVRmeJHDnEEdLkS823xJfkHa8a427GwS76eEvEUinDL76zIvzGyhnfJODQ==
  - - SET
    - windrose:{default}:server:fra/ns1:pushes
    - |-
      {"format":1,"life":1798229580609,"part":4,"body":{"lived":5470,"last":{"1d91953b8aaf19d101fd6d00104f140a":["ok","",38,1798229590067],"34ba3bd678f7285c843a054e670d96c3":["critical","disk",0,1798229590105]}}}
      1wSFOIcjNQVnyEJ1S05gKU05bfhbbXJnHom3SbIuCzk95widjPrObdbNq2od8cFga+aQzrRq5NrXWPiWCbMGAg==
