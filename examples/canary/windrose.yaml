# Each client gets the nearest site. In Frankfurt, 5 % of the answers lead to a canary with the next release.
# If the canary fails its check, the other endpoints take its share.
sites:
  # Capacity is in DNS answers a second. Above 80 % of it, the excess goes to the other site, if that has room.
  fra: { title: Frankfurt, at: [50.11, 8.68], country: DE, capacity: 4000 }
  # This site has less to spare for a surge, so it is full at 70 %.
  iad: { title: Ashburn, at: [38.95, -77.45], country: US, capacity: { value: 6000, max_utilization: 0.7 } }

checks:
  api: { type: https, host: api.example.com, path: /healthz }

services:
  api:
    # Each answer is drawn by weight. With "consistent" in place of "weighted", a client network keeps its endpoint.
    policy: [nearest, weighted]
    checks: [api]
    pools:
      fra:
        - { address: 192.0.2.10, weight: 50 }
        - { address: 192.0.2.11, weight: 45 }
        # The canary. To take it out at once: windrose drain api/fra/192.0.2.20 --reason "errors"
        - { address: 192.0.2.20, weight: 5 }
      iad: [198.51.100.10, 198.51.100.11]

zones:
  gslb.example.com:
    records: zones/gslb.example.com.zone
    steer: { api: api }
