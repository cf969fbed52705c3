import { equalNames, formatName, isWithin } from '@windrose/dns'
import { Found, linkZones } from '@windrose/zone'
import type { Configuration } from '../configuration.ts'
import { templateOf } from '../values/template.ts'
import type { ConfiguredZone } from '../zones/sign-zone.ts'
import { followName } from './report-circles.ts'

/** Finds how clients come to each service: by a steered name, or through the name of an endpoint. */
export function findWaysToServices(
  { services, templates, transfers }: Pick<Configuration, 'services' | 'templates' | 'transfers'>,
  zones: readonly ConfiguredZone[],
): Pick<Configuration, 'unsteered' | 'steeredNames' | 'steeredTargets' | 'missingTargets'> {
  const steeredNames = services.map((): string | undefined => undefined)
  for (const { steered } of zones) for (const { service, owner } of steered) steeredNames[service] ??= formatName(owner)
  const unsteered = services
    .keys()
    .filter((service) => steeredNames[service] === undefined)
    .toArray()

  const steeredTargets = new Map<string, string | undefined>()
  const names = services.flatMap(({ pools }) =>
    pools.flatMap(({ endpoints }) => endpoints.filter(({ kind }) => kind === 'name')),
  )
  const missingTargets = new Set<string>()
  const set = names.length === 0 ? undefined : linkZones(zones)
  const awaited = transfers.filter(({ apex }) => !zones.some((zone) => equalNames(zone.apex, apex)))
  for (const { target, label } of names) {
    const { kind, service } = followName(set!, target)
    const host = label.toLowerCase().slice(0, -1)
    if (kind === Found.steered) steeredTargets.set(label, services[service]?.name)
    else if (templateOf(templates, host) !== undefined) steeredTargets.set(label, host)
    else if (awaited.some(({ apex }) => isWithin(target, apex))) steeredTargets.set(label, undefined)
    else if (kind === Found.nxdomain) missingTargets.add(label)
  }
  return { unsteered, steeredNames, steeredTargets, missingTargets }
}
