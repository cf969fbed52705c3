import type { Service, Step } from '@windrose/steering'
import { isPoolReference, parsePoolId, parseServiceReference } from '@windrose/text'
import { type Hint, suggest } from '../problems/hint.ts'
import type { DraftPool } from './compile-pools.ts'

/** A service whose pools still refer to nested services by name. */
export interface DraftService extends Omit<Service, 'pools'> {
  readonly pools: readonly DraftPool[]
  /** The service that answers when all pools are down. */
  readonly lastResort?: string
  /** Number of area tables in its geo steps. */
  readonly tables: number
}

/** Why a reference names no service. */
interface NoService {
  readonly message: string
  readonly hint: Hint
}

/** Finds the service that `web` or `web/fra` names. The second form is a service with only this pool. */
export function findService(byName: ReadonlyMap<string, DraftService>, reference: string): DraftService | undefined {
  const { service, site } = parseServiceReference(reference)
  const draft = byName.get(service)
  if (site === undefined || draft === undefined) return draft
  const position = draft.pools.findIndex(({ siteName }) => siteName === site)
  return position < 0 ? undefined : withOnePool(draft, position)
}

interface NamedService {
  readonly name: string
  readonly pools: readonly Pick<DraftPool, 'siteName'>[]
}

/** Says why a reference names no service, with a hint. */
export function explainNoService(
  services: readonly NamedService[] | ReadonlyMap<string, NamedService>,
  reference: string,
): NoService {
  const { service: name, site } = parsePoolId(reference)
  const service = 'get' in services ? services.get(name) : services.find((each) => each.name === name)
  if (service === undefined) {
    const names = (): string[] =>
      services
        .values()
        .map((each) => each.name)
        .filter((known) => !isPoolReference(known))
        .toArray()
    const hint = suggest(name, () => [...names(), 'whoami'], 'give it an entry in "services"')
    return { message: `there is no service "${name}"`, hint }
  }
  const sites = service.pools.map(({ siteName }) => siteName)
  const hint = suggest(site, () => sites, `its pools are at ${sites.join(', ')}`)
  return { message: `"${name}" has no pool at "${site}"`, hint }
}

/** The service with one pool only. Its fences still apply. */
function withOnePool({ lastResort: _, ...draft }: DraftService, position: number): DraftService {
  return { ...draft, pools: [draft.pools[position]!], steps: stepsForPool(draft.steps, position) }
}

function stepsForPool(steps: readonly Step[], position: number): readonly Step[] {
  const keep = (tiers: readonly (readonly number[])[]): readonly (readonly number[])[] =>
    tiers.some((tier) => tier.includes(position)) ? [[0]] : []
  return steps.map((step) => {
    if (step.kind === 'failover') return { ...step, tiers: keep(step.tiers) }
    if (step.kind !== 'geo') return step
    const areas = step.areas.map((area) => ({
      ...area,
      tiers: keep(area.tiers),
      ...(area.steps === undefined ? {} : { steps: stepsForPool(area.steps, position) }),
    }))
    return { ...step, areas }
  })
}
