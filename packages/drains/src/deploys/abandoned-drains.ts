import type { Metric, Server } from '@windrose/core'
import type { FoundNote } from '@windrose/fleet'
import type { Override } from '@windrose/overrides'
import { teamOfAuthor } from '@windrose/system'
import { formatOverrideTarget, isGlob } from '@windrose/text'
import type { Renewals } from './renewals.ts'

/** Reports the drains that deploys have left in force, as the note and ticket `deploy_abandoned` (T11). */
export function reportAbandoned({ fleet, metrics }: Server, renewals: Renewals): void {
  function noteOf(drain: Override): readonly FoundNote[] {
    const { id, target, author, reason, createdAt, deploy } = drain
    if (deploy === undefined || renewals.silentMs(drain) !== undefined) return []
    const isAbandoned = renewals.isAbandoned(drain)
    if (!isAbandoned && fleet.clock.timeMs() - createdAt < UNRENEWED_MS) return []
    const what = isAbandoned
      ? 'has stopped, and its drain is still in force. Deploy again, or run'
      : 'began over two hours ago, and its drain is still in force. If it is over, run'
    const message = `the deploy of ${formatOverrideTarget(target)} (${author}: ${reason}) ${what}: windrose deploy end ${id}`
    return [{ subject: id, about: aboutOf(drain), message }]
  }
  const list = (): readonly FoundNote[] => fleet.overrides.inForce.flatMap(noteOf)
  fleet.problems.watch('deploy_abandoned', list)
  metrics.add(DEPLOY_METRICS, list)
}

function aboutOf({ target, author }: Override): FoundNote['about'] {
  if ('service' in target && !isGlob(target.service)) return { services: [target.service] }
  const team = target.kind === 'team' ? target.team : teamOfAuthor(author)
  if (team !== undefined) return { team }
  return 'site' in target ? { site: target.site } : {}
}

/** The age at which a drain counts as abandoned if nobody renews it by design, such as that of `deploy begin`. */
const UNRENEWED_MS = 2 * 3_600_000

const DEPLOY_METRICS: readonly Metric<() => readonly FoundNote[]>[] = [
  {
    name: 'windrose_deploys_abandoned',
    type: 'gauge',
    help: 'Number of drains in force whose deploy has stopped, or has not been heard of for two hours.',
    collect: (list) => [{ labels: {}, value: list().length }],
  },
]
