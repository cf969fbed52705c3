import type { Output } from '@windrose/api'
import type { RevisionFiles } from '@windrose/config'
import type { Call, Host, Server } from '@windrose/core'
import { ApiError } from '@windrose/core'
import { formatSpan, printableText } from '@windrose/text'
import { headRollout, type Rollout, rolloutPhase, runningRollout } from '../ledger.ts'
import { ownerFacts, ownRollouts, type RolloutOwner, teamHeadsOf } from '../owners.ts'
import { compressRevision, PACKED_OCTETS_MAX, type PackedRevision, revisionHash } from '../revision-cache.ts'
import type { RolloutDriver } from '../rollout-driver.ts'
import { ROLLOUT_DEADLINE_MS } from '../step-rollouts.ts'
import { WAITING_MAX } from '../turns.ts'
import { orThrowRefusal, refuseBeside, refuseIfChanged } from './refusals.ts'

/** The response to a request that begins a rollout. */
export type BegunRolloutBody = Output<'POST /api/v1/rollouts'>

/** What an owner asks for. */
export interface RolloutRequest {
  readonly team?: RolloutOwner
  /** The owner's head that the caller has seen. Undefined: any. */
  readonly parent: string | null | undefined
  readonly about: Pick<Rollout, 'kind' | 'author' | 'reason' | 'plan' | 'origin' | 'allowUnserved'>
  /**
   * Puts the owner's files into the revision in force, and tries the result. It is called again if another owner comes between.
   * Undefined if nothing would change. Throws an ApiError. `signal` is aborted when the result is no longer needed.
   */
  readonly prepare: (inForce: RevisionFiles | undefined, signal: AbortSignal) => Promise<PreparedChange | undefined>
}

/** The revision that a request has led to, with its warnings. */
export interface PreparedChange extends Pick<BegunRolloutBody, 'warnings' | 'chains'> {
  /** Undefined for each server's own files. */
  readonly revision: RevisionFiles | undefined
  readonly rereads?: boolean
}

/**
 * Begins the rollout of a change. Without teams, one that meets another is refused. With teams it waits for its turn, tries again if
 * it loses, and so resolves only when its rollout has ended. Throws an ApiError.
 */
export async function rollOut(
  server: Server,
  rollouts: RolloutDriver,
  change: RolloutRequest,
  { signal, request }: Call,
): Promise<BegunRolloutBody> {
  refuseUnlessReady(rollouts)
  const hasTeams = server.served.current.compiled.configuration.teams !== undefined
  if (hasTeams || Object.keys(teamHeadsOf(headRollout(rollouts.ledger))).length > 0) {
    // A connection that is silent for two minutes would be closed. Requests that tests inject have none.
    request.socket.setTimeout?.(TURN_MAX_MS + 2 * ROLLOUT_DEADLINE_MS)
    return inTurn(server, rollouts, change, signal)
  }
  const refuseUnlessFree = (): boolean => {
    const running = runningRollout(rollouts.ledger)
    orThrowRefusal(running === undefined ? refuseIfChanged(rollouts.ledger, change) : refuseBeside(running))
    return true
  }
  refuseUnlessFree()
  const begun = (await attempt(server, rollouts, change, signal, refuseUnlessFree))!
  return { ...rolloutBody(rollouts, begun.id), ...begun.found }
}

async function inTurn(
  server: Server,
  rollouts: RolloutDriver,
  change: RolloutRequest,
  signal: AbortSignal,
): Promise<BegunRolloutBody> {
  const { host, fleet, lifecycle } = server
  const endsAt = fleet.clock.now() + TURN_MAX_MS
  const waiter = rollouts.turns.join(change.team, fleet.clock.now())
  if (waiter === undefined)
    throw new ApiError(503, `${WAITING_MAX} changes of this owner wait already: try again later`)
  let last: Attempt | undefined
  const lastRollout = (): Rollout | undefined => rollouts.ledger.find(({ id }) => id === last?.id)
  try {
    for (; ; await host.clock.sleep(POLL_MS)) {
      const rollout = lastRollout()
      const phase = rollout && rolloutPhase(rollouts.ledger, rollout)
      const isOpen = (phase === 'first' || phase === 'rest') && !signal.aborted && !lifecycle.stopping.aborted
      if (isOpen) continue
      // One that had lost may be finished by the others after all.
      if (rollout !== undefined && (phase !== 'lost' || rollout.doneAt !== undefined))
        return { ...rolloutBody(rollouts, rollout.id), ...last!.found }
      signal.throwIfAborted()
      refuseUnlessReady(rollouts)
      if (fleet.clock.now() > endsAt)
        throw new ApiError(503, `nothing has changed: other rollouts held the fleet for ${formatSpan(TURN_MAX_MS)}`)
      if (!rollouts.isDue(waiter)) continue
      await rollouts.untilBack()
      orThrowRefusal(refuseIfChanged(rollouts.ledger, change))
      const head = headRollout(rollouts.ledger)?.id
      const hasTurn = (): boolean => headRollout(rollouts.ledger)?.id === head && rollouts.isDue(waiter)
      last = (await attemptInTurn(server, rollouts, change, signal, hasTurn)) ?? last
    }
  } finally {
    rollouts.turns.leave(waiter, last?.hasBegun === true, fleet.clock.now())
  }
}

const POLL_MS = 50
const TURN_MAX_MS = 600_000

interface Attempt {
  /** Of the new rollout, or of the owner's head if nothing would change. */
  readonly id: string
  readonly hasBegun: boolean
  readonly found: Pick<BegunRolloutBody, 'warnings' | 'chains'>
}

/**
 * Gives up as soon as another owner goes first (T8). A server compiles one revision at a time, so that owner would wait for a result
 * that is dropped anyway.
 */
async function attemptInTurn(
  server: Server,
  rollouts: RolloutDriver,
  change: RolloutRequest,
  signal: AbortSignal,
  hasTurn: () => boolean,
): Promise<Attempt | undefined> {
  const overtaken = new AbortController()
  const prepare: RolloutRequest['prepare'] = (...inputs) => {
    const stopWatching = server.host.clock.every(POLL_MS, () => hasTurn() || overtaken.abort())
    return change.prepare(...inputs).finally(stopWatching)
  }
  try {
    return await attempt(server, rollouts, { ...change, prepare }, AbortSignal.any([signal, overtaken.signal]), hasTurn)
  } catch (error) {
    if (overtaken.signal.aborted) return undefined
    throw error
  }
}

/** Prepares a change, and begins its rollout. Undefined if the fleet is no longer free when the change is prepared. */
async function attempt(
  { host }: Server,
  rollouts: RolloutDriver,
  { team, about, prepare }: RolloutRequest,
  signal: AbortSignal,
  isStillFree: () => boolean,
): Promise<Attempt | undefined> {
  const prepared = await prepare(await rollouts.obtainInForce(), signal)
  if (prepared === undefined)
    return isStillFree() ? { id: ownRollouts(rollouts.ledger, team).head!.id, hasBegun: false, found: {} } : undefined
  const { revision, rereads, ...found } = prepared
  const packed = revision && (await compressWithinLimit(host, revision))
  // Compiling takes a while: the caller may have left, and another rollout may have begun.
  signal.throwIfAborted()
  refuseUnlessReady(rollouts)
  if (!isStillFree()) return undefined
  const facts = ownerFacts(rollouts.ledger, team, Object.keys(revision?.teams ?? {}))
  const own = facts.heads && revision && (team === undefined ? revision.files : revision.teams![team]!.files)
  const asked = {
    ...about,
    ...facts,
    ...(own && { ownContent: revisionHash({ files: own }) }),
    ...(rereads && { rereads }),
    plan: printablePlan(about.plan).slice(0, PLAN_MAX),
    content: packed?.hash ?? null,
  }
  return { id: await rollouts.begin(asked, packed), hasBegun: true, found }
}

/** The most characters of a plan that a ledger takes. */
const PLAN_MAX = 4000

/** Compresses a revision. Throws an ApiError if the result is too large. */
export async function compressWithinLimit({ compression }: Host, revision: RevisionFiles): Promise<PackedRevision> {
  const packed = await compressRevision(compression, revision)
  if (packed.gzipped.length <= PACKED_OCTETS_MAX) return packed
  const sizes = `${packed.gzipped.length} bytes when compressed, the limit is ${PACKED_OCTETS_MAX}`
  throw new ApiError(413, `the revision has ${sizes}: transfer some of its zones from a primary`)
}

/** A rollout as the API shows it. */
export function rolloutBody(rollouts: RolloutDriver, id: string): BegunRolloutBody {
  return rollouts.list().rollouts.find((rollout) => rollout.id === id)!
}

/** Throws an ApiError unless this server can begin a rollout. */
export function refuseUnlessReady({ unavailable, isInformed }: RolloutDriver): void {
  if (unavailable !== undefined) throw new ApiError(409, unavailable)
  // The command recognises this text, and sends its request again.
  if (!isInformed) throw new ApiError(503, 'this server is starting or stopping: try again in a moment')
}

/** The revision of a rollout that has one. Throws an ApiError if no server offers it. */
export async function obtainRevisionOf(
  rollouts: RolloutDriver,
  { id, content, agreed }: Rollout,
): Promise<RevisionFiles> {
  const packed = await rollouts.obtain(content!)
  if (packed !== undefined) return packed.revision
  const others = `ask another that has served it, such as ${agreed.slice(0, 3).join(' or ')}`
  throw new ApiError(
    404,
    `this server does not have the revision of rollout ${id}: ${others}, or apply its files again`,
  )
}

/** Keeps lines and their indentation, but nothing that a terminal would obey. */
function printablePlan(plan: string): string {
  const formatLine = (line: string): string => `${/^ */.exec(line)![0]}${printableText(line, line.length)}`
  return plan.split(/\r?\n/).map(formatLine).join('\n')
}
