import * as z from 'zod'
import { type BodyOf, time } from './fields.ts'

const action = z.enum(['drain', 'down', 'up'])

export type OverrideBody = BodyOf<typeof OverrideBody>
export const OverrideBody = z.object({
  id: z.string(),
  target: z.string().describe('the target in the form that requests accept, such as site:fra'),
  kind: z.enum(['site', 'service', 'pool', 'endpoint']),
  action,
  share: z
    .number()
    .optional()
    .describe('the share of the clients that a partial drain moves, 0.01 to 0.99; absent if it moves all'),
  drill: z.boolean().optional().describe('true if the drain is a drill; otherwise absent'),
  reason: z.string(),
  author: z.string(),
  createdAt: time,
  startsAt: time,
  expiresAt: time.nullable(),
})

export const ReachedServers = z
  .object({ have: z.array(z.string()), missing: z.array(z.string()) })
  .describe(
    'have: servers that applied the change, this one first; missing: servers that get it once they are reachable',
  )

export type EffectBody = BodyOf<typeof EffectBody>
export const EffectBody = z.object({
  affected: z.object({ endpoints: z.array(z.string()), services: z.array(z.string()) }),
  ttlSeconds: z.number().describe('time until cached answers of the affected services have expired'),
  warnings: z.array(z.string()),
  servers: ReachedServers,
})

export type PreviewBody = BodyOf<typeof PreviewBody>
export const PreviewBody = EffectBody.omit({ servers: true }).extend({
  stranded: z.array(z.string()).describe('services that would have no other healthy endpoint for some clients'),
})

export type OverrideMadeBody = BodyOf<typeof OverrideMadeBody>
export const OverrideMadeBody = EffectBody.extend({
  override: OverrideBody,
  replaced: z
    .array(OverrideBody)
    .optional()
    .describe('the drains of the target with another share that this one ends; absent if there are none'),
})

export type OverridesClearedBody = BodyOf<typeof OverridesClearedBody>
export const OverridesClearedBody = EffectBody.extend({ cleared: z.array(OverrideBody) })

export type OverridesBody = BodyOf<typeof OverridesBody>
export const OverridesBody = z.object({
  overrides: z.array(OverrideBody).describe('active overrides, oldest first'),
  planned: z.array(OverrideBody).describe('scheduled overrides'),
})
