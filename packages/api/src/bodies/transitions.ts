import * as z from 'zod'
import { type BodyOf, time } from './fields.ts'

export type VerdictBody = BodyOf<typeof VerdictBody>
export const VerdictBody = z.enum(['unknown', 'up', 'down', 'flapping'])

export type TransitionBody = BodyOf<typeof TransitionBody>
export const TransitionBody = z
  .object({
    sequence: z.number(),
    at: time,
    endpoint: z.string(),
    from: VerdictBody,
    to: VerdictBody,
    reason: z.string(),
  })
  .describe('A change in the health of an endpoint.')

export type TransitionsBody = BodyOf<typeof TransitionsBody>
export const TransitionsBody = z.object({ transitions: z.array(TransitionBody) })
