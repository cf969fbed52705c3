import type { EndpointIndex, IndexedConfiguration } from '../verdicts/endpoint-index.ts'
import type { LoadTarget } from './site-figure.ts'

/** The targets that report the load of a site: those of the configuration, and those that sources have added. */
export function loadTargetsOf({ configuration }: EndpointIndex, site: number): readonly LoadTarget[] {
  const bySite = TARGETS.get(configuration) ?? findLoadTargets(configuration)
  TARGETS.set(configuration, bySite)
  return bySite[site]!
}

function findLoadTargets({ sites, endpoints }: IndexedConfiguration): readonly (readonly LoadTarget[])[] {
  const found = sites.map(
    ({ capacity }) => new Map<string, LoadTarget>(capacity?.reported?.targets.map((one) => [one.id, one])),
  )
  for (const { site, probes = [] } of endpoints) {
    for (const probe of probes) {
      if (probe.check.name === sites[site]?.capacity?.reported?.check) found[site]!.set(probe.id, probe)
    }
  }
  return found.map((targets) => [...targets.values()])
}

const TARGETS = new WeakMap<IndexedConfiguration, readonly (readonly LoadTarget[])[]>()
