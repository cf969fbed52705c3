import * as z from 'zod'
import { type BodyOf, time } from './fields.ts'
import { OverrideBody } from './overrides.ts'

const override = z.object({
  kind: z.literal('override'),
  at: time,
  action: z.enum(['made', 'began', 'cleared', 'expired']).describe('began: one that was planned'),
  by: z.string().describe('empty where nobody did it: it began or expired'),
  override: OverrideBody,
})

const load = z.object({
  kind: z.literal('configuration'),
  at: time,
  server: z.string(),
  by: z.string().describe('start, SIGHUP, or the name of a token; empty for another server'),
  revision: z.string().describe('the one that is served from then on'),
  changes: z.array(z.string()).describe('in words; empty for another server'),
  error: z.string().nullable().describe('why the new configuration was refused'),
})

const problem = z.object({
  kind: z.literal('problem'),
  at: time,
  action: z.enum(['began', 'ended']),
  level: z.enum(['error', 'warn']),
  subject: z.string().describe('the service, store, server or agent; empty for this server'),
  message: z.string(),
})

export type ActionBody = BodyOf<typeof ActionBody>
export const ActionBody = z
  .discriminatedUnion('kind', [override, load, problem])
  .describe('An override or a problem that began or ended, or a configuration that was loaded or refused.')

export type AuditBody = BodyOf<typeof AuditBody>
export const AuditBody = z.object({ actions: z.array(ActionBody).describe('newest first') })

const series = z.array(z.number().nullable()).describe('one for each step; null where it is not known')

export type LoadHistoryBody = BodyOf<typeof LoadHistoryBody>
export const LoadHistoryBody = z.object({
  from: time.describe('when the first step begins'),
  stepSeconds: z.number(),
  sites: z.array(
    z.object({
      site: z.string(),
      answers: series.describe('answers a second of this server that led to the site'),
      load: series.describe('of all servers, in the unit of the capacity; null for a site without one'),
    }),
  ),
})
