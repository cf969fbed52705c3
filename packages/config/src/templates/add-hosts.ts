import { formatName } from '@windrose/dns'
import { type BuildCache, dropHints, linkZones, rebuildZone, type SteeredName, zoneRecords } from '@windrose/zone'
import type { Configuration, LeftOutHost } from '../configuration.ts'
import { buildKey } from '../files/build-key.ts'
import { findHostClash, nameOfHost, templateOf } from '../values/template.ts'
import type { ConfiguredZone } from '../zones/sign-zone.ts'
import { chooseHosts, copyServices } from './copy-services.ts'

interface Compiled {
  readonly configuration: Configuration
  readonly zones: readonly ConfiguredZone[]
}

/**
 * Gives each of the names that a template allows a service, and steers it there. This comes after all checks and reports no
 * problem, so that no source can make a configuration fail.
 *
 * A host that its zone has no room for still gets its service: the indexes of services must not change with a zone transfer.
 */
export function addHosts(compiled: Compiled, names: readonly string[], cache: BuildCache): Compiled {
  const hosts = chooseHosts(compiled.configuration, names)
  if (hosts.length === 0) return compiled
  const { templates, services, zones: summaries } = compiled.configuration
  const linked = linkZones(compiled.zones)
  const byApex = new Map(
    compiled.zones.map((zone) => [
      formatName(zone.apex).toLowerCase(),
      { zone, steered: [] as SteeredName[], leftOut: [] as LeftOutHost[] },
    ]),
  )
  for (const [i, host] of hosts.entries()) {
    const template = templateOf(templates, host)!
    // A zone without a copy is a problem of its own.
    const own = byApex.get(template.zone)
    if (own === undefined) continue
    const problem = findHostClash(linked, summaries, template, host)
    if (problem !== undefined) own.leftOut.push({ host, problem })
    else own.steered.push({ owner: nameOfHost(host), service: services.length + i, position: own.zone.soaPosition })
  }
  const filled = [...byApex.values()]
  const zones = summaries.map((summary, i) => {
    const { steered, leftOut } = filled[i]!
    return { ...summary, steered: summary.steered + steered.length, ...(leftOut.length > 0 && { leftOut }) }
  })
  return {
    configuration: { ...copyServices(compiled.configuration, hosts), zones },
    zones: dropHints(
      filled.map(({ zone, steered }) => withSteered(zone, steered, cache)),
      cache,
    ),
  }
}

function withSteered(zone: ConfiguredZone, added: readonly SteeredName[], cache: BuildCache): ConfiguredZone {
  if (added.length === 0) return zone
  const key = `${zone.key} with hosts ${buildKey(added.map(({ owner, service }) => `${service} ${formatName(owner)}`))}`
  const next = { ...zone, key, steered: [...zone.steered, ...added] }
  return { ...next, ...cache.take(key, () => ({ image: rebuildZone(next, zoneRecords(zone)).image })) }
}
