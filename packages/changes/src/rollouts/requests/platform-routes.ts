import type { PlannedChainBody } from '@windrose/api'
import { type RevisionFiles, readRevisionFiles, revisionIn } from '@windrose/config'
import type { Call, Server } from '@windrose/core'
import { ApiError, authorOf, flattenProblem, flattenWarning } from '@windrose/core'
import { judgeChains, refuseBrokenChain } from '@windrose/monitoring'
import { type Compiled, type CompileRefusal, findChainRisks } from '@windrose/snapshot'
import { ALLOW_SLIPS, refuseNewSlips } from '../../reload/new-slips.ts'
import { admitWayBack } from '../../what-if/candidate.ts'
import { addPlanRoute, type Planner } from '../../what-if/plan-route.ts'
import { adviseOverruling, withTeamsOf } from '../../what-if/with-teams.ts'
import { lostRollouts } from '../ledger.ts'
import type { RolloutDriver } from '../rollout-driver.ts'
import { guardTeams, withoutFormerTeams } from './guard-teams.ts'
import { refuseRemovedNames } from './keep-names.ts'
import { findLatestChange } from './latest-change.ts'
import { packOwn } from './pack-own.ts'
import { planRollback, type RollbackTarget } from './plan-rollback.ts'
import { orThrowRefusal } from './refusals.ts'
import {
  compressWithinLimit,
  obtainRevisionOf,
  type PreparedChange,
  type RolloutRequest,
  refuseUnlessReady,
  rollOut,
  rolloutBody,
} from './roll-out.ts'

/** The routes that change the platform's files. Those of teams stay as they are. */
export function addPlatformRoutes(server: Server, rollouts: RolloutDriver, makePlan: Planner): void {
  const { host, routes, served } = server
  const { reloader } = server.loader

  // A plan must refuse what its apply would, and before the work.
  const planIfItFits: Planner = async (candidate, ...rest) => {
    if (candidate.files.revision !== undefined) await compressWithinLimit(host, candidate.files.revision)
    return makePlan(candidate, ...rest)
  }
  addPlanRoute(server, planIfItFits, (since) => findLatestChange(server, rollouts, { since }))

  routes.add('POST /api/v1/rollouts', async (input, call) => {
    const { caller, reply } = call
    const { files, parent, plan, origin, allowUnserved, reason, author } = input
    const sent = readRevisionFiles({ files })
    if ('problem' in sent) throw new ApiError(400, sent.problem)
    const prepare: RolloutRequest['prepare'] = async (inForce, signal) => {
      const revision = withTeamsOf(sent, inForce, input.overrule)
      // Only to refuse what is too large before it is compiled.
      await compressWithinLimit(host, revision)
      const tried = orRefuse(await reloader.tryRevision(revision, { isSent: true, signal }))
      if (!input.allowSlips) orRefuse(refuseNewSlips(served.current.compiled, tried, ALLOW_SLIPS) ?? tried)
      if (input.keepNames) refuseRemovedNames(served.current.compiled, tried)
      // The contents have the revision without comments and unused files.
      const stored = revisionIn(tried.contents, tried.configuration.file)!
      return { ...(await guard(server, tried, stored, input)), warnings: tried.warnings.map(flattenWarning) }
    }
    const about = { kind: 'apply', author: authorOf(caller, author), reason, plan, origin, allowUnserved } as const
    const begun = await rollOut(server, rollouts, { parent, about, prepare }, call)
    reply.code(201)
    return begun
  })

  /** What a rollback serves: a revision with the present files of all teams, the own files as they were, or undefined for those on the disk. */
  async function wayBack(
    { earlier, rereads }: RollbackTarget,
    inForce: RevisionFiles | undefined,
    overrule: readonly string[] | undefined,
    call: Call,
  ): Promise<RevisionFiles | undefined> {
    if (earlier !== undefined && earlier.content !== null)
      return withTeamsOf(await obtainRevisionOf(rollouts, earlier), inForce, overrule)
    const own = rereads ? undefined : rollouts.ownSettings
    if (inForce?.teams === undefined) return own
    // Own files have no teams' files, so this server's become a revision for all.
    const compiled = orRefuse(await reloader.tryRevision(own, { isWayBack: true, signal: call.signal }))
    return withTeamsOf(await packOwn(host, compiled, call, true), inForce, overrule)
  }

  routes.add('POST /api/v1/rollbacks/plan', async ({ to, overrule }, call) => {
    refuseUnlessReady(rollouts)
    const plan = orThrowRefusal(planRollback(rollouts.ledger, { to }))
    if (plan.action !== 'begin') throw new ApiError(409, `a rollback would only end rollout ${plan.rollout.id}`)
    return makePlan(admitWayBack(await wayBack(plan, reloader.applied, overrule, call), served.current.compiled), call)
  })

  routes.add('POST /api/v1/rollbacks', async (input, call) => {
    const { caller, signal, reply } = call
    refuseUnlessReady(rollouts)
    const plan = orThrowRefusal(planRollback(rollouts.ledger, input))
    const asked = { author: authorOf(caller, input.author), reason: input.reason }
    if (plan.action === 'abort') await rollouts.abort(plan.rollout, asked)
    if (plan.action !== 'begin') return rolloutBody(rollouts, plan.rollout.id)
    const { aborts, parent, what } = plan
    const tryWayBack = async (inForce: RevisionFiles | undefined) => {
      const revision = await wayBack(plan, inForce, input.overrule, call)
      return { revision, tried: orRefuse(await reloader.tryRevision(revision, { isWayBack: true, signal })) }
    }
    if (aborts !== undefined) {
      // Files that are gone or invalid end nothing. The guards come later, because they must not keep a rollout from being ended.
      await tryWayBack(await rollouts.obtainInForce())
      signal.throwIfAborted()
      await rollouts.abort(aborts, asked).then(() => rollouts.untilBack())
    }
    const prepare = async (inForce: RevisionFiles | undefined): Promise<PreparedChange> => {
      const { revision, tried } = await tryWayBack(inForce)
      const stored =
        revision === undefined || revision.isOwn ? undefined : revisionIn(tried.contents, tried.configuration.file)
      return { ...(await guard(server, tried, stored, input)), rereads: plan.rereads && stored === undefined }
    }
    const about = { ...asked, kind: 'rollback', plan: `Back to ${what}.\n${input.plan}`.trimEnd() } as const
    const begun = await rollOut(server, rollouts, { parent, about, prepare }, call).catch((error: unknown) => {
      if (aborts !== undefined && error instanceof ApiError)
        error.message = `rollout ${aborts.id} was ended, but: ${error.message}`
      throw error
    })
    reply.code(201)
    return begun
  })

  routes.add('POST /api/v1/rollouts/{id}/dismissal', async ({ id, author }, { caller }) => {
    refuseUnlessReady(rollouts)
    const lost = lostRollouts(rollouts.ledger).find((rollout) => rollout.id === id)
    if (lost === undefined)
      throw new ApiError(404, `no rollout ${JSON.stringify(id)} is lost: "windrose status" lists those that are`)
    await rollouts.dismiss(lost, authorOf(caller, author))
    return rolloutBody(rollouts, id)
  })
}

interface Consent {
  readonly allowBrokenChain?: boolean | undefined
  readonly overrule?: readonly string[] | undefined
}

/** Throws an ApiError if the change harms a team or a chain of trust without leave. */
async function guard(
  server: Server,
  next: Compiled,
  revision: RevisionFiles | undefined,
  { allowBrokenChain = false, overrule }: Consent,
): Promise<PreparedChange> {
  const before = server.served.current.compiled
  if (revision !== undefined) guardTeams(before.configuration, next.configuration, revision, overrule)
  const chains: readonly PlannedChainBody[] = allowBrokenChain
    ? []
    : await judgeChains(server, findChainRisks(before, next))
  const refusal = refuseBrokenChain(chains, 'add --allow-broken-chain (in the API: allowBrokenChain)')
  if (refusal !== undefined) throw new ApiError(422, `${refusal}; nothing has changed`)
  return { revision: revision && withoutFormerTeams(revision, before.configuration, next.configuration), chains }
}

function orRefuse(tried: Compiled | CompileRefusal): Compiled {
  if (!('refusal' in tried)) return tried
  throw new ApiError(422, `${adviseOverruling(tried)}; nothing has changed`, tried.problems.map(flattenProblem))
}
