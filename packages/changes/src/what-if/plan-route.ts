import type { PlanBody } from '@windrose/api'
import type { Call, Server } from '@windrose/core'
import { administersFleet, authorOf, callerKeyOf, flattenWarning } from '@windrose/core'
import type { Fleet } from '@windrose/fleet'
import { countVotes } from '@windrose/health'
import type { TrafficMeter } from '@windrose/history'
import { recentQueries } from '@windrose/history'
import { judgeChains } from '@windrose/monitoring'
import type { AddedEndpoint, ConfigurationFiles } from '@windrose/snapshot'
import type { Source } from '@windrose/system'
import { capturePresentState, type Referrers } from '@windrose/what-if'
import { admitCandidate, admitRevision, type Candidate, isOnDisk, orThrowConcealed } from './candidate.ts'

/** Makes the plan of a candidate. Only an administrator's request runs its checks, reads its sources and sees tokens. Throws an ApiError. */
export type Planner = (candidate: Candidate, call: Call, latest?: LatestChange) => Promise<PlanBody>

/** The rollout that has brought an owner's present files, and the configuration without it. */
export interface LatestChange {
  readonly rollout: NonNullable<PlanBody['undoes']>['rollout']
  readonly earlier: ConfigurationFiles
}

/** Plans against what the server serves at the time of each call. */
export function createPlanner(
  server: Server,
  traffic: TrafficMeter,
  added: Source<readonly AddedEndpoint[]>,
  referrers: () => Referrers,
): Planner {
  const { host, served, fleet } = server
  const { clock, whatIf } = host
  return async (candidate, { caller, signal, request }, latest) => {
    const isAdministrator = administersFleet(caller)
    const { keys, configuration, kept } = served.current.compiled
    const state = capturePresentState(served.current, fleet, clock.wallMs())
    const present = {
      ...state,
      compiled: { ...state.compiled, ...(keys && { keys }) },
      added: added.current,
      referrers: { ...referrers(), ...(!isAdministrator && { tokens: [] }) },
      recent: recentQueries(traffic, configuration.services),
    }
    // A check can send the secrets of this machine to any address, and start its programs. A source can name any file.
    // A team's own files can do neither, because the compilation holds them against its grant.
    const mayTry = isAdministrator || (caller?.role === 'administer' && caller.team === candidate.files.team)
    const trial = {
      states: targetStates(fleet),
      vantage: server.self.vantage,
      ...(mayTry ? {} : { whyNotRun: NEEDS_ROLE }),
    }
    const files = { ...candidate.files, inForce: server.loader.reloader.inForce, before: kept }
    const task = { kind: 'plan', present, candidate: files, trial, earlier: latest?.earlier } as const
    const {
      chainRisks,
      undone = [],
      ...body
    } = await orThrowConcealed(await whatIf.run(task, callerKeyOf(request), signal, candidate.isUrgent), candidate)
    const selected = candidate.select?.(body.warnings) ?? body.warnings
    const concealed = await Promise.all(selected.map(candidate.conceal))
    // A warning without its text would only alarm.
    const warnings = selected.filter((warning, i) => concealed[i] === warning).map(flattenWarning)
    const named = caller?.name ? authorOf(caller, undefined) : undefined
    const undoes = latest && undone.length > 0 && { rollout: latest.rollout, changes: undone, caller: named }
    return { ...body, ...(undoes && { undoes }), chains: await judgeChains(server, chainRisks), warnings }
  }
}

/** Adds the route that shows what a candidate would change. */
export function addPlanRoute(
  { host: { disk }, routes, served }: Server,
  plan: Planner,
  findLatest: (since: string | undefined) => Promise<LatestChange | undefined>,
): void {
  routes.add('POST /api/v1/plan', async ({ config, files, revision, overrule, since }, call) => {
    const { caller } = call
    // Read from the disk, a candidate has its keys and databases too.
    const isHere = administersFleet(caller) && files !== undefined && (await isOnDisk(disk, files))
    const { compiled } = served.current
    if (config === undefined)
      return plan(admitRevision(revision, caller, compiled, overrule), call, await findLatest(since))
    return plan(await admitCandidate(disk, config, isHere ? undefined : files, caller, compiled), call)
  })
}

const NEEDS_ROLE = 'needs the role administer'

function targetStates(fleet: Fleet): ReadonlyMap<string, number> {
  const { targets } = fleet.endpointIndex
  const { global } = countVotes(fleet.voters(), new Uint8Array(targets.length))
  return new Map(targets.map(({ id }, i) => [id, global[i]!]))
}
