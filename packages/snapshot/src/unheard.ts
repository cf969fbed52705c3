import type { Configuration } from '@windrose/config'
import { isWithin, type Name, readName } from '@windrose/dns'
import type { Snapshot } from '@windrose/nameserver'
import type { Service } from '@windrose/steering'
import type { Compiled } from './compile/compiled.ts'
import { addressesKey, challengeKey } from './copy/run-time-records.ts'

/** How far a server has come in hearing its fleet. `outdated`: it knows of a revision in force, and serves its own files. */
export type FleetHearing = 'unheard' | 'outdated' | 'heard'

/**
 * The fields of a snapshot whose server has never heard its fleet: the names that it does not deny, and only those copies for
 * secondaries that have none of them. `compiled` is without the endpoints of sources.
 */
export function withoutFleet(
  { configuration, copies }: Compiled,
  isOutdated: boolean,
): Pick<Required<Snapshot>, 'unheard' | 'copies'> {
  if (configuration.takesRevisions)
    return { unheard: { isAnything: true, isOutdated, services: [], templates: [] }, copies: [] }
  const services = configuration.services.map(awaitsSources)
  const templates = configuration.templates.map(({ suffix }) => readName(`${suffix.slice(1)}.`) as Name)
  const awaited = new Set(configuration.services.filter(awaitsSources).map(addressesKey))
  const isWhole = ({ apex, used }: Compiled['copies'][number]): boolean =>
    !templates.some((name) => isWithin(name, readName(apex) as Name)) &&
    !used.keys().some((key) => awaited.has(key) || key.startsWith(challengeKey('')))
  return { unheard: { services, templates }, copies: copies.filter(isWhole) }
}

/** Whether a configuration has names whose records only the fleet knows. */
export function awaitsFleet({ takesRevisions, services, templates, zones }: Configuration): boolean {
  return (
    takesRevisions ||
    templates.length > 0 ||
    services.some(awaitsSources) ||
    zones.some(({ hasAcme }) => hasAcme === true)
  )
}

function awaitsSources({ pools }: Service): boolean {
  return pools.some(({ endpoints, nested }) =>
    nested === undefined ? endpoints.length === 0 : awaitsSources(nested.service),
  )
}
