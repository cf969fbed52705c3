# The platform's file. Each team applies its own file from teams/: windrose apply teams/shop.yaml --team shop
sites:
  fra: { title: Frankfurt, at: [50.11, 8.68], country: DE } # 192.0.2.0/24, 2001:db8:1::/48
  iad: { title: Ashburn, at: [38.95, -77.45], country: US } # 198.51.100.0/24, 2001:db8:2::/48
  sin: { title: Singapore, at: [1.35, 103.99], country: SG } # 203.0.113.128/25, 2001:db8:3::/48

health:
  vantages: { fra: {}, iad: {}, sin: {} }

# Any team may use these checks. Two show how one key, the interval, sets the pace of a whole check.
checks:
  urgent: { type: http, port: 8080, path: /readyz, interval: 3s }
  standard: { type: http, port: 8080, path: /healthz }
  relaxed: { type: http, port: 8080, path: /healthz, interval: 10s }
  https: { type: https, port: 8443, host: www.example.com }
  ping: { type: icmp }

zones:
  gslb.example.com:
    records: gslb.example.com.zone

teams:
  shop:
    networks: &sites [192.0.2.0/24, 198.51.100.0/24, 203.0.113.128/25, "2001:db8::/46"]
    names:
      - www.gslb.example.com
      - api.gslb.example.com
      - cart.gslb.example.com
      - search.gslb.example.com
      - catalog.gslb.example.com
      - reviews.gslb.example.com
      - recommend.gslb.example.com
      - checkout.gslb.example.com
      - sorry.gslb.example.com
      - render.gslb.example.com
  payments:
    networks: *sites
    names:
      - payments.gslb.example.com
      - orders.gslb.example.com
      - orders-db.gslb.example.com
      - ledger.gslb.example.com
      - fraud.gslb.example.com
      - invoices.gslb.example.com
      - tax.gslb.example.com
      - partners.gslb.example.com
  media:
    networks: *sites
    names:
      - images.gslb.example.com
      - video.gslb.example.com
      - uploads.gslb.example.com
      - downloads.gslb.example.com
      - mirrors.gslb.example.com
      - thumbnails.gslb.example.com
      - live.gslb.example.com
      - fonts.gslb.example.com
  infra:
    networks: *sites
    names:
      - login.gslb.example.com
      - sessions.gslb.example.com
      - mail.gslb.example.com
      - devices.gslb.example.com
      - resolver.gslb.example.com
      - registry.gslb.example.com
      - logs.gslb.example.com
      - status.gslb.example.com
  office:
    networks: *sites
    names:
      - wiki.gslb.example.com
      - git.gslb.example.com
      - vpn.gslb.example.com
      - chat.gslb.example.com
      - helpdesk.gslb.example.com
      - intranet.gslb.example.com
