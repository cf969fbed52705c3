import { DOWN, fillHealth, UP } from '@windrose/steering'
import { fixture, placedAt, table } from '@windrose/steering/testing/fixtures'
import { ViewMoves } from './moved-clients.ts'

const CELLS = { U: UP, D: DOWN }
const STILL = { monotonicMs: () => 0 }
const NEAREST = [{ kind: 'nearest' }]

/** `verdicts` has two endpoints of fra, one of iad and one of sin: first by all votes, then in the view of clients near fra. */
function indexOf(verdicts: string, steps = NEAREST) {
  const { service } = fixture({ fra: ['U', 'U'], iad: ['U'], sin: ['U'] }, { steps, panic: 0 })
  const health = table(
    [...verdicts.replace(' ', '')].map((letter) => CELLS[letter]),
    4,
  )
  const classes = [placedAt(2, 1, 0), { ...placedAt(0, 1, 2), view: 1 }]
  return { configuration: { services: [service] }, table: { health, epochs: new Int32Array(1) }, maps: [{ classes }] }
}

const move = (from, to) => [{ service: 'web', vantage: 'vantage-1', from, to }]

test.each([
  ['cannot reach the nearest site', 'UUUU DDUU', NEAREST, move(['fra'], ['iad'])],
  ['alone reaches the nearest site', 'DDUU UUUU', NEAREST, []],
  ['loses one of the sites that share its clients', 'UUUU UUDU', [], move(['iad'], ['fra', 'sin'])],
  ['agrees that a site is down', 'DDUU DDUU', NEAREST, []],
  ['loses one endpoint of two', 'UUUU DUUU', NEAREST, []],
  ['cannot reach a site that its clients do not use', 'UUUU UUUD', NEAREST, []],
])('the status has exactly the moved clients of a vantage that %s', async (_, verdicts, steps, moved) => {
  expect(await new ViewMoves(STILL).list(indexOf(verdicts, steps))).toEqual({ moved, servicesLeftOut: 0 })
})

test('the status has no moved clients without views', async () => {
  expect(await new ViewMoves(STILL).list(indexOf('DDUU'))).toBeUndefined()
})

test('a service is compared again only when its epoch has moved', async () => {
  const clients = new ViewMoves(STILL)
  const index = indexOf('UUUU DDUU')
  await clients.list(index)
  fillHealth(index.table.health, UP)
  expect((await clients.list(index)).moved).toHaveLength(1)
  index.table.epochs[0]++
  expect((await clients.list(index)).moved).toEqual([])
})

test('services that there is no time for are counted, and compared at the next request', async () => {
  let now = 0
  let step = 1000
  const clients = new ViewMoves({ monotonicMs: () => (now += step) })
  const index = indexOf('UUUU DDUU')
  expect(await clients.list(index)).toEqual({ moved: [], servicesLeftOut: 1 })
  step = 0
  expect(await clients.list(index)).toEqual({ moved: move(['fra'], ['iad']), servicesLeftOut: 0 })
})
