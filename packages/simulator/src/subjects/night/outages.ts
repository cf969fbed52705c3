import type { SimulatedHistory } from '../../history.ts'
import { addressAt } from '../../layout.ts'
import { addInitService } from '../gray/init-fleet.ts'
import { spellStep } from '../services/routine.ts'
import { callStep, FAILS_AT, type Origin, repairedAt, type ShareScene, stage } from '../shares/scene.ts'
import { DEAD, erring, SCENES } from '../shares/written.ts'
import { electStep, REPLICATED } from './night-fleet.ts'

/** Adds a service that fails from FAILS_AT on, and returns its name. */
type Outage = (history: SimulatedHistory) => string

function staged(scene: ShareScene): Outage {
  return (history) => stage(history, scene).name
}

function everywhere(origin: Origin): Outage {
  return staged({ pools: [[origin], [origin]] })
}

/** `leadersOf` chooses the active machines, every 25 s. */
function cluster(leadersOf: (machines: readonly string[], turn: number) => readonly string[]): Outage {
  return (history) => {
    const { name, pools } = addInitService(history, { sizes: [1, 1], check: REPLICATED })
    const machines = pools.flat()
    history.steps.push(electStep(machines, pools[0]!, 0))
    for (let turn = 0; FAILS_AT + turn * 25_000 < repairedAt(history); turn++)
      history.steps.push(electStep(machines, leadersOf(machines, turn), FAILS_AT + turn * 25_000))
    return name
  }
}

/** The outages that `page_after` must not hide, by name. Those that windrose steers around make no page. */
export const OUTAGES: Readonly<Record<string, Outage>> = {
  ...Object.fromEntries(Object.entries(SCENES).map(([title, scene]) => [title, staged(scene)])),
  'the only site fails for 20 of every 60 s': staged({
    pools: [[{ outage: { condition: 'erring', forMs: 20_000, everyMs: 60_000 } }]],
  }),
  'all sites fail 32 %': everywhere(erring(0.32)),
  'all sites fail 40 %': everywhere(erring(0.4)),
  'all sites hang on 35 %': everywhere({ failure: { effect: 'timeouts', share: 0.35 } }),
  'the primary is drained, and the standby fails 35 %': staged({ pools: [[{ override: 'drain' }], [erring(0.35)]] }),
  'one of a pair dies, with a TTL of 600 s': staged({ pools: [[DEAD, {}], [{}]], ttlSeconds: 600 }),
  'three blinks, and then an outage': (history) => {
    const { name, pools } = addInitService(history, { sizes: [1] })
    for (const [i, forMs] of [8000, 8000, 8000, history.endMs].entries())
      history.steps.push(spellStep({ addresses: pools[0]!, condition: 'erring', atMs: FAILS_AT + i * 25_000, forMs }))
    return name
  },
  'the leader changes every 25 s': cluster((machines, turn) => [machines[(turn + 1) % 2]!]),
  'there is no leader': cluster(() => []),
  'there are two leaders': cluster((machines) => machines),
  'two of three fail 50 %, with consistent': staged({
    pools: [[erring(0.5), erring(0.5), {}]],
    policy: ['consistent'],
  }),
  'an autoscaler replaces crashing machines too slowly': (history) => {
    const { name } = stage(history, { pools: [[DEAD, DEAD]], hasSource: true })
    const path = `services/${name}/pools/ams/sources/team`
    for (let turn = 1, atMs = FAILS_AT + 60_000; atMs < repairedAt(history); turn++, atMs += 60_000) {
      const addresses = [1, 2].map((host) => addressAt(history.layout, 'ams', 100 + turn, host))
      history.steps.push(
        callStep({ method: 'PUT', path, body: { endpoints: addresses.map((address) => ({ address })) } }, atMs),
        spellStep({ addresses, condition: 'restarting', atMs: atMs + 10_000, forMs: history.endMs }),
      )
    }
    return name
  },
}
