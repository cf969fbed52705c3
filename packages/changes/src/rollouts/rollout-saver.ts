import type { Server } from '@windrose/core'
import { THIS_SERVER } from '@windrose/fleet'
import type { StateFile } from '@windrose/system'
import { doneRollouts, keptForOwners, LEDGER_LIMITS, type RolloutLedger, readLedger } from './ledger.ts'
import type { RevisionCache } from './revision-cache.ts'
import type { RevisionFollower } from './revision-follower.ts'
import { REVISION_FILE } from './saved-revision.ts'

/** Keeps the ledger, its revisions and the revision for the next start in the state directory. */
export class RolloutSaver {
  readonly #server: Server
  readonly #cache: RevisionCache
  readonly #follower: RevisionFollower
  readonly #ledgerFile: StateFile
  readonly #revisionFile: StateFile
  #saved:
    | { readonly ledger: RolloutLedger; readonly good: string | null | undefined; readonly offers: string }
    | undefined
  #saveAgainAt = 0
  #saving: Promise<void> | undefined

  constructor(server: Server, cache: RevisionCache, follower: RevisionFollower) {
    this.#server = server
    this.#cache = cache
    this.#follower = follower
    this.#ledgerFile = server.stateFile('rollouts.json')
    this.#revisionFile = server.stateFile(REVISION_FILE)
  }

  /** The ledger that this process wrote last. */
  get savedLedger(): RolloutLedger | undefined {
    return this.#saved?.ledger
  }

  /** Whether a revision for the next start is saved, or a write has ever failed. */
  get hasSavedOrFailed(): boolean {
    return this.#saved?.good != null || this.#saveAgainAt > 0
  }

  /** The write that is under way. */
  get saving(): Promise<void> | undefined {
    return this.#saving
  }

  load(): RolloutLedger | undefined {
    // The start has read the revision before there was a server to report its damage.
    if (this.#server.served.configured.start?.refused !== undefined) this.#revisionFile.read()
    const content = this.#ledgerFile.load(this.#server.log, { level: 'error' })
    return content === undefined ? undefined : readLedger(content['ledger'])
  }

  /** Writes what has changed; during another write, only waits for that one. A failure is reported as a problem. */
  save(ledger: RolloutLedger, inUse: readonly string[]): Promise<void> {
    this.#saving ??= this.#write(ledger, inUse).finally(() => {
      this.#saving = undefined
    })
    return this.#saving
  }

  /** Contents are written before the ledger that names them, and the ledger before the revision for the next start. */
  async #write(ledger: RolloutLedger, inUse: readonly string[]): Promise<void> {
    const { fleet, loader } = this.#server
    const before = this.#saved
    const { serving } = this.#follower
    const applied = serving === null ? undefined : loader.reloader.applied
    // The next start must get a revision that this server is known to accept.
    const isGood = serving === this.#follower.goodIn(ledger)
    const good = isGood ? serving : before?.good
    const offers = inUse.filter((hash) => this.#cache.peek(hash) !== undefined).join()
    const isSaved = ledger === before?.ledger && good === before.good && offers === before.offers
    if (isSaved || ledger.length === 0 || fleet.clock.now() < this.#saveAgainAt) return
    try {
      const done = [...doneRollouts(ledger).slice(0, LEDGER_LIMITS.done), ...keptForOwners(ledger)]
      await this.#cache.keep(new Set([...inUse, ...done.map(({ content }) => content)]), new Set(inUse))
      await this.#ledgerFile.save(() => ({ ledger }))
      if (isGood && good !== before?.good)
        await this.#revisionFile.save(
          () => applied && { files: applied.files, filesFormat: applied.filesFormat, teams: applied.teams },
        )
      this.#saved = { ledger, good, offers }
      fleet.problems.set('revision_not_saved', [])
    } catch (error) {
      this.#saveAgainAt = fleet.clock.now() + SAVE_AGAIN_MS
      const message = `cannot save rollouts, so a restart would begin with an older revision: ${(error as Error).message}`
      fleet.problems.set('revision_not_saved', [{ level: 'warn', subject: '', about: THIS_SERVER, message }])
    }
  }
}

const SAVE_AGAIN_MS = 10_000
