import type { IncidentReportBody } from '@windrose/api'
import { type DurationBounds, timeBetween } from './bounds.ts'

type Service = IncidentReportBody['services'][number]
type Outage = Service['outages'][number]
/** In epoch milliseconds. */
type Span = readonly [from: number, to: number]

/** For how long one outage let new connections of a service fail. */
export interface OutageEffect extends DurationBounds {
  readonly service: string
  /** `stuck` if the service had no healthy site for some time. Otherwise the site left the answers, or was `kept` in them. */
  readonly course: 'moved' | 'kept' | 'stuck'
}

/**
 * The effect of an outage: new connections could fail while answers or caches had the site, and while the service had no healthy address.
 * Undefined if no client had the site, or if a time without a healthy address cannot be told apart from this one.
 */
export function effectOf({ service, unserved }: Service, outage: Outage, now: string): OutageEffect | undefined {
  const { left, keptAt, cachesExpireAt, gaps = [] } = outage
  const expiry = read(cachesExpireAt, left === null && keptAt !== undefined ? Infinity : -Infinity)
  const cached = [undefined, ...gaps].map((gap, i): Span => [read(gap?.to, -Infinity), read(gaps[i]?.from, expiry)])
  const stranded = unserved.filter(({ clients }) => clients === service)
  // While an outage lasts, it is known for how long caches will have the site.
  const end = cachesExpireAt !== null && cachesExpireAt > now ? cachesExpireAt : now
  const lasted = (spanOf: typeof outerSpan, more: readonly Span[]): number =>
    coveredMs(spanOf(outage, end), [...more, ...stranded.map((period) => spanOf(period, now))])
  const [least, most] = [lasted(innerSpan, cached), lasted(outerSpan, cached)]
  const course = lasted(outerSpan, []) > 0 ? 'stuck' : left === null ? 'kept' : 'moved'
  const middle = (least + most) / 2
  const told = course === 'moved' ? [] : unserved.map(({ began, ended }) => timeBetween(began, ended ?? now))
  const isTold = told.some((bounds) => bounds.least <= middle && middle <= bounds.most)
  return most === 0 || isTold ? undefined : { service, course, least, most }
}

function outerSpan({ began, ended }: Pick<Outage, 'began' | 'ended'>, now: string): Span {
  return [read(began.earliest, -Infinity), read(ended ? ended.latest : now, Infinity)]
}

function innerSpan({ began, ended }: Pick<Outage, 'began' | 'ended'>, now: string): Span {
  return [read(began.latest, Infinity), read(ended ? ended.earliest : now, -Infinity)]
}

function read(time: string | null | undefined, unknown: number): number {
  return time == null ? unknown : Date.parse(time)
}

/** How much of a span at least one of the others covers. */
function coveredMs([start, end]: Span, spans: readonly Span[]): number {
  let [sum, until] = [0, start]
  for (const [from, to] of spans.toSorted((a, b) => a[0] - b[0] || 0)) {
    sum += Math.max(0, Math.min(to, end) - Math.max(from, until) || 0)
    until = Math.max(until, to)
  }
  return sum
}
