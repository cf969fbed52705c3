import * as z from 'zod'
import type { BodyOf } from './fields.ts'

export type SessionBody = BodyOf<typeof SessionBody>
export const SessionBody = z.object({
  user: z.string().nullable().describe('the signed-in user; null if not signed in'),
  role: z
    .enum(['read', 'push', 'acme', 'register', 'alert', 'operate', 'administer'])
    .nullable()
    .describe('the role of the caller; null if the caller must sign in first'),
  by: z.enum(['token', 'session', 'proxy']).nullable().describe('how the caller was authenticated'),
})
