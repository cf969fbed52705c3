# Each client gets the nearest of three sites, over IPv4 and IPv6. If that site is down, it gets the next nearest.
#
# Each site has a name server and a Redis. All three servers use this file, and each names its own site in the
# environment: WINDROSE_VANTAGE=fra.
sites:
  fra: { title: Frankfurt, at: [50.11, 8.68], country: DE }
  iad: { title: Ashburn, at: [38.95, -77.45], country: US }
  sin: { title: Singapore, at: [1.35, 103.99], country: SG }

checks:
  web: { type: https, host: www.example.com, path: /healthz }

services:
  web:
    policy: nearest
    checks: [web]
    pools:
      fra: [192.0.2.10, "2001:db8:1::10"]
      iad: [198.51.100.10, "2001:db8:2::10"]
      sin: [203.0.113.10, "2001:db8:3::10"]

zones:
  gslb.example.com:
    records: zones/gslb.example.com.zone
    # To see how the server locates you: dig TXT whoami.gslb.example.com
    steer: { "@": web, www: web, whoami: whoami }

health:
  # Each vantage has one vote, so two of them outvote one that has a broken link.
  vantages: { fra: {}, iad: {}, sin: {} }
  # The servers share check results and drains here. The stores do not replicate, and any one of them is enough.
  # Before production, add a login (docs/how-to/set-up-redis.md) and fleet keys (docs/how-to/run-agents.md).
  stores:
    - rediss://redis.fra.example.com:6380
    - rediss://redis.iad.example.com:6380
    - rediss://redis.sin.example.com:6380
