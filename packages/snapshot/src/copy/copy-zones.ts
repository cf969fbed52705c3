import { buildKey, type Configuration, type ConfiguredZone, type Secondaries } from '@windrose/config'
import { formatName, formatRr, isWithin, type Name, nameKey } from '@windrose/dns'
import type { ZoneCopy } from '@windrose/nameserver'
import type { Disk } from '@windrose/system'
import type { Problem } from '@windrose/text'
import { BuildCache, withSerial, type ZoneImage, zoneRecords } from '@windrose/zone'
import { freezeZone, frozenRecords } from './freeze-zone.ts'
import { type RunTimeRecords, rdataText, type UsedRecords, usualEndpoints } from './run-time-records.ts'
import { hashCopy, type NumberedContent, nextDay, readSerials, serialFor, type ZoneSerials } from './zone-serials.ts'

/** A zone as its secondaries get it, with the secondaries, the hash of its content and its serial. */
export interface CompiledCopy extends ZoneCopy, Secondaries, NumberedContent {
  readonly apex: string
  readonly used: UsedRecords
}

interface CopiedZones {
  readonly zones: readonly ConfiguredZone[]
  readonly copies: readonly CompiledCopy[]
}

/**
 * Returns the zones and the copies for secondaries. Zones with secondaries get a serial that grows with each change. `now` is in
 * epoch seconds. Without `serials`, those in the state directory count.
 */
export function copyZones(
  disk: Disk,
  zones: readonly ConfiguredZone[],
  { services, stateDir }: Pick<Configuration, 'services' | 'stateDir'>,
  now: number,
  cache: BuildCache,
  runTime?: RunTimeRecords,
  serials?: ZoneSerials,
): CopiedZones {
  if (zones.every(({ secondaries }) => secondaries === undefined)) return { zones, copies: [] }
  const known = serials ?? readSerials(disk, stateDir, now)
  const copies: CompiledCopy[] = []
  const numbered = zones.map((zone) => {
    if (zone.secondaries === undefined) return zone
    const copy = copyZone(zone, services, known, now, cache, runTime)
    copies.push({ ...copy, ...zone.secondaries })
    const key = `${zone.key} with serial ${copy.serial}`
    return { ...zone, key, ...cache.take(key, () => ({ image: withSerial(zone.image, copy.serial) })) }
  })
  return { zones: numbered, copies }
}

/** Warns of steered names that the secondaries of the zones cannot answer. */
export function warnOfLostNames(
  zones: readonly ConfiguredZone[],
  services: Configuration['services'],
): readonly Problem[] {
  // A running server adds the addresses of aliases, but a name in our zones may have none of its own.
  const isOutside = (name: Name): boolean => !zones.some(({ apex }) => isWithin(name, apex))
  const hasAlias = (index: number): boolean =>
    services[index] !== undefined &&
    usualEndpoints(services[index]).some(({ isAlias, target }) => isAlias && isOutside(target))
  return zones.flatMap((zone) =>
    zone.secondaries === undefined
      ? []
      : findLostNames({ ...zone, steered: zone.steered.filter(({ service }) => !hasAlias(service)) }, services),
  )
}

/** Steered names that are missing in the copy of a zone. Those with empty pools come with the endpoints of sources. */
export function findLostNames(zone: ConfiguredZone, services: Configuration['services']): readonly Problem[] {
  const known = new Set(frozenRecords(zone, services).map(({ owner }) => nameKey(owner)))
  const lost = zone.steered.filter(
    ({ owner, service }) =>
      services[service] !== undefined && usualEndpoints(services[service]).length > 0 && !known.has(nameKey(owner)),
  )
  return lost.map(({ owner, position }) => ({
    severity: 'warning',
    position,
    message: `secondaries have no address for ${formatName(owner)}: its service has only names, and a CNAME record is not allowed there`,
  }))
}

/** A copy as it is kept for the next compilation. Without a serial, it has that of the file. */
interface KeptCopy {
  readonly image: ZoneImage
  readonly hash: string
  readonly serial?: number
}

/** Makes the copy of one zone for its secondaries, or takes the last one if nothing has changed. */
export function copyZone(
  zone: ConfiguredZone,
  services: Configuration['services'],
  known: ZoneSerials,
  now: number,
  cache: BuildCache = new BuildCache(),
  runTime: RunTimeRecords = new Map(),
): Omit<CompiledCopy, keyof Secondaries> {
  const apex = formatName(zone.apex).toLowerCase()
  const used = new Map<string, string>()
  const added = frozenRecords(zone, services, (key) => {
    used.set(key, rdataText(runTime.get(key)))
    return runTime.get(key) ?? []
  })
  const key = `copy ${buildKey([zone.key, added.map(formatRr), zone.isSigned && nextDay(now)])}`
  const freeze = (): KeptCopy => {
    const frozen = freezeZone(zone, added)
    return { image: frozen.image, hash: hashCopy(zoneRecords(frozen), zone.isSigned, now) }
  }
  const { hash, ...before } = cache.find<KeptCopy>(key) ?? freeze()
  const serial = serialFor(hash, known[apex], now)
  const image = serial === before.serial ? before.image : withSerial(before.image, serial)
  return {
    apex,
    used,
    ...cache.keep(key, { image, hash, serial }),
    ...(zone.signing && { signer: zone.signing.signer }),
  }
}
