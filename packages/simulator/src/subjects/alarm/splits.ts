import { beginHistory, faultStep, type SimulatedHistory } from '../../history.ts'
import { addressAt, layoutOf } from '../../layout.ts'
import type { DrawnService } from '../services/services.ts'
import { addOutage, type Mistake } from './mistakes.ts'

/** An outage of the service `shop` that ends while the last site is split from the others, so that its server misses the recovery. */
interface Split {
  /** Each has a server. */
  readonly sites: readonly string[]
  /** The sites at which `shop` has a pool. */
  readonly shop: readonly string[]
  /** The sites of a second service with the same mistake, which only the split makes fail. */
  readonly tax?: readonly string[]
  readonly mistake: Mistake
  readonly splitMs: number
  readonly repairedMs: number
}

const TWO = ['ams', 'ord']
const THREE = ['ams', 'ord', 'sin']

/** Scenes in which one side of a split ends the page on which the other relies (A5). Each name continues "a page stays open when". */
export const SPLITS: Readonly<Record<string, Split>> = {
  'a service recovers soon after a server was isolated': {
    sites: THREE,
    shop: TWO,
    mistake: 'no last resort',
    splitMs: 70_000,
    repairedMs: 85_000,
  },
  'a service recovers long after a server was isolated': {
    sites: THREE,
    shop: TWO,
    mistake: 'no last resort',
    splitMs: 70_000,
    repairedMs: 140_000,
  },
  'two split servers each see their own site recover': {
    sites: TWO,
    shop: TWO,
    tax: ['ams'],
    mistake: 'no last resort',
    splitMs: 40_000,
    repairedMs: 110_000,
  },
  'the alarm ends for one of two split servers': {
    sites: TWO,
    shop: ['ams'],
    tax: ['ams'],
    mistake: 'forced up',
    splitMs: 40_000,
    repairedMs: 110_000,
  },
}

/** Returns a scene of SPLITS under the judges of the alarm. Without a name, the seed chooses it. */
export function splitHistory(seed: number, name?: string): SimulatedHistory {
  const names = Object.keys(SPLITS)
  const { sites, shop, tax, mistake, splitMs, repairedMs } = SPLITS[name ?? names[seed % names.length]!]!
  const layout = layoutOf(sites, { stores: ['ams'], isSigned: false })
  const history = beginHistory(seed, layout, 0)
  const serviceAt = (owner: string, subnet: number, own: readonly string[]): DrawnService => ({
    name: owner,
    pools: own.map((site) => ({ owner, site, addresses: [addressAt(layout, site, subnet, 1)], feed: 'file' })),
    policy: 'failover',
    check: 'usual',
    panic: 0,
    missingFamily: 'next_site',
  })
  const outage = { server: 'ns1', condition: 'erring', atMs: OUTAGE_AT, forMs: repairedMs - OUTAGE_AT } as const
  addOutage(history, { ...outage, mistake, service: serviceAt('shop', 1, shop) })
  if (tax !== undefined) addOutage(history, { ...outage, mistake, service: serviceAt('tax', 2, tax), forMs: 0 })
  history.steps.push(faultStep({ kind: 'isolated', at: sites.at(-1)! }, splitMs))
  return { ...history, endMs: repairedMs + AFTER_MS }
}

const OUTAGE_AT = 20_000
/** By then nothing that a server has heard before the split counts any more. */
const AFTER_MS = 100_000
