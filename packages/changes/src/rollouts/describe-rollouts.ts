import type { RolloutBody, RolloutsBody } from '@windrose/api'
import { formatTime } from '@windrose/core'
import { type FoundProblem, THIS_SERVER } from '@windrose/fleet'
import type { Log } from '@windrose/system'
import {
  headIdOf,
  headRollout,
  lostRollouts,
  type Rollout,
  type RolloutLedger,
  rolloutPhase,
  runningRollout,
  wantedBy,
} from './ledger.ts'
import { teamHeadsOf } from './owners.ts'
import type { RolloutPeer } from './rollout-peers.ts'
import { formatLostRollout } from './step-rollouts.ts'

/** The body of `GET /api/v1/rollouts`. `all` are all servers, this one too. */
export function describeRollouts(
  ledger: RolloutLedger,
  all: readonly RolloutPeer[],
  unavailable: string | undefined,
  timeMs: number,
): Omit<RolloutsBody, 'notes' | 'awaitsVantages'> {
  const servers = all.map((peer) => {
    const { server, reported } = peer
    const isCurrent =
      reported?.serving === (wantedBy(ledger, server)?.content ?? null) && !mayStillServe(ledger, reported.ledger)
    const state = absenceOf(peer) ?? (isCurrent ? ('current' as const) : ('behind' as const))
    return {
      server,
      state,
      ...(state === 'behind' && reported?.problem !== undefined && { problem: reported.problem }),
    }
  })
  const head = headRollout(ledger)
  return {
    now: formatTime(timeMs),
    ...(unavailable !== undefined && { unavailable }),
    head: head?.id ?? null,
    ...(head?.heads && { heads: { platform: headIdOf(head, undefined) ?? null, teams: teamHeadsOf(head) } }),
    lost: lostRollouts(ledger).map(({ id }) => id),
    settled: runningRollout(ledger) === undefined && servers.every(({ state }) => state !== 'behind'),
    servers,
    rollouts: ledger.map((rollout) => describeRollout(ledger, rollout, all)),
  }
}

/** Whether a server has not learnt yet that the newest rollout has failed, and may be about to switch to it. */
function mayStillServe([newest]: RolloutLedger, reported: RolloutLedger): boolean {
  const hasFailed = (rollout: Rollout | undefined): boolean => (rollout?.aborted ?? rollout?.dropped) !== undefined
  return hasFailed(newest) && newest!.doneAt === undefined && !hasFailed(reported.find(({ id }) => id === newest!.id))
}

function absenceOf({ takesPart, isLost }: RolloutPeer): 'lost' | 'not_taking_part' | undefined {
  if (!takesPart) return 'not_taking_part'
  return isLost ? 'lost' : undefined
}

function describeRollout(ledger: RolloutLedger, rollout: Rollout, all: readonly RolloutPeer[]): RolloutBody {
  const { id, parent, generation, kind, content, author, reason, plan, origin, first, at, agreed } = rollout
  const { team, ownContent, previous, dismissedBy } = rollout
  const ending = endingOf(ledger, rollout)
  const endedAt = ending?.at ?? rollout.doneAt
  const states = new Map<string, RolloutBody['servers'][number]['state']>()
  const isRunning = rollout === runningRollout(ledger)
  for (const peer of isRunning || rollout === headRollout(ledger) ? all : []) {
    const present = isRunning ? 'checking' : 'agrees'
    states.set(peer.server, absenceOf(peer) ?? (peer.reported?.serving === content ? present : 'waiting'))
  }
  for (const server of agreed) states.set(server, 'agrees')
  if (rollout.aborted !== undefined && !rollout.aborted.isAsked) states.set(rollout.aborted.by, 'refused')
  return {
    ...{ id, parent, generation, kind, content, author, reason, plan, first },
    ...(origin !== undefined && { origin }),
    ...(team !== undefined && { team }),
    ...(ownContent !== undefined && { ownContent }),
    ...(previous !== undefined && { previous }),
    ...(dismissedBy !== undefined && ending !== undefined && { dismissedBy }),
    startedAt: formatTime(at),
    ...(endedAt !== undefined && { endedAt: formatTime(endedAt) }),
    phase: rolloutPhase(ledger, rollout),
    ...(ending !== undefined && { aborted: { by: ending.by, why: ending.why } }),
    servers: [...states].map(([server, state]) => ({ server, state })),
  }
}

/** Who has ended a rollout that is aborted or lost, and why. */
function endingOf(ledger: RolloutLedger, rollout: Rollout): Rollout['aborted'] {
  const phase = rolloutPhase(ledger, rollout)
  if (phase === 'aborted') return rollout.aborted ?? rollout.dropped
  if (phase !== 'lost') return undefined
  if (rollout.dropped?.lostTo !== undefined) return rollout.dropped
  const winner = (rollout.doneAt === undefined ? runningRollout(ledger) : undefined) ?? headRollout(ledger)!
  return { by: winner.first, why: formatLostRollout(winner), at: Math.max(winner.at, rollout.at) }
}

/** The problem of each rollout that was applied and is not in force. */
export function findLost(ledger: RolloutLedger): readonly FoundProblem[] {
  return lostRollouts(ledger).map((rollout) => {
    const { id, author, reason, first, team } = rollout
    const { why } = endingOf(ledger, rollout)!
    const remedy = `apply a file with both changes, or run "windrose rollback${team === undefined ? '' : ` --team ${team}`} --to ${id}"`
    const what = `rollout ${id} of ${author}${team === undefined ? '' : ` for team ${team}`}${reason === '' ? '' : ` (${reason})`} was applied at ${first}`
    return {
      level: 'error',
      subject: id,
      about: team === undefined ? THIS_SERVER : { team },
      message: `${what}, and is not in force: ${why}; ${rollout.aborted ? 'apply it again' : remedy}`,
    }
  })
}

/** Logs each rollout that is in another phase than before. */
export function logPhases(before: RolloutLedger, after: RolloutLedger, log: Log): void {
  const phases = new Map(before.map((rollout) => [rollout.id, rolloutPhase(before, rollout)]))
  for (const rollout of after.toReversed()) {
    const { id, author, reason, first } = rollout
    const phase = rolloutPhase(after, rollout)
    if (phase === phases.get(id)) continue
    const ending = endingOf(after, rollout)
    const { event, text } = EVENTS[phase]
    const fields = {
      event,
      rollout: id,
      team: rollout.team,
      author,
      reason,
      first,
      ...(ending && { by: ending.by, why: ending.why }),
    }
    const message = `rollout ${id} of ${author} ${text}`
    if (ending === undefined) log.info(fields, message)
    else log.warn(fields, `${message}: ${ending.by}: ${ending.why}`)
  }
}

const EVENTS = {
  first: { event: 'rollout_started', text: 'has started' },
  rest: { event: 'rollout_passed', text: 'has passed on its first server' },
  done: { event: 'rollout_done', text: 'is done' },
  aborted: { event: 'rollout_aborted', text: 'is aborted' },
  lost: { event: 'rollout_lost', text: 'has lost' },
} as const
