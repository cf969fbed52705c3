import { planHeadline } from './plan-headline.ts'

const EMPTY = {
  ...{ changed: true, failingChecks: 0, names: [], checks: [], moves: [], loads: [], losses: [], records: [] },
  ...{
    comparedAll: true,
    knowsMoves: true,
    namesGone: [],
    zonesGone: [],
    chains: [],
    sources: [],
    shifts: [],
    orphans: [],
  },
  leftOut: { names: 0, namesGone: 0, shifts: 0, orphans: 0, records: 0, settings: 0 },
}
const chain = (change, outcome) => ({ chains: [{ zone: 'test.', change, outcome, message: '' }] })
const removed = (name, type) => ({ name, type, before: ['x'], after: [], isRemoved: true })
const move = (service, to, share) => ({
  ...{ service, types: ['A'], by: 'population', moved: share },
  moves: [{ from: 'fra', to, share }],
})

test.each([
  [chain('unsigned', 'breaks'), '1 zone with a broken chain of trust (test.); no clients'],
  [chain('unsigned', 'harmless'), '1 zone no longer signed (test.); no clients'],
  [chain('keys', 'unknown'), '1 zone whose chain of trust may break (test.); no clients'],
  [chain('unsigned', 'unknown'), '1 zone whose chain of trust may break (test.); 1 zone no longer signed (test.)'],
  [chain('keys', 'harmless'), 'no clients'],
  [{ zonesGone: ['test.'], namesGone: ['test.'] }, '1 zone removed (test.); 1 name removed (test.)'],
  [{ namesGone: ['a.', 'b.', 'c.'], leftOut: { namesGone: 7 } }, '10 names removed (a., b., ...)'],
  [
    { namesGone: ['a.'], records: [removed('a.', 'TXT'), removed('b.', 'MX')] },
    '1 name removed (a.); 1 record set removed (b. MX)',
  ],
  [{ names: [{ name: 'a.', change: 'added' }], records: [removed('a.', 'A')] }, 'no clients'],
  [{ names: [{ name: 'a.', change: 'removed' }] }, '1 name no longer steered (a.)'],
  [
    { moves: [move('api', 'iad', 0.5), move('web', null, 0.1), move('shop', null, 0.01)], failingChecks: 1 },
    '10.0 % of the clients (by population) of web get no address (A), like clients of 1 other service; 1 probe failed; 50.0 % of',
  ],
  [
    { shifts: [{ service: 'web', site: 'fra', moved: 0.75, isForAll: true }] },
    '75.0 % of the clients of web at fra move to another address there; no clients move between sites.',
  ],
  [
    { shifts: ['web', 'web', 'api', 'shop'].map((service) => ({ service, site: 'fra', moved: 1, isForAll: true })) },
    '100 % of the clients of web at fra move to another address there (and 2 more services);',
  ],
  [
    {
      names: [{ name: 'a.', change: 'unserved', clients: ['web over IPv6'] }],
      moves: [{ ...move('web', null, 1), types: ['AAAA'] }],
    },
    '1 name without a healthy endpoint (a. over IPv6); 100 % of the IPv6 clients (by population) of web get no address',
  ],
])('the last line of the plan %j begins with the worst: %s', (found, start) => {
  expect(planHeadline({ ...EMPTY, ...found }).slice(0, 6 + start.length)).toBe(`Plan: ${start}`)
})
