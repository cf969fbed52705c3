/*
 * One fault shows as many harms: at several sites, in several kinds of alert, again and again. Each has a key that only fits its own
 * topic. A claim says the same in terms that all topics have: these clients have no address, this pool has failed, or the users of
 * this service get errors.
 */

import { Memo } from '@windrose/system'
import { parsePoolId } from '@windrose/text'
import type { Alert } from '../alert.ts'
import { type Harm, harmKey } from '../harms.ts'

type About = Pick<Alert, 'kind' | 'subject'>

/** A harm that a page names. */
export interface NamedHarm {
  readonly about: About
  readonly harm: Harm
  readonly isFlapping: boolean
}

/** Returns the keys that an open page must cover, so that a failure needs no page of its own. */
export function neededClaims({ kind, subject }: About, harm: Harm): readonly string[] {
  if (harm.kind === 'no_address') return [harm.key]
  if (kind !== 'site_down') return (harm.services ?? [harm.service]).map(errorsKey)
  return OF_POOLS.of(harm, [], () => [harmKey(harm.service, harm.kind, subject)])
}

/** Each beat tests all shared harms, and a lost site has thousands. */
const OF_POOLS = new Memo<readonly string[]>()

/** Whether a harm means that users get errors. All do but a failover that works, which costs few requests. */
export function causesErrors({ about, harm, isFlapping }: NamedHarm): boolean {
  return about.kind !== 'site_down' || harm.kind === 'no_address' || isFlapping
}

/**
 * Lists the keys of all failures that a page covers. `failingPools` are those that it names as failing a share of their probes, as
 * `service/site`.
 */
export function listClaims(named: readonly NamedHarm[], failingPools: readonly string[]): readonly string[] {
  const ofPools = failingPools
    .map(parsePoolId)
    .flatMap(({ service, site }) => [errorsKey(service), ...poolKeys(service, site)])
  return [...new Set([...named.flatMap(claimsOf), ...ofPools])]
}

/** Returns the keys of the failures that a page covers by naming one, so that they need no page of their own. */
export function claimsOf(named: NamedHarm): readonly string[] {
  const { about, harm } = named
  const hasErrors = causesErrors(named)
  // It is no worse if such a pool loses its last endpoint.
  const isLost = about.kind === 'site_down' && (hasErrors || harm.isUnreliable)
  return [
    ...neededClaims(about, harm),
    ...(hasErrors ? [errorsKey(harm.service)] : []),
    ...(isLost ? poolKeys(harm.service, about.subject) : []),
  ]
}

function poolKeys(service: string, site: string): readonly string[] {
  return [harmKey(service, 'down', site), harmKey(service, 'partial', site)]
}

function errorsKey(service: string): string {
  return harmKey(service, 'partial', 'has errors')
}
