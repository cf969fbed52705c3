/**
 * Durations, exactly as people write them (`500ms`, `5s`, `1h30m`, `1d`) and rounded as they read them (`7 min`).
 *
 * In the exact form, units go from large to small, each at most once, whole numbers only. A bare number is refused:
 * nobody remembers whether a tool counts seconds or milliseconds.
 */

/** Matches exactly what readDuration reads; also the `pattern` of the JSON Schema. */
export const DURATION_PATTERN: RegExp = /^(?=\d)(\d{1,9}d)?(\d{1,9}h)?(\d{1,9}m)?(\d{1,9}s)?(\d{1,9}ms)?$/

/** Reads a duration, and returns milliseconds; undefined if the text is none. */
export function readDuration(text: string): number | undefined {
  const parts = DURATION_PATTERN.exec(text)
  if (parts === null) return undefined
  return UNIT_MS.reduce((sum, unitMs, i) => sum + Number.parseInt(parts[i + 1] ?? '0', 10) * unitMs, 0)
}

/** The shortest notation of a duration. */
export function formatDuration(durationMs: number): string {
  let rest = durationMs
  let text = ''
  UNIT_MS.forEach((unitMs, i) => {
    const count = Math.floor(rest / unitMs)
    if (count > 0) text += `${count}${UNITS[i]}`
    rest -= count * unitMs
  })
  return text === '' ? '0s' : text
}

const UNITS = ['d', 'h', 'm', 's', 'ms'] as const
const UNIT_MS = [86_400_000, 3_600_000, 60_000, 1_000, 1] as const

/** Formats a duration rounded, for a sentence: `40 s`, `7 min`, `3 h`, `2 days`. A negative duration is `0 s`. */
export function formatRoughDuration(durationMs: number): string {
  const seconds = Math.max(0, Math.round(durationMs / 1000))
  if (seconds < 90) return `${seconds} s`
  const minutes = Math.round(seconds / 60)
  if (minutes < 90) return `${minutes} min`
  const hours = Math.round(minutes / 60)
  return hours < 48 ? `${hours} h` : `${Math.round(hours / 24)} days`
}

/** Formats a duration rounded, in the largest unit that gives at least 2: `72 s`, `3 min`, `5 h`, `2 d`. */
export function formatSpan(durationMs: number): string {
  const [unit, unitMs] = spanUnitOf(durationMs)
  return `${Math.round(durationMs / unitMs)} ${unit}`
}

/** Like `formatSpan`, but only completed minutes, hours and days count. A negative age is `0 s`. */
export function formatAge(ageMs: number): string {
  const [unit, unitMs] = spanUnitOf(ageMs)
  return `${Math.floor((Math.max(0, Math.round(ageMs / 1000)) * 1000) / unitMs)} ${unit}`
}

function spanUnitOf(durationMs: number): readonly [unit: string, unitMs: number] {
  return SPAN_UNITS.find(([, unitMs]) => Math.round(durationMs / 1000) * 1000 >= 2 * unitMs) ?? ['s', 1000]
}

const SPAN_UNITS = [
  ['d', 86_400_000],
  ['h', 3_600_000],
  ['min', 60_000],
] as const
