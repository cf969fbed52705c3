import type { DeployCheckBody, DrainBody } from '@windrose/api'
import { hasExpired } from '@windrose/config'
import { ApiError, type Caller, type Server, toOverrideBody } from '@windrose/core'
import type { ClientShares } from '@windrose/history'
import type { LostServers } from '@windrose/monitoring'
import type { Override } from '@windrose/overrides'
import { isFullDrain } from '@windrose/text'
import { endOverride, findRefusal, TAKEN_OVER } from '../overrides/clear-overrides.ts'
import { type DrainedTarget, readDrainedTarget } from '../overrides/obstacles/drained-target.ts'
import type { OverrideMaker } from '../overrides/override-maker.ts'
import type { OverrideReach } from '../overrides/override-reach.ts'
import { reportAbandoned } from './abandoned-drains.ts'
import { DeployAdmission } from './admission.ts'
import { expectLoad } from './expected-load.ts'
import { surveyOtherServers } from './other-servers.ts'
import { ReleaseObservers } from './release-observers.ts'
import { Renewals } from './renewals.ts'
import { checkSeconds, readDeployHealth, readHealthBeforeDeploy } from './target-health.ts'

/**
 * Admits deploys (T7), judges their releases (T10), and reports the drains that they abandon (T11). A deploy is a drain with a mark, so any
 * server can follow it: see docs/decisions/a-deploy-is-a-drain.md.
 */
export function startDeploys(
  server: Server,
  maker: OverrideMaker,
  reach: OverrideReach,
  lost: LostServers,
  clientShares: ClientShares,
): void {
  const { routes, fleet, served } = server
  const renewals = new Renewals(server)
  const admission = new DeployAdmission(server, reach, lost, renewals)
  const observations = new ReleaseObservers(server)
  reportAbandoned(server, renewals)

  function findDrain(id: string): Override {
    const drain = fleet.overrides.set.made.get(id)
    if (drain && isFullDrain(drain)) return fleet.overrides.show(drain)[0]!
    throw new ApiError(404, `no full drain with the id "${id}": "windrose override list" shows the ids`)
  }

  /** The steps of a deploy need the right to end its drain. */
  function findOwnDrain(id: string, caller: Caller | undefined): Override {
    const drain = findDrain(id)
    const refusal = findRefusal(served.current.compiled.configuration, caller, drain)
    if (refusal !== undefined) throw new ApiError(403, refusal)
    return drain
  }

  function describe(drain: Override, target: DrainedTarget, sick: readonly string[]): DrainBody {
    const progress = admission.progressOf(drain, target)
    return { override: toOverrideBody(drain), ...progress, sick, checkSeconds: checkSeconds(target) }
  }

  routes.add('POST /api/v1/deploys', async (asked, { caller, signal, reply }) => {
    const proposed = maker.draft({ ...asked, action: 'drain' }, caller)
    const load = asked.refuseOverload ? await expectLoad(fleet, clientShares, proposed, signal) : undefined
    // The what-if thread may have taken a while, and the drain's time must not run meanwhile.
    const { override: drain, ...rest } = load?.loads.length
      ? maker.draft({ ...asked, action: 'drain' }, caller)
      : proposed
    const target = readDrainedTarget(fleet, drain.target)
    const leastSeconds = rest.effect.ttlSeconds + rest.lingerSeconds + checkSeconds(target)
    if (asked.for !== undefined && asked.for <= leastSeconds * 1000) {
      const needs =
        rest.lingerSeconds === 0 ? 'caches and checks' : `caches, a linger of ${rest.lingerSeconds} s and checks`
      throw new ApiError(400, `the drain would end too early: ${needs} need ${leastSeconds} s, besides the command`)
    }
    const draft = { ...rest, override: { ...drain, deploy: readHealthBeforeDeploy(drain, target) } }
    admission.refuseEarly(draft.override, target, load)
    if (asked.dryRun) return maker.describe(draft, signal)
    const { override, response } = maker.make(draft, signal)
    const [body] = await Promise.all([response, admission.confirm(override, load)])
    if (signal.aborted) await endOverride(server, override, 'windrose, because the deploy was cancelled')
    reply.code(201)
    const { servers, lostServers } = admission.serversWith(override)
    return { ...body, servers, lostServers, warnings: [...body.warnings, ...lostServers.map(warnOfLost)] }
  })

  routes.add('GET /api/v1/drains/{id}', async ({ id }) => {
    const drain = findDrain(id)
    const target = readDrainedTarget(fleet, drain.target)
    return describe(drain, target, readDeployHealth(fleet, drain, target).sick)
  })

  routes.add('POST /api/v1/deploys/{id}/renew', async ({ id, isLast }, { caller }) => {
    const drain = findOwnDrain(id, caller)
    const isEnding = caller?.by === 'token' && hasExpired(caller, fleet.clock.timeMs() + TOKEN_MARGIN_MS)
    renewals.renew(drain, isLast || isEnding)
    return toOverrideBody(drain)
  })

  routes.add('POST /api/v1/deploys/{id}/survey', async ({ id }, { caller, signal }) => ({
    servers: await surveyOtherServers(server, readDrainedTarget(fleet, findOwnDrain(id, caller).target), signal),
  }))

  routes.add('POST /api/v1/deploys/{id}/check', async ({ id, isFirst }, { caller }): Promise<DeployCheckBody> => {
    const drain = findOwnDrain(id, caller)
    const target = readDrainedTarget(fleet, drain.target)
    const health = readDeployHealth(fleet, drain, target)
    const { unproven, excused } = observations.judge(drain, target, isFirst)
    const silentMs = renewals.earlierThan(drain).flatMap((earlier) => renewals.silentMs(earlier) ?? [])
    return {
      ...describe(drain, target, health.sick),
      unproven,
      excused: [...health.excused, ...excused],
      silentSeconds: silentMs.map((ms) => Math.ceil(ms / 1000)),
    }
  })

  routes.add('POST /api/v1/deploys/{id}/take-over', async ({ id }, { caller }) => {
    const abandoned = renewals.earlierThan(findOwnDrain(id, caller)).filter((earlier) => renewals.isAbandoned(earlier))
    await Promise.all(abandoned.map((earlier) => endOverride(server, earlier, TAKEN_OVER)))
    return { cleared: abandoned.map(toOverrideBody) }
  })
}

function warnOfLost(server: string): string {
  return `not waiting for ${server}: it is not heard, and its name server answers no queries`
}

/** Several renewals fall into this time before a token ends. */
const TOKEN_MARGIN_MS = 30_000
