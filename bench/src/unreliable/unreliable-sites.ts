import { join } from 'node:path'
import { monitorEventLoopDelay } from 'node:perf_hooks'
import { setTimeout as pause } from 'node:timers/promises'
import { Rivals } from '../outage/rivals.ts'
import { commandIn } from '../peers/windrose.ts'
import type { Suite } from '../suites/bench.ts'
import { FaultyOrigins, TRIALS } from './faulty-origins.ts'
import { playTrials } from './play-trials.ts'
import { type Field, reportTrials } from './report-trials.ts'
import { visit } from './user.ts'

/** What share of the users' requests fails while a site half works. All balancers watch the same origins at the same time. */
export const unreliableSites: Suite = async ({ folder, against, soakSeconds, say }) => {
  const [origins, rivals] = [new FaultyOrigins(join(folder, 'faulty-origins')), new Rivals(folder, TRIALS)]
  await origins.start()
  try {
    const field: Field = {
      own: await rivals.windrose('windrose', '/healthz', { servers: 1 }),
      ...(against && {
        other: await rivals.windrose('the other version', '/healthz', { servers: 1, command: commandIn(against) }),
      }),
      powerdns: await rivals.powerdns(),
      gdnsd: await rivals.gdnsd('gdnsd', { interval: 5 }),
      tuned: await rivals.gdnsd('gdnsd, `down_thresh` 3', { interval: 5, down_thresh: 3 }),
    }
    // PowerDNS starts to check an address when it is first asked for it.
    for (const { name } of TRIALS) await visit(field.powerdns.port, name)
    await pause(SETTLE_MS)
    say(`the caches fill for a minute, then ${TRIALS.length} sites fail for ${soakSeconds} s`)
    const delay = monitorEventLoopDelay()
    delay.enable()
    const outcomes = await playTrials(origins, Object.values(field), 1000 * soakSeconds)
    delay.disable()
    return reportTrials(field, outcomes, soakSeconds, delay.max / 1e6)
  } finally {
    await rivals.stop()
    await origins.stop()
  }
}

const SETTLE_MS = 15_000
