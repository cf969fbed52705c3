import { decide } from '../decide.ts'
import { poolHealth } from '../pool-health.ts'
import type { Pool } from '../service.ts'
import { fixture, placedAt, served } from '../testing/fixtures.ts'

/** The pool `a` needs three endpoints. */
function needingThree(a: string, b: string, more: Partial<Pool> = {}) {
  const { service, health } = fixture({ a: a.split(' ').filter(Boolean), b: b.split(' ') })
  const pools = service.pools.map((pool, i) => (i === 0 ? { ...pool, minHealthy: 3, ...more } : pool))
  return [{ ...service, pools }, health] as const
}

function ask(...given: Parameters<typeof needingThree>) {
  const [service, health] = needingThree(...given)
  return decide(service, 'ipv4', placedAt(0), health)
}

test.each([
  ['U U U', 'a1 a2 a3', false, undefined],
  ['U U U D', 'a1 a2 a3', false, undefined],
  ['U U', 'b1', true, 2],
  ['U U D', 'b1', true, 2],
  ['U U ?', 'b1', false, 2],
  ['U U !D', 'b1', false, 2],
  ['U U +U', 'b1', true, 2],
  ['D D D', 'b1', true, undefined],
  ['', 'b1', true, 0],
])(
  'a pool of "%s" that needs three leaves its clients with %s; it has failed: %s',
  (a, expected, hasFailed, healthy) => {
    expect(served(ask(a, 'U')).join(' ')).toBe(expected)
    const [{ state, shortage }] = poolHealth(...needingThree(a, 'U'))
    expect([state === 'failed', shortage?.healthy]).toEqual([hasFailed, healthy])
  },
)

test('a pool below min_healthy serves while no other pool has enough', () => {
  expect([served(ask('U', 'D')), ask('U', 'D').basis]).toEqual([['a1'], 'panic'])
})

test('all_while_any_up does not make up for endpoints that are down', () => {
  expect(served(ask('U D D', 'U', { allWhileAnyUp: true }))).toEqual(['b1'])
})

test('the trace and the endpoints that are left out name min_healthy', () => {
  const { trace, leftOut } = ask('U U', 'U')
  expect(trace.map(({ text }) => text)).toContain(
    'a has 2 up (min_healthy is 3): it is skipped while another pool has enough',
  )
  expect(leftOut[0]!.reason).toBe('its pool is below min_healthy (up)')
})

test('the trace of an outer service names the nested one whose pools are too small', () => {
  const [service, health] = needingThree('U D', 'D')
  const pool: Pool = { site: 0, siteName: 'a', endpoints: [], nested: { service, weight: 1 } }
  const outer = { ...service, name: 'outer', pools: [pool], steps: [] }
  const texts = decide(outer, 'ipv4', placedAt(0), health).trace.map(({ text }) => text)
  expect(texts.join()).toContain(`is service ${service.name}, in which no pool has enough up`)
  expect(texts.join()).not.toContain('0 of 0')
})
