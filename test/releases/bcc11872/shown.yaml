# Recorded by "npm run freeze". Do not edit. All keys and tokens were made for this test.
state directory, GET /readyz:
  status 200: []
state directory, GET /api/v1/overrides:
  overrides: [2 items]
  overrides[] = "74cc3c9b24" "web/sin" "down" "flood" "bob" "2026-12-28T07:33:43.491Z" "2026-12-28T07:33:43.491Z" "2027-01-27T07:33:43.491Z": []
  overrides[] = "760ba37d7d" "web/fra/192.0.2.12" "drain" "kernel" "alice" "2026-12-28T07:33:42.694Z" "2026-12-28T07:33:42.694Z" null: []
  planned: [1 items]
  planned[] = "74cc3c9b25" "site:iad" "drain" "planned" "alice" "2026-12-28T07:33:44.331Z" "2198-01-01T00:00:00.000Z" "2198-01-01T04:00:00.000Z": []
  status 200: []
state directory, GET /api/v1/acme:
  challenges[] = "_acme-challenge.www.gslb.example." "frozen-frozen-frozen-frozen-frozen-frozen-0" "certbot" "2027-01-04T07:33:45.106Z": []
  status 200: []
state directory, GET /api/v1/audit:
  actions[].override = "74cc3c9b24" "flood": []
  actions[].override = "74cc3c9b25" "planned": []
  actions[].override = "760ba37d7d" "kernel": []
  actions[].override = "760ba37d7e" "cleared": []
  status 200: []
state directory, GET /api/v1/incidents:
  incidents[] = "fra-20261228T073341Z" "fra" "2026-12-28T07:33:41.636Z": []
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
  answers[] = "gslb.example. 3600 IN DNSKEY 257 3 13 9QQiDyvFTIa/E20d3AkpGXJWF2ll/X9Xk93DZfn4UAIKQLzhixIDbXAbqLEOMb1VJwO/RaSTaRO0mpQ4UGq+AA==": []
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
  overrides[] = "74cc3c9b24" "web/sin" "down" "flood" "bob" "2026-12-28T07:33:43.491Z" "2026-12-28T07:33:43.491Z" "2027-01-27T07:33:43.491Z": []
  overrides[] = "760ba37d7d" "web/fra/192.0.2.12" "drain" "kernel" "alice" "2026-12-28T07:33:42.694Z" "2026-12-28T07:33:42.694Z" null: []
  planned: [1 items]
  planned[] = "74cc3c9b25" "site:iad" "drain" "planned" "alice" "2026-12-28T07:33:44.331Z" "2198-01-01T00:00:00.000Z" "2198-01-01T04:00:00.000Z": []
  status 200: []
store, GET /api/v1/acme:
  challenges[] = "_acme-challenge.www.gslb.example." "frozen-frozen-frozen-frozen-frozen-frozen-0" "certbot" "2027-01-04T07:33:45.106Z": []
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
  head = "015a21e100": []
  rollouts: [4 items]
  rollouts[] = "015a21e100" "04a72d1132" 4 "rollback" "e2b77ed853cbb2b78a138406deb6f3695d13962a31407168bdd422a117ceb9e8" "root" "back" "Back to the revision of rollout b2db901d0a." "done": []
  'rollouts[] = "04a72d1132" "b2db901d0a" 3 "apply" "a79964be80b407bce2e822658a4e20bb7c9261d2deb0659bfec8041c78fea17a" "root" "third" "Plan: no clients move between sites.\n~ note.shop.example. TXT 3600 \"second revision\" -> 3600 \"third revision\"\n~ file shop.zone changed" "done"': []
  'rollouts[] = "aa2868eec9" null 1 "apply" "014eaa71a2e614f701a54d979dc6e1fd875cb8067a8ed1f0eeb198f764206367" "root" "first" "Plan: 1 name removed; 59.6 % of the clients (by population) of near move.\n- old.shop.example. is no longer steered (was near)\n~ moved.shop.example. is steered by web, was near\n+ new.shop.example. is steered by near\n~ near, then web A: 59.6 % of clients (by population) move\n~ note.shop.example. TXT 3600 \"own file\" -> 3600 \"first revision\"\n+ guarantees added\n~ file names.txt changed\n~ file shop.zone changed" "done"': []
  'rollouts[] = "b2db901d0a" "aa2868eec9" 2 "apply" "e2b77ed853cbb2b78a138406deb6f3695d13962a31407168bdd422a117ceb9e8" "root" "second" "Plan: no clients move between sites.\n~ note.shop.example. TXT 3600 \"first revision\" -> 3600 \"second revision\"\n~ file shop.zone changed" "done"': []
  status 200: []
state directory of shop, query note.shop.example TXT --server 127.0.0.1:{{dns}} --json:
  answers[] = "note.shop.example. 3600 IN TXT \"second revision\"": []
  exit 0: []
state directory of shop, GET /api/v1/sources:
  lists: [10 items]
  lists[] = "cart.apps.shop.example" "iad" "cluster" [{"address":"198.51.100.23","weight":1}] "admin" null: []
  lists[] = "web" "fra" "asg" [{"address":"192.0.2.21","weight":1},{"address":"192.0.2.22","weight":7}] "asg" null: []
  lists[] = "web" "fra" "file:plain" [{"address":"192.0.2.31","weight":4}] "scratch/plain.txt of 2026-12-28T07:33:53.433Z" null: []
  lists[] = "web" "fra" "file:sd" [{"address":"192.0.2.32","weight":1}] "scratch/targets.json job=web of 2026-12-28T07:33:53.433Z" null: []
  lists[] = "web" "fra" "file:yaml" [{"address":"192.0.2.34","weight":1}] "scratch/targets.yaml of 2026-12-28T07:33:53.433Z" null: []
  lists[] = "web" "fra" "pods" [{"address":"192.0.2.35","weight":1},{"address":"192.0.2.36","weight":1,"ready":false}] "admin" null: []
  lists[] = "web" "fra" "update:fra" [{"address":"192.0.2.25","weight":1}] "update:fra" null: []
  lists[] = "web" "iad" "endpoint:198.51.100.24" [{"address":"198.51.100.24","weight":2}] "root" "2027-10-24T07:34:33.417Z": []
  lists[] = "web" "iad" "shrunk" [{"address":"198.51.100.26","weight":1,"heldUntil":"2026-12-28T08:34:30.218Z"}] "admin" null: []
  lists[] = "web" "iad" "srv:consul" [{"address":"198.51.100.33","weight":5},{"address":"198.51.100.34","weight":5,"standby":true}] "_web._tcp.cdn.example." null: []
  status 200: []
state directory of shop, GET /api/v1/overrides:
  overrides: [4 items]
  overrides[] = "4fc82c1f51" "site:sin" "drain" null "running" "admin" "2026-12-28T07:34:45.426Z" "2026-12-28T07:34:45.426Z" "2026-12-29T07:34:45.426Z": []
  'overrides[] = "alert-1ba389a2b35f-mjuohs00-1016364021670" "web/sin/203.0.113.10" "drain" null "alert Disk: disk full" "pager" "2026-12-28T07:34:47.308Z" "2026-12-28T07:34:47.308Z" "2027-01-04T07:34:47.308Z"': []
  overrides[] = "alert-91367d4550b6-mjuohs00-266720677997" "near/sin" "drain" null "alert Errors (and 1 more)" "pager" "2026-12-28T07:34:47.308Z" "2026-12-28T07:34:47.308Z" "2027-01-04T07:34:47.308Z": []
  overrides[] = "be2826e628" "near/fra" "drain" 0.25 "quarter" "alice" "2026-12-28T07:34:45.978Z" "2026-12-28T07:34:45.978Z" null: []
  planned: [1 items]
  planned[] = "78d4fadb91" "site:iad" "drain" 0.1 "tenth" "alice" "2026-12-28T07:34:46.995Z" "2198-01-01T00:00:00.000Z" "2198-01-01T04:00:00.000Z": []
  status 200: []
state directory of shop, GET /api/v1/drills/{{clearedDrill}}:
  end = {"at":"2026-12-28T07:34:45.082Z","clearedBy":"root"}: []
  status 200: []
state directory of shop, GET /api/v1/drills/{{runningDrill}}:
  end = null: []
  status 200: []
state directory of shop, GET /api/v1/acme:
  challenges[] = "_acme-challenge.www.shop.example." "updated" "update:acme" "2026-12-28T08:34:33.707Z": []
  status 200: []
state directory of shop, query www.shop.example --server 127.0.0.1:{{dns}} --json:
  answers: [12 items]
  answers[] = "www.shop.example. 1 IN A 192.0.2.10": []
  answers[] = "www.shop.example. 1 IN A 192.0.2.21": []
  answers[] = "www.shop.example. 1 IN A 192.0.2.22": []
  answers[] = "www.shop.example. 1 IN A 192.0.2.25": []
  answers[] = "www.shop.example. 1 IN A 192.0.2.31": []
  answers[] = "www.shop.example. 1 IN A 192.0.2.32": []
  answers[] = "www.shop.example. 1 IN A 192.0.2.34": []
  answers[] = "www.shop.example. 1 IN A 192.0.2.35": []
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
state directory of shop, GET /api/v1/explain?name=few.shop.example&client=5.0.0.0/24:
  names[].decision.variants[] = 0.5 ["few/fra/192.0.2.90","few/fra/192.0.2.91"]: []
  names[].decision.variants[] = 0.5 ["few/fra/192.0.2.91","few/fra/192.0.2.90"]: []
  status 200: []
state directory of shop, GET /api/v1/config:
  files = "$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\nnote TXT \"second revision\"\n" "listed web\nnew near\nmoved web\n": []
  head = "015a21e100": []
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
  names[].decision.variants[].endpoints[] = "web/fra/192.0.2.34": []
  names[].decision.variants[].endpoints[] = "web/fra/192.0.2.35": []
  names[].decision.variants[].endpoints[] = "web/iad/198.51.100.10": []
  names[].decision.variants[].endpoints[] = "web/iad/198.51.100.24": []
  names[].decision.variants[].endpoints[] = "web/iad/198.51.100.26": []
  names[].decision.variants[].endpoints[] = "web/iad/198.51.100.33": []
  status 200: []
state directory of shop, GET /api/v1/audit?to={{listedAt}}&limit=1000:
  actions[] = "2026-12-28T07:34:00.145Z" "configuration" null "start": []
  actions[] = "2026-12-28T07:34:06.409Z" "configuration" null "root": []
  actions[] = "2026-12-28T07:34:10.190Z" "problem" "began" null: []
  actions[] = "2026-12-28T07:34:14.014Z" "configuration" null "root": []
  actions[] = "2026-12-28T07:34:20.190Z" "configuration" null "": []
  actions[] = "2026-12-28T07:34:22.876Z" "configuration" null "root": []
  actions[] = "2026-12-28T07:34:27.940Z" "configuration" null "root": []
  actions[] = "2026-12-28T07:34:40.213Z" "problem" "began" null: []
  actions[] = "2026-12-28T07:34:44.385Z" "override" "made" "admin": []
  sources[] = "2026-12-28T07:34:01.400Z" "web" "iad" "srv:consul" "_web._tcp.cdn.example." ["198.51.100.33","198.51.100.34"] []: []
  sources[] = "2026-12-28T07:34:01.420Z" "web" "fra" "file:sd" "scratch/targets.json job=web of 2026-12-28T07:33:53.433Z" ["192.0.2.32"] []: []
  sources[] = "2026-12-28T07:34:01.436Z" "web" "fra" "file:plain" "scratch/plain.txt of 2026-12-28T07:33:53.433Z" ["192.0.2.31"] []: []
  sources[] = "2026-12-28T07:34:01.448Z" "web" "fra" "file:yaml" "scratch/targets.yaml of 2026-12-28T07:33:53.433Z" ["192.0.2.34"] []: []
  sources[] = "2026-12-28T07:34:30.043Z" "web" "fra" "asg" "asg" ["192.0.2.21","192.0.2.22"] []: []
  sources[] = "2026-12-28T07:34:30.104Z" "web" "fra" "gone" "admin" ["192.0.2.29"] []: []
  sources[] = "2026-12-28T07:34:30.172Z" "web" "iad" "shrunk" "admin" ["198.51.100.26"] []: []
  sources[] = "2026-12-28T07:34:30.295Z" "cart.apps.shop.example" "iad" "cluster" "admin" ["198.51.100.23"] []: []
  sources[] = "2026-12-28T07:34:30.375Z" "web" "fra" "pods" "admin" ["192.0.2.35","192.0.2.36"] []: []
  sources[] = "2026-12-28T07:34:31.784Z" "web" "iad" "endpoint:198.51.100.28" "root" ["198.51.100.28"] []: []
  sources[] = "2026-12-28T07:34:31.930Z" "web" "fra" "update:fra" "update:fra" ["192.0.2.28"] []: []
  sources[] = "2026-12-28T07:34:31.975Z" "web" "fra" "update:fra" "update:fra" [] ["192.0.2.28"]: []
  sources[] = "2026-12-28T07:34:33.446Z" "web" "iad" "endpoint:198.51.100.24" "root" ["198.51.100.24"] []: []
  sources[] = "2026-12-28T07:34:33.622Z" "web" "fra" "update:fra" "update:fra" ["192.0.2.25"] []: []
  sources[] = "2026-12-28T07:34:42.071Z" "web" "iad" "endpoint:198.51.100.28" "" [] ["198.51.100.28"]: []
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
  'cleared[] = "alert-1ba389a2b35f-mjuohs00-1016364021670" "web/sin/203.0.113.10" "alert Disk: disk full"': []
  status 200: []
state directory of shop, POST /api/v1/alerts (both alerts of a target):
  cleared[] = "alert-91367d4550b6-mjuohs00-266720677997" "near/sin" "alert Errors (and 1 more)": []
  status 200: []
state directory of shop, GET /api/v1/overrides (after the alerts):
  overrides: [2 items]
  overrides[] = "near/fra" "quarter": []
  overrides[] = "site:sin" "running": []
  status 200: []
state directory of shop, shop/fra.key shop.example delete www A 192.0.2.25:
  rcode 0: []
state directory of shop, GET /api/v1/sources (changed):
  lists: [9 items]
  lists[] = "asg" [{"address":"192.0.2.22","weight":1},{"address":"192.0.2.27","weight":1}]: []
  lists[] = "cluster" [{"address":"198.51.100.23","weight":1}]: []
  lists[] = "endpoint:198.51.100.24" [{"address":"198.51.100.24","weight":2}]: []
  lists[] = "file:plain" [{"address":"192.0.2.31","weight":4}]: []
  lists[] = "file:sd" [{"address":"192.0.2.32","weight":1}]: []
  lists[] = "file:yaml" [{"address":"192.0.2.34","weight":1}]: []
  lists[] = "pods" [{"address":"192.0.2.35","weight":1},{"address":"192.0.2.36","weight":1,"ready":false}]: []
  lists[] = "shrunk" [{"address":"198.51.100.26","weight":1,"heldUntil":"2026-12-28T08:34:30.218Z"}]: []
  lists[] = "srv:consul" [{"address":"198.51.100.33","weight":5},{"address":"198.51.100.34","weight":5,"standby":true}]: []
  status 200: []
state directory of shop, POST /api/v1/rollbacks:
  status 201: []
state directory of shop, query note.shop.example TXT --server 127.0.0.1:{{dns}} --json (rolled back):
  answers[] = "note.shop.example. 3600 IN TXT \"first revision\"": []
  exit 0: []
spare files of shop, query note.shop.example TXT --server 127.0.0.1:{{dns}} --json:
  answers[] = "note.shop.example. 3600 IN TXT \"second revision\"": []
  exit 0: []
spare files of shop, GET /api/v1/overrides:
  overrides[] = "be2826e628" "near/fra" "drain" 0.25 "quarter" "alice" "2026-12-28T07:34:45.978Z" "2026-12-28T07:34:45.978Z" null: []
  planned[] = "78d4fadb91" "site:iad" "drain" 0.1 "tenth" "alice" "2026-12-28T07:34:46.995Z" "2198-01-01T00:00:00.000Z" "2198-01-01T04:00:00.000Z": []
  status 200: []
spare files of shop, POST /api/v1/overrides (revoked by ns2):
  status 401: []
spare files of shop, POST /api/v1/rollbacks:
  status 201: []
spare files of shop, query note.shop.example TXT --server 127.0.0.1:{{dns}} --json (rolled back):
  answers[] = "note.shop.example. 3600 IN TXT \"third revision\"": []
  exit 0: []
edited own files, GET /readyz:
  status 200: []
edited own files, query note.shop.example TXT --server 127.0.0.1:{{dns}} --json:
  answers[] = "note.shop.example. 3600 IN TXT \"first revision\"": []
  exit 0: []
edited own files, rollback --yes:
  exit 0: []
edited own files, query note.shop.example TXT --server 127.0.0.1:{{dns}} --json (rolled back):
  answers[] = "note.shop.example. 3600 IN TXT \"own file\"": []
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
  head = "015a21e100": []
  rollouts: [4 items]
  rollouts[] = "015a21e100" "04a72d1132" 4 "rollback" "e2b77ed853cbb2b78a138406deb6f3695d13962a31407168bdd422a117ceb9e8" "root" "back" "Back to the revision of rollout b2db901d0a." "done": []
  'rollouts[] = "04a72d1132" "b2db901d0a" 3 "apply" "a79964be80b407bce2e822658a4e20bb7c9261d2deb0659bfec8041c78fea17a" "root" "third" "Plan: no clients move between sites.\n~ note.shop.example. TXT 3600 \"second revision\" -> 3600 \"third revision\"\n~ file shop.zone changed" "done"': []
  'rollouts[] = "aa2868eec9" null 1 "apply" "014eaa71a2e614f701a54d979dc6e1fd875cb8067a8ed1f0eeb198f764206367" "root" "first" "Plan: 1 name removed; 59.6 % of the clients (by population) of near move.\n- old.shop.example. is no longer steered (was near)\n~ moved.shop.example. is steered by web, was near\n+ new.shop.example. is steered by near\n~ near, then web A: 59.6 % of clients (by population) move\n~ note.shop.example. TXT 3600 \"own file\" -> 3600 \"first revision\"\n+ guarantees added\n~ file names.txt changed\n~ file shop.zone changed" "done"': []
  'rollouts[] = "b2db901d0a" "aa2868eec9" 2 "apply" "e2b77ed853cbb2b78a138406deb6f3695d13962a31407168bdd422a117ceb9e8" "root" "second" "Plan: no clients move between sites.\n~ note.shop.example. TXT 3600 \"first revision\" -> 3600 \"second revision\"\n~ file shop.zone changed" "done"': []
  status 200: []
store of shop, query note.shop.example TXT --server 127.0.0.1:{{dns}} --json:
  answers[] = "note.shop.example. 3600 IN TXT \"second revision\"": []
  exit 0: []
store of shop, GET /api/v1/sources:
  lists: [10 items]
  lists[] = "cart.apps.shop.example" "iad" "cluster" [{"address":"198.51.100.23","weight":1}] "admin" null: []
  lists[] = "web" "fra" "asg" [{"address":"192.0.2.21","weight":1},{"address":"192.0.2.22","weight":7}] "asg" null: []
  lists[] = "web" "fra" "file:plain" [{"address":"192.0.2.31","weight":4}] "scratch/plain.txt of 2026-12-28T07:33:53.433Z" null: []
  lists[] = "web" "fra" "file:sd" [{"address":"192.0.2.32","weight":1}] "scratch/targets.json job=web of 2026-12-28T07:33:53.433Z" null: []
  lists[] = "web" "fra" "file:yaml" [{"address":"192.0.2.34","weight":1}] "scratch/targets.yaml of 2026-12-28T07:33:53.433Z" null: []
  lists[] = "web" "fra" "pods" [{"address":"192.0.2.35","weight":1},{"address":"192.0.2.36","weight":1,"ready":false}] "admin" null: []
  lists[] = "web" "fra" "update:fra" [{"address":"192.0.2.25","weight":1}] "update:fra" null: []
  lists[] = "web" "iad" "endpoint:198.51.100.24" [{"address":"198.51.100.24","weight":2}] "root" "2027-10-24T07:34:33.417Z": []
  lists[] = "web" "iad" "shrunk" [{"address":"198.51.100.26","weight":1,"heldUntil":"2026-12-28T08:34:30.218Z"}] "admin" null: []
  lists[] = "web" "iad" "srv:consul" [{"address":"198.51.100.33","weight":5},{"address":"198.51.100.34","weight":5,"standby":true}] "_web._tcp.cdn.example." null: []
  status 200: []
store of shop, GET /api/v1/overrides:
  overrides: [4 items]
  overrides[] = "4fc82c1f51" "site:sin" "drain" null "running" "admin" "2026-12-28T07:34:45.426Z" "2026-12-28T07:34:45.426Z" "2026-12-29T07:34:45.426Z": []
  'overrides[] = "alert-1ba389a2b35f-mjuohs00-1016364021670" "web/sin/203.0.113.10" "drain" null "alert Disk: disk full" "pager" "2026-12-28T07:34:47.308Z" "2026-12-28T07:34:47.308Z" "2027-01-04T07:34:47.308Z"': []
  overrides[] = "alert-91367d4550b6-mjuohs00-266720677997" "near/sin" "drain" null "alert Errors (and 1 more)" "pager" "2026-12-28T07:34:47.308Z" "2026-12-28T07:34:47.308Z" "2027-01-04T07:34:47.308Z": []
  overrides[] = "be2826e628" "near/fra" "drain" 0.25 "quarter" "alice" "2026-12-28T07:34:45.978Z" "2026-12-28T07:34:45.978Z" null: []
  planned: [1 items]
  planned[] = "78d4fadb91" "site:iad" "drain" 0.1 "tenth" "alice" "2026-12-28T07:34:46.995Z" "2198-01-01T00:00:00.000Z" "2198-01-01T04:00:00.000Z": []
  status 200: []
store of shop, GET /api/v1/drills/{{clearedDrill}}:
  end = {"at":"2026-12-28T07:34:45.082Z","clearedBy":"root"}: []
  status 200: []
store of shop, GET /api/v1/drills/{{runningDrill}}:
  end = null: []
  status 200: []
store of shop, GET /api/v1/acme:
  challenges[] = "_acme-challenge.www.shop.example." "updated" "update:acme" "2026-12-28T08:34:33.707Z": []
  status 200: []
store of shop, query www.shop.example --server 127.0.0.1:{{dns}} --json:
  answers: [12 items]
  answers[] = "www.shop.example. 1 IN A 192.0.2.10": []
  answers[] = "www.shop.example. 1 IN A 192.0.2.21": []
  answers[] = "www.shop.example. 1 IN A 192.0.2.22": []
  answers[] = "www.shop.example. 1 IN A 192.0.2.25": []
  answers[] = "www.shop.example. 1 IN A 192.0.2.31": []
  answers[] = "www.shop.example. 1 IN A 192.0.2.32": []
  answers[] = "www.shop.example. 1 IN A 192.0.2.34": []
  answers[] = "www.shop.example. 1 IN A 192.0.2.35": []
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
store of shop, GET /api/v1/explain?name=few.shop.example&client=5.0.0.0/24:
  names[].decision.variants[] = 0.5 ["few/fra/192.0.2.90","few/fra/192.0.2.91"]: []
  names[].decision.variants[] = 0.5 ["few/fra/192.0.2.91","few/fra/192.0.2.90"]: []
  status 200: []
store of shop, GET /api/v1/config:
  files = "$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\nnote TXT \"second revision\"\n" "listed web\nnew near\nmoved web\n": []
  head = "015a21e100": []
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
  'cleared[] = "alert-1ba389a2b35f-mjuohs00-1016364021670" "web/sin/203.0.113.10" "alert Disk: disk full"': []
  status 200: []
store of shop, POST /api/v1/overrides:
  status 201: []
store of shop, query few.shop.example --server 127.0.0.1:{{dns}} --json:
  answers[] = "few.shop.example. 1 IN A 198.51.100.90": []
  exit 0: []
