import { setTimeout as pause } from 'node:timers/promises'
import { controlCall } from '../measure/control-call.ts'
import { longestWait } from '../measure/longest-wait.ts'
import { mainThreadMs } from '../measure/threads.ts'
import { type Extras, windroseWith } from '../peers/windrose-large.ts'
import { WORLD } from '../world/world.ts'
import { type Bench, type Suite, withPeers } from './bench.ts'

const LARGEST: readonly { readonly what: string; readonly extras: Extras }[] = [
  { what: '500,000 networks', extras: { networks: 500_000 } },
  { what: '65,000 endpoints with two checks', extras: { endpoints: 65_000 } },
  { what: '30,000 services', extras: { services: 30_000 } },
]

/** A tenth of `WatchdogSec` in the unit, because a busy machine gives the thread only a part of a core. */
const STALL_MAX_S = 12
/** The first verdicts, and the first save of the state, follow a reload. */
const AFTER_MS = 10_000
const POLL_MS = 50

/** Measures how long the largest reloads hold the main thread, which must feed systemd's watchdog. */
export const stall: Suite = async (bench) => {
  const stalls: { readonly what: string; readonly seconds: number }[] = []
  for (const { what, extras } of LARGEST) {
    const seconds = (await longestStallMs(bench, extras)) / 1000
    bench.say(`a reload to ${what}: ${seconds.toFixed(1)} s`)
    stalls.push({ what, seconds })
  }
  return {
    title: 'Stalls of the main thread',
    text: `A small server on one core reloads to a large configuration. The figure is the most CPU time that its main thread used while one
request for \`/livez\` waited, during the reload and in the ${AFTER_MS / 1000} s after it.`,
    columns: ['reload to', 'CPU s'],
    rows: stalls.map(({ what, seconds }) => [what, seconds.toFixed(1)]),
    goals: stalls.map(({ what, seconds }) => ({
      what: `stall, ${what}`,
      value: seconds,
      max: STALL_MAX_S,
      unit: ' s',
    })),
  }
}

function longestStallMs(bench: Bench, extras: Extras): Promise<number> {
  const world = { ...WORLD, names: 1, only: 'a#' } as const
  return withPeers(bench, [{ peer: windroseWith({}), world }], ([server]) => {
    const { folder, target, pid } = server!
    windroseWith(extras).prepare(world, { folder, port: target.port, database: bench.database })
    const reload = controlCall(server!, 'POST', '/reload').then(() => pause(AFTER_MS))
    // After a long stall, the server would close a kept connection as idle.
    const ask = () => fetch(`http://${target.address}:${target.port + 1}/livez`, { headers: { connection: 'close' } })
    return longestWait(
      reload,
      () => Promise.all([ask().then((response) => response.text()), pause(POLL_MS)]),
      () => mainThreadMs(pid),
    )
  })
}
