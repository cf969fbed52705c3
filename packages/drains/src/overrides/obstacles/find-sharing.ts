import type { Configuration } from '@windrose/config'
import { FAMILIES, representativesAt } from '@windrose/guarantees'
import { decide, type HealthTable, type Service } from '@windrose/steering'
import { formatFirst, formatList, type OverrideTarget } from '@windrose/text'
import type { DrainedTarget } from './drained-target.ts'

type ConfiguredEndpoint = Configuration['endpoints'][number]

/** A service whose clients get an address of a drained target from another site. */
export interface SharedAddress {
  readonly service: string
  readonly message: string
}

/**
 * Finds the services that hand out an address of the target at another site, under a table that has the drain. Those clients would fail
 * when the machines are switched off. The drain of a site is about all services, and any other only about its own.
 */
export function findSharing(
  target: OverrideTarget,
  drained: DrainedTarget,
  health: HealthTable,
): readonly SharedAddress[] {
  const { configuration, maps, table } = drained.index
  const isAnswered = (service: Service, { site, endpoint }: ConfiguredEndpoint): boolean =>
    representativesAt(service, maps, site).some((client) =>
      FAMILIES.some((family) =>
        decide(service, family, client, health, table.shares).variants.some(({ endpoints }) =>
          endpoints.some((answered) => (answered.addressOf ?? answered).index === endpoint.index),
        ),
      ),
    )
  const unsteered = new Set(configuration.unsteered)
  const uses = listTwins(target, drained).flatMap((twin) =>
    twin.servedBy
      .filter((index) => !unsteered.has(index))
      .map((index) => ({ service: configuration.services[index]!, twin })),
  )
  return [...Map.groupBy(uses, ({ service }) => service)].flatMap(([service, ofService]) => {
    const twins = ofService.map(({ twin }) => twin).filter((twin) => isAnswered(service, twin))
    if (twins.length === 0) return []
    const addresses = formatFirst([...new Set(twins.map(({ endpoint }) => endpoint.label))], NAMED)
    const sites = [...new Set(twins.map(({ site }) => configuration.sites[site]!.name))]
    const from = `the ${sites.length === 1 ? 'site' : 'sites'} ${formatList(sites, NAMED)}`
    const targets = formatList([...new Set(twins.map(({ endpoint }) => endpoint.id))], NAMED)
    return {
      service: service.name,
      message: `clients of ${service.name} still get ${addresses} from ${from}: drain ${targets} too`,
    }
  })
}

/** The endpoints at other sites that stand for the same machine as one of the target. */
function listTwins({ kind }: OverrideTarget, { index, rows }: DrainedTarget): readonly ConfiguredEndpoint[] {
  const { endpoints } = index.configuration
  // The names of a provider's different load balancers may resolve to one address.
  const own = [...rows].map((row) => endpoints[row]!).filter(({ endpoint }) => endpoint.addressOf === undefined)
  const byLabel = Map.groupBy(own, ({ endpoint }) => endpoint.label)
  const isTwin = (other: ConfiguredEndpoint, drained: ConfiguredEndpoint): boolean =>
    other.site !== drained.site && (kind === 'site' || other.service === drained.service) && !isAnycast(other, drained)
  return endpoints.filter(
    (other) =>
      !rows.has(other.endpoint.index) && byLabel.get(other.endpoint.label)?.some((drained) => isTwin(other, drained)),
  )
}

/** Whether two endpoints with one address are different machines. They are if their checks go to different ones. */
function isAnycast(first: ConfiguredEndpoint, second: ConfiguredEndpoint): boolean {
  return (
    first.checkAddress !== undefined && second.checkAddress !== undefined && first.checkAddress !== second.checkAddress
  )
}

const NAMED = 5
