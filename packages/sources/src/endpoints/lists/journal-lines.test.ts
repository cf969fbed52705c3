import fc from 'fast-check'
import { formatJournalLine, formatSavedAt, readJournal } from './journal-lines.ts'
import { SourceRegistry } from './source-registry.ts'
import { SteadyClock } from './steady-clock.ts'

const EPOCH = 1_700_000_000_000
const MINUTE = 60_000
const KEY = 'web/fra/asg'
const open = (wallMs) => new SourceRegistry(new SteadyClock({ wallMs: () => wallMs, monotonicMs: () => 0 }))
const LIST = {
  service: 'web',
  site: 'fra',
  source: 'asg',
  endpoints: [{ address: '192.0.2.1' }],
  since: [0],
  at: EPOCH,
  writtenAt: EPOCH,
  server: 'a/a',
  author: '',
  expiresAt: EPOCH + 10 * MINUTE,
}

function leftAfter(text, wallMs) {
  const registry = open(wallMs)
  readJournal(text, registry)
  return registry.endpointCount === 0 ? 'ended' : (registry.stateOf(KEY).lease.endsAt - wallMs) / MINUTE
}

function journalAt(savedAt) {
  const registry = open(EPOCH)
  registry.merge([LIST], 'taken')
  return formatJournalLine(registry.stateOf(KEY), 0) + formatSavedAt(open(savedAt), true)
}

test.each([
  ['at once', 0, 2],
  ['three minutes later', 3, 3],
  ['with a clock that is a year ahead', 500_000, 10],
  ['with a clock that is a year behind', -500_000, 10],
])('a lease of ten minutes has two left when the server stops; it starts %s', (_, minutes, left) => {
  const stop = EPOCH + 8 * MINUTE
  expect(leftAfter(journalAt(stop), stop + minutes * MINUTE)).toBe(left)
})

test('a lease that release 0.2.0 has saved ends by the time of day', () => {
  expect(
    [4, 11].map((minutes) =>
      leftAfter(`${JSON.stringify({ ...LIST, since: undefined, writtenAt: undefined })}\n`, EPOCH + minutes * MINUTE),
    ),
  ).toEqual([6, 'ended'])
})

test('held endpoints are read and written in a form that does not change', () => {
  const forms = [{ why: 'sudden' }, { why: 'replaced' }, { why: 'lapsed' }, { why: 'lapsed', isNeeded: true }]
  const held = forms.map((form, i) => ({ address: `192.0.2.${i}`, until: EPOCH + MINUTE, ...form }))
  const line = { ...LIST, hasLapsed: true, own: { seenAt: EPOCH, held } }
  const registry = open(EPOCH)
  readJournal(`${JSON.stringify(line)}\n${formatSavedAt(registry, true)}`, registry)
  expect(registry.stateOf(KEY).held.map(({ hold }) => hold)).toEqual(['sudden', 'replaced', 'reserve', 'lastResort'])
  expect(JSON.parse(formatJournalLine(registry.stateOf(KEY), 0))).toEqual(line)
})

test('a line with any wrong field is skipped or well-formed, and the others count', async () => {
  const own = fc.dictionary(fc.constantFrom('seenAt', 'endsAt', 'listed', 'held'), fc.oneof(fc.jsonValue(), fc.nat()))
  const more = fc.dictionary(fc.constantFrom('own', 'horizon', 'savedAt'), fc.oneof(fc.jsonValue(), own))
  await fc.assert(
    fc.property(more, fc.string(), (fields, garbage) => {
      const lines = [JSON.stringify({ ...LIST, source: 'other', ...fields }), garbage, journalAt(EPOCH)]
      expect(leftAfter(lines.join('\n'), EPOCH)).toBe(10)
    }),
  )
})

test('a process that takes over drops what the old one has found to be removed', () => {
  const old = open(EPOCH)
  const next = open(EPOCH)
  readJournal(journalAt(EPOCH), next)
  old.watermarks.adopt({ 'lease a/a': EPOCH })
  readJournal(formatSavedAt(old, true), next)
  expect(next.lists).toEqual([])
})
