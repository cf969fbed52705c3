# The shop team: the pages that customers see.
checks:
  search: { type: grpc, port: 50051, service: shop.Search }

services:
  web:
    policy: nearest
    checks: [urgent]
    ttl: 10s
    answers: 4
    pools:
      fra:
        - 192.0.2.60
        - 192.0.2.61
        - 192.0.2.62
        - 192.0.2.63
        - 192.0.2.64
        - 192.0.2.65
        - "2001:db8:1::60"
        - "2001:db8:1::61"
        - "2001:db8:1::62"
        - "2001:db8:1::63"
        - "2001:db8:1::64"
        - "2001:db8:1::65"
      iad: [198.51.100.60, 198.51.100.61, 198.51.100.62, "2001:db8:2::60", "2001:db8:2::61", "2001:db8:2::62"]
      sin: [203.0.113.160, 203.0.113.161, "2001:db8:3::160", "2001:db8:3::161"]

  api:
    policy: nearest
    checks: [standard]
    ttl: 10s
    pools:
      fra: [192.0.2.66, 192.0.2.67, 192.0.2.68, "2001:db8:1::66", "2001:db8:1::67", "2001:db8:1::68"]
      iad: [198.51.100.63, 198.51.100.64, 198.51.100.65, "2001:db8:2::63", "2001:db8:2::64", "2001:db8:2::65"]
      sin: [203.0.113.162, 203.0.113.163, "2001:db8:3::162", "2001:db8:3::163"]

  # A client keeps its endpoint, which has the cart in its cache.
  cart:
    policy: [nearest, consistent]
    checks: [standard]
    ttl: 15s
    pools:
      fra: [192.0.2.69, 192.0.2.70, 192.0.2.71]
      iad: [198.51.100.66, 198.51.100.67, 198.51.100.68]
      sin: [203.0.113.164, 203.0.113.165]

  # Two endpoints cannot carry the load of Frankfurt.
  search:
    policy: nearest
    checks: [search]
    ttl: 10s
    pools:
      fra:
        min_healthy: 3
        endpoints: [192.0.2.72, 192.0.2.73, 192.0.2.74, 192.0.2.75, 192.0.2.76]
      iad: [198.51.100.69, 198.51.100.70, 198.51.100.71, 198.51.100.72]
      sin: [203.0.113.166, 203.0.113.167]

  catalog:
    policy: nearest
    checks: [standard]
    pools:
      fra: [192.0.2.77, 192.0.2.78, 192.0.2.79, 192.0.2.80]
      iad: [198.51.100.73, 198.51.100.74]
      sin: [203.0.113.168]

  reviews:
    policy: nearest
    checks: [relaxed]
    pools:
      fra: [192.0.2.81, 192.0.2.82]
      iad: [198.51.100.75]

  # The last endpoint in Frankfurt is the canary.
  recommend:
    policy: [nearest, weighted]
    checks: [standard]
    ttl: 15s
    pools:
      fra:
        - { address: 192.0.2.83, weight: 10 }
        - { address: 192.0.2.84, weight: 10 }
        - { address: 192.0.2.85, weight: 1 }
      iad: [198.51.100.76, 198.51.100.77]

  checkout:
    policy: nearest
    checks: [standard]
    ttl: 10s
    on_all_down: sorry
    pools:
      fra: [192.0.2.86, 192.0.2.87, 192.0.2.88]
      iad: [198.51.100.78, 198.51.100.79]
      sin: [203.0.113.169, 203.0.113.170]

  # A static page, for the time in which checkout is down everywhere.
  sorry:
    policy: nearest
    checks: [relaxed]
    pools:
      iad: [198.51.100.80]
      sin: [203.0.113.171]

  # Autoscaling groups: each machine registers itself with a lease.
  render:
    policy: nearest
    checks: [standard]
    ttl: 10s
    pools:
      fra: []
      iad: []
      sin: []

zones:
  gslb.example.com:
    steer:
      www: web
      api: api
      cart: cart
      search: search
      catalog: catalog
      reviews: reviews
      recommend: recommend
      checkout: checkout
      sorry: sorry
      render: render
