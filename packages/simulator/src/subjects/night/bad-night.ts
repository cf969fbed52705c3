import { faultStep, type HistoryStep, type SimulatedHistory } from '../../history.ts'
import { RandomStream } from '../../random-stream.ts'
import { addInitService, grayStep, type InitService } from '../gray/init-fleet.ts'
import { spellStep } from '../services/routine.ts'
import { callStep } from '../shares/scene.ts'
import { electStep, nightFleet, REPLICATED } from './night-fleet.ts'

interface Company {
  /** Three services at three sites, whose health pages use one database. */
  readonly web: readonly string[]
  readonly db: InitService
  readonly crm: InitService
  readonly shop: InitService
}

/** The events of one bad night, by name. Only the sick database and the lost site deserve a page. */
export const EVENTS: Readonly<Record<string, (company: Company, atMs: number) => readonly HistoryStep[]>> = {
  'the database blinks for 8 s': ({ web }, atMs) => [
    spellStep({ addresses: web, condition: 'erring', atMs, forMs: 8000 }),
  ],
  'the database is sick for 3 min': ({ web }, atMs) => [grayStep(web, { effect: 'errors', share: 0.3 }, atMs, 180_000)],
  'a switchover restarts the former primary': ({ db: { pools } }, atMs) => [
    spellStep({ addresses: pools[0]!, condition: 'erring', atMs, forMs: 5000 }),
    electStep(pools.flat(), pools[1]!, atMs + 2000),
  ],
  'a standby reboots': ({ crm }, atMs) => [
    spellStep({ addresses: crm.pools[1]!, condition: 'off', atMs, forMs: 90_000 }),
  ],
  'one machine of a pair fails 40 % for 3 min': ({ shop }, atMs) => [
    grayStep(shop.pools[0]!.slice(0, 1), { effect: 'errors', share: 0.4 }, atMs, 180_000),
  ],
  'a rolling restart, a deploy and pauses': ({ shop, crm }, atMs) => [
    ...shop.pools[0]!.map((address, i) =>
      spellStep({ addresses: [address], condition: 'restarting', atMs: atMs + i * 30_000, forMs: 10_000 }),
    ),
    callStep(
      {
        method: 'POST',
        path: 'overrides',
        body: { target: `${crm.name}/ams`, action: 'drain', reason: 'deploy', for: '90s' },
      },
      atMs,
    ),
    spellStep({ addresses: crm.pools[0]!, condition: 'erring', atMs: atMs + 30_000, forMs: 35_000 }),
    ...[120_000, 180_000].map((afterMs) =>
      spellStep({ addresses: crm.pools[0]!, condition: 'overloaded', atMs: atMs + afterMs, forMs: 3000 }),
    ),
  ],
  'a site dies with its name server for 5 min': (_, atMs) => [faultStep({ kind: 'burn', at: 'ams' }, atMs, 300_000)],
}

/** How many pages each event that deserves one may cause, and the time to the first. */
export const PAGED: Readonly<Record<string, { readonly least: 1; readonly most: number; readonly withinMs: number }>> =
  {
    'the database is sick for 3 min': { least: 1, most: 2, withinMs: 150_000 },
    'a site dies with its name server for 5 min': { least: 1, most: 1, withinMs: 60_000 },
  }

/** The events lie so far apart that nothing flaps from one to the next. */
const EVENT_MS = 1_320_000

/** Plays some of EVENTS in a row. `startsAt` has the beginning of each. */
export function badNight(
  seed: number,
  receiver: object,
  titles: readonly string[] = Object.keys(EVENTS),
): SimulatedHistory & { readonly startsAt: readonly number[] } {
  const history = nightFleet(seed, (titles.length - 1) * EVENT_MS + LAST_MS, receiver)
  const company = {
    web: [1, 2, 3].flatMap(() => addInitService(history).pools.flat()),
    db: addInitService(history, { sizes: [1, 1], check: REPLICATED }),
    crm: addInitService(history, { policy: 'failover', sizes: [1, 1] }),
    shop: addInitService(history, { policy: 'failover', sizes: [2, 1] }),
  }
  const draw = new RandomStream(seed)
  const startsAt = titles.map((_, i) => FIRST_AT + i * EVENT_MS + draw.between(0, 10_000))
  history.steps.push(
    electStep(company.db.pools.flat(), company.db.pools[0]!, 0),
    ...titles.flatMap((title, i) => EVENTS[title]!(company, startsAt[i]!)),
  )
  return { ...history, startsAt }
}

const FIRST_AT = 60_000
const LAST_MS = 480_000
