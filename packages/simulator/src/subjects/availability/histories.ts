import { faultStep, type HistoryStep, type SimulatedHistory } from '../../history.ts'
import { RandomStream } from '../../random-stream.ts'
import { FLEET } from '../../world/faults.ts'
import { addInitService, initFleet } from '../gray/init-fleet.ts'
import { spellStep } from '../services/routine.ts'
import { judgeAvailability } from './judge-availability.ts'

const FAILS_AT = 60_000
const OUTAGE_MS = 240_000
/** All faults of the servers are over by then. */
const CALM_AT = 340_000
const END_MS = 420_000
const DAY_MS = 86_400_000

/** `at` turns seconds after the start of the outage into a time, and adds some chance. */
type Plot = (at: (seconds: number) => number) => readonly HistoryStep[]

function away(kind: 'stopped' | 'killed' | 'wiped' | 'restored', at: string, from: number, to: number): HistoryStep {
  return faultStep({ kind, at }, from, to - from)
}

/** The faults of servers during an outage, by name. At each moment one of the servers watches the outage. */
export const PLOTS: Readonly<Record<string, Plot>> = {
  'one is off': (at) => [away('stopped', 'ns2', at(10), at(250))],
  'one is killed': (at) => [away('killed', 'ns1', at(30), at(120))],
  'one is replaced': (at) => [away('wiped', 'ns2', at(10), at(90))],
  'one is restored': (at) => [
    { atMs: at(20), text: 'all is backed up', run: (world) => world.backUp() },
    away('restored', 'ns1', at(100), at(140)),
  ],
  'one is off, then the other is replaced': (at) => [
    away('stopped', 'ns2', at(10), at(90)),
    away('wiped', 'ns1', at(140), at(250)),
  ],
  'both have gaps while they are split': (at) => [
    faultStep({ kind: 'storeless', at: FLEET }, at(-30), 290_000),
    away('stopped', 'ns1', at(20), at(80)),
    away('stopped', 'ns2', at(130), at(190)),
  ],
  'one is off for days': (at) => [
    away('stopped', 'ns2', at(10), at(270)),
    away('stopped', 'ns1', at(250), at(260)),
    faultStep({ kind: 'days', at: FLEET, skewMs: 3 * DAY_MS }, FAILS_AT + 259_500, 1),
  ],
}

/** Builds a history for promise A14: all pools of two services are dead for four minutes, and one of the services has a last resort. */
export function availabilityHistory(seed: number, plot?: string): SimulatedHistory {
  const draw = new RandomStream(seed)
  const history = { ...initFleet(seed, CALM_AT, ['ams', 'ord']), endMs: END_MS }
  const { settings, steps } = history
  const outages = [false, true].map((hasLastResort) => {
    const { name: service, pools } = addInitService(history, { policy: 'failover' })
    if (hasLastResort) Object.assign(settings.services[service]!, { on_all_down: 'sorry' })
    steps.push(spellStep({ addresses: pools.flat(), condition: 'erring', atMs: FAILS_AT, forMs: OUTAGE_MS }))
    return { service, forMs: OUTAGE_MS, hasLastResort }
  })
  settings.services['sorry'] = { policy: 'all', pools: { ord: ['10.2.99.1'] } }
  const chosen = plot === undefined ? draw.pick(Object.values(PLOTS)) : PLOTS[plot]!
  steps.push(...chosen((seconds) => FAILS_AT + 1000 * seconds + draw.between(0, 7000)))
  judgeAvailability(history, outages)
  return history
}
