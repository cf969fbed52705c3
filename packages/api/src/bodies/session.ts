import * as z from 'zod'
import type { BodyOf } from './fields.ts'

export type SessionBody = BodyOf<typeof SessionBody>
export const SessionBody = z.object({
  user: z.string().nullable().describe('who is signed in; null for nobody'),
  role: z
    .enum(['read', 'push', 'acme', 'operate', 'administer'])
    .nullable()
    .describe('what this caller may do; null: nothing before signing in'),
  by: z.enum(['token', 'session', 'proxy']).nullable().describe('how the caller was authenticated'),
})
