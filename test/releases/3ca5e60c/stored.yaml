# Recorded by "npm run freeze". Do not edit. All keys and tokens were made for this test.
at: 2026-12-26T11:48:35.026Z
remembered:
  reader: z7hVGMaIJrt2VQUOMpsfxHs3BkDuhzI2wETNaCN9euk
  operator: Y0ODslTJQ4K9X5N281JN3Zm901iPHJIUf0ZleAJaP1M
  pusher: pZfYc4_LZOEBGY-K8N88nSCK-XgJ1iuAV8B-4fLtj2w
  past: 2026-12-26T11:42:05.668Z
  admin: k_tS9tXfIyQWClhHky1uVlz--1KJfDFSc0zOQOwtLpo
  asg: bE5pxIQxJJqEZ0M8QPWEJz7nx42DwNOzBjYxJYJMgUI
  pager: Ksr21iO6f64oouKdnu_t9-3c-Jr8p2PQaL579NJS4tE
  expiring: 03Qojd2HsLKQFKvt5GFl_k_TyC31u68ZRMYw3FwOF5U
  expired: hAigwp1BF8csD7bcMXCkGs9Vv3oz4Uw82GtCJMAU12A
  left: 1bon_w9XDyA9hLFbhQ6jAjiyRdcsXZ6k2NqfWA-NkLU
  returned: nB38cRyDJBPgM_Lf0o_UptClyGs7JiZ8lBO8Tq2eXhM
  retired: SxL4BNLye3ccL7x4qaesWVkMrSecL2IVCaR6izczCew
  first: fbd9ad795d
  head: e8eeba3e01
  clearedDrill: 334428712a
  listedAt: 2026-12-26T11:47:46.999Z
  runningDrill: 2626d61e5e
  openSession: 1798328892414.7kTQy3IUyAx4toUIFDPFtzFVacLQfK2a7mZt0kfB768
  closedSession: 1798328897361.FrbP6k-Zv_jdn20MGjICTAsYvDeMDyPSoShVDpUd3kI
files:
  keys/agent-sin-probe-1.pem: |
    -----BEGIN PRIVATE KEY-----
    MC4CAQAwBQYDK2VwBCIEIG1Yu7U9gArmcXcTZrjSqnoLzXVl1helWsuO0UikHZ9n
    -----END PRIVATE KEY-----
  keys/dnssec/Kgslb.example.+013+17803.key: |
    ; This is a key-signing key, keyid 17803, for gslb.example.
    ; Created: 20261226114135
    ; Publish: 20261225114135
    ; Activate: 20261225114135
    gslb.example. IN DNSKEY 257 3 13 l2lvCD5KzGQgGqmXzZrs55pHVFfL3GVE6q0jWq3A6lwAAhbn536taF5aDTktXce8AvG+r1MI4qS2arMmfGr8eQ==
  keys/dnssec/Kgslb.example.+013+17803.private: |
    Private-key-format: v1.3
    Algorithm: 13 (ECDSAP256SHA256)
    PrivateKey: YiDHCS08vPcWj/3iWQC2dW2lsLCAiGE6VhUGZNY8LDI=
    Created: 20261226114135
    Publish: 20261225114135
    Activate: 20261225114135
  keys/fleet.yaml: |
    # Public keys of the fleet, made by "windrose keys fleet"
    servers:
      fra/ns1: ["TPmYJQKIHXY3EPogrnrpivZseRdkVjtX8TEBNRffgSI="]
      iad/ns2: ["3/1q7xHjUNZDk+fyxARCNe+OXTVSUv3qh4o8LFXP47I="]
    agents:
      sin/probe-1: ["04np/+xGqRYoZnOXX+szdLrmWKhutxYIhZd0YG9qK1c="]
  keys/server-fra-ns1.pem: |
    -----BEGIN PRIVATE KEY-----
    MC4CAQAwBQYDK2VwBCIEIFrOw2MynlYyWWJSIAZJSwZui15sVwY48575eU/cVJkh
    -----END PRIVATE KEY-----
  keys/server-iad-ns2.pem: |
    -----BEGIN PRIVATE KEY-----
    MC4CAQAwBQYDK2VwBCIEICo1Y1lMH+p3ojxJjq8c5TDkhJHUgx0GEzqtvUbBl7wJ
    -----END PRIVATE KEY-----
  keys/tokens.yaml: |
    # Tokens of the control API, by their hashes. Made by "windrose keys token"
    grafana:
      role: read
      sha256: 55327fef82664c2d261d5a534b63c7340cae6664a93810f91f8ac85b045f280d
    alice:
      role: operate
      sha256: fae2b2d2fd5e1d76914da05cd7c097aa4ad48835e18d47ee22b0d4c03e52b94a
    batch:
      role: push
      check: heartbeat
      sha256: df6e8125d0b1b2cccc2f8975a579cc8d3e74d2bb17cde7b814c14cfef1719d56
  next/shop.zone: |
    $TTL 1h
    @ SOA ns1 hostmaster 1 1h 15m 1w 30s
    @ NS ns1
    ns1 A 127.0.0.1
    note TXT "third revision"
  shop/keys/fleet.yaml: |
    # Public keys of the fleet, made by "windrose keys fleet"
    servers:
      fra/ns1: ["V+zOoCQpBwtbmsvitDdla92rGMQQ4DyQE9DJzqDeKXo="]
      iad/ns2: ["Vu3hwVZzvKUtLzIWxKxpnRuF6MDb3VB8RBTjeymERYc="]
      sin/ns3: ["NhytKD8s58gDnRqnKPKqrcf+PIv/jcKSigHjPYf1iaM="]
  shop/keys/server-fra-ns1.pem: |
    -----BEGIN PRIVATE KEY-----
    MC4CAQAwBQYDK2VwBCIEIFxu8b6+yd8Y5hxU4RMtsYVLuXGPz77zHVV0MakyaE4G
    -----END PRIVATE KEY-----
  shop/keys/server-iad-ns2.pem: |
    -----BEGIN PRIVATE KEY-----
    MC4CAQAwBQYDK2VwBCIEIJZOdGlnr3S6+npm6jleM9kLYIZYjJAvJY+rpB3t3ouR
    -----END PRIVATE KEY-----
  shop/keys/server-sin-ns3.pem: |
    -----BEGIN PRIVATE KEY-----
    MC4CAQAwBQYDK2VwBCIEIMOdlCxPM6BeA1FhF+QTb/6R2zjnj2rCU6bYKvWVBxns
    -----END PRIVATE KEY-----
  shop/tokens-all.yaml: |
    # Tokens of the control API, by their hashes. Made by "windrose keys token"
    admin:
      role: administer
      sha256: 4aa53bb4cb135917bd81cf9c1ffc532cf5e88cbba92358794b9e3e13d3562d6d
    asg:
      role: register
      sites:
        - fra
      services:
        - web
      sources:
        - asg
      networks:
        - 192.0.2.0/24
      sha256: 00877996713c041a259e3cd7753010c70c6ee293861662fa05f3b5a9fb9d6624
    pager:
      role: alert
      sites:
        - sin
      sha256: 7d66eea69cdb2d8fcd8cf439e81d29a1e26db3e09b901666a0c686794de8cbd1
    expiring:
      role: operate
      sha256: 2f823ceb8041d339b2bf5fd501fd50b8e55fe3a918c1065f5fa7e9b7b6ddf2a8
      expires: 2036-12-23T11:42:36Z
    expired:
      role: operate
      sha256: 70872ccde1a4f06e516d48b307adcec3e36d6b45832c9f3b94e2c47e496dcf0f
      expires: 2026-12-26T11:42:39Z
    left:
      role: operate
      sha256: e326f00d85283339f675af338c47a3851350e31d2f87d96c090bc96efbb2daec
    returned:
      role: operate
      sha256: 496c17b3a827d61df2812821b20c592069c8032c2ad6186a55fe7fc654a7d8e8
    retired:
      role: read
      sha256: a791319889a93ee00b962a76e775e0b5f48e8d0624831f3aed5dca070eb27532
  shop/tokens-ns2.yaml: |
    # Tokens of the control API, by their hashes. Made by "windrose keys token"
    admin:
      role: administer
      sha256: 4aa53bb4cb135917bd81cf9c1ffc532cf5e88cbba92358794b9e3e13d3562d6d
    asg:
      role: register
      sites:
        - fra
      services:
        - web
      sources:
        - asg
      networks:
        - 192.0.2.0/24
      sha256: 00877996713c041a259e3cd7753010c70c6ee293861662fa05f3b5a9fb9d6624
    pager:
      role: alert
      sites:
        - sin
      sha256: 7d66eea69cdb2d8fcd8cf439e81d29a1e26db3e09b901666a0c686794de8cbd1
    expiring:
      role: operate
      sha256: 2f823ceb8041d339b2bf5fd501fd50b8e55fe3a918c1065f5fa7e9b7b6ddf2a8
      expires: 2036-12-23T11:42:36Z
    expired:
      role: operate
      sha256: 70872ccde1a4f06e516d48b307adcec3e36d6b45832c9f3b94e2c47e496dcf0f
      expires: 2026-12-26T11:42:39Z
    returned:
      role: operate
      sha256: 496c17b3a827d61df2812821b20c592069c8032c2ad6186a55fe7fc654a7d8e8
    retired:
      role: read
      sha256: a791319889a93ee00b962a76e775e0b5f48e8d0624831f3aed5dca070eb27532
  shop/tokens.yaml: |
    # Tokens of the control API, by their hashes. Made by "windrose keys token"
    admin:
      role: administer
      sha256: 4aa53bb4cb135917bd81cf9c1ffc532cf5e88cbba92358794b9e3e13d3562d6d
    asg:
      role: register
      sites:
        - fra
      services:
        - web
      sources:
        - asg
      networks:
        - 192.0.2.0/24
      sha256: 00877996713c041a259e3cd7753010c70c6ee293861662fa05f3b5a9fb9d6624
    pager:
      role: alert
      sites:
        - sin
      sha256: 7d66eea69cdb2d8fcd8cf439e81d29a1e26db3e09b901666a0c686794de8cbd1
    expiring:
      role: operate
      sha256: 2f823ceb8041d339b2bf5fd501fd50b8e55fe3a918c1065f5fa7e9b7b6ddf2a8
      expires: 2036-12-23T11:42:36Z
    expired:
      role: operate
      sha256: 70872ccde1a4f06e516d48b307adcec3e36d6b45832c9f3b94e2c47e496dcf0f
      expires: 2026-12-26T11:42:39Z
    left:
      role: operate
      sha256: e326f00d85283339f675af338c47a3851350e31d2f87d96c090bc96efbb2daec
    retired:
      role: read
      sha256: a791319889a93ee00b962a76e775e0b5f48e8d0624831f3aed5dca070eb27532
  state-agent/agent.json: |
    8d8caf346eb1ce1257e9cb9498c1fc9fb17a77c7d9fbc9c5016ff45ec6564b7a
    {"format":1,"prober":{"seenUp":["127.0.0.1"],"control":[],"list":"7737176293a19f9c","words":"AQ=="},"exchange":{"start":1798285317698.392,"entries":{"server:fra/ns1":"{\"format\":1,\"life\":1798285304511,\"beat\":23,\"start\":1798285304511.003,\"parts\":{\"overrides\":6,\"challenges\":2,\"pushes\":4,\"checks\":1,\"detail\":2,\"page\":1},\"more\":{\"revoked\":1,\"listsa\":1,\"listsb\":1,\"listsc\":1,\"listsd\":1,\"listse\":1,\"listsf\":1},\"body\":{\"cut\":false,\"words\":{\"a3e249d42ac0d986\":\"EA==\"},\"version\":\"0.2.0\",\"commit\":\"3ca5e60c8216\",\"time\":1798285340000,\"revision\":\"3a1b503a96df\",\"digest\":\"69098055697b\",\"digestAt\":1798285338646,\"sources\":\"\",\"lived\":29580,\"queries\":{\"answered\":0,\"lost\":0},\"load\":{\"fra\":{\"fixed\":0,\"own\":0,\"taken\":0,\"gone\":0},\"iad\":{\"fixed\":0,\"own\":0,\"taken\":0,\"gone\":0},\"sin\":{\"fixed\":0,\"own\":0,\"taken\":0,\"gone\":0}},\"shares\":{\"sites\":{\"fra\":{\"isUp\":true,\"mean\":{\"fixed\":0,\"own\":0,\"taken\":0,\"gone\":0,\"keeps\":1,\"takes\":1},\"reported\":{\"ageMs\":0,\"sent\":0,\"sentLong\":0,\"countedMs\":0,\"problem\":\"no load reported yet\"},\"most\":320000,\"keeps\":1,\"takes\":1},\"iad\":{\"isUp\":true,\"mean\":{\"fixed\":0,\"own\":0,\"taken\":0,\"gone\":0,\"keeps\":1,\"takes\":1},\"reported\":{\"ageMs\":0,\"sent\":0,\"sentLong\":0,\"countedMs\":0,\"problem\":\"no load reported yet\"},\"most\":320000,\"keeps\":1,\"takes\":1},\"sin\":{\"isUp\":true,\"mean\":{\"fixed\":0,\"own\":0,\"taken\":0,\"gone\":0,\"keeps\":1,\"takes\":1},\"reported\":{\"ageMs\":0,\"sent\":0,\"sentLong\":0,\"countedMs\":0,\"problem\":\"no load reported yet\"},\"most\":null,\"keeps\":1,\"takes\":1}},\"sought\":0},\"steady\":29580}}\n6309q1paB0WI30tEsCFveofiGHlchDfaxMhfV6a91R5FCEmsEfFnpBpBxITaraH/9VqFxtrLnLHlRV1LBE6zAA==","server:fra/ns1:checks":"{\"format\":1,\"life\":1798285304511,\"part\":1,\"body\":{\"list\":\"a3e249d42ac0d986\",\"targets\":[{\"id\":\"1d91953b8aaf19d101fd6d00104f140a\",\"address\":\"198.51.100.70\",\"family\":\"ipv4\",\"check\":{\"type\":\"push\",\"name\":\"heartbeat\",\"intervalMs\":0,\"timeoutMs\":0,\"rise\":1,\"fall\":1,\"jitter\":0,\"ttlMs\":86400000}},{\"id\":\"34ba3bd678f7285c843a054e670d96c3\",\"address\":\"192.0.2.70\",\"family\":\"ipv4\",\"check\":{\"type\":\"push\",\"name\":\"heartbeat\",\"intervalMs\":0,\"timeoutMs\":0,\"rise\":1,\"fall\":1,\"jitter\":0,\"ttlMs\":86400000}},{\"id\":\"47ad999b2447402e2c047668f7cd223a\",\"address\":\"127.0.0.1\",\"family\":\"ipv4\",\"check\":{\"type\":\"http\",\"name\":\"app\",\"intervalMs\":4000,\"timeoutMs\":3500,\"rise\":5,\"fall\":3,\"jitter\":0.1,\"port\":31140,\"method\":\"GET\",\"path\":\"/\",\"headers\":{},\"expectStatus\":[[200,299]],\"bodyLimit\":65536}}]}}\nTeXOnN3YalzEbPDcZkS3oPmKmwBsiXVmIR/H22DVdSVIgEA8TqV0IIIMUmSZO5vniNKzH92X3p3TzaJVSisYAg=="}}}
  state-ns1/access.json: |
    {{checksum}}
    {"format":1,"tokens":{"file":"{{folder}}/shop/tokens.yaml","names":{"4aa53bb4cb135917bd81cf9c1ffc532cf5e88cbba92358794b9e3e13d3562d6d":"admin","00877996713c041a259e3cd7753010c70c6ee293861662fa05f3b5a9fb9d6624":"asg","7d66eea69cdb2d8fcd8cf439e81d29a1e26db3e09b901666a0c686794de8cbd1":"pager","2f823ceb8041d339b2bf5fd501fd50b8e55fe3a918c1065f5fa7e9b7b6ddf2a8":"expiring","70872ccde1a4f06e516d48b307adcec3e36d6b45832c9f3b94e2c47e496dcf0f":"expired","e326f00d85283339f675af338c47a3851350e31d2f87d96c090bc96efbb2daec":"left","a791319889a93ee00b962a76e775e0b5f48e8d0624831f3aed5dca070eb27532":"retired"},"revocations":{"496c17b3a827d61df2812821b20c592069c8032c2ad6186a55fe7fc654a7d8e8":"f30c0aa1cd661825"}},"signOuts":{"2f823ceb8041d339b2bf5fd501fd50b8e55fe3a918c1065f5fa7e9b7b6ddf2a8":[1798328897361]}}
  state-ns1/aliases.json: |
    9a31fac9f2a386f163e50540d33f3979110ab0fbf1f306750cc4758040ad16dd
    {"format":1,"aliases":[{"key":"\u0004edge\u0003cdn\u0007example\u0000","addresses":["192.0.2.61","192.0.2.62"],"ttl":3600,"resolvedAt":1798285400434}]}
  state-ns1/history/2026-12-26.jsonl: |
    {"kind":"configuration","at":1798285398599,"server":"fra/ns1","by":"start","revision":"42bfeff9e8bd","changes":[],"error":null}
    {"kind":"served","at":1798285398599,"revision":"42bfeff9e8bd"}
    {"kind":"shares","at":1798285408623,"shares":[]}
    {"kind":"configuration","at":1798285472097,"server":"fra/ns1","by":"root","revision":"174e89a711c1","changes":["{{folder}}/shop/ns1.yaml changed","{{folder}}/shop/services.yaml changed","{{folder}}/shop/counted.zone changed","{{folder}}/shop/names.txt changed","{{folder}}/shop/shop.zone changed"],"error":null}
    {"kind":"served","at":1798285472097,"revision":"174e89a711c1"}
    {"kind":"configuration","at":1798285508886,"server":"iad/ns2","by":"","revision":"174e89a711c1","changes":[],"error":null}
    {"kind":"load","at":1798285200000,"answers":{"fra":0,"iad":0,"sin":0},"load":{"fra":0,"iad":0,"sin":0}}
    {"kind":"configuration","at":1798285562248,"server":"fra/ns1","by":"root","revision":"8ea4143abd30","changes":["{{folder}}/shop/shop.zone changed"],"error":null}
    {"kind":"served","at":1798285562248,"revision":"8ea4143abd30"}
    {"kind":"configuration","at":1798285578906,"server":"iad/ns2","by":"","revision":"8ea4143abd30","changes":[],"error":null}
    {"kind":"configuration","at":1798285590704,"server":"fra/ns1","by":"root","revision":"be902b99c050","changes":["{{folder}}/shop/shop.zone changed"],"error":null}
    {"kind":"served","at":1798285590704,"revision":"be902b99c050"}
    {"kind":"configuration","at":1798285608926,"server":"iad/ns2","by":"","revision":"be902b99c050","changes":[],"error":null}
    {"kind":"configuration","at":1798285622161,"server":"fra/ns1","by":"root","revision":"8ea4143abd30","changes":["{{folder}}/shop/shop.zone changed"],"error":null}
    {"kind":"served","at":1798285622161,"revision":"8ea4143abd30"}
    {"kind":"problem","at":1798285648935,"action":"began","level":"warn","subject":"web/iad/shrunk","message":"source shrunk of web/iad suddenly lists less than half as many endpoints; keeping 1 healthy ones for 60 min"}
    {"kind":"configuration","at":1798285648935,"server":"iad/ns2","by":"","revision":"8ea4143abd30","changes":[],"error":null}
    {"kind":"override","at":1798285666999,"override":{"id":"334428712a","target":{"kind":"site","site":"sin"},"action":"drain","drill":true,"reason":"cleared","author":"admin","createdAt":1798285666999,"expiresAt":1798289266999}}
    {"kind":"clearing","at":1798285668956,"clearing":{"id":"334428712a","by":"root","at":1798285668956}}
    {"kind":"override","at":1798285678994,"override":{"id":"2626d61e5e","target":{"kind":"site","site":"sin"},"action":"drain","drill":true,"reason":"running","author":"admin","createdAt":1798285678994,"expiresAt":1798372078994}}
    {"kind":"override","at":1798285682053,"override":{"id":"311450e94b","target":{"kind":"pool","service":"near","site":"fra"},"action":"drain","percent":25,"reason":"quarter","author":"alice","createdAt":1798285682053}}
    {"kind":"override","at":1798285689377,"override":{"id":"66fe929820","target":{"kind":"site","site":"iad"},"action":"drain","percent":10,"reason":"tenth","author":"alice","createdAt":1798285689377,"startsAt":7195046400000,"expiresAt":7195060800000}}
    {"kind":"override","at":1798285692189,"override":{"id":"alert-1ba389a2b35f-mjuohs00-1","target":{"kind":"endpoint","service":"web","site":"sin","endpoint":"203.0.113.10"},"action":"drain","reason":"alert Disk: disk full","author":"pager","createdAt":1798285692189,"expiresAt":1798890492189}}
    {"kind":"override","at":1798285692189,"override":{"id":"alert-91367d4550b6-mjuohs00-1","target":{"kind":"pool","service":"near","site":"sin"},"action":"drain","reason":"alert Errors","author":"pager","createdAt":1798285692189,"expiresAt":1798890492189}}
    {"kind":"override","at":1798285692189,"override":{"id":"alert-de84b42eea2b-mjuohs00-1","target":{"kind":"pool","service":"near","site":"sin"},"action":"drain","reason":"alert Slow","author":"pager","createdAt":1798285692189,"expiresAt":1798890492189}}
  state-ns1/history/configurations/174e89a711c1.gz: |-
    [["{{folder}}/shop/ns1.yaml",489],["{{folder}}/shop/services.yaml",1092],["{{folder}}/shop/geofeed.csv",19],["{{folder}}/shop/ns1.yaml*revision",1704]]
    listen: ["127.0.0.1:31137"]
    state_dir: ../state-ns1
    revisions: on
    include: [services.yaml]
    geo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }
    sources: { grace: 1h }
    health:
      stores: ["redis://127.0.0.1:31136"]
      namespace: shop
      vantage: fra
      name: ns1
      control: []
      keys: keys/fleet.yaml
      signing_key: keys/server-fra-ns1.pem
    control: { listen: "127.0.0.1:31138", tokens: tokens.yaml }
    server: { udp_threads: 1, stop_delay: 0s, resolvers: ["127.0.0.1:31141"] }
    sites:
      fra: { country: DE, capacity: 400000 }
      iad: { country: US, capacity: 400000 }
      sin: { country: SG, capacity: 400000 }
    services:
      web:
        policy: all
        ttl: 1s
        pools:
          fra:
            endpoints: [192.0.2.10]
            sources:
              plain: { file: scratch/plain.txt }
              sd: { file: scratch/targets.json, labels: { job: web } }
          iad: { endpoints: [198.51.100.10], sources: { consul: { srv: _web._tcp.cdn.example } } }
          sin: [203.0.113.10, 203.0.113.11]
      near: { policy: nearest, ttl: 1s, pools: { fra: [192.0.2.40], iad: [198.51.100.40], sin: [203.0.113.40] } }
      app: { policy: all, ttl: 1s, pools: { fra: [192.0.2.50], iad: [] } }
      cdn: { policy: all, ttl: 1s, pools: { fra: [{ alias: edge.cdn.example }] } }
    zones:
      counted.example: { records: counted.zone }
      shop.example:
        records: shop.zone
        steer: { www: web, near: near, cdn: cdn }
        steer_file: names.txt
        templates: { "*.apps": app }
        acme: [www]
        updates:
          - { tsig: fra.key, site: fra, names: [www], networks: [192.0.2.0/24] }
          - { tsig: acme.key, acme: on }
    10.40.0.0/16,US,,,
    {"files":{"windrose.yaml":"include: [services.yaml]\ngeo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }\nguarantees:\n  - { service: near, survives: 1 }\n  - { service: near, served_by: [fra, iad, sin] }\n  - { service: near, clients: \"country:DE\", within: 20000km, lost: 1 }\n","services.yaml":"sites:\n  fra: { country: DE, capacity: 400000 }\n  iad: { country: US, capacity: 400000 }\n  sin: { country: SG, capacity: 400000 }\nservices:\n  web:\n    policy: all\n    ttl: 1s\n    pools:\n      fra:\n        endpoints: [192.0.2.10]\n        sources:\n          plain: { file: scratch/plain.txt }\n          sd: { file: scratch/targets.json, labels: { job: web } }\n      iad: { endpoints: [198.51.100.10], sources: { consul: { srv: _web._tcp.cdn.example } } }\n      sin: [203.0.113.10, 203.0.113.11]\n  near: { policy: nearest, ttl: 1s, pools: { fra: [192.0.2.40], iad: [198.51.100.40], sin: [203.0.113.40] } }\n  app: { policy: all, ttl: 1s, pools: { fra: [192.0.2.50], iad: [] } }\n  cdn: { policy: all, ttl: 1s, pools: { fra: [{ alias: edge.cdn.example }] } }\nzones:\n  counted.example: { records: counted.zone }\n  shop.example:\n    records: shop.zone\n    steer: { www: web, near: near, cdn: cdn }\n    steer_file: names.txt\n    templates: { \"*.apps\": app }\n    acme: [www]\n    updates:\n      - { tsig: fra.key, site: fra, names: [www], networks: [192.0.2.0/24] }\n      - { tsig: acme.key, acme: on }\n","counted.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\n","names.txt":"listed web\nnew near\nmoved web\n","shop.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\nnote TXT \"first revision\"\n"}}
  state-ns1/history/configurations/42bfeff9e8bd.gz: |
    [["{{folder}}/shop/ns1.yaml",489],["{{folder}}/shop/services.yaml",1092],["{{folder}}/shop/geofeed.csv",19],["{{folder}}/shop/names.txt",31],["{{folder}}/shop/counted.zone",70],["{{folder}}/shop/shop.zone",90]]
    listen: ["127.0.0.1:31137"]
    state_dir: ../state-ns1
    revisions: on
    include: [services.yaml]
    geo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }
    sources: { grace: 1h }
    health:
      stores: ["redis://127.0.0.1:31136"]
      namespace: shop
      vantage: fra
      name: ns1
      control: []
      keys: keys/fleet.yaml
      signing_key: keys/server-fra-ns1.pem
    control: { listen: "127.0.0.1:31138", tokens: tokens.yaml }
    server: { udp_threads: 1, stop_delay: 0s, resolvers: ["127.0.0.1:31141"] }
    sites:
      fra: { country: DE, capacity: 400000 }
      iad: { country: US, capacity: 400000 }
      sin: { country: SG, capacity: 400000 }
    services:
      web:
        policy: all
        ttl: 1s
        pools:
          fra:
            endpoints: [192.0.2.10]
            sources:
              plain: { file: scratch/plain.txt }
              sd: { file: scratch/targets.json, labels: { job: web } }
          iad: { endpoints: [198.51.100.10], sources: { consul: { srv: _web._tcp.cdn.example } } }
          sin: [203.0.113.10, 203.0.113.11]
      near: { policy: nearest, ttl: 1s, pools: { fra: [192.0.2.40], iad: [198.51.100.40], sin: [203.0.113.40] } }
      app: { policy: all, ttl: 1s, pools: { fra: [192.0.2.50], iad: [] } }
      cdn: { policy: all, ttl: 1s, pools: { fra: [{ alias: edge.cdn.example }] } }
    zones:
      counted.example: { records: counted.zone }
      shop.example:
        records: shop.zone
        steer: { www: web, near: near, cdn: cdn }
        steer_file: names.txt
        templates: { "*.apps": app }
        acme: [www]
        updates:
          - { tsig: fra.key, site: fra, names: [www], networks: [192.0.2.0/24] }
          - { tsig: acme.key, acme: on }
    10.40.0.0/16,US,,,
    listed web
    old near
    moved near
    $TTL 1h
    @ SOA ns1 hostmaster 1 1h 15m 1w 30s
    @ NS ns1
    ns1 A 127.0.0.1
    $TTL 1h
    @ SOA ns1 hostmaster 1 1h 15m 1w 30s
    @ NS ns1
    ns1 A 127.0.0.1
    note TXT "own file"
  state-ns1/history/configurations/8ea4143abd30.gz: |-
    [["{{folder}}/shop/ns1.yaml",489],["{{folder}}/shop/services.yaml",1092],["{{folder}}/shop/geofeed.csv",19],["{{folder}}/shop/ns1.yaml*revision",1705]]
    listen: ["127.0.0.1:31137"]
    state_dir: ../state-ns1
    revisions: on
    include: [services.yaml]
    geo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }
    sources: { grace: 1h }
    health:
      stores: ["redis://127.0.0.1:31136"]
      namespace: shop
      vantage: fra
      name: ns1
      control: []
      keys: keys/fleet.yaml
      signing_key: keys/server-fra-ns1.pem
    control: { listen: "127.0.0.1:31138", tokens: tokens.yaml }
    server: { udp_threads: 1, stop_delay: 0s, resolvers: ["127.0.0.1:31141"] }
    sites:
      fra: { country: DE, capacity: 400000 }
      iad: { country: US, capacity: 400000 }
      sin: { country: SG, capacity: 400000 }
    services:
      web:
        policy: all
        ttl: 1s
        pools:
          fra:
            endpoints: [192.0.2.10]
            sources:
              plain: { file: scratch/plain.txt }
              sd: { file: scratch/targets.json, labels: { job: web } }
          iad: { endpoints: [198.51.100.10], sources: { consul: { srv: _web._tcp.cdn.example } } }
          sin: [203.0.113.10, 203.0.113.11]
      near: { policy: nearest, ttl: 1s, pools: { fra: [192.0.2.40], iad: [198.51.100.40], sin: [203.0.113.40] } }
      app: { policy: all, ttl: 1s, pools: { fra: [192.0.2.50], iad: [] } }
      cdn: { policy: all, ttl: 1s, pools: { fra: [{ alias: edge.cdn.example }] } }
    zones:
      counted.example: { records: counted.zone }
      shop.example:
        records: shop.zone
        steer: { www: web, near: near, cdn: cdn }
        steer_file: names.txt
        templates: { "*.apps": app }
        acme: [www]
        updates:
          - { tsig: fra.key, site: fra, names: [www], networks: [192.0.2.0/24] }
          - { tsig: acme.key, acme: on }
    10.40.0.0/16,US,,,
    {"files":{"windrose.yaml":"include: [services.yaml]\ngeo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }\nguarantees:\n  - { service: near, survives: 1 }\n  - { service: near, served_by: [fra, iad, sin] }\n  - { service: near, clients: \"country:DE\", within: 20000km, lost: 1 }\n","services.yaml":"sites:\n  fra: { country: DE, capacity: 400000 }\n  iad: { country: US, capacity: 400000 }\n  sin: { country: SG, capacity: 400000 }\nservices:\n  web:\n    policy: all\n    ttl: 1s\n    pools:\n      fra:\n        endpoints: [192.0.2.10]\n        sources:\n          plain: { file: scratch/plain.txt }\n          sd: { file: scratch/targets.json, labels: { job: web } }\n      iad: { endpoints: [198.51.100.10], sources: { consul: { srv: _web._tcp.cdn.example } } }\n      sin: [203.0.113.10, 203.0.113.11]\n  near: { policy: nearest, ttl: 1s, pools: { fra: [192.0.2.40], iad: [198.51.100.40], sin: [203.0.113.40] } }\n  app: { policy: all, ttl: 1s, pools: { fra: [192.0.2.50], iad: [] } }\n  cdn: { policy: all, ttl: 1s, pools: { fra: [{ alias: edge.cdn.example }] } }\nzones:\n  counted.example: { records: counted.zone }\n  shop.example:\n    records: shop.zone\n    steer: { www: web, near: near, cdn: cdn }\n    steer_file: names.txt\n    templates: { \"*.apps\": app }\n    acme: [www]\n    updates:\n      - { tsig: fra.key, site: fra, names: [www], networks: [192.0.2.0/24] }\n      - { tsig: acme.key, acme: on }\n","counted.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\n","names.txt":"listed web\nnew near\nmoved web\n","shop.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\nnote TXT \"second revision\"\n"}}
  state-ns1/history/configurations/be902b99c050.gz: |-
    [["{{folder}}/shop/ns1.yaml",489],["{{folder}}/shop/services.yaml",1092],["{{folder}}/shop/geofeed.csv",19],["{{folder}}/shop/ns1.yaml*revision",1704]]
    listen: ["127.0.0.1:31137"]
    state_dir: ../state-ns1
    revisions: on
    include: [services.yaml]
    geo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }
    sources: { grace: 1h }
    health:
      stores: ["redis://127.0.0.1:31136"]
      namespace: shop
      vantage: fra
      name: ns1
      control: []
      keys: keys/fleet.yaml
      signing_key: keys/server-fra-ns1.pem
    control: { listen: "127.0.0.1:31138", tokens: tokens.yaml }
    server: { udp_threads: 1, stop_delay: 0s, resolvers: ["127.0.0.1:31141"] }
    sites:
      fra: { country: DE, capacity: 400000 }
      iad: { country: US, capacity: 400000 }
      sin: { country: SG, capacity: 400000 }
    services:
      web:
        policy: all
        ttl: 1s
        pools:
          fra:
            endpoints: [192.0.2.10]
            sources:
              plain: { file: scratch/plain.txt }
              sd: { file: scratch/targets.json, labels: { job: web } }
          iad: { endpoints: [198.51.100.10], sources: { consul: { srv: _web._tcp.cdn.example } } }
          sin: [203.0.113.10, 203.0.113.11]
      near: { policy: nearest, ttl: 1s, pools: { fra: [192.0.2.40], iad: [198.51.100.40], sin: [203.0.113.40] } }
      app: { policy: all, ttl: 1s, pools: { fra: [192.0.2.50], iad: [] } }
      cdn: { policy: all, ttl: 1s, pools: { fra: [{ alias: edge.cdn.example }] } }
    zones:
      counted.example: { records: counted.zone }
      shop.example:
        records: shop.zone
        steer: { www: web, near: near, cdn: cdn }
        steer_file: names.txt
        templates: { "*.apps": app }
        acme: [www]
        updates:
          - { tsig: fra.key, site: fra, names: [www], networks: [192.0.2.0/24] }
          - { tsig: acme.key, acme: on }
    10.40.0.0/16,US,,,
    {"files":{"windrose.yaml":"include: [services.yaml]\ngeo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }\nguarantees:\n  - { service: near, survives: 1 }\n  - { service: near, served_by: [fra, iad, sin] }\n  - { service: near, clients: \"country:DE\", within: 20000km, lost: 1 }\n","services.yaml":"sites:\n  fra: { country: DE, capacity: 400000 }\n  iad: { country: US, capacity: 400000 }\n  sin: { country: SG, capacity: 400000 }\nservices:\n  web:\n    policy: all\n    ttl: 1s\n    pools:\n      fra:\n        endpoints: [192.0.2.10]\n        sources:\n          plain: { file: scratch/plain.txt }\n          sd: { file: scratch/targets.json, labels: { job: web } }\n      iad: { endpoints: [198.51.100.10], sources: { consul: { srv: _web._tcp.cdn.example } } }\n      sin: [203.0.113.10, 203.0.113.11]\n  near: { policy: nearest, ttl: 1s, pools: { fra: [192.0.2.40], iad: [198.51.100.40], sin: [203.0.113.40] } }\n  app: { policy: all, ttl: 1s, pools: { fra: [192.0.2.50], iad: [] } }\n  cdn: { policy: all, ttl: 1s, pools: { fra: [{ alias: edge.cdn.example }] } }\nzones:\n  counted.example: { records: counted.zone }\n  shop.example:\n    records: shop.zone\n    steer: { www: web, near: near, cdn: cdn }\n    steer_file: names.txt\n    templates: { \"*.apps\": app }\n    acme: [www]\n    updates:\n      - { tsig: fra.key, site: fra, names: [www], networks: [192.0.2.0/24] }\n      - { tsig: acme.key, acme: on }\n","counted.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\n","names.txt":"listed web\nnew near\nmoved web\n","shop.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\nnote TXT \"third revision\"\n"}}
  state-ns1/history/sources/2026-12-26.jsonl: |
    {"kind":"source","at":1798285403781,"service":"web","site":"iad","source":"srv:consul","by":"_web._tcp.cdn.example.","added":["198.51.100.33"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798285403945,"service":"web","site":"fra","source":"file:plain","by":"scratch/plain.txt of 2026-12-26T11:42:48.518Z","added":["192.0.2.31"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798285403977,"service":"web","site":"fra","source":"file:sd","by":"scratch/targets.json job=web of 2026-12-26T11:42:48.519Z","added":["192.0.2.32"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798285643227,"service":"web","site":"fra","source":"asg","by":"asg","added":["192.0.2.21","192.0.2.22"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798285643413,"service":"web","site":"fra","source":"gone","by":"admin","added":["192.0.2.29"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798285643594,"service":"web","site":"iad","source":"shrunk","by":"admin","added":["198.51.100.26"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798285643896,"service":"cart.apps.shop.example","site":"iad","source":"cluster","by":"admin","added":["198.51.100.23"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798285647234,"service":"web","site":"iad","source":"endpoint:198.51.100.24","by":"root","added":["198.51.100.24"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798285647691,"service":"web","site":"fra","source":"update:fra","by":"update:fra","added":["192.0.2.25"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798285669394,"service":"web","site":"fra","source":"gone","by":"admin","added":[],"removed":[["192.0.2.29",1]],"reweighted":[]}
  state-ns1/migrated.json: |
    21794fdbca723ddf5f769ec6fce781c986898617289e63ea41c5c9c0a197c543
    {"format":1,"done":["redis://127.0.0.1:31136 shop"]}
  state-ns1/revision.json: |
    4f307497897aa6f6f0c501dc068ec49414819f12be195a009ba7f0af090d6394
    {"format":1,"files":{"counted.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\n","names.txt":"listed web\nnew near\nmoved web\n","services.yaml":"sites:\n  fra: { country: DE, capacity: 400000 }\n  iad: { country: US, capacity: 400000 }\n  sin: { country: SG, capacity: 400000 }\nservices:\n  web:\n    policy: all\n    ttl: 1s\n    pools:\n      fra:\n        endpoints: [192.0.2.10]\n        sources:\n          plain: { file: scratch/plain.txt }\n          sd: { file: scratch/targets.json, labels: { job: web } }\n      iad: { endpoints: [198.51.100.10], sources: { consul: { srv: _web._tcp.cdn.example } } }\n      sin: [203.0.113.10, 203.0.113.11]\n  near: { policy: nearest, ttl: 1s, pools: { fra: [192.0.2.40], iad: [198.51.100.40], sin: [203.0.113.40] } }\n  app: { policy: all, ttl: 1s, pools: { fra: [192.0.2.50], iad: [] } }\n  cdn: { policy: all, ttl: 1s, pools: { fra: [{ alias: edge.cdn.example }] } }\nzones:\n  counted.example: { records: counted.zone }\n  shop.example:\n    records: shop.zone\n    steer: { www: web, near: near, cdn: cdn }\n    steer_file: names.txt\n    templates: { \"*.apps\": app }\n    acme: [www]\n    updates:\n      - { tsig: fra.key, site: fra, names: [www], networks: [192.0.2.0/24] }\n      - { tsig: acme.key, acme: on }\n","shop.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\nnote TXT \"second revision\"\n","windrose.yaml":"include: [services.yaml]\ngeo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }\nguarantees:\n  - { service: near, survives: 1 }\n  - { service: near, served_by: [fra, iad, sin] }\n  - { service: near, clients: \"country:DE\", within: 20000km, lost: 1 }\n"}}
  state-ns1/rollouts.json: |
    abcf38dce8a6da93dae1c32403e8d79bfd46f691ea4491d7a44fbd7ed4a01849
    {"format":1,"ledger":[{"author":"root","reason":"back","plan":"Back to the revision of rollout ec6fce2884.","kind":"rollback","content":"3e56d041bb275f369d3b80483ad219f7ee40199db0931062ed17464f66322076","id":"e8eeba3e01","first":"fra/ns1","at":1798285620219,"parent":"d63d7f673a","generation":4,"agreed":["fra/ns1","iad/ns2"],"doneAt":1798285642703},{"author":"root","reason":"third","plan":"Plan: 1 name removed; no clients move between sites.\n- _acme-challenge.www.shop.example. is no longer steered (was null)\n~ note.shop.example. TXT 3600 \"second revision\" -> 3600 \"third revision\"","kind":"apply","content":"eea698072fc5ddb3de7c1806dc4d8388f72bc57e749107ec38f319bb6a09aaa7","id":"d63d7f673a","first":"fra/ns1","at":1798285588112,"parent":"ec6fce2884","generation":3,"agreed":["fra/ns1","iad/ns2"],"doneAt":1798285607836},{"author":"root","reason":"second","plan":"Plan: 1 name removed; no clients move between sites.\n- _acme-challenge.www.shop.example. is no longer steered (was null)\n~ note.shop.example. TXT 3600 \"first revision\" -> 3600 \"second revision\"","kind":"apply","content":"3e56d041bb275f369d3b80483ad219f7ee40199db0931062ed17464f66322076","id":"ec6fce2884","first":"fra/ns1","at":1798285560423,"parent":"fbd9ad795d","generation":2,"agreed":["fra/ns1","iad/ns2"],"doneAt":1798285571071},{"author":"root","reason":"first","plan":"Plan: 2 names removed; 58.9 % of the clients of near move.\n- old.shop.example. is no longer steered (was near)\n- _acme-challenge.www.shop.example. is no longer steered (was null)\n~ moved.shop.example. is steered by web, was near\n+ new.shop.example. is steered by near\n~ near, then web A: 58.9 % of clients (by population) move\n~ note.shop.example. TXT 3600 \"own file\" -> 3600 \"first revision\"\n+ guarantee \"all clients of near served with up to 1 site down\" added\n+ guarantee \"all clients of near served by fra, iad, sin, whatever fails\" added\n+ guarantee \"country:DE of near served within 20000 km with up to 1 site down\" added","kind":"apply","content":"dd627e9cab4b240302b3b4d67aa9d0106d5fdf49f8b4c102e93f0ebdc27f79ab","id":"fbd9ad795d","first":"fra/ns1","at":1798285467912,"parent":null,"generation":1,"agreed":["fra/ns1","iad/ns2"],"doneAt":1798285503363}]}
  state-ns1/rollouts/3e56d041bb275f369d3b80483ad219f7ee40199db0931062ed17464f66322076.json.gz: '{"files":{"counted.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\n","names.txt":"listed web\nnew near\nmoved web\n","services.yaml":"sites:\n  fra: { country: DE, capacity: 400000 }\n  iad: { country: US, capacity: 400000 }\n  sin: { country: SG, capacity: 400000 }\nservices:\n  web:\n    policy: all\n    ttl: 1s\n    pools:\n      fra:\n        endpoints: [192.0.2.10]\n        sources:\n          plain: { file: scratch/plain.txt }\n          sd: { file: scratch/targets.json, labels: { job: web } }\n      iad: { endpoints: [198.51.100.10], sources: { consul: { srv: _web._tcp.cdn.example } } }\n      sin: [203.0.113.10, 203.0.113.11]\n  near: { policy: nearest, ttl: 1s, pools: { fra: [192.0.2.40], iad: [198.51.100.40], sin: [203.0.113.40] } }\n  app: { policy: all, ttl: 1s, pools: { fra: [192.0.2.50], iad: [] } }\n  cdn: { policy: all, ttl: 1s, pools: { fra: [{ alias: edge.cdn.example }] } }\nzones:\n  counted.example: { records: counted.zone }\n  shop.example:\n    records: shop.zone\n    steer: { www: web, near: near, cdn: cdn }\n    steer_file: names.txt\n    templates: { \"*.apps\": app }\n    acme: [www]\n    updates:\n      - { tsig: fra.key, site: fra, names: [www], networks: [192.0.2.0/24] }\n      - { tsig: acme.key, acme: on }\n","shop.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\nnote TXT \"second revision\"\n","windrose.yaml":"include: [services.yaml]\ngeo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }\nguarantees:\n  - { service: near, survives: 1 }\n  - { service: near, served_by: [fra, iad, sin] }\n  - { service: near, clients: \"country:DE\", within: 20000km, lost: 1 }\n"}}'
  state-ns1/rollouts/dd627e9cab4b240302b3b4d67aa9d0106d5fdf49f8b4c102e93f0ebdc27f79ab.json.gz: '{"files":{"counted.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\n","names.txt":"listed web\nnew near\nmoved web\n","services.yaml":"sites:\n  fra: { country: DE, capacity: 400000 }\n  iad: { country: US, capacity: 400000 }\n  sin: { country: SG, capacity: 400000 }\nservices:\n  web:\n    policy: all\n    ttl: 1s\n    pools:\n      fra:\n        endpoints: [192.0.2.10]\n        sources:\n          plain: { file: scratch/plain.txt }\n          sd: { file: scratch/targets.json, labels: { job: web } }\n      iad: { endpoints: [198.51.100.10], sources: { consul: { srv: _web._tcp.cdn.example } } }\n      sin: [203.0.113.10, 203.0.113.11]\n  near: { policy: nearest, ttl: 1s, pools: { fra: [192.0.2.40], iad: [198.51.100.40], sin: [203.0.113.40] } }\n  app: { policy: all, ttl: 1s, pools: { fra: [192.0.2.50], iad: [] } }\n  cdn: { policy: all, ttl: 1s, pools: { fra: [{ alias: edge.cdn.example }] } }\nzones:\n  counted.example: { records: counted.zone }\n  shop.example:\n    records: shop.zone\n    steer: { www: web, near: near, cdn: cdn }\n    steer_file: names.txt\n    templates: { \"*.apps\": app }\n    acme: [www]\n    updates:\n      - { tsig: fra.key, site: fra, names: [www], networks: [192.0.2.0/24] }\n      - { tsig: acme.key, acme: on }\n","shop.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\nnote TXT \"first revision\"\n","windrose.yaml":"include: [services.yaml]\ngeo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }\nguarantees:\n  - { service: near, survives: 1 }\n  - { service: near, served_by: [fra, iad, sin] }\n  - { service: near, clients: \"country:DE\", within: 20000km, lost: 1 }\n"}}'
  state-ns1/rollouts/eea698072fc5ddb3de7c1806dc4d8388f72bc57e749107ec38f319bb6a09aaa7.json.gz: '{"files":{"counted.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\n","names.txt":"listed web\nnew near\nmoved web\n","services.yaml":"sites:\n  fra: { country: DE, capacity: 400000 }\n  iad: { country: US, capacity: 400000 }\n  sin: { country: SG, capacity: 400000 }\nservices:\n  web:\n    policy: all\n    ttl: 1s\n    pools:\n      fra:\n        endpoints: [192.0.2.10]\n        sources:\n          plain: { file: scratch/plain.txt }\n          sd: { file: scratch/targets.json, labels: { job: web } }\n      iad: { endpoints: [198.51.100.10], sources: { consul: { srv: _web._tcp.cdn.example } } }\n      sin: [203.0.113.10, 203.0.113.11]\n  near: { policy: nearest, ttl: 1s, pools: { fra: [192.0.2.40], iad: [198.51.100.40], sin: [203.0.113.40] } }\n  app: { policy: all, ttl: 1s, pools: { fra: [192.0.2.50], iad: [] } }\n  cdn: { policy: all, ttl: 1s, pools: { fra: [{ alias: edge.cdn.example }] } }\nzones:\n  counted.example: { records: counted.zone }\n  shop.example:\n    records: shop.zone\n    steer: { www: web, near: near, cdn: cdn }\n    steer_file: names.txt\n    templates: { \"*.apps\": app }\n    acme: [www]\n    updates:\n      - { tsig: fra.key, site: fra, names: [www], networks: [192.0.2.0/24] }\n      - { tsig: acme.key, acme: on }\n","shop.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\nnote TXT \"third revision\"\n","windrose.yaml":"include: [services.yaml]\ngeo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }\nguarantees:\n  - { service: near, survives: 1 }\n  - { service: near, served_by: [fra, iad, sin] }\n  - { service: near, clients: \"country:DE\", within: 20000km, lost: 1 }\n"}}'
  state-ns1/sources.jsonl: |
    {"service":"web","site":"iad","source":"srv:consul","endpoints":[{"address":"198.51.100.33","weight":5}],"at":1798285403644,"server":"fra/ns1","author":"_web._tcp.cdn.example.","staleAt":1798285703644}
    {"service":"web","site":"fra","source":"file:plain","endpoints":[{"address":"192.0.2.31","weight":4}],"at":1798285403856,"server":"fra/ns1","author":"scratch/plain.txt of 2026-12-26T11:42:48.518Z","staleAt":1798285703856}
    {"service":"web","site":"fra","source":"file:sd","endpoints":[{"address":"192.0.2.32"}],"at":1798285403945,"server":"fra/ns1","author":"scratch/targets.json job=web of 2026-12-26T11:42:48.519Z","staleAt":1798285703945}
    {"service":"web","site":"iad","source":"srv:consul","endpoints":[{"address":"198.51.100.33","weight":5}],"at":1798285523670,"server":"fra/ns1","author":"_web._tcp.cdn.example.","staleAt":1798285823670}
    {"service":"web","site":"fra","source":"file:plain","endpoints":[{"address":"192.0.2.31","weight":4}],"at":1798285523931,"server":"fra/ns1","author":"scratch/plain.txt of 2026-12-26T11:42:48.518Z","staleAt":1798285823931}
    {"service":"web","site":"fra","source":"file:sd","endpoints":[{"address":"192.0.2.32"}],"at":1798285523975,"server":"fra/ns1","author":"scratch/targets.json job=web of 2026-12-26T11:42:48.519Z","staleAt":1798285823975}
    {"service":"web","site":"fra","source":"asg","endpoints":[{"address":"192.0.2.21"},{"address":"192.0.2.22","weight":7}],"at":1798285643214,"server":"fra/ns1","author":"asg"}
    {"service":"web","site":"fra","source":"gone","endpoints":[{"address":"192.0.2.29"}],"at":1798285643347,"server":"fra/ns1","author":"admin"}
    {"service":"web","site":"iad","source":"shrunk","endpoints":[{"address":"198.51.100.26"}],"at":1798285643573,"server":"fra/ns1","author":"admin"}
    {"service":"web","site":"iad","source":"shrunk","endpoints":[{"address":"198.51.100.26","heldUntil":1798289243692}],"at":1798285643692,"server":"fra/ns1","author":"admin"}
    {"service":"cart.apps.shop.example","site":"iad","source":"cluster","endpoints":[{"address":"198.51.100.23"}],"at":1798285643877,"server":"fra/ns1","author":"admin"}
    {"service":"*","site":"iad","source":"cluster","endpoints":[],"at":1798285643877,"server":"fra/ns1","author":"admin","staleAt":1824205643877}
    {"service":"web","site":"iad","source":"srv:consul","endpoints":[{"address":"198.51.100.33","weight":5}],"at":1798285644010,"server":"fra/ns1","author":"_web._tcp.cdn.example.","staleAt":1798285944010}
    {"service":"web","site":"fra","source":"file:plain","endpoints":[{"address":"192.0.2.31","weight":4}],"at":1798285644034,"server":"fra/ns1","author":"scratch/plain.txt of 2026-12-26T11:42:48.518Z","staleAt":1798285944034}
    {"service":"web","site":"fra","source":"file:sd","endpoints":[{"address":"192.0.2.32"}],"at":1798285644064,"server":"fra/ns1","author":"scratch/targets.json job=web of 2026-12-26T11:42:48.519Z","staleAt":1798285944064}
    {"service":"web","site":"iad","source":"endpoint:198.51.100.24","endpoints":[{"address":"198.51.100.24","weight":2}],"at":1798285647145,"server":"fra/ns1","author":"root","expiresAt":1824205647145}
    {"service":"web","site":"fra","source":"update:fra","endpoints":[{"address":"192.0.2.25"}],"at":1798285647637,"server":"fra/ns1","author":"update:fra"}
    {"service":"web","site":"fra","source":"gone","endpoints":[],"at":1798285669364,"server":"fra/ns1","author":"admin"}
  state-ns1/state.json: |
    093b2bfd29ab6378088a6e4357ffe4723af8a3bdb03156d43272fa176ebdbb1c
    {"format":1,"verdicts":{"":{"web/fra/192.0.2.10":[1,316542,0,604800000,0,0],"web/iad/198.51.100.10":[1,316542,0,604800000,0,0],"web/sin/203.0.113.10":[1,316542,0,604800000,0,0],"web/sin/203.0.113.11":[1,316542,0,604800000,0,0],"near/fra/192.0.2.40":[1,316542,0,604800000,0,0],"near/iad/198.51.100.40":[1,316542,0,604800000,0,0],"near/sin/203.0.113.40":[1,316542,0,604800000,0,0],"app/fra/192.0.2.50":[1,316542,0,604800000,0,0],"cdn/fra/edge.cdn.example.":[1,316542,0,604800000,0,0],"cdn/fra/edge.cdn.example./192.0.2.61":[1,314154,0,604800000,0,0],"cdn/fra/edge.cdn.example./192.0.2.62":[1,314154,0,604800000,0,0],"web/iad/198.51.100.33":[1,311938,0,604800000,0,0],"web/fra/192.0.2.31":[1,311938,0,604800000,0,0],"web/fra/192.0.2.32":[1,311938,0,604800000,0,0],"web/fra/192.0.2.21":[1,71572,0,604800000,0,0],"web/fra/192.0.2.22":[1,71572,0,604800000,0,0],"web/iad/198.51.100.26":[1,70941,0,604800000,0,0],"web/iad/198.51.100.24":[1,68926,0,604800000,0,0],"web/fra/192.0.2.25":[1,66881,0,604800000,0,0],"cart.apps.shop.example/fra/192.0.2.50":[1,50492,0,604800000,0,0],"cart.apps.shop.example/iad/198.51.100.23":[1,50492,0,604800000,0,0]}},"overrides":{"made":[{"id":"334428712a","target":{"kind":"site","site":"sin"},"action":"drain","drill":true,"reason":"cleared","author":"admin","createdAt":1798285666999,"expiresAt":1798289266999},{"id":"2626d61e5e","target":{"kind":"site","site":"sin"},"action":"drain","drill":true,"reason":"running","author":"admin","createdAt":1798285678994,"expiresAt":1798372078994},{"id":"alert-1ba389a2b35f-mjuohs00-1","target":{"kind":"endpoint","service":"web","site":"sin","endpoint":"203.0.113.10"},"action":"drain","reason":"alert Disk: disk full","author":"pager","createdAt":1798285692189,"expiresAt":1798890492189},{"id":"alert-91367d4550b6-mjuohs00-1","target":{"kind":"pool","service":"near","site":"sin"},"action":"drain","reason":"alert Errors","author":"pager","createdAt":1798285692189,"expiresAt":1798890492189},{"id":"alert-de84b42eea2b-mjuohs00-1","target":{"kind":"pool","service":"near","site":"sin"},"action":"drain","reason":"alert Slow","author":"pager","createdAt":1798285692189,"expiresAt":1798890492189}],"cleared":[{"id":"334428712a","by":"root","at":1798285668956}],"partial":[{"id":"311450e94b","target":{"kind":"pool","service":"near","site":"fra"},"action":"drain","percent":25,"reason":"quarter","author":"alice","createdAt":1798285682053},{"id":"66fe929820","target":{"kind":"site","site":"iad"},"action":"drain","percent":10,"reason":"tenth","author":"alice","createdAt":1798285689377,"startsAt":7195046400000,"expiresAt":7195060800000}]},"challenges":{"made":[{"id":"075d815a5c1e8bb8","name":"_acme-challenge.www.shop.example.","value":"updated","author":"update:acme","createdAt":1798285647792,"expiresAt":1798289247792}],"cleared":[]},"revoked":{"made":[{"id":"e9b53d0a68240262","sha256":"e326f00d85283339f675af338c47a3851350e31d2f87d96c090bc96efbb2daec","createdAt":1798285695655},{"id":"f30c0aa1cd661825","sha256":"496c17b3a827d61df2812821b20c592069c8032c2ad6186a55fe7fc654a7d8e8","createdAt":1798285697730}],"cleared":[]},"pushes":{},"shares":{"sites":{"fra":{"isUp":true,"mean":{"fixed":0,"own":0,"taken":0,"gone":0,"keeps":1,"takes":1},"reported":{"ageMs":0,"sent":0,"sentLong":0,"countedMs":0,"problem":"no load reported yet"},"most":320000,"keeps":1,"takes":1},"iad":{"isUp":true,"mean":{"fixed":0,"own":0,"taken":0,"gone":0,"keeps":1,"takes":1},"reported":{"ageMs":0,"sent":0,"sentLong":0,"countedMs":0,"problem":"no load reported yet"},"most":320000,"keeps":1,"takes":1},"sin":{"isUp":false,"mean":{"fixed":0,"own":0,"taken":0,"gone":0,"keeps":1,"takes":1},"reported":{"ageMs":0,"sent":0,"sentLong":0,"countedMs":0,"problem":"no load reported yet"},"most":320000,"keeps":1,"takes":1}},"sought":0},"exchange":{"start":1798285379742.369,"entries":{"server:iad/ns2":"{\"format\":1,\"life\":1798285379856,\"beat\":187,\"start\":1798285379856.112,\"parts\":{\"overrides\":7,\"challenges\":2,\"pushes\":1,\"checks\":1,\"detail\":1,\"page\":1},\"more\":{\"revoked\":3,\"listsa\":5,\"listsb\":4,\"listsc\":1,\"listsd\":1,\"listse\":1,\"listsf\":1,\"revisions\":8,\"rollouts\":13,\"traffic\":1},\"body\":{\"cut\":false,\"words\":{\"e3b0c44298fc1c14\":\"\"},\"version\":\"0.2.0\",\"commit\":\"3ca5e60c8216\",\"time\":1798285710000,\"revision\":\"8ea4143abd30\",\"digest\":\"af5fb3b14d94\",\"digestAt\":1798285679114,\"sources\":\"16nhrnj,,,,b8ef92,,,,,,,,,,,\",\"lived\":315080,\"queries\":{\"answered\":0.03240001381365518,\"lost\":0},\"load\":{\"fra\":{\"fixed\":0,\"own\":0,\"taken\":0,\"gone\":0},\"iad\":{\"fixed\":0,\"own\":0,\"taken\":0,\"gone\":0},\"sin\":{\"fixed\":0,\"own\":0,\"taken\":0,\"gone\":0}},\"steady\":315080}}\nt311NF2JDZ9msQMBhVSUNV8mtsr3eGxL89sqCg3Dz0xWp2JJ7WtXCZLDLzb+uOAja8Z4NPRecXUGG55MOeYkDw=="}}}
  state-ns1/token: |
    2pkDSekVJGqRUa944H14RshYe57NkZlxLWnNIrDST40
  state-ns1/traffic.json: |
    e4d8d97ca2b444b3411fcc9e21d741932e9991daffd276bf600bda6284d0bc80
    {"format":1,"at":1798285714652,"firstAt":1798285650027,"ledger":{"hour":{"series":[[1798285620000,{"queries":[["",1]],"sites":[["fra",1]]}],[1798285680000,{"queries":[["",1]]}]],"lists":[[1798285500000,{"queries":[["",2]],"services":[["cdn",1]],"zones":[["counted.example.",1],["shop.example.",1]],"types":[["A",2]],"rcodes":[["NOERROR",2]],"names":[["cdn.shop.example.",1],["ns1.counted.example.",1]],"countries":[["",2]],"resolversWithoutSubnet":[["127.0.0.1",2]]}]]},"day":{"series":[[1798285500000,{"queries":[["",2]],"sites":[["fra",1]]}]],"lists":[[1798282800000,{"queries":[["",2]],"services":[["cdn",1]],"zones":[["counted.example.",1],["shop.example.",1]],"types":[["A",2]],"rcodes":[["NOERROR",2]],"names":[["cdn.shop.example.",1],["ns1.counted.example.",1]],"countries":[["",2]],"resolversWithoutSubnet":[["127.0.0.1",2]]}]]},"week":{"series":[[1798282800000,{"queries":[["",2]],"sites":[["fra",1]]}]],"lists":[[1798243200000,{"queries":[["",2]],"services":[["cdn",1]],"zones":[["counted.example.",1],["shop.example.",1]],"types":[["A",2]],"rcodes":[["NOERROR",2]],"names":[["cdn.shop.example.",1],["ns1.counted.example.",1]],"countries":[["",2]],"resolversWithoutSubnet":[["127.0.0.1",2]]}]]}},"classes":[{"service":"cdn","map":"none","classes":[[0,0.98]]}],"others":[["iad/ns2",{"at":1798285710754,"firstAt":1798285695444,"spans":{"hour":{"series":[[1798285680000,{"queries":[["",2]]}]],"since":1798285500000,"lists":{"queries":[["",2]],"zones":[["counted.example.",2]],"types":[["A",1],["TXT",1]],"rcodes":[["NOERROR",2]],"names":[["ns1.counted.example.",2]],"countries":[["",2]],"resolversWithoutSubnet":[["127.0.0.1",2]]}},"day":{"series":[[1798285500000,{"queries":[["",2]]}]],"since":1798282800000,"lists":{"queries":[["",2]],"zones":[["counted.example.",2]],"types":[["A",1],["TXT",1]],"rcodes":[["NOERROR",2]],"names":[["ns1.counted.example.",2]],"countries":[["",2]],"resolversWithoutSubnet":[["127.0.0.1",2]]}},"week":{"series":[[1798282800000,{"queries":[["",2]]}]],"since":1798243200000,"lists":{"queries":[["",2]],"zones":[["counted.example.",2]],"types":[["A",1],["TXT",1]],"rcodes":[["NOERROR",2]],"names":[["ns1.counted.example.",2]],"countries":[["",2]],"resolversWithoutSubnet":[["127.0.0.1",2]]}}},"classes":[]}]]}
  state-ns2/access.json: |
    {{checksum}}
    {"format":1,"tokens":{"file":"{{folder}}/shop/tokens-ns2.yaml","names":{"4aa53bb4cb135917bd81cf9c1ffc532cf5e88cbba92358794b9e3e13d3562d6d":"admin","00877996713c041a259e3cd7753010c70c6ee293861662fa05f3b5a9fb9d6624":"asg","7d66eea69cdb2d8fcd8cf439e81d29a1e26db3e09b901666a0c686794de8cbd1":"pager","2f823ceb8041d339b2bf5fd501fd50b8e55fe3a918c1065f5fa7e9b7b6ddf2a8":"expiring","70872ccde1a4f06e516d48b307adcec3e36d6b45832c9f3b94e2c47e496dcf0f":"expired","496c17b3a827d61df2812821b20c592069c8032c2ad6186a55fe7fc654a7d8e8":"returned","a791319889a93ee00b962a76e775e0b5f48e8d0624831f3aed5dca070eb27532":"retired"},"revocations":{"e326f00d85283339f675af338c47a3851350e31d2f87d96c090bc96efbb2daec":"e9b53d0a68240262"}},"signOuts":{}}
  state-ns2/aliases.json: |
    574bcc731a062ce6d5e418d2c29dfb9c7cadb2541fec373383d2cceda72408f6
    {"format":1,"aliases":[{"key":"\u0004edge\u0003cdn\u0007example\u0000","addresses":["192.0.2.61","192.0.2.62"],"ttl":3600,"resolvedAt":1798285401176}]}
  state-ns2/history/2026-12-26.jsonl: |
    {"kind":"configuration","at":1798285399572,"server":"iad/ns2","by":"start","revision":"42bfeff9e8bd","changes":[],"error":null}
    {"kind":"served","at":1798285399572,"revision":"42bfeff9e8bd"}
    {"kind":"shares","at":1798285409585,"shares":[]}
    {"kind":"configuration","at":1798285479632,"server":"fra/ns1","by":"","revision":"174e89a711c1","changes":[],"error":null}
    {"kind":"configuration","at":1798285503329,"server":"iad/ns2","by":"root","revision":"174e89a711c1","changes":["{{folder}}/shop/ns2.yaml changed","{{folder}}/shop/services.yaml changed","{{folder}}/shop/counted.zone changed","{{folder}}/shop/names.txt changed","{{folder}}/shop/shop.zone changed"],"error":null}
    {"kind":"served","at":1798285503329,"revision":"174e89a711c1"}
    {"kind":"load","at":1798285200000,"answers":{"fra":0,"iad":0,"sin":0},"load":{"fra":0,"iad":0,"sin":0}}
    {"kind":"configuration","at":1798285569919,"server":"fra/ns1","by":"","revision":"8ea4143abd30","changes":[],"error":null}
    {"kind":"configuration","at":1798285571070,"server":"iad/ns2","by":"root","revision":"8ea4143abd30","changes":["{{folder}}/shop/shop.zone changed"],"error":null}
    {"kind":"served","at":1798285571070,"revision":"8ea4143abd30"}
    {"kind":"configuration","at":1798285599931,"server":"fra/ns1","by":"","revision":"be902b99c050","changes":[],"error":null}
    {"kind":"configuration","at":1798285607824,"server":"iad/ns2","by":"root","revision":"be902b99c050","changes":["{{folder}}/shop/shop.zone changed"],"error":null}
    {"kind":"served","at":1798285607824,"revision":"be902b99c050"}
    {"kind":"configuration","at":1798285629958,"server":"fra/ns1","by":"","revision":"8ea4143abd30","changes":[],"error":null}
    {"kind":"configuration","at":1798285642694,"server":"iad/ns2","by":"root","revision":"8ea4143abd30","changes":["{{folder}}/shop/shop.zone changed"],"error":null}
    {"kind":"served","at":1798285642694,"revision":"8ea4143abd30"}
    {"kind":"problem","at":1798285649979,"action":"began","level":"warn","subject":"web/iad/shrunk","message":"source shrunk of web/iad suddenly lists less than half as many endpoints; keeping 1 healthy ones for 60 min"}
    {"kind":"override","at":1798285666999,"override":{"id":"334428712a","target":{"kind":"site","site":"sin"},"action":"drain","drill":true,"reason":"cleared","author":"admin","createdAt":1798285666999,"expiresAt":1798289266999}}
    {"kind":"clearing","at":1798285668956,"clearing":{"id":"334428712a","by":"root","at":1798285668956}}
    {"kind":"override","at":1798285678994,"override":{"id":"2626d61e5e","target":{"kind":"site","site":"sin"},"action":"drain","drill":true,"reason":"running","author":"admin","createdAt":1798285678994,"expiresAt":1798372078994}}
    {"kind":"override","at":1798285682053,"override":{"id":"311450e94b","target":{"kind":"pool","service":"near","site":"fra"},"action":"drain","percent":25,"reason":"quarter","author":"alice","createdAt":1798285682053}}
    {"kind":"override","at":1798285689377,"override":{"id":"66fe929820","target":{"kind":"site","site":"iad"},"action":"drain","percent":10,"reason":"tenth","author":"alice","createdAt":1798285689377,"startsAt":7195046400000,"expiresAt":7195060800000}}
    {"kind":"override","at":1798285692189,"override":{"id":"alert-1ba389a2b35f-mjuohs00-1","target":{"kind":"endpoint","service":"web","site":"sin","endpoint":"203.0.113.10"},"action":"drain","reason":"alert Disk: disk full","author":"pager","createdAt":1798285692189,"expiresAt":1798890492189}}
    {"kind":"override","at":1798285692189,"override":{"id":"alert-91367d4550b6-mjuohs00-1","target":{"kind":"pool","service":"near","site":"sin"},"action":"drain","reason":"alert Errors","author":"pager","createdAt":1798285692189,"expiresAt":1798890492189}}
    {"kind":"override","at":1798285692189,"override":{"id":"alert-de84b42eea2b-mjuohs00-1","target":{"kind":"pool","service":"near","site":"sin"},"action":"drain","reason":"alert Slow","author":"pager","createdAt":1798285692189,"expiresAt":1798890492189}}
  state-ns2/history/configurations/174e89a711c1.gz: |-
    [["{{folder}}/shop/ns2.yaml",493],["{{folder}}/shop/services.yaml",1092],["{{folder}}/shop/geofeed.csv",19],["{{folder}}/shop/ns2.yaml*revision",1704]]
    listen: ["127.0.0.1:31143"]
    state_dir: ../state-ns2
    revisions: on
    include: [services.yaml]
    geo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }
    sources: { grace: 1h }
    health:
      stores: ["redis://127.0.0.1:31136"]
      namespace: shop
      vantage: iad
      name: ns2
      control: []
      keys: keys/fleet.yaml
      signing_key: keys/server-iad-ns2.pem
    control: { listen: "127.0.0.1:31144", tokens: tokens-ns2.yaml }
    server: { udp_threads: 1, stop_delay: 0s, resolvers: ["127.0.0.1:31141"] }
    sites:
      fra: { country: DE, capacity: 400000 }
      iad: { country: US, capacity: 400000 }
      sin: { country: SG, capacity: 400000 }
    services:
      web:
        policy: all
        ttl: 1s
        pools:
          fra:
            endpoints: [192.0.2.10]
            sources:
              plain: { file: scratch/plain.txt }
              sd: { file: scratch/targets.json, labels: { job: web } }
          iad: { endpoints: [198.51.100.10], sources: { consul: { srv: _web._tcp.cdn.example } } }
          sin: [203.0.113.10, 203.0.113.11]
      near: { policy: nearest, ttl: 1s, pools: { fra: [192.0.2.40], iad: [198.51.100.40], sin: [203.0.113.40] } }
      app: { policy: all, ttl: 1s, pools: { fra: [192.0.2.50], iad: [] } }
      cdn: { policy: all, ttl: 1s, pools: { fra: [{ alias: edge.cdn.example }] } }
    zones:
      counted.example: { records: counted.zone }
      shop.example:
        records: shop.zone
        steer: { www: web, near: near, cdn: cdn }
        steer_file: names.txt
        templates: { "*.apps": app }
        acme: [www]
        updates:
          - { tsig: fra.key, site: fra, names: [www], networks: [192.0.2.0/24] }
          - { tsig: acme.key, acme: on }
    10.40.0.0/16,US,,,
    {"files":{"counted.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\n","names.txt":"listed web\nnew near\nmoved web\n","services.yaml":"sites:\n  fra: { country: DE, capacity: 400000 }\n  iad: { country: US, capacity: 400000 }\n  sin: { country: SG, capacity: 400000 }\nservices:\n  web:\n    policy: all\n    ttl: 1s\n    pools:\n      fra:\n        endpoints: [192.0.2.10]\n        sources:\n          plain: { file: scratch/plain.txt }\n          sd: { file: scratch/targets.json, labels: { job: web } }\n      iad: { endpoints: [198.51.100.10], sources: { consul: { srv: _web._tcp.cdn.example } } }\n      sin: [203.0.113.10, 203.0.113.11]\n  near: { policy: nearest, ttl: 1s, pools: { fra: [192.0.2.40], iad: [198.51.100.40], sin: [203.0.113.40] } }\n  app: { policy: all, ttl: 1s, pools: { fra: [192.0.2.50], iad: [] } }\n  cdn: { policy: all, ttl: 1s, pools: { fra: [{ alias: edge.cdn.example }] } }\nzones:\n  counted.example: { records: counted.zone }\n  shop.example:\n    records: shop.zone\n    steer: { www: web, near: near, cdn: cdn }\n    steer_file: names.txt\n    templates: { \"*.apps\": app }\n    acme: [www]\n    updates:\n      - { tsig: fra.key, site: fra, names: [www], networks: [192.0.2.0/24] }\n      - { tsig: acme.key, acme: on }\n","shop.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\nnote TXT \"first revision\"\n","windrose.yaml":"include: [services.yaml]\ngeo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }\nguarantees:\n  - { service: near, survives: 1 }\n  - { service: near, served_by: [fra, iad, sin] }\n  - { service: near, clients: \"country:DE\", within: 20000km, lost: 1 }\n"}}
  state-ns2/history/configurations/42bfeff9e8bd.gz: |
    [["{{folder}}/shop/ns2.yaml",493],["{{folder}}/shop/services.yaml",1092],["{{folder}}/shop/geofeed.csv",19],["{{folder}}/shop/names.txt",31],["{{folder}}/shop/counted.zone",70],["{{folder}}/shop/shop.zone",90]]
    listen: ["127.0.0.1:31143"]
    state_dir: ../state-ns2
    revisions: on
    include: [services.yaml]
    geo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }
    sources: { grace: 1h }
    health:
      stores: ["redis://127.0.0.1:31136"]
      namespace: shop
      vantage: iad
      name: ns2
      control: []
      keys: keys/fleet.yaml
      signing_key: keys/server-iad-ns2.pem
    control: { listen: "127.0.0.1:31144", tokens: tokens-ns2.yaml }
    server: { udp_threads: 1, stop_delay: 0s, resolvers: ["127.0.0.1:31141"] }
    sites:
      fra: { country: DE, capacity: 400000 }
      iad: { country: US, capacity: 400000 }
      sin: { country: SG, capacity: 400000 }
    services:
      web:
        policy: all
        ttl: 1s
        pools:
          fra:
            endpoints: [192.0.2.10]
            sources:
              plain: { file: scratch/plain.txt }
              sd: { file: scratch/targets.json, labels: { job: web } }
          iad: { endpoints: [198.51.100.10], sources: { consul: { srv: _web._tcp.cdn.example } } }
          sin: [203.0.113.10, 203.0.113.11]
      near: { policy: nearest, ttl: 1s, pools: { fra: [192.0.2.40], iad: [198.51.100.40], sin: [203.0.113.40] } }
      app: { policy: all, ttl: 1s, pools: { fra: [192.0.2.50], iad: [] } }
      cdn: { policy: all, ttl: 1s, pools: { fra: [{ alias: edge.cdn.example }] } }
    zones:
      counted.example: { records: counted.zone }
      shop.example:
        records: shop.zone
        steer: { www: web, near: near, cdn: cdn }
        steer_file: names.txt
        templates: { "*.apps": app }
        acme: [www]
        updates:
          - { tsig: fra.key, site: fra, names: [www], networks: [192.0.2.0/24] }
          - { tsig: acme.key, acme: on }
    10.40.0.0/16,US,,,
    listed web
    old near
    moved near
    $TTL 1h
    @ SOA ns1 hostmaster 1 1h 15m 1w 30s
    @ NS ns1
    ns1 A 127.0.0.1
    $TTL 1h
    @ SOA ns1 hostmaster 1 1h 15m 1w 30s
    @ NS ns1
    ns1 A 127.0.0.1
    note TXT "own file"
  state-ns2/history/configurations/8ea4143abd30.gz: |-
    [["{{folder}}/shop/ns2.yaml",493],["{{folder}}/shop/services.yaml",1092],["{{folder}}/shop/geofeed.csv",19],["{{folder}}/shop/ns2.yaml*revision",1705]]
    listen: ["127.0.0.1:31143"]
    state_dir: ../state-ns2
    revisions: on
    include: [services.yaml]
    geo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }
    sources: { grace: 1h }
    health:
      stores: ["redis://127.0.0.1:31136"]
      namespace: shop
      vantage: iad
      name: ns2
      control: []
      keys: keys/fleet.yaml
      signing_key: keys/server-iad-ns2.pem
    control: { listen: "127.0.0.1:31144", tokens: tokens-ns2.yaml }
    server: { udp_threads: 1, stop_delay: 0s, resolvers: ["127.0.0.1:31141"] }
    sites:
      fra: { country: DE, capacity: 400000 }
      iad: { country: US, capacity: 400000 }
      sin: { country: SG, capacity: 400000 }
    services:
      web:
        policy: all
        ttl: 1s
        pools:
          fra:
            endpoints: [192.0.2.10]
            sources:
              plain: { file: scratch/plain.txt }
              sd: { file: scratch/targets.json, labels: { job: web } }
          iad: { endpoints: [198.51.100.10], sources: { consul: { srv: _web._tcp.cdn.example } } }
          sin: [203.0.113.10, 203.0.113.11]
      near: { policy: nearest, ttl: 1s, pools: { fra: [192.0.2.40], iad: [198.51.100.40], sin: [203.0.113.40] } }
      app: { policy: all, ttl: 1s, pools: { fra: [192.0.2.50], iad: [] } }
      cdn: { policy: all, ttl: 1s, pools: { fra: [{ alias: edge.cdn.example }] } }
    zones:
      counted.example: { records: counted.zone }
      shop.example:
        records: shop.zone
        steer: { www: web, near: near, cdn: cdn }
        steer_file: names.txt
        templates: { "*.apps": app }
        acme: [www]
        updates:
          - { tsig: fra.key, site: fra, names: [www], networks: [192.0.2.0/24] }
          - { tsig: acme.key, acme: on }
    10.40.0.0/16,US,,,
    {"files":{"counted.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\n","names.txt":"listed web\nnew near\nmoved web\n","services.yaml":"sites:\n  fra: { country: DE, capacity: 400000 }\n  iad: { country: US, capacity: 400000 }\n  sin: { country: SG, capacity: 400000 }\nservices:\n  web:\n    policy: all\n    ttl: 1s\n    pools:\n      fra:\n        endpoints: [192.0.2.10]\n        sources:\n          plain: { file: scratch/plain.txt }\n          sd: { file: scratch/targets.json, labels: { job: web } }\n      iad: { endpoints: [198.51.100.10], sources: { consul: { srv: _web._tcp.cdn.example } } }\n      sin: [203.0.113.10, 203.0.113.11]\n  near: { policy: nearest, ttl: 1s, pools: { fra: [192.0.2.40], iad: [198.51.100.40], sin: [203.0.113.40] } }\n  app: { policy: all, ttl: 1s, pools: { fra: [192.0.2.50], iad: [] } }\n  cdn: { policy: all, ttl: 1s, pools: { fra: [{ alias: edge.cdn.example }] } }\nzones:\n  counted.example: { records: counted.zone }\n  shop.example:\n    records: shop.zone\n    steer: { www: web, near: near, cdn: cdn }\n    steer_file: names.txt\n    templates: { \"*.apps\": app }\n    acme: [www]\n    updates:\n      - { tsig: fra.key, site: fra, names: [www], networks: [192.0.2.0/24] }\n      - { tsig: acme.key, acme: on }\n","shop.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\nnote TXT \"second revision\"\n","windrose.yaml":"include: [services.yaml]\ngeo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }\nguarantees:\n  - { service: near, survives: 1 }\n  - { service: near, served_by: [fra, iad, sin] }\n  - { service: near, clients: \"country:DE\", within: 20000km, lost: 1 }\n"}}
  state-ns2/history/configurations/be902b99c050.gz: |-
    [["{{folder}}/shop/ns2.yaml",493],["{{folder}}/shop/services.yaml",1092],["{{folder}}/shop/geofeed.csv",19],["{{folder}}/shop/ns2.yaml*revision",1704]]
    listen: ["127.0.0.1:31143"]
    state_dir: ../state-ns2
    revisions: on
    include: [services.yaml]
    geo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }
    sources: { grace: 1h }
    health:
      stores: ["redis://127.0.0.1:31136"]
      namespace: shop
      vantage: iad
      name: ns2
      control: []
      keys: keys/fleet.yaml
      signing_key: keys/server-iad-ns2.pem
    control: { listen: "127.0.0.1:31144", tokens: tokens-ns2.yaml }
    server: { udp_threads: 1, stop_delay: 0s, resolvers: ["127.0.0.1:31141"] }
    sites:
      fra: { country: DE, capacity: 400000 }
      iad: { country: US, capacity: 400000 }
      sin: { country: SG, capacity: 400000 }
    services:
      web:
        policy: all
        ttl: 1s
        pools:
          fra:
            endpoints: [192.0.2.10]
            sources:
              plain: { file: scratch/plain.txt }
              sd: { file: scratch/targets.json, labels: { job: web } }
          iad: { endpoints: [198.51.100.10], sources: { consul: { srv: _web._tcp.cdn.example } } }
          sin: [203.0.113.10, 203.0.113.11]
      near: { policy: nearest, ttl: 1s, pools: { fra: [192.0.2.40], iad: [198.51.100.40], sin: [203.0.113.40] } }
      app: { policy: all, ttl: 1s, pools: { fra: [192.0.2.50], iad: [] } }
      cdn: { policy: all, ttl: 1s, pools: { fra: [{ alias: edge.cdn.example }] } }
    zones:
      counted.example: { records: counted.zone }
      shop.example:
        records: shop.zone
        steer: { www: web, near: near, cdn: cdn }
        steer_file: names.txt
        templates: { "*.apps": app }
        acme: [www]
        updates:
          - { tsig: fra.key, site: fra, names: [www], networks: [192.0.2.0/24] }
          - { tsig: acme.key, acme: on }
    10.40.0.0/16,US,,,
    {"files":{"counted.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\n","names.txt":"listed web\nnew near\nmoved web\n","services.yaml":"sites:\n  fra: { country: DE, capacity: 400000 }\n  iad: { country: US, capacity: 400000 }\n  sin: { country: SG, capacity: 400000 }\nservices:\n  web:\n    policy: all\n    ttl: 1s\n    pools:\n      fra:\n        endpoints: [192.0.2.10]\n        sources:\n          plain: { file: scratch/plain.txt }\n          sd: { file: scratch/targets.json, labels: { job: web } }\n      iad: { endpoints: [198.51.100.10], sources: { consul: { srv: _web._tcp.cdn.example } } }\n      sin: [203.0.113.10, 203.0.113.11]\n  near: { policy: nearest, ttl: 1s, pools: { fra: [192.0.2.40], iad: [198.51.100.40], sin: [203.0.113.40] } }\n  app: { policy: all, ttl: 1s, pools: { fra: [192.0.2.50], iad: [] } }\n  cdn: { policy: all, ttl: 1s, pools: { fra: [{ alias: edge.cdn.example }] } }\nzones:\n  counted.example: { records: counted.zone }\n  shop.example:\n    records: shop.zone\n    steer: { www: web, near: near, cdn: cdn }\n    steer_file: names.txt\n    templates: { \"*.apps\": app }\n    acme: [www]\n    updates:\n      - { tsig: fra.key, site: fra, names: [www], networks: [192.0.2.0/24] }\n      - { tsig: acme.key, acme: on }\n","shop.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\nnote TXT \"third revision\"\n","windrose.yaml":"include: [services.yaml]\ngeo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }\nguarantees:\n  - { service: near, survives: 1 }\n  - { service: near, served_by: [fra, iad, sin] }\n  - { service: near, clients: \"country:DE\", within: 20000km, lost: 1 }\n"}}
  state-ns2/history/sources/2026-12-26.jsonl: |
    {"kind":"source","at":1798285404694,"service":"web","site":"iad","source":"srv:consul","by":"_web._tcp.cdn.example.","added":["198.51.100.33"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798285404694,"service":"web","site":"fra","source":"file:plain","by":"scratch/plain.txt of 2026-12-26T11:42:48.518Z","added":["192.0.2.31"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798285404694,"service":"web","site":"fra","source":"file:sd","by":"scratch/targets.json job=web of 2026-12-26T11:42:48.519Z","added":["192.0.2.32"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798285643305,"service":"web","site":"fra","source":"asg","by":"asg","added":["192.0.2.21","192.0.2.22"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798285643449,"service":"web","site":"fra","source":"gone","by":"admin","added":["192.0.2.29"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798285643644,"service":"web","site":"iad","source":"shrunk","by":"admin","added":["198.51.100.26"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798285643974,"service":"cart.apps.shop.example","site":"iad","source":"cluster","by":"admin","added":["198.51.100.23"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798285647283,"service":"web","site":"iad","source":"endpoint:198.51.100.24","by":"root","added":["198.51.100.24"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798285647755,"service":"web","site":"fra","source":"update:fra","by":"update:fra","added":["192.0.2.25"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798285669462,"service":"web","site":"fra","source":"gone","by":"admin","added":[],"removed":[["192.0.2.29",1]],"reweighted":[]}
  state-ns2/migrated.json: |
    21794fdbca723ddf5f769ec6fce781c986898617289e63ea41c5c9c0a197c543
    {"format":1,"done":["redis://127.0.0.1:31136 shop"]}
  state-ns2/revision.json: |
    4f307497897aa6f6f0c501dc068ec49414819f12be195a009ba7f0af090d6394
    {"format":1,"files":{"counted.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\n","names.txt":"listed web\nnew near\nmoved web\n","services.yaml":"sites:\n  fra: { country: DE, capacity: 400000 }\n  iad: { country: US, capacity: 400000 }\n  sin: { country: SG, capacity: 400000 }\nservices:\n  web:\n    policy: all\n    ttl: 1s\n    pools:\n      fra:\n        endpoints: [192.0.2.10]\n        sources:\n          plain: { file: scratch/plain.txt }\n          sd: { file: scratch/targets.json, labels: { job: web } }\n      iad: { endpoints: [198.51.100.10], sources: { consul: { srv: _web._tcp.cdn.example } } }\n      sin: [203.0.113.10, 203.0.113.11]\n  near: { policy: nearest, ttl: 1s, pools: { fra: [192.0.2.40], iad: [198.51.100.40], sin: [203.0.113.40] } }\n  app: { policy: all, ttl: 1s, pools: { fra: [192.0.2.50], iad: [] } }\n  cdn: { policy: all, ttl: 1s, pools: { fra: [{ alias: edge.cdn.example }] } }\nzones:\n  counted.example: { records: counted.zone }\n  shop.example:\n    records: shop.zone\n    steer: { www: web, near: near, cdn: cdn }\n    steer_file: names.txt\n    templates: { \"*.apps\": app }\n    acme: [www]\n    updates:\n      - { tsig: fra.key, site: fra, names: [www], networks: [192.0.2.0/24] }\n      - { tsig: acme.key, acme: on }\n","shop.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\nnote TXT \"second revision\"\n","windrose.yaml":"include: [services.yaml]\ngeo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }\nguarantees:\n  - { service: near, survives: 1 }\n  - { service: near, served_by: [fra, iad, sin] }\n  - { service: near, clients: \"country:DE\", within: 20000km, lost: 1 }\n"}}
  state-ns2/rollouts.json: |
    abcf38dce8a6da93dae1c32403e8d79bfd46f691ea4491d7a44fbd7ed4a01849
    {"format":1,"ledger":[{"author":"root","reason":"back","plan":"Back to the revision of rollout ec6fce2884.","kind":"rollback","content":"3e56d041bb275f369d3b80483ad219f7ee40199db0931062ed17464f66322076","id":"e8eeba3e01","first":"fra/ns1","at":1798285620219,"parent":"d63d7f673a","generation":4,"agreed":["fra/ns1","iad/ns2"],"doneAt":1798285642703},{"author":"root","reason":"third","plan":"Plan: 1 name removed; no clients move between sites.\n- _acme-challenge.www.shop.example. is no longer steered (was null)\n~ note.shop.example. TXT 3600 \"second revision\" -> 3600 \"third revision\"","kind":"apply","content":"eea698072fc5ddb3de7c1806dc4d8388f72bc57e749107ec38f319bb6a09aaa7","id":"d63d7f673a","first":"fra/ns1","at":1798285588112,"parent":"ec6fce2884","generation":3,"agreed":["fra/ns1","iad/ns2"],"doneAt":1798285607836},{"author":"root","reason":"second","plan":"Plan: 1 name removed; no clients move between sites.\n- _acme-challenge.www.shop.example. is no longer steered (was null)\n~ note.shop.example. TXT 3600 \"first revision\" -> 3600 \"second revision\"","kind":"apply","content":"3e56d041bb275f369d3b80483ad219f7ee40199db0931062ed17464f66322076","id":"ec6fce2884","first":"fra/ns1","at":1798285560423,"parent":"fbd9ad795d","generation":2,"agreed":["fra/ns1","iad/ns2"],"doneAt":1798285571071},{"author":"root","reason":"first","plan":"Plan: 2 names removed; 58.9 % of the clients of near move.\n- old.shop.example. is no longer steered (was near)\n- _acme-challenge.www.shop.example. is no longer steered (was null)\n~ moved.shop.example. is steered by web, was near\n+ new.shop.example. is steered by near\n~ near, then web A: 58.9 % of clients (by population) move\n~ note.shop.example. TXT 3600 \"own file\" -> 3600 \"first revision\"\n+ guarantee \"all clients of near served with up to 1 site down\" added\n+ guarantee \"all clients of near served by fra, iad, sin, whatever fails\" added\n+ guarantee \"country:DE of near served within 20000 km with up to 1 site down\" added","kind":"apply","content":"dd627e9cab4b240302b3b4d67aa9d0106d5fdf49f8b4c102e93f0ebdc27f79ab","id":"fbd9ad795d","first":"fra/ns1","at":1798285467912,"parent":null,"generation":1,"agreed":["fra/ns1","iad/ns2"],"doneAt":1798285503363}]}
  state-ns2/rollouts/3e56d041bb275f369d3b80483ad219f7ee40199db0931062ed17464f66322076.json.gz: '{"files":{"counted.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\n","names.txt":"listed web\nnew near\nmoved web\n","services.yaml":"sites:\n  fra: { country: DE, capacity: 400000 }\n  iad: { country: US, capacity: 400000 }\n  sin: { country: SG, capacity: 400000 }\nservices:\n  web:\n    policy: all\n    ttl: 1s\n    pools:\n      fra:\n        endpoints: [192.0.2.10]\n        sources:\n          plain: { file: scratch/plain.txt }\n          sd: { file: scratch/targets.json, labels: { job: web } }\n      iad: { endpoints: [198.51.100.10], sources: { consul: { srv: _web._tcp.cdn.example } } }\n      sin: [203.0.113.10, 203.0.113.11]\n  near: { policy: nearest, ttl: 1s, pools: { fra: [192.0.2.40], iad: [198.51.100.40], sin: [203.0.113.40] } }\n  app: { policy: all, ttl: 1s, pools: { fra: [192.0.2.50], iad: [] } }\n  cdn: { policy: all, ttl: 1s, pools: { fra: [{ alias: edge.cdn.example }] } }\nzones:\n  counted.example: { records: counted.zone }\n  shop.example:\n    records: shop.zone\n    steer: { www: web, near: near, cdn: cdn }\n    steer_file: names.txt\n    templates: { \"*.apps\": app }\n    acme: [www]\n    updates:\n      - { tsig: fra.key, site: fra, names: [www], networks: [192.0.2.0/24] }\n      - { tsig: acme.key, acme: on }\n","shop.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\nnote TXT \"second revision\"\n","windrose.yaml":"include: [services.yaml]\ngeo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }\nguarantees:\n  - { service: near, survives: 1 }\n  - { service: near, served_by: [fra, iad, sin] }\n  - { service: near, clients: \"country:DE\", within: 20000km, lost: 1 }\n"}}'
  state-ns2/rollouts/dd627e9cab4b240302b3b4d67aa9d0106d5fdf49f8b4c102e93f0ebdc27f79ab.json.gz: '{"files":{"counted.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\n","names.txt":"listed web\nnew near\nmoved web\n","services.yaml":"sites:\n  fra: { country: DE, capacity: 400000 }\n  iad: { country: US, capacity: 400000 }\n  sin: { country: SG, capacity: 400000 }\nservices:\n  web:\n    policy: all\n    ttl: 1s\n    pools:\n      fra:\n        endpoints: [192.0.2.10]\n        sources:\n          plain: { file: scratch/plain.txt }\n          sd: { file: scratch/targets.json, labels: { job: web } }\n      iad: { endpoints: [198.51.100.10], sources: { consul: { srv: _web._tcp.cdn.example } } }\n      sin: [203.0.113.10, 203.0.113.11]\n  near: { policy: nearest, ttl: 1s, pools: { fra: [192.0.2.40], iad: [198.51.100.40], sin: [203.0.113.40] } }\n  app: { policy: all, ttl: 1s, pools: { fra: [192.0.2.50], iad: [] } }\n  cdn: { policy: all, ttl: 1s, pools: { fra: [{ alias: edge.cdn.example }] } }\nzones:\n  counted.example: { records: counted.zone }\n  shop.example:\n    records: shop.zone\n    steer: { www: web, near: near, cdn: cdn }\n    steer_file: names.txt\n    templates: { \"*.apps\": app }\n    acme: [www]\n    updates:\n      - { tsig: fra.key, site: fra, names: [www], networks: [192.0.2.0/24] }\n      - { tsig: acme.key, acme: on }\n","shop.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\nnote TXT \"first revision\"\n","windrose.yaml":"include: [services.yaml]\ngeo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }\nguarantees:\n  - { service: near, survives: 1 }\n  - { service: near, served_by: [fra, iad, sin] }\n  - { service: near, clients: \"country:DE\", within: 20000km, lost: 1 }\n"}}'
  state-ns2/rollouts/eea698072fc5ddb3de7c1806dc4d8388f72bc57e749107ec38f319bb6a09aaa7.json.gz: '{"files":{"counted.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\n","names.txt":"listed web\nnew near\nmoved web\n","services.yaml":"sites:\n  fra: { country: DE, capacity: 400000 }\n  iad: { country: US, capacity: 400000 }\n  sin: { country: SG, capacity: 400000 }\nservices:\n  web:\n    policy: all\n    ttl: 1s\n    pools:\n      fra:\n        endpoints: [192.0.2.10]\n        sources:\n          plain: { file: scratch/plain.txt }\n          sd: { file: scratch/targets.json, labels: { job: web } }\n      iad: { endpoints: [198.51.100.10], sources: { consul: { srv: _web._tcp.cdn.example } } }\n      sin: [203.0.113.10, 203.0.113.11]\n  near: { policy: nearest, ttl: 1s, pools: { fra: [192.0.2.40], iad: [198.51.100.40], sin: [203.0.113.40] } }\n  app: { policy: all, ttl: 1s, pools: { fra: [192.0.2.50], iad: [] } }\n  cdn: { policy: all, ttl: 1s, pools: { fra: [{ alias: edge.cdn.example }] } }\nzones:\n  counted.example: { records: counted.zone }\n  shop.example:\n    records: shop.zone\n    steer: { www: web, near: near, cdn: cdn }\n    steer_file: names.txt\n    templates: { \"*.apps\": app }\n    acme: [www]\n    updates:\n      - { tsig: fra.key, site: fra, names: [www], networks: [192.0.2.0/24] }\n      - { tsig: acme.key, acme: on }\n","shop.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\nnote TXT \"third revision\"\n","windrose.yaml":"include: [services.yaml]\ngeo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }\nguarantees:\n  - { service: near, survives: 1 }\n  - { service: near, served_by: [fra, iad, sin] }\n  - { service: near, clients: \"country:DE\", within: 20000km, lost: 1 }\n"}}'
  state-ns2/sources.jsonl: |
    {"service":"web","site":"iad","source":"srv:consul","endpoints":[{"address":"198.51.100.33","weight":5}],"at":1798285403644,"server":"fra/ns1","author":"_web._tcp.cdn.example.","staleAt":1798285703644}
    {"service":"web","site":"fra","source":"file:plain","endpoints":[{"address":"192.0.2.31","weight":4}],"at":1798285403856,"server":"fra/ns1","author":"scratch/plain.txt of 2026-12-26T11:42:48.518Z","staleAt":1798285703856}
    {"service":"web","site":"fra","source":"file:sd","endpoints":[{"address":"192.0.2.32"}],"at":1798285403945,"server":"fra/ns1","author":"scratch/targets.json job=web of 2026-12-26T11:42:48.519Z","staleAt":1798285703945}
    {"service":"web","site":"iad","source":"srv:consul","endpoints":[{"address":"198.51.100.33","weight":5}],"at":1798285523670,"server":"fra/ns1","author":"_web._tcp.cdn.example.","staleAt":1798285823670}
    {"service":"web","site":"fra","source":"file:plain","endpoints":[{"address":"192.0.2.31","weight":4}],"at":1798285523931,"server":"fra/ns1","author":"scratch/plain.txt of 2026-12-26T11:42:48.518Z","staleAt":1798285823931}
    {"service":"web","site":"fra","source":"file:sd","endpoints":[{"address":"192.0.2.32"}],"at":1798285523975,"server":"fra/ns1","author":"scratch/targets.json job=web of 2026-12-26T11:42:48.519Z","staleAt":1798285823975}
    {"service":"web","site":"fra","source":"asg","endpoints":[{"address":"192.0.2.21"},{"address":"192.0.2.22","weight":7}],"at":1798285643214,"server":"fra/ns1","author":"asg"}
    {"service":"web","site":"fra","source":"gone","endpoints":[{"address":"192.0.2.29"}],"at":1798285643347,"server":"fra/ns1","author":"admin"}
    {"service":"web","site":"iad","source":"shrunk","endpoints":[{"address":"198.51.100.26"}],"at":1798285643573,"server":"fra/ns1","author":"admin"}
    {"service":"web","site":"iad","source":"shrunk","endpoints":[{"address":"198.51.100.26","heldUntil":1798289243692}],"at":1798285643692,"server":"fra/ns1","author":"admin"}
    {"service":"cart.apps.shop.example","site":"iad","source":"cluster","endpoints":[{"address":"198.51.100.23"}],"at":1798285643877,"server":"fra/ns1","author":"admin"}
    {"service":"*","site":"iad","source":"cluster","endpoints":[],"at":1798285643877,"server":"fra/ns1","author":"admin","staleAt":1824205643877}
    {"service":"web","site":"iad","source":"srv:consul","endpoints":[{"address":"198.51.100.33","weight":5}],"at":1798285644010,"server":"fra/ns1","author":"_web._tcp.cdn.example.","staleAt":1798285944010}
    {"service":"web","site":"fra","source":"file:plain","endpoints":[{"address":"192.0.2.31","weight":4}],"at":1798285644034,"server":"fra/ns1","author":"scratch/plain.txt of 2026-12-26T11:42:48.518Z","staleAt":1798285944034}
    {"service":"web","site":"fra","source":"file:sd","endpoints":[{"address":"192.0.2.32"}],"at":1798285644064,"server":"fra/ns1","author":"scratch/targets.json job=web of 2026-12-26T11:42:48.519Z","staleAt":1798285944064}
    {"service":"web","site":"iad","source":"endpoint:198.51.100.24","endpoints":[{"address":"198.51.100.24","weight":2}],"at":1798285647145,"server":"fra/ns1","author":"root","expiresAt":1824205647145}
    {"service":"web","site":"fra","source":"update:fra","endpoints":[{"address":"192.0.2.25"}],"at":1798285647637,"server":"fra/ns1","author":"update:fra"}
    {"service":"web","site":"fra","source":"gone","endpoints":[],"at":1798285669364,"server":"fra/ns1","author":"admin"}
  state-ns2/state.json: |
    ddfd60f9ac0e5ec99d976a8c4a37c86b566f35e97205faf08fb4c8a6fb2365da
    {"format":1,"verdicts":{"":{"web/fra/192.0.2.10":[1,315451,0,604800000,0,0],"web/iad/198.51.100.10":[1,315451,0,604800000,0,0],"web/sin/203.0.113.10":[1,315451,0,604800000,0,0],"web/sin/203.0.113.11":[1,315451,0,604800000,0,0],"near/fra/192.0.2.40":[1,315451,0,604800000,0,0],"near/iad/198.51.100.40":[1,315451,0,604800000,0,0],"near/sin/203.0.113.40":[1,315451,0,604800000,0,0],"app/fra/192.0.2.50":[1,315451,0,604800000,0,0],"cdn/fra/edge.cdn.example.":[1,315451,0,604800000,0,0],"cdn/fra/edge.cdn.example./192.0.2.61":[1,315288,0,604800000,0,0],"cdn/fra/edge.cdn.example./192.0.2.62":[1,315288,0,604800000,0,0],"web/iad/198.51.100.33":[1,309744,0,604800000,0,0],"web/fra/192.0.2.31":[1,309744,0,604800000,0,0],"web/fra/192.0.2.32":[1,309744,0,604800000,0,0],"web/fra/192.0.2.21":[1,71319,0,604800000,0,0],"web/fra/192.0.2.22":[1,71319,0,604800000,0,0],"web/iad/198.51.100.26":[1,70980,0,604800000,0,0],"web/iad/198.51.100.24":[1,67340,0,604800000,0,0],"web/fra/192.0.2.25":[1,66868,0,604800000,0,0],"cart.apps.shop.example/fra/192.0.2.50":[1,47930,0,604800000,0,0],"cart.apps.shop.example/iad/198.51.100.23":[1,47930,0,604800000,0,0]}},"overrides":{"made":[{"id":"334428712a","target":{"kind":"site","site":"sin"},"action":"drain","drill":true,"reason":"cleared","author":"admin","createdAt":1798285666999,"expiresAt":1798289266999},{"id":"2626d61e5e","target":{"kind":"site","site":"sin"},"action":"drain","drill":true,"reason":"running","author":"admin","createdAt":1798285678994,"expiresAt":1798372078994},{"id":"alert-1ba389a2b35f-mjuohs00-1","target":{"kind":"endpoint","service":"web","site":"sin","endpoint":"203.0.113.10"},"action":"drain","reason":"alert Disk: disk full","author":"pager","createdAt":1798285692189,"expiresAt":1798890492189},{"id":"alert-91367d4550b6-mjuohs00-1","target":{"kind":"pool","service":"near","site":"sin"},"action":"drain","reason":"alert Errors","author":"pager","createdAt":1798285692189,"expiresAt":1798890492189},{"id":"alert-de84b42eea2b-mjuohs00-1","target":{"kind":"pool","service":"near","site":"sin"},"action":"drain","reason":"alert Slow","author":"pager","createdAt":1798285692189,"expiresAt":1798890492189}],"cleared":[{"id":"334428712a","by":"root","at":1798285668956}],"partial":[{"id":"311450e94b","target":{"kind":"pool","service":"near","site":"fra"},"action":"drain","percent":25,"reason":"quarter","author":"alice","createdAt":1798285682053},{"id":"66fe929820","target":{"kind":"site","site":"iad"},"action":"drain","percent":10,"reason":"tenth","author":"alice","createdAt":1798285689377,"startsAt":7195046400000,"expiresAt":7195060800000}]},"challenges":{"made":[{"id":"075d815a5c1e8bb8","name":"_acme-challenge.www.shop.example.","value":"updated","author":"update:acme","createdAt":1798285647792,"expiresAt":1798289247792}],"cleared":[]},"revoked":{"made":[{"id":"e9b53d0a68240262","sha256":"e326f00d85283339f675af338c47a3851350e31d2f87d96c090bc96efbb2daec","createdAt":1798285695655},{"id":"f30c0aa1cd661825","sha256":"496c17b3a827d61df2812821b20c592069c8032c2ad6186a55fe7fc654a7d8e8","createdAt":1798285697730}],"cleared":[]},"pushes":{},"shares":{"sites":{"fra":{"isUp":true,"mean":{"fixed":0,"own":0,"taken":0,"gone":0,"keeps":1,"takes":1},"reported":{"ageMs":0,"sent":0,"sentLong":0,"countedMs":0,"problem":"no load reported yet"},"most":320000,"keeps":1,"takes":1},"iad":{"isUp":true,"mean":{"fixed":0,"own":0,"taken":0,"gone":0,"keeps":1,"takes":1},"reported":{"ageMs":0,"sent":0,"sentLong":0,"countedMs":0,"problem":"no load reported yet"},"most":320000,"keeps":1,"takes":1},"sin":{"isUp":false,"mean":{"fixed":0,"own":0,"taken":0,"gone":0,"keeps":1,"takes":1},"reported":{"ageMs":0,"sent":0,"sentLong":0,"countedMs":0,"problem":"no load reported yet"},"most":320000,"keeps":1,"takes":1}},"sought":0},"exchange":{"start":1798285379856.112,"entries":{"server:fra/ns1":"{\"format\":1,\"life\":1798285379742,\"beat\":204,\"start\":1798285379742.369,\"parts\":{\"overrides\":7,\"challenges\":2,\"pushes\":1,\"checks\":1,\"detail\":1,\"page\":1},\"more\":{\"revoked\":3,\"listsa\":18,\"listsb\":5,\"listsc\":1,\"listsd\":1,\"listse\":1,\"listsf\":1,\"revisions\":8,\"rollouts\":13,\"traffic\":2},\"body\":{\"cut\":false,\"words\":{\"e3b0c44298fc1c14\":\"\"},\"version\":\"0.2.0\",\"commit\":\"3ca5e60c8216\",\"time\":1798285710000,\"revision\":\"8ea4143abd30\",\"digest\":\"af5fb3b14d94\",\"digestAt\":1798285678995,\"sources\":\"16nhrnj,,,,b8ef92,,,,,,,,,,,\",\"lived\":314114,\"queries\":{\"answered\":0.016483555846700693,\"lost\":0},\"load\":{\"fra\":{\"fixed\":0,\"own\":0,\"taken\":0,\"gone\":0},\"iad\":{\"fixed\":0,\"own\":0,\"taken\":0,\"gone\":0},\"sin\":{\"fixed\":0,\"own\":0,\"taken\":0,\"gone\":0}},\"shares\":{\"sites\":{\"fra\":{\"isUp\":true,\"mean\":{\"fixed\":0,\"own\":0,\"taken\":0,\"gone\":0,\"keeps\":1,\"takes\":1},\"reported\":{\"ageMs\":0,\"sent\":0,\"sentLong\":0,\"countedMs\":0,\"problem\":\"no load reported yet\"},\"most\":320000,\"keeps\":1,\"takes\":1},\"iad\":{\"isUp\":true,\"mean\":{\"fixed\":0,\"own\":0,\"taken\":0,\"gone\":0,\"keeps\":1,\"takes\":1},\"reported\":{\"ageMs\":0,\"sent\":0,\"sentLong\":0,\"countedMs\":0,\"problem\":\"no load reported yet\"},\"most\":320000,\"keeps\":1,\"takes\":1},\"sin\":{\"isUp\":false,\"mean\":{\"fixed\":0,\"own\":0,\"taken\":0,\"gone\":0,\"keeps\":1,\"takes\":1},\"reported\":{\"ageMs\":0,\"sent\":0,\"sentLong\":0,\"countedMs\":0,\"problem\":\"no load reported yet\"},\"most\":320000,\"keeps\":1,\"takes\":1}},\"sought\":0},\"steady\":314114}}\na8U3BB9McGFW1nNhaMZ/O65qvvf6QOdhw55fvCK4kMLuH+xgsHvsJh/FjJcKuVHciXTwE5dF+Op4aB1aotutBQ=="}}}
  state-ns2/token: |
    6KtscxDECb8IlKZVuQlNsajqGHBJy9l61McGcxMK7ug
  state-ns2/traffic.json: |
    bdf3129edb8491bd60cccfea613bebcba187558950fd0f14686f20c2f781cd50
    {"format":1,"at":1798285714681,"firstAt":1798285695444,"ledger":{"hour":{"series":[[1798285680000,{"queries":[["",2]]}]],"lists":[[1798285500000,{"queries":[["",2]],"zones":[["counted.example.",2]],"types":[["A",1],["TXT",1]],"rcodes":[["NOERROR",2]],"names":[["ns1.counted.example.",2]],"countries":[["",2]],"resolversWithoutSubnet":[["127.0.0.1",2]]}]]},"day":{"series":[[1798285500000,{"queries":[["",2]]}]],"lists":[[1798282800000,{"queries":[["",2]],"zones":[["counted.example.",2]],"types":[["A",1],["TXT",1]],"rcodes":[["NOERROR",2]],"names":[["ns1.counted.example.",2]],"countries":[["",2]],"resolversWithoutSubnet":[["127.0.0.1",2]]}]]},"week":{"series":[[1798282800000,{"queries":[["",2]]}]],"lists":[[1798243200000,{"queries":[["",2]],"zones":[["counted.example.",2]],"types":[["A",1],["TXT",1]],"rcodes":[["NOERROR",2]],"names":[["ns1.counted.example.",2]],"countries":[["",2]],"resolversWithoutSubnet":[["127.0.0.1",2]]}]]}},"classes":[],"others":[["fra/ns1",{"at":1798285710975,"firstAt":1798285650027,"spans":{"hour":{"series":[[1798285620000,{"queries":[["",1]],"sites":[["fra",1]]}],[1798285680000,{"queries":[["",1]]}]],"since":1798285500000,"lists":{"queries":[["",2]],"services":[["cdn",1]],"zones":[["counted.example.",1],["shop.example.",1]],"types":[["A",2]],"rcodes":[["NOERROR",2]],"names":[["cdn.shop.example.",1],["ns1.counted.example.",1]],"countries":[["",2]],"resolversWithoutSubnet":[["127.0.0.1",2]]}},"day":{"series":[[1798285500000,{"queries":[["",2]],"sites":[["fra",1]]}]],"since":1798282800000,"lists":{"queries":[["",2]],"services":[["cdn",1]],"zones":[["counted.example.",1],["shop.example.",1]],"types":[["A",2]],"rcodes":[["NOERROR",2]],"names":[["cdn.shop.example.",1],["ns1.counted.example.",1]],"countries":[["",2]],"resolversWithoutSubnet":[["127.0.0.1",2]]}},"week":{"series":[[1798282800000,{"queries":[["",2]],"sites":[["fra",1]]}]],"since":1798243200000,"lists":{"queries":[["",2]],"services":[["cdn",1]],"zones":[["counted.example.",1],["shop.example.",1]],"types":[["A",2]],"rcodes":[["NOERROR",2]],"names":[["cdn.shop.example.",1],["ns1.counted.example.",1]],"countries":[["",2]],"resolversWithoutSubnet":[["127.0.0.1",2]]}}},"classes":[{"service":"cdn","map":"none","classes":[[0,0.98]]}]}]]}
  state/access.json: |
    {{checksum}}
    {"format":1,"tokens":{"file":"{{folder}}/keys/tokens.yaml","names":{"55327fef82664c2d261d5a534b63c7340cae6664a93810f91f8ac85b045f280d":"grafana","fae2b2d2fd5e1d76914da05cd7c097aa4ad48835e18d47ee22b0d4c03e52b94a":"alice","df6e8125d0b1b2cccc2f8975a579cc8d3e74d2bb17cde7b814c14cfef1719d56":"batch"},"revocations":{}},"signOuts":{}}
  state/aliases.json: |
    39c081f36170e9cd298005581e0ef358d2e28e8711a0340761cff4f5b6fdca5f
    {"format":1,"aliases":[]}
  state/history/2026-12-26.jsonl: |
    {"kind":"configuration","at":1798285309575,"server":"fra/ns1","by":"start","revision":"3a1b503a96df","changes":[],"error":null}
    {"kind":"served","at":1798285309575,"revision":"3a1b503a96df"}
    {"kind":"transition","endpoint":"probed/iad/127.0.0.1","from":"unknown","to":"up","at":1798285310790,"reason":"status 200","sequence":1798285310790}
    {"kind":"shares","at":1798285319591,"shares":[]}
    {"kind":"problem","at":1798285319615,"action":"began","level":"warn","subject":"edge.cdn.example","message":"alias edge.cdn.example not resolved, answering without it: the resolver cannot be reached"}
    {"kind":"transition","endpoint":"worker/iad/198.51.100.70","from":"unknown","to":"up","at":1798285325490,"reason":"pushed ok","sequence":1798285325490}
    {"kind":"transition","endpoint":"worker/fra/192.0.2.70","from":"unknown","to":"up","at":1798285325630,"reason":"pushed ok","sequence":1798285325630}
    {"kind":"transition","endpoint":"worker/fra/192.0.2.70","from":"up","to":"down","at":1798285325668,"reason":"disk","sequence":1798285325668}
    {"kind":"incident","at":1798285325735,"incident":{"id":"fra-20261226T114205Z","site":"fra","reason":"disk","firstFailureAt":1798285325668,"downAt":1798285325670,"worseAt":1798285325670,"cachesExpireAt":1798285355670,"services":[{"service":"worker"}],"servers":[{"server":"fra/ns1","answersChangedAt":1798285325670}],"full":[],"isRemoved":false}}
    {"kind":"override","at":1798285328947,"override":{"id":"d939839322","target":{"kind":"endpoint","service":"web","site":"fra","endpoint":"192.0.2.12"},"action":"drain","reason":"kernel","author":"alice","createdAt":1798285328947}}
    {"kind":"transition","endpoint":"web/sin/203.0.113.10","from":"up","to":"down","at":1798285333120,"reason":"forced down by bob: flood","sequence":1798285333120}
    {"kind":"override","at":1798285333078,"override":{"id":"fdbc3b7cee","target":{"kind":"pool","service":"web","site":"sin"},"action":"down","reason":"flood","author":"bob","createdAt":1798285333078,"expiresAt":1800877333078}}
    {"kind":"override","at":1798285335821,"override":{"id":"7e8b609fa8","target":{"kind":"site","site":"iad"},"action":"drain","reason":"planned","author":"alice","createdAt":1798285335821,"startsAt":7195046400000,"expiresAt":7195060800000}}
    {"kind":"override","at":1798285338385,"override":{"id":"b43eb6e024","target":{"kind":"site","site":"fra"},"action":"drain","reason":"cleared","author":"alice","createdAt":1798285338385}}
    {"kind":"clearing","at":1798285338611,"clearing":{"id":"b43eb6e024","by":"bob","at":1798285338611}}
  state/history/configurations/3a1b503a96df.gz: |
    [["{{folder}}/windrose.yaml",1632],["{{folder}}/keys/dnssec/Kgslb.example.+013+17803.key",261],["{{folder}}/gslb.zone",88]]
    listen: ["127.0.0.1:31137"]
    state_dir: state
    geo:
      databases: [test.mmdb]
      networks: [{ prefix: 10.20.0.0/16, sites: [iad], comment: office }]
    sites:
      fra: { title: Frankfurt, at: [50.11, 8.68], country: DE, capacity: 400000 }
      iad: { at: [38.95, -77.45], country: US, capacity: 400000 }
      sin: { country: SG }
    checks:
      app: { type: http, port: 31140, interval: 4s, timeout: 3500ms }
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
      copy.example: { records: { primaries: ["127.0.0.1:31141"], tsig: tsig.key } }
    health:
      stores: ["redis://127.0.0.1:31136"]
      vantage: fra
      name: ns1
      control: []
      keys: keys/fleet.yaml
      signing_key: keys/server-fra-ns1.pem
    control: { listen: "127.0.0.1:31138", tokens: keys/tokens.yaml }
    server: { udp_threads: 1, stop_delay: 0s, resolvers: ["127.0.0.1:31145"] }
    ; This is a key-signing key, keyid 17803, for gslb.example.
    ; Created: 20261226114135
    ; Publish: 20261225114135
    ; Activate: 20261225114135
    gslb.example. IN DNSKEY 257 3 13 l2lvCD5KzGQgGqmXzZrs55pHVFfL3GVE6q0jWq3A6lwAAhbn536taF5aDTktXce8AvG+r1MI4qS2arMmfGr8eQ==
    $TTL 1h
    @ SOA ns1 hostmaster 1 1h 15m 1w 30s
    @ NS ns1
    ns1 A 127.0.0.1
    note TXT "static"
  state/migrated.json: |
    4a3e75151146b27acc1469c5aa785e43015782421226273f05c3bac0bca642ef
    {"format":1,"done":["redis://127.0.0.1:31136 default"]}
  state/state.json: |
    5ee2915f04f46fb9580321eebdcea46af40b2febe6be46110170b20e70400589
    {"format":1,"verdicts":{"":{"web/fra/192.0.2.10":[1,34203,0,604800000,0,0],"web/fra/192.0.2.11":[1,34203,0,604800000,0,0],"web/fra/192.0.2.12":[1,34203,0,604800000,0,0],"web/iad/198.51.100.10":[1,34203,0,604800000,0,0],"web/iad/2001:db8::10":[1,34203,0,604800000,0,0],"web/sin/203.0.113.10":[1,34203,0,604800000,0,0],"law/fra/192.0.2.20":[1,34203,0,604800000,0,0],"law/iad/198.51.100.20":[1,34203,0,604800000,0,0],"law/sin/203.0.113.20":[1,34203,0,604800000,0,0],"probed/iad/127.0.0.1":[1,32699,0,604800000,0,0],"cdn/iad/edge.cdn.example.":[1,34203,0,604800000,0,0],"cdn/iad/198.51.100.80":[1,34203,0,604800000,0,0],"worker/iad/198.51.100.70":[1,18014,0,604800000,0,0],"worker/fra/192.0.2.70":[2,17799,1,17799,0,0]}},"overrides":{"made":[{"id":"d939839322","target":{"kind":"endpoint","service":"web","site":"fra","endpoint":"192.0.2.12"},"action":"drain","reason":"kernel","author":"alice","createdAt":1798285328947},{"id":"fdbc3b7cee","target":{"kind":"pool","service":"web","site":"sin"},"action":"down","reason":"flood","author":"bob","createdAt":1798285333078,"expiresAt":1800877333078},{"id":"b43eb6e024","target":{"kind":"site","site":"fra"},"action":"drain","reason":"cleared","author":"alice","createdAt":1798285338385}],"cleared":[{"id":"b43eb6e024","by":"bob","at":1798285338611}],"planned":[{"id":"7e8b609fa8","target":{"kind":"site","site":"iad"},"action":"drain","reason":"planned","author":"alice","createdAt":1798285335821,"startsAt":7195046400000,"expiresAt":7195060800000}]},"challenges":{"made":[{"id":"c145df0723","name":"_acme-challenge.www.gslb.example.","value":"frozen-frozen-frozen-frozen-frozen-frozen-0","author":"certbot","createdAt":1798285338800,"expiresAt":1798890138800}],"cleared":[]},"revoked":{"made":[],"cleared":[]},"pushes":{"1d91953b8aaf19d101fd6d00104f140a":["ok","",18015,1798285325451],"34ba3bd678f7285c843a054e670d96c3":["critical","disk",17805,1798285325662]},"shares":{"sites":{"fra":{"isUp":true,"mean":{"fixed":0,"own":0,"taken":0,"gone":0,"keeps":1,"takes":1},"reported":{"ageMs":0,"sent":0,"sentLong":0,"countedMs":0,"problem":"no load reported yet"},"most":320000,"keeps":1,"takes":1},"iad":{"isUp":true,"mean":{"fixed":0,"own":0,"taken":0,"gone":0,"keeps":1,"takes":1},"reported":{"ageMs":0,"sent":0,"sentLong":0,"countedMs":0,"problem":"no load reported yet"},"most":320000,"keeps":1,"takes":1},"sin":{"isUp":true,"mean":{"fixed":0,"own":0,"taken":0,"gone":0,"keeps":1,"takes":1},"reported":{"ageMs":0,"sent":0,"sentLong":0,"countedMs":0,"problem":"no load reported yet"},"most":null,"keeps":1,"takes":1}},"sought":0},"prober":{"seenUp":["127.0.0.1"],"control":[],"list":"7737176293a19f9c","words":"AQ=="},"exchange":{"start":1798285304511.003,"entries":{"agent:sin/probe-1":"{\"format\":1,\"life\":1798285317698,\"beat\":11,\"start\":1798285317698.392,\"parts\":{\"detail\":1},\"body\":{\"left\":true}}\neldK0dGuo5eV+mXFu4lTypYJu3Wd3Yo+BV88N8E8aU2OvJDvxezvzfSyCt5k1g/ejINP5Ykl5FCCKgRzyRbzDA=="}}}
  state/token: |
    H3K2tsNWECZGx4pKFuC69QFWPWIFDznNElGy0GMnBFc
  state/traffic.json: |
    2c3d0eb9f5dd0ad7ed6949cc313481305edaf69bbeb96a00955f42e00f5812e3
    {"format":1,"at":1798285342967,"firstAt":1798285335290,"ledger":{"hour":{"series":[[1798285320000,{"queries":[["",1]]}]],"lists":[[1798285200000,{"queries":[["",1]],"zones":[["copy.example.",1]],"types":[["TXT",1]],"rcodes":[["NOERROR",1]],"names":[["note.copy.example.",1]],"countries":[["",1]],"resolversWithoutSubnet":[["127.0.0.1",1]]}]]},"day":{"series":[[1798284600000,{"queries":[["",1]]}]],"lists":[[1798282800000,{"queries":[["",1]],"zones":[["copy.example.",1]],"types":[["TXT",1]],"rcodes":[["NOERROR",1]],"names":[["note.copy.example.",1]],"countries":[["",1]],"resolversWithoutSubnet":[["127.0.0.1",1]]}]]},"week":{"series":[[1798282800000,{"queries":[["",1]]}]],"lists":[[1798243200000,{"queries":[["",1]],"zones":[["copy.example.",1]],"types":[["TXT",1]],"rcodes":[["NOERROR",1]],"names":[["note.copy.example.",1]],"countries":[["",1]],"resolversWithoutSubnet":[["127.0.0.1",1]]}]]}},"classes":[],"others":[]}
  state/zones/copy.example.zone: |
    copy.example. 3600 IN SOA ns1.copy.example. hostmaster.copy.example. 1798285260 3600 900 604800 30
    copy.example. 3600 IN NS ns1.copy.example.
    ns1.copy.example. 3600 IN A 127.0.0.1
    note.copy.example. 3600 IN TXT "static"
store:
  - - SET
    - windrose:{default}:agent:sin/probe-1
    - |-
      {"format":1,"life":1798285317698,"beat":11,"start":1798285317698.392,"parts":{"detail":1},"body":{"left":true}}
      eldK0dGuo5eV+mXFu4lTypYJu3Wd3Yo+BV88N8E8aU2OvJDvxezvzfSyCt5k1g/ejINP5Ykl5FCCKgRzyRbzDA==
  - - SET
    - windrose:{default}:agent:sin/probe-1:detail
    - |-
      {"format":1,"life":1798285317698,"part":1,"body":{"a3e249d42ac0d986":{"reasons":[["status 200",1,[2]]],"latency":[0,0,187],"loads":[]}}}
      hMBlgkPyxoFtSOFEVd5MuLAFlijYsGxA9u+PTLPFaPuax8G+pRPKlu1FxRxdHhlMQsL/JOvf6A2GhikmqhPZBw==
  - - SET
    - windrose:{default}:server:fra/ns1
    - |-
      {"format":1,"life":1798285304511,"beat":25,"start":1798285304511.003,"parts":{"overrides":6,"challenges":2,"pushes":4,"checks":1,"detail":2,"page":1},"more":{"revoked":1,"listsa":1,"listsb":1,"listsc":1,"listsd":1,"listse":1,"listsf":1},"body":{"cut":false,"words":{"a3e249d42ac0d986":"EA=="},"version":"0.2.0","commit":"3ca5e60c8216","time":1798285340000,"revision":"3a1b503a96df","digest":"69098055697b","digestAt":1798285338646,"sources":"","lived":32919,"queries":{"answered":0.035418450878287135,"lost":0},"load":{"fra":{"fixed":0,"own":0,"taken":0,"gone":0},"iad":{"fixed":0,"own":0,"taken":0,"gone":0},"sin":{"fixed":0,"own":0,"taken":0,"gone":0}},"shares":{"sites":{"fra":{"isUp":true,"mean":{"fixed":0,"own":0,"taken":0,"gone":0,"keeps":1,"takes":1},"reported":{"ageMs":0,"sent":0,"sentLong":0,"countedMs":0,"problem":"no load reported yet"},"most":320000,"keeps":1,"takes":1},"iad":{"isUp":true,"mean":{"fixed":0,"own":0,"taken":0,"gone":0,"keeps":1,"takes":1},"reported":{"ageMs":0,"sent":0,"sentLong":0,"countedMs":0,"problem":"no load reported yet"},"most":320000,"keeps":1,"takes":1},"sin":{"isUp":true,"mean":{"fixed":0,"own":0,"taken":0,"gone":0,"keeps":1,"takes":1},"reported":{"ageMs":0,"sent":0,"sentLong":0,"countedMs":0,"problem":"no load reported yet"},"most":null,"keeps":1,"takes":1}},"sought":0},"steady":32919}}
      R+nb1KpzSIJOFdT/gXbNFo9G6cdXhQbKHOjPEqRyMNIxJphGA4G28hodN8lGlC8KFMwEEbFa6RaOXbbXrVhiDw==
  - - SET
    - windrose:{default}:server:fra/ns1:challenges
    - |-
      {"format":1,"life":1798285304511,"part":2,"body":{"made":[{"id":"c145df0723","name":"_acme-challenge.www.gslb.example.","value":"frozen-frozen-frozen-frozen-frozen-frozen-0","author":"certbot","createdAt":1798285338800,"expiresAt":1798890138800}],"cleared":[]}}
      mr+HADDo2QlYjNW7IOa26SAk2hLFI1IIBWb9+oS3cpaVZt4smLFbFRcz29nIwk4+tZO3BipM73tzDfgBC61wDA==
  - - SET
    - windrose:{default}:server:fra/ns1:checks
    - |-
      {"format":1,"life":1798285304511,"part":1,"body":{"list":"a3e249d42ac0d986","targets":[{"id":"1d91953b8aaf19d101fd6d00104f140a","address":"198.51.100.70","family":"ipv4","check":{"type":"push","name":"heartbeat","intervalMs":0,"timeoutMs":0,"rise":1,"fall":1,"jitter":0,"ttlMs":86400000}},{"id":"34ba3bd678f7285c843a054e670d96c3","address":"192.0.2.70","family":"ipv4","check":{"type":"push","name":"heartbeat","intervalMs":0,"timeoutMs":0,"rise":1,"fall":1,"jitter":0,"ttlMs":86400000}},{"id":"47ad999b2447402e2c047668f7cd223a","address":"127.0.0.1","family":"ipv4","check":{"type":"http","name":"app","intervalMs":4000,"timeoutMs":3500,"rise":5,"fall":3,"jitter":0.1,"port":31140,"method":"GET","path":"/","headers":{},"expectStatus":[[200,299]],"bodyLimit":65536}}]}}
      TeXOnN3YalzEbPDcZkS3oPmKmwBsiXVmIR/H22DVdSVIgEA8TqV0IIIMUmSZO5vniNKzH92X3p3TzaJVSisYAg==
  - - SET
    - windrose:{default}:server:fra/ns1:detail
    - |-
      {"format":1,"life":1798285304511,"part":2,"body":{"a3e249d42ac0d986":{"reasons":[["status 200",1,[2]]],"latency":[0,0,85],"loads":[]}}}
      LpncHtj4TKfCO3Sxt4fYcPcGjoN4ILn1tZxFPQKg5IkKeCwJg0/5Fx74/zFhT5en56nm1RlS0pS6F8m5lPjkAg==
  - - SET
    - windrose:{default}:server:fra/ns1:listsa
    - |-
      {"format":1,"life":1798285304511,"part":1,"body":[]}
      RroD6kzFOmK9ibB37cXt4xZ4DhgkpZZuf0sjhh7/ird69YV2Yi8y8duF6yeFINz8UE3wlfPR3DMNUPzGTlrjBA==
  - - SET
    - windrose:{default}:server:fra/ns1:listsb
    - |-
      {"format":1,"life":1798285304511,"part":1,"body":[]}
      iiM7CPy2edNkR9rLzjgtDcHJGvulr2dW1xR7UtFul0fWzWw+LBZlpi0Dmq57OdgM3NVJW8mrf4kXLWaXMGk9DQ==
  - - SET
    - windrose:{default}:server:fra/ns1:listsc
    - |-
      {"format":1,"life":1798285304511,"part":1,"body":[]}
      hjt2Ee28HE4gZXfb2TdZBDTcTwJKUO7VN0Z4/rRlv3UgsD7vbOdYdTXbVmky5u4xFyo4VKbZXRzJ9eZBfqkpDg==
  - - SET
    - windrose:{default}:server:fra/ns1:listsd
    - |-
      {"format":1,"life":1798285304511,"part":1,"body":[]}
      AfLTT9yfkj5pVleZ5YRLd6XDxTA06vDLZEs0yFCr8Y1us6mkJR8mKOz2z0tX/klpjoGaLtml+LtK5jPctWlHBQ==
  - - SET
    - windrose:{default}:server:fra/ns1:listse
    - |-
      {"format":1,"life":1798285304511,"part":1,"body":[]}
      ZfM5AFUOqidwv3DTSLNmZI6yA2JIA3lUNH8gEVC1cHhtrBXzmsQS57lFLjixY8vb1djBHn8QwSNoTd4OBratAw==
  - - SET
    - windrose:{default}:server:fra/ns1:listsf
    - |-
      {"format":1,"life":1798285304511,"part":1,"body":[]}
      F5i6RqYXcMLKCuK1f96ZZ+DX4REbul9R9I8L0lK4cDSx8SxTfCzl16pSfsY7Yc4HRqOj9rAGhb9KbuSz1WLNAw==
  - - SET
    - windrose:{default}:server:fra/ns1:overrides
    - |-
      {"format":1,"life":1798285304511,"part":6,"body":{"made":[{"id":"d939839322","target":{"kind":"endpoint","service":"web","site":"fra","endpoint":"192.0.2.12"},"action":"drain","reason":"kernel","author":"alice","createdAt":1798285328947},{"id":"fdbc3b7cee","target":{"kind":"pool","service":"web","site":"sin"},"action":"down","reason":"flood","author":"bob","createdAt":1798285333078,"expiresAt":1800877333078},{"id":"b43eb6e024","target":{"kind":"site","site":"fra"},"action":"drain","reason":"cleared","author":"alice","createdAt":1798285338385}],"cleared":[{"id":"b43eb6e024","by":"bob","at":1798285338611}],"planned":[{"id":"7e8b609fa8","target":{"kind":"site","site":"iad"},"action":"drain","reason":"planned","author":"alice","createdAt":1798285335821,"startsAt":7195046400000,"expiresAt":7195060800000}]}}
      EnShqYqRqbsBE902UagKVSxQawsv+kIpIqTVnptOh+2n7h4nCVkItkUeI47JOtrQyrdjGFLq7yAemQqRIuuJDg==
  - - SET
    - windrose:{default}:server:fra/ns1:page
    - |-
      {"format":1,"life":1798285304511,"part":1,"body":{"url":null}}
      3kwUWzKjK3AJsIcIxV9lhzODHTQO43cKI8Dgkykwa+cHNi76OF8Pr15nhdnx/+TsrbEpuENy+gTu4rkX7k8XCA==
  - - SET
    - windrose:{default}:server:fra/ns1:pushes
    - |-
      {"format":1,"life":1798285304511,"part":4,"body":{"lived":16596,"last":{"1d91953b8aaf19d101fd6d00104f140a":["ok","",211,1798285325451],"34ba3bd678f7285c843a054e670d96c3":["critical","disk",0,1798285325662]}}}
      DIEzllIwapuqwPx2xQiqftgk38zVhNmowdBDd8Ma5WS4SwmPXnyvYAPPTRPlMbD2ndEHNNAbMSy6uUScMTDCCg==
  - - SET
    - windrose:{default}:server:fra/ns1:revoked
    - |-
      {"format":1,"life":1798285304511,"part":1,"body":{"made":[],"cleared":[]}}
      ASLui90cMzRpL3KU7n1Te0Pno+8patZsrX+Z4q8G/Z1hbfvnssHUMHH3ehfzbb5A0zVLqYCtVxrXaSDvmlODAw==
  - - SET
    - windrose:{shop}:server:fra/ns1
    - |-
      {"format":1,"life":1798285379742,"beat":205,"start":1798285379742.369,"parts":{"overrides":7,"challenges":2,"pushes":1,"checks":1,"detail":1,"page":1},"more":{"revoked":3,"listsa":18,"listsb":5,"listsc":1,"listsd":1,"listse":1,"listsf":1,"revisions":8,"rollouts":13,"traffic":2},"body":{"cut":false,"words":{"e3b0c44298fc1c14":""},"version":"0.2.0","commit":"3ca5e60c8216","time":1798285710000,"revision":"8ea4143abd30","digest":"af5fb3b14d94","digestAt":1798285678995,"sources":"16nhrnj,,,,b8ef92,,,,,,,,,,,","lived":316127,"queries":{"answered":0.01658761273461595,"lost":0},"load":{"fra":{"fixed":0,"own":0,"taken":0,"gone":0},"iad":{"fixed":0,"own":0,"taken":0,"gone":0},"sin":{"fixed":0,"own":0,"taken":0,"gone":0}},"shares":{"sites":{"fra":{"isUp":true,"mean":{"fixed":0,"own":0,"taken":0,"gone":0,"keeps":1,"takes":1},"reported":{"ageMs":0,"sent":0,"sentLong":0,"countedMs":0,"problem":"no load reported yet"},"most":320000,"keeps":1,"takes":1},"iad":{"isUp":true,"mean":{"fixed":0,"own":0,"taken":0,"gone":0,"keeps":1,"takes":1},"reported":{"ageMs":0,"sent":0,"sentLong":0,"countedMs":0,"problem":"no load reported yet"},"most":320000,"keeps":1,"takes":1},"sin":{"isUp":false,"mean":{"fixed":0,"own":0,"taken":0,"gone":0,"keeps":1,"takes":1},"reported":{"ageMs":0,"sent":0,"sentLong":0,"countedMs":0,"problem":"no load reported yet"},"most":320000,"keeps":1,"takes":1}},"sought":0},"steady":316127}}
      TYefOxfjAGNNG6UTYU17tyADFEAzlhiT8jLxVgY5a29WwcLNzCp6Yx0ujsQMM3Ihgotv5LDk4Tex/cv56T+ECw==
  - - SET
    - windrose:{shop}:server:fra/ns1:challenges
    - |-
      {"format":1,"life":1798285379742,"part":2,"body":{"made":[{"id":"075d815a5c1e8bb8","name":"_acme-challenge.www.shop.example.","value":"updated","author":"update:acme","createdAt":1798285647792,"expiresAt":1798289247792}],"cleared":[]}}
      Zjwq9N2hB6k9YELF/c9NA7Jt9aBcrNODv0B1FmjfBLlhgFPlj+i/0fSPOMn9KULx7UV4hgWQr0AK2U3t4uuPCg==
  - - SET
    - windrose:{shop}:server:fra/ns1:checks
    - |-
      {"format":1,"life":1798285379742,"part":1,"body":{"list":"e3b0c44298fc1c14","targets":[]}}
      wSGnLJT7so3YWpxITVsjFLtslG6y6eg6xFHKHnXggGnmjTVE5VoHpBgVp9f6VRJnppMTGaYFDkX8/Wqmgp4uAg==
  - - SET
    - windrose:{shop}:server:fra/ns1:detail
    - |-
      {"format":1,"life":1798285379742,"part":1,"body":{"e3b0c44298fc1c14":{"reasons":[],"latency":[],"loads":[]}}}
      Vn4JYLg+PU/tFpR/L2gYlDyM3OqpSdvbnJtaY1IHgO+chrKWLA4Ib0BDeAcgdiGpTT8ZSm/NX+/91f20sK1SAg==
  - - SET
    - windrose:{shop}:server:fra/ns1:listsa
    - |-
      {"format":1,"life":1798285379742,"part":18,"body":[{"service":"web","site":"iad","source":"endpoint:198.51.100.24","endpoints":[{"address":"198.51.100.24","weight":2}],"at":1798285647145,"server":"fra/ns1","author":"root","expiresAt":1824205647145},{"service":"web","site":"fra","source":"update:fra","endpoints":[{"address":"192.0.2.25"}],"at":1798285647637,"server":"fra/ns1","author":"update:fra"},{"service":"web","site":"fra","source":"gone","endpoints":[],"at":1798285669364,"server":"fra/ns1","author":"admin"}]}
      DmcfekxNuazr1sN0bwdobG1bcmDqf7I/KG9PqmgSzk0+Cw1v4egMhI4oO9ZAC9+h2F/p/Hw0TB2hsp3o/g20Ag==
  - - SET
    - windrose:{shop}:server:fra/ns1:listsb
    - |-
      {"format":1,"life":1798285379742,"part":5,"body":[{"service":"web","site":"fra","source":"asg","endpoints":[{"address":"192.0.2.21"},{"address":"192.0.2.22","weight":7}],"at":1798285643214,"server":"fra/ns1","author":"asg"},{"service":"web","site":"fra","source":"gone","endpoints":[{"address":"192.0.2.29"}],"at":1798285643347,"server":"fra/ns1","author":"admin"},{"service":"web","site":"iad","source":"shrunk","endpoints":[{"address":"198.51.100.26","heldUntil":1798289243692}],"at":1798285643692,"server":"fra/ns1","author":"admin"},{"service":"cart.apps.shop.example","site":"iad","source":"cluster","endpoints":[{"address":"198.51.100.23"}],"at":1798285643877,"server":"fra/ns1","author":"admin"},{"service":"*","site":"iad","source":"cluster","endpoints":[],"at":1798285643877,"server":"fra/ns1","author":"admin","staleAt":1824205643877},{"service":"web","site":"iad","source":"srv:consul","endpoints":[{"address":"198.51.100.33","weight":5}],"at":1798285644010,"server":"fra/ns1","author":"_web._tcp.cdn.example.","staleAt":1798285944010},{"service":"web","site":"fra","source":"file:plain","endpoints":[{"address":"192.0.2.31","weight":4}],"at":1798285644034,"server":"fra/ns1","author":"scratch/plain.txt of 2026-12-26T11:42:48.518Z","staleAt":1798285944034},{"service":"web","site":"fra","source":"file:sd","endpoints":[{"address":"192.0.2.32"}],"at":1798285644064,"server":"fra/ns1","author":"scratch/targets.json job=web of 2026-12-26T11:42:48.519Z","staleAt":1798285944064}]}
      E2c0b0RswLtVZSsbVJa4D04UXgR2MFjZGJZYfQ5kxVnpfLfxJY1iftxvcB9m4g7VShuOpYj4JA4+m/S7GOtGDQ==
  - - SET
    - windrose:{shop}:server:fra/ns1:listsc
    - |-
      {"format":1,"life":1798285379742,"part":1,"body":[]}
      XFFCChlOzmZjGjtmdoz76voRpiX9xPDmlo6GmxiFeC7XN44Ehag8N39nfq123HSxmNRVGEcmfEZrm6bi3FSQDg==
  - - SET
    - windrose:{shop}:server:fra/ns1:listsd
    - |-
      {"format":1,"life":1798285379742,"part":1,"body":[]}
      2tK0Es9P82hjX1+nzw9NEucuqi+KX/tLjV6ciCgB4Ddh9ayEoyEj3yQxqlPot4hfTIcs7Z/9f6CQbeqdBJEaBg==
  - - SET
    - windrose:{shop}:server:fra/ns1:listse
    - |-
      {"format":1,"life":1798285379742,"part":1,"body":[]}
      ODzHlrjAidiLjKDRbpBN9/ayeEnZGWUhJw5j2MgLXRx1OERhv7yEbqxDoY7OVf7ZxHb82Q9E9+wR4Lv6hwzJDw==
  - - SET
    - windrose:{shop}:server:fra/ns1:listsf
    - |-
      {"format":1,"life":1798285379742,"part":1,"body":[]}
      X1ZpHNSwb4jNvZKqYiSSoliEGl7CY4wzrqEPk0hJe6tVqh7q3B99Dx983r9bXTfLft8+R/F3K4EkKZOA3U2+BQ==
  - - SET
    - windrose:{shop}:server:fra/ns1:overrides
    - |-
      {"format":1,"life":1798285379742,"part":7,"body":{"made":[{"id":"334428712a","target":{"kind":"site","site":"sin"},"action":"drain","drill":true,"reason":"cleared","author":"admin","createdAt":1798285666999,"expiresAt":1798289266999},{"id":"2626d61e5e","target":{"kind":"site","site":"sin"},"action":"drain","drill":true,"reason":"running","author":"admin","createdAt":1798285678994,"expiresAt":1798372078994},{"id":"alert-1ba389a2b35f-mjuohs00-1","target":{"kind":"endpoint","service":"web","site":"sin","endpoint":"203.0.113.10"},"action":"drain","reason":"alert Disk: disk full","author":"pager","createdAt":1798285692189,"expiresAt":1798890492189},{"id":"alert-91367d4550b6-mjuohs00-1","target":{"kind":"pool","service":"near","site":"sin"},"action":"drain","reason":"alert Errors","author":"pager","createdAt":1798285692189,"expiresAt":1798890492189},{"id":"alert-de84b42eea2b-mjuohs00-1","target":{"kind":"pool","service":"near","site":"sin"},"action":"drain","reason":"alert Slow","author":"pager","createdAt":1798285692189,"expiresAt":1798890492189}],"cleared":[{"id":"334428712a","by":"root","at":1798285668956}],"partial":[{"id":"311450e94b","target":{"kind":"pool","service":"near","site":"fra"},"action":"drain","percent":25,"reason":"quarter","author":"alice","createdAt":1798285682053},{"id":"66fe929820","target":{"kind":"site","site":"iad"},"action":"drain","percent":10,"reason":"tenth","author":"alice","createdAt":1798285689377,"startsAt":7195046400000,"expiresAt":7195060800000}]}}
      jtmvDZhJJtRC8AOOFonoNOpvQGDYLrCTLCEX92eiBpuLuioQwN0GoyshpDvIrucDLUv+xLToPyEVJ+iEfl7UCQ==
  - - SET
    - windrose:{shop}:server:fra/ns1:page
    - |-
      {"format":1,"life":1798285379742,"part":1,"body":{"url":null}}
      4U3JhsNkTp36tw1NQeMANl+03iUrJ8K7tb+kHJMtgmeQfPCZxpbL5Ta2+uxIPAramQeLBRvsvO2yXb4DAOdBBw==
  - - SET
    - windrose:{shop}:server:fra/ns1:pushes
    - |-
      {"format":1,"life":1798285379742,"part":1,"body":{"lived":563,"last":{}}}
      wugsXgg85oEkRV6B8LMKxVsXHqwZjdFQSq7A8AIQdXPvgu4lz+pf+FyNHksO0m03r+x2LMURASlO8XLyEunNCg==
  - - SET
    - windrose:{shop}:server:fra/ns1:revisions
    - |-
      {"format":1,"life":1798285379742,"part":8,"body":{"3e56d041bb275f369d3b80483ad219f7ee40199db0931062ed17464f66322076":"H4sIAAAAAAAAA61UTY/bNhD9KwOip0LhSt5dtOWpARL0UrSH3QIFVoZBk7M2sxQpcGgrjrH/vRhK8kc+0Byigy1SjzNvHt/MUTw7jyTUUZi4Cxmt/BQDCiV+enz8E5ptG36Hh7/fQqAGtpFypyljggaaLTT3HTQD3NbEqL8eGNQGRr6FZvGLrGUtmzaISgTdIcn8MQslvKOMFgZctyHgAAF1akMX9/OmqARh2juDJA+680IJchlJtQHgOWkFRyhk00HBu/cVGN1r4/JBwV3ND7wy0ml7hfzn4VtIcuEK+fDH15Ezq0JkwHX5B+ijd+agQHs/buTsFTQ0f42eJuRIf34HwGD76EImBU/NbwtZy4Vs6uUZQHGX5oTz03s98uWbU0Am6Wy2N2WbJR5rOkWwX0KzThvMJD9QDBV4vUZPjPoQ14rrgtdzjEnFa6a/yvtGNnXNZKsTySJhoJ3nN0p7BasB13KVTS+NDRI/6q73yNHP8Yv2T4v6lr3S3MqmruBi1RQx2CIcdFaa10i5mpWuJpW5UvbHScw75ldKuGRddj9PfFcvZ1667y+zae//P9P9OdMpjrHhu+McQXunSQHaDV7LNcXjvhydMHfqhOAgCU1MlhRcdvHk7m3sT9BR9hO6fGPouE8ZsQg9DENxQjVJz7/VWI+xYb69Al+N3jp1+NQC2PVe59EVrfhZ6r6nVijWdj6uTYcKnoZhmBy/663OF25/A0fI5DaKNZIveOBby1iW1ZhxOs888xDTy2Un1TeLu+XZaedonHgMN1KIpSIeO7McP3T+hZgRHv99hFYQmhgsJNw7cjG0oqQdXLApEs7TzgXjd5a1uZqDyzZsMLKgVme91lTK32B8RrTS0L4CKW8yUpZdZ9fLCqyjrINBBZuEOq+MS8YXW2x2OumQcVKbtZlyzZdNu7R3e07RjBp+DYNpj3a1Pih4KnfitC2dtfzmEeMdljHSinnevnvfigoGl7fckgueti9dBT5SnpKL19f/AEZ+YlapBgAA"}}
      c3Etsp1SaYA8pmAaO9S+KH2Q7eSxgYkZ+IWjUvcCtKsHa/n5uK9Kj9YjdiPkUGI7SZL9iNR7ATminHelskhgDA==
  - - SET
    - windrose:{shop}:server:fra/ns1:revoked
    - |-
      {"format":1,"life":1798285379742,"part":3,"body":{"made":[{"id":"e9b53d0a68240262","sha256":"e326f00d85283339f675af338c47a3851350e31d2f87d96c090bc96efbb2daec","createdAt":1798285695655},{"id":"f30c0aa1cd661825","sha256":"496c17b3a827d61df2812821b20c592069c8032c2ad6186a55fe7fc654a7d8e8","createdAt":1798285697730}],"cleared":[]}}
      Uy99HKvO//xcMkjox4JjKue2cpwU/syljN7b6NdqbuDJ+Z1cmET01cqjnOXWufsUV2vWRV/T0topQn1thrNyCg==
  - - SET
    - windrose:{shop}:server:fra/ns1:rollouts
    - |-
      {"format":1,"life":1798285379742,"part":13,"body":{"ledger":[{"author":"root","reason":"back","plan":"Back to the revision of rollout ec6fce2884.","kind":"rollback","content":"3e56d041bb275f369d3b80483ad219f7ee40199db0931062ed17464f66322076","id":"e8eeba3e01","first":"fra/ns1","at":1798285620219,"parent":"d63d7f673a","generation":4,"agreed":["fra/ns1","iad/ns2"],"doneAt":1798285642703},{"author":"root","reason":"third","plan":"Plan: 1 name removed; no clients move between sites.\n- _acme-challenge.www.shop.example. is no longer steered (was null)\n~ note.shop.example. TXT 3600 \"second revision\" -> 3600 \"third revision\"","kind":"apply","content":"eea698072fc5ddb3de7c1806dc4d8388f72bc57e749107ec38f319bb6a09aaa7","id":"d63d7f673a","first":"fra/ns1","at":1798285588112,"parent":"ec6fce2884","generation":3,"agreed":["fra/ns1","iad/ns2"],"doneAt":1798285607836},{"author":"root","reason":"second","plan":"Plan: 1 name removed; no clients move between sites.\n- _acme-challenge.www.shop.example. is no longer steered (was null)\n~ note.shop.example. TXT 3600 \"first revision\" -> 3600 \"second revision\"","kind":"apply","content":"3e56d041bb275f369d3b80483ad219f7ee40199db0931062ed17464f66322076","id":"ec6fce2884","first":"fra/ns1","at":1798285560423,"parent":"fbd9ad795d","generation":2,"agreed":["fra/ns1","iad/ns2"],"doneAt":1798285571071},{"author":"root","reason":"first","plan":"Plan: 2 names removed; 58.9 % of the clients of near move.\n- old.shop.example. is no longer steered (was near)\n- _acme-challenge.www.shop.example. is no longer steered (was null)\n~ moved.shop.example. is steered by web, was near\n+ new.shop.example. is steered by near\n~ near, then web A: 58.9 % of clients (by population) move\n~ note.shop.example. TXT 3600 \"own file\" -> 3600 \"first revision\"\n+ guarantee \"all clients of near served with up to 1 site down\" added\n+ guarantee \"all clients of near served by fra, iad, sin, whatever fails\" added\n+ guarantee \"country:DE of near served within 20000 km with up to 1 site down\" added","kind":"apply","content":"dd627e9cab4b240302b3b4d67aa9d0106d5fdf49f8b4c102e93f0ebdc27f79ab","id":"fbd9ad795d","first":"fra/ns1","at":1798285467912,"parent":null,"generation":1,"agreed":["fra/ns1","iad/ns2"],"doneAt":1798285503363}],"serving":"3e56d041bb275f369d3b80483ad219f7ee40199db0931062ed17464f66322076"}}
      OrR+2oy7iLqK/bGVa4h0w2x7zzioLahRbPkdMZMRb23INIjs8I3O9Klpa+qZ5xTAlHHfNICn/uCg5LK6OACtDQ==
  - - SET
    - windrose:{shop}:server:fra/ns1:traffic
    - |-
      {"format":1,"life":1798285379742,"part":2,"body":{"at":1798285710975,"firstAt":1798285650027,"spans":{"hour":{"series":[[1798285620000,{"queries":[["",1]],"sites":[["fra",1]]}],[1798285680000,{"queries":[["",1]]}]],"since":1798285500000,"lists":{"queries":[["",2]],"services":[["cdn",1]],"zones":[["counted.example.",1],["shop.example.",1]],"types":[["A",2]],"rcodes":[["NOERROR",2]],"names":[["cdn.shop.example.",1],["ns1.counted.example.",1]],"countries":[["",2]],"resolversWithoutSubnet":[["127.0.0.1",2]]}},"day":{"series":[[1798285500000,{"queries":[["",2]],"sites":[["fra",1]]}]],"since":1798282800000,"lists":{"queries":[["",2]],"services":[["cdn",1]],"zones":[["counted.example.",1],["shop.example.",1]],"types":[["A",2]],"rcodes":[["NOERROR",2]],"names":[["cdn.shop.example.",1],["ns1.counted.example.",1]],"countries":[["",2]],"resolversWithoutSubnet":[["127.0.0.1",2]]}},"week":{"series":[[1798282800000,{"queries":[["",2]],"sites":[["fra",1]]}]],"since":1798243200000,"lists":{"queries":[["",2]],"services":[["cdn",1]],"zones":[["counted.example.",1],["shop.example.",1]],"types":[["A",2]],"rcodes":[["NOERROR",2]],"names":[["cdn.shop.example.",1],["ns1.counted.example.",1]],"countries":[["",2]],"resolversWithoutSubnet":[["127.0.0.1",2]]}}},"classes":[{"service":"cdn","map":"none","classes":[[0,0.98]]}]}}
      H+VKSRdG34FyuN92mFKjIjnqXTtxo1aW8aeVzph9xz6cYunxOMzbdjQVuEjsdTeK/Efbm2DRUkt65/CLL6vMBA==
  - - SET
    - windrose:{shop}:server:iad/ns2
    - |-
      {"format":1,"life":1798285379856,"beat":187,"start":1798285379856.112,"parts":{"overrides":7,"challenges":2,"pushes":1,"checks":1,"detail":1,"page":1},"more":{"revoked":3,"listsa":5,"listsb":4,"listsc":1,"listsd":1,"listse":1,"listsf":1,"revisions":8,"rollouts":13,"traffic":1},"body":{"cut":false,"words":{"e3b0c44298fc1c14":""},"version":"0.2.0","commit":"3ca5e60c8216","time":1798285710000,"revision":"8ea4143abd30","digest":"af5fb3b14d94","digestAt":1798285679114,"sources":"16nhrnj,,,,b8ef92,,,,,,,,,,,","lived":315080,"queries":{"answered":0.03240001381365518,"lost":0},"load":{"fra":{"fixed":0,"own":0,"taken":0,"gone":0},"iad":{"fixed":0,"own":0,"taken":0,"gone":0},"sin":{"fixed":0,"own":0,"taken":0,"gone":0}},"steady":315080}}
      t311NF2JDZ9msQMBhVSUNV8mtsr3eGxL89sqCg3Dz0xWp2JJ7WtXCZLDLzb+uOAja8Z4NPRecXUGG55MOeYkDw==
  - - SET
    - windrose:{shop}:server:iad/ns2:challenges
    - |-
      {"format":1,"life":1798285379856,"part":2,"body":{"made":[{"id":"075d815a5c1e8bb8","name":"_acme-challenge.www.shop.example.","value":"updated","author":"update:acme","createdAt":1798285647792,"expiresAt":1798289247792}],"cleared":[]}}
      DHZueEyjJLBHD0tS/tuyAmiopZ4TuH3l9hWkN//j7bhzDWNtIeQSy/5zV0EMZk8b0fTnBbI3Yp1UXHaWNutxDA==
  - - SET
    - windrose:{shop}:server:iad/ns2:checks
    - |-
      {"format":1,"life":1798285379856,"part":1,"body":{"list":"e3b0c44298fc1c14","targets":[]}}
      4DQdRHAXOZ/vAdBL6M46zWt3SjUctp1v3RJGZPFbEfSsujsTCPYDe2yrTg1gRJeq/g+e0PlM7VK19CRWxyHnBg==
  - - SET
    - windrose:{shop}:server:iad/ns2:detail
    - |-
      {"format":1,"life":1798285379856,"part":1,"body":{"e3b0c44298fc1c14":{"reasons":[],"latency":[],"loads":[]}}}
      2tcUF8eZIlxYYBwDW3aiQtGkQt499q1c2P8G0TZWDYL++Vk3Zl3Ry07R6xsnVkjv7UQmk4l4FezGAngBPa3IAA==
  - - SET
    - windrose:{shop}:server:iad/ns2:listsa
    - |-
      {"format":1,"life":1798285379856,"part":5,"body":[{"service":"web","site":"iad","source":"endpoint:198.51.100.24","endpoints":[{"address":"198.51.100.24","weight":2}],"at":1798285647145,"server":"fra/ns1","author":"root","expiresAt":1824205647145},{"service":"web","site":"fra","source":"update:fra","endpoints":[{"address":"192.0.2.25"}],"at":1798285647637,"server":"fra/ns1","author":"update:fra"},{"service":"web","site":"fra","source":"gone","endpoints":[],"at":1798285669364,"server":"fra/ns1","author":"admin"}]}
      nJzp77/jbU2wDkQg674eUSWhg+7a7An4Uf+DSSta8hW0a4UuIPRpIE0GnRh+MkV0xAifgEnPz3jWv5euDHTFAA==
  - - SET
    - windrose:{shop}:server:iad/ns2:listsb
    - |-
      {"format":1,"life":1798285379856,"part":4,"body":[{"service":"web","site":"fra","source":"asg","endpoints":[{"address":"192.0.2.21"},{"address":"192.0.2.22","weight":7}],"at":1798285643214,"server":"fra/ns1","author":"asg"},{"service":"web","site":"fra","source":"gone","endpoints":[{"address":"192.0.2.29"}],"at":1798285643347,"server":"fra/ns1","author":"admin"},{"service":"web","site":"iad","source":"shrunk","endpoints":[{"address":"198.51.100.26","heldUntil":1798289243692}],"at":1798285643692,"server":"fra/ns1","author":"admin"},{"service":"cart.apps.shop.example","site":"iad","source":"cluster","endpoints":[{"address":"198.51.100.23"}],"at":1798285643877,"server":"fra/ns1","author":"admin"},{"service":"*","site":"iad","source":"cluster","endpoints":[],"at":1798285643877,"server":"fra/ns1","author":"admin","staleAt":1824205643877},{"service":"web","site":"iad","source":"srv:consul","endpoints":[{"address":"198.51.100.33","weight":5}],"at":1798285644010,"server":"fra/ns1","author":"_web._tcp.cdn.example.","staleAt":1798285944010},{"service":"web","site":"fra","source":"file:plain","endpoints":[{"address":"192.0.2.31","weight":4}],"at":1798285644034,"server":"fra/ns1","author":"scratch/plain.txt of 2026-12-26T11:42:48.518Z","staleAt":1798285944034},{"service":"web","site":"fra","source":"file:sd","endpoints":[{"address":"192.0.2.32"}],"at":1798285644064,"server":"fra/ns1","author":"scratch/targets.json job=web of 2026-12-26T11:42:48.519Z","staleAt":1798285944064}]}
      dY0ZMLKoDs2o2luz/koePKx2zWbatE6NMBoIwRW8+VAGU28cC9lwDK7z7kGFWLhJrDDp8t5FfCAk+VNLm3urCQ==
  - - SET
    - windrose:{shop}:server:iad/ns2:listsc
    - |-
      {"format":1,"life":1798285379856,"part":1,"body":[]}
      VZx82STwc3WQ2QcvJeix/kW3X7GKpsJCYAWN5A468Ljc97tY5DLPQ+7i9AgeITlwnjee7uwbejBmdiVsXhvTAg==
  - - SET
    - windrose:{shop}:server:iad/ns2:listsd
    - |-
      {"format":1,"life":1798285379856,"part":1,"body":[]}
      Fq1i0cTCvwn7ujWG/25cHUWFM9fpmK6d2XZ4l09cs4dBD0Vy/OI1QtFkSAghfWVl39jyBQwlf8rHtirFjVgtBw==
  - - SET
    - windrose:{shop}:server:iad/ns2:listse
    - |-
      {"format":1,"life":1798285379856,"part":1,"body":[]}
      NnwPLUUUQe5hT1ziT0qbHiZ4xMuef/EijAgPpaGmx3RJITZ4vs1vf2GUAnVm+mJmI2PGh++DbKdRt8rlWEBZCQ==
  - - SET
    - windrose:{shop}:server:iad/ns2:listsf
    - |-
      {"format":1,"life":1798285379856,"part":1,"body":[]}
      jz66bCdigpgOz7YYtLUGMIprdG+cB4VNO0+ZSrh2KTQx4/44BVXWUfSMZtYKOqBVP6Ksv2KP3R532zAD1GcJDw==
  - - SET
    - windrose:{shop}:server:iad/ns2:overrides
    - |-
      {"format":1,"life":1798285379856,"part":7,"body":{"made":[{"id":"334428712a","target":{"kind":"site","site":"sin"},"action":"drain","drill":true,"reason":"cleared","author":"admin","createdAt":1798285666999,"expiresAt":1798289266999},{"id":"2626d61e5e","target":{"kind":"site","site":"sin"},"action":"drain","drill":true,"reason":"running","author":"admin","createdAt":1798285678994,"expiresAt":1798372078994},{"id":"alert-1ba389a2b35f-mjuohs00-1","target":{"kind":"endpoint","service":"web","site":"sin","endpoint":"203.0.113.10"},"action":"drain","reason":"alert Disk: disk full","author":"pager","createdAt":1798285692189,"expiresAt":1798890492189},{"id":"alert-91367d4550b6-mjuohs00-1","target":{"kind":"pool","service":"near","site":"sin"},"action":"drain","reason":"alert Errors","author":"pager","createdAt":1798285692189,"expiresAt":1798890492189},{"id":"alert-de84b42eea2b-mjuohs00-1","target":{"kind":"pool","service":"near","site":"sin"},"action":"drain","reason":"alert Slow","author":"pager","createdAt":1798285692189,"expiresAt":1798890492189}],"cleared":[{"id":"334428712a","by":"root","at":1798285668956}],"partial":[{"id":"311450e94b","target":{"kind":"pool","service":"near","site":"fra"},"action":"drain","percent":25,"reason":"quarter","author":"alice","createdAt":1798285682053},{"id":"66fe929820","target":{"kind":"site","site":"iad"},"action":"drain","percent":10,"reason":"tenth","author":"alice","createdAt":1798285689377,"startsAt":7195046400000,"expiresAt":7195060800000}]}}
      91GicFCMpnaKN9kRrUwKWnXpwYz/ULZ08HsJn1i6jccVTSpPOmJYwvx5Kjszzex154WA87B5xzeTSph5grRMDg==
  - - SET
    - windrose:{shop}:server:iad/ns2:page
    - |-
      {"format":1,"life":1798285379856,"part":1,"body":{"url":null}}
      gHsCMpILXnWwcMfgc3oADgOec6h7SW0bgO9K/YrHtMCZRwFFPQR1T+Qcp42XCEogPYtdc8wTgxJgLRNNfz1BBw==
  - - SET
    - windrose:{shop}:server:iad/ns2:pushes
    - |-
      {"format":1,"life":1798285379856,"part":1,"body":{"lived":667,"last":{}}}
      Z6eHt6Whm2RD+qgv5Ivd+0jtXWI9RZV1QSEkHKQL5gPkC4tjIaUC0rrzv0w9YywH4+czDvTBn761YENshc/hDg==
  - - SET
    - windrose:{shop}:server:iad/ns2:revisions
    - |-
      {"format":1,"life":1798285379856,"part":8,"body":{"3e56d041bb275f369d3b80483ad219f7ee40199db0931062ed17464f66322076":"H4sIAAAAAAAAA61UTY/bNhD9KwOip0LhSt5dtOWpARL0UrSH3QIFVoZBk7M2sxQpcGgrjrH/vRhK8kc+0Byigy1SjzNvHt/MUTw7jyTUUZi4Cxmt/BQDCiV+enz8E5ptG36Hh7/fQqAGtpFypyljggaaLTT3HTQD3NbEqL8eGNQGRr6FZvGLrGUtmzaISgTdIcn8MQslvKOMFgZctyHgAAF1akMX9/OmqARh2juDJA+680IJchlJtQHgOWkFRyhk00HBu/cVGN1r4/JBwV3ND7wy0ml7hfzn4VtIcuEK+fDH15Ezq0JkwHX5B+ijd+agQHs/buTsFTQ0f42eJuRIf34HwGD76EImBU/NbwtZy4Vs6uUZQHGX5oTz03s98uWbU0Am6Wy2N2WbJR5rOkWwX0KzThvMJD9QDBV4vUZPjPoQ14rrgtdzjEnFa6a/yvtGNnXNZKsTySJhoJ3nN0p7BasB13KVTS+NDRI/6q73yNHP8Yv2T4v6lr3S3MqmruBi1RQx2CIcdFaa10i5mpWuJpW5UvbHScw75ldKuGRddj9PfFcvZ1667y+zae//P9P9OdMpjrHhu+McQXunSQHaDV7LNcXjvhydMHfqhOAgCU1MlhRcdvHk7m3sT9BR9hO6fGPouE8ZsQg9DENxQjVJz7/VWI+xYb69Al+N3jp1+NQC2PVe59EVrfhZ6r6nVijWdj6uTYcKnoZhmBy/663OF25/A0fI5DaKNZIveOBby1iW1ZhxOs888xDTy2Un1TeLu+XZaedonHgMN1KIpSIeO7McP3T+hZgRHv99hFYQmhgsJNw7cjG0oqQdXLApEs7TzgXjd5a1uZqDyzZsMLKgVme91lTK32B8RrTS0L4CKW8yUpZdZ9fLCqyjrINBBZuEOq+MS8YXW2x2OumQcVKbtZlyzZdNu7R3e07RjBp+DYNpj3a1Pih4KnfitC2dtfzmEeMdljHSinnevnvfigoGl7fckgueti9dBT5SnpKL19f/AEZ+YlapBgAA"}}
      vdYD76ZjwbMgbi75siYX8t3FamPNUdGXF+fhtxLAIl+YICbMLpjSNjzYxTP+F+VAiXzMRfWgFi3+ASjmDPA6AA==
  - - SET
    - windrose:{shop}:server:iad/ns2:revoked
    - |-
      {"format":1,"life":1798285379856,"part":3,"body":{"made":[{"id":"e9b53d0a68240262","sha256":"e326f00d85283339f675af338c47a3851350e31d2f87d96c090bc96efbb2daec","createdAt":1798285695655},{"id":"f30c0aa1cd661825","sha256":"496c17b3a827d61df2812821b20c592069c8032c2ad6186a55fe7fc654a7d8e8","createdAt":1798285697730}],"cleared":[]}}
      8MNYRF1xkPh3tdZHDgeFw6NbYDMciC5235RjqV3tPIqCw9TNHtqEfbg5S/BdxotgVqKVPWJS65/tubhdjiMSBQ==
  - - SET
    - windrose:{shop}:server:iad/ns2:rollouts
    - |-
      {"format":1,"life":1798285379856,"part":13,"body":{"ledger":[{"author":"root","reason":"back","plan":"Back to the revision of rollout ec6fce2884.","kind":"rollback","content":"3e56d041bb275f369d3b80483ad219f7ee40199db0931062ed17464f66322076","id":"e8eeba3e01","first":"fra/ns1","at":1798285620219,"parent":"d63d7f673a","generation":4,"agreed":["fra/ns1","iad/ns2"],"doneAt":1798285642703},{"author":"root","reason":"third","plan":"Plan: 1 name removed; no clients move between sites.\n- _acme-challenge.www.shop.example. is no longer steered (was null)\n~ note.shop.example. TXT 3600 \"second revision\" -> 3600 \"third revision\"","kind":"apply","content":"eea698072fc5ddb3de7c1806dc4d8388f72bc57e749107ec38f319bb6a09aaa7","id":"d63d7f673a","first":"fra/ns1","at":1798285588112,"parent":"ec6fce2884","generation":3,"agreed":["fra/ns1","iad/ns2"],"doneAt":1798285607836},{"author":"root","reason":"second","plan":"Plan: 1 name removed; no clients move between sites.\n- _acme-challenge.www.shop.example. is no longer steered (was null)\n~ note.shop.example. TXT 3600 \"first revision\" -> 3600 \"second revision\"","kind":"apply","content":"3e56d041bb275f369d3b80483ad219f7ee40199db0931062ed17464f66322076","id":"ec6fce2884","first":"fra/ns1","at":1798285560423,"parent":"fbd9ad795d","generation":2,"agreed":["fra/ns1","iad/ns2"],"doneAt":1798285571071},{"author":"root","reason":"first","plan":"Plan: 2 names removed; 58.9 % of the clients of near move.\n- old.shop.example. is no longer steered (was near)\n- _acme-challenge.www.shop.example. is no longer steered (was null)\n~ moved.shop.example. is steered by web, was near\n+ new.shop.example. is steered by near\n~ near, then web A: 58.9 % of clients (by population) move\n~ note.shop.example. TXT 3600 \"own file\" -> 3600 \"first revision\"\n+ guarantee \"all clients of near served with up to 1 site down\" added\n+ guarantee \"all clients of near served by fra, iad, sin, whatever fails\" added\n+ guarantee \"country:DE of near served within 20000 km with up to 1 site down\" added","kind":"apply","content":"dd627e9cab4b240302b3b4d67aa9d0106d5fdf49f8b4c102e93f0ebdc27f79ab","id":"fbd9ad795d","first":"fra/ns1","at":1798285467912,"parent":null,"generation":1,"agreed":["fra/ns1","iad/ns2"],"doneAt":1798285503363}],"serving":"3e56d041bb275f369d3b80483ad219f7ee40199db0931062ed17464f66322076"}}
      5tonaGG3Mvw2WPLms/HDMVFOZjl1CxwIJAjZiATSsOo3oDQdgCBfHg1LPZl599V9lN8BIqddziK+CR7V13m9CQ==
  - - SET
    - windrose:{shop}:server:iad/ns2:traffic
    - |-
      {"format":1,"life":1798285379856,"part":1,"body":{"at":1798285710754,"firstAt":1798285695444,"spans":{"hour":{"series":[[1798285680000,{"queries":[["",2]]}]],"since":1798285500000,"lists":{"queries":[["",2]],"zones":[["counted.example.",2]],"types":[["A",1],["TXT",1]],"rcodes":[["NOERROR",2]],"names":[["ns1.counted.example.",2]],"countries":[["",2]],"resolversWithoutSubnet":[["127.0.0.1",2]]}},"day":{"series":[[1798285500000,{"queries":[["",2]]}]],"since":1798282800000,"lists":{"queries":[["",2]],"zones":[["counted.example.",2]],"types":[["A",1],["TXT",1]],"rcodes":[["NOERROR",2]],"names":[["ns1.counted.example.",2]],"countries":[["",2]],"resolversWithoutSubnet":[["127.0.0.1",2]]}},"week":{"series":[[1798282800000,{"queries":[["",2]]}]],"since":1798243200000,"lists":{"queries":[["",2]],"zones":[["counted.example.",2]],"types":[["A",1],["TXT",1]],"rcodes":[["NOERROR",2]],"names":[["ns1.counted.example.",2]],"countries":[["",2]],"resolversWithoutSubnet":[["127.0.0.1",2]]}}},"classes":[]}}
      rxTwhob6JNGuhYFu5tfEZ8p5lFP8cpTw4NFw8G/RKx6oE5WllPYQ0VwvfzMZVXb9oTZI/Qn/cRhF7+wweYyrDQ==
