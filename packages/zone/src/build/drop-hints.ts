import { type Name, nameKey, Rtype } from '@windrose/dns'
import { Found, lookupName } from '../lookup/lookup.ts'
import { linkZones } from '../lookup/zone-set.ts'
import { isChallenge, type Zone } from '../zone.ts'
import { BuildCache } from './build-cache.ts'
import { rebuildZone, zoneRecords } from './edit-zone.ts'
import { withoutHintsTo } from './hints.ts'

/**
 * Leaves the address hints out of SVCB and HTTPS records that lead to a steered name, also in another zone: clients would connect
 * to those addresses instead of asking for the ones of the service.
 */
export function dropHints<Each extends Zone>(
  zones: readonly Each[],
  cache: BuildCache = new BuildCache(),
): readonly Each[] {
  if (zones.every(({ hinted }) => hinted.length === 0)) return zones
  const set = linkZones(zones)
  const challenges = new Set(zones.flatMap(({ steered }) => steered.filter(isChallenge).map(({ service }) => service)))
  const isSteered = (name: Name): boolean => {
    const { kind, service } = lookupName(set, name, Rtype.A)
    return kind === Found.steered && !challenges.has(service)
  }
  return zones.map((zone) => {
    const targets = new Set(zone.hinted.filter(isSteered).map(nameKey))
    if (targets.size === 0) return zone
    const key = `${zone.key} without hints to ${[...targets].join('')}`
    const { image, records } = cache.take(key, () => {
      const { image, records } = rebuildZone(zone, withoutHintsTo(targets, zoneRecords(zone)))
      return { image, records }
    })
    return { ...zone, key, image, records }
  })
}
