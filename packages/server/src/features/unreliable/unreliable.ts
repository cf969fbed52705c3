import {
  describeFailures,
  type Fleet,
  type FoundNote,
  type FoundProblem,
  poolOf,
  type UnreliablePool,
} from '@windrose/fleet'
import { leafPools } from '@windrose/guarantees'
import { BEAT_MS } from '@windrose/health'
import type { Service } from '@windrose/steering'
import { groupBy } from '@windrose/system'
import type { Metric } from '../../core/metrics/metric.ts'
import type { Server } from '../../core/server.ts'

/** Tells people of pools and endpoints that fail a steady share of their probes (C8). The package `fleet` finds them. */
export function startUnreliable({ fleet, host, notes, metrics }: Server): void {
  const report = (): void => fleet.problems.set('pool_unreliable', listPools(fleet).flatMap(problemOf))
  report()
  host.clock.every(BEAT_MS, report)
  notes.add('unreliable', () => listNotes(fleet))
  metrics.add(UNRELIABLE_METRICS, fleet)
}

/** One sentence for each pool of a service that is unreliable, or has an endpoint that is. */
export function explainUnreliable(fleet: Fleet, service: Service): readonly string[] {
  const own = new Set(leafPools(service).flatMap(({ endpoints: [first] }) => (first ? poolOf(first.id) : [])))
  const pools = listPools(fleet).map((pool) => [pool.name, describePool(pool)] as const)
  return [...new Map([...describeEndpoints(fleet), ...pools])].flatMap(([name, text]) => (own.has(name) ? text : []))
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
  return [...groupBy(verdicts.unreliable.pools, ({ members }) => poolOf(members[0]!.id))].map(([name, families]) => {
    const service = configuration.services[configuration.endpoints[families[0]!.members[0]!.index]?.service ?? -1]
    // With `same_site`, the clients of both families leave if those of one do.
    const left = service?.missingFamily === 'same_site' ? families.find(isLeft) : undefined
    const worst =
      left ?? families.find(whyClientsStay) ?? families.find(({ reaction }) => reaction !== 'noted') ?? families[0]!
    return { ...worst, name, isIpv6Only: families.every(({ members }) => members[0]!.kind === 'ipv6') }
  })
}

/** Undefined if they have left, or the check does not ask for that. */
function whyClientsStay({ reaction, isNeeded, isForcedUp, waitsFor }: UnreliablePool): string | undefined {
  if (reaction === 'noted') return undefined
  if (isForcedUp) return 'its clients stay, because it is forced up'
  if (reaction === 'followed') return 'its clients stay, because the failures followed them when they last moved'
  if (isNeeded) return `${reaction === 'avoided' ? 'some of ' : ''}its clients stay, because they have no reliable pool`
  return waitsFor && `its clients stay, because probes of ${poolOf(waitsFor[0]!.id)} have failed too`
}

function isLeft(pool: UnreliablePool): boolean {
  return pool.reaction !== 'noted' && whyClientsStay(pool) === undefined
}

function describePool(pool: NamedPool): string {
  const { name, percent, isIpv6Only, reaction } = pool
  const effect =
    reaction === 'noted' ? 'to move its clients, add "when_unreliable: avoid" to the check' : 'clients get other pools'
  return `pool ${name} is unreliable: ${describeFailures(percent)}${isIpv6Only ? ' over IPv6' : ''}; ${whyClientsStay(pool) ?? effect}`
}

/** By the name of the pool. */
function describeEndpoints({ verdicts }: Fleet): ReadonlyMap<string, string> {
  const byPool = groupBy([...verdicts.unreliable.endpoints], ([id]) => poolOf(id))
  return new Map(
    [...byPool].map(([name, [first, ...others]]) => {
      const [id, percent] = first!
      const more = others.length === 0 ? '' : ` (and ${others.length} more of this pool)`
      return [name, `endpoint ${id} is unreliable: ${describeFailures(percent)}${more}`]
    }),
  )
}

/** If the clients have left, the incident of the site pages. */
function problemOf(pool: NamedPool): readonly FoundProblem[] {
  if (pool.reaction === 'noted') return []
  const [isSymptom, { service }] = [isLeft(pool), labelsOf(pool.name)]
  const level = isSymptom ? 'warn' : 'error'
  return [
    { level, subject: pool.name, service, about: { services: [service] }, isSymptom, message: describePool(pool) },
  ]
}

function listNotes(fleet: Fleet): readonly FoundNote[] {
  const messages = new Map(describeEndpoints(fleet))
  for (const pool of listPools(fleet)) {
    if (isLeft(pool)) messages.delete(pool.name)
    else messages.set(pool.name, describePool(pool))
  }
  return [...messages].map(([name, message]) => ({
    subject: name,
    about: { services: [labelsOf(name).service] },
    message,
  }))
}

function labelsOf(pool: string): { readonly service: string; readonly site: string } {
  const [service = '', site = ''] = pool.split('/')
  return { service, site }
}

const UNRELIABLE_METRICS: readonly Metric<Fleet>[] = [
  {
    name: 'windrose_pool_unreliable_ratio',
    type: 'gauge',
    help: 'Fraction of failed probes of an unreliable pool. Other pools have no sample.',
    collect: (fleet) => listPools(fleet).map(({ name, percent }) => ({ labels: labelsOf(name), value: percent / 100 })),
  },
]
