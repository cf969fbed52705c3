import type { ClientClass, Endpoint, Service } from '@windrose/steering'
import { type Dependants, listDependants } from '../loss/dependants.ts'
import { findUnnoticed, findUnserved, type LossState, listReliedOn } from '../loss/find-unserved.ts'
import type { Loss } from '../loss/loss.ts'
import type { GuaranteeGroup } from './clients.ts'
import { type Breach, searchLosses } from './search.ts'

/** Whether clients get healthy addresses after any loss of up to `lost` sites, and what keeps that from being proven. */
export interface Survival {
  readonly breach?: Breach
  /** An endpoint that has no check, and may stay in the answers after one of these losses. */
  readonly unnoticed?: Endpoint
}

/**
 * Proves that these clients keep a healthy address after any loss of up to `lost` sites. Spill and trickle only add sites that are up, so
 * they cannot break this.
 */
export function proveSurvival(
  service: Service,
  groups: readonly GuaranteeGroup[],
  state: LossState,
  lost: number,
): Survival {
  const all = dependantsOf(service, groups)
  const { isChecked } = state
  /** Loses the sites that clients rely on one after the other, and those with a risky pool. */
  const search = <Found extends object>(
    find: (dependants: Dependants, loss: Loss) => Found | undefined,
    isRisky: (pool: Dependants['pools'][number]) => boolean = () => false,
  ): Found | undefined =>
    searchLosses<Dependants, Found>(all, lost, (dependants, down) => {
      const loss = { how: 'failure', sites: down } as const
      state.spend?.(1)
      const found = find(dependants, loss)
      if (found !== undefined) return found
      const risky = dependants.pools.filter(isRisky).map(({ pool }) => pool.site)
      return { consulted: [...listReliedOn(dependants, state, loss), ...risky] }
    })

  const breach = search((dependants, loss): Breach | undefined => {
    const unserved = findUnserved(dependants, state, loss)
    if (unserved === undefined) return undefined
    const [member] = groups.find(({ client }) => client === unserved.client)!.members
    return { member: member!, family: unserved.family, down: loss.sites, full: [], site: undefined }
  })
  if (breach !== undefined) return { breach }
  const hasUnchecked = ({ pool }: Dependants['pools'][number]): boolean =>
    pool.endpoints.some(({ index }) => !isChecked(index))
  if (!all.some(({ pools }) => pools.some(hasUnchecked))) return {}
  const unnoticed = search((dependants, loss) => findUnnoticed(dependants, state, loss), hasUnchecked)
  return unnoticed === undefined ? {} : { unnoticed }
}

/** Splits these groups of clients by the fences of a service. */
export function dependantsOf(service: Service, groups: readonly GuaranteeGroup[]): readonly Dependants[] {
  return listDependants(
    service,
    classes.getOrInsertComputed(groups, () => groups.map(({ client }) => client)),
  )
}

/** The client classes of each list of groups. The same list is returned each time, so that it is split by areas only once. */
const classes = new WeakMap<readonly GuaranteeGroup[], readonly ClientClass[]>()
