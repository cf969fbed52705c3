# The payments team.
checks:
  postgres: { type: postgres, user: probe, database: orders }
  heartbeat: { type: push, ttl: 30s }

services:
  # European customers stay in Frankfurt, even while it is down.
  payments:
    policy:
      - geo: { areas: { "continent:EU": { sites: [fra], fence: on }, default: [] } }
      - nearest
    checks: [https]
    ttl: 10s
    pools:
      fra: [192.0.2.89, 192.0.2.90]
      iad: [198.51.100.81, 198.51.100.82]
      sin: [203.0.113.172, 203.0.113.173]

  # The data moves with the clients, so a person decides when they return: windrose failback orders/fra
  orders:
    policy: { failover: { tiers: [fra, iad], failback: manual } }
    checks: [standard]
    ttl: 10s
    pools:
      fra: [192.0.2.91, 192.0.2.92, 192.0.2.93]
      iad: [198.51.100.83, 198.51.100.84]

  # Connection poolers. One is enough to stay in Frankfurt.
  orders-db:
    policy: { failover: { tiers: [fra, iad], failback: manual } }
    checks: [postgres]
    ttl: 5s
    panic: 0
    pools:
      fra: [192.0.2.94, 192.0.2.95]
      iad: [198.51.100.85, 198.51.100.86]

  ledger:
    policy: { failover: [iad, fra] }
    checks: [postgres]
    ttl: 15s
    pools:
      fra: [192.0.2.96]
      iad: [198.51.100.87, 198.51.100.88]

  fraud:
    policy: nearest
    checks: [urgent]
    ttl: 5s
    pools:
      fra: [192.0.2.97, 192.0.2.98]
      iad: [198.51.100.89, 198.51.100.90]

  # The workers report their own health.
  invoices:
    policy: { failover: [fra, iad] }
    checks: [heartbeat]
    pools:
      fra: [192.0.2.99, 192.0.2.100]
      iad: [198.51.100.91, 198.51.100.92]

  tax:
    policy: nearest
    checks: [relaxed]
    pools:
      fra: [192.0.2.101]
      iad: [198.51.100.93]
      sin: [203.0.113.174]

  # The spare in Singapore was ordered and never installed. It has never passed a check.
  partners:
    policy: nearest
    checks: [relaxed]
    ttl: 15s
    pools:
      fra: [192.0.2.102, 192.0.2.103]
      iad: [198.51.100.94, 198.51.100.95]
      sin: [203.0.113.250]

guarantees:
  - { service: payments, clients: "continent:EU", served_by: [fra] }

zones:
  gslb.example.com:
    steer:
      payments: payments
      orders: orders
      orders-db: orders-db
      ledger: ledger
      fraud: fraud
      invoices: invoices
      tax: tax
      partners: partners
