import { copyFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { controlCall } from '../measure/control-call.ts'
import { windrose, writeWindroseFiles } from '../peers/windrose.ts'
import { WORLD, type World } from '../world/world.ts'
import { type Suite, withPeers } from './bench.ts'
import { STEERED } from './workloads.ts'

const QUERIES_PER_SECOND = 50_000
/** A third of the names are of each kind. */
const NAMES = 99_999
const WARM_UP_MS = 3000
const HEALTH_CHANGE_MS = 200
/** Every other change of health takes a site down; the next one removes the override. */
const DOWN = { target: 'site:fra', action: 'down', reason: 'benchmark', author: 'benchmark' }

/** The results of the queries during the changes. */
interface UnderLoad {
  readonly sent: number
  readonly lost: number
  readonly skipped: number
  /** The highest value of all load slices, in nanoseconds. */
  readonly p999: number
}

/**
 * Reloads the configuration many times, then takes a site down and up again many times, under load, and counts unanswered
 * queries. The load is divided into slices that follow each other until all changes are made.
 */
export const changes: Suite = (bench) => {
  const world: World = { ...WORLD, names: NAMES / 3 }
  return withPeers(bench, [{ peer: windrose, world }], async ([server]) => {
    const { folder } = server!
    const call = (method: string, path: string, body?: object): Promise<unknown> =>
      controlCall(server!, method, path, body)
    const underLoad = async (make: () => Promise<void>): Promise<UnderLoad> => {
      let isDone = false
      const made = make().finally(() => {
        isDone = true
      })
      // Checked when the present slice of load ends.
      made.catch(() => undefined)
      const total = { sent: 0, lost: 0, skipped: 0, p999: 0 }
      while (!isDone) {
        const result = await bench.generator.run({
          target: server!.target,
          queries: STEERED.queries(world),
          sockets: 4,
          durationMs: 2000,
          seed: total.sent,
          pace: { kind: 'open', queriesPerSecond: QUERIES_PER_SECOND },
        })
        total.sent += result.sent
        total.lost += result.lost
        total.skipped += result.skipped
        total.p999 = Math.max(total.p999, result.latency.p999)
      }
      await made
      return total
    }

    // Prepare the files in advance, because writing them takes CPU from the generator.
    const files = [world.sites, world.sites + 1].map((sites) => {
      const place = { folder: join(folder, `sites-${sites}`), port: server!.target.port, database: '' }
      writeWindroseFiles({ ...world, sites }, place)
      return join(place.folder, 'windrose.yaml')
    })
    // In its first second a server compiles its code, and one core is not enough for that and so many queries.
    await underLoad(() => pause(WARM_UP_MS))
    bench.say(`${bench.changes} reloads of ${NAMES.toLocaleString('en')} names`)
    const reloads = await underLoad(async () => {
      for (let i = 0; i < bench.changes; i++) {
        // Change the list of sites each time, so that every reload has an effect.
        copyFileSync(files[(i + 1) % 2]!, join(folder, 'windrose.yaml'))
        await call('POST', '/reload')
      }
    })
    bench.say(`${bench.changes} health changes`)
    const health = await underLoad(async () => {
      for (let i = 0; i < bench.changes / 2; i++) {
        const made = (await call('POST', '/overrides', DOWN)) as { override: { id: string } }
        await pause(HEALTH_CHANGE_MS)
        await call('DELETE', `/overrides/${made.override.id}`)
        await pause(HEALTH_CHANGE_MS)
      }
    })
    const row = (what: string, { sent, lost, skipped, p999 }: UnderLoad): string[] => [
      what,
      sent.toLocaleString('en'),
      String(lost),
      skipped.toLocaleString('en'),
      (p999 / 1e6).toFixed(1),
    ]
    return {
      title: 'Changes under load',
      text: `${QUERIES_PER_SECOND.toLocaleString('en')} queries a second, ${STEERED.name}, while the configuration of ${NAMES.toLocaleString('en')} names is reloaded and
health changes. The server has answered for some seconds before. It has one core for all of its threads, and the generator the
other. \`not sent\` are queries that the generator skipped because it did not get its core in time.`,
      columns: ['change', 'queries', 'lost', 'not sent', 'worst p99.9 ms'],
      rows: [row(`${bench.changes} reloads`, reloads), row(`${bench.changes} health changes`, health)],
      goals: [
        {
          what: `queries lost in ${bench.changes} reloads and ${bench.changes} health changes`,
          value: reloads.lost + health.lost,
          max: 0,
          unit: '',
        },
      ],
    }
  })
}
