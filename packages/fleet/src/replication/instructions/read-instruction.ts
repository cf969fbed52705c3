import type { AlertEnd, Challenge, Override, Revocation } from '@windrose/overrides'
import type { Clearing } from '@windrose/store'
import type { Log } from '@windrose/system'
import { formatOverrideTarget, type OverrideTarget } from '@windrose/text'
import * as z from 'zod'
import { guardOf, TIME, type TypeGuard } from '../entries/foreign-data.ts'

/** Logs that an override was made, has begun, has expired or was cleared. */
export function logOverride(
  log: Log,
  event: 'began' | 'expired',
  { id, action, target, reason, author }: Override,
): void {
  const name = formatOverrideTarget(target)
  const fields = { event: `override_${event}`, override: id, target: name, action, author, reason }
  log.info(fields, `${action} of ${name} ${event} (${author}: ${reason})`)
}

/** The schema of an override's target. */
export const OVERRIDE_TARGET: z.ZodType<OverrideTarget> = z.union([
  z.object({ kind: z.literal('site'), site: z.string() }),
  z.object({ kind: z.literal('team'), team: z.string(), site: z.string() }),
  z.object({ kind: z.literal('service'), service: z.string() }),
  z.object({ kind: z.literal('pool'), service: z.string(), site: z.string() }),
  z.object({ kind: z.literal('endpoint'), service: z.string(), site: z.string(), endpoint: z.string() }),
])

const ALERTS = z.array(
  z.object({ key: z.string(), start: TIME, joined: z.int(), after: TIME.optional(), until: TIME, name: z.string() }),
)

/** Checks an override that another server sent, maybe with another version. */
export const isOverride: TypeGuard<Override> = guardOf(
  z.object({
    id: z.string(),
    target: OVERRIDE_TARGET,
    action: z.enum(['drain', 'down', 'up']),
    percent: z.number().int().min(1).max(99).optional(),
    drill: z.boolean().optional(),
    deploy: z.object({ sick: z.array(z.string()), failing: z.record(z.string(), z.number()).optional() }).optional(),
    outage: z.array(z.string()).optional(),
    alerts: z.object({ version: z.int(), replaces: z.array(z.string()), firing: ALERTS, resolved: ALERTS }).optional(),
    reason: z.string(),
    author: z.string(),
    createdAt: TIME,
    startsAt: TIME.optional(),
    expiresAt: TIME.optional(),
  }),
)

/** Checks a challenge that another server sent. */
export const isChallenge: TypeGuard<Challenge> = guardOf(
  z.object({
    id: z.string(),
    name: z.string(),
    value: z.string(),
    author: z.string(),
    createdAt: TIME,
    expiresAt: TIME,
  }),
)

/** Checks the end of an alert that another server sent. */
export const isAlertEnd: TypeGuard<AlertEnd> = guardOf(
  z.object({ id: z.string(), key: z.string(), end: TIME, author: z.string(), createdAt: TIME, expiresAt: TIME }),
)

/** Checks a revocation that another server sent. */
export const isRevocation: TypeGuard<Revocation> = guardOf(
  z.object({ id: z.string(), sha256: z.string(), createdAt: TIME }),
)

/** Checks the end of an instruction that another server sent. */
export const isClearing: TypeGuard<Clearing> = guardOf(z.object({ id: z.string(), by: z.string(), at: z.number() }))
