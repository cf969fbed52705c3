import type { Incident } from '../incidents/incident.ts'

/** A period in which requests of a service failed at one site. Times are in epoch milliseconds. */
export interface LossPeriod {
  /** Null for answers without an address. */
  readonly site: string | null
  readonly incident: string | null
  readonly from: number
  readonly to: number
  /** With 0, the loss only records that this server has measured the service during the incident. */
  readonly lostMs: number
  /** The time on the last resort. It is kept here so that an incident can report it. */
  readonly lastResortMs?: number
}

/** The time in which an incident has hurt one service. */
export interface IncidentSpan {
  readonly incident: string
  readonly site: string
  readonly from: number
  readonly to: number
  /** When it began by this server's record. `from` is earlier. */
  readonly beganAt: number
  /** Whether the failures may have begun long before that, as those of an unreliable pool do. */
  readonly mayBeLate: boolean
}

/**
 * The time that an incident may take to open after its first failure. Until then its minutes must not be joined with the noise before them.
 */
const UNDECIDED_MS = 180_000
/** Failures with shorter pauses are one period, as in a crash loop. */
const PAUSE_MS = 300_000
/** The time after which a loss without an incident no longer changes. */
export const SETTLED_MS: number = UNDECIDED_MS + PAUSE_MS
/** New losses are at most so long. */
const PIECE_MS = 60_000
/** Other vantages may have seen the first failure this much earlier. */
const EARLIER_MS = 10_000
/** The first failure of an unreliable pool is looked for this long before its incident. */
const FIRST_FAILURE_MS = 1_800_000
const COSTLIEST = 5
const INCIDENTS_MAX = 50

/** Lists the time ranges of the incidents to which failed requests may still be attributed, by service, in the order of the incidents. */
export function listSpans(incidents: readonly Incident[], now: number): ReadonlyMap<string, readonly IncidentSpan[]> {
  const spans = incidents
    .filter(({ upAt = now, cachesExpireAt }) => Math.max(upAt, cachesExpireAt) > now - SETTLED_MS)
    .flatMap(({ id: incident, site, services, firstFailureAt, upAt = Infinity, cachesExpireAt }) =>
      services.map(({ service, outages = [] }) => {
        const beganAt = outages[0]?.began.earliest ?? outages[0]?.began.latest ?? firstFailureAt
        const to = Math.max(outages.at(-1)?.ended?.latest ?? upAt, cachesExpireAt)
        const mayBeLate = outages[0]?.began.earliest === null
        return { service, incident, site, from: beganAt - EARLIER_MS, to, beganAt, mayBeLate }
      }),
    )
  return Map.groupBy(spans, ({ service }) => service)
}

/** Moves the start of a span back to the first of the failures that have led up to it without a long pause. */
export function reachBack(span: IncidentSpan, losses: readonly LossPeriod[]): IncidentSpan {
  if (!span.mayBeLate) return span
  const earlier = losses.filter(
    ({ site, incident, from, lostMs }) =>
      site === span.site &&
      (incident ?? span.incident) === span.incident &&
      lostMs > 0 &&
      from >= span.from - FIRST_FAILURE_MS,
  )
  let { from } = span
  for (const loss of earlier.sort((a, b) => b.to - a.to))
    if (loss.to >= from - PAUSE_MS) from = Math.min(from, loss.from)
  return { ...span, from }
}

/** Gives the losses of a service to its incidents, joins those that belong together, and drops those that no report would show. */
export function settleLosses(losses: readonly LossPeriod[], spans: readonly IncidentSpan[], now: number): LossPeriod[] {
  const assigned = losses.map((loss) => assign(loss, spans))
  let periods = 0
  let incidents = 0
  return joinLosses(assigned, now)
    .sort((a, b) => b.lostMs - a.lostMs)
    .filter(
      ({ incident, to }) =>
        (incident === null ? ++periods <= COSTLIEST : ++incidents <= INCIDENTS_MAX) || Math.abs(now - to) < SETTLED_MS,
    )
}

/** Joins and drops losses that no longer change, as `settleLosses` does. */
export function thinLosses(losses: readonly LossPeriod[]): LossPeriod[] {
  return settleLosses(losses, [], Infinity)
}

/** The incidents and other periods that have lost most, the worst first. */
export function costliestOf(losses: readonly LossPeriod[]): readonly LossPeriod[] {
  return thinLosses(losses).filter(({ lostMs }, i) => i < COSTLIEST && lostMs > 0)
}

function assign(loss: LossPeriod, spans: readonly IncidentSpan[]): LossPeriod {
  if (loss.incident !== null) return loss
  const fitting = spans.filter(
    ({ site, from, to }) =>
      (loss.site ?? site) === site && loss.to >= from && loss.from <= to && loss.from >= from - PIECE_MS,
  )
  // A relapse must not take the last losses of the incident before it.
  const span = fitting.find(({ beganAt }) => beganAt < loss.to) ?? fitting.at(-1)
  return span === undefined ? loss : { ...loss, site: span.site, incident: span.incident }
}

function joinLosses(losses: LossPeriod[], now: number): LossPeriod[] {
  const joined: LossPeriod[] = []
  const latest = new Map<string | null, number>()
  for (const loss of losses.sort((a, b) => a.from - b.from)) {
    const key = loss.incident ?? loss.site
    const i = latest.get(key)
    if (i !== undefined && continues(joined[i]!, loss, now)) joined[i] = join(joined[i]!, loss)
    else latest.set(key, joined.push(loss) - 1)
  }
  return joined
}

function continues(earlier: LossPeriod, later: LossPeriod, now: number): boolean {
  if (later.incident !== null || later.to - earlier.from <= PIECE_MS) return true
  return later.from - earlier.to <= PAUSE_MS && Math.abs(now - later.to) >= UNDECIDED_MS
}

function join(earlier: LossPeriod, later: LossPeriod): LossPeriod {
  const lastResortMs = (earlier.lastResortMs ?? 0) + (later.lastResortMs ?? 0)
  const hasEarlier = earlier.lostMs > 0
  const hasLater = later.lostMs > 0
  // The times are those in which requests have failed, if any have.
  const from = hasLater && !hasEarlier ? later.from : earlier.from
  const to = hasEarlier === hasLater ? Math.max(earlier.to, later.to) : (hasEarlier ? earlier : later).to
  const { site, incident } = earlier
  return { site, incident, from, to, lostMs: earlier.lostMs + later.lostMs, ...(lastResortMs > 0 && { lastResortMs }) }
}
