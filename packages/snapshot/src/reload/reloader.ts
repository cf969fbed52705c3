import { dirname } from 'node:path'
import {
  type Configuration,
  editHashOf,
  type FileContents,
  hasSameSettings,
  type RevisionFiles,
  revisionEntry,
  revisionIn,
} from '@windrose/config'
import type { Problem } from '@windrose/text'
import type { Compiled, CompileRefusal } from '../compile/compiled.ts'
import type { CompileInputs, FileSource, PreparedConfiguration } from '../file-source.ts'
import type { LoadContext } from './compile-queue.ts'
import type { PendingZoneCompiler } from './pending-zone-compiler.ts'
import { logProblems, type ReloadOutcome, type ReloadTrigger } from './reload-outcome.ts'

/** A reload that has ended. Its configurations are those of the files, without endpoints from other sources. */
export interface FinishedReload {
  /** Who asked for it. */
  readonly by: string
  /** Why a revision was applied. */
  readonly reason?: string | undefined
  /** The team whose rollout was applied or undone. */
  readonly ofTeam?: string | undefined
  /** The rollout that the server followed. It catches up with those that were done without it. */
  readonly rollout?: { readonly id: string; readonly step: 'apply' | 'undo' | 'catch-up' } | undefined
  readonly trigger: ReloadTrigger
  readonly outcome: ReloadOutcome
  readonly before: Compiled
  readonly after: Compiled
}

interface ApplyOptions
  extends Pick<CompileInputs, 'isSent' | 'team' | 'isRollback' | 'signal'>,
    Pick<FinishedReload, 'reason' | 'ofTeam' | 'rollout'> {
  /** The revision was in force before, or is on other servers: no edit of the own file refuses it, and no guarantee without `isRollback`. It goes before other compilations. */
  readonly isWayBack?: boolean
  /** Runs when the revision has compiled, and must call `serve`. So a caller can compare the moments before and after the switch. */
  readonly aroundSwitch?: (serve: () => ReloadOutcome) => Promise<ReloadOutcome>
}

/** The `editHashOf` the server's own file, and whether its settings are the ones that are served. */
interface OwnFile {
  readonly hash: string
  readonly isServed: boolean
}

/** The refusals that the person who asks for a reload overrules. */
export interface ReloadConsent {
  readonly allowBrokenChain?: boolean | undefined
  readonly allowFailingChecks?: boolean | undefined
  readonly allowSlips?: boolean | undefined
}

/** Judges what a reload would serve by what no file tells. It refuses, or gives warnings. */
type ReloadGuard = (next: Compiled, consent: ReloadConsent) => Promise<CompileRefusal | readonly Problem[]>

/** Loads the configuration again. If it is refused, the old one stays, and the log and the status show the reason. */
export class Reloader {
  readonly #context: LoadContext
  readonly #file: string
  readonly #pendingZones: PendingZoneCompiler
  readonly #followers: ((reload: FinishedReload) => void)[] = []
  /** The `editHashOf` the server's own file when it last read it. */
  #editHash: string | undefined
  /** The contents that were served before the last revision. */
  #earlier: FileContents | undefined
  #guard: ReloadGuard | undefined
  /** What was tried, and on what, by the revision in its contents. So the first server of a rollout compiles only once. */
  readonly #tried = new WeakMap<RevisionFiles, { readonly prepared: PreparedConfiguration; readonly on: Compiled }>()

  /** `file` is the path of `windrose.yaml`. */
  constructor(context: LoadContext, file: string, pendingZones: PendingZoneCompiler) {
    this.#context = context
    this.#file = file
    this.#pendingZones = pendingZones
    const { start, configuration } = context.files.current
    this.#editHash = start?.ownRevision ?? editHashOf(configuration)
  }

  /** Calls `onReload` once for each call of `reload` or `apply`, also if it was refused or merged with another one. */
  follow(onReload: (reload: FinishedReload) => void): void {
    this.#followers.push(onReload)
  }

  /** Has the reloads that people ask for judged. */
  guardWith(guard: ReloadGuard): void {
    this.#guard = guard
  }

  /** The revision that is served; undefined while the server serves its own file. */
  get applied(): RevisionFiles | undefined {
    return revisionIn(this.#context.files.current.contents, this.#file)
  }

  /** What the guarantees of a change are compared with. A plan needs it to refuse exactly what `apply` would. */
  get inForce(): FileSource['inForce'] {
    return this.#context.files.inForce
  }

  /** Reads the server's own file again. An applied revision stays, unless the file now says `revisions: off`. */
  async reload(trigger: ReloadTrigger, by: string = trigger, consent: ReloadConsent = {}): Promise<ReloadOutcome> {
    const { files, queue, status } = this.#context
    const before = files.current
    const isGuarded = trigger === 'SIGHUP' || trigger === 'api'
    const load = async (): Promise<ReloadOutcome> => {
      const prepared = await files.prepare({
        ...this.#inputs(this.#keptFor(trigger)),
        skipsGuarantees: trigger === 'learnt',
        keepsKeys: trigger === 'learnt',
      })
      const checked =
        'refusal' in prepared
          ? prepared
          : (this.#findEmptied(prepared) ?? (await this.#unlessHidden(prepared, trigger)))
      const judged = 'refusal' in checked || !isGuarded ? checked : await this.#judge(checked, consent)
      if (!('refusal' in judged)) return this.#serve(judged, trigger)
      const refused = this.#refuse(judged, trigger)
      status.noteReload(refused.failure)
      return refused
    }
    // A reload that waits must neither get the leave of another one, nor lose its own.
    const turn = Object.values(consent).includes(true)
      ? queue.alone(load)
      : queue.inTurn(trigger === 'learnt' ? 'learnt' : 'config', load)
    const outcome = await status.whileReloading(turn)
    for (const onReload of this.#followers) onReload({ by, trigger, outcome, before, after: files.current })
    return outcome
  }

  /**
   * Serves a revision, or with undefined the server's own file. Each call takes its own turn. A refusal is no problem in the
   * status: the files of the server are not at fault, and the caller reports it.
   */
  apply(
    revision: RevisionFiles | undefined,
    by: string,
    { reason, ofTeam, rollout, aroundSwitch = async (serve) => serve(), ...options }: ApplyOptions = {},
  ): Promise<ReloadOutcome> {
    const { files, queue } = this.#context
    return queue.alone(async () => {
      const before = files.current
      const tried = revision && this.#tried.get(revision)
      if (revision !== undefined) this.#tried.delete(revision)
      const prepared = tried?.on === before ? tried.prepared : await this.#prepare(revision, options)
      const outcome =
        'refusal' in prepared
          ? this.#refuse(prepared, 'apply')
          : await aroundSwitch(() => this.#serve(prepared, 'apply'))
      for (const onReload of this.#followers)
        onReload({ by, reason, ofTeam, rollout, trigger: 'apply', outcome, before, after: files.current })
      if (!outcome.reloaded) return outcome
      this.#earlier = before.contents
      // People name a new key in the own file, and apply a revision that uses it.
      if (revision !== undefined && hasChanged(before.contents, files.current.contents))
        this.#editHash = (await this.#readOwnFile())?.hash
      return outcome
    }, options.isWayBack)
  }

  /** Whether the own file, as it is on the disk, has no errors. Like `windrose check`, it compiles no client maps. */
  isOwnFileValid(): Promise<boolean> {
    const { files, queue } = this.#context
    return queue.alone(async () => (await files.hash(this.#ownInputs, { compilesAlways: true })) !== undefined)
  }

  /** Hashes the own file as it is on the disk, and changes nothing. Undefined if it has changed, and does not compile. */
  readOwnFile(): Promise<OwnFile | undefined> {
    return this.#context.queue.alone(() => this.#readOwnFile())
  }

  /** Compiles a revision as `apply` would, and changes nothing. Of one that `isSent`, the result has what may be stored. */
  async tryRevision(
    revision: RevisionFiles | undefined,
    options: ApplyOptions = {},
  ): Promise<Compiled | CompileRefusal> {
    const { files, queue } = this.#context
    const [on, prepared] = await queue.alone(
      async () => [files.current, await this.#prepare(revision, options)] as const,
      options.isWayBack,
    )
    if ('refusal' in prepared) return prepared
    const stored = revision && revisionIn(prepared.compiled.contents, this.#file)!
    if (stored && (options.team !== undefined || hasWarningsOf(stored, revision, prepared.compiled)))
      this.#tried.set(stored, { prepared, on })
    return (options.isSent ? this.#findEmptied(prepared) : undefined) ?? prepared.compiled
  }

  /** The way back takes the first own file that fits: as it was last read, as it is on the disk, or as it was before. */
  async #prepare(
    revision: RevisionFiles | undefined,
    { isWayBack = false, ...options }: ApplyOptions,
  ): Promise<PreparedConfiguration | CompileRefusal> {
    const { files } = this.#context
    const skipsGuarantees = isWayBack && !options.isRollback
    const prepareWith = (kept: FileContents = new Map()): Promise<PreparedConfiguration | CompileRefusal> =>
      files.prepare({ ...this.#inputs(kept, revision), ...options, skipsGuarantees, keepsKeys: true })
    if (!isWayBack || revision === undefined) return prepareWith()
    const first = await prepareWith(files.current.contents)
    for (const kept of 'refusal' in first ? [undefined, ...(this.#earlier ? [this.#earlier] : [])] : []) {
      if (options.signal?.aborted) break
      const prepared = await prepareWith(kept)
      if (!('refusal' in prepared)) return prepared
    }
    return first
  }

  get #ownInputs(): CompileInputs {
    return { ...this.#inputs([]), skipsGuarantees: true, toleratesMistakes: this.applied !== undefined }
  }

  async #readOwnFile(): Promise<OwnFile | undefined> {
    const { files } = this.#context
    const own = await files.hash(this.#ownInputs)
    return own && { hash: own.editHash, isServed: isServed(own, files.current.configuration) }
  }

  /** The files on the disk, except those `kept`, and the pending zones that are not there yet. */
  #inputs(kept: Iterable<[string, Uint8Array]>, revision?: RevisionFiles): CompileInputs {
    return { file: this.#file, contents: new Map([...kept, ...this.#pendingZones.unsaved]), revision }
  }

  /** What is not read again. A new learnt map is read alone: other files may be half edited. */
  #keptFor(trigger: ReloadTrigger): [string, Uint8Array][] {
    const { configuration, contents } = this.#context.files.current
    const entry = this.applied?.isOwn ? undefined : revisionEntry(this.#file)
    return [...contents].filter(([path]) =>
      trigger === 'learnt' ? path !== configuration.geo.learnt?.file : path === entry,
    )
  }

  /** Refuses a `steer_file` that has lost all its names, as after a failed export. Stored revisions are not held to this. */
  #findEmptied({ compiled }: PreparedConfiguration): CompileRefusal | undefined {
    const { steerFiles } = this.#context.files.current.configuration
    const filled = new Set(steerFiles.filter(({ isEmpty }) => !isEmpty).map(({ zone }) => zone))
    const emptied = compiled.configuration.steerFiles.find(({ zone, isEmpty }) => isEmpty && filled.has(zone))
    if (emptied === undefined) return undefined
    const refusal = `${emptied.name} is empty, which would remove all its names from ${emptied.zone}`
    const hint = 'write the file again; to remove the names, remove "steer_file" from the zone'
    const position = { file: emptied.name, line: 1, column: 1 }
    return { refusal, problems: [{ severity: 'error', position, message: refusal, hint }] }
  }

  /** Refuses a reload if a revision would hide what somebody has edited, or if the next start would fail. */
  async #unlessHidden(
    prepared: PreparedConfiguration,
    trigger: ReloadTrigger,
  ): Promise<PreparedConfiguration | CompileRefusal> {
    const { contents, configuration: served } = prepared.compiled
    if ((trigger !== 'SIGHUP' && trigger !== 'api') || revisionIn(contents, this.#file) === undefined) return prepared
    const own = await this.#context.files.prepare(this.#ownInputs)
    if ('refusal' in own)
      return { ...own, refusal: `the server cannot start again with its local configuration: ${own.refusal}` }
    const hash = editHashOf(own.compiled.configuration)
    if (hash === this.#editHash || isServed(own.compiled.configuration, served)) {
      this.#editHash = hash
      return prepared
    }
    const refusal = 'fleet settings of the local configuration were edited, and the applied revision hides them'
    const undo = `"windrose config pull ${dirname(this.#file)}" restores an included copy`
    const hint = `run "windrose apply ${this.#file}", which says whether to pull first; or undo the edit: ${undo}`
    const position = { file: this.#file, line: 1, column: 1 }
    return { refusal, problems: [{ severity: 'error', position, message: refusal, hint }] }
  }

  async #judge(
    prepared: PreparedConfiguration,
    consent: ReloadConsent,
  ): Promise<PreparedConfiguration | CompileRefusal> {
    const { compiled } = prepared
    const problems = (await this.#guard?.(compiled, consent)) ?? []
    if ('refusal' in problems) return problems
    if (problems.length === 0) return prepared
    return { ...prepared, compiled: { ...compiled, warnings: [...compiled.warnings, ...problems] } }
  }

  #serve(prepared: PreparedConfiguration, trigger: ReloadTrigger): ReloadOutcome {
    const { files, status, log } = this.#context
    const earlier = files.current.configuration
    const before = earlier.revision
    const { warnings, configuration } = prepared.compiled
    const { revision } = configuration
    status.noteReload()
    files.serve(prepared)
    if (this.applied === undefined) this.#editHash = editHashOf(configuration)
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
    const machineSettings = findMachineChanges(earlier, configuration)
    return { reloaded: true, changed: revision !== before, machineSettings, warnings }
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

/** A revision is stored without comments. A warning must neither quote one, nor be about sending, which quotes no line. */
function hasWarningsOf(stored: RevisionFiles, tried: RevisionFiles, { warnings }: Compiled): boolean {
  return warnings.every(
    ({ position: { file }, sourceLine }) => sourceLine !== undefined && stored.files[file] === tried.files[file],
  )
}

function isServed(own: Pick<Configuration, 'revision' | 'bareRevision'>, served: Configuration): boolean {
  return hasSameSettings(own, served.platformHashes ?? served)
}

/** What the hash of a revision does not cover: machine settings by their keys, and the files of secrets by their names. */
function findMachineChanges(before: Configuration, after: Configuration): readonly string[] {
  const were = before.machineDigests ?? {}
  const are = after.machineDigests ?? {}
  const files = before.revision === after.revision ? [...after.settings.files] : []
  return [
    ...Object.keys(are).filter((key) => are[key] !== were[key]),
    ...files.flatMap(([name, digest]) => ((before.settings.files.get(name) ?? digest) === digest ? [] : name)),
  ]
}

/** Whether a file that both have differs. The revision is no file. */
function hasChanged(before: FileContents, after: FileContents): boolean {
  return after
    .entries()
    .some(([path, octets]) => !path.includes('*') && Buffer.compare(before.get(path) ?? octets, octets) !== 0)
}
