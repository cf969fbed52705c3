/** For how long the failed share of one client has been high. This is the rule for the page of A9. */
export interface ShareTimer {
  /** One for each of the RULES. */
  readonly windows: readonly Window[]
  /** From 1 on, more has failed than chance or one restart explains. */
  readonly proof: number
  /** The mean share since it became high, of at most the last five minutes, and that time. */
  readonly mean: number
  readonly meanMs: number
  /** For how long the share has been low without a break. */
  readonly calmMs: number
  /** That of the last failure: see `Excuses`. */
  readonly chanceMs: number
  readonly isFiring: boolean
}

interface Window {
  readonly share: number
  /** It runs backwards while the share is below the limit, so a few lucky probes do not reset it. */
  readonly highMs: number
}

/** A minute in milliseconds. */
export const MINUTE_MS = 60_000

/** A high share pages soon, and a lower one if it lasts. */
const RULES = [
  { windowMs: MINUTE_MS, limit: 0.1, lastsMs: 90_000 },
  { windowMs: 5 * MINUTE_MS, limit: 0.08, lastsMs: 7 * MINUTE_MS },
] as const

/** Advances the timer of a page. `share` and `proof` are those of the last `elapsedMs`. Undefined if there is nothing to remember. */
export function stepShareTimer(
  before: ShareTimer | undefined,
  { share, proof, chanceMs }: Pick<ShareTimer, 'proof' | 'chanceMs'> & { readonly share: number },
  elapsedMs: number,
): ShareTimer | undefined {
  if (before === undefined && share === 0) return undefined
  const last = before ?? NEW
  const windows = RULES.map(({ windowMs, limit, lastsMs }, i): Window => {
    const smoothed = smooth(last.windows[i]!.share, share, elapsedMs, windowMs)
    const highMs = last.windows[i]!.highMs + (smoothed >= limit ? elapsedMs : -elapsedMs)
    return { share: smoothed, highMs: Math.max(0, Math.min(lastsMs, highMs)) }
  })
  const calmMs = windows[0]!.share < CALM ? last.calmMs + elapsedMs : 0
  const isHigh = last.isFiring || windows.some(({ highMs }) => highMs > 0)
  if (last.isFiring ? calmMs >= endsMs(last) : !isHigh && windows[1]!.share < FORGOTTEN && share === 0) return undefined
  const proven = proof + (isHigh ? last.proof : smooth(last.proof, 0, elapsedMs, 5 * MINUTE_MS))
  const meanMs = elapsedMs + (isHigh ? Math.min(last.meanMs, 5 * MINUTE_MS) : 0)
  const mean = last.mean + ((share - last.mean) * elapsedMs) / meanMs
  // The windows stay high for a while after a repair, and that must page nobody.
  const isDue = proven >= 1 && RULES.some(({ limit, lastsMs }, i) => share >= limit && windows[i]!.highMs >= lastsMs)
  return {
    windows,
    proof: proven,
    mean,
    meanMs,
    calmMs,
    chanceMs: chanceMs || last.chanceMs,
    isFiring: last.isFiring || isDue,
  }
}

/**
 * For how long the share must be low before a page ends. At 12 %, twenty probes in a row often pass. The fewer probes there are, the longer
 * a repair takes to prove.
 */
function endsMs({ chanceMs }: ShareTimer): number {
  return Math.max(3 * MINUTE_MS, Math.min(5 * chanceMs, 30 * MINUTE_MS))
}

/** Whether this timer fires, or that of another server may. Servers sample at different moments, and can be a minute apart. */
export function mayFire(timer: ShareTimer | undefined): boolean {
  if (timer === undefined) return false
  return timer.isFiring || (timer.calmMs < endsMs(timer) && timer.windows.some(({ highMs }) => highMs > 0))
}

/** Whether requests have failed too lately to suppose a repair. */
export function isTimerFailing({ calmMs }: ShareTimer): boolean {
  return calmMs < MINUTE_MS
}

/**
 * The timer that a new process takes over. The fault may have ended while no process ran. So the timer keeps its page open, and sends none
 * before new failures.
 */
export function recallShareTimer(saved: ShareTimer): ShareTimer {
  const windows = saved.windows.map((window, i) => (i === 0 ? { ...window, share: 0 } : window))
  return { ...saved, windows, calmMs: Math.max(saved.calmMs, MINUTE_MS) }
}

/** An exponential mean that is as steady as the plain mean of `windowMs`. */
export function smooth(mean: number, value: number, elapsedMs: number, windowMs: number): number {
  return value + (mean - value) * Math.exp((-2 * elapsedMs) / windowMs)
}

const CALM = 0.05
const FORGOTTEN = 0.002
const NEW: ShareTimer = {
  windows: RULES.map(() => ({ share: 0, highMs: 0 })),
  proof: 0,
  mean: 0,
  meanMs: 0,
  calmMs: 0,
  chanceMs: 0,
  isFiring: false,
}
