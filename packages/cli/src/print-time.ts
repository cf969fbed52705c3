/** A time of the API as `2026-03-09 11:19:40 UTC`. Options such as `--at` read this form. */
export function printTime(time: string): string {
  return time.replace(/T(\d\d:\d\d:\d\d)(?:\.\d+)?Z$/, ' $1 UTC')
}

/** Like `printTime`, with the time of this machine's zone if that differs: a time without a zone is read in it. */
export function printTimeHere(time: string, minutesBehindUtc: number = new Date(time).getTimezoneOffset()): string {
  if (minutesBehindUtc === 0) return printTime(time)
  const local = new Date(Date.parse(time) - minutesBehindUtc * 60_000).toISOString()
  return `${printTime(time)} (${local.slice(11, 16)} local time)`
}
