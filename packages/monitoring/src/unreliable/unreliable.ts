import type { Metric, Server } from '@windrose/core'
import {
  backoffAt,
  type ClientMove,
  describeFailures,
  describeOverload,
  type Fleet,
  type FoundNote,
  type FoundProblem,
  type Overload,
  Shed,
  type UnreliablePool,
} from '@windrose/fleet'
import { leafPools } from '@windrose/guarantees'
import type { Service } from '@windrose/steering'
import { BEAT_MS, elapsedMs, Memo } from '@windrose/system'
import { formatList, parsePoolId, poolOfId, serviceOfId } from '@windrose/text'

/** Tells people of pools and endpoints that fail a steady share of their probes (C8, C11). The package `fleet` finds them. */
export function startUnreliable({ fleet, host, metrics }: Server): void {
  const report = (): void => fleet.problems.set('pool_unreliable', listProblems(fleet))
  report()
  host.clock.every(BEAT_MS, report)
  const { unreliable } = fleet.verdicts
  fleet.problems.watch(
    'unreliable',
    () => toNotes(describeUnreliable(fleet)),
    // Regular probes need not have confirmed these yet.
    () => listPools(fleet).flatMap((pool) => (pool.isFailing ? aboutPool(pool.name, describePool(pool)) : [])),
  )
  fleet.problems.watch(
    'endpoint_unreliable',
    () => toNotes(describeEndpoints(fleet, true)),
    () => toNotes(describeEndpoints(fleet, true, unreliable.confirmed)),
  )
  fleet.problems.watch('clients_shared', () =>
    toNotes(describeOverloads(unreliable.overloads.filter(({ isLasting }) => !isLasting))),
  )
  metrics.add(UNRELIABLE_METRICS, fleet)
}

/** One sentence for each pool of a service that is unreliable, has an endpoint that is, or was overloaded. */
export function explainUnreliable(fleet: Fleet, service: Service): readonly string[] {
  const own = new Set(leafPools(service).flatMap(({ endpoints: [first] }) => (first ? poolOfId(first.id) : [])))
  const pools = listPools(fleet).map((pool) => [pool.name, describePool(pool)] as const)
  const remarks = [
    ...new Map([...describeEndpoints(fleet, false), ...pools]),
    ...describeEndpoints(fleet, true),
    ...describeOverloads(fleet.verdicts.unreliable.overloads),
  ]
  return remarks.flatMap(([name, text]) => (own.has(name) ? text : []))
}

/** The unreliable pools whose clients get other pools, as `service/site`. */
export function listAvoided(fleet: Fleet): readonly string[] {
  return listPools(fleet).flatMap((pool) => (isLeft(pool) ? pool.name : []))
}

interface NamedPool extends UnreliablePool {
  /** `service/site` */
  readonly name: string
  readonly isIpv6Only: boolean
}

/** Each address family of a pool is judged alone. People hear of the one that harms clients most. */
function listPools({ verdicts, endpointIndex: { configuration } }: Fleet): readonly NamedPool[] {
  return [...Map.groupBy(verdicts.unreliable.pools, ({ members }) => poolOfId(members[0]!.id))].map(
    ([name, families]) => {
      const service = configuration.services[configuration.endpoints[families[0]!.members[0]!.index]?.service ?? -1]
      // With `same_site`, the clients of both families leave if those of one do.
      const left = service?.missingFamily === 'same_site' ? families.find(isLeft) : undefined
      const worst =
        left ?? families.find(whyClientsStay) ?? families.find(({ reaction }) => reaction !== 'noted') ?? families[0]!
      return { ...worst, name, isIpv6Only: families.every(({ members }) => members[0]!.kind === 'ipv6') }
    },
  )
}

/** Undefined if they have left, or the check does not ask for that. */
function whyClientsStay(pool: UnreliablePool): string | undefined {
  const { reaction, isNeeded, isForcedUp, waitsFor, isSharing, shed } = pool
  if (reaction === 'noted') return undefined
  if (pool.isIdle) return 'it has no clients now'
  if (isForcedUp) return 'its clients stay, because it is forced up'
  if (reaction !== 'avoided' && (isSharing || shed > 0)) return `it shares its clients with other pools; ${ADVICE}`
  if (reaction === 'followed')
    return `its clients stay, because the failures followed them when they last moved; ${ADVICE}`
  if (isNeeded) return `${reaction === 'avoided' ? 'some of ' : ''}its clients stay, because they have no reliable pool`
  if (waitsFor !== undefined) return `its clients stay, because probes of ${poolOfId(waitsFor[0]!.id)} have failed too`
  if (reaction === 'avoided') return undefined
  if (!pool.isFailing) return 'its clients stay, because its latest probes have passed'
  if (pool.isSpared) return 'its clients stay, because failback is manual; drain the pool to move them'
  return `its clients stay until ${pool.isEarly ? 'regular probes confirm this' : 'another pool is clearly better'}`
}

function isLeft(pool: UnreliablePool): boolean {
  return pool.reaction !== 'noted' && whyClientsStay(pool) === undefined
}

function describePool(pool: NamedPool): string {
  const { name, percent, isIpv6Only, reaction } = pool
  const effect =
    reaction === 'noted' ? 'its clients stay, because its check has "when_unreliable: note"' : 'clients get other pools'
  return `pool ${name} is unreliable: ${describeFailures(percent)}${isIpv6Only ? ' over IPv6' : ''}; ${whyClientsStay(pool) ?? effect}`
}

/** By the name of the pool. With `isOut`, those that have left the answers, and otherwise those that have not. */
function describeEndpoints(
  { verdicts }: Fleet,
  isOut: boolean,
  only?: ReadonlySet<string>,
): ReadonlyMap<string, string> {
  const { unreliable } = verdicts
  const some = [...unreliable.endpoints].filter(([id]) => unreliable.isLeftOut(id) === isOut && only?.has(id) !== false)
  return new Map(
    [...Map.groupBy(some, ([id]) => poolOfId(id))].map(([name, [first, ...others]]) => {
      const [id, percent] = first!
      const more = others.length === 0 ? '' : ` (and ${others.length} more of this pool)`
      const effect = isOut ? '; clients get the rest of the pool' : ''
      return [name, `endpoint ${id} is unreliable: ${describeFailures(percent)}${more}${effect}`]
    }),
  )
}

/** By the name of the pool that was overloaded. */
function describeOverloads(overloads: readonly Overload[]): ReadonlyMap<string, string> {
  return new Map(
    overloads.map((overload) => [
      overload.taker,
      `pool ${describeOverload(overload)}, so ${formatList(overload.pools)} share their clients; ${ADVICE}`,
    ]),
  )
}

const ADVICE = 'if this is overload, set "capacity" for the sites'

/** A pool may recover as soon as it shares, and people must hear of the overload all the same. */
function listProblems(fleet: Fleet): readonly FoundProblem[] {
  const lasting = fleet.verdicts.unreliable.overloads.filter(({ isLasting }) => isLasting)
  const shared = describeOverloads(lasting)
  const told = new Set(lasting.flatMap(({ pools }) => pools))
  return [
    ...[...shared].map(([name, message]) => ({ ...aboutPool(name, message), level: 'warn' as const })),
    ...listPools(fleet).flatMap((pool) => (told.has(pool.name) ? [] : problemOf(pool))),
  ]
}

/** If the clients have left, the incident of the site pages. A fault that has ended sends no page (C13). */
function problemOf(pool: NamedPool): readonly FoundProblem[] {
  if (pool.reaction === 'noted' || pool.isEarly) return []
  const isDormant = isLeft(pool) || !pool.isFailing
  return [{ ...aboutPool(pool.name, describePool(pool)), level: isLeft(pool) ? 'warn' : 'error', isDormant }]
}

function aboutPool(subject: string, message: string): Omit<FoundProblem, 'level'> {
  const service = serviceOfId(subject)
  return { subject, service, about: { services: [service] }, labels: { pool: [subject] }, message }
}

function describeUnreliable(fleet: Fleet): ReadonlyMap<string, string> {
  const messages = new Map([...describeEndpoints(fleet, false), ...describeBackoffs(fleet)])
  for (const pool of listPools(fleet)) {
    if (isLeft(pool) && !pool.isEarly) messages.delete(pool.name)
    else messages.set(pool.name, describePool(pool))
  }
  return messages
}

/** An ejected pool may have recovered long before it gets its clients back. */
function describeBackoffs({ verdicts: { records }, clock }: Fleet): readonly (readonly [string, string])[] {
  return MOVES.of(records, [records.movesRevision], () => [...records.moves()]).flatMap(([place, move]) => {
    const backoff = move.to === Shed.all ? backoffAt(move, Shed.none, clock.now()) : undefined
    if (backoff === undefined || records.find(place) !== undefined) return []
    const name = place.split(' ')[0]!
    const minutes = Math.ceil(elapsedMs(clock.now(), backoff.until) / 60_000)
    return [
      [name, `pool ${name} failed again when its clients returned, so they get other pools for up to ${minutes} min`],
    ]
  })
}

const MOVES = new Memo<readonly (readonly [string, ClientMove])[]>()

function toNotes(messages: ReadonlyMap<string, string>): readonly FoundNote[] {
  return [...messages].map(([name, message]) => ({
    subject: name,
    about: { services: [serviceOfId(name)] },
    message,
  }))
}

const UNRELIABLE_METRICS: readonly Metric<Fleet>[] = [
  {
    name: 'windrose_pool_unreliable_ratio',
    type: 'gauge',
    labelNames: ['service', 'site'],
    help: 'Fraction of failed probes of an unreliable pool. Other pools have no sample.',
    collect: (fleet) =>
      listPools(fleet).flatMap(({ name, percent, isEarly }) =>
        isEarly ? [] : { labels: { ...parsePoolId(name) }, value: percent / 100 },
      ),
  },
]
