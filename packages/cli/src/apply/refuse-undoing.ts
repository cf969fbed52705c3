import { hostname } from 'node:os'
import { dirname } from 'node:path'
import type { RolloutBody, RolloutsBody } from '@windrose/api'
import { type FolderBase, readBase, writeBase } from '@windrose/provisioning'
import { CommandFailure, printNote } from '@windrose/terminal'
import { printableText, printFirst } from '@windrose/text'
import { type LocalServer, placeOf } from '../config/find-own-file.ts'
import { rolloutTitle } from './rollout-lines.ts'

/** A file of this machine as a rollout records it. */
export function originOf(file: string): string {
  return printableText(`${hostname()}:${placeOf(file)}`, 500)
}

/** The file with the fleet settings of a server of this machine. */
interface OwnFile extends LocalServer {
  readonly fleetFile: string
  /** From `pulledContentOf`. */
  readonly pulled: string | undefined
}

/** Throws a CommandFailure unless the revision in force came from this file, or this file from it. */
export function refuseUndoing({ fleetFile, pulled, isCopy, since }: OwnFile, { head, rollouts }: RolloutsBody): void {
  const inForce = rollouts.find(({ id }) => id === head)
  if (inForce === undefined || inForce.content === null) return
  if (pulled !== undefined && inForce.content.startsWith(pulled)) return
  // After a rollback, an earlier rollout has the origin. A rebuilt server has the name and the path, but not the file, of the old one.
  const sources = rollouts.filter(({ content }) => content === inForce.content)
  if (sources.some(({ origin, startedAt }) => origin === originOf(fleetFile) && Date.parse(startedAt) >= since)) return
  const origin = sources.find((one) => one.origin !== undefined)?.origin
  const pull = isCopy
    ? `"windrose config pull ${dirname(fleetFile)}" first, and edit the file again`
    : '"windrose config pull FOLDER" first, and edit and apply the files in that folder'
  throw new CommandFailure(
    `not applied: ${fleetFile} belongs to a server, and would undo what came from ${origin ?? 'elsewhere'} ` +
      `(${rolloutTitle(inForce)}). Run ${pull}; or add --force`,
  )
}

/** The base of a pulled folder, and the way to move it on. */
interface FollowedBase extends FolderBase {
  readonly advance: (to: RolloutBody | null) => void
}

/** Undefined unless the folder was pulled from this fleet: what was pulled from a fleet for tests may be applied to another one. */
export function followBase(dir: string, { servers, rollouts }: RolloutsBody, team?: string): FollowedBase | undefined {
  const base = readBase(dir)
  if (base === undefined || base.team !== team) return undefined
  const { rollout } = base
  // A ledger forgets its oldest rollouts first.
  const isForeign =
    rollout === null
      ? servers.every(({ server }) => server !== base.server)
      : rollouts.every(({ id }) => id !== rollout.id) &&
        (rollouts.findLast(({ phase }) => phase === 'done')?.generation ?? 0) <= rollout.generation
  if (isForeign) return undefined
  const advance = (to: RolloutBody | null): void => {
    try {
      writeBase(dir, { ...base, rollout: to })
    } catch {
      // The origin of the rollout tells the same, as long as the ledger has it.
    }
  }
  return { ...base, advance }
}

/** Throws a CommandFailure if the revision in force is not what the folder builds on, and came from elsewhere. */
export function refuseStalePull(fleetFile: string, base: FolderBase, fleet: RolloutsBody): void {
  const stale = findStalePull(fleetFile, base, fleet)
  if (stale?.isRefused) throw new CommandFailure(`not applied: ${stale.message}`)
  if (stale !== undefined) printNote(`warning: ${stale.message}`)
}

/** What an apply from a pulled folder may undo, and what to do. Undefined if the folder builds on the revision in force. */
export function findStalePull(
  fleetFile: string,
  { rollout: base, team }: FolderBase,
  fleet: RolloutsBody,
): { readonly message: string; readonly isRefused: boolean } | undefined {
  const done = fleet.rollouts.filter(({ phase }) => phase === 'done')
  const inForce = done.find(({ id }) => id === fleet.head)
  if (inForce === undefined || inForce.content === (base?.content ?? null)) return undefined
  // The command may have been stopped before its rollout ended.
  const isOwn = ({ origin }: RolloutBody): boolean => origin === originOf(fleetFile)
  const authors = new Set(done.flatMap((one) => (isOwn(one) ? one.author : [])))
  const later = done.filter((one) => one === inForce || one.generation > (base?.generation ?? 0))
  const sinceOwn = later.slice(0, later.some(isOwn) ? later.findIndex(isOwn) : undefined)
  if (sinceOwn.length === 0) return undefined
  const dir = dirname(fleetFile)
  // People repair what they have rolled back, and apply it again. But a login may be shared, so they get a warning.
  const undone = sinceOwn.filter(({ kind, author }) => kind === 'apply' || !authors.has(author))
  if (undone.length === 0) {
    const check = 'check in the plan that it does not bring back what was rolled back'
    return {
      message: `${dir} was last applied before ${rolloutTitle(sinceOwn[0]!)}, and may undo that: ${check}`,
      isRefused: false,
    }
  }
  const titles = undone.map((one) => `${rolloutTitle(one)}${one.origin === undefined ? '' : ` (from ${one.origin})`}`)
  const message =
    `${dir} was pulled before ${printFirst(titles, 3)}, and may undo that. ` +
    `Run "windrose config pull ${dir}${team === undefined ? '' : ` --team ${team}`}", which saves your edited files, and edit them again. ` +
    'If your files have that change already, or shall undo it, add --force'
  return { message, isRefused: true }
}
