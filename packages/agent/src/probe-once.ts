import { setTimeout as sleep } from 'node:timers/promises'
import type { Check, ProbeResult, ProbeTarget } from '@windrose/health'
import { realClock } from '@windrose/system'
import type { ProberOptions } from './prober-types.ts'
import { openCheckFiles } from './probes/check-files.ts'
import { probe } from './probes/probe.ts'
import type { ProbeSurroundings } from './probes/probing.ts'
import { createNameResolver } from './probes/resolve-name.ts'
import { createTrustStore } from './probes/tls/trust-store.ts'
import { LostTime } from './schedule/lost-time.ts'

/**
 * Probes each target once, within the `max_concurrent` and `max_rate` of its check, and returns the results by target id. Targets
 * that have not finished when `signal` aborts have no result. Never rejects.
 */
export async function probeOnce(
  targets: readonly ProbeTarget[],
  { localDir, resolvers, now }: Pick<ProberOptions, 'localDir' | 'resolvers' | 'now'>,
  signal: AbortSignal,
): Promise<ReadonlyMap<string, ProbeResult>> {
  const lost = new LostTime(realClock)
  const localFiles = openCheckFiles(localDir)
  const surroundings: ProbeSurroundings = {
    resolveName: createNameResolver(resolvers),
    now,
    lostMs: () => lost.ms,
    trust: createTrustStore(localFiles),
    localFiles,
  }
  const results = new Map<string, ProbeResult>()
  const run = async ({ name, maxConcurrent = CONCURRENT, maxRate }: Check): Promise<void> => {
    const waiting = targets.filter(({ check }) => check.name === name).values()
    let nextStart: Promise<unknown> = Promise.resolve()
    const work = async (): Promise<void> => {
      for (const target of waiting) {
        // A signal of its own, because Node warns of more than ten listeners on one.
        const own = AbortSignal.any([signal])
        const start = nextStart
        if (maxRate !== undefined)
          nextStart = nextStart.then(() => sleep(1000 / maxRate, 0, { signal: own })).catch(() => 0)
        await start
        if (signal.aborted) return
        const result = await probe(target, surroundings, own)
        if (!signal.aborted) results.set(target.id, result)
      }
    }
    await Promise.all(Array.from({ length: Math.min(maxConcurrent, CONCURRENT) }, work))
  }
  await Promise.all(new Map(targets.map(({ check }) => [check.name, check])).values().map(run).toArray())
  lost.stop()
  return results
}

/** The most probes of one check at the same time. */
const CONCURRENT = 32
