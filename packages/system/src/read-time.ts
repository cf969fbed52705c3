/** What a time means that is not written in full. */
export interface TimeRules {
  /** The zone of a time without one. With `required`, only a day may lack it, and begins at 00:00 UTC. */
  readonly zone: 'local' | 'utc' | 'required'
  /** Allows a time of day alone: the first such time after this one, in epoch milliseconds. */
  readonly after?: number
  /** The same for the last such time up to this one. */
  readonly before?: number
  /** Times that the caller suggests if a problem has no advice of its own: `22:30 or 2026-03-01T22:30`. */
  readonly examples?: string
}

/**
 * Reads a time as people and programs write it, as epoch milliseconds: ISO 8601, `04.03.2027 22:30`, dates with the name of the
 * month, and seconds since 1970. A zone such as `Europe/Berlin` may follow, also in brackets (RFC 9557). Whatever
 * has two meanings, or none, is refused.
 */
export function readTime(text: string, rules: TimeRules): number | { readonly problem: string } {
  const time = text.length > TEXT_MAX ? FORMS : readWithZone(text.trim().toLowerCase(), rules)
  if (typeof time === 'number') return time
  const expected = `expected one such as ${rules.examples}`
  const hasAdvice = /\b(write|add) /.test(time)
  const reason = rules.examples === undefined || hasAdvice ? time : time === FORMS ? expected : `${time}: ${expected}`
  return { problem: `invalid time "${text.slice(0, TEXT_MAX)}": ${reason}` }
}

const TEXT_MAX = 100
const FORMS = 'expected one such as 2026-03-01T22:30Z'
const MINUTE_MS = 60_000

type Day = readonly [year: number, month: number, day: number]
type Clock = readonly [hour: number, minute: number, second: number, ms: number]
/** Gives the minutes east of UTC at a time in epoch milliseconds. */
type Zone = (time: number) => number

const UTC: Zone = () => 0
const LOCAL: Zone = (time) => -new Date(time).getTimezoneOffset()

const ZONE_NAME = /\[([a-z][\w/+-]*)\]$|\s([a-z]+(?:\/[a-z][\w+-]*)+)$/

function readWithZone(text: string, rules: TimeRules): number | string {
  const found = ZONE_NAME.exec(text)
  if (found === null) return read(text, rules)
  const zone = findZone(found[1] ?? found[2]!)
  return zone === undefined ? 'there is no such time zone' : read(text.slice(0, found.index).trim(), rules, zone)
}

/** The zone with a name of the IANA database. It uses `Intl`, because builds of Node.js with a shared ICU lack `Temporal`. */
function findZone(timeZone: string): Zone | undefined {
  let format: Intl.DateTimeFormat
  try {
    format = new Intl.DateTimeFormat('en-US', { timeZone, timeZoneName: 'longOffset' })
  } catch {
    return undefined
  }
  return (time) => {
    const [, sign = '+', hours = 0, minutes = 0, seconds = 0] = GMT_OFFSET.exec(format.format(time)) ?? []
    return Number(`${sign}1`) * (Number(hours) * 60 + Number(minutes) + Number(seconds) / 60)
  }
}

/** UTC itself may be written without an offset. */
const GMT_OFFSET = /GMT([+-])(\d\d):(\d\d)(?::(\d\d))?/

const CLOCK =
  /(?:^|[t\s,:])(\d\d?):(\d\d)(?::(\d\d)(?:[.,](\d+))?)?\s*([ap]m)?\s*([a-z]+)?\s*(?:([+-])(\d\d?)(?::?(\d\d))?)?(?:\s*\([^)]*\))?(\s\d{4})?$/

function read(written: string, rules: TimeRules, place?: Zone): number | string {
  if (/^\d{10}(\.\d+)?$/.test(written)) return Math.round(Number(written) * 1000)
  if (/^\d{13}$/.test(written)) return Number(written)
  // Without separators, as in BIND's key files.
  const text = written.replace(/^(\d{4})(\d\d)(\d\d)t?(\d\d)(\d\d)(\d\d)?(?=z?$)/, (_, y, m, d, h, min, s = '00') => {
    return `${y}-${m}-${d} ${h}:${min}:${s}`
  })
  const usual = place ?? (rules.zone === 'local' ? LOCAL : UTC)
  const found = CLOCK.exec(text)
  if (found === null) {
    const day = readDay(text)
    return typeof day === 'string' ? day : toTime(day, [0, 0, 0, 0], usual)
  }
  const [, hours, minutes, seconds = '0', fraction = '0', half, name, sign, zoneHours, zoneMinutes = '0', year = ''] =
    found
  const hour = half === undefined ? Number(hours) : (Number(hours) % 12) + (half === 'pm' ? 12 : 0)
  const clock: Clock = [hour, Number(minutes), Number(seconds), Number(fraction.padEnd(3, '0').slice(0, 3))]
  // In ISO 8601, 24:00 is the end of a day.
  const lastHour = half !== undefined ? 12 : clock.slice(1).some(Boolean) ? 23 : 24
  if (Number(hours) > lastHour || clock[1] > 59 || clock[2] > 59) return 'there is no such time of day'
  const named = name === undefined ? undefined : ZONES.get(name)
  if (name !== undefined && named === undefined)
    return 'write the time zone as Z, as a name such as Europe/Berlin, or as an offset such as +01:00'
  if (Number(zoneHours) > 14 || Number(zoneMinutes) > 59) return 'there is no such time zone'
  const given = sign === undefined ? named : Number(`${sign}1`) * (Number(zoneHours) * 60 + Number(zoneMinutes))
  if ((given ?? place) === undefined && rules.zone === 'required')
    return 'add the time zone, such as Z, +01:00 or Europe/Berlin'
  const zone = given === undefined ? usual : () => given
  const date = `${text.slice(0, found.index)}${year}`
  const day = date === '' ? nearestDay(clock, zone, rules) : readDay(date)
  const time = typeof day === 'string' ? day : toTime(day, clock, zone)
  // Beside a name, Z only says that the time is written in UTC (RFC 9557 section 2).
  const isContradicted = typeof time === 'number' && name !== 'z' && place !== undefined && place(time) !== zone(time)
  return isContradicted ? 'the time zone has another offset at that time' : time
}

/** Minutes east of UTC, by the names of RFC 5322 section 4.3. */
const ZONES = new Map(
  Object.entries({
    z: 0,
    ut: 0,
    utc: 0,
    gmt: 0,
    est: -5,
    edt: -4,
    cst: -6,
    cdt: -5,
    mst: -7,
    mdt: -6,
    pst: -8,
    pdt: -7,
  }).map(([name, hours]) => [name, hours * 60]),
)

function readDay(text: string): Day | string {
  const words = text
    .replace(/^(mon|tue|wed|thu|fri|sat|sun)[a-z]*,?\s*/, '')
    .split(/[\s,./-]+/)
    .filter((word) => word !== '')
  if (words.length !== 3) return FORMS
  const named = words.findIndex((word) => monthOf(word) > 0)
  const numbers = words.map((word, i) => (i === named ? monthOf(word) : /^\d+$/.test(word) ? Number(word) : Number.NaN))
  const [a, b, c] = numbers as [number, number, number]
  if (numbers.some(Number.isNaN) || named === 2) return FORMS
  if (/^\d{4}$/.test(words[0]!)) return [a, b, c]
  if (!/^\d{4}$/.test(words[2]!)) return 'write the year with four digits'
  if (named >= 0) return named === 0 ? [c, a, b] : [c, b, a]
  // Whoever writes dots puts the day first.
  if (text.includes('.') || a > 12 || a === b) return [c, b, a]
  return b > 12 ? [c, a, b] : `day and month are ambiguous: write ${formatDay([c, b, a])} or ${formatDay([c, a, b])}`
}

const MONTHS = 'january february march april may june july august september october november december'.split(' ')

function monthOf(word: string): number {
  return word.length < 3 ? 0 : MONTHS.findIndex((month) => month.startsWith(word)) + 1
}

function formatDay(day: Day): string {
  return day.map((number) => String(number).padStart(2, '0')).join('-')
}

/** The day of a time that has none. */
function nearestDay(clock: Clock, zone: Zone, { after, before }: TimeRules): Day | string {
  const now = after ?? before
  if (now === undefined) return 'add the day, such as 2026-03-01T22:30Z'
  const wall = now + zone(now) * MINUTE_MS
  const isPassed = new Date(wall).setUTCHours(...clock) <= wall
  const day = new Date(wall + (after === undefined ? Number(isPassed) - 1 : Number(isPassed)) * 1440 * MINUTE_MS)
  return [day.getUTCFullYear(), day.getUTCMonth() + 1, day.getUTCDate()]
}

function toTime([year, month, day]: Day, clock: Clock, zone: Zone): number | string {
  const wall = new Date(Date.UTC(year, month - 1, day))
  if (wall.getUTCMonth() !== month - 1 || wall.getUTCFullYear() !== year) return 'there is no such day'
  wall.setUTCHours(...clock)
  // The offsets of the day before and after differ if clocks are changed.
  const offsets = [...new Set([-1, 1].map((days) => zone(wall.getTime() + days * 1440 * MINUTE_MS)))]
  const timeAt = (offset: number): number => Math.round(wall.getTime() - offset * MINUTE_MS)
  const fitting = offsets.filter((offset) => zone(timeAt(offset)) === offset)
  if (fitting.length === 1) return timeAt(fitting[0]!)
  const what = fitting.length === 0 ? 'is skipped' : 'occurs twice'
  return `because of daylight saving, this time ${what}: write its zone as ${offsets.map(formatOffset).join(' or ')}`
}

function formatOffset(minutes: number): string {
  return `${minutes < 0 ? '-' : '+'}${new Date(Math.abs(minutes) * MINUTE_MS).toISOString().slice(11, 16)}`
}
