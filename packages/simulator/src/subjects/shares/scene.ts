import { type HistoryStep, type SimulatedHistory, WARM_MS } from '../../history.ts'
import type { GrayFailure } from '../../world/gray-failure.ts'
import type { OriginCondition } from '../../world/origins.ts'
import { call, type Request } from '../../world/user.ts'
import { addInitService, grayStep } from '../gray/init-fleet.ts'
import { spellStep } from '../services/routine.ts'

/** A service, and what happens to its machines from FAILS_AT until the repair. */
export interface ShareScene {
  /** The machines at the first sites. */
  readonly pools: readonly (readonly Origin[])[]
  /** Default: failover. */
  readonly policy?: readonly string[]
  /** Default: init. */
  readonly check?: CheckName
  /** The TTL of every answer. By default it follows from the check. */
  readonly ttlSeconds?: number | undefined
  /** The pools have `all_while_any_up`. */
  readonly keepsAll?: boolean
  /** A source lists the endpoints, and the file has none. */
  readonly hasSource?: boolean
  /** A9 promises that this pages nobody, however many requests fail. */
  readonly isQuiet?: boolean
}

/** One machine with one address. */
export interface Origin {
  readonly weight?: number
  readonly override?: 'drain' | 'up'
  /** Not `loss`: its share is not one of requests. */
  readonly failure?: GrayFailure
  readonly outage?: OriginOutage
}

/** An outage of one origin. By default it begins at FAILS_AT, and lasts until the repair. */
export interface OriginOutage {
  readonly condition: OriginCondition
  readonly afterMs?: number
  readonly forMs?: number
  readonly everyMs?: number
}

/** A scene in a history. Its service is steered under its own name. */
export interface Staged extends ShareScene, Timing {
  readonly name: string
}

interface Timing {
  readonly intervalMs: number
  /** The check has found a dead endpoint by then. */
  readonly checkMs: number
}

/** The names of the checks of these scenes. `init` has no tuning key. The last two count regular probes. */
export type CheckName = 'init' | 'noting' | 'plain' | 'slow'

const PLAIN = { fall: 3, keep_connection: 'off', when_unreliable: 'note' }

/** The checks of these scenes, with their timing. */
export const CHECKS: Readonly<Record<CheckName, Timing & { readonly keys: object }>> = {
  init: { intervalMs: 5000, checkMs: 8000, keys: {} },
  noting: { intervalMs: 5000, checkMs: 8000, keys: { when_unreliable: 'note' } },
  plain: { intervalMs: 10_000, checkMs: 37_000, keys: { ...PLAIN, interval: '10s' } },
  slow: { intervalMs: 30_000, checkMs: 105_000, keys: { ...PLAIN, interval: '30s' } },
}

/** The time at which the scenes begin to fail. The slowest check has seen every endpoint up by then. */
export const FAILS_AT = 60_000
const LISTED_AT = 4000

/** The end of the busy time. */
export function repairedAt({ busyMs }: SimulatedHistory): number {
  return WARM_MS + busyMs
}

/** Adds the service of a scene and its steps. */
export function stage(history: SimulatedHistory, scene: ShareScene): Staged {
  const { policy = ['failover'], check = 'init', ttlSeconds, keepsAll, hasSource } = scene
  const { settings, layout, steps, preparations } = history
  const { keys, ...timing } = CHECKS[check]
  const { name, pools } = addInitService(history, { sizes: scene.pools.map(({ length }) => length), check: keys })
  const written = scene.pools.map((origins, i) => {
    const site = layout.sites[i]!
    const endpoints = origins.map(({ weight }, host) => ({ address: pools[i]![host]!, weight }))
    for (const [host, { address }] of endpoints.entries())
      for (const step of stepsOf(origins[host]!, `${name}/${site}`, address, repairedAt(history))) steps.push(step)
    if (hasSource) {
      const path = `services/${name}/pools/${site}/sources/team`
      // The list is no step, because the scene makes no sense without it.
      const { run } = callStep({ method: 'PUT', path, body: { endpoints } }, LISTED_AT)
      preparations.push((world) => world.timeline.after(LISTED_AT, () => run(world)))
    }
    return [site, { endpoints: hasSource ? [] : endpoints, ...(keepsAll && { all_while_any_up: 'on' }) }]
  })
  const ttl = ttlSeconds && { min: `${ttlSeconds}s`, max: `${ttlSeconds}s` }
  Object.assign(settings.services[name]!, { policy, ttl, pools: Object.fromEntries(written) })
  preparations.push(({ trace }) => trace?.(`SERVICE ${name} ${JSON.stringify(scene)}`))
  return { ...scene, ...timing, name }
}

function* stepsOf(
  { override, failure, outage }: Origin,
  pool: string,
  address: string,
  until: number,
): Generator<HistoryStep> {
  if (override !== undefined) {
    const body = { target: `${pool}/${address}`, action: override, reason: 'work', author: 'team' }
    yield callStep({ method: 'POST', path: 'overrides', body }, FAILS_AT - 10_000)
  }
  if (failure !== undefined) yield grayStep([address], failure, FAILS_AT, until - FAILS_AT)
  if (outage === undefined) return
  const { condition, afterMs = 0, forMs = until, everyMs } = outage
  const atMs = FAILS_AT + afterMs
  const spellAt = (at: number): HistoryStep =>
    spellStep({ addresses: [address], condition, atMs: at, forMs: Math.min(forMs, until - at) })
  // A whole crash loop is one step, or a failure would take hours to shrink.
  yield {
    atMs,
    text: `${spellAt(atMs).text}${everyMs === undefined ? '' : `, every ${everyMs / 1000} s`}`,
    run: (world) => {
      for (let at = atMs; at < until; at += everyMs ?? until)
        world.timeline.after(at - atMs, () => spellAt(at).run(world))
    },
  }
}

/** A request to the first server, which must succeed. */
export function callStep(request: Request, atMs: number): HistoryStep {
  const text = `${request.method} ${request.path} ${JSON.stringify(request.body)}`
  return {
    atMs,
    text,
    run: async (world) => {
      const response = await call(world, world.servers[0]!, request)
      if (response === undefined || response.status >= 300) world.fail(`${text} gets ${JSON.stringify(response)}`)
    },
  }
}
