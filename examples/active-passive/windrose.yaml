# Active-passive failover. All clients get Frankfurt. While Frankfurt is down, they get Ashburn.
sites:
  fra: { title: Frankfurt, country: DE }
  iad: { title: Ashburn, country: US }

checks:
  app: { type: https, host: app.example.com, path: /healthz }

services:
  app:
    # The database moves with the clients, so a person decides when they return: windrose failback app/fra
    policy: { failover: { tiers: [fra, iad], failback: manual } }
    checks: [app]
    # Stay in Frankfurt while any endpoint there is up. By default, clients move when less than half are.
    panic: 0
    pools:
      fra: [192.0.2.10, 192.0.2.11, 192.0.2.12]
      iad: [198.51.100.10, 198.51.100.11]

zones:
  gslb.example.com:
    records: zones/gslb.example.com.zone
    steer: { app: app }
