import { hasSameSettings, type RevisionFiles, revisionEntry, revisionIn } from '@windrose/config'
import type { Problem } from '@windrose/dns'
import type { Compiled, CompileRefusal } from '../compile/compiled.ts'
import type { Inputs, Prepared } from '../file-source.ts'
import type { LoadContext } from './compile-queue.ts'
import type { PendingZoneCompiler } from './pending-zone-compiler.ts'
import { logProblems, type ReloadOutcome, type ReloadTrigger } from './reload-outcome.ts'

/** A reload that has ended. Its configurations are those of the files, without endpoints from other sources. */
export interface FinishedReload {
  /** Who asked for it. */
  readonly by: string
  readonly trigger: ReloadTrigger
  readonly outcome: ReloadOutcome
  readonly before: Compiled
  readonly after: Compiled
}

/** Loads the configuration again. If it is refused, the old one stays, and the log and the status show the reason. */
export class Reloader {
  readonly #context: LoadContext
  readonly #file: string
  readonly #pendingZones: PendingZoneCompiler
  readonly #followers: ((reload: FinishedReload) => void)[] = []
  /** The hash of the server's own file when it was last served, or at the start. */
  #ownRevision: string

  /** `file` is the path of `windrose.yaml`. */
  constructor(context: LoadContext, file: string, pendingZones: PendingZoneCompiler) {
    this.#context = context
    this.#file = file
    this.#pendingZones = pendingZones
    const { start, configuration } = context.files.current
    this.#ownRevision = start?.ownRevision ?? configuration.revision
  }

  /** Calls `onReload` once for each call of `reload` or `apply`, also if it was refused or merged with another one. */
  follow(onReload: (reload: FinishedReload) => void): void {
    this.#followers.push(onReload)
  }

  /** The revision that is served; undefined while the server serves its own file. */
  get applied(): RevisionFiles | undefined {
    return revisionIn(this.#context.files.current.contents, this.#file)
  }

  /** Reads the server's own file again. An applied revision stays, unless the file now says `revisions: off`. */
  async reload(trigger: ReloadTrigger, by: string = trigger): Promise<ReloadOutcome> {
    const { files, queue, status } = this.#context
    const before = files.current
    const outcome = await queue.inTurn(trigger === 'learnt' ? 'learnt' : 'config', async () => {
      const prepared = await files.prepare({
        ...this.#inputs(this.#keptFor(trigger)),
        skipsGuarantees: trigger === 'learnt',
      })
      if (!('refusal' in prepared)) return this.#serve(prepared, trigger, await this.#warnOfOwnFile(prepared, trigger))
      const refused = this.#refuse(prepared, trigger)
      status.noteReload(refused.failure)
      return refused
    })
    for (const onReload of this.#followers) onReload({ by, trigger, outcome, before, after: files.current })
    return outcome
  }

  /**
   * Serves a revision, or with undefined the server's own file. Each call takes its own turn. A refusal is no problem in the
   * status: the files of the server are not at fault, and the caller reports it.
   */
  apply(revision: RevisionFiles | undefined, by: string): Promise<ReloadOutcome> {
    const { files, queue } = this.#context
    return queue.alone(async () => {
      const before = files.current
      const prepared = await files.prepare(this.#inputs([], revision))
      const outcome = 'refusal' in prepared ? this.#refuse(prepared, 'apply') : this.#serve(prepared, 'apply')
      for (const onReload of this.#followers) onReload({ by, trigger: 'apply', outcome, before, after: files.current })
      return outcome
    })
  }

  /** Compiles a revision as `apply` would, and changes nothing. Of one that `isSent`, the result has what may be stored. */
  async tryRevision(
    revision: RevisionFiles | undefined,
    options: Pick<Inputs, 'isSent' | 'signal'> = {},
  ): Promise<Compiled | CompileRefusal> {
    const { files, queue } = this.#context
    const prepared = await queue.alone(() => files.prepare({ ...this.#inputs([], revision), ...options }))
    return 'refusal' in prepared ? prepared : prepared.compiled
  }

  /** The files on the disk, except those `kept`, and the pending zones that are not there yet. */
  #inputs(kept: Iterable<[string, Uint8Array]>, revision?: RevisionFiles): Inputs {
    return { file: this.#file, contents: new Map([...kept, ...this.#pendingZones.unsaved]), revision }
  }

  /** What is not read again. A new learnt map is read alone: other files may be half edited. */
  #keptFor(trigger: ReloadTrigger): [string, Uint8Array][] {
    const { configuration, contents } = this.#context.files.current
    const entry = revisionEntry(this.#file)
    return [...contents].filter(([path]) =>
      trigger === 'learnt' ? path !== configuration.geo.learnt?.file : path === entry,
    )
  }

  /** Somebody who edits the own file and reloads must learn that a revision hides the change, or that the next start would fail. */
  async #warnOfOwnFile({ compiled }: Prepared, trigger: ReloadTrigger): Promise<readonly Problem[]> {
    const isAsked = trigger === 'SIGHUP' || trigger === 'api'
    if (!isAsked || revisionIn(compiled.contents, this.#file) === undefined) return []
    const own = await this.#context.files.prepare({ ...this.#inputs([]), skipsGuarantees: true })
    const { revision } = compiled.configuration
    const warning = { severity: 'warning', position: { file: this.#file, line: 1, column: 1 } } as const
    if ('refusal' in own) {
      const message = `the server cannot start again with this file: ${own.refusal}`
      return [{ ...warning, message, hint: 'run "windrose check" on it' }]
    }
    const { configuration } = own.compiled
    if (configuration.revision === this.#ownRevision || hasSameSettings(configuration, compiled.configuration))
      return []
    const message = `the fleet settings of this file have changed, and are ignored: the applied revision ${revision} is served`
    return [{ ...warning, message, hint: 'use "windrose apply" on the file, or write "revisions: off"' }]
  }

  #serve(prepared: Prepared, trigger: ReloadTrigger, more: readonly Problem[] = []): ReloadOutcome {
    const { files, status, log } = this.#context
    const before = files.current.configuration.revision
    const warnings = [...more, ...prepared.compiled.warnings]
    const { revision } = prepared.compiled.configuration
    status.noteReload()
    files.serve(prepared)
    if (this.applied === undefined) this.#ownRevision = revision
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
    this.#pendingZones.afterReload(prepared.restored)
    return { reloaded: true, changed: revision !== before, warnings }
  }

  #refuse({ refusal, problems }: CompileRefusal, trigger: ReloadTrigger): ReloadOutcome & { reloaded: false } {
    const { files, log, clock } = this.#context
    const { revision } = files.current.configuration
    const failure = { at: clock.wallMs(), message: refusal, problems }
    log.error(
      { component: 'config', event: 'reload_failed', trigger, revision },
      `not reloaded: ${refusal}; still serving revision ${revision}`,
    )
    logProblems(log, problems)
    return { reloaded: false, failure }
  }
}
