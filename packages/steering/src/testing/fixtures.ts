import fc from 'fast-check'
import { wholeAnswer } from '../answers/circle.ts'
import type { ClientClass } from '../client-map.ts'
import type { Decision } from '../decision.ts'
import type { EndpointHealth } from '../health/endpoint-health.ts'
import { DOWN, FULL_DRAIN, PASSIVE, RAMP_PERCENTS, SHEDDING_PERCENTS, UNKNOWN, UP } from '../health/endpoint-health.ts'
import type { HealthTable } from '../health/health-table.ts'
import { packHealth } from '../health/health-table.ts'
import { type SiteShares, WHOLE_SHARE } from '../pools/site-shares.ts'
import type { Endpoint, Pool, Service, Step } from '../service.ts'
import { anyCell, FLAPPING, HOLD, TEAM_DRAIN } from './cells.ts'

/** A service and the verdicts on its endpoints, written by hand or made at random for a test. */
export interface Fixture {
  readonly service: Service
  readonly health: HealthTable
}

/**
 * A fixture from a short text: sites with their endpoints, each written as `[!][~][^][=][+]VERDICT[/STABILITY] [KIND] [wWEIGHT] [gGROUP]
 * [rSTEP]`.
 *
 *   U       up for ever            D/40  down, up in 40 s at the soonest      ?     unknown
 *   !D      forced down            ~U    drained, up                          U v6  an IPv6 address
 *   U cname  a name                U w3  weight 3 (1 if not written)          +U    on standby, up
 *   F       flapping, up now       U g2  of group 2
 *   L       flapping, down now     U r1  came back, first step of its ramp
 *   U n1    new, first step        F j   rejoined: its pool has not failed    =U    held by manual failback
 *   D k     down, but it keeps its clients: its manual failover is pending
 *   R       down, and not ready    N responds  never up, but it responds       U unreached  most outside vantages have never reached it
 *   ? lives never up, but with a sign of life
 *   N       never up               X     down and unreachable                 ~^U   drained by a team
 *
 * The endpoints of site `p` are called p1, p2, ... Site indexes are positions.
 */
export function fixture(pools: Readonly<Record<string, readonly string[]>>, changes: Partial<Service> = {}): Fixture {
  const cells: EndpointHealth[] = []
  const service: Service = {
    name: 'web',
    index: 0,
    pools: Object.entries(pools).map(([siteName, texts], site) => ({
      site,
      siteName,
      endpoints: texts.map((text, i) => {
        const { cell, ...rest } = readEndpoint(text)
        return makeEndpoint({ ...rest, index: cells.push(cell) - 1, siteName, label: `${siteName}${i + 1}` })
      }),
    })),
    steps: [{ kind: 'failover', tiers: Object.keys(pools).map((_, i) => [i]), trickle: 0 }],
    answers: Number.POSITIVE_INFINITY,
    minAnswers: 1,
    missingFamily: 'next_site',
    panic: 0.5,
    onAllDown: 'serve_all',
    ttl: { max: 300, min: 10 },
    clientMap: 0,
    ...changes,
  }
  return { service, health: table(cells, cells.length) }
}

/** The vantages of the views after the global one. */
function vantagesOf(views: number): string[] {
  return Array.from({ length: Math.max(0, views - 1) }, (_, i) => `vantage-${i + 1}`)
}

export function table(cells: readonly EndpointHealth[], endpoints: number): HealthTable {
  return {
    cells: Uint32Array.from(cells, packHealth),
    endpoints,
    changesAt: new Float64Array(endpoints).fill(Number.POSITIVE_INFINITY),
    roundTrips: new Uint32Array(cells.length),
    vantages: vantagesOf(cells.length / endpoints),
  }
}

/** A class that lists these sites. */
export function placedAt(...sites: readonly number[]): ClientClass {
  return { rule: -1, view: 0, sites, areas: [] }
}

/** Labels of all endpoints that a decision may answer, sorted. */
export function served(decision: Decision): string[] {
  return [...new Set(decision.variants.flatMap((variant) => variant.endpoints.map((e) => e.label)))].sort()
}

/** No decision for a few small pools has more variants. */
export const SMALL_DECISION_MAX = 512

/** The probability of each endpoint to be the first of an answer, or anywhere in it, by label. */
export function probabilities(
  decision: Pick<Decision, 'variants'>,
  where: 'first' | 'anywhere',
): Record<string, number> {
  const sums: Record<string, number> = {}
  for (const variant of decision.variants) {
    for (const { label } of where === 'first' ? variant.endpoints.slice(0, 1) : wholeAnswer(variant))
      sums[label] = (sums[label] ?? 0) + variant.share
  }
  return sums
}

interface EndpointWords extends Pick<Endpoint, 'index' | 'label' | 'kind' | 'weight' | 'standby' | 'group'> {
  readonly siteName: string
}

export function makeEndpoint({ siteName, ...words }: EndpointWords): Endpoint {
  const { index, label, kind } = words
  const length = { ipv4: 4, ipv6: 16, name: 6 }[kind]
  const target = Uint8Array.from({ length }, (_, i) =>
    i === length - 1 ? index & 255 : i === length - 2 ? index >> 8 : 7,
  )
  return { ...words, id: `web/${siteName}/${label}`, target }
}

function readEndpoint(
  text: string,
): { cell: EndpointHealth } & Pick<Endpoint, 'kind' | 'weight' | 'standby' | 'group'> {
  const [, marks, letter, seconds, rest] = /^([!~^=+]*)([UDFLNXPR?])(?:\/(\d+))?(.*)$/.exec(text) ?? []
  if (marks === undefined || letter === undefined) throw new Error(`no endpoint: ${text}`)
  const group = / g(\d+)/.exec(rest!)?.[1]
  const has = (word: string): boolean => new RegExp(` ${word}\\b`).test(rest!)
  const [, ramp, step] = / ([rn])([1-3])/.exec(rest!) ?? []
  const reason = letter === 'F' ? 'shedding' : ramp === 'n' ? 'warming' : 'recovering'
  const percent = (letter === 'F' ? SHEDDING_PERCENTS : RAMP_PERCENTS)[Number(step) - 1]
  const limit = step === undefined ? (letter === 'F' ? FLAPPING : undefined) : { reason, percent }
  const up = { ...UP, limit, isRejoined: has('j'), isUnreached: has('unreached') }
  const down = { ...DOWN, isFailoverPending: has('k') }
  const failsWith = has('responds') ? 'error' : has('lives') ? 'life' : letter === 'N' ? 'silence' : undefined
  const state = {
    U: up,
    F: up,
    D: down,
    L: { ...down, isFlapping: true },
    X: { ...down, isSilent: true },
    R: { ...down, isOutranked: true },
    P: PASSIVE,
    N: { ...UNKNOWN, failsWith },
    '?': { ...UNKNOWN, failsWith },
  }[letter]
  const drain = marks.includes('=')
    ? HOLD
    : marks.includes('^')
      ? TEAM_DRAIN
      : marks.includes('~')
        ? FULL_DRAIN
        : undefined
  return {
    cell: { ...state, isForced: marks.includes('!'), drain, stability: Number(seconds ?? Number.POSITIVE_INFINITY) },
    kind: / v6\b/.test(rest!) ? 'ipv6' : / cname\b/.test(rest!) ? 'name' : 'ipv4',
    weight: Number(/ w(\d+)/.exec(rest!)?.[1] ?? 1),
    ...(marks.includes('+') ? { standby: true } : {}),
    ...(group === undefined ? {} : { group: Number(group) }),
  }
}

/** Shares for SITES sites; undefined if none is full. */
export const anyShares: fc.Arbitrary<SiteShares | undefined> = fc.option(
  fc
    .tuple(...['keeps', 'takes'].map(() => fc.array(anyShare(), { minLength: 7, maxLength: 7 })))
    .map(([keeps, takes]) => ({ keeps: Uint16Array.from(keeps!), takes: Uint16Array.from(takes!) })),
  { nil: undefined },
)

function anyShare(): fc.Arbitrary<number> {
  return fc.constantFrom(WHOLE_SHARE, WHOLE_SHARE, 0, 8_000, 30_000, 60_000)
}

/** Number of sites in random configurations. Pools use the first ones, a class may list any. */
const SITES = 7

export const anyClient: fc.Arbitrary<ClientClass> = fc.record({
  rule: fc.integer({ min: -1, max: 3 }),
  view: fc.nat(2),
  sites: fc.uniqueArray(fc.nat(SITES - 1), { maxLength: 3 }),
  areas: fc.tuple(fc.nat(2)),
})

const anyWeight: fc.Arbitrary<number> = fc.oneof(
  { weight: 5, arbitrary: fc.constant(1) },
  { weight: 3, arbitrary: fc.integer({ min: 1, max: 100 }) },
  { weight: 1, arbitrary: fc.constant(0) },
)

type Shape = { kind: Endpoint['kind']; weight: number; standby?: boolean; group?: number }

/** A pool has either addresses of both families, or names. */
const anyPoolShape: fc.Arbitrary<Shape[]> = fc.oneof(
  {
    weight: 6,
    arbitrary: fc.array(
      fc.record(
        {
          kind: fc.constantFrom<Endpoint['kind']>('ipv4', 'ipv4', 'ipv6'),
          weight: anyWeight,
          standby: fc.constantFrom(false, false, false, true),
          group: fc.nat(3),
        },
        { requiredKeys: ['kind', 'weight'] },
      ),
      { minLength: 1, maxLength: 6 },
    ),
  },
  {
    weight: 1,
    arbitrary: fc.array(fc.record({ kind: fc.constant<Endpoint['kind']>('name'), weight: anyWeight }), {
      minLength: 1,
      maxLength: 3,
    }),
  },
)

/** Any service with a policy of these kinds of steps, and any verdicts. */
export function anyFixture(kinds: readonly Step['kind'][]): fc.Arbitrary<Fixture> {
  return fc
    .tuple(anyService(kinds), fc.integer({ min: 1, max: 3 }))
    .chain(([service, views]) => anyHealth(countEndpoints(service), views).map((health) => ({ service, health })))
}

export function countEndpoints({ pools }: Service): number {
  return pools.reduce((sum, { endpoints }) => sum + endpoints.length, 0)
}

/** Its endpoints have the first indexes. */
export function anyService(kinds: readonly Step['kind'][]): fc.Arbitrary<Service> {
  return fc
    .record({
      shapes: fc.array(anyPoolShape, { minLength: 1, maxLength: 5 }),
      sites: fc.shuffledSubarray([...Array(SITES).keys()], { minLength: 5 }),
      groups: fc.array(fc.nat(3), { minLength: 5, maxLength: 5 }),
      minimums: fc.array(fc.constantFrom(1, 1, 1, 2, 3), { minLength: 5, maxLength: 5 }),
      answers: fc.constantFrom(1, 1, 2, 3, 8, Number.POSITIVE_INFINITY),
      wanted: fc.constantFrom(1, 1, 1, 2, 3),
      missingFamily: fc.constantFrom<Service['missingFamily']>('next_site', 'next_site', 'same_site'),
      circumstances: fc.record({
        trickle: fc.constantFrom(0, 0, 0.05, 0.5),
        fence: fc.boolean(),
        neighbours: fc.constantFrom<StepWords['neighbours']>(
          undefined,
          undefined,
          [[0, 1]],
          [
            [0, 2, 4],
            [1, 3],
          ],
        ),
        own: fc.constantFrom<readonly SimpleKind[]>([], [], ['nearest', 'consistent'], ['latency'], ['all']),
      }),
      capacity: fc.boolean(),
      panic: fc.constantFrom(0, 0.25, 0.5, 0.5, 0.55, 1),
      onAllDown: fc.constantFrom<Service['onAllDown']>('serve_all', 'serve_all', 'nodata', 'servfail'),
      ttl: fc.tuple(fc.integer({ min: 1, max: 500 }), fc.nat(100)).map(([min, more]) => ({ min, max: min + more })),
    })
    .map(({ shapes, sites, groups, minimums, wanted, circumstances, ...rest }) => {
      let index = 0
      const pools: Pool[] = shapes.map((shape, position) => ({
        site: sites[position]!,
        siteName: `s${sites[position]}`,
        ...(minimums[position]! > 1 && { minHealthy: minimums[position]! }),
        endpoints: shape.map((s, i) =>
          makeEndpoint({ ...s, index: index++, siteName: `s${sites[position]}`, label: `s${sites[position]}-${i}` }),
        ),
      }))
      return {
        ...rest,
        name: 'web',
        index: 0,
        pools,
        minAnswers: Math.min(wanted, rest.answers),
        steps: kinds.map((kind) => stepOf(kind, { groups, pools: pools.length, ...circumstances })),
        clientMap: 0,
      }
    })
}

export function anyHealth(endpoints: number, views: number): fc.Arbitrary<HealthTable> {
  const rows = { minLength: endpoints * views, maxLength: endpoints * views }
  const ends = fc.oneof(
    { weight: 4, arbitrary: fc.constant(Number.POSITIVE_INFINITY) },
    { weight: 1, arbitrary: fc.nat(1e6) },
  )
  return fc
    .record({
      cells: fc.array(anyCell, rows),
      changesAt: fc.array(ends, { minLength: endpoints, maxLength: endpoints }),
      roundTrips: fc.array(fc.constantFrom(0, 0, 5_000, 9_000, 20_000, 80_000), rows),
    })
    .map(({ cells, changesAt, roundTrips }) => ({
      cells: Uint32Array.from(cells, packHealth),
      endpoints,
      changesAt: Float64Array.from(changesAt),
      roundTrips: Uint32Array.from(roundTrips),
      vantages: vantagesOf(views),
    }))
}

interface StepWords {
  readonly groups: readonly number[]
  readonly pools: number
  readonly trickle: number
  readonly fence: boolean
  readonly neighbours: readonly (readonly number[])[] | undefined
  /** The steps of the area that has its own. */
  readonly own: readonly SimpleKind[]
}

type SimpleKind = Exclude<Step['kind'], 'geo' | 'failover'>

/**
 * A step of each kind. The areas of a `geo` step list the same groups in three orders; one area has a fence, and one has its own
 * steps.
 */
function stepOf(kind: Step['kind'], words: StepWords): Step {
  const { groups, pools, trickle, fence, neighbours, own } = words
  const tiers = groupPools(groups, pools)
  switch (kind) {
    case 'failover':
      return { kind, tiers, trickle }
    case 'geo': {
      const areas = [tiers, [...tiers].reverse(), tiers.slice(0, 1)].map((listed, i) => ({
        label: `area ${i}`,
        tiers: listed,
        fence: i === 2 && fence && listed.length > 0,
        ...(i === 1 && own.length > 0 ? { steps: own.map((inner) => stepOf(inner, words)) } : {}),
      }))
      return { kind, table: 0, areas }
    }
    case 'nearest':
      return { kind, ...(neighbours && { neighbours }) }
    case 'latency':
      return { kind, tolerance: { milliseconds: 5, percent: 10 } }
    default:
      return { kind }
  }
}

/** Up to three groups; a pool with number 3 is in none. */
function groupPools(groups: readonly number[], pools: number): number[][] {
  return [0, 1, 2]
    .map((group) => [...Array(pools).keys()].filter((pool) => groups[pool] === group))
    .filter((group) => group.length > 0)
}
