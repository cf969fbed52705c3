import { RENEWALS_PER_SECOND } from '@windrose/health'
import { type ArrivedNotice, noticesOf } from '../../evidence/notice.ts'
import { beginHistory, type HistoryStep, type SimulatedHistory } from '../../history.ts'
import { layoutOf } from '../../layout.ts'
import type { World } from '../../world/world.ts'

/** The default `page_after` of email, chat and PagerDuty. */
export const PAGE_AFTER_MS = 15_000

/** The keys of a receiver. It gets JSON, which the judges can read, and which waits only on request. */
export const WAITING: object = { page_after: `${PAGE_AFTER_MS / 1000}s` }
/** The keys of a receiver that does not wait. */
export const AT_ONCE: object = {}

/** Three sites as `init` sets them up: two have a server and a store, and the third has an agent. */
export function nightFleet(seed: number, busyMs: number, receiver: object): SimulatedHistory {
  const layout = layoutOf(['ams', 'ord'], { agents: ['sin'], isSigned: false })
  const history = beginHistory(seed, { ...layout, sites: ['ams', 'ord', 'sin'], hasDownAfter: true }, busyMs)
  history.preparations.push(({ network }) => Object.assign(network, { renewalsPerSecond: RENEWALS_PER_SECOND }))
  history.settings.more['notify'] = [{ url: 'http://pager.invalid/', ...receiver }]
  return history
}

/** Whether a message wakes somebody. */
export function isPage({ status, severity }: ArrivedNotice): boolean {
  return status === 'down' && severity === 'page'
}

/** Lists the notices that page somebody. */
export function pagesOf(world: World): readonly ArrivedNotice[] {
  return noticesOf(world).filter(isPage)
}

/** Returns the step after which all origins but `active` respond as replicas do. */
export function electStep(addresses: readonly string[], active: readonly string[], atMs: number): HistoryStep {
  return {
    atMs,
    text: `${active.join(' and ') || 'none'} of ${addresses.join(' ')} is active`,
    run: ({ network: { origins } }) => {
      for (const address of addresses) origins.passive[active.includes(address) ? 'delete' : 'add'](address)
    },
  }
}

/** The keys of a check that takes the status 503 for a replica. */
export const REPLICATED: object = { passive_when: { status: [503] } }
