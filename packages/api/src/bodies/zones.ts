import * as z from 'zod'
import type { BodyOf } from './fields.ts'

export type RetransferBody = BodyOf<typeof RetransferBody>
export const RetransferBody = z.object({
  zone: z.string(),
  primary: z.string().describe('the address of the primary that sent the copy'),
  serial: z.number(),
})
