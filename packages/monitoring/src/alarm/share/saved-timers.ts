import { guardOf } from '@windrose/fleet'
import * as z from 'zod'
import type { ServiceMeter } from './service-meter.ts'
import { MINUTE_MS, recallShareTimer, type ShareTimer } from './share-timer.ts'

/** The timers of the previous process, by service and by the key of a client. */
export type RecalledTimers = ReadonlyMap<string, ReadonlyMap<string, ShareTimer>>

type SavedTimers = readonly (readonly [service: string, timers: readonly (readonly [client: string, ShareTimer])[]])[]

const amount = z.number().min(0)
const TIMER = z.object({
  windows: z.array(z.object({ share: amount, highMs: amount })).length(2),
  proof: amount,
  mean: amount,
  meanMs: amount,
  calmMs: amount,
  chanceMs: amount,
  isFiring: z.boolean(),
})
const isSaved = guardOf<{ readonly at: number; readonly timers: SavedTimers }>(
  z.object({ at: z.number(), timers: z.array(z.tuple([z.string(), z.array(z.tuple([z.string(), TIMER]))])) }),
)

/** The timers that are on their way to a page. The disk is spared the others. */
export function listTimers(meters: ReadonlyMap<string, ServiceMeter>): SavedTimers {
  return [...meters].flatMap(([service, { clients }]) => {
    const timers = clients.flatMap(({ client, timer }) =>
      timer?.isFiring || timer?.windows.some(({ highMs }) => highMs >= SAVED_FROM_MS)
        ? [[client.key, timer] as const]
        : [],
    )
    return timers.length === 0 ? [] : [[service, timers] as const]
  })
}

/** Reads the saved timers, unless they are outdated. `timeMs` is in epoch milliseconds. */
export function recallTimers(saved: unknown, timeMs: number): RecalledTimers {
  if (!isSaved(saved) || Math.abs(timeMs - saved.at) > OUTDATED_MS) return new Map()
  return new Map(
    saved.timers.map(([service, all]) => [service, new Map(all.map(([key, timer]) => [key, recallShareTimer(timer)]))]),
  )
}

const SAVED_FROM_MS = 20_000
const OUTDATED_MS = 10 * MINUTE_MS
