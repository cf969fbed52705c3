const MINUTE_MS = 60_000
const DAY_MS = 86_400_000

/** The next time of day such as `22:30` in UTC, in epoch milliseconds. Undefined means now: for no time, and for the current minute. */
export function readStartTime(text: string, now: number): number | undefined {
  if (text === '') return undefined
  const time = Date.parse(`${new Date(now).toISOString().slice(0, 10)}T${text}Z`)
  if (time > now) return time
  return now - time < MINUTE_MS ? undefined : time + DAY_MS
}

/** Names the day, because a time that has passed today means tomorrow. */
export function describeStart(start: number | undefined, now: number): string {
  if (start === undefined || start <= now) return 'Starts now.'
  const text = new Date(start).toISOString()
  const day = Math.floor(start / DAY_MS) === Math.floor(now / DAY_MS) ? 'today' : 'tomorrow'
  return `Starts ${day}, ${text.slice(0, 10)}, at ${text.slice(11, 16)} UTC.`
}
