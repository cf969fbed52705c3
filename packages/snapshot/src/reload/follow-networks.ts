import { nextPhaseAt } from '@windrose/geo'
import { printPrefix } from '@windrose/ip'
import type { Log, Source } from '@windrose/system'
import type { Compiled } from '../compile/compiled.ts'

/**
 * Compiles the client maps again when a `geo.networks` entry expires, and shortly before, for shorter TTLs; and when the learnt
 * map has become too old. Returns a function that stops this.
 */
export function followNetworks(
  files: Source<Compiled>,
  compileDatabases: () => Promise<boolean>,
  { now, log }: { readonly now: () => number; readonly log: Log },
): () => void {
  let timer: NodeJS.Timeout | undefined
  const wait = (): void => {
    clearTimeout(timer)
    const { configuration, geography } = files.current
    const { rules, learnt } = configuration.geo
    const next = Math.min(
      nextPhaseAt(rules, geography.madeAt),
      nextPhaseAt(learnt?.map ? [learnt.map] : [], geography.madeAt),
    )
    if (next === Number.POSITIVE_INFINITY) return
    timer = setTimeout(() => void turn(next), Math.min(Math.max(0, next - now()), TIMER_MAX_MS))
  }
  const turn = async (next: number): Promise<void> => {
    if (now() < next) return wait()
    const { configuration, geography } = files.current
    // After success, `wait` is called because it follows `files`, and sets the next timer.
    if (!(await compileDatabases())) timer = setTimeout(() => void turn(next), RETRY_MS)
    const { file, map } = configuration.geo.learnt ?? {}
    if (map !== undefined && map.until > geography.madeAt && map.until <= files.current.geography.madeAt) {
      log.warn({ event: 'learnt_map_expired' }, `${file} is older than two weeks: steering by distance only`)
    }
    for (const { prefix, until = 0, comment } of configuration.geo.rules) {
      if (until <= geography.madeAt || until > files.current.geography.madeAt) continue
      const why = comment === '' ? '' : ` (${comment})`
      log.info(
        { event: 'network_expired' },
        `network ${printPrefix(prefix)} expired: the geo databases locate its clients again${why}`,
      )
    }
  }
  files.follow(wait)
  wait()
  return () => clearTimeout(timer)
}

/** The maximum delay of a timer in Node. */
const TIMER_MAX_MS = 2 ** 31 - 1
const RETRY_MS = 60_000
