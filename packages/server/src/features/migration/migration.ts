import type { Configuration } from '@windrose/config'
import { type FoundProblem, THIS_SERVER } from '@windrose/fleet'
import { type Clearing, isCleared, isExpired, type Override, printOverrideTarget } from '@windrose/health'
import { type AuditEntry, earlierAcl, readEarlierOverrides, readEarlierStore, withOwnId } from '@windrose/migrations'
import type { Visit } from '@windrose/store'
import type { StateFile } from '@windrose/system'
import type { Server } from '../../core/server.ts'
import type { History } from '../history/recorder.ts'

type Failure = FoundProblem & { readonly source: string }
type Health = Pick<Configuration['health'], 'stores' | 'namespace' | 'keysFile'>

/**
 * Takes over the overrides of release 8ff3baa, which kept them in other files and keys. This folder can go when an upgrade from that
 * release is no longer supported.
 */
export function startMigration(server: Server, history: History): void {
  const { lifecycle, served } = server
  const { health } = served.current.compiled.configuration
  const migrate = (): Promise<unknown> => new Migration(server, history, health).tried
  // It needs the state directory. A drain in a store must hold from the first answer on.
  if (lifecycle.ownsState.current) lifecycle.beforeFirstAnswer(migrate)
  else lifecycle.onRunning(migrate)
}

/**
 * Reads the overrides and the audit that the release left in the state directory and in the stores. Overrides keep
 * their ids, so one that is cleared stays cleared if it is read again. A source that was read whole is noted in migrated.json;
 * the others are read again at the next start.
 */
export class Migration {
  /** Resolves when every source was read, or has failed once. Overrides of the state directory are in force at once. */
  readonly tried: Promise<unknown>
  readonly #server: Server
  readonly #history: History
  readonly #health: Health
  readonly #file: StateFile
  readonly #done: Set<unknown>
  #failures: readonly Failure[] = []

  constructor(server: Server, history: History, health: Health) {
    this.#server = server
    this.#history = history
    this.#health = health
    this.#file = server.stateFile(DONE_FILE)
    const read = this.#file.read()
    const done = read !== undefined && 'content' in read ? read.content['done'] : []
    this.#done = new Set(Array.isArray(done) ? done : [])
    this.#setFailures([])
    this.tried = Promise.all([this.#takeFile(), ...health.stores.map((_, i) => this.#visitStore(i))])
  }

  async #takeFile(): Promise<void> {
    const { host, stateDir } = this.#server
    const found = readEarlierOverrides(host.disk, stateDir, this.#health.stores.length > 0)
    if (found === undefined || this.#done.has(found.id)) return
    const { file, id, overrides, problems } = found
    for (const problem of problems) this.#fail(file, problem, 'repair it, or recreate its overrides and remove it')
    if ((await this.#take(file, overrides, [])) && problems.length === 0) await this.#noteDone(id)
  }

  async #visitStore(index: number): Promise<void> {
    const { host, lifecycle } = this.#server
    const { stores, namespace } = this.#health
    const { label } = this.#server.stores[index]!
    const id = `${label} ${namespace}`
    if (this.#done.has(id)) return
    let isReported = false
    await new Promise<void>((resolve) => {
      const job = (visit: Visit): Promise<void> => this.#takeStore(visit, label, id).then(resolve)
      // A store that is unreachable is a problem in `status` already, and is read when it is back.
      const onFailure = (reason: string, isRefused: boolean): void => {
        const advice = reason.startsWith('NOPERM') ? `add ${earlierAcl(namespace)} to the ACL` : 'trying again'
        if (isRefused && !isReported) this.#fail(label, reason, advice)
        isReported ||= isRefused
        resolve()
      }
      lifecycle.onStop(host.visitStore(stores[index]!, { name: 'migration', job, onFailure }))
      lifecycle.onStop(resolve)
    })
  }

  async #takeStore(visit: Visit, label: string, id: string): Promise<void> {
    const { overrides, standing, problems, audit, markTaken } = await readEarlierStore(visit, this.#health.namespace)
    // The store may have refused an earlier attempt.
    this.#setFailures(this.#failures.filter(({ source }) => source !== label))
    for (const problem of problems) this.#fail(label, problem, 'recreate them, and delete them there')
    if (this.#health.keysFile !== undefined) {
      // The old keys are not signed, and with `health.keys` a writer of a store must not be able to change anything.
      for (const one of this.#unknown(overrides).slice(0, REPORTED_MAX))
        this.#fail(label, `${describe(one)} is not signed`, 'recreate it if it is legitimate')
    } else {
      this.#addToHistory(audit)
      // The copy in the state directory is older if overrides were removed or replaced while this server was stopped.
      const { set } = this.#server.fleet.overrides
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
    const { fleet, log } = this.#server
    const made = this.#unknown(overrides)
    for (const one of made) {
      const { id: override, action, author, reason } = one
      const fields = { override, target: printOverrideTarget(one.target), action, author, reason, source }
      log.warn({ event: 'override_migrated', ...fields }, `migrated from ${source}: ${describe(one)}`)
    }
    await fleet.change(fleet.overrides, { made, cleared })
    for (const one of this.#unknown(made)) this.#fail(source, `${describe(one)} is no longer valid`, 'recreate it')
    // Overrides that were known already may have come from another server a moment ago.
    if (overrides.length > made.length) await fleet.save()
    return !fleet.problems.all.some(({ kind }) => kind === 'state_not_saved')
  }

  #unknown(overrides: readonly Override[]): readonly Override[] {
    const { set } = this.#server.fleet.overrides
    return overrides.filter(
      (one) => !set.made.has(one.id) && !isCleared(set, one.id) && !isExpired(one, this.#server.host.clock.wallMs()),
    )
  }

  #addToHistory(audit: readonly AuditEntry[]): void {
    const { files, week } = this.#history
    for (const { at, override, clearing } of audit.toReversed()) {
      if (at < week.from) continue
      const time = Math.min(at, week.to)
      files.add({ kind: 'override', at: time, override })
      if (clearing !== undefined) files.add({ kind: 'clearing', at: time, clearing })
    }
  }

  async #noteDone(id: string): Promise<void> {
    this.#done.add(id)
    const noted = this.#history
      .flush()
      .then(() => this.#file.save(() => ({ done: [...this.#done] })))
      // Without the note the source is read again at the next start, which does no harm.
      .catch(() => undefined)
    this.#server.lifecycle.onStop(() => noted)
    await noted
  }

  #fail(source: string, problem: string, advice: string): void {
    const message = `overrides of an earlier release not migrated from ${source}: ${problem}; ${advice}`
    this.#setFailures([
      ...this.#failures,
      { level: 'error', subject: `${source}: ${problem}`, about: THIS_SERVER, source, message },
    ])
  }

  #setFailures(failures: readonly Failure[]): void {
    this.#failures = failures.slice(0, REPORTED_MAX)
    this.#server.fleet.problems.set(
      'migration_failed',
      this.#failures.map(({ source: _, ...found }) => found),
    )
  }
}

function describe({ action, target, author, reason }: Override): string {
  return `${action} of ${printOverrideTarget(target)} (${author}: ${reason})`
}

const DONE_FILE = 'migrated.json'
const REPORTED_MAX = 100
