import { resolve } from 'node:path'
import { filesOfTeam, type RevisionFiles, revisionIn, type TeamTexts } from '@windrose/config'
import type { Call, Server } from '@windrose/core'
import { ApiError, authorOf, flattenProblem, flattenWarning, requireTeam } from '@windrose/core'
import { formatPrefix } from '@windrose/ip'
import { rolloutOutcome } from '@windrose/messages'
import type { Compiled } from '@windrose/snapshot'
import { ALLOW_SLIPS, refuseNewSlips } from '../reload/new-slips.ts'
import { ownRollouts } from '../rollouts/owners.ts'
import { findLostEntries } from '../rollouts/requests/guard-teams.ts'
import { refuseRemovedNames } from '../rollouts/requests/keep-names.ts'
import { findLatestChange } from '../rollouts/requests/latest-change.ts'
import { packOwn } from '../rollouts/requests/pack-own.ts'
import { planRollback, type RollbackTarget } from '../rollouts/requests/plan-rollback.ts'
import { orThrowRefusal } from '../rollouts/requests/refusals.ts'
import {
  obtainRevisionOf,
  type PreparedChange,
  type RolloutRequest,
  refuseUnlessReady,
  rollOut,
  rolloutBody,
} from '../rollouts/requests/roll-out.ts'
import { revisionHash } from '../rollouts/revision-cache.ts'
import type { RolloutDriver } from '../rollouts/rollout-driver.ts'
import { admitTeamRevision } from '../what-if/candidate.ts'
import type { Planner } from '../what-if/plan-route.ts'
import { findOverruled, noteOverruled } from './overruled.ts'
import { noteRemovedSites } from './removed-sites.ts'
import { admitTexts, problemsFor, refuseBulky, withTeamTexts } from './team-changes.ts'

/**
 * Lets each team plan, apply and roll back its own files (docs/decisions/teams-own-files-of-the-revision.md). The package `config`
 * holds the files against the grant, and the guard in front of the routes keeps other teams out.
 */
export function startTeams(server: Server, rollouts: RolloutDriver, makePlan: Planner): void {
  const { host, routes, served, fleet } = server
  const { reloader } = server.loader
  const report = (): void => fleet.problems.set('team_overruled', findOverruled(served.current.compiled))
  served.followFiles(report)
  report()
  server.fleet.problems.watch('team_unprotected', () => noteOverruled(served.current.compiled))
  server.fleet.problems.watch('site_removed', () => noteRemovedSites(served.current.compiled.configuration))

  /** Throws an ApiError unless the team exists, and can have a rollout. */
  function admit(team: string): Compiled {
    refuseUnlessReady(rollouts)
    requireTeam(served.current.compiled.configuration, team)
    return served.current.compiled
  }

  /** Until the platform applies, its files are the server's own. */
  async function orOwn(revision: RevisionFiles | undefined, call: Call): Promise<RevisionFiles> {
    return revision !== undefined && !revision.isOwn ? revision : packOwn(host, served.current.compiled, call)
  }

  async function tryTexts(
    team: string,
    base: RevisionFiles,
    texts: TeamTexts,
    {
      isSent,
      keepNames,
      allowSlips,
    }: { readonly isSent: boolean } & Partial<Record<'keepNames' | 'allowSlips', boolean | undefined>>,
    signal: AbortSignal,
  ): Promise<Required<Pick<PreparedChange, 'warnings'>> & { readonly revision: RevisionFiles }> {
    const compiled = await reloader.tryRevision(withTeamTexts(base, team, texts), {
      team,
      isSent,
      isWayBack: !isSent,
      isRollback: !isSent,
      signal,
    })
    const isJudged = isSent && !allowSlips && !('refusal' in compiled)
    const tried = (isJudged && refuseNewSlips(served.current.compiled, compiled, ALLOW_SLIPS)) || compiled
    if ('refusal' in tried) {
      throw new ApiError(
        422,
        `${tried.refusal}; nothing has changed`,
        problemsFor(team, tried.problems).map(flattenProblem),
      )
    }
    // The platform may have removed it while this request waited.
    requireTeam(tried.configuration, team)
    // An overruled team loses every entry that has an error, also if this change is its cause.
    for (const { name } of tried.configuration.teams!) {
      const [lost] =
        name === team ? [] : findLostEntries(served.current.compiled.configuration, tried.configuration, name)
      if (lost !== undefined)
        throw new ApiError(422, `team ${name} would lose its ${lost}: choose another name; nothing has changed`)
    }
    if (keepNames) refuseRemovedNames(served.current.compiled, tried)
    const revision = revisionIn(tried.contents, resolve(tried.configuration.file))!
    if (isSent) await refuseBulky(host, tried.configuration, filesOfTeam(revision.teams, team)!.files)
    return {
      revision,
      warnings: problemsFor(team, tried.warnings).map(flattenWarning),
    }
  }

  async function textsOf({ earlier }: RollbackTarget, team: string, base: RevisionFiles): Promise<TeamTexts> {
    if (earlier !== undefined) return filesOfTeam((await obtainRevisionOf(rollouts, earlier)).teams, team)!.files
    return filesOfTeam(base.teams, team)?.previous ?? {}
  }

  async function plan(
    team: string,
    revision: RevisionFiles,
    isSent: boolean,
    call: Call,
    since?: string,
  ): ReturnType<Planner> {
    return makePlan(
      admitTeamRevision(revision, { team, isSent }, served.current.compiled, (all) => problemsFor(team, all)),
      call,
      isSent ? await findLatestChange(server, rollouts, { team, since }) : undefined,
    )
  }

  routes.add('GET /api/v1/teams', async () => ({
    teams: (served.current.compiled.configuration.teams ?? []).map(
      ({ name, names, networks, services, isOverruled, leftOut }) => ({
        ...{ name, names, services, leftOut },
        networks: networks.map((prefix) => formatPrefix(prefix)),
        overruled: isOverruled,
      }),
    ),
  }))

  routes.add('POST /api/v1/teams/{team}/plan', async ({ team, files, since }, call) => {
    const texts = admitTexts(admit(team).configuration, files)
    // What is served, and not the head: the plan then has no change of another owner.
    return plan(team, withTeamTexts(await orOwn(reloader.applied, call), team, texts), true, call, since)
  })

  routes.add(
    'PUT /api/v1/teams/{team}/files',
    async ({ team, files, parent, failIfAborted, keepNames, allowSlips, author, ...about }, call) => {
      const texts = admitTexts(admit(team).configuration, files)
      const prepare: RolloutRequest['prepare'] = async (inForce, signal) => {
        const prepared = await tryTexts(
          team,
          await orOwn(inForce, call),
          texts,
          { isSent: true, keepNames, allowSlips },
          signal,
        )
        const was = filesOfTeam(inForce?.teams, team)
        const is = filesOfTeam(prepared.revision.teams, team)!
        if (was === undefined || revisionHash({ files: was.files }) !== revisionHash({ files: is.files }))
          return prepared
        // The same files end a mark or a loss, and must not take the place of the way back.
        const { head, lost } = ownRollouts(rollouts.ledger, team)
        if (!was.isOverruled && lost.length === 0 && head !== undefined) return undefined
        const { isOverruled: _, ...same } = was
        return { ...prepared, revision: { ...prepared.revision, teams: { ...prepared.revision.teams, [team]: same } } }
      }
      const asked = { ...about, kind: 'apply', author: authorOf(call.caller, author) } as const
      const ended = await rollOut(server, rollouts, { team, parent, about: asked, prepare }, call)
      if (ended.phase === 'done' || !failIfAborted) return ended
      if (ended.aborted === undefined)
        throw new ApiError(503, `this server stops, and rollout ${ended.id} goes on: ask another one`)
      throw new ApiError(422, `rollout ${ended.id}: ${rolloutOutcome(ended)}`)
    },
  )

  routes.add('POST /api/v1/teams/{team}/rollbacks/plan', async ({ team, to }, call) => {
    admit(team)
    const way = orThrowRefusal(planRollback(rollouts.ledger, { team, to }))
    if (way.action !== 'begin') throw new ApiError(409, `a rollback would only end rollout ${way.rollout.id}`)
    const base = await orOwn(reloader.applied, call)
    return plan(team, withTeamTexts(base, team, await textsOf(way, team, base)), false, call)
  })

  routes.add('POST /api/v1/teams/{team}/rollbacks', async (input, call) => {
    const { team, reason } = input
    admit(team)
    const way = orThrowRefusal(planRollback(rollouts.ledger, input))
    const asked = { author: authorOf(call.caller, input.author), reason }
    const ended = way.action === 'begin' ? way.aborts : way.action === 'abort' ? way.rollout : undefined
    if (ended !== undefined) await rollouts.abort(ended, asked)
    if (way.action !== 'begin') return rolloutBody(rollouts, way.rollout.id)
    const prepare: RolloutRequest['prepare'] = async (inForce, signal) => {
      const base = await orOwn(inForce, call)
      return tryTexts(team, base, await textsOf(way, team, base), { isSent: false }, signal)
    }
    const about = { ...asked, kind: 'rollback', plan: `Back to ${way.what}.\n${input.plan}`.trimEnd() } as const
    const begun = await rollOut(server, rollouts, { team, parent: way.parent, about, prepare }, call)
    call.reply.code(201)
    return begun
  })
}
