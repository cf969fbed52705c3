import { listSpans, reachBack, settleLosses } from './losses.ts'

const HOUR = 3_600_000
const lossAt = (from, more) => ({ site: 'fra', incident: null, from, to: from + 2000, lostMs: 1, ...more })

test('a day keeps its 50 costliest incidents, its 5 costliest other periods, and those that may still grow', () => {
  const periods = Array.from({ length: 20 }, (_, i) => lossAt(i * HOUR, { lostMs: 20 - i }))
  const incidents = Array.from({ length: 60 }, (_, i) => lossAt(0, { incident: `fra-${i}`, lostMs: 100 + i }))
  const kept = settleLosses([...periods, ...incidents], [], 19 * HOUR + 60_000)
  expect(kept.slice(49).map(({ lostMs }) => lostMs)).toEqual([110, 20, 19, 18, 17, 16, 1])
})

test('an incident with an unknown start reaches back for at most 30 minutes, and only at its own site', () => {
  const span = { incident: 'fra-1', site: 'fra', from: HOUR, to: 2 * HOUR, mayBeLate: true }
  const noise = (more) => Array.from({ length: 60 }, (_, minute) => lossAt(minute * 60_000, more))
  expect(reachBack(span, noise()).from).toBe(HOUR / 2)
  for (const other of [{ site: 'iad' }, { incident: 'fra-0' }, { lostMs: 0 }])
    expect(reachBack(span, noise(other)).from).toBe(HOUR)
  expect(reachBack({ ...span, mayBeLate: false }, noise()).from).toBe(HOUR)
})

test.each([
  ['gets a loss at its site', lossAt(2 * HOUR), 'fra-1'],
  ['gets answers without an address', lossAt(2 * HOUR, { site: null }), 'fra-1'],
  ['gets no loss at another site', lossAt(2 * HOUR, { site: 'iad' }), null],
  ['gets no loss before the service joined it', lossAt(HOUR - 30_000), null],
  ['gets no loss after the service recovered', lossAt(4 * HOUR), null],
  ['gets no period that began long before it', lossAt(0, { to: 2 * HOUR }), null],
])('an incident %s', (_, loss, incident) => {
  const services = [{ service: 'web', outages: [{ began: { earliest: HOUR }, ended: { latest: 3 * HOUR } }] }]
  const spans = listSpans([{ id: 'fra-1', site: 'fra', firstFailureAt: 0, cachesExpireAt: HOUR, services }], 5 * HOUR)
  expect(settleLosses([loss], spans.get('web'), 5 * HOUR)).toMatchObject([{ incident }])
})

test('an incident keeps its last losses if another begins seconds after it', () => {
  const incidentFrom = (id, earliest, latest) => {
    return {
      id,
      site: 'fra',
      cachesExpireAt: 0,
      services: [{ service: 'web', outages: [{ began: { earliest }, ended: { latest } }] }],
    }
  }
  const spans = listSpans([incidentFrom('fra-2', 65_000, 90_000), incidentFrom('fra-1', 0, 60_000)], 90_000)
  const losses = [lossAt(56_000, { lostMs: 2 }), lossAt(66_000)]
  expect(settleLosses(losses, spans.get('web'), 90_000)).toMatchObject([{ incident: 'fra-1' }, { incident: 'fra-2' }])
})
