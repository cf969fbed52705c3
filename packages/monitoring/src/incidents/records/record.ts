import { guardOf, TIME, type TypeGuard } from '@windrose/fleet'
import * as z from 'zod'
import type { HurtService, Incident } from '../incident.ts'

/** All that one server knows of one incident, as it is saved and shared. Times are in epoch milliseconds. */
export interface IncidentRecord {
  readonly format: 1
  /** `vantage/name` */
  readonly server: string
  /** Of two copies, the later one counts. */
  readonly savedAt: number
  readonly incident: Incident
  /** All servers that it knew of, also lost ones. */
  readonly fleet: readonly string[]
  /** The places that saw the failure, if they were half of all places or fewer. */
  readonly seenFrom: readonly string[]
  /** Whether its server heard fewer than half of the vantages when the incident began. */
  readonly wasIsolated?: boolean
  /** Of such a record, once contact is back: the servers at other vantages that have watched all the time. */
  readonly watchers?: readonly string[]
  readonly isClockWrong: boolean
  readonly traffic: readonly ServiceTraffic[]
  readonly actions: readonly RecordedAction[]
  readonly pages: readonly RecordedPage[]
}

/** The answers with the failed site that one service has given. */
export interface ServiceTraffic {
  readonly service: string
  /** How many answers of this server named the failed site. */
  readonly answers: number
  /** The largest move of its clients. Only a stored record without `destinations` needs it. */
  readonly moved?: HurtService['weighted']
}

/** Something that a person or a program has done during an incident. */
export interface RecordedAction {
  readonly at: number
  readonly by: string
  readonly text: string
}

/** An attempt to notify a receiver of an incident. */
export interface RecordedPage {
  readonly at: number
  readonly receiver: string
  readonly status: 'down' | 'up'
  readonly text: string
  readonly error: string | null
}

/** The record of an incident without anything around it. */
export function createIncidentRecord(server: string, incident: Incident, savedAt: number): IncidentRecord {
  const nothing = { fleet: [], seenFrom: [], isClockWrong: false, traffic: [], actions: [], pages: [] }
  return { format: 1, server, savedAt, incident, ...nothing }
}

/** The most actions in a record, and the most pages. */
export const EVENTS_MAX = 200

const text = z.string()
const texts = z.array(text)
/** A TTL can be added to these. */
const time = TIME.min(0).max(8e15)
const bounds = z.object({ earliest: time.nullable(), latest: time })
const period = z.object({ seenAt: time, began: bounds, ended: bounds.optional(), lastedUntil: time.optional() })
const moved = z.array(z.object({ to: text.nullable(), share: z.number() }))
const shares = z.object({ by: z.enum(['queries', 'population', 'networks']), units: z.number(), moved })
const weighted = shares.optional()
const destinations = shares.extend({
  from: time,
  to: time.optional(),
  moved: z.array(moved.element.extend({ isDown: z.literal(true).optional() })),
})
const outage = period.extend({
  reason: text,
  awaitsReason: z.boolean().optional(),
  isPartial: z.boolean(),
  isDown: z.boolean(),
  reach: z.number(),
  leftAt: time.optional(),
  keptAt: time.optional(),
  keptUntil: time.optional(),
  gaps: z.array(z.object({ from: time, to: time })).optional(),
  isUnreliable: z.boolean().optional(),
  isIdle: z.boolean().optional(),
  ttlMs: z.number().min(0).max(1e13),
})

const service = z.object({
  service: text,
  joinedAt: time.optional(),
  partialUntil: time.nullish(),
  now: z.enum(['partial', 'over']).optional(),
  endedAs: z.enum(['removed', 'emptied', 'forced']).optional(),
  moved: moved.optional(),
  weighted,
  destinations: z.array(destinations).optional(),
  outages: z.array(outage).optional(),
  unserved: z
    .array(period.extend({ clients: text, groups: texts, isCause: z.boolean(), cachedUntil: time.optional() }))
    .optional(),
  periodsLeftOut: z.number().optional(),
})

const incident = z.object({
  id: text.max(512),
  site: text,
  services: z.array(service),
  reason: text,
  awaitsReason: z.boolean().optional(),
  firstFailureAt: time,
  downAt: time,
  worseAt: time,
  cachesExpireAt: time,
  servers: z.array(z.object({ server: text, answersChangedAt: time.optional() })),
  full: z.array(z.object({ site: text, since: time, until: time.optional() })),
  upAt: time.optional(),
  resumedAt: time.optional(),
  watchingSince: time.optional(),
  isRemoved: z.boolean(),
})

const isRecord: TypeGuard<IncidentRecord> = guardOf(
  z.object({
    format: z.literal(1),
    server: text,
    savedAt: time,
    incident,
    fleet: texts,
    seenFrom: texts,
    wasIsolated: z.boolean().optional(),
    watchers: texts.optional(),
    isClockWrong: z.boolean(),
    traffic: z.array(z.object({ service: text, answers: z.number(), moved: weighted })),
    actions: z.array(z.object({ at: time, by: text, text })),
    pages: z.array(
      z.object({ at: time, receiver: text, status: z.enum(['down', 'up']), text, error: text.nullable() }),
    ),
  }),
)

/** Reads what a disk or another server has. Undefined if it is malformed. */
export function readIncidentRecord(json: string): IncidentRecord | undefined {
  try {
    const value: unknown = JSON.parse(json)
    return isRecord(value) ? value : undefined
  } catch {
    return undefined
  }
}
