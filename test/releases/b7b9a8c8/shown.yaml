# Recorded by "npm run freeze". Do not edit. All keys and tokens were made for this test.
state directory, GET /readyz:
  status 200: []
state directory, GET /api/v1/overrides:
  overrides: [2 items]
  overrides[] = "7ac5465283" "web/fra/192.0.2.12" "drain" "kernel" "alice" "2026-12-25T20:13:10.509Z" "2026-12-25T20:13:10.509Z" null: []
  overrides[] = "d75ae248e7" "web/sin" "down" "flood" "bob" "2026-12-25T20:13:11.317Z" "2026-12-25T20:13:11.317Z" "2027-01-24T20:13:11.317Z": []
  planned: [1 items]
  planned[] = "956257bc22" "site:iad" "drain" "planned" "alice" "2026-12-25T20:13:12.123Z" "2198-01-01T00:00:00.000Z" "2198-01-01T04:00:00.000Z": []
  status 200: []
state directory, GET /api/v1/acme:
  challenges[] = "_acme-challenge.www.gslb.example." "frozen-frozen-frozen-frozen-frozen-frozen-0" "certbot" "2027-01-01T20:13:13.730Z": []
  status 200: []
state directory, GET /api/v1/audit:
  actions[].override = "2eb90d8519" "cleared": []
  actions[].override = "7ac5465283" "kernel": []
  actions[].override = "956257bc22" "planned": []
  actions[].override = "d75ae248e7" "flood": []
  status 200: []
state directory, GET /api/v1/incidents:
  incidents[] = "fra-20261225T201312Z" "fra" "2026-12-25T20:13:12.773Z": []
  status 200: []
state directory, GET /api/v1/status:
  endpoints[] = "cdn/iad/198.51.100.80" "up": []
  endpoints[] = "cdn/iad/edge.cdn.example." "up": []
  endpoints[] = "law/fra/192.0.2.20" "up": []
  endpoints[] = "law/iad/198.51.100.20" "up": []
  endpoints[] = "law/sin/203.0.113.20" "up": []
  endpoints[] = "probed/iad/127.0.0.1" "up": []
  endpoints[] = "web/fra/192.0.2.10" "up": []
  endpoints[] = "web/fra/192.0.2.11" "up": []
  endpoints[] = "web/fra/192.0.2.12" "up": []
  endpoints[] = "web/iad/198.51.100.10" "up": []
  endpoints[] = "web/iad/2001:db8::10" "up": []
  endpoints[] = "web/sin/203.0.113.10" "down": []
  endpoints[] = "worker/fra/192.0.2.70" "down": []
  endpoints[] = "worker/iad/198.51.100.70" "up": []
  status 200: []
state directory, query note.copy.example TXT --server 127.0.0.1:{{dns}} --json:
  answers[] = "note.copy.example. 3600 IN TXT \"static\"": []
  exit 0: []
state directory, query gslb.example DNSKEY --server 127.0.0.1:{{dns}} --json:
  answers[] = "gslb.example. 3600 IN DNSKEY 257 3 13 qBOZyXkMYk8CzoA9J/A+SJW2U6N2UaPe9qRTEN5XSMBEWCTvro+UA3dOWEatBlO52j4rcuQbvguR04HQBQWFxw==": []
  exit 0: []
state directory, GET /api/v1/explain?name=www.gslb.example&client=5.0.0.0/24:
  names[].decision.variants[] = 0.25 ["web/fra/192.0.2.10","web/fra/192.0.2.11"]: []
  names[].decision.variants[] = 0.75 ["web/fra/192.0.2.11","web/fra/192.0.2.10"]: []
  status 200: []
state directory, GET /api/v1/explain?name=law.gslb.example&client=5.0.0.0/24:
  names[].decision.variants[] = 1 ["law/sin/203.0.113.20"]: []
  status 200: []
state directory, GET /api/v1/explain?name=worker.gslb.example&client=10.20.0.0/24:
  names[].decision.variants[] = 1 ["worker/iad/198.51.100.70"]: []
  status 200: []
state directory, GET /api/v1/explain?name=www.gslb.example&client=5.0.0.0/24&at={{past}}:
  names[].decision.variants[] = 0.2 ["web/fra/192.0.2.10","web/fra/192.0.2.11","web/fra/192.0.2.12"]: []
  names[].decision.variants[] = 0.2 ["web/fra/192.0.2.12","web/fra/192.0.2.10","web/fra/192.0.2.11"]: []
  names[].decision.variants[] = 0.6 ["web/fra/192.0.2.11","web/fra/192.0.2.12","web/fra/192.0.2.10"]: []
  status 200: []
state directory, POST /api/v1/overrides (stored token of an operator):
  status 200: []
state directory, POST /api/v1/overrides (stored token of a reader):
  status 403: []
state directory, PUT /api/v1/push/heartbeat/198.51.100.70:
  status 204: []
state directory, POST /api/v1/reload:
  status 200: []
store, GET /readyz:
  status 200: []
store, GET /api/v1/status (heard):
  status 200: []
store, GET /api/v1/overrides:
  overrides: [2 items]
  overrides[] = "7ac5465283" "web/fra/192.0.2.12" "drain" "kernel" "alice" "2026-12-25T20:13:10.509Z" "2026-12-25T20:13:10.509Z" null: []
  overrides[] = "d75ae248e7" "web/sin" "down" "flood" "bob" "2026-12-25T20:13:11.317Z" "2026-12-25T20:13:11.317Z" "2027-01-24T20:13:11.317Z": []
  planned: [1 items]
  planned[] = "956257bc22" "site:iad" "drain" "planned" "alice" "2026-12-25T20:13:12.123Z" "2198-01-01T00:00:00.000Z" "2198-01-01T04:00:00.000Z": []
  status 200: []
store, GET /api/v1/acme:
  challenges[] = "_acme-challenge.www.gslb.example." "frozen-frozen-frozen-frozen-frozen-frozen-0" "certbot" "2027-01-01T20:13:13.730Z": []
  status 200: []
store, GET /metrics:
  status 200: []
store, override list --json:
  exit 0: []
store, history --json:
  exit 0: []
store, acme list --json:
  exit 0: []
no server, check windrose.yaml --json:
  exit 0: []
no server, keys tokens --file keys/tokens.yaml:
  exit 0: []
