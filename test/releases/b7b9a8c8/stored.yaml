# Recorded by "npm run freeze". Do not edit. All keys and tokens were made for this test.
at: 2026-12-25T19:59:58.102Z
remembered:
  reader: IO3PIpSQwjIhy3fgc4eFiTqCnuyf5EwtAL95Kg2RQmI
  operator: wCXI3PvtI8KzrEWSONLcXz02PWfAHfg_eXK9xtj4Iik
  pusher: JCR8ZAo60y3v_pHXooP-AIcLVS0J4bq77CXUXGcdGG0
  past: 2026-12-25T19:59:47.957Z
files:
  keys/agent-sin-probe-1.pem: |
    -----BEGIN PRIVATE KEY-----
    MC4CAQAwBQYDK2VwBCIEIE8ZlFFSersEh45+alDWotqC5ln7w2BL6Q6cXujcsef+
    -----END PRIVATE KEY-----
  keys/dnssec/Kgslb.example.+013+28977.key: |
    ; This is a key-signing key, keyid 28977, for gslb.example.
    ; Created: 20261225195937
    ; Publish: 20261224195937
    ; Activate: 20261224195937
    gslb.example. IN DNSKEY 257 3 13 mN2TNGfr+6uq243KHJwok942NfDZpbeSyVeEp1CJVnyAkpk/+RFrqy8NBte6mpr3G9z/YX4uYfflzB5RVCNnlA==
  keys/dnssec/Kgslb.example.+013+28977.private: |
    Private-key-format: v1.3
    Algorithm: 13 (ECDSAP256SHA256)
    PrivateKey: r45liBk4tY9y1d1LFIv5vpHmILBtpAme9VVKdGDw6Oo=
    Created: 20261225195937
    Publish: 20261224195937
    Activate: 20261224195937
  keys/fleet.yaml: |
    # Public keys of the fleet, made by "windrose keys fleet"
    servers:
      fra/ns1: ["9KtPGeLGNLT6/lSc8Vibl/YZ7zg0SFn0NkaYHT0oca4="]
      iad/ns2: ["oJOU16oahthcGrsTxRw2hAnWiWvUjBjQQwkZ7iOLAgs="]
    agents:
      sin/probe-1: ["aWcnfaitih0X7OyFROvplRDQQoOE5TYPB3AsYwtqBYk="]
  keys/server-fra-ns1.pem: |
    -----BEGIN PRIVATE KEY-----
    MC4CAQAwBQYDK2VwBCIEIFvpV+LTaTtTH6g99bOFqObWse2hcp2MnELQf/gdIZ4u
    -----END PRIVATE KEY-----
  keys/server-iad-ns2.pem: |
    -----BEGIN PRIVATE KEY-----
    MC4CAQAwBQYDK2VwBCIEIMB6NPdaMSn+ozfqx3pjAfsAksMizA1EQC1T/KW7WYln
    -----END PRIVATE KEY-----
  keys/tokens.yaml: |
    # Tokens of the control API, by their hashes. Made by "windrose keys token"
    grafana:
      role: read
      sha256: c444c0b59228ca18fdc4a699d805e4e15e9f37b80c66761c88276811a7f4dbd1
    alice:
      role: operate
      sha256: 5d6b56083aea0bb9adb478b886f4492c4d53b9a6efdca84d5234fba98f2c893c
    batch:
      role: push
      check: heartbeat
      sha256: d37eb5bddc5b610a7953d65310320f659b02e5b4e642496d6ec7f5c605a57942
  state-agent/agent.json: |
    23bb790bedbed5f139cdbb7fa6a5e0dba1c68cb245b226d80d06dff385277d35
    {"format":1,"prober":{"seenUp":["127.0.0.1"],"control":[],"list":"e50171d250583374","words":"AQ=="},"exchange":{"start":1798228782643.472,"entries":{"server:fra/ns1":"{\"format\":1,\"life\":1798228780277,\"beat\":18,\"start\":1798228780277.47,\"parts\":{\"overrides\":6,\"challenges\":2,\"pushes\":4,\"checks\":1,\"detail\":2,\"page\":1},\"body\":{\"cut\":false,\"words\":{\"55d51877be408440\":\"BA==\"},\"version\":\"0.1.0\",\"revision\":\"d9826cfa418a\",\"digest\":\"69098055697b\",\"digestAt\":1798228789810,\"lived\":12041,\"queries\":{\"answered\":0.0895525983396034,\"lost\":0},\"load\":{\"fra\":{\"fixed\":0,\"own\":0,\"taken\":0,\"gone\":0},\"iad\":{\"fixed\":0,\"own\":0,\"taken\":0,\"gone\":0},\"sin\":{\"fixed\":0,\"own\":0,\"taken\":0,\"gone\":0}},\"shares\":{\"sites\":{},\"sought\":0}}}\n20/uUiDHogeF2Af/gMA0r4IReBKDrC8bvCeAzu6ReQAGAv7zMC8F+zG6FCginF2yXrHUlGid6Pe0BeKSE7E/DQ==","server:fra/ns1:checks":"{\"format\":1,\"life\":1798228780277,\"part\":1,\"body\":{\"list\":\"55d51877be408440\",\"targets\":[{\"id\":\"1d91953b8aaf19d101fd6d00104f140a\",\"address\":\"198.51.100.70\",\"family\":\"ipv4\",\"check\":{\"type\":\"push\",\"name\":\"heartbeat\",\"intervalMs\":0,\"timeoutMs\":0,\"rise\":1,\"fall\":1,\"jitter\":0,\"ttlMs\":86400000}},{\"id\":\"27bc5af37c685f2328f3fb8f609f1354\",\"address\":\"127.0.0.1\",\"family\":\"ipv4\",\"check\":{\"type\":\"http\",\"name\":\"app\",\"intervalMs\":4000,\"timeoutMs\":3500,\"rise\":5,\"fall\":3,\"jitter\":0.1,\"port\":27812,\"method\":\"GET\",\"path\":\"/\",\"headers\":{},\"expectStatus\":[[200,299]],\"bodyLimit\":65536}},{\"id\":\"34ba3bd678f7285c843a054e670d96c3\",\"address\":\"192.0.2.70\",\"family\":\"ipv4\",\"check\":{\"type\":\"push\",\"name\":\"heartbeat\",\"intervalMs\":0,\"timeoutMs\":0,\"rise\":1,\"fall\":1,\"jitter\":0,\"ttlMs\":86400000}}]}}\n/SmIpg31v0MgYf15KvPuC5LGqNGyWBQ7NMEE0SJZVeQxl2sm0fFc4k14wEhG9YU0dpGsfMiJeCf2M0EZDwJJCw=="}}}
  state/history/2026-12-25.jsonl: |
    {"kind":"configuration","at":1798228781878,"server":"fra/ns1","by":"start","revision":"d9826cfa418a","changes":[],"error":null}
    {"kind":"served","at":1798228781879,"revision":"d9826cfa418a"}
    {"kind":"transition","endpoint":"probed/iad/127.0.0.1","from":"unknown","to":"up","at":1798228782527,"reason":"status 200","sequence":1798228782527}
    {"kind":"transition","endpoint":"worker/iad/198.51.100.70","from":"unknown","to":"up","at":1798228787939,"reason":"pushed ok","sequence":1798228787939}
    {"kind":"transition","endpoint":"worker/fra/192.0.2.70","from":"unknown","to":"up","at":1798228787949,"reason":"pushed ok","sequence":1798228787949}
    {"kind":"transition","endpoint":"web/sin/203.0.113.10","from":"up","to":"down","at":1798228788483,"reason":"forced down by bob: flood","sequence":1798228788483}
    {"kind":"transition","endpoint":"worker/fra/192.0.2.70","from":"up","to":"down","at":1798228789810,"reason":"disk","sequence":1798228789810}
    {"kind":"incident","at":1798228789814,"incident":{"id":"fra-20261225T195949Z","site":"fra","reason":"disk","firstFailureAt":1798228787957,"downAt":1798228789811,"worseAt":1798228789811,"cachesExpireAt":1798228819811,"services":[{"service":"worker"}],"servers":[{"server":"fra/ns1","answersChangedAt":1798228789811}],"full":[],"isRemoved":false}}
    {"kind":"override","at":1798228788200,"override":{"id":"3c630f82c0","target":{"kind":"endpoint","service":"web","site":"fra","endpoint":"192.0.2.12"},"action":"drain","reason":"kernel","author":"alice","createdAt":1798228788200}}
    {"kind":"override","at":1798228788480,"override":{"id":"2ea3eb1319","target":{"kind":"pool","service":"web","site":"sin"},"action":"down","reason":"flood","author":"bob","createdAt":1798228788480,"expiresAt":1800820788480}}
    {"kind":"override","at":1798228788734,"override":{"id":"92f7438b62","target":{"kind":"site","site":"iad"},"action":"drain","reason":"planned","author":"alice","createdAt":1798228788734,"startsAt":7195046400000,"expiresAt":7195060800000}}
    {"kind":"override","at":1798228789005,"override":{"id":"aa961fa96f","target":{"kind":"site","site":"fra"},"action":"drain","reason":"cleared","author":"alice","createdAt":1798228789005}}
    {"kind":"clearing","at":1798228789036,"clearing":{"id":"aa961fa96f","by":"bob","at":1798228789036}}
    {"kind":"shares","at":1798228791880,"shares":[]}
    {"kind":"problem","at":1798228791881,"action":"began","level":"warn","subject":"edge.cdn.example","message":"alias edge.cdn.example not resolved, answering without it: the resolver cannot be reached"}
  state/history/configurations/d9826cfa418a.gz: |
    [["{{folder}}/windrose.yaml",1632],["{{folder}}/keys/dnssec/Kgslb.example.+013+28977.key",261],["{{folder}}/gslb.zone",88]]
    listen: ["127.0.0.1:27809"]
    state_dir: state
    geo:
      databases: [test.mmdb]
      networks: [{ prefix: 10.20.0.0/16, sites: [iad], comment: office }]
    sites:
      fra: { title: Frankfurt, at: [50.11, 8.68], country: DE, capacity: 400000 }
      iad: { at: [38.95, -77.45], country: US, capacity: 400000 }
      sin: { country: SG }
    checks:
      app: { type: http, port: 27812, interval: 4s, timeout: 3500ms }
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
      copy.example: { records: { primaries: ["127.0.0.1:27813"], tsig: tsig.key } }
    health:
      stores: ["redis://127.0.0.1:27808"]
      vantage: fra
      name: ns1
      control: []
      keys: keys/fleet.yaml
      signing_key: keys/server-fra-ns1.pem
    control: { listen: "127.0.0.1:27810", tokens: keys/tokens.yaml }
    server: { udp_threads: 1, stop_delay: 0s, resolvers: ["127.0.0.1:27815"] }
    ; This is a key-signing key, keyid 28977, for gslb.example.
    ; Created: 20261225195937
    ; Publish: 20261224195937
    ; Activate: 20261224195937
    gslb.example. IN DNSKEY 257 3 13 mN2TNGfr+6uq243KHJwok942NfDZpbeSyVeEp1CJVnyAkpk/+RFrqy8NBte6mpr3G9z/YX4uYfflzB5RVCNnlA==
    $TTL 1h
    @ SOA ns1 hostmaster 1 1h 15m 1w 30s
    @ NS ns1
    ns1 A 127.0.0.1
    note TXT "static"
  state/state.json: |
    82a6b143c482bc47758663abce0d64a688a19c807974ed62b4bad532a46f3e20
    {"format":1,"verdicts":{"":{"web/fra/192.0.2.10":[1,16263,0,604800000,0,0],"web/fra/192.0.2.11":[1,16263,0,604800000,0,0],"web/fra/192.0.2.12":[1,16263,0,604800000,0,0],"web/iad/198.51.100.10":[1,16263,0,604800000,0,0],"web/iad/2001:db8::10":[1,16263,0,604800000,0,0],"web/sin/203.0.113.10":[1,16263,0,604800000,0,0],"law/fra/192.0.2.20":[1,16263,0,604800000,0,0],"law/iad/198.51.100.20":[1,16263,0,604800000,0,0],"law/sin/203.0.113.20":[1,16263,0,604800000,0,0],"cdn/iad/edge.cdn.example.":[1,16263,0,604800000,0,0],"cdn/iad/198.51.100.80":[1,16263,0,604800000,0,0],"probed/iad/127.0.0.1":[1,15533,0,604800000,0,0],"worker/iad/198.51.100.70":[1,10121,0,604800000,0,0],"worker/fra/192.0.2.70":[2,8249,1,8249,0,0]}},"overrides":{"made":[{"id":"3c630f82c0","target":{"kind":"endpoint","service":"web","site":"fra","endpoint":"192.0.2.12"},"action":"drain","reason":"kernel","author":"alice","createdAt":1798228788200},{"id":"2ea3eb1319","target":{"kind":"pool","service":"web","site":"sin"},"action":"down","reason":"flood","author":"bob","createdAt":1798228788480,"expiresAt":1800820788480},{"id":"aa961fa96f","target":{"kind":"site","site":"fra"},"action":"drain","reason":"cleared","author":"alice","createdAt":1798228789005}],"cleared":[{"id":"aa961fa96f","by":"bob","at":1798228789036}],"planned":[{"id":"92f7438b62","target":{"kind":"site","site":"iad"},"action":"drain","reason":"planned","author":"alice","createdAt":1798228788734,"startsAt":7195046400000,"expiresAt":7195060800000}]},"challenges":{"made":[{"id":"8a0a004c2b","name":"_acme-challenge.www.gslb.example.","value":"frozen-frozen-frozen-frozen-frozen-frozen-0","author":"certbot","createdAt":1798228789064,"expiresAt":1798833589064}],"cleared":[]},"pushes":{"1d91953b8aaf19d101fd6d00104f140a":["ok","",10125,1798228787935],"34ba3bd678f7285c843a054e670d96c3":["critical","disk",10102,1798228787956]},"shares":{"sites":{"fra":{"isUp":true,"mean":{"fixed":0,"own":0,"taken":0,"gone":0,"keeps":1,"takes":1},"reported":{"ageMs":0,"sent":0,"sentLong":0,"countedMs":0,"problem":"no figure yet"},"most":320000,"keeps":1,"takes":1},"iad":{"isUp":true,"mean":{"fixed":0,"own":0,"taken":0,"gone":0,"keeps":1,"takes":1},"reported":{"ageMs":0,"sent":0,"sentLong":0,"countedMs":0,"problem":"no figure yet"},"most":320000,"keeps":1,"takes":1},"sin":{"isUp":true,"mean":{"fixed":0,"own":0,"taken":0,"gone":0,"keeps":1,"takes":1},"reported":{"ageMs":0,"sent":0,"sentLong":0,"countedMs":0,"problem":"no figure yet"},"most":null,"keeps":1,"takes":1}},"sought":0},"prober":{"seenUp":["127.0.0.1"],"control":[],"list":"e50171d250583374","words":"AQ=="},"exchange":{"start":1798228780277.47,"entries":{"agent:sin/probe-1":"{\"format\":1,\"life\":1798228782643,\"beat\":8,\"start\":1798228782643.472,\"parts\":{\"detail\":1},\"body\":{\"left\":true}}\n5MLleD3AXXHLquRkyKYFyB1X8/XgNgSbM7QVl29qJ9iLwVIn5+F3pZMoopXxXaFrkkYMeH0xMhDf1tG3LECkBw=="}}}
  state/token: |
    ssub7iparOsxqmYbnVNDIcuClHFE_5W3SXe6KPp2QIs
  state/zones/copy.example.zone: |
    copy.example. 3600 IN SOA ns1.copy.example. hostmaster.copy.example. 1798228740 3600 900 604800 30
    copy.example. 3600 IN NS ns1.copy.example.
    ns1.copy.example. 3600 IN A 127.0.0.1
    note.copy.example. 3600 IN TXT "static"
store:
  - - SET
    - windrose:{default}:agent:sin/probe-1
    - |-
      {"format":1,"life":1798228782643,"beat":8,"start":1798228782643.472,"parts":{"detail":1},"body":{"left":true}}
      5MLleD3AXXHLquRkyKYFyB1X8/XgNgSbM7QVl29qJ9iLwVIn5+F3pZMoopXxXaFrkkYMeH0xMhDf1tG3LECkBw==
  - - SET
    - windrose:{default}:agent:sin/probe-1:detail
    - |-
      {"format":1,"life":1798228782643,"part":1,"body":{"55d51877be408440":{"reasons":[["status 200",1,[1]]],"latency":[0,9.8,0],"loads":[]}}}
      hPcAFjeqfFBuwf+M/VA0rfTOVtZ8yOXDhjDY/kPeVu7xVOFfg4hgNYnR6pwf0rMa8i3GnNOk06ymhILmyAtoBA==
  - - SET
    - windrose:{default}:server:fra/ns1
    - |-
      {"format":1,"life":1798228780277,"beat":20,"start":1798228780277.47,"parts":{"overrides":6,"challenges":2,"pushes":4,"checks":1,"detail":2,"page":1},"body":{"cut":false,"words":{"55d51877be408440":"BA=="},"version":"0.1.0","revision":"d9826cfa418a","digest":"69098055697b","digestAt":1798228789810,"lived":16040,"queries":{"answered":0.06593613747795542,"lost":0},"load":{"fra":{"fixed":0,"own":0,"taken":0,"gone":0},"iad":{"fixed":0,"own":0,"taken":0,"gone":0},"sin":{"fixed":0,"own":0,"taken":0,"gone":0}},"shares":{"sites":{"fra":{"isUp":true,"mean":{"fixed":0,"own":0,"taken":0,"gone":0,"keeps":1,"takes":1},"reported":{"ageMs":0,"sent":0,"sentLong":0,"countedMs":0,"problem":"no figure yet"},"most":320000,"keeps":1,"takes":1},"iad":{"isUp":true,"mean":{"fixed":0,"own":0,"taken":0,"gone":0,"keeps":1,"takes":1},"reported":{"ageMs":0,"sent":0,"sentLong":0,"countedMs":0,"problem":"no figure yet"},"most":320000,"keeps":1,"takes":1},"sin":{"isUp":true,"mean":{"fixed":0,"own":0,"taken":0,"gone":0,"keeps":1,"takes":1},"reported":{"ageMs":0,"sent":0,"sentLong":0,"countedMs":0,"problem":"no figure yet"},"most":null,"keeps":1,"takes":1}},"sought":0}}}
      061gkgEyabslwl/JC0FEVK8vyYToXyn5Xru8UbOaIgEOfxKuXGWTiJDirnXzAV/bATzCopJ+6sZ2jq4PBuy1AQ==
  - - SET
    - windrose:{default}:server:fra/ns1:challenges
    - |-
      {"format":1,"life":1798228780277,"part":2,"body":{"made":[{"id":"8a0a004c2b","name":"_acme-challenge.www.gslb.example.","value":"frozen-frozen-frozen-frozen-frozen-frozen-0","author":"certbot","createdAt":1798228789064,"expiresAt":1798833589064}],"cleared":[]}}
      Eo/n9n34Py7r4ead1R+Vtu95O92u62Iq3CWu3vln+KyMSpjEDZwXPHQAJ8MaUIh9nLwtwKCCDK5Q7qkz+CMcAA==
  - - SET
    - windrose:{default}:server:fra/ns1:checks
    - |-
      {"format":1,"life":1798228780277,"part":1,"body":{"list":"55d51877be408440","targets":[{"id":"1d91953b8aaf19d101fd6d00104f140a","address":"198.51.100.70","family":"ipv4","check":{"type":"push","name":"heartbeat","intervalMs":0,"timeoutMs":0,"rise":1,"fall":1,"jitter":0,"ttlMs":86400000}},{"id":"27bc5af37c685f2328f3fb8f609f1354","address":"127.0.0.1","family":"ipv4","check":{"type":"http","name":"app","intervalMs":4000,"timeoutMs":3500,"rise":5,"fall":3,"jitter":0.1,"port":27812,"method":"GET","path":"/","headers":{},"expectStatus":[[200,299]],"bodyLimit":65536}},{"id":"34ba3bd678f7285c843a054e670d96c3","address":"192.0.2.70","family":"ipv4","check":{"type":"push","name":"heartbeat","intervalMs":0,"timeoutMs":0,"rise":1,"fall":1,"jitter":0,"ttlMs":86400000}}]}}
      /SmIpg31v0MgYf15KvPuC5LGqNGyWBQ7NMEE0SJZVeQxl2sm0fFc4k14wEhG9YU0dpGsfMiJeCf2M0EZDwJJCw==
  - - SET
    - windrose:{default}:server:fra/ns1:detail
    - |-
      {"format":1,"life":1798228780277,"part":2,"body":{"55d51877be408440":{"reasons":[["status 200",1,[1]]],"latency":[0,16,0],"loads":[]}}}
      JvQ8nqr7jLuVlor7AQc/+BDYk3zmFScdW25BZBPLub6xlfnUcb561AlXFZw54rbPeMg9bu1b7E3PjM1+brHoDg==
  - - SET
    - windrose:{default}:server:fra/ns1:overrides
    - |-
      {"format":1,"life":1798228780277,"part":6,"body":{"made":[{"id":"3c630f82c0","target":{"kind":"endpoint","service":"web","site":"fra","endpoint":"192.0.2.12"},"action":"drain","reason":"kernel","author":"alice","createdAt":1798228788200},{"id":"2ea3eb1319","target":{"kind":"pool","service":"web","site":"sin"},"action":"down","reason":"flood","author":"bob","createdAt":1798228788480,"expiresAt":1800820788480},{"id":"aa961fa96f","target":{"kind":"site","site":"fra"},"action":"drain","reason":"cleared","author":"alice","createdAt":1798228789005}],"cleared":[{"id":"aa961fa96f","by":"bob","at":1798228789036}],"planned":[{"id":"92f7438b62","target":{"kind":"site","site":"iad"},"action":"drain","reason":"planned","author":"alice","createdAt":1798228788734,"startsAt":7195046400000,"expiresAt":7195060800000}]}}
      JcB10jUIr/hIGLts22kcx6NLHYFccRfAvpiuk8ClNQqZd6MZ/YRfmpyLyp1gHkdnrmzeDXcecbVOpa9EVLj6DA==
  - - SET
    - windrose:{default}:server:fra/ns1:page
    - |-
      {"format":1,"life":1798228780277,"part":1,"body":{"url":null}}
      PnGYiHSD/4YZdw+QusMyDeOONJFHrkXCCRfOXvf/Ti1yU/zgVyfIXFvjcRTU8SYhc5IxtwVED7lgc+JLsDWKDw==
  - - SET
    - windrose:{default}:server:fra/ns1:pushes
    - |-
      {"format":1,"life":1798228780277,"part":4,"body":{"lived":6184,"last":{"1d91953b8aaf19d101fd6d00104f140a":["ok","",23,1798228787935],"34ba3bd678f7285c843a054e670d96c3":["critical","disk",0,1798228787956]}}}
      1hIKE/lbw409X6dP66Bes7mqhuAR2rNzEUqFsdchCYVdYqSkolw++Nj6kO3od0vwdPhfEQpWmwshX83BqIupDA==
