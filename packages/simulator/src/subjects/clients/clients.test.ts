import { PromiseCoverage } from '../../coverage.ts'
import { countMoves } from '../../flapping-moves.ts'
import { faultStep, WARM_MS } from '../../history.ts'
import { play } from '../../play.ts'
import { FLEET } from '../../world/faults.ts'
import { rollingDeploys, spellStep } from '../services/routine.ts'
import { addService } from './clients.ts'
import { AMS, FENCE, ORD, shopHistory, spell } from './shop.ts'

/** Plays a service with a pool at each of two sites. The promise must hold, and must really have been judged. */
async function expectKept(promise, keys, busyMs, addSteps, samples = 11) {
  const history = shopHistory(keys, busyMs, addSteps)
  const coverage = new PromiseCoverage()
  expect((await play(history, undefined, coverage)).breach).toBeUndefined()
  expect(coverage.judged(promise)).toBeGreaterThanOrEqual(samples)
  return coverage
}

test('after both sites have flapped, clients get the one that is up', () =>
  expectKept('C1', {}, 60_000, () => [
    ...[1, 10, 20, 30].map((afterS) => spell([AMS, ORD], 'erring', afterS, 6)),
    spell([AMS], 'erring', 35),
  ]))

test.each(['quick', 'pushed'])('a spare address with the check "%s" gets nobody when all checks fail', (check) =>
  expectKept('C2', { check, ord: { addresses: [ORD, '10.2.1.99'], spare: '10.2.1.99' } }, 40_000, () => [
    spell([AMS, ORD], 'erring', 1),
  ]),
)

test('an overloaded site keeps the clients of one that is switched off', () =>
  expectKept('C2', {}, 50_000, () => [spell([AMS], 'off', 1), spell([ORD], 'overloaded', 25)]))

test.each([
  ['manual failback', 'manual', undefined],
  ['a ramp', 'failover', 120_000],
])('three rolling deploys with %s move nobody and page nobody', async (_, policy, rampMs) => {
  const ams = { addresses: [AMS, '10.1.1.2', '10.1.1.3'], minHealthy: 2 }
  const coverage = await expectKept('C3', { policy, ams }, 90_000, ({ service, history }) => {
    history.settings.rampMs = rampMs
    return rollingDeploys(service, service.pools[0], WARM_MS + 1000, 3).map(spellStep)
  })
  expect(coverage.format()).not.toContain('EC3')
})

test('a pool that fails in every minute stops moving its clients after five failures', async () => {
  expect([...(await countMoves(1, 8)).values()].filter((moves) => moves === 0 || moves > 9)).toEqual([])
})

test('with manual failback, clients stay at the second site after it has stumbled', () =>
  expectKept('C4', { policy: 'manual' }, 50_000, () => [
    spell([AMS], 'erring', 1, 35),
    spell([ORD], 'overloaded', 20, 6),
  ]))

test('clients behind a fence keep their only address when its lease ends', () =>
  expectKept('C5', { fence: FENCE, ams: { feed: 'lease' } }, 50_000, ({ owners }) => owners[0].stopRenewing(WARM_MS)))

test('a server whose disk hangs leaves a dead site', () =>
  expectKept('C6 disk', { ams: { feed: 'lease' } }, 40_000, () => [
    faultStep({ kind: 'hung', at: 'ns2' }, WARM_MS),
    spell([AMS], 'erring', 15),
  ]))

test('clients are not sent to the burnt site whose server got all pushes', () =>
  expectKept('C6 pushes', { check: 'pushed' }, 50_000, () => [faultStep({ kind: 'burn', at: 'ams' }, WARM_MS + 5000)]))

test('endpoints that push to every server are still followed after the loss of all stores', () =>
  expectKept(
    'C1',
    { check: 'pushed', pushesToAll: true },
    50_000,
    () => [faultStep({ kind: 'storeless', at: FLEET }, WARM_MS), spell([AMS], 'off', 20)],
    150,
  ))

test('status names the clients behind a fence whose nested service is empty', () =>
  expectKept('A1', { fence: FENCE, ams: { owner: 'inner', feed: 'site' } }, 30_000, ({ owners }) =>
    owners[0].list(WARM_MS, []),
  ))

test.each([
  ['with manual failback', { policy: 'manual' }],
  ['with a spare address', { ams: { addresses: [AMS, '10.1.1.99'], spare: '10.1.1.99' } }],
  ['in a nested service behind a fence', { fence: FENCE, ams: { owner: 'inner' } }],
])('a pool %s is paged when it fails', (_, keys) => expectKept('A2', keys, 50_000, () => [spell([AMS], 'off', 1)], 1))

test('clients whose last pool was drained are paged when it fails', () =>
  expectKept(
    'A2',
    { fence: FENCE },
    40_000,
    ({ owners }) => {
      owners[0].drain(WARM_MS)
      return [spell([AMS], 'off', 8)]
    },
    1,
  ))

test('clients whose last pool is emptied are paged', () =>
  expectKept(
    'A2',
    { fence: FENCE, ams: { feed: 'site' } },
    50_000,
    ({ owners }) => owners[0].list(WARM_MS + 2000, []),
    1,
  ))

/** Another service, which runs only at ams, and has a slow check. */
function addTax({ history, service }) {
  const pools = [{ owner: 'tax', site: 'ams', addresses: ['10.1.2.1'], feed: 'file' }]
  addService(history, { ...service, name: 'tax', pools, check: 'patient' }, 'ns1')
  return pools[0].addresses
}

test('a service that fails soon after the first page of its site is paged too', () =>
  expectKept('A2', {}, 70_000, (world) => [spell([AMS], 'off', 1), spell(addTax(world), 'off', 12)], 3))

test('a service that fails again while the incident of its site is open is paged again', () =>
  expectKept(
    'A2',
    {},
    130_000,
    (world) => [spell(addTax(world), 'off', 10), spell([AMS], 'off', 10, 40), spell([AMS], 'off', 80)],
    4,
  ))

test('a server that has burnt reports the fire as the survivor does', () =>
  expectKept(
    'A4',
    {},
    100_000,
    (world) => {
      addTax(world)
      return [faultStep({ kind: 'burn', at: 'ams' }, WARM_MS + 10_000, 45_000)]
    },
    6,
  ))
