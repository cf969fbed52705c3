import assert from 'node:assert/strict'
import fc from 'fast-check'
import { BUCKETS } from '../answers/client-bucket.ts'
import type { ClientClass } from '../client-map.ts'
import { decide } from '../decide.ts'
import type { Decision, Stage } from '../decision.ts'
import { FEW } from '../decision.ts'
import type { EndpointHealth } from '../health/endpoint-health.ts'
import { UNKNOWN, Verdict } from '../health/endpoint-health.ts'
import { healthOf, mapHealth, packHealth } from '../health/health-table.ts'
import { splitTiers } from '../policies/tiers.ts'
import type { SiteShares } from '../pools/site-shares.ts'
import { allSteps, type Endpoint, type Family, type Pool, type Step } from '../service.ts'
import { anyMarkedCell } from './cells.ts'
import {
  anyClient,
  anyFixture,
  anyShares,
  type Fixture,
  probabilities,
  SMALL_DECISION_MAX,
  served,
} from './fixtures.ts'
import { anyLargeFixture } from './large-pools.ts'

/**
 * Rules that hold for every policy, whatever its steps, over random services, verdicts and clients.
 *
 * The suite has its own code to rank cells and read pools, so that it does not share mistakes with the product.
 */
export function obeysPolicyLaws(name: string, kinds: fc.Arbitrary<readonly Step['kind'][]>): void {
  const anyQuestion = fc.record({
    fixture: kinds.chain(anyFixture),
    family: fc.constantFrom<Family>('ipv4', 'ipv6'),
    client: anyClient,
    shares: anyShares,
    other: anyClient,
    anyCells: fc.iterator(anyMarkedCell),
  })

  // Decisions take most of the time, so they are made once for all laws. If a law is broken, it is run again alone to find a
  // small example.
  const seed = fc.readConfigureGlobal().seed! + ++policies
  let sampled: readonly Facts[] | undefined
  const holds = (law: string, check: (facts: Facts) => void): void =>
    test(law, async () => {
      sampled ??= (await fc.sample(anyQuestion, { seed, numRuns: RUNS })).map(readFacts)
      try {
        for (const facts of sampled) check(facts)
      } catch (error) {
        await fc.assert(
          fc.property(anyQuestion, (question) => check(readFacts(question))),
          { seed, numRuns: RUNS },
        )
        throw error
      }
    })

  describe(`the policy ${name}`, () => {
    holds('serves nothing that is not up while an eligible endpoint is', ({ decision, rows }) => {
      if (!rows.some((row) => row.isEligible && row.rank === 0) || decision.variants.length === 0) return
      expect(['up', 'panic']).toContain(decision.basis)
      expect(servedRows(decision, rows).filter(({ rank }) => rank !== 0)).toEqual([])
    })

    holds(
      'serves the best there is: up, standby, flapping, unknown, drained, disputed, passive, down, unreachable, never up, not ready',
      ({ decision, rows }) => {
        const best = Math.min(...rows.filter((row) => !row.isForcedDown).map(({ rank }) => rank))
        expect(servedRows(decision, rows).filter(({ rank }) => rank !== best)).toEqual([])
      },
    )

    holds(
      'passes over pools of which too little is up while another has enough, but for the clients that they can carry',
      ({ decision, rows, service, isRamping, family, client, health, shares }) => {
        const hasEnough = (pool: number) => {
          const own = rows.filter((row) => row.pool === pool && row.isEligible && row.verdict !== Verdict.unknown)
          const weigh = (some: readonly Row[]) => some.reduce((sum, { endpoint }) => sum + endpoint.weight, 0)
          const up = own.filter(({ verdict }) => verdict === Verdict.up)
          const alive = [...up, ...own.filter(({ rank }) => rank === RANKS.passive)]
          if (up.length === 0) return false
          return (
            alive.length >= (service.pools[pool]!.minHealthy ?? 1) && weigh(alive) + 1e-9 >= service.panic * weigh(own)
          )
        }
        if (decision.basis === 'panic') expect(rows.some((row) => hasEnough(row.pool))).toBe(false)
        // Clients that wait for endpoints to come back are answered as if these were down: pools may have less for them.
        if (decision.basis !== 'up' || isRamping) return
        const movingAll = decide({ ...service, movesAllBelowPanic: true }, family, client, health, shares)
        expect(servedRows(movingAll, rows).filter(({ pool }) => !hasEnough(pool))).toEqual([])
        const takers = servedRows(movingAll, rows).map(({ pool }) => pool)
        const { steps } = splitTiers(service.steps, [], { client, health })
        for (const { pool } of servedRows(decision, rows).filter((row) => !hasEnough(row.pool))) {
          const alive = rows.filter(
            (row) => row.pool === pool && row.isEligible && [0, RANKS.passive].includes(row.rank),
          )
          expect(alive.length).toBeGreaterThanOrEqual(service.pools[pool]!.minHealthy ?? 1)
          // IPv6 follows IPv4, whose clients may have gone to a site without IPv6.
          if (family === 'ipv6' && service.missingFamily === 'same_site') continue
          for (const step of steps) {
            if (step.kind !== 'failover') continue
            expect(step.tiers.some((tier) => tier.includes(pool) && takers.some((taker) => tier.includes(taker)))).toBe(
              true,
            )
          }
        }
      },
    )

    holds(
      'is never empty unless there is no such endpoint or the operator asked for it',
      ({ decision, rows, service, lacksFamily }) => {
        if (decision.variants.length > 0) return
        if (lacksFamily) {
          expect(['nodata', service.onAllDown]).toContain(decision.empty)
          return
        }
        const servable = rows.filter((row) => !row.isForcedDown)
        if (decision.basis === 'none' || decision.basis === 'forced-down') {
          expect(servable).toEqual([])
          expect(decision.empty).toBe('nodata')
        } else {
          expect(decision.basis).toBe('all-down')
          expect(service.onAllDown).toBe(decision.empty)
          expect(servable.every((row) => row.rank >= RANKS.passive)).toBe(true)
        }
      },
    )

    holds(
      'serves what is down when all is down, if the operator leaves it so',
      ({ decision, rows, service, lacksFamily }) => {
        if (service.onAllDown === 'serve_all' && !lacksFamily)
          expect(decision.variants.length > 0).toBe(rows.some((row) => !row.isForcedDown))
      },
    )

    holds('never serves weight 0, another family, or what is forced down', ({ decision, rows }) => {
      const found = servedRows(decision, rows).filter(({ isForcedDown }) => !isForcedDown)
      expect(found.length).toBe(served(decision).length)
    })

    holds('answers no two endpoints of a group together', ({ decision }) => {
      const together = decision.variants.filter(({ endpoints }) => {
        const groups = endpoints.flatMap(({ group }) => group ?? [])
        return new Set(groups).size < groups.length
      })
      expect(together).toEqual([])
    })

    holds('has shares above 0 that sum to 1, and a bounded number of variants', ({ decision }) => {
      if (decision.variants.length === 0) return
      expect(decision.variants.length).toBeLessThanOrEqual(SMALL_DECISION_MAX)
      expect(Math.abs(decision.variants.reduce((sum, { share }) => sum + share, 0) - 1)).toBeLessThan(1e-9)
      expect(Math.min(...decision.variants.map(({ share }) => share))).toBeGreaterThan(0)
    })

    holds('answers distinct endpoints, no more than asked, and one where a name is', (facts) => {
      const { decision, service, lacksFamily } = facts
      const max = allSteps(service.steps).some(({ kind }) => kind === 'all')
        ? Number.POSITIVE_INFINITY
        : service.answers
      const wrong = decision.variants.filter(({ endpoints }) => {
        const isDistinct = new Set(endpoints.map(({ target }) => target.join('.'))).size === endpoints.length
        const hasName = endpoints.some(({ kind }) => kind === 'name')
        const isEmpty = endpoints.length === 0 && !lacksFamily
        return !isDistinct || isEmpty || endpoints.length > (hasName ? 1 : max)
      })
      expect(wrong).toEqual([])
    })

    test('gives every endpoint its share by weight, however large its pool', async () => {
      const anyLarge = fc.record({ fixture: kinds.chain(anyLargeFixture), client: anyClient, shares: anyShares })
      for (const { fixture, client, shares } of await fc.sample(anyLarge, { seed, numRuns: LARGE_RUNS })) {
        for (const family of ['ipv4', 'ipv6'] as const) {
          checkShares(fixture, { family, client, shares })
        }
      }
    })

    holds('has a whole TTL within the bounds', ({ decision, service }) => {
      expect(Number.isInteger(decision.ttl)).toBe(true)
      expect(decision.ttl).toBeGreaterThanOrEqual(service.ttl.min)
      expect(decision.ttl).toBeLessThanOrEqual(service.ttl.max)
    })

    holds('decides the same whatever the order of endpoints in the file', ({ service, ...rest }) => {
      const turned = service.pools.map((pool) => ({ ...pool, endpoints: [...pool.endpoints].reverse() }))
      const again = decide({ ...service, pools: turned }, rest.family, rest.client, rest.health, rest.shares)
      expect(withoutTrace(again)).toEqual(withoutTrace(rest.decision))
    })

    holds('tells all stages in order', ({ decision }) => {
      expect([...new Set(decision.trace.map((line) => line.stage))]).toEqual(STAGES)
      const order = decision.trace.map((line) => STAGES.indexOf(line.stage))
      expect(order).toEqual([...order].sort((a, b) => a - b))
      expect(decision.trace.filter((line) => line.text.trim() === '')).toEqual([])
    })

    holds('decides alike for all clients where it says that the client does not matter', (facts) => {
      const { decision, service, family, other, health, shares } = facts
      if (decision.dependsOnClient) return
      expect(withoutTrace(decide(service, family, other, health, shares))).toEqual(withoutTrace(decision))
    })

    holds('keeps its decision within the TTL: no change of verdicts that could come sooner changes it', (facts) => {
      const { service, family, client, health, shares, anyCells } = facts
      const unbounded = { ...service, ttl: { min: 0, max: 1e6 } }
      const before = decide(unbounded, family, client, health, shares)
      const { cells } = mapHealth(health, (cell) => {
        const { stability, drain, isForced } = cell
        return stability < before.ttl && !isForced
          ? { ...(anyCells.next().value ?? UNKNOWN), stability, drain, isForced }
          : cell
      })
      if (cells.join() === health.cells.join()) return
      const after = decide(unbounded, family, client, { ...health, cells }, shares)
      expect(withoutTrace(after)).toEqual(withoutTrace(before))
    })

    holds('keeps its decision until `validUntil`: no override that ends sooner changes it', (facts) => {
      const { service, family, client, health, shares, anyCells, decision } = facts
      const { cells } = mapHealth(health, (cell, row) =>
        health.changesAt[row]! < decision.validUntil ? (anyCells.next().value ?? UNKNOWN) : cell,
      )
      if (cells.join() === health.cells.join()) return
      const after = decide(service, family, client, { ...health, cells }, shares)
      expect(withoutTrace(after)).toEqual(withoutTrace(decision))
    })
  })
}

/** Each policy has other questions. */
let policies = 0

/** Number of runs for every law and policy: enough to notice each law that is removed from the code. */
const RUNS = 100
const LARGE_RUNS = 4

const STAGES: readonly Stage[] = [
  'client',
  'candidates',
  'eligible',
  'panic',
  'tier',
  'spill',
  'order',
  'answers',
  'ttl',
]

interface Question {
  readonly fixture: Fixture
  readonly family: Family
  readonly client: ClientClass
  readonly shares: SiteShares | undefined
  /** Another client. */
  readonly other: ClientClass
  readonly anyCells: IteratorObject<EndpointHealth>
}

interface Facts extends Omit<Question, 'fixture'>, Fixture {
  readonly decision: Decision
  /** Every candidate of the family that is inside the client's fence. */
  readonly rows: readonly Row[]
  /** Whether IPv4 may choose a pool without IPv6 in service, which then has an empty answer. */
  readonly lacksFamily: boolean
  /** Whether any endpoint that is up has come back so lately that some clients still wait for it. */
  readonly isRamping: boolean
}

interface Row {
  readonly endpoint: Endpoint
  readonly pool: number
  /** `flapping` only if it is up now, and counts against its pool. */
  readonly verdict: number
  readonly isDrained: boolean
  readonly isForcedDown: boolean
  readonly isStandby: boolean
  /** The order in which endpoints are served; 0 comes first. */
  readonly rank: number
  /** Not drained, forced down or on standby. */
  readonly isEligible: boolean
}

function readFacts({ fixture, ...question }: Question): Facts {
  const { service, health } = fixture
  const { family, client, shares } = question
  const view = (client.view + 1) * health.endpoints <= health.cells.length ? client.view : 0
  const isOutside = (pool: number) =>
    service.steps.some((step) => {
      const area = step.kind === 'geo' ? step.areas[client.areas[step.table]!]! : undefined
      const isExempt = client.rule >= 0 && area?.tiers.length === 0
      return area?.fence === true && !isExempt && !area.tiers.flat().includes(pool)
    })
  const inside = service.pools.filter((_, position) => !isOutside(position))
  const has = ({ endpoints }: Pool, wanted: Family, isKnown: (endpoint: Endpoint) => boolean) =>
    endpoints.some((endpoint) => {
      const { kind, weight } = endpoint
      return weight > 0 && (kind === wanted || kind === 'name') && isKnown(endpoint)
    })
  const isInService = ({ index, standby }: Endpoint) =>
    standby !== true && healthOf(health, index, view).state !== 'unknown'
  const lacksFamily =
    service.missingFamily === 'same_site' &&
    family === 'ipv6' &&
    inside.some((pool) => has(pool, 'ipv4', () => true) && !has(pool, 'ipv6', isInService))
  const rows = service.pools.flatMap((pool, position) =>
    (isOutside(position) ? [] : pool.endpoints)
      .filter((endpoint) => endpoint.weight > 0 && (endpoint.kind === family || endpoint.kind === 'name'))
      .map((endpoint): Row => {
        const cell = healthOf(health, endpoint.index, view)
        const result = cell.state === 'passive' ? Verdict.down : Verdict[cell.state]
        const isForcedDown = cell.isForced && result === Verdict.down
        const isDrained = cell.drain !== undefined
        const isAside = isDrained || isForcedDown
        const isStandby = endpoint.standby === true && !isAside
        const isEligible = !isStandby && !isAside
        // One that only sheds some clients keeps them, unless another endpoint is up.
        const flaps = cell.limit?.reason === 'flapping' && !(isEligible && cell.isRejoined)
        const verdict = flaps ? Verdict.flapping : result
        const order = rankOf(verdict, cell)
        const rank =
          isDrained && order < RANKS.drained ? RANKS.drained : isStandby && verdict === Verdict.up ? 1 : order
        const facts = { isDrained, isForcedDown, isStandby, isEligible }
        return { endpoint, pool: position, verdict, rank, ...facts }
      }),
  )
  // Where one site is for both families, clients wait for endpoints of either.
  const isRamping = inside.some(({ endpoints }) =>
    endpoints.some(({ index }) => healthOf(health, index, view).limit?.percent > 0),
  )
  const decision = decide(service, family, client, health, shares)
  return { ...question, service, health, rows, lacksFamily, isRamping, decision }
}

const RANKS = {
  up: 0,
  flapping: 2,
  unknown: 3,
  drained: 4,
  disputed: 5,
  passive: 6,
  down: 7,
  unreachable: 8,
  living: 9,
  responding: 10,
  neverUp: 11,
  unready: 12,
}

function rankOf(verdict: number, cell: EndpointHealth): number {
  if (cell.state === 'up') return verdict === Verdict.up ? RANKS.up : RANKS.flapping
  if (cell.state === 'passive') return RANKS.passive
  if (cell.state === 'unknown')
    return { silence: RANKS.neverUp, error: RANKS.responding, life: RANKS.living }[cell.failsWith] ?? RANKS.unknown
  if (cell.isDisputed) return RANKS.disputed
  return cell.isOutranked ? RANKS.unready : cell.isSilent ? RANKS.unreachable : RANKS.down
}

function servedRows(decision: Decision, rows: readonly Row[]): readonly Row[] {
  const labels = new Set(served(decision))
  return rows.filter((row) => labels.has(row.endpoint.label))
}

/**
 * Compares the endpoints of a pool that are equals: of one family, and alike in health and standby. They come first in proportion to
 * their weights: exactly if answers are drawn, and within five standard deviations of their buckets otherwise. Wherever they are in a
 * drawn answer, none is there less often than one that weighs no more.
 */
function checkShares(
  { service, health }: Fixture,
  { family, client, shares }: Pick<Question, 'family' | 'client' | 'shares'>,
): void {
  const decision = decide(service, family, client, health, shares)
  const firsts = probabilities(decision, 'first')
  const anywhere = probabilities(decision, 'anywhere')
  const buckets = decision.buckets?.length ?? Number.POSITIVE_INFINITY
  const isAlike = splitTiers(service.steps, [], { client, health }).draw === 'round_robin'
  const weigh = ({ weight }: Endpoint): number => (isAlike ? 1 : weight)
  const stateOf = ({ kind, index, standby }: Endpoint): string =>
    `${kind} ${packHealth(healthOf(health, index))} ${standby}`
  for (const { endpoints } of service.pools) {
    for (const state of new Set(endpoints.filter(({ kind }) => kind === family).map(stateOf))) {
      const equals = endpoints.filter((endpoint) => stateOf(endpoint) === state).sort((a, b) => weigh(a) - weigh(b))
      const share = equals.reduce((sum, { label }) => sum + (firsts[label] ?? 0), 0)
      const weight = equals.reduce((sum, endpoint) => sum + weigh(endpoint), 0)
      let most = 0
      for (const endpoint of equals) {
        const { label } = endpoint
        const due = (share * weigh(endpoint)) / weight
        // Not all buckets of a smaller pool are split.
        const chance =
          5 * Math.sqrt(due / (equals.length < 2 * FEW && buckets < Number.POSITIVE_INFINITY ? BUCKETS : buckets)) +
          3 / buckets
        const found = firsts[label] ?? 0
        assert.ok(Math.abs(found - due) <= chance + 1e-9, `${label} is first in ${found} instead of ${due}`)
        // A client that leaves a full site also leaves the other addresses of its answer.
        if (decision.buckets !== undefined || decision.variants.some(({ from }) => from !== undefined)) continue
        assert.ok((anywhere[label] ?? 0) >= most - 1e-9, `${label} is in ${anywhere[label]} instead of ${most}`)
        most = anywhere[label] ?? 0
      }
    }
  }
}

/** A table of buckets as text: comparing 4,096 numbers one by one takes a hundred times as long. */
function withoutTrace({ trace: _, leftOut: __, buckets, ...rest }: Decision): object {
  return { ...rest, buckets: buckets?.join() }
}
