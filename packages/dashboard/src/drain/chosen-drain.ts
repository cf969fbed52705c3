import type { Input, OverrideBody, PreviewBody, StatusBody } from '@windrose/api'
import { listCoveringTargets, percentInForce, percentOf } from '@windrose/text'

/** What the form of a drain has chosen. */
export interface DrainChoice {
  readonly site: string
  /** Empty for all services, and `team:NAME` for those of a team. */
  readonly service: string
  /** The share of the site's clients to move, 1 to 100. */
  readonly percent: number
}

/** A chosen drain, beside the drains in force. */
export interface ChosenDrain {
  /** In the format of the API. */
  readonly target: string
  /** The drain in force that does what is chosen; of several, the one that lasts longest. */
  readonly applied: OverrideBody | undefined
  /** The drain in force of this very target, which the chosen one would change. */
  readonly changed: OverrideBody | undefined
}

type Drains = Pick<StatusBody, 'services' | 'overrides'>

/** The drains in force that take all that is chosen, the longest first. For `team:NAME`, the id of the pool is the target of the team. */
export function listCovering({ services, overrides }: Drains, site: string, service: string): readonly OverrideBody[] {
  const targets = listCoveringTargets(site, service, services.find(({ name }) => name === service)?.team)
  const endOf = ({ expiresAt }: OverrideBody): number => (expiresAt === null ? Number.MAX_VALUE : Date.parse(expiresAt))
  return overrides
    .filter(({ target, action }) => action === 'drain' && targets.includes(target))
    .sort((a, b) => endOf(b) - endOf(a))
}

/** Relates a choice to the drains in force. */
export function readChoice(status: Drains, { site, service, percent }: DrainChoice): ChosenDrain {
  const target = service === '' ? `site:${site}` : `${service}/${site}`
  const covering = listCovering(status, site, service)
  const isApplied = percentInForce(covering) === percent
  return {
    target,
    applied: covering.find((drain) => isApplied && percentOf(drain) === percent),
    changed: covering.find((drain) => drain.target === target),
  }
}

/** The end of an override: a duration such as `2h`, a time, or neither. */
export type OverrideEnd = Pick<Input<'GET /api/v1/overrides/preview'>, 'for' | 'expires'>

/**
 * The end that a drain has, or that its dialog suggests. An override without an end is easily forgotten, but a target that has failed must
 * not return while nobody watches.
 */
export function suggestEnd(inForce: OverrideBody | undefined, hasFailed: boolean): OverrideEnd {
  if (inForce !== undefined) return inForce.expiresAt === null ? {} : { expires: inForce.expiresAt }
  return hasFailed ? {} : { for: '2h' }
}

/** The part of a request for the clients that names the chosen drain. */
export function askForMoves(
  { site, service, percent }: DrainChoice,
  { replaced }: PreviewBody,
): Pick<Input<'GET /api/v1/clients'>, 'drain' | 'replaces' | 'only' | 'services'> {
  return {
    drain: percent < 100 ? `${site}=${percent}%` : site,
    ...(replaced && { replaces: replaced.map(({ id }) => id).join() }),
    ...(service === '' ? { services: 'all' } : { only: 'service' }),
  }
}
