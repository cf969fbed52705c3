import { connectivityOf } from '../../evidence/connectivity.ts'
import type { SimulatedHistory } from '../../history.ts'
import type { ServerMachine } from '../../host/server-machine.ts'
import { OUTSIDE } from '../../layout.ts'
import type { OriginCondition } from '../../world/origins.ts'
import type { World } from '../../world/world.ts'
import { EndpointOwner } from '../services/owner.ts'
import { spellStep } from '../services/routine.ts'
import { configure, type DrawnPool, type DrawnService } from '../services/services.ts'
import { SPREAD_MS, send, WriteLedger } from '../sources/ledger.ts'
import { judgeAlarm, watchedOf } from './judge-alarm.ts'
import type { WatchedService } from './watched-service.ts'

/** An outage of one service, and what its operators have done before. They send everything to `server`. */
export interface PlannedOutage {
  readonly mistake: Mistake
  readonly service: DrawnService
  readonly server: string
  readonly condition: OriginCondition
  readonly atMs: number
  readonly forMs: number
}

/** Adds a service, its outage, and the judges of the alarm. Returns what `judgeAlarm` does. */
export function addOutage(history: SimulatedHistory, outage: PlannedOutage): () => boolean {
  const feed: DrawnPool['feed'] = outage.mistake === 'broken image' ? 'site' : 'file'
  const service = { ...outage.service, pools: outage.service.pools.map((pool) => ({ ...pool, feed })) }
  configure(history, service)
  history.preparations.push(({ trace }) => trace?.(`SERVICE with ${outage.mistake} ${JSON.stringify(service)}`))
  return judgeAlarm(history, { ...watchedOf(service), ...MISTAKES[outage.mistake](history, { ...outage, service }) })
}

/** The kinds of operator's mistake that can hide an outage. */
export type Mistake =
  | 'no last resort'
  | 'drained'
  | 'announced'
  | 'overrun'
  | 'forced up'
  | 'forced down'
  | 'broken image'
  | 'never installed'

/** Each adds its steps, and returns what the judges must know of them. */
const MISTAKES: Readonly<
  Record<Mistake, (history: SimulatedHistory, outage: PlannedOutage) => Partial<WatchedService>>
> = {
  'no last resort': (history, outage) => {
    Object.assign(history.settings.services[outage.service.name]!, { on_all_down: 'servfail' })
    fail(history, outage)
    return {}
  },
  drained: (history, outage) => {
    override(history, outage, { action: 'drain' })
    fail(history, outage)
    return {}
  },
  announced: (history, outage) => announce(history, outage, 3_600_000),
  overrun: (history, outage) => announce(history, outage, 20_000),
  'forced up': (history, outage) => {
    const first = { ...outage, service: { ...outage.service, pools: outage.service.pools.slice(0, 1) } }
    override(history, first, { action: 'up' })
    fail(history, first)
    return {}
  },
  'forced down': (history, outage) => {
    override(history, outage, { action: 'down', for: `${outage.forMs}ms` })
    return { mayBeEmpty: () => true }
  },
  'broken image': (history, { service, server, condition, atMs, forMs }) => {
    const addresses = service.pools.flatMap((pool) => {
      const fresh = pool.addresses.map((address) => address.replace(/\d+$/, (host) => `${100 + Number(host)}`))
      const owner = new EndpointOwner(history, pool, server)
      owner.list(atMs, fresh)
      for (const address of fresh) history.addresses.push(address)
      history.steps.push(spellStep({ addresses: fresh, condition, atMs: 1, forMs: atMs + forMs }))
      return [...pool.addresses, ...fresh]
    })
    return { addresses }
  },
  'never installed': (history, outage) => {
    fail(history, { ...outage, atMs: 0, forMs: outage.atMs + outage.forMs })
    return {}
  },
}

function fail({ steps }: SimulatedHistory, { service, condition, atMs, forMs }: PlannedOutage): void {
  steps.push(spellStep({ addresses: service.pools.flatMap(({ addresses }) => addresses), condition, atMs, forMs }))
}

/** Overrides each pool shortly before the outage. */
function override({ steps }: SimulatedHistory, { service, server, atMs }: PlannedOutage, keys: object): WriteLedger {
  const ledger = new WriteLedger()
  for (const { owner, site } of service.pools) {
    const body = { target: `${owner}/${site}`, reason: 'work', author: 'team', ...keys }
    steps.push({
      atMs: atMs - AHEAD_MS,
      text: `${body.target} gets the override ${JSON.stringify(keys)}, at ${server}`,
      run: (world) => {
        const sent = send(world, world.server(server), { method: 'POST', path: 'overrides', body })
        return ledger.record(world, world.server(server), OUTSIDE, { addresses: [] }, sent)
      },
    })
  }
  return ledger
}

function announce(history: SimulatedHistory, outage: PlannedOutage, forMs: number): Partial<WatchedService> {
  const ledger = override(history, outage, { action: 'drain', outage: [outage.service.name], for: `${forMs}ms` })
  const hearing = connectivityOf(history)
  history.judges.push((world) => ledger.spread({ world, hearing, now: world.timeline.now }))
  fail(history, outage)
  const isAnnounced = ({ timeline: { now }, network }: World, server: ServerMachine): boolean | undefined => {
    // A wrong clock moves the end of an override.
    if (ledger.writes.length > 0 && network.episodes.some(({ fault }) => fault.kind === 'clock')) return undefined
    if (ledger.writes.every(({ doneAt }) => now > doneAt + forMs + SPREAD_MS)) return false
    return ledger.writes.some(({ knownAt, sentAt }) => knownAt.has(server) && now < sentAt + forMs) || undefined
  }
  return { isAnnounced }
}

const AHEAD_MS = 4000
