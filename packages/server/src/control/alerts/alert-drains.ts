import { alertOctets, groupAlertDrains, isProtected } from '@windrose/fleet'
import { type GrowingSet, type Override, type OverrideTarget, printOverrideTarget } from '@windrose/health'
import { Usage } from '@windrose/system'
import { type Alert, type DrainChange, FIRING_MAX, SAMPLE_MAX, TargetDrain } from './target-drain.ts'

/** The alerts of one notification that its caller may send. */
export interface AdmittedAlerts {
  readonly author: string
  readonly forMs: number
  /** Whether it has all alerts of a group, as those of Alertmanager do. */
  readonly isWholeGroup: boolean
  /** By the printed target. */
  readonly firing: ReadonlyMap<string, TargetAlerts>
  /** When alerts have ended, by their keys. */
  readonly ends: ReadonlyMap<string, number>
}

export interface TargetAlerts {
  readonly target: OverrideTarget
  /** Whether the configuration names the target. There are few of those, unlike patterns, endpoints and hosts of templates. */
  readonly isConfigured: boolean
  readonly alerts: Alert[]
}

/** Alerts that have changed nothing, for one reason. */
export interface RefusedAlerts {
  readonly alerts: readonly Pick<Alert, 'name'>[]
  readonly status: number
  readonly problem: string
}

/** Turns a notification into drains and their ends: one drain for each target of its caller, which can end no other drain. */
export function applyNotification(
  set: GrowingSet<Override>,
  { author, forMs, isWholeGroup, firing, ends }: AdmittedAlerts,
  timeMs: number,
): DrainChange & { readonly refused: readonly RefusedAlerts[] } {
  const usage = new Usage()
  const drains = new Map<string, TargetDrain>()
  for (const versions of groupAlertDrains(set)) {
    const owner = versions[0]!
    for (const drain of versions) {
      if (isProtected(drain, set.cleared.get(drain.id), timeMs)) usage.add(OCTETS, drain.author, alertOctets(drain))
    }
    if (owner.author !== author) continue
    drains.set(printOverrideTarget(owner.target), new TargetDrain(owner, versions, set.cleared, timeMs))
  }
  for (const drain of drains.values()) drain.resolve(ends)
  const changes: DrainChange[] = []
  const refused: RefusedAlerts[] = []
  for (const [text, { target, isConfigured, alerts }] of firing) {
    const overuse = isConfigured ? undefined : usage.findOveruse(OCTETS, author, 1, OCTETS_MAX)
    if (overuse !== undefined) {
      refused.push({ alerts, status: 429, problem: `${overuse}: drain the whole pool or site, or try again later` })
      continue
    }
    const drain = drains.get(text) ?? new TargetDrain({ author, target }, [], set.cleared, timeMs)
    drains.delete(text)
    // Further alerts of drained targets leave half of the room to the drains of other targets.
    const isTight = usage.findOveruse(OCTETS, author, usage.of(OCTETS, author), OCTETS_MAX) !== undefined
    const room = isTight ? Number(!drain.isHeld) : isWholeGroup ? SAMPLE_MAX : FIRING_MAX
    const late = drain.fire(alerts, forMs, room)
    // If the alert does fire again, Alertmanager retries it.
    if (late.length > 0) refused.push({ alerts: late, status: 503, problem: LATE })
    const { change } = drain
    for (const made of change.made) usage.add(OCTETS, author, alertOctets(made))
    changes.push(change)
  }
  return { ...join([...changes, ...[...drains.values()].map(({ change }) => change)]), refused }
}

/** Makes one version of those that servers have made without knowing of each other. */
export function reconcileDrains(set: GrowingSet<Override>, timeMs: number): DrainChange {
  return join(
    groupAlertDrains(set).flatMap((versions) =>
      versions.length > 1 ? new TargetDrain(versions[0]!, versions, set.cleared, timeMs).change : [],
    ),
  )
}

function join(changes: readonly DrainChange[]): DrainChange {
  return { made: changes.flatMap(({ made }) => made), cleared: changes.flatMap(({ cleared }) => cleared) }
}

const LATE = 'this alert was resolved a moment ago: try again later'
const OCTETS = 'octets in drains by alerts'
/** About 2,000 drains. Twice this, and the drains that have ended, leave a third of the part `overrides` to operators. */
const OCTETS_MAX = 1024 * 1024
