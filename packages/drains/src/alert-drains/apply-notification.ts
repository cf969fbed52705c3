import { alertOctets, groupAlertDrains, isProtected } from '@windrose/fleet'
import type { Override } from '@windrose/overrides'
import type { TwoPhaseSet } from '@windrose/store'
import { SharedUsage } from '@windrose/system'
import { formatOverrideTarget, type OverrideTarget } from '@windrose/text'
import {
  type DrainChange,
  FIRING_MAX,
  type KnownEnds,
  type ReceivedAlert,
  SAMPLE_MAX,
  TargetDrain,
} from './target-drain.ts'

/** The alerts of one notification that its caller may send. */
export interface AdmittedAlerts {
  readonly author: string
  readonly forMs: number
  /** Whether it has all alerts of a group, as those of Alertmanager do. */
  readonly isWholeGroup: boolean
  /** The firing alerts, by the text of their target. */
  readonly firing: ReadonlyMap<string, TargetAlerts>
  /** When alerts have ended, by their keys. */
  readonly ends: ReadonlyMap<string, number>
}

/** The firing alerts of one target. */
export interface TargetAlerts {
  readonly target: OverrideTarget
  /** Whether the configuration names the target. There are few of those, unlike patterns, endpoints and hosts of templates. */
  readonly isConfigured: boolean
  readonly alerts: ReceivedAlert[]
}

/** Alerts that have changed nothing, for one reason. */
export interface RefusedAlerts {
  readonly alerts: readonly Pick<ReceivedAlert, 'name'>[]
  readonly status: number
  readonly problem: string
}

/** Turns a notification into drains and their ends: one drain for each target of its caller, which can end no other drain. */
export function applyNotification(
  set: TwoPhaseSet<Override>,
  { author, forMs, isWholeGroup, firing, ends }: AdmittedAlerts,
  timeMs: number,
  known: KnownEnds = new Map(),
): DrainChange & { readonly refused: readonly RefusedAlerts[] } {
  const usage = new SharedUsage()
  const drains = new Map<string, TargetDrain>()
  /** The targets that the caller drains, or did a moment ago. */
  const drained = new Set<string>()
  for (const versions of groupAlertDrains(set)) {
    const owner = versions[0]!
    const recent = versions.filter((drain) => isProtected(drain, set.cleared.get(drain.id), timeMs))
    for (const drain of recent) usage.add(OCTETS, drain.author, alertOctets(drain))
    if (owner.author !== author) continue
    const text = formatOverrideTarget(owner.target)
    if (recent.length > 0) drained.add(text)
    drains.set(text, new TargetDrain(owner, versions, set.cleared, timeMs, known))
  }
  for (const drain of drains.values()) drain.resolve(ends)
  const changes: DrainChange[] = []
  const refused: RefusedAlerts[] = []
  const isBelow = (share: number): boolean =>
    usage.of(OCTETS, author) < share * usage.partOf(OCTETS, author, OCTETS_MAX)
  for (const [text, { target, isConfigured, alerts }] of firing) {
    const drain = drains.get(text) ?? new TargetDrain({ author, target }, [], set.cleared, timeMs, known)
    drains.delete(text)
    const isSite = isConfigured && target.kind === 'site'
    const mayGrow = isSite || isBelow(isConfigured && !drained.has(text) ? 1 : SHARES.repeated)
    const all = isWholeGroup ? SAMPLE_MAX : FIRING_MAX
    const room = isBelow(SHARES.samples) ? all : Number(mayGrow || drain.hasShrunk)
    const { late, ignored } = drain.fire(alerts, forMs, room)
    // If the alert does fire again, Alertmanager retries it.
    if (late.length > 0) refused.push({ alerts: late, status: 503, problem: LATE })
    if (ignored.length > 0) refused.push({ alerts: ignored, status: 429, problem: room === 0 ? NO_ROOM : FULL })
    const { change } = drain
    for (const made of change.made) usage.add(OCTETS, author, alertOctets(made))
    for (const { override } of drain.isHeld ? change.cleared : []) usage.add(OCTETS, author, -alertOctets(override))
    changes.push(change)
  }
  return { ...join([...changes, ...[...drains.values()].map(({ change }) => change)]), refused }
}

/** Makes one version of those that servers have made without knowing of each other, or of the end of an alert. */
export function reconcileDrains(set: TwoPhaseSet<Override>, timeMs: number, known: KnownEnds = new Map()): DrainChange {
  return join(
    groupAlertDrains(set).flatMap((versions) =>
      versions.length > 1 || known.size > 0
        ? new TargetDrain(versions[0]!, versions, set.cleared, timeMs, known).change
        : [],
    ),
  )
}

function join(changes: readonly DrainChange[]): DrainChange {
  return { made: changes.flatMap(({ made }) => made), cleared: changes.flatMap(({ cleared }) => cleared) }
}

const LATE = 'this alert was resolved a moment ago: try again later'
const NO_ROOM = 'too many drains by alerts of this caller, about 2,000: drain a whole pool or site, or try again later'
const FULL = `${FIRING_MAX} alerts hold the drain of this target already: group them by windrose_target`
const OCTETS = 'octets'
/**
 * The size limit of the drains by alerts. Twice this, and the drains that have ended, leave a quarter of the part `overrides` to operators.
 */
const OCTETS_MAX = 1280 * 1024
/**
 * As a caller's part fills, it first gets only one alert for each notification and target, then only the first drains of
 * configured targets, and at last only sites. Renewals take no room.
 */
const SHARES = { samples: 0.5, repeated: 0.8 } as const
