import * as z from 'zod'
import type { CapacityState } from './step-capacity.ts'

const FIGURE = z.number()
const SHARE = z.number().min(0).max(1)

const SITE = z.object({
  keeps: SHARE,
  takes: SHARE,
  mean: z.object({ fixed: FIGURE, own: FIGURE, taken: FIGURE, gone: FIGURE, keeps: FIGURE, takes: FIGURE }),
  reported: z.object({
    ageMs: FIGURE,
    sent: FIGURE,
    sentLong: FIGURE,
    countedMs: FIGURE,
    perAnswer: FIGURE.optional(),
  }),
})

const STATE = z.object({
  sought: FIGURE,
  sites: z.record(z.string(), SITE),
})

/** Checks the shares, because another server wrote them, maybe with another release. Most servers send none. */
export function isCapacityState(shares: unknown): shares is CapacityState {
  return shares !== undefined && STATE.safeParse(shares).success
}
