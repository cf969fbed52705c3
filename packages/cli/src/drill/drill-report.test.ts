import { beginReport, observeDrill } from './drill-report.ts'
import { formatDrillMarkdown } from './report-markdown.ts'

const at = (seconds: number) => new Date(seconds * 1000).toISOString()
const BEGUN = beginReport('fra', {
  refusals: [],
  warnings: [],
  predicted: { services: [], loads: [{ site: 'fra', unit: 'rps', before: 100, after: 0, limit: 200 }], ttlSeconds: 30 },
  override: {
    id: '1',
    target: 'site:fra',
    kind: 'site',
    action: 'drain',
    reason: '<b>[x](y)',
    author: 'alice',
    createdAt: at(0),
    startsAt: at(0),
    expiresAt: at(60),
  },
  servers: { have: ['fra/ns1'], missing: [] },
})
const sample = (seconds: number, answers: number | null, load: number | null, missing: string[] = []) => ({
  now: at(seconds),
  end: null,
  servers: { have: ['fra/ns1'], missing },
  sites: [{ site: 'fra', answers, load, isReported: load !== null }],
})

test('the report counts from the last answer with the site, and adds the TTL', () => {
  const samples = [
    sample(0, 9, 100, ['iad/ns2']),
    sample(1, 0, 110),
    sample(2, 3, 90),
    sample(3, 0, 80),
    sample(20, 0, 10),
  ]
  const early = samples.reduce(observeDrill, BEGUN)
  expect(early).toMatchObject({
    inForceSeconds: 1,
    answersStoppedSeconds: 3,
    loadLeftSeconds: 20,
    trafficLeftSeconds: null,
  })
  expect(observeDrill(early, sample(40, 0, 1))).toMatchObject({
    trafficLeftSeconds: 33,
    observed: [{ peakLoad: 110, lastLoad: 1 }],
  })
})

test('without capacities the report states that answers were not measured', () => {
  const report = [sample(1, null, null), sample(40, null, null)].reduce(observeDrill, BEGUN)
  expect(formatDrillMarkdown(report)).toMatch(/not measured.*\n.*cached answer expired: after 31 s/)
})

test('a reason does not become markup', () => {
  expect(formatDrillMarkdown(BEGUN)).toContain('\\<b\\>\\[x\\](y)')
})
