import { hasSameSettings } from '@windrose/config'
import { type Contact, createReporter, type Fleet, isInMaintenance, isKeptOut, lacksContact } from '@windrose/fleet'
import { leafPools } from '@windrose/guarantees'
import { isAlive } from '@windrose/health'
import type { Endpoint, EndpointHealth, HealthTable, Service } from '@windrose/steering'
import {
  copyGlobalView,
  healthOf,
  isOnHold,
  isWorking,
  mapHealth,
  PASSIVE,
  UP,
  withFullDrain,
  withoutFullDrain,
} from '@windrose/steering'
import { elapsedMs, laterOf, PROCESS_START } from '@windrose/system'
import { isPoolReference } from '@windrose/text'
import type { ChangedServer } from '../incident.ts'
import type { Cause } from '../periods.ts'
import type { AvoidedPool, IncidentInputs } from '../step-incidents.ts'
import { endpointsAt, findAvoided, isDownOrFlapping, isUndecidedAt, type PoolReadContext } from './avoided-pools.ts'
import { type CacheTimes, cachedUntil, followCacheTimes } from './cache-times.ts'
import { TurnTimes } from './turn-times.ts'

interface ReadService {
  readonly service: Service
  /** What `avoided` was derived from. */
  readonly epoch: number
  readonly unserved: unknown
  readonly overrides: unknown
  readonly avoided: readonly AvoidedPool[]
  readonly caches: CacheTimes
}

/** Collects the data that incidents are derived from. There may be thousands of services, so it reads only those that have changed. */
export class IncidentInputsReader {
  readonly #fleet: Fleet
  readonly #server: string
  /** At the last `poll`. */
  #contact: Contact
  /** By name. */
  #read: ReadonlyMap<string, ReadService> = new Map()
  #report: ReturnType<typeof createReporter> | undefined

  /** `server` is the name of this one: `vantage/name`. */
  constructor(fleet: Fleet, server: string) {
    this.#fleet = fleet
    this.#server = server
    this.#contact = fleet.contact
  }

  /** Whether the answers of some service may have changed since the last `poll`. */
  get hasNews(): boolean {
    return this.#read.values().some((known) => !this.#isCurrent(known))
  }

  poll(): Omit<IncidentInputs, 'moves'> {
    const fleet = this.#fleet
    const at = fleet.clock.timeMs()
    const { contact } = fleet
    const hasMissed = contact.steadySince !== this.#contact.steadySince
    this.#contact = contact
    const turns = new TurnTimes(fleet, at)
    this.#report = undefined
    const tables = tablesOf(fleet)
    const announced = fleet.outages.all
    this.#readServices({
      ...{ fleet, at, turns, announced, ...tables, causeOf: this.#causeOf },
      cachedUntil: (service, site) => cachedUntil(this.#read.get(service.name)?.caches, service, site, at),
    })
    const stateOf: IncidentInputs['stateOf'] = (service, site) => {
      const endpoints = this.#endpointsOf(service, site)
      if (endpoints === undefined) return 'removed'
      if (endpoints.length > 0) {
        const state = stateOfEndpoints(fleet, endpoints)
        return state === 'up' && isUndecidedAt(this.#read.get(service)!.service, site, tables.unforced())
          ? 'unknown'
          : state
      }
      // The pods of an application often go a moment before the object that publishes it, and that has begun an incident.
      if (fleet.outages.deletedPools().has(`${service}/${site}`)) return 'emptied'
      const pools = fleet.verdicts.records
        .poolsOf(this.#read.get(service)!.service)
        .filter((pool) => pool.site === site && pool.ipv4.state === 'empty')
      const since = pools.flatMap(({ ipv4, ipv6 }) => [ipv4.since, ipv6.since]).reduce(laterOf, PROCESS_START)
      return elapsedMs(since, fleet.clock.now()) < EMPTY_MS ? 'unknown' : 'emptied'
    }
    return {
      at,
      avoided: [...this.#read.values()].flatMap(({ avoided }) => avoided),
      servers: [{ server: this.#server, answersChangedAt: at }, ...otherServers(fleet, fleet.digest, at)],
      stateOf,
      recoveryOf: (service, site) => turns.recoveryOf(this.#endpointsOf(service, site) ?? []),
      lacksContact: lacksContact(contact),
      hasMissed,
      watchingSince: contact.steadySince.timeMs,
      full: fleet.problems.all.flatMap(({ kind, subject, since }) =>
        kind === 'site_full' ? { site: subject, since } : [],
      ),
    }
  }

  #readServices(reading: PoolReadContext): void {
    const fleet = this.#fleet
    const { configuration, table } = fleet.endpointIndex
    const read = (service: Service): ReadService => {
      const known = this.#read.get(service.name)
      if (known !== undefined && this.#isCurrent(known)) return known
      const epoch = table.epochs[service.index]!
      const unserved = fleet.unservedOf(service)
      const overrides = fleet.overrides.inForce
      const avoided = findAvoided(service, reading)
      const caches = followCacheTimes(known?.caches, service, { avoided, health: table.health, at: reading.at })
      return { service, epoch, unserved, overrides, avoided, caches }
    }
    const services = configuration.services.filter(({ name }) => !isPoolReference(name))
    this.#read = new Map(services.map((service) => [service.name, read(service)]))
  }

  /** A hold of manual failback hides other drains, so these can change without an epoch. */
  #isCurrent({ service, epoch, unserved, overrides, avoided }: ReadService): boolean {
    const fleet = this.#fleet
    const { configuration, table } = fleet.endpointIndex
    if (configuration.services[service.index] !== service || table.epochs[service.index] !== epoch) return false
    return unserved === fleet.unservedOf(service) && (avoided.length === 0 || overrides === fleet.overrides.inForce)
  }

  readonly #causeOf = ({ index }: Endpoint): Cause => {
    this.#report ??= createReporter(this.#fleet)
    const { reason, awaitsReason } = this.#report(this.#fleet.endpointIndex.endpoints[index]!)
    return { reason, awaitsReason }
  }

  #endpointsOf(name: string, site: string | undefined): readonly Endpoint[] | undefined {
    const service = this.#read.get(name)?.service
    if (service === undefined) return undefined
    return site === undefined ? leafPools(service).flatMap(({ endpoints }) => endpoints) : endpointsAt(service, site)
  }
}

function tablesOf({
  endpointIndex: { configuration, table },
  overrides,
  verdicts,
}: Fleet): Pick<PoolReadContext, 'unheld' | 'unforced' | 'repaired'> {
  const { rows } = verdicts.records
  const { health } = table
  const changed = (change: (cell: EndpointHealth, row: number) => EndpointHealth): (() => HealthTable) => {
    let made: HealthTable | undefined
    const make = (): HealthTable => mapHealth(copyGlobalView(health), change)
    return () => (made ??= overrides.inForce.length > 0 || rows.some(isInMaintenance) ? make() : health)
  }
  const unhold = (cell: EndpointHealth, row: number): EndpointHealth => {
    if (isInMaintenance(rows[row]!) && !cell.isForced) return withFullDrain(cell)
    return isOnHold(cell) && !isKeptOut(rows[row]!) ? withoutFullDrain(cell) : cell
  }
  const bySite = new Map<number, HealthTable>()
  const wellCell = (row: number): EndpointHealth =>
    verdicts.memoryOf(configuration.endpoints[row]!.endpoint.id).passive === undefined ? UP : PASSIVE
  const repaired = (site: number): HealthTable => {
    const repair = (cell: EndpointHealth, row: number): EndpointHealth =>
      isDownOrFlapping(cell) && configuration.endpoints[row]?.site === site ? wellCell(row) : cell
    return bySite.getOrInsertComputed(site, () => mapHealth(health, repair))
  }
  return {
    repaired,
    unheld: changed(unhold),
    unforced: changed((cell) => withoutFullDrain(cell.isForced ? { ...cell, isForced: false } : cell)),
  }
}

/**
 * For how long an empty pool keeps its incident open. Dead machines leave their source, so an empty pool is no sign of recovery. But it may
 * also be empty on purpose.
 */
const EMPTY_MS = 3_600_000

function stateOfEndpoints(
  { endpointIndex, verdicts }: Fleet,
  endpoints: readonly Endpoint[],
): 'up' | 'unknown' | 'forced' {
  const { health } = endpointIndex.table
  const up = endpoints.filter(({ index }) => isWorking(healthOf(health, index)))
  if (up.length === 0) return 'unknown'
  const isSeen = ({ index, id }: Endpoint): boolean =>
    !healthOf(health, index).isForced || isAlive(verdicts.memoryOf(id))
  return up.some(isSeen) ? 'up' : 'forced'
}

function otherServers({ endpointIndex, peers }: Fleet, digest: string, at: number): readonly ChangedServer[] {
  return peers.flatMap(({ kind, vantage, name, isAlive, body }): ChangedServer[] => {
    if (kind !== 'server' || !isAlive) return []
    const isAlike = hasSameSettings(body, endpointIndex.configuration) && body.digest === digest
    return [{ server: `${vantage}/${name}`, answersChangedAt: isAlike ? (body.digestAt ?? at) : undefined }]
  })
}
