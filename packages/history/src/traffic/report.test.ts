import { TrafficBody } from '@windrose/api/routes/traffic'
import fc from 'fast-check'
import { sumClasses } from './class-counts.ts'
import { readTrafficReport } from './report.ts'
import { sumReports } from './sum-reports.ts'
import { KEYS_OPEN } from './time-series.ts'

const NOW = 1_800_000_000_000

const orJunk = (shape: fc.Arbitrary<unknown>) =>
  fc.oneof({ weight: 6, arbitrary: shape }, fc.jsonValue({ maxDepth: 1 }))
const listOf = (item: fc.Arbitrary<unknown>) => orJunk(fc.array(orJunk(item), { maxLength: 3 }))
const time = orJunk(fc.integer({ min: NOW - 100_000, max: NOW + 100_000 }))
const amount = orJunk(fc.nat(1000))
const counts = listOf(fc.tuple(orJunk(fc.string()), amount))
const tally = orJunk(fc.record({ queries: counts, names: counts, sites: counts }))
const hour = orJunk(fc.record({ since: time, lists: tally, series: listOf(fc.tuple(time, tally)) }))
const classes = listOf(
  fc.record({ service: fc.string(), map: fc.constant('none'), classes: listOf(fc.tuple(amount, amount)) }),
)

test('whatever another server reports, the sums are valid', async () => {
  await fc.assert(
    fc.property(fc.record({ at: time, firstAt: time, spans: orJunk(fc.record({ hour })), classes }), (body) => {
      const report = readTrafficReport(body)
      fc.pre(report !== undefined)
      const sums = sumReports(new Map([['eu/ns2', report]]), { span: 'hour', limit: 10 }, NOW)
      expect(TrafficBody().parse(sums)).toEqual(sums)
      expect(sumClasses(undefined, [[report.classes[0], 1]])?.queries ?? 0).toBeGreaterThanOrEqual(0)
    }),
    { numRuns: 400 },
  )
})

test('a report without its times is refused', () => {
  for (const body of [null, {}, { at: NOW }, { at: -1, firstAt: NOW }]) expect(readTrafficReport(body)).toBeUndefined()
})

test('keys that are too long or too many, negative counts and unknown lists are left out', () => {
  const many = Array.from({ length: 1000 }, (_, i) => [`${i}`, 1])
  const lists = {
    names: [
      ['x'.repeat(1025), 1],
      ['negative', -1],
      ['kept', 2],
    ],
    zones: many,
    later: [['a', 1]],
  }
  expect(readTrafficReport({ at: NOW, firstAt: NOW, spans: { hour: { lists } } })?.spans.hour.lists).toEqual({
    names: [['kept', 2]],
    zones: many.slice(0, KEYS_OPEN),
  })
})
