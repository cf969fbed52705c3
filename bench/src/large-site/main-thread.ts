import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { mainThreadMs } from '../measure/threads.ts'
import { versionsOf } from '../peers/windrose.ts'
import type { Suite } from '../suites/bench.ts'
import { countEndpoints, Estate, type Size } from './estate.ts'
import { untilAllUp } from './measure-watcher.ts'
import { startWindrose } from './watchers.ts'

/** What verdicts, incidents, the alarm and pages cost. Both versions run at the same time, so the noise of the machine hits both. */
export const mainThread: Suite = async (bench) => {
  const estate = new Estate(join(bench.folder, 'main-thread'), '1')
  const servers = versionsOf(bench).map(({ command }) =>
    startWindrose(bench, estate, SIZE, command, { more: RECEIVER }),
  )
  const measure = async (): Promise<readonly number[]> => {
    const before = servers.map(({ pid }) => mainThreadMs(pid))
    await pause(SPAN_MS)
    return servers.map(({ pid }, i) => mainThreadMs(pid) - before[i]!)
  }
  try {
    const starts = await Promise.all(servers.map(({ api }) => untilAllUp(api!, countEndpoints(SIZE))))
    if (starts.some(Number.isNaN)) throw new Error('not all endpoints came up: run this suite on an idle machine')
    await pause(SETTLE_MS)
    const quiet = await measure()
    const erring = await estate.err(() => pause(SETTLE_MS).then(measure))
    await pause(SETTLE_MS)
    const spans = [
      ['quiet', quiet, 1.1],
      ['with 1 % errors', erring, 1.3],
      ['in a fire', await estate.fail('silent', measure), 1.1],
    ] as const
    return {
      title: 'The main thread with 10,000 endpoints',
      text: TEXT,
      columns: ['minute', 'ms', 'the other version'].slice(0, 1 + servers.length),
      rows: spans.map(([what, costs]) => [what, ...costs.map((ms) => ms.toFixed(0))]),
      goals: spans.flatMap(([what, [own, other], max]) =>
        other === undefined
          ? []
          : { what: `main thread, ${what} / the other version`, value: own! / other, max, unit: '' },
      ),
    }
  } finally {
    await Promise.all([...servers, estate].map((program) => program.stop()))
  }
}

const SIZE: Size = { services: 334, scheme: 'http' }
const RECEIVER = 'notify: [{ command: "true" }]'
const SETTLE_MS = 20_000
const SPAN_MS = 60_000

const TEXT = `CPU time of the main thread in one minute, with 334 services at three sites, the check that \`init\` writes, and one receiver. In the
fire, the site that all clients prefer goes silent.`
