import { addMs, elapsedMs, type LivedTime, LONG_AGO, laterOf, NO_END } from '@windrose/system'
import { isUpState, TargetState } from './target-state.ts'

/** The history of one endpoint as seen from one vantage. It survives changed checks, reloads and restarts. */
export interface EndpointMemory {
  /** The last known verdict: up, down, or none before the first. */
  readonly verdict: TargetState
  readonly turnedAt: LivedTime
  /** Number of changes from up to down, each within WINDOW_MS of the one before. */
  readonly falls: number
  readonly fellAt: LivedTime
  /** The endpoint counts as flapping until then, whatever the checks report. */
  readonly flapsUntil: LivedTime
  /** When the verdict becomes stale, because nobody votes on the endpoint. NO_END while somebody votes. */
  readonly staleAt: LivedTime
  /** The verdict is from before the start of this process, and nobody has voted since. */
  readonly isRecalled: boolean
  /** Whether a probe has failed while the verdict was recalled. This outlasts the probe's result, which a changed check discards. */
  readonly isContradicted?: true
  /** Qualifies the verdict "down". `now`: the endpoint is alive, but passive. `before`: it was passive when it died. */
  readonly passive?: 'now' | 'before' | undefined
  /** When it turned from up to passive, as long as it stays so. This is not saved. */
  readonly steppedDownAt?: LivedTime | undefined
}

/** The memory of an endpoint that has never had a verdict. */
export const NO_MEMORY: EndpointMemory = {
  verdict: TargetState.none,
  turnedAt: LONG_AGO,
  falls: 0,
  fellAt: LONG_AGO,
  flapsUntil: LONG_AGO,
  staleAt: NO_END,
  isRecalled: false,
}

/**
 * Adds the present state of an endpoint. Returns the same object if nothing changed. An endpoint is flapping from its second fall
 * within 20 minutes: for 15 s, then 30 s, and so on up to 10 minutes. To become passive is no fall.
 *
 * Without a vote, `staleAt` is asked once when the verdict becomes stale. Must not be called while this server is cut off.
 */
export function updateMemory(
  memory: EndpointMemory,
  state: TargetState,
  now: LivedTime,
  staleAt: () => LivedTime = () => NO_END,
  isPassive = false,
): EndpointMemory {
  const hadVote = memory.staleAt === NO_END
  if (state === TargetState.none) {
    const at = hadVote ? staleAt() : memory.staleAt
    return at === memory.staleAt ? memory : { ...memory, staleAt: at }
  }
  const verdict = isUpState(state) ? TargetState.up : state
  const confirmed = hadVote && !memory.isRecalled ? memory : { ...memory, staleAt: NO_END, isRecalled: false }
  if (verdict === memory.verdict && isPassive === (memory.passive === 'now')) return confirmed
  const turned = { ...confirmed, ...nextRole(memory, verdict, isPassive, now), verdict, turnedAt: now }
  if (!isAlive(memory) || isAlive(turned)) return turned
  const falls = elapsedMs(memory.fellAt, now) > WINDOW_MS ? 1 : memory.falls + 1
  const flapsForMs = falls < 2 ? 0 : Math.min(FIRST_MS * 2 ** (falls - 2), LONGEST_MS)
  return { ...turned, falls, fellAt: now, flapsUntil: addMs(now, flapsForMs) }
}

function nextRole(
  before: EndpointMemory,
  verdict: TargetState,
  isPassive: boolean,
  now: LivedTime,
): Pick<EndpointMemory, 'passive' | 'steppedDownAt'> {
  if (isPassive) return { passive: 'now', steppedDownAt: before.verdict === TargetState.up ? now : undefined }
  if (before.passive === undefined) return {}
  return { passive: verdict === TargetState.down ? 'before' : undefined, steppedDownAt: undefined }
}

/** Whether the endpoint works by its last verdict: it is up or passive. */
export function isAlive({ verdict, passive }: EndpointMemory): boolean {
  return verdict === TargetState.up || passive === 'now'
}

/** Takes back that an endpoint has gone down, if an operator works on it. It gets a ramp, but comes no nearer to flapping. */
export function withoutFall(memory: EndpointMemory, before: EndpointMemory): EndpointMemory {
  return { ...memory, falls: memory.falls - 1, flapsUntil: before.flapsUntil }
}

/**
 * Takes back the latest doubts about an endpoint, for a server that finds itself cut off: the missing votes and failed probes of the last
 * moments were its own fault.
 */
export function withoutOwnDoubts(memory: EndpointMemory, now: LivedTime): EndpointMemory {
  const staleAt = isStale(memory, now) ? memory.staleAt : NO_END
  return staleAt === memory.staleAt && !memory.isRecalled ? memory : { ...memory, staleAt, isRecalled: false }
}

/** Whether nobody has voted on the endpoint for so long that its verdict is stale. */
export function isStale({ staleAt }: EndpointMemory, now: LivedTime): boolean {
  return now >= staleAt
}

/** Whether it has been up for so long that its next fall counts as the first, and its ramp is long over. */
export function isForgotten({ verdict, turnedAt }: EndpointMemory, now: LivedTime, rampMs = 0): boolean {
  return verdict === TargetState.up && elapsedMs(turnedAt, now) > WINDOW_MS + rampMs
}

/** When the endpoint recovered from its last fall, for the ramp-up; LONG_AGO if it never fell. */
export function returnedAt({ turnedAt, fellAt, flapsUntil }: EndpointMemory): LivedTime {
  return fellAt === LONG_AGO ? fellAt : laterOf(turnedAt, flapsUntil)
}

/** The format on disk. Times are ages, because the LivedClock starts at 0 in each process. */
export type SavedMemory = readonly [
  TargetState,
  turned: number,
  falls: number,
  fell: number,
  flapsFor: number,
  unused: 0 | 1,
  stale?: 0 | 1,
  passive?: 'now' | 'before',
]

/** Converts a memory to its format on disk. */
export function saveEndpointMemory(memory: EndpointMemory, now: LivedTime): SavedMemory {
  const { verdict, turnedAt, falls, fellAt, flapsUntil } = memory
  const age = (at: LivedTime): number => Math.min(MAX_MS, Math.round(elapsedMs(at, now)))
  const flapsFor = Math.max(0, Math.round(elapsedMs(now, flapsUntil)))
  const saved = [verdict, age(turnedAt), falls, age(fellAt), flapsFor, 0] as const
  if (memory.passive !== undefined) return [...saved, isStale(memory, now) ? 1 : 0, memory.passive]
  return isStale(memory, now) ? [...saved, 1] : saved
}

/** Restores a memory from its format on disk. */
export function loadEndpointMemory(saved: SavedMemory, now: LivedTime): EndpointMemory {
  const [verdict, turned, falls, fell, flapsFor, , stale, passive] = saved
  const staleAt = stale === 1 ? now : NO_END
  const at = (age: number): LivedTime => (age >= MAX_MS ? LONG_AGO : addMs(now, -age))
  const flapsUntil = flapsFor > 0 ? addMs(now, flapsFor) : LONG_AGO
  return {
    verdict,
    turnedAt: at(turned),
    falls,
    fellAt: at(fell),
    flapsUntil,
    staleAt,
    isRecalled: true,
    ...(passive !== undefined && { passive }),
  }
}

const WINDOW_MS = 20 * 60_000
const FIRST_MS = 15_000
const LONGEST_MS = 10 * 60_000
/** The largest age that is saved: a week. Older events make no difference. */
const MAX_MS = 7 * 86_400_000
