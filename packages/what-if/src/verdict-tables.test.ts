import type { Override } from '@windrose/overrides'
import { cellVerdict, healthOf, isDrained, Verdict } from '@windrose/steering'
import {
  allUp,
  assume,
  type CheckedEndpoints,
  carryOver,
  forcedAmong,
  underOverrides,
  type VerdictTable,
} from './verdict-tables.ts'

/** Endpoints by id, in the order of the table; the vantages have views. */
function evaluated(ids: readonly string[], vantages: readonly string[] = []): VerdictTable {
  return {
    services: [],
    sites: [],
    endpoints: ids.map((id, index) => ({ endpoint: { index, id } })),
    health: {
      vantages: vantages.map((name) => ({ name })),
      views: vantages.length > 0 ? 'on' : 'off',
    },
  } as unknown as VerdictTable
}

const FRA = 'web/fra/192.0.2.1'
const IAD = 'web/iad/192.0.2.2'
const SIN = 'web/sin/192.0.2.3'

/** Creates rows of views, each with the verdicts of the endpoints. */
function words({ configuration, health }: CheckedEndpoints): string[] {
  const { endpoints } = configuration
  return Array.from({ length: health.cells.length / endpoints.length }, (_, view) =>
    endpoints
      .map(({ endpoint }) => {
        const cell = healthOf(health, endpoint.index, view)
        const verdict = ['unknown', 'up', 'down'][cellVerdict(cell)]!
        return `${verdict}${isDrained(cell) ? ' drained' : ''}${cell.isForced ? ' forced' : ''}`
      })
      .join(', '),
  )
}

const site = (name: string, verdict: typeof Verdict.up | typeof Verdict.down) => ({
  target: { kind: 'site', site: name } as const,
  verdict,
})
const override = (action: Override['action'], target: Override['target']): Override => ({
  id: action,
  target,
  action,
  reason: '',
  author: '',
  createdAt: 1,
})

test('an assumed verdict applies to every view, and the last one wins', () => {
  const table = allUp(evaluated([FRA, IAD], ['eu', 'us']))
  expect(words(table)).toEqual(['up, up', 'up, up', 'up, up'])
  expect(words(assume(table, [site('fra', Verdict.down)]))).toEqual(['down, up', 'down, up', 'down, up'])
  expect(words(assume(table, [site('fra', Verdict.down), site('*', Verdict.up)]))).toEqual(words(table))
})

test('assumptions do not change the table that they start from', () => {
  const table = allUp(evaluated([FRA, IAD]))
  assume(table, [site('fra', Verdict.down)])
  underOverrides(table, [override('down', { kind: 'site', site: 'fra' })], 5)
  expect(words(table)).toEqual(['up, up'])
})

test('overrides replace verdicts: the most specific one counts, and of equal ones the strongest', () => {
  const configuration = evaluated([FRA, IAD])
  const table = assume(allUp(configuration), [site('fra', Verdict.down)])
  const under = (...overrides: Override[]): string[] =>
    words({ configuration, health: underOverrides(table, overrides, 5) })
  expect(under()).toEqual(['down, up'])
  expect(under(override('drain', { kind: 'site', site: '*' }))).toEqual(['down drained, up drained'])
  const up = override('up', { kind: 'pool', service: 'web', site: 'fra' })
  expect(under(up, override('drain', { kind: 'site', site: 'fra' }))).toEqual(['up forced, up'])
  const [down, drain] = (['down', 'drain'] as const).map((action) => override(action, { kind: 'site', site: 'iad' }))
  expect(under(down!, drain!)).toEqual(['down, down forced'])
  const ended = { ...override('down', { kind: 'site', site: 'iad' }), expiresAt: 4 }
  expect(under(ended)).toEqual(['down, up'])
})

test('endpoints of one id keep their verdicts in another configuration, new ones are up and listed', () => {
  const table = assume(allUp(evaluated([FRA, IAD], ['eu'])), [site('iad', Verdict.down)])
  table.health.cells[2] = table.health.cells[1]!
  table.health.roundTrips[2] = 1500
  expect(words(table)).toEqual(['up, down', 'down, down'])
  const other = carryOver(table, evaluated([SIN, IAD, FRA], ['us', 'eu']))
  expect(words(other)).toEqual(['up, down, up', 'up, down, up', 'up, down, down'])
  expect([...other.health.roundTrips]).toEqual([0, 0, 0, 0, 0, 0, 0, 0, 1500])
  expect(other.unknown).toEqual([SIN])
})

test('endpoints that an override forces are listed', () => {
  const configuration = evaluated([FRA, IAD])
  const health = underOverrides(allUp(configuration), [override('up', { kind: 'service', service: 'web' })], 5)
  expect(forcedAmong(configuration, health, [{ kind: 'site', site: 'fra' }])).toEqual([FRA])
  expect(forcedAmong(configuration, allUp(configuration).health, [{ kind: 'site', site: 'fra' }])).toEqual([])
})
