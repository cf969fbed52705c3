# Recorded by "npm run freeze". Do not edit. All keys and tokens were made for this test.
at: 2027-01-01T05:13:35.734Z
remembered:
  reader: 9IJLYk5F3dsED7FvkW8tkHfvN9M-GX6g5je03OzE39I
  operator: VuekWzhAG_uXyYSzKaER79rKz2gFIc6tMyJDJz0moro
  pusher: z6VYrwkzL5nutE2msbcLNWEyxGw9oE9TqStI6lKKuVg
  past: 2027-01-01T05:07:42.383Z
  admin: YZTu26gT2FFdsyg4rQPGH01rSo8jOvrk6OyL5gS95IM
  asg: H9HO88wa6AjflG73QWiqvftz3j1Ysz5w1W_BuD-SRak
  pager: ZaIij9b-Bgx1YIiYODxigCJfbAnD2HKgPZ1LkLFrejk
  expiring: Jxnd91wdGLGGE7PSZSWbFShbd8YI1II3HWvm89agAfk
  expired: iKX4e8NV_Q16vqi0UIsDEZbFMOM53rXiK3I2cj8v9wg
  left: mrXxCsMqdp10xAY5OgqyHLQpPmVvZ9PW9x0OHAMLUbY
  returned: 4H3e5F4dMbVaKj5sdjBE6eg9pT8Vvw-nglh9aIm2xL4
  retired: 2amtacii5YB3tJsqAcq_KKmU8rwgmvXW3QPn0xNrLpM
  first: e7e38b4b3c
  head: b5ea8c0433
  clearedDrill: a476920832
  listedAt: 2027-01-01T05:10:37.622Z
  runningDrill: d980cc59d8
  openSession: 1798823443429.-1oiVsdaGATACq2b87zNpzkNl6MiiPlimqdyrrHXUqc
  closedSession: 1798823445689.g5AQroUMdeleNPWLlJpRocOBhOxxe4yuCOgvQaPR8ck
  team: 303jRewtYXcpDQz_PKPVPxZgFIM8Lp54EmEvLX6mzMc
  local: jhOKyXWMXXJj_49cyeWsPpS1fIzQztuaq4RxAIqSPE4
  platform: AWWgrKR0oN7grsd5O52bsMuJiHM48ysDjkv9rythtnk
  ended: sin-20270101T051203Z
  open: fra-20270101T051203Z
  pay: 1WckWQLBCjKwwLDYFyQlYMOFGnZ1b2sraQWOVZ5yByk
  sre: ENADDbsi4S80RBWBCH8PaFmE0mOuyeNhDS2ACKDNpzk
  deploy: "9644301596"
files:
  cart/cart.zone: |
    note.cart 300 TXT "second of the team"
  firm/keys/fleet.yaml: |
    # Public keys of the fleet, made by "windrose keys fleet"
    servers:
      fra/ns1: ["Mms+xr9isIflwmgr1t/hRRa3Qkjee5Iv9ZfSclGkmcs="]
      iad/ns2: ["gRaHTXLKMfgkDol5Td0pwZ+urS2+sEaloUsRejDFgq4="]
  firm/keys/server-fra-ns1.pem: |
    -----BEGIN PRIVATE KEY-----
    MC4CAQAwBQYDK2VwBCIEIJUzSazydvH/fG1vDgL+TWrSfLGDvtR4z3rBgpfevNgk
    -----END PRIVATE KEY-----
  firm/keys/server-iad-ns2.pem: |
    -----BEGIN PRIVATE KEY-----
    MC4CAQAwBQYDK2VwBCIEIONr4PJIzfpktayBDJQ8uFPiExpe2Mzjq2O0qhQI3LUt
    -----END PRIVATE KEY-----
  firm/tokens.yaml: |
    # Tokens of the control API, by their hashes. Made by "windrose keys token"
    cart-ci:
      role: administer
      team: cart
      sha256: b817ba74044446ac182b04e829b483bf6de5d3cd676af3c724298ebb54d399f8
    local:
      role: operate
      sites:
        - sin
      services:
        - wiki
      sha256: 3bdfdbcc93fa7533683f7e3ee06c462a53ce8dcfa34038650a7a8109f148bf13
    platform:
      role: administer
      sha256: f12a6818e955047beaf406ec7857d2d3f68efef56e8d49640405fa8990e0d2a8
  kept/NEXT-STEPS.txt: |
    1. Open port 53 (UDP and TCP) to everybody, 6380 to your servers and agents, 8053 to operators,
       and 9153 only to Prometheus: the metrics need no token.

    2. Put windrose's Debian package into this folder as windrose.deb, and set up the machines in this order.
       Each machine gets only its own folder. Keep operator/ and gslb/ for yourself.
         scp -r windrose.deb ns1 root@ns1:
         ssh root@ns1 'apt install -y ./windrose.deb && windrose setup ns1 && rm -r ns1'
         scp -r windrose.deb ns2 root@ns2:
         ssh root@ns2 'apt install -y ./windrose.deb && windrose setup ns2 && rm -r ns2'
         scp -r windrose.deb agent-sin root@agent-sin:
         ssh root@agent-sin 'apt install -y ./windrose.deb && windrose setup agent-sin && rm -r agent-sin'

    3. On your own computer, in this folder, name the servers for all commands:
         export WINDROSE_API="https://192.0.2.53:8053" WINDROSE_API_FALLBACKS="https://198.51.100.53:8053" WINDROSE_CA_FILE="$PWD/operator/ca.crt" WINDROSE_TOKEN_FILE="$PWD/operator/admin.token"

    4. Add these records to the parent of kept.example:
         kept.example. 300 IN NS ns1.kept.example.
         kept.example. 300 IN NS ns2.kept.example.
         ns1.kept.example. 300 IN A 192.0.2.53
         ns2.kept.example. 300 IN A 198.51.100.53

    5. Before you send real traffic, ask each server what is still missing. This also checks the delegation:
         windrose check --production
         windrose check --production --api https://198.51.100.53:8053

    6. Keep gslb/ in git. Later, to change sites, services or records, edit the files in it, and then:
         windrose check gslb/gslb.yaml
         windrose apply gslb/gslb.yaml
  kept/agent-sin/windrose-agent: |
    # For /etc/default/windrose-agent
    OPTIONS="--vantage sin --store rediss://192.0.2.53:6380 --store rediss://198.51.100.53:6380 --ca-file /etc/windrose/ca.crt --keys /etc/windrose/fleet.yaml --name agent --username windrose-agent-sin --password-file /etc/windrose/redis.password --signing-key /etc/windrose/fleet.key"
  kept/agent-sin/windrose/ca.crt: |
    -----BEGIN CERTIFICATE-----
    MIIBfTCCASOgAwIBAgIQOjOPQCKHNMcJshLN/GA68DAKBggqhkjOPQQDAjAdMRsw
    GQYDVQQDExJ3aW5kcm9zZSBhdXRob3JpdHkwHhcNMjYxMjMxMDUxMjEyWhcNMzYx
    MjMxMTcxMjEyWjAdMRswGQYDVQQDExJ3aW5kcm9zZSBhdXRob3JpdHkwWTATBgcq
    hkjOPQIBBggqhkjOPQMBBwNCAAQ+jgp8Mnw0PZXKqyrSPWpNPMigoZgb8UCyb46H
    0ALrMmzwfRENhftz5Y0hyC2mR48/3sw3tl/kr4fH+7F4Di1yo0UwQzASBgNVHRMB
    Af8ECDAGAQH/AgEAMA4GA1UdDwEB/wQEAwICBDAdBgNVHQ4EFgQUlQBgAc0R0xqd
    IryFo2N4tCOv2UEwCgYIKoZIzj0EAwIDSAAwRQIhALk8Sc1tzr08ii/ZwoGo+znj
    qs14XHaQb/WxjvyQbsU7AiBIX+zYpOgRTEtc7MriF+j2wNVjOPwtORV3gojJKl5N
    lA==
    -----END CERTIFICATE-----
  kept/agent-sin/windrose/fleet.key: |
    -----BEGIN PRIVATE KEY-----
    MC4CAQAwBQYDK2VwBCIEIHkLQQbegkMgs/JkEZ2QdYaIHMIa1cbZa6qOj0zr+5bd
    -----END PRIVATE KEY-----
  kept/agent-sin/windrose/fleet.yaml: |
    # Public keys of all servers and agents
    servers:
      fra/ns1: ["AQmDbukYBQaROH7xAhcz1P48Wo2qFdCHbyxIgeKNRbY="]
      iad/ns2: ["NzOR17IsYr3hOcBsVDA+HTzqrNS2ljSF+oCrDnWPuao="]
    agents:
      sin/agent: ["X5X7uQZ0zdk5BzsVGPx3oGbb+wWF/zkbonJPhpMsxR0="]
  kept/agent-sin/windrose/redis.password: |
    abignlrjmDXUocggPSovTDo-Fmhm_b01IjPxAvI8BN0
  kept/gslb/gslb.yaml: |
    # Made by "windrose init". The settings of all servers, without any secret: keep this folder in git.
    # After a change: windrose check gslb.yaml, then windrose apply gslb.yaml.

    health:
      # Each place with a server or an agent has one vote on what is healthy.
      vantages: { fra: {}, iad: {}, sin: {} }

    sites:
      fra: { title: Frankfurt am Main, at: [50.04, 8.56], country: DE }
      iad: { title: Dulles, at: [38.94, -77.46], country: US }

    checks:
      # An endpoint is down when it has failed for 2 s. A failed or slow probe is followed up at once, from all places.
      # Clients also leave a pool that stays up, but fails a steady share of its probes.
      web: { type: tcp, port: 443, interval: 5s, fast_interval: 1s, down_after: 2s, when_unreliable: avoid, vantages: all }

    services:
      web:
        policy: nearest
        checks: [web]
        pools:
          fra: [192.0.2.10]
          iad: [198.51.100.10]

    zones:
      kept.example:
        records: kept.example.zone
        steer: { www: web }
  kept/gslb/kept.example.zone: |
    ; The static records of kept.example. The steered names are in gslb.yaml.
    $TTL 1h
    @ IN SOA ns1 hostmaster ( 1 1h 15m 1w 30s )
    @ IN NS ns1
    @ IN NS ns2
    ns1 IN A 192.0.2.53
    ns2 IN A 198.51.100.53
  kept/ns1/redis/redis-windrose.conf: |
    # A store for windrose, for Redis 7 or Valkey. Made by "windrose init".
    bind 192.0.2.53

    # TLS only. Clients log in with a password.
    port 0
    tls-port 6380
    tls-cert-file "/etc/redis/windrose.crt"
    tls-key-file "/etc/redis/windrose.key"
    tls-auth-clients no

    # Nothing is saved: servers and agents write their entries again after a restart.
    save ""
    appendonly no
    dbfilename windrose.rdb

    # One agent cannot fill the memory.
    maxmemory 512mb
    proto-max-bulk-len 32mb
    maxmemory-clients 128mb

    # One user for each machine, with the SHA-256 hash of its password. "windrose_admin" can only add and remove users.
    user default off
    user windrose_admin #a940a4373b625934142f2355b467b939c033efc51745aabd084de0fec1787ed5 on resetkeys resetchannels -@all +acl|setuser +acl|deluser +auth +client|setname
    user windrose-ns1 #c4c91378c4abe561068e1f45b09bc00b3e6d2c9449802d66989127a0d32a7321 on resetkeys resetchannels -@all ~windrose:{default}:* &windrose:{default} +set +multi +exec +scan +publish +subscribe +auth +select +ping +info +client|setname +cluster|slots +cluster|info +asking +readonly +getrange
    user windrose-ns2 #c9d21507980228a6407d0eed48a729cc42d205084690fd015670ea73ddb47c53 on resetkeys resetchannels -@all ~windrose:{default}:* &windrose:{default} +set +multi +exec +scan +publish +subscribe +auth +select +ping +info +client|setname +cluster|slots +cluster|info +asking +readonly +getrange
    user windrose-agent-sin #568e52cf03132fa407707640aafa1c0474be737c50867e3a81c53018de1822b6 on resetkeys resetchannels -@all ~windrose:{default}:agent:sin/agent ~windrose:{default}:agent:sin/agent:detail ~windrose:{default}:agent:sin/agent:votes[abcdef] &windrose:{default} +set +multi +exec +scan +publish +subscribe +auth +select +ping +info +client|setname +cluster|slots +cluster|info +asking +readonly (%R~windrose:{default}:server:* %R~windrose:{default}:agent:sin/agent +getrange)
  kept/ns1/redis/windrose-admin.password: |
    YukJiV-u78ltzuqdOopPKoYlEcA6qkXsiT-F4XBTLMg
  kept/ns1/redis/windrose.crt: |
    -----BEGIN CERTIFICATE-----
    MIIBojCCAUigAwIBAgIQYuxz5uMOdlDKgKYkmF2FmjAKBggqhkjOPQQDAjAdMRsw
    GQYDVQQDExJ3aW5kcm9zZSBhdXRob3JpdHkwHhcNMjYxMjMxMDUxMjEyWhcNMzYx
    MjMxMTcxMjEyWjAOMQwwCgYDVQQDEwNuczEwWTATBgcqhkjOPQIBBggqhkjOPQMB
    BwNCAASKESE4Juy8TZI4ybIIl0/RpTVkRBPH+r/QrEjq9dyW0k6JRlDSz0PLkw3Z
    2UD7uCWExK0LO39Tarn8sJ84Ti98o3kwdzAMBgNVHRMBAf8EAjAAMA4GA1UdDwEB
    /wQEAwIHgDATBgNVHSUEDDAKBggrBgEFBQcDATAfBgNVHSMEGDAWgBSVAGABzRHT
    Gp0ivIWjY3i0I6/ZQTAhBgNVHREEGjAYghBuczEua2VwdC5leGFtcGxlhwTAAAI1
    MAoGCCqGSM49BAMCA0gAMEUCIQDBfEeHlSgBnfsu6UtU10NEBPU/j9PDkoy9Qku2
    V9AVJwIgVen1+f92G3SHakxQ1AleApxWyJysd1NdL/NneYDukho=
    -----END CERTIFICATE-----
  kept/ns1/redis/windrose.key: |
    -----BEGIN PRIVATE KEY-----
    MIGHAgEAMBMGByqGSM49AgEGCCqGSM49AwEHBG0wawIBAQQg0kkEC7TVUQuvrg5p
    5kK45h6wclmE6y49yOlUzG6BvL6hRANCAASKESE4Juy8TZI4ybIIl0/RpTVkRBPH
    +r/QrEjq9dyW0k6JRlDSz0PLkw3Z2UD7uCWExK0LO39Tarn8sJ84Ti98
    -----END PRIVATE KEY-----
  kept/ns1/windrose/ca.crt: |
    -----BEGIN CERTIFICATE-----
    MIIBfTCCASOgAwIBAgIQOjOPQCKHNMcJshLN/GA68DAKBggqhkjOPQQDAjAdMRsw
    GQYDVQQDExJ3aW5kcm9zZSBhdXRob3JpdHkwHhcNMjYxMjMxMDUxMjEyWhcNMzYx
    MjMxMTcxMjEyWjAdMRswGQYDVQQDExJ3aW5kcm9zZSBhdXRob3JpdHkwWTATBgcq
    hkjOPQIBBggqhkjOPQMBBwNCAAQ+jgp8Mnw0PZXKqyrSPWpNPMigoZgb8UCyb46H
    0ALrMmzwfRENhftz5Y0hyC2mR48/3sw3tl/kr4fH+7F4Di1yo0UwQzASBgNVHRMB
    Af8ECDAGAQH/AgEAMA4GA1UdDwEB/wQEAwICBDAdBgNVHQ4EFgQUlQBgAc0R0xqd
    IryFo2N4tCOv2UEwCgYIKoZIzj0EAwIDSAAwRQIhALk8Sc1tzr08ii/ZwoGo+znj
    qs14XHaQb/WxjvyQbsU7AiBIX+zYpOgRTEtc7MriF+j2wNVjOPwtORV3gojJKl5N
    lA==
    -----END CERTIFICATE-----
  kept/ns1/windrose/fleet.key: |
    -----BEGIN PRIVATE KEY-----
    MC4CAQAwBQYDK2VwBCIEIPpYW68c2TxjMvR79UtOHgzRmEcQP2R4sn/BUhwVLYGE
    -----END PRIVATE KEY-----
  kept/ns1/windrose/fleet.yaml: |
    # Public keys of all servers and agents
    servers:
      fra/ns1: ["AQmDbukYBQaROH7xAhcz1P48Wo2qFdCHbyxIgeKNRbY="]
      iad/ns2: ["NzOR17IsYr3hOcBsVDA+HTzqrNS2ljSF+oCrDnWPuao="]
    agents:
      sin/agent: ["X5X7uQZ0zdk5BzsVGPx3oGbb+wWF/zkbonJPhpMsxR0="]
  kept/ns1/windrose/gslb.yaml: |
    # Made by "windrose init". A copy of gslb/gslb.yaml for the first start: edit and apply that file, not this one.
    # "windrose config pull FOLDER" brings this copy up to date.

    health:
      # Each place with a server or an agent has one vote on what is healthy.
      vantages: { fra: {}, iad: {}, sin: {} }

    sites:
      fra: { title: Frankfurt am Main, at: [50.04, 8.56], country: DE }
      iad: { title: Dulles, at: [38.94, -77.46], country: US }

    checks:
      # An endpoint is down when it has failed for 2 s. A failed or slow probe is followed up at once, from all places.
      # Clients also leave a pool that stays up, but fails a steady share of its probes.
      web: { type: tcp, port: 443, interval: 5s, fast_interval: 1s, down_after: 2s, when_unreliable: avoid, vantages: all }

    services:
      web:
        policy: nearest
        checks: [web]
        pools:
          fra: [192.0.2.10]
          iad: [198.51.100.10]

    zones:
      kept.example:
        records: kept.example.zone
        steer: { www: web }
  kept/ns1/windrose/kept.example.zone: |
    ; The static records of kept.example. The steered names are in gslb.yaml.
    $TTL 1h
    @ IN SOA ns1 hostmaster ( 1 1h 15m 1w 30s )
    @ IN NS ns1
    @ IN NS ns2
    ns1 IN A 192.0.2.53
    ns2 IN A 198.51.100.53
  kept/ns1/windrose/notify.url: |
    http://127.0.0.1:1
  kept/ns1/windrose/ns1.crt: |
    -----BEGIN CERTIFICATE-----
    MIIBoTCCAUigAwIBAgIQWebKMmU5L3frAvJU531g5jAKBggqhkjOPQQDAjAdMRsw
    GQYDVQQDExJ3aW5kcm9zZSBhdXRob3JpdHkwHhcNMjYxMjMxMDUxMjEyWhcNMzYx
    MjMxMTcxMjEyWjAOMQwwCgYDVQQDEwNuczEwWTATBgcqhkjOPQIBBggqhkjOPQMB
    BwNCAARgTGSUh90hbEauxOAeeeuHIpCFZ/bR/XL/Az3DnGnTgKXzPJ3O/EgemW6q
    lre4cxAUQ/0cjTECvvDK0eTgc6Wzo3kwdzAMBgNVHRMBAf8EAjAAMA4GA1UdDwEB
    /wQEAwIHgDATBgNVHSUEDDAKBggrBgEFBQcDATAfBgNVHSMEGDAWgBSVAGABzRHT
    Gp0ivIWjY3i0I6/ZQTAhBgNVHREEGjAYghBuczEua2VwdC5leGFtcGxlhwTAAAI1
    MAoGCCqGSM49BAMCA0cAMEQCIFA5RxCbJmmq1GhDuG2aVdxO6uVVnWoLtfPhswk7
    uXLsAiAn8yU9Izj7kiK+Qw1lA7w301J+oQg+7jkg/Y8riSHdbw==
    -----END CERTIFICATE-----
  kept/ns1/windrose/ns1.key: |
    -----BEGIN PRIVATE KEY-----
    MIGHAgEAMBMGByqGSM49AgEGCCqGSM49AwEHBG0wawIBAQQgxY1gJLFG9VUGhq/x
    BrYcWphOtr5rEqVKHLBSFU+SfqShRANCAARgTGSUh90hbEauxOAeeeuHIpCFZ/bR
    /XL/Az3DnGnTgKXzPJ3O/EgemW6qlre4cxAUQ/0cjTECvvDK0eTgc6Wz
    -----END PRIVATE KEY-----
  kept/ns1/windrose/redis.password: |
    EpeGHMZFOeg9duQkAohR6BsB4iavcchGHI54neVZAGU
  kept/ns1/windrose/tokens.yaml: |
    # Tokens of the control API, by their hashes
    admin:
      role: administer
      sha256: 023c53e1cf481d2227cbfbc0a15e6c456262972d21a4b48ae9d26b366225078a
  kept/ns1/windrose/windrose.yaml: |
    # Made by "windrose init". The settings of this machine. After a change: windrose check, then windrose reload.
    # For sites, checks, services and zones, edit and apply gslb/gslb.yaml. This is a copy of it for the first start:
    include: gslb.yaml

    listen: [192.0.2.53:53]
    state_dir: /var/lib/windrose
    # "windrose apply FILE" changes all servers at once. Turn it off if other tools deploy these files.
    revisions: on

    server:
      # Asks the parent zone for its DS records. "windrose status" has an error if they do not match the zone's keys.
      check_ds: 5m
      # All servers and agents query the zone's name servers. One that is unreachable is a ticket, and all are a page.
      check_name_servers: on

    control:
      listen: [127.0.0.1:8053, 192.0.2.53:8053]
      cert_file: ns1.crt
      key_file: ns1.key
      tokens: tokens.yaml
      # /metrics, /livez and /readyz, without a token.
      metrics: 192.0.2.53:9153

    notify:
      - { url_file: notify.url, format: json, problems: ticket }

    health:
      name: ns1
      vantage: fra
      keys: fleet.yaml
      signing_key: fleet.key
      stores:
        - { url: "rediss://192.0.2.53:6380", username: windrose-ns1, password_file: redis.password, ca_file: ca.crt }
        - { url: "rediss://198.51.100.53:6380", username: windrose-ns1, password_file: redis.password, ca_file: ca.crt }
  kept/ns2/redis/redis-windrose.conf: |
    # A store for windrose, for Redis 7 or Valkey. Made by "windrose init".
    bind 198.51.100.53

    # TLS only. Clients log in with a password.
    port 0
    tls-port 6380
    tls-cert-file "/etc/redis/windrose.crt"
    tls-key-file "/etc/redis/windrose.key"
    tls-auth-clients no

    # Nothing is saved: servers and agents write their entries again after a restart.
    save ""
    appendonly no
    dbfilename windrose.rdb

    # One agent cannot fill the memory.
    maxmemory 512mb
    proto-max-bulk-len 32mb
    maxmemory-clients 128mb

    # One user for each machine, with the SHA-256 hash of its password. "windrose_admin" can only add and remove users.
    user default off
    user windrose_admin #6e1ae12ed538d02b0868b3b5d371af2ebd2551885c020aab4c44c54bb9b09c5c on resetkeys resetchannels -@all +acl|setuser +acl|deluser +auth +client|setname
    user windrose-ns1 #c4c91378c4abe561068e1f45b09bc00b3e6d2c9449802d66989127a0d32a7321 on resetkeys resetchannels -@all ~windrose:{default}:* &windrose:{default} +set +multi +exec +scan +publish +subscribe +auth +select +ping +info +client|setname +cluster|slots +cluster|info +asking +readonly +getrange
    user windrose-ns2 #c9d21507980228a6407d0eed48a729cc42d205084690fd015670ea73ddb47c53 on resetkeys resetchannels -@all ~windrose:{default}:* &windrose:{default} +set +multi +exec +scan +publish +subscribe +auth +select +ping +info +client|setname +cluster|slots +cluster|info +asking +readonly +getrange
    user windrose-agent-sin #568e52cf03132fa407707640aafa1c0474be737c50867e3a81c53018de1822b6 on resetkeys resetchannels -@all ~windrose:{default}:agent:sin/agent ~windrose:{default}:agent:sin/agent:detail ~windrose:{default}:agent:sin/agent:votes[abcdef] &windrose:{default} +set +multi +exec +scan +publish +subscribe +auth +select +ping +info +client|setname +cluster|slots +cluster|info +asking +readonly (%R~windrose:{default}:server:* %R~windrose:{default}:agent:sin/agent +getrange)
  kept/ns2/redis/windrose-admin.password: |
    TPYnJG4yof8NEDDH5IzjJNbJPLub7pDOT5CsvS1Ohv8
  kept/ns2/redis/windrose.crt: |
    -----BEGIN CERTIFICATE-----
    MIIBpDCCAUmgAwIBAgIRAIAXgvgqShT6A+6XE5z1Rt0wCgYIKoZIzj0EAwIwHTEb
    MBkGA1UEAxMSd2luZHJvc2UgYXV0aG9yaXR5MB4XDTI2MTIzMTA1MTIxMloXDTM2
    MTIzMTE3MTIxMlowDjEMMAoGA1UEAxMDbnMyMFkwEwYHKoZIzj0CAQYIKoZIzj0D
    AQcDQgAECbh4tmfAbVnEQogN3ti3XV6CT/NgOW8pyOLRLiT8sJWsosR4G03eX3kh
    MRIxEdJ347GVX9zf7kmF1fXcUe7nnaN5MHcwDAYDVR0TAQH/BAIwADAOBgNVHQ8B
    Af8EBAMCB4AwEwYDVR0lBAwwCgYIKwYBBQUHAwEwHwYDVR0jBBgwFoAUlQBgAc0R
    0xqdIryFo2N4tCOv2UEwIQYDVR0RBBowGIIQbnMyLmtlcHQuZXhhbXBsZYcExjNk
    NTAKBggqhkjOPQQDAgNJADBGAiEAkt72ciyA0XJrJYMDUHuD5msQcTAzV1LJOz1S
    crfC8kwCIQCZkx1x0HRe9d9smF3+LYgoLa5gVN3e8Ruo/GivVVY8Iw==
    -----END CERTIFICATE-----
  kept/ns2/redis/windrose.key: |
    -----BEGIN PRIVATE KEY-----
    MIGHAgEAMBMGByqGSM49AgEGCCqGSM49AwEHBG0wawIBAQQgNfiswKprSIhiNZGt
    mqGDDABuNUw0yTowEFsHiXXvxuihRANCAAQJuHi2Z8BtWcRCiA3e2LddXoJP82A5
    bynI4tEuJPywlayixHgbTd5feSExEjER0nfjsZVf3N/uSYXV9dxR7ued
    -----END PRIVATE KEY-----
  kept/ns2/windrose/ca.crt: |
    -----BEGIN CERTIFICATE-----
    MIIBfTCCASOgAwIBAgIQOjOPQCKHNMcJshLN/GA68DAKBggqhkjOPQQDAjAdMRsw
    GQYDVQQDExJ3aW5kcm9zZSBhdXRob3JpdHkwHhcNMjYxMjMxMDUxMjEyWhcNMzYx
    MjMxMTcxMjEyWjAdMRswGQYDVQQDExJ3aW5kcm9zZSBhdXRob3JpdHkwWTATBgcq
    hkjOPQIBBggqhkjOPQMBBwNCAAQ+jgp8Mnw0PZXKqyrSPWpNPMigoZgb8UCyb46H
    0ALrMmzwfRENhftz5Y0hyC2mR48/3sw3tl/kr4fH+7F4Di1yo0UwQzASBgNVHRMB
    Af8ECDAGAQH/AgEAMA4GA1UdDwEB/wQEAwICBDAdBgNVHQ4EFgQUlQBgAc0R0xqd
    IryFo2N4tCOv2UEwCgYIKoZIzj0EAwIDSAAwRQIhALk8Sc1tzr08ii/ZwoGo+znj
    qs14XHaQb/WxjvyQbsU7AiBIX+zYpOgRTEtc7MriF+j2wNVjOPwtORV3gojJKl5N
    lA==
    -----END CERTIFICATE-----
  kept/ns2/windrose/fleet.key: |
    -----BEGIN PRIVATE KEY-----
    MC4CAQAwBQYDK2VwBCIEIM2bhqvaejtaBuF77y7JwlS4MxZN3DQ9Ebq8UFxxaU48
    -----END PRIVATE KEY-----
  kept/ns2/windrose/fleet.yaml: |
    # Public keys of all servers and agents
    servers:
      fra/ns1: ["AQmDbukYBQaROH7xAhcz1P48Wo2qFdCHbyxIgeKNRbY="]
      iad/ns2: ["NzOR17IsYr3hOcBsVDA+HTzqrNS2ljSF+oCrDnWPuao="]
    agents:
      sin/agent: ["X5X7uQZ0zdk5BzsVGPx3oGbb+wWF/zkbonJPhpMsxR0="]
  kept/ns2/windrose/gslb.yaml: |
    # Made by "windrose init". A copy of gslb/gslb.yaml for the first start: edit and apply that file, not this one.
    # "windrose config pull FOLDER" brings this copy up to date.

    health:
      # Each place with a server or an agent has one vote on what is healthy.
      vantages: { fra: {}, iad: {}, sin: {} }

    sites:
      fra: { title: Frankfurt am Main, at: [50.04, 8.56], country: DE }
      iad: { title: Dulles, at: [38.94, -77.46], country: US }

    checks:
      # An endpoint is down when it has failed for 2 s. A failed or slow probe is followed up at once, from all places.
      # Clients also leave a pool that stays up, but fails a steady share of its probes.
      web: { type: tcp, port: 443, interval: 5s, fast_interval: 1s, down_after: 2s, when_unreliable: avoid, vantages: all }

    services:
      web:
        policy: nearest
        checks: [web]
        pools:
          fra: [192.0.2.10]
          iad: [198.51.100.10]

    zones:
      kept.example:
        records: kept.example.zone
        steer: { www: web }
  kept/ns2/windrose/kept.example.zone: |
    ; The static records of kept.example. The steered names are in gslb.yaml.
    $TTL 1h
    @ IN SOA ns1 hostmaster ( 1 1h 15m 1w 30s )
    @ IN NS ns1
    @ IN NS ns2
    ns1 IN A 192.0.2.53
    ns2 IN A 198.51.100.53
  kept/ns2/windrose/notify.url: |
    http://127.0.0.1:1
  kept/ns2/windrose/ns2.crt: |
    -----BEGIN CERTIFICATE-----
    MIIBozCCAUigAwIBAgIQEVNcuHvgWOTpcbfy669SBTAKBggqhkjOPQQDAjAdMRsw
    GQYDVQQDExJ3aW5kcm9zZSBhdXRob3JpdHkwHhcNMjYxMjMxMDUxMjEyWhcNMzYx
    MjMxMTcxMjEyWjAOMQwwCgYDVQQDEwNuczIwWTATBgcqhkjOPQIBBggqhkjOPQMB
    BwNCAASMzuC/hIFSQ6HHnOBpy2knFbQq35FWIs6N64IrBY+ZjtEvKyGH+I2KjirY
    MeqEaaKkyFLJmI8VuLnHrK5ZJwQeo3kwdzAMBgNVHRMBAf8EAjAAMA4GA1UdDwEB
    /wQEAwIHgDATBgNVHSUEDDAKBggrBgEFBQcDATAfBgNVHSMEGDAWgBSVAGABzRHT
    Gp0ivIWjY3i0I6/ZQTAhBgNVHREEGjAYghBuczIua2VwdC5leGFtcGxlhwTGM2Q1
    MAoGCCqGSM49BAMCA0kAMEYCIQDnnNx4nIhU1xKauU4EG7qPLFWWMhOBSzESuh3t
    EJE/7wIhANe5coLUGtWNJhWI8FSmutwddKltgqB5D0+A2eAISRzt
    -----END CERTIFICATE-----
  kept/ns2/windrose/ns2.key: |
    -----BEGIN PRIVATE KEY-----
    MIGHAgEAMBMGByqGSM49AgEGCCqGSM49AwEHBG0wawIBAQQge5dEFQ9sfkcyiwVK
    r6Gcq+LbfAg0U82f1OyQyiYgLRqhRANCAASMzuC/hIFSQ6HHnOBpy2knFbQq35FW
    Is6N64IrBY+ZjtEvKyGH+I2KjirYMeqEaaKkyFLJmI8VuLnHrK5ZJwQe
    -----END PRIVATE KEY-----
  kept/ns2/windrose/redis.password: |
    RQxWtUxEjj410jG1a1keB60T6q3xRc-iyuMMU7OAusY
  kept/ns2/windrose/tokens.yaml: |
    # Tokens of the control API, by their hashes
    admin:
      role: administer
      sha256: 023c53e1cf481d2227cbfbc0a15e6c456262972d21a4b48ae9d26b366225078a
  kept/ns2/windrose/windrose.yaml: |
    # Made by "windrose init". The settings of this machine. After a change: windrose check, then windrose reload.
    # For sites, checks, services and zones, edit and apply gslb/gslb.yaml. This is a copy of it for the first start:
    include: gslb.yaml

    listen: [198.51.100.53:53]
    state_dir: /var/lib/windrose
    # "windrose apply FILE" changes all servers at once. Turn it off if other tools deploy these files.
    revisions: on

    server:
      # Asks the parent zone for its DS records. "windrose status" has an error if they do not match the zone's keys.
      check_ds: 5m
      # All servers and agents query the zone's name servers. One that is unreachable is a ticket, and all are a page.
      check_name_servers: on

    control:
      listen: [127.0.0.1:8053, 198.51.100.53:8053]
      cert_file: ns2.crt
      key_file: ns2.key
      tokens: tokens.yaml
      # /metrics, /livez and /readyz, without a token.
      metrics: 198.51.100.53:9153

    notify:
      - { url_file: notify.url, format: json, problems: ticket }

    health:
      name: ns2
      vantage: iad
      keys: fleet.yaml
      signing_key: fleet.key
      stores:
        - { url: "rediss://192.0.2.53:6380", username: windrose-ns2, password_file: redis.password, ca_file: ca.crt }
        - { url: "rediss://198.51.100.53:6380", username: windrose-ns2, password_file: redis.password, ca_file: ca.crt }
  kept/operator/admin.token: |
    CmbQwIrKyPPJ9IS1RYSbKdcvml-Vgwn2Eniw_WpbQ0U
  kept/operator/ca.crt: |
    -----BEGIN CERTIFICATE-----
    MIIBfTCCASOgAwIBAgIQOjOPQCKHNMcJshLN/GA68DAKBggqhkjOPQQDAjAdMRsw
    GQYDVQQDExJ3aW5kcm9zZSBhdXRob3JpdHkwHhcNMjYxMjMxMDUxMjEyWhcNMzYx
    MjMxMTcxMjEyWjAdMRswGQYDVQQDExJ3aW5kcm9zZSBhdXRob3JpdHkwWTATBgcq
    hkjOPQIBBggqhkjOPQMBBwNCAAQ+jgp8Mnw0PZXKqyrSPWpNPMigoZgb8UCyb46H
    0ALrMmzwfRENhftz5Y0hyC2mR48/3sw3tl/kr4fH+7F4Di1yo0UwQzASBgNVHRMB
    Af8ECDAGAQH/AgEAMA4GA1UdDwEB/wQEAwICBDAdBgNVHQ4EFgQUlQBgAc0R0xqd
    IryFo2N4tCOv2UEwCgYIKoZIzj0EAwIDSAAwRQIhALk8Sc1tzr08ii/ZwoGo+znj
    qs14XHaQb/WxjvyQbsU7AiBIX+zYpOgRTEtc7MriF+j2wNVjOPwtORV3gojJKl5N
    lA==
    -----END CERTIFICATE-----
  kept/operator/ca.key: |
    -----BEGIN PRIVATE KEY-----
    MIGHAgEAMBMGByqGSM49AgEGCCqGSM49AwEHBG0wawIBAQQgLWc8PVDNfya4U9vC
    BmTAJ6/vljsOj56dxuWlwWLQ0pGhRANCAAQ+jgp8Mnw0PZXKqyrSPWpNPMigoZgb
    8UCyb46H0ALrMmzwfRENhftz5Y0hyC2mR48/3sw3tl/kr4fH+7F4Di1y
    -----END PRIVATE KEY-----
  kept/operator/members.yaml: |
    # The machines of the fleet, with the addresses that others use. "windrose fleet add" and "windrose fleet remove" rewrite this file.
    zone: kept.example
    servers:
      ns1: { vantage: fra, addresses: [192.0.2.53:53], store: true }
      ns2: { vantage: iad, addresses: [198.51.100.53:53], store: true }
    agents: [sin]
  keys/agent-sin-probe-1.pem: |
    -----BEGIN PRIVATE KEY-----
    MC4CAQAwBQYDK2VwBCIEILq+UtL9z1xov39Mmcp2A4rStGH16fKoCwdaggCtvt4v
    -----END PRIVATE KEY-----
  keys/dnssec/Kgslb.example.+013+04215.key: |
    ; This is a key-signing key, keyid 4215, for gslb.example.
    ; Created: 20270101050709
    ; Publish: 20261231050709
    ; Activate: 20261231050709
    gslb.example. IN DNSKEY 257 3 13 XWdxZTqeGa+EgYXRqYzzWg7vuFR9V28T/yjuheAU9kUURpFx5LI6hf1jThMpGde4J3m3KEVaZvhlcz/NYpQmWQ==
  keys/dnssec/Kgslb.example.+013+04215.private: |
    Private-key-format: v1.3
    Algorithm: 13 (ECDSAP256SHA256)
    PrivateKey: 0fLAdfbiEFGHBX8Q+qQ/byJc7OCCAxuhf/cLh1iH9hE=
    Created: 20270101050709
    Publish: 20261231050709
    Activate: 20261231050709
  keys/fleet.yaml: |
    # Public keys of the fleet, made by "windrose keys fleet"
    servers:
      fra/ns1: ["a+ObBdVAGstPUgp59GwxWL/hp0jfoDGNMThlfeCwP5I="]
      iad/ns2: ["PW/WkTdNDzqi5Ii3PpyymFN8SCdmDZSMkki7mmCLaAU="]
    agents:
      sin/probe-1: ["EAqlxEhopT6y5UKDBoVQ40pTTwfPy0w+wXHdmCuu17U="]
  keys/server-fra-ns1.pem: |
    -----BEGIN PRIVATE KEY-----
    MC4CAQAwBQYDK2VwBCIEIKpEaP1WMmlOisDNXlfdPFmJFHPYBu+vGjeD2MbAe/5e
    -----END PRIVATE KEY-----
  keys/server-iad-ns2.pem: |
    -----BEGIN PRIVATE KEY-----
    MC4CAQAwBQYDK2VwBCIEIFA/0OAjcX+CeUsgPiGvwUdykghrBReAI90o+77hKNyC
    -----END PRIVATE KEY-----
  keys/tokens.yaml: |
    # Tokens of the control API, by their hashes. Made by "windrose keys token"
    grafana:
      role: read
      sha256: 8d691d88f8b5e36004e4bd9841eba36d31ac92320071611f15a6752ec7722afc
    alice:
      role: operate
      sha256: 2d0a8dae4fca4b9d281495f17ab3eb981c7f061ea73debfc57ea638608d7cdac
    batch:
      role: push
      check: heartbeat
      sha256: cd1df2db09da5d3f96a5779e19b57564da5ad949ed43d0505dcf6748961cb4f6
  next/shop.zone: |
    $TTL 1h
    @ SOA ns1 hostmaster 1 1h 15m 1w 30s
    @ NS ns1
    ns1 A 127.0.0.1
    note TXT "third revision"
  shop/keys/fleet.yaml: |
    # Public keys of the fleet, made by "windrose keys fleet"
    servers:
      fra/ns1: ["0VgC1FkODnTxP5EirKk/b3zZ18EeMo4SlbXQF9m1eB0="]
      iad/ns2: ["gQolQOErSfvPPHlOHFjFlbVnjJmhPWZaI/ikhDQm7kY="]
      sin/ns3: ["sxqReq26GzDexwBet7ppanpwn3a60qEmJvtX9VLoBBI="]
  shop/keys/server-fra-ns1.pem: |
    -----BEGIN PRIVATE KEY-----
    MC4CAQAwBQYDK2VwBCIEIHYYjnClikV+niAY2vTTD/QfTT8u+NLVbqc750qY118U
    -----END PRIVATE KEY-----
  shop/keys/server-iad-ns2.pem: |
    -----BEGIN PRIVATE KEY-----
    MC4CAQAwBQYDK2VwBCIEIMrWD91QFGl47S+MF2PS3hHY+6up/fbze+ezu3g8ious
    -----END PRIVATE KEY-----
  shop/keys/server-sin-ns3.pem: |
    -----BEGIN PRIVATE KEY-----
    MC4CAQAwBQYDK2VwBCIEIPfQXPpTv7wFJhG851hkG+HKfL+u1RjbTiy+Z0jrwxY0
    -----END PRIVATE KEY-----
  shop/tokens-all.yaml: |
    # Tokens of the control API, by their hashes. Made by "windrose keys token"
    admin:
      role: administer
      sha256: 84bc39f67fd1095c789f25080e7dd7094738ce588a3669ca8434f45134202468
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
      sha256: bc8410087ed2e59b476a2216b738563f95d0e426e065cede07f09177f65bda7e
    pager:
      role: alert
      sites:
        - sin
      sha256: 6e2753dc706b4401a0b881fed55c5c9080ea9f5106b66994e7b9d968317262b8
    expiring:
      role: operate
      sha256: 5229c454e4a7a1bb2056b09cda6cbab83d7dab01dcbdac6ae87af24387e67e79
      expires: 2036-12-29T05:07:54Z
    expired:
      role: operate
      sha256: a7da09670c6bd8f260e3008faef6b55a6c8bd555ce80325f0ae8a70b6d605584
      expires: 2027-01-01T05:07:55Z
    left:
      role: operate
      sha256: 6febbd9ab20396ce0b01a0fec36222606a52ef7905d2c01e6ff421ad16c4aa25
    returned:
      role: operate
      sha256: da2be133e2c37ce6b2e7cbda981c21573f10d154a23c0feb80e6d5533905320a
    retired:
      role: read
      sha256: cdbc23e7800a4ba36e2257bc92eb298a0c42f4efaa7bfdb1dd14ba7f9236568f
  shop/tokens-ns2.yaml: |
    # Tokens of the control API, by their hashes. Made by "windrose keys token"
    admin:
      role: administer
      sha256: 84bc39f67fd1095c789f25080e7dd7094738ce588a3669ca8434f45134202468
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
      sha256: bc8410087ed2e59b476a2216b738563f95d0e426e065cede07f09177f65bda7e
    pager:
      role: alert
      sites:
        - sin
      sha256: 6e2753dc706b4401a0b881fed55c5c9080ea9f5106b66994e7b9d968317262b8
    expiring:
      role: operate
      sha256: 5229c454e4a7a1bb2056b09cda6cbab83d7dab01dcbdac6ae87af24387e67e79
      expires: 2036-12-29T05:07:54Z
    expired:
      role: operate
      sha256: a7da09670c6bd8f260e3008faef6b55a6c8bd555ce80325f0ae8a70b6d605584
      expires: 2027-01-01T05:07:55Z
    returned:
      role: operate
      sha256: da2be133e2c37ce6b2e7cbda981c21573f10d154a23c0feb80e6d5533905320a
    retired:
      role: read
      sha256: cdbc23e7800a4ba36e2257bc92eb298a0c42f4efaa7bfdb1dd14ba7f9236568f
  shop/tokens.yaml: |
    # Tokens of the control API, by their hashes. Made by "windrose keys token"
    admin:
      role: administer
      sha256: 84bc39f67fd1095c789f25080e7dd7094738ce588a3669ca8434f45134202468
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
      sha256: bc8410087ed2e59b476a2216b738563f95d0e426e065cede07f09177f65bda7e
    pager:
      role: alert
      sites:
        - sin
      sha256: 6e2753dc706b4401a0b881fed55c5c9080ea9f5106b66994e7b9d968317262b8
    expiring:
      role: operate
      sha256: 5229c454e4a7a1bb2056b09cda6cbab83d7dab01dcbdac6ae87af24387e67e79
      expires: 2036-12-29T05:07:54Z
    expired:
      role: operate
      sha256: a7da09670c6bd8f260e3008faef6b55a6c8bd555ce80325f0ae8a70b6d605584
      expires: 2027-01-01T05:07:55Z
    left:
      role: operate
      sha256: 6febbd9ab20396ce0b01a0fec36222606a52ef7905d2c01e6ff421ad16c4aa25
    retired:
      role: read
      sha256: cdbc23e7800a4ba36e2257bc92eb298a0c42f4efaa7bfdb1dd14ba7f9236568f
  state-agent/agent.json: |
    edd4f77fdfcbe006205269f6370aaa9ce64f93048dc26b8bfb2b599139ece566
    {"format":1,"prober":{"seenUp":["127.0.0.1"],"control":[],"list":"56061c5dab2ffef7","words":"AQ=="},"exchange":{"start":1798780055877.372,"incarnation":1798780055877,"entries":{"server:fra/ns1":"{\"format\":1,\"life\":1798780040323,\"beat\":20,\"start\":1798780040323.747,\"parts\":{\"overrides\":6,\"challenges\":2,\"pushes\":4,\"checks\":1,\"page\":1,\"detail\":2},\"more\":{\"revoked\":1,\"resolved\":1,\"listsa\":1,\"listsb\":1,\"listsc\":1,\"listsd\":1,\"listse\":1,\"listsf\":1,\"receivers\":1,\"firing\":1,\"readings\":1,\"incidents\":2},\"body\":{\"cut\":false,\"words\":{\"fe2a850f72abac86\":\"AQ==\"},\"version\":\"0.5.0\",\"commit\":\"937e92057c69\",\"time\":1798780070000,\"revision\":\"6066c537a6d0\",\"bareRevision\":\"63ac54d56b2d\",\"digest\":\"69098055697b\",\"digestAt\":1798780070100,\"sources\":\"\",\"lived\":23219,\"queries\":{\"answered\":0,\"lost\":0},\"load\":{\"fra\":{\"fixed\":0,\"own\":0,\"taken\":0,\"gone\":0},\"iad\":{\"fixed\":0,\"own\":0,\"taken\":0,\"gone\":0},\"sin\":{\"fixed\":0,\"own\":0,\"taken\":0,\"gone\":0}},\"shares\":{\"sites\":{\"fra\":{\"isUp\":true,\"mean\":{\"fixed\":0,\"own\":0,\"taken\":0,\"gone\":0,\"keeps\":1,\"takes\":1},\"reported\":{\"ageMs\":0,\"sent\":0,\"sentLong\":0,\"countedMs\":0,\"problem\":\"no load reported yet\"},\"most\":320000,\"keeps\":1,\"takes\":1},\"iad\":{\"isUp\":true,\"mean\":{\"fixed\":0,\"own\":0,\"taken\":0,\"gone\":0,\"keeps\":1,\"takes\":1},\"reported\":{\"ageMs\":0,\"sent\":0,\"sentLong\":0,\"countedMs\":0,\"problem\":\"no load reported yet\"},\"most\":320000,\"keeps\":1,\"takes\":1},\"sin\":{\"isUp\":true,\"mean\":{\"fixed\":0,\"own\":0,\"taken\":0,\"gone\":0,\"keeps\":1,\"takes\":1},\"reported\":{\"ageMs\":0,\"sent\":0,\"sentLong\":0,\"countedMs\":0,\"problem\":\"no load reported yet\"},\"most\":null,\"keeps\":1,\"takes\":1}},\"sought\":0},\"uptime\":29800,\"steady\":23219,\"places\":[\"fra\",\"sin\"]}}\nnBPrgrn7FALyu0lVPqgReAJJXWRuqJ74E3XBuWP1941p6uiiAbuOEXcFo+nKXk3tOE1naChcoL2dudp/oHe3Bg==","server:fra/ns1:checks":"{\"format\":1,\"life\":1798780040323,\"part\":1,\"body\":{\"list\":\"fe2a850f72abac86\",\"targets\":[{\"pool\":\"oo8cys\",\"site\":\"iad\",\"id\":\"0f56b33a1a17213443609b2a9af6c074\",\"address\":\"127.0.0.1\",\"family\":\"ipv4\",\"check\":{\"type\":\"http\",\"name\":\"app\",\"intervalMs\":4000,\"timeoutMs\":3500,\"rise\":5,\"fall\":6,\"jitter\":0.1,\"downAfterMs\":20000,\"keepConnectionMs\":600000,\"port\":21370,\"method\":\"GET\",\"path\":\"/\",\"headers\":{},\"expectStatus\":[[200,299]],\"bodyLimit\":65536,\"ownTiming\":{\"fall\":3}}},{\"site\":\"iad\",\"id\":\"1d91953b8aaf19d101fd6d00104f140a\",\"address\":\"198.51.100.70\",\"family\":\"ipv4\",\"check\":{\"type\":\"push\",\"name\":\"heartbeat\",\"intervalMs\":0,\"timeoutMs\":0,\"rise\":1,\"fall\":1,\"jitter\":0,\"ttlMs\":86400000}},{\"site\":\"fra\",\"id\":\"34ba3bd678f7285c843a054e670d96c3\",\"address\":\"192.0.2.70\",\"family\":\"ipv4\",\"check\":{\"type\":\"push\",\"name\":\"heartbeat\",\"intervalMs\":0,\"timeoutMs\":0,\"rise\":1,\"fall\":1,\"jitter\":0,\"ttlMs\":86400000}}]}}\nb48bKi4gvLMNw/jJDKdQ6lVSND21h5sthnozKvuyAAACi4S3JH5ttsao3KjZc1VJN0XhO5WGcb3I8kcoR6ugDA=="}}}
  state-edited/alarm.json: |
    a3d2fcec7cfb9a7a7fa3ca9ba318be9a7b022af95e578c27d9def619be4128fb
    {"format":1,"served":{"ipv4 ":["web"]},"timers":{}}
  state-edited/history/2027-01-01.jsonl: |
    {"kind":"running","at":1798780269235,"since":1798780269235}
    {"kind":"configuration","at":1798780269236,"server":"fra/ns1","by":"start","revision":"d089a7699aed","changes":[],"error":null}
    {"kind":"served","at":1798780269236,"revision":"d089a7699aed"}
    {"kind":"shares","at":1798780279237,"shares":[]}
    {"kind":"configuration","at":1798780287561,"server":"fra/ns1","by":"root","revision":"9b7eec870c5a","reason":"edited","rollout":{"id":"21d5931c74","step":"apply"},"services":[],"changes":["file shop.zone changed"],"error":null}
    {"kind":"served","at":1798780287561,"revision":"9b7eec870c5a"}
    {"kind":"running","at":1798780288254,"since":1798780269235}
  state-edited/history/configurations/9b7eec870c5a.gz: |-
    [["{{folder}}/split/edited.yaml",251],["{{folder}}/split/gslb.yaml",379],["{{folder}}/split/edited.yaml*revision",534]]
    include: gslb.yaml
    listen: ["127.0.0.1:21367"]
    state_dir: ../state-edited
    revisions: on
    health: { vantage: fra, name: ns1, control: [] }
    control: { listen: "127.0.0.1:21368" }
    server: { udp_threads: 1, stop_delay: 0s, resolvers: ["127.0.0.1:21375"] }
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
    listen: ["127.0.0.1:21367"]
    state_dir: ../state-edited
    revisions: on
    health: { vantage: fra, name: ns1, control: [] }
    control: { listen: "127.0.0.1:21368" }
    server: { udp_threads: 1, stop_delay: 0s, resolvers: ["127.0.0.1:21375"] }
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
    {"format":1,"files":{"windrose.yaml":"include: gslb.yaml\nlisten: [\"127.0.0.1:21367\"]\nstate_dir: ../state-edited\nrevisions: on\nhealth: { vantage: fra, name: ns1, control: [] }\ncontrol: { listen: \"127.0.0.1:21368\" }\nserver: { udp_threads: 1, stop_delay: 0s, resolvers: [\"127.0.0.1:21375\"] }\n","{{folder}}/split/gslb.yaml":"geo: { databases: [../test.mmdb] }\nhealth: { ramp: 4m, vantages: { fra: {} } }\nserver: { edns_payload: 1400 }\nsites: { fra: { country: DE }, iad: { country: US } }\nservices: { web: { policy: failover, pools: { fra: [192.0.2.10], iad: [198.51.100.10] } } }\nzones: { shop.example: { records: shop.zone, steer: { www: web } } }\nguarantees: [{ service: web, served_by: [fra, iad] }]\n","{{folder}}/split/shop.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\nnote TXT \"own file\"\n"},"generation":0,"hides":"b36939992740"}
  state-edited/revision.json: |
    febb8b61c4fed55a6e338e54b7c21a3b796e62c68574bfdac9191ea9c474360c
    {"format":1,"files":{"windrose.yaml":"geo: { databases: [../test.mmdb] }\nhealth: { ramp: 4m, vantages: { fra: {} } }\nserver: { edns_payload: 1400 }\nsites: { fra: { country: DE }, iad: { country: US } }\nservices: { web: { policy: failover, pools: { fra: [192.0.2.10], iad: [198.51.100.10] } } }\nzones: { shop.example: { records: shop.zone, steer: { www: web } } }\nguarantees: [{ service: web, served_by: [fra, iad] }]\n","shop.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\nnote TXT \"first revision\"\n"}}
  state-edited/rollouts.json: |
    {{checksum}}
    {"format":1,"ledger":[{"kind":"apply","author":"root","reason":"edited","plan":"Plan: no clients move between sites.\n~ note.shop.example. TXT 3600 \"own file\" -> 3600 \"first revision\"\n~ file shop.zone changed","origin":"vm:{{folder}}/split/gslb.yaml","content":"1c5011c2665ac8a2d2e1f4316b0ae857f4794689944be771e6cd366f7e1c1c8a","id":"21d5931c74","first":"fra/ns1","at":1798780286529,"parent":null,"knew":[],"forgot":0,"generation":1,"agreed":["fra/ns1"],"doneAt":1798780287576}]}
  state-edited/rollouts/1c5011c2665ac8a2d2e1f4316b0ae857f4794689944be771e6cd366f7e1c1c8a.json.gz: '{"files":{"shop.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\nnote TXT \"first revision\"\n","windrose.yaml":"geo: { databases: [../test.mmdb] }\nhealth: { ramp: 4m, vantages: { fra: {} } }\nserver: { edns_payload: 1400 }\nsites: { fra: { country: DE }, iad: { country: US } }\nservices: { web: { policy: failover, pools: { fra: [192.0.2.10], iad: [198.51.100.10] } } }\nzones: { shop.example: { records: shop.zone, steer: { www: web } } }\nguarantees: [{ service: web, served_by: [fra, iad] }]\n"}}'
  state-edited/state.json: |
    f02fdc76a488b08d834e2f0cfbb685a278aaac07bafb1b97078a3791c9524040
    {"format":1,"verdicts":{"":{"web/fra/192.0.2.10":[1,19257,0,604800000,0,0],"web/iad/198.51.100.10":[1,19257,0,604800000,0,0]}},"newcomers":{},"pools":{},"unreliable":{"pools":{},"excused":{}},"absent":[],"overrides":{"made":[],"cleared":[]},"challenges":{"made":[],"cleared":[]},"revoked":{"made":[],"cleared":[]},"resolved":{"made":[],"cleared":[]},"pushes":{},"shares":{"sites":{},"sought":0},"exchange":{"start":1798780264299.966,"incarnation":1798780264299,"entries":{}}}
  state-edited/token: |
    Rv0L_77yA_FkJOKMm2wYIpXTeCU2Cqo8qj2zDJcW1uI
  state-edited/tracked-incidents.json: |
    a8285a425898774591fe533feb210111cbaea6c7dbc768f2816c2c63a1f15ea9
    {"format":1,"ids":[]}
  state-firm-ns1/access.json: |
    {{checksum}}
    {"format":1,"tokens":{"file":"{{folder}}/firm/tokens.yaml","names":{"b817ba74044446ac182b04e829b483bf6de5d3cd676af3c724298ebb54d399f8":"cart-ci","3bdfdbcc93fa7533683f7e3ee06c462a53ce8dcfa34038650a7a8109f148bf13":"local","f12a6818e955047beaf406ec7857d2d3f68efef56e8d49640405fa8990e0d2a8":"platform"},"revocations":{}},"signOuts":{}}
  state-firm-ns1/alarm.json: |
    4d274867ebafa9a4a81b5a27396330b91ef00d17dfdfa2b353508cdbefe41610
    {"format":1,"served":{"ipv4 ":["wiki","cart","made.apps.firm.example"]},"timers":{}}
  state-firm-ns1/history/2027-01-01.jsonl: |
    {"kind":"running","at":1798780297598,"since":1798780297598}
    {"kind":"configuration","at":1798780297625,"server":"fra/ns1","by":"start","revision":"dd4c20a86fa2","changes":[],"error":null}
    {"kind":"served","at":1798780297625,"revision":"dd4c20a86fa2"}
    {"kind":"transition","endpoint":"wiki/sin/203.0.113.60","from":"unknown","to":"up","at":1798780298314,"reason":"pushed ok","sequence":1798780298314}
    {"kind":"transition","endpoint":"wiki/iad/198.51.100.60","from":"unknown","to":"up","at":1798780298345,"reason":"pushed ok","sequence":1798780298345}
    {"kind":"shares","at":1798780307645,"shares":[]}
    {"kind":"configuration","at":1798780312884,"server":"fra/ns1","by":"root","revision":"a1823c603166","reason":"first","team":"cart","rollout":{"id":"00b52be47f","step":"apply"},"services":["cart"],"changes":["services.cart added","zones[\"firm.example\"].steer.cart is cart, was not set"],"error":null}
    {"kind":"served","at":1798780312884,"revision":"a1823c603166"}
    {"kind":"transition","endpoint":"cart/fra/192.0.2.30","from":"unknown","to":"up","at":1798780313065,"reason":"pushed ok","sequence":1798780313065}
    {"kind":"transition","endpoint":"cart/iad/198.51.100.30","from":"unknown","to":"up","at":1798780313076,"reason":"pushed ok","sequence":1798780313076}
    {"kind":"configuration","at":1798780322648,"server":"fra/ns1","by":"root","revision":"1b8b02706d14","reason":"second","team":"cart","rollout":{"id":"727f77d6d1","step":"apply"},"services":[],"changes":[],"error":null}
    {"kind":"served","at":1798780322648,"revision":"1b8b02706d14"}
    {"kind":"transition","endpoint":"wiki/sin/203.0.113.60","from":"up","to":"down","at":1798780323515,"reason":"flood","sequence":1798780323515}
    {"kind":"transition","endpoint":"cart/fra/192.0.2.30","from":"up","to":"down","at":1798780323775,"reason":"fire","sequence":1798780323775}
    {"kind":"override","at":1798780323347,"override":{"id":"d392f911f3","target":{"kind":"pool","service":"cart","site":"iad"},"action":"drain","percent":10,"reason":"deploy","author":"cart-ci (team cart)","createdAt":1798780323347}}
    {"kind":"problem","at":1798780327661,"action":"began","problem":"receiver_unusable","level":"warn","subject":"fra/ns1/21cd1860","message":"fra/ns1 cannot notify /bin/false: the last notification failed: exit code 1"}
    {"kind":"told","at":1798780328361,"told":{"12178310/fra":{"status":"down","harms":"jXcG6Q2L drEJjhlj","update":0,"hasNewKeys":true,"services":1,"id":"fra-20270101T051203Z","at":1798780328360,"isOwn":true}}}
    {"kind":"transition","endpoint":"wiki/sin/203.0.113.60","from":"down","to":"up","at":1798780328595,"reason":"pushed ok","sequence":1798780328595}
    {"kind":"running","at":1798780329596,"since":1798780297598}
  state-firm-ns1/history/configurations/1b8b02706d14.gz: |-
    [["{{folder}}/firm/ns1.yaml",776],["{{folder}}/firm/gslb.yaml",670],["{{folder}}/firm/ns1.yaml*revision",1387]]
    include: gslb.yaml
    listen: ["127.0.0.1:21367"]
    state_dir: ../state-firm-ns1
    revisions: on
    health:
      stores: ["redis://127.0.0.1:21366"]
      namespace: firm
      vantage: fra
      name: ns1
      control: []
      keys: keys/fleet.yaml
      signing_key: keys/server-fra-ns1.pem
    control:
      listen: "127.0.0.1:21368"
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
      resolvers: ["127.0.0.1:21375"]
      check_ds: 5m
      proxy_protocol: { listen: ["127.0.0.1:21373"], from: [127.0.0.1] }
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
    listen: ["127.0.0.1:21367"]
    state_dir: ../state-firm-ns1
    revisions: on
    health:
      stores: ["redis://127.0.0.1:21366"]
      namespace: firm
      vantage: fra
      name: ns1
      control: []
      keys: keys/fleet.yaml
      signing_key: keys/server-fra-ns1.pem
    control:
      listen: "127.0.0.1:21368"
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
      resolvers: ["127.0.0.1:21375"]
      check_ds: 5m
      proxy_protocol: { listen: ["127.0.0.1:21373"], from: [127.0.0.1] }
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
    listen: ["127.0.0.1:21367"]
    state_dir: ../state-firm-ns1
    revisions: on
    health:
      stores: ["redis://127.0.0.1:21366"]
      namespace: firm
      vantage: fra
      name: ns1
      control: []
      keys: keys/fleet.yaml
      signing_key: keys/server-fra-ns1.pem
    control:
      listen: "127.0.0.1:21368"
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
      resolvers: ["127.0.0.1:21375"]
      check_ds: 5m
      proxy_protocol: { listen: ["127.0.0.1:21373"], from: [127.0.0.1] }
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
  state-firm-ns1/history/sources/2027-01-01.jsonl: |
    {"kind":"source","at":1798780323238,"service":"made.apps.firm.example","site":"fra","source":"update:fra","by":"update:fra","added":["192.0.2.77"],"removed":[],"reweighted":[]}
  state-firm-ns1/incidents/61b7af5b1f65d86cc6f376f1.json: '{"format":1,"server":"fra/ns1","savedAt":1798780328768,"incident":{"id":"sin-20270101T051203Z","site":"sin","reason":"flood","awaitsReason":false,"firstFailureAt":1798780323512,"downAt":1798780323561,"worseAt":1798780323561,"cachesExpireAt":1798780324561,"watchingSince":1798780297042,"services":[{"service":"wiki","moved":[{"to":"iad","share":1}],"outages":[{"seenAt":1798780323561,"began":{"earliest":null,"latest":1798780323512},"reason":"flood","awaitsReason":false,"isPartial":false,"isDown":true,"reach":0,"ttlMs":1000,"leftAt":1798780323561,"ended":{"earliest":1798780323512,"latest":1798780328625}}],"unserved":[],"periodsLeftOut":0,"weighted":{"by":"population","units":507191754,"moved":[{"to":"iad","share":1}]}}],"servers":[{"server":"fra/ns1","answersChangedAt":1798780323561}],"full":[],"upAt":1798780328625,"isRemoved":false},"fleet":[],"seenFrom":[],"isClockWrong":false,"traffic":[{"service":"wiki","answers":0,"moved":{"by":"population","units":507191754,"moved":[{"to":"iad","share":1}]}}],"actions":[],"pages":[{"at":1798780326564,"receiver":"/bin/false","status":"down","text":"Status unknown: no health check reaches any endpoint. New: site sin is down for wiki: flood; 100 % of the clients (by population) of wiki go to iad.","error":"exit code 1"},{"at":1798780328767,"receiver":"/bin/false","status":"up","text":"Resolved: site sin is up again for wiki, after 5 s. Status unknown: no health check reaches any endpoint.","error":"exit code 1"}]}'
  state-firm-ns1/incidents/db9ba50a2c704d42c62caaea.json: '{"format":1,"server":"fra/ns1","savedAt":1798780329474,"incident":{"id":"fra-20270101T051203Z","site":"fra","reason":"fire","awaitsReason":false,"firstFailureAt":1798780323775,"downAt":1798780323794,"worseAt":1798780323794,"cachesExpireAt":1798780324794,"watchingSince":1798780297042,"services":[{"service":"cart","moved":[{"to":"iad","share":1}],"outages":[{"seenAt":1798780323794,"began":{"earliest":null,"latest":1798780323775},"reason":"fire","awaitsReason":false,"isPartial":false,"isDown":true,"reach":0,"ttlMs":1000,"leftAt":1798780323794}],"unserved":[],"periodsLeftOut":0,"weighted":{"by":"population","units":507191754,"moved":[{"to":"iad","share":1}]}}],"servers":[{"server":"fra/ns1","answersChangedAt":1798780323794}],"full":[],"isRemoved":false},"fleet":[],"seenFrom":[],"isClockWrong":false,"traffic":[{"service":"cart","answers":0}],"actions":[{"at":1798780312884,"by":"root","text":"rollout 00b52be47f; first; services.cart added; zones[\"firm.example\"].steer.cart is cart, was not set"},{"at":1798780323347,"by":"cart-ci (team cart)","text":"10 % drain of cart/iad made: deploy"}],"pages":[{"at":1798780328286,"receiver":"/bin/true","status":"down","text":"Status unknown: no health check reaches any endpoint. New: site fra is down for cart: fire; 100 % of the clients (by population) of cart go to iad.","error":null}]}'
  state-firm-ns1/instructions.json: |
    63b077be3baef9a6fe713cb92df4c72827db0bc5cad4cfc3780dfa21fd286d26
    {"format":1,"partial":[{"id":"d392f911f3","target":{"kind":"pool","service":"cart","site":"iad"},"action":"drain","percent":10,"reason":"deploy","author":"cart-ci (team cart)","createdAt":1798780323347}],"revoked":{"made":[],"cleared":[]}}
  state-firm-ns1/migrated.json: |
    576c7bd5005628de1bfb00b38106493f66624fe4bf7992d6c2b9dff2c3f39476
    {"format":1,"done":["redis://127.0.0.1:21366 firm"]}
  state-firm-ns1/notices.json: |
    235657819d2d73f0b9779878e306fc7e344a6f47199f770733c8fb8089d40d5e
    {"format":1,"told":{"21cd1860/attempt:0:sin":{"status":"down","update":0,"hasNewKeys":true,"services":1,"id":"sin-20270101T051203Z","harms":"WG3mow8- z4kzkLeh","at":1798780326533,"isOwn":true},"12178310/fra":{"status":"down","harms":"jXcG6Q2L drEJjhlj","update":0,"hasNewKeys":true,"services":1,"id":"fra-20270101T051203Z","at":1798780328360,"isOwn":true}}}
  state-firm-ns1/own-file: |
    {{folder}}/firm/ns1.yaml
  state-firm-ns1/own-settings.json: |
    {{checksum}}
    {"format":1,"files":{"windrose.yaml":"include: gslb.yaml\nlisten: [\"127.0.0.1:21367\"]\nstate_dir: ../state-firm-ns1\nrevisions: on\nhealth:\n  stores: [\"redis://127.0.0.1:21366\"]\n  namespace: firm\n  vantage: fra\n  name: ns1\n  control: []\n  keys: keys/fleet.yaml\n  signing_key: keys/server-fra-ns1.pem\ncontrol:\n  listen: \"127.0.0.1:21368\"\n  tokens: tokens.yaml\n  proxy:\n    addresses: [203.0.113.80]\n    header: X-User\n    groups_header: X-Groups\n    groups: { sre: { role: operate }, cart: { team: cart } }\n    users: { root: { role: administer }, robot: { team: cart } }\nnotify: [{ command: /bin/true, team: cart }, { command: /bin/false, services: [wiki] }]\nserver:\n  udp_threads: 1\n  stop_delay: 0s\n  resolvers: [\"127.0.0.1:21375\"]\n  check_ds: 5m\n  proxy_protocol: { listen: [\"127.0.0.1:21373\"], from: [127.0.0.1] }\n","{{folder}}/firm/gslb.yaml":"geo: { databases: [../test.mmdb] }\nsites: { fra: { country: DE }, iad: { country: US }, sin: { country: SG } }\nchecks: { heartbeat: { type: push, ttl: 1d } }\nservices:\n  wiki: { policy: failover, ttl: 1s, checks: [heartbeat], pools: { sin: [203.0.113.60], iad: [198.51.100.60] } }\n  app: { policy: all, ttl: 1s, pools: { fra: [] } }\nzones:\n  firm.example:\n    records: firm.zone\n    steer: { wiki: wiki }\n    templates: { \"*.apps\": app }\n    updates: [{ tsig: fra.key, site: fra, templates: [\"*.apps\"], networks: [192.0.2.0/24] }]\nteams:\n  cart:\n    names: [cart.firm.example, \"*.cart.firm.example\"]\n    networks: [192.0.2.0/24, 198.51.100.0/24]\n    checks: [heartbeat]\n","{{folder}}/firm/firm.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\n"},"generation":0,"hides":"244f208cd771"}
  state-firm-ns1/receivers.json: |
    a32358eecbfd87a001e254ff3d5099f4606cfb7fd838ae124c026bd552d940a3
    {"format":1,"refusals":{"21cd1860":"the last notification failed: exit code 1"}}
  state-firm-ns1/revision.json: |
    263d72a89cedf90205b06d124c1b124c7cb8f7211fccf6827bb9f4addb9430d8
    {"format":1,"files":{"windrose.yaml":"geo: { databases: [../test.mmdb] }\nsites: { fra: { country: DE }, iad: { country: US }, sin: { country: SG } }\nchecks: { heartbeat: { type: push, ttl: 1d } }\nservices:\n  wiki: { policy: failover, ttl: 1s, checks: [heartbeat], pools: { sin: [203.0.113.60], iad: [198.51.100.60] } }\n  app: { policy: all, ttl: 1s, pools: { fra: [] } }\nzones:\n  firm.example:\n    records: firm.zone\n    steer: { wiki: wiki }\n    templates: { \"*.apps\": app }\n    updates: [{ tsig: fra.key, site: fra, templates: [\"*.apps\"], networks: [192.0.2.0/24] }]\nteams:\n  cart:\n    names: [cart.firm.example, \"*.cart.firm.example\"]\n    networks: [192.0.2.0/24, 198.51.100.0/24]\n    checks: [heartbeat]\n","firm.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\n"},"teams":{"cart":{"files":{"team.yaml":"services:\n  cart: { policy: failover, ttl: 1s, checks: [heartbeat], pools: { fra: [192.0.2.30], iad: [198.51.100.30] } }\nzones: { firm.example: { steer: { cart: cart }, records: cart.zone } }\n","cart.zone":"note.cart 300 TXT \"second of the team\"\n"},"previous":{"team.yaml":"services:\n  cart: { policy: failover, ttl: 1s, checks: [heartbeat], pools: { fra: [192.0.2.30], iad: [198.51.100.30] } }\nzones: { firm.example: { steer: { cart: cart }, records: cart.zone } }\n","cart.zone":"note.cart 300 TXT \"first of the team\"\n"}}}}
  state-firm-ns1/rollouts.json: |
    {{checksum}}
    {"format":1,"ledger":[{"plan":"Plan: no clients move between sites.\n~ note.cart.firm.example. TXT 300 \"first of the team\" -> 300 \"second of the team\"","origin":"vm:{{folder}}/cart/cart.yaml","reason":"second","kind":"apply","author":"root","team":"cart","previous":"00b52be47f","heads":{},"ownContent":"c3bb0a5d31623a9cfc75cb4f9e0a92a500679555f5ddabe14a5ca840c2ec610d","content":"2bea00d0cbd55a71fa9cfe18fa5ca48d420c8762afa5daae7cfce91adbcf2dd4","id":"727f77d6d1","first":"fra/ns1","at":1798780322549,"parent":"00b52be47f","knew":["00b52be47f"],"forgot":0,"generation":2,"agreed":["fra/ns1"],"doneAt":1798780322649},{"plan":"Plan: 1 check not run in full; no clients are known to move between sites.\n+ cart.firm.example. is steered by cart\n+ note.cart.firm.example. TXT 300 \"first of the team\"\n? check heartbeat, 2 targets: 2 not run (a push check is not probed)\n+ services.cart added\n~ zones[\"firm.example\"].steer.cart is cart, was not set","origin":"vm:{{folder}}/cart/cart.yaml","allowUnserved":true,"reason":"first","kind":"apply","author":"root","team":"cart","previous":null,"heads":{},"ownContent":"45af6501b7a254d713877671d4cfc918e34b1e413a17d807e97ce258e22ccdb4","content":"dcf2e15be78ecd05a2a22b037b7b76ab835da928a4f77f515ed79c1ad105b6ef","id":"00b52be47f","first":"fra/ns1","at":1798780312377,"parent":null,"knew":[],"forgot":0,"generation":1,"agreed":["fra/ns1"],"doneAt":1798780312888}]}
  state-firm-ns1/rollouts/2bea00d0cbd55a71fa9cfe18fa5ca48d420c8762afa5daae7cfce91adbcf2dd4.json.gz: '{"files":{"firm.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\n","windrose.yaml":"geo: { databases: [../test.mmdb] }\nsites: { fra: { country: DE }, iad: { country: US }, sin: { country: SG } }\nchecks: { heartbeat: { type: push, ttl: 1d } }\nservices:\n  wiki: { policy: failover, ttl: 1s, checks: [heartbeat], pools: { sin: [203.0.113.60], iad: [198.51.100.60] } }\n  app: { policy: all, ttl: 1s, pools: { fra: [] } }\nzones:\n  firm.example:\n    records: firm.zone\n    steer: { wiki: wiki }\n    templates: { \"*.apps\": app }\n    updates: [{ tsig: fra.key, site: fra, templates: [\"*.apps\"], networks: [192.0.2.0/24] }]\nteams:\n  cart:\n    names: [cart.firm.example, \"*.cart.firm.example\"]\n    networks: [192.0.2.0/24, 198.51.100.0/24]\n    checks: [heartbeat]\n"},"teams":{"cart":{"files":{"cart.zone":"note.cart 300 TXT \"second of the team\"\n","team.yaml":"services:\n  cart: { policy: failover, ttl: 1s, checks: [heartbeat], pools: { fra: [192.0.2.30], iad: [198.51.100.30] } }\nzones: { firm.example: { steer: { cart: cart }, records: cart.zone } }\n"},"previous":{"cart.zone":"note.cart 300 TXT \"first of the team\"\n","team.yaml":"services:\n  cart: { policy: failover, ttl: 1s, checks: [heartbeat], pools: { fra: [192.0.2.30], iad: [198.51.100.30] } }\nzones: { firm.example: { steer: { cart: cart }, records: cart.zone } }\n"}}}}'
  state-firm-ns1/rollouts/dcf2e15be78ecd05a2a22b037b7b76ab835da928a4f77f515ed79c1ad105b6ef.json.gz: '{"files":{"firm.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\n","windrose.yaml":"geo: { databases: [../test.mmdb] }\nsites: { fra: { country: DE }, iad: { country: US }, sin: { country: SG } }\nchecks: { heartbeat: { type: push, ttl: 1d } }\nservices:\n  wiki: { policy: failover, ttl: 1s, checks: [heartbeat], pools: { sin: [203.0.113.60], iad: [198.51.100.60] } }\n  app: { policy: all, ttl: 1s, pools: { fra: [] } }\nzones:\n  firm.example:\n    records: firm.zone\n    steer: { wiki: wiki }\n    templates: { \"*.apps\": app }\n    updates: [{ tsig: fra.key, site: fra, templates: [\"*.apps\"], networks: [192.0.2.0/24] }]\nteams:\n  cart:\n    names: [cart.firm.example, \"*.cart.firm.example\"]\n    networks: [192.0.2.0/24, 198.51.100.0/24]\n    checks: [heartbeat]\n"},"teams":{"cart":{"files":{"cart.zone":"note.cart 300 TXT \"first of the team\"\n","team.yaml":"services:\n  cart: { policy: failover, ttl: 1s, checks: [heartbeat], pools: { fra: [192.0.2.30], iad: [198.51.100.30] } }\nzones: { firm.example: { steer: { cart: cart }, records: cart.zone } }\n"},"previous":{}}}}'
  state-firm-ns1/sources.jsonl: |
    {"savedAt":1798780323281,"silentMs":9,"horizon":{"marks":{},"latest":{"fra/ns1":1798780323146}}}
    {"service":"made.apps.firm.example","site":"fra","source":"update:fra","endpoints":[{"address":"192.0.2.77","ttl":60}],"since":[1798780323146],"at":1798780323146,"writtenAt":1798780323139,"server":"fra/ns1","author":"update:fra","edits":{"at":{"192.0.2.77":1798780323146},"others":[0,0]},"own":{"seenAt":1798780323147}}
  state-firm-ns1/state.json: |
    af01ede6b81a0ed8ad2ff5616039ea72128e82e4365c189546412d7e778317c4
    {"format":1,"verdicts":{"":{"wiki/sin/203.0.113.60":[1,1003,1,6086,0,0],"wiki/iad/198.51.100.60":[1,31262,0,604800000,0,0],"cart/fra/192.0.2.30":[2,5823,1,5823,0,0],"cart/iad/198.51.100.30":[1,16522,0,604800000,0,0],"made.apps.firm.example/fra/192.0.2.77":[1,5870,0,604800000,0,0]}},"newcomers":{},"pools":{"wiki/sin":{"ipv4":[1,1003,1,6086,0,0]},"cart/fra":{"ipv4":[2,5823,1,5823,0,0]}},"unreliable":{"pools":{},"excused":{}},"absent":[],"overrides":{"made":[],"cleared":[],"partial":[{"id":"d392f911f3","target":{"kind":"pool","service":"cart","site":"iad"},"action":"drain","percent":10,"reason":"deploy","author":"cart-ci (team cart)","createdAt":1798780323347}]},"challenges":{"made":[],"cleared":[]},"revoked":{"made":[],"cleared":[]},"resolved":{"made":[],"cleared":[]},"pushes":{"3e3eb96ff777e3567907a83c84323c30":["ok","",1016,1798780328581,"fra/ns1"],"54efcfd2ca0b8ee854f6829ba7a12ea9":["critical","fire",5832,1798780323766,"fra/ns1"],"652035ee6a7ce94265ad24a3bd00c5ad":["ok","",16523,1798780313074,"fra/ns1"],"863cbb4eb227bf57f36eb617eaf9f689":["ok","",31262,1798780298336,"fra/ns1"]},"shares":{"sites":{},"sought":0},"exchange":{"start":1798780292066.739,"incarnation":1798780292066,"entries":{}}}
  state-firm-ns1/token: |
    8s-Ob5-bxJqcYI0CBaqv4cV1wAyvuz7-_a_MrvfOQY8
  state-firm-ns1/tracked-incidents.json: |
    b83d021067bd275f4c972451a1a49ecad302131e4314adcf87a25c4f91f1638c
    {"format":1,"ids":["fra-20270101T051203Z","sin-20270101T051203Z"]}
  state-ns1/access.json: |
    {{checksum}}
    {"format":1,"tokens":{"file":"{{folder}}/shop/tokens.yaml","names":{"84bc39f67fd1095c789f25080e7dd7094738ce588a3669ca8434f45134202468":"admin","bc8410087ed2e59b476a2216b738563f95d0e426e065cede07f09177f65bda7e":"asg","6e2753dc706b4401a0b881fed55c5c9080ea9f5106b66994e7b9d968317262b8":"pager","5229c454e4a7a1bb2056b09cda6cbab83d7dab01dcbdac6ae87af24387e67e79":"expiring","a7da09670c6bd8f260e3008faef6b55a6c8bd555ce80325f0ae8a70b6d605584":"expired","6febbd9ab20396ce0b01a0fec36222606a52ef7905d2c01e6ff421ad16c4aa25":"left","cdbc23e7800a4ba36e2257bc92eb298a0c42f4efaa7bfdb1dd14ba7f9236568f":"retired"},"revocations":{"da2be133e2c37ce6b2e7cbda981c21573f10d154a23c0feb80e6d5533905320a":"b28bf1a5f1650de5"}},"signOuts":{"5229c454e4a7a1bb2056b09cda6cbab83d7dab01dcbdac6ae87af24387e67e79":[1798823445689]}}
  state-ns1/alarm.json: |
    37612c78f8fd1f0b01e07bc4b4fb62737b6b1ee651b775d9f4cc18f681421c79
    {"format":1,"served":{"ipv4 ":["web","near","few","cdn","cart.apps.shop.example"],"ipv6 ":["cdn"]},"timers":{}}
  state-ns1/aliases.json: |
    602af33e5da1cde337dba806b76bd8bdf5644c73076d01093e46cc4f7119312d
    {"format":1,"aliases":[{"key":"\u0004edge\u0003cdn\u0007example\u0000","addresses":["192.0.2.61","192.0.2.62"],"ttl":3600,"resolvedAt":1798780092033}]}
  state-ns1/history/2027-01-01.jsonl: |
    {"kind":"running","at":1798780091151,"since":1798780091151}
    {"kind":"configuration","at":1798780091151,"server":"fra/ns1","by":"start","revision":"0eb579774fd5","changes":[],"error":null}
    {"kind":"served","at":1798780091151,"revision":"0eb579774fd5"}
    {"kind":"shares","at":1798780101407,"shares":[]}
    {"kind":"configuration","at":1798780124330,"server":"fra/ns1","by":"root","revision":"f270641b000b","reason":"first","rollout":{"id":"e7e38b4b3c","step":"apply"},"services":[],"changes":["guarantees added","file names.txt changed","file shop.zone changed"],"error":null}
    {"kind":"served","at":1798780124330,"revision":"f270641b000b"}
    {"kind":"problem","at":1798780131598,"action":"began","problem":"guarantee_unproven","level":"warn","subject":"guarantees[0]","message":"guarantees[0] is not proven: service near: near/fra/192.0.2.40 has no check, so it would stay in the answers when its site is down"}
    {"kind":"configuration","at":1798780141608,"server":"iad/ns2","by":"","revision":"f270641b000b","changes":[],"error":null}
    {"kind":"running","at":1798780151609,"since":1798780091151}
    {"kind":"configuration","at":1798780154053,"server":"fra/ns1","by":"root","revision":"361c89219a57","reason":"second","rollout":{"id":"42d83f8de1","step":"apply"},"services":[],"changes":["file shop.zone changed"],"error":null}
    {"kind":"served","at":1798780154053,"revision":"361c89219a57"}
    {"kind":"configuration","at":1798780171632,"server":"iad/ns2","by":"","revision":"361c89219a57","changes":[],"error":null}
    {"kind":"configuration","at":1798780191177,"server":"fra/ns1","by":"root","revision":"f859a671bc7f","reason":"third","rollout":{"id":"5b90aaa9c2","step":"apply"},"services":[],"changes":["file shop.zone changed"],"error":null}
    {"kind":"served","at":1798780191178,"revision":"f859a671bc7f"}
    {"kind":"configuration","at":1798780201635,"server":"iad/ns2","by":"","revision":"f859a671bc7f","changes":[],"error":null}
    {"kind":"load","at":1798779900000,"answers":{"fra":0,"iad":0,"sin":0},"load":{"fra":0,"iad":0,"sin":0}}
    {"kind":"configuration","at":1798780208813,"server":"fra/ns1","by":"root","revision":"361c89219a57","reason":"back","rollout":{"id":"b5ea8c0433","step":"apply"},"services":[],"changes":["file shop.zone changed"],"error":null}
    {"kind":"served","at":1798780208813,"revision":"361c89219a57"}
    {"kind":"running","at":1798780211639,"since":1798780091151}
    {"kind":"problem","at":1798780221682,"action":"began","problem":"source_failing","level":"warn","subject":"web/iad/shrunk","message":"source shrunk of web/iad suddenly lists less than half as many endpoints; keeping 1 healthy endpoint for 60 min"}
    {"kind":"configuration","at":1798780221682,"server":"iad/ns2","by":"","revision":"361c89219a57","changes":[],"error":null}
    {"kind":"override","at":1798780237622,"override":{"id":"a476920832","target":{"kind":"site","site":"sin"},"action":"drain","drill":true,"reason":"cleared","author":"admin","createdAt":1798780237622,"expiresAt":1798783837622}}
    {"kind":"override","at":1798780238799,"override":{"id":"d980cc59d8","target":{"kind":"site","site":"sin"},"action":"drain","drill":true,"reason":"running","author":"admin","createdAt":1798780238799,"expiresAt":1798866638799}}
    {"kind":"override","at":1798780240102,"override":{"id":"3ea093e99a","target":{"kind":"pool","service":"near","site":"fra"},"action":"drain","percent":25,"reason":"quarter","author":"alice","createdAt":1798780240102}}
    {"kind":"clearing","at":1798780238295,"clearing":{"id":"a476920832","by":"root","at":1798780238295}}
    {"kind":"problem","at":1798780241697,"action":"began","problem":"guarantee_broken","level":"error","subject":"guarantees[0]","message":"guarantees[0] is broken: Germany gets no healthy address when iad is down (service near, client 5.0.0.0/24, A)"}
    {"kind":"problem","at":1798780241697,"action":"ended","problem":"guarantee_unproven","level":"warn","subject":"guarantees[0]","message":"guarantees[0] is not proven: service near: near/fra/192.0.2.40 has no check, so it would stay in the answers when its site is down"}
    {"kind":"override","at":1798780242312,"override":{"id":"0ec456cebe","target":{"kind":"site","site":"iad"},"action":"drain","percent":10,"reason":"tenth","author":"alice","createdAt":1798780242312,"startsAt":7195046400000,"expiresAt":7195060800000}}
    {"kind":"override","at":1798780242860,"override":{"id":"alert-1ba389a2b35f-mjuohs00-1016364021670","target":{"kind":"endpoint","service":"web","site":"sin","endpoint":"203.0.113.10"},"action":"drain","reason":"alert Disk: disk full","author":"pager","createdAt":1798780242860,"expiresAt":1799385042860}}
    {"kind":"override","at":1798780242860,"override":{"id":"alert-91367d4550b6-mjuohs00-266720677997","target":{"kind":"pool","service":"near","site":"sin"},"action":"drain","reason":"alert Errors (and 1 more)","author":"pager","createdAt":1798780242860,"expiresAt":1799385042860}}
    {"kind":"running","at":1798780263816,"since":1798780091151}
  state-ns1/history/configurations/0eb579774fd5.gz: |
    [["{{folder}}/shop/ns1.yaml",489],["{{folder}}/shop/services.yaml",1287],["{{folder}}/shop/geofeed.csv",19],["{{folder}}/shop/names.txt",31],["{{folder}}/shop/counted.zone",70],["{{folder}}/shop/shop.zone",90]]
    listen: ["127.0.0.1:21367"]
    state_dir: ../state-ns1
    revisions: on
    include: [services.yaml]
    geo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }
    sources: { grace: 1h }
    health:
      stores: ["redis://127.0.0.1:21366"]
      namespace: shop
      vantage: fra
      name: ns1
      control: []
      keys: keys/fleet.yaml
      signing_key: keys/server-fra-ns1.pem
    control: { listen: "127.0.0.1:21368", tokens: tokens.yaml }
    server: { udp_threads: 1, stop_delay: 0s, resolvers: ["127.0.0.1:21371"] }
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
    listen: ["127.0.0.1:21367"]
    state_dir: ../state-ns1
    revisions: on
    include: [services.yaml]
    geo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }
    sources: { grace: 1h }
    health:
      stores: ["redis://127.0.0.1:21366"]
      namespace: shop
      vantage: fra
      name: ns1
      control: []
      keys: keys/fleet.yaml
      signing_key: keys/server-fra-ns1.pem
    control: { listen: "127.0.0.1:21368", tokens: tokens.yaml }
    server: { udp_threads: 1, stop_delay: 0s, resolvers: ["127.0.0.1:21371"] }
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
    listen: ["127.0.0.1:21367"]
    state_dir: ../state-ns1
    revisions: on
    include: [services.yaml]
    geo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }
    sources: { grace: 1h }
    health:
      stores: ["redis://127.0.0.1:21366"]
      namespace: shop
      vantage: fra
      name: ns1
      control: []
      keys: keys/fleet.yaml
      signing_key: keys/server-fra-ns1.pem
    control: { listen: "127.0.0.1:21368", tokens: tokens.yaml }
    server: { udp_threads: 1, stop_delay: 0s, resolvers: ["127.0.0.1:21371"] }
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
    listen: ["127.0.0.1:21367"]
    state_dir: ../state-ns1
    revisions: on
    include: [services.yaml]
    geo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }
    sources: { grace: 1h }
    health:
      stores: ["redis://127.0.0.1:21366"]
      namespace: shop
      vantage: fra
      name: ns1
      control: []
      keys: keys/fleet.yaml
      signing_key: keys/server-fra-ns1.pem
    control: { listen: "127.0.0.1:21368", tokens: tokens.yaml }
    server: { udp_threads: 1, stop_delay: 0s, resolvers: ["127.0.0.1:21371"] }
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
  state-ns1/history/sources/2027-01-01.jsonl: |
    {"kind":"source","at":1798780094437,"service":"web","site":"iad","source":"srv:consul","by":"_web._tcp.cdn.example.","added":["198.51.100.33","198.51.100.34"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798780094437,"service":"web","site":"fra","source":"file:yaml","by":"scratch/targets.yaml of 2027-01-01T05:07:56.814Z","added":["192.0.2.34"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798780094437,"service":"web","site":"fra","source":"file:plain","by":"scratch/plain.txt of 2027-01-01T05:07:56.813Z","added":["192.0.2.31"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798780094437,"service":"web","site":"fra","source":"file:sd","by":"scratch/targets.json job=web of 2027-01-01T05:07:56.813Z","added":["192.0.2.32"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798780217880,"service":"web","site":"fra","source":"asg","by":"asg","added":["192.0.2.21","192.0.2.22"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798780218105,"service":"web","site":"fra","source":"gone","by":"admin","added":["192.0.2.29"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798780218140,"service":"web","site":"iad","source":"shrunk","by":"admin","added":["198.51.100.26"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798780218406,"service":"cart.apps.shop.example","site":"iad","source":"cluster","by":"admin","added":["198.51.100.23"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798780218536,"service":"web","site":"fra","source":"pods","by":"admin","added":["192.0.2.35","192.0.2.36"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798780221186,"service":"web","site":"iad","source":"endpoint:198.51.100.28","by":"root","added":["198.51.100.28"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798780221629,"service":"web","site":"fra","source":"update:fra","by":"update:fra","added":["192.0.2.28"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798780221813,"service":"web","site":"fra","source":"update:fra","by":"update:fra","added":[],"removed":[["192.0.2.28",1,1798780221555]],"reweighted":[]}
    {"kind":"source","at":1798780223824,"service":"web","site":"iad","source":"endpoint:198.51.100.24","by":"root","added":["198.51.100.24"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798780224167,"service":"web","site":"fra","source":"update:fra","by":"update:fra","added":["192.0.2.25"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798780232744,"service":"web","site":"iad","source":"endpoint:198.51.100.28","by":"","added":[],"removed":[["198.51.100.28",1,1798780221114]],"reweighted":[]}
    {"kind":"source","at":1798780238462,"service":"web","site":"fra","source":"gone","by":"admin","added":[],"removed":[["192.0.2.29",1,1798780218097]],"reweighted":[]}
  state-ns1/instructions.json: |
    a6ac002ba6c3474d98c4e66c3e6e80c43c723bf9d3346d316350f3de2e623d8e
    {"format":1,"partial":[{"id":"3ea093e99a","target":{"kind":"pool","service":"near","site":"fra"},"action":"drain","percent":25,"reason":"quarter","author":"alice","createdAt":1798780240102},{"id":"0ec456cebe","target":{"kind":"site","site":"iad"},"action":"drain","percent":10,"reason":"tenth","author":"alice","createdAt":1798780242312,"startsAt":7195046400000,"expiresAt":7195060800000}],"revoked":{"made":[{"id":"83edbc017067a3dc","sha256":"6febbd9ab20396ce0b01a0fec36222606a52ef7905d2c01e6ff421ad16c4aa25","createdAt":1798780244989},{"id":"b28bf1a5f1650de5","sha256":"da2be133e2c37ce6b2e7cbda981c21573f10d154a23c0feb80e6d5533905320a","createdAt":1798780246191}],"cleared":[]}}
  state-ns1/migrated.json: |
    ae146aceca89fd9a896ec38f607e71be2d9123aa4a6e76740e432acda9e2b3db
    {"format":1,"done":["redis://127.0.0.1:21366 shop"]}
  state-ns1/overridden.json: |
    9cec558103282d468626369c2107c08a35d15bacccbda121b52b24ed103a63b6
    {"format":1,"configured":["web/sin/203.0.113.10"]}
  state-ns1/own-file: |
    {{folder}}/shop/ns1.yaml
  state-ns1/own-settings.json: |
    {{checksum}}
    {"format":1,"files":{"windrose.yaml":"listen: [\"127.0.0.1:21367\"]\nstate_dir: ../state-ns1\nrevisions: on\ninclude: [services.yaml]\ngeo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }\nsources: { grace: 1h }\nhealth:\n  stores: [\"redis://127.0.0.1:21366\"]\n  namespace: shop\n  vantage: fra\n  name: ns1\n  control: []\n  keys: keys/fleet.yaml\n  signing_key: keys/server-fra-ns1.pem\ncontrol: { listen: \"127.0.0.1:21368\", tokens: tokens.yaml }\nserver: { udp_threads: 1, stop_delay: 0s, resolvers: [\"127.0.0.1:21371\"] }\n","{{folder}}/shop/services.yaml":"sites:\n  fra: { country: DE, capacity: 400000 }\n  iad: { country: US, capacity: 400000 }\n  sin: { country: SG, capacity: 400000 }\nservices:\n  web:\n    policy: all\n    ttl: 1s\n    pools:\n      fra:\n        endpoints: [192.0.2.10]\n        sources:\n          plain: { file: scratch/plain.txt }\n          sd: { file: scratch/targets.json, labels: { job: web } }\n          yaml: { file: scratch/targets.yaml }\n      iad: { endpoints: [198.51.100.10], sources: { consul: { srv: _web._tcp.cdn.example } } }\n      sin: [203.0.113.10, 203.0.113.11]\n  near: { policy: nearest, ttl: 1s, pools: { fra: [192.0.2.40], iad: [198.51.100.40], sin: [203.0.113.40] } }\n  app: { policy: all, ttl: 1s, pools: { fra: [192.0.2.50], iad: [] } }\n  few:\n    policy: failover\n    ttl: 1s\n    pools: { fra: { endpoints: [192.0.2.90, 192.0.2.91], min_healthy: 2 }, iad: [198.51.100.90] }\n  cdn: { policy: all, ttl: 1s, pools: { fra: [{ alias: edge.cdn.example }] } }\nzones:\n  counted.example: { records: counted.zone }\n  shop.example:\n    records: shop.zone\n    steer: { www: web, near: near, few: few, cdn: cdn }\n    steer_file: names.txt\n    templates: { \"*.apps\": app }\n    acme: [www]\n    updates:\n      - { tsig: fra.key, site: fra, names: [www], networks: [192.0.2.0/24] }\n      - { tsig: acme.key, acme: on }\n","{{folder}}/shop/geofeed.csv":"10.40.0.0/16,US,,,\n","{{folder}}/shop/names.txt":"listed web\nold near\nmoved near\n","{{folder}}/shop/counted.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\n","{{folder}}/shop/shop.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\nnote TXT \"own file\"\n"},"generation":0,"hides":"76e551d475af"}
  state-ns1/revision.json: |
    996741fe625bd8cf0243de5bcf4499825101fa512f8501a34244890c76cc20ad
    {"format":1,"files":{"windrose.yaml":"include: [services.yaml]\ngeo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }\nguarantees:\n  - { service: near, survives: 1 }\n  - { service: near, served_by: [fra, iad, sin] }\n  - { service: near, clients: \"country:DE\", within: 20000km, lost: 1 }\n","services.yaml":"sites:\n  fra: { country: DE, capacity: 400000 }\n  iad: { country: US, capacity: 400000 }\n  sin: { country: SG, capacity: 400000 }\nservices:\n  web:\n    policy: all\n    ttl: 1s\n    pools:\n      fra:\n        endpoints: [192.0.2.10]\n        sources:\n          plain: { file: scratch/plain.txt }\n          sd: { file: scratch/targets.json, labels: { job: web } }\n          yaml: { file: scratch/targets.yaml }\n      iad: { endpoints: [198.51.100.10], sources: { consul: { srv: _web._tcp.cdn.example } } }\n      sin: [203.0.113.10, 203.0.113.11]\n  near: { policy: nearest, ttl: 1s, pools: { fra: [192.0.2.40], iad: [198.51.100.40], sin: [203.0.113.40] } }\n  app: { policy: all, ttl: 1s, pools: { fra: [192.0.2.50], iad: [] } }\n  few:\n    policy: failover\n    ttl: 1s\n    pools: { fra: { endpoints: [192.0.2.90, 192.0.2.91], min_healthy: 2 }, iad: [198.51.100.90] }\n  cdn: { policy: all, ttl: 1s, pools: { fra: [{ alias: edge.cdn.example }] } }\nzones:\n  counted.example: { records: counted.zone }\n  shop.example:\n    records: shop.zone\n    steer: { www: web, near: near, few: few, cdn: cdn }\n    steer_file: names.txt\n    templates: { \"*.apps\": app }\n    acme: [www]\n    updates:\n      - { tsig: fra.key, site: fra, names: [www], networks: [192.0.2.0/24] }\n      - { tsig: acme.key, acme: on }\n","counted.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\n","names.txt":"listed web\nnew near\nmoved web\n","shop.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\nnote TXT \"second revision\"\n"}}
  state-ns1/rollouts.json: |
    {{checksum}}
    {"format":1,"ledger":[{"author":"root","reason":"back","kind":"rollback","plan":"Back to the revision of rollout 42d83f8de1.\nPlan: no clients move between sites.\n~ note.shop.example. TXT 3600 \"third revision\" -> 3600 \"second revision\"\n~ file shop.zone changed","content":"e2b77ed853cbb2b78a138406deb6f3695d13962a31407168bdd422a117ceb9e8","id":"b5ea8c0433","first":"fra/ns1","at":1798780207481,"parent":"5b90aaa9c2","knew":["5b90aaa9c2","42d83f8de1","e7e38b4b3c"],"forgot":0,"generation":4,"agreed":["fra/ns1","iad/ns2"],"doneAt":1798780217216},{"kind":"apply","author":"root","reason":"third","plan":"Plan: no clients move between sites.\n~ note.shop.example. TXT 3600 \"second revision\" -> 3600 \"third revision\"\n~ file shop.zone changed","origin":"vm:{{folder}}/next/windrose.yaml","content":"a79964be80b407bce2e822658a4e20bb7c9261d2deb0659bfec8041c78fea17a","id":"5b90aaa9c2","first":"fra/ns1","at":1798780189877,"parent":"42d83f8de1","knew":["42d83f8de1","e7e38b4b3c"],"forgot":0,"generation":3,"agreed":["fra/ns1","iad/ns2"],"doneAt":1798780197678},{"kind":"apply","author":"root","reason":"second","plan":"Plan: no clients move between sites.\n~ note.shop.example. TXT 3600 \"first revision\" -> 3600 \"second revision\"\n~ file shop.zone changed","origin":"vm:{{folder}}/next/windrose.yaml","content":"e2b77ed853cbb2b78a138406deb6f3695d13962a31407168bdd422a117ceb9e8","id":"42d83f8de1","first":"fra/ns1","at":1798780152821,"parent":"e7e38b4b3c","knew":["e7e38b4b3c"],"forgot":0,"generation":2,"agreed":["fra/ns1","iad/ns2"],"doneAt":1798780164763},{"kind":"apply","author":"root","reason":"first","plan":"Plan: 1 name removed (old.shop.example.); 67.6 % of the clients (by population) of near move; 100 % of the clients of near at fra move to another address there.\n- old.shop.example. is no longer steered (was near)\n~ moved.shop.example. is steered by web, was near\n+ new.shop.example. is steered by near\n~ near, then web A: 67.6 % of clients (by population) move\n~ near/fra A: 100 % of its clients move to another address\n~ near/iad A: 100 % of its clients move to another address\n~ near/sin A: 100 % of its clients move to another address\n~ note.shop.example. TXT 3600 \"own file\" -> 3600 \"first revision\"\n+ guarantees added\n~ file names.txt changed\n~ file shop.zone changed","origin":"vm:{{folder}}/next/windrose.yaml","content":"014eaa71a2e614f701a54d979dc6e1fd875cb8067a8ed1f0eeb198f764206367","id":"e7e38b4b3c","first":"fra/ns1","at":1798780121373,"parent":null,"knew":[],"forgot":0,"generation":1,"agreed":["fra/ns1","iad/ns2"],"doneAt":1798780132350}]}
  state-ns1/rollouts/014eaa71a2e614f701a54d979dc6e1fd875cb8067a8ed1f0eeb198f764206367.json.gz: '{"files":{"counted.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\n","names.txt":"listed web\nnew near\nmoved web\n","services.yaml":"sites:\n  fra: { country: DE, capacity: 400000 }\n  iad: { country: US, capacity: 400000 }\n  sin: { country: SG, capacity: 400000 }\nservices:\n  web:\n    policy: all\n    ttl: 1s\n    pools:\n      fra:\n        endpoints: [192.0.2.10]\n        sources:\n          plain: { file: scratch/plain.txt }\n          sd: { file: scratch/targets.json, labels: { job: web } }\n          yaml: { file: scratch/targets.yaml }\n      iad: { endpoints: [198.51.100.10], sources: { consul: { srv: _web._tcp.cdn.example } } }\n      sin: [203.0.113.10, 203.0.113.11]\n  near: { policy: nearest, ttl: 1s, pools: { fra: [192.0.2.40], iad: [198.51.100.40], sin: [203.0.113.40] } }\n  app: { policy: all, ttl: 1s, pools: { fra: [192.0.2.50], iad: [] } }\n  few:\n    policy: failover\n    ttl: 1s\n    pools: { fra: { endpoints: [192.0.2.90, 192.0.2.91], min_healthy: 2 }, iad: [198.51.100.90] }\n  cdn: { policy: all, ttl: 1s, pools: { fra: [{ alias: edge.cdn.example }] } }\nzones:\n  counted.example: { records: counted.zone }\n  shop.example:\n    records: shop.zone\n    steer: { www: web, near: near, few: few, cdn: cdn }\n    steer_file: names.txt\n    templates: { \"*.apps\": app }\n    acme: [www]\n    updates:\n      - { tsig: fra.key, site: fra, names: [www], networks: [192.0.2.0/24] }\n      - { tsig: acme.key, acme: on }\n","shop.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\nnote TXT \"first revision\"\n","windrose.yaml":"include: [services.yaml]\ngeo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }\nguarantees:\n  - { service: near, survives: 1 }\n  - { service: near, served_by: [fra, iad, sin] }\n  - { service: near, clients: \"country:DE\", within: 20000km, lost: 1 }\n"}}'
  state-ns1/rollouts/a79964be80b407bce2e822658a4e20bb7c9261d2deb0659bfec8041c78fea17a.json.gz: '{"files":{"counted.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\n","names.txt":"listed web\nnew near\nmoved web\n","services.yaml":"sites:\n  fra: { country: DE, capacity: 400000 }\n  iad: { country: US, capacity: 400000 }\n  sin: { country: SG, capacity: 400000 }\nservices:\n  web:\n    policy: all\n    ttl: 1s\n    pools:\n      fra:\n        endpoints: [192.0.2.10]\n        sources:\n          plain: { file: scratch/plain.txt }\n          sd: { file: scratch/targets.json, labels: { job: web } }\n          yaml: { file: scratch/targets.yaml }\n      iad: { endpoints: [198.51.100.10], sources: { consul: { srv: _web._tcp.cdn.example } } }\n      sin: [203.0.113.10, 203.0.113.11]\n  near: { policy: nearest, ttl: 1s, pools: { fra: [192.0.2.40], iad: [198.51.100.40], sin: [203.0.113.40] } }\n  app: { policy: all, ttl: 1s, pools: { fra: [192.0.2.50], iad: [] } }\n  few:\n    policy: failover\n    ttl: 1s\n    pools: { fra: { endpoints: [192.0.2.90, 192.0.2.91], min_healthy: 2 }, iad: [198.51.100.90] }\n  cdn: { policy: all, ttl: 1s, pools: { fra: [{ alias: edge.cdn.example }] } }\nzones:\n  counted.example: { records: counted.zone }\n  shop.example:\n    records: shop.zone\n    steer: { www: web, near: near, few: few, cdn: cdn }\n    steer_file: names.txt\n    templates: { \"*.apps\": app }\n    acme: [www]\n    updates:\n      - { tsig: fra.key, site: fra, names: [www], networks: [192.0.2.0/24] }\n      - { tsig: acme.key, acme: on }\n","shop.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\nnote TXT \"third revision\"\n","windrose.yaml":"include: [services.yaml]\ngeo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }\nguarantees:\n  - { service: near, survives: 1 }\n  - { service: near, served_by: [fra, iad, sin] }\n  - { service: near, clients: \"country:DE\", within: 20000km, lost: 1 }\n"}}'
  state-ns1/rollouts/e2b77ed853cbb2b78a138406deb6f3695d13962a31407168bdd422a117ceb9e8.json.gz: '{"files":{"counted.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\n","names.txt":"listed web\nnew near\nmoved web\n","services.yaml":"sites:\n  fra: { country: DE, capacity: 400000 }\n  iad: { country: US, capacity: 400000 }\n  sin: { country: SG, capacity: 400000 }\nservices:\n  web:\n    policy: all\n    ttl: 1s\n    pools:\n      fra:\n        endpoints: [192.0.2.10]\n        sources:\n          plain: { file: scratch/plain.txt }\n          sd: { file: scratch/targets.json, labels: { job: web } }\n          yaml: { file: scratch/targets.yaml }\n      iad: { endpoints: [198.51.100.10], sources: { consul: { srv: _web._tcp.cdn.example } } }\n      sin: [203.0.113.10, 203.0.113.11]\n  near: { policy: nearest, ttl: 1s, pools: { fra: [192.0.2.40], iad: [198.51.100.40], sin: [203.0.113.40] } }\n  app: { policy: all, ttl: 1s, pools: { fra: [192.0.2.50], iad: [] } }\n  few:\n    policy: failover\n    ttl: 1s\n    pools: { fra: { endpoints: [192.0.2.90, 192.0.2.91], min_healthy: 2 }, iad: [198.51.100.90] }\n  cdn: { policy: all, ttl: 1s, pools: { fra: [{ alias: edge.cdn.example }] } }\nzones:\n  counted.example: { records: counted.zone }\n  shop.example:\n    records: shop.zone\n    steer: { www: web, near: near, few: few, cdn: cdn }\n    steer_file: names.txt\n    templates: { \"*.apps\": app }\n    acme: [www]\n    updates:\n      - { tsig: fra.key, site: fra, names: [www], networks: [192.0.2.0/24] }\n      - { tsig: acme.key, acme: on }\n","shop.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\nnote TXT \"second revision\"\n","windrose.yaml":"include: [services.yaml]\ngeo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }\nguarantees:\n  - { service: near, survives: 1 }\n  - { service: near, served_by: [fra, iad, sin] }\n  - { service: near, clients: \"country:DE\", within: 20000km, lost: 1 }\n"}}'
  state-ns1/sources.jsonl: |
    {"savedAt":1798780096269,"silentMs":5826,"horizon":{"marks":{},"latest":{"iad/ns2":1798780092365}}}
    {"service":"web","site":"iad","source":"srv:consul","endpoints":[{"address":"198.51.100.33","weight":5}],"since":[1798780091901],"standby":[{"address":"198.51.100.34","weight":5,"standby":true}],"isInitial":true,"at":1798780091901,"writtenAt":1798780091879,"server":"iad/ns2","author":"_web._tcp.cdn.example.","staleAt":1798780391879,"own":{"seenAt":1798780094259}}
    {"service":"web","site":"fra","source":"file:yaml","endpoints":[{"address":"192.0.2.34"}],"since":[1798780092069],"isInitial":true,"at":1798780092069,"writtenAt":1798780092069,"server":"iad/ns2","author":"scratch/targets.yaml of 2027-01-01T05:07:56.814Z","content":{"file":"scratch/targets.yaml","at":1798780076814},"staleAt":1798780392069,"own":{"seenAt":1798780094259}}
    {"service":"web","site":"fra","source":"file:plain","endpoints":[{"address":"192.0.2.31","weight":4}],"since":[1798780092225],"isInitial":true,"at":1798780092225,"writtenAt":1798780092225,"server":"iad/ns2","author":"scratch/plain.txt of 2027-01-01T05:07:56.813Z","content":{"file":"scratch/plain.txt","at":1798780076813},"staleAt":1798780392225,"own":{"seenAt":1798780094259}}
    {"service":"web","site":"fra","source":"file:sd","endpoints":[{"address":"192.0.2.32"}],"since":[1798780092365],"isInitial":true,"at":1798780092365,"writtenAt":1798780092365,"server":"iad/ns2","author":"scratch/targets.json job=web of 2027-01-01T05:07:56.813Z","content":{"file":"scratch/targets.json job=web","at":1798780076813},"staleAt":1798780392365,"own":{"seenAt":1798780094259}}
    {"service":"web","site":"iad","source":"srv:consul","endpoints":[{"address":"198.51.100.33","weight":5}],"since":[1798780091901],"standby":[{"address":"198.51.100.34","weight":5,"standby":true}],"isInitial":true,"at":1798780212071,"writtenAt":1798780212070,"server":"iad/ns2","author":"_web._tcp.cdn.example.","staleAt":1798780512070,"own":{"seenAt":1798780214078}}
    {"service":"web","site":"fra","source":"file:yaml","endpoints":[{"address":"192.0.2.34"}],"since":[1798780092069],"isInitial":true,"at":1798780212143,"writtenAt":1798780212143,"server":"iad/ns2","author":"scratch/targets.yaml of 2027-01-01T05:07:56.814Z","content":{"file":"scratch/targets.yaml","at":1798780076814},"staleAt":1798780512143,"own":{"seenAt":1798780214078}}
    {"service":"web","site":"fra","source":"file:plain","endpoints":[{"address":"192.0.2.31","weight":4}],"since":[1798780092225],"isInitial":true,"at":1798780212327,"writtenAt":1798780212327,"server":"iad/ns2","author":"scratch/plain.txt of 2027-01-01T05:07:56.813Z","content":{"file":"scratch/plain.txt","at":1798780076813},"staleAt":1798780512327,"own":{"seenAt":1798780214078}}
    {"savedAt":1798780214144,"silentMs":63}
    {"service":"web","site":"fra","source":"file:sd","endpoints":[{"address":"192.0.2.32"}],"since":[1798780092365],"isInitial":true,"at":1798780212597,"writtenAt":1798780212597,"server":"iad/ns2","author":"scratch/targets.json job=web of 2027-01-01T05:07:56.813Z","content":{"file":"scratch/targets.json job=web","at":1798780076813},"staleAt":1798780512597,"own":{"seenAt":1798780216082}}
    {"service":"web","site":"fra","source":"asg","endpoints":[{"address":"192.0.2.21"},{"address":"192.0.2.22","weight":7}],"since":[1798780217873,1798780217873],"at":1798780217873,"writtenAt":1798780217856,"server":"fra/ns1","author":"asg","own":{"seenAt":1798780217873}}
    {"service":"web","site":"fra","source":"gone","endpoints":[{"address":"192.0.2.29"}],"since":[1798780218097],"at":1798780218097,"writtenAt":1798780218097,"server":"fra/ns1","author":"admin","own":{"seenAt":1798780218097}}
    {"service":"web","site":"iad","source":"shrunk","endpoints":[{"address":"198.51.100.26"}],"since":[1798780218138],"at":1798780218138,"writtenAt":1798780218138,"server":"fra/ns1","author":"admin","own":{"seenAt":1798780218138}}
    {"service":"web","site":"iad","source":"shrunk","endpoints":[{"address":"198.51.100.26","heldUntil":1798783818253}],"since":[1798780218138],"at":1798780218253,"writtenAt":1798780218253,"server":"fra/ns1","author":"admin","own":{"seenAt":1798780218253,"held":[{"address":"198.51.100.26","until":1798783818253,"why":"sudden"}]}}
    {"service":"cart.apps.shop.example","site":"iad","source":"cluster","endpoints":[{"address":"198.51.100.23"}],"since":[1798780218371],"at":1798780218371,"writtenAt":1798780218370,"server":"fra/ns1","author":"admin","isWhole":true,"own":{"seenAt":1798780218371}}
    {"service":"*","site":"iad","source":"cluster","endpoints":[],"at":1798780218371,"writtenAt":1798780218370,"server":"fra/ns1","author":"admin","staleAt":1824700218370,"own":{"seenAt":1798780218371}}
    {"service":"web","site":"fra","source":"pods","endpoints":[{"address":"192.0.2.35"},{"address":"192.0.2.36","ready":false}],"since":[1798780218534,1798780218534],"at":1798780218534,"writtenAt":1798780218534,"server":"fra/ns1","author":"admin","isWhole":true,"own":{"seenAt":1798780218534}}
    {"service":"*","site":"fra","source":"pods","endpoints":[],"at":1798780218534,"writtenAt":1798780218534,"server":"fra/ns1","author":"admin","own":{"seenAt":1798780218534}}
    {"service":"web","site":"iad","source":"endpoint:198.51.100.28","endpoints":[{"address":"198.51.100.28"}],"since":[1798780221114],"at":1798780221114,"writtenAt":1798780221114,"server":"fra/ns1","author":"root","expiresAt":1798780231114,"isLeasedOnly":true,"own":{"seenAt":1798780221114,"endsAt":1798780231114}}
    {"service":"web","site":"fra","source":"update:fra","endpoints":[{"address":"192.0.2.28","ttl":60,"names":["www.shop.example"]}],"since":[1798780221555],"at":1798780221555,"writtenAt":1798780221555,"server":"fra/ns1","author":"update:fra","edits":{"at":{"192.0.2.28":1798780221555},"others":[0,0]},"own":{"seenAt":1798780221555}}
    {"service":"web","site":"fra","source":"update:fra","endpoints":[],"at":1798780221769,"writtenAt":1798780221769,"server":"fra/ns1","author":"update:fra","forcedAt":1798780221769,"edits":{"at":{"192.0.2.28":1798780221769},"others":[0,0]},"own":{"seenAt":1798780221787}}
    {"service":"web","site":"iad","source":"endpoint:198.51.100.24","endpoints":[{"address":"198.51.100.24","weight":2}],"since":[1798780223782],"at":1798780223782,"writtenAt":1798780223782,"server":"fra/ns1","author":"root","expiresAt":1824700223782,"isLeasedOnly":true,"own":{"seenAt":1798780223782,"endsAt":1824700223782}}
    {"service":"web","site":"fra","source":"update:fra","endpoints":[{"address":"192.0.2.25","ttl":60,"names":["www.shop.example"]}],"since":[1798780224127],"at":1798780224126,"writtenAt":1798780224126,"server":"fra/ns1","author":"update:fra","forcedAt":1798780221769,"edits":{"at":{"192.0.2.25":1798780224126,"192.0.2.28":1798780221769},"others":[0,0]},"own":{"seenAt":1798780224127}}
    {"savedAt":1798780224167,"silentMs":2011}
    {"service":"web","site":"iad","source":"endpoint:198.51.100.28","endpoints":[{"address":"198.51.100.28"}],"since":[1798780221114],"at":1798780221114,"writtenAt":1798780221114,"server":"fra/ns1","author":"root","expiresAt":1798780231114,"isLeasedOnly":true,"own":{"seenAt":1798780221114,"endsAt":1798780231114}}
    {"service":"web","site":"iad","source":"endpoint:198.51.100.28","endpoints":[{"address":"198.51.100.28"}],"since":[1798780221114],"at":1798780221114,"writtenAt":1798780221114,"server":"fra/ns1","author":"root","expiresAt":1798780231114,"isLeasedOnly":true,"hasLapsed":true,"own":{"seenAt":1798780221114}}
    {"savedAt":1798780235025,"silentMs":199}
    {"service":"web","site":"fra","source":"gone","endpoints":[],"at":1798780238456,"writtenAt":1798780238456,"server":"fra/ns1","author":"admin","forcedAt":1798780238456,"own":{"seenAt":1798780238456}}
    {"savedAt":1798780245187,"silentMs":183}
    {"savedAt":1798780255297,"silentMs":450}
  state-ns1/state.json: |
    3f909410b71cdf989bc555def7d08a074c827377a25bfa2541ce4fe754181265
    {"format":1,"verdicts":{"":{"web/fra/192.0.2.10":[1,173103,0,604800000,0,0],"web/iad/198.51.100.10":[1,173103,0,604800000,0,0],"web/sin/203.0.113.10":[1,173103,0,604800000,0,0],"web/sin/203.0.113.11":[1,173103,0,604800000,0,0],"near/fra/192.0.2.40":[1,173103,0,604800000,0,0],"near/iad/198.51.100.40":[1,173103,0,604800000,0,0],"near/sin/203.0.113.40":[1,173103,0,604800000,0,0],"app/fra/192.0.2.50":[1,173103,0,604800000,0,0],"few/fra/192.0.2.90":[1,173103,0,604800000,0,0],"few/fra/192.0.2.91":[1,173103,0,604800000,0,0],"few/iad/198.51.100.90":[1,173103,0,604800000,0,0],"cdn/fra/edge.cdn.example.":[1,173103,0,604800000,0,0],"cdn/fra/edge.cdn.example./192.0.2.61":[1,172698,0,604800000,0,0],"cdn/fra/edge.cdn.example./192.0.2.62":[1,172698,0,604800000,0,0],"web/iad/198.51.100.33":[1,169433,0,604800000,0,0],"web/iad/198.51.100.34":[1,169433,0,604800000,0,0],"web/fra/192.0.2.34":[1,169433,0,604800000,0,0],"web/fra/192.0.2.31":[1,169433,0,604800000,0,0],"web/fra/192.0.2.32":[1,169433,0,604800000,0,0],"web/fra/192.0.2.21":[1,46433,0,604800000,0,0],"web/fra/192.0.2.22":[1,46433,0,604800000,0,0],"web/iad/198.51.100.26":[1,45886,0,604800000,0,0],"web/fra/192.0.2.35":[1,45886,0,604800000,0,0],"web/fra/192.0.2.36":[2,45886,0,604800000,0,0],"web/iad/198.51.100.24":[1,41778,0,604800000,0,0],"web/fra/192.0.2.25":[1,39826,0,604800000,0,0],"cart.apps.shop.example/fra/192.0.2.50":[1,36785,0,604800000,0,0],"cart.apps.shop.example/iad/198.51.100.23":[1,36785,0,604800000,0,0]}},"newcomers":{},"pools":{},"unreliable":{"pools":{},"excused":{}},"absent":[],"overrides":{"made":[{"id":"a476920832","target":{"kind":"site","site":"sin"},"action":"drain","drill":true,"reason":"cleared","author":"admin","createdAt":1798780237622,"expiresAt":1798783837622},{"id":"d980cc59d8","target":{"kind":"site","site":"sin"},"action":"drain","drill":true,"reason":"running","author":"admin","createdAt":1798780238799,"expiresAt":1798866638799},{"id":"alert-1ba389a2b35f-mjuohs00-1016364021670","target":{"kind":"endpoint","service":"web","site":"sin","endpoint":"203.0.113.10"},"action":"drain","alerts":{"version":1,"replaces":[],"firing":[{"key":"1ba389a2b35f","start":1767225600000,"joined":1,"until":1799385042860,"name":"Disk"}],"resolved":[]},"reason":"alert Disk: disk full","author":"pager","createdAt":1798780242860,"expiresAt":1799385042860},{"id":"alert-91367d4550b6-mjuohs00-266720677997","target":{"kind":"pool","service":"near","site":"sin"},"action":"drain","alerts":{"version":1,"replaces":[],"firing":[{"key":"91367d4550b6","start":1767225600000,"joined":1,"until":1799385042860,"name":"Errors"},{"key":"de84b42eea2b","start":1767225600000,"joined":1,"until":1799385042860,"name":"Slow"}],"resolved":[]},"reason":"alert Errors (and 1 more)","author":"pager","createdAt":1798780242860,"expiresAt":1799385042860}],"cleared":[{"id":"a476920832","by":"root","at":1798780238295}],"partial":[{"id":"3ea093e99a","target":{"kind":"pool","service":"near","site":"fra"},"action":"drain","percent":25,"reason":"quarter","author":"alice","createdAt":1798780240102},{"id":"0ec456cebe","target":{"kind":"site","site":"iad"},"action":"drain","percent":10,"reason":"tenth","author":"alice","createdAt":1798780242312,"startsAt":7195046400000,"expiresAt":7195060800000}]},"challenges":{"made":[{"id":"ccd560385cb030b6","name":"_acme-challenge.www.shop.example.","value":"updated","author":"update:acme","createdAt":1798780224444,"expiresAt":1798783824444}],"cleared":[]},"revoked":{"made":[{"id":"83edbc017067a3dc","sha256":"6febbd9ab20396ce0b01a0fec36222606a52ef7905d2c01e6ff421ad16c4aa25","createdAt":1798780244989},{"id":"b28bf1a5f1650de5","sha256":"da2be133e2c37ce6b2e7cbda981c21573f10d154a23c0feb80e6d5533905320a","createdAt":1798780246191}],"cleared":[]},"resolved":{"made":[],"cleared":[]},"pushes":{},"shares":{"sites":{"fra":{"isUp":true,"mean":{"fixed":0,"own":0,"taken":0,"gone":0,"keeps":1,"takes":1},"reported":{"ageMs":0,"sent":0,"sentLong":0,"countedMs":0,"problem":"no load reported yet"},"most":320000,"keeps":1,"takes":1},"iad":{"isUp":true,"mean":{"fixed":0,"own":0,"taken":0,"gone":0,"keeps":1,"takes":1},"reported":{"ageMs":0,"sent":0,"sentLong":0,"countedMs":0,"problem":"no load reported yet"},"most":320000,"keeps":1,"takes":1},"sin":{"isUp":false,"mean":{"fixed":0,"own":0,"taken":0,"gone":0,"keeps":1,"takes":1},"reported":{"ageMs":0,"sent":0,"sentLong":0,"countedMs":0,"problem":"no load reported yet"},"most":320000,"keeps":1,"takes":1}},"sought":0},"exchange":{"start":1798780083466.516,"incarnation":1798780083466,"entries":{"server:iad/ns2":"{\"format\":1,\"life\":1798780083497,\"beat\":127,\"start\":1798780083497.43,\"parts\":{\"overrides\":7,\"challenges\":2,\"pushes\":1,\"checks\":1,\"page\":1,\"detail\":1},\"more\":{\"revoked\":3,\"resolved\":1,\"listsa\":11,\"listsb\":7,\"listsc\":1,\"listsd\":1,\"listse\":1,\"listsf\":1,\"receivers\":1,\"firing\":1,\"revisions\":5,\"rollouts\":17,\"readings\":6,\"incidents\":1,\"traffic\":1},\"body\":{\"cut\":false,\"words\":{\"e3b0c44298fc1c14\":\"\"},\"version\":\"0.5.0\",\"commit\":\"937e92057c69\",\"time\":1798780260000,\"revision\":\"361c89219a57\",\"bareRevision\":\"662b06e992e9\",\"digest\":\"10cb98ecd09e\",\"digestAt\":1798780238882,\"sources\":\"123sch4,,,,,b8ef92,,,,,,,,,,\",\"lived\":171514,\"queries\":{\"answered\":0.03293297373571875,\"lost\":0},\"load\":{\"fra\":{\"fixed\":0,\"own\":0,\"taken\":0,\"gone\":0},\"iad\":{\"fixed\":0,\"own\":0,\"taken\":0,\"gone\":0},\"sin\":{\"fixed\":0,\"own\":0,\"taken\":0,\"gone\":0}},\"uptime\":177565,\"steady\":171514,\"places\":[\"fra\",\"iad\"]}}\nCMPXph0Gb8M0q1A19kpQUsv7ScUbnZv/78ndsLZ/ZE7qlRw8pV4n1oxhbihuNtP91nsiEXGwiQjlW/pmGgx3Cg=="}}}
  state-ns1/token: |
    h7atyOmaeq_qsWnN60911Ag_cQX1U614JR9A82lre48
  state-ns1/tracked-incidents.json: |
    a8285a425898774591fe533feb210111cbaea6c7dbc768f2816c2c63a1f15ea9
    {"format":1,"ids":[]}
  state-ns1/traffic.json: |
    d8b3e6eeea06838a21f7510f74ce2bafa70399f43901019931eee7bb25491edb
    {"format":1,"at":1798780263865,"firstAt":1798780215653,"ledger":{"hour":{"series":[[1798780200000,{"queries":[["",2]],"sites":[["fra",1]]}]],"lists":[[1798780200000,{"queries":[["",2]],"services":[["cdn",1]],"zones":[["counted.example.",1],["shop.example.",1]],"types":[["A",2]],"rcodes":[["NOERROR",2]],"names":[["cdn.shop.example.",1],["ns1.counted.example.",1]],"countries":[["",2]],"resolversWithoutSubnet":[["127.0.0.1",2]]}]]},"day":{"series":[[1798779600000,{"queries":[["",2]],"sites":[["fra",1]]}]],"lists":[[1798779600000,{"queries":[["",2]],"services":[["cdn",1]],"zones":[["counted.example.",1],["shop.example.",1]],"types":[["A",2]],"rcodes":[["NOERROR",2]],"names":[["cdn.shop.example.",1],["ns1.counted.example.",1]],"countries":[["",2]],"resolversWithoutSubnet":[["127.0.0.1",2]]}]]},"week":{"series":[[1798779600000,{"queries":[["",2]],"sites":[["fra",1]]}]],"lists":[[1798761600000,{"queries":[["",2]],"services":[["cdn",1]],"zones":[["counted.example.",1],["shop.example.",1]],"types":[["A",2]],"rcodes":[["NOERROR",2]],"names":[["cdn.shop.example.",1],["ns1.counted.example.",1]],"countries":[["",2]],"resolversWithoutSubnet":[["127.0.0.1",2]]}]]}},"classes":[{"service":"cdn","map":"none","classes":[[0,0.99]]}],"others":[["iad/ns2",{"at":1798780260073,"firstAt":1798780245449,"spans":{"hour":{"series":[[1798780200000,{"queries":[["",2]]}]],"since":1798780200000,"lists":{"queries":[["",2]],"zones":[["counted.example.",2]],"types":[["A",1],["TXT",1]],"rcodes":[["NOERROR",2]],"names":[["ns1.counted.example.",2]],"countries":[["",2]],"resolversWithoutSubnet":[["127.0.0.1",2]]}},"day":{"series":[[1798779600000,{"queries":[["",2]]}]],"since":1798779600000,"lists":{"queries":[["",2]],"zones":[["counted.example.",2]],"types":[["A",1],["TXT",1]],"rcodes":[["NOERROR",2]],"names":[["ns1.counted.example.",2]],"countries":[["",2]],"resolversWithoutSubnet":[["127.0.0.1",2]]}},"week":{"series":[[1798779600000,{"queries":[["",2]]}]],"since":1798761600000,"lists":{"queries":[["",2]],"zones":[["counted.example.",2]],"types":[["A",1],["TXT",1]],"rcodes":[["NOERROR",2]],"names":[["ns1.counted.example.",2]],"countries":[["",2]],"resolversWithoutSubnet":[["127.0.0.1",2]]}}},"classes":[]}]]}
  state-ns2/access.json: |
    {{checksum}}
    {"format":1,"tokens":{"file":"{{folder}}/shop/tokens-ns2.yaml","names":{"84bc39f67fd1095c789f25080e7dd7094738ce588a3669ca8434f45134202468":"admin","bc8410087ed2e59b476a2216b738563f95d0e426e065cede07f09177f65bda7e":"asg","6e2753dc706b4401a0b881fed55c5c9080ea9f5106b66994e7b9d968317262b8":"pager","5229c454e4a7a1bb2056b09cda6cbab83d7dab01dcbdac6ae87af24387e67e79":"expiring","a7da09670c6bd8f260e3008faef6b55a6c8bd555ce80325f0ae8a70b6d605584":"expired","da2be133e2c37ce6b2e7cbda981c21573f10d154a23c0feb80e6d5533905320a":"returned","cdbc23e7800a4ba36e2257bc92eb298a0c42f4efaa7bfdb1dd14ba7f9236568f":"retired"},"revocations":{"6febbd9ab20396ce0b01a0fec36222606a52ef7905d2c01e6ff421ad16c4aa25":"83edbc017067a3dc"}},"signOuts":{}}
  state-ns2/alarm.json: |
    37612c78f8fd1f0b01e07bc4b4fb62737b6b1ee651b775d9f4cc18f681421c79
    {"format":1,"served":{"ipv4 ":["web","near","few","cdn","cart.apps.shop.example"],"ipv6 ":["cdn"]},"timers":{}}
  state-ns2/aliases.json: |
    bfd20351ba6106487792a3750386da9c1f2d5266def936d3a9cf0bd962c5201a
    {"format":1,"aliases":[{"key":"\u0004edge\u0003cdn\u0007example\u0000","addresses":["192.0.2.61","192.0.2.62"],"ttl":3600,"resolvedAt":1798780090395}]}
  state-ns2/history/2027-01-01.jsonl: |
    {"kind":"running","at":1798780090007,"since":1798780090007}
    {"kind":"configuration","at":1798780090008,"server":"iad/ns2","by":"start","revision":"0eb579774fd5","changes":[],"error":null}
    {"kind":"served","at":1798780090008,"revision":"0eb579774fd5"}
    {"kind":"shares","at":1798780100017,"shares":[]}
    {"kind":"configuration","at":1798780130128,"server":"fra/ns1","by":"","revision":"f270641b000b","changes":[],"error":null}
    {"kind":"configuration","at":1798780132323,"server":"iad/ns2","by":"root","revision":"f270641b000b","reason":"first","rollout":{"id":"e7e38b4b3c","step":"apply"},"services":[],"changes":["guarantees added","file names.txt changed","file shop.zone changed"],"error":null}
    {"kind":"served","at":1798780132323,"revision":"f270641b000b"}
    {"kind":"problem","at":1798780140135,"action":"began","problem":"guarantee_unproven","level":"warn","subject":"guarantees[0]","message":"guarantees[0] is not proven: service near: near/fra/192.0.2.40 has no check, so it would stay in the answers when its site is down"}
    {"kind":"running","at":1798780150152,"since":1798780090007}
    {"kind":"configuration","at":1798780160162,"server":"fra/ns1","by":"","revision":"361c89219a57","changes":[],"error":null}
    {"kind":"configuration","at":1798780164762,"server":"iad/ns2","by":"root","revision":"361c89219a57","reason":"second","rollout":{"id":"42d83f8de1","step":"apply"},"services":[],"changes":["file shop.zone changed"],"error":null}
    {"kind":"served","at":1798780164762,"revision":"361c89219a57"}
    {"kind":"configuration","at":1798780197645,"server":"iad/ns2","by":"root","revision":"f859a671bc7f","reason":"third","rollout":{"id":"5b90aaa9c2","step":"apply"},"services":[],"changes":["file shop.zone changed"],"error":null}
    {"kind":"served","at":1798780197645,"revision":"f859a671bc7f"}
    {"kind":"configuration","at":1798780200235,"server":"fra/ns1","by":"","revision":"f859a671bc7f","changes":[],"error":null}
    {"kind":"load","at":1798779900000,"answers":{"fra":0,"iad":0,"sin":0},"load":{"fra":0,"iad":0,"sin":0}}
    {"kind":"running","at":1798780210236,"since":1798780090007}
    {"kind":"configuration","at":1798780210236,"server":"fra/ns1","by":"","revision":"361c89219a57","changes":[],"error":null}
    {"kind":"configuration","at":1798780217214,"server":"iad/ns2","by":"root","revision":"361c89219a57","reason":"back","rollout":{"id":"b5ea8c0433","step":"apply"},"services":[],"changes":["file shop.zone changed"],"error":null}
    {"kind":"served","at":1798780217214,"revision":"361c89219a57"}
    {"kind":"problem","at":1798780220237,"action":"began","problem":"source_failing","level":"warn","subject":"web/iad/shrunk","message":"source shrunk of web/iad suddenly lists less than half as many endpoints; keeping 1 healthy endpoint for 60 min"}
    {"kind":"override","at":1798780237622,"override":{"id":"a476920832","target":{"kind":"site","site":"sin"},"action":"drain","drill":true,"reason":"cleared","author":"admin","createdAt":1798780237622,"expiresAt":1798783837622}}
    {"kind":"override","at":1798780238799,"override":{"id":"d980cc59d8","target":{"kind":"site","site":"sin"},"action":"drain","drill":true,"reason":"running","author":"admin","createdAt":1798780238799,"expiresAt":1798866638799}}
    {"kind":"override","at":1798780240102,"override":{"id":"3ea093e99a","target":{"kind":"pool","service":"near","site":"fra"},"action":"drain","percent":25,"reason":"quarter","author":"alice","createdAt":1798780240102}}
    {"kind":"clearing","at":1798780238295,"clearing":{"id":"a476920832","by":"root","at":1798780238295}}
    {"kind":"override","at":1798780242312,"override":{"id":"0ec456cebe","target":{"kind":"site","site":"iad"},"action":"drain","percent":10,"reason":"tenth","author":"alice","createdAt":1798780242312,"startsAt":7195046400000,"expiresAt":7195060800000}}
    {"kind":"override","at":1798780242860,"override":{"id":"alert-1ba389a2b35f-mjuohs00-1016364021670","target":{"kind":"endpoint","service":"web","site":"sin","endpoint":"203.0.113.10"},"action":"drain","reason":"alert Disk: disk full","author":"pager","createdAt":1798780242860,"expiresAt":1799385042860}}
    {"kind":"override","at":1798780242860,"override":{"id":"alert-91367d4550b6-mjuohs00-266720677997","target":{"kind":"pool","service":"near","site":"sin"},"action":"drain","reason":"alert Errors (and 1 more)","author":"pager","createdAt":1798780242860,"expiresAt":1799385042860}}
    {"kind":"problem","at":1798780250993,"action":"began","problem":"guarantee_broken","level":"error","subject":"guarantees[0]","message":"guarantees[0] is broken: Germany gets no healthy address when iad is down (service near, client 5.0.0.0/24, A)"}
    {"kind":"problem","at":1798780250993,"action":"ended","problem":"guarantee_unproven","level":"warn","subject":"guarantees[0]","message":"guarantees[0] is not proven: service near: near/fra/192.0.2.40 has no check, so it would stay in the answers when its site is down"}
    {"kind":"running","at":1798780263792,"since":1798780090007}
  state-ns2/history/configurations/0eb579774fd5.gz: |
    [["{{folder}}/shop/ns2.yaml",493],["{{folder}}/shop/services.yaml",1287],["{{folder}}/shop/geofeed.csv",19],["{{folder}}/shop/names.txt",31],["{{folder}}/shop/counted.zone",70],["{{folder}}/shop/shop.zone",90]]
    listen: ["127.0.0.1:21373"]
    state_dir: ../state-ns2
    revisions: on
    include: [services.yaml]
    geo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }
    sources: { grace: 1h }
    health:
      stores: ["redis://127.0.0.1:21366"]
      namespace: shop
      vantage: iad
      name: ns2
      control: []
      keys: keys/fleet.yaml
      signing_key: keys/server-iad-ns2.pem
    control: { listen: "127.0.0.1:21374", tokens: tokens-ns2.yaml }
    server: { udp_threads: 1, stop_delay: 0s, resolvers: ["127.0.0.1:21371"] }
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
    listen: ["127.0.0.1:21373"]
    state_dir: ../state-ns2
    revisions: on
    include: [services.yaml]
    geo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }
    sources: { grace: 1h }
    health:
      stores: ["redis://127.0.0.1:21366"]
      namespace: shop
      vantage: iad
      name: ns2
      control: []
      keys: keys/fleet.yaml
      signing_key: keys/server-iad-ns2.pem
    control: { listen: "127.0.0.1:21374", tokens: tokens-ns2.yaml }
    server: { udp_threads: 1, stop_delay: 0s, resolvers: ["127.0.0.1:21371"] }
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
    listen: ["127.0.0.1:21373"]
    state_dir: ../state-ns2
    revisions: on
    include: [services.yaml]
    geo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }
    sources: { grace: 1h }
    health:
      stores: ["redis://127.0.0.1:21366"]
      namespace: shop
      vantage: iad
      name: ns2
      control: []
      keys: keys/fleet.yaml
      signing_key: keys/server-iad-ns2.pem
    control: { listen: "127.0.0.1:21374", tokens: tokens-ns2.yaml }
    server: { udp_threads: 1, stop_delay: 0s, resolvers: ["127.0.0.1:21371"] }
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
    listen: ["127.0.0.1:21373"]
    state_dir: ../state-ns2
    revisions: on
    include: [services.yaml]
    geo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }
    sources: { grace: 1h }
    health:
      stores: ["redis://127.0.0.1:21366"]
      namespace: shop
      vantage: iad
      name: ns2
      control: []
      keys: keys/fleet.yaml
      signing_key: keys/server-iad-ns2.pem
    control: { listen: "127.0.0.1:21374", tokens: tokens-ns2.yaml }
    server: { udp_threads: 1, stop_delay: 0s, resolvers: ["127.0.0.1:21371"] }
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
  state-ns2/history/sources/2027-01-01.jsonl: |
    {"kind":"source","at":1798780091967,"service":"web","site":"iad","source":"srv:consul","by":"_web._tcp.cdn.example.","added":["198.51.100.33","198.51.100.34"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798780092079,"service":"web","site":"fra","source":"file:yaml","by":"scratch/targets.yaml of 2027-01-01T05:07:56.814Z","added":["192.0.2.34"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798780092281,"service":"web","site":"fra","source":"file:plain","by":"scratch/plain.txt of 2027-01-01T05:07:56.813Z","added":["192.0.2.31"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798780092377,"service":"web","site":"fra","source":"file:sd","by":"scratch/targets.json job=web of 2027-01-01T05:07:56.813Z","added":["192.0.2.32"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798780217957,"service":"web","site":"fra","source":"asg","by":"asg","added":["192.0.2.21","192.0.2.22"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798780218261,"service":"web","site":"fra","source":"gone","by":"admin","added":["192.0.2.29"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798780218261,"service":"web","site":"iad","source":"shrunk","by":"admin","added":["198.51.100.26"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798780218520,"service":"cart.apps.shop.example","site":"iad","source":"cluster","by":"admin","added":["198.51.100.23"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798780218689,"service":"web","site":"fra","source":"pods","by":"admin","added":["192.0.2.35","192.0.2.36"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798780221219,"service":"web","site":"iad","source":"endpoint:198.51.100.28","by":"root","added":["198.51.100.28"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798780221700,"service":"web","site":"fra","source":"update:fra","by":"update:fra","added":["192.0.2.28"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798780221908,"service":"web","site":"fra","source":"update:fra","by":"update:fra","added":[],"removed":[["192.0.2.28",1,1798780221555]],"reweighted":[]}
    {"kind":"source","at":1798780223878,"service":"web","site":"iad","source":"endpoint:198.51.100.24","by":"root","added":["198.51.100.24"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798780224228,"service":"web","site":"fra","source":"update:fra","by":"update:fra","added":["192.0.2.25"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798780232534,"service":"web","site":"iad","source":"endpoint:198.51.100.28","by":"","added":[],"removed":[["198.51.100.28",1,1798780221114]],"reweighted":[]}
    {"kind":"source","at":1798780238507,"service":"web","site":"fra","source":"gone","by":"admin","added":[],"removed":[["192.0.2.29",1,1798780218097]],"reweighted":[]}
  state-ns2/instructions.json: |
    a6ac002ba6c3474d98c4e66c3e6e80c43c723bf9d3346d316350f3de2e623d8e
    {"format":1,"partial":[{"id":"3ea093e99a","target":{"kind":"pool","service":"near","site":"fra"},"action":"drain","percent":25,"reason":"quarter","author":"alice","createdAt":1798780240102},{"id":"0ec456cebe","target":{"kind":"site","site":"iad"},"action":"drain","percent":10,"reason":"tenth","author":"alice","createdAt":1798780242312,"startsAt":7195046400000,"expiresAt":7195060800000}],"revoked":{"made":[{"id":"83edbc017067a3dc","sha256":"6febbd9ab20396ce0b01a0fec36222606a52ef7905d2c01e6ff421ad16c4aa25","createdAt":1798780244989},{"id":"b28bf1a5f1650de5","sha256":"da2be133e2c37ce6b2e7cbda981c21573f10d154a23c0feb80e6d5533905320a","createdAt":1798780246191}],"cleared":[]}}
  state-ns2/migrated.json: |
    ae146aceca89fd9a896ec38f607e71be2d9123aa4a6e76740e432acda9e2b3db
    {"format":1,"done":["redis://127.0.0.1:21366 shop"]}
  state-ns2/overridden.json: |
    9cec558103282d468626369c2107c08a35d15bacccbda121b52b24ed103a63b6
    {"format":1,"configured":["web/sin/203.0.113.10"]}
  state-ns2/own-file: |
    {{folder}}/shop/ns2.yaml
  state-ns2/own-settings.json: |
    {{checksum}}
    {"format":1,"files":{"windrose.yaml":"listen: [\"127.0.0.1:21373\"]\nstate_dir: ../state-ns2\nrevisions: on\ninclude: [services.yaml]\ngeo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }\nsources: { grace: 1h }\nhealth:\n  stores: [\"redis://127.0.0.1:21366\"]\n  namespace: shop\n  vantage: iad\n  name: ns2\n  control: []\n  keys: keys/fleet.yaml\n  signing_key: keys/server-iad-ns2.pem\ncontrol: { listen: \"127.0.0.1:21374\", tokens: tokens-ns2.yaml }\nserver: { udp_threads: 1, stop_delay: 0s, resolvers: [\"127.0.0.1:21371\"] }\n","{{folder}}/shop/services.yaml":"sites:\n  fra: { country: DE, capacity: 400000 }\n  iad: { country: US, capacity: 400000 }\n  sin: { country: SG, capacity: 400000 }\nservices:\n  web:\n    policy: all\n    ttl: 1s\n    pools:\n      fra:\n        endpoints: [192.0.2.10]\n        sources:\n          plain: { file: scratch/plain.txt }\n          sd: { file: scratch/targets.json, labels: { job: web } }\n          yaml: { file: scratch/targets.yaml }\n      iad: { endpoints: [198.51.100.10], sources: { consul: { srv: _web._tcp.cdn.example } } }\n      sin: [203.0.113.10, 203.0.113.11]\n  near: { policy: nearest, ttl: 1s, pools: { fra: [192.0.2.40], iad: [198.51.100.40], sin: [203.0.113.40] } }\n  app: { policy: all, ttl: 1s, pools: { fra: [192.0.2.50], iad: [] } }\n  few:\n    policy: failover\n    ttl: 1s\n    pools: { fra: { endpoints: [192.0.2.90, 192.0.2.91], min_healthy: 2 }, iad: [198.51.100.90] }\n  cdn: { policy: all, ttl: 1s, pools: { fra: [{ alias: edge.cdn.example }] } }\nzones:\n  counted.example: { records: counted.zone }\n  shop.example:\n    records: shop.zone\n    steer: { www: web, near: near, few: few, cdn: cdn }\n    steer_file: names.txt\n    templates: { \"*.apps\": app }\n    acme: [www]\n    updates:\n      - { tsig: fra.key, site: fra, names: [www], networks: [192.0.2.0/24] }\n      - { tsig: acme.key, acme: on }\n","{{folder}}/shop/geofeed.csv":"10.40.0.0/16,US,,,\n","{{folder}}/shop/names.txt":"listed web\nold near\nmoved near\n","{{folder}}/shop/counted.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\n","{{folder}}/shop/shop.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\nnote TXT \"own file\"\n"},"generation":0,"hides":"76e551d475af"}
  state-ns2/revision.json: |
    bac1ec04bf97fa890055c84568406c73756df204a34c618c5625e2c64124464f
    {"format":1,"files":{"counted.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\n","names.txt":"listed web\nnew near\nmoved web\n","services.yaml":"sites:\n  fra: { country: DE, capacity: 400000 }\n  iad: { country: US, capacity: 400000 }\n  sin: { country: SG, capacity: 400000 }\nservices:\n  web:\n    policy: all\n    ttl: 1s\n    pools:\n      fra:\n        endpoints: [192.0.2.10]\n        sources:\n          plain: { file: scratch/plain.txt }\n          sd: { file: scratch/targets.json, labels: { job: web } }\n          yaml: { file: scratch/targets.yaml }\n      iad: { endpoints: [198.51.100.10], sources: { consul: { srv: _web._tcp.cdn.example } } }\n      sin: [203.0.113.10, 203.0.113.11]\n  near: { policy: nearest, ttl: 1s, pools: { fra: [192.0.2.40], iad: [198.51.100.40], sin: [203.0.113.40] } }\n  app: { policy: all, ttl: 1s, pools: { fra: [192.0.2.50], iad: [] } }\n  few:\n    policy: failover\n    ttl: 1s\n    pools: { fra: { endpoints: [192.0.2.90, 192.0.2.91], min_healthy: 2 }, iad: [198.51.100.90] }\n  cdn: { policy: all, ttl: 1s, pools: { fra: [{ alias: edge.cdn.example }] } }\nzones:\n  counted.example: { records: counted.zone }\n  shop.example:\n    records: shop.zone\n    steer: { www: web, near: near, few: few, cdn: cdn }\n    steer_file: names.txt\n    templates: { \"*.apps\": app }\n    acme: [www]\n    updates:\n      - { tsig: fra.key, site: fra, names: [www], networks: [192.0.2.0/24] }\n      - { tsig: acme.key, acme: on }\n","shop.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\nnote TXT \"second revision\"\n","windrose.yaml":"include: [services.yaml]\ngeo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }\nguarantees:\n  - { service: near, survives: 1 }\n  - { service: near, served_by: [fra, iad, sin] }\n  - { service: near, clients: \"country:DE\", within: 20000km, lost: 1 }\n"}}
  state-ns2/rollouts.json: |
    {{checksum}}
    {"format":1,"ledger":[{"author":"root","reason":"back","kind":"rollback","plan":"Back to the revision of rollout 42d83f8de1.\nPlan: no clients move between sites.\n~ note.shop.example. TXT 3600 \"third revision\" -> 3600 \"second revision\"\n~ file shop.zone changed","content":"e2b77ed853cbb2b78a138406deb6f3695d13962a31407168bdd422a117ceb9e8","id":"b5ea8c0433","first":"fra/ns1","at":1798780207481,"parent":"5b90aaa9c2","knew":["5b90aaa9c2","42d83f8de1","e7e38b4b3c"],"forgot":0,"generation":4,"agreed":["fra/ns1","iad/ns2"],"doneAt":1798780217216},{"kind":"apply","author":"root","reason":"third","plan":"Plan: no clients move between sites.\n~ note.shop.example. TXT 3600 \"second revision\" -> 3600 \"third revision\"\n~ file shop.zone changed","origin":"vm:{{folder}}/next/windrose.yaml","content":"a79964be80b407bce2e822658a4e20bb7c9261d2deb0659bfec8041c78fea17a","id":"5b90aaa9c2","first":"fra/ns1","at":1798780189877,"parent":"42d83f8de1","knew":["42d83f8de1","e7e38b4b3c"],"forgot":0,"generation":3,"agreed":["fra/ns1","iad/ns2"],"doneAt":1798780197678},{"kind":"apply","author":"root","reason":"second","plan":"Plan: no clients move between sites.\n~ note.shop.example. TXT 3600 \"first revision\" -> 3600 \"second revision\"\n~ file shop.zone changed","origin":"vm:{{folder}}/next/windrose.yaml","content":"e2b77ed853cbb2b78a138406deb6f3695d13962a31407168bdd422a117ceb9e8","id":"42d83f8de1","first":"fra/ns1","at":1798780152821,"parent":"e7e38b4b3c","knew":["e7e38b4b3c"],"forgot":0,"generation":2,"agreed":["fra/ns1","iad/ns2"],"doneAt":1798780164763},{"kind":"apply","author":"root","reason":"first","plan":"Plan: 1 name removed (old.shop.example.); 67.6 % of the clients (by population) of near move; 100 % of the clients of near at fra move to another address there.\n- old.shop.example. is no longer steered (was near)\n~ moved.shop.example. is steered by web, was near\n+ new.shop.example. is steered by near\n~ near, then web A: 67.6 % of clients (by population) move\n~ near/fra A: 100 % of its clients move to another address\n~ near/iad A: 100 % of its clients move to another address\n~ near/sin A: 100 % of its clients move to another address\n~ note.shop.example. TXT 3600 \"own file\" -> 3600 \"first revision\"\n+ guarantees added\n~ file names.txt changed\n~ file shop.zone changed","origin":"vm:{{folder}}/next/windrose.yaml","content":"014eaa71a2e614f701a54d979dc6e1fd875cb8067a8ed1f0eeb198f764206367","id":"e7e38b4b3c","first":"fra/ns1","at":1798780121373,"parent":null,"knew":[],"forgot":0,"generation":1,"agreed":["fra/ns1","iad/ns2"],"doneAt":1798780132350}]}
  state-ns2/rollouts/014eaa71a2e614f701a54d979dc6e1fd875cb8067a8ed1f0eeb198f764206367.json.gz: '{"files":{"counted.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\n","names.txt":"listed web\nnew near\nmoved web\n","services.yaml":"sites:\n  fra: { country: DE, capacity: 400000 }\n  iad: { country: US, capacity: 400000 }\n  sin: { country: SG, capacity: 400000 }\nservices:\n  web:\n    policy: all\n    ttl: 1s\n    pools:\n      fra:\n        endpoints: [192.0.2.10]\n        sources:\n          plain: { file: scratch/plain.txt }\n          sd: { file: scratch/targets.json, labels: { job: web } }\n          yaml: { file: scratch/targets.yaml }\n      iad: { endpoints: [198.51.100.10], sources: { consul: { srv: _web._tcp.cdn.example } } }\n      sin: [203.0.113.10, 203.0.113.11]\n  near: { policy: nearest, ttl: 1s, pools: { fra: [192.0.2.40], iad: [198.51.100.40], sin: [203.0.113.40] } }\n  app: { policy: all, ttl: 1s, pools: { fra: [192.0.2.50], iad: [] } }\n  few:\n    policy: failover\n    ttl: 1s\n    pools: { fra: { endpoints: [192.0.2.90, 192.0.2.91], min_healthy: 2 }, iad: [198.51.100.90] }\n  cdn: { policy: all, ttl: 1s, pools: { fra: [{ alias: edge.cdn.example }] } }\nzones:\n  counted.example: { records: counted.zone }\n  shop.example:\n    records: shop.zone\n    steer: { www: web, near: near, few: few, cdn: cdn }\n    steer_file: names.txt\n    templates: { \"*.apps\": app }\n    acme: [www]\n    updates:\n      - { tsig: fra.key, site: fra, names: [www], networks: [192.0.2.0/24] }\n      - { tsig: acme.key, acme: on }\n","shop.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\nnote TXT \"first revision\"\n","windrose.yaml":"include: [services.yaml]\ngeo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }\nguarantees:\n  - { service: near, survives: 1 }\n  - { service: near, served_by: [fra, iad, sin] }\n  - { service: near, clients: \"country:DE\", within: 20000km, lost: 1 }\n"}}'
  state-ns2/rollouts/a79964be80b407bce2e822658a4e20bb7c9261d2deb0659bfec8041c78fea17a.json.gz: '{"files":{"counted.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\n","names.txt":"listed web\nnew near\nmoved web\n","services.yaml":"sites:\n  fra: { country: DE, capacity: 400000 }\n  iad: { country: US, capacity: 400000 }\n  sin: { country: SG, capacity: 400000 }\nservices:\n  web:\n    policy: all\n    ttl: 1s\n    pools:\n      fra:\n        endpoints: [192.0.2.10]\n        sources:\n          plain: { file: scratch/plain.txt }\n          sd: { file: scratch/targets.json, labels: { job: web } }\n          yaml: { file: scratch/targets.yaml }\n      iad: { endpoints: [198.51.100.10], sources: { consul: { srv: _web._tcp.cdn.example } } }\n      sin: [203.0.113.10, 203.0.113.11]\n  near: { policy: nearest, ttl: 1s, pools: { fra: [192.0.2.40], iad: [198.51.100.40], sin: [203.0.113.40] } }\n  app: { policy: all, ttl: 1s, pools: { fra: [192.0.2.50], iad: [] } }\n  few:\n    policy: failover\n    ttl: 1s\n    pools: { fra: { endpoints: [192.0.2.90, 192.0.2.91], min_healthy: 2 }, iad: [198.51.100.90] }\n  cdn: { policy: all, ttl: 1s, pools: { fra: [{ alias: edge.cdn.example }] } }\nzones:\n  counted.example: { records: counted.zone }\n  shop.example:\n    records: shop.zone\n    steer: { www: web, near: near, few: few, cdn: cdn }\n    steer_file: names.txt\n    templates: { \"*.apps\": app }\n    acme: [www]\n    updates:\n      - { tsig: fra.key, site: fra, names: [www], networks: [192.0.2.0/24] }\n      - { tsig: acme.key, acme: on }\n","shop.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\nnote TXT \"third revision\"\n","windrose.yaml":"include: [services.yaml]\ngeo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }\nguarantees:\n  - { service: near, survives: 1 }\n  - { service: near, served_by: [fra, iad, sin] }\n  - { service: near, clients: \"country:DE\", within: 20000km, lost: 1 }\n"}}'
  state-ns2/rollouts/e2b77ed853cbb2b78a138406deb6f3695d13962a31407168bdd422a117ceb9e8.json.gz: '{"files":{"counted.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\n","names.txt":"listed web\nnew near\nmoved web\n","services.yaml":"sites:\n  fra: { country: DE, capacity: 400000 }\n  iad: { country: US, capacity: 400000 }\n  sin: { country: SG, capacity: 400000 }\nservices:\n  web:\n    policy: all\n    ttl: 1s\n    pools:\n      fra:\n        endpoints: [192.0.2.10]\n        sources:\n          plain: { file: scratch/plain.txt }\n          sd: { file: scratch/targets.json, labels: { job: web } }\n          yaml: { file: scratch/targets.yaml }\n      iad: { endpoints: [198.51.100.10], sources: { consul: { srv: _web._tcp.cdn.example } } }\n      sin: [203.0.113.10, 203.0.113.11]\n  near: { policy: nearest, ttl: 1s, pools: { fra: [192.0.2.40], iad: [198.51.100.40], sin: [203.0.113.40] } }\n  app: { policy: all, ttl: 1s, pools: { fra: [192.0.2.50], iad: [] } }\n  few:\n    policy: failover\n    ttl: 1s\n    pools: { fra: { endpoints: [192.0.2.90, 192.0.2.91], min_healthy: 2 }, iad: [198.51.100.90] }\n  cdn: { policy: all, ttl: 1s, pools: { fra: [{ alias: edge.cdn.example }] } }\nzones:\n  counted.example: { records: counted.zone }\n  shop.example:\n    records: shop.zone\n    steer: { www: web, near: near, few: few, cdn: cdn }\n    steer_file: names.txt\n    templates: { \"*.apps\": app }\n    acme: [www]\n    updates:\n      - { tsig: fra.key, site: fra, names: [www], networks: [192.0.2.0/24] }\n      - { tsig: acme.key, acme: on }\n","shop.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\nnote TXT \"second revision\"\n","windrose.yaml":"include: [services.yaml]\ngeo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }\nguarantees:\n  - { service: near, survives: 1 }\n  - { service: near, served_by: [fra, iad, sin] }\n  - { service: near, clients: \"country:DE\", within: 20000km, lost: 1 }\n"}}'
  state-ns2/sources.jsonl: |
    {"savedAt":1798780092981,"silentMs":53,"horizon":{"marks":{},"latest":{"iad/ns2":1798780092365}}}
    {"service":"web","site":"iad","source":"srv:consul","endpoints":[{"address":"198.51.100.33","weight":5}],"since":[1798780091901],"standby":[{"address":"198.51.100.34","weight":5,"standby":true}],"isInitial":true,"at":1798780091901,"writtenAt":1798780091879,"server":"iad/ns2","author":"_web._tcp.cdn.example.","staleAt":1798780391879,"own":{"seenAt":1798780091913}}
    {"service":"web","site":"fra","source":"file:yaml","endpoints":[{"address":"192.0.2.34"}],"since":[1798780092069],"isInitial":true,"at":1798780092069,"writtenAt":1798780092069,"server":"iad/ns2","author":"scratch/targets.yaml of 2027-01-01T05:07:56.814Z","content":{"file":"scratch/targets.yaml","at":1798780076814},"staleAt":1798780392069,"own":{"seenAt":1798780092069}}
    {"service":"web","site":"fra","source":"file:plain","endpoints":[{"address":"192.0.2.31","weight":4}],"since":[1798780092225],"isInitial":true,"at":1798780092225,"writtenAt":1798780092225,"server":"iad/ns2","author":"scratch/plain.txt of 2027-01-01T05:07:56.813Z","content":{"file":"scratch/plain.txt","at":1798780076813},"staleAt":1798780392225,"own":{"seenAt":1798780092225}}
    {"service":"web","site":"fra","source":"file:sd","endpoints":[{"address":"192.0.2.32"}],"since":[1798780092365],"isInitial":true,"at":1798780092365,"writtenAt":1798780092365,"server":"iad/ns2","author":"scratch/targets.json job=web of 2027-01-01T05:07:56.813Z","content":{"file":"scratch/targets.json job=web","at":1798780076813},"staleAt":1798780392365,"own":{"seenAt":1798780092365}}
    {"service":"web","site":"fra","source":"file:yaml","endpoints":[{"address":"192.0.2.34"}],"since":[1798780092069],"isInitial":true,"at":1798780092069,"writtenAt":1798780092069,"server":"iad/ns2","author":"scratch/targets.yaml of 2027-01-01T05:07:56.814Z","content":{"file":"scratch/targets.yaml","at":1798780076814},"staleAt":1798780392069,"own":{"seenAt":1798780092069}}
    {"service":"web","site":"fra","source":"file:plain","endpoints":[{"address":"192.0.2.31","weight":4}],"since":[1798780092225],"isInitial":true,"at":1798780092225,"writtenAt":1798780092225,"server":"iad/ns2","author":"scratch/plain.txt of 2027-01-01T05:07:56.813Z","content":{"file":"scratch/plain.txt","at":1798780076813},"staleAt":1798780392225,"own":{"seenAt":1798780092225}}
    {"service":"web","site":"fra","source":"file:sd","endpoints":[{"address":"192.0.2.32"}],"since":[1798780092365],"isInitial":true,"at":1798780092365,"writtenAt":1798780092365,"server":"iad/ns2","author":"scratch/targets.json job=web of 2027-01-01T05:07:56.813Z","content":{"file":"scratch/targets.json job=web","at":1798780076813},"staleAt":1798780392365,"own":{"seenAt":1798780092365}}
    {"service":"web","site":"iad","source":"srv:consul","endpoints":[{"address":"198.51.100.33","weight":5}],"since":[1798780091901],"standby":[{"address":"198.51.100.34","weight":5,"standby":true}],"isInitial":true,"at":1798780212071,"writtenAt":1798780212070,"server":"iad/ns2","author":"_web._tcp.cdn.example.","staleAt":1798780512070,"own":{"seenAt":1798780212071}}
    {"savedAt":1798780212072,"silentMs":1698}
    {"service":"web","site":"fra","source":"file:yaml","endpoints":[{"address":"192.0.2.34"}],"since":[1798780092069],"isInitial":true,"at":1798780212143,"writtenAt":1798780212143,"server":"iad/ns2","author":"scratch/targets.yaml of 2027-01-01T05:07:56.814Z","content":{"file":"scratch/targets.yaml","at":1798780076814},"staleAt":1798780512143,"own":{"seenAt":1798780212143}}
    {"service":"web","site":"fra","source":"file:plain","endpoints":[{"address":"192.0.2.31","weight":4}],"since":[1798780092225],"isInitial":true,"at":1798780212327,"writtenAt":1798780212327,"server":"iad/ns2","author":"scratch/plain.txt of 2027-01-01T05:07:56.813Z","content":{"file":"scratch/plain.txt","at":1798780076813},"staleAt":1798780512327,"own":{"seenAt":1798780212327}}
    {"service":"web","site":"fra","source":"file:sd","endpoints":[{"address":"192.0.2.32"}],"since":[1798780092365],"isInitial":true,"at":1798780212597,"writtenAt":1798780212597,"server":"iad/ns2","author":"scratch/targets.json job=web of 2027-01-01T05:07:56.813Z","content":{"file":"scratch/targets.json job=web","at":1798780076813},"staleAt":1798780512597,"own":{"seenAt":1798780212597}}
    {"service":"web","site":"fra","source":"asg","endpoints":[{"address":"192.0.2.21"},{"address":"192.0.2.22","weight":7}],"since":[1798780217873,1798780217873],"at":1798780217873,"writtenAt":1798780217856,"server":"fra/ns1","author":"asg","own":{"seenAt":1798780217937}}
    {"service":"web","site":"fra","source":"gone","endpoints":[{"address":"192.0.2.29"}],"since":[1798780218097],"at":1798780218097,"writtenAt":1798780218097,"server":"fra/ns1","author":"admin","own":{"seenAt":1798780218235}}
    {"service":"web","site":"iad","source":"shrunk","endpoints":[{"address":"198.51.100.26"}],"since":[1798780218138],"at":1798780218138,"writtenAt":1798780218138,"server":"fra/ns1","author":"admin","own":{"seenAt":1798780218235}}
    {"service":"web","site":"iad","source":"shrunk","endpoints":[{"address":"198.51.100.26","heldUntil":1798783818253}],"since":[1798780218138],"at":1798780218253,"writtenAt":1798780218253,"server":"fra/ns1","author":"admin","own":{"seenAt":1798780218381,"held":[{"address":"198.51.100.26","until":1798783818381,"why":"sudden"}]}}
    {"service":"cart.apps.shop.example","site":"iad","source":"cluster","endpoints":[{"address":"198.51.100.23"}],"since":[1798780218371],"at":1798780218371,"writtenAt":1798780218370,"server":"fra/ns1","author":"admin","isWhole":true,"own":{"seenAt":1798780218497}}
    {"service":"*","site":"iad","source":"cluster","endpoints":[],"at":1798780218371,"writtenAt":1798780218370,"server":"fra/ns1","author":"admin","staleAt":1824700218370,"own":{"seenAt":1798780218497}}
    {"service":"web","site":"fra","source":"pods","endpoints":[{"address":"192.0.2.35"},{"address":"192.0.2.36","ready":false}],"since":[1798780218534,1798780218534],"at":1798780218534,"writtenAt":1798780218534,"server":"fra/ns1","author":"admin","isWhole":true,"own":{"seenAt":1798780218667}}
    {"service":"*","site":"fra","source":"pods","endpoints":[],"at":1798780218534,"writtenAt":1798780218534,"server":"fra/ns1","author":"admin","own":{"seenAt":1798780218667}}
    {"service":"web","site":"iad","source":"endpoint:198.51.100.28","endpoints":[{"address":"198.51.100.28"}],"since":[1798780221114],"at":1798780221114,"writtenAt":1798780221114,"server":"fra/ns1","author":"root","expiresAt":1798780231114,"isLeasedOnly":true,"own":{"seenAt":1798780221218,"endsAt":1798780231218}}
    {"service":"web","site":"fra","source":"update:fra","endpoints":[{"address":"192.0.2.28","ttl":60,"names":["www.shop.example"]}],"since":[1798780221555],"at":1798780221555,"writtenAt":1798780221555,"server":"fra/ns1","author":"update:fra","edits":{"at":{"192.0.2.28":1798780221555},"others":[0,0]},"own":{"seenAt":1798780221665}}
    {"service":"web","site":"fra","source":"update:fra","endpoints":[],"at":1798780221769,"writtenAt":1798780221769,"server":"fra/ns1","author":"update:fra","forcedAt":1798780221769,"edits":{"at":{"192.0.2.28":1798780221769},"others":[0,0]},"own":{"seenAt":1798780221856}}
    {"savedAt":1798780222359,"silentMs":451}
    {"service":"web","site":"iad","source":"endpoint:198.51.100.24","endpoints":[{"address":"198.51.100.24","weight":2}],"since":[1798780223782],"at":1798780223782,"writtenAt":1798780223782,"server":"fra/ns1","author":"root","expiresAt":1824700223782,"isLeasedOnly":true,"own":{"seenAt":1798780223847,"endsAt":1824700223847}}
    {"service":"web","site":"fra","source":"update:fra","endpoints":[{"address":"192.0.2.25","ttl":60,"names":["www.shop.example"]}],"since":[1798780224127],"at":1798780224126,"writtenAt":1798780224126,"server":"fra/ns1","author":"update:fra","forcedAt":1798780221769,"edits":{"at":{"192.0.2.25":1798780224126,"192.0.2.28":1798780221769},"others":[0,0]},"own":{"seenAt":1798780224203}}
    {"service":"web","site":"iad","source":"endpoint:198.51.100.28","endpoints":[{"address":"198.51.100.28"}],"since":[1798780221114],"at":1798780221114,"writtenAt":1798780221114,"server":"fra/ns1","author":"root","expiresAt":1798780231114,"isLeasedOnly":true,"own":{"seenAt":1798780221218,"endsAt":1798780231218}}
    {"savedAt":1798780232409,"silentMs":1919}
    {"service":"web","site":"iad","source":"endpoint:198.51.100.28","endpoints":[{"address":"198.51.100.28"}],"since":[1798780221114],"at":1798780221114,"writtenAt":1798780221114,"server":"fra/ns1","author":"root","expiresAt":1798780231114,"isLeasedOnly":true,"hasLapsed":true,"own":{"seenAt":1798780221218}}
    {"service":"web","site":"fra","source":"gone","endpoints":[],"at":1798780238456,"writtenAt":1798780238456,"server":"fra/ns1","author":"admin","forcedAt":1798780238456,"own":{"seenAt":1798780238491}}
    {"savedAt":1798780242443,"silentMs":101}
    {"savedAt":1798780252997,"silentMs":1978}
  state-ns2/state.json: |
    8fa63e4364eadb0be7628e8e9cdec50c9922f5ad35c80463b19021c565037e17
    {"format":1,"verdicts":{"":{"web/fra/192.0.2.10":[1,174338,0,604800000,0,0],"web/iad/198.51.100.10":[1,174338,0,604800000,0,0],"web/sin/203.0.113.10":[1,174338,0,604800000,0,0],"web/sin/203.0.113.11":[1,174338,0,604800000,0,0],"near/fra/192.0.2.40":[1,174338,0,604800000,0,0],"near/iad/198.51.100.40":[1,174338,0,604800000,0,0],"near/sin/203.0.113.40":[1,174338,0,604800000,0,0],"app/fra/192.0.2.50":[1,174338,0,604800000,0,0],"few/fra/192.0.2.90":[1,174338,0,604800000,0,0],"few/fra/192.0.2.91":[1,174338,0,604800000,0,0],"few/iad/198.51.100.90":[1,174338,0,604800000,0,0],"cdn/fra/edge.cdn.example.":[1,174338,0,604800000,0,0],"cdn/fra/edge.cdn.example./192.0.2.61":[1,173818,0,604800000,0,0],"cdn/fra/edge.cdn.example./192.0.2.62":[1,173818,0,604800000,0,0],"web/iad/198.51.100.33":[1,172091,0,604800000,0,0],"web/iad/198.51.100.34":[1,172091,0,604800000,0,0],"web/fra/192.0.2.34":[1,172091,0,604800000,0,0],"web/fra/192.0.2.31":[1,172091,0,604800000,0,0],"web/fra/192.0.2.32":[1,172091,0,604800000,0,0],"web/fra/192.0.2.21":[1,45996,0,604800000,0,0],"web/fra/192.0.2.22":[1,45996,0,604800000,0,0],"web/iad/198.51.100.26":[1,45699,0,604800000,0,0],"web/fra/192.0.2.35":[1,45266,0,604800000,0,0],"web/fra/192.0.2.36":[2,45266,0,604800000,0,0],"web/iad/198.51.100.24":[1,40086,0,604800000,0,0],"web/fra/192.0.2.25":[1,39730,0,604800000,0,0],"cart.apps.shop.example/fra/192.0.2.50":[1,36946,0,604800000,0,0],"cart.apps.shop.example/iad/198.51.100.23":[1,36946,0,604800000,0,0]}},"newcomers":{},"pools":{},"unreliable":{"pools":{},"excused":{}},"absent":[],"overrides":{"made":[{"id":"a476920832","target":{"kind":"site","site":"sin"},"action":"drain","drill":true,"reason":"cleared","author":"admin","createdAt":1798780237622,"expiresAt":1798783837622},{"id":"d980cc59d8","target":{"kind":"site","site":"sin"},"action":"drain","drill":true,"reason":"running","author":"admin","createdAt":1798780238799,"expiresAt":1798866638799},{"id":"alert-1ba389a2b35f-mjuohs00-1016364021670","target":{"kind":"endpoint","service":"web","site":"sin","endpoint":"203.0.113.10"},"action":"drain","alerts":{"version":1,"replaces":[],"firing":[{"key":"1ba389a2b35f","start":1767225600000,"joined":1,"until":1799385042860,"name":"Disk"}],"resolved":[]},"reason":"alert Disk: disk full","author":"pager","createdAt":1798780242860,"expiresAt":1799385042860},{"id":"alert-91367d4550b6-mjuohs00-266720677997","target":{"kind":"pool","service":"near","site":"sin"},"action":"drain","alerts":{"version":1,"replaces":[],"firing":[{"key":"91367d4550b6","start":1767225600000,"joined":1,"until":1799385042860,"name":"Errors"},{"key":"de84b42eea2b","start":1767225600000,"joined":1,"until":1799385042860,"name":"Slow"}],"resolved":[]},"reason":"alert Errors (and 1 more)","author":"pager","createdAt":1798780242860,"expiresAt":1799385042860}],"cleared":[{"id":"a476920832","by":"root","at":1798780238295}],"partial":[{"id":"3ea093e99a","target":{"kind":"pool","service":"near","site":"fra"},"action":"drain","percent":25,"reason":"quarter","author":"alice","createdAt":1798780240102},{"id":"0ec456cebe","target":{"kind":"site","site":"iad"},"action":"drain","percent":10,"reason":"tenth","author":"alice","createdAt":1798780242312,"startsAt":7195046400000,"expiresAt":7195060800000}]},"challenges":{"made":[{"id":"ccd560385cb030b6","name":"_acme-challenge.www.shop.example.","value":"updated","author":"update:acme","createdAt":1798780224444,"expiresAt":1798783824444}],"cleared":[]},"revoked":{"made":[{"id":"83edbc017067a3dc","sha256":"6febbd9ab20396ce0b01a0fec36222606a52ef7905d2c01e6ff421ad16c4aa25","createdAt":1798780244989},{"id":"b28bf1a5f1650de5","sha256":"da2be133e2c37ce6b2e7cbda981c21573f10d154a23c0feb80e6d5533905320a","createdAt":1798780246191}],"cleared":[]},"resolved":{"made":[],"cleared":[]},"pushes":{},"shares":{"sites":{"fra":{"isUp":true,"mean":{"fixed":0,"own":0,"taken":0,"gone":0,"keeps":1,"takes":1},"reported":{"ageMs":0,"sent":0,"sentLong":0,"countedMs":0,"problem":"no load reported yet"},"most":320000,"keeps":1,"takes":1},"iad":{"isUp":true,"mean":{"fixed":0,"own":0,"taken":0,"gone":0,"keeps":1,"takes":1},"reported":{"ageMs":0,"sent":0,"sentLong":0,"countedMs":0,"problem":"no load reported yet"},"most":320000,"keeps":1,"takes":1},"sin":{"isUp":false,"mean":{"fixed":0,"own":0,"taken":0,"gone":0,"keeps":1,"takes":1},"reported":{"ageMs":0,"sent":0,"sentLong":0,"countedMs":0,"problem":"no load reported yet"},"most":320000,"keeps":1,"takes":1}},"sought":0},"exchange":{"start":1798780083497.43,"incarnation":1798780083497,"entries":{"server:fra/ns1":"{\"format\":1,\"life\":1798780083466,\"beat\":135,\"start\":1798780083466.516,\"parts\":{\"overrides\":7,\"challenges\":2,\"pushes\":1,\"checks\":1,\"page\":1,\"detail\":1},\"more\":{\"revoked\":3,\"resolved\":1,\"listsa\":14,\"listsb\":6,\"listsc\":1,\"listsd\":1,\"listse\":1,\"listsf\":1,\"receivers\":1,\"firing\":1,\"revisions\":4,\"rollouts\":17,\"readings\":5,\"incidents\":1,\"traffic\":2},\"body\":{\"cut\":false,\"words\":{\"e3b0c44298fc1c14\":\"\"},\"version\":\"0.5.0\",\"commit\":\"937e92057c69\",\"time\":1798780260000,\"revision\":\"361c89219a57\",\"bareRevision\":\"662b06e992e9\",\"digest\":\"10cb98ecd09e\",\"digestAt\":1798780238813,\"sources\":\"123sch4,,,,,b8ef92,,,,,,,,,,\",\"lived\":172204,\"queries\":{\"answered\":0.032829426572675194,\"lost\":0},\"load\":{\"fra\":{\"fixed\":0,\"own\":0,\"taken\":0,\"gone\":0},\"iad\":{\"fixed\":0,\"own\":0,\"taken\":0,\"gone\":0},\"sin\":{\"fixed\":0,\"own\":0,\"taken\":0,\"gone\":0}},\"shares\":{\"sites\":{\"fra\":{\"isUp\":true,\"mean\":{\"fixed\":0,\"own\":0,\"taken\":0,\"gone\":0,\"keeps\":1,\"takes\":1},\"reported\":{\"ageMs\":0,\"sent\":0,\"sentLong\":0,\"countedMs\":0,\"problem\":\"no load reported yet\"},\"most\":320000,\"keeps\":1,\"takes\":1},\"iad\":{\"isUp\":true,\"mean\":{\"fixed\":0,\"own\":0,\"taken\":0,\"gone\":0,\"keeps\":1,\"takes\":1},\"reported\":{\"ageMs\":0,\"sent\":0,\"sentLong\":0,\"countedMs\":0,\"problem\":\"no load reported yet\"},\"most\":320000,\"keeps\":1,\"takes\":1},\"sin\":{\"isUp\":false,\"mean\":{\"fixed\":0,\"own\":0,\"taken\":0,\"gone\":0,\"keeps\":1,\"takes\":1},\"reported\":{\"ageMs\":0,\"sent\":0,\"sentLong\":0,\"countedMs\":0,\"problem\":\"no load reported yet\"},\"most\":320000,\"keeps\":1,\"takes\":1}},\"sought\":0},\"uptime\":179444,\"steady\":172204,\"places\":[\"fra\",\"iad\"]}}\n7OjCQ4qzYm7F7XCMRfaGNRptbaLzfZd8XP0RbIsTuyTsIoqfGsaJlIirG0gVnDG+NjSyxihQhK00U3/C/jUUAg=="}}}
  state-ns2/token: |
    V5wOYquyAMurw_pD2_75kArNZGf7bFeioY9VanekP-A
  state-ns2/tracked-incidents.json: |
    a8285a425898774591fe533feb210111cbaea6c7dbc768f2816c2c63a1f15ea9
    {"format":1,"ids":[]}
  state-ns2/traffic.json: |
    2f688751741de01f1419789a7ea40f2374769f78cfc64ff4e7cfc0f4d2718418
    {"format":1,"at":1798780263844,"firstAt":1798780245449,"ledger":{"hour":{"series":[[1798780200000,{"queries":[["",2]]}]],"lists":[[1798780200000,{"queries":[["",2]],"zones":[["counted.example.",2]],"types":[["A",1],["TXT",1]],"rcodes":[["NOERROR",2]],"names":[["ns1.counted.example.",2]],"countries":[["",2]],"resolversWithoutSubnet":[["127.0.0.1",2]]}]]},"day":{"series":[[1798779600000,{"queries":[["",2]]}]],"lists":[[1798779600000,{"queries":[["",2]],"zones":[["counted.example.",2]],"types":[["A",1],["TXT",1]],"rcodes":[["NOERROR",2]],"names":[["ns1.counted.example.",2]],"countries":[["",2]],"resolversWithoutSubnet":[["127.0.0.1",2]]}]]},"week":{"series":[[1798779600000,{"queries":[["",2]]}]],"lists":[[1798761600000,{"queries":[["",2]],"zones":[["counted.example.",2]],"types":[["A",1],["TXT",1]],"rcodes":[["NOERROR",2]],"names":[["ns1.counted.example.",2]],"countries":[["",2]],"resolversWithoutSubnet":[["127.0.0.1",2]]}]]}},"classes":[],"others":[["fra/ns1",{"at":1798780260332,"firstAt":1798780215653,"spans":{"hour":{"series":[[1798780200000,{"queries":[["",2]],"sites":[["fra",1]]}]],"since":1798780200000,"lists":{"queries":[["",2]],"services":[["cdn",1]],"zones":[["counted.example.",1],["shop.example.",1]],"types":[["A",2]],"rcodes":[["NOERROR",2]],"names":[["cdn.shop.example.",1],["ns1.counted.example.",1]],"countries":[["",2]],"resolversWithoutSubnet":[["127.0.0.1",2]]}},"day":{"series":[[1798779600000,{"queries":[["",2]],"sites":[["fra",1]]}]],"since":1798779600000,"lists":{"queries":[["",2]],"services":[["cdn",1]],"zones":[["counted.example.",1],["shop.example.",1]],"types":[["A",2]],"rcodes":[["NOERROR",2]],"names":[["cdn.shop.example.",1],["ns1.counted.example.",1]],"countries":[["",2]],"resolversWithoutSubnet":[["127.0.0.1",2]]}},"week":{"series":[[1798779600000,{"queries":[["",2]],"sites":[["fra",1]]}]],"since":1798761600000,"lists":{"queries":[["",2]],"services":[["cdn",1]],"zones":[["counted.example.",1],["shop.example.",1]],"types":[["A",2]],"rcodes":[["NOERROR",2]],"names":[["cdn.shop.example.",1],["ns1.counted.example.",1]],"countries":[["",2]],"resolversWithoutSubnet":[["127.0.0.1",2]]}}},"classes":[{"service":"cdn","map":"none","classes":[[0,0.99]]}]}]]}
  state-watch-ns1/access.json: |
    {{checksum}}
    {"format":1,"tokens":{"file":"{{folder}}/watch/tokens.yaml","names":{"2e177297591aff954ded10da9362a34b4b292f0100dd8cfda102487fd40df897":"pay-ci","df42c8e6e0bbd26aa289662dbb3c6c961481252dca6d1714b01e00e6057875a5":"sre"},"revocations":{}},"signOuts":{}}
  state-watch-ns1/alarm.json: |
    4d3648ec209f28254c81e20498a11db2e3bb6774c04b4afaf28cb0d51e827633
    {"format":1,"served":{"ipv4 ":["tax","shaky","excused","blog","idle","app","news","wiki","pay","mail"]},"timers":{"tax ipv4   ":30000}}
  state-watch-ns1/history/2027-01-01.jsonl: |
    {"kind":"running","at":1798780345230,"since":1798780345230}
    {"kind":"configuration","at":1798780345230,"server":"fra/ns1","by":"start","revision":"77972d929e70","changes":[],"error":null}
    {"kind":"served","at":1798780345230,"revision":"77972d929e70"}
    {"kind":"transition","endpoint":"blog/sin/203.0.113.60","from":"unknown","to":"up","at":1798780345807,"reason":"pushed ok","sequence":1798780345807}
    {"kind":"transition","endpoint":"idle/sin/203.0.113.60","from":"unknown","to":"up","at":1798780345818,"reason":"pushed ok","sequence":1798780345818}
    {"kind":"transition","endpoint":"tax/fra/192.0.2.40","from":"unknown","to":"up","at":1798780346098,"reason":"exit code 0","sequence":1798780346098}
    {"kind":"transition","endpoint":"blog/iad/198.51.100.60","from":"unknown","to":"up","at":1798780346098,"reason":"pushed ok","sequence":1798780346099}
    {"kind":"transition","endpoint":"idle/iad/198.51.100.60","from":"unknown","to":"up","at":1798780346098,"reason":"pushed ok","sequence":1798780346100}
    {"kind":"transition","endpoint":"app/iad/198.51.100.60","from":"unknown","to":"up","at":1798780346098,"reason":"pushed ok","sequence":1798780346101}
    {"kind":"transition","endpoint":"shaky/iad/198.51.100.50","from":"unknown","to":"up","at":1798780346098,"reason":"exit code 0","sequence":1798780346102}
    {"kind":"transition","endpoint":"excused/iad/198.51.100.50","from":"unknown","to":"up","at":1798780346098,"reason":"exit code 0","sequence":1798780346103}
    {"kind":"transition","endpoint":"shaky/fra/192.0.2.50","from":"unknown","to":"up","at":1798780346099,"reason":"exit code 0","sequence":1798780346104}
    {"kind":"transition","endpoint":"excused/fra/192.0.2.50","from":"unknown","to":"up","at":1798780346099,"reason":"exit code 0","sequence":1798780346105}
    {"kind":"transition","endpoint":"app/fra/192.0.2.70","from":"unknown","to":"up","at":1798780346226,"reason":"pushed ok","sequence":1798780346226}
    {"kind":"configuration","at":1798780351157,"server":"fra/ns1","by":"root","revision":"118de209533d","reason":"first","team":"pay","rollout":{"id":"2f493697b3","step":"apply"},"services":["pay"],"changes":["services.pay: { policy: failover, ttl: 1s, checks: [script], pools: { fra: [192.0.2.30], iad: [198.51.100.30] } } added","zones[\"watch.example\"].steer.pay is pay, was not set"],"error":null}
    {"kind":"served","at":1798780351157,"revision":"118de209533d"}
    {"kind":"transition","endpoint":"pay/fra/192.0.2.30","from":"unknown","to":"up","at":1798780351192,"reason":"exit code 0","sequence":1798780351192}
    {"kind":"transition","endpoint":"pay/iad/198.51.100.30","from":"unknown","to":"up","at":1798780351328,"reason":"exit code 0","sequence":1798780351328}
    {"kind":"transition","endpoint":"wiki/fra/192.0.2.85","from":"up","to":"down","at":1798780351972,"reason":"forced down by root: move","sequence":1798780351972}
    {"kind":"override","at":1798780351672,"override":{"id":"c19d2c1f0a","target":{"kind":"team","team":"pay","site":"fra"},"action":"drain","reason":"all pools","author":"pay-ci (team pay)","createdAt":1798780351672}}
    {"kind":"override","at":1798780351965,"override":{"id":"9644301595","target":{"kind":"pool","service":"wiki","site":"fra"},"action":"down","outage":["wiki"],"reason":"move","author":"root","createdAt":1798780351965,"expiresAt":1801372351965}}
    {"kind":"override","at":1798780352336,"override":{"id":"9644301596","target":{"kind":"pool","service":"app","site":"fra"},"action":"drain","reason":"release","author":"sre","createdAt":1798780352336,"expiresAt":1798866752336,"deploy":{"sick":["app/fra/192.0.2.71"]}}}
    {"kind":"override","at":1798780352567,"override":{"id":"c19d2c1f0b","target":{"kind":"pool","service":"excused","site":"fra"},"action":"drain","reason":"repair","author":"root","createdAt":1798780352567}}
    {"kind":"shares","at":1798780355232,"shares":[]}
    {"kind":"problem","at":1798780355232,"action":"began","problem":"service_unhealthy","level":"error","subject":"wiki","message":"service wiki has no healthy endpoints, returning no addresses"}
    {"kind":"problem","at":1798780355232,"action":"began","problem":"source_failing","level":"warn","subject":"*:pay/iad/cluster","message":"source cluster of team pay at iad has stopped reporting; keeping its list of 3 s ago"}
    {"kind":"problem","at":1798780365232,"action":"began","problem":"source_failing","level":"warn","subject":"mail/fra/update:fra","message":"source update:fra of mail/fra has dropped its endpoints, and none in their place is up; keeping 1 healthy endpoint for 60 min"}
    {"kind":"transition","endpoint":"shaky/fra/192.0.2.50","from":"up","to":"flapping","at":1798780375275,"reason":"unreliable: about 50 % of its probes fail","sequence":1798780375275}
    {"kind":"transition","endpoint":"blog/sin/203.0.113.60","from":"up","to":"down","at":1798780376160,"reason":"flood","sequence":1798780376160}
    {"kind":"transition","endpoint":"idle/sin/203.0.113.60","from":"up","to":"down","at":1798780376170,"reason":"flood","sequence":1798780376170}
    {"kind":"told","at":1798780377360,"told":{"f3c0b84e/sin":{"status":"down","harms":"CTh8SuVG FHC7K6hH","tickets":[0],"update":0,"hasNewKeys":true,"services":1,"id":"sin-20270101T051256Z","at":1798780377360,"isOwn":true}}}
    {"kind":"override","at":1798780376003,"override":{"id":"9644301597","target":{"kind":"pool","service":"tax","site":"iad"},"action":"up","reason":"forgotten","author":"root","createdAt":1798780376003,"expiresAt":1801372376003}}
    {"kind":"problem","at":1798780385232,"action":"began","problem":"pool_unreliable","level":"warn","subject":"shaky/fra","message":"pool shaky/fra is unreliable: about 50 % of its probes fail; clients get other pools"}
    {"kind":"running","at":1798780405231,"since":1798780345230}
    {"kind":"running","at":1798780415699,"since":1798780345230}
  state-watch-ns1/history/configurations/118de209533d.gz: |-
    [["{{folder}}/watch/ns1.yaml",665],["{{folder}}/watch/gslb.yaml",1635],["{{folder}}/watch/ns1.yaml*revision",2026]]
    include: gslb.yaml
    listen: ["127.0.0.1:21367"]
    state_dir: ../state-watch-ns1
    revisions: on
    sources: { grace: 1h }
    health:
      stores: ["redis://127.0.0.1:21366"]
      namespace: watch
      vantage: fra
      name: ns1
      control: []
      local_dir: checks
      keys: keys/fleet.yaml
      signing_key: keys/server-fra-ns1.pem
    control: { listen: "127.0.0.1:21368", tokens: tokens.yaml }
    server: { udp_threads: 1, stop_delay: 0s, resolvers: ["127.0.0.1:21375"], check_name_servers: on }
    notify:
      - { command: /bin/true, services: [tax] }
      - { command: /proc/self/cwd/watch/only-tickets, services: [blog], failovers: ticket }
      - { url: "http://127.0.0.1:21370/alive", format: heartbeat }
    geo: { databases: [../test.mmdb] }
    sites: { fra: { country: DE }, iad: { country: US }, sin: { country: SG } }
    checks:
      heartbeat: { type: push, ttl: 1d }
      script: { type: command, command: [probe], interval: 2s, timeout: 1900ms, fall: 3, rise: 1, vantages: all }
      share: { type: command, command: [probe, share], interval: 2s, timeout: 1900ms, fall: 10, when_unreliable: avoid }
    services:
      tax: { policy: failover, ttl: 1s, checks: [script], pools: { iad: [], fra: [192.0.2.40] } }
      shaky: { policy: failover, ttl: 1s, checks: [share], pools: { fra: [192.0.2.50], iad: [198.51.100.50] } }
      excused: { policy: failover, ttl: 1s, checks: [share], pools: { fra: [192.0.2.50], iad: [198.51.100.50] } }
      blog: { policy: failover, ttl: 1s, checks: [heartbeat], pools: { sin: [203.0.113.60], iad: [198.51.100.60] } }
      idle: { policy: failover, ttl: 1s, checks: [heartbeat], pools: { iad: [198.51.100.60], sin: [203.0.113.60] } }
      mail: { policy: all, ttl: 1s, checks: [heartbeat], pools: { fra: [] } }
      app: { policy: failover, ttl: 1s, checks: [heartbeat], pools: { fra: [192.0.2.70], iad: [198.51.100.60] } }
      news: { policy: failover, ttl: 1s, pools: { fra: [192.0.2.80], iad: [198.51.100.80] } }
      wiki: { policy: all, ttl: 1s, pools: { fra: [192.0.2.85] } }
    zones:
      watch.example:
        records: watch.zone
        steer: { tax: tax, shaky: shaky, excused: excused, blog: blog, idle: idle, mail: mail, app: app, news: news, wiki: wiki }
        updates: [{ tsig: fra.key, site: fra, names: [mail], networks: [192.0.2.0/24] }]
    teams: { pay: { names: [pay.watch.example], networks: [192.0.2.0/24, 198.51.100.0/24], checks: [script] } }
    {"files":{"windrose.yaml":"geo: { databases: [../test.mmdb] }\nsites: { fra: { country: DE }, iad: { country: US }, sin: { country: SG } }\nchecks:\n  heartbeat: { type: push, ttl: 1d }\n  script: { type: command, command: [probe], interval: 2s, timeout: 1900ms, fall: 3, rise: 1, vantages: all }\n  share: { type: command, command: [probe, share], interval: 2s, timeout: 1900ms, fall: 10, when_unreliable: avoid }\nservices:\n  tax: { policy: failover, ttl: 1s, checks: [script], pools: { iad: [], fra: [192.0.2.40] } }\n  shaky: { policy: failover, ttl: 1s, checks: [share], pools: { fra: [192.0.2.50], iad: [198.51.100.50] } }\n  excused: { policy: failover, ttl: 1s, checks: [share], pools: { fra: [192.0.2.50], iad: [198.51.100.50] } }\n  blog: { policy: failover, ttl: 1s, checks: [heartbeat], pools: { sin: [203.0.113.60], iad: [198.51.100.60] } }\n  idle: { policy: failover, ttl: 1s, checks: [heartbeat], pools: { iad: [198.51.100.60], sin: [203.0.113.60] } }\n  mail: { policy: all, ttl: 1s, checks: [heartbeat], pools: { fra: [] } }\n  app: { policy: failover, ttl: 1s, checks: [heartbeat], pools: { fra: [192.0.2.70], iad: [198.51.100.60] } }\n  news: { policy: failover, ttl: 1s, pools: { fra: [192.0.2.80], iad: [198.51.100.80] } }\n  wiki: { policy: all, ttl: 1s, pools: { fra: [192.0.2.85] } }\nzones:\n  watch.example:\n    records: watch.zone\n    steer: { tax: tax, shaky: shaky, excused: excused, blog: blog, idle: idle, mail: mail, app: app, news: news, wiki: wiki }\n    updates: [{ tsig: fra.key, site: fra, names: [mail], networks: [192.0.2.0/24] }]\nteams: { pay: { names: [pay.watch.example], networks: [192.0.2.0/24, 198.51.100.0/24], checks: [script] } }\n","watch.zone":"$TTL 1h\n@ SOA ns1.elsewhere.example. hostmaster 1 1h 15m 1w 30s\n@ NS ns1.elsewhere.example.\n"},"teams":{"pay":{"files":{"team.yaml":"services: { pay: { policy: failover, ttl: 1s, checks: [script], pools: { fra: [192.0.2.30], iad: [198.51.100.30] } } }\nzones: { watch.example: { steer: { pay: pay } } }\n"},"previous":{}}}}
  state-watch-ns1/history/configurations/77972d929e70.gz: |
    [["{{folder}}/watch/ns1.yaml",665],["{{folder}}/watch/gslb.yaml",1635],["{{folder}}/watch/watch.zone",92]]
    include: gslb.yaml
    listen: ["127.0.0.1:21367"]
    state_dir: ../state-watch-ns1
    revisions: on
    sources: { grace: 1h }
    health:
      stores: ["redis://127.0.0.1:21366"]
      namespace: watch
      vantage: fra
      name: ns1
      control: []
      local_dir: checks
      keys: keys/fleet.yaml
      signing_key: keys/server-fra-ns1.pem
    control: { listen: "127.0.0.1:21368", tokens: tokens.yaml }
    server: { udp_threads: 1, stop_delay: 0s, resolvers: ["127.0.0.1:21375"], check_name_servers: on }
    notify:
      - { command: /bin/true, services: [tax] }
      - { command: /proc/self/cwd/watch/only-tickets, services: [blog], failovers: ticket }
      - { url: "http://127.0.0.1:21370/alive", format: heartbeat }
    geo: { databases: [../test.mmdb] }
    sites: { fra: { country: DE }, iad: { country: US }, sin: { country: SG } }
    checks:
      heartbeat: { type: push, ttl: 1d }
      script: { type: command, command: [probe], interval: 2s, timeout: 1900ms, fall: 3, rise: 1, vantages: all }
      share: { type: command, command: [probe, share], interval: 2s, timeout: 1900ms, fall: 10, when_unreliable: avoid }
    services:
      tax: { policy: failover, ttl: 1s, checks: [script], pools: { iad: [], fra: [192.0.2.40] } }
      shaky: { policy: failover, ttl: 1s, checks: [share], pools: { fra: [192.0.2.50], iad: [198.51.100.50] } }
      excused: { policy: failover, ttl: 1s, checks: [share], pools: { fra: [192.0.2.50], iad: [198.51.100.50] } }
      blog: { policy: failover, ttl: 1s, checks: [heartbeat], pools: { sin: [203.0.113.60], iad: [198.51.100.60] } }
      idle: { policy: failover, ttl: 1s, checks: [heartbeat], pools: { iad: [198.51.100.60], sin: [203.0.113.60] } }
      mail: { policy: all, ttl: 1s, checks: [heartbeat], pools: { fra: [] } }
      app: { policy: failover, ttl: 1s, checks: [heartbeat], pools: { fra: [192.0.2.70], iad: [198.51.100.60] } }
      news: { policy: failover, ttl: 1s, pools: { fra: [192.0.2.80], iad: [198.51.100.80] } }
      wiki: { policy: all, ttl: 1s, pools: { fra: [192.0.2.85] } }
    zones:
      watch.example:
        records: watch.zone
        steer: { tax: tax, shaky: shaky, excused: excused, blog: blog, idle: idle, mail: mail, app: app, news: news, wiki: wiki }
        updates: [{ tsig: fra.key, site: fra, names: [mail], networks: [192.0.2.0/24] }]
    teams: { pay: { names: [pay.watch.example], networks: [192.0.2.0/24, 198.51.100.0/24], checks: [script] } }
    $TTL 1h
    @ SOA ns1.elsewhere.example. hostmaster 1 1h 15m 1w 30s
    @ NS ns1.elsewhere.example.
  state-watch-ns1/history/first-verdicts/2027-01-01.jsonl: |
    {"kind":"transition","endpoint":"tax/iad/198.51.100.40","from":"unknown","to":"up","at":1798780347763,"reason":"exit code 0","sequence":1798780347763}
    {"kind":"transition","endpoint":"pay/iad/198.51.100.31","from":"unknown","to":"up","at":1798780351509,"reason":"exit code 0","sequence":1798780351509}
    {"kind":"transition","endpoint":"mail/fra/192.0.2.61","from":"unknown","to":"up","at":1798780351594,"reason":"pushed ok","sequence":1798780351594}
  state-watch-ns1/history/sources/2027-01-01.jsonl: |
    {"kind":"source","at":1798780347637,"service":"tax","site":"iad","source":"asg","by":"sre","added":["198.51.100.40"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798780351479,"service":"pay","site":"iad","source":"cluster","by":"pay-ci (team pay)","added":["198.51.100.31"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798780351523,"service":"news","site":"iad","source":"cluster","by":"sre","added":["198.51.100.81"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798780351569,"service":"mail","site":"fra","source":"update:fra","by":"update:fra","added":["192.0.2.61"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798780351648,"service":"mail","site":"fra","source":"update:fra","by":"update:fra","added":["192.0.2.62"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798780352301,"service":"app","site":"fra","source":"endpoint:192.0.2.71","by":"root","added":["192.0.2.71"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798780376228,"service":"tax","site":"iad","source":"asg","by":"sre","added":["198.51.100.99"],"removed":[["198.51.100.40",1,1798780347551]],"reweighted":[]}
  state-watch-ns1/incidents/1072e8ba833a8d6a55e4e8fa.json: '{"format":1,"server":"fra/ns1","savedAt":1798780415692,"incident":{"id":"sin-20270101T051256Z","site":"sin","reason":"flood","awaitsReason":false,"firstFailureAt":1798780376159,"downAt":1798780376177,"worseAt":1798780376177,"cachesExpireAt":1798780377177,"watchingSince":1798780344847,"services":[{"service":"blog","moved":[{"to":"iad","share":1}],"outages":[{"seenAt":1798780376177,"began":{"earliest":null,"latest":1798780376159},"reason":"flood","awaitsReason":false,"isPartial":false,"isDown":true,"reach":0,"ttlMs":1000,"leftAt":1798780376177}],"unserved":[],"periodsLeftOut":0,"weighted":{"by":"population","units":507191754,"moved":[{"to":"iad","share":1}]}},{"service":"idle","moved":[],"outages":[{"seenAt":1798780376177,"began":{"earliest":null,"latest":1798780376159},"reason":"flood","awaitsReason":false,"isPartial":false,"isDown":true,"reach":0,"ttlMs":1000,"isIdle":true,"leftAt":1798780376177}],"unserved":[],"periodsLeftOut":0,"weighted":{"by":"population","units":507191754,"moved":[]}}],"servers":[{"server":"fra/ns1","answersChangedAt":1798780376177}],"full":[],"isRemoved":false},"fleet":[],"seenFrom":[],"isClockWrong":false,"traffic":[{"service":"blog","answers":0,"moved":{"by":"population","units":507191754,"moved":[{"to":"iad","share":1}]}},{"service":"idle","answers":0,"moved":{"by":"population","units":507191754,"moved":[]}}],"actions":[],"pages":[{"at":1798780377359,"receiver":"/proc/self/cwd/watch/only-tickets","status":"down","text":"sin is down; fra is unreliable for shaky, and users of wiki reach no healthy site. New: site sin is down for blog: flood; 100 % of the clients (by population) of blog go to iad.","error":null}]}'
  state-watch-ns1/incidents/9a231bb224313eb784e1c954.json: '{"format":1,"server":"fra/ns1","savedAt":1798780415692,"incident":{"id":"fra-20270101T051255Z","site":"fra","reason":"about 50 % of its probes fail","awaitsReason":false,"firstFailureAt":1798780375285,"downAt":1798780375285,"worseAt":1798780375285,"cachesExpireAt":1798780376285,"watchingSince":1798780344847,"services":[{"service":"shaky","moved":[{"to":"iad","share":1}],"partialUntil":null,"outages":[{"seenAt":1798780375285,"began":{"earliest":null,"latest":1798780375285},"reason":"about 50 % of its probes fail","awaitsReason":false,"isPartial":true,"isDown":false,"reach":0,"ttlMs":1000,"leftAt":1798780375285,"isUnreliable":true}],"unserved":[],"periodsLeftOut":0,"weighted":{"by":"population","units":507191754,"moved":[{"to":"iad","share":1}]}}],"servers":[{"server":"fra/ns1","answersChangedAt":1798780375285}],"full":[],"isRemoved":false},"fleet":[],"seenFrom":[],"isClockWrong":false,"traffic":[{"service":"shaky","answers":0,"moved":{"by":"population","units":507191754,"moved":[{"to":"iad","share":1}]}}],"actions":[],"pages":[]}'
  state-watch-ns1/migrated.json: |
    57084064edb2ce941cc8a94878b25e9a8b1c244d17ffe43a39f1f394aaced51f
    {"format":1,"done":["redis://127.0.0.1:21366 watch"]}
  state-watch-ns1/notices.json: |
    6c5b81b35252bfda37b597322a791f0c6393b6413f717ce0644d706245b968cf
    {"format":1,"told":{"f3c0b84e/sin":{"status":"down","harms":"CTh8SuVG FHC7K6hH","tickets":[0],"update":0,"hasNewKeys":true,"services":1,"id":"sin-20270101T051256Z","at":1798780377360,"isOwn":true},"299be5aa/answers_failing:":{"status":"down","harms":"Q6R-zxr8","update":0,"hasNewKeys":true,"services":0,"id":"answers_failing-20270101T051335Z","at":1798780415416,"isOwn":true}}}
  state-watch-ns1/own-file: |
    {{folder}}/watch/ns1.yaml
  state-watch-ns1/own-settings.json: |
    {{checksum}}
    {"format":1,"files":{"windrose.yaml":"include: gslb.yaml\nlisten: [\"127.0.0.1:21367\"]\nstate_dir: ../state-watch-ns1\nrevisions: on\nsources: { grace: 1h }\nhealth:\n  stores: [\"redis://127.0.0.1:21366\"]\n  namespace: watch\n  vantage: fra\n  name: ns1\n  control: []\n  local_dir: checks\n  keys: keys/fleet.yaml\n  signing_key: keys/server-fra-ns1.pem\ncontrol: { listen: \"127.0.0.1:21368\", tokens: tokens.yaml }\nserver: { udp_threads: 1, stop_delay: 0s, resolvers: [\"127.0.0.1:21375\"], check_name_servers: on }\nnotify:\n  - { command: /bin/true, services: [tax] }\n  - { command: /proc/self/cwd/watch/only-tickets, services: [blog], failovers: ticket }\n  - { url: \"http://127.0.0.1:21370/alive\", format: heartbeat }\n","{{folder}}/watch/gslb.yaml":"geo: { databases: [../test.mmdb] }\nsites: { fra: { country: DE }, iad: { country: US }, sin: { country: SG } }\nchecks:\n  heartbeat: { type: push, ttl: 1d }\n  script: { type: command, command: [probe], interval: 2s, timeout: 1900ms, fall: 3, rise: 1, vantages: all }\n  share: { type: command, command: [probe, share], interval: 2s, timeout: 1900ms, fall: 10, when_unreliable: avoid }\nservices:\n  tax: { policy: failover, ttl: 1s, checks: [script], pools: { iad: [], fra: [192.0.2.40] } }\n  shaky: { policy: failover, ttl: 1s, checks: [share], pools: { fra: [192.0.2.50], iad: [198.51.100.50] } }\n  excused: { policy: failover, ttl: 1s, checks: [share], pools: { fra: [192.0.2.50], iad: [198.51.100.50] } }\n  blog: { policy: failover, ttl: 1s, checks: [heartbeat], pools: { sin: [203.0.113.60], iad: [198.51.100.60] } }\n  idle: { policy: failover, ttl: 1s, checks: [heartbeat], pools: { iad: [198.51.100.60], sin: [203.0.113.60] } }\n  mail: { policy: all, ttl: 1s, checks: [heartbeat], pools: { fra: [] } }\n  app: { policy: failover, ttl: 1s, checks: [heartbeat], pools: { fra: [192.0.2.70], iad: [198.51.100.60] } }\n  news: { policy: failover, ttl: 1s, pools: { fra: [192.0.2.80], iad: [198.51.100.80] } }\n  wiki: { policy: all, ttl: 1s, pools: { fra: [192.0.2.85] } }\nzones:\n  watch.example:\n    records: watch.zone\n    steer: { tax: tax, shaky: shaky, excused: excused, blog: blog, idle: idle, mail: mail, app: app, news: news, wiki: wiki }\n    updates: [{ tsig: fra.key, site: fra, names: [mail], networks: [192.0.2.0/24] }]\nteams: { pay: { names: [pay.watch.example], networks: [192.0.2.0/24, 198.51.100.0/24], checks: [script] } }\n","{{folder}}/watch/watch.zone":"$TTL 1h\n@ SOA ns1.elsewhere.example. hostmaster 1 1h 15m 1w 30s\n@ NS ns1.elsewhere.example.\n"},"generation":0,"hides":"22d35af750b5"}
  state-watch-ns1/revision.json: |
    afe7f21573b41b54e9c2916897b91875521ea9f330f31959aaa9f8550dd6c7f4
    {"format":1,"files":{"windrose.yaml":"geo: { databases: [../test.mmdb] }\nsites: { fra: { country: DE }, iad: { country: US }, sin: { country: SG } }\nchecks:\n  heartbeat: { type: push, ttl: 1d }\n  script: { type: command, command: [probe], interval: 2s, timeout: 1900ms, fall: 3, rise: 1, vantages: all }\n  share: { type: command, command: [probe, share], interval: 2s, timeout: 1900ms, fall: 10, when_unreliable: avoid }\nservices:\n  tax: { policy: failover, ttl: 1s, checks: [script], pools: { iad: [], fra: [192.0.2.40] } }\n  shaky: { policy: failover, ttl: 1s, checks: [share], pools: { fra: [192.0.2.50], iad: [198.51.100.50] } }\n  excused: { policy: failover, ttl: 1s, checks: [share], pools: { fra: [192.0.2.50], iad: [198.51.100.50] } }\n  blog: { policy: failover, ttl: 1s, checks: [heartbeat], pools: { sin: [203.0.113.60], iad: [198.51.100.60] } }\n  idle: { policy: failover, ttl: 1s, checks: [heartbeat], pools: { iad: [198.51.100.60], sin: [203.0.113.60] } }\n  mail: { policy: all, ttl: 1s, checks: [heartbeat], pools: { fra: [] } }\n  app: { policy: failover, ttl: 1s, checks: [heartbeat], pools: { fra: [192.0.2.70], iad: [198.51.100.60] } }\n  news: { policy: failover, ttl: 1s, pools: { fra: [192.0.2.80], iad: [198.51.100.80] } }\n  wiki: { policy: all, ttl: 1s, pools: { fra: [192.0.2.85] } }\nzones:\n  watch.example:\n    records: watch.zone\n    steer: { tax: tax, shaky: shaky, excused: excused, blog: blog, idle: idle, mail: mail, app: app, news: news, wiki: wiki }\n    updates: [{ tsig: fra.key, site: fra, names: [mail], networks: [192.0.2.0/24] }]\nteams: { pay: { names: [pay.watch.example], networks: [192.0.2.0/24, 198.51.100.0/24], checks: [script] } }\n","watch.zone":"$TTL 1h\n@ SOA ns1.elsewhere.example. hostmaster 1 1h 15m 1w 30s\n@ NS ns1.elsewhere.example.\n"},"teams":{"pay":{"files":{"team.yaml":"services: { pay: { policy: failover, ttl: 1s, checks: [script], pools: { fra: [192.0.2.30], iad: [198.51.100.30] } } }\nzones: { watch.example: { steer: { pay: pay } } }\n"},"previous":{}}}}
  state-watch-ns1/rollouts.json: |
    {{checksum}}
    {"format":1,"ledger":[{"plan":"Plan: no clients move between sites.\n+ pay.watch.example. is steered by pay\n~ check script, 2 targets: 2 passed\n+ services.pay: { policy: failover, ttl: 1s, checks: [script], pools: { fra: [192.0.2.30], iad: [198.51.100.30] } } added\n~ zones[\"watch.example\"].steer.pay is pay, was not set","origin":"vm:{{folder}}/pay/pay.yaml","reason":"first","kind":"apply","author":"root","team":"pay","previous":null,"heads":{},"ownContent":"147d1ba30d50a6a06aa41b30516fe63e54d6a7147a743b13cdfab19188ad8496","content":"5528f49de8f88b5283e9145a4639b12c2944ff2394f7127420e007ee424c7f3e","id":"2f493697b3","first":"fra/ns1","at":1798780350919,"parent":null,"knew":[],"forgot":0,"generation":1,"agreed":["fra/ns1"],"doneAt":1798780351406}]}
  state-watch-ns1/rollouts/5528f49de8f88b5283e9145a4639b12c2944ff2394f7127420e007ee424c7f3e.json.gz: '{"files":{"watch.zone":"$TTL 1h\n@ SOA ns1.elsewhere.example. hostmaster 1 1h 15m 1w 30s\n@ NS ns1.elsewhere.example.\n","windrose.yaml":"geo: { databases: [../test.mmdb] }\nsites: { fra: { country: DE }, iad: { country: US }, sin: { country: SG } }\nchecks:\n  heartbeat: { type: push, ttl: 1d }\n  script: { type: command, command: [probe], interval: 2s, timeout: 1900ms, fall: 3, rise: 1, vantages: all }\n  share: { type: command, command: [probe, share], interval: 2s, timeout: 1900ms, fall: 10, when_unreliable: avoid }\nservices:\n  tax: { policy: failover, ttl: 1s, checks: [script], pools: { iad: [], fra: [192.0.2.40] } }\n  shaky: { policy: failover, ttl: 1s, checks: [share], pools: { fra: [192.0.2.50], iad: [198.51.100.50] } }\n  excused: { policy: failover, ttl: 1s, checks: [share], pools: { fra: [192.0.2.50], iad: [198.51.100.50] } }\n  blog: { policy: failover, ttl: 1s, checks: [heartbeat], pools: { sin: [203.0.113.60], iad: [198.51.100.60] } }\n  idle: { policy: failover, ttl: 1s, checks: [heartbeat], pools: { iad: [198.51.100.60], sin: [203.0.113.60] } }\n  mail: { policy: all, ttl: 1s, checks: [heartbeat], pools: { fra: [] } }\n  app: { policy: failover, ttl: 1s, checks: [heartbeat], pools: { fra: [192.0.2.70], iad: [198.51.100.60] } }\n  news: { policy: failover, ttl: 1s, pools: { fra: [192.0.2.80], iad: [198.51.100.80] } }\n  wiki: { policy: all, ttl: 1s, pools: { fra: [192.0.2.85] } }\nzones:\n  watch.example:\n    records: watch.zone\n    steer: { tax: tax, shaky: shaky, excused: excused, blog: blog, idle: idle, mail: mail, app: app, news: news, wiki: wiki }\n    updates: [{ tsig: fra.key, site: fra, names: [mail], networks: [192.0.2.0/24] }]\nteams: { pay: { names: [pay.watch.example], networks: [192.0.2.0/24, 198.51.100.0/24], checks: [script] } }\n"},"teams":{"pay":{"files":{"team.yaml":"services: { pay: { policy: failover, ttl: 1s, checks: [script], pools: { fra: [192.0.2.30], iad: [198.51.100.30] } } }\nzones: { watch.example: { steer: { pay: pay } } }\n"},"previous":{}}}}'
  state-watch-ns1/sources.jsonl: |
    {"savedAt":1798780347793,"silentMs":21,"horizon":{"marks":{},"latest":{"fra/ns1":1798780347551}}}
    {"service":"tax","site":"iad","source":"asg","endpoints":[{"address":"198.51.100.40"}],"since":[1798780347551],"at":1798780347551,"writtenAt":1798780347549,"server":"fra/ns1","author":"sre","forcedAt":1798780347551,"own":{"seenAt":1798780347552}}
    {"service":"pay","site":"iad","source":"cluster","endpoints":[{"address":"198.51.100.31"}],"since":[1798780351476],"at":1798780351476,"writtenAt":1798780351472,"server":"fra/ns1","author":"pay-ci (team pay)","isWhole":true,"own":{"seenAt":1798780351477}}
    {"service":"*:pay","site":"iad","source":"cluster","endpoints":[],"at":1798780351477,"writtenAt":1798780351472,"server":"fra/ns1","author":"pay-ci (team pay)","staleAt":1798780352472,"own":{"seenAt":1798780351477}}
    {"service":"news","site":"iad","source":"cluster","endpoints":[{"address":"198.51.100.81"}],"since":[1798780351521],"at":1798780351521,"writtenAt":1798780351521,"server":"fra/ns1","author":"sre","isWhole":true,"own":{"seenAt":1798780351522}}
    {"service":"*","site":"iad","source":"cluster","endpoints":[],"at":1798780351521,"writtenAt":1798780351521,"server":"fra/ns1","author":"sre","staleAt":1824700351521,"own":{"seenAt":1798780351522}}
    {"service":"mail","site":"fra","source":"update:fra","endpoints":[{"address":"192.0.2.61","ttl":60,"names":["mail.watch.example"]}],"since":[1798780351562],"at":1798780351562,"writtenAt":1798780351562,"server":"fra/ns1","author":"update:fra","edits":{"at":{"192.0.2.61":1798780351562},"others":[0,0]},"own":{"seenAt":1798780351563}}
    {"service":"mail","site":"fra","source":"update:fra","endpoints":[{"address":"192.0.2.62","ttl":60,"names":["mail.watch.example"]}],"since":[1798780351639],"at":1798780351639,"writtenAt":1798780351636,"server":"fra/ns1","author":"update:fra","edits":{"at":{"192.0.2.61":1798780351639,"192.0.2.62":1798780351639},"others":[0,0],"replaced":["192.0.2.61"]},"own":{"seenAt":1798780351640,"held":[{"address":"192.0.2.61","until":1798783951640,"why":"replaced"}]}}
    {"service":"app","site":"fra","source":"endpoint:192.0.2.71","endpoints":[{"address":"192.0.2.71"}],"since":[1798780352295],"at":1798780352295,"writtenAt":1798780352295,"server":"fra/ns1","author":"root","own":{"seenAt":1798780352296}}
    {"savedAt":1798780358292,"silentMs":5}
    {"savedAt":1798780368294,"silentMs":1}
    {"service":"tax","site":"iad","source":"asg","endpoints":[{"address":"198.51.100.99"}],"since":[1798780376222],"at":1798780376222,"writtenAt":1798780376222,"server":"fra/ns1","author":"sre","forcedAt":1798780376222,"own":{"seenAt":1798780376223}}
    {"savedAt":1798780378351,"silentMs":0}
    {"savedAt":1798780388365,"silentMs":0}
    {"savedAt":1798780398369,"silentMs":1}
    {"savedAt":1798780408370,"silentMs":0}
  state-watch-ns1/state.json: |
    431d821cceb8494d2ad0c61f2de0d27811b516ec8c4c62120a7fca2fe5f101ec
    {"format":1,"verdicts":{"":{"tax/fra/192.0.2.40":[1,69604,0,604800000,0,0],"shaky/fra/192.0.2.50":[1,69604,0,604800000,0,0],"shaky/iad/198.51.100.50":[1,69604,0,604800000,0,0],"excused/fra/192.0.2.50":[1,69604,0,604800000,0,0],"excused/iad/198.51.100.50":[1,69604,0,604800000,0,0],"blog/sin/203.0.113.60":[2,39542,1,39542,0,0],"blog/iad/198.51.100.60":[1,69604,0,604800000,0,0],"idle/iad/198.51.100.60":[1,69604,0,604800000,0,0],"idle/sin/203.0.113.60":[2,39542,1,39542,0,0],"app/fra/192.0.2.70":[1,69475,0,604800000,0,0],"app/iad/198.51.100.60":[1,69604,0,604800000,0,0],"news/fra/192.0.2.80":[1,70708,0,604800000,0,0],"news/iad/198.51.100.80":[1,70708,0,604800000,0,0],"wiki/fra/192.0.2.85":[1,70708,0,604800000,0,0],"pay/fra/192.0.2.30":[1,64509,0,604800000,0,0],"pay/iad/198.51.100.30":[1,64375,0,604800000,0,0],"pay/iad/198.51.100.31":[1,64193,0,604800000,0,0],"news/iad/198.51.100.81":[1,64193,0,604800000,0,0],"mail/fra/192.0.2.61":[1,64107,0,604800000,0,0],"mail/fra/192.0.2.62":[0,604800000,0,604800000,0,0],"app/fra/192.0.2.71":[0,604800000,0,604800000,0,0],"tax/iad/198.51.100.99":[0,604800000,0,604800000,0,0,1]}},"newcomers":{},"pools":{"blog/sin":{"ipv4":[2,39542,1,39542,0,0]},"idle/sin":{"ipv4":[2,39542,1,39542,0,0]}},"unreliable":{"pools":{"shaky/fra ipv4":{"memory":[2,40430,1,40430,0,0],"reaction":"avoided","percent":51}},"excused":{"excused/fra/192.0.2.50":113996}},"absent":["tax/iad/198.51.100.99"],"overrides":{"made":[{"id":"c19d2c1f0a","target":{"kind":"team","team":"pay","site":"fra"},"action":"drain","reason":"all pools","author":"pay-ci (team pay)","createdAt":1798780351672},{"id":"9644301595","target":{"kind":"pool","service":"wiki","site":"fra"},"action":"down","outage":["wiki"],"reason":"move","author":"root","createdAt":1798780351965,"expiresAt":1801372351965},{"id":"9644301596","target":{"kind":"pool","service":"app","site":"fra"},"action":"drain","reason":"release","author":"sre","createdAt":1798780352336,"expiresAt":1798866752336,"deploy":{"sick":["app/fra/192.0.2.71"]}},{"id":"c19d2c1f0b","target":{"kind":"pool","service":"excused","site":"fra"},"action":"drain","reason":"repair","author":"root","createdAt":1798780352567},{"id":"9644301597","target":{"kind":"pool","service":"tax","site":"iad"},"action":"up","reason":"forgotten","author":"root","createdAt":1798780376003,"expiresAt":1801372376003}],"cleared":[]},"challenges":{"made":[],"cleared":[]},"revoked":{"made":[],"cleared":[]},"resolved":{"made":[],"cleared":[]},"pushes":{"34ba3bd678f7285c843a054e670d96c3":["ok","",69475,1798780346226,"fra/ns1"],"3e3eb96ff777e3567907a83c84323c30":["critical","flood",39543,1798780376158,"fra/ns1"],"863cbb4eb227bf57f36eb617eaf9f689":["ok","",69604,1798780346096,"fra/ns1"],"3bfc253857ee758da882f9a8b4ad7e02":["ok","",64107,1798780351593,"fra/ns1"]},"shares":{"sites":{},"sought":0},"prober":{"seenUp":["198.51.100.50","192.0.2.50","192.0.2.40","198.51.100.40","192.0.2.30","198.51.100.30","198.51.100.31"],"control":[],"list":"66385684d6db7b8b","words":"VRQ=","scores":{"f8f86a404cbb91afe186ca57fda12484":{"points":350,"isUnreliable":true,"probes":15.243233457148348,"failures":7.6986027561355295,"percent":51}}},"exchange":{"start":1798780338144.47,"incarnation":1798780338144,"entries":{}}}
  state-watch-ns1/token: |
    DVVrIlQhtAOqs-oT_ymiGNVWVW_GynV7wwfQOBa0cTc
  state-watch-ns1/tracked-incidents.json: |
    ba5a68c6b6e1fb566abfe85f4209c6dcaaf6a580649839cc3aa483dcba21d3a5
    {"format":1,"ids":["sin-20270101T051256Z","fra-20270101T051255Z"]}
  state/access.json: |
    {{checksum}}
    {"format":1,"tokens":{"file":"{{folder}}/keys/tokens.yaml","names":{"8d691d88f8b5e36004e4bd9841eba36d31ac92320071611f15a6752ec7722afc":"grafana","2d0a8dae4fca4b9d281495f17ab3eb981c7f061ea73debfc57ea638608d7cdac":"alice","cd1df2db09da5d3f96a5779e19b57564da5ad949ed43d0505dcf6748961cb4f6":"batch"},"revocations":{}},"signOuts":{}}
  state/alarm.json: |
    0b0bb7e235cd8bca24e48ba3e57e5d0a051b4bfbf5ee042897e49fb81837dc2c
    {"format":1,"served":{"ipv4 ":["web","law","probed","cdn","worker"],"ipv6 ":["web"]},"timers":{}}
  state/aliases.json: |
    39c081f36170e9cd298005581e0ef358d2e28e8711a0340761cff4f5b6fdca5f
    {"format":1,"aliases":[]}
  state/history/2027-01-01.jsonl: |
    {"kind":"running","at":1798780047398,"since":1798780047398}
    {"kind":"configuration","at":1798780047398,"server":"fra/ns1","by":"start","revision":"6066c537a6d0","changes":[],"error":null}
    {"kind":"served","at":1798780047398,"revision":"6066c537a6d0"}
    {"kind":"transition","endpoint":"probed/iad/127.0.0.1","from":"unknown","to":"up","at":1798780048730,"reason":"status 200","sequence":1798780048730}
    {"kind":"shares","at":1798780057399,"shares":[]}
    {"kind":"problem","at":1798780057399,"action":"began","problem":"alias_failing","level":"warn","subject":"edge.cdn.example","message":"alias edge.cdn.example not resolved, answering without it: the resolver cannot be reached"}
    {"kind":"transition","endpoint":"worker/iad/198.51.100.70","from":"unknown","to":"up","at":1798780062107,"reason":"pushed ok","sequence":1798780062107}
    {"kind":"transition","endpoint":"worker/fra/192.0.2.70","from":"unknown","to":"up","at":1798780062212,"reason":"pushed ok","sequence":1798780062212}
    {"kind":"transition","endpoint":"worker/fra/192.0.2.70","from":"up","to":"down","at":1798780062430,"reason":"disk","sequence":1798780062430}
    {"kind":"override","at":1798780064998,"override":{"id":"753040d9db","target":{"kind":"endpoint","service":"web","site":"fra","endpoint":"192.0.2.12"},"action":"drain","reason":"kernel","author":"alice","createdAt":1798780064998}}
    {"kind":"transition","endpoint":"web/sin/203.0.113.10","from":"up","to":"down","at":1798780067624,"reason":"forced down by bob: flood","sequence":1798780067624}
    {"kind":"override","at":1798780067547,"override":{"id":"1a7fedd956","target":{"kind":"pool","service":"web","site":"sin"},"action":"down","reason":"flood","author":"bob","createdAt":1798780067547,"expiresAt":1801372067547}}
    {"kind":"override","at":1798780069059,"override":{"id":"1a7fedd957","target":{"kind":"site","site":"iad"},"action":"drain","reason":"planned","author":"alice","createdAt":1798780069059,"startsAt":7195046400000,"expiresAt":7195060800000}}
    {"kind":"override","at":1798780069909,"override":{"id":"753040d9dc","target":{"kind":"site","site":"fra"},"action":"drain","reason":"cleared","author":"alice","createdAt":1798780069909}}
    {"kind":"clearing","at":1798780070050,"clearing":{"id":"753040d9dc","by":"bob","at":1798780070050}}
    {"kind":"running","at":1798780071341,"since":1798780047398}
  state/history/configurations/6066c537a6d0.gz: |
    [["{{folder}}/windrose.yaml",1671],["{{folder}}/keys/dnssec/Kgslb.example.+013+04215.key",260],["{{folder}}/gslb.zone",88]]
    listen: ["127.0.0.1:21367"]
    state_dir: state
    geo:
      databases: [test.mmdb]
      networks: [{ prefix: 10.20.0.0/16, sites: [iad], comment: office }]
    sites:
      fra: { title: Frankfurt, at: [50.11, 8.68], country: DE, capacity: 400000 }
      iad: { at: [38.95, -77.45], country: US, capacity: 400000 }
      sin: { country: SG }
    checks:
      app: { type: http, port: 21370, interval: 4s, timeout: 3500ms, down_after: 20s, keep_connection: 10m }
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
      copy.example: { records: { primaries: ["127.0.0.1:21371"], tsig: tsig.key } }
    health:
      stores: ["redis://127.0.0.1:21366"]
      vantage: fra
      name: ns1
      control: []
      keys: keys/fleet.yaml
      signing_key: keys/server-fra-ns1.pem
    control: { listen: "127.0.0.1:21368", tokens: keys/tokens.yaml }
    server: { udp_threads: 1, stop_delay: 0s, resolvers: ["127.0.0.1:21375"] }
    ; This is a key-signing key, keyid 4215, for gslb.example.
    ; Created: 20270101050709
    ; Publish: 20261231050709
    ; Activate: 20261231050709
    gslb.example. IN DNSKEY 257 3 13 XWdxZTqeGa+EgYXRqYzzWg7vuFR9V28T/yjuheAU9kUURpFx5LI6hf1jThMpGde4J3m3KEVaZvhlcz/NYpQmWQ==
    $TTL 1h
    @ SOA ns1 hostmaster 1 1h 15m 1w 30s
    @ NS ns1
    ns1 A 127.0.0.1
    note TXT "static"
  state/incidents/cfd0d6df4027a7f3ba69944e.json: '{"format":1,"server":"fra/ns1","savedAt":1798780071306,"incident":{"id":"fra-20270101T050742Z","site":"fra","reason":"disk","awaitsReason":false,"firstFailureAt":1798780062383,"downAt":1798780062479,"worseAt":1798780062479,"cachesExpireAt":1798780092479,"watchingSince":1798780046881,"services":[{"service":"worker","moved":[{"to":"iad","share":1}],"outages":[{"seenAt":1798780062479,"began":{"earliest":null,"latest":1798780062383},"reason":"disk","awaitsReason":false,"isPartial":false,"isDown":true,"reach":0,"ttlMs":30000,"leftAt":1798780062479}],"unserved":[],"periodsLeftOut":0,"weighted":{"by":"population","units":507191754,"moved":[{"to":"iad","share":1}]}}],"servers":[{"server":"fra/ns1","answersChangedAt":1798780062479}],"full":[],"isRemoved":false},"fleet":[],"seenFrom":[],"isClockWrong":false,"traffic":[{"service":"worker","answers":0,"moved":{"by":"population","units":507191754,"moved":[{"to":"iad","share":1}]}}],"actions":[{"at":1798780069059,"by":"alice","text":"drain of site:iad made: planned"},{"at":1798780069909,"by":"alice","text":"drain of site:fra made: cleared"},{"at":1798780070050,"by":"bob","text":"drain of site:fra cleared: cleared"}],"pages":[]}'
  state/migrated.json: |
    b8e5585c500d75121b6a7b7d5b9a34f0425ca2eb374df0ee8038f52ad34953c4
    {"format":1,"done":["redis://127.0.0.1:21366 default"]}
  state/overridden.json: |
    e7ce805854b68f304165eeb1b3a9c1741e7ce6c7493513bf99ef282d3f89cb7b
    {"format":1,"configured":["web/fra/192.0.2.12"]}
  state/own-file: |
    {{folder}}/windrose.yaml
  state/state.json: |
    7e3a6aeeaf52144c5376b83dea94ef66774a7051a17797c4a1ac97d1eebbbcb3
    {"format":1,"verdicts":{"":{"web/fra/192.0.2.10":[1,24372,0,604800000,0,0],"web/fra/192.0.2.11":[1,24372,0,604800000,0,0],"web/fra/192.0.2.12":[1,24372,0,604800000,0,0],"web/iad/198.51.100.10":[1,24372,0,604800000,0,0],"web/iad/2001:db8::10":[1,24372,0,604800000,0,0],"web/sin/203.0.113.10":[1,24372,0,604800000,0,0],"law/fra/192.0.2.20":[1,24372,0,604800000,0,0],"law/iad/198.51.100.20":[1,24372,0,604800000,0,0],"law/sin/203.0.113.20":[1,24372,0,604800000,0,0],"worker/fra/192.0.2.70":[2,8978,1,8978,0,0],"worker/iad/198.51.100.70":[1,9255,0,604800000,0,0],"probed/iad/127.0.0.1":[1,22679,0,604800000,0,0],"cdn/iad/edge.cdn.example.":[1,24372,0,604800000,0,0],"cdn/iad/198.51.100.80":[1,24372,0,604800000,0,0]}},"newcomers":{},"pools":{"worker/fra":{"ipv4":[2,8978,1,8978,0,0]}},"unreliable":{"pools":{},"excused":{}},"absent":[],"overrides":{"made":[{"id":"753040d9db","target":{"kind":"endpoint","service":"web","site":"fra","endpoint":"192.0.2.12"},"action":"drain","reason":"kernel","author":"alice","createdAt":1798780064998},{"id":"1a7fedd956","target":{"kind":"pool","service":"web","site":"sin"},"action":"down","reason":"flood","author":"bob","createdAt":1798780067547,"expiresAt":1801372067547},{"id":"753040d9dc","target":{"kind":"site","site":"fra"},"action":"drain","reason":"cleared","author":"alice","createdAt":1798780069909}],"cleared":[{"id":"753040d9dc","by":"bob","at":1798780070050}],"planned":[{"id":"1a7fedd957","target":{"kind":"site","site":"iad"},"action":"drain","reason":"planned","author":"alice","createdAt":1798780069059,"startsAt":7195046400000,"expiresAt":7195060800000}]},"challenges":{"made":[{"id":"8ae7b6628c","name":"_acme-challenge.www.gslb.example.","value":"frozen-frozen-frozen-frozen-frozen-frozen-0","author":"certbot","createdAt":1798780070258,"expiresAt":1799384870258}],"cleared":[]},"revoked":{"made":[],"cleared":[]},"resolved":{"made":[],"cleared":[]},"pushes":{"1d91953b8aaf19d101fd6d00104f140a":["ok","",9300,1798780062061,"fra/ns1"],"34ba3bd678f7285c843a054e670d96c3":["critical","disk",8979,1798780062382,"fra/ns1"]},"shares":{"sites":{"fra":{"isUp":true,"mean":{"fixed":0,"own":0,"taken":0,"gone":0,"keeps":1,"takes":1},"reported":{"ageMs":0,"sent":0,"sentLong":0,"countedMs":0,"problem":"no load reported yet"},"most":320000,"keeps":1,"takes":1},"iad":{"isUp":true,"mean":{"fixed":0,"own":0,"taken":0,"gone":0,"keeps":1,"takes":1},"reported":{"ageMs":0,"sent":0,"sentLong":0,"countedMs":0,"problem":"no load reported yet"},"most":320000,"keeps":1,"takes":1},"sin":{"isUp":true,"mean":{"fixed":0,"own":0,"taken":0,"gone":0,"keeps":1,"takes":1},"reported":{"ageMs":0,"sent":0,"sentLong":0,"countedMs":0,"problem":"no load reported yet"},"most":null,"keeps":1,"takes":1}},"sought":0},"prober":{"seenUp":["127.0.0.1"],"control":[],"list":"56061c5dab2ffef7","words":"AQ=="},"exchange":{"start":1798780040323.747,"incarnation":1798780040323,"entries":{"agent:sin/probe-1":"{\"format\":1,\"life\":1798780055877,\"beat\":7,\"start\":1798780055877.372,\"parts\":{\"detail\":1},\"body\":{\"left\":true}}\n+/Muy5MCGUoiD79gP0hbapF4AzhTmlIyut2/4hMzemJ+ojrLms1MTblTNi0L+l5wXRkLn46WAIEWJP4tsYwxAQ=="}}}
  state/token: |
    cbY-MadO25oDSawBcf4pdxZzVtnVHVUrkRXv2qWCEyA
  state/tracked-incidents.json: |
    672b7a485b1acf16ec0fc35b0c3ff77cbc862b0dcbb5947c5c58deb43cd9a895
    {"format":1,"ids":["fra-20270101T050742Z"]}
  state/traffic.json: |
    27bf246fde95e8c8b9c4f06bed45fc159c1e17e9f61b1fd582fb358c155c4831
    {"format":1,"at":1798780071341,"firstAt":1798780065847,"ledger":{"hour":{"series":[[1798780020000,{"queries":[["",1]]}]],"lists":[[1798779900000,{"queries":[["",1]],"zones":[["copy.example.",1]],"types":[["TXT",1]],"rcodes":[["NOERROR",1]],"names":[["note.copy.example.",1]],"countries":[["",1]],"resolversWithoutSubnet":[["127.0.0.1",1]]}]]},"day":{"series":[[1798779600000,{"queries":[["",1]]}]],"lists":[[1798779600000,{"queries":[["",1]],"zones":[["copy.example.",1]],"types":[["TXT",1]],"rcodes":[["NOERROR",1]],"names":[["note.copy.example.",1]],"countries":[["",1]],"resolversWithoutSubnet":[["127.0.0.1",1]]}]]},"week":{"series":[[1798779600000,{"queries":[["",1]]}]],"lists":[[1798761600000,{"queries":[["",1]],"zones":[["copy.example.",1]],"types":[["TXT",1]],"rcodes":[["NOERROR",1]],"names":[["note.copy.example.",1]],"countries":[["",1]],"resolversWithoutSubnet":[["127.0.0.1",1]]}]]}},"classes":[],"others":[]}
  state/zones/copy.example.zone: |
    copy.example. 3600 IN SOA ns1.copy.example. hostmaster.copy.example. 1798780035 3600 900 604800 30
    copy.example. 3600 IN NS ns1.copy.example.
    ns1.copy.example. 3600 IN A 127.0.0.1
    note.copy.example. 3600 IN TXT "static"
  watch/keys/fleet.yaml: |
    # Public keys of the fleet, made by "windrose keys fleet"
    servers:
      fra/ns1: ["wMfczjjnQ8LpMJEoCO+dISUUM+coh1XO4IWZngsA+pY="]
      iad/ns2: ["/9xwGs/dZEtsLZTT/oNwmmi6DEfjvqABbSg+h2GzNXc="]
  watch/keys/server-fra-ns1.pem: |
    -----BEGIN PRIVATE KEY-----
    MC4CAQAwBQYDK2VwBCIEIONvdCtU//BA4UJt5NrwGRfZOX6g3TJS/l3RO/pVRTL8
    -----END PRIVATE KEY-----
  watch/keys/server-iad-ns2.pem: |
    -----BEGIN PRIVATE KEY-----
    MC4CAQAwBQYDK2VwBCIEIC9rHZDGnQhbpNJJeLhhGC92FJmwG6P8x8ZlvL+sTpkn
    -----END PRIVATE KEY-----
  watch/tokens.yaml: |
    # Tokens of the control API, by their hashes. Made by "windrose keys token"
    pay-ci:
      role: administer
      team: pay
      sha256: 2e177297591aff954ded10da9362a34b4b292f0100dd8cfda102487fd40df897
    sre:
      role: administer
      sha256: df42c8e6e0bbd26aa289662dbb3c6c961481252dca6d1714b01e00e6057875a5
store:
  - - SET
    - windrose:{default}:agent:sin/probe-1
    - |-
      {"format":1,"life":1798780055877,"beat":7,"start":1798780055877.372,"parts":{"detail":1},"body":{"left":true}}
      +/Muy5MCGUoiD79gP0hbapF4AzhTmlIyut2/4hMzemJ+ojrLms1MTblTNi0L+l5wXRkLn46WAIEWJP4tsYwxAQ==
  - - SET
    - windrose:{default}:agent:sin/probe-1:detail
    - |-
      {"format":1,"life":1798780055877,"part":1,"body":{"fe2a850f72abac86":{"reasons":[["status 200",1,[0],false]],"latency":[5.4,0,0],"loads":[]}}}
      S5Th4To0SgXiwr1D1VqFvtPyIENI7ke19XCmxnjUxmuXetJcG/ZgWThHIgEU23VhkeJ0O2zEtOUA5rDLHQIsCw==
  - - SET
    - windrose:{default}:server:fra/ns1
    - |-
      {"format":1,"life":1798780040323,"beat":20,"start":1798780040323.747,"parts":{"overrides":6,"challenges":2,"pushes":4,"checks":1,"page":1,"detail":2},"more":{"revoked":1,"resolved":1,"listsa":1,"listsb":1,"listsc":1,"listsd":1,"listse":1,"listsf":1,"receivers":1,"firing":1,"readings":1,"incidents":2},"body":{"cut":false,"words":{"fe2a850f72abac86":"AQ=="},"version":"0.5.0","commit":"937e92057c69","time":1798780070000,"revision":"6066c537a6d0","bareRevision":"63ac54d56b2d","digest":"69098055697b","digestAt":1798780070100,"sources":"","lived":23219,"queries":{"answered":0,"lost":0},"load":{"fra":{"fixed":0,"own":0,"taken":0,"gone":0},"iad":{"fixed":0,"own":0,"taken":0,"gone":0},"sin":{"fixed":0,"own":0,"taken":0,"gone":0}},"shares":{"sites":{"fra":{"isUp":true,"mean":{"fixed":0,"own":0,"taken":0,"gone":0,"keeps":1,"takes":1},"reported":{"ageMs":0,"sent":0,"sentLong":0,"countedMs":0,"problem":"no load reported yet"},"most":320000,"keeps":1,"takes":1},"iad":{"isUp":true,"mean":{"fixed":0,"own":0,"taken":0,"gone":0,"keeps":1,"takes":1},"reported":{"ageMs":0,"sent":0,"sentLong":0,"countedMs":0,"problem":"no load reported yet"},"most":320000,"keeps":1,"takes":1},"sin":{"isUp":true,"mean":{"fixed":0,"own":0,"taken":0,"gone":0,"keeps":1,"takes":1},"reported":{"ageMs":0,"sent":0,"sentLong":0,"countedMs":0,"problem":"no load reported yet"},"most":null,"keeps":1,"takes":1}},"sought":0},"uptime":29800,"steady":23219,"places":["fra","sin"]}}
      nBPrgrn7FALyu0lVPqgReAJJXWRuqJ74E3XBuWP1941p6uiiAbuOEXcFo+nKXk3tOE1naChcoL2dudp/oHe3Bg==
  - - SET
    - windrose:{default}:server:fra/ns1:challenges
    - |-
      {"format":1,"life":1798780040323,"part":2,"body":{"made":[{"id":"8ae7b6628c","name":"_acme-challenge.www.gslb.example.","value":"frozen-frozen-frozen-frozen-frozen-frozen-0","author":"certbot","createdAt":1798780070258,"expiresAt":1799384870258}],"cleared":[],"ends":{"start":1798780040323.747,"at":{"8ae7b6628c":604829935}}}}
      2dZsgMYJRPIcdrikgPxhglHJ2yqFD2z8TUQRRqClV8UtqDILbjfDqZ37n3ku/TlmSa+Oh/sOtkjAKXDsoYeQCw==
  - - SET
    - windrose:{default}:server:fra/ns1:checks
    - |-
      {"format":1,"life":1798780040323,"part":1,"body":{"list":"fe2a850f72abac86","targets":[{"pool":"oo8cys","site":"iad","id":"0f56b33a1a17213443609b2a9af6c074","address":"127.0.0.1","family":"ipv4","check":{"type":"http","name":"app","intervalMs":4000,"timeoutMs":3500,"rise":5,"fall":6,"jitter":0.1,"downAfterMs":20000,"keepConnectionMs":600000,"port":21370,"method":"GET","path":"/","headers":{},"expectStatus":[[200,299]],"bodyLimit":65536,"ownTiming":{"fall":3}}},{"site":"iad","id":"1d91953b8aaf19d101fd6d00104f140a","address":"198.51.100.70","family":"ipv4","check":{"type":"push","name":"heartbeat","intervalMs":0,"timeoutMs":0,"rise":1,"fall":1,"jitter":0,"ttlMs":86400000}},{"site":"fra","id":"34ba3bd678f7285c843a054e670d96c3","address":"192.0.2.70","family":"ipv4","check":{"type":"push","name":"heartbeat","intervalMs":0,"timeoutMs":0,"rise":1,"fall":1,"jitter":0,"ttlMs":86400000}}]}}
      b48bKi4gvLMNw/jJDKdQ6lVSND21h5sthnozKvuyAAACi4S3JH5ttsao3KjZc1VJN0XhO5WGcb3I8kcoR6ugDA==
  - - SET
    - windrose:{default}:server:fra/ns1:detail
    - |-
      {"format":1,"life":1798780040323,"part":2,"body":{"fe2a850f72abac86":{"reasons":[["status 200",1,[0],false]],"latency":[122,0,0],"loads":[]}}}
      3oJ7nAKz2SMyUcm4rdKoRlAlIrl2J6gQz7uLfXRdjP6icqymevcc/Jil6QXTEmi29djWHOjIFniF35bPzT5MBA==
  - - SET
    - windrose:{default}:server:fra/ns1:firing
    - |-
      {"format":1,"life":1798780040323,"part":1,"body":[]}
      Sn468DcRA6A71bcpsPvYzIY7c8TjsizTf/NESMr2VyEYOjydsF2/Ds4giGV+4PNz9CuvblvacjPl3lMQLOj6Dg==
  - - SET
    - windrose:{default}:server:fra/ns1:incidents
    - |-
      {"format":1,"life":1798780040323,"part":2,"body":{"has":"ed13vw-Y","horizon":0,"open":["fra-20270101T050742Z"],"offered":[]}}
      PC+pppBVENexlIpK3D2qIR2g2qQQfMsXdxbeKMhMMFwAuhzI8KeB3FmBd6+DXdac0iGRiOFX4KWUNdq3HaZnDA==
  - - SET
    - windrose:{default}:server:fra/ns1:listsa
    - |-
      {"format":1,"life":1798780040323,"part":1,"body":[]}
      enxLPh9WKaoVGBKVioUTawaPQNP6Z4z03nTHk1lSqFXBhpow+aS1r1evwBj1YJc73Yb6+sjM1voe9vfiMPspDw==
  - - SET
    - windrose:{default}:server:fra/ns1:listsb
    - |-
      {"format":1,"life":1798780040323,"part":1,"body":[]}
      aDxc+XPIu37LND1VPqpCuDePiFBCZqlRULmsfZZxrgYMyog893Sp9V0HJTnVe+SAuzB7/eb/jZrruDasYBu0Dw==
  - - SET
    - windrose:{default}:server:fra/ns1:listsc
    - |-
      {"format":1,"life":1798780040323,"part":1,"body":[]}
      QIILKO8GRn0CXY4V9ERuJYhZ8zJDNB9MUBWdlwakQS075LYmmI5BSPuRy8D8f7eYiPXnXh4vZ3Qsmn9Okq57Ag==
  - - SET
    - windrose:{default}:server:fra/ns1:listsd
    - |-
      {"format":1,"life":1798780040323,"part":1,"body":[]}
      Oi5DBng0ILvv7NjHLZCejXhQ9YaU9T76QtOVQ2qUB1ZNhIkFpzOxkoJVwYZWXD+TQY6v9Ap6B+VoGLihUlAlCw==
  - - SET
    - windrose:{default}:server:fra/ns1:listse
    - |-
      {"format":1,"life":1798780040323,"part":1,"body":[]}
      LfyitY/cLS0QfUjIeUlS7eRUlr/4c3Y16ALkELvOM5/bXXZG1clE4OcIrnE3Md8Z042eJCartgtgcEWBDmLHDg==
  - - SET
    - windrose:{default}:server:fra/ns1:listsf
    - |-
      {"format":1,"life":1798780040323,"part":1,"body":[]}
      S1kRIePk/MeOARneohXgNdXNWDykTLzTrqcvMxPqj/pSrj1ixXAh6TNeN029dAWhO36HjqJb4Q31jlrZZXXlCw==
  - - SET
    - windrose:{default}:server:fra/ns1:overrides
    - |-
      {"format":1,"life":1798780040323,"part":6,"body":{"made":[{"id":"753040d9db","target":{"kind":"endpoint","service":"web","site":"fra","endpoint":"192.0.2.12"},"action":"drain","reason":"kernel","author":"alice","createdAt":1798780064998},{"id":"1a7fedd956","target":{"kind":"pool","service":"web","site":"sin"},"action":"down","reason":"flood","author":"bob","createdAt":1798780067547,"expiresAt":1801372067547},{"id":"753040d9dc","target":{"kind":"site","site":"fra"},"action":"drain","reason":"cleared","author":"alice","createdAt":1798780069909}],"cleared":[{"id":"753040d9dc","by":"bob","at":1798780070050}],"planned":[{"id":"1a7fedd957","target":{"kind":"site","site":"iad"},"action":"drain","reason":"planned","author":"alice","createdAt":1798780069059,"startsAt":7195046400000,"expiresAt":7195060800000}],"ends":{"start":1798780040323.747,"at":{"1a7fedd956":2592027224}}}}
      9/WQ2vhXQuPceICTk9X75sU9NYZCWCFD+JeU1ZquQee1hoPxdOslLPF7+/utztTfv2xRyOg2B5Tb1zSIpkX7Aw==
  - - SET
    - windrose:{default}:server:fra/ns1:page
    - |-
      {"format":1,"life":1798780040323,"part":1,"body":{"url":null,"addresses":["127.0.0.1"]}}
      OXr9rJdqaM6wkQZx8wEyz+jvwVxTcaWAofd/VFWndate2OIMem8pFyrfm3PjB7VuV6+WLNxd8T7B16YvbvkmAQ==
  - - SET
    - windrose:{default}:server:fra/ns1:pushes
    - |-
      {"format":1,"life":1798780040323,"part":4,"body":{"lived":15500,"last":{"1d91953b8aaf19d101fd6d00104f140a":["ok","",321,1798780062061,"fra/ns1"],"34ba3bd678f7285c843a054e670d96c3":["critical","disk",0,1798780062382,"fra/ns1"]}}}
      fNmkB5shN2+PGdDv4FkucMcL5LNu4/UBwZn/Ct+58zQ8rbdd3B9T4QkK4xTyU0/4+a6MFc4yjqjNUs2P0EyuBQ==
  - - SET
    - windrose:{default}:server:fra/ns1:readings
    - |-
      {"format":1,"life":1798780040323,"part":1,"body":{}}
      +R6FNTZY1zH8z4+qRIjQT6Nga8czWz0WNeaeH+LrxNIvVb+vkDbcov9upPyDtXFnRN0ldK+97v5zXpa/EksVDg==
  - - SET
    - windrose:{default}:server:fra/ns1:receivers
    - |-
      {"format":1,"life":1798780040323,"part":1,"body":{"outlines":[]}}
      wIfMN+Abk4JQZFZK5GTwMJciOpuUjOnMKU7u8mQojPKIL67FVkninw9XtNr270XNBY+M1sVBnmqL+1mb0dcdDA==
  - - SET
    - windrose:{default}:server:fra/ns1:resolved
    - |-
      {"format":1,"life":1798780040323,"part":1,"body":{"made":[],"cleared":[]}}
      3/BGzG7gwU+R2jqhA08gGMKZhFJnY5uDbVpDVqP6ZXd15HPoR6EQ7qQniR4AFE8AHIbf4hCestoyKTWvbJLOAA==
  - - SET
    - windrose:{default}:server:fra/ns1:revoked
    - |-
      {"format":1,"life":1798780040323,"part":1,"body":{"made":[],"cleared":[]}}
      hpUnCqYXwJwwgvkE8fMmHEFUXUos+nbL86AnbZzkNNxyi8rX527NnPy2UseS5ZCugntshjPop4fL3UZcWKySDg==
  - - SET
    - windrose:{firm}:server:fra/ns1
    - |-
      {"format":1,"life":1798780292066,"beat":44,"start":1798780292066.739,"parts":{"overrides":2,"challenges":1,"pushes":8,"checks":2,"page":1,"detail":2,"told":2},"more":{"revoked":1,"resolved":1,"listsa":2,"listsb":1,"listsc":1,"listsd":1,"listse":1,"listsf":1,"receivers":2,"firing":4,"revisions":4,"rollouts":10,"readings":1,"incidents":3},"body":{"cut":false,"words":{"09d0d8fce8bc5094":"AA=="},"version":"0.5.0","commit":"937e92057c69","time":1798780330000,"revision":"1b8b02706d14","bareRevision":"95e0d466e455","digest":"d0598eda219c","digestAt":1798780328594,"sources":",,,-,,,,,,,,,,,,","lived":31553,"queries":{"answered":0,"lost":0},"load":{},"uptime":36530,"steady":31553,"places":["fra"]}}
      lPZTyMQ5amQMvUFjWq6v3gOdBjnwSRDjwNs4szfiydcvJTKSAVDgqgfM+yV4U2AC4xvkMtd3i6YsoUt9FDT/DA==
  - - SET
    - windrose:{firm}:server:fra/ns1:challenges
    - |-
      {"format":1,"life":1798780292066,"part":1,"body":{"made":[],"cleared":[]}}
      0jkyTGcdKgdyknTGWgIDHl6HSAzgySAtrHaWxI5vPpyeTyAEoZlKTgmcSp0lZJrw1PrJdMp36uaj+GlO0UAFDg==
  - - SET
    - windrose:{firm}:server:fra/ns1:checks
    - |-
      {"format":1,"life":1798780292066,"part":2,"body":{"list":"09d0d8fce8bc5094","targets":[{"site":"sin","id":"3e3eb96ff777e3567907a83c84323c30","address":"203.0.113.60","family":"ipv4","check":{"type":"push","name":"heartbeat","intervalMs":0,"timeoutMs":0,"rise":1,"fall":1,"jitter":0,"ttlMs":86400000}},{"site":"fra","owner":"cart","id":"54efcfd2ca0b8ee854f6829ba7a12ea9","address":"192.0.2.30","family":"ipv4","check":{"type":"push","name":"heartbeat","intervalMs":0,"timeoutMs":0,"rise":1,"fall":1,"jitter":0,"ttlMs":86400000}},{"site":"iad","owner":"cart","id":"652035ee6a7ce94265ad24a3bd00c5ad","address":"198.51.100.30","family":"ipv4","check":{"type":"push","name":"heartbeat","intervalMs":0,"timeoutMs":0,"rise":1,"fall":1,"jitter":0,"ttlMs":86400000}},{"site":"iad","id":"863cbb4eb227bf57f36eb617eaf9f689","address":"198.51.100.60","family":"ipv4","check":{"type":"push","name":"heartbeat","intervalMs":0,"timeoutMs":0,"rise":1,"fall":1,"jitter":0,"ttlMs":86400000}}]}}
      Dia2I7qPgZIo0ceaggwAwglBtSHTtppHh2dwMN4M8wdBs2xk9ha+uNS0RCBurY69l6o1o+jlF1d7FFoFz5EHDQ==
  - - SET
    - windrose:{firm}:server:fra/ns1:detail
    - |-
      {"format":1,"life":1798780292066,"part":2,"body":{"09d0d8fce8bc5094":{"reasons":[],"latency":[0,0,0,0],"loads":[]}}}
      QkbB4t3t/2/OGpqn/Jbf02vQTAilY6cJ7OonC36D1FyAe7n23s20fu5ASsbhvB7LxO+4jDJQAEy6wPdKBnoFAw==
  - - SET
    - windrose:{firm}:server:fra/ns1:firing
    - |-
      {"format":1,"life":1798780292066,"part":4,"body":["12178310/fra"]}
      Z6wSakfwZbIomeU6AtOZ+zCM1UKFvgUzKb6AnpN7cBLKfw5eN6qFJTF2CXXAdUVQlAi2Dm3NQawCWM4MCr0xBQ==
  - - SET
    - windrose:{firm}:server:fra/ns1:incidents
    - |-
      {"format":1,"life":1798780292066,"part":3,"body":{"has":"95VJoZDYwqIEay_r","horizon":0,"open":["fra-20270101T051203Z","sin-20270101T051203Z"],"offered":[]}}
      5mPbD57kHt5iEtGvoV7NYXf5Mm+MM7tffmM20e4+i8YzhNIlcpE+m8OTH1jiaqPAOZLAGi1Gake5FNbFdqP0Ag==
  - - SET
    - windrose:{firm}:server:fra/ns1:listsa
    - |-
      {"format":1,"life":1798780292066,"part":2,"body":[{"service":"made.apps.firm.example","site":"fra","source":"update:fra","endpoints":[{"address":"192.0.2.77","ttl":60}],"since":[1798780323146],"at":1798780323146,"writtenAt":1798780323139,"server":"fra/ns1","author":"update:fra","edits":{"at":{"192.0.2.77":1798780323146},"others":[0,0]}}]}
      YlyzGSDPrnx7qTwuD4TCa0deRGl8fuk+bhN4xNIh5E6VRxBAfZFKVQXknuurdzkz9YYVVEwlz3GTwjmHg6m3DA==
  - - SET
    - windrose:{firm}:server:fra/ns1:listsb
    - |-
      {"format":1,"life":1798780292066,"part":1,"body":[]}
      SBeFuxaTjUZP1m37FlIJQuDxaSkl+v85vWWa+aBmuh/ipKOAY25XXAu7WHi/l2hZypFnnNDhqHZhvDZ4H43cDA==
  - - SET
    - windrose:{firm}:server:fra/ns1:listsc
    - |-
      {"format":1,"life":1798780292066,"part":1,"body":[]}
      VAWwYeJ0afTcwb8Ptkn9Nyx3VKYpKxQDJWwCmRO1EbHTmFpXXcE5m335oy1ReOklh3s0tGqK0vbWBpEm9GRGAQ==
  - - SET
    - windrose:{firm}:server:fra/ns1:listsd
    - |-
      {"format":1,"life":1798780292066,"part":1,"body":[]}
      0AGHcwbwQLbHVgjmj5HW74i4t7j78xn2NVAyn7ZF8c+AwtSyojdgpCvhQASUT5qsaxyOUEcK1IaC/oP2fwatDQ==
  - - SET
    - windrose:{firm}:server:fra/ns1:listse
    - |-
      {"format":1,"life":1798780292066,"part":1,"body":[]}
      ilsT9BCc4KpnsTNN6oLWkH0P0CCqFlZY3BWKvaKpqwKySoKTooeWe46KGTdBUZ6MEWX5gd4m0D94HbzazwXzDw==
  - - SET
    - windrose:{firm}:server:fra/ns1:listsf
    - |-
      {"format":1,"life":1798780292066,"part":1,"body":[]}
      vE+hNfwUTfJpbVohvPYePJtLjXqZGm9pSn+OgmDS7a0QQE3iPw4mfLM9cw6VPBJav8tsw5l/AhpUQK2cNDzrDw==
  - - SET
    - windrose:{firm}:server:fra/ns1:overrides
    - |-
      {"format":1,"life":1798780292066,"part":2,"body":{"made":[],"cleared":[],"partial":[{"id":"d392f911f3","target":{"kind":"pool","service":"cart","site":"iad"},"action":"drain","percent":10,"reason":"deploy","author":"cart-ci (team cart)","createdAt":1798780323347}]}}
      f0df4yYpfnPM/N6MsRpjIaGoZDq9FF7MqURZRXvAs/mFLFSmcJ4XK6Qr7unGCw5f2ddUcRo50bsC+DB8TT1ICQ==
  - - SET
    - windrose:{firm}:server:fra/ns1:page
    - |-
      {"format":1,"life":1798780292066,"part":1,"body":{"url":null,"addresses":["127.0.0.1"],"isProxied":true}}
      WHhWAPZ6eT4LsSJEoygAT6xkS9Ouy273Yh57e2Y0W2mR+4S7Xu6ZT02vhtMdm/gUxeRAK7/peCUjmehOT+OyAw==
  - - SET
    - windrose:{firm}:server:fra/ns1:pushes
    - |-
      {"format":1,"life":1798780292066,"part":8,"body":{"lived":31540,"last":{"3e3eb96ff777e3567907a83c84323c30":["ok","",0,1798780328581,"fra/ns1"],"54efcfd2ca0b8ee854f6829ba7a12ea9":["critical","fire",4815,1798780323766,"fra/ns1"],"652035ee6a7ce94265ad24a3bd00c5ad":["ok","",15507,1798780313074,"fra/ns1"],"863cbb4eb227bf57f36eb617eaf9f689":["ok","",30245,1798780298336,"fra/ns1"]}}}
      alIKeCa5qyecGWp8WrwABS0kgygPge4JgSq4RH6eQKUwK7xgTzbWrFq+2sqCFOd/ePs3JmD8umjV7gxGnKHAAg==
  - - SET
    - windrose:{firm}:server:fra/ns1:readings
    - |-
      {"format":1,"life":1798780292066,"part":1,"body":{}}
      YBz7sE+82harY1GyWaPKfgfv9XgFPALJbjnNFIZ4KG4hMcONkLSetHefUDhArdecAEYoLcRGWex98pMk0RxiCA==
  - - SET
    - windrose:{firm}:server:fra/ns1:receivers
    - |-
      {"format":1,"life":1798780292066,"part":2,"body":{"21cd1860":"/bin/false: the last notification failed: exit code 1","outlines":[{"id":"19b5ead9e021676b","text":"command receiver for all services of team cart","team":"cart"},{"id":"0946f792ac1de368","text":"command receiver for wiki"}]}}
      EGPmLXPvJtSAjmcY6bPXHtklAcS5YwPbBDh+RdpMgoJXIizz2bGyZ12RUrlER7if8wRmUI48MhdOGdfIp7pFCQ==
  - - SET
    - windrose:{firm}:server:fra/ns1:resolved
    - |-
      {"format":1,"life":1798780292066,"part":1,"body":{"made":[],"cleared":[]}}
      yABm0LwEWP1frNMci4KA7JFd8J6hlhSIpiK0c8o4QTCOCS2qxpa6RJjvABsuWzhu7SqYIJwD2MVpXBDZCsWEAQ==
  - - SET
    - windrose:{firm}:server:fra/ns1:revisions
    - |-
      {"format":1,"life":1798780292066,"part":4,"body":{"2bea00d0cbd55a71fa9cfe18fa5ca48d420c8762afa5daae7cfce91adbcf2dd4":"H4sIAAAAAAAAA+VTwY7TMBD9lZHFCUXeuGWB9YmVQFwQHFokpCQHN5lurCZ2ZLtbSpV/R2Mn3Vb0gMSRSxJPxm/em3lzYlvdoWfyxLba9fyXNcgke7VefwHRluYDrL49gvECWutDr3xABwJEC+K+B3GAZe4p6+uKkkpDmY8gFu94znMuSsMydtCmcdYjP6q+Y5I9oZVwgkYFtVEevYSC87uAPvC+bzYVjKXxOtCPE2ydoldt9ya4o4SPn2DMQKvmKvp9RVGvzVV09RlGAqtbrHcRrUXlwgZVoEM4Dihh2Ps2gxA6CaJJ+R7ds67Ry9IAHPROU/ZgO10fJWyV7uwzuvmOz2DGL87wVQaDtV2sGVkVi3xJDRFL/javJgGFeHjP7wUXeU7RVBxADcNlQdV1F7XOsLExxXSJxpboxiniT9UPHcYAgMPausZLOE84xX1AdASVJNIzEQAI2A+dmkZQstdcDYMvmSRuc85+aFJGcYLg9ZMkSnyHRxpEwHjMLpGKF6AqA4PhYF1sm3hY8JwveH63eFPBWJUmoOqTnlq5MOkwqo8wFOKXOrNI8Y9wyarp4u1SGVz0P9ZO6TfGWRo2ZiyyolWhUmllpt2JtafdMTZgJAPLPIf1jzWUzGNtTQN2C6FFIJySxd2gz3kvrmwXdf+L7ZI/Zr3Lm6Zb5lf+oVuX9iHzzh5JfKKsMXux1Fl4wqEuDQ6ftd3/VV+22vnwP7RlHMffDqY8lGsFAAA="}}
      10/C+Qvo7PCpEiE5Ia0ShmyXMJrnHkvAWyO1Ujb7LXYrvF9t9hZUI+0nGhwMI1ag9kd8Drmti9UgEne4UuNpDQ==
  - - SET
    - windrose:{firm}:server:fra/ns1:revoked
    - |-
      {"format":1,"life":1798780292066,"part":1,"body":{"made":[],"cleared":[]}}
      jeLbIo1v18SE26EyU9URN88ggEb3kAb52323LN8NG7odcSduJy5U+8hyWYOaSkK13neD6M6HCpOFo4gbHTBGDg==
  - - SET
    - windrose:{firm}:server:fra/ns1:rollouts
    - |-
      {"format":1,"life":1798780292066,"part":10,"body":{"ledger":[{"plan":"Plan: no clients move between sites.\n~ note.cart.firm.example. TXT 300 \"first of the team\" -> 300 \"second of the team\"","origin":"vm:/tmp/windrose-release-9bomeT/cart/cart.yaml","reason":"second","kind":"apply","author":"root","team":"cart","previous":"00b52be47f","heads":{},"ownContent":"c3bb0a5d31623a9cfc75cb4f9e0a92a500679555f5ddabe14a5ca840c2ec610d","content":"2bea00d0cbd55a71fa9cfe18fa5ca48d420c8762afa5daae7cfce91adbcf2dd4","id":"727f77d6d1","first":"fra/ns1","at":1798780322549,"parent":"00b52be47f","knew":["00b52be47f"],"forgot":0,"generation":2,"agreed":["fra/ns1"],"doneAt":1798780322649},{"plan":"Plan: 1 check not run in full; no clients are known to move between sites.\n+ cart.firm.example. is steered by cart\n+ note.cart.firm.example. TXT 300 \"first of the team\"\n? check heartbeat, 2 targets: 2 not run (a push check is not probed)\n+ services.cart added\n~ zones[\"firm.example\"].steer.cart is cart, was not set","origin":"vm:/tmp/windrose-release-9bomeT/cart/cart.yaml","allowUnserved":true,"reason":"first","kind":"apply","author":"root","team":"cart","previous":null,"heads":{},"ownContent":"45af6501b7a254d713877671d4cfc918e34b1e413a17d807e97ce258e22ccdb4","content":"dcf2e15be78ecd05a2a22b037b7b76ab835da928a4f77f515ed79c1ad105b6ef","id":"00b52be47f","first":"fra/ns1","at":1798780312377,"parent":null,"knew":[],"forgot":0,"generation":1,"agreed":["fra/ns1"],"doneAt":1798780312888}],"serving":"2bea00d0cbd55a71fa9cfe18fa5ca48d420c8762afa5daae7cfce91adbcf2dd4","waiting":[]}}
      MIYjfsQxOWSTHXKoF85da1BVs9kfdHLRINdOllcyXFHweFKIXsNJT+SGyI7bZG5iOlyjT3ekc8DPMWRqTldGDA==
  - - SET
    - windrose:{firm}:server:fra/ns1:told
    - |-
      {"format":1,"life":1798780292066,"part":2,"body":{"21cd1860/attempt:0:sin":{"status":"down","update":0,"hasNewKeys":true,"services":1,"id":"sin-20270101T051203Z","harms":"WG3mow8- z4kzkLeh","at":1798780326533,"isOwn":true},"12178310/fra":{"status":"down","harms":"jXcG6Q2L drEJjhlj","update":0,"hasNewKeys":true,"services":1,"id":"fra-20270101T051203Z","at":1798780328360,"isOwn":true}}}
      mib8vZrc2CbV1bTgKtKoIQTV6Rcv69rNMHMJUAFtn71VegcMdcujbS+HObOD4QX68YKya5nQ86qYBKTanzOODw==
  - - SET
    - windrose:{shop}:server:fra/ns1
    - |-
      {"format":1,"life":1798780083466,"beat":135,"start":1798780083466.516,"parts":{"overrides":7,"challenges":2,"pushes":1,"checks":1,"page":1,"detail":1},"more":{"revoked":3,"resolved":1,"listsa":14,"listsb":6,"listsc":1,"listsd":1,"listse":1,"listsf":1,"receivers":1,"firing":1,"revisions":4,"rollouts":17,"readings":5,"incidents":1,"traffic":2},"body":{"cut":false,"words":{"e3b0c44298fc1c14":""},"version":"0.5.0","commit":"937e92057c69","time":1798780260000,"revision":"361c89219a57","bareRevision":"662b06e992e9","digest":"10cb98ecd09e","digestAt":1798780238813,"sources":"123sch4,,,,,b8ef92,,,,,,,,,,","lived":172204,"queries":{"answered":0.032829426572675194,"lost":0},"load":{"fra":{"fixed":0,"own":0,"taken":0,"gone":0},"iad":{"fixed":0,"own":0,"taken":0,"gone":0},"sin":{"fixed":0,"own":0,"taken":0,"gone":0}},"shares":{"sites":{"fra":{"isUp":true,"mean":{"fixed":0,"own":0,"taken":0,"gone":0,"keeps":1,"takes":1},"reported":{"ageMs":0,"sent":0,"sentLong":0,"countedMs":0,"problem":"no load reported yet"},"most":320000,"keeps":1,"takes":1},"iad":{"isUp":true,"mean":{"fixed":0,"own":0,"taken":0,"gone":0,"keeps":1,"takes":1},"reported":{"ageMs":0,"sent":0,"sentLong":0,"countedMs":0,"problem":"no load reported yet"},"most":320000,"keeps":1,"takes":1},"sin":{"isUp":false,"mean":{"fixed":0,"own":0,"taken":0,"gone":0,"keeps":1,"takes":1},"reported":{"ageMs":0,"sent":0,"sentLong":0,"countedMs":0,"problem":"no load reported yet"},"most":320000,"keeps":1,"takes":1}},"sought":0},"uptime":179444,"steady":172204,"places":["fra","iad"]}}
      7OjCQ4qzYm7F7XCMRfaGNRptbaLzfZd8XP0RbIsTuyTsIoqfGsaJlIirG0gVnDG+NjSyxihQhK00U3/C/jUUAg==
  - - SET
    - windrose:{shop}:server:fra/ns1:challenges
    - |-
      {"format":1,"life":1798780083466,"part":2,"body":{"made":[{"id":"ccd560385cb030b6","name":"_acme-challenge.www.shop.example.","value":"updated","author":"update:acme","createdAt":1798780224444,"expiresAt":1798783824444}],"cleared":[],"ends":{"start":1798780083466.516,"at":{"ccd560385cb030b6":3740978}}}}
      BqMH5JUJnX66UOqG7InilWHmjhjHzU55BkTzQr7SqEIXFuqBMoCx3/G8zl1poFj1vUAhwJe70+CrEK2Z56rkAQ==
  - - SET
    - windrose:{shop}:server:fra/ns1:checks
    - |-
      {"format":1,"life":1798780083466,"part":1,"body":{"list":"e3b0c44298fc1c14","targets":[]}}
      N+4acovIjaYlWWrpkxjVocBm3fXhOaPUt8o17p3w70ESVDgjTL7outvcJK9PNO6trkGytOlj9mosRHbv0ucPDg==
  - - SET
    - windrose:{shop}:server:fra/ns1:detail
    - |-
      {"format":1,"life":1798780083466,"part":1,"body":{"e3b0c44298fc1c14":{"reasons":[],"latency":[],"loads":[]}}}
      uFi07D33TpaM7GLYn7HgWU0MnydwSY7s7KvPf1B+5RiXAhwGAL1OaVU/i26/LZKQSZhh/KaTlonTnAhOcjToCw==
  - - SET
    - windrose:{shop}:server:fra/ns1:firing
    - |-
      {"format":1,"life":1798780083466,"part":1,"body":[]}
      Z4rAFNm51w1Y3lgH1FhaSpyxjQXtUIOuvuInBRAcd1MTR/5gSqZ9OYG4OVVjmaSu0xsFaKmtj0nrCw4xQFplAw==
  - - SET
    - windrose:{shop}:server:fra/ns1:incidents
    - |-
      {"format":1,"life":1798780083466,"part":1,"body":{"has":"","horizon":0,"open":[],"offered":[]}}
      tdTxG+prWwddVS9Hj4QktKuvnwgKhWl1Thu4j7dFe9V25n0io3hSqzpHLUmQ7zK3WFkYdoxYmJzKvh41fTbpCw==
  - - SET
    - windrose:{shop}:server:fra/ns1:listsa
    - |-
      {"format":1,"life":1798780083466,"part":14,"body":[{"service":"web","site":"iad","source":"endpoint:198.51.100.28","endpoints":[{"address":"198.51.100.28"}],"since":[1798780221114],"at":1798780221114,"writtenAt":1798780221114,"server":"fra/ns1","author":"root","expiresAt":1798780231114,"isLeasedOnly":true,"hasLapsed":true},{"service":"web","site":"fra","source":"gone","endpoints":[],"at":1798780238456,"writtenAt":1798780238456,"server":"fra/ns1","author":"admin","forcedAt":1798780238456}]}
      Oe+FTEU4diDW+yuqvuDTeU6P/myK/Jwr/MC84eIWAXJAjCoglBkdZIvUz1JjSogzGTheeHabR+MAzKQQGzEBBA==
  - - SET
    - windrose:{shop}:server:fra/ns1:listsb
    - |-
      {"format":1,"life":1798780083466,"part":6,"body":[{"service":"web","site":"iad","source":"srv:consul","endpoints":[{"address":"198.51.100.33","weight":5}],"since":[1798780091901],"standby":[{"address":"198.51.100.34","weight":5,"standby":true}],"isInitial":true,"at":1798780091901,"writtenAt":1798780091879,"server":"iad/ns2","author":"_web._tcp.cdn.example.","staleAt":1798780391879},{"service":"web","site":"fra","source":"file:yaml","endpoints":[{"address":"192.0.2.34"}],"since":[1798780092069],"isInitial":true,"at":1798780092069,"writtenAt":1798780092069,"server":"iad/ns2","author":"scratch/targets.yaml of 2027-01-01T05:07:56.814Z","content":{"file":"scratch/targets.yaml","at":1798780076814},"staleAt":1798780392069},{"service":"web","site":"fra","source":"file:plain","endpoints":[{"address":"192.0.2.31","weight":4}],"since":[1798780092225],"isInitial":true,"at":1798780092225,"writtenAt":1798780092225,"server":"iad/ns2","author":"scratch/plain.txt of 2027-01-01T05:07:56.813Z","content":{"file":"scratch/plain.txt","at":1798780076813},"staleAt":1798780392225},{"service":"web","site":"fra","source":"file:sd","endpoints":[{"address":"192.0.2.32"}],"since":[1798780092365],"isInitial":true,"at":1798780092365,"writtenAt":1798780092365,"server":"iad/ns2","author":"scratch/targets.json job=web of 2027-01-01T05:07:56.813Z","content":{"file":"scratch/targets.json job=web","at":1798780076813},"staleAt":1798780392365},{"service":"web","site":"fra","source":"asg","endpoints":[{"address":"192.0.2.21"},{"address":"192.0.2.22","weight":7}],"since":[1798780217873,1798780217873],"at":1798780217873,"writtenAt":1798780217856,"server":"fra/ns1","author":"asg"},{"service":"web","site":"fra","source":"gone","endpoints":[{"address":"192.0.2.29"}],"since":[1798780218097],"at":1798780218097,"writtenAt":1798780218097,"server":"fra/ns1","author":"admin"},{"service":"web","site":"iad","source":"shrunk","endpoints":[{"address":"198.51.100.26","heldUntil":1798783818253}],"since":[1798780218138],"at":1798780218253,"writtenAt":1798780218253,"server":"fra/ns1","author":"admin"},{"service":"cart.apps.shop.example","site":"iad","source":"cluster","endpoints":[{"address":"198.51.100.23"}],"since":[1798780218371],"at":1798780218371,"writtenAt":1798780218370,"server":"fra/ns1","author":"admin","isWhole":true},{"service":"*","site":"iad","source":"cluster","endpoints":[],"at":1798780218371,"writtenAt":1798780218370,"server":"fra/ns1","author":"admin","staleAt":1824700218370},{"service":"web","site":"fra","source":"pods","endpoints":[{"address":"192.0.2.35"},{"address":"192.0.2.36","ready":false}],"since":[1798780218534,1798780218534],"at":1798780218534,"writtenAt":1798780218534,"server":"fra/ns1","author":"admin","isWhole":true},{"service":"*","site":"fra","source":"pods","endpoints":[],"at":1798780218534,"writtenAt":1798780218534,"server":"fra/ns1","author":"admin"},{"service":"web","site":"iad","source":"endpoint:198.51.100.28","endpoints":[{"address":"198.51.100.28"}],"since":[1798780221114],"at":1798780221114,"writtenAt":1798780221114,"server":"fra/ns1","author":"root","expiresAt":1798780231114,"isLeasedOnly":true},{"service":"web","site":"iad","source":"endpoint:198.51.100.24","endpoints":[{"address":"198.51.100.24","weight":2}],"since":[1798780223782],"at":1798780223782,"writtenAt":1798780223782,"server":"fra/ns1","author":"root","expiresAt":1824700223782,"isLeasedOnly":true},{"service":"web","site":"fra","source":"update:fra","endpoints":[{"address":"192.0.2.25","ttl":60,"names":["www.shop.example"]}],"since":[1798780224127],"at":1798780224126,"writtenAt":1798780224126,"server":"fra/ns1","author":"update:fra","forcedAt":1798780221769,"edits":{"at":{"192.0.2.25":1798780224126,"192.0.2.28":1798780221769},"others":[0,0]}}]}
      PM9TmfoA8KjGGefgLkazgdRVMUx0MqE1bV2zIx+mV2pgVtzRhO0NYhAQCP2YoNcr3nySxSIudQrTggPXt7dSBg==
  - - SET
    - windrose:{shop}:server:fra/ns1:listsc
    - |-
      {"format":1,"life":1798780083466,"part":1,"body":[]}
      pLTwX733pkVbREDV4/MT3cuq3WrjBwRQPWxK+n0tcqaxnZAWZ8lboldIoMFL57SDvMryE/Vzzg8t05H3jC/sCA==
  - - SET
    - windrose:{shop}:server:fra/ns1:listsd
    - |-
      {"format":1,"life":1798780083466,"part":1,"body":[]}
      ftnTcaKbwbEdN4OYWsgGaoKU5SPmWaD0rVU0SpNIwGcmJOiu1AIN11SDZ0MHFKOBXlWfdTAAbVAeP/AhEMX/AQ==
  - - SET
    - windrose:{shop}:server:fra/ns1:listse
    - |-
      {"format":1,"life":1798780083466,"part":1,"body":[]}
      rXa5OKQPPjzt6OiW/+chLbOJVusBlvy4cuofd0vypW+Gqu/o/pB7k+YbFHry4zPwTdaFjhN9N9cGoujCLEhEDQ==
  - - SET
    - windrose:{shop}:server:fra/ns1:listsf
    - |-
      {"format":1,"life":1798780083466,"part":1,"body":[]}
      sDZ6rwkCUENz+7a4c3yKMdsqTAuMjUEEsI3avaNGdV9tkK4DjZgSumiXUk+bGQLtsqMUhh1ogn/7szQuC2qeDA==
  - - SET
    - windrose:{shop}:server:fra/ns1:overrides
    - |-
      {"format":1,"life":1798780083466,"part":7,"body":{"made":[{"id":"a476920832","target":{"kind":"site","site":"sin"},"action":"drain","drill":true,"reason":"cleared","author":"admin","createdAt":1798780237622,"expiresAt":1798783837622},{"id":"d980cc59d8","target":{"kind":"site","site":"sin"},"action":"drain","drill":true,"reason":"running","author":"admin","createdAt":1798780238799,"expiresAt":1798866638799},{"id":"alert-1ba389a2b35f-mjuohs00-1016364021670","target":{"kind":"endpoint","service":"web","site":"sin","endpoint":"203.0.113.10"},"action":"drain","alerts":{"version":1,"replaces":[],"firing":[{"key":"1ba389a2b35f","start":1767225600000,"joined":1,"until":1799385042860,"name":"Disk"}],"resolved":[]},"reason":"alert Disk: disk full","author":"pager","createdAt":1798780242860,"expiresAt":1799385042860},{"id":"alert-91367d4550b6-mjuohs00-266720677997","target":{"kind":"pool","service":"near","site":"sin"},"action":"drain","alerts":{"version":1,"replaces":[],"firing":[{"key":"91367d4550b6","start":1767225600000,"joined":1,"until":1799385042860,"name":"Errors"},{"key":"de84b42eea2b","start":1767225600000,"joined":1,"until":1799385042860,"name":"Slow"}],"resolved":[]},"reason":"alert Errors (and 1 more)","author":"pager","createdAt":1798780242860,"expiresAt":1799385042860}],"cleared":[{"id":"a476920832","by":"root","at":1798780238295}],"partial":[{"id":"3ea093e99a","target":{"kind":"pool","service":"near","site":"fra"},"action":"drain","percent":25,"reason":"quarter","author":"alice","createdAt":1798780240102},{"id":"0ec456cebe","target":{"kind":"site","site":"iad"},"action":"drain","percent":10,"reason":"tenth","author":"alice","createdAt":1798780242312,"startsAt":7195046400000,"expiresAt":7195060800000}],"ends":{"start":1798780083466.516,"at":{"d980cc59d8":86555333,"alert-1ba389a2b35f-mjuohs00-1016364021670":604959394,"alert-91367d4550b6-mjuohs00-266720677997":604959394}}}}
      Y/ascjpjtzvezDJmnpDEcSUpraCRQt9pmB2JM48ihwYzVttH29KXhnNJ1moad7EqmCdEoUpaUZ7LZleCwbV8Cg==
  - - SET
    - windrose:{shop}:server:fra/ns1:page
    - |-
      {"format":1,"life":1798780083466,"part":1,"body":{"url":null,"addresses":["127.0.0.1"]}}
      mbMLEwqJYczzXSqb3Ne5QOXk1G0mexURAvbmSCZ1BDektrjCCBrRBfP29qvFqMDxtnKeGHn7i5X7FHeD9yjLBQ==
  - - SET
    - windrose:{shop}:server:fra/ns1:pushes
    - |-
      {"format":1,"life":1798780083466,"part":1,"body":{"lived":108,"last":{}}}
      cr7HLlVW/2loB5ktKyYb6gaHzrC5DoN9I97GNF/NgsntZThT01x5Y7YcChQQ05IsO+de41E6qB7PpOfQ0hPHCQ==
  - - SET
    - windrose:{shop}:server:fra/ns1:readings
    - |-
      {"format":1,"life":1798780083466,"part":5,"body":{"web/iad/srv:consul":{"digest":"rCQx1bLMa8rGl_4B","whole":{"digest":"-kslH5259WgzwV9e"}},"web/fra/file:plain":{"digest":"1idxrln7mvmZxx3q"},"web/fra/file:sd":{"digest":"qMSw62wC04yGVve1"},"web/fra/file:yaml":{"digest":"kmiUb_7SvRFfqf-p"}}}
      RHm34569FBPgHMLQ9dsGYwiLVRHTp4rBWc02rg3+lEfOJaB3g7tz7PAXqJy2EV9Zrd17ZqDhVHaCuHIctU+vCw==
  - - SET
    - windrose:{shop}:server:fra/ns1:receivers
    - |-
      {"format":1,"life":1798780083466,"part":1,"body":{"outlines":[]}}
      kgZz0SdaZDqrAc7f2kpsNVdGsds39140IiPHtz12SWIgHeQpV9Cnsa3bIa0lF8gWOU4BMb2Ry4MPVGpYQ+6sDA==
  - - SET
    - windrose:{shop}:server:fra/ns1:resolved
    - |-
      {"format":1,"life":1798780083466,"part":1,"body":{"made":[],"cleared":[]}}
      wz0U8S0jOY4WuyjcPoEcgCHZHDdtbPZMJxt77ZVTUG0F85ToVYujs4/iMM+Y99u460ZMJBMEUco8Qq3imOB5AQ==
  - - SET
    - windrose:{shop}:server:fra/ns1:revisions
    - |-
      {"format":1,"life":1798780083466,"part":4,"body":{"a79964be80b407bce2e822658a4e20bb7c9261d2deb0659bfec8041c78fea17a":"H4sIAAAAAAAAA61VTW/jNhD9KwOip0LLSE6CNjx1gV30UrSHpECByDBocmxxQ5ECSUvrNfzfi6Ekf6QJuof1QZaox5l5bx5HB7YxFiMTB6b8ziXU/Jt3yAT76enpD6ia2v0Gj399BBcraHxMrYwJA1RQNVDdt1ANcFtGQv35SKDaEfIjVItfeMlLXtWOFczJFiNPXxMTzJqYUMOA69o5HMChDLVrfT8vsoJFDL1RGPletpYJFk3CKGoHsAlSwAFysWEv4NPnApTspDJpL+CupB8cCWmkvkL+/fgeMhp3hXz8/W3kXFUuZMB1/gfovDVqL0BaOy6kZAVUcX7rbZyQY/nzPQA63XnjUhTwXD0seMkXvCqXZ0D0uzAnnH+dlWO91DkBUQWZVHOTl0nikdMpgv4vNMmwxRT5l+hdAVau0UZCffFrQbzgeB2DmvB+FHp7xk+qXzP7ld9XvCpLIlecSGXJXdzl2DH0AlYDrvkqqY4r7Th+lW1nkao5x8+9el6Ut+St6pZXZQEXT1UWjyxFQefO0DPGVMydKaauECfy00n8O6ovU7isOq++TnxXLue6ZNddZpPW/n+m+3OmU5wNDq8stZHG+h7Du76a475WfEzyUBZwuq+WBbTGrRqUNjV7AQs4vkH2gXhRCqXdd7M6gLRGRgGot3jdvIkdTZXRx/OcmRAUJKDyQUcBlzNoOpuN707QkfkJnd8RdFyPCTG3fRiG7ONiMgJdi6wuXYqRmdJudlXeuBrdfZpUk+TYdlam0a01+5nLros1E9TzebtULQp4HoZhOrm7Tst0cWo/wAFSNFtBavEX3JObEubHYsw47aeK0+DDy2UXy5vF3fJ8As7RKPEYbizBZ0Y0Pmdhfugcdz4hPP3zBDVLjQkaAvYmGu9qlrMOxungI85D2zhld5qkuRrny9pt0ZOeWia5ljGz36LfIGquYl8A5zcJY+Jtq9fLArSJSTqFArYBZVopE5TN/tjuZJAu4SQ2STPlmrsed6E3PaWoRgnfwmDoUa/WewHPuSVG6nzgl+9uUdZgPms1mz8bnz7XrIDBpIYmxYI+Gi9tAdbHNCVnx+O/ADsLSXAHAAA=","e2b77ed853cbb2b78a138406deb6f3695d13962a31407168bdd422a117ceb9e8":"H4sIAAAAAAAAA61VTW/jNhD9KwOip0LLiE6CNjx1gV30UrSHpECByDBocmxzQ5ECSVvrNfzfi6Ekf6QJuof1QZaox5l5bx5HB7ayDhOTB6bD1mc0/FvwyCT76enpDxCbxv8Gj399BJ8EbELKrUoZIwgQGxD3LYgebutEqD8fCdR4Qn4EMfuF17zmovGsYl61mHj+mplkzqaMBnpcNt5jDx5VbHwbdtMiq1jCuLMaE9+r1jHJks2YZOMBVlFJOEApNu4lfPpcgVad0jbvJdzV9IMjIa0yV8i/H99DJuuvkI+/v42cqiqF9Lgs/wBdcFbvJSjnhoWcnQSRprfBpRE5lD/dA6A3XbA+JwnP4mHGaz7jop6fASls45Rw+nVODfVS5yQkHVXWm5uyTBIPnE4RzH+hWcU15sS/pOArcGqJLhHqS1hK4gXH6xjUhPej0NszflT9mtmv/F5wUddErjqRKpL7tC2xU9xJWPS45IusO66N5/hVtZ1DquYcv/TqeVbfkrfELRd1BRdPoohHlqKgU2foGVOups5UY1eIE/npJP4d1VcoXFZdVl8nvqvnU12q6y6zKef+P9P9OdMpzgr7V5ZaKevCDuO7vprivlZ8SPJQV3C6F/MKWusXG1Qub/YSZnB8g+wD8aIU2vjvZnUA5axKEtCs8bp5IzuaKoOPpzkzIihIRB2iSRIuZ9B4NjehO0EH5id0eUfQYT1lxNL2vu+Lj6vRCHStirp0qQZm2vjJVWXjYnD3aVKNkmPbOZUHtzbsZ666LjVMUs+n7Uq3KOG57/vx5G47o/LFqf0AB8jJriWpxV9wT27KWB6rIeO4nyrOfYgvl12sb2Z38/MJOEejxEO4oYRQGNH4nIT5oXPch4zw9M8TNCyhDt5AxJ1NNviGlbS99SaGhNPUtl67rSFtrub5vPFrDCSoUVktVSr01xhWiIbrtKuA85uMKfO2Nct5BcamrLxGCeuIKi+0jdoVg6y3KiqfcVSbtBlzTW1P27izO0ohBg3fwmDcoVks9xKeS0+sMuXEz9/dop3FctgaNn03Pn1uWAW9zRsaFTP6ary0FbiQ8picHY//AmEn3uBxBwAA"}}
      9cmgZBmAsDLr6bzpgfTergxsz7Rl47hCvA32uJnbHxSWxJZnT/dTJsnvbVppbdlwoTUrchiQIEUdY5BfYocGAA==
  - - SET
    - windrose:{shop}:server:fra/ns1:revoked
    - |-
      {"format":1,"life":1798780083466,"part":3,"body":{"made":[{"id":"83edbc017067a3dc","sha256":"6febbd9ab20396ce0b01a0fec36222606a52ef7905d2c01e6ff421ad16c4aa25","createdAt":1798780244989},{"id":"b28bf1a5f1650de5","sha256":"da2be133e2c37ce6b2e7cbda981c21573f10d154a23c0feb80e6d5533905320a","createdAt":1798780246191}],"cleared":[]}}
      zFHBV52xxMvaYJY1UP0PW8JBhYj1w8xjT1s6JZjaCE1YqSFqeN2wXeumbrsyagQlP4Hb+WO6Nkc09VvSL6v9AQ==
  - - SET
    - windrose:{shop}:server:fra/ns1:rollouts
    - |-
      {"format":1,"life":1798780083466,"part":17,"body":{"ledger":[{"author":"root","reason":"back","kind":"rollback","plan":"Back to the revision of rollout 42d83f8de1.\nPlan: no clients move between sites.\n~ note.shop.example. TXT 3600 \"third revision\" -> 3600 \"second revision\"\n~ file shop.zone changed","content":"e2b77ed853cbb2b78a138406deb6f3695d13962a31407168bdd422a117ceb9e8","id":"b5ea8c0433","first":"fra/ns1","at":1798780207481,"parent":"5b90aaa9c2","knew":["5b90aaa9c2","42d83f8de1","e7e38b4b3c"],"forgot":0,"generation":4,"agreed":["fra/ns1","iad/ns2"],"doneAt":1798780217216},{"kind":"apply","author":"root","reason":"third","plan":"Plan: no clients move between sites.\n~ note.shop.example. TXT 3600 \"second revision\" -> 3600 \"third revision\"\n~ file shop.zone changed","origin":"vm:/tmp/windrose-release-9bomeT/next/windrose.yaml","content":"a79964be80b407bce2e822658a4e20bb7c9261d2deb0659bfec8041c78fea17a","id":"5b90aaa9c2","first":"fra/ns1","at":1798780189877,"parent":"42d83f8de1","knew":["42d83f8de1","e7e38b4b3c"],"forgot":0,"generation":3,"agreed":["fra/ns1","iad/ns2"],"doneAt":1798780197678},{"kind":"apply","author":"root","reason":"second","plan":"Plan: no clients move between sites.\n~ note.shop.example. TXT 3600 \"first revision\" -> 3600 \"second revision\"\n~ file shop.zone changed","origin":"vm:/tmp/windrose-release-9bomeT/next/windrose.yaml","content":"e2b77ed853cbb2b78a138406deb6f3695d13962a31407168bdd422a117ceb9e8","id":"42d83f8de1","first":"fra/ns1","at":1798780152821,"parent":"e7e38b4b3c","knew":["e7e38b4b3c"],"forgot":0,"generation":2,"agreed":["fra/ns1","iad/ns2"],"doneAt":1798780164763},{"kind":"apply","author":"root","reason":"first","plan":"Plan: 1 name removed (old.shop.example.); 67.6 % of the clients (by population) of near move; 100 % of the clients of near at fra move to another address there.\n- old.shop.example. is no longer steered (was near)\n~ moved.shop.example. is steered by web, was near\n+ new.shop.example. is steered by near\n~ near, then web A: 67.6 % of clients (by population) move\n~ near/fra A: 100 % of its clients move to another address\n~ near/iad A: 100 % of its clients move to another address\n~ near/sin A: 100 % of its clients move to another address\n~ note.shop.example. TXT 3600 \"own file\" -> 3600 \"first revision\"\n+ guarantees added\n~ file names.txt changed\n~ file shop.zone changed","origin":"vm:/tmp/windrose-release-9bomeT/next/windrose.yaml","content":"014eaa71a2e614f701a54d979dc6e1fd875cb8067a8ed1f0eeb198f764206367","id":"e7e38b4b3c","first":"fra/ns1","at":1798780121373,"parent":null,"knew":[],"forgot":0,"generation":1,"agreed":["fra/ns1","iad/ns2"],"doneAt":1798780132350}],"serving":"e2b77ed853cbb2b78a138406deb6f3695d13962a31407168bdd422a117ceb9e8","waiting":[]}}
      v/Ik8oqGsUyfPPCjnscSmdd4lL/SYGE7i69Q4kg1lbR2Ti50WKckfuBZYR5NRcWHS8eJKGQuHILuO0Cp9EJhBg==
  - - SET
    - windrose:{shop}:server:fra/ns1:traffic
    - |-
      {"format":1,"life":1798780083466,"part":2,"body":{"at":1798780260332,"firstAt":1798780215653,"spans":{"hour":{"series":[[1798780200000,{"queries":[["",2]],"sites":[["fra",1]]}]],"since":1798780200000,"lists":{"queries":[["",2]],"services":[["cdn",1]],"zones":[["counted.example.",1],["shop.example.",1]],"types":[["A",2]],"rcodes":[["NOERROR",2]],"names":[["cdn.shop.example.",1],["ns1.counted.example.",1]],"countries":[["",2]],"resolversWithoutSubnet":[["127.0.0.1",2]]}},"day":{"series":[[1798779600000,{"queries":[["",2]],"sites":[["fra",1]]}]],"since":1798779600000,"lists":{"queries":[["",2]],"services":[["cdn",1]],"zones":[["counted.example.",1],["shop.example.",1]],"types":[["A",2]],"rcodes":[["NOERROR",2]],"names":[["cdn.shop.example.",1],["ns1.counted.example.",1]],"countries":[["",2]],"resolversWithoutSubnet":[["127.0.0.1",2]]}},"week":{"series":[[1798779600000,{"queries":[["",2]],"sites":[["fra",1]]}]],"since":1798761600000,"lists":{"queries":[["",2]],"services":[["cdn",1]],"zones":[["counted.example.",1],["shop.example.",1]],"types":[["A",2]],"rcodes":[["NOERROR",2]],"names":[["cdn.shop.example.",1],["ns1.counted.example.",1]],"countries":[["",2]],"resolversWithoutSubnet":[["127.0.0.1",2]]}}},"classes":[{"service":"cdn","map":"none","classes":[[0,0.99]]}]}}
      jFEXfLRXJP7gABBjd7whP8fjFE9cPKXP5f0ZKVEH9mdApd72zk8qt5UHe958z0VxtSep0tDEKCAeHSvS7TKYBg==
  - - SET
    - windrose:{shop}:server:iad/ns2
    - |-
      {"format":1,"life":1798780083497,"beat":128,"start":1798780083497.43,"parts":{"overrides":7,"challenges":2,"pushes":1,"checks":1,"page":1,"detail":1},"more":{"revoked":3,"resolved":1,"listsa":11,"listsb":7,"listsc":1,"listsd":1,"listse":1,"listsf":1,"receivers":1,"firing":1,"revisions":5,"rollouts":17,"readings":6,"incidents":1,"traffic":1},"body":{"cut":false,"words":{"e3b0c44298fc1c14":""},"version":"0.5.0","commit":"937e92057c69","time":1798780260000,"revision":"361c89219a57","bareRevision":"662b06e992e9","digest":"10cb98ecd09e","digestAt":1798780238882,"sources":"123sch4,,,,,b8ef92,,,,,,,,,,","lived":173578,"queries":{"answered":0.03290882043161546,"lost":0},"load":{"fra":{"fixed":0,"own":0,"taken":0,"gone":0},"iad":{"fixed":0,"own":0,"taken":0,"gone":0},"sin":{"fixed":0,"own":0,"taken":0,"gone":0}},"uptime":179617,"steady":173578,"places":["fra","iad"]}}
      wKlBRDk3DpCZ0ZC+D00m6dM5syJH74Qch4bmWI66auDDPiH7bDndxOMMeYDbWkbynxLL1QB1I7bQHXkZ8pnLAQ==
  - - SET
    - windrose:{shop}:server:iad/ns2:challenges
    - |-
      {"format":1,"life":1798780083497,"part":2,"body":{"made":[{"id":"ccd560385cb030b6","name":"_acme-challenge.www.shop.example.","value":"updated","author":"update:acme","createdAt":1798780224444,"expiresAt":1798783824444}],"cleared":[],"ends":{"start":1798780083497.43,"at":{"ccd560385cb030b6":3741194}}}}
      Ld4/nd+FojAiUzwWsyhGMXDHyWKHWH3eENSn22kGEWKaGbRJyy8Sb7ltivf6j7dGZBe/F/UdVTjCyIY5oEu6Cg==
  - - SET
    - windrose:{shop}:server:iad/ns2:checks
    - |-
      {"format":1,"life":1798780083497,"part":1,"body":{"list":"e3b0c44298fc1c14","targets":[]}}
      dbjmq/d9ARbOvFcyv8VFvA9RobFx5jY7gI/IRNLrEj8MLJ0s3+Sr41hkUsscm7mNScGPhDbCLW/ESZNKj9piBQ==
  - - SET
    - windrose:{shop}:server:iad/ns2:detail
    - |-
      {"format":1,"life":1798780083497,"part":1,"body":{"e3b0c44298fc1c14":{"reasons":[],"latency":[],"loads":[]}}}
      L6RZgae2/20DybLKGmSFfT1oPYNnImBQL/xOEIdV9UHqF0sYe8UZBCNHMMymNN9ztJsfAbAgT3gN50jrEdEJCQ==
  - - SET
    - windrose:{shop}:server:iad/ns2:firing
    - |-
      {"format":1,"life":1798780083497,"part":1,"body":[]}
      B5u/diYQIerZkBg4miHqh4K9N7m5Bp8zM30T5XOP66bQl0cE+ipItL5gisn4u5OxtJ2kxWVovjVe66+xZXq3Dg==
  - - SET
    - windrose:{shop}:server:iad/ns2:incidents
    - |-
      {"format":1,"life":1798780083497,"part":1,"body":{"has":"","horizon":0,"open":[],"offered":[]}}
      iHAhGS62cz4Pongh39KfKWU7i4IOkUkhZ7Jkeh/5s9c7AIKnJUos+7fs+VkowTupSndyApScpT5w7rczXpHADQ==
  - - SET
    - windrose:{shop}:server:iad/ns2:listsa
    - |-
      {"format":1,"life":1798780083497,"part":11,"body":[{"service":"web","site":"iad","source":"endpoint:198.51.100.28","endpoints":[{"address":"198.51.100.28"}],"since":[1798780221114],"at":1798780221114,"writtenAt":1798780221114,"server":"fra/ns1","author":"root","expiresAt":1798780231114,"isLeasedOnly":true,"hasLapsed":true},{"service":"web","site":"fra","source":"gone","endpoints":[],"at":1798780238456,"writtenAt":1798780238456,"server":"fra/ns1","author":"admin","forcedAt":1798780238456}]}
      N3/LTT1ONfhJz0YJ5JOwBusNP3A5YfIitZwaKczkn4ti8Ib/lwuMBb/gGSdLUGdO3zW/2S+wFJZoAaDc3EmKBw==
  - - SET
    - windrose:{shop}:server:iad/ns2:listsb
    - |-
      {"format":1,"life":1798780083497,"part":7,"body":[{"service":"web","site":"iad","source":"srv:consul","endpoints":[{"address":"198.51.100.33","weight":5}],"since":[1798780091901],"standby":[{"address":"198.51.100.34","weight":5,"standby":true}],"isInitial":true,"at":1798780212071,"writtenAt":1798780212070,"server":"iad/ns2","author":"_web._tcp.cdn.example.","staleAt":1798780512070},{"service":"web","site":"fra","source":"file:yaml","endpoints":[{"address":"192.0.2.34"}],"since":[1798780092069],"isInitial":true,"at":1798780212143,"writtenAt":1798780212143,"server":"iad/ns2","author":"scratch/targets.yaml of 2027-01-01T05:07:56.814Z","content":{"file":"scratch/targets.yaml","at":1798780076814},"staleAt":1798780512143},{"service":"web","site":"fra","source":"file:plain","endpoints":[{"address":"192.0.2.31","weight":4}],"since":[1798780092225],"isInitial":true,"at":1798780212327,"writtenAt":1798780212327,"server":"iad/ns2","author":"scratch/plain.txt of 2027-01-01T05:07:56.813Z","content":{"file":"scratch/plain.txt","at":1798780076813},"staleAt":1798780512327},{"service":"web","site":"fra","source":"file:sd","endpoints":[{"address":"192.0.2.32"}],"since":[1798780092365],"isInitial":true,"at":1798780212597,"writtenAt":1798780212597,"server":"iad/ns2","author":"scratch/targets.json job=web of 2027-01-01T05:07:56.813Z","content":{"file":"scratch/targets.json job=web","at":1798780076813},"staleAt":1798780512597},{"service":"web","site":"fra","source":"asg","endpoints":[{"address":"192.0.2.21"},{"address":"192.0.2.22","weight":7}],"since":[1798780217873,1798780217873],"at":1798780217873,"writtenAt":1798780217856,"server":"fra/ns1","author":"asg"},{"service":"web","site":"fra","source":"gone","endpoints":[{"address":"192.0.2.29"}],"since":[1798780218097],"at":1798780218097,"writtenAt":1798780218097,"server":"fra/ns1","author":"admin"},{"service":"web","site":"iad","source":"shrunk","endpoints":[{"address":"198.51.100.26","heldUntil":1798783818253}],"since":[1798780218138],"at":1798780218253,"writtenAt":1798780218253,"server":"fra/ns1","author":"admin"},{"service":"cart.apps.shop.example","site":"iad","source":"cluster","endpoints":[{"address":"198.51.100.23"}],"since":[1798780218371],"at":1798780218371,"writtenAt":1798780218370,"server":"fra/ns1","author":"admin","isWhole":true},{"service":"*","site":"iad","source":"cluster","endpoints":[],"at":1798780218371,"writtenAt":1798780218370,"server":"fra/ns1","author":"admin","staleAt":1824700218370},{"service":"web","site":"fra","source":"pods","endpoints":[{"address":"192.0.2.35"},{"address":"192.0.2.36","ready":false}],"since":[1798780218534,1798780218534],"at":1798780218534,"writtenAt":1798780218534,"server":"fra/ns1","author":"admin","isWhole":true},{"service":"*","site":"fra","source":"pods","endpoints":[],"at":1798780218534,"writtenAt":1798780218534,"server":"fra/ns1","author":"admin"},{"service":"web","site":"iad","source":"endpoint:198.51.100.24","endpoints":[{"address":"198.51.100.24","weight":2}],"since":[1798780223782],"at":1798780223782,"writtenAt":1798780223782,"server":"fra/ns1","author":"root","expiresAt":1824700223782,"isLeasedOnly":true},{"service":"web","site":"fra","source":"update:fra","endpoints":[{"address":"192.0.2.25","ttl":60,"names":["www.shop.example"]}],"since":[1798780224127],"at":1798780224126,"writtenAt":1798780224126,"server":"fra/ns1","author":"update:fra","forcedAt":1798780221769,"edits":{"at":{"192.0.2.25":1798780224126,"192.0.2.28":1798780221769},"others":[0,0]}}]}
      lbyeD+ESZX744E/6KtGif25EFm++gZMyDJfHE/8SAm9grCNnBnAYZPCPy0QkS3idTcmCTXv20GJ795PYS4g0Dw==
  - - SET
    - windrose:{shop}:server:iad/ns2:listsc
    - |-
      {"format":1,"life":1798780083497,"part":1,"body":[]}
      bbNDQkn84qkF41M7fbMSfyrV7ZaxmhX/vcIcyE5OBIOQ7oJ8yUKjlIcX4ZGiq5k5Rrh8JZqDM9XMrpelG6/pAQ==
  - - SET
    - windrose:{shop}:server:iad/ns2:listsd
    - |-
      {"format":1,"life":1798780083497,"part":1,"body":[]}
      GmnHk8BsSllOtmjb+Ze9E42LDhgv546NfmuJkPY4N5KOaaIQdcf6ETNMof1VuG3E3yEO4+quW01wO7km6BTZCA==
  - - SET
    - windrose:{shop}:server:iad/ns2:listse
    - |-
      {"format":1,"life":1798780083497,"part":1,"body":[]}
      U4CyaQ2YvKiXw/nI/z3wiBNyRWroARd3YgkjbPdfg+wy1CbQoxuwAfEw3GTKcwtkS5U6V5FMYlA/NEhCl+S7BA==
  - - SET
    - windrose:{shop}:server:iad/ns2:listsf
    - |-
      {"format":1,"life":1798780083497,"part":1,"body":[]}
      7hPjbh9ZhaVEy35O7J0H01pAQEg4Lvzff+MIsajmojSTu90larLkCQ7AXcgsWt/SdoZQ9RIMRjJiwpGaJ8sDAQ==
  - - SET
    - windrose:{shop}:server:iad/ns2:overrides
    - |-
      {"format":1,"life":1798780083497,"part":7,"body":{"made":[{"id":"a476920832","target":{"kind":"site","site":"sin"},"action":"drain","drill":true,"reason":"cleared","author":"admin","createdAt":1798780237622,"expiresAt":1798783837622},{"id":"d980cc59d8","target":{"kind":"site","site":"sin"},"action":"drain","drill":true,"reason":"running","author":"admin","createdAt":1798780238799,"expiresAt":1798866638799},{"id":"alert-1ba389a2b35f-mjuohs00-1016364021670","target":{"kind":"endpoint","service":"web","site":"sin","endpoint":"203.0.113.10"},"action":"drain","alerts":{"version":1,"replaces":[],"firing":[{"key":"1ba389a2b35f","start":1767225600000,"joined":1,"until":1799385042860,"name":"Disk"}],"resolved":[]},"reason":"alert Disk: disk full","author":"pager","createdAt":1798780242860,"expiresAt":1799385042860},{"id":"alert-91367d4550b6-mjuohs00-266720677997","target":{"kind":"pool","service":"near","site":"sin"},"action":"drain","alerts":{"version":1,"replaces":[],"firing":[{"key":"91367d4550b6","start":1767225600000,"joined":1,"until":1799385042860,"name":"Errors"},{"key":"de84b42eea2b","start":1767225600000,"joined":1,"until":1799385042860,"name":"Slow"}],"resolved":[]},"reason":"alert Errors (and 1 more)","author":"pager","createdAt":1798780242860,"expiresAt":1799385042860}],"cleared":[{"id":"a476920832","by":"root","at":1798780238295}],"partial":[{"id":"3ea093e99a","target":{"kind":"pool","service":"near","site":"fra"},"action":"drain","percent":25,"reason":"quarter","author":"alice","createdAt":1798780240102},{"id":"0ec456cebe","target":{"kind":"site","site":"iad"},"action":"drain","percent":10,"reason":"tenth","author":"alice","createdAt":1798780242312,"startsAt":7195046400000,"expiresAt":7195060800000}],"ends":{"start":1798780083497.43,"at":{"d980cc59d8":86555431,"alert-1ba389a2b35f-mjuohs00-1016364021670":604959606,"alert-91367d4550b6-mjuohs00-266720677997":604959606}}}}
      kxtOJ2gZzoFHBc7RZTI+pYCvpg6KL/Vuc5IVMTKUI++Z2cq2f3eumJVUT/ufUerclxziSACHvH02vKxV/nuFBw==
  - - SET
    - windrose:{shop}:server:iad/ns2:page
    - |-
      {"format":1,"life":1798780083497,"part":1,"body":{"url":null,"addresses":["127.0.0.1"]}}
      qFrNDTGKX1SYatYVcQ0Dn94vCnvpRwxogBNac/wKiXcQ7/wsx79Fj+SAkwGIPcYuuKqs/2FU6qWnQk6c2JSSCg==
  - - SET
    - windrose:{shop}:server:iad/ns2:pushes
    - |-
      {"format":1,"life":1798780083497,"part":1,"body":{"lived":59,"last":{}}}
      6vajpOCKqpfZVNhPbUU4lS4DSgAC/8QDegsVoMjHgwPcr+lH8yEhMlPPz8DQ8ORn5Ezr6BLOJF17SKrWHmx1Bw==
  - - SET
    - windrose:{shop}:server:iad/ns2:readings
    - |-
      {"format":1,"life":1798780083497,"part":6,"body":{"web/iad/srv:consul":{"digest":"rCQx1bLMa8rGl_4B","whole":{"digest":"-kslH5259WgzwV9e"}},"web/fra/file:plain":{"digest":"1idxrln7mvmZxx3q"},"web/fra/file:sd":{"digest":"qMSw62wC04yGVve1"},"web/fra/file:yaml":{"digest":"kmiUb_7SvRFfqf-p"}}}
      WrLb8YiixoGeVyE2M8WMoEOVhBI8T3/SCNjcPPR8vKTGBkGbUukwOdhQjs3KN17asMhJF8nUA7x0IL3iv32SBA==
  - - SET
    - windrose:{shop}:server:iad/ns2:receivers
    - |-
      {"format":1,"life":1798780083497,"part":1,"body":{"outlines":[]}}
      F38FHwUGAlK8+BdRuxx72NT/Q/Bg+TnnHMCJwXDQHmZ8KoHLasvdUXqU+tn2PlPyRVGUbFOtQHM2uo/uNV13Bg==
  - - SET
    - windrose:{shop}:server:iad/ns2:resolved
    - |-
      {"format":1,"life":1798780083497,"part":1,"body":{"made":[],"cleared":[]}}
      dobCPr8w5bX/YkiMyKRP5wQzPRn/7etpAfDrImNce3OqXAnm8mQh8jNE6w5yr5yKMNRWbD9QSXK+Zn5AY4GBBw==
  - - SET
    - windrose:{shop}:server:iad/ns2:revisions
    - |-
      {"format":1,"life":1798780083497,"part":5,"body":{"a79964be80b407bce2e822658a4e20bb7c9261d2deb0659bfec8041c78fea17a":"H4sIAAAAAAAAA61VTW/jNhD9KwOip0LLSE6CNjx1gV30UrSHpECByDBocmxxQ5ECSUvrNfzfi6Ekf6QJuof1QZaox5l5bx5HB7YxFiMTB6b8ziXU/Jt3yAT76enpD6ia2v0Gj399BBcraHxMrYwJA1RQNVDdt1ANcFtGQv35SKDaEfIjVItfeMlLXtWOFczJFiNPXxMTzJqYUMOA69o5HMChDLVrfT8vsoJFDL1RGPletpYJFk3CKGoHsAlSwAFysWEv4NPnApTspDJpL+CupB8cCWmkvkL+/fgeMhp3hXz8/W3kXFUuZMB1/gfovDVqL0BaOy6kZAVUcX7rbZyQY/nzPQA63XnjUhTwXD0seMkXvCqXZ0D0uzAnnH+dlWO91DkBUQWZVHOTl0nikdMpgv4vNMmwxRT5l+hdAVau0UZCffFrQbzgeB2DmvB+FHp7xk+qXzP7ld9XvCpLIlecSGXJXdzl2DH0AlYDrvkqqY4r7Th+lW1nkao5x8+9el6Ut+St6pZXZQEXT1UWjyxFQefO0DPGVMydKaauECfy00n8O6ovU7isOq++TnxXLue6ZNddZpPW/n+m+3OmU5wNDq8stZHG+h7Du76a475WfEzyUBZwuq+WBbTGrRqUNjV7AQs4vkH2gXhRCqXdd7M6gLRGRgGot3jdvIkdTZXRx/OcmRAUJKDyQUcBlzNoOpuN707QkfkJnd8RdFyPCTG3fRiG7ONiMgJdi6wuXYqRmdJudlXeuBrdfZpUk+TYdlam0a01+5nLros1E9TzebtULQp4HoZhOrm7Tst0cWo/wAFSNFtBavEX3JObEubHYsw47aeK0+DDy2UXy5vF3fJ8As7RKPEYbizBZ0Y0Pmdhfugcdz4hPP3zBDVLjQkaAvYmGu9qlrMOxungI85D2zhld5qkuRrny9pt0ZOeWia5ljGz36LfIGquYl8A5zcJY+Jtq9fLArSJSTqFArYBZVopE5TN/tjuZJAu4SQ2STPlmrsed6E3PaWoRgnfwmDoUa/WewHPuSVG6nzgl+9uUdZgPms1mz8bnz7XrIDBpIYmxYI+Gi9tAdbHNCVnx+O/ADsLSXAHAAA=","e2b77ed853cbb2b78a138406deb6f3695d13962a31407168bdd422a117ceb9e8":"H4sIAAAAAAAAA61VTW/jNhD9KwOip0LLiE6CNjx1gV30UrSHpECByDBocmxzQ5ECSVvrNfzfi6Ekf6QJuof1QZaox5l5bx5HB7ayDhOTB6bD1mc0/FvwyCT76enpDxCbxv8Gj399BJ8EbELKrUoZIwgQGxD3LYgebutEqD8fCdR4Qn4EMfuF17zmovGsYl61mHj+mplkzqaMBnpcNt5jDx5VbHwbdtMiq1jCuLMaE9+r1jHJks2YZOMBVlFJOEApNu4lfPpcgVad0jbvJdzV9IMjIa0yV8i/H99DJuuvkI+/v42cqiqF9Lgs/wBdcFbvJSjnhoWcnQSRprfBpRE5lD/dA6A3XbA+JwnP4mHGaz7jop6fASls45Rw+nVODfVS5yQkHVXWm5uyTBIPnE4RzH+hWcU15sS/pOArcGqJLhHqS1hK4gXH6xjUhPej0NszflT9mtmv/F5wUddErjqRKpL7tC2xU9xJWPS45IusO66N5/hVtZ1DquYcv/TqeVbfkrfELRd1BRdPoohHlqKgU2foGVOups5UY1eIE/npJP4d1VcoXFZdVl8nvqvnU12q6y6zKef+P9P9OdMpzgr7V5ZaKevCDuO7vprivlZ8SPJQV3C6F/MKWusXG1Qub/YSZnB8g+wD8aIU2vjvZnUA5axKEtCs8bp5IzuaKoOPpzkzIihIRB2iSRIuZ9B4NjehO0EH5id0eUfQYT1lxNL2vu+Lj6vRCHStirp0qQZm2vjJVWXjYnD3aVKNkmPbOZUHtzbsZ666LjVMUs+n7Uq3KOG57/vx5G47o/LFqf0AB8jJriWpxV9wT27KWB6rIeO4nyrOfYgvl12sb2Z38/MJOEejxEO4oYRQGNH4nIT5oXPch4zw9M8TNCyhDt5AxJ1NNviGlbS99SaGhNPUtl67rSFtrub5vPFrDCSoUVktVSr01xhWiIbrtKuA85uMKfO2Nct5BcamrLxGCeuIKi+0jdoVg6y3KiqfcVSbtBlzTW1P27izO0ohBg3fwmDcoVks9xKeS0+sMuXEz9/dop3FctgaNn03Pn1uWAW9zRsaFTP6ary0FbiQ8picHY//AmEn3uBxBwAA"}}
      rYALeH7R/oBNbicIH+q7IW3jhIrMU/HLjjbpoBcgTAIBzfuElam3I0SkLUngX30pWJLKrFqHjbILyVU0e6qgDw==
  - - SET
    - windrose:{shop}:server:iad/ns2:revoked
    - |-
      {"format":1,"life":1798780083497,"part":3,"body":{"made":[{"id":"83edbc017067a3dc","sha256":"6febbd9ab20396ce0b01a0fec36222606a52ef7905d2c01e6ff421ad16c4aa25","createdAt":1798780244989},{"id":"b28bf1a5f1650de5","sha256":"da2be133e2c37ce6b2e7cbda981c21573f10d154a23c0feb80e6d5533905320a","createdAt":1798780246191}],"cleared":[]}}
      i7XSdaU7MMy/oP5RM7hxAXiazRDGDiJTogQm7UlKzrrsyIgpzMDlzFGT02/Xj0ciU5wlxcd/SYlblno26YG5BQ==
  - - SET
    - windrose:{shop}:server:iad/ns2:rollouts
    - |-
      {"format":1,"life":1798780083497,"part":17,"body":{"ledger":[{"author":"root","reason":"back","kind":"rollback","plan":"Back to the revision of rollout 42d83f8de1.\nPlan: no clients move between sites.\n~ note.shop.example. TXT 3600 \"third revision\" -> 3600 \"second revision\"\n~ file shop.zone changed","content":"e2b77ed853cbb2b78a138406deb6f3695d13962a31407168bdd422a117ceb9e8","id":"b5ea8c0433","first":"fra/ns1","at":1798780207481,"parent":"5b90aaa9c2","knew":["5b90aaa9c2","42d83f8de1","e7e38b4b3c"],"forgot":0,"generation":4,"agreed":["fra/ns1","iad/ns2"],"doneAt":1798780217216},{"kind":"apply","author":"root","reason":"third","plan":"Plan: no clients move between sites.\n~ note.shop.example. TXT 3600 \"second revision\" -> 3600 \"third revision\"\n~ file shop.zone changed","origin":"vm:/tmp/windrose-release-9bomeT/next/windrose.yaml","content":"a79964be80b407bce2e822658a4e20bb7c9261d2deb0659bfec8041c78fea17a","id":"5b90aaa9c2","first":"fra/ns1","at":1798780189877,"parent":"42d83f8de1","knew":["42d83f8de1","e7e38b4b3c"],"forgot":0,"generation":3,"agreed":["fra/ns1","iad/ns2"],"doneAt":1798780197678},{"kind":"apply","author":"root","reason":"second","plan":"Plan: no clients move between sites.\n~ note.shop.example. TXT 3600 \"first revision\" -> 3600 \"second revision\"\n~ file shop.zone changed","origin":"vm:/tmp/windrose-release-9bomeT/next/windrose.yaml","content":"e2b77ed853cbb2b78a138406deb6f3695d13962a31407168bdd422a117ceb9e8","id":"42d83f8de1","first":"fra/ns1","at":1798780152821,"parent":"e7e38b4b3c","knew":["e7e38b4b3c"],"forgot":0,"generation":2,"agreed":["fra/ns1","iad/ns2"],"doneAt":1798780164763},{"kind":"apply","author":"root","reason":"first","plan":"Plan: 1 name removed (old.shop.example.); 67.6 % of the clients (by population) of near move; 100 % of the clients of near at fra move to another address there.\n- old.shop.example. is no longer steered (was near)\n~ moved.shop.example. is steered by web, was near\n+ new.shop.example. is steered by near\n~ near, then web A: 67.6 % of clients (by population) move\n~ near/fra A: 100 % of its clients move to another address\n~ near/iad A: 100 % of its clients move to another address\n~ near/sin A: 100 % of its clients move to another address\n~ note.shop.example. TXT 3600 \"own file\" -> 3600 \"first revision\"\n+ guarantees added\n~ file names.txt changed\n~ file shop.zone changed","origin":"vm:/tmp/windrose-release-9bomeT/next/windrose.yaml","content":"014eaa71a2e614f701a54d979dc6e1fd875cb8067a8ed1f0eeb198f764206367","id":"e7e38b4b3c","first":"fra/ns1","at":1798780121373,"parent":null,"knew":[],"forgot":0,"generation":1,"agreed":["fra/ns1","iad/ns2"],"doneAt":1798780132350}],"serving":"e2b77ed853cbb2b78a138406deb6f3695d13962a31407168bdd422a117ceb9e8","waiting":[]}}
      oENE9QGbGA+xWInry7JQatuKVL3DJEjKYB9uzgmGBNGfvMit/9pzEg1xbI5A/XNbXfk6ggIhWuYuy5qCeoHPCw==
  - - SET
    - windrose:{shop}:server:iad/ns2:traffic
    - |-
      {"format":1,"life":1798780083497,"part":1,"body":{"at":1798780260073,"firstAt":1798780245449,"spans":{"hour":{"series":[[1798780200000,{"queries":[["",2]]}]],"since":1798780200000,"lists":{"queries":[["",2]],"zones":[["counted.example.",2]],"types":[["A",1],["TXT",1]],"rcodes":[["NOERROR",2]],"names":[["ns1.counted.example.",2]],"countries":[["",2]],"resolversWithoutSubnet":[["127.0.0.1",2]]}},"day":{"series":[[1798779600000,{"queries":[["",2]]}]],"since":1798779600000,"lists":{"queries":[["",2]],"zones":[["counted.example.",2]],"types":[["A",1],["TXT",1]],"rcodes":[["NOERROR",2]],"names":[["ns1.counted.example.",2]],"countries":[["",2]],"resolversWithoutSubnet":[["127.0.0.1",2]]}},"week":{"series":[[1798779600000,{"queries":[["",2]]}]],"since":1798761600000,"lists":{"queries":[["",2]],"zones":[["counted.example.",2]],"types":[["A",1],["TXT",1]],"rcodes":[["NOERROR",2]],"names":[["ns1.counted.example.",2]],"countries":[["",2]],"resolversWithoutSubnet":[["127.0.0.1",2]]}}},"classes":[]}}
      zHa9KJWLBWpKKm5X2fEgAE6h366pdiHyVb4lmKvZi2PfA8K1KS4GZBfSPdx5gSXamvT4p/lB2DE98n+K6q9rAw==
  - - SET
    - windrose:{watch}:server:fra/ns1
    - |-
      {"format":1,"life":1798780338144,"beat":91,"start":1798780338144.47,"parts":{"overrides":6,"challenges":1,"pushes":6,"checks":2,"page":1,"detail":8,"told":2},"more":{"revoked":1,"resolved":1,"listsa":8,"listsb":4,"listsc":1,"listsd":1,"listse":1,"listsf":1,"receivers":1,"firing":3,"revisions":2,"rollouts":7,"readings":1,"incidents":5,"wantsa":3,"wantsb":1,"wantsc":1,"wantsd":1,"wantse":1,"wantsf":1,"votesa":5,"votesb":1,"votesc":1,"votesd":1,"votese":1,"votesf":1},"body":{"cut":false,"words":{"8671037c27659eb8":"BVE="},"version":"0.5.0","commit":"937e92057c69","time":1798780420000,"revision":"118de209533d","bareRevision":"7f76de697a8f","digest":"3095fa77ef0c","digestAt":1798780376159,"sources":"14st9k,,,,,1lnyxkf,1cbrvwp,xua2ml,,i4sezv,,,,,,","lived":70449,"queries":{"answered":0,"lost":0},"load":{},"uptime":77153,"steady":70449,"places":["fra"]}}
      jfp0VhqmxSL62eAiM/su7UFeLLgL1CcH0Ae0MrJ4IIkAwHu6oY8DFRjmbILrT17UzepLCWCs9U8h++K68Bq/AA==
  - - SET
    - windrose:{watch}:server:fra/ns1:challenges
    - |-
      {"format":1,"life":1798780338144,"part":1,"body":{"made":[],"cleared":[]}}
      Dr144Hxa04e1PPWf2Lf5KqHYLevUHVvUDgQEZuZLEVhku7qnUDXsBG+75/4RF4oiYGcFhmz2gpLmEqTk4r4kAg==
  - - SET
    - windrose:{watch}:server:fra/ns1:checks
    - |-
      {"format":1,"life":1798780338144,"part":2,"body":{"list":"8671037c27659eb8","targets":[{"site":"fra","id":"240a17de79f3e867c3248875a50f014e","address":"192.0.2.40","family":"ipv4","check":{"type":"command","name":"script","intervalMs":2000,"timeoutMs":1900,"rise":1,"fall":3,"jitter":0.1,"vantages":"all","argv":["probe"],"env":[]}},{"site":"iad","owner":"pay","id":"319bcebe60a6660a63a45a8a9498d614","address":"198.51.100.30","family":"ipv4","check":{"type":"command","name":"script","intervalMs":2000,"timeoutMs":1900,"rise":1,"fall":3,"jitter":0.1,"vantages":"all","argv":["probe"],"env":[]}},{"site":"fra","id":"34ba3bd678f7285c843a054e670d96c3","address":"192.0.2.70","family":"ipv4","check":{"type":"push","name":"heartbeat","intervalMs":0,"timeoutMs":0,"rise":1,"fall":1,"jitter":0,"ttlMs":86400000}},{"site":"sin","id":"3e3eb96ff777e3567907a83c84323c30","address":"203.0.113.60","family":"ipv4","check":{"type":"push","name":"heartbeat","intervalMs":0,"timeoutMs":0,"rise":1,"fall":1,"jitter":0,"ttlMs":86400000}},{"site":"fra","owner":"pay","id":"651f4c43195d3782dfad0be0f4faebf3","address":"192.0.2.30","family":"ipv4","check":{"type":"command","name":"script","intervalMs":2000,"timeoutMs":1900,"rise":1,"fall":3,"jitter":0.1,"vantages":"all","argv":["probe"],"env":[]}},{"site":"iad","id":"863cbb4eb227bf57f36eb617eaf9f689","address":"198.51.100.60","family":"ipv4","check":{"type":"push","name":"heartbeat","intervalMs":0,"timeoutMs":0,"rise":1,"fall":1,"jitter":0,"ttlMs":86400000}},{"site":"iad","id":"939651faef918fa461f9934d91ca6477","address":"198.51.100.50","family":"ipv4","check":{"type":"command","name":"share","intervalMs":2000,"timeoutMs":1900,"rise":5,"fall":10,"jitter":0.1,"whenUnreliable":"avoid","argv":["probe","share"],"env":[]}},{"site":"fra","id":"f8f86a404cbb91afe186ca57fda12484","address":"192.0.2.50","family":"ipv4","check":{"type":"command","name":"share","intervalMs":2000,"timeoutMs":1900,"rise":5,"fall":10,"jitter":0.1,"whenUnreliable":"avoid","argv":["probe","share"],"env":[]}}]}}
      b6z8F9ohsyUpGg/a/lcadkMPuArujfO22sPz6JLAhtrMwZS4K94sVOCTRfNnguRt57VfJNJ2nnQ6yQz5bf7QDA==
  - - SET
    - windrose:{watch}:server:fra/ns1:detail
    - |-
      {"format":1,"life":1798780338144,"part":8,"body":{"8671037c27659eb8":{"reasons":[["exit code 0",1,[0,1,4,6],false],["exit code 0",1,[7],false,false,false,51]],"latency":[15,11,0,0,10,0,6.9,21],"loads":[]}}}
      B5lDbwHtdPATJaaJjFg7Uc9EVFn9VFDaDSgHrAUktqrR6O3nuhb2B4V5rV9x7hecAQbg8LAIhaGyunRZaVyCCg==
  - - SET
    - windrose:{watch}:server:fra/ns1:firing
    - |-
      {"format":1,"life":1798780338144,"part":3,"body":["299be5aa/answers_failing:","f3c0b84e/sin"]}
      8oR8Rr7pm7RS7mwxg+N4iIkikbtRpDalpdp0i220cy/MEBlI1QPnTPXUKURDBAEb+w9mbXEDdQq0F7m/m3qvAg==
  - - SET
    - windrose:{watch}:server:fra/ns1:incidents
    - |-
      {"format":1,"life":1798780338144,"part":5,"body":{"has":"MPzSOIO9JvGBW1vf","horizon":0,"open":["sin-20270101T051256Z","fra-20270101T051255Z"],"offered":[]}}
      3z8mhxMFaw5L5TpzN0QrAPhEA1HuewEeHddOG5RBCIBW9njgfxPZZqtoRci2hLS3FF4nXCO53Nfc+CzY0V6TDg==
  - - SET
    - windrose:{watch}:server:fra/ns1:listsa
    - |-
      {"format":1,"life":1798780338144,"part":8,"body":[{"service":"tax","site":"iad","source":"asg","endpoints":[{"address":"198.51.100.99"}],"since":[1798780376222],"at":1798780376222,"writtenAt":1798780376222,"server":"fra/ns1","author":"sre","forcedAt":1798780376222}]}
      XNRcfBKnEFj9dgC45QEVSccH9Rxxi/0DPsedHV2fMTlcPzG2C/YKCKaq28AxfftTFFFpr/Xar87bezooVFUsDg==
  - - SET
    - windrose:{watch}:server:fra/ns1:listsb
    - |-
      {"format":1,"life":1798780338144,"part":4,"body":[{"service":"tax","site":"iad","source":"asg","endpoints":[{"address":"198.51.100.40"}],"since":[1798780347551],"at":1798780347551,"writtenAt":1798780347549,"server":"fra/ns1","author":"sre","forcedAt":1798780347551},{"service":"pay","site":"iad","source":"cluster","endpoints":[{"address":"198.51.100.31"}],"since":[1798780351476],"at":1798780351476,"writtenAt":1798780351472,"server":"fra/ns1","author":"pay-ci (team pay)","isWhole":true},{"service":"*:pay","site":"iad","source":"cluster","endpoints":[],"at":1798780351477,"writtenAt":1798780351472,"server":"fra/ns1","author":"pay-ci (team pay)","staleAt":1798780352472},{"service":"news","site":"iad","source":"cluster","endpoints":[{"address":"198.51.100.81"}],"since":[1798780351521],"at":1798780351521,"writtenAt":1798780351521,"server":"fra/ns1","author":"sre","isWhole":true},{"service":"*","site":"iad","source":"cluster","endpoints":[],"at":1798780351521,"writtenAt":1798780351521,"server":"fra/ns1","author":"sre","staleAt":1824700351521},{"service":"mail","site":"fra","source":"update:fra","endpoints":[{"address":"192.0.2.62","ttl":60,"names":["mail.watch.example"]}],"since":[1798780351639],"at":1798780351639,"writtenAt":1798780351636,"server":"fra/ns1","author":"update:fra","edits":{"at":{"192.0.2.61":1798780351639,"192.0.2.62":1798780351639},"others":[0,0],"replaced":["192.0.2.61"]}},{"service":"app","site":"fra","source":"endpoint:192.0.2.71","endpoints":[{"address":"192.0.2.71"}],"since":[1798780352295],"at":1798780352295,"writtenAt":1798780352295,"server":"fra/ns1","author":"root"}]}
      fojo5UFmFhjmL1xbw2OkLzQ0mlAeH9OxcA7BlozEAKri34SCe0f35fjeqo7Nz4xQnpJRIdUj7cbuIkw56jUhDA==
  - - SET
    - windrose:{watch}:server:fra/ns1:listsc
    - |-
      {"format":1,"life":1798780338144,"part":1,"body":[]}
      /lIVZus5uKVV8jS/kvR1r6GrhgkA86zVYvBrTmXTUwWJGthv8o7KsGk3IoLep1ZfxoygKgmMSa79AQCHvzSeBA==
  - - SET
    - windrose:{watch}:server:fra/ns1:listsd
    - |-
      {"format":1,"life":1798780338144,"part":1,"body":[]}
      A8MUcZVqq/X/eKz8h2U3BvIKkVEUaxO/P4T6UBeISOFAS/IFIkfIFpDtHhq1+bWX4z55vrzSwCwl3u+4nJ3nDQ==
  - - SET
    - windrose:{watch}:server:fra/ns1:listse
    - |-
      {"format":1,"life":1798780338144,"part":1,"body":[]}
      nJSn+VplC/FcP0nC9xF9ghenQ6EiYQdoYIAt2fQaCfJV76xYgxfPficNG0nZBPNTlGNWkyyyFYUdZxAlotQ+AA==
  - - SET
    - windrose:{watch}:server:fra/ns1:listsf
    - |-
      {"format":1,"life":1798780338144,"part":1,"body":[]}
      I42lIh6OkgpbMR+odSLQCvdY6Hsi5/xD1nmoTb20agyYtewohUO0MutK+mmRY2MpsrDzC43qYcFH9HHVZV6PCQ==
  - - SET
    - windrose:{watch}:server:fra/ns1:overrides
    - |-
      {"format":1,"life":1798780338144,"part":6,"body":{"made":[{"id":"c19d2c1f0a","target":{"kind":"team","team":"pay","site":"fra"},"action":"drain","reason":"all pools","author":"pay-ci (team pay)","createdAt":1798780351672},{"id":"9644301595","target":{"kind":"pool","service":"wiki","site":"fra"},"action":"down","outage":["wiki"],"reason":"move","author":"root","createdAt":1798780351965,"expiresAt":1801372351965},{"id":"9644301596","target":{"kind":"pool","service":"app","site":"fra"},"action":"drain","reason":"release","author":"sre","createdAt":1798780352336,"expiresAt":1798866752336,"deploy":{"sick":["app/fra/192.0.2.71"]}},{"id":"c19d2c1f0b","target":{"kind":"pool","service":"excused","site":"fra"},"action":"drain","reason":"repair","author":"root","createdAt":1798780352567},{"id":"9644301597","target":{"kind":"pool","service":"tax","site":"iad"},"action":"up","reason":"forgotten","author":"root","createdAt":1798780376003,"expiresAt":1801372376003}],"cleared":[],"ends":{"start":1798780338144.47,"at":{"9644301595":2592013821,"9644301596":86414192,"9644301597":2592037859}}}}
      V9orzwGrpKDQci9dlVHN9B+C81d77DkR+TGc/qevY24/MwoXrxc18SWM4lyDCRfD2NBfmWVP+Wh37HNjbgtcDQ==
  - - SET
    - windrose:{watch}:server:fra/ns1:page
    - |-
      {"format":1,"life":1798780338144,"part":1,"body":{"url":null,"addresses":["127.0.0.1"]}}
      l/7/P8eOPdFcl4AKsIomIVPd2/WuCIDCVEf1kIdmnEjeBb8AE3hhJYbf4ghyAnmInKBFX+3LePuwMJo6cPvYDQ==
  - - SET
    - windrose:{watch}:server:fra/ns1:pushes
    - |-
      {"format":1,"life":1798780338144,"part":6,"body":{"lived":31311,"last":{"34ba3bd678f7285c843a054e670d96c3":["ok","",29932,1798780346226,"fra/ns1"],"3e3eb96ff777e3567907a83c84323c30":["critical","flood",0,1798780376158,"fra/ns1"],"863cbb4eb227bf57f36eb617eaf9f689":["ok","",30061,1798780346096,"fra/ns1"],"3bfc253857ee758da882f9a8b4ad7e02":["ok","",24565,1798780351593,"fra/ns1"]}}}
      FCt7hZhD+XNx+zHkVg6AcH+cm3DGmeE4RnGsewKLNgxiJmK9EIL5V3PIWG5UBRdBqIiY15Eo4BggLCXKJmaYCg==
  - - SET
    - windrose:{watch}:server:fra/ns1:readings
    - |-
      {"format":1,"life":1798780338144,"part":1,"body":{}}
      YIHHCYKvavPTVONNNE+bXuqS0ol+ON+LjXj9Pw/1di0zt/uQSAHCqwOVlwvhelAW2yGrzxoXkWiaVft+nd80Bw==
  - - SET
    - windrose:{watch}:server:fra/ns1:receivers
    - |-
      {"format":1,"life":1798780338144,"part":1,"body":{"outlines":[{"id":"27b4fe4abc657b2e","text":"command receiver for tax"},{"id":"e1ad87a34e6af798","text":"command receiver for blog"}]}}
      oT+sV7dyXL1KF1ODg6TxM7BY1Qd70DkQxq3tRVrwL8Mh1owNTxugTR7hSdnAGNUZbJ6iheYNjz3mosxW7DngDQ==
  - - SET
    - windrose:{watch}:server:fra/ns1:resolved
    - |-
      {"format":1,"life":1798780338144,"part":1,"body":{"made":[],"cleared":[]}}
      J6o3UlWdpt3C2r9rupkfUzfYhucu/vT2G8zU31olNTOOM7t0uq0fTJf1XHAh1axGeAkaQULSPqzlbOcDT3I9Bw==
  - - SET
    - windrose:{watch}:server:fra/ns1:revisions
    - |-
      {"format":1,"life":1798780338144,"part":2,"body":{"5528f49de8f88b5283e9145a4639b12c2944ff2394f7127420e007ee424c7f3e":"H4sIAAAAAAAAA71Vy27bMBD8lYXQI8FIdpwmPLVAi16K9uD0ZAvFWlpbhClSIGk7qqF/L6iHH62NGA3QCynxMcOdWS730VIqcpHYRzv0WcF/GU2RiN49P3+FpJjrDzD9/hG0SzgpR7uCLHF6wbJSxKEwzpfoPFlIICkgmZSQ7GAcu7Dx2/TKvrmOWLSTOrfGEa+xVJGIVmQE7CFHjwt05ATMOL/z5Dwvy3yRQjPXTvowsYelxdBlZqO9rQV8+gwNA4n52eiPaRh1Up+NTr9AE8CygrK1E3MNUBBavyD0YaGvKxJQbVzBwHslIMnDcgCXWVmdLMlMWaLO2fAhYFZZs6CUgdSe7BaVgJFj4GVJZuMFJE9xXDoGS1RKwJiBlY4EJAy2qD2uQnCoVE9XoKXX2Vi38FbSJGawK0j/3GhLSuJCkQDcGtkG6chuZUadKh5fAn1llMxqAUuUymzJDqo4Br2EMOukSRlUxqjWodaLWco6q2bJ04jHfMTv47RTv41vXd9M0Md4wD+HncRpb/8seXrkk4QncRxGBzJ6yTaO8v9Ft1BmdSvXIflO+dqknY3iMY95koz5w0XGhyOjzBW9ifESOLt0joGxRKlOGVGpm8k6OQ9QWFVvOvu5O+9f00rTzr3CdwX68SL04xF6J9fyuijXUCf9/lB8u7vXFeO+YLYjAJYyY3Mn4FipuwnniWxbKcKN9fjChsvVduyY/f0H6xM0tKxPndCy3tTQss4VrCrWCxZa1kcY2i5igE2VY1uXZ3vwTq5ECI+vqQ7p46n9ZaCxbNcE7DRA+p2xraWDDPHd6D6FJp1rT1h2DmFbIYa9Fdb8TJnrQAxODGqR/y5XnehRw6KWMDyCFdahOzyKYWJ4oQ7F8Xiwf6uN5+6PL+bUuMupY1bA/o+kCFViML49ToX1sCXEVFnaSrMJYTRN0/wG9ZTdTOoHAAA="}}
      FNuNTA7Z3cd83C9p/0WiB45te/GfV7j3F19Z+ABPuwVvzoh1lFinRPcyyKrqZe4K0P0ttvhEgYMMMs/jwfluAA==
  - - SET
    - windrose:{watch}:server:fra/ns1:revoked
    - |-
      {"format":1,"life":1798780338144,"part":1,"body":{"made":[],"cleared":[]}}
      5Q424JIAXo6dYLgIKdbVX/9rOd6JLMstTN+uhy/B+yRkVo7ZYyP6jltOqx84jy47oLPirQE9NBNbK5Q9TmPXBw==
  - - SET
    - windrose:{watch}:server:fra/ns1:rollouts
    - |-
      {"format":1,"life":1798780338144,"part":7,"body":{"ledger":[{"plan":"Plan: no clients move between sites.\n+ pay.watch.example. is steered by pay\n~ check script, 2 targets: 2 passed\n+ services.pay: { policy: failover, ttl: 1s, checks: [script], pools: { fra: [192.0.2.30], iad: [198.51.100.30] } } added\n~ zones[\"watch.example\"].steer.pay is pay, was not set","origin":"vm:/tmp/windrose-release-9bomeT/pay/pay.yaml","reason":"first","kind":"apply","author":"root","team":"pay","previous":null,"heads":{},"ownContent":"147d1ba30d50a6a06aa41b30516fe63e54d6a7147a743b13cdfab19188ad8496","content":"5528f49de8f88b5283e9145a4639b12c2944ff2394f7127420e007ee424c7f3e","id":"2f493697b3","first":"fra/ns1","at":1798780350919,"parent":null,"knew":[],"forgot":0,"generation":1,"agreed":["fra/ns1"],"doneAt":1798780351406}],"serving":"5528f49de8f88b5283e9145a4639b12c2944ff2394f7127420e007ee424c7f3e","waiting":[]}}
      CDpdF/JrDGuw/k+If5POTARHtQL2ORdWNDa+UVS+HwuJbWrH9kNBs2kYj+s33iOJYD1R4mi4khHQefP0mV1pAw==
  - - SET
    - windrose:{watch}:server:fra/ns1:told
    - |-
      {"format":1,"life":1798780338144,"part":2,"body":{"f3c0b84e/sin":{"status":"down","harms":"CTh8SuVG FHC7K6hH","tickets":[0],"update":0,"hasNewKeys":true,"services":1,"id":"sin-20270101T051256Z","at":1798780377360,"isOwn":true},"299be5aa/answers_failing:":{"status":"down","harms":"Q6R-zxr8","update":0,"hasNewKeys":true,"services":0,"id":"answers_failing-20270101T051335Z","at":1798780415416,"isOwn":true}}}
      FhyOn+SoJCroxWwBU7SqCJ2vMnBB0sPHT9JwU5qPewrPVNqfNuhHD42cV7a/lDnwN6n6YTb0P+VBLnpZ0NITAg==
  - - SET
    - windrose:{watch}:server:fra/ns1:votesa
    - |-
      {"format":1,"life":1798780338144,"part":5,"body":[0,[2,"af16d6651eb9b65627e41b3663010111"],[3,"95f3cffeb8cc60b470fc5c20a8742328",[0,"exit code 2",3,0,null,false]],[4,"a1d2e0b01d71e5488c7bacaa111bb5ad",[1,"exit code 0",1,9.1]]]}
      Gf1Rvgrl3emNVolq41IdlpZwbKhYYsU75y6cMcBimkB28m9F/gG0HGucP0ZUDJgV+XWT5kXVEoI3NaRU9id9Bw==
  - - SET
    - windrose:{watch}:server:fra/ns1:votesb
    - |-
      {"format":1,"life":1798780338144,"part":1,"body":[0]}
      6S3g4r+AP1egmaKXii8fwDlwYtWvjNpPOSrPTSbCVF1O/CBD/j1J18BICzfTTu2xlV59ibj9QR/SzCGY5S79Dg==
  - - SET
    - windrose:{watch}:server:fra/ns1:votesc
    - |-
      {"format":1,"life":1798780338144,"part":1,"body":[0]}
      6aflwu0wRpv/n00zj4V6/6rg5ykafnIqFmUBiEScfPUwFswb/nGeWzhtz14ED+gKwGj4HbVFq8C74/z1mUMECQ==
  - - SET
    - windrose:{watch}:server:fra/ns1:votesd
    - |-
      {"format":1,"life":1798780338144,"part":1,"body":[0]}
      TZ0MqiLypmV+EMHdnMe1Yln0qJhfK3ygp4XRygCDIf/XzVSqyDLNO+rKp3OtdPL1tJmtkloOZ1F/VGctZ9lMBA==
  - - SET
    - windrose:{watch}:server:fra/ns1:votese
    - |-
      {"format":1,"life":1798780338144,"part":1,"body":[0]}
      ABWCBXYYF96g8RoE7LeNrfY2eRjAoR9I+k42HizecxVHOcIHEsaYUoRJlIWyzDJP4fq6+1q5rrT++ZFnYk1oDA==
  - - SET
    - windrose:{watch}:server:fra/ns1:votesf
    - |-
      {"format":1,"life":1798780338144,"part":1,"body":[0]}
      a3n/GWk6b9J8TbD+1dbW23WJR35uEu8ZihV9yRhc65J6QepU9Bw5LlfE5RM1nvtYVv5Mg+pXiAqdtWm3E97JDg==
  - - SET
    - windrose:{watch}:server:fra/ns1:wantsa
    - |-
      {"format":1,"life":1798780338144,"part":3,"body":[0,[0,"#d5589c5fc82eb756",{"type":"command","name":"script","intervalMs":2000,"timeoutMs":1900,"rise":1,"fall":3,"jitter":0.1,"vantages":"all","argv":["probe"],"env":[]}],[2,"a1d2e0b01d71e5488c7bacaa111bb5ad",["198.51.100.31","ipv4","#d5589c5fc82eb756","iad","","pay"]],[3,"95f3cffeb8cc60b470fc5c20a8742328",["198.51.100.99","ipv4","#d5589c5fc82eb756","iad"]],[4,"af16d6651eb9b65627e41b3663010111"]]}
      mxEwvz2udxwXabMghwgA6TkX6HvBicsMytyC2JUqxAe4gtp8p9HwyA6pXsvp/wqdIDdp36QVvE+t0cZxizjxAQ==
  - - SET
    - windrose:{watch}:server:fra/ns1:wantsb
    - |-
      {"format":1,"life":1798780338144,"part":1,"body":[0]}
      swCNKFlRJykKyslxlfz6B4ZpIWBcV0p8wS/1G6EzU0Cj838EYRQCK1g3SikAc1obM9g8QTC/WAue9bkhGdnIBw==
  - - SET
    - windrose:{watch}:server:fra/ns1:wantsc
    - |-
      {"format":1,"life":1798780338144,"part":1,"body":[0]}
      ZqJ/h6tY5uLj6PRRxHc4fusRgaSm+TNvnFsJ8sVwgs3xVsAgSzF9UrTTS+JEZnk4QeYlOO7CnoDujRLZgrWUDw==
  - - SET
    - windrose:{watch}:server:fra/ns1:wantsd
    - |-
      {"format":1,"life":1798780338144,"part":1,"body":[0]}
      rECmP7J4MAww/AEFBzBSMPHWXSwwrJXOGg8mTxUA0VPOV+w7FI0XPQpYgzBO8vro/H7zJVzS6/kPwBBdkJwrAg==
  - - SET
    - windrose:{watch}:server:fra/ns1:wantse
    - |-
      {"format":1,"life":1798780338144,"part":1,"body":[0]}
      CmWf248M9c1N5ZhkTxza8gMlqAth9dl7OxmFAKKs3BmAAF43guNrV4kjDvnWqBRrXz4DynQytykrltbm+Ss9Ag==
  - - SET
    - windrose:{watch}:server:fra/ns1:wantsf
    - |-
      {"format":1,"life":1798780338144,"part":1,"body":[0]}
      Nsws7Ke6hTBgRaQTmHCIBvuT0Rvgf4CL8I8SBeVz/kz+Gfs2RvIKJhfZAKNJe4bpCME7Cq6kERH1X+rfLoppAg==
