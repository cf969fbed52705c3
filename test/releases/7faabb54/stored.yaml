# Recorded by "npm run freeze". Do not edit. All keys and tokens were made for this test.
at: 2026-12-30T02:03:24.586Z
remembered:
  reader: yI1_ee0v584SY1csKkx5qM2XPikCdV4Oku2dvTEs6q4
  operator: nRVLtYVnqDXEgsC_TmoqLyujJeNGJg0YUrtr1eM6Sz8
  pusher: TZd_fywM4TA7r-0rHz3hxApgZjBJS_-9ZSZck-vAh-s
  past: 2026-12-30T01:57:40.965Z
  admin: zSaRfalH0EDtAS4mqlFT0qEWPArsHBlDp7ylckTkoBU
  asg: tdDvAxj7NV5C8RquO-nRPPmfXEpVIJiKxViRRQrnus0
  pager: T9JBtCjSdyp4gvcRVPbefS03jtqSIrFcQa5vVGui8t8
  expiring: jySoBJQVa0LiiZDrRE-hI__AfFi3BEEb2Odr3m-AFt0
  expired: RfPUcq3dhTdMKg-9jadlMhxoKOmC1onmpyqZOr1P_EM
  left: qAxCHFjDCVfexhkJht6saH3rHuYOgWDLhRms2nzQJjs
  returned: t6d3Sd-CUI6RYS0jVgeABayIUyN2KBGooBpr5S40OEU
  retired: qW6B5frZbsC992hK9j024ZH9qCYp_wcYVtgUb2278mQ
  first: 084b8381c7
  head: 5a64ad1995
  clearedDrill: 9cfab0771e
  listedAt: 2026-12-30T02:01:24.063Z
  runningDrill: 82face352d
  openSession: 1798639301932.Qvftw-3Jx3UaOukXcl0RSgfwfkcf4IYp4JlnePRkrXo
  closedSession: 1798639307896.hlp-dlCufXS6g6hRhoyv_tgnGq61OelmRli6fooy_Kw
  team: yZ-H6AHe4gx0DRmr-Cq8OXPTiDis2s_aZtmB6HM452c
  local: Oqd64aPm9ndbjjVSH-kOa4dri3b4OBJg7qcNWVeyo90
  platform: I9-yx-N0mguT5M6RBcD3-wGP_eUOjngjkblKwPibY1U
  ended: sin-20261230T020319Z
  open: fra-20261230T020320Z
files:
  cart/cart.zone: |
    note.cart 300 TXT "second of the team"
  firm/keys/fleet.yaml: |
    # Public keys of the fleet, made by "windrose keys fleet"
    servers:
      fra/ns1: ["C7vRzBne94jqm1aOs3kzsRUAmJxOi7EmMPDMgzTHN8Q="]
      iad/ns2: ["U8J82oXdnrzBGKo9sBYqYcCmprhG0UEnIHk9by1LGGQ="]
  firm/keys/server-fra-ns1.pem: |
    -----BEGIN PRIVATE KEY-----
    MC4CAQAwBQYDK2VwBCIEICMEMBazADP1sPPlQNAbvKOLbOiYIyJRiQsaDqzVST66
    -----END PRIVATE KEY-----
  firm/keys/server-iad-ns2.pem: |
    -----BEGIN PRIVATE KEY-----
    MC4CAQAwBQYDK2VwBCIEIOwcjKDGyDQEMiEdKjUUhGefDws2H5Zizz24kc3QHY5i
    -----END PRIVATE KEY-----
  firm/tokens.yaml: |
    # Tokens of the control API, by their hashes. Made by "windrose keys token"
    cart-ci:
      role: administer
      team: cart
      sha256: baa0448afd35afd81536ad470a8ee993bbc6420ed3d654fa4fcd61fdb2cd1ed9
    local:
      role: operate
      sites:
        - sin
      services:
        - wiki
      sha256: 6b856523a0961a0daf178fc7195ba47e33235c55d315cbc8f4d245342034959e
    platform:
      role: administer
      sha256: afb0b624dc302df8cc5917930348dc368b86c522e4ae742af684880248e05967
  keys/agent-sin-probe-1.pem: |
    -----BEGIN PRIVATE KEY-----
    MC4CAQAwBQYDK2VwBCIEICKp8mIJhFCic7g7n/VZQZm00XtwFEaiB6mSU3RNxCKE
    -----END PRIVATE KEY-----
  keys/dnssec/Kgslb.example.+013+19943.key: |
    ; This is a key-signing key, keyid 19943, for gslb.example.
    ; Created: 20261230015654
    ; Publish: 20261229015654
    ; Activate: 20261229015654
    gslb.example. IN DNSKEY 257 3 13 NWQm2PaOH2EwqioTei/k0fZTGumVU0uhZv0tPoRFrZZEO6DMKF6kb0B/dUPirC7y7r4+j6wqNstsNdPye8YgOg==
  keys/dnssec/Kgslb.example.+013+19943.private: |
    Private-key-format: v1.3
    Algorithm: 13 (ECDSAP256SHA256)
    PrivateKey: c/7/7ms8wotZfEG2V/ZtV4kQICTLhgaZFZYlflqHQ7U=
    Created: 20261230015654
    Publish: 20261229015654
    Activate: 20261229015654
  keys/fleet.yaml: |
    # Public keys of the fleet, made by "windrose keys fleet"
    servers:
      fra/ns1: ["uZ1X1PI8ggQNhzxIKMNNFNiqgplVRG1cUlLGfFiBnGE="]
      iad/ns2: ["It9SHF5EcRCxrewH3hvLpScCqg3JarIwGjEjOPenDW8="]
    agents:
      sin/probe-1: ["oJBECNnlv7r17vnvh3Yf6g1zCTqWIaBGH8li1aFdudA="]
  keys/server-fra-ns1.pem: |
    -----BEGIN PRIVATE KEY-----
    MC4CAQAwBQYDK2VwBCIEIC6cqshI0+ecCh8TozweosTG7uwNqwEf/ObNpYDCRGNU
    -----END PRIVATE KEY-----
  keys/server-iad-ns2.pem: |
    -----BEGIN PRIVATE KEY-----
    MC4CAQAwBQYDK2VwBCIEIB3cCQefJNc1XBxSHkykaMP4+f/UQvN4COgFFDN3wq5J
    -----END PRIVATE KEY-----
  keys/tokens.yaml: |
    # Tokens of the control API, by their hashes. Made by "windrose keys token"
    grafana:
      role: read
      sha256: 3404b2ea5fd48f261fe1434c916038cdae4c9d6d96f8c1751fa93ef1f6fb8cef
    alice:
      role: operate
      sha256: 0e590e8ffce2a43e9d7f93d123357f3aaf577e4b7f9653fdc5e58417620f788c
    batch:
      role: push
      check: heartbeat
      sha256: 163b50a9f703787979776d9e39578d5ea3eedefdb554087576079e9a9d5f4ea0
  next/shop.zone: |
    $TTL 1h
    @ SOA ns1 hostmaster 1 1h 15m 1w 30s
    @ NS ns1
    ns1 A 127.0.0.1
    note TXT "third revision"
  shop/keys/fleet.yaml: |
    # Public keys of the fleet, made by "windrose keys fleet"
    servers:
      fra/ns1: ["O1fJEE6GTMJu9wR4B3YLEwDEP7EFbuCsz1WH6ZhieJA="]
      iad/ns2: ["gOV9h8FNL9iFUmTKYPUe15LWks2toyhZyddc/XZjnoU="]
      sin/ns3: ["pyJpn/qUsh2PXqEhDBKVOQ84kHStc1jAn/TDdcGS1Ug="]
  shop/keys/server-fra-ns1.pem: |
    -----BEGIN PRIVATE KEY-----
    MC4CAQAwBQYDK2VwBCIEIPbhQgcKVv4i6wHZXFopLdvr6ygKoOzfbanb19EoLK7P
    -----END PRIVATE KEY-----
  shop/keys/server-iad-ns2.pem: |
    -----BEGIN PRIVATE KEY-----
    MC4CAQAwBQYDK2VwBCIEIMOePE9Tuf7zXQnYzwwarnkMEiLimI0qFhRRi5RTp+rd
    -----END PRIVATE KEY-----
  shop/keys/server-sin-ns3.pem: |
    -----BEGIN PRIVATE KEY-----
    MC4CAQAwBQYDK2VwBCIEIAK50b/25IYKshdW0iIf7EMV3g2Gl7GgbNwxCxVxUjdp
    -----END PRIVATE KEY-----
  shop/tokens-all.yaml: |
    # Tokens of the control API, by their hashes. Made by "windrose keys token"
    admin:
      role: administer
      sha256: f29698189197f07836f74fe24d934344daf2966bde0673733146c4db571e3d34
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
      sha256: 18297987020c6189e07eda23fa0e2610d02908c3b853a4bafb094e6e1bce64fe
    pager:
      role: alert
      sites:
        - sin
      sha256: 35bd275644e7d0c94dc88383c80a77724fc9dc6312d344135648ab579caab947
    expiring:
      role: operate
      sha256: 16a4dc42475261b107e99a18bc0137acdece0132a3da3b52a5f53058291935dc
      expires: 2036-12-27T01:58:15Z
    expired:
      role: operate
      sha256: 58d70209a8c5d8a328129645c3493678cfdd0bdf3ee8c2da868b8bec8bd617c2
      expires: 2026-12-30T01:58:17Z
    left:
      role: operate
      sha256: c17d214d34ad674234006cfb813be9e57f3f7ac3a1695857bae41f2fedef9a29
    returned:
      role: operate
      sha256: 68238cd25127dd44bf5216282fa8e36bc5c443bbe643e7eed17b8671576ba568
    retired:
      role: read
      sha256: 9aa90b574bfd3b8e72ceada15ff303c19310674444412a472dec59ef4d1e3190
  shop/tokens-ns2.yaml: |
    # Tokens of the control API, by their hashes. Made by "windrose keys token"
    admin:
      role: administer
      sha256: f29698189197f07836f74fe24d934344daf2966bde0673733146c4db571e3d34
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
      sha256: 18297987020c6189e07eda23fa0e2610d02908c3b853a4bafb094e6e1bce64fe
    pager:
      role: alert
      sites:
        - sin
      sha256: 35bd275644e7d0c94dc88383c80a77724fc9dc6312d344135648ab579caab947
    expiring:
      role: operate
      sha256: 16a4dc42475261b107e99a18bc0137acdece0132a3da3b52a5f53058291935dc
      expires: 2036-12-27T01:58:15Z
    expired:
      role: operate
      sha256: 58d70209a8c5d8a328129645c3493678cfdd0bdf3ee8c2da868b8bec8bd617c2
      expires: 2026-12-30T01:58:17Z
    returned:
      role: operate
      sha256: 68238cd25127dd44bf5216282fa8e36bc5c443bbe643e7eed17b8671576ba568
    retired:
      role: read
      sha256: 9aa90b574bfd3b8e72ceada15ff303c19310674444412a472dec59ef4d1e3190
  shop/tokens.yaml: |
    # Tokens of the control API, by their hashes. Made by "windrose keys token"
    admin:
      role: administer
      sha256: f29698189197f07836f74fe24d934344daf2966bde0673733146c4db571e3d34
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
      sha256: 18297987020c6189e07eda23fa0e2610d02908c3b853a4bafb094e6e1bce64fe
    pager:
      role: alert
      sites:
        - sin
      sha256: 35bd275644e7d0c94dc88383c80a77724fc9dc6312d344135648ab579caab947
    expiring:
      role: operate
      sha256: 16a4dc42475261b107e99a18bc0137acdece0132a3da3b52a5f53058291935dc
      expires: 2036-12-27T01:58:15Z
    expired:
      role: operate
      sha256: 58d70209a8c5d8a328129645c3493678cfdd0bdf3ee8c2da868b8bec8bd617c2
      expires: 2026-12-30T01:58:17Z
    left:
      role: operate
      sha256: c17d214d34ad674234006cfb813be9e57f3f7ac3a1695857bae41f2fedef9a29
    retired:
      role: read
      sha256: 9aa90b574bfd3b8e72ceada15ff303c19310674444412a472dec59ef4d1e3190
  state-agent/agent.json: |
    0df3cbf115af808dde9939ae0d9c72bfb21abd3ef57bc4199e577bd97072a4e4
    {"format":1,"prober":{"seenUp":["127.0.0.1"],"control":[],"list":"f39afcc565288a5a","words":"AQ=="},"exchange":{"start":1798595854079.658,"entries":{"server:fra/ns1":"{\"format\":1,\"life\":1798595832612,\"beat\":28,\"start\":1798595832612.056,\"parts\":{\"overrides\":6,\"challenges\":2,\"pushes\":4,\"checks\":1,\"page\":1,\"detail\":3},\"more\":{\"revoked\":1,\"resolved\":1,\"listsa\":1,\"listsb\":1,\"listsc\":1,\"listsd\":1,\"listse\":1,\"listsf\":1,\"receivers\":1,\"readings\":1,\"incidents\":3},\"body\":{\"cut\":false,\"words\":{\"9af1d4411227a19c\":\"EA==\"},\"version\":\"0.4.0\",\"commit\":\"7faabb54cb80\",\"time\":1798595880000,\"revision\":\"8e61aabe6d02\",\"bareRevision\":\"0b80667299ee\",\"digest\":\"69098055697b\",\"digestAt\":1798595881178,\"sources\":\"\",\"lived\":38672,\"queries\":{\"answered\":0,\"lost\":0},\"load\":{\"fra\":{\"fixed\":0,\"own\":0,\"taken\":0,\"gone\":0},\"iad\":{\"fixed\":0,\"own\":0,\"taken\":0,\"gone\":0},\"sin\":{\"fixed\":0,\"own\":0,\"taken\":0,\"gone\":0}},\"shares\":{\"sites\":{\"fra\":{\"isUp\":true,\"mean\":{\"fixed\":0,\"own\":0,\"taken\":0,\"gone\":0,\"keeps\":1,\"takes\":1},\"reported\":{\"ageMs\":0,\"sent\":0,\"sentLong\":0,\"countedMs\":0,\"problem\":\"no load reported yet\"},\"most\":320000,\"keeps\":1,\"takes\":1},\"iad\":{\"isUp\":true,\"mean\":{\"fixed\":0,\"own\":0,\"taken\":0,\"gone\":0,\"keeps\":1,\"takes\":1},\"reported\":{\"ageMs\":0,\"sent\":0,\"sentLong\":0,\"countedMs\":0,\"problem\":\"no load reported yet\"},\"most\":320000,\"keeps\":1,\"takes\":1},\"sin\":{\"isUp\":true,\"mean\":{\"fixed\":0,\"own\":0,\"taken\":0,\"gone\":0,\"keeps\":1,\"takes\":1},\"reported\":{\"ageMs\":0,\"sent\":0,\"sentLong\":0,\"countedMs\":0,\"problem\":\"no load reported yet\"},\"most\":null,\"keeps\":1,\"takes\":1}},\"sought\":0},\"uptime\":49027,\"steady\":38672,\"places\":[\"fra\",\"sin\"]}}\nY0JITg6l+UNys807QiiHjOjsKksJrWF5OnCDF55wVpYql4cwCvGVBNXfUlW0n4kiWh3pkd9iZJ4S03fihMkvDw==","server:fra/ns1:checks":"{\"format\":1,\"life\":1798595832612,\"part\":1,\"body\":{\"list\":\"9af1d4411227a19c\",\"targets\":[{\"id\":\"1d91953b8aaf19d101fd6d00104f140a\",\"address\":\"198.51.100.70\",\"family\":\"ipv4\",\"check\":{\"type\":\"push\",\"name\":\"heartbeat\",\"intervalMs\":0,\"timeoutMs\":0,\"rise\":1,\"fall\":1,\"jitter\":0,\"ttlMs\":86400000}},{\"id\":\"34ba3bd678f7285c843a054e670d96c3\",\"address\":\"192.0.2.70\",\"family\":\"ipv4\",\"check\":{\"type\":\"push\",\"name\":\"heartbeat\",\"intervalMs\":0,\"timeoutMs\":0,\"rise\":1,\"fall\":1,\"jitter\":0,\"ttlMs\":86400000}},{\"id\":\"d84a94dc7dc4801ce743090fcca2c91b\",\"address\":\"127.0.0.1\",\"family\":\"ipv4\",\"check\":{\"type\":\"http\",\"name\":\"app\",\"intervalMs\":4000,\"timeoutMs\":3500,\"rise\":5,\"fall\":6,\"jitter\":0.1,\"downAfterMs\":20000,\"keepConnectionMs\":600000,\"port\":26414,\"method\":\"GET\",\"path\":\"/\",\"headers\":{},\"expectStatus\":[[200,299]],\"bodyLimit\":65536,\"ownTiming\":{\"fall\":3}},\"site\":\"iad\"}]}}\ngUgvLPpUdbWYjLRPfuXHq93WjIwaRN0PMipbi2svMDUEqDLKz2IZeji6EZPxjj1ujY1Lyvo9UbZgu76PiU6WAA=="}}}
  state-edited/history/2026-12-30.jsonl: |
    {"kind":"running","at":1798596130219,"since":1798596130219}
    {"kind":"configuration","at":1798596130220,"server":"fra/ns1","by":"start","revision":"d089a7699aed","changes":[],"error":null}
    {"kind":"served","at":1798596130220,"revision":"d089a7699aed"}
    {"kind":"shares","at":1798596140227,"shares":[]}
    {"kind":"configuration","at":1798596150125,"server":"fra/ns1","by":"root","revision":"9b7eec870c5a","reason":"edited","changes":["file shop.zone changed"],"error":null}
    {"kind":"served","at":1798596150125,"revision":"9b7eec870c5a"}
    {"kind":"running","at":1798596150849,"since":1798596130219}
  state-edited/history/configurations/9b7eec870c5a.gz: |-
    [["{{folder}}/split/edited.yaml",251],["{{folder}}/split/gslb.yaml",379],["{{folder}}/split/edited.yaml*revision",534]]
    include: gslb.yaml
    listen: ["127.0.0.1:26411"]
    state_dir: ../state-edited
    revisions: on
    health: { vantage: fra, name: ns1, control: [] }
    control: { listen: "127.0.0.1:26412" }
    server: { udp_threads: 1, stop_delay: 0s, resolvers: ["127.0.0.1:26419"] }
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
    listen: ["127.0.0.1:26411"]
    state_dir: ../state-edited
    revisions: on
    health: { vantage: fra, name: ns1, control: [] }
    control: { listen: "127.0.0.1:26412" }
    server: { udp_threads: 1, stop_delay: 0s, resolvers: ["127.0.0.1:26419"] }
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
    {"format":1,"files":{"windrose.yaml":"include: gslb.yaml\nlisten: [\"127.0.0.1:26411\"]\nstate_dir: ../state-edited\nrevisions: on\nhealth: { vantage: fra, name: ns1, control: [] }\ncontrol: { listen: \"127.0.0.1:26412\" }\nserver: { udp_threads: 1, stop_delay: 0s, resolvers: [\"127.0.0.1:26419\"] }\n","{{folder}}/split/gslb.yaml":"geo: { databases: [../test.mmdb] }\nhealth: { ramp: 4m, vantages: { fra: {} } }\nserver: { edns_payload: 1400 }\nsites: { fra: { country: DE }, iad: { country: US } }\nservices: { web: { policy: failover, pools: { fra: [192.0.2.10], iad: [198.51.100.10] } } }\nzones: { shop.example: { records: shop.zone, steer: { www: web } } }\nguarantees: [{ service: web, served_by: [fra, iad] }]\n","{{folder}}/split/shop.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\nnote TXT \"own file\"\n"},"generation":0,"hides":"b36939992740"}
  state-edited/revision.json: |
    febb8b61c4fed55a6e338e54b7c21a3b796e62c68574bfdac9191ea9c474360c
    {"format":1,"files":{"windrose.yaml":"geo: { databases: [../test.mmdb] }\nhealth: { ramp: 4m, vantages: { fra: {} } }\nserver: { edns_payload: 1400 }\nsites: { fra: { country: DE }, iad: { country: US } }\nservices: { web: { policy: failover, pools: { fra: [192.0.2.10], iad: [198.51.100.10] } } }\nzones: { shop.example: { records: shop.zone, steer: { www: web } } }\nguarantees: [{ service: web, served_by: [fra, iad] }]\n","shop.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\nnote TXT \"first revision\"\n"}}
  state-edited/rollouts.json: |
    {{checksum}}
    {"format":1,"ledger":[{"kind":"apply","author":"root","reason":"edited","plan":"Plan: no clients move between sites.\n~ note.shop.example. TXT 3600 \"own file\" -> 3600 \"first revision\"\n~ file shop.zone changed","origin":"vm:{{folder}}/split/gslb.yaml","content":"1c5011c2665ac8a2d2e1f4316b0ae857f4794689944be771e6cd366f7e1c1c8a","id":"655f6e9761","first":"fra/ns1","at":1798596149218,"parent":null,"knew":[],"forgot":0,"generation":1,"agreed":["fra/ns1"],"doneAt":1798596150146}]}
  state-edited/rollouts/1c5011c2665ac8a2d2e1f4316b0ae857f4794689944be771e6cd366f7e1c1c8a.json.gz: '{"files":{"shop.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\nnote TXT \"first revision\"\n","windrose.yaml":"geo: { databases: [../test.mmdb] }\nhealth: { ramp: 4m, vantages: { fra: {} } }\nserver: { edns_payload: 1400 }\nsites: { fra: { country: DE }, iad: { country: US } }\nservices: { web: { policy: failover, pools: { fra: [192.0.2.10], iad: [198.51.100.10] } } }\nzones: { shop.example: { records: shop.zone, steer: { www: web } } }\nguarantees: [{ service: web, served_by: [fra, iad] }]\n"}}'
  state-edited/state.json: |
    76e5411ce1f3a51c70473ca4ab4eeca14d3eb23dba9e9f0787c0d50794c65b91
    {"format":1,"verdicts":{"":{"web/fra/192.0.2.10":[1,20959,0,604800000,0,0],"web/iad/198.51.100.10":[1,20959,0,604800000,0,0]}},"newcomers":{},"pools":{},"absent":[],"overrides":{"made":[],"cleared":[]},"challenges":{"made":[],"cleared":[]},"revoked":{"made":[],"cleared":[]},"resolved":{"made":[],"cleared":[]},"pushes":{},"shares":{"sites":{},"sought":0},"exchange":{"start":1798596124241.648,"entries":{}}}
  state-edited/token: |
    kMzpj5hMKUnewZ6XcgznpcNA0QQ9vWemR_Su0QEghSY
  state-edited/tracked-incidents.json: |
    a8285a425898774591fe533feb210111cbaea6c7dbc768f2816c2c63a1f15ea9
    {"format":1,"ids":[]}
  state-firm-ns1/access.json: |
    {{checksum}}
    {"format":1,"tokens":{"file":"{{folder}}/firm/tokens.yaml","names":{"baa0448afd35afd81536ad470a8ee993bbc6420ed3d654fa4fcd61fdb2cd1ed9":"cart-ci","6b856523a0961a0daf178fc7195ba47e33235c55d315cbc8f4d245342034959e":"local","afb0b624dc302df8cc5917930348dc368b86c522e4ae742af684880248e05967":"platform"},"revocations":{}},"signOuts":{}}
  state-firm-ns1/history/2026-12-30.jsonl: |
    {"kind":"running","at":1798596167079,"since":1798596167079}
    {"kind":"configuration","at":1798596167107,"server":"fra/ns1","by":"start","revision":"dd4c20a86fa2","changes":[],"error":null}
    {"kind":"served","at":1798596167107,"revision":"dd4c20a86fa2"}
    {"kind":"transition","endpoint":"wiki/sin/203.0.113.60","from":"unknown","to":"up","at":1798596168594,"reason":"pushed ok","sequence":1798596168594}
    {"kind":"transition","endpoint":"wiki/iad/198.51.100.60","from":"unknown","to":"up","at":1798596168641,"reason":"pushed ok","sequence":1798596168641}
    {"kind":"shares","at":1798596177108,"shares":[]}
    {"kind":"configuration","at":1798596185260,"server":"fra/ns1","by":"root","revision":"a1823c603166","reason":"first","team":"cart","changes":["services.cart added","zones[\"firm.example\"].steer.cart is cart, was not set"],"error":null}
    {"kind":"served","at":1798596185260,"revision":"a1823c603166"}
    {"kind":"transition","endpoint":"cart/fra/192.0.2.30","from":"unknown","to":"up","at":1798596185558,"reason":"pushed ok","sequence":1798596185558}
    {"kind":"transition","endpoint":"cart/iad/198.51.100.30","from":"unknown","to":"up","at":1798596185629,"reason":"pushed ok","sequence":1798596185629}
    {"kind":"configuration","at":1798596198319,"server":"fra/ns1","by":"root","revision":"1b8b02706d14","reason":"second","team":"cart","changes":[],"error":null}
    {"kind":"served","at":1798596198319,"revision":"1b8b02706d14"}
    {"kind":"transition","endpoint":"wiki/sin/203.0.113.60","from":"up","to":"down","at":1798596199501,"reason":"flood","sequence":1798596199501}
    {"kind":"transition","endpoint":"cart/fra/192.0.2.30","from":"up","to":"down","at":1798596199675,"reason":"fire","sequence":1798596199675}
    {"kind":"told","at":1798596203618,"told":{"12178310/fra":{"status":"down","at":1798596203564,"harms":"jXcG6Q2L drEJjhlj","update":0,"isOwn":true,"services":1,"id":"fra-20261230T020320Z"}}}
    {"kind":"transition","endpoint":"wiki/sin/203.0.113.60","from":"down","to":"up","at":1798596203732,"reason":"pushed ok","sequence":1798596203732}
    {"kind":"override","at":1798596198964,"override":{"id":"313bb02551","target":{"kind":"pool","service":"cart","site":"iad"},"action":"drain","percent":10,"reason":"deploy","author":"cart-ci (team cart)","createdAt":1798596198964}}
    {"kind":"running","at":1798596204383,"since":1798596167079}
  state-firm-ns1/history/configurations/1b8b02706d14.gz: |-
    [["{{folder}}/firm/ns1.yaml",776],["{{folder}}/firm/gslb.yaml",670],["{{folder}}/firm/ns1.yaml*revision",1387]]
    include: gslb.yaml
    listen: ["127.0.0.1:26411"]
    state_dir: ../state-firm-ns1
    revisions: on
    health:
      stores: ["redis://127.0.0.1:26410"]
      namespace: firm
      vantage: fra
      name: ns1
      control: []
      keys: keys/fleet.yaml
      signing_key: keys/server-fra-ns1.pem
    control:
      listen: "127.0.0.1:26412"
      tokens: tokens.yaml
      proxy:
        addresses: [203.0.113.80]
        header: X-User
        groups_header: X-Groups
        groups: { sre: { role: operate }, cart: { team: cart } }
        users: { root: { role: administer }, robot: { team: cart } }
    notify: [{ command: /bin/true, team: cart }, { command: /bin/false, services: [wiki] }]
    server:
      udp_threads: 1
      stop_delay: 0s
      resolvers: ["127.0.0.1:26419"]
      check_ds: 5m
      proxy_protocol: { listen: ["127.0.0.1:26417"], from: [127.0.0.1] }
    geo: { databases: [../test.mmdb] }
    sites: { fra: { country: DE }, iad: { country: US }, sin: { country: SG } }
    checks: { heartbeat: { type: push, ttl: 1d } }
    services:
      wiki: { policy: failover, ttl: 1s, checks: [heartbeat], pools: { sin: [203.0.113.60], iad: [198.51.100.60] } }
      app: { policy: all, ttl: 1s, pools: { fra: [] } }
    zones:
      firm.example:
        records: firm.zone
        steer: { wiki: wiki }
        templates: { "*.apps": app }
        updates: [{ tsig: fra.key, site: fra, templates: ["*.apps"], networks: [192.0.2.0/24] }]
    teams:
      cart:
        names: [cart.firm.example, "*.cart.firm.example"]
        networks: [192.0.2.0/24, 198.51.100.0/24]
        checks: [heartbeat]
    {"files":{"windrose.yaml":"geo: { databases: [../test.mmdb] }\nsites: { fra: { country: DE }, iad: { country: US }, sin: { country: SG } }\nchecks: { heartbeat: { type: push, ttl: 1d } }\nservices:\n  wiki: { policy: failover, ttl: 1s, checks: [heartbeat], pools: { sin: [203.0.113.60], iad: [198.51.100.60] } }\n  app: { policy: all, ttl: 1s, pools: { fra: [] } }\nzones:\n  firm.example:\n    records: firm.zone\n    steer: { wiki: wiki }\n    templates: { \"*.apps\": app }\n    updates: [{ tsig: fra.key, site: fra, templates: [\"*.apps\"], networks: [192.0.2.0/24] }]\nteams:\n  cart:\n    names: [cart.firm.example, \"*.cart.firm.example\"]\n    networks: [192.0.2.0/24, 198.51.100.0/24]\n    checks: [heartbeat]\n","firm.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\n"},"teams":{"cart":{"files":{"team.yaml":"services:\n  cart: { policy: failover, ttl: 1s, checks: [heartbeat], pools: { fra: [192.0.2.30], iad: [198.51.100.30] } }\nzones: { firm.example: { steer: { cart: cart }, records: cart.zone } }\n","cart.zone":"note.cart 300 TXT \"second of the team\"\n"},"previous":{"team.yaml":"services:\n  cart: { policy: failover, ttl: 1s, checks: [heartbeat], pools: { fra: [192.0.2.30], iad: [198.51.100.30] } }\nzones: { firm.example: { steer: { cart: cart }, records: cart.zone } }\n","cart.zone":"note.cart 300 TXT \"first of the team\"\n"}}}}
  state-firm-ns1/history/configurations/a1823c603166.gz: |-
    [["{{folder}}/firm/ns1.yaml",776],["{{folder}}/firm/gslb.yaml",670],["{{folder}}/firm/ns1.yaml*revision",1121]]
    include: gslb.yaml
    listen: ["127.0.0.1:26411"]
    state_dir: ../state-firm-ns1
    revisions: on
    health:
      stores: ["redis://127.0.0.1:26410"]
      namespace: firm
      vantage: fra
      name: ns1
      control: []
      keys: keys/fleet.yaml
      signing_key: keys/server-fra-ns1.pem
    control:
      listen: "127.0.0.1:26412"
      tokens: tokens.yaml
      proxy:
        addresses: [203.0.113.80]
        header: X-User
        groups_header: X-Groups
        groups: { sre: { role: operate }, cart: { team: cart } }
        users: { root: { role: administer }, robot: { team: cart } }
    notify: [{ command: /bin/true, team: cart }, { command: /bin/false, services: [wiki] }]
    server:
      udp_threads: 1
      stop_delay: 0s
      resolvers: ["127.0.0.1:26419"]
      check_ds: 5m
      proxy_protocol: { listen: ["127.0.0.1:26417"], from: [127.0.0.1] }
    geo: { databases: [../test.mmdb] }
    sites: { fra: { country: DE }, iad: { country: US }, sin: { country: SG } }
    checks: { heartbeat: { type: push, ttl: 1d } }
    services:
      wiki: { policy: failover, ttl: 1s, checks: [heartbeat], pools: { sin: [203.0.113.60], iad: [198.51.100.60] } }
      app: { policy: all, ttl: 1s, pools: { fra: [] } }
    zones:
      firm.example:
        records: firm.zone
        steer: { wiki: wiki }
        templates: { "*.apps": app }
        updates: [{ tsig: fra.key, site: fra, templates: ["*.apps"], networks: [192.0.2.0/24] }]
    teams:
      cart:
        names: [cart.firm.example, "*.cart.firm.example"]
        networks: [192.0.2.0/24, 198.51.100.0/24]
        checks: [heartbeat]
    {"files":{"windrose.yaml":"geo: { databases: [../test.mmdb] }\nsites: { fra: { country: DE }, iad: { country: US }, sin: { country: SG } }\nchecks: { heartbeat: { type: push, ttl: 1d } }\nservices:\n  wiki: { policy: failover, ttl: 1s, checks: [heartbeat], pools: { sin: [203.0.113.60], iad: [198.51.100.60] } }\n  app: { policy: all, ttl: 1s, pools: { fra: [] } }\nzones:\n  firm.example:\n    records: firm.zone\n    steer: { wiki: wiki }\n    templates: { \"*.apps\": app }\n    updates: [{ tsig: fra.key, site: fra, templates: [\"*.apps\"], networks: [192.0.2.0/24] }]\nteams:\n  cart:\n    names: [cart.firm.example, \"*.cart.firm.example\"]\n    networks: [192.0.2.0/24, 198.51.100.0/24]\n    checks: [heartbeat]\n","firm.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\n"},"teams":{"cart":{"files":{"team.yaml":"services:\n  cart: { policy: failover, ttl: 1s, checks: [heartbeat], pools: { fra: [192.0.2.30], iad: [198.51.100.30] } }\nzones: { firm.example: { steer: { cart: cart }, records: cart.zone } }\n","cart.zone":"note.cart 300 TXT \"first of the team\"\n"},"previous":{}}}}
  state-firm-ns1/history/configurations/dd4c20a86fa2.gz: |
    [["{{folder}}/firm/ns1.yaml",776],["{{folder}}/firm/gslb.yaml",670],["{{folder}}/firm/firm.zone",70]]
    include: gslb.yaml
    listen: ["127.0.0.1:26411"]
    state_dir: ../state-firm-ns1
    revisions: on
    health:
      stores: ["redis://127.0.0.1:26410"]
      namespace: firm
      vantage: fra
      name: ns1
      control: []
      keys: keys/fleet.yaml
      signing_key: keys/server-fra-ns1.pem
    control:
      listen: "127.0.0.1:26412"
      tokens: tokens.yaml
      proxy:
        addresses: [203.0.113.80]
        header: X-User
        groups_header: X-Groups
        groups: { sre: { role: operate }, cart: { team: cart } }
        users: { root: { role: administer }, robot: { team: cart } }
    notify: [{ command: /bin/true, team: cart }, { command: /bin/false, services: [wiki] }]
    server:
      udp_threads: 1
      stop_delay: 0s
      resolvers: ["127.0.0.1:26419"]
      check_ds: 5m
      proxy_protocol: { listen: ["127.0.0.1:26417"], from: [127.0.0.1] }
    geo: { databases: [../test.mmdb] }
    sites: { fra: { country: DE }, iad: { country: US }, sin: { country: SG } }
    checks: { heartbeat: { type: push, ttl: 1d } }
    services:
      wiki: { policy: failover, ttl: 1s, checks: [heartbeat], pools: { sin: [203.0.113.60], iad: [198.51.100.60] } }
      app: { policy: all, ttl: 1s, pools: { fra: [] } }
    zones:
      firm.example:
        records: firm.zone
        steer: { wiki: wiki }
        templates: { "*.apps": app }
        updates: [{ tsig: fra.key, site: fra, templates: ["*.apps"], networks: [192.0.2.0/24] }]
    teams:
      cart:
        names: [cart.firm.example, "*.cart.firm.example"]
        networks: [192.0.2.0/24, 198.51.100.0/24]
        checks: [heartbeat]
    $TTL 1h
    @ SOA ns1 hostmaster 1 1h 15m 1w 30s
    @ NS ns1
    ns1 A 127.0.0.1
  state-firm-ns1/history/sources/2026-12-30.jsonl: |
    {"kind":"source","at":1798596198852,"service":"made.apps.firm.example","site":"fra","source":"update:fra","by":"update:fra","added":["192.0.2.77"],"removed":[],"reweighted":[]}
  state-firm-ns1/incidents/6b9eff5db3ffe0e18d779e4a.json: '{"format":1,"server":"fra/ns1","savedAt":1798596203769,"incident":{"id":"sin-20261230T020319Z","site":"sin","reason":"flood","firstFailureAt":1798596199479,"downAt":1798596199503,"worseAt":1798596199503,"cachesExpireAt":1798596200503,"watchingSince":1798596167109,"services":[{"service":"wiki","moved":[{"to":"iad","share":1}],"outages":[{"seenAt":1798596199503,"began":{"earliest":null,"latest":1798596199479},"reason":"flood","isPartial":false,"isDown":true,"reach":0,"ttlMs":1000,"leftAt":1798596199503,"ended":{"earliest":1798596199479,"latest":1798596203750}}],"unserved":[],"periodsLeftOut":0,"weighted":{"by":"population","units":507191754,"moved":[{"to":"iad","share":1}]}}],"servers":[{"server":"fra/ns1","answersChangedAt":1798596199503}],"full":[],"upAt":1798596203750,"isRemoved":false},"fleet":[],"seenFrom":[],"isClockWrong":false,"traffic":[{"service":"wiki","answers":0,"moved":{"by":"population","units":507191754,"moved":[{"to":"iad","share":1}]}}],"actions":[{"at":1798596185260,"by":"root","text":"configuration a1823c603166 loaded; first; services.cart added; zones[\"firm.example\"].steer.cart is cart, was not set"},{"at":1798596198319,"by":"root","text":"configuration 1b8b02706d14 loaded; second"},{"at":1798596198964,"by":"cart-ci (team cart)","text":"10 % drain of cart/iad made: deploy"}],"pages":[{"at":1798596203296,"receiver":"/bin/false","status":"down","text":"Status unknown: no health check reaches any endpoint. New: site sin is down for wiki: flood; 100 % of the clients (by population) of wiki go to iad.","error":"exit code 1"}]}'
  state-firm-ns1/incidents/badc0f71db6554661fcd8bfd.json: '{"format":1,"server":"fra/ns1","savedAt":1798596204368,"incident":{"id":"fra-20261230T020320Z","site":"fra","reason":"fire","firstFailureAt":1798596199674,"downAt":1798596200545,"worseAt":1798596200545,"cachesExpireAt":1798596201545,"watchingSince":1798596167109,"services":[{"service":"cart","moved":[{"to":"iad","share":1}],"outages":[{"seenAt":1798596200545,"began":{"earliest":null,"latest":1798596199674},"reason":"fire","isPartial":false,"isDown":true,"reach":0,"ttlMs":1000,"leftAt":1798596200545}],"unserved":[],"periodsLeftOut":0,"weighted":{"by":"population","units":507191754,"moved":[{"to":"iad","share":1}]}}],"servers":[{"server":"fra/ns1","answersChangedAt":1798596200545}],"full":[],"isRemoved":false},"fleet":[],"seenFrom":[],"isClockWrong":false,"traffic":[{"service":"cart","answers":0}],"actions":[{"at":1798596185260,"by":"root","text":"configuration a1823c603166 loaded; first; services.cart added; zones[\"firm.example\"].steer.cart is cart, was not set"},{"at":1798596198319,"by":"root","text":"configuration 1b8b02706d14 loaded; second"},{"at":1798596198964,"by":"cart-ci (team cart)","text":"10 % drain of cart/iad made: deploy"}],"pages":[{"at":1798596203564,"receiver":"/bin/true","status":"down","text":"Status unknown: no health check reaches any endpoint. New: site fra is down for cart: fire; 100 % of the clients (by population) of cart go to iad.","error":null}]}'
  state-firm-ns1/instructions.json: |
    325a2136677cdac6e368b6fa6a06dedadec414938d7ff9cdc77811034ba58dbd
    {"format":1,"partial":[{"id":"313bb02551","target":{"kind":"pool","service":"cart","site":"iad"},"action":"drain","percent":10,"reason":"deploy","author":"cart-ci (team cart)","createdAt":1798596198964}],"revoked":{"made":[],"cleared":[]}}
  state-firm-ns1/migrated.json: |
    8ae3d954f0baf1e44be519f6004bc4e3693990028512a493ebb310c4400b6dec
    {"format":1,"done":["redis://127.0.0.1:26410 firm"]}
  state-firm-ns1/own-file: |
    {{folder}}/firm/ns1.yaml
  state-firm-ns1/own-settings.json: |
    {{checksum}}
    {"format":1,"files":{"windrose.yaml":"include: gslb.yaml\nlisten: [\"127.0.0.1:26411\"]\nstate_dir: ../state-firm-ns1\nrevisions: on\nhealth:\n  stores: [\"redis://127.0.0.1:26410\"]\n  namespace: firm\n  vantage: fra\n  name: ns1\n  control: []\n  keys: keys/fleet.yaml\n  signing_key: keys/server-fra-ns1.pem\ncontrol:\n  listen: \"127.0.0.1:26412\"\n  tokens: tokens.yaml\n  proxy:\n    addresses: [203.0.113.80]\n    header: X-User\n    groups_header: X-Groups\n    groups: { sre: { role: operate }, cart: { team: cart } }\n    users: { root: { role: administer }, robot: { team: cart } }\nnotify: [{ command: /bin/true, team: cart }, { command: /bin/false, services: [wiki] }]\nserver:\n  udp_threads: 1\n  stop_delay: 0s\n  resolvers: [\"127.0.0.1:26419\"]\n  check_ds: 5m\n  proxy_protocol: { listen: [\"127.0.0.1:26417\"], from: [127.0.0.1] }\n","{{folder}}/firm/gslb.yaml":"geo: { databases: [../test.mmdb] }\nsites: { fra: { country: DE }, iad: { country: US }, sin: { country: SG } }\nchecks: { heartbeat: { type: push, ttl: 1d } }\nservices:\n  wiki: { policy: failover, ttl: 1s, checks: [heartbeat], pools: { sin: [203.0.113.60], iad: [198.51.100.60] } }\n  app: { policy: all, ttl: 1s, pools: { fra: [] } }\nzones:\n  firm.example:\n    records: firm.zone\n    steer: { wiki: wiki }\n    templates: { \"*.apps\": app }\n    updates: [{ tsig: fra.key, site: fra, templates: [\"*.apps\"], networks: [192.0.2.0/24] }]\nteams:\n  cart:\n    names: [cart.firm.example, \"*.cart.firm.example\"]\n    networks: [192.0.2.0/24, 198.51.100.0/24]\n    checks: [heartbeat]\n","{{folder}}/firm/firm.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\n"},"generation":0,"hides":"244f208cd771"}
  state-firm-ns1/receivers.json: |
    a32358eecbfd87a001e254ff3d5099f4606cfb7fd838ae124c026bd552d940a3
    {"format":1,"refusals":{"21cd1860":"the last notification failed: exit code 1"}}
  state-firm-ns1/revision.json: |
    263d72a89cedf90205b06d124c1b124c7cb8f7211fccf6827bb9f4addb9430d8
    {"format":1,"files":{"windrose.yaml":"geo: { databases: [../test.mmdb] }\nsites: { fra: { country: DE }, iad: { country: US }, sin: { country: SG } }\nchecks: { heartbeat: { type: push, ttl: 1d } }\nservices:\n  wiki: { policy: failover, ttl: 1s, checks: [heartbeat], pools: { sin: [203.0.113.60], iad: [198.51.100.60] } }\n  app: { policy: all, ttl: 1s, pools: { fra: [] } }\nzones:\n  firm.example:\n    records: firm.zone\n    steer: { wiki: wiki }\n    templates: { \"*.apps\": app }\n    updates: [{ tsig: fra.key, site: fra, templates: [\"*.apps\"], networks: [192.0.2.0/24] }]\nteams:\n  cart:\n    names: [cart.firm.example, \"*.cart.firm.example\"]\n    networks: [192.0.2.0/24, 198.51.100.0/24]\n    checks: [heartbeat]\n","firm.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\n"},"teams":{"cart":{"files":{"team.yaml":"services:\n  cart: { policy: failover, ttl: 1s, checks: [heartbeat], pools: { fra: [192.0.2.30], iad: [198.51.100.30] } }\nzones: { firm.example: { steer: { cart: cart }, records: cart.zone } }\n","cart.zone":"note.cart 300 TXT \"second of the team\"\n"},"previous":{"team.yaml":"services:\n  cart: { policy: failover, ttl: 1s, checks: [heartbeat], pools: { fra: [192.0.2.30], iad: [198.51.100.30] } }\nzones: { firm.example: { steer: { cart: cart }, records: cart.zone } }\n","cart.zone":"note.cart 300 TXT \"first of the team\"\n"}}}}
  state-firm-ns1/rollouts.json: |
    {{checksum}}
    {"format":1,"ledger":[{"plan":"Plan: no clients move between sites.\n~ note.cart.firm.example. TXT 300 \"first of the team\" -> 300 \"second of the team\"","origin":"vm:{{folder}}/cart/cart.yaml","reason":"second","kind":"apply","author":"root","team":"cart","previous":"0ee51a2cde","heads":{},"ownContent":"c3bb0a5d31623a9cfc75cb4f9e0a92a500679555f5ddabe14a5ca840c2ec610d","content":"2bea00d0cbd55a71fa9cfe18fa5ca48d420c8762afa5daae7cfce91adbcf2dd4","id":"8cc0c2eb55","first":"fra/ns1","at":1798596198240,"parent":"0ee51a2cde","knew":["0ee51a2cde"],"forgot":0,"generation":2,"agreed":["fra/ns1"],"doneAt":1798596198321},{"plan":"Plan: 1 check not run in full; no clients are known to move between sites.\n+ cart.firm.example. is steered by cart\n+ note.cart.firm.example. TXT 300 \"first of the team\"\n? check heartbeat, 2 targets: 2 not run (a push check is not probed)\n+ services.cart added\n~ zones[\"firm.example\"].steer.cart is cart, was not set","origin":"vm:{{folder}}/cart/cart.yaml","allowUnserved":true,"reason":"first","kind":"apply","author":"root","team":"cart","previous":null,"heads":{},"ownContent":"45af6501b7a254d713877671d4cfc918e34b1e413a17d807e97ce258e22ccdb4","content":"dcf2e15be78ecd05a2a22b037b7b76ab835da928a4f77f515ed79c1ad105b6ef","id":"0ee51a2cde","first":"fra/ns1","at":1798596184591,"parent":null,"knew":[],"forgot":0,"generation":1,"agreed":["fra/ns1"],"doneAt":1798596185283}]}
  state-firm-ns1/rollouts/2bea00d0cbd55a71fa9cfe18fa5ca48d420c8762afa5daae7cfce91adbcf2dd4.json.gz: '{"files":{"firm.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\n","windrose.yaml":"geo: { databases: [../test.mmdb] }\nsites: { fra: { country: DE }, iad: { country: US }, sin: { country: SG } }\nchecks: { heartbeat: { type: push, ttl: 1d } }\nservices:\n  wiki: { policy: failover, ttl: 1s, checks: [heartbeat], pools: { sin: [203.0.113.60], iad: [198.51.100.60] } }\n  app: { policy: all, ttl: 1s, pools: { fra: [] } }\nzones:\n  firm.example:\n    records: firm.zone\n    steer: { wiki: wiki }\n    templates: { \"*.apps\": app }\n    updates: [{ tsig: fra.key, site: fra, templates: [\"*.apps\"], networks: [192.0.2.0/24] }]\nteams:\n  cart:\n    names: [cart.firm.example, \"*.cart.firm.example\"]\n    networks: [192.0.2.0/24, 198.51.100.0/24]\n    checks: [heartbeat]\n"},"teams":{"cart":{"files":{"cart.zone":"note.cart 300 TXT \"second of the team\"\n","team.yaml":"services:\n  cart: { policy: failover, ttl: 1s, checks: [heartbeat], pools: { fra: [192.0.2.30], iad: [198.51.100.30] } }\nzones: { firm.example: { steer: { cart: cart }, records: cart.zone } }\n"},"previous":{"cart.zone":"note.cart 300 TXT \"first of the team\"\n","team.yaml":"services:\n  cart: { policy: failover, ttl: 1s, checks: [heartbeat], pools: { fra: [192.0.2.30], iad: [198.51.100.30] } }\nzones: { firm.example: { steer: { cart: cart }, records: cart.zone } }\n"}}}}'
  state-firm-ns1/rollouts/dcf2e15be78ecd05a2a22b037b7b76ab835da928a4f77f515ed79c1ad105b6ef.json.gz: '{"files":{"firm.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\n","windrose.yaml":"geo: { databases: [../test.mmdb] }\nsites: { fra: { country: DE }, iad: { country: US }, sin: { country: SG } }\nchecks: { heartbeat: { type: push, ttl: 1d } }\nservices:\n  wiki: { policy: failover, ttl: 1s, checks: [heartbeat], pools: { sin: [203.0.113.60], iad: [198.51.100.60] } }\n  app: { policy: all, ttl: 1s, pools: { fra: [] } }\nzones:\n  firm.example:\n    records: firm.zone\n    steer: { wiki: wiki }\n    templates: { \"*.apps\": app }\n    updates: [{ tsig: fra.key, site: fra, templates: [\"*.apps\"], networks: [192.0.2.0/24] }]\nteams:\n  cart:\n    names: [cart.firm.example, \"*.cart.firm.example\"]\n    networks: [192.0.2.0/24, 198.51.100.0/24]\n    checks: [heartbeat]\n"},"teams":{"cart":{"files":{"cart.zone":"note.cart 300 TXT \"first of the team\"\n","team.yaml":"services:\n  cart: { policy: failover, ttl: 1s, checks: [heartbeat], pools: { fra: [192.0.2.30], iad: [198.51.100.30] } }\nzones: { firm.example: { steer: { cart: cart }, records: cart.zone } }\n"},"previous":{}}}}'
  state-firm-ns1/sources.jsonl: |
    {"savedAt":1798596198906,"silentMs":13,"horizon":{"marks":{},"latest":{"fra/ns1":1798596198799}}}
    {"service":"made.apps.firm.example","site":"fra","source":"update:fra","endpoints":[{"address":"192.0.2.77","ttl":60}],"since":[1798596198799],"at":1798596198799,"writtenAt":1798596198795,"server":"fra/ns1","author":"update:fra","edits":{"at":{"192.0.2.77":1798596198799},"others":[0,0]},"own":{"seenAt":1798596198800}}
  state-firm-ns1/state.json: |
    80dcc3634de46cc73de53936e7aabe3334646f45d60c04bddc0e437d7ebddf4e
    {"format":1,"verdicts":{"":{"wiki/sin/203.0.113.60":[1,660,1,4912,0,0],"wiki/iad/198.51.100.60":[1,35751,0,604800000,0,0],"cart/fra/192.0.2.30":[2,4717,1,4717,0,0],"cart/iad/198.51.100.30":[1,18763,0,604800000,0,0],"made.apps.firm.example/fra/192.0.2.77":[1,5073,0,604800000,0,0]}},"newcomers":{},"pools":{"wiki/sin":{"ipv4":[1,660,1,4912,0,0]},"cart/fra":{"ipv4":[2,4717,1,4717,0,0]}},"absent":[],"overrides":{"made":[],"cleared":[],"partial":[{"id":"313bb02551","target":{"kind":"pool","service":"cart","site":"iad"},"action":"drain","percent":10,"reason":"deploy","author":"cart-ci (team cart)","createdAt":1798596198964}]},"challenges":{"made":[],"cleared":[]},"revoked":{"made":[],"cleared":[]},"resolved":{"made":[],"cleared":[]},"pushes":{"3e3eb96ff777e3567907a83c84323c30":["ok","",677,1798596203714,"fra/ns1"],"54efcfd2ca0b8ee854f6829ba7a12ea9":["critical","fire",4732,1798596199659,"fra/ns1"],"652035ee6a7ce94265ad24a3bd00c5ad":["ok","",18777,1798596185614,"fra/ns1"],"863cbb4eb227bf57f36eb617eaf9f689":["ok","",35751,1798596168640,"fra/ns1"]},"shares":{"sites":{},"sought":0},"exchange":{"start":1798596159470.869,"entries":{}}}
  state-firm-ns1/token: |
    Q7BTAYEqnsLXUr7CkjBfpySsdkaqPLd8q2BMhimHrks
  state-firm-ns1/tracked-incidents.json: |
    8380a181333928b0f768bbe63f8247726d7052bce99f3ceb624ec4c86a90fb0b
    {"format":1,"ids":["fra-20261230T020320Z","sin-20261230T020319Z"]}
  state-ns1/access.json: |
    {{checksum}}
    {"format":1,"tokens":{"file":"{{folder}}/shop/tokens.yaml","names":{"f29698189197f07836f74fe24d934344daf2966bde0673733146c4db571e3d34":"admin","18297987020c6189e07eda23fa0e2610d02908c3b853a4bafb094e6e1bce64fe":"asg","35bd275644e7d0c94dc88383c80a77724fc9dc6312d344135648ab579caab947":"pager","16a4dc42475261b107e99a18bc0137acdece0132a3da3b52a5f53058291935dc":"expiring","58d70209a8c5d8a328129645c3493678cfdd0bdf3ee8c2da868b8bec8bd617c2":"expired","c17d214d34ad674234006cfb813be9e57f3f7ac3a1695857bae41f2fedef9a29":"left","9aa90b574bfd3b8e72ceada15ff303c19310674444412a472dec59ef4d1e3190":"retired"},"revocations":{"68238cd25127dd44bf5216282fa8e36bc5c443bbe643e7eed17b8671576ba568":"0116bc43234e9e83"}},"signOuts":{"16a4dc42475261b107e99a18bc0137acdece0132a3da3b52a5f53058291935dc":[1798639307896]}}
  state-ns1/aliases.json: |
    6eaf5c13061e960c28fe910aba8531a6d4399697be28d420248c20394f5e210a
    {"format":1,"aliases":[{"key":"\u0004edge\u0003cdn\u0007example\u0000","addresses":["192.0.2.61","192.0.2.62"],"ttl":3600,"resolvedAt":1798595918598}]}
  state-ns1/history/2026-12-30.jsonl: |
    {"kind":"running","at":1798595918008,"since":1798595918008}
    {"kind":"configuration","at":1798595918009,"server":"fra/ns1","by":"start","revision":"0eb579774fd5","changes":[],"error":null}
    {"kind":"served","at":1798595918009,"revision":"0eb579774fd5"}
    {"kind":"shares","at":1798595928022,"shares":[]}
    {"kind":"configuration","at":1798595946150,"server":"fra/ns1","by":"root","revision":"f270641b000b","reason":"first","changes":["guarantees added","file names.txt changed","file shop.zone changed"],"error":null}
    {"kind":"served","at":1798595946150,"revision":"f270641b000b"}
    {"kind":"problem","at":1798595958038,"action":"began","problem":"guarantee_unproven","level":"warn","subject":"guarantees[0]","message":"guarantees[0] is not proven: service near: near/fra/192.0.2.40 has no check, so it would stay in the answers when its site is down"}
    {"kind":"configuration","at":1798595968045,"server":"iad/ns2","by":"","revision":"f270641b000b","changes":[],"error":null}
    {"kind":"running","at":1798595978046,"since":1798595918008}
    {"kind":"configuration","at":1798595983390,"server":"fra/ns1","by":"root","revision":"361c89219a57","reason":"second","changes":["file shop.zone changed"],"error":null}
    {"kind":"served","at":1798595983390,"revision":"361c89219a57"}
    {"kind":"configuration","at":1798595998049,"server":"iad/ns2","by":"","revision":"361c89219a57","changes":[],"error":null}
    {"kind":"load","at":1798595700000,"answers":{"fra":0,"iad":0,"sin":0},"load":{"fra":0,"iad":0,"sin":0}}
    {"kind":"configuration","at":1798596021049,"server":"fra/ns1","by":"root","revision":"f859a671bc7f","reason":"third","changes":["file shop.zone changed"],"error":null}
    {"kind":"served","at":1798596021049,"revision":"f859a671bc7f"}
    {"kind":"running","at":1798596038090,"since":1798595918008}
    {"kind":"configuration","at":1798596038090,"server":"iad/ns2","by":"","revision":"f859a671bc7f","changes":[],"error":null}
    {"kind":"configuration","at":1798596055312,"server":"fra/ns1","by":"root","revision":"361c89219a57","reason":"back","changes":["file shop.zone changed"],"error":null}
    {"kind":"served","at":1798596055312,"revision":"361c89219a57"}
    {"kind":"problem","at":1798596068136,"action":"began","problem":"source_failing","level":"warn","subject":"web/iad/shrunk","message":"source shrunk of web/iad suddenly lists less than half as many endpoints; keeping 1 healthy endpoint for 60 min"}
    {"kind":"configuration","at":1798596068136,"server":"iad/ns2","by":"","revision":"361c89219a57","changes":[],"error":null}
    {"kind":"override","at":1798596084063,"override":{"id":"9cfab0771e","target":{"kind":"site","site":"sin"},"action":"drain","drill":true,"reason":"cleared","author":"admin","createdAt":1798596084063,"expiresAt":1798599684063}}
    {"kind":"override","at":1798596088151,"override":{"id":"82face352d","target":{"kind":"site","site":"sin"},"action":"drain","drill":true,"reason":"running","author":"admin","createdAt":1798596088151,"expiresAt":1798682488151}}
    {"kind":"clearing","at":1798596086316,"clearing":{"id":"9cfab0771e","by":"root","at":1798596086316}}
    {"kind":"override","at":1798596092200,"override":{"id":"888bd5345b","target":{"kind":"pool","service":"near","site":"fra"},"action":"drain","percent":25,"reason":"quarter","author":"alice","createdAt":1798596092200}}
    {"kind":"running","at":1798596098650,"since":1798595918008}
    {"kind":"override","at":1798596100946,"override":{"id":"16ede09974","target":{"kind":"site","site":"iad"},"action":"drain","percent":10,"reason":"tenth","author":"alice","createdAt":1798596100946,"startsAt":7195046400000,"expiresAt":7195060800000}}
    {"kind":"override","at":1798596101648,"override":{"id":"alert-1ba389a2b35f-mjuohs00-1016364021670","target":{"kind":"endpoint","service":"web","site":"sin","endpoint":"203.0.113.10"},"action":"drain","reason":"alert Disk: disk full","author":"pager","createdAt":1798596101648,"expiresAt":1799200901648}}
    {"kind":"override","at":1798596101648,"override":{"id":"alert-91367d4550b6-mjuohs00-266720677997","target":{"kind":"pool","service":"near","site":"sin"},"action":"drain","reason":"alert Errors (and 1 more)","author":"pager","createdAt":1798596101648,"expiresAt":1799200901648}}
    {"kind":"problem","at":1798596108657,"action":"began","problem":"guarantee_broken","level":"error","subject":"guarantees[0]","message":"guarantees[0] is broken: Germany gets no healthy address when iad is down (service near, client 5.0.0.0/24, A)"}
    {"kind":"problem","at":1798596108657,"action":"ended","problem":"guarantee_unproven","level":"warn","subject":"guarantees[0]","message":"guarantees[0] is not proven: service near: near/fra/192.0.2.40 has no check, so it would stay in the answers when its site is down"}
    {"kind":"running","at":1798596123848,"since":1798595918008}
  state-ns1/history/configurations/0eb579774fd5.gz: |
    [["{{folder}}/shop/ns1.yaml",489],["{{folder}}/shop/services.yaml",1287],["{{folder}}/shop/geofeed.csv",19],["{{folder}}/shop/names.txt",31],["{{folder}}/shop/counted.zone",70],["{{folder}}/shop/shop.zone",90]]
    listen: ["127.0.0.1:26411"]
    state_dir: ../state-ns1
    revisions: on
    include: [services.yaml]
    geo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }
    sources: { grace: 1h }
    health:
      stores: ["redis://127.0.0.1:26410"]
      namespace: shop
      vantage: fra
      name: ns1
      control: []
      keys: keys/fleet.yaml
      signing_key: keys/server-fra-ns1.pem
    control: { listen: "127.0.0.1:26412", tokens: tokens.yaml }
    server: { udp_threads: 1, stop_delay: 0s, resolvers: ["127.0.0.1:26415"] }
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
    listen: ["127.0.0.1:26411"]
    state_dir: ../state-ns1
    revisions: on
    include: [services.yaml]
    geo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }
    sources: { grace: 1h }
    health:
      stores: ["redis://127.0.0.1:26410"]
      namespace: shop
      vantage: fra
      name: ns1
      control: []
      keys: keys/fleet.yaml
      signing_key: keys/server-fra-ns1.pem
    control: { listen: "127.0.0.1:26412", tokens: tokens.yaml }
    server: { udp_threads: 1, stop_delay: 0s, resolvers: ["127.0.0.1:26415"] }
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
    listen: ["127.0.0.1:26411"]
    state_dir: ../state-ns1
    revisions: on
    include: [services.yaml]
    geo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }
    sources: { grace: 1h }
    health:
      stores: ["redis://127.0.0.1:26410"]
      namespace: shop
      vantage: fra
      name: ns1
      control: []
      keys: keys/fleet.yaml
      signing_key: keys/server-fra-ns1.pem
    control: { listen: "127.0.0.1:26412", tokens: tokens.yaml }
    server: { udp_threads: 1, stop_delay: 0s, resolvers: ["127.0.0.1:26415"] }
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
    listen: ["127.0.0.1:26411"]
    state_dir: ../state-ns1
    revisions: on
    include: [services.yaml]
    geo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }
    sources: { grace: 1h }
    health:
      stores: ["redis://127.0.0.1:26410"]
      namespace: shop
      vantage: fra
      name: ns1
      control: []
      keys: keys/fleet.yaml
      signing_key: keys/server-fra-ns1.pem
    control: { listen: "127.0.0.1:26412", tokens: tokens.yaml }
    server: { udp_threads: 1, stop_delay: 0s, resolvers: ["127.0.0.1:26415"] }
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
  state-ns1/history/sources/2026-12-30.jsonl: |
    {"kind":"source","at":1798595920822,"service":"web","site":"fra","source":"file:plain","by":"scratch/plain.txt of 2026-12-30T01:58:21.228Z","added":["192.0.2.31"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798595920842,"service":"web","site":"iad","source":"srv:consul","by":"_web._tcp.cdn.example.","added":["198.51.100.33","198.51.100.34"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798595920861,"service":"web","site":"fra","source":"file:sd","by":"scratch/targets.json job=web of 2026-12-30T01:58:21.229Z","added":["192.0.2.32"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798595920894,"service":"web","site":"fra","source":"file:yaml","by":"scratch/targets.yaml of 2026-12-30T01:58:21.229Z","added":["192.0.2.34"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798596062722,"service":"web","site":"fra","source":"asg","by":"asg","added":["192.0.2.21","192.0.2.22"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798596062899,"service":"web","site":"fra","source":"gone","by":"admin","added":["192.0.2.29"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798596063055,"service":"web","site":"iad","source":"shrunk","by":"admin","added":["198.51.100.26"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798596063546,"service":"cart.apps.shop.example","site":"iad","source":"cluster","by":"admin","added":["198.51.100.23"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798596063820,"service":"web","site":"fra","source":"pods","by":"admin","added":["192.0.2.35","192.0.2.36"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798596068053,"service":"web","site":"iad","source":"endpoint:198.51.100.28","by":"root","added":["198.51.100.28"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798596068646,"service":"web","site":"fra","source":"update:fra","by":"update:fra","added":["192.0.2.28"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798596068806,"service":"web","site":"fra","source":"update:fra","by":"update:fra","added":[],"removed":[["192.0.2.28",1,1798596068576]],"reweighted":[]}
    {"kind":"source","at":1798596073844,"service":"web","site":"iad","source":"endpoint:198.51.100.24","by":"root","added":["198.51.100.24"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798596074251,"service":"web","site":"fra","source":"update:fra","by":"update:fra","added":["192.0.2.25"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798596078973,"service":"web","site":"iad","source":"endpoint:198.51.100.28","by":"","added":[],"removed":[["198.51.100.28",1,1798596068016]],"reweighted":[]}
    {"kind":"source","at":1798596086740,"service":"web","site":"fra","source":"gone","by":"admin","added":[],"removed":[["192.0.2.29",1,1798596062887]],"reweighted":[]}
  state-ns1/instructions.json: |
    bcb519914be16815321d9e0db558c702b87274a4e7717ea288b69412bb9b9dae
    {"format":1,"partial":[{"id":"888bd5345b","target":{"kind":"pool","service":"near","site":"fra"},"action":"drain","percent":25,"reason":"quarter","author":"alice","createdAt":1798596092200},{"id":"16ede09974","target":{"kind":"site","site":"iad"},"action":"drain","percent":10,"reason":"tenth","author":"alice","createdAt":1798596100946,"startsAt":7195046400000,"expiresAt":7195060800000}],"revoked":{"made":[{"id":"5b94c38ee03277f7","sha256":"c17d214d34ad674234006cfb813be9e57f3f7ac3a1695857bae41f2fedef9a29","createdAt":1798596105027},{"id":"0116bc43234e9e83","sha256":"68238cd25127dd44bf5216282fa8e36bc5c443bbe643e7eed17b8671576ba568","createdAt":1798596108385}],"cleared":[]}}
  state-ns1/migrated.json: |
    a35fd74de5f9e607825aef907060ed9b20d8ffccf99a8689c46b45350a772f7c
    {"format":1,"done":["redis://127.0.0.1:26410 shop"]}
  state-ns1/overridden.json: |
    9cec558103282d468626369c2107c08a35d15bacccbda121b52b24ed103a63b6
    {"format":1,"configured":["web/sin/203.0.113.10"]}
  state-ns1/own-file: |
    {{folder}}/shop/ns1.yaml
  state-ns1/own-settings.json: |
    {{checksum}}
    {"format":1,"files":{"windrose.yaml":"listen: [\"127.0.0.1:26411\"]\nstate_dir: ../state-ns1\nrevisions: on\ninclude: [services.yaml]\ngeo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }\nsources: { grace: 1h }\nhealth:\n  stores: [\"redis://127.0.0.1:26410\"]\n  namespace: shop\n  vantage: fra\n  name: ns1\n  control: []\n  keys: keys/fleet.yaml\n  signing_key: keys/server-fra-ns1.pem\ncontrol: { listen: \"127.0.0.1:26412\", tokens: tokens.yaml }\nserver: { udp_threads: 1, stop_delay: 0s, resolvers: [\"127.0.0.1:26415\"] }\n","{{folder}}/shop/services.yaml":"sites:\n  fra: { country: DE, capacity: 400000 }\n  iad: { country: US, capacity: 400000 }\n  sin: { country: SG, capacity: 400000 }\nservices:\n  web:\n    policy: all\n    ttl: 1s\n    pools:\n      fra:\n        endpoints: [192.0.2.10]\n        sources:\n          plain: { file: scratch/plain.txt }\n          sd: { file: scratch/targets.json, labels: { job: web } }\n          yaml: { file: scratch/targets.yaml }\n      iad: { endpoints: [198.51.100.10], sources: { consul: { srv: _web._tcp.cdn.example } } }\n      sin: [203.0.113.10, 203.0.113.11]\n  near: { policy: nearest, ttl: 1s, pools: { fra: [192.0.2.40], iad: [198.51.100.40], sin: [203.0.113.40] } }\n  app: { policy: all, ttl: 1s, pools: { fra: [192.0.2.50], iad: [] } }\n  few:\n    policy: failover\n    ttl: 1s\n    pools: { fra: { endpoints: [192.0.2.90, 192.0.2.91], min_healthy: 2 }, iad: [198.51.100.90] }\n  cdn: { policy: all, ttl: 1s, pools: { fra: [{ alias: edge.cdn.example }] } }\nzones:\n  counted.example: { records: counted.zone }\n  shop.example:\n    records: shop.zone\n    steer: { www: web, near: near, few: few, cdn: cdn }\n    steer_file: names.txt\n    templates: { \"*.apps\": app }\n    acme: [www]\n    updates:\n      - { tsig: fra.key, site: fra, names: [www], networks: [192.0.2.0/24] }\n      - { tsig: acme.key, acme: on }\n","{{folder}}/shop/geofeed.csv":"10.40.0.0/16,US,,,\n","{{folder}}/shop/names.txt":"listed web\nold near\nmoved near\n","{{folder}}/shop/counted.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\n","{{folder}}/shop/shop.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\nnote TXT \"own file\"\n"},"generation":0,"hides":"76e551d475af"}
  state-ns1/revision.json: |
    996741fe625bd8cf0243de5bcf4499825101fa512f8501a34244890c76cc20ad
    {"format":1,"files":{"windrose.yaml":"include: [services.yaml]\ngeo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }\nguarantees:\n  - { service: near, survives: 1 }\n  - { service: near, served_by: [fra, iad, sin] }\n  - { service: near, clients: \"country:DE\", within: 20000km, lost: 1 }\n","services.yaml":"sites:\n  fra: { country: DE, capacity: 400000 }\n  iad: { country: US, capacity: 400000 }\n  sin: { country: SG, capacity: 400000 }\nservices:\n  web:\n    policy: all\n    ttl: 1s\n    pools:\n      fra:\n        endpoints: [192.0.2.10]\n        sources:\n          plain: { file: scratch/plain.txt }\n          sd: { file: scratch/targets.json, labels: { job: web } }\n          yaml: { file: scratch/targets.yaml }\n      iad: { endpoints: [198.51.100.10], sources: { consul: { srv: _web._tcp.cdn.example } } }\n      sin: [203.0.113.10, 203.0.113.11]\n  near: { policy: nearest, ttl: 1s, pools: { fra: [192.0.2.40], iad: [198.51.100.40], sin: [203.0.113.40] } }\n  app: { policy: all, ttl: 1s, pools: { fra: [192.0.2.50], iad: [] } }\n  few:\n    policy: failover\n    ttl: 1s\n    pools: { fra: { endpoints: [192.0.2.90, 192.0.2.91], min_healthy: 2 }, iad: [198.51.100.90] }\n  cdn: { policy: all, ttl: 1s, pools: { fra: [{ alias: edge.cdn.example }] } }\nzones:\n  counted.example: { records: counted.zone }\n  shop.example:\n    records: shop.zone\n    steer: { www: web, near: near, few: few, cdn: cdn }\n    steer_file: names.txt\n    templates: { \"*.apps\": app }\n    acme: [www]\n    updates:\n      - { tsig: fra.key, site: fra, names: [www], networks: [192.0.2.0/24] }\n      - { tsig: acme.key, acme: on }\n","counted.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\n","names.txt":"listed web\nnew near\nmoved web\n","shop.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\nnote TXT \"second revision\"\n"}}
  state-ns1/rollouts.json: |
    {{checksum}}
    {"format":1,"ledger":[{"author":"root","reason":"back","kind":"rollback","plan":"Back to the revision of rollout 3662dce8dc.\nPlan: no clients move between sites.\n~ note.shop.example. TXT 3600 \"third revision\" -> 3600 \"second revision\"\n~ file shop.zone changed","content":"e2b77ed853cbb2b78a138406deb6f3695d13962a31407168bdd422a117ceb9e8","id":"5a64ad1995","first":"fra/ns1","at":1798596054729,"parent":"4d8686ccc4","knew":["4d8686ccc4","3662dce8dc","084b8381c7"],"forgot":0,"generation":4,"agreed":["fra/ns1","iad/ns2"],"doneAt":1798596062217},{"kind":"apply","author":"root","reason":"third","plan":"Plan: no clients move between sites.\n~ note.shop.example. TXT 3600 \"second revision\" -> 3600 \"third revision\"\n~ file shop.zone changed","origin":"vm:{{folder}}/next/windrose.yaml","content":"a79964be80b407bce2e822658a4e20bb7c9261d2deb0659bfec8041c78fea17a","id":"4d8686ccc4","first":"fra/ns1","at":1798596019751,"parent":"3662dce8dc","knew":["3662dce8dc","084b8381c7"],"forgot":0,"generation":3,"agreed":["fra/ns1","iad/ns2"],"doneAt":1798596030848},{"kind":"apply","author":"root","reason":"second","plan":"Plan: no clients move between sites.\n~ note.shop.example. TXT 3600 \"first revision\" -> 3600 \"second revision\"\n~ file shop.zone changed","origin":"vm:{{folder}}/next/windrose.yaml","content":"e2b77ed853cbb2b78a138406deb6f3695d13962a31407168bdd422a117ceb9e8","id":"3662dce8dc","first":"fra/ns1","at":1798595982434,"parent":"084b8381c7","knew":["084b8381c7"],"forgot":0,"generation":2,"agreed":["fra/ns1","iad/ns2"],"doneAt":1798595990665},{"kind":"apply","author":"root","reason":"first","plan":"Plan: 1 name removed (old.shop.example.); 67.6 % of the clients (by population) of near move; 100 % of the clients of near at fra move to another address there.\n- old.shop.example. is no longer steered (was near)\n~ moved.shop.example. is steered by web, was near\n+ new.shop.example. is steered by near\n~ near, then web A: 67.6 % of clients (by population) move\n~ near/fra A: 100 % of its clients move to another address\n~ near/iad A: 100 % of its clients move to another address\n~ near/sin A: 100 % of its clients move to another address\n~ note.shop.example. TXT 3600 \"own file\" -> 3600 \"first revision\"\n+ guarantees added\n~ file names.txt changed\n~ file shop.zone changed","origin":"vm:{{folder}}/next/windrose.yaml","content":"014eaa71a2e614f701a54d979dc6e1fd875cb8067a8ed1f0eeb198f764206367","id":"084b8381c7","first":"fra/ns1","at":1798595943643,"parent":null,"knew":[],"forgot":0,"generation":1,"agreed":["fra/ns1","iad/ns2"],"doneAt":1798595959499}]}
  state-ns1/rollouts/014eaa71a2e614f701a54d979dc6e1fd875cb8067a8ed1f0eeb198f764206367.json.gz: '{"files":{"counted.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\n","names.txt":"listed web\nnew near\nmoved web\n","services.yaml":"sites:\n  fra: { country: DE, capacity: 400000 }\n  iad: { country: US, capacity: 400000 }\n  sin: { country: SG, capacity: 400000 }\nservices:\n  web:\n    policy: all\n    ttl: 1s\n    pools:\n      fra:\n        endpoints: [192.0.2.10]\n        sources:\n          plain: { file: scratch/plain.txt }\n          sd: { file: scratch/targets.json, labels: { job: web } }\n          yaml: { file: scratch/targets.yaml }\n      iad: { endpoints: [198.51.100.10], sources: { consul: { srv: _web._tcp.cdn.example } } }\n      sin: [203.0.113.10, 203.0.113.11]\n  near: { policy: nearest, ttl: 1s, pools: { fra: [192.0.2.40], iad: [198.51.100.40], sin: [203.0.113.40] } }\n  app: { policy: all, ttl: 1s, pools: { fra: [192.0.2.50], iad: [] } }\n  few:\n    policy: failover\n    ttl: 1s\n    pools: { fra: { endpoints: [192.0.2.90, 192.0.2.91], min_healthy: 2 }, iad: [198.51.100.90] }\n  cdn: { policy: all, ttl: 1s, pools: { fra: [{ alias: edge.cdn.example }] } }\nzones:\n  counted.example: { records: counted.zone }\n  shop.example:\n    records: shop.zone\n    steer: { www: web, near: near, few: few, cdn: cdn }\n    steer_file: names.txt\n    templates: { \"*.apps\": app }\n    acme: [www]\n    updates:\n      - { tsig: fra.key, site: fra, names: [www], networks: [192.0.2.0/24] }\n      - { tsig: acme.key, acme: on }\n","shop.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\nnote TXT \"first revision\"\n","windrose.yaml":"include: [services.yaml]\ngeo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }\nguarantees:\n  - { service: near, survives: 1 }\n  - { service: near, served_by: [fra, iad, sin] }\n  - { service: near, clients: \"country:DE\", within: 20000km, lost: 1 }\n"}}'
  state-ns1/rollouts/a79964be80b407bce2e822658a4e20bb7c9261d2deb0659bfec8041c78fea17a.json.gz: '{"files":{"counted.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\n","names.txt":"listed web\nnew near\nmoved web\n","services.yaml":"sites:\n  fra: { country: DE, capacity: 400000 }\n  iad: { country: US, capacity: 400000 }\n  sin: { country: SG, capacity: 400000 }\nservices:\n  web:\n    policy: all\n    ttl: 1s\n    pools:\n      fra:\n        endpoints: [192.0.2.10]\n        sources:\n          plain: { file: scratch/plain.txt }\n          sd: { file: scratch/targets.json, labels: { job: web } }\n          yaml: { file: scratch/targets.yaml }\n      iad: { endpoints: [198.51.100.10], sources: { consul: { srv: _web._tcp.cdn.example } } }\n      sin: [203.0.113.10, 203.0.113.11]\n  near: { policy: nearest, ttl: 1s, pools: { fra: [192.0.2.40], iad: [198.51.100.40], sin: [203.0.113.40] } }\n  app: { policy: all, ttl: 1s, pools: { fra: [192.0.2.50], iad: [] } }\n  few:\n    policy: failover\n    ttl: 1s\n    pools: { fra: { endpoints: [192.0.2.90, 192.0.2.91], min_healthy: 2 }, iad: [198.51.100.90] }\n  cdn: { policy: all, ttl: 1s, pools: { fra: [{ alias: edge.cdn.example }] } }\nzones:\n  counted.example: { records: counted.zone }\n  shop.example:\n    records: shop.zone\n    steer: { www: web, near: near, few: few, cdn: cdn }\n    steer_file: names.txt\n    templates: { \"*.apps\": app }\n    acme: [www]\n    updates:\n      - { tsig: fra.key, site: fra, names: [www], networks: [192.0.2.0/24] }\n      - { tsig: acme.key, acme: on }\n","shop.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\nnote TXT \"third revision\"\n","windrose.yaml":"include: [services.yaml]\ngeo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }\nguarantees:\n  - { service: near, survives: 1 }\n  - { service: near, served_by: [fra, iad, sin] }\n  - { service: near, clients: \"country:DE\", within: 20000km, lost: 1 }\n"}}'
  state-ns1/rollouts/e2b77ed853cbb2b78a138406deb6f3695d13962a31407168bdd422a117ceb9e8.json.gz: '{"files":{"counted.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\n","names.txt":"listed web\nnew near\nmoved web\n","services.yaml":"sites:\n  fra: { country: DE, capacity: 400000 }\n  iad: { country: US, capacity: 400000 }\n  sin: { country: SG, capacity: 400000 }\nservices:\n  web:\n    policy: all\n    ttl: 1s\n    pools:\n      fra:\n        endpoints: [192.0.2.10]\n        sources:\n          plain: { file: scratch/plain.txt }\n          sd: { file: scratch/targets.json, labels: { job: web } }\n          yaml: { file: scratch/targets.yaml }\n      iad: { endpoints: [198.51.100.10], sources: { consul: { srv: _web._tcp.cdn.example } } }\n      sin: [203.0.113.10, 203.0.113.11]\n  near: { policy: nearest, ttl: 1s, pools: { fra: [192.0.2.40], iad: [198.51.100.40], sin: [203.0.113.40] } }\n  app: { policy: all, ttl: 1s, pools: { fra: [192.0.2.50], iad: [] } }\n  few:\n    policy: failover\n    ttl: 1s\n    pools: { fra: { endpoints: [192.0.2.90, 192.0.2.91], min_healthy: 2 }, iad: [198.51.100.90] }\n  cdn: { policy: all, ttl: 1s, pools: { fra: [{ alias: edge.cdn.example }] } }\nzones:\n  counted.example: { records: counted.zone }\n  shop.example:\n    records: shop.zone\n    steer: { www: web, near: near, few: few, cdn: cdn }\n    steer_file: names.txt\n    templates: { \"*.apps\": app }\n    acme: [www]\n    updates:\n      - { tsig: fra.key, site: fra, names: [www], networks: [192.0.2.0/24] }\n      - { tsig: acme.key, acme: on }\n","shop.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\nnote TXT \"second revision\"\n","windrose.yaml":"include: [services.yaml]\ngeo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }\nguarantees:\n  - { service: near, survives: 1 }\n  - { service: near, served_by: [fra, iad, sin] }\n  - { service: near, clients: \"country:DE\", within: 20000km, lost: 1 }\n"}}'
  state-ns1/sources.jsonl: |
    {"savedAt":1798595921044,"silentMs":101,"horizon":{"marks":{},"latest":{"fra/ns1":1798595920882}}}
    {"service":"web","site":"fra","source":"file:plain","endpoints":[{"address":"192.0.2.31","weight":4}],"since":[1798595920771],"isInitial":true,"at":1798595920771,"writtenAt":1798595920763,"server":"fra/ns1","author":"scratch/plain.txt of 2026-12-30T01:58:21.228Z","content":{"file":"scratch/plain.txt","at":1798595901228},"staleAt":1798596220763,"own":{"seenAt":1798595920772}}
    {"service":"web","site":"iad","source":"srv:consul","endpoints":[{"address":"198.51.100.33","weight":5}],"since":[1798595920833],"standby":[{"address":"198.51.100.34","weight":5,"standby":true}],"isInitial":true,"at":1798595920833,"writtenAt":1798595920832,"server":"fra/ns1","author":"_web._tcp.cdn.example.","staleAt":1798596220832,"own":{"seenAt":1798595920832}}
    {"service":"web","site":"fra","source":"file:sd","endpoints":[{"address":"192.0.2.32"}],"since":[1798595920850],"isInitial":true,"at":1798595920850,"writtenAt":1798595920849,"server":"fra/ns1","author":"scratch/targets.json job=web of 2026-12-30T01:58:21.229Z","content":{"file":"scratch/targets.json job=web","at":1798595901229},"staleAt":1798596220849,"own":{"seenAt":1798595920850}}
    {"service":"web","site":"fra","source":"file:yaml","endpoints":[{"address":"192.0.2.34"}],"since":[1798595920882],"isInitial":true,"at":1798595920882,"writtenAt":1798595920882,"server":"fra/ns1","author":"scratch/targets.yaml of 2026-12-30T01:58:21.229Z","content":{"file":"scratch/targets.yaml","at":1798595901229},"staleAt":1798596220882,"own":{"seenAt":1798595920882}}
    {"service":"web","site":"iad","source":"srv:consul","endpoints":[{"address":"198.51.100.33","weight":5}],"since":[1798595920833],"standby":[{"address":"198.51.100.34","weight":5,"standby":true}],"isInitial":true,"at":1798595920833,"writtenAt":1798595920832,"server":"fra/ns1","author":"_web._tcp.cdn.example.","staleAt":1798596220832,"own":{"seenAt":1798595920832}}
    {"service":"web","site":"fra","source":"file:sd","endpoints":[{"address":"192.0.2.32"}],"since":[1798595920850],"isInitial":true,"at":1798595920850,"writtenAt":1798595920849,"server":"fra/ns1","author":"scratch/targets.json job=web of 2026-12-30T01:58:21.229Z","content":{"file":"scratch/targets.json job=web","at":1798595901229},"staleAt":1798596220849,"own":{"seenAt":1798595920850}}
    {"service":"web","site":"fra","source":"file:yaml","endpoints":[{"address":"192.0.2.34"}],"since":[1798595920882],"isInitial":true,"at":1798595920882,"writtenAt":1798595920882,"server":"fra/ns1","author":"scratch/targets.yaml of 2026-12-30T01:58:21.229Z","content":{"file":"scratch/targets.yaml","at":1798595901229},"staleAt":1798596220882,"own":{"seenAt":1798595920882}}
    {"service":"web","site":"fra","source":"file:plain","endpoints":[{"address":"192.0.2.31","weight":4}],"since":[1798595920771],"isInitial":true,"at":1798596040838,"writtenAt":1798596040838,"server":"fra/ns1","author":"scratch/plain.txt of 2026-12-30T01:58:21.228Z","content":{"file":"scratch/plain.txt","at":1798595901228},"staleAt":1798596340838,"own":{"seenAt":1798596040838}}
    {"savedAt":1798596040892,"silentMs":1770}
    {"service":"web","site":"fra","source":"file:sd","endpoints":[{"address":"192.0.2.32"}],"since":[1798595920850],"isInitial":true,"at":1798596040943,"writtenAt":1798596040942,"server":"fra/ns1","author":"scratch/targets.json job=web of 2026-12-30T01:58:21.229Z","content":{"file":"scratch/targets.json job=web","at":1798595901229},"staleAt":1798596340942,"own":{"seenAt":1798596040942}}
    {"service":"web","site":"fra","source":"file:yaml","endpoints":[{"address":"192.0.2.34"}],"since":[1798595920882],"isInitial":true,"at":1798596041018,"writtenAt":1798596041018,"server":"fra/ns1","author":"scratch/targets.yaml of 2026-12-30T01:58:21.229Z","content":{"file":"scratch/targets.yaml","at":1798595901229},"staleAt":1798596341018,"own":{"seenAt":1798596041018}}
    {"service":"web","site":"iad","source":"srv:consul","endpoints":[{"address":"198.51.100.33","weight":5}],"since":[1798595920833],"standby":[{"address":"198.51.100.34","weight":5,"standby":true}],"isInitial":true,"at":1798596041055,"writtenAt":1798596041055,"server":"fra/ns1","author":"_web._tcp.cdn.example.","staleAt":1798596341055,"own":{"seenAt":1798596041055}}
    {"service":"web","site":"fra","source":"asg","endpoints":[{"address":"192.0.2.21"},{"address":"192.0.2.22","weight":7}],"since":[1798596062710,1798596062710],"at":1798596062710,"writtenAt":1798596062698,"server":"fra/ns1","author":"asg","own":{"seenAt":1798596062710}}
    {"savedAt":1798596062722,"silentMs":442}
    {"service":"web","site":"fra","source":"gone","endpoints":[{"address":"192.0.2.29"}],"since":[1798596062887],"at":1798596062887,"writtenAt":1798596062886,"server":"fra/ns1","author":"admin","own":{"seenAt":1798596062891}}
    {"service":"web","site":"iad","source":"shrunk","endpoints":[{"address":"198.51.100.26"}],"since":[1798596063016],"at":1798596063016,"writtenAt":1798596063016,"server":"fra/ns1","author":"admin","own":{"seenAt":1798596063016}}
    {"service":"web","site":"iad","source":"shrunk","endpoints":[{"address":"198.51.100.26","heldUntil":1798599663222}],"since":[1798596063016],"at":1798596063223,"writtenAt":1798596063222,"server":"fra/ns1","author":"admin","own":{"seenAt":1798596063223,"held":[{"address":"198.51.100.26","until":1798599663223,"why":"sudden"}]}}
    {"service":"cart.apps.shop.example","site":"iad","source":"cluster","endpoints":[{"address":"198.51.100.23"}],"since":[1798596063506],"at":1798596063506,"writtenAt":1798596063464,"server":"fra/ns1","author":"admin","isWhole":true,"own":{"seenAt":1798596063506}}
    {"service":"*","site":"iad","source":"cluster","endpoints":[],"at":1798596063506,"writtenAt":1798596063464,"server":"fra/ns1","author":"admin","staleAt":1824516063464,"own":{"seenAt":1798596063506}}
    {"service":"web","site":"fra","source":"pods","endpoints":[{"address":"192.0.2.35"},{"address":"192.0.2.36","ready":false}],"since":[1798596063776,1798596063776],"at":1798596063776,"writtenAt":1798596063775,"server":"fra/ns1","author":"admin","isWhole":true,"own":{"seenAt":1798596063775}}
    {"service":"*","site":"fra","source":"pods","endpoints":[],"at":1798596063776,"writtenAt":1798596063775,"server":"fra/ns1","author":"admin","own":{"seenAt":1798596063775}}
    {"service":"web","site":"iad","source":"endpoint:198.51.100.28","endpoints":[{"address":"198.51.100.28"}],"since":[1798596068016],"at":1798596068016,"writtenAt":1798596068016,"server":"fra/ns1","author":"root","expiresAt":1798596078016,"isLeasedOnly":true,"own":{"seenAt":1798596068016,"endsAt":1798596078016}}
    {"service":"web","site":"fra","source":"update:fra","endpoints":[{"address":"192.0.2.28","ttl":60,"names":["www.shop.example"]}],"since":[1798596068576],"at":1798596068576,"writtenAt":1798596068576,"server":"fra/ns1","author":"update:fra","edits":{"at":{"192.0.2.28":1798596068576},"others":[0,0]},"own":{"seenAt":1798596068576}}
    {"service":"web","site":"fra","source":"update:fra","endpoints":[],"at":1798596068773,"writtenAt":1798596068773,"server":"fra/ns1","author":"update:fra","forcedAt":1798596068773,"edits":{"at":{"192.0.2.28":1798596068773},"others":[0,0]},"own":{"seenAt":1798596068777}}
    {"savedAt":1798596073439,"silentMs":487}
    {"service":"web","site":"iad","source":"endpoint:198.51.100.24","endpoints":[{"address":"198.51.100.24","weight":2}],"since":[1798596073824],"at":1798596073824,"writtenAt":1798596073805,"server":"fra/ns1","author":"root","expiresAt":1824516073805,"isLeasedOnly":true,"own":{"seenAt":1798596073824,"endsAt":1824516073824}}
    {"service":"web","site":"fra","source":"update:fra","endpoints":[{"address":"192.0.2.25","ttl":60,"names":["www.shop.example"]}],"since":[1798596074205],"at":1798596074205,"writtenAt":1798596074205,"server":"fra/ns1","author":"update:fra","forcedAt":1798596068773,"edits":{"at":{"192.0.2.25":1798596074205,"192.0.2.28":1798596068773},"others":[0,0]},"own":{"seenAt":1798596074214}}
    {"service":"web","site":"iad","source":"endpoint:198.51.100.28","endpoints":[{"address":"198.51.100.28"}],"since":[1798596068016],"at":1798596068016,"writtenAt":1798596068016,"server":"fra/ns1","author":"root","expiresAt":1798596078016,"isLeasedOnly":true,"own":{"seenAt":1798596068016,"endsAt":1798596078016}}
    {"service":"web","site":"iad","source":"endpoint:198.51.100.28","endpoints":[{"address":"198.51.100.28"}],"since":[1798596068016],"at":1798596068016,"writtenAt":1798596068016,"server":"fra/ns1","author":"root","expiresAt":1798596078016,"isLeasedOnly":true,"hasLapsed":true,"own":{"seenAt":1798596068016}}
    {"savedAt":1798596083785,"silentMs":810}
    {"service":"web","site":"fra","source":"gone","endpoints":[],"at":1798596086695,"writtenAt":1798596086694,"server":"fra/ns1","author":"admin","forcedAt":1798596086695,"own":{"seenAt":1798596086694}}
    {"savedAt":1798596094042,"silentMs":1662}
    {"savedAt":1798596104121,"silentMs":2245}
    {"savedAt":1798596114244,"silentMs":1060}
  state-ns1/state.json: |
    f2ea3d9c0ac6650c599bf47b17f8de62010170d107856a215bcfa577f676e037
    {"format":1,"verdicts":{"":{"web/fra/192.0.2.10":[1,206230,0,604800000,0,0],"web/iad/198.51.100.10":[1,206230,0,604800000,0,0],"web/sin/203.0.113.10":[1,206230,0,604800000,0,0],"web/sin/203.0.113.11":[1,206230,0,604800000,0,0],"near/fra/192.0.2.40":[1,206230,0,604800000,0,0],"near/iad/198.51.100.40":[1,206230,0,604800000,0,0],"near/sin/203.0.113.40":[1,206230,0,604800000,0,0],"app/fra/192.0.2.50":[1,206230,0,604800000,0,0],"few/fra/192.0.2.90":[1,206230,0,604800000,0,0],"few/fra/192.0.2.91":[1,206230,0,604800000,0,0],"few/iad/198.51.100.90":[1,206230,0,604800000,0,0],"cdn/fra/edge.cdn.example.":[1,206230,0,604800000,0,0],"cdn/fra/edge.cdn.example./192.0.2.61":[1,205871,0,604800000,0,0],"cdn/fra/edge.cdn.example./192.0.2.62":[1,205871,0,604800000,0,0],"web/fra/192.0.2.31":[1,203210,0,604800000,0,0],"web/iad/198.51.100.33":[1,203210,0,604800000,0,0],"web/iad/198.51.100.34":[1,203210,0,604800000,0,0],"web/fra/192.0.2.32":[1,203210,0,604800000,0,0],"web/fra/192.0.2.34":[1,203210,0,604800000,0,0],"web/fra/192.0.2.21":[1,61637,0,604800000,0,0],"web/fra/192.0.2.22":[1,61637,0,604800000,0,0],"web/iad/198.51.100.26":[1,61022,0,604800000,0,0],"web/fra/192.0.2.35":[1,61022,0,604800000,0,0],"web/fra/192.0.2.36":[2,61022,0,604800000,0,0],"web/iad/198.51.100.24":[1,50981,0,604800000,0,0],"web/fra/192.0.2.25":[1,50981,0,604800000,0,0],"cart.apps.shop.example/fra/192.0.2.50":[1,49584,0,604800000,0,0],"cart.apps.shop.example/iad/198.51.100.23":[1,49584,0,604800000,0,0]}},"newcomers":{},"pools":{},"absent":[],"overrides":{"made":[{"id":"9cfab0771e","target":{"kind":"site","site":"sin"},"action":"drain","drill":true,"reason":"cleared","author":"admin","createdAt":1798596084063,"expiresAt":1798599684063},{"id":"82face352d","target":{"kind":"site","site":"sin"},"action":"drain","drill":true,"reason":"running","author":"admin","createdAt":1798596088151,"expiresAt":1798682488151},{"id":"alert-1ba389a2b35f-mjuohs00-1016364021670","target":{"kind":"endpoint","service":"web","site":"sin","endpoint":"203.0.113.10"},"action":"drain","alerts":{"version":1,"replaces":[],"firing":[{"key":"1ba389a2b35f","start":1767225600000,"joined":1,"until":1799200901648,"name":"Disk"}],"resolved":[]},"reason":"alert Disk: disk full","author":"pager","createdAt":1798596101648,"expiresAt":1799200901648},{"id":"alert-91367d4550b6-mjuohs00-266720677997","target":{"kind":"pool","service":"near","site":"sin"},"action":"drain","alerts":{"version":1,"replaces":[],"firing":[{"key":"91367d4550b6","start":1767225600000,"joined":1,"until":1799200901648,"name":"Errors"},{"key":"de84b42eea2b","start":1767225600000,"joined":1,"until":1799200901648,"name":"Slow"}],"resolved":[]},"reason":"alert Errors (and 1 more)","author":"pager","createdAt":1798596101648,"expiresAt":1799200901648}],"cleared":[{"id":"9cfab0771e","by":"root","at":1798596086316}],"partial":[{"id":"888bd5345b","target":{"kind":"pool","service":"near","site":"fra"},"action":"drain","percent":25,"reason":"quarter","author":"alice","createdAt":1798596092200},{"id":"16ede09974","target":{"kind":"site","site":"iad"},"action":"drain","percent":10,"reason":"tenth","author":"alice","createdAt":1798596100946,"startsAt":7195046400000,"expiresAt":7195060800000}]},"challenges":{"made":[{"id":"367b3c4caf27b86e","name":"_acme-challenge.www.shop.example.","value":"updated","author":"update:acme","createdAt":1798596074516,"expiresAt":1798599674516}],"cleared":[]},"revoked":{"made":[{"id":"5b94c38ee03277f7","sha256":"c17d214d34ad674234006cfb813be9e57f3f7ac3a1695857bae41f2fedef9a29","createdAt":1798596105027},{"id":"0116bc43234e9e83","sha256":"68238cd25127dd44bf5216282fa8e36bc5c443bbe643e7eed17b8671576ba568","createdAt":1798596108385}],"cleared":[]},"resolved":{"made":[],"cleared":[]},"pushes":{},"shares":{"sites":{"fra":{"isUp":true,"mean":{"fixed":0,"own":0,"taken":0,"gone":0,"keeps":1,"takes":1},"reported":{"ageMs":0,"sent":0,"sentLong":0,"countedMs":0,"problem":"no load reported yet"},"most":320000,"keeps":1,"takes":1},"iad":{"isUp":true,"mean":{"fixed":0,"own":0,"taken":0,"gone":0,"keeps":1,"takes":1},"reported":{"ageMs":0,"sent":0,"sentLong":0,"countedMs":0,"problem":"no load reported yet"},"most":320000,"keeps":1,"takes":1},"sin":{"isUp":false,"mean":{"fixed":0,"own":0,"taken":0,"gone":0,"keeps":1,"takes":1},"reported":{"ageMs":0,"sent":0,"sentLong":0,"countedMs":0,"problem":"no load reported yet"},"most":320000,"keeps":1,"takes":1}},"sought":0},"exchange":{"start":1798595909167.367,"entries":{"server:iad/ns2":"{\"format\":1,\"life\":1798595909251,\"beat\":138,\"start\":1798595909251.194,\"parts\":{\"overrides\":7,\"challenges\":2,\"pushes\":1,\"checks\":1,\"page\":1,\"detail\":1},\"more\":{\"revoked\":3,\"resolved\":1,\"listsa\":7,\"listsb\":4,\"listsc\":1,\"listsd\":1,\"listse\":1,\"listsf\":1,\"receivers\":1,\"revisions\":5,\"rollouts\":17,\"readings\":4,\"incidents\":1,\"traffic\":1},\"body\":{\"cut\":false,\"words\":{\"e3b0c44298fc1c14\":\"\"},\"version\":\"0.4.0\",\"commit\":\"7faabb54cb80\",\"time\":1798596120000,\"revision\":\"361c89219a57\",\"bareRevision\":\"662b06e992e9\",\"digest\":\"10cb98ecd09e\",\"digestAt\":1798596088310,\"sources\":\"123sch4,,,,,b8ef92,,,,,,,,,,\",\"lived\":200922,\"queries\":{\"answered\":0.033131091407527805,\"lost\":0},\"load\":{\"fra\":{\"fixed\":0,\"own\":0,\"taken\":0,\"gone\":0},\"iad\":{\"fixed\":0,\"own\":0,\"taken\":0,\"gone\":0},\"sin\":{\"fixed\":0,\"own\":0,\"taken\":0,\"gone\":0}},\"uptime\":212154,\"steady\":200922,\"places\":[\"fra\",\"iad\"]}}\nYPf95OPTf+beRnS+u9e54oEMB4G3ztaYW9DUgMTr26A4DzTIzNYZkl1IhsaffAXVABRQP3J6WhINf67rrBcVBg=="}}}
  state-ns1/token: |
    3lTIa-G3XcH98COechLDblx2Vej-WddVeUIsoJLFIzw
  state-ns1/tracked-incidents.json: |
    a8285a425898774591fe533feb210111cbaea6c7dbc768f2816c2c63a1f15ea9
    {"format":1,"ids":[]}
  state-ns1/traffic.json: |
    11304095d40d8f2da69e1154bfc6bbd00b53c43951399421a501325c0fda4429
    {"format":1,"at":1798596123880,"firstAt":1798596075495,"ledger":{"hour":{"series":[[1798596060000,{"queries":[["",2]],"sites":[["fra",1]]}]],"lists":[[1798596000000,{"queries":[["",2]],"services":[["cdn",1]],"zones":[["counted.example.",1],["shop.example.",1]],"types":[["A",2]],"rcodes":[["NOERROR",2]],"names":[["cdn.shop.example.",1],["ns1.counted.example.",1]],"countries":[["",2]],"resolversWithoutSubnet":[["127.0.0.1",2]]}]]},"day":{"series":[[1798596000000,{"queries":[["",2]],"sites":[["fra",1]]}]],"lists":[[1798596000000,{"queries":[["",2]],"services":[["cdn",1]],"zones":[["counted.example.",1],["shop.example.",1]],"types":[["A",2]],"rcodes":[["NOERROR",2]],"names":[["cdn.shop.example.",1],["ns1.counted.example.",1]],"countries":[["",2]],"resolversWithoutSubnet":[["127.0.0.1",2]]}]]},"week":{"series":[[1798596000000,{"queries":[["",2]],"sites":[["fra",1]]}]],"lists":[[1798588800000,{"queries":[["",2]],"services":[["cdn",1]],"zones":[["counted.example.",1],["shop.example.",1]],"types":[["A",2]],"rcodes":[["NOERROR",2]],"names":[["cdn.shop.example.",1],["ns1.counted.example.",1]],"countries":[["",2]],"resolversWithoutSubnet":[["127.0.0.1",2]]}]]}},"classes":[{"service":"cdn","map":"none","classes":[[0,0.99]]}],"others":[["iad/ns2",{"at":1798596120438,"firstAt":1798596105947,"spans":{"hour":{"series":[[1798596060000,{"queries":[["",2]]}]],"since":1798596000000,"lists":{"queries":[["",2]],"zones":[["counted.example.",2]],"types":[["A",1],["TXT",1]],"rcodes":[["NOERROR",2]],"names":[["ns1.counted.example.",2]],"countries":[["",2]],"resolversWithoutSubnet":[["127.0.0.1",2]]}},"day":{"series":[[1798596000000,{"queries":[["",2]]}]],"since":1798596000000,"lists":{"queries":[["",2]],"zones":[["counted.example.",2]],"types":[["A",1],["TXT",1]],"rcodes":[["NOERROR",2]],"names":[["ns1.counted.example.",2]],"countries":[["",2]],"resolversWithoutSubnet":[["127.0.0.1",2]]}},"week":{"series":[[1798596000000,{"queries":[["",2]]}]],"since":1798588800000,"lists":{"queries":[["",2]],"zones":[["counted.example.",2]],"types":[["A",1],["TXT",1]],"rcodes":[["NOERROR",2]],"names":[["ns1.counted.example.",2]],"countries":[["",2]],"resolversWithoutSubnet":[["127.0.0.1",2]]}}},"classes":[]}]]}
  state-ns2/access.json: |
    {{checksum}}
    {"format":1,"tokens":{"file":"{{folder}}/shop/tokens-ns2.yaml","names":{"f29698189197f07836f74fe24d934344daf2966bde0673733146c4db571e3d34":"admin","18297987020c6189e07eda23fa0e2610d02908c3b853a4bafb094e6e1bce64fe":"asg","35bd275644e7d0c94dc88383c80a77724fc9dc6312d344135648ab579caab947":"pager","16a4dc42475261b107e99a18bc0137acdece0132a3da3b52a5f53058291935dc":"expiring","58d70209a8c5d8a328129645c3493678cfdd0bdf3ee8c2da868b8bec8bd617c2":"expired","68238cd25127dd44bf5216282fa8e36bc5c443bbe643e7eed17b8671576ba568":"returned","9aa90b574bfd3b8e72ceada15ff303c19310674444412a472dec59ef4d1e3190":"retired"},"revocations":{"c17d214d34ad674234006cfb813be9e57f3f7ac3a1695857bae41f2fedef9a29":"5b94c38ee03277f7"}},"signOuts":{}}
  state-ns2/aliases.json: |
    61010b9b1c1d22c329d47ff5856fc1b9a0bfc377d5ebc338f44176320731a4a8
    {"format":1,"aliases":[{"key":"\u0004edge\u0003cdn\u0007example\u0000","addresses":["192.0.2.61","192.0.2.62"],"ttl":3600,"resolvedAt":1798595920962}]}
  state-ns2/history/2026-12-30.jsonl: |
    {"kind":"running","at":1798595920562,"since":1798595920562}
    {"kind":"configuration","at":1798595920563,"server":"iad/ns2","by":"start","revision":"0eb579774fd5","changes":[],"error":null}
    {"kind":"served","at":1798595920563,"revision":"0eb579774fd5"}
    {"kind":"shares","at":1798595930608,"shares":[]}
    {"kind":"configuration","at":1798595950593,"server":"fra/ns1","by":"","revision":"f270641b000b","changes":[],"error":null}
    {"kind":"configuration","at":1798595959458,"server":"iad/ns2","by":"root","revision":"f270641b000b","reason":"first","changes":["guarantees added","file names.txt changed","file shop.zone changed"],"error":null}
    {"kind":"served","at":1798595959458,"revision":"f270641b000b"}
    {"kind":"problem","at":1798595970754,"action":"began","problem":"guarantee_unproven","level":"warn","subject":"guarantees[0]","message":"guarantees[0] is not proven: service near: near/fra/192.0.2.40 has no check, so it would stay in the answers when its site is down"}
    {"kind":"running","at":1798595980758,"since":1798595920562}
    {"kind":"configuration","at":1798595990648,"server":"iad/ns2","by":"root","revision":"361c89219a57","reason":"second","changes":["file shop.zone changed"],"error":null}
    {"kind":"served","at":1798595990648,"revision":"361c89219a57"}
    {"kind":"configuration","at":1798595990769,"server":"fra/ns1","by":"","revision":"361c89219a57","changes":[],"error":null}
    {"kind":"load","at":1798595700000,"answers":{"fra":0,"iad":0,"sin":0},"load":{"fra":0,"iad":0,"sin":0}}
    {"kind":"configuration","at":1798596030846,"server":"iad/ns2","by":"root","revision":"f859a671bc7f","reason":"third","changes":["file shop.zone changed"],"error":null}
    {"kind":"served","at":1798596030846,"revision":"f859a671bc7f"}
    {"kind":"configuration","at":1798596030847,"server":"fra/ns1","by":"","revision":"f859a671bc7f","changes":[],"error":null}
    {"kind":"running","at":1798596040846,"since":1798595920562}
    {"kind":"configuration","at":1798596060852,"server":"fra/ns1","by":"","revision":"361c89219a57","changes":[],"error":null}
    {"kind":"configuration","at":1798596062215,"server":"iad/ns2","by":"root","revision":"361c89219a57","reason":"back","changes":["file shop.zone changed"],"error":null}
    {"kind":"served","at":1798596062215,"revision":"361c89219a57"}
    {"kind":"problem","at":1798596070852,"action":"began","problem":"source_failing","level":"warn","subject":"web/iad/shrunk","message":"source shrunk of web/iad suddenly lists less than half as many endpoints; keeping 1 healthy endpoint for 60 min"}
    {"kind":"override","at":1798596084063,"override":{"id":"9cfab0771e","target":{"kind":"site","site":"sin"},"action":"drain","drill":true,"reason":"cleared","author":"admin","createdAt":1798596084063,"expiresAt":1798599684063}}
    {"kind":"override","at":1798596088151,"override":{"id":"82face352d","target":{"kind":"site","site":"sin"},"action":"drain","drill":true,"reason":"running","author":"admin","createdAt":1798596088151,"expiresAt":1798682488151}}
    {"kind":"clearing","at":1798596086316,"clearing":{"id":"9cfab0771e","by":"root","at":1798596086316}}
    {"kind":"override","at":1798596092200,"override":{"id":"888bd5345b","target":{"kind":"pool","service":"near","site":"fra"},"action":"drain","percent":25,"reason":"quarter","author":"alice","createdAt":1798596092200}}
    {"kind":"running","at":1798596100873,"since":1798595920562}
    {"kind":"problem","at":1798596100874,"action":"began","problem":"guarantee_broken","level":"error","subject":"guarantees[0]","message":"guarantees[0] is broken: Germany gets no healthy address when iad is down (service near, client 5.0.0.0/24, A)"}
    {"kind":"problem","at":1798596100874,"action":"ended","problem":"guarantee_unproven","level":"warn","subject":"guarantees[0]","message":"guarantees[0] is not proven: service near: near/fra/192.0.2.40 has no check, so it would stay in the answers when its site is down"}
    {"kind":"override","at":1798596100946,"override":{"id":"16ede09974","target":{"kind":"site","site":"iad"},"action":"drain","percent":10,"reason":"tenth","author":"alice","createdAt":1798596100946,"startsAt":7195046400000,"expiresAt":7195060800000}}
    {"kind":"override","at":1798596101648,"override":{"id":"alert-1ba389a2b35f-mjuohs00-1016364021670","target":{"kind":"endpoint","service":"web","site":"sin","endpoint":"203.0.113.10"},"action":"drain","reason":"alert Disk: disk full","author":"pager","createdAt":1798596101648,"expiresAt":1799200901648}}
    {"kind":"override","at":1798596101648,"override":{"id":"alert-91367d4550b6-mjuohs00-266720677997","target":{"kind":"pool","service":"near","site":"sin"},"action":"drain","reason":"alert Errors (and 1 more)","author":"pager","createdAt":1798596101648,"expiresAt":1799200901648}}
    {"kind":"running","at":1798596123899,"since":1798595920562}
  state-ns2/history/configurations/0eb579774fd5.gz: |
    [["{{folder}}/shop/ns2.yaml",493],["{{folder}}/shop/services.yaml",1287],["{{folder}}/shop/geofeed.csv",19],["{{folder}}/shop/names.txt",31],["{{folder}}/shop/counted.zone",70],["{{folder}}/shop/shop.zone",90]]
    listen: ["127.0.0.1:26417"]
    state_dir: ../state-ns2
    revisions: on
    include: [services.yaml]
    geo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }
    sources: { grace: 1h }
    health:
      stores: ["redis://127.0.0.1:26410"]
      namespace: shop
      vantage: iad
      name: ns2
      control: []
      keys: keys/fleet.yaml
      signing_key: keys/server-iad-ns2.pem
    control: { listen: "127.0.0.1:26418", tokens: tokens-ns2.yaml }
    server: { udp_threads: 1, stop_delay: 0s, resolvers: ["127.0.0.1:26415"] }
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
    listen: ["127.0.0.1:26417"]
    state_dir: ../state-ns2
    revisions: on
    include: [services.yaml]
    geo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }
    sources: { grace: 1h }
    health:
      stores: ["redis://127.0.0.1:26410"]
      namespace: shop
      vantage: iad
      name: ns2
      control: []
      keys: keys/fleet.yaml
      signing_key: keys/server-iad-ns2.pem
    control: { listen: "127.0.0.1:26418", tokens: tokens-ns2.yaml }
    server: { udp_threads: 1, stop_delay: 0s, resolvers: ["127.0.0.1:26415"] }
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
    listen: ["127.0.0.1:26417"]
    state_dir: ../state-ns2
    revisions: on
    include: [services.yaml]
    geo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }
    sources: { grace: 1h }
    health:
      stores: ["redis://127.0.0.1:26410"]
      namespace: shop
      vantage: iad
      name: ns2
      control: []
      keys: keys/fleet.yaml
      signing_key: keys/server-iad-ns2.pem
    control: { listen: "127.0.0.1:26418", tokens: tokens-ns2.yaml }
    server: { udp_threads: 1, stop_delay: 0s, resolvers: ["127.0.0.1:26415"] }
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
    listen: ["127.0.0.1:26417"]
    state_dir: ../state-ns2
    revisions: on
    include: [services.yaml]
    geo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }
    sources: { grace: 1h }
    health:
      stores: ["redis://127.0.0.1:26410"]
      namespace: shop
      vantage: iad
      name: ns2
      control: []
      keys: keys/fleet.yaml
      signing_key: keys/server-iad-ns2.pem
    control: { listen: "127.0.0.1:26418", tokens: tokens-ns2.yaml }
    server: { udp_threads: 1, stop_delay: 0s, resolvers: ["127.0.0.1:26415"] }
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
  state-ns2/history/sources/2026-12-30.jsonl: |
    {"kind":"source","at":1798595921594,"service":"web","site":"fra","source":"file:plain","by":"scratch/plain.txt of 2026-12-30T01:58:21.228Z","added":["192.0.2.31"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798595921595,"service":"web","site":"iad","source":"srv:consul","by":"_web._tcp.cdn.example.","added":["198.51.100.33","198.51.100.34"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798595921595,"service":"web","site":"fra","source":"file:sd","by":"scratch/targets.json job=web of 2026-12-30T01:58:21.229Z","added":["192.0.2.32"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798595921595,"service":"web","site":"fra","source":"file:yaml","by":"scratch/targets.yaml of 2026-12-30T01:58:21.229Z","added":["192.0.2.34"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798596062768,"service":"web","site":"fra","source":"asg","by":"asg","added":["192.0.2.21","192.0.2.22"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798596062966,"service":"web","site":"fra","source":"gone","by":"admin","added":["192.0.2.29"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798596063168,"service":"web","site":"iad","source":"shrunk","by":"admin","added":["198.51.100.26"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798596063612,"service":"cart.apps.shop.example","site":"iad","source":"cluster","by":"admin","added":["198.51.100.23"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798596063844,"service":"web","site":"fra","source":"pods","by":"admin","added":["192.0.2.35","192.0.2.36"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798596068154,"service":"web","site":"iad","source":"endpoint:198.51.100.28","by":"root","added":["198.51.100.28"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798596068710,"service":"web","site":"fra","source":"update:fra","by":"update:fra","added":["192.0.2.28"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798596068882,"service":"web","site":"fra","source":"update:fra","by":"update:fra","added":[],"removed":[["192.0.2.28",1,1798596068576]],"reweighted":[]}
    {"kind":"source","at":1798596073891,"service":"web","site":"iad","source":"endpoint:198.51.100.24","by":"root","added":["198.51.100.24"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798596074374,"service":"web","site":"fra","source":"update:fra","by":"update:fra","added":["192.0.2.25"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798596079169,"service":"web","site":"iad","source":"endpoint:198.51.100.28","by":"","added":[],"removed":[["198.51.100.28",1,1798596068016]],"reweighted":[]}
    {"kind":"source","at":1798596086731,"service":"web","site":"fra","source":"gone","by":"admin","added":[],"removed":[["192.0.2.29",1,1798596062887]],"reweighted":[]}
  state-ns2/instructions.json: |
    bcb519914be16815321d9e0db558c702b87274a4e7717ea288b69412bb9b9dae
    {"format":1,"partial":[{"id":"888bd5345b","target":{"kind":"pool","service":"near","site":"fra"},"action":"drain","percent":25,"reason":"quarter","author":"alice","createdAt":1798596092200},{"id":"16ede09974","target":{"kind":"site","site":"iad"},"action":"drain","percent":10,"reason":"tenth","author":"alice","createdAt":1798596100946,"startsAt":7195046400000,"expiresAt":7195060800000}],"revoked":{"made":[{"id":"5b94c38ee03277f7","sha256":"c17d214d34ad674234006cfb813be9e57f3f7ac3a1695857bae41f2fedef9a29","createdAt":1798596105027},{"id":"0116bc43234e9e83","sha256":"68238cd25127dd44bf5216282fa8e36bc5c443bbe643e7eed17b8671576ba568","createdAt":1798596108385}],"cleared":[]}}
  state-ns2/migrated.json: |
    a35fd74de5f9e607825aef907060ed9b20d8ffccf99a8689c46b45350a772f7c
    {"format":1,"done":["redis://127.0.0.1:26410 shop"]}
  state-ns2/overridden.json: |
    9cec558103282d468626369c2107c08a35d15bacccbda121b52b24ed103a63b6
    {"format":1,"configured":["web/sin/203.0.113.10"]}
  state-ns2/own-file: |
    {{folder}}/shop/ns2.yaml
  state-ns2/own-settings.json: |
    {{checksum}}
    {"format":1,"files":{"windrose.yaml":"listen: [\"127.0.0.1:26417\"]\nstate_dir: ../state-ns2\nrevisions: on\ninclude: [services.yaml]\ngeo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }\nsources: { grace: 1h }\nhealth:\n  stores: [\"redis://127.0.0.1:26410\"]\n  namespace: shop\n  vantage: iad\n  name: ns2\n  control: []\n  keys: keys/fleet.yaml\n  signing_key: keys/server-iad-ns2.pem\ncontrol: { listen: \"127.0.0.1:26418\", tokens: tokens-ns2.yaml }\nserver: { udp_threads: 1, stop_delay: 0s, resolvers: [\"127.0.0.1:26415\"] }\n","{{folder}}/shop/services.yaml":"sites:\n  fra: { country: DE, capacity: 400000 }\n  iad: { country: US, capacity: 400000 }\n  sin: { country: SG, capacity: 400000 }\nservices:\n  web:\n    policy: all\n    ttl: 1s\n    pools:\n      fra:\n        endpoints: [192.0.2.10]\n        sources:\n          plain: { file: scratch/plain.txt }\n          sd: { file: scratch/targets.json, labels: { job: web } }\n          yaml: { file: scratch/targets.yaml }\n      iad: { endpoints: [198.51.100.10], sources: { consul: { srv: _web._tcp.cdn.example } } }\n      sin: [203.0.113.10, 203.0.113.11]\n  near: { policy: nearest, ttl: 1s, pools: { fra: [192.0.2.40], iad: [198.51.100.40], sin: [203.0.113.40] } }\n  app: { policy: all, ttl: 1s, pools: { fra: [192.0.2.50], iad: [] } }\n  few:\n    policy: failover\n    ttl: 1s\n    pools: { fra: { endpoints: [192.0.2.90, 192.0.2.91], min_healthy: 2 }, iad: [198.51.100.90] }\n  cdn: { policy: all, ttl: 1s, pools: { fra: [{ alias: edge.cdn.example }] } }\nzones:\n  counted.example: { records: counted.zone }\n  shop.example:\n    records: shop.zone\n    steer: { www: web, near: near, few: few, cdn: cdn }\n    steer_file: names.txt\n    templates: { \"*.apps\": app }\n    acme: [www]\n    updates:\n      - { tsig: fra.key, site: fra, names: [www], networks: [192.0.2.0/24] }\n      - { tsig: acme.key, acme: on }\n","{{folder}}/shop/geofeed.csv":"10.40.0.0/16,US,,,\n","{{folder}}/shop/names.txt":"listed web\nold near\nmoved near\n","{{folder}}/shop/counted.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\n","{{folder}}/shop/shop.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\nnote TXT \"own file\"\n"},"generation":0,"hides":"76e551d475af"}
  state-ns2/revision.json: |
    bac1ec04bf97fa890055c84568406c73756df204a34c618c5625e2c64124464f
    {"format":1,"files":{"counted.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\n","names.txt":"listed web\nnew near\nmoved web\n","services.yaml":"sites:\n  fra: { country: DE, capacity: 400000 }\n  iad: { country: US, capacity: 400000 }\n  sin: { country: SG, capacity: 400000 }\nservices:\n  web:\n    policy: all\n    ttl: 1s\n    pools:\n      fra:\n        endpoints: [192.0.2.10]\n        sources:\n          plain: { file: scratch/plain.txt }\n          sd: { file: scratch/targets.json, labels: { job: web } }\n          yaml: { file: scratch/targets.yaml }\n      iad: { endpoints: [198.51.100.10], sources: { consul: { srv: _web._tcp.cdn.example } } }\n      sin: [203.0.113.10, 203.0.113.11]\n  near: { policy: nearest, ttl: 1s, pools: { fra: [192.0.2.40], iad: [198.51.100.40], sin: [203.0.113.40] } }\n  app: { policy: all, ttl: 1s, pools: { fra: [192.0.2.50], iad: [] } }\n  few:\n    policy: failover\n    ttl: 1s\n    pools: { fra: { endpoints: [192.0.2.90, 192.0.2.91], min_healthy: 2 }, iad: [198.51.100.90] }\n  cdn: { policy: all, ttl: 1s, pools: { fra: [{ alias: edge.cdn.example }] } }\nzones:\n  counted.example: { records: counted.zone }\n  shop.example:\n    records: shop.zone\n    steer: { www: web, near: near, few: few, cdn: cdn }\n    steer_file: names.txt\n    templates: { \"*.apps\": app }\n    acme: [www]\n    updates:\n      - { tsig: fra.key, site: fra, names: [www], networks: [192.0.2.0/24] }\n      - { tsig: acme.key, acme: on }\n","shop.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\nnote TXT \"second revision\"\n","windrose.yaml":"include: [services.yaml]\ngeo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }\nguarantees:\n  - { service: near, survives: 1 }\n  - { service: near, served_by: [fra, iad, sin] }\n  - { service: near, clients: \"country:DE\", within: 20000km, lost: 1 }\n"}}
  state-ns2/rollouts.json: |
    {{checksum}}
    {"format":1,"ledger":[{"author":"root","reason":"back","kind":"rollback","plan":"Back to the revision of rollout 3662dce8dc.\nPlan: no clients move between sites.\n~ note.shop.example. TXT 3600 \"third revision\" -> 3600 \"second revision\"\n~ file shop.zone changed","content":"e2b77ed853cbb2b78a138406deb6f3695d13962a31407168bdd422a117ceb9e8","id":"5a64ad1995","first":"fra/ns1","at":1798596054729,"parent":"4d8686ccc4","knew":["4d8686ccc4","3662dce8dc","084b8381c7"],"forgot":0,"generation":4,"agreed":["fra/ns1","iad/ns2"],"doneAt":1798596062217},{"kind":"apply","author":"root","reason":"third","plan":"Plan: no clients move between sites.\n~ note.shop.example. TXT 3600 \"second revision\" -> 3600 \"third revision\"\n~ file shop.zone changed","origin":"vm:{{folder}}/next/windrose.yaml","content":"a79964be80b407bce2e822658a4e20bb7c9261d2deb0659bfec8041c78fea17a","id":"4d8686ccc4","first":"fra/ns1","at":1798596019751,"parent":"3662dce8dc","knew":["3662dce8dc","084b8381c7"],"forgot":0,"generation":3,"agreed":["fra/ns1","iad/ns2"],"doneAt":1798596030848},{"kind":"apply","author":"root","reason":"second","plan":"Plan: no clients move between sites.\n~ note.shop.example. TXT 3600 \"first revision\" -> 3600 \"second revision\"\n~ file shop.zone changed","origin":"vm:{{folder}}/next/windrose.yaml","content":"e2b77ed853cbb2b78a138406deb6f3695d13962a31407168bdd422a117ceb9e8","id":"3662dce8dc","first":"fra/ns1","at":1798595982434,"parent":"084b8381c7","knew":["084b8381c7"],"forgot":0,"generation":2,"agreed":["fra/ns1","iad/ns2"],"doneAt":1798595990665},{"kind":"apply","author":"root","reason":"first","plan":"Plan: 1 name removed (old.shop.example.); 67.6 % of the clients (by population) of near move; 100 % of the clients of near at fra move to another address there.\n- old.shop.example. is no longer steered (was near)\n~ moved.shop.example. is steered by web, was near\n+ new.shop.example. is steered by near\n~ near, then web A: 67.6 % of clients (by population) move\n~ near/fra A: 100 % of its clients move to another address\n~ near/iad A: 100 % of its clients move to another address\n~ near/sin A: 100 % of its clients move to another address\n~ note.shop.example. TXT 3600 \"own file\" -> 3600 \"first revision\"\n+ guarantees added\n~ file names.txt changed\n~ file shop.zone changed","origin":"vm:{{folder}}/next/windrose.yaml","content":"014eaa71a2e614f701a54d979dc6e1fd875cb8067a8ed1f0eeb198f764206367","id":"084b8381c7","first":"fra/ns1","at":1798595943643,"parent":null,"knew":[],"forgot":0,"generation":1,"agreed":["fra/ns1","iad/ns2"],"doneAt":1798595959499}]}
  state-ns2/rollouts/014eaa71a2e614f701a54d979dc6e1fd875cb8067a8ed1f0eeb198f764206367.json.gz: '{"files":{"counted.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\n","names.txt":"listed web\nnew near\nmoved web\n","services.yaml":"sites:\n  fra: { country: DE, capacity: 400000 }\n  iad: { country: US, capacity: 400000 }\n  sin: { country: SG, capacity: 400000 }\nservices:\n  web:\n    policy: all\n    ttl: 1s\n    pools:\n      fra:\n        endpoints: [192.0.2.10]\n        sources:\n          plain: { file: scratch/plain.txt }\n          sd: { file: scratch/targets.json, labels: { job: web } }\n          yaml: { file: scratch/targets.yaml }\n      iad: { endpoints: [198.51.100.10], sources: { consul: { srv: _web._tcp.cdn.example } } }\n      sin: [203.0.113.10, 203.0.113.11]\n  near: { policy: nearest, ttl: 1s, pools: { fra: [192.0.2.40], iad: [198.51.100.40], sin: [203.0.113.40] } }\n  app: { policy: all, ttl: 1s, pools: { fra: [192.0.2.50], iad: [] } }\n  few:\n    policy: failover\n    ttl: 1s\n    pools: { fra: { endpoints: [192.0.2.90, 192.0.2.91], min_healthy: 2 }, iad: [198.51.100.90] }\n  cdn: { policy: all, ttl: 1s, pools: { fra: [{ alias: edge.cdn.example }] } }\nzones:\n  counted.example: { records: counted.zone }\n  shop.example:\n    records: shop.zone\n    steer: { www: web, near: near, few: few, cdn: cdn }\n    steer_file: names.txt\n    templates: { \"*.apps\": app }\n    acme: [www]\n    updates:\n      - { tsig: fra.key, site: fra, names: [www], networks: [192.0.2.0/24] }\n      - { tsig: acme.key, acme: on }\n","shop.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\nnote TXT \"first revision\"\n","windrose.yaml":"include: [services.yaml]\ngeo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }\nguarantees:\n  - { service: near, survives: 1 }\n  - { service: near, served_by: [fra, iad, sin] }\n  - { service: near, clients: \"country:DE\", within: 20000km, lost: 1 }\n"}}'
  state-ns2/rollouts/a79964be80b407bce2e822658a4e20bb7c9261d2deb0659bfec8041c78fea17a.json.gz: '{"files":{"counted.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\n","names.txt":"listed web\nnew near\nmoved web\n","services.yaml":"sites:\n  fra: { country: DE, capacity: 400000 }\n  iad: { country: US, capacity: 400000 }\n  sin: { country: SG, capacity: 400000 }\nservices:\n  web:\n    policy: all\n    ttl: 1s\n    pools:\n      fra:\n        endpoints: [192.0.2.10]\n        sources:\n          plain: { file: scratch/plain.txt }\n          sd: { file: scratch/targets.json, labels: { job: web } }\n          yaml: { file: scratch/targets.yaml }\n      iad: { endpoints: [198.51.100.10], sources: { consul: { srv: _web._tcp.cdn.example } } }\n      sin: [203.0.113.10, 203.0.113.11]\n  near: { policy: nearest, ttl: 1s, pools: { fra: [192.0.2.40], iad: [198.51.100.40], sin: [203.0.113.40] } }\n  app: { policy: all, ttl: 1s, pools: { fra: [192.0.2.50], iad: [] } }\n  few:\n    policy: failover\n    ttl: 1s\n    pools: { fra: { endpoints: [192.0.2.90, 192.0.2.91], min_healthy: 2 }, iad: [198.51.100.90] }\n  cdn: { policy: all, ttl: 1s, pools: { fra: [{ alias: edge.cdn.example }] } }\nzones:\n  counted.example: { records: counted.zone }\n  shop.example:\n    records: shop.zone\n    steer: { www: web, near: near, few: few, cdn: cdn }\n    steer_file: names.txt\n    templates: { \"*.apps\": app }\n    acme: [www]\n    updates:\n      - { tsig: fra.key, site: fra, names: [www], networks: [192.0.2.0/24] }\n      - { tsig: acme.key, acme: on }\n","shop.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\nnote TXT \"third revision\"\n","windrose.yaml":"include: [services.yaml]\ngeo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }\nguarantees:\n  - { service: near, survives: 1 }\n  - { service: near, served_by: [fra, iad, sin] }\n  - { service: near, clients: \"country:DE\", within: 20000km, lost: 1 }\n"}}'
  state-ns2/rollouts/e2b77ed853cbb2b78a138406deb6f3695d13962a31407168bdd422a117ceb9e8.json.gz: '{"files":{"counted.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\n","names.txt":"listed web\nnew near\nmoved web\n","services.yaml":"sites:\n  fra: { country: DE, capacity: 400000 }\n  iad: { country: US, capacity: 400000 }\n  sin: { country: SG, capacity: 400000 }\nservices:\n  web:\n    policy: all\n    ttl: 1s\n    pools:\n      fra:\n        endpoints: [192.0.2.10]\n        sources:\n          plain: { file: scratch/plain.txt }\n          sd: { file: scratch/targets.json, labels: { job: web } }\n          yaml: { file: scratch/targets.yaml }\n      iad: { endpoints: [198.51.100.10], sources: { consul: { srv: _web._tcp.cdn.example } } }\n      sin: [203.0.113.10, 203.0.113.11]\n  near: { policy: nearest, ttl: 1s, pools: { fra: [192.0.2.40], iad: [198.51.100.40], sin: [203.0.113.40] } }\n  app: { policy: all, ttl: 1s, pools: { fra: [192.0.2.50], iad: [] } }\n  few:\n    policy: failover\n    ttl: 1s\n    pools: { fra: { endpoints: [192.0.2.90, 192.0.2.91], min_healthy: 2 }, iad: [198.51.100.90] }\n  cdn: { policy: all, ttl: 1s, pools: { fra: [{ alias: edge.cdn.example }] } }\nzones:\n  counted.example: { records: counted.zone }\n  shop.example:\n    records: shop.zone\n    steer: { www: web, near: near, few: few, cdn: cdn }\n    steer_file: names.txt\n    templates: { \"*.apps\": app }\n    acme: [www]\n    updates:\n      - { tsig: fra.key, site: fra, names: [www], networks: [192.0.2.0/24] }\n      - { tsig: acme.key, acme: on }\n","shop.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\nnote TXT \"second revision\"\n","windrose.yaml":"include: [services.yaml]\ngeo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }\nguarantees:\n  - { service: near, survives: 1 }\n  - { service: near, served_by: [fra, iad, sin] }\n  - { service: near, clients: \"country:DE\", within: 20000km, lost: 1 }\n"}}'
  state-ns2/sources.jsonl: |
    {"savedAt":1798595922070,"silentMs":1881,"horizon":{"marks":{},"latest":{"fra/ns1":1798595920882}}}
    {"service":"web","site":"fra","source":"file:plain","endpoints":[{"address":"192.0.2.31","weight":4}],"since":[1798595920771],"isInitial":true,"at":1798595920771,"writtenAt":1798595920763,"server":"fra/ns1","author":"scratch/plain.txt of 2026-12-30T01:58:21.228Z","content":{"file":"scratch/plain.txt","at":1798595901228},"staleAt":1798596220763,"own":{"seenAt":1798595921572}}
    {"service":"web","site":"iad","source":"srv:consul","endpoints":[{"address":"198.51.100.33","weight":5}],"since":[1798595920833],"standby":[{"address":"198.51.100.34","weight":5,"standby":true}],"isInitial":true,"at":1798595920833,"writtenAt":1798595920832,"server":"fra/ns1","author":"_web._tcp.cdn.example.","staleAt":1798596220832,"own":{"seenAt":1798595921572}}
    {"service":"web","site":"fra","source":"file:sd","endpoints":[{"address":"192.0.2.32"}],"since":[1798595920850],"isInitial":true,"at":1798595920850,"writtenAt":1798595920849,"server":"fra/ns1","author":"scratch/targets.json job=web of 2026-12-30T01:58:21.229Z","content":{"file":"scratch/targets.json job=web","at":1798595901229},"staleAt":1798596220849,"own":{"seenAt":1798595921572}}
    {"service":"web","site":"fra","source":"file:yaml","endpoints":[{"address":"192.0.2.34"}],"since":[1798595920882],"isInitial":true,"at":1798595920882,"writtenAt":1798595920882,"server":"fra/ns1","author":"scratch/targets.yaml of 2026-12-30T01:58:21.229Z","content":{"file":"scratch/targets.yaml","at":1798595901229},"staleAt":1798596220882,"own":{"seenAt":1798595921572}}
    {"service":"web","site":"fra","source":"file:plain","endpoints":[{"address":"192.0.2.31","weight":4}],"since":[1798595920771],"isInitial":true,"at":1798596040838,"writtenAt":1798596040838,"server":"fra/ns1","author":"scratch/plain.txt of 2026-12-30T01:58:21.228Z","content":{"file":"scratch/plain.txt","at":1798595901228},"staleAt":1798596340838,"own":{"seenAt":1798596043028}}
    {"service":"web","site":"fra","source":"file:sd","endpoints":[{"address":"192.0.2.32"}],"since":[1798595920850],"isInitial":true,"at":1798596040943,"writtenAt":1798596040942,"server":"fra/ns1","author":"scratch/targets.json job=web of 2026-12-30T01:58:21.229Z","content":{"file":"scratch/targets.json job=web","at":1798595901229},"staleAt":1798596340942,"own":{"seenAt":1798596043028}}
    {"service":"web","site":"fra","source":"file:yaml","endpoints":[{"address":"192.0.2.34"}],"since":[1798595920882],"isInitial":true,"at":1798596041018,"writtenAt":1798596041018,"server":"fra/ns1","author":"scratch/targets.yaml of 2026-12-30T01:58:21.229Z","content":{"file":"scratch/targets.yaml","at":1798595901229},"staleAt":1798596341018,"own":{"seenAt":1798596043028}}
    {"service":"web","site":"iad","source":"srv:consul","endpoints":[{"address":"198.51.100.33","weight":5}],"since":[1798595920833],"standby":[{"address":"198.51.100.34","weight":5,"standby":true}],"isInitial":true,"at":1798596041055,"writtenAt":1798596041055,"server":"fra/ns1","author":"_web._tcp.cdn.example.","staleAt":1798596341055,"own":{"seenAt":1798596043028}}
    {"savedAt":1798596043115,"silentMs":54}
    {"service":"web","site":"fra","source":"asg","endpoints":[{"address":"192.0.2.21"},{"address":"192.0.2.22","weight":7}],"since":[1798596062710,1798596062710],"at":1798596062710,"writtenAt":1798596062698,"server":"fra/ns1","author":"asg","own":{"seenAt":1798596062759}}
    {"savedAt":1798596062769,"silentMs":1}
    {"service":"web","site":"fra","source":"gone","endpoints":[{"address":"192.0.2.29"}],"since":[1798596062887],"at":1798596062887,"writtenAt":1798596062886,"server":"fra/ns1","author":"admin","own":{"seenAt":1798596062947}}
    {"service":"web","site":"iad","source":"shrunk","endpoints":[{"address":"198.51.100.26"}],"since":[1798596063016],"at":1798596063016,"writtenAt":1798596063016,"server":"fra/ns1","author":"admin","own":{"seenAt":1798596063167}}
    {"service":"web","site":"iad","source":"shrunk","endpoints":[{"address":"198.51.100.26","heldUntil":1798599663222}],"since":[1798596063016],"at":1798596063223,"writtenAt":1798596063222,"server":"fra/ns1","author":"admin","own":{"seenAt":1798596063307,"held":[{"address":"198.51.100.26","until":1798599663307,"why":"sudden"}]}}
    {"service":"cart.apps.shop.example","site":"iad","source":"cluster","endpoints":[{"address":"198.51.100.23"}],"since":[1798596063506],"at":1798596063506,"writtenAt":1798596063464,"server":"fra/ns1","author":"admin","isWhole":true,"own":{"seenAt":1798596063611}}
    {"service":"*","site":"iad","source":"cluster","endpoints":[],"at":1798596063506,"writtenAt":1798596063464,"server":"fra/ns1","author":"admin","staleAt":1824516063464,"own":{"seenAt":1798596063611}}
    {"service":"web","site":"fra","source":"pods","endpoints":[{"address":"192.0.2.35"},{"address":"192.0.2.36","ready":false}],"since":[1798596063776,1798596063776],"at":1798596063776,"writtenAt":1798596063775,"server":"fra/ns1","author":"admin","isWhole":true,"own":{"seenAt":1798596063843}}
    {"service":"*","site":"fra","source":"pods","endpoints":[],"at":1798596063776,"writtenAt":1798596063775,"server":"fra/ns1","author":"admin","own":{"seenAt":1798596063843}}
    {"service":"web","site":"iad","source":"endpoint:198.51.100.28","endpoints":[{"address":"198.51.100.28"}],"since":[1798596068016],"at":1798596068016,"writtenAt":1798596068016,"server":"fra/ns1","author":"root","expiresAt":1798596078016,"isLeasedOnly":true,"own":{"seenAt":1798596068153,"endsAt":1798596078153}}
    {"service":"web","site":"fra","source":"update:fra","endpoints":[{"address":"192.0.2.28","ttl":60,"names":["www.shop.example"]}],"since":[1798596068576],"at":1798596068576,"writtenAt":1798596068576,"server":"fra/ns1","author":"update:fra","edits":{"at":{"192.0.2.28":1798596068576},"others":[0,0]},"own":{"seenAt":1798596068667}}
    {"service":"web","site":"fra","source":"update:fra","endpoints":[],"at":1798596068773,"writtenAt":1798596068773,"server":"fra/ns1","author":"update:fra","forcedAt":1798596068773,"edits":{"at":{"192.0.2.28":1798596068773},"others":[0,0]},"own":{"seenAt":1798596068843}}
    {"savedAt":1798596073303,"silentMs":151}
    {"service":"web","site":"iad","source":"endpoint:198.51.100.24","endpoints":[{"address":"198.51.100.24","weight":2}],"since":[1798596073824],"at":1798596073824,"writtenAt":1798596073805,"server":"fra/ns1","author":"root","expiresAt":1824516073805,"isLeasedOnly":true,"own":{"seenAt":1798596073891,"endsAt":1824516073891}}
    {"service":"web","site":"fra","source":"update:fra","endpoints":[{"address":"192.0.2.25","ttl":60,"names":["www.shop.example"]}],"since":[1798596074205],"at":1798596074205,"writtenAt":1798596074205,"server":"fra/ns1","author":"update:fra","forcedAt":1798596068773,"edits":{"at":{"192.0.2.25":1798596074205,"192.0.2.28":1798596068773},"others":[0,0]},"own":{"seenAt":1798596074342}}
    {"service":"web","site":"iad","source":"endpoint:198.51.100.28","endpoints":[{"address":"198.51.100.28"}],"since":[1798596068016],"at":1798596068016,"writtenAt":1798596068016,"server":"fra/ns1","author":"root","expiresAt":1798596078016,"isLeasedOnly":true,"own":{"seenAt":1798596068153,"endsAt":1798596078153}}
    {"service":"web","site":"iad","source":"endpoint:198.51.100.28","endpoints":[{"address":"198.51.100.28"}],"since":[1798596068016],"at":1798596068016,"writtenAt":1798596068016,"server":"fra/ns1","author":"root","expiresAt":1798596078016,"isLeasedOnly":true,"hasLapsed":true,"own":{"seenAt":1798596068153}}
    {"savedAt":1798596083423,"silentMs":256}
    {"service":"web","site":"fra","source":"gone","endpoints":[],"at":1798596086695,"writtenAt":1798596086694,"server":"fra/ns1","author":"admin","forcedAt":1798596086695,"own":{"seenAt":1798596086730}}
    {"savedAt":1798596093537,"silentMs":375}
    {"savedAt":1798596103579,"silentMs":363}
    {"savedAt":1798596113638,"silentMs":358}
  state-ns2/state.json: |
    16c3fcf2c04c8a31aecd34e64b759e9ec5124b46bf38f3cc31d5e125adfe03c3
    {"format":1,"verdicts":{"":{"web/fra/192.0.2.10":[1,203478,0,604800000,0,0],"web/iad/198.51.100.10":[1,203478,0,604800000,0,0],"web/sin/203.0.113.10":[1,203478,0,604800000,0,0],"web/sin/203.0.113.11":[1,203478,0,604800000,0,0],"near/fra/192.0.2.40":[1,203478,0,604800000,0,0],"near/iad/198.51.100.40":[1,203478,0,604800000,0,0],"near/sin/203.0.113.40":[1,203478,0,604800000,0,0],"app/fra/192.0.2.50":[1,203478,0,604800000,0,0],"few/fra/192.0.2.90":[1,203478,0,604800000,0,0],"few/fra/192.0.2.91":[1,203478,0,604800000,0,0],"few/iad/198.51.100.90":[1,203478,0,604800000,0,0],"cdn/fra/edge.cdn.example.":[1,203478,0,604800000,0,0],"cdn/fra/edge.cdn.example./192.0.2.61":[1,203408,0,604800000,0,0],"cdn/fra/edge.cdn.example./192.0.2.62":[1,203408,0,604800000,0,0],"web/fra/192.0.2.31":[1,202371,0,604800000,0,0],"web/iad/198.51.100.33":[1,202371,0,604800000,0,0],"web/iad/198.51.100.34":[1,202371,0,604800000,0,0],"web/fra/192.0.2.32":[1,202371,0,604800000,0,0],"web/fra/192.0.2.34":[1,202371,0,604800000,0,0],"web/fra/192.0.2.21":[1,61222,0,604800000,0,0],"web/fra/192.0.2.22":[1,61222,0,604800000,0,0],"web/iad/198.51.100.26":[1,60813,0,604800000,0,0],"web/fra/192.0.2.35":[1,60138,0,604800000,0,0],"web/fra/192.0.2.36":[2,60138,0,604800000,0,0],"web/iad/198.51.100.24":[1,50090,0,604800000,0,0],"web/fra/192.0.2.25":[1,49638,0,604800000,0,0],"cart.apps.shop.example/fra/192.0.2.50":[1,49430,0,604800000,0,0],"cart.apps.shop.example/iad/198.51.100.23":[1,49430,0,604800000,0,0]}},"newcomers":{},"pools":{},"absent":[],"overrides":{"made":[{"id":"9cfab0771e","target":{"kind":"site","site":"sin"},"action":"drain","drill":true,"reason":"cleared","author":"admin","createdAt":1798596084063,"expiresAt":1798599684063},{"id":"82face352d","target":{"kind":"site","site":"sin"},"action":"drain","drill":true,"reason":"running","author":"admin","createdAt":1798596088151,"expiresAt":1798682488151},{"id":"alert-1ba389a2b35f-mjuohs00-1016364021670","target":{"kind":"endpoint","service":"web","site":"sin","endpoint":"203.0.113.10"},"action":"drain","alerts":{"version":1,"replaces":[],"firing":[{"key":"1ba389a2b35f","start":1767225600000,"joined":1,"until":1799200901648,"name":"Disk"}],"resolved":[]},"reason":"alert Disk: disk full","author":"pager","createdAt":1798596101648,"expiresAt":1799200901648},{"id":"alert-91367d4550b6-mjuohs00-266720677997","target":{"kind":"pool","service":"near","site":"sin"},"action":"drain","alerts":{"version":1,"replaces":[],"firing":[{"key":"91367d4550b6","start":1767225600000,"joined":1,"until":1799200901648,"name":"Errors"},{"key":"de84b42eea2b","start":1767225600000,"joined":1,"until":1799200901648,"name":"Slow"}],"resolved":[]},"reason":"alert Errors (and 1 more)","author":"pager","createdAt":1798596101648,"expiresAt":1799200901648}],"cleared":[{"id":"9cfab0771e","by":"root","at":1798596086316}],"partial":[{"id":"888bd5345b","target":{"kind":"pool","service":"near","site":"fra"},"action":"drain","percent":25,"reason":"quarter","author":"alice","createdAt":1798596092200},{"id":"16ede09974","target":{"kind":"site","site":"iad"},"action":"drain","percent":10,"reason":"tenth","author":"alice","createdAt":1798596100946,"startsAt":7195046400000,"expiresAt":7195060800000}]},"challenges":{"made":[{"id":"367b3c4caf27b86e","name":"_acme-challenge.www.shop.example.","value":"updated","author":"update:acme","createdAt":1798596074516,"expiresAt":1798599674516}],"cleared":[]},"revoked":{"made":[{"id":"5b94c38ee03277f7","sha256":"c17d214d34ad674234006cfb813be9e57f3f7ac3a1695857bae41f2fedef9a29","createdAt":1798596105027},{"id":"0116bc43234e9e83","sha256":"68238cd25127dd44bf5216282fa8e36bc5c443bbe643e7eed17b8671576ba568","createdAt":1798596108385}],"cleared":[]},"resolved":{"made":[],"cleared":[]},"pushes":{},"shares":{"sites":{"fra":{"isUp":true,"mean":{"fixed":0,"own":0,"taken":0,"gone":0,"keeps":1,"takes":1},"reported":{"ageMs":0,"sent":0,"sentLong":0,"countedMs":0,"problem":"no load reported yet"},"most":320000,"keeps":1,"takes":1},"iad":{"isUp":true,"mean":{"fixed":0,"own":0,"taken":0,"gone":0,"keeps":1,"takes":1},"reported":{"ageMs":0,"sent":0,"sentLong":0,"countedMs":0,"problem":"no load reported yet"},"most":320000,"keeps":1,"takes":1},"sin":{"isUp":false,"mean":{"fixed":0,"own":0,"taken":0,"gone":0,"keeps":1,"takes":1},"reported":{"ageMs":0,"sent":0,"sentLong":0,"countedMs":0,"problem":"no load reported yet"},"most":320000,"keeps":1,"takes":1}},"sought":0},"exchange":{"start":1798595909251.194,"entries":{"server:fra/ns1":"{\"format\":1,\"life\":1798595909167,\"beat\":156,\"start\":1798595909167.367,\"parts\":{\"overrides\":7,\"challenges\":2,\"pushes\":1,\"checks\":1,\"page\":1,\"detail\":1},\"more\":{\"revoked\":3,\"resolved\":1,\"listsa\":18,\"listsb\":8,\"listsc\":1,\"listsd\":1,\"listse\":1,\"listsf\":1,\"receivers\":1,\"revisions\":4,\"rollouts\":17,\"readings\":5,\"incidents\":1,\"traffic\":2},\"body\":{\"cut\":false,\"words\":{\"e3b0c44298fc1c14\":\"\"},\"version\":\"0.4.0\",\"commit\":\"7faabb54cb80\",\"time\":1798596120000,\"revision\":\"361c89219a57\",\"bareRevision\":\"662b06e992e9\",\"digest\":\"10cb98ecd09e\",\"digestAt\":1798596088221,\"sources\":\"123sch4,,,,,b8ef92,,,,,,,,,,\",\"lived\":203549,\"queries\":{\"answered\":0.03317149265420646,\"lost\":0},\"load\":{\"fra\":{\"fixed\":0,\"own\":0,\"taken\":0,\"gone\":0},\"iad\":{\"fixed\":0,\"own\":0,\"taken\":0,\"gone\":0},\"sin\":{\"fixed\":0,\"own\":0,\"taken\":0,\"gone\":0}},\"shares\":{\"sites\":{\"fra\":{\"isUp\":true,\"mean\":{\"fixed\":0,\"own\":0,\"taken\":0,\"gone\":0,\"keeps\":1,\"takes\":1},\"reported\":{\"ageMs\":0,\"sent\":0,\"sentLong\":0,\"countedMs\":0,\"problem\":\"no load reported yet\"},\"most\":320000,\"keeps\":1,\"takes\":1},\"iad\":{\"isUp\":true,\"mean\":{\"fixed\":0,\"own\":0,\"taken\":0,\"gone\":0,\"keeps\":1,\"takes\":1},\"reported\":{\"ageMs\":0,\"sent\":0,\"sentLong\":0,\"countedMs\":0,\"problem\":\"no load reported yet\"},\"most\":320000,\"keeps\":1,\"takes\":1},\"sin\":{\"isUp\":false,\"mean\":{\"fixed\":0,\"own\":0,\"taken\":0,\"gone\":0,\"keeps\":1,\"takes\":1},\"reported\":{\"ageMs\":0,\"sent\":0,\"sentLong\":0,\"countedMs\":0,\"problem\":\"no load reported yet\"},\"most\":320000,\"keeps\":1,\"takes\":1}},\"sought\":0},\"uptime\":212032,\"steady\":203549,\"places\":[\"fra\",\"iad\"]}}\n1j7RI6K4klnvj9yA1Oqu2VjQcR+0v3Pqs+96OAaVaOqyVAHie2kd3pbdGAH4t6Z80lK8n1D5ZOJpVVn018iCCQ=="}}}
  state-ns2/token: |
    Bbpt9gyPdRzNpH0BTf9ZOOQFFmDXL2TDLTCa672RA-g
  state-ns2/tracked-incidents.json: |
    a8285a425898774591fe533feb210111cbaea6c7dbc768f2816c2c63a1f15ea9
    {"format":1,"ids":[]}
  state-ns2/traffic.json: |
    a13776f0b3a38f6b1ca2f930acb34e84ef09df644c06d7e4147c84f86d4415b3
    {"format":1,"at":1798596123913,"firstAt":1798596105947,"ledger":{"hour":{"series":[[1798596060000,{"queries":[["",2]]}]],"lists":[[1798596000000,{"queries":[["",2]],"zones":[["counted.example.",2]],"types":[["A",1],["TXT",1]],"rcodes":[["NOERROR",2]],"names":[["ns1.counted.example.",2]],"countries":[["",2]],"resolversWithoutSubnet":[["127.0.0.1",2]]}]]},"day":{"series":[[1798596000000,{"queries":[["",2]]}]],"lists":[[1798596000000,{"queries":[["",2]],"zones":[["counted.example.",2]],"types":[["A",1],["TXT",1]],"rcodes":[["NOERROR",2]],"names":[["ns1.counted.example.",2]],"countries":[["",2]],"resolversWithoutSubnet":[["127.0.0.1",2]]}]]},"week":{"series":[[1798596000000,{"queries":[["",2]]}]],"lists":[[1798588800000,{"queries":[["",2]],"zones":[["counted.example.",2]],"types":[["A",1],["TXT",1]],"rcodes":[["NOERROR",2]],"names":[["ns1.counted.example.",2]],"countries":[["",2]],"resolversWithoutSubnet":[["127.0.0.1",2]]}]]}},"classes":[],"others":[["fra/ns1",{"at":1798596120351,"firstAt":1798596075495,"spans":{"hour":{"series":[[1798596060000,{"queries":[["",2]],"sites":[["fra",1]]}]],"since":1798596000000,"lists":{"queries":[["",2]],"services":[["cdn",1]],"zones":[["counted.example.",1],["shop.example.",1]],"types":[["A",2]],"rcodes":[["NOERROR",2]],"names":[["cdn.shop.example.",1],["ns1.counted.example.",1]],"countries":[["",2]],"resolversWithoutSubnet":[["127.0.0.1",2]]}},"day":{"series":[[1798596000000,{"queries":[["",2]],"sites":[["fra",1]]}]],"since":1798596000000,"lists":{"queries":[["",2]],"services":[["cdn",1]],"zones":[["counted.example.",1],["shop.example.",1]],"types":[["A",2]],"rcodes":[["NOERROR",2]],"names":[["cdn.shop.example.",1],["ns1.counted.example.",1]],"countries":[["",2]],"resolversWithoutSubnet":[["127.0.0.1",2]]}},"week":{"series":[[1798596000000,{"queries":[["",2]],"sites":[["fra",1]]}]],"since":1798588800000,"lists":{"queries":[["",2]],"services":[["cdn",1]],"zones":[["counted.example.",1],["shop.example.",1]],"types":[["A",2]],"rcodes":[["NOERROR",2]],"names":[["cdn.shop.example.",1],["ns1.counted.example.",1]],"countries":[["",2]],"resolversWithoutSubnet":[["127.0.0.1",2]]}}},"classes":[{"service":"cdn","map":"none","classes":[[0,0.99]]}]}]]}
  state/access.json: |
    {{checksum}}
    {"format":1,"tokens":{"file":"{{folder}}/keys/tokens.yaml","names":{"3404b2ea5fd48f261fe1434c916038cdae4c9d6d96f8c1751fa93ef1f6fb8cef":"grafana","0e590e8ffce2a43e9d7f93d123357f3aaf577e4b7f9653fdc5e58417620f788c":"alice","163b50a9f703787979776d9e39578d5ea3eedefdb554087576079e9a9d5f4ea0":"batch"},"revocations":{}},"signOuts":{}}
  state/aliases.json: |
    39c081f36170e9cd298005581e0ef358d2e28e8711a0340761cff4f5b6fdca5f
    {"format":1,"aliases":[]}
  state/history/2026-12-30.jsonl: |
    {"kind":"running","at":1798595843797,"since":1798595843797}
    {"kind":"configuration","at":1798595843798,"server":"fra/ns1","by":"start","revision":"8e61aabe6d02","changes":[],"error":null}
    {"kind":"served","at":1798595843798,"revision":"8e61aabe6d02"}
    {"kind":"transition","endpoint":"probed/iad/127.0.0.1","from":"unknown","to":"up","at":1798595845035,"reason":"status 200","sequence":1798595845035}
    {"kind":"shares","at":1798595853802,"shares":[]}
    {"kind":"problem","at":1798595853802,"action":"began","problem":"alias_failing","level":"warn","subject":"edge.cdn.example","message":"alias edge.cdn.example not resolved, answering without it: the resolver cannot be reached"}
    {"kind":"transition","endpoint":"worker/iad/198.51.100.70","from":"unknown","to":"up","at":1798595860851,"reason":"pushed ok","sequence":1798595860851}
    {"kind":"transition","endpoint":"worker/fra/192.0.2.70","from":"unknown","to":"up","at":1798595860926,"reason":"pushed ok","sequence":1798595860926}
    {"kind":"transition","endpoint":"worker/fra/192.0.2.70","from":"up","to":"down","at":1798595860978,"reason":"disk","sequence":1798595860978}
    {"kind":"transition","endpoint":"web/sin/203.0.113.10","from":"up","to":"down","at":1798595872320,"reason":"forced down by bob: flood","sequence":1798595872320}
    {"kind":"override","at":1798595866684,"override":{"id":"2a7c3bf429","target":{"kind":"endpoint","service":"web","site":"fra","endpoint":"192.0.2.12"},"action":"drain","reason":"kernel","author":"alice","createdAt":1798595866684}}
    {"kind":"override","at":1798595872238,"override":{"id":"7b4578e5f2","target":{"kind":"pool","service":"web","site":"sin"},"action":"down","reason":"flood","author":"bob","createdAt":1798595872238,"expiresAt":1801187872238}}
    {"kind":"override","at":1798595877040,"override":{"id":"7b4578e5f3","target":{"kind":"site","site":"iad"},"action":"drain","reason":"planned","author":"alice","createdAt":1798595877040,"startsAt":7195046400000,"expiresAt":7195060800000}}
    {"kind":"override","at":1798595880835,"override":{"id":"2a7c3bf42a","target":{"kind":"site","site":"fra"},"action":"drain","reason":"cleared","author":"alice","createdAt":1798595880835}}
    {"kind":"clearing","at":1798595881130,"clearing":{"id":"2a7c3bf42a","by":"bob","at":1798595881130}}
    {"kind":"running","at":1798595884894,"since":1798595843797}
  state/history/configurations/8e61aabe6d02.gz: |
    [["{{folder}}/windrose.yaml",1671],["{{folder}}/keys/dnssec/Kgslb.example.+013+19943.key",261],["{{folder}}/gslb.zone",88]]
    listen: ["127.0.0.1:26411"]
    state_dir: state
    geo:
      databases: [test.mmdb]
      networks: [{ prefix: 10.20.0.0/16, sites: [iad], comment: office }]
    sites:
      fra: { title: Frankfurt, at: [50.11, 8.68], country: DE, capacity: 400000 }
      iad: { at: [38.95, -77.45], country: US, capacity: 400000 }
      sin: { country: SG }
    checks:
      app: { type: http, port: 26414, interval: 4s, timeout: 3500ms, down_after: 20s, keep_connection: 10m }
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
      copy.example: { records: { primaries: ["127.0.0.1:26415"], tsig: tsig.key } }
    health:
      stores: ["redis://127.0.0.1:26410"]
      vantage: fra
      name: ns1
      control: []
      keys: keys/fleet.yaml
      signing_key: keys/server-fra-ns1.pem
    control: { listen: "127.0.0.1:26412", tokens: keys/tokens.yaml }
    server: { udp_threads: 1, stop_delay: 0s, resolvers: ["127.0.0.1:26419"] }
    ; This is a key-signing key, keyid 19943, for gslb.example.
    ; Created: 20261230015654
    ; Publish: 20261229015654
    ; Activate: 20261229015654
    gslb.example. IN DNSKEY 257 3 13 NWQm2PaOH2EwqioTei/k0fZTGumVU0uhZv0tPoRFrZZEO6DMKF6kb0B/dUPirC7y7r4+j6wqNstsNdPye8YgOg==
    $TTL 1h
    @ SOA ns1 hostmaster 1 1h 15m 1w 30s
    @ NS ns1
    ns1 A 127.0.0.1
    note TXT "static"
  state/incidents/8e297b77c0c5ee23f57c594a.json: '{"format":1,"server":"fra/ns1","savedAt":1798595884821,"incident":{"id":"fra-20261230T015741Z","site":"fra","reason":"disk","firstFailureAt":1798595860965,"downAt":1798595861002,"worseAt":1798595861002,"cachesExpireAt":1798595891002,"watchingSince":1798595843799,"services":[{"service":"worker","moved":[{"to":"iad","share":1}],"outages":[{"seenAt":1798595861002,"began":{"earliest":null,"latest":1798595860965},"reason":"disk","isPartial":false,"isDown":true,"reach":0,"ttlMs":30000,"leftAt":1798595861002}],"unserved":[],"periodsLeftOut":0,"weighted":{"by":"population","units":507191754,"moved":[{"to":"iad","share":1}]}}],"servers":[{"server":"fra/ns1","answersChangedAt":1798595861002}],"full":[],"isRemoved":false},"fleet":[],"seenFrom":[],"isClockWrong":false,"traffic":[{"service":"worker","answers":0,"moved":{"by":"population","units":507191754,"moved":[{"to":"iad","share":1}]}}],"actions":[{"at":1798595866684,"by":"alice","text":"drain of web/fra/192.0.2.12 made: kernel"},{"at":1798595872238,"by":"bob","text":"down of web/sin made: flood"},{"at":1798595877040,"by":"alice","text":"drain of site:iad made: planned"},{"at":1798595880835,"by":"alice","text":"drain of site:fra made: cleared"},{"at":1798595881130,"by":"bob","text":"drain of site:fra cleared: cleared"}],"pages":[]}'
  state/migrated.json: |
    d9948ce9e90befae1b1d4e8db41eea4d1be2dedf90d11fbd2d641aec746042e2
    {"format":1,"done":["redis://127.0.0.1:26410 default"]}
  state/overridden.json: |
    e7ce805854b68f304165eeb1b3a9c1741e7ce6c7493513bf99ef282d3f89cb7b
    {"format":1,"configured":["web/fra/192.0.2.12"]}
  state/own-file: |
    {{folder}}/windrose.yaml
  state/state.json: |
    52b0fe72045050872217108c9f887ae94a605dd6c574dbcb95e5851a31925539
    {"format":1,"verdicts":{"":{"web/fra/192.0.2.10":[1,41813,0,604800000,0,0],"web/fra/192.0.2.11":[1,41813,0,604800000,0,0],"web/fra/192.0.2.12":[1,41813,0,604800000,0,0],"web/iad/198.51.100.10":[1,41813,0,604800000,0,0],"web/iad/2001:db8::10":[1,41813,0,604800000,0,0],"web/sin/203.0.113.10":[1,41813,0,604800000,0,0],"law/fra/192.0.2.20":[1,41813,0,604800000,0,0],"law/iad/198.51.100.20":[1,41813,0,604800000,0,0],"law/sin/203.0.113.20":[1,41813,0,604800000,0,0],"worker/fra/192.0.2.70":[2,24009,1,24009,0,0],"worker/iad/198.51.100.70":[1,24125,0,604800000,0,0],"probed/iad/127.0.0.1":[1,39982,0,604800000,0,0],"cdn/iad/edge.cdn.example.":[1,41813,0,604800000,0,0],"cdn/iad/198.51.100.80":[1,41813,0,604800000,0,0]}},"newcomers":{},"pools":{"worker/fra":{"ipv4":[2,24009,1,24009,0,0]}},"absent":[],"overrides":{"made":[{"id":"2a7c3bf429","target":{"kind":"endpoint","service":"web","site":"fra","endpoint":"192.0.2.12"},"action":"drain","reason":"kernel","author":"alice","createdAt":1798595866684},{"id":"7b4578e5f2","target":{"kind":"pool","service":"web","site":"sin"},"action":"down","reason":"flood","author":"bob","createdAt":1798595872238,"expiresAt":1801187872238},{"id":"2a7c3bf42a","target":{"kind":"site","site":"fra"},"action":"drain","reason":"cleared","author":"alice","createdAt":1798595880835}],"cleared":[{"id":"2a7c3bf42a","by":"bob","at":1798595881130}],"planned":[{"id":"7b4578e5f3","target":{"kind":"site","site":"iad"},"action":"drain","reason":"planned","author":"alice","createdAt":1798595877040,"startsAt":7195046400000,"expiresAt":7195060800000}]},"challenges":{"made":[{"id":"9b4e4d05e5","name":"_acme-challenge.www.gslb.example.","value":"frozen-frozen-frozen-frozen-frozen-frozen-0","author":"certbot","createdAt":1798595881312,"expiresAt":1799200681312}],"cleared":[]},"revoked":{"made":[],"cleared":[]},"resolved":{"made":[],"cleared":[]},"pushes":{"1d91953b8aaf19d101fd6d00104f140a":["ok","",24154,1798595860820,"fra/ns1"],"34ba3bd678f7285c843a054e670d96c3":["critical","disk",24010,1798595860964,"fra/ns1"]},"shares":{"sites":{"fra":{"isUp":true,"mean":{"fixed":0,"own":0,"taken":0,"gone":0,"keeps":1,"takes":1},"reported":{"ageMs":0,"sent":0,"sentLong":0,"countedMs":0,"problem":"no load reported yet"},"most":320000,"keeps":1,"takes":1},"iad":{"isUp":true,"mean":{"fixed":0,"own":0,"taken":0,"gone":0,"keeps":1,"takes":1},"reported":{"ageMs":0,"sent":0,"sentLong":0,"countedMs":0,"problem":"no load reported yet"},"most":320000,"keeps":1,"takes":1},"sin":{"isUp":true,"mean":{"fixed":0,"own":0,"taken":0,"gone":0,"keeps":1,"takes":1},"reported":{"ageMs":0,"sent":0,"sentLong":0,"countedMs":0,"problem":"no load reported yet"},"most":null,"keeps":1,"takes":1}},"sought":0},"prober":{"seenUp":["127.0.0.1"],"control":[],"list":"f39afcc565288a5a","words":"AQ=="},"exchange":{"start":1798595832612.056,"entries":{"agent:sin/probe-1":"{\"format\":1,\"life\":1798595854079,\"beat\":14,\"start\":1798595854079.658,\"parts\":{\"detail\":1},\"body\":{\"left\":true}}\nk+urqpD6St5L5nRN35c/10VFGjft3eISiAPDlg16EMHlZpMNKz6vq3BPLuBUtAGuFTIGIVCXeRCl1O8qVvLvCA=="}}}
  state/token: |
    3n2ay10_QxhBVUEn_9NpPnnDqe5CoCJhGCuVwAzTXH8
  state/tracked-incidents.json: |
    6b0d484d9b3dbf756c7d27e91c6239d4d2b98b42c59b9c262061d58d6074557f
    {"format":1,"ids":["fra-20261230T015741Z"]}
  state/traffic.json: |
    c22f722f55d99ea626af385ffa6ecf4d719795250a25b671dd15519cdf4f83d1
    {"format":1,"at":1798595884899,"firstAt":1798595880518,"ledger":{"hour":{"series":[[1798595880000,{"queries":[["",1]]}]],"lists":[[1798595700000,{"queries":[["",1]],"zones":[["copy.example.",1]],"types":[["TXT",1]],"rcodes":[["NOERROR",1]],"names":[["note.copy.example.",1]],"countries":[["",1]],"resolversWithoutSubnet":[["127.0.0.1",1]]}]]},"day":{"series":[[1798595100000,{"queries":[["",1]]}]],"lists":[[1798592400000,{"queries":[["",1]],"zones":[["copy.example.",1]],"types":[["TXT",1]],"rcodes":[["NOERROR",1]],"names":[["note.copy.example.",1]],"countries":[["",1]],"resolversWithoutSubnet":[["127.0.0.1",1]]}]]},"week":{"series":[[1798592400000,{"queries":[["",1]]}]],"lists":[[1798588800000,{"queries":[["",1]],"zones":[["copy.example.",1]],"types":[["TXT",1]],"rcodes":[["NOERROR",1]],"names":[["note.copy.example.",1]],"countries":[["",1]],"resolversWithoutSubnet":[["127.0.0.1",1]]}]]}},"classes":[],"others":[]}
  state/zones/copy.example.zone: |
    copy.example. 3600 IN SOA ns1.copy.example. hostmaster.copy.example. 1798595827 3600 900 604800 30
    copy.example. 3600 IN NS ns1.copy.example.
    ns1.copy.example. 3600 IN A 127.0.0.1
    note.copy.example. 3600 IN TXT "static"
store:
  - - SET
    - windrose:{default}:agent:sin/probe-1
    - |-
      {"format":1,"life":1798595854079,"beat":14,"start":1798595854079.658,"parts":{"detail":1},"body":{"left":true}}
      k+urqpD6St5L5nRN35c/10VFGjft3eISiAPDlg16EMHlZpMNKz6vq3BPLuBUtAGuFTIGIVCXeRCl1O8qVvLvCA==
  - - SET
    - windrose:{default}:agent:sin/probe-1:detail
    - |-
      {"format":1,"life":1798595854079,"part":1,"body":{"9af1d4411227a19c":{"reasons":[["status 200",1,[2]]],"latency":[0,0,21],"loads":[]}}}
      EjGQwt3o6txuPBZ5OAVlBoNLGTceFicZwH4sq/NIAcwbH2DURvMcCNi0cXINL20tQrH5+jqQFrxF3lb41fVQCg==
  - - SET
    - windrose:{default}:server:fra/ns1
    - |-
      {"format":1,"life":1798595832612,"beat":29,"start":1798595832612.056,"parts":{"overrides":6,"challenges":2,"pushes":4,"checks":1,"page":1,"detail":3},"more":{"revoked":1,"resolved":1,"listsa":1,"listsb":1,"listsc":1,"listsd":1,"listse":1,"listsf":1,"receivers":1,"readings":1,"incidents":3},"body":{"cut":false,"words":{"9af1d4411227a19c":"EA=="},"version":"0.4.0","commit":"7faabb54cb80","time":1798595880000,"revision":"8e61aabe6d02","bareRevision":"0b80667299ee","digest":"69098055697b","digestAt":1798595881178,"sources":"","lived":40668,"queries":{"answered":0,"lost":0},"load":{"fra":{"fixed":0,"own":0,"taken":0,"gone":0},"iad":{"fixed":0,"own":0,"taken":0,"gone":0},"sin":{"fixed":0,"own":0,"taken":0,"gone":0}},"shares":{"sites":{"fra":{"isUp":true,"mean":{"fixed":0,"own":0,"taken":0,"gone":0,"keeps":1,"takes":1},"reported":{"ageMs":0,"sent":0,"sentLong":0,"countedMs":0,"problem":"no load reported yet"},"most":320000,"keeps":1,"takes":1},"iad":{"isUp":true,"mean":{"fixed":0,"own":0,"taken":0,"gone":0,"keeps":1,"takes":1},"reported":{"ageMs":0,"sent":0,"sentLong":0,"countedMs":0,"problem":"no load reported yet"},"most":320000,"keeps":1,"takes":1},"sin":{"isUp":true,"mean":{"fixed":0,"own":0,"taken":0,"gone":0,"keeps":1,"takes":1},"reported":{"ageMs":0,"sent":0,"sentLong":0,"countedMs":0,"problem":"no load reported yet"},"most":null,"keeps":1,"takes":1}},"sought":0},"uptime":51023,"steady":40668,"places":["fra","sin"]}}
      o61w0pn4+nF4rN5ApTSq4cjL5VYgG5ODQZC5MpVzdww0NUpcuMM4bwLlla86mvYb7L22aM+K9OoDyxq7PFGlDw==
  - - SET
    - windrose:{default}:server:fra/ns1:challenges
    - |-
      {"format":1,"life":1798595832612,"part":2,"body":{"made":[{"id":"9b4e4d05e5","name":"_acme-challenge.www.gslb.example.","value":"frozen-frozen-frozen-frozen-frozen-frozen-0","author":"certbot","createdAt":1798595881312,"expiresAt":1799200681312}],"cleared":[],"ends":{"start":1798595832612.056,"at":{"9b4e4d05e5":604848701}}}}
      K9Qk8DfKcx0tLs5ndVcCyef9ULMAM90skwyAKpIxyRNzy5IIt36xnEWTRIBBWBASq7Zr+GwPD43RRCg5TW/xCg==
  - - SET
    - windrose:{default}:server:fra/ns1:checks
    - |-
      {"format":1,"life":1798595832612,"part":1,"body":{"list":"9af1d4411227a19c","targets":[{"id":"1d91953b8aaf19d101fd6d00104f140a","address":"198.51.100.70","family":"ipv4","check":{"type":"push","name":"heartbeat","intervalMs":0,"timeoutMs":0,"rise":1,"fall":1,"jitter":0,"ttlMs":86400000}},{"id":"34ba3bd678f7285c843a054e670d96c3","address":"192.0.2.70","family":"ipv4","check":{"type":"push","name":"heartbeat","intervalMs":0,"timeoutMs":0,"rise":1,"fall":1,"jitter":0,"ttlMs":86400000}},{"id":"d84a94dc7dc4801ce743090fcca2c91b","address":"127.0.0.1","family":"ipv4","check":{"type":"http","name":"app","intervalMs":4000,"timeoutMs":3500,"rise":5,"fall":6,"jitter":0.1,"downAfterMs":20000,"keepConnectionMs":600000,"port":26414,"method":"GET","path":"/","headers":{},"expectStatus":[[200,299]],"bodyLimit":65536,"ownTiming":{"fall":3}},"site":"iad"}]}}
      gUgvLPpUdbWYjLRPfuXHq93WjIwaRN0PMipbi2svMDUEqDLKz2IZeji6EZPxjj1ujY1Lyvo9UbZgu76PiU6WAA==
  - - SET
    - windrose:{default}:server:fra/ns1:detail
    - |-
      {"format":1,"life":1798595832612,"part":3,"body":{"9af1d4411227a19c":{"reasons":[["status 200",1,[2]]],"latency":[0,0,25],"loads":[]}}}
      N/GnRzANqCpllZZ6bkuut0TdODBvGUGZ/7Fi1RIayaZ/B1Ng9ya8Af5wDMk2N8Bvr1Kbc5N6lxciJUtYXdEIDA==
  - - SET
    - windrose:{default}:server:fra/ns1:incidents
    - |-
      {"format":1,"life":1798595832612,"part":3,"body":{"has":"c5vDvJoD","horizon":0,"open":["fra-20261230T015741Z"],"offered":[]}}
      Buj5JeJ+Pw2kVHJeFW1RY8MrHb1tT++PfM7yjBDvc7jqUC6ZvukLLp6bWfGwW5MBm2tlvh8hh+1U5NacJkx4AQ==
  - - SET
    - windrose:{default}:server:fra/ns1:listsa
    - |-
      {"format":1,"life":1798595832612,"part":1,"body":[]}
      xO6KajfHLspW5dhC8IF+kgKvamRhwzp/fI+GOvmvMDBh628D1cI8bdof0Tv+g/Y7xh0EbzlxybER0ZhGpB1dCA==
  - - SET
    - windrose:{default}:server:fra/ns1:listsb
    - |-
      {"format":1,"life":1798595832612,"part":1,"body":[]}
      v55YNXzbGkvBw2aeAethcKeFB/0yeQDn7qQI2zKRNL5qnog9la/gam/TXsdjwM3hNs2CJUSjuc77PUgCGdBABg==
  - - SET
    - windrose:{default}:server:fra/ns1:listsc
    - |-
      {"format":1,"life":1798595832612,"part":1,"body":[]}
      lmPGLkx7SSmtTHEAOBe9nR3/EMNmvIfVgc3qbR2UyFPh4X42UB6FvavmX8xQSdUDYxVbOLxZe4jg3+8BpXMgCw==
  - - SET
    - windrose:{default}:server:fra/ns1:listsd
    - |-
      {"format":1,"life":1798595832612,"part":1,"body":[]}
      ljKML7/SDXpCNieD3vkZ13AT0U6jWtlq4wHZr1Z7SR7C21UvXyHT9a7iD7VldFAwFewP4efSlV1f+i1CuShPAQ==
  - - SET
    - windrose:{default}:server:fra/ns1:listse
    - |-
      {"format":1,"life":1798595832612,"part":1,"body":[]}
      1+vAwByU3H9htF1oNJbWunfOrguMKLXd3hGNPjHNzcXcUI8LNjqEQ7ySIsiY7XFQOCH+4I5ISZKDWIJZidJKAA==
  - - SET
    - windrose:{default}:server:fra/ns1:listsf
    - |-
      {"format":1,"life":1798595832612,"part":1,"body":[]}
      GAR+3Ve+7yCZc7DcdYpFYbcBAtz6RGuuKtbuLrmHadwNcEKAkDwXlSlZF/7IacVYWVF8m2rTMs59osCNOgeKBg==
  - - SET
    - windrose:{default}:server:fra/ns1:overrides
    - |-
      {"format":1,"life":1798595832612,"part":6,"body":{"made":[{"id":"2a7c3bf429","target":{"kind":"endpoint","service":"web","site":"fra","endpoint":"192.0.2.12"},"action":"drain","reason":"kernel","author":"alice","createdAt":1798595866684},{"id":"7b4578e5f2","target":{"kind":"pool","service":"web","site":"sin"},"action":"down","reason":"flood","author":"bob","createdAt":1798595872238,"expiresAt":1801187872238},{"id":"2a7c3bf42a","target":{"kind":"site","site":"fra"},"action":"drain","reason":"cleared","author":"alice","createdAt":1798595880835}],"cleared":[{"id":"2a7c3bf42a","by":"bob","at":1798595881130}],"planned":[{"id":"7b4578e5f3","target":{"kind":"site","site":"iad"},"action":"drain","reason":"planned","author":"alice","createdAt":1798595877040,"startsAt":7195046400000,"expiresAt":7195060800000}],"ends":{"start":1798595832612.056,"at":{"7b4578e5f2":2592039627}}}}
      QRo4oHC36/k2MKdOP+PcvyKHdLUstUps48P4XSJ0HEMjknE4l+5H8ktuE5ie0++MurTSJx0E0UMIGilgO7izAQ==
  - - SET
    - windrose:{default}:server:fra/ns1:page
    - |-
      {"format":1,"life":1798595832612,"part":1,"body":{"url":null,"addresses":["127.0.0.1"]}}
      KC3SexsImLELMRjyhxZMWJAr8a6NKgftlWTJ+PF8BAqt7AJ8IjLtQcergyKPIWN3/rFdQ4tY/yeAdVmx3o7WAw==
  - - SET
    - windrose:{default}:server:fra/ns1:pushes
    - |-
      {"format":1,"life":1798595832612,"part":4,"body":{"lived":17997,"last":{"1d91953b8aaf19d101fd6d00104f140a":["ok","",144,1798595860820,"fra/ns1"],"34ba3bd678f7285c843a054e670d96c3":["critical","disk",0,1798595860964,"fra/ns1"]}}}
      zJb/XF+UEqA5NWpcHVF4KLTU2DmH0g5SyHly7fEgT5HkmaFPgWeKTsIRix+qpVXccElRbKS42s9q1vEc5h1zDw==
  - - SET
    - windrose:{default}:server:fra/ns1:readings
    - |-
      {"format":1,"life":1798595832612,"part":1,"body":{}}
      5qIck/BlO/NiuXkdGgFCjaBBo16kxB3w8hDH365OvIiywfzGWz02zFGGaFHelZaj3kwG+OBDn4R2orN/UuzgDQ==
  - - SET
    - windrose:{default}:server:fra/ns1:receivers
    - |-
      {"format":1,"life":1798595832612,"part":1,"body":{}}
      6k0drNwdk30qDjTxOxfXHaNmlg/J1DO/sl2b6ovnXEOtUWW8Fw+ZVjKoUsie4sRKYebqloF9kC2/IlCfiFXbCQ==
  - - SET
    - windrose:{default}:server:fra/ns1:resolved
    - |-
      {"format":1,"life":1798595832612,"part":1,"body":{"made":[],"cleared":[]}}
      Pl3ul/1jDn5zB/szKzs1khJx4YwNiQwe1QU5EEFgIPcMUcEfFxne5k/Md2xm7trN/i6CsFGUy4RWLelsq2W0Dg==
  - - SET
    - windrose:{default}:server:fra/ns1:revoked
    - |-
      {"format":1,"life":1798595832612,"part":1,"body":{"made":[],"cleared":[]}}
      JpW4JklUvPnqwyY1HHlYWSrlRtmJcgukh/ZAqrAOWA9dmUQwSLLVT/mOV7T7fo4xeGycD9GBfbeT9au5KxGNDw==
  - - SET
    - windrose:{firm}:server:fra/ns1
    - |-
      {"format":1,"life":1798596159470,"beat":42,"start":1798596159470.869,"parts":{"overrides":2,"challenges":1,"pushes":8,"checks":2,"page":1,"detail":2,"told":1},"more":{"revoked":1,"resolved":1,"listsa":2,"listsb":1,"listsc":1,"listsd":1,"listse":1,"listsf":1,"receivers":2,"revisions":4,"rollouts":10,"readings":1,"incidents":3},"body":{"cut":false,"words":{"09d0d8fce8bc5094":"AA=="},"version":"0.4.0","commit":"7faabb54cb80","time":1798596200000,"revision":"1b8b02706d14","bareRevision":"95e0d466e455","digest":"89d46a12d4a1","digestAt":1798596199674,"sources":",,,-,,,,,,,,,,,,","lived":36594,"queries":{"answered":0,"lost":0},"load":{},"uptime":43663,"steady":36594,"places":["fra"]}}
      grDEH6IFdIkcw2zZQaCKiBMhmi4lj3QwmcZkHtq4dIozAn55eqXPi/z/OlwbmL69zGVHu4FeqdxrvrY98BsPBw==
  - - SET
    - windrose:{firm}:server:fra/ns1:challenges
    - |-
      {"format":1,"life":1798596159470,"part":1,"body":{"made":[],"cleared":[]}}
      Vc6c9aesyb47rEXtgYqH0LsTc/1vr6O5uHUmtaOtwx75FMZe4rBSvcvD10AU8pO2VgrnY08t4cCF1TzLztbLBQ==
  - - SET
    - windrose:{firm}:server:fra/ns1:checks
    - |-
      {"format":1,"life":1798596159470,"part":2,"body":{"list":"09d0d8fce8bc5094","targets":[{"id":"3e3eb96ff777e3567907a83c84323c30","address":"203.0.113.60","family":"ipv4","check":{"type":"push","name":"heartbeat","intervalMs":0,"timeoutMs":0,"rise":1,"fall":1,"jitter":0,"ttlMs":86400000}},{"id":"54efcfd2ca0b8ee854f6829ba7a12ea9","address":"192.0.2.30","family":"ipv4","check":{"type":"push","name":"heartbeat","intervalMs":0,"timeoutMs":0,"rise":1,"fall":1,"jitter":0,"ttlMs":86400000}},{"id":"652035ee6a7ce94265ad24a3bd00c5ad","address":"198.51.100.30","family":"ipv4","check":{"type":"push","name":"heartbeat","intervalMs":0,"timeoutMs":0,"rise":1,"fall":1,"jitter":0,"ttlMs":86400000}},{"id":"863cbb4eb227bf57f36eb617eaf9f689","address":"198.51.100.60","family":"ipv4","check":{"type":"push","name":"heartbeat","intervalMs":0,"timeoutMs":0,"rise":1,"fall":1,"jitter":0,"ttlMs":86400000}}]}}
      pB8lFwrbV6SH4JaxAtNcEwkHSm7UnUPazJ3CtuQmi3VU+Gs550VSaH4Mv/lamPKZ0jih9PMOyFbHRpL4cTHaCQ==
  - - SET
    - windrose:{firm}:server:fra/ns1:detail
    - |-
      {"format":1,"life":1798596159470,"part":2,"body":{"09d0d8fce8bc5094":{"reasons":[],"latency":[0,0,0,0],"loads":[]}}}
      Nks52NOS6vd/RDnfoJzbi4Z/wHg4/TzbTuc7CuiylehMXE0PF5bi8GhwH+iMPuiAhKHtbAi1ulOY3LcMlt8pDg==
  - - SET
    - windrose:{firm}:server:fra/ns1:incidents
    - |-
      {"format":1,"life":1798596159470,"part":3,"body":{"has":"xG18Kl3e4JQ15L14","horizon":0,"open":["fra-20261230T020320Z","sin-20261230T020319Z"],"offered":[]}}
      qNDYMslad0sVPqAtfNX7pQy8kT3vePGMQdtGYScnv1hRwY6xgSyPdpPhTzaA+n0sFKldvLuP28lKzbXVIEXvBQ==
  - - SET
    - windrose:{firm}:server:fra/ns1:listsa
    - |-
      {"format":1,"life":1798596159470,"part":2,"body":[{"service":"made.apps.firm.example","site":"fra","source":"update:fra","endpoints":[{"address":"192.0.2.77","ttl":60}],"since":[1798596198799],"at":1798596198799,"writtenAt":1798596198795,"server":"fra/ns1","author":"update:fra","edits":{"at":{"192.0.2.77":1798596198799},"others":[0,0]}}]}
      e4H3nkmCOn1evxnn+dSd+gz2+CSeJZN0wRgQX4DIrX6MDm+8rEIeToCwkbouUij53J3j925Aez5xXtOrgmHGCg==
  - - SET
    - windrose:{firm}:server:fra/ns1:listsb
    - |-
      {"format":1,"life":1798596159470,"part":1,"body":[]}
      vn2z+KS97ZlfAF86twMu4sHubpnR+8rxiLTnz479IplGXpQA0uZpH4oBlbbszDMNZj91Q+trSfbG6L9CscOnDw==
  - - SET
    - windrose:{firm}:server:fra/ns1:listsc
    - |-
      {"format":1,"life":1798596159470,"part":1,"body":[]}
      +YNkxs6z2TK4fiKMrcuAs80zGIXPFjs6AfLkixxH3FQGKSGv9cCOjihekeaRzny8pusNpojS6w17rIuM95pWDg==
  - - SET
    - windrose:{firm}:server:fra/ns1:listsd
    - |-
      {"format":1,"life":1798596159470,"part":1,"body":[]}
      sNrfTP0s3NPMbLwtqzMuKQbBivbE9k9G5dNy+BPnT3WDvt9+wnrzTddmkSMSEWsXL+HLu46IyyZNxX65r1gEDA==
  - - SET
    - windrose:{firm}:server:fra/ns1:listse
    - |-
      {"format":1,"life":1798596159470,"part":1,"body":[]}
      xQhhAVUxI8VdoC4hX43/HetYbnOglxG4i6j57qkyPHPB4x+OIXK/4vDPOmy5QiLFrjdzyQy6Qyvu9DeWcxTdBQ==
  - - SET
    - windrose:{firm}:server:fra/ns1:listsf
    - |-
      {"format":1,"life":1798596159470,"part":1,"body":[]}
      lTFJMxU0e/QHtVFy4siTlMoPaInW8Zilbdq86bf4HgkX3hBYf+Nb+Q4VjFpdcmP0geTHS5eGCCYfe/d3ShT8AA==
  - - SET
    - windrose:{firm}:server:fra/ns1:overrides
    - |-
      {"format":1,"life":1798596159470,"part":2,"body":{"made":[],"cleared":[],"partial":[{"id":"313bb02551","target":{"kind":"pool","service":"cart","site":"iad"},"action":"drain","percent":10,"reason":"deploy","author":"cart-ci (team cart)","createdAt":1798596198964}]}}
      2GXndH6yVCipjprNo6Wi05CSr+lwCqBqpGWJQ+NA5KKaJRU5S5Oop80oZEnGmXYdFIANBz/Oh1pgBG5wAedIDA==
  - - SET
    - windrose:{firm}:server:fra/ns1:page
    - |-
      {"format":1,"life":1798596159470,"part":1,"body":{"url":null,"addresses":["127.0.0.1"],"isProxied":true}}
      NjiSkIJe8bJT92GgfejFgms9mfRlX4zEF40RiyH3WIO/vY6LLUV4IGxpr5Ivluo9IkOpxDHGh0+EC+I+Vo0TAw==
  - - SET
    - windrose:{firm}:server:fra/ns1:pushes
    - |-
      {"format":1,"life":1798596159470,"part":8,"body":{"lived":37175,"last":{"3e3eb96ff777e3567907a83c84323c30":["ok","",0,1798596203714,"fra/ns1"],"54efcfd2ca0b8ee854f6829ba7a12ea9":["critical","fire",4055,1798596199659,"fra/ns1"],"652035ee6a7ce94265ad24a3bd00c5ad":["ok","",18100,1798596185614,"fra/ns1"],"863cbb4eb227bf57f36eb617eaf9f689":["ok","",35074,1798596168640,"fra/ns1"]}}}
      5OT2507xMJKDnV/x2ZsD6e6his3Zb0qoAXIR1qeYXUr4yKoICT6almH4lsJycasE9/f6VDt6Tx5b4B7X+hFLCQ==
  - - SET
    - windrose:{firm}:server:fra/ns1:readings
    - |-
      {"format":1,"life":1798596159470,"part":1,"body":{}}
      zvHcUTArBDI7LQy+O/j3CcM8zq7DJ8kQnozzIF17aIrtMf4mtw750qqD9FuZh0jHNOf2T7vHPupPT5cmOXRhCA==
  - - SET
    - windrose:{firm}:server:fra/ns1:receivers
    - |-
      {"format":1,"life":1798596159470,"part":2,"body":{"21cd1860":"/bin/false: the last notification failed: exit code 1"}}
      plJhUwmTbOfTWIbIdHKGIBKo9mrfMXsUjafUAPtHjmN/qo5fBDUBj9HK+vm1xXaQ6+OKFOr83I58V1YoOo0yDw==
  - - SET
    - windrose:{firm}:server:fra/ns1:resolved
    - |-
      {"format":1,"life":1798596159470,"part":1,"body":{"made":[],"cleared":[]}}
      hIgM1jiETBTKSfrwhMNpe6TcrTJaP1lUnvXWCyvZ7+7rnsw67hCj9PNFqwdKthE1h0kcOQZjZGH3hJNsNu3NCw==
  - - SET
    - windrose:{firm}:server:fra/ns1:revisions
    - |-
      {"format":1,"life":1798596159470,"part":4,"body":{"2bea00d0cbd55a71fa9cfe18fa5ca48d420c8762afa5daae7cfce91adbcf2dd4":"H4sIAAAAAAAAA+VTwY7TMBD9lZHFCUXeuGWB9YmVQFwQHFokpCQHN5lurCZ2ZLtbSpV/R2Mn3Vb0gMSRSxJPxm/em3lzYlvdoWfyxLba9fyXNcgke7VefwHRluYDrL49gvECWutDr3xABwJEC+K+B3GAZe4p6+uKkkpDmY8gFu94znMuSsMydtCmcdYjP6q+Y5I9oZVwgkYFtVEevYSC87uAPvC+bzYVjKXxOtCPE2ydoldt9ya4o4SPn2DMQKvmKvp9RVGvzVV09RlGAqtbrHcRrUXlwgZVoEM4Dihh2Ps2gxA6CaJJ+R7ds67Ry9IAHPROU/ZgO10fJWyV7uwzuvmOz2DGL87wVQaDtV2sGVkVi3xJDRFL/javJgGFeHjP7wUXeU7RVBxADcNlQdV1F7XOsLExxXSJxpboxiniT9UPHcYAgMPausZLOE84xX1AdASVJNIzEQAI2A+dmkZQstdcDYMvmSRuc85+aFJGcYLg9ZMkSnyHRxpEwHjMLpGKF6AqA4PhYF1sm3hY8JwveH63eFPBWJUmoOqTnlq5MOkwqo8wFOKXOrNI8Y9wyarp4u1SGVz0P9ZO6TfGWRo2ZiyyolWhUmllpt2JtafdMTZgJAPLPIf1jzWUzGNtTQN2C6FFIJySxd2gz3kvrmwXdf+L7ZI/Zr3Lm6Zb5lf+oVuX9iHzzh5JfKKsMXux1Fl4wqEuDQ6ftd3/VV+22vnwP7RlHMffDqY8lGsFAAA="}}
      Ek/TcaboZ2iO02PQg42Zwd8MFbelpTI6QzMf54qSq6P/7tQocA0jpHVlequFBSBt8qoEUNlSgHgu6pvesrmHAg==
  - - SET
    - windrose:{firm}:server:fra/ns1:revoked
    - |-
      {"format":1,"life":1798596159470,"part":1,"body":{"made":[],"cleared":[]}}
      Ndzh6he2Vs9CtAl7L4nWbgIPXwon7Ws88GPFzIEtq+UjwekCDBbDIqzLj+3mJvhmhw6brgDwdZGe9OqClD13Bw==
  - - SET
    - windrose:{firm}:server:fra/ns1:rollouts
    - |-
      {"format":1,"life":1798596159470,"part":10,"body":{"ledger":[{"plan":"Plan: no clients move between sites.\n~ note.cart.firm.example. TXT 300 \"first of the team\" -> 300 \"second of the team\"","origin":"vm:/tmp/windrose-release-5m4m9Z/cart/cart.yaml","reason":"second","kind":"apply","author":"root","team":"cart","previous":"0ee51a2cde","heads":{},"ownContent":"c3bb0a5d31623a9cfc75cb4f9e0a92a500679555f5ddabe14a5ca840c2ec610d","content":"2bea00d0cbd55a71fa9cfe18fa5ca48d420c8762afa5daae7cfce91adbcf2dd4","id":"8cc0c2eb55","first":"fra/ns1","at":1798596198240,"parent":"0ee51a2cde","knew":["0ee51a2cde"],"forgot":0,"generation":2,"agreed":["fra/ns1"],"doneAt":1798596198321},{"plan":"Plan: 1 check not run in full; no clients are known to move between sites.\n+ cart.firm.example. is steered by cart\n+ note.cart.firm.example. TXT 300 \"first of the team\"\n? check heartbeat, 2 targets: 2 not run (a push check is not probed)\n+ services.cart added\n~ zones[\"firm.example\"].steer.cart is cart, was not set","origin":"vm:/tmp/windrose-release-5m4m9Z/cart/cart.yaml","allowUnserved":true,"reason":"first","kind":"apply","author":"root","team":"cart","previous":null,"heads":{},"ownContent":"45af6501b7a254d713877671d4cfc918e34b1e413a17d807e97ce258e22ccdb4","content":"dcf2e15be78ecd05a2a22b037b7b76ab835da928a4f77f515ed79c1ad105b6ef","id":"0ee51a2cde","first":"fra/ns1","at":1798596184591,"parent":null,"knew":[],"forgot":0,"generation":1,"agreed":["fra/ns1"],"doneAt":1798596185283}],"serving":"2bea00d0cbd55a71fa9cfe18fa5ca48d420c8762afa5daae7cfce91adbcf2dd4","waiting":[]}}
      cRF7BhpTAlgR0gtWx7tAAbI6BL7WXaXs57ZIASms5k+xi2QHt/VnVhPYTwhEAyWJch1fbkRSqJeLYr+gLc7rAg==
  - - SET
    - windrose:{firm}:server:fra/ns1:told
    - |-
      {"format":1,"life":1798596159470,"part":1,"body":{"12178310/fra":{"status":"down","at":1798596203564,"harms":"jXcG6Q2L drEJjhlj","update":0,"isOwn":true,"services":1,"id":"fra-20261230T020320Z"}}}
      j/fiai4nqL2uvhPrNBiMjaaYSKf7J97aOAbzoVos2gc90Wv7C1ZVvUIlUwccRWTmieIfp0xWkGes92GQYPQmAg==
  - - SET
    - windrose:{shop}:server:fra/ns1
    - |-
      {"format":1,"life":1798595909167,"beat":157,"start":1798595909167.367,"parts":{"overrides":7,"challenges":2,"pushes":1,"checks":1,"page":1,"detail":1},"more":{"revoked":3,"resolved":1,"listsa":18,"listsb":8,"listsc":1,"listsd":1,"listse":1,"listsf":1,"receivers":1,"revisions":4,"rollouts":17,"readings":5,"incidents":1,"traffic":2},"body":{"cut":false,"words":{"e3b0c44298fc1c14":""},"version":"0.4.0","commit":"7faabb54cb80","time":1798596120000,"revision":"361c89219a57","bareRevision":"662b06e992e9","digest":"10cb98ecd09e","digestAt":1798596088221,"sources":"123sch4,,,,,b8ef92,,,,,,,,,,","lived":205549,"queries":{"answered":0.03275331189363364,"lost":0},"load":{"fra":{"fixed":0,"own":0,"taken":0,"gone":0},"iad":{"fixed":0,"own":0,"taken":0,"gone":0},"sin":{"fixed":0,"own":0,"taken":0,"gone":0}},"shares":{"sites":{"fra":{"isUp":true,"mean":{"fixed":0,"own":0,"taken":0,"gone":0,"keeps":1,"takes":1},"reported":{"ageMs":0,"sent":0,"sentLong":0,"countedMs":0,"problem":"no load reported yet"},"most":320000,"keeps":1,"takes":1},"iad":{"isUp":true,"mean":{"fixed":0,"own":0,"taken":0,"gone":0,"keeps":1,"takes":1},"reported":{"ageMs":0,"sent":0,"sentLong":0,"countedMs":0,"problem":"no load reported yet"},"most":320000,"keeps":1,"takes":1},"sin":{"isUp":false,"mean":{"fixed":0,"own":0,"taken":0,"gone":0,"keeps":1,"takes":1},"reported":{"ageMs":0,"sent":0,"sentLong":0,"countedMs":0,"problem":"no load reported yet"},"most":320000,"keeps":1,"takes":1}},"sought":0},"uptime":214032,"steady":205549,"places":["fra","iad"]}}
      vcLDI1sHYb4kIpc/s39qM1guaZazba2kknTfj4LA8f7aAu9V4UnH8xGoOx33LaJ/E3fHFdo4AXlixhx+XBStAQ==
  - - SET
    - windrose:{shop}:server:fra/ns1:challenges
    - |-
      {"format":1,"life":1798595909167,"part":2,"body":{"made":[{"id":"367b3c4caf27b86e","name":"_acme-challenge.www.shop.example.","value":"updated","author":"update:acme","createdAt":1798596074516,"expiresAt":1798599674516}],"cleared":[],"ends":{"start":1798595909167.367,"at":{"367b3c4caf27b86e":3765349}}}}
      5IR3AssztAk0aYttnxEKRAgyNfOk3Y6UHaKTVn68u55Qj5adMFJudmeXi+vylWOGz/v5BNlI2nXlWUBOJ5WsBg==
  - - SET
    - windrose:{shop}:server:fra/ns1:checks
    - |-
      {"format":1,"life":1798595909167,"part":1,"body":{"list":"e3b0c44298fc1c14","targets":[]}}
      qCMdA4X7DzXEMlYf7RyNGudA1YFW8bDMcZTEBP0gZ1XjASD51IzHR9JfcRuoUo5ks8PD9mCXMGxwOCOVAnufDw==
  - - SET
    - windrose:{shop}:server:fra/ns1:detail
    - |-
      {"format":1,"life":1798595909167,"part":1,"body":{"e3b0c44298fc1c14":{"reasons":[],"latency":[],"loads":[]}}}
      37/d04vg5o7mhcn6AJ/7XRPjNa5lYjDabMwfCxtI+ygalhy0uf615k+qeQvmx2H2pKN/WFDclTEFwf3yWaSiAQ==
  - - SET
    - windrose:{shop}:server:fra/ns1:incidents
    - |-
      {"format":1,"life":1798595909167,"part":1,"body":{"has":"","horizon":0,"open":[],"offered":[]}}
      Anh/z4mtMlXPJy9cSU4ksE4eNc+8K7Lz2Lw6NqyfAl5loLbyu1uBsDbnwKwsscq36mHORNXVGhd2VRklYxohDg==
  - - SET
    - windrose:{shop}:server:fra/ns1:listsa
    - |-
      {"format":1,"life":1798595909167,"part":18,"body":[{"service":"web","site":"iad","source":"endpoint:198.51.100.28","endpoints":[{"address":"198.51.100.28"}],"since":[1798596068016],"at":1798596068016,"writtenAt":1798596068016,"server":"fra/ns1","author":"root","expiresAt":1798596078016,"isLeasedOnly":true,"hasLapsed":true},{"service":"web","site":"fra","source":"gone","endpoints":[],"at":1798596086695,"writtenAt":1798596086694,"server":"fra/ns1","author":"admin","forcedAt":1798596086695}]}
      Jp9LF626eMOyJJdaXf0scVKpWEQy3psGMwbLjc2eldabKIFu3nTWijoL+9Zm2WD2jotnRjkfx8V/oTGzRhKFCQ==
  - - SET
    - windrose:{shop}:server:fra/ns1:listsb
    - |-
      {"format":1,"life":1798595909167,"part":8,"body":[{"service":"web","site":"fra","source":"file:plain","endpoints":[{"address":"192.0.2.31","weight":4}],"since":[1798595920771],"isInitial":true,"at":1798596040838,"writtenAt":1798596040838,"server":"fra/ns1","author":"scratch/plain.txt of 2026-12-30T01:58:21.228Z","content":{"file":"scratch/plain.txt","at":1798595901228},"staleAt":1798596340838},{"service":"web","site":"fra","source":"file:sd","endpoints":[{"address":"192.0.2.32"}],"since":[1798595920850],"isInitial":true,"at":1798596040943,"writtenAt":1798596040942,"server":"fra/ns1","author":"scratch/targets.json job=web of 2026-12-30T01:58:21.229Z","content":{"file":"scratch/targets.json job=web","at":1798595901229},"staleAt":1798596340942},{"service":"web","site":"fra","source":"file:yaml","endpoints":[{"address":"192.0.2.34"}],"since":[1798595920882],"isInitial":true,"at":1798596041018,"writtenAt":1798596041018,"server":"fra/ns1","author":"scratch/targets.yaml of 2026-12-30T01:58:21.229Z","content":{"file":"scratch/targets.yaml","at":1798595901229},"staleAt":1798596341018},{"service":"web","site":"iad","source":"srv:consul","endpoints":[{"address":"198.51.100.33","weight":5}],"since":[1798595920833],"standby":[{"address":"198.51.100.34","weight":5,"standby":true}],"isInitial":true,"at":1798596041055,"writtenAt":1798596041055,"server":"fra/ns1","author":"_web._tcp.cdn.example.","staleAt":1798596341055},{"service":"web","site":"fra","source":"asg","endpoints":[{"address":"192.0.2.21"},{"address":"192.0.2.22","weight":7}],"since":[1798596062710,1798596062710],"at":1798596062710,"writtenAt":1798596062698,"server":"fra/ns1","author":"asg"},{"service":"web","site":"fra","source":"gone","endpoints":[{"address":"192.0.2.29"}],"since":[1798596062887],"at":1798596062887,"writtenAt":1798596062886,"server":"fra/ns1","author":"admin"},{"service":"web","site":"iad","source":"shrunk","endpoints":[{"address":"198.51.100.26","heldUntil":1798599663222}],"since":[1798596063016],"at":1798596063223,"writtenAt":1798596063222,"server":"fra/ns1","author":"admin"},{"service":"cart.apps.shop.example","site":"iad","source":"cluster","endpoints":[{"address":"198.51.100.23"}],"since":[1798596063506],"at":1798596063506,"writtenAt":1798596063464,"server":"fra/ns1","author":"admin","isWhole":true},{"service":"*","site":"iad","source":"cluster","endpoints":[],"at":1798596063506,"writtenAt":1798596063464,"server":"fra/ns1","author":"admin","staleAt":1824516063464},{"service":"web","site":"fra","source":"pods","endpoints":[{"address":"192.0.2.35"},{"address":"192.0.2.36","ready":false}],"since":[1798596063776,1798596063776],"at":1798596063776,"writtenAt":1798596063775,"server":"fra/ns1","author":"admin","isWhole":true},{"service":"*","site":"fra","source":"pods","endpoints":[],"at":1798596063776,"writtenAt":1798596063775,"server":"fra/ns1","author":"admin"},{"service":"web","site":"iad","source":"endpoint:198.51.100.28","endpoints":[{"address":"198.51.100.28"}],"since":[1798596068016],"at":1798596068016,"writtenAt":1798596068016,"server":"fra/ns1","author":"root","expiresAt":1798596078016,"isLeasedOnly":true},{"service":"web","site":"iad","source":"endpoint:198.51.100.24","endpoints":[{"address":"198.51.100.24","weight":2}],"since":[1798596073824],"at":1798596073824,"writtenAt":1798596073805,"server":"fra/ns1","author":"root","expiresAt":1824516073805,"isLeasedOnly":true},{"service":"web","site":"fra","source":"update:fra","endpoints":[{"address":"192.0.2.25","ttl":60,"names":["www.shop.example"]}],"since":[1798596074205],"at":1798596074205,"writtenAt":1798596074205,"server":"fra/ns1","author":"update:fra","forcedAt":1798596068773,"edits":{"at":{"192.0.2.25":1798596074205,"192.0.2.28":1798596068773},"others":[0,0]}}]}
      /RV68ucr9LS7Hx2F7UjHAEeMfCDrw6RkAI7FuXiOzDGNG8khPVtYF2B9pr7GQtoYH2/bYWgMU17y58f7yO7PBg==
  - - SET
    - windrose:{shop}:server:fra/ns1:listsc
    - |-
      {"format":1,"life":1798595909167,"part":1,"body":[]}
      TsjgzHa5Vwkyozy86YE31q+PcwlUxiGB3MUmjvJe/Yuk99tf+bvYuX7+P6JvQhwaRIa7sy/J8KM4VAMAuYnoAA==
  - - SET
    - windrose:{shop}:server:fra/ns1:listsd
    - |-
      {"format":1,"life":1798595909167,"part":1,"body":[]}
      PzdJm+f5biI4PHDOlC5fUG7b+4Gor+Pn1n+15qb8GKNflomuMdsx0ywaCuN0FKeFv3gaHxk1zCKQaeFM9CJtDA==
  - - SET
    - windrose:{shop}:server:fra/ns1:listse
    - |-
      {"format":1,"life":1798595909167,"part":1,"body":[]}
      PybrxZ7gP6RB4qYoEbVIx8FTxyyBHcWH8MFB2NIjWIhAJSJMRAV2OUwCwMczQRCUDCnAz/ZQrlDGTZb3WxCJCQ==
  - - SET
    - windrose:{shop}:server:fra/ns1:listsf
    - |-
      {"format":1,"life":1798595909167,"part":1,"body":[]}
      WvZX/BY3RIgWuJPIK9Eki7guEUTyDFDMaa/pJCCSNThpi67/dSC+kXnS28ayoYOJpMWon5ogobKTF3x8Fks7CQ==
  - - SET
    - windrose:{shop}:server:fra/ns1:overrides
    - |-
      {"format":1,"life":1798595909167,"part":7,"body":{"made":[{"id":"9cfab0771e","target":{"kind":"site","site":"sin"},"action":"drain","drill":true,"reason":"cleared","author":"admin","createdAt":1798596084063,"expiresAt":1798599684063},{"id":"82face352d","target":{"kind":"site","site":"sin"},"action":"drain","drill":true,"reason":"running","author":"admin","createdAt":1798596088151,"expiresAt":1798682488151},{"id":"alert-1ba389a2b35f-mjuohs00-1016364021670","target":{"kind":"endpoint","service":"web","site":"sin","endpoint":"203.0.113.10"},"action":"drain","alerts":{"version":1,"replaces":[],"firing":[{"key":"1ba389a2b35f","start":1767225600000,"joined":1,"until":1799200901648,"name":"Disk"}],"resolved":[]},"reason":"alert Disk: disk full","author":"pager","createdAt":1798596101648,"expiresAt":1799200901648},{"id":"alert-91367d4550b6-mjuohs00-266720677997","target":{"kind":"pool","service":"near","site":"sin"},"action":"drain","alerts":{"version":1,"replaces":[],"firing":[{"key":"91367d4550b6","start":1767225600000,"joined":1,"until":1799200901648,"name":"Errors"},{"key":"de84b42eea2b","start":1767225600000,"joined":1,"until":1799200901648,"name":"Slow"}],"resolved":[]},"reason":"alert Errors (and 1 more)","author":"pager","createdAt":1798596101648,"expiresAt":1799200901648}],"cleared":[{"id":"9cfab0771e","by":"root","at":1798596086316}],"partial":[{"id":"888bd5345b","target":{"kind":"pool","service":"near","site":"fra"},"action":"drain","percent":25,"reason":"quarter","author":"alice","createdAt":1798596092200},{"id":"16ede09974","target":{"kind":"site","site":"iad"},"action":"drain","percent":10,"reason":"tenth","author":"alice","createdAt":1798596100946,"startsAt":7195046400000,"expiresAt":7195060800000}],"ends":{"start":1798595909167.367,"at":{"82face352d":86578984,"alert-1ba389a2b35f-mjuohs00-1016364021670":604992481,"alert-91367d4550b6-mjuohs00-266720677997":604992481}}}}
      2XRiCYWGtdSIyWX5nlMOfdv9VD0RWSsyy/n/E/LRqWFsXfzH00lNiL7TJ9wXrFcwNPoCTgMCKZL9rwekNeXqBw==
  - - SET
    - windrose:{shop}:server:fra/ns1:page
    - |-
      {"format":1,"life":1798595909167,"part":1,"body":{"url":null,"addresses":["127.0.0.1"]}}
      XR8OhVlvUvzpsUCbXMiBDVMkPuqqgoH9xvu74Uew0FwbXUSTv8y8UFJk5MuLNA8aEof5m9m7ObMVwuW4f6gfCQ==
  - - SET
    - windrose:{shop}:server:fra/ns1:pushes
    - |-
      {"format":1,"life":1798595909167,"part":1,"body":{"lived":36,"last":{}}}
      MRlqrn6r6trG0Uc9VKj+qwvVQ8r5f9GmTt56//FhPb5Z7qTZBqs8wqGbFqbqvgCjSHyV/RaOnw7zsEXeYrUpBg==
  - - SET
    - windrose:{shop}:server:fra/ns1:readings
    - |-
      {"format":1,"life":1798595909167,"part":5,"body":{"web/iad/srv:consul":{"digest":"rCQx1bLMa8rGl_4B","whole":{"digest":"-kslH5259WgzwV9e"}},"web/fra/file:plain":{"digest":"1idxrln7mvmZxx3q"},"web/fra/file:sd":{"digest":"qMSw62wC04yGVve1"},"web/fra/file:yaml":{"digest":"kmiUb_7SvRFfqf-p"}}}
      xIeTa/ol/JIwn4L5TgZS3TjHBseKWpoopG4PHiLKwxP2NFhZDErhJy3Qr/1jRFoQmk6K3+iArawk8cVdkTuzAA==
  - - SET
    - windrose:{shop}:server:fra/ns1:receivers
    - |-
      {"format":1,"life":1798595909167,"part":1,"body":{}}
      5PUTwyhcikvf7e9iPhpsp2NR85kIVwQdUKYH643TIxpH4VRvBb8xNdBWgaLb9FK5yNrOYL0Zf9+a52P1W9dJAg==
  - - SET
    - windrose:{shop}:server:fra/ns1:resolved
    - |-
      {"format":1,"life":1798595909167,"part":1,"body":{"made":[],"cleared":[]}}
      hT5yUZpGfIwSIoo0YeWniELbC+sHmJb0dfCAuO0dODvFBhkOa5EZxRupAwhS8rB5A+rLPWPD4O8Ptl963tJRDg==
  - - SET
    - windrose:{shop}:server:fra/ns1:revisions
    - |-
      {"format":1,"life":1798595909167,"part":4,"body":{"a79964be80b407bce2e822658a4e20bb7c9261d2deb0659bfec8041c78fea17a":"H4sIAAAAAAAAA61VTW/jNhD9KwOip0LLSE6CNjx1gV30UrSHpECByDBocmxxQ5ECSUvrNfzfi6Ekf6QJuof1QZaox5l5bx5HB7YxFiMTB6b8ziXU/Jt3yAT76enpD6ia2v0Gj399BBcraHxMrYwJA1RQNVDdt1ANcFtGQv35SKDaEfIjVItfeMlLXtWOFczJFiNPXxMTzJqYUMOA69o5HMChDLVrfT8vsoJFDL1RGPletpYJFk3CKGoHsAlSwAFysWEv4NPnApTspDJpL+CupB8cCWmkvkL+/fgeMhp3hXz8/W3kXFUuZMB1/gfovDVqL0BaOy6kZAVUcX7rbZyQY/nzPQA63XnjUhTwXD0seMkXvCqXZ0D0uzAnnH+dlWO91DkBUQWZVHOTl0nikdMpgv4vNMmwxRT5l+hdAVau0UZCffFrQbzgeB2DmvB+FHp7xk+qXzP7ld9XvCpLIlecSGXJXdzl2DH0AlYDrvkqqY4r7Th+lW1nkao5x8+9el6Ut+St6pZXZQEXT1UWjyxFQefO0DPGVMydKaauECfy00n8O6ovU7isOq++TnxXLue6ZNddZpPW/n+m+3OmU5wNDq8stZHG+h7Du76a475WfEzyUBZwuq+WBbTGrRqUNjV7AQs4vkH2gXhRCqXdd7M6gLRGRgGot3jdvIkdTZXRx/OcmRAUJKDyQUcBlzNoOpuN707QkfkJnd8RdFyPCTG3fRiG7ONiMgJdi6wuXYqRmdJudlXeuBrdfZpUk+TYdlam0a01+5nLros1E9TzebtULQp4HoZhOrm7Tst0cWo/wAFSNFtBavEX3JObEubHYsw47aeK0+DDy2UXy5vF3fJ8As7RKPEYbizBZ0Y0Pmdhfugcdz4hPP3zBDVLjQkaAvYmGu9qlrMOxungI85D2zhld5qkuRrny9pt0ZOeWia5ljGz36LfIGquYl8A5zcJY+Jtq9fLArSJSTqFArYBZVopE5TN/tjuZJAu4SQ2STPlmrsed6E3PaWoRgnfwmDoUa/WewHPuSVG6nzgl+9uUdZgPms1mz8bnz7XrIDBpIYmxYI+Gi9tAdbHNCVnx+O/ADsLSXAHAAA=","e2b77ed853cbb2b78a138406deb6f3695d13962a31407168bdd422a117ceb9e8":"H4sIAAAAAAAAA61VTW/jNhD9KwOip0LLiE6CNjx1gV30UrSHpECByDBocmxzQ5ECSVvrNfzfi6Ekf6QJuof1QZaox5l5bx5HB7ayDhOTB6bD1mc0/FvwyCT76enpDxCbxv8Gj399BJ8EbELKrUoZIwgQGxD3LYgebutEqD8fCdR4Qn4EMfuF17zmovGsYl61mHj+mplkzqaMBnpcNt5jDx5VbHwbdtMiq1jCuLMaE9+r1jHJks2YZOMBVlFJOEApNu4lfPpcgVad0jbvJdzV9IMjIa0yV8i/H99DJuuvkI+/v42cqiqF9Lgs/wBdcFbvJSjnhoWcnQSRprfBpRE5lD/dA6A3XbA+JwnP4mHGaz7jop6fASls45Rw+nVODfVS5yQkHVXWm5uyTBIPnE4RzH+hWcU15sS/pOArcGqJLhHqS1hK4gXH6xjUhPej0NszflT9mtmv/F5wUddErjqRKpL7tC2xU9xJWPS45IusO66N5/hVtZ1DquYcv/TqeVbfkrfELRd1BRdPoohHlqKgU2foGVOups5UY1eIE/npJP4d1VcoXFZdVl8nvqvnU12q6y6zKef+P9P9OdMpzgr7V5ZaKevCDuO7vprivlZ8SPJQV3C6F/MKWusXG1Qub/YSZnB8g+wD8aIU2vjvZnUA5axKEtCs8bp5IzuaKoOPpzkzIihIRB2iSRIuZ9B4NjehO0EH5id0eUfQYT1lxNL2vu+Lj6vRCHStirp0qQZm2vjJVWXjYnD3aVKNkmPbOZUHtzbsZ666LjVMUs+n7Uq3KOG57/vx5G47o/LFqf0AB8jJriWpxV9wT27KWB6rIeO4nyrOfYgvl12sb2Z38/MJOEejxEO4oYRQGNH4nIT5oXPch4zw9M8TNCyhDt5AxJ1NNviGlbS99SaGhNPUtl67rSFtrub5vPFrDCSoUVktVSr01xhWiIbrtKuA85uMKfO2Nct5BcamrLxGCeuIKi+0jdoVg6y3KiqfcVSbtBlzTW1P27izO0ohBg3fwmDcoVks9xKeS0+sMuXEz9/dop3FctgaNn03Pn1uWAW9zRsaFTP6ary0FbiQ8picHY//AmEn3uBxBwAA"}}
      +tVnJL8rTSifRtm0g/+xLs4Ski5La23kVU+dK5eg/HpTcCduS0li4PxUT0R9x+u5HxpqwM9j+9vZzHW5QpeMBQ==
  - - SET
    - windrose:{shop}:server:fra/ns1:revoked
    - |-
      {"format":1,"life":1798595909167,"part":3,"body":{"made":[{"id":"5b94c38ee03277f7","sha256":"c17d214d34ad674234006cfb813be9e57f3f7ac3a1695857bae41f2fedef9a29","createdAt":1798596105027},{"id":"0116bc43234e9e83","sha256":"68238cd25127dd44bf5216282fa8e36bc5c443bbe643e7eed17b8671576ba568","createdAt":1798596108385}],"cleared":[]}}
      1KdEId3W5hu6vpwo/e97O/Rc13AT0SwG6lnRXES35h1MWgwRR6DczQ04DsGeWxkh4SkfRsMfQ8CMiZjy/R1CAA==
  - - SET
    - windrose:{shop}:server:fra/ns1:rollouts
    - |-
      {"format":1,"life":1798595909167,"part":17,"body":{"ledger":[{"author":"root","reason":"back","kind":"rollback","plan":"Back to the revision of rollout 3662dce8dc.\nPlan: no clients move between sites.\n~ note.shop.example. TXT 3600 \"third revision\" -> 3600 \"second revision\"\n~ file shop.zone changed","content":"e2b77ed853cbb2b78a138406deb6f3695d13962a31407168bdd422a117ceb9e8","id":"5a64ad1995","first":"fra/ns1","at":1798596054729,"parent":"4d8686ccc4","knew":["4d8686ccc4","3662dce8dc","084b8381c7"],"forgot":0,"generation":4,"agreed":["fra/ns1","iad/ns2"],"doneAt":1798596062217},{"kind":"apply","author":"root","reason":"third","plan":"Plan: no clients move between sites.\n~ note.shop.example. TXT 3600 \"second revision\" -> 3600 \"third revision\"\n~ file shop.zone changed","origin":"vm:/tmp/windrose-release-5m4m9Z/next/windrose.yaml","content":"a79964be80b407bce2e822658a4e20bb7c9261d2deb0659bfec8041c78fea17a","id":"4d8686ccc4","first":"fra/ns1","at":1798596019751,"parent":"3662dce8dc","knew":["3662dce8dc","084b8381c7"],"forgot":0,"generation":3,"agreed":["fra/ns1","iad/ns2"],"doneAt":1798596030848},{"kind":"apply","author":"root","reason":"second","plan":"Plan: no clients move between sites.\n~ note.shop.example. TXT 3600 \"first revision\" -> 3600 \"second revision\"\n~ file shop.zone changed","origin":"vm:/tmp/windrose-release-5m4m9Z/next/windrose.yaml","content":"e2b77ed853cbb2b78a138406deb6f3695d13962a31407168bdd422a117ceb9e8","id":"3662dce8dc","first":"fra/ns1","at":1798595982434,"parent":"084b8381c7","knew":["084b8381c7"],"forgot":0,"generation":2,"agreed":["fra/ns1","iad/ns2"],"doneAt":1798595990665},{"kind":"apply","author":"root","reason":"first","plan":"Plan: 1 name removed (old.shop.example.); 67.6 % of the clients (by population) of near move; 100 % of the clients of near at fra move to another address there.\n- old.shop.example. is no longer steered (was near)\n~ moved.shop.example. is steered by web, was near\n+ new.shop.example. is steered by near\n~ near, then web A: 67.6 % of clients (by population) move\n~ near/fra A: 100 % of its clients move to another address\n~ near/iad A: 100 % of its clients move to another address\n~ near/sin A: 100 % of its clients move to another address\n~ note.shop.example. TXT 3600 \"own file\" -> 3600 \"first revision\"\n+ guarantees added\n~ file names.txt changed\n~ file shop.zone changed","origin":"vm:/tmp/windrose-release-5m4m9Z/next/windrose.yaml","content":"014eaa71a2e614f701a54d979dc6e1fd875cb8067a8ed1f0eeb198f764206367","id":"084b8381c7","first":"fra/ns1","at":1798595943643,"parent":null,"knew":[],"forgot":0,"generation":1,"agreed":["fra/ns1","iad/ns2"],"doneAt":1798595959499}],"serving":"e2b77ed853cbb2b78a138406deb6f3695d13962a31407168bdd422a117ceb9e8","waiting":[]}}
      ZRNzJPPShEjmhSK3pk4NAA28KI7/4gpGjtbUwEOYFdsRz8WvRbqPWNTzEoUsMGhkvTZXeQwz7ROsELzR67k8BQ==
  - - SET
    - windrose:{shop}:server:fra/ns1:traffic
    - |-
      {"format":1,"life":1798595909167,"part":2,"body":{"at":1798596120351,"firstAt":1798596075495,"spans":{"hour":{"series":[[1798596060000,{"queries":[["",2]],"sites":[["fra",1]]}]],"since":1798596000000,"lists":{"queries":[["",2]],"services":[["cdn",1]],"zones":[["counted.example.",1],["shop.example.",1]],"types":[["A",2]],"rcodes":[["NOERROR",2]],"names":[["cdn.shop.example.",1],["ns1.counted.example.",1]],"countries":[["",2]],"resolversWithoutSubnet":[["127.0.0.1",2]]}},"day":{"series":[[1798596000000,{"queries":[["",2]],"sites":[["fra",1]]}]],"since":1798596000000,"lists":{"queries":[["",2]],"services":[["cdn",1]],"zones":[["counted.example.",1],["shop.example.",1]],"types":[["A",2]],"rcodes":[["NOERROR",2]],"names":[["cdn.shop.example.",1],["ns1.counted.example.",1]],"countries":[["",2]],"resolversWithoutSubnet":[["127.0.0.1",2]]}},"week":{"series":[[1798596000000,{"queries":[["",2]],"sites":[["fra",1]]}]],"since":1798588800000,"lists":{"queries":[["",2]],"services":[["cdn",1]],"zones":[["counted.example.",1],["shop.example.",1]],"types":[["A",2]],"rcodes":[["NOERROR",2]],"names":[["cdn.shop.example.",1],["ns1.counted.example.",1]],"countries":[["",2]],"resolversWithoutSubnet":[["127.0.0.1",2]]}}},"classes":[{"service":"cdn","map":"none","classes":[[0,0.99]]}]}}
      mGsWDsa3asmlzXMmP+0cLKH/Fo4/G0ZqS1DOpDnvEZvUW7EJR7+d8UZl+bIH4WsbiUHfx84K31AFcOQtgLBkBg==
  - - SET
    - windrose:{shop}:server:iad/ns2
    - |-
      {"format":1,"life":1798595909251,"beat":138,"start":1798595909251.194,"parts":{"overrides":7,"challenges":2,"pushes":1,"checks":1,"page":1,"detail":1},"more":{"revoked":3,"resolved":1,"listsa":7,"listsb":4,"listsc":1,"listsd":1,"listse":1,"listsf":1,"receivers":1,"revisions":5,"rollouts":17,"readings":4,"incidents":1,"traffic":1},"body":{"cut":false,"words":{"e3b0c44298fc1c14":""},"version":"0.4.0","commit":"7faabb54cb80","time":1798596120000,"revision":"361c89219a57","bareRevision":"662b06e992e9","digest":"10cb98ecd09e","digestAt":1798596088310,"sources":"123sch4,,,,,b8ef92,,,,,,,,,,","lived":200922,"queries":{"answered":0.033131091407527805,"lost":0},"load":{"fra":{"fixed":0,"own":0,"taken":0,"gone":0},"iad":{"fixed":0,"own":0,"taken":0,"gone":0},"sin":{"fixed":0,"own":0,"taken":0,"gone":0}},"uptime":212154,"steady":200922,"places":["fra","iad"]}}
      YPf95OPTf+beRnS+u9e54oEMB4G3ztaYW9DUgMTr26A4DzTIzNYZkl1IhsaffAXVABRQP3J6WhINf67rrBcVBg==
  - - SET
    - windrose:{shop}:server:iad/ns2:challenges
    - |-
      {"format":1,"life":1798595909251,"part":2,"body":{"made":[{"id":"367b3c4caf27b86e","name":"_acme-challenge.www.shop.example.","value":"updated","author":"update:acme","createdAt":1798596074516,"expiresAt":1798599674516}],"cleared":[],"ends":{"start":1798595909251.194,"at":{"367b3c4caf27b86e":3765828}}}}
      aSrp4dq18HX45U8RH1QVoH4mMGczzwFIxZfb3k9KAG1N5ecBA9q9Nq7KZUoRwQSahoA0adpaEbJBtR9gEop1AQ==
  - - SET
    - windrose:{shop}:server:iad/ns2:checks
    - |-
      {"format":1,"life":1798595909251,"part":1,"body":{"list":"e3b0c44298fc1c14","targets":[]}}
      iUE/GGgw9U/UroMzacYeO7Vd37hqQFoKScoHAJ1Wuyp7wgLE8N/g5g3BpUi+7+7JHfVwSSZBJjExocP1xixrBQ==
  - - SET
    - windrose:{shop}:server:iad/ns2:detail
    - |-
      {"format":1,"life":1798595909251,"part":1,"body":{"e3b0c44298fc1c14":{"reasons":[],"latency":[],"loads":[]}}}
      iH60ay3fbIBNaRK6C65n3yMW8OZHnwsee66CRGBs2faCHALlkgr6w6jYUuM6WiCQx6dHWn+8mo9UpZWCm4RTAA==
  - - SET
    - windrose:{shop}:server:iad/ns2:incidents
    - |-
      {"format":1,"life":1798595909251,"part":1,"body":{"has":"","horizon":0,"open":[],"offered":[]}}
      nMDkF68XBAKdXlGpFoK6L9v4sshTxOdrQgOwLhcsq0heqDdn9QIruha+9wIampJZ64e24vkJQLkr0yS6lhHVBQ==
  - - SET
    - windrose:{shop}:server:iad/ns2:listsa
    - |-
      {"format":1,"life":1798595909251,"part":7,"body":[{"service":"web","site":"iad","source":"endpoint:198.51.100.28","endpoints":[{"address":"198.51.100.28"}],"since":[1798596068016],"at":1798596068016,"writtenAt":1798596068016,"server":"fra/ns1","author":"root","expiresAt":1798596078016,"isLeasedOnly":true,"hasLapsed":true},{"service":"web","site":"fra","source":"gone","endpoints":[],"at":1798596086695,"writtenAt":1798596086694,"server":"fra/ns1","author":"admin","forcedAt":1798596086695}]}
      xbxp6gXdznVxZaNS+zYT1LwG2neTGjSlnrpuP1mjF+QZeFSibCQP6/06Om+Lej6+8Ya7IHDLUG48FEsobpbwCw==
  - - SET
    - windrose:{shop}:server:iad/ns2:listsb
    - |-
      {"format":1,"life":1798595909251,"part":4,"body":[{"service":"web","site":"fra","source":"file:plain","endpoints":[{"address":"192.0.2.31","weight":4}],"since":[1798595920771],"isInitial":true,"at":1798595920771,"writtenAt":1798595920763,"server":"fra/ns1","author":"scratch/plain.txt of 2026-12-30T01:58:21.228Z","content":{"file":"scratch/plain.txt","at":1798595901228},"staleAt":1798596220763},{"service":"web","site":"iad","source":"srv:consul","endpoints":[{"address":"198.51.100.33","weight":5}],"since":[1798595920833],"standby":[{"address":"198.51.100.34","weight":5,"standby":true}],"isInitial":true,"at":1798595920833,"writtenAt":1798595920832,"server":"fra/ns1","author":"_web._tcp.cdn.example.","staleAt":1798596220832},{"service":"web","site":"fra","source":"file:sd","endpoints":[{"address":"192.0.2.32"}],"since":[1798595920850],"isInitial":true,"at":1798595920850,"writtenAt":1798595920849,"server":"fra/ns1","author":"scratch/targets.json job=web of 2026-12-30T01:58:21.229Z","content":{"file":"scratch/targets.json job=web","at":1798595901229},"staleAt":1798596220849},{"service":"web","site":"fra","source":"file:yaml","endpoints":[{"address":"192.0.2.34"}],"since":[1798595920882],"isInitial":true,"at":1798595920882,"writtenAt":1798595920882,"server":"fra/ns1","author":"scratch/targets.yaml of 2026-12-30T01:58:21.229Z","content":{"file":"scratch/targets.yaml","at":1798595901229},"staleAt":1798596220882},{"service":"web","site":"fra","source":"asg","endpoints":[{"address":"192.0.2.21"},{"address":"192.0.2.22","weight":7}],"since":[1798596062710,1798596062710],"at":1798596062710,"writtenAt":1798596062698,"server":"fra/ns1","author":"asg"},{"service":"web","site":"fra","source":"gone","endpoints":[{"address":"192.0.2.29"}],"since":[1798596062887],"at":1798596062887,"writtenAt":1798596062886,"server":"fra/ns1","author":"admin"},{"service":"web","site":"iad","source":"shrunk","endpoints":[{"address":"198.51.100.26","heldUntil":1798599663222}],"since":[1798596063016],"at":1798596063223,"writtenAt":1798596063222,"server":"fra/ns1","author":"admin"},{"service":"cart.apps.shop.example","site":"iad","source":"cluster","endpoints":[{"address":"198.51.100.23"}],"since":[1798596063506],"at":1798596063506,"writtenAt":1798596063464,"server":"fra/ns1","author":"admin","isWhole":true},{"service":"*","site":"iad","source":"cluster","endpoints":[],"at":1798596063506,"writtenAt":1798596063464,"server":"fra/ns1","author":"admin","staleAt":1824516063464},{"service":"web","site":"fra","source":"pods","endpoints":[{"address":"192.0.2.35"},{"address":"192.0.2.36","ready":false}],"since":[1798596063776,1798596063776],"at":1798596063776,"writtenAt":1798596063775,"server":"fra/ns1","author":"admin","isWhole":true},{"service":"*","site":"fra","source":"pods","endpoints":[],"at":1798596063776,"writtenAt":1798596063775,"server":"fra/ns1","author":"admin"},{"service":"web","site":"iad","source":"endpoint:198.51.100.24","endpoints":[{"address":"198.51.100.24","weight":2}],"since":[1798596073824],"at":1798596073824,"writtenAt":1798596073805,"server":"fra/ns1","author":"root","expiresAt":1824516073805,"isLeasedOnly":true},{"service":"web","site":"fra","source":"update:fra","endpoints":[{"address":"192.0.2.25","ttl":60,"names":["www.shop.example"]}],"since":[1798596074205],"at":1798596074205,"writtenAt":1798596074205,"server":"fra/ns1","author":"update:fra","forcedAt":1798596068773,"edits":{"at":{"192.0.2.25":1798596074205,"192.0.2.28":1798596068773},"others":[0,0]}}]}
      c7azJe+WjrSBPu7YwKdFSCw+I90ztPrvNcY1KLJV73KsB3tDX4tBAkMNxfiYrbue4lUWJwEZCuQJr08oB5N0Bw==
  - - SET
    - windrose:{shop}:server:iad/ns2:listsc
    - |-
      {"format":1,"life":1798595909251,"part":1,"body":[]}
      Sfi/nPSfpROGJI1yODg8deinXcJ0uhWxWabfE7VDOmgG+nh99JFuevcLDQ4MgBFDQ9cFdROLvkn7sZN+GF9iCA==
  - - SET
    - windrose:{shop}:server:iad/ns2:listsd
    - |-
      {"format":1,"life":1798595909251,"part":1,"body":[]}
      90BmS4aTPu4/j1E8ok/eoPd66yoDXG2ZqAR6F+JKLhLpfKXoBbpbBhRz7qa8caGobpeJVwqf1RhlJ+fomW+8BQ==
  - - SET
    - windrose:{shop}:server:iad/ns2:listse
    - |-
      {"format":1,"life":1798595909251,"part":1,"body":[]}
      OZhsxoZZfJLvq3Jt5Dlexuh7Qb+imMcNcf7ymOK8o4b13IBzdhPAXg49KwR9E0YAT9ghgraX1wAzc+fEs+4kCg==
  - - SET
    - windrose:{shop}:server:iad/ns2:listsf
    - |-
      {"format":1,"life":1798595909251,"part":1,"body":[]}
      PazAq3Q8JNXE1oqfHdKaw87K5sImBT8U2e30W4Ddl7zu9TDjt9wt79NXCcSbLGW1rQmaKO+UsUdAa2vutraZAw==
  - - SET
    - windrose:{shop}:server:iad/ns2:overrides
    - |-
      {"format":1,"life":1798595909251,"part":7,"body":{"made":[{"id":"9cfab0771e","target":{"kind":"site","site":"sin"},"action":"drain","drill":true,"reason":"cleared","author":"admin","createdAt":1798596084063,"expiresAt":1798599684063},{"id":"82face352d","target":{"kind":"site","site":"sin"},"action":"drain","drill":true,"reason":"running","author":"admin","createdAt":1798596088151,"expiresAt":1798682488151},{"id":"alert-1ba389a2b35f-mjuohs00-1016364021670","target":{"kind":"endpoint","service":"web","site":"sin","endpoint":"203.0.113.10"},"action":"drain","alerts":{"version":1,"replaces":[],"firing":[{"key":"1ba389a2b35f","start":1767225600000,"joined":1,"until":1799200901648,"name":"Disk"}],"resolved":[]},"reason":"alert Disk: disk full","author":"pager","createdAt":1798596101648,"expiresAt":1799200901648},{"id":"alert-91367d4550b6-mjuohs00-266720677997","target":{"kind":"pool","service":"near","site":"sin"},"action":"drain","alerts":{"version":1,"replaces":[],"firing":[{"key":"91367d4550b6","start":1767225600000,"joined":1,"until":1799200901648,"name":"Errors"},{"key":"de84b42eea2b","start":1767225600000,"joined":1,"until":1799200901648,"name":"Slow"}],"resolved":[]},"reason":"alert Errors (and 1 more)","author":"pager","createdAt":1798596101648,"expiresAt":1799200901648}],"cleared":[{"id":"9cfab0771e","by":"root","at":1798596086316}],"partial":[{"id":"888bd5345b","target":{"kind":"pool","service":"near","site":"fra"},"action":"drain","percent":25,"reason":"quarter","author":"alice","createdAt":1798596092200},{"id":"16ede09974","target":{"kind":"site","site":"iad"},"action":"drain","percent":10,"reason":"tenth","author":"alice","createdAt":1798596100946,"startsAt":7195046400000,"expiresAt":7195060800000}],"ends":{"start":1798595909251.194,"at":{"82face352d":86579463,"alert-1ba389a2b35f-mjuohs00-1016364021670":604992960,"alert-91367d4550b6-mjuohs00-266720677997":604992960}}}}
      zeWORjEBWwKDQkVr8tV6B/O9X9pQbGNfinw1jikyF9bxkV4Q9oHXOnOOsMNMpfmSKKQOATD05gkaReNtOVoBAQ==
  - - SET
    - windrose:{shop}:server:iad/ns2:page
    - |-
      {"format":1,"life":1798595909251,"part":1,"body":{"url":null,"addresses":["127.0.0.1"]}}
      CFCvwToZDH0Ewyk5+cGlZUeDinFZ9ZOGSh3ZnYu5sZ6zpCTX9BPWBUoPx6ri7f2uPMrh64ArR6eqH/eBhoYkAg==
  - - SET
    - windrose:{shop}:server:iad/ns2:pushes
    - |-
      {"format":1,"life":1798595909251,"part":1,"body":{"lived":18,"last":{}}}
      u8+togEQstv63Z4u/Qggvj7Y5aPyNtqvzOgymq/CRjxrW0zuwOKpuZUY8t3zhJvv+EY+uJhLyMNS00Jp+VPrDg==
  - - SET
    - windrose:{shop}:server:iad/ns2:readings
    - |-
      {"format":1,"life":1798595909251,"part":4,"body":{"web/iad/srv:consul":{"digest":"rCQx1bLMa8rGl_4B","whole":{"digest":"-kslH5259WgzwV9e"}},"web/fra/file:plain":{"digest":"1idxrln7mvmZxx3q"},"web/fra/file:sd":{"digest":"qMSw62wC04yGVve1"},"web/fra/file:yaml":{"digest":"kmiUb_7SvRFfqf-p"}}}
      PbLtOOkFpOgpbQ4bfLTupAojioD0FWR0gwG0EpLsP4UbeFbiq17YaksO6bpXuz2lu/kCriqadMPSpdLGqc3uCQ==
  - - SET
    - windrose:{shop}:server:iad/ns2:receivers
    - |-
      {"format":1,"life":1798595909251,"part":1,"body":{}}
      c7BFSB0qsbfd3N9Sd8EQYJbQm7iZu/BFLiazcI1GZ+LYPEwhnlXgy6liAv7g5GDY92Iv1l8RFDjCrB7yGIIdCw==
  - - SET
    - windrose:{shop}:server:iad/ns2:resolved
    - |-
      {"format":1,"life":1798595909251,"part":1,"body":{"made":[],"cleared":[]}}
      Hw0XjZ6qMqAdgd19Jtv8hbOhs/JoaDEe2GUsSGTUXSPsu5LOgvloavZqMFwS5QTRIV1bcdAFedbQZ/goTrwAAQ==
  - - SET
    - windrose:{shop}:server:iad/ns2:revisions
    - |-
      {"format":1,"life":1798595909251,"part":5,"body":{"a79964be80b407bce2e822658a4e20bb7c9261d2deb0659bfec8041c78fea17a":"H4sIAAAAAAAAA61VTW/jNhD9KwOip0LLSE6CNjx1gV30UrSHpECByDBocmxxQ5ECSUvrNfzfi6Ekf6QJuof1QZaox5l5bx5HB7YxFiMTB6b8ziXU/Jt3yAT76enpD6ia2v0Gj399BBcraHxMrYwJA1RQNVDdt1ANcFtGQv35SKDaEfIjVItfeMlLXtWOFczJFiNPXxMTzJqYUMOA69o5HMChDLVrfT8vsoJFDL1RGPletpYJFk3CKGoHsAlSwAFysWEv4NPnApTspDJpL+CupB8cCWmkvkL+/fgeMhp3hXz8/W3kXFUuZMB1/gfovDVqL0BaOy6kZAVUcX7rbZyQY/nzPQA63XnjUhTwXD0seMkXvCqXZ0D0uzAnnH+dlWO91DkBUQWZVHOTl0nikdMpgv4vNMmwxRT5l+hdAVau0UZCffFrQbzgeB2DmvB+FHp7xk+qXzP7ld9XvCpLIlecSGXJXdzl2DH0AlYDrvkqqY4r7Th+lW1nkao5x8+9el6Ut+St6pZXZQEXT1UWjyxFQefO0DPGVMydKaauECfy00n8O6ovU7isOq++TnxXLue6ZNddZpPW/n+m+3OmU5wNDq8stZHG+h7Du76a475WfEzyUBZwuq+WBbTGrRqUNjV7AQs4vkH2gXhRCqXdd7M6gLRGRgGot3jdvIkdTZXRx/OcmRAUJKDyQUcBlzNoOpuN707QkfkJnd8RdFyPCTG3fRiG7ONiMgJdi6wuXYqRmdJudlXeuBrdfZpUk+TYdlam0a01+5nLros1E9TzebtULQp4HoZhOrm7Tst0cWo/wAFSNFtBavEX3JObEubHYsw47aeK0+DDy2UXy5vF3fJ8As7RKPEYbizBZ0Y0Pmdhfugcdz4hPP3zBDVLjQkaAvYmGu9qlrMOxungI85D2zhld5qkuRrny9pt0ZOeWia5ljGz36LfIGquYl8A5zcJY+Jtq9fLArSJSTqFArYBZVopE5TN/tjuZJAu4SQ2STPlmrsed6E3PaWoRgnfwmDoUa/WewHPuSVG6nzgl+9uUdZgPms1mz8bnz7XrIDBpIYmxYI+Gi9tAdbHNCVnx+O/ADsLSXAHAAA=","e2b77ed853cbb2b78a138406deb6f3695d13962a31407168bdd422a117ceb9e8":"H4sIAAAAAAAAA61VTW/jNhD9KwOip0LLiE6CNjx1gV30UrSHpECByDBocmxzQ5ECSVvrNfzfi6Ekf6QJuof1QZaox5l5bx5HB7ayDhOTB6bD1mc0/FvwyCT76enpDxCbxv8Gj399BJ8EbELKrUoZIwgQGxD3LYgebutEqD8fCdR4Qn4EMfuF17zmovGsYl61mHj+mplkzqaMBnpcNt5jDx5VbHwbdtMiq1jCuLMaE9+r1jHJks2YZOMBVlFJOEApNu4lfPpcgVad0jbvJdzV9IMjIa0yV8i/H99DJuuvkI+/v42cqiqF9Lgs/wBdcFbvJSjnhoWcnQSRprfBpRE5lD/dA6A3XbA+JwnP4mHGaz7jop6fASls45Rw+nVODfVS5yQkHVXWm5uyTBIPnE4RzH+hWcU15sS/pOArcGqJLhHqS1hK4gXH6xjUhPej0NszflT9mtmv/F5wUddErjqRKpL7tC2xU9xJWPS45IusO66N5/hVtZ1DquYcv/TqeVbfkrfELRd1BRdPoohHlqKgU2foGVOups5UY1eIE/npJP4d1VcoXFZdVl8nvqvnU12q6y6zKef+P9P9OdMpzgr7V5ZaKevCDuO7vprivlZ8SPJQV3C6F/MKWusXG1Qub/YSZnB8g+wD8aIU2vjvZnUA5axKEtCs8bp5IzuaKoOPpzkzIihIRB2iSRIuZ9B4NjehO0EH5id0eUfQYT1lxNL2vu+Lj6vRCHStirp0qQZm2vjJVWXjYnD3aVKNkmPbOZUHtzbsZ666LjVMUs+n7Uq3KOG57/vx5G47o/LFqf0AB8jJriWpxV9wT27KWB6rIeO4nyrOfYgvl12sb2Z38/MJOEejxEO4oYRQGNH4nIT5oXPch4zw9M8TNCyhDt5AxJ1NNviGlbS99SaGhNPUtl67rSFtrub5vPFrDCSoUVktVSr01xhWiIbrtKuA85uMKfO2Nct5BcamrLxGCeuIKi+0jdoVg6y3KiqfcVSbtBlzTW1P27izO0ohBg3fwmDcoVks9xKeS0+sMuXEz9/dop3FctgaNn03Pn1uWAW9zRsaFTP6ary0FbiQ8picHY//AmEn3uBxBwAA"}}
      sHuAlJfwBEckPSjGq2gy+P2GX8scJ4xfXaLida3Om/1q94sBiStUeiq6Fx74gr59Pf2wLI+XjWybkH0sb28bDQ==
  - - SET
    - windrose:{shop}:server:iad/ns2:revoked
    - |-
      {"format":1,"life":1798595909251,"part":3,"body":{"made":[{"id":"5b94c38ee03277f7","sha256":"c17d214d34ad674234006cfb813be9e57f3f7ac3a1695857bae41f2fedef9a29","createdAt":1798596105027},{"id":"0116bc43234e9e83","sha256":"68238cd25127dd44bf5216282fa8e36bc5c443bbe643e7eed17b8671576ba568","createdAt":1798596108385}],"cleared":[]}}
      BhbjjRwO+Zzod4Jp0rDgLuJIB7GCq9XhehbdzFlSxW2Oc920b/EUvMucF878fJpja3Lir5Jogngp8zHutGoeCA==
  - - SET
    - windrose:{shop}:server:iad/ns2:rollouts
    - |-
      {"format":1,"life":1798595909251,"part":17,"body":{"ledger":[{"author":"root","reason":"back","kind":"rollback","plan":"Back to the revision of rollout 3662dce8dc.\nPlan: no clients move between sites.\n~ note.shop.example. TXT 3600 \"third revision\" -> 3600 \"second revision\"\n~ file shop.zone changed","content":"e2b77ed853cbb2b78a138406deb6f3695d13962a31407168bdd422a117ceb9e8","id":"5a64ad1995","first":"fra/ns1","at":1798596054729,"parent":"4d8686ccc4","knew":["4d8686ccc4","3662dce8dc","084b8381c7"],"forgot":0,"generation":4,"agreed":["fra/ns1","iad/ns2"],"doneAt":1798596062217},{"kind":"apply","author":"root","reason":"third","plan":"Plan: no clients move between sites.\n~ note.shop.example. TXT 3600 \"second revision\" -> 3600 \"third revision\"\n~ file shop.zone changed","origin":"vm:/tmp/windrose-release-5m4m9Z/next/windrose.yaml","content":"a79964be80b407bce2e822658a4e20bb7c9261d2deb0659bfec8041c78fea17a","id":"4d8686ccc4","first":"fra/ns1","at":1798596019751,"parent":"3662dce8dc","knew":["3662dce8dc","084b8381c7"],"forgot":0,"generation":3,"agreed":["fra/ns1","iad/ns2"],"doneAt":1798596030848},{"kind":"apply","author":"root","reason":"second","plan":"Plan: no clients move between sites.\n~ note.shop.example. TXT 3600 \"first revision\" -> 3600 \"second revision\"\n~ file shop.zone changed","origin":"vm:/tmp/windrose-release-5m4m9Z/next/windrose.yaml","content":"e2b77ed853cbb2b78a138406deb6f3695d13962a31407168bdd422a117ceb9e8","id":"3662dce8dc","first":"fra/ns1","at":1798595982434,"parent":"084b8381c7","knew":["084b8381c7"],"forgot":0,"generation":2,"agreed":["fra/ns1","iad/ns2"],"doneAt":1798595990665},{"kind":"apply","author":"root","reason":"first","plan":"Plan: 1 name removed (old.shop.example.); 67.6 % of the clients (by population) of near move; 100 % of the clients of near at fra move to another address there.\n- old.shop.example. is no longer steered (was near)\n~ moved.shop.example. is steered by web, was near\n+ new.shop.example. is steered by near\n~ near, then web A: 67.6 % of clients (by population) move\n~ near/fra A: 100 % of its clients move to another address\n~ near/iad A: 100 % of its clients move to another address\n~ near/sin A: 100 % of its clients move to another address\n~ note.shop.example. TXT 3600 \"own file\" -> 3600 \"first revision\"\n+ guarantees added\n~ file names.txt changed\n~ file shop.zone changed","origin":"vm:/tmp/windrose-release-5m4m9Z/next/windrose.yaml","content":"014eaa71a2e614f701a54d979dc6e1fd875cb8067a8ed1f0eeb198f764206367","id":"084b8381c7","first":"fra/ns1","at":1798595943643,"parent":null,"knew":[],"forgot":0,"generation":1,"agreed":["fra/ns1","iad/ns2"],"doneAt":1798595959499}],"serving":"e2b77ed853cbb2b78a138406deb6f3695d13962a31407168bdd422a117ceb9e8","waiting":[]}}
      vFwhgZmrRij8IiQVvuZ8hTcwmdSfFLWyBYOPyFNnTz+kw17pC/DJHq+bHuMKq3ap6hNxtgrWYw6xuPRg94lOCw==
  - - SET
    - windrose:{shop}:server:iad/ns2:traffic
    - |-
      {"format":1,"life":1798595909251,"part":1,"body":{"at":1798596120438,"firstAt":1798596105947,"spans":{"hour":{"series":[[1798596060000,{"queries":[["",2]]}]],"since":1798596000000,"lists":{"queries":[["",2]],"zones":[["counted.example.",2]],"types":[["A",1],["TXT",1]],"rcodes":[["NOERROR",2]],"names":[["ns1.counted.example.",2]],"countries":[["",2]],"resolversWithoutSubnet":[["127.0.0.1",2]]}},"day":{"series":[[1798596000000,{"queries":[["",2]]}]],"since":1798596000000,"lists":{"queries":[["",2]],"zones":[["counted.example.",2]],"types":[["A",1],["TXT",1]],"rcodes":[["NOERROR",2]],"names":[["ns1.counted.example.",2]],"countries":[["",2]],"resolversWithoutSubnet":[["127.0.0.1",2]]}},"week":{"series":[[1798596000000,{"queries":[["",2]]}]],"since":1798588800000,"lists":{"queries":[["",2]],"zones":[["counted.example.",2]],"types":[["A",1],["TXT",1]],"rcodes":[["NOERROR",2]],"names":[["ns1.counted.example.",2]],"countries":[["",2]],"resolversWithoutSubnet":[["127.0.0.1",2]]}}},"classes":[]}}
      0wDodF4rtQya7hPWl2eTQTOIith2I0yCtRMt7IpgVK9pLWIssEeFrwHdxjJ8Jyeb5dyI9DQqpLmM+CE8r3ufAw==
