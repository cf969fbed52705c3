# Recorded by "npm run freeze". Do not edit. All keys and tokens were made for this test.
at: 2027-01-03T03:25:53.600Z
remembered:
  reader: R1tqx5SR3nsXcyzzsPiYS_V8MI0O9cRasoqkU5zwipg
  operator: tb4s0oCVt87djiIL2MsRSpuYknXsgzRqQkgI6xY5Dkg
  pusher: _nE-yJvn6ayP34bbFQ7PE_3rkDACWonA2hEVyjLpsgk
  past: 2027-01-03T03:21:46.565Z
  admin: ijoSYDDsqQjGTrGlPyUbEr7yfxuc75XO7-m6sKf-TQM
  asg: xBgMYVP9SdvvvUVKkZLfa6vPGtzmlrhMgjceZKfP-CI
  pager: 2C9ofvtS1KLYUBMtg9JC5dhv1MIgXuIbpRn-cLj65OQ
  expiring: IHAzSSWWBV9nlrEP_dDXzX-44tEFCOkjnk6pMtdS9XI
  expired: AThzhhsAZ_nEejYUiL4a-9q0kWNxrJyoeoEvQ6Z6nHM
  left: mZctKI9ILlJPqpSYHy-gJ65SD-cYmfu1zleElW52g8A
  returned: 6yLp1PQMKSVkIWwBRhEyRDNDz_XVvgU6y10qULJ2Ynw
  retired: 3h0zl4EdZFXGlv8m40gWpF7sm7ivG9Kh-bl0y8ZOkAU
  first: 69562285de
  head: ffaf04fb21
  clearedDrill: db1906d8e2
  listedAt: 2027-01-03T03:22:54.679Z
  runningDrill: fd52edc9ad
  openSession: 1798989777664.q0SrxUtD6IJgOGJzhaGQDBX40VOqVLXwzbQs66buZy4
  closedSession: 1798989778736.SUbqGp25xok9cXqJGeLGM0adyDRT7GuCb-iwnSkp-h8
  team: 2MRLt_9CDWYJFhX4x2dIIX0W3rcy1MplSzDka7EkuBU
  local: 2HZtjdnFTUkajhJn3qJ9zPdOS41yrmortIBzHVaZEjM
  platform: WVc7K89zXXiAX5vHANgNodcGf_UJ_jlNpmH2C0bbnFk
  ended: sin-20270103T032325Z
  open: fra-20270103T032326Z
  pay: kcRd7kVtvpDPtUJ6sZabqDdRdLRqi4BSsSkXjUJ6EV0
  sre: H8yLHRh_aK34MzA5zOD3dCmiqrDMwE4_st1K8Id-D4U
  deploy: 277694edfd
  ci: kMrsLe5KHQE7C1TqoimTZOnNP0qZaxAyTvRAK68_Cu4
  abandoned: 005fa7dd20
files:
  cart/cart.zone: |
    note.cart 300 TXT "second of the team"
  firm/keys/fleet.yaml: |
    # Public keys of the fleet, made by "windrose keys fleet"
    servers:
      fra/ns1: ["nRSwRa33vdO+2buXlGsW2Z4rhqvUS5G1BP/jUgX/EXA="]
      iad/ns2: ["R6K6DP/PSciUh2Gp3V2iAaUQkwaZOwW+imS1lkJl0rs="]
  firm/keys/server-fra-ns1.pem: |
    -----BEGIN PRIVATE KEY-----
    MC4CAQAwBQYDK2VwBCIEILjL8nCgxasF2PFb9b7Ew7mowSC0R9Fwl6GLfx5Ps4G3
    -----END PRIVATE KEY-----
  firm/keys/server-iad-ns2.pem: |
    -----BEGIN PRIVATE KEY-----
    MC4CAQAwBQYDK2VwBCIEIB8FCO9ID8645jaD4+cRpkMO4WUXQqo77zyAmje0i6iX
    -----END PRIVATE KEY-----
  firm/tokens.yaml: |
    # Tokens of the control API, by their hashes. Made by "windrose keys token"
    cart-ci:
      role: administer
      team: cart
      sha256: d21082d11ae4d7be602f805571f899d5935d19832fbb334ac128740ee3756a1a
    local:
      role: operate
      sites:
        - sin
      services:
        - wiki
      sha256: fcb3e214cc657a36743efc2cdc21934aaa89315abdd87c5a5d72bd913e05128b
    platform:
      role: administer
      sha256: 203c30e9ee1a3340e2e8f7dc99f86cad97a13b62eedd5a967166f5f2b2a6c368
  kept/NEXT-STEPS.txt: |
    1. On ns1 and ns2, open port 53 (UDP and TCP) to everybody, 8053 to operators, and 9153 only to Prometheus: the metrics need no token.
       Let all servers and agents reach your endpoints, and port 6380 of all stores.
       If your checks use files, copy them to the --local-dir of agent-sin.

    2. Set up ns1, ns2 and agent-sin.
       Put windrose's Debian package into this folder as windrose.deb. Each machine gets only its own folder:
         scp -r windrose.deb ns1 root@ns1:
         ssh root@ns1 'apt install -y ./windrose.deb && windrose setup ns1 && rm -r ns1'
         scp -r windrose.deb ns2 root@ns2:
         ssh root@ns2 'apt install -y ./windrose.deb && windrose setup ns2 && rm -r ns2'
         scp -r windrose.deb agent-sin root@agent-sin:
         ssh root@agent-sin 'apt install -y ./windrose.deb && windrose setup agent-sin && rm -r agent-sin'

    3. Wait until ns1, ns2 and agent-sin work.

    4. On your own computer, in this folder, name the servers for all commands:
         export WINDROSE_API="https://192.0.2.53:8053" WINDROSE_API_FALLBACKS="https://198.51.100.53:8053" WINDROSE_CA_FILE="$PWD/operator/ca.crt" WINDROSE_TOKEN_FILE="$PWD/operator/admin.token"

    5. Add these records to the parent of kept.example, unless it has them:
         kept.example. 300 IN NS ns1.kept.example.
         kept.example. 300 IN NS ns2.kept.example.
         ns1.kept.example. 300 IN A 192.0.2.53
         ns2.kept.example. 300 IN A 198.51.100.53

    6. Before you send real traffic, apply gslb/ if you have edited it. Then check the delegation, and ask each server:
         windrose check --production
         windrose check --production --api https://198.51.100.53:8053

    7. Keep gslb/ in git. Later, to change sites, services or records, edit the files in it, and then:
         windrose check gslb/gslb.yaml
         windrose apply gslb/gslb.yaml

    This command does steps 2 and 3 for you, and reminds you of the rest:
      windrose fleet sync --package windrose.deb
  kept/agent-sin/windrose-agent: |
    # For /etc/default/windrose-agent
    OPTIONS="--vantage sin --store rediss://192.0.2.53:6380 --store rediss://198.51.100.53:6380 --ca-file /etc/windrose/ca.crt --keys /etc/windrose/fleet.yaml --name agent --username windrose-agent-sin --password-file /etc/windrose/redis.password --signing-key /etc/windrose/fleet.key"
  kept/agent-sin/windrose/ca.crt: |
    -----BEGIN CERTIFICATE-----
    MIIBsTCCAVagAwIBAgIRAOf7cMepEaRGs+YTAnZjpYswCgYIKoZIzj0EAwIwNjE0
    MDIGA1UEAxMrd2luZHJvc2UgYXV0aG9yaXR5IDIwMjctMDEtMDNUMDM6MjM6Mjku
    NDg1WjAeFw0yNzAxMDIwMzIzMjlaFw0zNzAxMDIxNTIzMjlaMDYxNDAyBgNVBAMT
    K3dpbmRyb3NlIGF1dGhvcml0eSAyMDI3LTAxLTAzVDAzOjIzOjI5LjQ4NVowWTAT
    BgcqhkjOPQIBBggqhkjOPQMBBwNCAASUp9ZsOXz0W21Q0W3dHvkmjWRj/yMXch8o
    RR2kSpqV6yfKVtyJDSCzUk/x4GSQG7HFSeIWNAfGUdc1xVqMiA9so0UwQzASBgNV
    HRMBAf8ECDAGAQH/AgEAMA4GA1UdDwEB/wQEAwICBDAdBgNVHQ4EFgQU//4GIq66
    gd8S7LfsurpgeywObyIwCgYIKoZIzj0EAwIDSQAwRgIhALRXykihl3SYCuWCNX72
    5VS1vWBJGE2NnEMffnKbUps9AiEAlliHVafWA+MoOvyojSm2g931RlpeZFsVHof0
    Hrh5sEc=
    -----END CERTIFICATE-----
  kept/agent-sin/windrose/fleet.key: |
    -----BEGIN PRIVATE KEY-----
    MC4CAQAwBQYDK2VwBCIEIHx+6qk9Hb60edkkCXz8fkQDEndC2GevoRyT8jx5pztr
    -----END PRIVATE KEY-----
  kept/agent-sin/windrose/fleet.yaml: |
    # Public keys of all servers and agents
    servers:
      fra/ns1: ["H/tgjSPuanu7Z/fGL9Y3Bp5suJAV9T6vYiBqVfphJwM="]
      iad/ns2: ["5UACdAXOW6ueR1eY3R5zwz9OcghA29sBejdwQbonUHE="]
    agents:
      sin/agent: ["bFgWklvRtKoCPN6SG1htuA3ZWFo+BRcqLGAHGThLT6I="]
  kept/agent-sin/windrose/redis.password: |
    bvmSonS5fTVM7Q780engP4XbKgG5BSJqGxgI0NtwGz4
  kept/gslb/gslb.yaml: |
    # Made by "windrose init". The settings of all servers, without any secret: keep this folder in git.
    # After a change: windrose check gslb.yaml, then windrose apply gslb.yaml.

    health:
      # Each place with a server or an agent has one vote on what is healthy.
      vantages: { fra: {}, iad: {}, sin: {} }

    sites:
      fra: { title: Frankfurt am Main, at: [50.04, 8.56], country: DE }
      iad: { title: Dulles, at: [38.94, -77.46], country: US }

    # For all checks, also those of teams. A check with a timing key of its own inherits no timing key.
    check_defaults:
      # An endpoint is down when it has failed for 2 s. A failed or slow probe is followed up at once, from all places.
      interval: 5s
      fast_interval: 1s
      down_after: 2s
      keep_connection: 10m
      # Clients also leave a pool that stays up, but fails a steady share of its probes.
      when_unreliable: avoid
      vantages: all

    checks:
      web: { type: tcp, port: 443 }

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
    user windrose_admin #3b8e015d803712c294807b9c4606e79c43c9e1e36e687cabce1a1f1cab76aa55 on resetkeys resetchannels -@all +acl|setuser +acl|deluser +auth +client|setname
    user windrose-ns1 #565a21200d773cf0a279599f15383b8c5da5d5abe3d1074466c575b3dedc25eb on resetkeys resetchannels -@all ~windrose:{default}:* &windrose:{default} +set +multi +exec +scan +publish +subscribe +auth +select +ping +info +client|setname +cluster|slots +cluster|info +asking +readonly +getrange
    user windrose-ns2 #451e4252f0964304e6d12036eeb5bfe25031f6bc375f6cabd62b5e70bdd95de4 on resetkeys resetchannels -@all ~windrose:{default}:* &windrose:{default} +set +multi +exec +scan +publish +subscribe +auth +select +ping +info +client|setname +cluster|slots +cluster|info +asking +readonly +getrange
    user windrose-agent-sin #ac7e0dad71ff3c9d9aa2c8cc437f05df5b0173e5c966499103372b586f51de7b on resetkeys resetchannels -@all ~windrose:{default}:agent:sin/agent ~windrose:{default}:agent:sin/agent:detail ~windrose:{default}:agent:sin/agent:votes[abcdef] &windrose:{default} +set +multi +exec +scan +publish +subscribe +auth +select +ping +info +client|setname +cluster|slots +cluster|info +asking +readonly (%R~windrose:{default}:server:* %R~windrose:{default}:agent:sin/agent +getrange)
  kept/ns1/redis/windrose-admin.password: |
    73vdea4I_QiMC-X4J4SDp-6ymtzE7_Fi5vqvN0kTcT4
  kept/ns1/redis/windrose.crt: |
    -----BEGIN CERTIFICATE-----
    MIIBuzCCAWKgAwIBAgIRAJ/ek7H0PA6D9uI0knuOP6EwCgYIKoZIzj0EAwIwNjE0
    MDIGA1UEAxMrd2luZHJvc2UgYXV0aG9yaXR5IDIwMjctMDEtMDNUMDM6MjM6Mjku
    NDg1WjAeFw0yNzAxMDIwMzIzMjlaFw0zNzAxMDIxNTIzMjlaMA4xDDAKBgNVBAMT
    A25zMTBZMBMGByqGSM49AgEGCCqGSM49AwEHA0IABFJyWdW2Q6cXNgqaA6bXrPmw
    CyDrKgtQcRbp4UMRKMfFho5hZ7pZavuRvJ6VuBQqs+1wda5ZBKU8CZAoIi5BmQij
    eTB3MAwGA1UdEwEB/wQCMAAwDgYDVR0PAQH/BAQDAgeAMBMGA1UdJQQMMAoGCCsG
    AQUFBwMBMB8GA1UdIwQYMBaAFP/+BiKuuoHfEuy37Lq6YHssDm8iMCEGA1UdEQQa
    MBiCEG5zMS5rZXB0LmV4YW1wbGWHBMAAAjUwCgYIKoZIzj0EAwIDRwAwRAIgR8Xo
    w7TaHXefId/RR2kb2WWQNlO+Z2Z+aUiUr2jvscsCICyPMeTsPJbOAQi7D4tp5mK3
    DdxAE7NAbySXyUmDbxQ4
    -----END CERTIFICATE-----
  kept/ns1/redis/windrose.key: |
    -----BEGIN PRIVATE KEY-----
    MIGHAgEAMBMGByqGSM49AgEGCCqGSM49AwEHBG0wawIBAQQggwnDutkQEBdhHwP1
    CCYDdt6ORLnTKRk3D3nccG/2iEuhRANCAARSclnVtkOnFzYKmgOm16z5sAsg6yoL
    UHEW6eFDESjHxYaOYWe6WWr7kbyelbgUKrPtcHWuWQSlPAmQKCIuQZkI
    -----END PRIVATE KEY-----
  kept/ns1/windrose/ca.crt: |
    -----BEGIN CERTIFICATE-----
    MIIBsTCCAVagAwIBAgIRAOf7cMepEaRGs+YTAnZjpYswCgYIKoZIzj0EAwIwNjE0
    MDIGA1UEAxMrd2luZHJvc2UgYXV0aG9yaXR5IDIwMjctMDEtMDNUMDM6MjM6Mjku
    NDg1WjAeFw0yNzAxMDIwMzIzMjlaFw0zNzAxMDIxNTIzMjlaMDYxNDAyBgNVBAMT
    K3dpbmRyb3NlIGF1dGhvcml0eSAyMDI3LTAxLTAzVDAzOjIzOjI5LjQ4NVowWTAT
    BgcqhkjOPQIBBggqhkjOPQMBBwNCAASUp9ZsOXz0W21Q0W3dHvkmjWRj/yMXch8o
    RR2kSpqV6yfKVtyJDSCzUk/x4GSQG7HFSeIWNAfGUdc1xVqMiA9so0UwQzASBgNV
    HRMBAf8ECDAGAQH/AgEAMA4GA1UdDwEB/wQEAwICBDAdBgNVHQ4EFgQU//4GIq66
    gd8S7LfsurpgeywObyIwCgYIKoZIzj0EAwIDSQAwRgIhALRXykihl3SYCuWCNX72
    5VS1vWBJGE2NnEMffnKbUps9AiEAlliHVafWA+MoOvyojSm2g931RlpeZFsVHof0
    Hrh5sEc=
    -----END CERTIFICATE-----
  kept/ns1/windrose/fleet.key: |
    -----BEGIN PRIVATE KEY-----
    MC4CAQAwBQYDK2VwBCIEIHbsULIA5UE+97m8yZnaDeXvZG2L+d498+o+TLlryW4I
    -----END PRIVATE KEY-----
  kept/ns1/windrose/fleet.yaml: |
    # Public keys of all servers and agents
    servers:
      fra/ns1: ["H/tgjSPuanu7Z/fGL9Y3Bp5suJAV9T6vYiBqVfphJwM="]
      iad/ns2: ["5UACdAXOW6ueR1eY3R5zwz9OcghA29sBejdwQbonUHE="]
    agents:
      sin/agent: ["bFgWklvRtKoCPN6SG1htuA3ZWFo+BRcqLGAHGThLT6I="]
  kept/ns1/windrose/gslb.yaml: |
    # Made by "windrose init". A copy of gslb/gslb.yaml for the first start: edit and apply that file, not this one.
    # "windrose config pull FOLDER" brings this copy up to date.

    health:
      # Each place with a server or an agent has one vote on what is healthy.
      vantages: { fra: {}, iad: {}, sin: {} }

    sites:
      fra: { title: Frankfurt am Main, at: [50.04, 8.56], country: DE }
      iad: { title: Dulles, at: [38.94, -77.46], country: US }

    # For all checks, also those of teams. A check with a timing key of its own inherits no timing key.
    check_defaults:
      # An endpoint is down when it has failed for 2 s. A failed or slow probe is followed up at once, from all places.
      interval: 5s
      fast_interval: 1s
      down_after: 2s
      keep_connection: 10m
      # Clients also leave a pool that stays up, but fails a steady share of its probes.
      when_unreliable: avoid
      vantages: all

    checks:
      web: { type: tcp, port: 443 }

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
    MIIBvTCCAWKgAwIBAgIRAOZaxe7N6VXqXhQyenddTdQwCgYIKoZIzj0EAwIwNjE0
    MDIGA1UEAxMrd2luZHJvc2UgYXV0aG9yaXR5IDIwMjctMDEtMDNUMDM6MjM6Mjku
    NDg1WjAeFw0yNzAxMDIwMzIzMjlaFw0zNzAxMDIxNTIzMjlaMA4xDDAKBgNVBAMT
    A25zMTBZMBMGByqGSM49AgEGCCqGSM49AwEHA0IABI2PP4OJBTHogVbWiVas/Hfh
    K1J5Show5+gwwwCWF6tIpECK4H5cY8APpfS8qzQ+VfM8iY3N484MDvMTRIbAuRqj
    eTB3MAwGA1UdEwEB/wQCMAAwDgYDVR0PAQH/BAQDAgeAMBMGA1UdJQQMMAoGCCsG
    AQUFBwMBMB8GA1UdIwQYMBaAFP/+BiKuuoHfEuy37Lq6YHssDm8iMCEGA1UdEQQa
    MBiCEG5zMS5rZXB0LmV4YW1wbGWHBMAAAjUwCgYIKoZIzj0EAwIDSQAwRgIhAMwP
    +wpLLsRESaGpg4Bl5sJKpw/8VlFVr+5mRiH0czzoAiEAzgzFxiNxYM4Lx8VuYtbS
    yzq/40+22qoJ/V5wGyDI1Kc=
    -----END CERTIFICATE-----
  kept/ns1/windrose/ns1.key: |
    -----BEGIN PRIVATE KEY-----
    MIGHAgEAMBMGByqGSM49AgEGCCqGSM49AwEHBG0wawIBAQQgpF5RzSMUv4N1QmEQ
    MiWGCpnUokwVDyMiPfQf0VH1sIGhRANCAASNjz+DiQUx6IFW1olWrPx34StSeUoa
    MOfoMMMAlherSKRAiuB+XGPAD6X0vKs0PlXzPImNzePODA7zE0SGwLka
    -----END PRIVATE KEY-----
  kept/ns1/windrose/redis.password: |
    efcYMafA4Q9UkZGk1ECBWIm1pVTG1RNVGrw0j4ubYPY
  kept/ns1/windrose/tokens.yaml: |
    # Tokens of the control API, by their hashes
    admin:
      role: administer
      sha256: da4ec7662eb031638ca7a5716610327f7b3b663ce5b2ae9ef58bdf9a7ce4f408
  kept/ns1/windrose/windrose.yaml: |
    # Made by "windrose init". The settings of this machine. After a change: windrose check, then windrose reload.
    # For sites, checks, services and zones, edit and apply gslb/gslb.yaml. This is a copy of it for the first start:
    include: gslb.yaml

    listen: [192.0.2.53:53]
    state_dir: /var/lib/windrose
    # "windrose apply FILE" changes all servers at once. Turn it off if other tools deploy these files.
    revisions: on

    server:
      # Asks the parent zone for its NS and DS records. A lost delegation or a broken chain of trust is a page.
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
    user windrose_admin #41f89335d20a19aea4c9763d5aeb8bb80fa6496ba451a25d51cfb696c4c5fdea on resetkeys resetchannels -@all +acl|setuser +acl|deluser +auth +client|setname
    user windrose-ns1 #565a21200d773cf0a279599f15383b8c5da5d5abe3d1074466c575b3dedc25eb on resetkeys resetchannels -@all ~windrose:{default}:* &windrose:{default} +set +multi +exec +scan +publish +subscribe +auth +select +ping +info +client|setname +cluster|slots +cluster|info +asking +readonly +getrange
    user windrose-ns2 #451e4252f0964304e6d12036eeb5bfe25031f6bc375f6cabd62b5e70bdd95de4 on resetkeys resetchannels -@all ~windrose:{default}:* &windrose:{default} +set +multi +exec +scan +publish +subscribe +auth +select +ping +info +client|setname +cluster|slots +cluster|info +asking +readonly +getrange
    user windrose-agent-sin #ac7e0dad71ff3c9d9aa2c8cc437f05df5b0173e5c966499103372b586f51de7b on resetkeys resetchannels -@all ~windrose:{default}:agent:sin/agent ~windrose:{default}:agent:sin/agent:detail ~windrose:{default}:agent:sin/agent:votes[abcdef] &windrose:{default} +set +multi +exec +scan +publish +subscribe +auth +select +ping +info +client|setname +cluster|slots +cluster|info +asking +readonly (%R~windrose:{default}:server:* %R~windrose:{default}:agent:sin/agent +getrange)
  kept/ns2/redis/windrose-admin.password: |
    766_TwwqlSh-EY-9Me2QSIFiA3C-EcFqDHl3KDDHVJ0
  kept/ns2/redis/windrose.crt: |
    -----BEGIN CERTIFICATE-----
    MIIBuzCCAWKgAwIBAgIRAJyFTmc/Xie2AWDASCWmc/8wCgYIKoZIzj0EAwIwNjE0
    MDIGA1UEAxMrd2luZHJvc2UgYXV0aG9yaXR5IDIwMjctMDEtMDNUMDM6MjM6Mjku
    NDg1WjAeFw0yNzAxMDIwMzIzMjlaFw0zNzAxMDIxNTIzMjlaMA4xDDAKBgNVBAMT
    A25zMjBZMBMGByqGSM49AgEGCCqGSM49AwEHA0IABOU9nrtu6ypaRsWWApVnuNXq
    8UmPPAxbzsskMhmO5sf3Ep0LWwEKXdEuhRKtCwikMW5xNvwP/G5J+vQFnb2Ga0Cj
    eTB3MAwGA1UdEwEB/wQCMAAwDgYDVR0PAQH/BAQDAgeAMBMGA1UdJQQMMAoGCCsG
    AQUFBwMBMB8GA1UdIwQYMBaAFP/+BiKuuoHfEuy37Lq6YHssDm8iMCEGA1UdEQQa
    MBiCEG5zMi5rZXB0LmV4YW1wbGWHBMYzZDUwCgYIKoZIzj0EAwIDRwAwRAIgKBYB
    7PCeQAGRioFbrsQ4fh+mzl0LdbODLQ73xcJASFUCIHlPdz4YWuIezknTejZ2F+p1
    MPUU2lCvfOSqUN1IUznM
    -----END CERTIFICATE-----
  kept/ns2/redis/windrose.key: |
    -----BEGIN PRIVATE KEY-----
    MIGHAgEAMBMGByqGSM49AgEGCCqGSM49AwEHBG0wawIBAQQgA3gvMnSO1qVjOke5
    X2QoOtx3cgIbn7juUW4ohlJd3NyhRANCAATlPZ67busqWkbFlgKVZ7jV6vFJjzwM
    W87LJDIZjubH9xKdC1sBCl3RLoUSrQsIpDFucTb8D/xuSfr0BZ29hmtA
    -----END PRIVATE KEY-----
  kept/ns2/windrose/ca.crt: |
    -----BEGIN CERTIFICATE-----
    MIIBsTCCAVagAwIBAgIRAOf7cMepEaRGs+YTAnZjpYswCgYIKoZIzj0EAwIwNjE0
    MDIGA1UEAxMrd2luZHJvc2UgYXV0aG9yaXR5IDIwMjctMDEtMDNUMDM6MjM6Mjku
    NDg1WjAeFw0yNzAxMDIwMzIzMjlaFw0zNzAxMDIxNTIzMjlaMDYxNDAyBgNVBAMT
    K3dpbmRyb3NlIGF1dGhvcml0eSAyMDI3LTAxLTAzVDAzOjIzOjI5LjQ4NVowWTAT
    BgcqhkjOPQIBBggqhkjOPQMBBwNCAASUp9ZsOXz0W21Q0W3dHvkmjWRj/yMXch8o
    RR2kSpqV6yfKVtyJDSCzUk/x4GSQG7HFSeIWNAfGUdc1xVqMiA9so0UwQzASBgNV
    HRMBAf8ECDAGAQH/AgEAMA4GA1UdDwEB/wQEAwICBDAdBgNVHQ4EFgQU//4GIq66
    gd8S7LfsurpgeywObyIwCgYIKoZIzj0EAwIDSQAwRgIhALRXykihl3SYCuWCNX72
    5VS1vWBJGE2NnEMffnKbUps9AiEAlliHVafWA+MoOvyojSm2g931RlpeZFsVHof0
    Hrh5sEc=
    -----END CERTIFICATE-----
  kept/ns2/windrose/fleet.key: |
    -----BEGIN PRIVATE KEY-----
    MC4CAQAwBQYDK2VwBCIEIJs2nYVglnxVSTWTgeIoFDewogGTNubv9EnHw/sSbEIk
    -----END PRIVATE KEY-----
  kept/ns2/windrose/fleet.yaml: |
    # Public keys of all servers and agents
    servers:
      fra/ns1: ["H/tgjSPuanu7Z/fGL9Y3Bp5suJAV9T6vYiBqVfphJwM="]
      iad/ns2: ["5UACdAXOW6ueR1eY3R5zwz9OcghA29sBejdwQbonUHE="]
    agents:
      sin/agent: ["bFgWklvRtKoCPN6SG1htuA3ZWFo+BRcqLGAHGThLT6I="]
  kept/ns2/windrose/gslb.yaml: |
    # Made by "windrose init". A copy of gslb/gslb.yaml for the first start: edit and apply that file, not this one.
    # "windrose config pull FOLDER" brings this copy up to date.

    health:
      # Each place with a server or an agent has one vote on what is healthy.
      vantages: { fra: {}, iad: {}, sin: {} }

    sites:
      fra: { title: Frankfurt am Main, at: [50.04, 8.56], country: DE }
      iad: { title: Dulles, at: [38.94, -77.46], country: US }

    # For all checks, also those of teams. A check with a timing key of its own inherits no timing key.
    check_defaults:
      # An endpoint is down when it has failed for 2 s. A failed or slow probe is followed up at once, from all places.
      interval: 5s
      fast_interval: 1s
      down_after: 2s
      keep_connection: 10m
      # Clients also leave a pool that stays up, but fails a steady share of its probes.
      when_unreliable: avoid
      vantages: all

    checks:
      web: { type: tcp, port: 443 }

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
    MIIBuzCCAWGgAwIBAgIQbuwEbPXBaxOUiCWB3h7AGzAKBggqhkjOPQQDAjA2MTQw
    MgYDVQQDEyt3aW5kcm9zZSBhdXRob3JpdHkgMjAyNy0wMS0wM1QwMzoyMzoyOS40
    ODVaMB4XDTI3MDEwMjAzMjMyOVoXDTM3MDEwMjE1MjMyOVowDjEMMAoGA1UEAxMD
    bnMyMFkwEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAEDIPDegEs/9cciCBap72hdnef
    +BcqRGoyvIJlBI2JJeBOSDre0FYqclmdVXpb8uKevSHMwfo/axKpPmovJWAJTqN5
    MHcwDAYDVR0TAQH/BAIwADAOBgNVHQ8BAf8EBAMCB4AwEwYDVR0lBAwwCgYIKwYB
    BQUHAwEwHwYDVR0jBBgwFoAU//4GIq66gd8S7LfsurpgeywObyIwIQYDVR0RBBow
    GIIQbnMyLmtlcHQuZXhhbXBsZYcExjNkNTAKBggqhkjOPQQDAgNIADBFAiBsnEgv
    nuLxYa33A8/ODQEkyGgC2wQKBSkdHHDpGl4tRAIhAOODpZY1yVdSUyEEJVKtNiTy
    LBl5jR5TM6Dn6/qo4hMY
    -----END CERTIFICATE-----
  kept/ns2/windrose/ns2.key: |
    -----BEGIN PRIVATE KEY-----
    MIGHAgEAMBMGByqGSM49AgEGCCqGSM49AwEHBG0wawIBAQQgyqWsY9B5rxrUu7r1
    U/3/ceZ4a7B6ijSND86pw4+iJkehRANCAAQMg8N6ASz/1xyIIFqnvaF2d5/4FypE
    ajK8gmUEjYkl4E5IOt7QVipyWZ1Velvy4p69IczB+j9rEqk+ai8lYAlO
    -----END PRIVATE KEY-----
  kept/ns2/windrose/redis.password: |
    umRF4UqI7A9yeBQyoEi3yaBEYL3x74NrW5XJrpZohNw
  kept/ns2/windrose/tokens.yaml: |
    # Tokens of the control API, by their hashes
    admin:
      role: administer
      sha256: da4ec7662eb031638ca7a5716610327f7b3b663ce5b2ae9ef58bdf9a7ce4f408
  kept/ns2/windrose/windrose.yaml: |
    # Made by "windrose init". The settings of this machine. After a change: windrose check, then windrose reload.
    # For sites, checks, services and zones, edit and apply gslb/gslb.yaml. This is a copy of it for the first start:
    include: gslb.yaml

    listen: [198.51.100.53:53]
    state_dir: /var/lib/windrose
    # "windrose apply FILE" changes all servers at once. Turn it off if other tools deploy these files.
    revisions: on

    server:
      # Asks the parent zone for its NS and DS records. A lost delegation or a broken chain of trust is a page.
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
    TskTF9eYjKOAIJP3NdbP-hZ-Jvd3zf7xjrNUqQzLReg
  kept/operator/ca.crt: |
    -----BEGIN CERTIFICATE-----
    MIIBsTCCAVagAwIBAgIRAOf7cMepEaRGs+YTAnZjpYswCgYIKoZIzj0EAwIwNjE0
    MDIGA1UEAxMrd2luZHJvc2UgYXV0aG9yaXR5IDIwMjctMDEtMDNUMDM6MjM6Mjku
    NDg1WjAeFw0yNzAxMDIwMzIzMjlaFw0zNzAxMDIxNTIzMjlaMDYxNDAyBgNVBAMT
    K3dpbmRyb3NlIGF1dGhvcml0eSAyMDI3LTAxLTAzVDAzOjIzOjI5LjQ4NVowWTAT
    BgcqhkjOPQIBBggqhkjOPQMBBwNCAASUp9ZsOXz0W21Q0W3dHvkmjWRj/yMXch8o
    RR2kSpqV6yfKVtyJDSCzUk/x4GSQG7HFSeIWNAfGUdc1xVqMiA9so0UwQzASBgNV
    HRMBAf8ECDAGAQH/AgEAMA4GA1UdDwEB/wQEAwICBDAdBgNVHQ4EFgQU//4GIq66
    gd8S7LfsurpgeywObyIwCgYIKoZIzj0EAwIDSQAwRgIhALRXykihl3SYCuWCNX72
    5VS1vWBJGE2NnEMffnKbUps9AiEAlliHVafWA+MoOvyojSm2g931RlpeZFsVHof0
    Hrh5sEc=
    -----END CERTIFICATE-----
  kept/operator/ca.key: |
    -----BEGIN PRIVATE KEY-----
    MIGHAgEAMBMGByqGSM49AgEGCCqGSM49AwEHBG0wawIBAQQg8FZ9O9mTKpQKsg/j
    c4ZGFzHTtuJyvdrhrpDSs7VeqyqhRANCAASUp9ZsOXz0W21Q0W3dHvkmjWRj/yMX
    ch8oRR2kSpqV6yfKVtyJDSCzUk/x4GSQG7HFSeIWNAfGUdc1xVqMiA9s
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
    MC4CAQAwBQYDK2VwBCIEIFLXiGszaO8nlNc668Y79ecq61tVqI9tSpzK5WepoW0H
    -----END PRIVATE KEY-----
  keys/dnssec/Kgslb.example.+013+40357.key: |
    ; This is a key-signing key, keyid 40357, for gslb.example.
    ; Created: 20270103032131
    ; Publish: 20270102032131
    ; Activate: 20270102032131
    gslb.example. IN DNSKEY 257 3 13 wxFm/60eTXrKYx88sYhIzjoF5EsFHQA0m/ya60CAhK98HQUHlVzpOsOaml7Qf3hGKe9RUakGEhU2OC8foeiNJA==
  keys/dnssec/Kgslb.example.+013+40357.private: |
    Private-key-format: v1.3
    Algorithm: 13 (ECDSAP256SHA256)
    PrivateKey: iwqvEA3G6Ij3JqMTCBW+7bonWTwHtmBXlVRAKpfdwaA=
    Created: 20270103032131
    Publish: 20270102032131
    Activate: 20270102032131
  keys/fleet.yaml: |
    # Public keys of the fleet, made by "windrose keys fleet"
    servers:
      fra/ns1: ["ty0PJPgibInOBXs2CIWyJejv7H01ltDs8lyl8OUgHPg="]
      iad/ns2: ["4mCw/ybhvwSIQw/AcBuipsd+73jEXXN8NcEZCbe4P70="]
    agents:
      sin/probe-1: ["JHqIzQBxOtBsXtj/0EQvjE7XPjNwHItGA/MFMqKv1Qo="]
  keys/server-fra-ns1.pem: |
    -----BEGIN PRIVATE KEY-----
    MC4CAQAwBQYDK2VwBCIEIIY3mvC9v8srFZ7+SvJzr+hBbWsK//m0T/1UgcyfC+8x
    -----END PRIVATE KEY-----
  keys/server-iad-ns2.pem: |
    -----BEGIN PRIVATE KEY-----
    MC4CAQAwBQYDK2VwBCIEIBYQpGVDwfEwLQ79XxlHaYKXFNxX6unxDp+vc3DZ9+4h
    -----END PRIVATE KEY-----
  keys/tokens.yaml: |
    # Tokens of the control API, by their hashes. Made by "windrose keys token"
    grafana:
      role: read
      sha256: cba87e702238cbe1ce35b3dd450cd0ce37abcb59685329213e426105554bc689
    alice:
      role: operate
      sha256: bd1bc492cb43e6570237a8dccdba42cde5440e0c511bc007e892cf69dd4c13ab
    batch:
      role: push
      check: heartbeat
      sha256: f164887bdc1397de9094b1404f53c0ac482a6b0768272181ef4dcb2974619cb3
  meter/keys/fleet.yaml: |
    # Public keys of the fleet, made by "windrose keys fleet"
    servers:
      fra/ns1: ["uLSzl5ecRqDNOqsV+LJlx58bYAxGsQTPUD7hmEFwEBc="]
      iad/ns2: ["AJ9xPx3rs2RfNOJ9hdC9lZhoDKaZWap89ndlneMPkpQ="]
  meter/keys/server-fra-ns1.pem: |
    -----BEGIN PRIVATE KEY-----
    MC4CAQAwBQYDK2VwBCIEIFGochlFtbWSHuXNmmCZ/Tt01fkH62OZEIgqO9332BhC
    -----END PRIVATE KEY-----
  meter/keys/server-iad-ns2.pem: |
    -----BEGIN PRIVATE KEY-----
    MC4CAQAwBQYDK2VwBCIEIGsrcvlpxbXcUcEvmw1VrLSikr0/YAttGkKr3+COREEd
    -----END PRIVATE KEY-----
  meter/tokens.yaml: |
    # Tokens of the control API, by their hashes. Made by "windrose keys token"
    ci:
      role: administer
      sha256: 9f684ee0823249852291a4eb634822b9ce8a15ad429ca273287f0ddd36d7d8fa
  next/shop.zone: |
    $TTL 1h
    @ SOA ns1 hostmaster 1 1h 15m 1w 30s
    @ NS ns1
    ns1 A 127.0.0.1
    note TXT "third revision"
  shop/keys/fleet.yaml: |
    # Public keys of the fleet, made by "windrose keys fleet"
    servers:
      fra/ns1: ["JLVjkO3tjmuxJQKDPiLLbF6ulT78RXx3Cw5T+Q2239M="]
      iad/ns2: ["ZjfBuKg5N9r0bd7b27rF77xSagMFMGAF9AH0zQgwbB8="]
      sin/ns3: ["IV8OsZ2JPJ8pjPs6gY9xbEcW4+Di9AcXhWhfNRmY2nU="]
  shop/keys/server-fra-ns1.pem: |
    -----BEGIN PRIVATE KEY-----
    MC4CAQAwBQYDK2VwBCIEIEBhGgjlUhaUMtL5lm1BkuoYjA3OsC4ABpSbJItoafgX
    -----END PRIVATE KEY-----
  shop/keys/server-iad-ns2.pem: |
    -----BEGIN PRIVATE KEY-----
    MC4CAQAwBQYDK2VwBCIEIBT1ZstXMgQ+4lDeU5wOUhXzaVVQb+VpMxDlwUc3Y1qZ
    -----END PRIVATE KEY-----
  shop/keys/server-sin-ns3.pem: |
    -----BEGIN PRIVATE KEY-----
    MC4CAQAwBQYDK2VwBCIEIAxcjgGfG7jfx0ozGEEp+vA8RKXNhnlIYIyb9Ed0kE8C
    -----END PRIVATE KEY-----
  shop/tokens-all.yaml: |
    # Tokens of the control API, by their hashes. Made by "windrose keys token"
    admin:
      role: administer
      sha256: 6e22793a2c31d14bbfc6dc9f508441db322065bdbfe10c8a16533295fb86ffd6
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
      sha256: 04d6c524218d1f412b171faffce3f4e8c9591ae1b40a7ae24a45d43c8f3bda68
    pager:
      role: alert
      sites:
        - sin
      sha256: 77806e5baa228ba161c52773bbcacb790d3f44af98dac05334849474dcde1bfe
    expiring:
      role: operate
      sha256: 1555a8ce448130a5c907deb3ee4821b03fcd15183e4b1d2e8659bd31f17f3244 # issued 2027-01-03T03:21:59Z
      expires: 2036-12-31T03:21:59Z
    expired:
      role: operate
      sha256: bf86a7ed589cfd4d69c253d65a900b71f918b05476acb6e6a7b7365c56222340 # issued 2027-01-03T03:21:59Z
      expires: 2027-01-03T03:22:00Z
    left:
      role: operate
      sha256: 501c0c11c8b5a4e1955e8c5878070123bd40a9c831a9bf154ff0ec11c33c465f
    returned:
      role: operate
      sha256: bc9c348f4ba9f4a612e54c52a183f27ac7c14e2cf3197ecb0b498b6c9c7e4bd7
    retired:
      role: read
      sha256: 169a64bca65c72208253ff2f0c0f480a5013e1544c05c8f8cfc151706f547fe8
  shop/tokens-ns2.yaml: |
    # Tokens of the control API, by their hashes. Made by "windrose keys token"
    admin:
      role: administer
      sha256: 6e22793a2c31d14bbfc6dc9f508441db322065bdbfe10c8a16533295fb86ffd6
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
      sha256: 04d6c524218d1f412b171faffce3f4e8c9591ae1b40a7ae24a45d43c8f3bda68
    pager:
      role: alert
      sites:
        - sin
      sha256: 77806e5baa228ba161c52773bbcacb790d3f44af98dac05334849474dcde1bfe
    expiring:
      role: operate
      sha256: 1555a8ce448130a5c907deb3ee4821b03fcd15183e4b1d2e8659bd31f17f3244 # issued 2027-01-03T03:21:59Z
      expires: 2036-12-31T03:21:59Z
    expired:
      role: operate
      sha256: bf86a7ed589cfd4d69c253d65a900b71f918b05476acb6e6a7b7365c56222340 # issued 2027-01-03T03:21:59Z
      expires: 2027-01-03T03:22:00Z
    returned:
      role: operate
      sha256: bc9c348f4ba9f4a612e54c52a183f27ac7c14e2cf3197ecb0b498b6c9c7e4bd7
    retired:
      role: read
      sha256: 169a64bca65c72208253ff2f0c0f480a5013e1544c05c8f8cfc151706f547fe8
  shop/tokens.yaml: |
    # Tokens of the control API, by their hashes. Made by "windrose keys token"
    admin:
      role: administer
      sha256: 6e22793a2c31d14bbfc6dc9f508441db322065bdbfe10c8a16533295fb86ffd6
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
      sha256: 04d6c524218d1f412b171faffce3f4e8c9591ae1b40a7ae24a45d43c8f3bda68
    pager:
      role: alert
      sites:
        - sin
      sha256: 77806e5baa228ba161c52773bbcacb790d3f44af98dac05334849474dcde1bfe
    expiring:
      role: operate
      sha256: 1555a8ce448130a5c907deb3ee4821b03fcd15183e4b1d2e8659bd31f17f3244 # issued 2027-01-03T03:21:59Z
      expires: 2036-12-31T03:21:59Z
    expired:
      role: operate
      sha256: bf86a7ed589cfd4d69c253d65a900b71f918b05476acb6e6a7b7365c56222340 # issued 2027-01-03T03:21:59Z
      expires: 2027-01-03T03:22:00Z
    left:
      role: operate
      sha256: 501c0c11c8b5a4e1955e8c5878070123bd40a9c831a9bf154ff0ec11c33c465f
    retired:
      role: read
      sha256: 169a64bca65c72208253ff2f0c0f480a5013e1544c05c8f8cfc151706f547fe8
  state-agent/agent.json: |
    cedb48a363e09e8a43fe65d77228dde8e476b523714d872b0b4053a0faac99ec
    {"format":1,"prober":{"seenUp":["127.0.0.1"],"control":[],"list":"13df1ab6163e0814","words":"AQ=="},"exchange":{"start":1798946502699.364,"incarnation":1798946502699,"entries":{"server:fra/ns1":"{\"format\":1,\"life\":1798946496282,\"beat\":17,\"start\":1798946496282.5,\"parts\":{\"overrides\":6,\"challenges\":2,\"pushes\":4,\"checks\":1,\"page\":1,\"detail\":2},\"more\":{\"revoked\":1,\"resolved\":1,\"listsa\":1,\"listsb\":1,\"listsc\":1,\"listsd\":1,\"listse\":1,\"listsf\":1,\"receivers\":1,\"firing\":2,\"readings\":1,\"incidents\":2},\"body\":{\"cut\":false,\"words\":{\"b442e0bfaf39d998\":\"EA==\"},\"version\":\"0.6.0\",\"commit\":\"749c1a34f2aa\",\"time\":1798946510000,\"revision\":\"99aef2a1c2fa\",\"bareRevision\":\"b8ebd4e7ce59\",\"digest\":\"69098055697b\",\"digestAt\":1798946510160,\"sources\":\"\",\"lived\":12269,\"queries\":{\"answered\":0.1000114599331502,\"lost\":0},\"load\":{\"fra\":{\"fixed\":0,\"own\":0,\"taken\":0,\"gone\":0},\"iad\":{\"fixed\":0,\"own\":0,\"taken\":0,\"gone\":0},\"sin\":{\"fixed\":0,\"own\":0,\"taken\":0,\"gone\":0}},\"shares\":{\"sites\":{},\"sought\":0},\"uptime\":15624,\"steady\":12269,\"places\":[\"fra\",\"sin\"]}}\n/nBNmlhvFfcouVf/R6+DmXMeKtAaC6+eVigsrXxUkYCA4a7iUiVUyOZwjZS4+D8qzmNb8U/Waf6CXCC9xROeAg==","server:fra/ns1:checks":"{\"format\":1,\"life\":1798946496282,\"part\":1,\"body\":{\"list\":\"b442e0bfaf39d998\",\"targets\":[{\"site\":\"iad\",\"id\":\"1d91953b8aaf19d101fd6d00104f140a\",\"address\":\"198.51.100.70\",\"family\":\"ipv4\",\"check\":{\"type\":\"push\",\"name\":\"heartbeat\",\"intervalMs\":0,\"timeoutMs\":0,\"rise\":1,\"fall\":1,\"jitter\":0,\"ttlMs\":86400000}},{\"site\":\"fra\",\"id\":\"34ba3bd678f7285c843a054e670d96c3\",\"address\":\"192.0.2.70\",\"family\":\"ipv4\",\"check\":{\"type\":\"push\",\"name\":\"heartbeat\",\"intervalMs\":0,\"timeoutMs\":0,\"rise\":1,\"fall\":1,\"jitter\":0,\"ttlMs\":86400000}},{\"pool\":\"oo8cys\",\"site\":\"iad\",\"id\":\"b4e9603b402c3e28401e092456922e50\",\"address\":\"127.0.0.1\",\"family\":\"ipv4\",\"check\":{\"type\":\"http\",\"name\":\"app\",\"intervalMs\":4000,\"timeoutMs\":3500,\"rise\":5,\"fall\":6,\"jitter\":0.1,\"downAfterMs\":20000,\"keepConnectionMs\":600000,\"port\":21511,\"method\":\"GET\",\"path\":\"/\",\"headers\":{},\"expectStatus\":[[200,299]],\"bodyLimit\":65536,\"ownTiming\":{\"fall\":3}}}]}}\nhxEHh/oxOrf+XpsUNOJ5h5cXcv1/BWTkgURs0EHHpYmEkntyLfHeCBH1pHd0P2qJpFmOu6yWxcJppCFpdKfkBA=="}}}
  state-edited/alarm.json: |
    a3d2fcec7cfb9a7a7fa3ca9ba318be9a7b022af95e578c27d9def619be4128fb
    {"format":1,"served":{"ipv4 ":["web"]},"timers":{}}
  state-edited/history/2027-01-03.jsonl: |
    {"kind":"running","at":1798946586673,"since":1798946586673}
    {"kind":"configuration","at":1798946586673,"server":"fra/ns1","by":"start","revision":"d089a7699aed","changes":[],"error":null}
    {"kind":"served","at":1798946586673,"revision":"d089a7699aed"}
    {"kind":"configuration","at":1798946591509,"server":"fra/ns1","by":"root","revision":"9b7eec870c5a","reason":"edited","rollout":{"id":"723dfd0bbb","step":"apply"},"services":[],"changes":["file shop.zone changed"],"error":null}
    {"kind":"served","at":1798946591509,"revision":"9b7eec870c5a"}
    {"kind":"running","at":1798946592001,"since":1798946586673}
  state-edited/history/configurations/9b7eec870c5a.gz: |-
    [["{{folder}}/split/edited.yaml",251],["{{folder}}/split/gslb.yaml",379],["{{folder}}/split/edited.yaml*revision",534]]
    include: gslb.yaml
    listen: ["127.0.0.1:21508"]
    state_dir: ../state-edited
    revisions: on
    health: { vantage: fra, name: ns1, control: [] }
    control: { listen: "127.0.0.1:21509" }
    server: { udp_threads: 1, stop_delay: 0s, resolvers: ["127.0.0.1:21516"] }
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
    listen: ["127.0.0.1:21508"]
    state_dir: ../state-edited
    revisions: on
    health: { vantage: fra, name: ns1, control: [] }
    control: { listen: "127.0.0.1:21509" }
    server: { udp_threads: 1, stop_delay: 0s, resolvers: ["127.0.0.1:21516"] }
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
    {"format":1,"files":{"windrose.yaml":"include: gslb.yaml\nlisten: [\"127.0.0.1:21508\"]\nstate_dir: ../state-edited\nrevisions: on\nhealth: { vantage: fra, name: ns1, control: [] }\ncontrol: { listen: \"127.0.0.1:21509\" }\nserver: { udp_threads: 1, stop_delay: 0s, resolvers: [\"127.0.0.1:21516\"] }\n","{{folder}}/split/gslb.yaml":"geo: { databases: [../test.mmdb] }\nhealth: { ramp: 4m, vantages: { fra: {} } }\nserver: { edns_payload: 1400 }\nsites: { fra: { country: DE }, iad: { country: US } }\nservices: { web: { policy: failover, pools: { fra: [192.0.2.10], iad: [198.51.100.10] } } }\nzones: { shop.example: { records: shop.zone, steer: { www: web } } }\nguarantees: [{ service: web, served_by: [fra, iad] }]\n","{{folder}}/split/shop.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\nnote TXT \"own file\"\n"},"generation":0,"hides":"b36939992740"}
  state-edited/revision.json: |
    febb8b61c4fed55a6e338e54b7c21a3b796e62c68574bfdac9191ea9c474360c
    {"format":1,"files":{"windrose.yaml":"geo: { databases: [../test.mmdb] }\nhealth: { ramp: 4m, vantages: { fra: {} } }\nserver: { edns_payload: 1400 }\nsites: { fra: { country: DE }, iad: { country: US } }\nservices: { web: { policy: failover, pools: { fra: [192.0.2.10], iad: [198.51.100.10] } } }\nzones: { shop.example: { records: shop.zone, steer: { www: web } } }\nguarantees: [{ service: web, served_by: [fra, iad] }]\n","shop.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\nnote TXT \"first revision\"\n"}}
  state-edited/rollouts.json: |
    {{checksum}}
    {"format":1,"ledger":[{"kind":"apply","author":"root","reason":"edited","plan":"Plan: no clients move between sites.\n~ note.shop.example. TXT 3600 \"own file\" -> 3600 \"first revision\"\n~ file shop.zone changed","origin":"vm:{{folder}}/split/gslb.yaml","content":"1c5011c2665ac8a2d2e1f4316b0ae857f4794689944be771e6cd366f7e1c1c8a","id":"723dfd0bbb","first":"fra/ns1","at":1798946591245,"parent":null,"knew":[],"forgot":0,"generation":1,"agreed":["fra/ns1"],"doneAt":1798946591520}]}
  state-edited/rollouts/1c5011c2665ac8a2d2e1f4316b0ae857f4794689944be771e6cd366f7e1c1c8a.json.gz: '{"files":{"shop.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\nnote TXT \"first revision\"\n","windrose.yaml":"geo: { databases: [../test.mmdb] }\nhealth: { ramp: 4m, vantages: { fra: {} } }\nserver: { edns_payload: 1400 }\nsites: { fra: { country: DE }, iad: { country: US } }\nservices: { web: { policy: failover, pools: { fra: [192.0.2.10], iad: [198.51.100.10] } } }\nzones: { shop.example: { records: shop.zone, steer: { www: web } } }\nguarantees: [{ service: web, served_by: [fra, iad] }]\n"}}'
  state-edited/state.json: |
    57534c97bb7be27ae8c83073451eecd3ef2d2b18e9cfaff72e5ffc3b3cfc62de
    {"format":1,"verdicts":{"":{"web/fra/192.0.2.10":[1,5418,0,604800000,0,0],"web/iad/198.51.100.10":[1,5418,0,604800000,0,0]}},"newcomers":{},"absent":[],"pools":{},"unreliable":{"pools":{},"excused":{},"machines":{},"overloads":{}},"overrides":{"made":[],"cleared":[]},"challenges":{"made":[],"cleared":[]},"revoked":{"made":[],"cleared":[]},"resolved":{"made":[],"cleared":[]},"pushes":{},"shares":{"sites":{},"sought":0},"exchange":{"start":1798946585080.307,"incarnation":1798946585080,"entries":{}},"roster":{},"currentAt":1798946592006}
  state-edited/token: |
    1GlHnMKvEUGz9oaYtq5LulhJwsRA8jhxWIp9Tds2UQQ
  state-edited/tracked-incidents.json: |
    a8285a425898774591fe533feb210111cbaea6c7dbc768f2816c2c63a1f15ea9
    {"format":1,"ids":[]}
  state-firm-ns1/access.json: |
    {{checksum}}
    {"format":1,"tokens":{"file":"{{folder}}/firm/tokens.yaml","names":{"d21082d11ae4d7be602f805571f899d5935d19832fbb334ac128740ee3756a1a":"cart-ci","fcb3e214cc657a36743efc2cdc21934aaa89315abdd87c5a5d72bd913e05128b":"local","203c30e9ee1a3340e2e8f7dc99f86cad97a13b62eedd5a967166f5f2b2a6c368":"platform"},"revocations":{}},"signOuts":{}}
  state-firm-ns1/alarm.json: |
    4d274867ebafa9a4a81b5a27396330b91ef00d17dfdfa2b353508cdbefe41610
    {"format":1,"served":{"ipv4 ":["wiki","cart","made.apps.firm.example"]},"timers":{}}
  state-firm-ns1/availability/2027-01-03.jsonl.gz: |
    ["wiki",null,[12060,2005,0,0],[["sin",12060,2005],["iad",12060,0]],[["sin","sin-20270103T032325Z",12206,12208,2005]]]
    ["cart","cart",[6034,2005,0,0],[["fra",6034,2005],["iad",6034,0]],[["fra","fra-20270103T032326Z",12206,12208,2005]]]
  state-firm-ns1/history/2027-01-03.jsonl: |
    {"kind":"running","at":1798946595812,"since":1798946595812}
    {"kind":"configuration","at":1798946595812,"server":"fra/ns1","by":"start","revision":"dd4c20a86fa2","changes":[],"error":null}
    {"kind":"served","at":1798946595812,"revision":"dd4c20a86fa2"}
    {"kind":"transition","endpoint":"wiki/sin/203.0.113.60","from":"unknown","to":"up","at":1798946596638,"reason":"pushed ok","sequence":1798946596638}
    {"kind":"transition","endpoint":"wiki/iad/198.51.100.60","from":"unknown","to":"up","at":1798946596665,"reason":"pushed ok","sequence":1798946596665}
    {"kind":"configuration","at":1798946602380,"server":"fra/ns1","by":"root","revision":"a1823c603166","reason":"first","team":"cart","rollout":{"id":"fcfc9948cf","step":"apply"},"services":["cart"],"changes":["services.cart added","zones[\"firm.example\"].steer.cart is cart, was not set"],"error":null}
    {"kind":"served","at":1798946602380,"revision":"a1823c603166"}
    {"kind":"transition","endpoint":"cart/fra/192.0.2.30","from":"unknown","to":"up","at":1798946602566,"reason":"pushed ok","sequence":1798946602566}
    {"kind":"transition","endpoint":"cart/iad/198.51.100.30","from":"unknown","to":"up","at":1798946602596,"reason":"pushed ok","sequence":1798946602596}
    {"kind":"configuration","at":1798946605218,"server":"fra/ns1","by":"root","revision":"1b8b02706d14","reason":"second","team":"cart","rollout":{"id":"c09855927e","step":"apply"},"services":[],"changes":[],"error":null}
    {"kind":"served","at":1798946605218,"revision":"1b8b02706d14"}
    {"kind":"override","at":1798946605662,"override":{"id":"0461e6b05b","target":{"kind":"pool","service":"cart","site":"iad"},"action":"drain","percent":10,"reason":"deploy","author":"cart-ci (team cart)","createdAt":1798946605662}}
    {"kind":"shares","at":1798946605863,"shares":[]}
    {"kind":"transition","endpoint":"wiki/sin/203.0.113.60","from":"up","to":"down","at":1798946605945,"reason":"flood","sequence":1798946605945}
    {"kind":"transition","endpoint":"cart/fra/192.0.2.30","from":"up","to":"down","at":1798946606026,"reason":"fire","sequence":1798946606026}
    {"kind":"told","at":1798946607957,"told":{"12178310/fra":{"status":"down","harms":"jXcG6Q2L drEJjhlj","update":0,"hasNewKeys":true,"services":1,"id":"fra-20270103T032326Z","at":1798946607957,"isOwn":true}}}
    {"kind":"transition","endpoint":"wiki/sin/203.0.113.60","from":"down","to":"up","at":1798946608019,"reason":"pushed ok","sequence":1798946608019}
    {"kind":"running","at":1798946608493,"since":1798946595812}
  state-firm-ns1/history/configurations/1b8b02706d14.gz: |-
    [["{{folder}}/firm/ns1.yaml",776],["{{folder}}/firm/gslb.yaml",670],["{{folder}}/firm/ns1.yaml*revision",1387]]
    include: gslb.yaml
    listen: ["127.0.0.1:21508"]
    state_dir: ../state-firm-ns1
    revisions: on
    health:
      stores: ["redis://127.0.0.1:21507"]
      namespace: firm
      vantage: fra
      name: ns1
      control: []
      keys: keys/fleet.yaml
      signing_key: keys/server-fra-ns1.pem
    control:
      listen: "127.0.0.1:21509"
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
      resolvers: ["127.0.0.1:21516"]
      check_ds: 5m
      proxy_protocol: { listen: ["127.0.0.1:21514"], from: [127.0.0.1] }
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
    listen: ["127.0.0.1:21508"]
    state_dir: ../state-firm-ns1
    revisions: on
    health:
      stores: ["redis://127.0.0.1:21507"]
      namespace: firm
      vantage: fra
      name: ns1
      control: []
      keys: keys/fleet.yaml
      signing_key: keys/server-fra-ns1.pem
    control:
      listen: "127.0.0.1:21509"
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
      resolvers: ["127.0.0.1:21516"]
      check_ds: 5m
      proxy_protocol: { listen: ["127.0.0.1:21514"], from: [127.0.0.1] }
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
    listen: ["127.0.0.1:21508"]
    state_dir: ../state-firm-ns1
    revisions: on
    health:
      stores: ["redis://127.0.0.1:21507"]
      namespace: firm
      vantage: fra
      name: ns1
      control: []
      keys: keys/fleet.yaml
      signing_key: keys/server-fra-ns1.pem
    control:
      listen: "127.0.0.1:21509"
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
      resolvers: ["127.0.0.1:21516"]
      check_ds: 5m
      proxy_protocol: { listen: ["127.0.0.1:21514"], from: [127.0.0.1] }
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
  state-firm-ns1/history/sources/2027-01-03.jsonl: |
    {"kind":"source","at":1798946605516,"service":"made.apps.firm.example","site":"fra","source":"update:fra","by":"update:fra","added":["192.0.2.77"],"removed":[],"reweighted":[]}
  state-firm-ns1/incidents/a1fae3882965c0557ecd33d4.json: '{"format":1,"server":"fra/ns1","savedAt":1798946608096,"incident":{"id":"sin-20270103T032325Z","site":"sin","reason":"flood","awaitsReason":false,"firstFailureAt":1798946605943,"downAt":1798946605960,"worseAt":1798946605960,"cachesExpireAt":1798946606960,"watchingSince":1798946595605,"services":[{"service":"wiki","moved":[{"to":"iad","share":1}],"outages":[{"seenAt":1798946605960,"began":{"earliest":null,"latest":1798946605943},"reason":"flood","awaitsReason":false,"isPartial":false,"isDown":true,"reach":0,"ttlMs":1000,"leftAt":1798946605960,"ended":{"earliest":1798946605943,"latest":1798946608023}}],"unserved":[],"periodsLeftOut":0,"weighted":{"by":"population","units":507191754,"moved":[{"to":"iad","share":1}]}}],"servers":[{"server":"fra/ns1","answersChangedAt":1798946605960}],"full":[],"upAt":1798946608023,"isRemoved":false},"fleet":[],"seenFrom":[],"isClockWrong":false,"traffic":[{"service":"wiki","answers":0,"moved":{"by":"population","units":507191754,"moved":[{"to":"iad","share":1}]}}],"actions":[],"pages":[{"at":1798946606169,"receiver":"/bin/false","status":"down","text":"Status unknown: no health check reaches any endpoint. New: site sin is down for wiki: flood; 100 % of the clients (by population) of wiki go to iad.","error":"exit code 1"},{"at":1798946608095,"receiver":"/bin/false","status":"up","text":"Resolved: site sin is up again for wiki, after 2 s. Status unknown: no health check reaches any endpoint.","error":"exit code 1"}]}'
  state-firm-ns1/incidents/fa2582e3ded48f216949f9eb.json: '{"format":1,"server":"fra/ns1","savedAt":1798946608471,"incident":{"id":"fra-20270103T032326Z","site":"fra","reason":"fire","awaitsReason":false,"firstFailureAt":1798946606025,"downAt":1798946606036,"worseAt":1798946606036,"cachesExpireAt":1798946607036,"watchingSince":1798946595605,"services":[{"service":"cart","moved":[{"to":"iad","share":1}],"outages":[{"seenAt":1798946606036,"began":{"earliest":null,"latest":1798946606025},"reason":"fire","awaitsReason":false,"isPartial":false,"isDown":true,"reach":0,"ttlMs":1000,"leftAt":1798946606036}],"unserved":[],"periodsLeftOut":0,"weighted":{"by":"population","units":507191754,"moved":[{"to":"iad","share":1}]}}],"servers":[{"server":"fra/ns1","answersChangedAt":1798946606036}],"full":[],"isRemoved":false},"fleet":[],"seenFrom":[],"isClockWrong":false,"traffic":[{"service":"cart","answers":0}],"actions":[{"at":1798946602380,"by":"root","text":"rollout fcfc9948cf; first; services.cart added; zones[\"firm.example\"].steer.cart is cart, was not set"},{"at":1798946605662,"by":"cart-ci (team cart)","text":"10 % drain of cart/iad made: deploy"}],"pages":[{"at":1798946607946,"receiver":"/bin/true","status":"down","text":"Status unknown: no health check reaches any endpoint. New: site fra is down for cart: fire; 100 % of the clients (by population) of cart go to iad.","error":null}]}'
  state-firm-ns1/instructions.json: |
    217ff19a89900227f8c443d58fb0755f5badd739fd531100188e82604a53334a
    {"format":1,"partial":[{"id":"0461e6b05b","target":{"kind":"pool","service":"cart","site":"iad"},"action":"drain","percent":10,"reason":"deploy","author":"cart-ci (team cart)","createdAt":1798946605662}],"revoked":{"made":[],"cleared":[]}}
  state-firm-ns1/migrated.json: |
    90a0046c0a07e8d34a61e347287be11e7f4f209cd468b06c6406458dfa3bf48f
    {"format":1,"done":["redis://127.0.0.1:21507 firm"]}
  state-firm-ns1/notices.json: |
    d09b1671aacbfdfa01995a0c613e740dc53820bf278662152a8191b1928826c6
    {"format":1,"told":{"21cd1860/attempt:0:sin":{"status":"down","update":0,"hasNewKeys":true,"services":1,"id":"sin-20270103T032325Z","harms":"WG3mow8- z4kzkLeh","at":1798946606160,"isOwn":true},"12178310/fra":{"status":"down","harms":"jXcG6Q2L drEJjhlj","update":0,"hasNewKeys":true,"services":1,"id":"fra-20270103T032326Z","at":1798946607957,"isOwn":true}}}
  state-firm-ns1/own-file: |
    {{folder}}/firm/ns1.yaml
  state-firm-ns1/own-settings.json: |
    {{checksum}}
    {"format":1,"files":{"windrose.yaml":"include: gslb.yaml\nlisten: [\"127.0.0.1:21508\"]\nstate_dir: ../state-firm-ns1\nrevisions: on\nhealth:\n  stores: [\"redis://127.0.0.1:21507\"]\n  namespace: firm\n  vantage: fra\n  name: ns1\n  control: []\n  keys: keys/fleet.yaml\n  signing_key: keys/server-fra-ns1.pem\ncontrol:\n  listen: \"127.0.0.1:21509\"\n  tokens: tokens.yaml\n  proxy:\n    addresses: [203.0.113.80]\n    header: X-User\n    groups_header: X-Groups\n    groups: { sre: { role: operate }, cart: { team: cart } }\n    users: { root: { role: administer }, robot: { team: cart } }\nnotify: [{ command: /bin/true, team: cart }, { command: /bin/false, services: [wiki] }]\nserver:\n  udp_threads: 1\n  stop_delay: 0s\n  resolvers: [\"127.0.0.1:21516\"]\n  check_ds: 5m\n  proxy_protocol: { listen: [\"127.0.0.1:21514\"], from: [127.0.0.1] }\n","{{folder}}/firm/gslb.yaml":"geo: { databases: [../test.mmdb] }\nsites: { fra: { country: DE }, iad: { country: US }, sin: { country: SG } }\nchecks: { heartbeat: { type: push, ttl: 1d } }\nservices:\n  wiki: { policy: failover, ttl: 1s, checks: [heartbeat], pools: { sin: [203.0.113.60], iad: [198.51.100.60] } }\n  app: { policy: all, ttl: 1s, pools: { fra: [] } }\nzones:\n  firm.example:\n    records: firm.zone\n    steer: { wiki: wiki }\n    templates: { \"*.apps\": app }\n    updates: [{ tsig: fra.key, site: fra, templates: [\"*.apps\"], networks: [192.0.2.0/24] }]\nteams:\n  cart:\n    names: [cart.firm.example, \"*.cart.firm.example\"]\n    networks: [192.0.2.0/24, 198.51.100.0/24]\n    checks: [heartbeat]\n","{{folder}}/firm/firm.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\n"},"generation":0,"hides":"244f208cd771"}
  state-firm-ns1/receivers.json: |
    a32358eecbfd87a001e254ff3d5099f4606cfb7fd838ae124c026bd552d940a3
    {"format":1,"refusals":{"21cd1860":"the last notification failed: exit code 1"}}
  state-firm-ns1/revision.json: |
    263d72a89cedf90205b06d124c1b124c7cb8f7211fccf6827bb9f4addb9430d8
    {"format":1,"files":{"windrose.yaml":"geo: { databases: [../test.mmdb] }\nsites: { fra: { country: DE }, iad: { country: US }, sin: { country: SG } }\nchecks: { heartbeat: { type: push, ttl: 1d } }\nservices:\n  wiki: { policy: failover, ttl: 1s, checks: [heartbeat], pools: { sin: [203.0.113.60], iad: [198.51.100.60] } }\n  app: { policy: all, ttl: 1s, pools: { fra: [] } }\nzones:\n  firm.example:\n    records: firm.zone\n    steer: { wiki: wiki }\n    templates: { \"*.apps\": app }\n    updates: [{ tsig: fra.key, site: fra, templates: [\"*.apps\"], networks: [192.0.2.0/24] }]\nteams:\n  cart:\n    names: [cart.firm.example, \"*.cart.firm.example\"]\n    networks: [192.0.2.0/24, 198.51.100.0/24]\n    checks: [heartbeat]\n","firm.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\n"},"teams":{"cart":{"files":{"team.yaml":"services:\n  cart: { policy: failover, ttl: 1s, checks: [heartbeat], pools: { fra: [192.0.2.30], iad: [198.51.100.30] } }\nzones: { firm.example: { steer: { cart: cart }, records: cart.zone } }\n","cart.zone":"note.cart 300 TXT \"second of the team\"\n"},"previous":{"team.yaml":"services:\n  cart: { policy: failover, ttl: 1s, checks: [heartbeat], pools: { fra: [192.0.2.30], iad: [198.51.100.30] } }\nzones: { firm.example: { steer: { cart: cart }, records: cart.zone } }\n","cart.zone":"note.cart 300 TXT \"first of the team\"\n"}}}}
  state-firm-ns1/rollouts.json: |
    {{checksum}}
    {"format":1,"ledger":[{"plan":"Plan: no clients move between sites.\n~ note.cart.firm.example. TXT 300 \"first of the team\" -> 300 \"second of the team\"","origin":"vm:{{folder}}/cart/cart.yaml","reason":"second","kind":"apply","author":"root","team":"cart","previous":"fcfc9948cf","heads":{},"ownContent":"c3bb0a5d31623a9cfc75cb4f9e0a92a500679555f5ddabe14a5ca840c2ec610d","content":"2bea00d0cbd55a71fa9cfe18fa5ca48d420c8762afa5daae7cfce91adbcf2dd4","id":"c09855927e","first":"fra/ns1","at":1798946605154,"parent":"fcfc9948cf","knew":["fcfc9948cf"],"forgot":0,"generation":2,"agreed":["fra/ns1"],"doneAt":1798946605232},{"plan":"Plan: 1 check not run in full; no clients are known to move between sites.\n+ cart.firm.example. is steered by cart\n+ note.cart.firm.example. TXT 300 \"first of the team\"\n? check heartbeat, 2 targets: 2 not run (a push check is not probed)\n+ services.cart added\n~ zones[\"firm.example\"].steer.cart is cart, was not set","origin":"vm:{{folder}}/cart/cart.yaml","allowUnserved":true,"reason":"first","kind":"apply","author":"root","team":"cart","previous":null,"heads":{},"ownContent":"45af6501b7a254d713877671d4cfc918e34b1e413a17d807e97ce258e22ccdb4","content":"dcf2e15be78ecd05a2a22b037b7b76ab835da928a4f77f515ed79c1ad105b6ef","id":"fcfc9948cf","first":"fra/ns1","at":1798946601996,"parent":null,"knew":[],"forgot":0,"generation":1,"agreed":["fra/ns1"],"doneAt":1798946602436}]}
  state-firm-ns1/rollouts/2bea00d0cbd55a71fa9cfe18fa5ca48d420c8762afa5daae7cfce91adbcf2dd4.json.gz: '{"files":{"firm.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\n","windrose.yaml":"geo: { databases: [../test.mmdb] }\nsites: { fra: { country: DE }, iad: { country: US }, sin: { country: SG } }\nchecks: { heartbeat: { type: push, ttl: 1d } }\nservices:\n  wiki: { policy: failover, ttl: 1s, checks: [heartbeat], pools: { sin: [203.0.113.60], iad: [198.51.100.60] } }\n  app: { policy: all, ttl: 1s, pools: { fra: [] } }\nzones:\n  firm.example:\n    records: firm.zone\n    steer: { wiki: wiki }\n    templates: { \"*.apps\": app }\n    updates: [{ tsig: fra.key, site: fra, templates: [\"*.apps\"], networks: [192.0.2.0/24] }]\nteams:\n  cart:\n    names: [cart.firm.example, \"*.cart.firm.example\"]\n    networks: [192.0.2.0/24, 198.51.100.0/24]\n    checks: [heartbeat]\n"},"teams":{"cart":{"files":{"cart.zone":"note.cart 300 TXT \"second of the team\"\n","team.yaml":"services:\n  cart: { policy: failover, ttl: 1s, checks: [heartbeat], pools: { fra: [192.0.2.30], iad: [198.51.100.30] } }\nzones: { firm.example: { steer: { cart: cart }, records: cart.zone } }\n"},"previous":{"cart.zone":"note.cart 300 TXT \"first of the team\"\n","team.yaml":"services:\n  cart: { policy: failover, ttl: 1s, checks: [heartbeat], pools: { fra: [192.0.2.30], iad: [198.51.100.30] } }\nzones: { firm.example: { steer: { cart: cart }, records: cart.zone } }\n"}}}}'
  state-firm-ns1/rollouts/dcf2e15be78ecd05a2a22b037b7b76ab835da928a4f77f515ed79c1ad105b6ef.json.gz: '{"files":{"firm.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\n","windrose.yaml":"geo: { databases: [../test.mmdb] }\nsites: { fra: { country: DE }, iad: { country: US }, sin: { country: SG } }\nchecks: { heartbeat: { type: push, ttl: 1d } }\nservices:\n  wiki: { policy: failover, ttl: 1s, checks: [heartbeat], pools: { sin: [203.0.113.60], iad: [198.51.100.60] } }\n  app: { policy: all, ttl: 1s, pools: { fra: [] } }\nzones:\n  firm.example:\n    records: firm.zone\n    steer: { wiki: wiki }\n    templates: { \"*.apps\": app }\n    updates: [{ tsig: fra.key, site: fra, templates: [\"*.apps\"], networks: [192.0.2.0/24] }]\nteams:\n  cart:\n    names: [cart.firm.example, \"*.cart.firm.example\"]\n    networks: [192.0.2.0/24, 198.51.100.0/24]\n    checks: [heartbeat]\n"},"teams":{"cart":{"files":{"cart.zone":"note.cart 300 TXT \"first of the team\"\n","team.yaml":"services:\n  cart: { policy: failover, ttl: 1s, checks: [heartbeat], pools: { fra: [192.0.2.30], iad: [198.51.100.30] } }\nzones: { firm.example: { steer: { cart: cart }, records: cart.zone } }\n"},"previous":{}}}}'
  state-firm-ns1/sources.jsonl: |
    {"savedAt":1798946605552,"silentMs":29,"horizon":{"marks":{},"latest":{"fra/ns1":1798946605482}}}
    {"service":"made.apps.firm.example","site":"fra","source":"update:fra","endpoints":[{"address":"192.0.2.77","ttl":60}],"since":[1798946605483],"at":1798946605482,"writtenAt":1798946605480,"server":"fra/ns1","author":"update:fra","edits":{"at":{"192.0.2.77":1798946605482},"others":[0,0]},"own":{"seenAt":1798946605491}}
  state-firm-ns1/state.json: |
    379fe5aeaa9f1934fb774b12575d34e635df079bbecf4fa4c36368a7de7a510b
    {"format":1,"verdicts":{"":{"wiki/sin/203.0.113.60":[1,487,1,2551,0,0],"wiki/iad/198.51.100.60":[1,11836,0,604800000,0,0],"cart/fra/192.0.2.30":[2,2470,1,2470,0,0],"cart/iad/198.51.100.30":[1,5905,0,604800000,0,0],"made.apps.firm.example/fra/192.0.2.77":[1,2664,0,604800000,0,0]}},"newcomers":{},"absent":[],"pools":{"wiki/sin":{"ipv4":[1,487,1,2551,0,0]},"cart/fra":{"ipv4":[2,2470,1,2470,0,0]}},"unreliable":{"pools":{},"excused":{},"machines":{},"overloads":{}},"overrides":{"made":[],"cleared":[],"partial":[{"id":"0461e6b05b","target":{"kind":"pool","service":"cart","site":"iad"},"action":"drain","percent":10,"reason":"deploy","author":"cart-ci (team cart)","createdAt":1798946605662}]},"challenges":{"made":[],"cleared":[]},"revoked":{"made":[],"cleared":[]},"resolved":{"made":[],"cleared":[]},"pushes":{"3e3eb96ff777e3567907a83c84323c30":["ok","",492,1798946608003,"fra/ns1"],"54efcfd2ca0b8ee854f6829ba7a12ea9":["critical","fire",2471,1798946606023,"fra/ns1"],"652035ee6a7ce94265ad24a3bd00c5ad":["ok","",5906,1798946602589,"fra/ns1"],"863cbb4eb227bf57f36eb617eaf9f689":["ok","",11836,1798946596659,"fra/ns1"]},"shares":{"sites":{},"sought":0},"exchange":{"start":1798946593623.185,"incarnation":1798946593623,"entries":{}},"roster":{},"currentAt":1798946608495}
  state-firm-ns1/token: |
    Lb2NP7GEcpIkDeJ5PQ8Jx-INbJe0l10FPxhTAzAlUHE
  state-firm-ns1/tracked-incidents.json: |
    efab3eab638502eb21171190097a7d800c87502de4b8ac111fe3b425c5c1412b
    {"format":1,"ids":["fra-20270103T032326Z","sin-20270103T032325Z"]}
  state-meter-ns1/access.json: |
    {{checksum}}
    {"format":1,"tokens":{"file":"{{folder}}/meter/tokens.yaml","names":{"9f684ee0823249852291a4eb634822b9ce8a15ad429ca273287f0ddd36d7d8fa":"ci"},"revocations":{}},"signOuts":{}}
  state-meter-ns1/alarm.json: |
    ec239840ca37cf063afde7c6551f7c972326efc2ae7c7fc1c80c0cb8ee5af429
    {"format":1,"served":{"ipv4 ":["pair","sampled","replica","own","app","city","gone"]},"timers":{"replica ipv4   ":45000}}
  state-meter-ns1/availability/2027-01-03.jsonl.gz: |
    ["pair",null,[52053,4006,0,0],[["fra",52053,8008]],[["fra",null,12304,12324,4006]]]
    ["sampled",null,[52053,8021,0,0],[["fra",52053,18024],["iad",52053,0]],[["fra",null,12312,12320,8021],["fra","fra-20270103T032552Z",12352,12352,0]]]
    ["replica",null,[52053,52053,0,0],[["fra",52053,52053]],[["fra",null,12300,12352,52053]]]
    ["own",null,[52053,0,0,0],[["fra",52053,0]],[]]
    ["gone",null,[50054,3995,1999,1999],[["iad",50054,1995]],[["iad","iad-20270103T032502Z",12302,12308,3995]]]
  state-meter-ns1/failed-shares.json: |
    e42c155b41b8fa2e8be6569da03a639cbd3439f7afb7260ec54d03265a41c199
    {"format":1,"at":1798946753453,"timers":[["replica",[["ipv4   false  ",{"windows":[{"share":0.8236174388517166,"highMs":50043},{"share":0.29320880770745583,"highMs":40040}],"proof":1.0799377593360993,"mean":1,"meanMs":52053,"calmMs":0,"chanceMs":24012,"isFiring":false}]]]]}
  state-meter-ns1/history/2027-01-03.jsonl: |
    {"kind":"running","at":1798946700121,"since":1798946700121}
    {"kind":"configuration","at":1798946700121,"server":"fra/ns1","by":"start","revision":"1a5cac2c55a7","changes":[],"error":null}
    {"kind":"served","at":1798946700121,"revision":"1a5cac2c55a7"}
    {"kind":"transition","endpoint":"replica/fra/127.0.0.1","from":"unknown","to":"down","isPassive":true,"at":1798946700588,"reason":"status 200, passive","sequence":1798946700588}
    {"kind":"transition","endpoint":"pair/fra/192.0.2.51","from":"unknown","to":"up","at":1798946700589,"reason":"exit code 0","sequence":1798946700589}
    {"kind":"transition","endpoint":"pair/fra/192.0.2.50","from":"unknown","to":"up","at":1798946700589,"reason":"exit code 0","sequence":1798946700590}
    {"kind":"transition","endpoint":"own/fra/127.0.0.1","from":"unknown","to":"up","at":1798946700590,"reason":"status 200","sequence":1798946700591}
    {"kind":"transition","endpoint":"sampled/iad/198.51.100.60","from":"unknown","to":"up","at":1798946700590,"reason":"exit code 0","sequence":1798946700592}
    {"kind":"transition","endpoint":"sampled/fra/192.0.2.60","from":"unknown","to":"up","at":1798946700590,"reason":"exit code 0","sequence":1798946700593}
    {"kind":"transition","endpoint":"gone/iad/198.51.100.90","from":"unknown","to":"up","at":1798946701004,"reason":"pushed ok","sequence":1798946701004}
    {"kind":"transition","endpoint":"gone/iad/198.51.100.90","from":"up","to":"down","at":1798946702237,"reason":"fire","sequence":1798946702237}
    {"kind":"transition","endpoint":"gone/iad/198.51.100.90","from":"down","to":"up","at":1798946706760,"reason":"pushed ok","sequence":1798946706760}
    {"kind":"override","at":1798946704661,"override":{"id":"005fa7dd1f","target":{"kind":"pool","service":"gone","site":"iad"},"action":"down","outage":["gone"],"reason":"move","author":"root","createdAt":1798946704661,"expiresAt":1798950304661}}
    {"kind":"override","at":1798946706799,"override":{"id":"005fa7dd20","target":{"kind":"pool","service":"app","site":"fra"},"action":"drain","reason":"release","author":"ci","createdAt":1798946706799,"expiresAt":1799033106799,"deploy":{"sick":[]}}}
    {"kind":"clearing","at":1798946706610,"clearing":{"id":"005fa7dd1f","by":"root","at":1798946706610}}
    {"kind":"shares","at":1798946710127,"shares":[]}
    {"kind":"problem","at":1798946710127,"action":"began","problem":"service_unhealthy","level":"error","subject":"replica","message":"service replica has passive endpoints, but no active one, answering fra anyway"}
    {"kind":"transition","endpoint":"sampled/fra/192.0.2.60","from":"up","to":"flapping","at":1798946720161,"reason":"unreliable: about 45 % of its probes fail","sequence":1798946720161}
    {"kind":"transition","endpoint":"pair/fra/192.0.2.50","from":"up","to":"flapping","at":1798946723251,"reason":"unreliable: about 50 % of its probes fail; left out of the answers","sequence":1798946723251}
    {"kind":"running","at":1798946753492,"since":1798946700121}
  state-meter-ns1/history/configurations/1a5cac2c55a7.gz: |
    [["{{folder}}/meter/ns1.yaml",582],["{{folder}}/meter/services.yaml",1230],["{{folder}}/meter/scratch/more.yaml",207],["{{folder}}/meter/meter.zone",92]]
    include: [services.yaml, scratch/more.yaml]
    listen: ["127.0.0.1:21508"]
    state_dir: ../state-meter-ns1
    check_defaults: { interval: 2s, timeout: 1900ms, fall: 10, keep_connection: 10m, when_unreliable: avoid, vantages: all }
    geo: { databases: [../test.mmdb] }
    health:
      stores: ["redis://127.0.0.1:21507"]
      namespace: meter
      vantage: fra
      name: ns1
      control: []
      local_dir: checks
      keys: keys/fleet.yaml
      signing_key: keys/server-fra-ns1.pem
    control: { listen: "127.0.0.1:21509", tokens: tokens.yaml }
    server: { udp_threads: 1, stop_delay: 0s, resolvers: ["127.0.0.1:21516"] }
    sites: { fra: { at: [50.11, 8.68] }, fra2: { at: [50.1, 8.75] }, iad: { country: US } }
    checks:
      heartbeat: { type: push, ttl: 1d }
      share: { type: command, command: [probe], quick_samples: off }
      quick: { type: command, command: [third], interval: 5s, timeout: 4s, fast_interval: 1s, fall: 10 }
      role: { type: http, port: 21511, expect: { status: [204] }, passive_when: { status: [200], body: ok } }
      own: { type: http, port: 21511, rise: 1, keep_connection: off, vantages: reached }
    services:
      pair: { policy: all, ttl: 1s, checks: [share], pools: { fra: [192.0.2.50, 192.0.2.51] } }
      sampled: { policy: failover, ttl: 1s, checks: [quick], pools: { fra: [192.0.2.60], iad: [198.51.100.60] } }
      replica: { policy: all, ttl: 1s, checks: [role], pools: { fra: [127.0.0.1] } }
      own: { policy: all, ttl: 1s, checks: [own], pools: { fra: [127.0.0.1] } }
      app: { policy: failover, ttl: 1s, pools: { fra: [192.0.2.70], iad: [198.51.100.70] } }
      city:
        policy: [{ nearest: { tolerance: 50km } }, weighted]
        pools: { fra: [192.0.2.80], fra2: [192.0.2.81], iad: [198.51.100.80] }
    zones:
      meter.example:
        records: meter.zone
        steer: { pair: pair, sampled: sampled, replica: replica, own: own, app: app, city: city }
    services: { gone: { policy: all, ttl: 1s, checks: [heartbeat], pools: { iad: [198.51.100.90] } } }
    zones: { gone.example: { records: "{{folder}}/meter/meter.zone", steer: { www: gone } } }
    $TTL 1h
    @ SOA ns1.elsewhere.example. hostmaster 1 1h 15m 1w 30s
    @ NS ns1.elsewhere.example.
  state-meter-ns1/incidents/79604788da65fd9cdf573d79.json: '{"format":1,"server":"fra/ns1","savedAt":1798946706774,"incident":{"id":"iad-20270103T032502Z","site":"iad","reason":"fire","awaitsReason":false,"firstFailureAt":1798946702227,"downAt":1798946702256,"worseAt":1798946702256,"cachesExpireAt":1798946705684,"watchingSince":1798946699699,"services":[{"service":"gone","moved":[],"outages":[{"seenAt":1798946702256,"began":{"earliest":null,"latest":1798946702227},"reason":"fire","awaitsReason":false,"isPartial":false,"isDown":true,"reach":0,"ttlMs":1000,"leftAt":1798946704684,"ended":{"earliest":1798946702227,"latest":1798946706767}}],"unserved":[{"clients":"gone","groups":["ipv4 "],"isCause":true,"began":{"earliest":null,"latest":1798946702227},"seenAt":1798946702256,"ended":{"earliest":1798946702227,"latest":1798946706767}}],"periodsLeftOut":0,"weighted":{"by":"population","units":507191754,"moved":[]}}],"servers":[{"server":"fra/ns1","answersChangedAt":1798946702256}],"full":[],"upAt":1798946706767,"isRemoved":false},"fleet":[],"seenFrom":[],"isClockWrong":false,"traffic":[{"service":"gone","answers":0,"moved":{"by":"population","units":507191754,"moved":[{"to":null,"share":1}]}}],"actions":[{"at":1798946704661,"by":"root","text":"down of gone/iad made: move"},{"at":1798946706610,"by":"root","text":"down of gone/iad cleared: move"}],"pages":[]}'
  state-meter-ns1/incidents/f2f159617c5e05b440c327f7.json: '{"format":1,"server":"fra/ns1","savedAt":1798946753472,"incident":{"id":"fra-20270103T032552Z","site":"fra","reason":"about 45 % of its probes fail","awaitsReason":false,"firstFailureAt":1798946752920,"downAt":1798946752920,"worseAt":1798946752920,"cachesExpireAt":1798946753920,"watchingSince":1798946699699,"services":[{"service":"sampled","moved":[{"to":"iad","share":1}],"partialUntil":null,"outages":[{"seenAt":1798946752920,"began":{"earliest":null,"latest":1798946752920},"reason":"about 45 % of its probes fail","awaitsReason":false,"isPartial":true,"isDown":false,"reach":0,"ttlMs":1000,"leftAt":1798946752920,"isUnreliable":true}],"unserved":[],"periodsLeftOut":0,"weighted":{"by":"population","units":507191754,"moved":[{"to":"iad","share":1}]}}],"servers":[{"server":"fra/ns1","answersChangedAt":1798946752920}],"full":[],"isRemoved":false},"fleet":[],"seenFrom":[],"isClockWrong":false,"traffic":[],"actions":[],"pages":[]}'
  state-meter-ns1/migrated.json: |
    aa791dac07d9d125d2885a2ffc0ad8ec0434bdaf99485d8adf23a8acd94feeb8
    {"format":1,"done":["redis://127.0.0.1:21507 meter"]}
  state-meter-ns1/own-file: |
    {{folder}}/meter/ns1.yaml
  state-meter-ns1/renewals.json: |
    97f38e45376516d160238e4855e0189498270f4808c0ad8990ac6910fc718ea4
    {"format":1,"renewals":{"005fa7dd20":{"count":0,"isLast":false}}}
  state-meter-ns1/state.json: |
    b678bbc570e9b50d43185ef57b9d2a8f9e1334b900fc774f6e4d021e762b3ac9
    {"format":1,"verdicts":{"":{"pair/fra/192.0.2.50":[1,52924,0,604800000,0,0],"pair/fra/192.0.2.51":[1,52924,0,604800000,0,0],"sampled/fra/192.0.2.60":[1,52924,0,604800000,0,0],"sampled/iad/198.51.100.60":[1,52924,0,604800000,0,0],"replica/fra/127.0.0.1":[2,52924,0,604800000,0,0,0,"now"],"own/fra/127.0.0.1":[1,52924,0,604800000,0,0],"app/fra/192.0.2.70":[1,53684,0,604800000,0,0],"app/iad/198.51.100.70":[1,53684,0,604800000,0,0],"city/fra/192.0.2.80":[1,53684,0,604800000,0,0],"city/fra2/192.0.2.81":[1,53684,0,604800000,0,0],"city/iad/198.51.100.80":[1,53684,0,604800000,0,0],"gone/iad/198.51.100.90":[1,46738,1,51270,0,0]}},"newcomers":{},"absent":[],"pools":{"gone/iad":{"ipv4":[1,46738,1,51270,0,0]}},"unreliable":{"pools":{"sampled/fra ipv4":{"memory":[2,33354,1,33354,0,0],"reaction":"avoided","percent":44}},"excused":{},"machines":{"pair/fra ipv4":{"pair/fra/192.0.2.50":{"memory":[2,30248,1,30248,0,0],"isOut":true}}},"overloads":{}},"overrides":{"made":[{"id":"005fa7dd1f","target":{"kind":"pool","service":"gone","site":"iad"},"action":"down","outage":["gone"],"reason":"move","author":"root","createdAt":1798946704661,"expiresAt":1798950304661},{"id":"005fa7dd20","target":{"kind":"pool","service":"app","site":"fra"},"action":"drain","reason":"release","author":"ci","createdAt":1798946706799,"expiresAt":1799033106799,"deploy":{"sick":[]}}],"cleared":[{"id":"005fa7dd1f","by":"root","at":1798946706610}]},"challenges":{"made":[],"cleared":[]},"revoked":{"made":[],"cleared":[]},"resolved":{"made":[],"cleared":[]},"pushes":{"4f03df95a6ab59b61d4b17355b1a0bc9":["ok","",46753,1798946706744,"fra/ns1"]},"shares":{"sites":{},"sought":0},"prober":{"seenUp":["192.0.2.51","198.51.100.60","192.0.2.60","192.0.2.50","127.0.0.1"],"control":[],"list":"efec3a660e0aab23","words":"VQU=","scores":{"46f7dc8969dead65a8a0f40b293ed00c":{"points":350,"isUnreliable":true,"probes":12.317902926254902,"failures":6.221163094068132,"percent":51},"e72c8e41fa929778158ab6a56f817257":{"points":288,"isUnreliable":false,"probes":11.548880536994798,"failures":4.458528754195581,"percent":43,"isQuick":true,"earlyPercent":44}}},"exchange":{"start":1798946696527.941,"incarnation":1798946696527,"entries":{}},"roster":{},"currentAt":1798946753497}
  state-meter-ns1/token: |
    d4zlXeRgJV0ADhycKNQRhM_hClQMsqOFrT-AhPXNaxA
  state-meter-ns1/tracked-incidents.json: |
    5485fb99730878ba86493eca884612d72668bd2906be081b1192b3a483dcfc16
    {"format":1,"ids":["fra-20270103T032552Z","iad-20270103T032502Z"]}
  state-ns1/access.json: |
    {{checksum}}
    {"format":1,"tokens":{"file":"{{folder}}/shop/tokens.yaml","names":{"6e22793a2c31d14bbfc6dc9f508441db322065bdbfe10c8a16533295fb86ffd6":"admin","04d6c524218d1f412b171faffce3f4e8c9591ae1b40a7ae24a45d43c8f3bda68":"asg","77806e5baa228ba161c52773bbcacb790d3f44af98dac05334849474dcde1bfe":"pager","1555a8ce448130a5c907deb3ee4821b03fcd15183e4b1d2e8659bd31f17f3244":"expiring","bf86a7ed589cfd4d69c253d65a900b71f918b05476acb6e6a7b7365c56222340":"expired","501c0c11c8b5a4e1955e8c5878070123bd40a9c831a9bf154ff0ec11c33c465f":"left","169a64bca65c72208253ff2f0c0f480a5013e1544c05c8f8cfc151706f547fe8":"retired"},"revocations":{"bc9c348f4ba9f4a612e54c52a183f27ac7c14e2cf3197ecb0b498b6c9c7e4bd7":"d38a4430fa0b0810"}},"signOuts":{"1555a8ce448130a5c907deb3ee4821b03fcd15183e4b1d2e8659bd31f17f3244":[1798989778736]}}
  state-ns1/alarm.json: |
    37612c78f8fd1f0b01e07bc4b4fb62737b6b1ee651b775d9f4cc18f681421c79
    {"format":1,"served":{"ipv4 ":["web","near","few","cdn","cart.apps.shop.example"],"ipv6 ":["cdn"]},"timers":{}}
  state-ns1/aliases.json: |
    ec13e4886b8ff677114d7e9ed8cfaf31762e75b6add3249d733e1a837a065d6f
    {"format":1,"aliases":[{"key":"\u0004edge\u0003cdn\u0007example\u0000","addresses":["192.0.2.61","192.0.2.62"],"ttl":3600,"resolvedAt":1798946532907}]}
  state-ns1/history/2027-01-03.jsonl: |
    {"kind":"running","at":1798946532397,"since":1798946532397}
    {"kind":"configuration","at":1798946532397,"server":"fra/ns1","by":"start","revision":"0eb579774fd5","changes":[],"error":null}
    {"kind":"served","at":1798946532397,"revision":"0eb579774fd5"}
    {"kind":"configuration","at":1798946541841,"server":"fra/ns1","by":"root","revision":"f270641b000b","reason":"first","rollout":{"id":"69562285de","step":"apply"},"services":[],"changes":["guarantees added","file names.txt changed","file shop.zone changed"],"error":null}
    {"kind":"served","at":1798946541841,"revision":"f270641b000b"}
    {"kind":"shares","at":1798946542398,"shares":[]}
    {"kind":"problem","at":1798946542398,"action":"began","problem":"guarantee_unproven","level":"warn","subject":"guarantees[0]","message":"guarantees[0] is not proven: service near: near/fra/192.0.2.40 has no check, so it would stay in the answers when its site is down"}
    {"kind":"configuration","at":1798946551598,"server":"fra/ns1","by":"root","revision":"361c89219a57","reason":"second","rollout":{"id":"dd39447c4a","step":"apply"},"services":[],"changes":["file shop.zone changed"],"error":null}
    {"kind":"served","at":1798946551598,"revision":"361c89219a57"}
    {"kind":"configuration","at":1798946552432,"server":"iad/ns2","by":"","revision":"f270641b000b","changes":[],"error":null}
    {"kind":"configuration","at":1798946557507,"server":"fra/ns1","by":"root","revision":"f859a671bc7f","reason":"third","rollout":{"id":"3dc776718a","step":"apply"},"services":[],"changes":["file shop.zone changed"],"error":null}
    {"kind":"served","at":1798946557507,"revision":"f859a671bc7f"}
    {"kind":"configuration","at":1798946560106,"server":"fra/ns1","by":"root","revision":"361c89219a57","reason":"back","rollout":{"id":"ffaf04fb21","step":"apply"},"services":[],"changes":["file shop.zone changed"],"error":null}
    {"kind":"served","at":1798946560106,"revision":"361c89219a57"}
    {"kind":"problem","at":1798946562433,"action":"began","problem":"source_failing","level":"warn","subject":"web/iad/shrunk","message":"source shrunk of web/iad suddenly lists less than half as many endpoints; keeping 1 healthy endpoint for 60 min"}
    {"kind":"configuration","at":1798946562433,"server":"iad/ns2","by":"","revision":"361c89219a57","changes":[],"error":null}
    {"kind":"override","at":1798946574679,"override":{"id":"db1906d8e2","target":{"kind":"site","site":"sin"},"action":"drain","drill":true,"reason":"cleared","author":"admin","createdAt":1798946574679,"expiresAt":1798950174679}}
    {"kind":"override","at":1798946575863,"override":{"id":"fd52edc9ad","target":{"kind":"site","site":"sin"},"action":"drain","drill":true,"reason":"running","author":"admin","createdAt":1798946575863,"expiresAt":1799032975863}}
    {"kind":"override","at":1798946576545,"override":{"id":"2df9c78380","target":{"kind":"pool","service":"near","site":"fra"},"action":"drain","percent":25,"reason":"quarter","author":"alice","createdAt":1798946576545}}
    {"kind":"override","at":1798946577360,"override":{"id":"c364e456d6","target":{"kind":"site","site":"iad"},"action":"drain","percent":10,"reason":"tenth","author":"alice","createdAt":1798946577360,"startsAt":7195046400000,"expiresAt":7195060800000}}
    {"kind":"override","at":1798946577518,"override":{"id":"alert-1ba389a2b35f-mjuohs00-1016364021670","target":{"kind":"endpoint","service":"web","site":"sin","endpoint":"203.0.113.10"},"action":"drain","reason":"alert Disk: disk full","author":"pager","createdAt":1798946577518,"expiresAt":1799551377518}}
    {"kind":"override","at":1798946577518,"override":{"id":"alert-91367d4550b6-mjuohs00-266720677997","target":{"kind":"pool","service":"near","site":"sin"},"action":"drain","reason":"alert Errors (and 1 more)","author":"pager","createdAt":1798946577518,"expiresAt":1799551377518}}
    {"kind":"clearing","at":1798946575520,"clearing":{"id":"db1906d8e2","by":"root","at":1798946575520}}
    {"kind":"problem","at":1798946582434,"action":"began","problem":"guarantee_broken","level":"error","subject":"guarantees[0]","message":"guarantees[0] is broken: Germany gets no healthy address when iad is down (service near, client 5.0.0.0/24, A)"}
    {"kind":"problem","at":1798946582434,"action":"ended","problem":"guarantee_unproven","level":"warn","subject":"guarantees[0]","message":"guarantees[0] is not proven: service near: near/fra/192.0.2.40 has no check, so it would stay in the answers when its site is down"}
    {"kind":"running","at":1798946584829,"since":1798946532397}
  state-ns1/history/configurations/0eb579774fd5.gz: |
    [["{{folder}}/shop/ns1.yaml",489],["{{folder}}/shop/services.yaml",1287],["{{folder}}/shop/geofeed.csv",19],["{{folder}}/shop/names.txt",31],["{{folder}}/shop/counted.zone",70],["{{folder}}/shop/shop.zone",90]]
    listen: ["127.0.0.1:21508"]
    state_dir: ../state-ns1
    revisions: on
    include: [services.yaml]
    geo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }
    sources: { grace: 1h }
    health:
      stores: ["redis://127.0.0.1:21507"]
      namespace: shop
      vantage: fra
      name: ns1
      control: []
      keys: keys/fleet.yaml
      signing_key: keys/server-fra-ns1.pem
    control: { listen: "127.0.0.1:21509", tokens: tokens.yaml }
    server: { udp_threads: 1, stop_delay: 0s, resolvers: ["127.0.0.1:21512"] }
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
    listen: ["127.0.0.1:21508"]
    state_dir: ../state-ns1
    revisions: on
    include: [services.yaml]
    geo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }
    sources: { grace: 1h }
    health:
      stores: ["redis://127.0.0.1:21507"]
      namespace: shop
      vantage: fra
      name: ns1
      control: []
      keys: keys/fleet.yaml
      signing_key: keys/server-fra-ns1.pem
    control: { listen: "127.0.0.1:21509", tokens: tokens.yaml }
    server: { udp_threads: 1, stop_delay: 0s, resolvers: ["127.0.0.1:21512"] }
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
    listen: ["127.0.0.1:21508"]
    state_dir: ../state-ns1
    revisions: on
    include: [services.yaml]
    geo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }
    sources: { grace: 1h }
    health:
      stores: ["redis://127.0.0.1:21507"]
      namespace: shop
      vantage: fra
      name: ns1
      control: []
      keys: keys/fleet.yaml
      signing_key: keys/server-fra-ns1.pem
    control: { listen: "127.0.0.1:21509", tokens: tokens.yaml }
    server: { udp_threads: 1, stop_delay: 0s, resolvers: ["127.0.0.1:21512"] }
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
    listen: ["127.0.0.1:21508"]
    state_dir: ../state-ns1
    revisions: on
    include: [services.yaml]
    geo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }
    sources: { grace: 1h }
    health:
      stores: ["redis://127.0.0.1:21507"]
      namespace: shop
      vantage: fra
      name: ns1
      control: []
      keys: keys/fleet.yaml
      signing_key: keys/server-fra-ns1.pem
    control: { listen: "127.0.0.1:21509", tokens: tokens.yaml }
    server: { udp_threads: 1, stop_delay: 0s, resolvers: ["127.0.0.1:21512"] }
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
  state-ns1/history/sources/2027-01-03.jsonl: |
    {"kind":"source","at":1798946533866,"service":"web","site":"fra","source":"file:plain","by":"scratch/plain.txt of 2027-01-03T03:22:01.280Z","added":["192.0.2.31"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798946533866,"service":"web","site":"iad","source":"srv:consul","by":"_web._tcp.cdn.example.","added":["198.51.100.33","198.51.100.34"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798946533867,"service":"web","site":"fra","source":"file:sd","by":"scratch/targets.json job=web of 2027-01-03T03:22:01.280Z","added":["192.0.2.32"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798946533867,"service":"web","site":"fra","source":"file:yaml","by":"scratch/targets.yaml of 2027-01-03T03:22:01.281Z","added":["192.0.2.34"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798946560976,"service":"web","site":"fra","source":"asg","by":"asg","added":["192.0.2.21","192.0.2.22"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798946561073,"service":"web","site":"fra","source":"gone","by":"admin","added":["192.0.2.29"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798946561228,"service":"web","site":"iad","source":"shrunk","by":"admin","added":["198.51.100.26"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798946561366,"service":"cart.apps.shop.example","site":"iad","source":"cluster","by":"admin","added":["198.51.100.23"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798946561464,"service":"web","site":"fra","source":"pods","by":"admin","added":["192.0.2.35","192.0.2.36"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798946562825,"service":"web","site":"iad","source":"endpoint:198.51.100.28","by":"root","added":["198.51.100.28"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798946563108,"service":"web","site":"fra","source":"update:fra","by":"update:fra","added":["192.0.2.28"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798946563289,"service":"web","site":"fra","source":"update:fra","by":"update:fra","added":[],"removed":[["192.0.2.28",1,1798946563066]],"reweighted":[]}
    {"kind":"source","at":1798946563986,"service":"web","site":"iad","source":"endpoint:198.51.100.24","by":"root","added":["198.51.100.24"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798946564055,"service":"web","site":"fra","source":"update:fra","by":"update:fra","added":["192.0.2.25"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798946574322,"service":"web","site":"iad","source":"endpoint:198.51.100.28","by":"","added":[],"removed":[["198.51.100.28",1,1798946562816]],"reweighted":[]}
    {"kind":"source","at":1798946575635,"service":"web","site":"fra","source":"gone","by":"admin","added":[],"removed":[["192.0.2.29",1,1798946561032]],"reweighted":[]}
  state-ns1/instructions.json: |
    1bbb96e07c8bcb1083a4afc66526aaa2c9095289f5f1d777876a971015ea80c0
    {"format":1,"partial":[{"id":"2df9c78380","target":{"kind":"pool","service":"near","site":"fra"},"action":"drain","percent":25,"reason":"quarter","author":"alice","createdAt":1798946576545},{"id":"c364e456d6","target":{"kind":"site","site":"iad"},"action":"drain","percent":10,"reason":"tenth","author":"alice","createdAt":1798946577360,"startsAt":7195046400000,"expiresAt":7195060800000}],"revoked":{"made":[{"id":"17399c4c3869e7d4","sha256":"501c0c11c8b5a4e1955e8c5878070123bd40a9c831a9bf154ff0ec11c33c465f","createdAt":1798946578321},{"id":"d38a4430fa0b0810","sha256":"bc9c348f4ba9f4a612e54c52a183f27ac7c14e2cf3197ecb0b498b6c9c7e4bd7","createdAt":1798946578961}],"cleared":[]}}
  state-ns1/migrated.json: |
    84512c16026b9cf348b796c4e0154ca7141b3f0becc2638e2ed69041ab3493e7
    {"format":1,"done":["redis://127.0.0.1:21507 shop"]}
  state-ns1/overridden.json: |
    9cec558103282d468626369c2107c08a35d15bacccbda121b52b24ed103a63b6
    {"format":1,"configured":["web/sin/203.0.113.10"]}
  state-ns1/own-file: |
    {{folder}}/shop/ns1.yaml
  state-ns1/own-settings.json: |
    {{checksum}}
    {"format":1,"files":{"windrose.yaml":"listen: [\"127.0.0.1:21508\"]\nstate_dir: ../state-ns1\nrevisions: on\ninclude: [services.yaml]\ngeo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }\nsources: { grace: 1h }\nhealth:\n  stores: [\"redis://127.0.0.1:21507\"]\n  namespace: shop\n  vantage: fra\n  name: ns1\n  control: []\n  keys: keys/fleet.yaml\n  signing_key: keys/server-fra-ns1.pem\ncontrol: { listen: \"127.0.0.1:21509\", tokens: tokens.yaml }\nserver: { udp_threads: 1, stop_delay: 0s, resolvers: [\"127.0.0.1:21512\"] }\n","{{folder}}/shop/services.yaml":"sites:\n  fra: { country: DE, capacity: 400000 }\n  iad: { country: US, capacity: 400000 }\n  sin: { country: SG, capacity: 400000 }\nservices:\n  web:\n    policy: all\n    ttl: 1s\n    pools:\n      fra:\n        endpoints: [192.0.2.10]\n        sources:\n          plain: { file: scratch/plain.txt }\n          sd: { file: scratch/targets.json, labels: { job: web } }\n          yaml: { file: scratch/targets.yaml }\n      iad: { endpoints: [198.51.100.10], sources: { consul: { srv: _web._tcp.cdn.example } } }\n      sin: [203.0.113.10, 203.0.113.11]\n  near: { policy: nearest, ttl: 1s, pools: { fra: [192.0.2.40], iad: [198.51.100.40], sin: [203.0.113.40] } }\n  app: { policy: all, ttl: 1s, pools: { fra: [192.0.2.50], iad: [] } }\n  few:\n    policy: failover\n    ttl: 1s\n    pools: { fra: { endpoints: [192.0.2.90, 192.0.2.91], min_healthy: 2 }, iad: [198.51.100.90] }\n  cdn: { policy: all, ttl: 1s, pools: { fra: [{ alias: edge.cdn.example }] } }\nzones:\n  counted.example: { records: counted.zone }\n  shop.example:\n    records: shop.zone\n    steer: { www: web, near: near, few: few, cdn: cdn }\n    steer_file: names.txt\n    templates: { \"*.apps\": app }\n    acme: [www]\n    updates:\n      - { tsig: fra.key, site: fra, names: [www], networks: [192.0.2.0/24] }\n      - { tsig: acme.key, acme: on }\n","{{folder}}/shop/geofeed.csv":"10.40.0.0/16,US,,,\n","{{folder}}/shop/names.txt":"listed web\nold near\nmoved near\n","{{folder}}/shop/counted.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\n","{{folder}}/shop/shop.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\nnote TXT \"own file\"\n"},"generation":0,"hides":"76e551d475af"}
  state-ns1/revision.json: |
    996741fe625bd8cf0243de5bcf4499825101fa512f8501a34244890c76cc20ad
    {"format":1,"files":{"windrose.yaml":"include: [services.yaml]\ngeo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }\nguarantees:\n  - { service: near, survives: 1 }\n  - { service: near, served_by: [fra, iad, sin] }\n  - { service: near, clients: \"country:DE\", within: 20000km, lost: 1 }\n","services.yaml":"sites:\n  fra: { country: DE, capacity: 400000 }\n  iad: { country: US, capacity: 400000 }\n  sin: { country: SG, capacity: 400000 }\nservices:\n  web:\n    policy: all\n    ttl: 1s\n    pools:\n      fra:\n        endpoints: [192.0.2.10]\n        sources:\n          plain: { file: scratch/plain.txt }\n          sd: { file: scratch/targets.json, labels: { job: web } }\n          yaml: { file: scratch/targets.yaml }\n      iad: { endpoints: [198.51.100.10], sources: { consul: { srv: _web._tcp.cdn.example } } }\n      sin: [203.0.113.10, 203.0.113.11]\n  near: { policy: nearest, ttl: 1s, pools: { fra: [192.0.2.40], iad: [198.51.100.40], sin: [203.0.113.40] } }\n  app: { policy: all, ttl: 1s, pools: { fra: [192.0.2.50], iad: [] } }\n  few:\n    policy: failover\n    ttl: 1s\n    pools: { fra: { endpoints: [192.0.2.90, 192.0.2.91], min_healthy: 2 }, iad: [198.51.100.90] }\n  cdn: { policy: all, ttl: 1s, pools: { fra: [{ alias: edge.cdn.example }] } }\nzones:\n  counted.example: { records: counted.zone }\n  shop.example:\n    records: shop.zone\n    steer: { www: web, near: near, few: few, cdn: cdn }\n    steer_file: names.txt\n    templates: { \"*.apps\": app }\n    acme: [www]\n    updates:\n      - { tsig: fra.key, site: fra, names: [www], networks: [192.0.2.0/24] }\n      - { tsig: acme.key, acme: on }\n","counted.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\n","names.txt":"listed web\nnew near\nmoved web\n","shop.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\nnote TXT \"second revision\"\n"}}
  state-ns1/rollouts.json: |
    {{checksum}}
    {"format":1,"ledger":[{"author":"root","reason":"back","kind":"rollback","plan":"Back to the revision of rollout dd39447c4a.\nPlan: no clients move between sites.\n~ note.shop.example. TXT 3600 \"third revision\" -> 3600 \"second revision\"\n~ file shop.zone changed","content":"e2b77ed853cbb2b78a138406deb6f3695d13962a31407168bdd422a117ceb9e8","id":"ffaf04fb21","first":"fra/ns1","at":1798946559729,"parent":"3dc776718a","knew":["3dc776718a","dd39447c4a","69562285de"],"forgot":0,"generation":4,"agreed":["fra/ns1","iad/ns2"],"doneAt":1798946560612},{"kind":"apply","author":"root","reason":"third","plan":"Plan: no clients move between sites.\n~ note.shop.example. TXT 3600 \"second revision\" -> 3600 \"third revision\"\n~ file shop.zone changed","origin":"vm:{{folder}}/next/windrose.yaml","content":"a79964be80b407bce2e822658a4e20bb7c9261d2deb0659bfec8041c78fea17a","id":"3dc776718a","first":"fra/ns1","at":1798946557236,"parent":"dd39447c4a","knew":["dd39447c4a","69562285de"],"forgot":0,"generation":3,"agreed":["fra/ns1","iad/ns2"],"doneAt":1798946558304},{"kind":"apply","author":"root","reason":"second","plan":"Plan: no clients move between sites.\n~ note.shop.example. TXT 3600 \"first revision\" -> 3600 \"second revision\"\n~ file shop.zone changed","origin":"vm:{{folder}}/next/windrose.yaml","content":"e2b77ed853cbb2b78a138406deb6f3695d13962a31407168bdd422a117ceb9e8","id":"dd39447c4a","first":"fra/ns1","at":1798946551100,"parent":"69562285de","knew":["69562285de"],"forgot":0,"generation":2,"agreed":["fra/ns1","iad/ns2"],"doneAt":1798946553045},{"kind":"apply","author":"root","reason":"first","plan":"Plan: 1 name removed (old.shop.example.); 67.6 % of the clients (by population) of near move; 100 % of the clients of near at fra move to another address there.\n- old.shop.example. is no longer steered (was near)\n~ moved.shop.example. is steered by web, was near\n+ new.shop.example. is steered by near\n~ near, then web A: 67.6 % of clients (by population) move\n~ near/fra A: 100 % of its clients move to another address\n~ near/iad A: 100 % of its clients move to another address\n~ near/sin A: 100 % of its clients move to another address\n~ note.shop.example. TXT 3600 \"own file\" -> 3600 \"first revision\"\n+ guarantees added\n~ file names.txt changed\n~ file shop.zone changed","origin":"vm:{{folder}}/next/windrose.yaml","content":"014eaa71a2e614f701a54d979dc6e1fd875cb8067a8ed1f0eeb198f764206367","id":"69562285de","first":"fra/ns1","at":1798946540986,"parent":null,"knew":[],"forgot":0,"generation":1,"agreed":["fra/ns1","iad/ns2"],"doneAt":1798946545242}]}
  state-ns1/rollouts/014eaa71a2e614f701a54d979dc6e1fd875cb8067a8ed1f0eeb198f764206367.json.gz: '{"files":{"counted.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\n","names.txt":"listed web\nnew near\nmoved web\n","services.yaml":"sites:\n  fra: { country: DE, capacity: 400000 }\n  iad: { country: US, capacity: 400000 }\n  sin: { country: SG, capacity: 400000 }\nservices:\n  web:\n    policy: all\n    ttl: 1s\n    pools:\n      fra:\n        endpoints: [192.0.2.10]\n        sources:\n          plain: { file: scratch/plain.txt }\n          sd: { file: scratch/targets.json, labels: { job: web } }\n          yaml: { file: scratch/targets.yaml }\n      iad: { endpoints: [198.51.100.10], sources: { consul: { srv: _web._tcp.cdn.example } } }\n      sin: [203.0.113.10, 203.0.113.11]\n  near: { policy: nearest, ttl: 1s, pools: { fra: [192.0.2.40], iad: [198.51.100.40], sin: [203.0.113.40] } }\n  app: { policy: all, ttl: 1s, pools: { fra: [192.0.2.50], iad: [] } }\n  few:\n    policy: failover\n    ttl: 1s\n    pools: { fra: { endpoints: [192.0.2.90, 192.0.2.91], min_healthy: 2 }, iad: [198.51.100.90] }\n  cdn: { policy: all, ttl: 1s, pools: { fra: [{ alias: edge.cdn.example }] } }\nzones:\n  counted.example: { records: counted.zone }\n  shop.example:\n    records: shop.zone\n    steer: { www: web, near: near, few: few, cdn: cdn }\n    steer_file: names.txt\n    templates: { \"*.apps\": app }\n    acme: [www]\n    updates:\n      - { tsig: fra.key, site: fra, names: [www], networks: [192.0.2.0/24] }\n      - { tsig: acme.key, acme: on }\n","shop.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\nnote TXT \"first revision\"\n","windrose.yaml":"include: [services.yaml]\ngeo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }\nguarantees:\n  - { service: near, survives: 1 }\n  - { service: near, served_by: [fra, iad, sin] }\n  - { service: near, clients: \"country:DE\", within: 20000km, lost: 1 }\n"}}'
  state-ns1/rollouts/a79964be80b407bce2e822658a4e20bb7c9261d2deb0659bfec8041c78fea17a.json.gz: '{"files":{"counted.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\n","names.txt":"listed web\nnew near\nmoved web\n","services.yaml":"sites:\n  fra: { country: DE, capacity: 400000 }\n  iad: { country: US, capacity: 400000 }\n  sin: { country: SG, capacity: 400000 }\nservices:\n  web:\n    policy: all\n    ttl: 1s\n    pools:\n      fra:\n        endpoints: [192.0.2.10]\n        sources:\n          plain: { file: scratch/plain.txt }\n          sd: { file: scratch/targets.json, labels: { job: web } }\n          yaml: { file: scratch/targets.yaml }\n      iad: { endpoints: [198.51.100.10], sources: { consul: { srv: _web._tcp.cdn.example } } }\n      sin: [203.0.113.10, 203.0.113.11]\n  near: { policy: nearest, ttl: 1s, pools: { fra: [192.0.2.40], iad: [198.51.100.40], sin: [203.0.113.40] } }\n  app: { policy: all, ttl: 1s, pools: { fra: [192.0.2.50], iad: [] } }\n  few:\n    policy: failover\n    ttl: 1s\n    pools: { fra: { endpoints: [192.0.2.90, 192.0.2.91], min_healthy: 2 }, iad: [198.51.100.90] }\n  cdn: { policy: all, ttl: 1s, pools: { fra: [{ alias: edge.cdn.example }] } }\nzones:\n  counted.example: { records: counted.zone }\n  shop.example:\n    records: shop.zone\n    steer: { www: web, near: near, few: few, cdn: cdn }\n    steer_file: names.txt\n    templates: { \"*.apps\": app }\n    acme: [www]\n    updates:\n      - { tsig: fra.key, site: fra, names: [www], networks: [192.0.2.0/24] }\n      - { tsig: acme.key, acme: on }\n","shop.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\nnote TXT \"third revision\"\n","windrose.yaml":"include: [services.yaml]\ngeo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }\nguarantees:\n  - { service: near, survives: 1 }\n  - { service: near, served_by: [fra, iad, sin] }\n  - { service: near, clients: \"country:DE\", within: 20000km, lost: 1 }\n"}}'
  state-ns1/rollouts/e2b77ed853cbb2b78a138406deb6f3695d13962a31407168bdd422a117ceb9e8.json.gz: '{"files":{"counted.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\n","names.txt":"listed web\nnew near\nmoved web\n","services.yaml":"sites:\n  fra: { country: DE, capacity: 400000 }\n  iad: { country: US, capacity: 400000 }\n  sin: { country: SG, capacity: 400000 }\nservices:\n  web:\n    policy: all\n    ttl: 1s\n    pools:\n      fra:\n        endpoints: [192.0.2.10]\n        sources:\n          plain: { file: scratch/plain.txt }\n          sd: { file: scratch/targets.json, labels: { job: web } }\n          yaml: { file: scratch/targets.yaml }\n      iad: { endpoints: [198.51.100.10], sources: { consul: { srv: _web._tcp.cdn.example } } }\n      sin: [203.0.113.10, 203.0.113.11]\n  near: { policy: nearest, ttl: 1s, pools: { fra: [192.0.2.40], iad: [198.51.100.40], sin: [203.0.113.40] } }\n  app: { policy: all, ttl: 1s, pools: { fra: [192.0.2.50], iad: [] } }\n  few:\n    policy: failover\n    ttl: 1s\n    pools: { fra: { endpoints: [192.0.2.90, 192.0.2.91], min_healthy: 2 }, iad: [198.51.100.90] }\n  cdn: { policy: all, ttl: 1s, pools: { fra: [{ alias: edge.cdn.example }] } }\nzones:\n  counted.example: { records: counted.zone }\n  shop.example:\n    records: shop.zone\n    steer: { www: web, near: near, few: few, cdn: cdn }\n    steer_file: names.txt\n    templates: { \"*.apps\": app }\n    acme: [www]\n    updates:\n      - { tsig: fra.key, site: fra, names: [www], networks: [192.0.2.0/24] }\n      - { tsig: acme.key, acme: on }\n","shop.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\nnote TXT \"second revision\"\n","windrose.yaml":"include: [services.yaml]\ngeo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }\nguarantees:\n  - { service: near, survives: 1 }\n  - { service: near, served_by: [fra, iad, sin] }\n  - { service: near, clients: \"country:DE\", within: 20000km, lost: 1 }\n"}}'
  state-ns1/sources.jsonl: |
    {"savedAt":1798946534020,"silentMs":2247,"horizon":{"marks":{},"latest":{"iad/ns2":1798946533254}}}
    {"service":"web","site":"fra","source":"file:plain","endpoints":[{"address":"192.0.2.31","weight":4}],"since":[1798946532991],"isInitial":true,"at":1798946532991,"writtenAt":1798946532989,"server":"iad/ns2","author":"scratch/plain.txt of 2027-01-03T03:22:01.280Z","content":{"file":"scratch/plain.txt","at":1798946521280},"staleAt":1798946832989,"own":{"seenAt":1798946533847}}
    {"service":"web","site":"iad","source":"srv:consul","endpoints":[{"address":"198.51.100.33","weight":5}],"since":[1798946533061],"standby":[{"address":"198.51.100.34","weight":5,"standby":true}],"isInitial":true,"at":1798946533061,"writtenAt":1798946533061,"server":"iad/ns2","author":"_web._tcp.cdn.example.","staleAt":1798946833061,"own":{"seenAt":1798946533847}}
    {"service":"web","site":"fra","source":"file:sd","endpoints":[{"address":"192.0.2.32"}],"since":[1798946533108],"isInitial":true,"at":1798946533107,"writtenAt":1798946533107,"server":"iad/ns2","author":"scratch/targets.json job=web of 2027-01-03T03:22:01.280Z","content":{"file":"scratch/targets.json job=web","at":1798946521280},"staleAt":1798946833107,"own":{"seenAt":1798946533847}}
    {"service":"web","site":"fra","source":"file:yaml","endpoints":[{"address":"192.0.2.34"}],"since":[1798946533254],"isInitial":true,"at":1798946533254,"writtenAt":1798946533254,"server":"iad/ns2","author":"scratch/targets.yaml of 2027-01-03T03:22:01.281Z","content":{"file":"scratch/targets.yaml","at":1798946521281},"staleAt":1798946833254,"own":{"seenAt":1798946533847}}
    {"service":"web","site":"fra","source":"asg","endpoints":[{"address":"192.0.2.21"},{"address":"192.0.2.22","weight":7}],"since":[1798946560970,1798946560970],"at":1798946560970,"writtenAt":1798946560969,"server":"fra/ns1","author":"asg","own":{"seenAt":1798946560970}}
    {"savedAt":1798946560977,"silentMs":356}
    {"service":"web","site":"fra","source":"gone","endpoints":[{"address":"192.0.2.29"}],"since":[1798946561032],"at":1798946561032,"writtenAt":1798946561032,"server":"fra/ns1","author":"admin","own":{"seenAt":1798946561032}}
    {"service":"web","site":"iad","source":"shrunk","endpoints":[{"address":"198.51.100.26"}],"since":[1798946561197],"at":1798946561197,"writtenAt":1798946561197,"server":"fra/ns1","author":"admin","own":{"seenAt":1798946561197}}
    {"service":"web","site":"iad","source":"shrunk","endpoints":[{"address":"198.51.100.26","heldUntil":1798950161282}],"since":[1798946561197],"at":1798946561282,"writtenAt":1798946561282,"server":"fra/ns1","author":"admin","own":{"seenAt":1798946561282,"held":[{"address":"198.51.100.26","until":1798950161282,"why":"sudden"}]}}
    {"service":"cart.apps.shop.example","site":"iad","source":"cluster","endpoints":[{"address":"198.51.100.23"}],"since":[1798946561364],"at":1798946561364,"writtenAt":1798946561363,"server":"fra/ns1","author":"admin","isWhole":true,"own":{"seenAt":1798946561364}}
    {"service":"*","site":"iad","source":"cluster","endpoints":[],"at":1798946561364,"writtenAt":1798946561363,"server":"fra/ns1","author":"admin","staleAt":1824866561363,"own":{"seenAt":1798946561364}}
    {"service":"web","site":"fra","source":"pods","endpoints":[{"address":"192.0.2.35"},{"address":"192.0.2.36","ready":false}],"since":[1798946561452,1798946561452],"at":1798946561452,"writtenAt":1798946561452,"server":"fra/ns1","author":"admin","isWhole":true,"own":{"seenAt":1798946561453}}
    {"service":"*","site":"fra","source":"pods","endpoints":[],"at":1798946561452,"writtenAt":1798946561452,"server":"fra/ns1","author":"admin","own":{"seenAt":1798946561453}}
    {"service":"web","site":"iad","source":"endpoint:198.51.100.28","endpoints":[{"address":"198.51.100.28"}],"since":[1798946562816],"at":1798946562816,"writtenAt":1798946562816,"server":"fra/ns1","author":"root","expiresAt":1798946572816,"isLeasedOnly":true,"own":{"seenAt":1798946562816,"endsAt":1798946572816}}
    {"service":"web","site":"fra","source":"update:fra","endpoints":[{"address":"192.0.2.28","ttl":60,"names":["www.shop.example"]}],"since":[1798946563066],"at":1798946563066,"writtenAt":1798946563066,"server":"fra/ns1","author":"update:fra","edits":{"at":{"192.0.2.28":1798946563066},"others":[0,0]},"own":{"seenAt":1798946563067}}
    {"service":"web","site":"fra","source":"update:fra","endpoints":[],"at":1798946563262,"writtenAt":1798946563261,"server":"fra/ns1","author":"update:fra","forcedAt":1798946563262,"edits":{"at":{"192.0.2.28":1798946563262},"others":[0,0]},"own":{"seenAt":1798946563262}}
    {"service":"web","site":"iad","source":"endpoint:198.51.100.24","endpoints":[{"address":"198.51.100.24","weight":2}],"since":[1798946563981],"at":1798946563981,"writtenAt":1798946563981,"server":"fra/ns1","author":"root","expiresAt":1824866563981,"isLeasedOnly":true,"own":{"seenAt":1798946563981,"endsAt":1824866563981}}
    {"service":"web","site":"fra","source":"update:fra","endpoints":[{"address":"192.0.2.25","ttl":60,"names":["www.shop.example"]}],"since":[1798946564048],"at":1798946564048,"writtenAt":1798946564048,"server":"fra/ns1","author":"update:fra","forcedAt":1798946563262,"edits":{"at":{"192.0.2.25":1798946564048,"192.0.2.28":1798946563262},"others":[0,0]},"own":{"seenAt":1798946564049}}
    {"savedAt":1798946571638,"silentMs":1323}
    {"service":"web","site":"iad","source":"endpoint:198.51.100.28","endpoints":[{"address":"198.51.100.28"}],"since":[1798946562816],"at":1798946562816,"writtenAt":1798946562816,"server":"fra/ns1","author":"root","expiresAt":1798946572816,"isLeasedOnly":true,"own":{"seenAt":1798946562816,"endsAt":1798946572816}}
    {"service":"web","site":"iad","source":"endpoint:198.51.100.28","endpoints":[{"address":"198.51.100.28"}],"since":[1798946562816],"at":1798946562816,"writtenAt":1798946562816,"server":"fra/ns1","author":"root","expiresAt":1798946572816,"isLeasedOnly":true,"hasLapsed":true,"own":{"seenAt":1798946562816}}
    {"service":"web","site":"fra","source":"gone","endpoints":[],"at":1798946575633,"writtenAt":1798946575633,"server":"fra/ns1","author":"admin","forcedAt":1798946575633,"own":{"seenAt":1798946575633}}
    {"savedAt":1798946581713,"silentMs":2726}
  state-ns1/state.json: |
    bfe53b6332e725d58cc17e854bd699a845fbb48983ee2910eb431a6907d2a2b4
    {"format":1,"verdicts":{"":{"web/fra/192.0.2.10":[1,52840,0,604800000,0,0],"web/iad/198.51.100.10":[1,52840,0,604800000,0,0],"web/sin/203.0.113.10":[1,52840,0,604800000,0,0],"web/sin/203.0.113.11":[1,52840,0,604800000,0,0],"near/fra/192.0.2.40":[1,52840,0,604800000,0,0],"near/iad/198.51.100.40":[1,52840,0,604800000,0,0],"near/sin/203.0.113.40":[1,52840,0,604800000,0,0],"app/fra/192.0.2.50":[1,52840,0,604800000,0,0],"few/fra/192.0.2.90":[1,52840,0,604800000,0,0],"few/fra/192.0.2.91":[1,52840,0,604800000,0,0],"few/iad/198.51.100.90":[1,52840,0,604800000,0,0],"cdn/fra/edge.cdn.example.":[1,52840,0,604800000,0,0],"cart.apps.shop.example/fra/192.0.2.50":[1,22848,0,604800000,0,0],"web/fra/192.0.2.31":[1,50989,0,604800000,0,0],"web/iad/198.51.100.33":[1,50989,0,604800000,0,0],"web/iad/198.51.100.34":[1,50989,0,604800000,0,0],"web/fra/192.0.2.32":[1,50989,0,604800000,0,0],"web/fra/192.0.2.34":[1,50989,0,604800000,0,0],"web/fra/192.0.2.21":[1,24247,0,604800000,0,0],"web/fra/192.0.2.22":[1,24247,0,604800000,0,0],"web/iad/198.51.100.24":[1,22581,0,604800000,0,0],"web/iad/198.51.100.26":[1,24247,0,604800000,0,0],"cart.apps.shop.example/iad/198.51.100.23":[1,22848,0,604800000,0,0],"web/fra/192.0.2.35":[1,24247,0,604800000,0,0],"web/fra/192.0.2.36":[2,24247,0,604800000,0,0],"cdn/fra/edge.cdn.example./192.0.2.61":[1,52397,0,604800000,0,0],"cdn/fra/edge.cdn.example./192.0.2.62":[1,52397,0,604800000,0,0],"web/fra/192.0.2.25":[1,22581,0,604800000,0,0]}},"newcomers":{},"absent":[],"pools":{},"unreliable":{"pools":{},"excused":{},"machines":{},"overloads":{}},"overrides":{"made":[{"id":"db1906d8e2","target":{"kind":"site","site":"sin"},"action":"drain","drill":true,"reason":"cleared","author":"admin","createdAt":1798946574679,"expiresAt":1798950174679},{"id":"fd52edc9ad","target":{"kind":"site","site":"sin"},"action":"drain","drill":true,"reason":"running","author":"admin","createdAt":1798946575863,"expiresAt":1799032975863},{"id":"alert-1ba389a2b35f-mjuohs00-1016364021670","target":{"kind":"endpoint","service":"web","site":"sin","endpoint":"203.0.113.10"},"action":"drain","alerts":{"version":1,"replaces":[],"firing":[{"key":"1ba389a2b35f","start":1767225600000,"joined":1,"until":1799551377518,"name":"Disk"}],"resolved":[]},"reason":"alert Disk: disk full","author":"pager","createdAt":1798946577518,"expiresAt":1799551377518},{"id":"alert-91367d4550b6-mjuohs00-266720677997","target":{"kind":"pool","service":"near","site":"sin"},"action":"drain","alerts":{"version":1,"replaces":[],"firing":[{"key":"91367d4550b6","start":1767225600000,"joined":1,"until":1799551377518,"name":"Errors"},{"key":"de84b42eea2b","start":1767225600000,"joined":1,"until":1799551377518,"name":"Slow"}],"resolved":[]},"reason":"alert Errors (and 1 more)","author":"pager","createdAt":1798946577518,"expiresAt":1799551377518}],"cleared":[{"id":"db1906d8e2","by":"root","at":1798946575520}],"partial":[{"id":"2df9c78380","target":{"kind":"pool","service":"near","site":"fra"},"action":"drain","percent":25,"reason":"quarter","author":"alice","createdAt":1798946576545},{"id":"c364e456d6","target":{"kind":"site","site":"iad"},"action":"drain","percent":10,"reason":"tenth","author":"alice","createdAt":1798946577360,"startsAt":7195046400000,"expiresAt":7195060800000}]},"challenges":{"made":[{"id":"a0456e56fe513f19","name":"_acme-challenge.www.shop.example.","value":"updated","author":"update:acme","createdAt":1798946564076,"expiresAt":1798950164076}],"cleared":[]},"revoked":{"made":[{"id":"17399c4c3869e7d4","sha256":"501c0c11c8b5a4e1955e8c5878070123bd40a9c831a9bf154ff0ec11c33c465f","createdAt":1798946578321},{"id":"d38a4430fa0b0810","sha256":"bc9c348f4ba9f4a612e54c52a183f27ac7c14e2cf3197ecb0b498b6c9c7e4bd7","createdAt":1798946578961}],"cleared":[]},"resolved":{"made":[],"cleared":[]},"pushes":{},"shares":{"sites":{"fra":{"isUp":true,"mean":{"fixed":0,"own":0.0535627850696397,"taken":0,"gone":0,"keeps":1,"takes":1},"reported":{"ageMs":0,"sent":0,"sentLong":0,"countedMs":0,"problem":"no load reported yet"},"most":320000,"keeps":1,"takes":1},"iad":{"isUp":true,"mean":{"fixed":0,"own":0,"taken":0,"gone":0,"keeps":1,"takes":1},"reported":{"ageMs":0,"sent":0,"sentLong":0,"countedMs":0,"problem":"no load reported yet"},"most":320000,"keeps":1,"takes":1},"sin":{"isUp":false,"mean":{"fixed":0,"own":0,"taken":0,"gone":0,"keeps":1,"takes":1},"reported":{"ageMs":0,"sent":0,"sentLong":0,"countedMs":0,"problem":"no load reported yet"},"most":320000,"keeps":1,"takes":1}},"sought":0},"exchange":{"start":1798946524675.323,"incarnation":1798946524675,"entries":{"server:iad/ns2":"{\"format\":1,\"life\":1798946524687,\"beat\":68,\"start\":1798946524687.013,\"parts\":{\"overrides\":7,\"challenges\":2,\"pushes\":1,\"checks\":1,\"page\":1,\"detail\":1},\"more\":{\"revoked\":3,\"resolved\":1,\"listsa\":6,\"listsb\":5,\"listsc\":1,\"listsd\":1,\"listse\":1,\"listsf\":1,\"receivers\":1,\"firing\":2,\"revisions\":5,\"rollouts\":17,\"readings\":5,\"incidents\":1,\"traffic\":1},\"body\":{\"cut\":false,\"words\":{\"e3b0c44298fc1c14\":\"\"},\"version\":\"0.6.0\",\"commit\":\"749c1a34f2aa\",\"time\":1798946580000,\"revision\":\"361c89219a57\",\"bareRevision\":\"662b06e992e9\",\"digest\":\"10cb98ecd09e\",\"digestAt\":1798946575898,\"sources\":\"123sch4,,,,,b8ef92,,,,,,,,,,\",\"lived\":52193,\"queries\":{\"answered\":0.04130197229403704,\"lost\":0},\"load\":{\"fra\":{\"fixed\":0,\"own\":0,\"taken\":0,\"gone\":0},\"iad\":{\"fixed\":0,\"own\":0,\"taken\":0,\"gone\":0},\"sin\":{\"fixed\":0,\"own\":0,\"taken\":0,\"gone\":0}},\"uptime\":57687,\"steady\":52193,\"places\":[\"fra\",\"iad\"]}}\n39L4BOZp8uv5UIF5x26m3FQ8+vLaG2693EXsBtCUtDNFg1At+uPQSpcvKo84ac09jyyUmz7ytwsVSQUF5/6HBw=="}},"roster":{"server:iad/ns2":{"at":1798946584319,"left":false}},"currentAt":1798946584876}
  state-ns1/token: |
    QUwMUegPvFwRtlJHkYL3jBb7D1GzPT1WPiAmDxFaa0E
  state-ns1/tracked-incidents.json: |
    a8285a425898774591fe533feb210111cbaea6c7dbc768f2816c2c63a1f15ea9
    {"format":1,"ids":[]}
  state-ns1/traffic.json: |
    18eb810768498faa7cb7065e330292876d7c03bcad4da1418467e4e4aa7867c1
    {"format":1,"at":1798946584850,"firstAt":1798946550584,"ledger":{"hour":{"series":[[1798946520000,{"queries":[["",2]],"sites":[["fra",1]]}]],"lists":[[1798946400000,{"queries":[["",2]],"services":[["cdn",1]],"zones":[["counted.example.",1],["shop.example.",1]],"types":[["A",2]],"rcodes":[["NOERROR",2]],"names":[["cdn.shop.example.",1],["ns1.counted.example.",1]],"countries":[["",2]],"resolversWithoutSubnet":[["127.0.0.1",2]]}]]},"day":{"series":[[1798946100000,{"queries":[["",2]],"sites":[["fra",1]]}]],"lists":[[1798945200000,{"queries":[["",2]],"services":[["cdn",1]],"zones":[["counted.example.",1],["shop.example.",1]],"types":[["A",2]],"rcodes":[["NOERROR",2]],"names":[["cdn.shop.example.",1],["ns1.counted.example.",1]],"countries":[["",2]],"resolversWithoutSubnet":[["127.0.0.1",2]]}]]},"week":{"series":[[1798945200000,{"queries":[["",2]],"sites":[["fra",1]]}]],"lists":[[1798934400000,{"queries":[["",2]],"services":[["cdn",1]],"zones":[["counted.example.",1],["shop.example.",1]],"types":[["A",2]],"rcodes":[["NOERROR",2]],"names":[["cdn.shop.example.",1],["ns1.counted.example.",1]],"countries":[["",2]],"resolversWithoutSubnet":[["127.0.0.1",2]]}]]}},"classes":[{"service":"cdn","map":"none","classes":[[0,0.99]]}],"others":[["iad/ns2",{"at":1798946580895,"firstAt":1798946565593,"spans":{"hour":{"series":[[1798946520000,{"queries":[["",2]]}]],"since":1798946400000,"lists":{"queries":[["",2]],"zones":[["counted.example.",2]],"types":[["A",1],["TXT",1]],"rcodes":[["NOERROR",2]],"names":[["ns1.counted.example.",2]],"countries":[["",2]],"resolversWithoutSubnet":[["127.0.0.1",2]]}},"day":{"series":[[1798946100000,{"queries":[["",2]]}]],"since":1798945200000,"lists":{"queries":[["",2]],"zones":[["counted.example.",2]],"types":[["A",1],["TXT",1]],"rcodes":[["NOERROR",2]],"names":[["ns1.counted.example.",2]],"countries":[["",2]],"resolversWithoutSubnet":[["127.0.0.1",2]]}},"week":{"series":[[1798945200000,{"queries":[["",2]]}]],"since":1798934400000,"lists":{"queries":[["",2]],"zones":[["counted.example.",2]],"types":[["A",1],["TXT",1]],"rcodes":[["NOERROR",2]],"names":[["ns1.counted.example.",2]],"countries":[["",2]],"resolversWithoutSubnet":[["127.0.0.1",2]]}}},"classes":[]}]]}
  state-ns2/access.json: |
    {{checksum}}
    {"format":1,"tokens":{"file":"{{folder}}/shop/tokens-ns2.yaml","names":{"6e22793a2c31d14bbfc6dc9f508441db322065bdbfe10c8a16533295fb86ffd6":"admin","04d6c524218d1f412b171faffce3f4e8c9591ae1b40a7ae24a45d43c8f3bda68":"asg","77806e5baa228ba161c52773bbcacb790d3f44af98dac05334849474dcde1bfe":"pager","1555a8ce448130a5c907deb3ee4821b03fcd15183e4b1d2e8659bd31f17f3244":"expiring","bf86a7ed589cfd4d69c253d65a900b71f918b05476acb6e6a7b7365c56222340":"expired","bc9c348f4ba9f4a612e54c52a183f27ac7c14e2cf3197ecb0b498b6c9c7e4bd7":"returned","169a64bca65c72208253ff2f0c0f480a5013e1544c05c8f8cfc151706f547fe8":"retired"},"revocations":{"501c0c11c8b5a4e1955e8c5878070123bd40a9c831a9bf154ff0ec11c33c465f":"17399c4c3869e7d4"}},"signOuts":{}}
  state-ns2/alarm.json: |
    37612c78f8fd1f0b01e07bc4b4fb62737b6b1ee651b775d9f4cc18f681421c79
    {"format":1,"served":{"ipv4 ":["web","near","few","cdn","cart.apps.shop.example"],"ipv6 ":["cdn"]},"timers":{}}
  state-ns2/aliases.json: |
    d97a0286133aaeafd397c4d290eba64cc2bf7b5ef4209a30fc78b7fa84a2a2c3
    {"format":1,"aliases":[{"key":"\u0004edge\u0003cdn\u0007example\u0000","addresses":["192.0.2.61","192.0.2.62"],"ttl":3600,"resolvedAt":1798946532194}]}
  state-ns2/history/2027-01-03.jsonl: |
    {"kind":"running","at":1798946530548,"since":1798946530548}
    {"kind":"configuration","at":1798946530549,"server":"iad/ns2","by":"start","revision":"0eb579774fd5","changes":[],"error":null}
    {"kind":"served","at":1798946530549,"revision":"0eb579774fd5"}
    {"kind":"shares","at":1798946540550,"shares":[]}
    {"kind":"configuration","at":1798946545227,"server":"iad/ns2","by":"root","revision":"f270641b000b","reason":"first","rollout":{"id":"69562285de","step":"apply"},"services":[],"changes":["guarantees added","file names.txt changed","file shop.zone changed"],"error":null}
    {"kind":"served","at":1798946545227,"revision":"f270641b000b"}
    {"kind":"problem","at":1798946550553,"action":"began","problem":"guarantee_unproven","level":"warn","subject":"guarantees[0]","message":"guarantees[0] is not proven: service near: near/fra/192.0.2.40 has no check, so it would stay in the answers when its site is down"}
    {"kind":"configuration","at":1798946550553,"server":"fra/ns1","by":"","revision":"f270641b000b","changes":[],"error":null}
    {"kind":"configuration","at":1798946552999,"server":"iad/ns2","by":"root","revision":"361c89219a57","reason":"second","rollout":{"id":"dd39447c4a","step":"apply"},"services":[],"changes":["file shop.zone changed"],"error":null}
    {"kind":"served","at":1798946552999,"revision":"361c89219a57"}
    {"kind":"configuration","at":1798946558274,"server":"iad/ns2","by":"root","revision":"f859a671bc7f","reason":"third","rollout":{"id":"3dc776718a","step":"apply"},"services":[],"changes":["file shop.zone changed"],"error":null}
    {"kind":"served","at":1798946558274,"revision":"f859a671bc7f"}
    {"kind":"configuration","at":1798946560556,"server":"fra/ns1","by":"","revision":"361c89219a57","changes":[],"error":null}
    {"kind":"configuration","at":1798946560610,"server":"iad/ns2","by":"root","revision":"361c89219a57","reason":"back","rollout":{"id":"ffaf04fb21","step":"apply"},"services":[],"changes":["file shop.zone changed"],"error":null}
    {"kind":"served","at":1798946560610,"revision":"361c89219a57"}
    {"kind":"problem","at":1798946570556,"action":"began","problem":"source_failing","level":"warn","subject":"web/iad/shrunk","message":"source shrunk of web/iad suddenly lists less than half as many endpoints; keeping 1 healthy endpoint for 60 min"}
    {"kind":"override","at":1798946574679,"override":{"id":"db1906d8e2","target":{"kind":"site","site":"sin"},"action":"drain","drill":true,"reason":"cleared","author":"admin","createdAt":1798946574679,"expiresAt":1798950174679}}
    {"kind":"override","at":1798946575863,"override":{"id":"fd52edc9ad","target":{"kind":"site","site":"sin"},"action":"drain","drill":true,"reason":"running","author":"admin","createdAt":1798946575863,"expiresAt":1799032975863}}
    {"kind":"override","at":1798946576545,"override":{"id":"2df9c78380","target":{"kind":"pool","service":"near","site":"fra"},"action":"drain","percent":25,"reason":"quarter","author":"alice","createdAt":1798946576545}}
    {"kind":"override","at":1798946577360,"override":{"id":"c364e456d6","target":{"kind":"site","site":"iad"},"action":"drain","percent":10,"reason":"tenth","author":"alice","createdAt":1798946577360,"startsAt":7195046400000,"expiresAt":7195060800000}}
    {"kind":"override","at":1798946577518,"override":{"id":"alert-1ba389a2b35f-mjuohs00-1016364021670","target":{"kind":"endpoint","service":"web","site":"sin","endpoint":"203.0.113.10"},"action":"drain","reason":"alert Disk: disk full","author":"pager","createdAt":1798946577518,"expiresAt":1799551377518}}
    {"kind":"override","at":1798946577518,"override":{"id":"alert-91367d4550b6-mjuohs00-266720677997","target":{"kind":"pool","service":"near","site":"sin"},"action":"drain","reason":"alert Errors (and 1 more)","author":"pager","createdAt":1798946577518,"expiresAt":1799551377518}}
    {"kind":"clearing","at":1798946575520,"clearing":{"id":"db1906d8e2","by":"root","at":1798946575520}}
    {"kind":"problem","at":1798946580556,"action":"began","problem":"guarantee_broken","level":"error","subject":"guarantees[0]","message":"guarantees[0] is broken: Germany gets no healthy address when iad is down (service near, client 5.0.0.0/24, A)"}
    {"kind":"problem","at":1798946580556,"action":"ended","problem":"guarantee_unproven","level":"warn","subject":"guarantees[0]","message":"guarantees[0] is not proven: service near: near/fra/192.0.2.40 has no check, so it would stay in the answers when its site is down"}
    {"kind":"running","at":1798946584838,"since":1798946530548}
  state-ns2/history/configurations/0eb579774fd5.gz: |
    [["{{folder}}/shop/ns2.yaml",493],["{{folder}}/shop/services.yaml",1287],["{{folder}}/shop/geofeed.csv",19],["{{folder}}/shop/names.txt",31],["{{folder}}/shop/counted.zone",70],["{{folder}}/shop/shop.zone",90]]
    listen: ["127.0.0.1:21514"]
    state_dir: ../state-ns2
    revisions: on
    include: [services.yaml]
    geo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }
    sources: { grace: 1h }
    health:
      stores: ["redis://127.0.0.1:21507"]
      namespace: shop
      vantage: iad
      name: ns2
      control: []
      keys: keys/fleet.yaml
      signing_key: keys/server-iad-ns2.pem
    control: { listen: "127.0.0.1:21515", tokens: tokens-ns2.yaml }
    server: { udp_threads: 1, stop_delay: 0s, resolvers: ["127.0.0.1:21512"] }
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
    listen: ["127.0.0.1:21514"]
    state_dir: ../state-ns2
    revisions: on
    include: [services.yaml]
    geo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }
    sources: { grace: 1h }
    health:
      stores: ["redis://127.0.0.1:21507"]
      namespace: shop
      vantage: iad
      name: ns2
      control: []
      keys: keys/fleet.yaml
      signing_key: keys/server-iad-ns2.pem
    control: { listen: "127.0.0.1:21515", tokens: tokens-ns2.yaml }
    server: { udp_threads: 1, stop_delay: 0s, resolvers: ["127.0.0.1:21512"] }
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
    listen: ["127.0.0.1:21514"]
    state_dir: ../state-ns2
    revisions: on
    include: [services.yaml]
    geo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }
    sources: { grace: 1h }
    health:
      stores: ["redis://127.0.0.1:21507"]
      namespace: shop
      vantage: iad
      name: ns2
      control: []
      keys: keys/fleet.yaml
      signing_key: keys/server-iad-ns2.pem
    control: { listen: "127.0.0.1:21515", tokens: tokens-ns2.yaml }
    server: { udp_threads: 1, stop_delay: 0s, resolvers: ["127.0.0.1:21512"] }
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
    listen: ["127.0.0.1:21514"]
    state_dir: ../state-ns2
    revisions: on
    include: [services.yaml]
    geo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }
    sources: { grace: 1h }
    health:
      stores: ["redis://127.0.0.1:21507"]
      namespace: shop
      vantage: iad
      name: ns2
      control: []
      keys: keys/fleet.yaml
      signing_key: keys/server-iad-ns2.pem
    control: { listen: "127.0.0.1:21515", tokens: tokens-ns2.yaml }
    server: { udp_threads: 1, stop_delay: 0s, resolvers: ["127.0.0.1:21512"] }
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
  state-ns2/history/sources/2027-01-03.jsonl: |
    {"kind":"source","at":1798946533042,"service":"web","site":"fra","source":"file:plain","by":"scratch/plain.txt of 2027-01-03T03:22:01.280Z","added":["192.0.2.31"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798946533084,"service":"web","site":"iad","source":"srv:consul","by":"_web._tcp.cdn.example.","added":["198.51.100.33","198.51.100.34"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798946533132,"service":"web","site":"fra","source":"file:sd","by":"scratch/targets.json job=web of 2027-01-03T03:22:01.280Z","added":["192.0.2.32"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798946533268,"service":"web","site":"fra","source":"file:yaml","by":"scratch/targets.yaml of 2027-01-03T03:22:01.281Z","added":["192.0.2.34"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798946560998,"service":"web","site":"fra","source":"asg","by":"asg","added":["192.0.2.21","192.0.2.22"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798946561069,"service":"web","site":"fra","source":"gone","by":"admin","added":["192.0.2.29"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798946561322,"service":"web","site":"iad","source":"shrunk","by":"admin","added":["198.51.100.26"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798946561502,"service":"cart.apps.shop.example","site":"iad","source":"cluster","by":"admin","added":["198.51.100.23"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798946561651,"service":"web","site":"fra","source":"pods","by":"admin","added":["192.0.2.35","192.0.2.36"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798946562896,"service":"web","site":"iad","source":"endpoint:198.51.100.28","by":"root","added":["198.51.100.28"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798946563168,"service":"web","site":"fra","source":"update:fra","by":"update:fra","added":["192.0.2.28"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798946563436,"service":"web","site":"fra","source":"update:fra","by":"update:fra","added":[],"removed":[["192.0.2.28",1,1798946563066]],"reweighted":[]}
    {"kind":"source","at":1798946564011,"service":"web","site":"iad","source":"endpoint:198.51.100.24","by":"root","added":["198.51.100.24"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798946564099,"service":"web","site":"fra","source":"update:fra","by":"update:fra","added":["192.0.2.25"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798946574381,"service":"web","site":"iad","source":"endpoint:198.51.100.28","by":"","added":[],"removed":[["198.51.100.28",1,1798946562816]],"reweighted":[]}
    {"kind":"source","at":1798946575649,"service":"web","site":"fra","source":"gone","by":"admin","added":[],"removed":[["192.0.2.29",1,1798946561032]],"reweighted":[]}
  state-ns2/instructions.json: |
    1bbb96e07c8bcb1083a4afc66526aaa2c9095289f5f1d777876a971015ea80c0
    {"format":1,"partial":[{"id":"2df9c78380","target":{"kind":"pool","service":"near","site":"fra"},"action":"drain","percent":25,"reason":"quarter","author":"alice","createdAt":1798946576545},{"id":"c364e456d6","target":{"kind":"site","site":"iad"},"action":"drain","percent":10,"reason":"tenth","author":"alice","createdAt":1798946577360,"startsAt":7195046400000,"expiresAt":7195060800000}],"revoked":{"made":[{"id":"17399c4c3869e7d4","sha256":"501c0c11c8b5a4e1955e8c5878070123bd40a9c831a9bf154ff0ec11c33c465f","createdAt":1798946578321},{"id":"d38a4430fa0b0810","sha256":"bc9c348f4ba9f4a612e54c52a183f27ac7c14e2cf3197ecb0b498b6c9c7e4bd7","createdAt":1798946578961}],"cleared":[]}}
  state-ns2/migrated.json: |
    84512c16026b9cf348b796c4e0154ca7141b3f0becc2638e2ed69041ab3493e7
    {"format":1,"done":["redis://127.0.0.1:21507 shop"]}
  state-ns2/overridden.json: |
    9cec558103282d468626369c2107c08a35d15bacccbda121b52b24ed103a63b6
    {"format":1,"configured":["web/sin/203.0.113.10"]}
  state-ns2/own-file: |
    {{folder}}/shop/ns2.yaml
  state-ns2/own-settings.json: |
    {{checksum}}
    {"format":1,"files":{"windrose.yaml":"listen: [\"127.0.0.1:21514\"]\nstate_dir: ../state-ns2\nrevisions: on\ninclude: [services.yaml]\ngeo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }\nsources: { grace: 1h }\nhealth:\n  stores: [\"redis://127.0.0.1:21507\"]\n  namespace: shop\n  vantage: iad\n  name: ns2\n  control: []\n  keys: keys/fleet.yaml\n  signing_key: keys/server-iad-ns2.pem\ncontrol: { listen: \"127.0.0.1:21515\", tokens: tokens-ns2.yaml }\nserver: { udp_threads: 1, stop_delay: 0s, resolvers: [\"127.0.0.1:21512\"] }\n","{{folder}}/shop/services.yaml":"sites:\n  fra: { country: DE, capacity: 400000 }\n  iad: { country: US, capacity: 400000 }\n  sin: { country: SG, capacity: 400000 }\nservices:\n  web:\n    policy: all\n    ttl: 1s\n    pools:\n      fra:\n        endpoints: [192.0.2.10]\n        sources:\n          plain: { file: scratch/plain.txt }\n          sd: { file: scratch/targets.json, labels: { job: web } }\n          yaml: { file: scratch/targets.yaml }\n      iad: { endpoints: [198.51.100.10], sources: { consul: { srv: _web._tcp.cdn.example } } }\n      sin: [203.0.113.10, 203.0.113.11]\n  near: { policy: nearest, ttl: 1s, pools: { fra: [192.0.2.40], iad: [198.51.100.40], sin: [203.0.113.40] } }\n  app: { policy: all, ttl: 1s, pools: { fra: [192.0.2.50], iad: [] } }\n  few:\n    policy: failover\n    ttl: 1s\n    pools: { fra: { endpoints: [192.0.2.90, 192.0.2.91], min_healthy: 2 }, iad: [198.51.100.90] }\n  cdn: { policy: all, ttl: 1s, pools: { fra: [{ alias: edge.cdn.example }] } }\nzones:\n  counted.example: { records: counted.zone }\n  shop.example:\n    records: shop.zone\n    steer: { www: web, near: near, few: few, cdn: cdn }\n    steer_file: names.txt\n    templates: { \"*.apps\": app }\n    acme: [www]\n    updates:\n      - { tsig: fra.key, site: fra, names: [www], networks: [192.0.2.0/24] }\n      - { tsig: acme.key, acme: on }\n","{{folder}}/shop/geofeed.csv":"10.40.0.0/16,US,,,\n","{{folder}}/shop/names.txt":"listed web\nold near\nmoved near\n","{{folder}}/shop/counted.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\n","{{folder}}/shop/shop.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\nnote TXT \"own file\"\n"},"generation":0,"hides":"76e551d475af"}
  state-ns2/revision.json: |
    bac1ec04bf97fa890055c84568406c73756df204a34c618c5625e2c64124464f
    {"format":1,"files":{"counted.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\n","names.txt":"listed web\nnew near\nmoved web\n","services.yaml":"sites:\n  fra: { country: DE, capacity: 400000 }\n  iad: { country: US, capacity: 400000 }\n  sin: { country: SG, capacity: 400000 }\nservices:\n  web:\n    policy: all\n    ttl: 1s\n    pools:\n      fra:\n        endpoints: [192.0.2.10]\n        sources:\n          plain: { file: scratch/plain.txt }\n          sd: { file: scratch/targets.json, labels: { job: web } }\n          yaml: { file: scratch/targets.yaml }\n      iad: { endpoints: [198.51.100.10], sources: { consul: { srv: _web._tcp.cdn.example } } }\n      sin: [203.0.113.10, 203.0.113.11]\n  near: { policy: nearest, ttl: 1s, pools: { fra: [192.0.2.40], iad: [198.51.100.40], sin: [203.0.113.40] } }\n  app: { policy: all, ttl: 1s, pools: { fra: [192.0.2.50], iad: [] } }\n  few:\n    policy: failover\n    ttl: 1s\n    pools: { fra: { endpoints: [192.0.2.90, 192.0.2.91], min_healthy: 2 }, iad: [198.51.100.90] }\n  cdn: { policy: all, ttl: 1s, pools: { fra: [{ alias: edge.cdn.example }] } }\nzones:\n  counted.example: { records: counted.zone }\n  shop.example:\n    records: shop.zone\n    steer: { www: web, near: near, few: few, cdn: cdn }\n    steer_file: names.txt\n    templates: { \"*.apps\": app }\n    acme: [www]\n    updates:\n      - { tsig: fra.key, site: fra, names: [www], networks: [192.0.2.0/24] }\n      - { tsig: acme.key, acme: on }\n","shop.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\nnote TXT \"second revision\"\n","windrose.yaml":"include: [services.yaml]\ngeo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }\nguarantees:\n  - { service: near, survives: 1 }\n  - { service: near, served_by: [fra, iad, sin] }\n  - { service: near, clients: \"country:DE\", within: 20000km, lost: 1 }\n"}}
  state-ns2/rollouts.json: |
    {{checksum}}
    {"format":1,"ledger":[{"author":"root","reason":"back","kind":"rollback","plan":"Back to the revision of rollout dd39447c4a.\nPlan: no clients move between sites.\n~ note.shop.example. TXT 3600 \"third revision\" -> 3600 \"second revision\"\n~ file shop.zone changed","content":"e2b77ed853cbb2b78a138406deb6f3695d13962a31407168bdd422a117ceb9e8","id":"ffaf04fb21","first":"fra/ns1","at":1798946559729,"parent":"3dc776718a","knew":["3dc776718a","dd39447c4a","69562285de"],"forgot":0,"generation":4,"agreed":["fra/ns1","iad/ns2"],"doneAt":1798946560612},{"kind":"apply","author":"root","reason":"third","plan":"Plan: no clients move between sites.\n~ note.shop.example. TXT 3600 \"second revision\" -> 3600 \"third revision\"\n~ file shop.zone changed","origin":"vm:{{folder}}/next/windrose.yaml","content":"a79964be80b407bce2e822658a4e20bb7c9261d2deb0659bfec8041c78fea17a","id":"3dc776718a","first":"fra/ns1","at":1798946557236,"parent":"dd39447c4a","knew":["dd39447c4a","69562285de"],"forgot":0,"generation":3,"agreed":["fra/ns1","iad/ns2"],"doneAt":1798946558304},{"kind":"apply","author":"root","reason":"second","plan":"Plan: no clients move between sites.\n~ note.shop.example. TXT 3600 \"first revision\" -> 3600 \"second revision\"\n~ file shop.zone changed","origin":"vm:{{folder}}/next/windrose.yaml","content":"e2b77ed853cbb2b78a138406deb6f3695d13962a31407168bdd422a117ceb9e8","id":"dd39447c4a","first":"fra/ns1","at":1798946551100,"parent":"69562285de","knew":["69562285de"],"forgot":0,"generation":2,"agreed":["fra/ns1","iad/ns2"],"doneAt":1798946553045},{"kind":"apply","author":"root","reason":"first","plan":"Plan: 1 name removed (old.shop.example.); 67.6 % of the clients (by population) of near move; 100 % of the clients of near at fra move to another address there.\n- old.shop.example. is no longer steered (was near)\n~ moved.shop.example. is steered by web, was near\n+ new.shop.example. is steered by near\n~ near, then web A: 67.6 % of clients (by population) move\n~ near/fra A: 100 % of its clients move to another address\n~ near/iad A: 100 % of its clients move to another address\n~ near/sin A: 100 % of its clients move to another address\n~ note.shop.example. TXT 3600 \"own file\" -> 3600 \"first revision\"\n+ guarantees added\n~ file names.txt changed\n~ file shop.zone changed","origin":"vm:{{folder}}/next/windrose.yaml","content":"014eaa71a2e614f701a54d979dc6e1fd875cb8067a8ed1f0eeb198f764206367","id":"69562285de","first":"fra/ns1","at":1798946540986,"parent":null,"knew":[],"forgot":0,"generation":1,"agreed":["fra/ns1","iad/ns2"],"doneAt":1798946545242}]}
  state-ns2/rollouts/014eaa71a2e614f701a54d979dc6e1fd875cb8067a8ed1f0eeb198f764206367.json.gz: '{"files":{"counted.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\n","names.txt":"listed web\nnew near\nmoved web\n","services.yaml":"sites:\n  fra: { country: DE, capacity: 400000 }\n  iad: { country: US, capacity: 400000 }\n  sin: { country: SG, capacity: 400000 }\nservices:\n  web:\n    policy: all\n    ttl: 1s\n    pools:\n      fra:\n        endpoints: [192.0.2.10]\n        sources:\n          plain: { file: scratch/plain.txt }\n          sd: { file: scratch/targets.json, labels: { job: web } }\n          yaml: { file: scratch/targets.yaml }\n      iad: { endpoints: [198.51.100.10], sources: { consul: { srv: _web._tcp.cdn.example } } }\n      sin: [203.0.113.10, 203.0.113.11]\n  near: { policy: nearest, ttl: 1s, pools: { fra: [192.0.2.40], iad: [198.51.100.40], sin: [203.0.113.40] } }\n  app: { policy: all, ttl: 1s, pools: { fra: [192.0.2.50], iad: [] } }\n  few:\n    policy: failover\n    ttl: 1s\n    pools: { fra: { endpoints: [192.0.2.90, 192.0.2.91], min_healthy: 2 }, iad: [198.51.100.90] }\n  cdn: { policy: all, ttl: 1s, pools: { fra: [{ alias: edge.cdn.example }] } }\nzones:\n  counted.example: { records: counted.zone }\n  shop.example:\n    records: shop.zone\n    steer: { www: web, near: near, few: few, cdn: cdn }\n    steer_file: names.txt\n    templates: { \"*.apps\": app }\n    acme: [www]\n    updates:\n      - { tsig: fra.key, site: fra, names: [www], networks: [192.0.2.0/24] }\n      - { tsig: acme.key, acme: on }\n","shop.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\nnote TXT \"first revision\"\n","windrose.yaml":"include: [services.yaml]\ngeo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }\nguarantees:\n  - { service: near, survives: 1 }\n  - { service: near, served_by: [fra, iad, sin] }\n  - { service: near, clients: \"country:DE\", within: 20000km, lost: 1 }\n"}}'
  state-ns2/rollouts/a79964be80b407bce2e822658a4e20bb7c9261d2deb0659bfec8041c78fea17a.json.gz: '{"files":{"counted.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\n","names.txt":"listed web\nnew near\nmoved web\n","services.yaml":"sites:\n  fra: { country: DE, capacity: 400000 }\n  iad: { country: US, capacity: 400000 }\n  sin: { country: SG, capacity: 400000 }\nservices:\n  web:\n    policy: all\n    ttl: 1s\n    pools:\n      fra:\n        endpoints: [192.0.2.10]\n        sources:\n          plain: { file: scratch/plain.txt }\n          sd: { file: scratch/targets.json, labels: { job: web } }\n          yaml: { file: scratch/targets.yaml }\n      iad: { endpoints: [198.51.100.10], sources: { consul: { srv: _web._tcp.cdn.example } } }\n      sin: [203.0.113.10, 203.0.113.11]\n  near: { policy: nearest, ttl: 1s, pools: { fra: [192.0.2.40], iad: [198.51.100.40], sin: [203.0.113.40] } }\n  app: { policy: all, ttl: 1s, pools: { fra: [192.0.2.50], iad: [] } }\n  few:\n    policy: failover\n    ttl: 1s\n    pools: { fra: { endpoints: [192.0.2.90, 192.0.2.91], min_healthy: 2 }, iad: [198.51.100.90] }\n  cdn: { policy: all, ttl: 1s, pools: { fra: [{ alias: edge.cdn.example }] } }\nzones:\n  counted.example: { records: counted.zone }\n  shop.example:\n    records: shop.zone\n    steer: { www: web, near: near, few: few, cdn: cdn }\n    steer_file: names.txt\n    templates: { \"*.apps\": app }\n    acme: [www]\n    updates:\n      - { tsig: fra.key, site: fra, names: [www], networks: [192.0.2.0/24] }\n      - { tsig: acme.key, acme: on }\n","shop.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\nnote TXT \"third revision\"\n","windrose.yaml":"include: [services.yaml]\ngeo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }\nguarantees:\n  - { service: near, survives: 1 }\n  - { service: near, served_by: [fra, iad, sin] }\n  - { service: near, clients: \"country:DE\", within: 20000km, lost: 1 }\n"}}'
  state-ns2/rollouts/e2b77ed853cbb2b78a138406deb6f3695d13962a31407168bdd422a117ceb9e8.json.gz: '{"files":{"counted.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\n","names.txt":"listed web\nnew near\nmoved web\n","services.yaml":"sites:\n  fra: { country: DE, capacity: 400000 }\n  iad: { country: US, capacity: 400000 }\n  sin: { country: SG, capacity: 400000 }\nservices:\n  web:\n    policy: all\n    ttl: 1s\n    pools:\n      fra:\n        endpoints: [192.0.2.10]\n        sources:\n          plain: { file: scratch/plain.txt }\n          sd: { file: scratch/targets.json, labels: { job: web } }\n          yaml: { file: scratch/targets.yaml }\n      iad: { endpoints: [198.51.100.10], sources: { consul: { srv: _web._tcp.cdn.example } } }\n      sin: [203.0.113.10, 203.0.113.11]\n  near: { policy: nearest, ttl: 1s, pools: { fra: [192.0.2.40], iad: [198.51.100.40], sin: [203.0.113.40] } }\n  app: { policy: all, ttl: 1s, pools: { fra: [192.0.2.50], iad: [] } }\n  few:\n    policy: failover\n    ttl: 1s\n    pools: { fra: { endpoints: [192.0.2.90, 192.0.2.91], min_healthy: 2 }, iad: [198.51.100.90] }\n  cdn: { policy: all, ttl: 1s, pools: { fra: [{ alias: edge.cdn.example }] } }\nzones:\n  counted.example: { records: counted.zone }\n  shop.example:\n    records: shop.zone\n    steer: { www: web, near: near, few: few, cdn: cdn }\n    steer_file: names.txt\n    templates: { \"*.apps\": app }\n    acme: [www]\n    updates:\n      - { tsig: fra.key, site: fra, names: [www], networks: [192.0.2.0/24] }\n      - { tsig: acme.key, acme: on }\n","shop.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\nnote TXT \"second revision\"\n","windrose.yaml":"include: [services.yaml]\ngeo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }\nguarantees:\n  - { service: near, survives: 1 }\n  - { service: near, served_by: [fra, iad, sin] }\n  - { service: near, clients: \"country:DE\", within: 20000km, lost: 1 }\n"}}'
  state-ns2/sources.jsonl: |
    {"savedAt":1798946533388,"silentMs":61,"horizon":{"marks":{},"latest":{"iad/ns2":1798946533254}}}
    {"service":"web","site":"fra","source":"file:plain","endpoints":[{"address":"192.0.2.31","weight":4}],"since":[1798946532991],"isInitial":true,"at":1798946532991,"writtenAt":1798946532989,"server":"iad/ns2","author":"scratch/plain.txt of 2027-01-03T03:22:01.280Z","content":{"file":"scratch/plain.txt","at":1798946521280},"staleAt":1798946832989,"own":{"seenAt":1798946532998}}
    {"service":"web","site":"iad","source":"srv:consul","endpoints":[{"address":"198.51.100.33","weight":5}],"since":[1798946533061],"standby":[{"address":"198.51.100.34","weight":5,"standby":true}],"isInitial":true,"at":1798946533061,"writtenAt":1798946533061,"server":"iad/ns2","author":"_web._tcp.cdn.example.","staleAt":1798946833061,"own":{"seenAt":1798946533061}}
    {"service":"web","site":"fra","source":"file:sd","endpoints":[{"address":"192.0.2.32"}],"since":[1798946533108],"isInitial":true,"at":1798946533107,"writtenAt":1798946533107,"server":"iad/ns2","author":"scratch/targets.json job=web of 2027-01-03T03:22:01.280Z","content":{"file":"scratch/targets.json job=web","at":1798946521280},"staleAt":1798946833107,"own":{"seenAt":1798946533107}}
    {"service":"web","site":"fra","source":"file:yaml","endpoints":[{"address":"192.0.2.34"}],"since":[1798946533254],"isInitial":true,"at":1798946533254,"writtenAt":1798946533254,"server":"iad/ns2","author":"scratch/targets.yaml of 2027-01-03T03:22:01.281Z","content":{"file":"scratch/targets.yaml","at":1798946521281},"staleAt":1798946833254,"own":{"seenAt":1798946533254}}
    {"service":"web","site":"iad","source":"srv:consul","endpoints":[{"address":"198.51.100.33","weight":5}],"since":[1798946533061],"standby":[{"address":"198.51.100.34","weight":5,"standby":true}],"isInitial":true,"at":1798946533061,"writtenAt":1798946533061,"server":"iad/ns2","author":"_web._tcp.cdn.example.","staleAt":1798946833061,"own":{"seenAt":1798946533061}}
    {"service":"web","site":"fra","source":"file:sd","endpoints":[{"address":"192.0.2.32"}],"since":[1798946533108],"isInitial":true,"at":1798946533107,"writtenAt":1798946533107,"server":"iad/ns2","author":"scratch/targets.json job=web of 2027-01-03T03:22:01.280Z","content":{"file":"scratch/targets.json job=web","at":1798946521280},"staleAt":1798946833107,"own":{"seenAt":1798946533107}}
    {"service":"web","site":"fra","source":"file:yaml","endpoints":[{"address":"192.0.2.34"}],"since":[1798946533254],"isInitial":true,"at":1798946533254,"writtenAt":1798946533254,"server":"iad/ns2","author":"scratch/targets.yaml of 2027-01-03T03:22:01.281Z","content":{"file":"scratch/targets.yaml","at":1798946521281},"staleAt":1798946833254,"own":{"seenAt":1798946533254}}
    {"service":"web","site":"fra","source":"asg","endpoints":[{"address":"192.0.2.21"},{"address":"192.0.2.22","weight":7}],"since":[1798946560970,1798946560970],"at":1798946560970,"writtenAt":1798946560969,"server":"fra/ns1","author":"asg","own":{"seenAt":1798946560996}}
    {"savedAt":1798946561008,"silentMs":10}
    {"service":"web","site":"fra","source":"gone","endpoints":[{"address":"192.0.2.29"}],"since":[1798946561032],"at":1798946561032,"writtenAt":1798946561032,"server":"fra/ns1","author":"admin","own":{"seenAt":1798946561068}}
    {"service":"web","site":"iad","source":"shrunk","endpoints":[{"address":"198.51.100.26"}],"since":[1798946561197],"at":1798946561197,"writtenAt":1798946561197,"server":"fra/ns1","author":"admin","own":{"seenAt":1798946561318}}
    {"service":"web","site":"iad","source":"shrunk","endpoints":[{"address":"198.51.100.26","heldUntil":1798950161282}],"since":[1798946561197],"at":1798946561282,"writtenAt":1798946561282,"server":"fra/ns1","author":"admin","own":{"seenAt":1798946561442,"held":[{"address":"198.51.100.26","until":1798950161442,"why":"sudden"}]}}
    {"service":"cart.apps.shop.example","site":"iad","source":"cluster","endpoints":[{"address":"198.51.100.23"}],"since":[1798946561364],"at":1798946561364,"writtenAt":1798946561363,"server":"fra/ns1","author":"admin","isWhole":true,"own":{"seenAt":1798946561442}}
    {"service":"*","site":"iad","source":"cluster","endpoints":[],"at":1798946561364,"writtenAt":1798946561363,"server":"fra/ns1","author":"admin","staleAt":1824866561363,"own":{"seenAt":1798946561442}}
    {"service":"web","site":"fra","source":"pods","endpoints":[{"address":"192.0.2.35"},{"address":"192.0.2.36","ready":false}],"since":[1798946561452,1798946561452],"at":1798946561452,"writtenAt":1798946561452,"server":"fra/ns1","author":"admin","isWhole":true,"own":{"seenAt":1798946561644}}
    {"service":"*","site":"fra","source":"pods","endpoints":[],"at":1798946561452,"writtenAt":1798946561452,"server":"fra/ns1","author":"admin","own":{"seenAt":1798946561644}}
    {"service":"web","site":"iad","source":"endpoint:198.51.100.28","endpoints":[{"address":"198.51.100.28"}],"since":[1798946562816],"at":1798946562816,"writtenAt":1798946562816,"server":"fra/ns1","author":"root","expiresAt":1798946572816,"isLeasedOnly":true,"own":{"seenAt":1798946562877,"endsAt":1798946572877}}
    {"service":"web","site":"fra","source":"update:fra","endpoints":[{"address":"192.0.2.28","ttl":60,"names":["www.shop.example"]}],"since":[1798946563066],"at":1798946563066,"writtenAt":1798946563066,"server":"fra/ns1","author":"update:fra","edits":{"at":{"192.0.2.28":1798946563066},"others":[0,0]},"own":{"seenAt":1798946563137}}
    {"service":"web","site":"fra","source":"update:fra","endpoints":[],"at":1798946563262,"writtenAt":1798946563261,"server":"fra/ns1","author":"update:fra","forcedAt":1798946563262,"edits":{"at":{"192.0.2.28":1798946563262},"others":[0,0]},"own":{"seenAt":1798946563393}}
    {"service":"web","site":"iad","source":"endpoint:198.51.100.24","endpoints":[{"address":"198.51.100.24","weight":2}],"since":[1798946563981],"at":1798946563981,"writtenAt":1798946563981,"server":"fra/ns1","author":"root","expiresAt":1824866563981,"isLeasedOnly":true,"own":{"seenAt":1798946564001,"endsAt":1824866564001}}
    {"service":"web","site":"fra","source":"update:fra","endpoints":[{"address":"192.0.2.25","ttl":60,"names":["www.shop.example"]}],"since":[1798946564048],"at":1798946564048,"writtenAt":1798946564048,"server":"fra/ns1","author":"update:fra","forcedAt":1798946563262,"edits":{"at":{"192.0.2.25":1798946564048,"192.0.2.28":1798946563262},"others":[0,0]},"own":{"seenAt":1798946564081}}
    {"savedAt":1798946571600,"silentMs":1247}
    {"service":"web","site":"iad","source":"endpoint:198.51.100.28","endpoints":[{"address":"198.51.100.28"}],"since":[1798946562816],"at":1798946562816,"writtenAt":1798946562816,"server":"fra/ns1","author":"root","expiresAt":1798946572816,"isLeasedOnly":true,"own":{"seenAt":1798946562877,"endsAt":1798946572877}}
    {"service":"web","site":"iad","source":"endpoint:198.51.100.28","endpoints":[{"address":"198.51.100.28"}],"since":[1798946562816],"at":1798946562816,"writtenAt":1798946562816,"server":"fra/ns1","author":"root","expiresAt":1798946572816,"isLeasedOnly":true,"hasLapsed":true,"own":{"seenAt":1798946562877}}
    {"service":"web","site":"fra","source":"gone","endpoints":[],"at":1798946575633,"writtenAt":1798946575633,"server":"fra/ns1","author":"admin","forcedAt":1798946575633,"own":{"seenAt":1798946575648}}
    {"savedAt":1798946581634,"silentMs":1250}
  state-ns2/state.json: |
    fc52039c6aca7b166a6119f7c3a575e43e6ec5731505dccac4836fd357248c20
    {"format":1,"verdicts":{"":{"web/fra/192.0.2.10":[1,54696,0,604800000,0,0],"web/iad/198.51.100.10":[1,54696,0,604800000,0,0],"web/sin/203.0.113.10":[1,54696,0,604800000,0,0],"web/sin/203.0.113.11":[1,54696,0,604800000,0,0],"near/fra/192.0.2.40":[1,54696,0,604800000,0,0],"near/iad/198.51.100.40":[1,54696,0,604800000,0,0],"near/sin/203.0.113.40":[1,54696,0,604800000,0,0],"app/fra/192.0.2.50":[1,54696,0,604800000,0,0],"few/fra/192.0.2.90":[1,54696,0,604800000,0,0],"few/fra/192.0.2.91":[1,54696,0,604800000,0,0],"few/iad/198.51.100.90":[1,54696,0,604800000,0,0],"cdn/fra/edge.cdn.example.":[1,54696,0,604800000,0,0],"cart.apps.shop.example/fra/192.0.2.50":[1,22764,0,604800000,0,0],"web/fra/192.0.2.31":[1,51971,0,604800000,0,0],"web/iad/198.51.100.33":[1,51971,0,604800000,0,0],"web/iad/198.51.100.34":[1,51971,0,604800000,0,0],"web/fra/192.0.2.32":[1,51971,0,604800000,0,0],"web/fra/192.0.2.34":[1,51971,0,604800000,0,0],"web/fra/192.0.2.21":[1,23886,0,604800000,0,0],"web/fra/192.0.2.22":[1,23886,0,604800000,0,0],"web/iad/198.51.100.24":[1,20881,0,604800000,0,0],"web/iad/198.51.100.26":[1,23564,0,604800000,0,0],"cart.apps.shop.example/iad/198.51.100.23":[1,22764,0,604800000,0,0],"web/fra/192.0.2.35":[1,23238,0,604800000,0,0],"web/fra/192.0.2.36":[2,23238,0,604800000,0,0],"cdn/fra/edge.cdn.example./192.0.2.61":[1,54162,0,604800000,0,0],"cdn/fra/edge.cdn.example./192.0.2.62":[1,54162,0,604800000,0,0],"web/fra/192.0.2.25":[1,20801,0,604800000,0,0]}},"newcomers":{},"absent":[],"pools":{},"unreliable":{"pools":{},"excused":{},"machines":{},"overloads":{}},"overrides":{"made":[{"id":"db1906d8e2","target":{"kind":"site","site":"sin"},"action":"drain","drill":true,"reason":"cleared","author":"admin","createdAt":1798946574679,"expiresAt":1798950174679},{"id":"fd52edc9ad","target":{"kind":"site","site":"sin"},"action":"drain","drill":true,"reason":"running","author":"admin","createdAt":1798946575863,"expiresAt":1799032975863},{"id":"alert-1ba389a2b35f-mjuohs00-1016364021670","target":{"kind":"endpoint","service":"web","site":"sin","endpoint":"203.0.113.10"},"action":"drain","alerts":{"version":1,"replaces":[],"firing":[{"key":"1ba389a2b35f","start":1767225600000,"joined":1,"until":1799551377518,"name":"Disk"}],"resolved":[]},"reason":"alert Disk: disk full","author":"pager","createdAt":1798946577518,"expiresAt":1799551377518},{"id":"alert-91367d4550b6-mjuohs00-266720677997","target":{"kind":"pool","service":"near","site":"sin"},"action":"drain","alerts":{"version":1,"replaces":[],"firing":[{"key":"91367d4550b6","start":1767225600000,"joined":1,"until":1799551377518,"name":"Errors"},{"key":"de84b42eea2b","start":1767225600000,"joined":1,"until":1799551377518,"name":"Slow"}],"resolved":[]},"reason":"alert Errors (and 1 more)","author":"pager","createdAt":1798946577518,"expiresAt":1799551377518}],"cleared":[{"id":"db1906d8e2","by":"root","at":1798946575520}],"partial":[{"id":"2df9c78380","target":{"kind":"pool","service":"near","site":"fra"},"action":"drain","percent":25,"reason":"quarter","author":"alice","createdAt":1798946576545},{"id":"c364e456d6","target":{"kind":"site","site":"iad"},"action":"drain","percent":10,"reason":"tenth","author":"alice","createdAt":1798946577360,"startsAt":7195046400000,"expiresAt":7195060800000}]},"challenges":{"made":[{"id":"a0456e56fe513f19","name":"_acme-challenge.www.shop.example.","value":"updated","author":"update:acme","createdAt":1798946564076,"expiresAt":1798950164076}],"cleared":[]},"revoked":{"made":[{"id":"17399c4c3869e7d4","sha256":"501c0c11c8b5a4e1955e8c5878070123bd40a9c831a9bf154ff0ec11c33c465f","createdAt":1798946578321},{"id":"d38a4430fa0b0810","sha256":"bc9c348f4ba9f4a612e54c52a183f27ac7c14e2cf3197ecb0b498b6c9c7e4bd7","createdAt":1798946578961}],"cleared":[]},"resolved":{"made":[],"cleared":[]},"pushes":{},"shares":{"sites":{"fra":{"isUp":true,"mean":{"fixed":0,"own":0.0535627850696397,"taken":0,"gone":0,"keeps":1,"takes":1},"reported":{"ageMs":0,"sent":0,"sentLong":0,"countedMs":0,"problem":"no load reported yet"},"most":320000,"keeps":1,"takes":1},"iad":{"isUp":true,"mean":{"fixed":0,"own":0,"taken":0,"gone":0,"keeps":1,"takes":1},"reported":{"ageMs":0,"sent":0,"sentLong":0,"countedMs":0,"problem":"no load reported yet"},"most":320000,"keeps":1,"takes":1},"sin":{"isUp":false,"mean":{"fixed":0,"own":0,"taken":0,"gone":0,"keeps":1,"takes":1},"reported":{"ageMs":0,"sent":0,"sentLong":0,"countedMs":0,"problem":"no load reported yet"},"most":320000,"keeps":1,"takes":1}},"sought":0},"exchange":{"start":1798946524687.013,"incarnation":1798946524687,"entries":{"server:fra/ns1":"{\"format\":1,\"life\":1798946524675,\"beat\":79,\"start\":1798946524675.323,\"parts\":{\"overrides\":7,\"challenges\":2,\"pushes\":1,\"checks\":1,\"page\":1,\"detail\":1},\"more\":{\"revoked\":3,\"resolved\":1,\"listsa\":13,\"listsb\":6,\"listsc\":1,\"listsd\":1,\"listse\":1,\"listsf\":1,\"receivers\":1,\"firing\":2,\"revisions\":4,\"rollouts\":17,\"readings\":5,\"incidents\":1,\"traffic\":2},\"body\":{\"cut\":false,\"words\":{\"e3b0c44298fc1c14\":\"\"},\"version\":\"0.6.0\",\"commit\":\"749c1a34f2aa\",\"time\":1798946580000,\"revision\":\"361c89219a57\",\"bareRevision\":\"662b06e992e9\",\"digest\":\"10cb98ecd09e\",\"digestAt\":1798946575865,\"sources\":\"123sch4,,,,,b8ef92,,,,,,,,,,\",\"lived\":52350,\"queries\":{\"answered\":0.041574083568738256,\"lost\":0},\"load\":{\"fra\":{\"fixed\":0,\"own\":0,\"taken\":0,\"gone\":0},\"iad\":{\"fixed\":0,\"own\":0,\"taken\":0,\"gone\":0},\"sin\":{\"fixed\":0,\"own\":0,\"taken\":0,\"gone\":0}},\"shares\":{\"sites\":{\"fra\":{\"isUp\":true,\"mean\":{\"fixed\":0,\"own\":0.0535627850696397,\"taken\":0,\"gone\":0,\"keeps\":1,\"takes\":1},\"reported\":{\"ageMs\":0,\"sent\":0,\"sentLong\":0,\"countedMs\":0,\"problem\":\"no load reported yet\"},\"most\":320000,\"keeps\":1,\"takes\":1},\"iad\":{\"isUp\":true,\"mean\":{\"fixed\":0,\"own\":0,\"taken\":0,\"gone\":0,\"keeps\":1,\"takes\":1},\"reported\":{\"ageMs\":0,\"sent\":0,\"sentLong\":0,\"countedMs\":0,\"problem\":\"no load reported yet\"},\"most\":320000,\"keeps\":1,\"takes\":1},\"sin\":{\"isUp\":false,\"mean\":{\"fixed\":0,\"own\":0,\"taken\":0,\"gone\":0,\"keeps\":1,\"takes\":1},\"reported\":{\"ageMs\":0,\"sent\":0,\"sentLong\":0,\"countedMs\":0,\"problem\":\"no load reported yet\"},\"most\":320000,\"keeps\":1,\"takes\":1}},\"sought\":0},\"uptime\":59646,\"steady\":52350,\"places\":[\"fra\",\"iad\"]}}\n0TY/FzccN+vNQdUmQrTK74Zdf79Vl2VnHBaiju374hAlwjjCxkbgoAx4XtYxVHhda0QX9BO3Y5XGlALhZMVHAg=="}},"roster":{"server:fra/ns1":{"at":1798946584370,"left":false}},"currentAt":1798946584883}
  state-ns2/token: |
    _gerCUbNdO6H8GOfjfoGqZB3JmTKCwlgwYprkQMXAX4
  state-ns2/tracked-incidents.json: |
    a8285a425898774591fe533feb210111cbaea6c7dbc768f2816c2c63a1f15ea9
    {"format":1,"ids":[]}
  state-ns2/traffic.json: |
    e87483e03d2111e6203681fb42b3f06fe499c0099d9cbb661d69da84d1ee87bc
    {"format":1,"at":1798946584860,"firstAt":1798946565593,"ledger":{"hour":{"series":[[1798946520000,{"queries":[["",2]]}]],"lists":[[1798946400000,{"queries":[["",2]],"zones":[["counted.example.",2]],"types":[["A",1],["TXT",1]],"rcodes":[["NOERROR",2]],"names":[["ns1.counted.example.",2]],"countries":[["",2]],"resolversWithoutSubnet":[["127.0.0.1",2]]}]]},"day":{"series":[[1798946100000,{"queries":[["",2]]}]],"lists":[[1798945200000,{"queries":[["",2]],"zones":[["counted.example.",2]],"types":[["A",1],["TXT",1]],"rcodes":[["NOERROR",2]],"names":[["ns1.counted.example.",2]],"countries":[["",2]],"resolversWithoutSubnet":[["127.0.0.1",2]]}]]},"week":{"series":[[1798945200000,{"queries":[["",2]]}]],"lists":[[1798934400000,{"queries":[["",2]],"zones":[["counted.example.",2]],"types":[["A",1],["TXT",1]],"rcodes":[["NOERROR",2]],"names":[["ns1.counted.example.",2]],"countries":[["",2]],"resolversWithoutSubnet":[["127.0.0.1",2]]}]]}},"classes":[],"others":[["fra/ns1",{"at":1798946580768,"firstAt":1798946550584,"spans":{"hour":{"series":[[1798946520000,{"queries":[["",2]],"sites":[["fra",1]]}]],"since":1798946400000,"lists":{"queries":[["",2]],"services":[["cdn",1]],"zones":[["counted.example.",1],["shop.example.",1]],"types":[["A",2]],"rcodes":[["NOERROR",2]],"names":[["cdn.shop.example.",1],["ns1.counted.example.",1]],"countries":[["",2]],"resolversWithoutSubnet":[["127.0.0.1",2]]}},"day":{"series":[[1798946100000,{"queries":[["",2]],"sites":[["fra",1]]}]],"since":1798945200000,"lists":{"queries":[["",2]],"services":[["cdn",1]],"zones":[["counted.example.",1],["shop.example.",1]],"types":[["A",2]],"rcodes":[["NOERROR",2]],"names":[["cdn.shop.example.",1],["ns1.counted.example.",1]],"countries":[["",2]],"resolversWithoutSubnet":[["127.0.0.1",2]]}},"week":{"series":[[1798945200000,{"queries":[["",2]],"sites":[["fra",1]]}]],"since":1798934400000,"lists":{"queries":[["",2]],"services":[["cdn",1]],"zones":[["counted.example.",1],["shop.example.",1]],"types":[["A",2]],"rcodes":[["NOERROR",2]],"names":[["cdn.shop.example.",1],["ns1.counted.example.",1]],"countries":[["",2]],"resolversWithoutSubnet":[["127.0.0.1",2]]}}},"classes":[{"service":"cdn","map":"none","classes":[[0,0.99]]}]}]]}
  state-watch-ns1/access.json: |
    {{checksum}}
    {"format":1,"tokens":{"file":"{{folder}}/watch/tokens.yaml","names":{"30620497c67c783be8b3bdab284638a7dfbc2b5f68189176769630f6438fac2a":"pay-ci","b2e6bbb9e71219f1c4a6590d7cfd11e9d121e709d8603b4e0d9fea63583bf0c4":"sre"},"revocations":{}},"signOuts":{}}
  state-watch-ns1/alarm.json: |
    65f45c84afddea35d848e2af59b459a08cf36f95a546e6b7c007b24796336f32
    {"format":1,"served":{"ipv4 ":["tax","shaky","excused","blog","idle","app","news","wiki","mail","pay"]},"timers":{"tax ipv4   ":30000}}
  state-watch-ns1/availability/2027-01-03.jsonl.gz: |
    ["tax",null,[72059,38023,0,0],[["iad",70055,38023],["fra",72059,0]],[["iad",null,12249,12287,38023]]]
    ["shaky",null,[72059,8010,0,0],[["fra",72059,22017],["iad",72059,0]],[["fra",null,12225,12233,4008],["fra","fra-20270103T032406Z",12237,12245,4002]]]
    ["excused",null,[72059,0,0,0],[["fra",72059,22017],["iad",72059,0]],[]]
    ["blog",null,[72059,2004,0,0],[["sin",72059,40027],["iad",72059,0]],[["sin","sin-20270103T032407Z",12247,12249,2004]]]
    ["idle",null,[72059,0,0,0],[["iad",72059,0],["sin",72059,40027]],[["sin","sin-20270103T032407Z",12273,12273,0]]]
    ["app",null,[72059,0,0,0],[["fra",72059,0],["iad",72059,0]],[]]
    ["mail",null,[66056,0,0,0],[["fra",66056,0]],[]]
    ["pay","pay",[66056,0,0,0],[["fra",66056,0],["iad",66056,0]],[]]
  state-watch-ns1/failed-shares.json: |
    40a171f23bf99b7f481e1ce3b79e2ed28c95f6109573225b5f25779c65e85197
    {"format":1,"at":1798946687577,"timers":[]}
  state-watch-ns1/history/2027-01-03.jsonl: |
    {"kind":"running","at":1798946614812,"since":1798946614812}
    {"kind":"configuration","at":1798946614813,"server":"fra/ns1","by":"start","revision":"77972d929e70","changes":[],"error":null}
    {"kind":"served","at":1798946614813,"revision":"77972d929e70"}
    {"kind":"transition","endpoint":"tax/fra/192.0.2.40","from":"unknown","to":"up","at":1798946615450,"reason":"exit code 0","sequence":1798946615450}
    {"kind":"transition","endpoint":"shaky/iad/198.51.100.50","from":"unknown","to":"up","at":1798946615450,"reason":"exit code 0","sequence":1798946615451}
    {"kind":"transition","endpoint":"excused/iad/198.51.100.50","from":"unknown","to":"up","at":1798946615450,"reason":"exit code 0","sequence":1798946615452}
    {"kind":"transition","endpoint":"shaky/fra/192.0.2.50","from":"unknown","to":"up","at":1798946615451,"reason":"exit code 0","sequence":1798946615453}
    {"kind":"transition","endpoint":"excused/fra/192.0.2.50","from":"unknown","to":"up","at":1798946615451,"reason":"exit code 0","sequence":1798946615454}
    {"kind":"transition","endpoint":"blog/sin/203.0.113.60","from":"unknown","to":"up","at":1798946615484,"reason":"pushed ok","sequence":1798946615484}
    {"kind":"transition","endpoint":"idle/sin/203.0.113.60","from":"unknown","to":"up","at":1798946615484,"reason":"pushed ok","sequence":1798946615485}
    {"kind":"transition","endpoint":"blog/iad/198.51.100.60","from":"unknown","to":"up","at":1798946615511,"reason":"pushed ok","sequence":1798946615511}
    {"kind":"transition","endpoint":"idle/iad/198.51.100.60","from":"unknown","to":"up","at":1798946615512,"reason":"pushed ok","sequence":1798946615512}
    {"kind":"transition","endpoint":"app/iad/198.51.100.60","from":"unknown","to":"up","at":1798946615512,"reason":"pushed ok","sequence":1798946615513}
    {"kind":"transition","endpoint":"app/fra/192.0.2.70","from":"unknown","to":"up","at":1798946615559,"reason":"pushed ok","sequence":1798946615559}
    {"kind":"configuration","at":1798946621185,"server":"fra/ns1","by":"root","revision":"118de209533d","reason":"first","team":"pay","rollout":{"id":"1000ca79d2","step":"apply"},"services":["pay"],"changes":["services.pay: { policy: failover, ttl: 1s, checks: [script], pools: { fra: [192.0.2.30], iad: [198.51.100.30] } } added","zones[\"watch.example\"].steer.pay is pay, was not set"],"error":null}
    {"kind":"served","at":1798946621186,"revision":"118de209533d"}
    {"kind":"transition","endpoint":"pay/fra/192.0.2.30","from":"unknown","to":"up","at":1798946621196,"reason":"exit code 0","sequence":1798946621196}
    {"kind":"transition","endpoint":"pay/iad/198.51.100.30","from":"unknown","to":"up","at":1798946621301,"reason":"exit code 0","sequence":1798946621301}
    {"kind":"transition","endpoint":"wiki/fra/192.0.2.85","from":"up","to":"down","at":1798946622815,"reason":"forced down by root: move","sequence":1798946622815}
    {"kind":"override","at":1798946621974,"override":{"id":"7528ff841c","target":{"kind":"team","team":"pay","site":"fra"},"action":"drain","reason":"all pools","author":"pay-ci (team pay)","createdAt":1798946621974}}
    {"kind":"override","at":1798946622800,"override":{"id":"277694edfc","target":{"kind":"pool","service":"wiki","site":"fra"},"action":"down","outage":["wiki"],"reason":"move","author":"root","createdAt":1798946622800,"expiresAt":1801538622800}}
    {"kind":"override","at":1798946623475,"override":{"id":"277694edfd","target":{"kind":"pool","service":"app","site":"fra"},"action":"drain","reason":"release","author":"sre","createdAt":1798946623475,"expiresAt":1799033023475,"deploy":{"sick":["app/fra/192.0.2.71"]}}}
    {"kind":"override","at":1798946624083,"override":{"id":"7528ff841d","target":{"kind":"pool","service":"excused","site":"fra"},"action":"drain","reason":"repair","author":"root","createdAt":1798946624083}}
    {"kind":"shares","at":1798946624814,"shares":[]}
    {"kind":"problem","at":1798946624814,"action":"began","problem":"service_unhealthy","level":"error","subject":"wiki","message":"service wiki has no healthy endpoints, returning no addresses"}
    {"kind":"problem","at":1798946624814,"action":"began","problem":"source_failing","level":"warn","subject":"*:pay/iad/cluster","message":"source cluster of team pay at iad has stopped reporting; keeping its list of 2 s ago"}
    {"kind":"problem","at":1798946634813,"action":"began","problem":"source_failing","level":"warn","subject":"mail/fra/update:fra","message":"source update:fra of mail/fra has dropped its endpoints, and none in their place is up; keeping 1 healthy endpoint for 60 min"}
    {"kind":"transition","endpoint":"shaky/fra/192.0.2.50","from":"up","to":"flapping","at":1798946646085,"reason":"unreliable: about 50 % of its probes fail","sequence":1798946646085}
    {"kind":"transition","endpoint":"blog/sin/203.0.113.60","from":"up","to":"down","at":1798946647207,"reason":"flood","sequence":1798946647207}
    {"kind":"transition","endpoint":"idle/sin/203.0.113.60","from":"up","to":"down","at":1798946647208,"reason":"flood","sequence":1798946647208}
    {"kind":"told","at":1798946647414,"told":{"f3c0b84e/sin":{"status":"down","harms":"CTh8SuVG FHC7K6hH","tickets":[0],"update":0,"hasNewKeys":true,"services":1,"id":"sin-20270103T032407Z","at":1798946647414,"isOwn":true}}}
    {"kind":"override","at":1798946647137,"override":{"id":"277694edfe","target":{"kind":"pool","service":"tax","site":"iad"},"action":"up","reason":"forgotten","author":"root","createdAt":1798946647137,"expiresAt":1801538647137}}
    {"kind":"problem","at":1798946654816,"action":"began","problem":"pool_unreliable","level":"warn","subject":"shaky/fra","message":"pool shaky/fra is unreliable: about 50 % of its probes fail; clients get other pools"}
    {"kind":"running","at":1798946674817,"since":1798946614812}
    {"kind":"running","at":1798946687629,"since":1798946614812}
  state-watch-ns1/history/configurations/118de209533d.gz: |-
    [["{{folder}}/watch/ns1.yaml",665],["{{folder}}/watch/gslb.yaml",1635],["{{folder}}/watch/ns1.yaml*revision",2026]]
    include: gslb.yaml
    listen: ["127.0.0.1:21508"]
    state_dir: ../state-watch-ns1
    revisions: on
    sources: { grace: 1h }
    health:
      stores: ["redis://127.0.0.1:21507"]
      namespace: watch
      vantage: fra
      name: ns1
      control: []
      local_dir: checks
      keys: keys/fleet.yaml
      signing_key: keys/server-fra-ns1.pem
    control: { listen: "127.0.0.1:21509", tokens: tokens.yaml }
    server: { udp_threads: 1, stop_delay: 0s, resolvers: ["127.0.0.1:21516"], check_name_servers: on }
    notify:
      - { command: /bin/true, services: [tax] }
      - { command: /proc/self/cwd/watch/only-tickets, services: [blog], failovers: ticket }
      - { url: "http://127.0.0.1:21511/alive", format: heartbeat }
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
    listen: ["127.0.0.1:21508"]
    state_dir: ../state-watch-ns1
    revisions: on
    sources: { grace: 1h }
    health:
      stores: ["redis://127.0.0.1:21507"]
      namespace: watch
      vantage: fra
      name: ns1
      control: []
      local_dir: checks
      keys: keys/fleet.yaml
      signing_key: keys/server-fra-ns1.pem
    control: { listen: "127.0.0.1:21509", tokens: tokens.yaml }
    server: { udp_threads: 1, stop_delay: 0s, resolvers: ["127.0.0.1:21516"], check_name_servers: on }
    notify:
      - { command: /bin/true, services: [tax] }
      - { command: /proc/self/cwd/watch/only-tickets, services: [blog], failovers: ticket }
      - { url: "http://127.0.0.1:21511/alive", format: heartbeat }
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
  state-watch-ns1/history/first-verdicts/2027-01-03.jsonl: |
    {"kind":"transition","endpoint":"tax/iad/198.51.100.40","from":"unknown","to":"up","at":1798946616095,"reason":"exit code 0","sequence":1798946616095}
    {"kind":"transition","endpoint":"pay/iad/198.51.100.31","from":"unknown","to":"up","at":1798946621697,"reason":"exit code 0","sequence":1798946621697}
    {"kind":"transition","endpoint":"mail/fra/192.0.2.61","from":"unknown","to":"up","at":1798946621864,"reason":"pushed ok","sequence":1798946621864}
  state-watch-ns1/history/sources/2027-01-03.jsonl: |
    {"kind":"source","at":1798946616035,"service":"tax","site":"iad","source":"asg","by":"sre","added":["198.51.100.40"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798946621624,"service":"pay","site":"iad","source":"cluster","by":"pay-ci (team pay)","added":["198.51.100.31"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798946621739,"service":"news","site":"iad","source":"cluster","by":"sre","added":["198.51.100.81"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798946621814,"service":"mail","site":"fra","source":"update:fra","by":"update:fra","added":["192.0.2.61"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798946621920,"service":"mail","site":"fra","source":"update:fra","by":"update:fra","added":["192.0.2.62"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798946623423,"service":"app","site":"fra","source":"endpoint:192.0.2.71","by":"root","added":["192.0.2.71"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1798946647260,"service":"tax","site":"iad","source":"asg","by":"sre","added":["198.51.100.99"],"removed":[["198.51.100.40",1,1798946616010]],"reweighted":[]}
  state-watch-ns1/incidents/3b630346d2df0ab48a1ed545.json: '{"format":1,"server":"fra/ns1","savedAt":1798946687601,"incident":{"id":"fra-20270103T032406Z","site":"fra","reason":"about 50 % of its probes fail","awaitsReason":false,"firstFailureAt":1798946646100,"downAt":1798946646100,"worseAt":1798946646100,"cachesExpireAt":1798946647100,"watchingSince":1798946614254,"services":[{"service":"shaky","moved":[{"to":"iad","share":1}],"partialUntil":null,"outages":[{"seenAt":1798946646100,"began":{"earliest":null,"latest":1798946646100},"reason":"about 50 % of its probes fail","awaitsReason":false,"isPartial":true,"isDown":false,"reach":0,"ttlMs":1000,"leftAt":1798946646100,"isUnreliable":true}],"unserved":[],"periodsLeftOut":0,"weighted":{"by":"population","units":507191754,"moved":[{"to":"iad","share":1}]}}],"servers":[{"server":"fra/ns1","answersChangedAt":1798946646100}],"full":[],"isRemoved":false},"fleet":[],"seenFrom":[],"isClockWrong":false,"traffic":[{"service":"shaky","answers":0,"moved":{"by":"population","units":507191754,"moved":[{"to":"iad","share":1}]}}],"actions":[],"pages":[]}'
  state-watch-ns1/incidents/f249cc7a4ca0cf405cdc37b1.json: '{"format":1,"server":"fra/ns1","savedAt":1798946687600,"incident":{"id":"sin-20270103T032407Z","site":"sin","reason":"flood","awaitsReason":false,"firstFailureAt":1798946647197,"downAt":1798946647209,"worseAt":1798946647209,"cachesExpireAt":1798946648209,"watchingSince":1798946614254,"services":[{"service":"blog","moved":[{"to":"iad","share":1}],"outages":[{"seenAt":1798946647209,"began":{"earliest":null,"latest":1798946647197},"reason":"flood","awaitsReason":false,"isPartial":false,"isDown":true,"reach":0,"ttlMs":1000,"leftAt":1798946647209}],"unserved":[],"periodsLeftOut":0,"weighted":{"by":"population","units":507191754,"moved":[{"to":"iad","share":1}]}},{"service":"idle","moved":[],"outages":[{"seenAt":1798946647209,"began":{"earliest":null,"latest":1798946647197},"reason":"flood","awaitsReason":false,"isPartial":false,"isDown":true,"reach":0,"ttlMs":1000,"isIdle":true,"leftAt":1798946647209}],"unserved":[],"periodsLeftOut":0,"weighted":{"by":"population","units":507191754,"moved":[]}}],"servers":[{"server":"fra/ns1","answersChangedAt":1798946647209}],"full":[],"isRemoved":false},"fleet":[],"seenFrom":[],"isClockWrong":false,"traffic":[{"service":"blog","answers":0,"moved":{"by":"population","units":507191754,"moved":[{"to":"iad","share":1}]}},{"service":"idle","answers":0,"moved":{"by":"population","units":507191754,"moved":[]}}],"actions":[],"pages":[{"at":1798946647413,"receiver":"/proc/self/cwd/watch/only-tickets","status":"down","text":"sin is down; fra is unreliable for shaky, and users of wiki reach no healthy site. New: site sin is down for blog: flood; 100 % of the clients (by population) of blog go to iad.","error":null}]}'
  state-watch-ns1/migrated.json: |
    0854164fa39f4555dace7822b804e8e97ff3d562fdac841ed721ea719f87b5b5
    {"format":1,"done":["redis://127.0.0.1:21507 watch"]}
  state-watch-ns1/notices.json: |
    22b3b5a90dc51e7ffb5c6f1d71e24ec613c6520182b627bffb6fdaf91ff92156
    {"format":1,"told":{"f3c0b84e/sin":{"status":"down","harms":"CTh8SuVG FHC7K6hH","tickets":[0],"update":0,"hasNewKeys":true,"services":1,"id":"sin-20270103T032407Z","at":1798946647414,"isOwn":true},"299be5aa/answers_failing:":{"status":"down","harms":"Q6R-zxr8","update":0,"hasNewKeys":true,"services":0,"id":"answers_failing-20270103T032446Z","at":1798946686973,"isOwn":true}}}
  state-watch-ns1/own-file: |
    {{folder}}/watch/ns1.yaml
  state-watch-ns1/own-settings.json: |
    {{checksum}}
    {"format":1,"files":{"windrose.yaml":"include: gslb.yaml\nlisten: [\"127.0.0.1:21508\"]\nstate_dir: ../state-watch-ns1\nrevisions: on\nsources: { grace: 1h }\nhealth:\n  stores: [\"redis://127.0.0.1:21507\"]\n  namespace: watch\n  vantage: fra\n  name: ns1\n  control: []\n  local_dir: checks\n  keys: keys/fleet.yaml\n  signing_key: keys/server-fra-ns1.pem\ncontrol: { listen: \"127.0.0.1:21509\", tokens: tokens.yaml }\nserver: { udp_threads: 1, stop_delay: 0s, resolvers: [\"127.0.0.1:21516\"], check_name_servers: on }\nnotify:\n  - { command: /bin/true, services: [tax] }\n  - { command: /proc/self/cwd/watch/only-tickets, services: [blog], failovers: ticket }\n  - { url: \"http://127.0.0.1:21511/alive\", format: heartbeat }\n","{{folder}}/watch/gslb.yaml":"geo: { databases: [../test.mmdb] }\nsites: { fra: { country: DE }, iad: { country: US }, sin: { country: SG } }\nchecks:\n  heartbeat: { type: push, ttl: 1d }\n  script: { type: command, command: [probe], interval: 2s, timeout: 1900ms, fall: 3, rise: 1, vantages: all }\n  share: { type: command, command: [probe, share], interval: 2s, timeout: 1900ms, fall: 10, when_unreliable: avoid }\nservices:\n  tax: { policy: failover, ttl: 1s, checks: [script], pools: { iad: [], fra: [192.0.2.40] } }\n  shaky: { policy: failover, ttl: 1s, checks: [share], pools: { fra: [192.0.2.50], iad: [198.51.100.50] } }\n  excused: { policy: failover, ttl: 1s, checks: [share], pools: { fra: [192.0.2.50], iad: [198.51.100.50] } }\n  blog: { policy: failover, ttl: 1s, checks: [heartbeat], pools: { sin: [203.0.113.60], iad: [198.51.100.60] } }\n  idle: { policy: failover, ttl: 1s, checks: [heartbeat], pools: { iad: [198.51.100.60], sin: [203.0.113.60] } }\n  mail: { policy: all, ttl: 1s, checks: [heartbeat], pools: { fra: [] } }\n  app: { policy: failover, ttl: 1s, checks: [heartbeat], pools: { fra: [192.0.2.70], iad: [198.51.100.60] } }\n  news: { policy: failover, ttl: 1s, pools: { fra: [192.0.2.80], iad: [198.51.100.80] } }\n  wiki: { policy: all, ttl: 1s, pools: { fra: [192.0.2.85] } }\nzones:\n  watch.example:\n    records: watch.zone\n    steer: { tax: tax, shaky: shaky, excused: excused, blog: blog, idle: idle, mail: mail, app: app, news: news, wiki: wiki }\n    updates: [{ tsig: fra.key, site: fra, names: [mail], networks: [192.0.2.0/24] }]\nteams: { pay: { names: [pay.watch.example], networks: [192.0.2.0/24, 198.51.100.0/24], checks: [script] } }\n","{{folder}}/watch/watch.zone":"$TTL 1h\n@ SOA ns1.elsewhere.example. hostmaster 1 1h 15m 1w 30s\n@ NS ns1.elsewhere.example.\n"},"generation":0,"hides":"22d35af750b5"}
  state-watch-ns1/revision.json: |
    afe7f21573b41b54e9c2916897b91875521ea9f330f31959aaa9f8550dd6c7f4
    {"format":1,"files":{"windrose.yaml":"geo: { databases: [../test.mmdb] }\nsites: { fra: { country: DE }, iad: { country: US }, sin: { country: SG } }\nchecks:\n  heartbeat: { type: push, ttl: 1d }\n  script: { type: command, command: [probe], interval: 2s, timeout: 1900ms, fall: 3, rise: 1, vantages: all }\n  share: { type: command, command: [probe, share], interval: 2s, timeout: 1900ms, fall: 10, when_unreliable: avoid }\nservices:\n  tax: { policy: failover, ttl: 1s, checks: [script], pools: { iad: [], fra: [192.0.2.40] } }\n  shaky: { policy: failover, ttl: 1s, checks: [share], pools: { fra: [192.0.2.50], iad: [198.51.100.50] } }\n  excused: { policy: failover, ttl: 1s, checks: [share], pools: { fra: [192.0.2.50], iad: [198.51.100.50] } }\n  blog: { policy: failover, ttl: 1s, checks: [heartbeat], pools: { sin: [203.0.113.60], iad: [198.51.100.60] } }\n  idle: { policy: failover, ttl: 1s, checks: [heartbeat], pools: { iad: [198.51.100.60], sin: [203.0.113.60] } }\n  mail: { policy: all, ttl: 1s, checks: [heartbeat], pools: { fra: [] } }\n  app: { policy: failover, ttl: 1s, checks: [heartbeat], pools: { fra: [192.0.2.70], iad: [198.51.100.60] } }\n  news: { policy: failover, ttl: 1s, pools: { fra: [192.0.2.80], iad: [198.51.100.80] } }\n  wiki: { policy: all, ttl: 1s, pools: { fra: [192.0.2.85] } }\nzones:\n  watch.example:\n    records: watch.zone\n    steer: { tax: tax, shaky: shaky, excused: excused, blog: blog, idle: idle, mail: mail, app: app, news: news, wiki: wiki }\n    updates: [{ tsig: fra.key, site: fra, names: [mail], networks: [192.0.2.0/24] }]\nteams: { pay: { names: [pay.watch.example], networks: [192.0.2.0/24, 198.51.100.0/24], checks: [script] } }\n","watch.zone":"$TTL 1h\n@ SOA ns1.elsewhere.example. hostmaster 1 1h 15m 1w 30s\n@ NS ns1.elsewhere.example.\n"},"teams":{"pay":{"files":{"team.yaml":"services: { pay: { policy: failover, ttl: 1s, checks: [script], pools: { fra: [192.0.2.30], iad: [198.51.100.30] } } }\nzones: { watch.example: { steer: { pay: pay } } }\n"},"previous":{}}}}
  state-watch-ns1/rollouts.json: |
    {{checksum}}
    {"format":1,"ledger":[{"plan":"Plan: no clients move between sites.\n+ pay.watch.example. is steered by pay\n~ check script, 2 targets: 2 passed\n+ services.pay: { policy: failover, ttl: 1s, checks: [script], pools: { fra: [192.0.2.30], iad: [198.51.100.30] } } added\n~ zones[\"watch.example\"].steer.pay is pay, was not set","origin":"vm:{{folder}}/pay/pay.yaml","reason":"first","kind":"apply","author":"root","team":"pay","previous":null,"heads":{},"ownContent":"147d1ba30d50a6a06aa41b30516fe63e54d6a7147a743b13cdfab19188ad8496","content":"5528f49de8f88b5283e9145a4639b12c2944ff2394f7127420e007ee424c7f3e","id":"1000ca79d2","first":"fra/ns1","at":1798946620575,"parent":null,"knew":[],"forgot":0,"generation":1,"agreed":["fra/ns1"],"doneAt":1798946621321}]}
  state-watch-ns1/rollouts/5528f49de8f88b5283e9145a4639b12c2944ff2394f7127420e007ee424c7f3e.json.gz: '{"files":{"watch.zone":"$TTL 1h\n@ SOA ns1.elsewhere.example. hostmaster 1 1h 15m 1w 30s\n@ NS ns1.elsewhere.example.\n","windrose.yaml":"geo: { databases: [../test.mmdb] }\nsites: { fra: { country: DE }, iad: { country: US }, sin: { country: SG } }\nchecks:\n  heartbeat: { type: push, ttl: 1d }\n  script: { type: command, command: [probe], interval: 2s, timeout: 1900ms, fall: 3, rise: 1, vantages: all }\n  share: { type: command, command: [probe, share], interval: 2s, timeout: 1900ms, fall: 10, when_unreliable: avoid }\nservices:\n  tax: { policy: failover, ttl: 1s, checks: [script], pools: { iad: [], fra: [192.0.2.40] } }\n  shaky: { policy: failover, ttl: 1s, checks: [share], pools: { fra: [192.0.2.50], iad: [198.51.100.50] } }\n  excused: { policy: failover, ttl: 1s, checks: [share], pools: { fra: [192.0.2.50], iad: [198.51.100.50] } }\n  blog: { policy: failover, ttl: 1s, checks: [heartbeat], pools: { sin: [203.0.113.60], iad: [198.51.100.60] } }\n  idle: { policy: failover, ttl: 1s, checks: [heartbeat], pools: { iad: [198.51.100.60], sin: [203.0.113.60] } }\n  mail: { policy: all, ttl: 1s, checks: [heartbeat], pools: { fra: [] } }\n  app: { policy: failover, ttl: 1s, checks: [heartbeat], pools: { fra: [192.0.2.70], iad: [198.51.100.60] } }\n  news: { policy: failover, ttl: 1s, pools: { fra: [192.0.2.80], iad: [198.51.100.80] } }\n  wiki: { policy: all, ttl: 1s, pools: { fra: [192.0.2.85] } }\nzones:\n  watch.example:\n    records: watch.zone\n    steer: { tax: tax, shaky: shaky, excused: excused, blog: blog, idle: idle, mail: mail, app: app, news: news, wiki: wiki }\n    updates: [{ tsig: fra.key, site: fra, names: [mail], networks: [192.0.2.0/24] }]\nteams: { pay: { names: [pay.watch.example], networks: [192.0.2.0/24, 198.51.100.0/24], checks: [script] } }\n"},"teams":{"pay":{"files":{"team.yaml":"services: { pay: { policy: failover, ttl: 1s, checks: [script], pools: { fra: [192.0.2.30], iad: [198.51.100.30] } } }\nzones: { watch.example: { steer: { pay: pay } } }\n"},"previous":{}}}}'
  state-watch-ns1/sources.jsonl: |
    {"savedAt":1798946616204,"silentMs":51,"horizon":{"marks":{},"latest":{"fra/ns1":1798946616010}}}
    {"service":"tax","site":"iad","source":"asg","endpoints":[{"address":"198.51.100.40"}],"since":[1798946616010],"at":1798946616010,"writtenAt":1798946616001,"server":"fra/ns1","author":"sre","forcedAt":1798946616010,"own":{"seenAt":1798946616010}}
    {"service":"pay","site":"iad","source":"cluster","endpoints":[{"address":"198.51.100.31"}],"since":[1798946621613],"at":1798946621613,"writtenAt":1798946621612,"server":"fra/ns1","author":"pay-ci (team pay)","isWhole":true,"own":{"seenAt":1798946621613}}
    {"service":"*:pay","site":"iad","source":"cluster","endpoints":[],"at":1798946621613,"writtenAt":1798946621612,"server":"fra/ns1","author":"pay-ci (team pay)","staleAt":1798946622612,"own":{"seenAt":1798946621613}}
    {"service":"news","site":"iad","source":"cluster","endpoints":[{"address":"198.51.100.81"}],"since":[1798946621733],"at":1798946621733,"writtenAt":1798946621733,"server":"fra/ns1","author":"sre","isWhole":true,"own":{"seenAt":1798946621734}}
    {"service":"*","site":"iad","source":"cluster","endpoints":[],"at":1798946621733,"writtenAt":1798946621733,"server":"fra/ns1","author":"sre","staleAt":1824866621733,"own":{"seenAt":1798946621734}}
    {"service":"mail","site":"fra","source":"update:fra","endpoints":[{"address":"192.0.2.61","ttl":60,"names":["mail.watch.example"]}],"since":[1798946621801],"at":1798946621801,"writtenAt":1798946621801,"server":"fra/ns1","author":"update:fra","edits":{"at":{"192.0.2.61":1798946621801},"others":[0,0]},"own":{"seenAt":1798946621802}}
    {"service":"mail","site":"fra","source":"update:fra","endpoints":[{"address":"192.0.2.62","ttl":60,"names":["mail.watch.example"]}],"since":[1798946621909],"at":1798946621909,"writtenAt":1798946621908,"server":"fra/ns1","author":"update:fra","edits":{"at":{"192.0.2.61":1798946621909,"192.0.2.62":1798946621909},"others":[0,0],"replaced":["192.0.2.61"]},"own":{"seenAt":1798946621910,"held":[{"address":"192.0.2.61","until":1798950221910,"why":"replaced"}]}}
    {"service":"app","site":"fra","source":"endpoint:192.0.2.71","endpoints":[{"address":"192.0.2.71"}],"since":[1798946623414],"at":1798946623414,"writtenAt":1798946623414,"server":"fra/ns1","author":"root","own":{"seenAt":1798946623414}}
    {"savedAt":1798946626844,"silentMs":52}
    {"savedAt":1798946636868,"silentMs":67}
    {"savedAt":1798946646882,"silentMs":76}
    {"service":"tax","site":"iad","source":"asg","endpoints":[{"address":"198.51.100.99"}],"since":[1798946647246],"at":1798946647246,"writtenAt":1798946647246,"server":"fra/ns1","author":"sre","forcedAt":1798946647246,"own":{"seenAt":1798946647247}}
    {"savedAt":1798946656924,"silentMs":109}
    {"savedAt":1798946666944,"silentMs":129}
    {"savedAt":1798946676950,"silentMs":122}
    {"savedAt":1798946686984,"silentMs":155}
  state-watch-ns1/state.json: |
    1ba5264f9a08dab7a84eda0d174a4e70e0914b63bef2bcb891f166b19711953f
    {"format":1,"verdicts":{"":{"tax/fra/192.0.2.40":[1,72183,0,604800000,0,0],"shaky/fra/192.0.2.50":[1,72183,0,604800000,0,0],"shaky/iad/198.51.100.50":[1,72183,0,604800000,0,0],"excused/fra/192.0.2.50":[1,72183,0,604800000,0,0],"excused/iad/198.51.100.50":[1,72183,0,604800000,0,0],"blog/sin/203.0.113.60":[2,40433,1,40433,0,0],"blog/iad/198.51.100.60":[1,72125,0,604800000,0,0],"idle/iad/198.51.100.60":[1,72125,0,604800000,0,0],"idle/sin/203.0.113.60":[2,40433,1,40433,0,0],"app/fra/192.0.2.70":[1,72073,0,604800000,0,0],"app/iad/198.51.100.60":[1,72125,0,604800000,0,0],"news/fra/192.0.2.80":[1,73297,0,604800000,0,0],"news/iad/198.51.100.80":[1,73297,0,604800000,0,0],"wiki/fra/192.0.2.85":[1,73297,0,604800000,0,0],"pay/fra/192.0.2.30":[1,66440,0,604800000,0,0],"pay/iad/198.51.100.30":[1,66331,0,604800000,0,0],"tax/iad/198.51.100.99":[0,604800000,0,604800000,0,0,1],"pay/iad/198.51.100.31":[1,65935,0,604800000,0,0],"news/iad/198.51.100.81":[1,65935,0,604800000,0,0],"mail/fra/192.0.2.61":[1,65767,0,604800000,0,0],"mail/fra/192.0.2.62":[0,604800000,0,604800000,0,0],"app/fra/192.0.2.71":[0,604800000,0,604800000,0,0]}},"newcomers":{},"absent":["tax/iad/198.51.100.99"],"pools":{"blog/sin":{"ipv4":[2,40433,1,40433,0,0]},"idle/sin":{"ipv4":[2,40433,1,40433,0,0]}},"unreliable":{"pools":{"shaky/fra ipv4":{"memory":[2,41557,1,41557,0,0],"reaction":"avoided","percent":51}},"excused":{"excused/fra/192.0.2.50":113473},"machines":{},"overloads":{}},"overrides":{"made":[{"id":"7528ff841c","target":{"kind":"team","team":"pay","site":"fra"},"action":"drain","reason":"all pools","author":"pay-ci (team pay)","createdAt":1798946621974},{"id":"277694edfc","target":{"kind":"pool","service":"wiki","site":"fra"},"action":"down","outage":["wiki"],"reason":"move","author":"root","createdAt":1798946622800,"expiresAt":1801538622800},{"id":"277694edfd","target":{"kind":"pool","service":"app","site":"fra"},"action":"drain","reason":"release","author":"sre","createdAt":1798946623475,"expiresAt":1799033023475,"deploy":{"sick":["app/fra/192.0.2.71"]}},{"id":"7528ff841d","target":{"kind":"pool","service":"excused","site":"fra"},"action":"drain","reason":"repair","author":"root","createdAt":1798946624083},{"id":"277694edfe","target":{"kind":"pool","service":"tax","site":"iad"},"action":"up","reason":"forgotten","author":"root","createdAt":1798946647137,"expiresAt":1801538647137}],"cleared":[]},"challenges":{"made":[],"cleared":[]},"revoked":{"made":[],"cleared":[]},"resolved":{"made":[],"cleared":[]},"pushes":{"34ba3bd678f7285c843a054e670d96c3":["ok","",72079,1798946615551,"fra/ns1"],"3e3eb96ff777e3567907a83c84323c30":["critical","flood",40434,1798946647196,"fra/ns1"],"863cbb4eb227bf57f36eb617eaf9f689":["ok","",72125,1798946615506,"fra/ns1"],"3bfc253857ee758da882f9a8b4ad7e02":["ok","",65770,1798946621860,"fra/ns1"]},"shares":{"sites":{},"sought":0},"prober":{"seenUp":["198.51.100.50","192.0.2.50","192.0.2.40","198.51.100.40","192.0.2.30","198.51.100.30","198.51.100.31"],"control":[],"list":"66385684d6db7b8b","words":"VTQ=","scores":{"f8f86a404cbb91afe186ca57fda12484":{"points":350,"isUnreliable":true,"probes":16.619601412245274,"failures":8.393738086992563,"percent":51}}},"exchange":{"start":1798946611521.469,"incarnation":1798946611521,"entries":{}},"roster":{},"currentAt":1798946687631}
  state-watch-ns1/token: |
    TZ5DyisSkwf14H6BqasFI7BzLJg7XTEDKd5W9ReYGkM
  state-watch-ns1/tracked-incidents.json: |
    d8800adbe4721e7bba31b79b52cd5c82bbc8a442623b1683abc68a00f91cbb8e
    {"format":1,"ids":["sin-20270103T032407Z","fra-20270103T032406Z"]}
  state/access.json: |
    {{checksum}}
    {"format":1,"tokens":{"file":"{{folder}}/keys/tokens.yaml","names":{"cba87e702238cbe1ce35b3dd450cd0ce37abcb59685329213e426105554bc689":"grafana","bd1bc492cb43e6570237a8dccdba42cde5440e0c511bc007e892cf69dd4c13ab":"alice","f164887bdc1397de9094b1404f53c0ac482a6b0768272181ef4dcb2974619cb3":"batch"},"revocations":{}},"signOuts":{}}
  state/alarm.json: |
    0b0bb7e235cd8bca24e48ba3e57e5d0a051b4bfbf5ee042897e49fb81837dc2c
    {"format":1,"served":{"ipv4 ":["web","law","probed","cdn","worker"],"ipv6 ":["web"]},"timers":{}}
  state/aliases.json: |
    39c081f36170e9cd298005581e0ef358d2e28e8711a0340761cff4f5b6fdca5f
    {"format":1,"aliases":[]}
  state/availability/2027-01-03.jsonl.gz: |
    ["probed",null,[16078,0,0,0],[["iad",16078,0]],[]]
    ["worker",null,[10070,0,0,0],[["iad",10070,0],["fra",10070,10070]],[["fra","fra-20270103T032146Z",12116,12116,0]]]
  state/history/2027-01-03.jsonl: |
    {"kind":"running","at":1798946500059,"since":1798946500059}
    {"kind":"configuration","at":1798946500076,"server":"fra/ns1","by":"start","revision":"99aef2a1c2fa","changes":[],"error":null}
    {"kind":"served","at":1798946500076,"revision":"99aef2a1c2fa"}
    {"kind":"transition","endpoint":"probed/iad/127.0.0.1","from":"unknown","to":"up","at":1798946500529,"reason":"status 200","sequence":1798946500529}
    {"kind":"transition","endpoint":"worker/iad/198.51.100.70","from":"unknown","to":"up","at":1798946506514,"reason":"pushed ok","sequence":1798946506514}
    {"kind":"transition","endpoint":"worker/fra/192.0.2.70","from":"unknown","to":"up","at":1798946506541,"reason":"pushed ok","sequence":1798946506541}
    {"kind":"transition","endpoint":"worker/fra/192.0.2.70","from":"up","to":"down","at":1798946506580,"reason":"disk","sequence":1798946506580}
    {"kind":"transition","endpoint":"web/sin/203.0.113.10","from":"up","to":"down","at":1798946508763,"reason":"forced down by bob: flood","sequence":1798946508763}
    {"kind":"override","at":1798946507580,"override":{"id":"abb51d1f01","target":{"kind":"endpoint","service":"web","site":"fra","endpoint":"192.0.2.12"},"action":"drain","reason":"kernel","author":"alice","createdAt":1798946507580}}
    {"kind":"override","at":1798946508738,"override":{"id":"4fdef9a9f6","target":{"kind":"pool","service":"web","site":"sin"},"action":"down","reason":"flood","author":"bob","createdAt":1798946508738,"expiresAt":1801538508738}}
    {"kind":"override","at":1798946509320,"override":{"id":"4fdef9a9f7","target":{"kind":"site","site":"iad"},"action":"drain","reason":"planned","author":"alice","createdAt":1798946509320,"startsAt":7195046400000,"expiresAt":7195060800000}}
    {"kind":"override","at":1798946510025,"override":{"id":"abb51d1f02","target":{"kind":"site","site":"fra"},"action":"drain","reason":"cleared","author":"alice","createdAt":1798946510025}}
    {"kind":"shares","at":1798946510077,"shares":[]}
    {"kind":"problem","at":1798946510077,"action":"began","problem":"alias_failing","level":"warn","subject":"edge.cdn.example","message":"alias edge.cdn.example not resolved, answering without it: the resolver cannot be reached"}
    {"kind":"clearing","at":1798946510152,"clearing":{"id":"abb51d1f02","by":"bob","at":1798946510152}}
    {"kind":"running","at":1798946516680,"since":1798946500059}
  state/history/configurations/99aef2a1c2fa.gz: |
    [["{{folder}}/windrose.yaml",1671],["{{folder}}/keys/dnssec/Kgslb.example.+013+40357.key",261],["{{folder}}/gslb.zone",88]]
    listen: ["127.0.0.1:21508"]
    state_dir: state
    geo:
      databases: [test.mmdb]
      networks: [{ prefix: 10.20.0.0/16, sites: [iad], comment: office }]
    sites:
      fra: { title: Frankfurt, at: [50.11, 8.68], country: DE, capacity: 400000 }
      iad: { at: [38.95, -77.45], country: US, capacity: 400000 }
      sin: { country: SG }
    checks:
      app: { type: http, port: 21511, interval: 4s, timeout: 3500ms, down_after: 20s, keep_connection: 10m }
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
      copy.example: { records: { primaries: ["127.0.0.1:21512"], tsig: tsig.key } }
    health:
      stores: ["redis://127.0.0.1:21507"]
      vantage: fra
      name: ns1
      control: []
      keys: keys/fleet.yaml
      signing_key: keys/server-fra-ns1.pem
    control: { listen: "127.0.0.1:21509", tokens: keys/tokens.yaml }
    server: { udp_threads: 1, stop_delay: 0s, resolvers: ["127.0.0.1:21516"] }
    ; This is a key-signing key, keyid 40357, for gslb.example.
    ; Created: 20270103032131
    ; Publish: 20270102032131
    ; Activate: 20270102032131
    gslb.example. IN DNSKEY 257 3 13 wxFm/60eTXrKYx88sYhIzjoF5EsFHQA0m/ya60CAhK98HQUHlVzpOsOaml7Qf3hGKe9RUakGEhU2OC8foeiNJA==
    $TTL 1h
    @ SOA ns1 hostmaster 1 1h 15m 1w 30s
    @ NS ns1
    ns1 A 127.0.0.1
    note TXT "static"
  state/incidents/2ae18566793ada8652ff1190.json: '{"format":1,"server":"fra/ns1","savedAt":1798946516672,"incident":{"id":"fra-20270103T032146Z","site":"fra","reason":"disk","awaitsReason":false,"firstFailureAt":1798946506565,"downAt":1798946506582,"worseAt":1798946506582,"cachesExpireAt":1798946536582,"watchingSince":1798946499637,"services":[{"service":"worker","moved":[{"to":"iad","share":1}],"outages":[{"seenAt":1798946506582,"began":{"earliest":null,"latest":1798946506565},"reason":"disk","awaitsReason":false,"isPartial":false,"isDown":true,"reach":0,"ttlMs":30000,"leftAt":1798946506582}],"unserved":[],"periodsLeftOut":0,"weighted":{"by":"population","units":507191754,"moved":[{"to":"iad","share":1}]}}],"servers":[{"server":"fra/ns1","answersChangedAt":1798946506582}],"full":[],"isRemoved":false},"fleet":[],"seenFrom":[],"isClockWrong":false,"traffic":[{"service":"worker","answers":0,"moved":{"by":"population","units":507191754,"moved":[{"to":"iad","share":1}]}}],"actions":[{"at":1798946509320,"by":"alice","text":"drain of site:iad made: planned"},{"at":1798946510025,"by":"alice","text":"drain of site:fra made: cleared"},{"at":1798946510152,"by":"bob","text":"drain of site:fra cleared: cleared"}],"pages":[]}'
  state/migrated.json: |
    cd7b76c1852e7c64bd27719f5a84f2bc7706423c90dc31c7d2753f9ca1165916
    {"format":1,"done":["redis://127.0.0.1:21507 default"]}
  state/overridden.json: |
    e7ce805854b68f304165eeb1b3a9c1741e7ce6c7493513bf99ef282d3f89cb7b
    {"format":1,"configured":["web/fra/192.0.2.12"]}
  state/own-file: |
    {{folder}}/windrose.yaml
  state/state.json: |
    fa51eb0a40b298189da87516f6a0c472bf8e6b6eb0fd36be5bccc23e181b129b
    {"format":1,"verdicts":{"":{"web/fra/192.0.2.10":[1,17004,0,604800000,0,0],"web/fra/192.0.2.11":[1,17004,0,604800000,0,0],"web/fra/192.0.2.12":[1,17004,0,604800000,0,0],"web/iad/198.51.100.10":[1,17004,0,604800000,0,0],"web/iad/2001:db8::10":[1,17004,0,604800000,0,0],"web/sin/203.0.113.10":[1,17004,0,604800000,0,0],"law/fra/192.0.2.20":[1,17004,0,604800000,0,0],"law/iad/198.51.100.20":[1,17004,0,604800000,0,0],"law/sin/203.0.113.20":[1,17004,0,604800000,0,0],"worker/fra/192.0.2.70":[2,10131,1,10131,0,0],"worker/iad/198.51.100.70":[1,10184,0,604800000,0,0],"probed/iad/127.0.0.1":[1,16170,0,604800000,0,0],"cdn/iad/edge.cdn.example.":[1,17004,0,604800000,0,0],"cdn/iad/198.51.100.80":[1,17004,0,604800000,0,0]}},"newcomers":{},"absent":[],"pools":{"worker/fra":{"ipv4":[2,10131,1,10131,0,0]}},"unreliable":{"pools":{},"excused":{},"machines":{},"overloads":{}},"overrides":{"made":[{"id":"abb51d1f01","target":{"kind":"endpoint","service":"web","site":"fra","endpoint":"192.0.2.12"},"action":"drain","reason":"kernel","author":"alice","createdAt":1798946507580},{"id":"4fdef9a9f6","target":{"kind":"pool","service":"web","site":"sin"},"action":"down","reason":"flood","author":"bob","createdAt":1798946508738,"expiresAt":1801538508738},{"id":"abb51d1f02","target":{"kind":"site","site":"fra"},"action":"drain","reason":"cleared","author":"alice","createdAt":1798946510025}],"cleared":[{"id":"abb51d1f02","by":"bob","at":1798946510152}],"planned":[{"id":"4fdef9a9f7","target":{"kind":"site","site":"iad"},"action":"drain","reason":"planned","author":"alice","createdAt":1798946509320,"startsAt":7195046400000,"expiresAt":7195060800000}]},"challenges":{"made":[{"id":"0a7c3691a1","name":"_acme-challenge.www.gslb.example.","value":"frozen-frozen-frozen-frozen-frozen-frozen-0","author":"certbot","createdAt":1798946510205,"expiresAt":1799551310205}],"cleared":[]},"revoked":{"made":[],"cleared":[]},"resolved":{"made":[],"cleared":[]},"pushes":{"1d91953b8aaf19d101fd6d00104f140a":["ok","",10195,1798946506501,"fra/ns1"],"34ba3bd678f7285c843a054e670d96c3":["critical","disk",10136,1798946506560,"fra/ns1"]},"shares":{"sites":{"fra":{"isUp":true,"mean":{"fixed":0,"own":0,"taken":0,"gone":0,"keeps":1,"takes":1},"reported":{"ageMs":0,"sent":0,"sentLong":0,"countedMs":0,"problem":"no load reported yet"},"most":320000,"keeps":1,"takes":1},"iad":{"isUp":true,"mean":{"fixed":0,"own":0,"taken":0,"gone":0,"keeps":1,"takes":1},"reported":{"ageMs":0,"sent":0,"sentLong":0,"countedMs":0,"problem":"no load reported yet"},"most":320000,"keeps":1,"takes":1},"sin":{"isUp":true,"mean":{"fixed":0,"own":0,"taken":0,"gone":0,"keeps":1,"takes":1},"reported":{"ageMs":0,"sent":0,"sentLong":0,"countedMs":0,"problem":"no load reported yet"},"most":null,"keeps":1,"takes":1}},"sought":0},"prober":{"seenUp":["127.0.0.1"],"control":[],"list":"13df1ab6163e0814","words":"AQ=="},"exchange":{"start":1798946496282.5,"incarnation":1798946496282,"entries":{"agent:sin/probe-1":"{\"format\":1,\"life\":1798946502699,\"beat\":7,\"start\":1798946502699.364,\"parts\":{\"detail\":1},\"body\":{\"left\":true}}\nvGPohXbUBIbcHCz2MfcvN5ZzgqrFS6p2P+5LhYf9T1kC9kdAoQlbl9AJL3C6oHYJ/8Os9VNHIRqTwAhZD0XKCw=="}},"roster":{"agent:sin/probe-1":{"at":1798946516298,"left":true}},"currentAt":1798946516697}
  state/token: |
    l-BTz5kpblvE4uPkc9a1c8-NJeXufR3r4KRKzYx7dRI
  state/tracked-incidents.json: |
    4c9ac3f61b377331079b7c4bafebd3747484cb9a31576e7ae5cf4a43d639b491
    {"format":1,"ids":["fra-20270103T032146Z"]}
  state/traffic.json: |
    5f4de3a4102ed6a89147588efe3b88c1c5f2a7a5b1c2383167f365bf0c12f0e8
    {"format":1,"at":1798946516680,"firstAt":1798946505087,"ledger":{"hour":{"series":[[1798946460000,{"queries":[["",1]]}]],"lists":[[1798946400000,{"queries":[["",1]],"zones":[["copy.example.",1]],"types":[["TXT",1]],"rcodes":[["NOERROR",1]],"names":[["note.copy.example.",1]],"countries":[["",1]],"resolversWithoutSubnet":[["127.0.0.1",1]]}]]},"day":{"series":[[1798946100000,{"queries":[["",1]]}]],"lists":[[1798945200000,{"queries":[["",1]],"zones":[["copy.example.",1]],"types":[["TXT",1]],"rcodes":[["NOERROR",1]],"names":[["note.copy.example.",1]],"countries":[["",1]],"resolversWithoutSubnet":[["127.0.0.1",1]]}]]},"week":{"series":[[1798945200000,{"queries":[["",1]]}]],"lists":[[1798934400000,{"queries":[["",1]],"zones":[["copy.example.",1]],"types":[["TXT",1]],"rcodes":[["NOERROR",1]],"names":[["note.copy.example.",1]],"countries":[["",1]],"resolversWithoutSubnet":[["127.0.0.1",1]]}]]}},"classes":[],"others":[]}
  state/zones/copy.example.zone: |
    copy.example. 3600 IN SOA ns1.copy.example. hostmaster.copy.example. 1798946494 3600 900 604800 30
    copy.example. 3600 IN NS ns1.copy.example.
    ns1.copy.example. 3600 IN A 127.0.0.1
    note.copy.example. 3600 IN TXT "static"
  synced/NEXT-STEPS.txt: |
    1. On ns1, ns2 and ns3, open port 53 (UDP and TCP) to everybody, 8053 to operators, and 9153 only to Prometheus: the metrics need no token.
       Let all servers and agents reach your endpoints, and port 6380 of all stores.
       If your checks use files, copy them to the --local-dir of agent-sin.

    2. Set up ns1, ns2, ns3 and agent-sin.
       Put windrose's Debian package into this folder as windrose.deb. Each machine gets only its own folder:
         scp -r windrose.deb ns1 root@ns1:
         ssh root@ns1 'apt install -y ./windrose.deb && windrose setup ns1 && rm -r ns1'
         scp -r windrose.deb ns2 root@ns2:
         ssh root@ns2 'apt install -y ./windrose.deb && windrose setup ns2 && rm -r ns2'
         scp -r windrose.deb ns3 root@ns3:
         ssh root@ns3 'apt install -y ./windrose.deb && windrose setup ns3 && rm -r ns3'
         scp -r windrose.deb agent-sin root@agent-sin:
         ssh root@agent-sin 'apt install -y ./windrose.deb && windrose setup agent-sin && rm -r agent-sin'

    3. Wait until ns1, ns2, ns3 and agent-sin work.

    4. On your own computer, in this folder, name the servers for all commands:
         export WINDROSE_API="https://192.0.2.53:8053" WINDROSE_API_FALLBACKS="https://198.51.100.53:8053,https://203.0.113.53:8053" WINDROSE_CA_FILE="$PWD/operator/ca.crt" WINDROSE_TOKEN_FILE="$PWD/operator/admin.token"

    5. Add these records to the parent of synced.example, unless it has them:
         synced.example. 300 IN NS ns1.synced.example.
         synced.example. 300 IN NS ns2.synced.example.
         synced.example. 300 IN NS ns3.synced.example.
         ns1.synced.example. 300 IN A 192.0.2.53
         ns2.synced.example. 300 IN A 198.51.100.53
         ns3.synced.example. 300 IN A 203.0.113.53

    6. Before you send real traffic, apply gslb/ if you have edited it. Then check the delegation, and ask each server:
         windrose check --production
         windrose check --production --api https://198.51.100.53:8053
         windrose check --production --api https://203.0.113.53:8053

    7. Keep gslb/ in git. Later, to change sites, services or records, edit the files in it, and then:
         windrose check gslb/gslb.yaml
         windrose apply gslb/gslb.yaml

    This command does steps 2 and 3 for you, and reminds you of the rest:
      windrose fleet sync --package windrose.deb
  synced/agent-sin.removed/NEXT-STEPS.txt: |
    1. If agent-sin is dead or stolen, run "windrose fleet remove agent-sin --lost" instead of these steps.

    2. Stop agent-sin, if it still runs:
         ssh root@agent-sin systemctl disable --now windrose-agent

    3. Remove the public key and the Redis user of agent-sin on ns1, ns2 and ns4.
       Repeat it later where it fails, and run it also on machines that have no folder here:
         for machine in ns1 ns2 ns4; do ssh root@$machine windrose fleet distrust agent:sin/agent || echo "FAILED: $machine"; done

    4. Change the zones and the list of vantages: remove agent-sin.
       First make sure that gslb/ has the changes of your colleagues:
         windrose apply gslb/gslb.yaml --reason "remove agent-sin"

    5. Check the delegation, and what the fleet still lacks:
         windrose check --production

    6. Commit gslb/. Make a new backup of each server, and of this folder.

    This command does steps 2, 3 and 4 for you, and reminds you of the rest:
      windrose fleet sync
  synced/agent-sin.removed/member.yaml: |
    # The machines of the fleet, with the addresses that others use. "windrose fleet add" and "windrose fleet remove" rewrite this file.
    zone: synced.example
    servers:
    agents: [sin]
    lost: false
  synced/agent-sin.removed/sync.json: |
    {
      "phase": "leaving",
      "sent": {},
      "agreed": {}
    }
  synced/agent-sin.removed/windrose-agent: |
    # For /etc/default/windrose-agent
    OPTIONS="--vantage sin --store rediss://203.0.113.54:6380 --store rediss://192.0.2.53:6380 --store rediss://198.51.100.53:6380 --ca-file /etc/windrose/ca.crt --keys /etc/windrose/fleet.yaml --name agent --username windrose-agent-sin --password-file /etc/windrose/redis.password --signing-key /etc/windrose/fleet.key"
  synced/agent-sin.removed/windrose/ca.crt: |
    -----BEGIN CERTIFICATE-----
    MIIBrzCCAVWgAwIBAgIQKy1LXBC+JwzXvM1+BC2vXTAKBggqhkjOPQQDAjA2MTQw
    MgYDVQQDEyt3aW5kcm9zZSBhdXRob3JpdHkgMjAyNy0wMS0wM1QwMzoyNDo0OS4w
    MDNaMB4XDTI3MDEwMjAzMjQ0OVoXDTM3MDEwMjE1MjQ0OVowNjE0MDIGA1UEAxMr
    d2luZHJvc2UgYXV0aG9yaXR5IDIwMjctMDEtMDNUMDM6MjQ6NDkuMDAzWjBZMBMG
    ByqGSM49AgEGCCqGSM49AwEHA0IABNCs8UFvq8425kb1JWcQ3XGj3AOCc8S80Yf8
    dgMZSOa/fZNux4RBlSG01S4FApYcEJS/5I7ww1VN2oJVpz+gTwmjRTBDMBIGA1Ud
    EwEB/wQIMAYBAf8CAQAwDgYDVR0PAQH/BAQDAgIEMB0GA1UdDgQWBBS3gEwnMTZv
    YLmWegJAvWJh3N0jkzAKBggqhkjOPQQDAgNIADBFAiEAohOYr5NZ5sJ3qA6Vaua9
    Vb7/1VzkuVLmtr+KAO3vzkoCIDwOLxgExn0knHAG2vfewK6PDc9VeqyySkT0M0sH
    A0CO
    -----END CERTIFICATE-----
  synced/agent-sin.removed/windrose/fleet.key: |
    -----BEGIN PRIVATE KEY-----
    MC4CAQAwBQYDK2VwBCIEINzq2djolAksB1YZf8DEN4Wlsgd9G0qgFl2d6xCzCJZa
    -----END PRIVATE KEY-----
  synced/agent-sin.removed/windrose/fleet.yaml: |
    # Public keys of all servers and agents
    servers:
      fra/ns1: ["YHcaK5ndFyYMyveuD3SSxebP/NxzrvlzhmBoyMyqj5A="]
      gru/ns4: ["Nh8gJQecfzWpKCbgizdGCl6di0WCuP5+0w4UuG7UAt0="]
      iad/ns2: ["3fyBUUMFcHjxKf+Hlz3ZBInanBfrvkfmG/gRnlZUI3U="]
    agents:
      sin/agent: ["M8n2Rwyi6HeunmRBm7UkDKD7hJ3E2dkfJ+Pz0Ded7v4="]
  synced/agent-sin.removed/windrose/redis.password: |
    fk8e-h4DDT_9vfZjK0wulqHmZjBWjc2dc0f93PZVTCU
  synced/gslb/gslb.yaml: |
    # Made by "windrose init". The settings of all servers, without any secret: keep this folder in git.
    # After a change: windrose check gslb.yaml, then windrose apply gslb.yaml.

    health:
      # Each place with a server or an agent has one vote on what is healthy.
      vantages: { fra: {}, iad: {}, gru: {} }

    sites:
      fra: { title: Frankfurt am Main, at: [50.04, 8.56], country: DE }
      iad: { title: Dulles, at: [38.94, -77.46], country: US }

    # For all checks, also those of teams. A check with a timing key of its own inherits no timing key.
    check_defaults:
      # An endpoint is down when it has failed for 2 s. A failed or slow probe is followed up at once, from all places.
      interval: 5s
      fast_interval: 1s
      down_after: 2s
      keep_connection: 10m
      # Clients also leave a pool that stays up, but fails a steady share of its probes.
      when_unreliable: avoid
      vantages: all

    checks:
      web: { type: tcp, port: 443 }

    services:
      web:
        policy: nearest
        checks: [web]
        pools:
          fra: [192.0.2.10]
          iad: [198.51.100.10]

    zones:
      synced.example:
        records: synced.example.zone
        steer: { www: web }
  synced/gslb/synced.example.zone: |
    ; The static records of synced.example. The steered names are in gslb.yaml.
    $TTL 1h
    @ IN SOA ns1 hostmaster ( 1 1h 15m 1w 30s )
    @ IN NS ns1
    @ IN NS ns2
    ns1 IN A 192.0.2.53
    ns2 IN A 198.51.100.53
    synced.example. 3600 IN NS ns4.synced.example.
    ns4.synced.example. 3600 IN A 203.0.113.54
  synced/ns1/redis/redis-windrose.conf: |
    # A store for windrose, for Redis 7 or Valkey. Made by "windrose init".
    bind 10.0.1.53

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
    user windrose_admin #cd5f996be38ad9df4312fa795f34ad3370f8e109c5eeae96849ca72762430236 on resetkeys resetchannels -@all +acl|setuser +acl|deluser +auth +client|setname
    user windrose-ns1 #ab1fd8fd3c0d51372c1f566bcf5a1931c7ff892456634f29f535895a8e829474 on resetkeys resetchannels -@all ~windrose:{default}:* &windrose:{default} +set +multi +exec +scan +publish +subscribe +auth +select +ping +info +client|setname +cluster|slots +cluster|info +asking +readonly +getrange
    user windrose-ns2 #9637b40eaf54cba3a8922770692a8401def298948535bc6dd2088c29e3bd6fca on resetkeys resetchannels -@all ~windrose:{default}:* &windrose:{default} +set +multi +exec +scan +publish +subscribe +auth +select +ping +info +client|setname +cluster|slots +cluster|info +asking +readonly +getrange
    user windrose-ns4 #edabec0580ac536e73d62d9974d96a0146adbc3a144266d72407d4706d3f0d48 on resetkeys resetchannels -@all ~windrose:{default}:* &windrose:{default} +set +multi +exec +scan +publish +subscribe +auth +select +ping +info +client|setname +cluster|slots +cluster|info +asking +readonly +getrange
  synced/ns1/redis/windrose-admin.password: |
    AGouJ4arMAwZ2bkySinBvbNS9HDl8jcU57VFYN-59bQ
  synced/ns1/redis/windrose.crt: |
    -----BEGIN CERTIFICATE-----
    MIIBxDCCAWugAwIBAgIRAKVrgJ62squ+vAGZ9kRBWJ8wCgYIKoZIzj0EAwIwNjE0
    MDIGA1UEAxMrd2luZHJvc2UgYXV0aG9yaXR5IDIwMjctMDEtMDNUMDM6MjQ6NDku
    MDAzWjAeFw0yNzAxMDIwMzI0NDlaFw0zNzAxMDIxNTI0NDlaMA4xDDAKBgNVBAMT
    A25zMTBZMBMGByqGSM49AgEGCCqGSM49AwEHA0IABMWFkZ7snOLFQInIoiZm1PIi
    7hlfnDh/Cvn4fJBq0B7oW/yZcf9ypyLH5mHlZjp3UUOBqS6LOyUDM5juYdp7YD6j
    gYEwfzAMBgNVHRMBAf8EAjAAMA4GA1UdDwEB/wQEAwIHgDATBgNVHSUEDDAKBggr
    BgEFBQcDATAfBgNVHSMEGDAWgBS3gEwnMTZvYLmWegJAvWJh3N0jkzApBgNVHREE
    IjAgghJuczEuc3luY2VkLmV4YW1wbGWHBMAAAjWHBAoAATUwCgYIKoZIzj0EAwID
    RwAwRAIgNfU2p6PYsUivPe381eJAngGHI4SqRx0kLU+k473ynWoCIHWB3jyrMydE
    4DOOYnjF4kurqVuBvTdcZvR48SWZamjT
    -----END CERTIFICATE-----
  synced/ns1/redis/windrose.key: |
    -----BEGIN PRIVATE KEY-----
    MIGHAgEAMBMGByqGSM49AgEGCCqGSM49AwEHBG0wawIBAQQg2/XI5dHAW80FtxfP
    8atX6DKr+9Xe5Y7PwD+dVawarI+hRANCAATFhZGe7JzixUCJyKImZtTyIu4ZX5w4
    fwr5+HyQatAe6Fv8mXH/cqcix+Zh5WY6d1FDgakuizslAzOY7mHae2A+
    -----END PRIVATE KEY-----
  synced/ns1/windrose/ca.crt: |
    -----BEGIN CERTIFICATE-----
    MIIBrzCCAVWgAwIBAgIQKy1LXBC+JwzXvM1+BC2vXTAKBggqhkjOPQQDAjA2MTQw
    MgYDVQQDEyt3aW5kcm9zZSBhdXRob3JpdHkgMjAyNy0wMS0wM1QwMzoyNDo0OS4w
    MDNaMB4XDTI3MDEwMjAzMjQ0OVoXDTM3MDEwMjE1MjQ0OVowNjE0MDIGA1UEAxMr
    d2luZHJvc2UgYXV0aG9yaXR5IDIwMjctMDEtMDNUMDM6MjQ6NDkuMDAzWjBZMBMG
    ByqGSM49AgEGCCqGSM49AwEHA0IABNCs8UFvq8425kb1JWcQ3XGj3AOCc8S80Yf8
    dgMZSOa/fZNux4RBlSG01S4FApYcEJS/5I7ww1VN2oJVpz+gTwmjRTBDMBIGA1Ud
    EwEB/wQIMAYBAf8CAQAwDgYDVR0PAQH/BAQDAgIEMB0GA1UdDgQWBBS3gEwnMTZv
    YLmWegJAvWJh3N0jkzAKBggqhkjOPQQDAgNIADBFAiEAohOYr5NZ5sJ3qA6Vaua9
    Vb7/1VzkuVLmtr+KAO3vzkoCIDwOLxgExn0knHAG2vfewK6PDc9VeqyySkT0M0sH
    A0CO
    -----END CERTIFICATE-----
  synced/ns1/windrose/fleet.key: |
    -----BEGIN PRIVATE KEY-----
    MC4CAQAwBQYDK2VwBCIEICrxEwAlfz888PCnZSpnN96PnLm6UTJdtAD9oYGkNM/w
    -----END PRIVATE KEY-----
  synced/ns1/windrose/fleet.yaml: |
    # Public keys of all servers and agents
    servers:
      fra/ns1: ["YHcaK5ndFyYMyveuD3SSxebP/NxzrvlzhmBoyMyqj5A="]
      gru/ns4: ["Nh8gJQecfzWpKCbgizdGCl6di0WCuP5+0w4UuG7UAt0="]
      iad/ns2: ["3fyBUUMFcHjxKf+Hlz3ZBInanBfrvkfmG/gRnlZUI3U="]
  synced/ns1/windrose/gslb.yaml: |
    # Made by "windrose init". A copy of gslb/gslb.yaml for the first start: edit and apply that file, not this one.
    # "windrose config pull FOLDER" brings this copy up to date.

    health:
      # Each place with a server or an agent has one vote on what is healthy.
      vantages: { fra: {}, iad: {}, syd: {}, sin: {} }

    sites:
      fra: { title: Frankfurt am Main, at: [50.04, 8.56], country: DE }
      iad: { title: Dulles, at: [38.94, -77.46], country: US }

    # For all checks, also those of teams. A check with a timing key of its own inherits no timing key.
    check_defaults:
      # An endpoint is down when it has failed for 2 s. A failed or slow probe is followed up at once, from all places.
      interval: 5s
      fast_interval: 1s
      down_after: 2s
      keep_connection: 10m
      # Clients also leave a pool that stays up, but fails a steady share of its probes.
      when_unreliable: avoid
      vantages: all

    checks:
      web: { type: tcp, port: 443 }

    services:
      web:
        policy: nearest
        checks: [web]
        pools:
          fra: [192.0.2.10]
          iad: [198.51.100.10]

    zones:
      synced.example:
        records: synced.example.zone
        steer: { www: web }
  synced/ns1/windrose/ns1.crt: |
    -----BEGIN CERTIFICATE-----
    MIIBxTCCAWqgAwIBAgIQDR7OfxeUujXiQWn3Q2MB0DAKBggqhkjOPQQDAjA2MTQw
    MgYDVQQDEyt3aW5kcm9zZSBhdXRob3JpdHkgMjAyNy0wMS0wM1QwMzoyNDo0OS4w
    MDNaMB4XDTI3MDEwMjAzMjQ0OVoXDTM3MDEwMjE1MjQ0OVowDjEMMAoGA1UEAxMD
    bnMxMFkwEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAEZ1hKB2/YKSxzUv7nvy/XYtZg
    1YereK8Qmz7NRH/dGxSZOJLb1Plvx+uz7oIbD6+SlqSnbNyAJeNty2qirBTLxKOB
    gTB/MAwGA1UdEwEB/wQCMAAwDgYDVR0PAQH/BAQDAgeAMBMGA1UdJQQMMAoGCCsG
    AQUFBwMBMB8GA1UdIwQYMBaAFLeATCcxNm9guZZ6AkC9YmHc3SOTMCkGA1UdEQQi
    MCCCEm5zMS5zeW5jZWQuZXhhbXBsZYcEwAACNYcECgABNTAKBggqhkjOPQQDAgNJ
    ADBGAiEA5QTRmHR/mNBex3nC79wiNbjP48m4BHSSBwOoBVjOGeMCIQC1Ky1h3RiK
    oRt8VsehjVpkC4jlDHrt3c6ZkGdl26+u7A==
    -----END CERTIFICATE-----
  synced/ns1/windrose/ns1.key: |
    -----BEGIN PRIVATE KEY-----
    MIGHAgEAMBMGByqGSM49AgEGCCqGSM49AwEHBG0wawIBAQQgGeunwgZ+mjI0M0BJ
    6IU/rNb67O+W9ybrSVyHzbnGCOShRANCAARnWEoHb9gpLHNS/ue/L9di1mDVh6t4
    rxCbPs1Ef90bFJk4ktvU+W/H67PughsPr5KWpKds3IAl423LaqKsFMvE
    -----END PRIVATE KEY-----
  synced/ns1/windrose/redis.password: |
    8NXyZJOCcwF8m2nqnAXjrjlKME0f1m3QLtyu1LEdsQ8
  synced/ns1/windrose/synced.example.zone: |
    ; The static records of synced.example. The steered names are in gslb.yaml.
    $TTL 1h
    @ IN SOA ns1 hostmaster ( 1 1h 15m 1w 30s )
    @ IN NS ns1
    @ IN NS ns2
    @ IN NS ns3
    ns1 IN A 192.0.2.53
    ns2 IN A 198.51.100.53
    ns3 IN A 203.0.113.53
  synced/ns1/windrose/tokens.yaml: |
    # Tokens of the control API, by their hashes
    admin:
      role: administer
      sha256: 6192797ea8ed6b65edd775b902c3474ab39f681fb6cbede3abee61dee989857d
  synced/ns1/windrose/windrose.yaml: |
    # Made by "windrose init". The settings of this machine. After a change: windrose check, then windrose reload.
    # For sites, checks, services and zones, edit and apply gslb/gslb.yaml. This is a copy of it for the first start:
    include: gslb.yaml

    listen: [10.0.1.53:53]
    state_dir: /var/lib/windrose
    # "windrose apply FILE" changes all servers at once. Turn it off if other tools deploy these files.
    revisions: on

    server:
      # Asks the parent zone for its NS and DS records. A lost delegation or a broken chain of trust is a page.
      check_ds: 5m
      # All servers and agents query the zone's name servers. One that is unreachable is a ticket, and all are a page.
      check_name_servers: on

    control:
      listen: [127.0.0.1:8053, 10.0.1.53:8053]
      cert_file: ns1.crt
      key_file: ns1.key
      tokens: tokens.yaml
      # /metrics, /livez and /readyz, without a token.
      metrics: 10.0.1.53:9153

    health:
      name: ns1
      vantage: fra
      keys: fleet.yaml
      signing_key: fleet.key
      stores:
        - { url: "rediss://10.0.1.53:6380", username: windrose-ns1, password_file: redis.password, ca_file: ca.crt }
        - { url: "rediss://198.51.100.53:6380", username: windrose-ns1, password_file: redis.password, ca_file: ca.crt }
        - { url: "rediss://203.0.113.54:6380", username: windrose-ns1, password_file: redis.password, ca_file: ca.crt }
  synced/ns2/redis/redis-windrose.conf: |
    # A store for windrose, for Redis 7 or Valkey. Made by "windrose init".
    bind 10.0.2.53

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
    user windrose_admin #dd049b0fff6a2cec48b9c33d6d1b1d89be6a71ddab74434041e93c94a1d43a22 on resetkeys resetchannels -@all +acl|setuser +acl|deluser +auth +client|setname
    user windrose-ns1 #ab1fd8fd3c0d51372c1f566bcf5a1931c7ff892456634f29f535895a8e829474 on resetkeys resetchannels -@all ~windrose:{default}:* &windrose:{default} +set +multi +exec +scan +publish +subscribe +auth +select +ping +info +client|setname +cluster|slots +cluster|info +asking +readonly +getrange
    user windrose-ns2 #9637b40eaf54cba3a8922770692a8401def298948535bc6dd2088c29e3bd6fca on resetkeys resetchannels -@all ~windrose:{default}:* &windrose:{default} +set +multi +exec +scan +publish +subscribe +auth +select +ping +info +client|setname +cluster|slots +cluster|info +asking +readonly +getrange
    user windrose-ns4 #edabec0580ac536e73d62d9974d96a0146adbc3a144266d72407d4706d3f0d48 on resetkeys resetchannels -@all ~windrose:{default}:* &windrose:{default} +set +multi +exec +scan +publish +subscribe +auth +select +ping +info +client|setname +cluster|slots +cluster|info +asking +readonly +getrange
  synced/ns2/redis/windrose-admin.password: |
    rdbQbfNBgP1Hve5x8VH-F3q15bYDHHcWN73lo3rwvRA
  synced/ns2/redis/windrose.crt: |
    -----BEGIN CERTIFICATE-----
    MIIBxTCCAWugAwIBAgIRAODETwgDsPh1TP+wsqBwk4MwCgYIKoZIzj0EAwIwNjE0
    MDIGA1UEAxMrd2luZHJvc2UgYXV0aG9yaXR5IDIwMjctMDEtMDNUMDM6MjQ6NDku
    MDAzWjAeFw0yNzAxMDIwMzI0NDlaFw0zNzAxMDIxNTI0NDlaMA4xDDAKBgNVBAMT
    A25zMjBZMBMGByqGSM49AgEGCCqGSM49AwEHA0IABMBlp8W/sAiT5BAKv57PTmmf
    mmGiVitdpuwk7yTeGV5qJc+awBhIb+06MLPocKjjOPTKEAdIPpmc0qFT2N+LZEOj
    gYEwfzAMBgNVHRMBAf8EAjAAMA4GA1UdDwEB/wQEAwIHgDATBgNVHSUEDDAKBggr
    BgEFBQcDATAfBgNVHSMEGDAWgBS3gEwnMTZvYLmWegJAvWJh3N0jkzApBgNVHREE
    IjAgghJuczIuc3luY2VkLmV4YW1wbGWHBMYzZDWHBAoAAjUwCgYIKoZIzj0EAwID
    SAAwRQIhAN6W9l7CjvNOsJt222K8IRopG5L4P4tTcTBbPfgqSXsFAiAENajfGHe3
    5uT9LkSj3e9D4/W3jL/59S+iQO2k4FyFfQ==
    -----END CERTIFICATE-----
  synced/ns2/redis/windrose.key: |
    -----BEGIN PRIVATE KEY-----
    MIGHAgEAMBMGByqGSM49AgEGCCqGSM49AwEHBG0wawIBAQQghB965bPuSoLSelmD
    sId9ETLj/rqKTMISgt4Ng+kpZsqhRANCAATAZafFv7AIk+QQCr+ez05pn5pholYr
    XabsJO8k3hleaiXPmsAYSG/tOjCz6HCo4zj0yhAHSD6ZnNKhU9jfi2RD
    -----END PRIVATE KEY-----
  synced/ns2/windrose/ca.crt: |
    -----BEGIN CERTIFICATE-----
    MIIBrzCCAVWgAwIBAgIQKy1LXBC+JwzXvM1+BC2vXTAKBggqhkjOPQQDAjA2MTQw
    MgYDVQQDEyt3aW5kcm9zZSBhdXRob3JpdHkgMjAyNy0wMS0wM1QwMzoyNDo0OS4w
    MDNaMB4XDTI3MDEwMjAzMjQ0OVoXDTM3MDEwMjE1MjQ0OVowNjE0MDIGA1UEAxMr
    d2luZHJvc2UgYXV0aG9yaXR5IDIwMjctMDEtMDNUMDM6MjQ6NDkuMDAzWjBZMBMG
    ByqGSM49AgEGCCqGSM49AwEHA0IABNCs8UFvq8425kb1JWcQ3XGj3AOCc8S80Yf8
    dgMZSOa/fZNux4RBlSG01S4FApYcEJS/5I7ww1VN2oJVpz+gTwmjRTBDMBIGA1Ud
    EwEB/wQIMAYBAf8CAQAwDgYDVR0PAQH/BAQDAgIEMB0GA1UdDgQWBBS3gEwnMTZv
    YLmWegJAvWJh3N0jkzAKBggqhkjOPQQDAgNIADBFAiEAohOYr5NZ5sJ3qA6Vaua9
    Vb7/1VzkuVLmtr+KAO3vzkoCIDwOLxgExn0knHAG2vfewK6PDc9VeqyySkT0M0sH
    A0CO
    -----END CERTIFICATE-----
  synced/ns2/windrose/fleet.key: |
    -----BEGIN PRIVATE KEY-----
    MC4CAQAwBQYDK2VwBCIEIB7I3LqamVdf0Ua10rSfd32ynP6t2H6LyxRFELapnAMQ
    -----END PRIVATE KEY-----
  synced/ns2/windrose/fleet.yaml: |
    # Public keys of all servers and agents
    servers:
      fra/ns1: ["YHcaK5ndFyYMyveuD3SSxebP/NxzrvlzhmBoyMyqj5A="]
      gru/ns4: ["Nh8gJQecfzWpKCbgizdGCl6di0WCuP5+0w4UuG7UAt0="]
      iad/ns2: ["3fyBUUMFcHjxKf+Hlz3ZBInanBfrvkfmG/gRnlZUI3U="]
  synced/ns2/windrose/gslb.yaml: |
    # Made by "windrose init". A copy of gslb/gslb.yaml for the first start: edit and apply that file, not this one.
    # "windrose config pull FOLDER" brings this copy up to date.

    health:
      # Each place with a server or an agent has one vote on what is healthy.
      vantages: { fra: {}, iad: {}, syd: {}, sin: {} }

    sites:
      fra: { title: Frankfurt am Main, at: [50.04, 8.56], country: DE }
      iad: { title: Dulles, at: [38.94, -77.46], country: US }

    # For all checks, also those of teams. A check with a timing key of its own inherits no timing key.
    check_defaults:
      # An endpoint is down when it has failed for 2 s. A failed or slow probe is followed up at once, from all places.
      interval: 5s
      fast_interval: 1s
      down_after: 2s
      keep_connection: 10m
      # Clients also leave a pool that stays up, but fails a steady share of its probes.
      when_unreliable: avoid
      vantages: all

    checks:
      web: { type: tcp, port: 443 }

    services:
      web:
        policy: nearest
        checks: [web]
        pools:
          fra: [192.0.2.10]
          iad: [198.51.100.10]

    zones:
      synced.example:
        records: synced.example.zone
        steer: { www: web }
  synced/ns2/windrose/ns2.crt: |
    -----BEGIN CERTIFICATE-----
    MIIBwzCCAWqgAwIBAgIQMaXNRW5fYXF7pMexwHsPEzAKBggqhkjOPQQDAjA2MTQw
    MgYDVQQDEyt3aW5kcm9zZSBhdXRob3JpdHkgMjAyNy0wMS0wM1QwMzoyNDo0OS4w
    MDNaMB4XDTI3MDEwMjAzMjQ0OVoXDTM3MDEwMjE1MjQ0OVowDjEMMAoGA1UEAxMD
    bnMyMFkwEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAEgX1a0haXVqU5CWk2Y34UVAFn
    +9CK7M8LrelZ9231/oz1IfkdQud6tlLdrbz0vYBeh+QJXT/9aSeuo1NVUEU16aOB
    gTB/MAwGA1UdEwEB/wQCMAAwDgYDVR0PAQH/BAQDAgeAMBMGA1UdJQQMMAoGCCsG
    AQUFBwMBMB8GA1UdIwQYMBaAFLeATCcxNm9guZZ6AkC9YmHc3SOTMCkGA1UdEQQi
    MCCCEm5zMi5zeW5jZWQuZXhhbXBsZYcExjNkNYcECgACNTAKBggqhkjOPQQDAgNH
    ADBEAiAY1SCf5//WauiteXwqElsQW5VQQAgvzVHC75aCpB/4iQIgWCYxw1OAjGCW
    1OgibCMICZQPrhccUYlGG/DfVtmFjsk=
    -----END CERTIFICATE-----
  synced/ns2/windrose/ns2.key: |
    -----BEGIN PRIVATE KEY-----
    MIGHAgEAMBMGByqGSM49AgEGCCqGSM49AwEHBG0wawIBAQQgXQwnBbMznly6qyC2
    cZLsNahXW8LDDp/xTsuclCUoHm2hRANCAASBfVrSFpdWpTkJaTZjfhRUAWf70Irs
    zwut6Vn3bfX+jPUh+R1C53q2Ut2tvPS9gF6H5AldP/1pJ66jU1VQRTXp
    -----END PRIVATE KEY-----
  synced/ns2/windrose/redis.password: |
    b_xNLzlZwHZygEw2P9KCheYE22iz4AZYhFzmcMxt5Pk
  synced/ns2/windrose/synced.example.zone: |
    ; The static records of synced.example. The steered names are in gslb.yaml.
    $TTL 1h
    @ IN SOA ns1 hostmaster ( 1 1h 15m 1w 30s )
    @ IN NS ns1
    @ IN NS ns2
    @ IN NS ns3
    ns1 IN A 192.0.2.53
    ns2 IN A 198.51.100.53
    ns3 IN A 203.0.113.53
  synced/ns2/windrose/tokens.yaml: |
    # Tokens of the control API, by their hashes
    admin:
      role: administer
      sha256: 6192797ea8ed6b65edd775b902c3474ab39f681fb6cbede3abee61dee989857d
  synced/ns2/windrose/windrose.yaml: |
    # Made by "windrose init". The settings of this machine. After a change: windrose check, then windrose reload.
    # For sites, checks, services and zones, edit and apply gslb/gslb.yaml. This is a copy of it for the first start:
    include: gslb.yaml

    listen: [10.0.2.53:53]
    state_dir: /var/lib/windrose
    # "windrose apply FILE" changes all servers at once. Turn it off if other tools deploy these files.
    revisions: on

    server:
      # Asks the parent zone for its NS and DS records. A lost delegation or a broken chain of trust is a page.
      check_ds: 5m
      # All servers and agents query the zone's name servers. One that is unreachable is a ticket, and all are a page.
      check_name_servers: on

    control:
      listen: [127.0.0.1:8053, 10.0.2.53:8053]
      cert_file: ns2.crt
      key_file: ns2.key
      tokens: tokens.yaml
      # /metrics, /livez and /readyz, without a token.
      metrics: 10.0.2.53:9153

    health:
      name: ns2
      vantage: iad
      keys: fleet.yaml
      signing_key: fleet.key
      stores:
        - { url: "rediss://192.0.2.53:6380", username: windrose-ns2, password_file: redis.password, ca_file: ca.crt }
        - { url: "rediss://10.0.2.53:6380", username: windrose-ns2, password_file: redis.password, ca_file: ca.crt }
        - { url: "rediss://203.0.113.54:6380", username: windrose-ns2, password_file: redis.password, ca_file: ca.crt }
  synced/ns3.removed/NEXT-STEPS.txt: |
    1. Remove the public key and the Redis user of ns3 on ns1, ns2, ns4 and agent-sin.
       Repeat it later where it fails, and run it also on machines that have no folder here:
         for machine in ns1 ns2 ns4 agent-sin; do ssh root@$machine "windrose fleet distrust server:syd/ns3 --store 'rediss://203.0.113.53:6380'" || echo "FAILED: $machine"; done

    2. If somebody else may have the disk of ns3, replace these secrets:
       DNSSEC keys, TSIG keys, cookie secrets, the files of checks, the URLs of receivers and all Redis passwords.
       The manual's page "Rotate secrets" has the steps. Its certificates are valid until you run "windrose fleet renew".

    3. Remove these records from the parent of synced.example:
         synced.example. 300 IN NS ns3.synced.example.
         ns3.synced.example. 300 IN A 203.0.113.53

    4. Restart ns1, ns2, ns4 and agent-sin, with the present program and list of stores.
       No query is lost:
         for machine in ns1 ns2 ns4; do ssh root@$machine windrose upgrade || break; done
         ssh root@agent-sin systemctl restart windrose-agent

    5. Name the servers for your commands, here and in your scripts:
         export WINDROSE_API="https://192.0.2.53:8053" WINDROSE_API_FALLBACKS="https://198.51.100.53:8053,https://203.0.113.54:8053"

    6. Change the zones and the list of vantages: remove ns3.
       First make sure that gslb/ has the changes of your colleagues:
         windrose apply gslb/gslb.yaml --reason "remove ns3"

    7. Check the delegation, and what the fleet still lacks:
         windrose check --production

    8. Commit gslb/. Make a new backup of each server, and of this folder.

    This command does steps 1, 4 and 6 for you, and reminds you of the rest:
      windrose fleet sync
  synced/ns3.removed/member.yaml: |
    # The machines of the fleet, with the addresses that others use. "windrose fleet add" and "windrose fleet remove" rewrite this file.
    zone: synced.example
    servers:
      ns3: { vantage: syd, addresses: [203.0.113.53:53], private: [10.0.3.53], store: true }
    agents: []
    lost: true
  synced/ns3.removed/redis/redis-windrose.conf: |
    # A store for windrose, for Redis 7 or Valkey. Made by "windrose init".
    bind 10.0.3.53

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
    user windrose_admin #a23617707af9753d6590bff3420e1c2f10cac7fd38df55fa81a2c0135e348df6 on resetkeys resetchannels -@all +acl|setuser +acl|deluser +auth +client|setname
    user windrose-ns1 #ab1fd8fd3c0d51372c1f566bcf5a1931c7ff892456634f29f535895a8e829474 on resetkeys resetchannels -@all ~windrose:{default}:* &windrose:{default} +set +multi +exec +scan +publish +subscribe +auth +select +ping +info +client|setname +cluster|slots +cluster|info +asking +readonly +getrange
    user windrose-ns2 #9637b40eaf54cba3a8922770692a8401def298948535bc6dd2088c29e3bd6fca on resetkeys resetchannels -@all ~windrose:{default}:* &windrose:{default} +set +multi +exec +scan +publish +subscribe +auth +select +ping +info +client|setname +cluster|slots +cluster|info +asking +readonly +getrange
    user windrose-ns3 #29ca6fee1a7075f371f769ff497fc3967f3646e7079eccff2eb7ea1c61a5f935 on resetkeys resetchannels -@all ~windrose:{default}:* &windrose:{default} +set +multi +exec +scan +publish +subscribe +auth +select +ping +info +client|setname +cluster|slots +cluster|info +asking +readonly +getrange
    user windrose-agent-sin #fee9a4e6162f67a972ff4b1b9c7e12ee98d23968b3a7658d1b898c8f94a54048 on resetkeys resetchannels -@all ~windrose:{default}:agent:sin/agent ~windrose:{default}:agent:sin/agent:detail ~windrose:{default}:agent:sin/agent:votes[abcdef] &windrose:{default} +set +multi +exec +scan +publish +subscribe +auth +select +ping +info +client|setname +cluster|slots +cluster|info +asking +readonly (%R~windrose:{default}:server:* %R~windrose:{default}:agent:sin/agent +getrange)
    user windrose-ns4 #edabec0580ac536e73d62d9974d96a0146adbc3a144266d72407d4706d3f0d48 on resetkeys resetchannels -@all ~windrose:{default}:* &windrose:{default} +set +multi +exec +scan +publish +subscribe +auth +select +ping +info +client|setname +cluster|slots +cluster|info +asking +readonly +getrange
  synced/ns3.removed/redis/windrose-admin.password: |
    pSsjQP3HEdNjvWfTBLu4ebyXpr34adeF2RlQZCCyydw
  synced/ns3.removed/redis/windrose.crt: |
    -----BEGIN CERTIFICATE-----
    MIIBxDCCAWqgAwIBAgIQXDOLpg4qKfJi4RE+rXL9uzAKBggqhkjOPQQDAjA2MTQw
    MgYDVQQDEyt3aW5kcm9zZSBhdXRob3JpdHkgMjAyNy0wMS0wM1QwMzoyNDo0OS4w
    MDNaMB4XDTI3MDEwMjAzMjQ0OVoXDTM3MDEwMjE1MjQ0OVowDjEMMAoGA1UEAxMD
    bnMzMFkwEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAElIMTfB6P68buX2daLxf/1bSJ
    8LCZBaqT4ZBe6wnRcTBrvU/L+NArLW+ou056VJQZaRteQoYUEamPbUeEAR43iqOB
    gTB/MAwGA1UdEwEB/wQCMAAwDgYDVR0PAQH/BAQDAgeAMBMGA1UdJQQMMAoGCCsG
    AQUFBwMBMB8GA1UdIwQYMBaAFLeATCcxNm9guZZ6AkC9YmHc3SOTMCkGA1UdEQQi
    MCCCEm5zMy5zeW5jZWQuZXhhbXBsZYcEywBxNYcECgADNTAKBggqhkjOPQQDAgNI
    ADBFAiEAkaQIIDcp6bKuY9NZJB8nEVg7vHeNgS4n6TgL58sE5NsCIA9JKQRepjj7
    gKvyNDfgqyZbiUWoGks00rqFyBMa6zBP
    -----END CERTIFICATE-----
  synced/ns3.removed/redis/windrose.key: |
    -----BEGIN PRIVATE KEY-----
    MIGHAgEAMBMGByqGSM49AgEGCCqGSM49AwEHBG0wawIBAQQgsEK3ceb04J7/s1zV
    yD7Rn+0jKwV1PWw8jSk1c/tbGbOhRANCAASUgxN8Ho/rxu5fZ1ovF//VtInwsJkF
    qpPhkF7rCdFxMGu9T8v40Cstb6i7TnpUlBlpG15ChhQRqY9tR4QBHjeK
    -----END PRIVATE KEY-----
  synced/ns3.removed/sync.json: |
    {
      "phase": "lost",
      "sent": {},
      "agreed": {}
    }
  synced/ns3.removed/windrose/ca.crt: |
    -----BEGIN CERTIFICATE-----
    MIIBrzCCAVWgAwIBAgIQKy1LXBC+JwzXvM1+BC2vXTAKBggqhkjOPQQDAjA2MTQw
    MgYDVQQDEyt3aW5kcm9zZSBhdXRob3JpdHkgMjAyNy0wMS0wM1QwMzoyNDo0OS4w
    MDNaMB4XDTI3MDEwMjAzMjQ0OVoXDTM3MDEwMjE1MjQ0OVowNjE0MDIGA1UEAxMr
    d2luZHJvc2UgYXV0aG9yaXR5IDIwMjctMDEtMDNUMDM6MjQ6NDkuMDAzWjBZMBMG
    ByqGSM49AgEGCCqGSM49AwEHA0IABNCs8UFvq8425kb1JWcQ3XGj3AOCc8S80Yf8
    dgMZSOa/fZNux4RBlSG01S4FApYcEJS/5I7ww1VN2oJVpz+gTwmjRTBDMBIGA1Ud
    EwEB/wQIMAYBAf8CAQAwDgYDVR0PAQH/BAQDAgIEMB0GA1UdDgQWBBS3gEwnMTZv
    YLmWegJAvWJh3N0jkzAKBggqhkjOPQQDAgNIADBFAiEAohOYr5NZ5sJ3qA6Vaua9
    Vb7/1VzkuVLmtr+KAO3vzkoCIDwOLxgExn0knHAG2vfewK6PDc9VeqyySkT0M0sH
    A0CO
    -----END CERTIFICATE-----
  synced/ns3.removed/windrose/fleet.key: |
    -----BEGIN PRIVATE KEY-----
    MC4CAQAwBQYDK2VwBCIEIKqRSXbS9o1x0xI0HJoWxFWrKW27/XXivlISdrpxIZUu
    -----END PRIVATE KEY-----
  synced/ns3.removed/windrose/fleet.yaml: |
    # Public keys of all servers and agents
    servers:
      fra/ns1: ["YHcaK5ndFyYMyveuD3SSxebP/NxzrvlzhmBoyMyqj5A="]
      gru/ns4: ["Nh8gJQecfzWpKCbgizdGCl6di0WCuP5+0w4UuG7UAt0="]
      iad/ns2: ["3fyBUUMFcHjxKf+Hlz3ZBInanBfrvkfmG/gRnlZUI3U="]
      syd/ns3: ["CYB5CAegMirCV1Bio3QFTdvJOeookhlQKyo1eMDuiWc="]
    agents:
      sin/agent: ["M8n2Rwyi6HeunmRBm7UkDKD7hJ3E2dkfJ+Pz0Ded7v4="]
  synced/ns3.removed/windrose/gslb.yaml: |
    # Made by "windrose init". A copy of gslb/gslb.yaml for the first start: edit and apply that file, not this one.
    # "windrose config pull FOLDER" brings this copy up to date.

    health:
      # Each place with a server or an agent has one vote on what is healthy.
      vantages: { fra: {}, iad: {}, syd: {}, sin: {} }

    sites:
      fra: { title: Frankfurt am Main, at: [50.04, 8.56], country: DE }
      iad: { title: Dulles, at: [38.94, -77.46], country: US }

    # For all checks, also those of teams. A check with a timing key of its own inherits no timing key.
    check_defaults:
      # An endpoint is down when it has failed for 2 s. A failed or slow probe is followed up at once, from all places.
      interval: 5s
      fast_interval: 1s
      down_after: 2s
      keep_connection: 10m
      # Clients also leave a pool that stays up, but fails a steady share of its probes.
      when_unreliable: avoid
      vantages: all

    checks:
      web: { type: tcp, port: 443 }

    services:
      web:
        policy: nearest
        checks: [web]
        pools:
          fra: [192.0.2.10]
          iad: [198.51.100.10]

    zones:
      synced.example:
        records: synced.example.zone
        steer: { www: web }
  synced/ns3.removed/windrose/ns3.crt: |
    -----BEGIN CERTIFICATE-----
    MIIBxDCCAWqgAwIBAgIQFtyDSNzxmARXYfqq/DRhiDAKBggqhkjOPQQDAjA2MTQw
    MgYDVQQDEyt3aW5kcm9zZSBhdXRob3JpdHkgMjAyNy0wMS0wM1QwMzoyNDo0OS4w
    MDNaMB4XDTI3MDEwMjAzMjQ0OVoXDTM3MDEwMjE1MjQ0OVowDjEMMAoGA1UEAxMD
    bnMzMFkwEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAE07pNiB1NGPUPaquVmDGd5sA1
    FJ+a6IO4EK9wpXVRm/etcp2coZirHCT5ezGE5RIzn/rOGYljB7o2IuYunuBw6aOB
    gTB/MAwGA1UdEwEB/wQCMAAwDgYDVR0PAQH/BAQDAgeAMBMGA1UdJQQMMAoGCCsG
    AQUFBwMBMB8GA1UdIwQYMBaAFLeATCcxNm9guZZ6AkC9YmHc3SOTMCkGA1UdEQQi
    MCCCEm5zMy5zeW5jZWQuZXhhbXBsZYcEywBxNYcECgADNTAKBggqhkjOPQQDAgNI
    ADBFAiEA+1Z2moTlBskdPtGqW/frqrwsjjGGhioKDQc7EvelTS0CIHx/nDZOUzDJ
    z9ERbJzNH01g27QL6HMpzTyuWdR1mszy
    -----END CERTIFICATE-----
  synced/ns3.removed/windrose/ns3.key: |
    -----BEGIN PRIVATE KEY-----
    MIGHAgEAMBMGByqGSM49AgEGCCqGSM49AwEHBG0wawIBAQQgKnBazQ7DknmEBcQ2
    6jtxbXMessIEoTbELBTx2tCsKi+hRANCAATTuk2IHU0Y9Q9qq5WYMZ3mwDUUn5ro
    g7gQr3CldVGb961ynZyhmKscJPl7MYTlEjOf+s4ZiWMHujYi5i6e4HDp
    -----END PRIVATE KEY-----
  synced/ns3.removed/windrose/redis.password: |
    tg92Sw4xRlLC03-Ao2beYc3eUOiNg11Evrrc0xur-PE
  synced/ns3.removed/windrose/synced.example.zone: |
    ; The static records of synced.example. The steered names are in gslb.yaml.
    $TTL 1h
    @ IN SOA ns1 hostmaster ( 1 1h 15m 1w 30s )
    @ IN NS ns1
    @ IN NS ns2
    @ IN NS ns3
    ns1 IN A 192.0.2.53
    ns2 IN A 198.51.100.53
    ns3 IN A 203.0.113.53
  synced/ns3.removed/windrose/tokens.yaml: |
    # Tokens of the control API, by their hashes
    admin:
      role: administer
      sha256: 6192797ea8ed6b65edd775b902c3474ab39f681fb6cbede3abee61dee989857d
  synced/ns3.removed/windrose/windrose.yaml: |
    # Made by "windrose init". The settings of this machine. After a change: windrose check, then windrose reload.
    # For sites, checks, services and zones, edit and apply gslb/gslb.yaml. This is a copy of it for the first start:
    include: gslb.yaml

    listen: [10.0.3.53:53]
    state_dir: /var/lib/windrose
    # "windrose apply FILE" changes all servers at once. Turn it off if other tools deploy these files.
    revisions: on

    server:
      # Asks the parent zone for its NS and DS records. A lost delegation or a broken chain of trust is a page.
      check_ds: 5m
      # All servers and agents query the zone's name servers. One that is unreachable is a ticket, and all are a page.
      check_name_servers: on

    control:
      listen: [127.0.0.1:8053, 10.0.3.53:8053]
      cert_file: ns3.crt
      key_file: ns3.key
      tokens: tokens.yaml
      # /metrics, /livez and /readyz, without a token.
      metrics: 10.0.3.53:9153

    health:
      name: ns3
      vantage: syd
      keys: fleet.yaml
      signing_key: fleet.key
      stores:
        - { url: "rediss://192.0.2.53:6380", username: windrose-ns3, password_file: redis.password, ca_file: ca.crt }
        - { url: "rediss://198.51.100.53:6380", username: windrose-ns3, password_file: redis.password, ca_file: ca.crt }
        - { url: "rediss://10.0.3.53:6380", username: windrose-ns3, password_file: redis.password, ca_file: ca.crt }
        - { url: "rediss://203.0.113.54:6380", username: windrose-ns3, password_file: redis.password, ca_file: ca.crt }
  synced/ns4/NEXT-STEPS.txt: |
    1. On ns4, open port 53 (UDP and TCP) to everybody, 8053 to operators, and 9153 only to Prometheus: the metrics need no token.
       Let all servers and agents reach your endpoints, and port 6380 of all stores.

    2. Add the public key and the Redis user of ns4 on ns1, ns2, ns3 and agent-sin.
       Repeat it later where it fails, and run it also on machines that have no folder here:
         for machine in ns1 ns2 ns3 agent-sin; do ssh root@$machine "windrose fleet trust server:gru/ns4 --key Nh8gJQecfzWpKCbgizdGCl6di0WCuP5+0w4UuG7UAt0= --password-hash edabec0580ac536e73d62d9974d96a0146adbc3a144266d72407d4706d3f0d48 --store 'rediss://203.0.113.54:6380'" || echo "FAILED: $machine"; done

    3. Set up ns4, with the shared files that ns1 has now.
       If you have edited windrose.yaml on ns1 itself, do the same in the new folder.
       Put windrose's Debian package into this folder as windrose.deb. Each machine gets only its own folder:
         ssh root@ns1 tar -cC /etc/windrose --exclude=./{windrose.yaml,fleet.key,redis.password,ns1.crt,ns1.key,.setup} . | tar -x --no-same-owner -C ns4/windrose
         sed -i '/^user windrose-/d' ns4/redis/redis-windrose.conf && ssh root@ns1 "grep '^user windrose-' /etc/redis/redis-windrose.conf" >> ns4/redis/redis-windrose.conf
         scp -r windrose.deb ns4 root@ns4:
         ssh root@ns4 'apt install -y ./windrose.deb && windrose setup ns4 && rm -r ns4'

    4. Query ns4 from outside:
         windrose query synced.example SOA --server '203.0.113.54:53'

    5. Restart ns1, ns2, ns3 and agent-sin, with the present program and list of stores.
       No query is lost:
         for machine in ns1 ns2 ns3; do ssh root@$machine windrose upgrade || break; done
         ssh root@agent-sin systemctl restart windrose-agent

    6. Wait until ns4 works.
       Go on only when this shows no new problem:
         windrose status --all --check --api https://203.0.113.54:8053

    7. Name the servers for your commands, here and in your scripts:
         export WINDROSE_API="https://192.0.2.53:8053" WINDROSE_API_FALLBACKS="https://198.51.100.53:8053,https://203.0.113.53:8053,https://203.0.113.54:8053"

    8. Change the zones and the list of vantages: add ns4.
       First make sure that gslb/ has the changes of your colleagues:
         windrose apply gslb/gslb.yaml --reason "add ns4"

    9. Add these records to the parent of synced.example:
         synced.example. 300 IN NS ns4.synced.example.
         ns4.synced.example. 300 IN A 203.0.113.54

    10. Check the delegation, and what the fleet still lacks:
         windrose check --production --api https://203.0.113.54:8053

    11. Commit gslb/. Make a new backup of each server, and of this folder.

    This command does steps 2, 3, 4, 5, 6 and 8 for you, and reminds you of the rest:
      windrose fleet sync --package windrose.deb
  synced/ns4/redis/redis-windrose.conf: |
    # A store for windrose, for Redis 7 or Valkey. Made by "windrose init".
    bind 10.0.4.53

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
    user windrose_admin #c5a4b3d97107f644347167b4824e6f0b12a2aa303eb5c7a53a217b2ba625bb19 on resetkeys resetchannels -@all +acl|setuser +acl|deluser +auth +client|setname
    user windrose-ns1 #ab1fd8fd3c0d51372c1f566bcf5a1931c7ff892456634f29f535895a8e829474 on resetkeys resetchannels -@all ~windrose:{default}:* &windrose:{default} +set +multi +exec +scan +publish +subscribe +auth +select +ping +info +client|setname +cluster|slots +cluster|info +asking +readonly +getrange
    user windrose-ns2 #9637b40eaf54cba3a8922770692a8401def298948535bc6dd2088c29e3bd6fca on resetkeys resetchannels -@all ~windrose:{default}:* &windrose:{default} +set +multi +exec +scan +publish +subscribe +auth +select +ping +info +client|setname +cluster|slots +cluster|info +asking +readonly +getrange
    user windrose-ns4 #edabec0580ac536e73d62d9974d96a0146adbc3a144266d72407d4706d3f0d48 on resetkeys resetchannels -@all ~windrose:{default}:* &windrose:{default} +set +multi +exec +scan +publish +subscribe +auth +select +ping +info +client|setname +cluster|slots +cluster|info +asking +readonly +getrange
  synced/ns4/redis/windrose-admin.password: |
    i79RGGAKSv0lZ78bwFiozdTiSVQGLnMlE29ujNcL1tQ
  synced/ns4/redis/windrose.crt: |
    -----BEGIN CERTIFICATE-----
    MIIBxDCCAWqgAwIBAgIQa5yXjQnD7YpQbbgN9O3eEDAKBggqhkjOPQQDAjA2MTQw
    MgYDVQQDEyt3aW5kcm9zZSBhdXRob3JpdHkgMjAyNy0wMS0wM1QwMzoyNDo0OS4w
    MDNaMB4XDTI3MDEwMjAzMjQ1MVoXDTM3MDEwMjE1MjQ1MVowDjEMMAoGA1UEAxMD
    bnM0MFkwEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAE2Jk4fG93Nu4KRXkthWJsz5EB
    GCKzLlvEh8HKl6RyyschMqzg5yXzJost/EvC3cfZ0gz7PihbBekwkZXRKcVi56OB
    gTB/MAwGA1UdEwEB/wQCMAAwDgYDVR0PAQH/BAQDAgeAMBMGA1UdJQQMMAoGCCsG
    AQUFBwMBMB8GA1UdIwQYMBaAFLeATCcxNm9guZZ6AkC9YmHc3SOTMCkGA1UdEQQi
    MCCCEm5zNC5zeW5jZWQuZXhhbXBsZYcEywBxNocECgAENTAKBggqhkjOPQQDAgNI
    ADBFAiBjmqJM2Gzj9HnpsVuDiNyZXieGC39NXzuWQlIWX3lahQIhAOzShpusd5ly
    cEJERsZte09Nd01KfiN7WX1tZ/ddIFD1
    -----END CERTIFICATE-----
  synced/ns4/redis/windrose.key: |
    -----BEGIN PRIVATE KEY-----
    MIGHAgEAMBMGByqGSM49AgEGCCqGSM49AwEHBG0wawIBAQQg9qygzPGDbSFG04cI
    E9YFVMsVFhT8xRVg9FJiYkAKtzmhRANCAATYmTh8b3c27gpFeS2FYmzPkQEYIrMu
    W8SHwcqXpHLKxyEyrODnJfMmiy38S8Ldx9nSDPs+KFsF6TCRldEpxWLn
    -----END PRIVATE KEY-----
  synced/ns4/sync.json: |
    {
      "phase": "joining",
      "sent": {},
      "agreed": {}
    }
  synced/ns4/windrose/ca.crt: |
    -----BEGIN CERTIFICATE-----
    MIIBrzCCAVWgAwIBAgIQKy1LXBC+JwzXvM1+BC2vXTAKBggqhkjOPQQDAjA2MTQw
    MgYDVQQDEyt3aW5kcm9zZSBhdXRob3JpdHkgMjAyNy0wMS0wM1QwMzoyNDo0OS4w
    MDNaMB4XDTI3MDEwMjAzMjQ0OVoXDTM3MDEwMjE1MjQ0OVowNjE0MDIGA1UEAxMr
    d2luZHJvc2UgYXV0aG9yaXR5IDIwMjctMDEtMDNUMDM6MjQ6NDkuMDAzWjBZMBMG
    ByqGSM49AgEGCCqGSM49AwEHA0IABNCs8UFvq8425kb1JWcQ3XGj3AOCc8S80Yf8
    dgMZSOa/fZNux4RBlSG01S4FApYcEJS/5I7ww1VN2oJVpz+gTwmjRTBDMBIGA1Ud
    EwEB/wQIMAYBAf8CAQAwDgYDVR0PAQH/BAQDAgIEMB0GA1UdDgQWBBS3gEwnMTZv
    YLmWegJAvWJh3N0jkzAKBggqhkjOPQQDAgNIADBFAiEAohOYr5NZ5sJ3qA6Vaua9
    Vb7/1VzkuVLmtr+KAO3vzkoCIDwOLxgExn0knHAG2vfewK6PDc9VeqyySkT0M0sH
    A0CO
    -----END CERTIFICATE-----
  synced/ns4/windrose/fleet.key: |
    -----BEGIN PRIVATE KEY-----
    MC4CAQAwBQYDK2VwBCIEIMPBZJXqRHR3mnJkFPK66ykNSUBVv6MDmm24MWhOxmzO
    -----END PRIVATE KEY-----
  synced/ns4/windrose/fleet.yaml: |
    # Public keys of all servers and agents
    servers:
      fra/ns1: ["YHcaK5ndFyYMyveuD3SSxebP/NxzrvlzhmBoyMyqj5A="]
      gru/ns4: ["Nh8gJQecfzWpKCbgizdGCl6di0WCuP5+0w4UuG7UAt0="]
      iad/ns2: ["3fyBUUMFcHjxKf+Hlz3ZBInanBfrvkfmG/gRnlZUI3U="]
  synced/ns4/windrose/gslb.yaml: |
    # Made by "windrose init". A copy of gslb/gslb.yaml for the first start: edit and apply that file, not this one.
    # "windrose config pull FOLDER" brings this copy up to date.

    health:
      # Each place with a server or an agent has one vote on what is healthy.
      vantages: { fra: {}, iad: {}, syd: {}, sin: {} }

    sites:
      fra: { title: Frankfurt am Main, at: [50.04, 8.56], country: DE }
      iad: { title: Dulles, at: [38.94, -77.46], country: US }

    # For all checks, also those of teams. A check with a timing key of its own inherits no timing key.
    check_defaults:
      # An endpoint is down when it has failed for 2 s. A failed or slow probe is followed up at once, from all places.
      interval: 5s
      fast_interval: 1s
      down_after: 2s
      keep_connection: 10m
      # Clients also leave a pool that stays up, but fails a steady share of its probes.
      when_unreliable: avoid
      vantages: all

    checks:
      web: { type: tcp, port: 443 }

    services:
      web:
        policy: nearest
        checks: [web]
        pools:
          fra: [192.0.2.10]
          iad: [198.51.100.10]

    zones:
      synced.example:
        records: synced.example.zone
        steer: { www: web }
  synced/ns4/windrose/ns4.crt: |
    -----BEGIN CERTIFICATE-----
    MIIBxTCCAWugAwIBAgIRAIyp8D6uy6S8LlYFEvwQsqIwCgYIKoZIzj0EAwIwNjE0
    MDIGA1UEAxMrd2luZHJvc2UgYXV0aG9yaXR5IDIwMjctMDEtMDNUMDM6MjQ6NDku
    MDAzWjAeFw0yNzAxMDIwMzI0NTFaFw0zNzAxMDIxNTI0NTFaMA4xDDAKBgNVBAMT
    A25zNDBZMBMGByqGSM49AgEGCCqGSM49AwEHA0IABHUXntOfJ5UP64MANK64Kg2o
    nxnBuu6CIZPBt3sny+jg9hZFNlVsYR69sgybobMuItESoMDMa9Ald3Qerd5w7yGj
    gYEwfzAMBgNVHRMBAf8EAjAAMA4GA1UdDwEB/wQEAwIHgDATBgNVHSUEDDAKBggr
    BgEFBQcDATAfBgNVHSMEGDAWgBS3gEwnMTZvYLmWegJAvWJh3N0jkzApBgNVHREE
    IjAgghJuczQuc3luY2VkLmV4YW1wbGWHBMsAcTaHBAoABDUwCgYIKoZIzj0EAwID
    SAAwRQIhAMihs24cu+xAe4/wcDlz5hVAQFk9LZ6rcx+9kOdgvicNAiASc8q0+3di
    Z3v6bKl4B9hLthno+k6oMNKPe4KvCs23FA==
    -----END CERTIFICATE-----
  synced/ns4/windrose/ns4.key: |
    -----BEGIN PRIVATE KEY-----
    MIGHAgEAMBMGByqGSM49AgEGCCqGSM49AwEHBG0wawIBAQQgDlBh3zIF+Pf73KHD
    45/bd/m/0Gz29XjzUov14rfALDChRANCAAR1F57TnyeVD+uDADSuuCoNqJ8Zwbru
    giGTwbd7J8vo4PYWRTZVbGEevbIMm6GzLiLREqDAzGvQJXd0Hq3ecO8h
    -----END PRIVATE KEY-----
  synced/ns4/windrose/redis.password: |
    8IMoWAWAgsO_Dacnmzd7YsOuWDBuY_urM7o2EMYXh5w
  synced/ns4/windrose/synced.example.zone: |
    ; The static records of synced.example. The steered names are in gslb.yaml.
    $TTL 1h
    @ IN SOA ns1 hostmaster ( 1 1h 15m 1w 30s )
    @ IN NS ns1
    @ IN NS ns2
    @ IN NS ns3
    ns1 IN A 192.0.2.53
    ns2 IN A 198.51.100.53
    ns3 IN A 203.0.113.53
  synced/ns4/windrose/tokens.yaml: |
    # Tokens of the control API, by their hashes
    admin:
      role: administer
      sha256: 6192797ea8ed6b65edd775b902c3474ab39f681fb6cbede3abee61dee989857d
  synced/ns4/windrose/windrose.yaml: |
    # Made by "windrose init". The settings of this machine. After a change: windrose check, then windrose reload.
    # For sites, checks, services and zones, edit and apply gslb/gslb.yaml. This is a copy of it for the first start:
    include: gslb.yaml

    listen: [10.0.4.53:53]
    state_dir: /var/lib/windrose
    # "windrose apply FILE" changes all servers at once. Turn it off if other tools deploy these files.
    revisions: on

    server:
      # Asks the parent zone for its NS and DS records. A lost delegation or a broken chain of trust is a page.
      check_ds: 5m
      # All servers and agents query the zone's name servers. One that is unreachable is a ticket, and all are a page.
      check_name_servers: on

    control:
      listen: [127.0.0.1:8053, 10.0.4.53:8053]
      cert_file: ns4.crt
      key_file: ns4.key
      tokens: tokens.yaml
      # /metrics, /livez and /readyz, without a token.
      metrics: 10.0.4.53:9153

    health:
      name: ns4
      vantage: gru
      keys: fleet.yaml
      signing_key: fleet.key
      stores:
        - { url: "rediss://192.0.2.53:6380", username: windrose-ns4, password_file: redis.password, ca_file: ca.crt }
        - { url: "rediss://198.51.100.53:6380", username: windrose-ns4, password_file: redis.password, ca_file: ca.crt }
        - { url: "rediss://10.0.4.53:6380", username: windrose-ns4, password_file: redis.password, ca_file: ca.crt }
  synced/operator/admin.token: |
    YVNJpM54tY2cFXjleQdn8mJerCyH_6r0ZNemDa1l6ZE
  synced/operator/ca.crt: |
    -----BEGIN CERTIFICATE-----
    MIIBsDCCAVagAwIBAgIRAIMnAnzlo6GRIM2lCtYs5/EwCgYIKoZIzj0EAwIwNjE0
    MDIGA1UEAxMrd2luZHJvc2UgYXV0aG9yaXR5IDIwMjctMDEtMDNUMDM6MjQ6NTUu
    MTMwWjAeFw0yNzAxMDIwMzI0NTVaFw0zNzAxMDIxNTI0NTVaMDYxNDAyBgNVBAMT
    K3dpbmRyb3NlIGF1dGhvcml0eSAyMDI3LTAxLTAzVDAzOjI0OjU1LjEzMFowWTAT
    BgcqhkjOPQIBBggqhkjOPQMBBwNCAARcSU2l3s07nXgFyBUU3Ms72moivRl1wDbe
    h+Uw+B4K6wzKl+BERBK3tUmrjOs5TA3DfDvE7KXZDaRQC7sAeL9ho0UwQzASBgNV
    HRMBAf8ECDAGAQH/AgEAMA4GA1UdDwEB/wQEAwICBDAdBgNVHQ4EFgQUTzr1FMpc
    fA/1SNsnGKVylF2+kDcwCgYIKoZIzj0EAwIDSAAwRQIgUoeY0Sc9Tel9kAU/1vwM
    WVaA1hEofcS/vC3b9LkF0+8CIQD0uxMxZLSGkE9OK+XV9dt+qPXLnWvHAyHrLUYD
    9cT9Mg==
    -----END CERTIFICATE-----
    -----BEGIN CERTIFICATE-----
    MIIBrzCCAVWgAwIBAgIQKy1LXBC+JwzXvM1+BC2vXTAKBggqhkjOPQQDAjA2MTQw
    MgYDVQQDEyt3aW5kcm9zZSBhdXRob3JpdHkgMjAyNy0wMS0wM1QwMzoyNDo0OS4w
    MDNaMB4XDTI3MDEwMjAzMjQ0OVoXDTM3MDEwMjE1MjQ0OVowNjE0MDIGA1UEAxMr
    d2luZHJvc2UgYXV0aG9yaXR5IDIwMjctMDEtMDNUMDM6MjQ6NDkuMDAzWjBZMBMG
    ByqGSM49AgEGCCqGSM49AwEHA0IABNCs8UFvq8425kb1JWcQ3XGj3AOCc8S80Yf8
    dgMZSOa/fZNux4RBlSG01S4FApYcEJS/5I7ww1VN2oJVpz+gTwmjRTBDMBIGA1Ud
    EwEB/wQIMAYBAf8CAQAwDgYDVR0PAQH/BAQDAgIEMB0GA1UdDgQWBBS3gEwnMTZv
    YLmWegJAvWJh3N0jkzAKBggqhkjOPQQDAgNIADBFAiEAohOYr5NZ5sJ3qA6Vaua9
    Vb7/1VzkuVLmtr+KAO3vzkoCIDwOLxgExn0knHAG2vfewK6PDc9VeqyySkT0M0sH
    A0CO
    -----END CERTIFICATE-----
  synced/operator/ca.key: |
    -----BEGIN PRIVATE KEY-----
    MIGHAgEAMBMGByqGSM49AgEGCCqGSM49AwEHBG0wawIBAQQgSRDb1+x4opDAjqVC
    66nw+0Fet41wrWsj5cQwtkUquHOhRANCAARcSU2l3s07nXgFyBUU3Ms72moivRl1
    wDbeh+Uw+B4K6wzKl+BERBK3tUmrjOs5TA3DfDvE7KXZDaRQC7sAeL9h
    -----END PRIVATE KEY-----
  synced/operator/members.yaml: |
    # The machines of the fleet, with the addresses that others use. "windrose fleet add" and "windrose fleet remove" rewrite this file.
    zone: synced.example
    servers:
      ns1: { vantage: fra, addresses: [192.0.2.53:53], private: [10.0.1.53], store: true }
      ns2: { vantage: iad, addresses: [198.51.100.53:53], private: [10.0.2.53], store: true }
      ns4: { vantage: gru, addresses: [203.0.113.54:53], private: [10.0.4.53], store: true }
    agents: []
  synced/operator/retiring.crt: |
    -----BEGIN CERTIFICATE-----
    MIIBrzCCAVWgAwIBAgIQKy1LXBC+JwzXvM1+BC2vXTAKBggqhkjOPQQDAjA2MTQw
    MgYDVQQDEyt3aW5kcm9zZSBhdXRob3JpdHkgMjAyNy0wMS0wM1QwMzoyNDo0OS4w
    MDNaMB4XDTI3MDEwMjAzMjQ0OVoXDTM3MDEwMjE1MjQ0OVowNjE0MDIGA1UEAxMr
    d2luZHJvc2UgYXV0aG9yaXR5IDIwMjctMDEtMDNUMDM6MjQ6NDkuMDAzWjBZMBMG
    ByqGSM49AgEGCCqGSM49AwEHA0IABNCs8UFvq8425kb1JWcQ3XGj3AOCc8S80Yf8
    dgMZSOa/fZNux4RBlSG01S4FApYcEJS/5I7ww1VN2oJVpz+gTwmjRTBDMBIGA1Ud
    EwEB/wQIMAYBAf8CAQAwDgYDVR0PAQH/BAQDAgIEMB0GA1UdDgQWBBS3gEwnMTZv
    YLmWegJAvWJh3N0jkzAKBggqhkjOPQQDAgNIADBFAiEAohOYr5NZ5sJ3qA6Vaua9
    Vb7/1VzkuVLmtr+KAO3vzkoCIDwOLxgExn0knHAG2vfewK6PDc9VeqyySkT0M0sH
    A0CO
    -----END CERTIFICATE-----
  synced/operator/retiring.key: |
    -----BEGIN PRIVATE KEY-----
    MIGHAgEAMBMGByqGSM49AgEGCCqGSM49AwEHBG0wawIBAQQgBP4iZHMvXlubq5xo
    CsYU/FRl1iaro8TTG95OB6uQ7OqhRANCAATQrPFBb6vONuZG9SVnEN1xo9wDgnPE
    vNGH/HYDGUjmv32TbseEQZUhtNUuBQKWHBCUv+SO8MNVTdqCVac/oE8J
    -----END PRIVATE KEY-----
  watch/keys/fleet.yaml: |
    # Public keys of the fleet, made by "windrose keys fleet"
    servers:
      fra/ns1: ["OflPtIdkuiIN+/nYu3g6NrykBA+oX7m2XjMzjMAyTGY="]
      iad/ns2: ["PLtNVvs4yhAscDi40hd/NFxzIjNzHJzLmPysbEKy5VI="]
  watch/keys/server-fra-ns1.pem: |
    -----BEGIN PRIVATE KEY-----
    MC4CAQAwBQYDK2VwBCIEIHdT15r9+V9vg41xDp6rGdPe9LIX3tqaYGHRR2zIfAgr
    -----END PRIVATE KEY-----
  watch/keys/server-iad-ns2.pem: |
    -----BEGIN PRIVATE KEY-----
    MC4CAQAwBQYDK2VwBCIEICB3XA8HAQC0r+zc+imkV3+p1w6a0Kf3cYjZEAVO4Yof
    -----END PRIVATE KEY-----
  watch/tokens.yaml: |
    # Tokens of the control API, by their hashes. Made by "windrose keys token"
    pay-ci:
      role: administer
      team: pay
      sha256: 30620497c67c783be8b3bdab284638a7dfbc2b5f68189176769630f6438fac2a
    sre:
      role: administer
      sha256: b2e6bbb9e71219f1c4a6590d7cfd11e9d121e709d8603b4e0d9fea63583bf0c4
store:
  - - SET
    - windrose:{default}:agent:sin/probe-1
    - |-
      {"format":1,"life":1798946502699,"beat":7,"start":1798946502699.364,"parts":{"detail":1},"body":{"left":true}}
      vGPohXbUBIbcHCz2MfcvN5ZzgqrFS6p2P+5LhYf9T1kC9kdAoQlbl9AJL3C6oHYJ/8Os9VNHIRqTwAhZD0XKCw==
  - - SET
    - windrose:{default}:agent:sin/probe-1:detail
    - |-
      {"format":1,"life":1798946502699,"part":1,"body":{"b442e0bfaf39d998":{"reasons":[["status 200",1,[2],false]],"latency":[0,0,8.7],"loads":[]}}}
      7YZ7xonH8Ek3lhNs2DfIJOeijne+uHrWos8e6IQXJUgm7Kfon1BFMfgmryHLQ4OI2D1y/yaySwAXuRsmLX3sDg==
  - - SET
    - windrose:{default}:server:fra/ns1
    - |-
      {"format":1,"life":1798946496282,"beat":19,"start":1798946496282.5,"parts":{"overrides":6,"challenges":2,"pushes":4,"checks":1,"page":1,"detail":2},"more":{"revoked":1,"resolved":1,"listsa":1,"listsb":1,"listsc":1,"listsd":1,"listse":1,"listsf":1,"receivers":1,"firing":2,"readings":1,"incidents":2},"body":{"cut":false,"words":{"b442e0bfaf39d998":"EA=="},"version":"0.6.0","commit":"749c1a34f2aa","time":1798946520000,"revision":"99aef2a1c2fa","bareRevision":"b8ebd4e7ce59","digest":"69098055697b","digestAt":1798946510160,"sources":"","lived":16300,"queries":{"answered":0.07127380123465797,"lost":0},"load":{"fra":{"fixed":0,"own":0,"taken":0,"gone":0},"iad":{"fixed":0,"own":0,"taken":0,"gone":0},"sin":{"fixed":0,"own":0,"taken":0,"gone":0}},"shares":{"sites":{"fra":{"isUp":true,"mean":{"fixed":0,"own":0,"taken":0,"gone":0,"keeps":1,"takes":1},"reported":{"ageMs":0,"sent":0,"sentLong":0,"countedMs":0,"problem":"no load reported yet"},"most":320000,"keeps":1,"takes":1},"iad":{"isUp":true,"mean":{"fixed":0,"own":0,"taken":0,"gone":0,"keeps":1,"takes":1},"reported":{"ageMs":0,"sent":0,"sentLong":0,"countedMs":0,"problem":"no load reported yet"},"most":320000,"keeps":1,"takes":1},"sin":{"isUp":true,"mean":{"fixed":0,"own":0,"taken":0,"gone":0,"keeps":1,"takes":1},"reported":{"ageMs":0,"sent":0,"sentLong":0,"countedMs":0,"problem":"no load reported yet"},"most":null,"keeps":1,"takes":1}},"sought":0},"uptime":19656,"steady":16300,"places":["fra","sin"]}}
      gogi5In1ngO2z1+LC4w+UAZ5csZokHowW9vucZbUUK22HG+GYOk9dm588YgUsZ/hhR/Yfldlfwi0ktUuCIAdCg==
  - - SET
    - windrose:{default}:server:fra/ns1:challenges
    - |-
      {"format":1,"life":1798946496282,"part":2,"body":{"made":[{"id":"0a7c3691a1","name":"_acme-challenge.www.gslb.example.","value":"frozen-frozen-frozen-frozen-frozen-frozen-0","author":"certbot","createdAt":1798946510205,"expiresAt":1799551310205}],"cleared":[],"ends":{"start":1798946496282.5,"at":{"0a7c3691a1":604813923}}}}
      VXEv/DPMKNz3nM70V/eI90+d+Q5zNLXJAUTiqq5LexB9hs6IIWR+q/oxrQQUv2Ju+oaAqLxj0LmAru9RQfZNBg==
  - - SET
    - windrose:{default}:server:fra/ns1:checks
    - |-
      {"format":1,"life":1798946496282,"part":1,"body":{"list":"b442e0bfaf39d998","targets":[{"site":"iad","id":"1d91953b8aaf19d101fd6d00104f140a","address":"198.51.100.70","family":"ipv4","check":{"type":"push","name":"heartbeat","intervalMs":0,"timeoutMs":0,"rise":1,"fall":1,"jitter":0,"ttlMs":86400000}},{"site":"fra","id":"34ba3bd678f7285c843a054e670d96c3","address":"192.0.2.70","family":"ipv4","check":{"type":"push","name":"heartbeat","intervalMs":0,"timeoutMs":0,"rise":1,"fall":1,"jitter":0,"ttlMs":86400000}},{"pool":"oo8cys","site":"iad","id":"b4e9603b402c3e28401e092456922e50","address":"127.0.0.1","family":"ipv4","check":{"type":"http","name":"app","intervalMs":4000,"timeoutMs":3500,"rise":5,"fall":6,"jitter":0.1,"downAfterMs":20000,"keepConnectionMs":600000,"port":21511,"method":"GET","path":"/","headers":{},"expectStatus":[[200,299]],"bodyLimit":65536,"ownTiming":{"fall":3}}}]}}
      hxEHh/oxOrf+XpsUNOJ5h5cXcv1/BWTkgURs0EHHpYmEkntyLfHeCBH1pHd0P2qJpFmOu6yWxcJppCFpdKfkBA==
  - - SET
    - windrose:{default}:server:fra/ns1:detail
    - |-
      {"format":1,"life":1798946496282,"part":2,"body":{"b442e0bfaf39d998":{"reasons":[["status 200",1,[2],false]],"latency":[0,0,53],"loads":[]}}}
      OmB29CuufzuVzORBGIYKQnv7H4YrjcXazmyP/HJ6GsQbaKR3+1xNsfB6U83By7YAyALlGgxWpP7OqvcSvP1JAA==
  - - SET
    - windrose:{default}:server:fra/ns1:firing
    - |-
      {"format":1,"life":1798946496282,"part":2,"body":[{}]}
      tHEFedp9R/dUOpZfZsAODtfEFzL3aVR4ShTjXcAQQX4j/qQyT5buBaDvscibOwmwV3K8OUw//UWEgvHfzIHMCw==
  - - SET
    - windrose:{default}:server:fra/ns1:incidents
    - |-
      {"format":1,"life":1798946496282,"part":2,"body":{"has":"Bjao-oip","horizon":0,"open":["fra-20270103T032146Z"],"offered":[]}}
      CnEk3Px+bR010ZkaBn9jEI8bnFf6N0Jexbf6Ibg2HSIEzSwJG+aUci1AyMo8/BLEERkeA1Z7EL85vIx1wZpTBQ==
  - - SET
    - windrose:{default}:server:fra/ns1:listsa
    - |-
      {"format":1,"life":1798946496282,"part":1,"body":[]}
      DTNv8km/lHb2htXu8tb8r324WkjZ/pX8u3QTwIN40kSBvlvp7sWaSnpFm1TQUbvybpPGlm718EnaGNH3iiHcDg==
  - - SET
    - windrose:{default}:server:fra/ns1:listsb
    - |-
      {"format":1,"life":1798946496282,"part":1,"body":[]}
      D3z3l9Mq9N+xSCzEB4N+lnrDCpZlIh4MUF4g3S1yDhomrgvGujDqFRI+XjOiBrMnVDcwvSnt8ktTCHGB40dYCA==
  - - SET
    - windrose:{default}:server:fra/ns1:listsc
    - |-
      {"format":1,"life":1798946496282,"part":1,"body":[]}
      nZepL+VYMmR4bDF+ZlbbLuo4Acu/H80hlrUzGSmp2sonzG/43bEV03nUMiB+bbDRVOLsYoIs6MOQXuUOx7UGDA==
  - - SET
    - windrose:{default}:server:fra/ns1:listsd
    - |-
      {"format":1,"life":1798946496282,"part":1,"body":[]}
      sd0/VTVqlG54M05r8eVtQheybCY5DxdtHvvKXNpssEtLv8XNGO9UdUErst/ucz0qeP4qzWR1g+UPNZ6ImLnpDQ==
  - - SET
    - windrose:{default}:server:fra/ns1:listse
    - |-
      {"format":1,"life":1798946496282,"part":1,"body":[]}
      +c5qbMrRY5V+Mta+fM+HrpOWdxIcFADXaenNdmt7G/Bj8sgv/tIh9MFD1A+05suUpUeptGYKKMN7KrF+0kSBAw==
  - - SET
    - windrose:{default}:server:fra/ns1:listsf
    - |-
      {"format":1,"life":1798946496282,"part":1,"body":[]}
      kA3VloHTNc0IE81xWxCNIvB1cW6ab2zTRK5pFCBB8D9ZZ/IW0ihPjjWw5VhihIPiISkoadHFVAyh1vkQdFcuDQ==
  - - SET
    - windrose:{default}:server:fra/ns1:overrides
    - |-
      {"format":1,"life":1798946496282,"part":6,"body":{"made":[{"id":"abb51d1f01","target":{"kind":"endpoint","service":"web","site":"fra","endpoint":"192.0.2.12"},"action":"drain","reason":"kernel","author":"alice","createdAt":1798946507580},{"id":"4fdef9a9f6","target":{"kind":"pool","service":"web","site":"sin"},"action":"down","reason":"flood","author":"bob","createdAt":1798946508738,"expiresAt":1801538508738},{"id":"abb51d1f02","target":{"kind":"site","site":"fra"},"action":"drain","reason":"cleared","author":"alice","createdAt":1798946510025}],"cleared":[{"id":"abb51d1f02","by":"bob","at":1798946510152}],"planned":[{"id":"4fdef9a9f7","target":{"kind":"site","site":"iad"},"action":"drain","reason":"planned","author":"alice","createdAt":1798946509320,"startsAt":7195046400000,"expiresAt":7195060800000}],"ends":{"start":1798946496282.5,"at":{"4fdef9a9f6":2592012456}}}}
      k2CjGHHmm5FyVk7Hv7SRbpsHK7UMGZjAAPzHImySQl+7Q2u0eNiKiGz2bzDAFHA4nPDoZ2a8+5JuwWLTBNmiCg==
  - - SET
    - windrose:{default}:server:fra/ns1:page
    - |-
      {"format":1,"life":1798946496282,"part":1,"body":{"url":null,"addresses":["127.0.0.1"]}}
      Qaj93DsLMC261gMQXny6iy0N+7vYphAZMsDrGVglI/hl2S+T+6ZJupVl6onarC90wzLpKFJQ00nzphZDp/UXDA==
  - - SET
    - windrose:{default}:server:fra/ns1:pushes
    - |-
      {"format":1,"life":1798946496282,"part":4,"body":{"lived":6923,"last":{"1d91953b8aaf19d101fd6d00104f140a":["ok","",59,1798946506501,"fra/ns1"],"34ba3bd678f7285c843a054e670d96c3":["critical","disk",0,1798946506560,"fra/ns1"]}}}
      jXbFhUTRrToSivnsrd7LxzzpPh9vmhKnp6X331IWq904IroqAkhxVQf+6IGLZLQD7wyzeXUL3AChEEYdVKtaCA==
  - - SET
    - windrose:{default}:server:fra/ns1:readings
    - |-
      {"format":1,"life":1798946496282,"part":1,"body":{}}
      CVTDIwm90rhP8pcU1IsTw8CCkirrs7lGEZgire/ut8bT2k8daKxXzgDp/7RbW1PmcHSUUcQUG5kgkFz14HnmDg==
  - - SET
    - windrose:{default}:server:fra/ns1:receivers
    - |-
      {"format":1,"life":1798946496282,"part":1,"body":{"outlines":[]}}
      7/eP1xycy/H8MLoLhASxss6OcpQ/O4gLhM0TQ8Rer26IELXK8VxzIu2hzEuUd7mUCrpPf2nJ56E1AHKvYpLQDg==
  - - SET
    - windrose:{default}:server:fra/ns1:resolved
    - |-
      {"format":1,"life":1798946496282,"part":1,"body":{"made":[],"cleared":[]}}
      iJiwPrS13v4SBmW0+TMiB/PNR1vQXaF0v34NYW05Py5+r1IDZSGQY4a3sgKSQ5B1S5sQs2xQmqyBVT1XfiZkAQ==
  - - SET
    - windrose:{default}:server:fra/ns1:revoked
    - |-
      {"format":1,"life":1798946496282,"part":1,"body":{"made":[],"cleared":[]}}
      t9QzmnmPHeBMlTdc9TLWdreXZGC9z0mA7uJhmFxS1HpAod8JcUptRqwCxz3MGkkTHR6Ac0NgdrpjQwIqVF/dBA==
  - - SET
    - windrose:{firm}:server:fra/ns1
    - |-
      {"format":1,"life":1798946593623,"beat":35,"start":1798946593623.185,"parts":{"overrides":2,"challenges":1,"pushes":8,"checks":2,"page":1,"detail":2,"told":2},"more":{"revoked":1,"resolved":1,"listsa":2,"listsb":1,"listsc":1,"listsd":1,"listse":1,"listsf":1,"receivers":2,"firing":5,"revisions":4,"rollouts":10,"readings":1,"incidents":2},"body":{"cut":false,"words":{"09d0d8fce8bc5094":"AA=="},"version":"0.6.0","commit":"749c1a34f2aa","time":1798946610000,"revision":"1b8b02706d14","bareRevision":"95e0d466e455","digest":"d0598eda219c","digestAt":1798946608008,"sources":",,,-,,,,,,,,,,,,","lived":12403,"queries":{"answered":0,"lost":0},"load":{},"uptime":14397,"steady":12403,"places":["fra"]}}
      zBMJ4yL6po4Z554AW4o59MM6KAiQCBkTgVdDyjNCh4LeDWAx9rsn+uNuwbSXIHfOcUrrkLEmD9TA39tGhcn4AA==
  - - SET
    - windrose:{firm}:server:fra/ns1:challenges
    - |-
      {"format":1,"life":1798946593623,"part":1,"body":{"made":[],"cleared":[]}}
      +dbcMLnsTu7zNqYFS7Y9VQvQe6BOpADZZ0AxEBsY+J+LMXUCtvdxUw7MUwNEsyKOtr4wTMQHkqZjPwb2nCiJDw==
  - - SET
    - windrose:{firm}:server:fra/ns1:checks
    - |-
      {"format":1,"life":1798946593623,"part":2,"body":{"list":"09d0d8fce8bc5094","targets":[{"site":"sin","id":"3e3eb96ff777e3567907a83c84323c30","address":"203.0.113.60","family":"ipv4","check":{"type":"push","name":"heartbeat","intervalMs":0,"timeoutMs":0,"rise":1,"fall":1,"jitter":0,"ttlMs":86400000}},{"site":"fra","owner":"cart","id":"54efcfd2ca0b8ee854f6829ba7a12ea9","address":"192.0.2.30","family":"ipv4","check":{"type":"push","name":"heartbeat","intervalMs":0,"timeoutMs":0,"rise":1,"fall":1,"jitter":0,"ttlMs":86400000}},{"site":"iad","owner":"cart","id":"652035ee6a7ce94265ad24a3bd00c5ad","address":"198.51.100.30","family":"ipv4","check":{"type":"push","name":"heartbeat","intervalMs":0,"timeoutMs":0,"rise":1,"fall":1,"jitter":0,"ttlMs":86400000}},{"site":"iad","id":"863cbb4eb227bf57f36eb617eaf9f689","address":"198.51.100.60","family":"ipv4","check":{"type":"push","name":"heartbeat","intervalMs":0,"timeoutMs":0,"rise":1,"fall":1,"jitter":0,"ttlMs":86400000}}]}}
      CWe4EDRZPltmXzp4iBI7j/16q1sZViMYNP3GpjVIb/WipBOUNd+k4MwulbbuQudyaFmd5bbJJd14WXF7GTTTCA==
  - - SET
    - windrose:{firm}:server:fra/ns1:detail
    - |-
      {"format":1,"life":1798946593623,"part":2,"body":{"09d0d8fce8bc5094":{"reasons":[],"latency":[0,0,0,0],"loads":[]}}}
      ZeL9CQNDS8RvgwL9qCZNsR8UwU4PksK/vrLOdF1YnByQz8VSHUN4uGGvgWOmCq2X3Akt39GLRVMR5NhkLc/UDA==
  - - SET
    - windrose:{firm}:server:fra/ns1:firing
    - |-
      {"format":1,"life":1798946593623,"part":5,"body":["12178310/fra",{}]}
      /K/vzihMYd7eb2Tzc67XVRLO7+fXGo3UWKzrozim6brRskQ4KaJUiMSDlL2ivuYsU21K17HbNBPRAWqmyVdEBA==
  - - SET
    - windrose:{firm}:server:fra/ns1:incidents
    - |-
      {"format":1,"life":1798946593623,"part":2,"body":{"has":"wgB9C33C7128j0S1","horizon":0,"open":["fra-20270103T032326Z","sin-20270103T032325Z"],"offered":[]}}
      sgUsAKJZY9gz2Jn8CQkaXt9B6B/d1bbGMGa3BYA3SCeLi4BlnC3g4tIvTpo0BtSo3lovJPeZY173pXz3GmNVAw==
  - - SET
    - windrose:{firm}:server:fra/ns1:listsa
    - |-
      {"format":1,"life":1798946593623,"part":2,"body":[{"service":"made.apps.firm.example","site":"fra","source":"update:fra","endpoints":[{"address":"192.0.2.77","ttl":60}],"since":[1798946605483],"at":1798946605482,"writtenAt":1798946605480,"server":"fra/ns1","author":"update:fra","edits":{"at":{"192.0.2.77":1798946605482},"others":[0,0]}}]}
      tz7v1Pzlhod5BiH5nxYLAUNOnpDFrifk69/P43CGM4AQuG14byAKZ4epCFtzbvubehkIK5kT4ORMMeRgaBqZBQ==
  - - SET
    - windrose:{firm}:server:fra/ns1:listsb
    - |-
      {"format":1,"life":1798946593623,"part":1,"body":[]}
      o9zexke1P2+Kel4DGyL0d/3FY01Gst+VH1Vm4BZJMSCO6VohTAz2JwXm4eSoaYXYkOqNPaZwpuTdiSLS4ddWAA==
  - - SET
    - windrose:{firm}:server:fra/ns1:listsc
    - |-
      {"format":1,"life":1798946593623,"part":1,"body":[]}
      ekF8V6ELZ+FYj1zfu5SVFEcWlWlBtysJhpDN/PMat6kaJ3s3uEhLuwOzyQaInja3m5hubZdoJrEe/eUsdiT2BA==
  - - SET
    - windrose:{firm}:server:fra/ns1:listsd
    - |-
      {"format":1,"life":1798946593623,"part":1,"body":[]}
      zL3sZXEAHAJpQk05+0pf9uU2bLCC7uBuGPcgvQj6NQk8Qp6ckAyLYBoujHaj7HuvArpHSoZaToZFMtfreogbCA==
  - - SET
    - windrose:{firm}:server:fra/ns1:listse
    - |-
      {"format":1,"life":1798946593623,"part":1,"body":[]}
      4F9fFKnC4lz4mM1N4DtzhJTVjFI74Sr8Ufmp098iqki8w6AoGFW4SwbfBXDj+cG4TnfFsMU7MDjDpLZ/2wLODQ==
  - - SET
    - windrose:{firm}:server:fra/ns1:listsf
    - |-
      {"format":1,"life":1798946593623,"part":1,"body":[]}
      Iyw6cvqdk6E2J4oqhvwRI6M24e0LXfVsNBADwwTneREM//9mLmQoFjD7A0sf0Oitka9KaZ3QSaOlauPNsWSQAA==
  - - SET
    - windrose:{firm}:server:fra/ns1:overrides
    - |-
      {"format":1,"life":1798946593623,"part":2,"body":{"made":[],"cleared":[],"partial":[{"id":"0461e6b05b","target":{"kind":"pool","service":"cart","site":"iad"},"action":"drain","percent":10,"reason":"deploy","author":"cart-ci (team cart)","createdAt":1798946605662}]}}
      84ch4tnjg2RHCQkYspPRJbxFxmEqlGkaev27csq1Lq/Dd+exCJTk8xRvFAtKRCfb2u+62rvqtuNv9thWSeDKBA==
  - - SET
    - windrose:{firm}:server:fra/ns1:page
    - |-
      {"format":1,"life":1798946593623,"part":1,"body":{"url":null,"addresses":["127.0.0.1"],"isProxied":true}}
      yqdHtaGgcIP6PSqYjdpcFpMekRXsm8VZVk4tGYsj/4paHXom2+MVf6GmGpn6CIdCeHvRtEOYj4PZSNCNwDUDBg==
  - - SET
    - windrose:{firm}:server:fra/ns1:pushes
    - |-
      {"format":1,"life":1798946593623,"part":8,"body":{"lived":12398,"last":{"3e3eb96ff777e3567907a83c84323c30":["ok","",0,1798946608003,"fra/ns1"],"54efcfd2ca0b8ee854f6829ba7a12ea9":["critical","fire",1979,1798946606023,"fra/ns1"],"652035ee6a7ce94265ad24a3bd00c5ad":["ok","",5414,1798946602589,"fra/ns1"],"863cbb4eb227bf57f36eb617eaf9f689":["ok","",11344,1798946596659,"fra/ns1"]}}}
      Vqtm8V1+wivdEnsA7TSmJFEc8LAot6QSCDpRxyGnJhJbMtLGiUDUTFZ127J8Y3M3xZMy81G7aQp2fxt9SXwVCw==
  - - SET
    - windrose:{firm}:server:fra/ns1:readings
    - |-
      {"format":1,"life":1798946593623,"part":1,"body":{}}
      +T2hcsTSD9xyEUl8Xd0BoKzXIrGHc37eQ4UxUpbM0BiuEVtHPPbjxc6xnve12Jmz/b5a8zpL1xqN3ywgvFLVCg==
  - - SET
    - windrose:{firm}:server:fra/ns1:receivers
    - |-
      {"format":1,"life":1798946593623,"part":2,"body":{"21cd1860":"/bin/false: the last notification failed: exit code 1","outlines":[{"id":"19b5ead9e021676b","text":"command receiver for all services of team cart","team":"cart"},{"id":"0946f792ac1de368","text":"command receiver for wiki"}]}}
      nTdEycculP+SBDIhoheBfU54bB+dRTPwvCf6sT2jKlhawqRB+f7gUxM/MmcWuz2SZimPT3OcTu9XGsLBwz5qDw==
  - - SET
    - windrose:{firm}:server:fra/ns1:resolved
    - |-
      {"format":1,"life":1798946593623,"part":1,"body":{"made":[],"cleared":[]}}
      9MP3c69As2qFZ+HvbJilfN+XRaseqLxscPit6GuJLTCILwl+lr88UeVhK7HxHxm5tJKpW7jRloid9nWuMZmfDg==
  - - SET
    - windrose:{firm}:server:fra/ns1:revisions
    - |-
      {"format":1,"life":1798946593623,"part":4,"body":{"2bea00d0cbd55a71fa9cfe18fa5ca48d420c8762afa5daae7cfce91adbcf2dd4":"H4sIAAAAAAAAA+VTwY7TMBD9lZHFCUXeuGWB9YmVQFwQHFokpCQHN5lurCZ2ZLtbSpV/R2Mn3Vb0gMSRSxJPxm/em3lzYlvdoWfyxLba9fyXNcgke7VefwHRluYDrL49gvECWutDr3xABwJEC+K+B3GAZe4p6+uKkkpDmY8gFu94znMuSsMydtCmcdYjP6q+Y5I9oZVwgkYFtVEevYSC87uAPvC+bzYVjKXxOtCPE2ydoldt9ya4o4SPn2DMQKvmKvp9RVGvzVV09RlGAqtbrHcRrUXlwgZVoEM4Dihh2Ps2gxA6CaJJ+R7ds67Ry9IAHPROU/ZgO10fJWyV7uwzuvmOz2DGL87wVQaDtV2sGVkVi3xJDRFL/javJgGFeHjP7wUXeU7RVBxADcNlQdV1F7XOsLExxXSJxpboxiniT9UPHcYAgMPausZLOE84xX1AdASVJNIzEQAI2A+dmkZQstdcDYMvmSRuc85+aFJGcYLg9ZMkSnyHRxpEwHjMLpGKF6AqA4PhYF1sm3hY8JwveH63eFPBWJUmoOqTnlq5MOkwqo8wFOKXOrNI8Y9wyarp4u1SGVz0P9ZO6TfGWRo2ZiyyolWhUmllpt2JtafdMTZgJAPLPIf1jzWUzGNtTQN2C6FFIJySxd2gz3kvrmwXdf+L7ZI/Zr3Lm6Zb5lf+oVuX9iHzzh5JfKKsMXux1Fl4wqEuDQ6ftd3/VV+22vnwP7RlHMffDqY8lGsFAAA="}}
      GtFGuQBTR37XwZTLtRBLdQKPWw3QqlsffucxnVxYZc+hCOaJ+zbnx79I5bTtDOpqdHS/yUvX1ZBQV1XQwjZtAg==
  - - SET
    - windrose:{firm}:server:fra/ns1:revoked
    - |-
      {"format":1,"life":1798946593623,"part":1,"body":{"made":[],"cleared":[]}}
      69t+YfOgqv9U8wD+rQE+3nc5IrVy7N4sRbU11whGrrE7dwYN4yYH6kigK5e/sOqI4GpMAMRdCB7B1WlrB2RUBQ==
  - - SET
    - windrose:{firm}:server:fra/ns1:rollouts
    - |-
      {"format":1,"life":1798946593623,"part":10,"body":{"ledger":[{"plan":"Plan: no clients move between sites.\n~ note.cart.firm.example. TXT 300 \"first of the team\" -> 300 \"second of the team\"","origin":"vm:/tmp/windrose-release-57hBaO/cart/cart.yaml","reason":"second","kind":"apply","author":"root","team":"cart","previous":"fcfc9948cf","heads":{},"ownContent":"c3bb0a5d31623a9cfc75cb4f9e0a92a500679555f5ddabe14a5ca840c2ec610d","content":"2bea00d0cbd55a71fa9cfe18fa5ca48d420c8762afa5daae7cfce91adbcf2dd4","id":"c09855927e","first":"fra/ns1","at":1798946605154,"parent":"fcfc9948cf","knew":["fcfc9948cf"],"forgot":0,"generation":2,"agreed":["fra/ns1"],"doneAt":1798946605232},{"plan":"Plan: 1 check not run in full; no clients are known to move between sites.\n+ cart.firm.example. is steered by cart\n+ note.cart.firm.example. TXT 300 \"first of the team\"\n? check heartbeat, 2 targets: 2 not run (a push check is not probed)\n+ services.cart added\n~ zones[\"firm.example\"].steer.cart is cart, was not set","origin":"vm:/tmp/windrose-release-57hBaO/cart/cart.yaml","allowUnserved":true,"reason":"first","kind":"apply","author":"root","team":"cart","previous":null,"heads":{},"ownContent":"45af6501b7a254d713877671d4cfc918e34b1e413a17d807e97ce258e22ccdb4","content":"dcf2e15be78ecd05a2a22b037b7b76ab835da928a4f77f515ed79c1ad105b6ef","id":"fcfc9948cf","first":"fra/ns1","at":1798946601996,"parent":null,"knew":[],"forgot":0,"generation":1,"agreed":["fra/ns1"],"doneAt":1798946602436}],"serving":"2bea00d0cbd55a71fa9cfe18fa5ca48d420c8762afa5daae7cfce91adbcf2dd4","waiting":[]}}
      PsnMFBKQfeUdx8M5tYAXlkWWgpy+oGPAna/b3x4DvnI/fdOD6bYZk3jAg+PI2wBWW66UdASoShvXy2eRqygfAA==
  - - SET
    - windrose:{firm}:server:fra/ns1:told
    - |-
      {"format":1,"life":1798946593623,"part":2,"body":{"21cd1860/attempt:0:sin":{"status":"down","update":0,"hasNewKeys":true,"services":1,"id":"sin-20270103T032325Z","harms":"WG3mow8- z4kzkLeh","at":1798946606160,"isOwn":true},"12178310/fra":{"status":"down","harms":"jXcG6Q2L drEJjhlj","update":0,"hasNewKeys":true,"services":1,"id":"fra-20270103T032326Z","at":1798946607957,"isOwn":true}}}
      IuvzP0VRHrR01C0YHo+sXHCsnOoOyPsVGi5cgu0LEzaQm8YF1A7eG2X//kh2eHUcNinuJvDy2ZjdiBPIVv1lBg==
  - - SET
    - windrose:{meter}:server:fra/ns1
    - |-
      {"format":1,"life":1798946696527,"beat":66,"start":1798946696527.941,"parts":{"overrides":4,"challenges":1,"pushes":4,"checks":1,"page":1,"detail":6},"more":{"revoked":1,"resolved":1,"listsa":1,"listsb":1,"listsc":1,"listsd":1,"listse":1,"listsf":1,"receivers":1,"firing":2,"readings":1,"incidents":3,"renewals":1},"body":{"cut":false,"words":{"b0e5ab0045e90039":"NjU="},"passive":{"b0e5ab0045e90039":"AQA="},"counted":{"failed":[],"passed":[]},"early":{"e72c8e41fa929778158ab6a56f817257":44},"version":"0.6.0","commit":"749c1a34f2aa","time":1798946750000,"revision":"1a5cac2c55a7","bareRevision":"f631125fcbae","digest":"4a66eabd4d67","digestAt":1798946723248,"sources":"","lived":53566,"queries":{"answered":0,"lost":0},"load":{},"uptime":56739,"steady":53566,"places":["fra"]}}
      XK0dPs4gnP54631nvjBK5do4dPjQrcRo7m6MXqYXAys/371z5kWERIxTFx0LB1kMsgqmruRPoKfR9WmLj4HEAw==
  - - SET
    - windrose:{meter}:server:fra/ns1:challenges
    - |-
      {"format":1,"life":1798946696527,"part":1,"body":{"made":[],"cleared":[]}}
      o8jJguE9Bckxq903ZNMi3OdvtfmYXsIh9iHzWOvAVVN82+0AyhK+jT+F/+C3V6toFLGQezgPdzgO64RiJ8jSCA==
  - - SET
    - windrose:{meter}:server:fra/ns1:checks
    - |-
      {"format":1,"life":1798946696527,"part":1,"body":{"list":"b0e5ab0045e90039","targets":[{"pool":"uzvT4Z","site":"fra","id":"16ac18dddb9cfe925284e141c654cb16","address":"127.0.0.1","family":"ipv4","check":{"type":"http with passive_when","name":"role","intervalMs":2000,"timeoutMs":1900,"rise":5,"fall":10,"jitter":0.1,"keepConnectionMs":600000,"whenUnreliable":"avoid","port":21511,"method":"GET","path":"/","headers":{},"expectStatus":[[204,204]],"bodyLimit":65536,"passiveWhen":{"status":[[200,200]],"body":"ok"}}},{"site":"fra","id":"1cc1fb604404e1477513f423de572cac","address":"192.0.2.51","family":"ipv4","check":{"type":"command","name":"share","intervalMs":2000,"timeoutMs":1900,"rise":5,"fall":10,"jitter":0.1,"vantages":"all","whenUnreliable":"avoid","quickSamples":"off","argv":["probe"],"env":[]}},{"site":"fra","id":"46f7dc8969dead65a8a0f40b293ed00c","address":"192.0.2.50","family":"ipv4","check":{"type":"command","name":"share","intervalMs":2000,"timeoutMs":1900,"rise":5,"fall":10,"jitter":0.1,"vantages":"all","whenUnreliable":"avoid","quickSamples":"off","argv":["probe"],"env":[]}},{"site":"iad","id":"4f03df95a6ab59b61d4b17355b1a0bc9","address":"198.51.100.90","family":"ipv4","check":{"type":"push","name":"heartbeat","intervalMs":0,"timeoutMs":0,"rise":1,"fall":1,"jitter":0,"ttlMs":86400000}},{"site":"fra","id":"7d01a6c4685e339c833af76940d7e5a5","address":"127.0.0.1","family":"ipv4","check":{"type":"http","name":"own","intervalMs":10000,"timeoutMs":3000,"rise":1,"fall":3,"jitter":0.1,"whenUnreliable":"avoid","port":21511,"method":"GET","path":"/","headers":{},"expectStatus":[[200,299]],"bodyLimit":65536}},{"site":"iad","id":"8a28d7568a397dcda391409487241988","address":"198.51.100.60","family":"ipv4","check":{"type":"command","name":"quick","intervalMs":5000,"timeoutMs":4000,"rise":5,"fall":10,"jitter":0.1,"vantages":"all","whenUnreliable":"avoid","fastIntervalMs":1000,"argv":["third"],"env":[]}},{"site":"fra","id":"e72c8e41fa929778158ab6a56f817257","address":"192.0.2.60","family":"ipv4","check":{"type":"command","name":"quick","intervalMs":5000,"timeoutMs":4000,"rise":5,"fall":10,"jitter":0.1,"vantages":"all","whenUnreliable":"avoid","fastIntervalMs":1000,"argv":["third"],"env":[]}}]}}
      HjSWkwMlF40QYTx1Yl+upbTVxNFasb7pJc5oSnxd3rB21TxPXzyNh9az4Zh/fpMpAaNJNe6cl1UmN51lZ70iBw==
  - - SET
    - windrose:{meter}:server:fra/ns1:detail
    - |-
      {"format":1,"life":1798946696527,"part":6,"body":{"b0e5ab0045e90039":{"reasons":[["status 200, passive",0,[0],false,false,false,null,true],["exit code 0",1,[1,5],false],["exit code 0",1,[2],false,false,false,51],["status 200",1,[4],false],["exit code 0",1,[6],false,false,false,0]],"latency":[51,17,30,0,14,20,24],"loads":[]}}}
      mBKbkXGA2EfRrE/4dVgMMOAGNkUsmrq7OsD4n7zQWFcDVnaxDQOumhpQnew72TtDUxu2Y9iYXOjgKII6h5GKAQ==
  - - SET
    - windrose:{meter}:server:fra/ns1:firing
    - |-
      {"format":1,"life":1798946696527,"part":2,"body":[{}]}
      bL3W9DvTKQbOxpFY5XdM9ZKpav1Wq+NOwYR8YJVFggaprB61bj23aTTRlewyVBnp26Rx9AJ/EzVZ7L0I/RSeBQ==
  - - SET
    - windrose:{meter}:server:fra/ns1:incidents
    - |-
      {"format":1,"life":1798946696527,"part":3,"body":{"has":"yACy5WUG","horizon":0,"open":[],"offered":[]}}
      5Gk9oBdlUKvSWe7UfrCx2HDOoxbADwLUZheLIInWOWTsFXVWaHWYyX+yLcIsCSiOJ+s2kmcIhppF7CwGxRFJBg==
  - - SET
    - windrose:{meter}:server:fra/ns1:listsa
    - |-
      {"format":1,"life":1798946696527,"part":1,"body":[]}
      VAoI9XjjyDWZypg1KgxgfvUbSA2bm99sP/HGxkek70DAJnHTviA53pAYpXlVpr81RGs9vwMHO6YALPzbfAL3DQ==
  - - SET
    - windrose:{meter}:server:fra/ns1:listsb
    - |-
      {"format":1,"life":1798946696527,"part":1,"body":[]}
      vYXjBPqQBswYRvQiWEGy05YYkC87i6t8UTJtVgrQkRxte9kGrHauZmR2325zz7hpZ3CFKWQbur9Nt51+552aBA==
  - - SET
    - windrose:{meter}:server:fra/ns1:listsc
    - |-
      {"format":1,"life":1798946696527,"part":1,"body":[]}
      35x2YY2ohi/5M55m3MHi8tkp1Fkiqa1bq2qpg4xxTmdEFT+bROfRBzyCfS2rGvbNSWXqT7jbgKcCaYcCLGapCA==
  - - SET
    - windrose:{meter}:server:fra/ns1:listsd
    - |-
      {"format":1,"life":1798946696527,"part":1,"body":[]}
      txobuWPtfdtKZjjsrCR5SNaGv7wf46bG2Ui0awKOsMvEDEbizPLGkxMyNcqpZDfkAQ4G9s9lK7AC8RIVH2v7BQ==
  - - SET
    - windrose:{meter}:server:fra/ns1:listse
    - |-
      {"format":1,"life":1798946696527,"part":1,"body":[]}
      8Z31V01Y3ruSubX7LnSzXhtG4AWbxA41pvg/a/4qITcDmmPEZ46il/lYg1iLEpuRW3qG1jozcTcqs+h93J1vDg==
  - - SET
    - windrose:{meter}:server:fra/ns1:listsf
    - |-
      {"format":1,"life":1798946696527,"part":1,"body":[]}
      58zlp9eBE5mCs367kz+O9lpgH9T2O6uxEEOL+f6uX3vxqW/tLtwV/W+P11REDqDWDwDECqyXm4hxnRRJR+syDQ==
  - - SET
    - windrose:{meter}:server:fra/ns1:overrides
    - |-
      {"format":1,"life":1798946696527,"part":4,"body":{"made":[{"id":"005fa7dd1f","target":{"kind":"pool","service":"gone","site":"iad"},"action":"down","outage":["gone"],"reason":"move","author":"root","createdAt":1798946704661,"expiresAt":1798950304661},{"id":"005fa7dd20","target":{"kind":"pool","service":"app","site":"fra"},"action":"drain","reason":"release","author":"ci","createdAt":1798946706799,"expiresAt":1799033106799,"deploy":{"sick":[]}}],"cleared":[{"id":"005fa7dd1f","by":"root","at":1798946706610}],"ends":{"start":1798946696527.941,"at":{"005fa7dd20":86410272}}}}
      LCg6MmTMNLjAKkVON6ZxBiijiWLrYwnHZMLGsdpuYzBO8syxNnK6ZhD2zRdemwy91NgSOM2b16Xtac3LYXRMAQ==
  - - SET
    - windrose:{meter}:server:fra/ns1:page
    - |-
      {"format":1,"life":1798946696527,"part":1,"body":{"url":null,"addresses":["127.0.0.1"]}}
      OyTyuZLDM4U52smCcvUHMeyV3ZGOl/ES0Bi+kicAEd7Sos73hHVR7BGG/vJpwzWSvXhO6U9lrpQZ426+8N/ZAw==
  - - SET
    - windrose:{meter}:server:fra/ns1:pushes
    - |-
      {"format":1,"life":1798946696527,"part":4,"body":{"lived":7045,"last":{"4f03df95a6ab59b61d4b17355b1a0bc9":["ok","",0,1798946706744,"fra/ns1"]}}}
      q26WEq4LoJ9nxHvzRh7oMsXG+IeMcnJV8vM5ERWPmbvSj86RvSe2BqycpZ4uJuOwGkPHLmqfSzl+YhgQkCpjDw==
  - - SET
    - windrose:{meter}:server:fra/ns1:readings
    - |-
      {"format":1,"life":1798946696527,"part":1,"body":{}}
      Sd91D+4V0loLQpKUWjmnhukyLnZQN9GkR6atnPVSQwMShPnNDn3YgU//BqQgyX6FaAHIQrK2BPr9z3gzmaJcAQ==
  - - SET
    - windrose:{meter}:server:fra/ns1:receivers
    - |-
      {"format":1,"life":1798946696527,"part":1,"body":{"outlines":[]}}
      qIKh6g1Q4HIbP1qcyB/LXuLvglUZiprcsffHWTGCFB7fME7yrsX3yIXhkMymk4bXtWc7HwirM+UrSW9qziNZBw==
  - - SET
    - windrose:{meter}:server:fra/ns1:renewals
    - |-
      {"format":1,"life":1798946696527,"part":1,"body":{"005fa7dd20":{"count":1,"isLast":false}}}
      nfqL2w/9Hs3LbekQA7pQK8NFq+B7+i1MX4rOpMpmnxcs/lpq1S03TK9T9PuKz+0PcNwd+oxlxcUOOlPvF+kECA==
  - - SET
    - windrose:{meter}:server:fra/ns1:resolved
    - |-
      {"format":1,"life":1798946696527,"part":1,"body":{"made":[],"cleared":[]}}
      K3FtDJFlIA73Jt0GBqcJuwlTDXXJEtuCyNGH1PTYVQ0zjKtOZHnZgnrHRV/ZPux6OiyPk0vNJyRdGmgwPn2QDg==
  - - SET
    - windrose:{meter}:server:fra/ns1:revoked
    - |-
      {"format":1,"life":1798946696527,"part":1,"body":{"made":[],"cleared":[]}}
      6ADpgIVMvUz12gkjZEEaqxwWLdJeTUTYFZ9eLkiIm9n8BdbzYQXcpdYc0N8rGnVPRQxonyL+JaXzZeVOSzD4BA==
  - - SET
    - windrose:{shop}:server:fra/ns1
    - |-
      {"format":1,"life":1798946524675,"beat":79,"start":1798946524675.323,"parts":{"overrides":7,"challenges":2,"pushes":1,"checks":1,"page":1,"detail":1},"more":{"revoked":3,"resolved":1,"listsa":13,"listsb":6,"listsc":1,"listsd":1,"listse":1,"listsf":1,"receivers":1,"firing":2,"revisions":4,"rollouts":17,"readings":5,"incidents":1,"traffic":2},"body":{"cut":false,"words":{"e3b0c44298fc1c14":""},"version":"0.6.0","commit":"749c1a34f2aa","time":1798946580000,"revision":"361c89219a57","bareRevision":"662b06e992e9","digest":"10cb98ecd09e","digestAt":1798946575865,"sources":"123sch4,,,,,b8ef92,,,,,,,,,,","lived":52350,"queries":{"answered":0.041574083568738256,"lost":0},"load":{"fra":{"fixed":0,"own":0,"taken":0,"gone":0},"iad":{"fixed":0,"own":0,"taken":0,"gone":0},"sin":{"fixed":0,"own":0,"taken":0,"gone":0}},"shares":{"sites":{"fra":{"isUp":true,"mean":{"fixed":0,"own":0.0535627850696397,"taken":0,"gone":0,"keeps":1,"takes":1},"reported":{"ageMs":0,"sent":0,"sentLong":0,"countedMs":0,"problem":"no load reported yet"},"most":320000,"keeps":1,"takes":1},"iad":{"isUp":true,"mean":{"fixed":0,"own":0,"taken":0,"gone":0,"keeps":1,"takes":1},"reported":{"ageMs":0,"sent":0,"sentLong":0,"countedMs":0,"problem":"no load reported yet"},"most":320000,"keeps":1,"takes":1},"sin":{"isUp":false,"mean":{"fixed":0,"own":0,"taken":0,"gone":0,"keeps":1,"takes":1},"reported":{"ageMs":0,"sent":0,"sentLong":0,"countedMs":0,"problem":"no load reported yet"},"most":320000,"keeps":1,"takes":1}},"sought":0},"uptime":59646,"steady":52350,"places":["fra","iad"]}}
      0TY/FzccN+vNQdUmQrTK74Zdf79Vl2VnHBaiju374hAlwjjCxkbgoAx4XtYxVHhda0QX9BO3Y5XGlALhZMVHAg==
  - - SET
    - windrose:{shop}:server:fra/ns1:challenges
    - |-
      {"format":1,"life":1798946524675,"part":2,"body":{"made":[{"id":"a0456e56fe513f19","name":"_acme-challenge.www.shop.example.","value":"updated","author":"update:acme","createdAt":1798946564076,"expiresAt":1798950164076}],"cleared":[],"ends":{"start":1798946524675.323,"at":{"a0456e56fe513f19":3639401}}}}
      YGNU1YdpgMsKG9KMiNPiKLxBV9irgKoB90diqbeQt8C6+qBZJtqkOsrY5LD4zdQIcIAJz6AaHMTQ3osAZDXnAQ==
  - - SET
    - windrose:{shop}:server:fra/ns1:checks
    - |-
      {"format":1,"life":1798946524675,"part":1,"body":{"list":"e3b0c44298fc1c14","targets":[]}}
      Rgf2f+4ret4nEzeOaOm0nQV2wVU8q2CeEoXraaUMlTR/nFHgVo/rt9venI/12v0RE1S0K9jDhRzYas2kgnCDBg==
  - - SET
    - windrose:{shop}:server:fra/ns1:detail
    - |-
      {"format":1,"life":1798946524675,"part":1,"body":{"e3b0c44298fc1c14":{"reasons":[],"latency":[],"loads":[]}}}
      5hfUItibmc4CbYn9qxmwV1WKEpPHS3cj/5qMyWX+59l1E7ZOZ/6M3SGxc8xYokLDIQiyYg8Opm8BR1WyIBIACA==
  - - SET
    - windrose:{shop}:server:fra/ns1:firing
    - |-
      {"format":1,"life":1798946524675,"part":2,"body":[{}]}
      4NBkkhSTe+13E6X3trILmV4Wknk6gTksDItRvv6C3EcHdsT7NegrUtDkGkTUTc00yFtnjC069P1N5Amp8ocSDA==
  - - SET
    - windrose:{shop}:server:fra/ns1:incidents
    - |-
      {"format":1,"life":1798946524675,"part":1,"body":{"has":"","horizon":0,"open":[],"offered":[]}}
      PNRPN5qNTm3yfoqg+TZ+JNDIa95Mk/L2DocDAxhbAeD64OZEJ1+bOFIPpBZlZaG/gtOEX72bI9ikJAnO0VhWAQ==
  - - SET
    - windrose:{shop}:server:fra/ns1:listsa
    - |-
      {"format":1,"life":1798946524675,"part":13,"body":[{"service":"web","site":"iad","source":"endpoint:198.51.100.28","endpoints":[{"address":"198.51.100.28"}],"since":[1798946562816],"at":1798946562816,"writtenAt":1798946562816,"server":"fra/ns1","author":"root","expiresAt":1798946572816,"isLeasedOnly":true,"hasLapsed":true},{"service":"web","site":"fra","source":"gone","endpoints":[],"at":1798946575633,"writtenAt":1798946575633,"server":"fra/ns1","author":"admin","forcedAt":1798946575633}]}
      AiNP+/QPpqfqdw4nM0jmizLE2UzPyO2KdUSHzG02EPHf3+BxBDV8c8azpz46rqM5d8cDLuysdDb+Uu2SMFdaAA==
  - - SET
    - windrose:{shop}:server:fra/ns1:listsb
    - |-
      {"format":1,"life":1798946524675,"part":6,"body":[{"service":"web","site":"fra","source":"file:plain","endpoints":[{"address":"192.0.2.31","weight":4}],"since":[1798946532991],"isInitial":true,"at":1798946532991,"writtenAt":1798946532989,"server":"iad/ns2","author":"scratch/plain.txt of 2027-01-03T03:22:01.280Z","content":{"file":"scratch/plain.txt","at":1798946521280},"staleAt":1798946832989},{"service":"web","site":"iad","source":"srv:consul","endpoints":[{"address":"198.51.100.33","weight":5}],"since":[1798946533061],"standby":[{"address":"198.51.100.34","weight":5,"standby":true}],"isInitial":true,"at":1798946533061,"writtenAt":1798946533061,"server":"iad/ns2","author":"_web._tcp.cdn.example.","staleAt":1798946833061},{"service":"web","site":"fra","source":"file:sd","endpoints":[{"address":"192.0.2.32"}],"since":[1798946533108],"isInitial":true,"at":1798946533107,"writtenAt":1798946533107,"server":"iad/ns2","author":"scratch/targets.json job=web of 2027-01-03T03:22:01.280Z","content":{"file":"scratch/targets.json job=web","at":1798946521280},"staleAt":1798946833107},{"service":"web","site":"fra","source":"file:yaml","endpoints":[{"address":"192.0.2.34"}],"since":[1798946533254],"isInitial":true,"at":1798946533254,"writtenAt":1798946533254,"server":"iad/ns2","author":"scratch/targets.yaml of 2027-01-03T03:22:01.281Z","content":{"file":"scratch/targets.yaml","at":1798946521281},"staleAt":1798946833254},{"service":"web","site":"fra","source":"asg","endpoints":[{"address":"192.0.2.21"},{"address":"192.0.2.22","weight":7}],"since":[1798946560970,1798946560970],"at":1798946560970,"writtenAt":1798946560969,"server":"fra/ns1","author":"asg"},{"service":"web","site":"fra","source":"gone","endpoints":[{"address":"192.0.2.29"}],"since":[1798946561032],"at":1798946561032,"writtenAt":1798946561032,"server":"fra/ns1","author":"admin"},{"service":"web","site":"iad","source":"shrunk","endpoints":[{"address":"198.51.100.26","heldUntil":1798950161282}],"since":[1798946561197],"at":1798946561282,"writtenAt":1798946561282,"server":"fra/ns1","author":"admin"},{"service":"cart.apps.shop.example","site":"iad","source":"cluster","endpoints":[{"address":"198.51.100.23"}],"since":[1798946561364],"at":1798946561364,"writtenAt":1798946561363,"server":"fra/ns1","author":"admin","isWhole":true},{"service":"*","site":"iad","source":"cluster","endpoints":[],"at":1798946561364,"writtenAt":1798946561363,"server":"fra/ns1","author":"admin","staleAt":1824866561363},{"service":"web","site":"fra","source":"pods","endpoints":[{"address":"192.0.2.35"},{"address":"192.0.2.36","ready":false}],"since":[1798946561452,1798946561452],"at":1798946561452,"writtenAt":1798946561452,"server":"fra/ns1","author":"admin","isWhole":true},{"service":"*","site":"fra","source":"pods","endpoints":[],"at":1798946561452,"writtenAt":1798946561452,"server":"fra/ns1","author":"admin"},{"service":"web","site":"iad","source":"endpoint:198.51.100.28","endpoints":[{"address":"198.51.100.28"}],"since":[1798946562816],"at":1798946562816,"writtenAt":1798946562816,"server":"fra/ns1","author":"root","expiresAt":1798946572816,"isLeasedOnly":true},{"service":"web","site":"iad","source":"endpoint:198.51.100.24","endpoints":[{"address":"198.51.100.24","weight":2}],"since":[1798946563981],"at":1798946563981,"writtenAt":1798946563981,"server":"fra/ns1","author":"root","expiresAt":1824866563981,"isLeasedOnly":true},{"service":"web","site":"fra","source":"update:fra","endpoints":[{"address":"192.0.2.25","ttl":60,"names":["www.shop.example"]}],"since":[1798946564048],"at":1798946564048,"writtenAt":1798946564048,"server":"fra/ns1","author":"update:fra","forcedAt":1798946563262,"edits":{"at":{"192.0.2.25":1798946564048,"192.0.2.28":1798946563262},"others":[0,0]}}]}
      itHgGfVMaxrp+aUOMHxHAMIE48J7eFi+0+WQQOlgVWAEFuvFc0o9vMWBWmGqt0jmx2q4078UUrAXoRQEilkNDw==
  - - SET
    - windrose:{shop}:server:fra/ns1:listsc
    - |-
      {"format":1,"life":1798946524675,"part":1,"body":[]}
      DJE8RtiUnU9W9P1BGlS+XGGt5nAS92ZgvGnpJbEwP7oCot0Eelit8jwRxFruuDHwn9MfbFpU8fHetwLoI29dCw==
  - - SET
    - windrose:{shop}:server:fra/ns1:listsd
    - |-
      {"format":1,"life":1798946524675,"part":1,"body":[]}
      CoNMs27tGKNt1Ugw65Lp2SAgf8YeoXteWC5L+njI1GyRjtrhKu7Ne+Z1VYMp4uZRXZjFA3eebjvg28XED4DrCQ==
  - - SET
    - windrose:{shop}:server:fra/ns1:listse
    - |-
      {"format":1,"life":1798946524675,"part":1,"body":[]}
      8WDXrPmfgUXPp+dpBy/mrMv6d/edd0WQgqv8eT0ipC++Q9xDEOPsPALOaU8+stsTZJuNiL9EVd26SZ59jK6sAw==
  - - SET
    - windrose:{shop}:server:fra/ns1:listsf
    - |-
      {"format":1,"life":1798946524675,"part":1,"body":[]}
      aoJ/K2zQ0+DR9+0XACe9QuAHx5Qcy83TVCKn756yckc+F+3TX2oM40KlvXAkBUXvh6tlx8ml+rDlkuPxUoN9Dw==
  - - SET
    - windrose:{shop}:server:fra/ns1:overrides
    - |-
      {"format":1,"life":1798946524675,"part":7,"body":{"made":[{"id":"db1906d8e2","target":{"kind":"site","site":"sin"},"action":"drain","drill":true,"reason":"cleared","author":"admin","createdAt":1798946574679,"expiresAt":1798950174679},{"id":"fd52edc9ad","target":{"kind":"site","site":"sin"},"action":"drain","drill":true,"reason":"running","author":"admin","createdAt":1798946575863,"expiresAt":1799032975863},{"id":"alert-1ba389a2b35f-mjuohs00-1016364021670","target":{"kind":"endpoint","service":"web","site":"sin","endpoint":"203.0.113.10"},"action":"drain","alerts":{"version":1,"replaces":[],"firing":[{"key":"1ba389a2b35f","start":1767225600000,"joined":1,"until":1799551377518,"name":"Disk"}],"resolved":[]},"reason":"alert Disk: disk full","author":"pager","createdAt":1798946577518,"expiresAt":1799551377518},{"id":"alert-91367d4550b6-mjuohs00-266720677997","target":{"kind":"pool","service":"near","site":"sin"},"action":"drain","alerts":{"version":1,"replaces":[],"firing":[{"key":"91367d4550b6","start":1767225600000,"joined":1,"until":1799551377518,"name":"Errors"},{"key":"de84b42eea2b","start":1767225600000,"joined":1,"until":1799551377518,"name":"Slow"}],"resolved":[]},"reason":"alert Errors (and 1 more)","author":"pager","createdAt":1798946577518,"expiresAt":1799551377518}],"cleared":[{"id":"db1906d8e2","by":"root","at":1798946575520}],"partial":[{"id":"2df9c78380","target":{"kind":"pool","service":"near","site":"fra"},"action":"drain","percent":25,"reason":"quarter","author":"alice","createdAt":1798946576545},{"id":"c364e456d6","target":{"kind":"site","site":"iad"},"action":"drain","percent":10,"reason":"tenth","author":"alice","createdAt":1798946577360,"startsAt":7195046400000,"expiresAt":7195060800000}],"ends":{"start":1798946524675.323,"at":{"fd52edc9ad":86451189,"alert-1ba389a2b35f-mjuohs00-1016364021670":604852843,"alert-91367d4550b6-mjuohs00-266720677997":604852843}}}}
      Azd4Shc7wfjgEHyWnK1fK5PouBLSnQOX5xSpAT34nOHPkB+GLKHCbzg6MkhDw5wn6uYnycg/5vGTCo7sTIN5Dw==
  - - SET
    - windrose:{shop}:server:fra/ns1:page
    - |-
      {"format":1,"life":1798946524675,"part":1,"body":{"url":null,"addresses":["127.0.0.1"]}}
      SwL3QLOIWi3A6MJm55Ii4jUZaRXrpW634Y+q/PBI6fJjUM8hKN0P4HCTkORPOIOyf8qdpfXBDcQ9CZdHajW6Dw==
  - - SET
    - windrose:{shop}:server:fra/ns1:pushes
    - |-
      {"format":1,"life":1798946524675,"part":1,"body":{"lived":52,"last":{}}}
      nw4/c+1bho9hiSqMCR75e6lI2cghCC7IEsoBex226LoU9sXRCBDuXZQzu1ttZBG+r6TK+iX0Ut6rxbEydVPuAQ==
  - - SET
    - windrose:{shop}:server:fra/ns1:readings
    - |-
      {"format":1,"life":1798946524675,"part":5,"body":{"web/iad/srv:consul":{"digest":"rCQx1bLMa8rGl_4B","whole":{"digest":"-kslH5259WgzwV9e"}},"web/fra/file:plain":{"digest":"1idxrln7mvmZxx3q"},"web/fra/file:sd":{"digest":"qMSw62wC04yGVve1"},"web/fra/file:yaml":{"digest":"kmiUb_7SvRFfqf-p"}}}
      ULkdo0HqNvTWc2IK8mDonxebTQApz3fWq9f80c6hhBjGZ/V2VYmgSqUnIXHGj3tUssW4if3SJ8LVTazPPcp1AQ==
  - - SET
    - windrose:{shop}:server:fra/ns1:receivers
    - |-
      {"format":1,"life":1798946524675,"part":1,"body":{"outlines":[]}}
      YiEx5Kdi3l7xCZpHeloGVUgwQTgBMCud9bvC0vCP6i3L/rnBivLM0XaoZQ+tcbtHbjD75LgLOrQaOl06EIp+CQ==
  - - SET
    - windrose:{shop}:server:fra/ns1:resolved
    - |-
      {"format":1,"life":1798946524675,"part":1,"body":{"made":[],"cleared":[]}}
      lqO5usA4VfQp/rLZoDWEdHYWfg1z/DUMHtCawpHsnvzg2G+PrU3WDMKZ8At/FTRNrNlIys1Wuldt0yNMWmQVBg==
  - - SET
    - windrose:{shop}:server:fra/ns1:revisions
    - |-
      {"format":1,"life":1798946524675,"part":4,"body":{"a79964be80b407bce2e822658a4e20bb7c9261d2deb0659bfec8041c78fea17a":"H4sIAAAAAAAAA61VTW/jNhD9KwOip0LLSE6CNjx1gV30UrSHpECByDBocmxxQ5ECSUvrNfzfi6Ekf6QJuof1QZaox5l5bx5HB7YxFiMTB6b8ziXU/Jt3yAT76enpD6ia2v0Gj399BBcraHxMrYwJA1RQNVDdt1ANcFtGQv35SKDaEfIjVItfeMlLXtWOFczJFiNPXxMTzJqYUMOA69o5HMChDLVrfT8vsoJFDL1RGPletpYJFk3CKGoHsAlSwAFysWEv4NPnApTspDJpL+CupB8cCWmkvkL+/fgeMhp3hXz8/W3kXFUuZMB1/gfovDVqL0BaOy6kZAVUcX7rbZyQY/nzPQA63XnjUhTwXD0seMkXvCqXZ0D0uzAnnH+dlWO91DkBUQWZVHOTl0nikdMpgv4vNMmwxRT5l+hdAVau0UZCffFrQbzgeB2DmvB+FHp7xk+qXzP7ld9XvCpLIlecSGXJXdzl2DH0AlYDrvkqqY4r7Th+lW1nkao5x8+9el6Ut+St6pZXZQEXT1UWjyxFQefO0DPGVMydKaauECfy00n8O6ovU7isOq++TnxXLue6ZNddZpPW/n+m+3OmU5wNDq8stZHG+h7Du76a475WfEzyUBZwuq+WBbTGrRqUNjV7AQs4vkH2gXhRCqXdd7M6gLRGRgGot3jdvIkdTZXRx/OcmRAUJKDyQUcBlzNoOpuN707QkfkJnd8RdFyPCTG3fRiG7ONiMgJdi6wuXYqRmdJudlXeuBrdfZpUk+TYdlam0a01+5nLros1E9TzebtULQp4HoZhOrm7Tst0cWo/wAFSNFtBavEX3JObEubHYsw47aeK0+DDy2UXy5vF3fJ8As7RKPEYbizBZ0Y0Pmdhfugcdz4hPP3zBDVLjQkaAvYmGu9qlrMOxungI85D2zhld5qkuRrny9pt0ZOeWia5ljGz36LfIGquYl8A5zcJY+Jtq9fLArSJSTqFArYBZVopE5TN/tjuZJAu4SQ2STPlmrsed6E3PaWoRgnfwmDoUa/WewHPuSVG6nzgl+9uUdZgPms1mz8bnz7XrIDBpIYmxYI+Gi9tAdbHNCVnx+O/ADsLSXAHAAA=","e2b77ed853cbb2b78a138406deb6f3695d13962a31407168bdd422a117ceb9e8":"H4sIAAAAAAAAA61VTW/jNhD9KwOip0LLiE6CNjx1gV30UrSHpECByDBocmxzQ5ECSVvrNfzfi6Ekf6QJuof1QZaox5l5bx5HB7ayDhOTB6bD1mc0/FvwyCT76enpDxCbxv8Gj399BJ8EbELKrUoZIwgQGxD3LYgebutEqD8fCdR4Qn4EMfuF17zmovGsYl61mHj+mplkzqaMBnpcNt5jDx5VbHwbdtMiq1jCuLMaE9+r1jHJks2YZOMBVlFJOEApNu4lfPpcgVad0jbvJdzV9IMjIa0yV8i/H99DJuuvkI+/v42cqiqF9Lgs/wBdcFbvJSjnhoWcnQSRprfBpRE5lD/dA6A3XbA+JwnP4mHGaz7jop6fASls45Rw+nVODfVS5yQkHVXWm5uyTBIPnE4RzH+hWcU15sS/pOArcGqJLhHqS1hK4gXH6xjUhPej0NszflT9mtmv/F5wUddErjqRKpL7tC2xU9xJWPS45IusO66N5/hVtZ1DquYcv/TqeVbfkrfELRd1BRdPoohHlqKgU2foGVOups5UY1eIE/npJP4d1VcoXFZdVl8nvqvnU12q6y6zKef+P9P9OdMpzgr7V5ZaKevCDuO7vprivlZ8SPJQV3C6F/MKWusXG1Qub/YSZnB8g+wD8aIU2vjvZnUA5axKEtCs8bp5IzuaKoOPpzkzIihIRB2iSRIuZ9B4NjehO0EH5id0eUfQYT1lxNL2vu+Lj6vRCHStirp0qQZm2vjJVWXjYnD3aVKNkmPbOZUHtzbsZ666LjVMUs+n7Uq3KOG57/vx5G47o/LFqf0AB8jJriWpxV9wT27KWB6rIeO4nyrOfYgvl12sb2Z38/MJOEejxEO4oYRQGNH4nIT5oXPch4zw9M8TNCyhDt5AxJ1NNviGlbS99SaGhNPUtl67rSFtrub5vPFrDCSoUVktVSr01xhWiIbrtKuA85uMKfO2Nct5BcamrLxGCeuIKi+0jdoVg6y3KiqfcVSbtBlzTW1P27izO0ohBg3fwmDcoVks9xKeS0+sMuXEz9/dop3FctgaNn03Pn1uWAW9zRsaFTP6ary0FbiQ8picHY//AmEn3uBxBwAA"}}
      grVpMiSnqDwc+GljNbjZmnaq9awUqacXc8WGIW1gaaaeAw+eop7xEa+JFbqozLPFLpRTyWDmTOsmD3vLi9R2DQ==
  - - SET
    - windrose:{shop}:server:fra/ns1:revoked
    - |-
      {"format":1,"life":1798946524675,"part":3,"body":{"made":[{"id":"17399c4c3869e7d4","sha256":"501c0c11c8b5a4e1955e8c5878070123bd40a9c831a9bf154ff0ec11c33c465f","createdAt":1798946578321},{"id":"d38a4430fa0b0810","sha256":"bc9c348f4ba9f4a612e54c52a183f27ac7c14e2cf3197ecb0b498b6c9c7e4bd7","createdAt":1798946578961}],"cleared":[]}}
      q0+XVyigOE9t+CM6P0bIN9SUBN1b787rz/MoEKgdNksFTKJvilBia2PgOsCYMLa1nVaEMFT1YbzTZF4DGodWAw==
  - - SET
    - windrose:{shop}:server:fra/ns1:rollouts
    - |-
      {"format":1,"life":1798946524675,"part":17,"body":{"ledger":[{"author":"root","reason":"back","kind":"rollback","plan":"Back to the revision of rollout dd39447c4a.\nPlan: no clients move between sites.\n~ note.shop.example. TXT 3600 \"third revision\" -> 3600 \"second revision\"\n~ file shop.zone changed","content":"e2b77ed853cbb2b78a138406deb6f3695d13962a31407168bdd422a117ceb9e8","id":"ffaf04fb21","first":"fra/ns1","at":1798946559729,"parent":"3dc776718a","knew":["3dc776718a","dd39447c4a","69562285de"],"forgot":0,"generation":4,"agreed":["fra/ns1","iad/ns2"],"doneAt":1798946560612},{"kind":"apply","author":"root","reason":"third","plan":"Plan: no clients move between sites.\n~ note.shop.example. TXT 3600 \"second revision\" -> 3600 \"third revision\"\n~ file shop.zone changed","origin":"vm:/tmp/windrose-release-57hBaO/next/windrose.yaml","content":"a79964be80b407bce2e822658a4e20bb7c9261d2deb0659bfec8041c78fea17a","id":"3dc776718a","first":"fra/ns1","at":1798946557236,"parent":"dd39447c4a","knew":["dd39447c4a","69562285de"],"forgot":0,"generation":3,"agreed":["fra/ns1","iad/ns2"],"doneAt":1798946558304},{"kind":"apply","author":"root","reason":"second","plan":"Plan: no clients move between sites.\n~ note.shop.example. TXT 3600 \"first revision\" -> 3600 \"second revision\"\n~ file shop.zone changed","origin":"vm:/tmp/windrose-release-57hBaO/next/windrose.yaml","content":"e2b77ed853cbb2b78a138406deb6f3695d13962a31407168bdd422a117ceb9e8","id":"dd39447c4a","first":"fra/ns1","at":1798946551100,"parent":"69562285de","knew":["69562285de"],"forgot":0,"generation":2,"agreed":["fra/ns1","iad/ns2"],"doneAt":1798946553045},{"kind":"apply","author":"root","reason":"first","plan":"Plan: 1 name removed (old.shop.example.); 67.6 % of the clients (by population) of near move; 100 % of the clients of near at fra move to another address there.\n- old.shop.example. is no longer steered (was near)\n~ moved.shop.example. is steered by web, was near\n+ new.shop.example. is steered by near\n~ near, then web A: 67.6 % of clients (by population) move\n~ near/fra A: 100 % of its clients move to another address\n~ near/iad A: 100 % of its clients move to another address\n~ near/sin A: 100 % of its clients move to another address\n~ note.shop.example. TXT 3600 \"own file\" -> 3600 \"first revision\"\n+ guarantees added\n~ file names.txt changed\n~ file shop.zone changed","origin":"vm:/tmp/windrose-release-57hBaO/next/windrose.yaml","content":"014eaa71a2e614f701a54d979dc6e1fd875cb8067a8ed1f0eeb198f764206367","id":"69562285de","first":"fra/ns1","at":1798946540986,"parent":null,"knew":[],"forgot":0,"generation":1,"agreed":["fra/ns1","iad/ns2"],"doneAt":1798946545242}],"serving":"e2b77ed853cbb2b78a138406deb6f3695d13962a31407168bdd422a117ceb9e8","waiting":[]}}
      +N6fmydlEb24Zn2GHQRuHlqpEtah8cw2sjIxrnIm4qBLUZkWX8ECj3hEbuK4T72aDadUoetKzz88/oyeEQc2Cg==
  - - SET
    - windrose:{shop}:server:fra/ns1:traffic
    - |-
      {"format":1,"life":1798946524675,"part":2,"body":{"at":1798946580768,"firstAt":1798946550584,"spans":{"hour":{"series":[[1798946520000,{"queries":[["",2]],"sites":[["fra",1]]}]],"since":1798946400000,"lists":{"queries":[["",2]],"services":[["cdn",1]],"zones":[["counted.example.",1],["shop.example.",1]],"types":[["A",2]],"rcodes":[["NOERROR",2]],"names":[["cdn.shop.example.",1],["ns1.counted.example.",1]],"countries":[["",2]],"resolversWithoutSubnet":[["127.0.0.1",2]]}},"day":{"series":[[1798946100000,{"queries":[["",2]],"sites":[["fra",1]]}]],"since":1798945200000,"lists":{"queries":[["",2]],"services":[["cdn",1]],"zones":[["counted.example.",1],["shop.example.",1]],"types":[["A",2]],"rcodes":[["NOERROR",2]],"names":[["cdn.shop.example.",1],["ns1.counted.example.",1]],"countries":[["",2]],"resolversWithoutSubnet":[["127.0.0.1",2]]}},"week":{"series":[[1798945200000,{"queries":[["",2]],"sites":[["fra",1]]}]],"since":1798934400000,"lists":{"queries":[["",2]],"services":[["cdn",1]],"zones":[["counted.example.",1],["shop.example.",1]],"types":[["A",2]],"rcodes":[["NOERROR",2]],"names":[["cdn.shop.example.",1],["ns1.counted.example.",1]],"countries":[["",2]],"resolversWithoutSubnet":[["127.0.0.1",2]]}}},"classes":[{"service":"cdn","map":"none","classes":[[0,0.99]]}]}}
      Ehp6aHKAhtTMowFD+L7qVlVJ1IuSv6lTO1UCAp0lHXszmY5uMGdqVqnWjd1IVXGMWNsv1Z0XxrC8mvJPFRk2Dw==
  - - SET
    - windrose:{shop}:server:iad/ns2
    - |-
      {"format":1,"life":1798946524687,"beat":69,"start":1798946524687.013,"parts":{"overrides":7,"challenges":2,"pushes":1,"checks":1,"page":1,"detail":1},"more":{"revoked":3,"resolved":1,"listsa":6,"listsb":5,"listsc":1,"listsd":1,"listse":1,"listsf":1,"receivers":1,"firing":2,"revisions":5,"rollouts":17,"readings":5,"incidents":1,"traffic":1},"body":{"cut":false,"words":{"e3b0c44298fc1c14":""},"version":"0.6.0","commit":"749c1a34f2aa","time":1798946580000,"revision":"361c89219a57","bareRevision":"662b06e992e9","digest":"10cb98ecd09e","digestAt":1798946575898,"sources":"123sch4,,,,,b8ef92,,,,,,,,,,","lived":54191,"queries":{"answered":0.039664868370606524,"lost":0},"load":{"fra":{"fixed":0,"own":0,"taken":0,"gone":0},"iad":{"fixed":0,"own":0,"taken":0,"gone":0},"sin":{"fixed":0,"own":0,"taken":0,"gone":0}},"uptime":59686,"steady":54191,"places":["fra","iad"]}}
      nIee2VeBOtOc+S/UlzHgrM9dXmL3qUIw0PwYac21lbyyzYd3TsUR6w1QQg68REj8eCzyWVdEbtdD925V+FOCDA==
  - - SET
    - windrose:{shop}:server:iad/ns2:challenges
    - |-
      {"format":1,"life":1798946524687,"part":2,"body":{"made":[{"id":"a0456e56fe513f19","name":"_acme-challenge.www.shop.example.","value":"updated","author":"update:acme","createdAt":1798946564076,"expiresAt":1798950164076}],"cleared":[],"ends":{"start":1798946524687.013,"at":{"a0456e56fe513f19":3639452}}}}
      yykdBh1DSKRItA0vCe2HA/u7kFZg2fD5ST2gxM5yOW95zfuj3lCR9rKrMK38dU6cvw39cCdN7sBjToXtDM77Ag==
  - - SET
    - windrose:{shop}:server:iad/ns2:checks
    - |-
      {"format":1,"life":1798946524687,"part":1,"body":{"list":"e3b0c44298fc1c14","targets":[]}}
      m9HWd2wXWJTCwY2HJozotuTUQ7F1hjk7yTF2nibP0PWCpyPYM8gESkHjH3by+AMyZftCbSxm5/M7IWap2vJYBQ==
  - - SET
    - windrose:{shop}:server:iad/ns2:detail
    - |-
      {"format":1,"life":1798946524687,"part":1,"body":{"e3b0c44298fc1c14":{"reasons":[],"latency":[],"loads":[]}}}
      Pg6Lme0JkNkdJHicVKWdSUVikQFgtCsxwjy3QT12cNDbCF4I1ePUdQBUW5t6/gV87FML71dhqp/QyGA4g+hGDw==
  - - SET
    - windrose:{shop}:server:iad/ns2:firing
    - |-
      {"format":1,"life":1798946524687,"part":2,"body":[{}]}
      PjkS25epJPc9xC0EdM445csZQXkPokZIzeQFV3xr4ibd+E/tV0Pdx4sY0X4T4aogrfgAr36bLjoHm+hSIjWPDg==
  - - SET
    - windrose:{shop}:server:iad/ns2:incidents
    - |-
      {"format":1,"life":1798946524687,"part":1,"body":{"has":"","horizon":0,"open":[],"offered":[]}}
      gf5bPFnQgdpYFLKn6bYqRbnbQeyG62HX9efNpzzUdkbLHZfffVJp2EZZvoPIPTgVDzkKIlGPQIXM7AwfjdsdCQ==
  - - SET
    - windrose:{shop}:server:iad/ns2:listsa
    - |-
      {"format":1,"life":1798946524687,"part":6,"body":[{"service":"web","site":"iad","source":"endpoint:198.51.100.28","endpoints":[{"address":"198.51.100.28"}],"since":[1798946562816],"at":1798946562816,"writtenAt":1798946562816,"server":"fra/ns1","author":"root","expiresAt":1798946572816,"isLeasedOnly":true,"hasLapsed":true},{"service":"web","site":"fra","source":"gone","endpoints":[],"at":1798946575633,"writtenAt":1798946575633,"server":"fra/ns1","author":"admin","forcedAt":1798946575633}]}
      TWRpLCn9ugJNUvPogbDAyUAL2vnWO6wFA4whIkEyOvjUFFEQ57bVm6Uy211gmNKU6wMIKdmtLrrIasuW40fsDg==
  - - SET
    - windrose:{shop}:server:iad/ns2:listsb
    - |-
      {"format":1,"life":1798946524687,"part":5,"body":[{"service":"web","site":"fra","source":"file:plain","endpoints":[{"address":"192.0.2.31","weight":4}],"since":[1798946532991],"isInitial":true,"at":1798946532991,"writtenAt":1798946532989,"server":"iad/ns2","author":"scratch/plain.txt of 2027-01-03T03:22:01.280Z","content":{"file":"scratch/plain.txt","at":1798946521280},"staleAt":1798946832989},{"service":"web","site":"iad","source":"srv:consul","endpoints":[{"address":"198.51.100.33","weight":5}],"since":[1798946533061],"standby":[{"address":"198.51.100.34","weight":5,"standby":true}],"isInitial":true,"at":1798946533061,"writtenAt":1798946533061,"server":"iad/ns2","author":"_web._tcp.cdn.example.","staleAt":1798946833061},{"service":"web","site":"fra","source":"file:sd","endpoints":[{"address":"192.0.2.32"}],"since":[1798946533108],"isInitial":true,"at":1798946533107,"writtenAt":1798946533107,"server":"iad/ns2","author":"scratch/targets.json job=web of 2027-01-03T03:22:01.280Z","content":{"file":"scratch/targets.json job=web","at":1798946521280},"staleAt":1798946833107},{"service":"web","site":"fra","source":"file:yaml","endpoints":[{"address":"192.0.2.34"}],"since":[1798946533254],"isInitial":true,"at":1798946533254,"writtenAt":1798946533254,"server":"iad/ns2","author":"scratch/targets.yaml of 2027-01-03T03:22:01.281Z","content":{"file":"scratch/targets.yaml","at":1798946521281},"staleAt":1798946833254},{"service":"web","site":"fra","source":"asg","endpoints":[{"address":"192.0.2.21"},{"address":"192.0.2.22","weight":7}],"since":[1798946560970,1798946560970],"at":1798946560970,"writtenAt":1798946560969,"server":"fra/ns1","author":"asg"},{"service":"web","site":"fra","source":"gone","endpoints":[{"address":"192.0.2.29"}],"since":[1798946561032],"at":1798946561032,"writtenAt":1798946561032,"server":"fra/ns1","author":"admin"},{"service":"web","site":"iad","source":"shrunk","endpoints":[{"address":"198.51.100.26","heldUntil":1798950161282}],"since":[1798946561197],"at":1798946561282,"writtenAt":1798946561282,"server":"fra/ns1","author":"admin"},{"service":"cart.apps.shop.example","site":"iad","source":"cluster","endpoints":[{"address":"198.51.100.23"}],"since":[1798946561364],"at":1798946561364,"writtenAt":1798946561363,"server":"fra/ns1","author":"admin","isWhole":true},{"service":"*","site":"iad","source":"cluster","endpoints":[],"at":1798946561364,"writtenAt":1798946561363,"server":"fra/ns1","author":"admin","staleAt":1824866561363},{"service":"web","site":"fra","source":"pods","endpoints":[{"address":"192.0.2.35"},{"address":"192.0.2.36","ready":false}],"since":[1798946561452,1798946561452],"at":1798946561452,"writtenAt":1798946561452,"server":"fra/ns1","author":"admin","isWhole":true},{"service":"*","site":"fra","source":"pods","endpoints":[],"at":1798946561452,"writtenAt":1798946561452,"server":"fra/ns1","author":"admin"},{"service":"web","site":"iad","source":"endpoint:198.51.100.24","endpoints":[{"address":"198.51.100.24","weight":2}],"since":[1798946563981],"at":1798946563981,"writtenAt":1798946563981,"server":"fra/ns1","author":"root","expiresAt":1824866563981,"isLeasedOnly":true},{"service":"web","site":"fra","source":"update:fra","endpoints":[{"address":"192.0.2.25","ttl":60,"names":["www.shop.example"]}],"since":[1798946564048],"at":1798946564048,"writtenAt":1798946564048,"server":"fra/ns1","author":"update:fra","forcedAt":1798946563262,"edits":{"at":{"192.0.2.25":1798946564048,"192.0.2.28":1798946563262},"others":[0,0]}}]}
      SOvZX25W5fYFUI33Hxhpm9xPU1r5XmVb/CMa26ITrbiWY9TWJ5MVem6Dvm1EUmEwHDjrhyeoBClqFUJj95tQCw==
  - - SET
    - windrose:{shop}:server:iad/ns2:listsc
    - |-
      {"format":1,"life":1798946524687,"part":1,"body":[]}
      vUB1f5bTfeHqfc0Ishr6HRT2VUysBPfQyiFYcz7ZKC5JRCu9JuAZ5P9g6AZN698KEOVg/lk6XdiS1VDdbGPdAA==
  - - SET
    - windrose:{shop}:server:iad/ns2:listsd
    - |-
      {"format":1,"life":1798946524687,"part":1,"body":[]}
      LB6q1Pp3zgVEY9X3/WudwJ6X5bL124UKy4+DSACBvVHk+W9Sa+pn8SFSNGhwRw6OQHs52o3LLBesKdfNozYFBQ==
  - - SET
    - windrose:{shop}:server:iad/ns2:listse
    - |-
      {"format":1,"life":1798946524687,"part":1,"body":[]}
      w1r4sS381ZrsW8vMG614brBfY0iK8FjeJ5m0z4p+w9wQIxs41Y0yTCHibj0QDXY9SAl3sQH1e7tk6M/n5FPwAw==
  - - SET
    - windrose:{shop}:server:iad/ns2:listsf
    - |-
      {"format":1,"life":1798946524687,"part":1,"body":[]}
      5+eXu1GOtqoH3EYr1GXBUCCKTWvLEjL2AMggH4EZJKhyn3DN3TkG02LDxcpb8y5Rp+aOsoJffvQbwa5rPwamAw==
  - - SET
    - windrose:{shop}:server:iad/ns2:overrides
    - |-
      {"format":1,"life":1798946524687,"part":7,"body":{"made":[{"id":"db1906d8e2","target":{"kind":"site","site":"sin"},"action":"drain","drill":true,"reason":"cleared","author":"admin","createdAt":1798946574679,"expiresAt":1798950174679},{"id":"fd52edc9ad","target":{"kind":"site","site":"sin"},"action":"drain","drill":true,"reason":"running","author":"admin","createdAt":1798946575863,"expiresAt":1799032975863},{"id":"alert-1ba389a2b35f-mjuohs00-1016364021670","target":{"kind":"endpoint","service":"web","site":"sin","endpoint":"203.0.113.10"},"action":"drain","alerts":{"version":1,"replaces":[],"firing":[{"key":"1ba389a2b35f","start":1767225600000,"joined":1,"until":1799551377518,"name":"Disk"}],"resolved":[]},"reason":"alert Disk: disk full","author":"pager","createdAt":1798946577518,"expiresAt":1799551377518},{"id":"alert-91367d4550b6-mjuohs00-266720677997","target":{"kind":"pool","service":"near","site":"sin"},"action":"drain","alerts":{"version":1,"replaces":[],"firing":[{"key":"91367d4550b6","start":1767225600000,"joined":1,"until":1799551377518,"name":"Errors"},{"key":"de84b42eea2b","start":1767225600000,"joined":1,"until":1799551377518,"name":"Slow"}],"resolved":[]},"reason":"alert Errors (and 1 more)","author":"pager","createdAt":1798946577518,"expiresAt":1799551377518}],"cleared":[{"id":"db1906d8e2","by":"root","at":1798946575520}],"partial":[{"id":"2df9c78380","target":{"kind":"pool","service":"near","site":"fra"},"action":"drain","percent":25,"reason":"quarter","author":"alice","createdAt":1798946576545},{"id":"c364e456d6","target":{"kind":"site","site":"iad"},"action":"drain","percent":10,"reason":"tenth","author":"alice","createdAt":1798946577360,"startsAt":7195046400000,"expiresAt":7195060800000}],"ends":{"start":1798946524687.013,"at":{"fd52edc9ad":86451392,"alert-1ba389a2b35f-mjuohs00-1016364021670":604852931,"alert-91367d4550b6-mjuohs00-266720677997":604852931}}}}
      g4Di/lDyEsEN91I0cnP3GPVBCZ2/qfNleSvBjlozCjJRgdp8wLy0DoQOt1YD3FBCiirjY+ZHA/huFJTCKMpjAQ==
  - - SET
    - windrose:{shop}:server:iad/ns2:page
    - |-
      {"format":1,"life":1798946524687,"part":1,"body":{"url":null,"addresses":["127.0.0.1"]}}
      4vNMSPMJJs/3AsIFEogftlYi39VuSZUuaDEW0AVMycab7kIfTe5dTPelIsXRx+GciyJvksFU0TxkC+fhUHDdCw==
  - - SET
    - windrose:{shop}:server:iad/ns2:pushes
    - |-
      {"format":1,"life":1798946524687,"part":1,"body":{"lived":5,"last":{}}}
      1QdRMGXdG+xSlrqN1H6W0rLokF6S4BKAq+edX/g7xMSTHVsftfjP9/JVGJMOE5rTadCH9gY118H8XOMd8fuFBw==
  - - SET
    - windrose:{shop}:server:iad/ns2:readings
    - |-
      {"format":1,"life":1798946524687,"part":5,"body":{"web/iad/srv:consul":{"digest":"rCQx1bLMa8rGl_4B","whole":{"digest":"-kslH5259WgzwV9e"}},"web/fra/file:plain":{"digest":"1idxrln7mvmZxx3q"},"web/fra/file:sd":{"digest":"qMSw62wC04yGVve1"},"web/fra/file:yaml":{"digest":"kmiUb_7SvRFfqf-p"}}}
      XihVlCmuWKVgu9BLQpuqXtYYT0iffgvwLkvZQNld9BWMCm3la5LlzCvg5QPVE1lRyHxt24xns9ogKoHV7P+yDQ==
  - - SET
    - windrose:{shop}:server:iad/ns2:receivers
    - |-
      {"format":1,"life":1798946524687,"part":1,"body":{"outlines":[]}}
      br2gfkquBJdkPi5YDmD88TBnOyRRsMl14msakRUi83MiUc46s/5IVCI+MSghDitwkhW+n2yecv80IwsLC7QnDQ==
  - - SET
    - windrose:{shop}:server:iad/ns2:resolved
    - |-
      {"format":1,"life":1798946524687,"part":1,"body":{"made":[],"cleared":[]}}
      D41Vhvm1L7NmUaX7tBXayCfQNeLlu/3Thm6hSkvM8kqquu2JwamD2enmLFhs06LAh5odNq63lJW+rdXv/Wk6Dw==
  - - SET
    - windrose:{shop}:server:iad/ns2:revisions
    - |-
      {"format":1,"life":1798946524687,"part":5,"body":{"a79964be80b407bce2e822658a4e20bb7c9261d2deb0659bfec8041c78fea17a":"H4sIAAAAAAAAA61VTW/jNhD9KwOip0LLSE6CNjx1gV30UrSHpECByDBocmxxQ5ECSUvrNfzfi6Ekf6QJuof1QZaox5l5bx5HB7YxFiMTB6b8ziXU/Jt3yAT76enpD6ia2v0Gj399BBcraHxMrYwJA1RQNVDdt1ANcFtGQv35SKDaEfIjVItfeMlLXtWOFczJFiNPXxMTzJqYUMOA69o5HMChDLVrfT8vsoJFDL1RGPletpYJFk3CKGoHsAlSwAFysWEv4NPnApTspDJpL+CupB8cCWmkvkL+/fgeMhp3hXz8/W3kXFUuZMB1/gfovDVqL0BaOy6kZAVUcX7rbZyQY/nzPQA63XnjUhTwXD0seMkXvCqXZ0D0uzAnnH+dlWO91DkBUQWZVHOTl0nikdMpgv4vNMmwxRT5l+hdAVau0UZCffFrQbzgeB2DmvB+FHp7xk+qXzP7ld9XvCpLIlecSGXJXdzl2DH0AlYDrvkqqY4r7Th+lW1nkao5x8+9el6Ut+St6pZXZQEXT1UWjyxFQefO0DPGVMydKaauECfy00n8O6ovU7isOq++TnxXLue6ZNddZpPW/n+m+3OmU5wNDq8stZHG+h7Du76a475WfEzyUBZwuq+WBbTGrRqUNjV7AQs4vkH2gXhRCqXdd7M6gLRGRgGot3jdvIkdTZXRx/OcmRAUJKDyQUcBlzNoOpuN707QkfkJnd8RdFyPCTG3fRiG7ONiMgJdi6wuXYqRmdJudlXeuBrdfZpUk+TYdlam0a01+5nLros1E9TzebtULQp4HoZhOrm7Tst0cWo/wAFSNFtBavEX3JObEubHYsw47aeK0+DDy2UXy5vF3fJ8As7RKPEYbizBZ0Y0Pmdhfugcdz4hPP3zBDVLjQkaAvYmGu9qlrMOxungI85D2zhld5qkuRrny9pt0ZOeWia5ljGz36LfIGquYl8A5zcJY+Jtq9fLArSJSTqFArYBZVopE5TN/tjuZJAu4SQ2STPlmrsed6E3PaWoRgnfwmDoUa/WewHPuSVG6nzgl+9uUdZgPms1mz8bnz7XrIDBpIYmxYI+Gi9tAdbHNCVnx+O/ADsLSXAHAAA=","e2b77ed853cbb2b78a138406deb6f3695d13962a31407168bdd422a117ceb9e8":"H4sIAAAAAAAAA61VTW/jNhD9KwOip0LLiE6CNjx1gV30UrSHpECByDBocmxzQ5ECSVvrNfzfi6Ekf6QJuof1QZaox5l5bx5HB7ayDhOTB6bD1mc0/FvwyCT76enpDxCbxv8Gj399BJ8EbELKrUoZIwgQGxD3LYgebutEqD8fCdR4Qn4EMfuF17zmovGsYl61mHj+mplkzqaMBnpcNt5jDx5VbHwbdtMiq1jCuLMaE9+r1jHJks2YZOMBVlFJOEApNu4lfPpcgVad0jbvJdzV9IMjIa0yV8i/H99DJuuvkI+/v42cqiqF9Lgs/wBdcFbvJSjnhoWcnQSRprfBpRE5lD/dA6A3XbA+JwnP4mHGaz7jop6fASls45Rw+nVODfVS5yQkHVXWm5uyTBIPnE4RzH+hWcU15sS/pOArcGqJLhHqS1hK4gXH6xjUhPej0NszflT9mtmv/F5wUddErjqRKpL7tC2xU9xJWPS45IusO66N5/hVtZ1DquYcv/TqeVbfkrfELRd1BRdPoohHlqKgU2foGVOups5UY1eIE/npJP4d1VcoXFZdVl8nvqvnU12q6y6zKef+P9P9OdMpzgr7V5ZaKevCDuO7vprivlZ8SPJQV3C6F/MKWusXG1Qub/YSZnB8g+wD8aIU2vjvZnUA5axKEtCs8bp5IzuaKoOPpzkzIihIRB2iSRIuZ9B4NjehO0EH5id0eUfQYT1lxNL2vu+Lj6vRCHStirp0qQZm2vjJVWXjYnD3aVKNkmPbOZUHtzbsZ666LjVMUs+n7Uq3KOG57/vx5G47o/LFqf0AB8jJriWpxV9wT27KWB6rIeO4nyrOfYgvl12sb2Z38/MJOEejxEO4oYRQGNH4nIT5oXPch4zw9M8TNCyhDt5AxJ1NNviGlbS99SaGhNPUtl67rSFtrub5vPFrDCSoUVktVSr01xhWiIbrtKuA85uMKfO2Nct5BcamrLxGCeuIKi+0jdoVg6y3KiqfcVSbtBlzTW1P27izO0ohBg3fwmDcoVks9xKeS0+sMuXEz9/dop3FctgaNn03Pn1uWAW9zRsaFTP6ary0FbiQ8picHY//AmEn3uBxBwAA"}}
      3uldAnOj1ULiWoF/nRz8/q93od/7Ff4X+50rJ+7dla59/5tppmHmRhrTJ0Azw3xp76b+QsFpGtjMwIeoX7kuDw==
  - - SET
    - windrose:{shop}:server:iad/ns2:revoked
    - |-
      {"format":1,"life":1798946524687,"part":3,"body":{"made":[{"id":"17399c4c3869e7d4","sha256":"501c0c11c8b5a4e1955e8c5878070123bd40a9c831a9bf154ff0ec11c33c465f","createdAt":1798946578321},{"id":"d38a4430fa0b0810","sha256":"bc9c348f4ba9f4a612e54c52a183f27ac7c14e2cf3197ecb0b498b6c9c7e4bd7","createdAt":1798946578961}],"cleared":[]}}
      ld8nBR2GQNScsrdlnNjwXRlf+S/aM7bA+E5REuGLwMFRSb/y+vDs30pg621wCCjLKXgYgE7aEnwApRexizpzDg==
  - - SET
    - windrose:{shop}:server:iad/ns2:rollouts
    - |-
      {"format":1,"life":1798946524687,"part":17,"body":{"ledger":[{"author":"root","reason":"back","kind":"rollback","plan":"Back to the revision of rollout dd39447c4a.\nPlan: no clients move between sites.\n~ note.shop.example. TXT 3600 \"third revision\" -> 3600 \"second revision\"\n~ file shop.zone changed","content":"e2b77ed853cbb2b78a138406deb6f3695d13962a31407168bdd422a117ceb9e8","id":"ffaf04fb21","first":"fra/ns1","at":1798946559729,"parent":"3dc776718a","knew":["3dc776718a","dd39447c4a","69562285de"],"forgot":0,"generation":4,"agreed":["fra/ns1","iad/ns2"],"doneAt":1798946560612},{"kind":"apply","author":"root","reason":"third","plan":"Plan: no clients move between sites.\n~ note.shop.example. TXT 3600 \"second revision\" -> 3600 \"third revision\"\n~ file shop.zone changed","origin":"vm:/tmp/windrose-release-57hBaO/next/windrose.yaml","content":"a79964be80b407bce2e822658a4e20bb7c9261d2deb0659bfec8041c78fea17a","id":"3dc776718a","first":"fra/ns1","at":1798946557236,"parent":"dd39447c4a","knew":["dd39447c4a","69562285de"],"forgot":0,"generation":3,"agreed":["fra/ns1","iad/ns2"],"doneAt":1798946558304},{"kind":"apply","author":"root","reason":"second","plan":"Plan: no clients move between sites.\n~ note.shop.example. TXT 3600 \"first revision\" -> 3600 \"second revision\"\n~ file shop.zone changed","origin":"vm:/tmp/windrose-release-57hBaO/next/windrose.yaml","content":"e2b77ed853cbb2b78a138406deb6f3695d13962a31407168bdd422a117ceb9e8","id":"dd39447c4a","first":"fra/ns1","at":1798946551100,"parent":"69562285de","knew":["69562285de"],"forgot":0,"generation":2,"agreed":["fra/ns1","iad/ns2"],"doneAt":1798946553045},{"kind":"apply","author":"root","reason":"first","plan":"Plan: 1 name removed (old.shop.example.); 67.6 % of the clients (by population) of near move; 100 % of the clients of near at fra move to another address there.\n- old.shop.example. is no longer steered (was near)\n~ moved.shop.example. is steered by web, was near\n+ new.shop.example. is steered by near\n~ near, then web A: 67.6 % of clients (by population) move\n~ near/fra A: 100 % of its clients move to another address\n~ near/iad A: 100 % of its clients move to another address\n~ near/sin A: 100 % of its clients move to another address\n~ note.shop.example. TXT 3600 \"own file\" -> 3600 \"first revision\"\n+ guarantees added\n~ file names.txt changed\n~ file shop.zone changed","origin":"vm:/tmp/windrose-release-57hBaO/next/windrose.yaml","content":"014eaa71a2e614f701a54d979dc6e1fd875cb8067a8ed1f0eeb198f764206367","id":"69562285de","first":"fra/ns1","at":1798946540986,"parent":null,"knew":[],"forgot":0,"generation":1,"agreed":["fra/ns1","iad/ns2"],"doneAt":1798946545242}],"serving":"e2b77ed853cbb2b78a138406deb6f3695d13962a31407168bdd422a117ceb9e8","waiting":[]}}
      M/h/KLE789B8eJULpSJYWT4+Km5Ih6JTQXMjOtMTS0RzvZQ4n/H/9xRvMwyW8l4tn/OxpCM1xTxuatM6XE3DBQ==
  - - SET
    - windrose:{shop}:server:iad/ns2:traffic
    - |-
      {"format":1,"life":1798946524687,"part":1,"body":{"at":1798946580895,"firstAt":1798946565593,"spans":{"hour":{"series":[[1798946520000,{"queries":[["",2]]}]],"since":1798946400000,"lists":{"queries":[["",2]],"zones":[["counted.example.",2]],"types":[["A",1],["TXT",1]],"rcodes":[["NOERROR",2]],"names":[["ns1.counted.example.",2]],"countries":[["",2]],"resolversWithoutSubnet":[["127.0.0.1",2]]}},"day":{"series":[[1798946100000,{"queries":[["",2]]}]],"since":1798945200000,"lists":{"queries":[["",2]],"zones":[["counted.example.",2]],"types":[["A",1],["TXT",1]],"rcodes":[["NOERROR",2]],"names":[["ns1.counted.example.",2]],"countries":[["",2]],"resolversWithoutSubnet":[["127.0.0.1",2]]}},"week":{"series":[[1798945200000,{"queries":[["",2]]}]],"since":1798934400000,"lists":{"queries":[["",2]],"zones":[["counted.example.",2]],"types":[["A",1],["TXT",1]],"rcodes":[["NOERROR",2]],"names":[["ns1.counted.example.",2]],"countries":[["",2]],"resolversWithoutSubnet":[["127.0.0.1",2]]}}},"classes":[]}}
      Tme6Ez5q3gyYhQLQ5vwu/WZQs6Sb05vHU9yStSNYiojKJ2rtnhnPEPd9OlEQpuetA2hdrp9uarYdSkjJs2I1Dw==
  - - SET
    - windrose:{watch}:server:fra/ns1
    - |-
      {"format":1,"life":1798946611521,"beat":97,"start":1798946611521.469,"parts":{"overrides":6,"challenges":1,"pushes":6,"checks":2,"page":1,"detail":7,"told":2},"more":{"revoked":1,"resolved":1,"listsa":8,"listsb":4,"listsc":1,"listsd":1,"listse":1,"listsf":1,"receivers":1,"firing":4,"revisions":2,"rollouts":7,"readings":1,"wantsa":3,"wantsb":1,"wantsc":1,"wantsd":1,"wantse":1,"wantsf":1,"votesa":5,"votesb":1,"votesc":1,"votesd":1,"votese":1,"votesf":1,"incidents":5},"body":{"cut":false,"words":{"8671037c27659eb8":"BdE="},"counted":{"failed":[],"passed":[]},"version":"0.6.0","commit":"749c1a34f2aa","time":1798946690000,"revision":"118de209533d","bareRevision":"7f76de697a8f","digest":"3095fa77ef0c","digestAt":1798946647197,"sources":"14st9k,,,,,1lnyxkf,1cbrvwp,xua2ml,,i4sezv,,,,,,","lived":72449,"queries":{"answered":0,"lost":0},"load":{},"uptime":75183,"steady":72449,"places":["fra"]}}
      2rviU5EkbzuRPrXhS0saVjHQsrDk72fLuTAxjP6kEBbW2EE+wjk7Zrya5a3ADRh4PrgEwoiEWcwyfNDg+dFgDA==
  - - SET
    - windrose:{watch}:server:fra/ns1:challenges
    - |-
      {"format":1,"life":1798946611521,"part":1,"body":{"made":[],"cleared":[]}}
      ZxKbcoywrC/XQDOfxg/+DozH29E8FEBnBHbl/vcWxHF3ZDg+XTEV0bMBPgcs5DimfM2DBdpiNRsln33CdcEZAA==
  - - SET
    - windrose:{watch}:server:fra/ns1:checks
    - |-
      {"format":1,"life":1798946611521,"part":2,"body":{"list":"8671037c27659eb8","targets":[{"site":"fra","id":"240a17de79f3e867c3248875a50f014e","address":"192.0.2.40","family":"ipv4","check":{"type":"command","name":"script","intervalMs":2000,"timeoutMs":1900,"rise":1,"fall":3,"jitter":0.1,"vantages":"all","argv":["probe"],"env":[]}},{"site":"iad","owner":"pay","id":"319bcebe60a6660a63a45a8a9498d614","address":"198.51.100.30","family":"ipv4","check":{"type":"command","name":"script","intervalMs":2000,"timeoutMs":1900,"rise":1,"fall":3,"jitter":0.1,"vantages":"all","argv":["probe"],"env":[]}},{"site":"fra","id":"34ba3bd678f7285c843a054e670d96c3","address":"192.0.2.70","family":"ipv4","check":{"type":"push","name":"heartbeat","intervalMs":0,"timeoutMs":0,"rise":1,"fall":1,"jitter":0,"ttlMs":86400000}},{"site":"sin","id":"3e3eb96ff777e3567907a83c84323c30","address":"203.0.113.60","family":"ipv4","check":{"type":"push","name":"heartbeat","intervalMs":0,"timeoutMs":0,"rise":1,"fall":1,"jitter":0,"ttlMs":86400000}},{"site":"fra","owner":"pay","id":"651f4c43195d3782dfad0be0f4faebf3","address":"192.0.2.30","family":"ipv4","check":{"type":"command","name":"script","intervalMs":2000,"timeoutMs":1900,"rise":1,"fall":3,"jitter":0.1,"vantages":"all","argv":["probe"],"env":[]}},{"site":"iad","id":"863cbb4eb227bf57f36eb617eaf9f689","address":"198.51.100.60","family":"ipv4","check":{"type":"push","name":"heartbeat","intervalMs":0,"timeoutMs":0,"rise":1,"fall":1,"jitter":0,"ttlMs":86400000}},{"site":"iad","id":"939651faef918fa461f9934d91ca6477","address":"198.51.100.50","family":"ipv4","check":{"type":"command","name":"share","intervalMs":2000,"timeoutMs":1900,"rise":5,"fall":10,"jitter":0.1,"whenUnreliable":"avoid","argv":["probe","share"],"env":[]}},{"site":"fra","id":"f8f86a404cbb91afe186ca57fda12484","address":"192.0.2.50","family":"ipv4","check":{"type":"command","name":"share","intervalMs":2000,"timeoutMs":1900,"rise":5,"fall":10,"jitter":0.1,"whenUnreliable":"avoid","argv":["probe","share"],"env":[]}}]}}
      IWItVKn/YLPaBR6opbJI9qNMp4Zk4RlCti8LKV1iMzwdgno5nGYxo9YIPCFv39Fs4I0g8uF362AEW+ALyyI9Cg==
  - - SET
    - windrose:{watch}:server:fra/ns1:detail
    - |-
      {"format":1,"life":1798946611521,"part":7,"body":{"8671037c27659eb8":{"reasons":[["exit code 0",1,[0,1,4,6],false],["exit code 0",1,[7],false,false,false,51]],"latency":[16,15,0,0,13,0,14,29],"loads":[]}}}
      HyDREs5m8J/CxygrmNU0JKuJu6eUO3Wf4YQUH+XQpahbKj5GOyNqUdcdzi8S2fwWgsCH3EtpGLYCODCEOto+Bw==
  - - SET
    - windrose:{watch}:server:fra/ns1:firing
    - |-
      {"format":1,"life":1798946611521,"part":4,"body":["299be5aa/answers_failing:","f3c0b84e/sin",{}]}
      dqgj8d1MHj+zvcnp6aH9XdFna3tFzAHKvqR7ehqTV8yW9016ULq9uKI+qFx2YFTNrTgUpJNoV+HgS8A474GcBA==
  - - SET
    - windrose:{watch}:server:fra/ns1:incidents
    - |-
      {"format":1,"life":1798946611521,"part":5,"body":{"has":"f7BEn9flC6Thwyvo","horizon":0,"open":["sin-20270103T032407Z","fra-20270103T032406Z"],"offered":[]}}
      52Qc6y+DWhSJgBC5GOW2Dg/uVn1bRsueVgBsRk9bL20i8B5afAA3FKp9XO4J1BbeZ/RXANm7b9no8EgJWjxYAQ==
  - - SET
    - windrose:{watch}:server:fra/ns1:listsa
    - |-
      {"format":1,"life":1798946611521,"part":8,"body":[{"service":"tax","site":"iad","source":"asg","endpoints":[{"address":"198.51.100.99"}],"since":[1798946647246],"at":1798946647246,"writtenAt":1798946647246,"server":"fra/ns1","author":"sre","forcedAt":1798946647246}]}
      afkyEOC+x2+1Q/ziUH8/nhVRlVxsCdwLTJW2B1kBDlQ3xC4qENeK5Z+y76AKkl91XK60VNCSNjALnH5iZOnRDw==
  - - SET
    - windrose:{watch}:server:fra/ns1:listsb
    - |-
      {"format":1,"life":1798946611521,"part":4,"body":[{"service":"tax","site":"iad","source":"asg","endpoints":[{"address":"198.51.100.40"}],"since":[1798946616010],"at":1798946616010,"writtenAt":1798946616001,"server":"fra/ns1","author":"sre","forcedAt":1798946616010},{"service":"pay","site":"iad","source":"cluster","endpoints":[{"address":"198.51.100.31"}],"since":[1798946621613],"at":1798946621613,"writtenAt":1798946621612,"server":"fra/ns1","author":"pay-ci (team pay)","isWhole":true},{"service":"*:pay","site":"iad","source":"cluster","endpoints":[],"at":1798946621613,"writtenAt":1798946621612,"server":"fra/ns1","author":"pay-ci (team pay)","staleAt":1798946622612},{"service":"news","site":"iad","source":"cluster","endpoints":[{"address":"198.51.100.81"}],"since":[1798946621733],"at":1798946621733,"writtenAt":1798946621733,"server":"fra/ns1","author":"sre","isWhole":true},{"service":"*","site":"iad","source":"cluster","endpoints":[],"at":1798946621733,"writtenAt":1798946621733,"server":"fra/ns1","author":"sre","staleAt":1824866621733},{"service":"mail","site":"fra","source":"update:fra","endpoints":[{"address":"192.0.2.62","ttl":60,"names":["mail.watch.example"]}],"since":[1798946621909],"at":1798946621909,"writtenAt":1798946621908,"server":"fra/ns1","author":"update:fra","edits":{"at":{"192.0.2.61":1798946621909,"192.0.2.62":1798946621909},"others":[0,0],"replaced":["192.0.2.61"]}},{"service":"app","site":"fra","source":"endpoint:192.0.2.71","endpoints":[{"address":"192.0.2.71"}],"since":[1798946623414],"at":1798946623414,"writtenAt":1798946623414,"server":"fra/ns1","author":"root"}]}
      uZi4dIq7sUh2tEaonEMVuOn9lwbEmST0YhIbj7vmkW6poMe1UHJn6L2vnuzUMv31pnY9hr2BMPdjOzhA9+lAAw==
  - - SET
    - windrose:{watch}:server:fra/ns1:listsc
    - |-
      {"format":1,"life":1798946611521,"part":1,"body":[]}
      4dN1gMJV5Q3jE7T0B3MVrRraOM7uufOHHDCcrr42epeHFeRK0911PZ5xR9F1zbRQhLR3XjVQHaVOaHcyHDCdBA==
  - - SET
    - windrose:{watch}:server:fra/ns1:listsd
    - |-
      {"format":1,"life":1798946611521,"part":1,"body":[]}
      KqcH9mWYKWfxDj2dsO8nmQAqFoIsiE3MT6jBe7kDNhynatfL0Pa0C4lRqcKtK89DF3Up/qhQvA5Syh34xIDlCA==
  - - SET
    - windrose:{watch}:server:fra/ns1:listse
    - |-
      {"format":1,"life":1798946611521,"part":1,"body":[]}
      JioHQpqcXOQzMdGX3RrRwNeHG41j10D0Lz0sflDyBuhLI8/W0KJ+w+WD4R1gJ+cRlnMJZNCruBuFMgr8gewgBA==
  - - SET
    - windrose:{watch}:server:fra/ns1:listsf
    - |-
      {"format":1,"life":1798946611521,"part":1,"body":[]}
      VNm97AvTV+sO2PDJdFUrNKvytIamj1SBsXPGePkl7DqJr8tdW7ElcXhk5kMXYwm0IStasXMbsSwixnQifuCjAg==
  - - SET
    - windrose:{watch}:server:fra/ns1:overrides
    - |-
      {"format":1,"life":1798946611521,"part":6,"body":{"made":[{"id":"7528ff841c","target":{"kind":"team","team":"pay","site":"fra"},"action":"drain","reason":"all pools","author":"pay-ci (team pay)","createdAt":1798946621974},{"id":"277694edfc","target":{"kind":"pool","service":"wiki","site":"fra"},"action":"down","outage":["wiki"],"reason":"move","author":"root","createdAt":1798946622800,"expiresAt":1801538622800},{"id":"277694edfd","target":{"kind":"pool","service":"app","site":"fra"},"action":"drain","reason":"release","author":"sre","createdAt":1798946623475,"expiresAt":1799033023475,"deploy":{"sick":["app/fra/192.0.2.71"]}},{"id":"7528ff841d","target":{"kind":"pool","service":"excused","site":"fra"},"action":"drain","reason":"repair","author":"root","createdAt":1798946624083},{"id":"277694edfe","target":{"kind":"pool","service":"tax","site":"iad"},"action":"up","reason":"forgotten","author":"root","createdAt":1798946647137,"expiresAt":1801538647137}],"cleared":[],"ends":{"start":1798946611521.469,"at":{"277694edfc":2592011279,"277694edfd":86411954,"277694edfe":2592035616}}}}
      rahMnxPnJYJMJkGuvFJZwWEmGjomY4hHKPDAQTiBsUqzknp7CcEa+Tj+ebbWiftRhx2EieaCZ3JM08GPnKbsDg==
  - - SET
    - windrose:{watch}:server:fra/ns1:page
    - |-
      {"format":1,"life":1798946611521,"part":1,"body":{"url":null,"addresses":["127.0.0.1"]}}
      Z5ayyLbs9VuiXQFZCCTBjt5WC+ek1k7gfoB5Uc4EZp9F17sDMOgreBG3ICYdKHw5VWYNKNpLehJOKyE02rtQCw==
  - - SET
    - windrose:{watch}:server:fra/ns1:pushes
    - |-
      {"format":1,"life":1798946611521,"part":6,"body":{"lived":32942,"last":{"34ba3bd678f7285c843a054e670d96c3":["ok","",31645,1798946615551,"fra/ns1"],"3e3eb96ff777e3567907a83c84323c30":["critical","flood",0,1798946647196,"fra/ns1"],"863cbb4eb227bf57f36eb617eaf9f689":["ok","",31690,1798946615506,"fra/ns1"],"3bfc253857ee758da882f9a8b4ad7e02":["ok","",25336,1798946621860,"fra/ns1"]}}}
      N56I52ghIKjDPE7gstX+gCDcBYdbnDvTqxRAH4CYZ2sPtBImGJU76G0FQV13LxZohzjAXw1eq/gHDcq50RUSAw==
  - - SET
    - windrose:{watch}:server:fra/ns1:readings
    - |-
      {"format":1,"life":1798946611521,"part":1,"body":{}}
      cmqTF0OB0kNz6irO5t+tiuK+MHqAKZHQdXPqB5zT+3M+sISSFkR8uG45kpqzR9VYu7Vl2BbbERU9HxLzPRVyDA==
  - - SET
    - windrose:{watch}:server:fra/ns1:receivers
    - |-
      {"format":1,"life":1798946611521,"part":1,"body":{"outlines":[{"id":"27b4fe4abc657b2e","text":"command receiver for tax"},{"id":"e1ad87a34e6af798","text":"command receiver for blog"}]}}
      MG8Ig5AW9fS3mUASZw9NmKUP1pOrbLvGMGx0YrRYBB5bq/HBzG5WjXg4TzG3+5zuVknfnjOxKJYCt7GlpefXAA==
  - - SET
    - windrose:{watch}:server:fra/ns1:resolved
    - |-
      {"format":1,"life":1798946611521,"part":1,"body":{"made":[],"cleared":[]}}
      cdy1MP9zAw0/WS+ctDa2GaQVluSxUC6OaZJZmDfKx8YnjZyEYfWa4yLrD8DbuUdQ2JTRF8MBEa74g9hSo2lKDQ==
  - - SET
    - windrose:{watch}:server:fra/ns1:revisions
    - |-
      {"format":1,"life":1798946611521,"part":2,"body":{"5528f49de8f88b5283e9145a4639b12c2944ff2394f7127420e007ee424c7f3e":"H4sIAAAAAAAAA71Vy27bMBD8lYXQI8FIdpwmPLVAi16K9uD0ZAvFWlpbhClSIGk7qqF/L6iHH62NGA3QCynxMcOdWS730VIqcpHYRzv0WcF/GU2RiN49P3+FpJjrDzD9/hG0SzgpR7uCLHF6wbJSxKEwzpfoPFlIICkgmZSQ7GAcu7Dx2/TKvrmOWLSTOrfGEa+xVJGIVmQE7CFHjwt05ATMOL/z5Dwvy3yRQjPXTvowsYelxdBlZqO9rQV8+gwNA4n52eiPaRh1Up+NTr9AE8CygrK1E3MNUBBavyD0YaGvKxJQbVzBwHslIMnDcgCXWVmdLMlMWaLO2fAhYFZZs6CUgdSe7BaVgJFj4GVJZuMFJE9xXDoGS1RKwJiBlY4EJAy2qD2uQnCoVE9XoKXX2Vi38FbSJGawK0j/3GhLSuJCkQDcGtkG6chuZUadKh5fAn1llMxqAUuUymzJDqo4Br2EMOukSRlUxqjWodaLWco6q2bJ04jHfMTv47RTv41vXd9M0Md4wD+HncRpb/8seXrkk4QncRxGBzJ6yTaO8v9Ft1BmdSvXIflO+dqknY3iMY95koz5w0XGhyOjzBW9ifESOLt0joGxRKlOGVGpm8k6OQ9QWFVvOvu5O+9f00rTzr3CdwX68SL04xF6J9fyuijXUCf9/lB8u7vXFeO+YLYjAJYyY3Mn4FipuwnniWxbKcKN9fjChsvVduyY/f0H6xM0tKxPndCy3tTQss4VrCrWCxZa1kcY2i5igE2VY1uXZ3vwTq5ECI+vqQ7p46n9ZaCxbNcE7DRA+p2xraWDDPHd6D6FJp1rT1h2DmFbIYa9Fdb8TJnrQAxODGqR/y5XnehRw6KWMDyCFdahOzyKYWJ4oQ7F8Xiwf6uN5+6PL+bUuMupY1bA/o+kCFViML49ToX1sCXEVFnaSrMJYTRN0/wG9ZTdTOoHAAA="}}
      zGknC6qL+jXY5iY5Xk2RWmdgs8es2/JPh5A1ztsxsVxZSMlCm4PK+e/baiQoZqRRe4KV0eDE/MEoKY70baDcAQ==
  - - SET
    - windrose:{watch}:server:fra/ns1:revoked
    - |-
      {"format":1,"life":1798946611521,"part":1,"body":{"made":[],"cleared":[]}}
      r4gc0JwrlR5B+1T1q+9hxJa/cynRI0NxXjnUd1agi0THEh/3g/x7RFuKjlslc+a6nNX8W9qaCBtsutF2adLvCA==
  - - SET
    - windrose:{watch}:server:fra/ns1:rollouts
    - |-
      {"format":1,"life":1798946611521,"part":7,"body":{"ledger":[{"plan":"Plan: no clients move between sites.\n+ pay.watch.example. is steered by pay\n~ check script, 2 targets: 2 passed\n+ services.pay: { policy: failover, ttl: 1s, checks: [script], pools: { fra: [192.0.2.30], iad: [198.51.100.30] } } added\n~ zones[\"watch.example\"].steer.pay is pay, was not set","origin":"vm:/tmp/windrose-release-57hBaO/pay/pay.yaml","reason":"first","kind":"apply","author":"root","team":"pay","previous":null,"heads":{},"ownContent":"147d1ba30d50a6a06aa41b30516fe63e54d6a7147a743b13cdfab19188ad8496","content":"5528f49de8f88b5283e9145a4639b12c2944ff2394f7127420e007ee424c7f3e","id":"1000ca79d2","first":"fra/ns1","at":1798946620575,"parent":null,"knew":[],"forgot":0,"generation":1,"agreed":["fra/ns1"],"doneAt":1798946621321}],"serving":"5528f49de8f88b5283e9145a4639b12c2944ff2394f7127420e007ee424c7f3e","waiting":[]}}
      6llEfhU+lwQaj62nr84h+//1hDciCrBxP3fp4RNSclHv5wMTEFxv6FCjM+VWFE0E8izgvnsI0k9vP9VEMpNOCA==
  - - SET
    - windrose:{watch}:server:fra/ns1:told
    - |-
      {"format":1,"life":1798946611521,"part":2,"body":{"f3c0b84e/sin":{"status":"down","harms":"CTh8SuVG FHC7K6hH","tickets":[0],"update":0,"hasNewKeys":true,"services":1,"id":"sin-20270103T032407Z","at":1798946647414,"isOwn":true},"299be5aa/answers_failing:":{"status":"down","harms":"Q6R-zxr8","update":0,"hasNewKeys":true,"services":0,"id":"answers_failing-20270103T032446Z","at":1798946686973,"isOwn":true}}}
      pM8n/LBHb3qyd3GC5f7ImIhSpHKCcpJy56MQpJ2jyvmEIcRthG4d41eh2Kx/Ch/nL/wXdFLJPcO7S0JXSIMFAw==
  - - SET
    - windrose:{watch}:server:fra/ns1:votesa
    - |-
      {"format":1,"life":1798946611521,"part":5,"body":[0,[2,"af16d6651eb9b65627e41b3663010111"],[3,"95f3cffeb8cc60b470fc5c20a8742328",[0,"exit code 2",3,0,null,false]],[4,"a1d2e0b01d71e5488c7bacaa111bb5ad",[1,"exit code 0",1,11]]]}
      hPdB7GbeKbNvGo186bXWoKvUa4/Exd/YeSQh11V8zppPR1+PjUjC5f9SjchEHwB/7HrA9iyhCttVvTm50AlDAg==
  - - SET
    - windrose:{watch}:server:fra/ns1:votesb
    - |-
      {"format":1,"life":1798946611521,"part":1,"body":[0]}
      09vhTP9kzq7xoDADiyhl93X93wVZtXDokhCu0IVWKLGlLA+bQpiFbQKFAyt0THI4PESkpV7Y/4q4lSwRx8tUDw==
  - - SET
    - windrose:{watch}:server:fra/ns1:votesc
    - |-
      {"format":1,"life":1798946611521,"part":1,"body":[0]}
      sN2Oh4UZ3JdqXbuQq9CAWaT8W4ApFR0qeDbtH0yD2MzAV3CyW0adKzaEz6GhnXB/jp5x9dgA8Be/lu1fTSqYAA==
  - - SET
    - windrose:{watch}:server:fra/ns1:votesd
    - |-
      {"format":1,"life":1798946611521,"part":1,"body":[0]}
      UQPAwClZa3RQJgGGY1/faYgdtFiK+tuzVCGQDC0L0bP1Utpx0zFyu3f4MW+64ZpFEHJIOLvAMIOqnYPpb2kNBw==
  - - SET
    - windrose:{watch}:server:fra/ns1:votese
    - |-
      {"format":1,"life":1798946611521,"part":1,"body":[0]}
      FCHr5q/B+uYZ7OJnaZCPI8ZlduBK+1G8xE6VgtzypZPm6N7FFep8bwlslVkFzhf/Z+Jnx/uQYkccXax5yEaDCg==
  - - SET
    - windrose:{watch}:server:fra/ns1:votesf
    - |-
      {"format":1,"life":1798946611521,"part":1,"body":[0]}
      FRueIKqszAWw7XP0n6To5p97ogusptw/2ek3QE4tHL8tYE/Pfo8DVUJl2FPH5KWsWt5IvQ+Di8hr7PoJfPylBw==
  - - SET
    - windrose:{watch}:server:fra/ns1:wantsa
    - |-
      {"format":1,"life":1798946611521,"part":3,"body":[0,[0,"#d5589c5fc82eb756",{"type":"command","name":"script","intervalMs":2000,"timeoutMs":1900,"rise":1,"fall":3,"jitter":0.1,"vantages":"all","argv":["probe"],"env":[]}],[2,"a1d2e0b01d71e5488c7bacaa111bb5ad",["198.51.100.31","ipv4","#d5589c5fc82eb756","iad","","pay"]],[3,"95f3cffeb8cc60b470fc5c20a8742328",["198.51.100.99","ipv4","#d5589c5fc82eb756","iad"]],[4,"af16d6651eb9b65627e41b3663010111"]]}
      LnGlEqFUl7CbxWI42WlgQ+r8L5kSxPKTTGaMvqntiGlnCOM98U5d5xJzdkKHsXY9EACCdicf/93KU3yppQX6Cg==
  - - SET
    - windrose:{watch}:server:fra/ns1:wantsb
    - |-
      {"format":1,"life":1798946611521,"part":1,"body":[0]}
      cqQN/aFW+GWAL6syAbKwn58CyGT7x5QkaHsy286wCF4nSdugNcB2fqE3/g4oocoj2QXhZWvpVO615syYreswAw==
  - - SET
    - windrose:{watch}:server:fra/ns1:wantsc
    - |-
      {"format":1,"life":1798946611521,"part":1,"body":[0]}
      hkBqW6eGtdNQlQm7vxDZ78gu8RtI+xwhySN8UlxaPqDMuxx2o67H3oMdyYFnMwpsSxGq+eZ3gtG+kHqru9ObCQ==
  - - SET
    - windrose:{watch}:server:fra/ns1:wantsd
    - |-
      {"format":1,"life":1798946611521,"part":1,"body":[0]}
      pTkxi2DgoHVAviBGzu/WqPduDjLIw59TOcTOSQ3Pnql2uzqZQzozDSe3INSbmCugKwu/bkocLJeLHw78Ti9SAw==
  - - SET
    - windrose:{watch}:server:fra/ns1:wantse
    - |-
      {"format":1,"life":1798946611521,"part":1,"body":[0]}
      znXypUPc9uFSFHzxVZynAbHmGybvUhVMPjpIb75dr62KBYWhXaD566WAYApNCa45Onlpj+Aak9HuPfFReK19Aw==
  - - SET
    - windrose:{watch}:server:fra/ns1:wantsf
    - |-
      {"format":1,"life":1798946611521,"part":1,"body":[0]}
      T0HrT4BX2XXZYb6Miy4c36Zd9Kgwsbz02RmVBte4hnkRR43BAOli9j1OaY9t3w6NHtdWfOJ0qqxZOnqRSCf/Bg==
