import { execFileSync, fork } from 'node:child_process'
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Load, LoadResult } from '../../bench/src/load/load.ts'
import { ROOT } from '../source-files.ts'
import { eventually } from '../support/processes.ts'
import { startServer } from '../support/server.ts'
import { FILES, THREE_SITES } from '../support/zone.ts'

/** A busy machine sends fewer queries in the time of a load, and loses some. So each is repeated until it has these answers. */
const ANSWERS_EACH = 4000

/** Runs loads one after the other in a separate process. */
async function runLoads(loads: readonly Load[], between: (i: number) => void): Promise<void> {
  const bundle = `import { bundleProgram } from '${join(ROOT, 'scripts/bundle-program.mjs')}'
    process.stdout.write(await bundleProgram('bench', 'src/load/load-process.ts'))`
  const generator = fork(
    execFileSync(process.execPath, ['--input-type=module', '--eval', bundle], { encoding: 'utf8' }),
  )
  const ended = once(generator, 'exit').then(([code]) => Promise.reject(new Error(`the generator ended with ${code}`)))
  // It is stopped only at the end.
  ended.catch(() => undefined)
  try {
    for (const [i, load] of loads.entries()) {
      between(i)
      for (let answered = 0, seed = load.seed; answered < ANSWERS_EACH; seed += loads.length) {
        generator.send({ load: { ...load, seed } })
        const [result] = (await Promise.race([once(generator, 'message'), ended])) as [LoadResult]
        answered += result.answered
      }
    }
  } finally {
    generator.kill()
  }
  between(loads.length)
}

function residentMegabytes(pid: number): number {
  return Number(/VmRSS:\s+(\d+)/.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))?.[1]) / 1024
}

test('memory stays constant under load, whatever the queries ask for', async () => {
  const files = { ...FILES, 'windrose.yaml': `${THREE_SITES}server: { rate_limit: { exempt: [127.0.0.0/8] } }\n` }
  const server = await startServer(files, { warmUp: true })
  try {
    const asked = [
      { owner: 'www', subnet: 'ipv4' },
      { owner: 'www', subnet: 'ipv6' },
      { owner: '*', subnet: 'none' },
      { owner: 'static', subnet: 'ipv4' },
      { owner: 'n*', subnet: 'ipv4' },
    ] as const
    // The first two rounds warm up: code is compiled, and caches fill.
    const loads = Array.from({ length: 4 }, (_, round) =>
      asked.map(
        ({ owner, subnet }): Load => ({
          target: { address: '127.0.0.1', port: server.port },
          queries: { owner, subnet, names: 1, zone: 'gslb.example', qtype: 1 },
          sockets: 8,
          durationMs: 500,
          seed: round,
          pace: { kind: 'open', queriesPerSecond: 20_000, rests: true },
        }),
      ),
    ).flat()
    const sizes: number[] = []
    await runLoads(loads, () => sizes.push(residentMegabytes(server.running.process.pid!)))
    const warm = sizes[2 * asked.length]!
    // If a hundred thousand queries left 100 octets each, that would be 10 MB. V8 may still be compiling, which takes as much for a while.
    const grown = (): number => residentMegabytes(server.running.process.pid!) - warm
    expect(await eventually(grown, (megabytes) => megabytes < 8, 30_000)).toBeLessThan(8)
  } finally {
    expect(await server.stop()).toBe(0)
  }
})
