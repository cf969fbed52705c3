# Recorded by "npm run freeze". Do not edit. All keys and tokens were made for this test.
state directory, GET /readyz:
  status 200: []
state directory, GET /api/v1/overrides:
  overrides: [2 items]
  overrides[] = "d939839322" "web/fra/192.0.2.12" "drain" "kernel" "alice" "2026-12-26T11:42:08.947Z" "2026-12-26T11:42:08.947Z" null: []
  overrides[] = "fdbc3b7cee" "web/sin" "down" "flood" "bob" "2026-12-26T11:42:13.078Z" "2026-12-26T11:42:13.078Z" "2027-01-25T11:42:13.078Z": []
  planned: [1 items]
  planned[] = "7e8b609fa8" "site:iad" "drain" "planned" "alice" "2026-12-26T11:42:15.821Z" "2198-01-01T00:00:00.000Z" "2198-01-01T04:00:00.000Z": []
  status 200: []
state directory, GET /api/v1/acme:
  challenges[] = "_acme-challenge.www.gslb.example." "frozen-frozen-frozen-frozen-frozen-frozen-0" "certbot" "2027-01-02T11:42:18.800Z": []
  status 200: []
state directory, GET /api/v1/audit:
  actions[].override = "7e8b609fa8" "planned": []
  actions[].override = "b43eb6e024" "cleared": []
  actions[].override = "d939839322" "kernel": []
  actions[].override = "fdbc3b7cee" "flood": []
  status 200: []
state directory, GET /api/v1/incidents:
  incidents[] = "fra-20261226T114205Z" "fra" "2026-12-26T11:42:05.670Z": []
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
  answers[] = "gslb.example. 3600 IN DNSKEY 257 3 13 l2lvCD5KzGQgGqmXzZrs55pHVFfL3GVE6q0jWq3A6lwAAhbn536taF5aDTktXce8AvG+r1MI4qS2arMmfGr8eQ==": []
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
  overrides[] = "d939839322" "web/fra/192.0.2.12" "drain" "kernel" "alice" "2026-12-26T11:42:08.947Z" "2026-12-26T11:42:08.947Z" null: []
  overrides[] = "fdbc3b7cee" "web/sin" "down" "flood" "bob" "2026-12-26T11:42:13.078Z" "2026-12-26T11:42:13.078Z" "2027-01-25T11:42:13.078Z": []
  planned: [1 items]
  planned[] = "7e8b609fa8" "site:iad" "drain" "planned" "alice" "2026-12-26T11:42:15.821Z" "2198-01-01T00:00:00.000Z" "2198-01-01T04:00:00.000Z": []
  status 200: []
store, GET /api/v1/acme:
  challenges[] = "_acme-challenge.www.gslb.example." "frozen-frozen-frozen-frozen-frozen-frozen-0" "certbot" "2027-01-02T11:42:18.800Z": []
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
no server, keys tokens --file shop/tokens.yaml:
  exit 0: []
state directory of shop, keys revoke retired --file shop/tokens.yaml:
  exit 0: []
state directory of shop, GET /readyz:
  status 200: []
state directory of shop, GET /api/v1/traffic?span=week&limit=100:
  names[] = "cdn.shop.example." 1: []
  names[] = "ns1.counted.example." 3: []
  queries = 4: []
  servers[] = "fra/ns1": []
  servers[] = "iad/ns2": []
  status 200: []
  types[] = "A" 3: []
  types[] = "TXT" 1: []
  zones[] = "counted.example." 3: []
  zones[] = "shop.example." 1: []
state directory of shop, GET /api/v1/rollouts:
  head = "e8eeba3e01": []
  rollouts: [4 items]
  'rollouts[] = "d63d7f673a" "ec6fce2884" 3 "apply" "eea698072fc5ddb3de7c1806dc4d8388f72bc57e749107ec38f319bb6a09aaa7" "root" "third" "Plan: 1 name removed; no clients move between sites.\n- _acme-challenge.www.shop.example. is no longer steered (was null)\n~ note.shop.example. TXT 3600 \"second revision\" -> 3600 \"third revision\"" "done"': []
  rollouts[] = "e8eeba3e01" "d63d7f673a" 4 "rollback" "3e56d041bb275f369d3b80483ad219f7ee40199db0931062ed17464f66322076" "root" "back" "Back to the revision of rollout ec6fce2884." "done": []
  'rollouts[] = "ec6fce2884" "fbd9ad795d" 2 "apply" "3e56d041bb275f369d3b80483ad219f7ee40199db0931062ed17464f66322076" "root" "second" "Plan: 1 name removed; no clients move between sites.\n- _acme-challenge.www.shop.example. is no longer steered (was null)\n~ note.shop.example. TXT 3600 \"first revision\" -> 3600 \"second revision\"" "done"': []
  'rollouts[] = "fbd9ad795d" null 1 "apply" "dd627e9cab4b240302b3b4d67aa9d0106d5fdf49f8b4c102e93f0ebdc27f79ab" "root" "first" "Plan: 2 names removed; 58.9 % of the clients of near move.\n- old.shop.example. is no longer steered (was near)\n- _acme-challenge.www.shop.example. is no longer steered (was null)\n~ moved.shop.example. is steered by web, was near\n+ new.shop.example. is steered by near\n~ near, then web A: 58.9 % of clients (by population) move\n~ note.shop.example. TXT 3600 \"own file\" -> 3600 \"first revision\"\n+ guarantee \"all clients of near served with up to 1 site down\" added\n+ guarantee \"all clients of near served by fra, iad, sin, whatever fails\" added\n+ guarantee \"country:DE of near served within 20000 km with up to 1 site down\" added" "done"': []
  status 200: []
state directory of shop, query note.shop.example TXT --server 127.0.0.1:{{dns}} --json:
  answers[] = "note.shop.example. 3600 IN TXT \"second revision\"": []
  exit 0: []
state directory of shop, GET /api/v1/sources:
  lists: [8 items]
  lists[] = "cart.apps.shop.example" "iad" "cluster" [{"address":"198.51.100.23","weight":1}] "admin" null: []
  lists[] = "web" "fra" "asg" [{"address":"192.0.2.21","weight":1},{"address":"192.0.2.22","weight":7}] "asg" null: []
  lists[] = "web" "fra" "file:plain" [{"address":"192.0.2.31","weight":4}] "scratch/plain.txt of 2026-12-26T11:42:48.518Z" null: []
  lists[] = "web" "fra" "file:sd" [{"address":"192.0.2.32","weight":1}] "scratch/targets.json job=web of 2026-12-26T11:42:48.519Z" null: []
  lists[] = "web" "fra" "update:fra" [{"address":"192.0.2.25","weight":1}] "update:fra" null: []
  lists[] = "web" "iad" "endpoint:198.51.100.24" [{"address":"198.51.100.24","weight":2}] "root" "2027-10-22T11:47:27.145Z": []
  lists[] = "web" "iad" "shrunk" [{"address":"198.51.100.26","weight":1,"heldUntil":"2026-12-26T12:47:23.692Z"}] "admin" null: []
  lists[] = "web" "iad" "srv:consul" [{"address":"198.51.100.33","weight":5}] "_web._tcp.cdn.example." null: []
  status 200: []
state directory of shop, GET /api/v1/overrides:
  overrides: [5 items]
  overrides[] = "2626d61e5e" "site:sin" "drain" null "running" "admin" "2026-12-26T11:47:58.994Z" "2026-12-26T11:47:58.994Z" "2026-12-27T11:47:58.994Z": []
  overrides[] = "311450e94b" "near/fra" "drain" 0.25 "quarter" "alice" "2026-12-26T11:48:02.053Z" "2026-12-26T11:48:02.053Z" null: []
  'overrides[] = "alert-1ba389a2b35f-mjuohs00-1" "web/sin/203.0.113.10" "drain" null "alert Disk: disk full" "pager" "2026-12-26T11:48:12.189Z" "2026-12-26T11:48:12.189Z" "2027-01-02T11:48:12.189Z"': []
  overrides[] = "alert-91367d4550b6-mjuohs00-1" "near/sin" "drain" null "alert Errors" "pager" "2026-12-26T11:48:12.189Z" "2026-12-26T11:48:12.189Z" "2027-01-02T11:48:12.189Z": []
  overrides[] = "alert-de84b42eea2b-mjuohs00-1" "near/sin" "drain" null "alert Slow" "pager" "2026-12-26T11:48:12.189Z" "2026-12-26T11:48:12.189Z" "2027-01-02T11:48:12.189Z": []
  planned: [1 items]
  planned[] = "66fe929820" "site:iad" "drain" 0.1 "tenth" "alice" "2026-12-26T11:48:09.377Z" "2198-01-01T00:00:00.000Z" "2198-01-01T04:00:00.000Z": []
  status 200: []
state directory of shop, GET /api/v1/drills/{{clearedDrill}}:
  end = {"at":"2026-12-26T11:47:48.956Z","clearedBy":"root"}: []
  status 200: []
state directory of shop, GET /api/v1/drills/{{runningDrill}}:
  end = null: []
  status 200: []
state directory of shop, GET /api/v1/acme:
  challenges[] = "_acme-challenge.www.shop.example." "updated" "update:acme" "2026-12-26T12:47:27.792Z": []
  status 200: []
state directory of shop, query www.shop.example --server 127.0.0.1:{{dns}} --json:
  answers: [10 items]
  answers[] = "www.shop.example. 1 IN A 192.0.2.10": []
  answers[] = "www.shop.example. 1 IN A 192.0.2.21": []
  answers[] = "www.shop.example. 1 IN A 192.0.2.22": []
  answers[] = "www.shop.example. 1 IN A 192.0.2.25": []
  answers[] = "www.shop.example. 1 IN A 192.0.2.31": []
  answers[] = "www.shop.example. 1 IN A 192.0.2.32": []
  answers[] = "www.shop.example. 1 IN A 198.51.100.10": []
  answers[] = "www.shop.example. 1 IN A 198.51.100.24": []
  answers[] = "www.shop.example. 1 IN A 198.51.100.26": []
  answers[] = "www.shop.example. 1 IN A 198.51.100.33": []
  exit 0: []
state directory of shop, query cart.apps.shop.example --server 127.0.0.1:{{dns}} --json:
  answers: [2 items]
  answers[] = "cart.apps.shop.example. 1 IN A 192.0.2.50": []
  answers[] = "cart.apps.shop.example. 1 IN A 198.51.100.23": []
  exit 0: []
state directory of shop, GET /api/v1/explain?name=new.shop.example&client=10.40.0.0/24:
  names[].decision.variants[] = 1 ["near/iad/198.51.100.40"]: []
  status 200: []
state directory of shop, GET /api/v1/explain?name=near.shop.example&client=5.0.0.0/24:
  names[].decision.variants[] = 1 ["near/fra/192.0.2.40"]: []
  status 200: []
state directory of shop, GET /api/v1/explain?name=near.shop.example&client=5.0.2.0/24:
  names[].decision.variants[] = 1 ["near/iad/198.51.100.40"]: []
  status 200: []
state directory of shop, POST /api/v1/overrides (revoked by ns2):
  status 401: []
state directory of shop, query cdn.shop.example --server 127.0.0.1:{{dns}} --json:
  answers: [2 items]
  answers[] = "cdn.shop.example. 1 IN A 192.0.2.61": []
  answers[] = "cdn.shop.example. 1 IN A 192.0.2.62": []
  exit 0: []
state directory of shop, GET /api/v1/explain?name=www.shop.example&client=5.0.0.0/24&at={{listedAt}}:
  names[].decision.variants[].endpoints[] = "web/fra/192.0.2.10": []
  names[].decision.variants[].endpoints[] = "web/fra/192.0.2.21": []
  names[].decision.variants[].endpoints[] = "web/fra/192.0.2.22": []
  names[].decision.variants[].endpoints[] = "web/fra/192.0.2.25": []
  names[].decision.variants[].endpoints[] = "web/fra/192.0.2.29": []
  names[].decision.variants[].endpoints[] = "web/fra/192.0.2.31": []
  names[].decision.variants[].endpoints[] = "web/fra/192.0.2.32": []
  names[].decision.variants[].endpoints[] = "web/iad/198.51.100.10": []
  names[].decision.variants[].endpoints[] = "web/iad/198.51.100.24": []
  names[].decision.variants[].endpoints[] = "web/iad/198.51.100.26": []
  names[].decision.variants[].endpoints[] = "web/iad/198.51.100.33": []
  status 200: []
state directory of shop, GET /api/v1/audit?to={{listedAt}}&limit=1000:
  actions[] = "2026-12-26T11:43:18.599Z" "configuration" null "start": []
  actions[] = "2026-12-26T11:44:32.097Z" "configuration" null "root": []
  actions[] = "2026-12-26T11:45:08.886Z" "configuration" null "": []
  actions[] = "2026-12-26T11:46:02.248Z" "configuration" null "root": []
  actions[] = "2026-12-26T11:46:18.906Z" "configuration" null "": []
  actions[] = "2026-12-26T11:46:30.704Z" "configuration" null "root": []
  actions[] = "2026-12-26T11:46:48.926Z" "configuration" null "": []
  actions[] = "2026-12-26T11:47:02.161Z" "configuration" null "root": []
  actions[] = "2026-12-26T11:47:28.935Z" "configuration" null "": []
  actions[] = "2026-12-26T11:47:28.935Z" "problem" "began" null: []
  actions[] = "2026-12-26T11:47:46.999Z" "override" "made" "admin": []
  sources[] = "2026-12-26T11:43:23.781Z" "web" "iad" "srv:consul" "_web._tcp.cdn.example." ["198.51.100.33"] []: []
  sources[] = "2026-12-26T11:43:23.945Z" "web" "fra" "file:plain" "scratch/plain.txt of 2026-12-26T11:42:48.518Z" ["192.0.2.31"] []: []
  sources[] = "2026-12-26T11:43:23.977Z" "web" "fra" "file:sd" "scratch/targets.json job=web of 2026-12-26T11:42:48.519Z" ["192.0.2.32"] []: []
  sources[] = "2026-12-26T11:47:23.227Z" "web" "fra" "asg" "asg" ["192.0.2.21","192.0.2.22"] []: []
  sources[] = "2026-12-26T11:47:23.413Z" "web" "fra" "gone" "admin" ["192.0.2.29"] []: []
  sources[] = "2026-12-26T11:47:23.594Z" "web" "iad" "shrunk" "admin" ["198.51.100.26"] []: []
  sources[] = "2026-12-26T11:47:23.896Z" "cart.apps.shop.example" "iad" "cluster" "admin" ["198.51.100.23"] []: []
  sources[] = "2026-12-26T11:47:27.234Z" "web" "iad" "endpoint:198.51.100.24" "root" ["198.51.100.24"] []: []
  sources[] = "2026-12-26T11:47:27.691Z" "web" "fra" "update:fra" "update:fra" ["192.0.2.25"] []: []
  status 200: []
state directory of shop, POST /api/v1/overrides (expiring):
  status 200: []
state directory of shop, POST /api/v1/overrides (expired):
  status 401: []
state directory of shop, POST /api/v1/overrides (role register):
  status 403: []
state directory of shop, POST /api/v1/overrides (role alert):
  status 403: []
state directory of shop, GET /api/v1/session (open):
  role = "operate": []
  status 200: []
  user = "expiring": []
state directory of shop, GET /api/v1/session (closed):
  role = "read": []
  status 200: []
  user = null: []
state directory of shop, log token_revoked retired:
  logged: []
state directory of shop, POST /api/v1/overrides (put back):
  status 200: []
state directory of shop, PUT /api/v1/services/web/pools/fra/sources/asg:
  added = ["web/fra/192.0.2.27"]: []
  removed = ["web/fra/192.0.2.21"]: []
  status 200: []
state directory of shop, PUT /api/v1/services/web/pools/fra/sources/asg (other network):
  status 403: []
state directory of shop, PUT /api/v1/services/web/pools/iad/sources/asg:
  status 403: []
state directory of shop, PUT /api/v1/services/near/pools/fra/sources/asg:
  status 403: []
state directory of shop, PUT /api/v1/services/web/pools/fra/sources/other:
  status 403: []
state directory of shop, POST /api/v1/alerts?target=iad:
  status 403: []
state directory of shop, POST /api/v1/alerts (one alert of a target):
  cleared: [1 items]
  'cleared[] = "alert-1ba389a2b35f-mjuohs00-1" "web/sin/203.0.113.10" "alert Disk: disk full"': []
  status 200: []
state directory of shop, POST /api/v1/alerts (both alerts of a target):
  cleared[] = "alert-91367d4550b6-mjuohs00-1" "near/sin" "alert Errors": []
  cleared[] = "alert-de84b42eea2b-mjuohs00-1" "near/sin" "alert Slow": []
  status 200: []
state directory of shop, GET /api/v1/overrides (after the alerts):
  overrides: [2 items]
  overrides[] = "near/fra" "quarter": []
  overrides[] = "site:sin" "running": []
  status 200: []
state directory of shop, shop/fra.key shop.example delete www A 192.0.2.25:
  rcode 0: []
state directory of shop, GET /api/v1/sources (changed):
  lists: [7 items]
  lists[] = "asg" [{"address":"192.0.2.22","weight":1},{"address":"192.0.2.27","weight":1}]: []
  lists[] = "cluster" [{"address":"198.51.100.23","weight":1}]: []
  lists[] = "endpoint:198.51.100.24" [{"address":"198.51.100.24","weight":2}]: []
  lists[] = "file:plain" [{"address":"192.0.2.31","weight":4}]: []
  lists[] = "file:sd" [{"address":"192.0.2.32","weight":1}]: []
  lists[] = "shrunk" [{"address":"198.51.100.26","weight":1,"heldUntil":"2026-12-26T12:47:23.692Z"}]: []
  lists[] = "srv:consul" [{"address":"198.51.100.33","weight":5}]: []
  status 200: []
state directory of shop, POST /api/v1/rollbacks:
  status 201: []
state directory of shop, query note.shop.example TXT --server 127.0.0.1:{{dns}} --json (rolled back):
  answers[] = "note.shop.example. 3600 IN TXT \"first revision\"": []
  exit 0: []
store of shop, GET /readyz:
  status 200: []
store of shop, GET /api/v1/traffic?span=week&limit=100:
  names[] = "cdn.shop.example." 1: []
  names[] = "ns1.counted.example." 3: []
  queries = 4: []
  servers[] = "fra/ns1": []
  servers[] = "iad/ns2": []
  servers[] = "sin/ns3": []
  status 200: []
  types[] = "A" 3: []
  types[] = "TXT" 1: []
  zones[] = "counted.example." 3: []
  zones[] = "shop.example." 1: []
store of shop, GET /api/v1/rollouts:
  head = "e8eeba3e01": []
  rollouts: [4 items]
  'rollouts[] = "d63d7f673a" "ec6fce2884" 3 "apply" "eea698072fc5ddb3de7c1806dc4d8388f72bc57e749107ec38f319bb6a09aaa7" "root" "third" "Plan: 1 name removed; no clients move between sites.\n- _acme-challenge.www.shop.example. is no longer steered (was null)\n~ note.shop.example. TXT 3600 \"second revision\" -> 3600 \"third revision\"" "done"': []
  rollouts[] = "e8eeba3e01" "d63d7f673a" 4 "rollback" "3e56d041bb275f369d3b80483ad219f7ee40199db0931062ed17464f66322076" "root" "back" "Back to the revision of rollout ec6fce2884." "done": []
  'rollouts[] = "ec6fce2884" "fbd9ad795d" 2 "apply" "3e56d041bb275f369d3b80483ad219f7ee40199db0931062ed17464f66322076" "root" "second" "Plan: 1 name removed; no clients move between sites.\n- _acme-challenge.www.shop.example. is no longer steered (was null)\n~ note.shop.example. TXT 3600 \"first revision\" -> 3600 \"second revision\"" "done"': []
  'rollouts[] = "fbd9ad795d" null 1 "apply" "dd627e9cab4b240302b3b4d67aa9d0106d5fdf49f8b4c102e93f0ebdc27f79ab" "root" "first" "Plan: 2 names removed; 58.9 % of the clients of near move.\n- old.shop.example. is no longer steered (was near)\n- _acme-challenge.www.shop.example. is no longer steered (was null)\n~ moved.shop.example. is steered by web, was near\n+ new.shop.example. is steered by near\n~ near, then web A: 58.9 % of clients (by population) move\n~ note.shop.example. TXT 3600 \"own file\" -> 3600 \"first revision\"\n+ guarantee \"all clients of near served with up to 1 site down\" added\n+ guarantee \"all clients of near served by fra, iad, sin, whatever fails\" added\n+ guarantee \"country:DE of near served within 20000 km with up to 1 site down\" added" "done"': []
  status 200: []
store of shop, query note.shop.example TXT --server 127.0.0.1:{{dns}} --json:
  answers[] = "note.shop.example. 3600 IN TXT \"second revision\"": []
  exit 0: []
store of shop, GET /api/v1/sources:
  lists: [8 items]
  lists[] = "cart.apps.shop.example" "iad" "cluster" [{"address":"198.51.100.23","weight":1}] "admin" null: []
  lists[] = "web" "fra" "asg" [{"address":"192.0.2.21","weight":1},{"address":"192.0.2.22","weight":7}] "asg" null: []
  lists[] = "web" "fra" "file:plain" [{"address":"192.0.2.31","weight":4}] "scratch/plain.txt of 2026-12-26T11:42:48.518Z" null: []
  lists[] = "web" "fra" "file:sd" [{"address":"192.0.2.32","weight":1}] "scratch/targets.json job=web of 2026-12-26T11:42:48.519Z" null: []
  lists[] = "web" "fra" "update:fra" [{"address":"192.0.2.25","weight":1}] "update:fra" null: []
  lists[] = "web" "iad" "endpoint:198.51.100.24" [{"address":"198.51.100.24","weight":2}] "root" "2027-10-22T11:47:27.145Z": []
  lists[] = "web" "iad" "shrunk" [{"address":"198.51.100.26","weight":1,"heldUntil":"2026-12-26T12:47:23.692Z"}] "admin" null: []
  lists[] = "web" "iad" "srv:consul" [{"address":"198.51.100.33","weight":5}] "_web._tcp.cdn.example." null: []
  status 200: []
store of shop, GET /api/v1/overrides:
  overrides: [5 items]
  overrides[] = "2626d61e5e" "site:sin" "drain" null "running" "admin" "2026-12-26T11:47:58.994Z" "2026-12-26T11:47:58.994Z" "2026-12-27T11:47:58.994Z": []
  overrides[] = "311450e94b" "near/fra" "drain" 0.25 "quarter" "alice" "2026-12-26T11:48:02.053Z" "2026-12-26T11:48:02.053Z" null: []
  'overrides[] = "alert-1ba389a2b35f-mjuohs00-1" "web/sin/203.0.113.10" "drain" null "alert Disk: disk full" "pager" "2026-12-26T11:48:12.189Z" "2026-12-26T11:48:12.189Z" "2027-01-02T11:48:12.189Z"': []
  overrides[] = "alert-91367d4550b6-mjuohs00-1" "near/sin" "drain" null "alert Errors" "pager" "2026-12-26T11:48:12.189Z" "2026-12-26T11:48:12.189Z" "2027-01-02T11:48:12.189Z": []
  overrides[] = "alert-de84b42eea2b-mjuohs00-1" "near/sin" "drain" null "alert Slow" "pager" "2026-12-26T11:48:12.189Z" "2026-12-26T11:48:12.189Z" "2027-01-02T11:48:12.189Z": []
  planned: [1 items]
  planned[] = "66fe929820" "site:iad" "drain" 0.1 "tenth" "alice" "2026-12-26T11:48:09.377Z" "2198-01-01T00:00:00.000Z" "2198-01-01T04:00:00.000Z": []
  status 200: []
store of shop, GET /api/v1/drills/{{clearedDrill}}:
  end = {"at":"2026-12-26T11:47:48.956Z","clearedBy":"root"}: []
  status 200: []
store of shop, GET /api/v1/drills/{{runningDrill}}:
  end = null: []
  status 200: []
store of shop, GET /api/v1/acme:
  challenges[] = "_acme-challenge.www.shop.example." "updated" "update:acme" "2026-12-26T12:47:27.792Z": []
  status 200: []
store of shop, query www.shop.example --server 127.0.0.1:{{dns}} --json:
  answers: [10 items]
  answers[] = "www.shop.example. 1 IN A 192.0.2.10": []
  answers[] = "www.shop.example. 1 IN A 192.0.2.21": []
  answers[] = "www.shop.example. 1 IN A 192.0.2.22": []
  answers[] = "www.shop.example. 1 IN A 192.0.2.25": []
  answers[] = "www.shop.example. 1 IN A 192.0.2.31": []
  answers[] = "www.shop.example. 1 IN A 192.0.2.32": []
  answers[] = "www.shop.example. 1 IN A 198.51.100.10": []
  answers[] = "www.shop.example. 1 IN A 198.51.100.24": []
  answers[] = "www.shop.example. 1 IN A 198.51.100.26": []
  answers[] = "www.shop.example. 1 IN A 198.51.100.33": []
  exit 0: []
store of shop, query cart.apps.shop.example --server 127.0.0.1:{{dns}} --json:
  answers: [2 items]
  answers[] = "cart.apps.shop.example. 1 IN A 192.0.2.50": []
  answers[] = "cart.apps.shop.example. 1 IN A 198.51.100.23": []
  exit 0: []
store of shop, GET /api/v1/explain?name=new.shop.example&client=10.40.0.0/24:
  names[].decision.variants[] = 1 ["near/iad/198.51.100.40"]: []
  status 200: []
store of shop, GET /api/v1/explain?name=near.shop.example&client=5.0.0.0/24:
  names[].decision.variants[] = 1 ["near/fra/192.0.2.40"]: []
  status 200: []
store of shop, GET /api/v1/explain?name=near.shop.example&client=5.0.2.0/24:
  names[].decision.variants[] = 1 ["near/iad/198.51.100.40"]: []
  status 200: []
store of shop, POST /api/v1/overrides (revoked by ns2):
  status 401: []
store of shop, POST /api/v1/overrides (revoked by ns1):
  status 401: []
store of shop, POST /api/v1/overrides (expiring):
  status 200: []
store of shop, PUT /api/v1/services/web/pools/fra/sources/asg:
  added = ["web/fra/192.0.2.27"]: []
  removed = ["web/fra/192.0.2.21"]: []
  status 200: []
store of shop, POST /api/v1/alerts (one alert of a target):
  cleared: [1 items]
  'cleared[] = "alert-1ba389a2b35f-mjuohs00-1" "web/sin/203.0.113.10" "alert Disk: disk full"': []
  status 200: []
