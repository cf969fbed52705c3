# Recorded by "npm run freeze". Do not edit. All keys and tokens were made for this test.
alone, GET /livez:
  status 200: []
alone, PUT /api/v1/push/heartbeat/192.0.2.70:
  status 204: []
alone, PUT /api/v1/push/heartbeat/198.51.100.70:
  status 204: []
alone, GET /readyz:
  status 200: []
alone, GET /api/v1/overrides:
  overrides: [2 items]
  overrides[] = "d36454de" "web/fra/192.0.2.12" "drain" "kernel" "alice" "2026-12-25T20:12:56.534Z" null: []
  overrides[] = "f788ed89" "web/sin" "down" "flood" "bob" "2026-12-25T20:12:57.495Z" "2027-01-24T20:12:57.495Z": []
  status 200: []
alone, GET /api/v1/explain?name=www.gslb.example&client=5.0.0.0/24:
  names[].decision.variants[] = 0.25 ["web/fra/192.0.2.10","web/fra/192.0.2.11"]: []
  names[].decision.variants[] = 0.75 ["web/fra/192.0.2.11","web/fra/192.0.2.10"]: []
  status 200: []
alone, GET /api/v1/explain?name=www.gslb.example&client=10.20.0.0/24:
  names[].decision.variants[] = 1 ["web/iad/198.51.100.10"]: []
  status 200: []
alone, POST /api/v1/reload:
  status 200: []
Redis, GET /livez:
  status 200: []
Redis, GET /readyz:
  status 200: []
Redis, GET /api/v1/status (probed):
  status 200: []
Redis, GET /api/v1/overrides:
  overrides: [1 items]
  overrides[] = "f7d8ceeb" "site:fra" "drain" "kernel" "alice" "2026-12-25T20:13:08.452Z" null: []
  status 200: []
Redis, GET /api/v1/audit:
  actions[].override = "f4aa4803" "cleared": []
  actions[].override = "f7d8ceeb" "kernel": []
  status 200: []
copy of Redis, GET /livez:
  status 200: []
copy of Redis, GET /api/v1/overrides:
  overrides: [1 items]
  overrides[] = "f7d8ceeb" "site:fra" "drain" "kernel" "alice" "2026-12-25T20:13:08.452Z" null: []
  status 200: []
