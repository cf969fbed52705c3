import type { Problem } from '@windrose/text'
import { type Compilation, isKnownEntry } from '../compilation.ts'
import type { compileConfiguration } from '../compile-configuration.ts'
import type { LeftOutEntry, Team, TeamGrant } from '../ownership/team.ts'
import { isErrorProblem } from '../problems/is-error.ts'
import type { FileSettings } from '../read-file-settings.ts'
import { type DocumentPath, formatPath } from '../yaml/document-path.ts'
import { problemAt } from '../yaml/source-document.ts'
import { blameTeams, type ServedTeam } from './blame-teams.ts'
import { checkCompiledTeam, refuseHidingWildcards } from './check-compiled.ts'
import { compileGrants } from './compile-grants.ts'
import { dropSites, NO_SITE } from './drop-sites.ts'
import { JoinedSettings } from './join-team.ts'
import { LeftOutEntries } from './left-out.ts'
import { PlatformSettings } from './platform.ts'
import { type ReadTeam, readTeam } from './read-team.ts'
import { refuseBeyondGrant } from './refuse-beyond-grant.ts'
import { filesOfTeam, readTeamFileName, type TeamsFiles, upgradedTeamTexts } from './team-files.ts'
import { refuseOverLimits } from './team-limits.ts'

type Compiled = ReturnType<typeof compileConfiguration>

/** The files of the teams, for one compilation. */
export interface TeamInputs {
  readonly files: TeamsFiles | undefined
  /** The team whose files are new. A site that does not exist is then a mistake, and not one that the platform has removed. */
  readonly sentBy: string | undefined
}

/**
 * Compiles the platform's settings together with the files of its teams (docs/decisions/teams-own-files-of-the-revision.md). An error
 * in a team's files is an error like any other, unless that team is overruled: then the entry is left out, and all is compiled again.
 * Undefined if a team exceeds its grant.
 */
export function compileWithTeams(
  compilation: Compilation,
  { files, sentBy }: TeamInputs,
  compile: (compilation: Compilation) => Compiled,
): (Compiled & { readonly joined: FileSettings }) | undefined {
  const grants = compileGrants(compilation)
  const members = grants.map((grant) => readMember(compilation, grant, files, sentBy))
  // Without the platform's entries that have errors, the teams' uses of them would be errors too.
  if (compilation.problems.some(isErrorProblem) && files !== undefined) return undefined
  for (let pass = 1; ; pass++) {
    const problems: Problem[] = []
    const result = compileOnce({ ...compilation, problems }, members, compile)
    if (leaveOutMore(members, problems, pass)) continue
    for (const problem of problems) compilation.problems.push(problem)
    return result
  }
}

/** A team while it is compiled. */
interface Member {
  readonly grant: TeamGrant
  /** Undefined if it has no files. */
  readonly read: ReadTeam | undefined
  readonly isSender: boolean
  /** Only if it is overruled. */
  readonly leftOut: LeftOutEntries | undefined
  readonly closedFences: readonly LeftOutEntry[]
  readonly droppedPools?: Team['droppedPools']
}

function readMember(
  compilation: Compilation,
  grant: TeamGrant,
  all: TeamsFiles | undefined,
  sentBy: string | undefined,
): Member {
  const { files = {}, isOverruled = false } = filesOfTeam(all, grant.name) ?? {}
  const texts = upgradedTeamTexts(files)
  const written = Object.keys(files).length === 0 ? undefined : readTeam(grant.name, texts, compilation.problems)
  const isSender = grant.name === sentBy
  if (written === undefined || isSender) return { grant, read: written, isSender, leftOut: undefined, closedFences: [] }
  const { settings, dropped, closed } = dropSites(
    written.settings,
    (site) => isKnownEntry(compilation, 'sites', site),
    isOverruled,
  )
  const warn = (path: DocumentPath, message: string, hint: string): void =>
    void compilation.problems.push(
      problemAt(written.document, { severity: 'warning', path, message, hint, at: { path, part: 'key' } }),
    )
  for (const { service, site } of dropped) {
    const hint = 'remove the site from pools, policies and guarantees'
    warn(['services', service, 'pools', site], `${NO_SITE} "${site}"`, hint)
  }
  const closedFences = closed.map(({ service, area }) => {
    const why = `the fence of ${area} has lost its last site, and its clients get no address`
    warn(['services', service, 'policy'], why, 'give the area another site')
    return { entry: `${formatPath(['services', service])}, area ${area}`, why }
  })
  const read = { ...written, settings }
  return {
    grant,
    read,
    isSender,
    leftOut: isOverruled ? new LeftOutEntries(read) : undefined,
    closedFences,
    droppedPools: dropped,
  }
}

function compileOnce(
  compilation: Compilation,
  members: readonly Member[],
  compile: (compilation: Compilation) => Compiled,
): (Compiled & { readonly joined: FileSettings }) | undefined {
  const { problems } = compilation
  const platform = new PlatformSettings(
    compilation,
    members.map(({ grant }) => grant),
  )
  const settings = new JoinedSettings(compilation, platform)
  const teams = members.map((member) => admit(member, platform, settings, problems))
  platform.refuseUseOfTeams((section, name) => settings.ownerOf(section, name))
  if (problems.some(isErrorProblem)) return undefined
  const { joined, records, guarantees } = settings
  const whole = { ...compilation, ...joined, teams: { all: teams, records, guarantees } }
  const { configuration, zones } = compile(whole)
  for (const problem of blameTeams(problems.splice(0), members.flatMap(servedOf))) problems.push(problem)
  for (const team of teams) checkCompiledTeam(whole, configuration, team)
  const sender = teams[members.findIndex(({ isSender }) => isSender)]
  if (sender !== undefined && !problems.some(isErrorProblem)) refuseHidingWildcards(whole, zones, teams, sender)
  return { configuration: { ...configuration, teams }, zones, joined }
}

/** What is not left out of a team's files. */
function servedOf({ read, leftOut }: Member): readonly ServedTeam[] {
  return read === undefined
    ? []
    : [{ read: leftOut?.filter(read) ?? read, keeps: (path) => leftOut?.keeps(path) ?? true }]
}

/** Adds a team's entries to the settings, unless they exceed its grant. */
function admit(member: Member, platform: PlatformSettings, settings: JoinedSettings, problems: Problem[]): Team {
  const { grant, leftOut, closedFences } = member
  const read = member.read && (leftOut?.filter(member.read) ?? member.read)
  const out = [...(leftOut?.entries ?? [])]
  for (const [entry, problem] of out) {
    const hint = `team ${grant.name} was overruled; correct its files, and apply them`
    problems.push({ ...problem, severity: 'warning', message: `${entry} is left out: ${problem.message}`, hint })
  }
  const team = {
    ...grant,
    droppedPools: member.droppedPools ?? [],
    services: Object.keys(read?.settings.services ?? {}).filter(
      (name) => !Object.hasOwn(platform.settings.services, name),
    ),
    isOverruled: leftOut !== undefined,
    leftOut: [...closedFences, ...out.map(([entry, { message }]) => ({ entry, why: message }))],
  }
  if (read === undefined) return team
  const found = [
    ...refuseBeyondGrant(read, grant, platform),
    ...refuseOverLimits(read),
    ...settings.findTaken(grant.name, read),
  ]
  const errors = found.filter((problem) => !leftOut?.explains(problem))
  for (const problem of errors) problems.push(problem)
  if (errors.length > 0) return team
  for (const path of settings.add(grant.name, read, (entryPath) => leftOut?.keeps(entryPath) ?? true)) {
    const message = "the platform's file still has this; the team's copy counts when the platform removes its own"
    problems.push(problemAt(read.document, { severity: 'warning', path, message, at: { path, part: 'key' } }))
  }
  return team
}

/** Leaves out the entries of overruled teams that have errors. False if there is none. */
function leaveOutMore(members: readonly Member[], problems: readonly Problem[], pass: number): boolean {
  let hasMore = false
  for (const { grant, leftOut } of members) {
    if (leftOut === undefined || !leftOut.keeps([])) continue
    const errors = problems.filter(
      (problem) => isErrorProblem(problem) && readTeamFileName(problem.position.file)?.team === grant.name,
    )
    if (errors.length === 0) continue
    const hasNew = errors.map((error) => leftOut.add(error)).includes(true)
    if (!hasNew || pass >= PASSES_MAX) leftOut.addAll(errors[0]!)
    hasMore = true
  }
  return hasMore
}

/** Each pass follows one more reference: from a check to its service, to the service around that, to its name. */
const PASSES_MAX = 12
