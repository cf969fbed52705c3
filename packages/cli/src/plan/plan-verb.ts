import type { PlanBody } from '@windrose/api'
import { outlineFile, packRevision, packTeam } from '@windrose/config'
import { ConfigurationRefused } from '@windrose/snapshot'
import { CommandFailure, ExitCode, print, printJson, printNote, progress, withForeignTexts } from '@windrose/terminal'
import { formatAlignedPercent, formatCount } from '@windrose/text'
import { planFromFile } from '@windrose/what-if'
import { clientOf } from '../client/api-options.ts'
import { chooseTeam } from '../client/choose-team.ts'
import type { ControlClient } from '../client/control-client.ts'
import { FilesRefused } from '../client/request-failures.ts'
import { ownerView } from '../rollouts/owner-view.ts'
import type { InputOf } from '../verbs/define-verb.ts'
import type { PLAN } from '../verbs/inspect.ts'
import { fromConfiguration } from '../what-if/from-configuration.ts'
import { advisingTeam } from './advise-team.ts'
import { askPlan, askTeamPlan, packTeamFiles } from './ask-plan.ts'
import { FolderHistory } from './outdated-folder.ts'
import { formatPlanMarkdown, formatRefusalMarkdown } from './plan-markdown.ts'
import { formatPlan, formatProblemLine } from './plan-text.ts'

/** `windrose plan FILE`. Returns the exit code: `refused` if a check would fail, a chain of trust would break, or the plan is over a limit of the options. */
export async function plan(input: InputOf<typeof PLAN>): Promise<ExitCode> {
  const client = clientOf(input)
  progress('planning')
  const body = await makePlan(client, input)
  if (input.json === true) printJson(body)
  else print(input.markdown === true ? formatPlanMarkdown(body) : formatPlan(body))
  const failures = planFailures(body, input)
  for (const failure of failures) printNote(failure)
  return failures.length === 0 ? ExitCode.done : ExitCode.refused
}

/** Why a plan must stop a pipeline; empty if it may go on. */
export function planFailures(
  { failingChecks, moved, changed, chains }: PlanBody,
  { failIfMoved = 1, failIfChanged = false }: Partial<InputOf<typeof PLAN>> = {},
): readonly string[] {
  return [
    ...chains.flatMap(({ zone, outcome }) => (outcome === 'breaks' ? `the chain of trust of ${zone} would break` : [])),
    ...(failingChecks > 0 ? [`${formatCount(failingChecks, 'probe')} of new or changed checks failed`] : []),
    // Sums of weights may be off in their last digits.
    ...(moved > failIfMoved * (1 + 1e-9)
      ? [
          `${formatAlignedPercent(moved)} of a service's clients move or lose their name; --fail-if-moved allows ${formatAlignedPercent(failIfMoved)}`,
        ]
      : []),
    ...(changed && failIfChanged ? ['the configurations differ, and --fail-if-changed is set'] : []),
  ]
}

async function makePlan(client: ControlClient, input: InputOf<typeof PLAN>): Promise<PlanBody> {
  const { file, team } = input
  const current = input.current ?? input.against
  // A pull request gets its comment even if there is no plan.
  const report = (error: Error): never => {
    if (input.markdown === true) print(formatRefusalMarkdown(reasonsOf(error)))
    if (!(error instanceof ConfigurationRefused)) throw error
    // Plans run in pipelines, whose logs many people read, and a line of the file may have a secret.
    throw new ConfigurationRefused(
      error.problems.map(({ sourceLine: _, ...problem }) => problem),
      error.message,
    )
  }
  if (current !== undefined) return fromConfiguration(() => planFromFile(current, file).catch(report))
  return askServer(client, input).catch((error: Error) => {
    if (!(error instanceof CommandFailure) || error.code !== ExitCode.unreachable || team !== undefined)
      return report(error)
    throw new CommandFailure(`${error.message}; or compare two files with --against FILE`, error.code)
  })
}

async function askServer(client: ControlClient, input: InputOf<typeof PLAN>): Promise<PlanBody> {
  const { file, overrule } = input
  const own = await chooseTeam(client, input)
  // A team may also plan a change that it proposes to the platform.
  const team = own !== input.team && (await isOfPlatform(file)) ? undefined : own
  const outline = team === undefined ? outlineFile(file) : undefined
  const history = await readHistory(client, outline?.fleetFile ?? file, team)
  const since = history?.since
  const body =
    team === undefined
      ? await advisingTeam(file, () => askPlan(client, file, { notesMachineSettings: true, overrule, since, outline }))
      : await askTeamPlan(client, file, team, packTeamFiles(file), since)
  const { message, isRefused } = history?.findObjection(body) ?? {}
  if (message === undefined) return body
  return {
    ...body,
    notes: [...body.notes, isRefused ? `"windrose apply" will refuse these files: ${message}` : message],
  }
}

/** Whether a file is valid for the platform, and not for a team. */
async function isOfPlatform(file: string): Promise<boolean> {
  return 'problems' in packTeam(file) && !('problems' in (await packRevision(file)))
}

/** The plan is of use without it, so a failed call is no error. */
async function readHistory(
  client: ControlClient,
  fleetFile: string,
  team: string | undefined,
): Promise<FolderHistory | undefined> {
  const all = await client.call('GET /api/v1/rollouts').catch(() => undefined)
  return all && new FolderHistory(fleetFile, ownerView(all, team), team)
}

function reasonsOf(error: Error): readonly string[] {
  const found =
    error instanceof ConfigurationRefused ? error.problems.map((problem) => ({ ...problem, ...problem.position })) : []
  const problems = error instanceof FilesRefused ? error.problems : found
  return withForeignTexts([...problems.map(formatProblemLine), error.message])
}
