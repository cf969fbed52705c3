import { hostname } from 'node:os'
import { dirname } from 'node:path'
import type { PlanBody, RolloutsBody } from '@windrose/api'
import { CommandFailure, userName } from '@windrose/terminal'
import { printableText } from '@windrose/text'
import { type LocalServer, placeOf } from '../config/find-own-file.ts'
import { formatRolloutTitle } from '../rollouts/rollout-lines.ts'
import { commitOf, commitTimeOf, hasCommit, isShallowClone } from './git-history.ts'

/** A file of this machine as a rollout records it: `HOST:PATH`, and `@COMMIT` if git has the file as it is. */
export function originOf(file: string): string {
  const commit = commitOf(file)
  return commit === undefined ? formatPlace(file) : `${formatPlace(file)}@${commit.slice(0, COMMIT_DIGITS)}`
}

/** How the origin of a rollout relates to a file of this machine. */
export function compareOrigin(
  origin: string | undefined,
  file: string,
): { readonly isSameFile: boolean; readonly isSamePath: boolean; readonly commit: string | undefined } {
  const [, place = '', commit] = ORIGIN.exec(origin ?? '') ?? []
  const pathOf = (text: string): string => text.slice(text.indexOf(':') + 1)
  const own = formatPlace(file)
  return { isSameFile: place === own, isSamePath: pathOf(place) === pathOf(own), commit }
}

/** A rollout, and the name of the caller's token if it has one. */
export type AuthoredChange = Pick<NonNullable<PlanBody['undoes']>, 'rollout' | 'caller'>

/**
 * Whether the change that a file undoes is its author's own. Colleagues may share a token and a runner, so where the change came from a
 * commit, the file's history must have that commit.
 */
export function isOwnChange({ rollout, caller = userName() }: AuthoredChange, file: string): boolean {
  if (rollout.author !== caller) return false
  if (rollout.origin === undefined) return true
  const { isSamePath, commit } = compareOrigin(rollout.origin, file)
  if (commit === undefined) return isSamePath
  if (hasCommit(file, commit)) return true
  // A shallow clone lacks its history. But a job that is run again has a commit from before the rollout, and a revert a later one.
  return isSamePath && isShallowClone(file) && commitTimeOf(file) > Date.parse(rollout.startedAt)
}

function formatPlace(file: string): string {
  return printableText(`${hostname()}:${placeOf(file)}`, 499 - COMMIT_DIGITS)
}

const COMMIT_DIGITS = 12
const ORIGIN = new RegExp(`^(.*?)(?:@([0-9a-f]{${COMMIT_DIGITS}}))?$`)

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
  if (
    sources.some(
      ({ origin, startedAt }) => compareOrigin(origin, fleetFile).isSameFile && Date.parse(startedAt) >= since,
    )
  )
    return
  const origin = sources.find((rollout) => rollout.origin !== undefined)?.origin
  const pull = isCopy
    ? `"windrose config pull ${dirname(fleetFile)}" first, and edit the file again`
    : '"windrose config pull FOLDER" first, and edit and apply the files in that folder'
  throw new CommandFailure(
    `not applied: ${fleetFile} belongs to a server, and would undo what came from ${origin ?? 'elsewhere'} ` +
      `(${formatRolloutTitle(inForce)}). Run ${pull}; or add --force`,
  )
}
