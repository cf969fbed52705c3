import type { PlannedChainBody, RolloutBody } from '@windrose/api'
import { type RevisionFiles, readRevisionFiles, revisionIn } from '@windrose/config'
import { type Compiled, type CompileRefusal, findChainRisks } from '@windrose/snapshot'
import { printableText } from '@windrose/text'
import { authorOf } from '../../control/access/caller.ts'
import { flattenProblem, flattenWarning } from '../../control/print-values.ts'
import { ApiError } from '../../core/api-error.ts'
import type { Host } from '../../core/host.ts'
import type { Metric } from '../../core/metrics/metric.ts'
import type { Server } from '../../core/server.ts'
import { judgeChains, refuseBrokenChain } from '../delegation/judge-chains.ts'
import { admitWayBack } from '../what-if/candidate.ts'
import type { Planner } from '../what-if/plan-route.ts'
import { headOf, runningOf } from './ledger.ts'
import { planRollback, type WayBack } from './plan-rollback.ts'
import { refuseBeside, refuseIfChanged } from './refusals.ts'
import { compressRevision, PACKED_OCTETS_MAX, type PackedRevision } from './revision-cache.ts'
import { RolloutDriver } from './rollout-driver.ts'

/**
 * Rollouts give a revision of the configuration to all servers: first to one, then to the rest. The routes only begin a rollout; the
 * servers finish it without the caller. `revision-trial.ts` finds a fault, `step-rollouts.ts` aborts or finishes the rollout, and
 * `revision-follower.ts` serves what the ledger wants.
 */
export function startRollouts(server: Server, makePlan: Planner): RolloutDriver {
  const { host, lifecycle, routes, metrics, served } = server
  const { reloader } = server.loader
  const rollouts = new RolloutDriver(server)
  lifecycle.onRunning(() => rollouts.start())
  server.catchUp.include(() => rollouts.catchUp())
  server.catchUp.require(rollouts)
  lifecycle.onStop(() => rollouts.settled())
  metrics.add(ROLLOUT_METRICS, rollouts)

  routes.add('GET /api/v1/rollouts', async () => {
    const body = rollouts.list()
    // A caller that learns of the end may restart this server at once.
    if (body.settled) await rollouts.flush()
    return body
  })

  routes.add(
    'POST /api/v1/rollouts',
    async (
      { files, parent, plan, origin, allowUnserved, allowBrokenChain, reason, author },
      { caller, signal, reply },
    ) => {
      refuseUnlessFree(rollouts, parent)
      const sent = readRevisionFiles({ files })
      if ('problem' in sent) throw new ApiError(400, sent.problem)
      // Only to refuse what is too large before it is compiled.
      await compress(host, sent)
      // The contents have the revision without comments and unused files.
      const tried = orRefuse(await reloader.tryRevision(sent, { isSent: true, signal }))
      const { contents, configuration, warnings } = tried
      const chains = await guardChains(server, tried, allowBrokenChain)
      const packed = await compress(host, revisionIn(contents, configuration.file)!)
      const about = { author: authorOf(caller, author), reason, plan: printablePlan(plan), origin, allowUnserved }
      const begun = await begin(rollouts, { ...about, kind: 'apply', content: packed.hash }, parent, packed, signal)
      reply.code(201)
      return { ...begun, warnings: warnings.map(flattenWarning), chains }
    },
  )

  routes.add('POST /api/v1/rollbacks/plan', async ({ to }, call) => {
    refuseUnlessReady(rollouts)
    const plan = planRollback(rollouts.ledger, { to })
    if (plan.action === 'refuse') throw new ApiError(plan.status, plan.message)
    if (plan.action !== 'begin') throw new ApiError(409, `a rollback would only end rollout ${plan.rollout.id}`)
    const { revision } = await obtainEarlier(rollouts, plan)
    return makePlan(admitWayBack(revision, served.current.compiled), call)
  })

  routes.add('POST /api/v1/rollbacks', async (input, { caller, signal, reply }) => {
    const { reason, author, plan: summary, allowBrokenChain, ...request } = input
    refuseUnlessReady(rollouts)
    const plan = planRollback(rollouts.ledger, request)
    if (plan.action === 'refuse') throw new ApiError(plan.status, plan.message)
    const about = { author: authorOf(caller, author), reason }
    if (plan.action === 'abort') await rollouts.abort(plan.rollout, about)
    if (plan.action !== 'begin') return bodyOf(rollouts, plan.rollout.id)
    const { aborts, parent, earlier, what, rereads } = plan
    const { packed, revision } = await obtainEarlier(rollouts, plan)
    const tried = orRefuse(await reloader.tryRevision(revision, { isWayBack: true, signal }))
    signal.throwIfAborted()
    if (aborts !== undefined) await rollouts.abort(aborts, about)
    if (aborts !== undefined) await rollouts.untilBack()
    // After the abort, because nothing may keep a running rollout from being ended.
    const chains = await guardChains(server, tried, allowBrokenChain, aborts && `rollout ${aborts.id} was ended`)
    const asked = {
      ...about,
      kind: 'rollback',
      content: earlier?.content ?? null,
      plan: printablePlan(`Back to ${what}.\n${summary}`.trimEnd().slice(0, PLAN_MAX)),
      ...(rereads && { rereads }),
    } as const
    const begun = await begin(rollouts, asked, parent, packed, signal)
    reply.code(201)
    return { ...begun, chains }
  })
  return rollouts
}

/** As much as a ledger takes. */
const PLAN_MAX = 4000

/** Throws an ApiError if serving `next` would break a chain of trust, unless that is allowed. */
async function guardChains(
  server: Server,
  next: Compiled,
  isAllowed = false,
  outcome = 'nothing has changed',
): Promise<readonly PlannedChainBody[]> {
  if (isAllowed) return []
  const chains = await judgeChains(server, findChainRisks(server.served.current.compiled, next))
  const refusal = refuseBrokenChain(chains, 'add --allow-broken-chain (in the API: allowBrokenChain)')
  if (refusal !== undefined) throw new ApiError(422, `${refusal}; ${outcome}`)
  return chains
}

/** Throws an ApiError if the result is too large. */
async function compress({ compression }: Host, revision: RevisionFiles): Promise<PackedRevision> {
  const packed = await compressRevision(compression, revision)
  if (packed.gzipped.length <= PACKED_OCTETS_MAX) return packed
  const sizes = `${packed.gzipped.length} bytes when compressed, the limit is ${PACKED_OCTETS_MAX}`
  throw new ApiError(413, `the revision has ${sizes}: transfer large zones from a primary`)
}

function orRefuse(tried: Compiled | CompileRefusal): Compiled {
  if (!('refusal' in tried)) return tried
  throw new ApiError(422, `${tried.refusal}; nothing has changed`, tried.problems.map(flattenProblem))
}

async function begin(
  rollouts: RolloutDriver,
  asked: Parameters<RolloutDriver['begin']>[0],
  parent: string | null,
  packed: PackedRevision | undefined,
  signal: AbortSignal,
): Promise<RolloutBody> {
  // Compiling takes a while: the caller may have left, and another rollout may have begun.
  signal.throwIfAborted()
  refuseUnlessFree(rollouts, parent)
  return bodyOf(rollouts, await rollouts.begin(asked, packed))
}

function bodyOf(rollouts: RolloutDriver, id: string): RolloutBody {
  return rollouts.list().rollouts.find((one) => one.id === id)!
}

function refuseUnlessFree(rollouts: RolloutDriver, parent: string | null): void {
  refuseUnlessReady(rollouts)
  const running = runningOf(rollouts.ledger)
  const refusal = running === undefined ? refuseIfChanged(rollouts.ledger, parent) : refuseBeside(running)
  if (refusal !== undefined) throw new ApiError(refusal.status, refusal.message)
}

function refuseUnlessReady({ unavailable, isInformed }: RolloutDriver): void {
  if (unavailable !== undefined) throw new ApiError(409, unavailable)
  if (!isInformed) throw new ApiError(503, 'this server is starting or stopping: try again in a moment')
}

/** The own files are not packed, and have no revision if they are read again. Throws an ApiError if no server offers the revision. */
async function obtainEarlier(
  rollouts: RolloutDriver,
  { earlier, what, rereads }: WayBack,
): Promise<{ readonly packed?: PackedRevision; readonly revision: RevisionFiles | undefined }> {
  if (earlier === undefined || earlier.content === null) return { revision: rereads ? undefined : rollouts.ownSettings }
  const packed = await rollouts.obtain(earlier.content)
  if (packed !== undefined) return { packed, revision: packed.revision }
  const others = `ask another that has served it, such as ${earlier.agreed.slice(0, 3).join(' or ')}`
  throw new ApiError(404, `this server does not have ${what}: ${others}, or apply its files again`)
}

/** Keeps lines and their indentation, but nothing that a terminal would obey. */
function printablePlan(plan: string): string {
  const printLine = (line: string): string => `${/^ */.exec(line)![0]}${printableText(line, line.length)}`
  return plan.split(/\r?\n/).map(printLine).join('\n')
}

const ROLLOUT_METRICS: readonly Metric<RolloutDriver>[] = [
  {
    name: 'windrose_rollout_generation',
    type: 'gauge',
    help: 'Generation of the last rollout that is done; 0 before the first.',
    collect: (rollouts) => [{ labels: {}, value: headOf(rollouts.ledger)?.generation ?? 0 }],
  },
  {
    name: 'windrose_rollout_running',
    type: 'gauge',
    help: '1 while a revision is being rolled out.',
    collect: (rollouts) => [{ labels: {}, value: Number(runningOf(rollouts.ledger) !== undefined) }],
  },
]
