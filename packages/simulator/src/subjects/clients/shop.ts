import { beginHistory, type HistoryStep, type SimulatedHistory, WARM_MS } from '../../history.ts'
import { type FleetLayout, layoutOf } from '../../layout.ts'
import type { OriginCondition } from '../../world/origins.ts'
import type { EndpointOwner } from '../services/owner.ts'
import { spellStep } from '../services/routine.ts'
import type { DrawnPool, DrawnService } from '../services/services.ts'
import { addService } from './clients.ts'

/*
 * For written histories: the service `shop`, with a pool at each of two sites.
 */

/** The address of the shop's machine at the first site. */
export const AMS = '10.1.1.1'
/** The address of the shop's machine at the second site. */
export const ORD = '10.2.1.1'
/** A fence that keeps the clients of the first site there. */
export const FENCE: DrawnService['fence'] = { clients: 'ams', sites: ['ams'] }

/** The ways in which the shop differs from two servers, and a failover between two fixed addresses. */
export interface ShopKeys extends Partial<DrawnService> {
  readonly ams?: Partial<DrawnPool>
  readonly ord?: Partial<DrawnPool>
  readonly layout?: FleetLayout
}

/** A history with one small service, and the owners of its endpoints. */
export interface Shop {
  readonly history: SimulatedHistory
  readonly service: DrawnService
  readonly owners: readonly EndpointOwner[]
}

/** A history under the judges of clients, which ends with its busy time. */
export function shopHistory(
  { ams, ord, layout = layoutOf(['ams', 'ord']), ...keys }: ShopKeys,
  busyMs: number,
  write: (shop: Shop) => readonly HistoryStep[] | undefined,
): SimulatedHistory {
  const history = beginHistory(1, { ...layout, isSigned: false, hasDownAfter: true }, busyMs)
  const pools: DrawnPool[] = [
    { owner: 'shop', site: 'ams', addresses: [AMS], feed: 'file', ...ams },
    { owner: 'shop', site: 'ord', addresses: [ORD], feed: 'file', ...ord },
  ]
  const service: DrawnService = {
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

/** Returns a step that puts some origins into a condition for a while. The times are in seconds, from the end of the warm-up. */
export function spell(
  addresses: readonly string[],
  condition: OriginCondition,
  afterS: number,
  forS = 1000,
): HistoryStep {
  return spellStep({ addresses, condition, atMs: WARM_MS + afterS * 1000, forMs: forS * 1000 })
}
