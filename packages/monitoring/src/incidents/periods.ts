/*
 * The times of one service in an incident, by the present results of its checks. All are in epoch milliseconds.
 */

/** A time that is known within bounds. A bound is null if this server was not watching. */
export interface Bounds {
  readonly earliest: number | null
  readonly latest: number | null
}

/** The time for which something has failed in an incident. */
export interface IncidentPeriod {
  /** The time of the verdict. */
  readonly seenAt: number
  readonly began: Bounds
  /** Absent while it lasts. */
  readonly ended?: Bounds
  /** Present if its server was stopped meanwhile: it surely lasted until this time. */
  readonly lastedUntil?: number
}

/** The reason for the failure of a pool. */
export interface Cause {
  readonly reason: string
  /** Whether the reason only names another place, whose own reason has not arrived yet. A stored record may lack it. */
  readonly awaitsReason?: boolean | undefined
}

/** One failure of a pool. */
export interface PoolOutage extends IncidentPeriod, Cause {
  /** Whether the pool has always had endpoints up, but too few. */
  readonly isPartial: boolean
  /** Whether it has no endpoint up now. */
  readonly isDown: boolean
  /** Whether it has enough endpoints up now, but is avoided as unreliable. */
  readonly isUnreliable?: boolean
  /** The `reach` of the pool, and when it last fell. `leftAt` is absent while all its usual clients get the site. */
  readonly reach: number
  readonly leftAt?: number | undefined
  /** Present while some clients get the pool although it is down: since when. */
  readonly keptAt?: number | undefined
  /** Present if some endpoints of such a pool are up again: when the last answer with dead ones expires. */
  readonly keptUntil?: number | undefined
  /** The times in which no cache had the pool before it returned to the answers, oldest first. */
  readonly gaps?: readonly { readonly from: number; readonly to: number }[]
  /** Whether no client would get the pool even if it were up, as with a standby. */
  readonly isIdle?: boolean | undefined
  /** That of the pool when it left the answers. */
  readonly ttlMs: number
}

/** The clients that have no healthy address at any site. */
export interface UnservedPeriodClients {
  /** As in the problem: `web over IPv6 in country:DE`. */
  readonly clients: string
  /** One key for each fence and family. They stay the same when `clients` grows or shrinks. */
  readonly groups: readonly string[]
  /** Whether they lost their last address at this site, and not by an override. Only then does this incident page for them. */
  readonly isCause: boolean
  /** Present if another site has ended their period: when the last answer with this site expires. */
  readonly cachedUntil?: number
}

/** The periods in which one service has failed in an incident. */
export interface Periods {
  /** Oldest first. A stored record may have neither list: its periods are then unknown. */
  readonly outages?: readonly PoolOutage[]
  readonly unserved?: readonly (IncidentPeriod & UnservedPeriodClients)[]
  readonly periodsLeftOut?: number
}

/** The failure of a pool at one moment, with its cause. */
export interface PoolHarm {
  /** By the present results. Undefined if the pool works, and is avoided only because it flaps. */
  readonly failure: 'partial' | 'down' | undefined
  /** Whether its `failure` is only that it is avoided as unreliable. */
  readonly isUnreliable?: boolean
  readonly began: Bounds
  readonly cause: Cause
  /** The share of the kinds of client that can still get the site. */
  readonly reach: number
  /** The same if its endpoints were up. It is less than 1 if some clients prefer another site, or may not use this one. */
  readonly usualReach: number
  /** Whether some of its endpoints are down or unreliable. Otherwise they were removed, and `usualReach` cannot tell who got them. */
  readonly hasDead: boolean
  readonly unserved: readonly (UnservedPeriodClients & { readonly began: Bounds })[]
  /** Whether an operator keeps all clients off the pool, or has announced the outage. That starts no incident or outage, and ends none. */
  readonly isKeptOut: boolean
  /** For how long caches may still have the site, in milliseconds. It is 0 only if none had it when it failed. */
  readonly ttlMs: number
}

/** The state of one service at one moment, as `followPeriods` reads it. */
export interface PeriodInputs {
  readonly at: number
  /** Undefined if the pool is not avoided. */
  readonly pool: PoolHarm | undefined
  /** Whether no endpoint of the pool is seen up, or down. */
  readonly isUnknown: boolean
  readonly recoveryOf: (part: 'pool' | 'service') => Bounds
}

/** Begins and ends the periods of one service. */
export function followPeriods(known: Periods, inputs: PeriodInputs): Required<Periods> {
  const outages = followOutages(known.outages ?? [], inputs)
  const unserved = followUnserved(known.unserved ?? [], inputs)
  const kept = { outages: dropShortest(outages), unserved: dropShortest(unserved) }
  const dropped = outages.length - kept.outages.length + unserved.length - kept.unserved.length
  return { ...kept, periodsLeftOut: (known.periodsLeftOut ?? 0) + dropped }
}

/** Cuts the periods at a time by which all had ended, although this server has not seen that. */
export function endUnseen({ outages = [], unserved = [] }: Periods, latest: number): Periods {
  const cut = <Period extends IncidentPeriod>(periods: readonly Period[]): readonly Period[] =>
    periods
      .filter(({ seenAt }) => seenAt < latest)
      .map((period) => ((period.ended?.latest ?? latest) < latest ? period : end(period, { earliest: null, latest })))
  return { outages: cut(outages), unserved: cut(unserved) }
}

/** Notes that the ongoing periods have lasted until a time. A score shows the repair of an unreliable pool only minutes later. */
export function markLasted({ outages, unserved }: Periods, lastedUntil: number): Periods {
  const mark = <Period extends IncidentPeriod & Pick<PoolOutage, 'isUnreliable'>>(period: Period): Period =>
    isOngoing(period) && !period.isUnreliable && lastedUntil > (period.lastedUntil ?? period.seenAt)
      ? { ...period, lastedUntil }
      : period
  return { ...(outages && { outages: outages.map(mark) }), ...(unserved && { unserved: unserved.map(mark) }) }
}

/** Whether some client may have had the pool of an outage when it failed. */
export function wasCached({ isIdle, ttlMs }: PoolOutage): boolean {
  return !isIdle && ttlMs > 0
}

/** Whether a period has not ended yet. */
export function isOngoing({ ended }: IncidentPeriod): boolean {
  return ended === undefined
}

function followOutages(
  known: readonly PoolOutage[],
  { at, pool, isUnknown, recoveryOf }: PeriodInputs,
): readonly PoolOutage[] {
  const open = known.find(isOngoing)
  const earlier = known.filter((outage) => outage !== open)
  if (pool?.failure === undefined) {
    if (open === undefined || isUnknown) return known
    // A score shows a repair only minutes later.
    return [...earlier, end(open, open.isUnreliable ? { earliest: null, latest: at } : recoveryOf('pool'))]
  }
  if (open === undefined && pool.isKeptOut) return known
  const { isUnreliable: _, ...outage } = open ?? beginOutage(pool, at)
  const isDown = pool.isKeptOut ? outage.isDown : pool.failure === 'down'
  // The share of failed probes becomes more exact with time.
  const cause = (open?.awaitsReason || (open?.isPartial && pool.isUnreliable)) && pool.cause
  const state = { isDown, isPartial: outage.isPartial && !isDown, ...(pool.isUnreliable && { isUnreliable: true }) }
  return [...earlier, { ...followAnswers(outage, pool, at), ...cause, ...state }]
}

/** A pool that is down returns to the answers when clients have no better one. One with endpoints up returns with these, and harms nobody. */
function followAnswers(outage: PoolOutage, pool: PoolHarm, at: number): PoolOutage {
  const { reach, ttlMs, failure } = pool
  const isKept = reach > 0 && failure === 'down'
  const keptAt = reach === 0 ? undefined : (outage.keptAt ?? (isKept ? at : undefined))
  const keptUntil = isKept ? undefined : (outage.keptUntil ?? (keptAt === undefined ? undefined : at + ttlMs))
  const from =
    outage.keptUntil ??
    (wasCached(outage) ? (outage.leftAt ?? at) + outage.ttlMs : (outage.began.earliest ?? outage.began.latest! - 1))
  const isBack = isKept && (outage.reach === 0 || outage.keptUntil !== undefined) && from < at
  const gaps = isBack && { gaps: [...(outage.gaps ?? []), { from, to: at }].slice(-PERIODS_MAX) }
  const isSame = keptAt === outage.keptAt && keptUntil === outage.keptUntil
  const known = isSame ? outage : { ...outage, keptAt, keptUntil, ...gaps }
  if (reach < outage.reach) return { ...known, reach, leftAt: at, ttlMs }
  if (reach === outage.reach || !isKept) return known
  return { ...known, reach, isIdle: undefined, ...(reach >= pool.usualReach && { leftAt: undefined }) }
}

function beginOutage({ began, cause, usualReach, hasDead, ttlMs }: PoolHarm, seenAt: number): PoolOutage {
  const idle = usualReach === 0 && hasDead && { isIdle: true }
  // Clients that never got the site have not left it. A standby that nobody gets is out of the answers from the start.
  return { seenAt, began, ...cause, isPartial: true, isDown: false, reach: usualReach || 1, ttlMs, ...idle }
}

type Unserved = NonNullable<Periods['unserved']>

function followUnserved(known: Unserved, { at, pool, recoveryOf }: PeriodInputs): Unserved {
  const present = pool?.unserved ?? []
  const fresh = present.filter(
    ({ clients }) => !known.some((period) => isOngoing(period) && period.clients === clients),
  )
  const lasting = new Set(present.flatMap(({ groups }) => groups))
  const kept = known.flatMap((period) => {
    if (!isOngoing(period) || present.some(({ clients }) => clients === period.clients)) return period
    // The families and fences of a site that dies get their verdicts one after the other: that is one event.
    const isPart = fresh.some(
      ({ groups, began }) =>
        period.groups.every((key) => groups.includes(key)) && (began.earliest ?? at) <= period.began.latest!,
    )
    if (isPart) return []
    if (period.groups.every((key) => lasting.has(key))) return period
    const cached = pool?.failure === 'down' && pool.ttlMs > 0 && { cachedUntil: at + pool.ttlMs }
    return end({ ...period, ...cached }, recoveryOf('service'))
  })
  return [...kept, ...fresh.map((period) => ({ ...period, seenAt: at }))]
}

function end<Period extends IncidentPeriod>(period: Period, { earliest, latest }: Bounds): Period {
  const from = period.began.latest!
  return { ...period, ended: { earliest: Math.max(from, earliest ?? from), latest: Math.max(from, latest!) } }
}

/** Drops the shortest ended periods beyond `PERIODS_MAX`. A pool may flap for weeks in one incident. */
function dropShortest<Period extends IncidentPeriod>(periods: readonly Period[]): readonly Period[] {
  if (periods.length <= PERIODS_MAX) return periods
  const lengthOf = ({ seenAt, ended }: IncidentPeriod): number => ended!.latest! - seenAt
  const over = periods.filter((period) => !isOngoing(period)).sort((a, b) => lengthOf(b) - lengthOf(a))
  const dropped = new Set(over.slice(PERIODS_MAX))
  return periods.filter((period) => !dropped.has(period))
}

/** The most periods of one kind that a service keeps in an incident. */
export const PERIODS_MAX = 20
