import type { Override } from '@windrose/overrides'
import {
  type Clearing,
  isCleared,
  isExpired,
  type RedisVisit,
  type RedisVisitor,
  type TwoPhaseSet,
} from '@windrose/store'
import type { Clock, Disk, Log, StateFile } from '@windrose/system'
import { formatOverrideTarget } from '@windrose/text'
import { readEarlierOverrides } from './earlier-files.ts'
import { type AuditEntry, earlierAcl, readEarlierStore } from './earlier-store.ts'
import { withOwnId } from './stored-overrides.ts'

/** What the migration needs of a running server. */
export interface MigratingServer {
  readonly disk: Disk
  readonly clock: Pick<Clock, 'wallMs'>
  readonly stateDir: string
  readonly stateFile: (name: string) => StateFile
  readonly log: Log
  readonly namespace: string
  /** Whether `health.keys` is set. */
  readonly isSigned: boolean
  /** `visit` returns a function that ends the visit. */
  readonly stores: readonly { readonly label: string; readonly visit: (visitor: RedisVisitor) => () => void }[]
  readonly onStop: (close: () => unknown) => void
  readonly overrides: () => TwoPhaseSet<Override>
  /** Both check each entry, put it in force at once, and save the state. */
  readonly changeOverrides: (change: object) => Promise<void>
  readonly changeRevocations: (change: object) => Promise<void>
  readonly save: () => Promise<void>
  readonly isSaved: () => boolean
  /** The newest entry comes first. */
  readonly addToHistory: (audit: readonly AuditEntry[]) => void
  readonly flushHistory: () => Promise<unknown>
  readonly report: (failures: readonly Failure[]) => void
}

interface Failure {
  readonly source: string
  readonly subject: string
  readonly message: string
}

/**
 * Reads the overrides and the audit that release 8ff3baa left in the state directory and in the stores. Overrides keep
 * their ids, so one that is cleared stays cleared if it is read again. A source that was read whole is noted in migrated.json;
 * the others are read again at the next start.
 */
export class Migration {
  /** Resolves when every source was read, or has failed once. Overrides of the state directory are in force at once. */
  readonly tried: Promise<unknown>
  readonly #server: MigratingServer
  readonly #file: StateFile
  readonly #done: Set<unknown>
  #failures: readonly Failure[] = []

  constructor(server: MigratingServer) {
    this.#server = server
    this.#file = server.stateFile(DONE_FILE)
    const read = this.#file.read()
    const done = read !== undefined && 'content' in read ? read.content['done'] : []
    this.#done = new Set(Array.isArray(done) ? done : [])
    this.#setFailures([])
    this.tried = Promise.all([this.#takeFile(), this.#takeSpare(), ...server.stores.map((_, i) => this.#visitStore(i))])
  }

  async #takeFile(): Promise<void> {
    const { disk, stateDir, stores } = this.#server
    const found = readEarlierOverrides(disk, stateDir, stores.length > 0)
    if (found === undefined || this.#done.has(found.id)) return
    const { file, id, overrides, problems } = found
    for (const problem of problems) this.#fail(file, problem, 'repair it, or recreate its overrides and remove it')
    if ((await this.#take(file, overrides, [])) && problems.length === 0) await this.#noteDone(id)
  }

  /** Releases up to 0.7.0 kept a copy of the partial drains and the revocations, because 0.1.0 drops them from the state file. */
  async #takeSpare(): Promise<void> {
    const { stateFile, log, changeOverrides, changeRevocations, isSaved } = this.#server
    const content = this.#done.has(SPARE_FILE) ? undefined : stateFile(SPARE_FILE).load(log)
    if (content === undefined) return
    await Promise.all([changeOverrides({ partial: content['partial'] }), changeRevocations(content['revoked'] ?? {})])
    if (isSaved()) await this.#noteDone(SPARE_FILE)
  }

  async #visitStore(index: number): Promise<void> {
    const { stores, namespace, onStop } = this.#server
    const { label, visit: visitStore } = stores[index]!
    const id = `${label} ${namespace}`
    if (this.#done.has(id)) return
    let isReported = false
    await new Promise<void>((resolve) => {
      const job = (visit: RedisVisit): Promise<void> => this.#takeStore(visit, label, id).then(resolve)
      // A store that is unreachable is a problem in `status` already, and is read when it is back.
      const onFailure = (reason: string, isRefused: boolean): void => {
        const advice = reason.startsWith('NOPERM') ? `add ${earlierAcl(namespace)} to the ACL` : 'trying again'
        if (isRefused && !isReported) this.#fail(label, reason, advice)
        isReported ||= isRefused
        resolve()
      }
      onStop(visitStore({ name: 'migration', job, onFailure }))
      onStop(resolve)
    })
  }

  async #takeStore(visit: RedisVisit, label: string, id: string): Promise<void> {
    const { overrides, standing, problems, audit, markTaken } = await readEarlierStore(visit, this.#server.namespace)
    // The store may have refused an earlier attempt.
    this.#setFailures(this.#failures.filter(({ source }) => source !== label))
    for (const problem of problems) this.#fail(label, problem, 'recreate them, and delete them there')
    if (this.#server.isSigned) {
      // The old keys are not signed, and with `health.keys` a writer of a store must not be able to change anything.
      for (const override of this.#unknown(overrides).slice(0, REPORTED_MAX))
        this.#fail(label, `${describe(override)} is not signed`, 'recreate it if it is legitimate')
    } else {
      this.#server.addToHistory(audit)
      // The copy in the state directory is older if overrides were removed or replaced while this server was stopped.
      const set = this.#server.overrides()
      const { made } = set
      const newer = standing.filter(
        ({ id, createdAt }) => !isCleared(set, id) && (made.get(id)?.createdAt ?? createdAt) < createdAt,
      )
      const clearings = [
        ...audit.flatMap(({ clearing }) => (clearing !== undefined && made.has(clearing.id) ? [clearing] : [])),
        ...newer.map(({ id, author, createdAt }) => ({ id, by: author, at: createdAt })),
      ]
      if (!(await this.#take(label, [...overrides, ...newer.map(withOwnId)], clearings))) return
      await markTaken()
    }
    if (problems.length === 0) await this.#noteDone(id)
  }

  /** Puts overrides in force, and clears others. True if the result is on the disk. */
  async #take(source: string, overrides: readonly Override[], cleared: readonly Clearing[]): Promise<boolean> {
    const { changeOverrides, save, isSaved, log } = this.#server
    const made = this.#unknown(overrides)
    for (const taken of made) {
      const { id: override, action, author, reason } = taken
      const fields = { override, target: formatOverrideTarget(taken.target), action, author, reason, source }
      log.warn({ event: 'override_migrated', ...fields }, `migrated from ${source}: ${describe(taken)}`)
    }
    await changeOverrides({ made, cleared })
    for (const override of this.#unknown(made))
      this.#fail(source, `${describe(override)} is no longer valid`, 'recreate it')
    // Overrides that were known already may have come from another server a moment ago.
    if (overrides.length > made.length) await save()
    return isSaved()
  }

  #unknown(overrides: readonly Override[]): readonly Override[] {
    const set = this.#server.overrides()
    return overrides.filter(
      (override) =>
        !set.made.has(override.id) && !isCleared(set, override.id) && !isExpired(override, this.#server.clock.wallMs()),
    )
  }

  async #noteDone(id: string): Promise<void> {
    this.#done.add(id)
    const noted = this.#server
      .flushHistory()
      .then(() => this.#file.save(() => ({ done: [...this.#done] })))
      // Without the note the source is read again at the next start, which does no harm.
      .catch(() => undefined)
    this.#server.onStop(() => noted)
    await noted
  }

  #fail(source: string, problem: string, advice: string): void {
    const message = `overrides of an earlier release not migrated from ${source}: ${problem}; ${advice}`
    this.#setFailures([...this.#failures, { source, subject: `${source}: ${problem}`, message }])
  }

  #setFailures(failures: readonly Failure[]): void {
    this.#failures = failures.slice(0, REPORTED_MAX)
    this.#server.report(this.#failures)
  }
}

function describe({ action, target, author, reason }: Override): string {
  return `${action} of ${formatOverrideTarget(target)} (${author}: ${reason})`
}

const DONE_FILE = 'migrated.json'
const SPARE_FILE = 'instructions.json'
const REPORTED_MAX = 100
