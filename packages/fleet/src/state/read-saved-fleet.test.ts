import { readSavedFleet } from './read-saved-fleet.ts'

const WHOLE = {
  verdicts: { '': { 'web/fra/192.0.2.1': [1, 0, 0, 0, 0, 0] } },
  prober: {
    seenUp: ['192.0.2.1'],
    control: [],
    list: 'abc',
    words: 'AQ',
    hosts: { 'example.org': ['k'] },
    stopgaps: ['k'],
  },
  exchange: { start: 1.5, incarnation: 7, entries: { 'server:fra/ns1': 'text' } },
  overrides: { made: [], cleared: [] },
  challenges: { made: [], cleared: [] },
  revoked: { made: [], cleared: [] },
  pushes: {},
  shares: { sites: {}, sought: 0 },
}

test('a state file is read whole, also with fields of a later release', () => {
  expect(readSavedFleet({ ...WHOLE, later: 1 })).toEqual(WHOLE)
})

test.each([
  [{ verdicts: { ...WHOLE.verdicts, eu: null, us: { web: 1 } } }, {}],
  [{ verdicts: 'none' }, { verdicts: {} }],
  [{ prober: 1 }, { prober: undefined }],
  [{ prober: { ...WHOLE.prober, seenUp: 1 } }, { prober: { ...WHOLE.prober, seenUp: [] } }],
  [{ exchange: { ...WHOLE.exchange, incarnation: 1e300 } }, { exchange: { ...WHOLE.exchange, incarnation: 0 } }],
  [{ exchange: { ...WHOLE.exchange, entries: { ...WHOLE.exchange.entries, other: 1 } } }, {}],
])('a state file with %j loses only what is malformed', (malformed, lost) => {
  expect(readSavedFleet({ ...WHOLE, ...malformed })).toEqual({ ...WHOLE, ...lost })
})
