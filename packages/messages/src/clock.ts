/** Formats times for people, in UTC. */

/** Formats a time of day: `11:12:14`. It has the date if that is not the day of `now`. */
export function formatClock(time: string | number, now: number = Date.now()): string {
  const text = new Date(time).toISOString()
  const day = text.slice(0, 10) === new Date(now).toISOString().slice(0, 10) ? '' : `${text.slice(5, 10)} `
  return `${day}${text.slice(11, 19)}`
}

/** Formats a range as `06:00 to 11:37`, with both dates if they differ. Times are in epoch milliseconds. */
export function formatClockRange(from: number, to: number): string {
  return `${formatClock(from, to).slice(0, -3)} to ${formatClock(to, from).slice(0, -3)}`
}

/** Formats a time for an axis: `11:12`. It has seconds if steps are shorter than a minute, and the date if they are longer than an hour. */
export function formatHourMinute(time: number, stepMs: number): string {
  const text = new Date(time).toISOString()
  if (stepMs > 12 * 3_600_000) return text.slice(5, 10)
  return text.slice(11, stepMs < 60_000 ? 19 : 16)
}
