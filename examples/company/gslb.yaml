# The fleet settings. The platform team keeps this file, and each team keeps its services in teams/.
include: teams/*.yaml

sites:
  fra: { title: Frankfurt, at: [50.11, 8.68], country: DE } # 192.0.2.0/24, 2001:db8:1::/48
  iad: { title: Ashburn, at: [38.95, -77.45], country: US } # 198.51.100.0/24, 2001:db8:2::/48
  sin: { title: Singapore, at: [1.35, 103.99], country: SG } # 203.0.113.128/25, 2001:db8:3::/48

health:
  vantages: { fra: {}, iad: {}, sin: {} }

# Any team may use these checks.
checks:
  urgent: { type: http, port: 8080, path: /readyz, interval: 3s, timeout: 2500ms, fast_interval: 250ms, rise: 2 }
  standard: { type: http, port: 8080, path: /healthz, interval: 6s, fast_interval: 500ms, rise: 2 }
  relaxed: { type: http, port: 8080, path: /healthz, interval: 10s, fast_interval: 1s, rise: 3 }
  https: { type: https, port: 8443, host: www.example.com, interval: 10s, fast_interval: 1s, down_after: 5s, rise: 2 }
  ping: { type: icmp, interval: 10s }

guarantees:
  - { service: payments, clients: "continent:EU", served_by: [fra] }

zones:
  gslb.example.com:
    records: zones/gslb.example.com.zone
    steer_file: zones/names.txt
