# Recorded by "npm run freeze". Do not edit. All keys and tokens were made for this test.
at: 2026-12-28T07:35:16.195Z
remembered:
  reader: e52W3_5XMqUSJ1jZPG2bS05BkVQ2fb6GU1eNWmEGJOY
  operator: YmuvUk3w_SzrOCojLBRtMBGIet_nYkzr34eShUYcuME
  pusher: NSXVm3yoIZgFHZv_HGCDv1kpUODMz8Y72OUw99dCYi0
  past: 2026-12-28T07:33:41.625Z
  admin: 4JMwGoKSq6GITANFIMlEdZbOQzRixZ8N6Mx_NiHqEmM
  asg: W8Xij9krMS80cifWF508FhDtHOc1_fc33-4aJEKAKnM
  pager: Q9QM5up4xlnUvCAnNEjggMnhdvOldxX15kP0wZoC2D0
  expiring: 8LLluLo3jKkAl9nWFxkgANYAtLK_rFG4o_hfJPVFjdI
  expired: nxWVRSXp-CsieXBMulxEc3dfhKnnRdR60QM3p7goF4k
  left: FupFJw0b2I2Pxwxff0HIkpcyHbrcPmWdOzaxYCcNc0w
  returned: r364JFDHPL7kyDBb30JEO2rvs3cUhDTTPxy_oZxEEvo
  retired: tc1ADO_7NOgwzBsR8Kpl8-qOmA9ukZB7yCha3GzbPTI
  first: aa2868eec9
  head: 015a21e100
  clearedDrill: 8d35159004
  listedAt: 2026-12-28T07:34:44.385Z
  runningDrill: 4fc82c1f51
  openSession: 1798486487501.w3LnaoZW5Awp6bSQNQ6IS3Bm4mPkczB8EiN-6FB_ZBw
  closedSession: 1798486490342.kX6YqhNwbMUEJpHRAHBke3aYd95cbWVyDi91B9_SNCU
files:
  keys/agent-sin-probe-1.pem: |
    -----BEGIN PRIVATE KEY-----
    MC4CAQAwBQYDK2VwBCIEIPiTllovPgUb8ga3HUR9oi4b5jfdwv71Hpqyo9wpLBX5
    -----END PRIVATE KEY-----
  keys/dnssec/Kgslb.example.+013+23096.key: |
    ; This is a key-signing key, keyid 23096, for gslb.example.
    ; Created: 20261228073320
    ; Publish: 20261227073320
    ; Activate: 20261227073320
    gslb.example. IN DNSKEY 257 3 13 9QQiDyvFTIa/E20d3AkpGXJWF2ll/X9Xk93DZfn4UAIKQLzhixIDbXAbqLEOMb1VJwO/RaSTaRO0mpQ4UGq+AA==
  keys/dnssec/Kgslb.example.+013+23096.private: |
    Private-key-format: v1.3
    Algorithm: 13 (ECDSAP256SHA256)
    PrivateKey: RR011kquOA5U3DaS+xsqa/VZst2Ew1uSe97gWgL5yTs=
    Created: 20261228073320
    Publish: 20261227073320
    Activate: 20261227073320
  keys/fleet.yaml: |
    # Public keys of the fleet, made by "windrose keys fleet"
    servers:
      fra/ns1: ["MP+IVaaS3QhKdOltiUWGrGLraGdeIPLGYmJ15exEQCo="]
      iad/ns2: ["X2cWna6a/DXO3A2jm+WDJITuWQIERQwlD9G6stUYGZA="]
    agents:
      sin/probe-1: ["udZ9ejRcrZE8vFCFxU6L4OpKPtpH5uoLycZASMF0Obs="]
  keys/server-fra-ns1.pem: |
    -----BEGIN PRIVATE KEY-----
    MC4CAQAwBQYDK2VwBCIEIJ6Cq/DxyFqlYj6CcZGC2P448WiVK7iRfMRsOntIsXKP
    -----END PRIVATE KEY-----
  keys/server-iad-ns2.pem: |
    -----BEGIN PRIVATE KEY-----
    MC4CAQAwBQYDK2VwBCIEIB2BbSRxCHV0yu1bl6HxaR3obvD1Gj6E6dCciRsNxwpc
    -----END PRIVATE KEY-----
  keys/tokens.yaml: |
    # Tokens of the control API, by their hashes. Made by "windrose keys token"
    grafana:
      role: read
      sha256: 943b92b33e1becac31486580d9d3c95cad8df5fa8d1839909e43c42bfb792ba9
    alice:
      role: operate
      sha256: 4fa9c1f5049964dfbf75bb9cbc535dc21a95368e3541b33a8a639716dd4dea9c
    batch:
      role: push
      check: heartbeat
      sha256: e4fe2d7709805187e249c0226956b233c3cf4b74f6a87f28979e2bf86d952171
  next/shop.zone: |
    $TTL 1h
    @ SOA ns1 hostmaster 1 1h 15m 1w 30s
    @ NS ns1
    ns1 A 127.0.0.1
    note TXT "third revision"
  shop/keys/fleet.yaml: |
    # Public keys of the fleet, made by "windrose keys fleet"
    servers:
      fra/ns1: ["1yXfqAyL+Sd7RFA8Qacu3A+PHywX09haOEtRQzV09dM="]
      iad/ns2: ["HNUULF+lUINov6A9ACCSg6lA4Z8+jHZimOL/MYIKCFw="]
      sin/ns3: ["AtScbQdmFiuU96f0ThR/S6kdmwKZxaE1T3Z/LqsMluA="]
  shop/keys/server-fra-ns1.pem: |
    -----BEGIN PRIVATE KEY-----
    MC4CAQAwBQYDK2VwBCIEIPRZqKdImV5wmvxa7VqliTjTGhacj/e1hGfpd9Rh9b8F
    -----END PRIVATE KEY-----
  shop/keys/server-iad-ns2.pem: |
    -----BEGIN PRIVATE KEY-----
    MC4CAQAwBQYDK2VwBCIEICsyEBN7seu1Wa1WLKXFxe1ZiH7O91OaaALSBbC1BqZl
    -----END PRIVATE KEY-----
  shop/keys/server-sin-ns3.pem: |
    -----BEGIN PRIVATE KEY-----
    MC4CAQAwBQYDK2VwBCIEICtl2KzVrvCfeqCGwFFPkjDWFICE1g1grW0Arl+sDoeq
    -----END PRIVATE KEY-----
  shop/tokens-all.yaml: |
    # Tokens of the control API, by their hashes. Made by "windrose keys token"
    admin:
      role: administer
      sha256: 9cc7c76a631f7077f33aaa6cab37f946dc93d33b5c2bbb85a8743e76061ebc20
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
      sha256: 159242e193c3cae68c75775d917593691d0f400c11ebda71fff7bb58dec72649
    pager:
      role: alert
      sites:
        - sin
      sha256: 7003d2d661b09f5d541b0321c34eecf1fb9fa55546d2610545237999902f3dd3
    expiring:
      role: operate
      sha256: 12c19ac149cd79a399da767e0c3083c605291959c9d26f86aba06af45e179b62
      expires: 2036-12-25T07:33:51Z
    expired:
      role: operate
      sha256: 8e158f257a28961c7b32fbbad298feae3507b67a581ad16ce1575ade363a165c
      expires: 2026-12-28T07:33:53Z
    left:
      role: operate
      sha256: 2a7e769f56dd96ee17d5f87e93c1b12b98fc160ac57ab902c41e23230ff5dd2f
    returned:
      role: operate
      sha256: fb87a2ffc4b17c55332dfcc113846cae39e7c0be80df35ba748b6c092fa64aeb
    retired:
      role: read
      sha256: c5b4618c4ee083888ef486c52ef0b869a67212e44cf20364e5174bbed835dd45
  shop/tokens-ns2.yaml: |
    # Tokens of the control API, by their hashes. Made by "windrose keys token"
    admin:
      role: administer
      sha256: 9cc7c76a631f7077f33aaa6cab37f946dc93d33b5c2bbb85a8743e76061ebc20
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
      sha256: 159242e193c3cae68c75775d917593691d0f400c11ebda71fff7bb58dec72649
    pager:
      role: alert
      sites:
        - sin
      sha256: 7003d2d661b09f5d541b0321c34eecf1fb9fa55546d2610545237999902f3dd3
    expiring:
      role: operate
      sha256: 12c19ac149cd79a399da767e0c3083c605291959c9d26f86aba06af45e179b62
      expires: 2036-12-25T07:33:51Z
    expired:
      role: operate
      sha256: 8e158f257a28961c7b32fbbad298feae3507b67a581ad16ce1575ade363a165c
      expires: 2026-12-28T07:33:53Z
    returned:
      role: operate
      sha256: fb87a2ffc4b17c55332dfcc113846cae39e7c0be80df35ba748b6c092fa64aeb
    retired:
      role: read
      sha256: c5b4618c4ee083888ef486c52ef0b869a67212e44cf20364e5174bbed835dd45
  shop/tokens.yaml: |
    # Tokens of the control API, by their hashes. Made by "windrose keys token"
    admin:
      role: administer
      sha256: 9cc7c76a631f7077f33aaa6cab37f946dc93d33b5c2bbb85a8743e76061ebc20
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
      sha256: 159242e193c3cae68c75775d917593691d0f400c11ebda71fff7bb58dec72649
    pager:
      role: alert
      sites:
        - sin
      sha256: 7003d2d661b09f5d541b0321c34eecf1fb9fa55546d2610545237999902f3dd3
    expiring:
      role: operate
      sha256: 12c19ac149cd79a399da767e0c3083c605291959c9d26f86aba06af45e179b62
      expires: 2036-12-25T07:33:51Z
    expired:
      role: operate
      sha256: 8e158f257a28961c7b32fbbad298feae3507b67a581ad16ce1575ade363a165c
      expires: 2026-12-28T07:33:53Z
    left:
      role: operate
      sha256: 2a7e769f56dd96ee17d5f87e93c1b12b98fc160ac57ab902c41e23230ff5dd2f
    retired:
      role: read
      sha256: c5b4618c4ee083888ef486c52ef0b869a67212e44cf20364e5174bbed835dd45
  state-agent/agent.json: |
    17f6010db638e79170860b113bd9397ba549c96c094c9f68681c54ce5f4d4478
    {"format":1,"prober":{"seenUp":["127.0.0.1"],"control":[],"list":"374850429355c0ce","words":"AQ=="},"exchange":{"start":1798443217870.041,"entries":{"server:fra/ns1":"{\"format\":1,\"life\":1798443208443,\"beat\":16,\"start\":1798443208443.438,\"parts\":{\"overrides\":6,\"challenges\":2,\"pushes\":4,\"checks\":1,\"page\":1,\"detail\":2},\"more\":{\"revoked\":1,\"resolved\":1,\"listsa\":1,\"listsb\":1,\"listsc\":1,\"listsd\":1,\"listse\":1,\"listsf\":1,\"readings\":1},\"body\":{\"cut\":false,\"words\":{\"ca2fdd3173878cab\":\"EA==\"},\"version\":\"0.3.0\",\"commit\":\"bcc118729a8a\",\"time\":1798443230000,\"revision\":\"fad4c6fce1d6\",\"bareRevision\":\"21b345b4042a\",\"digest\":\"69098055697b\",\"digestAt\":1798443224997,\"sources\":\"\",\"lived\":12276,\"queries\":{\"answered\":0,\"lost\":0},\"load\":{\"fra\":{\"fixed\":0,\"own\":0,\"taken\":0,\"gone\":0},\"iad\":{\"fixed\":0,\"own\":0,\"taken\":0,\"gone\":0},\"sin\":{\"fixed\":0,\"own\":0,\"taken\":0,\"gone\":0}},\"shares\":{\"sites\":{},\"sought\":0},\"uptime\":16765,\"steady\":12276,\"places\":[\"fra\",\"sin\"]}}\nfV5wV23LVJGzTX1sRkN1XMPB6bpXcdI9XrbQO6LmLW+qdDHpgEaB/vEV/XftBvvFucaEv/IZx9tnqvBmfvCGAw==","server:fra/ns1:checks":"{\"format\":1,\"life\":1798443208443,\"part\":1,\"body\":{\"list\":\"ca2fdd3173878cab\",\"targets\":[{\"id\":\"1d91953b8aaf19d101fd6d00104f140a\",\"address\":\"198.51.100.70\",\"family\":\"ipv4\",\"check\":{\"type\":\"push\",\"name\":\"heartbeat\",\"intervalMs\":0,\"timeoutMs\":0,\"rise\":1,\"fall\":1,\"jitter\":0,\"ttlMs\":86400000}},{\"id\":\"34ba3bd678f7285c843a054e670d96c3\",\"address\":\"192.0.2.70\",\"family\":\"ipv4\",\"check\":{\"type\":\"push\",\"name\":\"heartbeat\",\"intervalMs\":0,\"timeoutMs\":0,\"rise\":1,\"fall\":1,\"jitter\":0,\"ttlMs\":86400000}},{\"id\":\"73b528399873af8b9987ac74d7864ee8\",\"address\":\"127.0.0.1\",\"family\":\"ipv4\",\"check\":{\"type\":\"http\",\"name\":\"app\",\"intervalMs\":4000,\"timeoutMs\":3500,\"rise\":5,\"fall\":6,\"jitter\":0.1,\"downAfterMs\":20000,\"port\":31273,\"method\":\"GET\",\"path\":\"/\",\"headers\":{},\"expectStatus\":[[200,299]],\"bodyLimit\":65536,\"ownTiming\":{\"fall\":3}},\"site\":\"iad\"}]}}\nRufFTnEpnQffmIFdr4ojrMqXZIUTzlPMgCISn08KhHHtIhNw7Rk1M3hUijWPzFYCCNVQ8OobWPpl4R+oId4bCQ=="}}}
  state-edited/history/2026-12-28.jsonl: |
    {"kind":"configuration","at":1798443308459,"server":"fra/ns1","by":"start","revision":"d089a7699aed","changes":[],"error":null}
    {"kind":"served","at":1798443308459,"revision":"d089a7699aed"}
    {"kind":"configuration","at":1798443315561,"server":"fra/ns1","by":"root","revision":"9b7eec870c5a","reason":"edited","changes":["file shop.zone changed"],"error":null}
    {"kind":"served","at":1798443315561,"revision":"9b7eec870c5a"}
  state-edited/history/configurations/9b7eec870c5a.gz: |-
    [["{{folder}}/split/edited.yaml",251],["{{folder}}/split/gslb.yaml",379],["{{folder}}/split/edited.yaml*revision",534]]
    include: gslb.yaml
    listen: ["127.0.0.1:31270"]
    state_dir: ../state-edited
    revisions: on
    health: { vantage: fra, name: ns1, control: [] }
    control: { listen: "127.0.0.1:31271" }
    server: { udp_threads: 1, stop_delay: 0s, resolvers: ["127.0.0.1:31278"] }
    geo: { databases: [../test.mmdb] }
    health: { ramp: 4m, vantages: { fra: {} } }
    server: { edns_payload: 1400 }
    sites: { fra: { country: DE }, iad: { country: US } }
    services: { web: { policy: failover, pools: { fra: [192.0.2.10], iad: [198.51.100.10] } } }
    zones: { shop.example: { records: shop.zone, steer: { www: web } } }
    guarantees: [{ service: web, served_by: [fra, iad] }]
    {"files":{"windrose.yaml":"geo: { databases: [../test.mmdb] }\nhealth: { ramp: 4m, vantages: { fra: {} } }\nserver: { edns_payload: 1400 }\nsites: { fra: { country: DE }, iad: { country: US } }\nservices: { web: { policy: failover, pools: { fra: [192.0.2.10], iad: [198.51.100.10] } } }\nzones: { shop.example: { records: shop.zone, steer: { www: web } } }\nguarantees: [{ service: web, served_by: [fra, iad] }]\n","shop.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\nnote TXT \"first revision\"\n"}}
  state-edited/history/configurations/d089a7699aed.gz: |
    [["{{folder}}/split/edited.yaml",251],["{{folder}}/split/gslb.yaml",379],["{{folder}}/split/shop.zone",90]]
    include: gslb.yaml
    listen: ["127.0.0.1:31270"]
    state_dir: ../state-edited
    revisions: on
    health: { vantage: fra, name: ns1, control: [] }
    control: { listen: "127.0.0.1:31271" }
    server: { udp_threads: 1, stop_delay: 0s, resolvers: ["127.0.0.1:31278"] }
    geo: { databases: [../test.mmdb] }
    health: { ramp: 4m, vantages: { fra: {} } }
    server: { edns_payload: 1400 }
    sites: { fra: { country: DE }, iad: { country: US } }
    services: { web: { policy: failover, pools: { fra: [192.0.2.10], iad: [198.51.100.10] } } }
    zones: { shop.example: { records: shop.zone, steer: { www: web } } }
    guarantees: [{ service: web, served_by: [fra, iad] }]
    $TTL 1h
    @ SOA ns1 hostmaster 1 1h 15m 1w 30s
    @ NS ns1
    ns1 A 127.0.0.1
    note TXT "own file"
  state-edited/own-file: |
    {{folder}}/split/edited.yaml
  state-edited/own-settings.json: |
    {{checksum}}
    {"format":1,"files":{"windrose.yaml":"include: gslb.yaml\nlisten: [\"127.0.0.1:31270\"]\nstate_dir: ../state-edited\nrevisions: on\nhealth: { vantage: fra, name: ns1, control: [] }\ncontrol: { listen: \"127.0.0.1:31271\" }\nserver: { udp_threads: 1, stop_delay: 0s, resolvers: [\"127.0.0.1:31278\"] }\n","{{folder}}/split/gslb.yaml":"geo: { databases: [../test.mmdb] }\nhealth: { ramp: 4m, vantages: { fra: {} } }\nserver: { edns_payload: 1400 }\nsites: { fra: { country: DE }, iad: { country: US } }\nservices: { web: { policy: failover, pools: { fra: [192.0.2.10], iad: [198.51.100.10] } } }\nzones: { shop.example: { records: shop.zone, steer: { www: web } } }\nguarantees: [{ service: web, served_by: [fra, iad] }]\n","{{folder}}/split/shop.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\nnote TXT \"own file\"\n"},"generation":0,"hides":"b36939992740"}
  state-edited/revision.json: |
    febb8b61c4fed55a6e338e54b7c21a3b796e62c68574bfdac9191ea9c474360c
    {"format":1,"files":{"windrose.yaml":"geo: { databases: [../test.mmdb] }\nhealth: { ramp: 4m, vantages: { fra: {} } }\nserver: { edns_payload: 1400 }\nsites: { fra: { country: DE }, iad: { country: US } }\nservices: { web: { policy: failover, pools: { fra: [192.0.2.10], iad: [198.51.100.10] } } }\nzones: { shop.example: { records: shop.zone, steer: { www: web } } }\nguarantees: [{ service: web, served_by: [fra, iad] }]\n","shop.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\nnote TXT \"first revision\"\n"}}
  state-edited/rollouts.json: |
    {{checksum}}
    {"format":1,"ledger":[{"author":"root","reason":"edited","plan":"Plan: no clients move between sites.\n~ note.shop.example. TXT 3600 \"own file\" -> 3600 \"first revision\"\n~ file shop.zone changed","origin":"vm:{{folder}}/split/gslb.yaml","kind":"apply","content":"1c5011c2665ac8a2d2e1f4316b0ae857f4794689944be771e6cd366f7e1c1c8a","id":"59ddd055a0","first":"fra/ns1","at":1798443315161,"parent":null,"knew":[],"forgot":0,"generation":1,"agreed":["fra/ns1"],"doneAt":1798443315571}]}
  state-edited/rollouts/1c5011c2665ac8a2d2e1f4316b0ae857f4794689944be771e6cd366f7e1c1c8a.json.gz: '{"files":{"shop.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\nnote TXT \"first revision\"\n","windrose.yaml":"geo: { databases: [../test.mmdb] }\nhealth: { ramp: 4m, vantages: { fra: {} } }\nserver: { edns_payload: 1400 }\nsites: { fra: { country: DE }, iad: { country: US } }\nservices: { web: { policy: failover, pools: { fra: [192.0.2.10], iad: [198.51.100.10] } } }\nzones: { shop.example: { records: shop.zone, steer: { www: web } } }\nguarantees: [{ service: web, served_by: [fra, iad] }]\n"}}'
  state-edited/state.json: |
    44a888f6bdae04215d2e780839c5547662160524cfbdf2da4e817b7ab25ca096
    {"format":1,"verdicts":{"":{"web/fra/192.0.2.10":[1,7712,0,604800000,0,0],"web/iad/198.51.100.10":[1,7712,0,604800000,0,0]}},"newcomers":{},"overrides":{"made":[],"cleared":[]},"challenges":{"made":[],"cleared":[]},"revoked":{"made":[],"cleared":[]},"resolved":{"made":[],"cleared":[]},"pushes":{},"shares":{"sites":{},"sought":0},"exchange":{"start":1798443304958.612,"entries":{}}}
  state-edited/token: |
    lUkwT4X3jKRXre-5o0V5SKOD98xTXJgi3qaTzjxcoEo
  state-ns1/access.json: |
    {{checksum}}
    {"format":1,"tokens":{"file":"{{folder}}/shop/tokens.yaml","names":{"9cc7c76a631f7077f33aaa6cab37f946dc93d33b5c2bbb85a8743e76061ebc20":"admin","159242e193c3cae68c75775d917593691d0f400c11ebda71fff7bb58dec72649":"asg","7003d2d661b09f5d541b0321c34eecf1fb9fa55546d2610545237999902f3dd3":"pager","12c19ac149cd79a399da767e0c3083c605291959c9d26f86aba06af45e179b62":"expiring","8e158f257a28961c7b32fbbad298feae3507b67a581ad16ce1575ade363a165c":"expired","2a7e769f56dd96ee17d5f87e93c1b12b98fc160ac57ab902c41e23230ff5dd2f":"left","c5b4618c4ee083888ef486c52ef0b869a67212e44cf20364e5174bbed835dd45":"retired"},"revocations":{"fb87a2ffc4b17c55332dfcc113846cae39e7c0be80df35ba748b6c092fa64aeb":"f859c719c0c0036a"}},"signOuts":{"12c19ac149cd79a399da767e0c3083c605291959c9d26f86aba06af45e179b62":[1798486490342]}}
  state-ns1/aliases.json: |
    f41d5d5419674d68fbe867718ca5185250f95dd974f5502e9d61b3bc9d1fcfd0
    {"format":1,"aliases":[{"key":"\u0004edge\u0003cdn\u0007example\u0000","addresses":["192.0.2.61","192.0.2.62"],"ttl":3600,"resolvedAt":1798443240835}]}
  state-ns1/history/2026-12-28.jsonl: |
    {"kind":"configuration","at":1798443240145,"server":"fra/ns1","by":"start","revision":"0eb579774fd5","changes":[],"error":null}
    {"kind":"served","at":1798443240145,"revision":"0eb579774fd5"}
    {"kind":"configuration","at":1798443246409,"server":"fra/ns1","by":"root","revision":"f270641b000b","reason":"first","changes":["guarantees added","file names.txt changed","file shop.zone changed"],"error":null}
    {"kind":"served","at":1798443246409,"revision":"f270641b000b"}
    {"kind":"shares","at":1798443250190,"shares":[]}
    {"kind":"problem","at":1798443250190,"action":"began","problem":"guarantee_unproven","level":"warn","subject":"guarantees[0]","message":"guarantees[0] is not proven: service near: near/fra/192.0.2.40 has no check, so it would stay in the answers when its site is down"}
    {"kind":"configuration","at":1798443254014,"server":"fra/ns1","by":"root","revision":"361c89219a57","reason":"second","changes":["file shop.zone changed"],"error":null}
    {"kind":"served","at":1798443254014,"revision":"361c89219a57"}
    {"kind":"configuration","at":1798443260190,"server":"iad/ns2","by":"","revision":"361c89219a57","changes":[],"error":null}
    {"kind":"configuration","at":1798443262876,"server":"fra/ns1","by":"root","revision":"f859a671bc7f","reason":"third","changes":["file shop.zone changed"],"error":null}
    {"kind":"served","at":1798443262876,"revision":"f859a671bc7f"}
    {"kind":"configuration","at":1798443267940,"server":"fra/ns1","by":"root","revision":"361c89219a57","reason":"back","changes":["file shop.zone changed"],"error":null}
    {"kind":"served","at":1798443267940,"revision":"361c89219a57"}
    {"kind":"problem","at":1798443280213,"action":"began","problem":"source_failing","level":"warn","subject":"web/iad/shrunk","message":"source shrunk of web/iad suddenly lists less than half as many endpoints; keeping 1 healthy endpoint for 60 min"}
    {"kind":"override","at":1798443284385,"override":{"id":"8d35159004","target":{"kind":"site","site":"sin"},"action":"drain","drill":true,"reason":"cleared","author":"admin","createdAt":1798443284385,"expiresAt":1798446884385}}
    {"kind":"override","at":1798443285426,"override":{"id":"4fc82c1f51","target":{"kind":"site","site":"sin"},"action":"drain","drill":true,"reason":"running","author":"admin","createdAt":1798443285426,"expiresAt":1798529685426}}
    {"kind":"override","at":1798443285978,"override":{"id":"be2826e628","target":{"kind":"pool","service":"near","site":"fra"},"action":"drain","percent":25,"reason":"quarter","author":"alice","createdAt":1798443285978}}
    {"kind":"override","at":1798443286995,"override":{"id":"78d4fadb91","target":{"kind":"site","site":"iad"},"action":"drain","percent":10,"reason":"tenth","author":"alice","createdAt":1798443286995,"startsAt":7195046400000,"expiresAt":7195060800000}}
    {"kind":"override","at":1798443287308,"override":{"id":"alert-1ba389a2b35f-mjuohs00-1016364021670","target":{"kind":"endpoint","service":"web","site":"sin","endpoint":"203.0.113.10"},"action":"drain","reason":"alert Disk: disk full","author":"pager","createdAt":1798443287308,"expiresAt":1799048087308}}
    {"kind":"override","at":1798443287308,"override":{"id":"alert-91367d4550b6-mjuohs00-266720677997","target":{"kind":"pool","service":"near","site":"sin"},"action":"drain","reason":"alert Errors (and 1 more)","author":"pager","createdAt":1798443287308,"expiresAt":1799048087308}}
    {"kind":"clearing","at":1798443285082,"clearing":{"id":"8d35159004","by":"root","at":1798443285082}}
    {"kind":"problem","at":1798443290216,"action":"began","problem":"guarantee_broken","level":"error","subject":"guarantees[0]","message":"guarantees[0] is broken: Germany gets no healthy address when iad is down (service near, client 5.0.0.0/24, A)"}
    {"kind":"problem","at":1798443290216,"action":"ended","problem":"guarantee_unproven","level":"warn","subject":"guarantees[0]","message":"guarantees[0] is not proven: service near: near/fra/192.0.2.40 has no check, so it would stay in the answers when its site is down"}
    {"kind":"load","at":1798443000000,"answers":{"fra":0.02,"iad":0,"sin":0},"load":{"fra":0,"iad":0,"sin":0}}
  state-ns1/history/configurations/0eb579774fd5.gz: |
    [["{{folder}}/shop/ns1.yaml",489],["{{folder}}/shop/services.yaml",1287],["{{folder}}/shop/geofeed.csv",19],["{{folder}}/shop/names.txt",31],["{{folder}}/shop/counted.zone",70],["{{folder}}/shop/shop.zone",90]]
    listen: ["127.0.0.1:31270"]
    state_dir: ../state-ns1
    revisions: on
    include: [services.yaml]
    geo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }
    sources: { grace: 1h }
    health:
      stores: ["redis://127.0.0.1:31269"]
      namespace: shop
      vantage: fra
      name: ns1
      control: []
      keys: keys/fleet.yaml
      signing_key: keys/server-fra-ns1.pem
    control: { listen: "127.0.0.1:31271", tokens: tokens.yaml }
    server: { udp_threads: 1, stop_delay: 0s, resolvers: ["127.0.0.1:31274"] }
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
              yaml: { file: scratch/targets.yaml }
          iad: { endpoints: [198.51.100.10], sources: { consul: { srv: _web._tcp.cdn.example } } }
          sin: [203.0.113.10, 203.0.113.11]
      near: { policy: nearest, ttl: 1s, pools: { fra: [192.0.2.40], iad: [198.51.100.40], sin: [203.0.113.40] } }
      app: { policy: all, ttl: 1s, pools: { fra: [192.0.2.50], iad: [] } }
      few:
        policy: failover
        ttl: 1s
        pools: { fra: { endpoints: [192.0.2.90, 192.0.2.91], min_healthy: 2 }, iad: [198.51.100.90] }
      cdn: { policy: all, ttl: 1s, pools: { fra: [{ alias: edge.cdn.example }] } }
    zones:
      counted.example: { records: counted.zone }
      shop.example:
        records: shop.zone
        steer: { www: web, near: near, few: few, cdn: cdn }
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
  state-ns1/history/configurations/361c89219a57.gz: |-
    [["{{folder}}/shop/ns1.yaml",489],["{{folder}}/shop/services.yaml",1287],["{{folder}}/shop/geofeed.csv",19],["{{folder}}/shop/ns1.yaml*revision",1905]]
    listen: ["127.0.0.1:31270"]
    state_dir: ../state-ns1
    revisions: on
    include: [services.yaml]
    geo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }
    sources: { grace: 1h }
    health:
      stores: ["redis://127.0.0.1:31269"]
      namespace: shop
      vantage: fra
      name: ns1
      control: []
      keys: keys/fleet.yaml
      signing_key: keys/server-fra-ns1.pem
    control: { listen: "127.0.0.1:31271", tokens: tokens.yaml }
    server: { udp_threads: 1, stop_delay: 0s, resolvers: ["127.0.0.1:31274"] }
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
              yaml: { file: scratch/targets.yaml }
          iad: { endpoints: [198.51.100.10], sources: { consul: { srv: _web._tcp.cdn.example } } }
          sin: [203.0.113.10, 203.0.113.11]
      near: { policy: nearest, ttl: 1s, pools: { fra: [192.0.2.40], iad: [198.51.100.40], sin: [203.0.113.40] } }
      app: { policy: all, ttl: 1s, pools: { fra: [192.0.2.50], iad: [] } }
      few:
        policy: failover
        ttl: 1s
        pools: { fra: { endpoints: [192.0.2.90, 192.0.2.91], min_healthy: 2 }, iad: [198.51.100.90] }
      cdn: { policy: all, ttl: 1s, pools: { fra: [{ alias: edge.cdn.example }] } }
    zones:
      counted.example: { records: counted.zone }
      shop.example:
        records: shop.zone
        steer: { www: web, near: near, few: few, cdn: cdn }
        steer_file: names.txt
        templates: { "*.apps": app }
        acme: [www]
        updates:
          - { tsig: fra.key, site: fra, names: [www], networks: [192.0.2.0/24] }
          - { tsig: acme.key, acme: on }
    10.40.0.0/16,US,,,
    {"files":{"windrose.yaml":"include: [services.yaml]\ngeo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }\nguarantees:\n  - { service: near, survives: 1 }\n  - { service: near, served_by: [fra, iad, sin] }\n  - { service: near, clients: \"country:DE\", within: 20000km, lost: 1 }\n","services.yaml":"sites:\n  fra: { country: DE, capacity: 400000 }\n  iad: { country: US, capacity: 400000 }\n  sin: { country: SG, capacity: 400000 }\nservices:\n  web:\n    policy: all\n    ttl: 1s\n    pools:\n      fra:\n        endpoints: [192.0.2.10]\n        sources:\n          plain: { file: scratch/plain.txt }\n          sd: { file: scratch/targets.json, labels: { job: web } }\n          yaml: { file: scratch/targets.yaml }\n      iad: { endpoints: [198.51.100.10], sources: { consul: { srv: _web._tcp.cdn.example } } }\n      sin: [203.0.113.10, 203.0.113.11]\n  near: { policy: nearest, ttl: 1s, pools: { fra: [192.0.2.40], iad: [198.51.100.40], sin: [203.0.113.40] } }\n  app: { policy: all, ttl: 1s, pools: { fra: [192.0.2.50], iad: [] } }\n  few:\n    policy: failover\n    ttl: 1s\n    pools: { fra: { endpoints: [192.0.2.90, 192.0.2.91], min_healthy: 2 }, iad: [198.51.100.90] }\n  cdn: { policy: all, ttl: 1s, pools: { fra: [{ alias: edge.cdn.example }] } }\nzones:\n  counted.example: { records: counted.zone }\n  shop.example:\n    records: shop.zone\n    steer: { www: web, near: near, few: few, cdn: cdn }\n    steer_file: names.txt\n    templates: { \"*.apps\": app }\n    acme: [www]\n    updates:\n      - { tsig: fra.key, site: fra, names: [www], networks: [192.0.2.0/24] }\n      - { tsig: acme.key, acme: on }\n","counted.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\n","names.txt":"listed web\nnew near\nmoved web\n","shop.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\nnote TXT \"second revision\"\n"}}
  state-ns1/history/configurations/f270641b000b.gz: |-
    [["{{folder}}/shop/ns1.yaml",489],["{{folder}}/shop/services.yaml",1287],["{{folder}}/shop/geofeed.csv",19],["{{folder}}/shop/ns1.yaml*revision",1904]]
    listen: ["127.0.0.1:31270"]
    state_dir: ../state-ns1
    revisions: on
    include: [services.yaml]
    geo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }
    sources: { grace: 1h }
    health:
      stores: ["redis://127.0.0.1:31269"]
      namespace: shop
      vantage: fra
      name: ns1
      control: []
      keys: keys/fleet.yaml
      signing_key: keys/server-fra-ns1.pem
    control: { listen: "127.0.0.1:31271", tokens: tokens.yaml }
    server: { udp_threads: 1, stop_delay: 0s, resolvers: ["127.0.0.1:31274"] }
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
              yaml: { file: scratch/targets.yaml }
          iad: { endpoints: [198.51.100.10], sources: { consul: { srv: _web._tcp.cdn.example } } }
          sin: [203.0.113.10, 203.0.113.11]
      near: { policy: nearest, ttl: 1s, pools: { fra: [192.0.2.40], iad: [198.51.100.40], sin: [203.0.113.40] } }
      app: { policy: all, ttl: 1s, pools: { fra: [192.0.2.50], iad: [] } }
      few:
        policy: failover
        ttl: 1s
        pools: { fra: { endpoints: [192.0.2.90, 192.0.2.91], min_healthy: 2 }, iad: [198.51.100.90] }
      cdn: { policy: all, ttl: 1s, pools: { fra: [{ alias: edge.cdn.example }] } }
    zones:
      counted.example: { records: counted.zone }
      shop.example:
        records: shop.zone
        steer: { www: web, near: near, few: few, cdn: cdn }
        steer_file: names.txt
        templates: { "*.apps": app }
        acme: [www]
        updates:
          - { tsig: fra.key, site: fra, names: [www], networks: [192.0.2.0/24] }
          - { tsig: acme.key, acme: on }
    10.40.0.0/16,US,,,
    {"files":{"windrose.yaml":"include: [services.yaml]\ngeo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }\nguarantees:\n  - { service: near, survives: 1 }\n  - { service: near, served_by: [fra, iad, sin] }\n  - { service: near, clients: \"country:DE\", within: 20000km, lost: 1 }\n","services.yaml":"sites:\n  fra: { country: DE, capacity: 400000 }\n  iad: { country: US, capacity: 400000 }\n  sin: { country: SG, capacity: 400000 }\nservices:\n  web:\n    policy: all\n    ttl: 1s\n    pools:\n      fra:\n        endpoints: [192.0.2.10]\n        sources:\n          plain: { file: scratch/plain.txt }\n          sd: { file: scratch/targets.json, labels: { job: web } }\n          yaml: { file: scratch/targets.yaml }\n      iad: { endpoints: [198.51.100.10], sources: { consul: { srv: _web._tcp.cdn.example } } }\n      sin: [203.0.113.10, 203.0.113.11]\n  near: { policy: nearest, ttl: 1s, pools: { fra: [192.0.2.40], iad: [198.51.100.40], sin: [203.0.113.40] } }\n  app: { policy: all, ttl: 1s, pools: { fra: [192.0.2.50], iad: [] } }\n  few:\n    policy: failover\n    ttl: 1s\n    pools: { fra: { endpoints: [192.0.2.90, 192.0.2.91], min_healthy: 2 }, iad: [198.51.100.90] }\n  cdn: { policy: all, ttl: 1s, pools: { fra: [{ alias: edge.cdn.example }] } }\nzones:\n  counted.example: { records: counted.zone }\n  shop.example:\n    records: shop.zone\n    steer: { www: web, near: near, few: few, cdn: cdn }\n    steer_file: names.txt\n    templates: { \"*.apps\": app }\n    acme: [www]\n    updates:\n      - { tsig: fra.key, site: fra, names: [www], networks: [192.0.2.0/24] }\n      - { tsig: acme.key, acme: on }\n","counted.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\n","names.txt":"listed web\nnew near\nmoved web\n","shop.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\nnote TXT \"first revision\"\n"}}
  state-ns1/history/configurations/f859a671bc7f.gz: |-
    [["{{folder}}/shop/ns1.yaml",489],["{{folder}}/shop/services.yaml",1287],["{{folder}}/shop/geofeed.csv",19],["{{folder}}/shop/ns1.yaml*revision",1904]]
    listen: ["127.0.0.1:31270"]
    state_dir: ../state-ns1
    revisions: on
    include: [services.yaml]
    geo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }
    sources: { grace: 1h }
    health:
      stores: ["redis://127.0.0.1:31269"]
      namespace: shop
      vantage: fra
      name: ns1
      control: []
      keys: keys/fleet.yaml
      signing_key: keys/server-fra-ns1.pem
    control: { listen: "127.0.0.1:31271", tokens: tokens.yaml }
    server: { udp_threads: 1, stop_delay: 0s, resolvers: ["127.0.0.1:31274"] }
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
              yaml: { file: scratch/targets.yaml }
          iad: { endpoints: [198.51.100.10], sources: { consul: { srv: _web._tcp.cdn.example } } }
          sin: [203.0.113.10, 203.0.113.11]
      near: { policy: nearest, ttl: 1s, pools: { fra: [192.0.2.40], iad: [198.51.100.40], sin: [203.0.113.40] } }
      app: { policy: all, ttl: 1s, pools: { fra: [192.0.2.50], iad: [] } }
      few:
        policy: failover
        ttl: 1s
        pools: { fra: { endpoints: [192.0.2.90, 192.0.2.91], min_healthy: 2 }, iad: [198.51.100.90] }
      cdn: { policy: all, ttl: 1s, pools: { fra: [{ alias: edge.cdn.example }] } }
    zones:
      counted.example: { records: counted.zone }
      shop.example:
        records: shop.zone
        steer: { www: web, near: near, few: few, cdn: cdn }
        steer_file: names.txt
        templates: { "*.apps": app }
        acme: [www]
        updates:
          - { tsig: fra.key, site: fra, names: [www], networks: [192.0.2.0/24] }
          - { tsig: acme.key, acme: on }
    10.40.0.0/16,US,,,
    {"files":{"windrose.yaml":"include: [services.yaml]\ngeo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }\nguarantees:\n  - { service: near, survives: 1 }\n  - { service: near, served_by: [fra, iad, sin] }\n  - { service: near, clients: \"country:DE\", within: 20000km, lost: 1 }\n","services.yaml":"sites:\n  fra: { country: DE, capacity: 400000 }\n  iad: { country: US, capacity: 400000 }\n  sin: { country: SG, capacity: 400000 }\nservices:\n  web:\n    policy: all\n    ttl: 1s\n    pools:\n      fra:\n        endpoints: [192.0.2.10]\n        sources:\n          plain: { file: scratch/plain.txt }\n          sd: { file: scratch/targets.json, labels: { job: web } }\n          yaml: { file: scratch/targets.yaml }\n      iad: { endpoints: [198.51.100.10], sources: { consul: { srv: _web._tcp.cdn.example } } }\n      sin: [203.0.113.10, 203.0.113.11]\n  near: { policy: nearest, ttl: 1s, pools: { fra: [192.0.2.40], iad: [198.51.100.40], sin: [203.0.113.40] } }\n  app: { policy: all, ttl: 1s, pools: { fra: [192.0.2.50], iad: [] } }\n  few:\n    policy: failover\n    ttl: 1s\n    pools: { fra: { endpoints: [192.0.2.90, 192.0.2.91], min_healthy: 2 }, iad: [198.51.100.90] }\n  cdn: { policy: all, ttl: 1s, pools: { fra: [{ alias: edge.cdn.example }] } }\nzones:\n  counted.example: { records: counted.zone }\n  shop.example:\n    records: shop.zone\n    steer: { www: web, near: near, few: few, cdn: cdn }\n    steer_file: names.txt\n    templates: { \"*.apps\": app }\n    acme: [www]\n    updates:\n      - { tsig: fra.key, site: fra, names: [www], networks: [192.0.2.0/24] }\n      - { tsig: acme.key, acme: on }\n","counted.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\n","names.txt":"listed web\nnew near\nmoved web\n","shop.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\nnote TXT \"third revision\"\n"}}
  state-ns1/history/sources/2026-12-28.jsonl: |
    {"kind":"source","at":1798443241400,"service":"web","site":"iad","source":"srv:consul","by":"_web._tcp.cdn.example.","added":["198.51.100.33","198.51.100.34"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798443241420,"service":"web","site":"fra","source":"file:sd","by":"scratch/targets.json job=web of 2026-12-28T07:33:53.433Z","added":["192.0.2.32"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798443241436,"service":"web","site":"fra","source":"file:plain","by":"scratch/plain.txt of 2026-12-28T07:33:53.433Z","added":["192.0.2.31"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798443241448,"service":"web","site":"fra","source":"file:yaml","by":"scratch/targets.yaml of 2026-12-28T07:33:53.433Z","added":["192.0.2.34"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798443270043,"service":"web","site":"fra","source":"asg","by":"asg","added":["192.0.2.21","192.0.2.22"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798443270104,"service":"web","site":"fra","source":"gone","by":"admin","added":["192.0.2.29"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798443270172,"service":"web","site":"iad","source":"shrunk","by":"admin","added":["198.51.100.26"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798443270295,"service":"cart.apps.shop.example","site":"iad","source":"cluster","by":"admin","added":["198.51.100.23"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798443270375,"service":"web","site":"fra","source":"pods","by":"admin","added":["192.0.2.35","192.0.2.36"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798443271784,"service":"web","site":"iad","source":"endpoint:198.51.100.28","by":"root","added":["198.51.100.28"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798443271930,"service":"web","site":"fra","source":"update:fra","by":"update:fra","added":["192.0.2.28"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798443271975,"service":"web","site":"fra","source":"update:fra","by":"update:fra","added":[],"removed":[["192.0.2.28",1,1798443271913]],"reweighted":[]}
    {"kind":"source","at":1798443273446,"service":"web","site":"iad","source":"endpoint:198.51.100.24","by":"root","added":["198.51.100.24"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798443273622,"service":"web","site":"fra","source":"update:fra","by":"update:fra","added":["192.0.2.25"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798443282071,"service":"web","site":"iad","source":"endpoint:198.51.100.28","by":"","added":[],"removed":[["198.51.100.28",1,1798443271772]],"reweighted":[]}
    {"kind":"source","at":1798443285189,"service":"web","site":"fra","source":"gone","by":"admin","added":[],"removed":[["192.0.2.29",1,1798443270102]],"reweighted":[]}
  state-ns1/instructions.json: |
    ac5f057e638979cfc4e62709494fd54c23706588761ac321e34d3d138f35fbf2
    {"format":1,"partial":[{"id":"be2826e628","target":{"kind":"pool","service":"near","site":"fra"},"action":"drain","percent":25,"reason":"quarter","author":"alice","createdAt":1798443285978},{"id":"78d4fadb91","target":{"kind":"site","site":"iad"},"action":"drain","percent":10,"reason":"tenth","author":"alice","createdAt":1798443286995,"startsAt":7195046400000,"expiresAt":7195060800000}],"revoked":{"made":[{"id":"0af6a38b6ebcac2b","sha256":"2a7e769f56dd96ee17d5f87e93c1b12b98fc160ac57ab902c41e23230ff5dd2f","createdAt":1798443289138},{"id":"f859c719c0c0036a","sha256":"fb87a2ffc4b17c55332dfcc113846cae39e7c0be80df35ba748b6c092fa64aeb","createdAt":1798443290294}],"cleared":[]}}
  state-ns1/migrated.json: |
    4d2c49710b0e5bfebeb0c2d822b0cf190b4c0ac548a61f54c15de0e6b2aea1be
    {"format":1,"done":["redis://127.0.0.1:31269 shop"]}
  state-ns1/overridden.json: |
    9cec558103282d468626369c2107c08a35d15bacccbda121b52b24ed103a63b6
    {"format":1,"configured":["web/sin/203.0.113.10"]}
  state-ns1/own-file: |
    {{folder}}/shop/ns1.yaml
  state-ns1/own-settings.json: |
    {{checksum}}
    {"format":1,"files":{"windrose.yaml":"listen: [\"127.0.0.1:31270\"]\nstate_dir: ../state-ns1\nrevisions: on\ninclude: [services.yaml]\ngeo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }\nsources: { grace: 1h }\nhealth:\n  stores: [\"redis://127.0.0.1:31269\"]\n  namespace: shop\n  vantage: fra\n  name: ns1\n  control: []\n  keys: keys/fleet.yaml\n  signing_key: keys/server-fra-ns1.pem\ncontrol: { listen: \"127.0.0.1:31271\", tokens: tokens.yaml }\nserver: { udp_threads: 1, stop_delay: 0s, resolvers: [\"127.0.0.1:31274\"] }\n","{{folder}}/shop/services.yaml":"sites:\n  fra: { country: DE, capacity: 400000 }\n  iad: { country: US, capacity: 400000 }\n  sin: { country: SG, capacity: 400000 }\nservices:\n  web:\n    policy: all\n    ttl: 1s\n    pools:\n      fra:\n        endpoints: [192.0.2.10]\n        sources:\n          plain: { file: scratch/plain.txt }\n          sd: { file: scratch/targets.json, labels: { job: web } }\n          yaml: { file: scratch/targets.yaml }\n      iad: { endpoints: [198.51.100.10], sources: { consul: { srv: _web._tcp.cdn.example } } }\n      sin: [203.0.113.10, 203.0.113.11]\n  near: { policy: nearest, ttl: 1s, pools: { fra: [192.0.2.40], iad: [198.51.100.40], sin: [203.0.113.40] } }\n  app: { policy: all, ttl: 1s, pools: { fra: [192.0.2.50], iad: [] } }\n  few:\n    policy: failover\n    ttl: 1s\n    pools: { fra: { endpoints: [192.0.2.90, 192.0.2.91], min_healthy: 2 }, iad: [198.51.100.90] }\n  cdn: { policy: all, ttl: 1s, pools: { fra: [{ alias: edge.cdn.example }] } }\nzones:\n  counted.example: { records: counted.zone }\n  shop.example:\n    records: shop.zone\n    steer: { www: web, near: near, few: few, cdn: cdn }\n    steer_file: names.txt\n    templates: { \"*.apps\": app }\n    acme: [www]\n    updates:\n      - { tsig: fra.key, site: fra, names: [www], networks: [192.0.2.0/24] }\n      - { tsig: acme.key, acme: on }\n","{{folder}}/shop/geofeed.csv":"10.40.0.0/16,US,,,\n","{{folder}}/shop/names.txt":"listed web\nold near\nmoved near\n","{{folder}}/shop/counted.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\n","{{folder}}/shop/shop.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\nnote TXT \"own file\"\n"},"generation":0,"hides":"76e551d475af"}
  state-ns1/revision.json: |
    996741fe625bd8cf0243de5bcf4499825101fa512f8501a34244890c76cc20ad
    {"format":1,"files":{"windrose.yaml":"include: [services.yaml]\ngeo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }\nguarantees:\n  - { service: near, survives: 1 }\n  - { service: near, served_by: [fra, iad, sin] }\n  - { service: near, clients: \"country:DE\", within: 20000km, lost: 1 }\n","services.yaml":"sites:\n  fra: { country: DE, capacity: 400000 }\n  iad: { country: US, capacity: 400000 }\n  sin: { country: SG, capacity: 400000 }\nservices:\n  web:\n    policy: all\n    ttl: 1s\n    pools:\n      fra:\n        endpoints: [192.0.2.10]\n        sources:\n          plain: { file: scratch/plain.txt }\n          sd: { file: scratch/targets.json, labels: { job: web } }\n          yaml: { file: scratch/targets.yaml }\n      iad: { endpoints: [198.51.100.10], sources: { consul: { srv: _web._tcp.cdn.example } } }\n      sin: [203.0.113.10, 203.0.113.11]\n  near: { policy: nearest, ttl: 1s, pools: { fra: [192.0.2.40], iad: [198.51.100.40], sin: [203.0.113.40] } }\n  app: { policy: all, ttl: 1s, pools: { fra: [192.0.2.50], iad: [] } }\n  few:\n    policy: failover\n    ttl: 1s\n    pools: { fra: { endpoints: [192.0.2.90, 192.0.2.91], min_healthy: 2 }, iad: [198.51.100.90] }\n  cdn: { policy: all, ttl: 1s, pools: { fra: [{ alias: edge.cdn.example }] } }\nzones:\n  counted.example: { records: counted.zone }\n  shop.example:\n    records: shop.zone\n    steer: { www: web, near: near, few: few, cdn: cdn }\n    steer_file: names.txt\n    templates: { \"*.apps\": app }\n    acme: [www]\n    updates:\n      - { tsig: fra.key, site: fra, names: [www], networks: [192.0.2.0/24] }\n      - { tsig: acme.key, acme: on }\n","counted.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\n","names.txt":"listed web\nnew near\nmoved web\n","shop.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\nnote TXT \"second revision\"\n"}}
  state-ns1/rollouts.json: |
    {{checksum}}
    {"format":1,"ledger":[{"author":"root","reason":"back","kind":"rollback","content":"e2b77ed853cbb2b78a138406deb6f3695d13962a31407168bdd422a117ceb9e8","plan":"Back to the revision of rollout b2db901d0a.","id":"015a21e100","first":"fra/ns1","at":1798443267714,"parent":"04a72d1132","knew":["04a72d1132","b2db901d0a","aa2868eec9"],"forgot":0,"generation":4,"agreed":["fra/ns1","iad/ns2"],"doneAt":1798443269602},{"author":"root","reason":"third","plan":"Plan: no clients move between sites.\n~ note.shop.example. TXT 3600 \"second revision\" -> 3600 \"third revision\"\n~ file shop.zone changed","origin":"vm:{{folder}}/next/windrose.yaml","kind":"apply","content":"a79964be80b407bce2e822658a4e20bb7c9261d2deb0659bfec8041c78fea17a","id":"04a72d1132","first":"fra/ns1","at":1798443262669,"parent":"b2db901d0a","knew":["b2db901d0a","aa2868eec9"],"forgot":0,"generation":3,"agreed":["fra/ns1","iad/ns2"],"doneAt":1798443264874},{"author":"root","reason":"second","plan":"Plan: no clients move between sites.\n~ note.shop.example. TXT 3600 \"first revision\" -> 3600 \"second revision\"\n~ file shop.zone changed","origin":"vm:{{folder}}/next/windrose.yaml","kind":"apply","content":"e2b77ed853cbb2b78a138406deb6f3695d13962a31407168bdd422a117ceb9e8","id":"b2db901d0a","first":"fra/ns1","at":1798443253698,"parent":"aa2868eec9","knew":["aa2868eec9"],"forgot":0,"generation":2,"agreed":["fra/ns1","iad/ns2"],"doneAt":1798443256199},{"author":"root","reason":"first","plan":"Plan: 1 name removed; 59.6 % of the clients (by population) of near move.\n- old.shop.example. is no longer steered (was near)\n~ moved.shop.example. is steered by web, was near\n+ new.shop.example. is steered by near\n~ near, then web A: 59.6 % of clients (by population) move\n~ note.shop.example. TXT 3600 \"own file\" -> 3600 \"first revision\"\n+ guarantees added\n~ file names.txt changed\n~ file shop.zone changed","origin":"vm:{{folder}}/next/windrose.yaml","kind":"apply","content":"014eaa71a2e614f701a54d979dc6e1fd875cb8067a8ed1f0eeb198f764206367","id":"aa2868eec9","first":"fra/ns1","at":1798443245986,"parent":null,"knew":[],"forgot":0,"generation":1,"agreed":["fra/ns1","iad/ns2"],"doneAt":1798443248167}]}
  state-ns1/rollouts/014eaa71a2e614f701a54d979dc6e1fd875cb8067a8ed1f0eeb198f764206367.json.gz: '{"files":{"counted.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\n","names.txt":"listed web\nnew near\nmoved web\n","services.yaml":"sites:\n  fra: { country: DE, capacity: 400000 }\n  iad: { country: US, capacity: 400000 }\n  sin: { country: SG, capacity: 400000 }\nservices:\n  web:\n    policy: all\n    ttl: 1s\n    pools:\n      fra:\n        endpoints: [192.0.2.10]\n        sources:\n          plain: { file: scratch/plain.txt }\n          sd: { file: scratch/targets.json, labels: { job: web } }\n          yaml: { file: scratch/targets.yaml }\n      iad: { endpoints: [198.51.100.10], sources: { consul: { srv: _web._tcp.cdn.example } } }\n      sin: [203.0.113.10, 203.0.113.11]\n  near: { policy: nearest, ttl: 1s, pools: { fra: [192.0.2.40], iad: [198.51.100.40], sin: [203.0.113.40] } }\n  app: { policy: all, ttl: 1s, pools: { fra: [192.0.2.50], iad: [] } }\n  few:\n    policy: failover\n    ttl: 1s\n    pools: { fra: { endpoints: [192.0.2.90, 192.0.2.91], min_healthy: 2 }, iad: [198.51.100.90] }\n  cdn: { policy: all, ttl: 1s, pools: { fra: [{ alias: edge.cdn.example }] } }\nzones:\n  counted.example: { records: counted.zone }\n  shop.example:\n    records: shop.zone\n    steer: { www: web, near: near, few: few, cdn: cdn }\n    steer_file: names.txt\n    templates: { \"*.apps\": app }\n    acme: [www]\n    updates:\n      - { tsig: fra.key, site: fra, names: [www], networks: [192.0.2.0/24] }\n      - { tsig: acme.key, acme: on }\n","shop.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\nnote TXT \"first revision\"\n","windrose.yaml":"include: [services.yaml]\ngeo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }\nguarantees:\n  - { service: near, survives: 1 }\n  - { service: near, served_by: [fra, iad, sin] }\n  - { service: near, clients: \"country:DE\", within: 20000km, lost: 1 }\n"}}'
  state-ns1/rollouts/a79964be80b407bce2e822658a4e20bb7c9261d2deb0659bfec8041c78fea17a.json.gz: '{"files":{"counted.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\n","names.txt":"listed web\nnew near\nmoved web\n","services.yaml":"sites:\n  fra: { country: DE, capacity: 400000 }\n  iad: { country: US, capacity: 400000 }\n  sin: { country: SG, capacity: 400000 }\nservices:\n  web:\n    policy: all\n    ttl: 1s\n    pools:\n      fra:\n        endpoints: [192.0.2.10]\n        sources:\n          plain: { file: scratch/plain.txt }\n          sd: { file: scratch/targets.json, labels: { job: web } }\n          yaml: { file: scratch/targets.yaml }\n      iad: { endpoints: [198.51.100.10], sources: { consul: { srv: _web._tcp.cdn.example } } }\n      sin: [203.0.113.10, 203.0.113.11]\n  near: { policy: nearest, ttl: 1s, pools: { fra: [192.0.2.40], iad: [198.51.100.40], sin: [203.0.113.40] } }\n  app: { policy: all, ttl: 1s, pools: { fra: [192.0.2.50], iad: [] } }\n  few:\n    policy: failover\n    ttl: 1s\n    pools: { fra: { endpoints: [192.0.2.90, 192.0.2.91], min_healthy: 2 }, iad: [198.51.100.90] }\n  cdn: { policy: all, ttl: 1s, pools: { fra: [{ alias: edge.cdn.example }] } }\nzones:\n  counted.example: { records: counted.zone }\n  shop.example:\n    records: shop.zone\n    steer: { www: web, near: near, few: few, cdn: cdn }\n    steer_file: names.txt\n    templates: { \"*.apps\": app }\n    acme: [www]\n    updates:\n      - { tsig: fra.key, site: fra, names: [www], networks: [192.0.2.0/24] }\n      - { tsig: acme.key, acme: on }\n","shop.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\nnote TXT \"third revision\"\n","windrose.yaml":"include: [services.yaml]\ngeo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }\nguarantees:\n  - { service: near, survives: 1 }\n  - { service: near, served_by: [fra, iad, sin] }\n  - { service: near, clients: \"country:DE\", within: 20000km, lost: 1 }\n"}}'
  state-ns1/rollouts/e2b77ed853cbb2b78a138406deb6f3695d13962a31407168bdd422a117ceb9e8.json.gz: '{"files":{"counted.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\n","names.txt":"listed web\nnew near\nmoved web\n","services.yaml":"sites:\n  fra: { country: DE, capacity: 400000 }\n  iad: { country: US, capacity: 400000 }\n  sin: { country: SG, capacity: 400000 }\nservices:\n  web:\n    policy: all\n    ttl: 1s\n    pools:\n      fra:\n        endpoints: [192.0.2.10]\n        sources:\n          plain: { file: scratch/plain.txt }\n          sd: { file: scratch/targets.json, labels: { job: web } }\n          yaml: { file: scratch/targets.yaml }\n      iad: { endpoints: [198.51.100.10], sources: { consul: { srv: _web._tcp.cdn.example } } }\n      sin: [203.0.113.10, 203.0.113.11]\n  near: { policy: nearest, ttl: 1s, pools: { fra: [192.0.2.40], iad: [198.51.100.40], sin: [203.0.113.40] } }\n  app: { policy: all, ttl: 1s, pools: { fra: [192.0.2.50], iad: [] } }\n  few:\n    policy: failover\n    ttl: 1s\n    pools: { fra: { endpoints: [192.0.2.90, 192.0.2.91], min_healthy: 2 }, iad: [198.51.100.90] }\n  cdn: { policy: all, ttl: 1s, pools: { fra: [{ alias: edge.cdn.example }] } }\nzones:\n  counted.example: { records: counted.zone }\n  shop.example:\n    records: shop.zone\n    steer: { www: web, near: near, few: few, cdn: cdn }\n    steer_file: names.txt\n    templates: { \"*.apps\": app }\n    acme: [www]\n    updates:\n      - { tsig: fra.key, site: fra, names: [www], networks: [192.0.2.0/24] }\n      - { tsig: acme.key, acme: on }\n","shop.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\nnote TXT \"second revision\"\n","windrose.yaml":"include: [services.yaml]\ngeo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }\nguarantees:\n  - { service: near, survives: 1 }\n  - { service: near, served_by: [fra, iad, sin] }\n  - { service: near, clients: \"country:DE\", within: 20000km, lost: 1 }\n"}}'
  state-ns1/sources.jsonl: |
    {"savedAt":1798443241390,"silentMs":118,"horizon":{"marks":{},"latest":{"fra/ns1":1798443241357}}}
    {"service":"web","site":"iad","source":"srv:consul","endpoints":[{"address":"198.51.100.33","weight":5}],"since":[1798443241357],"standby":[{"address":"198.51.100.34","weight":5,"standby":true}],"isInitial":true,"at":1798443241357,"writtenAt":1798443241347,"server":"fra/ns1","author":"_web._tcp.cdn.example.","staleAt":1798443541347,"own":{"seenAt":1798443241358}}
    {"service":"web","site":"fra","source":"file:sd","endpoints":[{"address":"192.0.2.32"}],"since":[1798443241417],"isInitial":true,"at":1798443241417,"writtenAt":1798443241401,"server":"fra/ns1","author":"scratch/targets.json job=web of 2026-12-28T07:33:53.433Z","content":{"file":"scratch/targets.json job=web","at":1798443233433},"staleAt":1798443541401,"own":{"seenAt":1798443241417}}
    {"service":"web","site":"fra","source":"file:plain","endpoints":[{"address":"192.0.2.31","weight":4}],"since":[1798443241433],"isInitial":true,"at":1798443241433,"writtenAt":1798443241433,"server":"fra/ns1","author":"scratch/plain.txt of 2026-12-28T07:33:53.433Z","content":{"file":"scratch/plain.txt","at":1798443233433},"staleAt":1798443541433,"own":{"seenAt":1798443241433}}
    {"service":"web","site":"fra","source":"file:yaml","endpoints":[{"address":"192.0.2.34"}],"since":[1798443241437],"isInitial":true,"at":1798443241437,"writtenAt":1798443241436,"server":"fra/ns1","author":"scratch/targets.yaml of 2026-12-28T07:33:53.433Z","content":{"file":"scratch/targets.yaml","at":1798443233433},"staleAt":1798443541436,"own":{"seenAt":1798443241436}}
    {"service":"web","site":"fra","source":"asg","endpoints":[{"address":"192.0.2.21"},{"address":"192.0.2.22","weight":7}],"since":[1798443270024,1798443270024],"at":1798443270024,"writtenAt":1798443270024,"server":"fra/ns1","author":"asg","own":{"seenAt":1798443270024}}
    {"savedAt":1798443270041,"silentMs":432}
    {"service":"web","site":"fra","source":"gone","endpoints":[{"address":"192.0.2.29"}],"since":[1798443270102],"at":1798443270102,"writtenAt":1798443270101,"server":"fra/ns1","author":"admin","own":{"seenAt":1798443270102}}
    {"service":"web","site":"iad","source":"shrunk","endpoints":[{"address":"198.51.100.26"}],"since":[1798443270159],"at":1798443270159,"writtenAt":1798443270159,"server":"fra/ns1","author":"admin","own":{"seenAt":1798443270159}}
    {"service":"web","site":"iad","source":"shrunk","endpoints":[{"address":"198.51.100.26","heldUntil":1798446870218}],"since":[1798443270159],"at":1798443270219,"writtenAt":1798443270218,"server":"fra/ns1","author":"admin","own":{"seenAt":1798443270219,"held":[{"address":"198.51.100.26","why":"sudden","until":1798446870219}]}}
    {"service":"cart.apps.shop.example","site":"iad","source":"cluster","endpoints":[{"address":"198.51.100.23"}],"since":[1798443270275],"at":1798443270275,"writtenAt":1798443270274,"server":"fra/ns1","author":"admin","isWhole":true,"own":{"seenAt":1798443270275}}
    {"service":"*","site":"iad","source":"cluster","endpoints":[],"at":1798443270275,"writtenAt":1798443270274,"server":"fra/ns1","author":"admin","staleAt":1824363270274,"own":{"seenAt":1798443270275}}
    {"service":"web","site":"fra","source":"pods","endpoints":[{"address":"192.0.2.35"},{"address":"192.0.2.36","ready":false}],"since":[1798443270356,1798443270356],"at":1798443270356,"writtenAt":1798443270356,"server":"fra/ns1","author":"admin","isWhole":true,"own":{"seenAt":1798443270356}}
    {"service":"*","site":"fra","source":"pods","endpoints":[],"at":1798443270356,"writtenAt":1798443270356,"server":"fra/ns1","author":"admin","own":{"seenAt":1798443270356}}
    {"service":"web","site":"iad","source":"endpoint:198.51.100.28","endpoints":[{"address":"198.51.100.28"}],"since":[1798443271772],"at":1798443271772,"writtenAt":1798443271772,"server":"fra/ns1","author":"root","expiresAt":1798443281772,"isLeasedOnly":true,"own":{"seenAt":1798443271772,"endsAt":1798443281772}}
    {"service":"web","site":"fra","source":"update:fra","endpoints":[{"address":"192.0.2.28","ttl":60}],"since":[1798443271913],"at":1798443271913,"writtenAt":1798443271905,"server":"fra/ns1","author":"update:fra","edits":{"at":{"192.0.2.28":1798443271913},"others":[0,0]},"own":{"seenAt":1798443271913}}
    {"service":"web","site":"fra","source":"update:fra","endpoints":[],"at":1798443271966,"writtenAt":1798443271965,"server":"fra/ns1","author":"update:fra","forcedAt":1798443271966,"edits":{"at":{"192.0.2.28":1798443271966},"others":[0,0]},"own":{"seenAt":1798443271967}}
    {"service":"web","site":"iad","source":"endpoint:198.51.100.24","endpoints":[{"address":"198.51.100.24","weight":2}],"since":[1798443273424],"at":1798443273424,"writtenAt":1798443273417,"server":"fra/ns1","author":"root","expiresAt":1824363273417,"isLeasedOnly":true,"own":{"seenAt":1798443273424,"endsAt":1824363273424}}
    {"service":"web","site":"fra","source":"update:fra","endpoints":[{"address":"192.0.2.25","ttl":60}],"since":[1798443273588],"at":1798443273588,"writtenAt":1798443273588,"server":"fra/ns1","author":"update:fra","forcedAt":1798443271966,"edits":{"at":{"192.0.2.25":1798443273588,"192.0.2.28":1798443271966},"others":[0,0]},"own":{"seenAt":1798443273588}}
    {"savedAt":1798443280351,"silentMs":288}
    {"service":"web","site":"iad","source":"endpoint:198.51.100.28","endpoints":[{"address":"198.51.100.28"}],"since":[1798443271772],"at":1798443271772,"writtenAt":1798443271772,"server":"fra/ns1","author":"root","expiresAt":1798443281772,"isLeasedOnly":true,"hasLapsed":true,"own":{"seenAt":1798443271772}}
    {"service":"web","site":"fra","source":"gone","endpoints":[],"at":1798443285181,"writtenAt":1798443285181,"server":"fra/ns1","author":"admin","forcedAt":1798443285181,"own":{"seenAt":1798443285185}}
    {"savedAt":1798443290401,"silentMs":19}
    {"savedAt":1798443300413,"silentMs":1847}
  state-ns1/state.json: |
    897326538993edcb46022d0420ee7f7426a87efed851a2283455f6ee29b8ca19
    {"format":1,"verdicts":{"":{"web/fra/192.0.2.10":[1,64799,0,604800000,0,0],"web/iad/198.51.100.10":[1,64799,0,604800000,0,0],"web/sin/203.0.113.10":[1,64799,0,604800000,0,0],"web/sin/203.0.113.11":[1,64799,0,604800000,0,0],"near/fra/192.0.2.40":[1,64799,0,604800000,0,0],"near/iad/198.51.100.40":[1,64799,0,604800000,0,0],"near/sin/203.0.113.40":[1,64799,0,604800000,0,0],"app/fra/192.0.2.50":[1,64799,0,604800000,0,0],"few/fra/192.0.2.90":[1,64799,0,604800000,0,0],"few/fra/192.0.2.91":[1,64799,0,604800000,0,0],"few/iad/198.51.100.90":[1,64799,0,604800000,0,0],"cdn/fra/edge.cdn.example.":[1,64799,0,604800000,0,0],"cdn/fra/edge.cdn.example./192.0.2.61":[1,64541,0,604800000,0,0],"cdn/fra/edge.cdn.example./192.0.2.62":[1,64541,0,604800000,0,0],"web/iad/198.51.100.33":[1,63466,0,604800000,0,0],"web/iad/198.51.100.34":[1,63466,0,604800000,0,0],"web/fra/192.0.2.32":[1,63466,0,604800000,0,0],"web/fra/192.0.2.31":[1,63466,0,604800000,0,0],"web/fra/192.0.2.34":[1,63466,0,604800000,0,0],"web/fra/192.0.2.21":[1,35127,0,604800000,0,0],"web/fra/192.0.2.22":[1,35127,0,604800000,0,0],"web/iad/198.51.100.26":[1,34679,0,604800000,0,0],"web/fra/192.0.2.35":[1,34679,0,604800000,0,0],"web/fra/192.0.2.36":[2,34679,0,604800000,0,0],"web/iad/198.51.100.24":[1,32679,0,604800000,0,0],"web/fra/192.0.2.25":[1,32679,0,604800000,0,0],"cart.apps.shop.example/fra/192.0.2.50":[1,30757,0,604800000,0,0],"cart.apps.shop.example/iad/198.51.100.23":[1,30757,0,604800000,0,0]}},"newcomers":{},"overrides":{"made":[{"id":"8d35159004","target":{"kind":"site","site":"sin"},"action":"drain","drill":true,"reason":"cleared","author":"admin","createdAt":1798443284385,"expiresAt":1798446884385},{"id":"4fc82c1f51","target":{"kind":"site","site":"sin"},"action":"drain","drill":true,"reason":"running","author":"admin","createdAt":1798443285426,"expiresAt":1798529685426},{"id":"alert-1ba389a2b35f-mjuohs00-1016364021670","target":{"kind":"endpoint","service":"web","site":"sin","endpoint":"203.0.113.10"},"action":"drain","alerts":{"version":1,"replaces":[],"firing":[{"key":"1ba389a2b35f","start":1767225600000,"joined":1,"until":1799048087308,"name":"Disk"}],"resolved":[]},"reason":"alert Disk: disk full","author":"pager","createdAt":1798443287308,"expiresAt":1799048087308},{"id":"alert-91367d4550b6-mjuohs00-266720677997","target":{"kind":"pool","service":"near","site":"sin"},"action":"drain","alerts":{"version":1,"replaces":[],"firing":[{"key":"91367d4550b6","start":1767225600000,"joined":1,"until":1799048087308,"name":"Errors"},{"key":"de84b42eea2b","start":1767225600000,"joined":1,"until":1799048087308,"name":"Slow"}],"resolved":[]},"reason":"alert Errors (and 1 more)","author":"pager","createdAt":1798443287308,"expiresAt":1799048087308}],"cleared":[{"id":"8d35159004","by":"root","at":1798443285082}],"partial":[{"id":"be2826e628","target":{"kind":"pool","service":"near","site":"fra"},"action":"drain","percent":25,"reason":"quarter","author":"alice","createdAt":1798443285978},{"id":"78d4fadb91","target":{"kind":"site","site":"iad"},"action":"drain","percent":10,"reason":"tenth","author":"alice","createdAt":1798443286995,"startsAt":7195046400000,"expiresAt":7195060800000}]},"challenges":{"made":[{"id":"b518fde6a348d878","name":"_acme-challenge.www.shop.example.","value":"updated","author":"update:acme","createdAt":1798443273707,"expiresAt":1798446873707}],"cleared":[]},"revoked":{"made":[{"id":"0af6a38b6ebcac2b","sha256":"2a7e769f56dd96ee17d5f87e93c1b12b98fc160ac57ab902c41e23230ff5dd2f","createdAt":1798443289138},{"id":"f859c719c0c0036a","sha256":"fb87a2ffc4b17c55332dfcc113846cae39e7c0be80df35ba748b6c092fa64aeb","createdAt":1798443290294}],"cleared":[]},"resolved":{"made":[],"cleared":[]},"pushes":{},"shares":{"sites":{"fra":{"isUp":true,"mean":{"fixed":0,"own":0.015525734338507161,"taken":0,"gone":0,"keeps":1,"takes":1},"reported":{"ageMs":0,"sent":0,"sentLong":0,"countedMs":0,"problem":"no load reported yet"},"most":320000,"keeps":1,"takes":1},"iad":{"isUp":true,"mean":{"fixed":0,"own":0,"taken":0,"gone":0,"keeps":1,"takes":1},"reported":{"ageMs":0,"sent":0,"sentLong":0,"countedMs":0,"problem":"no load reported yet"},"most":320000,"keeps":1,"takes":1},"sin":{"isUp":false,"mean":{"fixed":0,"own":0,"taken":0,"gone":0,"keeps":1,"takes":1},"reported":{"ageMs":0,"sent":0,"sentLong":0,"countedMs":0,"problem":"no load reported yet"},"most":320000,"keeps":1,"takes":1}},"sought":0},"exchange":{"start":1798443235768.218,"entries":{"server:iad/ns2":"{\"format\":1,\"life\":1798443235804,\"beat\":67,\"start\":1798443235804.761,\"parts\":{\"overrides\":7,\"challenges\":2,\"pushes\":1,\"checks\":1,\"page\":1,\"detail\":1},\"more\":{\"revoked\":3,\"resolved\":1,\"listsa\":5,\"listsb\":4,\"listsc\":1,\"listsd\":1,\"listse\":1,\"listsf\":1,\"revisions\":5,\"rollouts\":17,\"readings\":4,\"traffic\":1},\"body\":{\"cut\":false,\"words\":{\"e3b0c44298fc1c14\":\"\"},\"version\":\"0.3.0\",\"commit\":\"bcc118729a8a\",\"time\":1798443300000,\"revision\":\"361c89219a57\",\"bareRevision\":\"662b06e992e9\",\"digest\":\"10cb98ecd09e\",\"digestAt\":1798443285466,\"sources\":\"123sch4,,,,,b8ef92,,,,,,,,,,\",\"lived\":62241,\"queries\":{\"answered\":0.03296420146510895,\"lost\":0},\"load\":{\"fra\":{\"fixed\":0,\"own\":0,\"taken\":0,\"gone\":0},\"iad\":{\"fixed\":0,\"own\":0,\"taken\":0,\"gone\":0},\"sin\":{\"fixed\":0,\"own\":0,\"taken\":0,\"gone\":0}},\"uptime\":66745,\"steady\":62241,\"places\":[\"fra\",\"iad\"]}}\n9fRTJsMq6c2iOu+BFjoNa0IRBnTwjWs1CP6cOp4u/emKrYBhDWjSwaGwQWDcZNQ+mS7yke3zC0nxc73N9hQKBw=="}}}
  state-ns1/token: |
    2oaksq_fzOT-LKXB8tWWu1bGcg4DVpoGobPm2OGbPRo
  state-ns1/traffic.json: |
    5b68a98ceb865334ebc06d8064904d3cb34e372d0f058a71cd8aa46651002e8f
    {"format":1,"at":1798443304650,"firstAt":1798443270328,"ledger":{"hour":{"series":[[1798443240000,{"queries":[["",2]],"sites":[["fra",1]]}]],"lists":[[1798443000000,{"queries":[["",2]],"services":[["cdn",1]],"zones":[["counted.example.",1],["shop.example.",1]],"types":[["A",2]],"rcodes":[["NOERROR",2]],"names":[["cdn.shop.example.",1],["ns1.counted.example.",1]],"countries":[["",2]],"resolversWithoutSubnet":[["127.0.0.1",2]]}]]},"day":{"series":[[1798443000000,{"queries":[["",2]],"sites":[["fra",1]]}]],"lists":[[1798441200000,{"queries":[["",2]],"services":[["cdn",1]],"zones":[["counted.example.",1],["shop.example.",1]],"types":[["A",2]],"rcodes":[["NOERROR",2]],"names":[["cdn.shop.example.",1],["ns1.counted.example.",1]],"countries":[["",2]],"resolversWithoutSubnet":[["127.0.0.1",2]]}]]},"week":{"series":[[1798441200000,{"queries":[["",2]],"sites":[["fra",1]]}]],"lists":[[1798416000000,{"queries":[["",2]],"services":[["cdn",1]],"zones":[["counted.example.",1],["shop.example.",1]],"types":[["A",2]],"rcodes":[["NOERROR",2]],"names":[["cdn.shop.example.",1],["ns1.counted.example.",1]],"countries":[["",2]],"resolversWithoutSubnet":[["127.0.0.1",2]]}]]}},"classes":[{"service":"cdn","map":"none","classes":[[0,0.99]]}],"others":[["iad/ns2",{"at":1798443300843,"firstAt":1798443285818,"spans":{"hour":{"series":[[1798443240000,{"queries":[["",2]]}]],"since":1798443000000,"lists":{"queries":[["",2]],"zones":[["counted.example.",2]],"types":[["A",1],["TXT",1]],"rcodes":[["NOERROR",2]],"names":[["ns1.counted.example.",2]],"countries":[["",2]],"resolversWithoutSubnet":[["127.0.0.1",2]]}},"day":{"series":[[1798443000000,{"queries":[["",2]]}]],"since":1798441200000,"lists":{"queries":[["",2]],"zones":[["counted.example.",2]],"types":[["A",1],["TXT",1]],"rcodes":[["NOERROR",2]],"names":[["ns1.counted.example.",2]],"countries":[["",2]],"resolversWithoutSubnet":[["127.0.0.1",2]]}},"week":{"series":[[1798441200000,{"queries":[["",2]]}]],"since":1798416000000,"lists":{"queries":[["",2]],"zones":[["counted.example.",2]],"types":[["A",1],["TXT",1]],"rcodes":[["NOERROR",2]],"names":[["ns1.counted.example.",2]],"countries":[["",2]],"resolversWithoutSubnet":[["127.0.0.1",2]]}}},"classes":[]}]]}
  state-ns2/access.json: |
    {{checksum}}
    {"format":1,"tokens":{"file":"{{folder}}/shop/tokens-ns2.yaml","names":{"9cc7c76a631f7077f33aaa6cab37f946dc93d33b5c2bbb85a8743e76061ebc20":"admin","159242e193c3cae68c75775d917593691d0f400c11ebda71fff7bb58dec72649":"asg","7003d2d661b09f5d541b0321c34eecf1fb9fa55546d2610545237999902f3dd3":"pager","12c19ac149cd79a399da767e0c3083c605291959c9d26f86aba06af45e179b62":"expiring","8e158f257a28961c7b32fbbad298feae3507b67a581ad16ce1575ade363a165c":"expired","fb87a2ffc4b17c55332dfcc113846cae39e7c0be80df35ba748b6c092fa64aeb":"returned","c5b4618c4ee083888ef486c52ef0b869a67212e44cf20364e5174bbed835dd45":"retired"},"revocations":{"2a7e769f56dd96ee17d5f87e93c1b12b98fc160ac57ab902c41e23230ff5dd2f":"0af6a38b6ebcac2b"}},"signOuts":{}}
  state-ns2/aliases.json: |
    9065897962a48b63209afc1ad149ef82780823624750b4e04018e2389c160c70
    {"format":1,"aliases":[{"key":"\u0004edge\u0003cdn\u0007example\u0000","addresses":["192.0.2.61","192.0.2.62"],"ttl":3600,"resolvedAt":1798443241028}]}
  state-ns2/history/2026-12-28.jsonl: |
    {"kind":"configuration","at":1798443240631,"server":"iad/ns2","by":"start","revision":"0eb579774fd5","changes":[],"error":null}
    {"kind":"served","at":1798443240631,"revision":"0eb579774fd5"}
    {"kind":"configuration","at":1798443248165,"server":"iad/ns2","by":"root","revision":"f270641b000b","reason":"first","changes":["guarantees added","file names.txt changed","file shop.zone changed"],"error":null}
    {"kind":"served","at":1798443248165,"revision":"f270641b000b"}
    {"kind":"shares","at":1798443250637,"shares":[]}
    {"kind":"problem","at":1798443250637,"action":"began","problem":"guarantee_unproven","level":"warn","subject":"guarantees[0]","message":"guarantees[0] is not proven: service near: near/fra/192.0.2.40 has no check, so it would stay in the answers when its site is down"}
    {"kind":"configuration","at":1798443256186,"server":"iad/ns2","by":"root","revision":"361c89219a57","reason":"second","changes":["file shop.zone changed"],"error":null}
    {"kind":"served","at":1798443256186,"revision":"361c89219a57"}
    {"kind":"configuration","at":1798443260637,"server":"fra/ns1","by":"","revision":"361c89219a57","changes":[],"error":null}
    {"kind":"configuration","at":1798443264853,"server":"iad/ns2","by":"root","revision":"f859a671bc7f","reason":"third","changes":["file shop.zone changed"],"error":null}
    {"kind":"served","at":1798443264853,"revision":"f859a671bc7f"}
    {"kind":"configuration","at":1798443269525,"server":"iad/ns2","by":"root","revision":"361c89219a57","reason":"back","changes":["file shop.zone changed"],"error":null}
    {"kind":"served","at":1798443269525,"revision":"361c89219a57"}
    {"kind":"problem","at":1798443280639,"action":"began","problem":"source_failing","level":"warn","subject":"web/iad/shrunk","message":"source shrunk of web/iad suddenly lists less than half as many endpoints; keeping 1 healthy endpoint for 60 min"}
    {"kind":"override","at":1798443284385,"override":{"id":"8d35159004","target":{"kind":"site","site":"sin"},"action":"drain","drill":true,"reason":"cleared","author":"admin","createdAt":1798443284385,"expiresAt":1798446884385}}
    {"kind":"override","at":1798443285426,"override":{"id":"4fc82c1f51","target":{"kind":"site","site":"sin"},"action":"drain","drill":true,"reason":"running","author":"admin","createdAt":1798443285426,"expiresAt":1798529685426}}
    {"kind":"override","at":1798443285978,"override":{"id":"be2826e628","target":{"kind":"pool","service":"near","site":"fra"},"action":"drain","percent":25,"reason":"quarter","author":"alice","createdAt":1798443285978}}
    {"kind":"override","at":1798443286995,"override":{"id":"78d4fadb91","target":{"kind":"site","site":"iad"},"action":"drain","percent":10,"reason":"tenth","author":"alice","createdAt":1798443286995,"startsAt":7195046400000,"expiresAt":7195060800000}}
    {"kind":"override","at":1798443287308,"override":{"id":"alert-1ba389a2b35f-mjuohs00-1016364021670","target":{"kind":"endpoint","service":"web","site":"sin","endpoint":"203.0.113.10"},"action":"drain","reason":"alert Disk: disk full","author":"pager","createdAt":1798443287308,"expiresAt":1799048087308}}
    {"kind":"override","at":1798443287308,"override":{"id":"alert-91367d4550b6-mjuohs00-266720677997","target":{"kind":"pool","service":"near","site":"sin"},"action":"drain","reason":"alert Errors (and 1 more)","author":"pager","createdAt":1798443287308,"expiresAt":1799048087308}}
    {"kind":"clearing","at":1798443285082,"clearing":{"id":"8d35159004","by":"root","at":1798443285082}}
    {"kind":"problem","at":1798443290645,"action":"began","problem":"guarantee_broken","level":"error","subject":"guarantees[0]","message":"guarantees[0] is broken: Germany gets no healthy address when iad is down (service near, client 5.0.0.0/24, A)"}
    {"kind":"problem","at":1798443290645,"action":"ended","problem":"guarantee_unproven","level":"warn","subject":"guarantees[0]","message":"guarantees[0] is not proven: service near: near/fra/192.0.2.40 has no check, so it would stay in the answers when its site is down"}
    {"kind":"load","at":1798443000000,"answers":{"fra":0,"iad":0,"sin":0},"load":{"fra":0,"iad":0,"sin":0}}
  state-ns2/history/configurations/0eb579774fd5.gz: |
    [["{{folder}}/shop/ns2.yaml",493],["{{folder}}/shop/services.yaml",1287],["{{folder}}/shop/geofeed.csv",19],["{{folder}}/shop/names.txt",31],["{{folder}}/shop/counted.zone",70],["{{folder}}/shop/shop.zone",90]]
    listen: ["127.0.0.1:31276"]
    state_dir: ../state-ns2
    revisions: on
    include: [services.yaml]
    geo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }
    sources: { grace: 1h }
    health:
      stores: ["redis://127.0.0.1:31269"]
      namespace: shop
      vantage: iad
      name: ns2
      control: []
      keys: keys/fleet.yaml
      signing_key: keys/server-iad-ns2.pem
    control: { listen: "127.0.0.1:31277", tokens: tokens-ns2.yaml }
    server: { udp_threads: 1, stop_delay: 0s, resolvers: ["127.0.0.1:31274"] }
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
              yaml: { file: scratch/targets.yaml }
          iad: { endpoints: [198.51.100.10], sources: { consul: { srv: _web._tcp.cdn.example } } }
          sin: [203.0.113.10, 203.0.113.11]
      near: { policy: nearest, ttl: 1s, pools: { fra: [192.0.2.40], iad: [198.51.100.40], sin: [203.0.113.40] } }
      app: { policy: all, ttl: 1s, pools: { fra: [192.0.2.50], iad: [] } }
      few:
        policy: failover
        ttl: 1s
        pools: { fra: { endpoints: [192.0.2.90, 192.0.2.91], min_healthy: 2 }, iad: [198.51.100.90] }
      cdn: { policy: all, ttl: 1s, pools: { fra: [{ alias: edge.cdn.example }] } }
    zones:
      counted.example: { records: counted.zone }
      shop.example:
        records: shop.zone
        steer: { www: web, near: near, few: few, cdn: cdn }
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
  state-ns2/history/configurations/361c89219a57.gz: |-
    [["{{folder}}/shop/ns2.yaml",493],["{{folder}}/shop/services.yaml",1287],["{{folder}}/shop/geofeed.csv",19],["{{folder}}/shop/ns2.yaml*revision",1905]]
    listen: ["127.0.0.1:31276"]
    state_dir: ../state-ns2
    revisions: on
    include: [services.yaml]
    geo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }
    sources: { grace: 1h }
    health:
      stores: ["redis://127.0.0.1:31269"]
      namespace: shop
      vantage: iad
      name: ns2
      control: []
      keys: keys/fleet.yaml
      signing_key: keys/server-iad-ns2.pem
    control: { listen: "127.0.0.1:31277", tokens: tokens-ns2.yaml }
    server: { udp_threads: 1, stop_delay: 0s, resolvers: ["127.0.0.1:31274"] }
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
              yaml: { file: scratch/targets.yaml }
          iad: { endpoints: [198.51.100.10], sources: { consul: { srv: _web._tcp.cdn.example } } }
          sin: [203.0.113.10, 203.0.113.11]
      near: { policy: nearest, ttl: 1s, pools: { fra: [192.0.2.40], iad: [198.51.100.40], sin: [203.0.113.40] } }
      app: { policy: all, ttl: 1s, pools: { fra: [192.0.2.50], iad: [] } }
      few:
        policy: failover
        ttl: 1s
        pools: { fra: { endpoints: [192.0.2.90, 192.0.2.91], min_healthy: 2 }, iad: [198.51.100.90] }
      cdn: { policy: all, ttl: 1s, pools: { fra: [{ alias: edge.cdn.example }] } }
    zones:
      counted.example: { records: counted.zone }
      shop.example:
        records: shop.zone
        steer: { www: web, near: near, few: few, cdn: cdn }
        steer_file: names.txt
        templates: { "*.apps": app }
        acme: [www]
        updates:
          - { tsig: fra.key, site: fra, names: [www], networks: [192.0.2.0/24] }
          - { tsig: acme.key, acme: on }
    10.40.0.0/16,US,,,
    {"files":{"counted.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\n","names.txt":"listed web\nnew near\nmoved web\n","services.yaml":"sites:\n  fra: { country: DE, capacity: 400000 }\n  iad: { country: US, capacity: 400000 }\n  sin: { country: SG, capacity: 400000 }\nservices:\n  web:\n    policy: all\n    ttl: 1s\n    pools:\n      fra:\n        endpoints: [192.0.2.10]\n        sources:\n          plain: { file: scratch/plain.txt }\n          sd: { file: scratch/targets.json, labels: { job: web } }\n          yaml: { file: scratch/targets.yaml }\n      iad: { endpoints: [198.51.100.10], sources: { consul: { srv: _web._tcp.cdn.example } } }\n      sin: [203.0.113.10, 203.0.113.11]\n  near: { policy: nearest, ttl: 1s, pools: { fra: [192.0.2.40], iad: [198.51.100.40], sin: [203.0.113.40] } }\n  app: { policy: all, ttl: 1s, pools: { fra: [192.0.2.50], iad: [] } }\n  few:\n    policy: failover\n    ttl: 1s\n    pools: { fra: { endpoints: [192.0.2.90, 192.0.2.91], min_healthy: 2 }, iad: [198.51.100.90] }\n  cdn: { policy: all, ttl: 1s, pools: { fra: [{ alias: edge.cdn.example }] } }\nzones:\n  counted.example: { records: counted.zone }\n  shop.example:\n    records: shop.zone\n    steer: { www: web, near: near, few: few, cdn: cdn }\n    steer_file: names.txt\n    templates: { \"*.apps\": app }\n    acme: [www]\n    updates:\n      - { tsig: fra.key, site: fra, names: [www], networks: [192.0.2.0/24] }\n      - { tsig: acme.key, acme: on }\n","shop.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\nnote TXT \"second revision\"\n","windrose.yaml":"include: [services.yaml]\ngeo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }\nguarantees:\n  - { service: near, survives: 1 }\n  - { service: near, served_by: [fra, iad, sin] }\n  - { service: near, clients: \"country:DE\", within: 20000km, lost: 1 }\n"}}
  state-ns2/history/configurations/f270641b000b.gz: |-
    [["{{folder}}/shop/ns2.yaml",493],["{{folder}}/shop/services.yaml",1287],["{{folder}}/shop/geofeed.csv",19],["{{folder}}/shop/ns2.yaml*revision",1904]]
    listen: ["127.0.0.1:31276"]
    state_dir: ../state-ns2
    revisions: on
    include: [services.yaml]
    geo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }
    sources: { grace: 1h }
    health:
      stores: ["redis://127.0.0.1:31269"]
      namespace: shop
      vantage: iad
      name: ns2
      control: []
      keys: keys/fleet.yaml
      signing_key: keys/server-iad-ns2.pem
    control: { listen: "127.0.0.1:31277", tokens: tokens-ns2.yaml }
    server: { udp_threads: 1, stop_delay: 0s, resolvers: ["127.0.0.1:31274"] }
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
              yaml: { file: scratch/targets.yaml }
          iad: { endpoints: [198.51.100.10], sources: { consul: { srv: _web._tcp.cdn.example } } }
          sin: [203.0.113.10, 203.0.113.11]
      near: { policy: nearest, ttl: 1s, pools: { fra: [192.0.2.40], iad: [198.51.100.40], sin: [203.0.113.40] } }
      app: { policy: all, ttl: 1s, pools: { fra: [192.0.2.50], iad: [] } }
      few:
        policy: failover
        ttl: 1s
        pools: { fra: { endpoints: [192.0.2.90, 192.0.2.91], min_healthy: 2 }, iad: [198.51.100.90] }
      cdn: { policy: all, ttl: 1s, pools: { fra: [{ alias: edge.cdn.example }] } }
    zones:
      counted.example: { records: counted.zone }
      shop.example:
        records: shop.zone
        steer: { www: web, near: near, few: few, cdn: cdn }
        steer_file: names.txt
        templates: { "*.apps": app }
        acme: [www]
        updates:
          - { tsig: fra.key, site: fra, names: [www], networks: [192.0.2.0/24] }
          - { tsig: acme.key, acme: on }
    10.40.0.0/16,US,,,
    {"files":{"counted.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\n","names.txt":"listed web\nnew near\nmoved web\n","services.yaml":"sites:\n  fra: { country: DE, capacity: 400000 }\n  iad: { country: US, capacity: 400000 }\n  sin: { country: SG, capacity: 400000 }\nservices:\n  web:\n    policy: all\n    ttl: 1s\n    pools:\n      fra:\n        endpoints: [192.0.2.10]\n        sources:\n          plain: { file: scratch/plain.txt }\n          sd: { file: scratch/targets.json, labels: { job: web } }\n          yaml: { file: scratch/targets.yaml }\n      iad: { endpoints: [198.51.100.10], sources: { consul: { srv: _web._tcp.cdn.example } } }\n      sin: [203.0.113.10, 203.0.113.11]\n  near: { policy: nearest, ttl: 1s, pools: { fra: [192.0.2.40], iad: [198.51.100.40], sin: [203.0.113.40] } }\n  app: { policy: all, ttl: 1s, pools: { fra: [192.0.2.50], iad: [] } }\n  few:\n    policy: failover\n    ttl: 1s\n    pools: { fra: { endpoints: [192.0.2.90, 192.0.2.91], min_healthy: 2 }, iad: [198.51.100.90] }\n  cdn: { policy: all, ttl: 1s, pools: { fra: [{ alias: edge.cdn.example }] } }\nzones:\n  counted.example: { records: counted.zone }\n  shop.example:\n    records: shop.zone\n    steer: { www: web, near: near, few: few, cdn: cdn }\n    steer_file: names.txt\n    templates: { \"*.apps\": app }\n    acme: [www]\n    updates:\n      - { tsig: fra.key, site: fra, names: [www], networks: [192.0.2.0/24] }\n      - { tsig: acme.key, acme: on }\n","shop.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\nnote TXT \"first revision\"\n","windrose.yaml":"include: [services.yaml]\ngeo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }\nguarantees:\n  - { service: near, survives: 1 }\n  - { service: near, served_by: [fra, iad, sin] }\n  - { service: near, clients: \"country:DE\", within: 20000km, lost: 1 }\n"}}
  state-ns2/history/configurations/f859a671bc7f.gz: |-
    [["{{folder}}/shop/ns2.yaml",493],["{{folder}}/shop/services.yaml",1287],["{{folder}}/shop/geofeed.csv",19],["{{folder}}/shop/ns2.yaml*revision",1904]]
    listen: ["127.0.0.1:31276"]
    state_dir: ../state-ns2
    revisions: on
    include: [services.yaml]
    geo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }
    sources: { grace: 1h }
    health:
      stores: ["redis://127.0.0.1:31269"]
      namespace: shop
      vantage: iad
      name: ns2
      control: []
      keys: keys/fleet.yaml
      signing_key: keys/server-iad-ns2.pem
    control: { listen: "127.0.0.1:31277", tokens: tokens-ns2.yaml }
    server: { udp_threads: 1, stop_delay: 0s, resolvers: ["127.0.0.1:31274"] }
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
              yaml: { file: scratch/targets.yaml }
          iad: { endpoints: [198.51.100.10], sources: { consul: { srv: _web._tcp.cdn.example } } }
          sin: [203.0.113.10, 203.0.113.11]
      near: { policy: nearest, ttl: 1s, pools: { fra: [192.0.2.40], iad: [198.51.100.40], sin: [203.0.113.40] } }
      app: { policy: all, ttl: 1s, pools: { fra: [192.0.2.50], iad: [] } }
      few:
        policy: failover
        ttl: 1s
        pools: { fra: { endpoints: [192.0.2.90, 192.0.2.91], min_healthy: 2 }, iad: [198.51.100.90] }
      cdn: { policy: all, ttl: 1s, pools: { fra: [{ alias: edge.cdn.example }] } }
    zones:
      counted.example: { records: counted.zone }
      shop.example:
        records: shop.zone
        steer: { www: web, near: near, few: few, cdn: cdn }
        steer_file: names.txt
        templates: { "*.apps": app }
        acme: [www]
        updates:
          - { tsig: fra.key, site: fra, names: [www], networks: [192.0.2.0/24] }
          - { tsig: acme.key, acme: on }
    10.40.0.0/16,US,,,
    {"files":{"counted.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\n","names.txt":"listed web\nnew near\nmoved web\n","services.yaml":"sites:\n  fra: { country: DE, capacity: 400000 }\n  iad: { country: US, capacity: 400000 }\n  sin: { country: SG, capacity: 400000 }\nservices:\n  web:\n    policy: all\n    ttl: 1s\n    pools:\n      fra:\n        endpoints: [192.0.2.10]\n        sources:\n          plain: { file: scratch/plain.txt }\n          sd: { file: scratch/targets.json, labels: { job: web } }\n          yaml: { file: scratch/targets.yaml }\n      iad: { endpoints: [198.51.100.10], sources: { consul: { srv: _web._tcp.cdn.example } } }\n      sin: [203.0.113.10, 203.0.113.11]\n  near: { policy: nearest, ttl: 1s, pools: { fra: [192.0.2.40], iad: [198.51.100.40], sin: [203.0.113.40] } }\n  app: { policy: all, ttl: 1s, pools: { fra: [192.0.2.50], iad: [] } }\n  few:\n    policy: failover\n    ttl: 1s\n    pools: { fra: { endpoints: [192.0.2.90, 192.0.2.91], min_healthy: 2 }, iad: [198.51.100.90] }\n  cdn: { policy: all, ttl: 1s, pools: { fra: [{ alias: edge.cdn.example }] } }\nzones:\n  counted.example: { records: counted.zone }\n  shop.example:\n    records: shop.zone\n    steer: { www: web, near: near, few: few, cdn: cdn }\n    steer_file: names.txt\n    templates: { \"*.apps\": app }\n    acme: [www]\n    updates:\n      - { tsig: fra.key, site: fra, names: [www], networks: [192.0.2.0/24] }\n      - { tsig: acme.key, acme: on }\n","shop.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\nnote TXT \"third revision\"\n","windrose.yaml":"include: [services.yaml]\ngeo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }\nguarantees:\n  - { service: near, survives: 1 }\n  - { service: near, served_by: [fra, iad, sin] }\n  - { service: near, clients: \"country:DE\", within: 20000km, lost: 1 }\n"}}
  state-ns2/history/sources/2026-12-28.jsonl: |
    {"kind":"source","at":1798443241579,"service":"web","site":"iad","source":"srv:consul","by":"_web._tcp.cdn.example.","added":["198.51.100.33","198.51.100.34"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798443241579,"service":"web","site":"fra","source":"file:sd","by":"scratch/targets.json job=web of 2026-12-28T07:33:53.433Z","added":["192.0.2.32"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798443241579,"service":"web","site":"fra","source":"file:plain","by":"scratch/plain.txt of 2026-12-28T07:33:53.433Z","added":["192.0.2.31"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798443241579,"service":"web","site":"fra","source":"file:yaml","by":"scratch/targets.yaml of 2026-12-28T07:33:53.433Z","added":["192.0.2.34"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798443270079,"service":"web","site":"fra","source":"asg","by":"asg","added":["192.0.2.21","192.0.2.22"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798443270204,"service":"web","site":"fra","source":"gone","by":"admin","added":["192.0.2.29"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798443270204,"service":"web","site":"iad","source":"shrunk","by":"admin","added":["198.51.100.26"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798443270350,"service":"cart.apps.shop.example","site":"iad","source":"cluster","by":"admin","added":["198.51.100.23"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798443270436,"service":"web","site":"fra","source":"pods","by":"admin","added":["192.0.2.35","192.0.2.36"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798443271822,"service":"web","site":"iad","source":"endpoint:198.51.100.28","by":"root","added":["198.51.100.28"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798443271943,"service":"web","site":"fra","source":"update:fra","by":"update:fra","added":["192.0.2.28"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798443271990,"service":"web","site":"fra","source":"update:fra","by":"update:fra","added":[],"removed":[["192.0.2.28",1,1798443271913]],"reweighted":[]}
    {"kind":"source","at":1798443273471,"service":"web","site":"iad","source":"endpoint:198.51.100.24","by":"root","added":["198.51.100.24"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798443273658,"service":"web","site":"fra","source":"update:fra","by":"update:fra","added":["192.0.2.25"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798443282546,"service":"web","site":"iad","source":"endpoint:198.51.100.28","by":"","added":[],"removed":[["198.51.100.28",1,1798443271772]],"reweighted":[]}
    {"kind":"source","at":1798443285204,"service":"web","site":"fra","source":"gone","by":"admin","added":[],"removed":[["192.0.2.29",1,1798443270102]],"reweighted":[]}
  state-ns2/instructions.json: |
    ac5f057e638979cfc4e62709494fd54c23706588761ac321e34d3d138f35fbf2
    {"format":1,"partial":[{"id":"be2826e628","target":{"kind":"pool","service":"near","site":"fra"},"action":"drain","percent":25,"reason":"quarter","author":"alice","createdAt":1798443285978},{"id":"78d4fadb91","target":{"kind":"site","site":"iad"},"action":"drain","percent":10,"reason":"tenth","author":"alice","createdAt":1798443286995,"startsAt":7195046400000,"expiresAt":7195060800000}],"revoked":{"made":[{"id":"0af6a38b6ebcac2b","sha256":"2a7e769f56dd96ee17d5f87e93c1b12b98fc160ac57ab902c41e23230ff5dd2f","createdAt":1798443289138},{"id":"f859c719c0c0036a","sha256":"fb87a2ffc4b17c55332dfcc113846cae39e7c0be80df35ba748b6c092fa64aeb","createdAt":1798443290294}],"cleared":[]}}
  state-ns2/migrated.json: |
    4d2c49710b0e5bfebeb0c2d822b0cf190b4c0ac548a61f54c15de0e6b2aea1be
    {"format":1,"done":["redis://127.0.0.1:31269 shop"]}
  state-ns2/overridden.json: |
    9cec558103282d468626369c2107c08a35d15bacccbda121b52b24ed103a63b6
    {"format":1,"configured":["web/sin/203.0.113.10"]}
  state-ns2/own-file: |
    {{folder}}/shop/ns2.yaml
  state-ns2/own-settings.json: |
    {{checksum}}
    {"format":1,"files":{"windrose.yaml":"listen: [\"127.0.0.1:31276\"]\nstate_dir: ../state-ns2\nrevisions: on\ninclude: [services.yaml]\ngeo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }\nsources: { grace: 1h }\nhealth:\n  stores: [\"redis://127.0.0.1:31269\"]\n  namespace: shop\n  vantage: iad\n  name: ns2\n  control: []\n  keys: keys/fleet.yaml\n  signing_key: keys/server-iad-ns2.pem\ncontrol: { listen: \"127.0.0.1:31277\", tokens: tokens-ns2.yaml }\nserver: { udp_threads: 1, stop_delay: 0s, resolvers: [\"127.0.0.1:31274\"] }\n","{{folder}}/shop/services.yaml":"sites:\n  fra: { country: DE, capacity: 400000 }\n  iad: { country: US, capacity: 400000 }\n  sin: { country: SG, capacity: 400000 }\nservices:\n  web:\n    policy: all\n    ttl: 1s\n    pools:\n      fra:\n        endpoints: [192.0.2.10]\n        sources:\n          plain: { file: scratch/plain.txt }\n          sd: { file: scratch/targets.json, labels: { job: web } }\n          yaml: { file: scratch/targets.yaml }\n      iad: { endpoints: [198.51.100.10], sources: { consul: { srv: _web._tcp.cdn.example } } }\n      sin: [203.0.113.10, 203.0.113.11]\n  near: { policy: nearest, ttl: 1s, pools: { fra: [192.0.2.40], iad: [198.51.100.40], sin: [203.0.113.40] } }\n  app: { policy: all, ttl: 1s, pools: { fra: [192.0.2.50], iad: [] } }\n  few:\n    policy: failover\n    ttl: 1s\n    pools: { fra: { endpoints: [192.0.2.90, 192.0.2.91], min_healthy: 2 }, iad: [198.51.100.90] }\n  cdn: { policy: all, ttl: 1s, pools: { fra: [{ alias: edge.cdn.example }] } }\nzones:\n  counted.example: { records: counted.zone }\n  shop.example:\n    records: shop.zone\n    steer: { www: web, near: near, few: few, cdn: cdn }\n    steer_file: names.txt\n    templates: { \"*.apps\": app }\n    acme: [www]\n    updates:\n      - { tsig: fra.key, site: fra, names: [www], networks: [192.0.2.0/24] }\n      - { tsig: acme.key, acme: on }\n","{{folder}}/shop/geofeed.csv":"10.40.0.0/16,US,,,\n","{{folder}}/shop/names.txt":"listed web\nold near\nmoved near\n","{{folder}}/shop/counted.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\n","{{folder}}/shop/shop.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\nnote TXT \"own file\"\n"},"generation":0,"hides":"76e551d475af"}
  state-ns2/revision.json: |
    bac1ec04bf97fa890055c84568406c73756df204a34c618c5625e2c64124464f
    {"format":1,"files":{"counted.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\n","names.txt":"listed web\nnew near\nmoved web\n","services.yaml":"sites:\n  fra: { country: DE, capacity: 400000 }\n  iad: { country: US, capacity: 400000 }\n  sin: { country: SG, capacity: 400000 }\nservices:\n  web:\n    policy: all\n    ttl: 1s\n    pools:\n      fra:\n        endpoints: [192.0.2.10]\n        sources:\n          plain: { file: scratch/plain.txt }\n          sd: { file: scratch/targets.json, labels: { job: web } }\n          yaml: { file: scratch/targets.yaml }\n      iad: { endpoints: [198.51.100.10], sources: { consul: { srv: _web._tcp.cdn.example } } }\n      sin: [203.0.113.10, 203.0.113.11]\n  near: { policy: nearest, ttl: 1s, pools: { fra: [192.0.2.40], iad: [198.51.100.40], sin: [203.0.113.40] } }\n  app: { policy: all, ttl: 1s, pools: { fra: [192.0.2.50], iad: [] } }\n  few:\n    policy: failover\n    ttl: 1s\n    pools: { fra: { endpoints: [192.0.2.90, 192.0.2.91], min_healthy: 2 }, iad: [198.51.100.90] }\n  cdn: { policy: all, ttl: 1s, pools: { fra: [{ alias: edge.cdn.example }] } }\nzones:\n  counted.example: { records: counted.zone }\n  shop.example:\n    records: shop.zone\n    steer: { www: web, near: near, few: few, cdn: cdn }\n    steer_file: names.txt\n    templates: { \"*.apps\": app }\n    acme: [www]\n    updates:\n      - { tsig: fra.key, site: fra, names: [www], networks: [192.0.2.0/24] }\n      - { tsig: acme.key, acme: on }\n","shop.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\nnote TXT \"second revision\"\n","windrose.yaml":"include: [services.yaml]\ngeo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }\nguarantees:\n  - { service: near, survives: 1 }\n  - { service: near, served_by: [fra, iad, sin] }\n  - { service: near, clients: \"country:DE\", within: 20000km, lost: 1 }\n"}}
  state-ns2/rollouts.json: |
    {{checksum}}
    {"format":1,"ledger":[{"author":"root","reason":"back","kind":"rollback","content":"e2b77ed853cbb2b78a138406deb6f3695d13962a31407168bdd422a117ceb9e8","plan":"Back to the revision of rollout b2db901d0a.","id":"015a21e100","first":"fra/ns1","at":1798443267714,"parent":"04a72d1132","knew":["04a72d1132","b2db901d0a","aa2868eec9"],"forgot":0,"generation":4,"agreed":["fra/ns1","iad/ns2"],"doneAt":1798443269602},{"author":"root","reason":"third","plan":"Plan: no clients move between sites.\n~ note.shop.example. TXT 3600 \"second revision\" -> 3600 \"third revision\"\n~ file shop.zone changed","origin":"vm:{{folder}}/next/windrose.yaml","kind":"apply","content":"a79964be80b407bce2e822658a4e20bb7c9261d2deb0659bfec8041c78fea17a","id":"04a72d1132","first":"fra/ns1","at":1798443262669,"parent":"b2db901d0a","knew":["b2db901d0a","aa2868eec9"],"forgot":0,"generation":3,"agreed":["fra/ns1","iad/ns2"],"doneAt":1798443264874},{"author":"root","reason":"second","plan":"Plan: no clients move between sites.\n~ note.shop.example. TXT 3600 \"first revision\" -> 3600 \"second revision\"\n~ file shop.zone changed","origin":"vm:{{folder}}/next/windrose.yaml","kind":"apply","content":"e2b77ed853cbb2b78a138406deb6f3695d13962a31407168bdd422a117ceb9e8","id":"b2db901d0a","first":"fra/ns1","at":1798443253698,"parent":"aa2868eec9","knew":["aa2868eec9"],"forgot":0,"generation":2,"agreed":["fra/ns1","iad/ns2"],"doneAt":1798443256199},{"author":"root","reason":"first","plan":"Plan: 1 name removed; 59.6 % of the clients (by population) of near move.\n- old.shop.example. is no longer steered (was near)\n~ moved.shop.example. is steered by web, was near\n+ new.shop.example. is steered by near\n~ near, then web A: 59.6 % of clients (by population) move\n~ note.shop.example. TXT 3600 \"own file\" -> 3600 \"first revision\"\n+ guarantees added\n~ file names.txt changed\n~ file shop.zone changed","origin":"vm:{{folder}}/next/windrose.yaml","kind":"apply","content":"014eaa71a2e614f701a54d979dc6e1fd875cb8067a8ed1f0eeb198f764206367","id":"aa2868eec9","first":"fra/ns1","at":1798443245986,"parent":null,"knew":[],"forgot":0,"generation":1,"agreed":["fra/ns1","iad/ns2"],"doneAt":1798443248167}]}
  state-ns2/rollouts/014eaa71a2e614f701a54d979dc6e1fd875cb8067a8ed1f0eeb198f764206367.json.gz: '{"files":{"counted.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\n","names.txt":"listed web\nnew near\nmoved web\n","services.yaml":"sites:\n  fra: { country: DE, capacity: 400000 }\n  iad: { country: US, capacity: 400000 }\n  sin: { country: SG, capacity: 400000 }\nservices:\n  web:\n    policy: all\n    ttl: 1s\n    pools:\n      fra:\n        endpoints: [192.0.2.10]\n        sources:\n          plain: { file: scratch/plain.txt }\n          sd: { file: scratch/targets.json, labels: { job: web } }\n          yaml: { file: scratch/targets.yaml }\n      iad: { endpoints: [198.51.100.10], sources: { consul: { srv: _web._tcp.cdn.example } } }\n      sin: [203.0.113.10, 203.0.113.11]\n  near: { policy: nearest, ttl: 1s, pools: { fra: [192.0.2.40], iad: [198.51.100.40], sin: [203.0.113.40] } }\n  app: { policy: all, ttl: 1s, pools: { fra: [192.0.2.50], iad: [] } }\n  few:\n    policy: failover\n    ttl: 1s\n    pools: { fra: { endpoints: [192.0.2.90, 192.0.2.91], min_healthy: 2 }, iad: [198.51.100.90] }\n  cdn: { policy: all, ttl: 1s, pools: { fra: [{ alias: edge.cdn.example }] } }\nzones:\n  counted.example: { records: counted.zone }\n  shop.example:\n    records: shop.zone\n    steer: { www: web, near: near, few: few, cdn: cdn }\n    steer_file: names.txt\n    templates: { \"*.apps\": app }\n    acme: [www]\n    updates:\n      - { tsig: fra.key, site: fra, names: [www], networks: [192.0.2.0/24] }\n      - { tsig: acme.key, acme: on }\n","shop.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\nnote TXT \"first revision\"\n","windrose.yaml":"include: [services.yaml]\ngeo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }\nguarantees:\n  - { service: near, survives: 1 }\n  - { service: near, served_by: [fra, iad, sin] }\n  - { service: near, clients: \"country:DE\", within: 20000km, lost: 1 }\n"}}'
  state-ns2/rollouts/a79964be80b407bce2e822658a4e20bb7c9261d2deb0659bfec8041c78fea17a.json.gz: '{"files":{"counted.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\n","names.txt":"listed web\nnew near\nmoved web\n","services.yaml":"sites:\n  fra: { country: DE, capacity: 400000 }\n  iad: { country: US, capacity: 400000 }\n  sin: { country: SG, capacity: 400000 }\nservices:\n  web:\n    policy: all\n    ttl: 1s\n    pools:\n      fra:\n        endpoints: [192.0.2.10]\n        sources:\n          plain: { file: scratch/plain.txt }\n          sd: { file: scratch/targets.json, labels: { job: web } }\n          yaml: { file: scratch/targets.yaml }\n      iad: { endpoints: [198.51.100.10], sources: { consul: { srv: _web._tcp.cdn.example } } }\n      sin: [203.0.113.10, 203.0.113.11]\n  near: { policy: nearest, ttl: 1s, pools: { fra: [192.0.2.40], iad: [198.51.100.40], sin: [203.0.113.40] } }\n  app: { policy: all, ttl: 1s, pools: { fra: [192.0.2.50], iad: [] } }\n  few:\n    policy: failover\n    ttl: 1s\n    pools: { fra: { endpoints: [192.0.2.90, 192.0.2.91], min_healthy: 2 }, iad: [198.51.100.90] }\n  cdn: { policy: all, ttl: 1s, pools: { fra: [{ alias: edge.cdn.example }] } }\nzones:\n  counted.example: { records: counted.zone }\n  shop.example:\n    records: shop.zone\n    steer: { www: web, near: near, few: few, cdn: cdn }\n    steer_file: names.txt\n    templates: { \"*.apps\": app }\n    acme: [www]\n    updates:\n      - { tsig: fra.key, site: fra, names: [www], networks: [192.0.2.0/24] }\n      - { tsig: acme.key, acme: on }\n","shop.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\nnote TXT \"third revision\"\n","windrose.yaml":"include: [services.yaml]\ngeo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }\nguarantees:\n  - { service: near, survives: 1 }\n  - { service: near, served_by: [fra, iad, sin] }\n  - { service: near, clients: \"country:DE\", within: 20000km, lost: 1 }\n"}}'
  state-ns2/rollouts/e2b77ed853cbb2b78a138406deb6f3695d13962a31407168bdd422a117ceb9e8.json.gz: '{"files":{"counted.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\n","names.txt":"listed web\nnew near\nmoved web\n","services.yaml":"sites:\n  fra: { country: DE, capacity: 400000 }\n  iad: { country: US, capacity: 400000 }\n  sin: { country: SG, capacity: 400000 }\nservices:\n  web:\n    policy: all\n    ttl: 1s\n    pools:\n      fra:\n        endpoints: [192.0.2.10]\n        sources:\n          plain: { file: scratch/plain.txt }\n          sd: { file: scratch/targets.json, labels: { job: web } }\n          yaml: { file: scratch/targets.yaml }\n      iad: { endpoints: [198.51.100.10], sources: { consul: { srv: _web._tcp.cdn.example } } }\n      sin: [203.0.113.10, 203.0.113.11]\n  near: { policy: nearest, ttl: 1s, pools: { fra: [192.0.2.40], iad: [198.51.100.40], sin: [203.0.113.40] } }\n  app: { policy: all, ttl: 1s, pools: { fra: [192.0.2.50], iad: [] } }\n  few:\n    policy: failover\n    ttl: 1s\n    pools: { fra: { endpoints: [192.0.2.90, 192.0.2.91], min_healthy: 2 }, iad: [198.51.100.90] }\n  cdn: { policy: all, ttl: 1s, pools: { fra: [{ alias: edge.cdn.example }] } }\nzones:\n  counted.example: { records: counted.zone }\n  shop.example:\n    records: shop.zone\n    steer: { www: web, near: near, few: few, cdn: cdn }\n    steer_file: names.txt\n    templates: { \"*.apps\": app }\n    acme: [www]\n    updates:\n      - { tsig: fra.key, site: fra, names: [www], networks: [192.0.2.0/24] }\n      - { tsig: acme.key, acme: on }\n","shop.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\nnote TXT \"second revision\"\n","windrose.yaml":"include: [services.yaml]\ngeo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }\nguarantees:\n  - { service: near, survives: 1 }\n  - { service: near, served_by: [fra, iad, sin] }\n  - { service: near, clients: \"country:DE\", within: 20000km, lost: 1 }\n"}}'
  state-ns2/sources.jsonl: |
    {"savedAt":1798443241563,"silentMs":1420,"horizon":{"marks":{},"latest":{"fra/ns1":1798443241437}}}
    {"service":"web","site":"iad","source":"srv:consul","endpoints":[{"address":"198.51.100.33","weight":5}],"since":[1798443241357],"standby":[{"address":"198.51.100.34","weight":5,"standby":true}],"isInitial":true,"at":1798443241357,"writtenAt":1798443241347,"server":"fra/ns1","author":"_web._tcp.cdn.example.","staleAt":1798443541347,"own":{"seenAt":1798443241549}}
    {"service":"web","site":"fra","source":"file:sd","endpoints":[{"address":"192.0.2.32"}],"since":[1798443241417],"isInitial":true,"at":1798443241417,"writtenAt":1798443241401,"server":"fra/ns1","author":"scratch/targets.json job=web of 2026-12-28T07:33:53.433Z","content":{"file":"scratch/targets.json job=web","at":1798443233433},"staleAt":1798443541401,"own":{"seenAt":1798443241549}}
    {"service":"web","site":"fra","source":"file:plain","endpoints":[{"address":"192.0.2.31","weight":4}],"since":[1798443241433],"isInitial":true,"at":1798443241433,"writtenAt":1798443241433,"server":"fra/ns1","author":"scratch/plain.txt of 2026-12-28T07:33:53.433Z","content":{"file":"scratch/plain.txt","at":1798443233433},"staleAt":1798443541433,"own":{"seenAt":1798443241549}}
    {"service":"web","site":"fra","source":"file:yaml","endpoints":[{"address":"192.0.2.34"}],"since":[1798443241437],"isInitial":true,"at":1798443241437,"writtenAt":1798443241436,"server":"fra/ns1","author":"scratch/targets.yaml of 2026-12-28T07:33:53.433Z","content":{"file":"scratch/targets.yaml","at":1798443233433},"staleAt":1798443541436,"own":{"seenAt":1798443241549}}
    {"service":"web","site":"fra","source":"asg","endpoints":[{"address":"192.0.2.21"},{"address":"192.0.2.22","weight":7}],"since":[1798443270024,1798443270024],"at":1798443270024,"writtenAt":1798443270024,"server":"fra/ns1","author":"asg","own":{"seenAt":1798443270072}}
    {"savedAt":1798443270079,"silentMs":394}
    {"service":"web","site":"fra","source":"gone","endpoints":[{"address":"192.0.2.29"}],"since":[1798443270102],"at":1798443270102,"writtenAt":1798443270101,"server":"fra/ns1","author":"admin","own":{"seenAt":1798443270202}}
    {"service":"web","site":"iad","source":"shrunk","endpoints":[{"address":"198.51.100.26"}],"since":[1798443270159],"at":1798443270159,"writtenAt":1798443270159,"server":"fra/ns1","author":"admin","own":{"seenAt":1798443270202}}
    {"service":"web","site":"iad","source":"shrunk","endpoints":[{"address":"198.51.100.26","heldUntil":1798446870218}],"since":[1798443270159],"at":1798443270219,"writtenAt":1798443270218,"server":"fra/ns1","author":"admin","own":{"seenAt":1798443270264,"held":[{"address":"198.51.100.26","why":"sudden","until":1798446870264}]}}
    {"service":"cart.apps.shop.example","site":"iad","source":"cluster","endpoints":[{"address":"198.51.100.23"}],"since":[1798443270275],"at":1798443270275,"writtenAt":1798443270274,"server":"fra/ns1","author":"admin","isWhole":true,"own":{"seenAt":1798443270339}}
    {"service":"*","site":"iad","source":"cluster","endpoints":[],"at":1798443270275,"writtenAt":1798443270274,"server":"fra/ns1","author":"admin","staleAt":1824363270274,"own":{"seenAt":1798443270339}}
    {"service":"web","site":"fra","source":"pods","endpoints":[{"address":"192.0.2.35"},{"address":"192.0.2.36","ready":false}],"since":[1798443270356,1798443270356],"at":1798443270356,"writtenAt":1798443270356,"server":"fra/ns1","author":"admin","isWhole":true,"own":{"seenAt":1798443270434}}
    {"service":"*","site":"fra","source":"pods","endpoints":[],"at":1798443270356,"writtenAt":1798443270356,"server":"fra/ns1","author":"admin","own":{"seenAt":1798443270434}}
    {"service":"web","site":"iad","source":"endpoint:198.51.100.28","endpoints":[{"address":"198.51.100.28"}],"since":[1798443271772],"at":1798443271772,"writtenAt":1798443271772,"server":"fra/ns1","author":"root","expiresAt":1798443281772,"isLeasedOnly":true,"own":{"seenAt":1798443271800,"endsAt":1798443281800}}
    {"service":"web","site":"fra","source":"update:fra","endpoints":[{"address":"192.0.2.28","ttl":60}],"since":[1798443271913],"at":1798443271913,"writtenAt":1798443271905,"server":"fra/ns1","author":"update:fra","edits":{"at":{"192.0.2.28":1798443271913},"others":[0,0]},"own":{"seenAt":1798443271941}}
    {"service":"web","site":"fra","source":"update:fra","endpoints":[],"at":1798443271966,"writtenAt":1798443271965,"server":"fra/ns1","author":"update:fra","forcedAt":1798443271966,"edits":{"at":{"192.0.2.28":1798443271966},"others":[0,0]},"own":{"seenAt":1798443271976}}
    {"service":"web","site":"iad","source":"endpoint:198.51.100.24","endpoints":[{"address":"198.51.100.24","weight":2}],"since":[1798443273424],"at":1798443273424,"writtenAt":1798443273417,"server":"fra/ns1","author":"root","expiresAt":1824363273417,"isLeasedOnly":true,"own":{"seenAt":1798443273470,"endsAt":1824363273470}}
    {"service":"web","site":"fra","source":"update:fra","endpoints":[{"address":"192.0.2.25","ttl":60}],"since":[1798443273588],"at":1798443273588,"writtenAt":1798443273588,"server":"fra/ns1","author":"update:fra","forcedAt":1798443271966,"edits":{"at":{"192.0.2.25":1798443273588,"192.0.2.28":1798443271966},"others":[0,0]},"own":{"seenAt":1798443273657}}
    {"savedAt":1798443280810,"silentMs":267}
    {"service":"web","site":"iad","source":"endpoint:198.51.100.28","endpoints":[{"address":"198.51.100.28"}],"since":[1798443271772],"at":1798443271772,"writtenAt":1798443271772,"server":"fra/ns1","author":"root","expiresAt":1798443281772,"isLeasedOnly":true,"hasLapsed":true,"own":{"seenAt":1798443271800}}
    {"service":"web","site":"fra","source":"gone","endpoints":[],"at":1798443285181,"writtenAt":1798443285181,"server":"fra/ns1","author":"admin","forcedAt":1798443285181,"own":{"seenAt":1798443285202}}
    {"savedAt":1798443290825,"silentMs":511}
    {"savedAt":1798443300843,"silentMs":290}
  state-ns2/state.json: |
    00ff50a3d65c29c014494baf29d20013038744d9c77131bbc5cd570820fb79ea
    {"format":1,"verdicts":{"":{"web/fra/192.0.2.10":[1,64403,0,604800000,0,0],"web/iad/198.51.100.10":[1,64403,0,604800000,0,0],"web/sin/203.0.113.10":[1,64403,0,604800000,0,0],"web/sin/203.0.113.11":[1,64403,0,604800000,0,0],"near/fra/192.0.2.40":[1,64403,0,604800000,0,0],"near/iad/198.51.100.40":[1,64403,0,604800000,0,0],"near/sin/203.0.113.40":[1,64403,0,604800000,0,0],"app/fra/192.0.2.50":[1,64403,0,604800000,0,0],"few/fra/192.0.2.90":[1,64403,0,604800000,0,0],"few/fra/192.0.2.91":[1,64403,0,604800000,0,0],"few/iad/198.51.100.90":[1,64403,0,604800000,0,0],"cdn/fra/edge.cdn.example.":[1,64403,0,604800000,0,0],"cdn/fra/edge.cdn.example./192.0.2.61":[1,64128,0,604800000,0,0],"cdn/fra/edge.cdn.example./192.0.2.62":[1,64128,0,604800000,0,0],"web/iad/198.51.100.33":[1,63237,0,604800000,0,0],"web/iad/198.51.100.34":[1,63237,0,604800000,0,0],"web/fra/192.0.2.32":[1,63237,0,604800000,0,0],"web/fra/192.0.2.31":[1,63237,0,604800000,0,0],"web/fra/192.0.2.34":[1,63237,0,604800000,0,0],"web/fra/192.0.2.21":[1,34714,0,604800000,0,0],"web/fra/192.0.2.22":[1,34714,0,604800000,0,0],"web/iad/198.51.100.26":[1,34584,0,604800000,0,0],"web/fra/192.0.2.35":[1,34351,0,604800000,0,0],"web/fra/192.0.2.36":[2,34351,0,604800000,0,0],"cart.apps.shop.example/fra/192.0.2.50":[1,33770,0,604800000,0,0],"cart.apps.shop.example/iad/198.51.100.23":[1,33770,0,604800000,0,0],"web/iad/198.51.100.24":[1,31316,0,604800000,0,0],"web/fra/192.0.2.25":[1,31129,0,604800000,0,0]}},"newcomers":{},"overrides":{"made":[{"id":"8d35159004","target":{"kind":"site","site":"sin"},"action":"drain","drill":true,"reason":"cleared","author":"admin","createdAt":1798443284385,"expiresAt":1798446884385},{"id":"4fc82c1f51","target":{"kind":"site","site":"sin"},"action":"drain","drill":true,"reason":"running","author":"admin","createdAt":1798443285426,"expiresAt":1798529685426},{"id":"alert-1ba389a2b35f-mjuohs00-1016364021670","target":{"kind":"endpoint","service":"web","site":"sin","endpoint":"203.0.113.10"},"action":"drain","alerts":{"version":1,"replaces":[],"firing":[{"key":"1ba389a2b35f","start":1767225600000,"joined":1,"until":1799048087308,"name":"Disk"}],"resolved":[]},"reason":"alert Disk: disk full","author":"pager","createdAt":1798443287308,"expiresAt":1799048087308},{"id":"alert-91367d4550b6-mjuohs00-266720677997","target":{"kind":"pool","service":"near","site":"sin"},"action":"drain","alerts":{"version":1,"replaces":[],"firing":[{"key":"91367d4550b6","start":1767225600000,"joined":1,"until":1799048087308,"name":"Errors"},{"key":"de84b42eea2b","start":1767225600000,"joined":1,"until":1799048087308,"name":"Slow"}],"resolved":[]},"reason":"alert Errors (and 1 more)","author":"pager","createdAt":1798443287308,"expiresAt":1799048087308}],"cleared":[{"id":"8d35159004","by":"root","at":1798443285082}],"partial":[{"id":"be2826e628","target":{"kind":"pool","service":"near","site":"fra"},"action":"drain","percent":25,"reason":"quarter","author":"alice","createdAt":1798443285978},{"id":"78d4fadb91","target":{"kind":"site","site":"iad"},"action":"drain","percent":10,"reason":"tenth","author":"alice","createdAt":1798443286995,"startsAt":7195046400000,"expiresAt":7195060800000}]},"challenges":{"made":[{"id":"b518fde6a348d878","name":"_acme-challenge.www.shop.example.","value":"updated","author":"update:acme","createdAt":1798443273707,"expiresAt":1798446873707}],"cleared":[]},"revoked":{"made":[{"id":"0af6a38b6ebcac2b","sha256":"2a7e769f56dd96ee17d5f87e93c1b12b98fc160ac57ab902c41e23230ff5dd2f","createdAt":1798443289138},{"id":"f859c719c0c0036a","sha256":"fb87a2ffc4b17c55332dfcc113846cae39e7c0be80df35ba748b6c092fa64aeb","createdAt":1798443290294}],"cleared":[]},"resolved":{"made":[],"cleared":[]},"pushes":{},"shares":{"sites":{"fra":{"isUp":true,"mean":{"fixed":0,"own":0.02613338086282674,"taken":0,"gone":0,"keeps":1,"takes":1},"reported":{"ageMs":0,"sent":0,"sentLong":0,"countedMs":0,"problem":"no load reported yet"},"most":320000,"keeps":1,"takes":1},"iad":{"isUp":true,"mean":{"fixed":0,"own":0,"taken":0,"gone":0,"keeps":1,"takes":1},"reported":{"ageMs":0,"sent":0,"sentLong":0,"countedMs":0,"problem":"no load reported yet"},"most":320000,"keeps":1,"takes":1},"sin":{"isUp":false,"mean":{"fixed":0,"own":0,"taken":0,"gone":0,"keeps":1,"takes":1},"reported":{"ageMs":0,"sent":0,"sentLong":0,"countedMs":0,"problem":"no load reported yet"},"most":320000,"keeps":1,"takes":1}},"sought":0},"exchange":{"start":1798443235804.761,"entries":{"server:fra/ns1":"{\"format\":1,\"life\":1798443235768,\"beat\":87,\"start\":1798443235768.218,\"parts\":{\"overrides\":7,\"challenges\":2,\"pushes\":1,\"checks\":1,\"page\":1,\"detail\":1},\"more\":{\"revoked\":3,\"resolved\":1,\"listsa\":18,\"listsb\":7,\"listsc\":1,\"listsd\":1,\"listse\":1,\"listsf\":1,\"revisions\":4,\"rollouts\":17,\"readings\":4,\"traffic\":2},\"body\":{\"cut\":false,\"words\":{\"e3b0c44298fc1c14\":\"\"},\"version\":\"0.3.0\",\"commit\":\"bcc118729a8a\",\"time\":1798443300000,\"revision\":\"361c89219a57\",\"bareRevision\":\"662b06e992e9\",\"digest\":\"10cb98ecd09e\",\"digestAt\":1798443285435,\"sources\":\"123sch4,,,,,b8ef92,,,,,,,,,,\",\"lived\":62181,\"queries\":{\"answered\":0.03305741567843887,\"lost\":0},\"load\":{\"fra\":{\"fixed\":0,\"own\":0,\"taken\":0,\"gone\":0},\"iad\":{\"fixed\":0,\"own\":0,\"taken\":0,\"gone\":0},\"sin\":{\"fixed\":0,\"own\":0,\"taken\":0,\"gone\":0}},\"shares\":{\"sites\":{\"fra\":{\"isUp\":true,\"mean\":{\"fixed\":0,\"own\":0.02613338086282674,\"taken\":0,\"gone\":0,\"keeps\":1,\"takes\":1},\"reported\":{\"ageMs\":0,\"sent\":0,\"sentLong\":0,\"countedMs\":0,\"problem\":\"no load reported yet\"},\"most\":320000,\"keeps\":1,\"takes\":1},\"iad\":{\"isUp\":true,\"mean\":{\"fixed\":0,\"own\":0,\"taken\":0,\"gone\":0,\"keeps\":1,\"takes\":1},\"reported\":{\"ageMs\":0,\"sent\":0,\"sentLong\":0,\"countedMs\":0,\"problem\":\"no load reported yet\"},\"most\":320000,\"keeps\":1,\"takes\":1},\"sin\":{\"isUp\":false,\"mean\":{\"fixed\":0,\"own\":0,\"taken\":0,\"gone\":0,\"keeps\":1,\"takes\":1},\"reported\":{\"ageMs\":0,\"sent\":0,\"sentLong\":0,\"countedMs\":0,\"problem\":\"no load reported yet\"},\"most\":320000,\"keeps\":1,\"takes\":1}},\"sought\":0},\"uptime\":66316,\"steady\":62181,\"places\":[\"fra\",\"iad\"]}}\n7YkQ0uUbVZDpfJXncoU7OFuR6GXBtGW1H4yZNxrJlqrBATyytJYX3hWAcE+J+n9MfiJ8RlhVDZf1VhAHeLaQCQ=="}}}
  state-ns2/token: |
    -9dakoipTLXLMjdHcVXxXUkvxevxg2-4gc2AlArIW_o
  state-ns2/traffic.json: |
    82d17a6f82b313835d43fef2e956b6557f0b805b09c5bc79cc2e72b4d14b2d30
    {"format":1,"at":1798443304732,"firstAt":1798443285818,"ledger":{"hour":{"series":[[1798443240000,{"queries":[["",2]]}]],"lists":[[1798443000000,{"queries":[["",2]],"zones":[["counted.example.",2]],"types":[["A",1],["TXT",1]],"rcodes":[["NOERROR",2]],"names":[["ns1.counted.example.",2]],"countries":[["",2]],"resolversWithoutSubnet":[["127.0.0.1",2]]}]]},"day":{"series":[[1798443000000,{"queries":[["",2]]}]],"lists":[[1798441200000,{"queries":[["",2]],"zones":[["counted.example.",2]],"types":[["A",1],["TXT",1]],"rcodes":[["NOERROR",2]],"names":[["ns1.counted.example.",2]],"countries":[["",2]],"resolversWithoutSubnet":[["127.0.0.1",2]]}]]},"week":{"series":[[1798441200000,{"queries":[["",2]]}]],"lists":[[1798416000000,{"queries":[["",2]],"zones":[["counted.example.",2]],"types":[["A",1],["TXT",1]],"rcodes":[["NOERROR",2]],"names":[["ns1.counted.example.",2]],"countries":[["",2]],"resolversWithoutSubnet":[["127.0.0.1",2]]}]]}},"classes":[],"others":[["fra/ns1",{"at":1798443300414,"firstAt":1798443270328,"spans":{"hour":{"series":[[1798443240000,{"queries":[["",2]],"sites":[["fra",1]]}]],"since":1798443000000,"lists":{"queries":[["",2]],"services":[["cdn",1]],"zones":[["counted.example.",1],["shop.example.",1]],"types":[["A",2]],"rcodes":[["NOERROR",2]],"names":[["cdn.shop.example.",1],["ns1.counted.example.",1]],"countries":[["",2]],"resolversWithoutSubnet":[["127.0.0.1",2]]}},"day":{"series":[[1798443000000,{"queries":[["",2]],"sites":[["fra",1]]}]],"since":1798441200000,"lists":{"queries":[["",2]],"services":[["cdn",1]],"zones":[["counted.example.",1],["shop.example.",1]],"types":[["A",2]],"rcodes":[["NOERROR",2]],"names":[["cdn.shop.example.",1],["ns1.counted.example.",1]],"countries":[["",2]],"resolversWithoutSubnet":[["127.0.0.1",2]]}},"week":{"series":[[1798441200000,{"queries":[["",2]],"sites":[["fra",1]]}]],"since":1798416000000,"lists":{"queries":[["",2]],"services":[["cdn",1]],"zones":[["counted.example.",1],["shop.example.",1]],"types":[["A",2]],"rcodes":[["NOERROR",2]],"names":[["cdn.shop.example.",1],["ns1.counted.example.",1]],"countries":[["",2]],"resolversWithoutSubnet":[["127.0.0.1",2]]}}},"classes":[{"service":"cdn","map":"none","classes":[[0,0.99]]}]}]]}
  state/access.json: |
    {{checksum}}
    {"format":1,"tokens":{"file":"{{folder}}/keys/tokens.yaml","names":{"943b92b33e1becac31486580d9d3c95cad8df5fa8d1839909e43c42bfb792ba9":"grafana","4fa9c1f5049964dfbf75bb9cbc535dc21a95368e3541b33a8a639716dd4dea9c":"alice","e4fe2d7709805187e249c0226956b233c3cf4b74f6a87f28979e2bf86d952171":"batch"},"revocations":{}},"signOuts":{}}
  state/aliases.json: |
    39c081f36170e9cd298005581e0ef358d2e28e8711a0340761cff4f5b6fdca5f
    {"format":1,"aliases":[]}
  state/history/2026-12-28.jsonl: |
    {"kind":"configuration","at":1798443213391,"server":"fra/ns1","by":"start","revision":"fad4c6fce1d6","changes":[],"error":null}
    {"kind":"served","at":1798443213391,"revision":"fad4c6fce1d6"}
    {"kind":"transition","endpoint":"probed/iad/127.0.0.1","from":"unknown","to":"up","at":1798443213987,"reason":"status 200","sequence":1798443213987}
    {"kind":"transition","endpoint":"worker/iad/198.51.100.70","from":"unknown","to":"up","at":1798443221583,"reason":"pushed ok","sequence":1798443221583}
    {"kind":"transition","endpoint":"worker/fra/192.0.2.70","from":"unknown","to":"up","at":1798443221613,"reason":"pushed ok","sequence":1798443221613}
    {"kind":"transition","endpoint":"worker/fra/192.0.2.70","from":"up","to":"down","at":1798443221634,"reason":"disk","sequence":1798443221634}
    {"kind":"incident","at":1798443221644,"incident":{"id":"fra-20261228T073341Z","site":"fra","reason":"disk","firstFailureAt":1798443221625,"downAt":1798443221636,"worseAt":1798443221636,"cachesExpireAt":1798443251636,"services":[{"service":"worker"}],"servers":[{"server":"fra/ns1","answersChangedAt":1798443221636}],"full":[],"isRemoved":false}}
    {"kind":"override","at":1798443222694,"override":{"id":"760ba37d7d","target":{"kind":"endpoint","service":"web","site":"fra","endpoint":"192.0.2.12"},"action":"drain","reason":"kernel","author":"alice","createdAt":1798443222694}}
    {"kind":"shares","at":1798443223396,"shares":[]}
    {"kind":"problem","at":1798443223397,"action":"began","problem":"alias_failing","level":"warn","subject":"edge.cdn.example","message":"alias edge.cdn.example not resolved, answering without it: the resolver cannot be reached"}
    {"kind":"transition","endpoint":"web/sin/203.0.113.10","from":"up","to":"down","at":1798443223499,"reason":"forced down by bob: flood","sequence":1798443223499}
    {"kind":"override","at":1798443223491,"override":{"id":"74cc3c9b24","target":{"kind":"pool","service":"web","site":"sin"},"action":"down","reason":"flood","author":"bob","createdAt":1798443223491,"expiresAt":1801035223491}}
    {"kind":"override","at":1798443224331,"override":{"id":"74cc3c9b25","target":{"kind":"site","site":"iad"},"action":"drain","reason":"planned","author":"alice","createdAt":1798443224331,"startsAt":7195046400000,"expiresAt":7195060800000}}
    {"kind":"override","at":1798443224948,"override":{"id":"760ba37d7e","target":{"kind":"site","site":"fra"},"action":"drain","reason":"cleared","author":"alice","createdAt":1798443224948}}
    {"kind":"clearing","at":1798443224994,"clearing":{"id":"760ba37d7e","by":"bob","at":1798443224994}}
  state/history/configurations/fad4c6fce1d6.gz: |
    [["{{folder}}/windrose.yaml",1649],["{{folder}}/keys/dnssec/Kgslb.example.+013+23096.key",261],["{{folder}}/gslb.zone",88]]
    listen: ["127.0.0.1:31270"]
    state_dir: state
    geo:
      databases: [test.mmdb]
      networks: [{ prefix: 10.20.0.0/16, sites: [iad], comment: office }]
    sites:
      fra: { title: Frankfurt, at: [50.11, 8.68], country: DE, capacity: 400000 }
      iad: { at: [38.95, -77.45], country: US, capacity: 400000 }
      sin: { country: SG }
    checks:
      app: { type: http, port: 31273, interval: 4s, timeout: 3500ms, down_after: 20s }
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
      copy.example: { records: { primaries: ["127.0.0.1:31274"], tsig: tsig.key } }
    health:
      stores: ["redis://127.0.0.1:31269"]
      vantage: fra
      name: ns1
      control: []
      keys: keys/fleet.yaml
      signing_key: keys/server-fra-ns1.pem
    control: { listen: "127.0.0.1:31271", tokens: keys/tokens.yaml }
    server: { udp_threads: 1, stop_delay: 0s, resolvers: ["127.0.0.1:31278"] }
    ; This is a key-signing key, keyid 23096, for gslb.example.
    ; Created: 20261228073320
    ; Publish: 20261227073320
    ; Activate: 20261227073320
    gslb.example. IN DNSKEY 257 3 13 9QQiDyvFTIa/E20d3AkpGXJWF2ll/X9Xk93DZfn4UAIKQLzhixIDbXAbqLEOMb1VJwO/RaSTaRO0mpQ4UGq+AA==
    $TTL 1h
    @ SOA ns1 hostmaster 1 1h 15m 1w 30s
    @ NS ns1
    ns1 A 127.0.0.1
    note TXT "static"
  state/migrated.json: |
    2fb8e89ef79ca7e2d4932f63185e80dc0d8802b9a0abb0b37829f2269296c89c
    {"format":1,"done":["redis://127.0.0.1:31269 default"]}
  state/overridden.json: |
    e7ce805854b68f304165eeb1b3a9c1741e7ce6c7493513bf99ef282d3f89cb7b
    {"format":1,"configured":["web/fra/192.0.2.12"]}
  state/own-file: |
    {{folder}}/windrose.yaml
  state/state.json: |
    5b38ff7868a633b1791d9e03248148209ae18bd4c10b1233e74d36ec32ccaea1
    {"format":1,"verdicts":{"":{"web/fra/192.0.2.10":[1,16826,0,604800000,0,0],"web/fra/192.0.2.11":[1,16826,0,604800000,0,0],"web/fra/192.0.2.12":[1,16826,0,604800000,0,0],"web/iad/198.51.100.10":[1,16826,0,604800000,0,0],"web/iad/2001:db8::10":[1,16826,0,604800000,0,0],"web/sin/203.0.113.10":[1,16826,0,604800000,0,0],"law/fra/192.0.2.20":[1,16826,0,604800000,0,0],"law/iad/198.51.100.20":[1,16826,0,604800000,0,0],"law/sin/203.0.113.20":[1,16826,0,604800000,0,0],"probed/iad/127.0.0.1":[1,15893,0,604800000,0,0],"cdn/iad/edge.cdn.example.":[1,16826,0,604800000,0,0],"cdn/iad/198.51.100.80":[1,16826,0,604800000,0,0],"worker/iad/198.51.100.70":[1,8290,0,604800000,0,0],"worker/fra/192.0.2.70":[2,8247,1,8247,0,0]}},"newcomers":{},"overrides":{"made":[{"id":"760ba37d7d","target":{"kind":"endpoint","service":"web","site":"fra","endpoint":"192.0.2.12"},"action":"drain","reason":"kernel","author":"alice","createdAt":1798443222694},{"id":"74cc3c9b24","target":{"kind":"pool","service":"web","site":"sin"},"action":"down","reason":"flood","author":"bob","createdAt":1798443223491,"expiresAt":1801035223491},{"id":"760ba37d7e","target":{"kind":"site","site":"fra"},"action":"drain","reason":"cleared","author":"alice","createdAt":1798443224948}],"cleared":[{"id":"760ba37d7e","by":"bob","at":1798443224994}],"planned":[{"id":"74cc3c9b25","target":{"kind":"site","site":"iad"},"action":"drain","reason":"planned","author":"alice","createdAt":1798443224331,"startsAt":7195046400000,"expiresAt":7195060800000}]},"challenges":{"made":[{"id":"3837e23d96","name":"_acme-challenge.www.gslb.example.","value":"frozen-frozen-frozen-frozen-frozen-frozen-0","author":"certbot","createdAt":1798443225106,"expiresAt":1799048025106}],"cleared":[]},"revoked":{"made":[],"cleared":[]},"resolved":{"made":[],"cleared":[]},"pushes":{"1d91953b8aaf19d101fd6d00104f140a":["ok","",8296,1798443221575],"34ba3bd678f7285c843a054e670d96c3":["critical","disk",8248,1798443221624]},"shares":{"sites":{"fra":{"isUp":true,"mean":{"fixed":0,"own":0,"taken":0,"gone":0,"keeps":1,"takes":1},"reported":{"ageMs":0,"sent":0,"sentLong":0,"countedMs":0,"problem":"no load reported yet"},"most":320000,"keeps":1,"takes":1},"iad":{"isUp":true,"mean":{"fixed":0,"own":0,"taken":0,"gone":0,"keeps":1,"takes":1},"reported":{"ageMs":0,"sent":0,"sentLong":0,"countedMs":0,"problem":"no load reported yet"},"most":320000,"keeps":1,"takes":1},"sin":{"isUp":true,"mean":{"fixed":0,"own":0,"taken":0,"gone":0,"keeps":1,"takes":1},"reported":{"ageMs":0,"sent":0,"sentLong":0,"countedMs":0,"problem":"no load reported yet"},"most":null,"keeps":1,"takes":1}},"sought":0},"prober":{"seenUp":["127.0.0.1"],"control":[],"list":"374850429355c0ce","words":"AQ=="},"exchange":{"start":1798443208443.438,"entries":{"agent:sin/probe-1":"{\"format\":1,\"life\":1798443217870,\"beat\":7,\"start\":1798443217870.041,\"parts\":{\"detail\":1},\"body\":{\"left\":true}}\nw93tDp9fFXn880xcEzr123r7rzqLkfF4e3EWG58Frd8lofUdV2BziCEUdL2iNipMJx/k3k0pGz4DfLXNIRh9Dw=="}}}
  state/token: |
    hF39sLam3nE3OsRqz6UyhKBgSgNncS0lqaUT8bqdvHw
  state/traffic.json: |
    f47c2c9d61cd69f3e9d8b02180479b5170229ad27b1e3c3c396055fe83cfb900
    {"format":1,"at":1798443229796,"firstAt":1798443213384,"ledger":{"hour":{"series":[[1798443180000,{"queries":[["",1]]}]],"lists":[[1798443000000,{"queries":[["",1]],"zones":[["copy.example.",1]],"types":[["TXT",1]],"rcodes":[["NOERROR",1]],"names":[["note.copy.example.",1]],"countries":[["",1]],"resolversWithoutSubnet":[["127.0.0.1",1]]}]]},"day":{"series":[[1798443000000,{"queries":[["",1]]}]],"lists":[[1798441200000,{"queries":[["",1]],"zones":[["copy.example.",1]],"types":[["TXT",1]],"rcodes":[["NOERROR",1]],"names":[["note.copy.example.",1]],"countries":[["",1]],"resolversWithoutSubnet":[["127.0.0.1",1]]}]]},"week":{"series":[[1798441200000,{"queries":[["",1]]}]],"lists":[[1798416000000,{"queries":[["",1]],"zones":[["copy.example.",1]],"types":[["TXT",1]],"rcodes":[["NOERROR",1]],"names":[["note.copy.example.",1]],"countries":[["",1]],"resolversWithoutSubnet":[["127.0.0.1",1]]}]]}},"classes":[],"others":[]}
  state/zones/copy.example.zone: |
    copy.example. 3600 IN SOA ns1.copy.example. hostmaster.copy.example. 1798443206 3600 900 604800 30
    copy.example. 3600 IN NS ns1.copy.example.
    ns1.copy.example. 3600 IN A 127.0.0.1
    note.copy.example. 3600 IN TXT "static"
store:
  - - SET
    - windrose:{default}:agent:sin/probe-1
    - |-
      {"format":1,"life":1798443217870,"beat":7,"start":1798443217870.041,"parts":{"detail":1},"body":{"left":true}}
      w93tDp9fFXn880xcEzr123r7rzqLkfF4e3EWG58Frd8lofUdV2BziCEUdL2iNipMJx/k3k0pGz4DfLXNIRh9Dw==
  - - SET
    - windrose:{default}:agent:sin/probe-1:detail
    - |-
      {"format":1,"life":1798443217870,"part":1,"body":{"ca2fdd3173878cab":{"reasons":[["status 200",1,[2]]],"latency":[0,0,16],"loads":[]}}}
      Ci9Vo3c84n6GP1QRQR6Xzg1/NKu/kqxTsFfzki25uZROKzGHAJZ8ESiK8rXufe9UYibJLJq3qVVqSdN45IabCQ==
  - - SET
    - windrose:{default}:server:fra/ns1
    - |-
      {"format":1,"life":1798443208443,"beat":18,"start":1798443208443.438,"parts":{"overrides":6,"challenges":2,"pushes":4,"checks":1,"page":1,"detail":2},"more":{"revoked":1,"resolved":1,"listsa":1,"listsb":1,"listsc":1,"listsd":1,"listse":1,"listsf":1,"readings":1,"traffic":1},"body":{"cut":false,"words":{"ca2fdd3173878cab":"EA=="},"version":"0.3.0","commit":"bcc118729a8a","time":1798443230000,"revision":"fad4c6fce1d6","bareRevision":"21b345b4042a","digest":"69098055697b","digestAt":1798443224997,"sources":"","lived":16284,"queries":{"answered":0.0711715771469274,"lost":0},"load":{"fra":{"fixed":0,"own":0,"taken":0,"gone":0},"iad":{"fixed":0,"own":0,"taken":0,"gone":0},"sin":{"fixed":0,"own":0,"taken":0,"gone":0}},"shares":{"sites":{"fra":{"isUp":true,"mean":{"fixed":0,"own":0,"taken":0,"gone":0,"keeps":1,"takes":1},"reported":{"ageMs":0,"sent":0,"sentLong":0,"countedMs":0,"problem":"no load reported yet"},"most":320000,"keeps":1,"takes":1},"iad":{"isUp":true,"mean":{"fixed":0,"own":0,"taken":0,"gone":0,"keeps":1,"takes":1},"reported":{"ageMs":0,"sent":0,"sentLong":0,"countedMs":0,"problem":"no load reported yet"},"most":320000,"keeps":1,"takes":1},"sin":{"isUp":true,"mean":{"fixed":0,"own":0,"taken":0,"gone":0,"keeps":1,"takes":1},"reported":{"ageMs":0,"sent":0,"sentLong":0,"countedMs":0,"problem":"no load reported yet"},"most":null,"keeps":1,"takes":1}},"sought":0},"uptime":20772,"steady":16284,"places":["fra","sin"]}}
      8r2ubB7b2Y4zSSjoyV+XqYoLn2+Swprv2Xh66c/F1390TKum//U98S2YUAWsNT/Iedmjks8Uznd70pFa5h0RDw==
  - - SET
    - windrose:{default}:server:fra/ns1:challenges
    - |-
      {"format":1,"life":1798443208443,"part":2,"body":{"made":[{"id":"3837e23d96","name":"_acme-challenge.www.gslb.example.","value":"frozen-frozen-frozen-frozen-frozen-frozen-0","author":"certbot","createdAt":1798443225106,"expiresAt":1799048025106}],"cleared":[],"ends":{"start":1798443208443.438,"at":{"3837e23d96":604816663}}}}
      YUtSKYJ78tjgRljwjAKyeMpdmI1ooIjQ7HfB0uLb6Dju9vMQteIi269S2TxeW23Zv1qKQxbEbEM8YKWKAolVDg==
  - - SET
    - windrose:{default}:server:fra/ns1:checks
    - |-
      {"format":1,"life":1798443208443,"part":1,"body":{"list":"ca2fdd3173878cab","targets":[{"id":"1d91953b8aaf19d101fd6d00104f140a","address":"198.51.100.70","family":"ipv4","check":{"type":"push","name":"heartbeat","intervalMs":0,"timeoutMs":0,"rise":1,"fall":1,"jitter":0,"ttlMs":86400000}},{"id":"34ba3bd678f7285c843a054e670d96c3","address":"192.0.2.70","family":"ipv4","check":{"type":"push","name":"heartbeat","intervalMs":0,"timeoutMs":0,"rise":1,"fall":1,"jitter":0,"ttlMs":86400000}},{"id":"73b528399873af8b9987ac74d7864ee8","address":"127.0.0.1","family":"ipv4","check":{"type":"http","name":"app","intervalMs":4000,"timeoutMs":3500,"rise":5,"fall":6,"jitter":0.1,"downAfterMs":20000,"port":31273,"method":"GET","path":"/","headers":{},"expectStatus":[[200,299]],"bodyLimit":65536,"ownTiming":{"fall":3}},"site":"iad"}]}}
      RufFTnEpnQffmIFdr4ojrMqXZIUTzlPMgCISn08KhHHtIhNw7Rk1M3hUijWPzFYCCNVQ8OobWPpl4R+oId4bCQ==
  - - SET
    - windrose:{default}:server:fra/ns1:detail
    - |-
      {"format":1,"life":1798443208443,"part":2,"body":{"ca2fdd3173878cab":{"reasons":[["status 200",1,[2]]],"latency":[0,0,47],"loads":[]}}}
      O3CTh8dBjY1+RU27nAYM5GMD8emdhLXt0ovQjQwOnM0nW+V/PWs7x3AOtGfpW+Tv/75pi6Rghl+RsYBvlBRkDw==
  - - SET
    - windrose:{default}:server:fra/ns1:listsa
    - |-
      {"format":1,"life":1798443208443,"part":1,"body":[]}
      J+SwoQtOpT2tm3nHm5yHaKVkkUHtX2SZUNkOs7t3C2e/Hk+6FBfoV3IGODicXOxtI+c8WcEQPB/xWfvsiXmdBg==
  - - SET
    - windrose:{default}:server:fra/ns1:listsb
    - |-
      {"format":1,"life":1798443208443,"part":1,"body":[]}
      sqBl3EfakrRy7+OFnT/Ar47MuHOq5GxBuebaNFeKSh/FKERd709ptZX4GmCHA+fcgPqIT8VYYfdLVMH3GQ06Cg==
  - - SET
    - windrose:{default}:server:fra/ns1:listsc
    - |-
      {"format":1,"life":1798443208443,"part":1,"body":[]}
      S2tNzegZYjyXVjgtm8QhyigO1XOM4OzjsKgz1/q2kE46FMg4QEie5Q7B+ChA5mljtTtGfkJlDZEswURv3JimDA==
  - - SET
    - windrose:{default}:server:fra/ns1:listsd
    - |-
      {"format":1,"life":1798443208443,"part":1,"body":[]}
      AuoHpn+82NCohu/AaLugMeWZ1H0kTK/x5L02J00NbU3LG1+M3nlDPQT0TKxejjaxvyHI6ILfEwUd5wEp598DDw==
  - - SET
    - windrose:{default}:server:fra/ns1:listse
    - |-
      {"format":1,"life":1798443208443,"part":1,"body":[]}
      sxsrqE+omXD8UdfTb1UlBMVsNxGR5gwmKHWAso4am7NsH+mjpP32HGk4lzyzJzllsCDwDL5a6hdMzj28wyviCA==
  - - SET
    - windrose:{default}:server:fra/ns1:listsf
    - |-
      {"format":1,"life":1798443208443,"part":1,"body":[]}
      xrsjlYNJjrItLbqboJekNLChKY/DNDmvHMsPQrsa8WJjRUvFKmDmDOoQUAWBPtqAgvmZTEraYu3pgkk+7eipCA==
  - - SET
    - windrose:{default}:server:fra/ns1:overrides
    - |-
      {"format":1,"life":1798443208443,"part":6,"body":{"made":[{"id":"760ba37d7d","target":{"kind":"endpoint","service":"web","site":"fra","endpoint":"192.0.2.12"},"action":"drain","reason":"kernel","author":"alice","createdAt":1798443222694},{"id":"74cc3c9b24","target":{"kind":"pool","service":"web","site":"sin"},"action":"down","reason":"flood","author":"bob","createdAt":1798443223491,"expiresAt":1801035223491},{"id":"760ba37d7e","target":{"kind":"site","site":"fra"},"action":"drain","reason":"cleared","author":"alice","createdAt":1798443224948}],"cleared":[{"id":"760ba37d7e","by":"bob","at":1798443224994}],"planned":[{"id":"74cc3c9b25","target":{"kind":"site","site":"iad"},"action":"drain","reason":"planned","author":"alice","createdAt":1798443224331,"startsAt":7195046400000,"expiresAt":7195060800000}],"ends":{"start":1798443208443.438,"at":{"74cc3c9b24":2592015048}}}}
      anL0L9mxuz5rbXnl7RC+7i3+ImGf+YR0ncLB+AgZy2C8RIo7Zy+lfHjqoPBvoXhDuGZGmS9QzuPHtnXLNnr0Cw==
  - - SET
    - windrose:{default}:server:fra/ns1:page
    - |-
      {"format":1,"life":1798443208443,"part":1,"body":{"url":null}}
      srfHzab09SQ8ox/4IW3wM35Yo6X5PzceaOTPWoZ0u34URFepfENhXUTUNz8Ou5ZLUt9L0G2rJylQy6z4DT2rCA==
  - - SET
    - windrose:{default}:server:fra/ns1:pushes
    - |-
      {"format":1,"life":1798443208443,"part":4,"body":{"lived":8693,"last":{"1d91953b8aaf19d101fd6d00104f140a":["ok","",48,1798443221575],"34ba3bd678f7285c843a054e670d96c3":["critical","disk",0,1798443221624]}}}
      eHK3528g6CV5R01WNh04fg3NX20YXXeEl42CHQhIUvqYPSSUrDQtFmIjWPao09dNaVhICMHGC4HQPVfYOZ6gDQ==
  - - SET
    - windrose:{default}:server:fra/ns1:readings
    - |-
      {"format":1,"life":1798443208443,"part":1,"body":{}}
      4zcuUdmk3NO1RXeqRNgP53Br+/KkmSxpYAPd5wjUbgEiJLq4+XtQ2iAyWvGFsjPz55uwTadV04N4H0ka06+DDQ==
  - - SET
    - windrose:{default}:server:fra/ns1:resolved
    - |-
      {"format":1,"life":1798443208443,"part":1,"body":{"made":[],"cleared":[]}}
      DNG21XMBLEGsgEG26J2uVU0XViz73QX1vv8yslOfaEOm+I5m4nNdrk8ulRW+MmJz4WSMxss6iTKAvdUKo8ssBQ==
  - - SET
    - windrose:{default}:server:fra/ns1:revoked
    - |-
      {"format":1,"life":1798443208443,"part":1,"body":{"made":[],"cleared":[]}}
      uOwyGXxxrJ97gHv4pwJzBwNxr83EGi4ssRwGrC6cbeHeyXc/Nf09NEz5keM0tqIy2FJv115oCOZsMlVi4uh9DA==
  - - SET
    - windrose:{default}:server:fra/ns1:traffic
    - |-
      {"format":1,"life":1798443208443,"part":1,"body":{"at":1798443225831,"firstAt":1798443213384,"spans":{"hour":{"series":[[1798443180000,{"queries":[["",1]]}]],"since":1798443000000,"lists":{"queries":[["",1]],"zones":[["copy.example.",1]],"types":[["TXT",1]],"rcodes":[["NOERROR",1]],"names":[["note.copy.example.",1]],"countries":[["",1]],"resolversWithoutSubnet":[["127.0.0.1",1]]}},"day":{"series":[[1798443000000,{"queries":[["",1]]}]],"since":1798441200000,"lists":{"queries":[["",1]],"zones":[["copy.example.",1]],"types":[["TXT",1]],"rcodes":[["NOERROR",1]],"names":[["note.copy.example.",1]],"countries":[["",1]],"resolversWithoutSubnet":[["127.0.0.1",1]]}},"week":{"series":[[1798441200000,{"queries":[["",1]]}]],"since":1798416000000,"lists":{"queries":[["",1]],"zones":[["copy.example.",1]],"types":[["TXT",1]],"rcodes":[["NOERROR",1]],"names":[["note.copy.example.",1]],"countries":[["",1]],"resolversWithoutSubnet":[["127.0.0.1",1]]}}},"classes":[]}}
      tPHNOLH/Nu8mRzMYwVckb98rGtppxgIb8cSLEYqNrE1Dxi35xPLWiMmjjjFI+RoSnEq8uZ/6jwD3HSOPVihbDg==
  - - SET
    - windrose:{shop}:server:fra/ns1
    - |-
      {"format":1,"life":1798443235768,"beat":88,"start":1798443235768.218,"parts":{"overrides":7,"challenges":2,"pushes":1,"checks":1,"page":1,"detail":1},"more":{"revoked":3,"resolved":1,"listsa":18,"listsb":7,"listsc":1,"listsd":1,"listse":1,"listsf":1,"revisions":4,"rollouts":17,"readings":4,"traffic":2},"body":{"cut":false,"words":{"e3b0c44298fc1c14":""},"version":"0.3.0","commit":"bcc118729a8a","time":1798443300000,"revision":"361c89219a57","bareRevision":"662b06e992e9","digest":"10cb98ecd09e","digestAt":1798443285435,"sources":"123sch4,,,,,b8ef92,,,,,,,,,,","lived":64188,"queries":{"answered":0.033279391271649236,"lost":0},"load":{"fra":{"fixed":0,"own":0,"taken":0,"gone":0},"iad":{"fixed":0,"own":0,"taken":0,"gone":0},"sin":{"fixed":0,"own":0,"taken":0,"gone":0}},"shares":{"sites":{"fra":{"isUp":true,"mean":{"fixed":0,"own":0.015525734338507161,"taken":0,"gone":0,"keeps":1,"takes":1},"reported":{"ageMs":0,"sent":0,"sentLong":0,"countedMs":0,"problem":"no load reported yet"},"most":320000,"keeps":1,"takes":1},"iad":{"isUp":true,"mean":{"fixed":0,"own":0,"taken":0,"gone":0,"keeps":1,"takes":1},"reported":{"ageMs":0,"sent":0,"sentLong":0,"countedMs":0,"problem":"no load reported yet"},"most":320000,"keeps":1,"takes":1},"sin":{"isUp":false,"mean":{"fixed":0,"own":0,"taken":0,"gone":0,"keeps":1,"takes":1},"reported":{"ageMs":0,"sent":0,"sentLong":0,"countedMs":0,"problem":"no load reported yet"},"most":320000,"keeps":1,"takes":1}},"sought":0},"uptime":68323,"steady":64188,"places":["fra","iad"]}}
      2OUQxztLTge5l3LG9+mcG8xdRderkt0Y38h32kGF8EF2e2KymVus/BjFE2hLtzHqV0cXyTrWc/lbhuuVUdXOCA==
  - - SET
    - windrose:{shop}:server:fra/ns1:challenges
    - |-
      {"format":1,"life":1798443235768,"part":2,"body":{"made":[{"id":"b518fde6a348d878","name":"_acme-challenge.www.shop.example.","value":"updated","author":"update:acme","createdAt":1798443273707,"expiresAt":1798446873707}],"cleared":[],"ends":{"start":1798443235768.218,"at":{"b518fde6a348d878":3637939}}}}
      mLnFE0SKMgXgDBbt1TsD0ybSGI9C79ytCJHbZMrddscfTxcy8Gz/2jzJnrl2DSCt+QdM8KY2oRQk5SxKc8PBAQ==
  - - SET
    - windrose:{shop}:server:fra/ns1:checks
    - |-
      {"format":1,"life":1798443235768,"part":1,"body":{"list":"e3b0c44298fc1c14","targets":[]}}
      H/LRbCsqu5KAfYROsd8aXMaAV0c/0hFbWJD23g4TrCfbLsR6EXFfQm1IlHiVAr0g5XCecGLsGVws+fZeZ3MyAg==
  - - SET
    - windrose:{shop}:server:fra/ns1:detail
    - |-
      {"format":1,"life":1798443235768,"part":1,"body":{"e3b0c44298fc1c14":{"reasons":[],"latency":[],"loads":[]}}}
      PihH8v7mpCmZ7TAvg5S1T2g6xPCID5tGbjDbBzkTh1fVKN5dARL3o0CZjnQ4BC59YCX+srxtNdufVYsYdPjaBw==
  - - SET
    - windrose:{shop}:server:fra/ns1:listsa
    - |-
      {"format":1,"life":1798443235768,"part":18,"body":[{"service":"web","site":"iad","source":"endpoint:198.51.100.28","endpoints":[{"address":"198.51.100.28"}],"since":[1798443271772],"at":1798443271772,"writtenAt":1798443271772,"server":"fra/ns1","author":"root","expiresAt":1798443281772,"isLeasedOnly":true,"hasLapsed":true},{"service":"web","site":"fra","source":"gone","endpoints":[],"at":1798443285181,"writtenAt":1798443285181,"server":"fra/ns1","author":"admin","forcedAt":1798443285181}]}
      8nxS12FwAU3wo+ics1Q00Vk9wOMKVvrVYcZSPjs3aq7R7Ikf8socf6DmKetGNp4BpV6p7lwGZnOi8gDp4eFQDQ==
  - - SET
    - windrose:{shop}:server:fra/ns1:listsb
    - |-
      {"format":1,"life":1798443235768,"part":7,"body":[{"service":"web","site":"iad","source":"srv:consul","endpoints":[{"address":"198.51.100.33","weight":5}],"since":[1798443241357],"standby":[{"address":"198.51.100.34","weight":5,"standby":true}],"isInitial":true,"at":1798443241357,"writtenAt":1798443241347,"server":"fra/ns1","author":"_web._tcp.cdn.example.","staleAt":1798443541347},{"service":"web","site":"fra","source":"file:sd","endpoints":[{"address":"192.0.2.32"}],"since":[1798443241417],"isInitial":true,"at":1798443241417,"writtenAt":1798443241401,"server":"fra/ns1","author":"scratch/targets.json job=web of 2026-12-28T07:33:53.433Z","content":{"file":"scratch/targets.json job=web","at":1798443233433},"staleAt":1798443541401},{"service":"web","site":"fra","source":"file:plain","endpoints":[{"address":"192.0.2.31","weight":4}],"since":[1798443241433],"isInitial":true,"at":1798443241433,"writtenAt":1798443241433,"server":"fra/ns1","author":"scratch/plain.txt of 2026-12-28T07:33:53.433Z","content":{"file":"scratch/plain.txt","at":1798443233433},"staleAt":1798443541433},{"service":"web","site":"fra","source":"file:yaml","endpoints":[{"address":"192.0.2.34"}],"since":[1798443241437],"isInitial":true,"at":1798443241437,"writtenAt":1798443241436,"server":"fra/ns1","author":"scratch/targets.yaml of 2026-12-28T07:33:53.433Z","content":{"file":"scratch/targets.yaml","at":1798443233433},"staleAt":1798443541436},{"service":"web","site":"fra","source":"asg","endpoints":[{"address":"192.0.2.21"},{"address":"192.0.2.22","weight":7}],"since":[1798443270024,1798443270024],"at":1798443270024,"writtenAt":1798443270024,"server":"fra/ns1","author":"asg"},{"service":"web","site":"fra","source":"gone","endpoints":[{"address":"192.0.2.29"}],"since":[1798443270102],"at":1798443270102,"writtenAt":1798443270101,"server":"fra/ns1","author":"admin"},{"service":"web","site":"iad","source":"shrunk","endpoints":[{"address":"198.51.100.26","heldUntil":1798446870218}],"since":[1798443270159],"at":1798443270219,"writtenAt":1798443270218,"server":"fra/ns1","author":"admin"},{"service":"cart.apps.shop.example","site":"iad","source":"cluster","endpoints":[{"address":"198.51.100.23"}],"since":[1798443270275],"at":1798443270275,"writtenAt":1798443270274,"server":"fra/ns1","author":"admin","isWhole":true},{"service":"*","site":"iad","source":"cluster","endpoints":[],"at":1798443270275,"writtenAt":1798443270274,"server":"fra/ns1","author":"admin","staleAt":1824363270274},{"service":"web","site":"fra","source":"pods","endpoints":[{"address":"192.0.2.35"},{"address":"192.0.2.36","ready":false}],"since":[1798443270356,1798443270356],"at":1798443270356,"writtenAt":1798443270356,"server":"fra/ns1","author":"admin","isWhole":true},{"service":"*","site":"fra","source":"pods","endpoints":[],"at":1798443270356,"writtenAt":1798443270356,"server":"fra/ns1","author":"admin"},{"service":"web","site":"iad","source":"endpoint:198.51.100.28","endpoints":[{"address":"198.51.100.28"}],"since":[1798443271772],"at":1798443271772,"writtenAt":1798443271772,"server":"fra/ns1","author":"root","expiresAt":1798443281772,"isLeasedOnly":true},{"service":"web","site":"iad","source":"endpoint:198.51.100.24","endpoints":[{"address":"198.51.100.24","weight":2}],"since":[1798443273424],"at":1798443273424,"writtenAt":1798443273417,"server":"fra/ns1","author":"root","expiresAt":1824363273417,"isLeasedOnly":true},{"service":"web","site":"fra","source":"update:fra","endpoints":[{"address":"192.0.2.25","ttl":60}],"since":[1798443273588],"at":1798443273588,"writtenAt":1798443273588,"server":"fra/ns1","author":"update:fra","forcedAt":1798443271966,"edits":{"at":{"192.0.2.25":1798443273588,"192.0.2.28":1798443271966},"others":[0,0]}}]}
      dAxrGTGD0D9suDHZIyO3jFgOLeGtafsveKoHE+TeO4PaUu41yYfM93PhhOXNEfAYpWKfoXYXk83R+4gOkg/zBA==
  - - SET
    - windrose:{shop}:server:fra/ns1:listsc
    - |-
      {"format":1,"life":1798443235768,"part":1,"body":[]}
      JxFuh3wZ2g8Kj/CMlcX8Q5g9fOZ3XCyIS27nDyfDc71hN/v/JNdbyNjHUokORzGdNjwhQKIzjYfSpKKEmAg8Dg==
  - - SET
    - windrose:{shop}:server:fra/ns1:listsd
    - |-
      {"format":1,"life":1798443235768,"part":1,"body":[]}
      U987gU4IOm+DGbjMUHd7DhdeklHEf/W8hraTjaqDZjyHj20/O/SkU1dhMnu4FD9iccP5zvUcuvP+ndihv0nNDA==
  - - SET
    - windrose:{shop}:server:fra/ns1:listse
    - |-
      {"format":1,"life":1798443235768,"part":1,"body":[]}
      zJxnkvhYUsYzNmyVtsykwYUpgA+rCvN7vZY6JenpPZQhy1F2F8b06JTUz6anrQb6MtYD12roUD+horm8Eg7NAA==
  - - SET
    - windrose:{shop}:server:fra/ns1:listsf
    - |-
      {"format":1,"life":1798443235768,"part":1,"body":[]}
      tSV1WqmPweKsa/AEHoI5AmXMkWWdp4RrnyOlLxbgOtt9e82nwmV0AtvMvtdMacIvxaOBBgLk8udNz2LMp1pkBA==
  - - SET
    - windrose:{shop}:server:fra/ns1:overrides
    - |-
      {"format":1,"life":1798443235768,"part":7,"body":{"made":[{"id":"8d35159004","target":{"kind":"site","site":"sin"},"action":"drain","drill":true,"reason":"cleared","author":"admin","createdAt":1798443284385,"expiresAt":1798446884385},{"id":"4fc82c1f51","target":{"kind":"site","site":"sin"},"action":"drain","drill":true,"reason":"running","author":"admin","createdAt":1798443285426,"expiresAt":1798529685426},{"id":"alert-1ba389a2b35f-mjuohs00-1016364021670","target":{"kind":"endpoint","service":"web","site":"sin","endpoint":"203.0.113.10"},"action":"drain","alerts":{"version":1,"replaces":[],"firing":[{"key":"1ba389a2b35f","start":1767225600000,"joined":1,"until":1799048087308,"name":"Disk"}],"resolved":[]},"reason":"alert Disk: disk full","author":"pager","createdAt":1798443287308,"expiresAt":1799048087308},{"id":"alert-91367d4550b6-mjuohs00-266720677997","target":{"kind":"pool","service":"near","site":"sin"},"action":"drain","alerts":{"version":1,"replaces":[],"firing":[{"key":"91367d4550b6","start":1767225600000,"joined":1,"until":1799048087308,"name":"Errors"},{"key":"de84b42eea2b","start":1767225600000,"joined":1,"until":1799048087308,"name":"Slow"}],"resolved":[]},"reason":"alert Errors (and 1 more)","author":"pager","createdAt":1798443287308,"expiresAt":1799048087308}],"cleared":[{"id":"8d35159004","by":"root","at":1798443285082}],"partial":[{"id":"be2826e628","target":{"kind":"pool","service":"near","site":"fra"},"action":"drain","percent":25,"reason":"quarter","author":"alice","createdAt":1798443285978},{"id":"78d4fadb91","target":{"kind":"site","site":"iad"},"action":"drain","percent":10,"reason":"tenth","author":"alice","createdAt":1798443286995,"startsAt":7195046400000,"expiresAt":7195060800000}],"ends":{"start":1798443235768.218,"at":{"4fc82c1f51":86449658,"alert-1ba389a2b35f-mjuohs00-1016364021670":604851540,"alert-91367d4550b6-mjuohs00-266720677997":604851540}}}}
      fqUY7yB8axnuH2H0pkQFIFaLIxmAdp+UBmteIUxfssSZMOAPnLeNODhtF+8dgIywATCIT+WznmdqSSKSvYhqDw==
  - - SET
    - windrose:{shop}:server:fra/ns1:page
    - |-
      {"format":1,"life":1798443235768,"part":1,"body":{"url":null}}
      abcOkZgbRKLbsT+YI+NPDTXYN2MbgdyjGuRO7xVnlI2uY/NnTXjSy8QU8ANjm7Hgmh84zUk1eziBQKtfkeYKCA==
  - - SET
    - windrose:{shop}:server:fra/ns1:pushes
    - |-
      {"format":1,"life":1798443235768,"part":1,"body":{"lived":18,"last":{}}}
      9rPLyCVxv8+dZ+GT1pmRg/duKZu8nLsAfRTa33lko5IIUrIqfg9rlTfg3GW/Km/T5izQ9aiCy9kkZU48NwpYDA==
  - - SET
    - windrose:{shop}:server:fra/ns1:readings
    - |-
      {"format":1,"life":1798443235768,"part":4,"body":{"web/fra/file:plain":{"digest":"1idxrln7mvmZxx3q"},"web/fra/file:sd":{"digest":"qMSw62wC04yGVve1"},"web/fra/file:yaml":{"digest":"kmiUb_7SvRFfqf-p"},"web/iad/srv:consul":{"digest":"rCQx1bLMa8rGl_4B","whole":{"digest":"-kslH5259WgzwV9e"}}}}
      3EoruX/29LHj0gFOqSu60jFqvZnkNjXijqCi53UoEf12WZuLzf/3NGD9wXKdZWXPysCcx4KevOADearap7CACA==
  - - SET
    - windrose:{shop}:server:fra/ns1:resolved
    - |-
      {"format":1,"life":1798443235768,"part":1,"body":{"made":[],"cleared":[]}}
      BWHDiusDGp5RVn2IlPOOd8pNeoh7VLgAnjv0bG/uhlZAc2yWbZcslRxz8VlXT5q0nKFDYboLdJiluG+gR3HrBQ==
  - - SET
    - windrose:{shop}:server:fra/ns1:revisions
    - |-
      {"format":1,"life":1798443235768,"part":4,"body":{"a79964be80b407bce2e822658a4e20bb7c9261d2deb0659bfec8041c78fea17a":"H4sIAAAAAAAAA61VTW/jNhD9KwOip0LLSE6CNjx1gV30UrSHpECByDBocmxxQ5ECSUvrNfzfi6Ekf6QJuof1QZaox5l5bx5HB7YxFiMTB6b8ziXU/Jt3yAT76enpD6ia2v0Gj399BBcraHxMrYwJA1RQNVDdt1ANcFtGQv35SKDaEfIjVItfeMlLXtWOFczJFiNPXxMTzJqYUMOA69o5HMChDLVrfT8vsoJFDL1RGPletpYJFk3CKGoHsAlSwAFysWEv4NPnApTspDJpL+CupB8cCWmkvkL+/fgeMhp3hXz8/W3kXFUuZMB1/gfovDVqL0BaOy6kZAVUcX7rbZyQY/nzPQA63XnjUhTwXD0seMkXvCqXZ0D0uzAnnH+dlWO91DkBUQWZVHOTl0nikdMpgv4vNMmwxRT5l+hdAVau0UZCffFrQbzgeB2DmvB+FHp7xk+qXzP7ld9XvCpLIlecSGXJXdzl2DH0AlYDrvkqqY4r7Th+lW1nkao5x8+9el6Ut+St6pZXZQEXT1UWjyxFQefO0DPGVMydKaauECfy00n8O6ovU7isOq++TnxXLue6ZNddZpPW/n+m+3OmU5wNDq8stZHG+h7Du76a475WfEzyUBZwuq+WBbTGrRqUNjV7AQs4vkH2gXhRCqXdd7M6gLRGRgGot3jdvIkdTZXRx/OcmRAUJKDyQUcBlzNoOpuN707QkfkJnd8RdFyPCTG3fRiG7ONiMgJdi6wuXYqRmdJudlXeuBrdfZpUk+TYdlam0a01+5nLros1E9TzebtULQp4HoZhOrm7Tst0cWo/wAFSNFtBavEX3JObEubHYsw47aeK0+DDy2UXy5vF3fJ8As7RKPEYbizBZ0Y0Pmdhfugcdz4hPP3zBDVLjQkaAvYmGu9qlrMOxungI85D2zhld5qkuRrny9pt0ZOeWia5ljGz36LfIGquYl8A5zcJY+Jtq9fLArSJSTqFArYBZVopE5TN/tjuZJAu4SQ2STPlmrsed6E3PaWoRgnfwmDoUa/WewHPuSVG6nzgl+9uUdZgPms1mz8bnz7XrIDBpIYmxYI+Gi9tAdbHNCVnx+O/ADsLSXAHAAA=","e2b77ed853cbb2b78a138406deb6f3695d13962a31407168bdd422a117ceb9e8":"H4sIAAAAAAAAA61VTW/jNhD9KwOip0LLiE6CNjx1gV30UrSHpECByDBocmxzQ5ECSVvrNfzfi6Ekf6QJuof1QZaox5l5bx5HB7ayDhOTB6bD1mc0/FvwyCT76enpDxCbxv8Gj399BJ8EbELKrUoZIwgQGxD3LYgebutEqD8fCdR4Qn4EMfuF17zmovGsYl61mHj+mplkzqaMBnpcNt5jDx5VbHwbdtMiq1jCuLMaE9+r1jHJks2YZOMBVlFJOEApNu4lfPpcgVad0jbvJdzV9IMjIa0yV8i/H99DJuuvkI+/v42cqiqF9Lgs/wBdcFbvJSjnhoWcnQSRprfBpRE5lD/dA6A3XbA+JwnP4mHGaz7jop6fASls45Rw+nVODfVS5yQkHVXWm5uyTBIPnE4RzH+hWcU15sS/pOArcGqJLhHqS1hK4gXH6xjUhPej0NszflT9mtmv/F5wUddErjqRKpL7tC2xU9xJWPS45IusO66N5/hVtZ1DquYcv/TqeVbfkrfELRd1BRdPoohHlqKgU2foGVOups5UY1eIE/npJP4d1VcoXFZdVl8nvqvnU12q6y6zKef+P9P9OdMpzgr7V5ZaKevCDuO7vprivlZ8SPJQV3C6F/MKWusXG1Qub/YSZnB8g+wD8aIU2vjvZnUA5axKEtCs8bp5IzuaKoOPpzkzIihIRB2iSRIuZ9B4NjehO0EH5id0eUfQYT1lxNL2vu+Lj6vRCHStirp0qQZm2vjJVWXjYnD3aVKNkmPbOZUHtzbsZ666LjVMUs+n7Uq3KOG57/vx5G47o/LFqf0AB8jJriWpxV9wT27KWB6rIeO4nyrOfYgvl12sb2Z38/MJOEejxEO4oYRQGNH4nIT5oXPch4zw9M8TNCyhDt5AxJ1NNviGlbS99SaGhNPUtl67rSFtrub5vPFrDCSoUVktVSr01xhWiIbrtKuA85uMKfO2Nct5BcamrLxGCeuIKi+0jdoVg6y3KiqfcVSbtBlzTW1P27izO0ohBg3fwmDcoVks9xKeS0+sMuXEz9/dop3FctgaNn03Pn1uWAW9zRsaFTP6ary0FbiQ8picHY//AmEn3uBxBwAA"}}
      TIMripCnwIx5agkHnMgM6QKf5AquoFKWyd6ubfLU5sJ0RMwEXzAoikIIvF6avVl35Cf0nsHig8rfa1HMN0AiAQ==
  - - SET
    - windrose:{shop}:server:fra/ns1:revoked
    - |-
      {"format":1,"life":1798443235768,"part":3,"body":{"made":[{"id":"0af6a38b6ebcac2b","sha256":"2a7e769f56dd96ee17d5f87e93c1b12b98fc160ac57ab902c41e23230ff5dd2f","createdAt":1798443289138},{"id":"f859c719c0c0036a","sha256":"fb87a2ffc4b17c55332dfcc113846cae39e7c0be80df35ba748b6c092fa64aeb","createdAt":1798443290294}],"cleared":[]}}
      A05XkynArclMK1SsJsiaJuVyHjXaqSLKG3OJrBF8GwZ7dCM6Y6GqwORxDnpLCRWDeJ+PFKQE3MPl/qTlw/HVDg==
  - - SET
    - windrose:{shop}:server:fra/ns1:rollouts
    - |-
      {"format":1,"life":1798443235768,"part":17,"body":{"ledger":[{"author":"root","reason":"back","kind":"rollback","content":"e2b77ed853cbb2b78a138406deb6f3695d13962a31407168bdd422a117ceb9e8","plan":"Back to the revision of rollout b2db901d0a.","id":"015a21e100","first":"fra/ns1","at":1798443267714,"parent":"04a72d1132","knew":["04a72d1132","b2db901d0a","aa2868eec9"],"forgot":0,"generation":4,"agreed":["fra/ns1","iad/ns2"],"doneAt":1798443269602},{"author":"root","reason":"third","plan":"Plan: no clients move between sites.\n~ note.shop.example. TXT 3600 \"second revision\" -> 3600 \"third revision\"\n~ file shop.zone changed","origin":"vm:/tmp/windrose-release-RnVjEZ/next/windrose.yaml","kind":"apply","content":"a79964be80b407bce2e822658a4e20bb7c9261d2deb0659bfec8041c78fea17a","id":"04a72d1132","first":"fra/ns1","at":1798443262669,"parent":"b2db901d0a","knew":["b2db901d0a","aa2868eec9"],"forgot":0,"generation":3,"agreed":["fra/ns1","iad/ns2"],"doneAt":1798443264874},{"author":"root","reason":"second","plan":"Plan: no clients move between sites.\n~ note.shop.example. TXT 3600 \"first revision\" -> 3600 \"second revision\"\n~ file shop.zone changed","origin":"vm:/tmp/windrose-release-RnVjEZ/next/windrose.yaml","kind":"apply","content":"e2b77ed853cbb2b78a138406deb6f3695d13962a31407168bdd422a117ceb9e8","id":"b2db901d0a","first":"fra/ns1","at":1798443253698,"parent":"aa2868eec9","knew":["aa2868eec9"],"forgot":0,"generation":2,"agreed":["fra/ns1","iad/ns2"],"doneAt":1798443256199},{"author":"root","reason":"first","plan":"Plan: 1 name removed; 59.6 % of the clients (by population) of near move.\n- old.shop.example. is no longer steered (was near)\n~ moved.shop.example. is steered by web, was near\n+ new.shop.example. is steered by near\n~ near, then web A: 59.6 % of clients (by population) move\n~ note.shop.example. TXT 3600 \"own file\" -> 3600 \"first revision\"\n+ guarantees added\n~ file names.txt changed\n~ file shop.zone changed","origin":"vm:/tmp/windrose-release-RnVjEZ/next/windrose.yaml","kind":"apply","content":"014eaa71a2e614f701a54d979dc6e1fd875cb8067a8ed1f0eeb198f764206367","id":"aa2868eec9","first":"fra/ns1","at":1798443245986,"parent":null,"knew":[],"forgot":0,"generation":1,"agreed":["fra/ns1","iad/ns2"],"doneAt":1798443248167}],"serving":"e2b77ed853cbb2b78a138406deb6f3695d13962a31407168bdd422a117ceb9e8"}}
      pNx7IDxwPJFPGBMTLdaIi8q1I8bURp76CecfEZEDfwtQWWhWuCm0Jt1aJJrw3L9ZD+pbq6IO/HYu/F+5ZgunBQ==
  - - SET
    - windrose:{shop}:server:fra/ns1:traffic
    - |-
      {"format":1,"life":1798443235768,"part":2,"body":{"at":1798443300414,"firstAt":1798443270328,"spans":{"hour":{"series":[[1798443240000,{"queries":[["",2]],"sites":[["fra",1]]}]],"since":1798443000000,"lists":{"queries":[["",2]],"services":[["cdn",1]],"zones":[["counted.example.",1],["shop.example.",1]],"types":[["A",2]],"rcodes":[["NOERROR",2]],"names":[["cdn.shop.example.",1],["ns1.counted.example.",1]],"countries":[["",2]],"resolversWithoutSubnet":[["127.0.0.1",2]]}},"day":{"series":[[1798443000000,{"queries":[["",2]],"sites":[["fra",1]]}]],"since":1798441200000,"lists":{"queries":[["",2]],"services":[["cdn",1]],"zones":[["counted.example.",1],["shop.example.",1]],"types":[["A",2]],"rcodes":[["NOERROR",2]],"names":[["cdn.shop.example.",1],["ns1.counted.example.",1]],"countries":[["",2]],"resolversWithoutSubnet":[["127.0.0.1",2]]}},"week":{"series":[[1798441200000,{"queries":[["",2]],"sites":[["fra",1]]}]],"since":1798416000000,"lists":{"queries":[["",2]],"services":[["cdn",1]],"zones":[["counted.example.",1],["shop.example.",1]],"types":[["A",2]],"rcodes":[["NOERROR",2]],"names":[["cdn.shop.example.",1],["ns1.counted.example.",1]],"countries":[["",2]],"resolversWithoutSubnet":[["127.0.0.1",2]]}}},"classes":[{"service":"cdn","map":"none","classes":[[0,0.99]]}]}}
      vN3o0hn1V/9nnMuq41+ccky/pYoemxrrPppvkM+RsvGw6z09uQ9cLDa/fbQ3yyNcTQj3J7drxRr8oaoKBgaiBQ==
  - - SET
    - windrose:{shop}:server:iad/ns2
    - |-
      {"format":1,"life":1798443235804,"beat":67,"start":1798443235804.761,"parts":{"overrides":7,"challenges":2,"pushes":1,"checks":1,"page":1,"detail":1},"more":{"revoked":3,"resolved":1,"listsa":5,"listsb":4,"listsc":1,"listsd":1,"listse":1,"listsf":1,"revisions":5,"rollouts":17,"readings":4,"traffic":1},"body":{"cut":false,"words":{"e3b0c44298fc1c14":""},"version":"0.3.0","commit":"bcc118729a8a","time":1798443300000,"revision":"361c89219a57","bareRevision":"662b06e992e9","digest":"10cb98ecd09e","digestAt":1798443285466,"sources":"123sch4,,,,,b8ef92,,,,,,,,,,","lived":62241,"queries":{"answered":0.03296420146510895,"lost":0},"load":{"fra":{"fixed":0,"own":0,"taken":0,"gone":0},"iad":{"fixed":0,"own":0,"taken":0,"gone":0},"sin":{"fixed":0,"own":0,"taken":0,"gone":0}},"uptime":66745,"steady":62241,"places":["fra","iad"]}}
      9fRTJsMq6c2iOu+BFjoNa0IRBnTwjWs1CP6cOp4u/emKrYBhDWjSwaGwQWDcZNQ+mS7yke3zC0nxc73N9hQKBw==
  - - SET
    - windrose:{shop}:server:iad/ns2:challenges
    - |-
      {"format":1,"life":1798443235804,"part":2,"body":{"made":[{"id":"b518fde6a348d878","name":"_acme-challenge.www.shop.example.","value":"updated","author":"update:acme","createdAt":1798443273707,"expiresAt":1798446873707}],"cleared":[],"ends":{"start":1798443235804.761,"at":{"b518fde6a348d878":3638380}}}}
      qs1nkApRcZEgcrxkno5nP3gPLff1kIwE3pqKEey48d4pqklLwO8ISowlr/AycrRjMFRkjfh86QjWt6RmSmTmDQ==
  - - SET
    - windrose:{shop}:server:iad/ns2:checks
    - |-
      {"format":1,"life":1798443235804,"part":1,"body":{"list":"e3b0c44298fc1c14","targets":[]}}
      xGmsTnMgh9b4bHP4+VF8sA44DA1T4Dl0GPjPlrPsBLPNWPfp1CmuV5mDGr69r9eSgI27ecWdH9NxOOJOD1qOAQ==
  - - SET
    - windrose:{shop}:server:iad/ns2:detail
    - |-
      {"format":1,"life":1798443235804,"part":1,"body":{"e3b0c44298fc1c14":{"reasons":[],"latency":[],"loads":[]}}}
      /pornNJwDlkhsoD+nDznrdThQl84XzRd2/D97UKXjYH24LXXjDLP4aEZyOZ/YFhFKw+H6f9vncInof+jjw0eCQ==
  - - SET
    - windrose:{shop}:server:iad/ns2:listsa
    - |-
      {"format":1,"life":1798443235804,"part":5,"body":[{"service":"web","site":"iad","source":"endpoint:198.51.100.28","endpoints":[{"address":"198.51.100.28"}],"since":[1798443271772],"at":1798443271772,"writtenAt":1798443271772,"server":"fra/ns1","author":"root","expiresAt":1798443281772,"isLeasedOnly":true,"hasLapsed":true},{"service":"web","site":"fra","source":"gone","endpoints":[],"at":1798443285181,"writtenAt":1798443285181,"server":"fra/ns1","author":"admin","forcedAt":1798443285181}]}
      8/apYbkMlU1l6JLF5TuehnRd2RnSGz5bFbLsz+npn+f//LseSweCK/SoKVvMNm8F46hGU7SWb+oy5OOp/uLJBw==
  - - SET
    - windrose:{shop}:server:iad/ns2:listsb
    - |-
      {"format":1,"life":1798443235804,"part":4,"body":[{"service":"web","site":"iad","source":"srv:consul","endpoints":[{"address":"198.51.100.33","weight":5}],"since":[1798443241357],"standby":[{"address":"198.51.100.34","weight":5,"standby":true}],"isInitial":true,"at":1798443241357,"writtenAt":1798443241347,"server":"fra/ns1","author":"_web._tcp.cdn.example.","staleAt":1798443541347},{"service":"web","site":"fra","source":"file:sd","endpoints":[{"address":"192.0.2.32"}],"since":[1798443241417],"isInitial":true,"at":1798443241417,"writtenAt":1798443241401,"server":"fra/ns1","author":"scratch/targets.json job=web of 2026-12-28T07:33:53.433Z","content":{"file":"scratch/targets.json job=web","at":1798443233433},"staleAt":1798443541401},{"service":"web","site":"fra","source":"file:plain","endpoints":[{"address":"192.0.2.31","weight":4}],"since":[1798443241433],"isInitial":true,"at":1798443241433,"writtenAt":1798443241433,"server":"fra/ns1","author":"scratch/plain.txt of 2026-12-28T07:33:53.433Z","content":{"file":"scratch/plain.txt","at":1798443233433},"staleAt":1798443541433},{"service":"web","site":"fra","source":"file:yaml","endpoints":[{"address":"192.0.2.34"}],"since":[1798443241437],"isInitial":true,"at":1798443241437,"writtenAt":1798443241436,"server":"fra/ns1","author":"scratch/targets.yaml of 2026-12-28T07:33:53.433Z","content":{"file":"scratch/targets.yaml","at":1798443233433},"staleAt":1798443541436},{"service":"web","site":"fra","source":"asg","endpoints":[{"address":"192.0.2.21"},{"address":"192.0.2.22","weight":7}],"since":[1798443270024,1798443270024],"at":1798443270024,"writtenAt":1798443270024,"server":"fra/ns1","author":"asg"},{"service":"web","site":"fra","source":"gone","endpoints":[{"address":"192.0.2.29"}],"since":[1798443270102],"at":1798443270102,"writtenAt":1798443270101,"server":"fra/ns1","author":"admin"},{"service":"web","site":"iad","source":"shrunk","endpoints":[{"address":"198.51.100.26","heldUntil":1798446870218}],"since":[1798443270159],"at":1798443270219,"writtenAt":1798443270218,"server":"fra/ns1","author":"admin"},{"service":"cart.apps.shop.example","site":"iad","source":"cluster","endpoints":[{"address":"198.51.100.23"}],"since":[1798443270275],"at":1798443270275,"writtenAt":1798443270274,"server":"fra/ns1","author":"admin","isWhole":true},{"service":"*","site":"iad","source":"cluster","endpoints":[],"at":1798443270275,"writtenAt":1798443270274,"server":"fra/ns1","author":"admin","staleAt":1824363270274},{"service":"web","site":"fra","source":"pods","endpoints":[{"address":"192.0.2.35"},{"address":"192.0.2.36","ready":false}],"since":[1798443270356,1798443270356],"at":1798443270356,"writtenAt":1798443270356,"server":"fra/ns1","author":"admin","isWhole":true},{"service":"*","site":"fra","source":"pods","endpoints":[],"at":1798443270356,"writtenAt":1798443270356,"server":"fra/ns1","author":"admin"},{"service":"web","site":"iad","source":"endpoint:198.51.100.24","endpoints":[{"address":"198.51.100.24","weight":2}],"since":[1798443273424],"at":1798443273424,"writtenAt":1798443273417,"server":"fra/ns1","author":"root","expiresAt":1824363273417,"isLeasedOnly":true},{"service":"web","site":"fra","source":"update:fra","endpoints":[{"address":"192.0.2.25","ttl":60}],"since":[1798443273588],"at":1798443273588,"writtenAt":1798443273588,"server":"fra/ns1","author":"update:fra","forcedAt":1798443271966,"edits":{"at":{"192.0.2.25":1798443273588,"192.0.2.28":1798443271966},"others":[0,0]}}]}
      rvMK0h+L+37iqzIq4FHcwQr6m/H8cu+SJSk2OpE7x0SCWK9vQHCFT/HgCoA+XKk+kVhCe5Y7QMk2wjizL0zmBA==
  - - SET
    - windrose:{shop}:server:iad/ns2:listsc
    - |-
      {"format":1,"life":1798443235804,"part":1,"body":[]}
      bzxTP5zFJgjj+FJOmJLk+19/QN/pt6Hvi4U7E7ZM+m9inIOq5x/Z7OO3OR+VGwfQOIM1j4rbopa6xhBnn8l6DQ==
  - - SET
    - windrose:{shop}:server:iad/ns2:listsd
    - |-
      {"format":1,"life":1798443235804,"part":1,"body":[]}
      z6fBAASpfje7/P1/xtJGJEIzqZWf9IgfYaBjmfxSx1ahFRSihoYeWgfsGtQ+SE4bNnewEyGYItATZ5Y6g99QCQ==
  - - SET
    - windrose:{shop}:server:iad/ns2:listse
    - |-
      {"format":1,"life":1798443235804,"part":1,"body":[]}
      LvwTGYkIQEIGEfQ0WmYvFyWAT5UQ/fLmV6Vnmcc5G91hEcGwzd9NREMQlUWRAwm3ZOryCB738XhQ+eEyE7v6BQ==
  - - SET
    - windrose:{shop}:server:iad/ns2:listsf
    - |-
      {"format":1,"life":1798443235804,"part":1,"body":[]}
      Ca1rwhVTVKY7hWCfQxXKVHWLul+6IPhOxOFwr7zrKCMFknnah6vV5RUSSsGx6rAL2IsCtCF4rzgiatyb7df5Ag==
  - - SET
    - windrose:{shop}:server:iad/ns2:overrides
    - |-
      {"format":1,"life":1798443235804,"part":7,"body":{"made":[{"id":"8d35159004","target":{"kind":"site","site":"sin"},"action":"drain","drill":true,"reason":"cleared","author":"admin","createdAt":1798443284385,"expiresAt":1798446884385},{"id":"4fc82c1f51","target":{"kind":"site","site":"sin"},"action":"drain","drill":true,"reason":"running","author":"admin","createdAt":1798443285426,"expiresAt":1798529685426},{"id":"alert-1ba389a2b35f-mjuohs00-1016364021670","target":{"kind":"endpoint","service":"web","site":"sin","endpoint":"203.0.113.10"},"action":"drain","alerts":{"version":1,"replaces":[],"firing":[{"key":"1ba389a2b35f","start":1767225600000,"joined":1,"until":1799048087308,"name":"Disk"}],"resolved":[]},"reason":"alert Disk: disk full","author":"pager","createdAt":1798443287308,"expiresAt":1799048087308},{"id":"alert-91367d4550b6-mjuohs00-266720677997","target":{"kind":"pool","service":"near","site":"sin"},"action":"drain","alerts":{"version":1,"replaces":[],"firing":[{"key":"91367d4550b6","start":1767225600000,"joined":1,"until":1799048087308,"name":"Errors"},{"key":"de84b42eea2b","start":1767225600000,"joined":1,"until":1799048087308,"name":"Slow"}],"resolved":[]},"reason":"alert Errors (and 1 more)","author":"pager","createdAt":1798443287308,"expiresAt":1799048087308}],"cleared":[{"id":"8d35159004","by":"root","at":1798443285082}],"partial":[{"id":"be2826e628","target":{"kind":"pool","service":"near","site":"fra"},"action":"drain","percent":25,"reason":"quarter","author":"alice","createdAt":1798443285978},{"id":"78d4fadb91","target":{"kind":"site","site":"iad"},"action":"drain","percent":10,"reason":"tenth","author":"alice","createdAt":1798443286995,"startsAt":7195046400000,"expiresAt":7195060800000}],"ends":{"start":1798443235804.761,"at":{"4fc82c1f51":86449853,"alert-1ba389a2b35f-mjuohs00-1016364021670":604851724,"alert-91367d4550b6-mjuohs00-266720677997":604851724}}}}
      rBJEUufondJuK875DKDFkGYnOn6TZfzi19/ewklqlQUFpNiqTUb3gdPRDd5IB7F/qJFHV4x2muvgTGsSpNhtAg==
  - - SET
    - windrose:{shop}:server:iad/ns2:page
    - |-
      {"format":1,"life":1798443235804,"part":1,"body":{"url":null}}
      8a6bo+FbnTsF5/RPx6iKzcapWLb73VoXlg+yub5hZhboIJvwQ+JZkGzvph+uw7Q/2wfR2x3pCTlFUf06bN87DA==
  - - SET
    - windrose:{shop}:server:iad/ns2:pushes
    - |-
      {"format":1,"life":1798443235804,"part":1,"body":{"lived":64,"last":{}}}
      jN4K1Oc0iOwena3bSjVYTTmcVErFhZE2hmtBvoH+F917HY9srkHbDMzHXJmrJ7D6Wja83jmiHzrwJT7gYrUTCw==
  - - SET
    - windrose:{shop}:server:iad/ns2:readings
    - |-
      {"format":1,"life":1798443235804,"part":4,"body":{"web/fra/file:plain":{"digest":"1idxrln7mvmZxx3q"},"web/fra/file:sd":{"digest":"qMSw62wC04yGVve1"},"web/fra/file:yaml":{"digest":"kmiUb_7SvRFfqf-p"},"web/iad/srv:consul":{"digest":"rCQx1bLMa8rGl_4B","whole":{"digest":"-kslH5259WgzwV9e"}}}}
      3vHWVQRGd+4NWSi1ARtXWOrKMXev9A3DxIaDrDyvb3xq+ABY9HMk42ny0o+Y/5f9T6yCoVcageeadxlVZZDkAg==
  - - SET
    - windrose:{shop}:server:iad/ns2:resolved
    - |-
      {"format":1,"life":1798443235804,"part":1,"body":{"made":[],"cleared":[]}}
      hi6e6QBmp3oAztktTglYrfIROvYc/eFGaMkFKiW5HD4zqPvCSMcGjp/gVwlAh8YXgNWKYVcppMhhYYSNZgavAg==
  - - SET
    - windrose:{shop}:server:iad/ns2:revisions
    - |-
      {"format":1,"life":1798443235804,"part":5,"body":{"a79964be80b407bce2e822658a4e20bb7c9261d2deb0659bfec8041c78fea17a":"H4sIAAAAAAAAA61VTW/jNhD9KwOip0LLSE6CNjx1gV30UrSHpECByDBocmxxQ5ECSUvrNfzfi6Ekf6QJuof1QZaox5l5bx5HB7YxFiMTB6b8ziXU/Jt3yAT76enpD6ia2v0Gj399BBcraHxMrYwJA1RQNVDdt1ANcFtGQv35SKDaEfIjVItfeMlLXtWOFczJFiNPXxMTzJqYUMOA69o5HMChDLVrfT8vsoJFDL1RGPletpYJFk3CKGoHsAlSwAFysWEv4NPnApTspDJpL+CupB8cCWmkvkL+/fgeMhp3hXz8/W3kXFUuZMB1/gfovDVqL0BaOy6kZAVUcX7rbZyQY/nzPQA63XnjUhTwXD0seMkXvCqXZ0D0uzAnnH+dlWO91DkBUQWZVHOTl0nikdMpgv4vNMmwxRT5l+hdAVau0UZCffFrQbzgeB2DmvB+FHp7xk+qXzP7ld9XvCpLIlecSGXJXdzl2DH0AlYDrvkqqY4r7Th+lW1nkao5x8+9el6Ut+St6pZXZQEXT1UWjyxFQefO0DPGVMydKaauECfy00n8O6ovU7isOq++TnxXLue6ZNddZpPW/n+m+3OmU5wNDq8stZHG+h7Du76a475WfEzyUBZwuq+WBbTGrRqUNjV7AQs4vkH2gXhRCqXdd7M6gLRGRgGot3jdvIkdTZXRx/OcmRAUJKDyQUcBlzNoOpuN707QkfkJnd8RdFyPCTG3fRiG7ONiMgJdi6wuXYqRmdJudlXeuBrdfZpUk+TYdlam0a01+5nLros1E9TzebtULQp4HoZhOrm7Tst0cWo/wAFSNFtBavEX3JObEubHYsw47aeK0+DDy2UXy5vF3fJ8As7RKPEYbizBZ0Y0Pmdhfugcdz4hPP3zBDVLjQkaAvYmGu9qlrMOxungI85D2zhld5qkuRrny9pt0ZOeWia5ljGz36LfIGquYl8A5zcJY+Jtq9fLArSJSTqFArYBZVopE5TN/tjuZJAu4SQ2STPlmrsed6E3PaWoRgnfwmDoUa/WewHPuSVG6nzgl+9uUdZgPms1mz8bnz7XrIDBpIYmxYI+Gi9tAdbHNCVnx+O/ADsLSXAHAAA=","e2b77ed853cbb2b78a138406deb6f3695d13962a31407168bdd422a117ceb9e8":"H4sIAAAAAAAAA61VTW/jNhD9KwOip0LLiE6CNjx1gV30UrSHpECByDBocmxzQ5ECSVvrNfzfi6Ekf6QJuof1QZaox5l5bx5HB7ayDhOTB6bD1mc0/FvwyCT76enpDxCbxv8Gj399BJ8EbELKrUoZIwgQGxD3LYgebutEqD8fCdR4Qn4EMfuF17zmovGsYl61mHj+mplkzqaMBnpcNt5jDx5VbHwbdtMiq1jCuLMaE9+r1jHJks2YZOMBVlFJOEApNu4lfPpcgVad0jbvJdzV9IMjIa0yV8i/H99DJuuvkI+/v42cqiqF9Lgs/wBdcFbvJSjnhoWcnQSRprfBpRE5lD/dA6A3XbA+JwnP4mHGaz7jop6fASls45Rw+nVODfVS5yQkHVXWm5uyTBIPnE4RzH+hWcU15sS/pOArcGqJLhHqS1hK4gXH6xjUhPej0NszflT9mtmv/F5wUddErjqRKpL7tC2xU9xJWPS45IusO66N5/hVtZ1DquYcv/TqeVbfkrfELRd1BRdPoohHlqKgU2foGVOups5UY1eIE/npJP4d1VcoXFZdVl8nvqvnU12q6y6zKef+P9P9OdMpzgr7V5ZaKevCDuO7vprivlZ8SPJQV3C6F/MKWusXG1Qub/YSZnB8g+wD8aIU2vjvZnUA5axKEtCs8bp5IzuaKoOPpzkzIihIRB2iSRIuZ9B4NjehO0EH5id0eUfQYT1lxNL2vu+Lj6vRCHStirp0qQZm2vjJVWXjYnD3aVKNkmPbOZUHtzbsZ666LjVMUs+n7Uq3KOG57/vx5G47o/LFqf0AB8jJriWpxV9wT27KWB6rIeO4nyrOfYgvl12sb2Z38/MJOEejxEO4oYRQGNH4nIT5oXPch4zw9M8TNCyhDt5AxJ1NNviGlbS99SaGhNPUtl67rSFtrub5vPFrDCSoUVktVSr01xhWiIbrtKuA85uMKfO2Nct5BcamrLxGCeuIKi+0jdoVg6y3KiqfcVSbtBlzTW1P27izO0ohBg3fwmDcoVks9xKeS0+sMuXEz9/dop3FctgaNn03Pn1uWAW9zRsaFTP6ary0FbiQ8picHY//AmEn3uBxBwAA"}}
      FtuAsi5My8IyrN7TKBF4FxcrkTce4sGHzAn3SzAElZnUnO6q4rgsH1hAV7lsKwlWNFimnk3Q7EFmPpLRUWhgBg==
  - - SET
    - windrose:{shop}:server:iad/ns2:revoked
    - |-
      {"format":1,"life":1798443235804,"part":3,"body":{"made":[{"id":"0af6a38b6ebcac2b","sha256":"2a7e769f56dd96ee17d5f87e93c1b12b98fc160ac57ab902c41e23230ff5dd2f","createdAt":1798443289138},{"id":"f859c719c0c0036a","sha256":"fb87a2ffc4b17c55332dfcc113846cae39e7c0be80df35ba748b6c092fa64aeb","createdAt":1798443290294}],"cleared":[]}}
      aa3aYYgK0BCMefOFeFiUL/sgHKmnhGKi0IL2qJcIukMVWS8nB39V0um26rOkFwgouFS4QNLxqPejUlexizdrCg==
  - - SET
    - windrose:{shop}:server:iad/ns2:rollouts
    - |-
      {"format":1,"life":1798443235804,"part":17,"body":{"ledger":[{"author":"root","reason":"back","kind":"rollback","content":"e2b77ed853cbb2b78a138406deb6f3695d13962a31407168bdd422a117ceb9e8","plan":"Back to the revision of rollout b2db901d0a.","id":"015a21e100","first":"fra/ns1","at":1798443267714,"parent":"04a72d1132","knew":["04a72d1132","b2db901d0a","aa2868eec9"],"forgot":0,"generation":4,"agreed":["fra/ns1","iad/ns2"],"doneAt":1798443269602},{"author":"root","reason":"third","plan":"Plan: no clients move between sites.\n~ note.shop.example. TXT 3600 \"second revision\" -> 3600 \"third revision\"\n~ file shop.zone changed","origin":"vm:/tmp/windrose-release-RnVjEZ/next/windrose.yaml","kind":"apply","content":"a79964be80b407bce2e822658a4e20bb7c9261d2deb0659bfec8041c78fea17a","id":"04a72d1132","first":"fra/ns1","at":1798443262669,"parent":"b2db901d0a","knew":["b2db901d0a","aa2868eec9"],"forgot":0,"generation":3,"agreed":["fra/ns1","iad/ns2"],"doneAt":1798443264874},{"author":"root","reason":"second","plan":"Plan: no clients move between sites.\n~ note.shop.example. TXT 3600 \"first revision\" -> 3600 \"second revision\"\n~ file shop.zone changed","origin":"vm:/tmp/windrose-release-RnVjEZ/next/windrose.yaml","kind":"apply","content":"e2b77ed853cbb2b78a138406deb6f3695d13962a31407168bdd422a117ceb9e8","id":"b2db901d0a","first":"fra/ns1","at":1798443253698,"parent":"aa2868eec9","knew":["aa2868eec9"],"forgot":0,"generation":2,"agreed":["fra/ns1","iad/ns2"],"doneAt":1798443256199},{"author":"root","reason":"first","plan":"Plan: 1 name removed; 59.6 % of the clients (by population) of near move.\n- old.shop.example. is no longer steered (was near)\n~ moved.shop.example. is steered by web, was near\n+ new.shop.example. is steered by near\n~ near, then web A: 59.6 % of clients (by population) move\n~ note.shop.example. TXT 3600 \"own file\" -> 3600 \"first revision\"\n+ guarantees added\n~ file names.txt changed\n~ file shop.zone changed","origin":"vm:/tmp/windrose-release-RnVjEZ/next/windrose.yaml","kind":"apply","content":"014eaa71a2e614f701a54d979dc6e1fd875cb8067a8ed1f0eeb198f764206367","id":"aa2868eec9","first":"fra/ns1","at":1798443245986,"parent":null,"knew":[],"forgot":0,"generation":1,"agreed":["fra/ns1","iad/ns2"],"doneAt":1798443248167}],"serving":"e2b77ed853cbb2b78a138406deb6f3695d13962a31407168bdd422a117ceb9e8"}}
      Bn640jh4Ejg8VVge3TIIhoQ890pvd2jyEJfgYKqVrnXTXOyBRWyIP5HVonf5c+E/Zzcxj0d6lQhiC3vYMkWkBg==
  - - SET
    - windrose:{shop}:server:iad/ns2:traffic
    - |-
      {"format":1,"life":1798443235804,"part":1,"body":{"at":1798443300843,"firstAt":1798443285818,"spans":{"hour":{"series":[[1798443240000,{"queries":[["",2]]}]],"since":1798443000000,"lists":{"queries":[["",2]],"zones":[["counted.example.",2]],"types":[["A",1],["TXT",1]],"rcodes":[["NOERROR",2]],"names":[["ns1.counted.example.",2]],"countries":[["",2]],"resolversWithoutSubnet":[["127.0.0.1",2]]}},"day":{"series":[[1798443000000,{"queries":[["",2]]}]],"since":1798441200000,"lists":{"queries":[["",2]],"zones":[["counted.example.",2]],"types":[["A",1],["TXT",1]],"rcodes":[["NOERROR",2]],"names":[["ns1.counted.example.",2]],"countries":[["",2]],"resolversWithoutSubnet":[["127.0.0.1",2]]}},"week":{"series":[[1798441200000,{"queries":[["",2]]}]],"since":1798416000000,"lists":{"queries":[["",2]],"zones":[["counted.example.",2]],"types":[["A",1],["TXT",1]],"rcodes":[["NOERROR",2]],"names":[["ns1.counted.example.",2]],"countries":[["",2]],"resolversWithoutSubnet":[["127.0.0.1",2]]}}},"classes":[]}}
      XqLIH4PFWpplzh7fAuWQQ+ZxWHLphZuMZN3JNzX9vmiAMnrw73vmDugZ9ExCY53GnVEQ4HQbRqLbiq/3RiXlAQ==
