import { parseRequest } from './read-request.ts'
import type { RouteSpec } from './route.ts'
import { ROUTES, type RouteKey } from './routes.ts'

const DRAIN = { target: 'fra', action: 'drain', reason: 'kernel update', author: 'alice' }

const refusals: Readonly<Partial<Record<RouteKey, readonly (readonly [sent: object, problem: string])[]>>> = {
  'POST /api/v1/overrides': [
    [{ ...DRAIN, target: undefined }, 'target missing: expected a site, a service, service/site'],
    [{ ...DRAIN, action: 'stop' }, 'invalid action "stop": expected drain, down or up'],
    [{ ...DRAIN, reason: ' ' }, 'invalid reason " ": expected a text of 1 to 500 characters'],
    [{ ...DRAIN, reason: 'x'.repeat(501) }, 'expected a text of 1 to 500 characters'],
    [{ ...DRAIN, for: '2 hours' }, 'invalid for "2 hours": expected a duration such as 30m, 2h or 1d'],
    [{ ...DRAIN, for: '0s' }, 'invalid for "0s": expected a duration'],
    [{ ...DRAIN, for: '999999999d' }, 'expected a duration'],
    [{ ...DRAIN, for: 7200 }, 'invalid for 7200: expected a duration'],
    [{ ...DRAIN, expires: 'tomorrow' }, 'invalid expires "tomorrow": expected one such as'],
    [{ ...DRAIN, expires: '2999-01-01T00:00:00' }, 'add the time zone'],
    [{ ...DRAIN, for: '1h', expires: '2999-01-01T00:00:00Z' }, 'send either "for" or "expires", not both'],
    [{ ...DRAIN, untill: 'x' }, 'unknown parameter "untill": expected target, action, reason'],
  ],
  'GET /api/v1/explain': [
    [{ name: 'a..b' }, 'invalid name "a..b": a label is empty'],
    [{ name: 'a', type: 'QQ' }, 'invalid type "QQ": expected a record type such as A or AAAA'],
    [{ name: 'a', client: 'x' }, 'invalid client "x": "x" is not an area'],
    [{ name: 'a', client: 'country:XX' }, 'there is no country "XX"'],
    [{ name: 'a', client: '::', classes: '3' }, 'only areas have classes'],
    [{ name: 'a', client: 'country:DE', classes: '0' }, 'invalid classes "0": expected how many'],
    [{ name: 'a', resolver: 'x' }, 'invalid resolver "x": expected the address'],
  ],
  'GET /api/v1/transitions': [[{ limit: 'all' }, 'invalid limit "all": expected a number from 1 to 1000']],
  'PUT /api/v1/push/{check}/{endpoint}': [
    [{ check: 'a', endpoint: 'b', status: 'fine' }, 'invalid status "fine": expected ok, warning, critical'],
  ],
  'DELETE /api/v1/acme/{name}': [
    [{ name: 'example.org', value: 'v1' }, 'invalid value "v1": expected the 43 characters'],
  ],
  'POST /api/v1/simulate': [
    [{ name: 'www.example.org', service: 'web' }, 'send either "service" or "name", not both'],
    [{ type: 'MX' }, 'invalid type "MX": expected A or AAAA'],
    [{ kill: 'fra' }, 'invalid kill "fra": expected a list of sites'],
    [{ drain: [1] }, 'invalid drain [1]: expected a list of sites'],
    [{ set: [{ target: 'fra', state: 'dead' }] }, 'expected a list of { target, state }'],
    [{ config: 'windrose.yaml' }, 'invalid config "windrose.yaml": expected the absolute path'],
    [{ queries: ['www.example.org'] }, 'expected recorded queries, one per line'],
  ],
  'POST /api/v1/replay': [
    [{ queries: '' }, 'config missing: expected the absolute path'],
    [{ config: '/x.yaml' }, 'queries missing: expected recorded queries'],
  ],
}

const cases = Object.entries(refusals).flatMap(([key, list]) =>
  list.map(([sent, problem]) => [key as RouteKey, sent, problem] as const),
)

test.each(cases)('%s refuses %j and says what is expected', (key, sent, problem) => {
  expect(parseRequest((ROUTES[key] as RouteSpec).input!, sent)).toEqual({ problem: expect.stringContaining(problem) })
})

test('a reason cannot forge a line in logs and tables', () => {
  const read = parseRequest(ROUTES['POST /api/v1/overrides'].input, { ...DRAIN, reason: ' a\nb\u001b[31m ' })
  expect(read).toEqual({ value: expect.objectContaining({ reason: 'a b [31m', dryRun: false }) })
})
