import type { Compiled, CompileRefusal } from '../compile/compiled.ts'
import type { Prepared, Revision } from '../file-source.ts'
import type { DraftCompiler } from './draft-compiler.ts'
import type { LoadContext } from './load-context.ts'
import { logProblems, type ReloadOutcome, type ReloadTrigger } from './reload-outcome.ts'

/** A reload that has ended. Its configurations are those of the files, without endpoints from other sources. */
export interface FinishedReload {
  /** Who asked for it. */
  readonly by: string
  readonly outcome: ReloadOutcome
  readonly before: Compiled
  readonly after: Compiled
}

/** Loads the configuration again. If it is refused, the old one stays, and the log and the status show the reason. */
export class Reloader {
  readonly #context: LoadContext
  readonly #file: string
  readonly #drafts: DraftCompiler
  readonly #followers: ((reload: FinishedReload) => void)[] = []

  /** `file` is the path of `windrose.yaml`. */
  constructor(context: LoadContext, file: string, drafts: DraftCompiler) {
    this.#context = context
    this.#file = file
    this.#drafts = drafts
  }

  /** Calls `onReload` once for each call of `reload`, also if it was refused or merged with another one. */
  follow(onReload: (reload: FinishedReload) => void): void {
    this.#followers.push(onReload)
  }

  async reload(trigger: ReloadTrigger, by: string = trigger): Promise<ReloadOutcome> {
    const { files, queue } = this.#context
    const before = files.current
    const outcome = await queue.inTurn(trigger === 'learnt' ? 'learnt' : 'config', async () => {
      const prepared = await files.prepare(this.#revisionFor(trigger))
      return 'refusal' in prepared ? this.#refuse(prepared, trigger) : this.#serve(prepared, trigger)
    })
    for (const onReload of this.#followers) onReload({ by, outcome, before, after: files.current })
    return outcome
  }

  /** The files on the disk, and the drafts that are not there yet. A new learnt map is read alone: other files may be half edited. */
  #revisionFor(trigger: ReloadTrigger): Revision {
    const { configuration, contents } = this.#context.files.current
    const kept = trigger === 'learnt' ? [...contents].filter(([path]) => path !== configuration.geo.learnt?.file) : []
    return { file: this.#file, contents: new Map([...kept, ...this.#drafts.unsaved]) }
  }

  #serve(prepared: Prepared, trigger: ReloadTrigger): ReloadOutcome {
    const { files, status, log } = this.#context
    const before = files.current.configuration.revision
    const { configuration, warnings } = prepared.compiled
    const { revision } = configuration
    status.noteReload()
    files.serve(prepared)
    log.info(
      { component: 'config', event: 'reloaded', trigger, revision, before },
      `reloaded: revision ${revision} is served`,
    )
    logProblems(log, warnings)
    const { restartNeeded } = status
    if (restartNeeded.length > 0) {
      const message = `needs a restart to change: ${restartNeeded.join(', ')}`
      log.warn({ component: 'config', event: 'restart_needed', keys: restartNeeded }, message)
    }
    this.#drafts.afterReload(prepared.restored)
    return { reloaded: true, changed: revision !== before, warnings }
  }

  #refuse({ refusal, problems }: CompileRefusal, trigger: ReloadTrigger): ReloadOutcome {
    const { files, status, log, now } = this.#context
    const { revision } = files.current.configuration
    const failure = { at: now(), message: refusal, problems }
    status.noteReload(failure)
    log.error(
      { component: 'config', event: 'reload_failed', trigger, revision },
      `not reloaded: ${refusal}; still serving revision ${revision}`,
    )
    logProblems(log, problems)
    return { reloaded: false, failure }
  }
}
