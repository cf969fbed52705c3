import type { IncidentBody, StatusBody } from '@windrose/api'
import type { SimulatedHistory } from '../history.ts'
import { type NetworkMember, siteOf } from '../layout.ts'
import type { Ruling } from '../ruling.ts'
import type { ReceivedNotice } from '../world/outside.ts'
import type { World } from '../world/world.ts'

/** A notice as docs/how-to/get-notified.md describes it, with the time of its arrival. */
export interface ArrivedNotice extends Omit<ReceivedNotice, 'body'> {
  readonly status: 'down' | 'up'
  readonly kind:
    | 'site_down'
    | 'endpoints_unconfirmed'
    | 'cut_off'
    | 'isolated'
    | 'answers_failing'
    | 'requests_failing'
    | 'pool_unreliable'
    | 'path_unreliable'
    | 'dropped_endpoints_answered'
    | 'lapsed_endpoints_answered'
  readonly subject: string
  readonly severity: 'page' | 'ticket'
  readonly seenFrom: readonly string[]
  readonly text: string
  readonly harms: readonly NoticedHarm[]
  readonly incident: IncidentBody
}

/** One harm that a notice lists. */
export interface NoticedHarm {
  readonly kind: 'no_address' | 'down' | 'partial'
  readonly service: string
  readonly clients: string
  readonly isNew: boolean
}

/** One notice, just after its arrival. */
export interface NoticeSample {
  readonly world: World
  readonly history: SimulatedHistory
  readonly notice: ArrivedNotice
  /** The earlier notices of its topic, the oldest first. */
  readonly before: readonly ArrivedNotice[]
  /** The status of its sender. It is read as the notice leaves, since the sender may be paused or dead a moment later. */
  readonly sender: StatusBody
  readonly breaks: (why: string) => Ruling
}

/** The kinds of notice that origins and callers cause, so that they can outlast all faults. */
export const OF_ANSWERS: readonly ArrivedNotice['kind'][] = [
  'answers_failing',
  'requests_failing',
  'pool_unreliable',
  'dropped_endpoints_answered',
  'lapsed_endpoints_answered',
]

/** All that the receiver has got, the oldest first. */
export function noticesOf({ outside }: World): readonly ArrivedNotice[] {
  return outside.notices.map(({ body, ...arrival }) => ({ ...body, ...arrival }) as ArrivedNotice)
}

/** The sites that a notice of `isolated` names. */
export function unreachedIn({ text }: ArrivedNotice): readonly string[] {
  return /cannot reach (.+?)(, and has| \()/.exec(text)?.[1]?.split(/, | and /) ?? []
}

/** Whether a notice names a service. Some kinds do that only in their text. */
export function namesService({ text, harms }: ArrivedNotice, name: string): boolean {
  return harms.some(({ service }) => service === name) || new RegExp(`\\b${name}\\b`).test(text)
}

/** Returns the topic of a notice: its kind and its subject. */
export function topicOf({ kind, subject }: ArrivedNotice): string {
  return `${kind} ${subject}`
}

/** The notices that no end of their topic has followed. */
export function openPages(world: World): readonly ArrivedNotice[] {
  const notices = noticesOf(world)
  const ends = new Map(notices.flatMap((notice, i) => (notice.status === 'up' ? [[topicOf(notice), i]] : [])))
  return notices.filter((notice, i) => i > (ends.get(topicOf(notice)) ?? -1))
}

/** The time within which the fault of a whole site is paged. */
export const PAGED_MS = 42_000
/** How long a server delays a page for each server that ranks before it, and so should send first. */
export const RANK_MS = 30_000

/** Whether `a` sends a notice before `b` does. Servers take their turns in the order of `vantage/name` (EA1). */
export function ranksBefore(a: NetworkMember, b: NetworkMember): boolean {
  return `${a.site}/${a.name}` < `${b.site}/${b.name}`
}

/** The service that has the endpoints of a pool, which may be a nested one. */
export function owningService({ settings }: SimulatedHistory, service: string, site: string): string {
  const { pools } = (settings.services[service] ?? {}) as { pools?: Record<string, { service?: string }> }
  return pools?.[site]?.service ?? service
}

/** Whether a service has an endpoint that is an alias. */
export function hasAlias({ settings }: SimulatedHistory, service: string): boolean {
  return JSON.stringify(settings.services[service] ?? '').includes('"alias"')
}

/** Whether origins or callers may have done some of the harm of a topic. That need not end with the repair of a fault. */
export function hasRoutineCause(
  { network, layout, outside }: World,
  { addresses }: SimulatedHistory,
  notices: readonly ArrivedNotice[],
): boolean {
  const { subject } = notices[0]!
  const isReported = ({ service }: { service: string }): boolean =>
    outside.pools.get(`${service}/${subject}`)?.hasCallers === true
  return (
    notices.some(
      ({ text, incident }) => text.includes('endpoints were removed') || incident.services.some(isReported),
    ) || addresses.some((address) => siteOf(layout, address) === subject && network.origins.mayHaveFailed(address, 0))
  )
}

/** Whether the news of a notice names a service. Its headline does not count, because that lists whatever is wrong. */
export function isAboutService(notice: ArrivedNotice, service: string): boolean {
  return namesService({ ...notice, text: /\b(New|Resolved)\b.*/.exec(notice.text)?.[0] ?? '' }, service)
}
