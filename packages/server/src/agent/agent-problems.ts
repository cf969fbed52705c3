import type { ProblemKind } from '@windrose/api'
import { behindProblem, blindProblem, type FoundProblem } from '@windrose/fleet'
import type { Store } from '@windrose/store'
import { SILENCE_MS } from '@windrose/system'

type Lateness = Parameters<typeof behindProblem>[2]

interface AgentSituation extends Lateness {
  readonly stores: readonly Pick<Store, 'label' | 'link'>[]
  readonly isCut: boolean
  /** Whether a server has published checks. */
  readonly hasChecks: boolean
  readonly blind: Parameters<typeof blindProblem>[2]
  readonly namespace: string
  /** Milliseconds of LivedClock. */
  readonly now: number
}

/** Finds the problems of an agent, for its log. */
export function findAgentProblems(situation: AgentSituation): ReadonlyMap<ProblemKind, readonly FoundProblem[]> {
  const { stores, isCut, hasChecks, namespace, now } = situation
  // Connections take a moment to open.
  const lost = now < SILENCE_MS ? [] : stores.filter(({ link }) => !link.up)
  const left = `${stores.length - lost.length} of ${stores.length} stores left`
  const idle = `nothing to probe: no server of namespace ${namespace} has published checks; compare --namespace with health.namespace of the servers`
  return new Map<ProblemKind, readonly FoundProblem[]>([
    ['cut_off', isCut ? [warn('', 'cut off: the connectivity test fails; not voting')] : []],
    ['checks_not_running', blindProblem('this agent', '', situation.blind)],
    ['prober_behind', behindProblem('this agent', '', situation)],
    ['stores_lost', lost.map(({ label, link }) => warn(label, `store ${label} lost, ${left}: ${link.reason}`))],
    [
      'store_refuses',
      stores.flatMap(({ label, link }) =>
        link.up && link.reason !== '' ? [warn(label, `store ${label}: ${link.reason}`)] : [],
      ),
    ],
    ['nothing_to_probe', !hasChecks && now >= WAIT_MS ? [warn('', idle)] : []],
  ])
}

function warn(subject: string, message: string): FoundProblem {
  return { level: 'warn', subject, about: { machine: subject }, message }
}

/** An agent reads each server only every few beats. */
const WAIT_MS = 15_000
