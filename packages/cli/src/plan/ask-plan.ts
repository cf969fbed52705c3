import { dirname, join, resolve } from 'node:path'
import type { PlanBody, PlanRequest, RolloutsBody } from '@windrose/api'
import {
  type FileOutline,
  mainFileBeside,
  packRevision,
  packTeam,
  type RevisionFiles,
  TEAM_FILE,
  type TeamTexts,
} from '@windrose/config'
import { ConfigurationRefused } from '@windrose/snapshot'
import { reportProblems } from '@windrose/terminal'
import type { Problem } from '@windrose/text'
import type { ControlClient } from '../client/control-client.ts'
import { FilesRefused } from '../client/request-failures.ts'
import { COMPILATIONS_MS } from '../client/waits.ts'
import { compareMachine } from '../config/compare-machine.ts'
import { ownerView } from '../rollouts/owner-view.ts'
import { readConfigurationTexts } from '../what-if/read-texts.ts'
import { type AuthoredChange, compareOrigin, isOwnChange } from './refuse-undoing.ts'

interface PlanOptions {
  readonly notesMachineSettings?: boolean
  readonly overrule?: readonly string[] | undefined
  /** The first rollout whose changes the files may undo. */
  readonly since?: string | undefined
  readonly outline: FileOutline | undefined
  /** The file, if the caller has packed it already. */
  readonly revision?: RevisionFiles
}

/**
 * Asks the running server for the plan of a configuration: as a revision if the server takes them, otherwise as a replacement of
 * its file. The texts are always sent: on the server's machine the same path may be another file. Throws a CommandFailure.
 * `apply` warns of the machine settings that a revision leaves out in its own words.
 */
export async function askPlan(
  client: ControlClient,
  file: string,
  { notesMachineSettings = false, overrule, since, outline, revision }: PlanOptions,
): Promise<PlanBody> {
  const config = resolve(file)
  const fleetFile = outline?.fleetFile ?? file
  const fleet = await client.call('GET /api/v1/rollouts')
  const request =
    fleet.unavailable === undefined
      ? await revisionOf(file, revision)
      : { config, files: await readConfigurationTexts(config) }
  // The server would compile the files before that change, only for a result that is dropped below.
  const own = ownerView(fleet, undefined)
  const isOwn = since === undefined && (await hasMadeLatest(client, own, fleetFile))
  const nameFile = (named: string): string => (named === mainFileBeside(named) ? file : named)
  const body = await client.call(
    'POST /api/v1/plan',
    { ...request, overrule, since: isOwn ? `after:${own.head}` : since },
    { timeoutMs: COMPILATIONS_MS, nameFile, isReadOnly: true },
  )
  const leftOut = notesMachineSettings && 'revision' in request ? await findMachineChanges(client, outline) : []
  const note = `a revision has no machine settings, so these were left out, and may differ from the server's: ${leftOut.join(', ')}`
  const uncompared = leftOut.length > 0 && { comparedAll: false, notes: [...body.notes, note] }
  return {
    ...withoutOwnUndoing(body, fleetFile),
    after: { ...body.after, file },
    ...uncompared,
  }
}

/** People need no warning when they take back their own change in the file that it came from. */
function withoutOwnUndoing(body: PlanBody, file: string): PlanBody {
  const { undoes, ...rest } = body
  return undoes !== undefined && isOwnInFile(undoes, file) ? rest : body
}

function isOwnInFile(change: AuthoredChange, file: string): boolean {
  return compareOrigin(change.rollout.origin, file).isSameFile && isOwnChange(change, file)
}

/** Whether the caller has made the owner's latest change, from this file. */
async function hasMadeLatest(client: ControlClient, { head, rollouts }: RolloutsBody, file: string): Promise<boolean> {
  const rollout = rollouts.find(({ id }) => id === head)
  if (rollout === undefined) return false
  const { user, teams } = await client.call('GET /api/v1/session')
  // The changes of the server's own token, which has no name, are recorded under the user's login.
  const caller = user === null || user === 'administrator' ? undefined : user
  return teams === undefined && isOwnInFile({ rollout, caller }, file)
}

/** The keys that the file sets, unless the server says that it has the same values. */
async function findMachineChanges(client: ControlClient, outline: FileOutline | undefined): Promise<readonly string[]> {
  const { machineSettings = {} } = outline ?? {}
  const keys = Object.keys(machineSettings)
  return keys.length === 0 ? [] : ((await compareMachine(client, machineSettings))?.differing ?? keys)
}

async function revisionOf(file: string, packed: RevisionFiles | undefined): Promise<PlanRequest> {
  const revision = packed ?? (await packRevision(file))
  return 'problems' in revision ? refuse(revision.problems) : { revision: { files: revision.files } }
}

/** The plan of a team's files, as `packTeamFiles` has read them from `file`. Throws a CommandFailure. */
export async function askTeamPlan(
  client: ControlClient,
  file: string,
  team: string,
  files: TeamTexts,
  since?: string,
): Promise<PlanBody> {
  const nameFile = teamFileNamer(file)
  const body = await client.call(
    'POST /api/v1/teams/{team}/plan',
    { team, files, since },
    { timeoutMs: COMPILATIONS_MS, nameFile, isReadOnly: true },
  )
  const warnings = body.warnings.map((warning) => ({ ...warning, file: nameFile(warning.file) }))
  return {
    ...withoutOwnUndoing(body, file),
    warnings,
    before: { ...body.before, file: `team ${team}` },
    after: { ...body.after, file },
  }
}

/** Prints the problems of a team's file, and throws a CommandFailure, if it has any. */
export function packTeamFiles(file: string): TeamTexts {
  const packed = packTeam(file)
  return 'problems' in packed ? refuse(packed.problems) : packed.files
}

/** Returns a function that names a file of a team as this machine has it. */
export function teamFileNamer(file: string): (named: string) => string {
  return (named) =>
    named === TEAM_FILE ? file : /\.ya?ml$|^\/|^team:/.test(named) ? named : join(dirname(file), named)
}

function refuse(problems: readonly Problem[]): never {
  reportProblems(problems)
  const flat = problems.map(({ position, ...problem }) => ({ ...problem, ...position }))
  throw new FilesRefused(new ConfigurationRefused(problems).message, flat)
}
