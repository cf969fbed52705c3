import { watchFiles } from '@windrose/system'
import { followNetworks } from './follow-networks.ts'
import type { LoadContext } from './load-context.ts'

/** Compiles the client maps again when a geo database is replaced, and when a part of them expires. */
export class GeoUpdater {
  readonly #context: LoadContext
  readonly #stops: readonly (() => void)[]

  constructor(context: LoadContext) {
    const { files } = context
    this.#context = context
    this.#stops = [
      watchFiles({
        files: () => files.current.geography.databases.map(({ file }) => file),
        intervalMs: POLL_MS,
        onChange: () => void this.compileDatabases(),
      }),
      followNetworks(files, () => this.compileDatabases(), context),
    ]
  }

  /** Resolves to false if the databases are unusable. The old client maps then stay. */
  compileDatabases(): Promise<boolean> {
    const { files, queue, status, log, now } = this.#context
    return queue.inTurn('geo', async () => {
      const prepared = await files.prepareGeography()
      if ('refusal' in prepared) {
        status.noteGeo({ at: now(), message: prepared.refusal, problems: [] })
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

  stop(): void {
    for (const stop of this.#stops) stop()
  }
}

/** Databases change once a day at most. */
const POLL_MS = 5000
