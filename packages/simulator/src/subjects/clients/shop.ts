import { beginHistory, type History, type Step, WARM_MS } from '../../history.ts'
import { type Layout, layoutOf } from '../../layout.ts'
import type { Condition } from '../../world/origins.ts'
import type { Owner } from '../services/owner.ts'
import { spellStep } from '../services/routine.ts'
import type { Pool, Service } from '../services/services.ts'
import { addService } from './clients.ts'

/*
 * For written histories: the service `shop`, with a pool at each of two sites.
 */

/** The address of the shop's machine at the first site. */
export const AMS = '10.1.1.1'
/** The address of the shop's machine at the second site. */
export const ORD = '10.2.1.1'
/** A fence that keeps the clients of the first site there. */
export const FENCE: Service['fence'] = { clients: 'ams', sites: ['ams'] }

/** What differs from two servers, and a failover between two fixed addresses. */
export interface ShopKeys extends Partial<Service> {
  readonly ams?: Partial<Pool>
  readonly ord?: Partial<Pool>
  readonly layout?: Layout
}

export interface Shop {
  readonly history: History
  readonly service: Service
  readonly owners: readonly Owner[]
}

/** A history under the judges of clients, which ends with its busy time. */
export function shopHistory(
  { ams, ord, layout = layoutOf(['ams', 'ord']), ...keys }: ShopKeys,
  busyMs: number,
  write: (shop: Shop) => readonly Step[] | undefined,
): History {
  const history = beginHistory(1, { ...layout, isSigned: false, hasDownAfter: true }, busyMs)
  const pools: Pool[] = [
    { owner: 'shop', site: 'ams', addresses: [AMS], feed: 'file', ...ams },
    { owner: 'shop', site: 'ord', addresses: [ORD], feed: 'file', ...ord },
  ]
  const service: Service = {
    name: 'shop',
    pools,
    policy: 'failover',
    check: 'quick',
    panic: 0.5,
    missingFamily: 'same_site',
    ...keys,
  }
  const owners = [...addService(history, service, 'ns1').owners.values()]
  for (const step of write({ service, owners, history }) ?? []) history.steps.push(step)
  history.endMs = WARM_MS + busyMs
  return history
}

/** The times are in seconds, from the end of the warm-up. */
export function spell(addresses: readonly string[], condition: Condition, afterS: number, forS = 1000): Step {
  return spellStep({ addresses, condition, atMs: WARM_MS + afterS * 1000, forMs: forS * 1000 })
}
