# Each client gets the nearest of three sites, over IPv4 and IPv6. If that site is down, it gets the next nearest.
#
# To run a name server at each site, add a health section with stores and keys: see docs/how-to/own-redis.md.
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
