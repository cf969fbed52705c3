/** Prints times for people, in UTC. */

/** `11:12:14`; with the date if it is not the day of `now`. */
export function clock(time: string | number, now: number = Date.now()): string {
  const text = new Date(time).toISOString()
  const day = text.slice(0, 10) === new Date(now).toISOString().slice(0, 10) ? '' : `${text.slice(5, 10)} `
  return `${day}${text.slice(11, 19)}`
}

/** `11:12`; with seconds if steps are shorter than a minute, with the date if they are longer than an hour. */
export function hourMinute(time: number, stepMs: number): string {
  const text = new Date(time).toISOString()
  if (stepMs > 12 * 3_600_000) return text.slice(5, 10)
  return text.slice(11, stepMs < 60_000 ? 19 : 16)
}
