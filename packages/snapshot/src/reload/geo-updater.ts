import { nextPhaseAt } from '@windrose/geo'
import { formatPrefix } from '@windrose/ip'
import { type Cancel, type Clock, type Log, type Source, watchFiles } from '@windrose/system'
import type { Compiled } from '../compile/compiled.ts'
import type { LoadContext } from './compile-queue.ts'

/** Compiles the client maps again when a geo database is replaced, and when a part of them expires. */
export class GeoUpdater {
  readonly #context: LoadContext

  constructor(context: LoadContext) {
    const { files } = context
    this.#context = context
    watchFiles(context, {
      files: () => files.current.geography.databases.map(({ file }) => file),
      intervalMs: POLL_MS,
      onChange: () => void this.compileDatabases(),
    })
    followNetworks(files, () => this.compileDatabases(), context)
  }

  /** Resolves to false if the databases are unusable. The old client maps then stay. */
  compileDatabases(): Promise<boolean> {
    const { files, queue, status, log, clock } = this.#context
    return queue.inTurn('geo', async () => {
      const prepared = await files.prepareGeography()
      if ('refusal' in prepared) {
        status.noteGeo({ at: clock.wallMs(), message: prepared.refusal, problems: [] })
        const message = `${prepared.refusal}; keeping the current client maps`
        log.error({ component: 'geo', event: 'client_maps_not_rebuilt' }, message)
        return false
      }
      status.noteGeo()
      files.serveGeography(prepared)
      const databases = prepared.databases.map(({ file }) => file)
      log.info({ component: 'geo', event: 'client_maps_rebuilt', files: databases }, 'client maps rebuilt')
      return true
    })
  }
}

/**
 * Compiles the client maps again when a `geo.networks` entry expires, and shortly before, for shorter TTLs; and when the learnt
 * map has become too old.
 */
export function followNetworks(
  files: Source<Compiled>,
  compileDatabases: () => Promise<boolean>,
  { clock, log }: { readonly clock: Clock; readonly log: Log },
): void {
  let cancel: Cancel | undefined
  const wait = (): void => {
    cancel?.()
    const { configuration, geography } = files.current
    const { rules, learnt } = configuration.geo
    const next = Math.min(
      nextPhaseAt(rules, geography.madeAt),
      nextPhaseAt(learnt?.map ? [learnt.map] : [], geography.madeAt),
    )
    if (next === Number.POSITIVE_INFINITY) return
    cancel = clock.after(next - clock.wallMs(), () => compileAt(next))
  }
  const compileAt = async (next: number): Promise<void> => {
    // A timer waits 24 days at most.
    if (clock.wallMs() < next) return wait()
    const { configuration, geography } = files.current
    // After success, `wait` is called because it follows `files`, and sets the next timer.
    if (!(await compileDatabases())) cancel = clock.after(RETRY_MS, () => compileAt(next))
    const { file, map } = configuration.geo.learnt ?? {}
    if (map !== undefined && map.until > geography.madeAt && map.until <= files.current.geography.madeAt) {
      log.warn({ event: 'learnt_map_expired' }, `${file} is older than two weeks: steering by distance only`)
    }
    for (const { prefix, until = 0, comment } of configuration.geo.rules) {
      if (until <= geography.madeAt || until > files.current.geography.madeAt) continue
      const why = comment === '' ? '' : ` (${comment})`
      log.info(
        { event: 'network_expired' },
        `network ${formatPrefix(prefix)} expired: the geo databases locate its clients again${why}`,
      )
    }
  }
  files.follow(wait)
  wait()
}

/** Databases change once a day at most. */
const POLL_MS = 5000

const RETRY_MS = 60_000
