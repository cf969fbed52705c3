import { type EndpointRecord, type Fleet, isInMaintenance, isKeptOut, type PoolRecord } from '@windrose/fleet'
import { isAlive, isUpState } from '@windrose/health'
import { healthOf, isCandidate, isTakenOut, presentPoolState, type Service } from '@windrose/steering'
import { type LivedTime, LONG_AGO, NO_END } from '@windrose/system'

/** What must be true, in words, and whether it is. */
type Invariants = Readonly<Record<string, boolean>>

/**
 * Checks the records of a server, which updates only those that it thinks have changed. It derives each from the table again, and names the
 * first invariant that does not hold. Unlike the judges, it looks inside the server.
 */
export function findBrokenRecord(fleet: Fleet): string | undefined {
  for (const [subject, invariants] of listInvariants(fleet))
    for (const text in invariants) if (!invariants[text]) return `the record of ${subject} breaks "${text}"`
  return undefined
}

function* listInvariants(fleet: Fleet): Generator<readonly [string, Invariants]> {
  const { records } = fleet.verdicts
  const { endpoints, services } = fleet.endpointIndex.configuration
  const pools = new Set(services.flatMap((service) => records.poolsOf(service)))
  yield [
    'something',
    { 'it is in the configuration': records.rows.length === endpoints.length && records.pools.size === pools.size },
  ]
  for (const [row, record] of records.rows.entries()) yield [record.id, ofEndpoint(record, row, fleet)]
  for (const service of services) {
    for (const [position, { nested, siteName }] of service.pools.entries()) {
      if (nested !== undefined || service.name.includes('/')) continue
      const pool = records.poolAt(service, siteName)!
      for (const family of ['ipv4', 'ipv6'] as const)
        yield [`${pool.name} ${family}`, ofPool(pool, { service, position, family }, fleet)]
    }
  }
}

function ofEndpoint(record: EndpointRecord, row: number, { verdicts, endpointIndex, contact }: Fleet): Invariants {
  const { id, pool, memory, keptOutUntil, absence, isOnTrial } = record
  const { records } = verdicts
  return {
    'it is the only one of its id and its row':
      endpointIndex.endpoints[row]!.id === id && records.find(id) === record && !records.removed.has(id),
    'it has the record of its pool': records.pools.get(pool.name) === pool && id.startsWith(`${pool.name}/`),
    'its times are past': arePast([memory.turnedAt, memory.fellAt, keptOutUntil], contact.at.now),
    'it is kept out if its cell is': isKeptOut(record) || !isTakenOut(healthOf(endpointIndex.table.health, row)),
    'maintenance follows a drain': !isInMaintenance(record) || keptOutUntil > LONG_AGO,
    'maintenance has an end after the drain':
      (record.maintenanceUntil === NO_END) === (isKeptOut(record) && !isAlive(memory)),
    'what works is neither absent nor in maintenance':
      !isAlive(memory) || (absence === undefined && !isInMaintenance(record)),
    'it is on trial only during one': !isOnTrial || verdicts.hasTrial,
  }
}

function ofPool(
  pool: PoolRecord,
  {
    service,
    position,
    family,
  }: { readonly service: Service; readonly position: number; readonly family: 'ipv4' | 'ipv6' },
  { verdicts: { records }, endpointIndex, contact }: Fleet,
): Invariants {
  const { health } = endpointIndex.table
  const { state, since, servedUntil, passesChecks } = pool[family]
  const weighted = service.pools[position]!.endpoints.filter(({ weight }) => weight > 0)
  const own = weighted.filter((endpoint) => isCandidate(endpoint, family))
  const present =
    own.length === 0 ? 'empty' : (presentPoolState({ service, family, view: 0, health }, position) ?? 'open')
  return {
    'its state is that of its cells':
      state === 'starting' ? present !== 'ok' && present !== 'empty' : state === present,
    'it serves while an address is up':
      (servedUntil === NO_END) === own.some(({ index }) => healthOf(health, index).state === 'up'),
    'it passes its checks while an address does':
      passesChecks === own.some((endpoint) => isUpState(records.of(endpoint).memory.verdict)),
    'it is kept out while all its endpoints are':
      (pool.keptOutUntil === NO_END) ===
      (weighted.length > 0 && weighted.every((endpoint) => isKeptOut(records.of(endpoint)))),
    'it has failed if a family is down': state !== 'down' || pool.failure === 'down',
    'its times are past': arePast([since, servedUntil, pool.keptOutUntil, pool.unknownUntil], contact.at.now),
  }
}

/** This also finds NaN, and a time of day in the place of a lived time. */
function arePast(times: readonly LivedTime[], now: LivedTime): boolean {
  return times.every((time) => time <= now || time === NO_END)
}
