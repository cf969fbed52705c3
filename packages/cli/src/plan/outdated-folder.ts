import { hostname } from 'node:os'
import { dirname } from 'node:path'
import type { PlanBody, RolloutBody, RolloutsBody } from '@windrose/api'
import { type FolderBase, isInGit, readBase, writeBase } from '@windrose/provisioning'
import { CommandFailure, printNote, userName } from '@windrose/terminal'
import { formatFirst } from '@windrose/text'
import { formatRolloutTitle } from '../rollouts/rollout-lines.ts'
import { isShallowClone } from './git-history.ts'
import { compareOrigin, isOwnChange } from './refuse-undoing.ts'

/** What an apply may undo, and what to do. */
interface Objection {
  readonly message: string
  readonly isRefused: boolean
}

/** Compares a folder, its record and its plan with the rollouts of its owner. */
export class FolderHistory {
  readonly #file: string
  readonly #fleet: RolloutsBody
  readonly #team: string | undefined
  /** Undefined unless it is of this fleet and this owner: what was pulled from a fleet for tests may be applied to another one. */
  readonly #base: FolderBase | undefined
  readonly #isPulledElsewhere: boolean

  constructor(fleetFile: string, fleet: RolloutsBody, team?: string) {
    const base = readBase(dirname(fleetFile))
    this.#file = fleetFile
    this.#fleet = fleet
    this.#team = team
    this.#base = base !== undefined && base.team === team && !isForeign(base, fleet) ? base : undefined
    this.#isPulledElsewhere = this.#base === undefined && base?.isPulled === true
  }

  /** For the request of a plan: the first rollout that the folder may lack. */
  get since(): string | undefined {
    const isWanted = this.#base?.isPulled === false
    return isWanted ? this.#missed.findLast((rollout) => !this.#isOwn(rollout))?.id : undefined
  }

  /** Records that the folder has what a rollout has brought. */
  advance(to: RolloutBody | null): void {
    const server = this.#base?.server ?? to?.first
    if (server === undefined || this.#isPulledElsewhere) return
    try {
      writeBase(dirname(this.#file), { server, team: this.#team, rollout: to, isPulled: this.#base?.isPulled ?? false })
    } catch {
      // The origin of the rollout tells the same, as long as the ledger has it.
    }
  }

  /** Throws a CommandFailure if the files must not be applied. */
  refuseOutdated(plan: PlanBody): void {
    const objection = this.findObjection(plan)
    if (objection?.isRefused) throw new CommandFailure(`not applied: ${objection.message}`)
    if (objection !== undefined) printNote(`warning: ${objection.message}`)
  }

  findObjection(plan: Pick<PlanBody, 'changed' | 'undoes'>): Objection | undefined {
    if (!plan.changed) return undefined
    if (this.#missed.length > 0) return this.#base!.isPulled ? this.#objectToPull() : this.#objectToCopy(plan)
    // The record shows that the folder has had the latest change. But git can bring back older files beside that record.
    return this.#base === undefined || isInGit(dirname(this.#file)) ? this.#objectToUndoing(plan) : undefined
  }

  /** The rollouts from elsewhere since the record, the newest first. */
  get #missed(): readonly RolloutBody[] {
    const base = this.#base?.rollout
    const done = this.#fleet.rollouts.filter(({ phase }) => phase === 'done')
    const inForce = done.find(({ id }) => id === this.#fleet.head)
    if (base === undefined || inForce === undefined || inForce.content === (base?.content ?? null)) return []
    const later = done.filter((rollout) => rollout === inForce || rollout.generation > (base?.generation ?? 0))
    // The command may have been stopped before its rollout ended. But a backup may have been restored to the same place.
    const own = this.#base!.isPulled ? later.findIndex((rollout) => this.#isOwn(rollout)) : -1
    return own < 0 ? later : later.slice(0, own)
  }

  #isOwn({ origin }: RolloutBody): boolean {
    return compareOrigin(origin, this.#file).isSameFile
  }

  #objectToPull(): Objection {
    const authors = new Set(
      this.#fleet.rollouts.flatMap((rollout) =>
        rollout.phase === 'done' && this.#isOwn(rollout) ? rollout.author : [],
      ),
    )
    // People repair what they have rolled back, and apply it again. But a login may be shared, so they get a warning.
    const undone = this.#missed.filter(({ kind, author }) => kind === 'apply' || !authors.has(author))
    if (undone.length > 0) return this.#refusal(`was pulled before ${formatTitles(undone)}, and may undo that`)
    const check = 'check in the plan that it does not bring back what was rolled back'
    return {
      message: `${dirname(this.#file)} was last applied before ${formatRolloutTitle(this.#missed[0]!)}, and may undo that: ${check}`,
      isRefused: false,
    }
  }

  /** Colleagues may share the token of `init`, so another computer counts as another author. */
  #objectToCopy({ undoes }: Pick<PlanBody, 'undoes'>): Objection | undefined {
    if (undoes === undefined) return undefined
    const compared = this.#missed.slice(0, this.#missed.findIndex(({ id }) => id === undoes.rollout.id) + 1)
    const others = compared.filter(
      ({ author, origin }) =>
        author !== (undoes.caller ?? userName()) || origin?.startsWith(`${hostname()}:`) === false,
    )
    if (others.length === 0) return undefined
    return this.#refusal(`is older than ${formatTitles(others)}, and would undo: ${formatFirst(undoes.changes, 3)}`)
  }

  #objectToUndoing({ undoes }: Pick<PlanBody, 'undoes'>): Objection | undefined {
    if (undoes === undefined || isOwnChange(undoes, this.#file)) return undefined
    const { rollout, changes } = undoes
    const what = `would undo ${formatTitles([rollout])}: ${formatFirst(changes, 3)}`
    const dir = dirname(this.#file)
    if (!isInGit(dir)) return this.#refusal(what)
    const advice = 'Bring that change into your files, with "git pull" or from "windrose config show"'
    const depth = isShallowClone(this.#file)
      ? ' This clone is shallow: if your commit follows that change, fetch the history ("git fetch --unshallow", or "fetch-depth: 0").'
      : ''
    return { message: `${dir} ${what}. ${advice}.${depth} If your files shall undo it, add --force`, isRefused: true }
  }

  #refusal(what: string): Objection {
    const dir = dirname(this.#file)
    const team = this.#team === undefined ? '' : ` --team ${this.#team}`
    const message =
      `${dir} ${what}. Run "windrose config pull ${dir}${team}", which saves your edited files, and edit them again. ` +
      `If your files ${this.#base?.isPulled ? 'have that change already, or ' : ''}shall undo it, add --force`
    return { message, isRefused: true }
  }
}

/** A ledger forgets its oldest rollouts first. */
function isForeign({ rollout, server }: FolderBase, { servers, rollouts }: RolloutsBody): boolean {
  if (rollout === null) return servers.every((candidate) => candidate.server !== server)
  const oldest = rollouts.findLast(({ phase }) => phase === 'done')
  return rollouts.every(({ id }) => id !== rollout.id) && (oldest?.generation ?? 0) <= rollout.generation
}

function formatTitles(rollouts: readonly NonNullable<PlanBody['undoes']>['rollout'][]): string {
  return formatFirst(
    rollouts.map(
      (rollout) => `${formatRolloutTitle(rollout)}${rollout.origin === undefined ? '' : ` (from ${rollout.origin})`}`,
    ),
    3,
  )
}
